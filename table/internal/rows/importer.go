package rows

import (
	"context"
	"database/sql"
	"math"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/locale"
	"github.com/lockstep-go/lockstep/web"
)

// Decode is web.Decode for the struct of a table. It returns a row.
type Decode func(url.Values, web.DecodeOptions) (row any, problems []actors.Problem, err error)

// Importer is what package csvimport needs of the rows of one scope. A field has its name in JSON.
type Importer struct {
	Locale  *locale.Locale
	Dialect *csvfile.Dialect

	KnownColumns int // the result of CountColumns before the first version was read

	rows   *Rows
	decode Decode
	stored []storedColumn // nil until storedColumns has read them
}

// Importer returns these rows for an import.
func (r *Rows) Importer(decode Decode) *Importer {
	return &Importer{Locale: r.locale, Dialect: r.dialect, rows: r, decode: decode}
}

// ImportedRow is a result of Importer.Decode.
type ImportedRow struct {
	Problems []actors.Problem
	row      any
}

// HasProblem reports whether a field is wrong.
func (r ImportedRow) HasProblem(field string) bool {
	return slices.ContainsFunc(r.Problems, func(p actors.Problem) bool { return p.Field == field })
}

// unreadable returns the problems of entries that the form cannot read, and leaves out those of Validate.
func (r ImportedRow) unreadable() []actors.Problem {
	invalid := problemsOf(r.row)
	return slices.DeleteFunc(slices.Clone(r.Problems), func(p actors.Problem) bool {
		return slices.ContainsFunc(invalid, func(v actors.Problem) bool { return v.Field == p.Field && v.Code == p.Code })
	})
}

// IsUnreadable reports whether the entry of a field is no value of its type.
func (r ImportedRow) IsUnreadable(field string) bool {
	return r.HasProblem(field) && ImportedRow{Problems: r.unreadable()}.HasProblem(field)
}

// CanRead reports whether the type of a field can hold an entry. Validate may still refuse it.
func (im *Importer) CanRead(field, entry string) bool {
	row, err := im.Decode(url.Values{field: {entry}})
	return err == nil && !row.IsUnreadable(field)
}

// Display returns the value of a field that is no reference, as pages show it.
func (im *Importer) Display(row ImportedRow, field string) string {
	c, _ := im.rows.column(field)
	return im.rows.display(c, row.row)
}

// Exported returns the head of the list's CSV.
func (im *Importer) Exported() []string {
	return im.labelsOf(im.rows.columnsWith("export"))
}

// Omitted returns the labels of the files and lines, which no cell can fill.
func (im *Importer) Omitted() []string {
	return im.labelsOf(im.omitted())
}

func (im *Importer) omitted() []column {
	columns := im.rows.fileColumns()
	for _, lines := range im.rows.lines {
		columns = append(columns, lines.column)
	}
	return columns
}

func (im *Importer) labelsOf(columns []column) []string {
	var labels []string
	for _, c := range columns {
		labels = append(labels, im.rows.labelOf(c))
	}
	return labels
}

// Decode cleans, decodes and validates entries, as the form that adds a row does. The entry of a reference is an id, and tags have one for each.
func (im *Importer) Decode(entries url.Values) (ImportedRow, error) {
	cleaned := url.Values{}
	for _, c := range im.rows.columns {
		switch text := entries.Get(c.name); {
		case !entries.Has(c.name):
		case text == "" && locale.KindOf(c.valueType()) == locale.YesNo: // a form sends nothing for an empty checkbox
		case c.hasTagIDs():
			if ids := slices.Compact(slices.Sorted(slices.Values(entries[c.name]))); text != "" {
				cleaned[c.name] = ids
			}
		case c.is("utc"):
			cleaned.Set(c.name, timeInUTC(text))
		default:
			cleaned.Set(c.name, c.cleaned(text))
		}
	}
	row, problems, err := im.decode(cleaned, web.DecodeOptions{Language: im.Locale.Language, Translate: im.Locale.Translate})
	return ImportedRow{Problems: slices.DeleteFunc(problems, im.isOfOmitted), row: row}, err
}

func (im *Importer) isOfOmitted(p actors.Problem) bool {
	return slices.ContainsFunc(im.omitted(), func(c column) bool { return c.name == p.Field })
}

// timeInUTC converts a time that has an offset, such as 2027-03-04T09:05+02:00. It returns any other text as it is.
func timeInUTC(text string) string {
	for _, clock := range []string{"15:04:05", "15:04"} {
		for _, offset := range []string{"Z07:00", "Z0700", "Z07"} {
			if t, err := time.Parse("2006-01-02 "+clock+offset, strings.Replace(text, "T", " ", 1)); err == nil {
				return t.UTC().Format(time.DateTime)
			}
		}
	}
	return text
}

// IsReference reports whether a field is among the References of the Def.
func (im *Importer) IsReference(field string) bool {
	_, isTags := im.rows.def.Tags[field]
	return im.rows.def.References[field] != nil && !isTags
}

// Choices returns the visible rows to which a reference can lead: all of them, or the one with an id.
func (im *Importer) Choices(ctx context.Context, tx *sql.Tx, field, id string) ([]Choice, error) {
	if im.rows.fault != nil {
		return nil, im.rows.fault
	}
	lookup := Lookup{Scope: im.rows.scope, Limit: math.MaxInt32}
	if id != "" {
		lookup = lookupOf(im.rows.scope, id)
	}
	return im.rows.def.References[field].find(ctx, tx, im.rows.sight, lookup)
}

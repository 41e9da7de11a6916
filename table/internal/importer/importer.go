// Package importer gives an import the rows of a table: it describes the fields that a cell can fill, decodes entries as a form does,
// compares them with the stored rows, finds taken values, writes rows and takes them back. It knows nothing of files and jobs.
package importer

import (
	"context"
	"database/sql"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/locale"
	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/web"
)

// Decode is web.Decode for the struct of a table. It returns a row.
type Decode func(url.Values, web.DecodeOptions) (row any, problems []actors.Problem, err error)

// Importer is what package csvimport needs of the rows of one scope. A field has its name in JSON.
type Importer struct {
	Locale  *locale.Locale
	Dialect *csvfile.Dialect

	KnownColumns int    // the result of CountColumns before the first version was read
	Installation string // tells the marks of this application from those of others

	rows   *rows.Rows
	shape  rows.Shape
	decode Decode
	stored []rows.StoredColumn // nil until storedColumns has read them
}

// New returns the importer into some rows.
func New(into *rows.Rows, decode Decode) *Importer {
	shape := into.Shape()
	return &Importer{Locale: shape.Locale, Dialect: shape.Dialect, rows: into, shape: shape, decode: decode}
}

// ImportedRow is a result of Importer.Decode.
type ImportedRow struct {
	Problems []actors.Problem
	Tags     map[string][]NamedTag // by field, for Merge
	row      any
}

// HasProblem reports whether a field is wrong.
func (r ImportedRow) HasProblem(field string) bool {
	return slices.ContainsFunc(r.Problems, func(p actors.Problem) bool { return p.Field == field })
}

// unreadable returns the problems of entries that the form cannot read, and leaves out those of Validate.
func (r ImportedRow) unreadable() []actors.Problem {
	invalid := rows.ProblemsOf(r.row)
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
	c, _ := im.rows.Column(field)
	return im.rows.Display(c, row.row)
}

// Exported returns the head of the list's CSV, without that of the marks.
func (im *Importer) Exported() []string {
	return im.labelsOf(im.rows.ColumnsWith("export"))
}

// Omitted returns the labels of the files and lines, which no cell can fill.
func (im *Importer) Omitted() []string {
	return im.labelsOf(im.rows.FilesAndLines())
}

func (im *Importer) labelsOf(columns []rows.Column) []string {
	var labels []string
	for _, c := range columns {
		labels = append(labels, im.rows.LabelOf(c))
	}
	return labels
}

// Decode cleans, decodes and validates entries, as the form that adds a row does. The entry of a reference is an id, and tags have one for each.
func (im *Importer) Decode(entries url.Values) (ImportedRow, error) {
	cleaned := url.Values{}
	for _, c := range im.shape.Columns {
		switch text := entries.Get(c.Name); {
		case !entries.Has(c.Name):
		case text == "" && locale.KindOf(c.ValueType()) == locale.YesNo: // a form sends nothing for an empty checkbox
		case c.HasTagIDs():
			if ids := slices.Compact(slices.Sorted(slices.Values(entries[c.Name]))); text != "" {
				cleaned[c.Name] = ids
			}
		case c.Is("utc"):
			cleaned.Set(c.Name, timeInUTC(text))
		default:
			cleaned.Set(c.Name, c.Cleaned(text))
		}
	}
	row, problems, err := im.decode(cleaned, web.DecodeOptions{Language: im.Locale.Language, Translate: im.Locale.Translate})
	return ImportedRow{Problems: slices.DeleteFunc(problems, im.isOfOmitted), row: row}, err
}

func (im *Importer) isOfOmitted(p actors.Problem) bool {
	return slices.ContainsFunc(im.rows.FilesAndLines(), func(c rows.Column) bool { return c.Name == p.Field })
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
	_, isTags := im.shape.Def.Tags[field]
	return im.shape.Def.References[field] != nil && !isTags
}

// Choices returns the visible rows to which a reference can lead: all of them, or the one with an id.
func (im *Importer) Choices(ctx context.Context, tx *sql.Tx, field, id string) ([]rows.Choice, error) {
	return im.rows.ChoicesOf(ctx, tx, field, id)
}

package rows

// An import compares the rows of its file with the stored ones that its user sees.

import (
	"context"
	"crypto/sha256"
	"database/sql"
	"encoding/base64"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/locale"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

var textOnlyOnce = texts.New("This value of a stored record cannot be changed.")

// idsPerRead limits the parameters of a statement, for which the driver of SQLite needs quadratic time.
const idsPerRead = 125

// ContentOf returns a digest that is equal for two rows whose cells in an export would be equal in some fields. It is stored.
func (im *Importer) ContentOf(row ImportedRow, fields []string) string {
	var cells []byte
	for _, c := range im.rows.written {
		if slices.Contains(fields, c.name) {
			cell := im.rows.comparedCell(c, row.row)
			cells = fmt.Appendf(cells, "%s %d %s", c.name, len(cell), cell)
		}
	}
	return shortDigest(cells)
}

func shortDigest(content []byte) string {
	sum := sha256.Sum256(content)
	return base64.RawURLEncoding.EncodeToString(sum[:12])
}

// comparedCell leaves out what an import would drop from a stored value: untidy spaces, trailing zeros and fractions of a second.
func (t *Table) comparedCell(c column, row any) string {
	if c.hasTagIDs() {
		return strings.Join(c.tags.idsIn(row), betweenTags)
	}
	cell, kind := t.locale.Cell(c.in(row).Interface())
	if kind == locale.Number {
		whole, fraction, _ := strings.Cut(cell, t.locale.DecimalMark)
		return whole + "." + strings.TrimRight(fraction, "0")
	}
	if kind == locale.Date {
		cell, _, _ = strings.Cut(cell, ".")
	}
	return c.cleaned(cell)
}

func (im *Importer) columnsNamed(fields []string) []column {
	return keep(im.rows.written, func(c column) bool { return slices.Contains(fields, c.name) })
}

// HasStored reports whether the user sees any row.
func (im *Importer) HasStored(ctx context.Context, db statement.Querier) (bool, error) {
	q := im.rows.selection()
	q.Select = "TRUE"
	return statement.Value[bool](ctx, db, q)
}

// EachStored calls visit for each row that the user sees. It reads only the written columns, and the tags that the user sees.
func (im *Importer) EachStored(ctx context.Context, db statement.Querier, visit func(id string, row ImportedRow)) error {
	r := im.rows
	columns := append(slices.Clip(r.written), r.id)
	hiding := slices.DeleteFunc(slices.Clone(r.tags), func(f *tagsField) bool { return !r.sight.Narrows(f.source.Table) })
	for _, f := range hiding {
		columns = append(columns, f.labels)
	}
	selected := make([]string, len(columns))
	for i, c := range columns {
		selected[i] = c.sql(r.def.Alias)
	}
	q := r.selection()
	q.Select, q.From = strings.Join(selected, ", "), r.aliased()
	return q.Each(ctx, db, "", func(result *sql.Rows) error {
		row := r.newRow()
		err := scan(result, columns, row)
		for _, f := range hiding {
			f.setIDs(row, without(f.idsIn(row), f.hiddenIn(row)))
		}
		visit(r.idOf(row), ImportedRow{row: row})
		return err
	})
}

// ReadStored returns the rows with some ids that the user sees, with their labels and without their lines.
func (im *Importer) ReadStored(ctx context.Context, db statement.Querier, ids []string) (map[string]ImportedRow, error) {
	r, found := im.rows, map[string]ImportedRow{}
	for some := range slices.Chunk(ids, idsPerRead) {
		err := r.among(some...).Each(ctx, db, "", func(result *sql.Rows) error {
			row := r.newRow()
			err := scan(result, r.columns, row)
			found[r.idOf(row)] = ImportedRow{row: row}
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	return found, nil
}

// CountColumns returns the number of columns that the table has now.
func (im *Importer) CountColumns(ctx context.Context, db statement.Querier) (int, error) {
	columns, err := im.storedColumns(ctx, db)
	return len(columns), err
}

// storedColumns reads the catalog once for each importer. A statement with * would need no catalog, but once PostgreSQL has prepared it,
// it fails after a migration has added a column.
func (im *Importer) storedColumns(ctx context.Context, db statement.Querier) (_ []storedColumn, err error) {
	if im.stored == nil {
		im.stored, err = readStoredColumns(ctx, db, im.rows.def.Name)
	}
	return im.stored, err
}

// constantDefault matches a default that is a text, a number or a truth value, as either catalog writes it.
var constantDefault = regexp.MustCompile(`(?i)^(?:'[^'?$]*'|-?\d+(?:\.\d+)?|true|false)(?:::(?:text|character varying|integer|bigint|numeric))?$`)

// versionedColumns returns the SQL of all columns, and of the tags. A column after the KnownColumns is NULL while it has its default.
func (im *Importer) versionedColumns(ctx context.Context, db statement.Querier) (string, error) {
	columns, err := im.storedColumns(ctx, db)
	var selected []string
	for i, c := range columns {
		value := im.rows.def.Alias + "." + statement.Quote(c.Name)
		if i >= im.KnownColumns && constantDefault.MatchString(c.Default) {
			value = "nullif(" + value + ", " + c.Default + ")"
		}
		selected = append(selected, value+" AS "+statement.Quote(c.Name))
	}
	for _, f := range im.rows.tags {
		selected = append(selected, f.idsSQL+" AS "+statement.Quote("tags in "+f.Name))
	}
	return strings.Join(selected, ", "), err
}

// ReusesIDs reports whether a new row can get the id of a deleted one.
func (im *Importer) ReusesIDs() bool {
	return im.rows.isExisting()
}

// ReadVersions returns the version of each row with one of the ids, also if the user does not see it. A version changes with each column,
// also with one that the struct lacks. A column after the KnownColumns counts once it differs from its default, so a migration can add one.
func (im *Importer) ReadVersions(ctx context.Context, db statement.Querier, ids []string) (map[string]string, error) {
	r, versions := im.rows.unnarrowed(), map[string]string{}
	columns, err := im.versionedColumns(ctx, db)
	if err != nil {
		return nil, err
	}
	for some := range slices.Chunk(ids, idsPerRead) {
		q := r.among(some...)
		q.Select, q.From = "CAST("+q.ID+" AS text) AS lockstep_id, "+columns, r.aliased()
		err := q.Each(ctx, db, "", func(result *sql.Rows) error {
			key, version, err := scanVersion(result)
			versions[r.keyType().IDOf(key)] = version
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	return versions, nil
}

func scanVersion(result *sql.Rows) (key, version string, err error) {
	names, err := result.Columns()
	if err != nil {
		return "", "", err
	}
	values, targets := make([]any, len(names)), []any{&key}
	for i := 1; i < len(names); i++ {
		targets = append(targets, &values[i])
	}
	err = result.Scan(targets...)
	content := make([]byte, 0, 512)
	for i, value := range values {
		if value != nil {
			content = append(appendValue(append(append(content, names[i]...), 0), value), 0)
		}
	}
	return key, shortDigest(content), err
}

func appendValue(content []byte, value any) []byte {
	switch value := value.(type) {
	case string:
		return append(content, value...)
	case int64:
		return strconv.AppendInt(content, value, 10)
	case time.Time:
		return strconv.AppendInt(content, value.UnixMicro(), 10)
	}
	return fmt.Append(content, value)
}

// TitleOf returns the name of a row of ReadStored.
func (im *Importer) TitleOf(stored ImportedRow) string {
	return im.rows.Title(stored.row)
}

// DisplayStored is Display for any field of a row of ReadStored.
func (im *Importer) DisplayStored(ctx context.Context, tx *sql.Tx, stored ImportedRow, field string) (string, error) {
	c, _ := im.rows.column(field)
	source, id := im.rows.def.References[field], c.in(stored.row).String()
	switch label := im.rows.labelColumn(c); {
	case source == nil || id == "" || c.hasTagIDs():
		return im.rows.display(c, stored.row), nil
	case im.hasHiddenLabel(c, stored.row):
		return im.Locale.Say(textHidden), nil
	case label.isExpression:
		return im.Locale.Title(label.in(stored.row).Interface()), nil
	}
	found, err := source.find(ctx, tx, im.rows.sight, lookupOf(im.rows.scope, id))
	if len(found) == 0 {
		return im.Locale.Say(textHidden), err
	}
	return found[0].Label, err
}

// hasHiddenLabel reports whether a stored row has a reference for which its export has an empty cell.
func (im *Importer) hasHiddenLabel(c column, stored any) bool {
	label := im.rows.labelColumn(c)
	return label.isExpression && c.tags == nil && label.in(stored).IsZero() && !c.in(stored).IsZero()
}

// Merge returns a stored row with the values that an imported one has in some fields, and those of the fields in which they differ. It
// validates the result as an edit is validated, which accepts a problem that an unchanged field had before.
func (im *Importer) Merge(stored, imported ImportedRow, fields []string) (merged ImportedRow, changed []string) {
	merged.row = copyOf(stored.row)
	merged.Problems = slices.DeleteFunc(imported.unreadable(), func(p actors.Problem) bool { return !slices.Contains(fields, p.Field) })
	imported.row = copyOf(imported.row)
	for _, c := range im.columnsNamed(fields) {
		if f := c.tags; f != nil { // the user's export lacks the hidden ones
			f.setIDs(imported.row, slices.Concat(f.idsIn(imported.row), f.hiddenIn(stored.row)))
		}
		switch {
		case merged.HasProblem(c.name), c.isLeftToDatabase(imported.row), im.hasHiddenLabel(c, stored.row) && c.in(imported.row).IsZero():
		case im.rows.comparedCell(c, stored.row) == im.rows.comparedCell(c, imported.row):
		case c.is("once"):
			merged.Problems = append(merged.Problems, actors.Problem{Field: c.name, Code: "once", Message: im.Locale.Say(textOnlyOnce)})
		default:
			c.in(merged.row).Set(c.in(imported.row))
			changed = append(changed, c.name)
		}
	}
	old := problemsOf(stored.row)
	for _, p := range problemsOf(merged.row) {
		if !merged.HasProblem(p.Field) && (slices.Contains(changed, p.Field) || !slices.Contains(old, p)) {
			merged.Problems = append(merged.Problems, actors.Problem{Field: p.Field, Code: p.Code, Message: im.Locale.Say(p.Message)})
		}
	}
	return merged, changed
}

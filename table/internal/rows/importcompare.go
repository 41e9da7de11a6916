package rows

// An import compares the rows of its file with the stored ones that its user sees.

import (
	"context"
	"crypto/sha256"
	"database/sql"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table/internal/locale"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// idsPerRead limits the parameters of a statement, for which the driver of SQLite needs quadratic time.
const idsPerRead = 125

// Content is equal for two rows whose cells in an export would be equal in some fields.
type Content [16]byte

// ContentOf returns the Content of some fields.
func (im *Importer) ContentOf(row ImportedRow, fields []string) Content {
	var cells []byte
	for _, c := range im.rows.written {
		if slices.Contains(fields, c.name) {
			cell := im.rows.comparedCell(c, row.row)
			cells = fmt.Appendf(cells, "%s %d %s", c.name, len(cell), cell)
		}
	}
	sum := sha256.Sum256(cells)
	return Content(sum[:len(Content{})])
}

// comparedCell leaves out what an import would drop from a stored value: untidy spaces, trailing zeros and fractions of a second.
func (t *Table) comparedCell(c column, row any) string {
	cell, kind := t.locale.Cell(c.in(row).Interface())
	switch whole, fraction, _ := strings.Cut(cell, t.locale.DecimalMark); {
	case kind == locale.Number:
		return whole + "." + strings.TrimRight(fraction, "0")
	case kind == locale.Date:
		cell, _, _ = strings.Cut(cell, ".")
	}
	return c.cleaned(cell)
}

// Given returns those of some fields for which a row has a value of its own. The database has the default for the others.
func (im *Importer) Given(row ImportedRow, fields []string) []string {
	if !im.rows.isExisting() {
		return fields
	}
	return slices.DeleteFunc(slices.Clone(fields), func(name string) bool {
		c, _ := im.rows.column(name)
		return c.isLeftToDatabase(row.row)
	})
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

// EachStored calls visit for each row that the user sees. It reads only the written columns.
func (im *Importer) EachStored(ctx context.Context, db statement.Querier, visit func(ImportedRow)) error {
	return im.rows.eachWritten(ctx, db, im.rows.selection(), func(row any) { visit(ImportedRow{row: row}) })
}

func (t *Table) eachWritten(ctx context.Context, db statement.Querier, q statement.Query, visit func(row any)) error {
	columns := append(slices.Clip(t.written), t.id)
	selected := make([]string, len(columns))
	for i, c := range columns {
		selected[i] = c.sql(t.def.Alias)
	}
	q.Select, q.From = strings.Join(selected, ", "), t.aliased()
	return q.Each(ctx, db, "", func(result *sql.Rows) error {
		row := t.newRow()
		err := scan(result, columns, row)
		visit(row)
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

// ReadVersions returns the version of each row with one of the ids, also if the user does not see it.
func (im *Importer) ReadVersions(ctx context.Context, db statement.Querier, ids []string) (map[string]string, error) {
	r, versions := im.rows.unnarrowed(), map[string]string{}
	for some := range slices.Chunk(ids, idsPerRead) {
		if err := r.eachWritten(ctx, db, r.among(some...), func(row any) { versions[r.idOf(row)] = r.versionOf(row) }); err != nil {
			return nil, err
		}
	}
	return versions, nil
}

// VersionOf returns a text that changes with each written column of a stored row.
func (im *Importer) VersionOf(stored ImportedRow) string {
	return im.rows.versionOf(stored.row)
}

// versionOf leaves out empty fields, so that a version survives a deploy which adds one.
func (t *Table) versionOf(row any) string {
	var fields []byte
	for _, c := range t.written {
		if field := c.in(row); !field.IsZero() {
			value, err := json.Marshal(field.Addr().Interface())
			if err != nil { // such as NaN
				value = []byte(t.comparedCell(c, row))
			}
			fields = append(append(append(append(fields, c.db...), 0), value...), 0)
		}
	}
	sum := sha256.Sum256(fields)
	return base64.RawURLEncoding.EncodeToString(sum[:9])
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
	case source == nil || id == "":
		return im.rows.display(c, stored.row), nil
	case im.hasHiddenLabel(c, stored.row):
		return im.Locale.Say(textHidden), nil
	case label.isExpression:
		return im.Locale.Title(label.in(stored.row).Interface()), nil
	}
	found, err := source.find(ctx, tx, im.rows.sight, Lookup{Scope: im.rows.scope, ID: id, Limit: 1})
	if len(found) == 0 {
		return im.Locale.Say(textHidden), err
	}
	return found[0].Label, err
}

// hasHiddenLabel reports whether a stored row has a reference for which its export has an empty cell.
func (im *Importer) hasHiddenLabel(c column, stored any) bool {
	label := im.rows.labelColumn(c)
	return label.isExpression && label.in(stored).IsZero() && !c.in(stored).IsZero()
}

// Merge returns a stored row with the values that an imported one has in some fields, and those of the fields in which they differ. It
// validates the result as an edit is validated, which accepts a problem that an unchanged field had before.
func (im *Importer) Merge(stored, imported ImportedRow, fields []string) (merged ImportedRow, changed []string) {
	merged.row = copyOf(stored.row)
	merged.Problems = slices.DeleteFunc(imported.unreadable(), func(p actors.Problem) bool { return !slices.Contains(fields, p.Field) })
	for _, c := range im.columnsNamed(im.Given(imported, fields)) {
		staysHidden := im.hasHiddenLabel(c, stored.row) && c.in(imported.row).IsZero()
		if !c.is("once") && !staysHidden && !merged.HasProblem(c.name) && im.rows.comparedCell(c, stored.row) != im.rows.comparedCell(c, imported.row) {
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

package importer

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
	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

var textOnlyOnce = texts.New("This value of a stored record cannot be changed.")

// ContentOf returns a digest that is equal for two rows whose cells in an export would be equal in some fields. It is stored.
func (im *Importer) ContentOf(row ImportedRow, fields []string) string {
	var cells []byte
	for _, c := range im.shape.Written {
		if slices.Contains(fields, c.Name) {
			cell := im.comparedCell(c, row.row)
			cells = fmt.Appendf(cells, "%s %d %s", c.Name, len(cell), cell)
		}
	}
	return shortDigest(cells)
}

func shortDigest(content []byte) string {
	sum := sha256.Sum256(content)
	return base64.RawURLEncoding.EncodeToString(sum[:12])
}

// comparedCell leaves out what an import would drop from a stored value: untidy spaces, trailing zeros and fractions of a second.
func (im *Importer) comparedCell(c rows.Column, row any) string {
	if c.HasTagIDs() {
		return strings.Join(c.TagIDs(row), "\x1e")
	}
	cell, kind := im.Locale.Cell(c.In(row).Interface())
	if kind == locale.Number {
		whole, fraction, _ := strings.Cut(cell, im.Locale.DecimalMark)
		return whole + "." + strings.TrimRight(fraction, "0")
	}
	if kind == locale.Date {
		cell, _, _ = strings.Cut(cell, ".")
	}
	return c.Cleaned(cell)
}

func (im *Importer) columnsNamed(fields []string) []rows.Column {
	return rows.Keep(im.shape.Written, func(c rows.Column) bool { return slices.Contains(fields, c.Name) })
}

// HasStored reports whether the user sees any row.
func (im *Importer) HasStored(ctx context.Context, db statement.Querier) (bool, error) {
	return im.rows.HasAny(ctx, db)
}

// VisibleAmong returns those of the ids whose rows the user sees.
func (im *Importer) VisibleAmong(ctx context.Context, db statement.Querier, ids []string) (map[string]bool, error) {
	return im.rows.VisibleAmong(ctx, db, ids)
}

// EachStored calls visit for each row that the user sees.
func (im *Importer) EachStored(ctx context.Context, db statement.Querier, visit func(id string, row ImportedRow)) error {
	return im.rows.EachWritten(ctx, db, func(id string, row any) { visit(id, ImportedRow{row: row}) })
}

// ReadStored returns the rows with some ids that the user sees, with their labels and without their lines.
func (im *Importer) ReadStored(ctx context.Context, db statement.Querier, ids []string) (map[string]ImportedRow, error) {
	found := map[string]ImportedRow{}
	err := im.rows.EachAmong(ctx, db, ids, func(id string, row any) { found[id] = ImportedRow{row: row} })
	return found, err
}

// CountColumns returns the number of columns that the table has now.
func (im *Importer) CountColumns(ctx context.Context, db statement.Querier) (int, error) {
	columns, err := im.storedColumns(ctx, db)
	return len(columns), err
}

// storedColumns reads the catalog once for each importer. A statement with * would need no catalog, but once PostgreSQL has prepared it,
// it fails after a migration has added a column.
func (im *Importer) storedColumns(ctx context.Context, db statement.Querier) (_ []rows.StoredColumn, err error) {
	if im.stored == nil {
		im.stored, err = rows.ReadStoredColumns(ctx, db, im.shape.Def.Name)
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
		value := im.shape.Def.Alias + "." + statement.Quote(c.Name)
		if i >= im.KnownColumns && constantDefault.MatchString(c.Default) {
			value = "nullif(" + value + ", " + c.Default + ")"
		}
		selected = append(selected, value+" AS "+statement.Quote(c.Name))
	}
	tags := rows.Keep(im.shape.Columns, rows.Column.HasTagIDs)
	slices.SortFunc(tags, func(a, b rows.Column) int { return strings.Compare(a.Name, b.Name) }) // a stored version depends on this order
	for _, c := range tags {
		selected = append(selected, c.SQL(im.shape.Def.Alias)+" AS "+statement.Quote("tags in "+c.DB))
	}
	return strings.Join(selected, ", "), err
}

// ReusesIDs reports whether a new row can get the id of a deleted one.
func (im *Importer) ReusesIDs() bool {
	return im.rows.IsExisting()
}

// ReadVersions returns the version of each row with one of the ids, also if the user does not see it. A version changes with each column,
// also with one that the struct lacks. A column after the KnownColumns counts once it differs from its default, so a migration can add one.
func (im *Importer) ReadVersions(ctx context.Context, db statement.Querier, ids []string) (map[string]string, error) {
	columns, err := im.versionedColumns(ctx, db)
	if err != nil {
		return nil, err
	}
	versions := map[string]string{}
	err = im.rows.Unnarrowed().ScanAmong(ctx, db, ids, columns, func(result *sql.Rows) error {
		key, version, err := scanVersion(result)
		versions[im.shape.ID.KeyType.IDOf(key)] = version
		return err
	})
	return versions, err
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
	c, _ := im.rows.Column(field)
	source, id := im.shape.Def.References[field], c.In(stored.row).String()
	switch label := im.rows.LabelColumn(c); {
	case source == nil || id == "" || c.HasTagIDs():
		return im.rows.Display(c, stored.row), nil
	case im.hasHiddenLabel(c, stored.row):
		return im.Locale.Say(rows.TextHidden), nil
	case label.IsExpression:
		return im.Locale.Title(label.In(stored.row).Interface()), nil
	}
	found, err := im.Choices(ctx, tx, field, id)
	if len(found) == 0 {
		return im.Locale.Say(rows.TextHidden), err
	}
	return found[0].Label, err
}

// TellApart returns the texts of a field that differs in two rows. If those look alike, it adds what tells them apart.
func (im *Importer) TellApart(field string, before, after ImportedRow, from, to string) (string, string) {
	c, _ := im.rows.Column(field)
	return im.rows.TellApart(c, before.row, after.row, from, to)
}

// hasHiddenLabel reports whether a stored row has a reference for which its export has an empty cell.
func (im *Importer) hasHiddenLabel(c rows.Column, stored any) bool {
	label := im.rows.LabelColumn(c)
	return label.IsExpression && !c.HasTagIDs() && label.In(stored).IsZero() && !c.In(stored).IsZero()
}

// Merge returns a stored row with the values that an imported one has in some fields, and those of the fields in which they differ. It
// validates the result as an edit is validated, which accepts a problem that an unchanged field had before.
func (im *Importer) Merge(stored, imported ImportedRow, fields []string) (merged ImportedRow, changed []string) {
	merged.row = rows.CopyOf(stored.row)
	merged.Problems = slices.DeleteFunc(imported.unreadable(), func(p actors.Problem) bool { return !slices.Contains(fields, p.Field) })
	imported.row = rows.CopyOf(imported.row)
	for _, c := range im.columnsNamed(fields) {
		if tags := imported.Tags[c.Name]; len(tags) > 0 {
			merged.Problems = keepStoredTags(c, tags, stored.row, imported.row, merged.Problems)
		}
		c.AddHiddenTags(stored.row, imported.row) // the user's export lacks them
		switch {
		case merged.HasProblem(c.Name), c.IsLeftToDatabase(imported.row), im.hasHiddenLabel(c, stored.row) && c.In(imported.row).IsZero():
		case im.comparedCell(c, stored.row) == im.comparedCell(c, imported.row):
		case c.Is("once"):
			merged.Problems = append(merged.Problems, actors.Problem{Field: c.Name, Code: "once", Message: im.Locale.Say(textOnlyOnce)})
		default:
			c.In(merged.row).Set(c.In(imported.row))
			changed = append(changed, c.Name)
		}
	}
	old := rows.ProblemsOf(stored.row)
	for _, p := range rows.ProblemsOf(merged.row) {
		if !merged.HasProblem(p.Field) && (slices.Contains(changed, p.Field) || !slices.Contains(old, p)) {
			merged.Problems = append(merged.Problems, actors.Problem{Field: p.Field, Code: p.Code, Message: im.Locale.Say(p.Message)})
		}
	}
	return merged, changed
}

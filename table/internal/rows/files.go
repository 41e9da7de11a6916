package rows

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"reflect"
	"regexp"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/statement"
	"github.com/lockstep-go/lockstep/table/internal/storedfile"
)

// defaultFileLimit is what package web accepts for a field without the tag max.
const defaultFileLimit = "10MB"

var (
	sizeParts     = regexp.MustCompile(`^([\d.]+) *`)
	textOtherFile = texts.New("Someone else has attached “{name}” in the meantime. Look at it before you save again.")
)

// IsFile reports whether the field is an actors.File.
func (c Column) IsFile() bool {
	return c.Field.Type == reflect.TypeFor[actors.File]()
}

// file returns the zero File for a column of another type.
func (c Column) file(row any) actors.File {
	file, _ := c.In(row).Interface().(actors.File)
	return file
}

// File returns the file in a row's field with a name in JSON. It is the zero File if there is no such field.
func (t *Table) File(row any, name string) actors.File {
	if c, ok := t.Column(name); ok {
		return c.file(row)
	}
	return actors.File{}
}

// FileLimit returns the tag max of a field for people.
func (t *Table) FileLimit(name string) string {
	c, _ := t.Column(name)
	return sizeParts.ReplaceAllString(cmp.Or(c.Field.Tag.Get("max"), defaultFileLimit), "$1 ")
}

func (t *Table) fileColumns() []Column {
	return Keep(t.written, Column.IsFile)
}

// fileEditOf finds the table.FileEdit of a column, and reports whether there is one.
func (t *Table) fileEditOf(c Column) (Column, bool) {
	for _, field := range reflect.VisibleFields(t.def.Row) {
		if edit := newColumn(field); edit.Name == c.Name+"_edit" && field.Type == t.def.FileEdit {
			return edit, true
		}
	}
	return Column{}, false
}

func (t *Table) checkFileEdits() error {
	for _, c := range t.fileColumns() {
		if _, ok := t.fileEditOf(c); !ok && c.Field.Tag.Get("form") != "server" {
			return fmt.Errorf("the field %s needs a second one: %[1]sEdit table.FileEdit `json:\"%s_edit\" db:\"-\"`", c.Field.Name, c.Name)
		}
	}
	return nil
}

// applyFileEdits removes the files whose boxes are checked. It refuses to remove another file than the one beside which the user has
// checked the box. A chosen file wins over the box, and Merge finds its conflict.
func (t *Table) applyFileEdits(edit Edit, row any) error {
	var problems actors.Problems
	for _, c := range t.fileColumns() {
		field, ok := t.fileEditOf(c)
		if !ok {
			continue
		}
		field.In(row).Set(field.In(edit.Sent)) // it is not stored, so Merge must find no conflict in it
		stored, digest := c.file(row), field.In(row).FieldByName("Remove").String()
		if digest == "" || edit.Changed(c.Name) {
			continue
		}
		problems.Check(c.Name, digest == stored.Digest || stored.Key == "", "conflict", t.locale.Say(textOtherFile, "{name}", stored.Name))
		c.In(row).SetZero()
	}
	return problems.Err()
}

// noteFiles tells the middleware of a request about the files that some rows have in the columns, before they are replaced or deleted.
func (r *Rows) noteFiles(ctx context.Context, tx *sql.Tx, ids []string, columns []Column) error {
	dropped := storedfile.DroppedIn(ctx)
	for _, c := range columns {
		if dropped == nil || !c.IsFile() {
			continue
		}
		q := r.among(ids...)
		q.Select, q.From = "stored_files.store_key", q.From+" JOIN stored_files ON stored_files.description = "+c.SQL(r.def.Alias)
		names, err := statement.Values[string](ctx, tx, q, "")
		if err != nil {
			return err
		}
		dropped.Add(names)
	}
	return nil
}

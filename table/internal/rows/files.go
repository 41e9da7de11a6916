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

func (c column) isFile() bool {
	return c.field.Type == reflect.TypeFor[actors.File]()
}

// file returns the zero File for a column of another type.
func (c column) file(row any) actors.File {
	file, _ := c.in(row).Interface().(actors.File)
	return file
}

// File returns the file in a row's field with a name in JSON. It is the zero File if there is no such field.
func (t *Table) File(row any, name string) actors.File {
	if c, ok := t.column(name); ok {
		return c.file(row)
	}
	return actors.File{}
}

// FileLimit returns the tag max of a field for people.
func (t *Table) FileLimit(name string) string {
	c, _ := t.column(name)
	return sizeParts.ReplaceAllString(cmp.Or(c.field.Tag.Get("max"), defaultFileLimit), "$1 ")
}

func (t *Table) fileColumns() []column {
	return keep(t.written, column.isFile)
}

// fileEditOf finds the table.FileEdit of a column, and reports whether there is one.
func (t *Table) fileEditOf(c column) (column, bool) {
	for _, field := range reflect.VisibleFields(t.def.Row) {
		if edit := newColumn(field); edit.name == c.name+"_edit" && field.Type == t.def.FileEdit {
			return edit, true
		}
	}
	return column{}, false
}

func (t *Table) checkFileEdits() error {
	for _, c := range t.fileColumns() {
		if _, ok := t.fileEditOf(c); !ok && c.field.Tag.Get("form") != "server" {
			return fmt.Errorf("the field %s needs a second one: %[1]sEdit table.FileEdit `json:\"%s_edit\" db:\"-\"`", c.field.Name, c.name)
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
		field.in(row).Set(field.in(edit.Sent)) // it is not stored, so Merge must find no conflict in it
		stored, digest := c.file(row), field.in(row).FieldByName("Remove").String()
		if digest == "" || edit.Changed(c.name) {
			continue
		}
		problems.Check(c.name, digest == stored.Digest || stored.Key == "", "conflict", t.locale.Say(textOtherFile, "{name}", stored.Name))
		c.in(row).SetZero()
	}
	return problems.Err()
}

// noteFiles tells the middleware of a request about the files that some rows have in the columns, before they are replaced or deleted.
func (r *Rows) noteFiles(ctx context.Context, tx *sql.Tx, ids []string, columns []column) error {
	dropped := storedfile.DroppedIn(ctx)
	for _, c := range columns {
		if dropped == nil || !c.isFile() {
			continue
		}
		q := r.among(ids...)
		q.Select, q.From = "stored_files.store_key", q.From+" JOIN stored_files ON stored_files.description = "+c.sql(r.def.Alias)
		names, err := statement.Values[string](ctx, tx, q, "")
		if err != nil {
			return err
		}
		dropped.Add(names)
	}
	return nil
}

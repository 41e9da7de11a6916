package table

// A column for an actors.File has the file's description, or NULL. It is a foreign key to the table stored_files, so the database refuses
// to forget a file while any row has it. Only the content of a forgotten file is deleted, see unused.go.

import (
	"cmp"
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
)

// defaultFileLimit is what Lockstep accepts for a field without the tag max.
const defaultFileLimit = "10MB"

var sizeParts = regexp.MustCompile(`^([\d.]+) *`)

// hasFileColumns is set while the program's variables are initialized.
var hasFileColumns bool

// HasFileColumns reports whether the struct of any Def stores a file.
func HasFileColumns() bool {
	return hasFileColumns
}

func (c column) isFile() bool {
	return c.field.Type == reflect.TypeFor[actors.File]()
}

// file returns the column's field in the struct to which row points.
func (c column) file(row any) actors.File {
	file, _ := c.in(row).Interface().(actors.File)
	return file
}

// File returns the file in a row's field with a name in JSON. It is the zero File if there is no such field, which live.File answers with 404.
func (l *layout[T]) File(row T, name string) actors.File {
	if c, ok := l.column(name); ok {
		return c.file(&row)
	}
	return actors.File{}
}

// FileLimit returns the tag max of a field for people: "10 MB".
func (l *layout[T]) FileLimit(name string) string {
	c, _ := l.column(name)
	return sizeParts.ReplaceAllString(cmp.Or(c.field.Tag.Get("max"), defaultFileLimit), "$1 ")
}

func (l *layout[T]) fileColumns() []column {
	return slices.DeleteFunc(l.written(), func(c column) bool { return !c.isFile() })
}

// FileEdit is what ui.FileField sends beside a file. Each field for a file has such a field, whose name in JSON ends with _edit:
//
//	Scan     actors.File    `json:"scan" db:"scan"`
//	ScanEdit table.FileEdit `json:"scan_edit" db:"-"`
type FileEdit struct {
	Seen   string `json:"seen"`   // unused, but a dialog of an earlier build sends it, and would be refused without this field
	Remove string `json:"remove"` // the digest of the file for which the user has checked the box
}

// fileEditOf finds the FileEdit of a column, and reports whether there is one.
func fileEditOf[T any](c column) (column, bool) {
	for _, field := range reflect.VisibleFields(reflect.TypeFor[T]()) {
		if edit := newColumn(field); edit.name == c.name+"_edit" && field.Type == reflect.TypeFor[FileEdit]() {
			return edit, true
		}
	}
	return column{}, false
}

func (l *layout[T]) checkFileEdits() error {
	for _, c := range l.fileColumns() {
		if _, ok := fileEditOf[T](c); !ok && c.field.Tag.Get("form") != "server" {
			return fmt.Errorf("the field %s needs a second one: %[1]sEdit table.FileEdit `json:\"%s_edit\" db:\"-\"`", c.field.Name, c.name)
		}
	}
	return nil
}

// applyFileEdits removes the files whose boxes are checked. It refuses to remove another file than the one beside which the user has
// checked the box. A chosen file wins over the box, and Merge finds its conflict.
func (l *layout[T]) applyFileEdits(edit actors.Edit[T], row *T) error {
	var problems actors.Problems
	sent := edit.Value()
	for _, c := range l.fileColumns() {
		field, ok := fileEditOf[T](c)
		if !ok {
			continue
		}
		field.in(row).Set(field.in(&sent)) // it is not stored, so Merge must find no conflict in it
		stored, digest := c.file(row), field.in(row).Interface().(FileEdit).Remove
		if digest == "" || edit.Changed(c.name) {
			continue
		}
		problems.Check(c.name, digest == stored.Digest || stored.Key == "", "conflict",
			"Someone else has attached “"+stored.Name+"” in the meantime. Look at it before you save again.")
		c.in(row).SetZero()
	}
	return problems.Err()
}

// fileScanner reads a description into a field.
type fileScanner struct{ file *actors.File }

// Scan implements sql.Scanner.
func (s fileScanner) Scan(stored any) error {
	var description sql.NullString
	if err := description.Scan(stored); err != nil || !description.Valid {
		return err
	}
	return json.Unmarshal([]byte(description.String), s.file)
}

// keepFile adds a file to stored_files, and returns the value for the column.
func (l *layout[T]) keepFile(ctx context.Context, tx *sql.Tx, c column, file actors.File) (sql.NullString, error) {
	var description sql.NullString
	if file.Key == "" {
		return description, nil
	}
	holders, err := readFileHolders(ctx, tx)
	if err != nil {
		return description, err
	}
	if !slices.ContainsFunc(holders, func(h fileHolder) bool {
		return strings.EqualFold(h.Table, l.def.Name) && strings.EqualFold(h.Column, c.db)
	}) {
		return description, fmt.Errorf(`store a file in %s.%s: the column needs "REFERENCES stored_files", or its files would be deleted`, l.def.Name, c.db)
	}
	document, err := json.Marshal(file)
	if err != nil {
		return description, err
	}
	// The update returns the description of a file that another row has too, and locks it against its removal.
	const keep = `
		INSERT INTO stored_files (description, store_key) VALUES ($1, $2)
		ON CONFLICT (store_key) DO UPDATE SET store_key = excluded.store_key RETURNING description`
	err = tx.QueryRowContext(ctx, keep, string(document), file.Key).Scan(&description)
	return description, err
}

// noteFiles adds the files that some rows have in the columns to the DroppedFiles of the context.
func (r Rows[T]) noteFiles(ctx context.Context, tx *sql.Tx, ids []string, columns []column) error {
	dropped, isWatched := ctx.Value(droppedFilesKey{}).(*DroppedFiles)
	for _, c := range columns {
		if !isWatched || !c.isFile() {
			continue
		}
		q := r.among(ids)
		q.Select, q.From = "stored_files.store_key", q.From+" JOIN stored_files ON stored_files.description = "+c.sql(r.def.Alias)
		if err := forEach(ctx, tx, q, "", scanValue[string], dropped.add); err != nil {
			return err
		}
	}
	return nil
}

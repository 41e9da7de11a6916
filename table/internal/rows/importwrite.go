package rows

import (
	"cmp"
	"context"
	"crypto/rand"
	"database/sql"
	"encoding/json"
	"errors"
	"log/slog"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/statement"
	"github.com/lockstep-go/lockstep/web"
)

// sharedIDLength is the number of characters with which the ids of InsertAll begin alike. Their entries then share a few pages of the primary
// key's index, and 110 random bits remain.
const sharedIDLength = 4

var (
	textRowRefused   = texts.New("The database does not allow these values.")
	textChangedSince = texts.New("Someone has changed or deleted this record since the check.")
)

// InsertsInBulk reports whether InsertAll is allowed. A function for writes and a history each need the rows one by one.
func (im *Importer) InsertsInBulk() bool {
	return !im.rows.isObserved() && !im.rows.lacksScope()
}

// InsertAll stores rows without problems, and returns their ids. If one of them is refused, it stores none and returns nil. The transaction
// can then continue, and Insert says why.
func (im *Importer) InsertAll(ctx context.Context, tx *sql.Tx, rows []ImportedRow) (ids []string, err error) {
	r := im.rows.newWrite(Insert, "", nil, nil).all
	err = statement.Try(ctx, tx, func() (err error) {
		if err := errors.Join(r.checkWritable(), im.rows.checkAllReferences(ctx, tx, rows, r.checked)); err != nil {
			return err
		}
		if r.isExisting() {
			ids, err = r.insertEach(ctx, tx, rows)
		} else {
			ids, err = r.insertTogether(ctx, tx, rows)
		}
		return err
	})
	if im.faultsOfRow(err) != nil {
		return nil, nil
	}
	return ids, err
}

// checkAllReferences is checkReferences with one statement for each column. It adds the references that it has found to a set.
func (r *Rows) checkAllReferences(ctx context.Context, tx *sql.Tx, rows []ImportedRow, checked map[reference]bool) error {
	for _, c := range r.written {
		if r.def.References[c.name] == nil {
			continue
		}
		var ids []string
		for _, row := range rows {
			if c.hasTagIDs() {
				ids = append(ids, c.tags.idsIn(row.row)...)
			} else {
				ids = append(ids, c.in(row.row).String())
			}
		}
		if err := r.checkUnchecked(ctx, tx, c, ids, checked); err != nil {
			return err
		}
	}
	return nil
}

// insertEach is for an existing table, which returns the keys of several rows in no order.
func (r *Rows) insertEach(ctx context.Context, tx *sql.Tx, rows []ImportedRow) (ids []string, err error) {
	for _, imported := range rows {
		row := copyOf(imported.row)
		r.detach(row)
		id, err := r.insert(ctx, tx, "", row)
		if err != nil {
			return nil, err
		}
		ids = append(ids, id)
	}
	return ids, nil
}

// insertTogether needs rows whose references are checked.
func (r *Rows) insertTogether(ctx context.Context, tx *sql.Tx, rows []ImportedRow) (ids []string, err error) {
	var names []string
	values := make([][]any, len(rows))
	now, shared := time.Now().UnixMicro(), rand.Text()[:sharedIDLength]
	for i, imported := range rows {
		row := copyOf(imported.row)
		r.detach(row)
		cells, err := r.cellsOf(ctx, tx, row, r.written)
		if err != nil {
			return nil, err
		}
		ids = append(ids, shared+rand.Text()[sharedIDLength:])
		cells = append(cells, cell{"id", ids[i]}, cell{"created", now + int64(i)}) // the list has the order of the file
		if r.scopeColumn != "" {
			cells = append(cells, cell{r.scopeColumn, r.scope})
		}
		for _, c := range cells {
			if values[i] = append(values[i], c.value); i == 0 {
				names = append(names, statement.Quote(c.column))
			}
		}
	}
	start := "INSERT INTO " + statement.Quote(r.def.Name) + " (" + strings.Join(names, ", ") + ") VALUES "
	slog.DebugContext(ctx, "write rows", "sql", start+"...")
	if err := statement.WriteLists(ctx, tx, start, "", values); err != nil {
		return nil, err
	}
	for _, f := range r.tags {
		var links [][]any
		for i, imported := range rows {
			links = append(links, r.linksTo(f, ids[i], f.idsIn(imported.row))...)
		}
		if err := r.insertLinks(ctx, tx, f, links); err != nil {
			return nil, err
		}
	}
	return ids, nil
}

// Update gives the stored row with an id the values of some fields, if it still has a version. It reports a refusal as Insert does. It
// returns the earlier values of the fields that it or the function for writes has changed, and of those that will be set later.
func (im *Importer) Update(
	ctx context.Context, tx *sql.Tx, id, version string, row ImportedRow, fields, later []string,
) (before Values, refused []actors.Problem, err error) {
	r, errChanged := im.rows, actors.Reject("changed", im.Locale.Say(textChangedSince))
	refused, err = im.try(ctx, tx, func() error {
		var old any
		stored := r.newRow()
		err := r.Update(ctx, tx, id, stored, func() error {
			old = copyOf(stored)
			r.detach(old)
			if versions, err := im.ReadVersions(ctx, tx, []string{id}); err != nil || versions[id] != version {
				return cmp.Or(err, errChanged)
			}
			merged, changed := im.Merge(ImportedRow{row: stored}, row, fields)
			copyColumns(merged.row, stored, im.columnsNamed(changed))
			return errorOf(merged.Problems)
		})
		if _, isMissing := errors.AsType[*web.Error](err); isMissing && old == nil {
			return errChanged
		} else if err != nil {
			return err
		}
		before, err = valuesOf(old, append(r.changed(old, stored), im.columnsNamed(later)...))
		return err
	})
	return before, refused, err
}

func errorOf(found []actors.Problem) error {
	var problems actors.Problems
	for _, p := range found {
		problems.Add(p.Field, p.Code, p.Message)
	}
	return problems.Err()
}

// Values has some fields of a row as JSON, by their columns. It is stored.
type Values map[string]json.RawMessage

func valuesOf(row any, columns []column) (values Values, err error) {
	values = Values{}
	for _, c := range columns {
		if values[c.db], err = json.Marshal(c.in(row).Addr().Interface()); err != nil {
			return nil, err
		}
	}
	return values, nil
}

// Insert stores a row without problems. If the row is refused, Insert returns why, and the transaction can continue.
func (im *Importer) Insert(ctx context.Context, tx *sql.Tx, row ImportedRow) (id string, refused []actors.Problem, err error) {
	refused, err = im.try(ctx, tx, func() (err error) {
		id, err = im.rows.Insert(ctx, tx, copyOf(row.row)) // the transaction can run again
		return err
	})
	return id, refused, err
}

// Refer sets a reference of the stored row with an id. It reports a refusal as Insert does. Both rows are from the user's file, so the
// user need not see them. If a ContentOf the field is given, it must still have that.
func (im *Importer) Refer(ctx context.Context, tx *sql.Tx, id, field, target, content string) ([]actors.Problem, error) {
	c, _ := im.rows.column(field)
	row := im.rows.newRow()
	return im.try(ctx, tx, func() error {
		return im.rows.unnarrowed().Update(ctx, tx, id, row, func() error {
			if content != "" && im.ContentOf(ImportedRow{row: row}, []string{field}) != content {
				return actors.Reject("changed", im.Locale.Say(textChangedSince))
			}
			c.in(row).SetString(target)
			return nil
		})
	})
}

// try undoes a change that is refused, and returns why.
func (im *Importer) try(ctx context.Context, tx *sql.Tx, change func() error) ([]actors.Problem, error) {
	err := statement.Try(ctx, tx, change)
	if refused := im.faultsOfRow(err); refused != nil {
		return refused, nil
	}
	return nil, err
}

// faultsOfRow returns nil for an error that is not the row's fault, such as a lost connection.
func (im *Importer) faultsOfRow(err error) []actors.Problem {
	if rejected, ok := errors.AsType[*actors.Rejected](err); ok {
		if problems := rejected.Problems(); len(problems) > 0 {
			return problems
		}
		return []actors.Problem{{Code: rejected.Code, Message: rejected.Message}}
	}
	if failed, ok := errors.AsType[*web.Error](err); ok {
		return []actors.Problem{{Code: failed.Code, Message: failed.Text}}
	}
	if statement.IsRefusal(err) {
		return []actors.Problem{{Code: "refused", Message: im.Locale.Say(textRowRefused)}}
	}
	return nil
}

package importer

import (
	"cmp"
	"context"
	"database/sql"
	"encoding/json"
	"errors"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/table/internal/statement"
	"github.com/lockstep-go/lockstep/web"
)

var (
	textRowRefused   = texts.New("The database does not allow these values.")
	textChangedSince = texts.New("Someone has changed or deleted this record since the check.")
)

// InsertsInBulk reports whether InsertAll is allowed.
func (im *Importer) InsertsInBulk() bool {
	return im.rows.CanInsertAll()
}

// InsertAll stores rows without problems, and returns their ids. If one of them is refused, it stores none and returns nil. The transaction
// can then continue, and Insert says why.
func (im *Importer) InsertAll(ctx context.Context, tx *sql.Tx, imported []ImportedRow) (ids []string, err error) {
	all := make([]any, len(imported))
	for i, row := range imported {
		all[i] = row.row
	}
	err = statement.Try(ctx, tx, func() (err error) {
		ids, err = im.rows.InsertAll(ctx, tx, all)
		return err
	})
	if im.faultsOfRow(err) != nil {
		return nil, nil
	}
	return ids, err
}

// Update gives the stored row with an id the values of some fields, if it still has a version. It reports a refusal as Insert does. It
// returns the earlier values of the fields that it or the function for writes has changed, and of those that will be set later.
func (im *Importer) Update(
	ctx context.Context, tx *sql.Tx, id, version string, row ImportedRow, fields, later []string,
) (before Values, refused []actors.Problem, err error) {
	r, errChanged := im.rows, actors.Reject("changed", im.Locale.Say(textChangedSince))
	refused, err = im.try(ctx, tx, func() error {
		var old any
		stored := r.NewRow()
		err := r.Update(ctx, tx, id, stored, func() error {
			old = rows.CopyOf(stored)
			r.Detach(old)
			if versions, err := im.ReadVersions(ctx, tx, []string{id}); err != nil || versions[id] != version {
				return cmp.Or(err, errChanged)
			}
			merged, changed := im.Merge(ImportedRow{row: stored}, row, fields)
			rows.CopyColumns(merged.row, stored, im.columnsNamed(changed))
			return errorOf(merged.Problems)
		})
		if _, isMissing := errors.AsType[*web.Error](err); isMissing && old == nil {
			return errChanged
		} else if err != nil {
			return err
		}
		before, err = valuesOf(old, append(r.Changed(old, stored), im.columnsNamed(later)...))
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

func valuesOf(row any, columns []rows.Column) (values Values, err error) {
	values = Values{}
	for _, c := range columns {
		if values[c.DB], err = json.Marshal(c.In(row).Addr().Interface()); err != nil {
			return nil, err
		}
	}
	return values, nil
}

// Insert stores a row without problems. If the row is refused, Insert returns why, and the transaction can continue.
func (im *Importer) Insert(ctx context.Context, tx *sql.Tx, row ImportedRow) (id string, refused []actors.Problem, err error) {
	refused, err = im.try(ctx, tx, func() (err error) {
		id, err = im.rows.Insert(ctx, tx, rows.CopyOf(row.row)) // the transaction can run again
		return err
	})
	return id, refused, err
}

// Refer sets a reference of the stored row with an id. It reports a refusal as Insert does. Both rows are from the user's file, so the
// user need not see them. If a ContentOf the field is given, it must still have that.
func (im *Importer) Refer(ctx context.Context, tx *sql.Tx, id, field, target, content string) ([]actors.Problem, error) {
	c, _ := im.rows.Column(field)
	row := im.rows.NewRow()
	return im.try(ctx, tx, func() error {
		return im.rows.Unnarrowed().Update(ctx, tx, id, row, func() error {
			if content != "" && im.ContentOf(ImportedRow{row: row}, []string{field}) != content {
				return actors.Reject("changed", im.Locale.Say(textChangedSince))
			}
			c.In(row).SetString(target)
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

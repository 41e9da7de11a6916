package importer

import (
	"context"
	"database/sql"
	"encoding/json"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/rows"
)

var (
	textKeptChanged    = texts.New("It was changed after the import.")
	textKeptHidden     = texts.New("You cannot see it.")
	textKeptUsed       = texts.New("It is used in {table}.")
	textKeptUnreadable = texts.New("Its earlier values no longer fit its fields.")
)

// Written is a row that an import has added or updated. It is stored.
type Written struct {
	ID      string `json:"id"`
	Version string `json:"version"`          // that the import has left
	Before  Values `json:"before,omitempty"` // is empty for an added row
}

// CanRevert reports whether TakeBack restores updated rows. An existing table can hold values that no field can.
func (im *Importer) CanRevert() bool {
	return !im.rows.IsExisting()
}

// TakeBack restores the rows that an import has updated, and then deletes those that it has added. It returns their number, and why it
// has kept a row, by its id. A row that is gone needs nothing.
func (im *Importer) TakeBack(ctx context.Context, tx *sql.Tx, written []Written) (count int, kept map[string]string, err error) {
	r, ids := im.rows, make([]string, len(written))
	for i, w := range written {
		ids[i] = w.ID
	}
	if err := r.LockForDeletion(ctx, tx, ids); err != nil {
		return 0, nil, err
	}
	versions, err := im.ReadVersions(ctx, tx, ids)
	if err != nil {
		return 0, nil, err
	}
	isVisible, err := r.VisibleAmong(ctx, tx, ids)
	if err != nil {
		return 0, nil, err
	}
	count, kept = len(written), map[string]string{}
	var added []string
	for _, w := range written {
		switch version, exists := versions[w.ID]; {
		case !exists:
			count--
		case !isVisible[w.ID]:
			kept[w.ID] = im.Locale.Say(textKeptHidden)
		case version != w.Version:
			kept[w.ID] = im.Locale.Say(textKeptChanged)
		case len(w.Before) == 0:
			added = append(added, w.ID)
		default:
			if err := im.keepIfRefused(ctx, tx, w.ID, kept, func() error { return im.revert(ctx, tx, w) }); err != nil {
				return 0, nil, err
			}
		}
	}
	if added, err = im.withoutUsed(ctx, tx, added, kept); err != nil {
		return 0, nil, err
	}
	err = im.deleteAdded(ctx, tx, added, kept)
	return count - len(kept), kept, err
}

func (im *Importer) keepIfRefused(ctx context.Context, tx *sql.Tx, id string, kept map[string]string, change func() error) error {
	refused, err := im.try(ctx, tx, change)
	if len(refused) > 0 {
		kept[id] = refused[0].Message
	}
	return err
}

func (im *Importer) revert(ctx context.Context, tx *sql.Tx, w Written) error {
	row := im.rows.NewRow()
	return im.rows.Revert(ctx, tx, w.ID, row, func() error {
		for _, c := range rows.Keep(im.shape.Written, func(c rows.Column) bool { return w.Before[c.DB] != nil }) {
			if c.In(row).SetZero(); json.Unmarshal(w.Before[c.DB], c.In(row).Addr().Interface()) != nil {
				return actors.Reject("unreadable", im.Locale.Say(textKeptUnreadable))
			}
		}
		return nil
	})
}

// withoutUsed keeps the rows to which any row refers that is not among the others.
func (im *Importer) withoutUsed(ctx context.Context, tx *sql.Tx, ids []string, kept map[string]string) ([]string, error) {
	users, err := im.rows.FindUsed(ctx, tx, ids)
	for id, table := range users {
		kept[id] = im.Locale.Say(textKeptUsed, "{table}", im.Locale.LabelOf(table))
	}
	return slices.DeleteFunc(ids, func(id string) bool { return users[id] != "" }), err
}

// deleteAdded deletes rows together, because they may refer to each other. If that is refused, it tries each.
func (im *Importer) deleteAdded(ctx context.Context, tx *sql.Tx, ids []string, kept map[string]string) error {
	deletion := func(ids ...string) func() error {
		return func() error {
			_, err := im.rows.Delete(ctx, tx, ids)
			return err
		}
	}
	if len(ids) == 0 {
		return nil
	}
	if refused, err := im.try(ctx, tx, deletion(ids...)); err != nil || refused == nil {
		return err
	}
	for _, id := range ids {
		unused, err := im.withoutUsed(ctx, tx, []string{id}, kept) // a row that was just kept can refer to it
		if len(unused) > 0 {
			err = im.keepIfRefused(ctx, tx, id, kept, deletion(id))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

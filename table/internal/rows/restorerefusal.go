package rows

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

var (
	textNotRestorable  = texts.New("Nothing was restored, because a record is no longer among the deleted ones.")
	textRestoreFewer   = texts.New("Nothing was restored, because so many records take too long. Restore them one by one from the deleted records.")
	textRestoreTaken   = texts.New("“{name}” cannot be restored, because another record now has “{value}” as its “{field}”. Change that record first.")
	textRestoreExists  = texts.New("“{name}” cannot be restored, because such a record already exists.")
	textRestoreMissing = texts.New("“{name}” cannot be restored, because “{value}” in its field “{field}” was deleted.")
	textRestoreRefused = texts.New("“{name}” cannot be restored, because the database no longer allows its values.")
)

// refusedRow is the error of a row, or of one of its lines, that the database does not take back.
type refusedRow struct {
	error
	row, cause *pendingRow // cause is the row itself, or its line
}

func (p *pendingRow) refersToOneOf(others []*pendingRow) bool {
	for _, value := range p.Shown {
		if value.ID != "" && slices.ContainsFunc(others, func(other *pendingRow) bool { return other.id() == value.ID }) {
			return true
		}
	}
	return false
}

// explain returns the message that says what stands in the way of the row.
func (e refusedRow) explain(ctx context.Context, tx *sql.Tx) error {
	of, reader := e.cause.rows.forMessages(ctx), newReader(tx)
	code, text, field, err := e.findCause(ctx, tx)
	name, value := of.locale.Say(TextHidden), of.locale.Say(TextHidden)
	if !e.row.isHidden {
		name, value = reader.title(ctx, e.row.rows.forMessages(ctx), e.row.Title), reader.text(ctx, of, field, e.cause.Shown[field.Name])
	}
	return cmp.Or[error](err, reader.err, actors.Reject(code, of.locale.Say(text, "{name}", name, "{value}", value, "{field}", of.LabelOf(of.LabelColumn(field)))))
}

// findCause returns the code and the text of the message, and the field if the text names one.
func (e refusedRow) findCause(ctx context.Context, tx *sql.Tx) (code, text string, field Column, err error) {
	if twin, ok := errors.AsType[twinError](e.error); ok {
		return "taken", textRestoreTaken, twin.field, nil
	}
	of, v := e.cause.rows, statement.ViolationOf(e.error)
	for _, c := range of.recorded() {
		if of.isUniqueIndex(v, c) {
			return "taken", textRestoreTaken, c, nil
		}
		if source, id := of.def.References[c.Name], e.cause.Shown[c.Name].ID; v.Kind == statement.ForeignKey && source != nil && id != "" && e.cause.Columns.text(c.DB) != "" {
			q := statement.Query{Select: "TRUE", From: statement.Quote(source.Table), ID: statement.Quote(source.keyColumn())}
			q.WhereKey(source.Key, id)
			if exists, err := statement.Value[bool](ctx, tx, q); err != nil || !exists {
				return "missing", textRestoreMissing, c, err
			}
		}
	}
	v.Log(of.def.Name)
	if v.Kind == statement.Unique {
		return "taken", textRestoreExists, Column{}, nil
	}
	return "refused", textRestoreRefused, Column{}, nil
}

package rows

import (
	"context"
	"database/sql"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/foreignkey"
)

var textChooseOne = texts.New("Choose an entry.")

// emptyReference returns what the database gets for an empty reference without the fieldtag null. A foreign key refuses the empty text,
// so that is NULL if the column has one. The catalog is asked once.
func (t *Table) emptyReference(ctx context.Context, tx *sql.Tx, c Column) (any, error) {
	known, isKnown := t.referenceColumns.Load(c.DB)
	if !isKnown {
		keys, err := foreignkey.From(ctx, tx, t.def.Name)
		if err != nil {
			return nil, err
		}
		known, _ = t.referenceColumns.LoadOrStore(c.DB, keyColumn(keys, c.DB))
	}
	switch inKey := known.(*foreignkey.Column); {
	case inKey == nil:
		return "", nil
	case inKey.IsNotNull:
		return nil, actors.RejectField(c.Name, "missing", t.locale.Say(textChooseOne))
	}
	return nil, nil
}

// keyColumn returns nil if none of the keys has the column.
func keyColumn(keys []*foreignkey.Key, name string) *foreignkey.Column {
	for _, k := range keys {
		for _, c := range k.Columns {
			if strings.EqualFold(c.Name, name) {
				return &c
			}
		}
	}
	return nil
}

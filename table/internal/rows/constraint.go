package rows

import (
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/sqldialect"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// maxIndexName is the number of bytes after which PostgreSQL cuts a name.
const maxIndexName = 63

// TextTaken is the message for a value that a unique index refuses.
var TextTaken = texts.New("Another record already has this value.")

var (
	textRefused       = texts.New("Nothing was changed, because the database does not allow these values.")
	textWouldDangle   = texts.New("Nothing was changed, because a record would then refer to one that is deleted.")
	textRecordIsTaken = texts.New("Nothing was changed, because such a record already exists.")
)

// explain turns the violation of a constraint into a message for the form. That of an index named TABLE_unique_COLUMN, which ends with
// that column, stands at the column's field.
func (t *Table) explain(err error) error {
	v := statement.ViolationOf(err)
	if err != nil && t.IsExisting() {
		if explained := t.explainExisting(v, err); explained != nil {
			return explained
		}
	}
	if v.Kind == "" {
		return err
	}
	for _, c := range t.written {
		if t.isUniqueIndex(v, c) && !t.IsExisting() {
			return t.errTaken(c.Name)
		}
		if t.isForeignKey(v, c) { // on PostgreSQL, another transaction can delete a row after checkReferences
			return errNoChoice(t.locale, c.Name)
		}
	}
	v.Log(t.def.Name)
	switch v.Kind {
	case statement.Check:
		return t.errRefused()
	case statement.ForeignKey:
		return actors.Reject("in_use", t.locale.Say(textWouldDangle))
	case statement.Unique:
		return actors.Reject("taken", t.locale.Say(textRecordIsTaken))
	}
	return err
}

func (t *Table) errTaken(field string) error {
	return actors.RejectField(field, "taken", t.locale.Say(TextTaken))
}

func (t *Table) errRefused() error {
	return actors.Reject("refused", t.locale.Say(textRefused))
}

// isForeignKey knows the names that PostgreSQL gives to a key of one column, and to one that begins with the scope.
func (t *Table) isForeignKey(v statement.Violation, c Column) bool {
	return v.Name == t.def.Name+"_"+c.DB+"_fkey" || v.Name == t.def.Name+"_"+t.scopeColumn+"_"+c.DB+"_fkey"
}

func (t *Table) isUniqueIndex(v statement.Violation, c Column) bool {
	index := t.def.Name + "_unique_" + c.DB
	switch {
	case v.Kind != statement.Unique:
		return false
	case v.Dialect == sqldialect.Postgres:
		return v.Name == index[:min(len(index), maxIndexName)]
	}
	return v.Name == "index '"+index+"'" || strings.HasSuffix(" "+v.Name, " "+t.def.Name+"."+c.DB)
}

package rows

import (
	"fmt"
	"reflect"
	"strings"

	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// A database uses an index only for the expression that it was made with. So the SQL of this file must stay equal to that of the indexes
// in the migrations.

// orderBy returns the clause for State.Sort. Empty cells come last in both directions. Each order ends with created and id, so that
// each row is on exactly one page.
func (t *Table) orderBy(sort string) string {
	name, isDescending := strings.CutPrefix(sort, "-")
	if t.sorts[name] == "" {
		if t.keyType() == statement.TextKey { // such a key does not tell which row is the newest
			return " ORDER BY " + t.lastOrder("")
		}
		return " ORDER BY " + t.lastOrder(" DESC")
	}
	var direction, nulls string
	if isDescending {
		direction = " DESC"
	}
	if c, _ := t.Column(name); c.canBeEmpty() { // otherwise PostgreSQL needs no second index
		nulls = " NULLS LAST"
	}
	return " ORDER BY " + t.sorts[name] + direction + nulls + ", " + t.lastOrder(direction)
}

// lastOrder returns the end of each order.
func (t *Table) lastOrder(direction string) string {
	if t.IsExisting() {
		return t.id.SQL(t.def.Alias) + direction
	}
	return fmt.Sprintf("%[1]s.created%[2]s, %[1]s.id%[2]s", t.def.Alias, direction)
}

// canBeEmpty is false for a number or a bool that is not a pointer.
func (c Column) canBeEmpty() bool {
	zero := reflect.Zero(c.Field.Type)
	return !zero.CanInt() && !zero.CanFloat() && zero.Kind() != reflect.Bool
}

// order returns the SQL by which a column is sorted. It is NULL for an empty cell.
func (c Column) order(def Def) string {
	switch own := c.Field.Tag.Get("order"); {
	case own != "":
		return own
	case len(def.Enums[c.Name]) > 0:
		return enumOrder(c.SQL(def.Alias), def.Enums[c.Name])
	case c.tags != nil:
		return textOrder(c.tags.labelsSQL)
	case c.isText:
		return textOrder(c.SQL(def.Alias))
	}
	return c.SQL(def.Alias)
}

func textOrder(text string) string {
	return "nullif(" + text + ", '') COLLATE reader"
}

func enumOrder(text string, values []string) string {
	var cases strings.Builder
	for i, value := range values {
		fmt.Fprintf(&cases, " WHEN '%s' THEN %d", strings.ReplaceAll(value, "'", "''"), i+1)
	}
	return "CASE " + text + cases.String() + " END"
}

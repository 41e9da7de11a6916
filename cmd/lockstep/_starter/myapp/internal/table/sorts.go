package table

import (
	"fmt"
	"reflect"
	"strings"
)

// A database uses an index only for the expression that it was made with. So the SQL of this file must stay equal to that of the indexes
// in the migrations.

// orderBy returns the clause for ListState.Sort. Empty cells come last in both directions. Each order ends with created and id, so that
// each row is on exactly one page.
func (l *layout[T]) orderBy(sort string) string {
	name, isDescending := strings.CutPrefix(sort, "-")
	if l.sorts[name] == "" {
		if l.def.Key == TextKey { // such a key does not tell which row is the newest
			return " ORDER BY " + l.lastOrder("")
		}
		return " ORDER BY " + l.lastOrder(" DESC")
	}
	var direction, nulls string
	if isDescending {
		direction = " DESC"
	}
	if c, _ := l.column(name); c.canBeEmpty() { // otherwise PostgreSQL needs no second index
		nulls = " NULLS LAST"
	}
	return " ORDER BY " + l.sorts[name] + direction + nulls + ", " + l.lastOrder(direction)
}

// lastOrder returns the end of each order.
func (l *layout[T]) lastOrder(direction string) string {
	if l.isExisting() {
		return l.id.sql(l.def.Alias) + direction
	}
	return fmt.Sprintf("%[1]s.created%[2]s, %[1]s.id%[2]s", l.def.Alias, direction)
}

// canBeEmpty is false for a number or a bool that is not a pointer.
func (c column) canBeEmpty() bool {
	zero := reflect.Zero(c.field.Type)
	return !zero.CanInt() && !zero.CanFloat() && zero.Kind() != reflect.Bool
}

// order returns the SQL by which a column is sorted. It is NULL for an empty cell.
func (c column) order(def Def) string {
	switch own := c.field.Tag.Get("order"); {
	case own != "":
		return own
	case len(def.Enums[c.name]) > 0:
		return enumOrder(c.sql(def.Alias), def.Enums[c.name])
	case c.isText:
		return textOrder(c.sql(def.Alias))
	}
	return c.sql(def.Alias)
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

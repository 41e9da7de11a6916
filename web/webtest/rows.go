package webtest

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"

	"github.com/lockstep-go/lockstep/internal/form"
)

// This file keeps the entries in a row of views.Rows with that row's item, as static/src/fields/rows.js does.

// rowButton matches the value of a button that adds or removes a row, with the name of its list.
var rowButton = regexp.MustCompile(`^(?:add|remove):(.*?)(?:\.\d+)?$`)

// goneRow begins a name that no rendering has.
const goneRow = "gone:"

// followItems gives the entries in the rows of a form the names that the rows of the same items have in its new rendering.
// It returns those names.
func (s *formState) followItems(shown, fresh *html.Node) rowNames {
	rows := renameRows(shown, fresh)
	s.followCells(shown, fresh, rows)
	s.entries, s.files = renameAll(s.entries, rows), renameAll(s.files, rows)
	return rows
}

// renameRows returns the name that the item of each row of a form has in another rendering.
func renameRows(shown, fresh *html.Node) rowNames {
	oldValues, newValues := hiddenValues(shown), hiddenValues(fresh)
	before, after := shownIn(shown), shownIn(fresh)
	rows := rowNames{}
	for _, name := range slices.Sorted(maps.Keys(before.Lists)) { // an outer list precedes those in its rows
		list, newName := before.Lists[name], rows.rename(name)
		newList, ok := after.Lists[newName]
		if !ok {
			continue
		}
		hidden := list.Hidden
		if hidden == nil {
			hidden = newList.Hidden
		}
		oldKeys := rowKeys(name, list, hidden, oldValues)
		pairs := pairRows(oldKeys, rowKeys(newName, newList, hidden, newValues), list.Strict)
		for index := range oldKeys {
			row := fmt.Sprint(name, ".", index)
			rows[row] = goneRow + row
			if newIndex, ok := pairs[index]; ok {
				rows[row] = fmt.Sprint(newName, ".", newIndex)
			}
		}
	}
	return rows
}

// shownIn returns a form's record of what it shows, which is empty if the form has none.
func shownIn(n *html.Node) form.Shown {
	shown := form.ParseShown(hiddenValues(n)[form.FieldShown])
	return shown
}

// isInRow reports whether a name is that of a list of rows in a form, or of something in one.
func isInRow(n *html.Node, name string) bool {
	return slices.ContainsFunc(slices.Collect(maps.Keys(shownIn(n).Lists)), func(list string) bool { return belongsTo(name, list) })
}

// hiddenValues returns the first value of each name of a hidden input.
func hiddenValues(n *html.Node) map[string]string {
	values := map[string]string{}
	for _, input := range slices.Backward(elements(n, isHidden)) {
		values[attr(input, "name")] = attr(input, "value")
	}
	return values
}

// rowKeys returns the key of each row's item by the row's index. It is "" for an item that is not stored yet.
func rowKeys(name string, list form.ShownList, hidden []string, values map[string]string) map[int]string {
	keys := map[int]string{}
	for index, row := range list.ParseRows() {
		if row.Key != "" && hidden != nil {
			row.Key = ""
			for _, field := range hidden {
				row.Key += fmt.Sprintf("%q", values[fmt.Sprint(name, ".", index, ".", field)])
			}
		}
		keys[index] = row.Key
	}
	return keys
}

// pairRows returns the index that the item of each row has now, unless it is gone.
func pairRows(before, after map[int]string, isStrict bool) map[int]int {
	pairs, isTaken := map[int]int{}, map[int]bool{}
	oldIndexes, newIndexes := slices.Sorted(maps.Keys(before)), slices.Sorted(maps.Keys(after))
	pair := func(isSameItem func(from, to int) bool) {
		for _, from := range oldIndexes {
			if _, isPaired := pairs[from]; isPaired {
				continue
			}
			if i := slices.IndexFunc(newIndexes, func(to int) bool { return !isTaken[to] && isSameItem(from, to) }); i >= 0 {
				pairs[from], isTaken[newIndexes[i]] = newIndexes[i], true
			}
		}
	}
	pair(func(from, to int) bool { return from == to && before[from] == after[to] })         // it has not moved
	pair(func(from, to int) bool { return before[from] != "" && before[from] == after[to] }) // it has moved
	pair(func(from, to int) bool { return from == to && (!isStrict || before[from] == "") }) // it has changed
	return pairs
}

// rowNames has the new name of each row.
type rowNames map[string]string

// rename returns a name with the new name of its innermost row.
func (r rowNames) rename(name string) string {
	for end := len(name); end > 0; end = strings.LastIndexByte(name[:end], '.') {
		if row, ok := r[name[:end]]; ok {
			return row + name[end:]
		}
	}
	return name
}

// renameAll returns values by their new names, without those of rows that are gone.
func renameAll[V any](values map[string]V, rows rowNames) map[string]V {
	renamed := map[string]V{}
	for name, value := range values {
		if name = rows.rename(name); !strings.HasPrefix(name, goneRow) {
			renamed[name] = value
		}
	}
	return renamed
}

package editform

import (
	"cmp"
	"maps"
	"math"
	"net/url"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/form"
)

// This file carries out UseSaved for a list with IDs: the request loses its disputed changes, and its rendering shows what is stored there.

// hasDisputes reports whether a text is the token that a conflict of parts offers.
func (f Form) hasDisputes(name, text string) bool {
	t, isAuthentic := f.read(name, text)
	return isAuthentic && t.IDs != nil && t.IDs.HasDisputes
}

// yieldedPart is a cell whose entry the user has given up, or a row that they had removed and that returns.
type yieldedPart struct {
	position int    // of the row in the token
	index    int    // of the row in the form
	cell     string // "" for a row
}

// giveUp takes the disputed changes of a list out of a request, and their rows and files out of its values.
func (q *Request) giveUp(sent *sentField, values url.Values) {
	marked := sent.token.seen
	sent.token.dropMarks()
	sent.isAmended = true
	indexes := q.dropRows(sent, &marked)
	maps.DeleteFunc(values, func(name string, _ []string) bool { return q.isYielded(sent.Name, name) })

	next := 0 // the index after that of the last row
	for position, row := range marked.Rows {
		if index, isSent := indexes[position]; isSent {
			next = index + 1
			for _, name := range slices.Sorted(maps.Keys(row.Cells)) {
				if row.Cells[name].IsDisputed {
					q.noteYielded(sent, yieldedPart{position, index, name})
				}
			}
		} else if row.IsDisputed && !row.IsGone {
			sent.token.Rows[position].IsSkipped = true // it stays, also if the form has no place for it
			if index, ok := q.freeIndex(sent, next, row.Index); ok {
				q.noteYielded(sent, yieldedPart{position: position, index: index})
				next = index + 1
			}
		}
	}
	q.options.Files = maps.Clone(q.options.Files)
	maps.DeleteFunc(q.options.Files, func(name string, _ []actors.File) bool { return q.isYielded(sent.Name, name) })
}

// dropRows gives up the disputed rows that would be added. It returns the index of each other row with an item, by its position in the token.
func (q *Request) dropRows(sent *sentField, marked *seen) map[int]int {
	n, kept := q.values[sent.Name], map[int]int{}
	indexes := n.indexes()
	for i, position := range q.pairRows(sent.Name, sent.Field, marked, n, indexes) {
		isDoubled := position < 0 && slices.Contains(marked.IDs.Doubled, indexes[i])
		isGone := position >= 0 && marked.Rows[position].IsGone && marked.Rows[position].IsDisputed
		if isDoubled || isGone {
			q.yielded[rowName(sent.Name, indexes[i])] = true
			delete(n.rows, indexes[i])
		} else if position >= 0 {
			kept[position] = indexes[i]
		}
	}
	return kept
}

// freeIndex returns an index for a returning row, from first on and before the next sent row. It prefers the one that the row has had, which
// leaves room for those that have preceded it.
func (q *Request) freeIndex(sent *sentField, first, former int) (int, bool) {
	indexes, limit := q.values[sent.Name].indexes(), math.MaxInt
	if following, _ := slices.BinarySearch(indexes, first); following < len(indexes) {
		limit = indexes[following]
	}
	index := first
	if former > first && former < limit {
		index = former
	}
	for q.yielded[rowName(sent.Name, index)] {
		index++
	}
	return index, index < limit
}

func (q *Request) noteYielded(sent *sentField, part yieldedPart) {
	sent.yields = append(sent.yields, part)
	q.yielded[strings.TrimSuffix(rowName(sent.Name, part.index)+"."+part.cell, ".")] = true
}

// isYielded reports whether a name is that of a row or a cell of a list that UseSaved has given up, or belongs to such a row.
func (q *Request) isYielded(list, name string) bool {
	rest, isInList := strings.CutPrefix(name, list+".")
	index, _, _ := strings.Cut(rest, ".")
	return isInList && (q.yielded[name] || q.yielded[list+"."+index])
}

// ChosenRows returns the sent rows of a list after UseSaved, in the order of their indexes. The receiver may be nil.
func (q *Request) ChosenRows(list string, rows []form.ShownRow) []form.ShownRow {
	if q == nil || q.fields[list] == nil {
		return rows
	}
	sent := q.fields[list]
	rows = slices.DeleteFunc(rows, func(row form.ShownRow) bool { return q.yielded[rowName(list, row.Index)] })
	for _, y := range sent.yields {
		if y.cell == "" {
			rows = append(rows, form.ShownRow{Index: y.index, Position: y.position, Key: sent.token.Rows[y.position].Key})
		}
	}
	slices.SortFunc(rows, func(a, b form.ShownRow) int { return cmp.Compare(a.Index, b.Index) })
	return rows
}

// withYields returns a field with a token that says all that the request has said about it. What UseSaved has given up is described as this
// rendering shows it, and again gets the names of these cells.
func (r *Rendering) withYields(q *Request, sent *sentField, again *Again) *sentField {
	if !sent.isAmended {
		return sent
	}
	amended := *sent
	amended.token.Rows = slices.Clone(sent.token.Rows)
	for _, y := range sent.yields {
		row := &amended.token.Rows[y.position]
		switch now := r.fields[sent.Name].rowWith(row.ID); {
		case y.cell == "" && now.Index != noRow:
			*row = now
		case y.cell != "":
			again.Hidden = append(again.Hidden, Hidden{FieldYield, rowName(sent.Name, y.index) + "." + y.cell})
			if now.Cells[y.cell] != nil {
				cell := *now.Cells[y.cell]
				row.Cells = maps.Clone(row.Cells)
				cell.IsOwn, row.Cells[y.cell] = true, &cell
			} else if gone := r.controls[sent.Name].rows[y.index][y.cell]; gone != nil { // its row was removed meanwhile
				cell := *row.Cells[y.cell]
				row.Cells = maps.Clone(row.Cells)
				cell.Untouched, row.Cells[y.cell] = gone.hash(asBrowser.sent), &cell
			}
		}
	}
	amended.text = q.form.write(sent.Name, amended.token)
	return &amended
}

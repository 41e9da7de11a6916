package editform

import (
	"maps"
	"reflect"
	"slices"

	"github.com/lockstep-go/lockstep/internal/form/edit"
)

// compareList returns the change of a list of rows, or nil. It makes the fields of added rows zero that a visitor cannot set.
func (q *Request) compareList(name string, f *edit.Field, was *seen, n *node[string], value reflect.Value) *change {
	indexes := n.indexes()
	if len(indexes) != value.Len() { // the decoder has refused rows beyond its limit
		q.refused++
		return nil
	}
	positions := q.pairRows(name, f, was, n, indexes)
	c := &change{value: value, list: &edit.List{Rows: make([]edit.Row, len(indexes))}, saved: &seen{CanVanish: true, IsSaved: true}}
	recorded, columns := q.shown.Lists[name].ParseRows(), columnsOf(was)
	isKept, isChanged := make([]bool, len(was.Rows)), false
	sums, last, canMerge := make([]edit.Sum, len(indexes)), -1, was.IDs != nil
	for i, index := range indexes {
		row := sentRow{name: rowName(name, index), list: f, values: n.rows[index], value: value.Index(i)}
		var saved seenRow
		position := positions[i]
		switch {
		case position < 0:
			canMerge = canMerge && !q.hasForeignID(row, was)
			saved, isChanged = q.checkAddedRow(row, q.columnsOfAdded(row.name, columns)), true
		case was.Rows[position].IsGone:
			saved, isChanged = q.checkAddedRow(row, q.columnsOfGone(row.name, was.Rows[position], edit.FieldsOf(f.Row).ID().Name)), true
		default:
			item := q.rowAsShown(row.name, was.Rows[position])
			c.list.Rows[i].Item, isKept[position] = &edit.Item{Sum: item.Sum, Position: position}, true
			saved, c.list.Rows[i].Changed = q.compareRow(row, item, was.Rows[position].Cells, was.IsSaved)
			canMerge = canMerge && position > last
			isChanged, last = isChanged || len(c.list.Rows[i].Changed) > 0 || position < last, position
		}
		if position >= 0 && was.Rows[position].ID != 0 {
			q.items[row.name] = was.Rows[position]
		}
		saved.Index, saved.Key = index, recorded[index].Key
		c.saved.Rows, sums[i] = append(c.saved.Rows, saved), saved.Sum
	}
	for position, row := range was.Rows {
		switch {
		case isKept[position], row.IsGone:
		case row.IsSkipped: // edit.Edit.Merge puts it at the end
			row.Index = noRow
			c.saved.Rows, sums = append(c.saved.Rows, row), append(sums, row.Sum)
		default:
			c.list.Removed, isChanged = append(c.list.Removed, edit.Item{Sum: row.Sum, Position: position}), true
		}
	}
	c.list.Result = edit.ListSum(sums)
	c.saved.Base = &edit.Base{Sum: c.list.Result}
	// A form that is rendered again takes a row for an added one if another person has changed or removed its item.
	if !isChanged || was.Untouched.has(n.hash(asSent)) {
		return nil
	}
	if canMerge && !c.saved.showsLists(f) {
		q.identifyRows(c, name, was, indexes)
	}
	return c
}

// sentRow is a row of a request.
type sentRow struct {
	name   string
	list   *edit.Field
	values group[string]
	value  reflect.Value // decoded
}

// fields returns those that the row has sent or that a token describes.
func (row sentRow) fields(described map[string]*seen) []*edit.Field {
	return edit.FieldsOf(row.list.Row).Among(maps.Keys(row.values), maps.Keys(described))
}

// rowAsShown returns a row of a list's token with what the row's own token adds. If someone else has changed or removed the item, the
// template has rendered the row with other values, and the bases stay those that the user knows.
func (q *Request) rowAsShown(name string, listed seenRow) seenRow {
	row, own := listed, q.rowTokens[name]
	row.Cells = map[string]*seen{}
	maps.Copy(row.Cells, listed.Cells)
	switch {
	case !own.IsAdded && own.Sum == listed.Sum && listed.ID == 0:
		maps.Copy(row.Cells, own.Cells)
	case own.ID == listed.ID && listed.ID != 0:
		for name, cell := range own.Cells {
			row.Cells[name] = listed.Cells[name].renderedAs(cell, own.Sum != listed.Sum, own.IsAdded)
		}
	}
	return row
}

// compareRow returns a row that shows a stored item as it is submitted, and its changed fields. listed has the cells that the token of the
// list describes. isSaved reports whether was comes from a submit. The handler can then have filled a cell that the user cannot change, such
// as the id of an added row, and an update can have shown that.
func (q *Request) compareRow(row sentRow, was seenRow, listed map[string]*seen, isSaved bool) (saved seenRow, changed map[string]*edit.List) {
	saved, changed = seenRow{Sum: was.Sum, Cells: was.Cells, IsSkipped: was.IsSkipped}, map[string]*edit.List{}
	for _, f := range row.fields(saved.Cells) {
		name, cell := row.name+"."+f.Name, saved.Cells[f.Name]
		q.listed[name] = listed[f.Name]
		if cell == nil {
			q.refuse(name, "invalid", textNotEditable)
			continue
		}
		if q.yielded[name] || isSaved && cell.IsFixed && cell.Base != nil && !cell.hasValue() {
			f.Set(row.value, reflect.Zero(f.Type))
			q.untouched[name] = true
			continue
		}
		c := q.compare(name, f, cell, row.values[f.Name], f.Get(row.value))
		if c == nil {
			continue
		}
		f.Set(row.value, c.value)
		saved.Sum += edit.CellSum(f.Name, c.saved.Base.Sum) - edit.CellSum(f.Name, cell.Base.Sum)
		saved.Cells[f.Name], changed[f.Name] = c.saved, c.list
	}
	return saved, changed
}

// columnsOfAdded returns the cells of an added row. If the application's script has added it, it has no token, and takes the columns of the
// other rows.
func (q *Request) columnsOfAdded(name string, others map[string]*seen) map[string]*seen {
	if own := q.rowTokens[name]; own.IsAdded {
		return own.Cells
	}
	return others
}

// checkAddedRow returns a row without an item as it is submitted. It refuses fields that the form lacks, and empties those that a visitor
// cannot set.
func (q *Request) checkAddedRow(row sentRow, columns map[string]*seen) seenRow {
	saved := seenRow{Cells: map[string]*seen{}}
	for _, f := range row.fields(columns) {
		name, column, n := row.name+"."+f.Name, columns[f.Name], row.values[f.Name]
		if column == nil {
			q.refuse(name, "invalid", textNotEditable)
			continue
		}
		cell := column.withoutValue()
		switch {
		case n == nil:
		case f.Row != nil:
			if c := q.compareList(name, f, &seen{}, n, f.Get(row.value)); c != nil {
				cell = c.saved
			}
		case q.switchesOnLocked(name, f, column, f.Get(row.value)):
			q.refuse(name, "invalid", textLockedChoice)
		case !column.IsFixed, column.Untouched.has(n.hash(asSent)):
		default: // the value of an item which is gone, or of a row that a script has copied; the user could not correct it
			f.Set(row.value, reflect.Zero(f.Type))
			q.untouched[name] = true
		}
		cell.Base, cell.Untouched = new(edit.Precision{}.BaseOf(f, f.Get(row.value))), n.hash(asSent)
		saved.Cells[f.Name] = cell
	}
	saved.Sum = edit.Precision{}.RowSum(row.list, row.value)
	return saved
}

// hasRowsOf reports whether a stored list has the submitted rows, in their order and with their entries. A cell that the user cannot change
// may differ if it was empty, as the id of an added row is, or if an id identifies its row.
func (s *seen) hasRowsOf(list *edit.Field, stored reflect.Value) bool {
	if stored.Len() != len(s.Rows) {
		return false
	}
	fields := edit.FieldsOf(list.Row)
	id := fields.ID()
	for i, row := range s.Rows {
		hasID := id != nil && row.Cells[id.Name].hasValue()
		for _, f := range fields.Among(maps.Keys(row.Cells)) {
			cell := row.Cells[f.Name]
			mayDiffer := cell.Base == nil || cell.IsFixed && (!cell.hasValue() || hasID && f.Name != id.Name)
			if !mayDiffer && cell.Base.BaseOf(f, f.Get(stored.Index(i))) != *cell.Base {
				return false
			}
		}
	}
	return true
}

// hasValue reports whether a field is based on a value that is not zero. The receiver may be nil.
func (s *seen) hasValue() bool { return s != nil && s.Base != nil && s.Base.Sum != 0 }

// withoutValue returns what another row has in common with a field.
func (s *seen) withoutValue() *seen {
	return &seen{IsFixed: s.IsFixed, IsSecret: s.IsSecret, CanVanish: s.CanVanish, Locked: s.Locked}
}

// columnsOf returns the fields that the rows of a list have. A field or a choice is locked unless the user can change it in one of them.
func columnsOf(list *seen) map[string]*seen {
	columns := map[string]*seen{}
	for _, row := range list.Rows {
		for name, cell := range row.Cells {
			switch column := columns[name]; {
			case column == nil, column.IsFixed:
				columns[name] = cell.withoutValue()
			case !cell.IsFixed:
				columns[name] = cell.withoutValue()
				columns[name].Locked = slices.DeleteFunc(slices.Clone(cell.Locked), func(value string) bool {
					_, isLocked := slices.BinarySearch(column.Locked, value)
					return !isLocked
				})
			}
		}
	}
	return columns
}

// pairRows returns for each sent row the position of its item in the token, or -1. The indexes of the rows can be newer than the token, so
// ids and the keys in the form's record count first. A visitor can write that record, but no item is given to two rows.
func (q *Request) pairRows(name string, f *edit.Field, was *seen, n *node[string], indexes []int) []int {
	shown := q.shown.Lists[name]
	recorded := shown.ParseRows()
	positions, isTaken := slices.Repeat([]int{-1}, len(indexes)), make([]bool, len(was.Rows))
	byID, byKey, byIndex := map[hashes]int{}, map[string][]int{}, map[int]int{}
	id := edit.FieldsOf(f.Row).ID()
	for position, row := range was.Rows {
		byIndex[row.Index], byKey[row.Key] = position, append(byKey[row.Key], position)
		if id != nil && row.Cells[id.Name] != nil && row.Cells[id.Name].IsFixed && row.Cells[id.Name].Base.Sum != 0 {
			byID[row.Cells[id.Name].Untouched[:hashLength]] = position
		}
	}
	// pair gives each row that has no item yet the one that choose returns, if that is free.
	pair := func(choose func(index int) (position int, ok bool)) {
		for i, index := range indexes {
			if positions[i] >= 0 {
				continue
			}
			if at, ok := choose(index); ok && at >= 0 && at < len(isTaken) && !isTaken[at] {
				positions[i], isTaken[at] = at, true
			}
		}
	}
	pair(func(index int) (int, bool) { // the same id
		if len(byID) == 0 || n.rows[index][id.Name] == nil {
			return 0, false
		}
		at, ok := byID[n.rows[index][id.Name].hash(asSent)]
		return at, ok
	})
	listed := was.positionsByID()
	pair(func(index int) (int, bool) { // an item that is gone, so that the template has rendered its row without the id
		at, ok := listed[q.rowTokens[rowName(name, index)].ID]
		return at, ok
	})
	pair(func(index int) (int, bool) { // an item that has not moved
		at, ok := byIndex[index]
		return at, ok && recorded[index].Key != "" && was.Rows[at].Key == recorded[index].Key
	})
	pair(func(index int) (int, bool) { // an item that has moved
		key := recorded[index].Key
		for key != "" && len(byKey[key]) > 0 {
			at := byKey[key][0]
			if byKey[key] = byKey[key][1:]; !isTaken[at] {
				return at, true
			}
		}
		return 0, false
	})
	areKeysOfAnotherKind := len(byID) == 0 && !slices.Contains(isTaken, true) // after a rotation of web.Config.Keys, for example
	pair(func(index int) (int, bool) {                                        // an item whose key has changed
		row, ok := recorded[index]
		return row.Position, ok && shown.Items == len(was.Rows) && (!shown.Strict || was.IsSaved || row.Key == "" || areKeysOfAnotherKind)
	})
	pair(func(index int) (int, bool) { // a row that was added and is saved, or that the record lacks
		at, ok := byIndex[index]
		row, isRecorded := recorded[index]
		return at, ok && (!isRecorded || was.IsSaved && row.Key == "" && was.Rows[at].Key == "")
	})
	return positions
}

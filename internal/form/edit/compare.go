package edit

import "reflect"

// Compare adds the value that a field has in after. It adds a change too, if before has another one.
func (e Edit) Compare(f *Field, before, after reflect.Value, p Precision) {
	from, to := f.Get(before), f.Get(after)
	e.Values[f.Name] = clone(to, 0)
	if !p.isEqual(f, from, to) {
		e.Changes[f.Name] = Change{Base: new(p.BaseOf(f, from)), List: p.compareRows(f, from, to), Set: SetOf(f, from), Nil: nilAround(f, after)}
	}
}

func (p Precision) isEqual(f *Field, a, b reflect.Value) bool {
	p.keepsSpace = true
	return p.Sum(f, a) == p.Sum(f, b)
}

// compareRows returns what has become of the rows of a list, or nil for another field.
func (p Precision) compareRows(f *Field, from, to reflect.Value) *List {
	if f.Row == nil {
		return nil
	}
	items := newItemFinder(f, from, p)
	list := &List{Rows: make([]Row, to.Len()), Result: p.Sum(f, to)}
	for i, position := range p.pairRows(f, items, from, to) {
		if position < 0 {
			continue
		}
		row := Row{Item: &Item{Sum: items.sums[position], Position: position}, Changed: map[string]*List{}}
		for cell := range FieldsOf(f.Row).In(from.Index(position), to.Index(i)) {
			was, is := cell.Get(from.Index(position)), cell.Get(to.Index(i))
			if (!cell.IsClosed || !p.IsOpen) && !p.isEqual(cell, was, is) {
				row.Changed[cell.Name] = p.compareRows(cell, was, is)
			}
		}
		list.Rows[i] = row
	}
	for position, isTaken := range items.isTaken {
		if !isTaken {
			list.Removed = append(list.Removed, Item{Sum: items.sums[position], Position: position})
		}
	}
	return list
}

// pairRows returns for each row of to the position in from of the same item, or -1. That is an equal row, or else the one with the same id.
// Without ids it is the one at the same position, if the number of rows is the same.
func (p Precision) pairRows(f *Field, items *itemFinder, from, to reflect.Value) []int {
	positions := make([]int, to.Len())
	for i := range positions {
		positions[i] = -1
		if items.isFree(i) && items.sums[i] == p.RowSum(f, to.Index(i)) {
			positions[i] = items.take(i)
		}
	}
	id, byID := FieldsOf(f.Row).ID(), map[Sum][]int{}
	hasIDs := id != nil && (!id.IsClosed || !p.IsOpen)
	for position := 0; hasIDs && position < from.Len(); position++ {
		if sum := p.Sum(id, id.Get(from.Index(position))); sum != 0 {
			byID[sum] = append(byID[sum], position)
		}
	}
	for i := range positions {
		if positions[i] < 0 {
			positions[i] = items.takeFirst(items.bySum, p.RowSum(f, to.Index(i)))
		}
	}
	hasIDs = len(byID) > 0
	for i := range positions {
		switch {
		case positions[i] >= 0:
		case hasIDs:
			positions[i] = items.takeFirst(byID, p.Sum(id, id.Get(to.Index(i))))
		case from.Len() == to.Len():
			positions[i] = items.take(i)
		}
	}
	return positions
}

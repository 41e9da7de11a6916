package edit

import (
	"maps"
	"reflect"
)

// List says what has become of the rows of a list.
type List struct {
	Rows    []Row  `json:"rows"` // one for each element of the edit's value
	Removed []Item `json:"removed,omitempty"`
	Result  Sum    `json:"result"` // of the list after this change

	ByID *ByID `json:"ids,omitempty"` // nil if the list is one field
}

// Row is a row of a changed list.
type Row struct {
	Item    *Item            `json:"item,omitempty"`    // nil for an added row, which is taken as a whole
	Changed map[string]*List `json:"changed,omitempty"` // by field; nil unless the field is a list itself
	Entered Cells            `json:"entered,omitempty"` // of an added row, with List.ByID
}

// Item identifies an element of the list on which a change is based.
type Item struct {
	Sum      Sum `json:"sum"`
	Position int `json:"at"`

	// With List.ByID:
	ID     Sum   `json:"id,omitzero"`     // the sum of its id, or 0 if the form lacks that
	Closed Sum   `json:"closed,omitzero"` // what its closed fields add to Sum
	Cells  Cells `json:"cells,omitempty"` // as the user knows them; nil for a row with an id unless they have changed it
}

// ConflictText is the message of a conflict. Package web replaces it with one that has the field's label.
const ConflictText = "Someone else has changed this value in the meantime."

// Conflict is a field that has changed since its base was taken. It is also the JSON of that problem in a rejection.
type Conflict struct {
	Field string `json:"field"`
	Found *Base  `json:"found"` // the base of the stored value

	Disputes []Dispute `json:"disputes,omitempty"` // nil if the field is in conflict as a whole
}

// Merge applies the changes to a copy of a record, without changing what the record points to. If there are conflicts, the copy is incomplete.
func (e Edit) Merge(record reflect.Value) []Conflict { return e.merge(record, false) }

// Overrule is Merge as if the user had kept their value in each conflict.
func (e Edit) Overrule(record reflect.Value) { e.merge(record, true) }

func (e Edit) merge(record reflect.Value, overrules bool) (conflicts []Conflict) {
	for _, f := range FieldsOf(record.Type()).setBy(e) {
		change, isChanged := e.Changes[f.Name]
		if !isChanged {
			continue
		}
		if conflict := change.apply(f, record, clone(e.Values[f.Name], 0), overrules); conflict != nil {
			conflicts = append(conflicts, *conflict)
		}
	}
	emptied := map[string]bool{}
	for _, change := range e.Changes {
		emptied[change.Nil] = true
	}
	for name := range emptied {
		dropIfEmpty(record, name)
	}
	return conflicts
}

// apply gives a field of a record its new value, or returns its conflict.
func (c Change) apply(f *Field, record, value reflect.Value, overrules bool) *Conflict {
	if c.Base == nil {
		f.Set(record, value)
		return nil
	}
	stored := f.Get(record)
	found := c.Base.BaseOf(f, stored)
	switch rows := c.List.findRows(f, stored, value); {
	case c.Set != nil && f.IsMany: // in a stored edit of another build, the field can have had another type
		f.Set(record, c.Set.merge(stored, value))
	case c.List != nil && found != *c.Base && found.Sum == c.List.Result:
	case rows != nil:
		if disputes := rows.disputes(); len(disputes) > 0 && found != *c.Base && !overrules {
			return &Conflict{f.Name, &found, disputes}
		}
		f.Set(record, rows.merge())
	case found == *c.Base, overrules:
		f.Set(record, c.List.merge(f, stored, value, found.Precision))
	case c.List != nil, Precision{}.Sum(f, stored) != Precision{}.Sum(f, value):
		return &Conflict{Field: f.Name, Found: &found}
	}
	return nil
}

// dropIfEmpty makes the nested struct with a name zero if all its fields are. It ignores a name that the record does not have.
func dropIfEmpty(record reflect.Value, name string) {
	fields := FieldsOf(record.Type())
	nested := fields.WithNested(name)
	if nested == nil || nested.Nested == nil {
		return
	}
	for f := range fields.ToStore(nested, record) {
		if (Precision{}).Sum(f, f.Get(record)) != 0 {
			return
		}
	}
	nested.Set(record, reflect.Zero(nested.Type))
}

// merge returns the new value of a field. The receiver may be nil.
func (l *List) merge(f *Field, stored, value reflect.Value, p Precision) reflect.Value {
	if l == nil || f.Row == nil || len(l.Rows) != value.Len() {
		return value
	}
	items := newItemFinder(f, stored, p)
	positions := items.takeAll(l)
	merged := reflect.Zero(f.Type)
	for i, row := range l.Rows {
		if positions[i] < 0 {
			merged = reflect.Append(merged, value.Index(i))
			continue
		}
		merged = reflect.Append(merged, stored.Index(positions[i]))
		item := merged.Index(i)
		for _, cell := range FieldsOf(f.Row).Among(maps.Keys(row.Changed)) {
			cell.Set(item, row.Changed[cell.Name].merge(cell, cell.Get(item), cell.Get(value.Index(i)), p))
		}
	}
	for position, isTaken := range items.isTaken {
		if !isTaken { // the template has left it out
			merged = reflect.Append(merged, stored.Index(position))
		}
	}
	if merged.Len() == 0 {
		return reflect.MakeSlice(f.Type, 0, 0)
	}
	return merged
}

// itemFinder finds the elements of a list by their sums, each at most once. A template can show them in another order than the stored one.
type itemFinder struct {
	sums    []Sum
	bySum   map[Sum][]int
	isTaken []bool
}

func newItemFinder(f *Field, list reflect.Value, p Precision) *itemFinder {
	items := &itemFinder{bySum: map[Sum][]int{}, isTaken: make([]bool, list.Len())}
	for position := range list.Len() {
		sum := p.RowSum(f, list.Index(position))
		items.sums, items.bySum[sum] = append(items.sums, sum), append(items.bySum[sum], position)
	}
	return items
}

// takeAll returns the position of the item of each row, and then of each removed item. It is negative if there is none.
func (items *itemFinder) takeAll(l *List) []int {
	var wanted []*Item
	for _, row := range l.Rows {
		wanted = append(wanted, row.Item)
	}
	for i := range l.Removed {
		wanted = append(wanted, &l.Removed[i])
	}
	positions := make([]int, len(wanted))
	for i, item := range wanted {
		positions[i] = -1
		if item != nil && items.isFree(item.Position) && items.sums[item.Position] == item.Sum {
			positions[i] = items.take(item.Position)
		}
	}
	for i, item := range wanted {
		if item != nil && positions[i] < 0 {
			positions[i] = items.takeFirst(items.bySum, item.Sum)
		}
	}
	for i, item := range wanted {
		if item != nil && positions[i] < 0 { // the template has shown a changed copy
			positions[i] = items.take(item.Position)
		}
	}
	return positions
}

func (items *itemFinder) isFree(position int) bool {
	return position >= 0 && position < len(items.isTaken) && !items.isTaken[position]
}

// take takes the item at a position. It returns the position, or -1 if that is not free.
func (items *itemFinder) take(position int) int {
	if !items.isFree(position) {
		return -1
	}
	items.isTaken[position] = true
	return position
}

// takeFirst takes the first free item that an index has for a sum.
func (items *itemFinder) takeFirst(index map[Sum][]int, sum Sum) int {
	for len(index[sum]) > 0 {
		position := index[sum][0]
		if index[sum] = index[sum][1:]; items.isFree(position) {
			return items.take(position)
		}
	}
	return -1
}

package edit

import (
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
)

// ByID marks a [List] whose rows are merged by their ids. Only the changed cells and the added and removed rows are then applied, and the
// stored order stays.
type ByID struct {
	Known     []Sum `json:"known,omitempty"`  // the ids of further stored rows, which are not new to the user
	MayRepeat bool  `json:"repeat,omitempty"` // a submit without an answer may have stored the added rows

	origins atomic.Pointer[[]int] // for each row of the last merge, its position in List.Rows or -1
}

// Cells are the sums of the cells that a user can change in a row, by name.
type Cells map[string]Sum

func (c Cells) isBlank() bool {
	return !slices.ContainsFunc(slices.Collect(maps.Values(c)), func(sum Sum) bool { return sum != 0 })
}

// Dispute is a part of a list about which the user has to decide.
type Dispute struct {
	Kind  DisputeKind `json:"kind"`
	Row   int         `json:"row"` // in List.Rows, or for ChangedRow in List.Removed
	Cell  string      `json:"cell,omitempty"`
	ID    Sum         `json:"id,omitzero"`    // of the stored row
	Found Sum         `json:"found,omitzero"` // of the stored cell, or for ChangedRow of the open fields of the stored row
}

// DisputeKind says what has happened to the stored list.
type DisputeKind string

// The kinds of dispute.
const (
	ChangedCell DisputeKind = "cell"    // the user has changed it to another value
	RemovedRow  DisputeKind = "removed" // the user has changed it
	ChangedRow  DisputeKind = "changed" // the user has removed it
	DoubledRow  DisputeKind = "doubled" // the user has added a row that it may have got already
)

// maxDisputes lets the disputes of a list fit into a rejection. The user gets further ones after their choice.
const maxDisputes = 100

// rowMerge is a List together with the stored rows.
type rowMerge struct {
	*List
	field         *Field
	fields        *Fields // of a row
	stored, value reflect.Value

	ids     []Sum   // of the stored rows
	cells   []Cells // of the stored rows, as far as they were needed
	isNew   []bool  // for each stored row: the user's form does not know it
	kept    []int   // for each of Rows, the position of its stored row or -1
	removed []int   // the same for each of Removed
}

// KeepsCell reports whether a name such as "2.price" is that of an unchanged cell of a stored row. The receiver may be nil.
func (l *List) KeepsCell(name string) bool {
	position, cell, isCell := strings.Cut(name, ".")
	at, err := strconv.Atoi(position)
	if l == nil || l.ByID == nil || !isCell || err != nil || at < 0 || at >= len(l.Rows) || l.Rows[at].Item == nil {
		return false
	}
	for changed := range l.Rows[at].Changed {
		if strings.HasPrefix(cell+".", changed+".") || strings.HasPrefix(changed, cell+".") {
			return false
		}
	}
	return true
}

// findRows returns nil if the list is one field after all, because its ids do not tell which stored row is which. The receiver may be nil.
func (l *List) findRows(f *Field, stored, value reflect.Value) *rowMerge {
	if l == nil || l.ByID == nil || f.Row == nil || FieldsOf(f.Row).ID() == nil || len(l.Rows) != value.Len() {
		return nil
	}
	m := &rowMerge{List: l, field: f, fields: FieldsOf(f.Row), stored: stored, value: value, cells: make([]Cells, stored.Len())}
	positions := map[Sum]int{}
	for position := range stored.Len() {
		id := m.idOf(stored.Index(position))
		if _, isRepeated := positions[id]; isRepeated {
			return nil
		} else if id != 0 {
			positions[id] = position
		}
		m.ids, m.isNew = append(m.ids, id), append(m.isNew, !slices.Contains(l.ByID.Known, id))
	}
	var items []*Item
	for i, row := range l.Rows {
		if _, isStored := positions[m.idOf(value.Index(i))]; isStored && row.Item == nil { // the form has made the id of an added row
			return nil
		}
		items = append(items, row.Item)
	}
	for i := range l.Removed {
		items = append(items, &l.Removed[i])
	}
	found := m.findItems(items, positions)
	m.kept, m.removed = found[:len(l.Rows)], found[len(l.Rows):]
	if m.lacksOwnRow(items, found) || m.isRenumbered(items, found) {
		return nil
	}
	return m
}

// findItems returns the position of each item among the stored rows, or -1. The items are those of Rows, and then Removed. One is known by
// its cells if the form lacks its id, as it does after it has saved a new row.
func (m *rowMerge) findItems(items []*Item, positions map[Sum]int) []int {
	found := slices.Repeat([]int{-1}, len(items))
	for i, item := range items {
		if item == nil {
			continue
		}
		if position, ok := positions[item.ID]; ok {
			found[i], m.isNew[position] = position, false
		}
	}
	for i, item := range items {
		if item != nil && item.ID == 0 {
			found[i] = m.takeEqual(m.isNew, item.Cells)
		}
	}
	return found
}

// isTouched reports whether the user has changed or removed one of the items of findItems.
func (m *rowMerge) isTouched(i int) bool { return i >= len(m.Rows) || len(m.Rows[i].Changed) > 0 }

// lacksOwnRow reports whether the user has touched a row without an id that was not found, and that any new stored row can be.
func (m *rowMerge) lacksOwnRow(items []*Item, found []int) bool {
	for i, item := range items {
		if item != nil && item.ID == 0 && found[i] < 0 && m.isTouched(i) {
			return slices.Contains(m.isNew, true)
		}
	}
	return false
}

// isRenumbered reports whether rows have got other ids, as they do if a handler deletes and inserts all of them. The sign is that an id has
// vanished, and that the content of an item has moved: to the id of another item, or to a new one if no id is left.
func (m *rowMerge) isRenumbered(items []*Item, found []int) bool {
	id, left := m.fields.ID().Name, map[Sum]bool{} // the contents that have left their ids
	var candidates []int                           // the stored rows to which they can have moved
	hasVanished, matters := false, false
	for i, item := range items {
		if item == nil || item.ID == 0 || found[i] >= 0 && m.openSum(found[i]) == item.openSum() {
			continue
		}
		left[item.openSum()-CellSum(id, item.ID)], matters = true, matters || m.isTouched(i)
		if hasVanished = hasVanished || found[i] < 0; found[i] >= 0 {
			candidates = append(candidates, found[i])
		}
	}
	if !slices.Contains(m.isNew, false) {
		for position := range m.ids {
			candidates, matters = append(candidates, position), true
		}
	}
	return hasVanished && matters && slices.ContainsFunc(candidates, func(position int) bool {
		return left[m.openSum(position)-CellSum(id, m.ids[position])]
	})
}

// openSum returns the sum of a stored row without its closed fields, which a handler can compute at each save.
func (m *rowMerge) openSum(position int) Sum {
	return Precision{IsOpen: true}.RowSum(m.field, m.stored.Index(position))
}

func (item *Item) openSum() Sum { return item.Sum - item.Closed }

// takeEqual takes the first free stored row that has some cells. It returns its position, or -1.
func (m *rowMerge) takeEqual(isFree []bool, cells Cells) int {
	for position := range isFree {
		if isFree[position] && len(cells) > 0 && m.hasCells(position, cells) {
			isFree[position] = false
			return position
		}
	}
	return -1
}

func (m *rowMerge) hasCells(position int, cells Cells) bool {
	for name, sum := range cells {
		if m.storedSum(position, name) != sum {
			return false
		}
	}
	return true
}

// storedSum returns the sum of a cell of a stored row. It is 0 for a field that only another build has.
func (m *rowMerge) storedSum(position int, name string) Sum {
	sum, isKnown := m.cells[position][name]
	if cell := m.fields.Named(name); !isKnown && cell != nil {
		if m.cells[position] == nil {
			m.cells[position] = Cells{}
		}
		sum = Precision{}.Sum(cell, cell.Get(m.stored.Index(position)))
		m.cells[position][name] = sum
	}
	return sum
}

func (m *rowMerge) idOf(row reflect.Value) Sum {
	id := m.fields.ID()
	return Precision{}.Sum(id, id.Get(row))
}

// Disputes returns those that a merge of a list into some stored rows would find.
func (c Change) Disputes(f *Field, stored, value reflect.Value) []Dispute {
	if m := c.List.findRows(f, stored, value); m != nil && c.Base.BaseOf(f, stored) != *c.Base {
		return m.disputes()
	}
	return nil
}

func (m *rowMerge) disputes() (all []Dispute) {
	for i, row := range m.Rows {
		if m.kept[i] >= 0 {
			all = append(all, m.changedCells(i)...)
		} else if len(row.Changed) > 0 {
			all = append(all, Dispute{Kind: RemovedRow, Row: i})
		}
	}
	for i, item := range m.Removed {
		position := m.removed[i]
		if position < 0 || item.ID == 0 { // it is gone, or has the cells that the user has seen
			continue
		}
		if found := m.openSum(position); found != item.openSum() {
			all = append(all, Dispute{Kind: ChangedRow, Row: i, ID: item.ID, Found: found})
		}
	}
	all = append(all, m.doubledRows()...)
	return all[:min(len(all), maxDisputes)]
}

// changedCells returns the disputes in one of Rows, which is stored.
func (m *rowMerge) changedCells(i int) (all []Dispute) {
	row, position := m.Rows[i], m.kept[i]
	for _, cell := range m.fields.Among(maps.Keys(row.Changed)) {
		base, hasBase := row.Item.Cells[cell.Name]
		found, entry := m.storedSum(position, cell.Name), Precision{}.Sum(cell, cell.Get(m.value.Index(i)))
		if hasBase && found != base && found != entry {
			all = append(all, Dispute{Kind: ChangedCell, Row: i, Cell: cell.Name, ID: m.ids[position], Found: found})
		}
	}
	return all
}

// doubledRows pairs added rows with stored ones that are new to the user: with equal ones, and after a lost answer with any, because the
// user can have changed their row since.
func (m *rowMerge) doubledRows() (all []Dispute) {
	isFree, doubles := slices.Clone(m.isNew), slices.Repeat([]int{-1}, len(m.Rows))
	for i, row := range m.Rows {
		if row.Item == nil && !row.Entered.isBlank() {
			doubles[i] = m.takeEqual(isFree, row.Entered)
		}
	}
	for i, row := range m.Rows {
		if row.Item == nil && doubles[i] < 0 && m.ByID.MayRepeat {
			if doubles[i] = slices.Index(isFree, true); doubles[i] >= 0 {
				isFree[doubles[i]] = false
			}
		}
		if doubles[i] >= 0 {
			all = append(all, Dispute{Kind: DoubledRow, Row: i, ID: m.ids[doubles[i]]})
		}
	}
	return all
}

// merge returns the stored rows with the user's changes, also with the disputed ones. An added row precedes the stored row that follows it
// in the form, or else comes last.
func (m *rowMerge) merge() reflect.Value {
	own, added := map[int]int{}, map[int][]int{} // positions in Rows, by that of a stored row
	var waiting []int
	for i, row := range m.Rows {
		if position := m.kept[i]; position >= 0 {
			own[position], added[position], waiting = i, waiting, nil
		} else if row.Item == nil || len(row.Changed) > 0 {
			waiting = append(waiting, i)
		}
	}
	isRemoved := map[int]bool{}
	for _, position := range m.removed {
		isRemoved[position] = true
	}
	merged, origins := reflect.MakeSlice(m.field.Type, 0, m.stored.Len()), []int{}
	add := func(rows []int) {
		for _, i := range rows {
			merged, origins = reflect.Append(merged, m.value.Index(i)), append(origins, i)
		}
	}
	for position := range m.stored.Len() {
		if isRemoved[position] {
			continue
		}
		add(added[position])
		merged, origins = reflect.Append(merged, m.stored.Index(position)), append(origins, -1)
		if i, isOwn := own[position]; isOwn {
			origins[len(origins)-1] = i
			for _, cell := range m.fields.Among(maps.Keys(m.Rows[i].Changed)) {
				cell.Set(merged.Index(merged.Len()-1), cell.Get(m.value.Index(i)))
			}
		}
	}
	add(waiting)
	m.ByID.origins.Store(&origins)
	return merged
}

// SentName returns the name that a field of the last merged record has in the edit. The two differ if someone else has added or removed rows.
// For a row that the edit lacks, it returns the name of the list.
func (e Edit) SentName(name string) string {
	for list, change := range e.Changes {
		rest, isInList := strings.CutPrefix(name, list+".")
		if !isInList || change.List == nil || change.List.ByID == nil {
			continue
		}
		number, _, _ := strings.Cut(rest, ".")
		position, err := strconv.Atoi(number)
		switch origins := change.List.ByID.origins.Load(); {
		case err != nil, origins == nil, position < 0, position >= len(*origins):
		case (*origins)[position] < 0:
			return list
		default:
			return list + "." + strconv.Itoa((*origins)[position]) + rest[len(number):]
		}
	}
	return name
}

package editform

import (
	"cmp"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/internal/form/edit"
)

// A list whose rows show fixed ids is merged by row and by cell. Its token says two things about each cell: what the form sends if the user
// has not touched it, and on which stored value an entry is based. An update can change the first and must not change the second, so the
// client then sends the token of that update too.
//
// The list is one field if its rendering lacks such ids (noteIDs), if the sent rows do not fit the token (compareList), or if the ids of the
// stored rows do not (edit.List.findRows).

// idList is what the token of such a list has besides its rows. Tokens share it, so it is copied before a change.
type idList struct {
	Name  string     `json:"n"`           // of the id in a row
	Shows edit.Sum   `json:"s,omitzero"`  // the base of the last rendering that the token includes
	Known []edit.Sum `json:"k,omitempty"` // as in edit.ByID

	// Of the token that a conflict offers:
	HasDisputes bool  `json:"q,omitempty"`
	Doubled     []int `json:"d,omitempty"` // the indexes of the added rows that UseSaved drops
}

// unseen is the sum of a stored value that the user may not have seen. No value has it, so a change of that value is a dispute.
const unseen edit.Sum = 1

// noteIDs gives a list its IDs, if each item has an id of its own that its row shows and that the user cannot change.
func (s *seen) noteIDs(list *edit.Field, items reflect.Value) {
	id := edit.FieldsOf(list.Row).ID()
	if id == nil || id.IsClosed || strings.Contains(id.Name, "~") || s.showsLists(list) {
		return
	}
	ids, isUsed := make([]edit.Sum, len(s.Rows)), map[edit.Sum]bool{0: true}
	for position, row := range s.Rows {
		ids[position] = edit.Precision{}.Sum(id, id.Get(items.Index(position)))
		if isUsed[ids[position]] || row.Index != noRow && !row.IsSkipped && row.fixedID(id.Name) == 0 {
			return
		}
		isUsed[ids[position]] = true
	}
	for position := range s.Rows {
		row := &s.Rows[position]
		row.ID, row.Closed = ids[position], row.Sum-edit.Precision{IsOpen: true}.RowSum(list, items.Index(position))
	}
	s.IDs = &idList{Name: id.Name, Shows: s.Base.Sum}
}

// showsLists reports whether a row of a list has a list of its own.
func (s *seen) showsLists(list *edit.Field) bool {
	return slices.ContainsFunc(s.Rows, func(row seenRow) bool {
		return slices.ContainsFunc(edit.FieldsOf(list.Row).Among(maps.Keys(row.Cells)), func(f *edit.Field) bool { return f.Row != nil })
	})
}

// fixedID returns the sum of the cell with a name if the user cannot change it, and otherwise 0.
func (row seenRow) fixedID(name string) edit.Sum {
	if cell := row.Cells[name]; cell.hasValue() && cell.IsFixed {
		return cell.Base.Sum
	}
	return 0
}

// positionsByID returns those of the rows that have an id.
func (s *seen) positionsByID() map[edit.Sum]int {
	positions := map[edit.Sum]int{}
	for position, row := range s.Rows {
		if row.ID != 0 {
			positions[row.ID] = position
		}
	}
	return positions
}

// NoteMayBeStored notes that an earlier submit of the request's form can be stored. The receiver may be nil.
func (q *Request) NoteMayBeStored() {
	if q == nil {
		return
	}
	for _, sent := range q.fields {
		sent.mayRepeat = sent.token.IDs != nil
	}
}

// readShows amends the token of a list by the value of its FieldShows.
func (q *Request) readShows(sent *sentField, text string) {
	text, sent.mayRepeat = strings.CutPrefix(text, MayRepeat)
	if text == "" {
		return
	}
	shown, isAuthentic := q.form.read(sent.Name, text)
	if isAuthentic && q.accepts(shown.destination) && shown.IDs != nil && shown.IDs.Shows != sent.token.IDs.Shows {
		sent.token.takeRows(&shown.seen)
		sent.isAmended = true
	}
}

// takeRows gives a list the rows of a later rendering, with the bases that it has.
func (s *seen) takeRows(shown *seen) {
	rows := slices.Clone(shown.Rows)
	for i, known := range s.knownRows(shown) {
		rows[i] = rows[i].basedOn(known)
	}
	ids := *s.IDs
	ids.Shows = shown.IDs.Shows
	s.Rows, s.IDs, s.Untouched, s.IsFixed, s.IsSaved = rows, &ids, "", s.IsFixed && shown.IsFixed, false
}

// knownRows returns the row that a list has for each row of a later rendering. A row that an own save has added lacks its id. It is the new
// row with the same cells, or else the one in its place, if there are no further new ones.
func (s *seen) knownRows(shown *seen) []seenRow {
	positions, known := s.positionsByID(), slices.Repeat([]seenRow{{Sum: unseen}}, len(shown.Rows))
	own := slices.DeleteFunc(slices.Clone(s.Rows), func(row seenRow) bool { return row.ID != 0 })
	var unknown []int
	for i, row := range shown.Rows {
		if position, ok := positions[row.ID]; ok {
			known[i] = s.Rows[position]
		} else if at := slices.IndexFunc(own, row.hasBasesOf); at >= 0 {
			known[i] = own[at]
			own = slices.Delete(own, at, at+1)
		} else {
			unknown = append(unknown, i)
		}
	}
	for at := 0; len(own) == len(unknown) && at < len(own); at++ {
		known[unknown[at]] = own[at]
	}
	return known
}

func (row seenRow) hasBasesOf(other seenRow) bool {
	for name, cell := range other.Cells {
		if !cell.IsFixed && row.Cells[name] != nil && !row.Cells[name].hasBaseOf(cell) {
			return false
		}
	}
	return true
}

// basedOn returns a row of a rendering with the bases of the row that the user knows.
func (row seenRow) basedOn(known seenRow) seenRow {
	row.Cells = maps.Clone(row.Cells)
	isSame := true
	for name, cell := range row.Cells {
		was, based := known.Cells[name], *cell
		switch {
		case cell.IsFixed && (was == nil || was.IsFixed || known.ID != row.ID):
			continue
		case was == nil:
			based.Base = &edit.Base{Sum: unseen}
		case was.IsOwn && !was.hasBaseOf(cell):
			based = *was
			based.Locked = cell.Locked
		default:
			based.Base, based.IsDisputed = was.Base, was.IsDisputed
		}
		based.IsFixed = false // the entry is older than the lock
		row.Cells[name], isSame = &based, isSame && based.hasBaseOf(cell)
	}
	if row.IsDisputed = known.IsDisputed; known.ID != 0 || !isSame { // the sum of an own new row lacks what the handler has added
		row.Sum, row.Closed = known.Sum, known.Closed
	}
	return row
}

// asGone returns the token of a row that was rendered without an item. If the row stands for one that is gone, the token has its id. Of the
// cells that the user can change, it then says what is untouched only for those in which the template does not repeat entries.
func (r *Rendering) asGone(row rowToken, id edit.Sum) rowToken {
	list := r.fields[r.form.FieldOf(row.Name)]
	if id == 0 || list == nil || list.rowWith(id).ID != 0 {
		return row
	}
	row.ID, row.Cells = id, maps.Clone(row.Cells)
	for name, cell := range row.Cells {
		if _, isField := r.content.Values[row.Name+"."+name]; isField && !cell.IsFixed {
			repeating := *cell
			repeating.Untouched, row.Cells[name] = "", &repeating
		}
	}
	return row
}

// renderedAs returns a cell of a list's token after the form was rendered again. If someone else has changed or removed the item, the
// template has written other values where it does not repeat entries, and its locks are newer than the entries. The receiver is nil if an
// entry has added the cell.
func (s *seen) renderedAs(now *seen, isChanged, isGone bool) *seen {
	if s == nil {
		return now
	}
	cell := *s
	if !isGone {
		cell.takeLocks(now)
	}
	if isGone || now.IsFixed {
		cell.Untouched += now.Untouched
	}
	cell.IsFixed, cell.CanVanish = cell.IsFixed || now.IsFixed && !isChanged, now.CanVanish
	return &cell
}

// columnsOfGone returns the cells of a row whose item is gone, for checkAddedRow. The new item may have the old one's fixed values, but not
// its id.
func (q *Request) columnsOfGone(name string, row seenRow, id string) map[string]*seen {
	columns := q.rowAsShown(name, row).Cells
	if columns[id] != nil {
		columns[id] = cmp.Or(q.rowTokens[name].Cells[id], columns[id].withoutValue())
	}
	return columns
}

// hasForeignID reports whether a row without an item has an id that the form has not made and that the list does not know. A request
// has such a row if an update has brought it, and FieldShows is missing or not valid.
func (q *Request) hasForeignID(row sentRow, list *seen) bool {
	id := edit.FieldsOf(row.list.Row).ID()
	if id == nil || q.rowTokens[row.name].IsAdded {
		return false
	}
	sum := edit.Precision{}.Sum(id, id.Get(row.value))
	return sum != 0 && !slices.ContainsFunc(list.Rows, func(known seenRow) bool { return known.ID == sum })
}

// identifyRows adds to the change of a list what edit.Edit.Merge needs to merge it by ids. indexes are those of the sent rows.
func (q *Request) identifyRows(c *change, name string, was *seen, indexes []int) {
	c.list.ByID = &edit.ByID{Known: slices.Clone(was.IDs.Known)}
	c.saved.IDs = &idList{Name: was.IDs.Name, Shows: was.IDs.Shows, Known: was.IDs.Known}
	for i, index := range indexes {
		row, saved := &c.list.Rows[i], &c.saved.Rows[i]
		if row.Item == nil {
			c.list.ByID.MayRepeat = q.fields[name].mayRepeat
			row.Entered, saved.ID = saved.bases(), saved.fixedID(was.IDs.Name)
			for cell := range maps.Values(saved.Cells) {
				cell.IsOwn = true
			}
			continue
		}
		item := was.Rows[row.Item.Position]
		row.Item.ID, row.Item.Closed, saved.ID, saved.Closed = item.ID, item.Closed, item.ID, item.Closed
		if item.ID == 0 || len(row.Changed) > 0 {
			row.Item.Cells = q.rowAsShown(rowName(name, index), item).bases()
		}
		for cell := range row.Changed {
			saved.Cells[cell].IsOwn = true
		}
	}
	for i := range c.list.Removed {
		item, row := &c.list.Removed[i], was.Rows[c.list.Removed[i].Position]
		if item.ID, item.Closed = row.ID, row.Closed; row.ID == 0 {
			item.Cells = row.bases()
		}
	}
	for _, row := range c.saved.Rows[len(indexes):] {
		c.list.ByID.Known = append(c.list.ByID.Known, row.ID)
	}
}

// bases returns those of the cells that the user can change.
func (row seenRow) bases() edit.Cells {
	bases := edit.Cells{}
	for name, cell := range row.Cells {
		if !cell.IsFixed && cell.Base != nil {
			bases[name] = cell.Base.Sum
		}
	}
	return bases
}

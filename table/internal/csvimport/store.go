package csvimport

import (
	"cmp"
	"context"
	"slices"
	"strconv"

	"github.com/lockstep-go/lockstep/actors"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/importer"
)

// cellsPerGroup limits the rows that are added together. A batch can end only between two groups.
const cellsPerGroup = 1500

// storer stores the rest of one piece.
type storer struct {
	run
	piece    piece
	verdicts plan
	cells    map[int]string // of the rowKey of each row, by its number
	entries  map[int]entry  // of the rows that are added or updated, by their numbers

	singleUntil int // the position up to which rows are added one by one, because a group was refused
}

// storePiece does with the next rows what the check has planned. It skips and lists those that have become wrong since. If other
// rows are equal by now, it stores nothing, and the user gets a new check.
func (r run) storePiece(ctx context.Context) (err error) {
	if r.imp.Position == 0 && r.imp.Earlier == nil && !r.imp.AddsEqual() && r.keyField == "" {
		if isSame, err := r.hasSameEqualRows(ctx); err != nil {
			return err
		} else if !isSame {
			r.imp.Counts = Counts{Repeats: OtherRows}
			return r.moveTo(ctx, r.imp.in(Preparing))
		}
	}
	r.imp.Survey, r.imp.OddLines, r.imp.ShortLines, r.imp.CopiedLines = csvfile.Survey{}, nil, nil, nil // each batch stores the document again
	s := &storer{run: r, entries: map[int]entry{}, cells: map[int]string{}}
	if s.piece, err = readPiece(ctx, r.db, r.imp.ID, r.imp.Position); err != nil {
		return err
	}
	if s.verdicts, err = readPlan(ctx, r.db, r.imp, s.piece); err != nil {
		return err
	}
	var keys []rowKey
	if err := readJSON(ctx, r.db, r.imp.ID, rowKeys, s.piece.first, &keys); err != nil {
		return err
	}
	for i, key := range keys {
		s.cells[s.piece.rows[i].Number] = key.cells()
	}
	if err := s.noticeChanges(ctx); err != nil {
		return err
	}
	isLeft := func(row csvfile.Row) bool {
		return s.verdicts[row.Number].Action == Pass || s.verdicts[row.Number].Action == Skip
	}
	entries, err := r.decodeRows(ctx, slices.DeleteFunc(slices.Clone(s.piece.rows[r.imp.Position-s.piece.first:]), isLeft))
	if err != nil {
		return err
	}
	for _, e := range entries {
		for _, found := range s.verdicts[e.Number].Narrowed {
			if r.into.IsReference(found.Field) { // a deploy may have removed it
				e.ImportedRow = r.into.WithID(e.ImportedRow, found.Field, found.ID)
			}
		}
		s.entries[e.Number] = e.withoutLinks(s.verdicts[e.Number].Untouched)
	}
	after := Done
	if r.imp.HasLinks {
		after = Linking
	}
	return r.inBatches(ctx, s.piece.end(), after, s.storeNext)
}

// noticeChanges turns a row that equalled the one with its key into an update if that has changed. The update is then refused and listed.
func (s *storer) noticeChanges(ctx context.Context) error {
	var ids []string
	for _, v := range s.verdicts {
		if v.Action == Pass && v.ID != "" {
			ids = append(ids, v.ID)
		}
	}
	versions, err := s.into.ReadVersions(ctx, s.db, ids)
	for number, v := range s.verdicts {
		if v.Action == Pass && v.ID != "" && versions[v.ID] != v.Version {
			v.Action = Update
			s.verdicts[number] = v
		}
	}
	return err
}

// storeNext stores a group of new rows, or else one row.
func (s *storer) storeNext(ctx context.Context, b *batch) error {
	rest := s.piece.rows[b.next.Position-s.piece.first:]
	passed, err := s.addGroup(ctx, b, rest)
	if passed == 0 && err == nil {
		passed, err = 1, s.storeRow(ctx, b, rest[0].Number)
	}
	if err != nil {
		return err
	}
	b.next.Position, b.next.ToRow = b.next.Position+passed, rest[passed-1].Number
	return nil
}

// addGroup returns the number of rows that it has passed. That is 0 if the next row has to be stored alone.
func (s *storer) addGroup(ctx context.Context, b *batch, rest []csvfile.Row) (passed int, err error) {
	if !s.into.InsertsInBulk() || b.next.Position < s.singleUntil {
		return 0, nil
	}
	const leastCells = 6 // a row has a cost of its own
	var numbers []int
	var group []importer.ImportedRow
	for ; passed < len(rest) && len(group)*max(len(s.fields), leastCells) < cellsPerGroup; passed++ {
		e, isStored := s.entries[rest[passed].Number]
		if isStored && (s.verdicts[e.Number].Action == Update || len(e.Problems) > 0) {
			break
		}
		if isStored {
			numbers, group = append(numbers, e.Number), append(group, e.ImportedRow)
		}
	}
	if len(group) == 0 {
		return passed, nil
	}
	ids, err := s.into.InsertAll(ctx, b.tx, group)
	if ids == nil {
		s.singleUntil = b.next.Position + passed
		return 0, err
	}
	for i, id := range ids {
		s.noteStored(b, numbers[i], id, nil)
	}
	return passed, err
}

func (s *storer) storeRow(ctx context.Context, b *batch, number int) (err error) {
	e, isStored := s.entries[number]
	v := s.verdicts[number]
	var before importer.Values
	var refused []actors.Problem
	switch {
	case !isStored:
		return nil
	case v.Action == Update:
		before, refused, err = s.into.Update(ctx, b.tx, v.ID, v.Version, e.ImportedRow, s.updated(e, v), e.linked())
	case len(e.Problems) > 0: // a deploy has changed the rules
		refused = e.Problems
	default:
		v.ID, refused, err = s.into.Insert(ctx, b.tx, e.ImportedRow)
	}
	for i, p := range refused {
		refused[i].Field = cmp.Or(p.Field, s.keyField) // its cell names the record
	}
	if len(refused) > 0 {
		s.skip(b, e, refused, v.Action == Add)
		b.next.Late++
	} else if err == nil {
		s.noteStored(b, number, v.ID, before)
	}
	return err
}

// noteStored gets the earlier values of an updated row, and nil for an added one.
func (s *storer) noteStored(b *batch, number int, id string, before importer.Values) {
	w := written{Row: number, Written: importer.Written{ID: id, Before: before}, Cells: s.cells[number]}
	if before == nil {
		b.next.Stored++
	} else {
		b.next.Updated++
	}
	if s.imp.HasLinks {
		b.targets.add(storedRow(strconv.Itoa(number)), id)
	}
	if before == nil || len(before) > 0 && s.into.CanRevert() {
		b.written = append(b.written, w)
	}
}

// storedRow returns the digest under which the id of the row with a number is kept.
func storedRow(number string) digest {
	return digestOf("stored line", number) // digests are stored, so the text stays
}

package csvimport

import (
	"context"
	"database/sql"
	"maps"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/importer"
)

// The number of rows that are taken back together begins low, and grows while that is quick. A foreign key without an index makes it slow.
const (
	firstRowsPerUndo = 5
	maxRowsPerUndo   = 100
)

// maxJoinedRows limits the rows that are taken back together because they refer to each other in a cycle.
const maxJoinedRows = 1000

// written is a row that the import has added or updated. A row that gets references to others of the file has a second entry, with only those.
type written struct {
	importer.Written
	Row   int    `json:"line"`
	Cells string `json:"cells,omitempty"` // of its rowKey

	RefersTo []string `json:"refers_to,omitempty"`
	Replaces string   `json:"replaces,omitempty"`  // the version before these references
	IsJoined bool     `json:"is_joined,omitempty"` // it must be deleted together with the next one
}

// addVersions reads the rows of a batch back, because the database and a function for writes can store other values than they got.
func (r run) addVersions(ctx context.Context, b *batch) error {
	versions, err := r.into.ReadVersions(ctx, b.tx, idsOf(b.written))
	for i, w := range b.written {
		b.written[i].Version = versions[w.ID]
	}
	return err
}

func idsOf(entries []written) []string {
	ids := make([]string, len(entries))
	for i, w := range entries {
		ids[i] = w.ID
	}
	return ids
}

// undoPart takes back the rows of the next part of the list, and lists those that it keeps.
func (r run) undoPart(ctx context.Context) error {
	if r.imp.Position == 0 { // an earlier undo may have kept rows
		if err := r.deleteAll(ctx, r.imp, keptList.content()); err != nil {
			return err
		}
	}
	if r.imp.HasLinks && r.imp.Pass == 0 {
		return r.orderWritten(ctx)
	}
	part, err := readFrom[written](ctx, r.db, r.imp.ID, writtenList(r.imp.Pass), r.imp.Position)
	if err != nil {
		return err
	}
	size := firstRowsPerUndo
	return r.inBatches(ctx, r.imp.Position+len(part), Undone, func(ctx context.Context, b *batch) error {
		group, start := firstGroup(part[b.next.Position-r.imp.Position:], size), time.Now()
		b.next.Position += len(group)
		err := r.takeBack(ctx, b, group)
		if time.Since(start) < batchTime/4 {
			size = min(2*size, maxRowsPerUndo)
		}
		return err
	})
}

// firstGroup returns a number of entries, and those that are joined to the last of them.
func firstGroup(entries []written, size int) []written {
	end := min(size, len(entries))
	for end < min(len(entries), maxJoinedRows) && entries[end-1].IsJoined {
		end++
	}
	return entries[:end]
}

func (r run) takeBack(ctx context.Context, b *batch, group []written) error {
	var wanted []importer.Written
	for _, w := range group {
		wanted = append(wanted, w.Written)
	}
	count, reasons, err := r.into.TakeBack(ctx, b.tx, wanted)
	if err != nil {
		return err
	}
	b.next.TakenBack += count
	visible, err := r.into.ReadStored(ctx, b.tx, slices.Collect(maps.Keys(reasons)))
	for _, w := range group {
		if reason, isKept := reasons[w.ID]; isKept {
			var title string
			if row, ok := visible[w.ID]; ok {
				title = r.into.TitleOf(row)
			}
			b.kept, b.rest = append(b.kept, csvfile.Row{Number: w.Row, Cells: []string{title, reason}}), append(b.rest, w)
		}
	}
	return err
}

// orderWritten copies the list, so that each row has one entry, which comes before those of the rows to which it refers. A repeat starts again.
func (r run) orderWritten(ctx context.Context) error {
	if err := r.deleteAll(ctx, r.imp, writtenList(1).content()); err != nil {
		return err
	}
	var all []written
	indexOf := map[string]int{}
	err := eachPart(ctx, r.db, r.imp.ID, writtenList(0), func(part []written) error {
		for _, w := range part {
			if i, isKnown := indexOf[w.ID]; w.RefersTo == nil {
				indexOf[w.ID], all = len(all), append(all, w)
			} else if isKnown {
				if all[i].RefersTo = w.RefersTo; all[i].Version == w.Replaces { // otherwise someone has changed the row in between
					all[i].Version = w.Version
				}
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	ordered, next := referrersFirst(all, indexOf), r.imp
	for next.Written = 0; next.Written < len(ordered); {
		part := firstGroup(ordered[next.Written:], pieceRows)
		err := r.writeAtStep(ctx, r.imp, func(ctx context.Context, tx *sql.Tx) error {
			return saveJSON(ctx, tx, r.imp.ID, writtenList(1), next.Written, part, len(part))
		})
		if err != nil {
			return err
		}
		next.Written += len(part)
	}
	if next.Pass = 1; next.Written == 0 {
		next = next.in(Undone)
	}
	return r.moveTo(ctx, next)
}

// referrersFirst orders entries, and joins those of a cycle, which has no such order.
func referrersFirst(all []written, indexOf map[string]int) []written {
	var ordered []written // with the referred rows first
	isSeen, placeOf := make([]bool, len(all)), map[string]int{}
	var add func(i int)
	add = func(i int) {
		if isSeen[i] {
			return
		}
		isSeen[i] = true
		for _, id := range all[i].RefersTo {
			if referred, ok := indexOf[id]; ok {
				add(referred)
			}
		}
		placeOf[all[i].ID], ordered = len(ordered), append(ordered, all[i])
	}
	for i := range all {
		add(i)
	}
	joinedUpTo := -1
	for i, w := range ordered {
		ordered[i].IsJoined = i <= joinedUpTo
		for _, id := range w.RefersTo {
			joinedUpTo = max(joinedUpTo, placeOf[id])
		}
		ordered[i].RefersTo = nil
	}
	slices.Reverse(ordered)
	return ordered
}

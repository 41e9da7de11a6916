package csvimport

import (
	"context"
	"slices"
	"strconv"

	"github.com/lockstep-go/lockstep/actors"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/importer"
	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// Action is what the import does with a row. It is stored, so do not change its values.
type Action string

// The actions.
const (
	Add    Action = ""
	Update Action = "update"
	Pass   Action = "equal" // the row equals a stored one, or that has newer values
	Skip   Action = "skip"  // it has a problem
)

// plan is what the user has confirmed for the rows of a piece, by their numbers. It lacks those that are added.
type plan map[int]verdict

type verdict struct {
	Action  Action `json:"action"`
	ID      string `json:"id,omitempty"`      // of the row that is updated, or that has the same key
	Version string `json:"version,omitempty"` // that the check has seen of it

	Untouched []string          `json:"untouched,omitempty"` // fields that it leaves, although the file has their columns
	Linked    map[string]string `json:"linked,omitempty"`    // the stored content of each reference that Linking sets
	Narrowed  []narrowedID      `json:"narrowed,omitempty"`

	Newer map[string]string `json:"newer,omitempty"` // the stored values that are newer than the row's and stay, for the preview
}

func readPlan(ctx context.Context, db statement.Querier, imp Import, p piece) (plan, error) {
	verdicts := plan{}
	if err := readJSON(ctx, db, imp.ID, plans, p.first, &verdicts); err != nil || imp.Earlier == nil {
		return verdicts, err
	}
	return verdicts, addEarlierVerdicts(ctx, db, imp.ID, p, verdicts)
}

// finding is an entry during the check.
type finding struct {
	entry
	verdict
	key            rowKey
	marking        marking
	isEqual        bool
	isUpdatable    bool
	equalRow       equalRow
	listed         []actors.Problem // its problems, without those that an earlier row lists
	changed        []string         // the fields of an update
	changes, newer []csvfile.Row

	isNewerThanExport, isNewerThanImport, isContested, replacesNewer bool
}

// checkPiece decides what happens to each row of the next piece. It writes nothing to the rows' own table.
func (r run) checkPiece(ctx context.Context) error {
	p, err := readPiece(ctx, r.db, r.imp.ID, r.imp.Position)
	if err != nil {
		return err
	}
	findings, err := r.findingsOf(ctx, p)
	if err != nil {
		return err
	}
	if err := r.matchStoredRows(ctx, findings); err != nil {
		return err
	}
	if err := r.checkNarrowed(ctx, findings); err != nil {
		return err
	}
	claimed, err := r.checkUniqueValues(ctx, findings)
	if err != nil {
		return err
	}
	if err := r.listLabelsOnce(ctx, findings, claimed); err != nil {
		return err
	}
	return r.inBatches(ctx, p.end(), Checked, func(ctx context.Context, b *batch) error {
		verdicts, keys := plan{}, make([]rowKey, len(findings))
		for i, f := range findings {
			keys[i] = f.key
			if v := r.count(b, f); v.Action != Add {
				verdicts[f.Number] = v
			}
		}
		b.targets, b.next.Position = claimed, p.end()
		if err := saveJSON(ctx, b.tx, r.imp.ID, rowKeys, p.first, keys, len(keys)); err != nil {
			return err
		}
		return saveJSON(ctx, b.tx, r.imp.ID, plans, p.first, verdicts, len(verdicts))
	})
}

func (r run) findingsOf(ctx context.Context, p piece) ([]finding, error) {
	var equal []equalRow
	if err := readJSON(ctx, r.db, r.imp.ID, equalRows, p.first, &equal); err != nil {
		return nil, err
	}
	var markings map[int]marking
	if r.imp.usesMarks() {
		if err := readJSON(ctx, r.db, r.imp.ID, markedRows, p.first, &markings); err != nil {
			return nil, err
		}
	}
	entries, err := r.decodeRows(ctx, p.rows)
	findings := make([]finding, len(entries))
	for i, e := range entries {
		m := markings[e.Number]
		if m.Refusal != "" {
			e.Problems = []actors.Problem{{Code: codeOfCell, Message: m.Refusal}}
		}
		at, isEqual := findEqual(equal, p.first+i)
		if findings[i] = (finding{entry: e, marking: m, key: r.keyOf(e, m), isEqual: isEqual}); isEqual && !r.imp.AddsEqual() {
			findings[i].Action, findings[i].equalRow = Pass, equal[at]
		}
	}
	return findings, err
}

// listLabelsOnce leaves the problem of a label to the first row that has it. It adds those that it lists to some targets.
func (r run) listLabelsOnce(ctx context.Context, findings []finding, unsaved targets) error {
	listedAs := func(use digest) digest { return digestOf("listed", string(use)) }
	var digests []digest
	for _, f := range findings {
		for _, use := range f.shared {
			digests = append(digests, listedAs(use))
		}
	}
	listed, err := r.readTargets(ctx, digests)
	for i, f := range findings {
		for _, p := range f.Problems {
			use, isShared := f.shared[p.Field]
			if isShared && (listed[listedAs(use)] != nil || unsaved[listedAs(use)] != nil) {
				continue
			}
			if findings[i].listed = append(findings[i].listed, p); isShared {
				unsaved.add(listedAs(use), strconv.Itoa(f.Number))
			}
		}
	}
	return err
}

// count adds a finding to the counts and the lists, and returns its verdict.
func (r run) count(b *batch, f finding) verdict {
	countIf := func(counts bool, count *int) {
		if counts {
			*count++
		}
	}
	isLeft := f.isEqual && (len(f.Problems) == 0 || r.imp.AddsEqual())
	countIf(isLeft && f.newer == nil, &b.next.Equal)
	countIf(isLeft && f.newer != nil, &b.next.Outdated)
	countIf(f.isUpdatable, &b.next.Updatable)
	countIf(f.isNewerThanExport, &b.next.SinceExport)
	countIf(f.isNewerThanImport, &b.next.SinceImport)
	countIf(f.isContested, &b.next.Contested)
	countIf(f.replacesNewer && len(f.Problems) == 0, &b.next.Replacing)
	b.newer = append(b.newer, f.newer...)
	switch {
	case len(f.Problems) > 0:
		r.skip(b, f.entry, f.listed, f.marking == marking{} && r.refusalOfRow(f.Row) == "")
		return verdict{Action: Skip}
	case f.Action == Pass:
		if r.keyField == "" {
			return verdict{Action: Pass, Newer: f.Newer}
		}
		return verdict{Action: Pass, ID: f.ID, Version: f.Version, Newer: f.Newer}
	case f.Action == Update:
		b.next.Changed, b.changes = b.next.Changed+1, append(b.changes, f.changes...)
	default:
		b.next.New++
	}
	b.next.HasLinks = b.next.HasLinks || len(f.links) > 0
	return f.verdict
}

func (r run) uniqueValues(ctx context.Context, findings []finding) ([]importer.UniqueValue, error) {
	decoded := make([]importer.ImportedRow, len(findings))
	for i, f := range findings {
		decoded[i] = f.ImportedRow
	}
	return r.into.UniqueValues(ctx, r.db, decoded)
}

// checkUniqueValues refuses the values that another stored row or an earlier row has. It returns the values of the findings that stay without
// a problem, with their numbers. A wrong row is not stored, so its values remain free. An equal row has only the key of an update, which
// a second row must not have.
func (r run) checkUniqueValues(ctx context.Context, findings []finding) (claimed targets, err error) {
	values, err := r.uniqueValues(ctx, findings)
	if err != nil {
		return nil, err
	}
	var digests []digest
	byRow := make([][]importer.UniqueValue, len(findings))
	for _, v := range values {
		if f := findings[v.Row]; f.Action != Pass || f.ID != "" && v.IsKey && v.Field == r.keyField {
			digests, byRow[v.Row] = append(digests, digestOf("unique", v.Entry)), append(byRow[v.Row], v)
		}
	}
	seen, err := r.readTargets(ctx, digests)
	if err != nil {
		return nil, err
	}
	claimed = targets{}
	for i := range findings {
		f := &findings[i]
		for _, v := range byRow[i] {
			if earlier := seen[digestOf("unique", v.Entry)]; v.IsTaken && (f.ID == "" || v.Holder != f.ID) {
				f.refuse(v.Field, r.say(rows.TextTaken))
				f.isUpdatable = f.isUpdatable || r.keyField == "" && slices.Contains(r.imp.KeyFields, v.Field) && slices.Contains(r.imp.Fields, v.Field)
			} else if earlier != nil && (!v.IsTaken || v.Field == r.keyField) {
				f.refuse(v.Field, r.say(textTakenInFile, "{line}", earlier[0]))
			}
		}
		for _, v := range byRow[i] {
			if d := digestOf("unique", v.Entry); len(f.Problems) == 0 {
				seen.add(d, strconv.Itoa(f.Number))
				claimed[d] = seen[d]
			}
		}
	}
	return claimed, nil
}

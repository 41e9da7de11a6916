package rows

// A reference can be narrowed by another one of its row: the site of an invoice must be one of its customer's.

import (
	"context"
	"database/sql"
	"fmt"
	"math"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// TextNotWithin refuses a narrowed reference. Its label is that of the other reference.
var TextNotWithin = texts.New("This does not belong to the choice in “{label}”. Choose another.")

// checkNarrowing finds the slips in Source.NarrowedBy, and tells each such source the type of the other key.
func (t *Table) checkNarrowing() error {
	for name, source := range t.def.References {
		if source.NarrowedBy == "" {
			continue
		}
		c, _ := t.Column(name)
		other, _ := t.Column(source.NarrowedBy)
		if c.HasTagIDs() || other.HasTagIDs() || t.def.References[other.Name] == nil {
			return fmt.Errorf("%q is NarrowedBy %q, so both must be among the References of one Def", name, source.NarrowedBy)
		}
		next := source
		for range t.def.References {
			if next = t.def.References[next.NarrowedBy]; next == nil {
				break
			} else if next == source {
				return fmt.Errorf("%q is NarrowedBy itself, directly or through other references", name)
			}
		}
		source.narrowedKey = other.KeyType
	}
	return nil
}

// narrowedSQL returns the column that must have the id of the other reference, or NULL.
func (s *Source) narrowedSQL() string {
	if s.NarrowedBy == "" {
		return "NULL"
	}
	return statement.Quote(s.Table) + "." + statement.Quote(s.NarrowedColumn)
}

// checkNarrowed refuses a reference that does not fit the one that narrows it, if either is among some columns and neither is empty.
func (r *Rows) checkNarrowed(ctx context.Context, tx *sql.Tx, row any, columns []Column) error {
	isNew := func(c Column) bool {
		return slices.ContainsFunc(columns, func(among Column) bool { return among.Name == c.Name }) && !r.isReverted(row, c)
	}
	for _, c := range r.written {
		source := r.def.References[c.Name]
		if source == nil || source.NarrowedBy == "" {
			continue
		}
		other, _ := r.Column(source.NarrowedBy)
		pair := reference{source: source, id: c.In(row).String(), within: other.In(row).String()}
		if pair.id == "" || pair.within == "" || r.checked[pair] || !isNew(c) && !isNew(other) {
			continue
		}
		if err := r.noteNarrowingIDs(ctx, tx, c, []string{pair.id}, r.checked); err != nil {
			return err
		}
		if !r.checked[pair] {
			return actors.RejectField(c.Name, "not_within", r.locale.Say(TextNotWithin, "{label}", r.LabelOf(r.LabelColumn(other))))
		}
	}
	return nil
}

// NarrowingErrors returns the result of checkNarrowed for each row with its columns. It needs few statements, and writes nothing.
func (r *Rows) NarrowingErrors(ctx context.Context, tx *sql.Tx, rows []any, columns [][]Column) ([]error, error) {
	together := *r
	together.checked = map[reference]bool{}
	for _, c := range r.written {
		if source := r.def.References[c.Name]; source == nil || source.NarrowedBy == "" || len(rows) == 0 {
			continue
		}
		var ids []string
		for _, row := range rows {
			ids = append(ids, c.In(row).String())
		}
		if err := r.noteNarrowingIDs(ctx, tx, c, ids, together.checked); err != nil {
			return nil, err
		}
	}
	results := make([]error, len(rows))
	for i, row := range rows {
		results[i] = together.checkNarrowed(ctx, tx, row, columns[i])
	}
	return results, nil
}

// ChoicesWithin is ChoicesOf for all rows that have an id in their Source.NarrowedColumn.
func (r *Rows) ChoicesWithin(ctx context.Context, tx *sql.Tx, field, id string) ([]Choice, error) {
	return r.def.References[field].find(ctx, tx, r.restrictions, Lookup{Scope: r.scope, Limit: math.MaxInt32, NarrowedTo: id})
}

// noteNarrowingIDs adds each row with one of some ids to a set, together with the id in its Source.NarrowedColumn. It reads all rows of the
// scope, and none unless the column is a narrowed reference.
func (r *Rows) noteNarrowingIDs(ctx context.Context, tx *sql.Tx, c Column, ids []string, checked map[reference]bool) error {
	source := r.def.References[c.Name]
	if source.NarrowedBy == "" {
		return nil
	}
	ids = slices.Compact(slices.Sorted(slices.Values(ids)))
	found, err := source.read(ctx, tx, source.query(Lookup{Scope: r.scope, IDs: ids}), len(ids))
	for _, choice := range found {
		checked[reference{source: source, id: choice.ID, within: choice.Within}] = true
	}
	return err
}

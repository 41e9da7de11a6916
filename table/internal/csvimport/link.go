package csvimport

import (
	"context"
	"strconv"

	"github.com/lockstep-go/lockstep/actors"

	"github.com/lockstep-go/lockstep/table/internal/importer"
)

// linkPiece gives the next rows their references to other rows of the file, all of which are stored or skipped by now.
func (r run) linkPiece(ctx context.Context) error {
	p, err := readPiece(ctx, r.db, r.imp.ID, r.imp.Position)
	if err != nil {
		return err
	}
	entries, err := r.decodeRows(ctx, p.rows[r.imp.Position-p.first:])
	if err != nil {
		return err
	}
	verdicts, err := readPlan(ctx, r.db, r.imp, p)
	if err != nil {
		return err
	}
	var digests []digest
	for _, e := range entries {
		for _, l := range e.links {
			digests = append(digests, storedRow(strconv.Itoa(e.Number)), storedRow(l.target))
		}
	}
	ids, err := r.readTargets(ctx, digests)
	if err != nil {
		return err
	}
	return r.inBatches(ctx, p.end(), Done, func(ctx context.Context, b *batch) error {
		e := entries[b.next.Position-r.imp.Position]
		e = e.withoutLinks(verdicts[e.Number].Untouched)
		b.next.Position++
		if own := ids[storedRow(strconv.Itoa(e.Number))]; own != nil && len(e.links) > 0 {
			return r.linkEntry(ctx, b, e, verdicts[e.Number], own[0], ids)
		}
		return nil
	})
}

func (r run) linkEntry(ctx context.Context, b *batch, e entry, v verdict, id string, ids targets) error {
	versions, err := r.into.ReadVersions(ctx, b.tx, []string{id})
	if err != nil {
		return err
	}
	linked := written{Row: e.Number, Written: importer.Written{ID: id}, Replaces: versions[id]}
	var problems []actors.Problem
	for _, l := range e.links {
		reason := r.say(textWasSkipped, "{line}", l.target)
		if target := ids[storedRow(l.target)]; target != nil {
			refused, err := r.into.Refer(ctx, b.tx, id, l.field, target[0], v.Linked[l.field])
			if err != nil {
				return err
			}
			if len(refused) == 0 {
				linked.RefersTo = append(linked.RefersTo, target[0])
				continue
			}
			reason = refused[0].Message
		}
		problems = append(problems, actors.Problem{Field: l.field, Message: r.say(textWithout) + " " + reason})
	}
	if b.problems = append(b.problems, r.problemsOf(e.Row, problems)...); r.imp.MayUndo && linked.RefersTo != nil {
		b.written = append(b.written, linked)
	}
	return nil
}

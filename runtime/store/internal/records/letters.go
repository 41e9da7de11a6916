package records

import (
	"context"
	"fmt"

	"github.com/lockstep-go/lockstep/internal/store"
)

var (
	causesRead     = declare("Causes")
	lettersCount   = declare("LettersCount")
	deadLetterRead = declare("DeadLetter")
	letterLists    = map[store.LetterList]Statement{
		store.NewestOfCauses:    declare("LettersNewestOfCauses"),
		store.OldestOfCauses:    declare("LettersOldestOfCauses"),
		store.NewestOpen:        declare("LettersNewestOpen"),
		store.NewestWithRetried: declare("LettersNewestWithRetried"),
	}
)

// Causes returns the causes of open dead letters. The MySQL driver has its own method instead.
func (s *Store) Causes(ctx context.Context) ([]store.Cause, error) {
	return readAll(ctx, s.db, "read the causes of dead letters", scanCause, causesRead.with(nil))
}

func scanCause(r Row) store.Cause {
	return store.Cause{Type: r.text(0), Operation: r.text(1), ErrorKind: r.text(2)}
}

// CountLetters counts the open dead letters of each cause.
func (s *Store) CountLetters(ctx context.Context, p store.LetterPage) (counts []store.LetterCount, err error) {
	results, err := s.db.Read(ctx, "count dead letters", forEachCause(lettersCount, p)...)
	if err != nil {
		return nil, err
	}
	for i, rows := range results {
		r := rows[0] // a count always has one row
		counts = append(counts, store.LetterCount{Cause: p.Causes[i], Last: r.time(0), First: r.time(1), Count: r.int(2)})
	}
	return counts, nil
}

// ListLetters reads a page of dead letters.
func (s *Store) ListLetters(ctx context.Context, p store.LetterPage) ([]store.Letter, error) {
	list, ok := letterLists[p.List]
	if !ok {
		return nil, fmt.Errorf("list dead letters: LetterPage.List is %d, which is not a store.LetterList", p.List)
	}
	scan := func(r Row) store.Letter {
		return store.Letter{
			Position: store.Position{At: r.time(0), ID: r.text(1)}, Cause: scanCause(r[2:]),
			ActorID: r.text(5), Sequence: r.int64(6), Attempts: r.int(7), EnqueuedAt: r.time(8), Replacement: r.text(9), Pending: r.int(10),
		}
	}
	letters, err := readAll(ctx, s.db, "list dead letters", scan, forEachCause(list, p)...)
	if err != nil {
		return nil, err
	}
	return p.Merge(letters), nil
}

// forEachCause returns a query for each cause of a page.
func forEachCause(s Statement, p store.LetterPage) (queries []Query) {
	for _, c := range p.Causes {
		queries = append(queries, s.with(Args{
			"actor_type": c.Type, "operation": c.Operation, "error_kind": c.ErrorKind,
			"from": p.From.At, "from_id": p.From.ID, "to": p.To.Upper(), "to_id": p.To.ID, "limit": p.Limit,
		}))
	}
	return queries
}

// DeadLetter reads a dead letter with its content.
func (s *Store) DeadLetter(ctx context.Context, id string) (store.DeadLetter, store.Outcome, error) {
	d, found, err := readOne(ctx, s.db, "read a dead letter", scanDeadLetter, deadLetterRead.with(Args{"id": id}))
	if !found {
		return d, store.Missing, err
	}
	return d, store.Done, nil
}

// scanDeadLetter reads the columns of a message and the two that follow them.
func scanDeadLetter(r Row) store.DeadLetter {
	m := store.Message{
		ID: r.text(0), Instance: r.text(1), Sequence: r.int64(2), Operation: r.text(3), Arguments: r.doc(4),
		Origin: store.Origin(r.text(5)), IdempotencyKey: r.text(6), Fingerprint: r.text(7), Attempts: r.int(8), MaxAttempts: r.int(9),
		EnqueuedAt: r.time(10), AvailableAt: r.time(11), FinishedAt: r.time(12), Status: store.Status(r.text(13)), Result: r.doc(14),
		Rejection: r.doc(15), ErrorKind: r.text(16), Meta: r.doc(17), Caller: r.doc(18), Priority: r.int(19), Type: r.text(20), ActorID: r.text(21),
	}
	return store.DeadLetter{ID: m.ID, Message: m, ErrorKind: m.ErrorKind, FailedAt: m.FinishedAt, ErrorText: r.text(22), Replacement: r.text(23)}
}

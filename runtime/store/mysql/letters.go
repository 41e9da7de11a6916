package mysql

import (
	"context"
	"slices"

	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	nextCause    = declare("NextCause")
	lettersCount = declare("LettersCount")
	letterLists  = map[store.LetterList]statement{
		store.NewestOfCauses:    declare("LettersNewestOfCauses"),
		store.OldestOfCauses:    declare("LettersOldestOfCauses"),
		store.NewestOpen:        declare("LettersNewestOpen"),
		store.NewestWithRetried: declare("LettersNewestWithRetried"),
	}
)

// Causes returns the causes of open dead letters.
func (s *Store) Causes(ctx context.Context) ([]store.Cause, error) {
	return read(ctx, s, "read the causes of dead letters", func(q *session) (causes []store.Cause, err error) {
		var c store.Cause
		for {
			r, found, err := q.first(nextCause, c.Type, c.Type, c.Operation, c.Type, c.Operation, c.ErrorKind)
			if err != nil || !found {
				return causes, err
			}
			c = store.Cause{Type: r.text(0), Operation: r.text(1), ErrorKind: r.text(2)}
			causes = append(causes, c)
		}
	})
}

// CountLetters counts the open dead letters of each cause.
func (s *Store) CountLetters(ctx context.Context, p store.LetterPage) ([]store.LetterCount, error) {
	return read(ctx, s, "count dead letters", func(q *session) (counts []store.LetterCount, err error) {
		for _, c := range p.Causes {
			err := q.all(lettersCount, func(r row) error {
				counts = append(counts, store.LetterCount{Cause: c, Last: mailbox.Time(r.int(0)), First: mailbox.Time(r.int(1)), Count: int(r.int(2))})
				return nil
			}, append(slices.Repeat(letterRange(&p, c), 2), p.Limit)...)
			if err != nil {
				return nil, err
			}
		}
		return counts, nil
	})
}

// ListLetters reads a page of dead letters.
func (s *Store) ListLetters(ctx context.Context, p store.LetterPage) ([]store.Letter, error) {
	return read(ctx, s, "list dead letters", func(q *session) (letters []store.Letter, err error) {
		for _, c := range p.Causes {
			err := q.all(letterLists[p.List], func(r row) error {
				letters = append(letters, store.Letter{
					Position: store.Position{At: r.time(0), ID: r.text(1)}, Cause: store.Cause{Type: r.text(2), Operation: r.text(3), ErrorKind: r.text(4)},
					ActorID: r.text(5), Sequence: r.int(6), Attempts: int(r.int(7)), EnqueuedAt: r.time(8), Replacement: r.text(9), Pending: int(r.int(10)),
				})
				return nil
			}, append(letterRange(&p, c), p.Limit)...)
			if err != nil {
				return nil, err
			}
		}
		return p.Merge(letters), nil
	})
}

// letterRange returns the arguments that select the letters of one cause of a page.
func letterRange(p *store.LetterPage, c store.Cause) []any {
	from, to := mailbox.Micros(p.From.At), p.To.Upper()
	return []any{c.Type, c.Operation, c.ErrorKind, from, from, p.From.ID, to, to, p.To.ID}
}

// DeadLetter reads a dead letter with its content.
func (s *Store) DeadLetter(ctx context.Context, id string) (d store.DeadLetter, o store.Outcome, err error) {
	d, err = read(ctx, s, "read a dead letter", func(q *session) (d store.DeadLetter, err error) {
		r, found, err := q.first(deadLetterRead, id)
		if found {
			d = readDeadLetter(r)
		}
		return d, err
	})
	if err != nil || d.ID == "" {
		return d, store.Missing, err
	}
	return d, store.Done, nil
}

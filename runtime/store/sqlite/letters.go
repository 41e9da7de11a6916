package sqlite

import (
	"context"

	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	causesRead   = declare("Causes")
	lettersCount = declare("LettersCount")
	letterLists  = map[store.LetterList]statement{
		store.NewestOfCauses:    declare("LettersNewestOfCauses"),
		store.OldestOfCauses:    declare("LettersOldestOfCauses"),
		store.NewestOpen:        declare("LettersNewestOpen"),
		store.NewestWithRetried: declare("LettersNewestWithRetried"),
	}
)

// Causes returns the causes of open dead letters.
func (s *Store) Causes(ctx context.Context) (causes []store.Cause, err error) {
	err = s.read(ctx, "read the causes of dead letters", func(q session) error {
		causes = nil
		return q.all(causesRead, func(r row) error {
			causes = append(causes, store.Cause{Type: r.text(0), Operation: r.text(1), ErrorKind: r.text(2)})
			return nil
		})
	})
	return causes, err
}

// CountLetters counts the open dead letters of each cause.
func (s *Store) CountLetters(ctx context.Context, p store.LetterPage) (counts []store.LetterCount, err error) {
	err = s.read(ctx, "count dead letters", func(q session) error {
		counts = nil
		for _, c := range p.Causes {
			err := q.all(lettersCount, func(r row) error {
				counts = append(counts, store.LetterCount{Cause: c, Last: mailbox.Time(r.int(0)), First: mailbox.Time(r.int(1)), Count: int(r.int(2))})
				return nil
			}, append(letterRange(&p, c), p.Limit)...)
			if err != nil {
				return err
			}
		}
		return nil
	})
	return counts, err
}

// ListLetters reads a page of dead letters.
func (s *Store) ListLetters(ctx context.Context, p store.LetterPage) (letters []store.Letter, err error) {
	err = s.read(ctx, "list dead letters", func(q session) error {
		letters = nil
		for _, c := range p.Causes {
			err := q.all(letterLists[p.List], func(r row) error {
				letters = append(letters, store.Letter{
					Position: store.Position{At: r.time(0), ID: r.text(1)}, Cause: store.Cause{Type: r.text(2), Operation: r.text(3), ErrorKind: r.text(4)},
					ActorID: r.text(5), Sequence: r.int(6), Attempts: int(r.int(7)), EnqueuedAt: r.time(8), Replacement: r.text(9), Pending: int(r.int(10)),
				})
				return nil
			}, append(letterRange(&p, c), p.Limit)...)
			if err != nil {
				return err
			}
		}
		return nil
	})
	return p.Merge(letters), err
}

// letterRange returns the arguments that select the letters of one cause of a page.
func letterRange(p *store.LetterPage, c store.Cause) []any {
	return []any{c.Type, c.Operation, c.ErrorKind, mailbox.Micros(p.From.At), p.From.ID, p.To.Upper(), p.To.ID}
}

// DeadLetter reads a dead letter with its content.
func (s *Store) DeadLetter(ctx context.Context, id string) (d store.DeadLetter, o store.Outcome, err error) {
	err = s.read(ctx, "read a dead letter", func(q session) error {
		return q.all(deadLetterRead, func(r row) error {
			d = readDeadLetter(r)
			return nil
		}, id)
	})
	if err != nil || d.ID == "" {
		return d, store.Missing, err
	}
	return d, store.Done, nil
}

package postgres

import (
	"context"

	"github.com/jackc/pgx/v5"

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
	err = s.read(ctx, "read the causes of dead letters", func(q *pipe) {
		causes = nil
		q.query(causesRead, func(rows pgx.Rows) error {
			var c store.Cause
			err := rows.Scan(&c.Type, &c.Operation, &c.ErrorKind)
			causes = append(causes, c)
			return err
		})
	})
	return causes, err
}

// CountLetters counts the open dead letters of each cause.
func (s *Store) CountLetters(ctx context.Context, p store.LetterPage) (counts []store.LetterCount, err error) {
	err = s.read(ctx, "count dead letters", func(q *pipe) {
		counts = nil
		for _, c := range p.Causes {
			q.query(lettersCount, func(rows pgx.Rows) error {
				var last, first int64
				var n int
				err := rows.Scan(&last, &first, &n)
				counts = append(counts, store.LetterCount{Cause: c, Last: mailbox.Time(last), First: mailbox.Time(first), Count: n})
				return err
			}, append(letterRange(&p, c), p.Limit)...)
		}
	})
	return counts, err
}

// ListLetters reads a page of dead letters.
func (s *Store) ListLetters(ctx context.Context, p store.LetterPage) (letters []store.Letter, err error) {
	err = s.read(ctx, "list dead letters", func(q *pipe) {
		letters = nil
		for _, c := range p.Causes {
			q.query(letterLists[p.List], func(rows pgx.Rows) error {
				var l store.Letter
				var failed, enqueued int64
				err := rows.Scan(&failed, &l.ID, &l.Type, &l.Operation, &l.ErrorKind, &l.ActorID, &l.Sequence, &l.Attempts, &enqueued, &l.Replacement, &l.Pending)
				l.At, l.EnqueuedAt = mailbox.Time(failed), mailbox.Time(enqueued)
				letters = append(letters, l)
				return err
			}, append(letterRange(&p, c), p.Limit)...)
		}
	})
	return p.Merge(letters), err
}

// letterRange returns the arguments that select the letters of one cause of a page.
func letterRange(p *store.LetterPage, c store.Cause) []any {
	return []any{c.Type, c.Operation, c.ErrorKind, mailbox.Micros(p.From.At), p.From.ID, p.To.Upper(), p.To.ID}
}

// DeadLetter reads a dead letter with its content.
func (s *Store) DeadLetter(ctx context.Context, id string) (d store.DeadLetter, o store.Outcome, err error) {
	err = s.read(ctx, "read a dead letter", func(q *pipe) {
		q.query(deadLetterRead, func(rows pgx.Rows) (err error) {
			d, err = scanDeadLetter(rows)
			return err
		}, id)
	})
	if err != nil || d.ID == "" {
		return d, store.Missing, err
	}
	return d, store.Done, nil
}

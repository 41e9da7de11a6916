package main

import (
	"context"
	cryptorand "crypto/rand"
	"database/sql"
	"errors"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/benchmarks/internal/starter"
)

const (
	teamsPerWrite    = 40 // for one write a second
	postgresSessions = 8

	// warmWrites is the number of writes after which a session has written nearly each bucket.
	warmWrites = 1000

	// timedRows is the number of a team's newest rows whose titles are timed. A page has 25, and further inserts may move a row down.
	timedRows = 20

	updateTitle  = `UPDATE tasks SET title = $2 WHERE id = $1`
	updateStatus = `UPDATE tasks SET status = CASE status WHEN 'todo' THEN 'doing' WHEN 'doing' THEN 'done' ELSE 'todo' END WHERE id = $1`
	insertTask   = `INSERT INTO tasks (id, title, team_id, created, status, project_id) VALUES ($1, $2, $3, $4, 'todo', $5)`
)

// writers are the sessions of another program.
type writers struct {
	teams      []*team
	sessions   []*sql.Conn
	isPostgres bool

	all, counted atomic.Int64 // measured writes: for any team, and for open teams
}

// openWriters opens the sessions. The caller closes them.
func openWriters(ctx context.Context, db *starter.Database, teams []*team) (*writers, error) {
	w := &writers{teams: teams, isPostgres: db.IsPostgres}
	count := 1
	if db.IsPostgres {
		count = postgresSessions
	}
	for range count {
		session, err := db.Conn(ctx)
		if err != nil {
			w.close()
			return nil, err
		}
		w.sessions = append(w.sessions, session)
	}
	return w, nil
}

func (w *writers) close() {
	for _, session := range w.sessions {
		_ = session.Close() // the database is dropped next
	}
}

// writesIn returns the number of writes that the load has in the time d.
func (w *writers) writesIn(d time.Duration) int {
	return int(d.Seconds() * float64(len(w.teams)) / teamsPerWrite)
}

// warm gives each session the counters that a session of a pool has after a while. It adds no rows.
func (w *writers) warm(ctx context.Context) error {
	return w.inEachSession(func(_ int, session *sql.Conn) error {
		return w.withoutSync(ctx, session, func() error {
			for _, i := range rand.Perm(len(w.teams))[:min(len(w.teams), warmWrites)] {
				if _, err := session.ExecContext(ctx, updateStatus, w.teams[i].rowID(1)); err != nil {
					return err
				}
			}
			return nil
		})
	})
}

// rush makes the writes of the time d without pauses, and does not measure them.
func (w *writers) rush(ctx context.Context, d time.Duration) error {
	return w.inEachSession(func(_ int, session *sql.Conn) error {
		return w.withoutSync(ctx, session, func() error {
			for range w.writesIn(d) / len(w.sessions) {
				if err := w.write(ctx, session, false); err != nil {
					return err
				}
			}
			return nil
		})
	})
}

// run writes for the time d. The sessions take turns. One that is late catches up, but begins no write after the end.
func (w *writers) run(ctx context.Context, d time.Duration) error {
	began := time.Now()
	interval := teamsPerWrite * time.Second / time.Duration(len(w.teams))
	err := w.inEachSession(func(first int, session *sql.Conn) error {
		for i := first; i < w.writesIn(d) && time.Since(began) < d; i += len(w.sessions) {
			due := began.Add(time.Duration(i)*interval + rand.N(interval)) // so commits fall anywhere between two polls
			if err := sleep(ctx, time.Until(due)); err != nil {
				return err
			}
			if err := w.write(ctx, session, true); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	return sleep(ctx, d-time.Since(began))
}

// write commits one change for a random team: 60 % titles, 20 % statuses, and 20 % new rows.
func (w *writers) write(ctx context.Context, session *sql.Conn, isMeasured bool) error {
	t := w.teams[rand.N(len(w.teams))]
	t.writing.Lock()
	defer t.writing.Unlock()
	row, title := 1+rand.N(t.rows), cryptorand.Text()
	statement, args := updateTitle, []any{t.rowID(row), title}
	switch rand.N(5) {
	case 0:
		statement, args = updateStatus, args[:1]
	case 1:
		t.rows++
		row = t.rows
		statement, args = insertTask, []any{t.rowID(row), title, t.id, row, t.rowID(1 + row%projectsPerTeam)}
	}
	if isMeasured && t.isOpen && statement != updateStatus && row > t.rows-timedRows {
		t.watch.await(row, title)
	}
	if _, err := session.ExecContext(ctx, statement, args...); err != nil || !isMeasured {
		return err
	}
	w.all.Add(1)
	if t.isOpen {
		w.counted.Add(1)
	}
	return nil
}

// inEachSession calls work for all sessions at once.
func (w *writers) inEachSession(work func(int, *sql.Conn) error) error {
	errs := make([]error, len(w.sessions))
	var wg sync.WaitGroup
	for i, session := range w.sessions {
		wg.Go(func() { errs[i] = work(i, session) })
	}
	wg.Wait()
	return errors.Join(errs...)
}

// withoutSync calls work while the commits of a session do not wait for the disk.
func (w *writers) withoutSync(ctx context.Context, session *sql.Conn, work func() error) error {
	off, on := `PRAGMA synchronous = OFF`, `PRAGMA synchronous = FULL`
	if w.isPostgres {
		off, on = `SET synchronous_commit = off`, `RESET synchronous_commit`
	}
	if _, err := session.ExecContext(ctx, off); err != nil {
		return err
	}
	if err := work(); err != nil {
		return err
	}
	_, err := session.ExecContext(ctx, on)
	return err
}

func sleep(ctx context.Context, d time.Duration) error {
	select {
	case <-time.After(d):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

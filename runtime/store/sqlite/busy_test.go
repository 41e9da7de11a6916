//go:build unix

package sqlite_test

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/limittest"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// D32: another process holds the write lock for two seconds. Every operation that writes, on a store of its own and on one that
// was opened on an application's pool without options, waits for it and gets no error; reads continue; a deadline of 100 ms
// ends the wait.
func TestD32_EveryWriteWaitsForTheWriteLock(t *testing.T) {
	path := filepath.Join(t.TempDir(), "shop.db")
	bare, err := sqlite.New(t.Context(), pool(t, path, ""), sqlite.Config{WriteLimit: limittest.Write(t), BusyTimeout: limittest.Store})
	if err != nil {
		t.Fatal(err)
	}
	defer bare.Close()
	for name, s := range map[string]*sqlite.Store{"own": openFile(t, path), "on a pool without options": bare} {
		t.Run(name, func(t *testing.T) {
			var c *child
			operations := writeOperations(t, s, func() {
				c = spawn(t, "hold", path)
				c.line()
			})
			var released atomic.Pointer[time.Time]
			operations["write with its whole limit"] = func(ctx context.Context) error {
				return s.Write(ctx, func(ctx context.Context, _ *sql.Tx) error {
					end, _ := ctx.Deadline()
					if at := released.Load(); at != nil && end.Sub(*at) < limittest.Write(t) {
						return errors.New("the wait for the lock counts towards WriteLimit")
					}
					return nil
				})
			}
			var all sync.WaitGroup
			for operation, do := range operations {
				all.Go(func() {
					if err := do(t.Context()); err != nil {
						t.Errorf("%s: %v", operation, err)
					}
					if released.Load() == nil {
						t.Errorf("%s did not wait", operation)
					}
				})
			}
			time.Sleep(2 * time.Second)
			for range 4 {
				if _, err := store.ReadSnapshot(t.Context(), s, store.Key{Type: "cart", ID: "a"}); err != nil {
					t.Errorf("a read beside the waiting writes: %v", err)
				}
			}
			released.Store(new(time.Now()))
			c.end()
			all.Wait()
		})
	}
	t.Run("deadline", func(t *testing.T) {
		s := openFile(t, path)
		var c *child
		for operation, do := range writeOperations(t, s, func() {
			c = spawn(t, "hold", path)
			c.line()
		}) {
			ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
			begun := time.Now()
			err := do(ctx)
			cancel()
			if !errors.Is(err, context.DeadlineExceeded) || time.Since(begun) > limittest.Patience {
				t.Errorf("%s with a deadline of 100 ms: %v after %v", operation, err, time.Since(begun))
			}
		}
		c.end()
	})
}

// writeOperations prepares work for each operation that writes, calls held, and returns the operations by name.
func writeOperations(t *testing.T, s *sqlite.Store, held func()) map[string]func(context.Context) error {
	t.Helper()
	prepared := map[string]*store.ClaimedActor{}
	for _, name := range []string{"commit", "full"} {
		e := message(newID())
		e.Claim = &store.Claim{Owner: "p", Token: newID(), Lease: time.Hour}
		flushed(t, s, &store.Flush{Enqueues: []*store.Enqueue{e}})
		prepared[name] = e.Claimed
	}
	commit := func(a *store.ClaimedActor) *store.Commit {
		return &store.Commit{Fence: a.Fence, Message: a.ID, Sequence: a.Sequence, Status: store.Completed, Result: json.RawMessage("1"), State: json.RawMessage("1"), Version: 1}
	}
	c := commit(prepared["full"])
	c.Effects = []store.Effect{{ID: newID(), Name: "charge", Arguments: json.RawMessage("1"), MaxAttempts: 3}}
	c.Reminders = []store.Reminder{{Operation: "tick", Arguments: json.RawMessage("1"), When: actors.In(0)}}
	c.Sends = []store.Send{{ID: newID(), To: store.Key{Type: "cart", ID: newID()}, Message: store.Message{Operation: "add", Arguments: json.RawMessage("1"), MaxAttempts: 3}}}
	flushed(t, s, &store.Flush{Commits: []*store.Commit{c}})
	doomed := newID()
	enqueueTo(t, s, doomed)
	process := newID()
	if err := s.Register(t.Context(), store.Process{ID: process}); err != nil {
		t.Fatal(err)
	}
	held()
	return map[string]func(context.Context) error{
		"enqueue": func(ctx context.Context) error {
			return s.Flush(ctx, &store.Flush{Enqueues: []*store.Enqueue{message(newID())}})
		},
		"commit": func(ctx context.Context) error {
			return s.Flush(ctx, &store.Flush{Commits: []*store.Commit{commit(prepared["commit"])}})
		},
		"scan": func(ctx context.Context) error {
			return s.Flush(ctx, &store.Flush{Scans: []*store.Scan{{Claim: store.Claim{Owner: "q", Token: newID(), Lease: time.Minute}, Types: []string{"cart"}, Limit: 1}}})
		},
		"deliver":        func(ctx context.Context) error { _, err := s.Deliver(ctx, 10, 100, time.Second); return err },
		"fire reminders": func(ctx context.Context) error { _, err := s.FireReminders(ctx, 10, 100, 3, time.Second); return err },
		"claim effects": func(ctx context.Context) error {
			_, err := s.ClaimEffects(ctx, "p", map[string]int{"charge": 10}, time.Minute)
			return err
		},
		"destroy": func(ctx context.Context) error {
			_, err := s.Destroy(ctx, store.Key{Type: "cart", ID: doomed})
			return err
		},
		"beat": func(ctx context.Context) error { _, err := s.Beat(ctx, process, "running"); return err },
		"pause": func(ctx context.Context) error {
			_, err := s.Pause(ctx, store.Key{Type: "cart", ID: prepared["full"].ActorID}, false)
			return err
		},
		"write": func(ctx context.Context) error {
			return s.Write(ctx, func(ctx context.Context, tx *sql.Tx) error { _, err := tx.ExecContext(ctx, "SELECT 1"); return err })
		},
	}
}

package sqlite_test

import (
	"context"
	"database/sql"
	"path/filepath"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

func TestG7_FlushSeesWhatOthersWroteSinceTheLastOne(t *testing.T) {
	const takeOver = "UPDATE lockstep_instances SET generation = generation + 1"
	writers := map[string]func(t *testing.T, path string) (s store.Store, write func() error){
		"another connection": func(t *testing.T, path string) (store.Store, func() error) {
			return openFile(t, path), func() error {
				_, err := pool(t, path, "").Exec(takeOver)
				return err
			}
		},
		"Write": func(t *testing.T, path string) (store.Store, func() error) {
			s := openFile(t, path)
			return s, func() error {
				return s.Write(t.Context(), func(_ context.Context, tx *sql.Tx) error {
					_, err := tx.Exec(takeOver)
					return err
				})
			}
		},
		"a shared connection": func(t *testing.T, _ string) (store.Store, func() error) {
			db := openMemory(t)
			return newOn(t, db), func() error {
				_, err := db.Exec(takeOver)
				return err
			}
		},
	}
	for name, open := range writers {
		t.Run(name, func(t *testing.T) {
			s, write := open(t, filepath.Join(t.TempDir(), "store.db"))
			e := &store.Enqueue{
				Message: store.Message{ID: newID(), Type: "cart", ActorID: "a", Operation: "add", Origin: store.FromClient, MaxAttempts: 1},
				Claim:   &store.Claim{Owner: "p", Token: newID(), Lease: time.Hour},
			}
			flushed(t, s, &store.Flush{Enqueues: []*store.Enqueue{e}})
			if err := write(); err != nil {
				t.Fatal(err)
			}
			c := &store.Commit{Fence: e.Claimed.Fence, Message: e.Message.ID, Sequence: 1, Status: store.Completed, State: []byte("{}")}
			flushed(t, s, &store.Flush{Commits: []*store.Commit{c}})
			if c.Outcome == store.Done {
				t.Error("the owner of an old generation committed")
			}
		})
	}
}

func TestG26_FlushSeesThatAnotherProcessHasTakenOverAnEffect(t *testing.T) {
	path := filepath.Join(t.TempDir(), "store.db")
	s, other := openFile(t, path), openFile(t, path)
	e := &store.Enqueue{
		Message: store.Message{ID: newID(), Type: "cart", ActorID: "a", Operation: "add", Origin: store.FromClient, MaxAttempts: 1},
		Claim:   &store.Claim{Owner: "p", Token: newID(), Lease: time.Hour},
	}
	flushed(t, s, &store.Flush{Enqueues: []*store.Enqueue{e}})
	effect := store.Effect{ID: newID(), Name: "charge", MaxAttempts: 3, Owner: "p", Lease: time.Minute}
	flushed(t, s, &store.Flush{Commits: []*store.Commit{{
		Fence: e.Claimed.Fence, Message: e.Message.ID, Sequence: 1, Status: store.Completed, State: []byte("{}"), Effects: []store.Effect{effect},
	}}})
	other.Offset(time.Hour)
	if taken, err := other.ClaimEffects(t.Context(), "q", map[string]int{"charge": 1}, time.Hour); err != nil || len(taken) != 1 {
		t.Fatalf("took over %d effects, %v", len(taken), err)
	}
	end := &store.EffectOutcome{ID: effect.ID, Instance: e.Message.Instance, Owner: "p", Attempt: 1, Success: true}
	flushed(t, s, &store.Flush{Effects: []*store.EffectOutcome{end}})
	if end.Outcome != store.Missing {
		t.Errorf("the end of the old attempt is %s, want it ignored", end.Outcome)
	}
}

package presence_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/web/internal/presence"
)

// database is a store that counts writes and can refuse them.
type database struct {
	store.Store
	t            *testing.T
	down         atomic.Bool
	writes, rows atomic.Int64
}

func (d *database) WritePresence(ctx context.Context, w store.PresenceWrite) (bool, error) {
	if d.down.Load() {
		return false, errors.New("the database is down")
	}
	d.writes.Add(1)
	d.rows.Add(int64(len(w.Set) + len(w.Remove)))
	return d.Store.WritePresence(ctx, w)
}

// after lets time pass, and compares who is present and what they do.
func (d *database) after(wait time.Duration, want string) {
	d.t.Helper()
	time.Sleep(wait)
	synctest.Wait()
	rows, err := d.ReadPresence(d.t.Context(), "room", 100)
	var people []string
	for _, r := range rows {
		people = append(people, strings.TrimSpace(r.Person+" "+r.Doing))
	}
	if got := strings.Join(people, ", "); err != nil || got != want {
		d.t.Fatalf("present: %q, %v; want %q", got, err, want)
	}
}

// track starts a tracker and returns it with the function that stops it.
func (d *database) track() (*presence.Tracker, func()) {
	tracker := presence.New(d, slog.New(slog.DiscardHandler))
	ctx, cancel := context.WithCancel(d.t.Context())
	var running sync.WaitGroup
	running.Go(func() { tracker.Run(ctx) })
	d.t.Cleanup(running.Wait)
	return tracker, func() { cancel(); running.Wait() }
}

func withDatabase(t *testing.T, test func(t *testing.T, db *database)) {
	synctest.Test(t, func(t *testing.T) {
		s, err := sqlite.Open(t.Context(), ":memory:")
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { s.Close() })
		test(t, &database{Store: s, t: t})
	})
}

func person(id string) store.Present { return store.Present{Place: "room", Person: id} }

func TestTrackerWithoutPeopleExecutesNoStatement(t *testing.T) {
	withDatabase(t, func(t *testing.T, db *database) {
		tracker, _ := db.track()
		for round := range 2 {
			before := db.Stats().Statements
			time.Sleep(time.Hour)
			if n := db.Stats().Statements - before; n != 0 {
				t.Errorf("round %d: %d statements in an hour", round, n)
			}
			ada := tracker.Enter(person("ada"))
			db.after(time.Minute, "ada")
			ada.Leave(0)
			db.after(4*time.Second, "")
		}
	})
}

func TestArrivalsAreWrittenInBatches(t *testing.T) {
	withDatabase(t, func(t *testing.T, db *database) {
		tracker, _ := db.track()
		tracker.Enter(person("first"))
		synctest.Wait()
		for i := range 2500 {
			tracker.Enter(person(fmt.Sprint(i)))
		}
		time.Sleep(time.Second)
		if writes, rows := db.writes.Load(), db.rows.Load(); writes != 4 || rows != 2501 {
			t.Errorf("%d rows in %d writes, want 2501 in 4", rows, writes)
		}
	})
}

func TestReloadsAndContinuedTypingWriteNoRow(t *testing.T) {
	withDatabase(t, func(t *testing.T, db *database) {
		tracker, _ := db.track()
		ada := tracker.Enter(person("ada"))
		ada.Do("typing")
		db.after(time.Second, "ada typing")
		before := db.rows.Load()
		for range 10 {
			ada.Leave(0)
			db.after(3*time.Second, "ada typing")
			tracker.Enter(person("ada")).Do("typing")
		}
		if n := db.rows.Load() - before; n != 0 {
			t.Errorf("%d rows were written", n)
		}
	})
}

func TestPersonStaysDuringThePauseBetweenPolls(t *testing.T) {
	withDatabase(t, func(t *testing.T, db *database) {
		tracker, _ := db.track()
		tracker.Enter(person("ada")).Leave(10 * time.Second)
		tracker.Enter(person("ada")).Leave(0)
		db.after(13*time.Second, "ada")
		db.after(time.Second, "")
	})
}

func TestFloodOfActivitiesWritesTwoRowsASecond(t *testing.T) {
	withDatabase(t, func(t *testing.T, db *database) {
		tracker, _ := db.track()
		for i := range 1000 {
			mallory := tracker.Enter(person("mallory"))
			mallory.Do("")
			mallory.Do(fmt.Sprint(i))
			mallory.Leave(0)
			time.Sleep(10 * time.Millisecond)
		}
		if n := db.rows.Load(); n > 21 {
			t.Errorf("%d rows in 10 seconds", n)
		}
	})
}

func TestPeopleAreRightAfterAnOutage(t *testing.T) {
	for outage, during := range map[time.Duration]string{5 * time.Second: "ada, bob", 5 * time.Minute: ""} {
		withDatabase(t, func(t *testing.T, db *database) {
			tracker, _ := db.track()
			tracker.Enter(person("ada"))
			bob := tracker.Enter(person("bob"))
			db.after(time.Second, "ada, bob")
			db.down.Store(true)
			bob.Leave(0)
			tracker.Enter(person("cy"))
			db.after(outage, during)
			db.down.Store(false)
			db.after(time.Second, "ada, cy")
		})
	}
}

func TestP4_StoppedTrackerLeavesItsRowsForTenSeconds(t *testing.T) {
	withDatabase(t, func(t *testing.T, db *database) {
		tracker, stop := db.track()
		ada := tracker.Enter(person("ada"))
		ada.Do("typing")
		db.after(time.Second, "ada typing")
		ada.Leave(0)
		stop()
		db.after(10*time.Second-time.Millisecond, "ada")
		db.after(time.Millisecond, "")
	})
}

func TestRowsOfEndedProcessesAreDeleted(t *testing.T) {
	withDatabase(t, func(t *testing.T, db *database) {
		ended, stop := db.track()
		ended.Enter(person("ada"))
		stop()
		running, _ := db.track()
		running.Enter(person("bob"))
		db.after(time.Second, "ada, bob")
		db.after(3*time.Minute, "bob")
		db.Offset(-time.Hour) // makes every row visible that still exists
		db.after(0, "bob")
	})
}

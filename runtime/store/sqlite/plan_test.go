package sqlite

import (
	"database/sql/driver"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/store"
)

// small tables may be read whole: they hold a row for each process, or for each turn that runs now. What bounds the
// others is an index.
var small = []string{"lockstep_processes", "lockstep_tombstones", "lockstep_queue_limits", "c", "k", "h", "p", "g", "json_each", "CONSTANT"}

// whole are statements that read something else whole, and why they may.
var whole = map[string]string{
	"OwnedBroadcasts": "the broadcasts that were not delivered yet, when a process ends",
	"Chain":           "one page of messages, which it finds by their ids",
	"Reports":         "a row for each process",
}

// sortsWindow are statements that sort a limited window of an index, or the reminders of one actor.
var sortsWindow = []string{"WaitingActors", "WaitingByType", "ActorStatuses"}

// grouped are statements that group or sort a limited number of rows.
var grouped = []string{"PartitionBacklogs", "FailedEffectsCount", "EffectsFailed", "JobMessagesCount", "JobEffectsCount"}

// Every statement is used, finds its rows by an index and reads them in the order that it needs.
func TestStatementsUseIndexes(t *testing.T) {
	s, err := Open(t.Context(), filepath.Join(t.TempDir(), "shop.db"))
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	for name, text := range sources {
		if !slices.Contains(texts, text) {
			t.Errorf("%s is not used", name)
		}
		steps := plan(t, s, text)
		for _, step := range steps {
			if table, ok := strings.CutPrefix(step, "SCAN "); ok {
				table, _, _ = strings.Cut(table, " ")
				// An index read in order up to a limit is no scan to the end.
				ordered := strings.Contains(step, " USING ") && strings.Contains(text, "LIMIT")
				inner := strings.HasPrefix(table, "(subquery-") // its own steps are listed too
				if !slices.Contains(small, table) && !inner && !ordered && whole[name] == "" {
					t.Errorf("%s: %s", name, step)
				}
			}
			if strings.Contains(step, "TEMP B-TREE") && !slices.Contains(grouped, name) && !slices.Contains(sortsWindow, name) && name != "ProcessList" && name != "Tombstone" && name != "QueueInProgress" && name != "OldestEffects" {
				t.Errorf("%s: %s", name, step)
			}
		}
	}
}

// plan returns the steps of a statement's query plan, or nil if SQLite cannot explain the statement.
func plan(t *testing.T, s *Store, text string) (steps []string) {
	t.Helper()
	err := s.engine.withWriter(t.Context(), func(c *conn) error {
		st, err := c.dc.Prepare("EXPLAIN QUERY PLAN " + text)
		if err != nil {
			if strings.Contains(err.Error(), "syntax error") {
				return nil // BEGIN and the like
			}
			return err
		}
		defer st.Close()
		var args []driver.NamedValue
		for i := range 40 { // more than any has
			args = append(args, driver.NamedValue{Ordinal: i + 1, Value: int64(1)})
		}
		rows, err := st.(driver.StmtQueryContext).QueryContext(t.Context(), args)
		if err != nil {
			return err
		}
		defer rows.Close()
		values := make([]driver.Value, len(rows.Columns()))
		for {
			if err := rows.Next(values); err == io.EOF {
				return nil
			} else if err != nil {
				return err
			}
			steps = append(steps, fmt.Sprint(values[len(values)-1]))
		}
	})
	if err != nil {
		t.Errorf("%s: %v", text, err)
	}
	return steps
}

// D33: the readers cannot write, on whichever connection.
func TestReadersOnlyRead(t *testing.T) {
	s, err := Open(t.Context(), filepath.Join(t.TempDir(), "shop.db"), Config{Readers: 3})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	for range 10 {
		err := s.engine.read(t.Context(), "write", func(q session) error {
			_, err := q.exec(lockTx)
			return err
		})
		if !errors.Is(err, store.ErrNotWritable) {
			t.Fatalf("got %v", err)
		}
	}
}

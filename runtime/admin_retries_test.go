package runtime_test

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
)

// incident is a runtime whose pads fail permanently on every line until they are repaired. Lines that begin with "again" fail in
// the same way afterwards, and those that begin with "other" with another kind of error. Those that begin with "unwanted" are
// rejected.
type incident struct {
	*process
	t        *testing.T
	db       store.Store
	pads     *pads
	repaired atomic.Bool
}

func newIncident(t *testing.T, mailbox int) *incident {
	in := &incident{t: t, db: openStore(t)}
	in.pads = definePads(func(_ *actors.Turn[pad], _ *pad, line string) error {
		switch {
		case !in.repaired.Load() || strings.HasPrefix(line, "again"):
			return actors.Permanent(errors.New("broken"))
		case strings.HasPrefix(line, "unwanted"):
			return actors.Reject("unwanted", "It is too late.")
		case strings.HasPrefix(line, "other"):
			return actors.Permanent(&fs.PathError{})
		}
		return nil
	})
	cfg := rarePolling(config(in.pads))
	cfg.Mailbox = mailbox
	in.process = start(t, in.db, cfg)
	return in
}

// write sends a pad n lines that begin with a prefix, and returns them.
func (in *incident) write(id, prefix string, n int) (lines []string) {
	for i := range n {
		lines = append(lines, fmt.Sprint(prefix, i))
		in.pads.tell(in.t, in.Runtime, id, lines[i])
		settle()
	}
	return lines
}

func (in *incident) repairAndRetry(p runtime.RetryPlan) (id string) {
	in.t.Helper()
	in.repaired.Store(true)
	r, err := in.Admin().StartRetry(in.t.Context(), p)
	if err != nil {
		in.t.Fatal(err)
	}
	return r.ID
}

func (in *incident) expect(id string, status runtime.BulkRetryStatus, retried, skipped int) {
	in.t.Helper()
	r, _, err := in.Admin().BulkRetry(in.t.Context(), id)
	if err != nil || r.Status != status || r.Retried != retried || r.Skipped != skipped {
		in.t.Errorf("got %+v, %v, want %s with %d retried and %d skipped", r, err, status, retried, skipped)
	}
}

func TestO8_RetryReachesAllThatMatchedTheDryRunAndNoOthers(t *testing.T) {
	inTime(t, func(t *testing.T) {
		in, pads := newIncident(t, 0), 5
		if os.Getenv("LOCKSTEP_TEST_FULL") == "1" {
			pads = databaseOf(t).scale(1000)
		}
		var lines []string
		for i := range pads {
			lines = in.write(fmt.Sprint(i), "line", 25)
		}
		all := runtime.DeadLetterSelection{Type: "pad"}
		preview, err := in.Admin().PreviewRetry(t.Context(), all)
		if err != nil || preview.Matching != min(25*pads, runtime.MaxCount) || !preview.Recent {
			t.Fatalf("dry run: %+v, %v", preview, err)
		}
		in.write("0", "late", 3)
		id := in.repairAndRetry(runtime.RetryPlan{DeadLetterSelection: all, Through: preview.Through})
		for range pads + 5 {
			in.write("1", "other", 1)
			pass(time.Second)
		}
		pass(time.Minute)
		in.expect(id, runtime.BulkDone, 25*pads, 0)
		for i := range pads {
			in.pads.expect(t, in.Runtime, fmt.Sprint(i), lines...)
		}
		causes, err := in.Admin().Causes(t.Context(), all)
		if err != nil || len(causes) != 2 || causes[0].Count != pads+5 || causes[1].Count != 3 {
			t.Errorf("left: %+v, %v", causes, err)
		}
		rare, err := in.Admin().DeadLetters(t.Context(), runtime.DeadLetterSelection{ErrorKind: "*errors.errorString", Limit: 2})
		if err == nil && len(rare) == 2 {
			rare, err = in.Admin().DeadLetters(t.Context(), runtime.DeadLetterSelection{ErrorKind: "*errors.errorString", After: rare[1].Cursor(), Details: true})
		}
		if err != nil || len(rare) != 1 || string(rare[0].Arguments) != `"late0"` {
			t.Errorf("second page of the rare cause: %+v, %v", rare, err)
		}
	})
}

func TestO9_RetryEndsWhenMessagesFailAgain(t *testing.T) {
	for name, c := range map[string]struct {
		prefix          string
		before, retried int
	}{"among the first, for any cause": {"other", 1, 2}, "later, for the same cause": {"again", 3, 5}} {
		t.Run(name, func(t *testing.T) {
			inTimeOn(t, inSQLite, func(t *testing.T) {
				in := newIncident(t, 0)
				in.write("a", "line", c.before)
				in.write("a", c.prefix, 1)
				in.write("a", "line", 9)
				id := in.repairAndRetry(runtime.RetryPlan{First: 2, PerSecond: 3})
				pass(time.Minute)
				in.expect(id, runtime.BulkFailedAgain, c.retried, 0)
			})
		})
	}
}

func TestO9_RetrySkipsAllLettersOfAnActorWhoseMailboxWasFull(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		in := newIncident(t, 2)
		in.write("full", "line", 3)
		in.write("b", "line", 1)
		pause(t, in.db, "pad", "full", true)
		waiting := in.write("full", "waiting", 2)
		if p, err := in.Admin().PreviewRetry(t.Context(), runtime.DeadLetterSelection{}); err != nil || p.Matching != 4 || p.MailboxFull != 3 {
			t.Errorf("dry run: %+v, %v", p, err)
		}
		id := in.repairAndRetry(runtime.RetryPlan{PerSecond: 1})
		pass(1500 * time.Millisecond)
		in.Admin().Resume(t.Context(), actors.Address{Type: "pad", ID: "full"})
		pass(time.Minute)
		in.expect(id, runtime.BulkDone, 1, 3)
		in.pads.expect(t, in.Runtime, "full", waiting...)
	})
}

func TestO1_RetryKeepsItsRateAndCostsNothingOnceStopped(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		in := newIncident(t, 0)
		lines := in.write("a", "line", 20)
		id := in.repairAndRetry(runtime.RetryPlan{First: -1, PerSecond: 3})
		pass(2500 * time.Millisecond)
		in.expect(id, runtime.BulkRunning, 6, 0)
		if found, err := in.Admin().StopRetry(t.Context(), id); !found || err != nil {
			t.Fatalf("stop: %v, %v", found, err)
		}
		in.expect(id, runtime.BulkStopped, 6, 0)
		pass(time.Second)
		before := in.db.Stats().Statements
		pass(45 * time.Second)
		if n := in.db.Stats().Statements - before; n != 0 {
			t.Errorf("%d statements after the stop", n)
		}
		in.pads.expect(t, in.Runtime, "a", lines[:6]...)
		_, err := in.TellCall(t.Context(), actors.Call{Type: runtime.BulkRetryType, ID: "all", Operation: "stop"})
		as[*actors.UnknownType](t, err)
	})
}

func TestRetryEndsWhenOneOfItsFirstMessagesIsRejected(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		in := newIncident(t, 0)
		in.write("a", "unwanted", 5)
		id := in.repairAndRetry(runtime.RetryPlan{First: 2})
		pass(time.Minute)
		in.expect(id, runtime.BulkRejected, 2, 0)
	})
}

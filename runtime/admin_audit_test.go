package runtime_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
)

var errNoAudit = errors.New("the audit log is full")

// withoutAudit is a store that refuses entries of the audit log.
type withoutAudit struct{ store.Store }

func (withoutAudit) AddAudit(context.Context, store.AuditEntry) (store.AuditEntry, error) {
	return store.AuditEntry{}, errNoAudit
}

// expectAudit compares the audit log, the oldest entry first.
func expectAudit(t *testing.T, admin runtime.Admin, want ...string) {
	t.Helper()
	list, err := admin.Unchecked().Audit(t.Context(), runtime.AuditSelection{})
	var got []string
	for _, e := range slices.Backward(list) {
		got = append(got, strings.Join(strings.Fields(fmt.Sprintln(e.Operator, e.Action, e.Resource, e.ResourceID, e.Reason, e.Outcome, e.Summary)), " "))
	}
	if err != nil || !slices.Equal(got, want) {
		t.Errorf("audit log: %q, %v, want %q", got, err, want)
	}
}

func TestO6_ActionsAreRecordedUntilTheirRetentionEnds(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p := definePads(nil)
		cfg := rarePolling(config(p))
		cfg.AuditRetention = 30 * time.Minute
		rt := start(t, openStore(t), cfg)
		p.ask(t, rt.Runtime, "a", "1")
		admin, mara := rt.Admin(), runtime.WithOperator(t.Context(), runtime.Operator{Name: "mara", Reason: "INC-1"})
		admin.Pause(mara, actors.Address{Type: "pad", ID: "a"})
		admin.Resume(t.Context(), actors.Address{Type: "pad", ID: "b"})
		admin.Do(mara, actors.AdminRequest{Action: "refund", Resource: "payment"}, func(context.Context) (string, error) { return "", errors.New("secret") })
		_, err := admin.Cleanup(runtime.WithOperator(t.Context(), runtime.Operator{Reason: strings.Repeat("x", runtime.MaxReason+1)}))
		as[*runtime.OutOfRange](t, err)
		pass(10 * time.Minute)
		expectAudit(t, admin,
			"mara pause instance pad/a INC-1 done", "program resume instance pad/b done not found", "mara refund payment INC-1 failed *errors.errorString")
		pass(time.Hour)
		expectAudit(t, admin)
	})
}

func TestO6_NothingIsDoneOrInspectedWithoutAnAuditEntry(t *testing.T) {
	inTime(t, func(t *testing.T) {
		db := withoutAudit{openStore(t)}
		admin := idle(t, db, config(definePads(nil))).Admin()
		for _, v := range adminMethods {
			if slices.Contains([]string{"list", "show", "diagnose"}, v.asked.Action) {
				continue
			}
			before := db.Stats().Statements
			expectIs(t, fmt.Sprint(v.asked), v.do(t.Context(), admin), errNoAudit)
			if n := db.Stats().Statements - before; n != 0 {
				t.Errorf("%v: %d statements", v.asked, n)
			}
		}
	})
}

func TestO6_RefusalsAndViewsAreRecordedOnceAMinute(t *testing.T) {
	inTime(t, func(t *testing.T) {
		cfg := config(definePads(nil))
		cfg.Policy.Administer = func(ctx context.Context, _ actors.AdminRequest) error {
			if runtime.OperatorFrom(ctx).Name != "mara" {
				return actors.ErrUnauthorized
			}
			return nil
		}
		admin := idle(t, openStore(t), cfg).Admin()
		for range 3 {
			for _, name := range []string{"mara", "jon"} {
				ctx := runtime.WithOperator(t.Context(), runtime.Operator{Name: name})
				admin.DeadLetters(ctx, runtime.DeadLetterSelection{Details: true})
				if got := admin.Allows(ctx, actors.AdminRequest{Action: "inspect", Resource: "run"}); got != (name == "mara") {
					t.Errorf("Allows for %s: %v", name, got)
				}
			}
			pass(40 * time.Second)
		}
		_, err := admin.Unchecked().Cleanup(t.Context())
		expectIs(t, "an action of an unchecked Admin", err, actors.ErrUnauthorized)
		view, refusal := "mara inspect dead_letter done", "jon inspect dead_letter refused"
		expectAudit(t, admin, view, refusal, view, refusal, "program cleanup process refused")
	})
}

func TestO7_ARepeatedKeyActsOnceAcrossProcesses(t *testing.T) {
	inTime(t, func(t *testing.T) {
		db, cfg := openStore(t), config(definePads(nil))
		admins := []runtime.Admin{idle(t, db, cfg).Admin(), idle(t, db, cfg).Admin()}
		ctx := runtime.WithOperator(t.Context(), runtime.Operator{Name: "mara", Key: "k"})
		var refunds atomic.Int64
		refund := func(admin runtime.Admin, id string, failure error) (string, error) {
			return admin.Do(ctx, actors.AdminRequest{Action: "refund", Resource: "payment", ResourceID: id}, func(context.Context) (string, error) {
				time.Sleep(time.Second)
				return fmt.Sprint("number ", refunds.Add(1)), failure
			})
		}
		var both sync.WaitGroup
		for _, admin := range admins {
			both.Go(func() {
				if got, err := refund(admin, "7", nil); got != "number 1" || err != nil {
					t.Errorf("got %q, %v", got, err)
				}
			})
		}
		both.Wait()
		expectAudit(t, admins[0], "mara refund payment 7 done number 1")
		refund(admins[0], "8", errors.New("declined"))
		_, err := refund(admins[1], "8", nil)
		if as[*runtime.RepeatedAction](t, err).Outcome != runtime.AuditFailed || refunds.Load() != 2 {
			t.Errorf("%v, after %d refunds", err, refunds.Load())
		}
	})
}

func TestRefusalsOfOneOperatorDoNotHideThoseOfOthers(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		cfg := config(definePads(nil))
		cfg.Policy.Administer = func(context.Context, actors.AdminRequest) error { return actors.ErrUnauthorized }
		admin := idle(t, openStore(t), cfg).Admin()
		for i := range 1000 {
			admin.Retry(runtime.WithOperator(t.Context(), runtime.Operator{Name: "jon"}), fmt.Sprint(i))
		}
		admin.Cleanup(runtime.WithOperator(t.Context(), runtime.Operator{Via: "dashboard"}))
		for name, want := range map[string]int{"jon": 100, "anonymous": 1} {
			list, err := admin.Unchecked().Audit(t.Context(), runtime.AuditSelection{Operator: name, Limit: runtime.MaxAdminList})
			if err != nil || len(list) != want {
				t.Errorf("%s has %d entries, want %d: %v", name, len(list), want, err)
			}
		}
	})
}

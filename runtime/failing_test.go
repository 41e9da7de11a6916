package runtime_test

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

const privateError = "connection refused for agnes@example.com"

type (
	mailerState struct{}
	mailItem    struct{}
)

// mailroom is an application whose work fails on demand. It has a process that works, and one of an operator. It is for one bubble.
type mailroom struct {
	t                *testing.T
	db               *breakable
	worker, operator *runtime.Runtime
	stop             func()
	failure          atomic.Pointer[error] // of effects and handlers, or nil
	noInspect        atomic.Bool
	recoveries       atomic.Int64

	mailers                              *actors.Type[mailerState]
	mail, sort, forward, remind, nothing *actors.MessageType[mailerState, mailItem, int]
	mailing                              *actors.WorkflowType[mailerState, mailItem, int]
	cfg                                  runtime.Config
}

// breakable is a store whose writes or reads fail on demand.
type breakable struct {
	*sqlite.Store
	writes, reads, recovery atomic.Pointer[error]
}

func errorIn(p *atomic.Pointer[error]) error {
	if err := p.Load(); err != nil {
		return *err
	}
	return nil
}

func (b *breakable) Flush(ctx context.Context, f *store.Flush) error {
	if err := errorIn(&b.writes); err != nil {
		return err
	}
	return b.Store.Flush(ctx, f)
}

func (b *breakable) Beat(ctx context.Context, id, state string) (store.Outcome, error) {
	if err := errorIn(&b.writes); err != nil {
		return "", err
	}
	return b.Store.Beat(ctx, id, state)
}

func (b *breakable) Now(ctx context.Context) (time.Time, error) {
	if err := errorIn(&b.reads); err != nil {
		return time.Time{}, err
	}
	return b.Store.Now(ctx)
}

func (b *breakable) Recover(ctx context.Context, self string, stale, retain time.Duration) (store.Recovered, error) {
	if err := errorIn(&b.recovery); err != nil {
		return store.Recovered{}, err
	}
	return b.Store.Recover(ctx, self, stale, retain)
}

func openMailroom(t *testing.T) *mailroom {
	m := &mailroom{t: t, mailers: actors.Define("mailer", func() mailerState { return mailerState{} })}
	send := actors.Effect[mailItem, int](m.mailers, "send")
	message := func(name string, handle func(*actors.Turn[mailerState]) error) *actors.MessageType[mailerState, mailItem, int] {
		op := actors.Message[mailItem, int](m.mailers, name)
		op.Handle(func(_ *mailerState, turn *actors.Turn[mailerState], _ mailItem) (int, error) { return 0, handle(turn) })
		return op
	}
	m.nothing = message("nothing", func(*actors.Turn[mailerState]) error { return nil })
	m.sort = message("sort", func(*actors.Turn[mailerState]) error { return errorIn(&m.failure) })
	m.mail = message("mail", func(turn *actors.Turn[mailerState]) error { send.Emit(turn, mailItem{}); return nil })
	m.forward = message("forward", func(turn *actors.Turn[mailerState]) error {
		m.nothing.Send(turn, m.mailers.Ref("full"), mailItem{})
		return nil
	})
	m.remind = message("remind", func(turn *actors.Turn[mailerState]) error {
		m.nothing.Schedule(turn, actors.In(time.Second), mailItem{})
		return nil
	})
	m.mailing = actors.Workflow[mailItem, int](m.mailers, "mailing")
	m.mailing.Handle(func(_ *mailerState, run *actors.Run[mailerState], _ mailItem) (int, error) {
		first := "a moment"
		if errorIn(&m.failure) != nil {
			first = "another step"
		}
		if err := run.Sleep(first, time.Second); err != nil {
			return 0, err
		}
		return 0, run.Sleep("a while", 2*time.Second)
	})
	db, err := sqlite.Open(t.Context(), ":memory:")
	m.must(err)
	t.Cleanup(func() { m.must(db.Close()) })
	m.db = &breakable{Store: db}
	m.cfg = runtime.Config{
		Types: []actors.AnyType{m.mailers}, Policy: actors.InsecureAllowAll(), Logger: slog.New(slog.DiscardHandler), Attempts: 20, Mailbox: 1, Idle: -1,
		Effects: []actors.Executor{send.By(func(context.Context, actors.EffectCall[mailItem]) (int, error) { return 0, errorIn(&m.failure) })},
		Events: func(_ context.Context, e runtime.Event) {
			if e.Name == "process.recovered" {
				m.recoveries.Add(1)
			}
		},
	}
	m.cfg.Policy.Administer = func(_ context.Context, r actors.AdminRequest) error {
		if m.noInspect.Load() && r.Action != "show" {
			return actors.ErrUnauthorized
		}
		return nil
	}
	m.operator = m.open()
	m.worker, m.stop = m.run()
	return m
}

func (m *mailroom) must(err error) {
	m.t.Helper()
	if err != nil {
		m.t.Fatal(err)
	}
}

func (m *mailroom) open() *runtime.Runtime {
	rt, err := runtime.Open(m.t.Context(), m.db, m.cfg)
	m.must(err)
	m.t.Cleanup(func() { m.must(rt.Close()) })
	return rt
}

// run starts a process. stop makes its Run return.
func (m *mailroom) run() (rt *runtime.Runtime, stop func()) {
	rt = m.open()
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		if err := rt.Run(ctx); err != nil {
			m.t.Error(err)
		}
	}()
	stop = func() { cancel(); <-ended }
	m.t.Cleanup(stop)
	synctest.Wait()
	return rt, stop
}

func (m *mailroom) tell(op *actors.MessageType[mailerState, mailItem, int], ids ...string) {
	m.t.Helper()
	for _, id := range ids {
		_, err := op.Tell(m.t.Context(), m.worker, m.mailers.Ref(id), mailItem{})
		m.must(err)
	}
	synctest.Wait()
}

// problems returns a line for each problem that a process finds, except for checks and late work.
func (m *mailroom) problems(rt *runtime.Runtime) string {
	m.t.Helper()
	list, err := rt.Admin().Problems(runtime.WaitForReports(m.t.Context()))
	m.must(err)
	var lines []string
	for _, p := range list {
		if text := p.ErrorText; text == "" && strings.Contains(fmt.Sprintf("%+v", p), "agnes") || strings.Contains(p.Text+p.Detail, "errorString") {
			m.t.Errorf("the problem reveals the text of an error, or has a Go type: %+v", p)
		}
		if p.Kind != runtime.ProblemCheck && !strings.HasPrefix(string(p.Kind), "late_") && p.Name != m.operator.ProcessID() {
			lines = append(lines, strings.TrimSpace(fmt.Sprint(p.Severity, " ", p.Text, " ", p.ErrorText)))
		}
	}
	return strings.Join(lines, "\n")
}

// warning returns what the doctor of a process says about work that keeps failing, or "".
func (m *mailroom) warning(rt *runtime.Runtime) string {
	m.t.Helper()
	report, err := rt.Admin().Doctor(runtime.WaitForReports(m.t.Context()))
	m.must(err)
	for _, c := range report.Checks {
		if c.Name == "failing" && c.Verdict == runtime.Warn {
			return c.Text
		}
	}
	return ""
}

// counts returns the failing work in the worker's status, like "send:2".
func (m *mailroom) counts() string {
	m.t.Helper()
	status, err := m.worker.Admin().Status(m.t.Context())
	m.must(err)
	return strings.TrimSuffix(strings.TrimPrefix(fmt.Sprint(status.Failing), "map["), "]")
}

func (m *mailroom) fillMailbox() {
	_, err := m.operator.Admin().Pause(m.t.Context(), actors.Address{Type: "mailer", ID: "full"})
	m.must(err)
	m.tell(m.nothing, "full")
}

func TestWorkThatKeepsFailingIsAProblemWithinAMinute(t *testing.T) {
	down := errors.New(privateError)
	for _, c := range []struct {
		name           string
		start          func(*mailroom)
		problem, cause string
		counts         string
	}{
		{"effects", func(m *mailroom) { m.failure.Store(&down); m.tell(m.mail, "a", "b") },
			"fail 2 send effects are failing.", privateError, "send:2"},
		{"postponed effects", func(m *mailroom) { m.failure.Store(new(actors.RetryAfter(5*time.Second, down))); m.tell(m.mail, "a") },
			"fail 1 send effect is failing.", privateError, "send:1"},
		{"an effect that is postponed once", func(m *mailroom) { m.failure.Store(new(actors.RetryAfter(90*time.Second, down))); m.tell(m.mail, "a") },
			"warn 1 send effect is failing.", privateError, "send:1"},
		{"messages", func(m *mailroom) { m.failure.Store(&down); m.tell(m.sort, "a") },
			"fail 1 mailer.sort message keeps failing.", privateError, "mailer.sort:1"},
		{"sends", func(m *mailroom) { m.tell(m.nothing, "full"); m.fillMailbox(); m.tell(m.forward, "a") },
			"fail 1 mailer.nothing message from another actor cannot be delivered.", "", "mailer.nothing:1"},
		{"reminders", func(m *mailroom) { m.tell(m.remind, "full"); m.fillMailbox() },
			"fail 1 mailer.nothing reminder cannot be delivered.", "", "mailer.nothing:1"},
		{"a run", func(m *mailroom) {
			_, err := m.mailing.Tell(m.t.Context(), m.worker, m.mailers.Ref("a"), mailItem{})
			m.must(err)
			time.Sleep(2 * time.Second)
			m.failure.Store(&down)
		}, "fail The run of mailer / a cannot continue.", "a moment", "mailer:1"},
		{"a background task", func(m *mailroom) { m.db.recovery.Store(&down) }, `fail The background task "recovery" has been failing for`, privateError, "recovery:1"},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				m := openMailroom(t)
				c.start(m)
				time.Sleep(5 * time.Second)
				if got := m.problems(m.worker) + m.counts(); got != "" {
					t.Errorf("after the first failures: %s", got)
				}
				time.Sleep(40 * time.Second)
				asker := m.operator
				if m.db.recovery.Load() != nil { // the worker cannot find out that it is watched
					asker = m.worker
				}
				if got := m.problems(asker); !strings.HasPrefix(got, c.problem) || !strings.Contains(got, c.cause) || strings.Contains(got, "\n") {
					t.Errorf("the problems are %q, want %q with %q", got, c.problem, c.cause)
				}
				if got := m.counts(); got != c.counts {
					t.Errorf("the status has %q, want %q", got, c.counts)
				}
				name, count, _ := strings.Cut(c.counts, ":")
				if got := m.warning(asker); !strings.Contains(got, name+" ("+count+")") || strings.Contains(got, "agnes") {
					t.Errorf("the doctor warns of %q, want %s without its error", got, c.counts)
				}
				m.noInspect.Store(true)
				if got := m.problems(asker); !strings.HasPrefix(got, c.problem) || c.cause != "" && strings.Contains(got, c.cause) {
					t.Errorf("without the right to inspect, the problems are %q", got)
				}

				m.noInspect.Store(false)
				m.failure.Store(nil)
				m.db.recovery.Store(nil)
				_, err := m.operator.Admin().Resume(t.Context(), actors.Address{Type: "mailer", ID: "full"})
				m.must(err)
				time.Sleep(2 * time.Minute)
				if got := m.problems(m.operator) + m.counts() + m.warning(m.operator); got != "" {
					t.Errorf("after the repair: %s", got)
				}
			})
		})
	}
}

func TestProblemsNameWhyTheDatabaseFails(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		m := openMailroom(t)
		m.run() // another process, whose heartbeats fail too
		m.db.writes.Store(new(fmt.Errorf("%w: database or disk is full (13)", store.ErrNotWritable)))
		for _, wait := range []time.Duration{20 * time.Second, time.Minute, time.Hour / 10} {
			time.Sleep(wait)
			if got, want := m.problems(m.worker), "fail The database takes no writes. the database is not writable: database or disk is full (13)"; got != want {
				t.Errorf("%v later, the problems are %q, want %q", wait, got, want)
			}
		}
		m.noInspect.Store(true)
		m.db.reads.Store(new(errors.New("dial tcp 10.1.2.3:5432: connect: connection refused")))
		list, err := m.worker.Admin().Problems(t.Context())
		m.must(err)
		if len(list) != 1 || list[0].Kind != runtime.ProblemDatabaseDown || !strings.HasPrefix(list[0].Detail, "It refuses connections.") ||
			strings.Contains(fmt.Sprintf("%+v", list), "10.1.2.3") {
			t.Errorf("without a database, the problems are %+v", list)
		}
		m.db.reads.Store(nil)
		m.db.writes.Store(nil)
		time.Sleep(40 * time.Second)
		if got := m.problems(m.worker); got != "" {
			t.Errorf("after the repair: %s", got)
		}
	})
}

func TestOnlyAProcessThatEndsDuringRunHasCrashed(t *testing.T) {
	for name, killed := range map[string]bool{"killed": true, "ended without Close": false} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				m := openMailroom(t)
				time.Sleep(time.Second)
				m.tell(m.mail, "a")
				if !killed {
					m.stop()
				}
				// A copy of its row stands for the process after its end. It has no lock, so its heartbeat decides.
				rows, err := m.db.Processes(t.Context())
				m.must(err)
				m.stop()
				ghost := rows[0]
				if ghost.ID != m.worker.ProcessID() {
					ghost = rows[1]
				}
				ghost.ID = "ghost"
				m.must(m.db.Register(t.Context(), ghost))
				m.must(m.worker.Close())
				m.must(m.db.Write(t.Context(), func(ctx context.Context, tx *sql.Tx) error {
					_, err := tx.ExecContext(ctx, `UPDATE lockstep_processes SET locked = 0, beat_at = 1 WHERE id = 'ghost'`)
					return err
				}))
				next, _ := m.run()
				list, err := next.Admin().Processes(t.Context())
				m.must(err)
				for _, p := range list {
					if p.Crashed != (killed && p.ID == "ghost") || p.ID == "ghost" && (p.State != "stopped" || p.Age() != time.Second) {
						t.Errorf("process %+v", p)
					}
				}
				if logged := m.recoveries.Load() > 0; logged != killed {
					t.Errorf("a recovery was logged: %t", logged)
				}
			})
		})
	}
}

//go:build unix

package crash

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
)

// taskVar, if set, makes the test binary a worker.
const taskVar = "LOCKSTEP_CRASH_TASK"

// A worker prints these lines before it stops or kills itself, and when it starts working.
const (
	stopping = "stopping "
	dying    = "dying "
	working  = "working"
)

// task configures a worker process.
type task struct {
	Database string // name of one of databases
	Address  string
	Folder   string
	Name     string // of this process, and of its history
	Seed     uint64
	Build    int    // index in builds
	Point    string // where it stops or kills itself, or ""
	Nth      int64
	Stop     bool
	Callers  int
}

func TestMain(m *testing.M) {
	text := os.Getenv(taskVar)
	if text == "" {
		os.Exit(m.Run())
	}
	var t task
	err := json.Unmarshal([]byte(text), &t)
	if err == nil {
		err = t.work(context.Background())
	}
	fmt.Fprintln(os.Stderr, "worker", t.Name, "ended:", err)
	os.Exit(1)
}

// work runs a runtime and callers on it.
func (t *task) work(ctx context.Context) error {
	db, err := retryTransient(func() (store.Store, error) { return find(t.Database).open(ctx, t.Address) })
	if err != nil {
		return err
	}
	h, err := openHistory(filepath.Join(t.Folder, t.Name+".history"))
	if err != nil {
		return err
	}
	p := &points{Store: startRecorder{db, h}, history: h, point: t.Point, stop: t.Stop}
	p.left.Store(t.Nth)
	reached = p.reach
	cfg := config(find(t.Database), builds[t.Build], t.Folder)
	rt, err := retryTransient(func() (*runtime.Runtime, error) { return runtime.Open(ctx, p, cfg) })
	if err != nil {
		return err
	}
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin)
		os.Exit(1) // the parent process has exited
	}()
	fmt.Println(working)
	var all sync.WaitGroup
	for i := range t.Callers {
		c := &caller{
			rt: rt, build: builds[t.Build], history: h, name: fmt.Sprintf("%s.%d", t.Name, i), random: rand.New(rand.NewPCG(t.Seed, uint64(i))),
		}
		all.Go(func() {
			for ctx.Err() == nil {
				if err := c.next(ctx); err != nil {
					fmt.Fprintln(os.Stderr, "caller", c.name, "ended:", err)
					os.Exit(1)
				}
			}
		})
	}
	return rt.Run(ctx)
}

// retryTransient calls do again after transient errors. On SQLite, a process that is stopped inside a transaction blocks all
// others. Several such stops in a row can exceed the store's own timeout.
func retryTransient[T any](do func() (T, error)) (v T, err error) {
	for range 10 {
		if v, err = do(); !errors.Is(err, store.ErrTransient) {
			return v, err
		}
	}
	return v, err
}

// config returns a configuration in which leases and heartbeats expire after a second, so that a short round has many recoveries.
func config(d *database, b *build, folder string) runtime.Config {
	ledgerDatabase.Store(d)
	perform := appendTo(filepath.Join(folder, stampsFile))
	effects := []actors.Executor{stamp.By(perform), b.pay.By(perform)}
	if b.insure != nil {
		effects = append(effects, b.insure.By(perform))
	}
	return runtime.Config{
		Types:   []actors.AnyType{counters, accounts, notaries, tickers, b.trips},
		Effects: effects,
		Policy:  actors.InsecureAllowAll(),
		// Turns fail and processes die on purpose. What the test finds would be lost among those lines.
		Logger: slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelError})),
		Lease:  time.Second, Renew: 300 * time.Millisecond, Idle: 400 * time.Millisecond,
		Heartbeat: 250 * time.Millisecond, Stale: time.Second,
		Poll: 20 * time.Millisecond, PollIdle: 100 * time.Millisecond,
		PassMessages: 20, Shutdown: 5 * time.Second,
		Attempts: 1_000_000, Backoff: func(int) time.Duration { return 5 * time.Millisecond },
	}
}

const stampsFile = "stamps.log"

// stamped is a line of stampsFile: an effect that was performed.
type stamped struct {
	Effect string `json:"effect"`
	Call   string `json:"call"`
}

// appendTo performs stamps by appending a line to a file.
func appendTo(path string) func(context.Context, actors.EffectCall[call]) (string, error) {
	return func(_ context.Context, c actors.EffectCall[call]) (string, error) {
		f, err := os.OpenFile(path, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
		if err != nil {
			return "", err
		}
		defer f.Close()
		line, err := json.Marshal(stamped{Effect: c.ID, Call: c.In.Call})
		if err != nil {
			return "", err
		}
		_, err = f.Write(append(line, '\n'))
		return c.ID, err
	}
}

// caller makes one call after another and records the results.
type caller struct {
	rt        actors.Client
	build     *build
	history   *history
	name      string
	random    *rand.Rand
	calls     int
	reminders map[string]string // ticker id by the call that set the reminder
}

const (
	counterCount = 6
	accountCount = 8
	notaryCount  = 3
	tickerCount  = 3
	tripCount    = 20
	quietCount   = 40 // counters that are seldom called, so that their state is dropped from memory
)

func (c *caller) next(ctx context.Context) error {
	c.calls++
	in := call{Call: fmt.Sprintf("%s.%d", c.name, c.calls)}
	pick := func(kind string, n int) string { return fmt.Sprintf("%s%d", kind, c.random.IntN(n)) }
	time.Sleep(time.Duration(c.random.IntN(8)) * time.Millisecond)
	switch n := c.random.IntN(200); {
	case n < 80:
		in.By = 1 + c.random.IntN(3)
		to := pick("c", counterCount)
		if n < 4 {
			to = pick("q", quietCount)
		}
		return invoke(ctx, c, add, counters.Ref(to), in, count)
	case n < 95:
		ref := counters.Ref(pick("c", counterCount))
		return c.recordCall(value.Name(), ref, in, func() (record, error) {
			limit, cancel := context.WithTimeout(ctx, 2*time.Second)
			defer cancel()
			n, err := value.Ask(limit, c.rt, ref, in)
			return record{Value: n}, err
		})
	case n < 120:
		in.By = 1 + c.random.IntN(50)
		return invoke(ctx, c, deposit, accounts.Ref(pick("a", accountCount)), in, count)
	case n < 170:
		in.By, in.To = 1+c.random.IntN(20), pick("a", accountCount)
		return invoke(ctx, c, transfer, accounts.Ref(pick("a", accountCount)), in, count)
	case n < 182:
		return invoke(ctx, c, c.build.book.MessageType, c.build.trips.Ref(pick("b", tripCount)), in, nothing)
	case n < 194:
		return invoke(ctx, c, request, notaries.Ref(pick("n", notaryCount)), in, nothing)
	case n < 198:
		in.Every, in.All = int64(c.random.IntN(4))*50, c.random.IntN(2) == 0
		on := pick("t", tickerCount)
		if c.reminders == nil {
			c.reminders = map[string]string{}
		}
		c.reminders[in.Call] = on
		return invoke(ctx, c, begin, tickers.Ref(on), in, nothing)
	default:
		for target, on := range c.reminders {
			delete(c.reminders, target)
			in.Target = target
			return invoke(ctx, c, end, tickers.Ref(on), in, nothing)
		}
		return nil
	}
}

func count(n int) int         { return n }
func nothing(actors.None) int { return 0 }

// invoke makes a call with Ask or Tell. Some calls have a short timeout, and some are repeated with an idempotency key.
func invoke[S, Out any](ctx context.Context, c *caller, m *actors.MessageType[S, call, Out], ref actors.Ref[S], in call, number func(Out) int) error {
	timeout := 2 * time.Second
	if c.random.IntN(12) == 0 {
		timeout = time.Duration(c.random.IntN(10)) * time.Millisecond
	}
	var options []actors.CallOption
	tries := 1
	if c.random.IntN(4) == 0 {
		options, tries = append(options, actors.IdempotencyKey(in.Call)), 1+c.random.IntN(3)
	}
	tell := c.random.IntN(4) == 0
	for range tries {
		err := c.recordCall(m.Name(), ref, in, func() (record, error) {
			limit, cancel := context.WithTimeout(ctx, timeout)
			defer cancel()
			if tell {
				ref, err := m.Tell(limit, c.rt, ref, in, options...)
				return record{Message: ref.ID, Ending: stored}, err
			}
			out, err := m.Ask(limit, c.rt, ref, in, options...)
			return record{Value: number(out)}, err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// recordCall records the start of a call, makes it, and records its result.
func (c *caller) recordCall(op string, ref interface{ Address() (string, string) }, in call, do func() (record, error)) error {
	r := record{Kind: callLine, At: monotonicNow(), Call: in.Call, Op: op, By: in.By}
	r.Type, r.Actor = ref.Address()
	if err := c.history.write(r); err != nil {
		return err
	}
	got, err := do()
	r.Kind, r.At, r.Value, r.Message = endLine, monotonicNow(), got.Value, got.Message
	timeout, timedOut := errors.AsType[*actors.AskTimeout](err)
	_, refused := errors.AsType[*actors.Rejected](err)
	switch {
	case err == nil && got.Ending == stored:
		r.Ending = stored
	case err == nil:
		r.Ending = answered
	case refused:
		r.Ending = rejected
	case errors.Is(err, actors.ErrOutcomeUnknown), !timedOut:
		r.Ending = unknown
	default:
		r.Ending, r.Message = stored, timeout.Message.ID
	}
	return c.history.write(r)
}

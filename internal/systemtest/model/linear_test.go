package model_test

import (
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"sync"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
)

// register holds a number that callers write, read, and compare and swap.
type register struct {
	N int `json:"n"`
}

// change sets a register to To; with Exchange, only if it holds From. The result is the previous value.
type change struct {
	Exchange bool `json:"exchange,omitempty"`
	From     int  `json:"from,omitempty"`
	To       int  `json:"to,omitempty"`
}

type registers struct {
	*actors.Type[register]
	change *actors.MessageType[register, change, int]
	read   *actors.BareQuery[register, int]
}

func defineRegisters() *registers {
	typ := actors.Define("register", func() register { return register{} })
	r := &registers{typ, actors.Message[change, int](typ, "change"), actors.Query(typ, "read", func(r register) int { return r.N })}
	r.change.Handle(func(r *register, _ *actors.Turn[register], in change) (int, error) {
		before := r.N
		if !in.Exchange || before == in.From {
			r.N = in.To
		}
		return before, nil
	})
	return r
}

// registerCall is a read or a change of one register. Its result is a number.
type registerCall struct {
	id    string
	reads bool
	change
}

// registerModel is the sequential specification of a register.
var registerModel = porcupine.Model{
	Partition: func(history []porcupine.Operation) (parts [][]porcupine.Operation) {
		by := map[string][]porcupine.Operation{}
		for _, o := range history {
			id := o.Input.(registerCall).id
			by[id] = append(by[id], o)
		}
		for _, part := range by {
			parts = append(parts, part)
		}
		return parts
	},
	Init: func() any { return 0 },
	Step: func(state, input, output any) (bool, any) {
		n, q := state.(int), input.(registerCall)
		if output.(int) != n {
			return false, state
		}
		if !q.reads && (!q.Exchange || n == q.From) {
			return true, q.To
		}
		return true, n
	},
}

// recordHistory calls registers concurrently through several clients, and returns the calls and their answers. Some callers give
// up early. Their messages take effect at any later time, and the database knows the answers, or they were never stored and are
// left out.
func recordHistory(t *testing.T, r *registers, clients []*runtime.Runtime, name string, callers, calls int) []porcupine.Operation {
	t.Helper()
	var mu sync.Mutex
	var history []porcupine.Operation
	var all sync.WaitGroup
	begun := time.Now()
	gaveUp := 0
	for c := range callers {
		all.Go(func() {
			random := rand.New(rand.NewPCG(1, uint64(c)))
			rt := clients[c%len(clients)]
			for i := range calls {
				q := registerCall{id: fmt.Sprint(name, random.IntN(3)), reads: random.IntN(3) == 0}
				q.change = change{Exchange: random.IntN(2) == 0, From: random.IntN(4), To: random.IntN(4)}
				limit := 20 * time.Second
				if random.IntN(25) == 0 && i < calls-1 {
					limit = time.Duration(random.IntN(3000)) * time.Microsecond
				}
				ctx, cancel := context.WithTimeout(context.Background(), limit)
				o := porcupine.Operation{ClientId: c, Input: q, Call: time.Since(begun).Nanoseconds()}
				var n int
				var err error
				if q.reads {
					n, err = r.read.Ask(ctx, rt, r.Ref(q.id))
				} else {
					n, err = r.change.Ask(ctx, rt, r.Ref(q.id), q.change)
				}
				cancel()
				o.Return, o.Output = time.Since(begun).Nanoseconds(), n
				timeout, late := errors.AsType[*actors.AskTimeout](err)
				switch {
				case late:
					answer, stored := r.settled(t, rt, timeout.Message)
					if !stored {
						continue
					}
					o.Return, o.Output = math.MaxInt64, answer
				case errors.Is(err, context.DeadlineExceeded):
					continue // the context ended before anything was sent
				case err != nil:
					t.Errorf("ask: %v", err)
					return
				}
				mu.Lock()
				history = append(history, o)
				if late {
					gaveUp++
				}
				mu.Unlock()
			}
		})
	}
	all.Wait()
	t.Logf("%d of %d callers gave up", gaveUp, len(history))
	return history
}

// settled waits for a message whose caller gave up, and returns its answer. The message of a caller that gave up while another process
// held the actor may never be stored.
func (r *registers) settled(t *testing.T, rt *runtime.Runtime, m actors.MessageRef) (answer int, stored bool) {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
	defer cancel()
	answer, err := r.change.Wait(ctx, rt, m)
	if errors.Is(err, actors.ErrUnknownMessage) {
		// A process stores its messages to one actor in order, so a later one proves that this one is stored by now or never will be.
		if _, err := r.change.Ask(ctx, rt, r.Ref(m.ActorID), change{Exchange: true, From: -1}); err != nil {
			t.Errorf("ask after a caller gave up: %v", err)
		}
		if answer, err = r.change.Wait(ctx, rt, m); errors.Is(err, actors.ErrUnknownMessage) {
			return 0, false
		}
	}
	if err != nil {
		t.Errorf("wait again: %v", err)
	}
	return answer, true
}

func linearizable(t *testing.T, history []porcupine.Operation) porcupine.CheckResult {
	t.Helper()
	got := porcupine.CheckOperationsTimeout(registerModel, history, 20*time.Second)
	t.Logf("%d calls: %s", len(history), got)
	return got
}

// callsOfEach returns how many calls each caller makes: half as many on a server.
func callsOfEach(t *testing.T) int {
	if serverOf(t) != nil {
		return 30
	}
	return 60
}

// start runs a runtime until the test ends. The runtime releases its activations as soon as they are idle.
func start(t *testing.T, db store.Store, r *registers) *runtime.Runtime {
	t.Helper()
	rt, err := runtime.Open(t.Context(), db, runtime.Config{
		Types: []actors.AnyType{r}, Policy: actors.InsecureAllowAll(), Logger: discard,
		Idle: -1, PassMessages: 5, Poll: 5 * time.Millisecond, PollIdle: 20 * time.Millisecond,
	})
	if err != nil {
		t.Fatalf("open runtime: %v", err)
	}
	ended := make(chan error, 1)
	go func() { ended <- rt.Run(t.Context()) }()
	t.Cleanup(func() {
		if err := errors.Join(<-ended, rt.Close()); err != nil {
			t.Errorf("stop runtime: %v", err)
		}
	})
	for !rt.Ready() {
		time.Sleep(time.Millisecond)
	}
	return rt
}

// G20: concurrent calls from two processes on one database are linearizable, even if some callers give up. Package crash checks
// histories with killed processes.
func TestAskIsLinearizable(t *testing.T) {
	onEach(t, func(t *testing.T) {
		r := defineRegisters()
		stores := openShared(t, 2)
		clients := []*runtime.Runtime{start(t, stores[0], r), start(t, stores[1], r)}
		if got := linearizable(t, recordHistory(t, r, clients, "r", 8, callsOfEach(t))); got != porcupine.Ok {
			t.Errorf("the history is %s", got)
		}
	})
}

// staleStore sometimes answers a claim with the previous state.
type staleStore struct {
	store.Store
	mu     sync.Mutex
	before map[string]actors.Snapshot
	claims int
}

func (f *staleStore) Flush(ctx context.Context, b *store.Flush) error {
	err := f.Store.Flush(ctx, b)
	f.mu.Lock()
	defer f.mu.Unlock()
	stale := func(a *store.ClaimedActor) {
		if a == nil || a.Cached {
			return
		}
		f.claims++
		older, ok := f.before[a.Fence.Instance]
		f.before[a.Fence.Instance] = a.Snapshot
		if ok && f.claims%10 == 0 && string(older.State) != string(a.Snapshot.State) {
			a.Snapshot = older
		}
	}
	for _, e := range b.Enqueues {
		stale(e.Claimed)
	}
	for _, s := range b.Scans {
		for _, a := range s.Claimed {
			stale(a)
		}
	}
	return err
}

// The linearizability check detects from the answers alone that a process runs turns on stale state.
func TestLinearizabilityFindsStaleState(t *testing.T) {
	onEach(t, func(t *testing.T) {
		r := defineRegisters()
		stores := openShared(t, 2)
		clients := []*runtime.Runtime{
			start(t, &staleStore{Store: stores[0], before: map[string]actors.Snapshot{}}, r),
			start(t, stores[1], r),
		}
		for i := range 5 { // one history may hide the stale state by chance
			if linearizable(t, recordHistory(t, r, clients, fmt.Sprint("r", i, "-"), 8, callsOfEach(t))) == porcupine.Illegal {
				return
			}
		}
		t.Error("every history is linearizable, though turns ran on old state")
	})
}

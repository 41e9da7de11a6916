package postgres_test

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

// world is two processes on one database. The test makes the same calls in every world.
type world struct {
	t          *testing.T
	stores     []opened // by process
	forgets    bool     // the memory is cleared before every flush
	turns      []map[string]store.Turn
	states     []map[string]actors.Stamp // that each process committed last, by instance
	boxes      []map[string]string       // instances that each process knows, by actor
	broadcasts []map[string]bool         // broadcasts of each process that were not delivered
	effects    []string                  // that no turn has dropped
	claimed    []store.Effect            // by commits; they may have ended since
	offset     time.Duration
	log        []string
}

func newWorld(t *testing.T, forgets bool) *world {
	o := openNew(t, asyncCommit)
	w := &world{t: t, forgets: forgets, stores: []opened{o, open(t, o.dsn, o.cfg)}}
	for range w.stores {
		w.turns, w.broadcasts = append(w.turns, map[string]store.Turn{}), append(w.broadcasts, map[string]bool{})
		w.states, w.boxes = append(w.states, map[string]actors.Stamp{}), append(w.boxes, map[string]string{})
	}
	return w
}

const testLease = 10 * time.Second // of a lease

// step makes some calls of one process, and notes what was answered.
func (w *world) step(r *rand.Rand, n int) {
	p := n / 20 % len(w.stores) // mostly one at a time
	if r.IntN(10) == 0 {
		p = 1 - p
	}
	s, owner := w.stores[p], fmt.Sprintf("process-%d", p)
	actor := func() string { return fmt.Sprintf("shopper-%d", r.IntN(6)) }
	logf := func(format string, args ...any) {
		w.log = append(w.log, fmt.Sprintf("%d %s: ", n, owner)+fmt.Sprintf(format, args...))
	}
	if w.meddle(r, s, actor, logf) {
		return
	}
	f := &store.Flush{}
	if len(w.claimed) > 0 && r.IntN(4) == 0 {
		f.Effects = append(f.Effects, w.endEffect(r, owner, n))
	}
	for range 1 + r.IntN(6)/4 {
		a := actor()
		turn, running := w.turns[p][a]
		if !running || r.IntN(10) == 0 {
			e := messageTo(a)
			e.Message.ID, e.Cap = fmt.Sprintf("message-%d-%d", n, len(f.Enqueues)), 1+r.IntN(8)/7
			if r.IntN(8) == 0 {
				e.Message.IdempotencyKey = fmt.Sprint(r.IntN(60))
			}
			if r.IntN(8) > 0 {
				e.Claim = &store.Claim{Owner: owner, Token: e.Message.ID, Lease: testLease}
			}
			if stamp, ok := w.states[p][w.boxes[p][a]]; ok && e.Claim != nil {
				e.Cached = &stamp
			}
			f.Enqueues = append(f.Enqueues, e)
			continue
		}
		delete(w.turns[p], a)
		switch r.IntN(16) {
		case 0:
			f.Failures = append(f.Failures, &store.Failure{Fence: turn.Fence, Message: turn.ID, Sequence: turn.Sequence, Final: r.IntN(2) == 0, ErrorKind: "k", ErrorText: "t"})
		case 1:
			f.Renewals = append(f.Renewals, &store.Renewal{Fence: turn.Fence, Lease: testLease})
			w.turns[p][a] = turn
		case 2:
			f.Releases = append(f.Releases, &store.Release{Fence: turn.Fence})
		default:
			c := &store.Commit{Fence: turn.Fence, Message: turn.ID, Sequence: turn.Sequence, Status: store.Completed, Version: 1, ClaimNext: r.IntN(5) > 0}
			if r.IntN(3) > 0 {
				c.State = json.RawMessage(fmt.Sprintf(`{"n":%d}`, n))
			}
			if r.IntN(2) == 0 {
				name := fmt.Sprintf("name-%d", r.IntN(5))
				c.Broadcast = &store.Broadcast{ID: turn.ID + "-broadcast", Actor: store.Key{Type: "cart", ID: a}, Names: []string{name}, Values: map[string]json.RawMessage{name: json.RawMessage(fmt.Sprint(n))}}
			}
			if r.IntN(3) == 0 {
				c.Run = &store.RunChange{ID: turn.ID, Workflow: "checkout", Started: r.IntN(2) == 0, Entry: json.RawMessage(fmt.Sprint(n))}
				if r.IntN(3) == 0 {
					c.Run.Status = actors.RunCompleted
				}
			}
			switch r.IntN(4) {
			case 0:
				w.effects = append(w.effects, turn.ID+"-effect")
				c.Effects = []store.Effect{{ID: turn.ID + "-effect", Name: "charge", MaxAttempts: 1}}
			case 1:
				c.DroppedEffects = w.effects
				w.effects = nil
			case 2:
				c.Effects = []store.Effect{{ID: turn.ID + "-effect", Instance: turn.Fence.Instance, Name: "charge", MaxAttempts: 1, Owner: owner, Lease: testLease}}
				w.claimed = append(w.claimed, c.Effects[0])
			}
			f.Commits = append(f.Commits, c)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(w.broadcasts[p])) {
		if r.IntN(3) == 0 {
			delete(w.broadcasts[p], id)
			f.Delivered = append(f.Delivered, id)
		}
	}
	if r.IntN(5) == 0 {
		f.Scans = []*store.Scan{{Claim: store.Claim{Owner: owner, Token: fmt.Sprintf("scan-%d", n), Lease: testLease}, Types: []string{"cart"}, Limit: 6}}
	}
	if w.forgets {
		s.Unlearn()
	}
	if err := s.Flush(w.t.Context(), f); err != nil {
		w.t.Fatal(err)
	}
	w.recordOutcomes(p, f, logf)
}

// endEffect returns the end of the last effect that was claimed. Its owner or attempt may be wrong, and it may have ended before.
func (w *world) endEffect(r *rand.Rand, owner string, n int) *store.EffectOutcome {
	e, done := w.claimed[len(w.claimed)-1], messageTo("")
	done.Message.ID = fmt.Sprint("done-", n)
	done.Claim = &store.Claim{Owner: owner, Token: done.Message.ID, Lease: testLease}
	if r.IntN(4) == 0 {
		owner = "another process"
	}
	return &store.EffectOutcome{ID: e.ID, Instance: e.Instance, Owner: owner, Attempt: 1 + r.IntN(4)/3, Success: r.IntN(5) > 0, Message: done}
}

// meddle sometimes pauses, resumes or destroys an actor, or advances the clock. It reports whether it did.
func (w *world) meddle(r *rand.Rand, s opened, actor func() string, logf func(string, ...any)) bool {
	switch r.IntN(80) {
	case 0, 3:
		o, err := s.Pause(w.t.Context(), store.Key{Type: "cart", ID: actor()}, r.IntN(2) == 0)
		logf("pause %s %v", o, err)
	case 1:
		d, err := s.Destroy(w.t.Context(), store.Key{Type: "cart", ID: actor()})
		logf("destroy %t %v", d.Existed, err)
	case 2:
		w.offset += testLease / 2
		for _, s := range w.stores {
			s.Offset(w.offset)
		}
	default:
		return false
	}
	return true
}

// recordOutcomes records the outcomes of a flush.
func (w *world) recordOutcomes(p int, f *store.Flush, logf func(string, ...any)) {
	next := func(t *store.Turn) string {
		if t == nil {
			return "none"
		}
		w.turns[p][t.ActorID], w.boxes[p][t.ActorID] = *t, t.Fence.Instance
		return fmt.Sprintf("%s %d attempt %d token %s generation %d", t.ID, t.Sequence, t.Attempts, t.Token, t.Generation)
	}
	for _, c := range f.Commits {
		if c.Outcome == store.Done && c.State != nil {
			w.states[p][c.Fence.Instance] = actors.Stamp{Instance: c.Fence.Instance, Revision: c.Sequence, Message: c.Message}
		}
		logf("commit %s: %s, next %s, due %t, %v", c.Message, c.Outcome, next(c.NextTurn), !c.NextDue.IsZero(), c.Err)
		if n := c.Broadcast; n != nil && c.Outcome == store.Done {
			w.broadcasts[p][n.ID] = true
			logf("broadcast %v %v, %d after %d", n.Names, n.Values, n.Revision, n.Previous)
		}
	}
	for _, x := range f.Failures {
		logf("failure %s: %s, next %s, due %t, %v", x.Message, x.Outcome, next(x.NextTurn), !x.NextDue.IsZero(), x.Err)
	}
	for _, x := range f.Renewals {
		logf("renewal: %s", x.Outcome)
	}
	for _, x := range f.Releases {
		logf("release: %s", x.Outcome)
	}
	for _, o := range f.Effects {
		logf("effect %s: %s", o.ID, o.Outcome)
	}
	for _, e := range f.Messages() {
		var turn *store.Turn
		cached, history := false, ""
		if e.Claimed != nil {
			turn, cached, history = &e.Claimed.Turn, e.Claimed.Cached, e.Claimed.History
		}
		logf("enqueue %s %d: %s, %s, head %t, depth %d, claimed %s, cached %t, history %s, %v", e.Message.ID, e.Message.Sequence, e.Outcome, e.Differs, e.Head, e.Depth, next(turn), cached, history, e.Err)
	}
	for _, scan := range f.Scans {
		for _, a := range scan.Claimed {
			logf("scan: %s, revision %d, state %s, history %s", next(&a.Turn), a.Snapshot.Revision, a.Snapshot.State, a.History)
		}
		logf("%d died", len(scan.Dead))
	}
}

func (w *world) statements() int64 {
	return w.stores[0].Stats().Statements + w.stores[1].Stats().Statements
}

// tables returns the rows of the database, without what differs between worlds: ids of instances and times.
func (w *world) tables() string {
	var out strings.Builder
	c := session(w.t)
	for _, of := range []string{
		`SELECT concat_ws(' ', i.actor_id, head_sequence, next_sequence, owner, token, generation, lease_until > 0, paused_at IS NULL, revision, message_id,
			head_id, broadcast_revision, broadcast_message_id, history_id, state_version, state) FROM %[1]s.lockstep_instances i ORDER BY actor_id`,
		`SELECT concat_ws(' ', i.actor_id, m.id, sequence, status, attempts, idempotency_key, error_kind, finished_at IS NULL, history, history_before) FROM %[1]s.lockstep_messages m
			JOIN %[1]s.lockstep_instances i ON i.id = m.instance_id ORDER BY m.id`,
		`SELECT i.actor_id FROM %[1]s.lockstep_ready r JOIN %[1]s.lockstep_instances i ON i.id = r.instance_id ORDER BY actor_id`,
		`SELECT concat_ws(' ', actor_id, id, workflow, status, ended_at IS NULL) FROM %[1]s.lockstep_runs ORDER BY actor_id`,
		`SELECT concat_ws(' ', id, state, owner) FROM %[1]s.lockstep_effects ORDER BY id`,
		`SELECT concat_ws(' ', actor_id, id, revision, previous, names, shared, owner) FROM %[1]s.lockstep_broadcasts ORDER BY actor_id`,
	} {
		rows, err := c.Query(w.t.Context(), fmt.Sprintf(of, w.stores[0].cfg.Schema))
		if err != nil {
			w.t.Fatal(err)
		}
		for rows.Next() {
			var line string
			if err := rows.Scan(&line); err != nil {
				w.t.Fatal(err)
			}
			fmt.Fprintln(&out, line)
		}
		if err := rows.Err(); err != nil {
			w.t.Fatal(err)
		}
		fmt.Fprintln(&out)
	}
	return out.String()
}

// What a store remembers of the instances that it left behind changes nothing but the number of round trips: two
// processes get the same answers and leave the same rows as two that read everything.
func TestMemoryChangesNoAnswer(t *testing.T) {
	cheaper := 0 // steps in which the memory saved statements
	seeds := uint64(3)
	if os.Getenv("LOCKSTEP_TEST_FULL") == "1" {
		seeds = 10
	}
	for seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			knows, reads := newWorld(t, false), newWorld(t, true)
			for n := range 500 {
				saved := reads.statements() - knows.statements()
				for _, w := range []*world{knows, reads} {
					w.step(rand.New(rand.NewPCG(seed, uint64(n))), n)
				}
				if reads.statements()-knows.statements() > saved {
					cheaper++
				}
				for i := range reads.log {
					if i >= len(knows.log) || knows.log[i] != reads.log[i] {
						t.Fatalf("with memory:\n%s\nwithout memory:\n%s", strings.Join(knows.log[i:], "\n"), strings.Join(reads.log[i:], "\n"))
					}
				}

				knows.log, reads.log = nil, nil
				if n%50 == 49 {
					if got, want := knows.tables(), reads.tables(); got != want {
						t.Fatalf("after %d steps, rows with memory:\n%s\nwithout memory:\n%s", n+1, got, want)
					}
				}
			}
		})
	}
	if cheaper < 10*int(seeds) {
		t.Errorf("the memory was used in %d steps: too few for a test", cheaper)
	}
}

// The next broadcast includes an undelivered broadcast of another owner (G27).
func TestG27_BroadcastIncludesUndeliveredOneOfAnotherOwner(t *testing.T) {
	s := openNew(t, asyncCommit)
	other := open(t, s.dsn, s.cfg)
	var offset time.Duration
	turn := func(by opened, owner, name string) {
		t.Helper()
		e := messageTo("ada")
		e.Claim = &store.Claim{Owner: owner, Token: owner + e.Message.ID, Lease: testLease}
		flush(t, by, &store.Flush{Enqueues: []*store.Enqueue{e, messageTo(e.Message.ID)}}) // the new actor forces the store to read
		if e.Claimed == nil {
			t.Fatalf("%s has no turn for %q: %s", owner, name, e.Outcome)
		}
		c := &store.Commit{Fence: e.Claimed.Fence, Message: e.Message.ID, Sequence: e.Message.Sequence, Status: store.Completed}
		if name != "" {
			c.Broadcast = &store.Broadcast{ID: e.Message.ID, Actor: store.Key{Type: "cart", ID: "ada"}, Names: []string{name}}
		}
		flush(t, by, &store.Flush{Commits: []*store.Commit{c}})
		if c.Outcome != store.Done {
			t.Fatal(c.Outcome)
		}
		offset += 2 * testLease
		s.Offset(offset)
		other.Offset(offset)
		if name == "mine" {
			flush(t, by, &store.Flush{Delivered: []string{c.Broadcast.ID}})
		}
	}
	turn(s, "s", "mine")
	turn(other, "other", "theirs")
	turn(s, "s", "")
	turn(s, "s", "more")
	list, err := s.TakeBroadcasts(t.Context(), "heir", 0, 10)
	if err != nil || len(list) != 1 {
		t.Fatalf("%d broadcasts, %v", len(list), err)
	}
	if names := slices.Sorted(slices.Values(list[0].Names)); !slices.Equal(names, []string{"more", "theirs"}) {
		t.Errorf("the broadcast has the names %v", names)
	}
}

// A clock that is not where this process expects it, as after a failover, is read again.
func TestUnexpectedClockIsReadAgain(t *testing.T) {
	s := openNew(t, asyncCommit)
	for _, by := range []time.Duration{0, time.Hour, -time.Hour, time.Second / 2, -time.Second / 2} {
		list := []*warmActor{{key: store.Key{Type: "cart", ID: by.String()}}}
		enqueues(t, list, &store.Flush{}, flusher(t, s))
		flusher(t, s)(commits(list))
		s.MistakeClock(by)
		e := list[0].enqueue()
		flush(t, s, &store.Flush{Enqueues: []*store.Enqueue{e}})
		now, err := s.Now(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if age := now.Sub(e.Message.EnqueuedAt); e.Outcome != store.Done || age < 0 || age > 10*time.Second {
			t.Errorf("mistaken by %v: %s, enqueued %v before now", by, e.Outcome, age)
		}
		list[0].turn, list[0].fence = e.Claimed.Turn, e.Claimed.Fence
		flusher(t, s)(commits(list))
	}
}

func TestMemoryIsBounded(t *testing.T) {
	s := openNew(t, asyncCommit)
	const most, each = 16_384, 1000
	for round := range most/each + 2 {
		list := make([]*warmActor, each)
		for i := range list {
			list[i] = &warmActor{key: store.Key{Type: "cart", ID: fmt.Sprint(round, i)}}
		}
		enqueues(t, list, &store.Flush{}, flusher(t, s)) // new ones are not known
		flusher(t, s)(commits(list))
	}
	if n := s.Remembered(); n != most {
		t.Errorf("%d instances are remembered", n)
	}
}

// failures are the errors that the server answers.
type failures struct {
	sent
	list []error
}

func (f *failures) TraceBatchQuery(_ context.Context, _ *pgx.Conn, d pgx.TraceBatchQueryData) {
	if d.Err != nil {
		f.list = append(f.list, d.Err)
	}
}

// A flush about an actor that another process has changed is made again without an error in the server's log.
func TestAChangedActorCausesNoErrorOnTheServer(t *testing.T) {
	cfg, err := pgxpool.ParseConfig(dsn(t, asyncCommit))
	if err != nil {
		t.Fatal(err)
	}
	seen := &failures{}
	cfg.MaxConns, cfg.ConnConfig.Tracer = 1, seen
	p, err := pgxpool.NewWithConfig(t.Context(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.Close)
	other := openNew(t, asyncCommit)
	s, err := postgres.New(t.Context(), p, postgres.Config{Schema: other.cfg.Schema, NoNotify: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	a := claimed(t, s, "a")
	flush(t, other, &store.Flush{Enqueues: []*store.Enqueue{messageTo("a")}})
	c := finishing(a)
	c.ClaimNext = true
	c.Effects = []store.Effect{{ID: newID(), Name: "charge", MaxAttempts: 1}}
	flush(t, s, &store.Flush{Commits: []*store.Commit{c}})
	if c.Outcome != store.Done || c.NextTurn == nil || c.NextTurn.Sequence != 2 {
		t.Errorf("the commit is %s and claims %+v, want the message of the other process", c.Outcome, c.NextTurn)
	}
	if len(seen.list) > 0 {
		t.Errorf("the server logs %v", seen.list)
	}
}

// Every statement that may follow the comparison does nothing if something has changed.
func TestWritesDependOnTheComparison(t *testing.T) {
	source, err := os.ReadFile("save.go")
	if err != nil {
		t.Fatal(err)
	}
	names := regexp.MustCompile(`declare\("(\w+)"\)`).FindAllStringSubmatch(string(source), -1)
	if len(names) < 10 {
		t.Fatalf("save.go has %d statements", len(names))
	}
	for _, name := range names {
		if !strings.Contains(postgres.Statements[name[1]], "current_setting('lockstep.changed', true) IS DISTINCT FROM 'yes'") {
			t.Errorf("%s writes although something has changed", name[1])
		}
	}
}

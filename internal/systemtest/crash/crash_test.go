//go:build unix

package crash

import (
	"cmp"
	"context"
	"database/sql"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/runtime"
)

const (
	durationVar = "LOCKSTEP_CRASH_DURATION" // for each database; 10 s if empty
	onVar       = "LOCKSTEP_CRASH_ON"       // names of databases; all three if empty
	longest     = 20 * time.Second          // of one round
)

// TestCrash kills and stops the workers of one database for a while, round after round.
func TestCrash(t *testing.T) {
	if testing.Short() {
		t.Skip("processes are killed for seconds")
	}
	left := 10 * time.Second
	if text := os.Getenv(durationVar); text != "" {
		d, err := time.ParseDuration(text)
		if err != nil {
			t.Fatalf("%s: %v", durationVar, err)
		}
		left = d
	}
	seed := seedtest.Seed(t)
	onEach(t, func(t *testing.T, d *database) {
		met := map[string]int{}
		for rest, seed := left, seed; rest > 0 && !t.Failed(); seed++ {
			lasts := min(rest, longest)
			rest -= lasts
			round(t, d, seed, met, func(ctx context.Context, t *testing.T, f *fleet) {
				ctx, cancel := context.WithTimeout(ctx, lasts)
				defer cancel()
				f.drive(ctx, 3)
				for ctx.Err() == nil && !t.Failed() {
					sleep(ctx, 1500*time.Millisecond)
					f.checkInvariants(t)
				}
			})
		}
		t.Logf("never reached: %q", missed(met))
	})
}

// TestCrashAtEveryPoint kills a worker, and stops one for longer than its lease, at every named point of the transaction
// map in turn, while others work on.
func TestCrashAtEveryPoint(t *testing.T) {
	if os.Getenv(durationVar) == "" {
		t.Skipf("it takes most of a minute on each database: set %s, as make crash does", durationVar)
	}
	seed := seedtest.Seed(t)
	onEach(t, func(t *testing.T, d *database) {
		left := &faultQueue{left: allFaults()}
		for seed := seed; len(left.left) > 0 && !t.Failed(); seed++ {
			round(t, d, seed, map[string]int{}, func(ctx context.Context, _ *testing.T, f *fleet) {
				ctx, cancel := context.WithTimeout(ctx, longest)
				defer cancel()
				f.injectEach(ctx, 4, left)
			})
		}
		for _, a := range left.missed {
			t.Errorf("no worker was %s", a)
		}
	})
}

// onEach runs a test on each selected database.
func onEach(t *testing.T, test func(t *testing.T, d *database)) {
	on := strings.Fields(cmp.Or(os.Getenv(onVar), "sqlite postgres mysql"))
	for i := range databases {
		if d := &databases[i]; slices.Contains(on, d.name) {
			t.Run(d.name, func(t *testing.T) { test(t, d) })
		}
	}
}

// missed returns the faults that never occurred.
func missed(met map[string]int) (all []string) {
	for _, a := range allFaults() {
		if met[a.String()] == 0 {
			all = append(all, a.String())
		}
	}
	return all
}

// disruption runs and kills the workers of a fleet.
type disruption func(ctx context.Context, t *testing.T, f *fleet)

// round calls playRound in a subtest, whose end drops the round's database and closes its connections. An hour has more rounds than a
// server allows connections.
func round(t *testing.T, d *database, seed uint64, met map[string]int, disrupt disruption) {
	skipped := true
	t.Run("LOCKSTEP_TEST_SEED="+strconv.FormatUint(seed, 10), func(t *testing.T) {
		defer func() { skipped = t.Skipped() }()
		playRound(t, d, seed, met, disrupt)
	})
	if skipped {
		t.Skip("its round was skipped")
	}
}

// playRound creates a fresh database, disrupts the workers on it, drains the remaining work and checks the result. It adds the faults
// that occurred to met.
func playRound(t *testing.T, d *database, seed uint64, met map[string]int, disrupt disruption) {
	folder, err := os.MkdirTemp(t.ArtifactDir(), "round")
	if err != nil {
		t.Fatal(err)
	}
	f := &fleet{d: d, address: d.empty(t, folder), folder: folder, seed: seed, met: map[string]int{}}
	db, err := d.open(t.Context(), f.address) // installs the schema
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var sampler sync.WaitGroup
	sampler.Go(func() { f.watchBank(ctx, t, db) })
	disrupt(ctx, t, f)
	cancel()
	f.running.Wait()
	sampler.Wait()
	if f.ended != nil {
		t.Fatal(f.ended)
	}
	f.checkInvariants(t)
	h, err := openHistory(filepath.Join(folder, "drain.history"))
	if err != nil {
		t.Fatal(err)
	}
	defer h.f.Close()
	var last []*runtime.Runtime
	for _, b := range builds {
		rt, err := runtime.Open(t.Context(), startRecorder{db, h}, config(d, b, folder))
		if err != nil {
			t.Fatal(err)
		}
		defer rt.Close()
		last = append(last, rt)
	}
	f.drain(t, last)
	f.checkRound(t)
	for what, n := range f.met {
		met[what] += n
	}
}

// watchBank samples until ctx ends how many payments are in progress. There must never be more than their queue allows.
func (f *fleet) watchBank(ctx context.Context, t *testing.T, db store.Store) {
	raw, err := f.d.raw(f.address)
	if err != nil {
		t.Error(err)
		return
	}
	defer raw.Close()
	for ; ctx.Err() == nil; sleep(ctx, 20*time.Millisecond) {
		leases, err := leasesOf(ctx, raw, bank.Name)
		now, clockErr := db.Now(ctx) // after the query, so that a lease that has expired meanwhile does not count
		if err != nil || clockErr != nil {
			continue // the database may be busy
		}
		inProgress := 0
		for _, until := range leases {
			if until > now.UnixMicro() {
				inProgress++
			}
		}
		if most := bank.Total.Concurrency; inProgress > most {
			t.Errorf("%d payments are in progress, the queue allows %d", inProgress, most)
		}
	}
}

// leasesOf reads until when the effects of a queue are claimed.
func leasesOf(ctx context.Context, db *sql.DB, queue string) (all []int64, err error) {
	tx, err := db.BeginTx(ctx, &sql.TxOptions{ReadOnly: true})
	if err != nil {
		return nil, err
	}
	defer tx.Rollback()
	return rows(ctx, tx, "SELECT due_at FROM lockstep_effects WHERE owner IS NOT NULL AND queue = '"+queue+"'", func(at *int64) []any { return []any{at} })
}

// checkInvariants checks what must hold at every moment.
func (f *fleet) checkInvariants(t *testing.T) {
	v, err := readView(context.WithoutCancel(t.Context()), f.d, f.address)
	if err != nil {
		t.Fatalf("read the database: %v", err)
	}
	for _, finding := range examine(v).list {
		t.Error(finding)
	}
}

// drain runs the last runtimes, which are not killed, until no work is left.
func (f *fleet) drain(t *testing.T, last []*runtime.Runtime) {
	var running sync.WaitGroup
	defer running.Wait()
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	for _, rt := range last {
		running.Go(func() {
			if err := rt.Run(ctx); err != nil {
				t.Errorf("run: %v", err)
			}
		})
	}
	for i := range tickerCount {
		name := "t" + strconv.Itoa(i)
		if _, err := silence.Tell(ctx, last[0], tickers.Ref(name), call{Call: "silence " + name}); err != nil {
			t.Fatalf("silence: %v", err)
		}
	}
	const timeout = time.Minute
	most := 0
	for limit := time.Now().Add(timeout); ; time.Sleep(100 * time.Millisecond) {
		v, err := readView(ctx, f.d, f.address)
		if err != nil {
			t.Fatalf("read the database: %v", err)
		}
		waiting, ended := len(v.Sends)+len(v.Effects)+len(v.Reminders), 0
		for _, i := range v.Instances {
			waiting += int(i.Next - i.Head)
			ended += int(i.Head)
		}
		if waiting == 0 {
			return
		}
		if ended > most { // there is progress, even if a busy machine makes it slow
			most, limit = ended, time.Now().Add(timeout)
		}
		if time.Now().After(limit) {
			t.Fatalf("no message ended for %v, and %d items still wait: %.4000v", timeout, waiting, v.waiting())
		}
	}
}

// checkRound checks the result of the round and logs its statistics.
func (f *fleet) checkRound(t *testing.T) {
	v, err := readView(t.Context(), f.d, f.address)
	if err != nil {
		t.Fatal(err)
	}
	e := evidence{view: v}
	if e.records, err = histories(f.folder); err != nil {
		t.Fatal(err)
	}
	if e.stamps, err = lines[stamped](filepath.Join(f.folder, stampsFile)); err != nil {
		t.Fatal(err)
	}
	kinds := map[string]int{}
	for _, r := range e.records {
		kinds[r.Kind]++
	}
	t.Logf("%d messages of %d actors, %d calls, %d turns ended, %d effects performed, %d claimed from the queue, and: %v",
		len(v.Messages), len(v.Instances), kinds[callLine], kinds[commitLine]+kinds[failureLine], len(e.stamps), kinds[startLine], f.happened())
	if kinds[commitLine] == 0 || len(e.stamps) == 0 || kinds[startLine] == 0 || len(f.met) == 0 {
		t.Error("too little happened to prove anything")
	}
	for _, finding := range judge(e) {
		t.Error(finding)
	}
}

func (f *fleet) happened() []string {
	var all []string
	for _, what := range slices.Sorted(maps.Keys(f.met)) {
		all = append(all, strconv.Itoa(f.met[what])+"× "+what)
	}
	return all
}

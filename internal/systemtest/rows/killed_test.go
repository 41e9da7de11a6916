package rows

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log"
	"math/rand/v2"
	"os"
	"os/exec"
	"path"
	"strconv"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/testing/processtest"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/web"
)

var withLedger = features{history: true, workflow: true, ledger: true}

// quickRecovery takes over the work of a killed process within seconds. A turn that is killed again and again must not wait for a minute.
var quickRecovery = runtime.Config{
	Lease: 3 * time.Second, Renew: 500 * time.Millisecond, Heartbeat: 300 * time.Millisecond, Stale: 3 * time.Second, Attempts: 100,
	Poll: 20 * time.Millisecond, PollIdle: 100 * time.Millisecond, Backoff: func(int) time.Duration { return 10 * time.Millisecond },
}

// work is a process that runs until it is killed. Unless its seed is 0, it also writes at random.
func work() {
	ctx := context.Background()
	p, err := openProgram(ctx, os.Args[1], os.Args[2], withLedger, quickRecovery)
	if err != nil {
		log.Fatal(err)
	}
	if seed, _ := strconv.ParseUint(os.Args[3], 10, 64); seed != 0 {
		go p.writeAtRandom(ctx, rand.New(rand.NewPCG(seed, 0)))
	}
	log.Fatal(p.rt.Run(ctx))
}

func (p *program) writeAtRandom(ctx context.Context, random *rand.Rand) {
	for {
		start := time.Now()
		team, kind, place := []string{"acme", "beta"}[random.IntN(2)], random.IntN(10), random.IntN(8) // few rows get most writes
		err := p.write(ctx, func(ctx context.Context, tx *sql.Tx) error { return p.writeOne(ctx, tx, team, kind, place) })
		_, isRefused := errors.AsType[*actors.Rejected](err)
		_, isGone := errors.AsType[*web.Error](err)
		if err != nil && !isRefused && !isGone {
			log.Print("a write has failed: ", err)
		}
		time.Sleep(3*time.Since(start) + time.Duration(random.IntN(20))*time.Millisecond) // a slow machine must have time for the turns too
	}
}

func (p *program) writeOne(ctx context.Context, tx *sql.Tx, team string, kind, place int) error {
	rows, from := p.invoices.AllIn(team), `SELECT id FROM invoices`
	switch kind {
	case 0:
		_, err := rows.Insert(ctx, tx, invoice{Title: "New", Status: []string{"paid", "unpaid"}[place%2]})
		return err
	case 1, 2:
		from, place = `SELECT row_id AS id FROM deleted_rows`, 0
	}
	found, err := table.ReadAll[invoice](ctx, tx, from+` WHERE team_id = $1 ORDER BY 1 LIMIT 1 OFFSET $2`, team, place)
	if err != nil || len(found) == 0 {
		return err
	}
	switch id := found[0].ID; kind {
	case 1, 2:
		_, err = rows.Restore(ctx, tx, []string{id})
	case 3, 4:
		_, err = rows.DeleteWithUndo(ctx, tx, []string{id})
	case 5:
		_, err = rows.Set(ctx, tx, []string{id}, `title = title || '.'`)
	default:
		err = rows.Update(ctx, tx, id, func(row *invoice) error {
			row.Status = map[string]string{"paid": "unpaid", "unpaid": "paid"}[row.Status]
			return nil
		})
	}
	return err
}

// fleet has two processes.
type fleet struct {
	*site
	workers [2]*exec.Cmd
	output  processtest.Output
}

func (f *fleet) kill(n int) {
	if worker := f.workers[n]; worker != nil {
		must(f.t, worker.Process.Kill())
		_ = worker.Wait() // reports the signal
	}
}

func (f *fleet) replace(n int, seed uint64) {
	f.kill(n)
	f.workers[n] = processtest.Command(f.address, f.folder, fmt.Sprint(seed))
	f.workers[n].Stderr = &f.output
	must(f.t, f.workers[n].Start())
}

// passDay moves the clock for each reminder, and so for the timers of runs and for the hourly job.
func (f *fleet) passDay() {
	f.waitUntil("the clock has moved", func() bool { // the statement can lose a deadlock
		_, err := f.db.ExecContext(f.t.Context(), `UPDATE lockstep_reminders SET next_at = next_at - $1, due_at = due_at - $1`, (24 * time.Hour).Microseconds())
		return err == nil
	})
}

func TestEachRowHasOneRunAndEachStepOneEffectWhileProcessesAreKilled(t *testing.T) {
	for _, database := range databases {
		t.Run(database, func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewPCG(seedtest.Seed(t), 0))
			f := &fleet{site: openSite(t, database, withLedger, quickRecovery)}
			t.Cleanup(func() {
				f.kill(0)
				f.kill(1)
				t.Log(f.output.String())
			})
			_, err := f.db.ExecContext(t.Context(), `
				INSERT INTO invoices (id, team_id, created, title, status, period) VALUES ('old', 'acme', 1, 'From before the deploy', 'unpaid', 1);
				INSERT INTO periods VALUES ('old')`)
			must(t, err)
			f.disturb(random, int(seedtest.Rounds(t, 4, 40)))

			f.replace(0, 0)
			f.replace(1, 0)
			f.waitUntil("all runs have ended", func() bool {
				if f.count(busyActors) > 0 {
					return false
				}
				hasEnded := f.count(unfinishedWork) == 0
				f.passDay()
				time.Sleep(200 * time.Millisecond)
				return hasEnded
			})
			f.checkLedger()
		})
	}
}

// keptIDs selects the invoices that may have an actor.
const keptIDs = `SELECT id FROM invoices UNION ALL SELECT row_id FROM deleted_rows`

const busyActors = `lockstep_instances WHERE actor_type = 'dunning' AND head_sequence < next_sequence`

// unfinishedWork is read with one statement, because a waiting start moves from a reminder to a message, and then to a run. Its last two
// parts wait for the job, which looks at the periods and the rows after the actors.
const unfinishedWork = `(SELECT 1 FROM ` + busyActors + `
	UNION ALL SELECT 1 FROM lockstep_instances WHERE actor_type = 'dunning' AND (history_id <> '' OR actor_id NOT IN (` + keptIDs + `))
	UNION ALL SELECT 1 FROM lockstep_reminders WHERE actor_type = 'dunning'
	UNION ALL SELECT 1 FROM row_runs WHERE row_id NOT IN (SELECT id FROM invoices)
	UNION ALL SELECT 1 FROM invoices WHERE id = 'old' AND status = 'unpaid' AND id NOT IN (SELECT row_id FROM row_runs)) work`

// disturb imports a file in each round, and kills a process at each state of that import. In the last round, it deletes the team beta.
func (f *fleet) disturb(random *rand.Rand, rounds int) {
	f.replace(0, random.Uint64()|1)
	f.replace(1, random.Uint64()|1)
	killSoon := func() {
		if random.IntN(2) == 0 {
			f.passDay()
		}
		time.Sleep(time.Duration(random.IntN(500)) * time.Millisecond)
		f.replace(random.IntN(2), random.Uint64()|1)
	}
	for round := range rounds {
		var address string
		f.waitUntil("a file is uploaded", func() bool { // while SQLite stays locked, a request gets status 503, and its user sends it again
			address = f.upload([]string{"beta", "acme"}[round%2], 20)
			return f.count(`csv_imports WHERE id = $1`, path.Base(address)) == 1
		})
		killSoon()
		f.waitUntil("the import is checked", func() bool { return f.isAt(address, "checked") })
		f.waitUntil("the import is confirmed", func() bool {
			f.press(address, "#import-confirm")
			return !f.isAt(address, "checked")
		})
		killSoon()
		f.waitUntil("the import is done", func() bool { return f.isAt(address, "done") })
	}
	f.waitUntil("the team is deleted", func() bool {
		return f.write(f.t.Context(), func(ctx context.Context, tx *sql.Tx) error { return f.engine.Purge(ctx, tx, "teams", "beta") }) == nil
	})
	killSoon()
	f.waitUntil("the team's rows are gone", func() bool { return f.count(`teams`) == 1 })
}

func (f *fleet) checkLedger() {
	const runs = `(SELECT invoice, run, min(period) AS period, count(*) AS steps, min(number) AS lowest FROM steps WHERE invoice <> '' GROUP BY invoice, run) r`
	for fault, rows := range map[string]string{
		"steps have taken effect twice": `(SELECT 1 FROM steps GROUP BY run, number HAVING count(*) > 1) twice`,
		"invoices differ from their steps": `invoices i
			WHERE reminders <> (SELECT count(*) FROM steps WHERE invoice = i.id AND number >= 0)`,
		"unpaid invoices have not had exactly one whole run in their last period": fmt.Sprintf(`invoices i
			WHERE status = 'unpaid' AND 1 <> (SELECT count(*) FROM %s WHERE r.invoice = i.id AND r.period = i.period AND lowest = 0 AND steps = %d)`, runs, stepsPerRun),
		"runs have made steps in two periods": `(SELECT 1 FROM steps WHERE number >= 0 GROUP BY run HAVING min(period) < max(period)) runs`,
		"periods have had two runs":           `(SELECT 1 FROM steps WHERE number >= 0 GROUP BY invoice, period HAVING count(DISTINCT run) > 1) periods`,
		"paid invoices have a period":         `row_runs WHERE row_id NOT IN (SELECT id FROM invoices WHERE status = 'unpaid')`,
		"runs have neither completed nor compensated": fmt.Sprintf(
			`(SELECT 1 FROM steps GROUP BY run HAVING min(number) >= 0 AND count(*) < %d) unfinished`, stepsPerRun),
		"actors have outlived their team": `lockstep_instances WHERE actor_type = 'dunning' AND actor_id NOT IN (` + keptIDs + `)`,
		"messages were given up":          `lockstep_dead_letters`,
	} {
		if count := f.count(rows); count > 0 {
			f.t.Errorf("%d %s", count, fault)
		}
	}
	all, cancelled := f.count(`(SELECT DISTINCT run FROM steps) runs`), f.count(`steps WHERE number < 0`)
	f.t.Logf("%d runs, of which %d were cancelled, in %d periods, with %d restores", all, cancelled, f.count(`periods`), f.count(`row_history WHERE kind = 'restore'`))
	if cancelled == 0 || cancelled == all {
		f.t.Errorf("%d of %d runs were cancelled, so the test has not tried both ends", cancelled, all)
	}
}

package runtime_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
)

// The model has two programs, which repeat the same job. They have a calendar in common, and the inputs of one only lack a field of the other's. It
// shares no code with the runtime: it computes occurrences by arithmetic, and walks through time in steps.

const modelStep = 10 * time.Minute // all occurrences are multiples of it

// modelCalendar has an occurrence at each multiple of every, plus offset.
type modelCalendar struct {
	cron          string
	every, offset time.Duration
}

func (c modelCalendar) after(t time.Time) time.Time {
	return t.Add(-c.offset).Truncate(c.every).Add(c.every + c.offset)
}

type modelBuild struct {
	modelCalendar
	input     string
	processes []*process
	deployed  bool
	missed    time.Time // the latest occurrence without a job, while the build is down
	excused   time.Time // an occurrence that closely follows a job of another build
}

type modelProgram struct {
	builds      []*modelBuild
	lastStopped *modelBuild
	jobs        []string // that are expected
}

func newModelProgram(inputs []string, calendars ...modelCalendar) *modelProgram {
	p := &modelProgram{}
	for _, input := range inputs {
		for _, c := range calendars {
			p.builds = append(p.builds, &modelBuild{modelCalendar: c, input: input})
		}
	}
	return p
}

func (p *modelProgram) running() []*modelBuild {
	return slices.DeleteFunc(slices.Clone(p.builds), func(b *modelBuild) bool { return len(b.processes) == 0 })
}

func (p *modelProgram) expect(at time.Time, input string) {
	p.jobs = append(p.jobs, describeJob(at, input))
	for _, b := range p.builds {
		b.missed = time.Time{}
		if next := b.after(at); len(b.processes) == 0 && next.Sub(at) < b.every/2 {
			b.excused = next
		}
	}
}

// reach lets the clock reach a multiple of modelStep.
func (p *modelProgram) reach(now time.Time) {
	input := ""
	for _, b := range p.builds {
		switch {
		case !b.deployed || !b.after(now.Add(-modelStep)).Equal(now) || b.excused.Equal(now):
		case len(b.processes) == 0:
			b.missed = now
		case len(b.input) > len(input):
			input = b.input
		}
	}
	if input != "" {
		p.expect(now, input)
	}
}

// start adds a process of a build, and reports whether that has to catch up.
func (p *modelProgram) start(b *modelBuild, started *process) bool {
	missed := b.missed
	if last := p.lastStopped; last != nil && len(p.running()) == 0 && last.missed.After(missed) {
		missed = last.missed
	}
	b.processes, b.deployed, b.excused = append(b.processes, started), true, time.Time{}
	if !missed.IsZero() {
		p.expect(missed, b.input)
	}
	return !missed.IsZero()
}

func TestJ5_RandomDeploysRollbacksAndDowntimesMatchAModel(t *testing.T) {
	seed, rounds := seedtest.Seed(t), uint64(1)
	if os.Getenv("LOCKSTEP_TEST_FULL") == "1" {
		rounds = 30
	}
	for round := range rounds {
		t.Run(fmt.Sprint(seed+round), func(t *testing.T) {
			inTimeOn(t, inSQLite, func(t *testing.T) { deployAtRandom(t, rand.New(rand.NewPCG(seed+round, 0))) })
		})
	}
}

func deployAtRandom(t *testing.T, random *rand.Rand) {
	const minute, hour = time.Minute, time.Hour
	programs := []*modelProgram{
		newModelProgram([]string{inputEU, inputEUFull},
			modelCalendar{"0 * * * *", hour, 0}, modelCalendar{"20 * * * *", hour, 20 * minute}, modelCalendar{"40 */2 * * *", 2 * hour, 40 * minute}),
		newModelProgram([]string{`{}`, `{"full":true}`},
			modelCalendar{"20 * * * *", hour, 20 * minute}, modelCalendar{"*/20 * * * *", 20 * minute, 0}, modelCalendar{"0,30 * * * *", 30 * minute, 0}),
	}
	d := &deploys{t: t, db: rewrittenRegistry{Store: openStore(t)}}
	var web *process // a program without jobs
	var history []string
	var starts, returns, catchUps int
	now := time.Now().UTC()
	pass(modelStep / 2)
	for range 150 {
		for n, p := range programs {
			switch running := p.running(); {
			case random.IntN(5) < 2*len(running):
				b := running[random.IntN(len(running))]
				history = append(history, describeJob(time.Now(), "stop "+b.cron+" "+b.input))
				d.stop(b.processes[0])
				b.processes, p.lastStopped = b.processes[1:], b
			case random.IntN(3) == 0:
				b := p.builds[random.IntN(len(p.builds))]
				history = append(history, describeJob(time.Now(), "start "+b.cron+" "+b.input))
				if starts++; b.deployed {
					returns++
				}
				if p.start(b, d.deployAs(fmt.Sprint("worker", n), repeat{b.cron, b.input})) {
					catchUps++
				}
			}
		}
		switch {
		case random.IntN(10) > 0:
		case web == nil:
			web = start(t, d.db, rarePolling(config()))
		default:
			d.stop(web)
			web = nil
		}
		now = now.Add(modelStep)
		pass(time.Until(now.Add(modelStep / 2)))
		var want []string
		for _, p := range programs {
			p.reach(now)
			want = append(want, p.jobs...)
		}
		slices.Sort(want)
		got := slices.Sorted(slices.Values(d.ran.all()))
		if !slices.Equal(got, want) || len(slices.Compact(slices.Clone(got))) < len(got) {
			t.Fatalf("jobs until %v:\n%v\nwant, each once:\n%v\nafter:\n%v", now, got, want, history)
		}
	}
	t.Logf("%d starts, %d of earlier builds; %d jobs, %d for missed occurrences", starts, returns, len(d.ran.all()), catchUps)
}

package benchtest

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
)

// journey is the actor of the benchmark of workflows.
type journey struct {
	Legs int `json:"legs"`
}

var (
	journeys = actors.Define("journey", func() journey { return journey{} })
	travel   = actors.Workflow[int, actors.None](journeys, "travel") // its input is the number of steps
	leg      = actors.Effect[int, int](journeys, "leg")
	tour     = actors.Workflow[int, actors.None](journeys, "tour")   // its input is the number of journeys with one step that it calls at once
	settle   = actors.Workflow[int, actors.None](journeys, "settle") // like travel, but then it waits forever
	legs     = actors.Message[actors.None, int](journeys, "legs")
)

func init() {
	travel.Handle((*journey).travel)
	travel.AllowRerunAfter(actors.RunCompleted)
	tour.Handle(func(_ *journey, run *actors.Run[journey], n int) (actors.None, error) {
		var children []actors.Ref[journey]
		for i := range n {
			children = append(children, journeys.Ref(fmt.Sprint("child ", i)))
		}
		_, err := actors.Parallel(run, n, children, func(run *actors.Run[journey], child actors.Ref[journey]) (actors.None, error) {
			return travel.Call(run, child, 1)
		})
		return actors.None{}, err
	})
	tour.AllowRerunAfter(actors.RunCompleted)
	settle.Handle(func(j *journey, run *actors.Run[journey], steps int) (actors.None, error) {
		if _, err := j.travel(run, steps); err != nil {
			return actors.None{}, err
		}
		return actors.None{}, run.Await("never", func() bool { return false })
	})
	legs.Handle(func(j *journey, _ *actors.Turn[journey], _ actors.None) (int, error) { return j.Legs, nil })
}

func (j *journey) travel(run *actors.Run[journey], steps int) (actors.None, error) {
	for n := range steps {
		if _, err := leg.Call(run, n); err != nil {
			return actors.None{}, err
		}
		j.Legs++
	}
	return actors.None{}, nil
}

// workflow executes n runs of a workflow at once, whose steps follow each other.
func workflow(b *testing.B, d Database, n int) {
	besideAsk(b, d, n, func(run *runtime.Runtime, each int) {
		var runs sync.WaitGroup
		for c := range n {
			runs.Go(func() {
				ref := journeys.Ref(fmt.Sprint(c))
				_, err := travel.Ask(b.Context(), run, ref, each)
				if err == nil {
					_, err = travel.Result(b.Context(), run, ref)
				}
				if err != nil {
					b.Error(err)
				}
			})
		}
		runs.Wait()
	})
}

// besideChildren measures Ask of 16 callers while a workflow calls n others at once, and then as many calls without them.
func besideChildren(b *testing.B, d Database, n int) {
	const askers, each = 16, 20
	run, _ := running(b, d)
	warm(b, run, askers)
	ask := func(c, _ int) error { return askBump(b, run, c) }
	var took time.Duration
	var p50, p99 []float64 // of each round, in relation to the calls without children
	for b.Loop() {
		var beside, alone lap
		ended := make(chan struct{})
		begun := time.Now()
		go func() {
			defer close(ended)
			long, cancel := context.WithTimeout(b.Context(), time.Minute)
			defer cancel()
			_, err := tour.Ask(long, run, journeys.Ref("tour"), n)
			if err == nil {
				_, err = tour.Result(long, run, journeys.Ref("tour"))
			}
			if err != nil {
				b.Error(err)
			}
			took += time.Since(begun)
		}()
		for done := false; !done; {
			beside.run(b, askers, askers*each, ask)
			select {
			case <-ended:
				done = true
			default:
			}
		}
		alone.run(b, askers, beside.calls, ask)
		if b.Failed() {
			return
		}
		p50 = append(p50, float64(beside.percentile(50))/float64(alone.percentile(50)))
		p99 = append(p99, float64(beside.percentile(99))/float64(alone.percentile(99)))
	}
	slices.Sort(p50)
	slices.Sort(p99)
	b.ReportMetric(float64(n*len(p99))/took.Seconds(), "children/s")
	b.ReportMetric(p50[len(p50)/2], "of-p50-alone")
	b.ReportMetric(p99[len(p99)/2], "of-p99-alone")
}

// replay reads and replays a run with a history of so many turns. The replays alternate with calls of Ask.
func replay(b *testing.B, d Database, turns int) {
	rt, _ := running(b, d)
	warm(b, rt, 1)
	ref, steps := journeys.Ref("long"), turns-1
	_, err := settle.Ask(b.Context(), rt, ref, steps)
	for done := 0; err == nil && done < steps; {
		done, err = legs.Ask(b.Context(), rt, ref, actors.None{})
	}
	if err != nil {
		b.Fatal(err)
	}
	var replays, asks lap
	for b.Loop() {
		replays.run(b, 1, 1, func(int, int) error {
			check, err := rt.Admin().CheckRun(b.Context(), actors.Address{Type: "journey", ID: "long"})
			if err == nil && check != (runtime.RunCheck{Found: true}) {
				err = fmt.Errorf("the run was not replayed: %+v", check)
			}
			return err
		})
		asks.run(b, 1, 20, func(int, int) error { return askBump(b, rt, 0) })
	}
	if b.Failed() {
		return
	}
	b.ReportMetric(float64(replays.percentile(50).Microseconds()), "p50-µs")
	b.ReportMetric(float64(replays.percentile(50))/float64(asks.percentile(50)), "of-ask-latency")
}

// stepBacklog completes a backlog of steps. It alternates with a backlog of as many messages.
func stepBacklog(b *testing.B, d Database) {
	var steps, turns time.Duration
	for b.Loop() {
		took, _ := drainMessages(b, d)
		turns += took
		steps += drainSteps(b, d)
	}
	rate := float64(b.N*backlogSize) / steps.Seconds()
	b.ReportMetric(rate, "effects/s")
	b.ReportMetric(rate/(float64(b.N*backlogTurns)/turns.Seconds()), "of-backlog")
}

// drainSteps stores the start of a run for each actor of a backlog, starts the workers, and returns the time until all runs have ended.
func drainSteps(b *testing.B, d Database) time.Duration {
	ctx, cancel := context.WithTimeout(b.Context(), 3*time.Minute)
	defer cancel()
	rt, _ := open(b, d)
	var starts []actors.Delivery[journey, int]
	for a := range backlogActors {
		starts = append(starts, actors.Delivery[journey, int]{To: journeys.Ref(fmt.Sprint(a)), In: backlogSize / backlogActors})
	}
	stored, err := travel.TellMany(ctx, rt, starts)
	if err != nil {
		b.Fatal(err)
	}
	begun := time.Now()
	stop := start(b, rt)
	defer stop()
	for a, s := range slices.Backward(stored) { // the last run first, so that few others are read before their end
		if _, err := travel.Wait(ctx, rt, s.Message); err != nil {
			b.Fatal(err)
		}
		if _, err := travel.Result(ctx, rt, starts[a].To); err != nil {
			b.Fatal(err)
		}
	}
	return time.Since(begun)
}

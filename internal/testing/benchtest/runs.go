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

// tourPlan is the input of a workflow that calls others.
type tourPlan struct {
	Children int  `json:"children"`
	Gated    bool `json:"gated"` // their step waits for openGates
}

var (
	journeys = actors.Define("journey", func() journey { return journey{} })
	travel   = actors.Workflow[int, actors.None](journeys, "travel") // its input is the number of steps
	leg      = actors.Effect[int, int](journeys, "leg")
	tour     = actors.Workflow[tourPlan, actors.None](journeys, "tour") // calls many visits at once
	visit    = actors.Workflow[bool, actors.None](journeys, "visit")    // has one step
	gate     = actors.Effect[bool, actors.None](journeys, "gate")       // waits for openGates if its input is true
	scatter  = actors.Workflow[int, []int](journeys, "scatter")         // its input is the number of steps that it begins at once
	settle   = actors.Workflow[int, actors.None](journeys, "settle")    // like travel, but then it waits forever
	legs     = actors.Message[actors.None, int](journeys, "legs")
)

func init() {
	travel.Handle((*journey).travel)
	travel.AllowRerunAfter(actors.RunCompleted)
	tour.Handle(func(_ *journey, run *actors.Run[journey], plan tourPlan) (actors.None, error) {
		var children []actors.Ref[journey]
		for i := range plan.Children {
			children = append(children, journeys.Ref(fmt.Sprint("child ", i)))
		}
		_, err := actors.Parallel(run, len(children), children, func(run *actors.Run[journey], child actors.Ref[journey]) (actors.None, error) {
			return visit.Call(run, child, plan.Gated)
		})
		return actors.None{}, err
	})
	tour.AllowRerunAfter(actors.RunCompleted)
	visit.Handle(func(_ *journey, run *actors.Run[journey], gated bool) (actors.None, error) {
		return gate.Call(run, gated)
	})
	visit.AllowRerunAfter(actors.RunCompleted)
	scatter.Handle(func(_ *journey, run *actors.Run[journey], n int) ([]int, error) {
		return actors.Parallel(run, n, make([]int, n), func(run *actors.Run[journey], in int) (int, error) { return leg.Call(run, in) })
	})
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

// besideChildren measures Ask of 16 callers until a workflow has the results of n others, and then as many calls without them. The time
// begins with the start of the workflow. With gated, it begins when all children wait, which then end within a second.
func besideChildren(b *testing.B, d Database, n int, gated bool) {
	const askers, each = 16, 20
	run, _ := running(b, d)
	warm(b, run, askers)
	ask := func(c, _ int) error { return askBump(b, run, c) }
	var took time.Duration
	var p50, p99 []float64 // of each round, in relation to the calls without children
	for b.Loop() {
		var beside, alone lap
		ended, parent := make(chan struct{}), journeys.Ref("tour")
		started, err := tour.Tell(b.Context(), run, parent, tourPlan{n, gated})
		if err != nil {
			b.Fatal(err)
		}
		if gated {
			openGates(n, time.Second)
		}
		begun := time.Now()
		go func() {
			defer close(ended)
			long, cancel := context.WithTimeout(b.Context(), 3*time.Minute)
			defer cancel()
			_, err := tour.Wait(long, run, started)
			if err == nil {
				_, err = tour.Result(long, run, parent)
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

// closedGates receives a channel from each step that waits. The step ends when that channel is closed.
var closedGates = make(chan chan struct{})

func passGate(_ context.Context, c actors.EffectCall[bool]) (actors.None, error) {
	if c.In {
		opened := make(chan struct{})
		closedGates <- opened
		<-opened
	}
	return actors.None{}, nil
}

// openGates returns when n steps wait. They end one after the other within d.
func openGates(n int, d time.Duration) {
	gates := make([]chan struct{}, n)
	for i := range gates {
		gates[i] = <-closedGates
	}
	for i, g := range gates {
		time.AfterFunc(time.Duration(i)*d/time.Duration(n), func() { close(g) })
	}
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

// drainSteps starts runs whose steps form a backlog, starts the workers, and returns the time until all runs have ended.
func drainSteps(b *testing.B, d Database) time.Duration {
	ctx, cancel := context.WithTimeout(b.Context(), 3*time.Minute)
	defer cancel()
	rt, _ := open(b, d)
	new(lap).run(b, 64, backlogActors, func(_, i int) error {
		_, err := scatter.Ask(ctx, rt, journeys.Ref(fmt.Sprint(i)), backlogSize/backlogActors)
		return err
	})
	begun := time.Now()
	stop := start(b, rt)
	defer stop()
	new(lap).run(b, 16, backlogActors, func(_, i int) error {
		_, err := scatter.Result(ctx, rt, journeys.Ref(fmt.Sprint(i)))
		return err
	})
	return time.Since(begun)
}

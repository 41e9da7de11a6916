package runtime_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

// seats are reserved by workflows of other actors.
type seats struct {
	Free  int  `json:"free"`
	Ready bool `json:"ready"`
}

// trips is one build's definition of the types trip and flight. A trip's workflow calls the operation of a flight that its input names.
type trips struct {
	*actors.Type[purchase]
	flights *actors.Type[seats]
	book    *actors.WorkflowType[purchase, string, string]
	cancel  *actors.BareType[purchase]
	reserve *actors.MessageType[seats, int, int]
	ready   *actors.BareType[seats]
	board   *actors.WorkflowType[seats, string, string]
}

func defineTrips() *trips {
	typ, flights := actors.Define("trip", func() purchase { return purchase{} }), actors.Define("flight", func() seats { return seats{Free: 3} })
	o := &trips{
		Type: typ, flights: flights, book: actors.Workflow[string, string](typ, "book"), cancel: actors.Bare(typ, "cancel"),
		reserve: actors.Message[int, int](flights, "reserve"), ready: actors.Bare(flights, "ready"), board: actors.Workflow[string, string](flights, "board"),
	}
	o.cancel.Handle(func(_ *purchase, t *actors.Turn[purchase]) error {
		o.book.CancelRun(t, "the customer asked for it")
		return nil
	})
	o.reserve.Handle(func(s *seats, _ *actors.Turn[seats], n int) (int, error) {
		if n > s.Free {
			return 0, actors.RejectWith("full", "Too few seats.", s.Free)
		}
		if n < 0 {
			return 0, actors.Permanent(errors.New("a negative number of seats"))
		}
		s.Free -= n
		return s.Free, nil
	})
	o.ready.Handle(func(s *seats, _ *actors.Turn[seats]) error {
		s.Ready = true
		return nil
	})
	o.board.Handle(func(s *seats, run *actors.Run[seats], passenger string) (string, error) {
		if passenger == "" {
			return "", actors.Reject("no_name", "Who boards?")
		}
		if passenger == "first" {
			return "boarded at once", nil
		}
		err := run.Await("ready", func() bool { return s.Ready })
		return passenger + " boarded", err
	})
	o.book.Handle(func(s *purchase, run *actors.Run[purchase], what string) (string, error) {
		run.OnFailure(func(cause error) error {
			s.Status = cause.Error()
			return nil
		})
		s.Status = what
		var n int
		if _, err := fmt.Sscanf(what, "reserve %d", &n); err == nil {
			left, err := o.reserve.Call(run, o.flights.Ref("f"), n)
			return fmt.Sprint(left, " left"), err
		}
		if what == "reserve and board" {
			results, err := actors.Parallel(run, 2, []int{1, 1}, func(run *actors.Run[purchase], n int) (int, error) {
				return o.reserve.Call(run, o.flights.Ref("f"), n)
			})
			if err != nil {
				return "", err
			}
			boarded, err := o.board.Call(run, o.flights.Ref("f"), "first")
			return fmt.Sprint(results, " left, ", boarded), err
		}
		return o.board.Call(run, o.flights.Ref("f"), what)
	})
	return o
}

// begin starts the workflow of a trip.
func (o *trips) begin(t *testing.T, p *process, id, what string) {
	t.Helper()
	if _, err := o.book.Ask(t.Context(), p.Runtime, o.Ref(id), what); err != nil {
		t.Fatal(err)
	}
}

func (o *trips) expectResult(t *testing.T, p *process, id, want string) {
	t.Helper()
	got, err := o.book.Result(t.Context(), p.Runtime, o.Ref(id))
	if err != nil || got != want {
		t.Errorf("trip %s ended with %q, %v; want %q", id, got, err, want)
	}
}

// expectStatus waits for the text of the error with which a trip ended.
func (o *trips) expectStatus(t *testing.T, p *process, id, want string) {
	t.Helper()
	eventually(t, "trip "+id+": "+want, func() bool {
		s, err := o.Ref(id).Snapshot(t.Context(), p.Runtime)
		return err == nil && s.Status == want
	})
}

// F14: a workflow gets the result or the error of each message that it sends to another actor with Call, and of each workflow.
func TestF14_WorkflowCallsAnotherActor(t *testing.T) {
	onEach(t, func(t *testing.T) {
		db := openStore(t)
		for name, idle := range map[string]time.Duration{"kept": 0, "dropped": -1} {
			o := defineTrips()
			cfg := patient(o, o.flights)
			cfg.Idle = idle
			p := start(t, db, cfg)
			if _, err := o.flights.Ref("f").Destroy(t.Context(), p.Runtime); err != nil {
				t.Fatal(err)
			}
			o.begin(t, p, name+" both", "reserve and board")
			o.expectResult(t, p, name+" both", "[2 1] left, boarded at once")
			o.begin(t, p, name+" rejected", "reserve 5")
			_, err := o.book.Result(t.Context(), p.Runtime, o.Ref(name+" rejected"))
			if r := as[*actors.Rejected](t, err); r.Code != "full" || string(r.Details) != "1" {
				t.Errorf("a rejected call ended the run with %v, details %s", err, r.Details)
			}
			o.begin(t, p, name+" failed", "reserve -1")
			o.expectStatus(t, p, name+" failed", "step reserve flight/f failed")
			if err := errors.Join(p.end(), p.Close()); err != nil {
				t.Fatal(err)
			}
		}
	})
}

// F23: a cancelled run cancels the workflow that it has called, and waits for its end.
func TestF23_CancelledRunCancelsTheWorkflowThatItCalled(t *testing.T) {
	db := openStore(t)
	o := defineTrips()
	p := start(t, db, patient(o, o.flights))
	o.begin(t, p, "a", "Ada")
	eventually(t, "the flight waits", func() bool {
		_, err := o.board.Result(shortly(t), p.Runtime, o.flights.Ref("f"))
		_, running := errors.AsType[*actors.AskTimeout](err) // not a deadline that has passed before the run was read
		return running
	})
	o.begin(t, p, "b", "Bob") // the flight has a run already
	o.expectStatus(t, p, "b", "workflow_exists: The actor has an unfinished run.")
	if err := o.cancel.Ask(t.Context(), p.Runtime, o.Ref("a")); err != nil {
		t.Fatal(err)
	}
	_, err := o.book.Result(t.Context(), p.Runtime, o.Ref("a"))
	expectIs(t, "the run that called", err, actors.ErrCancelled)
	_, err = o.board.Result(t.Context(), p.Runtime, o.flights.Ref("f"))
	expectIs(t, "the run that was called", err, actors.ErrCancelled)
}

// F24: a run that waits for an actor that is destroyed gets an error.
func TestF24_DestroyedActorAnswersItsCallers(t *testing.T) {
	db := openStore(t)
	o := defineTrips()
	p := start(t, db, patient(o, o.flights))
	o.begin(t, p, "a", "Ada")
	eventually(t, "the flight waits", func() bool {
		_, err := o.board.Result(shortly(t), p.Runtime, o.flights.Ref("f"))
		_, running := errors.AsType[*actors.AskTimeout](err) // not a deadline that has passed before the run was read
		return running
	})
	if _, err := o.flights.Ref("f").Destroy(t.Context(), p.Runtime); err != nil {
		t.Fatal(err)
	}
	o.expectStatus(t, p, "a", actors.ErrActorDestroyed.Error())
}

// shortly returns a context that ends soon.
func shortly(t *testing.T) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Millisecond)
	t.Cleanup(cancel)
	return ctx
}

// F15: two workflows can call each other's actors at the same time.
func TestF15_CallsBlockNeitherActor(t *testing.T) {
	typ := actors.Define("player", func() purchase { return purchase{} })
	play := actors.Workflow[string, string](typ, "play")
	name := actors.Message[actors.None, string](typ, "name")
	name.Handle(func(_ *purchase, t *actors.Turn[purchase], _ actors.None) (string, error) { return t.ID(), nil })
	play.Handle(func(_ *purchase, run *actors.Run[purchase], opponent string) (string, error) {
		other, err := name.Call(run, typ.Ref(opponent), actors.None{})
		self, selfErr := name.Call(run, run.Self(), actors.None{})
		return self + " against " + other, errors.Join(err, selfErr)
	})
	p := start(t, openStore(t), patient(typ))
	for _, pair := range [][2]string{{"a", "b"}, {"b", "a"}} {
		if _, err := play.Tell(t.Context(), p.Runtime, typ.Ref(pair[0]), pair[1]); err != nil {
			t.Fatal(err)
		}
	}
	for _, pair := range [][2]string{{"a", "b"}, {"b", "a"}} {
		eventually(t, pair[0]+" has played", func() bool {
			got, err := play.Result(t.Context(), p.Runtime, typ.Ref(pair[0]))
			return err == nil && got == pair[0]+" against "+pair[1]
		})
	}
}

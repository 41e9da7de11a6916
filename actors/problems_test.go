package actors_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/document"
)

type signUp struct {
	Name string `json:"name"`
	Age  int    `json:"age"`
}

func (in signUp) Validate(p *actors.Problems) {
	p.Check("name", in.Name != "", "no_name", "Enter your name.")
	p.Check("name", len(in.Name) >= 3, "name_short", "Enter at least 3 letters.")
	p.Check("age", in.Age >= 18, "too_young", "Members are adults.")
}

func ExampleValidator() {
	err := actors.Validate(signUp{Age: 7}) // Ask, Tell and the handlers of forms call it
	if rejected, ok := errors.AsType[*actors.Rejected](err); ok {
		for _, p := range rejected.Problems() {
			fmt.Printf("%s: %s\n", p.Field, p.Message)
		}
	}
	// Output:
	// name: Enter your name.
	// age: Members are adults.
}

type byPointer struct{ Name string }

func (in *byPointer) Validate(p *actors.Problems) {
	p.Check("Name", in.Name != "", "no_name", "Enter your name.")
}

func TestS11_ValidateGuardsCallsFromGo(t *testing.T) {
	clubs := actors.Define("club", func() struct{} { return struct{}{} })
	join, ref, ctx := actors.Message[signUp, int](clubs, "join"), clubs.Ref("c"), t.Context()
	var client actors.Client // nil: a call that reaches it panics
	_, asked := join.Ask(ctx, client, ref, signUp{})
	_, told := join.Tell(ctx, client, ref, signUp{})
	_, toldInTx := join.TellTx(ctx, client, nil, ref, signUp{})
	for i, err := range []error{asked, told, toldInTx, actors.Validate(&signUp{}), actors.Validate(byPointer{}), actors.Validate(&byPointer{})} {
		if r, ok := errors.AsType[*actors.Rejected](err); !ok || r.Problems()[0].Code != "no_name" {
			t.Errorf("call %d: %v", i, err)
		}
	}
	if err := errors.Join(actors.Validate(signUp{"Ada", 36}), actors.Validate[*signUp](nil), actors.Validate(7)); err != nil {
		t.Error(err)
	}
}

func TestProblemsAreLimitedAndStorable(t *testing.T) {
	var p actors.Problems
	for i := range 1000 {
		p.Add(fmt.Sprint("f", i), "bad", strings.Repeat("\x00\xff€", 1000))
	}
	r, _ := errors.AsType[*actors.Rejected](p.Err())
	if _, err := document.Encode("rejection", r, 128<<10); err != nil || len(r.Problems()) != 100 {
		t.Errorf("%d problems: %v", len(r.Problems()), err)
	}
}

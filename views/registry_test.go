package views

import (
	"context"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/viewserver"
)

type thing struct {
	N int `json:"n"`
}

func nothing(int) templ.Component { return templ.NopComponent }

func TestRendererReportsAllMistakesInComponents(t *testing.T) {
	before := registered
	registered = &registry{}
	t.Cleanup(func() { registered = before })
	one := actors.Define("one", func() thing { return thing{} })
	two := actors.Define("two", func() thing { return thing{} })
	n := actors.Shared(one, "n", func(s thing) int { return s.N })
	m := actors.Shared(two, "m", func(s thing) int { return s.N })

	Component1("fine", n, nothing)
	if err := viewserver.Views.Check(); err != nil {
		t.Fatalf("no mistake yet: %v", err)
	}
	Component1("twice", n, nothing)
	Component1("twice", n, nothing)
	Component1("twice", m, nothing) // of another type, which is allowed
	Component2("mixed", n, m, func(int, int) templ.Component { return nil })
	Component1("no good", n, nothing)
	Component1("both", n, nothing).PerViewer().By(func(context.Context) string { return "" })
	Component1("no_function", n, nothing).By(nil)
	Component1("no_observable", actors.Observed[thing, int](nil), nothing)
	_, err := viewserver.Views.NewRenderer(viewserver.Page{})
	if err == nil {
		t.Fatal("no mistake was found")
	}
	for _, want := range []string{
		`one: two components are named "twice"`, `component "mixed" observes a one and a two`,
		`one: component "no good": its name must be a letter`, `component "both": PerViewer or By is called twice`,
		`component "no_function": By needs a function`, `component "no_observable": its observable 1 is nil`,
	} {
		if !strings.Contains(err.Error(), want) {
			t.Errorf("the report lacks %q:\n%v", want, err)
		}
	}
	if got := len(strings.Split(err.Error(), "\n")); got != 6 {
		t.Errorf("%d mistakes are reported, want 6:\n%v", got, err)
	}
}

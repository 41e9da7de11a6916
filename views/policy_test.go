package views_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/views"
	. "github.com/lockstep-go/lockstep/views/testdata/fixture"
)

func TestPolicyDecidesAboutEveryComponentAndValue(t *testing.T) {
	s := carts("a", Cart{Lines: map[string]int{"mug": 1}, Note: "secret"})
	everything := []templ.Component{views.Value(NoteText), Notes, Greeting, Staff, Line.Each("mug", LineParams{SKU: "mug"}), Chart, views.Value(NoteText), Notes}
	names := []string{"note_text", "notes", "greeting", "staff", "line", "chart"}
	text := render(t, s, Viewer{Role: "clerk"}, cart("a", everything...))
	if !slices.Equal(s.asked, names) {
		t.Errorf("the policy was asked about %q, want %q, once each", s.asked, names)
	}
	if strings.Contains(text, "></template>") {
		t.Errorf("a component that is allowed is missing: %s", text)
	}
	want := tokenOf(t, text, 0).Targets
	for _, name := range names {
		s.denied = []string{name}
		text := render(t, s, Viewer{Role: "clerk"}, cart("a", everything...))
		refused := slices.IndexFunc(want, func(t wire.Target) bool { return strings.TrimPrefix(t.Component, "=") == name })
		empty := wire.Empty(want[refused].Name(actors.Address{Type: "cart", ID: "a"}))
		if n := strings.Count(text, empty); n == 0 || n != strings.Count(text, "></template>") {
			t.Errorf("%s is refused, and the page is %s", name, text)
		}
		if got := tokenOf(t, text, 0).Targets; len(got) != len(want) {
			t.Errorf("%s is refused, and the token has %d targets, want %d", name, len(got), len(want))
		}
	}
}

// Viewers share the HTML of a box, so it cannot leave out what one of them may not see.
func TestSharedComponentIsHiddenIfItContainsSomethingRefused(t *testing.T) {
	s := carts("a", Cart{Note: "secret"})
	s.denied = []string{"note_text"}
	text := render(t, s, Viewer{}, cart("a", templ.Raw("<h1></h1>"), Box, views.Value(Count)))
	if strings.Contains(text, "secret") || !strings.Contains(text, "></template>") {
		t.Errorf("the page shows a value that the policy refuses: %s", text)
	}
	var components []string
	for _, target := range tokenOf(t, text, 0).Targets {
		components = append(components, target.Component)
	}
	if want := []string{"box", "=count"}; !slices.Equal(components, want) {
		t.Errorf("the token names %q, want %q", components, want)
	}
	f, err := push(t, pusher(t, s), s, actors.Address{Type: "cart", ID: "a"}, wire.Target{Component: "box"}, Viewer{})
	if want := []string{"note_text", "line"}; err != nil || !slices.Equal(f.Operations, want) {
		t.Errorf("the push of a box needs permission for %q (%v), want %q", f.Operations, err, want)
	}
}

func TestPushAsksThePolicyAboutTheContentOfPerViewerComponents(t *testing.T) {
	s := carts("a", Cart{Note: "secret"})
	area := views.Component1(fresh("admin_area"), Status, func(string) templ.Component {
		return templ.Join(templ.Raw("<div>"), Notes, views.Value(NoteText), templ.Raw("</div>"))
	}).PerViewer()
	at, target := actors.Address{Type: "cart", ID: "a"}, wire.Target{Component: strings.TrimPrefix(area.String(), "component cart.")}
	f, err := push(t, pusher(t, s), s, at, target, Viewer{})
	if err != nil || !strings.Contains(f.HTML, "secret") {
		t.Errorf("allowed: %s, %v", f.HTML, err)
	}
	s.denied = []string{"notes", "note_text"}
	f, err = push(t, pusher(t, s), s, at, target, Viewer{})
	if err != nil || strings.Contains(f.HTML, "secret") || strings.Count(f.HTML, "></template>") != 2 || len(f.Nested) != 2 {
		t.Errorf("refused: %s, %v", f.HTML, err)
	}
}

func TestDescribeNamesTheOperation(t *testing.T) {
	r := pusher(t, &store{})
	for component, want := range map[string]string{"=count": "count", "summary": "summary", "greeting": "greeting", "chart": "chart"} {
		if c, ok := r.Describe("cart", wire.Target{Component: component}); !ok || c.Operation != want {
			t.Errorf("the operation of %s is %q, want %q", component, c.Operation, want)
		}
	}
}

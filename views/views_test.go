package views_test

import (
	"context"
	"encoding/json"
	"flag"
	"log/slog"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/a-h/templ"
	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/views"
	. "github.com/lockstep-go/lockstep/views/testdata/fixture"
)

var update = flag.Bool("update", false, "write the golden files")

// store has the committed state of actors, and answers for the Query policy.
type store struct {
	typ    actors.AnyType // if nil, it has the types of package fixture
	states map[actors.Address]any
	refuse error // for all reads
	reads  int
	bump   int64    // is added to the revision
	denied []string // operations
	asked  []string // operations about which the policy was asked
}

func (s *store) ReadCall(_ context.Context, typ, id string) (actors.Snapshot, error) {
	s.reads++
	if s.refuse != nil {
		return actors.Snapshot{}, s.refuse
	}
	return s.snapshot(typ, id), nil
}

func (s *store) MayQuery(_ context.Context, r actors.Request) error {
	s.asked = append(s.asked, r.Operation)
	if slices.Contains(s.denied, r.Operation) {
		return actors.ErrUnauthorized
	}
	return nil
}

func (s *store) Snapshots(_ context.Context, of []actors.Address) (all []actors.Snapshot, _ error) {
	for _, a := range of {
		all = append(all, s.snapshot(a.Type, a.ID))
	}
	return all, s.refuse
}

func (s *store) Definition(typ string) *actors.Definition {
	if s.typ != nil {
		return s.typ.Definition()
	}
	for _, known := range []actors.AnyType{Carts, Stocks, Oddities} {
		if known.Definition().Name == typ {
			return known.Definition()
		}
	}
	return nil
}

func (s *store) snapshot(typ, id string) actors.Snapshot {
	state, ok := s.states[actors.Address{Type: typ, ID: id}]
	if !ok {
		return actors.Snapshot{}
	}
	doc, err := json.Marshal(state)
	if err != nil {
		panic(err)
	}
	return actors.Snapshot{Stamp: actors.Stamp{Instance: "inst-" + id, Revision: 7 + s.bump, Message: "m7"}, Version: 1, State: doc}
}

// carts returns a store with one cart.
func carts(id string, c Cart) *store {
	if c.Lines == nil {
		c.Lines = map[string]int{}
	}
	return &store{states: map[actors.Address]any{{Type: "cart", ID: id}: c}}
}

var testKeys = [][]byte{[]byte("0123456789abcdef0123456789abcdef")}

func sealer(t testing.TB) *wire.Sealer {
	t.Helper()
	s, err := wire.NewSealer(testKeys, 0)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func page(t testing.TB, s *store) viewserver.Page {
	return viewserver.Page{
		Reader: s, Sealer: sealer(t), Build: "b1", Viewer: "v1", Static: "/team/lockstep/static/d1", Logger: slog.New(slog.DiscardHandler),
	}
}

func pusher(t testing.TB, s *store) wire.Renderer {
	t.Helper()
	r, err := viewserver.Views.NewRenderer(page(t, s))
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// render renders a page for a viewer.
func render(t testing.TB, s *store, v Viewer, c templ.Component) string {
	t.Helper()
	text, err := renderIn(viewserver.Views.WithPage(WithViewer(t.Context(), v), page(t, s)), c)
	if err != nil {
		t.Fatal(err)
	}
	return text
}

// renderIn renders a component under a context that has a page.
func renderIn(ctx context.Context, c templ.Component) (string, error) {
	var b strings.Builder
	err := c.Render(ctx, &b)
	return b.String(), err
}

// inside renders children in the Object of an actor.
func inside[S any](t testing.TB, s *store, ref actors.Ref[S], children ...templ.Component) (string, error) {
	t.Helper()
	return insideOf(viewserver.Views.WithPage(t.Context(), page(t, s)), ref, children...)
}

func insideOf[S any](ctx context.Context, ref actors.Ref[S], children ...templ.Component) (string, error) {
	return renderIn(templ.WithChildren(ctx, templ.Join(children...)), views.Object(ref))
}

// tokenOf returns the decrypted token of scope n of a page.
func tokenOf(t testing.TB, text string, n int) wire.Token {
	t.Helper()
	all := regexp.MustCompile(` data-ls-scope="([^"]*)"`).FindAllStringSubmatch(text, -1)
	if len(all) <= n {
		t.Fatalf("the page has %d scopes, want more than %d: %s", len(all), n, text)
	}
	token, err := sealer(t).Open(all[n][1])
	if err != nil {
		t.Fatal(err)
	}
	return token
}

// Parts that differ between two renders of the same component.
var (
	tokens   = regexp.MustCompile(` data-ls-(scope|token)="[^"]*"`)
	scopes   = regexp.MustCompile(` data-ls-(instance|revision|version)="[^"]*"`)
	formKeys = regexp.MustCompile(`<input type="hidden" name="_ls_key"[^>]*>`)
	outcomes = regexp.MustCompile(`<p role="alert" data-ls-outcome>.*?</p>`)
)

// settled removes what differs between two renders of the same component.
func settled(text string) string {
	for _, part := range []*regexp.Regexp{tokens, formKeys, outcomes} {
		text = part.ReplaceAllString(text, "")
	}
	return text
}

// targets returns the HTML of all targets of a page, by name, without the attributes of a scope.
func targets(t testing.TB, text string) map[string][]string {
	t.Helper()
	doc, err := html.Parse(strings.NewReader(scopes.ReplaceAllString(settled(text), "")))
	if err != nil {
		t.Fatal(err)
	}
	found := map[string][]string{}
	for n := range doc.Descendants() {
		for _, a := range n.Attr {
			if a.Key == "data-ls" {
				found[a.Val] = append(found[a.Val], outer(t, n))
			}
		}
	}
	return found
}

func outer(t testing.TB, n *html.Node) string {
	t.Helper()
	var b strings.Builder
	if err := html.Render(&b, n); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// parsed returns the HTML of a push after it was parsed as a browser does it.
func parsed(t testing.TB, text string) string {
	t.Helper()
	nodes, err := html.ParseFragment(strings.NewReader(settled(text)), &html.Node{Type: html.ElementNode, Data: "template", DataAtom: atom.Template})
	if err != nil || len(nodes) != 1 {
		t.Fatalf("a fragment has %d nodes (%v), want one: %s", len(nodes), err, text)
	}
	return outer(t, nodes[0])
}

func golden(t *testing.T, name, got string) {
	t.Helper()
	got = strings.ReplaceAll(settled(got), "><", ">\n<") + "\n"
	path := filepath.Join("testdata", name)
	if *update {
		if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if got != string(want) {
		t.Errorf("%s differs (check it, then run with -update):\n%s", path, got)
	}
}

func TestPageHasScopeTargetsAndForms(t *testing.T) {
	s := carts("a", Cart{Lines: map[string]int{"mug": 2}, Status: "open", Note: "Fish & <chips>"})
	golden(t, "cart_page.html", render(t, s, Viewer{Name: "Ada", Role: "clerk", Language: "de"}, CartPage(Carts.Ref("a"), "mug", "pen")))
	if s.reads != 1 {
		t.Errorf("the page read %d snapshots, want one", s.reads)
	}
}

package views_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/views"
	. "github.com/lockstep-go/lockstep/views/testdata/fixture"
)

func TestRefusedFormShowsWhyAndWhatWasEntered(t *testing.T) {
	s := carts("a", Cart{Status: "open"})
	text := render(t, s, Viewer{}, CartPage(Carts.Ref("a")))
	p := page(t, s)
	p.Outcome = &viewserver.Outcome{Form: formOf(t, text, "/cart/add"), Code: "no", Text: "Not <now>",
		Values: map[string][]string{"sku": {"mug"}, "qty": {"x"}, "tags": {"red", "blue"}}}
	refused, err := renderIn(viewserver.Views.WithPage(t.Context(), p), CartPage(Carts.Ref("a")))
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		`<p role="alert" data-ls-outcome>Not &lt;now&gt;</p><input name="sku" value="mug">`, `<input name="qty" value="x">`,
		`<input name="tags" value="red">`, `<input name="tags" value="blue">`,
	} {
		if !strings.Contains(refused, want) {
			t.Errorf("the refused form lacks %s: %s", want, refused)
		}
	}
	if n := strings.Count(refused, "data-ls-outcome"); n != 1 {
		t.Errorf("the outcome is there %d times, want it in its own form only", n)
	}
	p.Outcome.Form = formOf(t, text, "/cart/close")
	other, err := renderIn(viewserver.Views.WithPage(t.Context(), p), CartPage(Carts.Ref("a")))
	if err != nil {
		t.Fatal(err)
	}
	if strings.Contains(other, `value="mug"`) || !strings.Contains(other, "data-ls-outcome") {
		t.Error("another form's fields are filled, or a form in a shared component does not show its outcome")
	}
}

var formIDs = regexp.MustCompile(`data-ls-form="([^"]+)"`)

// idsOf returns the ids of all forms in HTML, in order.
func idsOf(text string) (ids []string) {
	for _, m := range formIDs.FindAllStringSubmatch(text, -1) {
		ids = append(ids, m[1])
	}
	return ids
}

func TestEqualFormsHaveTheirOwnOutcomes(t *testing.T) {
	s := carts("a", Cart{Status: "open"})
	form := views.Form(Add, "/cart/add")
	twice := views.Component1(fresh("two_forms"), Status, func(string) templ.Component {
		return templ.Join(templ.Raw("<div>"), form, form, templ.Raw("</div>"))
	})
	content := cart("a", form, twice, form, Rows)
	s.states[cartA] = Cart{Status: "open", Lines: map[string]int{"mug": 1, "pen": 2}}
	text := render(t, s, Viewer{}, content)
	ids := idsOf(text)
	if distinct := slices.Compact(slices.Sorted(slices.Values(ids))); len(ids) != 6 || len(distinct) != 6 {
		t.Fatalf("the page has the forms %q, want 6 different ones", ids)
	}
	for n, id := range ids {
		p := page(t, s)
		p.Outcome = &viewserver.Outcome{Form: id, Text: "no"}
		refused, err := renderIn(viewserver.Views.WithPage(t.Context(), p), content)
		if err != nil {
			t.Fatal(err)
		}
		forms := strings.Split(refused, "</form>")
		for i, form := range forms {
			if strings.Contains(form, "data-ls-outcome") != (i == n) {
				t.Errorf("form %d was refused, and form %d is %s", n, i, form)
			}
		}
	}
	f, err := push(t, pusher(t, s), s, cartA, wire.Target{Component: strings.TrimPrefix(twice.String(), "component cart.")}, Viewer{})
	if err != nil || !slices.Equal(idsOf(f.HTML), ids[1:3]) {
		t.Errorf("pushed forms have the ids %q (%v), want those of the page: %q", idsOf(f.HTML), err, ids[1:3])
	}
	delete(s.states[cartA].(Cart).Lines, "mug")
	f, err = push(t, pusher(t, s), s, cartA, rowsTarget, Viewer{})
	if err != nil || !slices.Equal(idsOf(f.List.HTML()), ids[5:]) {
		t.Errorf("after the first item was removed, the form of the second has the id %q (%v), want %q as before", idsOf(f.List.HTML()), err, ids[5:])
	}
}

func TestFormKeyKeepsTheIDOfARow(t *testing.T) {
	s := carts("a", Cart{})
	rows := func(keys ...string) (ids []string) {
		var forms []templ.Component
		for _, key := range keys {
			forms = append(forms, views.Form(Add, "/x", views.FormKey(key)))
		}
		return idsOf(render(t, s, Viewer{}, cart("a", forms...)))
	}
	if before, after := rows("1", "2", "3"), rows("2", "3"); !slices.Equal(before[1:], after) {
		t.Errorf("the forms of rows 2 and 3 have the ids %q, and %q after row 1 was removed", before[1:], after)
	}
}

func TestFormsHaveStableIDsAndNewIdempotencyKeys(t *testing.T) {
	s := carts("a", Cart{Status: "open"})
	key := regexp.MustCompile(`name="_ls_key" value="([^"]{22})"`)
	seen := map[string]bool{}
	ids := map[string]bool{}
	for range 20 {
		text := render(t, s, Viewer{}, CartPage(Carts.Ref("a")))
		for _, m := range key.FindAllStringSubmatch(text, -1) {
			if seen[m[1]] {
				t.Fatalf("key %s was written twice", m[1])
			}
			seen[m[1]] = true
		}
		ids[formOf(t, text, "/cart/add")] = true
	}
	if len(seen) != 40 || len(ids) != 1 {
		t.Errorf("20 pages of 2 forms have %d keys and %d ids of one form, want 40 and 1", len(seen), len(ids))
	}
}

func TestFormsOfOtherActorsMessagesAndActionsHaveOtherIDs(t *testing.T) {
	s := &store{states: map[actors.Address]any{}}
	forms := []templ.Component{views.Form(Add, "/x"), views.Form(Add, "/y"), views.Form(Close, "/x")}
	var all []string
	for _, id := range []string{"a", "b"} {
		all = append(all, idsOf(render(t, s, Viewer{}, cart(id, forms...)))...)
	}
	if distinct := slices.Compact(slices.Sorted(slices.Values(all))); len(all) != 6 || len(distinct) != 6 {
		t.Errorf("6 forms have the ids %q, want 6 different ones", all)
	}
}

func TestFormAttributesAreEscaped(t *testing.T) {
	text, err := inside(t, carts("a", Cart{}), Carts.Ref("a"),
		views.Form(Add, `javascript:alert("1")`, views.FormAttrs(templ.Attributes{"class": `a"b`, "novalidate": true})))
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(text, ` class="a&#34;b" novalidate>`) || strings.Contains(text, "javascript:") {
		t.Errorf("the form's tag is wrong: %s", text)
	}
}

func TestS45_OnlyFormCountsEachClickMarksAForm(t *testing.T) {
	s := carts("a", Cart{Status: "open"})
	marked := regexp.MustCompile(`<form [^>]*\bdata-ls-each-click[ >]`)
	if text := render(t, s, Viewer{}, cart("a", views.Form(Add, "/cart/add", views.FormCountsEachClick()))); !marked.MatchString(text) {
		t.Errorf("the form lacks the attribute: %s", text)
	}
	if text := render(t, s, Viewer{}, cart("a", views.Form(Add, "/cart/add"))); marked.MatchString(text) {
		t.Errorf("a form without the option has the attribute: %s", text)
	}
}

package views_test

import (
	"context"
	"fmt"
	"runtime"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/views"
)

type Shopping struct {
	Kind   string      `json:"kind"`
	Urgent bool        `json:"urgent"`
	Photo  actors.File `json:"photo"`
	Remark string      `json:"remark"`
	Public bool        `json:"public"`
	Size   string      `json:"size"`
	Tags   []string    `json:"tags"`
	Days   []int       `json:"days"`
	Notes  []string    `json:"notes"`
	Lines  []Good      `json:"lines"`
}

type Good struct {
	ID    int    `json:"id"`
	Code  string `json:"code"`
	Name  string `json:"name"`
	Qty   int    `json:"qty"`
	Done  bool   `json:"done"`
	Parts []Good `json:"parts"`
}

var Shop = views.DefineForm[Shopping]("shop")

// details has each kind of field for which a browser can send nothing. A form with them sends allDetails.
func details(ctx context.Context, put func(...any)) {
	put(`<textarea`, views.Field(ctx, "remark", "hello"), `></textarea><input type="checkbox"`, views.Field(ctx, "public", true), `>`)
	for _, value := range []string{"a", "b"} {
		put(`<input type="radio" value="`+value+`"`, views.Field(ctx, "size", "b"), `>`)
		put(`<input type="checkbox" value="`+value+`"`, views.Field(ctx, "tags", []string{"a"}), `>`)
	}
	put(`<select multiple`, views.Field(ctx, "days", []int{2}), `><option value="1"><option value="2"></select>`)
	for row, good := range views.Rows(ctx, "lines", []Good{{Name: "milk"}, {Name: "tea"}}) {
		put(`<input`, views.Field(ctx, row.Name("name"), good.Name), `>`)
	}
}

const allDetails = "days=2 lines.0.name=milk lines.1.name=tea public=on remark=hello size=b tags=a"

func shop(t testing.TB, p viewserver.Page, content template) request {
	t.Helper()
	return requestOf(t, renderForm(t, Shop, p, content))
}

func wantRequest(t *testing.T, what string, got request, want string) {
	t.Helper()
	if got.String() != want {
		t.Errorf("%s the form sends\n%s\nwant\n%s", what, got, want)
	}
}

func TestS38_RevealedFieldsShowTheirValues(t *testing.T) {
	content := func(ctx context.Context, put func(...any)) {
		if put(`<button`, views.Rerender("more"), `>More</button>`); views.Was(ctx, "kind") != "" {
			details(ctx, put)
		}
	}
	r := shop(t, shop(t, viewserver.Page{}, content).with("kind", "x").press("more"), content)
	wantRequest(t, "with the revealed fields", r, allDetails)
	r = r.with("kind", "x").with("days").with("public").with("tags").with("remark", "").with("lines.0.name")
	wantRequest(t, "after the user has emptied them", shop(t, r.press("remove:lines.1"), content), "remark= size=b")
}

func TestS38_NewBoxOfAGroupShowsItsValue(t *testing.T) {
	boxes := func(values ...string) template {
		return func(ctx context.Context, put func(...any)) {
			for _, value := range values {
				put(`<input type="checkbox" value="`+value+`"`, views.Field(ctx, "tags", []string{"a", "c"}), `>`)
			}
		}
	}
	r := shop(t, viewserver.Page{}, boxes("a", "b")).with("tags", "b")
	wantRequest(t, "with two more boxes", shop(t, r.press("more"), boxes("a", "b", "c", "d")), "tags=b tags=c")
}

func TestS38_DisabledFieldsKeepTheirValues(t *testing.T) {
	content := func(disabled string) template {
		return func(ctx context.Context, put func(...any)) {
			put(`<fieldset` + disabled + `><fieldset></fieldset>`)
			details(ctx, put)
			put(`</fieldset><input type="checkbox"`+disabled, views.Field(ctx, "urgent", true), `>`)
		}
	}
	refused := shop(t, shop(t, viewserver.Page{}, content(" disabled")).press(""), content(" disabled"))
	wantRequest(t, "when they are enabled", shop(t, refused.press("edit"), content("")), allDetails+" urgent=on")
}

func TestS38_UnreadFieldsShowTheirValuesAndTheUserIsTold(t *testing.T) {
	const notice = "could not be read"
	head := func(ctx context.Context, put func(...any)) {
		put(`<input type="checkbox"`, views.Field(ctx, "urgent", true), `><input`, views.Field(ctx, "notes", []string{"x", "y"}), `>`)
		put(`<input type="file" name="photo"><button>Send</button>`)
	}
	content := func(ctx context.Context, put func(...any)) {
		head(ctx, put)
		put(`<input`, views.Field(ctx, "notes", []string{"x", "y"}), `>`)
		details(ctx, put)
	}
	r := shop(t, shop(t, viewserver.Page{}, content).press("remove:lines.0"), content).with("urgent")
	text := renderForm(t, Shop, r.cutAt("photo"), content)
	wantRequest(t, "after a file was too large", requestOf(t, text), "days=2 lines.1.name=tea notes=x notes=y photo= public=on remark=hello size=b tags=a")
	if !strings.Contains(text, notice) {
		t.Errorf("the user is not told: %s", text)
	}
	if text := renderForm(t, Shop, shop(t, viewserver.Page{}, head).cutAt("photo"), head); strings.Contains(text, notice) {
		t.Errorf("no field follows the file, but the form has: %s", text)
	}
}

// A form element that is written by hand sends no record.
func TestS38_FormWithoutARecordKeepsItsEntries(t *testing.T) {
	content := func(ctx context.Context, put func(...any)) {
		put(`<input type="file" name="photo">`)
		details(ctx, put)
	}
	r := shop(t, viewserver.Page{}, content).with(form.FieldShown)
	emptied := r.with("days").with("public").with("tags").with("lines.1.name")
	wantRequest(t, "with a new row", shop(t, emptied.press("add:lines"), content), "lines.0.name=milk lines.2.name= photo= remark=hello size=b")
	if text := renderForm(t, Shop, emptied.with("lines.0.name").press(""), content); strings.Contains(text, "milk") {
		t.Errorf("the removed rows are back: %s", text)
	}
	wantRequest(t, "after a file was too large", shop(t, r.cutAt("photo"), content).with("photo"), allDetails)
}

// goods shows the rows of a list, each with the fields that fields writes and with an input for the quantity.
func goods[T any](items []T, fields func(row views.Row, item T) string) template {
	return func(ctx context.Context, put func(...any)) {
		for row, item := range views.Rows(ctx, "lines", items) {
			put(fields(row, item), `<input`, views.Field(ctx, row.Name("qty"), 0), `>`)
		}
	}
}

func hidden(name string, value any) string {
	return fmt.Sprintf(`<input type="hidden" name="%s" value="%v">`, name, value)
}

func withID(row views.Row, g Good) string { return hidden(row.Name("id"), g.ID) }

func TestS39_AddedRowNeverGetsTheItemOfARemovedOne(t *testing.T) {
	content := goods([]Good{{ID: 7, Name: "flour"}, {ID: 8, Name: "milk"}}, withID)
	r := shop(t, viewserver.Page{}, content)
	for _, button := range []string{"remove:lines.1", "add:lines", "add:lines", ""} {
		r = shop(t, r.press(button), content)
	}
	wantRequest(t, "with two new rows", r, "lines.0.id=7 lines.0.qty=0 lines.2.id=0 lines.2.qty=0 lines.3.id=0 lines.3.qty=0")
}

// wantFollowed enters the quantities 1, 2, 3 into the rows of three items. After the items have changed, it wants what fields writes for
// the item of each row, also in a further request.
func wantFollowed[T any](t *testing.T, before, after []T, fields func(views.Row, T) string, name, want string) {
	t.Helper()
	r := shop(t, viewserver.Page{}, goods(before, fields)).with("lines.0.qty", "1").with("lines.1.qty", "2").with("lines.2.qty", "3")
	for range 2 {
		r = shop(t, r.press(""), goods(after, fields))
		var got []string
		for i := range len(r.values()) {
			if row := fmt.Sprint("lines.", i, "."); r.values().Has(row + "qty") {
				got = append(got, r.values().Get(row+name)+":"+r.values().Get(row+"qty"))
			}
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%v has become %v, and the rows are %q, want %q", before, after, got, want)
		}
	}
}

func TestS39_RowsFollowTheirItems(t *testing.T) {
	// The first item is removed, the second changed and moved, and one added.
	wantFollowed(t, []Good{{ID: 7}, {ID: 8}, {ID: 9}}, []Good{{ID: 10}, {ID: 9}, {ID: 8, Qty: 5}}, withID, "id", "0:1 8:2 9:3")

	type stock struct {
		left int
		code string
	}
	before, after := []*stock{{left: 1, code: "a"}, {2, "b"}, {3, "c"}}, []*stock{{1, "d"}, {2, "c"}, {3, "b"}}
	withCode := func(row views.Row, s *stock) string {
		if s == nil {
			return ""
		}
		return hidden(row.Name("code"), s.code)
	}
	wantFollowed(t, before, after, withCode, "code", ":1 b:2 c:3")

	computed := func(row views.Row, name string) string { return hidden(row.Name("code"), strings.ToUpper(name)) }
	wantFollowed(t, []string{"a", "b", "c"}, []string{"d", "c", "b"}, computed, "code", ":1 B:2 C:3")

	// Without any id, an item that has changed is known by its place in a list of the same length.
	label := func(row views.Row, g Good) string {
		return `<input name="` + row.Name("name") + `" value="` + g.Name + `">`
	}
	abc := []Good{{Name: "a"}, {Name: "b"}, {Name: "c"}}
	wantFollowed(t, abc, []Good{{Name: "c"}, {Name: "b", Qty: 5}, {Name: "a"}}, label, "name", "a:1 b:2 c:3")
	wantFollowed(t, abc, abc[1:], label, "name", ":1 b:2 c:3")
}

func TestS39_NestedRowsFollowTheirItems(t *testing.T) {
	content := func(items ...Good) template {
		return func(ctx context.Context, put func(...any)) {
			for row, good := range views.Rows(ctx, "lines", items) {
				for row, part := range views.Rows(ctx, row.Name("parts"), good.Parts) {
					put(withID(row, part))
				}
			}
		}
	}
	a, b := Good{Parts: []Good{{ID: 1}, {ID: 2}}}, Good{Parts: []Good{{ID: 3}, {ID: 4}}}
	r := shop(t, shop(t, viewserver.Page{}, content(a, b)).press("remove:lines.0"), content(a, b))
	b.Parts = []Good{{ID: 4}, {ID: 3}}
	wantRequest(t, "without the first row", shop(t, r.press(""), content(a, b)), "lines.1.parts.0.id=3 lines.1.parts.1.id=4")
}

func TestS38_RowOfUncheckedBoxesStays(t *testing.T) {
	content := func(ctx context.Context, put func(...any)) {
		for row, good := range views.Rows(ctx, "lines", []Good{{Name: "milk", Done: true}}) {
			put(good.Name, `<input type="checkbox"`, views.Field(ctx, row.Name("done"), good.Done), `>`)
		}
	}
	text := renderForm(t, Shop, shop(t, viewserver.Page{}, content).with("lines.0.done").press(""), content)
	if !strings.Contains(text, "milk") || strings.Contains(text, "checked") {
		t.Errorf("the row is gone or checked: %s", text)
	}
}

func TestS36_RecordCannotAddRowsWithoutLimit(t *testing.T) {
	rendered := 0
	content := func(ctx context.Context, _ func(...any)) {
		for row := range views.Rows(ctx, "lines", []Good{{}}) {
			for range views.Rows(ctx, row.Name("parts"), []Good{{}}) {
				rendered++
			}
		}
	}
	var rows []string
	for i := range 200 {
		rows = append(rows, form.ShownRow{Index: i, Position: 1 << 40, Silent: true}.String())
	}
	list := form.ShownList{Rows: strings.Join(rows, " ")}
	shown := form.Shown{Lists: map[string]form.ShownList{"lines": list}}
	for i := range rows {
		shown.Lists[fmt.Sprint("lines.", i, ".parts")] = list
	}
	shop(t, shop(t, viewserver.Page{}, content).with(form.FieldShown, shown.String()).press(""), content)
	if rendered > 10_000 {
		t.Errorf("a request without entries has rendered %d rows", rendered)
	}
}

// largeForm returns a function that adds a row to a form whose rows have ten fields each, three of them in a list of their own.
func largeForm(t testing.TB, rows int) func() {
	items, tags := make([]Good, rows), make([]string, rows)
	for i := range items {
		items[i], tags[i] = Good{ID: i + 1, Name: "milk", Parts: []Good{{ID: i + 1}}}, fmt.Sprint(i)
	}
	content := func(ctx context.Context, put func(...any)) {
		for row, good := range views.Rows(ctx, "lines", items) {
			put(withID(row, good), `<input`, views.Field(ctx, row.Name("name"), good.Name), `><input`, views.Field(ctx, row.Name("code"), good.Code), `>`)
			put(`<input type="number"`, views.Field(ctx, row.Name("qty"), good.Qty), `><input type="checkbox"`, views.Field(ctx, row.Name("done"), false), `>`)
			put(`<input`, views.Field(ctx, "notes", tags), `><input type="checkbox" value="`, good.ID, `"`, views.Field(ctx, "tags", tags), `>`)
			for row, part := range views.Rows(ctx, row.Name("parts"), good.Parts) {
				put(withID(row, part), `<input`, views.Field(ctx, row.Name("name"), part.Name), `><input type="checkbox"`, views.Field(ctx, row.Name("done"), false), `>`)
			}
		}
	}
	p := shop(t, viewserver.Page{}, content).press("add:lines")
	return func() { renderForm(t, Shop, p, content) }
}

// The test counts bytes, which do not depend on the machine. BenchmarkRenderAgain measures the time.
func TestS37_RenderingAgainIsLinear(t *testing.T) {
	allocated := func(rows int) uint64 {
		var before, after runtime.MemStats
		render := largeForm(t, rows)
		runtime.ReadMemStats(&before)
		render()
		runtime.ReadMemStats(&after)
		return after.TotalAlloc - before.TotalAlloc
	}
	if small, large := allocated(40), allocated(400); large > 20*small {
		t.Errorf("40 rows allocate %d bytes, and 400 rows %d", small, large)
	}
}

func BenchmarkRenderAgain(b *testing.B) {
	for _, rows := range []int{100, 1000} {
		b.Run(fmt.Sprint(rows, "rows"), func(b *testing.B) {
			render := largeForm(b, rows)
			for b.Loop() {
				render()
			}
		})
	}
}

func TestS39_FormattedHiddenValueDoesNotHideTheID(t *testing.T) {
	type line struct {
		Code         string
		Cents, Stock int
	}
	fields := func(row views.Row, l line) string {
		return hidden(row.Name("code"), l.Code) + hidden(row.Name("name"), fmt.Sprintf("%.2f", float64(l.Cents)/100))
	}
	wantFollowed(t, []line{{"a", 150, 5}, {"b", 250, 5}, {"c", 350, 5}}, []line{{"a", 150, 5}, {"b", 250, 4}, {"c", 350, 5}}, fields, "code", "a:1 b:2 c:3")
}

package views_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/views"
)

// The ids are equal to the ranks, until the application's script changes those.
func TestS39_RankIsNotTakenForTheID(t *testing.T) {
	for _, idField := range []string{"id", "code", ""} {
		content := func(ctx context.Context, put func(...any)) {
			for row, g := range views.Rows(ctx, "lines", []Good{{ID: 1, Name: "flour"}, {ID: 2, Name: "milk"}}) {
				if put(hidden(row.Name("qty"), g.ID), `<input name="`, row.Name("name"), `" value="`, g.Name, `">`); idField != "" {
					put(hidden(row.Name(idField), g.ID))
				}
			}
		}
		r := shop(t, viewserver.Page{}, content)
		dragged := r.with("lines.0.qty", "2").with("lines.1.qty", "1")
		wantRequest(t, "after a refusal", shop(t, dragged.press(""), content), r.String())
	}
}

func TestS39_OnlyRowIsNotKnownByItsParent(t *testing.T) {
	type line struct{ OrderID, ProductID, Stock int }
	for _, id := range []string{"%d", "p%d"} { // the second one is computed
		fields := func(row views.Row, l line) string {
			return hidden(row.Name("code"), l.OrderID) + hidden(row.Name("id"), fmt.Sprintf(id, l.ProductID))
		}
		r := shop(t, viewserver.Page{}, goods([]line{{5, 70, 0}}, fields)).with("lines.0.qty", "3")
		wantRequest(t, "with another line in front", shop(t, r.press(""), goods([]line{{5, 80, 0}, {5, 70, 0}}, fields)), r.String())
	}
}

func TestS39_VersionIsNotTakenForTheID(t *testing.T) {
	type line struct {
		Version int
		SKU     string
		Stock   int
	}
	fields := func(row views.Row, l line) string {
		return hidden(row.Name("id"), l.Version) + hidden(row.Name("code"), l.SKU) + hidden(row.Name("name"), "the same in all rows")
	}
	wantFollowed(t, []line{{1, "a", 5}, {2, "b", 5}, {7, "c", 5}}, []line{{7, "c", 4}, {2, "a", 5}, {3, "b", 5}}, fields, "code", ":1 :2 c:3")
}

func TestS39_RowsFollowMapsAndSlices(t *testing.T) {
	ofMap := func(row views.Row, m map[string]any) string { return hidden(row.Name("code"), m["sku"]) }
	a, b, c := map[string]any{"sku": "a"}, map[string]any{"sku": "b"}, map[string]any{"sku": "c"}
	wantFollowed(t, []map[string]any{a, b, c}, []map[string]any{b, {"sku": "c", "stock": 4}}, ofMap, "code", "<nil>:1 b:2 c:3")

	ofSlice := func(row views.Row, s []string) string { return hidden(row.Name("code"), strings.Join(s, "")) }
	wantFollowed(t, [][]string{{"a"}, {"b"}, {"c"}}, [][]string{{"b"}, {"c"}}, ofSlice, "code", ":1 b:2 c:3")
}

type namedProduct struct {
	ID   int
	Name string
}

func (p namedProduct) String() string { return p.Name }

func TestS39_IDIsFoundInAStructWithAStringMethod(t *testing.T) {
	type line struct {
		Product namedProduct
		Stock   int
	}
	fields := func(row views.Row, l line) string { return hidden(row.Name("id"), l.Product.ID) }
	a, b, c := namedProduct{7, "a"}, namedProduct{8, "b"}, namedProduct{9, "c"}
	wantFollowed(t, []line{{a, 5}, {b, 5}, {c, 5}}, []line{{a, 5}, {b, 4}, {c, 5}}, fields, "id", "7:1 8:2 9:3")
}

func TestS39_RowsFollowTheirItemsAfterADeploy(t *testing.T) {
	sealer := func(letter string) *wire.Sealer {
		s, err := wire.NewSealer([][]byte{[]byte(strings.Repeat(letter, 32))}, time.Hour)
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	type renamed Good
	withRenamed := func(row views.Row, g renamed) string { return withID(row, Good(g)) }
	computed := func(row views.Row, g Good) string { return hidden(row.Name("id"), g.ID*10) }
	stored := []Good{{ID: 7}, {ID: 8}}
	for _, c := range []struct {
		what, key     string
		before, after template
		want          string
	}{
		{"with other keys", "b", goods(stored, withID), goods(stored[1:], withID), "8"},
		{"with another type", "a", goods(stored, withID), goods([]renamed{{ID: 8}}, withRenamed), "8"},
		{"with other keys and computed ids", "b", goods(stored, computed), goods(stored[1:], computed), "0"},
	} {
		p := shop(t, viewserver.Page{Sealer: sealer("a")}, c.before).with("lines.1.qty", "2").press("")
		p.Sealer = sealer(c.key)
		wantRequest(t, c.what, shop(t, p, c.after), "lines.0.id=0 lines.0.qty=0 lines.1.id="+c.want+" lines.1.qty=2")
	}
}

func TestS38_SelectWithoutItsEntryShowsItsValue(t *testing.T) {
	sizes := func(options ...string) template {
		return func(ctx context.Context, put func(...any)) {
			put(`<select`, views.Field(ctx, "size", options[1]), `>`)
			for _, option := range options {
				put(`<option value="`, option, `">`)
			}
			put(`</select><select name="kind"><option value="b"></select>`)
		}
	}
	r := shop(t, viewserver.Page{}, sizes("a", "b"))
	wantRequest(t, "with other options", shop(t, r.press("kind"), sizes("c", "d")), "kind=b size=d")
	wantRequest(t, "with the entry among them", shop(t, r.press("kind"), sizes("c", "d", "b")), "kind=b size=b")
}

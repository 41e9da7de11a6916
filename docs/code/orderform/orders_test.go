package orderform

import (
	"context"
	"database/sql"
	"errors"
	"log/slog"
	"net/http"
	"net/url"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// serve serves the page with the customers "Customer 1" to "Customer 5000" until the test ends.
func serve(t *testing.T) (*webtest.Site, *sql.DB) {
	ctx := t.Context()
	pool := must(sql.Open("sqlite", filepath.Join(t.TempDir(), "orders.db")+"?_pragma=busy_timeout(30000)"))
	t.Cleanup(func() { _ = pool.Close() })
	must(pool.ExecContext(ctx, schema))
	must(pool.ExecContext(ctx, `WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 5000)
		INSERT INTO customers SELECT i, 'Customer ' || i FROM n`))
	db := must(sqlite.New(ctx, pool, sqlite.Config{}))
	t.Cleanup(func() { _ = db.Close() })
	rt := must(runtime.Open(ctx, db, runtime.Config{
		Types:           []actors.AnyType{Latest, Customers, CustomerName},
		InstallTriggers: true, Policy: actors.InsecureAllowAll(), Logger: slog.New(slog.DiscardHandler),
	}))
	stopped := make(chan error)
	go func() { stopped <- rt.Run(ctx) }()
	t.Cleanup(func() {
		if err := errors.Join(<-stopped, rt.Close()); err != nil && !errors.Is(err, context.Canceled) {
			t.Error(err)
		}
	})
	live := must(web.New(rt, web.Config{Logger: slog.New(slog.DiscardHandler)}))
	return webtest.Serve(t, live, routes(live)), pool
}

func TestTotalFollowsTheQuantity(t *testing.T) {
	site, _ := serve(t)
	page := site.Visitor().Get("/orders")
	page.WaitText("[role=status]", "Total: 19.99")
	page.Form("form").Fill("quantity", "1 000")
	page.WaitText("[role=status]", "Total: 19990.00")
	page.Form("form").Fill("quantity", "many")
	page.WaitText("[role=status]", "Enter a quantity to see the total.")
}

func TestOrderIsPlacedWithAndWithoutJavaScript(t *testing.T) {
	for _, open := range []func(*webtest.Visitor, string, ...webtest.Option) *webtest.Page{(*webtest.Visitor).Get, (*webtest.Visitor).Load} {
		site, _ := serve(t)
		page := open(site.Visitor(), "/orders")
		form := page.Form("form").Fill("quantity", "1 000")
		form.Press("Place the order")
		if got := form.Errors()["customer"]; got != "Choose a customer." {
			t.Fatalf("error at the field: %q", got)
		}
		page.WaitText("[role=status]", "Total: 19990.00")

		form.Choose("customer", "4711", "Customer 4711").Press("Place the order")
		page.WaitText("td:nth-child(1)", "Customer 4711")
		page.WaitText("td:nth-child(2)", "19990.00")
		if got := page.Text("td:nth-child(3)"); !regexp.MustCompile(`^\d{4}-\d\d-\d\d \d\d:\d\d UTC$`).MatchString(got) {
			t.Errorf("time of the order: %q", got)
		}
	}
}

func TestFirstCustomersAreOfferedWithoutASearch(t *testing.T) {
	site, _ := serve(t)
	page := site.Visitor().Load("/orders")
	page.WaitText(`option[value="1"]`, "Customer 1")
	for _, page := range []*webtest.Page{page, site.Visitor().Get("/orders")} {
		page.Form("form").Choose("customer", "4711", "Customer 4711").Choose("customer", "", "Customer 10").Press("Place the order")
		page.WaitText("td:nth-child(1)", "Customer 10")
	}
}

func TestOddTextsAndIDsFindNothing(t *testing.T) {
	site, _ := serve(t)
	for _, text := range []string{"a\x00", "\xff", strings.Repeat("\x01", 200), strings.Repeat("😀", 2000)} {
		page := site.Visitor().Load("/orders")
		answer := page.Submit("form", url.Values{"customer": {text}, "_ls_search:customer": {text}, views.FieldRerender: {"search:customer"}})
		if answer.Status >= http.StatusInternalServerError {
			t.Fatalf("%.5q: status %d", text, answer.Status)
		}
		page.WaitText("[data-ls-results]", "No results.")
	}
}

func TestDeletedCustomerIsRefused(t *testing.T) {
	site, db := serve(t)
	form := site.Visitor().Get("/orders").Form("form").Choose("customer", "4711", "Customer 4711")
	must(db.ExecContext(t.Context(), `DELETE FROM customers WHERE id = 4711`))
	form.Press("Place the order")
	if got := form.Errors()["customer"]; got != "This customer has been deleted." {
		t.Errorf("error at the field: %q", got)
	}
}

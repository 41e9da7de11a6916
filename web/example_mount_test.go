package web_test

import (
	"context"
	"fmt"
	"net/http/httptest"
	"regexp"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// An application whose router is mounted below /shop.
func ExampleLive_Handler() {
	ctx := context.Background()
	db, err := sqlite.Open(ctx, ":memory:")
	if err != nil {
		panic(err)
	}
	defer func() { _ = db.Close() }()
	rt, err := runtime.Open(ctx, db, runtime.Config{Policy: actors.Rules()})
	if err != nil {
		panic(err)
	}
	defer func() { _ = rt.Close() }()

	live, err := web.New(rt, web.Config{BasePath: "/shop/lockstep"})
	if err != nil {
		panic(err)
	}
	shop := chi.NewRouter()
	shop.Mount("/lockstep", live.Handler()) // in place of live.Mount(shop)

	outer := chi.NewRouter()
	outer.Mount("/shop", shop)

	shop.Get("/", live.Page(web.Show(views.Script)))
	page, script := httptest.NewRecorder(), httptest.NewRecorder()
	outer.ServeHTTP(page, httptest.NewRequest("GET", "/shop/", nil))
	address := regexp.MustCompile(`/shop/lockstep/[^"]+\.js`).FindString(page.Body.String())
	outer.ServeHTTP(script, httptest.NewRequest("GET", address, nil))
	fmt.Println(script.Code)
	// Output: 200
}

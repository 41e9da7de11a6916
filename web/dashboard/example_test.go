package dashboard_test

import (
	"context"
	"fmt"
	"log"
	"net/http"
	"net/http/httptest"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/dashboard"
)

type userKey struct{}

// userOf returns the name that the application's sign-in has put into the context, or "".
func userOf(ctx context.Context) string {
	name, _ := ctx.Value(userKey{}).(string)
	return name
}

// roleOf stands for a read of the application's database.
func roleOf(ctx context.Context) string {
	return map[string]string{"olga": "operator", "sam": "support"}[userOf(ctx)]
}

func requireStaff(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if roleOf(r.Context()) == "" {
			http.Redirect(w, r, "/sign-in", http.StatusSeeOther)
			return
		}
		next.ServeHTTP(w, r)
	})
}

func mayAdminister(ctx context.Context, r actors.AdminRequest) error {
	role := roleOf(ctx) // look it up: the ctx of an open page is as old as its connection
	return actors.AllowIf(role == "operator" || role == "support" && (r.Action == "list" || r.Action == "show"))
}

// Operators may do everything. Support may look at everything but arguments, results, states and error texts.
func ExampleMount() {
	ctx := context.Background()
	db, err := sqlite.Open(ctx, ":memory:")
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = db.Close() }()
	carts := actors.Define("cart", func() struct{} { return struct{}{} })
	rt, err := runtime.Open(ctx, db, runtime.Config{Types: []actors.AnyType{carts}, Policy: actors.Rules(actors.Operators(mayAdminister))})
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = rt.Close() }()
	live, err := web.New(rt, web.Config{
		Keys:     [][]byte{[]byte("32 random bytes of your own, here")},
		Identify: func(r *http.Request) web.Identity { return web.Identity{Principal: userOf(r.Context())} },
	})
	if err != nil {
		log.Fatal(err)
	}

	r := chi.NewRouter()
	dashboard.Mount(r.With(requireStaff), "/ops", rt, live, dashboard.Name("Shop"))

	for _, user := range []string{"olga", "sam", "visitor"} {
		page := httptest.NewRecorder()
		r.ServeHTTP(page, httptest.NewRequestWithContext(context.WithValue(ctx, userKey{}, user), http.MethodGet, "/ops/dead-letters", nil))
		fmt.Println(user, page.Code)
	}
	// Output:
	// olga 200
	// sam 200
	// visitor 303
}

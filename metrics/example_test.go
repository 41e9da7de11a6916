package metrics_test

import (
	"context"
	"fmt"
	"log"
	"net/http"
	"net/http/httptest"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/metrics"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

type operatorKey struct{}

// asOperator marks a context as the program's own. No request can set this value.
func asOperator(ctx context.Context) context.Context {
	return context.WithValue(ctx, operatorKey{}, true)
}

func onlyOperators(ctx context.Context, _ actors.AdminRequest) error {
	if ctx.Value(operatorKey{}) == nil {
		return actors.ErrUnauthorized
	}
	return nil
}

// A program with pages also passes m.Hub() as web.Config.Metrics.
func Example() {
	ctx := context.Background()
	db, err := sqlite.Open(ctx, ":memory:")
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = db.Close() }()
	types := []actors.AnyType{actors.Define("cart", func() struct{} { return struct{}{} })}
	policy := actors.Rules(actors.Operators(onlyOperators))

	m := metrics.New()
	rt, err := runtime.Open(ctx, db, runtime.Config{Types: types, Policy: policy, Events: m.Event})
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = rt.Close() }()
	m.ReadStatus(0, func(ctx context.Context) (runtime.Status, error) { return rt.Admin().Status(asOperator(ctx)) })

	scrape := httptest.NewRecorder()
	m.Handler().ServeHTTP(scrape, httptest.NewRequest(http.MethodGet, "/metrics", nil))
	for line := range strings.Lines(scrape.Body.String()) {
		if strings.HasPrefix(line, "lockstep_status_up") {
			fmt.Print(line)
		}
	}
	// Output: lockstep_status_up 1
}

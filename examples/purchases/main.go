// Command purchases buys things: a workflow with offers from several suppliers, an approval, a payment, and refunds.
package main

import (
	"flag"
	"log"
	"net/http"
	"os"
	"time"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"
	"github.com/google/uuid"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/admin"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/web"
)

func main() {
	addr := flag.String("addr", "127.0.0.1:8080", "address to listen on")
	flag.Parse()
	ctx := runtime.ShutdownContext()
	isCommand := flag.Arg(0) == "admin"
	if isCommand && flag.Arg(1) == "help" {
		os.Exit(admin.Command(ctx, nil, flag.Args()[1:], os.Stdout, os.Stderr))
	}
	db, err := sqlite.Open(ctx, "purchases.db", sqlite.Config{NoUpgrade: isCommand})
	check(err)
	rt, err := runtime.Open(ctx, db, config(time.Second))
	check(err)
	if isCommand { // such as: go run ./examples/purchases admin runs
		code := admin.Command(actors.AsServer(ctx), rt, flag.Args()[1:], os.Stdout, os.Stderr)
		check(rt.Close())
		os.Exit(code)
	}
	live, err := web.New(rt, webConfig)
	check(err)
	log.Print("open http://" + *addr)
	check(live.Serve(ctx, *addr, routes(live)))
}

// webConfig accepts only small forms. A message is stored before its handler can reject it.
var webConfig = web.Config{MaxBody: 4 << 10}

func config(pause time.Duration) runtime.Config {
	// Only purchases use budgets, so those have no rule that would register them.
	return runtime.Config{Types: []actors.AnyType{Budgets}, Effects: executors(pause), Policy: policy}
}

// routes gives each purchase an address of its own, which can be sent to the colleague who approves it.
func routes(live *web.Live) http.Handler {
	r := chi.NewRouter()
	live.Mount(r)
	r.Get("/", func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, "/purchases/"+uuid.NewString()+"/", http.StatusSeeOther)
	})
	stay := web.Answer{Stay: true, Again: showPurchase}
	r.Get("/purchases/{id}/", live.Page(showPurchase))
	r.Post("/purchases/{id}/buy", web.Action(live, Buy, thePurchase, stay))
	r.Post("/purchases/{id}/decide", web.Action(live, Decide, thePurchase, stay))
	r.Post("/purchases/{id}/cancel", web.Action(live, Cancel, thePurchase, stay))
	return r
}

var thePurchase = web.ByPath(Purchases, "id")

func showPurchase(r *http.Request) (templ.Component, error) {
	purchase, err := thePurchase(r)
	return purchasePage(purchase), err
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

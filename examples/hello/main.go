package main

import (
	"context"
	"log"
	"os"
	"os/signal"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/web"
)

// Counter is an actor. Its state is stored in the database after each message.
type Counter struct{ N int }

// Increase handles the message "increase".
func (c *Counter) Increase(*actors.Turn[Counter]) error {
	c.N++
	return nil
}

func (c Counter) Value() int { return c.N }

var (
	Counters = actors.Define("counter", func() Counter { return Counter{} })
	Increase = actors.BareCommand(Counters, "increase", (*Counter).Increase)
	Value    = actors.Shared(Counters, "value", Counter.Value) // pages can show it
)

func main() {
	ctx, _ := signal.NotifyContext(context.Background(), os.Interrupt) // ends the program properly after Ctrl+C
	db, err := sqlite.Open(ctx, "hello.db")
	check(err)
	policy := actors.Rules(Counters.Public(), Increase.Public()) // what has no rule is denied
	rt, err := runtime.Open(ctx, db, runtime.Config{Types: []actors.AnyType{Counters}, Policy: policy})
	check(err)
	live, err := web.New(rt, web.Config{})
	check(err)

	r := chi.NewRouter()
	live.Mount(r)
	r.Get("/", live.Page(web.Show(page)))
	r.Post("/increase", web.Action(live, Increase, web.To(Counters.Ref("clicks")), web.Answer{Next: "/"}))
	log.Print("open http://127.0.0.1:8080 in two windows")
	check(live.Serve(ctx, "127.0.0.1:8080", r))
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

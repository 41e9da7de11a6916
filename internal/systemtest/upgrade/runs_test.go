package upgrade

import (
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/systemtest/upgrade/testdata/app"
)

// A history is the same document in all databases, so SQLite stands for them.
func TestU4_LastReleaseContinuesARunThatTheCurrentCodeHasStored(t *testing.T) {
	t.Parallel()
	r := lastRelease
	program, db := r.build(t), newDatabase(t, "sqlite")
	r.load(t, db)
	w := findWork(t, r, db)
	w.open(t)
	order := app.Orders.Ref("begun by the current code")
	w.run(t)
	_, err := app.Fulfil.Ask(t.Context(), w.rt, order, "lamp")
	check(t, err)
	eventually(t, "the state after the first step", func() []string { return snapshot(t, w, order).Lines }, []string{"waiting"})
	w.stop()

	w.open(t) // without workers
	_, err = app.Approve.Tell(t.Context(), w.rt, order)
	check(t, err)
	start(t, program, "work", db).await(t, "open")
	typ, id := order.Address()
	eventually(t, "the status of the run", func() actors.RunStatus {
		actor, _, err := w.admin.Actor(t.Context(), actors.Address{Type: typ, ID: id})
		check(t, err)
		return actor.Run
	}, actors.RunCompleted)
	result, err := app.Fulfil.Result(t.Context(), w.rt, order)
	check(t, err)
	equal(t, "its result", result, "lamp from the new process: deposit by the new process, rest by the new process")
}

package table_test

import (
	"testing"

	"github.com/lockstep-go/lockstep/actors"
)

func TestChecksDoNotFillTheMailboxOfAPausedRun(t *testing.T) {
	withWatches(t, func(t *testing.T, w *watches) {
		w.setStatus("roof", "open")
		w.wantLog("roof", "started")
		must(t, errorOf(w.rt.Admin().Unchecked().Pause(actors.AsServer(t.Context()), actors.Address{Type: "watch", ID: "roof"})))
		must(t, errorOf(deleteAs(w.workshop, "ada", w.orders, "roof")))
		for range 24 {
			w.check()
		}
		if n := w.actor("roof").Pending; n > 2 {
			t.Errorf("%d notices wait after the checks of a day", n)
		}
	})
}

package runtime_test

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
)

func TestO17_NoProcessStartsAnEffectOfAStoppedQueue(t *testing.T) {
	for _, queue := range []string{"print", "printer"} { // the effect's own, and one with limits
		t.Run(queue, func(t *testing.T) {
			inTime(t, func(t *testing.T) {
				var effect *actors.EffectType[pad, string, int]
				p := definePads(func(turn *actors.Turn[pad], _ *pad, line string) error { effect.Emit(turn, line); return nil })
				effect = actors.Effect[string, int](p.Type, "print")
				if queue == "printer" {
					effect.UseQueue(actors.Queue(queue, actors.QueueConfig{Total: actors.Limit{Concurrency: 5}}))
				}
				var attempts atomic.Int64
				cfg := config(p)
				cfg.Effects = []actors.Executor{effect.By(func(_ context.Context, c actors.EffectCall[string]) (int, error) {
					attempts.Add(int64(c.Attempt))
					return 0, nil
				})}
				db := openStore(t)
				workers, admin := []*process{start(t, db, cfg), start(t, db, cfg)}, idle(t, db, cfg).Admin()
				emit := func() {
					for i := range 4 {
						p.ask(t, workers[i%2].Runtime, fmt.Sprint(i), "line")
					}
					pass(100 * time.Millisecond)
				}
				expect := func(when string, started, waiting int) {
					t.Helper()
					list, err := admin.Queues(t.Context())
					if err != nil || int(attempts.Load()) != started || list[0].Waiting != waiting || list[0].StoppedUntil.IsZero() != (waiting == 0) {
						t.Fatalf("%s: %d attempts, %+v, %v, want %d attempts and %d waiting", when, attempts.Load(), list, err, started, waiting)
					}
				}
				emit()
				expectIs(t, "stop", admin.StopQueue(t.Context(), queue, time.Now().Add(time.Hour)), nil)
				emit()
				pass(3 * time.Second)
				expect("stopped", 4, 4)
				expectIs(t, "start", admin.StartQueue(t.Context(), queue), nil)
				pass(3 * time.Second)
				expect("started", 8, 0)
				as[*runtime.OutOfRange](t, admin.StopQueue(t.Context(), "scanner", time.Now().Add(time.Hour)))
				as[*runtime.OutOfRange](t, admin.StopQueue(t.Context(), queue, time.Now().Add(-time.Hour)))

				expectIs(t, "stop", admin.StopQueue(t.Context(), queue, time.Now().Add(time.Hour)), nil)
				emit()
				db.Offset(time.Hour)
				pass(3 * time.Second)
				expect("after its time", 12, 0)
			})
		})
	}
}

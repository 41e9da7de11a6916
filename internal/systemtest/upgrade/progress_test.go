package upgrade

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/systemtest/upgrade/testdata/app"
	"github.com/lockstep-go/lockstep/runtime"
)

// The old process claims a report while the new one has no free worker. It does not know the message, and gives it back.
func TestN1_ProcessOfTheLastReleaseLosesNoReport(t *testing.T) {
	program := lastRelease.build(t)
	onEachDatabase(t, func(t *testing.T, db *database) {
		type log struct {
			Streamed string `json:"streamed"`
		}
		logs := actors.Define(app.Logs.Name(), func() log { return log{} })
		stream := actors.Effect[actors.None, actors.None](logs, "stream")
		streamed := actors.Reports(stream, "streamed", func(l *log, _ *actors.Turn[log], r actors.Reported[actors.None, string]) error {
			l.Streamed += strings.Join(r.Items, "")
			return nil
		})
		begin := actors.BareCommand(logs, "begin", func(_ *log, t *actors.Turn[log]) error {
			stream.Emit(t, actors.None{})
			return nil
		})
		begun, occupied, free := make(chan struct{}), make(chan struct{}), make(chan struct{})
		occupy := actors.BareCommand(logs, "occupy", func(*log, *actors.Turn[log]) error {
			close(occupied)
			<-free
			return nil
		})
		generation := func() string {
			return db.texts(t, "SELECT generation FROM lockstep_instances WHERE actor_id = 'stream'")[0]
		}
		report := make(chan struct{})
		cfg := app.Config()
		cfg.Workers, cfg.Types, cfg.EffectTimeout = 1, []actors.AnyType{logs}, time.Hour
		cfg.Effects = []actors.Executor{stream.By(func(ctx context.Context, _ actors.EffectCall[actors.None]) (none actors.None, err error) {
			close(begun)
			<-report
			for n := 0; n < 10 && err == nil; n++ {
				err = streamed.Report(ctx, fmt.Sprint(n))
			}
			return none, err
		})}

		db.exec(t, app.CreateSales)
		start(t, program, "work", db).await(t, "open")
		rt := runCurrent(t, db, cfg)
		check(t, begin.Ask(t.Context(), rt, logs.Ref("stream")))
		<-begun
		_, err := occupy.Tell(t.Context(), rt, logs.Ref("other"))
		check(t, err)
		<-occupied
		before := generation()
		close(report)
		for generation() == before {
			time.Sleep(10 * time.Millisecond)
		}
		close(free)
		got := log{}
		for end := time.Now().Add(time.Minute); got.Streamed != "0123456789" && time.Now().Before(end); time.Sleep(10 * time.Millisecond) {
			got, err = logs.Ref("stream").Snapshot(t.Context(), rt)
			check(t, err)
		}
		if got.Streamed != "0123456789" {
			t.Errorf("the actor has got %q", got.Streamed)
		}
	})
}

// runCurrent runs the current code until the test ends.
func runCurrent(t *testing.T, db *database, cfg runtime.Config) *runtime.Runtime {
	store, err := app.OpenDatabase(t.Context(), db.dialect, db.dsn)
	check(t, err)
	rt, err := runtime.Open(t.Context(), store, cfg)
	check(t, err)
	ended := make(chan error, 1)
	go func() { ended <- rt.Run(t.Context()) }()
	t.Cleanup(func() {
		check(t, <-ended)
		check(t, rt.Close())
		check(t, store.Close())
	})
	for !rt.Ready() {
		time.Sleep(time.Millisecond)
	}
	return rt
}

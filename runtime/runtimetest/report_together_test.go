package runtimetest_test

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
)

func TestReportSendsItsItemsInOneMessage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		type batches struct{ Sizes []int }
		typ := actors.Define("batches", func() batches { return batches{} })
		count := actors.Effect[int, actors.None](typ, "count")
		counted := actors.Reports(count, "counted", func(b *batches, _ *actors.Turn[batches], r actors.Reported[int, int]) error {
			if len(r.Items) > 0 {
				b.Sizes = append(b.Sizes, len(r.Items))
			}
			return nil
		})
		begin := actors.BareCommand(typ, "begin", func(_ *batches, t *actors.Turn[batches]) error {
			count.Emit(t, 1)
			return nil
		})
		rt := runtimetest.Open(t, typ)
		if err := begin.Ask(t.Context(), rt, typ.Ref("a")); err != nil {
			t.Fatal(err)
		}
		call := runtimetest.Staged(rt, count).One(t)
		time.Sleep(500 * time.Millisecond)
		if err := runtimetest.Report(call, counted, make([]int, 50_000)...); err != nil {
			t.Fatal(err)
		}
		if got := runtimetest.Snapshot(t, rt, typ.Ref("a")).Sizes; !slices.Equal(got, []int{50_000}) {
			t.Errorf("the messages have %v items", got)
		}
	})
}

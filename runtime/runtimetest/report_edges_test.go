package runtimetest_test

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
)

func TestReportReturnsIfItsHandlerFails(t *testing.T) {
	test := func(t *testing.T) {
		type text struct{ Text string }
		typ := actors.Define("text", func() text { return text{} })
		write := actors.Effect[int, actors.None](typ, "write")
		wrote := actors.Reports(write, "wrote", func(_ *text, _ *actors.Turn[text], r actors.Reported[int, string]) error {
			if len(r.Items) > 0 {
				return errors.New("a mistake in the handler")
			}
			return nil
		})
		begin := actors.BareCommand(typ, "begin", func(_ *text, t *actors.Turn[text]) error {
			write.Emit(t, 1)
			return nil
		})
		rt := runtimetest.Open(t, typ)
		if err := begin.Ask(t.Context(), rt, typ.Ref("a")); err != nil {
			t.Fatal(err)
		}
		call, began := runtimetest.Staged(rt, write).One(t), time.Now()
		err := runtimetest.Report(call, wrote, "a")
		if took := time.Since(began); took > 200*time.Millisecond {
			t.Errorf("Report has let %v pass, and promises up to 200 ms: %v", took, err)
		}
	}
	synctest.Test(t, test)
}

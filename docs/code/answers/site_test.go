package answers

import (
	"testing"
	"testing/synctest"

	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

func TestAnotherWindowSeesAndStopsTheAnswer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rt := runtimetest.OpenConfig(t, runtime.Config{Policy: policy})
		live, err := web.New(rt, web.Config{})
		check(t, err)
		site := webtest.Serve(t, live, routes(live))
		laptop, phone := site.Visitor().Get("/chats/team"), site.Visitor().Get("/chats/team")

		laptop.Form("[action$=ask]").Fill("value", "Why?").Press("Ask")
		call := runtimetest.Staged(rt, Generate).One(t)
		check(t, runtimetest.Report(call, Wrote, "Be", "cause"))
		phone.WaitText("#answer", "Because")

		phone.Form("[action$=stop]").Press("Stop")
		if runtimetest.Report(call, Wrote, " of") == nil {
			t.Error("a report after Stop was accepted")
		}
	})
}

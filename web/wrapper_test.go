package web_test

import (
	"context"
	"encoding/json"
	"net/http"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/web"
)

type nameplate struct{ Name string }

// forwarding sends each message to one actor, as a wrapper for aliases does.
type forwarding struct {
	*runtime.Runtime
	to string
}

func (f forwarding) AskCall(ctx context.Context, c actors.Call) (json.RawMessage, error) {
	c.ID = f.to
	return f.Runtime.AskCall(ctx, c)
}

func TestPolicyIsAskedAboutACallThatAWrapperHasChanged(t *testing.T) {
	plates := actors.Define("nameplate", func() nameplate { return nameplate{} })
	engrave := actors.Command(plates, "engrave", func(p *nameplate, _ *actors.Turn[nameplate], in nameplate) error {
		*p = in
		return nil
	})
	onlyAda := engrave.Senders(func(_ context.Context, id string, _ nameplate) error { return actors.AllowIf(id == "ada") })
	rt := runtimetest.OpenConfig(t, runtime.Config{Types: []actors.AnyType{plates}, Policy: actors.Rules(plates.Public(), onlyAda)})
	for to, want := range map[string]struct {
		status int
		name   string
	}{"ada": {http.StatusSeeOther, "Ada"}, "bob": {http.StatusForbidden, ""}} {
		live, err := web.New(forwarding{rt.Runtime, to}, web.Config{})
		if err != nil {
			t.Fatal(err)
		}
		action := web.Action(live, engrave, web.To(plates.Ref("ada")), web.Answer{Next: "/", Editable: []string{"Name"}})
		answer := post(t, action, "/", "Name=Ada", nil)
		if name := runtimetest.Snapshot(t, rt, plates.Ref(to)).Name; answer.Code != want.status || name != want.name {
			t.Errorf("forwarded to %s: status %d and name %q, want %v", to, answer.Code, name, want)
		}
	}
}

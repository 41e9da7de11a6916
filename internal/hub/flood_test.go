package hub_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"runtime"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/hub"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime"
)

// fewLines is how many lines one request may write to the log.
const fewLines = 5

// pollWith sends a poll of the viewer "raw" with these commands.
func (h *testHub) pollWith(commands string) *httptest.ResponseRecorder {
	r := httptest.NewRequest(http.MethodPost, "http://shop.example/poll", strings.NewReader(`{"protocol":["lockstep.v1"],"commands":[`+commands+`]}`))
	r.Header = http.Header{"Origin": {"http://shop.example"}, "Content-Type": {"application/json"}, "X-User": {"raw"}}
	w := httptest.NewRecorder()
	h.hub.PollHandler().ServeHTTP(w, r)
	return w
}

// subscribeAll returns one command that subscribes n scopes.
func subscribeAll(n int, token func(i int) string) string {
	cmd := wire.Command{Type: "sub", Number: 1}
	for i := range n {
		cmd.Scopes = append(cmd.Scopes, wire.Subscribe{Scope: fmt.Sprint("s", i), Token: token(i)})
	}
	return string(must(json.Marshal(cmd)))
}

func repeated(command string, n int) string { return strings.Repeat(command+",", n-1) + command }

func TestR47_PollWithTooManyCommandsIsRefusedBeforeTheyAreDecoded(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		commands := repeated("0", 2_000_000)
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		answer := h.pollWith(commands)
		runtime.ReadMemStats(&after)
		if answer.Code != http.StatusRequestEntityTooLarge || !contains(answer.Body.String(), "at most 4000 commands") || h.log.String() != "" {
			t.Errorf("answered %d %.100q with %d log lines, want 413 with the limit, and none", answer.Code, answer.Body, h.log.count("\n"))
		}
		if allocated := (after.TotalAlloc - before.TotalAlloc) >> 20; allocated > 64 {
			t.Errorf("a poll of 4 MB allocated %d MiB", allocated)
		}
	})
}

// A page whose scopes have subscribed one by one sends a subscribe and an activity for each.
func TestR34_LargestPollOfAPageIsAnswered(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		token := h.token("raw", "", cart("a"), tN)
		var commands []string
		for i := range wire.MaxScopes {
			commands = append(commands, string(subscribeFrame(i+1, fmt.Sprint("s", i), token)), fmt.Sprintf(`{"t":"do","s":"s%d"}`, i))
		}
		if n := strings.Count(h.pollWith(strings.Join(commands, ",")).Body.String(), `"t":"ok"`); n != wire.MaxScopes {
			t.Errorf("%d scopes were answered", n)
		}
	})
}

func TestR47_NothingIsCarriedOutAfterTheRefusal(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		token := h.token("raw", "", cart("a"), tN)
		h.pollWith("") // the first poll is logged
		for name, commands := range map[string]string{
			"invalid commands": repeated("0", 3000) + "," + string(subscribeFrame(1, "s", token)),
			"pings":            repeated(`{"t":"ping"}`, 3000) + "," + string(subscribeFrame(1, "s", token)),
			"forged tokens": subscribeAll(3000, func(i int) string {
				if i == 2999 {
					return token
				}
				return "forged"
			}),
		} {
			policies, lines := w.count(&w.policies), h.log.count("\n")
			answer := h.pollWith(commands).Body.String()
			if !contains(answer, `"close":{"code":4400`) || len(answer) > 200 {
				t.Errorf("%s were answered %.200q, want only close code 4400", name, answer)
			}
			if policies, lines = w.count(&w.policies)-policies, h.log.count("\n")-lines; policies != 0 || lines != 1 {
				t.Errorf("%s caused %d calls of policies and %d log lines, want 0 and 1", name, policies, lines)
			}
		}
	})
}

func TestR47_PingsAreLimited(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w, func(c *hub.Config) { c.Heartbeat = -1 })
		for _, c := range []struct {
			name          string
			frame         []byte
			pause         time.Duration
			pong          string
			code, atLeast int
			atMost        int
		}{
			{"a ping each second", textFrame(`{"t":"ping"}`), time.Second, `{"t":"pong"}`, 0, 1000, 1000},
			{"a flood", textFrame(`{"t":"ping"}`), 0, `{"t":"pong"}`, wire.CloseProtocol, 0, 100},
			{"a control frame each second", clientFrame(0x89, []byte("hello?")), time.Second, "hello?", 0, 1000, 1000},
			{"a flood of control frames", clientFrame(0x89, []byte("hello?")), 0, "hello?", 0, 1, 100},
		} {
			client := h.connectRaw(atOnce)
			for range 1000 {
				client.repeat(1, c.frame)
				time.Sleep(c.pause)
			}
			synctest.Wait()
			frames, code := client.received()
			if pongs := strings.Count(strings.Join(frames, "\n"), c.pong); code != c.code || pongs < c.atLeast || pongs > c.atMost {
				t.Errorf("%s: %d pongs and close code %d, want %d to %d and %d", c.name, pongs, code, c.atLeast, c.atMost, c.code)
			}
			_ = client.Close()
			<-client.done
		}
	})
}

// Each case is one subscribe of 500 scopes that all fail in the same way.
func TestR47_OneRequestWritesFewLogLines(t *testing.T) {
	broken := errors.New("broken")
	tBroken := wire.Target{Component: "broken"}
	for name, c := range map[string]struct {
		prepare func(*testApp, *hub.Config)
		want    string
	}{
		"too many objects": {func(_ *testApp, c *hub.Config) { c.MaxScopes = 1 }, "shows too much"},
		"a policy fails": {func(w *testApp, _ *hub.Config) {
			w.allow = func(context.Context, actors.Request) error { return broken }
		}, "a policy failed"},
		"middleware refuses": {func(_ *testApp, c *hub.Config) {
			c.Subscribe = []realtime.Middleware{func(realtime.SubscribeFunc) realtime.SubscribeFunc {
				return func(context.Context, actors.Request) error { return errRefused }
			}}
		}, "refused by middleware"},
		"a component fails": {func(w *testApp, _ *hub.Config) {
			w.parts["broken"] = part{render: func(context.Context, wire.RenderRequest, state) (string, []wire.Target, error) {
				return "", nil, broken
			}}
		}, "rendering a component failed"},
		"a group function panics": {func(w *testApp, _ *hub.Config) {
			w.parts["broken"] = part{audience: wire.ByGroup, group: func(context.Context) string { panic(broken) }}
		}, "the group function"},
	} {
		for _, transport := range []string{"poll", "socket"} {
			t.Run(name+"/"+transport, func(t *testing.T) {
				bubble(t, func(t *testing.T, w *testApp) {
					w.parts["broken"] = w.parts["n"]
					h := open(t, w, func(cfg *hub.Config) { c.prepare(w, cfg) })
					command := subscribeAll(500, func(i int) string { return h.token("raw", "", cart(fmt.Sprint(i)), tBroken) })
					if transport == "poll" {
						h.pollWith(command)
					} else {
						client := h.connectRaw(atOnce)
						defer func() { _ = client.Close(); <-client.done }()
						client.repeat(1, textFrame(command))
					}
					synctest.Wait()
					if lines := h.log.count("\n"); lines > fewLines || h.log.count(c.want) == 0 {
						t.Errorf("the log has %d lines, want a few with %q:\n%.500s", lines, c.want, h.log)
					}
				})
			})
		}
	}
}

func TestLogSaysHowManyEqualLinesItLeftOut(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		w.allow = func(context.Context, actors.Request) error { return errors.New("broken") }
		h := open(t, w)
		token := func(int) string { return h.token("raw", "", cart("a"), tN) }
		h.pollWith(subscribeAll(100, token))
		time.Sleep(time.Minute)
		h.pollWith(subscribeAll(1, token))
		if h.log.count("a policy failed") != 4 || h.log.count("omitted=97") != 1 {
			t.Errorf("the log of 101 failures should have four lines and count the other 97:\n%.1000s", h.log)
		}
	})
}

// One token can be sent for many scopes. The answers that wait in memory are limited, and the other scopes ask again.
func TestR47_AnswersToOneRequestAreLimited(t *testing.T) {
	onBothTransports(t, func(t *testing.T, w *testApp) {
		big := wire.Target{Component: "big"}
		w.parts["big"] = part{render: func(context.Context, wire.RenderRequest, state) (string, []wire.Target, error) {
			return strings.Repeat("x", 10_000), nil, nil
		}}
		h := open(t, w, func(c *hub.Config) { c.MaxPending = 100_000 })
		token := h.token("raw", "", cart("a"), big)
		if size := h.pollWith(repeated(subscribeAll(10, func(int) string { return token }), 50)).Body.Len(); size > 200_000 {
			t.Errorf("the answer to a poll has %d bytes", size)
		}
		p := h.browse("x")
		var names []string
		for i := range 30 {
			names = append(names, fmt.Sprint("s", i))
			p.get(names[i], cart(names[i]), big).version = ""
		}
		p.subscribe(names...)
		settle()
		if n := len(p.received("no")); n != 20 {
			t.Errorf("%d of 30 scopes of 10 KB must ask again, want 20", n)
		}
		time.Sleep(10 * time.Second)
		synctest.Wait()
		answers := p.received("ok") // a poll that waits has subscribed all scopes again
		for _, name := range names {
			if !slices.ContainsFunc(answers, func(f wire.Frame) bool { return f.Scope == name }) {
				t.Errorf("scope %s was never answered", name)
			}
		}
	})
}

package hub_test

import (
	"bufio"
	"context"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/internal/wire"
)

// holding keeps the status until it is flushed, and assumes that what it wraps has all methods. So does the ResponseWriter of Gin.
type holding struct {
	http.ResponseWriter
	status int
}

func (w *holding) Unwrap() http.ResponseWriter { return w.ResponseWriter }
func (w *holding) WriteHeader(status int)      { w.status = status }

func (w *holding) Flush() {
	w.ResponseWriter.WriteHeader(w.status)
	w.ResponseWriter.(http.Flusher).Flush()
}

func (w *holding) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	return w.ResponseWriter.(http.Hijacker).Hijack()
}

// swallowing never passes the status on.
type swallowing struct{ http.ResponseWriter }

func (w swallowing) Unwrap() http.ResponseWriter { return w.ResponseWriter }
func (w swallowing) WriteHeader(int)             {}

func TestSocketConnectsBehindMiddlewareThatHoldsTheStatusBack(t *testing.T) {
	for name, wrapper := range map[string]func(http.ResponseWriter) http.ResponseWriter{
		"until a flush": func(w http.ResponseWriter) http.ResponseWriter { return &holding{ResponseWriter: w} },
		"around a wrapper that has only Unwrap": func(w http.ResponseWriter) http.ResponseWriter {
			return &holding{ResponseWriter: &wrapped{ResponseWriter: w}}
		},
		"to compress": func(w http.ResponseWriter) http.ResponseWriter {
			w.Header().Set("Vary", "Origin, Accept-Encoding")
			w.Header().Set("Content-Encoding", "gzip")
			return swallowing{w}
		},
	} {
		bubble(t, func(t *testing.T, w *testApp) {
			h := open(t, w)
			h.dial = serve(t, http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) { h.hub.ServeHTTP(wrapper(rw), r) }))
			ws, answer, err := dialSocket(h.dial, "http://shop.example", nil)
			if err != nil {
				t.Fatalf("%s: %v", name, err)
			}
			defer func() { _ = ws.CloseNow() }()
			if encoding := answer.Header.Get("Content-Encoding"); encoding != "" {
				t.Errorf("%s: the answer has the encoding %q", name, encoding)
			}
			if _, text, err := ws.Read(t.Context()); err != nil || !contains(string(text), `"t":"hello"`) {
				t.Errorf("%s: read %q, %v, want hello", name, text, err)
			}
		})
	}
}

func TestLongPollingIsLoggedWithItsLikelyCauseOnceAnHour(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		token := h.token("alice", "session", cart("a"), tN)
		lines := 0
		wantCause := func(cause string) {
			t.Helper()
			synctest.Wait()
			h.poll(0, token, "")
			h.poll(0, token, "")
			lines++
			if log := h.log.String(); strings.Count(log, "uses long polling") != lines || !contains(log, cause) {
				t.Fatalf("the log has %q, want %d lines about polling, the last with %q", log, lines, cause)
			}
			time.Sleep(time.Hour)
		}
		wantCause("no request for a socket has arrived")

		if _, _, err := dialSocket(h.dial, "http://other.example", nil); err == nil {
			t.Fatal("a foreign origin got a socket")
		}
		wantCause("cannot be upgraded")

		ws, _, err := dialSocket(h.dial, "http://shop.example", nil)
		if err != nil {
			t.Fatal(err)
		}
		_ = ws.CloseNow()
		wantCause("does not reach the browser")

		p := h.browse("alice")
		p.get("s", cart("a"), tN)
		p.subscribe("s")
		synctest.Wait()
		p.drop()
		wantCause("those of other pages work")
	})
}

func TestPollThatMiddlewareRefusedIsLoggedOnce(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		for _, status := range []string{"", "502", "400 and more", "400", "403"} {
			r := httptest.NewRequest(http.MethodHead, "/poll", nil)
			r.Header.Set("Lockstep-Refused", status)
			h.hub.PollHandler().ServeHTTP(httptest.NewRecorder(), r)
		}
		if log := h.log.String(); strings.Count(log, "ExemptPath") != 1 || !contains(log, "status=400") {
			t.Errorf("the log has %q, want one line with the status 400 and the fix", log)
		}
	})
}

func TestPollOutlastsTheWriteTimeoutOfAServerOfHTTP2(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		var protocols http.Protocols
		protocols.SetUnencryptedHTTP2(true)
		listener := newPipes()
		server := &http.Server{Handler: h.hub.PollHandler(), Protocols: &protocols, WriteTimeout: 5 * time.Second}
		go func() { _ = server.Serve(listener) }()
		defer func() { _ = server.Close() }()
		transport := &http.Transport{DialContext: listener.dial, Protocols: &protocols}
		defer transport.CloseIdleConnections()

		body := strings.NewReader(`{"protocol":["` + wire.Subprotocol + `"],"wait":15000}`)
		r := must(http.NewRequestWithContext(context.Background(), http.MethodPost, "http://shop.example/poll", body))
		r.Header = http.Header{"Origin": {"http://shop.example"}, "Content-Type": {"application/json"}}
		answer, err := transport.RoundTrip(r)
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = answer.Body.Close() }()
		if text, err := io.ReadAll(answer.Body); err != nil || !contains(string(text), `"t":"hello"`) {
			t.Errorf("the poll got %q, %v", text, err)
		}
	})
}

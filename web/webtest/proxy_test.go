package webtest_test

import (
	"bytes"
	"compress/flate"
	"context"
	"errors"
	"io"
	"maps"
	"net"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/coder/websocket"

	"github.com/lockstep-go/lockstep/web/webtest"
)

// proxy is the network between one browser and the site. It disturbs the browser's connection as a webtest.Page does its own.
type proxy struct {
	site       *webtest.Site
	user, team string
	polls      bool // WebSockets do not get through

	mu         sync.Mutex
	connection *proxied
}

// proxied is one connection through a proxy: a WebSocket or a poll.
type proxied struct {
	send   func(frame []byte) error // to the browser
	close  func()
	faults webtest.Faults
	lossy  bool          // frames were lost
	frozen chan struct{} // closed by thaw; nil while frames pass
	over   chan struct{}
	once   sync.Once
}

func (c *proxied) cut() {
	c.once.Do(func() {
		close(c.over)
		c.close()
	})
}

func (x *proxy) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	r.Header.Set("X-User", x.user)
	r.Header.Set("X-Role", x.team)
	switch {
	case strings.HasSuffix(r.URL.Path, "/socket") && x.polls:
		http.Error(w, "WebSockets are blocked", http.StatusBadGateway)
	case strings.HasSuffix(r.URL.Path, "/socket"):
		x.socket(w, r)
	case strings.HasSuffix(r.URL.Path, "/poll") && r.Method == http.MethodPost:
		x.poll(w, r)
	default:
		x.site.Handler().ServeHTTP(w, r)
	}
}

// client returns a client that reaches the site.
func (x *proxy) client() *http.Client {
	dial := func(ctx context.Context, _, _ string) (net.Conn, error) { return x.site.Dial(ctx) }
	return &http.Client{Transport: &http.Transport{DialContext: dial, DisableKeepAlives: true}}
}

// use makes c the browser's connection. The faults of a page that polls continue with its next request.
func (x *proxy) use(c *proxied) *proxied {
	c.over = make(chan struct{})
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.polls && x.connection != nil {
		c.faults, c.lossy, c.frozen = x.connection.faults, x.connection.lossy, x.connection.frozen
	}
	x.connection = c
	return c
}

// wait returns when the connection is not frozen, or over.
func (x *proxy) wait(c *proxied) {
	x.mu.Lock()
	frozen := c.frozen
	x.mu.Unlock()
	if frozen != nil {
		select {
		case <-frozen:
		case <-c.over:
		}
	}
}

func (x *proxy) socket(w http.ResponseWriter, r *http.Request) {
	offered := strings.FieldsFunc(r.Header.Get("Sec-WebSocket-Protocol"), func(c rune) bool { return c == ',' || c == ' ' })
	site, _, err := websocket.Dial(r.Context(), "ws://"+r.Host+r.URL.Path, &websocket.DialOptions{
		HTTPClient: x.client(), Subprotocols: offered,
		HTTPHeader: http.Header{"Origin": r.Header["Origin"], "X-User": {x.user}, "X-Role": {x.team}},
	})
	if err != nil {
		http.Error(w, "the site cannot be reached", http.StatusBadGateway)
		return
	}
	browser, err := websocket.Accept(w, r, &websocket.AcceptOptions{Subprotocols: []string{site.Subprotocol()}})
	if err != nil {
		site.CloseNow()
		return
	}
	site.SetReadLimit(-1)
	browser.SetReadLimit(-1)
	writeTo := func(to *websocket.Conn) func([]byte) error {
		return func(text []byte) error { return to.Write(context.Background(), websocket.MessageText, text) }
	}
	c := x.use(&proxied{send: writeTo(browser), close: func() { browser.CloseNow(); site.CloseNow() }})
	go relay(browser, site, c, writeTo(site))
	relay(site, browser, c, func(text []byte) error {
		x.wait(c)
		x.mu.Lock()
		defer x.mu.Unlock()
		var errs []error
		for _, frame := range c.faults.Pass(text) {
			errs = append(errs, c.send(frame))
		}
		return errors.Join(errs...)
	})
}

// relay passes frames on, and in the end the reason of the close. It inflates compressed frames, because the faults read them.
func relay(from, to *websocket.Conn, c *proxied, pass func([]byte) error) {
	for {
		kind, text, err := from.Read(context.Background())
		if err == nil && kind == websocket.MessageBinary {
			text, err = io.ReadAll(flate.NewReader(bytes.NewReader(text)))
		}
		if err != nil {
			if closed, ok := errors.AsType[websocket.CloseError](err); ok && closed.Code != websocket.StatusNoStatusRcvd {
				go to.Close(closed.Code, closed.Reason) // waits for the other side
			}
			time.AfterFunc(time.Second, c.cut)
			return
		}
		if pass(text) != nil {
			c.cut()
			return
		}
	}
}

// poll passes a poll on, and its answer as a whole.
func (x *proxy) poll(w http.ResponseWriter, r *http.Request) {
	ctx, cancel := context.WithCancel(r.Context())
	defer cancel()
	c := x.use(&proxied{send: func([]byte) error { return nil }, close: cancel})
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return
	}
	request, err := http.NewRequestWithContext(ctx, r.Method, "http://"+r.Host+r.URL.Path, bytes.NewReader(body))
	if err != nil {
		return
	}
	request.Header = r.Header.Clone()
	response, err := x.client().Do(request)
	if err != nil {
		http.Error(w, "the site cannot be reached", http.StatusBadGateway)
		return
	}
	defer response.Body.Close()
	answer, err := io.ReadAll(response.Body)
	x.wait(c)
	x.mu.Lock()
	lost := c.faults.LosesNext()
	x.mu.Unlock()
	if err != nil || lost || ctx.Err() != nil {
		http.Error(w, "the answer was lost", http.StatusBadGateway)
		return
	}
	maps.Copy(w.Header(), response.Header)
	w.WriteHeader(response.StatusCode)
	w.Write(answer)
}

// disturb changes the browser's connection, if there is one.
func (x *proxy) disturb(f func(*proxied)) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.connection != nil {
		f(x.connection)
	}
}

func (x *proxy) cut() { x.disturb((*proxied).cut) }

func (x *proxy) freeze() {
	x.disturb(func(c *proxied) {
		if c.frozen == nil {
			c.frozen = make(chan struct{})
		}
	})
}

func (x *proxy) thaw() {
	x.disturb(func(c *proxied) {
		if c.frozen != nil {
			close(c.frozen)
			c.frozen = nil
		}
	})
}

func (x *proxy) drop(n int) {
	x.disturb(func(c *proxied) {
		c.faults.DropNext(n)
		c.lossy = true
	})
}

func (x *proxy) repeat(n int) { x.disturb(func(c *proxied) { c.faults.RepeatNext(n) }) }

func (x *proxy) reorder(n int) {
	x.disturb(func(c *proxied) {
		for _, frame := range c.faults.ReorderNext(n) {
			c.send(frame)
		}
	})
}

// isLossy reports whether the browser lacks frames until it reconnects.
func (x *proxy) isLossy() (lossy bool) {
	x.disturb(func(c *proxied) { lossy = c.lossy })
	return lossy
}

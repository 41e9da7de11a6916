package static_test

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/chromedp"
	"github.com/coder/websocket"
	"github.com/lockstep-go/lockstep/static"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/firefoxtest"
)

func TestMain(m *testing.M) {
	os.Exit(firefoxtest.Main(func() int { return chromiumtest.Main(m) }))
}

// policy is the strictest one under which the client works. The name "test" is for HTML that tests put into pages.
const policy = "default-src 'self'; require-trusted-types-for 'script'; trusted-types lockstep test"

// frame is any frame of the protocol, in either direction.
type frame struct {
	T         string      `json:"t"`
	N         int         `json:"n,omitempty"`
	S         string      `json:"s,omitempty"`
	Lists     bool        `json:"lists,omitempty"`
	Scopes    []subscribe `json:"scopes,omitempty"`
	I         string      `json:"i,omitempty"`
	R         string      `json:"r,omitempty"`
	V         string      `json:"v,omitempty"`
	K         string      `json:"k,omitempty"`
	H         string      `json:"h,omitempty"`
	B         string      `json:"b,omitempty"`
	Token     string      `json:"token,omitempty"`
	X         []string    `json:"x,omitzero"`
	D         []change    `json:"d,omitzero"`
	F         []fragment  `json:"f,omitzero"`
	Reason    string      `json:"reason,omitempty"`
	Retry     bool        `json:"retry,omitempty"`
	After     int         `json:"after,omitempty"`
	Heartbeat int         `json:"heartbeat,omitempty"`
	Build     string      `json:"build,omitempty"`
}

// subscribe is what a "sub" frame says about one scope.
type subscribe struct {
	S     string `json:"s"`
	Token string `json:"token"`
	V     string `json:"v"`
}

// change is what an "l" frame says about one item.
type change struct {
	K string  `json:"k"`
	A *string `json:"a,omitempty"`
	H string  `json:"h,omitempty"`
}

type fragment struct {
	K string `json:"k"`
	R string `json:"r"`
	H string `json:"h"`
}

// heard is a command of a client. A subscribe of several scopes is noted once for each.
type heard struct {
	frame
	First bool // the scope shows exactly one version
	conn  *websocket.Conn
	num   int // of the connection, from 1
}

// stub is a server that speaks the protocol and leaves the meaning of tokens and versions to the test.
type stub struct {
	t   *testing.T
	url string
	mux *http.ServeMux

	mu        sync.Mutex
	body      string
	base      string // in front of the client's address
	policy    string // the page's Content-Security-Policy
	heartbeat int    // ms
	build     string
	shut      bool // refuses sockets
	reachable int  // the status of HEAD requests that ask whether the server can be reached
	version   string
	conns     map[*websocket.Conn]bool
	opened    int      // connections so far
	tried     int      // the same, with those that were refused
	loads     int      // of the page
	frames    int      // with subscribes
	texts     []string // the clients' frames as they came
	log       []heard
	onSub     func(heard) []frame
}

// newStub serves a page with this body. By default it answers a subscribe without HTML. Tokens are INSTANCE@REVISION.
func newStub(t *testing.T, body string) *stub {
	st := &stub{t: t, body: body, heartbeat: 25000, build: "b1", version: "lockstep.v1", policy: policy,
		reachable: http.StatusServiceUnavailable, mux: http.NewServeMux(), conns: map[*websocket.Conn]bool{}}
	st.onSub = func(h heard) []frame { return []frame{ok(h)} }
	st.mux.Handle("/lockstep/static/", http.StripPrefix("/lockstep/static", static.Handler()))
	st.mux.HandleFunc("GET /lockstep/socket", st.socket)
	st.mux.HandleFunc("HEAD /lockstep/poll", func(w http.ResponseWriter, r *http.Request) {
		st.mu.Lock()
		defer st.mu.Unlock()
		if st.reachable == http.StatusSeeOther {
			w.Header().Set("Location", "/sign-in")
		}
		w.WriteHeader(st.reachable)
	})
	st.mux.HandleFunc("GET /frame", func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/html")
		fmt.Fprint(w, "<!doctype html><title>frame</title><p>frame")
	})
	st.mux.HandleFunc("GET /{$}", func(w http.ResponseWriter, r *http.Request) {
		st.set(func(st *stub) { st.loads++ })
		st.writePage(w, http.StatusOK)
	})
	srv := httptest.NewServer(st.mux)
	t.Cleanup(func() {
		st.closeAll(websocket.StatusNormalClosure, "")
		srv.CloseClientConnections()
		srv.Close()
	})
	st.url = srv.URL
	return st
}

func ok(h heard, f ...fragment) frame {
	i, r, _ := strings.Cut(h.Token, "@")
	if f == nil {
		f = []fragment{}
	}
	return frame{T: "ok", N: h.N, S: h.S, I: i, R: r, V: h.Token, F: f}
}

func (st *stub) writePage(w http.ResponseWriter, status int) {
	st.mu.Lock()
	body, base, policy := st.body, st.base, st.policy
	st.mu.Unlock()
	h := w.Header()
	h.Set("Content-Type", "text/html; charset=utf-8")
	h.Set("Content-Security-Policy", policy)
	w.WriteHeader(status)
	fmt.Fprintf(w, `<!doctype html><html lang="en"><head><title>stub</title>
<link rel="stylesheet" href="%[3]s/lockstep/static/%[1]s/lockstep.css">
<script type="module" src="%[3]s/lockstep/static/%[1]s/lockstep.js"></script></head><body>%[2]s</body></html>`, static.Digest(), body, base)
}

func (st *stub) socket(w http.ResponseWriter, r *http.Request) {
	st.mu.Lock()
	st.tried++
	shut, version := st.shut, st.version
	st.mu.Unlock()
	if shut {
		http.Error(w, "shut", http.StatusServiceUnavailable)
		return
	}
	c, err := websocket.Accept(w, r, &websocket.AcceptOptions{Subprotocols: []string{version, "lockstep"}})
	if err != nil {
		return
	}
	c.SetReadLimit(128 << 10) // the protocol's
	if c.Subprotocol() != version {
		c.Close(4426, version)
		return
	}
	st.mu.Lock()
	st.conns[c] = true
	st.opened++
	num, hello := st.opened, frame{T: "hello", Heartbeat: st.heartbeat, Build: st.build}
	st.mu.Unlock()
	st.write(c, hello)
	if hello.Heartbeat < 1000 {
		go st.ping(c, time.Duration(hello.Heartbeat)*time.Millisecond)
	}
	for {
		_, data, err := c.Read(context.Background())
		if err != nil {
			st.mu.Lock()
			delete(st.conns, c)
			st.mu.Unlock()
			return
		}
		var f struct {
			frame
			Doing string `json:"d"` // in a frame of the server, d is a list
		}
		if err := json.Unmarshal(data, &f); err != nil {
			st.t.Errorf("frame %s: %v", data, err)
		}
		st.set(func(st *stub) { st.texts = append(st.texts, string(data)) })
		for _, answer := range st.hear(f.frame, c, num) {
			st.write(c, answer)
		}
	}
}

// hear notes a command and returns the answers to it.
func (st *stub) hear(f frame, c *websocket.Conn, num int) (answers []frame) {
	all := []heard{{frame: f, conn: c, num: num}}
	if f.T == "sub" {
		all = nil
		for _, s := range f.Scopes {
			all = append(all, heard{frame: frame{T: "sub", N: f.N, S: s.S, Token: s.Token, V: s.V, Lists: f.Lists}, First: s.V != "", conn: c, num: num})
		}
	}
	st.mu.Lock()
	st.log = append(st.log, all...)
	answer := st.onSub
	if f.T == "sub" {
		st.frames++
	}
	st.mu.Unlock()
	for _, h := range all {
		if h.T == "sub" {
			answers = append(answers, answer(h)...)
		}
	}
	return answers
}

func (st *stub) write(c *websocket.Conn, f frame) {
	data, _ := json.Marshal(f)
	st.writeText(c, string(data))
}

func (st *stub) writeText(c *websocket.Conn, text string) {
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	_ = c.Write(ctx, websocket.MessageText, []byte(text)) // the client may be gone
}

// ping sends heartbeats while the connection is open.
func (st *stub) ping(c *websocket.Conn, every time.Duration) {
	for range time.Tick(every) {
		st.mu.Lock()
		open := st.conns[c]
		st.mu.Unlock()
		if !open {
			return
		}
		st.write(c, frame{T: "ping"})
	}
}

func (st *stub) set(f func(*stub)) { st.mu.Lock(); f(st); st.mu.Unlock() }

func (st *stub) answerWith(f func(heard) []frame) { st.set(func(st *stub) { st.onSub = f }) }

// live sends new HTML of a target to all clients.
func (st *stub) live(i, r, k, h string) { st.send(frame{T: "f", I: i, R: r, K: k, H: h}) }

func (st *stub) send(f frame) {
	for _, c := range st.open() {
		st.write(c, f)
	}
}

func (st *stub) open() []*websocket.Conn {
	st.mu.Lock()
	defer st.mu.Unlock()
	var all []*websocket.Conn
	for c := range st.conns {
		all = append(all, c)
	}
	return all
}

// closeAll closes every socket as the server would.
func (st *stub) closeAll(code websocket.StatusCode, reason string) {
	for _, c := range st.open() {
		go c.Close(code, reason) // it waits for the peer, who may be gone
	}
}

// count returns how many commands of a type came so far.
func (st *stub) count(kind string) int { return len(st.all(kind)) }

func (st *stub) all(kind string) []heard {
	st.mu.Lock()
	defer st.mu.Unlock()
	var found []heard
	for _, h := range st.log {
		if h.T == kind {
			found = append(found, h)
		}
	}
	return found
}

func (st *stub) tries() int { st.mu.Lock(); defer st.mu.Unlock(); return st.tried }

func (st *stub) visits() int { st.mu.Lock(); defer st.mu.Unlock(); return st.loads }

// subscribes is how many frames with subscribes came so far.
func (st *stub) subscribes() int { st.mu.Lock(); defer st.mu.Unlock(); return st.frames }

func (st *stub) sockets() int { st.mu.Lock(); defer st.mu.Unlock(); return st.opened }

// await waits until a condition on the server's side holds.
func (st *stub) await(what string, done func() bool) {
	st.t.Helper()
	for end := time.Now().Add(20 * time.Second); !done(); time.Sleep(5 * time.Millisecond) {
		if time.Now().After(end) {
			st.t.Fatalf("never happened: %s\nopen: %d, opened: %d, frames: %+v", what, len(st.open()), st.sockets(), st.log)
		}
	}
}

func (st *stub) awaitSubs(n int) []heard {
	st.t.Helper()
	st.await(fmt.Sprintf("%d subscribes", n), func() bool { return st.count("sub") >= n })
	return st.all("sub")
}

// visit opens the page in a new window and waits until its scopes are connected.
func (st *stub) visit() *chromiumtest.Page {
	st.t.Helper()
	p := chromiumtest.Open(st.t).Visitor(st.t)
	p.Goto(st.url)
	connected(p)
	return p
}

func connected(p interface{ WaitFor(js string) }) {
	p.WaitFor(`document.documentElement.dataset.lsStatus === "connected" &&
		[...document.querySelectorAll("[data-ls-scope]")].every(s => s.dataset.lsStatus === "connected")`)
}

// scopeStatuses is an expression for the status of each scope of the page.
const scopeStatuses = `[...document.querySelectorAll("[data-ls-scope]")].map(s => s.dataset.lsStatus).join()`

// fence sends an update of fenceScope and waits until the page shows it, so that the effects of earlier frames are visible too.
func (st *stub) fence(p window) {
	st.t.Helper()
	fences++
	st.live("fence", fmt.Sprint(fences), "fence", fmt.Sprintf(`<i data-ls="fence">%d</i>`, fences))
	p.WaitText(`[data-ls="fence"]`, fmt.Sprint(fences))
}

var fences = 1

var fenceScope = scope("fence", "1", `<i data-ls="fence">1</i>`)

// attributes returns those of a scope whose token and version are its instance and revision.
func attributes(i, r string) string {
	return fmt.Sprintf(`data-ls-scope="%[1]s@%[2]s" data-ls-instance="%[1]s" data-ls-revision="%[2]s" data-ls-version="%[1]s@%[2]s"`, i, r)
}

// scope returns the HTML of a scope.
func scope(i, r, inner string) string {
	return `<lockstep-scope ` + attributes(i, r) + `>` + inner + `</lockstep-scope>`
}

// watch notes changes of the DOM below an element and the client's events there, from now on.
func watch(p *chromiumtest.Page, selector string) {
	p.Eval(fmt.Sprintf(`(() => {
		window.changes = []
		const root = document.querySelector(%q)
		new MutationObserver(list => list.forEach(m =>
			changes.push(m.type + " " + (m.attributeName ?? m.target.nodeName)))).observe(root,
			{subtree: true, childList: true, attributes: true, characterData: true})
		for (const type of ["before-update", "update", "missing", "conflict"])
			root.addEventListener("lockstep:" + type, e => changes.push(type))
	})()`, selector), nil)
}

// changes returns what watch noted since the last call, in order.
func changes(p *chromiumtest.Page) string {
	return p.String(`window.changes.splice(0).join(", ")`)
}

// step returns a chromedp step that sends one command.
func step[P, R any](c cdp.Command[P, R], params P) chromedp.Action[chromedp.Void] {
	return chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		_, err := cdp.Call(ctx, target, c, params)
		return err
	})
}

// impatient makes every random wait a short one, for tests of what follows it.
const impatient = `Math.random = () => 0.95`

package dev

import (
	"bytes"
	"context"
	"embed"
	"errors"
	"fmt"
	"html"
	"io"
	"log"
	"mime"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/coder/websocket"
	"github.com/coder/websocket/wsjson"

	"github.com/lockstep-go/lockstep/static"
)

// ownPath is the path below which the proxy serves its own files.
const ownPath = "/_lockstep-dev/"

// dialAgain is how long a request waits for a change of the status after the application has refused its connection.
const dialAgain = time.Second

//go:embed page.js refresh.js reload.js overlay.js
var scripts embed.FS

var errDown = errors.New("the application is not running")

// proxy passes requests to the application, and adds the script that refreshes pages. It keeps the Host header, so the application's
// checks of origins work as without it.
type proxy struct {
	root    string
	board   *board
	own     *http.ServeMux
	forward *httputil.ReverseProxy
	sheets  sync.Map // the names of the style sheets that it has served from the folder
}

// statusKey is the context key for the status at the beginning of a request.
type statusKey struct{}

func newProxy(root string, b *board) *proxy {
	p := &proxy{root: root, board: b, own: http.NewServeMux()}
	p.own.HandleFunc("GET "+ownPath+"status", p.sendStatus)
	p.own.Handle("GET "+ownPath+"static/", http.StripPrefix(ownPath+"static", static.Handler()))
	p.own.HandleFunc("GET "+ownPath+"{script}", func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/javascript; charset=utf-8")
		w.Header().Set("Cache-Control", "no-cache")
		http.ServeFileFS(w, r, scripts, r.PathValue("script"))
	})
	p.forward = &httputil.ReverseProxy{
		Rewrite:        rewrite,
		Transport:      &http.Transport{DialContext: p.dial, DisableKeepAlives: true, DisableCompression: true},
		FlushInterval:  -1,
		ModifyResponse: p.modify,
		ErrorHandler:   p.fail,
		ErrorLog:       log.New(io.Discard, "", 0), // each restart cuts connections
	}
	return p
}

func (p *proxy) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	// Another website can make its own name resolve to this machine, and would then read the source code in errors.
	host := strings.ToLower((&url.URL{Host: r.Host}).Hostname())
	if host != "localhost" && !strings.HasSuffix(host, ".localhost") && !net.ParseIP(host).IsLoopback() {
		http.Error(w, fmt.Sprintf("lockstep dev serves only localhost and loopback addresses, not %q.", host), http.StatusForbidden)
		return
	}
	if strings.HasPrefix(r.URL.Path, ownPath) {
		p.own.ServeHTTP(w, r)
		return
	}
	s, _ := p.await(r.Context())
	p.forward.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), statusKey{}, s)))
}

// await returns the status as soon as the application is not starting.
func (p *proxy) await(ctx context.Context) (status, <-chan struct{}) {
	for {
		s, changed := p.board.read()
		if !s.isStarting() {
			return s, changed
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return s, changed
		}
	}
}

// dial connects to the application. If that is restarting, it waits for the next one.
func (p *proxy) dial(ctx context.Context, _, _ string) (net.Conn, error) {
	for {
		s, changed := p.await(ctx)
		if s.app == nil {
			return nil, errDown
		}
		conn, err := new(net.Dialer).DialContext(ctx, "tcp", s.app.addr)
		if err == nil {
			return &appConn{conn, context.AfterFunc(s.app.connections, func() { _ = conn.Close() })}, nil
		}
		select {
		case <-changed:
		case <-time.After(dialAgain):
			return nil, err
		}
	}
}

// appConn is a connection that is closed when its process stops.
type appConn struct {
	net.Conn
	forget func() bool
}

func (c *appConn) Close() error {
	c.forget()
	return c.Conn.Close()
}

func rewrite(r *httputil.ProxyRequest) {
	r.Out.URL.Scheme, r.Out.URL.Host, r.Out.URL.RawQuery = "http", "application", r.In.URL.RawQuery
	if isNavigation(r.In) || strings.HasSuffix(r.In.URL.Path, ".css") { // modify needs the whole, plain response
		for _, name := range []string{"Accept-Encoding", "If-None-Match", "If-Modified-Since"} {
			r.Out.Header.Del(name)
		}
	}
}

// isNavigation reports whether the browser will show the response as a page. Requests of scripts get unchanged HTML.
func isNavigation(r *http.Request) bool {
	dest := r.Header.Get("Sec-Fetch-Dest")
	return dest == "document" || dest == "iframe"
}

func (p *proxy) modify(resp *http.Response) error {
	if resp.StatusCode == http.StatusSwitchingProtocols {
		return nil
	}
	p.checkMount(resp)
	p.checkFormRoute(resp)
	r, h := resp.Request, resp.Header
	kind, _, _ := mime.ParseMediaType(h.Get("Content-Type"))
	h.Set("Cache-Control", "no-store") // any file can change with the next save
	switch {
	case r.Method == http.MethodHead || h.Get("Content-Encoding") != "" || strings.HasPrefix(h.Get("Content-Disposition"), "attachment"):
	case kind == "text/css" && resp.StatusCode == http.StatusOK:
		p.replaceSheet(resp)
	case !isNavigation(r):
	case kind == "text/html":
		nonce := allowScript(h, r)
		setBody(resp, io.MultiReader(resp.Body, strings.NewReader(scriptElement(r, resp.StatusCode, nonce))))
	case resp.StatusCode >= 500 || resp.StatusCode == http.StatusNotFound && kind == "text/plain": // the next save may add the route
		text, _ := io.ReadAll(io.LimitReader(resp.Body, 64<<10)) // a part is enough
		h.Set("Content-Type", "text/html; charset=utf-8")
		nonce := allowScript(h, r)
		setBody(resp, strings.NewReader(errorPage(string(text))+scriptElement(r, resp.StatusCode, nonce)))
	}
	return nil
}

// replaceSheet answers with the file that has the path of the request, if there is one. The application has an embedded copy.
func (p *proxy) replaceSheet(resp *http.Response) {
	name := strings.TrimPrefix(resp.Request.URL.Path, "/")
	if !strings.HasSuffix(name, ".css") || !filepath.IsLocal(name) {
		return
	}
	if content, err := os.ReadFile(filepath.Join(p.root, name)); err == nil {
		p.sheets.Store(name, true)
		setBody(resp, bytes.NewReader(content))
	}
}

// serves reports whether pages get a file from the folder, so that its changes need no build.
func (p *proxy) serves(name string) bool {
	_, ok := p.sheets.Load(name)
	return ok
}

func setBody(resp *http.Response, body io.Reader) {
	resp.Body = struct {
		io.Reader
		io.Closer
	}{body, resp.Body}
	resp.ContentLength = -1
	resp.Header.Del("Content-Length")
	resp.Header.Del("Etag")
}

// fail answers a request that the application has not answered. net/http closes the connection of a handler that panics.
func (p *proxy) fail(w http.ResponseWriter, r *http.Request, err error) {
	text := "lockstep dev: no answer from the application: " + err.Error()
	w.Header().Set("Cache-Control", "no-store")
	if !isNavigation(r) {
		http.Error(w, text, http.StatusBadGateway)
		return
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(http.StatusBadGateway)
	_, _ = io.WriteString(w, errorPage(text)+scriptElement(r, http.StatusBadGateway, "")) // the client may have left
}

func errorPage(text string) string {
	return `<!doctype html><meta name="color-scheme" content="light dark"><meta name="viewport" content="width=device-width">` +
		`<title>Error</title><pre>` + html.EscapeString(text) + `</pre>`
}

// scriptElement returns what is appended to a page. The parameters are those that page.js reads.
func scriptElement(r *http.Request, code int, nonce string) string {
	s, _ := r.Context().Value(statusKey{}).(status)
	query := url.Values{
		"run": {s.Run}, "styles": {s.Styles}, "scripts": {s.Scripts}, "panics": {strconv.Itoa(s.Panics)},
		"method": {r.Method}, "code": {strconv.Itoa(code)},
	}
	return fmt.Sprintf(`<script type="module" src="%s" nonce="%s"></script>`, html.EscapeString(ownPath+"page.js?"+query.Encode()), html.EscapeString(nonce))
}

// sendStatus sends the status and each change of it. It uses a WebSocket, because six open streams would block all requests of a browser.
func (p *proxy) sendStatus(w http.ResponseWriter, r *http.Request) {
	conn, err := websocket.Accept(w, r, nil) // refuses pages of other origins
	if err != nil {
		return
	}
	defer func() { _ = conn.CloseNow() }()
	ctx := conn.CloseRead(r.Context())
	for {
		s, changed := p.board.read()
		if wsjson.Write(ctx, conn, s) != nil {
			return
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return
		}
	}
}

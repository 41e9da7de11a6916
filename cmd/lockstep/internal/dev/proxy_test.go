package dev

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

var navigation = map[string]string{"Sec-Fetch-Dest": "document"}

// answer is a response whose body is closed.
type answer struct {
	StatusCode int
	Header     http.Header
}

func get(t *testing.T, url string, header map[string]string) (answer, string) {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, url, nil)
	must(t, err)
	for name, value := range header {
		r.Header.Set(name, value)
	}
	r.Host = header["Host"]
	resp, err := http.DefaultClient.Do(r)
	must(t, err)
	defer func() { _ = resp.Body.Close() }()
	body, err := io.ReadAll(resp.Body)
	must(t, err)
	return answer{resp.StatusCode, resp.Header}, string(body)
}

// startProxy returns the address of a proxy in front of h.
func startProxy(t *testing.T, h http.HandlerFunc) string {
	app := httptest.NewServer(h)
	t.Cleanup(app.Close)
	b := newBoard()
	b.started(&process{addr: app.Listener.Addr().String(), connections: context.Background()}, assets{})
	front := httptest.NewServer(newProxy(t.TempDir(), b))
	t.Cleanup(front.Close)
	return front.URL
}

func TestOnlyPagesGetTheScript(t *testing.T) {
	url := startProxy(t, func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Security-Policy", "script-src 'nonce-abc' 'strict-dynamic'; img-src 'none'")
		_, _ = io.WriteString(w, "<!doctype html>"+r.Host)
	})
	page := "<!doctype html>" + strings.TrimPrefix(url, "http://")
	if resp, body := get(t, url, nil); body != page || strings.Contains(resp.Header.Get("Content-Security-Policy"), ownPath) {
		t.Errorf("a script got %q with %v", body, resp.Header)
	}
	resp, body := get(t, url, navigation)
	if !strings.HasPrefix(body, page+"<script") || !strings.Contains(body, `nonce="abc"`) {
		t.Errorf("the page is %q", body)
	}
	if policy := resp.Header.Get("Content-Security-Policy"); !strings.HasPrefix(policy, "script-src 'nonce-abc' 'strict-dynamic'; img-src 'none'; script-src-elem 'nonce-abc'") {
		t.Errorf("the policy is %q", policy)
	}
}

func TestOtherWebsitesCannotReadErrors(t *testing.T) {
	url := startProxy(t, func(http.ResponseWriter, *http.Request) {})
	for host, want := range map[string]int{"other.example": 403, "localhost.example": 403, "localhost:8080": 200, "shop.localhost": 200, "[::1]:8080": 200} {
		if resp, _ := get(t, url, map[string]string{"Host": host}); resp.StatusCode != want {
			t.Errorf("host %s got status %d, want %d", host, resp.StatusCode, want)
		}
	}
	handshake := map[string]string{
		"Connection": "Upgrade", "Upgrade": "websocket", "Sec-WebSocket-Version": "13", "Sec-WebSocket-Key": "AAAAAAAAAAAAAAAAAAAAAA==",
		"Origin": "https://other.example",
	}
	if resp, _ := get(t, url+ownPath+"status", handshake); resp.StatusCode != http.StatusForbidden {
		t.Errorf("another origin got status %d", resp.StatusCode)
	}
}

func TestProxyReportsOnlyAFormThatHasNoRoute(t *testing.T) {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /notes", func(http.ResponseWriter, *http.Request) {})
	mux.HandleFunc("POST /deleted", http.NotFound)
	mux.HandleFunc("/explained", func(w http.ResponseWriter, _ *http.Request) { http.Error(w, "no such note", http.StatusNotFound) })
	app := httptest.NewServer(mux)
	defer app.Close()
	for path, isReported := range map[string]bool{"/notes": true, "/unknown": true, "/deleted": false, "/explained": false} {
		b := newBoard()
		b.started(&process{addr: app.Listener.Addr().String(), connections: context.Background()}, assets{})
		proxy := newProxy(t.TempDir(), b)
		for range 2 {
			r, w := httptest.NewRequestWithContext(t.Context(), http.MethodPost, "http://localhost"+path, nil), httptest.NewRecorder()
			r.Header.Set("Lockstep-Action", "1")
			proxy.ServeHTTP(w, r)
			direct := httptest.NewRecorder()
			if mux.ServeHTTP(direct, r); w.Code != direct.Code || w.Body.String() != direct.Body.String() {
				t.Errorf("%s: the proxy has changed the answer to %d %q", path, w.Code, w.Body)
			}
		}
		s, _ := b.read()
		if isReported && (len(s.Mistakes) != 1 || !strings.Contains(s.Mistakes[0].Fix, "add a route")) || !isReported && len(s.Mistakes) > 0 {
			t.Errorf("%s: pages show %d mistakes, want one: %t", path, len(s.Mistakes), isReported)
		}
	}
}

package static_test

import (
	"bytes"
	"compress/gzip"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"testing"

	"github.com/lockstep-go/lockstep/static"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

const (
	text      = "text/plain; charset=utf-8"
	entryPath = "lockstep.js"
)

// request sends a request without the HTTP client's own handling of compression.
func request(t *testing.T, h http.Handler, method, path string, headers ...string) (*http.Response, []byte) {
	t.Helper()
	srv := httptest.NewServer(h)
	defer srv.Close()
	r, err := http.NewRequest(method, srv.URL, nil)
	if err != nil {
		t.Fatal(err)
	}
	r.URL.Path = path
	for i := 0; i < len(headers); i += 2 {
		r.Header.Add(headers[i], headers[i+1])
	}
	response, err := (&http.Transport{DisableCompression: true, DisableKeepAlives: true}).RoundTrip(r)
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return response, body
}

func current(file string) string { return "/" + static.Digest() + "/" + file }

func TestHandlerServesOnlyTheClientsFiles(t *testing.T) {
	if !regexp.MustCompile(`^[0-9a-f]{16}$`).MatchString(static.Digest()) {
		t.Errorf("digest %q", static.Digest())
	}
	const long = "public, max-age=31536000, immutable"
	for _, c := range []struct {
		path                     string
		status                   int
		caching, kind, sourceMap string
	}{
		{current("lockstep.js"), 200, long, fixture.JavaScript, "lockstep.js.map"},
		{current("reload.js"), 200, long, fixture.JavaScript, "reload.js.map"},
		{current("lockstep.css"), 200, long, "text/css; charset=utf-8", ""},
		{current("lockstep.js.map"), 200, long, "application/json", ""},
		{"/0123456789abcdef/lockstep.js", 200, "public, no-cache", fixture.JavaScript, "lockstep.js.map"},
		{"/0123456789abcdef/reload.js", 200, "public, no-cache", fixture.JavaScript, "reload.js.map"},
		{"/0123456789abcdef/lockstep.css", 200, "public, no-cache", "text/css; charset=utf-8", ""},
		{current("lockstep.js.map.gz"), 404, "", text, ""},
		{current("static.go"), 404, "", text, ""},
		{current("morph.js"), 404, "", text, ""}, // it is part of lockstep.js
		{current(""), 404, "", text, ""},
		{current("../lockstep.js"), 404, "", text, ""},
		{"/lockstep.js", 404, "", text, ""},
		{"//lockstep.js", 404, "", text, ""},
		{"/", 404, "", text, ""},
	} {
		response, _ := request(t, static.Handler(), http.MethodGet, c.path)
		h := response.Header
		if response.StatusCode != c.status || h.Get("Cache-Control") != c.caching || h.Get("Content-Type") != c.kind || h.Get("SourceMap") != c.sourceMap {
			t.Errorf("%s: %d, %v", c.path, response.StatusCode, h)
		}
	}
}

func TestFilesAreCompressedForClientsThatAcceptGzip(t *testing.T) {
	_, plain := request(t, static.Handler(), http.MethodGet, current(entryPath))
	etags := map[string]string{}
	for accept, encoding := range map[string]string{
		"gzip, deflate, br": "gzip", "br;q=1.0, GZIP;q=0.8": "gzip", "gzip;q=0, br": "", "deflate": "", "": "", "x-gzip-like": "",
	} {
		response, body := request(t, static.Handler(), http.MethodGet, current(entryPath), "Accept-Encoding", accept)
		h := response.Header
		if h.Get("Content-Encoding") != encoding || h.Get("Vary") != "Accept-Encoding" {
			t.Errorf("Accept-Encoding %q: %v", accept, h)
		}
		if encoding == "gzip" {
			body = decompress(t, body)
		}
		if !bytes.Equal(body, plain) {
			t.Errorf("Accept-Encoding %q: another body", accept)
		}
		if etag, ok := etags[encoding]; ok && etag != h.Get("ETag") {
			t.Errorf("Accept-Encoding %q: ETag %s, want %s", accept, h.Get("ETag"), etag)
		}
		etags[encoding] = h.Get("ETag")
	}
	if etags["gzip"] == etags[""] {
		t.Error("both encodings have the same ETag")
	}
}

func decompress(t *testing.T, body []byte) []byte {
	t.Helper()
	r, err := gzip.NewReader(bytes.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	plain, err := io.ReadAll(r)
	if err != nil {
		t.Fatal(err)
	}
	return plain
}

func TestRangesAndRevalidationApplyToTheChosenEncoding(t *testing.T) {
	for _, accept := range []string{"gzip", "identity"} {
		get := func(method string, headers ...string) (*http.Response, []byte) {
			return request(t, static.Handler(), method, current(entryPath), append(headers, "Accept-Encoding", accept)...)
		}
		whole, body := get(http.MethodGet)
		etag := whole.Header.Get("ETag")

		part, some := get(http.MethodGet, "Range", "bytes=100-199", "If-Range", etag)
		if part.StatusCode != http.StatusPartialContent || !bytes.Equal(some, body[100:200]) || part.Header.Get("Content-Encoding") != whole.Header.Get("Content-Encoding") {
			t.Errorf("%s: a range is answered with %d, %d bytes, %v", accept, part.StatusCode, len(some), part.Header)
		}
		if other, all := get(http.MethodGet, "Range", "bytes=100-199", "If-Range", `"of the other encoding"`); other.StatusCode != http.StatusOK || !bytes.Equal(all, body) {
			t.Errorf("%s: a range of another encoding is answered with %d, %d bytes", accept, other.StatusCode, len(all))
		}
		if same, none := get(http.MethodGet, "If-None-Match", etag); same.StatusCode != http.StatusNotModified || len(none) != 0 || same.Header.Get("ETag") != etag {
			t.Errorf("%s: revalidation is answered with %d, %v", accept, same.StatusCode, same.Header)
		}
		if head, none := get(http.MethodHead); head.StatusCode != http.StatusOK || len(none) != 0 || head.Header.Get("ETag") != etag {
			t.Errorf("%s: HEAD is answered with %d, %v", accept, head.StatusCode, head.Header)
		}
	}
}

func TestModulesWorkUnderAStrictContentSecurityPolicy(t *testing.T) {
	refused := regexp.MustCompile(`\beval\(|new Function|document\.write|\.outerHTML\s*=[^=]|setAttribute\("style"|javascript:`)
	for name, source := range clientModules(t) {
		if found := refused.FindString(source); found != "" {
			t.Errorf("%s: %s", name, found)
		}
	}
}

// The limit reveals an accident, such as a bundled library. Raise it if the client has grown for a reason, and never shorten
// code for it.
func TestClientStaysBelow105KBWithGzip(t *testing.T) {
	const limit = 105_000
	response, body := request(t, static.Handler(), http.MethodGet, current(entryPath), "Accept-Encoding", "gzip")
	t.Logf("%s has %d bytes with gzip, and %d without", entryPath, len(body), len(decompress(t, body)))
	if response.StatusCode != http.StatusOK || len(body) > limit {
		t.Errorf("%s: status %d and %d bytes, want at most %d", entryPath, response.StatusCode, len(body), limit)
	}
}

package static_test

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/static"
)

// compressEverything behaves like CompressHandler of gorilla/handlers: it labels the response before it calls the handler, hides
// Accept-Encoding from it, and gives it a ResponseWriter with an Unwrap method.
func compressEverything(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Encoding", "gzip")
		r.Header.Del("Accept-Encoding")
		out := &compressingWriter{w, gzip.NewWriter(w)}
		next.ServeHTTP(out, r)
		_ = out.body.Close() // fails if the response has no body
	})
}

type compressingWriter struct {
	http.ResponseWriter
	body io.WriteCloser
}

func (w *compressingWriter) WriteHeader(status int) {
	w.Header().Del("Content-Length")
	w.ResponseWriter.WriteHeader(status)
}

func (w *compressingWriter) Write(b []byte) (int, error) { return w.body.Write(b) }
func (w *compressingWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

func TestFilesArriveIntactBehindMiddlewareThatCompresses(t *testing.T) {
	path := current(entryPath)
	plain, want := request(t, static.Handler(), http.MethodGet, path)
	behind := compressEverything(static.Handler())
	for _, headers := range [][]string{{"Accept-Encoding", "gzip"}, {"Accept-Encoding", "gzip", "Range", "bytes=100-"}} {
		response, body := request(t, behind, http.MethodGet, path, headers...)
		if response.StatusCode != http.StatusOK || !bytes.Equal(decompress(t, body), want) {
			t.Errorf("%q: status %d and %d bytes, want the whole script", headers, response.StatusCode, len(body))
		}
		// The response passes through all middleware, which may add a cookie.
		if caching := response.Header.Get("Cache-Control"); !strings.HasPrefix(caching, "private") {
			t.Errorf("Cache-Control is %q, want private", caching)
		}
		etag := response.Header.Get("ETag")
		if etag == plain.Header.Get("ETag") {
			t.Errorf("the compressed and the plain script have the same strong ETag %s", etag)
		}
		if again, _ := request(t, behind, http.MethodGet, path, "Accept-Encoding", "gzip", "If-None-Match", etag); again.StatusCode != http.StatusNotModified {
			t.Errorf("If-None-Match was answered %d", again.StatusCode)
		}
	}
}

func TestSourceMapsAreStoredCompressedAndServedInBothEncodings(t *testing.T) {
	for _, name := range []string{"lockstep.js.map", "reload.js.map"} {
		stored, err := os.ReadFile("dist/" + name + ".gz")
		if err != nil {
			t.Fatal(err)
		}
		plain := decompress(t, stored)
		if _, err := os.Stat("dist/" + name); err == nil || !json.Valid(plain) {
			t.Errorf("dist must have %s only as JSON with gzip", name)
		}
		etags := map[string]bool{}
		for encoding, want := range map[string][]byte{"gzip": stored, "": plain} {
			get := func(headers ...string) (*http.Response, []byte) {
				return request(t, static.Handler(), http.MethodGet, current(name), append(headers, "Accept-Encoding", encoding)...)
			}
			response, body := get()
			h := response.Header
			if !bytes.Equal(body, want) || h.Get("Content-Encoding") != encoding || h.Get("Content-Type") != "application/json" {
				t.Errorf("%s with encoding %q: %d bytes, want %d; %v", name, encoding, len(body), len(want), h)
			}
			if _, part := get("Range", "bytes=100-199", "If-Range", h.Get("ETag")); !bytes.Equal(part, want[100:200]) {
				t.Errorf("%s with encoding %q: a range has the wrong bytes", name, encoding)
			}
			etags[h.Get("ETag")] = true
		}
		if len(etags) != 2 {
			t.Errorf("%s has the same ETag in both encodings", name)
		}
		_, body := request(t, compressEverything(static.Handler()), http.MethodGet, current(name), "Accept-Encoding", "gzip")
		if !bytes.Equal(decompress(t, body), plain) {
			t.Errorf("%s does not arrive intact behind middleware that compresses", name)
		}
	}
}

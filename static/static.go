// Package static contains the browser client and serves it. The client keeps the live parts of a page up to date over one
// socket. docs/protocol.md specifies the protocol.
//
// The modules in this folder are the source. "make generate" builds the files that browsers load: the entry, which every page
// needs, and modules that the entry loads on demand. They run under "Content-Security-Policy: default-src 'self'" and parse
// HTML through one Trusted Types policy with the name "lockstep".
//
// # What an update keeps
//
// An update keeps what the user is doing: focus, caret and selection, entered text and choices, text that an input method is
// composing, a details or dialog that the user opened or closed, and the press of a button. It does not touch elements that did
// not change, or that have the attribute data-ls-keep. Fields in rows that can move keep their text if each row is a component
// or has an id. If several elements with data-ls-keep can change places, they need ids.
//
// If the server changes the default value of a field that contains the user's own text, the field dispatches the bubbling event
// lockstep:conflict (detail.value). If a reconnect finds another build of the server, document dispatches lockstep:build
// (detail.build). The application decides whether to reload the page.
//
// # Filters and long lists
//
// With data-ls-visit, links and GET forms to the page's own path change it in place. With data-ls-more, a list loads its next page while
// the user scrolls. Scopes in an element with data-ls-paused get no updates until it is removed. See docs/lists.md.
//
// # Turbo and htmx
//
// Both can insert, replace and morph live parts. Each part has one subscription, and subscribes again if another library changes
// it. If Turbo or htmx sends a form of views.Form, it is an ordinary POST. With data-turbo="false" or hx-boost="false" on the form
// or around it, this client sends the form.
//
// # Concurrency
//
// All functions are safe for concurrent use.
package static

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"embed"
	"encoding/hex"
	"fmt"
	"io/fs"
	"maps"
	"net/http"
	"path"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

// Entry is the file that a page names in its script element; it imports the others by relative addresses.
const Entry = "lockstep.js"

// Style is a stylesheet with one rule: the element lockstep-scope has no box. Pages link it, so that the rule also applies before
// the client runs and without it.
const Style = "lockstep.css"

//go:generate go run ./build .

//go:embed dist lockstep.css
var embedded embed.FS

// contentTypes are written out because the host's own table may differ or be empty.
var contentTypes = map[string]string{
	".js":  "text/javascript; charset=utf-8",
	".css": "text/css; charset=utf-8",
	".map": "application/json",
}

// file is one file of the client. It is compressed when a client first requests it.
type file struct {
	plain encoded
	gzip  func() encoded
}

// encoded is a response body with its own strong ETag, so that a client never joins ranges of two encodings.
type encoded struct {
	body []byte
	etag string
}

// load returns the embedded files by name.
var load = sync.OnceValue(func() map[string]file {
	files := map[string]file{}
	err := fs.WalkDir(embedded, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		body, err := embedded.ReadFile(name)
		if err != nil {
			return err
		}
		files[path.Base(name)] = file{newEncoded(body), sync.OnceValue(func() encoded { return newEncoded(compress(body)) })}
		return nil
	})
	if err != nil {
		panic(err) // embedded files are always readable
	}
	return files
})

func newEncoded(body []byte) encoded {
	sum := sha256.Sum256(body)
	return encoded{body, `"` + hex.EncodeToString(sum[:8]) + `"`}
}

func compress(body []byte) []byte {
	compressed := new(bytes.Buffer)
	w, _ := gzip.NewWriterLevel(compressed, gzip.BestCompression) // the level is valid
	_, _ = w.Write(body)                                          // a bytes.Buffer returns no errors
	_ = w.Close()
	return compressed.Bytes()
}

// Digest identifies this build of the client: a short hexadecimal digest of the names and contents of the served files.
func Digest() string { return digest() }

var digest = sync.OnceValue(func() string {
	sum := sha256.New()
	files := load()
	for _, name := range slices.Sorted(maps.Keys(files)) {
		fmt.Fprintln(sum, name, files[name].plain.etag)
	}
	return hex.EncodeToString(sum.Sum(nil))[:16]
})

// Handler serves /DIGEST/FILE. Browsers and proxies may keep files of the current digest for a year. Below any other digest
// the current file is served with no-cache, so that a page of an older build still finds a client. Everything else is 404.
// Mount it with http.StripPrefix.
//
// Responses contain no cookies, even if a session middleware surrounds the handler. They are written to the server's own
// ResponseWriter, which the handler finds through the Unwrap methods of the middleware's, so middleware cannot record or change
// them either. If a middleware's ResponseWriter has no Unwrap method, the response is marked private instead, so that no proxy
// stores a visitor's cookie.
func Handler() http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		dir, name, ok := strings.Cut(strings.TrimPrefix(r.URL.Path, "/"), "/")
		file, found := load()[name]
		if !ok || dir == "" || !found {
			http.NotFound(w, r)
			return
		}
		header := w.Header()
		access := "private"
		if server := serverWriter(w); server != nil {
			w, header, access = server, server.Header(), "public"
			header.Del("Set-Cookie")
			header["Vary"] = slices.DeleteFunc(header["Vary"], func(v string) bool { return strings.EqualFold(v, "Cookie") })
		}
		caching := "no-cache"
		if dir == Digest() {
			caching = "max-age=31536000, immutable"
		}
		header.Set("Cache-Control", access+", "+caching)
		header.Set("Content-Type", contentTypes[path.Ext(name)])
		header.Set("X-Content-Type-Options", "nosniff")
		header.Add("Vary", "Accept-Encoding")
		if _, ok := load()[name+".map"]; ok {
			header.Set("SourceMap", name+".map")
		}
		response := file.plain
		if acceptsGzip(r) {
			response = file.gzip()
			header.Set("Content-Encoding", "gzip")
		}
		header.Set("ETag", response.etag)
		http.ServeContent(w, r, name, time.Time{}, bytes.NewReader(response.body)) // handles HEAD, Range and If-None-Match
	})
}

// serverWriter returns the HTTP server's own ResponseWriter, or nil if a middleware hides it.
func serverWriter(w http.ResponseWriter) http.ResponseWriter {
	for {
		wrapper, ok := w.(interface{ Unwrap() http.ResponseWriter })
		if !ok {
			break
		}
		w = wrapper.Unwrap()
	}
	// Only a server's writer can set deadlines of its connection. A middleware's without Unwrap cannot.
	if _, ok := w.(interface{ SetWriteDeadline(time.Time) error }); !ok {
		return nil
	}
	return w
}

// acceptsGzip reports whether the request names gzip as an encoding, with a weight other than 0.
func acceptsGzip(r *http.Request) bool {
	for coding := range strings.SplitSeq(strings.Join(r.Header.Values("Accept-Encoding"), ","), ",") {
		name, weight, _ := strings.Cut(coding, ";")
		if strings.EqualFold(strings.TrimSpace(name), "gzip") {
			_, q, weighted := strings.Cut(weight, "=")
			value, err := strconv.ParseFloat(strings.TrimSpace(q), 64)
			return !weighted || err == nil && value > 0
		}
	}
	return false
}

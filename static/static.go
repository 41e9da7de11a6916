// Package static contains the browser client and serves it. Applications do not import it: [github.com/lockstep-go/lockstep/web.Live.Mount]
// serves the client, and [github.com/lockstep-go/lockstep/views.Script] loads it.
//
// The client keeps the live parts of a page up to date over one socket, sends its forms, and changes pages without a load.
// docs/reference/client.md describes its behavior, and docs/internals/protocol.md specifies the protocol.
// The folder src has the client's sources. "make generate" bundles them into dist, which browsers load.
//
// All functions are safe for concurrent use.
package static

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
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

// style is a small stylesheet: the element lockstep-scope has no box, and errors, messages and notices have a default look. Pages link it,
// so that it also applies before the client runs and without it.
const style = "lockstep.css"

// contentTypes are written out because the host's own table may differ or be empty.
var contentTypes = map[string]string{
	".js":  "text/javascript; charset=utf-8",
	".css": "text/css; charset=utf-8",
	".map": "application/json",
}

// client is the built browser client. Pages request its files below its digest.
type client struct {
	digest string
	files  map[string]file // by name
}

// file is one file of the client. A source map is embedded with gzip, as NAME.gz, and any other file without. The other encoding
// is made when a browser first requests it.
type file struct {
	storedName   string
	storedETag   string
	plain        func() encoded
	gzip         func() encoded
	hasSourceMap bool
}

// encoded is a response body with its own strong ETag, so that a client never joins ranges of two encodings.
type encoded struct {
	body []byte
	etag string
}

// currentClient returns the client of this build.
var currentClient = sync.OnceValue(func() client {
	files := loadFiles("dist")
	files[style] = loadFile(style)
	sum := sha256.New()
	for _, name := range slices.Sorted(maps.Keys(files)) {
		fmt.Fprintln(sum, files[name].storedName, files[name].storedETag)
	}
	return client{hex.EncodeToString(sum.Sum(nil))[:16], files}
})

// loadFiles returns the files of an embedded folder by the names under which they are served.
func loadFiles(folder string) map[string]file {
	entries, err := fs.ReadDir(embedded, folder)
	if err != nil {
		panic(err) // embedded files are always readable
	}
	files := map[string]file{}
	for _, entry := range entries {
		files[strings.TrimSuffix(entry.Name(), ".gz")] = loadFile(path.Join(folder, entry.Name()))
	}
	return files
}

func loadFile(name string) file {
	body, err := fs.ReadFile(embedded, name)
	if err != nil {
		panic(err) // embedded files are always readable
	}
	stored := newEncoded(body)
	_, err = fs.Stat(embedded, name+".map.gz")
	f := file{storedName: path.Base(name), storedETag: stored.etag, hasSourceMap: err == nil}
	if path.Ext(name) == ".gz" {
		f.plain = sync.OnceValue(func() encoded { return newEncoded(decompress(body)) })
		f.gzip = func() encoded { return stored }
	} else {
		f.plain = func() encoded { return stored }
		f.gzip = sync.OnceValue(func() encoded { return newEncoded(compress(body)) })
	}
	return f
}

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

// decompress returns the content of an embedded .gz file.
func decompress(body []byte) []byte {
	r, err := gzip.NewReader(bytes.NewReader(body))
	if err == nil {
		body, err = io.ReadAll(r)
	}
	if err != nil {
		panic("static: " + err.Error()) // the build has written the file
	}
	return body
}

// Digest identifies this build of the client: a short hexadecimal digest of the names and contents of its files.
func Digest() string { return currentClient().digest }

// Handler serves /DIGEST/FILE. Mount it with http.StripPrefix.
//
// Browsers and proxies may keep the files of this build below its digest for a year. A request below any other digest gets
// the same file with no-cache, so that a page of another build still finds a client. An unknown name is 404.
//
// Responses contain no cookies, even if a session middleware surrounds the handler. They are written to the server's own
// ResponseWriter, which the handler finds through the Unwrap methods of the middleware's, so middleware cannot record or change
// them either. If a middleware's ResponseWriter has no Unwrap method, the response is marked private instead, so that no proxy
// stores a visitor's cookie. The same holds behind middleware that has already set Content-Encoding, because it must encode the body.
func Handler() http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		dir, name, ok := strings.Cut(strings.TrimPrefix(r.URL.Path, "/"), "/")
		file, found := currentClient().files[name]
		if !ok || dir == "" || !found {
			http.NotFound(w, r)
			return
		}
		header := w.Header()
		access := "private"
		encodedOutside := header.Get("Content-Encoding") != ""
		if server := serverWriter(w); server != nil && !encodedOutside {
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
		if file.hasSourceMap {
			header.Set("SourceMap", name+".map")
		}
		var response encoded
		if encodedOutside { // the bytes that are sent are unknown here, so they have no strong ETag and no ranges
			response = file.plain()
			response.etag = "W/" + response.etag
			r = r.Clone(r.Context())
			r.Header.Del("Range")
		} else if acceptsGzip(r) {
			response = file.gzip()
			header.Set("Content-Encoding", "gzip")
		} else {
			response = file.plain()
		}
		header.Set("ETag", response.etag)
		http.ServeContent(w, r, name, time.Time{}, bytes.NewReader(response.body)) // handles HEAD, Range and If-None-Match
	})
}

// serverWriter returns the HTTP server's own ResponseWriter, or nil if a middleware hides it. It does not bypass Gin's, because Gin
// writes a second status after a handler that has not used it.
func serverWriter(w http.ResponseWriter) http.ResponseWriter {
	wrapper, wraps := w.(interface{ Unwrap() http.ResponseWriter })
	if _, isGin := w.(interface{ WriteHeaderNow() }); isGin && wraps {
		if isServer(wrapper.Unwrap()) {
			return w
		}
		return nil
	}
	if wraps {
		return serverWriter(wrapper.Unwrap())
	}
	if isServer(w) {
		return w
	}
	return nil
}

// isServer reports whether w is the HTTP server's own ResponseWriter. That can set deadlines of its connection, and a middleware's
// without Unwrap cannot.
func isServer(w http.ResponseWriter) bool {
	_, wraps := w.(interface{ Unwrap() http.ResponseWriter })
	_, hasDeadlines := w.(interface{ SetWriteDeadline(time.Time) error })
	return hasDeadlines && !wraps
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

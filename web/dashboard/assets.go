package dashboard

import (
	"compress/gzip"
	"crypto/sha256"
	_ "embed"
	"fmt"
	"io"
	"net/http"
	"path"
	"sync"

	"github.com/go-chi/chi/v5/middleware"
)

var (
	//go:embed assets/dashboard.css
	stylesheet string
	//go:embed assets/dashboard.js
	script string
)

var assets = map[string]struct{ contentType, body string }{
	"dashboard.css": {"text/css; charset=utf-8", stylesheet},
	"dashboard.js":  {"text/javascript; charset=utf-8", script},
}

var assetDigest = sync.OnceValue(func() string { return fmt.Sprintf("%.8x", sha256.Sum256([]byte(stylesheet+script))) })

// assetPath returns the path of a file. It changes with the content, so browsers can keep the file.
func assetPath(name string) string { return assetsPath + "/" + assetDigest() + "/" + name }

var assetHandler = middleware.Compress(gzip.BestCompression)(http.HandlerFunc(serveAsset))

// serveAsset serves a file. A page of another build gets this build's file, which is then not cached.
func serveAsset(w http.ResponseWriter, r *http.Request) {
	name := path.Base(r.URL.Path)
	file, found := assets[name]
	if !found {
		http.NotFound(w, r)
		return
	}
	if r.URL.Path == assetPath(name) {
		w.Header().Set("Cache-Control", "private, max-age=31536000, immutable")
	}
	w.Header().Set("Content-Type", file.contentType)
	io.WriteString(w, file.body)
}

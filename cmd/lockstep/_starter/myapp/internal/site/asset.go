package site

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"net/http"
	"strings"
	"sync"
	"time"
)

// assetVersions has the digest of each asset that has been used, by its path.
var assetVersions sync.Map

// AssetURL returns the address of a file in the folder assets. It changes with the file's content, so browsers can cache it for a year.
func AssetURL(name string) string {
	return "/assets/" + name + "?v=" + assetVersion("assets/"+name)
}

// assetVersion returns a digest of a file, or "" if there is no such file.
func assetVersion(path string) string {
	if version, ok := assetVersions.Load(path); ok {
		return version.(string)
	}
	content, err := assets.ReadFile(path)
	if err != nil {
		return ""
	}
	digest := sha256.Sum256(content)
	version := hex.EncodeToString(digest[:8])
	assetVersions.Store(path, version)
	return version
}

func serveAsset(w http.ResponseWriter, r *http.Request) {
	path := strings.TrimPrefix(r.URL.Path, "/")
	content, err := assets.ReadFile(path)
	if err != nil {
		http.NotFound(w, r)
		return
	}
	version := assetVersion(path)
	if r.URL.Query().Get("v") == version {
		w.Header().Set("Cache-Control", "public, max-age=31536000, immutable")
	} else {
		w.Header().Set("Cache-Control", "no-cache") // during a deploy, a page of another build may ask
	}
	w.Header().Set("ETag", `"`+version+`"`)
	http.ServeContent(w, r, path, time.Time{}, bytes.NewReader(content))
}

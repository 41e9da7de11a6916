package files

import (
	"cmp"
	"mime"
	"net/http"
	"strings"
	"time"
	"unicode"

	"github.com/lockstep-go/lockstep/actors"
)

// Serve answers a request with a file. The caller has decided that the visitor may have it. It supports ranges and conditional
// requests. If it returns an error, it has written nothing. The error wraps fs.ErrNotExist if the file is deleted or zero.
//
// A browser never runs the file as a page, a script or a style sheet. It shows common formats of pictures, sound and video, and
// downloads everything else under the file's Name. An SVG file is downloaded too, but an img element can show it.
//
// The response is private, and browsers ask again before each use, unless the caller has set Cache-Control.
func Serve(w http.ResponseWriter, r *http.Request, s Store, f actors.File) error {
	content, err := Open(r.Context(), s, f)
	if err != nil {
		return err
	}
	defer func() { _ = content.Close() }()
	typ, _, _ := mime.ParseMediaType(f.Type)
	disposition, policy := "attachment", "sandbox; default-src 'none'"
	if shown[typ] {
		// The browser's own page around a video loads it again, and needs its origin and cookies for that.
		disposition, policy = "inline", "sandbox allow-same-origin; default-src 'none'; img-src 'self'; media-src 'self'; style-src 'unsafe-inline'"
	} else if !labelled[typ] {
		typ = "application/octet-stream"
	}
	h := w.Header()
	h.Set("Content-Type", typ)
	h.Set("Content-Disposition", mime.FormatMediaType(disposition, map[string]string{"filename": downloadName(f.Name)}))
	h.Add("Content-Security-Policy", policy) // a policy of the application applies as well
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Cache-Control", cmp.Or(h.Get("Cache-Control"), "private, no-cache"))
	h.Set("ETag", `"`+f.Key+`"`) // the content of a key never changes
	http.ServeContent(w, r, "", time.Time{}, content)
	return nil
}

// shown are the types that a browser shows. None of them can contain a script.
var shown = setOf(`image/png image/apng image/jpeg image/gif image/webp image/avif image/bmp image/x-icon image/heic image/heif image/jxl
	audio/mpeg audio/mp4 audio/x-m4a audio/aac audio/ogg audio/wav audio/flac audio/webm
	video/mp4 video/x-m4v video/webm video/ogg video/quicktime`)

// labelled are the downloads that keep their type. A script element ignores Content-Disposition, so all others lose theirs.
var labelled = setOf(`image/svg+xml image/tiff application/pdf application/zip
	text/plain text/markdown text/csv text/tab-separated-values text/vtt text/calendar text/vcard`)

func setOf(list string) map[string]bool {
	set := map[string]bool{}
	for word := range strings.FieldsSeq(list) {
		set[word] = true
	}
	return set
}

// downloadName returns a name that no client takes for a path, and that shows its real extension.
func downloadName(name string) string {
	name = strings.Map(func(r rune) rune {
		if unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r) || strings.ContainsRune(`/\:"`, r) {
			return '_'
		}
		return r
	}, name)
	if len(name) > 255 {
		name = strings.ToValidUTF8(name[:200]+"…"+name[len(name)-50:], "")
	}
	return cmp.Or(strings.Trim(name, ". "), "file")
}

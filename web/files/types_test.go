package files_test

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
)

func TestS42_RefusalSaysWhatTheFileSeemsToBe(t *testing.T) {
	a := openApp(t, func(c *web.Config) {
		c.Language = func(r *http.Request) string { return r.Header.Get("Accept-Language") }
		c.Translate = func(language, text string) string {
			if language != "fr" {
				return ""
			}
			return map[string]string{
				"This file seems to be of the type {type}.":                     "Ce fichier semble être de type {type}.",
				"This type of file is not accepted. Accepted types: {example}.": "Types acceptés : {example}.",
			}[text]
		}
	})
	const pdf, pictures = "%PDF-1.7\n", "JPG, PNG, GIF, WEBP."
	for _, c := range []struct{ language, content, want string }{
		{"en", pdf, "This file seems to be of the type PDF. This type of file is not accepted. Accepted types: " + pictures},
		{"de", pdf, "Diese Datei scheint vom Typ PDF zu sein. Dieser Dateityp ist nicht erlaubt. Erlaubt sind: " + pictures},
		{"fr", pdf, "Ce fichier semble être de type PDF. Types acceptés : " + pictures},
		{"en", "<!DOCTYPE html><title>Not found</title>", "This file seems to be of the type HTML."},
		{"en", "", "This file is empty."},
		{"en", "\x00\x01\x02\x03", "This file is damaged or of an unknown type. Accepted types: " + pictures},
	} {
		chosen := file{"a.png", c.content}
		a.send(request("/add", "Accept-Language", c.language, "_ls_form", a.formID(), "picture", chosen), 422, c.want)
		a.send(request("/add", "Accept-Language", c.language, "Accept", asJSON, "Lockstep-Upload", "probe", "picture", chosen), 422, c.want)
	}
	a.has(0, 0)
}

func TestS42_TextThatResemblesAPageIsStoredAndServedAsText(t *testing.T) {
	a := openApp(t)
	const content = `<p align="center"><script>alert(1)</script></p>`
	a.send(request("/add", "papers", file{"README.MD", content}), 303)
	stored := a.entries()[0].Papers[0]
	w := httptest.NewRecorder()
	if err := files.Serve(w, httptest.NewRequest(http.MethodGet, "/", nil), a.store, stored); err != nil {
		t.Fatal(err)
	}
	if stored.Type != "text/plain" || w.Header().Get("Content-Type") != "text/plain" || w.Body.String() != content {
		t.Errorf("stored as %s, and served with %v: %s", stored.Type, w.Header(), w.Body)
	}
}

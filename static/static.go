// Package static contains the browser client and serves it. The client keeps the live parts of a page up to date over one
// socket. docs/internals/protocol.md specifies the protocol.
//
// The modules in this folder are the source. "make generate" builds the files that browsers load: the entry, which every page
// needs, and modules that the entry loads on demand. They run under "Content-Security-Policy: default-src 'self'" and parse
// HTML through one Trusted Types policy with the name "lockstep".
//
// # What an update keeps
//
// After an update, the page behaves like a fresh load, plus what the user has done: focus, caret and selection, entered text and
// choices, text that an input method is composing, a details or dialog that the user opened or closed, the scroll position, and the
// press of a button. An update does not touch elements that did not change, or that have the attribute data-ls-keep. A field without
// an id is known by its type and name, and by the form, row or component that it is in. Rows without an id are told apart by their
// text, links and hidden values, so give an id to rows that can move. Otherwise input can reach the wrong record if the only row is
// replaced by another, if only a hidden value of a form changes, or if several rows begin with the same text. If several elements with
// data-ls-keep can change places, they need ids.
//
//   - A field is the same field if it has the same type and name, and either the same id or the same owner. Its owner is the nearest
//     element with an id, component, list item or form action. Input in any other field is dropped.
//   - A checkbox whose value changes is another checkbox, and has the state that the server rendered.
//   - The edited text of a contenteditable stays until an update contains it, or its form is reset.
//   - The options of an open select wait until it closes, in browsers that know :open.
//   - A frame, video or audio stays, unless the update changes its source.
//   - Declarative shadow DOM is not supported.
//
// If the server changes the default value of a field that contains the user's own text, or removes the option that the user has chosen,
// the field dispatches the bubbling event lockstep:conflict (detail.value).
//
// If a reconnect finds another build of the server, document dispatches lockstep:build
// (detail.build). The application decides whether to reload the page.
//
// # Forms
//
// The entry sends the forms of views.Form without leaving the page, those of one actor in the order in which the user submitted them. Each
// submit ends in one of the events lockstep:accepted, lockstep:refused and lockstep:unknown. A script of the application that follows
// views.Script as a module can send a form itself:
//
//	const outcome = await Lockstep.submit(form, { values: { id, column }, meanwhile: () => target.append(card) });
//
// # Order of submits
//
// A submit with files joins its queue when they are uploaded. An actor without stored state has no instance, so its submits share a queue with
// those of all actors. A submit is a double click, and is not sent, if the previous one has the same form, address, button and values and has no
// answer yet. If the form has entries, that lasts until it is reset.
//
// The client goes to the next page when all submits have an answer. If one was not accepted, the page stays and offers a link. While a submit
// has no answer or is offered to be sent again, the browser asks before the user leaves.
//
// After an unknown outcome, another submit of one of the affected forms with the same address and button acts as "Send again". Any other submit
// is sent alone. Once it has an answer, the earlier ones are sent again only one by one.
//
// # After a submit
//
// An accepted form that has entries outside of components, or was rendered again, is taken from a fresh copy of the page. If another page
// follows, the client does not wait for the commit, and gives the fields autocomplete="off" so that Back does not restore them. It undoes that
// if the page stays for 1 s or returns from the back/forward cache.
//
// The flash message for the next page appears only in the tab of the submit. That needs sessionStorage, and views.Script before views.Flash on
// the next page. Otherwise the first page that any tab loads has it.
//
// After a refusal, the alert quotes texts that the form does not contain any more. An alert appears in the flash region if its form is hidden or
// has left the page. A page without that region gets one as a popover. Alerts and messages stay until the next submit. A field's error
// disappears when the form is accepted or reset, when a check finds the field valid, or, without data-ls-validates, when the user changes the
// field.
//
// Updates of the targets around and in a pending change wait, for 9 s at most. Changes that share a target or a node form a group. When all of
// them have ended, they are undone and the updates are applied in one task. A refused change is undone at once, and the others are made again.
//
// # Redirects of submits
//
// A redirect to another origin looks like a network error, so the client examines the first such error of a submit. If a GET of the page is
// redirected, it loads the page again. If a GET of the form's address is, it goes there. If only the POST is, it retries without following, and
// then lets the browser send the form: three POSTs with one key.
//
// Before it leaves, it keeps the entries in sessionStorage, without passwords, card numbers, one-time codes and files. If the same user gets the
// form in that tab within 30 minutes, it has them again, with an alert. Nothing is sent without a further submit.
//
// # Validation and rendering again
//
// The client asks for validation 300 ms after the last input and when the user leaves a field, and drops the answer if the entries have changed.
// It shows errors at the fields that the user has left, and after a refusal at all fields. An error of the handler stays until its field is
// changed. After 429 it asks again in 2 s, and it ignores all other answers except 200. After a refusal, checks have the address and button of
// that submit. The probe of an upload checks a chosen file.
//
// Requests to render a form again are sent one after the other, each with the entries of that moment. The focus goes to the first field of an
// added row or of a step that appears, or to what follows a removed row. Enter skips the buttons that only render again, and the second click of
// a double click on one is ignored. If a refusal without a page names a field in a hidden step, the client asks for that step.
//
// # Filters and long lists
//
// With data-ls-visit, links and GET forms to the page's own path change it in place. With data-ls-more, a list loads its next page while
// the user scrolls. Scopes in an element with data-ls-paused get no updates until it is removed. Only pages with the first two
// attributes load the script for them. See docs/guide/lists.md.
//
// If data-ls-visit is empty, the browser follows links to other paths, and links with a fragment, download or target. A form with
// data-ls-typing is sent while the user types only if it leads to the page's own path. Safari allows 100 changes of the history in 30
// seconds, and the client uses at most half of them. After 20 changes in quick succession it makes one a second: the list changes at once,
// the address follows, and visits in between share an entry.
//
// After Back or a reload, the client loads the pages of a list one after the other and then scrolls, unless the user has begun to use the
// page.
//
// # Visits to other pages
//
// The value of data-ls-visit lists further paths: /boards covers /boards/1 but not /boardsx. On another path and after the Next of a submit,
// the content of the element is replaced, so nothing that the user has typed, opened or toggled appears on the other page. The socket stays
// open, on a page without a views.Object for 30 seconds. After such a visit:
//
//   - The title, meta elements with name or property, icons, canonical and alternate links and JSON scripts are those of the other page.
//     The attributes of the html element stay, like all else outside of the element.
//   - The first autofocus field has the focus, or else Tab starts at the top of the element. Screen readers read the title.
//   - The window shows the top, or the fragment of the address, which also matches :target.
//   - A redirect is followed. A fragment in its Location is lost, because fetch does not reveal it. That of the link is kept.
//   - The flash message of the page before is removed. If one of an ordinary handler waits, the client fetches the page a second time.
//   - A modal dialog is closed, submits on their way continue, and beforeunload does not fire.
//   - Back and Forward fetch the page again, and restore its scroll position and unsent entries. Passwords, files and fields with
//     autocomplete="off" stay empty.
//
// The browser loads the page instead, with its flash message, in these cases:
//
//   - Its scripts, style sheets, style or base elements or meta elements with http-equiv differ. If a script has added such an element to
//     the open page, the client fetches that page once more to find out what came from the server.
//   - It is for another user, or in another language.
//   - It has no data-ls-visit on the same kind of element, or a redirect leads to a path that is not covered.
//   - The open page offers to send a submit again. The browser then asks before it leaves.
//   - The answer is an error, a download or not HTML, or there is none.
//
// Give target="_self" to links to a page that needs other response headers, such as its own Content-Security-Policy.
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

// Entry is the file that a page names in its script element. It contains the whole client, except for reload.js.
const Entry = "lockstep.js"

// Style is a small stylesheet: the element lockstep-scope has no box, and errors, messages and notices have a default look. Pages link it,
// so that it also applies before the client runs and without it.
const Style = "lockstep.css"

// contentTypes are written out because the host's own table may differ or be empty.
var contentTypes = map[string]string{
	".js":  "text/javascript; charset=utf-8",
	".css": "text/css; charset=utf-8",
	".map": "application/json",
}

// client is one build of the browser client. Pages that it runs in request its files below its digest.
type client struct {
	digest string
	files  map[string]file // by name
}

// file is one file of a client. It is compressed when a browser first requests it.
type file struct {
	plain        encoded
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
	files[Style] = loadFile(Style)
	sum := sha256.New()
	for _, name := range slices.Sorted(maps.Keys(files)) {
		fmt.Fprintln(sum, name, files[name].plain.etag)
	}
	return client{hex.EncodeToString(sum.Sum(nil))[:16], files}
})

// loadFiles returns the files of an embedded folder by name.
func loadFiles(folder string) map[string]file {
	entries, err := fs.ReadDir(embedded, folder)
	if err != nil {
		panic(err) // embedded files are always readable
	}
	files := map[string]file{}
	for _, entry := range entries {
		files[entry.Name()] = loadFile(path.Join(folder, entry.Name()))
	}
	return files
}

func loadFile(name string) file {
	body, err := fs.ReadFile(embedded, name)
	if err != nil {
		panic(err) // embedded files are always readable
	}
	_, err = fs.Stat(embedded, name+".map")
	return file{
		plain:        newEncoded(body),
		gzip:         sync.OnceValue(func() encoded { return newEncoded(compress(body)) }),
		hasSourceMap: err == nil,
	}
}

// findClient returns the client that answers the request for a file below a digest: the one with that digest if it has the
// file, or else the newest one that has it.
//
// The current digest needs that fallback too. During a rolling deploy, a page of this build can get its entry from a process
// of an earlier release, and that entry requests its modules below the digest of the page.
func findClient(digest, name string) (newest client, found bool) {
	for _, c := range append([]client{currentClient()}, frozenClients()...) {
		if _, ok := c.files[name]; !ok {
			continue
		}
		if c.digest == digest {
			return c, true
		}
		if !found {
			newest, found = c, true
		}
	}
	return newest, found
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

// Digest identifies this build of the client: a short hexadecimal digest of the names and contents of its files. It does not
// cover the files that are served for earlier releases.
func Digest() string { return currentClient().digest }

// Handler serves /DIGEST/FILE. Mount it with http.StripPrefix.
//
// Browsers and proxies may keep the files of this build below its digest for a year. The same holds for the files of the earlier
// releases whose pages load modules on demand, each below its own digest. Any other request gets the newest file of that name
// with no-cache, so that a page of another build still finds a client. An unknown name is 404.
//
// Responses contain no cookies, even if a session middleware surrounds the handler. They are written to the server's own
// ResponseWriter, which the handler finds through the Unwrap methods of the middleware's, so middleware cannot record or change
// them either. If a middleware's ResponseWriter has no Unwrap method, the response is marked private instead, so that no proxy
// stores a visitor's cookie. The same holds behind middleware that has already set Content-Encoding, because it must encode the body.
func Handler() http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		dir, name, ok := strings.Cut(strings.TrimPrefix(r.URL.Path, "/"), "/")
		source, found := findClient(dir, name)
		if !ok || dir == "" || !found {
			http.NotFound(w, r)
			return
		}
		file := source.files[name]
		header := w.Header()
		access := "private"
		encodedOutside := header.Get("Content-Encoding") != ""
		if server := serverWriter(w); server != nil && !encodedOutside {
			w, header, access = server, server.Header(), "public"
			header.Del("Set-Cookie")
			header["Vary"] = slices.DeleteFunc(header["Vary"], func(v string) bool { return strings.EqualFold(v, "Cookie") })
		}
		caching := "no-cache"
		if dir == source.digest {
			caching = "max-age=31536000, immutable"
		}
		header.Set("Cache-Control", access+", "+caching)
		header.Set("Content-Type", contentTypes[path.Ext(name)])
		header.Set("X-Content-Type-Options", "nosniff")
		header.Add("Vary", "Accept-Encoding")
		if file.hasSourceMap {
			header.Set("SourceMap", name+".map")
		}
		response := file.plain
		if encodedOutside { // the bytes that are sent are unknown here, so they have no strong ETag and no ranges
			response.etag = "W/" + response.etag
			r = r.Clone(r.Context())
			r.Header.Del("Range")
		} else if acceptsGzip(r) {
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

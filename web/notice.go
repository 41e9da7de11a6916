package web

import (
	"bytes"
	"net/http"
	"slices"
	"strings"

	"golang.org/x/net/html"

	"github.com/lockstep-go/lockstep/internal/texts"
)

// A notice is a flash message of the library about a submit that only looks like a success. A visitor without JavaScript has no other way
// to learn that, so a page without views.Flash gets the notice at the start of its body.
var (
	textPending  = texts.New("Your entries have arrived and are being processed.")
	textRepeated = texts.New("You had already sent these entries. They were not saved a second time.")
)

// takeNotice returns the HTML of a notice and deletes its cookie. It returns nil if none waits, or if the response already shows or replaces it.
func (f *flashReader) takeNotice() []byte {
	cookie, err := f.r.Cookie(flashCookie)
	if err != nil || isInBackground(f.r) || slices.ContainsFunc(f.w.Header().Values("Set-Cookie"), setsFlashCookie) {
		return nil
	}
	message := f.open(cookie)
	if strings.HasPrefix(message, textRepeated) {
		message = textRepeated // the page has no place for the application's message
	}
	if message != textPending && message != textRepeated {
		return nil
	}
	setFlashCookie(f.w, f.r, flashCookie, "", -1)
	f.live.forbidCaching(f.w.Header(), f.r)
	return []byte(`<div role="status" data-ls-flash><p>` + html.EscapeString(f.live.say(f.r, message)) + `</p></div>`)
}

// sayFlash translates the message of a cookie. The notice of a repeat can have the application's message behind it, which is shown first.
func (l *Live) sayFlash(r *http.Request, message string) string {
	if own, ok := strings.CutPrefix(message, textRepeated+" "); ok {
		return l.say(r, own) + " " + l.say(r, textRepeated)
	}
	return l.say(r, message)
}

func setsFlashCookie(header string) bool { return strings.HasPrefix(header, flashCookie+"=") }

// withNotice returns a page with the notice that waits for it, if there is one.
func (f *flashReader) withNotice(page []byte) []byte {
	notice := f.takeNotice()
	if notice == nil {
		return page
	}
	at, found := startOfBody(page)
	if !found {
		at = len(page) // a browser puts it into the body
	}
	return slices.Concat(page[:at], notice, page[at:])
}

// startOfBody returns the position behind the tag <body> in the beginning of a page.
func startOfBody(page []byte) (at int, found bool) {
	tokens := html.NewTokenizer(bytes.NewReader(page))
	for kind := tokens.Next(); kind != html.ErrorToken; kind = tokens.Next() {
		at += len(tokens.Raw())
		if name, _ := tokens.TagName(); kind == html.StartTagToken && string(name) == "body" {
			return at, true
		}
	}
	return 0, false
}

// noticeWriter adds a notice to a page that an ordinary handler writes. It holds back nothing: if the first Write does not have the start of
// the body, the notice follows the page.
type noticeWriter struct {
	w       http.ResponseWriter
	notice  []byte // taken from its cookie, and not written yet
	written bool   // the first Write is over
}

// begin takes the notice if the response is a page that can be changed. Call it before the header is written, with the start of the content
// if that is known.
func (n *noticeWriter) begin(flash *flashReader, status int, start []byte) {
	h := n.w.Header()
	if status != http.StatusOK || h.Get("Content-Encoding") != "" || h.Get("Content-Disposition") != "" {
		return
	}
	contentType := h.Get("Content-Type")
	if contentType == "" {
		contentType = http.DetectContentType(start)
	}
	if !strings.HasPrefix(contentType, "text/html") {
		return
	}
	if n.notice = flash.takeNotice(); n.notice != nil {
		h.Del("Content-Length")
	}
}

func (n *noticeWriter) Write(b []byte) (int, error) {
	isFirst := !n.written
	n.written = true
	if isFirst && n.notice != nil {
		if at, found := startOfBody(b); found {
			page := slices.Concat(b[:at], n.notice, b[at:])
			n.notice = nil
			count, err := n.w.Write(page)
			return min(count, len(b)), err
		}
	}
	return n.w.Write(b)
}

// end writes the notice if it has found no place so far.
func (n *noticeWriter) end() {
	if n.notice != nil {
		_, _ = n.w.Write(n.notice) // the client may have left
	}
}

package web

import (
	"cmp"
	"encoding/json"
	"net/http"
	"net/url"
	"path"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/viewserver"
)

// headerPage is the header in which the library's script names the path and query of its page.
const headerPage = "Lockstep-Page"

// Answer configures what a visitor sees after a submit. One of Stay, Next, NextFor and NextFrom must be set.
type Answer struct {
	// Next is the address of the page that follows an accepted submit. That page is always fetched and shown, even if it is the open
	// one, which then keeps the entries of its other forms. An address on another site needs its scheme: one like //other.example is
	// refused and logged.
	Next string
	// NextFor returns the address if it depends on the request. It also gets the result of the handler, or nil if the
	// handler has not finished yet. Next is used if NextFor returns "" or a refused address.
	NextFor func(r *http.Request, result any) string
	// Again renders the page that contains the form, usually with the function that Page has. It is called with the POST
	// if the submit was refused or has failed, or the form asks to be rendered again, and the form on it shows the reason and the visitor's entries.
	// It is also called to find the form's fields, if a submit sets one that neither the form's seal nor Editable has.
	// It is called only for a visitor whom the fill functions and the form's rule allow.
	// [PageURL] returns the address of that page. Nil: a visitor without JavaScript sees an error page.
	Again PageFunc
	// Stay keeps the page that has the form, unless Next or NextFor gives an address. Only updates change that page.
	// A browser without JavaScript is sent back to it.
	Stay bool

	// Flash is a message that views.Flash shows once after an accepted submit, also on the next page. Config.Translate translates it.
	// A visitor without JavaScript also gets a notice of the library if the submit was a repeat, and gets one in place of the message if the
	// submit is stored and not handled yet. That notice also appears without Flash, and at the start of a page that has no views.Flash.
	Flash string
	// FlashFor returns the message if it depends on the request or on the result. Flash is used if it returns "".
	FlashFor func(r *http.Request, result any) string

	// Check finds wrong fields with the help of the database, while the user types. [CheckWith] makes one.
	Check Check

	// Editable lists the fields that every sender may set although no form shows them: those that a script adds, and those of a program
	// that sends JSON. The name of a nested struct stands for all of its fields, and that of a list for all fields of its rows that are not
	// closed. "lines.*.qty" is one field of each row.
	//
	// If the input is an actors.Edit, it lists all that JSON may change, and a list only as a whole. It has no effect on an edit form.
	// A name that the input lacks panics when the program starts.
	Editable []string

	// NextFrom is NextFor for an address that depends on the result, which it gets with its type. [Result] makes one.
	NextFrom ResultText
	// FlashFrom is FlashFor for a message that depends on the result. [Result] makes one.
	FlashFrom ResultText
}

// accept answers a submit that was performed.
func (p *post) accept(result any) {
	if senderOf(p.r) != program {
		p.goOn(http.StatusOK, result)
		return
	}
	doc, err := document.Encode("result", result, 64<<20)
	if err != nil {
		p.live.fail(p.w, p.r, err)
		return
	}
	writeJSON(p.w, http.StatusOK, map[string]json.RawMessage{"result": doc})
}

// pending answers a message that is stored and not handled yet.
func (p *post) pending(m actors.MessageRef) {
	if senderOf(p.r) != program {
		p.goOn(http.StatusAccepted, nil)
		return
	}
	writeJSON(p.w, http.StatusAccepted, map[string]any{"pending": map[string]string{"id": m.ID}})
}

// goOn sends a browser to the next page. The library's script gets the address with a status, and "" if its page stays.
func (p *post) goOn(status int, result any) {
	next, flash := p.next(result), p.flash(status, result)
	sender := senderOf(p.r)
	answer := struct {
		Bases    map[string]string `json:"bases,omitempty"`
		Flash    string            `json:"flash,omitzero"`
		Next     string            `json:"next"`
		Repeated bool              `json:"repeated,omitzero"` // other submits may have undone its effect since (S44)
	}{Bases: p.bases, Next: next, Repeated: sender == pageScript && p.effect == repeated}
	if sender == pageScript && flash != "" && next == "" {
		answer.Flash = p.live.say(p.r, flash)
		writeJSON(p.w, status, answer)
		return
	}
	p.live.Flash(p.w, p.r, flash)
	if sender != browser {
		writeJSON(p.w, status, answer)
		return
	}
	p.w.Header().Set("Cache-Control", "no-store")
	http.Redirect(p.w, p.r, cmp.Or(next, p.pageOfForm()), http.StatusSeeOther)
}

// next returns the address of the next page, or "" for the page of the form.
func (p *post) next(result any) string {
	if p.answer.NextFor != nil {
		if next := p.answer.NextFor(p.r, result); next != "" && p.allowsAddress(next, "Answer.NextFor") {
			return next
		}
	}
	if p.allowsAddress(p.answer.Next, "Answer.Next") {
		return p.answer.Next
	}
	return ""
}

// flash returns the message about an accepted submit. One that is stored and not handled yet has a message of the library, because it can
// still be rejected. So has a repeat without the library's script: it comes from Back or a double click, whereas the script repeats a submit
// whose answer it has not got.
func (p *post) flash(status int, result any) string {
	isBrowser := senderOf(p.r) == browser
	if status == http.StatusAccepted && (isBrowser || p.answer.Flash != "" || p.answer.FlashFor != nil) {
		return textPending
	}
	message := p.answer.Flash
	if p.answer.FlashFor != nil {
		message = cmp.Or(p.answer.FlashFor(p.r, result), message)
	}
	if len(p.notes) > 0 { // the joined text has no translation
		message = strings.TrimSpace(p.live.say(p.r, message) + " " + strings.Join(p.notes, " "))
	}
	if p.effect == repeated && isBrowser { // after a double click, the user has not seen the first message
		return strings.TrimSpace(textRepeated + " " + message)
	}
	return message
}

// pageOfForm returns the address of the page that had the form. The library's script names it. Otherwise the form's key has
// the address that the server saw. The Referer has the browser's, which is longer behind a proxy that strips a prefix, but it can be missing
// or cut, and after a refusal it names the POST.
func (p *post) pageOfForm() string {
	page := form.ParseKey(p.form.Get(viewserver.FieldKey)).Page
	if senderOf(p.r) == pageScript {
		page = p.r.Header.Get(headerPage)
	} else if from, err := url.Parse(p.r.Referer()); err == nil && from.Host != "" && p.isOwnOrigin(from) {
		address, own := from.RequestURI(), addressOf(p.r)
		if strings.HasSuffix(address, page) && (page == own || !strings.HasSuffix(address, own)) {
			page = address
		}
	}
	if !strings.HasPrefix(page, "/") || !p.allowsAddress(page, "the page of the form") {
		return "/"
	}
	return page
}

// isOwnOrigin reports whether an address has the origin of the request's page, which CheckOrigin has accepted.
func (p *post) isOwnOrigin(u *url.URL) bool {
	return u.Host == p.r.Host || u.Scheme+"://"+u.Host == p.r.Header.Get("Origin")
}

// addressOf returns the path and query of a request as they arrived, before a handler stripped a prefix.
func addressOf(r *http.Request) string {
	if strings.HasPrefix(r.RequestURI, "/") {
		return r.RequestURI
	}
	return r.URL.RequestURI()
}

// allowsAddress reports whether a browser may be sent to an address, and logs it otherwise.
func (p *post) allowsAddress(address, source string) bool {
	if !leavesSite(address, p.r.URL.Path) {
		return true
	}
	p.live.log.Warn("refused to send a visitor to an address that looks like a path and leads to another site: if that is intended, add https:",
		"source", source, "route", routeOf(p.r))
	return false
}

// leavesSite reports whether an address without a scheme names a host. Browsers ignore tabs, newlines and leading control characters, and
// read a backslash as a slash. http.Redirect resolves the address against the request's path and removes dot segments before they see it.
func leavesSite(address, requestPath string) bool {
	address, _, _ = strings.Cut(address, "?")
	resolved := address
	if !strings.HasPrefix(address, "/") {
		folder, _ := path.Split(requestPath)
		resolved = folder + address
	}
	for _, text := range []string{address, path.Clean(resolved)} {
		text = asBrowsersRead.Replace(strings.TrimLeftFunc(text, func(r rune) bool { return r <= ' ' }))
		if strings.HasPrefix(text, "//") {
			return true
		}
	}
	return false
}

var asBrowsersRead = strings.NewReplacer("\t", "", "\n", "", "\r", "", `\`, "/")

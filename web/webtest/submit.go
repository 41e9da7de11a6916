package webtest

import (
	"bytes"
	"cmp"
	"context"
	"io"
	"maps"
	"mime"
	"mime/multipart"
	"net/http"
	"net/textproto"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// purpose is the reason why a form is sent.
type purpose int

const (
	submitting  purpose = iota
	validating          // while the visitor types
	rerendering         // for views.Rerender
	closing             // its method is "dialog", so it only closes its dialog
)

// submit is one request of a form, with the values that the form had when it was made.
type submit struct {
	page      *Page
	purpose   purpose
	address   url.URL // of the page
	action    *url.URL
	parts     []part
	isPost    bool
	multipart bool

	live   bool // the client sends it, and the following fields apply
	form   formRef
	beside []formRef   // all forms that its page had
	header http.Header // that the client adds
	scope  *html.Node  // around the form, or nil
	origin string      // equal for submits that differ only in the visitor's entries; "" if other entries cannot be a correction
	waits  bool        // for the result of a stored message, and until the page shows the commit
	counts bool        // it is a submit of its own, even if it equals another

	closesModal bool // if it is accepted
	isAutomatic bool // views.FormAutosaves has made it, so no flash and no other page follows

	rendered *html.Node // the form as its last GET or update had rendered it
	choices  int        // as in formState

	mayBeStored  bool // a request with its key got no answer
	isUnreached  bool // its last attempt got no answer at all
	isPosted     bool // it was sent, and the visitor has not asked for it since, so web.Handle must not run
	needsUser    bool // the server has declined to repeat it, so it is sent again only if the visitor chooses it
	isCorrection bool // that request had other entries
	isUnsettled  bool // it is a correction with wrong fields, so it is still not known whether those entries are stored
	passed       passing

	onChange func(form *html.Node) // for this package's tests: called with the page's lock after an outcome has changed the form
}

// reply is the server's response to a submit, after redirects.
type reply struct {
	*http.Response
	text string
}

// isRedirected reports whether a redirect has led to another page. After 307 and 308 the POST is repeated, so the reply can be that of the
// form's handler.
func (r reply) isRedirected() bool {
	d := r.document()
	return r.Request.Response != nil && r.StatusCode < 500 && d.Next == nil && d.Error == nil && !r.isDownload()
}

// shownType matches the content types of pages and messages.
var shownType = regexp.MustCompile(`(?i)^$|html|json|^text/plain`)

// isDownload reports whether a reply is a file that the browser saves.
func (r reply) isDownload() bool {
	isAttachment := strings.HasPrefix(strings.ToLower(r.Header.Get("Content-Disposition")), "attachment")
	return r.StatusCode < 300 && (isAttachment || !shownType.MatchString(r.Header.Get("Content-Type")))
}

// download returns the Answer for a reply that is a file.
func (s *submit) download(r reply) Answer {
	_, params, _ := mime.ParseMediaType(r.Header.Get("Content-Disposition")) // without a valid name, that of the address applies
	name := cmp.Or(params["filename"], r.Request.URL.Path[strings.LastIndex(r.Request.URL.Path, "/")+1:])
	file := &File{Name: name, Type: r.Header.Get("Content-Type"), Content: []byte(r.text)}
	return Answer{Status: r.StatusCode, Next: s.address.RequestURI(), Text: r.text, File: file}
}

// newSubmit returns the submit of a form by a button, which may be nil; p.mu is held.
func (p *Page) newSubmit(form, submitter *html.Node) *submit {
	p.t.Helper()
	isSetByButton := func(name string) bool { return submitter != nil && has(submitter, "form"+name) }
	setting := func(name string) string {
		if isSetByButton(name) {
			return attr(submitter, "form"+name)
		}
		return attr(form, name)
	}
	action, err := p.address.Parse(setting("action"))
	if err != nil {
		p.t.Fatalf("webtest: action of a form on %s: %v", p.address.RequestURI(), err)
	}
	state := p.stateOf(form)
	s := &submit{
		page: p, address: *p.address, action: action, parts: partsOf(form, submitter, state), form: refOf(form),
		isPost: strings.EqualFold(setting("method"), "post"), multipart: strings.EqualFold(setting("enctype"), "multipart/form-data"),
		live: p.client != nil && has(form, formAttr) && !isSetByButton("method") && !isSetByButton("target"),
	}
	if isInModal(form) && strings.EqualFold(setting("method"), "dialog") {
		s.purpose = closing
	}
	if s.live {
		s.closesModal = isInModal(form) && has(form, closesAttr)
		s.header, s.scope, s.waits, s.counts = p.clientHeader(form), scopeAround(form), true, has(form, eachClickAttr)
		s.rendered = clone(state.pristine(form))
		s.choices = state.choices
		s.setTokens(state)
		s.beside, s.origin = formsIn(p.doc), s.form.String()+" "+action.String()
		if submitter != nil {
			s.origin += " " + attr(submitter, "name") + "=" + attr(submitter, "value")
		}
	}
	return s
}

// set replaces the values of a name.
func (s *submit) set(name string, values ...string) {
	isNamed := func(p part) bool { return p.name == name }
	at := slices.IndexFunc(s.parts, isNamed)
	if s.parts = slices.DeleteFunc(s.parts, isNamed); at < 0 {
		at = len(s.parts)
	}
	for i, value := range values {
		s.parts = slices.Insert(s.parts, at+i, part{name: name, value: value})
	}
}

func (s *submit) values() url.Values { return valuesOf(s.parts) }

func valuesOf(parts []part) url.Values {
	values := url.Values{}
	for _, p := range parts {
		values.Add(p.name, p.value)
	}
	return values
}

// send sends the form, and returns when the page shows the answer.
func (s *submit) send() Answer {
	p := s.page
	p.t.Helper()
	switch {
	case s.purpose == closing:
		p.CloseDialog()
		return Answer{Status: http.StatusOK, Next: p.URL()}
	case s.purpose == validating:
		s.validate()
		return Answer{}
	case s.live && s.purpose == rerendering:
		return s.rerender()
	case s.live:
		return s.byClient()
	case !s.isPost:
		s.action.RawQuery = s.values().Encode()
		p.load(p.visitor.site.URL(s.action.RequestURI()))
		p.runScript()
		return Answer{Status: http.StatusOK, Next: s.action.RequestURI()}
	}
	r, err := s.post()
	if err != nil {
		p.t.Fatalf("webtest: %v", err)
	}
	if r.isDownload() {
		return s.download(r)
	}
	return s.open(r)
}

// open shows a reply as the next page.
func (s *submit) open(r reply) Answer {
	s.page.t.Helper()
	a := Answer{Status: r.StatusCode, Text: r.text}
	if r.Request.Method != http.MethodPost {
		a.Next = r.Request.URL.RequestURI()
	}
	s.page.open(r.text, r.Request.URL)
	s.page.runScript()
	return a
}

// post sends the form once.
func (s *submit) post() (reply, error) {
	ctx, cancel := context.WithTimeout(s.page.t.Context(), patience)
	defer cancel()
	body, kind := s.encode()
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, s.action.String(), bytes.NewReader(body))
	if err != nil {
		return reply{}, err
	}
	r.Header.Set("Content-Type", kind)
	r.Header.Set("Origin", s.address.Scheme+"://"+s.address.Host)
	r.Header.Set("Referer", s.address.String())
	r.Header.Set("Accept", "text/html")
	maps.Copy(r.Header, s.header)
	response, err := s.page.visitor.client.Do(r)
	if err != nil {
		return reply{}, err
	}
	defer func() { _ = response.Body.Close() }()
	text, err := io.ReadAll(response.Body)
	return reply{response, string(text)}, err
}

// encode returns the body of the request and its content type.
func (s *submit) encode() (body []byte, kind string) {
	switch {
	case s.purpose == validating:
		return []byte(s.values().Encode()), "application/x-lockstep-check"
	case !s.multipart, s.live && s.purpose == rerendering:
		return []byte(s.values().Encode()), "application/x-www-form-urlencoded"
	}
	var b bytes.Buffer // which accepts everything
	w := multipart.NewWriter(&b)
	for _, p := range s.parts {
		if p.file == nil {
			_ = w.WriteField(p.name, p.value)
			continue
		}
		file, _ := w.CreatePart(textproto.MIMEHeader{
			"Content-Disposition": {multipart.FileContentDisposition(p.name, p.file.Name)},
			"Content-Type":        {cmp.Or(p.file.Type, "application/octet-stream")},
		})
		_, _ = file.Write(p.file.Content)
	}
	_ = w.Close()
	return b.Bytes(), w.FormDataContentType()
}

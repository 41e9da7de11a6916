package webtest

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"mime/multipart"
	"net/http"
	"net/url"
	"strings"
	"time"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"
)

// Answer is the server's answer to a form.
type Answer struct {
	Status int    // 0 if there was none
	Next   string // the page that follows, if the message was accepted
	Text   string // the body
}

// What the client shows in a form. The texts are the same in static/forms.js.
const (
	unreachable   = "The server could not be reached. Your entries are still here: try again."
	notUnderstood = "The answer was not understood. Please check whether your entries arrived."
	maxAlert      = 500 // characters
)

// Submit submits the first form that matches a selector. The form's fields have the values that the page shows, apart from those in
// fields; a nil value removes a field.
//
// A views.Form is sent by the client of the page: if the message is refused, the form shows why, and the page stays. Other forms are
// sent as a browser does, and the page then shows the answer.
//
// Files cannot be sent: a message is JSON, so web.Action refuses them. Test a handler for uploads with Visitor.Client.
func (p *Page) Submit(css string, fields url.Values) Answer {
	p.t.Helper()
	p.mu.Lock()
	defer p.mu.Unlock()
	found := p.find(css)
	if len(found) == 0 || found[0].DataAtom != atom.Form {
		p.t.Fatalf("webtest: no form on %s matches %s", p.address.RequestURI(), css)
	}
	form := found[0]
	action, err := p.address.Parse(attr(form, "action"))
	if err != nil {
		p.t.Fatalf("webtest: action of the form %s: %v", css, err)
	}
	for _, n := range elements(form, func(n *html.Node) bool { return strings.EqualFold(attr(n, "type"), "file") }) {
		if name := attr(n, "name"); strings.Join(fields[name], "") != "" {
			p.t.Fatalf("webtest: field %q of %s is for a file, which web.Action does not accept: test an upload with Visitor.Client", name, css)
		}
	}
	p.endActivities(form)
	values := valuesOf(form)
	maps.Copy(values, fields)
	maps.DeleteFunc(values, func(_ string, v []string) bool { return v == nil })
	s := submit{page: p, address: *p.address, action: action, values: values, id: attr(form, formAttr), live: p.client != nil && has(form, formAttr)}
	s.multipart = strings.EqualFold(attr(form, "enctype"), "multipart/form-data")
	isPost := strings.EqualFold(attr(form, "method"), "post")
	p.mu.Unlock()
	defer p.mu.Lock()
	switch {
	case s.live:
		return s.byClient()
	case isPost:
		return s.byBrowser()
	}
	action.RawQuery = values.Encode()
	p.Goto(action.RequestURI())
	return Answer{Status: http.StatusOK, Next: action.RequestURI()}
}

// valuesOf returns the values that the fields of a form have in the page.
func valuesOf(form *html.Node) url.Values {
	values := url.Values{}
	for n := range below(form) {
		name, kind := attr(n, "name"), strings.ToLower(attr(n, "type"))
		switch {
		case name == "" || has(n, "disabled"):
		case n.DataAtom == atom.Textarea:
			values.Add(name, content(n))
		case n.DataAtom == atom.Select:
			for _, chosen := range chosenOf(n) {
				values.Add(name, chosen)
			}
		case n.DataAtom != atom.Input, kind == "submit", kind == "button", kind == "image", kind == "reset":
		case kind == "file":
			values.Add(name, "") // no file was chosen
		case kind != "checkbox" && kind != "radio":
			values.Add(name, attr(n, "value"))
		case has(n, "checked") && has(n, "value"):
			values.Add(name, attr(n, "value"))
		case has(n, "checked"):
			values.Add(name, "on")
		}
	}
	return values
}

// chosenOf returns the values that a <select> has. Without a selected option, browsers select the first one, unless several can be.
func chosenOf(n *html.Node) (values []string) {
	first := ""
	for i, o := range elements(n, func(o *html.Node) bool { return o.DataAtom == atom.Option && !has(o, "disabled") }) {
		value := visibleText(o)
		if has(o, "value") {
			value = attr(o, "value")
		}
		if i == 0 {
			first = value
		}
		if has(o, "selected") {
			values = append(values, value)
		}
	}
	switch {
	case has(n, "multiple"):
		return values
	case len(values) > 0:
		return values[len(values)-1:]
	}
	return []string{first}
}

// submit is one submit of a form.
type submit struct {
	page      *Page
	address   url.URL // of the page
	action    *url.URL
	values    url.Values
	multipart bool
	id        string // of a views.Form
	live      bool   // the client sends it
}

// post sends the form once.
func (s *submit) post() (*http.Response, string, error) {
	ctx, cancel := context.WithTimeout(s.page.t.Context(), patience)
	defer cancel()
	body, kind := s.values.Encode(), "application/x-www-form-urlencoded"
	if s.multipart {
		body, kind = encodeMultipart(s.values)
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, s.action.String(), strings.NewReader(body))
	if err != nil {
		return nil, "", err
	}
	r.Header.Set("Content-Type", kind)
	r.Header.Set("Origin", s.address.Scheme+"://"+s.address.Host)
	r.Header.Set("Referer", s.address.String())
	r.Header.Set("Accept", "text/html")
	if s.live {
		r.Header.Set("Lockstep-Action", "1")
		r.Header.Set("Accept", "application/json, text/html")
	}
	response, err := s.page.visitor.client.Do(r)
	if err != nil {
		return nil, "", err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	return response, string(text), err
}

func encodeMultipart(values url.Values) (body, kind string) {
	var b strings.Builder
	w := multipart.NewWriter(&b)
	for name, all := range values {
		for _, value := range all {
			w.WriteField(name, value) // a strings.Builder accepts everything
		}
	}
	w.Close()
	return b.String(), w.FormDataContentType()
}

// byBrowser sends the form, and shows the answer as the next page.
func (s *submit) byBrowser() Answer {
	p := s.page
	p.t.Helper()
	response, text, err := s.post()
	if err != nil {
		p.t.Fatalf("webtest: %v", err)
	}
	a := Answer{Status: response.StatusCode, Text: text}
	if response.Request.Method != http.MethodPost {
		a.Next = response.Request.URL.RequestURI()
	}
	p.mu.Lock()
	connected := p.client != nil
	p.mu.Unlock()
	p.open(text, response.Request.URL)
	if connected {
		p.Connect()
	}
	return a
}

// byClient sends the form as static/forms.js does.
func (s *submit) byClient() Answer {
	const retries = 3
	p := s.page
	p.t.Helper()
	p.mu.Lock()
	if p.formKeys[s.id] == "" {
		p.formKeys[s.id] = rand.Text()
	}
	s.values.Set(keyField, p.formKeys[s.id])
	if form := formOf(p.doc, s.id); form != nil {
		for _, alert := range elements(form, func(n *html.Node) bool { return has(n, outcomeAttr) }) {
			alert.Parent.RemoveChild(alert)
		}
	}
	p.mu.Unlock()
	for try := 0; ; try++ {
		response, text, err := s.post()
		if err == nil && (response.StatusCode < 502 || response.StatusCode > 504) {
			return s.answered(response, text)
		}
		if try == retries {
			s.alert(unreachable)
			return Answer{}
		}
		p.mu.Lock()
		wait := p.backoff(try)
		p.mu.Unlock()
		time.Sleep(wait)
	}
}

func (s *submit) answered(response *http.Response, text string) Answer {
	p := s.page
	p.t.Helper()
	a := Answer{Status: response.StatusCode, Text: text}
	if a.Status < 500 { // after an error of the server, the next submit is the same message
		p.mu.Lock()
		delete(p.formKeys, s.id)
		p.mu.Unlock()
	}
	var doc *html.Node
	if strings.Contains(response.Header.Get("Content-Type"), "html") {
		doc = parsePage(text)
	}
	switch {
	case response.Request.Method != http.MethodPost: // middleware redirected it, for example to the sign-in page
		a.Next = response.Request.URL.RequestURI()
		p.Goto(a.Next)
	case a.Status < 300:
		next, err := s.next(text)
		if err != nil {
			s.alert(notUnderstood)
			break
		}
		a.Next = next.RequestURI()
		if next.Host == s.address.Host && a.Next != s.address.RequestURI() {
			p.Goto(a.Next)
		}
	case a.Status != http.StatusUnprocessableEntity || doc == nil || !s.showForm(doc):
		if doc != nil {
			text = alertIn(doc)
		}
		s.alert(cmp.Or(text, http.StatusText(a.Status)))
	}
	return a
}

// next returns the address of the page that follows an accepted message.
func (s *submit) next(text string) (*url.URL, error) {
	var answer struct {
		Next string `json:"next"`
	}
	if err := json.Unmarshal([]byte(text), &answer); err != nil {
		return nil, err
	}
	if answer.Next == "" {
		return nil, errors.New("the answer has no next page")
	}
	return s.address.Parse(answer.Next)
}

// alertIn returns the reason that a page shows for a refused form, or all of its text.
func alertIn(doc *html.Node) string {
	text := ""
	for n := range below(doc) {
		switch {
		case has(n, outcomeAttr):
			return content(n)
		case n.DataAtom == atom.Body:
			text = content(n)
		}
	}
	return text
}

// showForm shows the form of another page, which has the reason for the refusal. It returns false if that page does not have the form.
func (s *submit) showForm(doc *html.Node) bool {
	fresh := formOf(doc, s.id)
	if fresh == nil {
		return false
	}
	s.page.mu.Lock()
	defer s.page.mu.Unlock()
	if shown := formOf(s.page.doc, s.id); shown != nil {
		fresh = clone(fresh)
		replace(shown, fresh)
		s.page.updates++
		if len(elements(fresh, isTarget)) > 0 {
			s.page.subscribeAgain(fresh) // the server does not know what they show
		}
		s.page.notify()
	}
	return true
}

// alert shows a text in the form.
func (s *submit) alert(text string) {
	s.page.mu.Lock()
	defer s.page.mu.Unlock()
	form := formOf(s.page.doc, s.id)
	if form == nil {
		return
	}
	text = strings.Join(strings.Fields(text), " ")
	if all := []rune(text); len(all) > maxAlert {
		text = string(all[:maxAlert])
	}
	n := &html.Node{Type: html.ElementNode, Data: "p", DataAtom: atom.P, Attr: []html.Attribute{{Key: "role", Val: "alert"}, {Key: outcomeAttr}}}
	n.AppendChild(&html.Node{Type: html.TextNode, Data: text})
	form.InsertBefore(n, form.FirstChild)
	s.page.notify()
}

// formOf returns the views.Form with an id, or nil.
func formOf(doc *html.Node, id string) *html.Node {
	for n := range below(doc) {
		if has(n, formAttr) && attr(n, formAttr) == id {
			return n
		}
	}
	return nil
}

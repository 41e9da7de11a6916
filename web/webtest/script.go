package webtest

import (
	"cmp"
	"encoding/json"
	"errors"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"github.com/lockstep-go/lockstep/internal/form"
)

// This file shows the answers to the client's requests in their form, as acceptance.js, refusal.js, validate.js and rerender_answer.js in
// static/src/forms do.

// What the client shows in a form.
const (
	unreachable   = "The server could not be reached, so this may not have been saved."
	notUpdated    = "The form could not be updated. Your entries are still here: try again."
	notUnderstood = "The answer was not understood. Please check whether your entries arrived."
	doneBefore    = "This had already been saved earlier, and was not done a second time."
)

const (
	flashCookie = "lockstep_flash"
	untilLoaded = 10 * time.Second // for which an accepted form waits for its stored values
)

// document is the JSON with which the server answers the client. Each kind of answer has some of the fields.
type document struct {
	Next   *string   `json:"next"`
	Flash  string    `json:"flash"`
	Page   string    `json:"page"`
	User   *string   `json:"user"`
	Fields []problem `json:"fields"`
	Error  *struct {
		Code    string    `json:"code"`
		Message string    `json:"message"`
		Fields  []problem `json:"fields"`
	} `json:"error"`
	Unchecked bool `json:"unchecked"`
	Repeated  bool `json:"repeated"`

	Bases map[string]string `json:"bases"` // the tokens of the values that an edit has saved, by field
}

type problem struct {
	Field   string `json:"field"`
	Code    string `json:"code"`
	Message string `json:"message"`
	Base    string `json:"base"` // of a conflict
}

// document returns the JSON of a reply, which is empty if it has none. A page of an application's own handler is in its Page.
func (r reply) document() (d document) {
	if r.Response == nil || r.isDownload() {
		return d
	}
	if json.Unmarshal([]byte(r.text), &d) != nil {
		d = document{}
	}
	if strings.Contains(r.Header.Get("Content-Type"), "html") {
		d.Page = r.text
	}
	return d
}

// clientHeader returns what the client adds to the requests of a form; p.mu is held.
func (p *Page) clientHeader(element *html.Node) http.Header {
	h := http.Header{"Lockstep-Action": {"1"}, "Lockstep-Page": {p.address.RequestURI()}, "Accept": {"application/json, text/html"}}
	if meta := languageElement(p.doc); meta != nil {
		h.Set("Lockstep-Language", attr(meta, "data-ls-signed"))
	}
	for _, n := range controlsOf(element) {
		if isHidden(n) && form.IsCSRFName(attr(n, "name")) {
			h.Set("X-CSRF-Token", attr(n, "value"))
		}
	}
	return h
}

// ask sends a request that is no submit, once.
func (s *submit) ask() (reply, document) {
	s.page.mu.Lock()
	s.set(keyField, s.newKey())
	s.page.mu.Unlock()
	r, err := s.post()
	if err != nil {
		return reply{}, document{}
	}
	return r, r.document()
}

// validate shows the errors that the server finds in the entries. Any other answer changes nothing.
func (s *submit) validate() {
	r, d := s.ask()
	if d.Fields == nil || r.StatusCode != http.StatusOK {
		return
	}
	s.change(func(form *html.Node, state *formState) {
		found := byField(d.Fields)
		maps.DeleteFunc(found, func(name, _ string) bool {
			isPlace := func(n *html.Node) bool { return has(n, errorAttr) && attr(n, errorAttr) == name }
			isFile := func(n *html.Node) bool { return typeOf(n) == "file" && attr(n, "name") == name }
			return !state.submitted && !state.entries.Has(name) && state.errors[name] == "" || len(elements(form, isPlace)) == 0 || len(elements(form, isFile)) > 0
		})
		maps.DeleteFunc(state.refusals, func(name, text string) bool { return found[name] == text })
		state.errors = map[string]string{}
		maps.Copy(state.errors, state.refusals)
		maps.Copy(state.errors, found)
		showErrors(form, state.errors)
	})
}

// rerender shows the form as the server renders it from its entries.
func (s *submit) rerender() Answer {
	r, d := s.ask()
	if d.User != nil {
		s.page.mu.Lock()
		s.page.formUsers[s.form.id] = *d.User
		s.page.mu.Unlock()
	}
	isNextStep := strings.HasPrefix(s.values().Get(rerenderField), "next:")
	if isNextStep && d.Error != nil && len(d.Error.Fields) > 0 {
		return Answer{Status: r.StatusCode, Text: s.showRefusal(r, d)}
	}
	isShown := d.Error == nil && r.Response != nil && r.StatusCode == http.StatusOK && s.showForm(d.Page)
	s.change(func(form *html.Node, state *formState) {
		switch {
		case isShown:
			state.reshaped = true
			forgetAbsent(form, state)
			if list := rowButton.FindStringSubmatch(s.values().Get(rerenderField)); list != nil {
				state.clearError(form, list[1]) // it is about the rows that the list had
			}
			if isNextStep {
				forgetPassed(form, state)
			}
			showErrors(form, state.errors)
			s.page.showConflicts(form, state)
		case d.Error != nil:
			showAlert(form, d.Error.Message)
		default:
			showAlert(form, notUpdated)
		}
	})
	if r.Response == nil {
		return Answer{}
	}
	return Answer{Status: r.StatusCode, Text: cmp.Or(d.Page, r.text)}
}

// forgetPassed removes the errors before the step that a form shows, which the server has found valid, and the form's alert.
func forgetPassed(form *html.Node, state *formState) {
	showAlert(form, "")
	for n := range below(form) {
		if has(n, stepAttr) && !has(n, "hidden") {
			return
		}
		name := cmp.Or(attr(n, errorAttr), attr(n, "name"))
		delete(state.errors, name)
		delete(state.refusals, name)
	}
}

// show shows how a submit has ended.
func (a *attempt) show(r reply, d document) {
	if r.Response == nil {
		a.alert(unreachable)
		return
	}
	a.answer = Answer{Status: r.StatusCode, Text: r.text}
	switch {
	case r.isDownload():
		a.answer = a.download(r)
	case r.isRedirected() && r.StatusCode == http.StatusOK && r.Request.Method == http.MethodGet: // for example to the sign-in page
		a.leave = func() {
			a.page.keepDrafts()
			a.answer = a.open(r)
		}
	case r.isRedirected():
		a.page.keepDrafts()
		a.goTo(r.Request.URL)
	case a.status == accepted:
		a.showAcceptance(r, d)
	case r.StatusCode < 300:
		a.alert(notUnderstood)
	default:
		a.answer.Text = a.showRefusal(r, d)
	}
}

func (a *attempt) goTo(next *url.URL) {
	a.answer.Next = next.RequestURI()
	a.leave = func() {
		if a.status == accepted && a.answer.Next == a.page.URL() {
			a.page.keepDrafts()
		}
		a.page.Goto(a.answer.Next)
	}
}

func (s *submit) alert(text string) {
	s.change(func(form *html.Node, _ *formState) { showAlert(form, text) })
}

// showAcceptance resets the form and shows the flash, unless another page follows. A submit that was done before gets an alert in
// place of both.
func (a *attempt) showAcceptance(r reply, d document) {
	p := a.page
	next, err := a.address.Parse(*d.Next)
	if err != nil {
		a.alert(notUnderstood)
		return
	}
	if a.wasDoneBefore {
		next, d.Flash = &a.address, ""
		p.dropFlash(r)
	}
	if *d.Next != "" && !a.wasDoneBefore && next.Host == a.address.Host {
		a.change(func(_ *html.Node, state *formState) { // the form can stay behind a dialog, or be on the next page
			clear(state.entries)
			clear(state.files)
		})
		a.goTo(next)
		return
	}
	a.answer.Next = next.RequestURI()
	a.reset(a.waits && p.untilCurrent())
	if a.wasDoneBefore {
		a.alert(doneBefore)
		return
	}
	if a.closesModal {
		a.leave = func() { p.closeWithFlash(d.Flash) }
	}
	for _, other := range a.before {
		<-other.done // the flash of the last submit stays
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	showFlash(p.doc, d.Flash)
}

// dropFlash deletes the message that a reply has left for the next page.
func (p *Page) dropFlash(r reply) {
	for _, cookie := range r.Cookies() {
		if cookie.Name == flashCookie {
			cookie.MaxAge = -1
			p.visitor.client.Jar.SetCookies(r.Request.URL, []*http.Cookie{cookie})
		}
	}
}

// reset shows the stored values in an accepted form. A form that no update changes gets them from a new GET. If that fails, the form keeps
// its entries, because its HTML has the values from before the submit. isCurrent reports whether the page shows the commit.
func (a *attempt) reset(isCurrent bool) {
	var replaced []string
	hasOwnRows := false // which no rendering of the page has yet
	a.change(func(form *html.Node, state *formState) {
		hasOwnRows = !a.followed && !isCurrent && state.reshaped && has(form, editAttr)
		if !a.followed && !isInComponent(form) {
			replaced = a.replacedIn(form)
			if state.rendered != nil {
				replaced = append(replaced, a.replacedIn(state.rendered)...)
			}
		}
	})
	var fresh *html.Node
	isLate := false
	if len(replaced) > 0 || hasOwnRows {
		fresh, isLate = a.loadForm()
	}
	a.change(func(form *html.Node, state *formState) {
		switch {
		case a.followed:
			return
		case fresh != nil:
			keepAlerts(form, fresh)
			takeContent(form, fresh)
		case isLate, strings.Join(replaced, "") != "":
			for _, kept := range elements(form, func(n *html.Node) bool { return has(n, keptAttr) }) {
				kept.Parent.RemoveChild(kept) // the handle of a kept file is used up
			}
			state.refuse(nil)
			showErrors(form, nil)
			removeConflicts(form)
			return
		case state.rendered != nil:
			takeContent(form, state.rendered)
			copyAttr(state.rendered, form, aboutAttr)
		}
		showErrors(form, nil)
		removeConflicts(form)
		delete(a.page.forms, a.page.idOf(form))
		if fresh != nil {
			copyAttr(fresh, form, formAttr, recordAttr, aboutAttr)
		}
		if !isCurrent && isInComponent(form) {
			a.page.forms[a.page.idOf(form)] = state.awaitSaved(form)
		}
	})
}

// replacedIn returns the value that the HTML of a form has for each field in which the submit had another one.
func (s *submit) replacedIn(form *html.Node) (replaced []string) {
	sent, defaults := s.values(), sentWithoutEntries(form)
	for _, n := range controlsOf(form) {
		if name := attr(n, "name"); !isButton(n) && !isHidden(n) && !slices.Equal(sent[name], defaults[name]) {
			replaced = append(replaced, strings.Join(defaults[name], ""))
		}
	}
	return replaced
}

// loadForm returns the form as a new GET has it, or else one for another record in its place, or nil.
// It retries during an outage. isLate reports whether that has lasted too long.
func (s *submit) loadForm() (fresh *html.Node, isLate bool) {
	p := s.page
	end := time.Now().Add(untilLoaded)
	for try := 0; time.Now().Before(end) && p.t.Context().Err() == nil; try++ {
		text, _, err := p.visitor.get(p.t.Context(), p.visitor.client, s.address.String(), inBackground)
		if bad, ok := errors.AsType[*badStatus](err); err == nil || ok && bad.code < 500 && bad.code != http.StatusTooManyRequests {
			doc := parsePage(text)
			return cmp.Or(s.formIn(doc), formOf(doc, s.form.id)), false
		}
		p.mu.Lock()
		wait := p.backoff(try)
		p.mu.Unlock()
		time.Sleep(min(wait, time.Until(end)))
	}
	return nil, true
}

// showRefusal shows the reason why a submit was not accepted, and returns the text for the Answer.
func (s *submit) showRefusal(r reply, d document) string {
	var problems []problem
	reason := excerptOf(r.text)
	switch {
	case d.Error != nil && len(d.Error.Fields) > 0:
		problems, reason = d.Error.Fields, messagesOf(d.Error.Fields)
	case d.Error != nil:
		reason = d.Error.Message
	case d.Page != "":
		reason = alertIn(parsePage(d.Page))
	}
	isShown := r.StatusCode == http.StatusUnprocessableEntity && s.showForm(d.Page)
	s.change(func(form *html.Node, state *formState) {
		switch {
		case len(problems) > 0:
			state.refuse(byField(problems))
		case isShown:
			state.refuse(errorsIn(form))
		}
		showErrors(form, state.errors)
		if first(form, stepAttr) != nil { // the visitor may not have seen the later steps
			state.reshaped, state.submitted = state.reshaped || isShown, false
		}
		shown := errorsIn(form)
		switch {
		case isShown:
		case len(problems) > 0:
			showAlert(form, messagesOf(slices.DeleteFunc(slices.Clone(problems), func(p problem) bool { return shown[p.Field] != "" })))
		default:
			showAlert(form, cmp.Or(reason, http.StatusText(r.StatusCode)))
		}
		if state.isHeld {
			addLastAlert(form, formChanged)
		}
		s.page.showConflicts(form, state)
	})
	s.showRefusedConflicts(problems)
	if d.Error == nil {
		return r.text
	}
	return cmp.Or(d.Page, reason+"\n")
}

// showForm shows the form as the page of an answer has it. It returns false if that page does not have the form.
func (s *submit) showForm(page string) bool {
	fresh := formOf(parsePage(page), s.form.id)
	if fresh == nil {
		return false
	}
	s.change(func(form *html.Node, state *formState) {
		if state.rendered == nil {
			state.rendered = clone(form)
			showAlert(state.rendered, "")
			removeConflicts(state.rendered)
		}
		fresh = clone(fresh)
		takeRecord(fresh, form)
		if notice := first(fresh, newerAttr); notice != nil { // it is for a browser without JavaScript
			notice.Parent.RemoveChild(notice)
		}
		if s.purpose == rerendering {
			keepAlerts(form, fresh)
		}
		s.readEcho(fresh, state)
		removeConflicts(fresh) // the client shows its own
		replace(form, fresh)
		state.followUntouched(fresh, s.rendered)
		s.page.updates++
		if len(elements(fresh, isTarget)) > 0 && s.page.client != nil {
			s.page.subscribeAgain(fresh) // the server does not know what they show
		}
	})
	return true
}

// change calls f with the form as the page has it now, unless it has left the page.
func (s *submit) change(f func(form *html.Node, state *formState)) {
	p := s.page
	p.mu.Lock()
	defer p.mu.Unlock()
	if form := s.formIn(p.doc); form != nil {
		f(form, p.stateOf(form))
		if s.onChange != nil {
			s.onChange(form)
		}
		p.notify()
	}
}

// forgetAbsent forgets the entries and errors of fields that a form does not have, so that a row with their index begins empty.
func forgetAbsent(form *html.Node, state *formState) {
	present := map[string]bool{}
	for n := range below(cloneWithFields(form)) {
		present[cmp.Or(attr(n, errorAttr), attr(n, "name"))] = true
	}
	maps.DeleteFunc(state.entries, func(name string, _ []string) bool { return !present[name] })
	maps.DeleteFunc(state.files, func(name string, _ []File) bool { return !present[name] })
	maps.DeleteFunc(state.errors, func(name, _ string) bool { return !present[name] })
}

func isInComponent(n *html.Node) bool {
	return isTarget(n) || slices.ContainsFunc(slices.Collect(n.Ancestors()), isTarget)
}

func byField(problems []problem) map[string]string {
	errors := map[string]string{}
	for _, p := range problems {
		errors[p.Field] = p.Message
	}
	return errors
}

func messagesOf(problems []problem) string {
	var all []string
	for _, p := range problems {
		all = append(all, p.Message)
	}
	return strings.Join(all, " ")
}

// alertIn returns the reason that a page shows for a refused form, or all of its text.
func alertIn(doc *html.Node) string {
	text := ""
	for n := range below(doc) {
		switch {
		case isAlert(n):
			return content(n)
		case n.DataAtom == atom.Body:
			text = excerptOf(content(n))
		}
	}
	return text
}

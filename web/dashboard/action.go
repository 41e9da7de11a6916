package dashboard

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/internal/human"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/web"
)

// action is something that operators do, with parameters P. A GET of its path shows a confirmation, and a POST acts.
type action[P any] struct {
	path  string // like /actors/{type}/{id}/pause
	label string // of the button that confirms it

	params  func(*http.Request) (P, error) // from path, query and form; it reads nothing else; nil: the zero P
	access  func(P) Access
	preview func(P) Access // the right to see the confirmation; nil: access
	back    func(P) string // path of the page to which the operator returns
	typed   func(P) string // what the operator must type, if the action cannot be undone; otherwise nil

	// confirm describes what the action will do, and changes nothing. If it is nil, a postButton acts at once.
	confirm func(context.Context, source, P) (confirmation, error)
	// run acts through source.admin. Its ctx has the operator with reason and key. After a badRequest, the confirmation is shown again.
	run func(context.Context, source, P) (outcome, error)
}

// confirmation is the question before an action.
type confirmation struct {
	question string
	body     templ.Component // the effect, and fields of the action's own; may be nil
	label    string          // "": that of the action
	empty    bool            // there is nothing to act on, so the operator can only go back
}

// outcome is what follows an action.
type outcome struct {
	text string // one sentence on the next page
	next string // path of the next page; "": back
}

// Names of the fields that every confirmation has.
const (
	keyField    = "_key"
	reasonField = "reason"
	typedField  = "confirm"
)

var errNoName = web.Fail(http.StatusForbidden, web.CodeForbidden,
	"Actions need the operator's name for the audit log. The application's web.Config.Identify must return a Principal.")

// addAction registers an action and its confirmation. Call it in an init function.
func addAction[P any](a action[P]) {
	access := accessOf(a.params, a.access)
	addRoute(route{method: http.MethodPost, path: a.path, acts: true, access: access, serve: a.serve})
	if a.preview != nil {
		access = accessOf(a.params, a.preview)
	}
	addRoute(route{method: http.MethodGet, path: a.path, acts: true, access: access, serve: a.serve})
}

func (a action[P]) serve(d *dashboard, w http.ResponseWriter, r *http.Request) error {
	operator := d.operator(r)
	if operator.Name == "" {
		return errNoName
	}
	p, err := parse(a.params, r)
	if err != nil {
		return err
	}
	s, err := source{admin: d.rt.Admin(), rt: d.rt, live: d.live}.at(r.Context(), d.mode)
	if err != nil {
		return err
	}
	operator.Key, operator.Reason = r.PostForm.Get(keyField), strings.TrimSpace(r.PostForm.Get(reasonField))
	asks := a.confirm != nil || a.typed != nil || d.requireReason
	if r.Method != http.MethodPost || asks && operator.Key == "" {
		return a.ask(d, w, r, s, p, "")
	}
	if mistake := a.check(d, r, operator, p); mistake != "" {
		return a.ask(d, w, r, s, p, mistake)
	}
	done, err := a.run(runtime.WithOperator(r.Context(), operator), s, p)
	if e, ok := errors.AsType[*web.Error](explain(err)); ok && e.Status == http.StatusBadRequest {
		return a.ask(d, w, r, s, p, e.Text)
	}
	if err != nil {
		return err
	}
	d.setNotice(w, done.text)
	http.Redirect(w, r, d.url(cmp.Or(done.next, a.back(p))), http.StatusSeeOther)
	return nil
}

// check returns what the operator has to correct in a confirmation, or "".
func (a action[P]) check(d *dashboard, r *http.Request, operator runtime.Operator, p P) string {
	switch {
	case a.typed != nil && human.Visible(strings.TrimSpace(r.PostForm.Get(typedField))) != human.Visible(strings.TrimSpace(a.typed(p))):
		return fmt.Sprintf("Type %s to confirm.", a.typed(p))
	case d.requireReason && operator.Reason == "":
		return "Give a reason for the audit log."
	case len(operator.Reason) > runtime.MaxReason:
		return fmt.Sprintf("The reason has %d bytes, the limit is %d.", len(operator.Reason), runtime.MaxReason)
	}
	return ""
}

// confirmationForm is what the page of a confirmation shows.
type confirmationForm struct {
	confirmation
	target, back   string // addresses
	hidden         url.Values
	typed, reason  string
	mistake        string
	reasonRequired bool
}

// ask shows the confirmation, with a new key.
func (a action[P]) ask(d *dashboard, w http.ResponseWriter, r *http.Request, s source, p P, mistake string) (err error) {
	form := confirmationForm{
		confirmation: confirmation{question: a.label + "?"},
		target:       strings.TrimSuffix(d.url(d.pathOf(r))+"?"+r.URL.RawQuery, "?"), back: d.url(a.back(p)),
		hidden: url.Values{keyField: {rand.Text()}}, reason: r.PostForm.Get(reasonField), mistake: mistake, reasonRequired: d.requireReason,
	}
	if a.confirm == nil {
		for name, values := range r.PostForm { // for example the rows that were selected
			if name != keyField && name != reasonField && name != typedField {
				form.hidden[name] = values
			}
		}
	} else if form.confirmation, err = a.confirm(r.Context(), s, p); err != nil {
		return err
	}
	if form.empty {
		d.render(w, r, http.StatusOK, d.frame(w, r, form.question, a.path), emptyConfirmationPage(form))
		return nil
	}
	form.label = cmp.Or(form.label, a.label)
	if a.typed != nil {
		form.typed = a.typed(p)
	}
	status := http.StatusOK
	if mistake != "" {
		status = http.StatusUnprocessableEntity
	}
	d.render(w, r, status, d.frame(w, r, form.question, a.path), confirmationPage(form))
	return nil
}

// noticeCookie carries the outcome of an action to the next page. In the address, a link from another website could forge it.
const noticeCookie = "lockstep_notice"

func (d *dashboard) setNotice(w http.ResponseWriter, text string) {
	cookie := &http.Cookie{
		Name: noticeCookie, Value: url.QueryEscape(text), Path: cmp.Or(d.Prefix, "/"), MaxAge: 60, HttpOnly: true, SameSite: http.SameSiteStrictMode,
	}
	if text == "" {
		cookie.MaxAge = -1
	}
	http.SetCookie(w, cookie)
}

// takeNotice returns the outcome of the operator's last action, once.
func (d *dashboard) takeNotice(w http.ResponseWriter, r *http.Request) string {
	cookie, err := r.Cookie(noticeCookie)
	if err != nil {
		return ""
	}
	d.setNotice(w, "")
	text, _ := url.QueryUnescape(cookie.Value) // "" if it is damaged
	return text
}

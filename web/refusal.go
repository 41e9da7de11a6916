package web

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/form/editform"
	"github.com/lockstep-go/lockstep/internal/mistake"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/views"
)

// maxFieldErrors limits the wrong fields in one answer.
const maxFieldErrors = 100

// errOtherRecord means that the page of Answer.Again has the form for another record than the one that was sent (S46).
var errOtherRecord = Fail(http.StatusConflict, CodeGone,
	texts.New("The page no longer shows what this form was for. Please copy your entries and load it again."))

// wrongFields is the cause of an Error about one or more fields. The Error itself is a copy of the first one.
type wrongFields struct{ list []*Error }

func (w *wrongFields) Error() string { return "a form has wrong fields" }

// problemsOf returns the wrong fields with which an application's function has rejected an input, or nil.
func problemsOf(err error) []actors.Problem {
	if e, ok := errors.AsType[*Error](err); ok {
		if e.Status == http.StatusUnprocessableEntity && e.Field != "" && !isA[*wrongFields](e.Cause) {
			return []actors.Problem{{Field: e.Field, Code: e.Code, Message: e.Text}}
		}
		return nil
	}
	if r, ok := errors.AsType[*actors.Rejected](err); ok {
		return r.Problems()
	}
	return nil
}

// fieldErrors returns an Error about the fields that could not be decoded, and about those that rejections name among the others. It
// returns nil if there are none.
func (p *post) fieldErrors(rejections ...error) error {
	var list []*Error
	add := func(e Error) {
		if len(list) < maxFieldErrors && !slices.ContainsFunc(list, func(other *Error) bool { return other.Field == e.Field }) {
			e.Status = http.StatusUnprocessableEntity
			list = append(list, &e)
		}
	}
	for _, problem := range p.decoded.Problems {
		add(Error{Code: problem.Code, Text: problem.Text, Field: clip(problem.Field), Label: clip(problem.Label), example: problem.Example, found: problem.Found})
	}
	for _, err := range rejections {
		for _, problem := range problemsOf(err) {
			name := p.decoded.FormName(p.edit.SentName(problem.Field))
			e := Error{Code: problem.Code, Text: messageOf(problem), Field: name, Label: p.input.Label(name)}
			if own, ok := errors.AsType[*Error](err); ok {
				e.Label, e.Cause = cmp.Or(own.Label, e.Label), own.Cause
			}
			add(e)
		}
	}
	return errorAbout(list)
}

// errorAbout returns an Error about wrong fields, or nil if there are none.
func errorAbout(list []*Error) error {
	if len(list) == 0 {
		return nil
	}
	first := *list[0]
	first.Cause = &wrongFields{list}
	return &first
}

// refuse answers a submit that was not performed, or whose outcome is not known.
func (p *post) refuse(err error) {
	found := p.noteConflicts(err)
	if problemsOf(err) != nil {
		err = p.fieldErrors(err)
	}
	// The library's script keeps the entries of a submit that is not known. A browser without it needs the page.
	if senderOf(p.r) == browser && isFailure(err) && p.form.Has(viewserver.FieldForm) {
		p.failWithForm(err)
		return
	}
	showsForm := isRefusal(err) || errorOf(err).Code == CodeNotKnown && senderOf(p.r) == browser
	if !showsForm || senderOf(p.r) == program {
		p.live.fail(p.w, p.r, err)
		return
	}
	why := p.live.explain(p.r, err)
	if senderOf(p.r) == browser && (why.Code == CodeNotKnown || why.Code == CodeKeyUsed) { // the library's script knows that itself
		p.edit.NoteMayBeStored()
	}
	outcome := &viewserver.Outcome{Code: why.Code, Text: why.Text, Field: why.Field, Details: detailsOf(why.Error), Problems: why.fields}
	switch isBrowser := senderOf(p.r) == browser; {
	case isBrowser && why.Code == CodeNotKnown: // the next submit must be compared with the stored one
		outcome.Key = p.form.Get(viewserver.FieldKey)
	case isBrowser && why.Code == CodeKeyUsed && len(why.fields) > 0: // a form with wrong fields shows only those
		outcome.Problems = append(slices.Clip(why.fields), actors.Problem{Code: why.Code, Message: why.Text})
	}
	p.mentionDroppedFiles(outcome)
	page, renderErr := p.renderAgain(outcome)
	if renderErr != nil && !errors.Is(renderErr, errOtherRecord) {
		p.live.logFailure(p.r, errorOf(renderErr), renderErr)
	}
	switch {
	case senderOf(p.r) == pageScript:
		answer := refusalBody{Error: why.body(), Page: string(page)}
		for i, field := range answer.Error.Fields {
			answer.Error.Fields[i].Base = found[field.Field]
		}
		answer.Unchecked = p.kind().isPartOfSubmit() && p.keys.keyScope(p.r) != "" && !p.isKeyChecked
		if why.Code == CodeOtherUser {
			answer.User = new(p.user())
		}
		writeJSON(p.w, why.Status, answer)
	case page == nil:
		p.live.fail(p.w, p.r, err)
	default:
		p.live.writePage(p.w, p.r, why.Status, page, true)
	}
}

// isFailure reports whether an error is not caused by a submit's entries, so that the visitor can send them again later.
func isFailure(err error) bool {
	status := errorOf(err).Status
	return status >= http.StatusInternalServerError || status == http.StatusTooManyRequests
}

// failWithForm gives a browser without the library's script its entries back after a failure. If the cause also keeps the page from
// rendering, the visitor gets the error page.
func (p *post) failWithForm(err error) {
	why := p.live.explain(p.r, err)
	outcome := &viewserver.Outcome{Code: why.Code, Text: why.Text}
	if why.Code != CodeFailed { // this request or an earlier one may be stored, so the next must be a repeat
		outcome.Key = p.form.Get(viewserver.FieldKey)
		p.edit.NoteMayBeStored()
	}
	p.mentionDroppedFiles(outcome)
	page, _ := p.renderAgain(outcome) // the log gets the first error
	if page == nil {
		p.attached.handedOn = false
		p.live.fail(p.w, p.r, err)
		return
	}
	p.live.noteFailure(p.w, p.r, why.Error, err)
	p.live.writePage(p.w, p.r, why.Status, page, true)
}

// mentionDroppedFiles adds to an outcome that the form has lost files for another reason than their own. The library's script still has them.
func (p *post) mentionDroppedFiles(o *viewserver.Outcome) {
	hasDropped := p.attached.refusal != nil || o.Code == CodeOtherUser && len(p.attached.problems) > 0
	if !hasDropped || senderOf(p.r) != browser {
		return
	}
	text := p.live.say(p.r, textFilesDropped)
	if p.attached.hasStoreFailed {
		text = p.live.say(p.r, textFilesNotStored)
	}
	if o.Text += " " + text; len(o.Problems) > 0 {
		o.Problems = append(slices.Clip(o.Problems), actors.Problem{Code: CodeFileGone, Message: text})
	}
}

// rerender answers a request to render the form again. For views.NextStep, wrong is what a submit would be refused for. The rejection
// of a fill function is the answer if the page has no form any more, and may be nil.
func (p *post) rerender(wrong, rejection error) {
	outcome := &viewserver.Outcome{Rerender: cmp.Or(clip(p.form.Get(views.FieldRerender)), "form")}
	page, err := p.renderAgain(outcome)
	switch wrong = p.beforeStep(outcome, wrong); {
	case err != nil:
		p.live.fail(p.w, p.r, err)
	case wrong != nil:
		p.refuse(wrong)
	case page == nil && rejection != nil:
		p.refuse(rejection)
	case page == nil:
		m := p.newMistake("a form asks to be rendered again: its handler needs an Answer.Again whose page has the form")
		if p.answer.Again == nil { // otherwise the form's record may have been deleted
			m.IsCertain = true
			mistake.Show(m)
		}
		p.live.fail(p.w, p.r, errors.New(m.Text))
	case senderOf(p.r) == pageScript:
		writeJSON(p.w, http.StatusOK, map[string]string{"page": string(page)})
	default:
		p.live.writePage(p.w, p.r, http.StatusOK, page, true)
	}
}

// renderAgain returns the page of Answer.Again with an outcome and the visitor's entries, or nil if there is no such page, or if the
// visitor may not have it (S33). It returns errOtherRecord in place of a page that has the entries in the form of another record.
func (p *post) renderAgain(outcome *viewserver.Outcome) ([]byte, error) {
	if p.answer.Again == nil || !p.isAllowed {
		return nil, nil
	}
	if p.attached.unreadAfter != "" && senderOf(p.r) == pageScript { // its form still has the entries that were not read
		return nil, nil
	}
	outcome.Files = p.keptFiles()
	// Such a request does not look up its key, under which a submit with an unknown outcome may be stored.
	if senderOf(p.r) == browser && !p.kind().isPartOfSubmit() && outcome.Code != CodeOtherUser {
		outcome.Key = p.form.Get(viewserver.FieldKey)
	}
	ctx, page := p.pageAgain(p.withEntries(outcome))
	body := templ.GetBuffer()
	defer templ.ReleaseBuffer(body)
	if err := p.renderForSentRecord(ctx, page, body); err != nil {
		return nil, err
	}
	html, hasForm, absent := viewserver.Views.Reveal(outcome, body.Bytes())
	if sent := p.form.Get(viewserver.FieldForm); outcome.Form != sent && senderOf(p.r) == pageScript { // it looks for the id that its page has
		html = []byte(strings.NewReplacer(sent, outcome.Form, outcome.Form, sent).Replace(string(html)))
	}
	p.warnAboutAgain(hasForm, absent)
	if !hasForm && outcome.Rerender != "" {
		return nil, nil
	}
	return slices.Clone(html), nil
}

// withEntries adds to an outcome what the form has sent, without its files.
func (p *post) withEntries(outcome *viewserver.Outcome) *viewserver.Outcome {
	outcome.Shown, outcome.ShownBoxes, outcome.UnreadAfter = p.form.Get(form.FieldShown), p.form[form.FieldBox], p.attached.unreadAfter
	outcome.Form, outcome.Values = p.form.Get(viewserver.FieldForm), p.entries()
	outcome.Step, outcome.Decoded = p.form.Get(form.FieldStep), p.decoded
	return outcome
}

// pageAgain returns the context and the page with which Answer.Again is rendered. The outcome may be nil.
func (p *post) pageAgain(outcome *viewserver.Outcome) (context.Context, viewserver.Page) {
	page := p.live.pageFor(p.r)
	page.Outcome, page.Address = outcome, p.pageOfForm()
	if p.form == nil || p.edit != nil && p.edit.IsFromOwnPage { // JSON comes from no page, and a visitor may have named another one
		page.Address = addressOf(p.r)
	}
	ctx := editform.WithPost(p.r.Context(), editform.Post{Address: p.address(), Edit: p.edit})
	return context.WithValue(ctx, formPageKey{}, page.Address), page
}

// renderForSentRecord renders the page of Answer.Again, with the outcome in the form that has the sent hidden id. In a loop, that can be
// another form than the sent one. It returns errOtherRecord if the sent form is for another record and no other form has taken its own, as
// in a page that shows the first record of a queue.
func (p *post) renderForSentRecord(ctx context.Context, page viewserver.Page, body *bytes.Buffer) error {
	render := func() (forms form.Page, err error) {
		body.Reset()
		_, err = p.live.render(p.r.WithContext(form.WithPage(ctx, &forms)), p.answer.Again, page, body)
		return forms, err
	}
	sent := p.form.Get(form.FieldID)
	forms, err := render()
	first := forms.Find(page.Outcome.Form)
	if err != nil || first.Given == sent || !form.NamesRecord(first.Given) || !form.NamesRecord(sent) {
		return err
	}
	page.Outcome.Form = forms.FindRecord(first, sent)
	if forms, err = render(); err != nil {
		return err
	}
	// A form that creates a record can draw a new id in each rendering.
	isFresh := page.Outcome.Form == first.Form && forms.Find(first.Form).Given != first.Given
	if forms.Find(page.Outcome.Form).Given != sent && !isFresh {
		return errOtherRecord
	}
	return nil
}

// formPageKey is the key of the page's address in the context of the request that Answer.Again gets.
type formPageKey struct{}

// PageURL returns the path and query of the page that a [PageFunc] renders. As Answer.Again, the function gets the POST, and PageURL
// returns the address of the page that had the form, or that of the POST if it has JSON. So one function can read its filters in both
// cases: web.PageURL(r).Query(). A visitor can send any address. In all other functions of a form, such as Answer.NextFor, it returns
// the address of the POST.
func PageURL(r *http.Request) *url.URL {
	if address, ok := r.Context().Value(formPageKey{}).(string); ok {
		if u, err := url.ParseRequestURI(address); err == nil {
			return u
		}
	}
	return r.URL
}

// warnAboutAgain reports that the page of Answer.Again lacks the form, or that the form lacks a wrong field.
func (p *post) warnAboutAgain(hasForm bool, absent []string) {
	if !hasForm {
		p.logSuspicion("the page of Answer.Again lacks the form that was sent, so the visitor gets only the reason: " +
			"it must render that form with the same address and FormKey")
	}
	if len(p.unoffered) > 0 { // logUnoffered has said more
		return
	}
	// A visitor can send any name. Those that the input does not have are not the application's mistake, unless its own code made them.
	isOwn := func(name string) bool { return p.input.Label(name) != "" || !p.form.Has(name) }
	if i := slices.IndexFunc(absent, isOwn); i >= 0 {
		report := p.reportMistake
		if p.input.Label(absent[i]) != "" { // a form may show only some fields of its input, as in the cell of a table
			report = p.logSuspicion
		}
		report("a submit was refused for a field that its form does not have, so the visitor cannot correct it: "+
			"check the spelling of its name, or use actors.Reject", "field", absent[i])
	}
}

// entries returns the visitor's entries, to be shown again in the form.
func (p *post) entries() map[string][]string {
	all := map[string][]string{}
	for name, values := range p.form {
		isOwn := strings.HasPrefix(name, "_ls_") && !form.IsComboboxText(name)
		isButton := name == "submit" && p.input.Label(name) == ""
		if isOwn || isButton || name == views.FieldRerender || p.edit.IsReset(name) {
			continue
		}
		for _, v := range values {
			all[name] = append(all[name], displayable.Replace(strings.ToValidUTF8(v, "\uFFFD")))
		}
	}
	return all
}

// displayable reverts the line ends that browsers send for a textarea, and replaces what HTML cannot hold.
var displayable = strings.NewReplacer("\r\n", "\n", "\x00", "\uFFFD")

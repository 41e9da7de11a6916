package web

import (
	"context"
	"errors"
	"net/http"
	"slices"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/form/editform"
	"github.com/lockstep-go/lockstep/internal/mistake"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/internal/viewserver"
)

// A submit sets only fields that its form shows, or that Answer.Editable lists (S40). The tokens of an edit form ensure that while it is
// decoded. This file does it for all other inputs.

var errOutOfDate = Fail(http.StatusUnprocessableEntity, CodeInvalid,
	texts.New("This form is out of date, so nothing was saved. Please copy your entries and load its page again."))

// noteSent records what a submit sets. It must precede the fill functions, which may set any field.
func (s *submission) noteSent() {
	switch {
	case s.edits != nil, s.kind() != submit: // other requests store nothing, and a draft that returns has rows that its seal lacks
	case s.contentType == jsonType:
		s.sent = s.input.SentByJSON(s.in.pointer())
	default:
		s.sent = s.input.SentByForm(s.form)
	}
}

// checkOffer returns an error if the submit sets a field that its sender was not offered.
//
// If the form's seal does not cover a field, the page of Answer.Again decides. That reveals nothing, because a refusal would hand out the
// seals of this page. It serves JSON, pages of other builds or keys, and controls that are not rendered with their form.
func (s *submission) checkOffer() error {
	left := form.WithoutEditable(s.sent, s.answer.Editable)
	if len(left) == 0 {
		return nil
	}
	request := editform.Submit{Form: s.handler.performer.formName(), Actor: s.op.request().ID, Address: s.address(), BasePath: s.live.cfg.BasePath}
	sealed, isSealed := request.OpenOffer(s.live.sealer.FormKeys(), s.form.Get(form.FieldOffer))
	if left = form.WithoutOffered(left, s.input.Patterns(sealed, true)); len(left) == 0 {
		return nil
	}

	offers, err := s.findOffers(request, left)
	if err != nil && (errorOf(err).Status == http.StatusServiceUnavailable || errors.Is(err, context.Canceled)) {
		return err
	}
	// Any other failure is a refusal, for which the key is looked up: an earlier request can have deleted what the page shows.
	if err != nil && senderOf(s.r) == program { // for other senders, the refusal renders the page again and logs that
		if status := errorOf(err).Status; status == http.StatusForbidden || status == http.StatusNotFound {
			s.pageDenial = err
		} else {
			s.live.logFailure(s.r, errorOf(err), err)
		}
	}
	for _, o := range offers {
		if left = form.WithoutOffered(left, s.input.Patterns(o.Names, false)); len(left) == 0 {
			return nil
		}
	}
	s.unoffered = left
	if !isSealed && len(offers) == 0 && s.form.Has(viewserver.FieldForm) {
		return errOutOfDate
	}
	var list []*Error
	for _, sent := range left[:min(len(left), maxFieldErrors)] {
		p := sent.Unoffered()
		list = append(list, &Error{Status: http.StatusUnprocessableEntity, Code: p.Code, Text: p.Text, Field: p.Field, Label: p.Label})
	}
	return errorAbout(list)
}

// findOffers returns the offers for a request on the page of Answer.Again. The form gets its entries there, because they can decide which
// fields it has. JSON names no form, so its rows take a second render if the form begins without them.
func (p *post) findOffers(request editform.Submit, sent []form.Sent) ([]form.Offer, error) {
	if p.answer.Again == nil {
		return nil, nil
	}
	if p.form != nil {
		return p.renderOffers(request, p.withEntries(&viewserver.Outcome{Rerender: "form"}))
	}
	offers, err := p.renderOffers(request, nil)
	if err != nil || len(offers) == 0 || offers[0].ID == "" {
		return offers, err
	}
	rows := map[string][]string{}
	for _, s := range form.WithoutOffered(slices.Clone(sent), p.input.Patterns(offers[0].Names, false)) {
		if name := s.RowName(); name != "" {
			rows[name] = []string{""}
		}
	}
	if len(rows) == 0 {
		return offers, nil
	}
	return p.renderOffers(request, &viewserver.Outcome{Form: offers[0].ID, Rerender: "form", Values: rows})
}

func (p *post) renderOffers(request editform.Submit, outcome *viewserver.Outcome) ([]form.Offer, error) {
	ctx, page := p.pageAgain(outcome)
	page.NeededForm = "*" // no form has that id, so each lazy Object is read
	body := templ.GetBuffer()
	defer templ.ReleaseBuffer(body)
	var forms form.Page
	if _, err := p.live.renderOnce(p.r.WithContext(form.WithPage(ctx, &forms)), p.answer.Again, page, body); err != nil {
		return nil, err
	}
	return request.FindOffers(viewserver.Views.Offers(body.Bytes(), forms), page.Address), nil
}

// logUnoffered logs the first field for which checkOffer has refused a submit. A visitor of a correct program can cause that too.
func (p *post) logUnoffered() {
	if len(p.unoffered) == 0 {
		return
	}
	field := clip(p.unoffered[0].Pattern)
	m := p.newMistake("a submit was refused for a field that neither the seal of its form nor the page of Answer.Again has: "+
		"if all senders of the form may set it, list it in Answer.Editable", "field", field)
	m.Subject += field
	mistake.Log(p.r.Context(), p.live.log, m)
}

package web

import (
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/views"
)

// isNextStep reports whether a button of views.NextStep has sent the form.
func (p *post) isNextStep() bool {
	return strings.HasPrefix(p.form.Get(views.FieldRerender), form.NextStep)
}

// beforeStep returns an error without the wrong fields that the visitor has not reached, or nil if nothing is left. Only the template knows
// the step of a field, so the outcome must have been rendered.
func (p *post) beforeStep(rendered *viewserver.Outcome, err error) error {
	if err == nil {
		return nil
	}
	if problemsOf(err) != nil {
		err = p.fieldErrors(err)
	}
	wrong, ok := errorOf(err).Cause.(*wrongFields) //nolint:errorlint // errorAbout sets it as the direct cause
	if !ok {
		return err
	}
	return errorAbout(slices.DeleteFunc(wrong.list, func(e *Error) bool {
		return !rendered.IsBeforeStep(e.Field) || p.attached.isAnnounced(actors.Problem{Field: e.Field})
	}))
}

package web

import (
	"net/http"
	"reflect"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/usererror"
)

// checkType is the content type of a request for validation. Its body is that of a form. A handler of the application that does not know the
// type reads no form from it, so it cannot take the request for a submit.
const checkType = "application/x-lockstep-check"

// Check is a check of entries that can read the database. [CheckWith] makes one for Answer.Check.
type Check interface {
	input() reflect.Type
	run(r *http.Request, in any, p *actors.Problems) error
}

// CheckWith returns a Check that calls a function, which adds problems such as "this name is taken". It runs after the fill functions,
// the form's rule and Validate: while the user types, for views.NextStep, and at a submit that has other wrong fields. Config.MaxChecks
// limits how often. It must change nothing, and fields that could not be decoded are zero. Its error means that it could not decide.
//
// The check is advice. Another visitor can take the name a moment later, so the handler must reject it too, with actors.RejectField.
func CheckWith[In any](check func(r *http.Request, in In, p *actors.Problems) error) Check {
	if check == nil {
		panic("web: CheckWith needs a function")
	}
	return checkFunc[In](check)
}

type checkFunc[In any] func(*http.Request, In, *actors.Problems) error

func (checkFunc[In]) input() reflect.Type { return reflect.TypeFor[In]() }

func (f checkFunc[In]) run(r *http.Request, in any, p *actors.Problems) error {
	typed, _ := in.(In) // a nil interface becomes the zero value
	return usererror.Checked(f(r, typed, p))
}

// isCheck reports whether the request asks for validation only.
func (p *post) isCheck() bool { return p.contentType == checkType }

// answerCheck answers a request for validation with the wrong fields that err names. It is nil if there are none.
func (p *post) answerCheck(err error) {
	fields := []actors.Problem{}
	if err != nil {
		if errorOf(err).Status != http.StatusUnprocessableEntity {
			p.live.fail(p.w, p.r, err)
			return
		}
		fields = slices.DeleteFunc(append(fields, p.live.explain(p.r, err).fields...), p.attached.isAnnounced)
	}
	writeJSON(p.w, http.StatusOK, struct {
		Fields []actors.Problem `json:"fields"`
	}{fields})
}

package runtime

import (
	"context"
	"fmt"
	"math"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/ellipsis"
	"github.com/lockstep-go/lockstep/internal/usererror"
)

// maxProblemError is how many bytes of an error's text a Problem or a report has.
const maxProblemError = 500

// problemError returns the start of an error's text, which ends with a sign if more follows.
func problemError(text string) string {
	return ellipsis.Cut(usererror.CleanText(text, math.MaxInt), maxProblemError)
}

// errorSource says where the text of a problem's error is. At most one field is set.
type errorSource struct {
	text            string
	effect, message string // ids
	letters         *DeadLetterSelection
}

// ErrorRight returns what the Administer policy must allow for the ErrorText of a problem of this kind. It is zero if the kind has none.
func (k ProblemKind) ErrorRight() actors.AdminRequest {
	inspect := func(resource string) actors.AdminRequest {
		return actors.AdminRequest{Action: "inspect", Resource: resource}
	}
	switch k {
	case ProblemFailingEffects, ProblemFailedEffects:
		return inspect("effect")
	case ProblemFailingMessages, ProblemFailingSends, ProblemFailingReminders, ProblemFailingSetup:
		return inspect("instance")
	case ProblemBlockedRun, ProblemStoppedRun:
		return inspect("run")
	case ProblemDeadLetters:
		return inspect("dead_letter")
	case ProblemFailingQuery:
		return inspect("connection")
	case ProblemFailingForm:
		return inspect("form")
	case ProblemDatabaseDown, ProblemDatabaseRefuses, ProblemFailingPart, ProblemFileStore, ProblemCheck: // Doctor quotes these errors, too
		return actors.AdminRequest{Action: "diagnose", Resource: "runtime"}
	}
	return actors.AdminRequest{}
}

// ReadErrors sets the ErrorText of those problems whose ErrorRight the policy allows, and leaves the others as they are. As everywhere, the
// text of an application's error is only shown if the audit log could record that. The problems must come from this process.
func (a Admin) ReadErrors(ctx context.Context, problems []Problem) error {
	return a.readErrors(ctx, problems)
}

// readErrors asks about each right once, because the audit log may be slow to record an inspection.
func (a Admin) readErrors(ctx context.Context, problems []Problem, except ...ProblemKind) error {
	allowed := map[actors.AdminRequest]bool{}
	for i := range problems {
		p := &problems[i]
		if p.source == nil || slices.Contains(except, p.Kind) {
			continue
		}
		right := p.Kind.ErrorRight()
		if _, asked := allowed[right]; !asked {
			allowed[right] = a.mayReadError(ctx, right)
		}
		if !allowed[right] {
			continue
		}
		text, err := a.errorText(ctx, p.source)
		if err != nil {
			return fmt.Errorf("read the error of a problem: %w", err)
		}
		p.ErrorText = problemError(text)
		if p.Kind == ProblemCheck { // it can end with SQL that the operator has to copy
			p.ErrorText = usererror.CleanText(text, math.MaxInt)
		}
	}
	return nil
}

// EffectError returns the text of the error with which the last attempt at an effect has failed, or "". It asks the policy about "inspect effect".
func (a Admin) EffectError(ctx context.Context, id string) (string, error) {
	if err := a.may(ctx, "inspect", "effect", ""); err != nil || !isID(id) {
		return "", err
	}
	return a.errorText(ctx, &errorSource{effect: id})
}

// mayReadError records no refusal, because the operator has not asked for this text.
func (a Admin) mayReadError(ctx context.Context, right actors.AdminRequest) bool {
	return a.unchecked || a.Allows(ctx, right) && a.Authorize(ctx, right) == nil
}

// errorText returns "" if the work has ended meanwhile.
func (a Admin) errorText(ctx context.Context, source *errorSource) (string, error) {
	switch {
	case source.message != "":
		return a.rt.store.MessageError(ctx, source.message)
	case source.effect != "":
		found, err := a.rt.store.Effects(ctx, []string{source.effect})
		if len(found) == 0 {
			return "", err
		}
		return found[0].ErrorText, err
	case source.letters != nil:
		found, err := a.Unchecked().DeadLetters(ctx, *source.letters)
		if len(found) == 0 {
			return "", err
		}
		return found[0].ErrorText, err
	}
	return source.text, nil
}

package web

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/internal/usererror"
)

// Error explains why a request failed. Functions of the application can return one, usually made with Fail, to choose the
// status and the text of the response.
type Error struct {
	Status     int
	Code       string        // stable, for programs and translations
	Text       string        // for the visitor
	Field      string        // name of the form field that caused the error, or ""; the first one, if there are several
	Label      string        // what the visitor knows Field as, or ""
	RetryAfter time.Duration // sent as Retry-After, if positive
	Cause      error         // for the log; never sent to the client

	example string // replaces {example} in the Text of a wrong field
	found   string // the type that a refused file seems to have; a sentence about it precedes the Text
}

func (e *Error) Error() string {
	if e.Cause != nil {
		return e.Code + ": " + e.Cause.Error()
	}
	return e.Code + ": " + e.Text
}

func (e *Error) Unwrap() error { return e.Cause }

// Fail returns an Error with a status, for example 401 if the visitor must sign in, or 404 if something does not exist. An
// empty text stands for the name of the status.
func Fail(status int, code, text string) *Error {
	return &Error{Status: status, Code: code, Text: cmp.Or(text, http.StatusText(status))}
}

// Codes of the errors that this package returns. Config.Text can translate them.
const (
	CodeForbidden       = "forbidden"        // a policy denied access
	CodeForeign         = "foreign_origin"   // the form was sent by a page of another website
	CodeNotFound        = "not_found"        // the address contains an id that no actor can have
	CodeMethod          = "method"           // an Action accepts POST only
	CodeUnsupportedType = "unsupported_type" // the body is neither a form nor JSON
	CodeMalformed       = "malformed"        // the body could not be parsed
	CodeTimeout         = "timeout"          // the body arrived too slowly
	CodeTooLarge        = "too_large"        // the form or document is larger than the limit
	CodeMissing         = "missing"          // a required field is empty
	CodeInvalid         = "invalid"          // a field does not fit the message, or a parameter has characters that are not allowed
	CodeKeyUsed         = "key_used"         // the form was sent before with other values
	CodeNotKnown        = "not_known"        // the form was sent before, and the request is refused before its values can be compared
	CodeOtherUser       = "other_user"       // the form was rendered for another user than the one who sent it
	CodeBusy            = "busy"             // the mailbox of the actor is full, or a visitor exceeds Config.MaxChecks
	CodeUnavailable     = "unavailable"      // the server starts or stops, or the database does not respond
	CodeUpdating        = "updating"         // a newer version of the program wrote the state of the actor
	CodeGone            = "gone"             // the actor was destroyed
	CodeFailed          = "failed"           // the message failed at every attempt
	CodeInternal        = "internal"         // anything else; the log has the details
)

// sentences are the texts of the codes.
var sentences = map[string]string{
	CodeForbidden:       texts.New("You do not have permission to do this."),
	CodeForeign:         texts.New("This form was sent from another website. Please open our page and try again."),
	CodeNotFound:        texts.New("This page does not exist."),
	CodeMethod:          texts.New("This address only accepts forms."),
	CodeUnsupportedType: texts.New("This address only accepts forms and JSON."),
	CodeMalformed:       texts.New("This request could not be read. Please try again."),
	CodeTimeout:         texts.New("This request took too long to arrive. Please try again."),
	CodeTooLarge:        texts.New("This request is too large."),
	CodeInvalid:         texts.New("Please check your entries."),
	CodeKeyUsed:         texts.New("You already sent this form with other entries. Please check them and send it again."),
	CodeNotKnown:        texts.New("This form has already been sent, so your entries may be saved. Please check that first."),
	CodeOtherUser:       texts.New("You have signed in as another user since this form was opened. Please check your entries and send them again."),
	CodeBusy:            texts.New("There are too many requests right now. Please try again in a moment."),
	CodeUnavailable:     texts.New("The server is not available right now. Please try again in a moment."),
	CodeUpdating:        texts.New("The server is being updated. Please try again in a moment."),
	CodeGone:            texts.New("This no longer exists."),
	CodeFailed:          texts.New("Something went wrong. Your request was not completed."),
	CodeInternal:        texts.New("Something went wrong. Please try again later."),
}

var (
	textFirstMayBeSaved = texts.New("What you sent first may be saved already.")
	textSignedOut       = texts.New("You have been signed out since this form was opened. Please sign in and send your entries again.")
)

// forVisitors has the texts that visitors get in place of the runtime's own rejections, which are written for programmers.
var forVisitors = map[string]string{
	"The actor has an unfinished run.":                            texts.New("This is already in progress."),
	"The actor's last run has ended, and no other may follow it.": texts.New("This has already ended and cannot be started again."),
}

// Fail uses the name of a status as a text. These are the statuses that applications choose.
func init() {
	for _, status := range []int{
		http.StatusBadRequest, http.StatusUnauthorized, http.StatusForbidden, http.StatusNotFound, http.StatusConflict, http.StatusGone,
		http.StatusUnprocessableEntity, http.StatusTooManyRequests, http.StatusInternalServerError, http.StatusServiceUnavailable,
	} {
		texts.New(http.StatusText(status))
	}
}

func newError(status int, code string, cause error) *Error {
	return &Error{Status: status, Code: code, Text: sentences[code], Cause: cause}
}

// newTemporary returns a 503 that asks the client to try again after two seconds.
func newTemporary(code string, cause error) *Error {
	e := newError(http.StatusServiceUnavailable, code, cause)
	e.RetryAfter = 2 * time.Second
	return e
}

// errorOf returns the Error with which a request is answered that failed with err.
func errorOf(err error) *Error {
	if e, ok := errors.AsType[*Error](err); ok {
		return e
	}
	if r, ok := errors.AsType[*actors.Rejected](err); ok {
		text := cmp.Or(forVisitors[r.Message], r.Message, sentences[CodeInvalid])
		return &Error{Status: http.StatusUnprocessableEntity, Code: r.Code, Text: text, Cause: err}
	}
	switch {
	case errors.Is(err, actors.ErrUndecided):
		return newTemporary(CodeUnavailable, err)
	case errors.Is(err, actors.ErrUnauthorized):
		return newError(http.StatusForbidden, CodeForbidden, err)
	case errors.Is(err, actors.ErrActorDestroyed):
		return newError(http.StatusGone, CodeGone, err)
	case isA[*actors.StateTooNew](err): // before SetupFailed, which can wrap it and others
		return newTemporary(CodeUpdating, err)
	case isA[*actors.SetupFailed](err):
		return newTemporary(CodeUnavailable, err)
	case isA[*actors.InvalidID](err), errors.Is(err, actors.ErrNotFound):
		return newError(http.StatusNotFound, CodeNotFound, err)
	case isA[*actors.TooLarge](err), isA[*http.MaxBytesError](err):
		return newError(http.StatusRequestEntityTooLarge, CodeTooLarge, err)
	case isInvalidInput(err):
		return newError(http.StatusBadRequest, CodeInvalid, err)
	case isA[*actors.IdempotencyConflict](err):
		return newError(http.StatusUnprocessableEntity, CodeKeyUsed, err)
	case isA[*actors.MailboxFull](err):
		return newTemporary(CodeBusy, err)
	case isA[*actors.AskTimeout](err), errors.Is(err, actors.ErrClosed), errors.Is(err, actors.ErrOutcomeUnknown), errors.Is(err, context.Canceled),
		errors.Is(err, context.DeadlineExceeded), errors.Is(err, store.ErrTransient), errors.Is(err, store.ErrNotWritable):
		return newTemporary(CodeUnavailable, err)
	case isA[*actors.MessageFailed](err):
		return newError(http.StatusInternalServerError, CodeFailed, err)
	}
	return newError(http.StatusInternalServerError, CodeInternal, err)
}

// isInvalidInput reports whether err refuses parameters or arguments for a value that a visitor can send and a document cannot hold: U+0000,
// invalid UTF-8, NaN or an infinity. Other invalid documents are mistakes of the program.
func isInvalidInput(err error) bool {
	d, ok := errors.AsType[*actors.InvalidDocument](err)
	return ok && (d.What == "arguments" || strings.HasPrefix(d.What, "parameters")) &&
		(strings.HasPrefix(d.Reason, "a string ") || strings.HasPrefix(d.Reason, "cannot hold "))
}

func isA[E error](err error) bool {
	_, ok := errors.AsType[E](err)
	return ok
}

// recoverPanics answers a request with status 500 if h panics, and logs the panic with its stack.
func (l *Live) recoverPanics(h http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		defer func() {
			switch p := recover(); p {
			case nil:
			case http.ErrAbortHandler: // the handler wants the server to close the connection
				panic(p)
			default:
				l.fail(w, r, usererror.NewPanicked(p))
			}
		}()
		h(w, r)
	}
}

// detailsOf returns the details of an actors.RejectWith, or nil.
func detailsOf(e *Error) json.RawMessage {
	if r, ok := errors.AsType[*actors.Rejected](e.Cause); ok {
		return withoutDigests(r)
	}
	return nil
}

package web

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"html"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

// Error explains why a request failed. Functions of the application can return one, usually made with Fail, to choose the
// status and the text of the response.
type Error struct {
	Status     int
	Code       string        // stable, for programs and translations
	Text       string        // for the visitor
	Field      string        // name of the form field that caused the error, or ""
	Label      string        // what the visitor knows Field as, or ""
	RetryAfter time.Duration // sent as Retry-After, if positive
	Cause      error         // for the log; never sent to the client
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
	CodeInvalid         = "invalid"          // a field does not fit the message
	CodeKeyUsed         = "key_used"         // the form was sent before with other values
	CodeBusy            = "busy"             // the mailbox of the actor is full
	CodeUnavailable     = "unavailable"      // the server starts or stops, or the database does not respond
	CodeUpdating        = "updating"         // a newer version of the program wrote the state of the actor
	CodeGone            = "gone"             // the actor was destroyed
	CodeFailed          = "failed"           // the message failed at every attempt
	CodeInternal        = "internal"         // anything else; the log has the details
)

var texts = map[string]string{
	CodeForbidden:       "You do not have permission to do this.",
	CodeForeign:         "This form was sent from another website. Please open our page and try again.",
	CodeNotFound:        "This page does not exist.",
	CodeMethod:          "This address only accepts forms.",
	CodeUnsupportedType: "This address only accepts forms and JSON.",
	CodeMalformed:       "This request could not be read. Please try again.",
	CodeTimeout:         "This request took too long to arrive. Please try again.",
	CodeTooLarge:        "This request is too large.",
	CodeInvalid:         "Please check your entries.",
	CodeKeyUsed:         "You already sent this form with other entries. Please check them and send it again.",
	CodeBusy:            "There are too many requests right now. Please try again in a moment.",
	CodeUnavailable:     "The server is not available right now. Please try again in a moment.",
	CodeUpdating:        "The server is being updated. Please try again in a moment.",
	CodeGone:            "This no longer exists.",
	CodeFailed:          "Something went wrong. Your request was not completed.",
	CodeInternal:        "Something went wrong. Please try again later.",
}

func newError(status int, code string, cause error) *Error {
	return &Error{Status: status, Code: code, Text: texts[code], Cause: cause}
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
		return &Error{Status: http.StatusUnprocessableEntity, Code: r.Code, Text: cmp.Or(r.Message, texts[CodeInvalid]), Cause: err}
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
	case isA[*actors.IdempotencyConflict](err):
		return newError(http.StatusUnprocessableEntity, CodeKeyUsed, err)
	case isA[*actors.MailboxFull](err):
		return newTemporary(CodeBusy, err)
	case isA[*actors.AskTimeout](err), errors.Is(err, actors.ErrClosed), errors.Is(err, actors.ErrOutcomeUnknown), errors.Is(err, context.Canceled),
		errors.Is(err, context.DeadlineExceeded):
		return newTemporary(CodeUnavailable, err)
	case isA[*actors.MessageFailed](err):
		return newError(http.StatusInternalServerError, CodeFailed, err)
	}
	return newError(http.StatusInternalServerError, CodeInternal, err)
}

func isA[E error](err error) bool {
	_, ok := errors.AsType[E](err)
	return ok
}

// translate returns a copy of e with the text of Config.Text. It does not change e, which the application may return again.
func (l *Live) translate(r *http.Request, e *Error) *Error {
	out := *e
	if out.Status < 400 || out.Status > 599 {
		out.Status = http.StatusInternalServerError
	}
	if l.cfg.Text != nil {
		out.Text = cmp.Or(l.cfg.Text(r, &out), out.Text)
	}
	return &out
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
				l.fail(w, r, actors.NewPanicked(p))
			}
		}()
		h(w, r)
	}
}

// fail answers a request with an error page, or with text or JSON if the client asked for that. It logs errors that a
// developer or operator has to fix.
func (l *Live) fail(w http.ResponseWriter, r *http.Request, err error) {
	e := l.translate(r, errorOf(err))
	if e.Status >= 500 && !errors.Is(err, context.Canceled) {
		attrs := []any{"method", r.Method, "route", routeOf(r), "status", e.Status, "code", e.Code, "error", err}
		if p, ok := errors.AsType[*actors.Panicked](err); ok {
			attrs = append(attrs, "stack", p.Stack)
		}
		l.log.Error("request failed", attrs...)
	}
	h := w.Header()
	h.Set("Cache-Control", "no-store")
	if e.RetryAfter > 0 {
		h.Set("Retry-After", strconv.Itoa(max(1, int(e.RetryAfter.Seconds()))))
	}
	if e.Status == http.StatusMethodNotAllowed {
		h.Set("Allow", http.MethodPost)
	}
	switch senderOf(r) {
	case program:
		writeJSON(w, e.Status, errorBody(e))
	case pageScript:
		h.Set("Content-Type", "text/plain; charset=utf-8")
		h.Set("X-Content-Type-Options", "nosniff")
		w.WriteHeader(e.Status)
		fmt.Fprintln(w, e.Text)
	default:
		h.Set("Content-Type", "text/html; charset=utf-8")
		if l.cfg.RenderError != nil {
			l.cfg.RenderError(w, r, e)
			return
		}
		w.WriteHeader(e.Status)
		text := html.EscapeString(e.Text)
		fmt.Fprintf(w, "<!doctype html><html><head><meta charset=\"utf-8\"><title>%d</title></head><body><h1>%s</h1></body></html>\n", e.Status, text)
	}
}

// errorBody returns the JSON document that programs receive for an error.
func errorBody(e *Error) any {
	type inner struct {
		Code    string          `json:"code"`
		Message string          `json:"message"`
		Field   string          `json:"field,omitempty"`
		Details json.RawMessage `json:"details,omitempty"`
	}
	return map[string]inner{"error": {e.Code, e.Text, e.Field, detailsOf(e)}}
}

// detailsOf returns the details of an actors.RejectWith, or nil.
func detailsOf(e *Error) json.RawMessage {
	if r, ok := errors.AsType[*actors.Rejected](e.Cause); ok {
		return r.Details
	}
	return nil
}

// sender is the kind of client that sent a request. It decides about the format of the response.
type sender int

const (
	browser    sender = iota // shows the response as a page
	pageScript               // the library's script in a page, which sends forms
	program                  // sends or accepts JSON only
)

func senderOf(r *http.Request) sender {
	accept := r.Header.Get("Accept")
	switch {
	case r.Header.Get("Lockstep-Action") == "1":
		return pageScript
	case isJSON(r), strings.Contains(accept, "application/json") && !strings.Contains(accept, "text/html"):
		return program
	}
	return browser
}

func writeJSON(w http.ResponseWriter, status int, v any) {
	h := w.Header()
	h.Set("Content-Type", "application/json")
	h.Set("Cache-Control", "no-store")
	w.WriteHeader(status)
	enc := json.NewEncoder(w)
	enc.SetEscapeHTML(false)
	enc.Encode(v)
}

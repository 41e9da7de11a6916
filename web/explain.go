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

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/texts"
)

// explanation is an Error in the visitor's language, with all its wrong fields.
type explanation struct {
	*Error
	fields       []actors.Problem
	isTranslated bool
}

// explain returns what the sender of a request is shown about an error.
func (l *Live) explain(r *http.Request, err error) explanation {
	e := errorOf(err)
	wrong, ok := e.Cause.(*wrongFields) //nolint:errorlint // fieldErrors sets it as the direct cause
	if !ok {
		translated := l.translate(r, e)
		if refused, ok := e.Cause.(*refusedRepeat); ok { //nolint:errorlint // notKnown sets it as the direct cause
			translated.Text += " " + l.explain(r, refused.reason).whole()
		}
		return explanation{Error: translated, isTranslated: translated.Text != e.Text}
	}
	var why explanation
	if e.Field == "" && e.Code == CodeKeyUsed {
		why.Error = l.translate(r, e)
	}
	for _, e := range wrong.list {
		translated := l.translate(r, e)
		why.Error = cmp.Or(why.Error, translated)
		why.fields = append(why.fields, actors.Problem{Field: e.Field, Code: translated.Code, Message: translated.Text})
	}
	why.isTranslated = l.say(r, e.Text) != e.Text
	return why
}

// translate returns a copy of e with the text of Config.Translate, or that of Config.Text. It does not change e, which the application may
// return again.
func (l *Live) translate(r *http.Request, e *Error) *Error {
	out := translator{l.language(r), l.cfg.Translate}.translate(e)
	if out.Status < 400 || out.Status > 599 {
		out.Status = http.StatusInternalServerError
	}
	if l.cfg.Text != nil {
		out.Text = cmp.Or(l.cfg.Text(r, &out), out.Text)
	}
	return &out
}

// translate returns a copy of e whose text is translated, and has its placeholders filled.
func (t translator) translate(e *Error) Error {
	out := *e
	out.Text = t.say(e.Text)
	if !form.QuotesName(e.Text) || e.Label != e.Field {
		out.Label = t.say(e.Label)
	}
	if form.QuotesMessage(e.Text) {
		out.example = t.say(e.example)
	}
	// A text of the application can quote what a user has entered. If it has no brace, a placeholder is the translator's.
	if out.Field != "" && (texts.Has(e.Text) || !strings.Contains(e.Text, "{")) {
		out.Text = texts.Fill(out.Text, "{label}", out.Label, "{example}", out.example)
	}
	if out.Field == "" && out.example != "" {
		out.Text = texts.Fill(out.Text, "{example}", out.example)
	}
	if out.found != "" {
		out.Text = texts.Fill(t.say(textFileSeems), "{type}", out.found) + " " + out.Text
	}
	if e.Text == sentences[CodeKeyUsed] { // a sentence of its own, so that translations of the first stay valid
		out.Text += " " + t.say(textFirstMayBeSaved)
	}
	return out
}

// whole returns the text of the error, or the texts of all wrong fields.
func (why explanation) whole() string {
	var text strings.Builder
	text.WriteString(why.Text)
	for i, problem := range why.fields {
		if i > 0 || problem.Message != why.Text {
			text.WriteString(" " + problem.Message)
		}
	}
	return text.String()
}

// errorBody is the JSON of an error.
type errorBody struct {
	Code    string          `json:"code"`
	Message string          `json:"message"`
	Field   string          `json:"field,omitempty"`
	Details json.RawMessage `json:"details,omitempty"`
	Fields  []fieldBody     `json:"fields,omitempty"`
}

// fieldBody is the JSON of a wrong field.
type fieldBody struct {
	actors.Problem
	Base string `json:"base,omitempty"` // of a conflict, for the library's script: a token for the value that Apply has found
}

// refusalBody is the document that programs and the library's script receive for an error. Only the script gets more than Error.
type refusalBody struct {
	Error errorBody `json:"error"`
	Page  string    `json:"page,omitempty"` // of Answer.Again
	User  *string   `json:"user,omitempty"` // the tag for the form's next key
	// Unchecked reports that the key was not looked up, so an earlier request with it may be stored.
	Unchecked bool `json:"unchecked,omitempty"`
}

func (why explanation) body() errorBody {
	body := errorBody{Code: why.Code, Message: why.Text, Field: why.Field, Details: detailsOf(why.Error)}
	for _, problem := range why.fields {
		body.Fields = append(body.Fields, fieldBody{Problem: problem})
	}
	return body
}

// logFailure logs an error that a developer or operator has to fix.
func (l *Live) logFailure(r *http.Request, e *Error, err error) {
	noteError(r, e, err)
	if e.Status < 500 || errors.Is(err, context.Canceled) {
		return
	}
	attrs := []any{"method", r.Method, "route", routeOf(r), "status", e.Status, "code", e.Code, "error", err}
	if p, ok := errors.AsType[*actors.Panicked](err); ok {
		attrs = append(attrs, "stack", p.Stack)
	}
	l.log.Error("request failed", attrs...)
}

// noteFailure logs the error of a request, and tells the client when to try again.
func (l *Live) noteFailure(w http.ResponseWriter, r *http.Request, e *Error, err error) {
	l.logFailure(r, e, err)
	if e.RetryAfter > 0 {
		w.Header().Set("Retry-After", strconv.Itoa(max(1, int(e.RetryAfter.Seconds()))))
	}
}

// fail answers a request with an error page, or with text or JSON if the client asked for that.
func (l *Live) fail(w http.ResponseWriter, r *http.Request, err error) {
	why := l.explain(r, err)
	l.noteFailure(w, r, why.Error, err)
	h := w.Header()
	h.Set("Cache-Control", "no-store")
	if why.Status == http.StatusMethodNotAllowed {
		h.Set("Allow", http.MethodPost)
	}
	switch senderOf(r) {
	case program, pageScript:
		writeJSON(w, why.Status, refusalBody{Error: why.body()})
	default:
		l.writeErrorPage(w, r, why)
	}
}

// writingError is a key in the context of a request for which the RenderError of a Live is writing the page of this error.
type writingError struct {
	live   *Live
	status int
	code   string
}

// writeErrorPage writes the application's page for an error, or a plain one. A RenderError that calls Render comes back here if its page
// fails, as each template of templ does once the visitor has left. It gets each error only once, or the stack would overflow.
func (l *Live) writeErrorPage(w http.ResponseWriter, r *http.Request, why explanation) {
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	why.Text = why.whole()
	if key := (writingError{l, why.Status, why.Code}); l.cfg.RenderError != nil && r.Context().Value(key) == nil {
		l.cfg.RenderError(w, r.WithContext(context.WithValue(r.Context(), key, true)), why.Error)
		return
	}
	lang := ""
	if language := l.language(r); language != "" {
		if !why.isTranslated {
			language = "en"
		}
		lang = ` lang="` + html.EscapeString(language) + `"`
	}
	w.WriteHeader(why.Status)
	const page = `<!doctype html><html%s><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">` +
		`<meta name="color-scheme" content="light dark"><title>%d</title></head>` +
		`<body style="font: 0.75rem/1.4 system-ui; max-width: 40rem; margin: 15vh auto; padding: 0 1rem"><h1>%s</h1></body></html>` + "\n"
	_, _ = fmt.Fprintf(w, page, lang, why.Status, html.EscapeString(why.Text)) // the client may have left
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
	case isJSON(r), strings.Contains(accept, jsonType) && !strings.Contains(accept, "text/html"):
		return program
	}
	return browser
}

func writeJSON(w http.ResponseWriter, status int, v any) {
	h := w.Header()
	h.Set("Content-Type", jsonType)
	h.Set("Cache-Control", "no-store")
	w.WriteHeader(status)
	enc := json.NewEncoder(w)
	enc.SetEscapeHTML(false)
	_ = enc.Encode(v) // the client may have left
}

package web

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"errors"
	"net/http"
	"net/url"
	"reflect"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
)

// Answer configures what a visitor sees after an Action.
type Answer struct {
	// Next is the address of the page that follows an accepted message. If that page is already open, the browser stays on
	// it and nothing is reloaded.
	Next string
	// NextFor returns the address if it depends on the request or on the result of the handler. The result is nil if the
	// handler has not finished yet. Next is used if NextFor returns "".
	NextFor func(r *http.Request, result any) string
	// Again renders the page that contains the form, usually with the function that Page has. It is called with the POST
	// if the message was rejected, and the form on it shows the reason and the visitor's entries. Nil: the visitor sees an
	// error page.
	Again PageFunc
}

// Action returns a handler that sends a form or a JSON document as a message to the actor that target returns. Responses:
//
//   - accepted: 303 to Answer.Next. A program gets 200 and {"result":…}.
//   - rejected by the actor, or a field does not fit the message, or the same form was sent before with other entries: 422
//     with the page of Answer.Again. A program gets {"error":{"code","message"}}.
//   - the actor did not finish in time: the same as accepted, since the message is stored and will be handled. A program
//     gets 202 and {"pending":{"id":…}}.
//   - everything else is an Error, for example 403 if a policy denies access or if the form is from another website, 413,
//     and 503 with Retry-After.
//
// # Fields
//
// The form fields have the names of the message's JSON. Fields of a nested struct have dotted names ("address.city"), and a
// field for a slice can occur several times. A message that is not a struct is the field "value". Numbers, booleans and
// times are parsed. An empty field is an error, except for strings and pointers. A time without an offset, as the inputs
// date and datetime-local send it, is read in Config.Location. Unknown fields are errors, except for a button named
// "submit" and names that begin with _ls_. Other buttons with a name are fields, too.
//
// Error messages call a field by its struct tag, `label:"Quantity"`. Without one, the field unit_price is called "Unit price".
//
// # New actors
//
// A form that creates an actor is in the Object of the actor that it will create. The id must stay the same if the form is sent again, so put
// it into the address: let /lots/new redirect to /lots/new/{a random id}, and let target take the id from there.
//
// # Values of the server
//
// Each fill function can set fields that a visitor must not choose, for example the name of the signed-in user:
//
//	web.Action(live, PlaceBid, theLot, web.Answer{Next: "/"}, func(r *http.Request, in *Bid) error {
//		in.Bidder = userOf(r)
//		return nil
//	})
//
// It runs after the request was decoded. Such fields need no form field, but a visitor can send them, so fill must set them
// on every path or return an error. The visitor sees that error as one of target. If a request is repeated, fill must set
// the same values again: take the time from actors.Turn.Now instead.
//
// # Repeated requests
//
// A form of views.Form has a key, so that a form that is sent twice is handled once. Programs send their key in the header
// Idempotency-Key. The stored key is a hash of the visitor's Identity, the key and the name of the message.
func Action[S, In, Out any](l *Live, message actors.AnyMessage[S, In, Out], target func(*http.Request) (actors.Ref[S], error), a Answer,
	fill ...func(r *http.Request, in *In) error) http.HandlerFunc {
	if l == nil || target == nil {
		panic("web: Action needs a Live and a target")
	}
	m := message.Message()
	if a.Next == "" && a.NextFor == nil {
		panic("web: Action of " + m.Type().Name() + "." + m.Name() + ": Answer.Next is empty")
	}
	if l.rt.Definition(m.Type().Name()) == nil {
		panic("web: Action of " + m.Type().Name() + "." + m.Name() + ": the runtime does not have this actor type: add it to runtime.Config.Types")
	}
	fields := schemaOf(reflect.TypeFor[In]())
	return l.handler(func(w http.ResponseWriter, r *http.Request) {
		p := &post{live: l, answer: a, w: w, r: r}
		if err := p.check(); err != nil {
			l.fail(w, r, err)
			return
		}
		var in In
		if err := p.read(fields, &in); err != nil {
			p.reject(err)
			return
		}
		for _, f := range fill {
			if err := f(r, &in); err != nil {
				p.reject(err)
				return
			}
		}
		ref, err := target(r)
		if err != nil {
			p.reject(err)
			return
		}
		out, err := m.Ask(r.Context(), l.rt, ref, in, p.options(m.Name())...)
		if err != nil {
			p.reject(err)
			return
		}
		p.accept(out)
	})
}

// post is one request to an Action.
type post struct {
	live   *Live
	answer Answer
	w      http.ResponseWriter
	r      *http.Request
	form   url.Values // nil for a JSON document
}

// check returns an error if the request is not a POST of the application's own pages. It limits the size of the body.
func (p *post) check() error {
	if p.r.Method != http.MethodPost {
		return newError(http.StatusMethodNotAllowed, CodeMethod, nil)
	}
	if err := p.live.CheckOrigin(p.r); err != nil {
		return err
	}
	p.r.Body = http.MaxBytesReader(p.w, p.r.Body, p.live.cfg.MaxBody)
	return nil
}

// read decodes the body of the request into the input that into points to.
func (p *post) read(fields schema, into any) (err error) {
	limit := p.live.cfg.MaxBody
	if isJSON(p.r) {
		err = readDocument(p.r, into, limit)
	} else if p.form, err = readForm(p.r, limit); err == nil {
		err = fields.decode(p.form, p.live.cfg.Location(p.r), into, int(limit))
	}
	if d, ok := errors.AsType[*actors.InvalidDocument](err); ok {
		e := newError(http.StatusUnprocessableEntity, CodeInvalid, err)
		if isJSON(p.r) {
			e.Text = actors.CleanText(d.Reason, 200) // for the author of the program
		}
		return e
	}
	return err
}

// options returns the idempotency key of the request, if it has one.
func (p *post) options(operation string) []actors.CallOption {
	key := cmp.Or(p.form.Get(views.FieldKey), p.r.Header.Get("Idempotency-Key"))
	if key == "" {
		return nil
	}
	who := p.live.cfg.Identify(p.r)
	return []actors.CallOption{actors.IdempotencyKey(storedKey(who, key, operation))}
}

// storedKey returns an idempotency key that differs between visitors and between operations, even if the key of their forms
// is the same.
func storedKey(who Identity, key, operation string) string {
	h := sha256.New()
	var size [8]byte
	for _, part := range []string{who.Principal, who.Session, key, operation} {
		binary.BigEndian.PutUint64(size[:], uint64(len(part)))
		h.Write(size[:])
		h.Write([]byte(part))
	}
	return "form:" + base64.RawURLEncoding.EncodeToString(h.Sum(nil))
}

// accept answers a message that the actor handled.
func (p *post) accept(result any) {
	if senderOf(p.r) != program {
		p.goOn(http.StatusOK, result)
		return
	}
	doc, err := actors.EncodeDocument("result", result, 64<<20)
	if err != nil {
		p.live.fail(p.w, p.r, err)
		return
	}
	writeJSON(p.w, http.StatusOK, map[string]json.RawMessage{"result": doc})
}

// pending answers a message that is stored and not handled yet.
func (p *post) pending(m actors.MessageRef) {
	if senderOf(p.r) != program {
		p.goOn(http.StatusAccepted, nil)
		return
	}
	writeJSON(p.w, http.StatusAccepted, map[string]any{"pending": map[string]string{"id": m.ID}})
}

// goOn sends a browser to the next page. The library's script in the page gets the address with a status.
func (p *post) goOn(status int, result any) {
	next := p.answer.Next
	if p.answer.NextFor != nil {
		next = cmp.Or(p.answer.NextFor(p.r, result), next)
	}
	if senderOf(p.r) == pageScript {
		writeJSON(p.w, status, map[string]string{"next": next})
		return
	}
	p.w.Header().Set("Cache-Control", "no-store")
	http.Redirect(p.w, p.r, next, http.StatusSeeOther)
}

// reject answers a message that was not accepted, or not handled in time.
func (p *post) reject(err error) {
	if t, ok := errors.AsType[*actors.AskTimeout](err); ok && !errors.Is(t.Cause, context.Canceled) {
		p.pending(t.Message)
		return
	}
	e := errorOf(err)
	if e.Status != http.StatusUnprocessableEntity || senderOf(p.r) == program || p.answer.Again == nil {
		p.live.fail(p.w, p.r, err)
		return
	}
	e = p.live.translate(p.r, e)
	p.live.show(p.w, p.r, p.answer.Again, e.Status, &views.Outcome{
		Form: p.form.Get(views.FieldForm), Code: e.Code, Text: e.Text, Field: e.Field, Details: detailsOf(e), Values: p.entries(),
	})
}

// entries returns the visitor's entries, to be shown again in the form.
func (p *post) entries() map[string][]string {
	all := map[string][]string{}
	for name, values := range p.form {
		if isReserved(name) {
			continue
		}
		for _, v := range values {
			v = strings.ReplaceAll(strings.ToValidUTF8(unixLines(v), "\uFFFD"), "\x00", "\uFFFD")
			all[name] = append(all[name], v)
		}
	}
	return all
}

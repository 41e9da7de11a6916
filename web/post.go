package web

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"net/http"
	"net/url"
	"reflect"
	"sync"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/views"
)

// performer is what Action, Write and Handle differ in.
type performer[In any] interface {
	// prepare returns the operation that a request asks for. It changes nothing.
	prepare(r *http.Request) (operation[In], error)
}

// operation is the work of one submit.
type operation[In any] interface {
	// request returns what the Message policy is asked about, without the input.
	request() actors.Request
	// perform does the work and returns its result.
	perform(p *post, in In) (result any, err error)
}

// route is what all requests to one handler of forms share.
type route struct {
	live     *Live
	answer   Answer
	input    *form.Schema
	what     string // names the handler
	hasFiles bool   // the input has fields for files

	warnForm, warnField sync.Once // about a page of Answer.Again
}

// endpoint is a handler of forms with the input In.
type endpoint[In any] struct {
	route
	performer  performer[In]
	fill       []func(*http.Request, *In) error
	asksPolicy bool // its operations ask the Message policy themselves
}

// newEndpoint returns a handler of forms. It panics if the answer has a mistake; what names the handler in the message.
func newEndpoint[In any](l *Live, what string, p performer[In], a Answer, fill []func(*http.Request, *In) error) *endpoint[In] {
	input := reflect.TypeFor[In]()
	if a.Next == "" && a.NextFor == nil && !a.Stay {
		panic("web: " + what + ": Answer.Next is empty: name the next page, or set Answer.Stay")
	}
	if a.Check != nil && a.Check.input() != input {
		panic("web: " + what + ": Answer.Check takes a " + a.Check.input().String() + ", but the input is a " + input.String())
	}
	schema := form.Of(input)
	return &endpoint[In]{route: route{live: l, answer: a, input: schema, what: what, hasFiles: l.checkFileFields(what, schema)}, performer: p, fill: fill}
}

// post is one request to a handler of forms.
type post struct {
	*route
	w           http.ResponseWriter
	r           *http.Request
	contentType string      // of the body, without parameters
	form        url.Values  // nil for a JSON document
	decoded     form.Result // has the fields that could not be decoded
	attached    attachments
}

// serve answers a submit, a request for validation, or a request to render the form again.
func (e *endpoint[In]) serve(w http.ResponseWriter, r *http.Request) {
	p := &post{route: &e.route, w: w, r: r, contentType: mediaType(r)}
	p.watch()
	if err := p.admit(); err != nil {
		e.live.fail(w, r, err)
		return
	}
	var in In
	defer p.dropUploads()
	if err := p.read(e, &in); err != nil {
		p.refuse(err)
		return
	}
	if p.isUpload() {
		p.answerUpload()
		return
	}
	if p.form.Has(views.FieldRerender) && !p.isCheck() {
		if len(p.attached.problems) > 0 {
			p.refuse(p.fileErrors())
			return
		}
		var wrong error
		if p.isNextStep() {
			_, wrong = e.examine(p, &in)
		}
		p.rerender(wrong)
		return
	}
	op, err := e.examine(p, &in)
	if p.isCheck() {
		p.answerCheck(err)
		return
	}
	var result any
	if err == nil {
		result, err = performWithFiles(p, op, in)
	}
	if stored, ok := errors.AsType[*unfinished](err); ok {
		p.pending(stored.message)
	} else if err != nil {
		p.refuse(err)
	} else {
		p.accept(result)
	}
}

// admit returns an error if the request is not a POST of the application's own pages. It limits the size of the body.
func (p *post) admit() error {
	if p.r.Method != http.MethodPost {
		return newError(http.StatusMethodNotAllowed, CodeMethod, nil)
	}
	if err := p.live.CheckOrigin(p.r); err != nil {
		return err
	}
	if p.isCheck() {
		if err := p.live.limitChecks(p.r); err != nil {
			return err
		}
	}
	if p.contentType != multipartType { // readMultipart limits what is not a file
		p.r.Body = http.MaxBytesReader(p.w, p.r.Body, p.live.cfg.MaxBody)
	}
	return nil
}

// examine completes an input, and returns its operation if it may be performed. Otherwise the error names all wrong fields.
func (e *endpoint[In]) examine(p *post, in *In) (operation[In], error) {
	op, err := e.prepare(p.r, in)
	if other := p.checkUser(); other != nil && (err == nil || errorOf(err).Status != http.StatusUnauthorized) {
		return nil, other
	}
	if err != nil {
		return nil, p.withDecoded(err)
	}
	isComplete := len(p.decoded.Problems) == 0 && !p.isCheck() && !p.isNextStep()
	if isComplete && e.asksPolicy && actors.Validate(*in) == nil {
		return op, nil
	}
	if err := e.authorize(p.r, op, *in); err != nil {
		return nil, p.withDecoded(err)
	}
	invalid := actors.Validate(*in)
	if isComplete && invalid == nil {
		return op, nil
	}
	// A valid submit is not given to Answer.Check. It may be the repetition of one that was accepted, and has itself taken the name.
	advice, err := p.runCheck(*in)
	if err != nil {
		return nil, err
	}
	return nil, p.fieldErrors(invalid, advice)
}

// prepare calls the fill functions, and returns the operation of a request.
func (e *endpoint[In]) prepare(r *http.Request, in *In) (operation[In], error) {
	for _, fill := range e.fill {
		if err := fill(r, in); err != nil {
			return nil, err
		}
	}
	return e.performer.prepare(r)
}

// messagePolicy is a Runtime that can ask the Message policy without sending a message. *runtime.Runtime is one.
type messagePolicy interface {
	MayMessage(ctx context.Context, r actors.Request) error
}

// authorize asks the Message policy about an operation.
func (e *endpoint[In]) authorize(r *http.Request, op operation[In], in In) error {
	policy, ok := e.live.rt.(messagePolicy)
	if !ok {
		return errors.New("the Runtime cannot be asked about forms: give it the method MayMessage of *runtime.Runtime")
	}
	request := op.request()
	request.Input = in
	return policy.MayMessage(r.Context(), request)
}

// checkUser returns an error if the form was rendered for a signed-in user who is not the sender.
func (p *post) checkUser() error {
	rendered := form.ParseKey(p.form.Get(views.FieldKey)).User
	if rendered == "" || p.isCheck() {
		return nil
	}
	switch p.user() {
	case rendered:
		return nil
	case "":
		return &Error{Status: http.StatusUnprocessableEntity, Code: CodeOtherUser, Text: textSignedOut}
	}
	return newError(http.StatusUnprocessableEntity, CodeOtherUser, nil)
}

// user returns the tag of the sender in the keys of forms.
func (p *post) user() string { return form.UserTag(p.live.cfg.Identify(p.r).Principal) }

// key returns the idempotency key of the request for an operation, or "" if it has none. It differs between visitors and between
// operations, even if the key of their forms is the same.
func (p *post) key(operation string) string {
	key := cmp.Or(p.form.Get(views.FieldKey), p.r.Header.Get("Idempotency-Key"))
	if key == "" {
		return ""
	}
	who := p.live.cfg.Identify(p.r)
	var text []byte
	for _, part := range []string{who.Principal, who.Session, key, operation} {
		text = append(binary.BigEndian.AppendUint64(text, uint64(len(part))), part...)
	}
	sum := sha256.Sum256(text)
	return "form:" + base64.RawURLEncoding.EncodeToString(sum[:])
}

// formRequest returns what the Message policy is asked about a form of views.DefineForm.
func formRequest(r *http.Request, name string) actors.Request {
	return actors.Request{Type: actors.FormRequest, ID: r.URL.Path, Operation: name}
}

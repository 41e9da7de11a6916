package dashboard

import (
	"cmp"
	"context"
	"encoding"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"reflect"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/web"
)

func init() {
	const missing = "This actor does not exist."
	addAction(action[actorKey]{
		path: "/actors/{type}/{id}/pause", label: "Pause", params: parseActorKey, access: needsFor[actorKey]("pause", "instance"), back: actorKey.path,
		confirm: askAboutActor("Pause %s?", "A turn that is running ends first. Other messages wait until you resume the actor, so calls of it time out."),
		run:     actOnActor(runtime.Admin.Pause, "%s is paused.", missing),
	})
	addAction(action[actorKey]{
		path: "/actors/{type}/{id}/resume", label: "Resume", params: parseActorKey, access: needsFor[actorKey]("resume", "instance"), back: actorKey.path,
		run: actOnActor(runtime.Admin.Resume, "%s was resumed.", missing),
	})
	addAction(action[actorKey]{
		path: "/actors/{type}/{id}/destroy", label: "Destroy", params: parseActorKey, access: needsFor[actorKey]("destroy", "instance"), back: actorKey.path,
		typed: actorKey.id, confirm: confirmDestroy, run: destroyActor,
	})
	addAction(action[tellParams]{
		path: "/actors/{type}/{id}/tell", label: "Send", params: parseTellParams, access: needsFor[tellParams]("tell", "instance"), back: tellParams.path,
		confirm: confirmTell, run: tellActor,
	})
}

// askAboutActor returns the confirm function of an action. The question has a %s for the actor.
func askAboutActor(question, effect string) func(context.Context, source, actorKey) (confirmation, error) {
	return func(_ context.Context, _ source, k actorKey) (confirmation, error) {
		return confirmation{question: fmt.Sprintf(question, k.title()), body: actionEffect(effect)}, nil
	}
}

// actorMethod is a method of Admin that reports whether it has found something to act on.
type actorMethod func(runtime.Admin, context.Context, actors.Address) (bool, error)

// actOnActor returns the run function of an action. The text done has a %s for the actor.
func actOnActor(method actorMethod, done, missing string) func(context.Context, source, actorKey) (outcome, error) {
	return func(ctx context.Context, s source, k actorKey) (outcome, error) {
		found, err := method(s.admin, ctx, k.address())
		if !found {
			return outcome{text: "Nothing was done. " + missing}, err
		}
		return outcome{text: fmt.Sprintf(done, k.title())}, err
	}
}

func confirmDestroy(ctx context.Context, s source, k actorKey) (confirmation, error) {
	d, found, err := s.admin.Unchecked().Actor(ctx, k.address())
	if !found {
		return confirmation{}, cmp.Or[error](err, errNotFound)
	}
	effect := "Its state, messages, reminders, effects, dead letters and journal are deleted. A later message creates a new actor with this id." +
		textIf(d.Pending > 0, fmt.Sprintf(" %s unfinished %s lost.", number(d.Pending), plural(d.Pending, "message is", "messages are"))) +
		textIf(k.isJob(), " If it has a list of jobs, all jobs of the list are cancelled.") +
		textIf(d.Run == actors.RunUnfinished, " Its workflow run ends without compensations.")
	return confirmation{question: "Destroy " + k.title() + "?", body: actionEffect(effect)}, nil
}

func destroyActor(ctx context.Context, s source, k actorKey) (outcome, error) {
	o, err := actOnActor(runtime.Admin.Destroy, "%s was destroyed.", "This actor does not exist.")(ctx, s, k)
	o.next = withQuery("/actors", "type", k.Type)
	return o, err
}

type tellParams struct {
	actorKey
	operation string // "" is the first one
	form      url.Values
}

func parseTellParams(r *http.Request) (tellParams, error) {
	k, err := parseActorKey(r)
	return tellParams{k, r.FormValue("operation"), r.PostForm}, err
}

// operations returns the selected operation, and all of the actor's type.
func (p tellParams) operations(s source) (selected *untyped.Operation, all []*untyped.Operation, err error) {
	if def := s.rt.Definition(p.Type); def != nil && !p.isJob() {
		all = def.Operations()
	}
	i := slices.IndexFunc(all, func(o *untyped.Operation) bool { return p.operation == "" || o.Name == p.operation })
	if i < 0 {
		return nil, nil, web.Fail(http.StatusNotFound, web.CodeNotFound, "This build has no such message.")
	}
	return all[i], all, nil
}

func confirmTell(_ context.Context, s source, p tellParams) (confirmation, error) {
	selected, all, err := p.operations(s)
	if err != nil {
		return confirmation{}, err
	}
	var others []choice
	for _, o := range all {
		others = append(others, choice{label: o.Name, url: s.url(p.path()+"/tell", "operation", o.Name), current: o == selected})
	}
	body := tellFields(selected.Name, others, argumentFields(selected.Input(), p.form))
	return confirmation{question: "Send a message to " + p.title(), body: body, label: "Send " + selected.Name}, nil
}

func tellActor(ctx context.Context, s source, p tellParams) (outcome, error) {
	operation, _, err := p.operations(s)
	if err != nil {
		return outcome{}, err
	}
	arguments, err := encodeArguments(argumentFields(operation.Input(), p.form))
	if err != nil {
		return outcome{}, err
	}
	id, err := s.admin.Tell(ctx, p.address(), operation.Name, arguments)
	if invalid, ok := errors.AsType[*actors.InvalidDocument](err); ok {
		return outcome{}, badRequest("The arguments do not fit: " + invalid.Reason + ".")
	}
	return outcome{text: "Message " + operation.Name + " was sent.", next: withQuery(p.path(), "message", id)}, err
}

// argumentKind is what an operator enters into a field. The form shows it beside the field's name.
type argumentKind string

const (
	textArgument   argumentKind = "text"
	timeArgument   argumentKind = "time, like 2030-01-31T12:00:00Z"
	numberArgument argumentKind = "number"
	boolArgument   argumentKind = "true or false"
	jsonArgument   argumentKind = "JSON"
)

// argumentField is a field of the form for a message. An input that is not a struct has one field, without a name.
type argumentField struct {
	document.Field
	value string // as it was entered
}

// argumentPrefix keeps the fields of a message apart from those of the confirmation.
const argumentPrefix = "argument."

func argumentFields(input document.Shape, form url.Values) (list []argumentField) {
	fields := input.Fields()
	if input.Type.Kind() != reflect.Struct || input.MarshalsItself() {
		fields = []document.Field{{Shape: input}}
	}
	for _, f := range fields {
		if f.Type.Kind() == reflect.Pointer {
			f.Type = f.Type.Elem()
		}
		list = append(list, argumentField{f, form.Get(argumentPrefix + f.Name)})
	}
	return list
}

func (f argumentField) label() string { return cmp.Or(f.Name, "value") }

// shownValue returns the value for a form that is shown again. Hidden fields are not sent back.
func (f argumentField) shownValue() string { return textIf(!f.Hidden && !f.HasHidden(), f.value) }

// wasCleared reports whether the operator has entered a value that is not sent back.
func (f argumentField) wasCleared() bool { return f.shownValue() != f.value }

func (f argumentField) kind() argumentKind {
	switch zero := reflect.Zero(f.Type); {
	case f.Type == reflect.TypeFor[time.Time]():
		return timeArgument
	case zero.Kind() == reflect.String, reflect.PointerTo(f.Type).Implements(reflect.TypeFor[encoding.TextUnmarshaler]()):
		return textArgument
	case f.MarshalsItself():
	case zero.Kind() == reflect.Bool:
		return boolArgument
	case zero.CanInt(), zero.CanUint(), zero.CanFloat():
		return numberArgument
	}
	return jsonArgument
}

// example returns JSON that shows the keys of a nested value.
func (f argumentField) example() string {
	value := reflect.New(f.Type)
	switch f.Type.Kind() {
	case reflect.Slice:
		value = reflect.MakeSlice(f.Type, 1, 1)
	case reflect.Map:
		value = reflect.MakeMap(f.Type)
	}
	doc, _ := document.Encode("example", value.Interface(), shortDocumentBytes) // nothing if it is too long
	return string(doc)
}

// encodeArguments returns the JSON of the fields that are filled in. It copies numbers as text, so they stay exact.
func encodeArguments(fields []argumentField) (json.RawMessage, error) {
	object := map[string]any{}
	for _, f := range fields {
		switch kind := f.kind(); {
		case f.value == "":
		case kind == textArgument, kind == timeArgument, f.Quoted:
			object[f.Name] = f.value
		case json.Valid([]byte(f.value)):
			object[f.Name] = json.RawMessage(f.value)
		default:
			return nil, badRequest(fmt.Sprintf("The field %s is not valid. Expected: %s.", f.label(), kind))
		}
	}
	if len(fields) == 1 && fields[0].Name == "" {
		return json.Marshal(object[""])
	}
	return json.Marshal(object)
}

package views

import (
	"bytes"
	"context"
	"encoding"
	"encoding/json"
	"fmt"
	"io"
	"reflect"
	"strings"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// valuePrefix distinguishes the target of an observable's value from that of a component.
const valuePrefix = "="

// Value shows the value of a shared observable as text in a <span> that stays current. The text is the result of the value's String
// or MarshalText method, or what JSON writes for a string, number or bool. For nil there is no text. For anything else, use a
// component.
func Value[S, V any](o *actors.SharedType[S, V]) templ.Component {
	return valueComponent(o.Actor().Definition(), o.Projection())
}

//go:noinline
func valueComponent(def *actors.Definition, p *untyped.Projection) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		f, what := frameOf(ctx), "value "+def.Name+"."+p.Name
		if f.lacksOnlyObject(def) {
			return f.renderInObject(ctx, w, what, def, valueComponent(def, p).Render)
		}
		if err := f.check(what, def); err != nil {
			return err
		}
		name := f.add(valueTarget(p))
		if f.shared != nil {
			f.shared.add(p.Name)
		} else if !f.scope.allows(ctx, f.page, p.Name) {
			_, err := io.WriteString(w, wire.Empty(name))
			return err
		}
		text, err := f.scope.value(p, name)
		if err != nil {
			return err
		}
		_, err = io.WriteString(w, text)
		return err
	})
}

func valueTarget(p *untyped.Projection) wire.Target {
	return wire.Target{Component: valuePrefix + p.Name}
}

// value returns the HTML of an observable's value, which has a name in the page.
func (s *scope) value(p *untyped.Projection, name string) (string, error) {
	v, err := s.state.value(p)
	if err != nil {
		return "", err
	}
	text, err := textOf(v)
	if err != nil {
		return "", fmt.Errorf("value %s.%s: %w", s.def.Name, p.Name, err)
	}
	text = templ.EscapeString(strings.ToValidUTF8(text, "\uFFFD"))
	return `<span` + targetAttribute + name + `">` + text + `</span>`, nil
}

// textOf returns a value as text.
func textOf(v any) (text string, err error) {
	defer func() {
		if p := recover(); p != nil {
			err = panicked(p)
		}
	}()
	rv := reflect.ValueOf(v)
	if !rv.IsValid() || rv.Kind() == reflect.Pointer && rv.IsNil() {
		return "", nil
	}
	switch v := v.(type) {
	case fmt.Stringer:
		return v.String(), nil
	case encoding.TextMarshaler:
		b, err := v.MarshalText()
		return string(b), err
	}
	switch rv.Kind() {
	case reflect.String:
		return rv.String(), nil
	case reflect.Bool, reflect.Float32, reflect.Float64,
		reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64,
		reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		doc, err := json.Marshal(v)
		return string(bytes.Trim(doc, `"`)), err
	case reflect.Pointer, reflect.Interface:
		return textOf(rv.Elem().Interface())
	}
	return "", fmt.Errorf("a %T has no text: show it with a component, or give it a String method", v)
}

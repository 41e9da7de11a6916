package views

import (
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// Fingerprint returns the wire.Token.Fingerprint that this build gives the targets of an actor type or live query.
func (r *renderer) Fingerprint(typ string, targets []wire.Target) string {
	def := r.page.Reader.Definition(typ)
	if def == nil {
		return ""
	}
	return fingerprint(def, targets)
}

// fingerprint returns a hash of the types that the parameters in a token are decoded into: those of the live query and those of the keyed
// components. It returns "" if there are none.
func fingerprint(def *actors.Definition, targets []wire.Target) string {
	var keyed, shapes []string
	for _, t := range targets {
		if t.Params == nil || slices.Contains(keyed, t.Component) {
			continue
		}
		keyed = append(keyed, t.Component)
		if c := componentOf(def, t); c != nil {
			shapes = append(shapes, c.name+" "+shapeOf(c.parameters))
		}
	}
	if def.LiveQuery != nil {
		shapes = append(shapes, shapeOf(def.LiveQuery.Parameters))
	}
	if shapes == nil {
		return ""
	}
	slices.Sort(shapes)
	sum := sha256.Sum256([]byte(strings.Join(shapes, "\n")))
	return base64.RawURLEncoding.EncodeToString(sum[:9])
}

var typeShapes sync.Map // the result of shapeOf by reflect.Type

// shapeOf describes a type: the names, JSON tags and types of its fields, at any depth. The names of structs do not count. Those of other
// types do, because only the name distinguishes a CustomerID from an OrderID.
func shapeOf(typ reflect.Type) string {
	shape, ok := typeShapes.Load(typ)
	if !ok {
		shape = describeType(typ, map[reflect.Type]int{})
		typeShapes.Store(typ, shape)
	}
	return shape.(string)
}

// describeType returns the shape of a type. It numbers the types in seen and describes each once, because they can refer to each other.
func describeType(typ reflect.Type, seen map[reflect.Type]int) string {
	if number, ok := seen[typ]; ok {
		return fmt.Sprint("type ", number)
	}
	seen[typ] = len(seen)
	name := typ.Name() + " " + typ.Kind().String()
	switch typ.Kind() {
	case reflect.Pointer, reflect.Slice:
		return name + " of " + describeType(typ.Elem(), seen)
	case reflect.Array:
		return fmt.Sprint(name, " of ", typ.Len(), " ", describeType(typ.Elem(), seen))
	case reflect.Map:
		return name + " of " + describeType(typ.Key(), seen) + " to " + describeType(typ.Elem(), seen)
	case reflect.Struct:
		if typ == reflect.TypeFor[time.Time]() { // its fields can differ between versions of Go
			return name
		}
		var fields []string
		for f := range typ.Fields() {
			fields = append(fields, fmt.Sprintf("%s %q %s", f.Name, f.Tag.Get("json"), describeType(f.Type, seen)))
		}
		return "{" + strings.Join(fields, "; ") + "}"
	}
	return name
}

package form

import (
	"reflect"
	"slices"
	"strconv"
	"strings"
)

// IsWithin reports whether a form name is that of a part of the input, or of something in it. The whole input is the part "".
func IsWithin(name, part string) bool {
	rest, ok := strings.CutPrefix(name, part)
	return ok && (part == "" || rest == "" || rest[0] == '.')
}

// Path leads from an input to one of its parts.
type Path struct {
	Rows []PathRow // around the part, the outermost first; the last one can be the part itself
	Type reflect.Type

	index []int // of the struct fields from the last row, or from the input
}

// PathRow is a row on a Path.
type PathRow struct {
	List     string // the name of the list in the row before it, or in the input
	Position int    // in the decoded slice, or -1 if the request does not have the row

	index []int
}

// PathTo returns the path to a field, a nested struct, a list, a row, or for "" to the input itself. It reports false if the input has
// no such part.
func (s *Schema) PathTo(name string, decoded Result) (Path, bool) {
	path := Path{Type: s.input}
	if name == "" {
		return path, true
	}
	p, steps, ok := s.find(name)
	if !ok {
		return path, false
	}
	row := ""
	for _, step := range steps {
		position := slices.Index(decoded.rows[step.name], step.index)
		path.Rows = append(path.Rows, PathRow{strings.TrimPrefix(step.name, row), position, step.list.Index})
		path.Type, row = step.list.element(), step.name+"."+strconv.Itoa(step.index)+"."
	}
	if name+"." != row {
		path.index, path.Type = p.Index, p.Type
	}
	return path, true
}

// In returns the part in the last row of the path, or in the input if the path has no rows. That value must be addressable. In creates
// the structs on the way.
func (p Path) In(row reflect.Value) reflect.Value { return fieldAt(row, p.index) }

// Read is In for a value that must not be changed. The part is zero if a pointer on the way is nil.
func (p Path) Read(row reflect.Value) reflect.Value {
	if v, ok := readField(row, p.index); ok {
		return v
	}
	return reflect.Zero(p.Type)
}

// Read returns the row in the row before it, or in the input. It reports false if that does not have it.
func (r PathRow) Read(outer reflect.Value) (reflect.Value, bool) {
	list, ok := readField(outer, r.index)
	if !ok || r.Position < 0 || r.Position >= list.Len() {
		return reflect.Value{}, false
	}
	return list.Index(r.Position), true
}

// readField is reflect.Value.FieldByIndex, but reports false if a pointer on the way is nil.
func readField(v reflect.Value, index []int) (reflect.Value, bool) {
	for _, i := range index {
		for v.Kind() == reflect.Pointer {
			if v.IsNil() {
				return v, false
			}
			v = v.Elem()
		}
		v = v.Field(i)
	}
	return v, true
}

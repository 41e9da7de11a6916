package form

import (
	"cmp"
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/lockstep-go/lockstep/internal/form/member"
)

var (
	timeType     = reflect.TypeFor[time.Time]()
	durationType = reflect.TypeFor[time.Duration]()
	numberType   = reflect.TypeFor[json.Number]()
)

// parseField returns the values of a form field as a value of the input's field. The value is not valid if an optional field is empty.
func (d *decoder) parseField(p place, values []string, isTyped bool) (v reflect.Value, f *fault, err error) {
	typ, style := p.element(), numberStyle{marksOf(p.Tag), d.Language, isTyped}
	if p.IsMany {
		v = reflect.MakeSlice(p.Type, len(values), len(values))
		for i, text := range values {
			if typ.Kind() == reflect.Pointer && text == "" {
				return reflect.Value{}, missing, nil
			}
			if f, err := d.parseValue(allocate(v.Index(i)), text, style); f != nil || err != nil {
				return reflect.Value{}, f, err
			}
		}
		return v, nil, nil
	}
	text := values[0]
	if len(values) > 1 {
		var ok bool
		if text, ok = checkedValue(values); !ok || member.Indirect(typ).Kind() != reflect.Bool {
			return v, repeated, nil
		}
	}
	if typ.Kind() == reflect.Pointer && isBlank(text) {
		return v, nil, nil
	}
	v = reflect.New(typ).Elem()
	f, err = d.parseValue(allocate(v), text, style)
	return v, f, err
}

// parseValue stores one value of a form in v, which is not a pointer.
func (d *decoder) parseValue(v reflect.Value, text string, style numberStyle) (*fault, error) {
	if !utf8.ValidString(text) || strings.ContainsRune(text, 0) {
		return badCharacters, nil
	}
	text = strings.ReplaceAll(text, "\r\n", "\n") // browsers send the line ends of a textarea as CR LF
	switch typ := v.Type(); {
	case typ != timeType && member.DecodesItself(typ):
		return unmarshal(v, text, d.Language)
	case typ != numberType && v.Kind() == reflect.String:
		v.SetString(text)
		return nil, nil
	}
	if text = normalize(text); text == "" {
		return missing, nil
	}
	switch {
	case v.Type() == timeType:
		t, f := parseTime(text, d.Location)
		v.Set(reflect.ValueOf(t))
		return f, nil
	case v.Type() == durationType:
		return setDuration(v, text, style), nil
	case v.Kind() == reflect.Bool:
		b, ok := parseBool(text)
		if !ok {
			return notBool, nil
		}
		v.SetBool(b)
		return nil, nil
	case v.CanInt(), v.CanUint():
		return setWhole(v, text, style), nil
	case v.CanFloat(), v.Type() == numberType:
		return setFloat(v, text, style), nil
	}
	return unsettable, nil
}

func parseBool(text string) (value, ok bool) {
	switch strings.ToLower(text) {
	case "true", "on", "yes", "1": // browsers send "on" for a checkbox
		return true, true
	case "false", "off", "no", "0":
		return false, true
	}
	return false, false
}

// checkedValue returns the value of a checked checkbox that a hidden field of the same name accompanies. That field is false or
// empty, and can stand before or after the checkbox.
func checkedValue(values []string) (string, bool) {
	hidden := slices.IndexFunc(values, func(text string) bool {
		value, ok := parseBool(text)
		return ok && !value || text == ""
	})
	if len(values) != 2 || hidden < 0 {
		return "", false
	}
	return values[1-hidden], true
}

// Parse returns the texts of a field as Decode stores them. The result is not valid if they are wrong.
func (s *Schema) Parse(name string, texts []string, o Options) reflect.Value {
	p, _, ok := s.find(name)
	if !ok || len(texts) == 0 {
		return reflect.Value{}
	}
	o.Location = cmp.Or(o.Location, time.UTC)
	switch v, f, err := (&decoder{Options: o}).parseField(p, texts, false); {
	case f != nil, err != nil:
		return reflect.Value{}
	case !v.IsValid():
		return reflect.Zero(p.Type)
	default:
		return v
	}
}

package costs

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"mime/multipart"
	"net/url"
	"reflect"
	"slices"
	"strings"
)

// shape is a way in which a request grows. Its random choices do not depend on n, so the requests of one seed differ only in size.
type shape struct {
	name string
	rows func(n int) int // that the stored record has; nil is 2
	// grow adds about n values or n times 90 bytes to the values of the page's form.
	grow func(c chooser, values url.Values, n int)
	// document returns JSON of that size. A shape has either grow or document.
	document func(c chooser, n int) any
}

// chooser makes the random choices for one request.
type chooser struct {
	*rand.Rand
	typ reflect.Type
}

func (c chooser) one(texts ...string) string { return texts[c.IntN(len(texts))] }

// path returns that of a field which the form shows, or of any other.
func (c chooser) path() []string {
	if c.IntN(2) == 0 {
		return strings.Split(c.one("Text", "Tags", "Rows.#.Text", "Rows.#.Tags"), ".")
	}
	return randomPath(c.Rand, c.typ)
}

// prefix returns what precedes the name of a field.
func (c chooser) prefix() string {
	return c.one("", "", "", "", "", "", "_ls_base:", "_ls_mine:", "_ls_choice:", "_ls_kept.", "other.")
}

// name returns that of a field, or one of the library's.
func (c chooser) name() string {
	if c.IntN(4) == 0 {
		return c.one("_ls_row", "_ls_box", "_ls_shown", "_ls_key", "_ls_step", "ls:render")
	}
	return c.prefix() + nameOf(c.path(), 0)
}

func (c chooser) value() string {
	return c.one("", "a", "b", "1", "mine", "2026-03-04", strings.Repeat("x", 90), strings.Repeat("1", 90), strings.Repeat("\r\n\"<", 8))
}

// nested returns JSON that has a value at a path.
func nested(path []string, value any) any {
	for _, key := range slices.Backward(path) {
		if key == "#" {
			value = []any{value}
		} else {
			value = map[string]any{key: value}
		}
	}
	return value
}

// merged returns a JSON object with the members of two. It may change the first.
func merged(a, b any) any {
	first, isObject := a.(map[string]any)
	second, isOtherObject := b.(map[string]any)
	if !isObject || !isOtherObject {
		return b
	}
	for key, value := range second {
		first[key] = merged(first[key], value)
	}
	return first
}

func (c chooser) jsonValue() any {
	return []any{nil, 1, c.value(), []any{"a"}, map[string]any{}}[c.IntN(5)]
}

var shapes = []shape{
	{name: "many values of one name", grow: func(c chooser, values url.Values, n int) {
		values[c.name()] = slices.Repeat([]string{c.value()}, n)
	}},
	{name: "many long values of a field", grow: func(c chooser, values url.Values, n int) {
		name := nameOf(c.path(), 0)
		for i := range n {
			values.Add(name, fmt.Sprintf("%090d", i))
		}
	}},
	{name: "one long value", grow: func(c chooser, values url.Values, n int) {
		values.Set(c.name(), strings.Repeat(c.one("x", "1", "1.", "\r\n", "é\x00"), 30*n))
	}},
	{name: "many names", grow: func(c chooser, values url.Values, n int) {
		prefix, value := c.prefix(), c.value()
		for i := range n {
			values.Set(prefix+"Rows."+fmt.Sprint(i/4)+"."+nameOf(randomPath(c.Rand, c.typ.Field(3).Type.Elem()), i), value)
		}
	}},
	{name: "many nested names", grow: func(c chooser, values url.Values, n int) {
		prefix, value := c.prefix(), c.value()
		for i := range n {
			values.Set(prefix+nameOf(randomPath(c.Rand, c.typ), i), value)
		}
	}},
	{name: "many added rows", grow: func(c chooser, values url.Values, n int) {
		row, value := c.one("Rows.%d.", "Rows.0.Rows.%d.", "Rows.%[1]d.Rows.%[1]d."), c.value()
		for i := range n / 3 {
			values.Set(fmt.Sprintf(row+"Text", i), value)
			values.Set(fmt.Sprintf(row+"Tags", i), "a")
		}
	}},
	{name: "many stored rows", rows: func(n int) int { return n / 3 }, grow: func(c chooser, values url.Values, n int) {
		switch c.IntN(3) {
		case 0:
			for i := range n / 3 {
				values.Set(fmt.Sprintf("Rows.%d.Text", i), "changed")
			}
		case 1:
			values.Del(c.one("_ls_shown", "_ls_base:Rows"))
		default:
			values.Set("_ls_base:Rows", "a.b~c")
		}
	}},
	{name: "a long record of what was shown", grow: func(c chooser, values url.Values, n int) {
		lists, name := map[string]any{}, c.one("Rows", "Rows.%d.Rows")
		var rows strings.Builder
		for i := range n / 3 {
			if fmt.Fprintf(&rows, "%d.%[1]d.key.s ", i); name != "Rows" {
				lists[fmt.Sprintf(name, i)] = map[string]any{"items": 1, "rows": "0.0.key.s"}
			}
		}
		lists["Rows"] = map[string]any{"items": n / 3, "rows": rows.String()}
		record, _ := json.Marshal(map[string]any{"lists": lists, "fields": strings.Repeat("1234567", n)})
		values.Set("_ls_shown", string(record))
	}},
	{name: "JSON with a long list", document: func(c chooser, n int) any {
		return nested(c.path(), slices.Repeat([]any{c.jsonValue()}, n))
	}},
	{name: "JSON with many rows", document: func(c chooser, n int) any {
		row := nested(randomPath(c.Rand, c.typ.Field(3).Type.Elem()), c.jsonValue())
		return map[string]any{"Rows": slices.Repeat([]any{row}, n/3)}
	}},
	{name: "JSON with many keys", document: func(c chooser, n int) any {
		path, object := c.path(), map[string]any{}
		for i := range n {
			object[fmt.Sprint("key", i)] = "x"
		}
		return nested(path, object)
	}},
	{name: "JSON with many nested structs", document: func(c chooser, n int) (document any) {
		for range n {
			document = merged(document, nested(randomPath(c.Rand, c.typ), nil))
		}
		return document
	}},
}

// encodeForm returns the content type and the body of a form, as one of the kinds of request that a form sends.
func encodeForm(c chooser, values url.Values) (contentType string, body []byte) {
	switch kind := c.one("submit", "submit", "multipart", "check", "render"); kind {
	case "check":
		return "application/x-lockstep-check", []byte(values.Encode())
	case "multipart":
		var b bytes.Buffer
		parts := multipart.NewWriter(&b)
		for _, name := range slices.Sorted(maps.Keys(values)) {
			for _, value := range values[name] {
				_ = parts.WriteField(name, value) // a bytes.Buffer accepts everything
			}
		}
		_ = parts.Close()
		return parts.FormDataContentType(), b.Bytes()
	case "render":
		values.Add("ls:render", "add:Rows")
	}
	return "application/x-www-form-urlencoded", []byte(values.Encode())
}

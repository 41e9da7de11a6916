package form

import (
	"reflect"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
)

func decodeJSON[T any](document string) (into T, r Result, err error) {
	r, err = Of(reflect.TypeFor[T]()).DecodeJSON([]byte(document), Options{Limit: 1 << 20}, &into)
	return into, r, err
}

func TestS17_JSONCanBeginWithAByteOrderMark(t *testing.T) {
	if in, r, err := decodeJSON[order]("\ufeff" + `{"NAME":"mug"}`); in.Name != "mug" || len(r.Problems) > 0 || err != nil {
		t.Errorf("%+v, %v, %v", in, r, err)
	}
	if _, _, err := decodeJSON[actors.None](""); err != nil {
		t.Errorf("no document for no input: %v", err)
	}
}

func TestS17_JSONSyntaxErrorNamesItsPosition(t *testing.T) {
	for document, want := range map[string]string{
		"":                             "not valid JSON: unexpected end at line 1, column 1",
		`{"gift":tru`:                  "not valid JSON: unexpected end at line 1, column 12",
		"\ufeff{'name':1}":             "not valid JSON: unexpected character at line 1, column 2",
		"{\r\n  \"name\": \"é\",}\r\n": "not valid JSON: unexpected character at line 2, column 15",
		"{}x":                          "not valid JSON: unexpected character at line 1, column 3",
		`{"qty":1,"qty":2}`:            "a key appears twice in one object at line 1, column 10",
		`{"name":"\u0000"}`:            "a string holds U+0000 at line 1, column 9",
		`[]`:                           "cannot unmarshal array into Go value of type form.order at line 1, column 1",
	} {
		if _, _, err := decodeJSON[order](document); !isA[*actors.InvalidDocument](err) || err.Error() != "arguments: "+want {
			t.Errorf("%q: %v, want %s", document, err, want)
		}
	}
	if _, _, err := decodeJSON[order](strings.Repeat(" ", 1<<20) + "{}"); !isA[*actors.TooLarge](err) {
		t.Errorf("a document beyond the limit: %v", err)
	}
}

func TestS11_AllWrongFieldsOfJSONAreListed(t *testing.T) {
	type input struct {
		order
		ID    int64 `json:"id,string"`
		Level level `json:"level"`
		Echo  echo  `json:"echo"`
	}
	in, r, err := decodeJSON[input](` {"name": "mug", "QTY": "2", "small": 300, "big": 1.5, "count": 1e3, "gift": "on", "sizes": [1, true], "when": "today",
		"ship": {"city": "Bonn", "zip": 1}, "bill": [], "extra": {"a": 1, "b": {}}, "lines": [{"qty": 1}, {"qty": null, "note": 5}], "id": 7, "echo": "no"}`)
	wantProblems(t, r,
		"qty: “Qty” must be a JSON value such as 12.",
		"small: “Small” is out of range. It must be at most 127.",
		"big: “Big” must be a whole number, such as 12.",
		"count: “Count” must be a JSON value such as 12.",
		"gift: “Gift” must be a JSON value such as true.",
		"sizes: “Sizes” must be a whole number, such as 12.",
		"when: “When” must be a date or a time, such as 2026-03-24T09:05:00Z.",
		"bill: “Bill” must be a JSON value such as {}.",
		`lines.1.note: “Note” must be a JSON value such as "text".`,
		`id: “Id” must be a JSON value such as "12".`,
		"echo: “Echo” is not valid.",
		"extra.b: “extra.b” must be a whole number, such as 12.",
		"ship.zip: “ship.zip” is not a field of this form.")
	want := order{Name: "mug", Ship: address{City: "Bonn"}, Extra: map[string]int{"a": 1, "b": 0}, Lines: []line{{Qty: 1}, {}}}
	if err != nil || !reflect.DeepEqual(in, input{order: want}) {
		t.Errorf("%+v, %v", in, err)
	}
	_, r, _ = decodeJSON[input](`{"level": 4}`)
	wantProblems(t, r, "level: “Level” is not valid: The highest level is 3.")
	_, r, _ = decodeJSON[int](`"x"`)
	wantProblems(t, r, "value: This value must be a JSON value such as 12.")
	if _, _, err := decodeJSON[input](`{"big": "", "echo": "panic"}`); !isA[*actors.Panicked](err) {
		t.Errorf("a panic: %v", err)
	}
}

func TestSearchForWrongFieldsOfJSONIsLimited(t *testing.T) {
	_, r, err := decodeJSON[order](`{"lines":[` + strings.Repeat(`{"qty":""},`, 1000) + `{}]}`)
	if len(r.Problems) != maxJSONProblems || err != nil {
		t.Errorf("%d problems, %v", len(r.Problems), err)
	}
	if _, _, err := decodeJSON[order](`{"sizes":[` + strings.Repeat("1,", 20_000) + `""]}`); !isA[*actors.InvalidDocument](err) {
		t.Errorf("a wrong value beyond the limit of the search: %v", err)
	}
}

// FuzzJSON looks for documents that cause a panic, that name a file, or on which DecodeJSON and DecodeStrict disagree.
func FuzzJSON(f *testing.F) {
	for _, seed := range []string{
		`{"title":"t","cover":{"key":"k"}}`, `{"pages":[{"scan":"","caption":1}],"by_name":{"a":[]}}`, `{"grid":[[null,1]],"packed":"{}"}`,
		`{"qty":1.5,"ship":{"city":1},"lines":[{"parts":[null,{"name":2}]}],"extra":{"a":""},"when":0,"raw":[],"any":{}}`, `{"a`, `null`,
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, document string) {
		if in, _, _ := decodeJSON[album](document); in.File != (actors.File{}) || in.Cover != (actors.File{}) || in.Back != nil || in.Extras != nil {
			t.Fatalf("%q names a file: %+v", document, in)
		}
		type input struct {
			order
			Picture any `json:"picture"` // hides the file, for which the two have different rules
		}
		var want input
		strict := actors.DecodeStrict("arguments", []byte(document), &want, 1<<20)
		got, r, err := decodeJSON[input](document)
		if accepted := err == nil && len(r.Problems) == 0; accepted != (strict == nil) || accepted && !reflect.DeepEqual(got, want) {
			t.Fatalf("%q: %+v, %s, %v; want %+v, %v", document, got, listed(r), err, want, strict)
		}
	})
}

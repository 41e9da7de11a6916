package document_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/document"
)

type priceList struct {
	Prices []int  `json:"prices"`
	Name   string `json:"name"`
}

// wrappedList decodes itself.
type wrappedList priceList

func (w *wrappedList) UnmarshalJSON(doc []byte) error { return json.Unmarshal(doc, (*priceList)(w)) }

func TestDecodeStrictSkipsAByteOrderMark(t *testing.T) {
	const doc = `{"name":"tea"}`
	var list priceList
	if err := actors.DecodeStrict("file", []byte("\ufeff"+doc), &list, len(doc)); err != nil || list.Name != "tea" {
		t.Errorf("%+v, %v", list, err)
	}
	if document.Check("file", []byte("\ufeff"+doc), 100) == nil {
		t.Error("a document with the mark can be stored")
	}
}

func TestDecodeStrictNamesThePositionOfAMistake(t *testing.T) {
	for doc, want := range map[string]string{
		"":                                   "not valid JSON: unexpected end at line 1, column 1",
		`{"name":"secret`:                    "not valid JSON: unexpected end at line 1, column 16",
		"\ufeff\ufeff{}":                     "not valid JSON: unexpected character at line 1, column 1",
		"\ufeff{\r\n  \"name\": \"é\",}":     "not valid JSON: unexpected character at line 2, column 15",
		"{\"name\":\"a\",\n \"name\":\"b\"}": "a key appears twice in one object at line 2, column 2",
		"{\n\"name\": \"caf\xe9\"}":          "a string is not valid UTF-8 at line 2, column 9",
		"\n{\"prices\": [\n1,\n\"2\",\n3]}":  "of type int at line 4, column 3",
		`{"nmae":""}`:                        `unknown field "nmae"`,
		strings.Repeat("[", 101) + strings.Repeat("]", 101): "nested deeper than 100 levels at line 1, column 101",
	} {
		if err := actors.DecodeStrict("file", []byte(doc), new(priceList), 1000); err == nil || !strings.HasSuffix(err.Error(), want) {
			t.Errorf("%q: %v, want %s", doc, err, want)
		}
	}
	err := actors.DecodeStrict("file", []byte("[\n\n{\"name\":1}]"), new([]wrappedList), 1000)
	if err == nil || strings.Contains(err.Error(), "line 1") {
		t.Errorf("a mistake in line 3, inside of a type that decodes itself: %v", err)
	}
}

package form_test

import (
	"encoding/json"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/form/editform"
)

// ticker is stored as any text. An entry must not be "old", and gets capitals and its language.
type ticker string

func (c *ticker) UnmarshalText(text []byte) error {
	*c = ticker(text)
	return nil
}

func (c *ticker) UnmarshalForm(text, language string) error {
	if text == "old" {
		return actors.Reject("old", "it is old.")
	}
	*c = ticker(strings.ToUpper(text) + language)
	return nil
}

func (c ticker) MarshalForm() any { return json.Number(c) }

type portfolio struct {
	One      ticker            `json:"one,omitempty"`
	Optional *ticker           `json:"optional,omitempty"`
	Many     []ticker          `json:"many,omitempty"`
	ByKey    map[ticker]ticker `json:"by_key,omitempty"`
	Rows     []portfolio       `json:"rows,omitempty"`
}

func TestUnmarshalFormAloneReadsAFieldAndMarshalFormShowsIt(t *testing.T) {
	var in portfolio
	result, err := form.Of(reflect.TypeFor[portfolio]()).Decode(map[string][]string{"one": {"a"}, "optional": {"old"}}, form.Options{Language: "de"}, &in)
	if err != nil || in.One != "Ade" || len(result.Problems) != 1 || result.Problems[0].Example != "it is old." {
		t.Errorf("got %+v, %+v, %v", in, result.Problems, err)
	}
	if shown := (form.Element{Language: "de"}).Format(ticker("1.50")); shown[0] != "1,50" {
		t.Errorf("the field shows %q", shown)
	}
}

func TestJSONOfAProgramPassesThroughUnmarshalFormWithoutALanguage(t *testing.T) {
	const document = `{"one":"X","optional":"X","many":["X"],"by_key":{"X":"X"},"rows":[{"one":"X"}]}`
	for sent, want := range map[string]string{"x": "[]", "old": "[one optional many by_key rows.0.one by_key.old]"} {
		var in portfolio
		result, err := form.Of(reflect.TypeFor[portfolio]()).DecodeJSON([]byte(strings.ReplaceAll(document, "X", sent)), form.Options{Language: "de"}, &in)
		var wrong []string
		for _, p := range result.Problems {
			wrong = append(wrong, p.Field)
		}
		got, _ := json.Marshal(in)
		if err != nil || fmt.Sprint(wrong) != want || wrong == nil && string(got) != document || strings.Contains(string(got), "old") {
			t.Errorf("%s: got %s, %v, %v", sent, got, wrong, err)
		}
	}
}

func TestEditOfAProgramPassesOnlyChangedFieldsThroughUnmarshalForm(t *testing.T) {
	edits := editform.Form{Record: reflect.TypeFor[portfolio]()}
	const document = `{"from":{"one":"old","optional":"old"},"to":{"one":"new","optional":"old","many":["old"]}}`
	e, result, err := edits.DecodeJSON([]byte(document), form.Options{Limit: 1000}, []string{"one", "optional", "many"})
	if err != nil || e.Values["one"].String() != "NEW" || e.Changed("optional") || len(result.Problems) != 1 || result.Problems[0].Field != "many" {
		t.Errorf("got %+v, %+v, %v", e, result.Problems, err)
	}
}

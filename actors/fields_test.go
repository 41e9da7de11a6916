package actors_test

import (
	"encoding/json"
	"fmt"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/document"
)

// cart is a state in whose first build there were only lines.
type cart struct {
	Lines    []string       `json:"lines"`
	Currency string         `json:"currency"`
	Held     map[string]int `json:"held"`
	Note     string         `json:"note,omitempty"`
}

var carts = actors.Define("cart", func() cart { return cart{Currency: "EUR", Held: map[string]int{"a": 1}} }).Definition()

func TestG29_MissingFieldsGetTheFreshValue(t *testing.T) {
	for stored, want := range map[string]cart{
		`{}`:                              {Currency: "EUR", Held: map[string]int{"a": 1}},
		`{"lines":["x"]}`:                 {Lines: []string{"x"}, Currency: "EUR", Held: map[string]int{"a": 1}},
		`{"currency":"","held":{}}`:       {Held: map[string]int{}},
		`{"held":{"b":2}}`:                {Currency: "EUR", Held: map[string]int{"b": 2}}, // values are not merged
		`{"held":null}`:                   {Currency: "EUR"},                               // null is a value
		`{"CURRENCY":"USD","held":null}`:  {Currency: "USD"},
		`{"h\u0065ld":null}`:              {Currency: "EUR"},
		`{"lines":["held","currency\""]}`: {Lines: []string{"held", `currency"`}, Currency: "EUR", Held: map[string]int{"a": 1}},
		`null`:                            {},
	} {
		state, err := carts.Load(1, json.RawMessage(stored))
		if err != nil || fmt.Sprintf("%#v", *state.(*cart)) != fmt.Sprintf("%#v", want) {
			t.Errorf("%s loads as %#v, %v; want %#v", stored, state, err, want)
		}
	}
}

// Migrations see the document as it was stored. What they leave out is added after the last one.
func TestG29_MissingFieldsAreAddedAfterMigrations(t *testing.T) {
	typ := actors.Define("cart", func() cart { return cart{Currency: "EUR"} })
	typ.Migrate(1, func(doc json.RawMessage) (json.RawMessage, error) {
		if string(doc) != `{"old":1}` {
			t.Errorf("the migration gets %s", doc)
		}
		return json.RawMessage(`{"lines":["migrated"]}`), nil
	})
	doc, err := typ.Definition().Upgrade(1, json.RawMessage(`{"old":1}`))
	if want := `{"lines":["migrated"],"currency":"EUR","held":null}`; err != nil || string(doc) != want {
		t.Errorf("got %s, %v; want %s", doc, err, want)
	}
}

func TestG29_FreshValuesOfMissingFieldsAreNotShared(t *testing.T) {
	made := 0
	typ := actors.Define("cart", func() cart { made++; return cart{Currency: fmt.Sprint(made)} }).Definition()
	var seen []string
	for range 2 {
		state, err := typ.Load(1, json.RawMessage(`{}`))
		if err != nil {
			t.Fatal(err)
		}
		seen = append(seen, state.(*cart).Currency)
	}
	if seen[0] == seen[1] {
		t.Errorf("two actors got the same value %q from a function that returns a new one each time", seen[0])
	}
	before := made
	for range 10 {
		if _, err := typ.Load(1, json.RawMessage(`{"lines":[],"currency":"","held":{},"of_another_build":1}`)); err != nil {
			t.Fatal(err)
		}
	}
	if made != before {
		t.Errorf("%d fresh states were made for 10 complete documents, want none", made-before)
	}
}

func TestG29_UnknownFieldsAreKeptAsTheyWereWritten(t *testing.T) {
	for _, c := range []struct{ doc, unknown, written string }{
		{`{"currency":"EUR"}`, ``, `{"currency":"USD"}`},
		{`{"b":9007199254740993,"currency":"EUR","a":1.50,"B":null}`, `{"b":9007199254740993,"a":1.50,"B":null}`, `{"currency":"USD","b":9007199254740993,"a":1.50,"B":null}`},
		{` { "x" : { "currency" : [ "}" , "\"" ] } , "Currency" : 1 } `, `{"x" : { "currency" : [ "}" , "\"" ] }}`, `{"currency":"USD","x" : { "currency" : [ "}" , "\"" ] }}`},
		{`null`, ``, `{"currency":"USD"}`},
	} {
		unknown := carts.Unknown(json.RawMessage(c.doc), json.RawMessage(`{"currency":"EUR"}`))
		if string(unknown) != c.unknown {
			t.Errorf("%s has the unknown members %s, want %s", c.doc, unknown, c.unknown)
		}
		if written := document.AddMissing(json.RawMessage(`{"currency":"USD"}`), unknown); string(written) != c.written {
			t.Errorf("%s is written as %s, want %s", c.doc, written, c.written)
		}
	}
	// A field that is left out while it is empty can be set later.
	if got := document.AddMissing(json.RawMessage(`{"note":"new"}`), json.RawMessage(`{"Note":"","x":1}`)); string(got) != `{"note":"new","x":1}` {
		t.Errorf("got %s, want one note", got)
	}
}

// euros was stored as {"euros":n} once. It reads that, and writes cents.
type euros struct{ Cents int }

func (e euros) MarshalJSON() ([]byte, error) { return fmt.Appendf(nil, `{"cents":%d}`, e.Cents), nil }

func (e *euros) UnmarshalJSON(doc []byte) error {
	var stored struct {
		Euros int
		Cents *int
	}
	err := json.Unmarshal(doc, &stored)
	if e.Cents = 100 * stored.Euros; stored.Cents != nil {
		e.Cents = *stored.Cents
	}
	return err
}

// version is stored as a string.
type version struct{ Major, Minor int }

func (v version) MarshalText() ([]byte, error) {
	return fmt.Appendf(nil, "%d.%d", v.Major, v.Minor), nil
}

func (v *version) UnmarshalText(text []byte) error {
	_, err := fmt.Sscanf(string(text), "%d.%d", &v.Major, &v.Minor)
	return err
}

func TestStatesThatMarshalThemselvesGetWhatWasStored(t *testing.T) {
	purse := actors.Define("purse", func() euros { return euros{5} }).Definition()
	release := actors.Define("release", func() version { return version{1, 2} }).Definition()
	for _, def := range []*actors.Definition{purse, release} {
		if err := def.Check(); err != nil {
			t.Error(err)
		}
	}
	stored := json.RawMessage(`{"euros":7}`)
	if state, err := purse.Load(1, stored); err != nil || *state.(*euros) != (euros{700}) {
		t.Errorf("got %v, %v; want 700 cents", state, err)
	}
	if unknown := purse.Unknown(stored, json.RawMessage(`{"cents":700}`)); unknown != nil {
		t.Errorf("%s is kept beside the cents that were made of it", unknown)
	}
	if state, err := release.Load(1, json.RawMessage(`"3.4"`)); err != nil || *state.(*version) != (version{3, 4}) {
		t.Errorf("got %v, %v; want version 3.4", state, err)
	}
}

// An omitted field cannot be told apart from one that the stored document does not have.
func TestCheckRefusesOmittedFieldsWithAFreshValue(t *testing.T) {
	type limits struct {
		Depth int `json:"depth,omitempty"`
	}
	type named struct {
		limits `json:"limits"`
		Depth2 int `json:"depth"`
	}
	type withLimits struct {
		limits
		N int
	}
	type zero struct {
		Left int `json:",omitzero"`
	}
	type inner struct {
		Limits limits `json:"limits"`
	}
	type twins struct {
		A int `json:"total"`
		B int `json:"Total"`
	}
	for _, c := range []struct {
		name    string
		err     error
		culprit string
	}{
		{"omitempty with a value", freshOf(limits{3}), "state field Depth has omitempty"},
		{"omitempty without a value", freshOf(limits{}), ""},
		{"omitzero with a value", freshOf(zero{3}), "state field Left has omitzero"},
		{"omitempty in an embedded struct", freshOf(withLimits{limits: limits{3}}), "state field Depth has omitempty"},
		{"omitempty below a field", freshOf(inner{limits{3}}), ""},
		{"omitempty in an embedded struct with a name", freshOf(named{limits{3}, 3}), ""},
		{"keys that differ only in case", freshOf(twins{}), `two state fields are stored as "Total", in another case`},
	} {
		t.Run(c.name, func(t *testing.T) { expectProblem(t, c.err, c.culprit) })
	}
}

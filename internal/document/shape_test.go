package document_test

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/document"
)

type bankCard struct {
	Holder string `json:"holder"`
	Number string `json:"number" lockstep:"hidden"`
}

type cardAsText bankCard

func (c cardAsText) MarshalText() ([]byte, error) { return []byte(c.Number), nil }

type signIn struct{ Password string }

type cardWallet struct {
	*bankCard
	signIn `lockstep:"hidden"`
	List   []bankCard           `json:"list"`
	ByName map[string]*bankCard `json:"by_name"`
	Next   *cardWallet          `json:"next"`
	Text   cardAsText           `json:"text"`
	At     time.Time            `json:"at"`
	Bytes  []byte               `json:"bytes"`
	Cents  uint64               `json:"cents"`
	Any    any                  `json:"any"`
}

func TestO5_HiddenFieldsAreRemovedAtAnyDepth(t *testing.T) {
	shape := document.Shape{Type: reflect.TypeFor[cardWallet]()}
	for name, c := range map[string]struct{ doc, want string }{
		"embedded":               {`{"holder":"ada","number":"x","Password":"x"}`, `{"holder":"ada"}`},
		"slice":                  {`{"list":[{"holder":"ada","number":"x"}, {"number":"x"}]}`, `{"list":[{"holder":"ada"},{}]}`},
		"map":                    {`{"by_name":{"number":{"number":"x"},"b":null}}`, `{"by_name":{"b":null,"number":{}}}`},
		"recursion":              {`{"next":{"next":{"number":"x"}}}`, `{"next":{"next":{}}}`},
		"other spellings":        {`{"NUMBER":"x","n\u0075mber":"x"}`, `{}`},
		"field of another build": {`{"pin":"x"}`, `{}`},
		"type of another build":  {`{"holder":{"pin":"x"},"list":"x"}`, `{"holder":null,"list":null}`},
		"own format":             {`{"text":"x","at":"2026-01-01T00:00:00Z","bytes":"AA=="}`, `{"text":null,"at":"2026-01-01T00:00:00Z","bytes":"AA=="}`},
		"no JSON":                {`{"number":"x"`, ``},
	} {
		if got := shape.Visible([]byte(c.doc)); string(got) != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
	if got := (document.Shape{}).Visible([]byte(`"x"`)); got != nil {
		t.Errorf("a document of an unknown type is shown: %s", got)
	}
}

func TestO5_EditOfARecordWithHiddenFieldsIsNotShown(t *testing.T) {
	visible := func(edit any) string {
		doc, err := json.Marshal(edit)
		if err != nil {
			t.Fatal(err)
		}
		return string(document.Shape{Type: reflect.TypeOf(edit)}.Visible(doc))
	}
	if got := visible(actors.NewEdit(bankCard{Number: "4000"}, bankCard{Number: "4111"})); got != "null" {
		t.Errorf("operators see %s", got)
	}
	if got := visible(actors.NewEdit(signIn{}, signIn{"plain"})); !strings.Contains(got, "plain") {
		t.Errorf("of a record without hidden fields, operators see %s", got)
	}
}

func TestO14_RemovingHiddenFieldsKeepsNumbersExact(t *testing.T) {
	const doc = `{"cents":18446744073709551615,"any":[9007199254740993,1.10,1e400]}`
	if got := (document.Shape{Type: reflect.TypeFor[cardWallet]()}).Visible([]byte(doc)); string(got) != doc {
		t.Errorf("got %s, want %s", got, doc)
	}
}

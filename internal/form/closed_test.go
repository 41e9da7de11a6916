package form

import (
	"encoding/json"
	"reflect"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

type audit struct {
	Origin string `json:"origin" form:"server"`
	Remark string `json:"remark"`
}

type stamp struct {
	Tenant string `json:"tenant"`
	Text   string `json:"text"` // hidden by the field of review
}

type score struct {
	Stars int  `json:"stars"`
	Paid  bool `json:"paid" form:"server"`
}

// aliased decodes itself in the usual way.
type aliased score

func (a *aliased) UnmarshalJSON(document []byte) error { return json.Unmarshal(document, (*score)(a)) }

// zipped reads scores from a string that holds JSON.
type zipped struct{ Scores map[string]score }

func (z *zipped) UnmarshalText(text []byte) error { return json.Unmarshal(text, &z.Scores) }

type review struct {
	audit
	stamp   `form:"server"`
	Text    string         `json:"text"`
	Author  string         `json:"author" form:"server"`
	Remark2 string         `json:"gin" form:"-"`
	Main    *score         `json:"main"`
	Bill    address        `json:"bill" form:"server"`
	History []score        `json:"history" form:"server"`
	Proof   actors.File    `json:"proof" form:"server"`
	Scores  []score        `json:"scores"`
	ByDay   map[int]score  `json:"by_day"`
	Grid    [1][]*score    `json:"grid"`
	Aliased aliased        `json:"aliased"`
	Zipped  zipped         `json:"zipped"`
	Free    map[string]any `json:"free"`
}

func notAField(name string) string { return name + ": “" + name + "” is not a field of this form." }

func TestS40_FormCannotSetAFieldOfTheServer(t *testing.T) {
	s := Of(reflect.TypeFor[review]())
	for _, name := range []string{"author", "origin", "tenant", "main.paid", "bill", "bill.city", "history.0", "history.0.stars", "scores.0.paid", "proof"} {
		in, r, _ := decodeWith[review]("text=hi&remark=r&gin=g&"+name+"=1", Options{})
		wantProblems(t, r, notAField(name))
		if want := (review{Text: "hi", Remark2: "g", audit: audit{Remark: "r"}}); !reflect.DeepEqual(in, want) {
			t.Errorf("%s: %+v", name, in)
		}
		if _, ok := s.Field(name); ok || s.Label(name) != "" {
			t.Errorf("a template can use %s", name)
		}
	}
	in, r, _ := decodeWith[review]("author=x", Options{Ignored: []string{"author"}, Files: map[string][]actors.File{"proof": {{Key: "k"}}}})
	wantProblems(t, r, "proof: “proof” is a file, which this form does not accept.")
	if !reflect.DeepEqual(in, review{}) || len(s.Files()) > 0 {
		t.Errorf("%+v, with the files %q", in, s.Files())
	}
}

func TestS40_JSONCannotSetAFieldOfTheServer(t *testing.T) {
	for _, c := range []struct {
		members, name string
		want          review
	}{
		{`"author":"x"`, "author", review{}},
		{`"AUTHOR":"x"`, "AUTHOR", review{}},
		{`"\u0061uthor":"x"`, "author", review{}},
		{`"author":1`, "author", review{}},
		{`"hiſtory":[{"stars":1}]`, "hiſtory", review{}},
		{`"origin":"x","remark":"r"`, "origin", review{audit: audit{Remark: "r"}}},
		{`"tenant":"x"`, "tenant", review{}},
		{`"bill":{"city":1}`, "bill", review{}},
		{`"proof":{"key":"k"}`, "proof", review{}},
		{`"proof":""`, "proof", review{}},
		{`"Main":{"stars":2,"Paid":true}`, "main.Paid", review{Main: &score{Stars: 2}}},
		{`"scores":[{},{"paid":true}]`, "scores.1.paid", review{Scores: []score{{}, {}}}},
		{`"by_day":{"7":{"stars":2,"paid":true}}`, "by_day.7.paid", review{ByDay: map[int]score{7: {Stars: 2}}}},
		{`"grid":[[null,{"paid":true}]]`, "grid.0.1.paid", review{Grid: [1][]*score{{nil, {}}}}},
		{`"aliased":{"stars":2,"paid":true}`, "aliased.paid", review{Aliased: aliased{Stars: 2}}},
	} {
		in, r, err := decodeJSON[review](`{"text":"hi",` + c.members + `}`)
		wantProblems(t, r, notAField(c.name))
		if c.want.Text = "hi"; err != nil || !reflect.DeepEqual(in, c.want) {
			t.Errorf("%s: %+v, %v", c.members, in, err)
		}
	}
	_, r, _ := decodeJSON[review](`{"text":1,"author":"x","free":{"author":"x"}}`)
	wantProblems(t, r, `text: “Text” must be a JSON value such as "text".`, notAField("author"))
	rows, r, _ := decodeJSON[[]score](`[{"stars":1,"paid":true}]`)
	wantProblems(t, r, notAField("value.0.paid"))
	if rows[0] != (score{Stars: 1}) {
		t.Errorf("an input that is a list: %+v", rows)
	}
}

// Gin and Echo read a field's name from the tag form, so a struct that is shared with them can have form:"server".
func TestS40_FieldNamedServerStaysOpen(t *testing.T) {
	type relay struct {
		Server string `form:"server"`
	}
	type Server struct{ Port string }
	type settings struct {
		Host    string `json:"server,omitempty" form:"server"`
		Relay   relay  `json:"relay"`
		Renamed struct {
			Server string `json:"host" form:"server"`
		} `json:"renamed"`
		Embedded struct {
			relay  `form:"server"`
			Server `form:"server"`
		} `json:"embedded"`
	}
	want := settings{Host: "a", Relay: relay{"b"}}
	if in, err := decodeForm[settings]("server=a&relay.Server=b"); err != nil || in != want {
		t.Errorf("from a form: %+v, %v", in, err)
	}
	in, r, err := decodeJSON[settings](`{"server":"a","relay":{"server":"b"}}`)
	if wantProblems(t, r); err != nil || in != want {
		t.Errorf("from JSON: %+v, %v", in, err)
	}
	for _, name := range []string{"renamed.host", "embedded.Server", "embedded.Port"} {
		in, r, _ := decodeWith[settings](name+"=x", Options{})
		if wantProblems(t, r, notAField(name)); in != (settings{}) {
			t.Errorf("%s: %+v", name, in)
		}
	}
}

func TestS40_ProgramCanSendTheWholeStruct(t *testing.T) {
	type comment struct {
		Text    string    `json:"text"`
		Author  string    `json:"author" form:"server"`
		At      time.Time `json:"at" form:"server"`
		Bill    address   `json:"bill" form:"server"`
		History []score   `json:"history" form:"server"`
		Scores  []score   `json:"scores"`
	}
	want := comment{Text: "hi", Scores: []score{{Stars: 2}}}
	document, err := json.Marshal(want)
	if err != nil {
		t.Fatal(err)
	}
	in, r, err := decodeJSON[comment](string(document))
	if wantProblems(t, r); err != nil || !reflect.DeepEqual(in, want) {
		t.Errorf("%s: %+v, %v", document, in, err)
	}
}

func TestS40_TypeThatDecodesItselfCannotSetAFieldOfTheServer(t *testing.T) {
	want := review{Zipped: zipped{map[string]score{"a": {Stars: 2}}}}
	if in, err := decodeForm[review](`zipped={"a":{"stars":2,"paid":true}}`); err != nil || !reflect.DeepEqual(in, want) {
		t.Errorf("from a form: %+v, %v", in, err)
	}
	if in, _, err := decodeJSON[review](`{"zipped":"{\"a\":{\"stars\":2,\"paid\":true}}"}`); err != nil || !reflect.DeepEqual(in, want) {
		t.Errorf("from JSON: %+v, %v", in, err)
	}
}

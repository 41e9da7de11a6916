package form

import (
	"encoding/json"
	"errors"
	"net/url"
	"reflect"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/texts"
)

type address struct {
	Street string `json:"street"`
	City   string `json:"city"`
}

type base struct {
	Origin string `json:"origin"`
	Name   string `json:"name"` // hidden by the field of order
}

type kind string

type order struct {
	base
	Name    string          `json:"name"`
	Qty     int             `json:"qty"`
	Small   int8            `json:"small"`
	Big     int64           `json:"big"`
	Count   uint            `json:"count"`
	Price   float64         `json:"price"`
	Exact   json.Number     `json:"exact"`
	Gift    bool            `json:"gift"`
	Tags    []string        `json:"tags"`
	Sizes   []int           `json:"sizes"`
	Kind    kind            `json:"kind"`
	When    time.Time       `json:"when"`
	Limit   *int            `json:"limit"`
	Until   *time.Time      `json:"until"`
	Ship    address         `json:"ship"`
	Bill    *address        `json:"bill"`
	Plain   string          // no tag
	Dashed  string          `json:"-"`
	Any     any             `json:"any"`
	Extra   map[string]int  `json:"extra"`
	Raw     json.RawMessage `json:"raw"`
	Dur     time.Duration   `json:"dur"`
	Lines   []line          `json:"lines"`
	Picture *actors.File    `json:"picture"`
	private string
}

// decodeWith decodes a query string. Its error is the first problem, if there is one.
func decodeWith[T any](form string, o Options) (into T, r Result, err error) {
	values, err := url.ParseQuery(form)
	if err != nil {
		return into, r, err
	}
	o.Limit = 1 << 20
	if r, err = Of(reflect.TypeFor[T]()).Decode(values, o, &into); len(r.Problems) > 0 {
		err = refusal{r.Problems[0]}
	}
	return into, r, err
}

func decodeForm[T any](form string) (T, error) {
	into, _, err := decodeWith[T](form, Options{})
	return into, err
}

// refusal is a problem as an error, whose text is what the visitor reads.
type refusal struct{ Problem }

func (r refusal) Error() string {
	return texts.Fill(r.Text, "{label}", r.Label, "{example}", r.Example)
}

// listed returns one line for each problem, with its field and what the visitor reads.
func listed(r Result) string {
	var lines []string
	for _, p := range r.Problems {
		lines = append(lines, p.Field+": "+refusal{p}.Error())
	}
	return strings.Join(lines, "\n")
}

func wantProblems(t *testing.T, r Result, want ...string) {
	t.Helper()
	if got := listed(r); got != strings.Join(want, "\n") {
		t.Errorf("the problems are\n%s\nwant\n%s", got, strings.Join(want, "\n"))
	}
}

func isA[E error](err error) bool {
	_, ok := errors.AsType[E](err)
	return ok
}

func TestFormIsDecodedIntoTheMessage(t *testing.T) {
	day := time.Date(2026, 5, 1, 0, 0, 0, 0, time.UTC)
	for _, tc := range []struct {
		form string
		want order
	}{
		{"name=mug&origin=here&qty=-2&Plain=p", order{base: base{Origin: "here"}, Name: "mug", Qty: -2, Plain: "p"}},
		{"big=9007199254740993&count=18446744073709551615", order{Big: 9007199254740993, Count: 18446744073709551615}},
		{"price=1.5e3&exact=12.50", order{Price: 1500, Exact: "12.50"}},
		{"gift=on", order{Gift: true}}, {"gift=false", order{}}, {"gift=1", order{Gift: true}},
		{"tags=red&tags=&tags=blue", order{Tags: []string{"red", "", "blue"}}},
		{"sizes=3&sizes=+4+", order{Sizes: []int{3, 4}}},
		{"kind=odd&dur=5000000", order{Kind: "odd", Dur: 5 * time.Millisecond}},
		{"when=2026-05-01", order{When: day}},
		{"when=2026-05-01T12:30", order{When: day.Add(12*time.Hour + 30*time.Minute)}},
		{"when=2026-05-01T12:30:00%2B02:00", order{When: day.Add(10*time.Hour + 30*time.Minute)}},
		{"limit=&until=", order{}}, {"limit=7", order{Limit: new(7)}}, {"until=2026-05-01", order{Until: &day}},
		{"ship.street=a&ship.city=b&bill.city=c", order{Ship: address{"a", "b"}, Bill: &address{City: "c"}}},
		{"name=two%0D%0Alines%0D", order{Name: "two\nlines\r"}},
		{"name=%F0%9F%9A%80+%3Cb%3E%26", order{Name: "🚀 <b>&"}},
		{"_ls_form=x&_ls_key=y&_ls_other=z&submit=Go&name=n", order{Name: "n"}},
		{"", order{}},
	} {
		got, err := decodeForm[order](tc.form)
		if err != nil || !sameOrder(got, tc.want) {
			t.Errorf("%s: %+v, %v; want %+v", tc.form, got, err, tc.want)
		}
	}
}

func sameOrder(a, b order) bool {
	if !a.When.Equal(b.When) || (a.Until == nil) != (b.Until == nil) || a.Until != nil && !a.Until.Equal(*b.Until) {
		return false
	}
	a.When, b.When, a.Until, b.Until = time.Time{}, time.Time{}, nil, nil
	return reflect.DeepEqual(a, b)
}

func TestFormErrorNamesFieldAndProblem(t *testing.T) {
	const (
		missing = "Please enter a value for"
		whole   = "must be a whole number"
		number  = "must be a number"
		date    = "must be a date or a time"
		text    = "contains characters that are not allowed"
		unknown = "is not a field of this form"
		unfit   = "cannot be set by a form"
	)
	for _, tc := range []struct{ form, field, text string }{
		{"qty=", "qty", missing}, {"price=", "price", missing}, {"exact=+", "exact", missing}, {"gift=", "gift", missing}, {"sizes=", "sizes", missing}, {"when=", "when", missing},
		{"qty=1.5", "qty", whole}, {"qty=0x10", "qty", whole}, {"sizes=1&sizes=x", "sizes", whole},
		{"small=128", "small", "is out of range"}, {"big=9223372036854775808", "big", "is out of range"}, {"count=-1", "count", "must not be negative"},
		{"price=NaN", "price", number}, {"price=Inf", "price", number}, {"price=0x1p-2", "price", number},
		{"price={}", "price", number}, {"price=1,2,3", "price", number}, {"exact=\"1\"", "exact", number},
		{"gift=maybe", "gift", "must be yes or no"}, {"when=yesterday", "when", date},
		{"unknown=1", "unknown", unknown}, {"Name=1", "Name", unknown}, {"NAME=1", "NAME", unknown}, {"Dashed=1", "Dashed", unknown}, {"private=1", "private", unknown},
		{"ship=1", "ship", unknown}, {"ship.zip=1", "ship.zip", unknown}, {"tags.0=x", "tags.0", unknown}, {"base.origin=x", "base.origin", unknown},
		{"name=a&name=b", "name", "more than once"}, {"limit=1&limit=2", "limit", "more than once"},
		{"name=a%00b", "name", text}, {"name=%FF", "name", text}, {"tags=ok&tags=%FF", "tags", text},
		{"any=1", "any", unfit}, {"extra=1", "extra", unfit},
	} {
		code := "invalid"
		if tc.text == missing {
			code = "missing"
		}
		_, err := decodeForm[order](tc.form)
		e, ok := errors.AsType[refusal](err)
		if !ok || e.Code != code || e.Field != tc.field || !strings.Contains(e.Error(), tc.text) {
			t.Errorf("%s: %v, want %s for field %s with %q", tc.form, err, code, tc.field, tc.text)
		}
	}
	if _, err := decodeForm[order]("name=" + strings.Repeat("x", 1<<20)); !isA[*actors.TooLarge](err) {
		t.Errorf("a form beyond the limit: %v", err)
	}
	_, err := decodeForm[order](strings.Repeat("%FF", 500) + "=1")
	if e, ok := errors.AsType[refusal](err); !ok || len(e.Error()) > 300 || !utf8.ValidString(e.Error()+e.Field) {
		t.Errorf("a field name of 500 invalid bytes: %v", err)
	}
}

func TestFormErrorCallsTheFieldByItsLabel(t *testing.T) {
	type address struct {
		ZipCode int `json:"zipCode"`
	}
	type order struct {
		Qty       int     `json:"qty" label:"Quantity"`
		UnitPrice float64 `json:"unit_price"`
		SKU       int
		PriceEUR  float64
		Ship      address `json:"ship"`
	}
	for form, want := range map[string]string{
		"qty=":           "Please enter a value for “Quantity”.",
		"qty=two":        "“Quantity” must be a whole number, such as 12.",
		"unit_price=":    "Please enter a value for “Unit price”.",
		"SKU=x":          "“SKU” must be a whole number, such as 12.",
		"PriceEUR=x":     "“Price EUR” must be a number, such as 1234.56.",
		"ship.zipCode=x": "“Ship zip code” must be a whole number, such as 12.",
	} {
		_, err := decodeForm[order](form)
		if e, ok := errors.AsType[refusal](err); !ok || e.Error() != want {
			t.Errorf("%s: %v, want %q", form, err, want)
		}
	}
	for form, want := range map[string]string{"value=": "Please enter a value.", "": "Please enter a value.", "value=x": "This value must be a whole number, such as 12."} {
		_, err := decodeForm[int](form)
		if e, ok := errors.AsType[refusal](err); !ok || e.Error() != want {
			t.Errorf("%q for an int: %v, want %q", form, err, want)
		}
	}
}

func TestFormTimeWithoutOffsetIsInTheGivenLocation(t *testing.T) {
	berlin := time.FixedZone("Berlin", 2*60*60)
	for text, want := range map[string]string{
		"2026-05-01T12:30":          "2026-05-01T10:30:00Z",
		"2026-05-01":                "2026-04-30T22:00:00Z",
		"2026-05-01T12:30:00Z":      "2026-05-01T12:30:00Z",
		"2026-05-01T12:30:00-01:00": "2026-05-01T13:30:00Z",
	} {
		at, _, err := decodeWith[time.Time]("value="+url.QueryEscape(text), Options{Location: berlin})
		if got := at.UTC().Format(time.RFC3339); got != want || err != nil {
			t.Errorf("%s is %s, %v; want %s", text, got, err, want)
		}
	}
}

func TestFormFieldValueIsAMessageThatIsNotAStruct(t *testing.T) {
	if n, err := decodeForm[int]("value=5&_ls_key=k"); n != 5 || err != nil {
		t.Errorf("int: %d, %v", n, err)
	}
	if s, err := decodeForm[string]("value="); s != "" || err != nil {
		t.Errorf("string: %q, %v", s, err)
	}
	if all, err := decodeForm[[]string]("value=a&value=b"); len(all) != 2 || err != nil {
		t.Errorf("slice: %q, %v", all, err)
	}
	if at, err := decodeForm[time.Time]("value=2026-05-01"); at.Year() != 2026 || err != nil {
		t.Errorf("time: %v, %v", at, err)
	}
	if _, err := decodeForm[int](""); !isA[refusal](err) {
		t.Errorf("an int without a value: %v", err)
	}
	if _, err := decodeForm[actors.None]("submit=Go"); err != nil {
		t.Errorf("a message without fields: %v", err)
	}
	if _, err := decodeForm[actors.None]("value=1"); !isA[refusal](err) {
		t.Errorf("a value for a message without fields: %v", err)
	}
}

// FuzzForm looks for forms that cause a panic, that are accepted although their message cannot be stored, or whose message
// changes when it is stored and decoded.
func FuzzForm(f *testing.F) {
	for _, seed := range []string{
		"name=mug&qty=2", "qty=", "tags=a&tags=b&sizes=1", "ship.street=x&bill.city=y&limit=", "name=%00", "%FF=1", "when=2026-05-01T12:30",
		"exact=1e400", "price=-0", "raw={}", "name=\u2028&Plain=\ufffd", "ship.=1&.=2&=3", "a;b=1", "_ls_form=&submit", "dur=1&small=-128",
		"lines.7.qty=1+000&lines.2.parts.0.name=x", "picture.key=k", "dur=1,5h+3min", "price=1.234,5&big=1e18", "when=2026-W53", "when=4.3.2026+9:05pm-23:59",
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, form string) {
		in, err := decodeForm[order](form)
		if err != nil {
			return
		}
		if in.Picture != nil {
			t.Fatalf("%q names the file %+v", form, in.Picture)
		}
		doc, err := document.Encode("arguments", in, 1<<20)
		if err != nil {
			t.Fatalf("%q was accepted as %+v, which cannot be stored: %v", form, in, err)
		}
		var again order
		if err := actors.DecodeStrict("arguments", doc, &again, 1<<20); err != nil {
			t.Fatalf("%q: %s: %v", form, doc, err)
		}
		twice, err := document.Encode("arguments", again, 1<<20)
		if err != nil || string(twice) != string(doc) {
			t.Fatalf("%q: %s is decoded as %s, %v", form, doc, twice, err)
		}
	})
}

func TestS11_AllWrongFieldsAreListedInTheOrderOfTheInput(t *testing.T) {
	in, r, _ := decodeWith[order]("when=x&aaa=1&qty=&name=mug&gift=maybe&sizes=1&sizes=x&price=2", Options{})
	wantProblems(t, r,
		"qty: Please enter a value for “Qty”.",
		"gift: “Gift” must be yes or no.",
		"sizes: “Sizes” must be a whole number, such as 12.",
		"when: “When” must be a date or a time, such as 2026-03-24.",
		"aaa: “aaa” is not a field of this form.")
	if !reflect.DeepEqual(in, order{Name: "mug", Price: 2}) {
		t.Errorf("the input is %+v, want the other fields", in)
	}
}

func TestS5_FieldsOfMiddlewareAndBrowsersAreIgnored(t *testing.T) {
	o := Options{Ignored: []string{"csrf_token", "gorilla.csrf.Token", "name"}}
	for _, extra := range []string{
		"csrf_token=a&csrf_token=b", "gorilla.csrf.Token=%FF", "ls:render=add", "_charset_=UTF-8", "_CHARSET_=UTF-8",
		"x=3&y=0", "go.x=3&go.y=-1", "name.x=3&name.y=4", "name.dir=ltr", "direction=rtl&direction=ltr",
	} {
		if in, _, err := decodeWith[order]("name=mug&"+extra, o); err != nil || !reflect.DeepEqual(in, order{Name: "mug"}) {
			t.Errorf("%s: %+v, %v", extra, in, err)
		}
	}
	for _, extra := range []string{"csrf=a", "x=3", "go.x=a&go.y=b", "max=1&may=2", "name.dir=up"} {
		if _, _, err := decodeWith[order](extra, o); !isA[refusal](err) {
			t.Errorf("%s is ignored", extra)
		}
	}
	type point struct {
		X int `json:"x"`
		Y int `json:"y"`
	}
	if p, err := decodeForm[point]("x=3&y=4"); p != (point{3, 4}) || err != nil {
		t.Errorf("an input that has the coordinates of a button: %v, %v", p, err)
	}
}

func TestS17_HiddenFalseCanAccompanyACheckbox(t *testing.T) {
	for form, want := range map[string]bool{"gift=false": false, "gift=false&gift=on": true, "gift=0&gift=1": true, "gift=true&gift=false": true, "gift=&gift=on": true} {
		if in, err := decodeForm[order](form); in.Gift != want || err != nil {
			t.Errorf("%s: %v, %v", form, in.Gift, err)
		}
	}
	for _, form := range []string{"gift=on&gift=on", "gift=false&gift=maybe", "gift=0&gift=0&gift=1", "qty=0&qty=1", "name=&name=a"} {
		if _, err := decodeForm[order](form); !isA[refusal](err) {
			t.Errorf("%s is accepted", form)
		}
	}
}

func TestFormAndJSONNameTheSameFields(t *testing.T) {
	type Deep struct{ Far, Near string }
	type First struct {
		Deep
		Both, Tagged string
	}
	type Second struct {
		Near, Both string
		Other      string `json:"Tagged"`
	}
	type Chain struct {
		*Chain
		First
		*Second
		Dotted string `json:"a.0.b"`
		ID     int64  `json:"id,string"`
	}
	got, err := decodeForm[Chain]("Far=1&Near=2&Tagged=3&a.0.b=4&id=5")
	var want Chain
	if err := json.Unmarshal([]byte(`{"Far":"1","Near":"2","Tagged":"3","a.0.b":"4","id":"5"}`), &want); err != nil {
		t.Fatal(err)
	}
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("%+v, %v; want %+v", got, err, want)
	}
	if _, err := decodeForm[Chain]("Both=1"); !isA[refusal](err) {
		t.Error("a form sets a field that JSON does not store")
	}
}

func BenchmarkDecode(b *testing.B) {
	values, _ := url.ParseQuery("_ls_form=f&_ls_key=k&name=Morning+mug&qty=2&price=12.5&gift=on&tags=red&tags=blue&when=2026-05-01T12:30&ship.city=Bonn")
	s := Of(reflect.TypeFor[order]())
	for b.Loop() {
		if r, err := s.Decode(values, Options{Limit: 1 << 20}, new(order)); err != nil || len(r.Problems) > 0 {
			b.Fatal(r, err)
		}
	}
}

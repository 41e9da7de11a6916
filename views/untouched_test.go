package views_test

import (
	"context"
	"encoding/json"
	"fmt"
	"html"
	"math"
	"math/big"
	"math/rand/v2"
	"net/netip"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"
	_ "time/tzdata"

	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/views"
)

// Sample has a field of each type that a form can set.
type Sample struct {
	Text      string
	Texts     []string
	Int       int64
	Uint      uint8
	Ints      []int
	Optional  *int
	Float     float64
	Small     float32
	Local     float64 `number:"local"`
	Point     float64 `number:"point"`
	Number    json.Number
	Bool      bool
	Duration  time.Duration
	PointSpan time.Duration `number:"point"`
	Time      time.Time
	Times     []time.Time
	MaybeTime *time.Time
	Big       *big.Int
	Address   netip.Addr
}

var Samples = views.DefineForm[Sample]("sample")

// trial is a value in a field of Sample, in an element that can hold it.
type trial struct {
	field   string
	value   any
	element string   // the attributes of an input, "textarea", "select" or "select multiple"
	choices []string // the values of the options or boxes
	want    any      // what comes back, if that is not the value

	language string
	location *time.Location // web.Config.Location
}

func (c trial) render(ctx context.Context, put func(...any)) {
	count := 1
	if v := reflect.ValueOf(c.value); v.Kind() == reflect.Slice && c.element != "select multiple" && c.element != "type=checkbox" {
		count = v.Len()
	}
	for range count {
		switch {
		case c.element == "textarea":
			put(`<textarea`, views.Field(ctx, c.field, c.value), `></textarea>`)
		case strings.HasPrefix(c.element, "select"):
			put(`<`+c.element, views.Field(ctx, c.field, c.value), `>`)
			for _, choice := range c.choices {
				put(`<option value="` + html.EscapeString(choice) + `"></option>`)
			}
			put(`</select>`)
		case c.choices == nil:
			put(`<input `+c.element, views.Field(ctx, c.field, c.value), `>`)
		default:
			for _, choice := range c.choices {
				put(`<input `+c.element+` value="`+html.EscapeString(choice)+`"`, views.Field(ctx, c.field, c.value), `>`)
			}
		}
	}
}

func pick[T any](random *rand.Rand, all ...T) T { return all[random.IntN(len(all))] }

// in returns a trial for each of the elements, which have commas between them.
func in(elements, field string, value any, choices ...string) (all []trial) {
	for element := range strings.SplitSeq(elements, ",") {
		all = append(all, trial{field: field, value: value, element: element, choices: choices})
	}
	return all
}

const (
	anyText   = "type=text,type=search,type=tel,type=hidden,textarea"
	anyNumber = anyText + ",type=number,type=number min=-1000000000"
	anyChoice = "select,type=radio"
)

func plainTrials(random *rand.Rand) []trial {
	var word strings.Builder
	for range random.IntN(6) {
		word.WriteString(pick(random, " ", "<", `"`, "&amp;", "</textarea>", "1,5", "ä", "😀", "\t", string(rune(0xa0+random.IntN(0xd000)))))
	}
	n, yes := random.IntN(100), random.IntN(2) == 0
	decimals := float64(random.IntN(2e6)-1e6) / 1000
	span := time.Duration(random.IntN(200_000)) * time.Millisecond
	return slices.Concat(
		in(anyText, "Text", word.String()),
		in("textarea,type=hidden", "Text", "\n"+word.String()+"\n\n"),
		[]trial{{field: "Text", value: "\r\n" + word.String(), element: "textarea", want: "\n" + word.String()}},
		in(anyChoice, "Text", word.String(), "other", word.String(), "last"),
		in(anyText, "Texts", []string{word.String(), "", "last"}),
		in("select multiple,type=checkbox", "Texts", []string{word.String(), "last"}, "other", word.String(), "last"),
		in(anyText+",type=number", "Int", int64(random.Uint64())>>random.IntN(64)),
		in(anyNumber+",type=range", "Uint", uint8(n)),
		in(anyChoice, "Uint", uint8(n), "200", fmt.Sprintf("%03d", n)),
		in(anyNumber, "Ints", []int{n + 1, -1000}),
		in("select,select multiple,type=checkbox", "Ints", []int{n, 100}, "-1", fmt.Sprint(n), "100"),
		in(anyNumber, "Optional", pick(random, nil, &n)),
		in("select", "Optional", pick(random, nil, &n), "-1", "", fmt.Sprint(n)),
		in(anyNumber, "Float", decimals), in(anyNumber, "Local", decimals), in(anyNumber, "Point", decimals),
		in(anyText+",type=number", "Float", math.Ldexp(random.NormFloat64(), random.IntN(2000)-1000)),
		in("type=range", "Float", float64(n)/8),
		in(anyChoice, "Float", float64(n)/2, "-1", fmt.Sprintf("%.2f", float64(n)/2)),
		in(anyNumber, "Small", float32(random.NormFloat64())),
		in(anyNumber, "Number", json.Number(fmt.Sprint(n, ".50"))),
		in(anyText+",type=checkbox,type=checkbox value=yes", "Bool", yes),
		in(anyChoice, "Bool", yes, pick(random, []string{"true", "false"}, []string{"no", "yes"}, []string{"1", "0"})...),
		in(anyText, "Duration", time.Duration(int64(random.Uint64())>>random.IntN(64))),
		in(anyNumber+",type=time,type=time min=00:00 step=0.001", "Duration", span), in(anyText, "PointSpan", span),
		in(anyChoice, "Duration", time.Duration(n)*time.Minute, "200h", fmt.Sprint(n, "m")),
		in(anyText, "Big", new(big.Int).Lsh(big.NewInt(random.Int64()), 70)),
		in(anyText, "Address", netip.AddrFrom4([4]byte{192, 0, 2, byte(n)})),
		in(anyText+",type=date,type=datetime-local", "MaybeTime", (*time.Time)(nil)),
	)
}

// timeTrials has an instant within an hour of a change of the clocks, if the zone has one. The form is read in zone.
func timeTrials(random *rand.Rand, zone, other *time.Location) (all []trial) {
	at := time.Unix(4e8+random.Int64N(16e8), 0).In(zone)
	if _, change := at.ZoneBounds(); !change.IsZero() {
		at = change
	}
	at = at.Add(time.Duration(random.Int64N(2*int64(time.Hour))) - time.Hour)
	for element, precision := range map[string]time.Duration{
		"": time.Millisecond, " min=1970-01-01T00:00": time.Minute, " min=1970-01-01T00:00 step=1": time.Second,
		" min=1970-01-01T00:00 step=900": 15 * time.Minute, " min=1970-01-01T00:00 step=any": time.Millisecond,
	} {
		want, local := at.Truncate(precision), "type=datetime-local"+element
		clock := time.Date(0, 1, 1, want.Hour(), want.Minute(), want.Second(), want.Nanosecond(), time.UTC)
		all = append(all,
			trial{field: "Time", value: at, element: local, want: want},
			trial{field: "MaybeTime", value: new(at.In(other)), element: local, want: &want},
			trial{field: "Times", value: []time.Time{at, at.Add(time.Hour)}, element: local, want: []time.Time{want, want.Add(time.Hour)}},
			trial{field: "Time", value: at, element: "type=time" + strings.Replace(element, "1970-01-01T", "", 1), want: clock})
	}
	slices.SortStableFunc(all, func(a, b trial) int { return strings.Compare(a.element, b.element) })
	day := func(year int, month time.Month, day int) time.Time { // its start, also if the clocks skip midnight
		start := time.Date(year, month, day, 0, 0, 0, 0, zone)
		if _, end := start.ZoneBounds(); start.Hour() == 23 {
			return end
		}
		return start
	}
	year, month, date := at.Date()
	return slices.Concat(all, in(anyText, "Time", at), in(anyText, "Time", at.In(other)),
		in(anyChoice, "Time", day(year, month, date), "1970-01-01", at.Format(time.DateOnly)),
		[]trial{
			{field: "Time", value: at, element: "type=date min=1970-01-01", want: day(year, month, date)},
			{field: "Time", value: at, element: "type=month", want: day(year, month, 1)},
			{field: "Time", value: at, element: "type=week", want: day(year, month, date-(int(at.Weekday())+6)%7)},
		})
}

func allTrials(t *testing.T, rounds int) (all []trial) {
	random := rand.New(rand.NewPCG(seedtest.Seed(t), 41))
	var zones []*time.Location
	for _, name := range []string{"Europe/Berlin", "America/New_York", "America/Sao_Paulo", "Australia/Lord_Howe", "Asia/Kathmandu", "America/Havana", "UTC"} {
		zone, err := time.LoadLocation(name)
		if err != nil {
			t.Fatal(err)
		}
		zones = append(zones, zone)
	}
	languages := []string{"de", "en", "", "fr", "de-CH", "en-ZA"}
	for round := range rounds {
		zone := zones[round%len(zones)]
		for _, c := range append(plainTrials(random), timeTrials(random, zone, pick(random, zones...))...) {
			c.language, c.location = languages[round%len(languages)], zone
			all = append(all, c)
		}
	}
	return all
}

// wantUnchanged decodes a request, and reports whether it has the value of the trial.
func (c trial) wantUnchanged(t *testing.T, r request) bool {
	t.Helper()
	var in Sample
	result, err := form.Of(reflect.TypeFor[Sample]()).Decode(r.values(), form.Options{Language: c.language, Location: c.location}, &in)
	got, want := reflect.ValueOf(in).FieldByName(c.field).Interface(), c.want
	if want == nil {
		want = c.value
	}
	if err != nil || len(result.Problems) > 0 || !reflect.DeepEqual(instants(got), instants(want)) {
		t.Errorf("%s = %v in <%s>, in %q and %s, is sent as %s and read as %v, want %v: %v %v",
			c.field, c.value, c.element, c.language, c.location, r, got, want, result.Problems, err)
		return false
	}
	return true
}

// instants returns times in a form that can be compared, and other values as they are.
func instants(value any) any {
	switch v := value.(type) {
	case time.Time:
		return v.UTC().String()
	case []time.Time:
		return fmt.Sprint(instants(v[0]), instants(v[len(v)-1]), len(v))
	case *time.Time:
		if v != nil {
			return instants(*v)
		}
	}
	return value
}

func TestS41_UntouchedValueComesBackTheSame(t *testing.T) {
	failures := 0
	for _, c := range allTrials(t, 42) {
		r := requestOf(t, renderForm(t, Samples, viewserver.Page{Language: c.language}, c.render))
		refusal := r.press("")
		refusal.Language = c.language
		if !c.wantUnchanged(t, r) || !c.wantUnchanged(t, requestOf(t, renderForm(t, Samples, refusal, c.render))) {
			if failures++; failures == 20 {
				t.FailNow()
			}
		}
	}
}

func TestS41_BrowserAcceptsAndSendsUntouchedValues(t *testing.T) {
	p, trials := chromiumtest.Open(t).Visitor(t), allTrials(t, 7)
	var page strings.Builder
	for _, c := range trials {
		page.WriteString(renderForm(t, Samples, viewserver.Page{Language: c.language}, c.render))
	}
	quoted, err := json.Marshal(page.String())
	if err != nil {
		t.Fatal(err)
	}
	var forms []struct {
		Refusal string
		Request request
	}
	p.Eval(`document.body.hidden = true; document.body.innerHTML = `+string(quoted)+`;
		[...document.forms].map(form => ({refusal: form.querySelector(":invalid")?.validationMessage, request: [...new FormData(form)]}))`, &forms)
	if len(forms) != len(trials) {
		t.Fatalf("the page has %d forms, want %d", len(forms), len(trials))
	}
	for i, c := range trials {
		if c.wantUnchanged(t, forms[i].Request); forms[i].Refusal != "" {
			t.Errorf("the browser refuses %s in <%s>: %s", forms[i].Request, c.element, forms[i].Refusal)
		}
	}
}

func TestS41_TimeKeepsItsOffsetUntilTheUserChangesIt(t *testing.T) {
	berlin, err := time.LoadLocation("Europe/Berlin")
	if err != nil {
		t.Fatal(err)
	}
	first := time.Date(2026, 10, 25, 0, 30, 0, 0, time.UTC).In(berlin) // 02:30, before the clocks go back
	c := trial{field: "Time", value: first, element: "type=datetime-local", location: berlin}
	r := requestOf(t, renderForm(t, Samples, viewserver.Page{}, c.render))
	c.wantUnchanged(t, r)

	c.value, c.want = first.Add(time.Hour), first // the template has the second 02:30 by now
	c.wantUnchanged(t, requestOf(t, renderForm(t, Samples, r.press(""), c.render)))

	c.want = time.Date(2026, 10, 25, 9, 0, 0, 0, berlin)
	c.wantUnchanged(t, r.with("Time", "2026-10-25T09:00"))
}

// Only a time that is ambiguous or optional depends on the record.
func TestS41_RecordChangesNoOrdinaryInput(t *testing.T) {
	for _, c := range allTrials(t, 7) {
		if c.field == "MaybeTime" || strings.Contains(c.element, "datetime") && isAmbiguous(c.value) {
			continue
		}
		r := requestOf(t, renderForm(t, Samples, viewserver.Page{Language: c.language}, c.render))
		var inputs [2]Sample
		for i, r := range []request{r, r.with(form.FieldShown)} {
			if _, err := form.Of(reflect.TypeFor[Sample]()).Decode(r.values(), form.Options{Language: c.language, Location: c.location}, &inputs[i]); err != nil {
				t.Fatal(err)
			}
		}
		if !reflect.DeepEqual(inputs[0], inputs[1]) {
			t.Errorf("%s is read as %v, and without the record as %v", r, inputs[0], inputs[1])
		}
	}
}

// isAmbiguous reports whether a time, or one of several, is close to the moment at which clocks go back.
func isAmbiguous(value any) bool {
	if times, ok := value.([]time.Time); ok {
		return isAmbiguous(times[0]) || isAmbiguous(times[1])
	}
	at, _ := value.(time.Time)
	_, before := at.Add(-time.Hour).Zone()
	_, after := at.Add(time.Hour).Zone()
	return before > after
}

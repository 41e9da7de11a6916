package form

import (
	"encoding/json"
	"math"
	"math/big"
	"math/rand/v2"
	"net/netip"
	"net/url"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

func TestS12_FormatWritesWhatAnInputTypeAccepts(t *testing.T) {
	at := time.Date(2027, 1, 2, 9, 5, 0, 0, time.FixedZone("", 3600))
	for _, tc := range []struct {
		value     any
		inputType string
		want      []string
	}{
		{at, "date", []string{"2027-01-02"}},
		{at, "month", []string{"2027-01"}},
		{at, "week", []string{"2026-W53"}},
		{at, "time", []string{"09:05"}},
		{&at, "datetime-local", []string{"2027-01-02T09:05"}},
		{at.Add(1234567890), "datetime-local", []string{"2027-01-02T09:05:01.234"}},
		{at, "text", []string{"2027-01-02 09:05 +01:00"}},
		{at, "hidden", []string{"2027-01-02T09:05:00+01:00"}},
		{1234567.5, "text", []string{"1234567,5"}},
		{1234567.5, "number", []string{"1234567.5"}},
		{[]float32{0.1, 2}, "select", []string{"0.1", "2"}},
		{[]time.Duration{time.Hour, 90 * time.Minute, 1500 * time.Millisecond}, "text", []string{"1h", "1h30m", "1,5s"}},
		{time.March, "select", []string{"3"}},
		{[]any{true, kind("odd")}, "checkbox", []string{"true", "odd"}},
		{nil, "text", nil},
		{time.Time{}, "date", nil},
		{(*int)(nil), "number", nil},
		{actors.File{Key: "k"}, "text", nil},
	} {
		if got := (Element{Type: tc.inputType, Language: "de"}).Format(tc.value); !slices.Equal(got, tc.want) {
			t.Errorf("%v as %s: %q, want %q", tc.value, tc.inputType, got, tc.want)
		}
	}
}

func TestS16_DecodeReadsWhatFormatWrites(t *testing.T) {
	const (
		anyText   = "text textarea hidden select radio"
		anyNumber = anyText + " number range"
	)
	random := rand.New(rand.NewPCG(16, 17))
	zones := []*time.Location{time.UTC, location(t, "Europe/Berlin"), location(t, "America/St_Johns")}
	for range 100 {
		loc := zones[random.IntN(len(zones))]
		instant := time.Unix(random.Int64N(8e9)-4e9, random.Int64N(1e9)).In(loc)
		day := time.Date(1950+random.IntN(200), 1, 1+random.IntN(365), 0, 0, 0, 0, loc)
		daytime := 6*time.Hour + time.Duration(random.IntN(12*3600_000))*time.Millisecond // the clocks change at night
		for _, tc := range []struct {
			value      any
			inputTypes string
		}{
			{int64(random.Uint64()) >> random.IntN(64), anyNumber},
			{random.Uint64(), anyNumber},
			{[]int8{int8(random.Int()), -128}, anyNumber},
			{float64(random.IntN(2e6)-1e6) / 1000, anyNumber},
			{new(float32(random.NormFloat64())), anyNumber},
			{math.Ldexp(random.NormFloat64(), random.IntN(2000)-1000), anyNumber},
			{json.Number("1.250"), anyNumber},
			{level(random.IntN(4)), anyNumber},
			{new(big.Int).Lsh(big.NewInt(random.Int64()), 70), anyNumber},
			{random.IntN(2) == 0, anyText + " checkbox"},
			{[]string{" 1,5\n", string(rune(1 + random.IntN(0xd000)))}, anyText + " checkbox"},
			{netip.AddrFrom4([4]byte{192, 0, 2, byte(random.Int())}), anyText},
			{(*time.Time)(nil), anyText + " date"},
			{time.Duration(int64(random.Uint64()) >> random.IntN(64)), anyText},
			{time.Duration(random.IntN(10_000)) * time.Millisecond, anyNumber},
			{daytime, "time"},
			{instant, anyText},
			{day, "date"},
			{day.AddDate(0, 0, 1-day.Day()), "month"},
			{day.AddDate(0, 0, 1-int(day.Weekday())), "week"},
			{day.Add(daytime), "datetime-local"},
			{time.Date(0, 1, 1, 0, 0, 0, 0, time.UTC).Add(daytime), "time"},
		} {
			for inputType := range strings.FieldsSeq(tc.inputTypes) {
				for _, language := range []string{"", "en", "de", "de-CH"} {
					o := Options{Location: loc, Language: language}
					wantRoundTrip(t, tc.value, inputType, "", o)
					if inputType == "text" {
						wantRoundTrip(t, tc.value, inputType, `number:"local"`, o)
					}
				}
			}
		}
	}
}

func wantRoundTrip(t *testing.T, value any, inputType string, tag reflect.StructTag, o Options) {
	t.Helper()
	shown := Element{Type: inputType, Language: o.Language, Field: &Field{Tag: tag}}.Format(value)
	input := reflect.New(reflect.StructOf([]reflect.StructField{{Name: "N", Type: reflect.TypeOf(value), Tag: tag}}))
	r, err := Of(input.Type().Elem()).Decode(url.Values{"N": shown}, o, input.Interface())
	got := input.Elem().Field(0).Interface()
	same := reflect.DeepEqual(got, value)
	if at, ok := value.(time.Time); ok {
		same = at.Equal(got.(time.Time))
	}
	if !same || err != nil || len(r.Problems) > 0 {
		t.Fatalf("%T %v in a field of the type %s, with %q and %+v, is shown as %q and read as %v: %s %v", value, value, inputType, tag, o, shown, got, listed(r), err)
	}
}

package form

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/big"
	"net/netip"
	"net/url"
	"reflect"
	"runtime"
	"strings"
	"testing"
	"time"
	_ "time/tzdata"
	"unicode"

	"github.com/lockstep-go/lockstep/actors"
)

// typed decodes text into a field "N" of the type T that has a tag. It returns the value as text, or what the visitor reads.
func typed[T any](t *testing.T, text string, tag reflect.StructTag, o Options) string {
	t.Helper()
	input := reflect.New(reflect.StructOf([]reflect.StructField{{Name: "N", Type: reflect.TypeFor[T](), Tag: tag}}))
	r, err := Of(input.Type().Elem()).Decode(url.Values{"N": {text}}, o, input.Interface())
	if err != nil {
		t.Fatalf("%q: %v", text, err)
	}
	if len(r.Problems) > 0 {
		return refusal{r.Problems[0]}.Error()
	}
	value := input.Elem().Field(0).Interface()
	if at, ok := value.(time.Time); ok {
		return at.Format(time.RFC3339Nano)
	}
	return fmt.Sprint(value)
}

// spellings has the texts that lead to each result.
type spellings map[string][]string

func wantResults[T any](t *testing.T, o Options, all spellings) {
	t.Helper()
	for want, inputs := range all {
		for _, text := range inputs {
			if got := typed[T](t, text, "", o); got != want {
				t.Errorf("%q as %v: %s, want %s", text, reflect.TypeFor[T](), got, want)
			}
		}
	}
}

func location(t *testing.T, name string) *time.Location {
	t.Helper()
	loc, err := time.LoadLocation(name)
	if err != nil {
		t.Fatal(err)
	}
	return loc
}

func TestS17_WholeNumbersAsPeopleTypeThem(t *testing.T) {
	wantResults[int64](t, Options{}, spellings{
		"5":                    {"+5", "005", "5.0", "5,00", "5.", "50e-1", ".5E+1", "５", "＋５", "\u00a05\u202f", "\u200e5\u200b", "\ufeff5\r\n"},
		"-5":                   {"−5", "–5", "- 5", "－５", "ー５"},
		"0":                    {"0", "-0", "0.000", "0e999999999999999999999"},
		"1000":                 {"1e3", "1 000", "1\u00a0000", "1\u202f000", "1'000", "1’000", "1.000,00", "1,000.0", "١٬٠٠٠", "1.000e3"},
		"1234567":              {"1.234.567", "1,234,567", "12,34,567", "1 234 567"},
		"1000000000000000000":  {"1e18"},
		"9007199254740993":     {"9007199254740993.0", "9.007199254740993e15"},
		"-9223372036854775808": {"-9223372036854775808"},
		"“N” must be a whole number, such as 12.": {
			"2.5", "1e-1", "1e-999999999999999999999", "9007199254740993.1", "1 2", "12 34", "1,23,4", "123,45,678", "1 000.000.000", "0 001", "1_000",
			"--5", "+", ".", "e3", "1e", "1e+ 3", "5-", "5 kg", "²", "½", "1..000", "1.000.", "1,000,",
		},
		"“N” must be a whole number, such as 1000.":                      {"1.000", "1,000", "-12.345"},
		"“N” is out of range. It must be at most 9223372036854775807.":   {"9223372036854775808", "1e19", "1e20", "1e999999999", "1e99999999999999999999"},
		"“N” is out of range. It must be at least -9223372036854775808.": {"-9223372036854775809", "-1e30"},
		"Please enter a value for “N”.":                                  {"", "\u00a0\u200b"},
	})
	wantResults[int8](t, Options{}, spellings{"127": {"127"}, "-128": {"-128"}, "“N” is out of range. It must be at least -128.": {"-129"}})
	wantResults[uint8](t, Options{}, spellings{
		"255": {"+255"}, "0": {"-0"}, "“N” is out of range. It must be at most 255.": {"256"}, "“N” must not be negative.": {"−1"},
	})
}

func TestS17_DigitsOfEveryScriptAreRead(t *testing.T) {
	count := 0 // each script has ten digits, in ascending order
	for r := range rune(unicode.MaxRune) {
		if unicode.IsDigit(r) {
			wantResults[int](t, Options{}, spellings{fmt.Sprint(count % 10): {string(r)}})
			count++
		}
	}
}

// allocated returns how many bytes f allocates.
func allocated(f func()) uint64 {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	f()
	runtime.ReadMemStats(&after)
	return after.TotalAlloc - before.TotalAlloc
}

func TestS16_HugeExponentAllocatesLittle(t *testing.T) {
	if n := allocated(func() { _, _ = decodeForm[order]("big=1e999999999&price=1e999999999&exact=1e999999999") }); n > 1<<20 {
		t.Errorf("%d bytes", n)
	}
}

func TestS17_FloatsAsPeopleTypeThem(t *testing.T) {
	wantResults[float64](t, Options{}, spellings{
		"0.5":    {".5", ",5", "+0.5", "5e-1", "0,500", "٠٫٥", "０．５"},
		"5":      {"5.", "05"},
		"9.9":    {"09.90", "9,90"},
		"1.234":  {"1.234", "1,2340", "١٫٢٣٤"},
		"1234.5": {"1.234,50", "1,234.50", "1 234,5", "1'234.5", "1234,500", "1 234,500", "1,2345e3"},
		"“N” must be a number, such as 1234.56.":             {"NaN", "Infinity", "1,2,3", "1.2,3", "1,234.5.6", "1.234,5,6", "12,34.5", "€5", "5%", "1. 5", "1٫2٫3"},
		"“N” is out of range. It must be at most 1.7e308.":   {"1e309"},
		"“N” is out of range. It must be at least -1.7e308.": {"-1e309"},

		"“N” can be read in two ways. Write it without a separator for thousands and with a point for decimals, such as 1234.56.": {"1,234"},
	})
	wantResults[float32](t, Options{Language: "de"}, spellings{
		"0.1": {"0,1"}, "“N” is out of range. It must be at most 3,4e38.": {"1e39"}, "“N” must be a number, such as 1234,56.": {"x"},
	})
	wantResults[json.Number](t, Options{}, spellings{"1234.50": {"1.234,50", "+01234.50"}, "-0.10E+400": {"-0.10E+400"}, "0.5": {".5"}})
}

func TestS17_TagAndLanguageDecideWhatAMarkBeforeThreeDigitsMeans(t *testing.T) {
	const refused = "?"
	for _, tc := range []struct {
		tag       reflect.StructTag
		languages string
		want      [4]string // 1.234 and 1,234 as floats; 1.000 and 1,000 as whole numbers
	}{
		{``, " und xx en-ZA", [4]string{"1.234", refused, refused, refused}},
		{``, "en en-US de-CH es-MX es-419 zh-Hant-TW", [4]string{"1.234", "1234", refused, "1000"}},
		{``, "de DE-at pt_BR es sr-Latn-RS ar-Arab-MA", [4]string{"1.234", "1.234", refused, refused}},
		{`number:"local"`, " xx", [4]string{"1.234", refused, refused, refused}},
		{`number:"local"`, "en", [4]string{"1.234", "1234", "1", "1000"}},
		{`number:"local"`, "de", [4]string{"1234", "1.234", "1000", "1"}},
		{`number:"point"`, " en de", [4]string{"1.234", "1234", "1", "1000"}},
	} {
		for language := range strings.SplitSeq(tc.languages, " ") {
			o := Options{Language: language}
			got := [4]string{
				typed[float64](t, "1.234", tc.tag, o), typed[float64](t, "1,234", tc.tag, o), typed[int](t, "1.000", tc.tag, o), typed[int](t, "1,000", tc.tag, o),
			}
			for i, text := range got {
				if strings.Contains(text, "such as") {
					got[i] = refused
				}
			}
			if got != tc.want {
				t.Errorf("tag %q, language %q: %q, want %q", tc.tag, language, got, tc.want)
			}
		}
	}
}

func TestS17_BoolsAndPointersAsPeopleTypeThem(t *testing.T) {
	wantResults[bool](t, Options{}, spellings{
		"true": {"on", "yes", "True", " YES\u00a0", "1", "１"}, "false": {"no", "Off", "FALSE", "0"}, "“N” must be yes or no.": {"maybe", "2"},
	})
	blank := spellings{"<nil>": {"", "  ", "\u00a0\t\r\n"}}
	wantResults[*int](t, Options{}, blank)
	wantResults[*string](t, Options{}, blank)
	wantResults[*time.Time](t, Options{}, blank)
	wantResults[*netip.Addr](t, Options{}, blank)
	wantResults[string](t, Options{}, spellings{" １２ ": {" １２ "}, "#00ff7f": {"#00ff7f"}})
}

func TestS16_DatesAndTimesOfEachInputTypeAndAsPeopleTypeThem(t *testing.T) {
	wantResults[time.Time](t, Options{Location: location(t, "Europe/Berlin")}, spellings{
		"2026-03-04T00:00:00+01:00":    {"2026-03-04", "02026-03-04", "2026-3-4", "4.3.2026", "04. 03. 2026", "2026/03/04", "2026. 03. 04.", "２０２６－０３－０４"},
		"2026-03-04T09:05:00+01:00":    {"2026-03-04T09:05", "2026-03-04 09:05", "2026-03-04t9:05:00", "4.3.2026, 9:05", "2026-03-04\u00a09:05\u202fAM"},
		"2026-03-04T21:05:07.12+01:00": {"2026-03-04T21:05:07.120", "2026-03-04T21:05:07,1200000009", "2026-03-04 9:05:07.12 p.m."},
		"2026-03-04T00:30:00+01:00":    {"2026-03-04 12:30am"},
		"2026-03-04T12:30:00+01:00":    {"2026-03-04 12:30pm"},
		"2026-03-04T09:05:00Z":         {"2026-03-04T09:05Z", "2026-03-04 09:05 UTC", "2026-03-04 09:05:00+00"},
		"2026-03-04T09:05:00-03:30":    {"2026-03-04T09:05:00-03:30", "2026-03-04 09:05 −0330"},
		"2026-03-01T00:00:00+01:00":    {"2026-03", "2026-3"},
		"2025-12-29T00:00:00+01:00":    {"2026-W01"},
		"2026-12-28T00:00:00+01:00":    {"2026-W53"},
		"0000-01-01T09:05:00Z":         {"09:05", "9:05"},
		"0000-01-01T23:59:59.999Z":     {"23:59:59.999"},
		"“N” must be a date or a time, such as 2026-03-24.": {
			"03/04/2026", "03-04-2026", "4.3.26", "26-03-04", "2026-02-29", "31.4.2026", "2026-13", "2026-00-01", "2026", "20260304",
		},
		"“N” must be a date or a time, such as 2026-03-24 09:05.": {
			"2026-03-04 24:00", "2026-03-04 9:60", "2026-03-04 9", "2026-03-04 13:00 pm", "2026-03-04 09:05 CET", "2026-03-04T09:05:00+24:00",
		},
		"“N” must be a date or a time, such as 2026-W13.":     {"2025-W53", "2026-W00"},
		"“N” is out of range. It must be at most 9999-12-31.": {"12026-03-04", "275760-09", "99999999999999999999-01-01"},
	})
}

func TestS17_TimesAroundAChangeOfTheClocks(t *testing.T) {
	const skipped = "“N” is a time that does not exist, because the clocks go forward. Enter another one, such as "
	for zone, all := range map[string]spellings{
		"Europe/Berlin": {
			skipped + "2026-03-29 03:00.": {"2026-03-29T02:00", "2026-03-29T02:59"},
			"2026-03-29T03:00:00+02:00":   {"2026-03-29T03:00"},
			"2026-10-25T02:30:00+01:00":   {"2026-10-25T02:30"},
			"2026-10-25T02:30:00+02:00":   {"2026-10-25 02:30 +02:00"},
		},
		"America/New_York":  {skipped + "2026-03-08 03:00.": {"2026-03-08T02:30"}},
		"America/Sao_Paulo": {"2018-11-04T01:00:00-02:00": {"2018-11-04"}}, // this day has no midnight
		"Pacific/Apia":      {skipped + "2011-12-31 00:00.": {"2011-12-30"}},
	} {
		wantResults[time.Time](t, Options{Location: location(t, zone)}, all)
	}
}

func TestS17_DurationsNeedAUnit(t *testing.T) {
	wantResults[time.Duration](t, Options{}, spellings{
		"30s":     {"30s", "30 s", "30 Seconds", "+３０s", "30000000000", "00:00:30"},
		"1h30m0s": {"1h30m", "1h 30min", "1.5h", "1,5 H", "90m", "01:30"},
		"-1ms":    {"−1ms", "-1000000", "-1000µs"},
		"0s":      {"0", "0s"},
		"“N” must be a duration with a unit, such as 1h30m.":  {"30", "-30", "999999", "1.5", "1h30", "1 30m", "1:30", "25:00", "2d", "1M", "h", "-", "1h-5m", "1,500s"},
		"“N” is out of range. It must be at most 2562047h.":   {"2562048h"},
		"“N” is out of range. It must be at least -2562047h.": {"-2562048h"},
	})
}

// level is a number in JSON.
type level int

func (l *level) UnmarshalJSON(document []byte) error {
	if err := json.Unmarshal(document, (*int)(l)); err != nil {
		return err
	}
	if *l > 3 {
		return actors.Reject("level", "The highest level is 3.")
	}
	return nil
}

// echo refuses each text, or panics. Its message is the text, unless that is "no".
type echo struct{}

func (*echo) UnmarshalText(text []byte) error {
	if string(text) == "panic" {
		panic("echo")
	}
	if string(text) == "no" {
		return errors.New("echo: no")
	}
	return actors.Reject("echo", string(text))
}

func TestS17_TypesThatDecodeThemselvesReportTheirErrorAtTheField(t *testing.T) {
	wantResults[netip.Addr](t, Options{}, spellings{
		"192.0.2.1": {"192.0.2.1", " 192.0.2.1\u00a0"}, "“N” is not valid.": {"x"},
	})
	wantResults[*big.Int](t, Options{}, spellings{"123456789012345678901234567890": {"123456789012345678901234567890"}})
	wantResults[level](t, Options{}, spellings{"2": {"2", "2 "}, "“N” is not valid: The highest level is 3.": {"4"}, "Please enter a value for “N”.": {""}})
	wantResults[echo](t, Options{}, spellings{
		"“N” is not valid: {label}\ufffd":                     {"{label}\x1b"},
		"“N” is not valid: " + strings.Repeat("é", 198) + "…": {strings.Repeat("é", 5000)},
	})
	if raw, err := decodeForm[json.RawMessage]("value=+<5>"); string(raw) != `" <5>"` || err != nil {
		t.Errorf("UnmarshalJSON got %s, %v", raw, err)
	}
	if _, err := decodeForm[echo]("value=panic"); !isA[*actors.Panicked](err) {
		t.Errorf("a panic: %v", err)
	}
}

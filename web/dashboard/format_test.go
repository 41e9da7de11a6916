package dashboard

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestNumbersAndTimesAreReadable(t *testing.T) {
	v := view{Now: time.Date(2026, 12, 17, 14, 2, 13, 0, time.UTC)}
	for want, got := range map[string]string{
		"9,007,199,254,740,993": number(int64(1<<53 + 1)), "-100": number(-100), "-1,000": number(-1000), "10,000+": capped(10_000), "": count(0),
		"0.4 ms": duration(400 * time.Microsecond), "2 min 10 s": duration(130 * time.Second), "26 h": duration(26*time.Hour + time.Minute),
		"0 s": duration(-1), "1.4 KB": byteSize(1400), "<0.1": decimal(0.01),
		"14:02:13": v.clock(v.Now.In(time.FixedZone("", 3600))), "16 Dec, 14:02": v.clock(v.Now.AddDate(0, 0, -1)),
	} {
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestFilterIsParsedOrExplained(t *testing.T) {
	syntax := filterSyntax{"type", "error", "since"}
	got, err := syntax.parse(filterText("type", "a:b", "error", `owner "lost"`, "since", "2d"))
	if want := (filter{"type": "a:b", "error": `owner "lost"`, "since": "2d"}); err != nil || !maps.Equal(got, want) {
		t.Errorf("got %v, %v, want %v", got, err, want)
	}
	for text, want := range map[string]string{
		"order": "allowed words are type: error: since:", "text:x": `"text:x"`, "type:": "needs a value", `error:"open`: "needs a value",
		"type:a type:b": "only once", "since:soon": "like 30m", "since:-1h": "like 30m", strings.Repeat("x", 401): "401 bytes, the limit is 400",
	} {
		if _, err := syntax.parse(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: error %v, want %q", text, err, want)
		}
	}
	if got := syntax.complete("type:a since:1h", []string{"type:b", "error:x", "error:x"}); !slices.Equal(got, []string{"type:a since:1h error:x"}) {
		t.Errorf("suggestions %q", got)
	}
}

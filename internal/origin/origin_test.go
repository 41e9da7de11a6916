package origin_test

import (
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/origin"
)

func TestParseAcceptsUsualSpellings(t *testing.T) {
	for text, want := range map[string]origin.Origin{
		"https://shop.example":     {Scheme: "https", Host: "shop.example"},
		" HTTPS://Shop.Example/ ":  {Scheme: "https", Host: "shop.example"},
		"https://shop.example:443": {Scheme: "https", Host: "shop.example"},
		"http://shop.example:80":   {Scheme: "http", Host: "shop.example"},
		"http://shop.example:443":  {Scheme: "http", Host: "shop.example:443"},
		"shop.example":             {Host: "shop.example"},
		"shop.example:8080":        {Host: "shop.example:8080"},
		"http://[::1]:8080":        {Scheme: "http", Host: "[::1]:8080"},
	} {
		if got, err := origin.Parse(text); err != nil || got != want {
			t.Errorf("Parse(%q) = %+v, %v; want %+v", text, got, err, want)
		}
	}
	for _, bad := range []string{
		"", "https://", "null://", "*", "https://*.example", "https://shop.example/path", "https://shop.example?q", "ftp://shop.example",
		"https://u@shop.example",
	} {
		if got, err := origin.Parse(bad); err == nil {
			t.Errorf("Parse(%q) = %+v, want an error", bad, got)
		}
	}
}

func TestParseSetReportsEveryMistakeWithItsSetting(t *testing.T) {
	set, err := origin.ParseSet("Config.Origins", []string{"https://fine.example", "ftp://a.example", "b.example/x"})
	if err == nil || strings.Count(err.Error(), "Config.Origins: ") != 2 || !strings.Contains(err.Error(), "b.example/x") {
		t.Errorf("error: %v", err)
	}
	if !set.Has(origin.Origin{Scheme: "https", Host: "fine.example"}) || len(set) != 1 {
		t.Errorf("set: %v", set)
	}
}

func TestR38_ListedOriginDecidesAboutTheScheme(t *testing.T) {
	for _, tc := range []struct {
		listed, origin, host string
		want                 bool
	}{
		{"", "https://shop.example", "shop.example", true},
		{"", "http://shop.example", "shop.example", true},
		{"", "http://localhost:8080", "localhost:8080", true},
		{"", "https://shop.example", "Shop.Example:443", true},
		{"", "https://evil.example", "shop.example", false},
		{"", "https://shop.example:8443", "shop.example", false},
		{"", "shop.example", "shop.example", false},

		{"https://shop.example", "https://shop.example", "shop.example", true},
		{"https://shop.example", "http://shop.example", "shop.example", false},
		{"https://shop.example", "http://shop.example", "shop.example:80", false},
		{"https://shop.example", "http://shop.example:8080", "shop.example:8080", true},
		{"https://shop.example", "https://shop.example", "10.0.0.1:8080", true},
		{"https://shop.example", "http://localhost:8080", "localhost:8080", true},
		{"https://shop.example", "https://evil.example", "shop.example", false},
		{"shop.example", "http://shop.example", "shop.example", true},
		{"https://shop.example http://shop.example", "http://shop.example", "shop.example", true},
	} {
		set, err := origin.ParseSet("Origins", strings.Fields(tc.listed))
		if err != nil {
			t.Fatal(err)
		}
		o, err := origin.Parse(tc.origin)
		if err != nil {
			t.Fatal(err)
		}
		if got := set.Allows(o, tc.host); got != tc.want {
			t.Errorf("with %q listed, a page of %s may send to %s: %v, want %v", tc.listed, tc.origin, tc.host, got, tc.want)
		}
	}
}

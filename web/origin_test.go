package web

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/lockstep-go/lockstep/internal/origin"
)

func TestR38_FormsOfOtherWebsitesAreRefused(t *testing.T) {
	for _, tc := range []struct {
		name                    string
		host, origin, site, typ string
		listed                  []string
		want                    bool
	}{
		{name: "own host", host: "shop.example", origin: "https://shop.example", want: true},
		{name: "own host with a port", host: "localhost:8080", origin: "http://localhost:8080", want: true},
		{name: "own host, default port spelled out", host: "shop.example:443", origin: "https://shop.example", want: true},
		{name: "upper case", host: "Shop.Example", origin: "https://SHOP.example", want: true},
		{name: "another site", host: "shop.example", origin: "https://evil.example"},
		{name: "another site with the same suffix", host: "shop.example", origin: "https://evilshop.example"},
		{name: "another port", host: "shop.example", origin: "https://shop.example:8443"},
		{name: "no origin", host: "shop.example"},
		{name: "no origin, though same site", host: "shop.example", site: "same-origin"},
		{name: "null", host: "shop.example", origin: "null"},
		{name: "null under a strict referrer policy", host: "shop.example", origin: "null", site: "same-origin", want: true},
		{name: "null from another site", host: "shop.example", origin: "null", site: "cross-site"},
		{name: "no scheme", host: "shop.example", origin: "shop.example"},
		{name: "own host, but the browser reports another site", host: "shop.example", origin: "https://shop.example", site: "cross-site"},
		{name: "a subdomain", host: "shop.example", origin: "https://user.shop.example", site: "same-site"},
		{name: "Host rewritten, and the browser reports the same origin", host: "10.0.0.1:8080", origin: "https://shop.example", site: "same-origin", want: true},
		{name: "Host rewritten", host: "10.0.0.1:8080", origin: "https://shop.example"},
		{name: "Host rewritten, listed", host: "10.0.0.1", origin: "https://shop.example", listed: []string{"https://shop.example"}, want: true},
		{name: "listed with a slash", host: "up", origin: "https://shop.example", listed: []string{"https://shop.example/"}, want: true},
		{name: "listed in upper case", host: "up", origin: "https://shop.example", listed: []string{"HTTPS://Shop.Example"}, want: true},
		{name: "listed with its port", host: "up", origin: "https://shop.example", listed: []string{"https://shop.example:443"}, want: true},
		{name: "listed as a host", host: "up", origin: "http://shop.example", listed: []string{"shop.example"}, want: true},
		{name: "listed with another scheme", host: "up", origin: "http://shop.example", listed: []string{"https://shop.example"}},
		{name: "http page while https is listed", host: "shop.example", origin: "http://shop.example", listed: []string{"https://shop.example"}},
		{name: "http page that sends to https", host: "shop.example", origin: "http://shop.example", site: "cross-site"},
		{name: "localhost beside a listed origin", host: "localhost:8080", origin: "http://localhost:8080", listed: []string{"https://shop.example"}, want: true},
		{name: "another one listed", host: "up", origin: "https://evil.example", listed: []string{"https://shop.example"}},
		{name: "listed site", host: "up", origin: "https://shop.example", site: "cross-site", listed: []string{"https://shop.example"}, want: true},
		{name: "a program's document", host: "shop.example", typ: "application/json; charset=utf-8", want: true},
		{name: "a document of another site", host: "shop.example", typ: "application/json", origin: "https://evil.example"},
		{name: "a document from a browser without origin", host: "shop.example", typ: "application/json", site: "cross-site"},
		{name: "a form that claims to be text", host: "shop.example", typ: "text/plain"},
	} {
		set, err := origin.ParseSet("Origins", tc.listed)
		if err != nil {
			t.Fatalf("%s: %v", tc.name, err)
		}
		r := httptest.NewRequest(http.MethodPost, "/x", nil)
		r.Host = tc.host
		r.Header.Set("X-Forwarded-Host", "evil.example")
		for k, v := range map[string]string{"Origin": tc.origin, "Sec-Fetch-Site": tc.site, "Content-Type": tc.typ} {
			if v != "" {
				r.Header.Set(k, v)
			}
		}
		if got := fromOwnPage(set, r); got != tc.want {
			t.Errorf("%s: fromOwnPage = %v, want %v", tc.name, got, tc.want)
		}
		if tc.origin != "" {
			r.Header.Add("Origin", tc.origin)
			if fromOwnPage(set, r) {
				t.Errorf("%s: a request with two Origin headers is accepted", tc.name)
			}
		}
	}
}

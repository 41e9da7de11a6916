package main

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"testing"
)

func TestClientAddressIsFoundBehindProxies(t *testing.T) {
	for _, c := range []struct{ setting, value, peer, header, content, address string }{
		{"", "", "203.0.113.7:1", "X-Forwarded-For", "192.0.2.1", "203.0.113.7"},
		{"", "", "203.0.113.7:1", "Fly-Client-IP", "192.0.2.1", "203.0.113.7"},
		{"", "", "10.0.0.1:1", "X-Forwarded-For", "192.0.2.1, 203.0.113.7", "203.0.113.7"},
		{"", "", "127.0.0.1:1", "Other", "", ""},
		{"TRUSTED_PROXIES", "198.51.100.0/24, 192.0.2.9", "10.0.0.1:1", "X-Forwarded-For", "192.0.2.1, 203.0.113.7, 198.51.100.3", "203.0.113.7"},
		{"FLY_APP_NAME", "app", "172.16.0.1:1", "Fly-Client-IP", "203.0.113.7", "203.0.113.7"},
		{"FLY_APP_NAME", "app", "[fdaa::3]:1", "X-Forwarded-For", "203.0.113.7", "203.0.113.7"}, // from the private network, without Fly's proxy
		{"CLIENT_IP_HEADER", "CF-Connecting-IP", "198.51.100.3:1", "CF-Connecting-IP", "2001:db8::1:2", "2001:db8::/64"},
	} {
		cfg, err := loadConfig(production(t, map[string]string{c.setting: c.value}))
		must(t, err)
		r := httptest.NewRequest(http.MethodGet, "/", nil)
		r.RemoteAddr = c.peer
		r.Header.Set(c.header, c.content)
		want(t, c.setting+" "+c.header+": "+c.content, cfg.clientAddress(r), c.address)
	}
}

const cdnNetworks = "198.51.100.0/24 2001:db8:cd::/48"

// throughFly returns the headers that Fly.io passes on from a peer that has sent an X-Forwarded-For, or "". Fly.io appends the peer's
// address and the application's own: https://fly.io/docs/networking/request-headers/
func throughFly(peer, sent string) http.Header {
	forwarded := peer + ", 192.0.2.200"
	if sent != "" {
		forwarded = sent + ", " + forwarded
	}
	return http.Header{"Fly-Client-Ip": {peer}, "X-Forwarded-For": {forwarded}}
}

func TestClientAddressIsFoundOnFly(t *testing.T) {
	for _, c := range []struct{ name, trusted, peer, sent, address string }{
		{"no CDN", "", "203.0.113.7", "", "203.0.113.7"},
		{"no CDN, and a header of the visitor", "", "203.0.113.7", "192.0.2.1", "203.0.113.7"},
		{"CDN", cdnNetworks, "198.51.100.3", "203.0.113.7", "203.0.113.7"},
		{"CDN with IPv6", cdnNetworks, "2001:db8:cd::3", "2001:db8:7::1:2", "2001:db8:7::/64"},
		{"two servers of the CDN", cdnNetworks, "198.51.100.3", "203.0.113.7, 198.51.100.4", "203.0.113.7"},
		{"CDN, and a header of the visitor", cdnNetworks, "198.51.100.3", "192.0.2.1,203.0.113.7", "203.0.113.7"},
		{"past the CDN", cdnNetworks, "203.0.113.7", "", "203.0.113.7"},
		{"past the CDN, with a header that names it", cdnNetworks, "203.0.113.7", "192.0.2.1, 198.51.100.3", "203.0.113.7"},
		{"the application's address is listed too", cdnNetworks + " 192.0.2.200", "198.51.100.3", "203.0.113.7", "203.0.113.7"},
	} {
		cfg, err := loadConfig(production(t, map[string]string{"FLY_APP_NAME": "app", "TRUSTED_PROXIES": c.trusted}))
		must(t, err)
		r := httptest.NewRequest(http.MethodGet, "/", nil)
		r.RemoteAddr = "172.16.0.1:1"
		r.Header = throughFly(c.peer, c.sent)
		want(t, c.name, cfg.clientAddress(r), c.address)
	}
}

func TestVisitorsOfACDNBeforeFlyHaveTheirOwnLimits(t *testing.T) {
	cfg, err := loadConfig(production(t, map[string]string{"FLY_APP_NAME": "app", "TRUSTED_PROXIES": cdnNetworks}))
	must(t, err)
	s := openSite(t)
	s.config.clientAddress = func(r *http.Request) string {
		r = r.Clone(r.Context())
		r.RemoteAddr = "172.16.0.1:1" // the visitors of a test connect through memory
		return cfg.clientAddress(r)
	}
	register := func(name, forwarded string) int {
		browser := s.Visitor()
		browser.Header = throughFly("198.51.100.3", forwarded)
		return s.post(browser, "/register", `{"email": "`+name+`@example.com"}`)
	}
	for i := range 30 {
		want(t, "registration", register(fmt.Sprint("eve", i), fmt.Sprintf("192.0.2.%d,203.0.113.1", i)), http.StatusOK)
	}
	want(t, "the same visitor's 31st", register("eve", "192.0.2.99,203.0.113.1"), http.StatusTooManyRequests)
	want(t, "another visitor's first", register("ada", "203.0.113.2"), http.StatusOK)
}

package site

import (
	"fmt"
	"net/http"
	"testing"

	"example.com/myapp/internal/sitetest"
)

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

func TestVisitorsOfACDNBeforeFlyHaveTheirOwnLimits(t *testing.T) {
	cfg, err := loadConfig(production(t, map[string]string{"FLY_APP_NAME": "app", "TRUSTED_PROXIES": cdnNetworks}))
	sitetest.Must(t, err)
	s := openSite(t)
	s.config.clientAddress = func(r *http.Request) string {
		r = r.Clone(r.Context())
		r.RemoteAddr = "172.16.0.1:1" // the visitors of a test connect through memory
		return cfg.clientAddress(r)
	}
	register := func(name, forwarded string) int {
		browser := s.Visitor()
		browser.Header = throughFly("198.51.100.3", forwarded)
		return s.Post(browser, "/register", `{"email": "`+name+`@example.com"}`)
	}
	for i := range 30 {
		sitetest.Want(t, "registration", register(fmt.Sprint("eve", i), fmt.Sprintf("192.0.2.%d,203.0.113.1", i)), http.StatusOK)
	}
	sitetest.Want(t, "the same visitor's 31st", register("eve", "192.0.2.99,203.0.113.1"), http.StatusTooManyRequests)
	sitetest.Want(t, "another visitor's first", register("ada", "203.0.113.2"), http.StatusOK)
}

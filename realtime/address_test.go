package realtime_test

import (
	"net/http"
	"net/netip"
	"testing"

	"github.com/lockstep-go/lockstep/realtime"
)

func forwardedRequest(remote string, forwarded ...string) *http.Request {
	return &http.Request{RemoteAddr: remote, Header: http.Header{"X-Forwarded-For": forwarded}}
}

func TestClientAddressSkipsAllPrivateProxies(t *testing.T) {
	for _, c := range []struct {
		name    string
		request *http.Request
		want    string
	}{
		{"two proxies", forwardedRequest("127.0.0.1:1", "198.51.100.1, 10.0.0.7"), "198.51.100.1"},
		{"two headers", forwardedRequest("127.0.0.1:1", "198.51.100.1", "10.0.0.7"), "198.51.100.1"},
		{"shared address space", forwardedRequest("100.64.3.4:1", "198.51.100.1, 100.127.0.1"), "198.51.100.1"},
		{"shared address space without the header", forwardedRequest("100.64.3.4:1"), ""},
		{"just outside of the shared address space", forwardedRequest("100.128.0.1:1", "198.51.100.1"), "100.128.0.1"},
		{"link-local and unique local proxies", forwardedRequest("[fe80::1%eth0]:1", "2001:db8::1, fd00::7"), "2001:db8::/64"},
		{"entries with ports", forwardedRequest("10.0.0.2:1", "[2001:db8::1]:50123, 10.0.0.7:443"), "2001:db8::/64"},
		{"a forged address", forwardedRequest("10.0.0.2:1", "203.0.113.9, 198.51.100.1, 10.0.0.7"), "198.51.100.1"},
		{"a forged proxy", forwardedRequest("10.0.0.2:1", "203.0.113.9, 10.0.0.9, 198.51.100.1, 10.0.0.7"), "198.51.100.1"},
		{"forged text", forwardedRequest("10.0.0.2:1", "nobody,,", "198.51.100.1, 10.0.0.7"), "198.51.100.1"},
		{"a visitor in the private network", forwardedRequest("10.0.0.2:1", "192.168.1.5, 10.0.0.7"), "192.168.1.5"},
		{"forged text from the private network", forwardedRequest("10.0.0.2:1", "nobody, 192.168.1.5"), "192.168.1.5"},
	} {
		if got := realtime.ClientAddress(c.request); got != c.want {
			t.Errorf("%s: %q, want %q", c.name, got, c.want)
		}
	}
}

func TestAddressBehindTrustsOnlyTheListedProxies(t *testing.T) {
	address := realtime.AddressBehind(netip.MustParsePrefix("10.0.0.0/24"), netip.MustParsePrefix("192.0.2.0/24"))
	for _, c := range []struct {
		name    string
		request *http.Request
		want    string
	}{
		{"a public proxy", forwardedRequest("10.0.0.2:1", "203.0.113.9, 198.51.100.1, 192.0.2.80"), "198.51.100.1"},
		{"a private visitor who forges an address", forwardedRequest("10.0.0.2:1", "203.0.113.9, 192.168.1.5"), "192.168.1.5"},
		{"a private visitor without a proxy", forwardedRequest("100.64.3.4:1", "203.0.113.9"), "100.64.3.4"},
		{"a proxy without the header", forwardedRequest("192.0.2.80:1"), ""},
	} {
		if got := address(c.request); got != c.want {
			t.Errorf("%s: %q, want %q", c.name, got, c.want)
		}
	}
	if got := realtime.AddressBehind()(forwardedRequest("10.0.0.2:1", "203.0.113.9")); got != "10.0.0.2" {
		t.Errorf("without proxies: %q, want the address of the connection", got)
	}
}

func TestClientAddress(t *testing.T) {
	for _, c := range []struct {
		remote    string
		forwarded []string
		want      string
	}{
		{"203.0.113.7:1234", nil, "203.0.113.7"},
		{"203.0.113.7:1234", []string{"198.51.100.1"}, "203.0.113.7"}, // a visitor can send this header
		{"10.0.0.2:1234", []string{"198.51.100.1"}, "198.51.100.1"},
		{"127.0.0.1:1234", []string{"6.6.6.6, 198.51.100.1"}, "198.51.100.1"}, // the proxy appends what it saw
		{"127.0.0.1:1234", []string{"6.6.6.6", "198.51.100.1"}, "198.51.100.1"},
		{"[::1]:1234", []string{"2001:db8:1:2:3:4:5:6"}, "2001:db8:1:2::/64"},
		{"[2001:db8:1:2:3:4:5:6]:1234", nil, "2001:db8:1:2::/64"},
		{"[2001:db8:1:2::ffff]:1234", nil, "2001:db8:1:2::/64"},
		{"[::ffff:203.0.113.7]:1234", nil, "203.0.113.7"},
		{"[::ffff:10.0.0.2]:1234", []string{"::ffff:198.51.100.1"}, "198.51.100.1"},
		{"10.0.0.2:1234", nil, ""},
		{"10.0.0.2:1234", []string{"unknown"}, ""},
		{"10.0.0.2:1234", []string{""}, ""},
		{"@", nil, ""}, // a Unix socket
	} {
		r := &http.Request{RemoteAddr: c.remote, Header: http.Header{"X-Forwarded-For": c.forwarded}}
		if got := realtime.ClientAddress(r); got != c.want {
			t.Errorf("from %s, X-Forwarded-For %q: %q, want %q", c.remote, c.forwarded, got, c.want)
		}
	}
}

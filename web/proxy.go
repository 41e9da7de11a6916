package web

import (
	"fmt"
	"net/http"
	"net/netip"
	"strings"

	"github.com/lockstep-go/lockstep/realtime"
)

// privateNetworks have the proxies that need no setting, such as nginx on this machine or the load balancer of a cluster.
const privateNetworks = "127.0.0.0/8 10.0.0.0/8 172.16.0.0/12 192.168.0.0/16 100.64.0.0/10 169.254.0.0/16 ::1/128 fc00::/7 fe80::/10"

// ClientAddress returns a function for Config.Address, which finds a visitor's network address behind the proxies that the environment
// describes. Otherwise all visitors of a CDN would share the limits of one address. Pass os.Getenv, or a test's replacement.
//
//   - TRUSTED_PROXIES lists the public addresses and networks of proxies that append to X-Forwarded-For, separated by spaces or commas.
//     Private networks are always trusted, so without any variable the function is like realtime.ClientAddress.
//   - FLY_APP_NAME, which Fly.io sets, makes it trust the proxy of that platform too.
//   - CLIENT_IP_HEADER names a header that has the visitor's address, and replaces the other two. Set it only if no request can bypass
//     the proxy that overwrites this header.
//
// The function returns "" if a proxy hides the address, and the /64 network for IPv6.
func ClientAddress(getenv func(string) string) (func(*http.Request) string, error) {
	if header := getenv("CLIENT_IP_HEADER"); header != "" {
		return addressInHeader(header), nil
	}
	trusted := strings.ReplaceAll(getenv("TRUSTED_PROXIES"), ",", " ")
	var proxies []netip.Prefix
	for text := range strings.FieldsSeq(privateNetworks + " " + trusted) {
		network, err := parseNetwork(text)
		if err != nil {
			return nil, fmt.Errorf("TRUSTED_PROXIES contains %q, which is not an address or a network like 203.0.113.0/24", text)
		}
		proxies = append(proxies, network)
	}
	find := realtime.AddressBehind(proxies...)
	if getenv("FLY_APP_NAME") != "" {
		return func(r *http.Request) string { return find(beforeFly(r)) }, nil
	}
	return find, nil
}

// beforeFly returns a request with the addresses that the proxy of Fly.io has seen. That proxy names its peer in Fly-Client-IP, and ends
// X-Forwarded-For with the application's own public address.
func beforeFly(r *http.Request) *http.Request {
	peer := r.Header.Get("Fly-Client-IP")
	if peer == "" {
		return r
	}
	forwarded := strings.Split(strings.Join(r.Header.Values("X-Forwarded-For"), ","), ",")
	return &http.Request{RemoteAddr: peer, Header: http.Header{"X-Forwarded-For": forwarded[:len(forwarded)-1]}}
}

func parseNetwork(text string) (netip.Prefix, error) {
	if addr, err := netip.ParseAddr(text); err == nil {
		return addr.Prefix(addr.BitLen())
	}
	return netip.ParsePrefix(text)
}

// addressInHeader returns a function that trusts a header, which the proxy must set in every request.
func addressInHeader(name string) func(*http.Request) string {
	return func(r *http.Request) string {
		addr, err := netip.ParseAddr(r.Header.Get(name))
		if err != nil {
			return realtime.ClientAddress(r)
		}
		addr = addr.Unmap()
		if addr.Is6() {
			return netip.PrefixFrom(addr, 64).Masked().String() // one visitor has all addresses of such a network
		}
		return addr.String()
	}
}

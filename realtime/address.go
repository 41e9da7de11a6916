package realtime

import (
	"net/http"
	"net/netip"
	"slices"
	"strings"
)

// ClientAddress returns the network address of a visitor. It takes every address that is not public for a proxy of the application:
// loopback, private and link-local addresses, and 100.64.0.0/10. It reads X-Forwarded-For from its end for as long as the sender of an
// entry is such a proxy, so a visitor with a public address cannot choose another one.
//
// It returns "" if a proxy sent no such header, because all visitors would have the same address. For IPv6 it returns the /64 network,
// since a visitor has all addresses in it.
//
// Use AddressBehind if a proxy has a public address, as those of a CDN do, or if visitors with private addresses cannot be trusted.
func ClientAddress(r *http.Request) string { return visitorAddress(r, isInternal) }

// AddressBehind returns a function for web.Config.Address. It is like ClientAddress, but only addresses in these networks are proxies.
// Without any, X-Forwarded-For is ignored.
func AddressBehind(proxies ...netip.Prefix) func(*http.Request) string {
	proxies = slices.Clone(proxies)
	isProxy := func(addr netip.Addr) bool {
		return slices.ContainsFunc(proxies, func(network netip.Prefix) bool { return network.Contains(addr) })
	}
	return func(r *http.Request) string { return visitorAddress(r, isProxy) }
}

// sharedAddressSpace is the network of RFC 6598. Clusters and overlay networks use it like a private one.
var sharedAddressSpace = netip.MustParsePrefix("100.64.0.0/10")

func isInternal(addr netip.Addr) bool {
	return addr.IsPrivate() || addr.IsLoopback() || addr.IsLinkLocalUnicast() || sharedAddressSpace.Contains(addr)
}

func visitorAddress(r *http.Request, isProxy func(netip.Addr) bool) string {
	addr := parseAddress(r.RemoteAddr)
	if isProxy(addr) {
		addr = forwardedFor(r, isProxy)
	}
	switch {
	case !addr.IsValid():
		return ""
	case addr.Is6():
		return netip.PrefixFrom(addr, 64).Masked().String()
	}
	return addr.String()
}

// forwardedFor returns the last entry of X-Forwarded-For that is not a proxy. Each proxy appends the address that it saw, so the visitor
// may have written all entries before that one. If there is no such entry, it returns the earliest proxy, or the zero address.
func forwardedFor(r *http.Request, isProxy func(netip.Addr) bool) (found netip.Addr) {
	for rest := strings.Join(r.Header.Values("X-Forwarded-For"), ","); rest != ""; {
		comma := strings.LastIndexByte(rest, ',')
		addr := parseAddress(strings.TrimSpace(rest[comma+1:]))
		if !addr.IsValid() {
			break
		}
		if !isProxy(addr) {
			return addr
		}
		found, rest = addr, rest[:max(comma, 0)]
	}
	return found
}

// parseAddress reads an IP address that may have a port. It returns the zero address for any other text.
func parseAddress(text string) netip.Addr {
	withPort, err := netip.ParseAddrPort(text)
	addr := withPort.Addr()
	if err != nil {
		addr, _ = netip.ParseAddr(text) // zero after an error
	}
	return addr.Unmap().WithZone("")
}

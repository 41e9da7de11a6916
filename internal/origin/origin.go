// Package origin decides whether a request comes from a page of this application or from another website. The hub
// uses it for sockets, package web for forms.
package origin

import (
	"errors"
	"fmt"
	"net/url"
	"strings"
)

// Origin is the scheme and host of a page, in lower case and without the default port of its scheme.
type Origin struct {
	Scheme string // http or https; in a Set, "" stands for both
	Host   string
}

// Parse reads an origin in any usual spelling: with a trailing slash, in upper case, with an explicit default port, or
// without a scheme.
func Parse(text string) (Origin, error) {
	plain := strings.ToLower(strings.TrimSpace(text))
	bare := !strings.Contains(plain, "://")
	if bare {
		plain = "//" + plain
	}
	u, err := url.Parse(plain)
	switch {
	case err != nil || u.Host == "" || u.User != nil || u.RawQuery != "" || u.Fragment != "" || strings.Trim(u.Path, "/") != "":
		return Origin{}, fmt.Errorf("%q is not an origin: write it like https://shop.example", text)
	case strings.Contains(u.Host, "*"):
		return Origin{}, fmt.Errorf("%q: patterns are not supported, list each origin", text)
	case !bare && u.Scheme != "http" && u.Scheme != "https":
		return Origin{}, fmt.Errorf("%q: the scheme of an origin is http or https", text)
	}
	return Origin{u.Scheme, withoutDefaultPort(u.Host, u.Scheme)}, nil
}

// withoutDefaultPort removes the default port of a scheme from host. For the scheme "" it removes that of http and https.
func withoutDefaultPort(host, scheme string) string {
	if scheme != "http" {
		host = strings.TrimSuffix(host, ":443")
	}
	if scheme != "https" {
		host = strings.TrimSuffix(host, ":80")
	}
	return host
}

// Set contains the public origins that an application lists in its configuration.
type Set map[Origin]bool

// ParseSet parses the list of a setting. It returns one joined error for all entries that are not origins, each with the
// name of the setting.
func ParseSet(setting string, list []string) (Set, error) {
	set := Set{}
	var errs []error
	for _, text := range list {
		o, err := Parse(text)
		if err != nil {
			errs = append(errs, fmt.Errorf("%s: %w", setting, err))
			continue
		}
		set[o] = true
	}
	return set, errors.Join(errs...)
}

// Has reports whether o is listed, with its scheme or without one.
func (s Set) Has(o Origin) bool { return s[o] || s[Origin{Host: o.Host}] }

// Allows reports whether a page of origin o may send requests to host, which is the request's Host header. A listed origin
// may. Any other origin must have the same host as the request, and the set must not list an origin of that host: if it
// lists https://shop.example, then http://shop.example is refused. An origin without a scheme is never allowed, since
// browsers always send one.
func (s Set) Allows(o Origin, host string) bool {
	host = strings.ToLower(host)
	switch {
	case o.Scheme == "":
		return false
	case s.Has(o):
		return true
	}
	for listed := range s {
		if withoutDefaultPort(listed.Host, "") == withoutDefaultPort(host, "") {
			return false
		}
	}
	return o.Host == withoutDefaultPort(host, o.Scheme)
}

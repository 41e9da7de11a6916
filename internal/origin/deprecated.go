package origin

import "strings"

// Of reports whether o is the origin of a request with this Host header.
//
// Deprecated: Use [Set.Allows], which also considers the listed origins.
func (o Origin) Of(host string) bool {
	return o.Host == withoutDefaultPort(strings.ToLower(host), o.Scheme)
}

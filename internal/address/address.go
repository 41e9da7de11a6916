// Package address prepares the address of a database, as it comes from a flag, a file or the environment, for a driver's parser.
package address

import (
	"regexp"
	"strings"
)

// Trim removes the white space and the pair of quotes that files and shells leave around an address.
func Trim(address string) string {
	address = strings.TrimSpace(strings.TrimPrefix(address, "\uFEFF"))
	if n := len(address); n >= 2 && address[0] == address[n-1] && strings.Contains(`"'`, address[:1]) {
		address = strings.TrimSpace(address[1 : n-1])
	}
	return address
}

// schemePattern needs two letters, because one is a drive on Windows.
var schemePattern = regexp.MustCompile(`(?i)^(?:jdbc:)?([a-z][a-z0-9+.-]+):`)

// CutScheme returns the scheme of an address in lower case and without "jdbc:", and what follows its colon. If there is no scheme, it
// returns "" and the address.
func CutScheme(address string) (scheme, rest string) {
	m := schemePattern.FindStringSubmatch(address)
	if m == nil {
		return "", address
	}
	return strings.ToLower(m[1]), address[len(m[0]):]
}

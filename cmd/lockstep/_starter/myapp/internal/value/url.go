package value

import (
	"encoding/json"
	"fmt"
	"net"
	"net/url"
	"regexp"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
)

// maxURL is a length in bytes. An entry of an index holds about 2,700 on PostgreSQL.
const maxURL = 2000

var (
	// urlParts matches any line. Its groups are the scheme, the host with its port, and the rest.
	urlParts = regexp.MustCompile(`^(?:([a-zA-Z]*):?//)?([^/?#]*)(.*)$`)
	// otherScheme matches tel:+49 and the start of a second address, but not localhost:8080.
	otherScheme = regexp.MustCompile(`^[a-zA-Z]+:\D|:$|^https?$`)
	// hostName matches example.com, bücher.example and intranet.
	hostName = regexp.MustCompile(`^(?:[\pL\pM\pN_-]+\.)*\pL[\pL\pM\pN_-]+$`)
)

// URL is an address that begins with http:// or https://, or empty.
type URL string

// UnmarshalText reads an address as people type or paste it: example.com becomes https://example.com.
func (u *URL) UnmarshalText(text []byte) error {
	address, problem := cleanURL(string(text))
	if problem != "" {
		return actors.Reject("not_url", problem)
	}
	*u = URL(address)
	return nil
}

// UnmarshalForm reads what a visitor sends.
func (u *URL) UnmarshalForm(text, _ string) error {
	return u.UnmarshalText([]byte(text))
}

// UnmarshalJSON takes any stored text.
func (u *URL) UnmarshalJSON(document []byte) error {
	return json.Unmarshal(document, (*string)(u))
}

// Href returns the address for a link, or "" if u is no address of a web page.
func (u URL) Href() string {
	address, _ := cleanURL(string(u))
	return address
}

// cleanURL changes nothing after the host, because only the site knows what that part means.
func cleanURL(typed string) (address, problem string) {
	typed = strings.TrimFunc(strings.Map(dropStray, typed), isInvisible)
	if typed == "" {
		return "", ""
	}
	if len(strings.Fields(typed)) > 1 {
		return "", "it has a space."
	}
	if strings.IndexAny(typed, `<"“„`) == 0 {
		typed = strings.Trim(typed, `<>"“”„`)
	}
	parts := urlParts.FindStringSubmatch(typed)
	scheme, host := strings.ToLower(parts[1]), strings.TrimRight(strings.ToLower(simplify(parts[2])), ".,;")
	hasScheme := scheme != ""
	if !hasScheme {
		scheme = "https"
	}
	address = scheme + "://" + host + parts[3]
	parsed, err := url.Parse("//" + host)
	switch {
	case strings.Contains(host, "@"):
		return "", "it is an e-mail address, or has the name of a user."
	case scheme != "http" && scheme != "https", otherScheme.MatchString(host):
		return "", "it must begin with one https:// or http://."
	case err != nil, !isHost(parsed.Hostname()), !hasScheme && !strings.Contains(host, "."):
		return "", "the name of the site must be like example.com."
	case len(address) > maxURL:
		return "", fmt.Sprintf("it is longer than %d characters.", maxURL)
	}
	return address, ""
}

func isHost(name string) bool {
	return hostName.MatchString(name) || net.ParseIP(name) != nil
}

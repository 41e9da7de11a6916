package value

import (
	"encoding/json"
	"fmt"
	"net/mail"
	"net/url"
	"regexp"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"golang.org/x/net/idna"
)

// maxEmail is the length in bytes that mail servers accept.
const maxEmail = 254

// plausibleEmail leaves out what the standards allow but is a slip of copying: a bullet before an address, or a phone number after it.
var plausibleEmail = regexp.MustCompile(`^[\pL\pN_+][\pL\pM\pN!-~]*@(?:[\pL\pM\pN·・-]+\.)+[\pL\pM]+$`)

// typography undoes what phones and word processors make of O'Hara and of a hyphen.
var typography = strings.NewReplacer("’", "'", "‘", "'", "‐", "-", "–", "-", "—", "-", "−", "-")

// Email is an e-mail address in lower case, or empty. Its domain keeps letters such as ü, so pass it through NormalizeEmail to send to it.
type Email string

// UnmarshalText reads an address as people type or paste it.
func (e *Email) UnmarshalText(text []byte) error {
	typed := simplify(Line(string(text)))
	address := readableEmail(bareAddress(typed))
	if address == "" && typed != "" {
		return actors.Reject("not_email", whyNoEmail(bareAddress(typed)))
	}
	*e = Email(address)
	return nil
}

// UnmarshalForm reads what a visitor sends.
func (e *Email) UnmarshalForm(text, _ string) error {
	return e.UnmarshalText([]byte(text))
}

// UnmarshalJSON takes any stored text.
func (e *Email) UnmarshalJSON(document []byte) error {
	return json.Unmarshal(document, (*string)(e))
}

// Href returns the address of a link that begins an e-mail, or "" if e is no address.
func (e Email) Href() string {
	address := NormalizeEmail(string(e))
	if address == "" {
		return ""
	}
	return "mailto:" + url.PathEscape(address)
}

// NormalizeEmail returns the one spelling of an e-mail address that is stored, or "" if the text is no address. Accounts are found by it.
// People type capitals and spaces, and paste "Ada <ada@example.com>". Some browsers send a domain like bücher.example in ASCII.
func NormalizeEmail(typed string) string {
	parsed, err := mail.ParseAddress(simplify(typed))
	if err != nil {
		return ""
	}
	local, domain, _ := strings.Cut(parsed.Address, "@")
	domain, err = idna.Lookup.ToASCII(domain)
	if err != nil || !strings.Contains(domain, ".") {
		return ""
	}
	email := strings.ToLower(local) + "@" + domain
	again, err := mail.ParseAddress(email) // a name that was in quotes may be invalid without them
	if err != nil || again.Address != email || len(email) > maxEmail {
		return ""
	}
	return email
}

// readableEmail is NormalizeEmail with the domain as people read it and search for it.
func readableEmail(typed string) string {
	local, domain, _ := strings.Cut(NormalizeEmail(typed), "@")
	domain, err := idna.Lookup.ToUnicode(domain)
	if address := local + "@" + domain; err == nil && plausibleEmail.MatchString(address) {
		return address
	}
	return ""
}

// bareAddress removes what stands around an address in a link, in a sentence or in a list of recipients.
func bareAddress(typed string) string {
	name, rest, hasName := strings.Cut(strings.Replace(strings.ToLower(typed), "<mailto:", "<", 1), "<")
	isRepeated := strings.HasPrefix(rest, strings.Trim(name, `'" `)+">") // Outlook takes the address if it knows no name
	if hasName && (isRepeated || !strings.Contains(name, "@")) {
		typed = "<" + rest // package mail refuses a name like Lovelace, Ada
	}
	if link, err := url.Parse(typed); err == nil && link.Scheme == "mailto" {
		if address, err := url.PathUnescape(link.Opaque); err == nil {
			typed = address
		}
	}
	typed = strings.TrimRight(typed, ".,; ")
	if !strings.HasSuffix(typed, ">") {
		typed = strings.Trim(typed, `'"‘’“”„«»`)
	}
	return typography.Replace(typed)
}

func whyNoEmail(typed string) string {
	_, domain, hasAt := strings.Cut(typed, "@")
	switch {
	case !hasAt:
		return "it has no @."
	case strings.Contains(domain, "@"):
		return "it has more than one @. Enter one address."
	case len(typed) > maxEmail:
		return fmt.Sprintf("it is longer than %d characters.", maxEmail)
	case strings.Contains(typed, " "):
		return "it has a space."
	case readableEmail("ada@"+strings.TrimSuffix(domain, ">")) == "":
		return "the part after the @ must be like example.com."
	}
	return "the part before the @ is missing or mistyped."
}

package form

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"strings"
)

const (
	userPrefix   = "~" // distinguishes a user's tag from a part of a key that an application has made
	userLength   = len(userPrefix) + 12
	randomLength = 22 // characters of 128 bits
	maxPageBytes = 2000
)

// Key is what the idempotency key of a form says about the page that contained it. The key's text is RANDOM[~VISITOR][.USER[.PAGE]]. A
// visitor can change USER and PAGE: they prevent accidents and prove nothing.
type Key struct {
	IsRandom bool   // RANDOM is as long as the library makes it, so no other visitor has the same key
	Visitor  string // the identity for which the page was rendered, as package web has sealed it; it has no dot
	User     string // UserTag of the user for whom the page was rendered
	Page     string // path and query of the page
}

// UserTag returns a short hash of a principal, or "" for an anonymous visitor.
func UserTag(principal string) string {
	if principal == "" {
		return ""
	}
	sum := sha256.Sum256([]byte("lockstep form user\x00" + principal))
	return userPrefix + base64.RawURLEncoding.EncodeToString(sum[:9])
}

// New returns the text of a key with 128 random bits. It leaves out a page whose address is too long.
func (k Key) New() string {
	var random [16]byte
	_, _ = rand.Read(random[:]) // it never fails
	if len(k.Page) > maxPageBytes {
		k.Page = ""
	}
	encode := base64.RawURLEncoding.EncodeToString
	start := strings.TrimSuffix(encode(random[:])+"~"+k.Visitor, "~")
	return strings.TrimRight(start+"."+k.User+"."+encode([]byte(k.Page)), ".")
}

// ParseKey returns what the text of a key says. Parts that New has not written are empty.
func ParseKey(text string) (k Key) {
	start, rest, _ := strings.Cut(text, ".")
	random, visitor, _ := strings.Cut(start, "~")
	k.IsRandom, k.Visitor = len(random) >= randomLength, visitor
	user, page, _ := strings.Cut(rest, ".")
	if len(user) == userLength && strings.HasPrefix(user, userPrefix) {
		k.User = user
	}
	if address, err := base64.RawURLEncoding.DecodeString(page); err == nil && len(address) > 0 && address[0] == '/' {
		k.Page = string(address)
	}
	return k
}

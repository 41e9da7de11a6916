package untyped

import (
	"fmt"
	"unicode"
	"unicode/utf8"

	actorerrors "github.com/lockstep-go/lockstep/internal/actorerrors"
)

// MaxIDBytes bounds actor ids, idempotency keys and reminder keys, in bytes of UTF-8.
const MaxIDBytes = 191

// MaxNameBytes bounds the names that a program gives to types, operations, observables and effects.
const MaxNameBytes = 64

// CheckKey returns an *InvalidID unless key is 1 to MaxIDBytes bytes of valid UTF-8 without control characters. what names it in the error.
func CheckKey(what, key string) error { return CheckKeyUpTo(what, key, MaxIDBytes) }

// CheckKeyUpTo is CheckKey with another limit.
func CheckKeyUpTo(what, s string, limit int) error {
	rule := ""
	switch {
	case s == "":
		rule = "must not be empty"
	case len(s) > limit:
		rule = fmt.Sprintf("must be at most %d bytes", limit)
	case !utf8.ValidString(s):
		rule = "must be valid UTF-8"
	default:
		for _, r := range s {
			if unicode.IsControl(r) {
				rule = "must not contain control characters"
				break
			}
		}
	}
	if rule == "" {
		return nil
	}
	return &actorerrors.InvalidID{What: what, Rule: rule, Bytes: len(s)}
}

// CheckName returns an error unless name is a letter followed by letters, digits and underscores.
func CheckName(what, name string) error {
	if name == "" || len(name) > MaxNameBytes {
		return fmt.Errorf("%s %q: must be 1 to %d bytes, has %d", what, name, MaxNameBytes, len(name))
	}
	for i, r := range []byte(name) {
		letter := r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z'
		if !letter && (i == 0 || r != '_' && (r < '0' || r > '9')) {
			return fmt.Errorf("%s %q: must be a letter followed by letters, digits and underscores", what, name)
		}
	}
	return nil
}

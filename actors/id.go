package actors

import "github.com/lockstep-go/lockstep/internal/untyped"

// MaxIDBytes limits actor ids, idempotency keys and reminder keys to 191 bytes of UTF-8.
const MaxIDBytes = untyped.MaxIDBytes

// MaxNameBytes limits the names that a program gives to types, operations, observables and effects to 64 bytes.
const MaxNameBytes = untyped.MaxNameBytes

// CheckID returns an error unless id is 1 to MaxIDBytes bytes of valid UTF-8 without control characters.
// Ids are compared byte by byte: case, accents and trailing spaces make different ids. The error is an *InvalidID.
func CheckID(id string) error { return untyped.CheckKey("actor id", id) }

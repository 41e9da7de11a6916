package store

import "context"

// KeyFinder is the part of a Store that looks up the idempotency key of a message without storing one (S34).
type KeyFinder interface {
	// FindKey returns the Fingerprint of the message that has this key in an actor, and reports whether there is one. It only reads.
	FindKey(ctx context.Context, actor Key, key string) (fingerprint string, found bool, err error)
}

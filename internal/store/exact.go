package store

import "context"

// ExactKeys is the part of Tables for Table.Exact. Many keys share each counter of such a table, and the store reports which of them a
// counter has counted.
type ExactKeys interface {
	// Fingerprint returns the text by which the last counter of CountersOf reports a key. It returns "" if the key may equal any other.
	// It executes no statement.
	Fingerprint(t Table, key string) string
	// ChangedKeys reads counters, each in one snapshot. For each name, since has the last answer about that counter, or zero.
	ChangedKeys(ctx context.Context, since map[string]KeyChanges) (map[string]KeyChanges, error)
}

// KeyChanges is what a counter has counted between two calls of ChangedKeys.
type KeyChanges struct {
	Sum int64 // at the later call, as in Counters
	// Complete reports whether only the rows with these keys can differ between the two calls (Q20). Otherwise any row can.
	Complete     bool
	Fingerprints []string // of the changed keys
	State        any      // what the store needs for the next call
}

// Package tables contains what the drivers decide alike about the tables that live queries follow: the names of counters and
// triggers, and which triggers to create or drop.
//
// A table has these counters:
//
//	orders                  changes that may concern any row, such as MarkChanged; all queries follow it
//	orders/rows             changes seen by the triggers without a key
//	orders/customer_id/#c   changes to rows whose key has a fingerprint that ends with c; its rows list these keys (keys.go)
//	orders/customer_id/#    changes that the triggers of this key cannot attribute to one value
//	orders/customer_id/17   changes to rows whose key is in bucket 17, seen by the triggers of a key without Table.Exact
//
// The counters of a key with Table.Exact are in the table key_changes, and the others in row_changes.
//
// Each key has its own triggers, so programs that follow one table in different ways do not replace each other's triggers.
//
// # Concurrency
//
// The package has no state. Several processes may install the same triggers at once.
package tables

import (
	"crypto/sha256"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/internal/store"
)

const (
	// Buckets is the number of counters of a key without Table.Exact.
	Buckets = 256
	// MaxReaders is the largest default for the number of concurrent reads of one store.
	MaxReaders = 12
)

// ReadersBeside returns the default number of concurrent reads that have connections of their own, beside a pool of that size. A pool
// that was made small suggests a server that allows few connections.
func ReadersBeside(pool int) int { return min(MaxReaders, 3*pool) }

// ReadersWithin returns the default number of concurrent reads that take their connections from a pool of that size. A size of 0 means no limit.
func ReadersWithin(pool int) int {
	if pool == 0 {
		return MaxReaders
	}
	return max(1, min(MaxReaders, pool/2))
}

// Counter returns the name of the counter that the triggers of t use. If t has a key, they append the bucket or a digit of the fingerprint.
func Counter(t store.Table) string {
	switch {
	case t.Key == "":
		return t.Name + "/rows"
	case t.Exact:
		return t.Name + "/" + t.Key + keyMark
	}
	return t.Name + "/" + t.Key + "/"
}

// Hashes are the functions that the triggers of a database compute from a key.
type Hashes struct {
	Bucket func(string) byte
	Key    func(string) uint32 // has 28 bits
}

// SHA256 takes the first bits of a key's SHA-256, which PostgreSQL, MySQL and MariaDB can all compute.
var SHA256 = Hashes{Bucket: func(key string) byte { return sha256.Sum256([]byte(key))[0] }, Key: sha256Key}

// Counters implements CountersOf of store.Tables.
func (h Hashes) Counters(t store.Table, key string) []string {
	names := []string{t.Name}
	switch {
	case t.IsTopic() && t.Key == "":
	case t.Key == "":
		names = append(names, Counter(t))
	case t.Exact:
		names = append(names, keyCounters(t, h.Fingerprint(t, key))...)
	case t.IsTopic(): // the store itself counts in the bucket
		names = append(names, Counter(t)+strconv.Itoa(int(SHA256.Bucket(key))))
	case mayEqualAny(key):
		names = append(names, buckets(t)...)
	default:
		names = append(names, Counter(t)+strconv.Itoa(int(h.Bucket(fold(key)))))
	}
	return names
}

func buckets(t store.Table) (names []string) {
	t.Exact = false
	for bucket := range Buckets {
		names = append(names, Counter(t)+strconv.Itoa(bucket))
	}
	return names
}

// fold removes case and trailing spaces from a key, because values that a collation considers equal must be counted together.
func fold(key string) string { return strings.ToLower(strings.TrimRight(key, " ")) }

// mayEqualAny reports whether a key is not printable ASCII, so that a collation may consider it equal to any other. Triggers count such
// a value for all keys, and a query for it follows all keys.
func mayEqualAny(key string) bool {
	return strings.ContainsFunc(key, func(r rune) bool { return r < ' ' || r > '~' })
}

// Used turns the tables that a read used into store.RowsResult.Tables. A table with a dot may be in another database, whose name can
// begin with the store's prefix.
func Used(found, counters []string, prefix string, ignoreCase bool) []string {
	var used []string
	for _, table := range found {
		isTable := func(name string) bool { return name == table || ignoreCase && strings.EqualFold(name, table) }
		if i := slices.IndexFunc(counters, isTable); i >= 0 {
			used = append(used, counters[i])
		} else if !strings.HasPrefix(table, prefix) || strings.Contains(table, ".") {
			used = append(used, table)
		}
	}
	slices.Sort(used)
	return slices.Compact(used)
}

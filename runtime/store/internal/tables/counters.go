// Package tables contains what the drivers decide alike about the tables that live queries follow: the names of counters and
// triggers, and which triggers to create or drop.
//
// A table has three kinds of counters:
//
//	orders                  changes that may concern any row, such as MarkChanged; all queries follow it
//	orders/rows             changes seen by the triggers without a key
//	orders/customer_id/17   changes to rows whose key is in bucket 17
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

	"github.com/lockstep-go/lockstep/runtime/store"
)

const (
	// Buckets is the number of counters of a key.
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

// Counter returns the name of the counter that the triggers of t use. If t has a key, they append the bucket.
func Counter(t store.Table) string {
	if t.Key == "" {
		return t.Name + "/rows"
	}
	return t.Name + "/" + t.Key + "/"
}

// Counters implements CountersOf of store.Tables, for triggers that choose the bucket by hash.
//
// Values that a collation considers equal must share a counter. So case and trailing spaces are ignored. A value that is not
// printable ASCII may equal any other: triggers count it for the whole table, and a query for it follows all buckets.
func Counters(t store.Table, key string, hash func(string) byte) []string {
	names := []string{t.Name}
	switch {
	case t.IsTopic() && t.Key == "":
	case t.IsTopic(): // the store itself counts in the bucket
		names = append(names, Counter(t)+strconv.Itoa(int(SHA256(key))))
	case t.Key == "":
		names = append(names, Counter(t))
	case strings.ContainsFunc(key, func(r rune) bool { return r < ' ' || r > '~' }):
		for bucket := range Buckets {
			names = append(names, Counter(t)+strconv.Itoa(bucket))
		}
	default:
		bucket := hash(strings.ToLower(strings.TrimRight(key, " ")))
		names = append(names, Counter(t)+strconv.Itoa(int(bucket)))
	}
	return names
}

// SHA256 returns the first byte of a key's SHA-256, which PostgreSQL, MySQL and MariaDB can all compute.
func SHA256(key string) byte { return sha256.Sum256([]byte(key))[0] }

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

package tables

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/internal/store"
)

// Each row of the table key_changes is one session's part of a counter, with a list of the last keys that it has counted. An entry of the
// list is a tag and 8 random hexadecimal digits. A tag is "#" and the key's fingerprint, which has 7 such digits.
// A change removes the earlier entry of its key, appends a new one, and keeps the last 16. The triggers and the statement KeyCounterAdd of
// each driver write this format.
const (
	tagBytes   = 8
	entryBytes = 16
	listBytes  = 16 * entryBytes

	digits  = "0123456789abcdef"
	keyMark = "/#"
)

// HasKeyCounters reports whether one of the counters may be in the table key_changes. Drivers then search both tables, because the name
// of a topic can look like that of a key's counter.
func HasKeyCounters(names []string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return strings.Contains(name, keyMark) })
}

// keyCounters returns the counters of a table with Exact that follow a fingerprint, or all keys if that is "".
func keyCounters(t store.Table, fingerprint string) []string {
	names, followed := []string{Counter(t)}, digits
	if fingerprint != "" {
		followed = fingerprint[len(fingerprint)-1:]
	}
	for _, digit := range followed {
		names = append(names, Counter(t)+string(digit))
	}
	return names
}

// Fingerprint implements Fingerprint of store.ExactKeys.
func (h Hashes) Fingerprint(t store.Table, key string) string {
	hash := SHA256.Key // the store itself counts the keys of a topic, which are compared byte by byte
	if !t.IsTopic() {
		if mayEqualAny(key) {
			return ""
		}
		hash, key = h.Key, fold(key)
	}
	return fmt.Sprintf("%07x", hash(key))
}

func sha256Key(key string) uint32 {
	sum := sha256.Sum256([]byte(key))
	return binary.BigEndian.Uint32(sum[:]) >> 4
}

// NewEntry returns the counter and the entry for one change of a topic's key.
func NewEntry(topic store.Table, key string) (counter, entry string) {
	fingerprint := SHA256.Fingerprint(topic, key)
	return keyCounters(topic, fingerprint)[1], fmt.Sprintf("#%s%08x", fingerprint, rand.Uint32())
}

// KeyRow is a row of the table key_changes.
type KeyRow struct {
	N      int64
	Recent string
}

// KeyRows are the rows of one counter, by session. They are the State of a store.KeyChanges.
type KeyRows map[int64]KeyRow

// Since returns the changes between an earlier answer and these rows. Each row whose list names all its changes accounts for its own
// growth, and the answer is complete only if that adds up to the growth of the sum. This one check covers bursts, merged sessions, reused
// session ids and restored backups.
func (rows KeyRows) Since(last store.KeyChanges) store.KeyChanges {
	before, known := last.State.(KeyRows)
	changes, explained := store.KeyChanges{State: rows}, last.Sum
	for session, row := range rows {
		changes.Sum += row.N
		if old := before[session]; known && row.N > old.N {
			if keys, ok := changedKeys(old.Recent, row.Recent); ok {
				explained, changes.Fingerprints = explained+row.N-old.N, append(changes.Fingerprints, keys...)
			}
		}
	}
	changes.Complete = known && explained == changes.Sum
	return changes
}

// changedKeys returns the fingerprints that follow the last common entry of two lists. It includes those of the earlier list: if a restore
// has turned [a b] into [a], and then c was written, the rows of b have changed too. It returns false if the later list has no new entry,
// or if a list may have lost one.
func changedKeys(before, after string) (keys []string, ok bool) {
	old, current := entries(before), entries(after)
	for i, entry := range slices.Backward(current) {
		if j := slices.Index(old, entry); j >= 0 {
			return fingerprints(old[j+1:], current[i+1:]), i+1 < len(current)
		}
	}
	return fingerprints(old, current), len(current) > 0 && len(before) < listBytes && len(after) < listBytes
}

// entries splits a list. It returns nil for a text of another format.
func entries(list string) (all []string) {
	for ; list != ""; list = list[entryBytes:] {
		if len(list) < entryBytes || list[0] != '#' {
			return nil
		}
		all = append(all, list[:entryBytes])
	}
	return all
}

func fingerprints(lists ...[]string) (keys []string) {
	for _, entry := range slices.Concat(lists...) {
		keys = append(keys, entry[1:tagBytes])
	}
	return keys
}

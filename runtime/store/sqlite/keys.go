package sqlite

import (
	"strings"

	"github.com/lockstep-go/lockstep/runtime/store/internal/tables"
)

// SQLite has no hash function, and triggers must work in every program that opens the file. So they compute a polynomial of the key's
// characters in SQL.
const (
	// countExactKey must agree with hashKey, and with the lists of package tables. It takes four characters in each step, because a step
	// costs more than its arithmetic. The hash is NULL for a value that counts for all keys.
	countExactKey = `INSERT INTO {prefix}key_changes (source, n, recent)
  WITH RECURSIVE h (rest, hash) AS (
    SELECT lower(rtrim(coalesce({value}, ''))) || '   ',
      CASE WHEN typeof({value}) IN ('blob', 'real') OR {value} GLOB '*[^ -~]*' THEN NULL ELSE 0 END
    UNION ALL SELECT substr(rest, 5), ((((hash * 1021 + unicode(rest)) * 1021 + unicode(substr(rest, 2))) % 268435399
      * 1021 + unicode(substr(rest, 3))) * 1021 + unicode(substr(rest, 4))) % 268435399 FROM h WHERE length(rest) > 3)
  SELECT '{counter}' || coalesce(substr('0123456789abcdef', hash % 16 + 1, 1), ''), 1 + (random() & 1048575),
    printf('#%07x%08x', hash, random() & 4294967295) FROM h WHERE length(rest) <= 3
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n,
    recent = substr(replace(recent, substr(recent, instr(recent || excluded.recent, substr(excluded.recent, 1, 8)), 16), '') || excluded.recent, -256)`

	// bucketCounter is the name of the counter for a key value in the triggers of release 0.5. It must agree with hashBucket.
	bucketCounter = `CASE
    WHEN typeof({value}) IN ('blob', 'real') OR {value} GLOB '*[^ -~]*' THEN '{table}'
    ELSE '{counter}' || (
      WITH RECURSIVE h (rest, hash) AS (
        SELECT lower(rtrim(coalesce({value}, ''))), 0
        UNION ALL SELECT substr(rest, 2), (hash * 1021 + unicode(rest)) % 65521 FROM h WHERE rest <> '')
      SELECT hash % 256 FROM h WHERE rest = '')
    END`
)

var hashes = tables.Hashes{Bucket: hashBucket, Key: hashKey}

// hashKey fills the last step of the key with spaces, as the trigger does.
func hashKey(key string) uint32 {
	return polynomial(key+strings.Repeat(" ", (4-len(key)%4)%4), 268435399)
}

func hashBucket(key string) byte { return byte(polynomial(key, 65521)) }

func polynomial(key string, modulus uint64) uint32 {
	var hash uint64
	for _, r := range key {
		hash = (hash*1021 + uint64(r)) % modulus
	}
	return uint32(hash)
}

// countKey returns the statement that counts a change of the key that is an SQL expression.
func (d definer) countKey(value string) string {
	fill := strings.NewReplacer("{value}", value, "{prefix}", d.prefix, "{table}", d.table.Name, "{counter}", tables.Counter(d.table))
	if d.table.Exact {
		return fill.Replace(countExactKey)
	}
	return d.count(fill.Replace(bucketCounter))
}

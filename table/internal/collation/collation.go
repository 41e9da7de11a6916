// Package collation gives both databases the collation reader. ORDER BY name COLLATE reader sorts texts as a reader of one language
// expects. Case and accents count last, and "Item 2" comes before "Item 10". On SQLite only this program has the collation, so it must not
// be in an index or a table there.
package collation

import (
	"cmp"
	"strings"
	"sync"
	"sync/atomic"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/collate"
	"golang.org/x/text/language"
	"modernc.org/sqlite"
)

// CreateOnPostgres returns a statement that creates the collation for a BCP 47 tag. If the language has changed, it replaces the collation
// and rebuilds its indexes. The previous collation stays under another name, because a view or a prepared statement of the running build
// may still use it. The comment of the collation has its language. A restore can drop comments, but keeps the options.
func CreateOnPostgres(tag string) string {
	return `
	DO $$ DECLARE
		tag text := '` + strings.ReplaceAll(tag, "'", "''") + `';
		-- As in readerOrder: small letters first, numbers by their value, and Latin before other scripts.
		options text := CASE WHEN tag LIKE '%-u-%' THEN '' ELSE '-u' END || '-kf-false-kn-true-kr-zzzz';
		previous oid := to_regcollation(quote_ident(current_schema()) || '.reader');
		rebuild text;
	BEGIN
		IF obj_description(previous, 'pg_collation') = tag THEN
			RETURN;
		END IF;
		IF previous IS NOT NULL AND obj_description(previous, 'pg_collation') IS NULL
			AND NOT EXISTS (SELECT FROM pg_collation c WHERE c.oid = previous AND c::text LIKE '%kr-zzzz%') THEN
			RAISE 'another program has a collation named reader in the schema %: give this one a schema of its own', current_schema();
		END IF;
		IF previous IS NOT NULL THEN
			-- An index of a partitioned table is defined ON ONLY, which would leave out the partitions.
			SELECT string_agg(format('DROP INDEX %s; %s;', oid::regclass, replace(pg_get_indexdef(oid), ' ON ONLY ', ' ON ')), '') INTO rebuild
			FROM pg_class
			WHERE oid IN (SELECT objid FROM pg_depend WHERE refobjid = previous) AND NOT relispartition AND pg_get_indexdef(oid) LIKE '%COLLATE reader%';
			EXECUTE format('ALTER COLLATION reader RENAME TO reader_%s', previous);
		END IF;
		EXECUTE format('CREATE COLLATION reader (provider = icu, locale = %L)', tag || options);
		EXECUTE format('COMMENT ON COLLATION reader IS %L', tag);
		EXECUTE coalesce(rebuild, '');
	END $$`
}

// onSQLite is the comparison of all connections, because the driver has one list of collations for the whole process.
var onSQLite atomic.Pointer[func(a, b string) int]

func init() {
	SetOnSQLite(language.English)
	sqlite.MustRegisterCollationUtf8("reader", func(a, b string) int { return (*onSQLite.Load())(a, b) })
}

// SetOnSQLite sets the language of the collation for all connections to SQLite.
func SetOnSQLite(tag language.Tag) {
	onSQLite.Store(new(readerOrder(tag)))
}

// readerOrder returns the comparison of texts in a language, which is safe for concurrent use. As on PostgreSQL, only identical texts are
// equal. It runs for each row of a sorted list, so it decides what it can without the collator.
func readerOrder(tag language.Tag) func(a, b string) int {
	if base, _ := tag.Base(); base.String() == "nb" || base.String() == "no" {
		tag = language.MustParse("nn") // collate finds the Norwegian alphabet only under this tag
	}
	type workspace struct {
		collator *collate.Collator
		a, b     []byte
	}
	pool := sync.Pool{New: func() any { return &workspace{collator: collate.New(tag)} }}
	isPlain := hasPlainAlphabet(collate.New(tag))
	return func(a, b string) int {
		if a == b {
			return 0
		}
		a, b = cutCommonWords(a, b)
		if x, y := leadingNumber(a), leadingNumber(b); x != "" && y != "" && x != y {
			return cmp.Or(cmp.Compare(len(x), len(y)), strings.Compare(x, y))
		}
		if x, y := leadingLetter(a), leadingLetter(b); isPlain && x != 0 && y != 0 && x != y {
			return cmp.Compare(x, y)
		}
		w := pool.Get().(*workspace)
		defer pool.Put(w)
		w.a, w.b = appendSortable(w.a[:0], a), appendSortable(w.b[:0], b)
		return cmp.Or(w.collator.Compare(w.a, w.b), strings.Compare(a, b))
	}
}

// cutCommonWords removes the words with which both texts begin. It does not cut within a word, because "ch" is one letter in Czech.
func cutCommonWords(a, b string) (restOfA, restOfB string) {
	start := 0
	for i := 0; i < len(a) && i < len(b) && a[i] == b[i]; i++ {
		if a[i] == ' ' || a[i] == '-' {
			start = i + 1
		}
	}
	return a[start:], b[start:]
}

// hasPlainAlphabet reports whether the first of the letters a to z decides in a language. That fails for "ch" in Czech, and for "z" in Estonian.
func hasPlainAlphabet(c *collate.Collator) bool {
	for first := 'a'; first < 'z'; first++ {
		for _, second := range "abcdefghijklmnopqrstuvwxyz'" {
			for _, pair := range [][2]string{{string(first) + string(second), string(first + 1)}, {string(first), string(first+1) + string(second)}} {
				if c.CompareString(pair[0], strings.ToUpper(pair[1])) >= 0 || c.CompareString(strings.ToUpper(pair[0]), pair[1]) >= 0 {
					return false
				}
			}
		}
	}
	return true
}

// leadingLetter returns the small form of the letter from a to z with which a text begins. It returns 0 if an accent may follow.
func leadingLetter(text string) byte {
	if text == "" || len(text) > 1 && text[1] >= utf8.RuneSelf {
		return 0
	}
	if small := text[0] | 0x20; 'a' <= small && small <= 'z' {
		return small
	}
	return 0
}

// leadingNumber returns the number with which a text begins, without leading zeros. It returns "" if digits of another script may follow.
func leadingNumber(text string) string {
	end := 0
	for end < len(text) && '0' <= text[end] && text[end] <= '9' {
		end++
	}
	if end < len(text) && text[end] >= utf8.RuneSelf {
		return ""
	}
	return strings.TrimLeft(text[:end], "0")
}

// appendSortable appends a text in which each number begins with its length in two digits, such as "Item 0210" for "Item 10". It takes the
// place of collate.Numeric, which puts "0a" after "1a".
func appendSortable(buffer []byte, text string) []byte {
	start := -1 // where the current number's digits begin in buffer
	for _, r := range text {
		if !unicode.IsDigit(r) {
			buffer, start = utf8.AppendRune(buffer, r), -1
			continue
		}
		if start < 0 {
			buffer = append(buffer, "00"...)
			start = len(buffer)
		}
		if digit := asciiDigit(r); digit != '0' || len(buffer) > start {
			buffer = append(buffer, digit)
			length := byte(min(len(buffer)-start, 99))
			buffer[start-2], buffer[start-1] = '0'+length/10, '0'+length%10
		}
	}
	return buffer
}

// asciiDigit converts a digit of any script. Unicode has each script's digits in a row, from 0 to 9.
func asciiDigit(digit rune) byte {
	if digit <= '9' {
		return byte(digit)
	}
	zero := digit
	for unicode.IsDigit(zero - 1) {
		zero--
	}
	return '0' + byte(digit-zero)%10
}

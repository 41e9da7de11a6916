package uniqueindex

// SQLite's lower knows only the letters from A to Z, so an index with it takes "MÜLLER" beside "Müller". Such rows are twins. The index
// cannot use a function of this program, because other programs must be able to write the table.

import (
	"database/sql/driver"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"modernc.org/sqlite"
)

var callsLower = regexp.MustCompile(`(?i)\blower\s*\(`)

// MissesTwins reports whether the index is meant to ignore case, and does so only from A to Z.
func (i Index) MissesTwins() bool {
	return i.onSQLite && slices.ContainsFunc(i.Parts, callsLower.MatchString)
}

// CanHaveTwin reports whether a text has a letter beyond ASCII that has another case.
func CanHaveTwin(text string) bool {
	return strings.ContainsFunc(text, isMissed)
}

func isMissed(r rune) bool { return r >= utf8.RuneSelf && unicode.SimpleFold(r) != r }

// spellings selects the spellings of the text %[1]s with which the part %[2]s of one of the rows %[3]s begins. It tries each case of one
// letter after another, and asks the index whether to go on. So it reads only a few entries, however many rows begin alike.
const spellings = `
	WITH RECURSIVE spelled (lockstep_head, lockstep_rest) AS (
		SELECT '', %[1]s
		UNION ALL
		SELECT lockstep_head || next.value, substr(lockstep_rest, length(next.value) + 1)
		FROM spelled, json_each(lockstep_next_spellings(lockstep_rest)) AS next
		WHERE lockstep_rest <> '' AND EXISTS (
			SELECT 1 FROM %[3]s AND (%[2]s) BETWEEN lockstep_head || next.value AND lockstep_head || next.value || char(0x10FFFF)))
	SELECT lockstep_head FROM spelled WHERE lockstep_rest = ''`

// Twins is [Index.Holders] that also finds twins. It is only for an index that misses them.
func (i Index) Twins() string {
	twins := i.table + " WHERE (" + i.Condition + ")"
	for n, name := range i.PartNames() {
		if part := i.Parts[n]; callsLower.MatchString(part) {
			twins += " AND (" + part + ") IN (" + fmt.Sprintf(spellings, name, part, twins) + ")"
		} else {
			twins += " AND (" + part + ") = " + name
		}
	}
	return twins
}

// Fold returns a text that is equal for a part of an entry and for that of its twin.
func (i Index) Fold(part int, text string) string {
	if !i.onSQLite || !callsLower.MatchString(i.Parts[part]) {
		return text
	}
	return strings.Map(func(r rune) rune { return slices.Min(casesOf(r)) }, text)
}

func casesOf(letter rune) []rune {
	cases := []rune{letter}
	for other := unicode.SimpleFold(letter); isMissed(letter) && other != letter; other = unicode.SimpleFold(other) {
		cases = append(cases, other)
	}
	return cases
}

func init() {
	sqlite.MustRegisterDeterministicScalarFunction("lockstep_next_spellings", 1, nextSpellings)
}

// nextSpellings returns a JSON array with the start of a text, up to the first letter that lower misses, once for each case of that letter.
func nextSpellings(_ *sqlite.FunctionContext, args []driver.Value) (driver.Value, error) {
	text, _ := args[0].(string)
	starts := []string{text}
	if at := strings.IndexFunc(text, isMissed); at >= 0 {
		letter, _ := utf8.DecodeRuneInString(text[at:])
		starts = nil
		for _, other := range casesOf(letter) {
			starts = append(starts, text[:at]+string(other))
		}
	}
	encoded, err := json.Marshal(starts)
	return string(encoded), err
}

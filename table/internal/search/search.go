// Package search finds the rows whose texts have the words of a user's search, with the same results on SQLite and on PostgreSQL. Importing
// it gives its SQL functions to all connections to SQLite.
package search

import (
	"bytes"
	"database/sql/driver"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"modernc.org/sqlite"

	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// CreateOnPostgres creates the SQL functions of this package, unless the database has them.
const CreateOnPostgres = createFold + ";" + createSimplify + ";" + createFinds

const (
	// maxWords limits the work for each row. Further words are ignored.
	maxWords = 25
	// punctuation is ignored around a word. Signs that belong to a number or a code, as in -5, 50% and C#, are not among it.
	punctuation = `.,;:!?¡¿*"()[]{}<>。、「」،؟।`
)

// Where requires each word and each "phrase in quotes" of a text in the columns, apart from the differences that Simplify removes. It
// runs in the query, so it also finds the rows that other programs write. It reads rows until it has found enough, so a rare word reads
// all rows.
func Where(q *statement.Query, text string, columns ...string) {
	if terms := TermsOf(text); len(terms) > 0 && len(columns) > 0 {
		q.Where(terms.FoundIn(q, columns...))
	}
}

// Terms are the simplified words and phrases of a search.
type Terms []string

// FoundIn returns the condition of Where, and adds its values to q.
func (terms Terms) FoundIn(q *statement.Query, columns ...string) string {
	if !statement.Mentions(strings.Join(columns, " "), "select") {
		return terms.callFinds(q, columns)
	}
	// PostgreSQL inlines no function whose argument has a subquery, and would run that again for the hint. The limit keeps them outside.
	var selected, names []string
	for i, column := range columns {
		name := "searched_" + strconv.Itoa(i)
		selected, names = append(selected, column+" AS "+name), append(names, name)
	}
	return "(SELECT " + terms.callFinds(q, names) + " FROM (SELECT " + strings.Join(selected, ", ") + " LIMIT 1) AS searched)"
}

func (terms Terms) callFinds(q *statement.Query, columns []string) string {
	lines := strings.Join(terms, "\n")
	words := strings.Fields(lines)
	isASCII := "search_is_ascii(CAST(" + strings.Join(columns, " AS text)) AND search_is_ascii(CAST(") + " AS text))"
	array := hint("CAST(? AS text[])")
	arguments := []string{joinTexts(columns[:1]), joinTexts(columns[1:]), "?", hint(isASCII), array, array, array}
	return q.Bind("search_finds("+strings.Join(arguments, ", ")+")", lines, arrayOf(terms, PatternOf), arrayOf(words, outlineOf), arrayOf(words, sketchOf))
}

// IsEmpty reports whether a text has nothing to search for.
func IsEmpty(text string) bool {
	return len(TermsOf(text)) == 0
}

// joinTexts returns SQL for the texts of the columns with spaces between them.
func joinTexts(columns []string) string {
	switch len(columns) {
	case 0:
		return "''"
	case 1:
		return "coalesce(CAST(" + columns[0] + " AS text), '')"
	default:
		return "concat_ws(' ', " + strings.Join(columns, ", ") + ")"
	}
}

// hint returns SQL that only PostgreSQL evaluates. On SQLite it is NULL, which costs almost nothing to pass.
func hint(expression string) string {
	return "CASE WHEN search_uses_hints() THEN " + expression + " END"
}

// Patterns returns a pattern for each word and phrase of a search. Each text that Where finds meets the condition
// search_form(text) LIKE pattern ESCAPE '\', which a text index can serve.
func Patterns(search string) []string {
	var patterns []string
	for _, term := range TermsOf(search) {
		patterns = append(patterns, PatternOf(term))
	}
	return patterns
}

// Matcher returns a function that reports whether Where would find a text.
func Matcher(search string) func(text string) bool {
	terms := TermsOf(search)
	return func(text string) bool { return containsAll(Simplify(text), terms) }
}

func containsAll(text string, terms []string) bool {
	return !slices.ContainsFunc(terms, func(term string) bool { return !strings.Contains(text, term) })
}

var (
	phraseOrWord = regexp.MustCompile(`"([^"]+)"|[^ ]+`)
	// joinedWords matches Coca-Cola and Smith,John. A code such as DE-BY or A-7 has no long word, and stays whole.
	joinedWords = regexp.MustCompile(`^(?:\pL+[-,;/])*\pL{4,}(?:[-,;/]\pL+)*$`)
	// numberSign matches #1042. Without its sign, #1 would find too much.
	numberSign = regexp.MustCompile(`^#(\d{3,})$`)
)

// TermsOf returns the terms of a search. Punctuation counts only within them, or if the search has nothing else.
func TermsOf(search string) Terms {
	words := strings.Fields(Simplify(strings.ReplaceAll(search, "\x00", "")))
	words = words[:min(len(words), maxWords)]
	var terms []string
	for _, match := range phraseOrWord.FindAllStringSubmatch(strings.Join(words, " "), maxWords) {
		phrase, word := strings.TrimSpace(match[1]), strings.Trim(match[0], punctuation+" ")
		if phrase != "" {
			terms = append(terms, phrase)
		} else if strings.Trim(word, "-/|·•") != "" { // these signs separate pasted words
			terms = append(terms, partsOf(word)...)
		}
	}
	if len(terms) == 0 {
		return words
	}
	slices.Sort(terms) // numbers first, because they reject the most rows
	return slices.Compact(terms)
}

// partsOf returns what a text must contain to match a word.
func partsOf(word string) []string {
	if joinedWords.MatchString(word) {
		return strings.FieldsFunc(word, unicode.IsPunct)
	}
	return []string{strings.TrimSuffix(numberSign.ReplaceAllString(word, "$1"), "/")} // a copied web address often ends with a slash
}

var likeEscaper = strings.NewReplacer(`\`, `\\`, "%", `\%`, "_", `\_`)

// PatternOf returns the pattern of LIKE for the texts that contain a term.
func PatternOf(term string) string {
	return "%" + likeEscaper.Replace(term) + "%"
}

var arrayEscaper = strings.NewReplacer(`\`, `\\`, `"`, `\"`)

// arrayOf converts texts, and writes the results as an array of PostgreSQL.
func arrayOf(texts []string, convert func(string) string) string {
	var elements []string
	for _, text := range texts {
		elements = append(elements, `"`+arrayEscaper.Replace(convert(text))+`"`)
	}
	return "{" + strings.Join(elements, ",") + "}"
}

// createFinds creates search_finds, which reports whether search_form(a || ' ' || b) contains each line of terms. It takes two
// texts, so that one or two columns need no concat_ws, which is slow. The other parameters are hints, with which PostgreSQL decides most
// rows without the slow search_form.
//
// The fastest test for ASCII is that to_ascii changes no byte; 8 stands for LATIN1. The CASE also hides LIKE from the planner, which would
// expect almost no matches, and therefore read all rows instead of following the index of the order.
const createFinds = `
	DO $$ BEGIN
		IF to_regprocedure('search_finds(text, text, text, boolean, text[], text[], text[])') IS NULL THEN
			CREATE OR REPLACE FUNCTION search_uses_hints() RETURNS boolean LANGUAGE sql IMMUTABLE PARALLEL SAFE RETURN true;

			CREATE OR REPLACE FUNCTION search_is_ascii(text) RETURNS boolean LANGUAGE sql IMMUTABLE PARALLEL SAFE
			RETURN (to_ascii($1, 8) = $1 COLLATE "C") IS NOT FALSE;

			CREATE FUNCTION search_finds(a text, b text, terms text, is_ascii boolean, patterns text[], outlines text[], sketches text[])
			RETURNS boolean LANGUAGE sql IMMUTABLE PARALLEL SAFE
			RETURN CASE
				WHEN NOT is_ascii THEN (a || b COLLATE "C") ~ ALL (sketches) AND search_form(a || ' ' || b COLLATE "C") LIKE ALL (patterns)
				WHEN lower(a || b COLLATE "C") NOT LIKE ANY (outlines) THEN false
				WHEN terms LIKE '% %' THEN search_form(a || ' ' || b COLLATE "C") LIKE ALL (patterns)
				ELSE replace(replace(lower(a || ' ' || b COLLATE "C"), '''', ''), chr(96), '') LIKE ALL (patterns) END;
		END IF;
	END $$`

// init gives the functions to all connections of this program to SQLite.
func init() {
	no := func(*sqlite.FunctionContext, []driver.Value) (driver.Value, error) { return false, nil }
	sqlite.MustRegisterDeterministicScalarFunction("search_uses_hints", 0, no)
	sqlite.MustRegisterDeterministicScalarFunction("search_is_ascii", 1, no) // it stands only in a hint, so it is never called
	sqlite.MustRegisterFunction("search_finds", &sqlite.FunctionImpl{NArgs: 7, Deterministic: true, VolatileArgs: true, Scalar: finds})
}

// finds runs for thousands of rows in each search, so it avoids allocations. It must not keep its arguments, which are SQLite's memory.
func finds(_ *sqlite.FunctionContext, args []driver.Value) (driver.Value, error) {
	a, _ := args[0].(string)
	b, _ := args[1].(string)
	terms, _ := args[2].(string)
	form := appendSimpleText(make([]byte, 0, 256), a)
	form = appendSimpleText(appendSimple(form, ' '), b)
	for terms != "" {
		var term string
		term, terms, _ = strings.Cut(terms, "\n")
		if !bytes.Contains(form, []byte(term)) {
			return false, nil
		}
	}
	return true, nil
}

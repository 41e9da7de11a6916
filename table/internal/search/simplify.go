package search

import (
	"bytes"
	"database/sql/driver"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
	"modernc.org/sqlite"
)

// SimplifySQL is the name of the SQL function that returns the same as Simplify. Indexes store its results, and PostgreSQL keeps the
// function that it has. So if you change a rule in this file, give new names to search_form and search_finds.
const SimplifySQL = "search_form"

const (
	apostrophes = "'`\u00B4\u02B9\u02BB-\u02BF\u05F3\u2018-\u201B\u2032\u2035\u2039\u203A\uA78C"
	// accents include the optional vowels of Hebrew and Arabic. The marks of other scripts make other letters, so they stay.
	accents = "\u0300-\u0305\u0307-\u036F\u1AB0-\u1AFF\u1DC0-\u1DFF\uFE20-\uFE2F" +
		"\u0591-\u05BD\u05BF\u05C1\u05C2\u05C4\u05C5\u05C7\u0640\u064B-\u065F\u0670"
	invisibles = "\u0080-\u0084\u0086-\u009F\u00AD\u061C\u115F\u1160\u17B4\u17B5\u180B-\u180F\u200B-\u200F\u202A-\u202E\u2060-\u206F" +
		"\uFE00-\uFE0F\uFEFF\uFFF9-\uFFFC\U000E0000-\U000E01EF"

	// ignored are the characters that Simplify removes, written as between the brackets of a regular expression.
	ignored = apostrophes + accents + invisibles

	// spellings are the replacements that Unicode's decomposition lacks. U+0306 is the accent of ă, which is also a part of the letter й.
	spellings = "ß=ss,æ=ae,œ=oe,þ=th,ø=o,ł=l,đ=d,ð=d,ħ=h,ŧ=t,ı=i,ς=σ,×=x,\u06CC=\u064A,\u0649=\u064A,\u06A9=\u0643,\u0306=," +
		"\u2010=-,\u2012=-,\u2013=-,\u2014=-,\u2015=-,\u2043=-,\u2212=-,\u05BE=-,\u2044=/,\u2215=/,\u301C=~," +
		"\u0085= ,\u1680= ,\u2028= ,\u2029= ,\u2800= ,\u05F4=\"," + `“=",”=",„=",‟=",«=",»=",″=",ʺ="`
)

// createSimplify creates search_form on PostgreSQL. It nests one replace for each of the spellings, which is much faster than translate.
// The signs ´ and ″ go first, because they would decompose into a space and into apostrophes. A function with that name in a later schema
// may be another program's.
const createSimplify = `
	DO $$ DECLARE
		respelled text := 'replace(form, ''` + "и\u0306" + `'', ''й'')';
		pair text;
	BEGIN
		IF to_regprocedure(quote_ident(current_schema()) || '.search_form(text)') IS NOT NULL THEN
			RETURN;
		END IF;
		FOREACH pair IN ARRAY string_to_array('` + spellings + `', ',') LOOP
			respelled := format('replace(%s, %L, %L)', respelled, left(pair, 1), substr(pair, 3));
		END LOOP;
		EXECUTE format($create$
			CREATE FUNCTION search_form(text) RETURNS text LANGUAGE plpgsql IMMUTABLE STRICT PARALLEL SAFE COST 10 AS $body$
			DECLARE
				form text COLLATE "C" := $1;
			BEGIN
				IF length(form) < octet_length(form) THEN
					form := lower(normalize(replace(replace(form, '´', ''), '″', '"'), NFKD) COLLATE "und-x-icu");
					form := regexp_replace(form, %L, '', 'g');
				END IF;
				form := replace(replace(lower(form), '''', ''), chr(96), '');
				IF length(form) < octet_length(form) THEN
					form := %s;
					IF form IS NOT NORMALIZED THEN
						form := normalize(form);
					END IF;
				END IF;
				RETURN regexp_replace(form, '\s\s+|[\t-\r]', ' ', 'g');
			END $body$
		$create$, $class$[` + ignored + `]$class$, respelled);
	END $$`

// init gives search_form to all connections of this program to SQLite.
func init() {
	sqlite.MustRegisterDeterministicScalarFunction(SimplifySQL, 1, func(_ *sqlite.FunctionContext, args []driver.Value) (driver.Value, error) {
		if text, ok := args[0].(string); ok {
			return Simplify(text), nil
		}
		return args[0], nil
	})
}

// Simplify removes the differences that a search ignores: case, accents, apostrophes, invisible characters, widths, ligatures, and the
// kinds of dashes, quotes and spaces. "O’Hara  Café" becomes "ohara cafe".
func Simplify(text string) string {
	return string(appendSimpleText(make([]byte, 0, 256), text))
}

// appendSimpleText appends Simplify(text). Its first two cases are shortcuts for the most common characters.
func appendSimpleText(form []byte, text string) []byte {
	mayCompose := false
	for i, r := range text {
		switch {
		case 'a' <= r && r <= 'z' || '(' <= r && r <= '@' || r == ' ' && len(form) > 0 && form[len(form)-1] != ' ':
			form = append(form, byte(r))
		case 'A' <= r && r <= 'Z':
			form = append(form, byte(r)-'A'+'a')
		case r < utf8.RuneSelf || r == '´' || r == '″':
			form = appendSimple(form, r)
		default:
			parts := norm.NFKD.PropertiesString(text[i:]).Decomposition()
			if parts == nil {
				form = appendSimple(form, r)
			}
			for _, part := range string(parts) {
				form = appendSimple(form, part)
			}
			mayCompose = mayCompose || r > 'ѿ' // the Latin, Greek and Cyrillic letters up to this one have lost their marks
		}
	}
	if mayCompose {
		return append(form[:0], norm.NFC.String(string(form))...)
	}
	return form
}

// appendSimple appends what remains of a decomposed character.
func appendSimple(form []byte, r rune) []byte {
	if r == '\u0306' && bytes.HasSuffix(form, []byte("и")) {
		return append(form[:len(form)-len("и")], "й"...)
	}
	replacement, isReplaced := " ", true
	if r != ' ' && (r < '\t' || r > '\r') {
		r = unicode.ToLower(r)
		replacement, isReplaced = replacements[r]
	}
	switch {
	case !isReplaced:
		return utf8.AppendRune(form, r)
	case replacement == " " && len(form) > 0 && form[len(form)-1] == ' ':
		return form
	default:
		return append(form, replacement...)
	}
}

// replacements has the spellings, and "" for the ignored characters.
var replacements = func() map[rune]string {
	all := map[rune]string{}
	for _, r := range charactersOf(ignored) {
		all[r] = ""
	}
	for pair := range strings.SplitSeq(spellings, ",") {
		from, to, _ := strings.Cut(pair, "=")
		all[[]rune(from)[0]] = to
	}
	return all
}()

// charactersOf returns a, b, c and x for "a-cx".
func charactersOf(class string) []rune {
	var all []rune
	written := []rune(class)
	for i, r := range written {
		if r != '-' {
			all = append(all, r)
			continue
		}
		for between := written[i-1] + 1; between < written[i+1]; between++ {
			all = append(all, between)
		}
	}
	return all
}

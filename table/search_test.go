package table_test

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"unicode"

	"golang.org/x/text/unicode/rangetable"

	"github.com/lockstep-go/lockstep/table"
)

type textRow struct {
	ID   string `db:"id" form:"server"`
	Name string `json:"name" db:"name" fieldtag:"title,search,sort"`
	Note string `db:"note" fieldtag:"search"`
}

var textRows = table.New[textRow](table.Scope[string]{}, table.Def{Name: "texts", Alias: "t"})

const namesForReader = `SELECT string_agg(name, '|' ORDER BY nullif(name, '') COLLATE reader NULLS LAST) FROM texts`

// addTexts creates the table texts, with names that are separated by |.
func (d database) addTexts(names string) {
	d.prepare()
	d.exec(`CREATE TABLE texts (id text, created bigint, name text, note text)`)
	for name := range strings.SplitSeq(names, "|") {
		d.exec(`INSERT INTO texts (name) VALUES ($1)`, name)
	}
}

// found returns the names that a search finds, separated by |. It checks that the conditions for a text index find the same.
func (d database) found(search string) string {
	d.t.Helper()
	searched, indexed := textRows.List(table.ListState[string]{Search: search, Sort: "name"}), textRows.List(table.ListState[string]{Sort: "name"})
	for _, pattern := range table.SearchPatterns(search) {
		indexed.Where(`search_form(concat_ws(' ', name, note)) LIKE ? ESCAPE '\'`, pattern)
	}
	read := func(q table.Query[textRow]) string {
		rows, err := q.All(d.t.Context(), d)
		must(d.t, err)
		var names []string
		for _, row := range rows {
			names = append(names, row.Name)
		}
		return strings.Join(names, "|")
	}
	names := read(searched)
	want(d.t, fmt.Sprintf("%+q beside its patterns", search), names, read(indexed))
	return names
}

// Each text finds those of its group, and no other.
func TestSearchFindsTextsThatLookAlike(t *testing.T) {
	onBoth(t, func(t *testing.T, d database) {
		groups := []string{
			"O'Hara|o’hara|O‘HARA|O`Hara|O´Hara|Oʼhara|Ohara", "Café|cafe|CAFE\u0301|Ｃａｆｅ|𝐂𝐚𝐟𝐞", "Straße|STRASSE|STRAẞE", "ﬂuﬀ|Fluff",
			"Diyarbakır|DİYARBAKIR|diyarbakir", "Οδός|ΟΔΟΣ|οδοσ", "Søren|SOREN", "Łódź|lodz", "Đặng|Ðang|dang", "Æsir|aesir", "Œuvre|oeuvre",
			"A-7|a–7|A‑7|a−7|A—7", `27"x3|27″×3|27”x3`, "New York|new\u00A0york|New \n York|new\u3000york", "m²|M2", "½|1/2", "❤|❤\uFE0F",
			"Donau|Do\u00ADnau|\uFEFFDo\u200Bnau\u200E", "Ёлка|елка", "мой|МОИ\u0306", "мои", "שָׁלוֹם|שלום", "أَحْمَد|احمد", "علي|علی",
			"バス|ﾊﾞｽ|ハ\u3099ス", "パス", "バズ", "하", "한|\u1112\u1161\u11AB", "कल", "कुल", "ปา", "ป่า",
		}
		d.addTexts(strings.Join(groups, "|"))
		for _, group := range groups {
			all := d.text(namesForReader+` WHERE $1 LIKE '%|' || name || '|%'`, "|"+group+"|")
			for text := range strings.SplitSeq(group, "|") {
				want(t, text, d.found(text), all)
			}
		}
	})
}

func TestSearchFollowsTheHabitsOfSearchBoxes(t *testing.T) {
	onBoth(t, func(t *testing.T, d database) {
		d.addTexts("John \n Smith|Smith, John|50%|a_b|a\\b|-5|C#|Nr. 1042|Why?|é[^]{x}")
		d.exec(`INSERT INTO texts (name, note) VALUES ('Ada', 'Lovelace')`)
		const first, second, both = "John \n Smith", "Smith, John", "John \n Smith|Smith, John"
		for search, names := range map[string]string{
			"smith john": both, "Smith, John": both, "(john) – smith.": both, "smi*": both, `"smith joh`: both, "jo\x00hn": both,
			`"john smith"`: first, "“John Smith”": first, "„john smith“,": first, "« john smith »": first, `"smith,"`: second,
			"Smith,John": both, "john-smith": both, "#50": "", "#1042": "Nr. 1042", "jo-hn": "", "smith-jo-john": both, "#": "C#", "ada/": "Ada",
			"lovelace ada": "Ada", `"ada lovelace"`: "Ada", "adalovelace": "", "john ada": "", "jhn": "", "\xff": "", "NULL": "",
			"%": "50%", "％": "50%", "_": "a_b", `\`: `a\b`, "-5": "-5", "-": "-5", "c#": "C#", "?": "Why?", "e[^]{x": "é[^]{x}", `"`: "",
		} {
			want(t, search, d.found(search), names)
		}
	})
}

// digest applies a SQL function to texts, and returns a hash of the results.
func (d database) digest(function string, texts []string) string {
	list, err := json.Marshal(texts)
	must(d.t, err)
	each := d.either(`json_each($1)`, `json_array_elements_text($1) WITH ORDINALITY t (value, key)`)
	results := d.text(`SELECT string_agg(`+function+`(value), '|' ORDER BY key) FROM `+each, string(list))
	return fmt.Sprintf("%.8x", sha256.Sum256([]byte(results)))
}

// knownCharacters returns those of Unicode 13, which is the version of PostgreSQL 14.
func knownCharacters() []string {
	var all []string
	rangetable.Visit(rangetable.Assigned("13.0.0"), func(r rune) {
		if r != 0 && !unicode.In(r, unicode.Co, unicode.Cs) {
			all = append(all, string(r))
		}
	})
	return all
}

// randomTexts mixes characters that affect their neighbors or have a meaning in a pattern. It always returns the same texts.
func randomTexts(count int) []string {
	random := rand.New(rand.NewPCG(1, 2))
	alphabets := [][]rune{
		[]rune("aAsS1 \t'`\"%_\\-[]^"), []rune("aesSßæéÆĳiİı'’´″“ \u00A0\u00AD\u0301\u0323ﬁ™…½–"), []rune("иИйеёΣσςά\u0306\u0308\u200B '"),
		[]rune("かがハｶﾞ\u3099゛하한ㄴ\u1112\u1161\u11AB\u200D'"), []rune("कनऩ\u093C\u094D\u09C7\u09BEป\u0E48\u0E38ำأیئ\u064E\uFE0F"),
	}
	texts := make([]string, count)
	for i := range texts {
		alphabet := alphabets[i%len(alphabets)]
		for range 1 + random.IntN(10) {
			texts[i] += string(alphabet[random.IntN(len(alphabet))])
		}
	}
	return texts
}

// Indexes store these results, so a function with other results needs another name. Both databases have the same digests.
func TestSearchFunctionsKeepTheirResults(t *testing.T) {
	onBoth(t, func(t *testing.T, d database) {
		d.addTexts("Grüner Tee|Gruner Tee|Grün")
		want(t, "fold of characters", d.digest("fold", knownCharacters()), "d339dd2fda046d1d")
		want(t, "fold of texts", d.digest("fold", randomTexts(5000)), "f5a9495a035f2a51")
		want(t, "search_form of characters", d.digest("search_form", knownCharacters()), "af52e04fe11e71e7")
		want(t, "search_form of texts", d.digest("search_form", randomTexts(5000)), "e298a6b2754b9883")
		want(t, "has_words", d.text(namesForReader+` WHERE has_words(name, 'tee grün', '{%tee%,%gr%n%}')`), "Grüner Tee")
	})
}

func TestSearchShortcutsLoseNoRow(t *testing.T) {
	onBoth(t, func(t *testing.T, d database) {
		texts := randomTexts(120)
		d.addTexts(strings.Join(texts, "|"))
		for _, text := range texts {
			form := []rune(d.text(`SELECT search_form($1)`, text))
			for _, search := range []string{text, string(form[len(form)/2:])} {
				if !strings.Contains("|"+d.found(search)+"|", "|"+text+"|") {
					t.Errorf("%+q does not find %+q", search, text)
				}
			}
		}
	})
}

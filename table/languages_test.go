package table_test

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

var (
	latinWord         = regexp.MustCompile(`\p{Latin}+`)
	placeholderOrWord = regexp.MustCompile(`\{\w+\}|[A-Za-z]+`)
	tag               = regexp.MustCompile(`<[^>]*>`)
	readAttribute     = regexp.MustCompile(` (?:aria-label|data-label|title|placeholder|alt)="([^"]*)"`)
	encodings         = regexp.MustCompile(`(?s)<select[^>]* name="encoding".*?</select>`) // has their names, and how each reads the file
	rowMark           = regexp.MustCompile(`row(?:_[a-z2-7]*|…)`)
	entity            = regexp.MustCompile(`&#?\w+;`)
)

// readable returns the texts of a page, with those in the attributes that people read or hear.
func readable(page *webtest.Page) string {
	markup := encodings.ReplaceAllString(page.Find("body")[0].HTML(), "")
	text := page.Text("title") + " " + tag.ReplaceAllString(markup, " ")
	for _, attribute := range readAttribute.FindAllStringSubmatch(markup, -1) {
		text += " " + attribute[1]
	}
	return entity.ReplaceAllString(rowMark.ReplaceAllString(text, " "), " ")
}

// tourImport returns what a user reads in each state of an import, by the name of the state. Its files have no Latin letters apart from
// their heads, which it takes from the export.
func (s site) tourImport() map[string]string {
	const list = acme + "/items"
	must(s.t, insertRow(s.database, s.categories, category{Name: "Чай"}))
	read := map[string]string{}
	see := func(state string, page *webtest.Page) *webtest.Page {
		read[state] = readable(page)
		return page
	}
	upload := func(content string) *webtest.Page {
		page := s.ada.Load(list + "/import")
		page.Form(".import form").Attach("file", webtest.File{Name: "файл", Content: []byte(content)}).Submit()
		return page
	}
	head := strings.TrimPrefix(withoutMarks(s.download(s.ada, list+".csv")), bom)
	draft := s.locale.Translate(s.locale.Language, "Draft")
	right := "Сенча;1.200;3;" + draft + ";;03/04/27;Чай\r\n"
	file := head + right + strings.Repeat(";?;?;?;;;Кофе\r\n", 6) + "Сенча;1;1;" + draft + ";;;;лишнее\r\n" + head

	see("upload", s.ada.Load(list+"/import"))
	see("upload with files and lines", s.ada.Load(acme+"/bills/import"))
	page := s.ada.Load(list + "/import")
	page.Form(".import form").Submit()
	see("no file", page)
	for _, content := range []string{"PK\x03\x04\x14\x00", "<?xml", " \n", head, head + `"Чай`} {
		see("refusal of "+content, upload(content))
	}
	page = see("asking for a head", upload("Что;Имя\nЧай;Кофе"))
	page.Form("#import form").Fill("head", "1").Press("#import-check")
	page = see("asking for a column", s.finishImport(s.ada, page))
	page.Form("#import form").Press("#import-check")
	see("no answer", page).Form("#import form").Press("#import-cancel")
	see("cancelled", page)

	page = see("asking", upload(file))
	page.Form("#import form").Fill("columns.5.dates", "day").Fill("columns.1.numbers", ",").Press("#import-check")
	page = see("checked", s.finishImport(s.ada, see("checking", page)))
	want(s.t, "pages of errors", len(page.Find("#page-right")), 1)
	see("second page", s.ada.Load(page.URL()+"?page=2"))
	read["errors.csv"] = s.download(s.ada, page.URL()+"/errors.csv")
	page.Form("#import form").Fill("columns.5.dates", "month").Press("#import-confirm")
	page = s.finishImport(s.ada, see("checking again", page))
	page.Form("#import form").Press("#import-confirm")
	see("done", s.finishImport(s.ada, see("storing", page)))
	want(s.t, "stored", s.count(`items WHERE price = 120000 AND status = 'draft' AND released = '2027-03-04 00:00:00'`), 1)

	s.exec(`UPDATE items SET stock = 4`)
	page = s.ada.Load(page.URL())
	page.Form("#import form").Press("#import-undo")
	see("undone", s.finishImport(s.ada, see("undoing", page)))
	read["kept.csv"] = s.download(s.ada, page.URL()+"/kept.csv")

	page = see("repeated", upload(file))
	page.Form("#import form").Fill("columns.5.dates", "day").Fill("columns.1.numbers", ",").Press("#import-check")
	must(s.t, s.perform("import_rows", s.nextStep(page), 13))
	see("stopped", s.ada.Load(page.URL()))
	see("recent", s.ada.Load(list+"/import"))
	read["export"] = strings.ReplaceAll(withoutMarks(s.download(s.ada, list+".csv")), ";draft;", ";;") // an export has the stored value of an enum

	export := strings.ReplaceAll(s.download(s.ada, list+".csv"), ";draft;", ";"+draft+";")
	s.exec(`UPDATE items SET stock = 5`)
	page = see("asking about marks", upload(edited(export, ";4;", ";6;")+lineWith(export, "Сенча")))
	page.Form("#import form").Fill("copies", "first").Press("#import-check")
	see("newer values", s.finishImport(s.ada, page))
	wantPart(s.t, "newer values", read["newer values"], s.locale.Translate(s.locale.Language, "In the file"))
	must(s.t, insertRow(s.database, s.samples, sample{E: new(true), C: new(1234.5)}))
	read["export of a checkbox"] = withoutMarks(s.download(s.ada, acme+"/samples.csv"))
	wantPart(s.t, "number in the export", read["export of a checkbox"], `;"1234,5";`)
	return read
}

// wantNoWords fails for the Latin words of a tour for which a function is true.
func wantNoWords(t *testing.T, read map[string]string, isUnwanted func(word string) bool) {
	t.Helper()
	for state, text := range read {
		if words := slices.DeleteFunc(latinWord.FindAllString(text, -1), func(w string) bool { return !isUnwanted(w) }); len(words) > 0 {
			t.Errorf("%q has the words %q in:\n%s", state, slices.Compact(words), strings.Join(strings.Fields(text), " "))
		}
	}
}

// germanOfShop has the texts of the shop itself.
var germanOfShop = map[string]string{
	"Records": "Einträge", "Price": "Preis", "Stock": "Bestand", "Notes": "Notizen", "Released": "Erschienen", "Category": "Kategorie",
	"Subject": "Betreff", "Seller": "Verkäufer", "Lines": "Posten", "Pdf": "PDF", "Draft": "Entwurf", "Active": "Aktiv", "Items": "Artikel",
	wrongLength: "Geben Sie 1 bis 200 Zeichen ein.", "Choose a status.": "Wählen Sie einen Status.", "it is no amount.": "es ist kein Betrag.",
	"it needs a year of four digits.": "das Jahr braucht vier Ziffern.",
}

func german() *table.Locale {
	return &table.Locale{Language: "de-DE", Translate: func(_, text string) string { return germanOfShop[text] }}
}

func TestGermanImportAndExportShowNoEnglishWord(t *testing.T) {
	withShop(t, func(t *testing.T, shop shop) {
		wordsOf := func(all []string) []string {
			return latinWord.FindAllString(strings.ToLower(strings.Join(all, " ")), -1)
		}
		inEnglish := wordsOf(slices.AppendSeq(web.Texts(), maps.Keys(germanOfShop)))
		var translations []string
		for _, text := range slices.AppendSeq(slices.Collect(maps.Values(texts.German)), maps.Values(germanOfShop)) {
			translations = append(translations, regexp.MustCompile(`\{\w+\}`).ReplaceAllString(text, ""))
		}
		inGerman := wordsOf(translations)
		wantNoWords(t, defineShop(shop.database, german()).serve(t, idle).tourImport(), func(word string) bool {
			word = strings.ToLower(word)
			return len(word) > 1 && slices.Contains(inEnglish, word) && !slices.Contains(inGerman, word)
		})
	})
}

func TestTranslatedImportAcceptsTheEnglishHeads(t *testing.T) {
	withShop(t, func(t *testing.T, shop shop) {
		s := defineShop(shop.database, german()).serve(t, idle)
		must(t, insertRow(s.database, s.categories, category{Name: "Tee"}))
		page := s.ada.Load(acme + "/items/import")
		file := webtest.File{Name: "items.csv", Content: []byte("Name;Price;Stock;Status;Category\nSencha;5;3;draft;Tee\n")}
		page.Form(".import form").Attach("file", file).Submit()
		page = s.finishImport(s.ada, page)
		page.Form("#import form").Press("#import-confirm")
		s.finishImport(s.ada, page)
		want(t, "items with a category", s.count(`items WHERE category_id IS NOT NULL`), 1)
	})
}

func TestLabelOfAFieldWinsOverTheEnglishNameOfAnother(t *testing.T) {
	withShop(t, func(t *testing.T, shop shop) {
		crossed := &table.Locale{Language: "de", Translate: func(_, text string) string {
			return map[string]string{"Price": "Stock", "Stock": "Bestand"}[text]
		}}
		s := defineShop(shop.database, crossed).serve(t)
		confirmCSV(uploadCSV(s.ada, acme+"/items", "Name;Bestand;Stock;Status\nSencha;3;5;draft\n"))
		want(t, "items", s.count(`items WHERE price = 500 AND stock = 3`), 1)
	})
}

// inCyrillic replaces each letter of a text apart from its placeholders. So a Latin word on a page has not passed Translate, even if it
// fills the placeholder of a text that has.
func inCyrillic(_, text string) string {
	return placeholderOrWord.ReplaceAllStringFunc(text, func(word string) string {
		if word[0] == '{' {
			return word
		}
		return strings.Map(func(letter rune) rune { return letter - 'a' + 'а' }, strings.ToLower(word))
	})
}

func TestEachWordOfAnImportAndAnExportPassesTranslate(t *testing.T) {
	withShop(t, func(t *testing.T, shop shop) {
		s := defineShop(shop.database, &table.Locale{Language: "de-DE", Translate: inCyrillic}).serve(t, idle)
		wantNoWords(t, s.tourImport(), func(word string) bool { return !slices.Contains([]string{"MB", "UTC", "Mar", "Apr"}, word) })
	})
}

func TestMessagesOfRowsAreInTheLanguageOfTheirScope(t *testing.T) {
	withShop(t, func(t *testing.T, shop shop) {
		s := defineShop(shop.database, german())
		s.addItems()
		wantRefusal(t, "in use", deleteRows(s.database, s.categories, "tea"), "Nichts wurde gelöscht, weil „Tea“ noch in Artikel verwendet wird.")
		wantRefusal(t, "reference", insertRow(s.database, s.items, item{CategoryID: "secret"}),
			"category_id: Diesen Eintrag gibt es nicht mehr. Wählen Sie einen anderen.")
		want(t, "title", s.items.Title(item{}), "Ohne Titel")
	})
}

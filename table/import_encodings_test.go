package table_test

import (
	"fmt"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/japanese"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
)

const lostCharacter = "A character of this cell is lost"

func encoded(t *testing.T, e encoding.Encoding, text string) string {
	t.Helper()
	content, err := e.NewEncoder().String(text)
	must(t, err)
	return content
}

func TestUTF8AndByteOrderMarksNeedNoQuestion(t *testing.T) {
	s := withSamples(t)
	for _, e := range []encoding.Encoding{
		unicode.UTF8, unicode.UTF8BOM, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), unicode.UTF16(unicode.BigEndian, unicode.UseBOM),
	} {
		s.wantSamples(encoded(t, e, "A,B\r\n\"Zoë 😀\",1"), "Zoë 😀,1")
	}
	s.wantSamples("A\nCafé", "CafÃ©", "encoding=Windows-1252") // the user can still choose
}

func TestUserChoosesAnyOtherEncodingByALineOfTheFile(t *testing.T) {
	s := withSamples(t)
	for _, c := range []struct {
		name, text, answer string
		encoding           encoding.Encoding
	}{
		{"Windows-1252", "Müller", `"Müller",1 Western European (Windows-1252)`, charmap.Windows1252},
		{"Windows-1250", "Łukasz", `"Łukasz",1 Central European (Windows-1250)`, charmap.Windows1250},
		{"Windows-1251", "Щука", `"Щука",1 Cyrillic (Windows-1251)`, charmap.Windows1251},
		{"Mac Roman", "Zoë", `"Zoë",1 Western European (Mac Roman)`, charmap.Macintosh},
		{"Shift-JIS", "山田ポ表", `"山田ポ表",1 Japanese (Shift-JIS)`, japanese.ShiftJIS},
		{"UTF-16", "Ann", "A,B UTF-16More", unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)},
		{"UTF-16BE", "Zoë", "A,B UTF-16BE", unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)},
		{"UTF-32", "Zoë", "A,B UTF-32 ", utf32.UTF32(utf32.LittleEndian, utf32.UseBOM)},
		{"UTF-32BE", "Zoë", "A,B UTF-32BE", utf32.UTF32(utf32.BigEndian, utf32.UseBOM)},
	} {
		content := encoded(t, c.encoding, "A,B\r\n\""+c.text+"\",1\r\n")
		wantPart(t, "answers", s.importedSamples(content), c.answer)
		s.wantSamples(content, c.text+",1", "encoding="+c.name)
	}
	s.wantQuestion(bom+"A\nZo\xEB", "Zoë", "encoding=Windows-1252")
}

func TestQuestionShowsTheLineThatTellsEncodingsApart(t *testing.T) {
	s := withSamples(t)
	polish := encoded(t, charmap.Windows1250, "A\nKraków\nŁódź\nRzeszów")
	wantPart(t, "similar encodings", s.importedSamples(polish), "£ódŸ · Kraków Western European (Windows-1252) Łódź · Kraków Central European")
	for text, e := range map[string]*charmap.Charmap{
		"Kovács Péter\nSzőke":                           charmap.Windows1250,
		"Đuro\nKovačević":                               charmap.Windows1250,
		"számlák/2026/01/INV-000123/scan/2/Győr":        charmap.Windows1250,
		"Gül Öztürk\nAyşe":                              charmap.Windows1254,
		"Müller Jörg has a long name and pays with\n5€": charmap.ISO8859_15,
		"Müller Jörg has a long name and pays with 5€":  charmap.ISO8859_15,
	} {
		words := strings.Fields(strings.ReplaceAll(text, "/", " "))
		wantPart(t, "the word that Windows-1252 misreads", s.importedSamples(encoded(t, e, "A\n"+text)), words[len(words)-1])
	}
	late := "A\n" + strings.Repeat("Tea\n", 5000) + strings.Repeat("long ", 200) + "Zo\xEB"
	wantPart(t, "accent at the end", s.importedSamples(late), "…Zoë Western European (Windows-1252)")
	wantPart(t, "two encodings", s.importedSamples("A\nCafé\nZo\xEB"), "Zoë · CafÃ© Western European (Windows-1252)")
}

func TestCellThatTheChosenEncodingCannotReadIsAnError(t *testing.T) {
	s := withSamples(t)
	for content, name := range map[string]string{
		"A\nCafé\nZo\xEB":         "UTF-8",
		"A\nCafé\nZo\uFFFD":       "UTF-8",
		bom + "A\nCafé\nZo\xEB":   "UTF-8",
		"A\nCafé\nZo\x00e":        "UTF-8",
		"A\nCaf\xE9\n\x93Zoe\x94": "ISO-8859-15",
	} {
		what := fmt.Sprintf("%q", content)
		wantPart(t, what, s.importedSamples(content), "Which spelling is right?")
		result := s.importedSamples(content, "encoding="+name)
		wantPart(t, what, result, "Ready to import 1 row")
		wantPart(t, what, result, lostCharacter)
	}
}

func TestExportWithALostCharacterIsStillReadAsAnExport(t *testing.T) {
	s := withSamples(t)
	s.exec(`INSERT INTO samples (id, created, a) VALUES ('1', 1, '007'), ('2', 2, $1)`, "Zo\uFFFD")
	page, _ := s.answer(attachCSV(s.ada.Load(acme+"/samples/import"), exportOf(s.database, s.samples)), []string{"encoding=UTF-8"})
	wantPart(t, "the guarded text", cellsOf(page, "#import-preview"), "3|Equal|007|")
	wantPart(t, "the other", page.Text("#import-errors ~ *"), lostCharacter)
}

// Release 0.7 has recognized UTF-16 without a mark, so its waiting import has no answer for the encoding.
func TestWaitingImportWhoseEncodingWasGuessedAsksWhenItIsReadAgain(t *testing.T) {
	s := withSamples(t)
	content := encoded(t, unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM), "A,Town\nZoë,x\nAnn,y")
	page, _ := s.answer(attachCSV(s.ada.Load(acme+"/samples/import"), content), []string{"encoding=UTF-16", "columns.1.field=g"})
	s.exec(`UPDATE csv_imports SET document = json_remove(document, '$.answers.encoding', '$.survey.spellings', '$.survey.doubts_encoding')`)

	page, _ = s.answer(s.ada.Load(page.URL()), []string{"last=2"})
	wantPart(t, "question", page.Text("#import legend"), "Which spelling is right?")
	page, _ = s.answer(page, []string{"encoding=UTF-16"})
	wantPart(t, "the earlier answers", cellsOf(page, "#import-preview"), "2|New row|Zoë|X\n3|Left out")
}

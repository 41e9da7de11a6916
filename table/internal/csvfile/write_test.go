package csvfile

import (
	"regexp"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/table/internal/locale"
)

func dialectFor(t *testing.T, language string) *Dialect {
	l, err := locale.New(locale.Config{Language: language})
	if err != nil {
		t.Fatal(err)
	}
	return DialectOf(l)
}

// The errors of an import quote cells with characters that no stored text has.
func TestControlCharacterHidesNoFormula(t *testing.T) {
	t.Parallel()
	row := dialectFor(t, "en").AppendRow([]byte("\n"), "a\r=1", "\x00=1", "a;\x00=1")
	if found := regexp.MustCompile(`[,;|\t\r\n][ "\x00]*[-+=@].*`).Find(row); found != nil {
		t.Errorf("%q has the formula %q", row, found)
	}
}

func TestOrdinaryTextIsOnlyQuoted(t *testing.T) {
	t.Parallel()
	d := dialectFor(t, "en")
	for _, text := range []string{
		"Todo:\n- milk", "030 1234, +49 171 555", "cc @ann, @ben", "https://example.com/@40.7,-74.0,15z",
		"Office (Berlin), +49 30 1234", "Office, +49 (30) 1234", "Call; +49 30 1234 (Berlin)", "Urgent!\n- milk", "A | B, -5",
	} {
		if got, want := string(d.AppendRow(nil, "Notes: "+text)), `"Notes: `+text+"\"\r\n"; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// A spreadsheet that splits a text at a separator reads a formula from the sign on, and into the next cell if the text leaves it open.
func TestSignIsGuardedIfWhatFollowsItCanMakeAFormula(t *testing.T) {
	t.Parallel()
	for _, want := range []string{
		"a;~=1", "a; ~＝1", "a;~+SUM(1)", "a;~@sum (1)", "a;~-LOG10(1)", "a;~+1+(SUM)(1)", "a;~＋SUM（1）", "a;~-cmd|x", "a;~+Sheet!A1",
		"a;~-1&", "a;~-1& ", "a;~-", "a;~-(", "a;~-((1)", `a;~+1&"x`, `a;"~+f()`, "a;~+f(1);-2", "f(1);~=1;-2",
	} {
		cell := quoted(strings.ReplaceAll(want, "~", ""), ',')
		if got := strings.NewReplacer("\uFEFF", "~", `""`, `"`).Replace(cell[1 : len(cell)-1]); got != want {
			t.Errorf("got %q, want %q, where ~ is the guard", got, want)
		}
	}
}

func TestRowHasTheMarksAndWordsOfItsLanguage(t *testing.T) {
	t.Parallel()
	for language, want := range map[string]string{
		"en":    "1234.5,Yes,4. Dez\r\n",
		"de":    "\"1234,5\";Ja;'4. Dez\r\n",
		"de-CH": "1234.5;Ja;'4. Dez\r\n",
	} {
		if got := string(dialectFor(t, language).AppendRow(nil, 1234.5, true, "4. Dez")); got != want {
			t.Errorf("%s: got %q, want %q", language, got, want)
		}
	}
}

package csvfile

import (
	"regexp"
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
	for _, text := range []string{"Todo:\n- milk", "030 1234, +49 171 555", "cc @ann, @ben", "https://example.com/@40.7,-74.0,15z"} {
		if got, want := string(d.AppendRow(nil, "Notes: "+text)), `"Notes: `+text+"\"\r\n"; got != want {
			t.Errorf("got %q, want %q", got, want)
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

package web_test

import (
	"fmt"
	"net/url"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web"
)

type importedRow struct {
	Name  string    `json:"name"`
	Count int       `json:"count"`
	At    time.Time `json:"at"`
	Owner string    `json:"owner" form:"server"`
}

func (in importedRow) Validate(p *actors.Problems) {
	p.Check("name", in.Name != "", "missing", "Enter a name.")
	p.Check("count", in.Count > 0, "low", "Enter at least 1.")
}

func TestDecodeReportsEachWrongFieldOnceInTheLanguage(t *testing.T) {
	catalog := map[string]string{"de Count": "Anzahl", "de Enter a name.": "Name fehlt."}
	row, problems, err := web.Decode[importedRow](url.Values{"count": {"x"}, "at": {"4.3.2026 09:05"}, "owner": {"ben"}}, web.DecodeOptions{
		Language:  "de",
		Location:  time.FixedZone("", 3600),
		Translate: func(language, text string) string { return catalog[language+" "+text] },
	})
	if err != nil || row.Owner != "" || row.At.UTC().Hour() != 8 {
		t.Errorf("got %+v, %v", row, err)
	}
	const want = "[{count invalid „Anzahl“ muss eine ganze Zahl sein, etwa 12.} {owner invalid „owner“ ist kein Feld dieses Formulars.} " +
		"{name missing Name fehlt.}]"
	if got := fmt.Sprint(problems); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

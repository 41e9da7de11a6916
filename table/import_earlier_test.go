package table_test

import (
	"fmt"
	"testing"

	"github.com/lockstep-go/lockstep/table/internal/csvimport"
)

// earlierDocument is an import as 0.6 stores it, with verbs for its state and its position. Its user has answered that 1,200 has decimals.
const earlierDocument = `{"resource":"samples","user_id":"ada","scope":"","id":"OLD","step":4,"state":%q,"list":"/teams/acme/samples","name":"1.csv",
	"digest":"d","format":{"encoding":"UTF-8","has_bom":false,"separator":59,"head_line":1,"titles":0},
	"columns":[{"head":"A","samples":["Tea"],"dates":{},"numbers":{}},{"head":"C","samples":["1,200"],"dates":{},"numbers":{"unclear":["1,200"]}}],
	"rows":4,"is_export":false,"footer_line":5,"presets":null,"fields":["a","c"],"dates":"","numbers":",",
	"position":%d,"stored":%[2]d,"skipped":1,"late":0,"problems":1,"has_links":false,"to_line":0}`

func (s site) addEarlierImport(state string, position int) {
	s.exec(`DELETE FROM samples; DELETE FROM csv_imports`)
	s.exec(`INSERT INTO csv_imports VALUES ('OLD', 'ada', 'samples', '', 1, 9999999999, 'd', 4, $1, 0, $2)`, state, fmt.Sprintf(earlierDocument, state, position))
	s.exec(`INSERT INTO csv_import_pieces VALUES ('OLD', 0, $1)`,
		`[{"line":2,"cells":["Tea","1,200"]},{"line":3,"cells":["Jam"]},{"line":4,"cells":["Oil","2,500"]},{"line":5,"cells":["Total","3,700"]}]`)
	s.exec(`INSERT INTO csv_import_problems VALUES ('OLD', 5, 0, '', '', 'This row looks like a total.')`)
}

func TestImportThatRelease06HasBegunContinues(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		const address, stored = acme + "/samples/import/OLD", `samples WHERE a = 'Jam' OR a = 'Oil' AND c = 2.5 OR a = 'Tea' AND c = 1.2`
		s.addEarlierImport("storing", 1)
		must(t, s.perform("csv_import", csvimport.Step{ImportID: "OLD", Number: 4}, 1))
		want(t, "status", s.ada.Load(address).Text("#import-status"), "Imported 3 rows")
		want(t, "the other rows", fmt.Sprint(s.count("samples"), s.count(stored)), "2 2")

		for _, button := range []string{"#import-confirm", "#import-again"} {
			s.addEarlierImport("checked", 0)
			page := s.ada.Load(address)
			want(t, "status", page.Text("#import-status"), "Ready to import 3 rows")
			page.Form("#import form").Press(button)
			if page = s.finishImport(s.ada, page); button == "#import-again" {
				page.Form("#import form").Press("#import-confirm")
				s.runImport(page)
			}
			want(t, "rows after "+button, fmt.Sprint(s.count("samples"), s.count(stored)), "3 3")
		}
	}, idle)
}

package generate

import (
	"strings"
	"testing"
)

// A foreign key permits a reference to another owner's row, whose changes a query with a key would miss.
func TestQueryWithAKeyReadsOnlyRowsOfItsOwner(t *testing.T) {
	f := newFolder(t)
	f.generate("--shared rooms name:string")
	f.generate("clients name:string")
	f.generate("deals client:references")
	f.generate("stays room:references")
	f.generate("calls deal:references stay:references room:references parent:references:calls?")
	wantWords(t, f.files()["features/calls/calls.go"],
		`Label: "(SELECT name FROM clients WHERE id = deals.client_id AND owner || '' = deals.owner)", Reads: map[string]string{ "clients": "owner", },`,
		`stays.room_id)", Reads: map[string]string{ "rooms": "", },`,
		`{Table: "rooms", Label: "name", IsShared: true}`)
}

func TestOutputNamesEachTableWithoutAKey(t *testing.T) {
	f := newFolder(t)
	for _, c := range []struct {
		line   string
		tables int
		want   string
	}{
		{"--shared rooms name:string", 0, ""},
		{"--admin doors room:references user:references", 0, ""},
		{"lists name:string parent:references:lists?", 0, ""},
		{"tasks list:references", 0, ""},
		{"stays room:references", 1, "table rooms reads the open lists of stays again for ALL owners"},
		{"moves a:references:rooms b:references:rooms", 1, "give each owner separate rooms, or store the label in each move"},
		{"bills stay:references", 1, "table rooms reads the open lists of bills"}, // only the label of a stay reads it
		{"--team clients name:string", 0, ""},
		{"--team deals client:references", 0, ""},
		{"--team calls seller:references:users", 1, "table users, such as a registration, reads the open lists of calls again for ALL teams"},
		{"--team visits room:references user:references", 2, "give each team separate rooms"},
	} {
		out := f.generate(c.line)
		hasSteps := strings.Contains(out, `"Tables without a key"`)
		if strings.Count(out, "Each change of the table") != c.tables || hasSteps != (c.tables > 0) || !strings.Contains(out, c.want) {
			t.Errorf("%s: want %d tables and %q, and the output is:\n%s", c.line, c.tables, c.want, out)
		}
	}
}

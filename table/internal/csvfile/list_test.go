package csvfile

import (
	"slices"
	"testing"
)

func TestSplitListReadsWhatPeopleTypeAndWhatJoinListWrites(t *testing.T) {
	odd := []string{"a, b", `12" pipe`, `"quoted"`, "c;d|e", "水、火"}
	for cell, want := range map[string][]string{
		"":                 nil,
		" , ;":             nil,
		"gas,water ; oil,": {"gas", "water", "oil"},
		"gas\r\nhot water": {"gas", "hot water"},
		"水、火":              {"水", "火"},
		`12" pipe, "open`:  {`12" pipe`, `"open`},
		JoinList(odd):      odd,
	} {
		if got := SplitList(cell); !slices.Equal(got, want) {
			t.Errorf("SplitList(%q) = %q, want %q", cell, got, want)
		}
	}
}

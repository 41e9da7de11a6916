package sqlite_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/storetest"
	"github.com/lockstep-go/lockstep/runtime/store/internal/lend"
)

func TestTriggersOfATableWithSeveralUniqueIndexesScanNothing(t *testing.T) {
	s := storetest.NewSchema(t, withTables(t, ":memory:"))
	s.Create("TABLE seats", "(id text PRIMARY KEY, name text UNIQUE, guest integer, UNIQUE (guest, id))")
	s.Exec("INSERT INTO seats VALUES ('1', 'a', 1), ('2', 'b', 1), ('3', 'c', 1)")
	seats := store.Table{Name: "seats", Key: "guest"}
	s.Install(seats)
	s.Counts(seats, "1", "REPLACE INTO seats VALUES ('1', 'x', 2)", "REPLACE INTO seats VALUES ('9', 'b', 2)",
		"UPDATE OR REPLACE seats SET name = 'c' WHERE id = '9'")

	tx := s.Begin()
	query := func(text string) [][]string {
		rows, err := lend.Texts(t.Context(), tx, text)
		if err != nil {
			t.Fatal(err)
		}
		return rows
	}
	var names []string
	for _, trigger := range query("SELECT name, sql FROM sqlite_schema WHERE name LIKE '%seats%before%' ORDER BY name") {
		names = append(names, trigger[0])
		condition := regexp.MustCompile(`WHEN (.*) BEGIN`).FindStringSubmatch(trigger[1])[1]
		for _, step := range query("EXPLAIN QUERY PLAN SELECT " + condition + " FROM seats NEW, seats OLD") {
			if strings.HasPrefix(step[3], "SCAN seats") {
				t.Errorf("%s reads all rows for each write", trigger[0])
			}
		}
	}
	released := []string{"lockstep_live_seats_guest_before_insert_be37d3ae", "lockstep_live_seats_guest_before_update_45a3e1a9"}
	if !slices.Equal(names, released) {
		t.Errorf("the names are %q, so the triggers of 0.5 would count as missing", names)
	}
}

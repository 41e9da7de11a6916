package table_test

import (
	"database/sql"
	"database/sql/driver"
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/table"
)

// These types are no table.Value, and have only some of the usual methods.
type (
	orderNumber int64 // has String
	hundredths  int64 // has MarshalText and UnmarshalText
	wholeHours  int64 // is stored as minutes, with pointer receivers
)

func (n orderNumber) String() string { return fmt.Sprintf("%06d", int64(n)) }

func (h hundredths) MarshalText() ([]byte, error) {
	return fmt.Appendf(nil, "%d.%02d", h/100, h%100), nil
}

func (h *hundredths) UnmarshalText(text []byte) error {
	amount, err := strconv.ParseFloat(strings.Replace(string(text), ",", ".", 1), 64)
	*h = hundredths(amount*100 + 0.5)
	return err
}

func (h *wholeHours) Value() (driver.Value, error) { return int64(*h) * 60, nil }

func (h *wholeHours) Scan(stored any) error {
	*h = wholeHours(stored.(int64) / 60)
	return nil
}

type trip struct {
	ID       string        `json:"id" db:"id" form:"server"`
	Number   orderNumber   `json:"number" db:"number" fieldtag:"title"`
	Fare     hundredths    `json:"fare" db:"fare" fieldtag:"export"`
	Hours    wholeHours    `json:"hours" db:"minutes" fieldtag:"export" number:"local"`
	Latitude float64       `json:"latitude" db:"latitude" fieldtag:"export" number:"point"`
	Line     string        `json:"line" db:"line" fieldtag:"export"` // the library's German has that word for a line of a file
	Stops    sql.NullInt64 `json:"stops" db:"t.minutes / 40" fieldtag:"export" form:"server"`
}

func defineTrips(language string) *table.Table[trip, teamID] {
	scope := table.Scope[teamID]{Column: "team_id", Of: teamOf, Locale: &table.Locale{Language: language}}
	return table.New[trip](scope, table.Def{Name: "trips", Alias: "t", Enums: table.Enums{"line": {"north", "south"}}})
}

func TestFieldsThatAreNoValueSurviveAnExportAndAnImport(t *testing.T) {
	trips := defineTrips("de")
	withShop(t, func(t *testing.T, shop shop) {
		shop.exec(`CREATE TABLE trips (
			id text PRIMARY KEY, created bigint NOT NULL, team_id text NOT NULL,
			number bigint NOT NULL, fare bigint NOT NULL, minutes bigint NOT NULL, latitude double precision NOT NULL, line text NOT NULL)`)
		s := shop.serve(t, func(p *program) { addList(p, "trips", trips) })
		must(t, insertRow(s.database, trips, trip{Fare: 1250, Hours: 2, Latitude: 52.521, Line: "north"}))

		export := withoutMarks(s.download(s.ada, acme+"/trips.csv"))
		want(t, "export", export, bom+"Fare;Hours;Latitude;Line;Stops\r\n\"12,50\";2;\"52,521\";north;3\r\n")
		page := checkCSV(s.ada, acme+"/trips", export+"1;1;1;west;0\r\n")
		wantPart(t, "counts", page.Text("#import-counts"), "Gleich: 1")
		confirmCSV(chooseStored(page, "add"))
		want(t, "error", page.Text("td.message"), "Geben Sie einen dieser Werte ein: North, South.")
		want(t, "rows", s.count(`trips`), 2)
		want(t, "equal rows", s.count(`trips WHERE fare = 1250 AND minutes = 120 AND latitude = 52.521`), 2)
	})
}

func TestTitleKeepsTheTextOfAStringer(t *testing.T) {
	t.Parallel()
	want(t, "zeros", defineTrips("en").Title(trip{Number: 42}), "000042")
	want(t, "groups", defineTrips("en").Title(trip{Number: 20270001}), "20270001")
}

func TestNumberInATitleHasTheMarksOfItsLanguage(t *testing.T) {
	t.Parallel()
	type weight struct {
		ID    string  `json:"id" db:"id" form:"server"`
		Grams float64 `json:"grams" db:"grams" fieldtag:"title" number:"local"`
	}
	for language, title := range map[string]string{
		"en": "-1,234,567.5", "de": "-1.234.567,5", "fr": "-1 234 567,5", "de-CH": "-1’234’567.5", "hi": "-12,34,567.5", "no": "-1 234 567,5",
	} {
		weights := table.New[weight](table.Scope[string]{Locale: &table.Locale{Language: language}}, table.Def{Name: "weights", Alias: "w"})
		want(t, language, weights.Title(weight{Grams: -1234567.5}), title)
	}
}

package table_test

import (
	"database/sql/driver"
	"encoding/json"
	"fmt"
	"math"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/web"
)

// cents is a table.Value whose cells are numbers.
type cents int64

func (c cents) Display() string {
	text, _ := c.Cell()
	return "$" + text
}

func (c cents) Cell() (string, table.CellKind) {
	return fmt.Sprintf("%.2f", float64(c)/100), table.NumberCell
}

func (c cents) Stored(search string) string {
	if c.UnmarshalForm(search, "en") != nil {
		return ""
	}
	return fmt.Sprint(int64(c))
}

func (c *cents) UnmarshalForm(text, language string) error {
	type field struct {
		Number json.Number `json:"number" number:"local"`
	}
	text = strings.NewReplacer("$", "", "(", "-", ")", "").Replace(text)
	in, _, _ := web.Decode[field](url.Values{"number": {text}}, web.DecodeOptions{Language: language})
	amount, err := in.Number.Float64()
	if err != nil {
		return actors.Reject("not_money", "it is no amount.")
	}
	*c = cents(math.Round(amount * 100))
	return nil
}

func (c *cents) UnmarshalJSON(document []byte) error { return json.Unmarshal(document, (*int64)(c)) }

// moment is a table.Value whose cells are times. The empty one is NULL.
type moment string

const shownMoment = "Jan 2, 2006, 15:04"

func (m moment) Display() string {
	at, err := time.Parse(time.DateTime, string(m))
	if err != nil {
		return string(m)
	}
	return at.Format(shownMoment)
}

func (m moment) Cell() (string, table.CellKind) { return string(m), table.DateCell }

func (moment) Stored(search string) string {
	if at, err := time.Parse(shownMoment, search); err == nil {
		return at.Format(time.DateTime)
	}
	if day, err := time.Parse("2.1.2006", search); err == nil {
		return day.Format(time.DateOnly)
	}
	return ""
}

var beginsWithYear = regexp.MustCompile(`^\d{4}-`)

func (m *moment) UnmarshalForm(text, _ string) error {
	if text == "" {
		*m = ""
		return nil
	}
	at, problems, err := web.Decode[time.Time](url.Values{"value": {text}}, web.DecodeOptions{})
	if err != nil || len(problems) > 0 || !beginsWithYear.MatchString(text) {
		return actors.Reject("not_time", "it needs a year of four digits.")
	}
	*m = moment(at.Format(time.DateTime))
	return nil
}

func (m *moment) UnmarshalJSON(document []byte) error { return json.Unmarshal(document, (*string)(m)) }

func (m moment) Value() (driver.Value, error) {
	if m == "" {
		return nil, nil
	}
	return string(m), nil
}

func (m *moment) Scan(stored any) error {
	switch stored := stored.(type) {
	case nil:
	case time.Time:
		*m = moment(stored.Format(time.DateTime + ".999999"))
	default:
		*m = moment(fmt.Sprint(stored))
	}
	return nil
}

// shelf is a table.Value whose cells are texts. The database has 304 for the place 3/4, which a spreadsheet would take for a date.
type shelf int64

func (s shelf) Display() string { return fmt.Sprintf("Aisle %d, level %d", s/100, s%100) }

func (s shelf) Cell() (string, table.CellKind) {
	return fmt.Sprintf("%d/%d", s/100, s%100), table.TextCell
}

func (s shelf) Stored(search string) string {
	if s.UnmarshalText([]byte(search)) != nil {
		return ""
	}
	return fmt.Sprint(int64(s))
}

func (s shelf) MarshalText() ([]byte, error) {
	text, _ := s.Cell()
	return []byte(text), nil
}

func (s *shelf) UnmarshalText(text []byte) error {
	var aisle, level int64
	if _, err := fmt.Sscanf(string(text), "%d/%d", &aisle, &level); err != nil {
		return actors.Reject("not_shelf", "it is no shelf.")
	}
	*s = shelf(100*aisle + level)
	return nil
}

// addVisits adds the fees f1 to f3, and a visit for each, whose three references lead to that fee.
func (s shop) addVisits() {
	s.exec(`
		INSERT INTO fees (id, created, amount, due, shelf) VALUES
			('f1', 1, 123450, '2025-01-01 09:30:00', 304), ('f2', 2, 1234500, '2025-02-02 09:30:00', 1304), ('f3', 3, 900, NULL, NULL);
		INSERT INTO visits (id, team_id, created, fee_id, due_id, shelf_id) SELECT id, 'acme', created, id, id, id FROM fees`)
}

func TestValueIsShownInTitlesAndSortedAsItIsStored(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.addVisits()
		want(t, "own list", titlesOf(s.database, s.fees, "sort=amount"), "$9.00|$1234.50|$12345.00")
		want(t, "reference", titlesOf(s.database, s.visits, "sort=-fee"), "$12345.00|$1234.50|$9.00")
	})
}

func TestListFindsAValueAsItIsShown(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.addVisits()
		for _, search := range []string{"$1,234.50", "1234,5", "Jan 1, 2025, 09:30", "1.1.2025", "2025-01-01", "3/4"} {
			query := "q=" + url.QueryEscape(search)
			want(t, search, titlesOf(s.database, s.fees, query), "$1234.50")
			want(t, search+" in a reference", titlesOf(s.database, s.visits, query), "$1234.50")
			want(t, search+" in another scope", len(pageOf(s.database, s.visits, "beta", query).Rows), 0)
		}
		for _, digits := range []string{"450", "304"} {
			want(t, "the stored digits "+digits, titlesOf(s.database, s.fees, "q="+digits), "")
		}
	})
}

func TestChoicesShowAndFindAValueAsAListDoes(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		s.addVisits()
		for query, labels := range map[string]string{
			"fee":         "$9.00|$1234.50|$12345.00",
			"fee?q=234.5": "$1234.50",
			"due?q=jan":   "Jan 1, 2025, 09:30",
			"shelf":       "Aisle 3, level 4|Aisle 13, level 4",
			"shelf?q=3/4": "Aisle 3, level 4|Aisle 13, level 4",
			"shelf?q=13":  "Aisle 13, level 4",
		} {
			want(t, query, s.ada.Load(acme+"/choices/"+query).Text("#choices"), labels)
		}
	})
}

func TestValuesSurviveAnImportAndAnExportAsCellsAndAsLabels(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		for _, c := range []struct{ list, file, export string }{
			{"fees", "Amount,Due,Shelf\n\"$1,234.5\",4 Mar 2027 9:05,3/4", "Amount,Due,Shelf\r\n1234.50,2027-03-04 09:05:00,'3/4\r\n"},
			{"visits", "Fee,Due,Shelf\n1234.5,2027-03-04 09:05,3/4", "Fee,Due,Shelf\r\n1234.50,2027-03-04 09:05:00,'3/4\r\n"},
		} {
			for _, file := range []string{c.file, bom + c.export} {
				s.exec(`DELETE FROM ` + c.list)
				want(t, "errors of "+file, listedErrors(confirmCSV(uploadCSV(s.ada, acme+"/"+c.list, file))), "")
				want(t, "export of "+file, withoutMarks(s.download(s.ada, acme+"/"+c.list+".csv")), bom+c.export)
			}
		}
		want(t, "stored", s.count(`fees WHERE amount = 123450 AND shelf = 304`), 1)
		wantPart(t, "wrong cell", checkCSV(s.ada, acme+"/fees", "Amount,Shelf\n1,top").Text("td.message"), "it is no shelf.")
	})
}

package main

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/sitetest"
)

const editOfFirstImprint = allImprints + "/m01?edit-row=1"

// siteWithLines gives the imprint m01 the lines a and b, and m02 the line c.
func siteWithLines(t *testing.T) (s wholeSite, ada, ben *webtest.Visitor) {
	s, ada, ben = siteWithMill(t)
	s.Exec(`INSERT INTO imprint_lines (id, team_id, created, imprint_id, position, service_id, quantity, price) VALUES
		('b', 'acme', 1, 'm01', 1, 'jam', 2, 200), ('a', 'acme', 2, 'm01', 0, 'tea', 1, 100), ('c', 'acme', 3, 'm02', 0, 'tea', 3, 300)`)
	return s, ada, ben
}

// storedLines returns the lines of an imprint like "a:tea:1", with "new" for a random id.
func (s wholeSite) storedLines(imprint string) string {
	type line struct {
		Text string `db:"text"`
	}
	const read = `SELECT CASE WHEN length(id) > 1 THEN 'new' ELSE id END || ':' || service_id || ':' || quantity AS text
		FROM imprint_lines WHERE imprint_id = $1 ORDER BY position`
	lines, err := table.ReadAll[line](s.t.Context(), s.App.DB(), read, imprint)
	sitetest.Must(s.t, err)
	var texts []string
	for _, l := range lines {
		texts = append(texts, l.Text)
	}
	return strings.Join(texts, " ")
}

func TestLinesAreChangedAddedAndRemovedInOneSave(t *testing.T) {
	t.Parallel()
	s, ada, ben := siteWithLines(t)
	page, list := ben.Get(allImprints+"/m01"), ben.Get(allImprints+"?page=2")
	form := ada.Load(editOfFirstImprint).Form("dialog form")
	form.Press(`.line:has([name="lines.0.id"]) > button`)
	form.Press("Add line")
	form.Fill("lines.1.quantity", "5").Fill("lines.2.service_id", "tea").Fill("lines.2.quantity", "0").Fill("lines.2.price", "1")
	form.Press("Save")
	sitetest.Want(t, "error", form.Errors()["lines.2.quantity"], "Enter at least 1.")
	sitetest.Want(t, "after the refusal", s.storedLines("m01"), "a:tea:1 b:jam:2")

	form.Fill("lines.2.quantity", "7").Press("Save")
	sitetest.Want(t, "stored", s.storedLines("m01"), "b:jam:5 new:tea:7")
	page.WaitText("#imprint-line-b [data-label=Quantity]", "5")
	list.WaitText("#imprint-m01 [data-label=Total]", "$17.00")
}

func TestLineCannotTakeTheIDOrTheServiceOfAnother(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithLines(t)
	add := func(lines string) int {
		return s.Post(ada, allImprints, `{"subject": "New", "composer_id": "mill", "status": "draft", "due": "2027-01-01", "lines": [`+lines+`]}`)
	}
	const line = `{"id": "c", "service_id": "jam", "quantity": 9, "price": "1"}`
	sitetest.Want(t, "another team's service", add(line+","+strings.Replace(line, "jam", "secret", 1)), http.StatusUnprocessableEntity)
	sitetest.Want(t, "101 lines", add(line+strings.Repeat(","+line, 100)), http.StatusUnprocessableEntity)
	sitetest.Want(t, "imprints", s.Count(`imprints`), 31)
	sitetest.Want(t, "100 lines", add(line+strings.Repeat(","+line, 99)), http.StatusOK)

	page := ada.Load(editOfFirstImprint)
	page.Submit("dialog form", url.Values{"lines.1.service_id": {"secret"}})
	sitetest.Want(t, "error", page.Form("dialog form").Errors()["lines.1.service_id"], "This no longer exists. Choose another.")
	ada.Load(editOfFirstImprint).Submit("dialog form", url.Values{"lines.1.id": {"c"}, "lines.1.quantity": {"8"}})
	sitetest.Want(t, "the other imprint", s.storedLines("m02"), "c:tea:3")
}

func TestEditOfALineMergesWithThatOfAnotherField(t *testing.T) {
	t.Parallel()
	s, ada, ben := siteWithLines(t)
	subject, stale := ada.Load(editOfFirstImprint).Form("dialog form"), ada.Load(editOfFirstImprint).Form("dialog form")
	line := ben.Load(editOfFirstImprint).Form("dialog form")
	line.Fill("lines.0.quantity", "4").Press("Save")
	subject.Fill("subject", "Merged").Press("Save")
	sitetest.Want(t, "subject", s.Count(`imprints WHERE subject = 'Merged'`), 1)

	stale.Fill("lines.1.quantity", "6").Press("Save")
	sitetest.Want(t, "stored", s.storedLines("m01"), "a:tea:4 b:jam:6")
}

// addLine adds a line of tea in the dialog of a page.
func addLine(page *webtest.Page, quantity string) *webtest.Form {
	form := page.Form("dialog form")
	form.Press("Add line")
	line := strings.TrimSuffix(page.Find(`.line:last-of-type > [name$=".id"]`)[0].Attr("name"), "id")
	return form.Fill(line+"service_id", "tea").Fill(line+"quantity", quantity).Fill(line+"price", "1")
}

func TestTotalFollowsTheLinesWhileTheyAreTyped(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithLines(t)
	page := ada.Get(editOfFirstImprint)
	sitetest.Want(t, "at first", page.Text("dialog .total b"), "$5.00")
	page.Form("dialog form").Fill("lines.1.quantity", "10")
	page.WaitText("dialog .total b", "$21.00")
	sitetest.Want(t, "stored", s.storedLines("m01"), "a:tea:1 b:jam:2")
}

func TestAddedLineKeepsTheLinesOfAColleague(t *testing.T) {
	t.Parallel()
	s, ada, ben := siteWithLines(t)
	hers := addLine(ada.Load(editOfFirstImprint), "8")
	addLine(ben.Load(editOfFirstImprint), "9").Fill("lines.1.quantity", "7").Press("Save")
	hers.Press("Save")
	sitetest.Want(t, "stored", s.storedLines("m01"), "a:tea:1 b:jam:7 new:tea:9 new:tea:8")
}

func TestFirstLineCanBeAddedAfterThatOfAColleague(t *testing.T) {
	t.Parallel()
	s, ada, ben := siteWithMill(t)
	hers := ada.Load(editOfFirstImprint)
	addLine(ben.Load(editOfFirstImprint), "9").Press("Save")
	addLine(hers, "8").Press("Save")
	sitetest.Want(t, "stored", s.storedLines("m01"), "new:tea:9 new:tea:8")
}

func TestAnswerToAConflictOfLinesConcernsOnlyTheDisputedCell(t *testing.T) {
	t.Parallel()
	for stored, answer := range map[string]func(*webtest.Form, string) *webtest.Form{
		"a:tea:3 b:tea:5": (*webtest.Form).KeepMine,
		"a:tea:7 b:tea:5": (*webtest.Form).UseSaved,
	} {
		s, ada, ben := siteWithLines(t)
		hers := ada.Load(editOfFirstImprint).Form("dialog form").Fill("lines.0.quantity", "3").Fill("lines.1.quantity", "5")
		ben.Load(editOfFirstImprint).Form("dialog form").Fill("lines.0.quantity", "7").Fill("lines.1.service_id", "tea").Press("Save")
		hers.Press("Save")
		sitetest.Want(t, "conflict", hers.Conflicts()["lines"], "Someone else has saved “Quantity” in row 1 (Tea): 7")
		answer(hers, "lines").Press("Save")
		sitetest.Want(t, "stored", s.storedLines("m01"), stored)
	}
}

func TestFormCanRemoveAllLines(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithLines(t)
	for id, open := range map[string]func(string, ...webtest.Option) *webtest.Page{"m01": ada.Get, "m02": ada.Load} {
		page := open(allImprints + "/" + id + "?edit-row=1")
		for range page.Find(".line") {
			page.Form("dialog form").Press(".line:first-of-type > button")
		}
		page.Form("dialog form").Press("Save")
		sitetest.Want(t, "after the form of "+id, s.storedLines(id), "")
	}
}

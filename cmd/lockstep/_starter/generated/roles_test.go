package main

// cmd/lockstep/roles_test.go says what a technician and an auditor may do.

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/sitetest"
)

const (
	allTickets = "/teams/acme/tickets"
	allPhotos  = "/teams/acme/photos"
	allStages  = "/teams/acme/stages"
)

// siteWithTickets has the team acme, whose owner is ada, and in which ben has a role. The ticket pump is assigned to him, and roof to no
// one. Each has a photo. The client and the deal have "Secret" in their names.
func siteWithTickets(t *testing.T, bensRole string) (s wholeSite, ada, ben *webtest.Visitor) {
	s, ada, ben = openTeamSite(t)
	s.Join("ben", "acme", bensRole)
	s.Exec(`
		INSERT INTO clients (id, team_id, created, name) VALUES ('mill', 'acme', 1, 'Secret mill');
		INSERT INTO deals (id, team_id, created, title) VALUES ('tea', 'acme', 1, 'Secret tea');
		INSERT INTO stages (id, team_id, created, deal_id, done) VALUES ('first', 'acme', 1, 'tea', false);
		INSERT INTO tickets (id, team_id, created, title, client_id, assignee_id) VALUES
			('pump', 'acme', 1, 'Pump', 'mill', (SELECT id FROM users WHERE name = 'ben')), ('roof', 'acme', 2, 'Roof', NULL, NULL);
		INSERT INTO ticket_lines (id, team_id, created, ticket_id, position, deal_id, hours) VALUES ('a', 'acme', 1, 'pump', 0, 'tea', 2);
		INSERT INTO photos (id, team_id, created, caption, ticket_id) VALUES ('valve', 'acme', 1, 'Valve', 'pump'), ('tile', 'acme', 2, 'Tile', 'roof')`)
	return s, ada, ben
}

// textsOf joins the texts of all elements that a selector finds.
func textsOf(page *webtest.Page, selector string) string {
	var texts []string
	for _, element := range page.Find(selector) {
		texts = append(texts, element.Text())
	}
	return strings.Join(texts, ", ")
}

func TestPageHasOnlyTheButtonsOfItsViewer(t *testing.T) {
	t.Parallel()
	s, _, ben := siteWithTickets(t, "member")
	const buttons = "main .button:not([type=reset], [aria-label=Close], .filters *), main [data-select-all]"
	for role, want := range map[string][3]string{
		"member":     {"Deleted, Import, Export, New ticket, , Delete", "Edit, Deleted, Import, Export, New photo, , Delete", "Delete, Cancel, Save"},
		"technician": {"Import, Export, New ticket", "Edit, Deleted, Import, Export, New photo, , Delete", "Cancel, Save"},
		"auditor":    {"Export", "Export", ""},
	} {
		s.Join("ben", "acme", role)
		sitetest.Want(t, "the list of the "+role, textsOf(ben.Load(allTickets), buttons), want[0])
		sitetest.Want(t, "the page of the "+role, textsOf(ben.Load(allTickets+"/pump"), buttons), want[1])
		sitetest.Want(t, "the dialog of the "+role, textsOf(ben.Load(allTickets+"/pump/photos?edit-row=1"), "dialog footer .button"), want[2])
	}
}

func TestReaderCanChangeNothing(t *testing.T) {
	t.Parallel()
	s, _, ben := siteWithTickets(t, "auditor")
	sitetest.Want(t, "menu", textsOf(ben.Load(allTickets), `#menu a[href^="/teams/acme/"]:not([href$="/memberships"])`), "Scoreboard, Stages, Tickets, Photos, Callbacks")
	for _, path := range []string{allTickets + "?new=1", allStages + "?edit=first", "/teams/acme/scoreboard"} {
		sitetest.Want(t, "forms of "+path, len(ben.Load(path).Find("main form[method=post]")), 0)
	}
	sitetest.Want(t, "lines of the export", strings.Count(s.Download(ben, allTickets+".csv"), "\n"), 3)
	for _, path := range []string{allTickets + "/import", allTickets + "/deleted", "/teams/acme/clients"} {
		sitetest.Want(t, path, s.Get(ben, path).StatusCode, http.StatusForbidden)
	}
	const ids = `{"ids": ["roof"]}`
	for path, body := range map[string]string{
		allTickets: `{"title": "Door"}`, allTickets + "/roof": `{"from": {}, "to": {}}`,
		allTickets + "/delete": ids, allTickets + "/roof/delete": ids, allTickets + "/restore": ids, allTickets + "/deleted": ids,
		"/teams/acme/scoreboard": `{"amount": 1}`,
	} {
		sitetest.Want(t, "a post to "+path, s.Post(ben, path, body), http.StatusForbidden)
	}
}

func TestRightToChangeIsNoRightToDelete(t *testing.T) {
	t.Parallel()
	s, _, ben := siteWithTickets(t, "technician")
	sitetest.Want(t, "import", s.Get(ben, allTickets+"/import").StatusCode, http.StatusOK)
	sitetest.Want(t, "deleted rows", s.Get(ben, allTickets+"/deleted").StatusCode, http.StatusForbidden)
	for _, path := range []string{"/delete", "/pump/delete", "/restore", "/deleted"} {
		sitetest.Want(t, "a post to "+path, s.Post(ben, allTickets+path, `{"ids": ["pump"]}`), http.StatusForbidden)
	}
}

func TestUpdateHasTheButtonsOfItsViewer(t *testing.T) {
	t.Parallel()
	s, ada, ben := siteWithTickets(t, "auditor")
	hers, his := ada.Get(allTickets), ben.Get(allTickets)
	s.Exec(`UPDATE tickets SET title = 'Door' WHERE id = 'roof'`)
	for _, page := range []*webtest.Page{hers, his} {
		page.WaitText("#ticket-roof th", "Door")
	}
	sitetest.Want(t, "her checkboxes", len(hers.Find("[name=ids]")), 2)
	sitetest.Want(t, "his checkboxes", len(his.Find("[name=ids]")), 0)
}

func TestRowsUnderAHiddenRowAreHidden(t *testing.T) {
	t.Parallel()
	s, _, ben := siteWithTickets(t, "technician")
	photos := ben.Get(allPhotos)
	sitetest.Want(t, "photos", textsOf(photos, "tbody th"), "Valve")
	sitetest.Want(t, "the other ticket", s.Get(ben, allTickets+"/roof/photos").StatusCode, http.StatusNotFound)
	s.Exec(`UPDATE tickets SET assignee_id = NULL`)
	photos.WaitText("main h2", "No photos yet")
}

func TestUserWhoGivesARowAwayGoesOnToTheList(t *testing.T) {
	t.Parallel()
	_, _, ben := siteWithTickets(t, "technician")
	page := ben.Get(allTickets + "/pump/photos?edit-row=1")
	page.Form("dialog form").Choose("assignee_id", "", "ada").Press("Save")
	sitetest.Want(t, "page and message", page.URL()+" "+page.Flash(), allTickets+" The ticket is saved.")
}

func TestHiddenReferenceIsNamedSoAndKept(t *testing.T) {
	t.Parallel()
	s, ada, ben := siteWithTickets(t, "technician")
	sitetest.Want(t, "her list", textsOf(ada.Load(allTickets), "[data-label=Client]"), ", Secret mill")
	sitetest.Want(t, "his list", ben.Load(allTickets).Text("[data-label=Client]"), "Hidden")
	sitetest.Want(t, "the fact and the line", textsOf(ben.Load(allTickets+"/pump"), ".facts .hidden-row, #ticket-line-a .hidden-row"), "Hidden, Hidden")
	sitetest.Want(t, "her title", ada.Load(allStages).Text("tbody th"), "Secret tea")
	sitetest.Want(t, "his title", ben.Load(allStages).Text("tbody th"), "Stage with a hidden deal")

	for hours, open := range map[string]func(string, ...webtest.Option) *webtest.Page{"3": ben.Get, "4": ben.Load} {
		page := open(allTickets + "/pump/photos?edit-row=1")
		sitetest.Want(t, "hidden choices", len(page.Find("dialog [role=combobox][value=Hidden]")), 2)
		page.Form("dialog form").Fill("title", "Pump "+hours).Fill("lines.0.hours", hours).Press("Save")
		sitetest.Want(t, "the ticket", s.Count(`tickets WHERE client_id = 'mill' AND title = 'Pump `+hours+`'`), 1)
		sitetest.Want(t, "its line", s.Count(`ticket_lines WHERE deal_id = 'tea' AND hours = `+hours), 1)
	}
	ben.Get(allStages+"?edit=first").Form("dialog form").Fill("done", "on").Press("Save")
	sitetest.Want(t, "the stage", s.Count(`stages WHERE deal_id = 'tea' AND done`), 1)
	sitetest.Want(t, "ben has received a label", strings.Contains(ben.Received(), "Secret"), false)
}

func TestAnswerToAnInsertHasTheNewID(t *testing.T) {
	t.Parallel()
	s, ada, _ := openTeamSite(t)
	response, err := ada.Client().Post(s.URL(allTickets), "application/json", strings.NewReader(`{"title": "Door"}`))
	sitetest.Must(t, err)
	var answer struct{ Result string }
	sitetest.Must(t, json.NewDecoder(response.Body).Decode(&answer))
	sitetest.Must(t, response.Body.Close())
	sitetest.Want(t, "its page", ada.Load(allTickets+"/"+answer.Result).Text("h1"), "Door")
}

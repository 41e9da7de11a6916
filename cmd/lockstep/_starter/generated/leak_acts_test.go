package main

// What the users of leak_test.go do.

import (
	"fmt"
	"net/http"
	"slices"

	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/sitetest"
)

func (u *worldUser) openPages() (pages []*worldPage) {
	for _, history := range u.tabs {
		if len(history) > 0 {
			pages = append(pages, history[len(history)-1])
		}
	}
	return pages
}

func (w *world) open(u *worldUser, team *worldTeam) {
	section := pickOne(w, "/clients", "/clients", "/deals", "/clients?new=1", "/clients?new=1", "/deals?edit="+w.someID(team, "deals"))
	w.visit(u, w.random.IntN(len(u.tabs)), team, team.id.Path(section))
}

func (w *world) visit(u *worldUser, tab int, team *worldTeam, path string) {
	w.t.Log(u.name, "opens", path, "in tab", tab)
	if history := u.tabs[tab]; len(history) > 0 {
		history[len(history)-1].Close()
	}
	page := u.browser.Get(path, pickOne(w, webtest.Differences(), webtest.Differences(), webtest.LongPolling()))
	u.tabs[tab] = append(u.tabs[tab], &worldPage{Page: page, team: team, section: page.URL()[len(team.id.Path("")):]})
	w.wantOnlyWordsOf(team, path, page.Find("main")[0].HTML())
}

// switchTo follows a link of the switcher, on a page that is loaded again so that it has all of the user's teams.
func (w *world) switchTo(u *worldUser, team *worldTeam) {
	tab := w.random.IntN(len(u.tabs))
	if history := u.tabs[tab]; len(history) > 0 && history[len(history)-1].team.has(u) {
		links := u.browser.Load(history[len(history)-1].URL()).Find(`#team-menu a[href^="` + team.id.Path("") + `"]`)
		w.visit(u, tab, team, links[0].Attr("href"))
	}
}

// goBack restores a page as the browser's cache does: it connects again with its old tokens, whatever has happened since.
func (w *world) goBack(u *worldUser, _ *worldTeam) {
	tab := w.random.IntN(len(u.tabs))
	history := u.tabs[tab]
	if len(history) < 2 {
		return
	}
	left, page := history[len(history)-1], history[len(history)-2]
	w.t.Log(u.name, "goes back to", page.URL())
	u.tabs[tab] = history[:len(history)-1]
	left.Close()
	page.Connect()
	if !page.team.has(u) {
		w.waitForEnd(page)
		w.wantOnlyWordsOf(nil, page.URL(), w.send(u, page.URL(), "", http.StatusNotFound))
	}
}

func (w *world) waitForEnd(page *worldPage) {
	page.wasEnded = true
	page.Wait(sitetest.EndedPage)
	if !w.hasFault {
		page.WaitNone("main [data-ls-scope]:not([data-ls-status=denied])")
	}
}

// submitDialog sends a form that was opened earlier. Its row belongs to the team of that page, wherever the user has been since.
func (w *world) submitDialog(u *worldUser, _ *worldTeam) {
	pages := u.openPages()
	i := slices.IndexFunc(pages, func(p *worldPage) bool { return p.section == "/clients?new=1" })
	if i < 0 {
		return
	}
	page, word := pages[i], w.newWord(pages[i].team, "clients")
	w.t.Log(u.name, "submits", word.text, "on", page.URL())
	answer := page.Form("dialog form").Fill("name", word.text).Press("Add client")
	page.section = "/clients"
	if page.team.has(u) {
		w.noteStored(word)
	} else {
		sitetest.Want(w.t, "status of a removed member's submit", answer.Status, http.StatusNotFound)
	}
}

func (w *world) store(u *worldUser, team *worldTeam, table string) *worldWord {
	word := w.newWord(team, table)
	json := fmt.Sprintf(`{"name": %q}`, word.text)
	if table == "deals" {
		json = fmt.Sprintf(`{"title": %q, "client_id": %q, "seller_id": %q}`, word.text, w.someID(team, "clients"), u.id)
	}
	w.send(u, team.id.Path("/"+table), json, http.StatusOK)
	w.noteStored(word)
	return word
}

// add waits until the lists of all members show the new row. Otherwise an application that sends nothing would pass.
func (w *world) add(u *worldUser, team *worldTeam) {
	word := w.store(u, team, pickOne(w, "clients", "clients", "deals"))
	for _, member := range team.members {
		for _, page := range member.openPages() {
			if page.team == team && page.section == "/"+word.table && !page.wasEnded {
				page.Wait(fmt.Sprintf("tbody:contains(%q)", word.text))
				w.wantOnlyWordsOf(team, page.URL(), page.Find("main")[0].HTML())
			}
		}
	}
}

func (w *world) invite(u *worldUser, team *worldTeam) {
	owner, invitation := team.members[0], `{"email": "`+u.name+`@example.com"}`
	w.Exec(`DELETE FROM attempts`) // real users do not invite one person so often
	w.send(owner, team.id.Path("/memberships"), invitation, http.StatusOK)
	w.send(u, team.id.Path("/clients"), "", http.StatusNotFound)
	if w.random.IntN(4) == 0 {
		w.send(owner, team.id.Path("/memberships/withdraw"), invitation, http.StatusOK)
		w.send(u, team.id.Path("/invitation/accept"), `{}`, http.StatusNotFound)
		return
	}
	w.searchReceived()
	w.send(u, team.id.Path("/invitation/accept"), `{}`, http.StatusOK)
	team.members = append(team.members, u)
	for _, word := range w.words {
		if word.team == team {
			word.readers = append(word.readers, u)
		}
	}
	w.open(u, team)
}

// remove takes a member out of a team, and stores a row at once.
func (w *world) remove(u *worldUser, team *worldTeam) {
	owner := team.members[0]
	if u == owner {
		return
	}
	team.members = slices.DeleteFunc(team.members, func(member *worldUser) bool { return member == u })
	switch w.random.IntN(4) {
	case 0:
		w.send(owner, team.id.Path("/memberships/remove"), `{"user_id": "`+u.id+`"}`, http.StatusOK)
	case 1:
		w.send(u, team.id.Path("/memberships/leave"), `{}`, http.StatusOK)
	default:
		word := w.newWord(team, "clients")
		w.t.Log("another program removes", u.name, "from", team.id, "and stores", word.text)
		w.Exec(fmt.Sprintf(`
			DELETE FROM memberships WHERE team_id = '%s' AND user_id = '%s';
			INSERT INTO clients (id, team_id, created, name) SELECT 'c%d', '%[1]s', max(created) + 1, '%[4]s' FROM clients`,
			team.id, u.id, w.made, word.text))
		w.noteStored(word)
	}
	w.add(owner, team)
	for _, page := range u.openPages() {
		if page.team == team {
			w.waitForEnd(page)
		}
	}
}

// intrude uses the addresses of a team as a user who is no member.
func (w *world) intrude(u *worldUser, team *worldTeam) {
	client := w.someID(team, "clients")
	for _, request := range [][2]string{
		{"/clients"}, {"/clients.csv"}, {"/clients?edit=" + client}, {"/deals?new=1"},
		{"/clients", `{"name": "intruder"}`}, {"/clients/delete", `{"ids": ["` + client + `"]}`}, {"/invitation/accept", `{}`},
	} {
		w.wantOnlyWordsOf(nil, request[0], w.send(u, team.id.Path(request[0]), request[1], http.StatusNotFound))
	}
}

// forge sends the ids of another team to the addresses of the user's team.
func (w *world) forge(u *worldUser, team *worldTeam) {
	other := pickOne(w, slices.DeleteFunc(slices.Clone(w.teams), func(t *worldTeam) bool { return t == team })...)
	client, deal := w.someID(other, "clients"), w.someID(other, "deals")
	try := func(path, json string, status int) {
		w.wantOnlyWordsOf(team, path, w.send(u, team.id.Path(path), json, status))
	}
	try("/clients?q=zq&edit="+client, "", http.StatusOK)
	try("/deals.csv?team_id="+string(other.id), "", http.StatusOK)
	try("/deals/"+deal, `{"from": {}, "to": {}}`, http.StatusNotFound)
	try("/deals/delete", `{"ids": ["`+deal+`"]}`, http.StatusOK)

	page := u.browser.Load(team.id.Path("/deals?new=1"))
	answer := page.Submit("dialog form", map[string][]string{"title": {"forged"}, "client_id": {client}})
	sitetest.Want(w.t, "status of a forged reference", answer.Status, http.StatusUnprocessableEntity)
	w.wantOnlyWordsOf(team, "the refusal of a forged reference", answer.Text)
}

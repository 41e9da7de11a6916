package main

import (
	"cmp"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/site"
	"example.com/myapp/internal/sitetest"
)

// Random users work in several teams and tabs, on two processes. Each row has a word of its own. A ledger knows who was a member of the
// row's team at its commit or since, and looks for the word in all bytes that the others have received.
func TestNoWordReachesAnOutsider(t *testing.T) {
	t.Parallel()
	w := openWorld(t, false)
	w.play()
	for _, leak := range w.leaks {
		t.Error(leak)
	}
	for _, word := range w.words {
		sitetest.Want(t, "rows in the team of "+word.text, w.Count(word.row()), 1)
	}
	sitetest.Want(t, "all rows", w.Count(`clients`)+w.Count(`deals`), len(w.words))
}

func TestLedgerFindsAQueryThatDoesNotFollowItsRule(t *testing.T) {
	t.Parallel()
	w := openWorld(t, true)
	w.play()
	if len(w.leaks) == 0 {
		t.Error("the planted fault was not found")
	}
}

// world is the application with its users, and the ledger.
type world struct {
	wholeSite
	front    *webtest.Site // passes each request to one of two processes
	random   *rand.Rand
	hasFault bool

	users []*worldUser
	teams []*worldTeam
	words []*worldWord // that are stored
	made  int          // words, also those that were refused
	leaks []string
}

type worldUser struct {
	name, id string
	browser  *webtest.Visitor
	tabs     [3][]*worldPage // each is a history, whose last page is open
	checked  int             // bytes that the ledger has searched
}

type worldTeam struct {
	id      site.TeamID
	members []*worldUser // the first one is the owner, and stays
}

type worldPage struct {
	*webtest.Page
	team     *worldTeam
	section  string
	wasEnded bool
}

type worldWord struct {
	text, table, id string
	team            *worldTeam
	readers         []*worldUser
}

func (word *worldWord) row() string {
	column := map[string]string{"clients": "name", "deals": "title"}[word.table]
	return fmt.Sprintf(`%s WHERE team_id = '%s' AND %s = '%s'`, word.table, word.team.id, column, word.text)
}

func (team *worldTeam) has(u *worldUser) bool { return slices.Contains(team.members, u) }

func openWorld(t *testing.T, hasFault bool) *world {
	seed, err := strconv.ParseUint(cmp.Or(os.Getenv("LOCKSTEP_TEST_SEED"), "1"), 10, 64)
	sitetest.Must(t, err)
	w := &world{wholeSite: openSite(t), random: rand.New(rand.NewPCG(seed, 0)), hasFault: hasFault}
	for _, name := range []string{"ada", "ben", "cem", "dan"} {
		w.User(name)
		w.users = append(w.users, &worldUser{name: name, id: w.idOf(`users WHERE name = '` + name + `'`)})
	}
	w.front = serveTwoProcesses(w.wholeSite, hasFault)
	for _, u := range w.users {
		u.browser = signIn(w.front.Visitor(), u.name)
	}
	for _, u := range w.users[:3] {
		w.send(u, "/teams", `{"name": "`+u.name+`"}`, http.StatusOK)
		team := &worldTeam{id: site.TeamID(w.idOf(`teams WHERE name = '` + u.name + `'`)), members: []*worldUser{u}}
		w.teams = append(w.teams, team)
		w.store(u, team, "clients")
		w.store(u, team, "deals")
	}
	return w
}

func pickOne[T any](w *world, list ...T) T { return list[w.random.IntN(len(list))] }

// play ends at the first leak.
func (w *world) play() {
	steps := 150
	if os.Getenv("LOCKSTEP_TEST_FULL") == "1" || w.hasFault {
		steps = 1000
	}
	for step := 0; step < steps && len(w.leaks) == 0 && !w.t.Failed(); step++ {
		u, team := pickOne(w, w.users...), pickOne(w, w.teams...)
		acts := []func(*worldUser, *worldTeam){w.invite, w.invite, w.intrude, w.goBack, w.submitDialog}
		if team.has(u) {
			acts = []func(*worldUser, *worldTeam){w.open, w.open, w.switchTo, w.goBack, w.submitDialog, w.add, w.forge, w.remove, w.remove}
		}
		pickOne(w, acts...)(u, team)
		w.searchReceived()
	}
	for _, team := range w.teams {
		w.add(team.members[0], team)
	}
	w.searchReceived()
}

var worldWords = regexp.MustCompile(`zq\d+qz`)

func (w *world) newWord(team *worldTeam, table string) *worldWord {
	w.made++
	return &worldWord{text: fmt.Sprintf("zq%dqz", w.made), table: table, team: team, readers: slices.Clone(team.members)}
}

func (w *world) noteStored(word *worldWord) {
	word.id = w.idOf(word.row())
	w.words = append(w.words, word)
}

// wordsIn returns the stored words in a text.
func (w *world) wordsIn(text string) []*worldWord {
	found := worldWords.FindAllString(text, -1)
	return slices.DeleteFunc(slices.Clone(w.words), func(word *worldWord) bool { return !slices.Contains(found, word.text) })
}

func (w *world) searchReceived() {
	for _, u := range w.users {
		received := u.browser.Received()
		for _, word := range w.wordsIn(received[u.checked:]) {
			if !slices.Contains(word.readers, u) {
				w.leaks = append(w.leaks, fmt.Sprintf("%s has received %s of the team %s", u.name, word.text, word.team.id))
			}
		}
		u.checked = max(0, len(received)-10) // a word may have arrived in part
	}
}

// wantOnlyWordsOf also holds for a user who is in both teams.
func (w *world) wantOnlyWordsOf(team *worldTeam, where, text string) {
	for _, word := range w.wordsIn(text) {
		if word.team != team {
			w.leaks = append(w.leaks, fmt.Sprintf("%s shows %s of the team %s", where, word.text, word.team.id))
		}
	}
}

func (w *world) idOf(rows string) string {
	type row struct {
		ID string `db:"id"`
	}
	found, err := table.ReadAll[row](w.t.Context(), w.App.DB(), `SELECT id FROM `+rows)
	if err != nil || len(found) != 1 {
		w.t.Fatalf("%s: %d rows, error %v", rows, len(found), err)
	}
	return found[0].ID
}

func (w *world) someID(team *worldTeam, table string) string {
	return pickOne(w, slices.DeleteFunc(slices.Clone(w.words), func(c *worldWord) bool { return c.team != team || c.table != table })...).id
}

// send posts JSON, or without any gets a page. It returns the body.
func (w *world) send(u *worldUser, path, json string, status int) string {
	w.t.Log(u.name, "requests", path, json)
	request, err := http.NewRequestWithContext(w.t.Context(), http.MethodGet, w.front.URL(path), strings.NewReader(json))
	sitetest.Must(w.t, err)
	if json != "" {
		request.Method = http.MethodPost
		request.Header.Set("Content-Type", "application/json")
	}
	response, err := u.browser.Client().Do(request)
	sitetest.Must(w.t, err)
	body, err := io.ReadAll(response.Body)
	sitetest.Must(w.t, err)
	sitetest.Must(w.t, response.Body.Close())
	sitetest.Want(w.t, "status of "+path, response.StatusCode, status)
	return string(body)
}

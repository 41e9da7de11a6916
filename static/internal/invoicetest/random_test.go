package invoicetest_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/web/webtest"
)

func TestE1_RandomSavesChangeOnlyWhatTheirUserHasTouchedInABrowser(t *testing.T) {
	windows := map[string]fixture.Window{"a": prepare(fixture.InChromium(t)), "b": prepare(fixture.InChromium(t))}
	sites := []*site{newSite(t, "").listen(), newSite(t, "data-ls-merge").listen()}
	playRounds(t, seedtest.Rounds(t, 6, 100), func(r *round, seed uint64) {
		r.site = sites[seed%2]
		r.play(func(user, path string) editor { return r.site.openInBrowser(windows[user], user, path) })
	})
}

func TestE1_RandomSavesChangeOnlyWhatTheirUserHasTouched(t *testing.T) {
	playRounds(t, seedtest.Rounds(t, 40, 1000), func(r *round, _ uint64) {
		synctest.Test(t, func(t *testing.T) {
			r.site = newSite(t, "")
			served := webtest.Serve(t, r.site.live, r.site.handler)
			r.play(func(user, path string) editor { return r.site.openInImitation(served, user, path) })
		})
	})
}

// playRounds lets two users work at random. play gives a round its site, and plays it.
func playRounds(t *testing.T, rounds uint64, play func(r *round, seed uint64)) {
	first, counts := seedtest.Seed(t), map[string]int{}
	for seed := first; seed < first+rounds; seed++ {
		r := &round{random: rand.New(rand.NewPCG(seed, 0)), ledger: newLedger("a", "b"), counts: counts}
		if play(r, seed); len(r.faults) > 0 {
			t.Errorf("seed %d:\n%s\n%s", seed, strings.Join(r.steps, "\n"), strings.Join(r.faults, "\n"))
		}
	}
	t.Log(counts)
	if rounds > 3 && (counts["commits"] == 0 || counts["mine"] == 0 || counts["saved"] == 0) {
		t.Errorf("these steps prove too little: %v", counts)
	}
	if counts["whole lists"] > 1+counts["mine"]/10 {
		t.Errorf("the list is one field too often: %v", counts)
	}
}

type user struct {
	editor
	name   string
	resume func() // ends their slow save or their visit, or is nil
	isAway bool
}

type round struct {
	*ledger // guarded by the lock of the site, as are steps and counts
	site    *site
	random  *rand.Rand
	users   []*user
	steps   []string
	counts  map[string]int
}

func (r *round) play(open func(user, path string) editor) {
	r.site.change(func(v *invoice) {
		*v = invoice{Scan: actors.File{Key: "first", Name: r.newWord("s", "", "scan", "") + ".txt"}}
		for range r.random.IntN(4) {
			v.Lines = append(v.Lines, line{Item: r.newWord("s", "", "item", ""), Qty: r.newWord("s", "", "qty", "")})
		}
	})
	r.site.locked(func() {
		r.site.onCommit = func(user string, before, after invoice) {
			r.steps = append(r.steps, fmt.Sprint("    ", user, " has stored ", after))
			r.counts["commits"]++
			r.checkCommit(user, before, after)
		}
	})
	for _, name := range []string{"a", "b"} {
		path := []string{"/live", "/live", "/plain"}[r.random.IntN(3)]
		r.users = append(r.users, &user{editor: open(name, path), name: name})
		r.steps = append(r.steps, name+" opens "+path)
	}
	for i := 0; i < 50 && !r.hasFailed(); i++ {
		r.step(r.users[r.random.IntN(2)])
		for _, u := range r.users {
			u.catchUp()
		}
	}
	for _, u := range r.users {
		r.resume(u)
	}
	for _, u := range r.users {
		r.insist(u)
	}
}

func (r *round) hasFailed() (has bool) {
	r.site.locked(func() { has = len(r.faults) > 0 })
	return has
}

// note records a step of a user, with what they see before it.
func (r *round) note(u *user, v view, kind string, details ...any) {
	r.site.locked(func() {
		r.steps = append(r.steps, fmt.Sprintf("%s: %-30s sees %v %v", u.name, kind+" "+fmt.Sprint(details...), v, v.Conflicts))
		r.counts[kind]++
	})
}

func (r *round) step(u *user) {
	n := r.random.IntN(40)
	if u.isAway || u.resume != nil && n%3 == 0 {
		r.resume(u)
		return
	}
	v, isBusy := u.view(), u.resume != nil
	browser, isBrowser := u.editor.(*browserEditor)
	switch {
	case len(v.Conflicts) > 0 && n%2 == 0 && !isBusy:
		r.choose(u, v, []string{"mine", "saved"}[r.random.IntN(2)])
	case n < 14 && len(v.Rows) > 0:
		r.fill(u, v, v.Rows[r.random.IntN(len(v.Rows))], []string{"item", "qty"}[r.random.IntN(2)])
	case n < 16:
		r.attach(u, v)
	case n < 19:
		r.note(u, v, "holds updates", n < 18)
		u.holdUpdates(n < 18)
	case isBusy:
		r.note(u, v, "saves again")
		browser.click("#save")
	case n < 23:
		r.addRow(u, v)
	case n < 26 && len(v.Rows) > 0:
		row := v.Rows[r.random.IntN(len(v.Rows))]
		r.note(u, v, "removes", row.Name)
		r.site.locked(func() { r.noteRemoval(u.name, row) })
		u.press("remove:" + row.Name)
	case n < 28:
		r.note(u, v, "gets no answer")
		r.site.locked(func() { r.site.loses[u.name] = true; r.noteUnanswered(v) })
		u.save()
		r.site.locked(func() { r.site.loses[u.name] = false })
	case n < 31 && isBrowser:
		r.note(u, v, "saves slowly")
		u.resume = browser.saveSlowly()
	case n < 34 && isBrowser:
		r.note(u, v, "leaves")
		u.resume, u.isAway = browser.leave(), true
	default:
		r.save(u, v)
	}
}

func (r *round) resume(u *user) {
	if u.resume != nil {
		r.note(u, view{}, "goes on")
		u.resume()
		u.resume, u.isAway = nil, false
	}
}

func (r *round) fill(u *user, v view, row shownRow, cell string) {
	var word string
	r.site.locked(func() {
		word = r.newWord(u.name, row.ID, cell, map[string]string{"item": row.Item, "qty": row.Qty}[cell])
	})
	r.note(u, v, "types", word, " into ", row.Name, ".", cell)
	u.fill(row.Name+"."+cell, word)
}

func (r *round) attach(u *user, v view) {
	var word string
	r.site.locked(func() { word = r.newWord(u.name, "", "scan", map[bool]string{true: v.StoredFile}[v.File == ""]) })
	r.note(u, v, "attaches", word)
	u.attach(word + ".txt")
}

func (r *round) addRow(u *user, v view) {
	r.note(u, v, "adds")
	u.press("add:lines")
	if v = u.view(); len(v.Rows) == 0 || v.Rows[len(v.Rows)-1].Item != "" {
		r.site.locked(func() { r.fail("%s has got no empty row: %v", u.name, v) })
		return
	}
	r.fill(u, v, v.Rows[len(v.Rows)-1], "item")
}

func (r *round) choose(u *user, v view, choice string) {
	field := slices.Sorted(maps.Keys(v.Conflicts))[r.random.IntN(len(v.Conflicts))]
	message := v.Conflicts[field]
	// A list is one field if its user has touched their own new row before the form had its id, and the other has changed that too.
	isWhole := field == "lines" && !strings.Contains(strings.ToLower(message), "row")
	if isWhole {
		choice = "saved"
		r.note(u, v, "whole lists")
	}
	r.note(u, v, choice, field)
	r.site.locked(func() {
		if isWhole && !r.ledger.users[u.name].hasAdded {
			r.fail("%s is asked about the whole list", u.name)
		}
		if choice == "mine" {
			r.noteKept(u.name, message)
		}
	})
	u.choose(field, choice)
	if after := u.view(); choice == "saved" && !isWhole {
		r.site.locked(func() { r.checkGivenUp(u.name, message, v, after) })
	}
}

func (r *round) save(u *user, v view) (isAccepted bool) {
	r.note(u, v, "saves")
	if isAccepted = u.save(); isAccepted {
		r.site.locked(func() { r.checkSaved(u.name, v) })
	}
	return isAccepted
}

// insist checks that a user can save, whatever has happened to their form.
func (r *round) insist(u *user) {
	for range 4 {
		if r.hasFailed() || r.save(u, u.view()) {
			return
		}
		for v := u.view(); len(v.Conflicts) > 0 && !r.hasFailed(); v = u.view() {
			r.choose(u, v, "mine")
		}
	}
	r.site.locked(func() { r.fail("%s cannot save: %s", u.name, u.view().Text) })
}

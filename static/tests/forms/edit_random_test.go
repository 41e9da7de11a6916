package forms_test

import (
	"bytes"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// Three users edit one contact at random. Each text that a user types is unique and begins with their name, so the stored value says
// who has entered it. The test records what the pages show to each user, and checks each commit against that.

// editedControls selects the control of each field that the users edit.
var editedControls = map[string]string{"name": "#f-name", "email": "#f-email", "phones": ".phone"}

var editedFields = []string{"name", "email", "phones"}

func textsOfContact(c fixture.Contact) map[string]string {
	return map[string]string{"name": c.Name, "email": c.Email, "phones": c.Phones[0].Number}
}

// editor is one user. The mutex of editRound guards the maps.
type editor struct {
	name     string
	p        *chromiumtest.Page
	path     string
	hasJS    bool
	seen     map[string]bool // the values that a field showed when the user typed over them, and that a conflict showed at a choice
	isSlow   bool            // their requests wait at the gate, before and after the server has handled them
	gate     *sync.Cond
	passes   int // how many waiting requests may go on
	numTyped int
}

type editRound struct {
	t       *testing.T
	s       fixture.EditSite
	random  *rand.Rand
	editors []*editor

	mu       sync.Mutex
	stored   map[string]bool // all values that have ever been stored
	steps    []string
	commits  int
	refusals int
}

func TestE2_RandomEditsOverwriteNothingThatTheUserHasNotSeen(t *testing.T) {
	rounds, steps := int(seedtest.Rounds(t, 2, 12)), 20
	if os.Getenv("LOCKSTEP_TEST_FULL") == "1" {
		steps = 150
	}
	seed, browser := seedtest.Seed(t), chromiumtest.Open(t)
	var pages []*chromiumtest.Page
	for range 3 {
		p := browser.Visitor(t)
		p.BeforeEveryPage("{" + fixture.EditProbes + "}")
		pages = append(pages, p)
	}
	commits, refusals := 0, 0
	sites := []fixture.EditSite{newEditSite(t, false), newEditSite(t, true)}
	for i := range rounds {
		r := &editRound{t: t, s: sites[i%2], random: rand.New(rand.NewPCG(seed+uint64(i), 0)), stored: map[string]bool{}}
		r.run(pages, steps)
		commits, refusals = commits+r.commits, refusals+r.refusals
		if t.Failed() {
			t.Fatalf("round %d", i)
		}
		t.Logf("round %d: %d stored changes, %d refusals", i, r.commits, r.refusals)
	}
	if commits < rounds || refusals == 0 {
		t.Errorf("%d stored changes and %d refusals prove too little", commits, refusals)
	}
}

func (r *editRound) run(pages []*chromiumtest.Page, steps int) {
	defer func() {
		for _, e := range r.editors {
			r.setSlow(e, false)
		}
		if r.t.Failed() {
			r.locked(func() { r.t.Log(strings.Join(r.steps, "\n")) })
		}
	}()
	r.s.Change(func(c *fixture.Contact) { *c = fixture.FirstContact() })
	r.s.InterceptWith(r.serve)
	for i, p := range pages {
		// The first two users have a live and a plain form with JavaScript.
		e := &editor{name: string(rune('x' + i)), p: p, path: "/live", hasJS: true, seen: map[string]bool{}, gate: sync.NewCond(&r.mu)}
		if i > 0 {
			e.path = []string{"/plain", "/bare", "/live"}[r.random.IntN(i+1)]
		}
		if i == 2 && e.path != "/bare" {
			e.hasJS = r.random.IntN(3) == 0
		}
		r.locked(func() { r.editors = append(r.editors, e) })
		r.log(e, "opens %s, JavaScript: %t", e.path, e.hasJS)
		p.SetJavaScript(e.hasJS)
		awaitNextPage(p, func() { p.Goto(r.s.URL + e.path) })
		p.Eval(fmt.Sprintf(`document.cookie = "editor=%s"`, e.name), nil)
		if e.hasJS && e.path == "/live" {
			fixture.Connected(p)
		}
	}
	for range steps {
		r.step(r.editors[r.random.IntN(len(r.editors))])
	}
	for _, e := range r.editors {
		r.drain(e)
	}
	for _, e := range r.editors {
		r.saveLast(e)
	}
}

func (r *editRound) step(e *editor) {
	field := editedFields[r.random.IntN(len(editedFields))]
	switch n, choice := r.random.IntN(20), []string{"mine", "saved"}[r.random.IntN(2)]; {
	case n < 6:
		r.typeInto(e, field)
	case n < 11:
		r.submit(e)
	case n < 14:
		r.choose(e, choice)
	case n < 15:
		r.log(e, "enters %s", field)
		e.p.Type(editedControls[field], "")
	case !e.hasJS:
		r.typeInto(e, field)
		r.submit(e)
	case n < 16:
		r.log(e, "gets late pushes")
		e.p.Eval(`holdPushes()`, nil)
	case n < 17:
		r.log(e, "gets late answers")
		r.setSlow(e, true)
	case n < 19:
		r.log(e, "gets a push and an answer")
		e.p.Eval(`releasePushes(1)`, nil)
		r.locked(func() { e.passes++ })
		e.gate.Broadcast()
	default:
		r.drain(e)
	}
}

// typeInto replaces the text of a field. One script reads and replaces it, so that no update comes between.
func (r *editRound) typeInto(e *editor, field string) string {
	e.numTyped++
	text := fmt.Sprintf("%s-%s-%d", e.name, field, e.numTyped)
	before := e.p.String(fmt.Sprintf(`(field => {
		field.focus()
		field.select()
		const before = field.value
		document.execCommand("insertText", false, %q)
		// Without JavaScript, a choice is a radio button that stays checked until the submit.
		if (edit.querySelector("[name='_ls_choice:%[2]s']:checked")) edit["_ls_choice:%[2]s"].value = "mine"
		return before
	})(document.querySelector(%[3]q))`, text, field, editedControls[field]))
	r.locked(func() { e.seen[before] = true })
	r.log(e, "types %s over %s", text, before)
	return text
}

func (r *editRound) submit(e *editor) {
	r.log(e, "submits")
	if e.hasJS {
		e.p.Eval(`edit.requestSubmit()`, nil)
		return
	}
	awaitNextPage(e.p, func() { e.p.Click("#save") })
}

func awaitNextPage(p fixture.Window, leave func()) {
	p.Eval(`document.body.id = "old"`, nil)
	leave()
	p.WaitFor(`document.readyState === "complete" && document.body.id === ""`)
}

// choose makes one choice in all conflicts that the page shows.
func (r *editRound) choose(e *editor, choice string) {
	// A submit that is under way cannot use the choice before the test has recorded it.
	r.mu.Lock()
	defer r.mu.Unlock()
	var values []string
	e.p.Eval(fmt.Sprintf(`[...document.querySelectorAll("[data-ls-conflict]")].map(view => {
		const value = view.querySelector("q").textContent
		view.querySelectorAll("button,input")[%d].click()
		return value
	})`, slices.Index([]string{"mine", "saved"}, choice)), &values)
	for _, value := range values {
		for _, word := range strings.FieldsFunc(value, func(c rune) bool { return strings.ContainsRune(" ,;\n", c) }) {
			e.seen[word] = true
		}
	}
	r.steps = append(r.steps, fmt.Sprintf("%s chooses %s for %q", e.name, choice, values))
}

// drain ends the delays of a user, and waits for the outcomes of their submits.
func (r *editRound) drain(e *editor) {
	if !e.hasJS {
		return
	}
	r.log(e, "gets all pushes and answers")
	r.setSlow(e, false)
	e.p.Eval(`releasePushes()`, nil)
	e.p.WaitFor(`!edit.ariaBusy`)
	var values []string
	e.p.Eval(`conflictsSeen.splice(0)`, &values)
	for _, value := range values {
		if strings.HasPrefix(value, e.name+"-") {
			r.t.Errorf("%s has a conflict with their own save of %q", e.name, value)
		}
	}
}

// saveLast checks that a user who insists can store a value in each field, whatever has happened to their form.
func (r *editRound) saveLast(e *editor) {
	want := map[string]string{}
	for _, field := range editedFields {
		want[field] = r.typeInto(e, field)
	}
	isStored := func() bool { return fmt.Sprint(textsOfContact(r.s.Card().Contact)) == fmt.Sprint(want) }
	for range 3 {
		r.submit(e)
		r.drain(e)
		if isStored() {
			return
		}
		e.p.WaitFor(`[...edit.querySelectorAll("[data-ls-error]:not(:empty)")].every(
			error => edit.querySelector("[data-ls-conflict=" + error.dataset.lsError + "]"))`)
		r.choose(e, "mine")
	}
	r.t.Errorf("%s cannot store %v", e.name, want)
}

// serve handles one submit at a time, and checks what it has changed.
func (r *editRound) serve(w http.ResponseWriter, req *http.Request, next http.Handler) {
	var e *editor
	if cookie, err := req.Cookie("editor"); err == nil {
		r.locked(func() {
			if i := slices.IndexFunc(r.editors, func(e *editor) bool { return e.name == cookie.Value }); i >= 0 {
				e = r.editors[i]
			}
		})
	}
	if e == nil {
		next.ServeHTTP(w, req)
		return
	}
	recorded := httptest.NewRecorder()
	r.locked(func() {
		e.awaitPass()
		if fixture.IsSubmit(req) {
			r.checkSubmit(e, recorded, req, next)
		} else {
			next.ServeHTTP(recorded, req)
		}
		e.awaitPass()
	})
	fixture.Replay(w, recorded)
}

func (e *editor) awaitPass() {
	for e.isSlow && e.passes == 0 {
		e.gate.Wait()
	}
	e.passes = max(0, e.passes-1)
}

func (r *editRound) checkSubmit(e *editor, recorded *httptest.ResponseRecorder, req *http.Request, next http.Handler) {
	body, err := io.ReadAll(req.Body)
	if err != nil {
		r.t.Error(err)
	}
	form, err := url.ParseQuery(string(body))
	if err != nil {
		r.t.Error(err)
	}
	req.Body = io.NopCloser(bytes.NewReader(body))
	sent := map[string]string{"name": form.Get("name"), "email": form.Get("email"), "phones": form.Get("phones.0.number")}
	before := textsOfContact(r.s.Card().Contact)
	next.ServeHTTP(recorded, req)
	after := textsOfContact(r.s.Card().Contact)
	r.steps = append(r.steps, fmt.Sprintf("  server: %s sends %v, gets %d, stored is %v", e.name, sent, recorded.Code, after))

	isAccepted := recorded.Code < 400
	if recorded.Code == http.StatusUnprocessableEntity {
		r.refusals++
	} else if !isAccepted {
		r.t.Errorf("%s gets status %d", e.name, recorded.Code)
	}
	isOwn := func(value string) bool { return strings.HasPrefix(value, e.name+"-") }
	for _, field := range editedFields {
		old, now := before[field], after[field]
		r.stored[now] = true
		isGivenUp := form.Get("_ls_choice:"+field) == "saved"
		if isAccepted && !isGivenUp && isOwn(sent[field]) && !r.stored[sent[field]] {
			r.t.Errorf("%s was accepted and is not stored", sent[field])
		}
		if old == now {
			continue
		}
		r.commits++
		switch {
		case !isAccepted:
			r.t.Errorf("a refused submit has stored %s", now)
		case !isOwn(now):
			r.t.Errorf("%s has replaced %s by %s, which they have not typed", e.name, old, now)
		case !isOwn(old) && !e.seen[old]:
			r.t.Errorf("%s has replaced %s, which they have not seen", e.name, old)
		}
	}
}

func (r *editRound) setSlow(e *editor, isSlow bool) {
	r.locked(func() { e.isSlow, e.passes = isSlow, 0 })
	e.gate.Broadcast()
}

func (r *editRound) locked(f func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	f()
}

func (r *editRound) log(e *editor, format string, args ...any) {
	r.locked(func() { r.steps = append(r.steps, e.name+" "+fmt.Sprintf(format, args...)) })
}

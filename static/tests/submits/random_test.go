package submits_test

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/a-h/templ"
	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/css"
	"github.com/chromedp/cdproto/dom"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static/firefoxtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// S6, S8, S43 to S45: whenever the user clicks and whatever the network loses, each intended submit is stored once and in order, or the
// user was told. testdata/random_submits.js is the user. The application runs in a frame, so that the user can act during a navigation.
//
// LOCKSTEP_TEST_ROUNDS sets the number of rounds in each browser, and LOCKSTEP_TEST_SEED the seed of the first one.
func TestS43_RandomClicksAreStoredOnceAndInOrder(t *testing.T) {
	first := seedtest.Seed(t)
	draw := func(usual, full uint64) (schedules []clickSchedule) {
		for i := range seedtest.Rounds(t, usual, full) {
			schedules = append(schedules, drawClicks(int(first+i)))
		}
		return schedules
	}
	short, long := draw(4, 4), draw(12, 400)
	t.Run("Chromium", func(t *testing.T) {
		windows := min(runtime.GOMAXPROCS(0), 4)
		for share := range slices.Chunk(long, max(100, (len(long)+windows-1)/windows)) {
			t.Run(fmt.Sprint("from seed ", share[0].Seed), func(t *testing.T) {
				t.Parallel()
				p := fixture.InChromium(t)
				p.Do(chromedp.Func(stopInspecting))
				playClicks(t, p, share)
			})
		}
	})
	t.Run("Firefox", func(t *testing.T) { playClicks(t, firefoxtest.Open(t).Visitor(t), short) })
	fixture.InWebKit(t, func(t *testing.T, p fixture.Window) { playClicks(t, p, short) })
}

// A clickSchedule is one round. It has these steps:
//
//	enter FORM ok|bad   types a new text and clicks; the server refuses a bad one
//	click FORM          clicks without typing
//	double              completes the last click to a double click, which must store nothing
//	press N             presses the Nth of the buttons "Send again" and "Do it again"
//	cancel              cancels the uploads
//	back                lets the next page arrive, and goes back
//	hold WHAT           holds requests, answers or uploads
//	release             ends that
//	lose WHAT COUNT     loses the request, the answer or the connection of that many POSTs
//	until MOMENT        releases, and waits for an outcome, for the page to be leaving, or for all forms to be ready
//	wait MS
//
// Afterwards the network heals, and the user presses each of these buttons.
type clickSchedule struct {
	Seed        int      `json:"seed"`
	HasVisits   bool     `json:"hasVisits"`
	Steps       []string `json:"steps"`
	HasSlowPage bool     `json:"hasSlowPage"` // the next page is held until the user waits for it
}

var (
	// clickPage describes these forms.
	formsWithField = []string{"live", "moved", "upload", "edit", "far"}
	formsToClick   = [][]string{{"live"}, {"moved"}, {"upload"}, {"edit"}, {"far"}, {"buy"}, {"like"}, {"join", "leave"}}
)

func drawClicks(seed int) clickSchedule {
	r := rand.New(rand.NewPCG(uint64(seed), 0))
	draw := func(from ...string) string { return from[r.IntN(len(from))] }
	s := clickSchedule{Seed: seed, HasVisits: r.IntN(2) == 0, HasSlowPage: r.IntN(4) > 0}
	add := func(words ...string) { s.Steps = append(s.Steps, strings.Join(words, " ")) }

	var forms []string // few, so that their submits meet
	for range 1 + r.IntN(3) {
		forms = append(forms, formsToClick[r.IntN(len(formsToClick))]...)
	}
	for range 3 + r.IntN(5) {
		switch r.IntN(6) {
		case 0, 1:
			add("lose", draw("request", "answer", "answer", "connection"), draw("1", "4", "4", "4"))
		case 2:
			add("hold", draw("requests", "answers", "uploads"))
		}
		form := draw(forms...)
		if slices.Contains(formsWithField, form) && (r.IntN(3) > 0 || !slices.Contains(s.Steps, "enter "+form+" ok")) {
			add("enter", form, draw("ok", "ok", "ok", "ok", "bad"))
		} else {
			add("click", form)
		}
		if r.IntN(3) == 0 { // an outcome that is not known stays, so that other submits overtake it
			add("until outcome")
			continue
		}
		for range r.IntN(4) {
			if form == "upload" && r.IntN(3) == 0 {
				add("cancel")
			}
			add(draw("wait 0", "wait "+strconv.Itoa(r.IntN(20)), "until outcome", "until outcome", "until leaving", "until leaving", "until ready", "release"))
			add(draw("click "+form, "click "+form, "click "+form, "double", "double", "press 0", "press 1", "back"))
		}
	}
	return s
}

// clickView has the forms that updates render.
var clickView = views.Keyed1("clicks", fixture.WholeDesk, func(deskID string, d fixture.Desk) templ.Component {
	return fixture.Parts(`<div><p>`, len(d.Notes), `</p>`, clickForm("live", "/note/"+deskID, textField("")),
		clickForm("like", "/note/"+deskID, nil, views.FormCountsEachClick()), clickForm("join", "/note/"+deskID, nil), `</div>`)
})

// clickPage has the forms of a round. Only "far" belongs to the second desk. "moved" is answered with 307, and "edit" and "buy" lead to
// another page.
func clickPage(a, b string, stored []string) templ.Component {
	lastEdit := ""
	for _, text := range stored {
		if strings.Contains(text, "-edit-") {
			lastEdit = text
		}
	}
	upload := fixture.Within(views.Form(fixture.Attach, "/attach/"+a, views.FormAttrs(templ.Attributes{"id": "upload-form"})), textField(""),
		func(ctx context.Context) templ.Component {
			return fixture.Parts(`<input type="file"`, views.Field(ctx, "file", nil), `><button class="send">Send</button>`,
				`<button type="button" data-ls-cancel hidden>Cancel</button>`)
		})
	return fixture.Parts(
		fixture.Within(views.Object(fixture.Desks.Ref(a)), `<div>`, clickView.Each(a, a), clickForm("moved", "/moved/"+a, textField("")), upload,
			clickForm("edit", "/last/"+a, textField(lastEdit)), clickForm("buy", "/last/"+a, nil), clickForm("leave", "/note/"+a, nil), `</div>`),
		fixture.Within(views.Object(fixture.Desks.Ref(b)), clickForm("far", "/note/"+b, textField(""))))
}

func textField(value string) func(context.Context) templ.Component {
	return func(ctx context.Context) templ.Component {
		return fixture.Parts(`<input`, views.Field(ctx, "text", value), `>`)
	}
}

// clickForm has the id NAME-form. Without a field, its button adds the name as a note.
func clickForm(name, action string, field any, opts ...views.FormOption) templ.Component {
	form := views.Form(fixture.AddNote, action, append(opts, views.FormKey(name), views.FormAttrs(templ.Attributes{"id": name + "-form"}))...)
	if field == nil {
		return fixture.Within(form, `<button class="send" name="text" value="`+name+`">Send</button>`)
	}
	return fixture.Within(form, field, `<button class="send">Send</button>`)
}

// An intent is one thing that the user wanted to be stored. Second clicks and "Send again" add none.
type intent struct {
	Form, Desk, Text string
	IsUpload         bool
	MayMerge         bool // it was clicked while an equal one was open, and is the same if nothing is between them
	IsTold           bool // its form showed an alert, or the user cancelled it
	IsConfirmed      bool // its form ended as accepted, without an alert
	IsOvertaken      bool // the user began another submit after the alert
	IsAbandoned      bool // the user agreed to leave the page without its answer
}

func (i intent) mustBeStored() bool { return i.IsConfirmed || !i.IsTold && !i.IsAbandoned }

// mustPrecede reports whether i has to be stored before an intent that was clicked later, if both are stored.
func (i intent) mustPrecede(hasUploads bool) bool {
	return !i.IsUpload && !i.IsAbandoned && !i.IsOvertaken && (!i.IsTold || !hasUploads) // an upload can overtake without a click
}

// explains reports whether each stored text belongs to an intent of its own, in an allowed order, and no intent is missing.
func explains(intents []intent, stored []string) bool {
	hasUploads := slices.ContainsFunc(intents, func(i intent) bool { return i.IsUpload })
	type state struct {
		matched int    // stored texts
		used    uint64 // a bit for each intent
	}
	seen := map[state]bool{}
	var search func(state) bool
	search = func(s state) bool {
		if seen[s] {
			return false
		}
		seen[s] = true
		isComplete := s.matched == len(stored)
		for n, i := range intents {
			if s.used&(1<<n) != 0 {
				continue
			}
			isComplete = isComplete && !i.mustBeStored()
			if s.used>>n != 0 && i.mustPrecede(hasUploads) {
				continue
			}
			used := s.used | 1<<n
			if s.matched < len(stored) && stored[s.matched] == i.Text && search(state{s.matched + 1, used}) {
				return true
			}
			if i.MayMerge && s.matched > 0 && stored[s.matched-1] == i.Text && search(state{s.matched, used}) {
				return true
			}
		}
		return isComplete
	}
	return search(state{})
}

// A clickReport is what the user knows after a round.
type clickReport struct {
	Number   int
	IsFinal  bool // the user does not wait for late requests any longer
	Intents  []intent
	Trace    []string
	Problems []string
}

// clickServer serves the rounds to the user, disturbs the requests of the application, and judges the reports.
type clickServer struct {
	*fixture.Site
	schedules []clickSchedule
	verdicts  chan string // one for each round; "" if it has passed

	lock     sync.Mutex
	current  int // index of the round
	judged   int // rounds
	commands int // of the round that were performed
	gates    map[string]chan struct{}
	losses   []string
	counts   map[string]int
}

type isNextPageKey struct{}

func playClicks(t *testing.T, p fixture.Window, schedules []clickSchedule) {
	c := &clickServer{schedules: schedules, verdicts: make(chan string, len(schedules)), current: -1, gates: map[string]chan struct{}{}, counts: map[string]int{}}
	c.Site = fixture.NewSite(t, c.body)
	c.InterceptWith(c.route)
	p.Goto(c.URL + "/user/page")
	failures := 0
	for _, s := range schedules {
		select {
		case verdict := <-c.verdicts:
			if verdict != "" {
				t.Errorf("LOCKSTEP_TEST_SEED=%d (visits: %t, slow page: %t)\n%s", s.Seed, s.HasVisits, s.HasSlowPage, verdict)
				failures++
			}
		case <-time.After(5 * time.Minute):
			t.Fatalf("the round with LOCKSTEP_TEST_SEED=%d does not end", s.Seed)
		}
		if failures == 5 {
			break
		}
	}
	p.Goto("about:blank")
	c.lock.Lock()
	defer c.lock.Unlock()
	t.Log(c.counts)
}

// stopInspecting ends the reports of Chromium about each request, node and style sheet, which make rounds slow.
func stopInspecting(ctx context.Context, target *chromedp.Target) error {
	for _, disable := range []cdp.Command[cdp.Empty, cdp.Empty]{network.Disable, css.Disable, dom.Disable} {
		if _, err := cdp.Call(ctx, target, disable, cdp.Empty{}); err != nil {
			return err
		}
	}
	return nil
}

func deskOfRound(number int, name string) string { return name + strconv.Itoa(number) }

func (c *clickServer) body(ctx context.Context) templ.Component {
	c.lock.Lock()
	number := c.current
	c.lock.Unlock()
	root := `<div>`
	if c.schedules[number].HasVisits {
		root = `<div data-ls-visit="/">`
	}
	if ctx.Value(isNextPageKey{}) != nil {
		return fixture.Parts(root, `<h1>Thanks</h1></div>`)
	}
	a := deskOfRound(number, "a")
	d, _ := fixture.Desks.Ref(a).Snapshot(ctx, c.Runtime) // the request may have been cancelled
	return fixture.Parts(root, clickPage(a, deskOfRound(number, "b"), d.Notes), `</div>`)
}

func (c *clickServer) route(w http.ResponseWriter, r *http.Request, next http.Handler) {
	switch path := r.URL.Path; {
	case path == "/user/page":
		// Without allow-modals, the browser leaves the application without asking. A small frame is cheap to paint.
		_, _ = fmt.Fprint(w, `<!doctype html><title>User</title><link rel="icon" href="/lockstep/none">
			<iframe src="/plain" width="1" height="1" sandbox="allow-scripts allow-same-origin allow-forms"></iframe><script type="module" src="/user/script"></script>`)
	case path == "/user/script":
		http.ServeFile(w, r, "testdata/random_submits.js")
	case path == "/user/schedule":
		answerUser(w, r, c.startRound)
	case path == "/user/network":
		answerUser(w, r, c.changeNetwork)
	case path == "/user/report":
		answerUser(w, r, c.judge)
	case path == "/thanks":
		c.pass(r, "page")
		next.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), isNextPageKey{}, true)))
	case fixture.IsSubmit(r) && strings.HasPrefix(path, "/moved/"):
		http.Redirect(w, r, "/note/"+strings.TrimPrefix(path, "/moved/"), http.StatusTemporaryRedirect)
	case fixture.IsSubmit(r):
		c.disturb(w, r, next)
	default:
		next.ServeHTTP(w, r)
	}
}

func answerUser[In, Out any](w http.ResponseWriter, r *http.Request, handle func(In) Out) {
	var in In
	if err := json.NewDecoder(r.Body).Decode(&in); err != nil {
		panic(http.ErrAbortHandler) // the user repeats the command
	}
	_ = json.NewEncoder(w).Encode(handle(in)) // the same
}

// startRound returns nil after the last round.
func (c *clickServer) startRound(number int) *clickSchedule {
	if number == len(c.schedules) {
		return nil
	}
	c.Set(func() { c.User, c.Posts = "user"+strconv.Itoa(number), nil }) // each visitor has a limit of unused uploads
	for _, name := range []string{"a", "b"} {
		_, _ = fixture.TickDesk.Ask(c.T.Context(), c.Runtime, fixture.Desks.Ref(deskOfRound(number, name)), 1) // it fails only after the test
	}
	c.lock.Lock()
	defer c.lock.Unlock()
	c.current, c.commands, c.losses = number, 0, nil
	c.openGates(slices.Collect(maps.Keys(c.gates))...)
	c.holdPageIfSlow()
	return &c.schedules[number]
}

type networkCommand struct {
	Number int // in its round
	Words  []string
}

func (c *clickServer) changeNetwork(command networkCommand) bool {
	c.lock.Lock()
	defer c.lock.Unlock()
	if command.Number <= c.commands {
		return true
	}
	c.commands = command.Number
	switch words := command.Words; words[0] {
	case "hold":
		c.closeGate(words[1])
	case "lose":
		count, _ := strconv.Atoi(words[2]) // drawClicks has written it
		c.losses = append(c.losses, slices.Repeat(words[1:2], count)...)
	case "heal":
		c.losses = nil
	case "release":
		c.openGates("requests", "answers", "uploads")
	case "arrive":
		c.openGates("page")
	case "arrived":
		c.holdPageIfSlow()
	}
	return true
}

func (c *clickServer) holdPageIfSlow() {
	if c.schedules[c.current].HasSlowPage {
		c.closeGate("page")
	}
}

func (c *clickServer) closeGate(name string) {
	if c.gates[name] == nil {
		c.gates[name] = make(chan struct{})
	}
}

func (c *clickServer) openGates(names ...string) {
	for _, name := range names {
		if gate := c.gates[name]; gate != nil {
			close(gate)
			delete(c.gates, name)
		}
	}
}

// pass waits while a gate is closed. It waits for a second at most, because held requests can use up the connections of the browser.
func (c *clickServer) pass(r *http.Request, name string) {
	c.lock.Lock()
	gate := c.gates[name]
	c.lock.Unlock()
	if gate == nil {
		return
	}
	select {
	case <-gate:
	case <-r.Context().Done():
	case <-time.After(time.Second):
	}
}

// disturb holds or loses a POST or its answer.
func (c *clickServer) disturb(w http.ResponseWriter, r *http.Request, next http.Handler) {
	if isUpload(r) {
		c.pass(r, "uploads")
	} else {
		c.pass(r, "requests")
	}
	loss := c.takeLoss(r)
	answer := httptest.NewRecorder()
	if loss != "request" {
		next.ServeHTTP(answer, r)
	}
	c.pass(r, "answers")
	switch loss {
	case "connection":
		panic(http.ErrAbortHandler)
	case "request", "answer":
		w.WriteHeader(http.StatusBadGateway)
	default:
		maps.Copy(w.Header(), answer.Header())
		w.WriteHeader(answer.Code)
		_, _ = answer.Body.WriteTo(w) // the page may be gone
	}
}

// takeLoss returns what a POST loses, or "". Most uploads are spared, so that their submits meet the losses.
func (c *clickServer) takeLoss(r *http.Request) string {
	c.lock.Lock()
	defer c.lock.Unlock()
	if len(c.losses) == 0 || isUpload(r) && len(c.losses)%4 != 1 {
		return ""
	}
	loss := c.losses[0]
	c.losses = c.losses[1:]
	c.counts["lost "+loss]++
	return loss
}

// judge reports whether a round has its verdict. If not, a request of a page that is gone may still arrive.
func (c *clickServer) judge(report clickReport) bool {
	problems := report.Problems
	for _, name := range []string{"a", "b"} {
		d, err := fixture.Desks.Ref(deskOfRound(report.Number, name)).Snapshot(c.T.Context(), c.Runtime)
		if err != nil {
			problems = append(problems, err.Error())
		}
		var stored []string
		for _, text := range d.Notes {
			stored = append(stored, strings.TrimSuffix(text, ":a.txt"))
		}
		intents := slices.DeleteFunc(slices.Clone(report.Intents), func(i intent) bool { return i.Desk != name })
		if !explains(intents, stored) {
			problems = append(problems, fmt.Sprintf("desk %s has %q, and the user intended", name, stored))
			for _, i := range intents {
				problems = append(problems, fmt.Sprintf("  %+v", i))
			}
		}
	}
	if len(problems) > 0 && len(report.Problems) == 0 && !report.IsFinal {
		return false
	}

	c.lock.Lock()
	defer c.lock.Unlock()
	if report.Number < c.judged {
		return true
	}
	c.judged++
	c.count(report)
	if len(problems) > 0 {
		problems = append(append(problems, "after"), report.Trace...)
	}
	c.verdicts <- strings.Join(problems, "\n")
	return true
}

// count adds up what has happened in the rounds, for the log.
func (c *clickServer) count(report clickReport) {
	c.counts["rounds"]++
	for _, i := range report.Intents {
		c.counts["intents"]++
		if i.mustBeStored() {
			c.counts["intents that must be stored"]++
		}
	}
	trace := strings.Join(report.Trace, "\n")
	for _, event := range []string{"second click", "while leaving", "Send again in", "once more", "cancels", "Back", " refused", " unknown"} {
		c.counts[strings.TrimSpace(event)] += strings.Count(trace, event)
	}
}

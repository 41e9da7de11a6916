package webtest_test

import (
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net/http"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/web/webtest"
)

// S1, S6, S8, S43, S44: whatever happens to requests, answers and processes, an accepted submit is stored once and in order, a refused
// one is not stored, and the form reports each other one. A double click is one submit, and the repeat of a submit that others have passed
// is reported as such. A failure prints the shortest schedule that fails. Keep it in keptSubmits.
//
// Search longer with LOCKSTEP_TEST_ROUNDS=10000.
func TestS6_RandomSubmitsHappenOnceAndInOrder(t *testing.T) {
	discardLogs(t)
	defer debug.SetGCPercent(debug.SetGCPercent(800)) // rounds leave much garbage and keep little
	counts := map[string]int{}
	search(t, 60, 10000, drawSubmits, func(s schedule) error { return submitFromHeadless(t, s, counts) })
	t.Log(counts)
}

func TestS6_KeptSubmits(t *testing.T) {
	discardLogs(t)
	for name, text := range keptSubmits {
		t.Run(name, func(t *testing.T) {
			if err := submitFromHeadless(t, parseSchedule(text), map[string]int{}); err != nil {
				t.Error(err)
			}
		})
	}
}

// keptSubmits are schedules that cover a rule or once found a fault. They are also played to Chromium.
var keptSubmits = map[string]string{
	"lost answers": `
		net 0 lose-answer 1
		net 1 die 1
		submit 0 a1:ok a3:ok
		submit 1 t1:ok t1:rejected`,
	"a slow first request": `
		net 0 delay-request 1
		net 1 delay-request 1
		submit 0 a2:ok a3:ok a1:ok
		submit 1 t1:ok t2:ok`,
	"not known, and sent again": `
		net 0 lose-answer 1
		net 0 limit 1
		submit 0 a1:ok a3:ok a2:invalid`,
	"double clicks and redirects": `
		net 0 move 1
		net 0 lose-answer 1
		net 0 move 2
		double 0 a1:ok
		double 1 t1:ok`,
	"passed, and sent again": `
		net 0 lose-answer 1
		net 0 limit 1
		submit 0 t1:ok
		wait 4000
		submit 0 t2:ok
		wait 300`,
}

// discardLogs hides what the processes log about the failures that a test causes.
func discardLogs(t *testing.T) {
	before := slog.Default()
	slog.SetDefault(slog.New(slog.DiscardHandler))
	t.Cleanup(func() { slog.SetDefault(before) })
}

// A schedule of submits has these steps. Tabs 0 and 1 belong to one visitor, and tab 2 to another.
//
//	submit TAB FORM:KIND...  fills in these forms and submits them, without waiting for an answer; ledger.Entry has the kinds
//	double TAB FORM:KIND...  is like submit, with double clicks unless a submit of the tab may be not known
//	again TAB FORM           presses "Send again" in the form, or else in the next one that has that button
//	net TAB FAULT COUNT      disturbs that many POSTs of the tab, after those that are disturbed already; see faultsOfPosts
//	cut TAB                  breaks the tab's socket
//	restart PROCESS          deploys a process
//	kill PROCESS             kills a process and starts another one
//	wait MS
var (
	// The first letter of a form names its queue: the Object of a ledger, or the table. a3 writes to both.
	ledgerForms = []string{"a1", "a2", "a3", "a1", "a2", "a3", "b1", "t1", "t2"}
	entryKinds  = []string{"ok", "ok", "ok", "ok", "ok", "slow", "invalid", "rejected", "doomed", "failing"}
)

func isWrite(form string) bool { return form == "a3" || form[0] == 't' }

func drawSubmits(r *rand.Rand) schedule {
	verbs := []string{"submit", "submit", "double", "pass", "net", "net", "wait", "again"}
	verbs = append(verbs, someOf(r, 2, "kill", "restart", "cut")...)
	tabs := pageIDs[:between(r, 1, 3)]
	var steps []string
	for range between(r, 5, 16) {
		steps = append(steps, drawSubmitStep(r, oneOf(r, verbs...), oneOf(r, tabs...)))
	}
	return parseSchedule(strings.Join(steps, "\n"))
}

func drawSubmitStep(r *rand.Rand, verb, tab string) string {
	words := []string{verb}
	switch verb {
	case "submit", "double":
		words = append(words, tab)
		for range between(r, 1, 3) {
			words = append(words, oneOf(r, ledgerForms...)+":"+oneOf(r, entryKinds...))
		}
	case "pass": // single steps seldom leave a submit stored and not known, and then let another one pass it
		const steps = "net %[1]s lose-answer 1\nnet %[1]s limit 1\nsubmit %[1]s %[2]s:ok\nwait 4000\nsubmit %[1]s %[3]s:ok"
		return fmt.Sprintf(steps, tab, oneOf(r, ledgerForms...), oneOf(r, ledgerForms...))
	case "again":
		words = append(words, tab, oneOf(r, ledgerForms...))
	case "net":
		words = append(words, tab, oneOf(r, faultsOfPosts...), oneOf(r, "4", "1", "2"))
	case "cut":
		words = append(words, tab)
	case "wait":
		words = append(words, oneOf(r, "300", "4000", "1", "40"))
	default:
		words = append(words, oneOf(r, "0", "1"))
	}
	return strings.Join(words, " ")
}

// tabs returns how many tabs a schedule of submits needs.
func (s schedule) tabs() int {
	count := 1
	for _, line := range s {
		if word := strings.Fields(line); slices.Contains([]string{"submit", "double", "again", "cut"}, word[0]) {
			count = max(count, slices.Index(pageIDs, word[1])+1)
		}
	}
	return count
}

// tabs are the pages to which a schedule of submits is played.
type tabs interface {
	submit(tab int, entries []entry)
	// again reports whether the form had the button.
	again(tab int, form string) bool
	cut(tab int)
	// finish returns when all submits have ended.
	finish()
	// reports returns all that has happened in a tab, in order.
	reports(tab int) []report
	// show returns an error unless each tab comes to show these entries of the first ledger.
	show(entries string) error
}

// playSubmits plays a schedule. Then the network heals, and the visitors send again what is not known. It returns the broken rules, and
// adds the outcomes to counts. It calls settle after each step.
func playSubmits(s schedule, net *postNetwork, v tabs, settle func(), counts map[string]int) error {
	var entries []entry
	for step, line := range s {
		word := strings.Fields(line)
		n, _ := strconv.Atoi(word[1])
		switch word[0] {
		case "submit", "double":
			first := len(entries)
			for _, field := range word[2:] {
				form, kind, _ := strings.Cut(field, ":")
				entries = append(entries, entry{N: len(entries) + 1, Form: form, Kind: kind, Twice: word[0] == "double", tab: n, step: step})
			}
			v.submit(n, entries[first:])
		case "again":
			from := slices.Index(ledgerForms, word[2])
			for i := range ledgerForms {
				if v.again(n, ledgerForms[(from+i)%len(ledgerForms)]) {
					break
				}
			}
		case "net":
			count, _ := strconv.Atoi(word[3])
			net.disturb(n, word[2], count)
		case "cut":
			v.cut(n)
		case "restart", "kill":
			net.restart(n, word[0] == "kill")
		case "wait":
			time.Sleep(time.Duration(n) * time.Millisecond)
		default:
			return fmt.Errorf("unknown step %q", line)
		}
		settle()
	}
	v.finish()
	net.heal()
	for _, e := range entries {
		if e.tab != 1 && v.again(e.tab, e.Form) { // one tab is given up
			v.finish()
		}
	}
	stored, err := net.stored()
	if err != nil {
		return err
	}
	for tab := range pageIDs {
		readReports(entries, v.reports(tab))
	}
	net.count(counts)
	return errors.Join(checkEntries(entries, stored, counts), v.show(fmt.Sprint(stored["a"])))
}

func submitFromHeadless(t *testing.T, s schedule, counts map[string]int) (err error) {
	synctest.Test(t, func(t *testing.T) {
		net := newPostNetwork(t)
		site := net.app.site
		h := &headlessTabs{}
		visitors := []*webtest.Visitor{site.Visitor(), site.Visitor()}
		for i, v := range visitors {
			v.Header.Set("X-User", userOf(i))
		}
		for tab := range s.tabs() {
			h.pages = append(h.pages, visitors[tab/2].Get("/ledger?tab="+pageIDs[tab]))
		}
		err = playSubmits(s, net, h, synctest.Wait, counts)
	})
	return err
}

// headlessTabs are pages of this package.
type headlessTabs struct {
	pages []*webtest.Page
	open  sync.WaitGroup

	mu      sync.Mutex
	log     [3][]report
	running [3]int // attempts without a report
}

// note adds a report to the log, and returns the length of that.
func (h *headlessTabs) note(tab int, r report) int {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.log[tab] = append(h.log[tab], r)
	if !r.isAction() {
		h.running[tab]--
	}
	return len(h.log[tab])
}

func (h *headlessTabs) submit(tab int, entries []entry) {
	for _, e := range entries {
		form := h.pages[tab].Form("#" + e.Form)
		clicks := 1
		if e.Twice && h.knowsAll(tab) {
			clicks = 2
		}
		began := h.note(tab, report{N: e.N, What: "submit"})
		h.watch(tab, began, form.EnterAndClick(map[string]string{"n": strconv.Itoa(e.N), "kind": e.Kind}, clicks))
	}
}

// knowsAll reports whether all submits of a tab have ended and were known. Otherwise a click can send others again behind its own submit,
// which makes a second click a new one.
func (h *headlessTabs) knowsAll(tab int) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.running[tab] == 0 && !slices.ContainsFunc(h.log[tab], func(r report) bool { return r.What == "unknown" })
}

func (h *headlessTabs) again(tab int, form string) bool {
	attempts := h.pages[tab].Form("#" + form).SendAgain()
	if len(attempts) > 0 {
		h.watch(tab, h.note(tab, report{What: "again"}), attempts)
	}
	return len(attempts) > 0
}

// watch notes how attempts end, and what their forms show then.
func (h *headlessTabs) watch(tab, began int, attempts []webtest.Attempt) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.running[tab] += len(attempts)
	for _, a := range attempts {
		h.open.Go(func() {
			value, status, answer := a.Wait("n")
			r := report{What: status, Began: began, Shown: a.Shown()}
			r.N, _ = strconv.Atoi(value)
			if answer.Status == http.StatusAccepted {
				r.What = "pending"
			}
			h.note(tab, r)
		})
	}
}

func (h *headlessTabs) cut(tab int)              { h.pages[tab].Cut() }
func (h *headlessTabs) finish()                  { h.open.Wait() }
func (h *headlessTabs) reports(tab int) []report { return slices.Clone(h.log[tab]) }

func (h *headlessTabs) show(entries string) error {
	if err := (&headless{pages: h.pages, lossy: make([]bool, len(h.pages))}).differences(); err != nil {
		return err
	}
	if got := h.pages[0].Text("#entries"); got != entries {
		return fmt.Errorf("the page shows %s, and the ledger has %s", got, entries)
	}
	return nil
}

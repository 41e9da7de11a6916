package dashboard

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"regexp"
	goruntime "runtime"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
)

func TestDeepDocumentIsCutBeforeItIsIndented(t *testing.T) {
	doc := json.RawMessage(strings.Repeat("[", 98) + strings.Repeat("1,", 400_000) + "1" + strings.Repeat("]", 98))
	var page strings.Builder
	var before, after goruntime.MemStats
	w := httptest.NewRecorder()
	goruntime.ReadMemStats(&before)
	failOn(t, showDocument("State", doc).Render(t.Context(), &page))
	failOn(t, writeJSON(w, doc))
	goruntime.ReadMemStats(&after)
	if allocated := after.TotalAlloc - before.TotalAlloc; allocated > 50<<20 {
		t.Errorf("a document of %d bytes has allocated %d", len(doc), allocated)
	}
	if !strings.Contains(page.String(), "to get all 800 KB") || strings.TrimSpace(w.Body.String()) != string(doc) {
		t.Errorf("the page has %d bytes, and the JSON %d", page.Len(), w.Body.Len())
	}
}

// parametersInSource returns the names of all parameters that the dashboard reads.
func parametersInSource(t *testing.T) map[string]bool {
	read := regexp.MustCompile(`(?:FormValue\(|q\.Get\(|Query\(\)\.Get\(|PostForm\[)"(\w+)"`)
	names := map[string]bool{reasonField: true, typedField: true, argumentPrefix + "text": true}
	files, err := os.ReadDir(".")
	failOn(t, err)
	for _, file := range files {
		if strings.HasSuffix(file.Name(), ".go") {
			source, err := os.ReadFile(file.Name())
			failOn(t, err)
			for _, match := range read.FindAllSubmatch(source, -1) {
				names[string(match[1])] = true
			}
		}
	}
	return names
}

func TestNoParameterCausesAServerError(t *testing.T) {
	names := parametersInSource(t)
	invalid := []string{"\x00", "a\xff", strings.Repeat("x", 5000)}
	odd := []string{`type:"\xff"`, `object:"\x00"`, "since:0000-01-01", "9223372036854775807-\U0001F600", "-1", strings.Repeat("\x01", 300), strings.Repeat("ü", 450)}
	wildcard := regexp.MustCompile(`\{\w+\}`)
	for _, database := range largeDatabases {
		t.Run(database.name, func(t *testing.T) {
			d := database.open(t)
			t.Cleanup(func() { failOn(t, d.sql.Close()) })
			rt, live := runOn(t, d.Store, depotConfig())
			_, err := depotDeliver.Tell(t.Context(), rt, depots.Ref("dock-1"), depotNote{})
			failOn(t, err)
			h := Handler("/ops", rt, live)
			request := func(method, path string, form url.Values) {
				r := httptest.NewRequest(method, "/ops"+path+"?"+form.Encode(), nil)
				if method == http.MethodPost {
					form.Set(keyField, "key")
					r = httptest.NewRequest(method, "/ops"+path, strings.NewReader(form.Encode()))
					r.Header.Set("Origin", "http://"+r.Host)
					r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
				}
				w := httptest.NewRecorder()
				if h.ServeHTTP(w, r); w.Code >= http.StatusInternalServerError || w.Code == http.StatusForbidden {
					t.Errorf("%s %.80s with %.80s has status %d", method, path, form.Encode(), w.Code)
				}
			}
			for _, route := range registered.routes {
				valid := wildcard.ReplaceAllString(strings.Replace(route.path, "{type}", "depot", 1), "dock-1")
				for i, value := range append(invalid, odd...) {
					if valid != route.path {
						request(route.method, wildcard.ReplaceAllLiteralString(route.path, segment(value)), url.Values{})
						request(route.method, strings.Replace(valid, "dock-1", segment(value), 1), url.Values{})
					}
					for name := range names {
						// What is valid text gets to the database, which takes time. So each route gets only the parameters that matter most.
						if i < 2 || os.Getenv("LOCKSTEP_TEST_FULL") != "" || name == "q" && route.json {
							request(route.method, valid, url.Values{name: {value}})
						}
					}
				}
			}
		})
	}
}

// newDepotWithID returns a depot in which an actor with this id is on all lists.
func newDepotWithID(t *testing.T, id string) *fixture {
	f := newDepot(t)
	f.tellDepot(id, depotStore, depotBreak)
	_, err := depotDeliver.Tell(t.Context(), f.rt, depots.Ref(id), depotNote{Text: id})
	failOn(t, err)
	f.rt.Drain(t)
	_, err = f.rt.Admin().Resume(runtime.WithOperator(t.Context(), runtime.Operator{Name: id, Reason: id}), actors.Address{Type: "depot", ID: id})
	failOn(t, err)
	f.visitor(id).Get("/signs/dock-1")
	return f
}

func TestLongIDWithADirectionMarkLeavesPagesReadable(t *testing.T) {
	id := "dock-\u202e" + strings.Repeat("W", 180)
	f := newDepotWithID(t, id)
	p, site := f.inChromium()
	actor := actorPath("depot", id)
	for _, path := range []string{
		"/", "/actors", actor, actor + "/destroy", "/runs", runPath("depot", id), givenUpPath, "/reminders", "/dead-letters", "/pages", "/audit", "/find?q=dock",
	} {
		p.Goto(site + "/ops" + path)
		if text := p.String(`document.title + document.body.textContent`); strings.Contains(text, "\u202e") || !strings.Contains(text, `dock-\u202eWW`) {
			t.Errorf("%.30s has the mark, or does not show the id", path)
		}
		for _, width := range []int{1300, 390} {
			if p.Viewport(width, 860); p.Bool(`document.documentElement.scrollWidth > innerWidth`) {
				t.Errorf("%.30s is wider than %d pixels", path, width)
			}
		}
	}
	p.Goto(site + "/ops" + actor + "/destroy")
	p.Type("[name=confirm]", p.Text(".confirmation code"))
	p.Click(".confirmation button")
	p.WaitFor(`document.querySelector(".notice")?.textContent.includes("was destroyed")`)
}

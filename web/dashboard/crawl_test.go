package dashboard

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"html"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/views"
)

// The depot is an application that has something on every page of the dashboard. All its content contains markers.

const (
	contentMarker = "marked-content"
	hiddenMarker  = "marked-hidden"
)

type depotNote struct {
	Text string `json:"text"`
	PIN  string `json:"pin" lockstep:"hidden"`
}

type depotMessage = actors.MessageType[depotNote, depotNote, depotNote]

func marked(place string) depotNote { return depotNote{contentMarker + "-" + place, hiddenMarker} }

var (
	depots       = actors.Define("depot", func() depotNote { return depotNote{} })
	depotStore   = actors.Message[depotNote, depotNote](depots, "store")
	depotBreak   = actors.Message[depotNote, depotNote](depots, "break")
	depotSpill   = actors.Message[depotNote, depotNote](depots, "spill")
	depotRefuse  = actors.Message[depotNote, depotNote](depots, "refuse")
	depotDeliver = actors.Workflow[depotNote, depotNote](depots, "deliver")
	depotWeigh   = actors.Effect[depotNote, depotNote](depots, "weigh")
	depotLabel   = actors.Effect[depotNote, depotNote](depots, "print_label")
	depotBook    = actors.Effect[depotNote, depotNote](depots, "book_truck")
	depotCount   = actors.Job[depotNote]("count_stock")
	depotSign    = views.Component1("sign", actors.Observable(depots, "text", func(n depotNote) string { return n.Text }),
		func(text string) templ.Component { return templ.Raw("<p>" + text + "</p>") })
)

func init() {
	depotCount.Repeat(actors.Cron("@yearly", time.UTC), marked("schedule"))
	depotBook.UseQueue(actors.Queue("trucks", actors.QueueConfig{PerPartition: actors.Limit{Rate: 100, Per: time.Second}}),
		actors.PartitionBy(func(depotNote) string { return "dock-north" }))
	depotStore.Handle(func(n *depotNote, t *actors.Turn[depotNote], _ depotNote) (depotNote, error) {
		*n = marked("state")
		depotRefuse.Schedule(t, actors.In(1000*time.Hour), marked("reminder"))
		depotLabel.Emit(t, marked("effect"))
		return marked("result"), nil
	})
	for message, err := range map[*depotMessage]error{
		depotBreak: errors.New(marked("error").Text), depotSpill: errors.New(marked("error").Text), depotRefuse: actors.Reject("closed", marked("rejection").Text),
	} {
		message.Handle(func(*depotNote, *actors.Turn[depotNote], depotNote) (depotNote, error) { return depotNote{}, err })
	}
	depotDeliver.Handle(func(_ *depotNote, run *actors.Run[depotNote], in depotNote) (depotNote, error) {
		if _, err := depotWeigh.Call(run, in); err != nil {
			return in, err
		}
		return depotBook.Call(run, in)
	})
}

func depotConfig() runtime.Config {
	answer := func(err error) func(context.Context, actors.EffectCall[depotNote]) (depotNote, error) {
		return func(context.Context, actors.EffectCall[depotNote]) (depotNote, error) { return marked("answer"), err }
	}
	failure := errors.New(marked("failure").Text)
	return runtime.Config{
		Types: []actors.AnyType{depots}, Attempts: 1, SingleOwner: true, Journal: map[string]runtime.Journal{"depot": {Revisions: 10}},
		Effects: []actors.Executor{
			depotWeigh.By(answer(nil)), depotLabel.By(answer(actors.Permanent(failure))), depotBook.By(answer(actors.RetryAfter(time.Hour, failure))),
		},
	}
}

// newDepot returns a fixture with actors, dead letters, reminders, a run, jobs, failed effects, an open page and audit entries.
func newDepot(t *testing.T, options ...Option) *fixture {
	t.Helper()
	cfg := depotConfig()
	cfg.Jobs = []actors.JobExecutor{depotCount.By(func(context.Context, actors.JobCall[depotNote]) error {
		return actors.Permanent(errors.New(marked("failure").Text))
	})}
	f := newFixture(t, cfg, options...)
	failOn(t, depotCount.Enqueue(t.Context(), f.rt, marked("input")))
	failOn(t, depotCount.Enqueue(t.Context(), f.rt, marked("input"), actors.Replace("dock-1"), actors.Available(actors.In(1000*time.Hour))))
	failOn(t, depotCount.EnqueueMany(t.Context(), f.rt, []depotNote{marked("list")}, actors.Available(actors.In(1000*time.Hour))))
	f.tellDepot("dock-1", depotStore, depotRefuse, depotBreak, depotBreak)
	f.tellDepot("dock-2", depotStore, depotSpill)
	if _, err := depotDeliver.Tell(t.Context(), f.rt, depots.Ref("dock-1"), marked("argument")); err != nil {
		t.Fatal(err)
	}
	f.rt.Drain(t)
	ctx := runtime.WithOperator(t.Context(), runtime.Operator{Name: "jonas", Reason: "inventory"})
	if _, err := f.rt.Admin().Pause(ctx, actors.Address{Type: "depot", ID: "dock-2"}); err != nil {
		t.Fatal(err)
	}
	if _, err := f.rt.Admin().StartRetry(ctx, runtime.RetryPlan{DeadLetterSelection: runtime.DeadLetterSelection{Operation: "spill"}}); err != nil { // it waits for dock-2
		t.Fatal(err)
	}
	f.rt.Drain(t)
	f.router.Get("/signs/{id}", f.live.Page(func(r *http.Request) (templ.Component, error) {
		return templ.Join(views.Script(), within(views.Object(depots.Ref(r.PathValue("id"))), depotSign)), nil
	}))
	f.visitor("agnes").Get("/signs/dock-1")
	return f
}

// tellDepot sends messages to a depot, and waits until they were handled.
func (f *fixture) tellDepot(id string, messages ...*depotMessage) {
	f.t.Helper()
	for _, message := range messages {
		if _, err := message.Tell(f.t.Context(), f.rt, depots.Ref(id), marked("argument")); err != nil {
			f.t.Fatal(err)
		}
	}
	f.rt.Drain(f.t)
}

// crawled is a page that a crawl has found.
type crawled struct {
	address string
	route   route
	response
}

// jsonAddress returns the address of the page's JSON.
func (c crawled) jsonAddress() string {
	path, query, _ := strings.Cut(c.address, "?")
	return path + ".json?" + query
}

var addressAttribute = regexp.MustCompile(` (?:href|src|action|formaction)="([/?][^"#]*)`)

// crawl requests the targets of all links, frames and forms of the dashboard at a prefix, with GET. Of addresses that differ only in
// values, it takes the first eight. Each must be below the prefix and have status 200.
func (f *fixture) crawl(prefix string) (pages []crawled) {
	f.t.Helper()
	d := &dashboard{mode: mode{Prefix: prefix}, routes: registered.routes}
	seen, similar := map[string]bool{}, map[string]int{}
	queue := []string{prefix + "/"}
	if prefix == "/ops" { // only a stopped queue and a blocked run have these buttons
		queue = append(queue, "/ops/queues/trucks/start", "/ops/runs/depot/dock-1/retry")
	}
	for ; len(queue) > 0; queue = queue[1:] {
		address := queue[0]
		r, _ := http.NewRequest(http.MethodGet, address, nil)
		rt, err := d.findRoute(r, d.pathOf(r))
		kind := fmt.Sprint(rt.path, slices.Sorted(maps.Keys(r.URL.Query())))
		if seen[address] || err == nil && similar[kind] == 8 {
			continue
		}
		seen[address] = true
		similar[kind]++
		page := crawled{address, rt, f.send(http.MethodGet, address, nil)}
		if page.status != http.StatusOK || !strings.HasPrefix(address, prefix+"/") {
			f.t.Errorf("a page below %s/ refers to %s, which has status %d", prefix, address, page.status)
			continue
		}
		if !strings.HasPrefix(page.header.Get("Content-Type"), "text/html") {
			continue
		}
		pages = append(pages, page)
		for _, match := range addressAttribute.FindAllStringSubmatch(page.body, -1) {
			target, _ := r.URL.Parse(html.UnescapeString(match[1]))
			if target.Path == prefix+findPath {
				target.RawQuery = url.Values{"q": {"dock"}}.Encode()
			}
			queue = append(queue, target.String())
		}
	}
	return pages
}

// onePerRoute returns the largest page of each route.
func onePerRoute(pages []crawled) []crawled {
	pages = slices.Clone(pages)
	slices.SortFunc(pages, func(a, b crawled) int {
		return cmp.Or(strings.Compare(a.route.path, b.route.path), len(b.body)-len(a.body))
	})
	return slices.CompactFunc(pages, func(a, b crawled) bool { return a.route.path == b.route.path })
}

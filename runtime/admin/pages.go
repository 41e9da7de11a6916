package admin

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
)

func rates(*flag.FlagSet) func(*call, []string) int {
	return func(c *call, _ []string) int {
		r, err := c.admin.Rates(runtime.WaitForReports(c.ctx))
		if err != nil {
			return c.fail(err)
		}
		return c.print(r, func(t *table) { t.rates(r) }, done)
	}
}

func (t *table) rates(r runtime.Rates) {
	row := func(what string, r runtime.Rate) { t.row(what, r.PerSecond, r.Count, r.Rejected, r.Failed, p99(r)) }
	t.row("WHAT", "PER SECOND", "LAST HOUR", "REJECTED", "FAILED", "P99")
	for _, name := range slices.Sorted(maps.Keys(r.Forms)) {
		row("submits of "+name, r.Forms[name])
	}
	row("messages accepted", r.Accepted)
	for _, name := range slices.Sorted(maps.Keys(r.Types)) {
		row("turns of "+name, r.Types[name])
	}
	for _, name := range slices.Sorted(maps.Keys(r.Queues)) {
		row("effects of "+name, r.Queues[name])
	}
	for _, name := range slices.Sorted(maps.Keys(r.Jobs)) {
		row("attempts of job "+name, r.Jobs[name])
	}
	row("page updates", r.Updates)
	t.missing(r.Missing)
}

func p99(r runtime.Rate) string {
	if r.P99 == 0 {
		return "-"
	}
	return r.P99.Round(10 * time.Microsecond).String()
}

func (t *table) missing(processes int) {
	if processes > 0 {
		t.line("processes that have not reported: %d", processes)
	}
}

func load(*flag.FlagSet) func(*call, []string) int {
	return func(c *call, _ []string) int {
		loads, err := c.admin.Loads(runtime.WaitForReports(c.ctx))
		if err != nil {
			return c.fail(err)
		}
		return c.print(map[string]any{"processes": loads}, func(t *table) { t.loads(loads) }, done)
	}
}

func (t *table) loads(loads map[string]runtime.Load) {
	used := func(w runtime.Workers) string { return fmt.Sprintf("%d of %d", w.Busy, w.Limit) }
	t.row("PROCESS", "TURNS", "EFFECTS", "ACTORS IN MEMORY", "PAGES")
	for _, id := range slices.Sorted(maps.Keys(loads)) {
		l := loads[id]
		t.row(id, used(l.Turns), used(l.Effects), l.AllActors(), l.Pages)
	}
}

func liveQueries(f *flag.FlagSet) func(*call, []string) int {
	details := f.Bool("details", false, "with texts of errors, which may contain anything")
	return func(c *call, _ []string) int {
		list, err := c.admin.Queries(runtime.WaitForReports(c.ctx), *details)
		if err != nil {
			return c.fail(err)
		}
		return c.print(map[string]any{"queries": list}, func(t *table) { t.liveQueries(list) }, done)
	}
}

func (t *table) liveQueries(list []runtime.QueryRate) {
	t.row("QUERY", "OPEN", "READS IN THE LAST HOUR", "FAILED", "P99", "WITHOUT TRIGGERS", "NOT LISTED", "LAST ERROR")
	for _, q := range list {
		tables, unlisted := cmp.Or(strings.Join(q.WithoutTriggers, ", "), "-"), cmp.Or(strings.Join(q.Unlisted, ", "), "-")
		t.row(q.Name, q.Open, q.Reads.Count, q.Reads.Failed, p99(q.Reads), tables, unlisted, clip(cmp.Or(q.ErrorText, errorKind(q.ErrorKind))))
	}
}

func openPages(f *flag.FlagSet) func(*call, []string) int {
	return withActor(f, func(c *call, actor actors.Address) int {
		counts, err := c.admin.OpenPages(runtime.WaitForReports(c.ctx), actor)
		if err != nil {
			return c.fail(err)
		}
		return c.print(map[string]any{"open_pages": counts[0]}, func(t *table) { t.line("open pages: %d", counts[0]) }, done)
	})
}

func pages(f *flag.FlagSet) func(*call, []string) int {
	var s runtime.PageSelection
	f.StringVar(&s.Route, "route", "", "only pages of this `pattern`, like /orders/{id}")
	f.StringVar(&s.User, "user", "", "only pages of this `principal`, also those that were disconnected lately")
	f.Func("actor", "only pages that show this `TYPE/ID`", func(text string) (err error) {
		s.Actor, err = parseActor(text)
		return err
	})
	f.IntVar(&s.Limit, "limit", 50, "at most this `many`, up to 200")
	return func(c *call, operands []string) int {
		c.ctx = runtime.WaitForReports(c.ctx)
		switch {
		case len(operands) == 0:
			return c.listPages(s)
		case len(operands) != 2:
		case operands[0] == "explain":
			return c.explainPage(operands[1])
		case operands[0] == "reconnect":
			return c.actOnPage(c.admin.ReconnectPage, operands[1], "the page reconnects", "the page is not connected")
		case operands[0] == "revoke":
			return c.actOnPage(c.admin.RevokeSession, operands[1], "all pages of the session reconnect", "the page is not known, or has no session")
		}
		return c.usageError("pages: write explain, reconnect or revoke, and the id of a page")
	}
}

func (c *call) listPages(s runtime.PageSelection) int {
	p, err := c.admin.Pages(c.ctx, s)
	if err != nil {
		return c.fail(err)
	}
	return c.print(p, func(t *table) { t.pages(p) }, done)
}

func (t *table) pages(p runtime.Pages) {
	t.line("%d open, %d behind", p.Open, p.Behind)
	t.missing(p.Missing)
	t.row("ROUTE", "OPEN", "BEHIND", "UPDATES PER SECOND")
	for _, r := range p.Routes {
		t.row(cmp.Or(r.Route, "-"), r.Open, r.Behind, r.Updates.PerSecond)
	}
	t.line("")
	t.row("SLOWEST COMPONENTS", "TYPE", "RENDERS IN THE LAST HOUR", "FAILED", "BYTES", "P99")
	for _, c := range p.Components[:min(len(p.Components), 10)] {
		t.row(c.Component, c.Type, c.Renders.Count, c.Renders.Failed, c.Bytes, p99(c.Renders))
	}
	t.line("")
	t.row("PAGE", "ROUTE", "USER", "STATE", "TRANSPORT", "UNSENT", "HOST", "AGE")
	for _, c := range p.Connections {
		t.row(c.ID, cmp.Or(c.Route, "-"), cmp.Or(c.User, "-"), c.State, c.Transport, c.Unsent, c.Host, age(c.Age))
	}
	if more := p.Matches - len(p.Connections); more > 0 {
		t.line("and %d more", more)
	}
}

func (c *call) explainPage(id string) int {
	e, err := c.admin.ExplainPage(c.ctx, id)
	if err != nil {
		return c.fail(err)
	}
	code := done
	if !e.Found {
		code = failed
	}
	return c.print(e, func(t *table) {
		t.line("%s %s", e.Cause, e.Next)
		if e.Actor.Type != "" {
			t.line("about %s", strings.TrimSuffix(e.Actor.Type+"/"+e.Actor.ID, "/"))
		}
		for _, s := range e.Steps {
			t.row(s.Verdict, s.Name, s.Note)
		}
	}, code)
}

func (c *call) actOnPage(do func(context.Context, string) (bool, error), id, success, notFound string) int {
	found, err := do(c.ctx, id)
	if err != nil {
		return c.fail(err)
	}
	text, code := success, done
	if !found {
		text, code = notFound, failed
	}
	return c.print(map[string]any{"page": id, "found": found}, func(t *table) { t.line("%s", text) }, code)
}

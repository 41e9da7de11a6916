package admin

import (
	"flag"
	"slices"

	"github.com/lockstep-go/lockstep/runtime"
)

// problems fails, like doctor, if something needs attention now.
func problems(f *flag.FlagSet) func(*call, []string) int {
	details := f.Bool("details", false, "also with the last errors of work that was given up, which may contain anything")
	return func(c *call, _ []string) int {
		list, err := c.admin.Problems(runtime.WaitForReports(c.ctx))
		if err == nil && *details {
			err = c.admin.ReadErrors(c.ctx, list)
		}
		if err != nil {
			return c.fail(err)
		}
		code := done
		if slices.ContainsFunc(list, func(p runtime.Problem) bool { return p.Severity == runtime.Fail }) {
			code = failed
		}
		return c.print(map[string]any{"problems": list}, func(t *table) { t.problems(list) }, code)
	}
}

func (t *table) problems(list []runtime.Problem) {
	if len(list) == 0 {
		t.line("nothing needs attention")
	}
	for _, p := range list {
		t.row(p.Severity, p.Text+" "+p.Detail)
		if p.Kind == runtime.ProblemCheck && p.ErrorText != "" {
			t.row("", p.ErrorText)
		} else if p.ErrorText != "" {
			t.row("", "Last error: "+p.ErrorText)
		}
	}
}

func find(*flag.FlagSet) func(*call, []string) int {
	return func(c *call, operands []string) int {
		if len(operands) != 1 {
			return c.usageError("find: name one id, or the beginning of one, like 104 or order/104")
		}
		found, err := c.admin.Find(c.ctx, operands[0])
		if err != nil {
			return c.fail(err)
		}
		if found.Message == nil && len(found.Actors) == 0 {
			return c.print(found, func(t *table) { t.line("nothing was found") }, failed)
		}
		return c.print(found, func(t *table) { t.found(found) }, done)
	}
}

func (t *table) found(f runtime.Found) {
	if m := f.Message; m != nil && m.StartedRun {
		t.row("run", m.Type+"/"+m.ActorID, m.Operation)
	} else if m != nil {
		t.row("message", m.Type+"/"+m.ActorID, m.Operation, m.Status)
	}
	for _, actor := range f.Actors {
		t.row("actor", actor.Type+"/"+actor.ID)
	}
	for _, typ := range f.More {
		t.line("more actors of type %s begin with %q", typ, f.Prefix)
	}
}

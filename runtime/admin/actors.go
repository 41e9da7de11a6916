package admin

import (
	"cmp"
	"flag"
	"fmt"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
)

func actorTypes(*flag.FlagSet) func(*call, []string) int {
	return func(c *call, _ []string) int {
		list, err := c.admin.ActorTypes(c.ctx)
		if err != nil {
			return c.fail(err)
		}
		return c.print(map[string]any{"types": list}, func(t *table) {
			t.row("TYPE", "WORKING", "WAITING", "PAUSED")
			for _, typ := range list {
				t.row(typ.Name, typ.Working, typ.Waiting, typ.Paused)
			}
		}, done)
	}
}

func mailboxes(f *flag.FlagSet) func(*call, []string) int {
	var s runtime.ActorSelection
	f.StringVar((*string)(&s.State), "state", "", "only in this `state`: working, waiting, delayed, blocked, paused or dead_letters")
	f.StringVar(&s.Prefix, "id", "", "only actors whose id begins with this `text`")
	f.StringVar(&s.After, "after", "", "continue after this `place`, which the list before has named")
	f.IntVar(&s.Limit, "limit", 100, fmt.Sprintf("at most this `many`, up to %d", runtime.MaxAdminList))
	return func(c *call, operands []string) int {
		if len(operands) > 1 {
			return c.usageError("mailboxes: name at most one actor type")
		}
		s.Type = cmp.Or(operands...)
		list, err := c.admin.ListActors(c.ctx, s)
		if err != nil {
			return c.fail(err)
		}
		return c.print(list, func(t *table) {
			t.mailboxes(list.Actors...)
			if list.Next != "" {
				t.line("there are more: --after %q", list.Next)
			}
		}, done)
	}
}

func (t *table) mailboxes(list ...runtime.ActorStatus) {
	if len(list) == 0 {
		t.line("no such actors")
		return
	}
	t.row("ACTOR", "REVISION", "MESSAGES", "NEXT", "DUE (UTC)", "FAILED ATTEMPTS", "RUNS ON", "PAUSED (UTC)", "DEAD LETTERS")
	for _, a := range list {
		t.row(a.Type+"/"+a.ID, a.Revision, numberOrDash(a.Pending), cmp.Or(a.Operation, "-"), stampOrDash(a.DueAt), numberOrDash(a.Attempts),
			cmp.Or(a.Host, a.Process, "-"), stampOrDash(a.PausedAt), a.DeadLetters)
	}
}

// withActor returns a command whose only operand is an actor.
func withActor(f *flag.FlagSet, run func(*call, actors.Address) int) func(*call, []string) int {
	return func(c *call, operands []string) int {
		if len(operands) != 1 {
			return c.usageError("%s: name one actor, like cart/alice", f.Name())
		}
		actor, err := parseActor(operands[0])
		if err != nil {
			return c.usageError("%s %v", f.Name(), err)
		}
		return run(c, actor)
	}
}

// notFound reports the error of a read, or that it has found nothing.
func (c *call) notFound(err error, text string) int {
	if err != nil {
		return c.fail(err)
	}
	return c.print(map[string]any{"found": false}, func(t *table) { t.line("%s", text) }, failed)
}

func showActor(f *flag.FlagSet) func(*call, []string) int {
	return withActor(f, func(c *call, actor actors.Address) int {
		d, found, err := c.admin.Actor(c.ctx, actor)
		if !found {
			return c.notFound(err, "there is no such actor: it was never used, or was destroyed")
		}
		return c.print(d, func(t *table) {
			t.actor(d)
			t.jobNote(f.Name(), actor.Type)
		}, done)
	})
}

func (t *table) actor(d runtime.ActorDetail) {
	t.mailboxes(d.ActorStatus)
	if len(d.Effects)+len(d.Sends)+len(d.Reminders) == 0 {
		return
	}
	t.line("")
	t.row("UNFINISHED", "NAME", "DUE (UTC)", "ATTEMPTS", "ERROR")
	for _, e := range d.Effects {
		due := stamp(e.DueAt)
		if e.Failed {
			due = "given up"
		} else if e.Claimed {
			due = "in progress"
		}
		t.row("effect", e.Name, due, numberOrDash(e.Attempts), errorKind(e.ErrorKind))
	}
	for _, s := range d.Sends {
		t.row("message", s.Operation+" to "+s.Type+"/"+s.ActorID, "-", numberOrDash(s.Tries), "-")
	}
	for _, r := range d.Reminders {
		t.row("reminder", strings.TrimSpace(r.Operation+" "+r.Key), stamp(r.Next), "-", "-")
	}
}

func history(f *flag.FlagSet) func(*call, []string) int {
	var s runtime.HistorySelection
	f.BoolVar(&s.Failed, "failed", false, "only messages that were rejected or given up, or at which an attempt has failed")
	f.StringVar(&s.From, "from", "", "begin with the message that has this `id`")
	f.IntVar(&s.Limit, "limit", 100, fmt.Sprintf("at most this `many`, up to %d", runtime.MaxAdminList))
	return withActor(f, func(c *call, actor actors.Address) int {
		h, err := c.admin.History(c.ctx, actor, s)
		if err != nil {
			return c.fail(err)
		}
		return c.print(h, func(t *table) {
			t.messages(h.Messages...)
			if h.Next != "" {
				t.line("there are older messages: --from %s", h.Next)
			}
		}, done)
	})
}

func (t *table) messages(list ...runtime.MessageSummary) {
	if len(list) == 0 {
		t.line("no such messages")
		return
	}
	t.row("SEQUENCE", "ID", "OPERATION", "FROM", "STORED (UTC)", "STATUS", "ATTEMPTS", "ERROR")
	for _, m := range list {
		t.row(m.Sequence, m.ID, m.Operation, m.Origin, stamp(m.EnqueuedAt), m.Status, numberOrDash(m.Attempts), errorKind(m.ErrorKind))
	}
}

func showMessage(f *flag.FlagSet) func(*call, []string) int {
	details := f.Bool("details", false, "with arguments, result and the text of an error, which may contain anything")
	return func(c *call, operands []string) int {
		if len(operands) != 1 {
			return c.usageError("message: name one id")
		}
		m, found, err := c.admin.Message(c.ctx, operands[0], *details)
		if !found {
			return c.notFound(err, "there is no such message")
		}
		return c.print(m, func(t *table) {
			t.messages(m.MessageSummary)
			t.line("")
			for _, row := range [][2]string{
				{"actor", m.Type + "/" + m.ActorID}, {"waits for", m.WaitsFor},
				{"arguments", string(m.Arguments)}, {"result", string(m.Result)}, {"error", m.ErrorText},
			} {
				if row[1] != "" {
					t.row(row[0], row[1])
				}
			}
		}, done)
	}
}

func showState(f *flag.FlagSet) func(*call, []string) int {
	sequence := f.Int64("revision", 0, "the state after the message with this `sequence`")
	return withActor(f, func(c *call, actor actors.Address) int {
		r, found, err := c.admin.StateAt(c.ctx, actor, *sequence)
		if !found {
			return c.notFound(err, "the actor has no state, or its journal does not reach back that far")
		}
		return c.print(r, func(t *table) {
			t.line("revision %d: %s", r.Number, r.State)
			if len(r.Changes) > 0 {
				t.row("CHANGED", "FROM", "TO")
			}
			for _, change := range r.Changes {
				t.row(change.Path, cmp.Or(clip(string(change.Old)), "-"), cmp.Or(clip(string(change.New)), "-"))
			}
			t.jobNote(f.Name(), actor.Type)
		}, done)
	})
}

func tell(*flag.FlagSet) func(*call, []string) int {
	return func(c *call, operands []string) int {
		if len(operands) < 2 || len(operands) > 3 {
			return c.usageError(`tell: name an actor, an operation and its arguments, like cart/alice add '{"qty":1}'`)
		}
		actor, err := parseActor(operands[0])
		if err != nil {
			return c.usageError("tell %v", err)
		}
		id, err := c.admin.Tell(c.ctx, actor, operands[1], []byte(cmp.Or(operands[2:]...)))
		if err != nil {
			return c.fail(err)
		}
		return c.print(map[string]any{"message": id}, func(t *table) { t.line("stored message %s", id) }, done)
	}
}

func destroy(f *flag.FlagSet) func(*call, []string) int {
	execute := f.Bool("execute", false, "confirm that the actor is deleted")
	return func(c *call, operands []string) int {
		if !*execute {
			return c.usageError("destroy cannot be undone: add --execute")
		}
		return actorCommand("destroy", "destroyed", runtime.Admin.Destroy)(c, operands)
	}
}

package admin

import (
	"flag"
	"fmt"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/runtime"
)

func queues(f *flag.FlagSet) func(*call, []string) int {
	from := f.String("from", "", "list the partitions from this `key` on")
	return func(c *call, operands []string) int {
		switch len(operands) {
		case 0:
			list, err := c.admin.Queues(c.ctx)
			if err != nil {
				return c.fail(err)
			}
			return c.print(map[string]any{"queues": list}, func(t *table) { t.queueList(list) }, done)
		case 1:
			page, err := c.admin.Partitions(c.ctx, operands[0], *from, 0)
			if err != nil {
				return c.fail(err)
			}
			return c.print(page, func(t *table) { t.partitions(page) }, done)
		}
		return c.usageError("queues: name one queue, or none")
	}
}

var backlogHeader = []any{"WAITING", "SINCE (UTC)", "DELAYED", "IN PROGRESS", "STOPPED UNTIL (UTC)"}

func backlogCells(b runtime.Backlog) []any {
	optional := func(t time.Time) string {
		if t.IsZero() {
			return "-"
		}
		return stamp(t)
	}
	return []any{orMore(b.Waiting, b.More), optional(b.WaitingSince), orMore(b.Delayed, b.More), b.InProgress, optional(b.StoppedUntil)}
}

// orMore writes a count that may have stopped at a limit.
func orMore(n int, more bool) string {
	if more {
		return fmt.Sprint(n, "+")
	}
	return fmt.Sprint(n)
}

func (t *table) queueList(list []runtime.Queue) {
	t.row(slices.Concat([]any{"QUEUE"}, backlogHeader, []any{"GIVEN UP"})...)
	for _, q := range list {
		t.row(slices.Concat([]any{q.Name}, backlogCells(q.Backlog), []any{q.Failed})...)
	}
}

func (t *table) partitions(page runtime.Partitions) {
	t.row(append([]any{"PARTITION"}, backlogHeader...)...)
	for _, p := range page.Partitions {
		t.row(append([]any{fmt.Sprintf("%q", p.Key)}, backlogCells(p.Backlog)...)...)
	}
	if page.Next != "" {
		t.line("there may be more: --from %q", page.Next)
	}
}

func stopQueue(f *flag.FlagSet) func(*call, []string) int {
	var until time.Time
	f.Func("for", "for this `long`, like 15m or 2d", func(s string) error {
		d, err := parseAge(s)
		until = time.Now().Add(d)
		return err
	})
	f.Func("until", "until this `time`, like 2027-01-31T14:00:00Z", func(s string) error { return until.UnmarshalText([]byte(s)) })
	return func(c *call, operands []string) int {
		if len(operands) != 1 || until.IsZero() {
			return c.usageError("stop-queue: name one queue, and say --for or --until")
		}
		if err := c.admin.StopQueue(c.ctx, operands[0], until); err != nil {
			return c.fail(err)
		}
		answer := map[string]any{"queue": operands[0], "stopped_until": until.UTC()}
		return c.print(answer, func(t *table) { t.line("stopped %s until %s UTC", operands[0], stamp(until)) }, done)
	}
}

func startQueue(*flag.FlagSet) func(*call, []string) int {
	return func(c *call, operands []string) int {
		if len(operands) != 1 {
			return c.usageError("start-queue: name one queue")
		}
		if err := c.admin.StartQueue(c.ctx, operands[0]); err != nil {
			return c.fail(err)
		}
		return c.print(map[string]any{"queue": operands[0]}, func(t *table) { t.line("started %s", operands[0]) }, done)
	}
}

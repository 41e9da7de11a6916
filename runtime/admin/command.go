package admin

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
)

const (
	done     = 0
	failed   = 1
	badUsage = 2
)

// command is one subcommand: define declares its flags and returns what runs after they are parsed.
type command struct {
	name, operands, help string
	define               func(f *flag.FlagSet) func(c *call, operands []string) int
}

// call is one run of a command.
type call struct {
	ctx    context.Context
	admin  runtime.Admin
	json   bool
	stdout io.Writer
	stderr io.Writer
}

// commands returns all subcommands in the order of the usage text.
func commands() []command {
	return []command{
		{"problems", "", "say what needs attention, the worst first", problems},
		{"find", "TEXT", "find a message or run by its id, and actors by the beginning of theirs", find},
		{"doctor", "", "check configuration, database, clock, processes, backlog and file store", doctor},
		{"status", "", "count what waits, and since when", status},
		{"processes", "", "list the processes on this database", processes},
		{"load", "", "show how busy each process is", load},
		{"rates", "", "count submits, messages, turns, effects and page updates of the last hour", rates},
		{"pages", "[explain|reconnect|revoke ID]", "list live pages; explain why one is stale, reconnect it, or revoke its session", pages},
		{"open-pages", "TYPE/ID", "count the live pages that show an actor", openPages},
		{"live-queries", "", "list live queries with their reads and errors", liveQueries},
		{"dead-letters", "", "list messages that were given up", deadLetters},
		{"retry", "[ID…]", "run given-up messages again, by id or --all", retry},
		{"causes", "", "count dead letters by actor type, operation and kind of error", causes},
		{"retry-many", "", "count the dead letters that match; --execute retries them all in the background", retryMany},
		{"retries", "[stop ID]", "show the progress of such retries, or stop one", bulkRetries},
		{"jobs", "[NAME [ID…]]", "count the jobs of each name, or list those of one; --run or --cancel them", jobs},
		{"queues", "[QUEUE]", "list the queues of effects, or the partitions of one", queues},
		{"stop-queue", "QUEUE", "let no effect of a queue start for a while", stopQueue},
		{"start-queue", "QUEUE", "let a stopped queue go on", startQueue},
		{"failed-effects", "", "list effects that were given up", failedEffects},
		{"retry-effects", "[ID…]", "perform given-up effects again, by id or --all", retryEffects},
		{"runs", "[TYPE | VERB …]", "list runs of workflows; show, check, retry, cancel or terminate TYPE/ID; retry --all that are blocked; check whether this build can continue all", runs},
		{"types", "", "count the working, waiting and paused actors of each type", actorTypes},
		{"mailboxes", "[TYPE]", "list what actors do now", mailboxes},
		{"actor", "TYPE/ID", "show an actor with its effects and reminders", showActor},
		{"history", "TYPE/ID", "list the messages of an actor, the newest first", history},
		{"message", "ID", "show one message", showMessage},
		{"state", "TYPE/ID", "show the state of an actor, or an earlier one from its journal", showState},
		{"tell", "TYPE/ID OPERATION [JSON]", "send a message to an actor", tell},
		{"destroy", "TYPE/ID", "delete an actor with its state and messages; needs --execute", destroy},
		{"pause", "TYPE/ID", "let an actor's messages wait", pause},
		{"resume", "TYPE/ID", "let a paused actor go on", resume},
		{"reminders", "", "list reminders, the next first", reminders},
		{"actors", "TYPE", "walk over the actors of a type", walk},
		{"prune", "[messages|instances|processes]", "count what was kept long enough; --execute deletes it", prune},
		{"triggers", "", "print the SQL of the triggers that live queries need", triggers},
		{"shrink", "", "give the space of deleted rows in a SQLite file back to the disk", shrink},
		{"audit", "", "list what operators did, the newest first", audit},
		{"cleanup", "", "release the work of dead processes now", cleanup},
	}
}

// Command runs one subcommand and returns the exit code for the process. For "help" and the flag -h, rt may be nil, so that they need no
// database.
func Command(ctx context.Context, rt *runtime.Runtime, args []string, stdout, stderr io.Writer) int {
	c := &call{ctx: ctx, admin: rt.Admin(), stdout: stdout, stderr: stderr}
	for _, arg := range args {
		if !utf8.ValidString(arg) || strings.ContainsRune(arg, 0) { // PostgreSQL and MySQL fail on such a text
			return c.usageError("the argument %.60q must be UTF-8 without NUL", arg)
		}
	}
	top := flag.NewFlagSet("admin", flag.ContinueOnError)
	top.SetOutput(stderr)
	top.Usage = func() { usage(stderr) }
	top.BoolVar(&c.json, "json", false, "")
	if err := top.Parse(args); err != nil {
		return flagExitCode(err)
	}
	if top.NArg() == 0 {
		usage(stderr)
		return badUsage
	}
	name := top.Arg(0)
	if name == "help" {
		usage(stdout)
		return done
	}
	for _, k := range commands() {
		if k.name == name {
			return k.run(c, top.Args()[1:])
		}
	}
	fmt.Fprintf(stderr, "admin: unknown command %q\n", name)
	usage(stderr)
	return badUsage
}

func (k command) run(c *call, args []string) int {
	f := flag.NewFlagSet(k.name, flag.ContinueOnError)
	f.SetOutput(c.stderr)
	f.BoolVar(&c.json, "json", c.json, "print one JSON document")
	reason := f.String("reason", "", "`text` for the audit log")
	run := k.define(f)
	f.Usage = func() {
		fmt.Fprintln(c.stderr, strings.TrimSpace("usage: admin "+k.name+" [flags] "+k.operands))
		fmt.Fprintln(c.stderr, k.help)
		f.PrintDefaults()
	}
	var operands []string
	for { // flags may also follow operands
		if err := f.Parse(args); err != nil {
			return flagExitCode(err)
		}
		if f.NArg() == 0 {
			break
		}
		operands, args = append(operands, f.Arg(0)), f.Args()[1:]
	}
	if k.operands == "" && len(operands) > 0 {
		return c.usageError("%s takes no argument, and got %q", k.name, operands[0])
	}
	if c.admin == (runtime.Admin{}) {
		return c.usageError("%s needs a runtime, and the program has opened none", k.name)
	}
	c.ctx = withOperator(c.ctx, *reason)
	return run(c, operands)
}

// flagExitCode returns the exit code of a flag error, which was printed already.
func flagExitCode(err error) int {
	if errors.Is(err, flag.ErrHelp) {
		return done
	}
	return badUsage
}

func usage(w io.Writer) {
	fmt.Fprintln(w, "usage: admin [--json] COMMAND [flags]")
	for _, k := range commands() {
		fmt.Fprintf(w, "  %-38s %s\n", strings.TrimSpace(k.name+" "+k.operands), k.help)
	}
	fmt.Fprintln(w, "COMMAND -h lists its flags.")
}

func (c *call) usageError(format string, args ...any) int {
	fmt.Fprintln(c.stderr, "admin:", clean(fmt.Sprintf(format, args...)))
	return badUsage
}

// fail prints an error and returns its exit code.
func (c *call) fail(err error) int {
	lines := strings.Split(err.Error(), "\n")
	for i := range lines {
		lines[i] = clean(lines[i])
	}
	fmt.Fprintln(c.stderr, "admin:", strings.Join(lines, "\n"))
	if _, ok := errors.AsType[*runtime.OutOfRange](err); ok {
		return badUsage
	}
	if _, ok := errors.AsType[*actors.UnknownType](err); ok {
		return badUsage
	}
	return failed
}

func doctor(*flag.FlagSet) func(*call, []string) int {
	return func(c *call, _ []string) int {
		report, err := c.admin.Doctor(runtime.WaitForReports(c.ctx))
		if err != nil {
			return c.fail(err)
		}
		code := done
		if report.Failed() {
			code = failed
		}
		return c.print(report, func(t *table) { t.report(report) }, code)
	}
}

func status(*flag.FlagSet) func(*call, []string) int {
	return func(c *call, _ []string) int {
		s, err := c.admin.Status(c.ctx)
		if err != nil {
			return c.fail(err)
		}
		return c.print(viewStatus(s), func(t *table) { t.status(s) }, done)
	}
}

func processes(f *flag.FlagSet) func(*call, []string) int {
	all := f.Bool("all", false, "also those that have stopped")
	return func(c *call, _ []string) int {
		list, err := c.admin.Processes(c.ctx)
		if err != nil {
			return c.fail(err)
		}
		stopped := 0
		shown := list[:0]
		for _, p := range list {
			if p.State == "stopped" && !*all && (!p.Crashed || p.HeartbeatAge() > 24*time.Hour) {
				stopped++
				continue
			}
			shown = append(shown, p)
		}
		return c.print(viewProcesses(shown, stopped), func(t *table) { t.processes(shown, stopped) }, done)
	}
}

// selection declares the flags that select dead letters.
func selection(f *flag.FlagSet) *runtime.DeadLetterSelection {
	s := &runtime.DeadLetterSelection{}
	letterFlags(f, s)
	f.IntVar(&s.Limit, "limit", 100, fmt.Sprintf("at most this `many`, up to %d", runtime.MaxAdminList))
	return s
}

func deadLetters(f *flag.FlagSet) func(*call, []string) int {
	s := selection(f)
	afterFlag(f, &s.After)
	f.BoolVar(&s.Retried, "retried", false, "also those that were retried")
	f.BoolVar(&s.Details, "details", false, "with texts of errors and arguments of messages, which may contain anything")
	return func(c *call, _ []string) int {
		if s.Limit < 1 {
			return c.usageError("--limit %d: must be 1 to %d", s.Limit, runtime.MaxAdminList)
		}
		list, err := c.admin.DeadLetters(c.ctx, *s)
		if err != nil {
			return c.fail(err)
		}
		return printPage(c, "dead_letters", list, s.Limit, func(t *table) { t.letters(list, s.Details) })
	}
}

func retry(f *flag.FlagSet) func(*call, []string) int {
	s := selection(f)
	return retryCommand(f, "dead letters", &s.Limit, (*table).retries,
		func(c *call) ([]runtime.Retry, error) { return c.admin.RetryAll(c.ctx, *s) },
		func(c *call, id string) (runtime.Retry, error) { return c.admin.Retry(c.ctx, id) })
}

// retryCommand declares --all and returns a command that retries what its operands name, or all that its other flags select.
func retryCommand(f *flag.FlagSet, what string, limit *int, show func(*table, []runtime.Retry),
	many func(*call) ([]runtime.Retry, error), one func(c *call, id string) (runtime.Retry, error)) func(*call, []string) int {
	all := f.Bool("all", false, "everything that the other flags select, oldest first, up to --limit")
	return func(c *call, ids []string) int {
		switch {
		case *all == (len(ids) > 0):
			return c.usageError("%s: name %s by id, or say --all", f.Name(), what)
		case !*all && hasSelectingFlags(f):
			return c.usageError("%s: flags that select %s go with --all", f.Name(), what)
		case len(ids) > runtime.MaxAdminList:
			return c.usageError("%s: %d ids: at most %d at once", f.Name(), len(ids), runtime.MaxAdminList)
		case *limit < 1:
			return c.usageError("--limit %d: must be 1 to %d", *limit, runtime.MaxAdminList)
		}
		answers := []runtime.Retry{}
		var err error
		if *all {
			answers, err = many(c)
		} else {
			for _, id := range ids {
				var answer runtime.Retry
				if answer, err = one(c, id); err != nil {
					break
				}
				answers = append(answers, answer)
			}
		}
		if err != nil && len(answers) == 0 {
			return c.fail(err)
		}
		code := done
		for _, a := range answers {
			if a.Outcome != runtime.Retried && a.Outcome != runtime.WasRetried {
				code = failed
			}
		}
		if err != nil { // the results before the error are still printed
			c.fail(err)
			code = failed
		}
		return c.print(map[string]any{"retries": answers}, func(t *table) {
			show(t, answers)
			if *all && len(answers) == *limit {
				t.line("that is the --limit, so more %s may match", what)
			}
		}, code)
	}
}

// hasSelectingFlags reports whether a flag other than --all, --json and --reason was given.
func hasSelectingFlags(f *flag.FlagSet) (found bool) {
	f.Visit(func(x *flag.Flag) { found = found || x.Name != "all" && x.Name != "json" && x.Name != "reason" })
	return found
}

// effectSelection declares the flags that select failed effects.
func effectSelection(f *flag.FlagSet) *runtime.EffectSelection {
	s := &runtime.EffectSelection{}
	f.StringVar(&s.Name, "name", "", "only effects of this `name`")
	f.IntVar(&s.Limit, "limit", 100, fmt.Sprintf("at most this `many`, up to %d", runtime.MaxAdminList))
	return s
}

func failedEffects(f *flag.FlagSet) func(*call, []string) int {
	s := effectSelection(f)
	afterFlag(f, &s.After)
	f.BoolVar(&s.Details, "details", false, "with texts of errors and arguments of effects, which may contain anything")
	return func(c *call, _ []string) int {
		if s.Limit < 1 {
			return c.usageError("--limit %d: must be 1 to %d", s.Limit, runtime.MaxAdminList)
		}
		list, err := c.admin.FailedEffects(c.ctx, *s)
		if err != nil {
			return c.fail(err)
		}
		return printPage(c, "failed_effects", list, s.Limit, func(t *table) { t.failedEffects(list, s.Details) })
	}
}

func retryEffects(f *flag.FlagSet) func(*call, []string) int {
	s := effectSelection(f)
	f.StringVar(&s.Through, "through", "", "only up to this `cursor`, which failed-effects has printed")
	return retryCommand(f, "effects", &s.Limit, (*table).effectRetries,
		func(c *call) ([]runtime.Retry, error) { return c.admin.RetryEffects(c.ctx, *s) },
		func(c *call, id string) (runtime.Retry, error) { return c.admin.RetryEffect(c.ctx, id) })
}

func pause(*flag.FlagSet) func(*call, []string) int {
	return actorCommand("pause", "paused", runtime.Admin.Pause)
}

func resume(*flag.FlagSet) func(*call, []string) int {
	return actorCommand("resume", "resumed", runtime.Admin.Resume)
}

func actorCommand(name, past string, do func(runtime.Admin, context.Context, actors.Address) (bool, error)) func(*call, []string) int {
	return func(c *call, operands []string) int {
		if len(operands) != 1 {
			return c.usageError("%s: name one actor, like cart/alice", name)
		}
		actor, err := parseActor(operands[0])
		if err != nil {
			return c.usageError("%s %v", name, err)
		}
		typ, id := actor.Type, actor.ID
		found, err := do(c.admin, c.ctx, actor)
		if err != nil {
			return c.fail(err)
		}
		answer := map[string]any{"type": typ, "id": id, "found": found}
		if !found {
			return c.print(answer, func(t *table) { t.line("there is no %s/%s: it was never used, or was destroyed", typ, id) }, failed)
		}
		return c.print(answer, func(t *table) {
			t.line("%s %s/%s", past, typ, id)
			t.jobNote(name, typ)
		}, done)
	}
}

// parseActor reads an actor's address, TYPE/ID.
func parseActor(s string) (actors.Address, error) {
	typ, id, ok := strings.Cut(s, "/")
	if !ok || typ == "" || id == "" {
		return actors.Address{}, fmt.Errorf("%q: name an actor as TYPE/ID, like cart/alice", s)
	}
	return actors.Address{Type: typ, ID: id}, actors.CheckID(id)
}

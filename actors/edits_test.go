package actors

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/untyped"
)

// statement is a part of a random workflow.
type statement struct {
	kind     string   // call, loop, futures, parallel, compensation, record, await or sleep
	target   string   // an effect, "add ID" or "job ID" for another actor, or the name of a record or a wait
	labels   []string // one for each call; no other call of any build has the same
	mapOrder bool     // the labels have another order in each execution
	keyed    bool     // the arguments contain the last recorded value
	text     int      // in the arguments
}

// script is the code of a random workflow.
type script struct {
	statements []statement
	fails      bool // at its end, so that the compensations run
}

// errand is the arguments of a call. The service answers with a copy that has the target.
type errand struct {
	Label  string `json:"label"`
	Key    int    `json:"key"`
	Text   int    `json:"text"`
	Target string `json:"target"`
}

// ledger is the state of a random workflow.
type ledger struct {
	Signals int      `json:"signals"`
	Read    []string `json:"read"` // labels of the results that the function has processed
}

// answered is a call and the result that the function has got for it.
type answered struct{ call, result errand }

// editedRun is a run of a random workflow whose code is edited while it waits, with the services that it calls.
type editedRun struct {
	t      *testing.T
	random *rand.Rand
	serial int      // makes labels, recorded values and builds distinct
	story  []string // for the report of a failure
	counts map[string]int

	script  script
	earlier []script // that have continued the run
	def     *Definition
	build   string
	state   any
	run     untyped.ActiveRun
	answers []answered // in the latest execution of the function
	calls   []errand   // that it has made

	doc       json.RawMessage
	history   []untyped.HistoryTurn
	pending   []Call   // results and timeouts that the run has not processed
	performed []errand // by the services
	cancelled bool
	ended     bool
}

func (e *editedRun) next() int { e.serial++; return e.serial }

func (e *editedRun) pick(options ...string) string { return options[e.random.IntN(len(options))] }

func (e *editedRun) note(format string, args ...any) {
	e.story = append(e.story, fmt.Sprintf(format, args...))
}

func (e *editedRun) fail(format string, args ...any) {
	e.t.Helper()
	e.t.Fatalf("%s\n%s", fmt.Sprintf(format, args...), strings.Join(e.story, "\n"))
}

func (e *editedRun) newStatement() statement {
	s := statement{
		kind:   e.pick("call", "call", "call", "call", "loop", "futures", "parallel", "compensation", "record", "await", "await", "sleep"),
		target: e.pick("pay", "pay", "pay", "mail", "add a", "add a", "add a#2", "job a", "job b"),
		keyed:  e.random.IntN(4) == 0,
	}
	calls := 1
	switch s.kind {
	case "record", "await", "sleep":
		s.target, calls = e.pick("x", "x", "y", "pay"), 0
	case "futures":
		s.target = e.pick("pay", "mail")
		fallthrough
	case "loop", "parallel":
		calls, s.mapOrder = 2+e.random.IntN(2), e.random.IntN(2) == 0
	}
	for range calls {
		s.labels = append(s.labels, fmt.Sprint("call", e.next()))
	}
	return s
}

// edit returns the current script with one or two changes.
func (e *editedRun) edit() script {
	list := slices.Clone(e.script.statements)
	for range 1 + e.random.IntN(2) {
		i, j := e.random.IntN(len(list)), e.random.IntN(len(list))
		switch e.pick("insert", "insert", "remove", "swap", "swap", "text", "reverse") {
		case "insert":
			list = slices.Insert(list, i, e.newStatement())
		case "remove":
			if len(list) > 1 {
				list = slices.Delete(list, i, i+1)
			}
		case "swap":
			list[i], list[j] = list[j], list[i]
		case "text":
			list[i].text++
		case "reverse":
			list[i].labels = slices.Clone(list[i].labels)
			slices.Reverse(list[i].labels)
		}
	}
	return script{list, e.script.fails}
}

// interpreter is a build whose workflow executes a script.
type interpreter struct {
	*editedRun
	effects map[string]*EffectType[ledger, errand, errand]
	others  *Type[booking]
	add     *MessageType[booking, errand, errand]
	job     *WorkflowType[booking, errand, errand]
	ledger  *ledger
}

func (e *editedRun) define(code script) *Definition {
	typ, others := Define("ledger", func() ledger { return ledger{} }), Define("other", func() booking { return booking{} })
	in := &interpreter{
		editedRun: e, others: others, add: Message[errand, errand](others, "add"), job: Workflow[errand, errand](others, "job"),
		effects: map[string]*EffectType[ledger, errand, errand]{"pay": Effect[errand, errand](typ, "pay"), "mail": Effect[errand, errand](typ, "mail")},
	}
	work := Workflow[None, None](typ, "work")
	work.Handle(func(state *ledger, run *Run[ledger], _ None) (None, error) {
		return None{}, in.execute(code, state, run)
	})
	Bare(typ, "signal").Handle(func(state *ledger, _ *Turn[ledger]) error { state.Signals++; return nil })
	Bare(typ, "cancel").Handle(func(_ *ledger, t *Turn[ledger]) error { work.CancelRun(t, "by the test"); return nil })
	return typ.Definition()
}

func (in *interpreter) execute(code script, state *ledger, run *Run[ledger]) (err error) {
	in.answers, in.calls, in.ledger = nil, nil, state
	if err := run.Await("begin", func() bool { return state.Signals > 0 }); err != nil { // an error in the first turn would store no run
		return err
	}
	key, signals := 0, 1
	for _, s := range code.statements {
		switch s.kind {
		case "record":
			key = Record(run, s.target, in.next)
		case "await":
			signals++
			err = run.Await(s.target, func() bool { return state.Signals >= signals })
		case "sleep":
			err = run.Sleep(s.target, time.Hour)
		default:
			err = in.makeCalls(run, s, in.errands(s, key))
		}
		if err != nil {
			return err
		}
	}
	if code.fails {
		return errors.New("the script fails")
	}
	return nil
}

func (in *interpreter) errands(s statement, key int) (list []errand) {
	if !s.keyed {
		key = 0
	}
	for _, label := range s.labels {
		list = append(list, errand{Label: label, Key: key, Text: s.text})
	}
	if s.mapOrder {
		in.random.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
	}
	return list
}

func (in *interpreter) makeCalls(run *Run[ledger], s statement, errands []errand) (err error) {
	switch s.kind {
	case "compensation":
		run.OnFailure(func(error) error { return in.begin(run, s, errands[0])() })
	case "parallel":
		_, err = Parallel(run, 2, errands, func(run *Run[ledger], x errand) (None, error) { return None{}, in.begin(run, s, x)() })
	case "futures":
		var ends []func() error
		for _, x := range errands {
			ends = append(ends, in.begin(run, s, x))
		}
		for _, end := range ends {
			err = errors.Join(err, end())
		}
	default:
		for _, x := range errands {
			err = errors.Join(err, in.begin(run, s, x)())
		}
	}
	return err
}

// begin returns a function that waits for the result of a call and notes it. A future is started before that.
func (in *interpreter) begin(run *Run[ledger], s statement, x errand) func() error {
	var get func() (errand, error)
	switch operation, id, _ := strings.Cut(s.target, " "); {
	case s.kind == "futures":
		get = in.effects[operation].Start(run, x).Get
	case operation == "add":
		get = func() (errand, error) { return in.add.Call(run, in.others.Ref(id), x) }
	case operation == "job":
		get = func() (errand, error) { return in.job.Call(run, in.others.Ref(id), x) }
	default:
		get = func() (errand, error) { return in.effects[operation].Call(run, x) }
	}
	call := x
	call.Target = s.target
	in.calls = append(in.calls, call)
	return func() error {
		result, err := get()
		if err != nil { // the run was cancelled before the call
			in.calls = slices.DeleteFunc(in.calls, func(made errand) bool { return made == call })
			return err
		}
		in.answers = append(in.answers, answered{call, result})
		in.ledger.Read = append(slices.Clip(in.ledger.Read), result.Label)
		return nil
	}
}

func (e *editedRun) must(err error) {
	e.t.Helper()
	if err != nil {
		e.fail("%v", err)
	}
}

func (e *editedRun) encode(v any) json.RawMessage {
	doc, err := json.Marshal(v)
	e.must(err)
	return doc
}

func (e *editedRun) drop() {
	if e.run != nil {
		e.run.Stop()
		e.run = nil
	}
}

// refused reports whether an error says that the run stays as it is. Any other one fails the test.
func (e *editedRun) refused(err error) bool {
	if _, ok := errors.AsType[*IncompatibleRun](err); !ok {
		e.must(err)
		return false
	}
	if strings.Contains(err.Error(), "label") {
		e.fail("the reason shows arguments: %v", err)
	}
	e.note("  %v", err)
	e.drop()
	return true
}

// replay lets a build replay the run, and reports whether it continues it.
func (e *editedRun) replay(code script, build string) bool {
	e.drop()
	e.note("build %s: %v", build, code)
	def := e.define(code)
	state, err := def.Load(1, e.doc)
	e.must(err)
	if e.run, _, err = def.Replay(untyped.Execution{Context: e.t.Context(), Build: build}, state, e.history); e.refused(err) {
		e.counts["refused replays"]++
		return false
	}
	e.script, e.def, e.build, e.state = code, def, build, state
	e.earlier = append(e.earlier, code)
	e.counts["moved calls"] += len(e.run.(*run).moved)
	e.checkAnswers(e.run)
	return true
}

// restart lets a new process without a version replay the run.
func (e *editedRun) restart(code script) bool { return e.replay(code, fmt.Sprint(e.next())) }

// turn handles a message, and reports whether it was committed.
func (e *editedRun) turn(c Call) bool {
	e.note("turn %s %s", c.Operation, c.Arguments)
	op := e.def.Operation(c.Operation)
	in, err := op.Decode(c.Arguments)
	e.must(err)
	n := e.next()
	x := &untyped.Execution{Context: e.t.Context(), Now: time.Unix(int64(n), 0), MessageID: fmt.Sprint("m", n), Sequence: int64(n), Attempt: 1, Build: e.build, Run: e.run}
	_, err = op.Perform(e.state, x, in)
	if e.run = x.Run; e.refused(err) {
		e.counts["refused turns"]++
		return false
	}
	e.must(x.Err())
	e.doc = e.encode(e.state)
	if x.RunTurn != nil {
		e.history, e.ended = append(e.history, untyped.HistoryTurn{MessageID: x.MessageID, Sequence: x.Sequence, Operation: c.Operation, Arguments: c.Arguments, Entry: x.RunTurn.Entry}), x.RunTurn.Ended
	}
	e.serve(x)
	e.checkAnswers(e.run)
	return true
}

// serve performs the calls that a turn has committed, and sets its timers.
func (e *editedRun) serve(x *untyped.Execution) {
	for _, effect := range x.Effects {
		result := e.perform(effect.Name, effect.Arguments)
		e.pending = append(e.pending, Call{Operation: effect.Done, Arguments: e.encode(untyped.Outcome{EffectID: effect.ID, Result: result})})
	}
	for _, send := range x.Sends {
		if send.Caller != nil {
			var caller untyped.Caller
			e.must(json.Unmarshal(send.Caller, &caller))
			result := e.perform(send.Operation+" "+send.ID, send.Arguments)
			e.pending = append(e.pending, Call{Operation: caller.Done, Arguments: e.encode(untyped.Outcome{EffectID: caller.Step, Result: result})})
		}
	}
	for _, timer := range x.Reminders {
		if !timer.Cancel {
			e.pending = append(e.pending, Call{Operation: timer.Operation, Arguments: timer.Arguments})
		}
	}
}

func (e *editedRun) perform(target string, arguments json.RawMessage) json.RawMessage {
	var x errand
	e.must(json.Unmarshal(arguments, &x))
	x.Target = target
	e.note("  performed %v", x)
	if slices.ContainsFunc(e.performed, func(before errand) bool { return before.Label == x.Label }) {
		e.fail("%v is repeated", x)
	}
	e.performed = append(e.performed, x)
	return e.encode(x)
}

// isListedOnlyCall reports whether the exception of F10 holds for a target: the services have had one call of it, the function has made one, and
// the run lists its step.
func (e *editedRun) isListedOnlyCall(run untyped.ActiveRun, target string) bool {
	name, _, _ := strings.Cut(target, " ")
	count := func(list []errand) int {
		return len(slices.DeleteFunc(slices.Clone(list), func(x errand) bool { return !strings.HasPrefix(x.Target, name) }))
	}
	return count(e.performed) == 1 && count(e.calls) == 1 && slices.ContainsFunc(run.ChangedSteps(), func(path string) bool { return strings.Contains(path, name) })
}

func (e *editedRun) checkAnswers(run untyped.ActiveRun) {
	for _, a := range e.answers {
		if a.result == a.call {
			continue
		}
		if a.result.Target != a.call.Target || !e.isListedOnlyCall(run, a.call.Target) {
			e.fail("%v has the result of %v", a.call, a.result)
		}
		e.counts["results of only calls with other arguments"]++
	}
}

// checkEnd compares the calls that were performed with those in the script that has ended the run.
func (e *editedRun) checkEnd() {
	left := map[string]errand{}
	for _, x := range e.performed {
		left[x.Label] = x
	}
	if read := e.state.(*ledger).Read; !slices.Equal(slices.Sorted(slices.Values(read)), slices.Sorted(maps.Keys(left))) {
		e.fail("the function has processed the results of %v, want each once", read)
	}
	for _, s := range e.script.statements {
		if s.kind == "compensation" && !e.script.fails {
			continue
		}
		for _, label := range s.labels {
			if _, ok := left[label]; !ok && !e.isListedOnlyCall(e.run, s.target) {
				e.fail("%s was skipped", label)
			}
			delete(left, label)
		}
	}
	for _, x := range left {
		if !e.isListedOnlyCall(e.run, x.Target) {
			e.fail("the run has ended without %v, which was performed", x)
		}
	}
}

// rollBack looks for a build that continues the run, the latest first.
func (e *editedRun) rollBack() bool {
	for _, code := range slices.Backward(e.earlier[max(len(e.earlier)-4, 0):]) {
		if e.restart(code) {
			return true
		}
	}
	return false
}

// step lets one random thing happen.
func (e *editedRun) step() {
	sorted := !slices.ContainsFunc(e.script.statements, func(s statement) bool { return s.mapOrder })
	switch n := e.random.IntN(100); {
	case n < 15:
		e.restart(e.edit())
	case n < 30:
		build := e.build // after an eviction
		if n < 25 {
			build = fmt.Sprint(e.next())
		}
		if !e.replay(e.script, build) && sorted && len(e.earlier) == 1 {
			e.fail("the code that has begun the run does not continue it")
		}
	case n < 31:
		e.cancelled = e.turn(Call{Operation: "cancel", Arguments: e.encode(None{})}) || e.cancelled
	case n < 40 || len(e.pending) == 0:
		e.turn(Call{Operation: "signal", Arguments: e.encode(None{})})
	default:
		if i := e.random.IntN(len(e.pending)); e.turn(e.pending[i]) {
			e.pending = slices.Delete(e.pending, i, i+1)
		}
	}
}

func (e *editedRun) play() {
	defer e.drop()
	for range 2 + e.random.IntN(6) {
		e.script.statements = append(e.script.statements, e.newStatement())
	}
	e.script.fails = e.random.IntN(3) == 0
	e.note("build first: %v", e.script)
	e.def, e.build, e.state, e.earlier = e.define(e.script), "first", &ledger{}, []script{e.script}
	e.turn(Call{Operation: "work", Arguments: e.encode(None{})})
	for steps := 0; !e.ended; steps++ {
		if steps == 150 || e.run == nil && !e.rollBack() {
			e.counts["runs that stay"]++
			return
		}
		e.step()
	}
	if !e.cancelled {
		e.checkEnd()
		e.counts["runs that end"]++
	}
}

// Builds with random edits, and processes without a version, take turns at runs of random workflows. A run either continues correctly or stays as it is.
func TestF10_RandomEditsRepeatSkipAndConfuseNoCall(t *testing.T) {
	seeds := 400
	if os.Getenv("LOCKSTEP_TEST_FULL") == "1" {
		seeds = 20_000
	}
	counts := map[string]int{}
	for seed := range seeds {
		e := &editedRun{t: t, random: rand.New(rand.NewPCG(uint64(seed), 10)), counts: counts}
		e.note("seed %d", seed)
		e.play()
	}
	t.Log(counts)
	if counts["runs that end"] < seeds/2 || len(counts) != 6 || slices.Contains(slices.Collect(maps.Values(counts)), 0) {
		t.Errorf("too few runs end, or a case does not occur: %v", counts)
	}
}

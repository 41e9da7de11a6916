package upgrade

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/systemtest/upgrade/testdata/app"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime"
)

// work is what the program of a release has left in a database, days or years ago. See testdata/app/writer.go.
type work struct {
	release
	db      *database
	effects map[string]string // ids by the text in their arguments, read before the current code saw the database

	ahead time.Duration // how far open moves the database's clock
	rt    *runtime.Runtime
	admin runtime.Admin
	stop  func() // ends the workers that run has started
}

// findWork reads what later checks need from the release's own tables. It fails if the work that has to be recovered is not there.
func findWork(t *testing.T, r release, db *database) *work {
	t.Helper()
	w := &work{release: r, db: db, effects: map[string]string{}}
	for _, row := range db.rows(t, "SELECT id, arguments FROM lockstep_effects WHERE name = 'work'") {
		var step app.Step
		check(t, json.Unmarshal(fmt.Append(nil, row[1]), &step))
		w.effects[step.Text] = fmt.Sprint(row[0])
	}
	for _, arguments := range db.texts(t, "SELECT arguments FROM lockstep_messages WHERE operation IN ('work_done', 'work_failed')") {
		var outcome actors.Failed[app.Step]
		check(t, json.Unmarshal([]byte(arguments), &outcome))
		w.effects[outcome.Args.Text] = outcome.EffectID
	}

	claims := "lockstep_instances WHERE actor_type = 'log' AND owner IS NOT NULL"
	if r.format == 1 { // idle actors have owners too
		claims = "lockstep_claimed"
		if db.dialect == "mysql" {
			claims = "lockstep_instances WHERE claimed_id IS NOT NULL"
		}
	}
	for rows, want := range map[string]int{
		claims: 2,
		"lockstep_effects WHERE name = 'work' AND owner IS NOT NULL": 2,
		"lockstep_sends WHERE target_type = 'log'":                   11,
		"lockstep_broadcasts":                                        1,
		destroyedMessages:                                            4,
	} {
		equal(t, "rows of "+rows, len(db.rows(t, "SELECT 1 FROM "+rows)), want)
	}
	return w
}

const destroyedMessages = "lockstep_messages WHERE arguments LIKE '%destroyed%'"

// open opens the database with the current code, which runs nothing yet.
func (w *work) open(t *testing.T) {
	t.Helper()
	store, err := app.OpenDatabase(t.Context(), w.db.dialect, w.db.dsn)
	check(t, err)
	t.Cleanup(func() { check(t, store.Close()) })
	cfg := app.Config()
	if w.format >= 2 {
		app.AddFormat2(&cfg)
	}
	if w.migration >= 4 {
		app.AddExactKeys(&cfg)
	}
	if w.hasJobs() {
		app.AddJobs(&cfg, func() actors.Client { return w.rt })
	}
	if w.hasKeys() {
		app.AddKeyJob(&cfg, func() actors.Client { return w.rt })
	}
	store.Offset(w.ahead)
	w.rt, err = runtime.Open(t.Context(), store, cfg)
	check(t, err)
	t.Cleanup(func() { check(t, w.rt.Close()) })
	w.admin = w.rt.Admin()
}

// complete checks what the database holds, calls startWorkers, and checks how all work ends. It sends messages only with Tell, because
// Ask would run them here if the workers are in another process.
func (w *work) complete(t *testing.T, startWorkers func(*testing.T)) {
	t.Run("states", w.checkStates)
	t.Run("results", w.checkResults)
	t.Run("lists", w.checkLists)
	t.Run("outcome in a mailbox", w.checkStoredOutcome)
	t.Run("revocations", w.checkRevocations)
	if w.format >= 2 {
		t.Run("journal and queue", w.checkJournalAndQueue)
	}
	if w.migration >= 3 {
		t.Run("key of a write", w.checkWrite)
	}
	if w.hasJobs() {
		t.Run("stored jobs", w.checkStoredJobs)
	}
	_, err := app.Forward.Tell(t.Context(), w.rt, app.Logs.Ref("sender"), app.Forwarding{To: "full", Texts: []string{"sent 5"}})
	check(t, err)

	startWorkers(t)
	ok := t.Run("mailboxes", w.checkMailboxes) &&
		t.Run("sends", w.checkSends) &&
		t.Run("effects", w.checkEffects) &&
		t.Run("pauses", w.checkPauses) &&
		(!w.hasJobs() || t.Run("jobs", w.checkJobs)) &&
		t.Run("retries", w.checkRetries) &&
		t.Run("reminders", w.checkReminders) &&
		t.Run("new messages", w.checkNewMessages) &&
		(w.format < 2 || t.Run("run and queue", w.checkRunAndQueue))
	if ok { // each failure waits for a long time, and causes others
		t.Run("the rest", w.checkRest)
	}
}

// runHere starts the workers of the current code, and checks what only their process can see.
func (w *work) runHere(t *testing.T) {
	before, err := w.rt.Stamps(t.Context(), []actors.Address{profile})
	check(t, err)
	var mu sync.Mutex
	var adopted untyped.Broadcast
	defer w.rt.Follow(func(b untyped.Broadcast) {
		mu.Lock()
		defer mu.Unlock()
		adopted = b
	})()

	w.run(t)
	eventually(t, "the undelivered broadcast", func() []any {
		mu.Lock()
		defer mu.Unlock()
		return []any{adopted.Actor, adopted.Instance, adopted.Revision}
	}, []any{profile, before[0].Instance, int64(2)})
	if w.format >= 2 {
		t.Run("live query", w.checkLiveQuery)
	}
	if w.migration >= 4 {
		t.Run("live query with a key", w.checkExactKeys)
	}
}

// run runs the workers of the current code until stop is called or the test ends.
func (w *work) run(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	rt, ended := w.rt, make(chan error)
	go func() { ended <- rt.Run(ctx) }()
	w.stop = sync.OnceFunc(func() {
		cancel()
		check(t, <-ended)
	})
	t.Cleanup(w.stop)
}

var profile = actors.Address{Type: "profile", ID: "zoë"}

func logOf(id string) actors.Address { return actors.Address{Type: "log", ID: id} }

func (w *work) checkStates(t *testing.T) {
	state, stamp, err := app.Profiles.Ref(profile.ID).SnapshotStamp(t.Context(), w.rt)
	check(t, err)
	equal(t, "profile", state, app.Profile{Name: app.OddText, Balance: app.Balance, Migrations: "[2 to 3]"})
	equal(t, "its revision", stamp.Revision, 2)
	stamps, err := w.rt.Stamps(t.Context(), []actors.Address{profile})
	check(t, err)
	equal(t, "what pages compare", stamps, []untyped.Progress{{Stamp: stamp, Committed: 2}})

	for _, id := range app.OddIDs {
		equal(t, id, w.state(t, id).Lines, []string{id + app.OddText})
	}
	equal(t, "the actor that was destroyed and used again", w.state(t, "reborn").Lines, []string{"second life"})
}

func (w *work) checkResults(t *testing.T) {
	ctx := t.Context()
	ask := func(id string, s app.Step, key string) (int, error) {
		return app.Add.Ask(ctx, w.rt, app.Logs.Ref(id), s, actors.IdempotencyKey(key))
	}
	for i, key := range app.OddIDs[:3] {
		n, err := ask("results", app.Step{Text: key}, key)
		check(t, err)
		equal(t, "the result for key "+key, n, i+1)
	}
	for _, id := range app.OddIDs {
		ref, err := app.Add.Tell(ctx, w.rt, app.Logs.Ref(id), app.Step{Text: id + app.OddText}, actors.IdempotencyKey(id))
		check(t, err)
		equal(t, "the message with the key", ref, actors.MessageRef{ID: w.state(t, id).Last, Type: "log", ActorID: id, Operation: "add", Sequence: 1})
		n, err := app.Add.Wait(ctx, w.rt, ref)
		check(t, err)
		equal(t, "its result", n, 1)
	}
	waiting, err := app.Add.Tell(ctx, w.rt, app.Logs.Ref("never ran"), app.Step{Text: "waiting"}, actors.IdempotencyKey("key"))
	check(t, err)
	equal(t, "sequence of the waiting message with the key", waiting.Sequence, 1)

	_, err = ask("results", app.Step{Text: "rejected", Fault: app.Reject}, "rejected")
	equal(t, "the rejection", errorAs[*actors.Rejected](t, err), &actors.Rejected{Code: "sold_out", Message: "Ausverkauft 🙂", Details: []byte(`{"left":0}`)})
	_, err = ask("dead", app.Step{Text: "exhausted", Fault: app.Fail}, "key")
	failed := errorAs[*actors.MessageFailed](t, err)
	equal(t, "the failure", []any{failed.Attempts, failed.Kind}, []any{2, "*errors.errorString"})

	_, err = ask("results", app.Step{Text: "other"}, "a")
	equal(t, "the conflict", errorAs[*actors.IdempotencyConflict](t, err).Differs, "arguments")
	_, err = app.Emit.Tell(ctx, w.rt, app.Logs.Ref("results"), app.Step{Text: "a"}, actors.IdempotencyKey("a"))
	equal(t, "the conflict", errorAs[*actors.IdempotencyConflict](t, err).Differs, "operation")
}

// broken is the text of the application's error.
const broken = "broken: 'é' \\ 🙂"

// checkLists checks what operators see.
func (w *work) checkLists(t *testing.T) {
	equal(t, "paused actors", w.listActors(t, runtime.ActorsPaused), []string{"failure in mailbox: 1", "full: 4", "paused and idle: 0", "result in mailbox: 1"})
	equal(t, "actors with dead letters", w.listActors(t, runtime.ActorsWithDeadLetters), []string{"conflict: 0", "dead: 0", "retried: 0"})
	equal(t, "history", w.history(t, "results"), []string{"4 add client rejected 1 sold_out", "3 add client completed 1", "2 add client completed 1", "1 add client completed 1"})
	equal(t, "history", w.history(t, "backoff"), []string{"2 add client live 0", "1 add client live 1 *errors.errorString"})
	equal(t, "history", w.history(t, "result in mailbox"), []string{"2 work_done effect live 0", "1 emit client completed 1"})
	equal(t, "history", w.history(t, "reborn"), []string{"1 add client completed 1"})
	equal(t, "history", w.history(t, "retried"), []string{
		"4 add client completed 1", "3 add operator dead 1 *errors.errorString", "2 add client completed 1", "1 add client dead 1 *errors.errorString",
	})

	var letters []string
	for _, d := range w.deadLetters(t) {
		letters = append(letters, fmt.Sprintf("%s %d: %s, %d attempts, %s, retried: %t", d.ActorID, d.Sequence, d.Arguments, d.Attempts, d.ErrorKind, d.Replacement != ""))
		if d.ErrorKind == "*errors.errorString" {
			equal(t, "the error of a dead letter", d.ErrorText, broken)
		}
	}
	equal(t, "dead letters", letters, []string{
		`conflict 0: {"text":"second"}, 0 attempts, idempotency conflict, retried: false`,
		`dead 1: {"text":"exhausted","fault":"fail"}, 2 attempts, *errors.errorString, retried: false`,
		`dead 2: {"text":"panicked","fault":"panic"}, 2 attempts, panic, retried: false`,
		`retried 1: {"text":"twice","fault":"give up"}, 1 attempts, *errors.errorString, retried: true`,
		`retried 3: {"text":"twice","fault":"give up"}, 1 attempts, *errors.errorString, retried: false`,
	})

	failed, err := w.admin.FailedEffects(t.Context(), runtime.EffectSelection{Name: "work", Details: true})
	check(t, err)
	effects := map[string]string{}
	for _, e := range failed {
		effects[e.ID] = fmt.Sprintf("%s of %s: %d attempts, %s, %s", e.Name, e.ActorID, e.Attempts, e.ErrorKind, e.ErrorText)
	}
	want := map[string]string{w.effects["failed effect"]: "work of failed effect: 2 attempts, *errors.errorString, " + broken}
	if w.format == 1 { // later formats keep no effect that was rejected
		want[w.effects["failure in mailbox"]] = "work of failure in mailbox: 1 attempts, *actors.Rejected, sold_out: Ausverkauft 🙂"
	}
	equal(t, "failed effects", effects, want)
	equal(t, "reminders", w.reminders(t, "schedule"), []string{"cancel: in the future, every 0s, latest", "keep: in the future, every 5400s, all", "replace: in the future, every 3600s, latest"})
}

// checkStoredOutcome reads the message of a successful effect as its handler will. Format 1 has not stored the attempts in it.
func (w *work) checkStoredOutcome(t *testing.T) {
	const id = "result in mailbox"
	actor, _, err := w.admin.Actor(t.Context(), logOf(id))
	check(t, err)
	message, _, err := w.admin.Message(t.Context(), actor.Message, true)
	check(t, err)
	var done actors.Done[app.Step, string]
	check(t, json.Unmarshal(message.Arguments, &done))
	want := actors.Done[app.Step, string]{EffectID: w.effects[id], Args: app.Step{Text: id}, Result: w.effects[id]}
	if w.format >= 2 {
		want.Attempts = 1
	}
	equal(t, "the outcome", done, want)
}

func (w *work) checkRevocations(t *testing.T) {
	stored, newest, err := w.rt.Revocations(t.Context(), 0)
	check(t, err)
	if len(stored) != len(app.Revocations) {
		t.Fatalf("%d revocations, want %d", len(stored), len(app.Revocations))
	}
	for i, r := range app.Revocations {
		want := untyped.NewRevoked(r.Principal, r.Session, r.Actor)
		want.Position, want.ID = int64(i+1), stored[i].ID
		equal(t, "revocation", stored[i], want)
	}
	check(t, w.rt.Revoke(t.Context(), actors.Revocation{Principal: "new"}))
	_, next, err := w.rt.Revocations(t.Context(), newest)
	check(t, err)
	equal(t, "position of the next revocation", next, 4)
}

var traced = " (trace " + app.Trace.String() + ")"

func (w *work) checkMailboxes(t *testing.T) {
	w.awaitLines(t, "turn", "before", "interrupted (attempt 2)", "behind 1", "behind 2")
	w.awaitLines(t, "last turn", "behind")
	w.awaitLines(t, "ready", "1", "2", "3", "4")
	w.awaitLines(t, "never ran", "waiting")
	w.awaitLines(t, "delayed", "before", "in an hour", "behind")
	w.awaitLines(t, "backoff", "again (attempt 2)", "behind")
	w.awaitLines(t, "traced message", "message"+traced)
	equal(t, "history", w.history(t, "last turn"), []string{"2 add client completed 1", "1 add client dead 2 owner lost"})
}

func (w *work) checkSends(t *testing.T) {
	w.awaitLines(t, "receiver", "1", "2", app.OddText)
	w.awaitLines(t, "traced send", "send"+traced)
	w.awaitLines(t, "keyed receiver", "once")
	_, err := app.Add.Tell(t.Context(), w.rt, app.Logs.Ref("keyed receiver"), app.Step{Text: "once"}, actors.IdempotencyKey("key"))
	check(t, err)
	equal(t, "history", w.history(t, "keyed receiver"), []string{"1 add actor completed 1"})
}

// done returns the line for the success of the effect that an actor has emitted.
func (w *work) done(id, suffix string) string { return id + " done: " + w.effects[id] + suffix }

// failed returns the line for the failure of the effect that an actor has emitted.
func (w *work) failed(id, suffix string) string { return id + " failed: " + w.effects[id] + suffix }

func (w *work) checkEffects(t *testing.T) {
	w.awaitLines(t, "pending effect", w.done("pending effect", ""))
	w.awaitLines(t, "traced effect", w.done("traced effect", traced))
	w.awaitLines(t, "effect", w.done("effect", " (attempt 2)"))
	w.awaitLines(t, "last effect", w.failed("last effect", `, 2 attempts, failed, ""`))
	attempt := "" // RetryAfter does not count the attempt
	if w.format == 1 {
		attempt = " (attempt 2)"
	}
	w.awaitLines(t, "postponed effect", w.done("postponed effect", attempt))
}

func (w *work) checkPauses(t *testing.T) {
	w.tell(t, "paused and idle", "after")
	eventually(t, "paused actors", func() []string { return w.listActors(t, runtime.ActorsPaused) },
		[]string{"failure in mailbox: 1", "full: 9", "paused and idle: 1", "result in mailbox: 1"})
	for _, id := range []string{"failure in mailbox", "full", "paused and idle", "result in mailbox"} {
		_, err := w.admin.Resume(t.Context(), logOf(id))
		check(t, err)
	}
	w.awaitLines(t, "full", "before", "told 1", "told 2", "told 3", "told 4", "sent 1", "sent 2", "sent 3", "sent 4", "sent 5")
	w.awaitLines(t, "paused and idle", "before", "after")
	w.awaitLines(t, "result in mailbox", w.done("result in mailbox", ""))
	w.awaitLines(t, "failure in mailbox", w.failed("failure in mailbox", `, 1 attempts, sold_out, "Ausverkauft 🙂"`))
	equal(t, "paused actors", w.listActors(t, runtime.ActorsPaused), nil)
}

func (w *work) checkRetries(t *testing.T) {
	for _, d := range w.deadLetters(t) {
		retry, err := w.admin.Retry(t.Context(), d.ID)
		check(t, err)
		if d.Replacement != "" {
			equal(t, "the second retry", []any{retry.Outcome, retry.Message}, []any{runtime.WasRetried, d.Replacement})
		}
	}
	w.awaitLines(t, "dead", "alive", "exhausted", "panicked")
	w.awaitLines(t, "retried", "before", "after", "twice")
	w.awaitLines(t, "conflict", "first", "second")
	w.awaitLines(t, "last turn", "behind", "lost")

	_, err := w.admin.RetryEffects(t.Context(), runtime.EffectSelection{})
	check(t, err)
	w.awaitLines(t, "failed effect", w.failed("failed effect", `, 2 attempts, failed, ""`), w.done("failed effect", " (attempt 3)"))
}

func (w *work) checkReminders(t *testing.T) {
	w.awaitLines(t, "reminded", "once")
	w.awaitLines(t, "repeating", "again")
	equal(t, "reminders", w.reminders(t, "reminded"), nil)
	equal(t, "reminders", w.reminders(t, "repeating"), []string{fmt.Sprintf("🙂: at another time, every %.0fs, latest", app.Century.Seconds())})

	for _, r := range []app.Reminder{{Key: "cancel", Cancel: true}, {Key: "replace", Text: "replacement"}, {Key: "new", When: actors.At(app.Future)}} {
		_, err := app.Remind.Tell(t.Context(), w.rt, app.Logs.Ref("schedule"), r)
		check(t, err)
	}
	w.awaitLines(t, "schedule", "replacement")
	eventually(t, "reminders", func() []string { return w.reminders(t, "schedule") }, []string{"keep: in the future, every 5400s, all", "new: in the future, every 0s, latest"})
}

// checkNewMessages sends to actors that were idle in the old process.
func (w *work) checkNewMessages(t *testing.T) {
	w.tell(t, "results", "new")
	w.awaitLines(t, "results", "a", "A", "a ", "new")
	equal(t, "the newest message", w.history(t, "results")[0], "5 add client completed 1")

	w.tell(t, "reborn", "the key is free", actors.IdempotencyKey("key"))
	w.awaitLines(t, "reborn", "second life", "the key is free")

	_, err := app.Rename.Tell(t.Context(), w.rt, app.Profiles.Ref(profile.ID), "Zoë")
	check(t, err)
	eventually(t, "profile", func() app.Profile { return snapshot(t, w, app.Profiles.Ref(profile.ID)) }, app.Profile{Name: "Zoë", Balance: app.Balance, Migrations: "[2 to 3]"})
}

// checkRest checks that only the work of the future is left.
func (w *work) checkRest(t *testing.T) {
	eventually(t, "the remaining work", func() runtime.WorkCounts {
		status, err := w.admin.Status(t.Context())
		check(t, err)
		if w.hasJobs() { // checkJobs counts the delayed jobs
			status.Counts.Delayed = len(slices.DeleteFunc(w.actors(t, runtime.ActorsDelayed), func(a runtime.ActorStatus) bool { return a.Type != "log" }))
		}
		return status.Counts
	}, runtime.WorkCounts{Delayed: 2, Queued: 1})
	for _, id := range []string{"future", "future receiver"} {
		actor, _, err := w.admin.Actor(t.Context(), logOf(id))
		check(t, err)
		equal(t, "when "+id+" is due", actor.DueAt.UTC(), app.Future)
	}
	for _, rows := range []string{destroyedMessages, "lockstep_tombstones", "lockstep_sends", "lockstep_broadcasts"} {
		eventually(t, "rows of "+rows, func() int { return len(w.db.rows(t, "SELECT 1 FROM "+rows)) }, 0)
	}

	// Destroying an actor deletes also what the release has stored.
	for _, id := range []string{"dead", "full", "future"} {
		instance := w.db.texts(t, "SELECT id FROM lockstep_instances WHERE actor_id = '"+id+"'")[0]
		_, err := app.Logs.Ref(id).Destroy(t.Context(), w.rt)
		check(t, err)
		eventually(t, "messages of "+id, func() []string {
			return w.db.texts(t, "SELECT id FROM lockstep_messages WHERE instance_id = '"+instance+"'")
		}, nil)
	}
	// So does retention.
	_, err := w.admin.Prune(t.Context(), runtime.PruneOptions{Age: day, Execute: true})
	check(t, err)
	equal(t, "history after pruning", w.history(t, "results"), []string{"5 add client completed 1"})

	report, err := w.admin.Doctor(t.Context())
	check(t, err)
	for _, c := range report.Checks {
		if c.Verdict == runtime.Fail {
			t.Errorf("doctor: %s: %s", c.Name, c.Text)
		}
	}
}

func (w *work) checkJournalAndQueue(t *testing.T) {
	revision, _, err := w.admin.StateAt(t.Context(), actors.Address{Type: "order", ID: "order"}, 1)
	check(t, err)
	equal(t, "the state before the first step has ended", string(revision.State), `{"lines":null,"last":""}`)
	revision, _, err = w.admin.StateAt(t.Context(), actors.Address{Type: "order", ID: "order"}, 2)
	check(t, err)
	equal(t, "what its end has changed", revision.Changes, []runtime.StateChange{{Path: "lines", Old: []byte("null"), New: []byte(`["waiting"]`)}})

	mailer, _, err := w.admin.Actor(t.Context(), actors.Address{Type: "mailer", ID: "mailer"})
	check(t, err)
	var queues []string
	for _, e := range mailer.Effects {
		queues = append(queues, e.Queue)
	}
	equal(t, "queues of the pending mails", queues, []string{"mails", "mails"})

	audit, err := w.admin.Audit(t.Context(), runtime.AuditSelection{Action: "pause"})
	check(t, err)
	equal(t, "pauses in the audit log", len(audit), 5)
}

// checkWrite repeats the write of the release, and gets its result.
func (w *work) checkWrite(t *testing.T) {
	written, err := w.rt.WriteRows(t.Context(), app.Write("repeat"))
	check(t, err)
	equal(t, "repeated, digest and result", []any{written.Repeated, written.Digest, string(written.Result)}, []any{true, "first", `"first by Zoë"`})
}

func (w *work) checkRunAndQueue(t *testing.T) {
	order := app.Orders.Ref("order")
	_, err := app.Approve.Tell(t.Context(), w.rt, order)
	check(t, err)
	eventually(t, "the status of the run", func() actors.RunStatus {
		actor, _, err := w.admin.Actor(t.Context(), actors.Address{Type: "order", ID: "order"})
		check(t, err)
		return actor.Run
	}, actors.RunCompleted)
	result, err := app.Fulfil.Result(t.Context(), w.rt, order)
	check(t, err)
	equal(t, "its result", result, "book from the old process: deposit by the old process, rest by the new process")

	eventually(t, "mails", func() []string {
		return slices.Sorted(slices.Values(snapshot(t, w, app.Mailers.Ref("mailer")).Lines))
	}, []string{"ann", "ann", "zoë", "zoë"})
	eventually(t, "the daily reminder", func() []string { return snapshot(t, w, app.Mailers.Ref("calendar")).Lines }, []string{"daily"})
}

// checkLiveQuery checks that the release's triggers still serve. The current code may not install any.
func (w *work) checkLiveQuery(t *testing.T) {
	missing, err := w.admin.MissingTriggers(t.Context())
	check(t, err)
	unused, err := w.admin.UnusedTriggers(t.Context())
	check(t, err)
	equal(t, "missing and unused triggers", len(missing)+len(unused), 0)

	count := w.followCount(t, app.Sales.With(struct{}{}))
	for n := 1; n <= 2; n++ {
		w.db.exec(t, fmt.Sprintf("INSERT INTO sales VALUES (%d)", n))
		eventually(t, "sales", count, n)
	}
}

// checkExactKeys changes a key that the release's counters list already.
func (w *work) checkExactKeys(t *testing.T) {
	if len(w.db.rows(t, "SELECT 1 FROM lockstep_key_changes")) == 0 {
		t.Fatal("the release has left no counters of keys")
	}
	count := w.followCount(t, app.SalesWithID.With(3))
	w.db.exec(t, "INSERT INTO sales VALUES (3)")
	eventually(t, "sales with the id 3", count, 1)
	w.db.exec(t, "DELETE FROM sales WHERE id = 3")
	eventually(t, "sales with the id 3", count, 0)
}

// followCount follows a live query until the test ends. The function returns its latest result, or -1 before the first.
func (w *work) followCount(t *testing.T, query interface{ Address() (typ, id string) }) func() int {
	var latest atomic.Int64
	latest.Store(-1)
	typ, id := query.Address()
	address := actors.Address{Type: typ, ID: id}
	t.Cleanup(w.rt.FollowQueryReads(address, func(s actors.Snapshot) {
		if s.Rows != nil {
			latest.Store(int64(*s.Rows.Value.(*int)))
		}
	}, func(bool) {}))
	_, err := w.rt.ReadQuery(t.Context(), address)
	check(t, err)
	return func() int { return int(latest.Load()) }
}

func (w *work) tell(t *testing.T, id, text string, options ...actors.CallOption) {
	t.Helper()
	_, err := app.Add.Tell(t.Context(), w.rt, app.Logs.Ref(id), app.Step{Text: text}, options...)
	check(t, err)
}

func snapshot[S any](t *testing.T, w *work, ref actors.Ref[S]) S {
	t.Helper()
	state, err := ref.Snapshot(t.Context(), w.rt)
	check(t, err)
	return state
}

func (w *work) state(t *testing.T, id string) app.Log { return snapshot(t, w, app.Logs.Ref(id)) }

func (w *work) awaitLines(t *testing.T, id string, want ...string) {
	t.Helper()
	eventually(t, "lines of "+id, func() []string { return w.state(t, id).Lines }, want)
}

func (w *work) actors(t *testing.T, filter runtime.ActorFilter) []runtime.ActorStatus {
	list, err := w.admin.ListActors(t.Context(), runtime.ActorSelection{State: filter})
	check(t, err)
	return list.Actors
}

// listActors returns the ids of actors with the numbers of their unfinished messages, sorted.
func (w *work) listActors(t *testing.T, filter runtime.ActorFilter) (all []string) {
	for _, a := range w.actors(t, filter) {
		all = append(all, fmt.Sprintf("%s: %d", a.ID, a.Pending))
	}
	slices.Sort(all)
	return all
}

// history returns sequence, operation, origin, status, attempts and kind of error of an actor's messages, the newest first.
func (w *work) history(t *testing.T, id string) (all []string) {
	history, err := w.admin.History(t.Context(), logOf(id), runtime.HistorySelection{})
	check(t, err)
	for _, m := range history.Messages {
		all = append(all, strings.TrimSpace(fmt.Sprintln(m.Sequence, m.Operation, m.Origin, m.Status, m.Attempts, m.ErrorKind)))
	}
	return all
}

// deadLetters returns all of them, sorted by actor and sequence.
func (w *work) deadLetters(t *testing.T) []runtime.DeadLetter {
	letters, err := w.admin.DeadLetters(t.Context(), runtime.DeadLetterSelection{Retried: true, Details: true})
	check(t, err)
	slices.SortFunc(letters, func(a, b runtime.DeadLetter) int {
		return cmp.Or(cmp.Compare(a.ActorID, b.ActorID), cmp.Compare(a.Sequence, b.Sequence))
	})
	return letters
}

// reminders describes those of an actor, sorted by key.
func (w *work) reminders(t *testing.T, id string) (all []string) {
	list, err := w.admin.Reminders(t.Context(), runtime.ReminderSelection{Type: "log"})
	check(t, err)
	for _, r := range list {
		when := "at another time"
		if r.Next.Equal(app.Future) {
			when = "in the future"
		}
		if r.ActorID == id {
			all = append(all, fmt.Sprintf("%s: %s, every %.0fs, %s", r.Key, when, r.Every, r.CatchUp))
		}
	}
	slices.Sort(all)
	return all
}

func equal[T any](t *testing.T, what string, got, want T) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		t.Errorf("%s:\n got %#v\nwant %#v", what, got, want)
	}
}

// eventually reads a value until it is the wanted one.
func eventually[T any](t *testing.T, what string, read func() T, want T) {
	t.Helper()
	deadline := time.Now().Add(time.Minute)
	for got := read(); !reflect.DeepEqual(got, want); got = read() {
		if time.Now().After(deadline) {
			t.Fatalf("%s:\n got %#v\nwant %#v", what, got, want)
		}
		time.Sleep(20 * time.Millisecond)
	}
}

func errorAs[E error](t *testing.T, err error) E {
	t.Helper()
	found, ok := errors.AsType[E](err)
	if !ok {
		t.Fatalf("the error is %v, want a %T", err, found)
	}
	return found
}

package postgres_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"
	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

// serves names the indexes that hot statements must read by, with the condition that makes each read a few rows.
var serves = map[string][]string{
	"ActorsByID":            {"instances_actor (actor_type, actor_id)"},
	"ActorsWithDeadLetters": {"dead_letters_actor (actor_type, actor_id)"},
	"WorkingActors":         {"instances_active"},
	"WaitingActors":         {"ready_pick (priority, due_at)", "instances_pkey (id)", "messages_pkey (id)"},
	"ActorStatuses":         {"instances_pkey (id)", "dead_letters_actor (actor_type, actor_id)", "effects_instance (instance_id)", "reminders_name (instance_id)"},
	"Timeline":              {"messages_sequence (instance_id, sequence)", "messages_pkey (id)"},
	"JournalTrim":           {"journal_pkey (instance_id, revision)"},
	"JournalReplaced":       {"journal_pkey (instance_id, revision)"},
	"ReportsForget":         {"messages_pkey (id)"},
	"JournalForget":         {"journal_expires (expires_at)"},

	"JobTypeAfter":      {"instances_actor (actor_type)"},
	"JobsOfType":        {"instances_actor (actor_type)", "effects_instance (instance_id)", "ready_pkey (instance_id)", "reminders_name (instance_id)"},
	"JobsClaimed":       {"effects_owner"},
	"JobsPending":       {"effects_due (due_at)"},
	"JobsGivenUp":       {"effects_failed (finished_at)"},
	"JobMessagesCount":  {"ready_pick (priority, due_at)"},
	"JobRemindersCount": {"reminders_type (actor_type, due_at)"},
	"JobEffectsCount":   {"effects_due (due_at)"},
	"JobEffectsHurry":   {"effects_pkey (id)"},

	"Lock":               {"instances_actor (actor_type, actor_id)", "instances_pkey (id)"},
	"CreateLock":         {"instances_actor (actor_type, actor_id)"},
	"CreateLockWait":     {"instances_actor (actor_type, actor_id)"},
	"LockWait":           {"instances_actor (actor_type, actor_id)", "instances_pkey (id)"},
	"Unchanged":          {"instances_pkey (id)", "effects_pkey (id)", "messages_key (instance_id, idempotency_key)"},
	"LoadHeads":          {"instances_pkey (id)", "messages_sequence (instance_id, sequence)"},
	"LoadQueued":         {"messages_sequence (instance_id, sequence)"},
	"LoadIDs":            {"messages_pkey (id)"},
	"LoadKeys":           {"instances_actor (actor_type, actor_id)", "messages_key (instance_id, idempotency_key)"},
	"LoadBroadcasts":     {"broadcasts_pkey (instance_id)"},
	"InstanceUpdate":     {"instances_pkey (id)"},
	"MessageUpdate":      {"messages_pkey (id)"},
	"ReadyDelete":        {"ready_pkey (instance_id)"},
	"BroadcastDelivered": {"broadcasts_id (id)"},
	"Scan":               {"ready_pick (priority, due_at)", "instances_pkey (id)", "messages_pkey (id)"},
	"Snapshot":           {"instances_actor (actor_type, actor_id)"},
	"Snapshots":          {"instances_actor (actor_type, actor_id)"},
	"Stamps":             {"instances_actor (actor_type, actor_id)"},
	"MessageByID":        {"messages_pkey (id)", "instances_pkey (id)"},
	"Due":                {"ready_pick (priority, due_at)", "effects_queue (queue, partition_key, priority)", "reminders_due", "sends_due"},
	"KeyRows":            {"key_changes_pkey (source)"},
	"AllCounters":        {"key_changes_pkey (source)", "row_changes_pkey (source)"},
	"PresenceRead":       {"presence_pkey (place)", "presence_leases_pkey (id)"},
	"PresenceRemove":     {"presence_pkey (place, person)"},
	"PresenceSweep":      {"presence_lease (lease)"},
	"SendsDue":           {"sends_due (due_at)"},
	"SendsAround":        {"sends_pair (instance_id, target_type, target_id)"},
	"RemindersDue":       {"reminders_due (due_at)"},
	"EffectsClaim":       {"effects_queue (queue, partition_key, priority, due_at)"},
	"QueuePartitions":    {"effects_queue (queue, partition_key)"},
	"OldestEffects":      {"effects_queue (queue)"},
	"QueueDue":           {"effects_queue (queue, partition_key, priority)"},
	"QueueInProgress":    {"effects_owner"},
	"EffectsMine":        {"effects_pkey (id)"},
	"QueueClaim":         {"effects_pkey (id)"},
	"Effects":            {"effects_pkey (id)"},
	"EffectsFailed":      {"effects_failed (finished_at)"},
	"BroadcastsTake":     {"broadcasts_claimed (claimed_at)"},
	"ExpiredClaims":      {"instances_active"},
	"OwnedInstances":     {"instances_active"},
	"MarkInactive":       {"instances_active", "instances_pkey (id)"},
	"Finished":           {"messages_finished (finished_at)", "effects_instance (instance_id)", "sends_pair (instance_id)", "broadcasts_pkey (instance_id)", "runs_pkey (instance_id)"},
	"Forget":             {"messages_pkey (id)", "effects_instance (instance_id)", "sends_pair (instance_id)", "broadcasts_pkey (instance_id)", "runs_pkey (instance_id)"},
	"RunOf":              {"instances_actor (actor_type, actor_id)", "runs_pkey (instance_id)"},
	"Runs":               {"runs_status (status, started_at)", "instances_pkey (id)", "messages_pkey (id)"},
	"History":            {"messages_pkey (id)"},
	"Instances":          {"instances_actor (actor_type, actor_id)", "effects_instance (instance_id)", "sends_pair (instance_id)", "dead_letters_instance (instance_id)"},
	"InstancesStates":    {"instances_actor (actor_type, actor_id)"},
	"InstancesLeft":      {"instances_pkey (id)"},
	"Reminders":          {"reminders_due", "instances_pkey (id)"},
	"Destroy":            {"instances_pkey (id)"},
	"DestroyEffects":     {"effects_instance (instance_id)"},
	"DestroyReminders":   {"reminders_name (instance_id)"},
	"DestroySends":       {"sends_pair (instance_id)"},
	"DestroySendsWake":   {"sends_pair (instance_id)"},
	"DestroyDeadLetters": {"dead_letters_instance (instance_id)"},
	"DestroyRun":         {"runs_pkey (instance_id)"},
	"DestroyJournal":     {"journal_pkey (instance_id)"},
	"Sweep":              {"messages_sequence (instance_id)"},
	"DeadLetters":        {"dead_letters_failed"},
	"Causes":             {"dead_letters_cause (actor_type)"},
	"AuditFinish":        {"audit_key (request_key)"},
	"AuditByTime":        {"audit_at (recorded_at)"},
	"DeadReplace":        {"dead_letters_pkey (id)"},
	"LettersNewestOpen":  {"dead_letters_open (failed_at)"},
	"LettersCount":       {"dead_letters_cause (actor_type, operation, error_kind, failed_at)"},
	"RemindersOfType":    {"reminders_type (actor_type, due_at)"},
	"QueueBacklog":       {"effects_queue (queue)", "effects_owner"},
	"AuditByObject":      {"audit_object (resource_id, recorded_at)"},
	"Counts":             {"ready_pick (priority, due_at)", "instances_pkey (id)", "reminders_due (due_at)", "sends_due (due_at)", "effects_due (due_at)"},
}

// sorts are statements whose rows are sorted, a few of them or in a table that stays small. No other sorts under a lock.
var sorts = []string{"PartitionBacklogs", "FailedEffectsCount",
	"CountersMerge", "KeyCountersMerge", "OldestTransaction", "CreateLockWait", "LockWait", "RemindersOf", "InstanceInsert", "SendInsert", "EffectsMine", "EffectsRenew", "EffectsClaim",
	"WaitingActors", "WaitingByType", "ActorStatuses", "JobsPending", "JobMessagesCount", "JobEffectsCount",
	"ProcessList", "ProcessSuspects", "OwnedInstances", "EffectsOf", "Finished", "History", "QueueInProgress", "QueueClaim", "QueueLimitSet", "OldestEffects"}

// Every statement is used, and reads by an index that serves it, with statistics and
// without: what it costs does not grow with history.
func TestPlans(t *testing.T) {
	for _, statistics := range []string{"missing", "missing with a backlog", "fresh"} {
		t.Run(statistics, func(t *testing.T) {
			o := openNew(t, asyncCommit)
			list := warmActors(t, o, 200)
			flush := flusher(t, o)
			for range 5 {
				enqueues(t, list, commits(list), flush)
			}
			waiting := 200
			if statistics == "missing with a backlog" { // the planner still expects a single row, which is cheap to sort or to filter
				waiting = 20_000
				f := commits(list)
				for i := range 1000 {
					c := f.Commits[i%len(f.Commits)]
					c.Effects = append(c.Effects, store.Effect{ID: uuid.NewString(), Name: "mail", Arguments: []byte("{}"), MaxAttempts: 1})
				}
				flush(f)
			}
			for first := 0; first < waiting; first += 200 {
				f := &store.Flush{}
				for i := range 200 {
					f.Enqueues = append(f.Enqueues, messageTo(fmt.Sprint(first+i)))
				}
				flush(f)
			}
			c := session(t)
			if statistics == "fresh" {
				mustExec(t, c, "ANALYZE")
			}
			mustExec(t, c, "BEGIN")
			mustExec(t, c, postgres.Settings(), "1000")
			for name, text := range postgres.Statements {
				if !postgres.Declared(text) {
					t.Errorf("%s is not used", name)
				}
				examine(t, name, plan(t, c, postgres.Placed(text, o.cfg.Schema, "lockstep_")))
			}
		})
	}
}

// whole are statements that read a small table as a whole.
var whole = regexp.MustCompile(`lockstep_(processes|reports|schema_migrations|queue_limits)`)

func examine(t *testing.T, name string, steps []string) {
	for _, step := range steps {
		if strings.Contains(step, "Seq Scan on") && !whole.MatchString(step) {
			t.Errorf("%s: %s\n%s", name, step, strings.Join(steps, "\n"))
		}
		if strings.Contains(step, "Filter:") && strings.Contains(step, "(id = ANY") && name != "EffectsRenew" { // which may read by the owner
			t.Errorf("%s looks for ids without their index:\n%s", name, strings.Join(steps, "\n"))
		}
		if strings.Contains(step, "Join Filter") && name != "Scan" || // whose indexes have the same condition
			strings.Contains(step, "Sort Key") && !slices.Contains(sorts, name) {
			t.Errorf("%s: %s\n%s", name, step, strings.Join(steps, "\n"))
		}
	}
	if name == "Scan" && !slices.ContainsFunc(steps, func(step string) bool { return strings.Contains(step, "(hashed SubPlan") }) {
		t.Errorf("scan compares every waiting mailbox with every skipped one:\n%s", strings.Join(steps, "\n"))
	}
	for _, want := range serves[name] {
		index, columns, _ := strings.Cut(want, " (")
		if !slices.ContainsFunc(steps, func(step string) bool { return reads(step, "lockstep_"+index, strings.TrimSuffix(columns, ")")) }) {
			t.Errorf("%s does not read by %s:\n%s", name, want, strings.Join(steps, "\n"))
		}
	}
}

// reads reports whether a step reads an index by a condition on these columns.
func reads(step, index, columns string) bool {
	if !strings.Contains(step, " "+index+" ") && !strings.HasSuffix(strings.Split(step, "  (cost")[0], " "+index) {
		return false
	}
	_, condition, _ := strings.Cut(step, "Index Cond: ")
	for column := range strings.SplitSeq(columns, ", ") {
		if column != "" && !regexp.MustCompile(`\((ROW\()?`+column+`\b`).MatchString(condition) {
			return false
		}
	}
	return true
}

// plan returns the steps of a statement's plan, each with its index condition, or nil if the statement has no plan.
func plan(t *testing.T, c *pgx.Conn, text string) (steps []string) {
	t.Helper()
	mustExec(t, c, "SAVEPOINT plan")
	defer mustExec(t, c, "ROLLBACK TO SAVEPOINT plan")
	params := 0
	for n := 1; strings.Contains(text, fmt.Sprintf("$%d", n)); n++ {
		params = n
	}
	if regexp.MustCompile(`(?m)^(BEGIN|COMMIT|ROLLBACK|SAVEPOINT|RELEASE|SET)`).MatchString(text) {
		return nil
	}
	name := fmt.Sprintf("plan_%d", time.Now().UnixNano())
	mustExec(t, c, "PREPARE "+name+" AS "+text)
	execute := "EXPLAIN EXECUTE " + name
	if params > 0 {
		execute += "(" + strings.TrimSuffix(strings.Repeat("NULL, ", params), ", ") + ")"
	}
	rows, err := c.Query(t.Context(), execute, pgx.QueryExecModeSimpleProtocol)
	if err != nil {
		t.Fatal(err)
	}
	lines, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	for _, line := range lines {
		if strings.Contains(line, "Index Cond:") && len(steps) > 0 {
			steps[len(steps)-1] += " " + strings.TrimSpace(line)
			continue
		}
		steps = append(steps, line)
	}
	return steps
}

func TestRetryFindsAnEffectByItsIDAfterManyWereGivenUp(t *testing.T) {
	o, c := openNew(t, asyncCommit), session(t)
	effects := o.cfg.Schema + ".lockstep_effects"
	mustExec(t, c, "ALTER TABLE "+effects+" SET (autovacuum_enabled = false)")
	mustExec(t, c, "INSERT INTO "+effects+` (id, instance_id, message_id, name, queue, max_attempts, due_at)
		SELECT md5(n::text), 'list', 'message', 'mail', 'mail', 1, n FROM generate_series(1, 20000) n`)
	mustExec(t, c, "ANALYZE "+effects)
	mustExec(t, c, "UPDATE "+effects+" SET state = 'failed', finished_at = due_at")
	mustExec(t, c, "BEGIN")
	mustExec(t, c, postgres.Settings(), "1000")
	steps := strings.Join(plan(t, c, postgres.Placed(postgres.Statements["EffectRetry"], o.cfg.Schema, "lockstep_")), "\n")
	if !strings.Contains(steps, "lockstep_effects_pkey") {
		t.Errorf("each retry reads all effects that were given up:\n%s", steps)
	}
}

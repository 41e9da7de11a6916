-- name: RunSet
-- Records runs that turns have started, in place of their actors' last ones, and how runs have ended (F2). If started_at is 0, it is the run of the row.
INSERT INTO lockstep.lockstep_runs AS r (instance_id, id, actor_type, actor_id, workflow, status, result, rejection, error_kind, error_text, first_sequence, history_id, started_at, ended_at)
SELECT v.instance_id, v.id, v.actor_type, v.actor_id, v.workflow, v.status, v.result, v.rejection, v.error_kind, v.error_text, v.first_sequence, v.history_id, v.started_at, v.ended_at
FROM (SELECT unnest(@instance_id::text[]), unnest(@id::text[]), unnest(@actor_type::text[]), unnest(@actor_id::text[]), unnest(@workflow::text[]),
		unnest(@status::text[]), unnest(@result::text[]), unnest(@rejection::text[]), unnest(@error_kind::text[]), unnest(@error_text::text[]),
		unnest(@first_sequence::bigint[]), unnest(@history_id::text[]), unnest(@started_at::bigint[]), unnest(@ended_at::bigint[]))
	AS v (instance_id, id, actor_type, actor_id, workflow, status, result, rejection, error_kind, error_text, first_sequence, history_id, started_at, ended_at)
WHERE current_setting('lockstep.changed', true) IS DISTINCT FROM 'yes'
ON CONFLICT (instance_id) DO UPDATE SET
	id = CASE WHEN excluded.started_at = 0 THEN r.id ELSE excluded.id END,
	workflow = CASE WHEN excluded.started_at = 0 THEN r.workflow ELSE excluded.workflow END,
	first_sequence = CASE WHEN excluded.first_sequence = 0 THEN r.first_sequence ELSE excluded.first_sequence END,
	started_at = CASE WHEN excluded.started_at = 0 THEN r.started_at ELSE excluded.started_at END,
	status = excluded.status, result = excluded.result, rejection = excluded.rejection, error_kind = excluded.error_kind,
	error_text = excluded.error_text, history_id = excluded.history_id, ended_at = excluded.ended_at

-- name: EffectsDropped
-- Deletes effects that runs have begun and need no more, unless a process has claimed them (F17).
DELETE FROM lockstep.lockstep_effects WHERE id = ANY (@ids::text[]) AND owner IS NULL
	AND current_setting('lockstep.changed', true) IS DISTINCT FROM 'yes'

-- name: EffectsWithdraw
-- Leaves effects no further attempt, because their runs were cancelled or have ended (F17, F21).
UPDATE lockstep.lockstep_effects SET max_attempts = 0, due_at = CASE WHEN owner IS NULL THEN @now::bigint ELSE due_at END
WHERE id = ANY (@ids::text[]) AND current_setting('lockstep.changed', true) IS DISTINCT FROM 'yes'

-- name: RunOf
-- Returns the latest run of an actor.
SELECT r.id, r.instance_id, r.workflow, r.status, r.result, r.rejection, coalesce(r.error_kind, ''), coalesce(r.error_text, ''), r.started_at, coalesce(r.ended_at, 0),
	r.actor_type, r.actor_id, CASE i.history_id WHEN '' THEN r.history_id ELSE i.history_id END, NULL::text
FROM (SELECT o.id, o.history_id FROM lockstep.lockstep_instances o WHERE o.actor_type = @actor_type::text AND o.actor_id = @actor_id::text OFFSET 0) i
	CROSS JOIN LATERAL (SELECT * FROM lockstep.lockstep_runs o WHERE o.instance_id = i.id OFFSET 0) r

-- name: Runs
-- Lists runs with one status, the latest first, each with the last entry of its history.
SELECT r.id, r.instance_id, r.workflow, r.status, NULL::text, r.rejection, coalesce(r.error_kind, ''), coalesce(r.error_text, ''), r.started_at, coalesce(r.ended_at, 0),
	r.actor_type, r.actor_id, CASE i.history_id WHEN '' THEN r.history_id ELSE i.history_id END, (SELECT m.history FROM lockstep.lockstep_messages m WHERE m.id = i.history_id)
FROM (SELECT * FROM lockstep.lockstep_runs
		WHERE status = @status::text AND (started_at, id) < (@before::bigint, @before_id::text) AND (@actor_type::text = '' OR actor_type = @actor_type::text)
		ORDER BY started_at DESC, id DESC LIMIT @limit::bigint) r
	CROSS JOIN LATERAL (SELECT * FROM lockstep.lockstep_instances o WHERE o.id = r.instance_id OFFSET 0) i

-- name: History
-- Returns up to 500 turns of a run, the last one first. Each names the one before (F5, F6).
WITH RECURSIVE h AS (
	SELECT m.id, m.sequence, m.operation, m.arguments, m.history, m.history_before, 1 AS n FROM lockstep.lockstep_messages m WHERE m.id = @last::text
	UNION ALL
	SELECT m.id, m.sequence, m.operation, m.arguments, m.history, m.history_before, h.n + 1
	FROM h CROSS JOIN LATERAL (SELECT * FROM lockstep.lockstep_messages o WHERE o.id = h.history_before OFFSET 0) m
	WHERE h.n < 500
)
SELECT h.id, h.sequence, h.operation, h.arguments, h.history, coalesce(h.history_before, '') FROM h ORDER BY h.n

-- name: DestroyRun
-- Deletes what a destroyed actor left behind, so that it cannot act any more (F24).
DELETE FROM lockstep.lockstep_runs WHERE instance_id = ANY (@instance_ids::text[])

-- name: TerminateTimers
-- Deletes the timers of a terminated run (F24).
DELETE FROM lockstep.lockstep_reminders WHERE instance_id = @instance_id::text AND operation = '$timer'

-- name: TerminateEffects
-- Deletes the effects of a terminated run, unless a process has claimed them (F24).
DELETE FROM lockstep.lockstep_effects WHERE instance_id = @instance_id::text AND failed = '$failed' AND owner IS NULL

-- name: TerminateWithdraw
-- Leaves the other effects of a terminated run no further attempt (F24).
UPDATE lockstep.lockstep_effects SET max_attempts = 0 WHERE instance_id = @instance_id::text AND failed = '$failed'

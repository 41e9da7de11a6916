-- name: RunStart
-- Records the run that a turn has started, in place of the actor's last one (F2).
INSERT INTO lockstep_runs (instance_id, id, actor_type, actor_id, workflow, status, result, rejection, error_kind, error_text, first_sequence, history_id, started_at, ended_at)
VALUES (@instance_id, @id, @actor_type, @actor_id, @workflow, @status, @result, @rejection, @error_kind, @error_text, @first_sequence, @history_id, @started_at, @ended_at)
ON CONFLICT (instance_id) DO UPDATE SET id = excluded.id, workflow = excluded.workflow, status = excluded.status, result = excluded.result,
	rejection = excluded.rejection, error_kind = excluded.error_kind, error_text = excluded.error_text, first_sequence = excluded.first_sequence, history_id = excluded.history_id,
	started_at = excluded.started_at, ended_at = excluded.ended_at

-- name: RunEnd
-- Records how a run has ended, or that it has continued as new.
UPDATE lockstep_runs SET first_sequence = coalesce(@first_sequence, first_sequence), status = @status, result = @result, rejection = @rejection, error_kind = @error_kind, error_text = @error_text,
	history_id = @history_id, ended_at = @ended_at
WHERE instance_id = @instance_id

-- name: RunOf
-- Returns the latest run of an actor.
SELECT r.id, r.instance_id, r.workflow, r.status, r.result, r.rejection, r.error_kind, r.error_text, r.started_at, r.ended_at,
	r.actor_type, r.actor_id, CASE i.history_id WHEN '' THEN r.history_id ELSE i.history_id END, NULL
FROM lockstep_runs r JOIN lockstep_instances i ON i.id = r.instance_id
WHERE i.actor_type = @actor_type AND i.actor_id = @actor_id

-- name: Runs
-- Lists runs with one status, the latest first, each with the last entry of its history.
SELECT r.id, r.instance_id, r.workflow, r.status, NULL, r.rejection, r.error_kind, r.error_text, r.started_at, r.ended_at,
	r.actor_type, r.actor_id, CASE i.history_id WHEN '' THEN r.history_id ELSE i.history_id END, (SELECT m.history FROM lockstep_messages m WHERE m.id = i.history_id)
FROM lockstep_runs r CROSS JOIN lockstep_instances i ON i.id = r.instance_id
WHERE r.status = @status AND (r.started_at, r.id) < (@before, @before_id) AND (@actor_type = '' OR r.actor_type = @actor_type)
ORDER BY r.started_at DESC, r.id DESC LIMIT @limit

-- name: History
-- Returns the turns of a run, the last one first. Each names the one before (F5, F6).
WITH RECURSIVE h (id, n) AS (
	SELECT @last, 1
	UNION ALL
	SELECT m.history_before, h.n + 1 FROM h JOIN lockstep_messages m ON m.id = h.id WHERE m.history_before <> '' AND h.n < 500
)
SELECT m.id, m.sequence, m.operation, m.arguments, m.history, m.history_before FROM h CROSS JOIN lockstep_messages m ON m.id = h.id

-- name: EffectsDropped
-- Deletes effects that a run has begun and needs no more, unless a process has claimed them (F17).
DELETE FROM lockstep_effects WHERE id = @id AND owner IS NULL

-- name: EffectsWithdraw
-- Leaves an effect no further attempt, because its run was cancelled or has ended (F17, F21).
UPDATE lockstep_effects SET max_attempts = 0, due_at = iif(owner IS NULL, @now, due_at) WHERE id = @id

-- name: DestroyRun
-- Deletes what a destroyed actor left behind, so that it cannot act any more (F24).
DELETE FROM lockstep_runs WHERE instance_id IN (SELECT value FROM json_each(@instance_ids))

-- name: TerminateTimers
-- Deletes the timers of a terminated run (F24).
DELETE FROM lockstep_reminders WHERE instance_id = @instance_id AND operation = '$timer'

-- name: TerminateEffects
-- Deletes the effects of a terminated run, unless a process has claimed them (F24).
DELETE FROM lockstep_effects WHERE instance_id = @instance_id AND failed = '$failed' AND owner IS NULL

-- name: TerminateWithdraw
-- Leaves the other effects of a terminated run no further attempt (F24).
UPDATE lockstep_effects SET max_attempts = 0 WHERE instance_id = @instance_id AND failed = '$failed'

-- name: RunsSet
-- Records runs that turns have started, in place of their actors' last ones, and how runs have ended (F2). If started_at is 0, it is the run of the row.
INSERT INTO lockstep_runs (instance_id, id, actor_type, actor_id, workflow, status, result, rejection, error_kind, error_text, first_sequence, history_id, started_at, ended_at)
VALUES /*each*/(@instance_id, @id, @actor_type, @actor_id, @workflow, @status, @result, @rejection, @error_kind, @error_text, @first_sequence, @history_id, @started_at, @ended_at)/*end*/
ON DUPLICATE KEY UPDATE
	id = IF(VALUES(started_at) = 0, id, VALUES(id)), workflow = IF(VALUES(started_at) = 0, workflow, VALUES(workflow)),
	first_sequence = IF(VALUES(first_sequence) = 0, first_sequence, VALUES(first_sequence)),
	started_at = IF(VALUES(started_at) = 0, started_at, VALUES(started_at)),
	status = VALUES(status), result = VALUES(result), rejection = VALUES(rejection), error_kind = VALUES(error_kind),
	error_text = VALUES(error_text), history_id = VALUES(history_id), ended_at = VALUES(ended_at)

-- name: EffectsDropped
-- Deletes effects that runs have begun and need no more, unless a process has claimed them (F17).
DELETE e FROM (/*rows*/SELECT CAST(@id AS BINARY) AS k/*end*/) v
	STRAIGHT_JOIN lockstep_effects e FORCE INDEX (PRIMARY) ON e.id = v.k
WHERE e.owner IS NULL

-- name: EffectsWithdraw
-- Leaves effects no further attempt, because their runs were cancelled or have ended (F17, F21).
UPDATE (/*rows*/SELECT CAST(@id AS BINARY) AS k, @now AS due_at/*end*/) v
	STRAIGHT_JOIN lockstep_effects e FORCE INDEX (PRIMARY) ON e.id = v.k
SET e.max_attempts = 0, e.due_at = IF(e.owner IS NULL, v.due_at, e.due_at)

-- name: RunOf
-- Returns the latest run of an actor.
SELECT r.id, r.instance_id, r.workflow, r.status, r.result, r.rejection, r.error_kind, r.error_text, r.started_at, r.ended_at,
	r.actor_type, r.actor_id, CASE i.history_id WHEN '' THEN r.history_id ELSE i.history_id END, NULL
FROM lockstep_instances i FORCE INDEX (lockstep_instances_actor) STRAIGHT_JOIN lockstep_runs r FORCE INDEX (PRIMARY) ON r.instance_id = i.id
WHERE i.actor_type = @actor_type AND i.actor_id = @actor_id

-- name: Runs
-- Lists runs with one status, the latest first, each with the last entry of its history.
SELECT r.id, r.instance_id, r.workflow, r.status, NULL, r.rejection, r.error_kind, r.error_text, r.started_at, r.ended_at,
	r.actor_type, r.actor_id, CASE i.history_id WHEN '' THEN r.history_id ELSE i.history_id END, (SELECT m.history FROM lockstep_messages m WHERE m.id = i.history_id)
FROM lockstep_runs r FORCE INDEX (lockstep_runs_status) STRAIGHT_JOIN lockstep_instances i FORCE INDEX (PRIMARY) ON i.id = r.instance_id
WHERE r.status = @status AND r.started_at <= @before AND (r.started_at < @before OR r.id < @before_id)
	AND (@actor_type = '' OR r.actor_type = @actor_type)
ORDER BY r.started_at DESC, r.id DESC LIMIT @limit

-- name: History
-- Returns up to 500 turns of a run, the last one first. Each names the one before (F5, F6). By default, servers stop a recursion after 1,000 steps.
WITH RECURSIVE h (id, history_before, n) AS (
	SELECT m.id, m.history_before, 1 FROM lockstep_messages m WHERE m.id = @last
	UNION ALL
	SELECT m.id, m.history_before, h.n + 1 FROM h JOIN lockstep_messages m ON m.id = h.history_before WHERE h.n < 500)
SELECT m.id, m.sequence, m.operation, m.arguments, m.history, m.history_before
FROM h STRAIGHT_JOIN lockstep_messages m FORCE INDEX (PRIMARY) ON m.id = h.id
ORDER BY h.n

-- name: DestroyRun
-- Deletes what a destroyed actor left behind, so that it cannot act any more (F24).
DELETE r FROM (/*rows*/SELECT CAST(@instance_id AS BINARY) AS k/*end*/) v
	STRAIGHT_JOIN lockstep_runs r FORCE INDEX (PRIMARY) ON r.instance_id = v.k

-- name: TerminateTimers
-- Deletes the timers of a terminated run (F24).
DELETE FROM lockstep_reminders WHERE instance_id = @instance_id AND operation = '$timer'

-- name: TerminateEffects
-- Deletes the effects of a terminated run, unless a process has claimed them (F24).
DELETE FROM lockstep_effects WHERE instance_id = @instance_id AND failed = '$failed' AND owner IS NULL

-- name: TerminateWithdraw
-- Leaves the other effects of a terminated run no further attempt (F24).
UPDATE lockstep_effects SET max_attempts = 0 WHERE instance_id = @instance_id AND failed = '$failed'

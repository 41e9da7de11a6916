-- name: Counts
-- Counts what waits, each up to a limit (G30, G34).
SELECT CAST(@now AS SIGNED),
	(SELECT COUNT(*) FROM (SELECT 1 FROM lockstep_ready r FORCE INDEX (lockstep_ready_pick)
		WHERE r.priority IN (-1, 0, 1) AND r.due_at <= @now LIMIT @limit) x),
	(SELECT COUNT(*) FROM (SELECT 1 FROM lockstep_ready r FORCE INDEX (lockstep_ready_pick)
		WHERE r.priority IN (-1, 0, 1) AND r.due_at > @now AND r.due_at < 9223372036854775807 LIMIT @limit) x),
	(SELECT COUNT(*) FROM (SELECT 1 FROM lockstep_ready r FORCE INDEX (lockstep_ready_pick)
		WHERE r.priority IN (-1, 0, 1) AND r.due_at = 9223372036854775807 LIMIT @limit) x),
	(SELECT COUNT(*) FROM (SELECT 1 FROM lockstep_instances i FORCE INDEX (lockstep_instances_owner)
		WHERE i.owner IS NOT NULL LIMIT @limit) x),
	(SELECT COUNT(*) FROM (SELECT 1 FROM lockstep_queued q FORCE INDEX (PRIMARY) WHERE q.instance_id > '' LIMIT @limit) x),
	(SELECT COUNT(*) FROM (SELECT 1 FROM lockstep_effects e FORCE INDEX (lockstep_effects_due)
		WHERE e.state = 'pending' AND e.due_at <= @now LIMIT @limit) x),
	(SELECT COUNT(*) FROM (SELECT 1 FROM lockstep_effects e FORCE INDEX (lockstep_effects_due)
		WHERE e.state = 'pending' LIMIT @limit) x),
	(SELECT COUNT(*) FROM (SELECT 1 FROM lockstep_effects e FORCE INDEX (lockstep_effects_finished) WHERE e.state = 'failed' LIMIT @limit) x),
	(SELECT COUNT(*) FROM (SELECT 1 FROM lockstep_reminders m FORCE INDEX (lockstep_reminders_due) WHERE m.due_at <= @now LIMIT @limit) x),
	(SELECT COUNT(*) FROM (SELECT 1 FROM lockstep_sends s FORCE INDEX (lockstep_sends_due) WHERE s.due_at <= @now LIMIT @limit) x),
	(SELECT COUNT(*) FROM (SELECT 1 FROM lockstep_dead_letters d FORCE INDEX (lockstep_dead_letters_open) WHERE d.replacement = '' LIMIT @limit) x),
	(SELECT COUNT(*) FROM (SELECT 1 FROM lockstep_runs r FORCE INDEX (lockstep_runs_status) WHERE r.status = 'running' LIMIT @limit) x),
	(SELECT MIN((SELECT r.due_at FROM lockstep_ready r FORCE INDEX (lockstep_ready_pick)
		WHERE r.priority = p.n AND r.due_at <= @now ORDER BY r.priority, r.due_at LIMIT 1)) FROM (SELECT -1 AS n UNION ALL SELECT 0 UNION ALL SELECT 1) p),
	(SELECT e.due_at FROM lockstep_effects e FORCE INDEX (lockstep_effects_due)
		WHERE e.state = 'pending' AND e.due_at <= @now ORDER BY e.due_at LIMIT 1),
	(SELECT MIN(m.due_at) FROM lockstep_reminders m WHERE m.due_at <= @now),
	(SELECT x.available_at FROM (SELECT s.available_at FROM lockstep_sends s FORCE INDEX (PRIMARY) ORDER BY s.position LIMIT 1) x
		WHERE x.available_at <= @now)

-- name: Snapshots
-- Returns the committed state and the stamp of several actors. All texts are binary, because the session may have the application's character set.
-- Without autocommit it reads no row, because under SERIALIZABLE it would wait for locks.
SELECT i.actor_type, i.actor_id, i.id, i.revision, i.message_id, i.broadcast_revision, i.state_version, CAST(i.state AS BINARY)
FROM lockstep_instances i FORCE INDEX (lockstep_instances_actor)
WHERE @@SESSION.autocommit = 1 AND (i.actor_type, i.actor_id) IN (/*each*/(@actor_type, @actor_id)/*end*/)

-- name: Autocommit
-- Reports whether Snapshots can find actors in this session.
SELECT @@SESSION.autocommit

-- name: Stamps
-- Returns the stamps that a hub compares.
SELECT i.actor_type, i.actor_id, i.id, i.broadcast_revision, i.broadcast_message_id, i.revision
FROM lockstep_instances i FORCE INDEX (lockstep_instances_actor)
WHERE (i.actor_type, i.actor_id) IN (/*each*/(@actor_type, @actor_id)/*end*/)

-- name: Message
-- Returns a message and what it may wait for (G20, G28).
SELECT m.id, m.instance_id, m.sequence, m.operation, m.arguments, m.origin, m.idempotency_key, m.fingerprint, m.attempts,
	m.max_attempts, m.enqueued_at, m.available_at, m.finished_at, m.status, m.result, m.rejection, m.error_kind, m.meta, m.caller, m.priority,
	i.actor_type, i.actor_id,
	i.head_sequence, i.paused_at, i.owner IS NOT NULL,
	TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(6))
FROM lockstep_messages m STRAIGHT_JOIN lockstep_instances i ON i.id = m.instance_id
WHERE m.id = @id

-- name: Due
-- Returns when the earliest work of each kind is due. Each part reads one index entry, or one for each priority or queue. MySQL sorts
-- all rows of a correlated subquery unless its ORDER BY begins with the correlated column.
SELECT TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(6)),
	(SELECT MIN((SELECT r.due_at FROM lockstep_ready r FORCE INDEX (lockstep_ready_pick)
		WHERE r.priority = p.n AND r.due_at < 9223372036854775807 AND r.actor_type IN (/*each*/@actor_type/*end*/)
		ORDER BY r.priority, r.due_at LIMIT 1)) FROM (SELECT -1 AS n UNION ALL SELECT 0 UNION ALL SELECT 1) p),
	(SELECT MIN(v.due_at) FROM (/*rows*/(SELECT e.due_at FROM lockstep_effects e FORCE INDEX (lockstep_effects_queue)
		WHERE e.state = 'pending' AND e.queue = @queue AND e.partition_key = '' AND e.priority = 0 ORDER BY e.due_at LIMIT 1)/*end*/) v),
	(SELECT MIN(r.due_at) FROM lockstep_reminders r),
	(SELECT MIN(s.due_at) FROM lockstep_sends s WHERE s.due_at < 9223372036854775807)

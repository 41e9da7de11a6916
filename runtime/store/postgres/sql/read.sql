-- name: Counts
-- Counts what waits, each up to a limit (G30, G34). Queues are counted in as many mailboxes as the limit says.
WITH clock AS MATERIALIZED (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint AS now)
SELECT (SELECT now FROM clock),
	(SELECT count(*) FROM (SELECT 1 FROM lockstep.lockstep_ready WHERE priority IN (-1, 0, 1)
		AND due_at <= (SELECT now FROM clock) LIMIT @limit::bigint) x),
	(SELECT count(*) FROM (SELECT 1 FROM lockstep.lockstep_ready WHERE priority IN (-1, 0, 1)
		AND due_at > (SELECT now FROM clock) AND due_at < 9223372036854775807 LIMIT @limit::bigint) x),
	(SELECT count(*) FROM (SELECT 1 FROM lockstep.lockstep_ready WHERE priority IN (-1, 0, 1)
		AND due_at = 9223372036854775807 LIMIT @limit::bigint) x),
	(SELECT count(*) FROM (SELECT 1 FROM lockstep.lockstep_instances WHERE active AND owner IS NOT NULL LIMIT @limit::bigint) x),
	(SELECT least(coalesce(sum(i.next_sequence - i.head_sequence - 1), 0), @limit::bigint)::bigint FROM lockstep.lockstep_instances i
		WHERE i.id = ANY (ARRAY(SELECT instance_id FROM lockstep.lockstep_ready LIMIT @limit::bigint)
			|| ARRAY(SELECT id FROM lockstep.lockstep_instances WHERE active AND owner IS NOT NULL LIMIT @limit::bigint))),
	(SELECT count(*) FROM (SELECT 1 FROM lockstep.lockstep_effects WHERE state = 'pending' AND due_at > 0
		AND due_at <= (SELECT now FROM clock) LIMIT @limit::bigint) x),
	(SELECT count(*) FROM (SELECT 1 FROM lockstep.lockstep_effects WHERE state = 'pending' AND due_at > 0 ORDER BY due_at LIMIT @limit::bigint) x),
	(SELECT count(*) FROM (SELECT 1 FROM lockstep.lockstep_effects WHERE state = 'failed' ORDER BY finished_at LIMIT @limit::bigint) x),
	(SELECT count(*) FROM (SELECT 1 FROM lockstep.lockstep_reminders WHERE due_at <= (SELECT now FROM clock) LIMIT @limit::bigint) x),
	(SELECT count(*) FROM (SELECT 1 FROM lockstep.lockstep_sends WHERE due_at <= (SELECT now FROM clock) LIMIT @limit::bigint) x),
	(SELECT count(*) FROM (SELECT 1 FROM lockstep.lockstep_dead_letters d WHERE d.replacement = '' LIMIT @limit::bigint) x),
	(SELECT count(*) FROM (SELECT 1 FROM lockstep.lockstep_runs WHERE status = 'running' ORDER BY started_at LIMIT @limit::bigint) x),
	coalesce((SELECT min(d.due_at) FROM unnest('{-1, 0, 1}'::bigint[]) AS p (priority) CROSS JOIN LATERAL (
		SELECT r.due_at FROM lockstep.lockstep_ready r WHERE r.priority = p.priority AND r.due_at <= (SELECT now FROM clock)
		ORDER BY r.priority, r.due_at LIMIT 1) d), 0),
	coalesce((SELECT due_at FROM lockstep.lockstep_effects WHERE state = 'pending' AND due_at > 0
		AND due_at <= (SELECT now FROM clock) ORDER BY due_at LIMIT 1), 0),
	coalesce((SELECT due_at FROM lockstep.lockstep_reminders WHERE due_at <= (SELECT now FROM clock) ORDER BY due_at LIMIT 1), 0),
	coalesce((SELECT x.available_at FROM (SELECT available_at FROM lockstep.lockstep_sends ORDER BY position LIMIT 1) x
		WHERE x.available_at <= (SELECT now FROM clock)), 0)

-- name: Snapshot
-- Returns the committed state and the stamp of an actor.
SELECT 1, id, revision, message_id, broadcast_revision, state_version, state
FROM lockstep.lockstep_instances WHERE actor_type = @actor_type::text AND actor_id = @actor_id::text

-- name: Snapshots
-- Returns the committed state and the stamp of several actors, by their position in the arrays.
SELECT k.place, i.id, i.revision, i.message_id, i.broadcast_revision, i.state_version, i.state
FROM unnest(@actor_type::text[], @actor_id::text[]) WITH ORDINALITY AS k (actor_type, actor_id, place)
	CROSS JOIN LATERAL (
		SELECT * FROM lockstep.lockstep_instances o WHERE o.actor_type = k.actor_type AND o.actor_id = k.actor_id OFFSET 0) i

-- name: Stamps
-- Returns the stamps that a hub compares.
SELECT k.place, i.id, i.broadcast_revision, i.broadcast_message_id, i.revision
FROM unnest(@actor_type::text[], @actor_id::text[]) WITH ORDINALITY AS k (actor_type, actor_id, place)
	CROSS JOIN LATERAL (
		SELECT * FROM lockstep.lockstep_instances o WHERE o.actor_type = k.actor_type AND o.actor_id = k.actor_id OFFSET 0) i

-- name: MessageByID(id, offset)
-- Finds a message of an actor that was not destroyed (G28).
SELECT m.id, m.instance_id, m.sequence, m.operation, m.arguments, m.origin, coalesce(m.idempotency_key, ''),
	coalesce(m.fingerprint, ''), m.attempts, m.max_attempts, m.enqueued_at, m.available_at, coalesce(m.finished_at, 0), m.status,
	m.result, m.rejection, coalesce(m.error_kind, ''), m.meta, m.caller, m.priority, i.actor_type, i.actor_id,
	i.head_sequence, i.paused_at IS NOT NULL, i.owner IS NOT NULL,
	(extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint
FROM lockstep.lockstep_messages m
	JOIN lockstep.lockstep_instances i ON i.id = m.instance_id
WHERE m.id = @id::text

-- name: Due
-- Returns when the earliest work of each kind is due, or null. Each part reads one index entry, or one for each priority or queue. See Scan for IS TRUE.
SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint,
	(SELECT min(d.due_at) FROM unnest('{-1, 0, 1}'::bigint[]) AS p (priority) CROSS JOIN LATERAL (
		SELECT r.due_at FROM lockstep.lockstep_ready r
		WHERE r.priority = p.priority AND r.due_at < 9223372036854775807 AND (r.actor_type = ANY (@actor_types::text[])) IS TRUE
		ORDER BY r.priority, r.due_at LIMIT 1) d),
	(SELECT min(d.due_at) FROM unnest(@queues::text[]) AS q (queue) CROSS JOIN LATERAL (
		SELECT e.due_at FROM lockstep.lockstep_effects e
		WHERE e.state = 'pending' AND e.queue = q.queue AND e.partition_key = '' AND e.priority = 0
		ORDER BY e.queue, e.partition_key, e.priority, e.due_at LIMIT 1) d),
	(SELECT m.due_at FROM lockstep.lockstep_reminders m ORDER BY m.due_at LIMIT 1),
	(SELECT s.due_at FROM lockstep.lockstep_sends s WHERE s.due_at < 9223372036854775807 ORDER BY s.due_at LIMIT 1)

-- name: OldestTransaction
-- Returns the transaction that has kept old row versions for the longest time, such as a dump or a forgotten session.
SELECT format('%s, pid %s, %s', coalesce(nullif(application_name, ''), 'unnamed'), pid, state),
	(extract(epoch FROM clock_timestamp() - xact_start) * 1000000)::bigint
FROM pg_stat_activity
WHERE backend_xmin IS NOT NULL AND xact_start IS NOT NULL AND pid <> pg_backend_pid()
ORDER BY xact_start LIMIT 1

-- name: Scan(offset, actor_types, skipped, limit)
-- Locks actors whose first message is due, by priority and then the oldest first. Scans that run at the same time get different ones (G4, G5, G6, F31).
-- IS TRUE keeps the types out of the index's condition. With them, the index gives no order before PostgreSQL 17, and each scan sorts the whole backlog.
SELECT d.* FROM unnest('{-1, 0, 1}'::bigint[]) AS p (priority) CROSS JOIN LATERAL (
	SELECT i.id, i.actor_type, i.actor_id, i.head_sequence, i.next_sequence, i.head_id, coalesce(i.owner, ''), coalesce(i.token, ''),
		i.generation, i.lease_until, coalesce(i.paused_at, 0), i.revision, i.message_id, i.broadcast_revision, i.history_id,
		m.id, m.instance_id, m.sequence, m.operation, m.arguments, m.origin, coalesce(m.idempotency_key, ''),
		coalesce(m.fingerprint, ''), m.attempts, m.max_attempts, m.enqueued_at, m.available_at, coalesce(m.finished_at, 0), m.status,
		m.result, m.rejection, coalesce(m.error_kind, ''), m.meta, m.caller, m.priority, i.actor_type, i.actor_id,
		i.state_version, i.state
	FROM lockstep.lockstep_ready r
		JOIN lockstep.lockstep_instances i ON i.id = r.instance_id
		JOIN lockstep.lockstep_messages m ON m.id = i.head_id
	WHERE r.priority = p.priority
		AND r.due_at <= (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint)
		AND (r.actor_type = ANY (@actor_types::text[])) IS TRUE AND r.instance_id NOT IN (SELECT unnest(@skipped::text[]))
		AND i.paused_at IS NULL AND i.owner IS NULL
	ORDER BY r.priority, r.due_at
	LIMIT @limit::bigint
	FOR NO KEY UPDATE OF i, r SKIP LOCKED) d
LIMIT @limit::bigint

-- name: Unchanged(id, head_sequence, next_sequence, owner, token, generation, lease_until, head_id, message_id, broadcast_revision, history_id, now, offset, key_instance_id, idempotency_key, effect_id, effect_owner, effect_attempts)
-- Locks instances and compares them with what this process remembers (G6, G7). Then it does so with effects that end or report, of which none may be withdrawn (G26, N2).
-- The counters alone are not enough: after a restore, another process reaches the same ones with other messages.
-- If one of them, an idempotency key or the clock differs, the later statements of the transaction (save.go) change nothing.
SELECT c.now, set_config('lockstep.changed', CASE WHEN c.now - @now::bigint BETWEEN -20000 AND 1000000
	AND (SELECT count(*) FROM (
		SELECT FROM (SELECT unnest(@id::text[]), unnest(@head_sequence::bigint[]), unnest(@next_sequence::bigint[]), unnest(@owner::text[]),
				unnest(@token::text[]), unnest(@generation::bigint[]), unnest(@lease_until::bigint[]), unnest(@head_id::text[]),
				unnest(@message_id::text[]), unnest(@broadcast_revision::bigint[]), unnest(@history_id::text[]))
				AS v (id, head_sequence, next_sequence, owner, token, generation, lease_until, head_id, message_id, broadcast_revision, history_id)
			JOIN lockstep.lockstep_instances i ON i.id = v.id
		WHERE i.head_sequence = v.head_sequence AND i.next_sequence = v.next_sequence
			AND coalesce(i.owner, '') = v.owner AND coalesce(i.token, '') = v.token
			AND i.generation = v.generation AND i.lease_until = v.lease_until AND i.paused_at IS NULL
			AND i.head_id = v.head_id AND i.message_id = v.message_id AND i.broadcast_revision = v.broadcast_revision AND i.history_id = v.history_id
			AND (i.owner IS NULL OR i.lease_until > (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint)
		FOR NO KEY UPDATE OF i SKIP LOCKED) l) = cardinality(@id::text[])
	AND (SELECT count(*) FROM (SELECT unnest(@effect_id::text[]), unnest(@effect_owner::text[]), unnest(@effect_attempts::bigint[]))
		AS v (id, owner, attempts)
		CROSS JOIN LATERAL (SELECT o.owner, o.attempts, o.max_attempts FROM lockstep.lockstep_effects o WHERE o.id = v.id OFFSET 0 FOR UPDATE SKIP LOCKED) e
		WHERE e.owner = v.owner AND e.attempts = v.attempts AND e.max_attempts > 0) = cardinality(@effect_id::text[])
	AND NOT EXISTS (SELECT FROM (SELECT unnest(@key_instance_id::text[]), unnest(@idempotency_key::text[])) AS k (instance_id, idempotency_key)
		JOIN lockstep.lockstep_messages m ON m.instance_id = k.instance_id AND m.idempotency_key = k.idempotency_key)
	THEN 'no' ELSE 'yes' END, true) = 'yes'
FROM (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint AS now OFFSET 0) c

-- name: InstanceInsert(id, actor_type, actor_id, next_sequence, head_id, owner, token, generation, lease_until, created_at)
-- Creates instances in one order. If two transactions create the same one, the unique index refuses the second, which tries again (G2).
INSERT INTO lockstep.lockstep_instances
	(id, actor_type, actor_id, head_sequence, next_sequence, head_id, owner, token, generation, lease_until, active, created_at, last_used_at)
SELECT v.id, v.actor_type, v.actor_id, 1, v.next_sequence, v.head_id, v.owner, v.token, v.generation, v.lease_until, v.owner IS NOT NULL,
	@created_at::bigint, @created_at::bigint
FROM (SELECT unnest(@id::text[]), unnest(@actor_type::text[]), unnest(@actor_id::text[]), unnest(@next_sequence::bigint[]), unnest(@head_id::text[]),
		unnest(@owner::text[]), unnest(@token::text[]), unnest(@generation::bigint[]), unnest(@lease_until::bigint[]))
	AS v (id, actor_type, actor_id, next_sequence, head_id, owner, token, generation, lease_until)
WHERE current_setting('lockstep.changed', true) IS DISTINCT FROM 'yes'
ORDER BY v.actor_type COLLATE "C", v.actor_id COLLATE "C"

-- name: InstanceUpdate(id, head_sequence, next_sequence, head_id, owner, token, generation, lease_until, paused_at, revision, message_id, broadcast_revision, broadcast_message_id, history_id, state_version, state, wanted, last_used_at, recent_id)
-- Writes instances that the transaction has locked and compared (G6, G7, G12). It returns the states of those that the process does not have in memory.
-- An actor whose last change was by a recent message stays active until MarkInactive, so that its next turns write no index entries.
UPDATE lockstep.lockstep_instances i SET
	head_sequence = v.head_sequence, next_sequence = v.next_sequence, head_id = v.head_id, owner = v.owner, token = v.token,
	generation = v.generation, lease_until = v.lease_until, paused_at = v.paused_at, revision = v.revision,
	message_id = v.message_id, broadcast_revision = v.broadcast_revision,
	broadcast_message_id = coalesce(v.broadcast_message_id, i.broadcast_message_id), history_id = v.history_id,
	active = v.owner IS NOT NULL OR v.history_id <> '' OR i.active AND i.message_id >= @recent_id::text,
	state_version = coalesce(v.state_version, i.state_version), state = coalesce(v.state, i.state), last_used_at = @last_used_at::bigint
FROM (SELECT unnest(@id::text[]), unnest(@head_sequence::bigint[]), unnest(@next_sequence::bigint[]), unnest(@head_id::text[]),
		unnest(@owner::text[]), unnest(@token::text[]), unnest(@generation::bigint[]), unnest(@lease_until::bigint[]), unnest(@paused_at::bigint[]),
		unnest(@revision::bigint[]), unnest(@message_id::text[]), unnest(@broadcast_revision::bigint[]), unnest(@broadcast_message_id::text[]),
		unnest(@history_id::text[]), unnest(@state_version::bigint[]), unnest(@state::text[]), unnest(@wanted::boolean[]))
	AS v (id, head_sequence, next_sequence, head_id, owner, token, generation, lease_until, paused_at, revision, message_id,
		broadcast_revision, broadcast_message_id, history_id, state_version, state, wanted)
WHERE i.id = v.id AND current_setting('lockstep.changed', true) IS DISTINCT FROM 'yes'
RETURNING i.id, i.state_version, CASE WHEN v.wanted THEN i.state END

-- name: MessageInsert
-- Stores messages. The database refuses an id, sequence or key that exists already (G1, G3).
INSERT INTO lockstep.lockstep_messages (id, instance_id, sequence, operation, arguments, origin, idempotency_key, fingerprint,
	attempts, max_attempts, enqueued_at, available_at, status, meta, caller, priority)
SELECT v.id, v.instance_id, v.sequence, v.operation, v.arguments, v.origin, v.idempotency_key, v.fingerprint,
	0, v.max_attempts, v.enqueued_at, v.available_at, 'live', v.meta, v.caller, v.priority
FROM (SELECT unnest(@id::text[]), unnest(@instance_id::text[]), unnest(@sequence::bigint[]), unnest(@operation::text[]), unnest(@arguments::text[]),
		unnest(@origin::text[]), unnest(@idempotency_key::text[]), unnest(@fingerprint::text[]), unnest(@max_attempts::bigint[]),
		unnest(@enqueued_at::bigint[]), unnest(@available_at::bigint[]), unnest(@meta::text[]), unnest(@caller::text[]), unnest(@priority::bigint[]))
	AS v (id, instance_id, sequence, operation, arguments, origin, idempotency_key, fingerprint,
		max_attempts, enqueued_at, available_at, meta, caller, priority)
WHERE current_setting('lockstep.changed', true) IS DISTINCT FROM 'yes'

-- name: MessageUpdate
-- Records how attempts ended. A finished message never changes (G12, G16). Without the inner SELECT, a plan that was made while the table was small
-- reads all of the table.
UPDATE lockstep.lockstep_messages m SET
	status = coalesce(v.status, m.status), result = coalesce(v.result, m.result),
	rejection = coalesce(v.rejection, m.rejection), finished_at = coalesce(v.finished_at, m.finished_at),
	available_at = coalesce(v.available_at, m.available_at), error_kind = coalesce(v.error_kind, m.error_kind),
	error_text = coalesce(v.error_text, m.error_text), attempts = m.attempts + v.attempts,
	history = coalesce(v.history, m.history), history_before = coalesce(v.history_before, m.history_before)
FROM (SELECT unnest(@id::text[]), unnest(@status::text[]), unnest(@result::text[]), unnest(@rejection::text[]), unnest(@finished_at::bigint[]),
		unnest(@available_at::bigint[]), unnest(@error_kind::text[]), unnest(@error_text::text[]), unnest(@attempts::bigint[]),
		unnest(@history::text[]), unnest(@history_before::text[]))
	AS v (id, status, result, rejection, finished_at, available_at, error_kind, error_text, attempts, history, history_before)
	CROSS JOIN LATERAL (SELECT o.ctid FROM lockstep.lockstep_messages o WHERE o.id = v.id AND o.status = 'live' OFFSET 0) x
WHERE m.ctid = x.ctid
	AND current_setting('lockstep.changed', true) IS DISTINCT FROM 'yes'

-- name: ReadySet
-- The table has one row for each mailbox whose first message waits (G4).
INSERT INTO lockstep.lockstep_ready (instance_id, actor_type, priority, due_at)
SELECT v.instance_id, v.actor_type, v.priority, v.due_at
FROM (SELECT unnest(@instance_id::text[]), unnest(@actor_type::text[]), unnest(@priority::bigint[]), unnest(@due_at::bigint[]))
	AS v (instance_id, actor_type, priority, due_at)
WHERE current_setting('lockstep.changed', true) IS DISTINCT FROM 'yes'
ON CONFLICT (instance_id) DO UPDATE SET priority = excluded.priority, due_at = excluded.due_at

-- name: ReadyDelete
-- Removes a claimed message from the waiting ones (G4).
DELETE FROM lockstep.lockstep_ready WHERE instance_id = ANY (@instance_ids::text[])
	AND current_setting('lockstep.changed', true) IS DISTINCT FROM 'yes'

-- name: Lock
-- Locks instances and returns them as they were last committed (G7). It does not wait for those that another transaction has locked: their last
-- column is false.
SELECT i.id, i.actor_type, i.actor_id, i.head_sequence, i.next_sequence, i.head_id, coalesce(i.owner, ''), coalesce(i.token, ''),
	i.generation, i.lease_until, coalesce(i.paused_at, 0), i.revision, i.message_id, i.broadcast_revision, i.history_id, i.locked
FROM unnest(@ids::text[] || ARRAY(
		SELECT j.id FROM unnest(@actor_type::text[], @actor_id::text[]) AS k (actor_type, actor_id)
			CROSS JOIN LATERAL (SELECT o.id FROM lockstep.lockstep_instances o
				WHERE o.actor_type = k.actor_type AND o.actor_id = k.actor_id OFFSET 0) j)) AS wanted (id)
	CROSS JOIN LATERAL (
		SELECT *, true AS locked FROM (SELECT * FROM lockstep.lockstep_instances o WHERE o.id = wanted.id FOR NO KEY UPDATE SKIP LOCKED) free
		UNION ALL
		SELECT *, false FROM lockstep.lockstep_instances o WHERE o.id = wanted.id
		LIMIT 1) i

-- name: LockWait
-- Does the same as Lock, but waits for other transactions. It locks in one order, so that two transactions cannot deadlock.
SELECT i.id, i.actor_type, i.actor_id, i.head_sequence, i.next_sequence, i.head_id, coalesce(i.owner, ''), coalesce(i.token, ''),
	i.generation, i.lease_until, coalesce(i.paused_at, 0), i.revision, i.message_id, i.broadcast_revision, i.history_id, true
FROM lockstep.lockstep_instances i
WHERE i.id = ANY (@ids::text[] || ARRAY(
	SELECT j.id FROM unnest(@actor_type::text[], @actor_id::text[]) AS k (actor_type, actor_id)
		CROSS JOIN LATERAL (SELECT o.id FROM lockstep.lockstep_instances o
			WHERE o.actor_type = k.actor_type AND o.actor_id = k.actor_id OFFSET 0) j))
ORDER BY i.id
FOR NO KEY UPDATE OF i

-- name: CreateLock
-- Locks the names of actors that may be created, and returns those that another transaction is creating (G2).
SELECT k.actor_type, k.actor_id
FROM (SELECT v.actor_type, v.actor_id, v.lock
	FROM unnest(@actor_type::text[], @actor_id::text[], @lock::bigint[]) AS v (actor_type, actor_id, lock)
	WHERE NOT EXISTS (SELECT FROM lockstep.lockstep_instances i
		WHERE i.actor_type = v.actor_type AND i.actor_id = v.actor_id OFFSET 0)
	OFFSET 0) k
WHERE NOT pg_try_advisory_xact_lock(k.lock)

-- name: CreateLockWait
-- Does the same as CreateLock, but waits for the other transaction (G2). A transaction of the application locks 1,000 names at most, because the server has room for a few thousand locks.
SELECT pg_advisory_xact_lock(k.lock)
FROM (SELECT v.lock
	FROM unnest(@actor_type::text[], @actor_id::text[], @lock::bigint[]) AS v (actor_type, actor_id, lock)
	WHERE NOT EXISTS (SELECT FROM lockstep.lockstep_instances i
		WHERE i.actor_type = v.actor_type AND i.actor_id = v.actor_id OFFSET 0)
	ORDER BY v.lock
	OFFSET 0) k
WHERE set_config('lockstep.created', (coalesce(nullif(current_setting('lockstep.created', true), ''), '0')::bigint + 1)::text, true)::bigint <= 1000

-- name: LoadHeads
-- Returns the first message of each mailbox (G5).
SELECT m.id, m.instance_id, m.sequence, m.operation, m.arguments, m.origin, coalesce(m.idempotency_key, ''),
	coalesce(m.fingerprint, ''), m.attempts, m.max_attempts, m.enqueued_at, m.available_at, coalesce(m.finished_at, 0), m.status,
	m.result, m.rejection, coalesce(m.error_kind, ''), m.meta, m.caller, m.priority, i.actor_type, i.actor_id
FROM unnest(@instance_id::text[]) AS v (instance_id)
	CROSS JOIN LATERAL (SELECT * FROM lockstep.lockstep_instances o WHERE o.id = v.instance_id OFFSET 0) i
	CROSS JOIN LATERAL (
		SELECT * FROM lockstep.lockstep_messages o WHERE o.instance_id = i.id AND o.sequence = i.head_sequence OFFSET 0) m

-- name: LoadQueued
-- Returns messages by their places in the mailboxes, without the addresses of their actors (G5).
SELECT m.id, m.instance_id, m.sequence, m.operation, m.arguments, m.origin, coalesce(m.idempotency_key, ''),
	coalesce(m.fingerprint, ''), m.attempts, m.max_attempts, m.enqueued_at, m.available_at, coalesce(m.finished_at, 0), m.status,
	m.result, m.rejection, coalesce(m.error_kind, ''), m.meta, m.caller, m.priority, '', ''
FROM unnest(@instance_id::text[], @sequence::bigint[]) AS v (instance_id, sequence)
	CROSS JOIN LATERAL (SELECT * FROM lockstep.lockstep_messages o WHERE o.instance_id = v.instance_id AND o.sequence = v.sequence OFFSET 0) m

-- name: LoadIDs
-- Returns which messages are stored already (D27).
SELECT m.id, m.instance_id, m.sequence, m.operation, m.arguments, m.origin, coalesce(m.idempotency_key, ''),
	coalesce(m.fingerprint, ''), m.attempts, m.max_attempts, m.enqueued_at, m.available_at, coalesce(m.finished_at, 0), m.status,
	m.result, m.rejection, coalesce(m.error_kind, ''), m.meta, m.caller, m.priority, i.actor_type, i.actor_id
FROM lockstep.lockstep_messages m JOIN lockstep.lockstep_instances i ON i.id = m.instance_id
WHERE m.id = ANY (@ids::text[])

-- name: LoadKeys
-- Finds a message by its idempotency key, which is unique in an instance (G3).
SELECT m.id, m.instance_id, m.sequence, m.operation, m.arguments, m.origin, coalesce(m.idempotency_key, ''),
	coalesce(m.fingerprint, ''), m.attempts, m.max_attempts, m.enqueued_at, m.available_at, coalesce(m.finished_at, 0), m.status,
	m.result, m.rejection, coalesce(m.error_kind, ''), m.meta, m.caller, m.priority, i.actor_type, i.actor_id
FROM unnest(@actor_type::text[], @actor_id::text[], @idempotency_key::text[]) AS k (actor_type, actor_id, idempotency_key)
	CROSS JOIN LATERAL (
		SELECT * FROM lockstep.lockstep_instances o WHERE o.actor_type = k.actor_type AND o.actor_id = k.actor_id OFFSET 0) i
	CROSS JOIN LATERAL (
		SELECT * FROM lockstep.lockstep_messages o WHERE o.instance_id = i.id AND o.idempotency_key = k.idempotency_key OFFSET 0) m

-- name: LoadBroadcasts
-- Returns broadcasts that newer ones of the same actors will include (G27).
SELECT b.instance_id, b.id, b.previous, b.names, b.shared
FROM lockstep.lockstep_broadcasts b WHERE b.instance_id = ANY (@instance_ids::text[])

-- name: BroadcastDelivered
-- Deletes broadcasts that reached the hub, except those that another process is taking over at this moment (G27).
DELETE FROM lockstep.lockstep_broadcasts WHERE instance_id = ANY (ARRAY(
	SELECT b.instance_id FROM lockstep.lockstep_broadcasts b WHERE b.id = ANY (@ids::text[]) FOR UPDATE SKIP LOCKED))

-- name: SendsDue
-- Locks messages between actors that are due. Another process waits for the lock, which keeps their order (D48).
SELECT s.position, s.id, s.instance_id, s.target_type, s.target_id, s.operation, s.arguments, coalesce(s.idempotency_key, ''),
	coalesce(s.fingerprint, ''), s.max_attempts, s.available_at, s.meta, s.caller, s.priority, s.tries
FROM lockstep.lockstep_sends s
WHERE s.due_at <= (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint)
	AND s.target_type <> ALL (@left_out::text[])
ORDER BY s.due_at, s.position LIMIT @limit::bigint
FOR UPDATE

-- name: SendsAround
-- Returns, for each of these messages, the position of the one before it from the same source to the same target, and when the one behind it is due (D48).
SELECT v.position,
	coalesce((SELECT s.position FROM lockstep.lockstep_sends s
		WHERE s.instance_id = v.instance_id AND s.target_type = v.target_type AND s.target_id = v.target_id AND s.position < v.position
		ORDER BY s.position DESC LIMIT 1), 0),
	coalesce((SELECT s.due_at FROM lockstep.lockstep_sends s
		WHERE s.instance_id = v.instance_id AND s.target_type = v.target_type AND s.target_id = v.target_id AND s.position > v.position
		ORDER BY s.position LIMIT 1), 0)
FROM unnest(@position::bigint[], @instance_id::text[], @target_type::text[], @target_id::text[]) AS v (position, instance_id, target_type, target_id)

-- name: SendsDelay
-- Delays a message that its target does not accept now. Those behind it wait for it (D48).
UPDATE lockstep.lockstep_sends s SET due_at = v.due_at, tries = v.tries
FROM unnest(@position::bigint[], @due_at::bigint[], @tries::bigint[]) AS v (position, due_at, tries)
	CROSS JOIN LATERAL (SELECT o.ctid FROM lockstep.lockstep_sends o WHERE o.position = v.position OFFSET 0) x
WHERE s.ctid = x.ctid

-- name: SendsWake
-- Makes the messages behind a delivered one due (D48).
UPDATE lockstep.lockstep_sends s SET due_at = @due_at::bigint
WHERE s.due_at = 9223372036854775807 AND s.position = ANY (ARRAY(
	SELECT x.position FROM unnest(@instance_id::text[], @target_type::text[], @target_id::text[], @limit::bigint[]) AS v (instance_id, target_type, target_id, most)
		CROSS JOIN LATERAL (SELECT o.position FROM lockstep.lockstep_sends o
			WHERE o.instance_id = v.instance_id AND o.target_type = v.target_type AND o.target_id = v.target_id
			ORDER BY o.position LIMIT v.most) x))

-- name: SendDelete
-- Removes a message from the outbox in the transaction that delivers it, so that it arrives exactly once (D48).
DELETE FROM lockstep.lockstep_sends WHERE position = ANY (@positions::bigint[])

-- name: BroadcastsTake
-- Takes over broadcasts with an expired claim (G27).
UPDATE lockstep.lockstep_broadcasts b SET owner = @owner::text, claimed_at = (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint)
WHERE b.instance_id = ANY (ARRAY(
	SELECT l.instance_id FROM lockstep.lockstep_broadcasts l
	WHERE l.claimed_at <= (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint) - @age::bigint
	ORDER BY l.claimed_at LIMIT @limit::bigint
	FOR UPDATE SKIP LOCKED))
RETURNING b.instance_id, b.id, b.actor_type, b.actor_id, b.revision, b.previous, b.message_id, b.names, b.shared

-- name: SendInsert(id, instance_id, message_id, target_type, target_id, operation, arguments, idempotency_key, fingerprint, max_attempts, available_at, meta, caller, priority, due_at)
-- Stores messages to other actors, until they are in those actors' mailboxes. Their positions keep the order of the calls (G12).
INSERT INTO lockstep.lockstep_sends (id, instance_id, message_id, target_type, target_id, operation, arguments, idempotency_key,
	fingerprint, max_attempts, available_at, due_at, meta, caller, priority)
SELECT v.id, v.instance_id, v.message_id, v.target_type, v.target_id, v.operation, v.arguments, v.idempotency_key,
	v.fingerprint, v.max_attempts, v.available_at, v.due_at, v.meta, v.caller, v.priority
FROM unnest(@id::text[], @instance_id::text[], @message_id::text[], @target_type::text[], @target_id::text[], @operation::text[], @arguments::text[], @idempotency_key::text[], @fingerprint::text[],
		@max_attempts::bigint[], @available_at::bigint[], @meta::text[], @caller::text[], @priority::bigint[], @due_at::bigint[])
	WITH ORDINALITY AS v (id, instance_id, message_id, target_type, target_id, operation, arguments, idempotency_key,
		fingerprint, max_attempts, available_at, meta, caller, priority, due_at, place)
WHERE current_setting('lockstep.changed', true) IS DISTINCT FROM 'yes'
ORDER BY v.place

-- name: BroadcastSet(instance_id, id, actor_type, actor_id, revision, previous, message_id, names, shared, owner, claimed_at)
-- Stores a broadcast, which includes the actor's previous one. The process that commits it has claimed it (G27).
INSERT INTO lockstep.lockstep_broadcasts (instance_id, id, actor_type, actor_id, revision, previous, message_id, names, shared,
	owner, claimed_at)
SELECT v.instance_id, v.id, v.actor_type, v.actor_id, v.revision, v.previous, v.message_id, v.names, v.shared, v.owner, @claimed_at::bigint
FROM (SELECT unnest(@instance_id::text[]), unnest(@id::text[]), unnest(@actor_type::text[]), unnest(@actor_id::text[]), unnest(@revision::bigint[]),
		unnest(@previous::bigint[]), unnest(@message_id::text[]), unnest(@names::text[]), unnest(@shared::text[]), unnest(@owner::text[]))
	AS v (instance_id, id, actor_type, actor_id, revision, previous, message_id, names, shared, owner)
WHERE current_setting('lockstep.changed', true) IS DISTINCT FROM 'yes'
ON CONFLICT (instance_id) DO UPDATE SET
	id = excluded.id, revision = excluded.revision, previous = excluded.previous, message_id = excluded.message_id,
	names = excluded.names, shared = excluded.shared, owner = excluded.owner, claimed_at = excluded.claimed_at

-- name: SendInsert
-- Stores a message to another actor, until it is in that actor's mailbox (G12).
INSERT INTO lockstep_sends (id, instance_id, message_id, target_type, target_id, operation, arguments, idempotency_key,
	fingerprint, max_attempts, available_at, due_at, meta, caller, priority)
VALUES (@id, @instance_id, @message_id, @target_type, @target_id, @operation, @arguments, @idempotency_key, @fingerprint, @max_attempts, @available_at, @due_at, @meta, @caller, @priority)

-- name: BroadcastDelivered
-- Deletes a broadcast that reached the hub (G27).
DELETE FROM lockstep_broadcasts WHERE id = @id

-- name: SendsWaiting
-- Reports whether there is something to do, before the write lock is taken.
SELECT 1 FROM lockstep_sends WHERE due_at <= @now LIMIT 1

-- name: SendsWake
-- Makes the messages behind a delivered one due (D48).
UPDATE lockstep_sends SET due_at = @due_at
WHERE due_at = 9223372036854775807 AND position IN (SELECT position FROM lockstep_sends
	WHERE instance_id = @instance_id AND target_type = @target_type AND target_id = @target_id ORDER BY position LIMIT @limit)

-- name: SendDelete
-- Removes a message from the outbox in the transaction that delivers it, so that it arrives exactly once (D48).
DELETE FROM lockstep_sends WHERE position = @position

-- name: BroadcastsWaiting
-- Reports whether there is something to do, before the write lock is taken.
SELECT 1 FROM lockstep_broadcasts WHERE claimed_at <= @now LIMIT 1

-- name: BroadcastsLapsed
-- Finds broadcasts with an expired claim. An actor has at most one (G27).
SELECT instance_id, id, actor_type, actor_id, revision, previous, message_id, names, shared
FROM lockstep_broadcasts WHERE claimed_at <= @now ORDER BY claimed_at LIMIT @limit

-- name: BroadcastTake
-- Claims a broadcast until it is delivered or the claim expires (G27).
UPDATE lockstep_broadcasts SET owner = @owner, claimed_at = @claimed_at WHERE id = @id

-- name: BroadcastSet
-- Stores a broadcast. The process that commits it has claimed it. It replaces the older one of the actor, which it includes (G27).
INSERT INTO lockstep_broadcasts (instance_id, id, actor_type, actor_id, revision, previous, message_id, names, shared, owner, claimed_at)
VALUES (@instance_id, @id, @actor_type, @actor_id, @revision, @previous, @message_id, @names, @shared, @owner, @claimed_at)
ON CONFLICT (instance_id) DO UPDATE SET id = excluded.id, revision = excluded.revision, previous = excluded.previous,
	message_id = excluded.message_id, names = excluded.names, shared = excluded.shared, owner = excluded.owner, claimed_at = excluded.claimed_at

-- name: BroadcastPending
-- Returns the undelivered broadcast that a newer one of the same actor will include (G27).
SELECT id, previous, names, shared FROM lockstep_broadcasts WHERE instance_id = @instance_id

-- name: SendsDue
-- Returns messages between actors that are due, each with the position of the one before it from the same source to the same target, and
-- when the one behind it is due (D48).
SELECT s.position, s.id, s.instance_id, s.target_type, s.target_id, s.operation, s.arguments, s.idempotency_key, s.fingerprint, s.max_attempts,
	s.available_at, s.meta, s.caller, s.priority, s.tries,
	(SELECT o.position FROM lockstep_sends o WHERE o.instance_id = s.instance_id AND o.target_type = s.target_type
		AND o.target_id = s.target_id AND o.position < s.position ORDER BY o.position DESC LIMIT 1),
	(SELECT o.due_at FROM lockstep_sends o WHERE o.instance_id = s.instance_id AND o.target_type = s.target_type
		AND o.target_id = s.target_id AND o.position > s.position ORDER BY o.position LIMIT 1)
FROM lockstep_sends s WHERE s.due_at <= @now AND s.target_type NOT IN (SELECT value FROM json_each(@left_out)) ORDER BY s.due_at, s.position LIMIT @limit

-- name: SendDelay
-- Delays a message that its target does not accept now, or that waits for the one before it (D48).
UPDATE lockstep_sends SET due_at = @due_at, tries = @tries WHERE position = @position

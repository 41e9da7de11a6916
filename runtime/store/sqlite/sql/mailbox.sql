-- name: InstancesByID
-- Returns instances by their ids, a JSON array (G6, G7).
SELECT i.id, i.actor_type, i.actor_id, i.head_sequence, i.next_sequence, i.head_id, i.tail, i.owner, i.token, i.generation,
	i.lease_until, i.paused_at, i.revision, i.message_id, i.broadcast_revision, i.history_id
FROM json_each(@ids) k CROSS JOIN lockstep_instances i ON i.id = k.value

-- name: InstancesOf
-- Returns the instances of actors, a JSON array of [type, id] (G1, G2).
SELECT i.id, i.actor_type, i.actor_id, i.head_sequence, i.next_sequence, i.head_id, i.tail, i.owner, i.token, i.generation,
	i.lease_until, i.paused_at, i.revision, i.message_id, i.broadcast_revision, i.history_id
FROM json_each(@actors) k CROSS JOIN lockstep_instances i
WHERE i.actor_type = k.value ->> 0 AND i.actor_id = k.value ->> 1

-- name: InstanceInsert
-- Creates an instance. The unique index refuses a second one for the same actor (G2).
INSERT INTO lockstep_instances (id, actor_type, actor_id, head_sequence, next_sequence, head_id, tail, owner, token, generation,
	lease_until, created_at, last_used_at)
VALUES (@id, @actor_type, @actor_id, @head_sequence, @next_sequence, @head_id, @tail, @owner, @token, @generation, @lease_until, @created_at, @last_used_at)

-- name: InstanceUpdate
-- Writes an instance that keeps its state (G6, G7).
UPDATE lockstep_instances SET head_sequence = @head_sequence, next_sequence = @next_sequence, head_id = @head_id, tail = @tail,
	owner = @owner, token = @token, generation = @generation, lease_until = @lease_until, paused_at = @paused_at, last_used_at = @last_used_at
WHERE id = @id

-- name: InstanceCommit
-- Writes an instance with the state and the broadcast revision that a turn committed (G12, G27).
UPDATE lockstep_instances SET head_sequence = @head_sequence, next_sequence = @next_sequence, head_id = @head_id, tail = @tail,
	owner = @owner, token = @token, generation = @generation, lease_until = @lease_until, paused_at = @paused_at, last_used_at = @last_used_at,
	revision = @revision, message_id = @message_id, state_version = coalesce(@state_version, state_version), state = coalesce(@state, state),
	broadcast_revision = @broadcast_revision, broadcast_message_id = coalesce(@broadcast_message_id, broadcast_message_id), history_id = @history_id
WHERE id = @id

-- name: State
-- Returns the state of an actor that a process claims and does not have in memory (G6).
SELECT state_version, state FROM lockstep_instances WHERE id = @id

-- name: MessageInsert
-- Stores a message. An id or key that exists already is refused (G1, G3).
INSERT INTO lockstep_messages (id, instance_id, sequence, previous, operation, arguments, origin, idempotency_key,
	fingerprint, attempts, max_attempts, enqueued_at, available_at, status, meta, caller, priority)
VALUES (@id, @instance_id, @sequence, @previous, @operation, @arguments, @origin, @idempotency_key, @fingerprint, 0, @max_attempts, @enqueued_at, @available_at, 'live', @meta, @caller, @priority)

-- name: MessageFinish
-- Finishes a message with the result or rejection of its turn, once (G12, G15).
UPDATE lockstep_messages SET status = @status, result = @result, rejection = @rejection, finished_at = @finished_at, attempts = attempts + @attempts,
	history = @history, history_before = @history_before
WHERE id = @id AND status = 'live'

-- name: MessageFail
-- Records attempts that ended without a result. The actor's later messages wait for the next one (G16).
UPDATE lockstep_messages SET status = coalesce(@status, status), finished_at = @finished_at, available_at = coalesce(@available_at, available_at),
	error_kind = coalesce(@error_kind, error_kind), error_text = coalesce(@error_text, error_text), attempts = attempts + @attempts
WHERE id = @id AND status = 'live'

-- name: MessageByID
-- Returns a message of an actor that was not destroyed (G28), and the columns that show what it waits for.
SELECT m.id, m.instance_id, m.sequence, m.operation, m.arguments, m.origin, m.idempotency_key, m.fingerprint, m.attempts,
	m.max_attempts, m.enqueued_at, m.available_at, m.finished_at, m.status, m.result, m.rejection, m.error_kind, m.meta, m.caller, m.priority,
	i.actor_type, i.actor_id,
	i.head_sequence, i.paused_at, i.owner IS NOT NULL
FROM lockstep_messages m JOIN lockstep_instances i ON i.id = m.instance_id
WHERE m.id = @id

-- name: MessageByKey
-- Returns a message by its idempotency key, which is unique in an instance (G3).
SELECT m.id, m.instance_id, m.sequence, m.operation, m.arguments, m.origin, m.idempotency_key, m.fingerprint, m.attempts,
	m.max_attempts, m.enqueued_at, m.available_at, m.finished_at, m.status, m.result, m.rejection, m.error_kind, m.meta, m.caller, m.priority,
	i.actor_type, i.actor_id
FROM lockstep_messages m JOIN lockstep_instances i ON i.id = m.instance_id
WHERE m.instance_id = @instance_id AND m.idempotency_key = @idempotency_key

-- name: ReadySet
-- The table has one row for each mailbox whose first message waits (G4).
INSERT INTO lockstep_ready (instance_id, actor_type, priority, due_at) VALUES (@instance_id, @actor_type, @priority, @due_at)
ON CONFLICT (instance_id) DO UPDATE SET priority = excluded.priority, due_at = excluded.due_at

-- name: ReadyDelete
-- Removes a mailbox whose first message was claimed from the waiting ones (G4).
DELETE FROM lockstep_ready WHERE instance_id = @instance_id

-- name: QueuedInsert
-- Stores a message behind the first one. The primary key refuses a second message with the same sequence (G4, G5).
INSERT INTO lockstep_queued (instance_id, sequence, message_id) VALUES (@instance_id, @sequence, @message_id)

-- name: QueuedRead
-- Returns a message behind the first one, without the address of its actor (G5).
SELECT m.id, m.instance_id, m.sequence, m.operation, m.arguments, m.origin, m.idempotency_key, m.fingerprint, m.attempts,
	m.max_attempts, m.enqueued_at, m.available_at, m.finished_at, m.status, m.result, m.rejection, m.error_kind, m.meta, m.caller, m.priority, NULL, NULL
FROM lockstep_queued q CROSS JOIN lockstep_messages m ON m.id = q.message_id WHERE q.instance_id = @instance_id AND q.sequence = @sequence

-- name: QueuedDelete
-- Removes a message that became the first of its mailbox from those behind it (G5).
DELETE FROM lockstep_queued WHERE instance_id = @instance_id AND sequence = @sequence

-- name: Scan
-- Returns mailboxes whose first message is due, by priority and then the oldest first (G4, G5, G6).
SELECT instance_id
FROM lockstep_ready
WHERE priority IN (-1, 0, 1) AND due_at <= @now
	AND actor_type IN (SELECT value FROM json_each(@actor_types))
	AND instance_id NOT IN (SELECT value FROM json_each(@skipped))
ORDER BY priority, due_at
LIMIT @limit

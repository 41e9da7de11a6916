-- name: InstancesFind
-- Returns the instances of actors without a lock (G1, G2).
SELECT i.id, i.actor_type, i.actor_id FROM lockstep_instances i FORCE INDEX (lockstep_instances_actor)
WHERE /*any*/(i.actor_type = @actor_type AND i.actor_id = @actor_id)/*end*/

-- name: InstancesCreate
-- Creates instances. A transaction that creates the same one waits here (G2). An existing row is changed, so that the server counts 2 for it.
INSERT INTO lockstep_instances (id, actor_type, actor_id, created_at, last_used_at)
VALUES /*each*/(@id, @actor_type, @actor_id, TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(6)), 0)/*end*/
ON DUPLICATE KEY UPDATE last_used_at = last_used_at + 1

-- name: InstancesDelete
-- Deletes instances that were created for messages that are stored already (G1).
DELETE i FROM (/*rows*/SELECT CAST(@id AS BINARY) AS k/*end*/) v STRAIGHT_JOIN lockstep_instances i ON i.id = v.k

-- name: InstancesLock
-- Locks instances by primary key and skips those that another transaction has locked (G6, G7). It waits for no row, so it can read the clock too.
SELECT i.id, i.actor_type, i.actor_id, i.head_sequence, i.next_sequence, i.head_id, i.tail, i.owner, i.token, i.generation,
	i.lease_until, i.paused_at, i.revision, i.message_id, i.broadcast_revision, i.history_id,
	TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(6))
FROM lockstep_instances i FORCE INDEX (PRIMARY) WHERE i.id IN (/*each*/@id/*end*/)
FOR UPDATE SKIP LOCKED

-- name: InstancesLockWaiting
-- Locks instances and waits for those that are locked. The order of the primary key prevents deadlocks (G6, G7).
SELECT i.id, i.actor_type, i.actor_id, i.head_sequence, i.next_sequence, i.head_id, i.tail, i.owner, i.token, i.generation,
	i.lease_until, i.paused_at, i.revision, i.message_id, i.broadcast_revision, i.history_id
FROM lockstep_instances i FORCE INDEX (PRIMARY) WHERE i.id IN (/*each*/@id/*end*/)
ORDER BY i.id
FOR UPDATE

-- name: InstancesLocked
-- Returns which of the rows that InstancesLock has not returned exist. Other transactions have locked them.
SELECT i.id, i.actor_type, i.actor_id FROM lockstep_instances i FORCE INDEX (PRIMARY) WHERE i.id IN (/*each*/@id/*end*/)

-- name: InstanceOf
-- Locks the instance of an actor, even if the application's transaction cannot see it (G2).
SELECT i.id, i.actor_type, i.actor_id, i.head_sequence, i.next_sequence, i.head_id, i.tail, i.owner, i.token, i.generation,
	i.lease_until, i.paused_at, i.revision, i.message_id, i.broadcast_revision, i.history_id
FROM lockstep_instances i FORCE INDEX (lockstep_instances_actor) WHERE i.actor_type = @actor_type AND i.actor_id = @actor_id
FOR UPDATE

-- name: InstancesUpdate
-- Writes locked instances (G6, G7, G12, G27). An empty broadcast_message_id is not written, nor is a state that is NULL.
INSERT INTO lockstep_instances (id, actor_type, actor_id, head_sequence, next_sequence, head_id, tail, owner, token, generation,
	lease_until, paused_at, broadcast_revision, broadcast_message_id, history_id, created_at, last_used_at, revision, message_id, state_version, state)
VALUES /*each*/(@id, @actor_type, @actor_id, @head_sequence, @next_sequence, @head_id, @tail, @owner, @token, @generation, @lease_until, @paused_at, @broadcast_revision, @broadcast_message_id, @history_id, 0, @last_used_at, @revision, @message_id, @state_version, @state)/*end*/
ON DUPLICATE KEY UPDATE
	head_sequence = VALUES(head_sequence), next_sequence = VALUES(next_sequence), head_id = VALUES(head_id), tail = VALUES(tail),
	owner = VALUES(owner), token = VALUES(token), generation = VALUES(generation), lease_until = VALUES(lease_until),
	paused_at = VALUES(paused_at), broadcast_revision = VALUES(broadcast_revision),
	broadcast_message_id = IF(VALUES(broadcast_message_id) = '', broadcast_message_id, VALUES(broadcast_message_id)),
	history_id = VALUES(history_id), last_used_at = VALUES(last_used_at), revision = VALUES(revision), message_id = VALUES(message_id),
	state_version = IF(VALUES(state) IS NULL, state_version, VALUES(state_version)), state = COALESCE(VALUES(state), state)

-- name: States
-- Returns the states of actors that a process claims and does not have in memory (G6).
SELECT i.id, i.state_version, i.state FROM lockstep_instances i FORCE INDEX (PRIMARY) WHERE i.id IN (/*each*/@id/*end*/)

-- name: MessagesByID
-- Returns messages of actors that were not destroyed (G28).
SELECT m.id, m.instance_id, m.sequence, m.operation, m.arguments, m.origin, m.idempotency_key, m.fingerprint, m.attempts,
	m.max_attempts, m.enqueued_at, m.available_at, m.finished_at, m.status, m.result, m.rejection, m.error_kind, m.meta, m.caller, m.priority,
	i.actor_type, i.actor_id
FROM lockstep_messages m FORCE INDEX (PRIMARY) STRAIGHT_JOIN lockstep_instances i ON i.id = m.instance_id
WHERE m.id IN (/*each*/@id/*end*/)

-- name: MessagesByKey
-- Returns messages by their idempotency keys, which are unique in an instance (G3).
SELECT m.id, m.instance_id, m.sequence, m.operation, m.arguments, m.origin, m.idempotency_key, m.fingerprint, m.attempts,
	m.max_attempts, m.enqueued_at, m.available_at, m.finished_at, m.status, m.result, m.rejection, m.error_kind, m.meta, m.caller, m.priority,
	i.actor_type, i.actor_id
FROM lockstep_messages m FORCE INDEX (lockstep_messages_key) STRAIGHT_JOIN lockstep_instances i ON i.id = m.instance_id
WHERE m.instance_key IN (/*each*/@instance_key/*end*/)

-- name: MessagesQueued
-- Returns messages behind the first ones of their mailboxes (G5).
SELECT m.id, m.instance_id, m.sequence, m.operation, m.arguments, m.origin, m.idempotency_key, m.fingerprint, m.attempts,
	m.max_attempts, m.enqueued_at, m.available_at, m.finished_at, m.status, m.result, m.rejection, m.error_kind, m.meta, m.caller, m.priority,
	i.actor_type, i.actor_id
FROM lockstep_queued q FORCE INDEX (PRIMARY) STRAIGHT_JOIN lockstep_messages m ON m.id = q.message_id
	STRAIGHT_JOIN lockstep_instances i ON i.id = m.instance_id
WHERE /*any*/(q.instance_id = @instance_id AND q.sequence = @sequence)/*end*/

-- name: MessageCommitted
-- Returns a message that another transaction has stored since the application's transaction began, which an ordinary read may not see (G3).
SELECT m.id, m.instance_id, m.sequence, m.operation, m.arguments, m.origin, m.idempotency_key, m.fingerprint, m.attempts,
	m.max_attempts, m.enqueued_at, m.available_at, m.finished_at, m.status, m.result, m.rejection, m.error_kind, m.meta, m.caller, m.priority,
	i.actor_type, i.actor_id
FROM lockstep_messages m FORCE INDEX (PRIMARY) STRAIGHT_JOIN lockstep_instances i ON i.id = m.instance_id
WHERE m.id = @id
LOCK IN SHARE MODE

-- name: MessageCommittedByKey
-- Does the same as MessageCommitted, by idempotency key (G3).
SELECT m.id, m.instance_id, m.sequence, m.operation, m.arguments, m.origin, m.idempotency_key, m.fingerprint, m.attempts,
	m.max_attempts, m.enqueued_at, m.available_at, m.finished_at, m.status, m.result, m.rejection, m.error_kind, m.meta, m.caller, m.priority,
	i.actor_type, i.actor_id
FROM lockstep_messages m FORCE INDEX (lockstep_messages_key) STRAIGHT_JOIN lockstep_instances i ON i.id = m.instance_id
WHERE m.instance_key = @instance_key
LOCK IN SHARE MODE

-- name: MessagesInsert
-- Stores messages. An id or key that exists already is refused (G1, G3).
INSERT INTO lockstep_messages (id, instance_id, sequence, previous, operation, arguments, origin, idempotency_key,
	fingerprint, max_attempts, enqueued_at, available_at, status, meta, caller, priority)
VALUES /*each*/(@id, @instance_id, @sequence, @previous, @operation, @arguments, @origin, @idempotency_key, @fingerprint, @max_attempts, @enqueued_at, @available_at, 'live', @meta, @caller, @priority)/*end*/

-- name: MessagesUpdate
-- Writes the ends of messages and counts attempts that have ended (G12, G15, G16). An empty status, time or error is not written. The server
-- counts 2 for each message that exists.
INSERT INTO lockstep_messages (id, instance_id, sequence, operation, origin, max_attempts, enqueued_at, available_at,
	status, result, rejection, finished_at, error_kind, error_text, attempts, history, history_before)
VALUES /*each*/(@id, '', 0, '', '', 0, 0, @available_at, @status, @result, @rejection, @finished_at, @error_kind, @error_text, @attempts, @history, @history_before)/*end*/
ON DUPLICATE KEY UPDATE
	available_at = IF(VALUES(available_at) = 0, available_at, VALUES(available_at)),
	status = IF(VALUES(status) = '', status, VALUES(status)),
	result = VALUES(result), rejection = VALUES(rejection), finished_at = VALUES(finished_at),
	error_kind = COALESCE(VALUES(error_kind), error_kind), error_text = COALESCE(VALUES(error_text), error_text),
	attempts = attempts + VALUES(attempts), history = VALUES(history), history_before = VALUES(history_before)

-- name: ReadySet
-- The table has one row for each mailbox whose first message waits (G4).
INSERT INTO lockstep_ready (instance_id, actor_type, priority, due_at) VALUES /*each*/(@instance_id, @actor_type, @priority, @due_at)/*end*/
ON DUPLICATE KEY UPDATE priority = VALUES(priority), due_at = VALUES(due_at)

-- name: ReadyDelete
-- Removes mailboxes whose first message was claimed from the waiting ones (G4).
DELETE r FROM (/*rows*/SELECT CAST(@instance_id AS BINARY) AS k/*end*/) v STRAIGHT_JOIN lockstep_ready r ON r.instance_id = v.k

-- name: QueuedInsert
-- Stores messages behind the first one. The primary key refuses a second message with the same sequence (G4, G5).
INSERT INTO lockstep_queued (instance_id, sequence, message_id) VALUES /*each*/(@instance_id, @sequence, @message_id)/*end*/

-- name: QueuedDelete
-- Removes messages that became the first of their mailboxes from those behind it (G5).
DELETE q FROM (/*rows*/SELECT CAST(@instance_id AS BINARY) AS k, @sequence AS n/*end*/) v
	STRAIGHT_JOIN lockstep_queued q ON q.instance_id = v.k AND q.sequence = v.n

-- name: ScanWaiting
-- Reports whether a scan will find something, before a transaction begins.
SELECT 1
FROM lockstep_ready r FORCE INDEX (lockstep_ready_pick)
WHERE r.priority IN (-1, 0, 1) AND r.due_at <=
	TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(6)) + @offset AND r.actor_type IN (/*each*/@actor_type/*end*/)
	AND r.instance_id NOT IN (SELECT /*+ SUBQUERY(MATERIALIZATION) */ COALESCE(CAST(j.id AS BINARY), '')
		FROM JSON_TABLE(CONVERT(@skipped USING utf8mb4), '$[*]' COLUMNS (id VARCHAR(36) PATH '$')) j)
LIMIT 1

-- name: Scan
-- Locks actors whose first message is due, by priority and then the oldest first, in the order of the index (G4, G5, G6).
SELECT i.id, i.actor_type, i.actor_id, i.head_sequence, i.next_sequence, i.head_id, i.tail, i.owner, i.token, i.generation,
	i.lease_until, i.paused_at, i.revision, i.message_id, i.broadcast_revision, i.history_id
FROM lockstep_ready r FORCE INDEX (lockstep_ready_pick)
	STRAIGHT_JOIN lockstep_instances i ON i.id = r.instance_id
WHERE r.priority IN (-1, 0, 1) AND r.due_at <= @now AND r.actor_type IN (/*each*/@actor_type/*end*/)
	AND r.instance_id NOT IN (SELECT /*+ SUBQUERY(MATERIALIZATION) */ COALESCE(CAST(j.id AS BINARY), '')
		FROM JSON_TABLE(CONVERT(@skipped USING utf8mb4), '$[*]' COLUMNS (id VARCHAR(36) PATH '$')) j)
ORDER BY r.priority, r.due_at
LIMIT @limit
FOR UPDATE SKIP LOCKED

-- name: ScanPastBacklog
-- Does the same as Scan, for which MariaDB keeps the locks of the index entries that it passes, so that no other process can claim those actors (J2).
-- The derived table locks nothing. Its rows are then locked one by one, and checked again. An outer ORDER BY would lock all of them.
SELECT i.id, i.actor_type, i.actor_id, i.head_sequence, i.next_sequence, i.head_id, i.tail, i.owner, i.token, i.generation,
	i.lease_until, i.paused_at, i.revision, i.message_id, i.broadcast_revision, i.history_id
FROM (SELECT o.instance_id, o.due_at FROM lockstep_ready o FORCE INDEX (lockstep_ready_pick)
		WHERE o.priority IN (-1, 0, 1) AND o.due_at <= @now AND o.actor_type IN (/*each*/@actor_type/*end*/)
			AND o.instance_id NOT IN (SELECT /*+ SUBQUERY(MATERIALIZATION) */ COALESCE(CAST(j.id AS BINARY), '')
				FROM JSON_TABLE(CONVERT(@skipped USING utf8mb4), '$[*]' COLUMNS (id VARCHAR(36) PATH '$')) j)
		ORDER BY o.priority, o.due_at LIMIT 1000) d
	STRAIGHT_JOIN lockstep_instances i FORCE INDEX (PRIMARY) ON i.id = d.instance_id
	STRAIGHT_JOIN lockstep_ready r FORCE INDEX (PRIMARY) ON r.instance_id = d.instance_id AND r.due_at = d.due_at
LIMIT @limit
FOR UPDATE SKIP LOCKED

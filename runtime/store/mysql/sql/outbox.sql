-- name: BroadcastsPending
-- Returns broadcasts that newer ones of the same actors will include (G27).
SELECT b.instance_id, b.id, b.previous, b.names, b.shared
FROM lockstep_broadcasts b FORCE INDEX (PRIMARY) WHERE b.instance_id IN (/*each*/@instance_id/*end*/)

-- name: SendsDue
-- Returns messages between actors that are due (D48).
SELECT s.position, s.target_type, s.target_id FROM lockstep_sends s FORCE INDEX (lockstep_sends_due)
WHERE s.due_at <= TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(6)) + @offset AND s.target_type NOT IN (/*each*/@left_out/*end*/)
ORDER BY s.due_at, s.position LIMIT @limit

-- name: SendsLock
-- Locks messages between actors that still exist, after their targets were locked. Each comes with the position of the one before it from the
-- same source to the same target, and when the one behind it is due (D48).
SELECT s.position, s.id, s.instance_id, s.target_type, s.target_id, s.operation, s.arguments, s.idempotency_key, s.fingerprint,
	s.max_attempts, s.available_at, s.meta, s.caller, s.priority, s.tries,
	(SELECT o.position FROM lockstep_sends o FORCE INDEX (lockstep_sends_pair) WHERE o.instance_id = s.instance_id
		AND o.target_type = s.target_type AND o.target_id = s.target_id AND o.position < s.position ORDER BY o.position DESC LIMIT 1),
	(SELECT o.due_at FROM lockstep_sends o FORCE INDEX (lockstep_sends_pair) WHERE o.instance_id = s.instance_id
		AND o.target_type = s.target_type AND o.target_id = s.target_id AND o.position > s.position ORDER BY o.position LIMIT 1)
FROM lockstep_sends s FORCE INDEX (PRIMARY) WHERE s.position IN (/*each*/@position/*end*/)
FOR UPDATE SKIP LOCKED

-- name: SendsWake
-- Makes the messages behind a delivered one due (D48).
UPDATE lockstep_sends SET due_at = @due_at
WHERE instance_id = @instance_id AND target_type = @target_type AND target_id = @target_id AND due_at = 9223372036854775807 ORDER BY position LIMIT @limit

-- name: SendsDelay
-- Delays messages that their targets do not accept now, or that wait for the one before them (D48).
UPDATE (/*rows*/SELECT @position AS k, @due_at AS due_at, @tries AS tries/*end*/) v
	STRAIGHT_JOIN lockstep_sends s FORCE INDEX (PRIMARY) ON s.position = v.k
SET s.due_at = v.due_at, s.tries = v.tries

-- name: SendsDelete
-- Removes messages from the outbox in the transaction that delivers them, so that they arrive exactly once (D48).
DELETE s FROM (/*rows*/SELECT @position AS k/*end*/) v STRAIGHT_JOIN lockstep_sends s ON s.position = v.k

-- name: BroadcastsWaiting
-- Reports whether there is something to do, before a transaction begins.
SELECT 1 FROM lockstep_broadcasts b FORCE INDEX (lockstep_broadcasts_claimed) WHERE b.claimed_at <=
	TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(6)) + @offset LIMIT 1

-- name: BroadcastsLapsed
-- Finds broadcasts with an expired claim. An actor has at most one (G27).
SELECT b.instance_id, b.id, b.actor_type, b.actor_id, b.revision, b.previous, b.message_id, b.names, b.shared
FROM lockstep_broadcasts b FORCE INDEX (lockstep_broadcasts_claimed)
WHERE b.claimed_at <= @now ORDER BY b.claimed_at LIMIT @limit
FOR UPDATE SKIP LOCKED

-- name: BroadcastsTake
-- Claims broadcasts until they are delivered or the claim expires (G27).
UPDATE lockstep_broadcasts b FORCE INDEX (PRIMARY) SET b.owner = @owner, b.claimed_at = @claimed_at
	WHERE b.instance_id IN (/*each*/@instance_id/*end*/)

-- name: BroadcastsDelivered
-- Deletes broadcasts that reached the hub (G27).
DELETE b FROM (/*rows*/SELECT CAST(@id AS BINARY) AS k/*end*/) v STRAIGHT_JOIN lockstep_broadcasts b ON b.id = v.k

-- name: SendsInsert
-- Stores messages to other actors, until they are in those actors' mailboxes (G12).
INSERT INTO lockstep_sends (id, instance_id, message_id, target_type, target_id, operation, arguments, idempotency_key,
	fingerprint, max_attempts, available_at, due_at, meta, caller, priority)
VALUES /*each*/(@id, @instance_id, @message_id, @target_type, @target_id, @operation, @arguments, @idempotency_key, @fingerprint, @max_attempts, @available_at, @due_at, @meta, @caller, @priority)/*end*/

-- name: BroadcastsSet
-- Stores broadcasts, which include the previous ones of their actors. The process that commits them has claimed them (G27).
INSERT INTO lockstep_broadcasts (instance_id, id, actor_type, actor_id, revision, previous, message_id, names,
	shared, owner, claimed_at)
VALUES /*each*/(@instance_id, @id, @actor_type, @actor_id, @revision, @previous, @message_id, @names, @shared, @owner, @claimed_at)/*end*/
ON DUPLICATE KEY UPDATE
	id = VALUES(id), revision = VALUES(revision), previous = VALUES(previous),
	message_id = VALUES(message_id), names = VALUES(names), shared = VALUES(shared),
	owner = VALUES(owner), claimed_at = VALUES(claimed_at)

-- name: Destroy
-- Deletes the instances of destroyed actors (G28).
DELETE i FROM (/*rows*/SELECT CAST(@instance_id AS BINARY) AS k/*end*/) v
	STRAIGHT_JOIN lockstep_instances i FORCE INDEX (PRIMARY) ON i.id = v.k

-- name: Tombstone
-- Records that a destroyed actor's history is to be deleted, backwards from its last message and from its dead letters (G28).
INSERT INTO lockstep_tombstones (instance_id, message_id)
SELECT i.id, i.tail FROM lockstep_instances i FORCE INDEX (PRIMARY) WHERE i.id IN (/*each*/@instance_id/*end*/)
UNION
SELECT d.instance_id, d.id FROM lockstep_dead_letters d FORCE INDEX (lockstep_dead_letters_instance)
WHERE d.instance_id IN (/*each*/@instance_id/*end*/)

-- name: Tombstones
-- Locks destroyed actors that still have history and skips those that another process has locked (G28). The subqueries lock nothing.
SELECT t.instance_id, t.message_id,
	COALESCE((SELECT m.sequence FROM lockstep_messages m FORCE INDEX (PRIMARY) WHERE m.id = t.message_id AND m.instance_id = t.instance_id), 0),
	COALESCE((SELECT m.previous FROM lockstep_messages m FORCE INDEX (PRIMARY) WHERE m.id = t.message_id AND m.instance_id = t.instance_id), '')
FROM lockstep_tombstones t LIMIT @limit
FOR UPDATE SKIP LOCKED

-- name: TombstonesWaiting
-- Reports whether there is something to do, before a transaction begins.
SELECT 1 FROM lockstep_tombstones LIMIT 1

-- name: TombstoneMove
-- Records from where the next batch of a destroyed actor's history is deleted (G28).
INSERT INTO lockstep_tombstones (instance_id, message_id) VALUES (@instance_id, @message_id)
ON DUPLICATE KEY UPDATE message_id = VALUES(message_id)

-- name: TombstoneDelete
-- Removes positions from which the history was deleted (G28).
DELETE t FROM (/*rows*/SELECT CAST(@instance_id AS BINARY) AS k, CAST(@message_id AS BINARY) AS m/*end*/) v
	STRAIGHT_JOIN lockstep_tombstones t FORCE INDEX (PRIMARY) ON t.instance_id = v.k AND t.message_id = v.m

-- name: SweepRead
-- Reads a batch of a destroyed actor's history, from its last message backwards (G28).
WITH RECURSIVE chain (id, sequence, previous, depth) AS (
	SELECT m.id, m.sequence, m.previous, 1 FROM lockstep_messages m WHERE m.id = @id AND m.instance_id = @instance_id
	UNION ALL
	SELECT m.id, m.sequence, m.previous, c.depth + 1
	FROM chain c JOIN lockstep_messages m ON m.id = c.previous AND m.instance_id = @instance_id
	WHERE c.depth < @depth)
SELECT id, sequence, previous FROM chain ORDER BY depth

-- name: HistoryDelete
-- Deletes messages in batches (G28, G34).
DELETE m FROM (/*rows*/SELECT CAST(@id AS BINARY) AS k/*end*/) v STRAIGHT_JOIN lockstep_messages m ON m.id = v.k

-- name: DestroyReady
-- Deletes what a destroyed actor left behind, so that it cannot act any more (G26, G28).
DELETE r FROM (/*rows*/SELECT CAST(@instance_id AS BINARY) AS k/*end*/) v
	STRAIGHT_JOIN lockstep_ready r FORCE INDEX (PRIMARY) ON r.instance_id = v.k

-- name: DestroyReminders
-- Deletes what a destroyed actor left behind, so that it cannot act any more (G26, G28).
DELETE r FROM (/*rows*/SELECT CAST(@instance_id AS BINARY) AS k/*end*/) v
	STRAIGHT_JOIN lockstep_reminders r FORCE INDEX (PRIMARY) ON r.instance_id = v.k

-- name: DestroyEffects
-- Deletes what a destroyed actor left behind, so that it cannot act any more (G26, G28).
DELETE e FROM (/*rows*/SELECT CAST(@instance_id AS BINARY) AS k/*end*/) v
	STRAIGHT_JOIN lockstep_effects e FORCE INDEX (lockstep_effects_instance) ON e.instance_id = v.k

-- name: DestroySends
-- Deletes messages that a destroyed actor has sent, but not its jobs, and not the ends of calls, for which other runs wait (G28, J1, F14).
DELETE s FROM (/*rows*/SELECT CAST(@instance_id AS BINARY) AS k/*end*/) v
	STRAIGHT_JOIN lockstep_sends s FORCE INDEX (lockstep_sends_pair) ON s.instance_id = v.k
WHERE s.operation NOT LIKE '$%' AND s.target_type NOT LIKE 'job:%'

-- name: DestroySendsWake
-- Makes those that are left due. They may have waited for deleted ones.
UPDATE lockstep_sends FORCE INDEX (lockstep_sends_pair) SET due_at = 0 WHERE instance_id IN (/*each*/@instance_id/*end*/)

-- name: MessagesWaited
-- Returns messages of an actor for whose end other runs wait: live ones, and the one that started the unfinished run (F24).
SELECT m.id, m.max_attempts, m.caller
FROM (SELECT i.head_id AS id FROM lockstep_instances i WHERE i.id = @instance_id
	UNION SELECT q.message_id FROM lockstep_queued q WHERE q.instance_id = @instance_id
	UNION SELECT r.id FROM lockstep_runs r WHERE r.instance_id = @instance_id AND r.status = 'running') v
	STRAIGHT_JOIN lockstep_messages m ON m.id = v.id
WHERE m.caller IS NOT NULL

-- name: DestroyBroadcasts
-- Deletes what a destroyed actor left behind, so that it cannot act any more (G26, G28).
DELETE b FROM (/*rows*/SELECT CAST(@instance_id AS BINARY) AS k/*end*/) v
	STRAIGHT_JOIN lockstep_broadcasts b FORCE INDEX (PRIMARY) ON b.instance_id = v.k

-- name: DestroyDeadLetters
-- Deletes what a destroyed actor left behind, so that it cannot act any more (G26, G28).
DELETE d FROM (/*rows*/SELECT CAST(@instance_id AS BINARY) AS k/*end*/) v
	STRAIGHT_JOIN lockstep_dead_letters d FORCE INDEX (lockstep_dead_letters_instance) ON d.instance_id = v.k

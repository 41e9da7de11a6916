-- name: Destroy
-- Deletes the instances of destroyed actors (G28).
DELETE FROM lockstep_instances WHERE id IN (SELECT value FROM json_each(@instance_ids))

-- name: Tombstone
-- Records that a destroyed actor's history is to be deleted, backwards from its last message and from its dead letters (G28).
INSERT INTO lockstep_tombstones (instance_id, message_id)
SELECT id, tail FROM lockstep_instances WHERE id IN (SELECT value FROM json_each(@instance_ids))
UNION
SELECT d.instance_id, d.id FROM lockstep_dead_letters d WHERE d.instance_id IN (SELECT value FROM json_each(@instance_ids))

-- name: Tombstones
-- Returns destroyed actors that still have history (G28).
SELECT instance_id, message_id FROM lockstep_tombstones LIMIT @limit

-- name: TombstoneMove
-- Records from where the next batch of a destroyed actor's history is deleted (G28).
INSERT INTO lockstep_tombstones (instance_id, message_id) VALUES (@instance_id, @message_id) ON CONFLICT DO NOTHING

-- name: TombstoneDelete
-- Removes a position from which the history was deleted (G28).
DELETE FROM lockstep_tombstones WHERE instance_id = @instance_id AND message_id = @message_id

-- name: SweepRead
-- Returns the sequence and the predecessor of a message of a destroyed actor (G28).
SELECT sequence, previous FROM lockstep_messages WHERE id = @id AND instance_id = @instance_id

-- name: Sweep
-- Deletes the history of destroyed actors in batches (G28).
DELETE FROM lockstep_messages WHERE id = @id

-- name: DestroyReady
-- Deletes what a destroyed actor left behind, so that it cannot act any more (G26, G28).
DELETE FROM lockstep_ready WHERE instance_id IN (SELECT value FROM json_each(@instance_ids))

-- name: DestroyReminders
-- Deletes what a destroyed actor left behind, so that it cannot act any more (G26, G28).
DELETE FROM lockstep_reminders WHERE instance_id IN (SELECT value FROM json_each(@instance_ids))

-- name: DestroyEffects
-- Deletes what a destroyed actor left behind, so that it cannot act any more (G26, G28).
DELETE FROM lockstep_effects WHERE instance_id IN (SELECT value FROM json_each(@instance_ids))

-- name: DestroySends
-- Deletes messages that a destroyed actor has sent, but not its jobs, and not the ends of calls, for which other runs wait (G28, J1, F14).
DELETE FROM lockstep_sends WHERE instance_id IN (SELECT value FROM json_each(@instance_ids)) AND operation NOT LIKE '$%' AND target_type NOT LIKE 'job:%'

-- name: DestroySendsWake
-- Makes the remaining sends of a destroyed actor due. They may have waited for deleted ones.
UPDATE lockstep_sends SET due_at = 0 WHERE instance_id IN (SELECT value FROM json_each(@instance_ids))

-- name: MessagesWaited
-- Returns messages of an actor for whose end other runs wait: live ones, and the one that started the unfinished run (F24).
SELECT id, max_attempts, caller FROM lockstep_messages WHERE caller IS NOT NULL AND id IN (
	SELECT head_id FROM lockstep_instances WHERE id = @instance_id
	UNION ALL SELECT message_id FROM lockstep_queued WHERE instance_id = @instance_id
	UNION ALL SELECT id FROM lockstep_runs WHERE instance_id = @instance_id AND status = 'running')

-- name: DestroyBroadcasts
-- Deletes what a destroyed actor left behind, so that it cannot act any more (G26, G28).
DELETE FROM lockstep_broadcasts WHERE instance_id IN (SELECT value FROM json_each(@instance_ids))

-- name: DestroyDeadLetters
-- Deletes what a destroyed actor left behind, so that it cannot act any more (G26, G28).
DELETE FROM lockstep_dead_letters WHERE instance_id IN (SELECT value FROM json_each(@instance_ids))

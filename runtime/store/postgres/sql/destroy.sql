-- name: DestroyLock
-- Locks the instance that is destroyed (G28).
SELECT id FROM lockstep.lockstep_instances WHERE actor_type = @actor_type::text AND actor_id = @actor_id::text FOR UPDATE

-- name: Destroy
-- Deletes the instances of destroyed actors (G28).
DELETE FROM lockstep.lockstep_instances WHERE id = ANY (@instance_ids::text[])

-- name: Tombstone
-- Records that a destroyed actor's history is to be deleted (G28).
INSERT INTO lockstep.lockstep_tombstones (instance_id) SELECT unnest(@instance_ids::text[]) ON CONFLICT DO NOTHING

-- name: SweepTombstones
-- Locks destroyed actors that still have history and skips those that another process has locked (G28).
SELECT instance_id FROM lockstep.lockstep_tombstones ORDER BY instance_id LIMIT @limit::bigint FOR UPDATE SKIP LOCKED

-- name: Sweep
-- Deletes the history of destroyed actors in batches (G28).
DELETE FROM lockstep.lockstep_messages WHERE id = ANY (ARRAY(
	SELECT m.id FROM unnest(@instance_id::text[]) AS g (instance_id) CROSS JOIN LATERAL (
		SELECT o.id FROM lockstep.lockstep_messages o WHERE o.instance_id = g.instance_id LIMIT @limit::bigint) m
	LIMIT @limit::bigint))

-- name: SweepDone
-- Forgets destroyed actors without history (G28).
DELETE FROM lockstep.lockstep_tombstones t
WHERE t.instance_id = ANY (@instance_ids::text[])
	AND NOT EXISTS (SELECT 1 FROM lockstep.lockstep_messages m WHERE m.instance_id = t.instance_id)

-- name: DestroyReminders
-- Deletes what a destroyed actor left behind, so that it cannot act any more (G26, G28).
DELETE FROM lockstep.lockstep_reminders WHERE instance_id = ANY (@instance_ids::text[])

-- name: DestroyEffects
-- Deletes what a destroyed actor left behind, so that it cannot act any more (G26, G28).
DELETE FROM lockstep.lockstep_effects WHERE instance_id = ANY (@instance_ids::text[])

-- name: DestroySends
-- Deletes messages that a destroyed actor has sent, but not its jobs, and not the ends of calls, for which other runs wait (G28, J1, F14).
DELETE FROM lockstep.lockstep_sends WHERE instance_id = ANY (@instance_ids::text[]) AND operation NOT LIKE '$%' AND target_type NOT LIKE 'job:%'

-- name: DestroySendsWake
-- Makes the remaining sends of a destroyed actor due. They may have waited for deleted ones.
UPDATE lockstep.lockstep_sends SET due_at = 0 WHERE instance_id = ANY (@instance_ids::text[])

-- name: MessagesWaited
-- Returns messages of an actor for whose end other runs wait: live ones, and the one that started the unfinished run (F24).
SELECT m.id, m.instance_id, m.max_attempts, m.caller
FROM lockstep.lockstep_instances i
	CROSS JOIN LATERAL (
		SELECT * FROM lockstep.lockstep_messages o WHERE o.instance_id = i.id AND o.sequence >= i.head_sequence
		UNION ALL
		SELECT o.* FROM lockstep.lockstep_runs r JOIN lockstep.lockstep_messages o ON o.id = r.id WHERE r.instance_id = i.id AND r.status = 'running') m
WHERE i.actor_type = @actor_type::text AND i.actor_id = @actor_id::text AND m.caller IS NOT NULL

-- name: DestroyBroadcasts
-- Deletes what a destroyed actor left behind, so that it cannot act any more (G26, G28).
DELETE FROM lockstep.lockstep_broadcasts WHERE instance_id = ANY (@instance_ids::text[])

-- name: DestroyDeadLetters
-- Deletes what a destroyed actor left behind, so that it cannot act any more (G26, G28).
DELETE FROM lockstep.lockstep_dead_letters WHERE instance_id = ANY (@instance_ids::text[])

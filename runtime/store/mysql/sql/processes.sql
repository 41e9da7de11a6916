-- name: ProcessRegister
-- Registers a process (G31).
INSERT INTO lockstep_processes (id, kind, host, pid, metadata, started_at, beat_at, state)
VALUES (@id, @kind, @host, @pid, @metadata, @started_at, @beat_at, @state)
ON DUPLICATE KEY UPDATE kind = VALUES(kind), host = VALUES(host), pid = VALUES(pid), metadata = VALUES(metadata),
	started_at = VALUES(started_at), beat_at = VALUES(beat_at), stopped_at = NULL, state = VALUES(state)

-- name: ProcessLock
-- Reads a process again and locks it (D12).
SELECT beat_at, state FROM lockstep_processes WHERE id = @id FOR UPDATE

-- name: ProcessBeat
-- Records that a process is alive, unless it was already declared dead (G31).
UPDATE lockstep_processes SET beat_at = @beat_at, state = @state WHERE id = @id AND state <> 'stopped'

-- name: ProcessStop
-- Marks a process as stopped, after everything that it owned was released (G31).
UPDATE lockstep_processes SET state = 'stopped', stopped_at = @stopped_at WHERE id = @id AND state <> 'stopped'

-- name: ProcessList
-- Lists the processes, newest first (G31).
SELECT id, kind, host, pid, metadata, started_at, beat_at, state, stopped_at
FROM lockstep_processes ORDER BY started_at DESC, id

-- name: ProcessOld
-- Returns the other processes that may be dead (G31) or watching (O1), and those that stopped long ago.
SELECT id, state = 'stopped', beat_at <= TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(6)) + @stale,
	watched_until > TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(6)) + @offset
FROM lockstep_processes
WHERE state <> 'stopped' AND id <> @id
	OR state = 'stopped' AND stopped_at <= TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(6)) + @retain
ORDER BY id

-- name: ProcessForget
-- Deletes processes that stopped long ago (G31).
DELETE FROM lockstep_processes WHERE id = @id AND state = 'stopped'

-- name: Claims
-- Returns the leases of a process (G31).
SELECT i.id, i.token, i.generation FROM lockstep_instances i FORCE INDEX (lockstep_instances_owner) WHERE i.owner = @owner

-- name: OwnedInstances
-- Returns actors that a process owns, in batches (G31).
SELECT i.id FROM lockstep_instances i FORCE INDEX (lockstep_instances_owner) WHERE i.owner = @owner AND i.id > @id
	ORDER BY i.id LIMIT @limit

-- name: ExpiredClaims
-- Finds claims with an expired lease (G8, G31).
SELECT i.id FROM lockstep_instances i FORCE INDEX (lockstep_instances_owner)
WHERE i.owner IS NOT NULL AND i.lease_until <=
	TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(6)) + @offset
LIMIT @limit

-- name: OwnedEffects
-- Locks the effects that a process runs. It skips those that are ending at this moment (G24, G31).
SELECT e.id FROM lockstep_effects e FORCE INDEX (lockstep_effects_owner) WHERE e.owner = @owner AND e.state = 'pending'
FOR UPDATE SKIP LOCKED

-- name: EffectsFree
-- Releases the effects of a process. If it has shut down properly, they lose no attempt (G24, G31).
UPDATE lockstep_effects e FORCE INDEX (PRIMARY) SET e.owner = NULL, e.due_at = @due_at,
	e.attempts = GREATEST(e.attempts - @attempts, 0)
WHERE e.id IN (/*each*/@id/*end*/)

-- name: OwnedBroadcasts
-- Finds the broadcasts of a dead process. The table holds only what was not delivered yet, so it is short (G27, G31).
SELECT b.instance_id FROM lockstep_broadcasts b WHERE b.owner = @owner
FOR UPDATE SKIP LOCKED

-- name: BroadcastsFree
-- Makes broadcasts available to other processes at once (G27, G31).
UPDATE lockstep_broadcasts b FORCE INDEX (PRIMARY) SET b.owner = NULL, b.claimed_at = 0
	WHERE b.instance_id IN (/*each*/@instance_id/*end*/)

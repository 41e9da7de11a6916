-- name: ProcessRegister
-- Registers a process after it has locked its file (G31).
INSERT INTO lockstep_processes (id, kind, host, pid, metadata, locked, started_at, beat_at, state)
VALUES (@id, @kind, @host, @pid, @metadata, @locked, @started_at, @beat_at, @state)
ON CONFLICT (id) DO UPDATE SET kind = excluded.kind, host = excluded.host, pid = excluded.pid, metadata = excluded.metadata,
	locked = excluded.locked, started_at = excluded.started_at, beat_at = excluded.beat_at, stopped_at = NULL, state = excluded.state

-- name: ProcessBeat
-- Records that a process is alive, unless it was already declared dead (G31).
UPDATE lockstep_processes SET beat_at = @beat_at, state = @state WHERE id = @id AND state <> 'stopped'

-- name: ProcessStop
-- Marks a process as stopped, in the transaction that releases everything that it owned (G31).
UPDATE lockstep_processes SET state = 'stopped', stopped_at = @stopped_at WHERE id = @id AND state <> 'stopped'

-- name: ProcessList
-- Lists the processes, newest first (G31).
SELECT id, kind, host, pid, metadata, started_at, beat_at, state, stopped_at FROM lockstep_processes ORDER BY started_at DESC, id

-- name: ProcessSuspects
-- Returns processes that may be dead (G31) or watching (O1).
SELECT id, locked, beat_at, watched_until FROM lockstep_processes WHERE state <> 'stopped' AND id <> @id

-- name: ProcessRead
-- Reads a process again, after the write lock was taken (D12).
SELECT locked, beat_at FROM lockstep_processes WHERE id = @id AND state <> 'stopped'

-- name: ProcessPrune
-- Deletes processes that stopped long ago (G31).
DELETE FROM lockstep_processes WHERE state = 'stopped' AND stopped_at <= @now

-- name: ProcessOld
-- Reports whether there is something to do, before the write lock is taken.
SELECT 1 FROM lockstep_processes WHERE state = 'stopped' AND stopped_at <= @now LIMIT 1

-- name: Claims
-- Returns the leases of a process (G31).
SELECT id, token, generation FROM lockstep_instances WHERE owner = @owner

-- name: OwnedInstances
-- Returns actors that a process owns, in batches (G31).
SELECT id FROM lockstep_instances WHERE owner = @owner LIMIT @limit

-- name: OwnedEffects
-- Releases the effects of a dead process (G24, G31).
UPDATE lockstep_effects SET owner = NULL, due_at = @due_at WHERE owner = @owner AND state = 'pending'

-- name: OwnedEffectsUncounted
-- Releases the effects of a process that shuts down. They lose no attempt (G31).
UPDATE lockstep_effects SET owner = NULL, due_at = @due_at, attempts = max(attempts - 1, 0) WHERE owner = @owner AND state = 'pending'

-- name: OwnedBroadcasts
-- Makes the broadcasts of a dead process available to others at once (G27, G31).
UPDATE lockstep_broadcasts SET owner = NULL, claimed_at = 0 WHERE owner = @owner

-- name: ExpiredClaims
-- Finds claims with an expired lease (G8, G31).
SELECT id FROM lockstep_instances WHERE owner IS NOT NULL AND lease_until <= @now LIMIT @limit

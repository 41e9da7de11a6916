-- name: ProcessRegister(id, kind, host, pid, metadata, started_at, state, offset)
-- Registers a process, before it claims anything (G31).
INSERT INTO lockstep.lockstep_processes (id, kind, host, pid, metadata, started_at, beat_at, state)
VALUES (@id::text, @kind::text, @host::text, @pid::bigint, @metadata::text,
	coalesce(@started_at::bigint, (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint)), (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint), @state::text)
ON CONFLICT (id) DO UPDATE SET kind = excluded.kind, host = excluded.host, pid = excluded.pid, metadata = excluded.metadata,
	started_at = excluded.started_at, beat_at = excluded.beat_at, stopped_at = NULL, state = excluded.state

-- name: ProcessBeat(id, state, offset)
-- Records that a process is alive, unless it was already declared dead (G31).
UPDATE lockstep.lockstep_processes SET beat_at = (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint), state = @state::text
WHERE id = @id::text AND state <> 'stopped'

-- name: ProcessList
-- Lists the processes, newest first (G31).
SELECT id, kind, host, pid, metadata, started_at, beat_at, state, coalesce(stopped_at, 0)
FROM lockstep.lockstep_processes ORDER BY started_at DESC, id

-- name: ProcessSuspects(id, offset, age)
-- Returns of each other process whether its heartbeat is old (G31), and whether it is watching (O1).
SELECT id, beat_at <= (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint) - @age::bigint,
	watched_until > (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint)
FROM lockstep.lockstep_processes WHERE state <> 'stopped' AND id <> @id::text
ORDER BY id

-- name: ProcessLock
-- Reads a process again and locks it, so that its heartbeat waits (D12).
SELECT beat_at FROM lockstep.lockstep_processes WHERE id = @id::text AND state <> 'stopped' FOR UPDATE

-- name: ProcessStop(id, stopped_at)
-- Marks a process as stopped, after everything that it owned was released (G31).
UPDATE lockstep.lockstep_processes SET state = 'stopped', stopped_at = @stopped_at::bigint WHERE id = @id::text AND state <> 'stopped'

-- name: ProcessPrune
-- Deletes processes that stopped long ago, and their reports (G31).
WITH forgotten AS (
	DELETE FROM lockstep.lockstep_processes
	WHERE state = 'stopped' AND stopped_at <= (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint) - @age::bigint
	RETURNING id
), reports AS (
	DELETE FROM lockstep.lockstep_reports WHERE process = ANY (ARRAY(SELECT id FROM forgotten))
)
SELECT id FROM forgotten

-- name: Claims
-- Returns the leases of a process (G31).
SELECT id, token, generation FROM lockstep.lockstep_instances WHERE active AND owner = @owner::text

-- name: OwnedInstances
-- Locks actors that a process owns, in batches. It skips those that another transaction has locked (G31).
SELECT id FROM lockstep.lockstep_instances WHERE active AND owner = @owner::text LIMIT @limit::bigint FOR NO KEY UPDATE SKIP LOCKED

-- name: OwnedLeft
-- Counts the actors that a process still owns (G31).
SELECT count(*) FROM lockstep.lockstep_instances WHERE active AND owner = @owner::text

-- name: OwnedEffects(owner, due_at, attempts)
-- Releases the effects of a process. If it has shut down properly, they lose no attempt (G24, G31).
UPDATE lockstep.lockstep_effects SET owner = NULL, due_at = @due_at::bigint, attempts = greatest(attempts - @attempts::bigint, 0)
WHERE owner = @owner::text AND state <> 'failed'

-- name: OwnedBroadcasts
-- Makes the broadcasts of a dead process available to others at once (G27, G31).
UPDATE lockstep.lockstep_broadcasts SET owner = NULL, claimed_at = 0 WHERE owner = @owner::text

-- name: ExpiredClaims
-- Finds claims with an expired lease and skips those that another transaction has locked, such as a commit of their owner (G8, G31).
SELECT id FROM lockstep.lockstep_instances
WHERE active AND owner IS NOT NULL AND lease_until <= (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint)
LIMIT @limit::bigint
FOR NO KEY UPDATE SKIP LOCKED

-- name: MarkInactive
-- Takes instances that had no turn for a while out of the index of active ones, so that recovery does not read them again.
UPDATE lockstep.lockstep_instances SET active = false WHERE id = ANY (ARRAY(
	SELECT id FROM lockstep.lockstep_instances
	WHERE active AND owner IS NULL AND last_used_at <= (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint) - @age::bigint
	FOR NO KEY UPDATE SKIP LOCKED))

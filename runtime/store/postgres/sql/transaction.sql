-- name: SettingsDefault
-- Restores the connection's own settings for application code that runs in the store's transaction (G11).
-- NULL stands for the value of RESET. Reading that from pg_settings would take a millisecond.
SELECT set_config(name, NULL, true)
FROM unnest(ARRAY['plan_cache_mode', 'enable_seqscan', 'enable_bitmapscan', 'enable_hashjoin', 'enable_mergejoin', 'jit', 'lock_timeout']) name

-- name: Database
-- Returns the id of the database, to refuse transactions of other databases (G1).
SELECT database FROM lockstep.lockstep_schema_migrations WHERE version = 1

-- name: Notify
-- Sends a hint to other processes. It does not wait for the disk, because a lost hint only delays work until the next poll (G20).
SELECT set_config('synchronous_commit', 'off', true), pg_notify(@channel::text, @payload::text)

-- name: CommitLocally
-- Lets the transaction commit without waiting for a standby, so that operators can look at a database whose other commits hang (O18). A standby that has a later commit also has this one.
SELECT set_config('synchronous_commit', 'local', true)

-- name: Begin
-- Begins a transaction in which each statement sees what was committed before it, whatever the connection's default is (G7).
BEGIN ISOLATION LEVEL READ COMMITTED

-- name: Commit
-- Makes everything that the transaction wrote visible at once (G12).
COMMIT

-- name: Rollback
-- Undoes everything that the transaction wrote (G12).
ROLLBACK

-- name: Savepoint
-- Savepoints let one refused item of a flush be rolled back alone (G12).
SAVEPOINT lockstep_item

-- name: SavepointRelease
-- Keeps the writes of an item that was not refused (G12).
RELEASE SAVEPOINT lockstep_item

-- name: SavepointRollback
-- Savepoints let one refused item of a flush be rolled back alone (G12).
ROLLBACK TO SAVEPOINT lockstep_item

-- name: ActionSavepoint
-- Marks the transaction that a commit action gets (G12).
SAVEPOINT lockstep_action

-- name: ActionRelease
-- Fails if the commit action has ended its transaction, or ignored an error (G12).
RELEASE SAVEPOINT lockstep_action

-- name: Settings
-- Makes plans use the indexes whatever the statistics say. They are made once and not compiled, which would take longer than they run. All settings end with the transaction.
SELECT set_config('plan_cache_mode', 'force_generic_plan', true), set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
	set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true), set_config('jit', 'off', true), set_config('lock_timeout', @lock_timeout::text, true)

-- name: Now
-- Returns the database's time. It is read after the locks are held (G7).
SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint

-- name: SessionNumber
-- Returns the server's number of a session behind a pooler, to ask for the lock that it waits for (O18).
SELECT pg_backend_pid()

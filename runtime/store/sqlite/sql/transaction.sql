-- name: ActionSavepoint
-- This savepoint exists as long as the transaction does. It shows whether a commit action ended the transaction (G12).
SAVEPOINT lockstep_action

-- name: ActionRelease
-- This savepoint exists as long as the transaction does. It shows whether a commit action ended the transaction (G12).
RELEASE lockstep_action

-- name: Database
-- Returns the id of the database, to refuse transactions of other databases (G1).
SELECT database FROM lockstep_schema_migrations WHERE version = 1

-- name: BeginImmediate
-- Begins a transaction with the write lock. SQLite could refuse to upgrade a reading one.
BEGIN IMMEDIATE

-- name: Commit
-- Transactions make a flush visible as a whole.
COMMIT

-- name: Rollback
-- Undoes the whole transaction.
ROLLBACK

-- name: Savepoint
-- Savepoints let one refused item of a flush be rolled back alone.
SAVEPOINT item

-- name: RollbackTo
-- Savepoints let one refused item of a flush be rolled back alone.
ROLLBACK TO item

-- name: ReleaseSavepoint
-- Savepoints let one refused item of a flush be rolled back alone.
RELEASE item

-- name: DataVersion
-- Returns a number that changes if another connection has committed.
PRAGMA data_version

-- name: LockTx
-- Takes the write lock of the application's transaction before anything is read (G7).
DELETE FROM lockstep_tombstones WHERE instance_id = ''

-- name: LogLength
-- Returns the number of pages in the write-ahead log, in its second column. It copies none of them.
PRAGMA wal_checkpoint(NOOP)

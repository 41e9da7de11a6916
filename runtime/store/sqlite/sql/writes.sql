-- name: WriteRead
-- Returns what is stored under a key. The write lock makes a repeat wait for the first transaction (S1).
SELECT digest, result FROM lockstep_writes WHERE id = @id

-- name: WriteInsert
-- Stores a key in the transaction that changes the application's rows (S1).
INSERT INTO lockstep_writes (id, digest, expires_at, result) VALUES (@id, @digest, @expires_at, @result)

-- name: ActionUndo
-- Undoes one write of a group. It fails if SQLite has rolled back the whole transaction (S1).
ROLLBACK TO lockstep_action

-- name: ChecksDeferred
-- Reports whether a write has deferred all foreign keys until the commit (S1).
PRAGMA defer_foreign_keys

-- name: WritesForget
-- Deletes keys that have expired (S1).
DELETE FROM lockstep_writes WHERE id IN (SELECT id FROM lockstep_writes WHERE expires_at <= @now ORDER BY expires_at LIMIT @limit)

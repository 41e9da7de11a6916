-- name: WriteBegin
-- Begins a transaction. After START TRANSACTION, statements that follow a deadlock would commit by themselves (S1).
SET @lockstep_autocommit = @@SESSION.autocommit, SESSION autocommit = 0

-- name: WriteCommit
-- Commits, which changing autocommit from 0 to 1 does, and restores the application's setting (S1).
SET /* COMMIT */ SESSION autocommit = 0, SESSION autocommit = 1, SESSION autocommit = @lockstep_autocommit

-- name: EditBegin
-- Does the same as WriteBegin at the level SERIALIZABLE, at which reads lock their rows and see the newest ones (E7). It first commits a
-- transaction that the application has left open, which would keep its level. SET TRANSACTION would cost a round trip.
SET @lockstep_autocommit = @@SESSION.autocommit, @lockstep_edit_isolation = @@SESSION.transaction_isolation,
	SESSION autocommit = 1, SESSION transaction_isolation = 'SERIALIZABLE', SESSION autocommit = 0

-- name: EditCommit
-- Does the same as WriteCommit, and restores the application's level (E7).
SET /* COMMIT */ SESSION autocommit = 0, SESSION autocommit = 1,
	SESSION transaction_isolation = @lockstep_edit_isolation, SESSION autocommit = @lockstep_autocommit

-- name: WriteClaim
-- Stores a key without a result, and fails if it exists. It waits for a transaction that has stored the same key (S1).
INSERT INTO lockstep_writes (id, digest, expires_at)
VALUES (@id, @digest, TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(6)) + @keep)

-- name: WriteRead
-- Returns what is stored under a key (S1).
SELECT digest, result FROM lockstep_writes WHERE id = @id

-- name: WriteFinish
-- Adds the result to a key. It changes no row if the claim was rolled back (S1).
UPDATE lockstep_writes w FORCE INDEX (PRIMARY) SET w.result = @result WHERE w.id = @id AND w.result IS NULL

-- name: WritesExpired
-- Locks keys that have expired, and skips those that another transaction has locked (S1).
SELECT w.id FROM lockstep_writes w FORCE INDEX (lockstep_writes_expires)
WHERE w.expires_at <= TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(6)) + @offset ORDER BY w.expires_at LIMIT @limit
FOR UPDATE SKIP LOCKED

-- name: WritesDelete
-- Deletes keys that have expired (S1).
DELETE w FROM lockstep_writes w FORCE INDEX (PRIMARY) WHERE w.id IN (/*each*/@id/*end*/)

-- name: WriteBegin
-- Begins a transaction with the application's own isolation level (S1).
BEGIN

-- name: WriteClaim
-- Stores a key without a result, unless it exists. It waits for a transaction that has stored the same key (S1). It also does the work of RoleNote.
INSERT INTO lockstep.lockstep_writes (id, digest, expires_at)
VALUES (@id::text, @digest::text, (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @keep::bigint)
ON CONFLICT (id) DO NOTHING
RETURNING set_config('lockstep.store_role', current_setting('role'), true)

-- name: WriteRead
-- Returns what is stored under a key (S1).
SELECT digest, result FROM lockstep.lockstep_writes WHERE id = @id::text

-- name: WriteFinish
-- Adds the result to a key. If the claim was rolled back, the key is missing or has a result. Then it divides by zero, so that the COMMIT
-- behind it is skipped (S1). An UPDATE could keep a plan that reads the whole table, and would make unrelated serializable transactions conflict.
INSERT INTO lockstep.lockstep_writes AS w (id, digest, expires_at, result) VALUES (@id::text, '', 0, @result::text)
ON CONFLICT (id) DO UPDATE SET result = excluded.result WHERE 1 / (w.result IS NULL)::int = 1
RETURNING 1 / w.expires_at

-- name: WritesForget
-- Deletes keys that have expired (S1).
DELETE FROM lockstep.lockstep_writes WHERE ctid = ANY (ARRAY(
	SELECT w.ctid FROM lockstep.lockstep_writes w
	WHERE w.expires_at <= (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint)
	ORDER BY w.expires_at LIMIT @limit::bigint
	FOR UPDATE SKIP LOCKED))

-- name: Standby
-- Reports whether commits wait for a synchronous standby (G35).
SELECT current_setting('synchronous_standby_names') <> '' AND NOT pg_is_in_recovery()

-- name: Confirm
-- Stores a key that has expired, if commits wait for a standby. The commit of a transaction that has written nothing does not wait (G35).
INSERT INTO lockstep.lockstep_writes (id, digest, expires_at)
SELECT gen_random_uuid()::text, 'confirmation', 0 WHERE current_setting('synchronous_standby_names') <> ''

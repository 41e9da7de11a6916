-- name: EditBegin
-- Begins a transaction that fails if it writes a row which another one has changed since its first statement (E7).
BEGIN ISOLATION LEVEL REPEATABLE READ

-- name: EditLockPath
-- Lets an edit without a snapshot run while no other edit of its path does. Those with a snapshot do not wait for each other (E7).
SELECT CASE WHEN @has_snapshot::bool THEN pg_advisory_xact_lock_shared(@path::bigint) ELSE pg_advisory_xact_lock(@path::bigint) END

-- name: EditRunTriggers
-- Runs deferred triggers before the COMMIT, so that EditCheckLevel finds their locks (E7).
SET CONSTRAINTS ALL IMMEDIATE

-- name: EditCheckLevel(has_snapshot, has_unseen, path, row_lock, advisory_lock)
-- Fails, so that the COMMIT behind it is skipped, unless the transaction has either a snapshot or locks of the application (E7). Foreign keys
-- also lock rows, and the store takes advisory locks. So those two kinds count only if the text of a stored function asks for such a lock, or
-- if the store has not seen all statements. A level that the application has raised counts as a lock, because it is to be kept as well.
SELECT (CASE WHEN @has_snapshot::bool <> (
	current_setting('default_transaction_isolation') IN ('repeatable read', 'serializable') OR EXISTS (
		SELECT FROM pg_catalog.pg_locks l,
			LATERAL (SELECT (SELECT lower(c.relname) FROM pg_catalog.pg_class c
				WHERE c.oid = l.relation AND c.relkind IN ('r', 'p') AND c.relpersistence <> 't') AS name OFFSET 0) t
		WHERE l.pid = pg_backend_pid() AND l.locktype IN ('relation', 'advisory') AND l.mode NOT IN ('AccessShareLock', 'RowExclusiveLock')
			AND CASE
				WHEN l.locktype = 'advisory' AND (l.classid::bigint << 32 | l.objid::bigint) = @path::bigint THEN false
				WHEN l.locktype = 'relation' AND t.name IS NULL THEN false
				WHEN l.locktype = 'relation' AND l.mode <> 'RowShareLock' OR @has_unseen::bool THEN true
				ELSE EXISTS (
					SELECT FROM (SELECT lower(CASE p.prosrc WHEN '' THEN pg_get_function_sqlbody(p.oid) ELSE p.prosrc END) AS body
						FROM pg_catalog.pg_proc p WHERE p.oid >= 16384 /* not built in */ OFFSET 0) f
					WHERE CASE WHEN strpos(f.body, coalesce(t.name, 'advisory')) > 0
						THEN f.body ~ CASE l.locktype WHEN 'relation' THEN @row_lock::text ELSE @advisory_lock::text END END)
				END))
	THEN '1' ELSE 'harmless: the edit runs again at another isolation level' END)::int

-- name: EditBegin
-- Begins a transaction that fails if it writes a row which another one has changed since its first statement (E7).
BEGIN ISOLATION LEVEL REPEATABLE READ

-- name: EditLockRecord
-- Lets an edit without a snapshot run while no other edit of its record does. Those with a snapshot do not wait for each other (E7).
SELECT CASE WHEN @has_snapshot::bool THEN pg_advisory_xact_lock_shared(@record::bigint) ELSE pg_advisory_xact_lock(@record::bigint) END

-- name: EditRunTriggers
-- Runs deferred triggers before the COMMIT, so that EditCheckLevel finds their locks (E7).
SET CONSTRAINTS ALL IMMEDIATE

-- name: EditNoJIT
-- Keeps the server from compiling EditCheckLevel, whose estimated cost includes the parts that seldom run (E7).
SET LOCAL jit = off

-- name: EditCheckLevel(has_snapshot, record, locks_tables, written, calls, row_lock, advisory_lock, quoted_or_comment)
-- Fails, so that the COMMIT behind it is skipped, unless the transaction has either a snapshot or locks of the application (E7). A level that
-- the application has raised counts as a lock, because it is to be kept as well.
-- Foreign keys and the store also take locks. So each lock in "held" that the function's statements do not explain gives a pattern in
-- "suspected", and counts only if a text in "reached" matches that. Those are the views that the transaction has used, the triggers of the
-- tables that it has written, and the stored functions that it or one of these texts calls, without their comments. They are read only if there is a pattern.
WITH RECURSIVE held AS MATERIALIZED (
	SELECT l.relation, l.mode FROM pg_catalog.pg_locks l
	WHERE l.pid = pg_backend_pid()
		AND (l.locktype = 'relation' OR l.locktype = 'advisory' AND (l.classid::bigint << 32 | l.objid::bigint) <> @record::bigint)
), suspected AS (
	SELECT CASE
		WHEN h.relation IS NULL THEN @advisory_lock::text
		WHEN h.mode = 'RowShareLock' THEN @row_lock::text
		WHEN h.mode = 'RowExclusiveLock' THEN '\mupdate\s[^;]*\sset\s.*;.*\m(select|perform)\M'
		WHEN h.mode = 'ExclusiveLock' AND @locks_tables::bool THEN '\mlock\s'
		ELSE '' END AS pattern
	FROM held h
	WHERE h.mode <> 'AccessShareLock' AND (h.relation IS NULL OR (
		SELECT c.relkind IN ('r', 'p') AND c.relpersistence <> 't'
			AND (h.mode <> 'RowExclusiveLock' OR c.relname <> ALL (@written::text[]) AND NOT starts_with(c.relname, 'lockstep_'))
		FROM pg_catalog.pg_class c WHERE c.oid = h.relation))
), reached (body) AS (
	SELECT @calls::text COLLATE "C"
	UNION SELECT pg_get_viewdef(h.relation) FROM held h
	UNION SELECT (SELECT string_agg(t.tgfoid::regproc || '(', ' ') FROM pg_catalog.pg_trigger t
		WHERE t.tgrelid = h.relation AND NOT t.tgisinternal AND t.tgenabled <> 'D') FROM held h WHERE h.mode = 'RowExclusiveLock'
	UNION SELECT (SELECT string_agg(regexp_replace(coalesce(pg_get_function_sqlbody(p.oid), p.prosrc), @quoted_or_comment::text, '\1 ', 'g'), ' ')
		FROM pg_catalog.pg_proc p
		WHERE p.proname = ANY (ARRAY[m[1], lower(m[1])]::name[]) AND p.oid::bigint >= 16384 /* not built in */)
		FROM reached r, regexp_matches(r.body, '([^\s".,;()=<>|+*/:!-]+)"?\s*\(', 'g') m
)
SELECT (CASE WHEN @has_snapshot::bool <> (
	current_setting('default_transaction_isolation') IN ('repeatable read', 'serializable')
		OR EXISTS (SELECT FROM suspected s WHERE (SELECT true FROM reached r WHERE r.body ~* s.pattern LIMIT 1)))
	THEN '1' ELSE 'harmless: the edit runs again at another isolation level' END)::int

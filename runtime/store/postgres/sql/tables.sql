-- name: Counters
-- Returns the sums of counters, and the database's time under the empty name. A counter without rows has no sum (Q1).
-- The inner SELECT hides the number of names. With few of them, PostgreSQL would otherwise plan each call again.
SELECT name, (SELECT sum(n)::bigint FROM lockstep.lockstep_row_changes WHERE source = name) FROM unnest((SELECT @names::text[])) name
UNION ALL
SELECT '', (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint

-- name: AllCounters
-- Is like Counters, but also finds the counters of keys.
SELECT name, coalesce(
	CASE WHEN strpos(name, '/#') > 0 THEN (SELECT sum(n)::bigint FROM lockstep.lockstep_key_changes WHERE source = name) END,
	(SELECT sum(n)::bigint FROM lockstep.lockstep_row_changes WHERE source = name))
FROM unnest((SELECT @names::text[])) name
UNION ALL
SELECT '', (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint

-- name: KeyRows
-- Returns the rows of counters of keys, with their lists (Q20).
SELECT source, session, n, recent FROM lockstep.lockstep_key_changes WHERE source = ANY (@source::text[])

-- name: KeyCounterAdd
-- Counts a change of one key, and moves the key to the end of the row's list (Q20).
INSERT INTO lockstep.lockstep_key_changes AS c VALUES (@source::text, pg_backend_pid(), 1 + (random() * 1048575)::int, @entry::text)
ON CONFLICT (source, session) DO UPDATE SET n = c.n + excluded.n,
	recent = right(overlay(c.recent PLACING '' FROM strpos(c.recent || excluded.recent, left(excluded.recent, 8)) FOR 16) || excluded.recent, 256)

-- name: CounterAdd
-- Counts a change. The step is random, so that a restored backup does not reach an earlier sum with other rows (Q2, Q7).
INSERT INTO lockstep.lockstep_row_changes AS c (source, session, n) VALUES (@source::text, pg_backend_pid(), 1 + (random() * 1048575)::int)
ON CONFLICT (source, session) DO UPDATE SET n = c.n + excluded.n

-- name: CountersMerge
-- Moves the counts of ended sessions to session 0 (Q16).
WITH ended AS (
	DELETE FROM lockstep.lockstep_row_changes WHERE ctid = ANY (ARRAY(
		SELECT ctid FROM lockstep.lockstep_row_changes
		WHERE source > '' AND session <> 0 AND session <> ALL (ARRAY(SELECT pid FROM pg_stat_get_activity(NULL)))
		FOR UPDATE SKIP LOCKED))
	RETURNING source, n)
INSERT INTO lockstep.lockstep_row_changes AS c (source, session, n) SELECT source, 0, sum(n) FROM ended GROUP BY source ORDER BY source
ON CONFLICT (source, session) DO UPDATE SET n = c.n + excluded.n

-- name: KeyCountersMerge
-- Is like CountersMerge, for the counters of keys. The row of session 0 lists no keys (Q16, Q20).
WITH ended AS (
	DELETE FROM lockstep.lockstep_key_changes WHERE ctid = ANY (ARRAY(
		SELECT ctid FROM lockstep.lockstep_key_changes
		WHERE source > '' AND session <> 0 AND session <> ALL (ARRAY(SELECT pid FROM pg_stat_get_activity(NULL)))
		FOR UPDATE SKIP LOCKED))
	RETURNING source, n)
INSERT INTO lockstep.lockstep_key_changes AS c (source, session, n) SELECT source, 0, sum(n) FROM ended GROUP BY source ORDER BY source
ON CONFLICT (source, session) DO UPDATE SET n = c.n + excluded.n

-- name: BeginSnapshot
-- Begins a transaction whose snapshot is taken by its first read (Q2).
BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY

-- name: Counters
-- Returns the sums of counters, and the database's time under the empty name. A counter without rows has no sum (Q1).
SELECT name, (SELECT sum(n)::bigint FROM lockstep.lockstep_row_changes WHERE source = name) FROM unnest(@names::text[]) name
UNION ALL
SELECT '', (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint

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

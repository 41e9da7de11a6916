-- name: Counters
-- Returns the sums of counters, and the server's time under the empty name (Q1).
SELECT source, CAST(SUM(n) AS SIGNED) FROM lockstep_row_changes FORCE INDEX (PRIMARY) WHERE source IN (/*each*/@source/*end*/) GROUP BY source
UNION ALL
SELECT '', TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(6))

-- name: AllCounters
-- Is like Counters, but also finds the counters of keys.
SELECT source, CAST(SUM(n) AS SIGNED) FROM lockstep_row_changes FORCE INDEX (PRIMARY) WHERE source IN (/*each*/@source/*end*/) GROUP BY source
UNION ALL
SELECT source, CAST(SUM(n) AS SIGNED) FROM lockstep_key_changes FORCE INDEX (PRIMARY) WHERE source IN (/*each*/@source/*end*/) GROUP BY source
UNION ALL
SELECT '', TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(6))

-- name: KeyRows
-- Returns the rows of counters of keys, with their lists (Q20).
SELECT source, session, n, recent FROM lockstep_key_changes FORCE INDEX (PRIMARY) WHERE source IN (/*each*/@source/*end*/)

-- name: KeyCounterAdd
-- Counts a change of one key, and moves the key to the end of the row's list (Q20).
INSERT INTO lockstep_key_changes (source, session, n, recent) VALUES (@source, CONNECTION_ID(), 1 + FLOOR(RAND() * 1048576), @entry)
ON DUPLICATE KEY UPDATE n = n + VALUES(n),
	recent = RIGHT(CONCAT(INSERT(recent, INSTR(recent, LEFT(VALUES(recent), 8)), 16, ''), VALUES(recent)), 256)

-- name: CounterAdd
-- Counts a change. The step is random, so that a restored backup does not reach an earlier sum with other rows (Q2, Q7).
INSERT INTO lockstep_row_changes (source, session, n) VALUES (@source, CONNECTION_ID(), 1 + FLOOR(RAND() * 1048576))
ON DUPLICATE KEY UPDATE n = n + 1 + FLOOR(RAND() * 1048576)

-- name: CountersAfter
-- Returns the next batch of the sessions' counter rows, without locking them (Q16).
SELECT source, session, n FROM lockstep_row_changes FORCE INDEX (PRIMARY)
WHERE (source > @source OR source = @source AND session > @session) AND session <> 0 ORDER BY source, session LIMIT @limit

-- name: CounterDelete
-- Deletes a row, unless it has changed since it was read. A statement for several rows could wait for the locks of their neighbors (Q16).
DELETE FROM lockstep_row_changes WHERE source = @source AND session = @session AND n = @n

-- name: CounterMerge
-- Adds the counts of deleted rows to session 0 (Q16).
INSERT INTO lockstep_row_changes (source, session, n) VALUES (@source, 0, @n) ON DUPLICATE KEY UPDATE n = n + @n

-- name: KeyCountersAfter
-- Is like CountersAfter, for the counters of keys (Q16).
SELECT source, session, n FROM lockstep_key_changes FORCE INDEX (PRIMARY)
WHERE (source > @source OR source = @source AND session > @session) AND session <> 0 ORDER BY source, session LIMIT @limit

-- name: KeyCounterDelete
-- Is like CounterDelete, for the counters of keys (Q16).
DELETE FROM lockstep_key_changes WHERE source = @source AND session = @session AND n = @n

-- name: KeyCounterMerge
-- Is like CounterMerge, for the counters of keys. The row of session 0 lists no keys (Q16, Q20).
INSERT INTO lockstep_key_changes (source, session, n) VALUES (@source, 0, @n) ON DUPLICATE KEY UPDATE n = n + @n

-- name: IsolationSnapshot
-- Lets all statements of the next transaction read one snapshot (Q2).
SET TRANSACTION ISOLATION LEVEL REPEATABLE READ

-- name: BeginSnapshot
-- Begins a transaction that cannot write. Its first read takes the snapshot (Q2, Q10).
START TRANSACTION READ ONLY

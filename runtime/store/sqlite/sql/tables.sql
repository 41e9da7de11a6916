-- name: Counters
-- Returns the counters whose names are in a JSON array (Q1). With IN, SQLite would first build an index of the names.
SELECT source, n FROM json_each(@names) CROSS JOIN lockstep_row_changes ON source = value

-- name: AllCounters
-- Is like Counters, but also finds the counters of keys.
SELECT source, n FROM json_each(@names) CROSS JOIN lockstep_row_changes ON source = value
UNION ALL
SELECT source, n FROM json_each(@names) CROSS JOIN lockstep_key_changes ON source = value

-- name: KeyRows
-- Returns the counters of keys whose names are in a JSON array, with their lists (Q20). There is only one session.
SELECT source, 0, n, recent FROM lockstep_key_changes WHERE source IN (SELECT value FROM json_each(@source))

-- name: KeyCounterAdd
-- Counts a change of one key, and moves the key to the end of the row's list (Q20).
INSERT INTO lockstep_key_changes (source, n, recent) VALUES (@source, 1 + (random() & 1048575), @entry)
ON CONFLICT (source) DO UPDATE SET n = n + excluded.n,
	recent = substr(replace(recent, substr(recent, instr(recent || excluded.recent, substr(excluded.recent, 1, 8)), 16), '') || excluded.recent, -256)

-- name: CounterAdd
-- Counts a change. The step is random, so that a restored backup does not reach an earlier sum with other rows (Q2).
INSERT INTO lockstep_row_changes (source, n) VALUES (@source, 1 + (random() & 1048575)) ON CONFLICT (source) DO UPDATE SET n = n + excluded.n

-- name: BeginSnapshot
-- Begins a transaction whose snapshot is taken by its first read (Q2).
BEGIN DEFERRED

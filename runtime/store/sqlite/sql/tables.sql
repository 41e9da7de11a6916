-- name: Counters
-- Returns the counters whose names are in a JSON array (Q1).
SELECT source, n FROM lockstep_row_changes WHERE source IN (SELECT value FROM json_each(@names))

-- name: CounterAdd
-- Counts a change. The step is random, so that a restored backup does not reach an earlier sum with other rows (Q2).
INSERT INTO lockstep_row_changes (source, n) VALUES (@source, 1 + (random() & 1048575)) ON CONFLICT (source) DO UPDATE SET n = n + excluded.n

-- name: BeginSnapshot
-- Begins a transaction whose snapshot is taken by its first read (Q2).
BEGIN DEFERRED

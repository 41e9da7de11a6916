-- name: Watch
-- Makes the other processes report until a time (O1).
UPDATE lockstep.lockstep_processes
SET watched_until = (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint) + @duration::bigint, questions = @questions::text
WHERE id = @id::text

-- name: Watches
-- Returns the questions of the other processes that are watching (O1).
SELECT questions FROM lockstep.lockstep_processes
WHERE state <> 'stopped' AND id <> @id::text AND watched_until > (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint)

-- name: ReportWrite
-- Replaces the report of a process.
INSERT INTO lockstep.lockstep_reports (process, written_at, report)
VALUES (@process::text, (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint), @report::bytea)
ON CONFLICT (process) DO UPDATE SET written_at = excluded.written_at, report = excluded.report

-- name: Reports
-- Returns the recent reports. The table has at most one row for each process.
SELECT process, written_at, report FROM lockstep.lockstep_reports WHERE written_at > @after::bigint

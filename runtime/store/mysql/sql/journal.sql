-- name: JournalInsert
-- Records how a turn has changed the state of its actor (O11).
INSERT INTO lockstep_journal (instance_id, revision, expires_at, entry)
VALUES /*each*/(@instance_id, @revision, @expires_at, @entry)/*end*/

-- name: JournalTrim
-- Deletes the entries of an actor up to a revision (O11).
DELETE e FROM lockstep_journal e FORCE INDEX (PRIMARY) WHERE /*any*/(e.instance_id = @instance_id AND e.revision <= @revision)/*end*/

-- name: Journal
-- Returns a range of the entries of an actor, the newest first.
SELECT revision, expires_at, entry FROM lockstep_journal
WHERE instance_id = @instance_id AND revision >= @first AND revision <= @last ORDER BY revision DESC

-- name: JournalExpired
-- Locks entries that have expired, and skips those that another transaction has locked (O11).
SELECT e.instance_id, e.revision FROM lockstep_journal e FORCE INDEX (lockstep_journal_expires)
WHERE e.expires_at <= TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(6)) + @offset ORDER BY e.expires_at LIMIT @limit
FOR UPDATE SKIP LOCKED

-- name: JournalDelete
-- Deletes entries that have expired, or that newer ones include (O11, N4).
DELETE e FROM lockstep_journal e FORCE INDEX (PRIMARY) WHERE /*any*/(e.instance_id = @instance_id AND e.revision = @revision)/*end*/

-- name: DestroyJournal
-- Deletes the journal of a destroyed actor (O11).
DELETE j FROM (/*rows*/SELECT CAST(@instance_id AS BINARY) AS k/*end*/) v
	STRAIGHT_JOIN lockstep_journal j FORCE INDEX (PRIMARY) ON j.instance_id = v.k

-- name: JournalInsert
-- Records how a turn has changed the state of its actor (O11).
INSERT INTO lockstep_journal (instance_id, revision, expires_at, entry)
VALUES (@instance_id, @revision, @expires_at, @entry)

-- name: JournalTrim
-- Deletes the entries of an actor up to a revision (O11).
DELETE FROM lockstep_journal WHERE instance_id = @instance_id AND revision <= @revision

-- name: JournalReplaced
-- Deletes an entry that a newer one includes (N4).
DELETE FROM lockstep_journal WHERE instance_id = @instance_id AND revision = @revision

-- name: Journal
-- Returns a range of the entries of an actor, the newest first.
SELECT revision, expires_at, entry FROM lockstep_journal
WHERE instance_id = @instance_id AND revision >= @first AND revision <= @last ORDER BY revision DESC

-- name: JournalForget
-- Deletes entries that have expired (O11).
DELETE FROM lockstep_journal WHERE (instance_id, revision) IN (
	SELECT instance_id, revision FROM lockstep_journal WHERE expires_at <= @now ORDER BY expires_at LIMIT @limit)

-- name: DestroyJournal
-- Deletes the journal of a destroyed actor (O11).
DELETE FROM lockstep_journal WHERE instance_id IN (SELECT value FROM json_each(@instance_ids))

-- name: JournalInsert
-- Records how a turn has changed the state of its actor (O11).
INSERT INTO lockstep.lockstep_journal (instance_id, revision, expires_at, entry)
SELECT * FROM unnest(@instance_id::text[], @revision::bigint[], @expires_at::bigint[], @entry::text[])
WHERE current_setting('lockstep.changed', true) IS DISTINCT FROM 'yes'

-- name: JournalTrim
-- Deletes the entries of an actor up to a revision (O11).
DELETE FROM lockstep.lockstep_journal WHERE ctid = ANY (ARRAY(
	SELECT j.ctid FROM unnest(@instance_id::text[], @revision::bigint[]) AS v (instance_id, revision) CROSS JOIN LATERAL (
		SELECT o.ctid FROM lockstep.lockstep_journal o WHERE o.instance_id = v.instance_id AND o.revision <= v.revision OFFSET 0) j))
	AND current_setting('lockstep.changed', true) IS DISTINCT FROM 'yes'

-- name: JournalReplaced
-- Deletes entries that newer ones include (N4).
DELETE FROM lockstep.lockstep_journal WHERE ctid = ANY (ARRAY(
	SELECT j.ctid FROM unnest(@instance_id::text[], @revision::bigint[]) AS v (instance_id, revision) CROSS JOIN LATERAL (
		SELECT o.ctid FROM lockstep.lockstep_journal o WHERE o.instance_id = v.instance_id AND o.revision = v.revision OFFSET 0) j))
	AND current_setting('lockstep.changed', true) IS DISTINCT FROM 'yes'

-- name: Journal
-- Returns a range of the entries of an actor, the newest first.
SELECT revision, expires_at, entry FROM lockstep.lockstep_journal
WHERE instance_id = @instance_id::text AND revision >= @first::bigint AND revision <= @last::bigint ORDER BY revision DESC

-- name: JournalForget
-- Deletes entries that have expired (O11).
DELETE FROM lockstep.lockstep_journal WHERE ctid = ANY (ARRAY(
	SELECT j.ctid FROM lockstep.lockstep_journal j
	WHERE j.expires_at <= (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint)
	ORDER BY j.expires_at LIMIT @limit::bigint
	FOR UPDATE SKIP LOCKED))

-- name: DestroyJournal
-- Deletes the journal of a destroyed actor (O11).
DELETE FROM lockstep.lockstep_journal WHERE instance_id = ANY (@instance_ids::text[])

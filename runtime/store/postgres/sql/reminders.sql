-- name: Reminders
-- Lists reminders with their actors, the next one first (G25).
SELECT r.actor_type, (SELECT i.actor_id FROM lockstep.lockstep_instances i WHERE i.id = r.instance_id), r.operation, r.key, r.next_at, r.due_at,
	r.interval, r.calendar, r.catch_up, r.instance_id
FROM lockstep.lockstep_reminders r
WHERE r.next_at <= @next_by::bigint AND r.due_at <= @due_by::bigint
	AND (r.due_at, r.instance_id || ' ' || r.operation || ' ' || r.key)
		> (@due_at::bigint, @instance_id::text || ' ' || @operation::text || ' ' || @key::text)
ORDER BY r.due_at, r.instance_id || ' ' || r.operation || ' ' || r.key LIMIT @limit::bigint

-- name: RemindersOfType
-- Lists the reminders of an actor type, the next one first (G25).
SELECT r.actor_type, (SELECT i.actor_id FROM lockstep.lockstep_instances i WHERE i.id = r.instance_id), r.operation, r.key, r.next_at, r.due_at,
	r.interval, r.calendar, r.catch_up, r.instance_id
FROM lockstep.lockstep_reminders r
WHERE r.actor_type <> '' AND r.actor_type = @actor_type::text AND r.next_at <= @next_by::bigint AND r.due_at <= @due_by::bigint
	AND (r.due_at, r.instance_id || ' ' || r.operation || ' ' || r.key)
		> (@due_at::bigint, @instance_id::text || ' ' || @operation::text || ' ' || @key::text)
ORDER BY r.due_at, r.instance_id || ' ' || r.operation || ' ' || r.key LIMIT @limit::bigint

-- name: RemindersDue
-- Locks due reminders, the longest overdue first. Those that another process fires are skipped (G25).
SELECT r.instance_id, r.operation, r.key, r.arguments, r.interval, r.calendar, r.catch_up, r.next_at, r.due_at, r.tries
FROM lockstep.lockstep_reminders r
WHERE r.due_at <= (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint)
	AND r.actor_type <> ALL (@left_out::text[])
ORDER BY r.due_at LIMIT @limit::bigint
FOR UPDATE SKIP LOCKED

-- name: ReminderAdvance
-- Moves reminders to their next occurrences, in the transaction that stores the messages of these, or delays them (G25).
UPDATE lockstep.lockstep_reminders r SET next_at = v.next_at, due_at = v.due_at, tries = v.tries
FROM unnest(@instance_id::text[], @operation::text[], @key::text[], @next_at::bigint[], @due_at::bigint[], @tries::bigint[])
		AS v (instance_id, operation, key, next_at, due_at, tries)
	CROSS JOIN LATERAL (SELECT o.ctid FROM lockstep.lockstep_reminders o WHERE o.instance_id = v.instance_id AND o.operation = v.operation AND o.key = v.key OFFSET 0) x
WHERE r.ctid = x.ctid

-- name: RemindersOf
-- Returns the reminders of an actor (G25).
SELECT operation, key, next_at, interval, calendar, catch_up
FROM lockstep.lockstep_reminders WHERE instance_id = @instance_id::text ORDER BY operation, key

-- name: ReminderSet
-- Sets reminders, or moves those with the same operation and key (G25).
INSERT INTO lockstep.lockstep_reminders (instance_id, operation, key, arguments, interval, calendar, catch_up, next_at, due_at, actor_type)
SELECT v.instance_id, v.operation, v.key, v.arguments, v.every, v.calendar, v.catch_up, v.next_at, v.next_at, v.actor_type
FROM unnest(@instance_id::text[], @operation::text[], @key::text[], @arguments::text[], @every::bigint[], @calendar::text[], @catch_up::text[],
		@next_at::bigint[], @actor_type::text[])
	AS v (instance_id, operation, key, arguments, every, calendar, catch_up, next_at, actor_type)
WHERE current_setting('lockstep.changed', true) IS DISTINCT FROM 'yes'
ON CONFLICT (instance_id, operation, key) DO UPDATE SET
	arguments = excluded.arguments, interval = excluded.interval, calendar = excluded.calendar, catch_up = excluded.catch_up,
	next_at = excluded.next_at, due_at = excluded.due_at, tries = 0

-- name: ReminderCancel
-- Cancels reminders, or deletes those without an interval after they fired (G25). It deletes them by id and not by ctid, because another
-- transaction may have moved the row.
DELETE FROM lockstep.lockstep_reminders r
WHERE r.id = ANY (ARRAY(
	SELECT x.id FROM unnest(@instance_id::text[], @operation::text[], @key::text[]) AS v (instance_id, operation, key)
		CROSS JOIN LATERAL (SELECT o.id FROM lockstep.lockstep_reminders o WHERE o.instance_id = v.instance_id AND o.operation = v.operation AND o.key = v.key OFFSET 0) x))
	AND current_setting('lockstep.changed', true) IS DISTINCT FROM 'yes'

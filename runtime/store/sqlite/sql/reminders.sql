-- name: ReminderSet
-- Sets a reminder, or moves the one with the same operation and key (G25).
INSERT INTO lockstep_reminders (instance_id, operation, key, arguments, interval, calendar, catch_up, next_at, due_at, actor_type)
VALUES (@instance_id, @operation, @key, @arguments, @interval, @calendar, @catch_up, @next_at, @due_at, @actor_type)
ON CONFLICT (instance_id, operation, key) DO UPDATE SET
	arguments = excluded.arguments, interval = excluded.interval, calendar = excluded.calendar, catch_up = excluded.catch_up,
	next_at = excluded.next_at, due_at = excluded.due_at, tries = 0

-- name: ReminderCancel
-- Cancels a reminder (G25).
DELETE FROM lockstep_reminders WHERE instance_id = @instance_id AND operation = @operation AND key = @key

-- name: Reminders
-- Lists reminders with their actors, the next one first (G25).
SELECT r.actor_type, (SELECT i.actor_id FROM lockstep_instances i WHERE i.id = r.instance_id), r.operation, r.key, r.next_at, r.due_at,
	r.interval, r.calendar, r.catch_up, r.instance_id
FROM lockstep_reminders r INDEXED BY lockstep_reminders_due
WHERE r.next_at <= @next_by AND r.due_at <= @due_by
	AND (r.due_at, r.instance_id, r.operation, r.key) > (@due_at, @instance_id, @operation, @key)
ORDER BY r.due_at, r.instance_id, r.operation, r.key LIMIT @limit

-- name: RemindersOfType
-- Lists the reminders of an actor type, the next one first (G25).
SELECT r.actor_type, (SELECT i.actor_id FROM lockstep_instances i WHERE i.id = r.instance_id), r.operation, r.key, r.next_at, r.due_at,
	r.interval, r.calendar, r.catch_up, r.instance_id
FROM lockstep_reminders r INDEXED BY lockstep_reminders_type
WHERE r.actor_type = @actor_type AND r.next_at <= @next_by AND r.due_at <= @due_by
	AND (r.due_at, r.instance_id, r.operation, r.key) > (@due_at, @instance_id, @operation, @key)
ORDER BY r.due_at, r.instance_id, r.operation, r.key LIMIT @limit

-- name: RemindersWaiting
-- Reports whether there is something to do, before the write lock is taken.
SELECT 1 FROM lockstep_reminders WHERE due_at <= @now LIMIT 1

-- name: RemindersOf
-- Returns the reminders of an actor (G25).
SELECT operation, key, next_at, interval, calendar, catch_up FROM lockstep_reminders WHERE instance_id = @instance_id ORDER BY operation, key

-- name: RemindersDue
-- Returns due reminders, the longest overdue first (G25).
SELECT instance_id, operation, key, arguments, interval, calendar, catch_up, next_at, due_at, tries
FROM lockstep_reminders WHERE due_at <= @now AND actor_type NOT IN (SELECT value FROM json_each(@left_out)) ORDER BY due_at LIMIT @limit

-- name: ReminderAdvance
-- Moves a reminder to its next occurrence, in the transaction that stores the message of this one, or delays it (G25).
UPDATE lockstep_reminders SET next_at = @next_at, due_at = @due_at, tries = @tries WHERE instance_id = @instance_id AND operation = @operation AND key = @key

-- name: Reminders
-- Lists reminders with their actors, the next one first (G25).
SELECT r.actor_type, (SELECT i.actor_id FROM lockstep_instances i WHERE i.id = r.instance_id), r.operation, r.reminder_key, r.next_at, r.due_at,
	r.period, r.calendar, r.catch_up, r.instance_id
FROM lockstep_reminders r FORCE INDEX (lockstep_reminders_due)
WHERE r.next_at <= @next_by AND r.due_at <= @due_by AND (r.due_at > @due_at OR r.due_at = @due_at AND r.instance_id >= @instance_id)
	AND (r.due_at, r.instance_id, r.operation, r.reminder_key) > (@due_at, @instance_id, @operation, @key)
ORDER BY r.due_at, r.instance_id, r.operation, r.reminder_key LIMIT @limit

-- name: RemindersOfType
-- Lists the reminders of an actor type, the next one first (G25).
SELECT r.actor_type, (SELECT i.actor_id FROM lockstep_instances i WHERE i.id = r.instance_id), r.operation, r.reminder_key, r.next_at, r.due_at,
	r.period, r.calendar, r.catch_up, r.instance_id
FROM lockstep_reminders r FORCE INDEX (lockstep_reminders_type)
WHERE r.actor_type = @actor_type AND r.next_at <= @next_by AND r.due_at <= @due_by AND (r.due_at > @due_at OR r.due_at = @due_at AND r.instance_id >= @instance_id)
	AND (r.due_at, r.instance_id, r.operation, r.reminder_key) > (@due_at, @instance_id, @operation, @key)
ORDER BY r.due_at, r.instance_id, r.operation, r.reminder_key LIMIT @limit

-- name: RemindersDue
-- Returns due reminders, the longest overdue first (G25). An empty list of types is passed as '', which is also the type that the upgrade
-- from format 1 gives to a reminder without an actor.
SELECT r.instance_id, r.operation, r.reminder_key FROM lockstep_reminders r FORCE INDEX (lockstep_reminders_due)
WHERE r.due_at <= TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(6)) + @offset
	AND (r.actor_type = '' OR r.actor_type NOT IN (/*each*/@left_out/*end*/))
ORDER BY r.due_at LIMIT @limit

-- name: RemindersLock
-- Locks reminders that still exist, after their actors were locked. It skips those that another transaction is changing (G25).
SELECT r.instance_id, r.operation, r.reminder_key, r.arguments, r.period, r.calendar, r.catch_up, r.next_at, r.due_at, r.tries
FROM lockstep_reminders r FORCE INDEX (PRIMARY)
WHERE /*any*/(r.instance_id = @instance_id AND r.operation = @operation AND r.reminder_key = @reminder_key)/*end*/
FOR UPDATE SKIP LOCKED

-- name: RemindersAdvance
-- Moves reminders to their next occurrences, in the transaction that stores the messages of these, or delays them (G25).
UPDATE (/*rows*/SELECT @next_at AS next_at, @due_at AS due_at, @tries AS tries, CAST(@instance_id AS BINARY) AS k,
		CAST(@operation AS BINARY) AS o, CAST(@reminder_key AS BINARY) AS n/*end*/) v
	STRAIGHT_JOIN lockstep_reminders r FORCE INDEX (PRIMARY) ON r.instance_id = v.k AND r.operation = v.o AND r.reminder_key = v.n
SET r.next_at = v.next_at, r.due_at = v.due_at, r.tries = v.tries

-- name: RemindersOf
-- Returns the reminders of an actor (G25).
SELECT r.operation, r.reminder_key, r.next_at, r.period, r.calendar, r.catch_up FROM lockstep_reminders r
WHERE r.instance_id = @instance_id ORDER BY r.operation, r.reminder_key

-- name: RemindersSet
-- Sets reminders, or moves those with the same operation and key (G25).
INSERT INTO lockstep_reminders (instance_id, operation, reminder_key, arguments, period, calendar, catch_up, next_at, due_at, actor_type)
VALUES /*each*/(@instance_id, @operation, @reminder_key, @arguments, @period, @calendar, @catch_up, @next_at, @due_at, @actor_type)/*end*/
ON DUPLICATE KEY UPDATE
	arguments = VALUES(arguments), period = VALUES(period), calendar = VALUES(calendar), catch_up = VALUES(catch_up),
	next_at = VALUES(next_at), due_at = VALUES(due_at), tries = 0

-- name: RemindersCancel
-- Cancels reminders (G25).
DELETE r FROM (/*rows*/SELECT CAST(@instance_id AS BINARY) AS k, CAST(@operation AS BINARY) AS o, CAST(@reminder_key AS BINARY) AS n/*end*/) v
	STRAIGHT_JOIN lockstep_reminders r ON r.instance_id = v.k AND r.operation = v.o AND r.reminder_key = v.n

-- name: JobTypeAfter
-- Returns the next actor type that begins with "job:" (J9).
SELECT i.actor_type FROM lockstep_instances i FORCE INDEX (lockstep_instances_actor)
WHERE i.actor_type > @actor_type AND i.actor_type < @beyond ORDER BY i.actor_type LIMIT 1

-- name: JobsOfType
-- Returns the first actors of a type, each with all that can be a job: its effects, its first message and its reminder (J9).
SELECT e.id, e.due_at, e.finished_at, e.owner, i.id,
	(SELECT r.due_at FROM lockstep_ready r WHERE r.instance_id = i.id),
	(SELECT r.due_at FROM lockstep_reminders r WHERE r.instance_id = i.id LIMIT 1)
FROM lockstep_instances i FORCE INDEX (lockstep_instances_actor)
	LEFT JOIN lockstep_effects e FORCE INDEX (lockstep_effects_instance) ON e.instance_id = i.id
WHERE i.actor_type = @actor_type ORDER BY i.actor_id LIMIT @limit

-- name: JobsClaimed
-- Returns the claimed effects of all names, which are few (J9).
SELECT e.id, e.due_at, e.finished_at, e.owner, e.name FROM lockstep_effects e FORCE INDEX (lockstep_effects_owner)
WHERE e.owner > '' ORDER BY e.owner LIMIT @limit

-- name: JobsPending
-- Lists the effects of a name that are not claimed, by their due time. It reads past those of other names (J9).
SELECT e.id, e.due_at, e.finished_at, e.owner FROM lockstep_effects e FORCE INDEX (lockstep_effects_due)
WHERE e.state = 'pending' AND e.owner IS NULL AND e.name = @name
	AND e.due_at >= @after AND e.due_at <= @until AND (e.due_at > @after OR e.id > @after_id)
ORDER BY e.due_at, e.id LIMIT @limit

-- name: JobsGivenUp
-- Lists the effects of a name in the order in which they were given up (J9).
SELECT e.id, 0, e.finished_at, '' FROM lockstep_effects e FORCE INDEX (lockstep_effects_finished)
WHERE e.state = 'failed' AND e.name = @name AND e.finished_at >= @after AND (e.finished_at > @after OR e.id > @after_id)
ORDER BY e.finished_at, e.id LIMIT @limit

-- name: JobMessagesCount
-- Counts the first messages that are due in a period, by actor type (J9).
SELECT g.actor_type, COUNT(*), MIN(g.due_at)
FROM (SELECT r.actor_type, r.due_at FROM lockstep_ready r FORCE INDEX (lockstep_ready_pick)
	WHERE r.priority IN (-1, 0, 1) AND r.due_at >= @after AND r.due_at <= @until LIMIT @limit) g
GROUP BY g.actor_type

-- name: JobRemindersCount
-- Counts the first reminders of an actor type that are due in a period (J9).
SELECT MIN(g.actor_type), COUNT(*), MIN(g.due_at)
FROM (SELECT r.actor_type, r.due_at FROM lockstep_reminders r FORCE INDEX (lockstep_reminders_type)
	WHERE r.actor_type = @actor_type AND r.due_at >= @after AND r.due_at <= @until
	ORDER BY r.due_at LIMIT @limit) g

-- name: JobEffectsCount
-- Counts the first effects that are due in a period and not claimed, by name (J9).
SELECT g.name, COUNT(*), MIN(g.due_at)
FROM (SELECT e.name, e.due_at FROM lockstep_effects e FORCE INDEX (lockstep_effects_due)
	WHERE e.state = 'pending' AND e.owner IS NULL AND e.due_at >= @after AND e.due_at <= @until ORDER BY e.due_at LIMIT @limit) g
GROUP BY g.name

-- name: JobEffects
-- Returns effects with their actors (J9).
SELECT e.id, e.due_at, e.finished_at, e.owner, i.id, i.actor_type, i.actor_id, e.message_id, e.arguments,
	e.attempts - e.tried_before, e.max_attempts, e.error_kind, e.error_text
FROM lockstep_effects e FORCE INDEX (PRIMARY)
	LEFT JOIN lockstep_instances i FORCE INDEX (PRIMARY) ON i.id = e.instance_id
WHERE e.id IN (/*each*/@ids/*end*/)

-- name: JobActors
-- Returns actors with their first message and their reminder (J9).
SELECT i.id, i.actor_type, i.actor_id, i.paused_at, m.id, m.operation, m.arguments, m.available_at,
	(SELECT y.due_at FROM lockstep_ready y WHERE y.instance_id = i.id), r.operation, i.state, r.due_at
FROM lockstep_instances i FORCE INDEX (PRIMARY)
	LEFT JOIN lockstep_messages m FORCE INDEX (PRIMARY) ON m.id = i.head_id
	LEFT JOIN lockstep_reminders r FORCE INDEX (PRIMARY) ON r.instance_id = i.id
WHERE i.id IN (/*each*/@ids/*end*/)

-- name: JobEffectsHurry
-- Makes effects due that wait for another attempt. The due time of a claimed effect is its lease, which must stay (J9).
UPDATE lockstep_effects FORCE INDEX (PRIMARY) SET due_at = @now
WHERE owner IS NULL AND state <> 'failed' AND due_at > @now AND id IN (/*each*/@ids/*end*/)

-- name: JobEffectsDelete
-- Deletes the effects of cancelled jobs (J9).
DELETE e FROM (/*rows*/SELECT CAST(@ids AS BINARY) AS k/*end*/) v STRAIGHT_JOIN lockstep_effects e ON e.id = v.k

-- name: JobTypeAfter
-- Returns the next actor type that begins with "job:" (J9).
SELECT i.actor_type FROM lockstep.lockstep_instances i
WHERE i.actor_type > @actor_type::text AND i.actor_type < @beyond::text ORDER BY i.actor_type LIMIT 1

-- name: JobsOfType
-- Returns the first actors of a type, each with all that can be a job: its effects, its first message and its reminder (J9).
SELECT e.id, e.due_at, e.finished_at, e.owner, i.id,
	(SELECT r.due_at FROM lockstep.lockstep_ready r WHERE r.instance_id = i.id),
	(SELECT r.due_at FROM lockstep.lockstep_reminders r WHERE r.instance_id = i.id LIMIT 1)
FROM lockstep.lockstep_instances i
	LEFT JOIN LATERAL (SELECT * FROM lockstep.lockstep_effects o WHERE o.instance_id = i.id OFFSET 0) e ON true
WHERE i.actor_type = @actor_type::text ORDER BY i.actor_id LIMIT @limit::bigint

-- name: JobsClaimed
-- Returns the claimed effects of all names, which are few (J9).
SELECT e.id, e.due_at, e.finished_at, e.owner, e.name FROM lockstep.lockstep_effects e
WHERE e.owner IS NOT NULL ORDER BY e.owner LIMIT @limit::bigint

-- name: JobsPending
-- Lists the effects of a name that are not claimed, by their due time. It reads past those of other names (J9).
-- The index lacks the id. Without the inner limit, the planner may sort the whole backlog.
SELECT * FROM (SELECT e.id, e.due_at, e.finished_at, e.owner FROM lockstep.lockstep_effects e
	WHERE e.state = 'pending' AND e.due_at > 0 AND e.owner IS NULL AND e.name = @name::text
		AND e.due_at >= @after::bigint AND e.due_at <= @until::bigint AND (e.due_at > @after::bigint OR e.id > @after_id::text)
	ORDER BY e.due_at FETCH FIRST (@limit::bigint) ROWS WITH TIES) k
ORDER BY k.due_at, k.id LIMIT @limit::bigint

-- name: JobsGivenUp
-- Lists the effects of a name in the order in which they were given up (J9).
SELECT e.id, 0, e.finished_at, '' FROM lockstep.lockstep_effects e
WHERE e.state = 'failed' AND e.name = @name::text AND e.finished_at >= @after::bigint AND (e.finished_at > @after::bigint OR e.id > @after_id::text)
ORDER BY e.finished_at, e.id LIMIT @limit::bigint

-- name: JobMessagesCount
-- Counts the first messages that are due in a period, by actor type (J9).
SELECT g.actor_type, count(*), min(g.due_at)
FROM (SELECT r.actor_type, r.due_at FROM lockstep.lockstep_ready r
	WHERE r.priority IN (-1, 0, 1) AND r.due_at >= @after::bigint AND r.due_at <= @until::bigint LIMIT @limit::bigint) g
GROUP BY g.actor_type

-- name: JobRemindersCount
-- Counts the first reminders of an actor type that are due in a period (J9).
SELECT min(g.actor_type), count(*), min(g.due_at)
FROM (SELECT r.actor_type, r.due_at FROM lockstep.lockstep_reminders r
	WHERE r.actor_type <> '' AND r.actor_type = @actor_type::text AND r.due_at >= @after::bigint AND r.due_at <= @until::bigint
	ORDER BY r.due_at LIMIT @limit::bigint) g

-- name: JobEffectsCount
-- Counts the first effects that are due in a period and not claimed, by name (J9).
SELECT g.name, count(*), min(g.due_at)
FROM (SELECT e.name, e.due_at FROM lockstep.lockstep_effects e
	WHERE e.state = 'pending' AND e.due_at > 0 AND e.owner IS NULL AND e.due_at >= @after::bigint AND e.due_at <= @until::bigint ORDER BY e.due_at LIMIT @limit::bigint) g
GROUP BY g.name

-- name: JobEffects
-- Returns effects with their actors (J9).
SELECT e.id, e.due_at, e.finished_at, e.owner, i.id, i.actor_type, i.actor_id, e.message_id, e.arguments,
	e.attempts - e.tried_before, e.max_attempts, e.error_kind, e.error_text
FROM lockstep.lockstep_effects e
	LEFT JOIN LATERAL (SELECT * FROM lockstep.lockstep_instances o WHERE o.id = e.instance_id OFFSET 0) i ON true
WHERE e.id = ANY (@ids::text[])

-- name: JobActors
-- Returns actors with their first message and their reminder (J9).
SELECT i.id, i.actor_type, i.actor_id, i.paused_at, m.id, m.operation, m.arguments, m.available_at,
	(SELECT y.due_at FROM lockstep.lockstep_ready y WHERE y.instance_id = i.id), r.operation, i.state, r.due_at
FROM lockstep.lockstep_instances i
	LEFT JOIN LATERAL (SELECT * FROM lockstep.lockstep_messages o WHERE o.id = i.head_id OFFSET 0) m ON true
	LEFT JOIN LATERAL (SELECT * FROM lockstep.lockstep_reminders o WHERE o.instance_id = i.id OFFSET 0) r ON true
WHERE i.id = ANY (@ids::text[])

-- name: JobEffectsHurry
-- Makes effects due that wait for another attempt. The due time of a claimed effect is its lease, which must stay (J9).
UPDATE lockstep.lockstep_effects SET due_at = @now::bigint
WHERE owner IS NULL AND state <> 'failed' AND due_at > @now::bigint AND id = ANY (@ids::text[])

-- name: JobEffectsDelete
-- Deletes the effects of cancelled jobs (J9).
DELETE FROM lockstep.lockstep_effects WHERE id = ANY (@ids::text[])

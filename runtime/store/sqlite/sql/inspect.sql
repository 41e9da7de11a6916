-- name: ActorsByID
-- Lists the actors of a type from an id on.
SELECT i.id, i.actor_type, i.actor_id, NULL FROM lockstep_instances i
WHERE i.actor_type = @actor_type AND i.actor_id >= @from ORDER BY i.actor_id LIMIT @limit

-- name: ActorsWithDeadLetters
-- Lists the actors of a type that have dead letters which were not retried, from an id on.
SELECT (SELECT i.id FROM lockstep_instances i WHERE i.actor_type = d.actor_type AND i.actor_id = d.actor_id), d.actor_type, d.actor_id, NULL
FROM lockstep_dead_letters d
WHERE d.replacement = '' AND d.actor_type = @actor_type AND d.actor_id >= @from
GROUP BY d.actor_type, d.actor_id ORDER BY d.actor_type, d.actor_id LIMIT @limit

-- name: WorkingActors
-- Lists actors whose first message is claimed.
SELECT i.id, i.actor_type, i.actor_id, NULL FROM lockstep_instances i WHERE i.owner IS NOT NULL ORDER BY i.owner LIMIT @limit

-- name: PausedActors
-- Lists paused actors in the order in which they were paused.
SELECT i.id, i.actor_type, i.actor_id, p.paused_at FROM lockstep_paused p
	CROSS JOIN lockstep_instances i ON i.id = p.instance_id
ORDER BY p.paused_at LIMIT @limit

-- name: PausedInsert
-- Adds an actor to the list of the paused ones.
INSERT INTO lockstep_paused (instance_id, paused_at) VALUES (@instance_id, @paused_at) ON CONFLICT DO NOTHING

-- name: PausedDelete
-- Removes actors that were resumed or destroyed from the list of the paused ones.
DELETE FROM lockstep_paused WHERE instance_id IN (SELECT value FROM json_each(@instance_ids))

-- name: WaitingActors
-- Lists actors whose first message waits, by its due time. The outer conditions apply to a limited window of them.
SELECT i.id, i.actor_type, i.actor_id, k.due_at
FROM (SELECT r.instance_id, r.actor_type, r.due_at FROM lockstep_ready r
		WHERE r.priority = @priority AND r.due_at >= @after AND r.due_at <= @until
			AND (r.due_at > @after OR (r.actor_type, r.instance_id) > (@after_type, @after_id)) AND (@actor_type = '' OR r.actor_type = @actor_type)
		ORDER BY r.due_at, r.actor_type, r.instance_id LIMIT @window) k
	CROSS JOIN lockstep_instances i ON i.id = k.instance_id
WHERE instr(i.actor_id, @prefix) = 1 AND (NOT @blocked OR i.history_id <> '' AND (
	SELECT m.attempts > 0 AND (m.operation LIKE '$%' OR m.attempts >= m.max_attempts) FROM lockstep_messages m WHERE m.id = i.head_id))
ORDER BY k.due_at, k.actor_type, k.instance_id LIMIT @limit

-- name: WaitingByType
-- Counts actors whose first message is due, up to a limit for all types together.
SELECT k.actor_type, count(*)
FROM (SELECT r.actor_type FROM lockstep_ready r WHERE r.priority IN (-1, 0, 1) AND r.due_at <= @at LIMIT @limit) k
GROUP BY k.actor_type

-- name: ActorStatuses
-- Returns what some actors do now, with the first unfinished message of each.
SELECT i.id, i.actor_type, i.actor_id, i.created_at, i.last_used_at, i.paused_at, i.revision, i.next_sequence - i.head_sequence, i.owner,
	(SELECT p.host FROM lockstep_processes p WHERE p.id = i.owner),
	(SELECT r.status FROM lockstep_runs r WHERE r.instance_id = i.id),
	(SELECT TRUE FROM lockstep_dead_letters d WHERE d.replacement = '' AND d.actor_type = i.actor_type AND d.actor_id = i.actor_id LIMIT 1),
	(SELECT e.name FROM lockstep_effects e WHERE e.instance_id = i.id AND e.state <> 'failed' LIMIT 1),
	(SELECT r.operation FROM lockstep_reminders r WHERE r.instance_id = i.id ORDER BY r.next_at LIMIT 1),
	(SELECT min(r.next_at) FROM lockstep_reminders r WHERE r.instance_id = i.id),
	(SELECT r.due_at FROM lockstep_ready r WHERE r.instance_id = i.id AND i.paused_at IS NULL),
	m.id, m.operation, m.attempts, m.error_kind, m.max_attempts
FROM lockstep_instances i LEFT JOIN lockstep_messages m ON m.id = i.head_id
WHERE i.id IN (SELECT value FROM json_each(@ids))

-- name: Timeline
-- Lists messages of an actor backwards, from one of them or from the newest.
WITH RECURSIVE h (id, previous, n) AS (
	SELECT m.id, m.previous, 1 FROM lockstep_instances i CROSS JOIN lockstep_messages m ON m.id = iif(@from = '', i.tail, @from)
	WHERE i.id = @instance_id AND m.instance_id = i.id
	UNION ALL
	SELECT m.id, m.previous, h.n + 1 FROM h JOIN lockstep_messages m ON m.id = h.previous WHERE h.n < @limit)
SELECT m.id, m.sequence, m.operation, m.origin, m.status, m.attempts, m.enqueued_at, m.finished_at, m.error_kind, m.rejection
FROM h CROSS JOIN lockstep_messages m ON m.id = h.id

-- name: MessageError
-- Returns the text of the error with which an attempt at a message last failed.
SELECT error_text FROM lockstep_messages WHERE id = @id

-- name: ActorEffects
-- Lists the effects of an actor that are pending or were given up.
SELECT e.id, e.message_id, e.name, e.queue, e.attempts, e.owner IS NOT NULL, e.state = 'failed', e.due_at, e.error_kind
FROM lockstep_effects e WHERE e.instance_id = @instance_id LIMIT @limit

-- name: ActorSends
-- Lists the messages that an actor has sent and that are not yet in their mailboxes.
SELECT s.id, s.message_id, s.target_type, s.target_id, s.operation, s.tries
FROM lockstep_sends s WHERE s.instance_id = @instance_id LIMIT @limit

-- name: ActorsByID
-- Lists the actors of a type from an id on.
SELECT i.id, i.actor_type, i.actor_id, NULL FROM lockstep.lockstep_instances i
WHERE i.actor_type = @actor_type::text AND i.actor_id >= @from::text ORDER BY i.actor_id LIMIT @limit::bigint

-- name: ActorsWithDeadLetters
-- Lists the actors of a type that have dead letters which were not retried, from an id on.
SELECT DISTINCT ON (d.actor_id) d.instance_id, d.actor_type, d.actor_id, NULL FROM lockstep.lockstep_dead_letters d
WHERE d.replacement = '' AND d.actor_type = @actor_type::text AND d.actor_id >= @from::text ORDER BY d.actor_id LIMIT @limit::bigint

-- name: WorkingActors
-- Lists actors whose first message is claimed.
SELECT i.id, i.actor_type, i.actor_id, NULL FROM lockstep.lockstep_instances i WHERE i.active AND i.owner IS NOT NULL LIMIT @limit::bigint

-- name: PausedActors
-- Lists paused actors in the order in which they were paused.
SELECT i.id, i.actor_type, i.actor_id, p.paused_at FROM lockstep.lockstep_paused p
	CROSS JOIN LATERAL (SELECT * FROM lockstep.lockstep_instances o WHERE o.id = p.instance_id OFFSET 0) i
ORDER BY p.paused_at LIMIT @limit::bigint

-- name: PausedInsert
-- Adds an actor to the list of the paused ones.
INSERT INTO lockstep.lockstep_paused (instance_id, paused_at) VALUES (@instance_id::text, @paused_at::bigint) ON CONFLICT DO NOTHING

-- name: PausedDelete
-- Removes actors that were resumed or destroyed from the list of the paused ones.
DELETE FROM lockstep.lockstep_paused WHERE instance_id = ANY (@instance_ids::text[])

-- name: WaitingActors
-- Lists actors whose first message waits, by its due time. The outer conditions apply to a limited window of them.
SELECT i.id, i.actor_type, i.actor_id, k.due_at
FROM (SELECT r.instance_id, r.actor_type, r.due_at FROM lockstep.lockstep_ready r
		WHERE r.priority = @priority::bigint AND r.due_at >= @after::bigint AND r.due_at <= @until::bigint
			AND (r.due_at > @after::bigint OR (r.actor_type, r.instance_id) > (@after_type::text, @after_id::text)) AND (@actor_type::text = '' OR r.actor_type = @actor_type::text)
		ORDER BY r.due_at, r.actor_type, r.instance_id LIMIT @window::bigint) k
	CROSS JOIN LATERAL (SELECT * FROM lockstep.lockstep_instances o WHERE o.id = k.instance_id OFFSET 0) i
WHERE starts_with(i.actor_id, @prefix::text) AND (NOT @blocked::boolean OR i.history_id <> '' AND (
	SELECT m.attempts > 0 AND (m.operation LIKE '$%' OR m.attempts >= m.max_attempts) FROM lockstep.lockstep_messages m WHERE m.id = i.head_id))
ORDER BY k.due_at, k.actor_type, k.instance_id LIMIT @limit::bigint

-- name: WaitingByType
-- Counts actors whose first message is due, up to a limit for all types together.
SELECT k.actor_type, count(*)
FROM (SELECT r.actor_type FROM lockstep.lockstep_ready r WHERE r.priority IN (-1, 0, 1) AND r.due_at <= @at::bigint LIMIT @limit::bigint) k
GROUP BY k.actor_type

-- name: ActorStatuses
-- Returns what some actors do now, with the first unfinished message of each.
SELECT i.id, i.actor_type, i.actor_id, i.created_at, i.last_used_at, i.paused_at, i.revision, i.next_sequence - i.head_sequence, i.owner,
	(SELECT p.host FROM lockstep.lockstep_processes p WHERE p.id = i.owner),
	(SELECT r.status FROM lockstep.lockstep_runs r WHERE r.instance_id = i.id),
	(SELECT TRUE FROM lockstep.lockstep_dead_letters d WHERE d.replacement = '' AND d.actor_type = i.actor_type AND d.actor_id = i.actor_id LIMIT 1),
	(SELECT e.name FROM lockstep.lockstep_effects e WHERE e.instance_id = i.id AND e.state <> 'failed' LIMIT 1),
	(SELECT r.operation FROM lockstep.lockstep_reminders r WHERE r.instance_id = i.id ORDER BY r.next_at LIMIT 1),
	(SELECT min(r.next_at) FROM lockstep.lockstep_reminders r WHERE r.instance_id = i.id),
	(SELECT r.due_at FROM lockstep.lockstep_ready r WHERE r.instance_id = i.id AND i.paused_at IS NULL),
	m.id, m.operation, m.attempts, m.error_kind, m.max_attempts
FROM lockstep.lockstep_instances i LEFT JOIN LATERAL (SELECT * FROM lockstep.lockstep_messages o WHERE o.id = i.head_id OFFSET 0) m ON TRUE
WHERE i.id = ANY (@ids::text[])

-- name: Timeline
-- Lists messages of an actor backwards, from one of them or from the newest.
SELECT m.id, m.sequence, m.operation, m.origin, m.status, m.attempts, m.enqueued_at, m.finished_at, m.error_kind, m.rejection
FROM lockstep.lockstep_messages m
WHERE m.sequence <= CASE @from::text WHEN '' THEN 9223372036854775807 ELSE (
		SELECT o.sequence FROM (SELECT * FROM lockstep.lockstep_messages WHERE id = @from::text OFFSET 0) o WHERE o.instance_id = @instance_id::text) END
	AND m.instance_id = @instance_id::text
ORDER BY m.sequence DESC LIMIT @limit::bigint

-- name: MessageError
-- Returns the text of the error with which an attempt at a message last failed.
SELECT error_text FROM lockstep.lockstep_messages WHERE id = @id::text

-- name: ActorEffects
-- Lists the effects of an actor that are pending or were given up.
SELECT e.id, e.message_id, e.name, e.queue, e.attempts, e.owner IS NOT NULL, e.state = 'failed', e.due_at, e.error_kind
FROM lockstep.lockstep_effects e WHERE e.instance_id = @instance_id::text LIMIT @limit::bigint

-- name: ActorSends
-- Lists the messages that an actor has sent and that are not yet in their mailboxes.
SELECT s.id, s.message_id, s.target_type, s.target_id, s.operation, s.tries
FROM lockstep.lockstep_sends s WHERE s.instance_id = @instance_id::text LIMIT @limit::bigint

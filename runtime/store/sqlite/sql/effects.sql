-- name: EffectInsert
-- Stores an effect in the transaction of its turn (G12). Its id is the same for every attempt (G23).
INSERT INTO lockstep_effects (id, instance_id, message_id, name, queue, partition_key, priority, weight, arguments, done, failed, max_attempts, meta, owner, attempts, due_at)
VALUES (@id, @instance_id, @message_id, @name, @queue, @partition_key, @priority, @weight, @arguments, @done, @failed, @max_attempts, @meta, @owner, @attempts, @due_at)

-- name: EffectsWaiting
-- Reports whether an effect is due, before the write lock is taken.
SELECT 1 FROM json_each(@queues)
WHERE (SELECT e.due_at FROM lockstep_effects e WHERE e.state = 'pending' AND e.queue = json_each.value AND e.partition_key = '' AND e.priority = 0 ORDER BY e.due_at LIMIT 1) <= @now LIMIT 1

-- name: EffectsDue
-- Returns due effects of a queue without limits, the oldest first (G23, G24).
SELECT e.id FROM lockstep_effects e
WHERE e.state = 'pending' AND e.queue = @queue AND e.partition_key = '' AND e.priority = 0 AND e.due_at <= @now
ORDER BY e.due_at LIMIT @limit

-- name: EffectsClaim
-- Claims effects by their ids, a JSON array, and counts their attempts before they start (G23).
UPDATE lockstep_effects SET owner = @owner, due_at = @due_at, attempts = attempts + 1 WHERE id IN (SELECT value FROM json_each(@ids))
RETURNING id, name, queue, partition_key, arguments, done, failed, max_attempts, meta, attempts, tried_before, instance_id,
	(SELECT i.actor_type FROM lockstep_instances i WHERE i.id = instance_id), (SELECT i.actor_id FROM lockstep_instances i WHERE i.id = instance_id)

-- name: EffectRenew
-- Extends the lease of an effect that is running (G24). In a queue with limits, only before it has expired, because another
-- effect may have its place since (F26).
UPDATE lockstep_effects SET due_at = @due_at
WHERE id = @id AND owner = @owner AND state = 'pending' AND (partition_key = '' OR due_at > @now)

-- name: EffectAgain
-- Schedules another attempt of an effect (G23).
UPDATE lockstep_effects SET owner = NULL, due_at = @due_at, attempts = attempts - @attempts, error_kind = @error_kind, error_text = @error_text WHERE id = @id

-- name: EffectDone
-- Deletes an effect that succeeded (G23).
DELETE FROM lockstep_effects WHERE id = @id

-- name: EffectFail
-- Keeps an effect that failed permanently, for operators (G23).
UPDATE lockstep_effects SET state = 'failed', owner = NULL, finished_at = @finished_at, error_kind = @error_kind, error_text = @error_text WHERE id = @id

-- name: EffectsFailed(name, after, after_id, limit)
-- Lists effects that failed permanently, in the order in which they failed (G23). The subquery skips other names within the index.
SELECT e.id, e.name, e.arguments, e.instance_id, i.actor_type, i.actor_id, e.attempts, e.tried_before, e.finished_at, e.error_kind,
	e.error_text
FROM lockstep_effects e JOIN lockstep_instances i ON i.id = e.instance_id
WHERE e.id IN (SELECT f.id FROM lockstep_effects f
	WHERE f.state = 'failed' AND (f.finished_at, f.id) > (@after, @after_id) AND (@name = '' OR f.name = @name)
	ORDER BY f.finished_at, f.id LIMIT @limit)
ORDER BY e.finished_at, e.id

-- name: Effects
-- Returns the progress of effects, for operators.
SELECT e.id, e.attempts, CASE WHEN e.owner IS NULL AND e.state = 'pending' THEN e.due_at END, e.error_kind, e.error_text, e.arguments
FROM lockstep_effects e WHERE e.id IN (SELECT value FROM json_each(@ids))

-- name: EffectRead
-- Returns an effect for an operator (G23).
SELECT e.name, e.instance_id, i.actor_type, i.actor_id, e.state
FROM lockstep_effects e JOIN lockstep_instances i ON i.id = e.instance_id WHERE e.id = @id

-- name: EffectRetry
-- Retries a failed effect for an operator. It has all its attempts again (G23).
UPDATE lockstep_effects SET state = 'pending', due_at = @due_at, finished_at = NULL, tried_before = attempts WHERE id = @id

-- name: EffectMine
-- Returns the current attempt of an effect. No other attempt can end it (G26).
SELECT instance_id, owner, attempts, max_attempts FROM lockstep_effects WHERE id = @id AND state = 'pending'

-- name: EffectsWaiting
-- Returns the queues without limits that have a due effect, before a transaction begins.
SELECT v.queue FROM (/*rows*/(SELECT e.queue, e.due_at FROM lockstep_effects e FORCE INDEX (lockstep_effects_queue)
	WHERE e.state = 'pending' AND e.queue = @queue AND e.partition_key = '' AND e.priority = 0 ORDER BY e.due_at LIMIT 1)/*end*/) v
WHERE v.due_at <= TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(6)) + @offset

-- name: EffectsDue
-- Locks due effects of a queue without limits, the oldest first. It skips those that another process is claiming (G23, G24).
SELECT e.id, e.name, e.arguments, e.done, e.failed, e.max_attempts, e.meta, e.instance_id,
	(SELECT i.actor_type FROM lockstep_instances i WHERE i.id = e.instance_id),
	(SELECT i.actor_id FROM lockstep_instances i WHERE i.id = e.instance_id), e.attempts, e.tried_before
FROM lockstep_effects e FORCE INDEX (lockstep_effects_queue)
WHERE e.state = 'pending' AND e.queue = @queue AND e.partition_key = '' AND e.priority = 0 AND e.due_at <= @now
ORDER BY e.due_at
LIMIT @limit
FOR UPDATE SKIP LOCKED

-- name: EffectsClaim
-- Claims an effect and counts the attempt before it starts (G23).
UPDATE lockstep_effects e FORCE INDEX (PRIMARY) SET e.owner = @owner, e.due_at = @due_at, e.attempts = e.attempts + 1
WHERE e.id IN (/*each*/@id/*end*/)

-- name: EffectsRenew
-- Extends the leases of effects that are running (G24). In a queue with limits, only before they have expired, because another
-- effect may have its place since (F26).
UPDATE lockstep_effects e FORCE INDEX (PRIMARY) SET e.due_at =
	TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(6)) + @lease
WHERE e.owner = @owner AND e.state = 'pending'
	AND (e.partition_key = '' OR e.due_at > TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(6)) + @offset)
	AND e.id IN (/*each*/@id/*end*/)

-- name: EffectsLock
-- Locks pending effects and returns their current attempts. No other attempt can end them (G26).
SELECT e.id, e.instance_id, e.owner, e.attempts, e.max_attempts FROM lockstep_effects e FORCE INDEX (PRIMARY)
WHERE e.id IN (/*each*/@id/*end*/) AND e.state = 'pending'
ORDER BY e.id
FOR UPDATE

-- name: EffectsDone
-- Deletes effects that succeeded (G23).
DELETE e FROM (/*rows*/SELECT CAST(@id AS BINARY) AS k/*end*/) v STRAIGHT_JOIN lockstep_effects e ON e.id = v.k

-- name: EffectsEnd
-- Ends attempts that failed: another one is due later, or the effect is kept for operators (G23).
UPDATE (/*rows*/SELECT CAST(@id AS BINARY) AS k, CAST(@state AS BINARY) AS state, @due_at AS due_at, @finished_at AS finished_at,
		@uncounted AS uncounted, CAST(@error_kind AS BINARY) AS error_kind, CAST(@error_text AS BINARY) AS error_text/*end*/) v
	STRAIGHT_JOIN lockstep_effects e FORCE INDEX (PRIMARY) ON e.id = v.k
SET e.owner = NULL, e.state = v.state, e.due_at = v.due_at, e.finished_at = v.finished_at, e.attempts = e.attempts - v.uncounted,
	e.error_kind = v.error_kind, e.error_text = v.error_text

-- name: EffectsFailed
-- Lists effects that failed permanently, in the order in which they failed (G23).
SELECT e.id, e.name, e.arguments, e.instance_id, i.actor_type, i.actor_id, e.attempts, e.tried_before, e.finished_at, e.error_kind,
	e.error_text
FROM lockstep_effects e FORCE INDEX (lockstep_effects_finished)
	JOIN lockstep_instances i FORCE INDEX (PRIMARY) ON i.id = e.instance_id
WHERE e.state = 'failed' AND e.finished_at >= @after AND (e.finished_at > @after OR e.id > @after_id) AND (@name = '' OR e.name = @name)
ORDER BY e.finished_at, e.id LIMIT @limit

-- name: Effects
-- Returns how far effects have come, for operators.
SELECT e.id, e.attempts, CASE WHEN e.owner IS NULL AND e.state = 'pending' THEN e.due_at END, e.error_kind, e.error_text, e.arguments
FROM lockstep_effects e FORCE INDEX (PRIMARY) WHERE e.id IN (/*each*/@id/*end*/)

-- name: EffectRead
-- Locks an effect for an operator and returns it (G23).
SELECT e.name, e.instance_id, (SELECT i.actor_type FROM lockstep_instances i WHERE i.id = e.instance_id),
	(SELECT i.actor_id FROM lockstep_instances i WHERE i.id = e.instance_id), e.state
FROM lockstep_effects e WHERE e.id = @id
FOR UPDATE

-- name: EffectRetry
-- Retries a failed effect for an operator. It has all its attempts again (G23).
UPDATE lockstep_effects SET state = 'pending', due_at = @due_at, finished_at = NULL, tried_before = attempts WHERE id = @id

-- name: EffectsInsert
-- Stores effects in the transaction of their turns (G12). The id of an effect is the same for every attempt (G23).
INSERT INTO lockstep_effects (id, instance_id, message_id, name, queue, partition_key, priority, weight, arguments, done, failed, max_attempts, meta, owner, attempts, due_at)
VALUES /*each*/(@id, @instance_id, @message_id, @name, @queue, @partition_key, @priority, @weight, @arguments, @done, @failed, @max_attempts, @meta, @owner, @attempts, @due_at)/*end*/

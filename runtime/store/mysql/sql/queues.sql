-- name: QueueWaiting
-- Reports whether a queue with limits has a pending effect, before a transaction begins.
SELECT 1 FROM lockstep_effects e FORCE INDEX (lockstep_effects_queue) WHERE e.state = 'pending' AND e.queue = @queue LIMIT 1

-- name: QueueLock
-- Locks a queue, unless another process is claiming from it. Its limits would not hold otherwise (F25, F26).
SELECT 1 FROM lockstep_queue_limits l WHERE l.queue = @queue AND l.partition_key = '' FOR UPDATE SKIP LOCKED

-- name: QueueExists
-- Reports whether the row exists that QueueLock has not returned.
SELECT 1 FROM lockstep_queue_limits l WHERE l.queue = @queue AND l.partition_key = ''

-- name: QueueCreate
-- Creates the row that QueueLock locks.
INSERT IGNORE INTO lockstep_queue_limits (queue, partition_key, full_at, stopped_until) VALUES (@queue, '', 0, 0)

-- name: QueuePartitions
-- For each given partition, returns the first two pending effects after it, with its number in the list. They show which partition is next
-- (F28). A recursive query cannot do that, because MariaDB would read all effects.
/*rows*/(SELECT e.id, e.partition_key, e.priority, e.due_at, e.weight, @number FROM lockstep_effects e FORCE INDEX (lockstep_effects_queue)
WHERE e.state = 'pending' AND e.queue = @queue AND e.partition_key > @after ORDER BY e.partition_key, e.priority, e.due_at LIMIT 2)/*end*/

-- name: OldestEffects
-- Returns when the first effect of each queue is due. Each partition and priority is one step along the index: the servers do that only if the state, the
-- first column of the index, is grouped too and compared like this ('pending' is the last one).
SELECT g.queue, COUNT(*), MIN(g.due_at) FROM (
	SELECT e.state, e.queue, e.partition_key, e.priority, MIN(e.due_at) AS due_at FROM lockstep_effects e FORCE INDEX (lockstep_effects_queue)
	WHERE e.state >= 'pending' AND e.queue > @after
	GROUP BY e.state, e.queue, e.partition_key, e.priority LIMIT @limit) g
GROUP BY g.queue ORDER BY g.queue

-- name: QueueDue
-- Returns the effects of each partition that are due first, for each priority, without those that the claim skips (F31, J6).
/*rows*/(SELECT e.id, e.partition_key, e.priority, e.due_at, e.weight FROM lockstep_effects e FORCE INDEX (lockstep_effects_queue)
WHERE e.state = 'pending' AND e.queue = @queue AND e.partition_key = @partition_key AND e.priority = @priority AND FIND_IN_SET(e.name, CAST(@skip AS BINARY)) = 0
ORDER BY e.due_at LIMIT @limit)/*end*/

-- name: QueueInProgress
-- Counts the effects of a queue that are in progress, by partition (F26). Claimed effects of all queues are few.
SELECT e.partition_key, COUNT(*) FROM lockstep_effects e FORCE INDEX (lockstep_effects_owner)
WHERE e.owner > '' AND e.state = 'pending' AND e.queue = @queue AND e.due_at > @now GROUP BY e.partition_key

-- name: QueueLimits
-- Returns what the limits of a queue remember (F25, F30).
SELECT l.partition_key, l.full_at, l.stopped_until FROM lockstep_queue_limits l FORCE INDEX (PRIMARY)
WHERE /*any*/(l.queue = @queue AND l.partition_key = @partition_key)/*end*/

-- name: EffectsRows
-- Locks effects that are about to start. It skips those that another transaction has locked, such as one that destroys the actor.
SELECT e.id, e.name, e.arguments, e.done, e.failed, e.max_attempts, e.meta, e.instance_id,
	(SELECT i.actor_type FROM lockstep_instances i WHERE i.id = e.instance_id),
	(SELECT i.actor_id FROM lockstep_instances i WHERE i.id = e.instance_id), e.attempts, e.tried_before
FROM lockstep_effects e FORCE INDEX (PRIMARY)
WHERE e.id IN (/*each*/@id/*end*/) AND e.state = 'pending'
FOR UPDATE SKIP LOCKED

-- name: QueueLimitSet
-- Records that effects have started (F25).
INSERT INTO lockstep_queue_limits (queue, partition_key, full_at, stopped_until) VALUES /*each*/(@queue, @partition_key, @full_at, 0)/*end*/
ON DUPLICATE KEY UPDATE full_at = VALUES(full_at)

-- name: QueueStop
-- Stops a partition, because the service wants to be called later (F30).
INSERT INTO lockstep_queue_limits (queue, partition_key, full_at, stopped_until)
VALUES (@queue, @partition_key, 0, TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(6)) + @duration)
ON DUPLICATE KEY UPDATE stopped_until = GREATEST(stopped_until, VALUES(stopped_until))

-- name: QueueLimitsForget
-- Deletes rows that limit nothing any more (F35).
DELETE FROM lockstep_queue_limits
WHERE GREATEST(full_at, stopped_until) <= TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(6)) + @offset LIMIT @limit

-- name: QueueLock
-- Locks a queue until the transaction ends, unless another process is claiming from it. Its limits would not hold otherwise (F25, F26).
SELECT pg_try_advisory_xact_lock(@lock::bigint)

-- name: QueuePartitions
-- Returns the partitions of a queue that have pending effects, from a partition on. Each is one step along the index (F28).
WITH RECURSIVE p (k) AS (
	(SELECT e.partition_key FROM lockstep.lockstep_effects e WHERE e.state = 'pending' AND e.queue = @queue::text AND e.partition_key > @after::text
		ORDER BY e.queue, e.partition_key LIMIT 1)
	UNION ALL
	SELECT (SELECT e.partition_key FROM lockstep.lockstep_effects e WHERE e.state = 'pending' AND e.queue = @queue::text AND e.partition_key > p.k
		ORDER BY e.queue, e.partition_key LIMIT 1)
	FROM p WHERE p.k IS NOT NULL)
SELECT k FROM p WHERE k IS NOT NULL LIMIT @limit::bigint

-- name: OldestEffects
-- Returns when the first effect of each queue is due. Each partition and priority is one step along the index.
WITH RECURSIVE g AS (
	(SELECT e.queue, e.partition_key, e.priority, e.due_at FROM lockstep.lockstep_effects e WHERE e.state = 'pending' AND e.queue > @after::text
		ORDER BY e.queue, e.partition_key, e.priority, e.due_at LIMIT 1)
	UNION ALL
	SELECT n.* FROM g CROSS JOIN LATERAL (
		SELECT e.queue, e.partition_key, e.priority, e.due_at FROM lockstep.lockstep_effects e
		WHERE e.state = 'pending' AND (e.queue, e.partition_key, e.priority) > (g.queue, g.partition_key, g.priority)
		ORDER BY e.queue, e.partition_key, e.priority, e.due_at LIMIT 1) n)
SELECT f.queue, count(*), min(f.due_at) FROM (SELECT g.queue, g.due_at FROM g LIMIT @limit::bigint) f GROUP BY f.queue ORDER BY f.queue

-- name: QueueDue(queue, partitions, priorities, skip, limit)
-- Returns the effects of each partition that are due first, for each priority, without those that the claim skips (F31, J6).
SELECT w.id, w.partition_key, w.priority, w.due_at, w.weight
FROM unnest(@partitions::text[]) AS p (k) CROSS JOIN unnest(@priorities::bigint[]) AS r (priority) CROSS JOIN LATERAL (
	SELECT e.id, e.partition_key, e.priority, e.due_at, e.weight FROM lockstep.lockstep_effects e
	WHERE e.state = 'pending' AND e.queue = @queue::text AND e.partition_key = p.k AND e.priority = r.priority AND e.name <> ALL (@skip::text[])
	ORDER BY e.queue, e.partition_key, e.priority, e.due_at LIMIT @limit::bigint) w

-- name: QueueInProgress
-- Counts the effects of a queue that are in progress, by partition (F26). Claimed effects of all queues are few, so their queue is compared as an
-- expression, which no plan looks up in an index.
SELECT e.partition_key, count(*) FROM lockstep.lockstep_effects e
WHERE e.owner IS NOT NULL AND e.state || '' = 'pending' AND e.queue || '' = @queue::text AND e.due_at > @now::bigint GROUP BY e.partition_key

-- name: QueueLimits
-- Returns what the limits of a queue and of its partitions remember (F25, F30).
SELECT l.partition_key, l.full_at, l.stopped_until FROM lockstep.lockstep_queue_limits l
WHERE l.queue = @queue::text AND l.partition_key = ANY (@partitions::text[])

-- name: QueueClaim(ids, now, owner, lease)
-- Claims these effects and counts their attempts (F25, G23). It skips those that another transaction has locked, such as one that destroys the actor.
WITH taken AS (
	UPDATE lockstep.lockstep_effects e SET owner = @owner::text, attempts = e.attempts + 1, due_at = @now::bigint + @lease::bigint
	WHERE e.id = ANY (ARRAY(
		SELECT l.id FROM lockstep.lockstep_effects l WHERE l.id = ANY (@ids::text[]) AND l.state <> 'failed' AND l.due_at <= @now::bigint
		ORDER BY l.id FOR UPDATE SKIP LOCKED))
	RETURNING e.id, e.name, e.arguments, coalesce(e.done, ''), coalesce(e.failed, ''), e.max_attempts, e.meta, e.instance_id,
		e.attempts, e.tried_before
)
SELECT t.*, i.actor_type, i.actor_id
FROM taken t JOIN lockstep.lockstep_instances i ON i.id = t.instance_id
ORDER BY t.id

-- name: QueueLimitSet
-- Records that effects have started (F25).
INSERT INTO lockstep.lockstep_queue_limits (queue, partition_key, full_at, stopped_until)
SELECT @queue::text, v.partition_key, v.full_at, 0 FROM unnest(@partition_key::text[], @full_at::bigint[]) AS v (partition_key, full_at)
ORDER BY v.partition_key
ON CONFLICT (queue, partition_key) DO UPDATE SET full_at = excluded.full_at

-- name: QueueStop(queue, partition_key, offset, duration)
-- Stops a partition, because the service wants to be called later (F30).
INSERT INTO lockstep.lockstep_queue_limits AS l (queue, partition_key, full_at, stopped_until)
VALUES (@queue::text, @partition_key::text, 0, (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint + @duration::bigint)
ON CONFLICT (queue, partition_key) DO UPDATE SET stopped_until = greatest(l.stopped_until, excluded.stopped_until)

-- name: QueueLimitsForget(offset, limit)
-- Deletes rows that limit nothing any more (F35).
DELETE FROM lockstep.lockstep_queue_limits WHERE ctid = ANY (ARRAY(
	SELECT l.ctid FROM lockstep.lockstep_queue_limits l
	WHERE greatest(l.full_at, l.stopped_until) <= (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint)
	LIMIT @limit::bigint FOR UPDATE SKIP LOCKED))

-- name: QueueWaiting
-- Reports whether a queue with limits has a pending effect, before the write lock is taken.
SELECT 1 FROM lockstep_effects WHERE state = 'pending' AND queue = @queue LIMIT 1

-- name: QueuePartitions
-- Returns the partitions of a queue that have pending effects, from a partition on. Each is one step along the index (F28).
WITH RECURSIVE p (k) AS (
	SELECT (SELECT e.partition_key FROM lockstep_effects e WHERE e.state = 'pending' AND e.queue = @queue AND e.partition_key > @after
		ORDER BY e.partition_key LIMIT 1)
	UNION ALL
	SELECT (SELECT e.partition_key FROM lockstep_effects e WHERE e.state = 'pending' AND e.queue = @queue AND e.partition_key > p.k
		ORDER BY e.partition_key LIMIT 1)
	FROM p WHERE p.k IS NOT NULL
	LIMIT @limit)
SELECT k FROM p WHERE k IS NOT NULL

-- name: QueueDue
-- Returns the effects of a partition that are due first, for each priority, without those that the claim skips (F31, J6).
SELECT * FROM (SELECT id, priority, due_at, weight FROM lockstep_effects
	WHERE state = 'pending' AND queue = @queue AND partition_key = @partition_key AND priority = -1
		AND name NOT IN (SELECT value FROM json_each(@skip)) ORDER BY due_at LIMIT @limit)
UNION ALL
SELECT * FROM (SELECT id, priority, due_at, weight FROM lockstep_effects
	WHERE state = 'pending' AND queue = @queue AND partition_key = @partition_key AND priority = 0
		AND name NOT IN (SELECT value FROM json_each(@skip)) ORDER BY due_at LIMIT @limit)
UNION ALL
SELECT * FROM (SELECT id, priority, due_at, weight FROM lockstep_effects
	WHERE state = 'pending' AND queue = @queue AND partition_key = @partition_key AND priority = 1
		AND name NOT IN (SELECT value FROM json_each(@skip)) ORDER BY due_at LIMIT @limit)

-- name: QueueInProgress
-- Counts the effects of a queue that are in progress, by partition (F26). Claimed effects of all queues are few.
SELECT partition_key, count(*) FROM lockstep_effects INDEXED BY lockstep_effects_owner
WHERE owner IS NOT NULL AND state = 'pending' AND queue = @queue AND due_at > @now GROUP BY partition_key

-- name: QueueLimits
-- Returns what the limits of a queue and of its partitions, a JSON array, remember (F25, F30).
SELECT partition_key, full_at, stopped_until FROM lockstep_queue_limits
WHERE queue = @queue AND partition_key IN (SELECT value FROM json_each(@partitions))

-- name: QueueLimitSet
-- Records that effects have started (F25).
INSERT INTO lockstep_queue_limits (queue, partition_key, full_at, stopped_until) VALUES (@queue, @partition_key, @full_at, 0)
ON CONFLICT (queue, partition_key) DO UPDATE SET full_at = excluded.full_at

-- name: QueueStop
-- Stops a partition, because the service wants to be called later (F30).
INSERT INTO lockstep_queue_limits (queue, partition_key, full_at, stopped_until) VALUES (@queue, @partition_key, 0, @until)
ON CONFLICT (queue, partition_key) DO UPDATE SET stopped_until = max(stopped_until, excluded.stopped_until)

-- name: QueueLimitsForget
-- Deletes rows that limit nothing any more (F35).
DELETE FROM lockstep_queue_limits WHERE (queue, partition_key) IN (
	SELECT queue, partition_key FROM lockstep_queue_limits WHERE full_at <= @now AND stopped_until <= @now LIMIT @limit)

-- name: OldestEffects
-- Returns when the first effect of each queue is due. Each partition and priority is one step along the index. With > in place of >=, or without
-- the unary plus, SQLite may read all effects of a group to get past them.
WITH RECURSIVE g (queue, partition_key, priority, due_at) AS (
	SELECT * FROM (SELECT e.queue, e.partition_key, e.priority, e.due_at FROM lockstep_effects e WHERE e.state = 'pending' AND e.queue > @after
		ORDER BY e.queue, e.partition_key, e.priority, e.due_at LIMIT 1)
	UNION ALL
	SELECT e.queue, e.partition_key, e.priority, e.due_at FROM g CROSS JOIN lockstep_effects e
	WHERE e.id = (SELECT n.id FROM lockstep_effects n
		WHERE n.state = 'pending' AND (n.queue, n.partition_key, n.priority) >= (+g.queue, +g.partition_key, g.priority + 1)
		ORDER BY n.queue, n.partition_key, n.priority, n.due_at LIMIT 1)
	LIMIT @limit)
SELECT queue, count(*), min(due_at) FROM g GROUP BY queue ORDER BY queue

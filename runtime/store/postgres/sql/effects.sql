-- name: EffectsClaim(owner, offset, queue, slots, lease)
-- Claims due effects of queues without limits, the oldest first, up to the free slots of each queue. It counts the attempt before it starts (G23, G24).
WITH due AS MATERIALIZED (
	SELECT d.id FROM unnest(@queue::text[], @slots::bigint[]) AS s (queue, slots) CROSS JOIN LATERAL (
		SELECT e.id FROM lockstep.lockstep_effects e
		WHERE e.state = 'pending' AND e.queue = s.queue AND e.partition_key = '' AND e.priority = 0
			AND e.due_at <= (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint)
		ORDER BY e.queue, e.partition_key, e.priority, e.due_at LIMIT s.slots
		FOR UPDATE SKIP LOCKED
	) d
), taken AS (
	UPDATE lockstep.lockstep_effects e SET owner = @owner::text, attempts = e.attempts + 1,
		due_at = (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint) + @lease::bigint
	WHERE e.id = ANY (ARRAY(SELECT due.id FROM due))
	RETURNING e.id, e.name, e.arguments, coalesce(e.done, ''), coalesce(e.failed, ''), e.max_attempts, e.meta, e.instance_id,
		e.attempts, e.tried_before
)
SELECT t.*, i.actor_type, i.actor_id
FROM taken t JOIN lockstep.lockstep_instances i ON i.id = t.instance_id
ORDER BY t.id

-- name: EffectsRenew(ids, owner, offset, lease)
-- Extends the lease of an effect that is running (G24). In a queue with limits, only before it has expired, because another
-- effect may have its place since (F26). It skips effects that a flush is ending or withdrawing, because the two could deadlock.
UPDATE lockstep.lockstep_effects SET due_at = (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint) + @lease::bigint
WHERE id = ANY (ARRAY(
	SELECT e.id FROM lockstep.lockstep_effects e
	WHERE e.id = ANY (@ids::text[]) AND e.owner = @owner::text AND e.state <> 'failed'
		AND (e.partition_key = '' OR e.due_at > (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint)
	FOR UPDATE SKIP LOCKED))

-- name: EffectsMine
-- Locks effects and returns their current attempts (G26). It does not wait for a row that another transaction has locked, such as one that
-- destroys the actor. The last column reports such rows.
-- With state = 'pending', the planner may read the whole partial index of pending effects. Other statements that look for ids avoid it too.
SELECT e.id, e.instance_id, coalesce(l.owner, ''), coalesce(l.attempts, 0), coalesce(l.max_attempts = 0, false), l.id IS NULL
FROM lockstep.lockstep_effects e LEFT JOIN LATERAL (
	SELECT x.id, x.owner, x.attempts, x.max_attempts FROM lockstep.lockstep_effects x
	WHERE x.id = e.id AND x.state <> 'failed' FOR UPDATE SKIP LOCKED) l ON true
WHERE e.id = ANY (@ids::text[]) AND e.state <> 'failed'

-- name: EffectAgain(id, due_at, attempts, error_kind, error_text)
-- Schedules another attempt of an effect (G23).
UPDATE lockstep.lockstep_effects SET owner = NULL, due_at = @due_at::bigint, attempts = greatest(attempts - @attempts::bigint, 0),
	error_kind = @error_kind::text, error_text = @error_text::text
WHERE id = @id::text

-- name: EffectDone
-- Deletes an effect that succeeded (G23).
DELETE FROM lockstep.lockstep_effects WHERE id = ANY (@ids::text[])
	AND current_setting('lockstep.changed', true) IS DISTINCT FROM 'yes'

-- name: EffectFail(id, finished_at, error_kind, error_text)
-- Keeps an effect that failed permanently, for operators (G23).
UPDATE lockstep.lockstep_effects SET state = 'failed', owner = NULL, finished_at = @finished_at::bigint, error_kind = @error_kind::text, error_text = @error_text::text
WHERE id = @id::text

-- name: EffectsFailed(name, after, after_id, limit)
-- Lists effects that failed permanently, in the order in which they failed (G23).
SELECT e.id, e.name, e.arguments, e.instance_id, i.actor_type, i.actor_id, e.attempts, e.tried_before, e.finished_at, e.error_kind,
	e.error_text
FROM lockstep.lockstep_effects e JOIN lockstep.lockstep_instances i ON i.id = e.instance_id
WHERE e.state = 'failed' AND (e.finished_at, e.id) > (@after::bigint, @after_id::text) AND (@name::text = '' OR e.name = @name::text)
ORDER BY e.finished_at, e.id LIMIT @limit::bigint

-- name: Effects
-- Returns the progress of effects, for operators.
SELECT e.id, e.attempts, CASE WHEN e.owner IS NULL AND e.state = 'pending' THEN e.due_at ELSE 0 END, coalesce(e.error_kind, ''), coalesce(e.error_text, ''),
	e.arguments
FROM lockstep.lockstep_effects e WHERE e.id = ANY (@ids::text[])

-- name: EffectRead
-- Locks an effect for an operator (G23).
SELECT e.name, e.instance_id, i.actor_type, i.actor_id, e.state
FROM lockstep.lockstep_effects e JOIN lockstep.lockstep_instances i ON i.id = e.instance_id WHERE e.id = @id::text
FOR UPDATE OF e

-- name: EffectRetry(id, offset)
-- Retries a failed effect for an operator. It has all its attempts again (G23).
UPDATE lockstep.lockstep_effects SET state = 'pending', finished_at = NULL, tried_before = attempts,
	due_at = (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint)
WHERE id = @id::text AND state = 'failed'

-- name: EffectInsert
-- Stores an effect in the transaction of its turn (G12). Its id is the same for every attempt (G23).
INSERT INTO lockstep.lockstep_effects
	(id, instance_id, message_id, name, queue, partition_key, priority, weight, arguments, done, failed, max_attempts, meta, owner, attempts, due_at)
SELECT v.id, v.instance_id, v.message_id, v.name, v.queue, v.partition_key, v.priority, v.weight, v.arguments, v.done, v.failed, v.max_attempts, v.meta, v.owner, v.attempts, v.due_at
FROM (SELECT unnest(@id::text[]), unnest(@instance_id::text[]), unnest(@message_id::text[]), unnest(@name::text[]), unnest(@queue::text[]),
		unnest(@partition_key::text[]), unnest(@priority::bigint[]), unnest(@weight::bigint[]), unnest(@arguments::text[]), unnest(@done::text[]),
		unnest(@failed::text[]), unnest(@max_attempts::bigint[]), unnest(@meta::text[]), unnest(@owner::text[]), unnest(@attempts::bigint[]),
		unnest(@due_at::bigint[]))
	AS v (id, instance_id, message_id, name, queue, partition_key, priority, weight, arguments, done, failed, max_attempts, meta, owner, attempts, due_at)
WHERE current_setting('lockstep.changed', true) IS DISTINCT FROM 'yes'

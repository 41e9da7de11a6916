-- name: DeadLetters
-- Returns the newest dead letters (G17).
SELECT id, instance_id, sequence, operation, arguments, origin, coalesce(idempotency_key, ''), coalesce(fingerprint, ''),
	attempts, max_attempts, enqueued_at, available_at, failed_at, 'dead', NULL::text, NULL::text, error_kind, meta, NULL::text, 0, actor_type,
	actor_id, error_text, replacement
FROM lockstep.lockstep_dead_letters WHERE failed_at > 0 ORDER BY failed_at DESC, id DESC LIMIT @limit::bigint

-- name: DeadLetter
-- Returns a dead letter (G17).
SELECT id, instance_id, sequence, operation, arguments, origin, coalesce(idempotency_key, ''), coalesce(fingerprint, ''),
	attempts, max_attempts, enqueued_at, available_at, failed_at, 'dead', NULL::text, NULL::text, error_kind, meta, NULL::text, 0, actor_type,
	actor_id, error_text, replacement
FROM lockstep.lockstep_dead_letters WHERE id = @id::text

-- name: DeadReplace(id, replacement)
-- Records the message that replaces a dead letter, which can be retried only once (G17). The expression keeps plans from reading an index
-- of all open letters.
UPDATE lockstep.lockstep_dead_letters SET replacement = @replacement::text WHERE id = @id::text AND replacement || '' = ''

-- name: Causes
-- Returns the causes of open dead letters. Each is one step along the index (O2).
WITH RECURSIVE g AS (
	(SELECT d.actor_type, d.operation, d.error_kind FROM lockstep.lockstep_dead_letters d WHERE d.replacement = '' AND d.operation <> ''
		ORDER BY d.actor_type, d.operation, d.error_kind LIMIT 1)
	UNION ALL
	SELECT n.* FROM g CROSS JOIN LATERAL (
		SELECT d.actor_type, d.operation, d.error_kind FROM lockstep.lockstep_dead_letters d
		WHERE d.replacement = '' AND d.operation <> '' AND (d.actor_type, d.operation, d.error_kind) > (g.actor_type, g.operation, g.error_kind)
		ORDER BY d.actor_type, d.operation, d.error_kind LIMIT 1) n)
SELECT actor_type, operation, error_kind FROM g

-- name: LettersCount
-- Returns when the last open dead letter of a cause failed, when the first did, and how many there are (O2).
SELECT coalesce((SELECT d.failed_at FROM lockstep.lockstep_dead_letters d
	WHERE d.replacement = '' AND d.operation <> '' AND d.actor_type = @actor_type::text AND d.operation = @operation::text AND d.error_kind = @error_kind::text
		AND d.failed_at >= @from::bigint AND (d.failed_at, d.id) > (@from::bigint, @from_id::text)
		AND d.failed_at <= @to::bigint AND (d.failed_at, d.id) < (@to::bigint, @to_id::text)
	ORDER BY d.failed_at DESC LIMIT 1), 0), coalesce(min(g.failed_at), 0), count(*)
FROM (SELECT d.failed_at FROM lockstep.lockstep_dead_letters d
	WHERE d.replacement = '' AND d.operation <> '' AND d.actor_type = @actor_type::text AND d.operation = @operation::text AND d.error_kind = @error_kind::text
		AND d.failed_at >= @from::bigint AND (d.failed_at, d.id) > (@from::bigint, @from_id::text)
		AND d.failed_at <= @to::bigint AND (d.failed_at, d.id) < (@to::bigint, @to_id::text)
	ORDER BY d.failed_at LIMIT @limit::bigint) g

-- name: LettersNewestOfCauses
-- Lists the open dead letters of a cause, the newest first (O2).
SELECT d.failed_at, d.id, d.actor_type, d.operation, d.error_kind, d.actor_id, d.sequence, d.attempts, d.enqueued_at, d.replacement, 0
FROM lockstep.lockstep_dead_letters d
WHERE d.replacement = '' AND d.operation <> '' AND d.actor_type = @actor_type::text AND d.operation = @operation::text AND d.error_kind = @error_kind::text
	AND d.failed_at >= @from::bigint AND (d.failed_at, d.id) > (@from::bigint, @from_id::text)
	AND d.failed_at <= @to::bigint AND (d.failed_at, d.id) < (@to::bigint, @to_id::text)
ORDER BY d.failed_at DESC, d.id DESC LIMIT @limit::bigint

-- name: LettersOldestOfCauses
-- Lists the open dead letters of a cause in the order in which they are retried, with the lengths of their mailboxes (O9).
SELECT d.failed_at, d.id, d.actor_type, d.operation, d.error_kind, d.actor_id, d.sequence, d.attempts, d.enqueued_at, d.replacement,
	coalesce((SELECT i.next_sequence - i.head_sequence FROM lockstep.lockstep_instances i WHERE i.id = d.instance_id), 0)
FROM lockstep.lockstep_dead_letters d
WHERE d.replacement = '' AND d.operation <> '' AND d.actor_type = @actor_type::text AND d.operation = @operation::text AND d.error_kind = @error_kind::text
	AND d.failed_at >= @from::bigint AND (d.failed_at, d.id) > (@from::bigint, @from_id::text)
	AND d.failed_at <= @to::bigint AND (d.failed_at, d.id) < (@to::bigint, @to_id::text)
ORDER BY d.failed_at, d.id LIMIT @limit::bigint

-- name: LettersNewestOpen
-- Lists open dead letters, the newest first (O2).
SELECT d.failed_at, d.id, d.actor_type, d.operation, d.error_kind, d.actor_id, d.sequence, d.attempts, d.enqueued_at, d.replacement, 0
FROM lockstep.lockstep_dead_letters d
WHERE d.replacement = '' AND d.failed_at > 0
	AND @actor_type::text IN ('', d.actor_type) AND @operation::text IN ('', d.operation) AND @error_kind::text IN ('', d.error_kind)
	AND d.failed_at >= @from::bigint AND (d.failed_at, d.id) > (@from::bigint, @from_id::text)
	AND d.failed_at <= @to::bigint AND (d.failed_at, d.id) < (@to::bigint, @to_id::text)
ORDER BY d.failed_at DESC, d.id DESC LIMIT @limit::bigint

-- name: LettersNewestWithRetried
-- Lists all dead letters, the newest first (G17).
SELECT d.failed_at, d.id, d.actor_type, d.operation, d.error_kind, d.actor_id, d.sequence, d.attempts, d.enqueued_at, d.replacement, 0
FROM lockstep.lockstep_dead_letters d
WHERE d.failed_at > 0
	AND @actor_type::text IN ('', d.actor_type) AND @operation::text IN ('', d.operation) AND @error_kind::text IN ('', d.error_kind)
	AND d.failed_at >= @from::bigint AND (d.failed_at, d.id) > (@from::bigint, @from_id::text)
	AND d.failed_at <= @to::bigint AND (d.failed_at, d.id) < (@to::bigint, @to_id::text)
ORDER BY d.failed_at DESC, d.id DESC LIMIT @limit::bigint

-- name: DeadInsert(id, instance_id, actor_type, actor_id, sequence, operation, arguments, origin, idempotency_key, fingerprint, attempts, max_attempts, enqueued_at, available_at, error_kind, error_text, stack, meta, failed_at)
-- Keeps messages that failed permanently as dead letters (G16, D48).
INSERT INTO lockstep.lockstep_dead_letters (id, instance_id, actor_type, actor_id, sequence, operation, arguments, origin,
	idempotency_key, fingerprint, attempts, max_attempts, enqueued_at, available_at, failed_at, error_kind, error_text, stack, meta)
SELECT v.id, v.instance_id, v.actor_type, v.actor_id, v.sequence, v.operation, v.arguments, v.origin,
	v.idempotency_key, v.fingerprint, v.attempts, v.max_attempts, v.enqueued_at, v.available_at, @failed_at::bigint, v.error_kind, v.error_text, v.stack, v.meta
FROM unnest(@id::text[], @instance_id::text[], @actor_type::text[], @actor_id::text[], @sequence::bigint[], @operation::text[], @arguments::text[], @origin::text[], @idempotency_key::text[],
		@fingerprint::text[], @attempts::bigint[], @max_attempts::bigint[], @enqueued_at::bigint[], @available_at::bigint[], @error_kind::text[], @error_text::text[], @stack::text[], @meta::text[])
	AS v (id, instance_id, actor_type, actor_id, sequence, operation, arguments, origin, idempotency_key,
		fingerprint, attempts, max_attempts, enqueued_at, available_at, error_kind, error_text, stack, meta)
WHERE current_setting('lockstep.changed', true) IS DISTINCT FROM 'yes'
ON CONFLICT DO NOTHING

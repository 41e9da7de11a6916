-- name: DeadLetters
-- Returns the newest dead letters (G17).
SELECT id, instance_id, sequence, operation, arguments, origin, idempotency_key, fingerprint, attempts, max_attempts,
	enqueued_at, available_at, failed_at, 'dead', NULL, NULL, error_kind, meta, NULL, 0, actor_type, actor_id, error_text, replacement
FROM lockstep_dead_letters ORDER BY failed_at DESC, id DESC LIMIT @limit

-- name: DeadLetter
-- Returns a dead letter (G17).
SELECT id, instance_id, sequence, operation, arguments, origin, idempotency_key, fingerprint, attempts, max_attempts,
	enqueued_at, available_at, failed_at, 'dead', NULL, NULL, error_kind, meta, NULL, 0, actor_type, actor_id, error_text, replacement
FROM lockstep_dead_letters WHERE id = @id

-- name: DeadReplace
-- Records the message that replaces a dead letter, which can be retried only once (G17).
UPDATE lockstep_dead_letters SET replacement = @replacement WHERE id = @id AND replacement = ''

-- name: Causes
-- Returns the causes of open dead letters. Each is one step along the index (O2). Without failed_at in the comparison, SQLite would read
-- all letters of a cause to get past them.
WITH RECURSIVE g (actor_type, operation, error_kind) AS (
	SELECT * FROM (SELECT d.actor_type, d.operation, d.error_kind FROM lockstep_dead_letters d INDEXED BY lockstep_dead_letters_cause
		WHERE d.replacement = '' ORDER BY d.actor_type, d.operation, d.error_kind LIMIT 1)
	UNION ALL
	SELECT n.actor_type, n.operation, n.error_kind FROM g CROSS JOIN lockstep_dead_letters n
	WHERE n.id = (SELECT d.id FROM lockstep_dead_letters d INDEXED BY lockstep_dead_letters_cause
		WHERE d.replacement = '' AND (d.actor_type, d.operation, d.error_kind, d.failed_at) > (+g.actor_type, +g.operation, +g.error_kind, 9223372036854775807)
		ORDER BY d.actor_type, d.operation, d.error_kind LIMIT 1))
SELECT actor_type, operation, error_kind FROM g

-- name: LettersCount
-- Returns when the last open dead letter of a cause failed, when the first did, and how many there are (O2).
SELECT coalesce((SELECT d.failed_at FROM lockstep_dead_letters d INDEXED BY lockstep_dead_letters_cause
	WHERE d.replacement = '' AND d.actor_type = @actor_type AND d.operation = @operation AND d.error_kind = @error_kind
		AND (d.failed_at, d.id) > (@from, @from_id) AND (d.failed_at, d.id) < (@to, @to_id)
	ORDER BY d.failed_at DESC LIMIT 1), 0), coalesce(min(g.failed_at), 0), count(*)
FROM (SELECT d.failed_at FROM lockstep_dead_letters d INDEXED BY lockstep_dead_letters_cause
	WHERE d.replacement = '' AND d.actor_type = @actor_type AND d.operation = @operation AND d.error_kind = @error_kind
		AND (d.failed_at, d.id) > (@from, @from_id) AND (d.failed_at, d.id) < (@to, @to_id)
	ORDER BY d.failed_at LIMIT @limit) g

-- name: LettersNewestOfCauses
-- Lists the open dead letters of a cause, the newest first (O2).
SELECT d.failed_at, d.id, d.actor_type, d.operation, d.error_kind, d.actor_id, d.sequence, d.attempts, d.enqueued_at, d.replacement, 0
FROM lockstep_dead_letters d INDEXED BY lockstep_dead_letters_cause
WHERE d.replacement = '' AND d.actor_type = @actor_type AND d.operation = @operation AND d.error_kind = @error_kind
	AND (d.failed_at, d.id) > (@from, @from_id) AND (d.failed_at, d.id) < (@to, @to_id)
ORDER BY d.failed_at DESC, d.id DESC LIMIT @limit

-- name: LettersOldestOfCauses
-- Lists the open dead letters of a cause in the order in which they are retried, with the lengths of their mailboxes (O9).
SELECT d.failed_at, d.id, d.actor_type, d.operation, d.error_kind, d.actor_id, d.sequence, d.attempts, d.enqueued_at, d.replacement,
	coalesce((SELECT i.next_sequence - i.head_sequence FROM lockstep_instances i WHERE i.id = d.instance_id), 0)
FROM lockstep_dead_letters d INDEXED BY lockstep_dead_letters_cause
WHERE d.replacement = '' AND d.actor_type = @actor_type AND d.operation = @operation AND d.error_kind = @error_kind
	AND (d.failed_at, d.id) > (@from, @from_id) AND (d.failed_at, d.id) < (@to, @to_id)
ORDER BY d.failed_at, d.id LIMIT @limit

-- name: LettersNewestOpen
-- Lists open dead letters, the newest first (O2).
SELECT d.failed_at, d.id, d.actor_type, d.operation, d.error_kind, d.actor_id, d.sequence, d.attempts, d.enqueued_at, d.replacement, 0
FROM lockstep_dead_letters d INDEXED BY lockstep_dead_letters_open
WHERE d.replacement = '' AND @actor_type IN ('', d.actor_type) AND @operation IN ('', d.operation) AND @error_kind IN ('', d.error_kind)
	AND (d.failed_at, d.id) > (@from, @from_id) AND (d.failed_at, d.id) < (@to, @to_id)
ORDER BY d.failed_at DESC, d.id DESC LIMIT @limit

-- name: LettersNewestWithRetried
-- Lists all dead letters, the newest first (G17).
SELECT d.failed_at, d.id, d.actor_type, d.operation, d.error_kind, d.actor_id, d.sequence, d.attempts, d.enqueued_at, d.replacement, 0
FROM lockstep_dead_letters d INDEXED BY lockstep_dead_letters_failed
WHERE @actor_type IN ('', d.actor_type) AND @operation IN ('', d.operation) AND @error_kind IN ('', d.error_kind)
	AND (d.failed_at, d.id) > (@from, @from_id) AND (d.failed_at, d.id) < (@to, @to_id)
ORDER BY d.failed_at DESC, d.id DESC LIMIT @limit

-- name: DeadInsert
-- Keeps a message that failed permanently as a dead letter (G16, D48).
INSERT INTO lockstep_dead_letters (id, instance_id, actor_type, actor_id, sequence, operation, arguments, origin,
	idempotency_key, fingerprint, attempts, max_attempts, enqueued_at, available_at, failed_at, error_kind, error_text, stack, meta)
VALUES (@id, @instance_id, @actor_type, @actor_id, @sequence, @operation, @arguments, @origin, @idempotency_key, @fingerprint, @attempts, @max_attempts, @enqueued_at, @available_at, @failed_at, @error_kind, @error_text, @stack, @meta)
ON CONFLICT DO NOTHING

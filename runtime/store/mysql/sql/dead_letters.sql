-- name: DeadLetters
-- Returns the newest dead letters (G17).
SELECT d.id, d.instance_id, d.sequence, d.operation, d.arguments, d.origin, d.idempotency_key, d.fingerprint, d.attempts,
	d.max_attempts, d.enqueued_at, d.available_at, d.failed_at, 'dead', NULL, NULL, d.error_kind, d.meta, NULL, 0, d.actor_type, d.actor_id,
	d.error_text, d.replacement
FROM lockstep_dead_letters d ORDER BY d.failed_at DESC, d.id DESC LIMIT @limit

-- name: DeadLetter
-- Returns a dead letter (G17).
SELECT d.id, d.instance_id, d.sequence, d.operation, d.arguments, d.origin, d.idempotency_key, d.fingerprint, d.attempts,
	d.max_attempts, d.enqueued_at, d.available_at, d.failed_at, 'dead', NULL, NULL, d.error_kind, d.meta, NULL, 0, d.actor_type, d.actor_id,
	d.error_text, d.replacement
FROM lockstep_dead_letters d WHERE d.id = @id

-- name: DeadReplace
-- Records the message that replaces a dead letter, which can be retried only once (G17).
UPDATE lockstep_dead_letters SET replacement = @replacement WHERE id = @id AND replacement = ''

-- name: NextCause
-- Returns the next cause of open dead letters (O2).
SELECT d.actor_type, d.operation, d.error_kind FROM lockstep_dead_letters d FORCE INDEX (lockstep_dead_letters_cause)
WHERE d.replacement = '' AND (d.actor_type > @actor_type OR d.actor_type = @actor_type AND d.operation > @operation
	OR d.actor_type = @actor_type AND d.operation = @operation AND d.error_kind > @error_kind)
ORDER BY d.actor_type, d.operation, d.error_kind LIMIT 1

-- name: LettersCount
-- Returns when the last open dead letter of a cause failed, when the first did, and how many there are (O2).
SELECT COALESCE((SELECT d.failed_at FROM lockstep_dead_letters d FORCE INDEX (lockstep_dead_letters_cause)
	WHERE d.replacement = '' AND d.actor_type = @actor_type AND d.operation = @operation AND d.error_kind = @error_kind
		AND d.failed_at >= @from AND (d.failed_at > @from OR d.id > @from_id) AND d.failed_at <= @to AND (d.failed_at < @to OR d.id < @to_id)
	ORDER BY d.failed_at DESC LIMIT 1), 0), COALESCE(MIN(g.failed_at), 0), COUNT(*)
FROM (SELECT d.failed_at FROM lockstep_dead_letters d FORCE INDEX (lockstep_dead_letters_cause)
	WHERE d.replacement = '' AND d.actor_type = @actor_type AND d.operation = @operation AND d.error_kind = @error_kind
		AND d.failed_at >= @from AND (d.failed_at > @from OR d.id > @from_id) AND d.failed_at <= @to AND (d.failed_at < @to OR d.id < @to_id)
	ORDER BY d.failed_at LIMIT @limit) g

-- name: LettersNewestOfCauses
-- Lists the open dead letters of a cause, the newest first (O2).
SELECT d.failed_at, d.id, d.actor_type, d.operation, d.error_kind, d.actor_id, d.sequence, d.attempts, d.enqueued_at, d.replacement, 0
FROM lockstep_dead_letters d FORCE INDEX (lockstep_dead_letters_cause)
WHERE d.replacement = '' AND d.actor_type = @actor_type AND d.operation = @operation AND d.error_kind = @error_kind
	AND d.failed_at >= @from AND (d.failed_at > @from OR d.id > @from_id) AND d.failed_at <= @to AND (d.failed_at < @to OR d.id < @to_id)
ORDER BY d.failed_at DESC, d.id DESC LIMIT @limit

-- name: LettersOldestOfCauses
-- Lists the open dead letters of a cause in the order in which they are retried, with the lengths of their mailboxes (O9).
SELECT d.failed_at, d.id, d.actor_type, d.operation, d.error_kind, d.actor_id, d.sequence, d.attempts, d.enqueued_at, d.replacement,
	COALESCE((SELECT i.next_sequence - i.head_sequence FROM lockstep_instances i WHERE i.id = d.instance_id), 0)
FROM lockstep_dead_letters d FORCE INDEX (lockstep_dead_letters_cause)
WHERE d.replacement = '' AND d.actor_type = @actor_type AND d.operation = @operation AND d.error_kind = @error_kind
	AND d.failed_at >= @from AND (d.failed_at > @from OR d.id > @from_id) AND d.failed_at <= @to AND (d.failed_at < @to OR d.id < @to_id)
ORDER BY d.failed_at, d.id LIMIT @limit

-- name: LettersNewestOpen
-- Lists open dead letters, the newest first (O2).
SELECT d.failed_at, d.id, d.actor_type, d.operation, d.error_kind, d.actor_id, d.sequence, d.attempts, d.enqueued_at, d.replacement, 0
FROM lockstep_dead_letters d FORCE INDEX (lockstep_dead_letters_open)
WHERE d.replacement = '' AND @actor_type IN ('', d.actor_type) AND @operation IN ('', d.operation) AND @error_kind IN ('', d.error_kind)
	AND d.failed_at >= @from AND (d.failed_at > @from OR d.id > @from_id) AND d.failed_at <= @to AND (d.failed_at < @to OR d.id < @to_id)
ORDER BY d.failed_at DESC, d.id DESC LIMIT @limit

-- name: LettersNewestWithRetried
-- Lists all dead letters, the newest first (G17).
SELECT d.failed_at, d.id, d.actor_type, d.operation, d.error_kind, d.actor_id, d.sequence, d.attempts, d.enqueued_at, d.replacement, 0
FROM lockstep_dead_letters d FORCE INDEX (lockstep_dead_letters_failed)
WHERE @actor_type IN ('', d.actor_type) AND @operation IN ('', d.operation) AND @error_kind IN ('', d.error_kind)
	AND d.failed_at >= @from AND (d.failed_at > @from OR d.id > @from_id) AND d.failed_at <= @to AND (d.failed_at < @to OR d.id < @to_id)
ORDER BY d.failed_at DESC, d.id DESC LIMIT @limit

-- name: DeadInsert
-- Keeps messages that failed permanently as dead letters (G16, D48).
INSERT INTO lockstep_dead_letters (id, instance_id, actor_type, actor_id, sequence, operation, arguments, origin,
	idempotency_key, fingerprint, attempts, max_attempts, enqueued_at, available_at, failed_at, error_kind, error_text, stack, meta)
VALUES /*each*/(@id, @instance_id, @actor_type, @actor_id, @sequence, @operation, @arguments, @origin, @idempotency_key, @fingerprint, @attempts, @max_attempts, @enqueued_at, @available_at, @failed_at, @error_kind, @error_text, @stack, @meta)/*end*/
ON DUPLICATE KEY UPDATE failed_at = VALUES(failed_at)

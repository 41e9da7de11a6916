-- name: KeyFingerprint
-- Returns the fingerprint of the message that has an idempotency key (S34).
SELECT m.fingerprint
FROM lockstep_instances i CROSS JOIN lockstep_messages m ON m.instance_id = i.id
WHERE i.actor_type = @actor_type AND i.actor_id = @actor_id AND m.idempotency_key = @idempotency_key

-- name: KeyFingerprint
-- Returns the fingerprint of the message that has an idempotency key (S34).
SELECT m.fingerprint
FROM lockstep.lockstep_instances i
	CROSS JOIN LATERAL (
		SELECT * FROM lockstep.lockstep_messages o WHERE o.instance_id = i.id AND o.idempotency_key = @idempotency_key::text OFFSET 0) m
WHERE i.actor_type = @actor_type::text AND i.actor_id = @actor_id::text

-- name: KeyFingerprint
-- Returns the fingerprint of the message that has an idempotency key (S34).
SELECT m.fingerprint
FROM lockstep_instances i FORCE INDEX (lockstep_instances_actor)
	STRAIGHT_JOIN lockstep_messages m FORCE INDEX (lockstep_messages_key) ON m.instance_key = CONCAT(i.id, '/', @idempotency_key)
WHERE i.actor_type = @actor_type AND i.actor_id = @actor_id

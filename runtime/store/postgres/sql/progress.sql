-- name: ReportsForget
-- Deletes completed reports of effects by primary key, unless they are in the history of a run (N4).
DELETE FROM lockstep.lockstep_messages WHERE id = ANY (ARRAY(
	SELECT m.id FROM unnest(@ids::text[]) AS k (id) CROSS JOIN LATERAL (
		SELECT * FROM lockstep.lockstep_messages o WHERE o.id = k.id FOR UPDATE SKIP LOCKED) m
	WHERE m.status = 'completed' AND m.history IS NULL))

-- name: Chain
-- Lists messages of an actor backwards from one of them, down to a sequence, and whether each may be deleted as a report (N4).
WITH RECURSIVE chain (id, previous, sequence, disposable, depth) AS (
	SELECT m.id, m.previous, m.sequence, m.status = 'completed' AND m.history IS NULL, 1 FROM lockstep_messages m WHERE m.id = @from
	UNION ALL
	SELECT m.id, m.previous, m.sequence, m.status = 'completed' AND m.history IS NULL, chain.depth + 1
	FROM chain JOIN lockstep_messages m ON m.id = chain.previous WHERE chain.sequence > @first AND chain.depth < @depth)
SELECT id, previous, sequence, disposable FROM chain

-- name: MessageRelink
-- Makes a message follow another one, because those between them are deleted (N4).
UPDATE lockstep_messages SET previous = @previous WHERE id = @id

-- name: TailSet
-- Names the newest message of an actor, because those after it are deleted (N4).
UPDATE lockstep_instances SET tail = @tail WHERE id = @id

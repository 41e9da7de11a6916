-- name: AuditAdd
-- Stores an entry, unless its request was recorded before (O6, O7).
INSERT INTO lockstep.lockstep_audit (id, request_key, operator, via, kind, action, resource, resource_id, reason, detail, arguments, outcome,
	summary, recorded_at)
VALUES (@id::text, @request_key::text, @operator::text, @via::text, @kind::text, @action::text, @resource::text,
	@resource_id::text, @reason::text, @detail::text, @arguments::text, @outcome::text,
	'', (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint))
ON CONFLICT DO NOTHING

-- name: AuditByKey
-- Returns the entry of a request (O7).
SELECT id, recorded_at, operator, via, kind, action, resource, resource_id, reason, detail, arguments, outcome, summary, result
FROM lockstep.lockstep_audit WHERE request_key = @request_key::text

-- name: AuditFinish
-- Stores the outcome of an action (O6).
UPDATE lockstep.lockstep_audit SET outcome = @outcome::text, summary = @summary::text, result = @result::text WHERE request_key = @request_key::text

-- name: AuditForget
-- Deletes the oldest entries.
DELETE FROM lockstep.lockstep_audit WHERE id = ANY (ARRAY(
	SELECT id FROM lockstep.lockstep_audit
	WHERE recorded_at > 0 AND recorded_at <= (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint) - @age::bigint
	ORDER BY recorded_at LIMIT @limit::bigint FOR UPDATE SKIP LOCKED))

-- name: AuditByTime
-- Lists all entries, the newest first (O2).
SELECT id, recorded_at, operator, via, kind, action, resource, resource_id, reason, detail, arguments, outcome, summary, NULL::text
FROM lockstep.lockstep_audit
WHERE @resource_id::text IN ('', resource_id) AND @operator::text IN ('', operator) AND @action::text IN ('', action) AND @kind::text IN ('', kind)
	AND recorded_at > 0 AND recorded_at >= @since::bigint AND (recorded_at, id) < (@before::bigint, @before_id::text)
ORDER BY recorded_at DESC, id DESC LIMIT @limit::bigint

-- name: AuditByObject
-- Lists the entries of one object, the newest first (O2).
SELECT id, recorded_at, operator, via, kind, action, resource, resource_id, reason, detail, arguments, outcome, summary, NULL::text
FROM lockstep.lockstep_audit
WHERE resource_id <> '' AND resource_id = @resource_id::text AND @operator::text IN ('', operator) AND @action::text IN ('', action) AND @kind::text IN ('', kind)
	AND recorded_at >= @since::bigint AND (recorded_at, id) < (@before::bigint, @before_id::text)
ORDER BY recorded_at DESC, id DESC LIMIT @limit::bigint

-- name: AuditByOperator
-- Lists the entries of one operator, the newest first (O2).
SELECT id, recorded_at, operator, via, kind, action, resource, resource_id, reason, detail, arguments, outcome, summary, NULL::text
FROM lockstep.lockstep_audit
WHERE @resource_id::text IN ('', resource_id) AND operator <> '' AND operator = @operator::text AND @action::text IN ('', action) AND @kind::text IN ('', kind)
	AND recorded_at >= @since::bigint AND (recorded_at, id) < (@before::bigint, @before_id::text)
ORDER BY recorded_at DESC, id DESC LIMIT @limit::bigint

-- name: AuditByAction
-- Lists the entries of one action, the newest first (O2).
SELECT id, recorded_at, operator, via, kind, action, resource, resource_id, reason, detail, arguments, outcome, summary, NULL::text
FROM lockstep.lockstep_audit
WHERE @resource_id::text IN ('', resource_id) AND @operator::text IN ('', operator) AND action <> '' AND action = @action::text AND @kind::text IN ('', kind)
	AND recorded_at >= @since::bigint AND (recorded_at, id) < (@before::bigint, @before_id::text)
ORDER BY recorded_at DESC, id DESC LIMIT @limit::bigint

-- name: AuditByKind
-- Lists the entries of one kind, the newest first (O2).
SELECT id, recorded_at, operator, via, kind, action, resource, resource_id, reason, detail, arguments, outcome, summary, NULL::text
FROM lockstep.lockstep_audit
WHERE @resource_id::text IN ('', resource_id) AND @operator::text IN ('', operator) AND @action::text IN ('', action) AND kind <> '' AND kind = @kind::text
	AND recorded_at >= @since::bigint AND (recorded_at, id) < (@before::bigint, @before_id::text)
ORDER BY recorded_at DESC, id DESC LIMIT @limit::bigint

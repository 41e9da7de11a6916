-- name: PresenceLeaseBegin
-- Creates a lease. It exists already if the outcome of an earlier commit was not known.
INSERT INTO lockstep.lockstep_presence_leases (id, lease_until)
VALUES (@lease::text, (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint) + @duration::bigint)
ON CONFLICT (id) DO UPDATE SET lease_until = excluded.lease_until

-- name: PresenceLeaseRenew
-- Renews a lease unless it has expired (P3, P4).
UPDATE lockstep.lockstep_presence_leases
SET lease_until = (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint) + @duration::bigint
WHERE id = @lease::text AND lease_until > (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint)

-- name: PresenceSet
-- Adds or changes people.
INSERT INTO lockstep.lockstep_presence (lease, place, person, name, picture, doing)
SELECT @lease::text, v.* FROM unnest(@place::text[], @person::text[], @name::text[], @picture::text[], @doing::text[]) AS v
ON CONFLICT (place, person, lease) DO UPDATE SET name = excluded.name, picture = excluded.picture, doing = excluded.doing

-- name: PresenceRemove
-- Removes people who left (P2). The lease is compared as an expression, so that no plan reads all rows of the lease for each person.
DELETE FROM lockstep.lockstep_presence WHERE ctid = ANY (ARRAY(
	SELECT (SELECT r.ctid FROM lockstep.lockstep_presence r WHERE r.place = v.place AND r.person = v.person AND r.lease || '' = @lease::text)
	FROM unnest(@place::text[], @person::text[]) AS v (place, person)))

-- name: PresenceRead
-- Returns the rows of a place whose leases hold (P3).
SELECT r.person, r.name, r.picture, r.doing FROM lockstep.lockstep_presence r
WHERE r.place = @place::text AND (SELECT l.lease_until FROM lockstep.lockstep_presence_leases l WHERE l.id = r.lease)
	> (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint)
ORDER BY r.person, r.lease LIMIT @limit::bigint

-- name: PresenceLeaseExpired
-- Returns a lease that expired long ago.
SELECT id FROM lockstep.lockstep_presence_leases
WHERE lease_until <= (SELECT (extract(epoch FROM clock_timestamp()) * 1000000)::bigint + @offset::bigint) - @age::bigint LIMIT 1 FOR UPDATE SKIP LOCKED

-- name: PresenceSweep
-- Deletes some rows of an expired lease.
DELETE FROM lockstep.lockstep_presence WHERE ctid = ANY (ARRAY(
	SELECT r.ctid FROM lockstep.lockstep_presence r WHERE r.lease = @lease::text LIMIT @limit::bigint))

-- name: PresenceLeaseDelete
-- Deletes an expired lease after its last row.
DELETE FROM lockstep.lockstep_presence_leases WHERE id = @lease::text

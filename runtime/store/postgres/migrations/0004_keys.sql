-- Counters of changes to tables that live queries follow by a key. Each session has its own rows, and a row lists the last keys that it
-- has counted. A column in lockstep_row_changes would make this migration wait for open transactions, and all writers behind it.
CREATE TABLE lockstep.lockstep_key_changes (
	source  text    COLLATE "C" NOT NULL,
	session integer NOT NULL, -- the backend's process id, or 0 for the sum of ended sessions
	n       bigint  NOT NULL,
	recent  text    COLLATE "C" NOT NULL DEFAULT '',
	PRIMARY KEY (source, session)
) WITH (fillfactor = 50);

-- Accounts with grants on single tables, and the owners of trigger functions, get the rights that they have on the other counters.
DO $body$ DECLARE
	earlier regclass := $name$lockstep.lockstep_row_changes$name$;
	added regclass := $name$lockstep.lockstep_key_changes$name$;
	given record;
BEGIN
	FOR given IN SELECT a.* FROM pg_catalog.pg_class c, aclexplode(coalesce(c.relacl, acldefault('r', c.relowner))) a WHERE c.oid = earlier LOOP
		EXECUTE format('GRANT %s ON %s TO %s', given.privilege_type, added, CASE given.grantee WHEN 0 THEN 'PUBLIC' ELSE given.grantee::regrole::text END);
	END LOOP;
END $body$;

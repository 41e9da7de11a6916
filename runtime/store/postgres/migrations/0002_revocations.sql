-- Rights that were revoked from open pages, identified by hashes and kept for some minutes. The newest row stays, so that
-- positions continue. A transaction that adds a row first locks the placeholder row at position 0.
CREATE TABLE lockstep.lockstep_revocations (
	position   bigint NOT NULL PRIMARY KEY,
	id         text   COLLATE "C" NOT NULL,
	principal  text   COLLATE "C" NOT NULL,
	session    text   COLLATE "C" NOT NULL,
	actor      text   COLLATE "C" NOT NULL,
	revoked_at bigint NOT NULL
);

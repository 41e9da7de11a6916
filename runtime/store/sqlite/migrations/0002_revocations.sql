-- Rights that were revoked from open pages, identified by hashes and kept for some minutes. The newest row stays, so that
-- positions continue.
CREATE TABLE lockstep_revocations (
	position   INTEGER NOT NULL PRIMARY KEY,
	id         TEXT    NOT NULL,
	principal  TEXT    NOT NULL,
	session    TEXT    NOT NULL,
	actor      TEXT    NOT NULL,
	revoked_at INTEGER NOT NULL
) STRICT;

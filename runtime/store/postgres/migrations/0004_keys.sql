-- Counters of changes to tables that live queries follow by a key. Each session has its own rows, and a row lists the last keys that it
-- has counted. A column in lockstep_row_changes would make this migration wait for open transactions, and all writers behind it.
CREATE TABLE lockstep.lockstep_key_changes (
	source  text    COLLATE "C" NOT NULL,
	session integer NOT NULL, -- the backend's process id, or 0 for the sum of ended sessions
	n       bigint  NOT NULL,
	recent  text    COLLATE "C" NOT NULL DEFAULT '',
	PRIMARY KEY (source, session)
) WITH (fillfactor = 50);

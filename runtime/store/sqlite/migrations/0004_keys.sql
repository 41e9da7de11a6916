-- Counters of changes to tables that live queries follow by a key. A row lists the last keys that it has counted.
CREATE TABLE lockstep_key_changes (
	source TEXT    NOT NULL PRIMARY KEY,
	n      INTEGER NOT NULL,
	recent TEXT    NOT NULL
) STRICT, WITHOUT ROWID;

-- Counters of changes to tables that live queries follow by a key. Each session has its own rows, and a row lists the last keys that it
-- has counted. A column in lockstep_row_changes would make this migration wait for open transactions, and all writers behind it.
CREATE TABLE IF NOT EXISTS lockstep_key_changes (
	source  VARBINARY(255) NOT NULL,
	session BIGINT         NOT NULL, -- the connection's id, or 0 for the sum of merged rows
	n       BIGINT         NOT NULL,
	recent  VARBINARY(256) NOT NULL DEFAULT '',
	PRIMARY KEY (source, session)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

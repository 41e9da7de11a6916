-- Rights that were revoked from open pages, identified by hashes and kept for some minutes. The newest row stays, so that
-- positions keep increasing. A transaction that adds a row locks the row at position 0, which exists only for that lock.
CREATE TABLE IF NOT EXISTS lockstep_revocations (
	position   BIGINT         NOT NULL,
	id         VARBINARY(191) NOT NULL,
	principal  VARBINARY(191) NOT NULL,
	session    VARBINARY(191) NOT NULL,
	actor      VARBINARY(191) NOT NULL,
	revoked_at BIGINT         NOT NULL,
	PRIMARY KEY (position)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

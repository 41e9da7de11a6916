-- name: ActionBegin
-- If a commit action ends the transaction, later statements do not commit by themselves and can be rolled back (G12).
SET SESSION autocommit = 0

-- name: ActionEnd
-- Restores the setting that ActionBegin changed (G12).
SET SESSION autocommit = 1

-- name: ActionSavepoint
-- This savepoint exists as long as the transaction does. It shows whether a commit action ended the transaction (G12).
SAVEPOINT lockstep_action

-- name: ActionRelease
-- This savepoint exists as long as the transaction does. It shows whether a commit action ended the transaction (G12).
RELEASE SAVEPOINT lockstep_action

-- name: Database
-- Returns the id of the database, to refuse transactions of other databases, and the session's text settings (G1, D01).
SELECT d.installation, @@SESSION.character_set_client, @@SESSION.collation_connection, @@SESSION.character_set_results,
	@@SESSION.sql_mode
FROM lockstep_schema_migrations d WHERE d.version = 1

-- name: SessionTexts
-- Makes the session of an application use UTF-8, and refuse texts that are too long (D01).
SET SESSION character_set_client = @character_set_client, SESSION collation_connection = @collation_connection, SESSION character_set_results = @character_set_results,
	SESSION sql_mode = @sql_mode

-- name: SessionIdentify
-- Returns the id of this session, and the upper bits of UUID_SHORT, which are the server's id and the time of its start (G11, Q15).
SELECT CONNECTION_ID(), CAST(UUID_SHORT() >> 24 AS SIGNED)

-- name: Connection
-- Returns the number of this connection in the server's list, if the server shows it.
SELECT id FROM information_schema.processlist WHERE id = CONNECTION_ID()

-- name: ConnectionWorks
-- Reports whether the server is executing a statement of a connection that does not answer.
SELECT command <> 'Sleep' FROM information_schema.processlist WHERE id = @id AND id <> CONNECTION_ID()

-- name: StandbyWait
-- Reports whether a commit has waited for a semi-synchronous replica for more than a second. An account without PROCESS sees its own sessions (G35).
SELECT COUNT(*) > 0 FROM information_schema.processlist WHERE state LIKE 'Waiting for semi-sync ACK%' AND time > 1

-- name: Begin
-- Transactions make a flush visible as a whole.
START TRANSACTION READ WRITE

-- name: Commit
-- Transactions make a flush visible as a whole.
COMMIT

-- name: Rollback
-- Undoes the whole transaction.
ROLLBACK

-- name: IsolationSession
-- Lets each transaction of the store's own connections see what was committed before it got a lock (D30).
SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED

-- name: IsolationDirty
-- Lets the next transaction read uncommitted rows, to find out which actors other transactions are creating.
SET TRANSACTION ISOLATION LEVEL READ UNCOMMITTED

-- name: Session
-- Sets what the store needs, whatever the DSN says. The server must not shorten texts (D01).
SET SESSION autocommit = 1,
	SESSION sql_mode = 'STRICT_ALL_TABLES,NO_ENGINE_SUBSTITUTION',
	SESSION innodb_lock_wait_timeout = @innodb_lock_wait_timeout,
	SESSION unique_checks = 1,
	SESSION character_set_client = 'utf8mb4',
	SESSION collation_connection = 'utf8mb4_bin',
	SESSION character_set_results = 'utf8mb4'

-- name: SessionBorrow
-- Does the same as Session and IsolationSession on a connection of the application, and remembers its own settings.
SET @lockstep_autocommit = @@SESSION.autocommit,
	@lockstep_isolation = @@SESSION.transaction_isolation,
	@lockstep_sql_mode = @@SESSION.sql_mode,
	@lockstep_innodb_lock_wait_timeout = @@SESSION.innodb_lock_wait_timeout,
	@lockstep_unique_checks = @@SESSION.unique_checks,
	@lockstep_character_set_client = @@SESSION.character_set_client,
	@lockstep_collation_connection = @@SESSION.collation_connection,
	@lockstep_character_set_results = @@SESSION.character_set_results,
	SESSION autocommit = 1,
	SESSION transaction_isolation = 'READ-COMMITTED',
	SESSION sql_mode = 'STRICT_ALL_TABLES,NO_ENGINE_SUBSTITUTION',
	SESSION innodb_lock_wait_timeout = @innodb_lock_wait_timeout,
	SESSION unique_checks = 1,
	SESSION character_set_client = 'utf8mb4',
	SESSION collation_connection = 'utf8mb4_bin',
	SESSION character_set_results = 'utf8mb4'

-- name: SessionReturn
-- Restores the settings of a connection that belongs to the application.
SET SESSION autocommit = @lockstep_autocommit,
	SESSION transaction_isolation = @lockstep_isolation,
	SESSION sql_mode = @lockstep_sql_mode,
	SESSION innodb_lock_wait_timeout = @lockstep_innodb_lock_wait_timeout,
	SESSION unique_checks = @lockstep_unique_checks,
	SESSION character_set_client = @lockstep_character_set_client,
	SESSION collation_connection = @lockstep_collation_connection,
	SESSION character_set_results = @lockstep_character_set_results

-- name: Savepoint
-- Savepoints let one refused item of a flush be rolled back alone.
SAVEPOINT lockstep_item

-- name: RollbackTo
-- Savepoints let one refused item of a flush be rolled back alone.
ROLLBACK TO SAVEPOINT lockstep_item

-- name: ReleaseSavepoint
-- Savepoints let one refused item of a flush be rolled back alone.
RELEASE SAVEPOINT lockstep_item

-- name: Server
-- Returns the server's version and its settings for packets and durability (D08).
SELECT VERSION(), @@GLOBAL.max_allowed_packet, @@GLOBAL.innodb_flush_log_at_trx_commit, @@GLOBAL.log_bin,
	@@GLOBAL.sync_binlog, DATABASE()

-- name: Clock
-- Returns the server's time in UTC. It is read after the locks are held (D09, D41).
SELECT TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(6))

-- name: ClockMessages
-- Does the same as Clock, and counts the messages that exist. Those of enqueues rarely do, and counting costs less than reading none (D09, D27).
SELECT TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(6)), COUNT(*)
FROM lockstep_messages m FORCE INDEX (PRIMARY) WHERE m.id IN (/*each*/@id/*end*/)

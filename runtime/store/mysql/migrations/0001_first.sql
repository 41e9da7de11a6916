-- The tables of Lockstep. Times are microseconds since the epoch by the server's clock. Ids and names are stored and compared as
-- bytes. Documents are the JSON text that Go encoded. Nothing cascades: related rows are deleted explicitly, in one transaction.
-- Every step can be run again, since each commits by itself.

-- A lease for each process that has people at a place. Rows of presence are visible until their lease expires.
CREATE TABLE IF NOT EXISTS lockstep_presence_leases (
	id          VARBINARY(191) NOT NULL,
	lease_until BIGINT         NOT NULL,
	PRIMARY KEY (id),
	KEY lockstep_presence_expiry (lease_until)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- Who has a page open at a place: a row for each person and process.
CREATE TABLE IF NOT EXISTS lockstep_presence (
	place   VARBINARY(191)  NOT NULL,
	person  VARBINARY(191)  NOT NULL,
	lease   VARBINARY(191)  NOT NULL,
	name    VARBINARY(255)  NOT NULL,
	picture VARBINARY(2048) NOT NULL,
	doing   VARBINARY(32)   NOT NULL,
	PRIMARY KEY (place, person, lease),
	KEY lockstep_presence_lease (lease)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

CREATE TABLE IF NOT EXISTS lockstep_processes (
	id            VARBINARY(191) NOT NULL,
	kind          VARBINARY(191) NOT NULL,
	host          VARBINARY(255) NOT NULL,
	pid           BIGINT         NOT NULL,
	metadata      LONGTEXT,
	started_at    BIGINT         NOT NULL,
	beat_at       BIGINT         NOT NULL,
	stopped_at    BIGINT,
	watched_until BIGINT         NOT NULL DEFAULT 0,
	questions     LONGTEXT,
	state         VARBINARY(16)  NOT NULL,
	PRIMARY KEY (id),
	CHECK (state IN ('running', 'draining', 'stopped'))
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- The last report of each process, as compressed JSON. Processes report, and answer the questions of another one, until its watched_until.
CREATE TABLE IF NOT EXISTS lockstep_reports (
	process    VARBINARY(191) NOT NULL,
	written_at BIGINT         NOT NULL,
	report     MEDIUMBLOB     NOT NULL,
	PRIMARY KEY (process)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- One incarnation of an actor. The live mailbox is the range [head_sequence, next_sequence). While the instance has an owner, its first
-- message is claimed. Everything about an actor is written under the lock of this row.
CREATE TABLE IF NOT EXISTS lockstep_instances (
	id                   VARBINARY(191) NOT NULL,
	actor_type           VARBINARY(191) NOT NULL,
	actor_id             VARBINARY(191) NOT NULL,
	head_sequence        BIGINT         NOT NULL DEFAULT 1,
	next_sequence        BIGINT         NOT NULL DEFAULT 1,
	head_id              VARBINARY(191) NOT NULL DEFAULT '', -- id of the message head_sequence
	tail                 VARBINARY(191) NOT NULL DEFAULT '', -- id of the newest message
	owner                VARBINARY(191),
	token                VARBINARY(255),
	generation           BIGINT         NOT NULL DEFAULT 0,
	lease_until          BIGINT         NOT NULL DEFAULT 0,
	paused_at            BIGINT,
	revision             BIGINT         NOT NULL DEFAULT 0, -- sequence of the last message that committed state
	message_id           VARBINARY(191) NOT NULL DEFAULT '', -- of that message
	broadcast_revision   BIGINT         NOT NULL DEFAULT 0,
	broadcast_message_id VARBINARY(191) NOT NULL DEFAULT '',
	history_id           VARBINARY(191) NOT NULL DEFAULT '', -- id of the last message in the history of the unfinished run
	created_at           BIGINT         NOT NULL,
	last_used_at         BIGINT         NOT NULL,
	codec                VARBINARY(16)  NOT NULL DEFAULT 'json',
	state_version        BIGINT         NOT NULL DEFAULT 0,
	state                LONGTEXT,
	PRIMARY KEY (id),
	UNIQUE KEY lockstep_instances_actor (actor_type, actor_id),
	KEY lockstep_instances_owner (owner), -- for recovery: running turns, of which there are few
	CHECK (head_sequence <= next_sequence),
	CHECK ((owner IS NULL) = (token IS NULL))
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- Paused actors, so that operators find them without another index on the instances, which every turn writes.
CREATE TABLE IF NOT EXISTS lockstep_paused (
	instance_id VARBINARY(191) NOT NULL PRIMARY KEY,
	paused_at   BIGINT         NOT NULL,
	KEY lockstep_paused_at (paused_at)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- How turns have changed states, for actor types with a journal. An entry has the old values of what changed.
CREATE TABLE IF NOT EXISTS lockstep_journal (
	instance_id VARBINARY(191) NOT NULL,
	revision    BIGINT         NOT NULL,
	expires_at  BIGINT         NOT NULL,
	entry       LONGTEXT       NOT NULL,
	PRIMARY KEY (instance_id, revision),
	KEY lockstep_journal_expires (expires_at)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- All messages, from their enqueue on. Ids grow with time, so rows are appended. There is no index by instance and sequence,
-- because it would be written at a different place for each actor. Live messages are found through the tables instances, ready and
-- queued. The history of an actor is found by following previous from its instance's tail. The generated columns are NULL for most
-- rows, so that their index entries are appended too.
CREATE TABLE IF NOT EXISTS lockstep_messages (
	id              VARBINARY(191) NOT NULL,
	instance_id     VARBINARY(191) NOT NULL,
	sequence        BIGINT         NOT NULL,
	previous        VARBINARY(191) NOT NULL DEFAULT '', -- id of the instance's message before, or ''
	operation       VARBINARY(191) NOT NULL,
	arguments       LONGTEXT,
	origin          VARBINARY(16)  NOT NULL,
	idempotency_key VARBINARY(191),
	fingerprint     VARBINARY(191),
	attempts        BIGINT         NOT NULL DEFAULT 0, -- that have ended
	max_attempts    BIGINT         NOT NULL,
	enqueued_at     BIGINT         NOT NULL,
	available_at    BIGINT         NOT NULL,
	finished_at     BIGINT,
	status          VARBINARY(16)  NOT NULL, -- live, completed, rejected, dead
	result          LONGTEXT,
	rejection       LONGTEXT,
	error_kind      TEXT,
	error_text      LONGTEXT,
	meta            LONGTEXT,
	caller          LONGTEXT, -- the step of a run that waits for the end
	priority        BIGINT         NOT NULL DEFAULT 0,
	history         LONGTEXT, -- what the turn added to the history of the actor's run
	history_before  VARBINARY(191), -- id of the message with the entry before
	instance_key    VARBINARY(383) GENERATED ALWAYS AS (CONCAT(instance_id, '/', idempotency_key)) STORED,
	prunable_at     BIGINT GENERATED ALWAYS AS (CASE WHEN status IN ('completed', 'rejected') THEN finished_at END) STORED,
	PRIMARY KEY (id),
	UNIQUE KEY lockstep_messages_key (instance_key),
	KEY lockstep_messages_prunable (prunable_at) -- for retention: the oldest that may go
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- The latest run of each actor that had one.
CREATE TABLE IF NOT EXISTS lockstep_runs (
	instance_id VARBINARY(191) NOT NULL,
	id          VARBINARY(191) NOT NULL, -- that of the start message
	actor_type  VARBINARY(191) NOT NULL,
	actor_id    VARBINARY(191) NOT NULL,
	workflow    VARBINARY(191) NOT NULL,
	status      VARBINARY(16)  NOT NULL,
	result      LONGTEXT,
	rejection   LONGTEXT,
	error_kind  TEXT,
	error_text  LONGTEXT,
	first_sequence BIGINT NOT NULL, -- with which its history begins
	history_id  VARBINARY(191) NOT NULL, -- id of the last message in its history, once it has ended
	started_at  BIGINT         NOT NULL,
	ended_at    BIGINT,
	PRIMARY KEY (instance_id),
	KEY lockstep_runs_status (status, started_at, id),
	CHECK (status IN ('running', 'completed', 'failed', 'cancelled', 'terminated'))
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- One row for each mailbox whose head waits. The head may be claimed from due_at on. That is the time at which it becomes
-- available, or a later time if the actor yielded, or never (the largest integer) while the actor is paused.
CREATE TABLE IF NOT EXISTS lockstep_ready (
	instance_id VARBINARY(191) NOT NULL,
	actor_type  VARBINARY(191) NOT NULL,
	priority    BIGINT         NOT NULL DEFAULT 0,
	due_at      BIGINT         NOT NULL,
	PRIMARY KEY (instance_id),
	KEY lockstep_ready_pick (priority, due_at, actor_type)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- Live messages behind the head of their mailbox.
CREATE TABLE IF NOT EXISTS lockstep_queued (
	instance_id VARBINARY(191) NOT NULL,
	sequence    BIGINT         NOT NULL,
	message_id  VARBINARY(191) NOT NULL,
	PRIMARY KEY (instance_id, sequence)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- next_at is the next occurrence on the reminder's grid, due_at when to try it, tries
-- the number of failed tries since the last success.
CREATE TABLE IF NOT EXISTS lockstep_reminders (
	instance_id  VARBINARY(191) NOT NULL,
	operation    VARBINARY(191) NOT NULL,
	reminder_key VARBINARY(191) NOT NULL,
	actor_type   VARBINARY(191) NOT NULL,
	arguments    LONGTEXT,
	period       BIGINT         NOT NULL, -- between occurrences, or 0
	calendar     VARBINARY(191) NOT NULL DEFAULT '', -- a location and an expression of five fields
	catch_up     VARBINARY(16)  NOT NULL,
	next_at      BIGINT         NOT NULL,
	due_at       BIGINT         NOT NULL,
	tries        BIGINT         NOT NULL DEFAULT 0,
	PRIMARY KEY (instance_id, operation, reminder_key),
	KEY lockstep_reminders_due (due_at, instance_id, operation, reminder_key),
	KEY lockstep_reminders_type (actor_type, due_at, instance_id, operation, reminder_key),
	CHECK (period >= 0),
	CHECK (catch_up IN ('latest', 'all'))
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- A pending effect may be taken from due_at on; while it is owned, that is the end of the owner's lease.
-- tried_before counts the attempts before an operator retried it. An effect that was put into no queue is in one of its own name, without
-- limits, partition and priority.
CREATE TABLE IF NOT EXISTS lockstep_effects (
	id            VARBINARY(191) NOT NULL,
	instance_id   VARBINARY(191) NOT NULL,
	message_id    VARBINARY(191) NOT NULL,
	name          VARBINARY(191) NOT NULL,
	queue         VARBINARY(191) NOT NULL,
	partition_key VARBINARY(192) NOT NULL DEFAULT '',
	priority      BIGINT         NOT NULL DEFAULT 0,
	weight        BIGINT         NOT NULL DEFAULT 1,
	arguments     LONGTEXT,
	done          VARBINARY(191),
	failed        VARBINARY(191),
	attempts      BIGINT         NOT NULL DEFAULT 0,
	max_attempts  BIGINT         NOT NULL,
	tried_before  BIGINT         NOT NULL DEFAULT 0,
	owner         VARBINARY(191),
	due_at        BIGINT         NOT NULL,
	finished_at   BIGINT,
	error_kind    TEXT,
	error_text    LONGTEXT,
	meta          LONGTEXT,
	state         VARBINARY(16)  NOT NULL DEFAULT 'pending',
	PRIMARY KEY (id),
	KEY lockstep_effects_due (state, due_at),
	KEY lockstep_effects_queue (state, queue, partition_key, priority, due_at),
	KEY lockstep_effects_finished (state, finished_at, id, name),
	KEY lockstep_effects_owner (owner),
	KEY lockstep_effects_instance (instance_id, message_id),
	CHECK (attempts >= 0),
	CHECK (state IN ('pending', 'failed'))
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- The state of the limits of each queue and its partitions. A missing row allows a full burst.
CREATE TABLE IF NOT EXISTS lockstep_queue_limits (
	queue         VARBINARY(191) NOT NULL,
	partition_key VARBINARY(192) NOT NULL, -- '' for the queue
	full_at       BIGINT         NOT NULL, -- from when a full burst can start
	stopped_until BIGINT         NOT NULL,
	PRIMARY KEY (queue, partition_key)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- Messages from actor to actor, not yet in their mailbox; position is the order of staging. due_at is when to try it. It
-- is never (the largest integer) while an earlier message of the same sender to the same target could not be delivered.
CREATE TABLE IF NOT EXISTS lockstep_sends (
	position        BIGINT         NOT NULL AUTO_INCREMENT,
	id              VARBINARY(191) NOT NULL,
	instance_id     VARBINARY(191) NOT NULL, -- of the sender
	message_id      VARBINARY(191) NOT NULL, -- that sent it
	target_type     VARBINARY(191) NOT NULL,
	target_id       VARBINARY(191) NOT NULL,
	operation       VARBINARY(191) NOT NULL,
	arguments       LONGTEXT,
	idempotency_key VARBINARY(191),
	fingerprint     VARBINARY(191),
	max_attempts    BIGINT         NOT NULL,
	available_at    BIGINT         NOT NULL,
	due_at          BIGINT         NOT NULL,
	tries           BIGINT         NOT NULL DEFAULT 0, -- failed ones
	meta            LONGTEXT,
	caller          LONGTEXT, -- the step of a run that waits for the end
	priority        BIGINT         NOT NULL DEFAULT 0,
	PRIMARY KEY (position),
	UNIQUE KEY lockstep_sends_id (id),
	KEY lockstep_sends_due (due_at, position),
	KEY lockstep_sends_pair (instance_id, target_type, target_id, position),
	KEY lockstep_sends_message (message_id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- Broadcasts that were not delivered to subscribers yet. An actor has at most one row, because a newer broadcast includes the older one.
CREATE TABLE IF NOT EXISTS lockstep_broadcasts (
	instance_id  VARBINARY(191) NOT NULL,
	id           VARBINARY(191) NOT NULL,
	actor_type   VARBINARY(191) NOT NULL,
	actor_id     VARBINARY(191) NOT NULL,
	revision     BIGINT         NOT NULL,
	previous     BIGINT         NOT NULL,
	message_id   VARBINARY(191) NOT NULL,
	names        LONGTEXT       NOT NULL,
	shared       LONGTEXT       NOT NULL,
	owner        VARBINARY(191),
	claimed_at   BIGINT         NOT NULL,
	PRIMARY KEY (instance_id),
	UNIQUE KEY lockstep_broadcasts_id (id),
	KEY lockstep_broadcasts_claimed (claimed_at)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- What operators did. An entry is committed before its action starts, and gets its outcome afterwards. Repetitions of a request have
-- the same request_key, and return the result of the first.
CREATE TABLE IF NOT EXISTS lockstep_audit (
	id          VARBINARY(191) NOT NULL,
	request_key VARBINARY(191) NOT NULL,
	recorded_at BIGINT         NOT NULL,
	operator    VARBINARY(191) NOT NULL,
	via         VARBINARY(191) NOT NULL,
	kind        VARBINARY(16)  NOT NULL,
	action      VARBINARY(191) NOT NULL,
	resource    VARBINARY(191) NOT NULL,
	resource_id VARBINARY(383) NOT NULL,
	reason      LONGTEXT       NOT NULL,
	detail      LONGTEXT       NOT NULL,
	arguments   LONGTEXT,
	outcome     VARBINARY(16)  NOT NULL,
	summary     LONGTEXT       NOT NULL,
	result      LONGTEXT,
	PRIMARY KEY (id),
	UNIQUE KEY lockstep_audit_key (request_key),
	KEY lockstep_audit_at (recorded_at, id),
	KEY lockstep_audit_object (resource_id, recorded_at, id),
	KEY lockstep_audit_operator (operator, recorded_at, id),
	KEY lockstep_audit_action (action, recorded_at, id),
	KEY lockstep_audit_kind (kind, recorded_at, id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- Complete copies of messages that failed permanently. The retention of messages does not delete them.
CREATE TABLE IF NOT EXISTS lockstep_dead_letters (
	id              VARBINARY(191) NOT NULL, -- the message's id
	instance_id     VARBINARY(191) NOT NULL,
	actor_type      VARBINARY(191) NOT NULL,
	actor_id        VARBINARY(191) NOT NULL,
	sequence        BIGINT         NOT NULL,
	operation       VARBINARY(191) NOT NULL,
	arguments       LONGTEXT,
	origin          VARBINARY(16)  NOT NULL,
	idempotency_key VARBINARY(191),
	fingerprint     VARBINARY(191),
	attempts        BIGINT         NOT NULL,
	max_attempts    BIGINT         NOT NULL,
	enqueued_at     BIGINT         NOT NULL,
	available_at    BIGINT         NOT NULL,
	failed_at       BIGINT         NOT NULL,
	error_kind      VARBINARY(191) NOT NULL,
	error_text      LONGTEXT       NOT NULL,
	stack           LONGTEXT       NOT NULL,
	meta            LONGTEXT,
	replacement     VARBINARY(191) NOT NULL DEFAULT '', -- id of the message that a retry made
	PRIMARY KEY (id),
	KEY lockstep_dead_letters_actor (replacement, actor_type, actor_id, instance_id),
	KEY lockstep_dead_letters_cause (replacement, actor_type, operation, error_kind, failed_at, id),
	KEY lockstep_dead_letters_open (replacement, failed_at, id),
	KEY lockstep_dead_letters_failed (failed_at, id),
	KEY lockstep_dead_letters_instance (instance_id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- Starting points for deleting the history of destroyed instances, backwards: the tail and each dead letter, because retention may
-- have deleted the messages between them.
CREATE TABLE IF NOT EXISTS lockstep_tombstones (
	instance_id VARBINARY(191) NOT NULL,
	message_id  VARBINARY(191) NOT NULL,
	PRIMARY KEY (instance_id, message_id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

-- Counters of changes to the tables that live queries follow. Each session has its own rows, so writers do not wait for each other.
CREATE TABLE IF NOT EXISTS lockstep_row_changes (
	source  VARBINARY(255) NOT NULL,
	session BIGINT         NOT NULL, -- the connection's id, or 0 for the sum of merged rows
	n       BIGINT         NOT NULL,
	PRIMARY KEY (source, session)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;

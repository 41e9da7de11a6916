-- The tables of Lockstep. Times are microseconds since the epoch, documents the JSON text that Go encoded, ids UUIDs made by
-- clients; every key is compared byte by byte. Nothing cascades: related rows are deleted explicitly, in one transaction.
-- Tables that most flushes write have no CHECK constraints, because the server compiles them again for each statement.

-- A lease for each process that has people at a place. Rows of presence are visible until their lease expires.
CREATE TABLE lockstep.lockstep_presence_leases (
	id          text   COLLATE "C" NOT NULL PRIMARY KEY,
	lease_until bigint NOT NULL
);
CREATE INDEX lockstep_presence_expiry ON lockstep.lockstep_presence_leases (lease_until);

-- Who has a page open at a place: a row for each person and process.
CREATE TABLE lockstep.lockstep_presence (
	place   text COLLATE "C" NOT NULL,
	person  text COLLATE "C" NOT NULL,
	lease   text COLLATE "C" NOT NULL,
	name    text NOT NULL,
	picture text NOT NULL,
	doing   text NOT NULL,
	PRIMARY KEY (place, person, lease)
);
CREATE INDEX lockstep_presence_lease ON lockstep.lockstep_presence (lease);

CREATE TABLE lockstep.lockstep_processes (
	id            text   COLLATE "C" NOT NULL PRIMARY KEY,
	kind          text   NOT NULL,
	host          text   NOT NULL,
	pid           bigint NOT NULL,
	metadata      text,
	started_at    bigint NOT NULL,
	beat_at       bigint NOT NULL,
	stopped_at    bigint,
	watched_until bigint NOT NULL DEFAULT 0,
	questions     text,
	state         text   NOT NULL CHECK (state IN ('running', 'draining', 'stopped'))
);

-- The last report of each process, as compressed JSON. Processes report, and answer the questions of another one, until its watched_until.
CREATE TABLE lockstep.lockstep_reports (
	process    text   COLLATE "C" NOT NULL PRIMARY KEY,
	written_at bigint NOT NULL,
	report     bytea  NOT NULL
);

-- One incarnation of an actor. The live mailbox is the range [head_sequence, next_sequence). While the instance has an owner, its first
-- message is claimed. No full unique index is on a column that changes, so that a lock never has to grow into a stronger one.
CREATE TABLE lockstep.lockstep_instances (
	id                   text   COLLATE "C" NOT NULL PRIMARY KEY,
	actor_type           text   COLLATE "C" NOT NULL,
	actor_id             text   COLLATE "C" NOT NULL,
	head_sequence        bigint NOT NULL DEFAULT 1,
	next_sequence        bigint NOT NULL DEFAULT 1,
	head_id              text   COLLATE "C" NOT NULL DEFAULT '', -- id of the message head_sequence
	owner                text   COLLATE "C",
	token                text   COLLATE "C",
	generation           bigint NOT NULL DEFAULT 0,
	lease_until          bigint NOT NULL DEFAULT 0,
	paused_at            bigint,
	revision             bigint NOT NULL DEFAULT 0, -- sequence of the last message that committed state
	message_id           text   COLLATE "C" NOT NULL DEFAULT '', -- of that message
	broadcast_revision   bigint NOT NULL DEFAULT 0,
	broadcast_message_id text   COLLATE "C" NOT NULL DEFAULT '',
	history_id           text   COLLATE "C" NOT NULL DEFAULT '', -- id of the last message in the history of the unfinished run
	active               boolean NOT NULL DEFAULT false, -- see lockstep_instances_active
	created_at           bigint NOT NULL,
	last_used_at         bigint NOT NULL,
	codec                text   NOT NULL DEFAULT 'json',
	state_version        bigint NOT NULL DEFAULT 0,
	state                text
) WITH (fillfactor = 70);

CREATE UNIQUE INDEX lockstep_instances_actor ON lockstep.lockstep_instances (actor_type, actor_id);

-- For recovery: what a dead process owns, and claims with an expired lease. An instance is active while it has an owner, and stays so between
-- the steps of a run. Its updates then change no indexed column, so the server writes no index entries for them.
CREATE INDEX lockstep_instances_active ON lockstep.lockstep_instances (active) WHERE active;

-- Paused actors, so that operators find them without another index on the instances, which every turn writes.
CREATE TABLE lockstep.lockstep_paused (
	instance_id text   COLLATE "C" NOT NULL PRIMARY KEY,
	paused_at   bigint NOT NULL
);

CREATE INDEX lockstep_paused_at ON lockstep.lockstep_paused (paused_at);

-- How turns have changed states, for actor types with a journal. An entry has the old values of what changed.
CREATE TABLE lockstep.lockstep_journal (
	instance_id text   COLLATE "C" NOT NULL,
	revision    bigint NOT NULL,
	expires_at  bigint NOT NULL,
	entry       text   NOT NULL,
	PRIMARY KEY (instance_id, revision)
);

CREATE INDEX lockstep_journal_expires ON lockstep.lockstep_journal (expires_at);

-- All messages, live and finished.
CREATE TABLE lockstep.lockstep_messages (
	id              text   COLLATE "C" NOT NULL PRIMARY KEY,
	instance_id     text   COLLATE "C" NOT NULL,
	sequence        bigint NOT NULL,
	operation       text   COLLATE "C" NOT NULL,
	arguments       text,
	origin          text   NOT NULL,
	idempotency_key text   COLLATE "C",
	fingerprint     text   COLLATE "C",
	attempts        bigint NOT NULL, -- that have ended
	max_attempts    bigint NOT NULL,
	enqueued_at     bigint NOT NULL,
	available_at    bigint NOT NULL,
	finished_at     bigint,
	status          text   NOT NULL, -- live, completed, rejected, dead
	result          text,
	rejection       text,
	error_kind      text,
	error_text      text,
	meta            text,
	caller          text, -- the step of a run that waits for the end
	priority        bigint NOT NULL DEFAULT 0,
	history         text, -- what the turn added to the history of the actor's run
	history_before  text   COLLATE "C" -- id of the message with the entry before
);

-- The latest run of each actor that had one.
CREATE TABLE lockstep.lockstep_runs (
	instance_id text   COLLATE "C" NOT NULL PRIMARY KEY,
	id          text   COLLATE "C" NOT NULL, -- that of the start message
	actor_type  text   COLLATE "C" NOT NULL,
	actor_id    text   COLLATE "C" NOT NULL,
	workflow    text   COLLATE "C" NOT NULL,
	status      text   COLLATE "C" NOT NULL, -- running, completed, failed, cancelled, terminated
	result      text,
	rejection   text,
	error_kind  text,
	error_text  text,
	first_sequence bigint NOT NULL, -- with which its history begins
	history_id  text   COLLATE "C" NOT NULL, -- id of the last message in its history, once it has ended
	started_at  bigint NOT NULL,
	ended_at    bigint
);

CREATE INDEX lockstep_runs_status ON lockstep.lockstep_runs (status, started_at, id);

CREATE UNIQUE INDEX lockstep_messages_sequence ON lockstep.lockstep_messages (instance_id, sequence);

CREATE UNIQUE INDEX lockstep_messages_key ON lockstep.lockstep_messages (instance_id, idempotency_key)
	WHERE idempotency_key IS NOT NULL;

-- For retention: the oldest finished messages.
CREATE INDEX lockstep_messages_finished ON lockstep.lockstep_messages (finished_at)
	WHERE status IN ('completed', 'rejected');

-- One row for each mailbox whose head waits. due_at is the time from which it may be claimed: when the head becomes available,
-- later if the actor yielded, or never (the largest integer) while the actor is paused.
CREATE TABLE lockstep.lockstep_ready (
	instance_id text   COLLATE "C" NOT NULL PRIMARY KEY,
	actor_type  text   COLLATE "C" NOT NULL,
	priority    bigint NOT NULL DEFAULT 0,
	due_at      bigint NOT NULL
);

CREATE INDEX lockstep_ready_pick ON lockstep.lockstep_ready (priority, due_at, actor_type);

-- next_at is the next occurrence on the reminder's grid, due_at when to try it, tries
-- the number of failed tries since the last success.
CREATE TABLE lockstep.lockstep_reminders (
	id          bigint GENERATED BY DEFAULT AS IDENTITY PRIMARY KEY,
	instance_id text   COLLATE "C" NOT NULL,
	operation   text   COLLATE "C" NOT NULL,
	key         text   COLLATE "C" NOT NULL,
	actor_type  text   COLLATE "C" NOT NULL,
	arguments   text,
	interval    bigint NOT NULL CHECK (interval >= 0),
	calendar    text   NOT NULL DEFAULT '', -- a location and an expression of five fields
	catch_up    text   NOT NULL CHECK (catch_up IN ('latest', 'all')),
	next_at     bigint NOT NULL,
	due_at      bigint NOT NULL,
	tries       bigint NOT NULL DEFAULT 0
);

CREATE UNIQUE INDEX lockstep_reminders_name ON lockstep.lockstep_reminders (instance_id, operation, key);

-- The expression orders reminders that are due together. As columns, and without the condition on actor_type, these indexes would attract
-- other statements that are planned while the table is empty.
CREATE INDEX lockstep_reminders_due ON lockstep.lockstep_reminders (due_at, (instance_id || ' ' || operation || ' ' || key));

CREATE INDEX lockstep_reminders_type ON lockstep.lockstep_reminders (actor_type, due_at, (instance_id || ' ' || operation || ' ' || key))
	WHERE actor_type <> '';

-- A pending effect may be taken from due_at on; while it is owned, that is the end of the owner's lease.
-- tried_before counts the attempts before an operator retried it. An effect that was put into no queue is in one of its own name, without
-- limits, partition and priority.
CREATE TABLE lockstep.lockstep_effects (
	id            text   COLLATE "C" NOT NULL PRIMARY KEY,
	instance_id   text   COLLATE "C" NOT NULL,
	message_id    text   COLLATE "C" NOT NULL,
	name          text   COLLATE "C" NOT NULL,
	queue         text   COLLATE "C" NOT NULL,
	partition_key text   COLLATE "C" NOT NULL DEFAULT '',
	priority      bigint NOT NULL DEFAULT 0,
	weight        bigint NOT NULL DEFAULT 1,
	arguments     text,
	done          text   COLLATE "C",
	failed        text   COLLATE "C",
	attempts      bigint NOT NULL DEFAULT 0,
	max_attempts  bigint NOT NULL,
	tried_before  bigint NOT NULL DEFAULT 0,
	owner         text   COLLATE "C",
	due_at        bigint NOT NULL,
	finished_at   bigint,
	error_kind    text,
	error_text    text,
	meta          text,
	state         text   NOT NULL DEFAULT 'pending' -- or failed
);

-- Only statements that compare due_at with 0 can use this index. The others must read by queue, even if there are few effects when they are planned.
CREATE INDEX lockstep_effects_due ON lockstep.lockstep_effects (due_at) WHERE state = 'pending' AND due_at > 0;

CREATE INDEX lockstep_effects_queue ON lockstep.lockstep_effects (queue, partition_key, priority, due_at) WHERE state = 'pending';

CREATE INDEX lockstep_effects_failed ON lockstep.lockstep_effects (finished_at, id, name) WHERE state = 'failed';

CREATE INDEX lockstep_effects_owner ON lockstep.lockstep_effects (owner) WHERE owner IS NOT NULL;

CREATE INDEX lockstep_effects_instance ON lockstep.lockstep_effects (instance_id);

-- What the limits of a queue, and of its partitions, remember. A row that is missing allows a full burst.
CREATE TABLE lockstep.lockstep_queue_limits (
	queue         text   COLLATE "C" NOT NULL,
	partition_key text   COLLATE "C" NOT NULL, -- '' for the queue
	full_at       bigint NOT NULL, -- from when a full burst can start
	stopped_until bigint NOT NULL,
	PRIMARY KEY (queue, partition_key)
);

-- Messages from actor to actor, not yet in their mailbox; position is the order of staging. due_at is when to try it. It
-- is never (the largest integer) while an earlier message of the same sender to the same target could not be delivered.
CREATE TABLE lockstep.lockstep_sends (
	position        bigint GENERATED BY DEFAULT AS IDENTITY PRIMARY KEY,
	id              text   COLLATE "C" NOT NULL,
	instance_id     text   COLLATE "C" NOT NULL, -- of the sender
	message_id      text   COLLATE "C" NOT NULL, -- that sent it
	target_type     text   COLLATE "C" NOT NULL,
	target_id       text   COLLATE "C" NOT NULL,
	operation       text   COLLATE "C" NOT NULL,
	arguments       text,
	idempotency_key text   COLLATE "C",
	fingerprint     text   COLLATE "C",
	max_attempts    bigint NOT NULL,
	available_at    bigint NOT NULL,
	due_at          bigint NOT NULL,
	tries           bigint NOT NULL DEFAULT 0, -- failed ones
	meta            text,
	caller          text, -- the step of a run that waits for the end
	priority        bigint NOT NULL DEFAULT 0
);

CREATE UNIQUE INDEX lockstep_sends_id ON lockstep.lockstep_sends (id);

CREATE INDEX lockstep_sends_due ON lockstep.lockstep_sends (due_at, position);

CREATE INDEX lockstep_sends_pair ON lockstep.lockstep_sends (instance_id, target_type, target_id, position);

-- Undelivered broadcasts. An actor has at most one row, because a newer broadcast includes the older one.
CREATE TABLE lockstep.lockstep_broadcasts (
	instance_id text   COLLATE "C" NOT NULL PRIMARY KEY,
	id          text   COLLATE "C" NOT NULL,
	actor_type  text   COLLATE "C" NOT NULL,
	actor_id    text   COLLATE "C" NOT NULL,
	revision    bigint NOT NULL,
	previous    bigint NOT NULL,
	message_id  text   COLLATE "C" NOT NULL,
	names       text   NOT NULL,
	shared      text   NOT NULL,
	owner       text   COLLATE "C",
	claimed_at  bigint NOT NULL
);

CREATE INDEX lockstep_broadcasts_id ON lockstep.lockstep_broadcasts (id);

CREATE INDEX lockstep_broadcasts_claimed ON lockstep.lockstep_broadcasts (claimed_at);

CREATE INDEX lockstep_broadcasts_owner ON lockstep.lockstep_broadcasts (owner) WHERE owner IS NOT NULL;

-- What operators did. An entry is committed before its action starts, and gets its outcome afterwards. Repetitions of a request have
-- the same request_key, and return the result of the first.
CREATE TABLE lockstep.lockstep_audit (
	id          text   COLLATE "C" NOT NULL PRIMARY KEY,
	request_key text   COLLATE "C" NOT NULL,
	recorded_at bigint NOT NULL,
	operator    text   COLLATE "C" NOT NULL,
	via         text   COLLATE "C" NOT NULL,
	kind        text   COLLATE "C" NOT NULL,
	action      text   COLLATE "C" NOT NULL,
	resource    text   COLLATE "C" NOT NULL,
	resource_id text   COLLATE "C" NOT NULL,
	reason      text   NOT NULL,
	detail      text   NOT NULL,
	arguments   text,
	outcome     text   COLLATE "C" NOT NULL,
	summary     text   NOT NULL,
	result      text
);

CREATE UNIQUE INDEX lockstep_audit_key ON lockstep.lockstep_audit (request_key);

-- Only statements that repeat its condition can use one of these indexes. With the wrong one, they would read all entries to find a rare one.
CREATE INDEX lockstep_audit_at ON lockstep.lockstep_audit (recorded_at, id) WHERE recorded_at > 0;

CREATE INDEX lockstep_audit_object ON lockstep.lockstep_audit (resource_id, recorded_at, id) WHERE resource_id <> '';

CREATE INDEX lockstep_audit_operator ON lockstep.lockstep_audit (operator, recorded_at, id) WHERE operator <> '';

CREATE INDEX lockstep_audit_action ON lockstep.lockstep_audit (action, recorded_at, id) WHERE action <> '';

CREATE INDEX lockstep_audit_kind ON lockstep.lockstep_audit (kind, recorded_at, id) WHERE kind <> '';

-- Full copies of messages that failed permanently. Message retention does not delete them.
CREATE TABLE lockstep.lockstep_dead_letters (
	id              text   COLLATE "C" NOT NULL PRIMARY KEY, -- the message's id
	instance_id     text   COLLATE "C" NOT NULL,
	actor_type      text   COLLATE "C" NOT NULL,
	actor_id        text   COLLATE "C" NOT NULL,
	sequence        bigint NOT NULL,
	operation       text   COLLATE "C" NOT NULL,
	arguments       text,
	origin          text   NOT NULL,
	idempotency_key text   COLLATE "C",
	fingerprint     text   COLLATE "C",
	attempts        bigint NOT NULL,
	max_attempts    bigint NOT NULL,
	enqueued_at     bigint NOT NULL,
	available_at    bigint NOT NULL,
	failed_at       bigint NOT NULL,
	error_kind      text   COLLATE "C" NOT NULL,
	error_text      text   NOT NULL,
	stack           text   NOT NULL,
	meta            text,
	replacement     text   COLLATE "C" NOT NULL DEFAULT '' -- id of the message that a retry made
);

CREATE INDEX lockstep_dead_letters_actor ON lockstep.lockstep_dead_letters (actor_type, actor_id) WHERE replacement = '';

-- The conditions on operation and failed_at are always true. Only statements that repeat them can use an index, whatever the statistics say.
CREATE INDEX lockstep_dead_letters_cause ON lockstep.lockstep_dead_letters (actor_type, operation, error_kind, failed_at, id)
	WHERE replacement = '' AND operation <> '';

CREATE INDEX lockstep_dead_letters_open ON lockstep.lockstep_dead_letters (failed_at, id) WHERE replacement = '' AND failed_at > 0;

CREATE INDEX lockstep_dead_letters_failed ON lockstep.lockstep_dead_letters (failed_at, id) WHERE failed_at > 0;

CREATE INDEX lockstep_dead_letters_instance ON lockstep.lockstep_dead_letters (instance_id);

-- Destroyed instances whose history is still to be deleted.
CREATE TABLE lockstep.lockstep_tombstones (
	instance_id text COLLATE "C" NOT NULL PRIMARY KEY
);

-- Counters of changes to the tables that live queries follow. Each session has its own rows, so writers do not wait for each other.
CREATE TABLE lockstep.lockstep_row_changes (
	source  text    COLLATE "C" NOT NULL,
	session integer NOT NULL, -- the backend's process id, or 0 for the sum of ended sessions
	n       bigint  NOT NULL,
	PRIMARY KEY (source, session)
) WITH (fillfactor = 50);

-- MarkChanged for programs in other languages.
CREATE OR REPLACE FUNCTION lockstep.lockstep_mark_changed(name text) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $body$
BEGIN
	INSERT INTO lockstep.lockstep_row_changes AS c VALUES (name, pg_backend_pid(), 1 + (random() * 1048575)::int)
	ON CONFLICT (source, session) DO UPDATE SET n = c.n + excluded.n;
EXCEPTION WHEN undefined_table THEN
	RETURN;
END $body$;

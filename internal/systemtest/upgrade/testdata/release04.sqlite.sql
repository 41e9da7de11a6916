-- Format 2, as testdata/app of commit f563696e has left it. Written by TestWriteDumps; do not edit.
PRAGMA auto_vacuum = 0;
BEGIN;
CREATE TABLE lockstep_additive_schema_migrations (version BIGINT NOT NULL PRIMARY KEY, installed_at BIGINT NOT NULL);
CREATE TABLE lockstep_audit (
	id          TEXT    NOT NULL PRIMARY KEY,
	request_key TEXT    NOT NULL,
	recorded_at INTEGER NOT NULL,
	operator    TEXT    NOT NULL,
	via         TEXT    NOT NULL,
	kind        TEXT    NOT NULL,
	action      TEXT    NOT NULL,
	resource    TEXT    NOT NULL,
	resource_id TEXT    NOT NULL,
	reason      TEXT    NOT NULL,
	detail      TEXT    NOT NULL,
	arguments   TEXT,
	outcome     TEXT    NOT NULL,
	summary     TEXT    NOT NULL,
	result      TEXT
) STRICT, WITHOUT ROWID;
CREATE TABLE lockstep_broadcasts (
	instance_id TEXT    NOT NULL PRIMARY KEY,
	id          TEXT    NOT NULL UNIQUE,
	actor_type  TEXT    NOT NULL,
	actor_id    TEXT    NOT NULL,
	revision    INTEGER NOT NULL,
	previous    INTEGER NOT NULL,
	message_id  TEXT    NOT NULL,
	names       TEXT    NOT NULL,
	shared      TEXT    NOT NULL,
	owner       TEXT,
	claimed_at  INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE lockstep_dead_letters (
	id              TEXT    NOT NULL PRIMARY KEY, -- the message's id
	instance_id     TEXT    NOT NULL,
	actor_type      TEXT    NOT NULL,
	actor_id        TEXT    NOT NULL,
	sequence        INTEGER NOT NULL,
	operation       TEXT    NOT NULL,
	arguments       TEXT,
	origin          TEXT    NOT NULL,
	idempotency_key TEXT,
	fingerprint     TEXT,
	attempts        INTEGER NOT NULL,
	max_attempts    INTEGER NOT NULL,
	enqueued_at     INTEGER NOT NULL,
	available_at    INTEGER NOT NULL,
	failed_at       INTEGER NOT NULL,
	error_kind      TEXT    NOT NULL,
	error_text      TEXT    NOT NULL,
	stack           TEXT    NOT NULL,
	meta            TEXT,
	replacement     TEXT    NOT NULL DEFAULT '' -- id of the message that a retry made
) STRICT, WITHOUT ROWID;
CREATE TABLE lockstep_effects (
	id            TEXT    NOT NULL PRIMARY KEY,
	instance_id   TEXT    NOT NULL,
	message_id    TEXT    NOT NULL,
	name          TEXT    NOT NULL,
	queue         TEXT    NOT NULL,
	partition_key TEXT   NOT NULL DEFAULT '',
	priority      INTEGER NOT NULL DEFAULT 0,
	weight        INTEGER NOT NULL DEFAULT 1,
	arguments     TEXT,
	done          TEXT,
	failed        TEXT,
	attempts      INTEGER NOT NULL DEFAULT 0 CHECK (attempts >= 0),
	max_attempts  INTEGER NOT NULL,
	tried_before  INTEGER NOT NULL DEFAULT 0,
	owner         TEXT,
	due_at        INTEGER NOT NULL,
	finished_at   INTEGER,
	error_kind    TEXT,
	error_text    TEXT,
	meta          TEXT,
	state         TEXT    NOT NULL DEFAULT 'pending' CHECK (state IN ('pending', 'failed'))
) STRICT, WITHOUT ROWID;
CREATE TABLE lockstep_instances (
	id                   TEXT    NOT NULL PRIMARY KEY,
	actor_type           TEXT    NOT NULL,
	actor_id             TEXT    NOT NULL,
	head_sequence        INTEGER NOT NULL DEFAULT 1,
	next_sequence        INTEGER NOT NULL DEFAULT 1,
	head_id              TEXT    NOT NULL DEFAULT '', -- id of the message head_sequence
	tail                 TEXT    NOT NULL DEFAULT '', -- id of the newest message
	owner                TEXT,
	token                TEXT,
	generation           INTEGER NOT NULL DEFAULT 0,
	lease_until          INTEGER NOT NULL DEFAULT 0,
	paused_at            INTEGER,
	revision             INTEGER NOT NULL DEFAULT 0, -- sequence of the last message that committed state
	message_id           TEXT    NOT NULL DEFAULT '', -- of that message
	broadcast_revision   INTEGER NOT NULL DEFAULT 0,
	broadcast_message_id TEXT    NOT NULL DEFAULT '',
	history_id           TEXT    NOT NULL DEFAULT '', -- id of the last message in the history of the unfinished run
	created_at           INTEGER NOT NULL,
	last_used_at         INTEGER NOT NULL,
	codec                TEXT    NOT NULL DEFAULT 'json',
	state_version        INTEGER NOT NULL DEFAULT 0,
	state                TEXT
) STRICT, WITHOUT ROWID;
CREATE TABLE lockstep_journal (
	instance_id TEXT    NOT NULL,
	revision    INTEGER NOT NULL,
	expires_at  INTEGER NOT NULL,
	entry       TEXT    NOT NULL,
	PRIMARY KEY (instance_id, revision)
) STRICT, WITHOUT ROWID;
CREATE TABLE lockstep_messages (
	id              TEXT    NOT NULL PRIMARY KEY,
	instance_id     TEXT    NOT NULL,
	sequence        INTEGER NOT NULL,
	previous        TEXT    NOT NULL, -- id of the instance's message before, or ''
	operation       TEXT    NOT NULL,
	arguments       TEXT,
	origin          TEXT    NOT NULL,
	idempotency_key TEXT,
	fingerprint     TEXT,
	attempts        INTEGER NOT NULL, -- that have ended
	max_attempts    INTEGER NOT NULL,
	enqueued_at     INTEGER NOT NULL,
	available_at    INTEGER NOT NULL,
	finished_at     INTEGER,
	status          TEXT    NOT NULL, -- live, completed, rejected, dead
	result          TEXT,
	rejection       TEXT,
	error_kind      TEXT,
	error_text      TEXT,
	meta            TEXT,
	caller          TEXT, -- the step of a run that waits for the end
	priority        INTEGER NOT NULL DEFAULT 0,
	history         TEXT, -- what the turn added to the history of the actor's run
	history_before  TEXT  -- id of the message with the entry before
) STRICT, WITHOUT ROWID;
CREATE TABLE lockstep_paused (
	instance_id TEXT    NOT NULL PRIMARY KEY,
	paused_at   INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE lockstep_presence (
	place   TEXT NOT NULL,
	person  TEXT NOT NULL,
	lease   TEXT NOT NULL,
	name    TEXT NOT NULL,
	picture TEXT NOT NULL,
	doing   TEXT NOT NULL,
	PRIMARY KEY (place, person, lease)
) STRICT;
CREATE TABLE lockstep_presence_leases (
	id          TEXT    NOT NULL PRIMARY KEY,
	lease_until INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE lockstep_processes (
	id            TEXT    NOT NULL PRIMARY KEY,
	kind          TEXT    NOT NULL,
	host          TEXT    NOT NULL,
	pid           INTEGER NOT NULL,
	metadata      TEXT,
	locked        INTEGER NOT NULL, -- 1 if a process lock shows whether it is alive
	started_at    INTEGER NOT NULL,
	beat_at       INTEGER NOT NULL,
	stopped_at    INTEGER,
	watched_until INTEGER NOT NULL DEFAULT 0,
	questions     TEXT,
	state         TEXT    NOT NULL CHECK (state IN ('running', 'draining', 'stopped'))
) STRICT, WITHOUT ROWID;
CREATE TABLE lockstep_queue_limits (
	queue         TEXT    NOT NULL,
	partition_key TEXT    NOT NULL, -- '' for the queue
	full_at       INTEGER NOT NULL, -- from when a full burst can start
	stopped_until INTEGER NOT NULL,
	PRIMARY KEY (queue, partition_key)
) STRICT, WITHOUT ROWID;
CREATE TABLE lockstep_queued (
	instance_id TEXT    NOT NULL,
	sequence    INTEGER NOT NULL,
	message_id  TEXT    NOT NULL,
	PRIMARY KEY (instance_id, sequence)
) STRICT, WITHOUT ROWID;
CREATE TABLE lockstep_ready (
	instance_id TEXT    NOT NULL PRIMARY KEY,
	actor_type  TEXT    NOT NULL,
	priority    INTEGER NOT NULL DEFAULT 0,
	due_at      INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE lockstep_reminders (
	instance_id TEXT    NOT NULL,
	operation   TEXT    NOT NULL,
	key         TEXT    NOT NULL,
	actor_type  TEXT    NOT NULL,
	arguments   TEXT,
	interval    INTEGER NOT NULL CHECK (interval >= 0),
	calendar    TEXT    NOT NULL DEFAULT '', -- a location and an expression of five fields
	catch_up    TEXT    NOT NULL CHECK (catch_up IN ('latest', 'all')),
	next_at     INTEGER NOT NULL,
	due_at      INTEGER NOT NULL,
	tries       INTEGER NOT NULL DEFAULT 0,
	PRIMARY KEY (instance_id, operation, key)
) STRICT, WITHOUT ROWID;
CREATE TABLE lockstep_reports (
	process    TEXT    NOT NULL PRIMARY KEY,
	written_at INTEGER NOT NULL,
	report     BLOB    NOT NULL
) STRICT;
CREATE TABLE lockstep_revocations (
	position   INTEGER NOT NULL PRIMARY KEY,
	id         TEXT    NOT NULL,
	principal  TEXT    NOT NULL,
	session    TEXT    NOT NULL,
	actor      TEXT    NOT NULL,
	revoked_at INTEGER NOT NULL
) STRICT;
CREATE TABLE lockstep_row_changes (
	source TEXT    NOT NULL PRIMARY KEY,
	n      INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE lockstep_runs (
	instance_id TEXT    NOT NULL PRIMARY KEY,
	id          TEXT    NOT NULL, -- that of the start message
	actor_type  TEXT    NOT NULL,
	actor_id    TEXT    NOT NULL,
	workflow    TEXT    NOT NULL,
	status      TEXT    NOT NULL, -- running, completed, failed, cancelled, terminated
	result      TEXT,
	rejection   TEXT,
	error_kind  TEXT,
	error_text  TEXT,
	first_sequence INTEGER NOT NULL, -- with which its history begins
	history_id  TEXT    NOT NULL, -- id of the last message in its history, once it has ended
	started_at  INTEGER NOT NULL,
	ended_at    INTEGER
) STRICT, WITHOUT ROWID;
CREATE TABLE lockstep_schema_migrations (
	version      INTEGER NOT NULL PRIMARY KEY,
	identity     TEXT    NOT NULL,
	database     TEXT    NOT NULL, -- made at random when the first was installed
	installed_at INTEGER NOT NULL
) STRICT;
CREATE TABLE lockstep_sends (
	position        INTEGER NOT NULL PRIMARY KEY,
	id              TEXT    NOT NULL,
	instance_id     TEXT    NOT NULL, -- of the sender
	message_id      TEXT    NOT NULL, -- that sent it
	target_type     TEXT    NOT NULL,
	target_id       TEXT    NOT NULL,
	operation       TEXT    NOT NULL,
	arguments       TEXT,
	idempotency_key TEXT,
	fingerprint     TEXT,
	max_attempts    INTEGER NOT NULL,
	available_at    INTEGER NOT NULL,
	due_at          INTEGER NOT NULL,
	tries           INTEGER NOT NULL DEFAULT 0, -- failed ones
	meta            TEXT,
	caller          TEXT, -- the step of a run that waits for the end
	priority        INTEGER NOT NULL DEFAULT 0
) STRICT;
CREATE TABLE lockstep_tombstones (
	instance_id TEXT NOT NULL,
	message_id  TEXT NOT NULL,
	PRIMARY KEY (instance_id, message_id)
) STRICT, WITHOUT ROWID;
CREATE TABLE lockstep_writes (
	id         TEXT    NOT NULL PRIMARY KEY,
	digest     TEXT    NOT NULL,
	expires_at INTEGER NOT NULL,
	result     TEXT    NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE sales (id INTEGER NOT NULL PRIMARY KEY);
CREATE INDEX lockstep_audit_action ON lockstep_audit (action, recorded_at, id);
CREATE INDEX lockstep_audit_at ON lockstep_audit (recorded_at, id);
CREATE UNIQUE INDEX lockstep_audit_key ON lockstep_audit (request_key);
CREATE INDEX lockstep_audit_kind ON lockstep_audit (kind, recorded_at, id);
CREATE INDEX lockstep_audit_object ON lockstep_audit (resource_id, recorded_at, id);
CREATE INDEX lockstep_audit_operator ON lockstep_audit (operator, recorded_at, id);
CREATE INDEX lockstep_broadcasts_claimed ON lockstep_broadcasts (claimed_at);
CREATE INDEX lockstep_dead_letters_actor ON lockstep_dead_letters (actor_type, actor_id) WHERE replacement = '';
CREATE INDEX lockstep_dead_letters_cause ON lockstep_dead_letters (actor_type, operation, error_kind, failed_at, id) WHERE replacement = '';
CREATE INDEX lockstep_dead_letters_failed ON lockstep_dead_letters (failed_at);
CREATE INDEX lockstep_dead_letters_instance ON lockstep_dead_letters (instance_id);
CREATE INDEX lockstep_dead_letters_open ON lockstep_dead_letters (failed_at, id) WHERE replacement = '';
CREATE INDEX lockstep_effects_due ON lockstep_effects (due_at) WHERE state = 'pending' AND owner IS NULL;
CREATE INDEX lockstep_effects_failed ON lockstep_effects (finished_at, id, name) WHERE state = 'failed';
CREATE INDEX lockstep_effects_instance ON lockstep_effects (instance_id);
CREATE INDEX lockstep_effects_owner ON lockstep_effects (owner) WHERE owner IS NOT NULL;
CREATE INDEX lockstep_effects_queue ON lockstep_effects (queue, partition_key, priority, due_at) WHERE state = 'pending';
CREATE UNIQUE INDEX lockstep_instances_actor ON lockstep_instances (actor_type, actor_id);
CREATE INDEX lockstep_instances_owner ON lockstep_instances (owner) WHERE owner IS NOT NULL;
CREATE INDEX lockstep_journal_expires ON lockstep_journal (expires_at);
CREATE INDEX lockstep_messages_finished ON lockstep_messages (finished_at)
	WHERE status IN ('completed', 'rejected');
CREATE UNIQUE INDEX lockstep_messages_key ON lockstep_messages (instance_id, idempotency_key)
	WHERE idempotency_key IS NOT NULL;
CREATE INDEX lockstep_paused_at ON lockstep_paused (paused_at);
CREATE INDEX lockstep_presence_expiry ON lockstep_presence_leases (lease_until);
CREATE INDEX lockstep_presence_lease ON lockstep_presence (lease);
CREATE INDEX lockstep_ready_pick ON lockstep_ready (priority, due_at, actor_type);
CREATE INDEX lockstep_reminders_due ON lockstep_reminders (due_at, instance_id, operation, key);
CREATE INDEX lockstep_reminders_type ON lockstep_reminders (actor_type, due_at, instance_id, operation, key);
CREATE INDEX lockstep_runs_status ON lockstep_runs (status, started_at, id);
CREATE INDEX lockstep_sends_due ON lockstep_sends (due_at, position);
CREATE INDEX lockstep_sends_pair ON lockstep_sends (instance_id, target_type, target_id, position);
CREATE INDEX lockstep_writes_expires ON lockstep_writes (expires_at);
INSERT INTO lockstep_additive_schema_migrations ("version", "installed_at") VALUES
(3, 1483259764462100);
INSERT INTO lockstep_audit ("id", "request_key", "recorded_at", "operator", "via", "kind", "action", "resource", "resource_id", "reason", "detail", "arguments", "outcome", "summary", "result") VALUES
('01a2c617-9a39-7be0-a855-376d8e03b09c', '01a2c617-9a39-7be0-a855-376d8e03b09c', 1483259765305816, 'program', '', 'change', 'pause', 'instance', 'log/result in mailbox', '', '', NULL, 'done', '', NULL),
('01a2c617-9a8c-7b9c-b87f-fd7bb18f1c9b', '01a2c617-9a8c-7b9c-b87f-fd7bb18f1c9b', 1483259765388821, 'program', '', 'change', 'pause', 'instance', 'log/failure in mailbox', '', '', NULL, 'done', '', NULL),
('01a2c617-a0b4-7cb2-b49a-32a76249bb9e', '01a2c617-a0b4-7cb2-b49a-32a76249bb9e', 1483259766964876, 'program', '', 'change', 'retry', 'dead_letter', '01a2c617-a060-7e78-aee7-14a412f0f02b', '', '', NULL, 'done', 'retried', NULL),
('01a2c617-a27b-773f-a2ba-85b66d3bf21f', '01a2c617-a27b-773f-a2ba-85b66d3bf21f', 1483259767419525, 'program', '', 'change', 'pause', 'instance', 'log/reborn', '', '', NULL, 'done', '', NULL),
('01a2c617-a8af-7085-b6fc-76f444be32d3', '01a2c617-a8af-7085-b6fc-76f444be32d3', 1483259769007080, 'program', '', 'change', 'pause', 'instance', 'log/paused and idle', '', '', NULL, 'done', '', NULL),
('01a2c617-aa5f-7a74-8bb6-690b053d8a92', '01a2c617-aa5f-7a74-8bb6-690b053d8a92', 1483259769439707, 'program', '', 'change', 'pause', 'instance', 'log/full', '', '', NULL, 'done', '', NULL),
('01a2c617-d3fd-708b-9adf-03d9b8302460', '01a2c617-d3fd-708b-9adf-03d9b8302460', 1483259780164033, 'program', '', 'view', 'inspect', 'effect', '', '', '', NULL, 'done', '', NULL),
('01a2c617-d479-74f4-87a2-52e912a6cd2e', '01a2c617-d479-74f4-87a2-52e912a6cd2e', 1483259780225059, 'program', '', 'change', 'retry', 'effect', '01a2c617-adc9-7010-a294-23754ff6f469', '', '', NULL, 'done', 'retried', NULL),
('01a2c617-d751-7917-b29b-4d18d10cec16', '01a2c617-d751-7917-b29b-4d18d10cec16', 1483259780976982, 'program', '', 'change', 'destroy', 'instance', 'job:plain/01a2c617-d5c8-7e99-8c71-4e851f4855e0', '', '', NULL, 'done', '', NULL);
INSERT INTO lockstep_broadcasts ("instance_id", "id", "actor_type", "actor_id", "revision", "previous", "message_id", "names", "shared", "owner", "claimed_at") VALUES
('01a2c617-a112-7a1b-9559-93cb20f9fac0', '01a2c617-a136-79d1-83d3-1b68c90de655', 'profile', 'zoë', 2, 0, '01a2c617-a133-7e11-981d-9ef7fe6c117a', '["name"]', '{"name":"\"\u003cb\u003e\u0026''\\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;\""}', '01a2c617-9795-7584-9313-3476de5adcc0', 1483259767095228);
INSERT INTO lockstep_dead_letters ("id", "instance_id", "actor_type", "actor_id", "sequence", "operation", "arguments", "origin", "idempotency_key", "fingerprint", "attempts", "max_attempts", "enqueued_at", "available_at", "failed_at", "error_kind", "error_text", "stack", "meta", "replacement") VALUES
('01a2c617-9fb9-7c18-928e-f8a3d810c8cd', '01a2c617-9fb9-7dec-850c-c3e3482c4b28', 'log', 'dead', 1, 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1483259766713869, 1483259766722753, 1483259766771812, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, ''),
('01a2c617-9fff-7beb-9c50-fa345aecd89c', '01a2c617-9fb9-7dec-850c-c3e3482c4b28', 'log', 'dead', 2, 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1483259766783827, 1483259766792528, 1483259766829134, 'panic', 'panic: broken', 'main.add', NULL, ''),
('01a2c617-a060-7e78-aee7-14a412f0f02b', '01a2c617-a061-70c7-88d6-7f4a0f2bf113', 'log', 'retried', 1, 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483259766880995, 1483259766880995, 1483259766901626, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, '01a2c617-a0b9-7242-a730-0937b278dd0d'),
('01a2c617-a0b9-7242-a730-0937b278dd0d', '01a2c617-a061-70c7-88d6-7f4a0f2bf113', 'log', 'retried', 3, 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1483259766969168, 1483259766969168, 1483259766987249, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, ''),
('01a2c617-a0f7-72c6-a4b3-711d5249fafa', '01a2c617-a0ce-7570-af56-586a95fe077f', 'log', 'conflict', 0, 'add', '{"text":"second"}', 'actor', 'key', '6590ed8599ce72bddb9222cd5218740f207715c163f0992fee4e828ab1cdf638', 0, 2, 1483259767036432, 1483259767031216, 1483259767036432, 'idempotency conflict', 'the idempotency key was used with another arguments by message 01a2c617-a0ce-72fc-9236-4775760ca927', '', NULL, '');
INSERT INTO lockstep_effects ("id", "instance_id", "message_id", "name", "queue", "partition_key", "priority", "weight", "arguments", "done", "failed", "attempts", "max_attempts", "tried_before", "owner", "due_at", "finished_at", "error_kind", "error_text", "meta", "state") VALUES
('01a2c617-9a99-7262-9558-6ab59dd0bf48', '01a2c617-9a95-7a63-9667-ed44cb9ea0e3', '01a2c617-9a94-7736-8d7d-af9fea03c50d', 'work', 'work', '', 0, 0, '{"text":"failed effect","fault":"fail"}', 'work_done', 'work_failed', 2, 2, 0, NULL, 4952219766573092, 1483259766629280, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2c617-a2c5-7c61-b454-0bc9516268ec', '01a2c617-a2ae-74d9-8c31-5a2066b6948c', '01a2c617-a2ae-7186-8429-03937452cc5e', 'mail', 'mails', '/ann', -1, 1, '"ann"', 'sent', NULL, 0, 36, 0, NULL, 1483259767493881, NULL, NULL, NULL, NULL, 'pending'),
('01a2c617-a2c5-7c6d-9523-a6c8fbfb3428', '01a2c617-a2ae-74d9-8c31-5a2066b6948c', '01a2c617-a2ae-7186-8429-03937452cc5e', 'mail', 'mails', '/zoë', -1, 1, '"zoë"', 'sent', NULL, 0, 36, 0, NULL, 1483259767493881, NULL, NULL, NULL, NULL, 'pending'),
('01a2c617-a3a9-7e1c-a31f-46ae1a9b46fc', '01a2c617-a38d-7022-a982-c6c47319ff08', '01a2c617-a38c-7ca2-a9da-26acb2012972', 'work', 'work', '', 0, 0, '{"text":"last effect","fault":"hang in the last attempt"}', 'work_done', 'work_failed', 2, 2, 0, '01a2c617-9795-7584-9313-3476de5adcc0', 4952219768768177, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2c617-a907-7f30-9dcd-94bf9b15f1fb', '01a2c617-a8e8-7850-9da0-7368bbd5d938', '01a2c617-a8e4-77dc-9b12-b4f07d9aebf8', 'work', 'work', '', 0, 0, '{"text":"postponed effect","fault":"postpone"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1483263369104971, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2c617-ad31-73de-a00b-d32b2987634d', '01a2c617-ad32-7091-a509-e814bdf64cad', '01a2c617-ad31-73de-a00b-d32b2987634d', 'plain', 'plain', '', 0, 0, '{"text":"given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4952219770313036, 1483259770513495, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2c617-ad83-75b2-acba-8c28452ffb72', '01a2c617-ad83-776a-9f5e-eab85ec1d728', '01a2c617-ad83-75b2-acba-8c28452ffb72', 'plain', 'plain', '', 0, 0, '{"text":"exhausted","fault":"fail"}', NULL, NULL, 2, 2, 0, NULL, 4952219773566032, 1483259773793249, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2c617-adc9-7010-a294-23754ff6f469', '01a2c617-adc9-716a-8157-8aa747dc0b7f', '01a2c617-adc9-7010-a294-23754ff6f469', 'plain', 'plain', '', 0, 0, '{"text":"retried by an operator","fault":"give up"}', NULL, NULL, 1, 2, 1, NULL, 1483259780256752, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2c617-add3-7442-9a68-685399b774c8', '01a2c617-add3-7664-a2ba-0b87ea9c5e14', '01a2c617-add3-7442-9a68-685399b774c8', 'plain', 'plain', '', 0, 0, '{"text":"postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483263371921525, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2c617-ae00-7e1f-9260-074cfce98397', '01a2c617-ae01-7164-86a7-d1fa8bb03651', '01a2c617-ae00-7e1f-9260-074cfce98397', 'plain', 'plain', '', 0, 0, '{"text":"keyed, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4952219771995422, 1483259772474581, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2c617-ae14-7a97-828c-3120231ecbd7', '01a2c617-ae5d-7a90-91e7-127073f5d044', '01a2c617-ae14-7a97-828c-3120231ecbd7', 'plain', 'plain', '', 0, 0, '{"text":"keyed, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483263372517436, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2c617-ae91-8002-8a2e-52de6698cc7e', '01a2c617-ae91-799d-a50d-307bbda60abb', '01a2c617-ae91-7689-9d39-03d3c70a5149', 'plain', 'plain', '', 0, 0, '{"text":"list, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4952219772606353, 1483259772928160, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2c617-ae91-8003-8a2e-52de6698cc7e', '01a2c617-ae91-799d-a50d-307bbda60abb', '01a2c617-ae91-7689-9d39-03d3c70a5149', 'plain', 'plain', '', 0, 0, '{"text":"list, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483263373067544, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2c617-aef8-8001-96da-47a0118fd2a0', '01a2c617-af02-7efd-a6ce-171dbf452473', '01a2c617-aef8-7402-9b44-8f1f280e6895', 'plain', 'plain', '', 0, 0, '{"text":"keyed list, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4952219773287352, 1483259773597344, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2c617-aef8-8002-96da-47a0118fd2a0', '01a2c617-af02-7efd-a6ce-171dbf452473', '01a2c617-aef8-7402-9b44-8f1f280e6895', 'plain', 'plain', '', 0, 0, '{"text":"keyed list, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483263373659804, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2c617-bc9d-71bf-b4c5-9826406de66e', '01a2c617-bce8-731c-92f0-d425e7749740', '01a2c617-bc9d-71bf-b4c5-9826406de66e', 'limited', 'hourly', '/backoff', 0, 1, '{"text":"backoff: failed once","fault":"fail"}', NULL, NULL, 1, 36, 0, NULL, 1483259775986723, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2c617-bd0e-7eaf-8fb9-faa7e37dffd7', '01a2c617-bd10-73d6-a268-9865ed08a2be', '01a2c617-bd0e-7eaf-8fb9-faa7e37dffd7', 'limited', 'hourly', '/stop', 0, 1, '{"text":"stop: postponed","fault":"postpone"}', NULL, NULL, 0, 36, 0, NULL, 1483263375016085, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2c617-c401-7728-9836-de0553456ce4', '01a2c617-c403-74bb-9598-b44444b28035', '01a2c617-c401-7728-9836-de0553456ce4', 'limited', 'hourly', '/rate', 0, 1, '{"text":"rate: waiting"}', NULL, NULL, 0, 36, 0, NULL, 1483259776259401, NULL, NULL, NULL, NULL, 'pending'),
('01a2c617-c5b3-7ab2-8449-b57bc5110c31', '01a2c617-c5bb-71c4-a725-3c8279124c75', '01a2c617-c5b3-7ab2-8449-b57bc5110c31', 'serial', 'one_by_one', '/', 0, 1, '{"text":"serial, running","fault":"hang"}', NULL, NULL, 1, 36, 0, '01a2c617-9795-7584-9313-3476de5adcc0', 4952219776574859, NULL, NULL, NULL, NULL, 'pending'),
('01a2c617-c680-71c9-bf6f-9da3e37d091a', '01a2c617-c680-7431-a0f1-6e5f9550d295', '01a2c617-c680-71c9-bf6f-9da3e37d091a', 'serial', 'one_by_one', '/', 1, 1, '{"text":"serial, low"}', NULL, NULL, 0, 36, 0, NULL, 1483259776674190, NULL, NULL, NULL, NULL, 'pending'),
('01a2c617-c695-7c83-b9e3-083030f18f74', '01a2c617-c6a2-73ab-aa52-254630a817e7', '01a2c617-c695-7c83-b9e3-083030f18f74', 'serial', 'one_by_one', '/', 0, 1, '{"text":"serial, normal"}', NULL, NULL, 0, 36, 0, NULL, 1483259777231994, NULL, NULL, NULL, NULL, 'pending'),
('01a2c617-c6f6-7263-9389-74ab78db2b7f', '01a2c617-c75d-7b65-96b3-5a7ef9ebb4f1', '01a2c617-c6f6-7263-9389-74ab78db2b7f', 'serial', 'one_by_one', '/', -1, 1, '{"text":"serial, high"}', NULL, NULL, 0, 36, 0, NULL, 1483259776950691, NULL, NULL, NULL, NULL, 'pending'),
('01a2c617-c949-73a4-a839-c41da21a6f9a', '01a2c617-c98e-79e0-a398-16953d96ae4c', '01a2c617-c949-73a4-a839-c41da21a6f9a', 'plain', 'plain', '', 0, 0, '{"text":"running its last attempt","fault":"hang in the last attempt"}', NULL, NULL, 2, 2, 0, '01a2c617-9795-7584-9313-3476de5adcc0', 4952219779005885, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2c617-d09e-72df-ac23-7b08986642a3', '01a2c617-d0a0-7173-8fc7-0350a26bfb89', '01a2c617-d09e-72df-ac23-7b08986642a3', 'plain', 'plain', '', 0, 0, '{"text":"keyed, running","fault":"hang"}', NULL, NULL, 1, 2, 0, '01a2c617-9795-7584-9313-3476de5adcc0', 4952219779455204, NULL, NULL, NULL, NULL, 'pending'),
('01a2c617-d286-78ed-8983-118d7172fbe6', '01a2c617-d287-7186-9959-58f3cd867bb9', '01a2c617-d286-78ed-8983-118d7172fbe6', 'plain', 'plain', '', 0, 0, '{"text":"waiting <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 0, 2, 0, NULL, 1483259779841178, NULL, NULL, NULL, NULL, 'pending'),
('01a2c617-d2c0-78d7-8739-aae404e835c7', '01a2c617-d301-73a3-ba3b-997d7e1dab60', '01a2c617-d2c0-78d7-8739-aae404e835c7', 'plain', 'plain', '', 0, 0, '{"text":"traced"}', NULL, NULL, 0, 2, 0, NULL, 1483259780006758, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', 'pending'),
('01a2c617-d35b-70c9-88ac-8b42fe983193', '01a2c617-d37c-702a-8294-f86c9010106d', '01a2c617-d35b-70c9-88ac-8b42fe983193', 'plain', 'plain', '', 0, 0, '{"text":"keyed, waiting"}', NULL, NULL, 0, 2, 0, NULL, 1483259780270768, NULL, NULL, NULL, NULL, 'pending'),
('01a2c617-d3a6-8000-92ca-64aded4975db', '01a2c617-d3a6-7c5e-b92f-5c8488c63e5c', '01a2c617-d3a6-71f4-b21d-d289e10ab8d6', 'plain', 'plain', '', 0, 0, '{"text":"waiting twin"}', NULL, NULL, 0, 2, 0, NULL, 1483259780525252, NULL, NULL, NULL, NULL, 'pending'),
('01a2c617-d3a6-8001-92ca-64aded4975db', '01a2c617-d3a6-7c5e-b92f-5c8488c63e5c', '01a2c617-d3a6-71f4-b21d-d289e10ab8d6', 'plain', 'plain', '', 0, 0, '{"text":"waiting twin"}', NULL, NULL, 0, 2, 0, NULL, 1483259780525252, NULL, NULL, NULL, NULL, 'pending'),
('01a2c617-dde8-7d03-ba3f-aea795de88d1', '01a2c617-ddc4-79fe-861f-c2795702e957', '01a2c617-dd90-7d4e-80a6-ccc661c20726', 'work', 'work', '', 0, 0, '{"text":"effect","fault":"hang"}', 'work_done', 'work_failed', 1, 2, 0, '01a2c617-9795-7584-9313-3476de5adcc0', 4952219782703849, NULL, NULL, NULL, NULL, 'pending'),
('01a2c617-ded0-734c-836f-a821f8eaceea', '01a2c617-de47-72f3-9633-5e3a4d19724b', '01a2c617-de43-709f-8426-44f44839edf5', 'work', 'work', '', 0, 0, '{"text":"pending effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1483259782867237, NULL, NULL, NULL, NULL, 'pending'),
('01a2c617-e023-7093-84e7-466c6b344c9e', '01a2c617-dfd7-771f-a62d-afad819d6971', '01a2c617-dfce-753d-9649-a329f0b72141', 'work', 'work', '', 0, 0, '{"text":"traced effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1483259783298959, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', 'pending');
INSERT INTO lockstep_instances ("id", "actor_type", "actor_id", "head_sequence", "next_sequence", "head_id", "tail", "owner", "token", "generation", "lease_until", "paused_at", "revision", "message_id", "broadcast_revision", "broadcast_message_id", "history_id", "created_at", "last_used_at", "codec", "state_version", "state") VALUES
('01a2c617-993b-7bc6-97a7-e6f67f5aaba2', 'log', 'result in mailbox', 2, 3, '01a2c617-9a92-7981-95b3-223971bc21e8', '01a2c617-9a92-7981-95b3-223971bc21e8', NULL, NULL, 1, -1512175546, 1483259765359322, 1, '01a2c617-9908-7502-ad1d-78c55040bdd7', 0, '', '', 1483259765051378, 1483259765394736, 'json', 1, '{"lines":null,"last":""}'),
('01a2c617-9956-7646-9a26-379f8dd2cff5', 'lockstep:schedule', 'spring', 2, 2, '', '01a2c617-9946-788e-9041-496e6c91e2d3', NULL, NULL, 1, -896727488, NULL, 1, '01a2c617-9946-788e-9041-496e6c91e2d3', 0, '', '', 1483259765078341, 1483259765173675, 'json', 1, '{"schedules":{"4583e2cef2a5":{"id":"4583e2cef2a5","calendar":"Europe/Berlin 0 9 1 4 *","arguments":{"text":"spring"},"fingerprint":"bc5104246dfe7eee8e58f7fc48b362ebe4087aa110f180952111207d5fb59655","since":"2026-12-30T08:36:05.078341Z"}}}'),
('01a2c617-99b5-7c4c-bace-c07198bafe7f', 'log', 'failure in mailbox', 2, 3, '01a2c617-9a94-79e4-bfa9-bbd27bb4a35d', '01a2c617-9a94-79e4-bfa9-bbd27bb4a35d', NULL, NULL, 1, -1570331473, 1483259765391598, 1, '01a2c617-99b5-75b3-9f6e-114d2daeb98f', 0, '', '', 1483259765173675, 1483259765397520, 'json', 1, '{"lines":null,"last":""}'),
('01a2c617-99b5-7c60-b221-157161482f5b', 'lockstep:schedule', 'summer', 2, 2, '', '01a2c617-99b5-79bb-b031-765de7ebaeaa', NULL, NULL, 1, -1429513596, NULL, 1, '01a2c617-99b5-79bb-b031-765de7ebaeaa', 0, '', '', 1483259765173675, 1483259765222209, 'json', 1, '{"schedules":{"97f24b38ce2c":{"id":"97f24b38ce2c","calendar":"UTC 30 3 14 7 *","arguments":{"text":"summer"},"fingerprint":"ec5a9b87a4fe5e91ca19f2b434f18689d2e91c552ae31920b2a61035989df436","since":"2026-12-30T08:36:05.173675Z"}}}'),
('01a2c617-9a95-7a63-9667-ed44cb9ea0e3', 'log', 'failed effect', 3, 3, '', '01a2c617-9f65-72ab-9254-3a738aa78da9', NULL, NULL, 2, -2088339365, NULL, 2, '01a2c617-9f65-72ab-9254-3a738aa78da9', 0, '', '', 1483259765397520, 1483259766677423, 'json', 1, '{"lines":["failed effect failed: 01a2c617-9a99-7262-9558-6ab59dd0bf48, 2 attempts, failed, \"\""],"last":""}'),
('01a2c617-9fb9-7dec-850c-c3e3482c4b28', 'log', 'dead', 4, 4, '', '01a2c617-a03c-7cc7-abeb-44e57e99de00', NULL, NULL, 5, -537446399, NULL, 3, '01a2c617-a03c-7cc7-abeb-44e57e99de00', 0, '', '', 1483259766713869, 1483259766864782, 'json', 1, '{"lines":["alive"],"last":"01a2c617-a03c-7cc7-abeb-44e57e99de00"}'),
('01a2c617-a061-70c7-88d6-7f4a0f2bf113', 'log', 'retried', 5, 5, '', '01a2c617-a0c3-77e9-a55c-5a41db3f2d8e', NULL, NULL, 3, -538366234, NULL, 4, '01a2c617-a0c3-77e9-a55c-5a41db3f2d8e', 0, '', '', 1483259766880995, 1483259766989478, 'json', 1, '{"lines":["before","after"],"last":"01a2c617-a0c3-77e9-a55c-5a41db3f2d8e"}'),
('01a2c617-a0ce-7570-af56-586a95fe077f', 'log', 'conflict', 2, 2, '', '01a2c617-a0ce-72fc-9236-4775760ca927', NULL, NULL, 1, -288628078, NULL, 1, '01a2c617-a0ce-72fc-9236-4775760ca927', 0, '', '', 1483259766990296, 1483259767025389, 'json', 1, '{"lines":["first"],"last":"01a2c617-a0ce-72fc-9236-4775760ca927"}'),
('01a2c617-a0f2-7ba2-8505-6e592ecea120', 'log', 'conflict sender', 2, 2, '', '01a2c617-a0f2-7a0a-9cf7-e36bd550b18f', NULL, NULL, 1, -543414791, NULL, 1, '01a2c617-a0f2-7a0a-9cf7-e36bd550b18f', 0, '', '', 1483259767026711, 1483259767031216, 'json', 1, '{"lines":null,"last":""}'),
('01a2c617-a112-7a1b-9559-93cb20f9fac0', 'profile', 'zoë', 3, 3, '', '01a2c617-a133-7e11-981d-9ef7fe6c117a', NULL, NULL, 2, -71268373, NULL, 2, '01a2c617-a133-7e11-981d-9ef7fe6c117a', 2, '01a2c617-a133-7e11-981d-9ef7fe6c117a', '', 1483259767058598, 1483259767095228, 'json', 2, '{"name":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}'),
('01a2c617-a144-7798-aa40-a153057f3482', 'log', 'a', 2, 2, '', '01a2c617-a13b-73ce-8646-08ca49979d17', NULL, NULL, 1, -1115907717, NULL, 1, '01a2c617-a13b-73ce-8646-08ca49979d17', 0, '', '', 1483259767105713, 1483259767144915, 'json', 1, '{"lines":["a<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2c617-a13b-73ce-8646-08ca49979d17"}'),
('01a2c617-a17c-7938-af62-57ae993396dc', 'log', 'A', 2, 2, '', '01a2c617-a17c-764a-877c-2e4049bfc51a', NULL, NULL, 1, -906298644, NULL, 1, '01a2c617-a17c-764a-877c-2e4049bfc51a', 0, '', '', 1483259767164543, 1483259767166230, 'json', 1, '{"lines":["A<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2c617-a17c-764a-877c-2e4049bfc51a"}'),
('01a2c617-a183-79dd-836e-e8bc2125e239', 'log', 'a ', 2, 2, '', '01a2c617-a183-7732-b868-bbf6ccb6abd8', NULL, NULL, 1, -1798897029, NULL, 1, '01a2c617-a183-7732-b868-bbf6ccb6abd8', 0, '', '', 1483259767171579, 1483259767172366, 'json', 1, '{"lines":["a <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2c617-a183-7732-b868-bbf6ccb6abd8"}'),
('01a2c617-a184-7dcf-8e31-d2b1d180c0fb', 'log', 'á', 2, 2, '', '01a2c617-a184-7c70-9f6f-8d0fabb09c8a', NULL, NULL, 1, -1361007106, NULL, 1, '01a2c617-a184-7c70-9f6f-8d0fabb09c8a', 0, '', '', 1483259767172863, 1483259767176710, 'json', 1, '{"lines":["á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2c617-a184-7c70-9f6f-8d0fabb09c8a"}'),
('01a2c617-a18c-792f-9d8f-0225403a6bf6', 'log', 'á', 2, 2, '', '01a2c617-a189-7361-ac91-9d53249893ef', NULL, NULL, 1, -367267734, NULL, 1, '01a2c617-a189-7361-ac91-9d53249893ef', 0, '', '', 1483259767180525, 1483259767182841, 'json', 1, '{"lines":["á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2c617-a189-7361-ac91-9d53249893ef"}'),
('01a2c617-a19e-7d9f-bc27-68870b341ba9', 'log', '🙂', 2, 2, '', '01a2c617-a19e-7b13-8e99-abaa2def1959', NULL, NULL, 1, -1784513070, NULL, 1, '01a2c617-a19e-7b13-8e99-abaa2def1959', 0, '', '', 1483259767198835, 1483259767204712, 'json', 1, '{"lines":["🙂<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2c617-a19e-7b13-8e99-abaa2def1959"}'),
('01a2c617-a1b4-7209-b25a-9b8c69acdf4b', 'log', '🙃', 2, 2, '', '01a2c617-a1ae-7cd8-9703-384d987a4f10', NULL, NULL, 1, -1120963667, NULL, 1, '01a2c617-a1ae-7cd8-9703-384d987a4f10', 0, '', '', 1483259767220065, 1483259767226741, 'json', 1, '{"lines":["🙃<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2c617-a1ae-7cd8-9703-384d987a4f10"}'),
('01a2c617-a1be-7b28-85c2-97a5765bd113', 'log', '''"\%_/;--', 2, 2, '', '01a2c617-a1be-7909-92f1-c7c363ae8c5f', NULL, NULL, 1, -813403528, NULL, 1, '01a2c617-a1be-7909-92f1-c7c363ae8c5f', 0, '', '', 1483259767230671, 1483259767258514, 'json', 1, '{"lines":["''\"\\%_/;--<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2c617-a1be-7909-92f1-c7c363ae8c5f"}'),
('01a2c617-a1e5-7e71-b88e-f4c9d3a7490d', 'log', 'NULL', 2, 2, '', '01a2c617-a1e5-7964-bf49-aa89e41887b6', NULL, NULL, 1, -26906977, NULL, 1, '01a2c617-a1e5-7964-bf49-aa89e41887b6', 0, '', '', 1483259767269905, 1483259767274631, 'json', 1, '{"lines":["NULL<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2c617-a1e5-7964-bf49-aa89e41887b6"}'),
('01a2c617-a1ef-7e89-9877-cb1b661feaff', 'log', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', 2, 2, '', '01a2c617-a1ef-7c3d-8389-067cc8b96411', NULL, NULL, 1, -1414803484, NULL, 1, '01a2c617-a1ef-7c3d-8389-067cc8b96411', 0, '', '', 1483259767279894, 1483259767289269, 'json', 1, '{"lines":["üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2c617-a1ef-7c3d-8389-067cc8b96411"}'),
('01a2c617-a1ff-7aa5-8bdb-98c1302f1a83', 'log', 'results', 5, 5, '', '01a2c617-a229-72f9-882d-1c474287616c', NULL, NULL, 4, -1248226345, NULL, 3, '01a2c617-a213-7731-aecc-d884202f7d02', 0, '', '', 1483259767295638, 1483259767347697, 'json', 1, '{"lines":["a","A","a "],"last":"01a2c617-a213-7731-aecc-d884202f7d02"}'),
('01a2c617-a292-7cd3-943f-7b0de8e33417', 'log', 'reborn', 2, 2, '', '01a2c617-a291-7e8a-9e6f-88ef79b814e4', NULL, NULL, 1, -65283801, NULL, 1, '01a2c617-a291-7e8a-9e6f-88ef79b814e4', 0, '', '', 1483259767442797, 1483259767456532, 'json', 1, '{"lines":["second life"],"last":"01a2c617-a291-7e8a-9e6f-88ef79b814e4"}'),
('01a2c617-a2a2-7ae2-b883-53da8c72e7ab', 'order', 'order', 3, 3, '', '01a2c617-a2ae-7319-ac2d-eeb70749c5cb', NULL, NULL, 2, -1524474071, NULL, 2, '01a2c617-a2ae-7319-ac2d-eeb70749c5cb', 0, '', '01a2c617-a2ae-7319-ac2d-eeb70749c5cb', 1483259767458442, 1483259767493881, 'json', 1, '{"lines":["waiting"],"last":""}'),
('01a2c617-a2ae-74d9-8c31-5a2066b6948c', 'mailer', 'mailer', 4, 4, '', '01a2c617-a32d-771b-8239-afdcf09885ef', NULL, NULL, 2, -50359110, NULL, 3, '01a2c617-a32d-771b-8239-afdcf09885ef', 0, '', '', 1483259767470239, 1483259767636514, 'json', 1, '{"lines":["zoë","ann"],"last":""}'),
('01a2c617-a329-7d3e-9eef-ed0b34c11fc9', 'mailer', 'calendar', 2, 2, '', '01a2c617-a2d4-7875-8629-427158d8eaf7', NULL, NULL, 1, -428332518, NULL, 1, '01a2c617-a2d4-7875-8629-427158d8eaf7', 0, '', '', 1483259767593825, 1483259767599521, 'json', 1, '{"lines":null,"last":""}'),
('01a2c617-a38d-7022-a982-c6c47319ff08', 'log', 'last effect', 2, 2, '', '01a2c617-a38c-7ca2-a9da-26acb2012972', NULL, NULL, 1, -1597065643, NULL, 1, '01a2c617-a38c-7ca2-a9da-26acb2012972', 0, '', '', 1483259767692946, 1483259767721945, 'json', 1, '{"lines":null,"last":""}'),
('01a2c617-a3c8-77d8-87ac-c834ca8abca7', 'log', 'last turn', 1, 3, '01a2c617-a3c8-73c2-ac2e-c299b98cc01c', '01a2c617-a3cd-7935-baa6-782259c58708', '01a2c617-9795-7584-9313-3476de5adcc0', '01a2c617-a3d2-72df-a9d0-f3acab3bc79a-0', 2, 4952219767762567, NULL, 0, '', 0, '', '', 1483259767752430, 1483259767762567, 'json', 0, NULL),
('01a2c617-a7c6-783d-aa74-5f75a2be508f', 'log', 'delayed', 2, 4, '01a2c617-a7d3-798e-8001-1cf61c2a93f7', '01a2c617-a7dd-7e28-a1e5-57f17ff9d1da', NULL, NULL, 1, -160964152, NULL, 1, '01a2c617-a7c6-75f8-b3fd-c97485d33add', 0, '', '', 1483259768774481, 1483259768798039, 'json', 1, '{"lines":["before"],"last":"01a2c617-a7c6-75f8-b3fd-c97485d33add"}'),
('01a2c617-a7e4-76fb-8c5c-ba45aa615692', 'log', 'future', 1, 3, '01a2c617-a7e1-76f4-a02c-4be57ace69da', '01a2c617-a7e6-744b-8144-6adc9b49e888', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483259768804407, 1483259768806312, 'json', 0, NULL),
('01a2c617-a7f3-7637-9892-9c6db27d2e9f', 'log', 'backoff', 1, 3, '01a2c617-a7f3-73f0-b4a0-b339da81878e', '01a2c617-a801-7ab3-9653-20c5297e4bc5', NULL, NULL, 1, -180275630, NULL, 0, '', 0, '', '', 1483259768819346, 1483259768853086, 'json', 0, NULL),
('01a2c617-a889-7d2d-84b9-6a1fa448a2bb', 'log', 'paused and idle', 2, 2, '', '01a2c617-a889-7aa8-b57d-4888a318b3c8', NULL, NULL, 1, -1451865585, 1483259769016889, 1, '01a2c617-a889-7aa8-b57d-4888a318b3c8', 0, '', '', 1483259768969815, 1483259769016889, 'json', 1, '{"lines":["before"],"last":"01a2c617-a889-7aa8-b57d-4888a318b3c8"}'),
('01a2c617-a8e8-7850-9da0-7368bbd5d938', 'log', 'postponed effect', 2, 2, '', '01a2c617-a8e4-77dc-9b12-b4f07d9aebf8', NULL, NULL, 1, -138003057, NULL, 1, '01a2c617-a8e4-77dc-9b12-b4f07d9aebf8', 0, '', '', 1483259769064499, 1483259769096020, 'json', 1, '{"lines":null,"last":""}'),
('01a2c617-a91b-7dda-875b-e023020f5258', 'log', 'reminded', 2, 2, '', '01a2c617-a91b-7b27-8769-7a8cc94b15a4', NULL, NULL, 1, -1538517222, NULL, 1, '01a2c617-a91b-7b27-8769-7a8cc94b15a4', 0, '', '', 1483259769115837, 1483259769136143, 'json', 1, '{"lines":null,"last":""}'),
('01a2c617-a95a-7ad9-a8b7-16bc69882ae6', 'log', 'repeating', 2, 2, '', '01a2c617-a95a-77c1-bc07-f2647729df26', NULL, NULL, 1, -936183584, NULL, 1, '01a2c617-a95a-77c1-bc07-f2647729df26', 0, '', '', 1483259769178621, 1483259769197526, 'json', 1, '{"lines":null,"last":""}'),
('01a2c617-a972-747c-a169-01c4791895a2', 'log', 'schedule', 4, 4, '', '01a2c617-a9de-7067-b0ca-014497a9f0fe', NULL, NULL, 3, -389551182, NULL, 1, '01a2c617-a972-72a9-82f0-d2f0ebcd4ab2', 0, '', '', 1483259769202235, 1483259769352084, 'json', 1, '{"lines":null,"last":""}'),
('01a2c617-aa25-77d7-abb2-41a5d117e587', 'log', 'full', 2, 6, '01a2c617-aac5-71b4-ab9c-88741eb6b511', '01a2c617-ab7c-7c3f-8f34-bf70ca08e3fe', NULL, NULL, 1, -298193302, 1483259769497690, 1, '01a2c617-aa14-737f-b360-67dc88aa01bc', 0, '', '', 1483259769381457, 1483259769724948, 'json', 1, '{"lines":["before"],"last":"01a2c617-aa14-737f-b360-67dc88aa01bc"}'),
('01a2c617-abae-7591-90c5-27b3d515a240', 'log', 'sender', 4, 4, '', '01a2c617-abf9-7672-a534-54c6666a6323', NULL, NULL, 3, -89500037, NULL, 1, '01a2c617-abae-7254-9071-cbb3282137a0', 0, '', '', 1483259769774271, 1483259769852988, 'json', 1, '{"lines":null,"last":""}'),
('01a2c617-ac2f-7512-94f3-44f1bf489ec6', 'log', 'other sender', 5, 5, '', '01a2c617-ac8e-7043-8838-5a14dde4053c', NULL, NULL, 4, -1993048075, NULL, 1, '01a2c617-ac2f-7235-ae33-a41876d76d0a', 0, '', '', 1483259769903269, 1483259770058543, 'json', 1, '{"lines":null,"last":""}'),
('01a2c617-ad04-7014-985a-74cabf405993', 'job:plain', '01a2c617-aced-7080-bffa-00ec37792e42', 2, 2, '', '01a2c617-aced-7080-bffa-00ec37792e42', NULL, NULL, 1, -1539804070, NULL, 1, '01a2c617-aced-7080-bffa-00ec37792e42', 0, '', '', 1483259770115947, 1483259770161972, 'json', 1, '{"effects":["01a2c617-aced-7080-bffa-00ec37792e42"]}'),
('01a2c617-ad32-7091-a509-e814bdf64cad', 'job:plain', '01a2c617-ad31-73de-a00b-d32b2987634d', 2, 2, '', '01a2c617-ad31-73de-a00b-d32b2987634d', NULL, NULL, 1, -867299548, NULL, 1, '01a2c617-ad31-73de-a00b-d32b2987634d', 0, '', '', 1483259770161972, 1483259770313036, 'json', 1, '{"effects":["01a2c617-ad31-73de-a00b-d32b2987634d"]}'),
('01a2c617-ad83-7709-b761-2bc7a3181492', 'job_log', 'all', 27, 27, '', '01a2c617-d21a-7d46-abdb-1f1c3a3e9d17', NULL, NULL, 20, -1495421957, NULL, 26, '01a2c617-d21a-7d46-abdb-1f1c3a3e9d17', 0, '', '', 1483259770243411, 1483259779698822, 'json', 1, '{"list":[{"id":"01a2c617-aced-7080-bffa-00ec37792e42","text":"finished","process":"old process"},{"id":"01a2c617-ad31-73de-a00b-d32b2987634d","text":"given up","process":"old process"},{"id":"01a2c617-ad83-75b2-acba-8c28452ffb72","text":"exhausted","process":"old process"},{"id":"01a2c617-adc9-7010-a294-23754ff6f469","text":"retried by an operator","process":"old process"},{"id":"01a2c617-add3-7442-9a68-685399b774c8","text":"postponed","process":"old process"},{"id":"01a2c617-addd-7c49-a0ea-532cad9f56fc","text":"keyed, finished 🙂","process":"old process"},{"id":"01a2c617-ade4-7225-80c9-d0734cecfab2","text":"keyed, rejected","process":"old process"},{"id":"01a2c617-ae00-7e1f-9260-074cfce98397","text":"keyed, given up","process":"old process"},{"id":"01a2c617-ae14-7a97-828c-3120231ecbd7","text":"keyed, postponed","process":"old process"},{"id":"01a2c617-ae91-8000-8a2e-52de6698cc7e","text":"list, finished","process":"old process"},{"id":"01a2c617-ae91-8001-8a2e-52de6698cc7e","text":"list, rejected","process":"old process"},{"id":"01a2c617-ae91-8002-8a2e-52de6698cc7e","text":"list, given up","process":"old process"},{"id":"01a2c617-ae91-8003-8a2e-52de6698cc7e","text":"list, postponed","process":"old process"},{"id":"01a2c617-aeba-8000-ad3d-c4363d41e6fb","text":"keyed finished list 1","process":"old process"},{"id":"01a2c617-aeba-8001-ad3d-c4363d41e6fb","text":"keyed finished list 2","process":"old process"},{"id":"01a2c617-aef8-8000-96da-47a0118fd2a0","text":"keyed list, finished","process":"old process"},{"id":"01a2c617-aef8-8001-96da-47a0118fd2a0","text":"keyed list, given up","process":"old process"},{"id":"01a2c617-aef8-8002-96da-47a0118fd2a0","text":"keyed list, postponed","process":"old process"},{"id":"01a2c617-ad83-75b2-acba-8c28452ffb72","text":"exhausted","process":"old process (attempt 2)"},{"id":"01a2c617-bbe6-7804-8e83-4e6f669c44db","text":"rate: used it","process":"old process"},{"id":"01a2c617-bc9d-71bf-b4c5-9826406de66e","text":"backoff: failed once","process":"old process"},{"id":"01a2c617-bd0e-7eaf-8fb9-faa7e37dffd7","text":"stop: postponed","process":"old process"},{"id":"01a2c617-c5b3-7ab2-8449-b57bc5110c31","text":"serial, running","process":"old process"},{"id":"01a2c617-c949-73a4-a839-c41da21a6f9a","text":"running its last attempt","process":"old process"},{"id":"01a2c617-c949-73a4-a839-c41da21a6f9a","text":"running its last attempt","process":"old process (attempt 2)"},{"id":"01a2c617-d09e-72df-ac23-7b08986642a3","text":"keyed, running","process":"old process"}]}'),
('01a2c617-ad83-776a-9f5e-eab85ec1d728', 'job:plain', '01a2c617-ad83-75b2-acba-8c28452ffb72', 2, 2, '', '01a2c617-ad83-75b2-acba-8c28452ffb72', NULL, NULL, 1, -791121808, NULL, 1, '01a2c617-ad83-75b2-acba-8c28452ffb72', 0, '', '', 1483259770243411, 1483259770333863, 'json', 1, '{"effects":["01a2c617-ad83-75b2-acba-8c28452ffb72"]}'),
('01a2c617-adc9-716a-8157-8aa747dc0b7f', 'job:plain', '01a2c617-adc9-7010-a294-23754ff6f469', 2, 2, '', '01a2c617-adc9-7010-a294-23754ff6f469', NULL, NULL, 1, -1609305867, NULL, 1, '01a2c617-adc9-7010-a294-23754ff6f469', 0, '', '', 1483259770313036, 1483259770554417, 'json', 1, '{"effects":["01a2c617-adc9-7010-a294-23754ff6f469"]}'),
('01a2c617-add3-7664-a2ba-0b87ea9c5e14', 'job:plain', '01a2c617-add3-7442-9a68-685399b774c8', 2, 2, '', '01a2c617-add3-7442-9a68-685399b774c8', NULL, NULL, 1, -782817866, NULL, 1, '01a2c617-add3-7442-9a68-685399b774c8', 0, '', '', 1483259770323329, 1483259770716951, 'json', 1, '{"effects":["01a2c617-add3-7442-9a68-685399b774c8"]}'),
('01a2c617-addd-7e69-8b15-4cd43f92aa4b', 'job:plain', 'key-a23aa400a4ac2c5d63202434f3f8684e', 2, 2, '', '01a2c617-addd-7c49-a0ea-532cad9f56fc', NULL, NULL, 1, -1699111781, NULL, 1, '01a2c617-addd-7c49-a0ea-532cad9f56fc', 0, '', '', 1483259770333863, 1483259770763020, 'json', 1, '{"effects":["01a2c617-addd-7c49-a0ea-532cad9f56fc"]}'),
('01a2c617-ade8-7b9b-85a3-5506a1da8332', 'job:plain', 'key-09bd997bc5a56bdf5596c5b1e87b138a', 2, 2, '', '01a2c617-ade4-7225-80c9-d0734cecfab2', NULL, NULL, 1, -1768575308, NULL, 1, '01a2c617-ade4-7225-80c9-d0734cecfab2', 0, '', '', 1483259770340187, 1483259770874479, 'json', 1, '{"effects":["01a2c617-ade4-7225-80c9-d0734cecfab2"]}'),
('01a2c617-ae01-7164-86a7-d1fa8bb03651', 'job:plain', 'key-985a826dfe60fc652e91c92361289c74', 2, 2, '', '01a2c617-ae00-7e1f-9260-074cfce98397', NULL, NULL, 1, -1044962341, NULL, 1, '01a2c617-ae00-7e1f-9260-074cfce98397', 0, '', '', 1483259770368984, 1483259770927845, 'json', 1, '{"effects":["01a2c617-ae00-7e1f-9260-074cfce98397"]}'),
('01a2c617-ae5d-7a90-91e7-127073f5d044', 'job:plain', 'key-25abb75ef6a36315e25f111f6d0613ff', 2, 2, '', '01a2c617-ae14-7a97-828c-3120231ecbd7', NULL, NULL, 1, -707284282, NULL, 1, '01a2c617-ae14-7a97-828c-3120231ecbd7', 0, '', '', 1483259770461593, 1483259771023186, 'json', 1, '{"effects":["01a2c617-ae14-7a97-828c-3120231ecbd7"]}'),
('01a2c617-ae91-799d-a50d-307bbda60abb', 'job:plain', 'many-5b892a3e-cf7d-44b9-9521-4e431cc27e54', 2, 2, '', '01a2c617-ae91-7689-9d39-03d3c70a5149', NULL, NULL, 1, -1362826087, NULL, 1, '01a2c617-ae91-7689-9d39-03d3c70a5149', 0, '', '', 1483259770513495, 1483259771099526, 'json', 1, '{"effects":null,"lists":{"01a2c617-ae91-7689-9d39-03d3c70a5149":4}}'),
('01a2c617-aed1-7d24-b773-83d03033e49d', 'job:plain', 'key-3e8fbdbbf3cb52b726bfcf9389c30ee5', 2, 2, '', '01a2c617-aeba-7521-a8da-4e9e14bcfb96', NULL, NULL, 1, -1832277574, NULL, 1, '01a2c617-aeba-7521-a8da-4e9e14bcfb96', 0, '', '', 1483259770554417, 1483259771460978, 'json', 1, '{"effects":null,"lists":{"01a2c617-aeba-7521-a8da-4e9e14bcfb96":2}}'),
('01a2c617-af02-7efd-a6ce-171dbf452473', 'job:plain', 'key-09240726a36990b6ca1388f98796344c', 2, 2, '', '01a2c617-aef8-7402-9b44-8f1f280e6895', NULL, NULL, 1, -323110947, NULL, 1, '01a2c617-aef8-7402-9b44-8f1f280e6895', 0, '', '', 1483259770616332, 1483259771648772, 'json', 1, '{"effects":null,"lists":{"01a2c617-aef8-7402-9b44-8f1f280e6895":3}}'),
('01a2c617-bc26-7439-a260-e07523dc7f18', 'job:limited', '01a2c617-bbe6-7804-8e83-4e6f669c44db', 2, 2, '', '01a2c617-bbe6-7804-8e83-4e6f669c44db', NULL, NULL, 1, -846453100, NULL, 1, '01a2c617-bbe6-7804-8e83-4e6f669c44db', 0, '', '', 1483259773990216, 1483259774224135, 'json', 1, '{"effects":["01a2c617-bbe6-7804-8e83-4e6f669c44db"]}'),
('01a2c617-bce8-731c-92f0-d425e7749740', 'job:limited', '01a2c617-bc9d-71bf-b4c5-9826406de66e', 2, 2, '', '01a2c617-bc9d-71bf-b4c5-9826406de66e', NULL, NULL, 1, -1715426501, NULL, 1, '01a2c617-bc9d-71bf-b4c5-9826406de66e', 0, '', '', 1483259774184123, 1483259774429441, 'json', 1, '{"effects":["01a2c617-bc9d-71bf-b4c5-9826406de66e"]}'),
('01a2c617-bd10-73d6-a268-9865ed08a2be', 'job:limited', '01a2c617-bd0e-7eaf-8fb9-faa7e37dffd7', 2, 2, '', '01a2c617-bd0e-7eaf-8fb9-faa7e37dffd7', NULL, NULL, 1, -1127442849, NULL, 1, '01a2c617-bd0e-7eaf-8fb9-faa7e37dffd7', 0, '', '', 1483259774224135, 1483259774644270, 'json', 1, '{"effects":["01a2c617-bd0e-7eaf-8fb9-faa7e37dffd7"]}'),
('01a2c617-c403-74bb-9598-b44444b28035', 'job:limited', '01a2c617-c401-7728-9836-de0553456ce4', 2, 2, '', '01a2c617-c401-7728-9836-de0553456ce4', NULL, NULL, 1, -340457207, NULL, 1, '01a2c617-c401-7728-9836-de0553456ce4', 0, '', '', 1483259776003251, 1483259776259401, 'json', 1, '{"effects":["01a2c617-c401-7728-9836-de0553456ce4"]}'),
('01a2c617-c5bb-71c4-a725-3c8279124c75', 'job:serial', '01a2c617-c5b3-7ab2-8449-b57bc5110c31', 2, 2, '', '01a2c617-c5b3-7ab2-8449-b57bc5110c31', NULL, NULL, 1, -443878847, NULL, 1, '01a2c617-c5b3-7ab2-8449-b57bc5110c31', 0, '', '', 1483259776443074, 1483259776549188, 'json', 1, '{"effects":["01a2c617-c5b3-7ab2-8449-b57bc5110c31"]}'),
('01a2c617-c680-7431-a0f1-6e5f9550d295', 'job:serial', '01a2c617-c680-71c9-bf6f-9da3e37d091a', 2, 2, '', '01a2c617-c680-71c9-bf6f-9da3e37d091a', NULL, NULL, 1, -165461777, NULL, 1, '01a2c617-c680-71c9-bf6f-9da3e37d091a', 0, '', '', 1483259776640203, 1483259776674190, 'json', 1, '{"effects":["01a2c617-c680-71c9-bf6f-9da3e37d091a"]}'),
('01a2c617-c6a2-73ab-aa52-254630a817e7', 'job:serial', '01a2c617-c695-7c83-b9e3-083030f18f74', 2, 2, '', '01a2c617-c695-7c83-b9e3-083030f18f74', NULL, NULL, 1, -1996079455, NULL, 1, '01a2c617-c695-7c83-b9e3-083030f18f74', 0, '', '', 1483259776674190, 1483259777231994, 'json', 1, '{"effects":["01a2c617-c695-7c83-b9e3-083030f18f74"]}'),
('01a2c617-c75d-7b65-96b3-5a7ef9ebb4f1', 'job:serial', '01a2c617-c6f6-7263-9389-74ab78db2b7f', 2, 2, '', '01a2c617-c6f6-7263-9389-74ab78db2b7f', NULL, NULL, 1, -1850881217, NULL, 1, '01a2c617-c6f6-7263-9389-74ab78db2b7f', 0, '', '', 1483259776861672, 1483259776950691, 'json', 1, '{"effects":["01a2c617-c6f6-7263-9389-74ab78db2b7f"]}'),
('01a2c617-c98e-79e0-a398-16953d96ae4c', 'job:plain', '01a2c617-c949-73a4-a839-c41da21a6f9a', 2, 2, '', '01a2c617-c949-73a4-a839-c41da21a6f9a', NULL, NULL, 1, -2052310889, NULL, 1, '01a2c617-c949-73a4-a839-c41da21a6f9a', 0, '', '', 1483259777422592, 1483259777526885, 'json', 1, '{"effects":["01a2c617-c949-73a4-a839-c41da21a6f9a"]}'),
('01a2c617-d0a0-7173-8fc7-0350a26bfb89', 'job:plain', 'key-a935c29b46906453fd0dfc221c22e35e', 2, 2, '', '01a2c617-d09e-72df-ac23-7b08986642a3', NULL, NULL, 1, -816520493, NULL, 1, '01a2c617-d09e-72df-ac23-7b08986642a3', 0, '', '', 1483259779232051, 1483259779409497, 'json', 1, '{"effects":["01a2c617-d09e-72df-ac23-7b08986642a3"]}'),
('01a2c617-d287-7186-9959-58f3cd867bb9', 'job:plain', '01a2c617-d286-78ed-8983-118d7172fbe6', 2, 2, '', '01a2c617-d286-78ed-8983-118d7172fbe6', NULL, NULL, 1, -958730788, NULL, 1, '01a2c617-d286-78ed-8983-118d7172fbe6', 0, '', '', 1483259779719057, 1483259779841178, 'json', 1, '{"effects":["01a2c617-d286-78ed-8983-118d7172fbe6"]}'),
('01a2c617-d301-73a3-ba3b-997d7e1dab60', 'job:plain', '01a2c617-d2c0-78d7-8739-aae404e835c7', 2, 2, '', '01a2c617-d2c0-78d7-8739-aae404e835c7', NULL, NULL, 1, -1276334881, NULL, 1, '01a2c617-d2c0-78d7-8739-aae404e835c7', 0, '', '', 1483259779841178, 1483259780006758, 'json', 1, '{"effects":["01a2c617-d2c0-78d7-8739-aae404e835c7"]}'),
('01a2c617-d37c-702a-8294-f86c9010106d', 'job:plain', 'key-9c48f1dac8b0083ddca8d6db3cbc04f1', 2, 2, '', '01a2c617-d35b-70c9-88ac-8b42fe983193', NULL, NULL, 1, -1467969436, NULL, 1, '01a2c617-d35b-70c9-88ac-8b42fe983193', 0, '', '', 1483259779963968, 1483259780270768, 'json', 1, '{"effects":["01a2c617-d35b-70c9-88ac-8b42fe983193"]}'),
('01a2c617-d3a6-7c5e-b92f-5c8488c63e5c', 'job:plain', 'many-a1be6fd3-738c-4def-93f7-9c8d4bbb8689', 2, 2, '', '01a2c617-d3a6-71f4-b21d-d289e10ab8d6', NULL, NULL, 1, -1379283062, NULL, 1, '01a2c617-d3a6-71f4-b21d-d289e10ab8d6', 0, '', '', 1483259780006758, 1483259780525252, 'json', 1, '{"effects":null,"lists":{"01a2c617-d3a6-71f4-b21d-d289e10ab8d6":2}}'),
('01a2c617-d868-77fc-b496-7ef3666f4cda', 'job:plain', '01a2c617-d832-7517-a124-1c484eac26d0', 1, 2, '01a2c617-d832-7517-a124-1c484eac26d0', '01a2c617-d832-7517-a124-1c484eac26d0', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483259781172326, 1483259781172326, 'json', 0, NULL),
('01a2c617-d89f-7e28-b349-4adf80a6c874', 'job:limited', '01a2c617-d898-793b-abe6-72536ce0228c', 1, 2, '01a2c617-d898-793b-abe6-72536ce0228c', '01a2c617-d898-793b-abe6-72536ce0228c', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483259781279883, 1483259781279883, 'json', 0, NULL),
('01a2c617-d8d5-79d6-9c26-59ca5ce535eb', 'job:plain', 'key-388e854ed84a1ee670078649d133ec36', 1, 2, '01a2c617-d8d5-76b2-8394-dabf4a4d64b9', '01a2c617-d8d5-76b2-8394-dabf4a4d64b9', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483259781333579, 1483259781333579, 'json', 0, NULL),
('01a2c617-d8f1-77bd-b0c8-a3e825435c65', 'job:plain', 'key-3dfb6137245aad40dc7c77a234ba7ab5', 1, 2, '01a2c617-d8e7-76e9-9ae3-e4bce85e5e29', '01a2c617-d8e7-76e9-9ae3-e4bce85e5e29', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483259781361430, 1483259781361430, 'json', 0, NULL),
('01a2c617-d92b-7217-a1e3-fd5e64624fd4', 'job:plain', '01a2c617-d928-7e88-a99b-3f2eab70d9cb', 1, 2, '01a2c617-d928-7e88-a99b-3f2eab70d9cb', '01a2c617-d928-7e88-a99b-3f2eab70d9cb', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483259781419095, 1483259781419095, 'json', 0, NULL),
('01a2c617-d984-7d2c-b128-9e4de371b8db', 'job:plain', 'key-4c90a3c118df30ccb0a5109d76ed65d9', 1, 2, '01a2c617-d958-7971-88f3-6aaa795a6f09', '01a2c617-d958-7971-88f3-6aaa795a6f09', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483259781508812, 1483259781508812, 'json', 0, NULL),
('01a2c617-d99b-7f27-a5a4-89fca7ad58af', 'job:plain', 'many-e269a04a-4635-41ab-b66b-fd47c8cb4f8f', 1, 2, '01a2c617-d990-7d6f-8aad-752b388d6bf9', '01a2c617-d990-7d6f-8aad-752b388d6bf9', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483259781531948, 1483259781531948, 'json', 0, NULL),
('01a2c617-da0e-7ded-9268-0556d8cad5ab', 'log', 'emitter', 4, 4, '', '01a2c617-db2a-7279-8ec4-713ebe56b9a2', NULL, NULL, 3, -709480360, NULL, 1, '01a2c617-d9b9-733e-8b67-b17ea7d45016', 0, '', '', 1483259781646869, 1483259782067419, 'json', 1, '{"lines":null,"last":""}'),
('01a2c617-dd23-701a-a845-11963561e6af', 'log', 'turn', 2, 5, '01a2c617-e17a-75d3-8c6a-c391b29b0751', '01a2c617-e26c-7782-b292-bb6461c89a1a', '01a2c617-9795-7584-9313-3476de5adcc0', '01a2c617-e17d-75ff-93b2-694074e2caa0', 2, 4952219783554350, NULL, 1, '01a2c617-dd10-79cc-b6bc-e7dc4186ab6e', 0, '', '', 1483259782434933, 1483259783821091, 'json', 1, '{"lines":["before"],"last":"01a2c617-dd10-79cc-b6bc-e7dc4186ab6e"}'),
('01a2c617-ddc4-79fe-861f-c2795702e957', 'log', 'effect', 2, 2, '', '01a2c617-dd90-7d4e-80a6-ccc661c20726', NULL, NULL, 1, -828591595, NULL, 1, '01a2c617-dd90-7d4e-80a6-ccc661c20726', 0, '', '', 1483259782596610, 1483259782700648, 'json', 1, '{"lines":null,"last":""}'),
('01a2c617-de47-72f3-9633-5e3a4d19724b', 'log', 'pending effect', 2, 2, '', '01a2c617-de43-709f-8426-44f44839edf5', NULL, NULL, 1, -1032325309, NULL, 1, '01a2c617-de43-709f-8426-44f44839edf5', 0, '', '', 1483259782727145, 1483259782867237, 'json', 1, '{"lines":null,"last":""}'),
('01a2c617-dfd7-771f-a62d-afad819d6971', 'log', 'traced effect', 2, 2, '', '01a2c617-dfce-753d-9649-a329f0b72141', NULL, NULL, 1, -880357479, NULL, 1, '01a2c617-dfce-753d-9649-a329f0b72141', 0, '', '', 1483259783127407, 1483259783298959, 'json', 1, '{"lines":null,"last":""}'),
('01a2c617-e0f8-717e-96f1-c69125731e2b', 'log', 'ready', 2, 5, '01a2c617-e2b8-7d02-bfd3-57f6c43a274b', '01a2c617-e3e2-7b0e-ba9b-f1bea12e51bd', NULL, NULL, 1, -739580679, NULL, 1, '01a2c617-e086-70d4-b34e-613d786f6c85', 0, '', '', 1483259783416047, 1483259784189886, 'json', 1, '{"lines":["1"],"last":"01a2c617-e086-70d4-b34e-613d786f6c85"}'),
('01a2c617-e434-750f-a338-f289d426e311', 'log', 'never ran', 1, 2, '01a2c617-e40e-7b32-98b0-47d38c7524f7', '01a2c617-e40e-7b32-98b0-47d38c7524f7', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483259784208328, 1483259784208328, 'json', 0, NULL),
('01a2c617-e488-7ec1-829b-3d265893a8e6', 'log', 'traced message', 1, 2, '01a2c617-e444-7891-a970-15c66aeec7f9', '01a2c617-e444-7891-a970-15c66aeec7f9', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483259784328896, 1483259784328896, 'json', 0, NULL),
('01a2c617-e4fc-71a9-8431-13faa56a8773', 'job:plain', '01a2c617-e4b2-7791-b4c0-b2efcfc5a538', 1, 2, '01a2c617-e4b2-7791-b4c0-b2efcfc5a538', '01a2c617-e4b2-7791-b4c0-b2efcfc5a538', '01a2c617-9795-7584-9313-3476de5adcc0', 'token-0', 1, 4952219784536359, NULL, 0, '', 0, '', '', 1483259784443983, 1483259784536359, 'json', 0, NULL),
('01a2c617-e5dd-7081-9210-154005a068aa', 'job:plain', '01a2c617-e58e-70ef-8fad-29991824147e', 1, 2, '01a2c617-e58e-70ef-8fad-29991824147e', '01a2c617-e58e-70ef-8fad-29991824147e', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483259784668982, 1483259784668982, 'json', 0, NULL),
('01a2c617-e631-7bb6-a34b-2bd1c543bcb0', 'job:plain', 'key-69afabc72c9eab5084ed120906689214', 1, 2, '01a2c617-e62b-767a-912d-a6b516075837', '01a2c617-e62b-767a-912d-a6b516075837', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483259784753716, 1483259784753716, 'json', 0, NULL),
('01a2c617-e69c-79a1-8843-b252e5bbe93b', 'job:plain', 'many-f722548b-1b3d-45cc-8dd3-67edd6552f61', 1, 2, '01a2c617-e676-7c64-a76d-93f5a52f8354', '01a2c617-e676-7c64-a76d-93f5a52f8354', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483259784855010, 1483259784855010, 'json', 0, NULL),
('01a2c617-e6c2-7404-ac20-c79c13a3650e', 'job:plain', '01a2c617-e6c1-7c71-82c4-9407eced3ac9', 1, 2, '01a2c617-e6c1-7c71-82c4-9407eced3ac9', '01a2c617-e6c1-7c71-82c4-9407eced3ac9', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483259784898066, 1483259784898066, 'json', 0, NULL),
('01a2c617-e6ca-7dc2-8173-c9030209c432', 'job:plain', 'key-e6f99580b64310855655b24cc19a8986', 1, 2, '01a2c617-e6ca-77b3-bc08-f762ab8c92da', '01a2c617-e6ca-77b3-bc08-f762ab8c92da', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483259784906725, 1483259784906725, 'json', 0, NULL),
('01a2c617-e6cb-76e5-8a3c-ee19ae59b630', 'job:plain', 'many-e38ff51d-8531-4145-a1e8-0d586d744a4e', 1, 2, '01a2c617-e6cb-72e8-aee8-1c949592eb07', '01a2c617-e6cb-72e8-aee8-1c949592eb07', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483259784907311, 1483259784907311, 'json', 0, NULL);
INSERT INTO lockstep_journal ("instance_id", "revision", "expires_at", "entry") VALUES
('01a2c617-a112-7a1b-9559-93cb20f9fac0', 1, 4952219767060220, '{"previous":0,"edits":[{"path":["balance"],"old":0},{"path":["name"],"old":""}]}'),
('01a2c617-a112-7a1b-9559-93cb20f9fac0', 2, 4952219767095228, '{"previous":1,"edits":[{"path":["name"],"old":"Zoe"}]}'),
('01a2c617-a2a2-7ae2-b883-53da8c72e7ab', 1, 4952219767461163, '{"previous":0,"started":[{"kind":"effect","name":"charge","id":"01a2c617-a2a2-88b1-89bf-3e0e7832827f"}]}'),
('01a2c617-a2a2-7ae2-b883-53da8c72e7ab', 2, 4952219767493881, '{"previous":1,"edits":[{"path":["lines"],"old":null}]}');
INSERT INTO lockstep_messages ("id", "instance_id", "sequence", "previous", "operation", "arguments", "origin", "idempotency_key", "fingerprint", "attempts", "max_attempts", "enqueued_at", "available_at", "finished_at", "status", "result", "rejection", "error_kind", "error_text", "meta", "caller", "priority", "history", "history_before") VALUES
('01a2c617-9908-7502-ad1d-78c55040bdd7', '01a2c617-993b-7bc6-97a7-e6f67f5aaba2', 1, '', 'emit', '{"text":"result in mailbox"}', 'client', NULL, NULL, 1, 2, 1483259765051378, 1483259765051378, 1483259765078341, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-9946-788e-9041-496e6c91e2d3', '01a2c617-9956-7646-9a26-379f8dd2cff5', 1, '', 'update', '[{"id":"4583e2cef2a5","calendar":"Europe/Berlin 0 9 1 4 *","arguments":{"text":"spring"},"fingerprint":"bc5104246dfe7eee8e58f7fc48b362ebe4087aa110f180952111207d5fb59655"}]', 'client', NULL, NULL, 1, 100, 1483259765078341, 1483259765078341, 1483259765173675, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-99b5-75b3-9f6e-114d2daeb98f', '01a2c617-99b5-7c4c-bace-c07198bafe7f', 1, '', 'emit', '{"text":"failure in mailbox","fault":"reject"}', 'client', NULL, NULL, 1, 2, 1483259765173675, 1483259765173675, 1483259765299540, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-99b5-79bb-b031-765de7ebaeaa', '01a2c617-99b5-7c60-b221-157161482f5b', 1, '', 'update', '[{"id":"97f24b38ce2c","calendar":"UTC 30 3 14 7 *","arguments":{"text":"summer"},"fingerprint":"ec5a9b87a4fe5e91ca19f2b434f18689d2e91c552ae31920b2a61035989df436"}]', 'client', NULL, NULL, 1, 100, 1483259765173675, 1483259765173675, 1483259765222209, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-9a92-7981-95b3-223971bc21e8', '01a2c617-993b-7bc6-97a7-e6f67f5aaba2', 2, '01a2c617-9908-7502-ad1d-78c55040bdd7', 'work_done', '{"effect_id":"01a2c617-9955-7f39-90f8-b7c6815dee15","args":{"text":"result in mailbox"},"attempts":1,"result":"01a2c617-9955-7f39-90f8-b7c6815dee15"}', 'effect', NULL, NULL, 0, 2, 1483259765394736, 1483259765394736, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-9a94-7736-8d7d-af9fea03c50d', '01a2c617-9a95-7a63-9667-ed44cb9ea0e3', 1, '', 'emit', '{"text":"failed effect","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1483259765397520, 1483259765397520, 1483259765401301, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-9a94-79e4-bfa9-bbd27bb4a35d', '01a2c617-99b5-7c4c-bace-c07198bafe7f', 2, '01a2c617-99b5-75b3-9f6e-114d2daeb98f', 'work_failed', '{"effect_id":"01a2c617-9a33-7799-8e28-5a0991b64a1f","args":{"text":"failure in mailbox","fault":"reject"},"attempts":1,"code":"sold_out","message":"Ausverkauft 🙂"}', 'effect', NULL, NULL, 0, 2, 1483259765397520, 1483259765397520, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-9f65-72ab-9254-3a738aa78da9', '01a2c617-9a95-7a63-9667-ed44cb9ea0e3', 2, '01a2c617-9a94-7736-8d7d-af9fea03c50d', 'work_failed', '{"effect_id":"01a2c617-9a99-7262-9558-6ab59dd0bf48","args":{"text":"failed effect","fault":"fail"},"attempts":2,"code":"failed","message":""}', 'effect', NULL, NULL, 1, 2, 1483259766629280, 1483259766629280, 1483259766677423, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-9fb9-7c18-928e-f8a3d810c8cd', '01a2c617-9fb9-7dec-850c-c3e3482c4b28', 1, '', 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1483259766713869, 1483259766722753, 1483259766771812, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2c617-9fff-7beb-9c50-fa345aecd89c', '01a2c617-9fb9-7dec-850c-c3e3482c4b28', 2, '01a2c617-9fb9-7c18-928e-f8a3d810c8cd', 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1483259766783827, 1483259766792528, 1483259766829134, 'dead', NULL, NULL, 'panic', 'panic: broken', NULL, NULL, 0, NULL, NULL),
('01a2c617-a03c-7cc7-abeb-44e57e99de00', '01a2c617-9fb9-7dec-850c-c3e3482c4b28', 3, '01a2c617-9fff-7beb-9c50-fa345aecd89c', 'add', '{"text":"alive"}', 'client', NULL, NULL, 1, 2, 1483259766844905, 1483259766844905, 1483259766864782, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a060-7e78-aee7-14a412f0f02b', '01a2c617-a061-70c7-88d6-7f4a0f2bf113', 1, '', 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483259766880995, 1483259766880995, 1483259766901626, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2c617-a074-7ed6-a089-5baf4218d847', '01a2c617-a061-70c7-88d6-7f4a0f2bf113', 2, '01a2c617-a060-7e78-aee7-14a412f0f02b', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483259766901626, 1483259766901626, 1483259766963387, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a0b9-7242-a730-0937b278dd0d', '01a2c617-a061-70c7-88d6-7f4a0f2bf113', 3, '01a2c617-a074-7ed6-a089-5baf4218d847', 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1483259766969168, 1483259766969168, 1483259766987249, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2c617-a0c3-77e9-a55c-5a41db3f2d8e', '01a2c617-a061-70c7-88d6-7f4a0f2bf113', 4, '01a2c617-a0b9-7242-a730-0937b278dd0d', 'add', '{"text":"after"}', 'client', NULL, NULL, 1, 2, 1483259766983604, 1483259766983604, 1483259766989478, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a0ce-72fc-9236-4775760ca927', '01a2c617-a0ce-7570-af56-586a95fe077f', 1, '', 'add', '{"text":"first"}', 'client', 'key', 'fd82687c1b57ea20977af76e13f95940a461a7deb2fdc8b1692409361fc7cb65', 1, 2, 1483259766990296, 1483259766990296, 1483259767025389, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a0f2-7a0a-9cf7-e36bd550b18f', '01a2c617-a0f2-7ba2-8505-6e592ecea120', 1, '', 'forward', '{"To":"conflict","Texts":["second"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483259767026711, 1483259767026711, 1483259767031216, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a112-7770-9a76-dff1208b8ee2', '01a2c617-a112-7a1b-9559-93cb20f9fac0', 1, '', 'rename', '"Zoe"', 'client', NULL, NULL, 1, 2, 1483259767058598, 1483259767058598, 1483259767060220, 'completed', '{"name":"Zoe","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a133-7e11-981d-9ef7fe6c117a', '01a2c617-a112-7a1b-9559-93cb20f9fac0', 2, '01a2c617-a112-7770-9a76-dff1208b8ee2', 'rename', '"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"', 'client', NULL, NULL, 1, 2, 1483259767091966, 1483259767091966, 1483259767095228, 'completed', '{"name":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a13b-73ce-8646-08ca49979d17', '01a2c617-a144-7798-aa40-a153057f3482', 1, '', 'add', '{"text":"a<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a', '1432f0cdc1b8fb09a659f7e403858ad601e203c9b511116b1faefb89042e606a', 1, 2, 1483259767105713, 1483259767105713, 1483259767144915, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a17c-764a-877c-2e4049bfc51a', '01a2c617-a17c-7938-af62-57ae993396dc', 1, '', 'add', '{"text":"A<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'A', '35eb96c92d3c79c98036a9c7b23e14631ce08477e0b788ff972b0d7438e931b0', 1, 2, 1483259767164543, 1483259767164543, 1483259767166230, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a183-7732-b868-bbf6ccb6abd8', '01a2c617-a183-79dd-836e-e8bc2125e239', 1, '', 'add', '{"text":"a <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a ', '7f11d710ca9089df610e6889978716e8d51a37a952dc1f5ab44436467753c334', 1, 2, 1483259767171579, 1483259767171579, 1483259767172366, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a184-7c70-9f6f-8d0fabb09c8a', '01a2c617-a184-7dcf-8e31-d2b1d180c0fb', 1, '', 'add', '{"text":"á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'c7609d5e2e123cf4c969104dbee3666ef1206bec0d4f86240d7f68eaae8603d4', 1, 2, 1483259767172863, 1483259767172863, 1483259767176710, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a189-7361-ac91-9d53249893ef', '01a2c617-a18c-792f-9d8f-0225403a6bf6', 1, '', 'add', '{"text":"á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'a4682b37d3afab3ee13e878dccf2c2a0d39474d4363627d62c1a25f7114f107d', 1, 2, 1483259767180525, 1483259767180525, 1483259767182841, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a19e-7b13-8e99-abaa2def1959', '01a2c617-a19e-7d9f-bc27-68870b341ba9', 1, '', 'add', '{"text":"🙂<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙂', 'f2ba10c303a291f83e12566a16f7db0bb75490ce8167564dc9e65811253ed643', 1, 2, 1483259767198835, 1483259767198835, 1483259767204712, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a1ae-7cd8-9703-384d987a4f10', '01a2c617-a1b4-7209-b25a-9b8c69acdf4b', 1, '', 'add', '{"text":"🙃<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙃', 'cd2147b33a8b1a3d1966fd8cb4db73db2bbea147e42dddf756c3a00ed17a2c3a', 1, 2, 1483259767220065, 1483259767220065, 1483259767226741, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a1be-7909-92f1-c7c363ae8c5f', '01a2c617-a1be-7b28-85c2-97a5765bd113', 1, '', 'add', '{"text":"''\"\\%_/;--<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '''"\%_/;--', '92242ef91f93c905ba4f4c862176031f24bdf71847b1b66fdbeae1c7ef99f149', 1, 2, 1483259767230671, 1483259767230671, 1483259767258514, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a1e5-7964-bf49-aa89e41887b6', '01a2c617-a1e5-7e71-b88e-f4c9d3a7490d', 1, '', 'add', '{"text":"NULL<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'NULL', '453fa86859f6243fefc214df407efe92ec87c3233f2a1184bdee949f913fada3', 1, 2, 1483259767269905, 1483259767269905, 1483259767274631, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a1ef-7c3d-8389-067cc8b96411', '01a2c617-a1ef-7e89-9877-cb1b661feaff', 1, '', 'add', '{"text":"üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', '2f08a72d259a448633976e70d09806451e9ac636c57348ee80d40b096424d4ee', 1, 2, 1483259767279894, 1483259767279894, 1483259767289269, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a1ff-7855-a19e-3c76b6cef967', '01a2c617-a1ff-7aa5-8bdb-98c1302f1a83', 1, '', 'add', '{"text":"a"}', 'client', 'a', 'a5b14c7cc42b41b63b3d58920eb16504c11efff0774ad5d5128312ea6d774797', 1, 2, 1483259767295638, 1483259767295638, 1483259767305614, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a20d-7802-bb7d-d9257a152106', '01a2c617-a1ff-7aa5-8bdb-98c1302f1a83', 2, '01a2c617-a1ff-7855-a19e-3c76b6cef967', 'add', '{"text":"A"}', 'client', 'A', '06bdea0c8b0b754c2be9d6cfd18a1679264a615ae8c0ba61abe6378e50ce6157', 1, 2, 1483259767309592, 1483259767309592, 1483259767314787, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a213-7731-aecc-d884202f7d02', '01a2c617-a1ff-7aa5-8bdb-98c1302f1a83', 3, '01a2c617-a20d-7802-bb7d-d9257a152106', 'add', '{"text":"a "}', 'client', 'a ', '947969b176f210f275cf399c118e63d23d929a20def283bdebc3e97074417a95', 1, 2, 1483259767315552, 1483259767315552, 1483259767327354, 'completed', '3', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a229-72f9-882d-1c474287616c', '01a2c617-a1ff-7aa5-8bdb-98c1302f1a83', 4, '01a2c617-a213-7731-aecc-d884202f7d02', 'add', '{"text":"rejected","fault":"reject"}', 'client', 'rejected', 'c744cfacc0f0f60ca42f15b2a4a61ed47ffa28084c1335a9a5b5cc4d2099f947', 1, 2, 1483259767337321, 1483259767337321, 1483259767347697, 'rejected', NULL, '{"code":"sold_out","message":"Ausverkauft 🙂","details":{"left":0}}', NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a26e-7e8b-96bf-a34c7cb05344', '01a2c617-a26f-75b4-b4e9-05e40a9ece2b', 1, '', 'add', '{"text":"destroyed 1"}', 'client', 'key', 'b55265df972cc69f2763fb67d459b173f535a8cbc2a54944fc9c47a970203c3d', 1, 2, 1483259767407322, 1483259767407322, 1483259767410805, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a273-7861-94de-2264cf16d888', '01a2c617-a26f-75b4-b4e9-05e40a9ece2b', 2, '01a2c617-a26e-7e8b-96bf-a34c7cb05344', 'add', '{"text":"destroyed 2","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483259767411594, 1483259767411594, 1483259767415542, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2c617-a280-7c09-9dc2-c043d1869695', '01a2c617-a26f-75b4-b4e9-05e40a9ece2b', 3, '01a2c617-a273-7861-94de-2264cf16d888', 'add', '{"text":"destroyed 3"}', 'client', NULL, NULL, 0, 2, 1483259767424876, 1483259767424876, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a282-7da5-9100-8e8f7ce42bab', '01a2c617-a26f-75b4-b4e9-05e40a9ece2b', 4, '01a2c617-a280-7c09-9dc2-c043d1869695', 'add', '{"text":"destroyed 4"}', 'client', NULL, NULL, 0, 2, 1483259767427124, 1483259767427124, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a291-7e8a-9e6f-88ef79b814e4', '01a2c617-a292-7cd3-943f-7b0de8e33417', 1, '', 'add', '{"text":"second life"}', 'client', NULL, NULL, 1, 2, 1483259767442797, 1483259767442797, 1483259767456532, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a2a2-7320-a36d-dd002a4c62d2', '01a2c617-a2a2-7ae2-b883-53da8c72e7ab', 1, '', 'fulfil', '"book"', 'client', NULL, NULL, 1, 2, 1483259767458442, 1483259767458442, 1483259767461163, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2c617-9795-7584-9313-3476de5adcc0","now":1798619767458442,"attempt":1,"state":{"lines":null,"last":""},"state_version":1,"records":{"process":"old process"},"steps":{"charge":"25e138463cdaa453"},"waits":["charge"],"after":"1703b4f173d8f83f"}', NULL),
('01a2c617-a2ae-7186-8429-03937452cc5e', '01a2c617-a2ae-74d9-8c31-5a2066b6948c', 1, '', 'send', '["ann","ann","zoë","zoë"]', 'client', NULL, NULL, 1, 2, 1483259767470239, 1483259767470239, 1483259767493881, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, -1, NULL, NULL),
('01a2c617-a2ae-7319-ac2d-eeb70749c5cb', '01a2c617-a2a2-7ae2-b883-53da8c72e7ab', 2, '01a2c617-a2a2-7320-a36d-dd002a4c62d2', '$done', '{"effect_id":"01a2c617-a2a2-88b1-89bf-3e0e7832827f","args":"deposit","attempts":1,"result":"deposit by the old process"}', 'effect', NULL, NULL, 1, 2, 1483259767470239, 1483259767470239, 1483259767493881, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2c617-9795-7584-9313-3476de5adcc0","now":1798619767470239,"attempt":1,"waits":["approval"],"after":"40c5767393fc3c67"}', '01a2c617-a2a2-7320-a36d-dd002a4c62d2'),
('01a2c617-a2d4-7875-8629-427158d8eaf7', '01a2c617-a329-7d3e-9eef-ed0b34c11fc9', 1, '', 'plan', '{}', 'client', NULL, NULL, 1, 2, 1483259767593825, 1483259767593825, 1483259767599521, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a329-7a86-a31f-e936ed41cbb0', '01a2c617-a2ae-74d9-8c31-5a2066b6948c', 2, '01a2c617-a2ae-7186-8429-03937452cc5e', 'sent', '{"effect_id":"01a2c617-a2c5-7c67-9afa-1a3c3a0c5947","args":"zoë","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1483259767599521, 1483259767599521, 1483259767623150, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a32d-771b-8239-afdcf09885ef', '01a2c617-a2ae-74d9-8c31-5a2066b6948c', 3, '01a2c617-a329-7a86-a31f-e936ed41cbb0', 'sent', '{"effect_id":"01a2c617-a2c5-7c54-9cd8-fa3b5fb77e3a","args":"ann","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1483259767599521, 1483259767599521, 1483259767636514, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a38c-7ca2-a9da-26acb2012972', '01a2c617-a38d-7022-a982-c6c47319ff08', 1, '', 'emit', '{"text":"last effect","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1483259767692946, 1483259767692946, 1483259767721945, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a3c8-73c2-ac2e-c299b98cc01c', '01a2c617-a3c8-77d8-87ac-c834ca8abca7', 1, '', 'add', '{"text":"lost","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1483259767752430, 1483259767757924, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2c617-a3cd-7935-baa6-782259c58708', '01a2c617-a3c8-77d8-87ac-c834ca8abca7', 2, '01a2c617-a3c8-73c2-ac2e-c299b98cc01c', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1483259767757924, 1483259767757924, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a7c6-75f8-b3fd-c97485d33add', '01a2c617-a7c6-783d-aa74-5f75a2be508f', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483259768774481, 1483259768774481, 1483259768782211, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a7d3-798e-8001-1cf61c2a93f7', '01a2c617-a7c6-783d-aa74-5f75a2be508f', 2, '01a2c617-a7c6-75f8-b3fd-c97485d33add', 'add', '{"text":"in an hour"}', 'client', NULL, NULL, 0, 2, 1483259768787682, 1483263368787682, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a7dd-7e28-a1e5-57f17ff9d1da', '01a2c617-a7c6-783d-aa74-5f75a2be508f', 3, '01a2c617-a7d3-798e-8001-1cf61c2a93f7', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1483259768798039, 1483259768798039, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a7e1-76f4-a02c-4be57ace69da', '01a2c617-a7e4-76fb-8c5c-ba45aa615692', 1, '', 'add', '{"text":"too early"}', 'client', NULL, NULL, 0, 2, 1483259768804407, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a7e6-744b-8144-6adc9b49e888', '01a2c617-a7e4-76fb-8c5c-ba45aa615692', 2, '01a2c617-a7e1-76f4-a02c-4be57ace69da', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1483259768806312, 1483259768806312, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a7f3-73f0-b4a0-b339da81878e', '01a2c617-a7f3-7637-9892-9c6db27d2e9f', 1, '', 'add', '{"text":"again","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1483259768819346, 1483263574799703, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2c617-a801-7ab3-9653-20c5297e4bc5', '01a2c617-a7f3-7637-9892-9c6db27d2e9f', 2, '01a2c617-a7f3-73f0-b4a0-b339da81878e', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1483259768833751, 1483259768833751, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a889-7aa8-b57d-4888a318b3c8', '01a2c617-a889-7d2d-84b9-6a1fa448a2bb', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483259768969815, 1483259768969815, 1483259769002924, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a8e4-77dc-9b12-b4f07d9aebf8', '01a2c617-a8e8-7850-9da0-7368bbd5d938', 1, '', 'emit', '{"text":"postponed effect","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1483259769064499, 1483259769064499, 1483259769096020, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a91b-7b27-8769-7a8cc94b15a4', '01a2c617-a91b-7dda-875b-e023020f5258', 1, '', 'remind', '{"Key":"","Text":"once","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483259769115837, 1483259769115837, 1483259769136143, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a95a-77c1-bc07-f2647729df26', '01a2c617-a95a-7ad9-a8b7-16bc69882ae6', 1, '', 'remind', '{"Key":"🙂","Text":"again","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":3153600000000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483259769178621, 1483259769178621, 1483259769197526, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a972-72a9-82f0-d2f0ebcd4ab2', '01a2c617-a972-747c-a169-01c4791895a2', 1, '', 'remind', '{"Key":"cancel","Text":"cancelled","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483259769202235, 1483259769202235, 1483259769221089, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a997-7025-ac66-88c86e3eed75', '01a2c617-a972-747c-a169-01c4791895a2', 2, '01a2c617-a972-72a9-82f0-d2f0ebcd4ab2', 'remind', '{"Key":"keep","Text":"kept","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":5400000000000,"CatchUp":"all","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483259769239079, 1483259769239079, 1483259769254505, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-a9de-7067-b0ca-014497a9f0fe', '01a2c617-a972-747c-a169-01c4791895a2', 3, '01a2c617-a997-7025-ac66-88c86e3eed75', 'remind', '{"Key":"replace","Text":"replaced","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":3600000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483259769310124, 1483259769310124, 1483259769352084, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-aa14-737f-b360-67dc88aa01bc', '01a2c617-aa25-77d7-abb2-41a5d117e587', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483259769381457, 1483259769381457, 1483259769415423, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-aac5-71b4-ab9c-88741eb6b511', '01a2c617-aa25-77d7-abb2-41a5d117e587', 2, '01a2c617-aa14-737f-b360-67dc88aa01bc', 'add', '{"text":"told 1"}', 'client', NULL, NULL, 0, 2, 1483259769542009, 1483259769542009, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-ab01-758c-9aeb-851edc23269a', '01a2c617-aa25-77d7-abb2-41a5d117e587', 3, '01a2c617-aac5-71b4-ab9c-88741eb6b511', 'add', '{"text":"told 2"}', 'client', NULL, NULL, 0, 2, 1483259769601470, 1483259769601470, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-ab45-72cc-b88d-81cc31df2b79', '01a2c617-aa25-77d7-abb2-41a5d117e587', 4, '01a2c617-ab01-758c-9aeb-851edc23269a', 'add', '{"text":"told 3"}', 'client', NULL, NULL, 0, 2, 1483259769670310, 1483259769670310, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-ab7c-7c3f-8f34-bf70ca08e3fe', '01a2c617-aa25-77d7-abb2-41a5d117e587', 5, '01a2c617-ab45-72cc-b88d-81cc31df2b79', 'add', '{"text":"told 4"}', 'client', NULL, NULL, 0, 2, 1483259769724948, 1483259769724948, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-abae-7254-9071-cbb3282137a0', '01a2c617-abae-7591-90c5-27b3d515a240', 1, '', 'forward', '{"To":"full","Texts":["sent 1","sent 2"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483259769774271, 1483259769774271, 1483259769811337, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-abe9-7138-99af-aa9c24e0cd80', '01a2c617-abae-7591-90c5-27b3d515a240', 2, '01a2c617-abae-7254-9071-cbb3282137a0', 'forward', '{"To":"full","Texts":["sent 3"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483259769833149, 1483259769833149, 1483259769843321, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-abf9-7672-a534-54c6666a6323', '01a2c617-abae-7591-90c5-27b3d515a240', 3, '01a2c617-abe9-7138-99af-aa9c24e0cd80', 'forward', '{"To":"full","Texts":["sent 4"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483259769849524, 1483259769849524, 1483259769852988, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-ac2f-7235-ae33-a41876d76d0a', '01a2c617-ac2f-7512-94f3-44f1bf489ec6', 1, '', 'forward', '{"To":"receiver","Texts":["1","2","<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483259769903269, 1483259769903269, 1483259769934694, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-ac54-790f-99f4-428bf55c5e05', '01a2c617-ac2f-7512-94f3-44f1bf489ec6', 2, '01a2c617-ac2f-7235-ae33-a41876d76d0a', 'forward', '{"To":"keyed receiver","Texts":["once","once"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483259769940637, 1483259769940637, 1483259769957185, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-ac75-70ba-82e9-35996c107d0e', '01a2c617-ac2f-7512-94f3-44f1bf489ec6', 3, '01a2c617-ac54-790f-99f4-428bf55c5e05', 'forward', '{"To":"future receiver","Texts":["too early"],"Key":"","At":"2200-01-02T03:04:05.678901Z"}', 'client', NULL, NULL, 1, 2, 1483259769973132, 1483259769973132, 1483259769988842, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-ac8e-7043-8838-5a14dde4053c', '01a2c617-ac2f-7512-94f3-44f1bf489ec6', 4, '01a2c617-ac75-70ba-82e9-35996c107d0e', 'forward', '{"To":"traced send","Texts":["send"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483259770009715, 1483259770009715, 1483259770058543, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2c617-aced-7080-bffa-00ec37792e42', '01a2c617-ad04-7014-985a-74cabf405993', 1, '', 'run', '{"text":"finished"}', 'client', NULL, NULL, 1, 2, 1483259770115947, 1483259770115947, 1483259770161972, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-ad31-73de-a00b-d32b2987634d', '01a2c617-ad32-7091-a509-e814bdf64cad', 1, '', 'run', '{"text":"given up","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483259770161972, 1483259770161972, 1483259770313036, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-ad83-7506-bc22-c9d2f5c99c61', '01a2c617-ad83-7709-b761-2bc7a3181492', 1, '', 'add', '{"id":"01a2c617-aced-7080-bffa-00ec37792e42","text":"finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259770243411, 1483259770243411, 1483259770368984, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-ad83-75b2-acba-8c28452ffb72', '01a2c617-ad83-776a-9f5e-eab85ec1d728', 1, '', 'run', '{"text":"exhausted","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1483259770243411, 1483259770243411, 1483259770333863, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-adc9-7010-a294-23754ff6f469', '01a2c617-adc9-716a-8157-8aa747dc0b7f', 1, '', 'run', '{"text":"retried by an operator","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483259770313036, 1483259770313036, 1483259770554417, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-add3-73f1-9ca2-b030cb7b73be', '01a2c617-ad83-7709-b761-2bc7a3181492', 2, '01a2c617-ad83-7506-bc22-c9d2f5c99c61', 'add', '{"id":"01a2c617-ad31-73de-a00b-d32b2987634d","text":"given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259770323329, 1483259770323329, 1483259770461593, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-add3-7442-9a68-685399b774c8', '01a2c617-add3-7664-a2ba-0b87ea9c5e14', 1, '', 'run', '{"text":"postponed","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1483259770323329, 1483259770323329, 1483259770716951, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-addd-7c49-a0ea-532cad9f56fc', '01a2c617-addd-7e69-8b15-4cd43f92aa4b', 1, '', 'run', '{"text":"keyed, finished 🙂"}', 'client', 'keyed, finished 🙂', '1413f76d058c1e9b20d4cf3a0f2123c1dd2a3a53d069cf374a8697473b996236', 1, 2, 1483259770333863, 1483259770333863, 1483259770763020, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-ade4-7225-80c9-d0734cecfab2', '01a2c617-ade8-7b9b-85a3-5506a1da8332', 1, '', 'run', '{"text":"keyed, rejected","fault":"reject"}', 'client', 'keyed, rejected', 'b5e6d3b5223b11ef6d94945bcc5596fdc1ce45d626ae4d6882234950d11fe218', 1, 2, 1483259770340187, 1483259770340187, 1483259770874479, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-ae00-7e1f-9260-074cfce98397', '01a2c617-ae01-7164-86a7-d1fa8bb03651', 1, '', 'run', '{"text":"keyed, given up","fault":"give up"}', 'client', 'keyed, given up', 'a7d8505c46b9607737a0739206ca21b573121300a3e7b4d3a346c8646c555075', 1, 2, 1483259770368984, 1483259770368984, 1483259770927845, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-ae14-7a97-828c-3120231ecbd7', '01a2c617-ae5d-7a90-91e7-127073f5d044', 1, '', 'run', '{"text":"keyed, postponed","fault":"postpone"}', 'client', 'keyed, postponed', '1cbeeba5211abce9fbd55a73a307d88642ac7d0fdaf13a78654a8463c0ac9d3a', 1, 2, 1483259770461593, 1483259770461593, 1483259771023186, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-ae5d-7850-a1af-5c8a26dd7717', '01a2c617-ad83-7709-b761-2bc7a3181492', 3, '01a2c617-add3-73f1-9ca2-b030cb7b73be', 'add', '{"id":"01a2c617-ad83-75b2-acba-8c28452ffb72","text":"exhausted","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259770513495, 1483259770513495, 1483259771202036, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-ae91-7689-9d39-03d3c70a5149', '01a2c617-ae91-799d-a50d-307bbda60abb', 1, '', 'run_many', '[{"text":"list, finished"},{"text":"list, rejected","fault":"reject"},{"text":"list, given up","fault":"give up"},{"text":"list, postponed","fault":"postpone"}]', 'client', NULL, NULL, 1, 2, 1483259770513495, 1483259770513495, 1483259771099526, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-aeba-7521-a8da-4e9e14bcfb96', '01a2c617-aed1-7d24-b773-83d03033e49d', 1, '', 'run_many', '[{"text":"keyed finished list 1"},{"text":"keyed finished list 2"}]', 'client', 'keyed finished list 1', '6b4f97ba1f2f170a43037931b2a340ce50a79c3d8c98d51a5e32e0d024889565', 1, 2, 1483259770554417, 1483259770554417, 1483259771460978, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-aef8-72c7-8f3a-4b32cffa4699', '01a2c617-ad83-7709-b761-2bc7a3181492', 4, '01a2c617-ae5d-7850-a1af-5c8a26dd7717', 'add', '{"id":"01a2c617-adc9-7010-a294-23754ff6f469","text":"retried by an operator","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259770616332, 1483259770616332, 1483259771277193, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-aef8-7402-9b44-8f1f280e6895', '01a2c617-af02-7efd-a6ce-171dbf452473', 1, '', 'run_many', '[{"text":"keyed list, finished"},{"text":"keyed list, given up","fault":"give up"},{"text":"keyed list, postponed","fault":"postpone"}]', 'client', 'keyed list, finished', '603e6b0cd01b5a66043d74d308243e08c4dbd0e822bb325f9446b38a7853aa5b', 1, 2, 1483259770616332, 1483259770616332, 1483259771648772, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-b18d-720f-a27d-9ace166a3320', '01a2c617-ad83-7709-b761-2bc7a3181492', 5, '01a2c617-aef8-72c7-8f3a-4b32cffa4699', 'add', '{"id":"01a2c617-add3-7442-9a68-685399b774c8","text":"postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259771377866, 1483259771377866, 1483259771897366, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-b1f1-7c7c-945a-bb76b4d28c2e', '01a2c617-ad83-7709-b761-2bc7a3181492', 6, '01a2c617-b18d-720f-a27d-9ace166a3320', 'add', '{"id":"01a2c617-addd-7c49-a0ea-532cad9f56fc","text":"keyed, finished 🙂","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259771377866, 1483259771377866, 1483259771921525, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-b411-779c-b50e-6cbd05502561', '01a2c617-ad83-7709-b761-2bc7a3181492', 7, '01a2c617-b1f1-7c7c-945a-bb76b4d28c2e', 'add', '{"id":"01a2c617-ade4-7225-80c9-d0734cecfab2","text":"keyed, rejected","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259771921525, 1483259771921525, 1483259772217183, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-b501-79c0-8787-1be7c3ec4922', '01a2c617-ad83-7709-b761-2bc7a3181492', 8, '01a2c617-b411-779c-b50e-6cbd05502561', 'add', '{"id":"01a2c617-ae00-7e1f-9260-074cfce98397","text":"keyed, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259772217183, 1483259772217183, 1483259772357392, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-b587-7559-9aa1-7632e3738f27', '01a2c617-ad83-7709-b761-2bc7a3181492', 9, '01a2c617-b501-79c0-8787-1be7c3ec4922', 'add', '{"id":"01a2c617-ae14-7a97-828c-3120231ecbd7","text":"keyed, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259772296076, 1483259772296076, 1483259772413499, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-b65d-71f7-80b8-990439d7c52d', '01a2c617-ad83-7709-b761-2bc7a3181492', 10, '01a2c617-b587-7559-9aa1-7632e3738f27', 'add', '{"id":"01a2c617-ae91-8000-8a2e-52de6698cc7e","text":"list, finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259772517436, 1483259772517436, 1483259772547768, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-b665-75ec-9e58-2d688eda7711', '01a2c617-ad83-7709-b761-2bc7a3181492', 11, '01a2c617-b65d-71f7-80b8-990439d7c52d', 'add', '{"id":"01a2c617-ae91-8001-8a2e-52de6698cc7e","text":"list, rejected","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259772517436, 1483259772517436, 1483259772722767, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-b714-74d7-897c-6d726e0ffcb8', '01a2c617-ad83-7709-b761-2bc7a3181492', 12, '01a2c617-b665-75ec-9e58-2d688eda7711', 'add', '{"id":"01a2c617-ae91-8002-8a2e-52de6698cc7e","text":"list, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259772722767, 1483259772722767, 1483259772863659, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-b7ab-7cb1-b76a-327b6c88eba5', '01a2c617-ad83-7709-b761-2bc7a3181492', 13, '01a2c617-b714-74d7-897c-6d726e0ffcb8', 'add', '{"id":"01a2c617-ae91-8003-8a2e-52de6698cc7e","text":"list, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259772863659, 1483259772863659, 1483259772958809, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-b7ff-7904-9d99-b595745d1c70', '01a2c617-ad83-7709-b761-2bc7a3181492', 14, '01a2c617-b7ab-7cb1-b76a-327b6c88eba5', 'add', '{"id":"01a2c617-aeba-8000-ad3d-c4363d41e6fb","text":"keyed finished list 1","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259772958809, 1483259772958809, 1483259773138397, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-b88b-75c1-8c76-bb76ec53bf90', '01a2c617-ad83-7709-b761-2bc7a3181492', 15, '01a2c617-b7ff-7904-9d99-b595745d1c70', 'add', '{"id":"01a2c617-aeba-8001-ad3d-c4363d41e6fb","text":"keyed finished list 2","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259773138397, 1483259773138397, 1483259773262659, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-b94a-700d-826d-d2d04cf01327', '01a2c617-ad83-7709-b761-2bc7a3181492', 16, '01a2c617-b88b-75c1-8c76-bb76ec53bf90', 'add', '{"id":"01a2c617-aef8-8000-96da-47a0118fd2a0","text":"keyed list, finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259773262659, 1483259773262659, 1483259773361697, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-b988-7980-ac64-d81df5e3c352', '01a2c617-ad83-7709-b761-2bc7a3181492', 17, '01a2c617-b94a-700d-826d-d2d04cf01327', 'add', '{"id":"01a2c617-aef8-8001-96da-47a0118fd2a0","text":"keyed list, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259773361697, 1483259773361697, 1483259773490663, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-ba12-74cf-9a36-261791fef386', '01a2c617-ad83-7709-b761-2bc7a3181492', 18, '01a2c617-b988-7980-ac64-d81df5e3c352', 'add', '{"id":"01a2c617-aef8-8002-96da-47a0118fd2a0","text":"keyed list, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259773490663, 1483259773490663, 1483259773626506, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-ba9d-70f9-b852-b284afc5620d', '01a2c617-ad83-7709-b761-2bc7a3181492', 19, '01a2c617-ba12-74cf-9a36-261791fef386', 'add', '{"id":"01a2c617-ad83-75b2-acba-8c28452ffb72","text":"exhausted","process":"old process (attempt 2)"}', 'client', NULL, NULL, 1, 2, 1483259773626506, 1483259773626506, 1483259773763170, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-bbe6-7804-8e83-4e6f669c44db', '01a2c617-bc26-7439-a260-e07523dc7f18', 1, '', 'run', '{"text":"rate: used it"}', 'client', NULL, NULL, 1, 2, 1483259773990216, 1483259773990216, 1483259774224135, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-bc9d-71bf-b4c5-9826406de66e', '01a2c617-bce8-731c-92f0-d425e7749740', 1, '', 'run', '{"text":"backoff: failed once","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1483259774184123, 1483259774184123, 1483259774429441, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-bd0e-7eaf-8fb9-faa7e37dffd7', '01a2c617-bd10-73d6-a268-9865ed08a2be', 1, '', 'run', '{"text":"stop: postponed","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1483259774224135, 1483259774224135, 1483259774644270, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-bd5a-7919-8167-5686fa6d4d07', '01a2c617-ad83-7709-b761-2bc7a3181492', 20, '01a2c617-ba9d-70f9-b852-b284afc5620d', 'add', '{"id":"01a2c617-bbe6-7804-8e83-4e6f669c44db","text":"rate: used it","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259774343253, 1483259774343253, 1483259774715551, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-be64-7e23-8721-252f1a4e0535', '01a2c617-ad83-7709-b761-2bc7a3181492', 21, '01a2c617-bd5a-7919-8167-5686fa6d4d07', 'add', '{"id":"01a2c617-bc9d-71bf-b4c5-9826406de66e","text":"backoff: failed once","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259774644270, 1483259774644270, 1483259774873161, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-bfa0-7a8a-abdd-bdde709a1caa', '01a2c617-ad83-7709-b761-2bc7a3181492', 22, '01a2c617-be64-7e23-8721-252f1a4e0535', 'add', '{"id":"01a2c617-bd0e-7eaf-8fb9-faa7e37dffd7","text":"stop: postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259774882362, 1483259774882362, 1483259774933645, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-c401-7728-9836-de0553456ce4', '01a2c617-c403-74bb-9598-b44444b28035', 1, '', 'run', '{"text":"rate: waiting"}', 'client', NULL, NULL, 1, 2, 1483259776003251, 1483259776003251, 1483259776259401, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-c5b3-7ab2-8449-b57bc5110c31', '01a2c617-c5bb-71c4-a725-3c8279124c75', 1, '', 'run', '{"text":"serial, running","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1483259776443074, 1483259776443074, 1483259776549188, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-c660-7a32-940e-5b0193e9e133', '01a2c617-ad83-7709-b761-2bc7a3181492', 23, '01a2c617-bfa0-7a8a-abdd-bdde709a1caa', 'add', '{"id":"01a2c617-c5b3-7ab2-8449-b57bc5110c31","text":"serial, running","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259776629454, 1483259776629454, 1483259776636898, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-c680-71c9-bf6f-9da3e37d091a', '01a2c617-c680-7431-a0f1-6e5f9550d295', 1, '', 'run', '{"text":"serial, low"}', 'client', NULL, NULL, 1, 2, 1483259776640203, 1483259776640203, 1483259776674190, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 1, NULL, NULL),
('01a2c617-c695-7c83-b9e3-083030f18f74', '01a2c617-c6a2-73ab-aa52-254630a817e7', 1, '', 'run', '{"text":"serial, normal"}', 'client', NULL, NULL, 1, 2, 1483259776674190, 1483259776674190, 1483259777231994, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-c6f6-7263-9389-74ab78db2b7f', '01a2c617-c75d-7b65-96b3-5a7ef9ebb4f1', 1, '', 'run', '{"text":"serial, high"}', 'client', NULL, NULL, 1, 2, 1483259776861672, 1483259776861672, 1483259776950691, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, -1, NULL, NULL),
('01a2c617-c949-73a4-a839-c41da21a6f9a', '01a2c617-c98e-79e0-a398-16953d96ae4c', 1, '', 'run', '{"text":"running its last attempt","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1483259777422592, 1483259777422592, 1483259777526885, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-cae8-77f5-97cb-329b1e076846', '01a2c617-ad83-7709-b761-2bc7a3181492', 24, '01a2c617-c660-7a32-940e-5b0193e9e133', 'add', '{"id":"01a2c617-c949-73a4-a839-c41da21a6f9a","text":"running its last attempt","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259777770280, 1483259777770280, 1483259777837327, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-cfe3-717f-96bc-0c703d865ec1', '01a2c617-ad83-7709-b761-2bc7a3181492', 25, '01a2c617-cae8-77f5-97cb-329b1e076846', 'add', '{"id":"01a2c617-c949-73a4-a839-c41da21a6f9a","text":"running its last attempt","process":"old process (attempt 2)"}', 'client', NULL, NULL, 1, 2, 1483259779109376, 1483259779109376, 1483259779187170, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-d09e-72df-ac23-7b08986642a3', '01a2c617-d0a0-7173-8fc7-0350a26bfb89', 1, '', 'run', '{"text":"keyed, running","fault":"hang"}', 'client', 'keyed, running', '8c47f3220e522359e9f7e7654346dfc1e843b7067db1ffe16f8f8a528a203cce', 1, 2, 1483259779232051, 1483259779232051, 1483259779409497, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-d21a-7d46-abdb-1f1c3a3e9d17', '01a2c617-ad83-7709-b761-2bc7a3181492', 26, '01a2c617-cfe3-717f-96bc-0c703d865ec1', 'add', '{"id":"01a2c617-d09e-72df-ac23-7b08986642a3","text":"keyed, running","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483259779617563, 1483259779617563, 1483259779698822, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-d286-78ed-8983-118d7172fbe6', '01a2c617-d287-7186-9959-58f3cd867bb9', 1, '', 'run', '{"text":"waiting <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', NULL, NULL, 1, 2, 1483259779719057, 1483259779719057, 1483259779841178, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-d2c0-78d7-8739-aae404e835c7', '01a2c617-d301-73a3-ba3b-997d7e1dab60', 1, '', 'run', '{"text":"traced"}', 'client', NULL, NULL, 1, 2, 1483259779841178, 1483259779841178, 1483259780006758, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2c617-d35b-70c9-88ac-8b42fe983193', '01a2c617-d37c-702a-8294-f86c9010106d', 1, '', 'run', '{"text":"keyed, waiting"}', 'client', 'keyed, waiting', '3d7ea6e9d4daff821aa927621b89f89378bc91bf0c6e37774aa00a92acdc64b1', 1, 2, 1483259779963968, 1483259779963968, 1483259780270768, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-d3a6-71f4-b21d-d289e10ab8d6', '01a2c617-d3a6-7c5e-b92f-5c8488c63e5c', 1, '', 'run_many', '[{"text":"waiting twin"},{"text":"waiting twin"}]', 'client', NULL, NULL, 1, 2, 1483259780006758, 1483259780006758, 1483259780525252, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-d5c8-7e99-8c71-4e851f4855e0', '01a2c617-d606-7ef3-b9d0-5c55ba269f93', 1, '', 'run', '{"text":"cancelled"}', 'client', NULL, NULL, 0, 2, 1483259780614934, 1483263380614934, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-d832-7517-a124-1c484eac26d0', '01a2c617-d868-77fc-b496-7ef3666f4cda', 1, '', 'run', '{"text":"delayed"}', 'client', NULL, NULL, 0, 2, 1483259781172326, 1483263381172326, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-d898-793b-abe6-72536ce0228c', '01a2c617-d89f-7e28-b349-4adf80a6c874', 1, '', 'run', '{"text":"delay: in a queue"}', 'client', NULL, NULL, 0, 2, 1483259781279883, 1483263381279883, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-d8d5-76b2-8394-dabf4a4d64b9', '01a2c617-d8d5-79d6-9c26-59ca5ce535eb', 1, '', 'run', '{"text":"keyed, delayed"}', 'client', 'keyed, delayed', '10a74dab8939551fe004dc6cf553526c2212ab1300f2886c6d3f575553bd3ea4', 0, 2, 1483259781333579, 1483263381333579, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-d8e7-76e9-9ae3-e4bce85e5e29', '01a2c617-d8f1-77bd-b0c8-a3e825435c65', 1, '', 'run_many', '[{"text":"keyed delayed list 1"},{"text":"keyed delayed list 2"}]', 'client', 'keyed delayed list 1', '94c2a9599b4973fa0cad642e022b23475bdfa71d5b5a6494a0a6fce8fafb9247', 0, 2, 1483259781361430, 1483263381361430, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-d928-7e88-a99b-3f2eab70d9cb', '01a2c617-d92b-7217-a1e3-fd5e64624fd4', 1, '', 'run', '{"text":"in the future"}', 'client', NULL, NULL, 0, 2, 1483259781419095, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-d958-7971-88f3-6aaa795a6f09', '01a2c617-d984-7d2c-b128-9e4de371b8db', 1, '', 'run', '{"text":"keyed, in the future"}', 'client', 'keyed, in the future', '1668037bc653e43a3b5be3bff27104452a56b400ce08737ee433ddfaf6ce5abb', 0, 2, 1483259781508812, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-d990-7d6f-8aad-752b388d6bf9', '01a2c617-d99b-7f27-a5a4-89fca7ad58af', 1, '', 'run_many', '[{"text":"future list 1"},{"text":"future list 2"}]', 'client', NULL, NULL, 0, 2, 1483259781531948, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-d9b9-733e-8b67-b17ea7d45016', '01a2c617-da0e-7ded-9268-0556d8cad5ab', 1, '', 'emit_job', '{"Text":"emitted","Keyed":false,"Delay":0}', 'client', NULL, NULL, 1, 2, 1483259781646869, 1483259781646869, 1483259781663467, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-da8a-77b5-a778-e96ec7e6d320', '01a2c617-da0e-7ded-9268-0556d8cad5ab', 2, '01a2c617-d9b9-733e-8b67-b17ea7d45016', 'emit_job', '{"Text":"emitted with a delay","Keyed":false,"Delay":3600000000000}', 'client', NULL, NULL, 1, 2, 1483259781845740, 1483259781845740, 1483259781919092, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-db2a-7279-8ec4-713ebe56b9a2', '01a2c617-da0e-7ded-9268-0556d8cad5ab', 3, '01a2c617-da8a-77b5-a778-e96ec7e6d320', 'emit_job', '{"Text":"keyed, emitted","Keyed":true,"Delay":0}', 'client', NULL, NULL, 1, 2, 1483259781936183, 1483259781936183, 1483259782067419, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-dbe5-7e96-a460-1e81ae49edbf', '01a2c617-dc00-79ff-b3a1-dbeb394794bb', 1, '', 'emit_job', '{"Text":"emitted by an actor that is gone","Keyed":false,"Delay":0}', 'client', NULL, NULL, 1, 2, 1483259782144482, 1483259782144482, 1483259782173801, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-dd10-79cc-b6bc-e7dc4186ab6e', '01a2c617-dd23-701a-a845-11963561e6af', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483259782434933, 1483259782434933, 1483259782508758, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-dd90-7d4e-80a6-ccc661c20726', '01a2c617-ddc4-79fe-861f-c2795702e957', 1, '', 'emit', '{"text":"effect","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1483259782596610, 1483259782596610, 1483259782700648, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-de43-709f-8426-44f44839edf5', '01a2c617-de47-72f3-9633-5e3a4d19724b', 1, '', 'emit', '{"text":"pending effect"}', 'client', NULL, NULL, 1, 2, 1483259782727145, 1483259782727145, 1483259782867237, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-dfce-753d-9649-a329f0b72141', '01a2c617-dfd7-771f-a62d-afad819d6971', 1, '', 'emit', '{"text":"traced effect"}', 'client', NULL, NULL, 1, 2, 1483259783127407, 1483259783127407, 1483259783298959, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2c617-e086-70d4-b34e-613d786f6c85', '01a2c617-e0f8-717e-96f1-c69125731e2b', 1, '', 'add', '{"text":"1"}', 'client', NULL, NULL, 1, 2, 1483259783416047, 1483259783416047, 1483259783463883, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-e17a-75d3-8c6a-c391b29b0751', '01a2c617-dd23-701a-a845-11963561e6af', 2, '01a2c617-dd10-79cc-b6bc-e7dc4186ab6e', 'add', '{"text":"interrupted","fault":"hang"}', 'client', NULL, NULL, 0, 2, 1483259783554350, 1483259783554350, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-e1bb-7990-b0f7-4b55a1bd7a2e', '01a2c617-dd23-701a-a845-11963561e6af', 3, '01a2c617-e17a-75d3-8c6a-c391b29b0751', 'add', '{"text":"behind 1"}', 'client', NULL, NULL, 0, 2, 1483259783611655, 1483259783611655, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-e26c-7782-b292-bb6461c89a1a', '01a2c617-dd23-701a-a845-11963561e6af', 4, '01a2c617-e1bb-7990-b0f7-4b55a1bd7a2e', 'add', '{"text":"behind 2"}', 'client', NULL, NULL, 0, 2, 1483259783821091, 1483259783821091, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-e2b8-7d02-bfd3-57f6c43a274b', '01a2c617-e0f8-717e-96f1-c69125731e2b', 2, '01a2c617-e086-70d4-b34e-613d786f6c85', 'add', '{"text":"2"}', 'client', NULL, NULL, 0, 2, 1483259784003148, 1483259784003148, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-e358-7e07-a786-355a483766dc', '01a2c617-e0f8-717e-96f1-c69125731e2b', 3, '01a2c617-e2b8-7d02-bfd3-57f6c43a274b', 'add', '{"text":"3"}', 'client', NULL, NULL, 0, 2, 1483259784093402, 1483259784093402, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-e3e2-7b0e-ba9b-f1bea12e51bd', '01a2c617-e0f8-717e-96f1-c69125731e2b', 4, '01a2c617-e358-7e07-a786-355a483766dc', 'add', '{"text":"4"}', 'client', NULL, NULL, 0, 2, 1483259784189886, 1483259784189886, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-e40e-7b32-98b0-47d38c7524f7', '01a2c617-e434-750f-a338-f289d426e311', 1, '', 'add', '{"text":"waiting"}', 'client', 'key', 'ee16dc806b42f0e621ff79874fa432c9d2621022b681e89e1fbb7520948f77df', 0, 2, 1483259784208328, 1483259784208328, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-e444-7891-a970-15c66aeec7f9', '01a2c617-e488-7ec1-829b-3d265893a8e6', 1, '', 'add', '{"text":"message"}', 'client', NULL, NULL, 0, 2, 1483259784328896, 1483259784328896, NULL, 'live', NULL, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2c617-e4b2-7791-b4c0-b2efcfc5a538', '01a2c617-e4fc-71a9-8431-13faa56a8773', 1, '', 'run', '{"text":"starting"}', 'client', NULL, NULL, 0, 2, 1483259784443983, 1483259784443983, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-e58e-70ef-8fad-29991824147e', '01a2c617-e5dd-7081-9210-154005a068aa', 1, '', 'run', '{"text":"unstarted"}', 'client', NULL, NULL, 0, 2, 1483259784668982, 1483259784668982, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-e62b-767a-912d-a6b516075837', '01a2c617-e631-7bb6-a34b-2bd1c543bcb0', 1, '', 'run', '{"text":"keyed, unstarted"}', 'client', 'keyed, unstarted', 'f9b4e623d3abe4654437045ca3c9dfad9e9a25cf0f6a51e74fe6cbd3e56a7fe9', 0, 2, 1483259784753716, 1483259784753716, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-e676-7c64-a76d-93f5a52f8354', '01a2c617-e69c-79a1-8843-b252e5bbe93b', 1, '', 'run_many', '[{"text":"unstarted list 1"},{"text":"unstarted list 2"}]', 'client', NULL, NULL, 0, 2, 1483259784855010, 1483259784855010, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-e6c1-7c71-82c4-9407eced3ac9', '01a2c617-e6c2-7404-ac20-c79c13a3650e', 1, '', 'run', '{"text":"in a transaction"}', 'client', NULL, NULL, 0, 2, 1483259784898066, 1483259784898066, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-e6ca-77b3-bc08-f762ab8c92da', '01a2c617-e6ca-7dc2-8173-c9030209c432', 1, '', 'run', '{"text":"keyed, in a transaction"}', 'client', 'keyed, in a transaction', '844d081812e553ecb4880127cea56b174af34d9a8991eeb505669db6e84d1de0', 0, 2, 1483259784906725, 1483259784906725, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2c617-e6cb-72e8-aee8-1c949592eb07', '01a2c617-e6cb-76e5-8a3c-ee19ae59b630', 1, '', 'run_many', '[{"text":"list in a transaction 1"},{"text":"list in a transaction 2"}]', 'client', NULL, NULL, 0, 2, 1483259784907311, 1483259784907311, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO lockstep_paused ("instance_id", "paused_at") VALUES
('01a2c617-993b-7bc6-97a7-e6f67f5aaba2', 1483259765359322),
('01a2c617-99b5-7c4c-bace-c07198bafe7f', 1483259765391598),
('01a2c617-a889-7d2d-84b9-6a1fa448a2bb', 1483259769016889),
('01a2c617-aa25-77d7-abb2-41a5d117e587', 1483259769497690);
INSERT INTO lockstep_processes ("id", "kind", "host", "pid", "metadata", "locked", "started_at", "beat_at", "stopped_at", "watched_until", "questions", "state") VALUES
('01a2c617-9795-7584-9313-3476de5adcc0', 'runtime', 'example', 28933, '{"types":"d23ab363bc06","run":"running","schedules":["4583e2cef2a5","97f24b38ce2c"]}', 1, 1483259764630050, 1483259784162773, NULL, 0, NULL, 'running');
INSERT INTO lockstep_queue_limits ("queue", "partition_key", "full_at", "stopped_until") VALUES
('hourly', '/backoff', 1483263374500089, 0),
('hourly', '/rate', 1483263374266987, 0),
('hourly', '/stop', 1483263374782097, 1483263374948444),
('mails', '/ann', 1483263367508697, 0),
('mails', '/zoë', 1483263367508697, 0);
INSERT INTO lockstep_queued ("instance_id", "sequence", "message_id") VALUES
('01a2c617-a26f-75b4-b4e9-05e40a9ece2b', 4, '01a2c617-a282-7da5-9100-8e8f7ce42bab'),
('01a2c617-a3c8-77d8-87ac-c834ca8abca7', 2, '01a2c617-a3cd-7935-baa6-782259c58708'),
('01a2c617-a7c6-783d-aa74-5f75a2be508f', 3, '01a2c617-a7dd-7e28-a1e5-57f17ff9d1da'),
('01a2c617-a7e4-76fb-8c5c-ba45aa615692', 2, '01a2c617-a7e6-744b-8144-6adc9b49e888'),
('01a2c617-a7f3-7637-9892-9c6db27d2e9f', 2, '01a2c617-a801-7ab3-9653-20c5297e4bc5'),
('01a2c617-aa25-77d7-abb2-41a5d117e587', 3, '01a2c617-ab01-758c-9aeb-851edc23269a'),
('01a2c617-aa25-77d7-abb2-41a5d117e587', 4, '01a2c617-ab45-72cc-b88d-81cc31df2b79'),
('01a2c617-aa25-77d7-abb2-41a5d117e587', 5, '01a2c617-ab7c-7c3f-8f34-bf70ca08e3fe'),
('01a2c617-dd23-701a-a845-11963561e6af', 3, '01a2c617-e1bb-7990-b0f7-4b55a1bd7a2e'),
('01a2c617-dd23-701a-a845-11963561e6af', 4, '01a2c617-e26c-7782-b292-bb6461c89a1a'),
('01a2c617-e0f8-717e-96f1-c69125731e2b', 3, '01a2c617-e358-7e07-a786-355a483766dc'),
('01a2c617-e0f8-717e-96f1-c69125731e2b', 4, '01a2c617-e3e2-7b0e-ba9b-f1bea12e51bd');
INSERT INTO lockstep_ready ("instance_id", "actor_type", "priority", "due_at") VALUES
('01a2c617-993b-7bc6-97a7-e6f67f5aaba2', 'log', 0, 9223372036854775807),
('01a2c617-99b5-7c4c-bace-c07198bafe7f', 'log', 0, 9223372036854775807),
('01a2c617-a7c6-783d-aa74-5f75a2be508f', 'log', 0, 1483263368787682),
('01a2c617-a7e4-76fb-8c5c-ba45aa615692', 'log', 0, 7258215845678901),
('01a2c617-a7f3-7637-9892-9c6db27d2e9f', 'log', 0, 1483263574799703),
('01a2c617-aa25-77d7-abb2-41a5d117e587', 'log', 0, 9223372036854775807),
('01a2c617-d868-77fc-b496-7ef3666f4cda', 'job:plain', 0, 1483263381172326),
('01a2c617-d89f-7e28-b349-4adf80a6c874', 'job:limited', 0, 1483263381279883),
('01a2c617-d8d5-79d6-9c26-59ca5ce535eb', 'job:plain', 0, 1483263381333579),
('01a2c617-d8f1-77bd-b0c8-a3e825435c65', 'job:plain', 0, 1483263381361430),
('01a2c617-d92b-7217-a1e3-fd5e64624fd4', 'job:plain', 0, 7258215845678901),
('01a2c617-d984-7d2c-b128-9e4de371b8db', 'job:plain', 0, 7258215845678901),
('01a2c617-d99b-7f27-a5a4-89fca7ad58af', 'job:plain', 0, 7258215845678901),
('01a2c617-e0f8-717e-96f1-c69125731e2b', 'log', 0, 1483259784003148),
('01a2c617-e434-750f-a338-f289d426e311', 'log', 0, 1483259784208328),
('01a2c617-e488-7ec1-829b-3d265893a8e6', 'log', 0, 1483259784328896),
('01a2c617-e5dd-7081-9210-154005a068aa', 'job:plain', 0, 1483259784668982),
('01a2c617-e631-7bb6-a34b-2bd1c543bcb0', 'job:plain', 0, 1483259784753716),
('01a2c617-e69c-79a1-8843-b252e5bbe93b', 'job:plain', 0, 1483259784855010),
('01a2c617-e6c2-7404-ac20-c79c13a3650e', 'job:plain', 0, 1483259784898066),
('01a2c617-e6ca-7dc2-8173-c9030209c432', 'job:plain', 0, 1483259784906725),
('01a2c617-e6cb-76e5-8a3c-ee19ae59b630', 'job:plain', 0, 1483259784907311);
INSERT INTO lockstep_reminders ("instance_id", "operation", "key", "actor_type", "arguments", "interval", "calendar", "catch_up", "next_at", "due_at", "tries") VALUES
('01a2c617-9956-7646-9a26-379f8dd2cff5', 'due', '4583e2cef2a5', 'lockstep:schedule', '"4583e2cef2a5"', 0, 'Europe/Berlin 0 9 1 4 *', 'latest', 1491202800000000, 1491202800000000, 0),
('01a2c617-99b5-7c60-b221-157161482f5b', 'due', '97f24b38ce2c', 'lockstep:schedule', '"97f24b38ce2c"', 0, 'UTC 30 3 14 7 *', 'latest', 1500175800000000, 1500175800000000, 0),
('01a2c617-a329-7d3e-9eef-ed0b34c11fc9', 'daily', '', 'mailer', '{}', 0, 'UTC 0 9 * * *', 'latest', 1483261200000000, 1483261200000000, 0),
('01a2c617-a91b-7dda-875b-e023020f5258', 'add', '', 'log', '{"text":"once"}', 0, '', 'latest', 1483263369136143, 1483263369136143, 0),
('01a2c617-a95a-7ad9-a8b7-16bc69882ae6', 'add', '🙂', 'log', '{"text":"again"}', 3153600000000000, '', 'latest', 1483263369197526, 1483263369197526, 0),
('01a2c617-a972-747c-a169-01c4791895a2', 'add', 'cancel', 'log', '{"text":"cancelled"}', 0, '', 'latest', 7258215845678901, 7258215845678901, 0),
('01a2c617-a972-747c-a169-01c4791895a2', 'add', 'keep', 'log', '{"text":"kept"}', 5400000000, '', 'all', 7258215845678901, 7258215845678901, 0),
('01a2c617-a972-747c-a169-01c4791895a2', 'add', 'replace', 'log', '{"text":"replaced"}', 3600000000, '', 'latest', 7258215845678901, 7258215845678901, 0);
INSERT INTO lockstep_revocations ("position", "id", "principal", "session", "actor", "revoked_at") VALUES
(1, '01a2c617-a363-7643-a8c2-fb536c2d1acc', '0a7dFxlEF93KxsMaAw6vTWmv5mx9Jn0Znf6ZtLHbEjg', '', '', 1483259767651437),
(2, '01a2c617-a36d-70ae-989b-dd8a32a65f11', '', 'eHlKYOsF_I_Anjes1TxYI0u_B3BEj3J27xBOOet9MRg', '', 1483259767661082),
(3, '01a2c617-a36f-7773-a474-fa58c86ceffd', 'mYBOciJh9dwBSzDQId3koMPDknM5j62af7WANoQtWOo', '', 'LgzGAR2ClZNsYhqwsvghyCJptfEWoO0CbrtSgvaV6bM', 1483259767663527);
INSERT INTO lockstep_row_changes ("source", "n") VALUES
('sales', 1034563);
INSERT INTO lockstep_runs ("instance_id", "id", "actor_type", "actor_id", "workflow", "status", "result", "rejection", "error_kind", "error_text", "first_sequence", "history_id", "started_at", "ended_at") VALUES
('01a2c617-a2a2-7ae2-b883-53da8c72e7ab', '01a2c617-a2a2-7320-a36d-dd002a4c62d2', 'order', 'order', 'fulfil', 'running', NULL, NULL, NULL, NULL, 1, '', 1483259767461163, NULL);
INSERT INTO lockstep_schema_migrations ("version", "identity", "database", "installed_at") VALUES
(1, 'lockstep-go/sqlite', '01a2c617-9589-7748-abda-d6b2c2b68775', 1483259764105479),
(2, 'lockstep-go/sqlite', '01a2c617-96ed-7cc3-a88a-5ab9affddd19', 1483259764461839);
INSERT INTO lockstep_sends ("position", "id", "instance_id", "message_id", "target_type", "target_id", "operation", "arguments", "idempotency_key", "fingerprint", "max_attempts", "available_at", "due_at", "tries", "meta", "caller", "priority") VALUES
(1, '01a2c617-abd3-74c6-8873-345f30cff8be', '01a2c617-abae-7591-90c5-27b3d515a240', '01a2c617-abae-7254-9071-cbb3282137a0', 'log', 'full', 'add', '{"text":"sent 1"}', NULL, NULL, 2, 1483259769811337, 1483264200110432, 1, NULL, NULL, 0),
(10, '01a2c617-ac84-7900-9095-5eec4f0ad7e4', '01a2c617-ac2f-7512-94f3-44f1bf489ec6', '01a2c617-ac75-70ba-82e9-35996c107d0e', 'log', 'future receiver', 'add', '{"text":"too early"}', NULL, NULL, 2, 7258215845678901, 1483259769988842, 0, NULL, NULL, 0),
(11, '01a2c617-acca-77f4-a774-11df46b97769', '01a2c617-ac2f-7512-94f3-44f1bf489ec6', '01a2c617-ac8e-7043-8838-5a14dde4053c', 'log', 'traced send', 'add', '{"text":"send"}', NULL, NULL, 2, 1483259770058543, 1483259770058543, 0, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0),
(12, '01a2c617-da1f-76c0-b0a0-b6b5c3ede5f9', '01a2c617-da0e-7ded-9268-0556d8cad5ab', '01a2c617-d9b9-733e-8b67-b17ea7d45016', 'job:plain', '01a2c617-d9b9-733e-8b67-b17ea7d45016-0', 'run', '{"text":"emitted"}', NULL, NULL, 2, 1483259781663467, 1483259781663467, 0, NULL, NULL, 0),
(13, '01a2c617-db1e-7f1e-8371-6eba64ace914', '01a2c617-da0e-7ded-9268-0556d8cad5ab', '01a2c617-da8a-77b5-a778-e96ec7e6d320', 'job:plain', '01a2c617-da8a-77b5-a778-e96ec7e6d320-0', 'run', '{"text":"emitted with a delay"}', NULL, NULL, 2, 1483263381919092, 1483259781919092, 0, NULL, NULL, 0),
(14, '01a2c617-db94-7db9-ab3a-a8c2a90a2b0d', '01a2c617-da0e-7ded-9268-0556d8cad5ab', '01a2c617-db2a-7279-8ec4-713ebe56b9a2', 'job:plain', 'key-fcb0d2052fbf81a6f0046126e9a822e6', 'run', '{"text":"keyed, emitted"}', 'keyed, emitted', 'c67420a852ecca02da4f10bbf314db2c24662587b69d007c50dd9e678461ce79', 2, 1483259782067419, 1483259782067419, 0, NULL, NULL, 0),
(15, '01a2c617-dc1d-7bd7-9243-7dd3b0fd2c93', '01a2c617-dc00-79ff-b3a1-dbeb394794bb', '01a2c617-dbe5-7e96-a460-1e81ae49edbf', 'job:plain', '01a2c617-dbe5-7e96-a460-1e81ae49edbf-0', 'run', '{"text":"emitted by an actor that is gone"}', NULL, NULL, 2, 1483259782173801, 0, 0, NULL, NULL, 0),
(2, '01a2c617-abd3-74d8-bca4-8d9f937de312', '01a2c617-abae-7591-90c5-27b3d515a240', '01a2c617-abae-7254-9071-cbb3282137a0', 'log', 'full', 'add', '{"text":"sent 2"}', NULL, NULL, 2, 1483259769811337, 9223372036854775807, 0, NULL, NULL, 0),
(3, '01a2c617-abf1-7356-842b-8e79d5126c65', '01a2c617-abae-7591-90c5-27b3d515a240', '01a2c617-abe9-7138-99af-aa9c24e0cd80', 'log', 'full', 'add', '{"text":"sent 3"}', NULL, NULL, 2, 1483259769843321, 9223372036854775807, 0, NULL, NULL, 0),
(4, '01a2c617-abfc-7d31-8b65-bed2bcaad7c0', '01a2c617-abae-7591-90c5-27b3d515a240', '01a2c617-abf9-7672-a534-54c6666a6323', 'log', 'full', 'add', '{"text":"sent 4"}', NULL, NULL, 2, 1483259769852988, 1483259769852988, 0, NULL, NULL, 0),
(5, '01a2c617-ac4e-79d4-8cba-5eba66dd873a', '01a2c617-ac2f-7512-94f3-44f1bf489ec6', '01a2c617-ac2f-7235-ae33-a41876d76d0a', 'log', 'receiver', 'add', '{"text":"1"}', NULL, NULL, 2, 1483259769934694, 1483259769934694, 0, NULL, NULL, 0),
(6, '01a2c617-ac4e-79e5-aeb7-f21546c3c705', '01a2c617-ac2f-7512-94f3-44f1bf489ec6', '01a2c617-ac2f-7235-ae33-a41876d76d0a', 'log', 'receiver', 'add', '{"text":"2"}', NULL, NULL, 2, 1483259769934694, 1483259769934694, 0, NULL, NULL, 0),
(7, '01a2c617-ac4e-79ec-8620-ad45314f2f2a', '01a2c617-ac2f-7512-94f3-44f1bf489ec6', '01a2c617-ac2f-7235-ae33-a41876d76d0a', 'log', 'receiver', 'add', '{"text":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 2, 1483259769934694, 1483259769934694, 0, NULL, NULL, 0),
(8, '01a2c617-ac65-71de-b1e9-5ccede0e3a75', '01a2c617-ac2f-7512-94f3-44f1bf489ec6', '01a2c617-ac54-790f-99f4-428bf55c5e05', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1483259769957185, 1483259769957185, 0, NULL, NULL, 0),
(9, '01a2c617-ac65-71fc-ba65-03dd59f6e5dc', '01a2c617-ac2f-7512-94f3-44f1bf489ec6', '01a2c617-ac54-790f-99f4-428bf55c5e05', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1483259769957185, 1483259769957185, 0, NULL, NULL, 0);
INSERT INTO lockstep_tombstones ("instance_id", "message_id") VALUES
('01a2c617-a26f-75b4-b4e9-05e40a9ece2b', '01a2c617-a273-7861-94de-2264cf16d888'),
('01a2c617-a26f-75b4-b4e9-05e40a9ece2b', '01a2c617-a282-7da5-9100-8e8f7ce42bab'),
('01a2c617-d606-7ef3-b9d0-5c55ba269f93', '01a2c617-d5c8-7e99-8c71-4e851f4855e0'),
('01a2c617-dc00-79ff-b3a1-dbeb394794bb', '01a2c617-dbe5-7e96-a460-1e81ae49edbf');
INSERT INTO lockstep_writes ("id", "digest", "expires_at", "result") VALUES
('jobs', '', 4952219784897716, 'null'),
('the key', 'first', 4952219767644795, '"first by Zoë"');
CREATE TRIGGER lockstep_live_sales_delete_7f36ade1 AFTER DELETE ON "sales" BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('sales/rows', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
CREATE TRIGGER lockstep_live_sales_insert_640be12b AFTER INSERT ON "sales" BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('sales/rows', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
CREATE TRIGGER lockstep_live_sales_update_dcd9ace2 AFTER UPDATE ON "sales" BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('sales/rows', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
COMMIT;

-- Format 2, as testdata/app of commit d7421393 has left it. Written by TestWriteDumps; do not edit.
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
CREATE TABLE lockstep_key_changes (
	source TEXT    NOT NULL PRIMARY KEY,
	n      INTEGER NOT NULL,
	recent TEXT    NOT NULL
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
(3, 1484075349247732),
(4, 1484075349248403);
INSERT INTO lockstep_audit ("id", "request_key", "recorded_at", "operator", "via", "kind", "action", "resource", "resource_id", "reason", "detail", "arguments", "outcome", "summary", "result") VALUES
('01a2f6b4-727b-7618-8219-ea3d9eaeb55e', '01a2f6b4-727b-7618-8219-ea3d9eaeb55e', 1484075350651444, 'program', '', 'change', 'pause', 'instance', 'log/result in mailbox', '', '', NULL, 'done', '', NULL),
('01a2f6b4-729f-7117-aac8-99dbf1fd4fc2', '01a2f6b4-729f-7117-aac8-99dbf1fd4fc2', 1484075350687114, 'program', '', 'change', 'pause', 'instance', 'log/failure in mailbox', '', '', NULL, 'done', '', NULL),
('01a2f6b4-7b2f-770d-af5e-a1755bf88c95', '01a2f6b4-7b2f-770d-af5e-a1755bf88c95', 1484075352879522, 'program', '', 'change', 'retry', 'dead_letter', '01a2f6b4-7aac-747e-9ce9-d079bdf5d258', '', '', NULL, 'done', 'retried', NULL),
('01a2f6b4-81f9-7ce9-96d6-78743190fb3c', '01a2f6b4-81f9-7ce9-96d6-78743190fb3c', 1484075354617875, 'program', '', 'change', 'pause', 'instance', 'log/reborn', '', '', NULL, 'done', '', NULL),
('01a2f6b4-886f-7b67-bc92-a63bdb01e718', '01a2f6b4-886f-7b67-bc92-a63bdb01e718', 1484075356271772, 'program', '', 'change', 'pause', 'instance', 'log/paused and idle', '', '', NULL, 'done', '', NULL),
('01a2f6b4-8949-7208-95e7-611c00fb8936', '01a2f6b4-8949-7208-95e7-611c00fb8936', 1484075356489162, 'program', '', 'change', 'pause', 'instance', 'log/full', '', '', NULL, 'done', '', NULL),
('01a2f6b4-a39c-7a4e-930a-4d4a0d7aaa68', '01a2f6b4-a39c-7a4e-930a-4d4a0d7aaa68', 1484075363228694, 'program', '', 'view', 'inspect', 'effect', '', '', '', NULL, 'done', '', NULL),
('01a2f6b4-a3ed-738f-8026-fc6c3530a7b7', '01a2f6b4-a3ed-738f-8026-fc6c3530a7b7', 1484075363309523, 'program', '', 'change', 'retry', 'effect', '01a2f6b4-8a3f-7c3a-9b58-3a1c1ca53945', '', '', NULL, 'done', 'retried', NULL),
('01a2f6b4-a59f-77af-b48d-3d632c6aff94', '01a2f6b4-a59f-77af-b48d-3d632c6aff94', 1484075363758762, 'program', '', 'change', 'destroy', 'instance', 'job:plain/01a2f6b4-a554-7a01-9477-7e4b116ddbd4', '', '', NULL, 'done', '', NULL);
INSERT INTO lockstep_broadcasts ("instance_id", "id", "actor_type", "actor_id", "revision", "previous", "message_id", "names", "shared", "owner", "claimed_at") VALUES
('01a2f6b4-7daf-7b68-b029-90d98efee573', '01a2f6b4-7e53-7253-9ede-5f8b32afd745', 'profile', 'zoë', 2, 0, '01a2f6b4-7e1a-7d30-881d-67bc8ae68146', '["name"]', '{"name":"\"\u003cb\u003e\u0026''\\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;\""}', '01a2f6b4-6d9e-7416-b8c9-8f0528e86d6a', 1484075353683258);
INSERT INTO lockstep_dead_letters ("id", "instance_id", "actor_type", "actor_id", "sequence", "operation", "arguments", "origin", "idempotency_key", "fingerprint", "attempts", "max_attempts", "enqueued_at", "available_at", "failed_at", "error_kind", "error_text", "stack", "meta", "replacement") VALUES
('01a2f6b4-791a-7e33-822d-4530b33afd0e', '01a2f6b4-791b-74a3-811d-4431695bee94', 'log', 'dead', 1, 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1484075352347190, 1484075352387887, 1484075352488497, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, ''),
('01a2f6b4-79e0-719f-82aa-157d4d070601', '01a2f6b4-791b-74a3-811d-4431695bee94', 'log', 'dead', 2, 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1484075352544211, 1484075352550063, 1484075352627518, 'panic', 'panic: broken', 'main.add', NULL, ''),
('01a2f6b4-7aac-747e-9ce9-d079bdf5d258', '01a2f6b4-7ac0-7e91-b43c-f7c42cff5ba8', 'log', 'retried', 1, 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1484075352751732, 1484075352751732, 1484075352815962, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, '01a2f6b4-7b43-77f4-95f3-24ec2e882726'),
('01a2f6b4-7b43-77f4-95f3-24ec2e882726', '01a2f6b4-7ac0-7e91-b43c-f7c42cff5ba8', 'log', 'retried', 3, 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1484075352899579, 1484075352899579, 1484075352992781, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, ''),
('01a2f6b4-7cd0-7f12-b388-74f09abcf56a', '01a2f6b4-7c24-784f-9c60-e88f5908bc30', 'log', 'conflict', 0, 'add', '{"text":"second"}', 'actor', 'key', '6590ed8599ce72bddb9222cd5218740f207715c163f0992fee4e828ab1cdf638', 0, 2, 1484075353371799, 1484075353297024, 1484075353371799, 'idempotency conflict', 'the idempotency key was used with other arguments by message 01a2f6b4-7c19-7b3b-979e-d48fce23a445', '', NULL, '');
INSERT INTO lockstep_effects ("id", "instance_id", "message_id", "name", "queue", "partition_key", "priority", "weight", "arguments", "done", "failed", "attempts", "max_attempts", "tried_before", "owner", "due_at", "finished_at", "error_kind", "error_text", "meta", "state") VALUES
('01a2f6b4-7353-7c3d-b470-ac9c4ad2e95a', '01a2f6b4-72fa-7bb2-870a-067ca36ae136', '01a2f6b4-72eb-7e3d-a916-4037ba726e2f', 'work', 'work', '', 0, 0, '{"text":"failed effect","fault":"fail"}', 'work_done', 'work_failed', 2, 2, 0, NULL, 4953035352105052, 1484075352185103, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2f6b4-82b4-764e-8b0b-0470507ff681', '01a2f6b4-82b1-7874-8fbb-a9b7f32a0022', '01a2f6b4-82b0-7e09-b4d0-94724afbee3f', 'mail', 'mails', '/ann', -1, 1, '"ann"', 'sent', NULL, 0, 36, 0, NULL, 1484075354804771, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b4-82b4-7658-970a-64baffd82f97', '01a2f6b4-82b1-7874-8fbb-a9b7f32a0022', '01a2f6b4-82b0-7e09-b4d0-94724afbee3f', 'mail', 'mails', '/zoë', -1, 1, '"zoë"', 'sent', NULL, 0, 36, 0, NULL, 1484075354804771, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b4-8377-763b-bdf0-a0065278442e', '01a2f6b4-8368-7a31-b14d-aaa7e74d70b2', '01a2f6b4-8368-74eb-8938-47f2f8d1839c', 'work', 'work', '', 0, 0, '{"text":"last effect","fault":"hang in the last attempt"}', 'work_done', 'work_failed', 2, 2, 0, '01a2f6b4-6d9e-7416-b8c9-8f0528e86d6a', 4953035356142870, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2f6b4-889e-7af5-8fd8-4b3604135808', '01a2f6b4-8882-7ddf-9dc4-c67e14c6108c', '01a2f6b4-8882-7975-a841-4e10a8668cfd', 'work', 'work', '', 0, 0, '{"text":"postponed effect","fault":"postpone"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1484078956341295, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2f6b4-8a2e-776d-b3bd-7d10c298f880', '01a2f6b4-8a2e-7a67-88ee-226e2b4b26c3', '01a2f6b4-8a2e-776d-b3bd-7d10c298f880', 'plain', 'plain', '', 0, 0, '{"text":"given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4953035356735844, 1484075356830107, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2f6b4-8a37-7412-9f5c-e1b38c066b76', '01a2f6b4-8a37-752b-8431-44fe9fafd0f0', '01a2f6b4-8a37-7412-9f5c-e1b38c066b76', 'plain', 'plain', '', 0, 0, '{"text":"exhausted","fault":"fail"}', NULL, NULL, 2, 2, 0, NULL, 4953035358499482, 1484075358642885, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2f6b4-8a3f-7c3a-9b58-3a1c1ca53945', '01a2f6b4-8a3f-7db7-aceb-af7ebef4b203', '01a2f6b4-8a3f-7c3a-9b58-3a1c1ca53945', 'plain', 'plain', '', 0, 0, '{"text":"retried by an operator","fault":"give up"}', NULL, NULL, 1, 2, 1, NULL, 1484075363323019, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2f6b4-8a65-7a62-b7c0-9cd9ae3c57e4', '01a2f6b4-8a65-7c11-b0ac-30747f2fe83c', '01a2f6b4-8a65-7a62-b7c0-9cd9ae3c57e4', 'plain', 'plain', '', 0, 0, '{"text":"postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1484078957039551, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2f6b4-8a9e-708c-bcc4-72cad3dabfd3', '01a2f6b4-8aa0-70a9-b821-c1b63f436c7b', '01a2f6b4-8a9e-708c-bcc4-72cad3dabfd3', 'plain', 'plain', '', 0, 0, '{"text":"keyed, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4953035357247288, 1484075357427980, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2f6b4-8abd-7dba-bfda-e4a0f9782ff6', '01a2f6b4-8abe-7002-a1ba-ef99cc37e4e2', '01a2f6b4-8abd-7dba-bfda-e4a0f9782ff6', 'plain', 'plain', '', 0, 0, '{"text":"keyed, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1484078957705780, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2f6b4-8adc-8002-94d8-08ed873ce84f', '01a2f6b4-8adc-75c5-b329-26a66342c012', '01a2f6b4-8adc-7496-b55b-605db6a4b6ba', 'plain', 'plain', '', 0, 0, '{"text":"list, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4953035357863543, 1484075358128666, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2f6b4-8adc-8003-94d8-08ed873ce84f', '01a2f6b4-8adc-75c5-b329-26a66342c012', '01a2f6b4-8adc-7496-b55b-605db6a4b6ba', 'plain', 'plain', '', 0, 0, '{"text":"list, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1484078958448486, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2f6b4-8afb-8001-b7b7-2d34e43610a7', '01a2f6b4-8afb-78ab-a8a2-f09800da68f9', '01a2f6b4-8afb-771a-97eb-94ce067fa39f', 'plain', 'plain', '', 0, 0, '{"text":"keyed list, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4953035358591056, 1484075358973422, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2f6b4-8afb-8002-b7b7-2d34e43610a7', '01a2f6b4-8afb-78ab-a8a2-f09800da68f9', '01a2f6b4-8afb-771a-97eb-94ce067fa39f', 'plain', 'plain', '', 0, 0, '{"text":"keyed list, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1484078959108887, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2f6b4-948b-7888-8558-a562a1aa24e7', '01a2f6b4-9494-79ac-b7c4-dbb3d954cedd', '01a2f6b4-948b-7888-8558-a562a1aa24e7', 'limited', 'hourly', '/backoff', 0, 1, '{"text":"backoff: failed once","fault":"fail"}', NULL, NULL, 1, 36, 0, NULL, 1484075360882354, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2f6b4-949e-7cf4-a81c-2214f4be057f', '01a2f6b4-94bd-7e69-8a3c-e144da234826', '01a2f6b4-949e-7cf4-a81c-2214f4be057f', 'limited', 'hourly', '/stop', 0, 1, '{"text":"stop: postponed","fault":"postpone"}', NULL, NULL, 0, 36, 0, NULL, 1484078959921947, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2f6b4-9a87-71fa-b456-fb860e4203f7', '01a2f6b4-9a87-73be-962c-95682279ff2e', '01a2f6b4-9a87-71fa-b456-fb860e4203f7', 'limited', 'hourly', '/rate', 0, 1, '{"text":"rate: waiting"}', NULL, NULL, 0, 36, 0, NULL, 1484075360921806, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b4-9ac3-7a8e-9bd5-3603bca6338e', '01a2f6b4-9ace-779b-9010-d2a8150f30be', '01a2f6b4-9ac3-7a8e-9bd5-3603bca6338e', 'serial', 'one_by_one', '/', 0, 1, '{"text":"serial, running","fault":"hang"}', NULL, NULL, 1, 36, 0, '01a2f6b4-6d9e-7416-b8c9-8f0528e86d6a', 4953035361051909, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b4-9b5b-7260-a925-e60b0b1b24e1', '01a2f6b4-9b5c-736e-a2b0-e9cc93ef9ae9', '01a2f6b4-9b5b-7260-a925-e60b0b1b24e1', 'serial', 'one_by_one', '/', 1, 1, '{"text":"serial, low"}', NULL, NULL, 0, 36, 0, NULL, 1484075361134565, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b4-9b6e-7848-a38c-c33fde1b35a8', '01a2f6b4-9b6e-796d-af50-9146803b7035', '01a2f6b4-9b6e-7848-a38c-c33fde1b35a8', 'serial', 'one_by_one', '/', 0, 1, '{"text":"serial, normal"}', NULL, NULL, 0, 36, 0, NULL, 1484075361354018, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b4-9b78-70fe-b92c-22b0ed7eefa6', '01a2f6b4-9b78-71bd-a317-8708cdf7f39c', '01a2f6b4-9b78-70fe-b92c-22b0ed7eefa6', 'serial', 'one_by_one', '/', -1, 1, '{"text":"serial, high"}', NULL, NULL, 0, 36, 0, NULL, 1484075361228233, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b4-9c60-770d-a7bb-c5f56ee2e6b9', '01a2f6b4-9c62-7723-9fe9-2163ab9568d6', '01a2f6b4-9c60-770d-a7bb-c5f56ee2e6b9', 'plain', 'plain', '', 0, 0, '{"text":"running its last attempt","fault":"hang in the last attempt"}', NULL, NULL, 2, 2, 0, '01a2f6b4-6d9e-7416-b8c9-8f0528e86d6a', 4953035362811435, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2f6b4-a26c-7dcd-b883-9f5a6c123f30', '01a2f6b4-a26c-7eed-87cc-bf5cc37d2a8b', '01a2f6b4-a26c-7dcd-b883-9f5a6c123f30', 'plain', 'plain', '', 0, 0, '{"text":"keyed, running","fault":"hang"}', NULL, NULL, 1, 2, 0, '01a2f6b4-6d9e-7416-b8c9-8f0528e86d6a', 4953035362926564, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b4-a28b-7c71-9402-05643b74b432', '01a2f6b4-a28b-7d53-bd05-0de2a1c1ef0b', '01a2f6b4-a28b-7c71-9402-05643b74b432', 'plain', 'plain', '', 0, 0, '{"text":"waiting <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 0, 2, 0, NULL, 1484075362958728, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b4-a28e-7a43-a6ef-a389c2de0177', '01a2f6b4-a28e-7b93-aa3d-5956a18c0f35', '01a2f6b4-a28e-7a43-a6ef-a389c2de0177', 'plain', 'plain', '', 0, 0, '{"text":"traced"}', NULL, NULL, 0, 2, 0, NULL, 1484075363171067, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', 'pending'),
('01a2f6b4-a2a8-7b15-8c79-b4171f311157', '01a2f6b4-a311-7527-805f-a02e292b3225', '01a2f6b4-a2a8-7b15-8c79-b4171f311157', 'plain', 'plain', '', 0, 0, '{"text":"keyed, waiting"}', NULL, NULL, 0, 2, 0, NULL, 1484075363406750, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b4-a335-8000-a472-f6590a6eff8f', '01a2f6b4-a363-71e7-958b-7f4858e14ab6', '01a2f6b4-a335-7c79-a9a3-3495c5647f47', 'plain', 'plain', '', 0, 0, '{"text":"waiting twin"}', NULL, NULL, 0, 2, 0, NULL, 1484075363609552, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b4-a335-8001-a472-f6590a6eff8f', '01a2f6b4-a363-71e7-958b-7f4858e14ab6', '01a2f6b4-a335-7c79-a9a3-3495c5647f47', 'plain', 'plain', '', 0, 0, '{"text":"waiting twin"}', NULL, NULL, 0, 2, 0, NULL, 1484075363609552, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b4-a93e-7863-87c9-8c26413fcd65', '01a2f6b4-a970-7eeb-b07c-9db0c61370d1', '01a2f6b4-a93e-7863-87c9-8c26413fcd65', 'with_key', 'with_key', '', 0, 0, '{"text":"key given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4953035365008261, 1484075365620247, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2f6b4-a988-76d8-b034-e4f828bb4547', '01a2f6b4-a99d-7e2e-91a6-19ebf0580988', '01a2f6b4-a988-76d8-b034-e4f828bb4547', 'with_key', 'with_key', '', 0, 0, '{"text":"key postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1484078965620247, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2f6b4-ad5d-7cda-be29-af00253cf68c', '01a2f6b4-ad7b-77f5-bcf1-a2746692d2b3', '01a2f6b4-ad5d-7cda-be29-af00253cf68c', 'with_key', 'with_key', '', 0, 0, '{"text":"key running","fault":"hang"}', NULL, NULL, 1, 2, 0, '01a2f6b4-6d9e-7416-b8c9-8f0528e86d6a', 4953035365919436, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b4-aea1-7d7d-b41f-2cabf1301f03', '01a2f6b4-aeb3-7605-b281-4831e9dd19fa', '01a2f6b4-aea1-7d7d-b41f-2cabf1301f03', 'with_key', 'with_key', '', 0, 0, '{"text":"key replaced while it runs, first","fault":"hang"}', NULL, NULL, 1, 0, 0, '01a2f6b4-6d9e-7416-b8c9-8f0528e86d6a', 4953035366109102, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b4-af29-7049-bb7f-2ce24ab28527', '01a2f6b4-af3b-73ee-a214-ddb3260cdf4f', '01a2f6b4-af29-7049-bb7f-2ce24ab28527', 'with_key', 'with_key', '', 0, 0, '{"text":"key waiting, <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 0, 2, 0, NULL, 1484075366312549, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b4-b75c-7d62-b72e-fe828beb865e', '01a2f6b4-b6b5-748d-a374-cc7efda6dc6f', '01a2f6b4-b682-7b05-a29d-359825a78714', 'work', 'work', '', 0, 0, '{"text":"effect","fault":"hang"}', 'work_done', 'work_failed', 1, 2, 0, '01a2f6b4-6d9e-7416-b8c9-8f0528e86d6a', 4953035368343332, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b4-b812-7d9a-a6d9-c8ee5d8e4980', '01a2f6b4-b7d7-7ab9-87c0-95c12875ac6c', '01a2f6b4-b7cb-7e1e-b3e7-cb559bc5f3cf', 'work', 'work', '', 0, 0, '{"text":"pending effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1484075368496121, NULL, NULL, NULL, NULL, 'pending'),
('01a2f6b4-b952-74c7-a5ce-3cd6067fcc2a', '01a2f6b4-b888-7262-9e56-7e8c3fcdfc0b', '01a2f6b4-b887-7644-9570-75efcd4ded30', 'work', 'work', '', 0, 0, '{"text":"traced effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1484075368880675, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', 'pending');
INSERT INTO lockstep_instances ("id", "actor_type", "actor_id", "head_sequence", "next_sequence", "head_id", "tail", "owner", "token", "generation", "lease_until", "paused_at", "revision", "message_id", "broadcast_revision", "broadcast_message_id", "history_id", "created_at", "last_used_at", "codec", "state_version", "state") VALUES
('01a2f6b4-7133-7da2-9227-cc7378c1db7c', 'log', 'result in mailbox', 2, 3, '01a2f6b4-72f2-72f9-b3d9-d2cb6f3ff67c', '01a2f6b4-72f2-72f9-b3d9-d2cb6f3ff67c', NULL, NULL, 1, -1925837775, 1484075350666857, 1, '01a2f6b4-7131-7758-8f60-36e470e95545', 0, '', '', 1484075350323548, 1484075350777975, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b4-716b-7dfb-98c4-8b5f0ae35255', 'lockstep:schedule', 'spring', 2, 2, '', '01a2f6b4-715f-7373-a672-9665a3775f33', NULL, NULL, 1, -655093926, NULL, 1, '01a2f6b4-715f-7373-a672-9665a3775f33', 0, '', '', 1484075350379803, 1484075350413977, 'json', 1, '{"schedules":{"4583e2cef2a5":{"id":"4583e2cef2a5","calendar":"Europe/Berlin 0 9 1 4 *","arguments":{"text":"spring"},"fingerprint":"bc5104246dfe7eee8e58f7fc48b362ebe4087aa110f180952111207d5fb59655","since":"2027-01-08T19:09:10.379803Z"}},"owners":{"4583e2cef2a5":{"programs":["github.com/lockstep-go/lockstep/app"],"program":"github.com/lockstep-go/lockstep/app","deploy_from":"2027-01-08T19:09:10.058293Z"}}}'),
('01a2f6b4-718e-7120-88f8-fa7d438120d3', 'lockstep:schedule', 'summer', 2, 2, '', '01a2f6b4-718d-7e28-941b-f7784593ee9e', NULL, NULL, 1, -1020471572, NULL, 1, '01a2f6b4-718d-7e28-941b-f7784593ee9e', 0, '', '', 1484075350413977, 1484075350587205, 'json', 1, '{"schedules":{"97f24b38ce2c":{"id":"97f24b38ce2c","calendar":"UTC 30 3 14 7 *","arguments":{"text":"summer"},"fingerprint":"ec5a9b87a4fe5e91ca19f2b434f18689d2e91c552ae31920b2a61035989df436","since":"2027-01-08T19:09:10.561058Z"}},"owners":{"97f24b38ce2c":{"programs":["github.com/lockstep-go/lockstep/app"],"program":"github.com/lockstep-go/lockstep/app","deploy_from":"2027-01-08T19:09:10.058293Z"}}}'),
('01a2f6b4-7221-7211-ba71-8a82b9c0af39', 'log', 'failure in mailbox', 2, 3, '01a2f6b4-72f2-7784-bda7-a6e5bf4f81ac', '01a2f6b4-72f2-7784-bda7-a6e5bf4f81ac', NULL, NULL, 1, -1738307714, 1484075350739249, 1, '01a2f6b4-71d4-7a3c-913b-c0148c52c890', 0, '', '', 1484075350561058, 1484075350777975, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b4-72fa-7bb2-870a-067ca36ae136', 'log', 'failed effect', 3, 3, '', '01a2f6b4-7878-747b-b45d-0fa010e1fbb1', NULL, NULL, 2, -1240064273, NULL, 2, '01a2f6b4-7878-747b-b45d-0fa010e1fbb1', 0, '', '', 1484075350777975, 1484075352277889, 'json', 1, '{"lines":["failed effect failed: 01a2f6b4-7353-7c3d-b470-ac9c4ad2e95a, 2 attempts, failed, \"\""],"last":""}'),
('01a2f6b4-791b-74a3-811d-4431695bee94', 'log', 'dead', 4, 4, '', '01a2f6b4-7a4d-7bea-acf9-4f0f2c1d888e', NULL, NULL, 5, -119571168, NULL, 3, '01a2f6b4-7a4d-7bea-acf9-4f0f2c1d888e', 0, '', '', 1484075352347190, 1484075352712633, 'json', 1, '{"lines":["alive"],"last":"01a2f6b4-7a4d-7bea-acf9-4f0f2c1d888e"}'),
('01a2f6b4-7ac0-7e91-b43c-f7c42cff5ba8', 'log', 'retried', 5, 5, '', '01a2f6b4-7bb0-7193-933c-f36515e663dd', NULL, NULL, 3, -1855361355, NULL, 4, '01a2f6b4-7bb0-7193-933c-f36515e663dd', 0, '', '', 1484075352751732, 1484075353078250, 'json', 1, '{"lines":["before","after"],"last":"01a2f6b4-7bb0-7193-933c-f36515e663dd"}'),
('01a2f6b4-7c24-784f-9c60-e88f5908bc30', 'log', 'conflict', 2, 2, '', '01a2f6b4-7c19-7b3b-979e-d48fce23a445', NULL, NULL, 1, -294378781, NULL, 1, '01a2f6b4-7c19-7b3b-979e-d48fce23a445', 0, '', '', 1484075353124238, 1484075353174889, 'json', 1, '{"lines":["first"],"last":"01a2f6b4-7c19-7b3b-979e-d48fce23a445"}'),
('01a2f6b4-7c9c-7412-bc22-2f7f7f8490fe', 'log', 'conflict sender', 2, 2, '', '01a2f6b4-7c88-7975-ad2c-8a087417947c', NULL, NULL, 1, -458896229, NULL, 1, '01a2f6b4-7c88-7975-ad2c-8a087417947c', 0, '', '', 1484075353243871, 1484075353297024, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b4-7daf-7b68-b029-90d98efee573', 'profile', 'zoë', 3, 3, '', '01a2f6b4-7e1a-7d30-881d-67bc8ae68146', NULL, NULL, 2, -1057771333, NULL, 2, '01a2f6b4-7e1a-7d30-881d-67bc8ae68146', 2, '01a2f6b4-7e1a-7d30-881d-67bc8ae68146', '', 1484075353519630, 1484075353683258, 'json', 2, '{"name":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}'),
('01a2f6b4-7e8f-7a70-80be-116c46a8729c', 'log', 'a', 2, 2, '', '01a2f6b4-7e7c-7d36-8806-aa021a8e20f0', NULL, NULL, 1, -56872128, NULL, 1, '01a2f6b4-7e7c-7d36-8806-aa021a8e20f0', 0, '', '', 1484075353735095, 1484075353776772, 'json', 1, '{"lines":["a<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-7e7c-7d36-8806-aa021a8e20f0"}'),
('01a2f6b4-7ec9-7bb1-a957-18768e84087f', 'log', 'A', 2, 2, '', '01a2f6b4-7ec9-763a-8f24-a6b0f1049c94', NULL, NULL, 1, -1496956462, NULL, 1, '01a2f6b4-7ec9-763a-8f24-a6b0f1049c94', 0, '', '', 1484075353801636, 1484075353819277, 'json', 1, '{"lines":["A<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-7ec9-763a-8f24-a6b0f1049c94"}'),
('01a2f6b4-7ef4-778a-a9b5-258868322626', 'log', 'a ', 2, 2, '', '01a2f6b4-7ef4-7035-a178-f6ce56552e75', NULL, NULL, 1, -1606702694, NULL, 1, '01a2f6b4-7ef4-7035-a178-f6ce56552e75', 0, '', '', 1484075353844311, 1484075353899393, 'json', 1, '{"lines":["a <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-7ef4-7035-a178-f6ce56552e75"}'),
('01a2f6b4-7f2d-73d3-b2e0-f9b4ff4535a4', 'log', 'á', 2, 2, '', '01a2f6b4-7f2d-70a7-923a-5ee7eb22d322', NULL, NULL, 1, -767838793, NULL, 1, '01a2f6b4-7f2d-70a7-923a-5ee7eb22d322', 0, '', '', 1484075353901135, 1484075353920533, 'json', 1, '{"lines":["á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-7f2d-70a7-923a-5ee7eb22d322"}'),
('01a2f6b4-7fad-735b-a083-c7d7ce783868', 'log', 'á', 2, 2, '', '01a2f6b4-7fac-7bb3-9c81-c8b8dd7adfcc', NULL, NULL, 1, -502290476, NULL, 1, '01a2f6b4-7fac-7bb3-9c81-c8b8dd7adfcc', 0, '', '', 1484075354029054, 1484075354052467, 'json', 1, '{"lines":["á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-7fac-7bb3-9c81-c8b8dd7adfcc"}'),
('01a2f6b4-7fec-74ba-85b5-960c18929196', 'log', '🙂', 2, 2, '', '01a2f6b4-7feb-7d9a-9fbc-a230f00a1dc1', NULL, NULL, 1, -1833589489, NULL, 1, '01a2f6b4-7feb-7d9a-9fbc-a230f00a1dc1', 0, '', '', 1484075354092106, 1484075354153659, 'json', 1, '{"lines":["🙂<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-7feb-7d9a-9fbc-a230f00a1dc1"}'),
('01a2f6b4-8072-7e1e-b7ed-4ab5d3fecddf', 'log', '🙃', 2, 2, '', '01a2f6b4-8072-77a0-b583-b8e45427e443', NULL, NULL, 1, -1706324297, NULL, 1, '01a2f6b4-8072-77a0-b583-b8e45427e443', 0, '', '', 1484075354226796, 1484075354238994, 'json', 1, '{"lines":["🙃<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-8072-77a0-b583-b8e45427e443"}'),
('01a2f6b4-80af-7892-9396-c4aefb9d8cc3', 'log', '''"\%_/;--', 2, 2, '', '01a2f6b4-80af-7455-ad22-dbc0fff60c8d', NULL, NULL, 1, -778761933, NULL, 1, '01a2f6b4-80af-7455-ad22-dbc0fff60c8d', 0, '', '', 1484075354287471, 1484075354305639, 'json', 1, '{"lines":["''\"\\%_/;--<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-80af-7455-ad22-dbc0fff60c8d"}'),
('01a2f6b4-80de-7187-8242-7cf3103096ba', 'log', 'NULL', 2, 2, '', '01a2f6b4-80d7-7be1-af76-d1c0b09b2c86', NULL, NULL, 1, -1118972291, NULL, 1, '01a2f6b4-80d7-7be1-af76-d1c0b09b2c86', 0, '', '', 1484075354333995, 1484075354352704, 'json', 1, '{"lines":["NULL<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-80d7-7be1-af76-d1c0b09b2c86"}'),
('01a2f6b4-811b-7099-874a-1cab1ddb0a12', 'log', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', 2, 2, '', '01a2f6b4-8102-776e-a04d-12153aab99d5', NULL, NULL, 1, -817660555, NULL, 1, '01a2f6b4-8102-776e-a04d-12153aab99d5', 0, '', '', 1484075354381460, 1484075354430022, 'json', 1, '{"lines":["üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2f6b4-8102-776e-a04d-12153aab99d5"}'),
('01a2f6b4-8149-7126-a621-39b40862a62f', 'log', 'results', 5, 5, '', '01a2f6b4-819d-720b-b8f6-6e3f959c8da2', NULL, NULL, 4, -12395422, NULL, 3, '01a2f6b4-817d-7223-bccd-1a9431a71157', 0, '', '', 1484075354440980, 1484075354544221, 'json', 1, '{"lines":["a","A","a "],"last":"01a2f6b4-817d-7223-bccd-1a9431a71157"}'),
('01a2f6b4-8268-78c5-b3bf-27633d0a248c', 'log', 'reborn', 2, 2, '', '01a2f6b4-8268-7135-aa7b-f2f150bbe5ce', NULL, NULL, 1, -2025529080, NULL, 1, '01a2f6b4-8268-7135-aa7b-f2f150bbe5ce', 0, '', '', 1484075354728537, 1484075354731220, 'json', 1, '{"lines":["second life"],"last":"01a2f6b4-8268-7135-aa7b-f2f150bbe5ce"}'),
('01a2f6b4-826f-791c-b266-b4fd9f54a532', 'order', 'order', 3, 3, '', '01a2f6b4-82b1-771c-a552-0419c8f74820', NULL, NULL, 2, -717314352, NULL, 2, '01a2f6b4-82b1-771c-a552-0419c8f74820', 0, '', '01a2f6b4-82b1-771c-a552-0419c8f74820', 1484075354735529, 1484075354804771, 'json', 1, '{"lines":["waiting"],"last":""}'),
('01a2f6b4-82b1-7874-8fbb-a9b7f32a0022', 'mailer', 'mailer', 4, 4, '', '01a2f6b4-82de-7529-9468-88bdbc55614f', NULL, NULL, 2, -1340752018, NULL, 3, '01a2f6b4-82de-7529-9468-88bdbc55614f', 0, '', '', 1484075354801498, 1484075354926962, 'json', 1, '{"lines":["zoë","ann"],"last":""}'),
('01a2f6b4-82d5-7a62-b417-f29b3d278a6d', 'mailer', 'calendar', 2, 2, '', '01a2f6b4-82ba-7c96-81ee-10868c7f34ad', NULL, NULL, 1, -538560938, NULL, 1, '01a2f6b4-82ba-7c96-81ee-10868c7f34ad', 0, '', '', 1484075354837640, 1484075354909115, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b4-8368-7a31-b14d-aaa7e74d70b2', 'log', 'last effect', 2, 2, '', '01a2f6b4-8368-74eb-8938-47f2f8d1839c', NULL, NULL, 1, -92682041, NULL, 1, '01a2f6b4-8368-74eb-8938-47f2f8d1839c', 0, '', '', 1484075354984625, 1484075355016387, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b4-83e1-7373-8344-ed8f96e798c7', 'log', 'last turn', 1, 3, '01a2f6b4-83aa-7b46-aa30-c054b96fce1c', '01a2f6b4-83fa-7c64-b01e-a44add364efb', '01a2f6b4-6d9e-7416-b8c9-8f0528e86d6a', '01a2f6b4-8421-75f6-bebd-5207a0be4bb5-0', 2, 4953035355169774, NULL, 0, '', 0, '', '', 1484075355105130, 1484075355169774, 'json', 0, NULL),
('01a2f6b4-87f3-7306-b7e9-c24fbf9d8bfb', 'log', 'delayed', 2, 4, '01a2f6b4-87fc-7a1c-b443-8dec23ebc147', '01a2f6b4-881a-79ae-88ec-408579d32b4e', NULL, NULL, 1, -1724244659, NULL, 1, '01a2f6b4-87f3-7094-9f5f-c2337543be75', 0, '', '', 1484075356147137, 1484075356186703, 'json', 1, '{"lines":["before"],"last":"01a2f6b4-87f3-7094-9f5f-c2337543be75"}'),
('01a2f6b4-8822-7df3-acc4-afb89d236f5c', 'log', 'future', 1, 3, '01a2f6b4-8822-7b60-bd6f-e990a4361e4a', '01a2f6b4-882f-7c5d-952b-f78b5d98b9e1', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075356194841, 1484075356207910, 'json', 0, NULL),
('01a2f6b4-883a-75e9-8284-82a44a934dad', 'log', 'backoff', 1, 3, '01a2f6b4-883a-73ac-af86-cbdd9d35cc5f', '01a2f6b4-883f-7918-8679-0a0d705f2ce8', NULL, NULL, 1, -721411862, NULL, 0, '', 0, '', '', 1484075356218332, 1484075356223697, 'json', 0, NULL),
('01a2f6b4-8853-70bf-a93e-78031a4e0273', 'log', 'paused and idle', 2, 2, '', '01a2f6b4-8849-767e-84a8-c97ae336eb44', NULL, NULL, 1, -2097330272, 1484075356281739, 1, '01a2f6b4-8849-767e-84a8-c97ae336eb44', 0, '', '', 1484075356242972, 1484075356281739, 'json', 1, '{"lines":["before"],"last":"01a2f6b4-8849-767e-84a8-c97ae336eb44"}'),
('01a2f6b4-8882-7ddf-9dc4-c67e14c6108c', 'log', 'postponed effect', 2, 2, '', '01a2f6b4-8882-7975-a841-4e10a8668cfd', NULL, NULL, 1, -117027517, NULL, 1, '01a2f6b4-8882-7975-a841-4e10a8668cfd', 0, '', '', 1484075356290828, 1484075356318785, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b4-88c3-7927-8d64-c4ee42d1b121', 'log', 'reminded', 2, 2, '', '01a2f6b4-88c2-7cf6-9efc-2b1ce3a9ee4b', NULL, NULL, 1, -1557707730, NULL, 1, '01a2f6b4-88c2-7cf6-9efc-2b1ce3a9ee4b', 0, '', '', 1484075356355569, 1484075356371325, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b4-88d7-7578-87d8-485fac268041', 'log', 'repeating', 2, 2, '', '01a2f6b4-88d7-725e-9c4e-d2dcfd98be1f', NULL, NULL, 1, -477256404, NULL, 1, '01a2f6b4-88d7-725e-9c4e-d2dcfd98be1f', 0, '', '', 1484075356375300, 1484075356391035, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b4-88ef-776b-b328-0b79bae72081', 'log', 'schedule', 4, 4, '', '01a2f6b4-891f-7c42-be41-239da641ab5e', NULL, NULL, 3, -1905964872, NULL, 1, '01a2f6b4-88ef-7348-a0f6-752324bfda5f', 0, '', '', 1484075356399405, 1484075356463366, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b4-8933-7671-b7e4-7a548915f56f', 'log', 'full', 2, 6, '01a2f6b4-8953-7d4a-bf1b-983bc4637eca', '01a2f6b4-8963-70be-9dff-956f04ba2a19', NULL, NULL, 1, -682911539, 1484075356490244, 1, '01a2f6b4-8933-73c7-8b28-9aab093b6c91', 0, '', '', 1484075356467349, 1484075356515103, 'json', 1, '{"lines":["before"],"last":"01a2f6b4-8933-73c7-8b28-9aab093b6c91"}'),
('01a2f6b4-8970-7286-abf1-7324f08ada20', 'log', 'sender', 4, 4, '', '01a2f6b4-89b2-7c01-9a17-350fa1ab6ed1', NULL, NULL, 3, -2080484944, NULL, 1, '01a2f6b4-8970-7080-8868-39e0b0b46226', 0, '', '', 1484075356528108, 1484075356600175, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b4-89c9-7902-9a0d-55c01d3d7c9b', 'log', 'other sender', 5, 5, '', '01a2f6b4-8a1f-719a-8a48-2e2b2ca143ae', NULL, NULL, 4, -1042248270, NULL, 1, '01a2f6b4-89c6-7dd0-8ceb-178bbd17becd', 0, '', '', 1484075356617350, 1484075356713608, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b4-8a2a-7c9f-b434-9da976b68d5d', 'job:plain', '01a2f6b4-8a2a-771c-b724-1d3bfdeb42a6', 2, 2, '', '01a2f6b4-8a2a-771c-b724-1d3bfdeb42a6', NULL, NULL, 1, -1745359411, NULL, 1, '01a2f6b4-8a2a-771c-b724-1d3bfdeb42a6', 0, '', '', 1484075356714500, 1484075356718627, 'json', 1, '{"effects":["01a2f6b4-8a2a-771c-b724-1d3bfdeb42a6"]}'),
('01a2f6b4-8a2e-7a67-88ee-226e2b4b26c3', 'job:plain', '01a2f6b4-8a2e-776d-b3bd-7d10c298f880', 2, 2, '', '01a2f6b4-8a2e-776d-b3bd-7d10c298f880', NULL, NULL, 1, -1124021202, NULL, 1, '01a2f6b4-8a2e-776d-b3bd-7d10c298f880', 0, '', '', 1484075356718627, 1484075356735844, 'json', 1, '{"effects":["01a2f6b4-8a2e-776d-b3bd-7d10c298f880"]}'),
('01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 'job_log', 'all', 32, 32, '', '01a2f6b4-aee3-7166-a550-72609f520294', NULL, NULL, 26, -1915472656, NULL, 31, '01a2f6b4-aee3-7166-a550-72609f520294', 0, '', '', 1484075356727287, 1484075366153621, 'json', 1, '{"list":[{"id":"01a2f6b4-8a2a-771c-b724-1d3bfdeb42a6","text":"finished","process":"old process"},{"id":"01a2f6b4-8a2e-776d-b3bd-7d10c298f880","text":"given up","process":"old process"},{"id":"01a2f6b4-8a37-7412-9f5c-e1b38c066b76","text":"exhausted","process":"old process"},{"id":"01a2f6b4-8a3f-7c3a-9b58-3a1c1ca53945","text":"retried by an operator","process":"old process"},{"id":"01a2f6b4-8a65-7a62-b7c0-9cd9ae3c57e4","text":"postponed","process":"old process"},{"id":"01a2f6b4-8a6d-7416-a57d-c602ebad89f8","text":"keyed, finished 🙂","process":"old process"},{"id":"01a2f6b4-8a8d-7921-8d20-6819707ddf86","text":"keyed, rejected","process":"old process"},{"id":"01a2f6b4-8a9e-708c-bcc4-72cad3dabfd3","text":"keyed, given up","process":"old process"},{"id":"01a2f6b4-8abd-7dba-bfda-e4a0f9782ff6","text":"keyed, postponed","process":"old process"},{"id":"01a2f6b4-8adc-8000-94d8-08ed873ce84f","text":"list, finished","process":"old process"},{"id":"01a2f6b4-8adc-8001-94d8-08ed873ce84f","text":"list, rejected","process":"old process"},{"id":"01a2f6b4-8adc-8002-94d8-08ed873ce84f","text":"list, given up","process":"old process"},{"id":"01a2f6b4-8adc-8003-94d8-08ed873ce84f","text":"list, postponed","process":"old process"},{"id":"01a2f6b4-8af8-8000-92a5-33feb930ca60","text":"keyed finished list 1","process":"old process"},{"id":"01a2f6b4-8af8-8001-92a5-33feb930ca60","text":"keyed finished list 2","process":"old process"},{"id":"01a2f6b4-8a37-7412-9f5c-e1b38c066b76","text":"exhausted","process":"old process (attempt 2)"},{"id":"01a2f6b4-8afb-8000-b7b7-2d34e43610a7","text":"keyed list, finished","process":"old process"},{"id":"01a2f6b4-8afb-8001-b7b7-2d34e43610a7","text":"keyed list, given up","process":"old process"},{"id":"01a2f6b4-8afb-8002-b7b7-2d34e43610a7","text":"keyed list, postponed","process":"old process"},{"id":"01a2f6b4-9437-7c3c-910f-39e100126fd2","text":"rate: used it","process":"old process"},{"id":"01a2f6b4-948b-7888-8558-a562a1aa24e7","text":"backoff: failed once","process":"old process"},{"id":"01a2f6b4-949e-7cf4-a81c-2214f4be057f","text":"stop: postponed","process":"old process"},{"id":"01a2f6b4-9ac3-7a8e-9bd5-3603bca6338e","text":"serial, running","process":"old process"},{"id":"01a2f6b4-9c60-770d-a7bb-c5f56ee2e6b9","text":"running its last attempt","process":"old process"},{"id":"01a2f6b4-9c60-770d-a7bb-c5f56ee2e6b9","text":"running its last attempt","process":"old process (attempt 2)"},{"id":"01a2f6b4-a26c-7dcd-b883-9f5a6c123f30","text":"keyed, running","process":"old process"},{"id":"01a2f6b4-a934-76cb-a010-0b523f571cc5","text":"key finished 🙂","process":"old process"},{"id":"01a2f6b4-a93e-7863-87c9-8c26413fcd65","text":"key given up","process":"old process"},{"id":"01a2f6b4-a988-76d8-b034-e4f828bb4547","text":"key postponed","process":"old process"},{"id":"01a2f6b4-ad5d-7cda-be29-af00253cf68c","text":"key running","process":"old process"},{"id":"01a2f6b4-aea1-7d7d-b41f-2cabf1301f03","text":"key replaced while it runs, first","process":"old process"}]}'),
('01a2f6b4-8a37-752b-8431-44fe9fafd0f0', 'job:plain', '01a2f6b4-8a37-7412-9f5c-e1b38c066b76', 2, 2, '', '01a2f6b4-8a37-7412-9f5c-e1b38c066b76', NULL, NULL, 1, -1905984936, NULL, 1, '01a2f6b4-8a37-7412-9f5c-e1b38c066b76', 0, '', '', 1484075356727287, 1484075356861946, 'json', 1, '{"effects":["01a2f6b4-8a37-7412-9f5c-e1b38c066b76"]}'),
('01a2f6b4-8a3f-7db7-aceb-af7ebef4b203', 'job:plain', '01a2f6b4-8a3f-7c3a-9b58-3a1c1ca53945', 2, 2, '', '01a2f6b4-8a3f-7c3a-9b58-3a1c1ca53945', NULL, NULL, 1, -1533004095, NULL, 1, '01a2f6b4-8a3f-7c3a-9b58-3a1c1ca53945', 0, '', '', 1484075356735844, 1484075356936224, 'json', 1, '{"effects":["01a2f6b4-8a3f-7c3a-9b58-3a1c1ca53945"]}'),
('01a2f6b4-8a65-7c11-b0ac-30747f2fe83c', 'job:plain', '01a2f6b4-8a65-7a62-b7c0-9cd9ae3c57e4', 2, 2, '', '01a2f6b4-8a65-7a62-b7c0-9cd9ae3c57e4', NULL, NULL, 1, -1043567561, NULL, 1, '01a2f6b4-8a65-7a62-b7c0-9cd9ae3c57e4', 0, '', '', 1484075356773715, 1484075356985487, 'json', 1, '{"effects":["01a2f6b4-8a65-7a62-b7c0-9cd9ae3c57e4"]}'),
('01a2f6b4-8a6d-79f0-b8e6-4d392049de83', 'job:plain', 'key-a23aa400a4ac2c5d63202434f3f8684e', 2, 2, '', '01a2f6b4-8a6d-7416-a57d-c602ebad89f8', NULL, NULL, 1, -733236192, NULL, 1, '01a2f6b4-8a6d-7416-a57d-c602ebad89f8', 0, '', '', 1484075356781584, 1484075357050336, 'json', 1, '{"effects":["01a2f6b4-8a6d-7416-a57d-c602ebad89f8"]}'),
('01a2f6b4-8a8d-7a4d-b7a7-beccd902d559', 'job:plain', 'key-09bd997bc5a56bdf5596c5b1e87b138a', 2, 2, '', '01a2f6b4-8a8d-7921-8d20-6819707ddf86', NULL, NULL, 1, -558128256, NULL, 1, '01a2f6b4-8a8d-7921-8d20-6819707ddf86', 0, '', '', 1484075356813635, 1484075357079321, 'json', 1, '{"effects":["01a2f6b4-8a8d-7921-8d20-6819707ddf86"]}'),
('01a2f6b4-8aa0-70a9-b821-c1b63f436c7b', 'job:plain', 'key-985a826dfe60fc652e91c92361289c74', 2, 2, '', '01a2f6b4-8a9e-708c-bcc4-72cad3dabfd3', NULL, NULL, 1, -1388440368, NULL, 1, '01a2f6b4-8a9e-708c-bcc4-72cad3dabfd3', 0, '', '', 1484075356830107, 1484075357247288, 'json', 1, '{"effects":["01a2f6b4-8a9e-708c-bcc4-72cad3dabfd3"]}'),
('01a2f6b4-8abe-7002-a1ba-ef99cc37e4e2', 'job:plain', 'key-25abb75ef6a36315e25f111f6d0613ff', 2, 2, '', '01a2f6b4-8abd-7dba-bfda-e4a0f9782ff6', NULL, NULL, 1, -1599970530, NULL, 1, '01a2f6b4-8abd-7dba-bfda-e4a0f9782ff6', 0, '', '', 1484075356861946, 1484075357552768, 'json', 1, '{"effects":["01a2f6b4-8abd-7dba-bfda-e4a0f9782ff6"]}'),
('01a2f6b4-8adc-75c5-b329-26a66342c012', 'job:plain', 'many-eba2de4a-0a19-4c46-b9ed-22b8c48e3348', 2, 2, '', '01a2f6b4-8adc-7496-b55b-605db6a4b6ba', NULL, NULL, 1, -804012089, NULL, 1, '01a2f6b4-8adc-7496-b55b-605db6a4b6ba', 0, '', '', 1484075356892324, 1484075357729789, 'json', 1, '{"effects":null,"lists":{"01a2f6b4-8adc-7496-b55b-605db6a4b6ba":4}}'),
('01a2f6b4-8af8-75a2-9b86-a39e4fdc98a7', 'job:plain', 'key-3e8fbdbbf3cb52b726bfcf9389c30ee5', 2, 2, '', '01a2f6b4-8af8-7435-b70c-94cd311fa95e', NULL, NULL, 1, -2009434996, NULL, 1, '01a2f6b4-8af8-7435-b70c-94cd311fa95e', 0, '', '', 1484075356920322, 1484075357946307, 'json', 1, '{"effects":null,"lists":{"01a2f6b4-8af8-7435-b70c-94cd311fa95e":2}}'),
('01a2f6b4-8afb-78ab-a8a2-f09800da68f9', 'job:plain', 'key-09240726a36990b6ca1388f98796344c', 2, 2, '', '01a2f6b4-8afb-771a-97eb-94ce067fa39f', NULL, NULL, 1, -315430665, NULL, 1, '01a2f6b4-8afb-771a-97eb-94ce067fa39f', 0, '', '', 1484075356923519, 1484075358165954, 'json', 1, '{"effects":null,"lists":{"01a2f6b4-8afb-771a-97eb-94ce067fa39f":3}}'),
('01a2f6b4-9437-7d8d-bd4e-ffe411a81d21', 'job:limited', '01a2f6b4-9437-7c3c-910f-39e100126fd2', 2, 2, '', '01a2f6b4-9437-7c3c-910f-39e100126fd2', NULL, NULL, 1, -1351832350, NULL, 1, '01a2f6b4-9437-7c3c-910f-39e100126fd2', 0, '', '', 1484075359287859, 1484075359380568, 'json', 1, '{"effects":["01a2f6b4-9437-7c3c-910f-39e100126fd2"]}'),
('01a2f6b4-9494-79ac-b7c4-dbb3d954cedd', 'job:limited', '01a2f6b4-948b-7888-8558-a562a1aa24e7', 2, 2, '', '01a2f6b4-948b-7888-8558-a562a1aa24e7', NULL, NULL, 1, -2034928377, NULL, 1, '01a2f6b4-948b-7888-8558-a562a1aa24e7', 0, '', '', 1484075359380568, 1484075359440064, 'json', 1, '{"effects":["01a2f6b4-948b-7888-8558-a562a1aa24e7"]}'),
('01a2f6b4-94bd-7e69-8a3c-e144da234826', 'job:limited', '01a2f6b4-949e-7cf4-a81c-2214f4be057f', 2, 2, '', '01a2f6b4-949e-7cf4-a81c-2214f4be057f', NULL, NULL, 1, -749638920, NULL, 1, '01a2f6b4-949e-7cf4-a81c-2214f4be057f', 0, '', '', 1484075359421904, 1484075359640705, 'json', 1, '{"effects":["01a2f6b4-949e-7cf4-a81c-2214f4be057f"]}'),
('01a2f6b4-9a87-73be-962c-95682279ff2e', 'job:limited', '01a2f6b4-9a87-71fa-b456-fb860e4203f7', 2, 2, '', '01a2f6b4-9a87-71fa-b456-fb860e4203f7', NULL, NULL, 1, -1322985711, NULL, 1, '01a2f6b4-9a87-71fa-b456-fb860e4203f7', 0, '', '', 1484075360903184, 1484075360921806, 'json', 1, '{"effects":["01a2f6b4-9a87-71fa-b456-fb860e4203f7"]}'),
('01a2f6b4-9ace-779b-9010-d2a8150f30be', 'job:serial', '01a2f6b4-9ac3-7a8e-9bd5-3603bca6338e', 2, 2, '', '01a2f6b4-9ac3-7a8e-9bd5-3603bca6338e', NULL, NULL, 1, -645060245, NULL, 1, '01a2f6b4-9ac3-7a8e-9bd5-3603bca6338e', 0, '', '', 1484075360974463, 1484075361025035, 'json', 1, '{"effects":["01a2f6b4-9ac3-7a8e-9bd5-3603bca6338e"]}'),
('01a2f6b4-9b5c-736e-a2b0-e9cc93ef9ae9', 'job:serial', '01a2f6b4-9b5b-7260-a925-e60b0b1b24e1', 2, 2, '', '01a2f6b4-9b5b-7260-a925-e60b0b1b24e1', NULL, NULL, 1, -2141501715, NULL, 1, '01a2f6b4-9b5b-7260-a925-e60b0b1b24e1', 0, '', '', 1484075361116177, 1484075361134565, 'json', 1, '{"effects":["01a2f6b4-9b5b-7260-a925-e60b0b1b24e1"]}'),
('01a2f6b4-9b6e-796d-af50-9146803b7035', 'job:serial', '01a2f6b4-9b6e-7848-a38c-c33fde1b35a8', 2, 2, '', '01a2f6b4-9b6e-7848-a38c-c33fde1b35a8', NULL, NULL, 1, -1897213655, NULL, 1, '01a2f6b4-9b6e-7848-a38c-c33fde1b35a8', 0, '', '', 1484075361134565, 1484075361354018, 'json', 1, '{"effects":["01a2f6b4-9b6e-7848-a38c-c33fde1b35a8"]}'),
('01a2f6b4-9b78-71bd-a317-8708cdf7f39c', 'job:serial', '01a2f6b4-9b78-70fe-b92c-22b0ed7eefa6', 2, 2, '', '01a2f6b4-9b78-70fe-b92c-22b0ed7eefa6', NULL, NULL, 1, -913197944, NULL, 1, '01a2f6b4-9b78-70fe-b92c-22b0ed7eefa6', 0, '', '', 1484075361144086, 1484075361228233, 'json', 1, '{"effects":["01a2f6b4-9b78-70fe-b92c-22b0ed7eefa6"]}'),
('01a2f6b4-9c62-7723-9fe9-2163ab9568d6', 'job:plain', '01a2f6b4-9c60-770d-a7bb-c5f56ee2e6b9', 2, 2, '', '01a2f6b4-9c60-770d-a7bb-c5f56ee2e6b9', NULL, NULL, 1, -464376669, NULL, 1, '01a2f6b4-9c60-770d-a7bb-c5f56ee2e6b9', 0, '', '', 1484075361378437, 1484075361428972, 'json', 1, '{"effects":["01a2f6b4-9c60-770d-a7bb-c5f56ee2e6b9"]}'),
('01a2f6b4-a26c-7eed-87cc-bf5cc37d2a8b', 'job:plain', 'key-a935c29b46906453fd0dfc221c22e35e', 2, 2, '', '01a2f6b4-a26c-7dcd-b883-9f5a6c123f30', NULL, NULL, 1, -393477978, NULL, 1, '01a2f6b4-a26c-7dcd-b883-9f5a6c123f30', 0, '', '', 1484075362924945, 1484075362926564, 'json', 1, '{"effects":["01a2f6b4-a26c-7dcd-b883-9f5a6c123f30"]}'),
('01a2f6b4-a28b-7d53-bd05-0de2a1c1ef0b', 'job:plain', '01a2f6b4-a28b-7c71-9402-05643b74b432', 2, 2, '', '01a2f6b4-a28b-7c71-9402-05643b74b432', NULL, NULL, 1, -1469772694, NULL, 1, '01a2f6b4-a28b-7c71-9402-05643b74b432', 0, '', '', 1484075362955841, 1484075362958728, 'json', 1, '{"effects":["01a2f6b4-a28b-7c71-9402-05643b74b432"]}'),
('01a2f6b4-a28e-7b93-aa3d-5956a18c0f35', 'job:plain', '01a2f6b4-a28e-7a43-a6ef-a389c2de0177', 2, 2, '', '01a2f6b4-a28e-7a43-a6ef-a389c2de0177', NULL, NULL, 1, -21534699, NULL, 1, '01a2f6b4-a28e-7a43-a6ef-a389c2de0177', 0, '', '', 1484075362958728, 1484075363171067, 'json', 1, '{"effects":["01a2f6b4-a28e-7a43-a6ef-a389c2de0177"]}'),
('01a2f6b4-a311-7527-805f-a02e292b3225', 'job:plain', 'key-9c48f1dac8b0083ddca8d6db3cbc04f1', 2, 2, '', '01a2f6b4-a2a8-7b15-8c79-b4171f311157', NULL, NULL, 1, -1309483636, NULL, 1, '01a2f6b4-a2a8-7b15-8c79-b4171f311157', 0, '', '', 1484075363089290, 1484075363406750, 'json', 1, '{"effects":["01a2f6b4-a2a8-7b15-8c79-b4171f311157"]}'),
('01a2f6b4-a363-71e7-958b-7f4858e14ab6', 'job:plain', 'many-9cca9c4c-c8e6-4bf2-8258-de26746416e5', 2, 2, '', '01a2f6b4-a335-7c79-a9a3-3495c5647f47', NULL, NULL, 1, -295351581, NULL, 1, '01a2f6b4-a335-7c79-a9a3-3495c5647f47', 0, '', '', 1484075363171067, 1484075363609552, 'json', 1, '{"effects":null,"lists":{"01a2f6b4-a335-7c79-a9a3-3495c5647f47":2}}'),
('01a2f6b4-a5fa-79e9-89a2-afff368ac44c', 'job:plain', '01a2f6b4-a5dd-70cb-b449-bc0dfce81124', 1, 2, '01a2f6b4-a5dd-70cb-b449-bc0dfce81124', '01a2f6b4-a5dd-70cb-b449-bc0dfce81124', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075363806490, 1484075363806490, 'json', 0, NULL),
('01a2f6b4-a620-7960-b483-2a5186f4fec7', 'job:limited', '01a2f6b4-a615-7c9c-91d9-8f65acc1ab21', 1, 2, '01a2f6b4-a615-7c9c-91d9-8f65acc1ab21', '01a2f6b4-a615-7c9c-91d9-8f65acc1ab21', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075363867092, 1484075363867092, 'json', 0, NULL),
('01a2f6b4-a661-70d4-aa6f-e4a0b7248e33', 'job:plain', 'key-388e854ed84a1ee670078649d133ec36', 1, 2, '01a2f6b4-a629-7a65-84e7-409dc42e1788', '01a2f6b4-a629-7a65-84e7-409dc42e1788', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075363937010, 1484075363937010, 'json', 0, NULL),
('01a2f6b4-a67d-79e5-af53-212625cb30c6', 'job:plain', 'key-3dfb6137245aad40dc7c77a234ba7ab5', 1, 2, '01a2f6b4-a66d-70b6-8106-65cfeb0ad38e', '01a2f6b4-a66d-70b6-8106-65cfeb0ad38e', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075363965559, 1484075363965559, 'json', 0, NULL),
('01a2f6b4-a684-74bc-8a92-9d5ce6563025', 'job:plain', '01a2f6b4-a682-7b30-ac53-4cbdaa7974cf', 1, 2, '01a2f6b4-a682-7b30-ac53-4cbdaa7974cf', '01a2f6b4-a682-7b30-ac53-4cbdaa7974cf', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075363972278, 1484075363972278, 'json', 0, NULL),
('01a2f6b4-a696-7dcb-bcc2-7ed341e48b55', 'job:plain', 'key-4c90a3c118df30ccb0a5109d76ed65d9', 1, 2, '01a2f6b4-a692-7060-9312-3ae0bf576fab', '01a2f6b4-a692-7060-9312-3ae0bf576fab', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075363990600, 1484075363990600, 'json', 0, NULL),
('01a2f6b4-a6d2-7d3d-91a1-dc62ab158a7a', 'job:plain', 'many-c9c8964e-d912-49d4-a855-07debd7fc92e', 1, 2, '01a2f6b4-a6b4-7880-a3bb-b2e6ba3f5785', '01a2f6b4-a6b4-7880-a3bb-b2e6ba3f5785', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075364050605, 1484075364050605, 'json', 0, NULL),
('01a2f6b4-a6fa-7c8f-9d97-dae6b4f6ee0b', 'log', 'emitter', 5, 5, '', '01a2f6b4-b0ab-7e7f-8a9d-131282e7316e', NULL, NULL, 4, -1242025616, NULL, 1, '01a2f6b4-a6e1-755b-b4b4-a84ad42b4c93', 0, '', '', 1484075364075276, 1484075366650132, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b4-a93b-71a2-b6eb-592d3d771c5b', 'job:with_key', 'for-key finished 🙂', 2, 2, '', '01a2f6b4-a934-76cb-a010-0b523f571cc5', NULL, NULL, 1, -1948116644, NULL, 1, '01a2f6b4-a934-76cb-a010-0b523f571cc5', 0, '', '', 1484075364667065, 1484075364765885, 'json', 1, '{"effects":["01a2f6b4-a934-76cb-a010-0b523f571cc5"]}'),
('01a2f6b4-a970-7eeb-b07c-9db0c61370d1', 'job:with_key', 'for-key given up', 2, 2, '', '01a2f6b4-a93e-7863-87c9-8c26413fcd65', NULL, NULL, 1, -1742618301, NULL, 1, '01a2f6b4-a93e-7863-87c9-8c26413fcd65', 0, '', '', 1484075364720928, 1484075364940160, 'json', 1, '{"effects":["01a2f6b4-a93e-7863-87c9-8c26413fcd65"]}'),
('01a2f6b4-a99d-7e2e-91a6-19ebf0580988', 'job:with_key', 'for-key postponed', 2, 2, '', '01a2f6b4-a988-76d8-b034-e4f828bb4547', NULL, NULL, 1, -329059325, NULL, 1, '01a2f6b4-a988-76d8-b034-e4f828bb4547', 0, '', '', 1484075364765885, 1484075365178270, 'json', 1, '{"effects":["01a2f6b4-a988-76d8-b034-e4f828bb4547"]}'),
('01a2f6b4-ad7b-77f5-bcf1-a2746692d2b3', 'job:with_key', 'for-key running', 2, 2, '', '01a2f6b4-ad5d-7cda-be29-af00253cf68c', NULL, NULL, 1, -1348354023, NULL, 1, '01a2f6b4-ad5d-7cda-be29-af00253cf68c', 0, '', '', 1484075365755477, 1484075365823804, 'json', 1, '{"effects":["01a2f6b4-ad5d-7cda-be29-af00253cf68c"]}'),
('01a2f6b4-aeb3-7605-b281-4831e9dd19fa', 'job:with_key', 'for-key replaced while it runs', 7, 8, '01a2f6b4-bd53-7c3d-b19d-24fb8323b2ad', '01a2f6b4-bd53-7c3d-b19d-24fb8323b2ad', NULL, NULL, 6, -381234499, NULL, 2, '01a2f6b4-af0b-72d9-84d5-485f964d8575', 0, '', '', 1484075366067330, 1484075369811699, 'json', 1, '{"effects":["01a2f6b4-aea1-7d7d-b41f-2cabf1301f03"],"next":{"id":"01a2f6b4-af0b-72d9-84d5-485f964d8575","input":{"text":"key replaced while it runs, second"},"due":"2027-01-08T19:09:26.178855Z"},"dropped_at":"2027-01-08T19:09:26.178855Z"}'),
('01a2f6b4-af3b-73ee-a214-ddb3260cdf4f', 'job:with_key', 'for-key waiting', 2, 2, '', '01a2f6b4-af29-7049-bb7f-2ce24ab28527', NULL, NULL, 1, -1771829752, NULL, 1, '01a2f6b4-af29-7049-bb7f-2ce24ab28527', 0, '', '', 1484075366203229, 1484075366312549, 'json', 1, '{"effects":["01a2f6b4-af29-7049-bb7f-2ce24ab28527"]}'),
('01a2f6b4-af45-7469-90ac-477dc3ef38e9', 'job:with_key', 'for-key moved', 3, 3, '', '01a2f6b4-af5a-75f5-a86d-8ddc5a4f85d9', NULL, NULL, 1, -1526269211, NULL, 2, '01a2f6b4-af5a-75f5-a86d-8ddc5a4f85d9', 0, '', '', 1484075366213260, 1484075366482162, 'json', 1, '{"effects":null,"next":{"id":"01a2f6b4-af5a-75f5-a86d-8ddc5a4f85d9","input":{"text":"key moved, second"},"due":"2027-01-08T20:09:26.258252Z"}}'),
('01a2f6b4-afa8-7c2e-8b0c-0c26e9f3732a', 'job:with_key', 'for-key in the future', 2, 2, '', '01a2f6b4-afa6-7d83-9eb9-ec30488d8fc1', NULL, NULL, 1, -413611513, NULL, 1, '01a2f6b4-afa6-7d83-9eb9-ec30488d8fc1', 0, '', '', 1484075366312549, 1484075366710751, 'json', 1, '{"effects":null,"next":{"id":"01a2f6b4-afa6-7d83-9eb9-ec30488d8fc1","input":{"text":"key in the future"},"due":"2200-01-02T03:04:05.678901Z"}}'),
('01a2f6b4-afcf-7902-8bd3-e51fca6721d1', 'job:with_key', 'for-key cancelled', 3, 3, '', '01a2f6b4-b056-7243-acc9-ce2c586c851d', NULL, NULL, 1, -2059813283, NULL, 2, '01a2f6b4-b056-7243-acc9-ce2c586c851d', 0, '', '', 1484075366351561, 1484075366867258, 'json', 1, '{"effects":null}'),
('01a2f6b4-b010-7ece-a918-7b48d873c1aa', 'job:with_key', 'for-key with an unhandled cancel', 2, 3, '01a2f6b4-bf44-70df-a493-ee78772fe262', '01a2f6b4-bf44-70df-a493-ee78772fe262', NULL, NULL, 1, -1261546146, NULL, 1, '01a2f6b4-afea-7a02-b666-d9ad1192f04f', 0, '', '', 1484075366416940, 1484075370385653, 'json', 1, '{"effects":null,"next":{"id":"01a2f6b4-afea-7a02-b666-d9ad1192f04f","input":{"text":"key with an unhandled cancel"},"due":"2027-01-08T20:09:26.41694Z"}}'),
('01a2f6b4-b03e-7975-9c1c-8b895e3c7048', 'job:with_key', 'for-key with an unhandled call', 2, 3, '01a2f6b4-befb-71cf-afef-d94b84ecbe0f', '01a2f6b4-befb-71cf-afef-d94b84ecbe0f', NULL, NULL, 1, -1875272244, NULL, 1, '01a2f6b4-b030-76a9-9750-84bd79913757', 0, '', '', 1484075366453480, 1484075370237194, 'json', 1, '{"effects":null,"next":{"id":"01a2f6b4-b030-76a9-9750-84bd79913757","input":{"text":"key with an unhandled call, first"},"due":"2027-01-08T20:09:26.45348Z"}}'),
('01a2f6b4-b052-740c-8c0b-78895f9141a3', 'job:with_key', 'for-key for the new process', 2, 2, '', '01a2f6b4-b051-75f6-98d9-c7b23dc57dff', NULL, NULL, 1, -546998463, NULL, 1, '01a2f6b4-b051-75f6-98d9-c7b23dc57dff', 0, '', '', 1484075366482162, 1484075367322686, 'json', 1, '{"effects":null,"next":{"id":"01a2f6b4-b051-75f6-98d9-c7b23dc57dff","input":{"text":"key for the new process, first"},"due":"2027-01-08T20:09:26.482162Z"}}'),
('01a2f6b4-b59c-706c-b07b-25bf37f8e0c3', 'log', 'turn', 2, 5, '01a2f6b4-bae8-79cb-bae3-ae9744f41b03', '01a2f6b4-bb5b-784a-8f7a-7486c81d0019', '01a2f6b4-6d9e-7416-b8c9-8f0528e86d6a', '01a2f6b4-bae8-7940-86ab-999f4480dca9-0', 2, 4953035369192664, NULL, 1, '01a2f6b4-b59b-7bee-ab35-23bde6cfa6be', 0, '', '', 1484075367835941, 1484075369309510, 'json', 1, '{"lines":["before"],"last":"01a2f6b4-b59b-7bee-ab35-23bde6cfa6be"}'),
('01a2f6b4-b6b5-748d-a374-cc7efda6dc6f', 'log', 'effect', 2, 2, '', '01a2f6b4-b682-7b05-a29d-359825a78714', NULL, NULL, 1, -1862874673, NULL, 1, '01a2f6b4-b682-7b05-a29d-359825a78714', 0, '', '', 1484075368117245, 1484075368318090, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b4-b7d7-7ab9-87c0-95c12875ac6c', 'log', 'pending effect', 2, 2, '', '01a2f6b4-b7cb-7e1e-b3e7-cb559bc5f3cf', NULL, NULL, 1, -421999849, NULL, 1, '01a2f6b4-b7cb-7e1e-b3e7-cb559bc5f3cf', 0, '', '', 1484075368407671, 1484075368496121, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b4-b888-7262-9e56-7e8c3fcdfc0b', 'log', 'traced effect', 2, 2, '', '01a2f6b4-b887-7644-9570-75efcd4ded30', NULL, NULL, 1, -974767757, NULL, 1, '01a2f6b4-b887-7644-9570-75efcd4ded30', 0, '', '', 1484075368584122, 1484075368880675, 'json', 1, '{"lines":null,"last":""}'),
('01a2f6b4-b9ed-7314-a834-140cb7c8d558', 'log', 'ready', 2, 5, '01a2f6b4-bb9f-7768-a55f-e2069c3b134f', '01a2f6b4-bc5d-7e39-bbc3-d5e1927e7290', NULL, NULL, 1, -487005854, NULL, 1, '01a2f6b4-b9ed-71d6-9d74-92da342b6985', 0, '', '', 1484075368941167, 1484075369568356, 'json', 1, '{"lines":["1"],"last":"01a2f6b4-b9ed-71d6-9d74-92da342b6985"}'),
('01a2f6b4-bca9-7998-b001-e5102f8b01cf', 'log', 'never ran', 1, 2, '01a2f6b4-bc9c-7de3-8f24-ce704e739b60', '01a2f6b4-bc9c-7de3-8f24-ce704e739b60', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075369641595, 1484075369641595, 'json', 0, NULL),
('01a2f6b4-bd0a-7036-a688-1cd2e568ce26', 'log', 'traced message', 1, 2, '01a2f6b4-bcf3-72d0-93e5-97c8ef333184', '01a2f6b4-bcf3-72d0-93e5-97c8ef333184', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075369737955, 1484075369737955, 'json', 0, NULL),
('01a2f6b4-bd7a-72cb-a795-fcb49d193220', 'job:plain', '01a2f6b4-bd45-70d2-9add-96d0d7ed2567', 1, 2, '01a2f6b4-bd45-70d2-9add-96d0d7ed2567', '01a2f6b4-bd45-70d2-9add-96d0d7ed2567', '01a2f6b4-6d9e-7416-b8c9-8f0528e86d6a', 'token-0', 1, 4953035369913613, NULL, 0, '', 0, '', '', 1484075369850141, 1484075369913613, 'json', 0, NULL),
('01a2f6b4-be41-77fc-a7d1-35d330d9448b', 'job:plain', '01a2f6b4-be23-73a4-93bb-f41dab6fa33f', 1, 2, '01a2f6b4-be23-73a4-93bb-f41dab6fa33f', '01a2f6b4-be23-73a4-93bb-f41dab6fa33f', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075370049436, 1484075370049436, 'json', 0, NULL),
('01a2f6b4-be72-7681-a0a5-8a52c2066b26', 'job:plain', 'key-69afabc72c9eab5084ed120906689214', 1, 2, '01a2f6b4-be69-747a-b086-526737661f9e', '01a2f6b4-be69-747a-b086-526737661f9e', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075370090492, 1484075370090492, 'json', 0, NULL),
('01a2f6b4-be88-7e84-bb8b-6f6708609b23', 'job:plain', 'many-280a1216-64ff-4df4-96ff-9f08c29ab0a9', 1, 2, '01a2f6b4-be86-7ba7-a5fa-5266dd6ebd0b', '01a2f6b4-be86-7ba7-a5fa-5266dd6ebd0b', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075370120922, 1484075370120922, 'json', 0, NULL),
('01a2f6b4-bed1-78d7-80f3-5d7d511c6961', 'job:plain', '01a2f6b4-bed1-73f3-9b5a-8d7dc46a3d48', 1, 2, '01a2f6b4-bed1-73f3-9b5a-8d7dc46a3d48', '01a2f6b4-bed1-73f3-9b5a-8d7dc46a3d48', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075370193448, 1484075370193448, 'json', 0, NULL),
('01a2f6b4-bed1-7c99-92b6-8cb734348133', 'job:plain', 'key-e6f99580b64310855655b24cc19a8986', 1, 2, '01a2f6b4-bed1-7b67-a4ca-a25996321480', '01a2f6b4-bed1-7b67-a4ca-a25996321480', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075370193802, 1484075370193802, 'json', 0, NULL),
('01a2f6b4-bed1-7e36-8595-74842e652138', 'job:plain', 'many-dc201780-f6e8-4e3c-9fd7-d251ed786bb0', 1, 2, '01a2f6b4-bed1-7d7d-9b54-6fe62629c32d', '01a2f6b4-bed1-7d7d-9b54-6fe62629c32d', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075370193912, 1484075370193912, 'json', 0, NULL),
('01a2f6b4-bfad-7968-b9a6-508ca5fd1c4b', 'job:with_key', 'for-key in a transaction', 1, 2, '01a2f6b4-bfad-7715-b3b0-7510b6d42983', '01a2f6b4-bfad-7715-b3b0-7510b6d42983', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1484075370413573, 1484075370413573, 'json', 0, NULL);
INSERT INTO lockstep_journal ("instance_id", "revision", "expires_at", "entry") VALUES
('01a2f6b4-7daf-7b68-b029-90d98efee573', 1, 4953035353571613, '{"previous":0,"edits":[{"path":["balance"],"old":0},{"path":["name"],"old":""}]}'),
('01a2f6b4-7daf-7b68-b029-90d98efee573', 2, 4953035353683258, '{"previous":1,"edits":[{"path":["name"],"old":"Zoe"}]}'),
('01a2f6b4-826f-791c-b266-b4fd9f54a532', 1, 4953035354742585, '{"previous":0,"started":[{"kind":"effect","name":"charge","id":"01a2f6b4-826f-8483-abdc-fa04178ecb0d"}]}'),
('01a2f6b4-826f-791c-b266-b4fd9f54a532', 2, 4953035354804771, '{"previous":1,"edits":[{"path":["lines"],"old":null}]}');
INSERT INTO lockstep_key_changes ("source", "n", "recent") VALUES
('sales/id/#2', 1124975, '#4d3994243a19927'),
('sales/id/#9', 575055, '#5632c79fb184778');
INSERT INTO lockstep_messages ("id", "instance_id", "sequence", "previous", "operation", "arguments", "origin", "idempotency_key", "fingerprint", "attempts", "max_attempts", "enqueued_at", "available_at", "finished_at", "status", "result", "rejection", "error_kind", "error_text", "meta", "caller", "priority", "history", "history_before") VALUES
('01a2f6b4-7131-7758-8f60-36e470e95545', '01a2f6b4-7133-7da2-9227-cc7378c1db7c', 1, '', 'emit', '{"text":"result in mailbox"}', 'client', NULL, NULL, 1, 2, 1484075350323548, 1484075350323548, 1484075350413977, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-715f-7373-a672-9665a3775f33', '01a2f6b4-716b-7dfb-98c4-8b5f0ae35255', 1, '', 'update', '[{"id":"4583e2cef2a5","calendar":"Europe/Berlin 0 9 1 4 *","arguments":{"text":"spring"},"fingerprint":"bc5104246dfe7eee8e58f7fc48b362ebe4087aa110f180952111207d5fb59655"}]', 'client', NULL, NULL, 1, 100, 1484075350379803, 1484075350379803, 1484075350413977, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-718d-7e28-941b-f7784593ee9e', '01a2f6b4-718e-7120-88f8-fa7d438120d3', 1, '', 'update', '[{"id":"97f24b38ce2c","calendar":"UTC 30 3 14 7 *","arguments":{"text":"summer"},"fingerprint":"ec5a9b87a4fe5e91ca19f2b434f18689d2e91c552ae31920b2a61035989df436"}]', 'client', NULL, NULL, 1, 100, 1484075350413977, 1484075350413977, 1484075350587205, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-71d4-7a3c-913b-c0148c52c890', '01a2f6b4-7221-7211-ba71-8a82b9c0af39', 1, '', 'emit', '{"text":"failure in mailbox","fault":"reject"}', 'client', NULL, NULL, 1, 2, 1484075350561058, 1484075350561058, 1484075350587205, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-72eb-7e3d-a916-4037ba726e2f', '01a2f6b4-72fa-7bb2-870a-067ca36ae136', 1, '', 'emit', '{"text":"failed effect","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1484075350777975, 1484075350777975, 1484075350867905, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-72f2-72f9-b3d9-d2cb6f3ff67c', '01a2f6b4-7133-7da2-9227-cc7378c1db7c', 2, '01a2f6b4-7131-7758-8f60-36e470e95545', 'work_done', '{"effect_id":"01a2f6b4-7176-7948-a987-df0fe3322b6a","args":{"text":"result in mailbox"},"attempts":1,"result":"01a2f6b4-7176-7948-a987-df0fe3322b6a"}', 'effect', NULL, NULL, 0, 2, 1484075350777975, 1484075350777975, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-72f2-7784-bda7-a6e5bf4f81ac', '01a2f6b4-7221-7211-ba71-8a82b9c0af39', 2, '01a2f6b4-71d4-7a3c-913b-c0148c52c890', 'work_failed', '{"effect_id":"01a2f6b4-723a-76f8-884f-11e116041bd1","args":{"text":"failure in mailbox","fault":"reject"},"attempts":1,"code":"sold_out","message":"Ausverkauft 🙂"}', 'effect', NULL, NULL, 0, 2, 1484075350777975, 1484075350777975, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-7878-747b-b45d-0fa010e1fbb1', '01a2f6b4-72fa-7bb2-870a-067ca36ae136', 2, '01a2f6b4-72eb-7e3d-a916-4037ba726e2f', 'work_failed', '{"effect_id":"01a2f6b4-7353-7c3d-b470-ac9c4ad2e95a","args":{"text":"failed effect","fault":"fail"},"attempts":2,"code":"failed","message":""}', 'effect', NULL, NULL, 1, 2, 1484075352185103, 1484075352185103, 1484075352277889, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-791a-7e33-822d-4530b33afd0e', '01a2f6b4-791b-74a3-811d-4431695bee94', 1, '', 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1484075352347190, 1484075352387887, 1484075352488497, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2f6b4-79e0-719f-82aa-157d4d070601', '01a2f6b4-791b-74a3-811d-4431695bee94', 2, '01a2f6b4-791a-7e33-822d-4530b33afd0e', 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1484075352544211, 1484075352550063, 1484075352627518, 'dead', NULL, NULL, 'panic', 'panic: broken', NULL, NULL, 0, NULL, NULL),
('01a2f6b4-7a4d-7bea-acf9-4f0f2c1d888e', '01a2f6b4-791b-74a3-811d-4431695bee94', 3, '01a2f6b4-79e0-719f-82aa-157d4d070601', 'add', '{"text":"alive"}', 'client', NULL, NULL, 1, 2, 1484075352654019, 1484075352654019, 1484075352712633, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-7aac-747e-9ce9-d079bdf5d258', '01a2f6b4-7ac0-7e91-b43c-f7c42cff5ba8', 1, '', 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1484075352751732, 1484075352751732, 1484075352815962, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2f6b4-7acc-7232-bb81-a32c3f83d8dc', '01a2f6b4-7ac0-7e91-b43c-f7c42cff5ba8', 2, '01a2f6b4-7aac-747e-9ce9-d079bdf5d258', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1484075352805632, 1484075352805632, 1484075352858864, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-7b43-77f4-95f3-24ec2e882726', '01a2f6b4-7ac0-7e91-b43c-f7c42cff5ba8', 3, '01a2f6b4-7acc-7232-bb81-a32c3f83d8dc', 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1484075352899579, 1484075352899579, 1484075352992781, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2f6b4-7bb0-7193-933c-f36515e663dd', '01a2f6b4-7ac0-7e91-b43c-f7c42cff5ba8', 4, '01a2f6b4-7b43-77f4-95f3-24ec2e882726', 'add', '{"text":"after"}', 'client', NULL, NULL, 1, 2, 1484075353047354, 1484075353047354, 1484075353078250, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-7c19-7b3b-979e-d48fce23a445', '01a2f6b4-7c24-784f-9c60-e88f5908bc30', 1, '', 'add', '{"text":"first"}', 'client', 'key', 'fd82687c1b57ea20977af76e13f95940a461a7deb2fdc8b1692409361fc7cb65', 1, 2, 1484075353124238, 1484075353124238, 1484075353174889, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-7c88-7975-ad2c-8a087417947c', '01a2f6b4-7c9c-7412-bc22-2f7f7f8490fe', 1, '', 'forward', '{"To":"conflict","Texts":["second"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1484075353243871, 1484075353243871, 1484075353297024, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-7da8-7896-9917-cfd2caffc472', '01a2f6b4-7daf-7b68-b029-90d98efee573', 1, '', 'rename', '"Zoe"', 'client', NULL, NULL, 1, 2, 1484075353519630, 1484075353519630, 1484075353571613, 'completed', '{"name":"Zoe","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-7e1a-7d30-881d-67bc8ae68146', '01a2f6b4-7daf-7b68-b029-90d98efee573', 2, '01a2f6b4-7da8-7896-9917-cfd2caffc472', 'rename', '"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"', 'client', NULL, NULL, 1, 2, 1484075353627360, 1484075353627360, 1484075353683258, 'completed', '{"name":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-7e7c-7d36-8806-aa021a8e20f0', '01a2f6b4-7e8f-7a70-80be-116c46a8729c', 1, '', 'add', '{"text":"a<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a', '1432f0cdc1b8fb09a659f7e403858ad601e203c9b511116b1faefb89042e606a', 1, 2, 1484075353735095, 1484075353735095, 1484075353776772, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-7ec9-763a-8f24-a6b0f1049c94', '01a2f6b4-7ec9-7bb1-a957-18768e84087f', 1, '', 'add', '{"text":"A<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'A', '35eb96c92d3c79c98036a9c7b23e14631ce08477e0b788ff972b0d7438e931b0', 1, 2, 1484075353801636, 1484075353801636, 1484075353819277, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-7ef4-7035-a178-f6ce56552e75', '01a2f6b4-7ef4-778a-a9b5-258868322626', 1, '', 'add', '{"text":"a <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a ', '7f11d710ca9089df610e6889978716e8d51a37a952dc1f5ab44436467753c334', 1, 2, 1484075353844311, 1484075353844311, 1484075353899393, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-7f2d-70a7-923a-5ee7eb22d322', '01a2f6b4-7f2d-73d3-b2e0-f9b4ff4535a4', 1, '', 'add', '{"text":"á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'c7609d5e2e123cf4c969104dbee3666ef1206bec0d4f86240d7f68eaae8603d4', 1, 2, 1484075353901135, 1484075353901135, 1484075353920533, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-7fac-7bb3-9c81-c8b8dd7adfcc', '01a2f6b4-7fad-735b-a083-c7d7ce783868', 1, '', 'add', '{"text":"á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'a4682b37d3afab3ee13e878dccf2c2a0d39474d4363627d62c1a25f7114f107d', 1, 2, 1484075354029054, 1484075354029054, 1484075354052467, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-7feb-7d9a-9fbc-a230f00a1dc1', '01a2f6b4-7fec-74ba-85b5-960c18929196', 1, '', 'add', '{"text":"🙂<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙂', 'f2ba10c303a291f83e12566a16f7db0bb75490ce8167564dc9e65811253ed643', 1, 2, 1484075354092106, 1484075354092106, 1484075354153659, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8072-77a0-b583-b8e45427e443', '01a2f6b4-8072-7e1e-b7ed-4ab5d3fecddf', 1, '', 'add', '{"text":"🙃<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙃', 'cd2147b33a8b1a3d1966fd8cb4db73db2bbea147e42dddf756c3a00ed17a2c3a', 1, 2, 1484075354226796, 1484075354226796, 1484075354238994, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-80af-7455-ad22-dbc0fff60c8d', '01a2f6b4-80af-7892-9396-c4aefb9d8cc3', 1, '', 'add', '{"text":"''\"\\%_/;--<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '''"\%_/;--', '92242ef91f93c905ba4f4c862176031f24bdf71847b1b66fdbeae1c7ef99f149', 1, 2, 1484075354287471, 1484075354287471, 1484075354305639, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-80d7-7be1-af76-d1c0b09b2c86', '01a2f6b4-80de-7187-8242-7cf3103096ba', 1, '', 'add', '{"text":"NULL<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'NULL', '453fa86859f6243fefc214df407efe92ec87c3233f2a1184bdee949f913fada3', 1, 2, 1484075354333995, 1484075354333995, 1484075354352704, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8102-776e-a04d-12153aab99d5', '01a2f6b4-811b-7099-874a-1cab1ddb0a12', 1, '', 'add', '{"text":"üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', '2f08a72d259a448633976e70d09806451e9ac636c57348ee80d40b096424d4ee', 1, 2, 1484075354381460, 1484075354381460, 1484075354430022, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8148-7dee-a1dd-bfc81ef2e0f6', '01a2f6b4-8149-7126-a621-39b40862a62f', 1, '', 'add', '{"text":"a"}', 'client', 'a', 'a5b14c7cc42b41b63b3d58920eb16504c11efff0774ad5d5128312ea6d774797', 1, 2, 1484075354440980, 1484075354440980, 1484075354456137, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8162-7b7c-914e-525aaeab6ccf', '01a2f6b4-8149-7126-a621-39b40862a62f', 2, '01a2f6b4-8148-7dee-a1dd-bfc81ef2e0f6', 'add', '{"text":"A"}', 'client', 'A', '06bdea0c8b0b754c2be9d6cfd18a1679264a615ae8c0ba61abe6378e50ce6157', 1, 2, 1484075354466904, 1484075354466904, 1484075354480728, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-817d-7223-bccd-1a9431a71157', '01a2f6b4-8149-7126-a621-39b40862a62f', 3, '01a2f6b4-8162-7b7c-914e-525aaeab6ccf', 'add', '{"text":"a "}', 'client', 'a ', '947969b176f210f275cf399c118e63d23d929a20def283bdebc3e97074417a95', 1, 2, 1484075354493313, 1484075354493313, 1484075354521865, 'completed', '3', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-819d-720b-b8f6-6e3f959c8da2', '01a2f6b4-8149-7126-a621-39b40862a62f', 4, '01a2f6b4-817d-7223-bccd-1a9431a71157', 'add', '{"text":"rejected","fault":"reject"}', 'client', 'rejected', 'c744cfacc0f0f60ca42f15b2a4a61ed47ffa28084c1335a9a5b5cc4d2099f947', 1, 2, 1484075354525244, 1484075354525244, 1484075354544221, 'rejected', NULL, '{"code":"sold_out","message":"Ausverkauft 🙂","details":{"left":0}}', NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-81b6-7e9d-977e-5f148cbcc548', '01a2f6b4-81b7-7217-bc0c-3a405dbbbf1e', 1, '', 'add', '{"text":"destroyed 1"}', 'client', 'key', 'b55265df972cc69f2763fb67d459b173f535a8cbc2a54944fc9c47a970203c3d', 1, 2, 1484075354551076, 1484075354551076, 1484075354564345, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-81c8-7c23-8f90-1ed82ec240b8', '01a2f6b4-81b7-7217-bc0c-3a405dbbbf1e', 2, '01a2f6b4-81b6-7e9d-977e-5f148cbcc548', 'add', '{"text":"destroyed 2","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1484075354568892, 1484075354568892, 1484075354601065, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2f6b4-822d-7926-a92d-6774bdc0234d', '01a2f6b4-81b7-7217-bc0c-3a405dbbbf1e', 3, '01a2f6b4-81c8-7c23-8f90-1ed82ec240b8', 'add', '{"text":"destroyed 3"}', 'client', NULL, NULL, 0, 2, 1484075354669750, 1484075354669750, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-823e-7d8f-a74d-07afb16d3727', '01a2f6b4-81b7-7217-bc0c-3a405dbbbf1e', 4, '01a2f6b4-822d-7926-a92d-6774bdc0234d', 'add', '{"text":"destroyed 4"}', 'client', NULL, NULL, 0, 2, 1484075354687224, 1484075354687224, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8268-7135-aa7b-f2f150bbe5ce', '01a2f6b4-8268-78c5-b3bf-27633d0a248c', 1, '', 'add', '{"text":"second life"}', 'client', NULL, NULL, 1, 2, 1484075354728537, 1484075354728537, 1484075354731220, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-826f-7686-b575-4fd93f5b059d', '01a2f6b4-826f-791c-b266-b4fd9f54a532', 1, '', 'fulfil', '"book"', 'client', NULL, NULL, 1, 2, 1484075354735529, 1484075354735529, 1484075354742585, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2f6b4-6d9e-7416-b8c9-8f0528e86d6a","now":1799435354735529,"attempt":1,"state":{"lines":null,"last":""},"state_version":1,"records":{"process":"old process"},"steps":{"charge":"25e138463cdaa453"},"waits":["charge"],"after":"1703b4f173d8f83f"}', NULL),
('01a2f6b4-82b0-7e09-b4d0-94724afbee3f', '01a2f6b4-82b1-7874-8fbb-a9b7f32a0022', 1, '', 'send', '["ann","ann","zoë","zoë"]', 'client', NULL, NULL, 1, 2, 1484075354801498, 1484075354801498, 1484075354804771, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, -1, NULL, NULL),
('01a2f6b4-82b1-771c-a552-0419c8f74820', '01a2f6b4-826f-791c-b266-b4fd9f54a532', 2, '01a2f6b4-826f-7686-b575-4fd93f5b059d', '$done', '{"effect_id":"01a2f6b4-826f-8483-abdc-fa04178ecb0d","args":"deposit","attempts":1,"result":"deposit by the old process"}', 'effect', NULL, NULL, 1, 2, 1484075354801498, 1484075354801498, 1484075354804771, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2f6b4-6d9e-7416-b8c9-8f0528e86d6a","now":1799435354801498,"attempt":1,"waits":["approval"],"after":"40c5767393fc3c67"}', '01a2f6b4-826f-7686-b575-4fd93f5b059d'),
('01a2f6b4-82ba-7c96-81ee-10868c7f34ad', '01a2f6b4-82d5-7a62-b417-f29b3d278a6d', 1, '', 'plan', '{}', 'client', NULL, NULL, 1, 2, 1484075354837640, 1484075354837640, 1484075354909115, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-82d5-7905-affe-24dae74d817b', '01a2f6b4-82b1-7874-8fbb-a9b7f32a0022', 2, '01a2f6b4-82b0-7e09-b4d0-94724afbee3f', 'sent', '{"effect_id":"01a2f6b4-82b4-7651-8d9c-78440b1f2cf1","args":"zoë","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1484075354873681, 1484075354873681, 1484075354909115, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-82de-7529-9468-88bdbc55614f', '01a2f6b4-82b1-7874-8fbb-a9b7f32a0022', 3, '01a2f6b4-82d5-7905-affe-24dae74d817b', 'sent', '{"effect_id":"01a2f6b4-82b4-7645-8e22-3d431b27e7f9","args":"ann","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1484075354873681, 1484075354873681, 1484075354926962, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8368-74eb-8938-47f2f8d1839c', '01a2f6b4-8368-7a31-b14d-aaa7e74d70b2', 1, '', 'emit', '{"text":"last effect","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1484075354984625, 1484075354984625, 1484075355016387, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-83aa-7b46-aa30-c054b96fce1c', '01a2f6b4-83e1-7373-8344-ed8f96e798c7', 1, '', 'add', '{"text":"lost","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1484075355105130, 1484075355131039, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2f6b4-83fa-7c64-b01e-a44add364efb', '01a2f6b4-83e1-7373-8344-ed8f96e798c7', 2, '01a2f6b4-83aa-7b46-aa30-c054b96fce1c', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1484075355131039, 1484075355131039, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-87f3-7094-9f5f-c2337543be75', '01a2f6b4-87f3-7306-b7e9-c24fbf9d8bfb', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1484075356147137, 1484075356147137, 1484075356149102, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-87fc-7a1c-b443-8dec23ebc147', '01a2f6b4-87f3-7306-b7e9-c24fbf9d8bfb', 2, '01a2f6b4-87f3-7094-9f5f-c2337543be75', 'add', '{"text":"in an hour"}', 'client', NULL, NULL, 0, 2, 1484075356157048, 1484078956157048, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-881a-79ae-88ec-408579d32b4e', '01a2f6b4-87f3-7306-b7e9-c24fbf9d8bfb', 3, '01a2f6b4-87fc-7a1c-b443-8dec23ebc147', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1484075356186703, 1484075356186703, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8822-7b60-bd6f-e990a4361e4a', '01a2f6b4-8822-7df3-acc4-afb89d236f5c', 1, '', 'add', '{"text":"too early"}', 'client', NULL, NULL, 0, 2, 1484075356194841, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-882f-7c5d-952b-f78b5d98b9e1', '01a2f6b4-8822-7df3-acc4-afb89d236f5c', 2, '01a2f6b4-8822-7b60-bd6f-e990a4361e4a', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1484075356207910, 1484075356207910, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-883a-73ac-af86-cbdd9d35cc5f', '01a2f6b4-883a-75e9-8284-82a44a934dad', 1, '', 'add', '{"text":"again","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1484075356218332, 1484079757528312, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2f6b4-883f-7918-8679-0a0d705f2ce8', '01a2f6b4-883a-75e9-8284-82a44a934dad', 2, '01a2f6b4-883a-73ac-af86-cbdd9d35cc5f', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1484075356223697, 1484075356223697, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8849-767e-84a8-c97ae336eb44', '01a2f6b4-8853-70bf-a93e-78031a4e0273', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1484075356242972, 1484075356242972, 1484075356263691, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8882-7975-a841-4e10a8668cfd', '01a2f6b4-8882-7ddf-9dc4-c67e14c6108c', 1, '', 'emit', '{"text":"postponed effect","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1484075356290828, 1484075356290828, 1484075356318785, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-88c2-7cf6-9efc-2b1ce3a9ee4b', '01a2f6b4-88c3-7927-8d64-c4ee42d1b121', 1, '', 'remind', '{"Key":"","Text":"once","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1484075356355569, 1484075356355569, 1484075356371325, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-88d7-725e-9c4e-d2dcfd98be1f', '01a2f6b4-88d7-7578-87d8-485fac268041', 1, '', 'remind', '{"Key":"🙂","Text":"again","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":3153600000000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1484075356375300, 1484075356375300, 1484075356391035, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-88ef-7348-a0f6-752324bfda5f', '01a2f6b4-88ef-776b-b328-0b79bae72081', 1, '', 'remind', '{"Key":"cancel","Text":"cancelled","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1484075356399405, 1484075356399405, 1484075356410706, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-890b-7959-892f-f6a724541140', '01a2f6b4-88ef-776b-b328-0b79bae72081', 2, '01a2f6b4-88ef-7348-a0f6-752324bfda5f', 'remind', '{"Key":"keep","Text":"kept","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":5400000000000,"CatchUp":"all","Cancel":false}', 'client', NULL, NULL, 1, 2, 1484075356427738, 1484075356427738, 1484075356439101, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-891f-7c42-be41-239da641ab5e', '01a2f6b4-88ef-776b-b328-0b79bae72081', 3, '01a2f6b4-890b-7959-892f-f6a724541140', 'remind', '{"Key":"replace","Text":"replaced","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":3600000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1484075356447890, 1484075356447890, 1484075356463366, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8933-73c7-8b28-9aab093b6c91', '01a2f6b4-8933-7671-b7e4-7a548915f56f', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1484075356467349, 1484075356467349, 1484075356473237, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8953-7d4a-bf1b-983bc4637eca', '01a2f6b4-8933-7671-b7e4-7a548915f56f', 2, '01a2f6b4-8933-73c7-8b28-9aab093b6c91', 'add', '{"text":"told 1"}', 'client', NULL, NULL, 0, 2, 1484075356500022, 1484075356500022, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8957-7930-aef5-ae22b4fb7862', '01a2f6b4-8933-7671-b7e4-7a548915f56f', 3, '01a2f6b4-8953-7d4a-bf1b-983bc4637eca', 'add', '{"text":"told 2"}', 'client', NULL, NULL, 0, 2, 1484075356503641, 1484075356503641, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-895d-7d5e-9e77-e471a8d9fb99', '01a2f6b4-8933-7671-b7e4-7a548915f56f', 4, '01a2f6b4-8957-7930-aef5-ae22b4fb7862', 'add', '{"text":"told 3"}', 'client', NULL, NULL, 0, 2, 1484075356509940, 1484075356509940, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8963-70be-9dff-956f04ba2a19', '01a2f6b4-8933-7671-b7e4-7a548915f56f', 5, '01a2f6b4-895d-7d5e-9e77-e471a8d9fb99', 'add', '{"text":"told 4"}', 'client', NULL, NULL, 0, 2, 1484075356515103, 1484075356515103, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8970-7080-8868-39e0b0b46226', '01a2f6b4-8970-7286-abf1-7324f08ada20', 1, '', 'forward', '{"To":"full","Texts":["sent 1","sent 2"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1484075356528108, 1484075356528108, 1484075356529225, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-897a-7750-9fc1-a0a854113284', '01a2f6b4-8970-7286-abf1-7324f08ada20', 2, '01a2f6b4-8970-7080-8868-39e0b0b46226', 'forward', '{"To":"full","Texts":["sent 3"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1484075356554837, 1484075356554837, 1484075356556625, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-89b2-7c01-9a17-350fa1ab6ed1', '01a2f6b4-8970-7286-abf1-7324f08ada20', 3, '01a2f6b4-897a-7750-9fc1-a0a854113284', 'forward', '{"To":"full","Texts":["sent 4"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1484075356595398, 1484075356595398, 1484075356600175, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-89c6-7dd0-8ceb-178bbd17becd', '01a2f6b4-89c9-7902-9a0d-55c01d3d7c9b', 1, '', 'forward', '{"To":"receiver","Texts":["1","2","<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1484075356617350, 1484075356617350, 1484075356644814, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-89eb-7387-9ef8-70b9179339b6', '01a2f6b4-89c9-7902-9a0d-55c01d3d7c9b', 2, '01a2f6b4-89c6-7dd0-8ceb-178bbd17becd', 'forward', '{"To":"keyed receiver","Texts":["once","once"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1484075356651283, 1484075356651283, 1484075356673760, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8a0f-7280-b48c-408527b429be', '01a2f6b4-89c9-7902-9a0d-55c01d3d7c9b', 3, '01a2f6b4-89eb-7387-9ef8-70b9179339b6', 'forward', '{"To":"future receiver","Texts":["too early"],"Key":"","At":"2200-01-02T03:04:05.678901Z"}', 'client', NULL, NULL, 1, 2, 1484075356687222, 1484075356687222, 1484075356693224, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8a1f-719a-8a48-2e2b2ca143ae', '01a2f6b4-89c9-7902-9a0d-55c01d3d7c9b', 4, '01a2f6b4-8a0f-7280-b48c-408527b429be', 'forward', '{"To":"traced send","Texts":["send"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1484075356703682, 1484075356703682, 1484075356713608, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2f6b4-8a2a-771c-b724-1d3bfdeb42a6', '01a2f6b4-8a2a-7c9f-b434-9da976b68d5d', 1, '', 'run', '{"text":"finished"}', 'client', NULL, NULL, 1, 2, 1484075356714500, 1484075356714500, 1484075356718627, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8a2e-776d-b3bd-7d10c298f880', '01a2f6b4-8a2e-7a67-88ee-226e2b4b26c3', 1, '', 'run', '{"text":"given up","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1484075356718627, 1484075356718627, 1484075356735844, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8a37-738f-8568-a54ab03b39cf', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 1, '', 'add', '{"id":"01a2f6b4-8a2a-771c-b724-1d3bfdeb42a6","text":"finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075356727287, 1484075356727287, 1484075356781584, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8a37-7412-9f5c-e1b38c066b76', '01a2f6b4-8a37-752b-8431-44fe9fafd0f0', 1, '', 'run', '{"text":"exhausted","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1484075356727287, 1484075356727287, 1484075356861946, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8a3f-7c3a-9b58-3a1c1ca53945', '01a2f6b4-8a3f-7db7-aceb-af7ebef4b203', 1, '', 'run', '{"text":"retried by an operator","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1484075356735844, 1484075356735844, 1484075356936224, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8a65-79ac-ab12-11f7f38aa48c', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 2, '01a2f6b4-8a37-738f-8568-a54ab03b39cf', 'add', '{"id":"01a2f6b4-8a2e-776d-b3bd-7d10c298f880","text":"given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075356773715, 1484075356773715, 1484075356813635, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8a65-7a62-b7c0-9cd9ae3c57e4', '01a2f6b4-8a65-7c11-b0ac-30747f2fe83c', 1, '', 'run', '{"text":"postponed","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1484075356773715, 1484075356773715, 1484075356985487, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8a6d-7416-a57d-c602ebad89f8', '01a2f6b4-8a6d-79f0-b8e6-4d392049de83', 1, '', 'run', '{"text":"keyed, finished 🙂"}', 'client', 'keyed, finished 🙂', '1413f76d058c1e9b20d4cf3a0f2123c1dd2a3a53d069cf374a8697473b996236', 1, 2, 1484075356781584, 1484075356781584, 1484075357050336, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8a8d-7921-8d20-6819707ddf86', '01a2f6b4-8a8d-7a4d-b7a7-beccd902d559', 1, '', 'run', '{"text":"keyed, rejected","fault":"reject"}', 'client', 'keyed, rejected', 'b5e6d3b5223b11ef6d94945bcc5596fdc1ce45d626ae4d6882234950d11fe218', 1, 2, 1484075356813635, 1484075356813635, 1484075357079321, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8a9e-708c-bcc4-72cad3dabfd3', '01a2f6b4-8aa0-70a9-b821-c1b63f436c7b', 1, '', 'run', '{"text":"keyed, given up","fault":"give up"}', 'client', 'keyed, given up', 'a7d8505c46b9607737a0739206ca21b573121300a3e7b4d3a346c8646c555075', 1, 2, 1484075356830107, 1484075356830107, 1484075357247288, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8abd-7dba-bfda-e4a0f9782ff6', '01a2f6b4-8abe-7002-a1ba-ef99cc37e4e2', 1, '', 'run', '{"text":"keyed, postponed","fault":"postpone"}', 'client', 'keyed, postponed', '1cbeeba5211abce9fbd55a73a307d88642ac7d0fdaf13a78654a8463c0ac9d3a', 1, 2, 1484075356861946, 1484075356861946, 1484075357552768, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8adc-73b7-a6b1-e0c9da41b122', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 3, '01a2f6b4-8a65-79ac-ab12-11f7f38aa48c', 'add', '{"id":"01a2f6b4-8a37-7412-9f5c-e1b38c066b76","text":"exhausted","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075356892324, 1484075356892324, 1484075356920322, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8adc-7496-b55b-605db6a4b6ba', '01a2f6b4-8adc-75c5-b329-26a66342c012', 1, '', 'run_many', '[{"text":"list, finished"},{"text":"list, rejected","fault":"reject"},{"text":"list, given up","fault":"give up"},{"text":"list, postponed","fault":"postpone"}]', 'client', NULL, NULL, 1, 2, 1484075356892324, 1484075356892324, 1484075357729789, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8af8-7435-b70c-94cd311fa95e', '01a2f6b4-8af8-75a2-9b86-a39e4fdc98a7', 1, '', 'run_many', '[{"text":"keyed finished list 1"},{"text":"keyed finished list 2"}]', 'client', 'keyed finished list 1', '6b4f97ba1f2f170a43037931b2a340ce50a79c3d8c98d51a5e32e0d024889565', 1, 2, 1484075356920322, 1484075356920322, 1484075357946307, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8afb-771a-97eb-94ce067fa39f', '01a2f6b4-8afb-78ab-a8a2-f09800da68f9', 1, '', 'run_many', '[{"text":"keyed list, finished"},{"text":"keyed list, given up","fault":"give up"},{"text":"keyed list, postponed","fault":"postpone"}]', 'client', 'keyed list, finished', '603e6b0cd01b5a66043d74d308243e08c4dbd0e822bb325f9446b38a7853aa5b', 1, 2, 1484075356923519, 1484075356923519, 1484075358165954, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8b24-7451-ba41-2cb716195837', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 4, '01a2f6b4-8adc-73b7-a6b1-e0c9da41b122', 'add', '{"id":"01a2f6b4-8a3f-7c3a-9b58-3a1c1ca53945","text":"retried by an operator","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075356964346, 1484075356964346, 1484075356978761, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8b40-75bc-9222-70fb9130f956', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 5, '01a2f6b4-8b24-7451-ba41-2cb716195837', 'add', '{"id":"01a2f6b4-8a65-7a62-b7c0-9cd9ae3c57e4","text":"postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075356992420, 1484075356992420, 1484075357019394, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8b84-790e-a91e-b1fb43b10fa8', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 6, '01a2f6b4-8b40-75bc-9222-70fb9130f956', 'add', '{"id":"01a2f6b4-8a6d-7416-a57d-c602ebad89f8","text":"keyed, finished 🙂","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075357060611, 1484075357060611, 1484075357071828, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8ba4-750d-a5d8-df6bc4d53ef6', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 7, '01a2f6b4-8b84-790e-a91e-b1fb43b10fa8', 'add', '{"id":"01a2f6b4-8a8d-7921-8d20-6819707ddf86","text":"keyed, rejected","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075357127935, 1484075357127935, 1484075357165691, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8c47-79ce-a949-1cb8e55f5139', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 8, '01a2f6b4-8ba4-750d-a5d8-df6bc4d53ef6', 'add', '{"id":"01a2f6b4-8a9e-708c-bcc4-72cad3dabfd3","text":"keyed, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075357255669, 1484075357255669, 1484075357293953, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8da2-728b-9660-b76b0aa25339', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 9, '01a2f6b4-8c47-79ce-a949-1cb8e55f5139', 'add', '{"id":"01a2f6b4-8abd-7dba-bfda-e4a0f9782ff6","text":"keyed, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075357602215, 1484075357602215, 1484075357626679, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8e4b-7056-9978-f522a30280b1', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 10, '01a2f6b4-8da2-728b-9660-b76b0aa25339', 'add', '{"id":"01a2f6b4-8adc-8000-94d8-08ed873ce84f","text":"list, finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075357799853, 1484075357799853, 1484075357857859, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8e4c-759f-8d7a-78823fbd749d', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 11, '01a2f6b4-8e4b-7056-9978-f522a30280b1', 'add', '{"id":"01a2f6b4-8adc-8001-94d8-08ed873ce84f","text":"list, rejected","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075357857859, 1484075357857859, 1484075357994271, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8ece-7f33-8e6c-d8129102cbe9', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 12, '01a2f6b4-8e4c-759f-8d7a-78823fbd749d', 'add', '{"id":"01a2f6b4-8adc-8002-94d8-08ed873ce84f","text":"list, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075357946307, 1484075357946307, 1484075358039747, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-8fb0-7977-804b-6541f4b59e49', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 13, '01a2f6b4-8ece-7f33-8e6c-d8129102cbe9', 'add', '{"id":"01a2f6b4-8adc-8003-94d8-08ed873ce84f","text":"list, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075358165954, 1484075358165954, 1484075358328579, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-9043-7842-a6e9-7cdb35ea2491', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 14, '01a2f6b4-8fb0-7977-804b-6541f4b59e49', 'add', '{"id":"01a2f6b4-8af8-8000-92a5-33feb930ca60","text":"keyed finished list 1","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075358328579, 1484075358328579, 1484075358465065, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-90f5-7204-a611-942b9e04a005', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 15, '01a2f6b4-9043-7842-a6e9-7cdb35ea2491', 'add', '{"id":"01a2f6b4-8af8-8001-92a5-33feb930ca60","text":"keyed finished list 2","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075358465065, 1484075358465065, 1484075358535524, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-9127-7628-bf2d-29622ed50f3c', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 16, '01a2f6b4-90f5-7204-a611-942b9e04a005', 'add', '{"id":"01a2f6b4-8a37-7412-9f5c-e1b38c066b76","text":"exhausted","process":"old process (attempt 2)"}', 'client', NULL, NULL, 1, 2, 1484075358503466, 1484075358503466, 1484075358554294, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-915a-73e6-86d9-5f4e760fa2e2', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 17, '01a2f6b4-9127-7628-bf2d-29622ed50f3c', 'add', '{"id":"01a2f6b4-8afb-8000-b7b7-2d34e43610a7","text":"keyed list, finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075358642885, 1484075358642885, 1484075358895095, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-91b7-7315-8d76-23c55456f4d2', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 18, '01a2f6b4-915a-73e6-86d9-5f4e760fa2e2', 'add', '{"id":"01a2f6b4-8afb-8001-b7b7-2d34e43610a7","text":"keyed list, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075358895095, 1484075358895095, 1484075358972050, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-92f9-7582-8bbd-df96502dab97', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 19, '01a2f6b4-91b7-7315-8d76-23c55456f4d2', 'add', '{"id":"01a2f6b4-8afb-8002-b7b7-2d34e43610a7","text":"keyed list, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075358969381, 1484075358969381, 1484075358973422, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-9437-7c3c-910f-39e100126fd2', '01a2f6b4-9437-7d8d-bd4e-ffe411a81d21', 1, '', 'run', '{"text":"rate: used it"}', 'client', NULL, NULL, 1, 2, 1484075359287859, 1484075359287859, 1484075359380568, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-948b-7888-8558-a562a1aa24e7', '01a2f6b4-9494-79ac-b7c4-dbb3d954cedd', 1, '', 'run', '{"text":"backoff: failed once","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1484075359380568, 1484075359380568, 1484075359440064, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-949e-7cf4-a81c-2214f4be057f', '01a2f6b4-94bd-7e69-8a3c-e144da234826', 1, '', 'run', '{"text":"stop: postponed","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1484075359421904, 1484075359421904, 1484075359640705, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-94bd-7d63-bc2d-ad97c1916114', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 20, '01a2f6b4-92f9-7582-8bbd-df96502dab97', 'add', '{"id":"01a2f6b4-9437-7c3c-910f-39e100126fd2","text":"rate: used it","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075359440064, 1484075359440064, 1484075359528408, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-94ea-7bce-93b3-a7bd64b6f870', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 21, '01a2f6b4-94bd-7d63-bc2d-ad97c1916114', 'add', '{"id":"01a2f6b4-948b-7888-8558-a562a1aa24e7","text":"backoff: failed once","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075359528408, 1484075359528408, 1484075359749346, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-95db-7ac9-a399-0d3b60261a2a', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 22, '01a2f6b4-94ea-7bce-93b3-a7bd64b6f870', 'add', '{"id":"01a2f6b4-949e-7cf4-a81c-2214f4be057f","text":"stop: postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075359749346, 1484075359749346, 1484075359807963, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-9a87-71fa-b456-fb860e4203f7', '01a2f6b4-9a87-73be-962c-95682279ff2e', 1, '', 'run', '{"text":"rate: waiting"}', 'client', NULL, NULL, 1, 2, 1484075360903184, 1484075360903184, 1484075360921806, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-9ac3-7a8e-9bd5-3603bca6338e', '01a2f6b4-9ace-779b-9010-d2a8150f30be', 1, '', 'run', '{"text":"serial, running","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1484075360974463, 1484075360974463, 1484075361025035, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-9b26-7140-af16-83a7f0698c46', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 23, '01a2f6b4-95db-7ac9-a399-0d3b60261a2a', 'add', '{"id":"01a2f6b4-9ac3-7a8e-9bd5-3603bca6338e","text":"serial, running","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075361062127, 1484075361062127, 1484075361098366, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-9b5b-7260-a925-e60b0b1b24e1', '01a2f6b4-9b5c-736e-a2b0-e9cc93ef9ae9', 1, '', 'run', '{"text":"serial, low"}', 'client', NULL, NULL, 1, 2, 1484075361116177, 1484075361116177, 1484075361134565, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 1, NULL, NULL),
('01a2f6b4-9b6e-7848-a38c-c33fde1b35a8', '01a2f6b4-9b6e-796d-af50-9146803b7035', 1, '', 'run', '{"text":"serial, normal"}', 'client', NULL, NULL, 1, 2, 1484075361134565, 1484075361134565, 1484075361354018, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-9b78-70fe-b92c-22b0ed7eefa6', '01a2f6b4-9b78-71bd-a317-8708cdf7f39c', 1, '', 'run', '{"text":"serial, high"}', 'client', NULL, NULL, 1, 2, 1484075361144086, 1484075361144086, 1484075361228233, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, -1, NULL, NULL),
('01a2f6b4-9c60-770d-a7bb-c5f56ee2e6b9', '01a2f6b4-9c62-7723-9fe9-2163ab9568d6', 1, '', 'run', '{"text":"running its last attempt","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1484075361378437, 1484075361378437, 1484075361428972, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-9ce1-7d37-a9f6-b7eb45a718c5', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 24, '01a2f6b4-9b26-7140-af16-83a7f0698c46', 'add', '{"id":"01a2f6b4-9c60-770d-a7bb-c5f56ee2e6b9","text":"running its last attempt","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075361505891, 1484075361505891, 1484075361512064, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a218-75e3-9c86-2212ae2400f8', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 25, '01a2f6b4-9ce1-7d37-a9f6-b7eb45a718c5', 'add', '{"id":"01a2f6b4-9c60-770d-a7bb-c5f56ee2e6b9","text":"running its last attempt","process":"old process (attempt 2)"}', 'client', NULL, NULL, 1, 2, 1484075362840441, 1484075362840441, 1484075362916046, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a26c-7dcd-b883-9f5a6c123f30', '01a2f6b4-a26c-7eed-87cc-bf5cc37d2a8b', 1, '', 'run', '{"text":"keyed, running","fault":"hang"}', 'client', 'keyed, running', '8c47f3220e522359e9f7e7654346dfc1e843b7067db1ffe16f8f8a528a203cce', 1, 2, 1484075362924945, 1484075362924945, 1484075362926564, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a272-7dad-93db-525e8409ca00', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 26, '01a2f6b4-a218-75e3-9c86-2212ae2400f8', 'add', '{"id":"01a2f6b4-a26c-7dcd-b883-9f5a6c123f30","text":"keyed, running","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075362930919, 1484075362930919, 1484075362952152, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a28b-7c71-9402-05643b74b432', '01a2f6b4-a28b-7d53-bd05-0de2a1c1ef0b', 1, '', 'run', '{"text":"waiting <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', NULL, NULL, 1, 2, 1484075362955841, 1484075362955841, 1484075362958728, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a28e-7a43-a6ef-a389c2de0177', '01a2f6b4-a28e-7b93-aa3d-5956a18c0f35', 1, '', 'run', '{"text":"traced"}', 'client', NULL, NULL, 1, 2, 1484075362958728, 1484075362958728, 1484075363171067, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2f6b4-a2a8-7b15-8c79-b4171f311157', '01a2f6b4-a311-7527-805f-a02e292b3225', 1, '', 'run', '{"text":"keyed, waiting"}', 'client', 'keyed, waiting', '3d7ea6e9d4daff821aa927621b89f89378bc91bf0c6e37774aa00a92acdc64b1', 1, 2, 1484075363089290, 1484075363089290, 1484075363406750, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a335-7c79-a9a3-3495c5647f47', '01a2f6b4-a363-71e7-958b-7f4858e14ab6', 1, '', 'run_many', '[{"text":"waiting twin"},{"text":"waiting twin"}]', 'client', NULL, NULL, 1, 2, 1484075363171067, 1484075363171067, 1484075363609552, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a554-7a01-9477-7e4b116ddbd4', '01a2f6b4-a554-7af9-bac4-19358a18fb2f', 1, '', 'run', '{"text":"cancelled"}', 'client', NULL, NULL, 0, 2, 1484075363668681, 1484078963668681, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a5dd-70cb-b449-bc0dfce81124', '01a2f6b4-a5fa-79e9-89a2-afff368ac44c', 1, '', 'run', '{"text":"delayed"}', 'client', NULL, NULL, 0, 2, 1484075363806490, 1484078963806490, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a615-7c9c-91d9-8f65acc1ab21', '01a2f6b4-a620-7960-b483-2a5186f4fec7', 1, '', 'run', '{"text":"delay: in a queue"}', 'client', NULL, NULL, 0, 2, 1484075363867092, 1484078963867092, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a629-7a65-84e7-409dc42e1788', '01a2f6b4-a661-70d4-aa6f-e4a0b7248e33', 1, '', 'run', '{"text":"keyed, delayed"}', 'client', 'keyed, delayed', '10a74dab8939551fe004dc6cf553526c2212ab1300f2886c6d3f575553bd3ea4', 0, 2, 1484075363937010, 1484078963937010, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a66d-70b6-8106-65cfeb0ad38e', '01a2f6b4-a67d-79e5-af53-212625cb30c6', 1, '', 'run_many', '[{"text":"keyed delayed list 1"},{"text":"keyed delayed list 2"}]', 'client', 'keyed delayed list 1', '94c2a9599b4973fa0cad642e022b23475bdfa71d5b5a6494a0a6fce8fafb9247', 0, 2, 1484075363965559, 1484078963965559, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a682-7b30-ac53-4cbdaa7974cf', '01a2f6b4-a684-74bc-8a92-9d5ce6563025', 1, '', 'run', '{"text":"in the future"}', 'client', NULL, NULL, 0, 2, 1484075363972278, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a692-7060-9312-3ae0bf576fab', '01a2f6b4-a696-7dcb-bcc2-7ed341e48b55', 1, '', 'run', '{"text":"keyed, in the future"}', 'client', 'keyed, in the future', '1668037bc653e43a3b5be3bff27104452a56b400ce08737ee433ddfaf6ce5abb', 0, 2, 1484075363990600, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a6b4-7880-a3bb-b2e6ba3f5785', '01a2f6b4-a6d2-7d3d-91a1-dc62ab158a7a', 1, '', 'run_many', '[{"text":"future list 1"},{"text":"future list 2"}]', 'client', NULL, NULL, 0, 2, 1484075364050605, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a6e1-755b-b4b4-a84ad42b4c93', '01a2f6b4-a6fa-7c8f-9d97-dae6b4f6ee0b', 1, '', 'emit_job', '{"Text":"emitted","Keyed":false,"Delay":0}', 'client', NULL, NULL, 1, 2, 1484075364075276, 1484075364075276, 1484075364132952, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a762-7957-9a26-80859f7df764', '01a2f6b4-a6fa-7c8f-9d97-dae6b4f6ee0b', 2, '01a2f6b4-a6e1-755b-b4b4-a84ad42b4c93', 'emit_job', '{"Text":"emitted with a delay","Keyed":false,"Delay":3600000000000}', 'client', NULL, NULL, 1, 2, 1484075364208577, 1484075364208577, 1484075364230284, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a7a4-7b47-83c7-7045ee0a9c63', '01a2f6b4-a6fa-7c8f-9d97-dae6b4f6ee0b', 3, '01a2f6b4-a762-7957-9a26-80859f7df764', 'emit_job', '{"Text":"keyed, emitted","Keyed":true,"Delay":0}', 'client', NULL, NULL, 1, 2, 1484075364285910, 1484075364285910, 1484075364366574, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a833-7aeb-a26c-615ca4dbeb54', '01a2f6b4-a872-7252-adf5-0a19a15069de', 1, '', 'emit_job', '{"Text":"emitted by an actor that is gone","Keyed":false,"Delay":0}', 'client', NULL, NULL, 1, 2, 1484075364466086, 1484075364466086, 1484075364522417, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a934-76cb-a010-0b523f571cc5', '01a2f6b4-a93b-71a2-b6eb-592d3d771c5b', 1, '', 'replace', '{"next":{"input":{"text":"key finished 🙂"}}}', 'client', NULL, NULL, 1, 2, 1484075364667065, 1484075364667065, 1484075364765885, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a93e-7863-87c9-8c26413fcd65', '01a2f6b4-a970-7eeb-b07c-9db0c61370d1', 1, '', 'replace', '{"next":{"input":{"text":"key given up","fault":"give up"}}}', 'client', NULL, NULL, 1, 2, 1484075364720928, 1484075364720928, 1484075364940160, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a988-76d8-b034-e4f828bb4547', '01a2f6b4-a99d-7e2e-91a6-19ebf0580988', 1, '', 'replace', '{"next":{"input":{"text":"key postponed","fault":"postpone"}}}', 'client', NULL, NULL, 1, 2, 1484075364765885, 1484075364765885, 1484075365178270, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-a9db-7cfb-b11b-cfc61aa84faf', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 27, '01a2f6b4-a272-7dad-93db-525e8409ca00', 'add', '{"id":"01a2f6b4-a934-76cb-a010-0b523f571cc5","text":"key finished 🙂","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075364909067, 1484075364909067, 1484075365076550, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-aa9e-754d-a100-230310916f48', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 28, '01a2f6b4-a9db-7cfb-b11b-cfc61aa84faf', 'add', '{"id":"01a2f6b4-a93e-7863-87c9-8c26413fcd65","text":"key given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075365076550, 1484075365076550, 1484075365511025, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-abf3-7b7a-a9d5-3a4658061dab', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 29, '01a2f6b4-aa9e-754d-a100-230310916f48', 'add', '{"id":"01a2f6b4-a988-76d8-b034-e4f828bb4547","text":"key postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075365475108, 1484075365475108, 1484075365555398, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-ad5d-7cda-be29-af00253cf68c', '01a2f6b4-ad7b-77f5-bcf1-a2746692d2b3', 1, '', 'replace', '{"next":{"input":{"text":"key running","fault":"hang"}}}', 'client', NULL, NULL, 1, 2, 1484075365755477, 1484075365755477, 1484075365823804, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-ae37-7155-b1f7-fc87ff94ce57', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 30, '01a2f6b4-abf3-7b7a-a9d5-3a4658061dab', 'add', '{"id":"01a2f6b4-ad5d-7cda-be29-af00253cf68c","text":"key running","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075365978494, 1484075365978494, 1484075366035548, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-aea1-7d7d-b41f-2cabf1301f03', '01a2f6b4-aeb3-7605-b281-4831e9dd19fa', 1, '', 'replace', '{"next":{"input":{"text":"key replaced while it runs, first","fault":"hang"}}}', 'client', NULL, NULL, 1, 2, 1484075366067330, 1484075366067330, 1484075366082924, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-aee3-7166-a550-72609f520294', '01a2f6b4-8a37-74f6-a8d8-12a3f26657bc', 31, '01a2f6b4-ae37-7155-b1f7-fc87ff94ce57', 'add', '{"id":"01a2f6b4-aea1-7d7d-b41f-2cabf1301f03","text":"key replaced while it runs, first","process":"old process"}', 'client', NULL, NULL, 1, 2, 1484075366129268, 1484075366129268, 1484075366153621, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-af0b-72d9-84d5-485f964d8575', '01a2f6b4-aeb3-7605-b281-4831e9dd19fa', 2, '01a2f6b4-aea1-7d7d-b41f-2cabf1301f03', 'replace', '{"next":{"input":{"text":"key replaced while it runs, second"}}}', 'client', NULL, NULL, 1, 2, 1484075366178855, 1484075366178855, 1484075366213260, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-af29-7049-bb7f-2ce24ab28527', '01a2f6b4-af3b-73ee-a214-ddb3260cdf4f', 1, '', 'replace', '{"next":{"input":{"text":"key waiting, <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}}}', 'client', NULL, NULL, 1, 2, 1484075366203229, 1484075366203229, 1484075366312549, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-af44-7d93-b505-db28c23be84d', '01a2f6b4-af45-7469-90ac-477dc3ef38e9', 1, '', 'replace', '{"next":{"input":{"text":"key moved, first"},"due":"2200-01-02T03:04:05.678901Z"}}', 'client', NULL, NULL, 1, 2, 1484075366213260, 1484075366213260, 1484075366453480, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-af4d-7948-95b8-993be2c470eb', '01a2f6b4-aeb3-7605-b281-4831e9dd19fa', 3, '01a2f6b4-af0b-72d9-84d5-485f964d8575', 'run', '{"text":"key replaced while it runs, second"}', 'reminder', NULL, NULL, 1, 2, 1484075366221467, 1484075366221467, 1484075366571974, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-af5a-75f5-a86d-8ddc5a4f85d9', '01a2f6b4-af45-7469-90ac-477dc3ef38e9', 2, '01a2f6b4-af44-7d93-b505-db28c23be84d', 'replace', '{"next":{"input":{"text":"key moved, second"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1484075366258252, 1484075366258252, 1484075366482162, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-afa6-7d83-9eb9-ec30488d8fc1', '01a2f6b4-afa8-7c2e-8b0c-0c26e9f3732a', 1, '', 'replace', '{"next":{"input":{"text":"key in the future"},"due":"2200-01-02T03:04:05.678901Z"}}', 'client', NULL, NULL, 1, 2, 1484075366312549, 1484075366312549, 1484075366710751, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-afcf-7473-8119-317d662ffa29', '01a2f6b4-afcf-7902-8bd3-e51fca6721d1', 1, '', 'replace', '{"next":{"input":{"text":"key cancelled"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1484075366351561, 1484075366351561, 1484075366819760, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-afea-7a02-b666-d9ad1192f04f', '01a2f6b4-b010-7ece-a918-7b48d873c1aa', 1, '', 'replace', '{"next":{"input":{"text":"key with an unhandled cancel"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1484075366416940, 1484075366416940, 1484075366963373, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-b030-76a9-9750-84bd79913757', '01a2f6b4-b03e-7975-9c1c-8b895e3c7048', 1, '', 'replace', '{"next":{"input":{"text":"key with an unhandled call, first"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1484075366453480, 1484075366453480, 1484075367145167, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-b051-75f6-98d9-c7b23dc57dff', '01a2f6b4-b052-740c-8c0b-78895f9141a3', 1, '', 'replace', '{"next":{"input":{"text":"key for the new process, first"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1484075366482162, 1484075366482162, 1484075367322686, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-b056-7243-acc9-ce2c586c851d', '01a2f6b4-afcf-7902-8bd3-e51fca6721d1', 2, '01a2f6b4-afcf-7473-8119-317d662ffa29', 'replace', '{}', 'client', NULL, NULL, 1, 2, 1484075366486178, 1484075366486178, 1484075366867258, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-b0ab-7e7f-8a9d-131282e7316e', '01a2f6b4-a6fa-7c8f-9d97-dae6b4f6ee0b', 4, '01a2f6b4-a7a4-7b47-83c7-7045ee0a9c63', 'emit_key_job', '{"text":"key emitted"}', 'client', NULL, NULL, 1, 2, 1484075366571974, 1484075366571974, 1484075366650132, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-b153-7d7c-8601-c9ecb20b124f', '01a2f6b4-aeb3-7605-b281-4831e9dd19fa', 4, '01a2f6b4-af4d-7948-95b8-993be2c470eb', 'run', '{"text":"key replaced while it runs, second"}', 'reminder', NULL, NULL, 1, 2, 1484075366729948, 1484075366729948, 1484075367585453, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-b59b-7bee-ab35-23bde6cfa6be', '01a2f6b4-b59c-706c-b07b-25bf37f8e0c3', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1484075367835941, 1484075367835941, 1484075367995283, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-b601-7ee7-9149-1b4759dfe117', '01a2f6b4-aeb3-7605-b281-4831e9dd19fa', 5, '01a2f6b4-b153-7d7c-8601-c9ecb20b124f', 'run', '{"text":"key replaced while it runs, second"}', 'reminder', NULL, NULL, 1, 2, 1484075367937906, 1484075367937906, 1484075368117245, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-b682-7b05-a29d-359825a78714', '01a2f6b4-b6b5-748d-a374-cc7efda6dc6f', 1, '', 'emit', '{"text":"effect","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1484075368117245, 1484075368117245, 1484075368318090, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-b7cb-7e1e-b3e7-cb559bc5f3cf', '01a2f6b4-b7d7-7ab9-87c0-95c12875ac6c', 1, '', 'emit', '{"text":"pending effect"}', 'client', NULL, NULL, 1, 2, 1484075368407671, 1484075368407671, 1484075368496121, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-b887-7644-9570-75efcd4ded30', '01a2f6b4-b888-7262-9e56-7e8c3fcdfc0b', 1, '', 'emit', '{"text":"traced effect"}', 'client', NULL, NULL, 1, 2, 1484075368584122, 1484075368584122, 1484075368880675, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2f6b4-b8df-72dd-9988-59e6db9364f2', '01a2f6b4-aeb3-7605-b281-4831e9dd19fa', 6, '01a2f6b4-b601-7ee7-9149-1b4759dfe117', 'run', '{"text":"key replaced while it runs, second"}', 'reminder', NULL, NULL, 1, 2, 1484075368671114, 1484075368671114, 1484075369053955, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-b9ed-71d6-9d74-92da342b6985', '01a2f6b4-b9ed-7314-a834-140cb7c8d558', 1, '', 'add', '{"text":"1"}', 'client', NULL, NULL, 1, 2, 1484075368941167, 1484075368941167, 1484075369137137, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-bae8-79cb-bae3-ae9744f41b03', '01a2f6b4-b59c-706c-b07b-25bf37f8e0c3', 2, '01a2f6b4-b59b-7bee-ab35-23bde6cfa6be', 'add', '{"text":"interrupted","fault":"hang"}', 'client', NULL, NULL, 0, 2, 1484075369192664, 1484075369192664, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-bb2d-7f06-b7f5-d88d5ce9a88c', '01a2f6b4-b59c-706c-b07b-25bf37f8e0c3', 3, '01a2f6b4-bae8-79cb-bae3-ae9744f41b03', 'add', '{"text":"behind 1"}', 'client', NULL, NULL, 0, 2, 1484075369262010, 1484075369262010, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-bb5b-784a-8f7a-7486c81d0019', '01a2f6b4-b59c-706c-b07b-25bf37f8e0c3', 4, '01a2f6b4-bb2d-7f06-b7f5-d88d5ce9a88c', 'add', '{"text":"behind 2"}', 'client', NULL, NULL, 0, 2, 1484075369309510, 1484075369309510, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-bb9f-7768-a55f-e2069c3b134f', '01a2f6b4-b9ed-7314-a834-140cb7c8d558', 2, '01a2f6b4-b9ed-71d6-9d74-92da342b6985', 'add', '{"text":"2"}', 'client', NULL, NULL, 0, 2, 1484075369388097, 1484075369388097, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-bc03-7520-84a8-0ae431dab28b', '01a2f6b4-b9ed-7314-a834-140cb7c8d558', 3, '01a2f6b4-bb9f-7768-a55f-e2069c3b134f', 'add', '{"text":"3"}', 'client', NULL, NULL, 0, 2, 1484075369477425, 1484075369477425, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-bc5d-7e39-bbc3-d5e1927e7290', '01a2f6b4-b9ed-7314-a834-140cb7c8d558', 4, '01a2f6b4-bc03-7520-84a8-0ae431dab28b', 'add', '{"text":"4"}', 'client', NULL, NULL, 0, 2, 1484075369568356, 1484075369568356, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-bc9c-7de3-8f24-ce704e739b60', '01a2f6b4-bca9-7998-b001-e5102f8b01cf', 1, '', 'add', '{"text":"waiting"}', 'client', 'key', 'ee16dc806b42f0e621ff79874fa432c9d2621022b681e89e1fbb7520948f77df', 0, 2, 1484075369641595, 1484075369641595, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-bcf3-72d0-93e5-97c8ef333184', '01a2f6b4-bd0a-7036-a688-1cd2e568ce26', 1, '', 'add', '{"text":"message"}', 'client', NULL, NULL, 0, 2, 1484075369737955, 1484075369737955, NULL, 'live', NULL, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2f6b4-bd45-70d2-9add-96d0d7ed2567', '01a2f6b4-bd7a-72cb-a795-fcb49d193220', 1, '', 'run', '{"text":"starting"}', 'client', NULL, NULL, 0, 2, 1484075369850141, 1484075369850141, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-bd53-7c3d-b19d-24fb8323b2ad', '01a2f6b4-aeb3-7605-b281-4831e9dd19fa', 7, '01a2f6b4-b8df-72dd-9988-59e6db9364f2', 'run', '{"text":"key replaced while it runs, second"}', 'reminder', NULL, NULL, 0, 2, 1484075369811699, 1484075369811699, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-be23-73a4-93bb-f41dab6fa33f', '01a2f6b4-be41-77fc-a7d1-35d330d9448b', 1, '', 'run', '{"text":"unstarted"}', 'client', NULL, NULL, 0, 2, 1484075370049436, 1484075370049436, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-be69-747a-b086-526737661f9e', '01a2f6b4-be72-7681-a0a5-8a52c2066b26', 1, '', 'run', '{"text":"keyed, unstarted"}', 'client', 'keyed, unstarted', 'f9b4e623d3abe4654437045ca3c9dfad9e9a25cf0f6a51e74fe6cbd3e56a7fe9', 0, 2, 1484075370090492, 1484075370090492, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-be86-7ba7-a5fa-5266dd6ebd0b', '01a2f6b4-be88-7e84-bb8b-6f6708609b23', 1, '', 'run_many', '[{"text":"unstarted list 1"},{"text":"unstarted list 2"}]', 'client', NULL, NULL, 0, 2, 1484075370120922, 1484075370120922, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-bed1-73f3-9b5a-8d7dc46a3d48', '01a2f6b4-bed1-78d7-80f3-5d7d511c6961', 1, '', 'run', '{"text":"in a transaction"}', 'client', NULL, NULL, 0, 2, 1484075370193448, 1484075370193448, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-bed1-7b67-a4ca-a25996321480', '01a2f6b4-bed1-7c99-92b6-8cb734348133', 1, '', 'run', '{"text":"keyed, in a transaction"}', 'client', 'keyed, in a transaction', '844d081812e553ecb4880127cea56b174af34d9a8991eeb505669db6e84d1de0', 0, 2, 1484075370193802, 1484075370193802, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-bed1-7d7d-9b54-6fe62629c32d', '01a2f6b4-bed1-7e36-8595-74842e652138', 1, '', 'run_many', '[{"text":"list in a transaction 1"},{"text":"list in a transaction 2"}]', 'client', NULL, NULL, 0, 2, 1484075370193912, 1484075370193912, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-befb-71cf-afef-d94b84ecbe0f', '01a2f6b4-b03e-7975-9c1c-8b895e3c7048', 2, '01a2f6b4-b030-76a9-9750-84bd79913757', 'replace', '{"next":{"input":{"text":"key with an unhandled call, second"}}}', 'client', NULL, NULL, 0, 2, 1484075370237194, 1484075370237194, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-bf44-70df-a493-ee78772fe262', '01a2f6b4-b010-7ece-a918-7b48d873c1aa', 2, '01a2f6b4-afea-7a02-b666-d9ad1192f04f', 'replace', '{}', 'client', NULL, NULL, 0, 2, 1484075370385653, 1484075370385653, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b4-bfad-7715-b3b0-7510b6d42983', '01a2f6b4-bfad-7968-b9a6-508ca5fd1c4b', 1, '', 'replace', '{"next":{"input":{"text":"key in a transaction"}}}', 'client', NULL, NULL, 0, 2, 1484075370413573, 1484075370413573, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO lockstep_paused ("instance_id", "paused_at") VALUES
('01a2f6b4-7133-7da2-9227-cc7378c1db7c', 1484075350666857),
('01a2f6b4-7221-7211-ba71-8a82b9c0af39', 1484075350739249),
('01a2f6b4-8853-70bf-a93e-78031a4e0273', 1484075356281739),
('01a2f6b4-8933-7671-b7e4-7a548915f56f', 1484075356490244);
INSERT INTO lockstep_processes ("id", "kind", "host", "pid", "metadata", "locked", "started_at", "beat_at", "stopped_at", "watched_until", "questions", "state") VALUES
('01a2f6b4-6d9e-7416-b8c9-8f0528e86d6a', 'runtime', 'example', 12311, '{"types":"4ae864887e82","run":"running","schedules":["4583e2cef2a5","97f24b38ce2c"],"main":"github.com/lockstep-go/lockstep/app","executable":"l5lru3gkuGhiXq1V"}', 1, 1484075349826997, 1484075370357319, NULL, 0, NULL, 'running');
INSERT INTO lockstep_queue_limits ("queue", "partition_key", "full_at", "stopped_until") VALUES
('hourly', '/backoff', 1484078959446267, 0),
('hourly', '/rate', 1484078959387564, 0),
('hourly', '/stop', 1484078959690623, 1484078959860758),
('mails', '/ann', 1484078954811014, 0),
('mails', '/zoë', 1484078954811014, 0);
INSERT INTO lockstep_queued ("instance_id", "sequence", "message_id") VALUES
('01a2f6b4-81b7-7217-bc0c-3a405dbbbf1e', 4, '01a2f6b4-823e-7d8f-a74d-07afb16d3727'),
('01a2f6b4-83e1-7373-8344-ed8f96e798c7', 2, '01a2f6b4-83fa-7c64-b01e-a44add364efb'),
('01a2f6b4-87f3-7306-b7e9-c24fbf9d8bfb', 3, '01a2f6b4-881a-79ae-88ec-408579d32b4e'),
('01a2f6b4-8822-7df3-acc4-afb89d236f5c', 2, '01a2f6b4-882f-7c5d-952b-f78b5d98b9e1'),
('01a2f6b4-883a-75e9-8284-82a44a934dad', 2, '01a2f6b4-883f-7918-8679-0a0d705f2ce8'),
('01a2f6b4-8933-7671-b7e4-7a548915f56f', 3, '01a2f6b4-8957-7930-aef5-ae22b4fb7862'),
('01a2f6b4-8933-7671-b7e4-7a548915f56f', 4, '01a2f6b4-895d-7d5e-9e77-e471a8d9fb99'),
('01a2f6b4-8933-7671-b7e4-7a548915f56f', 5, '01a2f6b4-8963-70be-9dff-956f04ba2a19'),
('01a2f6b4-b59c-706c-b07b-25bf37f8e0c3', 3, '01a2f6b4-bb2d-7f06-b7f5-d88d5ce9a88c'),
('01a2f6b4-b59c-706c-b07b-25bf37f8e0c3', 4, '01a2f6b4-bb5b-784a-8f7a-7486c81d0019'),
('01a2f6b4-b9ed-7314-a834-140cb7c8d558', 3, '01a2f6b4-bc03-7520-84a8-0ae431dab28b'),
('01a2f6b4-b9ed-7314-a834-140cb7c8d558', 4, '01a2f6b4-bc5d-7e39-bbc3-d5e1927e7290');
INSERT INTO lockstep_ready ("instance_id", "actor_type", "priority", "due_at") VALUES
('01a2f6b4-7133-7da2-9227-cc7378c1db7c', 'log', 0, 9223372036854775807),
('01a2f6b4-7221-7211-ba71-8a82b9c0af39', 'log', 0, 9223372036854775807),
('01a2f6b4-87f3-7306-b7e9-c24fbf9d8bfb', 'log', 0, 1484078956157048),
('01a2f6b4-8822-7df3-acc4-afb89d236f5c', 'log', 0, 7258215845678901),
('01a2f6b4-883a-75e9-8284-82a44a934dad', 'log', 0, 1484079757528312),
('01a2f6b4-8933-7671-b7e4-7a548915f56f', 'log', 0, 9223372036854775807),
('01a2f6b4-a5fa-79e9-89a2-afff368ac44c', 'job:plain', 0, 1484078963806490),
('01a2f6b4-a620-7960-b483-2a5186f4fec7', 'job:limited', 0, 1484078963867092),
('01a2f6b4-a661-70d4-aa6f-e4a0b7248e33', 'job:plain', 0, 1484078963937010),
('01a2f6b4-a67d-79e5-af53-212625cb30c6', 'job:plain', 0, 1484078963965559),
('01a2f6b4-a684-74bc-8a92-9d5ce6563025', 'job:plain', 0, 7258215845678901),
('01a2f6b4-a696-7dcb-bcc2-7ed341e48b55', 'job:plain', 0, 7258215845678901),
('01a2f6b4-a6d2-7d3d-91a1-dc62ab158a7a', 'job:plain', 0, 7258215845678901),
('01a2f6b4-aeb3-7605-b281-4831e9dd19fa', 'job:with_key', 0, 1484075369811699),
('01a2f6b4-b010-7ece-a918-7b48d873c1aa', 'job:with_key', 0, 1484075370385653),
('01a2f6b4-b03e-7975-9c1c-8b895e3c7048', 'job:with_key', 0, 1484075370237194),
('01a2f6b4-b9ed-7314-a834-140cb7c8d558', 'log', 0, 1484075369388097),
('01a2f6b4-bca9-7998-b001-e5102f8b01cf', 'log', 0, 1484075369641595),
('01a2f6b4-bd0a-7036-a688-1cd2e568ce26', 'log', 0, 1484075369737955),
('01a2f6b4-be41-77fc-a7d1-35d330d9448b', 'job:plain', 0, 1484075370049436),
('01a2f6b4-be72-7681-a0a5-8a52c2066b26', 'job:plain', 0, 1484075370090492),
('01a2f6b4-be88-7e84-bb8b-6f6708609b23', 'job:plain', 0, 1484075370120922),
('01a2f6b4-bed1-78d7-80f3-5d7d511c6961', 'job:plain', 0, 1484075370193448),
('01a2f6b4-bed1-7c99-92b6-8cb734348133', 'job:plain', 0, 1484075370193802),
('01a2f6b4-bed1-7e36-8595-74842e652138', 'job:plain', 0, 1484075370193912),
('01a2f6b4-bfad-7968-b9a6-508ca5fd1c4b', 'job:with_key', 0, 1484075370413573);
INSERT INTO lockstep_reminders ("instance_id", "operation", "key", "actor_type", "arguments", "interval", "calendar", "catch_up", "next_at", "due_at", "tries") VALUES
('01a2f6b4-716b-7dfb-98c4-8b5f0ae35255', 'due', '4583e2cef2a5', 'lockstep:schedule', '"4583e2cef2a5"', 0, 'Europe/Berlin 0 9 1 4 *', 'latest', 1491202800000000, 1491202800000000, 0),
('01a2f6b4-718e-7120-88f8-fa7d438120d3', 'due', '97f24b38ce2c', 'lockstep:schedule', '"97f24b38ce2c"', 0, 'UTC 30 3 14 7 *', 'latest', 1500175800000000, 1500175800000000, 0),
('01a2f6b4-82d5-7a62-b417-f29b3d278a6d', 'daily', '', 'mailer', '{}', 0, 'UTC 0 9 * * *', 'latest', 1484125200000000, 1484125200000000, 0),
('01a2f6b4-88c3-7927-8d64-c4ee42d1b121', 'add', '', 'log', '{"text":"once"}', 0, '', 'latest', 1484078956371325, 1484078956371325, 0),
('01a2f6b4-88d7-7578-87d8-485fac268041', 'add', '🙂', 'log', '{"text":"again"}', 3153600000000000, '', 'latest', 1484078956391035, 1484078956391035, 0),
('01a2f6b4-88ef-776b-b328-0b79bae72081', 'add', 'cancel', 'log', '{"text":"cancelled"}', 0, '', 'latest', 7258215845678901, 7258215845678901, 0),
('01a2f6b4-88ef-776b-b328-0b79bae72081', 'add', 'keep', 'log', '{"text":"kept"}', 5400000000, '', 'all', 7258215845678901, 7258215845678901, 0),
('01a2f6b4-88ef-776b-b328-0b79bae72081', 'add', 'replace', 'log', '{"text":"replaced"}', 3600000000, '', 'latest', 7258215845678901, 7258215845678901, 0),
('01a2f6b4-af45-7469-90ac-477dc3ef38e9', 'run', '', 'job:with_key', '{"text":"key moved, second"}', 0, '', 'latest', 1484078966258252, 1484078966258252, 0),
('01a2f6b4-afa8-7c2e-8b0c-0c26e9f3732a', 'run', '', 'job:with_key', '{"text":"key in the future"}', 0, '', 'latest', 7258215845678901, 7258215845678901, 0),
('01a2f6b4-b010-7ece-a918-7b48d873c1aa', 'run', '', 'job:with_key', '{"text":"key with an unhandled cancel"}', 0, '', 'latest', 1484078966416940, 1484078966416940, 0),
('01a2f6b4-b03e-7975-9c1c-8b895e3c7048', 'run', '', 'job:with_key', '{"text":"key with an unhandled call, first"}', 0, '', 'latest', 1484078966453480, 1484078966453480, 0),
('01a2f6b4-b052-740c-8c0b-78895f9141a3', 'run', '', 'job:with_key', '{"text":"key for the new process, first"}', 0, '', 'latest', 1484078966482162, 1484078966482162, 0);
INSERT INTO lockstep_revocations ("position", "id", "principal", "session", "actor", "revoked_at") VALUES
(1, '01a2f6b4-833d-7eab-bc5e-468b4b976fd4', '0a7dFxlEF93KxsMaAw6vTWmv5mx9Jn0Znf6ZtLHbEjg', '', '', 1484075354942006),
(2, '01a2f6b4-8341-7b07-8461-e4a0a5171ecd', '', 'eHlKYOsF_I_Anjes1TxYI0u_B3BEj3J27xBOOet9MRg', '', 1484075354945747),
(3, '01a2f6b4-8352-704a-b079-cfd2712669de', 'mYBOciJh9dwBSzDQId3koMPDknM5j62af7WANoQtWOo', '', 'LgzGAR2ClZNsYhqwsvghyCJptfEWoO0CbrtSgvaV6bM', 1484075354979244);
INSERT INTO lockstep_row_changes ("source", "n") VALUES
('sales', 271806),
('sales/rows', 1807630);
INSERT INTO lockstep_runs ("instance_id", "id", "actor_type", "actor_id", "workflow", "status", "result", "rejection", "error_kind", "error_text", "first_sequence", "history_id", "started_at", "ended_at") VALUES
('01a2f6b4-826f-791c-b266-b4fd9f54a532', '01a2f6b4-826f-7686-b575-4fd93f5b059d', 'order', 'order', 'fulfil', 'running', NULL, NULL, NULL, NULL, 1, '', 1484075354742585, NULL);
INSERT INTO lockstep_schema_migrations ("version", "identity", "database", "installed_at") VALUES
(1, 'lockstep-go/sqlite', '01a2f6b4-6c04-714a-bad9-7cbcc69f7e6d', 1484075348996086),
(2, 'lockstep-go/sqlite', '01a2f6b4-6cff-7640-b8d2-ea283980a6bb', 1484075349247413);
INSERT INTO lockstep_sends ("position", "id", "instance_id", "message_id", "target_type", "target_id", "operation", "arguments", "idempotency_key", "fingerprint", "max_attempts", "available_at", "due_at", "tries", "meta", "caller", "priority") VALUES
(1, '01a2f6b4-8971-7302-8ee4-b31bff06610d', '01a2f6b4-8970-7286-abf1-7324f08ada20', '01a2f6b4-8970-7080-8868-39e0b0b46226', 'log', 'full', 'add', '{"text":"sent 1"}', NULL, NULL, 2, 1484075356529225, 1484079666497841, 1, NULL, NULL, 0),
(10, '01a2f6b4-8a15-729e-a38a-7d48f464f873', '01a2f6b4-89c9-7902-9a0d-55c01d3d7c9b', '01a2f6b4-8a0f-7280-b48c-408527b429be', 'log', 'future receiver', 'add', '{"text":"too early"}', NULL, NULL, 2, 7258215845678901, 1484075356693224, 0, NULL, NULL, 0),
(11, '01a2f6b4-8a29-78a2-8875-fdfd93cb29e5', '01a2f6b4-89c9-7902-9a0d-55c01d3d7c9b', '01a2f6b4-8a1f-719a-8a48-2e2b2ca143ae', 'log', 'traced send', 'add', '{"text":"send"}', NULL, NULL, 2, 1484075356713608, 1484075356713608, 0, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0),
(12, '01a2f6b4-a724-7e25-a24c-33a47a170f82', '01a2f6b4-a6fa-7c8f-9d97-dae6b4f6ee0b', '01a2f6b4-a6e1-755b-b4b4-a84ad42b4c93', 'job:plain', '01a2f6b4-a6e1-755b-b4b4-a84ad42b4c93-0', 'run', '{"text":"emitted"}', NULL, NULL, 2, 1484075364132952, 1484075364132952, 0, NULL, NULL, 0),
(13, '01a2f6b4-a785-77a2-a844-50167e43f1a8', '01a2f6b4-a6fa-7c8f-9d97-dae6b4f6ee0b', '01a2f6b4-a762-7957-9a26-80859f7df764', 'job:plain', '01a2f6b4-a762-7957-9a26-80859f7df764-0', 'run', '{"text":"emitted with a delay"}', NULL, NULL, 2, 1484078964230284, 1484075364230284, 0, NULL, NULL, 0),
(14, '01a2f6b4-a809-7e5b-89e8-4a02a67dff25', '01a2f6b4-a6fa-7c8f-9d97-dae6b4f6ee0b', '01a2f6b4-a7a4-7b47-83c7-7045ee0a9c63', 'job:plain', 'key-fcb0d2052fbf81a6f0046126e9a822e6', 'run', '{"text":"keyed, emitted"}', 'keyed, emitted', 'c67420a852ecca02da4f10bbf314db2c24662587b69d007c50dd9e678461ce79', 2, 1484075364366574, 1484075364366574, 0, NULL, NULL, 0),
(15, '01a2f6b4-a8aa-7613-b0b3-f39b7a76e980', '01a2f6b4-a872-7252-adf5-0a19a15069de', '01a2f6b4-a833-7aeb-a26c-615ca4dbeb54', 'job:plain', '01a2f6b4-a833-7aeb-a26c-615ca4dbeb54-0', 'run', '{"text":"emitted by an actor that is gone"}', NULL, NULL, 2, 1484075364522417, 0, 0, NULL, NULL, 0),
(16, '01a2f6b4-b0e7-720e-91c6-3c395b53c2f2', '01a2f6b4-a6fa-7c8f-9d97-dae6b4f6ee0b', '01a2f6b4-b0ab-7e7f-8a9d-131282e7316e', 'job:with_key', 'for-key emitted', 'replace', '{"next":{"input":{"text":"key emitted"}}}', NULL, NULL, 2, 1484075366650132, 1484075366650132, 0, NULL, NULL, 0),
(2, '01a2f6b4-8971-7310-8b61-00b24aa780a9', '01a2f6b4-8970-7286-abf1-7324f08ada20', '01a2f6b4-8970-7080-8868-39e0b0b46226', 'log', 'full', 'add', '{"text":"sent 2"}', NULL, NULL, 2, 1484075356529225, 9223372036854775807, 0, NULL, NULL, 0),
(3, '01a2f6b4-898c-791d-9722-3a815e1352aa', '01a2f6b4-8970-7286-abf1-7324f08ada20', '01a2f6b4-897a-7750-9fc1-a0a854113284', 'log', 'full', 'add', '{"text":"sent 3"}', NULL, NULL, 2, 1484075356556625, 9223372036854775807, 0, NULL, NULL, 0),
(4, '01a2f6b4-89b8-7240-8a43-a232d548c2a5', '01a2f6b4-8970-7286-abf1-7324f08ada20', '01a2f6b4-89b2-7c01-9a17-350fa1ab6ed1', 'log', 'full', 'add', '{"text":"sent 4"}', NULL, NULL, 2, 1484075356600175, 1484075356600175, 0, NULL, NULL, 0),
(5, '01a2f6b4-89e4-7c0e-8d30-217cce680426', '01a2f6b4-89c9-7902-9a0d-55c01d3d7c9b', '01a2f6b4-89c6-7dd0-8ceb-178bbd17becd', 'log', 'receiver', 'add', '{"text":"1"}', NULL, NULL, 2, 1484075356644814, 1484075356644814, 0, NULL, NULL, 0),
(6, '01a2f6b4-89e4-7c1c-a9f2-1b7f17abce95', '01a2f6b4-89c9-7902-9a0d-55c01d3d7c9b', '01a2f6b4-89c6-7dd0-8ceb-178bbd17becd', 'log', 'receiver', 'add', '{"text":"2"}', NULL, NULL, 2, 1484075356644814, 1484075356644814, 0, NULL, NULL, 0),
(7, '01a2f6b4-89e4-7c24-907d-ffff34a61fea', '01a2f6b4-89c9-7902-9a0d-55c01d3d7c9b', '01a2f6b4-89c6-7dd0-8ceb-178bbd17becd', 'log', 'receiver', 'add', '{"text":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 2, 1484075356644814, 1484075356644814, 0, NULL, NULL, 0),
(8, '01a2f6b4-8a01-7ad4-9300-489dbcddbccd', '01a2f6b4-89c9-7902-9a0d-55c01d3d7c9b', '01a2f6b4-89eb-7387-9ef8-70b9179339b6', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1484075356673760, 1484075356673760, 0, NULL, NULL, 0),
(9, '01a2f6b4-8a01-7af1-82fa-b50724e324ee', '01a2f6b4-89c9-7902-9a0d-55c01d3d7c9b', '01a2f6b4-89eb-7387-9ef8-70b9179339b6', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1484075356673760, 1484075356673760, 0, NULL, NULL, 0);
INSERT INTO lockstep_tombstones ("instance_id", "message_id") VALUES
('01a2f6b4-81b7-7217-bc0c-3a405dbbbf1e', '01a2f6b4-81c8-7c23-8f90-1ed82ec240b8'),
('01a2f6b4-81b7-7217-bc0c-3a405dbbbf1e', '01a2f6b4-823e-7d8f-a74d-07afb16d3727'),
('01a2f6b4-a554-7af9-bac4-19358a18fb2f', '01a2f6b4-a554-7a01-9477-7e4b116ddbd4'),
('01a2f6b4-a872-7252-adf5-0a19a15069de', '01a2f6b4-a833-7aeb-a26c-615ca4dbeb54');
INSERT INTO lockstep_writes ("id", "digest", "expires_at", "result") VALUES
('jobs', '', 4953035370193150, 'null'),
('keys', '', 4953035370413370, 'null'),
('the key', 'first', 4953035354940906, '"first by Zoë"');
CREATE TRIGGER lockstep_live_sales_delete_7f36ade1 AFTER DELETE ON "sales" BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('sales/rows', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
CREATE TRIGGER lockstep_live_sales_id_before_insert_299c1009 BEFORE INSERT ON "sales"
WHEN EXISTS (SELECT 1 FROM "sales" WHERE ("id" = NEW."id") AND "id" IS NOT NEW."id") BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('sales', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
CREATE TRIGGER lockstep_live_sales_id_before_update_769e390a BEFORE UPDATE ON "sales"
WHEN EXISTS (SELECT 1 FROM "sales" WHERE ("id" = NEW."id") AND "id" IS NOT NEW."id" AND "id" IS NOT OLD."id") BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('sales', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
CREATE TRIGGER lockstep_live_sales_id_delete_0c8b12ae AFTER DELETE ON "sales" BEGIN
  INSERT INTO lockstep_key_changes (source, n, recent)
  WITH RECURSIVE h (rest, hash) AS (
    SELECT lower(rtrim(coalesce(OLD."id", ''))) || '   ',
      CASE WHEN typeof(OLD."id") IN ('blob', 'real') OR OLD."id" GLOB '*[^ -~]*' THEN NULL ELSE 0 END
    UNION ALL SELECT substr(rest, 5), ((((hash * 1021 + unicode(rest)) * 1021 + unicode(substr(rest, 2))) % 268435399
      * 1021 + unicode(substr(rest, 3))) * 1021 + unicode(substr(rest, 4))) % 268435399 FROM h WHERE length(rest) > 3)
  SELECT 'sales/id/#' || coalesce(substr('0123456789abcdef', hash % 16 + 1, 1), ''), 1 + (random() & 1048575),
    printf('#%07x%08x', hash, random() & 4294967295) FROM h WHERE length(rest) <= 3
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n,
    recent = substr(replace(recent, substr(recent, instr(recent || excluded.recent, substr(excluded.recent, 1, 8)), 16), '') || excluded.recent, -256);
END;
CREATE TRIGGER lockstep_live_sales_id_insert_05de6dd7 AFTER INSERT ON "sales" BEGIN
  INSERT INTO lockstep_key_changes (source, n, recent)
  WITH RECURSIVE h (rest, hash) AS (
    SELECT lower(rtrim(coalesce(NEW."id", ''))) || '   ',
      CASE WHEN typeof(NEW."id") IN ('blob', 'real') OR NEW."id" GLOB '*[^ -~]*' THEN NULL ELSE 0 END
    UNION ALL SELECT substr(rest, 5), ((((hash * 1021 + unicode(rest)) * 1021 + unicode(substr(rest, 2))) % 268435399
      * 1021 + unicode(substr(rest, 3))) * 1021 + unicode(substr(rest, 4))) % 268435399 FROM h WHERE length(rest) > 3)
  SELECT 'sales/id/#' || coalesce(substr('0123456789abcdef', hash % 16 + 1, 1), ''), 1 + (random() & 1048575),
    printf('#%07x%08x', hash, random() & 4294967295) FROM h WHERE length(rest) <= 3
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n,
    recent = substr(replace(recent, substr(recent, instr(recent || excluded.recent, substr(excluded.recent, 1, 8)), 16), '') || excluded.recent, -256);
END;
CREATE TRIGGER lockstep_live_sales_id_update_4236ff4a AFTER UPDATE ON "sales"
WHEN OLD."id" IS NOT NEW."id" BEGIN
  INSERT INTO lockstep_key_changes (source, n, recent)
  WITH RECURSIVE h (rest, hash) AS (
    SELECT lower(rtrim(coalesce(OLD."id", ''))) || '   ',
      CASE WHEN typeof(OLD."id") IN ('blob', 'real') OR OLD."id" GLOB '*[^ -~]*' THEN NULL ELSE 0 END
    UNION ALL SELECT substr(rest, 5), ((((hash * 1021 + unicode(rest)) * 1021 + unicode(substr(rest, 2))) % 268435399
      * 1021 + unicode(substr(rest, 3))) * 1021 + unicode(substr(rest, 4))) % 268435399 FROM h WHERE length(rest) > 3)
  SELECT 'sales/id/#' || coalesce(substr('0123456789abcdef', hash % 16 + 1, 1), ''), 1 + (random() & 1048575),
    printf('#%07x%08x', hash, random() & 4294967295) FROM h WHERE length(rest) <= 3
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n,
    recent = substr(replace(recent, substr(recent, instr(recent || excluded.recent, substr(excluded.recent, 1, 8)), 16), '') || excluded.recent, -256);
END;
CREATE TRIGGER lockstep_live_sales_id_update_f0c29ff4 AFTER UPDATE ON "sales" BEGIN
  INSERT INTO lockstep_key_changes (source, n, recent)
  WITH RECURSIVE h (rest, hash) AS (
    SELECT lower(rtrim(coalesce(NEW."id", ''))) || '   ',
      CASE WHEN typeof(NEW."id") IN ('blob', 'real') OR NEW."id" GLOB '*[^ -~]*' THEN NULL ELSE 0 END
    UNION ALL SELECT substr(rest, 5), ((((hash * 1021 + unicode(rest)) * 1021 + unicode(substr(rest, 2))) % 268435399
      * 1021 + unicode(substr(rest, 3))) * 1021 + unicode(substr(rest, 4))) % 268435399 FROM h WHERE length(rest) > 3)
  SELECT 'sales/id/#' || coalesce(substr('0123456789abcdef', hash % 16 + 1, 1), ''), 1 + (random() & 1048575),
    printf('#%07x%08x', hash, random() & 4294967295) FROM h WHERE length(rest) <= 3
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n,
    recent = substr(replace(recent, substr(recent, instr(recent || excluded.recent, substr(excluded.recent, 1, 8)), 16), '') || excluded.recent, -256);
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

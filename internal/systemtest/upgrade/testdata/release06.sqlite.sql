-- Format 2, as testdata/app of commit 602913c1 has left it. Written by TestWriteDumps; do not edit.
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
(3, 1483591247612746),
(4, 1483591247613005);
INSERT INTO lockstep_audit ("id", "request_key", "recorded_at", "operator", "via", "kind", "action", "resource", "resource_id", "reason", "detail", "arguments", "outcome", "summary", "result") VALUES
('01a2d9d9-9f26-7ade-9aac-2baefd2018f3', '01a2d9d9-9f26-7ade-9aac-2baefd2018f3', 1483591247654740, 'program', '', 'change', 'pause', 'instance', 'log/result in mailbox', '', '', NULL, 'done', '', NULL),
('01a2d9d9-9f28-75cc-942c-4826237db537', '01a2d9d9-9f28-75cc-942c-4826237db537', 1483591247656388, 'program', '', 'change', 'pause', 'instance', 'log/failure in mailbox', '', '', NULL, 'done', '', NULL),
('01a2d9d9-a40a-7152-863d-dfc5b2602c0c', '01a2d9d9-a40a-7152-863d-dfc5b2602c0c', 1483591248906098, 'program', '', 'change', 'retry', 'dead_letter', '01a2d9d9-a407-7eaa-a34b-4bb451a962e8', '', '', NULL, 'done', 'retried', NULL),
('01a2d9d9-a430-7e74-86f5-68f2d1656d7a', '01a2d9d9-a430-7e74-86f5-68f2d1656d7a', 1483591248944958, 'program', '', 'change', 'pause', 'instance', 'log/reborn', '', '', NULL, 'done', '', NULL),
('01a2d9d9-a930-7e34-b915-ba7e382d85db', '01a2d9d9-a930-7e34-b915-ba7e382d85db', 1483591250224943, 'program', '', 'change', 'pause', 'instance', 'log/paused and idle', '', '', NULL, 'done', '', NULL),
('01a2d9d9-a947-7701-a959-34b37707da01', '01a2d9d9-a947-7701-a959-34b37707da01', 1483591250247499, 'program', '', 'change', 'pause', 'instance', 'log/full', '', '', NULL, 'done', '', NULL),
('01a2d9d9-b749-7f1f-9dd2-a09dddd5e839', '01a2d9d9-b749-7f1f-9dd2-a09dddd5e839', 1483591253833997, 'program', '', 'view', 'inspect', 'effect', '', '', '', NULL, 'done', '', NULL),
('01a2d9d9-b74a-79cd-9164-aa4a4f428d01', '01a2d9d9-b74a-79cd-9164-aa4a4f428d01', 1483591253834650, 'program', '', 'change', 'retry', 'effect', '01a2d9d9-a963-71ba-8720-7f1d92cded7a', '', '', NULL, 'done', 'retried', NULL),
('01a2d9d9-b75b-7a93-a448-91baafd40073', '01a2d9d9-b75b-7a93-a448-91baafd40073', 1483591253851700, 'program', '', 'change', 'destroy', 'instance', 'job:plain/01a2d9d9-b75a-72fc-8052-82f6d0800fc7', '', '', NULL, 'done', '', NULL);
INSERT INTO lockstep_broadcasts ("instance_id", "id", "actor_type", "actor_id", "revision", "previous", "message_id", "names", "shared", "owner", "claimed_at") VALUES
('01a2d9d9-a41b-778c-a662-21fbe0b30294', '01a2d9d9-a41d-7f34-9377-7dac1a3fecdd', 'profile', 'zoë', 2, 0, '01a2d9d9-a41d-7633-a10f-53aa73d64d85', '["name"]', '{"name":"\"\u003cb\u003e\u0026''\\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;\""}', '01a2d9d9-9eff-7ab7-b515-8fa02cf41102', 1483591248926041);
INSERT INTO lockstep_dead_letters ("id", "instance_id", "actor_type", "actor_id", "sequence", "operation", "arguments", "origin", "idempotency_key", "fingerprint", "attempts", "max_attempts", "enqueued_at", "available_at", "failed_at", "error_kind", "error_text", "stack", "meta", "replacement") VALUES
('01a2d9d9-a400-74b9-853e-d58e3c7ac1af', '01a2d9d9-a400-76be-bd83-0d87aa3f6caa', 'log', 'dead', 1, 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1483591248896407, 1483591248897109, 1483591248899338, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, ''),
('01a2d9d9-a404-71cd-a4cc-46a2ebe4bb90', '01a2d9d9-a400-76be-bd83-0d87aa3f6caa', 'log', 'dead', 2, 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1483591248900209, 1483591248900813, 1483591248902342, 'panic', 'panic: broken', 'main.add', NULL, ''),
('01a2d9d9-a407-7eaa-a34b-4bb451a962e8', '01a2d9d9-a408-7031-b270-53c70299c675', 'log', 'retried', 1, 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483591248903977, 1483591248903977, 1483591248904562, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, '01a2d9d9-a40a-7922-b6fd-7bfd9ef9bbdd'),
('01a2d9d9-a40a-7922-b6fd-7bfd9ef9bbdd', '01a2d9d9-a408-7031-b270-53c70299c675', 'log', 'retried', 3, 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1483591248906610, 1483591248906610, 1483591248908724, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, ''),
('01a2d9d9-a40f-7960-89cc-0620196b44e8', '01a2d9d9-a40e-70fb-9d71-6b0948c09a13', 'log', 'conflict', 0, 'add', '{"text":"second"}', 'actor', 'key', '6590ed8599ce72bddb9222cd5218740f207715c163f0992fee4e828ab1cdf638', 0, 2, 1483591248912632, 1483591248911627, 1483591248912632, 'idempotency conflict', 'the idempotency key was used with other arguments by message 01a2d9d9-a40d-7ed7-aa66-d838185c413a', '', NULL, '');
INSERT INTO lockstep_effects ("id", "instance_id", "message_id", "name", "queue", "partition_key", "priority", "weight", "arguments", "done", "failed", "attempts", "max_attempts", "tried_before", "owner", "due_at", "finished_at", "error_kind", "error_text", "meta", "state") VALUES
('01a2d9d9-9f2a-7f0d-acd2-0c3858f3dc32', '01a2d9d9-9f2a-7487-b537-ffbc135bee6b', '01a2d9d9-9f2a-7000-bc24-aa9130e9618f', 'work', 'work', '', 0, 0, '{"text":"failed effect","fault":"fail"}', 'work_done', 'work_failed', 2, 2, 0, NULL, 4952551248890825, 1483591248892593, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2d9d9-a437-784b-92e5-29fff255f7f9', '01a2d9d9-a436-7e20-a3c1-805f9103aa07', '01a2d9d9-a436-7d28-8d73-0dbf5a7e951f', 'mail', 'mails', '/ann', -1, 1, '"ann"', 'sent', NULL, 0, 36, 0, NULL, 1483591248952312, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-a437-7855-8fba-6256c7322899', '01a2d9d9-a436-7e20-a3c1-805f9103aa07', '01a2d9d9-a436-7d28-8d73-0dbf5a7e951f', 'mail', 'mails', '/zoë', -1, 1, '"zoë"', 'sent', NULL, 0, 36, 0, NULL, 1483591248952312, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-a449-71ed-94eb-3c784eaaa176', '01a2d9d9-a448-7739-8dff-8495ce5e2976', '01a2d9d9-a448-7516-9184-38015ce32235', 'work', 'work', '', 0, 0, '{"text":"last effect","fault":"hang in the last attempt"}', 'work_done', 'work_failed', 2, 2, 0, '01a2d9d9-9eff-7ab7-b515-8fa02cf41102', 4952551250216234, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2d9d9-a933-781e-9095-0a7b5ab57083', '01a2d9d9-a932-7e00-977a-8a74bb2d6ab2', '01a2d9d9-a932-7c8c-95ae-30f827ee44df', 'work', 'work', '', 0, 0, '{"text":"postponed effect","fault":"postpone"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1483594850228254, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2d9d9-a961-7762-b098-bef67a15ac90', '01a2d9d9-a961-7842-ba08-ef8a02b3b3e0', '01a2d9d9-a961-7762-b098-bef67a15ac90', 'plain', 'plain', '', 0, 0, '{"text":"given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4952551250275138, 1483591250277627, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2d9d9-a962-7217-99ff-698b27449b6c', '01a2d9d9-a962-72a7-815e-86275de8568a', '01a2d9d9-a962-7217-99ff-698b27449b6c', 'plain', 'plain', '', 0, 0, '{"text":"exhausted","fault":"fail"}', NULL, NULL, 2, 2, 0, NULL, 4952551251313612, 1483591251326684, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2d9d9-a963-71ba-8720-7f1d92cded7a', '01a2d9d9-a963-7292-86a4-0cc0dda4235c', '01a2d9d9-a963-71ba-8720-7f1d92cded7a', 'plain', 'plain', '', 0, 0, '{"text":"retried by an operator","fault":"give up"}', NULL, NULL, 1, 2, 1, NULL, 1483591253838587, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2d9d9-a963-7adb-ab55-fe5cbf59dd48', '01a2d9d9-a963-7b9c-96ba-454dd9cb665f', '01a2d9d9-a963-7adb-ab55-fe5cbf59dd48', 'plain', 'plain', '', 0, 0, '{"text":"postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483594850293318, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2d9d9-a965-793c-97fb-05114b456a82', '01a2d9d9-a965-79f2-83d8-0214c1203190', '01a2d9d9-a965-793c-97fb-05114b456a82', 'plain', 'plain', '', 0, 0, '{"text":"keyed, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4952551250302336, 1483591250303672, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2d9d9-a968-7a57-a001-dc1259eefb5a', '01a2d9d9-a968-7afd-94ce-8fee1db34e44', '01a2d9d9-a968-7a57-a001-dc1259eefb5a', 'plain', 'plain', '', 0, 0, '{"text":"keyed, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483594850305779, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2d9d9-a96a-8002-8daf-b00669748a2d', '01a2d9d9-a96a-75a9-b788-65fa4c75a36e', '01a2d9d9-a96a-74f9-a9e1-23137221f98f', 'plain', 'plain', '', 0, 0, '{"text":"list, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4952551250308535, 1483591250316949, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2d9d9-a96a-8003-8daf-b00669748a2d', '01a2d9d9-a96a-75a9-b788-65fa4c75a36e', '01a2d9d9-a96a-74f9-a9e1-23137221f98f', 'plain', 'plain', '', 0, 0, '{"text":"list, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483594850321181, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2d9d9-a96b-8001-ac95-3d0dea69f15c', '01a2d9d9-a96b-771c-80f0-0b5bcd6f84ba', '01a2d9d9-a96b-766f-b9c9-0f0a0fb971d5', 'plain', 'plain', '', 0, 0, '{"text":"keyed list, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4952551250325957, 1483591250333115, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2d9d9-a96b-8002-ac95-3d0dea69f15c', '01a2d9d9-a96b-771c-80f0-0b5bcd6f84ba', '01a2d9d9-a96b-766f-b9c9-0f0a0fb971d5', 'plain', 'plain', '', 0, 0, '{"text":"keyed list, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483594850336241, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2d9d9-ad8a-7695-ace7-aecdb18290c9', '01a2d9d9-ad8a-7889-a8ea-0e506b4548ed', '01a2d9d9-ad8a-7695-ace7-aecdb18290c9', 'limited', 'hourly', '/backoff', 0, 1, '{"text":"backoff: failed once","fault":"fail"}', NULL, NULL, 1, 36, 0, NULL, 1483591252553348, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2d9d9-ad8d-7592-8661-3039270e3bae', '01a2d9d9-ad8d-7907-88f3-b4fc49409d68', '01a2d9d9-ad8d-7592-8661-3039270e3bae', 'limited', 'hourly', '/stop', 0, 1, '{"text":"stop: postponed","fault":"postpone"}', NULL, NULL, 0, 36, 0, NULL, 1483594851357818, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2d9d9-b24b-7528-918d-3fd566fcaf6e', '01a2d9d9-b24b-76f3-be93-160e9c40ca99', '01a2d9d9-b24b-7528-918d-3fd566fcaf6e', 'limited', 'hourly', '/rate', 0, 1, '{"text":"rate: waiting"}', NULL, NULL, 0, 36, 0, NULL, 1483591252558091, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-b258-7021-93af-80850808d763', '01a2d9d9-b25a-7757-926d-602fdf23f70e', '01a2d9d9-b258-7021-93af-80850808d763', 'serial', 'one_by_one', '/', 0, 1, '{"text":"serial, running","fault":"hang"}', NULL, NULL, 1, 36, 0, '01a2d9d9-9eff-7ab7-b515-8fa02cf41102', 4952551252572472, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-b25e-7662-83e3-1fc7653a2e68', '01a2d9d9-b25e-76f5-af46-c26b5f0d8b55', '01a2d9d9-b25e-7662-83e3-1fc7653a2e68', 'serial', 'one_by_one', '/', 1, 1, '{"text":"serial, low"}', NULL, NULL, 0, 36, 0, NULL, 1483591252582992, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-b266-7a5f-b5c5-ba76a75d4199', '01a2d9d9-b267-70c8-a5fc-8dcca60aa315', '01a2d9d9-b266-7a5f-b5c5-ba76a75d4199', 'serial', 'one_by_one', '/', 0, 1, '{"text":"serial, normal"}', NULL, NULL, 0, 36, 0, NULL, 1483591252603293, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-b268-7dd2-ae9a-a00cb9295ff5', '01a2d9d9-b269-7010-9618-8688c8af513b', '01a2d9d9-b268-7dd2-ae9a-a00cb9295ff5', 'serial', 'one_by_one', '/', -1, 1, '{"text":"serial, high"}', NULL, NULL, 0, 36, 0, NULL, 1483591252588137, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-b283-7997-be6c-ac16d727e224', '01a2d9d9-b28b-70b3-93d0-b3fe96954192', '01a2d9d9-b283-7997-be6c-ac16d727e224', 'plain', 'plain', '', 0, 0, '{"text":"running its last attempt","fault":"hang in the last attempt"}', NULL, NULL, 2, 2, 0, '01a2d9d9-9eff-7ab7-b515-8fa02cf41102', 4952551253822320, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2d9d9-b743-70dd-b337-c7b5d1abe90f', '01a2d9d9-b743-722d-895f-493b2d1c4aa4', '01a2d9d9-b743-70dd-b337-c7b5d1abe90f', 'plain', 'plain', '', 0, 0, '{"text":"keyed, running","fault":"hang"}', NULL, NULL, 1, 2, 0, '01a2d9d9-9eff-7ab7-b515-8fa02cf41102', 4952551253827495, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-b746-7e16-b208-9e3611101923', '01a2d9d9-b746-7e98-bee4-a2fceeb453cf', '01a2d9d9-b746-7e16-b208-9e3611101923', 'plain', 'plain', '', 0, 0, '{"text":"waiting <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 0, 2, 0, NULL, 1483591253831235, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-b747-7305-b490-6ad887914537', '01a2d9d9-b747-73e0-8bb8-a1dbb94165ae', '01a2d9d9-b747-7305-b490-6ad887914537', 'plain', 'plain', '', 0, 0, '{"text":"traced"}', NULL, NULL, 0, 2, 0, NULL, 1483591253833104, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', 'pending'),
('01a2d9d9-b748-7837-8c14-2deae9bfca9c', '01a2d9d9-b748-78d8-bb16-3117e1077c69', '01a2d9d9-b748-7837-8c14-2deae9bfca9c', 'plain', 'plain', '', 0, 0, '{"text":"keyed, waiting"}', NULL, NULL, 0, 2, 0, NULL, 1483591253841167, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-b749-8000-9799-015b11b649c8', '01a2d9d9-b749-71e5-adfc-60ae8447ed03', '01a2d9d9-b749-7161-bcf7-12e61c6eb947', 'plain', 'plain', '', 0, 0, '{"text":"waiting twin"}', NULL, NULL, 0, 2, 0, NULL, 1483591253846771, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-b749-8001-9799-015b11b649c8', '01a2d9d9-b749-71e5-adfc-60ae8447ed03', '01a2d9d9-b749-7161-bcf7-12e61c6eb947', 'plain', 'plain', '', 0, 0, '{"text":"waiting twin"}', NULL, NULL, 0, 2, 0, NULL, 1483591253846771, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-b76f-74ec-87bd-050a9cb356f3', '01a2d9d9-b76f-760c-8c04-f25a7f4b2b7e', '01a2d9d9-b76f-74ec-87bd-050a9cb356f3', 'with_key', 'with_key', '', 0, 0, '{"text":"key given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4952551253874145, 1483591253878073, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2d9d9-b770-79a5-a3a2-f95910a209f6', '01a2d9d9-b770-7ac6-a35e-028ca710f2f6', '01a2d9d9-b770-79a5-a3a2-f95910a209f6', 'with_key', 'with_key', '', 0, 0, '{"text":"key postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483594853887756, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2d9d9-b787-7e6c-99c6-c92b23daf68a', '01a2d9d9-b788-7013-a0c5-06f717202631', '01a2d9d9-b787-7e6c-99c6-c92b23daf68a', 'with_key', 'with_key', '', 0, 0, '{"text":"key running","fault":"hang"}', NULL, NULL, 1, 2, 0, '01a2d9d9-9eff-7ab7-b515-8fa02cf41102', 4952551253896553, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-b78a-7267-b902-6c0b9ccb04b2', '01a2d9d9-b78a-72e8-8b72-45a3160be6ac', '01a2d9d9-b78a-7267-b902-6c0b9ccb04b2', 'with_key', 'with_key', '', 0, 0, '{"text":"key replaced while it runs, first","fault":"hang"}', NULL, NULL, 1, 0, 0, '01a2d9d9-9eff-7ab7-b515-8fa02cf41102', 4952551253898868, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-b78d-7329-8522-a05882b08eac', '01a2d9d9-b78d-76bb-a67f-290afd421b78', '01a2d9d9-b78d-7329-8522-a05882b08eac', 'with_key', 'with_key', '', 0, 0, '{"text":"key waiting, <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 0, 2, 0, NULL, 1483591253903366, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-b7c0-70be-adc8-a4dc45acb1bc', '01a2d9d9-b7bf-761e-b915-843a3b968492', '01a2d9d9-b7bf-7587-9d72-29d707321a38', 'work', 'work', '', 0, 0, '{"text":"effect","fault":"hang"}', 'work_done', 'work_failed', 1, 2, 0, '01a2d9d9-9eff-7ab7-b515-8fa02cf41102', 4952551253952058, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-b7c1-7443-9a71-3122224bd147', '01a2d9d9-b7c0-7a91-acc9-897ddfc5c46f', '01a2d9d9-b7c0-7a16-a6fd-657a0fab9f57', 'work', 'work', '', 0, 0, '{"text":"pending effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1483591253953320, NULL, NULL, NULL, NULL, 'pending'),
('01a2d9d9-b7c3-79e1-a9cc-4f2230ac2732', '01a2d9d9-b7c2-7835-8402-a063920f87b5', '01a2d9d9-b7c2-72aa-b07f-de78fe47b79d', 'work', 'work', '', 0, 0, '{"text":"traced effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1483591253955656, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', 'pending');
INSERT INTO lockstep_instances ("id", "actor_type", "actor_id", "head_sequence", "next_sequence", "head_id", "tail", "owner", "token", "generation", "lease_until", "paused_at", "revision", "message_id", "broadcast_revision", "broadcast_message_id", "history_id", "created_at", "last_used_at", "codec", "state_version", "state") VALUES
('01a2d9d9-9f21-74a3-a7f3-60d0197dc4b6', 'log', 'result in mailbox', 2, 3, '01a2d9d9-9f2a-7166-9dc8-201f930f8339', '01a2d9d9-9f2a-7166-9dc8-201f930f8339', NULL, NULL, 1, -251850864, 1483591247655472, 1, '01a2d9d9-9f20-76d6-8103-50010b596f2b', 0, '', '', 1483591247649181, 1483591247658131, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-9f21-74c6-83d0-30f09c5749e8', 'lockstep:schedule', 'spring', 2, 2, '', '01a2d9d9-9f20-78ad-abc5-d50a8ffb68bc', NULL, NULL, 1, -1593179053, NULL, 1, '01a2d9d9-9f20-78ad-abc5-d50a8ffb68bc', 0, '', '', 1483591247649181, 1483591247651387, 'json', 1, '{"schedules":{"4583e2cef2a5":{"id":"4583e2cef2a5","calendar":"Europe/Berlin 0 9 1 4 *","arguments":{"text":"spring"},"fingerprint":"bc5104246dfe7eee8e58f7fc48b362ebe4087aa110f180952111207d5fb59655","since":"2027-01-03T04:40:47.649181Z"}},"owners":{"4583e2cef2a5":{"programs":["github.com/lockstep-go/lockstep/app"],"program":"github.com/lockstep-go/lockstep/app","deploy_from":"2027-01-03T04:40:47.6412965Z"}}}'),
('01a2d9d9-9f22-76ca-b2e5-8c2efc965475', 'lockstep:schedule', 'summer', 2, 2, '', '01a2d9d9-9f22-752a-a84c-07d7f9d25704', NULL, NULL, 1, -2017725889, NULL, 1, '01a2d9d9-9f22-752a-a84c-07d7f9d25704', 0, '', '', 1483591247650417, 1483591247653302, 'json', 1, '{"schedules":{"97f24b38ce2c":{"id":"97f24b38ce2c","calendar":"UTC 30 3 14 7 *","arguments":{"text":"summer"},"fingerprint":"ec5a9b87a4fe5e91ca19f2b434f18689d2e91c552ae31920b2a61035989df436","since":"2027-01-03T04:40:47.651387Z"}},"owners":{"97f24b38ce2c":{"programs":["github.com/lockstep-go/lockstep/app"],"program":"github.com/lockstep-go/lockstep/app","deploy_from":"2027-01-03T04:40:47.6412965Z"}}}'),
('01a2d9d9-9f23-769f-8543-5ae9e33fa632', 'log', 'failure in mailbox', 2, 3, '01a2d9d9-9f2a-7258-a304-bae3646cdb61', '01a2d9d9-9f2a-7258-a304-bae3646cdb61', NULL, NULL, 1, -1394848803, 1483591247656911, 1, '01a2d9d9-9f23-7489-a08f-262d60249416', 0, '', '', 1483591247651387, 1483591247659012, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-9f2a-7487-b537-ffbc135bee6b', 'log', 'failed effect', 3, 3, '', '01a2d9d9-a3fc-783b-882e-f7d40861691c', NULL, NULL, 2, -715973259, NULL, 2, '01a2d9d9-a3fc-783b-882e-f7d40861691c', 0, '', '', 1483591247658131, 1483591248893549, 'json', 1, '{"lines":["failed effect failed: 01a2d9d9-9f2a-7f0d-acd2-0c3858f3dc32, 2 attempts, failed, \"\""],"last":""}'),
('01a2d9d9-a400-76be-bd83-0d87aa3f6caa', 'log', 'dead', 4, 4, '', '01a2d9d9-a406-7dbe-9d0a-f9849eb2c6e4', NULL, NULL, 5, -77073393, NULL, 3, '01a2d9d9-a406-7dbe-9d0a-f9849eb2c6e4', 0, '', '', 1483591248896407, 1483591248903474, 'json', 1, '{"lines":["alive"],"last":"01a2d9d9-a406-7dbe-9d0a-f9849eb2c6e4"}'),
('01a2d9d9-a408-7031-b270-53c70299c675', 'log', 'retried', 5, 5, '', '01a2d9d9-a40b-7951-a406-d43959f1adf3', NULL, NULL, 3, -1395162979, NULL, 4, '01a2d9d9-a40b-7951-a406-d43959f1adf3', 0, '', '', 1483591248903977, 1483591248909430, 'json', 1, '{"lines":["before","after"],"last":"01a2d9d9-a40b-7951-a406-d43959f1adf3"}'),
('01a2d9d9-a40e-70fb-9d71-6b0948c09a13', 'log', 'conflict', 2, 2, '', '01a2d9d9-a40d-7ed7-aa66-d838185c413a', NULL, NULL, 1, -1751295849, NULL, 1, '01a2d9d9-a40d-7ed7-aa66-d838185c413a', 0, '', '', 1483591248910038, 1483591248910543, 'json', 1, '{"lines":["first"],"last":"01a2d9d9-a40d-7ed7-aa66-d838185c413a"}'),
('01a2d9d9-a40f-7087-9f08-cbb34b2f9c9f', 'log', 'conflict sender', 2, 2, '', '01a2d9d9-a40e-7edc-b9a4-7c8047d6b04a', NULL, NULL, 1, -1780166077, NULL, 1, '01a2d9d9-a40e-7edc-b9a4-7c8047d6b04a', 0, '', '', 1483591248911003, 1483591248911627, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-a41b-778c-a662-21fbe0b30294', 'profile', 'zoë', 3, 3, '', '01a2d9d9-a41d-7633-a10f-53aa73d64d85', NULL, NULL, 2, -887452101, NULL, 2, '01a2d9d9-a41d-7633-a10f-53aa73d64d85', 2, '01a2d9d9-a41d-7633-a10f-53aa73d64d85', '', 1483591248923417, 1483591248926041, 'json', 2, '{"name":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}'),
('01a2d9d9-a41e-7d9f-a6b6-29c806f6cbe5', 'log', 'a', 2, 2, '', '01a2d9d9-a41e-7abd-8389-f09b542ed18c', NULL, NULL, 1, -2053430989, NULL, 1, '01a2d9d9-a41e-7abd-8389-f09b542ed18c', 0, '', '', 1483591248926802, 1483591248927512, 'json', 1, '{"lines":["a<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-a41e-7abd-8389-f09b542ed18c"}'),
('01a2d9d9-a420-7082-b901-a39d6d9d156f', 'log', 'A', 2, 2, '', '01a2d9d9-a41f-7e67-9ba5-ac369a5aacf4', NULL, NULL, 1, -821433545, NULL, 1, '01a2d9d9-a41f-7e67-9ba5-ac369a5aacf4', 0, '', '', 1483591248928008, 1483591248928515, 'json', 1, '{"lines":["A<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-a41f-7e67-9ba5-ac369a5aacf4"}'),
('01a2d9d9-a421-7103-a784-eda7e4a4d05b', 'log', 'a ', 2, 2, '', '01a2d9d9-a420-7ee6-b925-a7b6838e65f3', NULL, NULL, 1, -220987722, NULL, 1, '01a2d9d9-a420-7ee6-b925-a7b6838e65f3', 0, '', '', 1483591248929043, 1483591248929560, 'json', 1, '{"lines":["a <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-a420-7ee6-b925-a7b6838e65f3"}'),
('01a2d9d9-a422-72b4-8512-7db11096ba8a', 'log', 'á', 2, 2, '', '01a2d9d9-a422-716e-bcc3-64e8f7154cc0', NULL, NULL, 1, -1610304942, NULL, 1, '01a2d9d9-a422-716e-bcc3-64e8f7154cc0', 0, '', '', 1483591248930154, 1483591248930778, 'json', 1, '{"lines":["á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-a422-716e-bcc3-64e8f7154cc0"}'),
('01a2d9d9-a423-7474-8d80-a6609653d406', 'log', 'á', 2, 2, '', '01a2d9d9-a423-7309-b92c-81636ed1dc7b', NULL, NULL, 1, -82383979, NULL, 1, '01a2d9d9-a423-7309-b92c-81636ed1dc7b', 0, '', '', 1483591248931264, 1483591248931803, 'json', 1, '{"lines":["á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-a423-7309-b92c-81636ed1dc7b"}'),
('01a2d9d9-a424-745d-a4ed-e044f87b2af9', 'log', '🙂', 2, 2, '', '01a2d9d9-a424-7325-b44c-b5f390f97c9c', NULL, NULL, 1, -845229687, NULL, 1, '01a2d9d9-a424-7325-b44c-b5f390f97c9c', 0, '', '', 1483591248932260, 1483591248932731, 'json', 1, '{"lines":["🙂<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-a424-7325-b44c-b5f390f97c9c"}'),
('01a2d9d9-a425-7341-8f3a-7ac5c46e0a0f', 'log', '🙃', 2, 2, '', '01a2d9d9-a425-7225-8b99-18a069f19dc2', NULL, NULL, 1, -1503807930, NULL, 1, '01a2d9d9-a425-7225-8b99-18a069f19dc2', 0, '', '', 1483591248933191, 1483591248933728, 'json', 1, '{"lines":["🙃<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-a425-7225-8b99-18a069f19dc2"}'),
('01a2d9d9-a426-73e7-9654-3c5e132f02d7', 'log', '''"\%_/;--', 2, 2, '', '01a2d9d9-a426-729c-98f4-01500eed6182', NULL, NULL, 1, -1510117449, NULL, 1, '01a2d9d9-a426-729c-98f4-01500eed6182', 0, '', '', 1483591248934233, 1483591248934770, 'json', 1, '{"lines":["''\"\\%_/;--<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-a426-729c-98f4-01500eed6182"}'),
('01a2d9d9-a427-740d-a7b5-0164de81f733', 'log', 'NULL', 2, 2, '', '01a2d9d9-a427-72d2-8681-613f31feff0a', NULL, NULL, 1, -2052479463, NULL, 1, '01a2d9d9-a427-72d2-8681-613f31feff0a', 0, '', '', 1483591248935244, 1483591248935773, 'json', 1, '{"lines":["NULL<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-a427-72d2-8681-613f31feff0a"}'),
('01a2d9d9-a428-751f-a99a-20cf1d4c42de', 'log', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', 2, 2, '', '01a2d9d9-a428-73d6-b301-f76b82ee4b77', NULL, NULL, 1, -542695920, NULL, 1, '01a2d9d9-a428-73d6-b301-f76b82ee4b77', 0, '', '', 1483591248936312, 1483591248936820, 'json', 1, '{"lines":["üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2d9d9-a428-73d6-b301-f76b82ee4b77"}'),
('01a2d9d9-a429-778f-a373-d4ce2e971d43', 'log', 'results', 5, 5, '', '01a2d9d9-a42d-7589-9d3a-7a1c12968582', NULL, NULL, 4, -1341461374, NULL, 3, '01a2d9d9-a42c-7421-a9f9-3d6f146f8f7b', 0, '', '', 1483591248937471, 1483591248942004, 'json', 1, '{"lines":["a","A","a "],"last":"01a2d9d9-a42c-7421-a9f9-3d6f146f8f7b"}'),
('01a2d9d9-a434-7317-970e-e9860a3a39fb', 'log', 'reborn', 2, 2, '', '01a2d9d9-a434-71a2-b64b-467fbedc2e07', NULL, NULL, 1, -2005894323, NULL, 1, '01a2d9d9-a434-71a2-b64b-467fbedc2e07', 0, '', '', 1483591248948165, 1483591248948693, 'json', 1, '{"lines":["second life"],"last":"01a2d9d9-a434-71a2-b64b-467fbedc2e07"}'),
('01a2d9d9-a435-72cb-94c0-93f57844808b', 'order', 'order', 3, 3, '', '01a2d9d9-a437-7342-a28e-3dbfb63b0a59', NULL, NULL, 2, -1266523223, NULL, 2, '01a2d9d9-a437-7342-a28e-3dbfb63b0a59', 0, '', '01a2d9d9-a437-7342-a28e-3dbfb63b0a59', 1483591248949161, 1483591248952312, 'json', 1, '{"lines":["waiting"],"last":""}'),
('01a2d9d9-a436-7e20-a3c1-805f9103aa07', 'mailer', 'mailer', 4, 4, '', '01a2d9d9-a43a-794d-9dc4-1e080f80b03b', NULL, NULL, 2, -634546039, NULL, 3, '01a2d9d9-a43a-794d-9dc4-1e080f80b03b', 0, '', '', 1483591248950897, 1483591248956491, 'json', 1, '{"lines":["zoë","ann"],"last":""}'),
('01a2d9d9-a438-7ed5-b5bc-9c0d6ece679c', 'mailer', 'calendar', 2, 2, '', '01a2d9d9-a438-7d5e-aa12-a11b4993fbff', NULL, NULL, 1, -58578612, NULL, 1, '01a2d9d9-a438-7d5e-aa12-a11b4993fbff', 0, '', '', 1483591248952916, 1483591248954527, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-a448-7739-8dff-8495ce5e2976', 'log', 'last effect', 2, 2, '', '01a2d9d9-a448-7516-9184-38015ce32235', NULL, NULL, 1, -853820623, NULL, 1, '01a2d9d9-a448-7516-9184-38015ce32235', 0, '', '', 1483591248968390, 1483591248969179, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-a44a-70ed-91ef-c510cdbfb370', 'log', 'last turn', 1, 3, '01a2d9d9-a449-7ec6-90db-a7e8f2a09fec', '01a2d9d9-a44a-7b56-961e-6b2aa75941ac', '01a2d9d9-9eff-7ab7-b515-8fa02cf41102', '01a2d9d9-a44b-77e9-9d12-60b42292ff4d-0', 2, 4952551248971835, NULL, 0, '', 0, '', '', 1483591248970035, 1483591248971835, 'json', 0, NULL),
('01a2d9d9-a929-7801-a452-6545efae4e42', 'log', 'delayed', 2, 4, '01a2d9d9-a92a-7d63-bf63-99004bdfd48e', '01a2d9d9-a92b-7712-96be-4e371e0f8305', NULL, NULL, 1, -245624863, NULL, 1, '01a2d9d9-a929-7620-b8e9-d1d421b3e7b7', 0, '', '', 1483591250217486, 1483591250219516, 'json', 1, '{"lines":["before"],"last":"01a2d9d9-a929-7620-b8e9-d1d421b3e7b7"}'),
('01a2d9d9-a92c-73a9-b405-3484036bd4de', 'log', 'future', 1, 3, '01a2d9d9-a92c-722c-9091-a25f68a5f835', '01a2d9d9-a92c-7b16-951b-e60158302b90', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591250220159, 1483591250220742, 'json', 0, NULL),
('01a2d9d9-a92d-7319-9e43-1f7493725f55', 'log', 'backoff', 1, 3, '01a2d9d9-a92d-7297-ba16-8e31bb306be1', '01a2d9d9-a92d-7994-acb8-f67ee0a5d671', NULL, NULL, 1, -1634851833, NULL, 0, '', 0, '', '', 1483591250221185, 1483591250221703, 'json', 0, NULL),
('01a2d9d9-a92f-7d34-b7ff-a7b6f94762a9', 'log', 'paused and idle', 2, 2, '', '01a2d9d9-a92f-7b5b-8327-30f1f0ad4e39', NULL, NULL, 1, -185290850, 1483591250225694, 1, '01a2d9d9-a92f-7b5b-8327-30f1f0ad4e39', 0, '', '', 1483591250223838, 1483591250225694, 'json', 1, '{"lines":["before"],"last":"01a2d9d9-a92f-7b5b-8327-30f1f0ad4e39"}'),
('01a2d9d9-a932-7e00-977a-8a74bb2d6ab2', 'log', 'postponed effect', 2, 2, '', '01a2d9d9-a932-7c8c-95ae-30f827ee44df', NULL, NULL, 1, -1293572658, NULL, 1, '01a2d9d9-a932-7c8c-95ae-30f827ee44df', 0, '', '', 1483591250226887, 1483591250227547, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-a93e-7cda-9860-54fa119b7c4b', 'log', 'repeating', 2, 2, '', '01a2d9d9-a93e-7aef-9f7c-9ec92c782ae4', NULL, NULL, 1, -1792605824, NULL, 1, '01a2d9d9-a93e-7aef-9f7c-9ec92c782ae4', 0, '', '', 1483591250238791, 1483591250240329, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-a941-7156-ac2c-7f0be12cd105', 'log', 'schedule', 4, 4, '', '01a2d9d9-a943-76ff-8399-08b85efabd8f', NULL, NULL, 3, -590267679, NULL, 1, '01a2d9d9-a940-7f11-b40f-785e31cae412', 0, '', '', 1483591250241054, 1483591250244140, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-a944-7a0c-bdb1-c15069b9aef6', 'log', 'reminded', 2, 2, '', '01a2d9d9-a944-7948-a701-6cd55e2f7251', NULL, NULL, 1, -431462915, NULL, 1, '01a2d9d9-a944-7948-a701-6cd55e2f7251', 0, '', '', 1483591250244632, 1483591250245408, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-a946-7281-8ace-6cc4ec603477', 'log', 'full', 2, 6, '01a2d9d9-a949-759e-bea3-65a766fea7d5', '01a2d9d9-a94c-756b-9244-3afc770a2d9c', NULL, NULL, 1, -1553533811, 1483591250248126, 1, '01a2d9d9-a946-7156-a571-b02f18d8743a', 0, '', '', 1483591250246137, 1483591250252421, 'json', 1, '{"lines":["before"],"last":"01a2d9d9-a946-7156-a571-b02f18d8743a"}'),
('01a2d9d9-a94e-7386-b7a8-6053d97c624b', 'log', 'sender', 4, 4, '', '01a2d9d9-a955-73f7-bac9-6f4419c32088', NULL, NULL, 3, -1257567118, NULL, 1, '01a2d9d9-a94e-7150-9e77-5d77a3b52acd', 0, '', '', 1483591250254106, 1483591250262118, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-a95a-76ed-a0b7-090e2178fab0', 'log', 'other sender', 5, 5, '', '01a2d9d9-a95f-7ef7-a994-ed4b85ee4550', NULL, NULL, 4, -439358222, NULL, 1, '01a2d9d9-a956-7ee8-87d8-11ec4bb50a18', 0, '', '', 1483591250266432, 1483591250272565, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-a961-71bc-9699-20d55b3f24f9', 'job:plain', '01a2d9d9-a961-7110-a6e1-1e8a57dfbb73', 2, 2, '', '01a2d9d9-a961-7110-a6e1-1e8a57dfbb73', NULL, NULL, 1, -387116893, NULL, 1, '01a2d9d9-a961-7110-a6e1-1e8a57dfbb73', 0, '', '', 1483591250273084, 1483591250273518, 'json', 1, '{"effects":["01a2d9d9-a961-7110-a6e1-1e8a57dfbb73"]}'),
('01a2d9d9-a961-7842-ba08-ef8a02b3b3e0', 'job:plain', '01a2d9d9-a961-7762-b098-bef67a15ac90', 2, 2, '', '01a2d9d9-a961-7762-b098-bef67a15ac90', NULL, NULL, 1, -783296146, NULL, 1, '01a2d9d9-a961-7762-b098-bef67a15ac90', 0, '', '', 1483591250273518, 1483591250275138, 'json', 1, '{"effects":["01a2d9d9-a961-7762-b098-bef67a15ac90"]}'),
('01a2d9d9-a962-72a1-8021-e785d310757f', 'job_log', 'all', 32, 32, '', '01a2d9d9-b78b-7bdc-afbb-020911c4b551', NULL, NULL, 24, -773125049, NULL, 31, '01a2d9d9-b78b-7bdc-afbb-020911c4b551', 0, '', '', 1483591250274149, 1483591253900222, 'json', 1, '{"list":[{"id":"01a2d9d9-a961-7110-a6e1-1e8a57dfbb73","text":"finished","process":"old process"},{"id":"01a2d9d9-a961-7762-b098-bef67a15ac90","text":"given up","process":"old process"},{"id":"01a2d9d9-a962-7217-99ff-698b27449b6c","text":"exhausted","process":"old process"},{"id":"01a2d9d9-a963-71ba-8720-7f1d92cded7a","text":"retried by an operator","process":"old process"},{"id":"01a2d9d9-a963-7adb-ab55-fe5cbf59dd48","text":"postponed","process":"old process"},{"id":"01a2d9d9-a964-75bb-8b25-b93051204939","text":"keyed, finished 🙂","process":"old process"},{"id":"01a2d9d9-a964-7f12-8916-378cd15e6497","text":"keyed, rejected","process":"old process"},{"id":"01a2d9d9-a965-793c-97fb-05114b456a82","text":"keyed, given up","process":"old process"},{"id":"01a2d9d9-a968-7a57-a001-dc1259eefb5a","text":"keyed, postponed","process":"old process"},{"id":"01a2d9d9-a96a-8001-8daf-b00669748a2d","text":"list, rejected","process":"old process"},{"id":"01a2d9d9-a96a-8000-8daf-b00669748a2d","text":"list, finished","process":"old process"},{"id":"01a2d9d9-a96a-8002-8daf-b00669748a2d","text":"list, given up","process":"old process"},{"id":"01a2d9d9-a96a-8003-8daf-b00669748a2d","text":"list, postponed","process":"old process"},{"id":"01a2d9d9-a96a-8000-a450-d5e361bb7fa7","text":"keyed finished list 1","process":"old process"},{"id":"01a2d9d9-a96a-8001-a450-d5e361bb7fa7","text":"keyed finished list 2","process":"old process"},{"id":"01a2d9d9-a96b-8000-ac95-3d0dea69f15c","text":"keyed list, finished","process":"old process"},{"id":"01a2d9d9-a96b-8001-ac95-3d0dea69f15c","text":"keyed list, given up","process":"old process"},{"id":"01a2d9d9-a96b-8002-ac95-3d0dea69f15c","text":"keyed list, postponed","process":"old process"},{"id":"01a2d9d9-a962-7217-99ff-698b27449b6c","text":"exhausted","process":"old process (attempt 2)"},{"id":"01a2d9d9-ad88-741f-9f67-cf4152151489","text":"rate: used it","process":"old process"},{"id":"01a2d9d9-ad8a-7695-ace7-aecdb18290c9","text":"backoff: failed once","process":"old process"},{"id":"01a2d9d9-ad8d-7592-8661-3039270e3bae","text":"stop: postponed","process":"old process"},{"id":"01a2d9d9-b258-7021-93af-80850808d763","text":"serial, running","process":"old process"},{"id":"01a2d9d9-b283-7997-be6c-ac16d727e224","text":"running its last attempt","process":"old process"},{"id":"01a2d9d9-b283-7997-be6c-ac16d727e224","text":"running its last attempt","process":"old process (attempt 2)"},{"id":"01a2d9d9-b743-70dd-b337-c7b5d1abe90f","text":"keyed, running","process":"old process"},{"id":"01a2d9d9-b76e-7d5c-9fd0-840e5456dbba","text":"key finished 🙂","process":"old process"},{"id":"01a2d9d9-b76f-74ec-87bd-050a9cb356f3","text":"key given up","process":"old process"},{"id":"01a2d9d9-b770-79a5-a3a2-f95910a209f6","text":"key postponed","process":"old process"},{"id":"01a2d9d9-b787-7e6c-99c6-c92b23daf68a","text":"key running","process":"old process"},{"id":"01a2d9d9-b78a-7267-b902-6c0b9ccb04b2","text":"key replaced while it runs, first","process":"old process"}]}'),
('01a2d9d9-a962-72a7-815e-86275de8568a', 'job:plain', '01a2d9d9-a962-7217-99ff-698b27449b6c', 2, 2, '', '01a2d9d9-a962-7217-99ff-698b27449b6c', NULL, NULL, 1, -1362660841, NULL, 1, '01a2d9d9-a962-7217-99ff-698b27449b6c', 0, '', '', 1483591250274149, 1483591250280698, 'json', 1, '{"effects":["01a2d9d9-a962-7217-99ff-698b27449b6c"]}'),
('01a2d9d9-a963-7292-86a4-0cc0dda4235c', 'job:plain', '01a2d9d9-a963-71ba-8720-7f1d92cded7a', 2, 2, '', '01a2d9d9-a963-71ba-8720-7f1d92cded7a', NULL, NULL, 1, -1984767500, NULL, 1, '01a2d9d9-a963-71ba-8720-7f1d92cded7a', 0, '', '', 1483591250275138, 1483591250283997, 'json', 1, '{"effects":["01a2d9d9-a963-71ba-8720-7f1d92cded7a"]}'),
('01a2d9d9-a963-7b9c-96ba-454dd9cb665f', 'job:plain', '01a2d9d9-a963-7adb-ab55-fe5cbf59dd48', 2, 2, '', '01a2d9d9-a963-7adb-ab55-fe5cbf59dd48', NULL, NULL, 1, -798486262, NULL, 1, '01a2d9d9-a963-7adb-ab55-fe5cbf59dd48', 0, '', '', 1483591250275725, 1483591250287808, 'json', 1, '{"effects":["01a2d9d9-a963-7adb-ab55-fe5cbf59dd48"]}'),
('01a2d9d9-a964-76d1-882a-7ddf7eb1e14a', 'job:plain', 'key-a23aa400a4ac2c5d63202434f3f8684e', 2, 2, '', '01a2d9d9-a964-75bb-8b25-b93051204939', NULL, NULL, 1, -209672913, NULL, 1, '01a2d9d9-a964-75bb-8b25-b93051204939', 0, '', '', 1483591250276395, 1483591250294109, 'json', 1, '{"effects":["01a2d9d9-a964-75bb-8b25-b93051204939"]}'),
('01a2d9d9-a965-70ee-a4ae-2eeb402f90de', 'job:plain', 'key-09bd997bc5a56bdf5596c5b1e87b138a', 2, 2, '', '01a2d9d9-a964-7f12-8916-378cd15e6497', NULL, NULL, 1, -1972940291, NULL, 1, '01a2d9d9-a964-7f12-8916-378cd15e6497', 0, '', '', 1483591250277005, 1483591250296548, 'json', 1, '{"effects":["01a2d9d9-a964-7f12-8916-378cd15e6497"]}'),
('01a2d9d9-a965-79f2-83d8-0214c1203190', 'job:plain', 'key-985a826dfe60fc652e91c92361289c74', 2, 2, '', '01a2d9d9-a965-793c-97fb-05114b456a82', NULL, NULL, 1, -1944982229, NULL, 1, '01a2d9d9-a965-793c-97fb-05114b456a82', 0, '', '', 1483591250277627, 1483591250302336, 'json', 1, '{"effects":["01a2d9d9-a965-793c-97fb-05114b456a82"]}'),
('01a2d9d9-a968-7afd-94ce-8fee1db34e44', 'job:plain', 'key-25abb75ef6a36315e25f111f6d0613ff', 2, 2, '', '01a2d9d9-a968-7a57-a001-dc1259eefb5a', NULL, NULL, 1, -1935236615, NULL, 1, '01a2d9d9-a968-7a57-a001-dc1259eefb5a', 0, '', '', 1483591250280698, 1483591250304175, 'json', 1, '{"effects":["01a2d9d9-a968-7a57-a001-dc1259eefb5a"]}'),
('01a2d9d9-a96a-75a9-b788-65fa4c75a36e', 'job:plain', 'many-9704dc8c-b744-4d40-8f89-7c27c6c43114', 2, 2, '', '01a2d9d9-a96a-74f9-a9e1-23137221f98f', NULL, NULL, 1, -1151479161, NULL, 1, '01a2d9d9-a96a-74f9-a9e1-23137221f98f', 0, '', '', 1483591250282340, 1483591250306364, 'json', 1, '{"effects":null,"lists":{"01a2d9d9-a96a-74f9-a9e1-23137221f98f":4}}'),
('01a2d9d9-a96b-703f-aaef-e55e94c63358', 'job:plain', 'key-3e8fbdbbf3cb52b726bfcf9389c30ee5', 2, 2, '', '01a2d9d9-a96a-7ea4-98c2-fdb14c793fae', NULL, NULL, 1, -913876678, NULL, 1, '01a2d9d9-a96a-7ea4-98c2-fdb14c793fae', 0, '', '', 1483591250282991, 1483591250314262, 'json', 1, '{"effects":null,"lists":{"01a2d9d9-a96a-7ea4-98c2-fdb14c793fae":2}}'),
('01a2d9d9-a96b-771c-80f0-0b5bcd6f84ba', 'job:plain', 'key-09240726a36990b6ca1388f98796344c', 2, 2, '', '01a2d9d9-a96b-766f-b9c9-0f0a0fb971d5', NULL, NULL, 1, -1637986479, NULL, 1, '01a2d9d9-a96b-766f-b9c9-0f0a0fb971d5', 0, '', '', 1483591250283448, 1483591250322363, 'json', 1, '{"effects":null,"lists":{"01a2d9d9-a96b-766f-b9c9-0f0a0fb971d5":3}}'),
('01a2d9d9-ad88-7563-b1a2-50c53d28bca5', 'job:limited', '01a2d9d9-ad88-741f-9f67-cf4152151489', 2, 2, '', '01a2d9d9-ad88-741f-9f67-cf4152151489', NULL, NULL, 1, -1886185476, NULL, 1, '01a2d9d9-ad88-741f-9f67-cf4152151489', 0, '', '', 1483591251336320, 1483591251338501, 'json', 1, '{"effects":["01a2d9d9-ad88-741f-9f67-cf4152151489"]}'),
('01a2d9d9-ad8a-7889-a8ea-0e506b4548ed', 'job:limited', '01a2d9d9-ad8a-7695-ace7-aecdb18290c9', 2, 2, '', '01a2d9d9-ad8a-7695-ace7-aecdb18290c9', NULL, NULL, 1, -1801661797, NULL, 1, '01a2d9d9-ad8a-7695-ace7-aecdb18290c9', 0, '', '', 1483591251338501, 1483591251342157, 'json', 1, '{"effects":["01a2d9d9-ad8a-7695-ace7-aecdb18290c9"]}'),
('01a2d9d9-ad8d-7907-88f3-b4fc49409d68', 'job:limited', '01a2d9d9-ad8d-7592-8661-3039270e3bae', 2, 2, '', '01a2d9d9-ad8d-7592-8661-3039270e3bae', NULL, NULL, 1, -722651237, NULL, 1, '01a2d9d9-ad8d-7592-8661-3039270e3bae', 0, '', '', 1483591251341571, 1483591251354257, 'json', 1, '{"effects":["01a2d9d9-ad8d-7592-8661-3039270e3bae"]}'),
('01a2d9d9-b24b-76f3-be93-160e9c40ca99', 'job:limited', '01a2d9d9-b24b-7528-918d-3fd566fcaf6e', 2, 2, '', '01a2d9d9-b24b-7528-918d-3fd566fcaf6e', NULL, NULL, 1, -1062382954, NULL, 1, '01a2d9d9-b24b-7528-918d-3fd566fcaf6e', 0, '', '', 1483591252555414, 1483591252558091, 'json', 1, '{"effects":["01a2d9d9-b24b-7528-918d-3fd566fcaf6e"]}'),
('01a2d9d9-b25a-7757-926d-602fdf23f70e', 'job:serial', '01a2d9d9-b258-7021-93af-80850808d763', 2, 2, '', '01a2d9d9-b258-7021-93af-80850808d763', NULL, NULL, 1, -473815106, NULL, 1, '01a2d9d9-b258-7021-93af-80850808d763', 0, '', '', 1483591252570442, 1483591252571285, 'json', 1, '{"effects":["01a2d9d9-b258-7021-93af-80850808d763"]}'),
('01a2d9d9-b25e-76f5-af46-c26b5f0d8b55', 'job:serial', '01a2d9d9-b25e-7662-83e3-1fc7653a2e68', 2, 2, '', '01a2d9d9-b25e-7662-83e3-1fc7653a2e68', NULL, NULL, 1, -336204062, NULL, 1, '01a2d9d9-b25e-7662-83e3-1fc7653a2e68', 0, '', '', 1483591252574433, 1483591252582992, 'json', 1, '{"effects":["01a2d9d9-b25e-7662-83e3-1fc7653a2e68"]}'),
('01a2d9d9-b267-70c8-a5fc-8dcca60aa315', 'job:serial', '01a2d9d9-b266-7a5f-b5c5-ba76a75d4199', 2, 2, '', '01a2d9d9-b266-7a5f-b5c5-ba76a75d4199', NULL, NULL, 1, -783034444, NULL, 1, '01a2d9d9-b266-7a5f-b5c5-ba76a75d4199', 0, '', '', 1483591252582992, 1483591252603293, 'json', 1, '{"effects":["01a2d9d9-b266-7a5f-b5c5-ba76a75d4199"]}'),
('01a2d9d9-b269-7010-9618-8688c8af513b', 'job:serial', '01a2d9d9-b268-7dd2-ae9a-a00cb9295ff5', 2, 2, '', '01a2d9d9-b268-7dd2-ae9a-a00cb9295ff5', NULL, NULL, 1, -2111235352, NULL, 1, '01a2d9d9-b268-7dd2-ae9a-a00cb9295ff5', 0, '', '', 1483591252584981, 1483591252588137, 'json', 1, '{"effects":["01a2d9d9-b268-7dd2-ae9a-a00cb9295ff5"]}'),
('01a2d9d9-b28b-70b3-93d0-b3fe96954192', 'job:plain', '01a2d9d9-b283-7997-be6c-ac16d727e224', 2, 2, '', '01a2d9d9-b283-7997-be6c-ac16d727e224', NULL, NULL, 1, -1488822916, NULL, 1, '01a2d9d9-b283-7997-be6c-ac16d727e224', 0, '', '', 1483591252615405, 1483591252620371, 'json', 1, '{"effects":["01a2d9d9-b283-7997-be6c-ac16d727e224"]}'),
('01a2d9d9-b743-722d-895f-493b2d1c4aa4', 'job:plain', 'key-a935c29b46906453fd0dfc221c22e35e', 2, 2, '', '01a2d9d9-b743-70dd-b337-c7b5d1abe90f', NULL, NULL, 1, -300754689, NULL, 1, '01a2d9d9-b743-70dd-b337-c7b5d1abe90f', 0, '', '', 1483591253827111, 1483591253827495, 'json', 1, '{"effects":["01a2d9d9-b743-70dd-b337-c7b5d1abe90f"]}'),
('01a2d9d9-b746-7e98-bee4-a2fceeb453cf', 'job:plain', '01a2d9d9-b746-7e16-b208-9e3611101923', 2, 2, '', '01a2d9d9-b746-7e16-b208-9e3611101923', NULL, NULL, 1, -871771700, NULL, 1, '01a2d9d9-b746-7e16-b208-9e3611101923', 0, '', '', 1483591253830935, 1483591253831235, 'json', 1, '{"effects":["01a2d9d9-b746-7e16-b208-9e3611101923"]}'),
('01a2d9d9-b747-73e0-8bb8-a1dbb94165ae', 'job:plain', '01a2d9d9-b747-7305-b490-6ad887914537', 2, 2, '', '01a2d9d9-b747-7305-b490-6ad887914537', NULL, NULL, 1, -15041047, NULL, 1, '01a2d9d9-b747-7305-b490-6ad887914537', 0, '', '', 1483591253831235, 1483591253833104, 'json', 1, '{"effects":["01a2d9d9-b747-7305-b490-6ad887914537"]}'),
('01a2d9d9-b748-78d8-bb16-3117e1077c69', 'job:plain', 'key-9c48f1dac8b0083ddca8d6db3cbc04f1', 2, 2, '', '01a2d9d9-b748-7837-8c14-2deae9bfca9c', NULL, NULL, 1, -25323186, NULL, 1, '01a2d9d9-b748-7837-8c14-2deae9bfca9c', 0, '', '', 1483591253832561, 1483591253841167, 'json', 1, '{"effects":["01a2d9d9-b748-7837-8c14-2deae9bfca9c"]}'),
('01a2d9d9-b749-71e5-adfc-60ae8447ed03', 'job:plain', 'many-a9bc9b4b-6057-4149-b4f1-566b3de97848', 2, 2, '', '01a2d9d9-b749-7161-bcf7-12e61c6eb947', NULL, NULL, 1, -1932918756, NULL, 1, '01a2d9d9-b749-7161-bcf7-12e61c6eb947', 0, '', '', 1483591253833104, 1483591253846771, 'json', 1, '{"effects":null,"lists":{"01a2d9d9-b749-7161-bcf7-12e61c6eb947":2}}'),
('01a2d9d9-b75f-7000-82b3-ded52023472b', 'job:plain', '01a2d9d9-b75e-7e2f-8358-cc3aac53f2b0', 1, 2, '01a2d9d9-b75e-7e2f-8358-cc3aac53f2b0', '01a2d9d9-b75e-7e2f-8358-cc3aac53f2b0', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591253854979, 1483591253854979, 'json', 0, NULL),
('01a2d9d9-b75f-7570-8ec8-10c2f0c32918', 'job:limited', '01a2d9d9-b75f-74f8-ac76-09b5c09774a2', 1, 2, '01a2d9d9-b75f-74f8-ac76-09b5c09774a2', '01a2d9d9-b75f-74f8-ac76-09b5c09774a2', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591253855340, 1483591253855340, 'json', 0, NULL),
('01a2d9d9-b75f-7dc7-b591-013e220e8502', 'job:plain', 'key-388e854ed84a1ee670078649d133ec36', 1, 2, '01a2d9d9-b75f-7d29-8904-052b627210c5', '01a2d9d9-b75f-7d29-8904-052b627210c5', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591253855887, 1483591253855887, 'json', 0, NULL),
('01a2d9d9-b760-7388-a3f1-a1bc52522827', 'job:plain', 'key-3dfb6137245aad40dc7c77a234ba7ab5', 1, 2, '01a2d9d9-b760-72fc-b689-9aab25ee2d37', '01a2d9d9-b760-72fc-b689-9aab25ee2d37', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591253856216, 1483591253856216, 'json', 0, NULL),
('01a2d9d9-b762-7997-ba18-b25afda9236b', 'job:plain', '01a2d9d9-b762-7931-ba0b-05b05753f0a9', 1, 2, '01a2d9d9-b762-7931-ba0b-05b05753f0a9', '01a2d9d9-b762-7931-ba0b-05b05753f0a9', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591253858614, 1483591253858614, 'json', 0, NULL),
('01a2d9d9-b762-7e59-a622-360224e7c6de', 'job:plain', 'key-4c90a3c118df30ccb0a5109d76ed65d9', 1, 2, '01a2d9d9-b762-7de0-83fc-cb31ac76c036', '01a2d9d9-b762-7de0-83fc-cb31ac76c036', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591253858928, 1483591253858928, 'json', 0, NULL),
('01a2d9d9-b763-7373-9cff-983a42b6656c', 'job:plain', 'many-fb60acef-b0cb-4b63-8075-4a11a35eab54', 1, 2, '01a2d9d9-b763-731b-b596-1f09a284e09f', '01a2d9d9-b763-731b-b596-1f09a284e09f', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591253859212, 1483591253859212, 'json', 0, NULL),
('01a2d9d9-b763-7c43-8db0-61f3addbabdb', 'log', 'emitter', 5, 5, '', '01a2d9d9-b79d-7420-bb68-b9053ea04bcc', NULL, NULL, 4, -480920777, NULL, 1, '01a2d9d9-b763-7b9c-b7a7-66ab915781b7', 0, '', '', 1483591253859784, 1483591253934357, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-b76e-7ea0-88dd-556195e511cb', 'job:with_key', 'for-key finished 🙂', 2, 2, '', '01a2d9d9-b76e-7d5c-9fd0-840e5456dbba', NULL, NULL, 1, -684460892, NULL, 1, '01a2d9d9-b76e-7d5c-9fd0-840e5456dbba', 0, '', '', 1483591253870941, 1483591253871375, 'json', 1, '{"effects":["01a2d9d9-b76e-7d5c-9fd0-840e5456dbba"]}'),
('01a2d9d9-b76f-760c-8c04-f25a7f4b2b7e', 'job:with_key', 'for-key given up', 2, 2, '', '01a2d9d9-b76f-74ec-87bd-050a9cb356f3', NULL, NULL, 1, -1140148999, NULL, 1, '01a2d9d9-b76f-74ec-87bd-050a9cb356f3', 0, '', '', 1483591253871375, 1483591253874145, 'json', 1, '{"effects":["01a2d9d9-b76f-74ec-87bd-050a9cb356f3"]}'),
('01a2d9d9-b770-7ac6-a35e-028ca710f2f6', 'job:with_key', 'for-key postponed', 2, 2, '', '01a2d9d9-b770-79a5-a3a2-f95910a209f6', NULL, NULL, 1, -1682082196, NULL, 1, '01a2d9d9-b770-79a5-a3a2-f95910a209f6', 0, '', '', 1483591253872644, 1483591253883356, 'json', 1, '{"effects":["01a2d9d9-b770-79a5-a3a2-f95910a209f6"]}'),
('01a2d9d9-b788-7013-a0c5-06f717202631', 'job:with_key', 'for-key running', 2, 2, '', '01a2d9d9-b787-7e6c-99c6-c92b23daf68a', NULL, NULL, 1, -435802718, NULL, 1, '01a2d9d9-b787-7e6c-99c6-c92b23daf68a', 0, '', '', 1483591253895986, 1483591253896553, 'json', 1, '{"effects":["01a2d9d9-b787-7e6c-99c6-c92b23daf68a"]}'),
('01a2d9d9-b78a-72e8-8b72-45a3160be6ac', 'job:with_key', 'for-key replaced while it runs', 4, 4, '', '01a2d9d9-b78e-72fb-96b4-4c57f6d05e76', NULL, NULL, 3, -2108830130, NULL, 2, '01a2d9d9-b78c-7ac3-9b8b-29f698615a29', 0, '', '', 1483591253898171, 1483591253914850, 'json', 1, '{"effects":["01a2d9d9-b78a-7267-b902-6c0b9ccb04b2"],"next":{"id":"01a2d9d9-b78c-7ac3-9b8b-29f698615a29","input":{"text":"key replaced while it runs, second"},"due":"2027-01-03T04:40:53.900716Z"},"dropped_at":"2027-01-03T04:40:53.900716Z"}'),
('01a2d9d9-b78d-76bb-a67f-290afd421b78', 'job:with_key', 'for-key waiting', 2, 2, '', '01a2d9d9-b78d-7329-8522-a05882b08eac', NULL, NULL, 1, -1674690681, NULL, 1, '01a2d9d9-b78d-7329-8522-a05882b08eac', 0, '', '', 1483591253901420, 1483591253903366, 'json', 1, '{"effects":["01a2d9d9-b78d-7329-8522-a05882b08eac"]}'),
('01a2d9d9-b78e-7a34-a77c-bdcef464baab', 'job:with_key', 'for-key moved', 3, 3, '', '01a2d9d9-b78f-7568-ac61-b40258e82561', NULL, NULL, 1, -1259198587, NULL, 2, '01a2d9d9-b78f-7568-ac61-b40258e82561', 0, '', '', 1483591253902652, 1483591253916807, 'json', 1, '{"effects":null,"next":{"id":"01a2d9d9-b78f-7568-ac61-b40258e82561","input":{"text":"key moved, second"},"due":"2027-01-03T05:40:53.903366Z"}}'),
('01a2d9d9-b796-77f8-b506-ff74201268ad', 'job:with_key', 'for-key in the future', 2, 2, '', '01a2d9d9-b791-7d96-872e-d92033633eea', NULL, NULL, 1, -1046440846, NULL, 1, '01a2d9d9-b791-7d96-872e-d92033633eea', 0, '', '', 1483591253910504, 1483591253917736, 'json', 1, '{"effects":null,"next":{"id":"01a2d9d9-b791-7d96-872e-d92033633eea","input":{"text":"key in the future"},"due":"2200-01-02T03:04:05.678901Z"}}'),
('01a2d9d9-b79a-722e-9e60-a9e6fc3c296b', 'job:with_key', 'for-key cancelled', 3, 3, '', '01a2d9d9-b79c-7c23-bbce-e34e6af135ac', NULL, NULL, 1, -1703064200, NULL, 2, '01a2d9d9-b79c-7c23-bbce-e34e6af135ac', 0, '', '', 1483591253914124, 1483591253920134, 'json', 1, '{"effects":null}'),
('01a2d9d9-b79a-7d47-ab71-25bd9353ad16', 'job:with_key', 'for-key with an unhandled cancel', 2, 3, '01a2d9d9-b7cf-7628-889d-0256ac919f31', '01a2d9d9-b7cf-7628-889d-0256ac919f31', NULL, NULL, 1, -754668618, NULL, 1, '01a2d9d9-b79a-7cd1-aef0-87a058b07355', 0, '', '', 1483591253914850, 1483591253967422, 'json', 1, '{"effects":null,"next":{"id":"01a2d9d9-b79a-7cd1-aef0-87a058b07355","input":{"text":"key with an unhandled cancel"},"due":"2027-01-03T05:40:53.91485Z"}}'),
('01a2d9d9-b79b-7852-94e1-3954d9f5d548', 'job:with_key', 'for-key with an unhandled call', 2, 3, '01a2d9d9-b7cf-7134-9998-cdc0c0a7114e', '01a2d9d9-b7cf-7134-9998-cdc0c0a7114e', NULL, NULL, 1, -1637868462, NULL, 1, '01a2d9d9-b79b-7610-b5cb-e2e99bbc0367', 0, '', '', 1483591253915529, 1483591253967118, 'json', 1, '{"effects":null,"next":{"id":"01a2d9d9-b79b-7610-b5cb-e2e99bbc0367","input":{"text":"key with an unhandled call, first"},"due":"2027-01-03T05:40:53.915529Z"}}'),
('01a2d9d9-b79c-7500-bf08-50604f13ac21', 'job:with_key', 'for-key for the new process', 2, 2, '', '01a2d9d9-b79c-7458-a3ac-c3a7249f16c9', NULL, NULL, 1, -479859684, NULL, 1, '01a2d9d9-b79c-7458-a3ac-c3a7249f16c9', 0, '', '', 1483591253916296, 1483591253924092, 'json', 1, '{"effects":null,"next":{"id":"01a2d9d9-b79c-7458-a3ac-c3a7249f16c9","input":{"text":"key for the new process, first"},"due":"2027-01-03T05:40:53.916296Z"}}'),
('01a2d9d9-b7bd-7c66-8ed6-0ebd5efd88f1', 'log', 'turn', 2, 5, '01a2d9d9-b7c8-7a79-8a07-503c0527d123', '01a2d9d9-b7c9-7d77-8b38-056bbccf7f44', '01a2d9d9-9eff-7ab7-b515-8fa02cf41102', '01a2d9d9-b7c8-7a93-a744-ca56b460318b', 2, 4952551253960702, NULL, 1, '01a2d9d9-b7bb-77e8-a12f-1eac15845559', 0, '', '', 1483591253949780, 1483591253961902, 'json', 1, '{"lines":["before"],"last":"01a2d9d9-b7bb-77e8-a12f-1eac15845559"}'),
('01a2d9d9-b7bf-761e-b915-843a3b968492', 'log', 'effect', 2, 2, '', '01a2d9d9-b7bf-7587-9d72-29d707321a38', NULL, NULL, 1, -1790496961, NULL, 1, '01a2d9d9-b7bf-7587-9d72-29d707321a38', 0, '', '', 1483591253951380, 1483591253952058, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-b7c0-7a91-acc9-897ddfc5c46f', 'log', 'pending effect', 2, 2, '', '01a2d9d9-b7c0-7a16-a6fd-657a0fab9f57', NULL, NULL, 1, -924535352, NULL, 1, '01a2d9d9-b7c0-7a16-a6fd-657a0fab9f57', 0, '', '', 1483591253952675, 1483591253953320, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-b7c2-7835-8402-a063920f87b5', 'log', 'traced effect', 2, 2, '', '01a2d9d9-b7c2-72aa-b07f-de78fe47b79d', NULL, NULL, 1, -1854998012, NULL, 1, '01a2d9d9-b7c2-72aa-b07f-de78fe47b79d', 0, '', '', 1483591253954521, 1483591253955656, 'json', 1, '{"lines":null,"last":""}'),
('01a2d9d9-b7c7-7270-b747-0967ef2948ae', 'log', 'ready', 2, 5, '01a2d9d9-b7ca-737c-9484-313584188b61', '01a2d9d9-b7ca-7bf7-8f5a-ab419a1e3819', NULL, NULL, 1, -495001669, NULL, 1, '01a2d9d9-b7c7-71f2-a1bc-8ea18948b96a', 0, '', '', 1483591253959142, 1483591253962795, 'json', 1, '{"lines":["1"],"last":"01a2d9d9-b7c7-71f2-a1bc-8ea18948b96a"}'),
('01a2d9d9-b7cb-7135-9e74-e835cefab2ae', 'log', 'never ran', 1, 2, '01a2d9d9-b7cb-7094-929f-3f672c2891d4', '01a2d9d9-b7cb-7094-929f-3f672c2891d4', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591253963062, 1483591253963062, 'json', 0, NULL),
('01a2d9d9-b7cb-78f9-9d51-545475af613e', 'log', 'traced message', 1, 2, '01a2d9d9-b7cb-7855-a0f8-7be83664a156', '01a2d9d9-b7cb-7855-a0f8-7be83664a156', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591253963565, 1483591253963565, 'json', 0, NULL),
('01a2d9d9-b7cb-7e27-b3ed-1a75bff54988', 'job:plain', '01a2d9d9-b7cb-7da5-8911-32e59a824d7a', 1, 2, '01a2d9d9-b7cb-7da5-8911-32e59a824d7a', '01a2d9d9-b7cb-7da5-8911-32e59a824d7a', '01a2d9d9-9eff-7ab7-b515-8fa02cf41102', 'token-0', 1, 4952551253964661, NULL, 0, '', 0, '', '', 1483591253963906, 1483591253964661, 'json', 0, NULL),
('01a2d9d9-b7cd-7041-a4f4-6e7e741b9413', 'job:plain', '01a2d9d9-b7cc-7edc-86b2-5973824c4074', 1, 2, '01a2d9d9-b7cc-7edc-86b2-5973824c4074', '01a2d9d9-b7cc-7edc-86b2-5973824c4074', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591253964992, 1483591253964992, 'json', 0, NULL),
('01a2d9d9-b7cd-7521-9871-641cdbaac24a', 'job:plain', 'key-69afabc72c9eab5084ed120906689214', 1, 2, '01a2d9d9-b7cd-7482-9876-e282a64fbf3e', '01a2d9d9-b7cd-7482-9876-e282a64fbf3e', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591253965316, 1483591253965316, 'json', 0, NULL),
('01a2d9d9-b7cd-7a4e-8949-08088bffb2d8', 'job:plain', 'many-560cd984-027b-4a33-96a8-2b639c2b88e6', 1, 2, '01a2d9d9-b7cd-79d6-83ab-0940bedc2057', '01a2d9d9-b7cd-79d6-83ab-0940bedc2057', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591253965658, 1483591253965658, 'json', 0, NULL),
('01a2d9d9-b7ce-72b2-bc6b-df0d9030e52b', 'job:plain', '01a2d9d9-b7cd-7e95-8a1b-3f972c23801b', 1, 2, '01a2d9d9-b7cd-7e95-8a1b-3f972c23801b', '01a2d9d9-b7cd-7e95-8a1b-3f972c23801b', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591253966090, 1483591253966090, 'json', 0, NULL),
('01a2d9d9-b7ce-76cc-a168-5fd3bd9986ee', 'job:plain', 'key-e6f99580b64310855655b24cc19a8986', 1, 2, '01a2d9d9-b7ce-747b-879e-57c3716728e1', '01a2d9d9-b7ce-747b-879e-57c3716728e1', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591253966341, 1483591253966341, 'json', 0, NULL),
('01a2d9d9-b7ce-79a0-a3d1-c3c843a381cb', 'job:plain', 'many-1567ef3e-4fec-4539-b2e2-4fc8e1a6a30a', 1, 2, '01a2d9d9-b7ce-7866-a879-29c148e378b6', '01a2d9d9-b7ce-7866-a879-29c148e378b6', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591253966586, 1483591253966586, 'json', 0, NULL),
('01a2d9d9-b7d2-790a-8274-796ada4d3490', 'job:with_key', 'for-key in a transaction', 1, 2, '01a2d9d9-b7cf-7ba5-9495-493db5e1f9af', '01a2d9d9-b7cf-7ba5-9495-493db5e1f9af', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483591253970295, 1483591253970295, 'json', 0, NULL);
INSERT INTO lockstep_journal ("instance_id", "revision", "expires_at", "entry") VALUES
('01a2d9d9-a41b-778c-a662-21fbe0b30294', 1, 4952551248924542, '{"previous":0,"edits":[{"path":["balance"],"old":0},{"path":["name"],"old":""}]}'),
('01a2d9d9-a41b-778c-a662-21fbe0b30294', 2, 4952551248926041, '{"previous":1,"edits":[{"path":["name"],"old":"Zoe"}]}'),
('01a2d9d9-a435-72cb-94c0-93f57844808b', 1, 4952551248949966, '{"previous":0,"started":[{"kind":"effect","name":"charge","id":"01a2d9d9-a435-871f-9231-2917076af5ed"}]}'),
('01a2d9d9-a435-72cb-94c0-93f57844808b', 2, 4952551248952312, '{"previous":1,"edits":[{"path":["lines"],"old":null}]}');
INSERT INTO lockstep_key_changes ("source", "n", "recent") VALUES
('sales/id/#2', 1443707, '#4d39942fb3c3007'),
('sales/id/#9', 581856, '#5632c7958367832');
INSERT INTO lockstep_messages ("id", "instance_id", "sequence", "previous", "operation", "arguments", "origin", "idempotency_key", "fingerprint", "attempts", "max_attempts", "enqueued_at", "available_at", "finished_at", "status", "result", "rejection", "error_kind", "error_text", "meta", "caller", "priority", "history", "history_before") VALUES
('01a2d9d9-9f20-76d6-8103-50010b596f2b', '01a2d9d9-9f21-74a3-a7f3-60d0197dc4b6', 1, '', 'emit', '{"text":"result in mailbox"}', 'client', NULL, NULL, 1, 2, 1483591247649181, 1483591247649181, 1483591247650417, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-9f20-78ad-abc5-d50a8ffb68bc', '01a2d9d9-9f21-74c6-83d0-30f09c5749e8', 1, '', 'update', '[{"id":"4583e2cef2a5","calendar":"Europe/Berlin 0 9 1 4 *","arguments":{"text":"spring"},"fingerprint":"bc5104246dfe7eee8e58f7fc48b362ebe4087aa110f180952111207d5fb59655"}]', 'client', NULL, NULL, 1, 100, 1483591247649181, 1483591247649181, 1483591247651387, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-9f22-752a-a84c-07d7f9d25704', '01a2d9d9-9f22-76ca-b2e5-8c2efc965475', 1, '', 'update', '[{"id":"97f24b38ce2c","calendar":"UTC 30 3 14 7 *","arguments":{"text":"summer"},"fingerprint":"ec5a9b87a4fe5e91ca19f2b434f18689d2e91c552ae31920b2a61035989df436"}]', 'client', NULL, NULL, 1, 100, 1483591247650417, 1483591247650417, 1483591247653302, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-9f23-7489-a08f-262d60249416', '01a2d9d9-9f23-769f-8543-5ae9e33fa632', 1, '', 'emit', '{"text":"failure in mailbox","fault":"reject"}', 'client', NULL, NULL, 1, 2, 1483591247651387, 1483591247651387, 1483591247654155, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-9f2a-7000-bc24-aa9130e9618f', '01a2d9d9-9f2a-7487-b537-ffbc135bee6b', 1, '', 'emit', '{"text":"failed effect","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1483591247658131, 1483591247658131, 1483591247659777, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-9f2a-7166-9dc8-201f930f8339', '01a2d9d9-9f21-74a3-a7f3-60d0197dc4b6', 2, '01a2d9d9-9f20-76d6-8103-50010b596f2b', 'work_done', '{"effect_id":"01a2d9d9-9f22-742e-9bbf-decb0fd594cf","args":{"text":"result in mailbox"},"attempts":1,"result":"01a2d9d9-9f22-742e-9bbf-decb0fd594cf"}', 'effect', NULL, NULL, 0, 2, 1483591247658131, 1483591247658131, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-9f2a-7258-a304-bae3646cdb61', '01a2d9d9-9f23-769f-8543-5ae9e33fa632', 2, '01a2d9d9-9f23-7489-a08f-262d60249416', 'work_failed', '{"effect_id":"01a2d9d9-9f26-70fb-ad09-41547db4a6da","args":{"text":"failure in mailbox","fault":"reject"},"attempts":1,"code":"sold_out","message":"Ausverkauft 🙂"}', 'effect', NULL, NULL, 0, 2, 1483591247659012, 1483591247659012, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a3fc-783b-882e-f7d40861691c', '01a2d9d9-9f2a-7487-b537-ffbc135bee6b', 2, '01a2d9d9-9f2a-7000-bc24-aa9130e9618f', 'work_failed', '{"effect_id":"01a2d9d9-9f2a-7f0d-acd2-0c3858f3dc32","args":{"text":"failed effect","fault":"fail"},"attempts":2,"code":"failed","message":""}', 'effect', NULL, NULL, 1, 2, 1483591248892593, 1483591248892593, 1483591248893549, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a400-74b9-853e-d58e3c7ac1af', '01a2d9d9-a400-76be-bd83-0d87aa3f6caa', 1, '', 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1483591248896407, 1483591248897109, 1483591248899338, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a404-71cd-a4cc-46a2ebe4bb90', '01a2d9d9-a400-76be-bd83-0d87aa3f6caa', 2, '01a2d9d9-a400-74b9-853e-d58e3c7ac1af', 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1483591248900209, 1483591248900813, 1483591248902342, 'dead', NULL, NULL, 'panic', 'panic: broken', NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a406-7dbe-9d0a-f9849eb2c6e4', '01a2d9d9-a400-76be-bd83-0d87aa3f6caa', 3, '01a2d9d9-a404-71cd-a4cc-46a2ebe4bb90', 'add', '{"text":"alive"}', 'client', NULL, NULL, 1, 2, 1483591248902950, 1483591248902950, 1483591248903474, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a407-7eaa-a34b-4bb451a962e8', '01a2d9d9-a408-7031-b270-53c70299c675', 1, '', 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483591248903977, 1483591248903977, 1483591248904562, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a408-776a-a98b-600adde6368f', '01a2d9d9-a408-7031-b270-53c70299c675', 2, '01a2d9d9-a407-7eaa-a34b-4bb451a962e8', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483591248904562, 1483591248904562, 1483591248905326, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a40a-7922-b6fd-7bfd9ef9bbdd', '01a2d9d9-a408-7031-b270-53c70299c675', 3, '01a2d9d9-a408-776a-a98b-600adde6368f', 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1483591248906610, 1483591248906610, 1483591248908724, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a40b-7951-a406-d43959f1adf3', '01a2d9d9-a408-7031-b270-53c70299c675', 4, '01a2d9d9-a40a-7922-b6fd-7bfd9ef9bbdd', 'add', '{"text":"after"}', 'client', NULL, NULL, 1, 2, 1483591248908283, 1483591248908283, 1483591248909430, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a40d-7ed7-aa66-d838185c413a', '01a2d9d9-a40e-70fb-9d71-6b0948c09a13', 1, '', 'add', '{"text":"first"}', 'client', 'key', 'fd82687c1b57ea20977af76e13f95940a461a7deb2fdc8b1692409361fc7cb65', 1, 2, 1483591248910038, 1483591248910038, 1483591248910543, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a40e-7edc-b9a4-7c8047d6b04a', '01a2d9d9-a40f-7087-9f08-cbb34b2f9c9f', 1, '', 'forward', '{"To":"conflict","Texts":["second"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483591248911003, 1483591248911003, 1483591248911627, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a41b-74d8-a460-db31143f251c', '01a2d9d9-a41b-778c-a662-21fbe0b30294', 1, '', 'rename', '"Zoe"', 'client', NULL, NULL, 1, 2, 1483591248923417, 1483591248923417, 1483591248924542, 'completed', '{"name":"Zoe","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a41d-7633-a10f-53aa73d64d85', '01a2d9d9-a41b-778c-a662-21fbe0b30294', 2, '01a2d9d9-a41b-74d8-a460-db31143f251c', 'rename', '"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"', 'client', NULL, NULL, 1, 2, 1483591248925436, 1483591248925436, 1483591248926041, 'completed', '{"name":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a41e-7abd-8389-f09b542ed18c', '01a2d9d9-a41e-7d9f-a6b6-29c806f6cbe5', 1, '', 'add', '{"text":"a<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a', '1432f0cdc1b8fb09a659f7e403858ad601e203c9b511116b1faefb89042e606a', 1, 2, 1483591248926802, 1483591248926802, 1483591248927512, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a41f-7e67-9ba5-ac369a5aacf4', '01a2d9d9-a420-7082-b901-a39d6d9d156f', 1, '', 'add', '{"text":"A<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'A', '35eb96c92d3c79c98036a9c7b23e14631ce08477e0b788ff972b0d7438e931b0', 1, 2, 1483591248928008, 1483591248928008, 1483591248928515, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a420-7ee6-b925-a7b6838e65f3', '01a2d9d9-a421-7103-a784-eda7e4a4d05b', 1, '', 'add', '{"text":"a <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a ', '7f11d710ca9089df610e6889978716e8d51a37a952dc1f5ab44436467753c334', 1, 2, 1483591248929043, 1483591248929043, 1483591248929560, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a422-716e-bcc3-64e8f7154cc0', '01a2d9d9-a422-72b4-8512-7db11096ba8a', 1, '', 'add', '{"text":"á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'c7609d5e2e123cf4c969104dbee3666ef1206bec0d4f86240d7f68eaae8603d4', 1, 2, 1483591248930154, 1483591248930154, 1483591248930778, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a423-7309-b92c-81636ed1dc7b', '01a2d9d9-a423-7474-8d80-a6609653d406', 1, '', 'add', '{"text":"á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'a4682b37d3afab3ee13e878dccf2c2a0d39474d4363627d62c1a25f7114f107d', 1, 2, 1483591248931264, 1483591248931264, 1483591248931803, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a424-7325-b44c-b5f390f97c9c', '01a2d9d9-a424-745d-a4ed-e044f87b2af9', 1, '', 'add', '{"text":"🙂<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙂', 'f2ba10c303a291f83e12566a16f7db0bb75490ce8167564dc9e65811253ed643', 1, 2, 1483591248932260, 1483591248932260, 1483591248932731, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a425-7225-8b99-18a069f19dc2', '01a2d9d9-a425-7341-8f3a-7ac5c46e0a0f', 1, '', 'add', '{"text":"🙃<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙃', 'cd2147b33a8b1a3d1966fd8cb4db73db2bbea147e42dddf756c3a00ed17a2c3a', 1, 2, 1483591248933191, 1483591248933191, 1483591248933728, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a426-729c-98f4-01500eed6182', '01a2d9d9-a426-73e7-9654-3c5e132f02d7', 1, '', 'add', '{"text":"''\"\\%_/;--<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '''"\%_/;--', '92242ef91f93c905ba4f4c862176031f24bdf71847b1b66fdbeae1c7ef99f149', 1, 2, 1483591248934233, 1483591248934233, 1483591248934770, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a427-72d2-8681-613f31feff0a', '01a2d9d9-a427-740d-a7b5-0164de81f733', 1, '', 'add', '{"text":"NULL<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'NULL', '453fa86859f6243fefc214df407efe92ec87c3233f2a1184bdee949f913fada3', 1, 2, 1483591248935244, 1483591248935244, 1483591248935773, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a428-73d6-b301-f76b82ee4b77', '01a2d9d9-a428-751f-a99a-20cf1d4c42de', 1, '', 'add', '{"text":"üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', '2f08a72d259a448633976e70d09806451e9ac636c57348ee80d40b096424d4ee', 1, 2, 1483591248936312, 1483591248936312, 1483591248936820, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a429-762c-a2d1-fe9850a10227', '01a2d9d9-a429-778f-a373-d4ce2e971d43', 1, '', 'add', '{"text":"a"}', 'client', 'a', 'a5b14c7cc42b41b63b3d58920eb16504c11efff0774ad5d5128312ea6d774797', 1, 2, 1483591248937471, 1483591248937471, 1483591248938012, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a42a-76bc-b03c-88f71bd90752', '01a2d9d9-a429-778f-a373-d4ce2e971d43', 2, '01a2d9d9-a429-762c-a2d1-fe9850a10227', 'add', '{"text":"A"}', 'client', 'A', '06bdea0c8b0b754c2be9d6cfd18a1679264a615ae8c0ba61abe6378e50ce6157', 1, 2, 1483591248938470, 1483591248938470, 1483591248939473, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a42c-7421-a9f9-3d6f146f8f7b', '01a2d9d9-a429-778f-a373-d4ce2e971d43', 3, '01a2d9d9-a42a-76bc-b03c-88f71bd90752', 'add', '{"text":"a "}', 'client', 'a ', '947969b176f210f275cf399c118e63d23d929a20def283bdebc3e97074417a95', 1, 2, 1483591248940332, 1483591248940332, 1483591248940936, 'completed', '3', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a42d-7589-9d3a-7a1c12968582', '01a2d9d9-a429-778f-a373-d4ce2e971d43', 4, '01a2d9d9-a42c-7421-a9f9-3d6f146f8f7b', 'add', '{"text":"rejected","fault":"reject"}', 'client', 'rejected', 'c744cfacc0f0f60ca42f15b2a4a61ed47ffa28084c1335a9a5b5cc4d2099f947', 1, 2, 1483591248941430, 1483591248941430, 1483591248942004, 'rejected', NULL, '{"code":"sold_out","message":"Ausverkauft 🙂","details":{"left":0}}', NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a42e-76e0-b26e-1bbd1b95b8ad', '01a2d9d9-a42e-77fa-830d-8c2d70e9164e', 1, '', 'add', '{"text":"destroyed 1"}', 'client', 'key', 'b55265df972cc69f2763fb67d459b173f535a8cbc2a54944fc9c47a970203c3d', 1, 2, 1483591248942500, 1483591248942500, 1483591248942981, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a42f-76a1-b3a6-b94493d23bc4', '01a2d9d9-a42e-77fa-830d-8c2d70e9164e', 2, '01a2d9d9-a42e-76e0-b26e-1bbd1b95b8ad', 'add', '{"text":"destroyed 2","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483591248943469, 1483591248943469, 1483591248943942, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a432-70e2-a2ca-bbc55aaecaf9', '01a2d9d9-a42e-77fa-830d-8c2d70e9164e', 3, '01a2d9d9-a42f-76a1-b3a6-b94493d23bc4', 'add', '{"text":"destroyed 3"}', 'client', NULL, NULL, 0, 2, 1483591248946109, 1483591248946109, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a432-77e5-9c06-f527f30da48b', '01a2d9d9-a42e-77fa-830d-8c2d70e9164e', 4, '01a2d9d9-a432-70e2-a2ca-bbc55aaecaf9', 'add', '{"text":"destroyed 4"}', 'client', NULL, NULL, 0, 2, 1483591248946532, 1483591248946532, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a434-71a2-b64b-467fbedc2e07', '01a2d9d9-a434-7317-970e-e9860a3a39fb', 1, '', 'add', '{"text":"second life"}', 'client', NULL, NULL, 1, 2, 1483591248948165, 1483591248948165, 1483591248948693, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a435-71c2-8e56-a7a1149ab2d0', '01a2d9d9-a435-72cb-94c0-93f57844808b', 1, '', 'fulfil', '"book"', 'client', NULL, NULL, 1, 2, 1483591248949161, 1483591248949161, 1483591248949966, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2d9d9-9eff-7ab7-b515-8fa02cf41102","now":1798951248949161,"attempt":1,"state":{"lines":null,"last":""},"state_version":1,"records":{"process":"old process"},"steps":{"charge":"25e138463cdaa453"},"waits":["charge"],"after":"1703b4f173d8f83f"}', NULL),
('01a2d9d9-a436-7d28-8d73-0dbf5a7e951f', '01a2d9d9-a436-7e20-a3c1-805f9103aa07', 1, '', 'send', '["ann","ann","zoë","zoë"]', 'client', NULL, NULL, 1, 2, 1483591248950897, 1483591248950897, 1483591248952312, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, -1, NULL, NULL),
('01a2d9d9-a437-7342-a28e-3dbfb63b0a59', '01a2d9d9-a435-72cb-94c0-93f57844808b', 2, '01a2d9d9-a435-71c2-8e56-a7a1149ab2d0', '$done', '{"effect_id":"01a2d9d9-a435-871f-9231-2917076af5ed","args":"deposit","attempts":1,"result":"deposit by the old process"}', 'effect', NULL, NULL, 1, 2, 1483591248951564, 1483591248951564, 1483591248952312, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2d9d9-9eff-7ab7-b515-8fa02cf41102","now":1798951248951564,"attempt":1,"waits":["approval"],"after":"40c5767393fc3c67"}', '01a2d9d9-a435-71c2-8e56-a7a1149ab2d0'),
('01a2d9d9-a438-7d5e-aa12-a11b4993fbff', '01a2d9d9-a438-7ed5-b5bc-9c0d6ece679c', 1, '', 'plan', '{}', 'client', NULL, NULL, 1, 2, 1483591248952916, 1483591248952916, 1483591248954527, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a43a-78e2-ae60-ed8d06bf7e65', '01a2d9d9-a436-7e20-a3c1-805f9103aa07', 2, '01a2d9d9-a436-7d28-8d73-0dbf5a7e951f', 'sent', '{"effect_id":"01a2d9d9-a437-784e-94c9-92e7074475aa","args":"zoë","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1483591248955353, 1483591248955353, 1483591248955945, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a43a-794d-9dc4-1e080f80b03b', '01a2d9d9-a436-7e20-a3c1-805f9103aa07', 3, '01a2d9d9-a43a-78e2-ae60-ed8d06bf7e65', 'sent', '{"effect_id":"01a2d9d9-a437-7845-9d79-50562279fc27","args":"ann","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1483591248955353, 1483591248955353, 1483591248956491, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a448-7516-9184-38015ce32235', '01a2d9d9-a448-7739-8dff-8495ce5e2976', 1, '', 'emit', '{"text":"last effect","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1483591248968390, 1483591248968390, 1483591248969179, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a449-7ec6-90db-a7e8f2a09fec', '01a2d9d9-a44a-70ed-91ef-c510cdbfb370', 1, '', 'add', '{"text":"lost","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1483591248970035, 1483591248970797, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a44a-7b56-961e-6b2aa75941ac', '01a2d9d9-a44a-70ed-91ef-c510cdbfb370', 2, '01a2d9d9-a449-7ec6-90db-a7e8f2a09fec', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1483591248970797, 1483591248970797, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a929-7620-b8e9-d1d421b3e7b7', '01a2d9d9-a929-7801-a452-6545efae4e42', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483591250217486, 1483591250217486, 1483591250218275, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a92a-7d63-bf63-99004bdfd48e', '01a2d9d9-a929-7801-a452-6545efae4e42', 2, '01a2d9d9-a929-7620-b8e9-d1d421b3e7b7', 'add', '{"text":"in an hour"}', 'client', NULL, NULL, 0, 2, 1483591250218924, 1483594850218924, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a92b-7712-96be-4e371e0f8305', '01a2d9d9-a929-7801-a452-6545efae4e42', 3, '01a2d9d9-a92a-7d63-bf63-99004bdfd48e', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1483591250219516, 1483591250219516, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a92c-722c-9091-a25f68a5f835', '01a2d9d9-a92c-73a9-b405-3484036bd4de', 1, '', 'add', '{"text":"too early"}', 'client', NULL, NULL, 0, 2, 1483591250220159, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a92c-7b16-951b-e60158302b90', '01a2d9d9-a92c-73a9-b405-3484036bd4de', 2, '01a2d9d9-a92c-722c-9091-a25f68a5f835', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1483591250220742, 1483591250220742, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a92d-7297-ba16-8e31bb306be1', '01a2d9d9-a92d-7319-9e43-1f7493725f55', 1, '', 'add', '{"text":"again","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1483591250221185, 1483595156783173, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a92d-7994-acb8-f67ee0a5d671', '01a2d9d9-a92d-7319-9e43-1f7493725f55', 2, '01a2d9d9-a92d-7297-ba16-8e31bb306be1', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1483591250221703, 1483591250221703, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a92f-7b5b-8327-30f1f0ad4e39', '01a2d9d9-a92f-7d34-b7ff-a7b6f94762a9', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483591250223838, 1483591250223838, 1483591250224423, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a932-7c8c-95ae-30f827ee44df', '01a2d9d9-a932-7e00-977a-8a74bb2d6ab2', 1, '', 'emit', '{"text":"postponed effect","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1483591250226887, 1483591250226887, 1483591250227547, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a93e-7aef-9f7c-9ec92c782ae4', '01a2d9d9-a93e-7cda-9860-54fa119b7c4b', 1, '', 'remind', '{"Key":"🙂","Text":"again","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":3153600000000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483591250238791, 1483591250238791, 1483591250240329, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a940-7f11-b40f-785e31cae412', '01a2d9d9-a941-7156-ac2c-7f0be12cd105', 1, '', 'remind', '{"Key":"cancel","Text":"cancelled","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483591250241054, 1483591250241054, 1483591250241676, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a942-73a3-acbd-72b92a91972a', '01a2d9d9-a941-7156-ac2c-7f0be12cd105', 2, '01a2d9d9-a940-7f11-b40f-785e31cae412', 'remind', '{"Key":"keep","Text":"kept","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":5400000000000,"CatchUp":"all","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483591250242295, 1483591250242295, 1483591250242909, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a943-76ff-8399-08b85efabd8f', '01a2d9d9-a941-7156-ac2c-7f0be12cd105', 3, '01a2d9d9-a942-73a3-acbd-72b92a91972a', 'remind', '{"Key":"replace","Text":"replaced","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":3600000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483591250243529, 1483591250243529, 1483591250244140, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a944-7948-a701-6cd55e2f7251', '01a2d9d9-a944-7a0c-bdb1-c15069b9aef6', 1, '', 'remind', '{"Key":"","Text":"once","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483591250244632, 1483591250244632, 1483591250245408, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a946-7156-a571-b02f18d8743a', '01a2d9d9-a946-7281-8ace-6cc4ec603477', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483591250246137, 1483591250246137, 1483591250246973, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a949-759e-bea3-65a766fea7d5', '01a2d9d9-a946-7281-8ace-6cc4ec603477', 2, '01a2d9d9-a946-7156-a571-b02f18d8743a', 'add', '{"text":"told 1"}', 'client', NULL, NULL, 0, 2, 1483591250249423, 1483591250249423, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a94a-7220-ab73-97b5c492221a', '01a2d9d9-a946-7281-8ace-6cc4ec603477', 3, '01a2d9d9-a949-759e-bea3-65a766fea7d5', 'add', '{"text":"told 2"}', 'client', NULL, NULL, 0, 2, 1483591250250198, 1483591250250198, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a94b-7b36-8227-db6ee5648253', '01a2d9d9-a946-7281-8ace-6cc4ec603477', 4, '01a2d9d9-a94a-7220-ab73-97b5c492221a', 'add', '{"text":"told 3"}', 'client', NULL, NULL, 0, 2, 1483591250251754, 1483591250251754, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a94c-756b-9244-3afc770a2d9c', '01a2d9d9-a946-7281-8ace-6cc4ec603477', 5, '01a2d9d9-a94b-7b36-8227-db6ee5648253', 'add', '{"text":"told 4"}', 'client', NULL, NULL, 0, 2, 1483591250252421, 1483591250252421, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a94e-7150-9e77-5d77a3b52acd', '01a2d9d9-a94e-7386-b7a8-6053d97c624b', 1, '', 'forward', '{"To":"full","Texts":["sent 1","sent 2"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483591250254106, 1483591250254106, 1483591250255129, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a950-719a-b523-49fd0f899b1f', '01a2d9d9-a94e-7386-b7a8-6053d97c624b', 2, '01a2d9d9-a94e-7150-9e77-5d77a3b52acd', 'forward', '{"To":"full","Texts":["sent 3"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483591250256392, 1483591250256392, 1483591250258916, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a955-73f7-bac9-6f4419c32088', '01a2d9d9-a94e-7386-b7a8-6053d97c624b', 3, '01a2d9d9-a950-719a-b523-49fd0f899b1f', 'forward', '{"To":"full","Texts":["sent 4"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483591250261312, 1483591250261312, 1483591250262118, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a956-7ee8-87d8-11ec4bb50a18', '01a2d9d9-a95a-76ed-a0b7-090e2178fab0', 1, '', 'forward', '{"To":"receiver","Texts":["1","2","<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483591250266432, 1483591250266432, 1483591250267244, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a95c-7a4c-9773-1a06dbcc1f49', '01a2d9d9-a95a-76ed-a0b7-090e2178fab0', 2, '01a2d9d9-a956-7ee8-87d8-11ec4bb50a18', 'forward', '{"To":"keyed receiver","Texts":["once","once"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483591250268693, 1483591250268693, 1483591250269783, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a95e-7ea8-a8df-e9b8ab88bdee', '01a2d9d9-a95a-76ed-a0b7-090e2178fab0', 3, '01a2d9d9-a95c-7a4c-9773-1a06dbcc1f49', 'forward', '{"To":"future receiver","Texts":["too early"],"Key":"","At":"2200-01-02T03:04:05.678901Z"}', 'client', NULL, NULL, 1, 2, 1483591250270980, 1483591250270980, 1483591250271423, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a95f-7ef7-a994-ed4b85ee4550', '01a2d9d9-a95a-76ed-a0b7-090e2178fab0', 4, '01a2d9d9-a95e-7ea8-a8df-e9b8ab88bdee', 'forward', '{"To":"traced send","Texts":["send"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483591250272044, 1483591250272044, 1483591250272565, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2d9d9-a961-7110-a6e1-1e8a57dfbb73', '01a2d9d9-a961-71bc-9699-20d55b3f24f9', 1, '', 'run', '{"text":"finished"}', 'client', NULL, NULL, 1, 2, 1483591250273084, 1483591250273084, 1483591250273518, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a961-7762-b098-bef67a15ac90', '01a2d9d9-a961-7842-ba08-ef8a02b3b3e0', 1, '', 'run', '{"text":"given up","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483591250273518, 1483591250273518, 1483591250275138, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a962-71de-b693-dad480a35428', '01a2d9d9-a962-72a1-8021-e785d310757f', 1, '', 'add', '{"id":"01a2d9d9-a961-7110-a6e1-1e8a57dfbb73","text":"finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250274149, 1483591250274149, 1483591250276395, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a962-7217-99ff-698b27449b6c', '01a2d9d9-a962-72a7-815e-86275de8568a', 1, '', 'run', '{"text":"exhausted","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1483591250274149, 1483591250274149, 1483591250280698, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a963-71ba-8720-7f1d92cded7a', '01a2d9d9-a963-7292-86a4-0cc0dda4235c', 1, '', 'run', '{"text":"retried by an operator","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483591250275138, 1483591250275138, 1483591250283997, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a963-7a99-8379-aa8ab73e3d88', '01a2d9d9-a962-72a1-8021-e785d310757f', 2, '01a2d9d9-a962-71de-b693-dad480a35428', 'add', '{"id":"01a2d9d9-a961-7762-b098-bef67a15ac90","text":"given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250275725, 1483591250275725, 1483591250277005, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a963-7adb-ab55-fe5cbf59dd48', '01a2d9d9-a963-7b9c-96ba-454dd9cb665f', 1, '', 'run', '{"text":"postponed","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1483591250275725, 1483591250275725, 1483591250287808, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a964-75bb-8b25-b93051204939', '01a2d9d9-a964-76d1-882a-7ddf7eb1e14a', 1, '', 'run', '{"text":"keyed, finished 🙂"}', 'client', 'keyed, finished 🙂', '1413f76d058c1e9b20d4cf3a0f2123c1dd2a3a53d069cf374a8697473b996236', 1, 2, 1483591250276395, 1483591250276395, 1483591250294109, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a964-7f12-8916-378cd15e6497', '01a2d9d9-a965-70ee-a4ae-2eeb402f90de', 1, '', 'run', '{"text":"keyed, rejected","fault":"reject"}', 'client', 'keyed, rejected', 'b5e6d3b5223b11ef6d94945bcc5596fdc1ce45d626ae4d6882234950d11fe218', 1, 2, 1483591250277005, 1483591250277005, 1483591250296548, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a965-793c-97fb-05114b456a82', '01a2d9d9-a965-79f2-83d8-0214c1203190', 1, '', 'run', '{"text":"keyed, given up","fault":"give up"}', 'client', 'keyed, given up', 'a7d8505c46b9607737a0739206ca21b573121300a3e7b4d3a346c8646c555075', 1, 2, 1483591250277627, 1483591250277627, 1483591250302336, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a968-7a57-a001-dc1259eefb5a', '01a2d9d9-a968-7afd-94ce-8fee1db34e44', 1, '', 'run', '{"text":"keyed, postponed","fault":"postpone"}', 'client', 'keyed, postponed', '1cbeeba5211abce9fbd55a73a307d88642ac7d0fdaf13a78654a8463c0ac9d3a', 1, 2, 1483591250280698, 1483591250280698, 1483591250304175, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a96a-745d-8817-7408a1ee073d', '01a2d9d9-a962-72a1-8021-e785d310757f', 3, '01a2d9d9-a963-7a99-8379-aa8ab73e3d88', 'add', '{"id":"01a2d9d9-a962-7217-99ff-698b27449b6c","text":"exhausted","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250282340, 1483591250282340, 1483591250282991, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a96a-74f9-a9e1-23137221f98f', '01a2d9d9-a96a-75a9-b788-65fa4c75a36e', 1, '', 'run_many', '[{"text":"list, finished"},{"text":"list, rejected","fault":"reject"},{"text":"list, given up","fault":"give up"},{"text":"list, postponed","fault":"postpone"}]', 'client', NULL, NULL, 1, 2, 1483591250282340, 1483591250282340, 1483591250306364, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a96a-7ea4-98c2-fdb14c793fae', '01a2d9d9-a96b-703f-aaef-e55e94c63358', 1, '', 'run_many', '[{"text":"keyed finished list 1"},{"text":"keyed finished list 2"}]', 'client', 'keyed finished list 1', '6b4f97ba1f2f170a43037931b2a340ce50a79c3d8c98d51a5e32e0d024889565', 1, 2, 1483591250282991, 1483591250282991, 1483591250314262, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a96b-766f-b9c9-0f0a0fb971d5', '01a2d9d9-a96b-771c-80f0-0b5bcd6f84ba', 1, '', 'run_many', '[{"text":"keyed list, finished"},{"text":"keyed list, given up","fault":"give up"},{"text":"keyed list, postponed","fault":"postpone"}]', 'client', 'keyed list, finished', '603e6b0cd01b5a66043d74d308243e08c4dbd0e822bb325f9446b38a7853aa5b', 1, 2, 1483591250283448, 1483591250283448, 1483591250322363, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a96c-769a-b766-a757b3595d16', '01a2d9d9-a962-72a1-8021-e785d310757f', 4, '01a2d9d9-a96a-745d-8817-7408a1ee073d', 'add', '{"id":"01a2d9d9-a963-71ba-8720-7f1d92cded7a","text":"retried by an operator","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250284443, 1483591250284443, 1483591250286911, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a970-73bd-ae9f-22e8831e7a08', '01a2d9d9-a962-72a1-8021-e785d310757f', 5, '01a2d9d9-a96c-769a-b766-a757b3595d16', 'add', '{"id":"01a2d9d9-a963-7adb-ab55-fe5cbf59dd48","text":"postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250288262, 1483591250288262, 1483591250288714, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a976-7a6c-b269-fd4342141097', '01a2d9d9-a962-72a1-8021-e785d310757f', 6, '01a2d9d9-a970-73bd-ae9f-22e8831e7a08', 'add', '{"id":"01a2d9d9-a964-75bb-8b25-b93051204939","text":"keyed, finished 🙂","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250294693, 1483591250294693, 1483591250295262, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a978-7ee0-83ff-17c2de41a779', '01a2d9d9-a962-72a1-8021-e785d310757f', 7, '01a2d9d9-a976-7a6c-b269-fd4342141097', 'add', '{"id":"01a2d9d9-a964-7f12-8916-378cd15e6497","text":"keyed, rejected","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250296985, 1483591250296985, 1483591250297460, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a97e-7c37-94c0-0d36ec5d06f9', '01a2d9d9-a962-72a1-8021-e785d310757f', 8, '01a2d9d9-a978-7ee0-83ff-17c2de41a779', 'add', '{"id":"01a2d9d9-a965-793c-97fb-05114b456a82","text":"keyed, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250302817, 1483591250302817, 1483591250303296, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a980-79d4-b03c-c8868f18110d', '01a2d9d9-a962-72a1-8021-e785d310757f', 9, '01a2d9d9-a97e-7c37-94c0-0d36ec5d06f9', 'add', '{"id":"01a2d9d9-a968-7a57-a001-dc1259eefb5a","text":"keyed, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250304659, 1483591250304659, 1483591250305254, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a983-7578-8367-602bdf2b6b53', '01a2d9d9-a962-72a1-8021-e785d310757f', 10, '01a2d9d9-a980-79d4-b03c-c8868f18110d', 'add', '{"id":"01a2d9d9-a96a-8001-8daf-b00669748a2d","text":"list, rejected","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250307385, 1483591250307385, 1483591250307969, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a983-75c1-872f-1d78cdc7f39e', '01a2d9d9-a962-72a1-8021-e785d310757f', 11, '01a2d9d9-a983-7578-8367-602bdf2b6b53', 'add', '{"id":"01a2d9d9-a96a-8000-8daf-b00669748a2d","text":"list, finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250307385, 1483591250307385, 1483591250309209, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a985-72d8-9334-653610668cb1', '01a2d9d9-a962-72a1-8021-e785d310757f', 12, '01a2d9d9-a983-75c1-872f-1d78cdc7f39e', 'add', '{"id":"01a2d9d9-a96a-8002-8daf-b00669748a2d","text":"list, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250309209, 1483591250309209, 1483591250315458, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a986-7a07-93d5-87a044899147', '01a2d9d9-a962-72a1-8021-e785d310757f', 13, '01a2d9d9-a985-72d8-9334-653610668cb1', 'add', '{"id":"01a2d9d9-a96a-8003-8daf-b00669748a2d","text":"list, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250310682, 1483591250310682, 1483591250316949, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a98c-7e4c-a37a-8c571d3b713b', '01a2d9d9-a962-72a1-8021-e785d310757f', 14, '01a2d9d9-a986-7a07-93d5-87a044899147', 'add', '{"id":"01a2d9d9-a96a-8000-a450-d5e361bb7fa7","text":"keyed finished list 1","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250316949, 1483591250316949, 1483591250323791, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a991-7255-a801-a1d67d228cd0', '01a2d9d9-a962-72a1-8021-e785d310757f', 15, '01a2d9d9-a98c-7e4c-a37a-8c571d3b713b', 'add', '{"id":"01a2d9d9-a96a-8001-a450-d5e361bb7fa7","text":"keyed finished list 2","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250321181, 1483591250321181, 1483591250325280, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a995-73f8-9c8b-f8f6c40224b0', '01a2d9d9-a962-72a1-8021-e785d310757f', 16, '01a2d9d9-a991-7255-a801-a1d67d228cd0', 'add', '{"id":"01a2d9d9-a96b-8000-ac95-3d0dea69f15c","text":"keyed list, finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250328450, 1483591250328450, 1483591250329460, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a998-7686-a705-13cf80d56af1', '01a2d9d9-a962-72a1-8021-e785d310757f', 17, '01a2d9d9-a995-73f8-9c8b-f8f6c40224b0', 'add', '{"id":"01a2d9d9-a96b-8001-ac95-3d0dea69f15c","text":"keyed list, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250328450, 1483591250328450, 1483591250331833, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-a99b-7c61-9f5a-0a139318846a', '01a2d9d9-a962-72a1-8021-e785d310757f', 18, '01a2d9d9-a998-7686-a705-13cf80d56af1', 'add', '{"id":"01a2d9d9-a96b-8002-ac95-3d0dea69f15c","text":"keyed list, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591250331833, 1483591250331833, 1483591250335404, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-ad76-783e-8933-696b55b2f0ae', '01a2d9d9-a962-72a1-8021-e785d310757f', 19, '01a2d9d9-a99b-7c61-9f5a-0a139318846a', 'add', '{"id":"01a2d9d9-a962-7217-99ff-698b27449b6c","text":"exhausted","process":"old process (attempt 2)"}', 'client', NULL, NULL, 1, 2, 1483591251318600, 1483591251318600, 1483591251322286, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-ad88-741f-9f67-cf4152151489', '01a2d9d9-ad88-7563-b1a2-50c53d28bca5', 1, '', 'run', '{"text":"rate: used it"}', 'client', NULL, NULL, 1, 2, 1483591251336320, 1483591251336320, 1483591251338501, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-ad8a-7695-ace7-aecdb18290c9', '01a2d9d9-ad8a-7889-a8ea-0e506b4548ed', 1, '', 'run', '{"text":"backoff: failed once","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1483591251338501, 1483591251338501, 1483591251342157, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-ad8d-7592-8661-3039270e3bae', '01a2d9d9-ad8d-7907-88f3-b4fc49409d68', 1, '', 'run', '{"text":"stop: postponed","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1483591251341571, 1483591251341571, 1483591251354257, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-ad8d-7894-8eaf-45b437a6dbf3', '01a2d9d9-a962-72a1-8021-e785d310757f', 20, '01a2d9d9-ad76-783e-8933-696b55b2f0ae', 'add', '{"id":"01a2d9d9-ad88-741f-9f67-cf4152151489","text":"rate: used it","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591251342157, 1483591251342157, 1483591251349293, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-ad94-7204-9dea-ae44b6c04e1d', '01a2d9d9-a962-72a1-8021-e785d310757f', 21, '01a2d9d9-ad8d-7894-8eaf-45b437a6dbf3', 'add', '{"id":"01a2d9d9-ad8a-7695-ace7-aecdb18290c9","text":"backoff: failed once","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591251348156, 1483591251348156, 1483591251351830, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-ad9c-7381-b9fa-e6c09035ff76', '01a2d9d9-a962-72a1-8021-e785d310757f', 22, '01a2d9d9-ad94-7204-9dea-ae44b6c04e1d', 'add', '{"id":"01a2d9d9-ad8d-7592-8661-3039270e3bae","text":"stop: postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591251356242, 1483591251356242, 1483591251356889, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b24b-7528-918d-3fd566fcaf6e', '01a2d9d9-b24b-76f3-be93-160e9c40ca99', 1, '', 'run', '{"text":"rate: waiting"}', 'client', NULL, NULL, 1, 2, 1483591252555414, 1483591252555414, 1483591252558091, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b258-7021-93af-80850808d763', '01a2d9d9-b25a-7757-926d-602fdf23f70e', 1, '', 'run', '{"text":"serial, running","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1483591252570442, 1483591252570442, 1483591252571285, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b25d-72cf-9704-90ab858d5ad3', '01a2d9d9-a962-72a1-8021-e785d310757f', 23, '01a2d9d9-ad9c-7381-b9fa-e6c09035ff76', 'add', '{"id":"01a2d9d9-b258-7021-93af-80850808d763","text":"serial, running","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591252573202, 1483591252573202, 1483591252573716, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b25e-7662-83e3-1fc7653a2e68', '01a2d9d9-b25e-76f5-af46-c26b5f0d8b55', 1, '', 'run', '{"text":"serial, low"}', 'client', NULL, NULL, 1, 2, 1483591252574433, 1483591252574433, 1483591252582992, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 1, NULL, NULL),
('01a2d9d9-b266-7a5f-b5c5-ba76a75d4199', '01a2d9d9-b267-70c8-a5fc-8dcca60aa315', 1, '', 'run', '{"text":"serial, normal"}', 'client', NULL, NULL, 1, 2, 1483591252582992, 1483591252582992, 1483591252603293, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b268-7dd2-ae9a-a00cb9295ff5', '01a2d9d9-b269-7010-9618-8688c8af513b', 1, '', 'run', '{"text":"serial, high"}', 'client', NULL, NULL, 1, 2, 1483591252584981, 1483591252584981, 1483591252588137, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, -1, NULL, NULL),
('01a2d9d9-b283-7997-be6c-ac16d727e224', '01a2d9d9-b28b-70b3-93d0-b3fe96954192', 1, '', 'run', '{"text":"running its last attempt","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1483591252615405, 1483591252615405, 1483591252620371, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b28d-70b3-9159-699c186d98db', '01a2d9d9-a962-72a1-8021-e785d310757f', 24, '01a2d9d9-b25d-72cf-9704-90ab858d5ad3', 'add', '{"id":"01a2d9d9-b283-7997-be6c-ac16d727e224","text":"running its last attempt","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591252621064, 1483591252621064, 1483591252622193, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b740-7021-a231-0723a0d65539', '01a2d9d9-a962-72a1-8021-e785d310757f', 25, '01a2d9d9-b28d-70b3-9159-699c186d98db', 'add', '{"id":"01a2d9d9-b283-7997-be6c-ac16d727e224","text":"running its last attempt","process":"old process (attempt 2)"}', 'client', NULL, NULL, 1, 2, 1483591253824653, 1483591253824653, 1483591253826701, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b743-70dd-b337-c7b5d1abe90f', '01a2d9d9-b743-722d-895f-493b2d1c4aa4', 1, '', 'run', '{"text":"keyed, running","fault":"hang"}', 'client', 'keyed, running', '8c47f3220e522359e9f7e7654346dfc1e843b7067db1ffe16f8f8a528a203cce', 1, 2, 1483591253827111, 1483591253827111, 1483591253827495, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b744-70df-92dc-0127465a400a', '01a2d9d9-a962-72a1-8021-e785d310757f', 26, '01a2d9d9-b740-7021-a231-0723a0d65539', 'add', '{"id":"01a2d9d9-b743-70dd-b337-c7b5d1abe90f","text":"keyed, running","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591253828071, 1483591253828071, 1483591253830621, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b746-7e16-b208-9e3611101923', '01a2d9d9-b746-7e98-bee4-a2fceeb453cf', 1, '', 'run', '{"text":"waiting <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', NULL, NULL, 1, 2, 1483591253830935, 1483591253830935, 1483591253831235, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b747-7305-b490-6ad887914537', '01a2d9d9-b747-73e0-8bb8-a1dbb94165ae', 1, '', 'run', '{"text":"traced"}', 'client', NULL, NULL, 1, 2, 1483591253831235, 1483591253831235, 1483591253833104, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2d9d9-b748-7837-8c14-2deae9bfca9c', '01a2d9d9-b748-78d8-bb16-3117e1077c69', 1, '', 'run', '{"text":"keyed, waiting"}', 'client', 'keyed, waiting', '3d7ea6e9d4daff821aa927621b89f89378bc91bf0c6e37774aa00a92acdc64b1', 1, 2, 1483591253832561, 1483591253832561, 1483591253841167, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b749-7161-bcf7-12e61c6eb947', '01a2d9d9-b749-71e5-adfc-60ae8447ed03', 1, '', 'run_many', '[{"text":"waiting twin"},{"text":"waiting twin"}]', 'client', NULL, NULL, 1, 2, 1483591253833104, 1483591253833104, 1483591253846771, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b75a-72fc-8052-82f6d0800fc7', '01a2d9d9-b75a-73e0-90aa-0dc57b51b80a', 1, '', 'run', '{"text":"cancelled"}', 'client', NULL, NULL, 0, 2, 1483591253850235, 1483594853850235, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b75e-7e2f-8358-cc3aac53f2b0', '01a2d9d9-b75f-7000-82b3-ded52023472b', 1, '', 'run', '{"text":"delayed"}', 'client', NULL, NULL, 0, 2, 1483591253854979, 1483594853854979, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b75f-74f8-ac76-09b5c09774a2', '01a2d9d9-b75f-7570-8ec8-10c2f0c32918', 1, '', 'run', '{"text":"delay: in a queue"}', 'client', NULL, NULL, 0, 2, 1483591253855340, 1483594853855340, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b75f-7d29-8904-052b627210c5', '01a2d9d9-b75f-7dc7-b591-013e220e8502', 1, '', 'run', '{"text":"keyed, delayed"}', 'client', 'keyed, delayed', '10a74dab8939551fe004dc6cf553526c2212ab1300f2886c6d3f575553bd3ea4', 0, 2, 1483591253855887, 1483594853855887, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b760-72fc-b689-9aab25ee2d37', '01a2d9d9-b760-7388-a3f1-a1bc52522827', 1, '', 'run_many', '[{"text":"keyed delayed list 1"},{"text":"keyed delayed list 2"}]', 'client', 'keyed delayed list 1', '94c2a9599b4973fa0cad642e022b23475bdfa71d5b5a6494a0a6fce8fafb9247', 0, 2, 1483591253856216, 1483594853856216, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b762-7931-ba0b-05b05753f0a9', '01a2d9d9-b762-7997-ba18-b25afda9236b', 1, '', 'run', '{"text":"in the future"}', 'client', NULL, NULL, 0, 2, 1483591253858614, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b762-7de0-83fc-cb31ac76c036', '01a2d9d9-b762-7e59-a622-360224e7c6de', 1, '', 'run', '{"text":"keyed, in the future"}', 'client', 'keyed, in the future', '1668037bc653e43a3b5be3bff27104452a56b400ce08737ee433ddfaf6ce5abb', 0, 2, 1483591253858928, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b763-731b-b596-1f09a284e09f', '01a2d9d9-b763-7373-9cff-983a42b6656c', 1, '', 'run_many', '[{"text":"future list 1"},{"text":"future list 2"}]', 'client', NULL, NULL, 0, 2, 1483591253859212, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b763-7b9c-b7a7-66ab915781b7', '01a2d9d9-b763-7c43-8db0-61f3addbabdb', 1, '', 'emit_job', '{"Text":"emitted","Keyed":false,"Delay":0}', 'client', NULL, NULL, 1, 2, 1483591253859784, 1483591253859784, 1483591253861277, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b766-774b-9113-ed2cf564b1ef', '01a2d9d9-b763-7c43-8db0-61f3addbabdb', 2, '01a2d9d9-b763-7b9c-b7a7-66ab915781b7', 'emit_job', '{"Text":"emitted with a delay","Keyed":false,"Delay":3600000000000}', 'client', NULL, NULL, 1, 2, 1483591253862530, 1483591253862530, 1483591253862924, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b767-740a-bc36-f790d9d6a6e5', '01a2d9d9-b763-7c43-8db0-61f3addbabdb', 3, '01a2d9d9-b766-774b-9113-ed2cf564b1ef', 'emit_job', '{"Text":"keyed, emitted","Keyed":true,"Delay":0}', 'client', NULL, NULL, 1, 2, 1483591253863278, 1483591253863278, 1483591253863722, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b768-77e3-a52f-69065d84f151', '01a2d9d9-b768-786b-bf3b-954003ecc746', 1, '', 'emit_job', '{"Text":"emitted by an actor that is gone","Keyed":false,"Delay":0}', 'client', NULL, NULL, 1, 2, 1483591253864534, 1483591253864534, 1483591253865430, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b76e-7d5c-9fd0-840e5456dbba', '01a2d9d9-b76e-7ea0-88dd-556195e511cb', 1, '', 'replace', '{"next":{"input":{"text":"key finished 🙂"}}}', 'client', NULL, NULL, 1, 2, 1483591253870941, 1483591253870941, 1483591253871375, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b76f-74ec-87bd-050a9cb356f3', '01a2d9d9-b76f-760c-8c04-f25a7f4b2b7e', 1, '', 'replace', '{"next":{"input":{"text":"key given up","fault":"give up"}}}', 'client', NULL, NULL, 1, 2, 1483591253871375, 1483591253871375, 1483591253874145, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b770-794f-a7ca-c0a686fa4019', '01a2d9d9-a962-72a1-8021-e785d310757f', 27, '01a2d9d9-b744-70df-92dc-0127465a400a', 'add', '{"id":"01a2d9d9-b76e-7d5c-9fd0-840e5456dbba","text":"key finished 🙂","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591253872644, 1483591253872644, 1483591253875825, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b770-79a5-a3a2-f95910a209f6', '01a2d9d9-b770-7ac6-a35e-028ca710f2f6', 1, '', 'replace', '{"next":{"input":{"text":"key postponed","fault":"postpone"}}}', 'client', NULL, NULL, 1, 2, 1483591253872644, 1483591253872644, 1483591253883356, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b772-7f14-880a-ee54c5b616a0', '01a2d9d9-a962-72a1-8021-e785d310757f', 28, '01a2d9d9-b770-794f-a7ca-c0a686fa4019', 'add', '{"id":"01a2d9d9-b76f-74ec-87bd-050a9cb356f3","text":"key given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591253875000, 1483591253875000, 1483591253877215, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b77b-7e6a-bb83-76c56f6db9c5', '01a2d9d9-a962-72a1-8021-e785d310757f', 29, '01a2d9d9-b772-7f14-880a-ee54c5b616a0', 'add', '{"id":"01a2d9d9-b770-79a5-a3a2-f95910a209f6","text":"key postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591253885351, 1483591253885351, 1483591253887387, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b787-7e6c-99c6-c92b23daf68a', '01a2d9d9-b788-7013-a0c5-06f717202631', 1, '', 'replace', '{"next":{"input":{"text":"key running","fault":"hang"}}}', 'client', NULL, NULL, 1, 2, 1483591253895986, 1483591253895986, 1483591253896553, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b789-7161-8c50-d7449ef0b8da', '01a2d9d9-a962-72a1-8021-e785d310757f', 30, '01a2d9d9-b77b-7e6a-bb83-76c56f6db9c5', 'add', '{"id":"01a2d9d9-b787-7e6c-99c6-c92b23daf68a","text":"key running","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591253897104, 1483591253897104, 1483591253897472, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b78a-7267-b902-6c0b9ccb04b2', '01a2d9d9-b78a-72e8-8b72-45a3160be6ac', 1, '', 'replace', '{"next":{"input":{"text":"key replaced while it runs, first","fault":"hang"}}}', 'client', NULL, NULL, 1, 2, 1483591253898171, 1483591253898171, 1483591253898868, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b78b-7bdc-afbb-020911c4b551', '01a2d9d9-a962-72a1-8021-e785d310757f', 31, '01a2d9d9-b789-7161-8c50-d7449ef0b8da', 'add', '{"id":"01a2d9d9-b78a-7267-b902-6c0b9ccb04b2","text":"key replaced while it runs, first","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483591253899791, 1483591253899791, 1483591253900222, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b78c-7ac3-9b8b-29f698615a29', '01a2d9d9-b78a-72e8-8b72-45a3160be6ac', 2, '01a2d9d9-b78a-7267-b902-6c0b9ccb04b2', 'replace', '{"next":{"input":{"text":"key replaced while it runs, second"}}}', 'client', NULL, NULL, 1, 2, 1483591253900716, 1483591253900716, 1483591253901420, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b78d-7329-8522-a05882b08eac', '01a2d9d9-b78d-76bb-a67f-290afd421b78', 1, '', 'replace', '{"next":{"input":{"text":"key waiting, <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}}}', 'client', NULL, NULL, 1, 2, 1483591253901420, 1483591253901420, 1483591253903366, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b78e-72fb-96b4-4c57f6d05e76', '01a2d9d9-b78a-72e8-8b72-45a3160be6ac', 3, '01a2d9d9-b78c-7ac3-9b8b-29f698615a29', 'run', '{"text":"key replaced while it runs, second"}', 'reminder', NULL, NULL, 1, 2, 1483591253902000, 1483591253902000, 1483591253914850, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b78e-79ba-802e-c2f03e848a1c', '01a2d9d9-b78e-7a34-a77c-bdcef464baab', 1, '', 'replace', '{"next":{"input":{"text":"key moved, first"},"due":"2200-01-02T03:04:05.678901Z"}}', 'client', NULL, NULL, 1, 2, 1483591253902652, 1483591253902652, 1483591253916296, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b78f-7568-ac61-b40258e82561', '01a2d9d9-b78e-7a34-a77c-bdcef464baab', 2, '01a2d9d9-b78e-79ba-802e-c2f03e848a1c', 'replace', '{"next":{"input":{"text":"key moved, second"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1483591253903366, 1483591253903366, 1483591253916807, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b791-7d96-872e-d92033633eea', '01a2d9d9-b796-77f8-b506-ff74201268ad', 1, '', 'replace', '{"next":{"input":{"text":"key in the future"},"due":"2200-01-02T03:04:05.678901Z"}}', 'client', NULL, NULL, 1, 2, 1483591253910504, 1483591253910504, 1483591253917736, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b797-7b19-bc19-697dc99f81de', '01a2d9d9-b79a-722e-9e60-a9e6fc3c296b', 1, '', 'replace', '{"next":{"input":{"text":"key cancelled"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1483591253914124, 1483591253914124, 1483591253919564, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b79a-7cd1-aef0-87a058b07355', '01a2d9d9-b79a-7d47-ab71-25bd9353ad16', 1, '', 'replace', '{"next":{"input":{"text":"key with an unhandled cancel"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1483591253914850, 1483591253914850, 1483591253920876, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b79b-7610-b5cb-e2e99bbc0367', '01a2d9d9-b79b-7852-94e1-3954d9f5d548', 1, '', 'replace', '{"next":{"input":{"text":"key with an unhandled call, first"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1483591253915529, 1483591253915529, 1483591253921693, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b79c-7458-a3ac-c3a7249f16c9', '01a2d9d9-b79c-7500-bf08-50604f13ac21', 1, '', 'replace', '{"next":{"input":{"text":"key for the new process, first"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1483591253916296, 1483591253916296, 1483591253924092, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b79c-7c23-bbce-e34e6af135ac', '01a2d9d9-b79a-722e-9e60-a9e6fc3c296b', 2, '01a2d9d9-b797-7b19-bc19-697dc99f81de', 'replace', '{}', 'client', NULL, NULL, 1, 2, 1483591253916807, 1483591253916807, 1483591253920134, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b79d-7420-bb68-b9053ea04bcc', '01a2d9d9-b763-7c43-8db0-61f3addbabdb', 4, '01a2d9d9-b767-740a-bc36-f790d9d6a6e5', 'emit_key_job', '{"text":"key emitted"}', 'client', NULL, NULL, 1, 2, 1483591253917285, 1483591253917285, 1483591253934357, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b7bb-77e8-a12f-1eac15845559', '01a2d9d9-b7bd-7c66-8ed6-0ebd5efd88f1', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483591253949780, 1483591253949780, 1483591253950852, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b7bf-7587-9d72-29d707321a38', '01a2d9d9-b7bf-761e-b915-843a3b968492', 1, '', 'emit', '{"text":"effect","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1483591253951380, 1483591253951380, 1483591253952058, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b7c0-7a16-a6fd-657a0fab9f57', '01a2d9d9-b7c0-7a91-acc9-897ddfc5c46f', 1, '', 'emit', '{"text":"pending effect"}', 'client', NULL, NULL, 1, 2, 1483591253952675, 1483591253952675, 1483591253953320, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b7c2-72aa-b07f-de78fe47b79d', '01a2d9d9-b7c2-7835-8402-a063920f87b5', 1, '', 'emit', '{"text":"traced effect"}', 'client', NULL, NULL, 1, 2, 1483591253954521, 1483591253954521, 1483591253955656, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2d9d9-b7c7-71f2-a1bc-8ea18948b96a', '01a2d9d9-b7c7-7270-b747-0967ef2948ae', 1, '', 'add', '{"text":"1"}', 'client', NULL, NULL, 1, 2, 1483591253959142, 1483591253959142, 1483591253960210, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b7c8-7a79-8a07-503c0527d123', '01a2d9d9-b7bd-7c66-8ed6-0ebd5efd88f1', 2, '01a2d9d9-b7bb-77e8-a12f-1eac15845559', 'add', '{"text":"interrupted","fault":"hang"}', 'client', NULL, NULL, 0, 2, 1483591253960702, 1483591253960702, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b7c9-780d-8b68-c741c3b05b8f', '01a2d9d9-b7bd-7c66-8ed6-0ebd5efd88f1', 3, '01a2d9d9-b7c8-7a79-8a07-503c0527d123', 'add', '{"text":"behind 1"}', 'client', NULL, NULL, 0, 2, 1483591253961540, 1483591253961540, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b7c9-7d77-8b38-056bbccf7f44', '01a2d9d9-b7bd-7c66-8ed6-0ebd5efd88f1', 4, '01a2d9d9-b7c9-780d-8b68-c741c3b05b8f', 'add', '{"text":"behind 2"}', 'client', NULL, NULL, 0, 2, 1483591253961902, 1483591253961902, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b7ca-737c-9484-313584188b61', '01a2d9d9-b7c7-7270-b747-0967ef2948ae', 2, '01a2d9d9-b7c7-71f2-a1bc-8ea18948b96a', 'add', '{"text":"2"}', 'client', NULL, NULL, 0, 2, 1483591253962238, 1483591253962238, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b7ca-77d6-a38e-02057ed209fb', '01a2d9d9-b7c7-7270-b747-0967ef2948ae', 3, '01a2d9d9-b7ca-737c-9484-313584188b61', 'add', '{"text":"3"}', 'client', NULL, NULL, 0, 2, 1483591253962524, 1483591253962524, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b7ca-7bf7-8f5a-ab419a1e3819', '01a2d9d9-b7c7-7270-b747-0967ef2948ae', 4, '01a2d9d9-b7ca-77d6-a38e-02057ed209fb', 'add', '{"text":"4"}', 'client', NULL, NULL, 0, 2, 1483591253962795, 1483591253962795, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b7cb-7094-929f-3f672c2891d4', '01a2d9d9-b7cb-7135-9e74-e835cefab2ae', 1, '', 'add', '{"text":"waiting"}', 'client', 'key', 'ee16dc806b42f0e621ff79874fa432c9d2621022b681e89e1fbb7520948f77df', 0, 2, 1483591253963062, 1483591253963062, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b7cb-7855-a0f8-7be83664a156', '01a2d9d9-b7cb-78f9-9d51-545475af613e', 1, '', 'add', '{"text":"message"}', 'client', NULL, NULL, 0, 2, 1483591253963565, 1483591253963565, NULL, 'live', NULL, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2d9d9-b7cb-7da5-8911-32e59a824d7a', '01a2d9d9-b7cb-7e27-b3ed-1a75bff54988', 1, '', 'run', '{"text":"starting"}', 'client', NULL, NULL, 0, 2, 1483591253963906, 1483591253963906, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b7cc-7edc-86b2-5973824c4074', '01a2d9d9-b7cd-7041-a4f4-6e7e741b9413', 1, '', 'run', '{"text":"unstarted"}', 'client', NULL, NULL, 0, 2, 1483591253964992, 1483591253964992, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b7cd-7482-9876-e282a64fbf3e', '01a2d9d9-b7cd-7521-9871-641cdbaac24a', 1, '', 'run', '{"text":"keyed, unstarted"}', 'client', 'keyed, unstarted', 'f9b4e623d3abe4654437045ca3c9dfad9e9a25cf0f6a51e74fe6cbd3e56a7fe9', 0, 2, 1483591253965316, 1483591253965316, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b7cd-79d6-83ab-0940bedc2057', '01a2d9d9-b7cd-7a4e-8949-08088bffb2d8', 1, '', 'run_many', '[{"text":"unstarted list 1"},{"text":"unstarted list 2"}]', 'client', NULL, NULL, 0, 2, 1483591253965658, 1483591253965658, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b7cd-7e95-8a1b-3f972c23801b', '01a2d9d9-b7ce-72b2-bc6b-df0d9030e52b', 1, '', 'run', '{"text":"in a transaction"}', 'client', NULL, NULL, 0, 2, 1483591253966090, 1483591253966090, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b7ce-747b-879e-57c3716728e1', '01a2d9d9-b7ce-76cc-a168-5fd3bd9986ee', 1, '', 'run', '{"text":"keyed, in a transaction"}', 'client', 'keyed, in a transaction', '844d081812e553ecb4880127cea56b174af34d9a8991eeb505669db6e84d1de0', 0, 2, 1483591253966341, 1483591253966341, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b7ce-7866-a879-29c148e378b6', '01a2d9d9-b7ce-79a0-a3d1-c3c843a381cb', 1, '', 'run_many', '[{"text":"list in a transaction 1"},{"text":"list in a transaction 2"}]', 'client', NULL, NULL, 0, 2, 1483591253966586, 1483591253966586, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b7cf-7134-9998-cdc0c0a7114e', '01a2d9d9-b79b-7852-94e1-3954d9f5d548', 2, '01a2d9d9-b79b-7610-b5cb-e2e99bbc0367', 'replace', '{"next":{"input":{"text":"key with an unhandled call, second"}}}', 'client', NULL, NULL, 0, 2, 1483591253967118, 1483591253967118, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b7cf-7628-889d-0256ac919f31', '01a2d9d9-b79a-7d47-ab71-25bd9353ad16', 2, '01a2d9d9-b79a-7cd1-aef0-87a058b07355', 'replace', '{}', 'client', NULL, NULL, 0, 2, 1483591253967422, 1483591253967422, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2d9d9-b7cf-7ba5-9495-493db5e1f9af', '01a2d9d9-b7d2-790a-8274-796ada4d3490', 1, '', 'replace', '{"next":{"input":{"text":"key in a transaction"}}}', 'client', NULL, NULL, 0, 2, 1483591253970295, 1483591253970295, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO lockstep_paused ("instance_id", "paused_at") VALUES
('01a2d9d9-9f21-74a3-a7f3-60d0197dc4b6', 1483591247655472),
('01a2d9d9-9f23-769f-8543-5ae9e33fa632', 1483591247656911),
('01a2d9d9-a92f-7d34-b7ff-a7b6f94762a9', 1483591250225694),
('01a2d9d9-a946-7281-8ace-6cc4ec603477', 1483591250248126);
INSERT INTO lockstep_processes ("id", "kind", "host", "pid", "metadata", "locked", "started_at", "beat_at", "stopped_at", "watched_until", "questions", "state") VALUES
('01a2d9d9-9eff-7ab7-b515-8fa02cf41102', 'runtime', 'example', 23274, '{"types":"4ae864887e82","run":"running","schedules":["4583e2cef2a5","97f24b38ce2c"],"main":"github.com/lockstep-go/lockstep/app","executable":"lX0gFVECyQwyF2QW"}', 1, 1483591247635714, 1483591252647688, NULL, 0, NULL, 'running');
INSERT INTO lockstep_queue_limits ("queue", "partition_key", "full_at", "stopped_until") VALUES
('hourly', '/backoff', 1483594851347081, 0),
('hourly', '/rate', 1483594851339953, 0),
('hourly', '/stop', 1483594851355008, 1483594851357275),
('mails', '/ann', 1483594848953414, 0),
('mails', '/zoë', 1483594848953414, 0);
INSERT INTO lockstep_queued ("instance_id", "sequence", "message_id") VALUES
('01a2d9d9-a42e-77fa-830d-8c2d70e9164e', 4, '01a2d9d9-a432-77e5-9c06-f527f30da48b'),
('01a2d9d9-a44a-70ed-91ef-c510cdbfb370', 2, '01a2d9d9-a44a-7b56-961e-6b2aa75941ac'),
('01a2d9d9-a929-7801-a452-6545efae4e42', 3, '01a2d9d9-a92b-7712-96be-4e371e0f8305'),
('01a2d9d9-a92c-73a9-b405-3484036bd4de', 2, '01a2d9d9-a92c-7b16-951b-e60158302b90'),
('01a2d9d9-a92d-7319-9e43-1f7493725f55', 2, '01a2d9d9-a92d-7994-acb8-f67ee0a5d671'),
('01a2d9d9-a946-7281-8ace-6cc4ec603477', 3, '01a2d9d9-a94a-7220-ab73-97b5c492221a'),
('01a2d9d9-a946-7281-8ace-6cc4ec603477', 4, '01a2d9d9-a94b-7b36-8227-db6ee5648253'),
('01a2d9d9-a946-7281-8ace-6cc4ec603477', 5, '01a2d9d9-a94c-756b-9244-3afc770a2d9c'),
('01a2d9d9-b7bd-7c66-8ed6-0ebd5efd88f1', 3, '01a2d9d9-b7c9-780d-8b68-c741c3b05b8f'),
('01a2d9d9-b7bd-7c66-8ed6-0ebd5efd88f1', 4, '01a2d9d9-b7c9-7d77-8b38-056bbccf7f44'),
('01a2d9d9-b7c7-7270-b747-0967ef2948ae', 3, '01a2d9d9-b7ca-77d6-a38e-02057ed209fb'),
('01a2d9d9-b7c7-7270-b747-0967ef2948ae', 4, '01a2d9d9-b7ca-7bf7-8f5a-ab419a1e3819');
INSERT INTO lockstep_ready ("instance_id", "actor_type", "priority", "due_at") VALUES
('01a2d9d9-9f21-74a3-a7f3-60d0197dc4b6', 'log', 0, 9223372036854775807),
('01a2d9d9-9f23-769f-8543-5ae9e33fa632', 'log', 0, 9223372036854775807),
('01a2d9d9-a929-7801-a452-6545efae4e42', 'log', 0, 1483594850218924),
('01a2d9d9-a92c-73a9-b405-3484036bd4de', 'log', 0, 7258215845678901),
('01a2d9d9-a92d-7319-9e43-1f7493725f55', 'log', 0, 1483595156783173),
('01a2d9d9-a946-7281-8ace-6cc4ec603477', 'log', 0, 9223372036854775807),
('01a2d9d9-b75f-7000-82b3-ded52023472b', 'job:plain', 0, 1483594853854979),
('01a2d9d9-b75f-7570-8ec8-10c2f0c32918', 'job:limited', 0, 1483594853855340),
('01a2d9d9-b75f-7dc7-b591-013e220e8502', 'job:plain', 0, 1483594853855887),
('01a2d9d9-b760-7388-a3f1-a1bc52522827', 'job:plain', 0, 1483594853856216),
('01a2d9d9-b762-7997-ba18-b25afda9236b', 'job:plain', 0, 7258215845678901),
('01a2d9d9-b762-7e59-a622-360224e7c6de', 'job:plain', 0, 7258215845678901),
('01a2d9d9-b763-7373-9cff-983a42b6656c', 'job:plain', 0, 7258215845678901),
('01a2d9d9-b79a-7d47-ab71-25bd9353ad16', 'job:with_key', 0, 1483591253967422),
('01a2d9d9-b79b-7852-94e1-3954d9f5d548', 'job:with_key', 0, 1483591253967118),
('01a2d9d9-b7c7-7270-b747-0967ef2948ae', 'log', 0, 1483591253962238),
('01a2d9d9-b7cb-7135-9e74-e835cefab2ae', 'log', 0, 1483591253963062),
('01a2d9d9-b7cb-78f9-9d51-545475af613e', 'log', 0, 1483591253963565),
('01a2d9d9-b7cd-7041-a4f4-6e7e741b9413', 'job:plain', 0, 1483591253964992),
('01a2d9d9-b7cd-7521-9871-641cdbaac24a', 'job:plain', 0, 1483591253965316),
('01a2d9d9-b7cd-7a4e-8949-08088bffb2d8', 'job:plain', 0, 1483591253965658),
('01a2d9d9-b7ce-72b2-bc6b-df0d9030e52b', 'job:plain', 0, 1483591253966090),
('01a2d9d9-b7ce-76cc-a168-5fd3bd9986ee', 'job:plain', 0, 1483591253966341),
('01a2d9d9-b7ce-79a0-a3d1-c3c843a381cb', 'job:plain', 0, 1483591253966586),
('01a2d9d9-b7d2-790a-8274-796ada4d3490', 'job:with_key', 0, 1483591253970295);
INSERT INTO lockstep_reminders ("instance_id", "operation", "key", "actor_type", "arguments", "interval", "calendar", "catch_up", "next_at", "due_at", "tries") VALUES
('01a2d9d9-9f21-74c6-83d0-30f09c5749e8', 'due', '4583e2cef2a5', 'lockstep:schedule', '"4583e2cef2a5"', 0, 'Europe/Berlin 0 9 1 4 *', 'latest', 1491202800000000, 1491202800000000, 0),
('01a2d9d9-9f22-76ca-b2e5-8c2efc965475', 'due', '97f24b38ce2c', 'lockstep:schedule', '"97f24b38ce2c"', 0, 'UTC 30 3 14 7 *', 'latest', 1500175800000000, 1500175800000000, 0),
('01a2d9d9-a438-7ed5-b5bc-9c0d6ece679c', 'daily', '', 'mailer', '{}', 0, 'UTC 0 9 * * *', 'latest', 1483606800000000, 1483606800000000, 0),
('01a2d9d9-a93e-7cda-9860-54fa119b7c4b', 'add', '🙂', 'log', '{"text":"again"}', 3153600000000000, '', 'latest', 1483594850240329, 1483594850240329, 0),
('01a2d9d9-a941-7156-ac2c-7f0be12cd105', 'add', 'cancel', 'log', '{"text":"cancelled"}', 0, '', 'latest', 7258215845678901, 7258215845678901, 0),
('01a2d9d9-a941-7156-ac2c-7f0be12cd105', 'add', 'keep', 'log', '{"text":"kept"}', 5400000000, '', 'all', 7258215845678901, 7258215845678901, 0),
('01a2d9d9-a941-7156-ac2c-7f0be12cd105', 'add', 'replace', 'log', '{"text":"replaced"}', 3600000000, '', 'latest', 7258215845678901, 7258215845678901, 0),
('01a2d9d9-a944-7a0c-bdb1-c15069b9aef6', 'add', '', 'log', '{"text":"once"}', 0, '', 'latest', 1483594850245408, 1483594850245408, 0),
('01a2d9d9-b78a-72e8-8b72-45a3160be6ac', 'run', '', 'job:with_key', '{"text":"key replaced while it runs, second"}', 0, '', 'latest', 1483591254014850, 1483591254014850, 0),
('01a2d9d9-b78e-7a34-a77c-bdcef464baab', 'run', '', 'job:with_key', '{"text":"key moved, second"}', 0, '', 'latest', 1483594853903366, 1483594853903366, 0),
('01a2d9d9-b796-77f8-b506-ff74201268ad', 'run', '', 'job:with_key', '{"text":"key in the future"}', 0, '', 'latest', 7258215845678901, 7258215845678901, 0),
('01a2d9d9-b79a-7d47-ab71-25bd9353ad16', 'run', '', 'job:with_key', '{"text":"key with an unhandled cancel"}', 0, '', 'latest', 1483594853914850, 1483594853914850, 0),
('01a2d9d9-b79b-7852-94e1-3954d9f5d548', 'run', '', 'job:with_key', '{"text":"key with an unhandled call, first"}', 0, '', 'latest', 1483594853915529, 1483594853915529, 0),
('01a2d9d9-b79c-7500-bf08-50604f13ac21', 'run', '', 'job:with_key', '{"text":"key for the new process, first"}', 0, '', 'latest', 1483594853916296, 1483594853916296, 0);
INSERT INTO lockstep_revocations ("position", "id", "principal", "session", "actor", "revoked_at") VALUES
(1, '01a2d9d9-a446-76ea-b680-d21351809ee2', '0a7dFxlEF93KxsMaAw6vTWmv5mx9Jn0Znf6ZtLHbEjg', '', '', 1483591248966463),
(2, '01a2d9d9-a447-7115-8f14-1d7d32d651a3', '', 'eHlKYOsF_I_Anjes1TxYI0u_B3BEj3J27xBOOet9MRg', '', 1483591248967087),
(3, '01a2d9d9-a447-7820-b59c-74f15ec1cc4c', 'mYBOciJh9dwBSzDQId3koMPDknM5j62af7WANoQtWOo', '', 'LgzGAR2ClZNsYhqwsvghyCJptfEWoO0CbrtSgvaV6bM', 1483591248967545);
INSERT INTO lockstep_row_changes ("source", "n") VALUES
('sales', 680147),
('sales/rows', 2742359);
INSERT INTO lockstep_runs ("instance_id", "id", "actor_type", "actor_id", "workflow", "status", "result", "rejection", "error_kind", "error_text", "first_sequence", "history_id", "started_at", "ended_at") VALUES
('01a2d9d9-a435-72cb-94c0-93f57844808b', '01a2d9d9-a435-71c2-8e56-a7a1149ab2d0', 'order', 'order', 'fulfil', 'running', NULL, NULL, NULL, NULL, 1, '', 1483591248949966, NULL);
INSERT INTO lockstep_schema_migrations ("version", "identity", "database", "installed_at") VALUES
(1, 'lockstep-go/sqlite', '01a2d9d9-9ef9-7533-9073-fb55c03dcd0d', 1483591247609341),
(2, 'lockstep-go/sqlite', '01a2d9d9-9efc-7a06-81f4-dd9debbbf69f', 1483591247612658);
INSERT INTO lockstep_sends ("position", "id", "instance_id", "message_id", "target_type", "target_id", "operation", "arguments", "idempotency_key", "fingerprint", "max_attempts", "available_at", "due_at", "tries", "meta", "caller", "priority") VALUES
(1, '01a2d9d9-a94f-70fb-907f-e84a99c9205e', '01a2d9d9-a94e-7386-b7a8-6053d97c624b', '01a2d9d9-a94e-7150-9e77-5d77a3b52acd', 'log', 'full', 'add', '{"text":"sent 1"}', NULL, NULL, 2, 1483591250255129, 1483595683456764, 1, NULL, NULL, 0),
(10, '01a2d9d9-a95f-7645-8cfc-cf755c68756b', '01a2d9d9-a95a-76ed-a0b7-090e2178fab0', '01a2d9d9-a95e-7ea8-a8df-e9b8ab88bdee', 'log', 'future receiver', 'add', '{"text":"too early"}', NULL, NULL, 2, 7258215845678901, 1483591250271423, 0, NULL, NULL, 0),
(11, '01a2d9d9-a960-7865-8921-054b0c059cd5', '01a2d9d9-a95a-76ed-a0b7-090e2178fab0', '01a2d9d9-a95f-7ef7-a994-ed4b85ee4550', 'log', 'traced send', 'add', '{"text":"send"}', NULL, NULL, 2, 1483591250272565, 1483591250272565, 0, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0),
(12, '01a2d9d9-b765-73fc-8c5f-9d16176b1ae6', '01a2d9d9-b763-7c43-8db0-61f3addbabdb', '01a2d9d9-b763-7b9c-b7a7-66ab915781b7', 'job:plain', '01a2d9d9-b763-7b9c-b7a7-66ab915781b7-0', 'run', '{"text":"emitted"}', NULL, NULL, 2, 1483591253861277, 1483591253861277, 0, NULL, NULL, 0),
(13, '01a2d9d9-b766-7df0-85c1-cf897ebde6ae', '01a2d9d9-b763-7c43-8db0-61f3addbabdb', '01a2d9d9-b766-774b-9113-ed2cf564b1ef', 'job:plain', '01a2d9d9-b766-774b-9113-ed2cf564b1ef-0', 'run', '{"text":"emitted with a delay"}', NULL, NULL, 2, 1483594853862924, 1483591253862924, 0, NULL, NULL, 0),
(14, '01a2d9d9-b767-7adf-a6a4-f96484d5e323', '01a2d9d9-b763-7c43-8db0-61f3addbabdb', '01a2d9d9-b767-740a-bc36-f790d9d6a6e5', 'job:plain', 'key-fcb0d2052fbf81a6f0046126e9a822e6', 'run', '{"text":"keyed, emitted"}', 'keyed, emitted', 'c67420a852ecca02da4f10bbf314db2c24662587b69d007c50dd9e678461ce79', 2, 1483591253863722, 1483591253863722, 0, NULL, NULL, 0),
(15, '01a2d9d9-b769-7668-9d66-cdfdf684fba4', '01a2d9d9-b768-786b-bf3b-954003ecc746', '01a2d9d9-b768-77e3-a52f-69065d84f151', 'job:plain', '01a2d9d9-b768-77e3-a52f-69065d84f151-0', 'run', '{"text":"emitted by an actor that is gone"}', NULL, NULL, 2, 1483591253865430, 0, 0, NULL, NULL, 0),
(16, '01a2d9d9-b7ae-734b-af7b-e1779b8ceb7c', '01a2d9d9-b763-7c43-8db0-61f3addbabdb', '01a2d9d9-b79d-7420-bb68-b9053ea04bcc', 'job:with_key', 'for-key emitted', 'replace', '{"next":{"input":{"text":"key emitted"}}}', NULL, NULL, 2, 1483591253934357, 1483591253934357, 0, NULL, NULL, 0),
(2, '01a2d9d9-a94f-7135-afe9-419e43bf532c', '01a2d9d9-a94e-7386-b7a8-6053d97c624b', '01a2d9d9-a94e-7150-9e77-5d77a3b52acd', 'log', 'full', 'add', '{"text":"sent 2"}', NULL, NULL, 2, 1483591250255129, 9223372036854775807, 0, NULL, NULL, 0),
(3, '01a2d9d9-a952-7093-b40e-d545c5ffd199', '01a2d9d9-a94e-7386-b7a8-6053d97c624b', '01a2d9d9-a950-719a-b523-49fd0f899b1f', 'log', 'full', 'add', '{"text":"sent 3"}', NULL, NULL, 2, 1483591250258916, 9223372036854775807, 0, NULL, NULL, 0),
(4, '01a2d9d9-a956-719c-8755-bed23cf7d5fe', '01a2d9d9-a94e-7386-b7a8-6053d97c624b', '01a2d9d9-a955-73f7-bac9-6f4419c32088', 'log', 'full', 'add', '{"text":"sent 4"}', NULL, NULL, 2, 1483591250262118, 1483591250262118, 0, NULL, NULL, 0),
(5, '01a2d9d9-a95b-733a-bf80-b2bca37b5c66', '01a2d9d9-a95a-76ed-a0b7-090e2178fab0', '01a2d9d9-a956-7ee8-87d8-11ec4bb50a18', 'log', 'receiver', 'add', '{"text":"1"}', NULL, NULL, 2, 1483591250267244, 1483591250267244, 0, NULL, NULL, 0),
(6, '01a2d9d9-a95b-7343-934a-9c6b60c9e960', '01a2d9d9-a95a-76ed-a0b7-090e2178fab0', '01a2d9d9-a956-7ee8-87d8-11ec4bb50a18', 'log', 'receiver', 'add', '{"text":"2"}', NULL, NULL, 2, 1483591250267244, 1483591250267244, 0, NULL, NULL, 0),
(7, '01a2d9d9-a95b-735a-8f99-29c8aadd6968', '01a2d9d9-a95a-76ed-a0b7-090e2178fab0', '01a2d9d9-a956-7ee8-87d8-11ec4bb50a18', 'log', 'receiver', 'add', '{"text":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 2, 1483591250267244, 1483591250267244, 0, NULL, NULL, 0),
(8, '01a2d9d9-a95d-7bbe-a50f-bdc1c5bf6013', '01a2d9d9-a95a-76ed-a0b7-090e2178fab0', '01a2d9d9-a95c-7a4c-9773-1a06dbcc1f49', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1483591250269783, 1483591250269783, 0, NULL, NULL, 0),
(9, '01a2d9d9-a95d-7bce-816c-cce7c9bae59e', '01a2d9d9-a95a-76ed-a0b7-090e2178fab0', '01a2d9d9-a95c-7a4c-9773-1a06dbcc1f49', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1483591250269783, 1483591250269783, 0, NULL, NULL, 0);
INSERT INTO lockstep_tombstones ("instance_id", "message_id") VALUES
('01a2d9d9-a42e-77fa-830d-8c2d70e9164e', '01a2d9d9-a42f-76a1-b3a6-b94493d23bc4'),
('01a2d9d9-a42e-77fa-830d-8c2d70e9164e', '01a2d9d9-a432-77e5-9c06-f527f30da48b'),
('01a2d9d9-b75a-73e0-90aa-0dc57b51b80a', '01a2d9d9-b75a-72fc-8052-82f6d0800fc7'),
('01a2d9d9-b768-786b-bf3b-954003ecc746', '01a2d9d9-b768-77e3-a52f-69065d84f151');
INSERT INTO lockstep_writes ("id", "digest", "expires_at", "result") VALUES
('jobs', '', 4952551253965903, 'null'),
('keys', '', 4952551253967708, 'null'),
('the key', 'first', 4952551248965788, '"first by Zoë"');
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

-- Format 2, as testdata/app of commit 8a89a38 has left it. Written by TestWriteDumps; do not edit.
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
(3, 1482986745710205);
INSERT INTO lockstep_audit ("id", "request_key", "recorded_at", "operator", "via", "kind", "action", "resource", "resource_id", "reason", "detail", "arguments", "outcome", "summary", "result") VALUES
('01a2b5d1-a7bc-7de7-9e7c-8c73e91eb1b9', '01a2b5d1-a7bc-7de7-9e7c-8c73e91eb1b9', 1482986745788932, 'program', '', 'change', 'pause', 'instance', 'log/result in mailbox', '', '', NULL, 'done', '', NULL),
('01a2b5d1-a7c8-7ee9-b901-50cda6d5672e', '01a2b5d1-a7c8-7ee9-b901-50cda6d5672e', 1482986745801695, 'program', '', 'change', 'pause', 'instance', 'log/failure in mailbox', '', '', NULL, 'done', '', NULL),
('01a2b5d1-ac6c-75c6-9645-39a79214fc96', '01a2b5d1-ac6c-75c6-9645-39a79214fc96', 1482986746988429, 'program', '', 'change', 'retry', 'dead_letter', '01a2b5d1-ac5f-7063-8f7b-a32d480ec3f5', '', '', NULL, 'done', 'retried', NULL),
('01a2b5d1-ad16-7f10-a1c8-05a1ac421ece', '01a2b5d1-ad16-7f10-a1c8-05a1ac421ece', 1482986747159896, 'program', '', 'change', 'pause', 'instance', 'log/reborn', '', '', NULL, 'done', '', NULL),
('01a2b5d1-b1f4-7148-9f34-7d83ecdcf691', '01a2b5d1-b1f4-7148-9f34-7d83ecdcf691', 1482986748404124, 'program', '', 'change', 'pause', 'instance', 'log/paused and idle', '', '', NULL, 'done', '', NULL),
('01a2b5d1-b272-7d2f-b882-f01f61be4db5', '01a2b5d1-b272-7d2f-b882-f01f61be4db5', 1482986748530905, 'program', '', 'change', 'pause', 'instance', 'log/full', '', '', NULL, 'done', '', NULL);
INSERT INTO lockstep_broadcasts ("instance_id", "id", "actor_type", "actor_id", "revision", "previous", "message_id", "names", "shared", "owner", "claimed_at") VALUES
('01a2b5d1-acb3-72ad-92d2-84c479e0b70d', '01a2b5d1-acbf-7dfc-a0fd-bbd75a9a6e02', 'profile', 'zoë', 2, 0, '01a2b5d1-acbe-7d77-bba7-6b1f07e74f84', '["name"]', '{"name":"\"\u003cb\u003e\u0026''\\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;\""}', '01a2b5d1-a77c-789e-8ed0-54d6d6f42e44', 1482986747072064);
INSERT INTO lockstep_dead_letters ("id", "instance_id", "actor_type", "actor_id", "sequence", "operation", "arguments", "origin", "idempotency_key", "fingerprint", "attempts", "max_attempts", "enqueued_at", "available_at", "failed_at", "error_kind", "error_text", "stack", "meta", "replacement") VALUES
('01a2b5d1-ac23-7e55-b228-315cc498b749', '01a2b5d1-ac24-7686-b731-bfe17192cd7c', 'log', 'dead', 1, 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1482986746916315, 1482986746922956, 1482986746940020, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, ''),
('01a2b5d1-ac47-7921-9d0b-3a29fd73d149', '01a2b5d1-ac24-7686-b731-bfe17192cd7c', 'log', 'dead', 2, 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1482986746951760, 1482986746959784, 1482986746963539, 'panic', 'panic: broken', 'main.add', NULL, ''),
('01a2b5d1-ac5f-7063-8f7b-a32d480ec3f5', '01a2b5d1-ac5f-73c6-8828-0e9cc07bb1ee', 'log', 'retried', 1, 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1482986746975178, 1482986746975178, 1482986746980183, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, '01a2b5d1-ac70-7013-aac6-09f95d3ab631'),
('01a2b5d1-ac70-7013-aac6-09f95d3ab631', '01a2b5d1-ac5f-73c6-8828-0e9cc07bb1ee', 'log', 'retried', 3, 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1482986746992045, 1482986746992045, 1482986747018522, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, ''),
('01a2b5d1-aca2-7cfa-bbf8-60ed52bf0c9b', '01a2b5d1-ac94-7e48-8ee5-59ba7ea2b512', 'log', 'conflict', 0, 'add', '{"text":"second"}', 'actor', 'key', '6590ed8599ce72bddb9222cd5218740f207715c163f0992fee4e828ab1cdf638', 0, 2, 1482986747050097, 1482986747045547, 1482986747050097, 'idempotency conflict', 'the idempotency key was used with another arguments by message 01a2b5d1-ac94-79e1-8d87-826544b32d1a', '', NULL, '');
INSERT INTO lockstep_effects ("id", "instance_id", "message_id", "name", "queue", "partition_key", "priority", "weight", "arguments", "done", "failed", "attempts", "max_attempts", "tried_before", "owner", "due_at", "finished_at", "error_kind", "error_text", "meta", "state") VALUES
('01a2b5d1-a7cf-74a9-b0f9-259de148bd93', '01a2b5d1-a7ce-7510-9ee2-c2ccac3f8fb1', '01a2b5d1-a7ce-709a-b30c-9719053580bb', 'work', 'work', '', 0, 0, '{"text":"failed effect","fault":"fail"}', 'work_done', 'work_failed', 2, 2, 0, NULL, 4951946746888457, 1482986746899985, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2b5d1-ad32-71bf-a095-fd0154b371c6', '01a2b5d1-ad2e-7578-8919-2e5df74113d3', '01a2b5d1-ad2d-7e68-9897-ae69311a9489', 'mail', 'mails', '/ann', -1, 1, '"ann"', 'sent', NULL, 0, 36, 0, NULL, 1482986747186623, NULL, NULL, NULL, NULL, 'pending'),
('01a2b5d1-ad32-71d8-8f4a-6246e413c84a', '01a2b5d1-ad2e-7578-8919-2e5df74113d3', '01a2b5d1-ad2d-7e68-9897-ae69311a9489', 'mail', 'mails', '/zoë', -1, 1, '"zoë"', 'sent', NULL, 0, 36, 0, NULL, 1482986747186623, NULL, NULL, NULL, NULL, 'pending'),
('01a2b5d1-ad47-75ea-86c2-9148a7e2342f', '01a2b5d1-ad46-7c78-ba4e-3b3836ec8d61', '01a2b5d1-ad46-784c-938b-6fe2760436d8', 'work', 'work', '', 0, 0, '{"text":"last effect","fault":"hang in the last attempt"}', 'work_done', 'work_failed', 2, 2, 0, '01a2b5d1-a77c-789e-8ed0-54d6d6f42e44', 4951946748322110, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2b5d1-b20c-7e0a-b3fc-67caa3dced9c', '01a2b5d1-b20b-7379-9a8f-2191fd55c860', '01a2b5d1-b20a-7da5-a283-5875250cec3a', 'work', 'work', '', 0, 0, '{"text":"postponed effect","fault":"postpone"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1482990348436237, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2b5d1-b30f-74d1-a61c-5013582f0680', '01a2b5d1-b30d-7397-b71d-7d07e1dafe64', '01a2b5d1-b30d-71e5-a6e9-ef146cb2d35c', 'work', 'work', '', 0, 0, '{"text":"effect","fault":"hang"}', 'work_done', 'work_failed', 1, 2, 0, '01a2b5d1-a77c-789e-8ed0-54d6d6f42e44', 4951946748687394, NULL, NULL, NULL, NULL, 'pending'),
('01a2b5d1-b31c-7546-8e28-3fd69eaf17a1', '01a2b5d1-b31b-7026-b2d5-752d9ee67888', '01a2b5d1-b31a-7b85-bceb-c0c2a574d1c7', 'work', 'work', '', 0, 0, '{"text":"pending effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1482986748700380, NULL, NULL, NULL, NULL, 'pending'),
('01a2b5d1-b320-7662-bcf3-5ae531369fd3', '01a2b5d1-b31f-7109-84fd-5c44986116fc', '01a2b5d1-b31e-7a42-8081-24ce2cc275c2', 'work', 'work', '', 0, 0, '{"text":"traced effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1482986748704544, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', 'pending');
INSERT INTO lockstep_instances ("id", "actor_type", "actor_id", "head_sequence", "next_sequence", "head_id", "tail", "owner", "token", "generation", "lease_until", "paused_at", "revision", "message_id", "broadcast_revision", "broadcast_message_id", "history_id", "created_at", "last_used_at", "codec", "state_version", "state") VALUES
('01a2b5d1-a7b8-7458-b26a-7dd4632bdb74', 'log', 'result in mailbox', 2, 3, '01a2b5d1-a7dc-7e13-8ee4-42bd62e70214', '01a2b5d1-a7dc-7e13-8ee4-42bd62e70214', NULL, NULL, 1, -1132714179, 1482986745794050, 1, '01a2b5d1-a7b7-7c86-bc70-0d3a7c289c86', 0, '', '', 1482986745783979, 1482986745823032, 'json', 1, '{"lines":null,"last":""}'),
('01a2b5d1-a7bb-7b0d-ab78-3e8ae3f3ba5e', 'log', 'failure in mailbox', 2, 3, '01a2b5d1-a7dc-7b70-863b-dda0d11322cb', '01a2b5d1-a7dc-7b70-863b-dda0d11322cb', NULL, NULL, 1, -1551885927, 1482986745803118, 1, '01a2b5d1-a7bb-79b2-894e-e9ee647e709a', 0, '', '', 1482986745787678, 1482986745823032, 'json', 1, '{"lines":null,"last":""}'),
('01a2b5d1-a7ce-7510-9ee2-c2ccac3f8fb1', 'log', 'failed effect', 3, 3, '', '01a2b5d1-ac13-7ce8-8221-8412588bbb59', NULL, NULL, 2, -1131332180, NULL, 2, '01a2b5d1-ac13-7ce8-8221-8412588bbb59', 0, '', '', 1482986745806234, 1482986746906418, 'json', 1, '{"lines":["failed effect failed: 01a2b5d1-a7cf-74a9-b0f9-259de148bd93, 2 attempts, failed, \"\""],"last":""}'),
('01a2b5d1-ac24-7686-b731-bfe17192cd7c', 'log', 'dead', 4, 4, '', '01a2b5d1-ac57-777c-9b47-2b9f83700c15', NULL, NULL, 5, -723248433, NULL, 3, '01a2b5d1-ac57-777c-9b47-2b9f83700c15', 0, '', '', 1482986746916315, 1482986746974073, 'json', 1, '{"lines":["alive"],"last":"01a2b5d1-ac57-777c-9b47-2b9f83700c15"}'),
('01a2b5d1-ac5f-73c6-8828-0e9cc07bb1ee', 'log', 'retried', 5, 5, '', '01a2b5d1-ac7a-78d2-be7b-65f1fcb88f86', NULL, NULL, 3, -312462686, NULL, 4, '01a2b5d1-ac7a-78d2-be7b-65f1fcb88f86', 0, '', '', 1482986746975178, 1482986747021770, 'json', 1, '{"lines":["before","after"],"last":"01a2b5d1-ac7a-78d2-be7b-65f1fcb88f86"}'),
('01a2b5d1-ac94-7e48-8ee5-59ba7ea2b512', 'log', 'conflict', 2, 2, '', '01a2b5d1-ac94-79e1-8d87-826544b32d1a', NULL, NULL, 1, -102767026, NULL, 1, '01a2b5d1-ac94-79e1-8d87-826544b32d1a', 0, '', '', 1482986747028849, 1482986747037561, 'json', 1, '{"lines":["first"],"last":"01a2b5d1-ac94-79e1-8d87-826544b32d1a"}'),
('01a2b5d1-aca1-7ba4-a354-9605f7ead8aa', 'log', 'conflict sender', 2, 2, '', '01a2b5d1-aca1-79aa-8287-afb44623740b', NULL, NULL, 1, -558899088, NULL, 1, '01a2b5d1-aca1-79aa-8287-afb44623740b', 0, '', '', 1482986747041703, 1482986747045547, 'json', 1, '{"lines":null,"last":""}'),
('01a2b5d1-acb3-72ad-92d2-84c479e0b70d', 'profile', 'zoë', 3, 3, '', '01a2b5d1-acbe-7d77-bba7-6b1f07e74f84', NULL, NULL, 2, -1266546429, NULL, 2, '01a2b5d1-acbe-7d77-bba7-6b1f07e74f84', 2, '01a2b5d1-acbe-7d77-bba7-6b1f07e74f84', '', 1482986747059115, 1482986747072064, 'json', 2, '{"name":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}'),
('01a2b5d1-acc1-740e-a4b4-540a24dbaa81', 'log', 'a', 2, 2, '', '01a2b5d1-acc1-70d4-9e2d-41db9adc8026', NULL, NULL, 1, -1863989409, NULL, 1, '01a2b5d1-acc1-70d4-9e2d-41db9adc8026', 0, '', '', 1482986747073198, 1482986747078864, 'json', 1, '{"lines":["a<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-acc1-70d4-9e2d-41db9adc8026"}'),
('01a2b5d1-acc7-7cdb-b113-a414fd9fec50', 'log', 'A', 2, 2, '', '01a2b5d1-acc7-7ab8-a39a-ebda10d08298', NULL, NULL, 1, -1565074869, NULL, 1, '01a2b5d1-acc7-7ab8-a39a-ebda10d08298', 0, '', '', 1482986747079775, 1482986747080661, 'json', 1, '{"lines":["A<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-acc7-7ab8-a39a-ebda10d08298"}'),
('01a2b5d1-acc9-79d4-b001-5316434a390a', 'log', 'a ', 2, 2, '', '01a2b5d1-acc9-7628-806f-3c08aef4c377', NULL, NULL, 1, -1016627836, NULL, 1, '01a2b5d1-acc9-7628-806f-3c08aef4c377', 0, '', '', 1482986747081552, 1482986747090002, 'json', 1, '{"lines":["a <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-acc9-7628-806f-3c08aef4c377"}'),
('01a2b5d1-acd3-7a0d-9430-3b6a5171abc5', 'log', 'á', 2, 2, '', '01a2b5d1-acd3-7615-912b-759c61b6d4f6', NULL, NULL, 1, -838603466, NULL, 1, '01a2b5d1-acd3-7615-912b-759c61b6d4f6', 0, '', '', 1482986747091582, 1482986747092646, 'json', 1, '{"lines":["á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-acd3-7615-912b-759c61b6d4f6"}'),
('01a2b5d1-acd5-77da-b6bc-ddcec0301f4b', 'log', 'á', 2, 2, '', '01a2b5d1-acd5-74df-b5a3-dab92d9b467f', NULL, NULL, 1, -1973557759, NULL, 1, '01a2b5d1-acd5-74df-b5a3-dab92d9b467f', 0, '', '', 1482986747093462, 1482986747094481, 'json', 1, '{"lines":["á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-acd5-74df-b5a3-dab92d9b467f"}'),
('01a2b5d1-acd9-7674-a54d-2c5f4faf81d0', 'log', '🙂', 2, 2, '', '01a2b5d1-acd9-7273-9874-ffa4df77a52e', NULL, NULL, 1, -1938082562, NULL, 1, '01a2b5d1-acd9-7273-9874-ffa4df77a52e', 0, '', '', 1482986747097346, 1482986747104872, 'json', 1, '{"lines":["🙂<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-acd9-7273-9874-ffa4df77a52e"}'),
('01a2b5d1-ace2-7850-ad4c-bb06b880dad1', 'log', '🙃', 2, 2, '', '01a2b5d1-ace2-73b5-9bca-02bee141d81a', NULL, NULL, 1, -1324062665, NULL, 1, '01a2b5d1-ace2-73b5-9bca-02bee141d81a', 0, '', '', 1482986747106372, 1482986747110110, 'json', 1, '{"lines":["🙃<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-ace2-73b5-9bca-02bee141d81a"}'),
('01a2b5d1-acea-7182-9aa5-045efd5d28ac', 'log', '''"\%_/;--', 2, 2, '', '01a2b5d1-ace7-7521-8322-c8b884e48d59', NULL, NULL, 1, -695471326, NULL, 1, '01a2b5d1-ace7-7521-8322-c8b884e48d59', 0, '', '', 1482986747113989, 1482986747118397, 'json', 1, '{"lines":["''\"\\%_/;--<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-ace7-7521-8322-c8b884e48d59"}'),
('01a2b5d1-acf2-73b1-95a9-1da43ae02327', 'log', 'NULL', 2, 2, '', '01a2b5d1-acef-7b93-8a33-697e2c212cdf', NULL, NULL, 1, -583216156, NULL, 1, '01a2b5d1-acef-7b93-8a33-697e2c212cdf', 0, '', '', 1482986747122047, 1482986747130199, 'json', 1, '{"lines":["NULL<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-acef-7b93-8a33-697e2c212cdf"}'),
('01a2b5d1-acfe-757d-9696-9a043eaddcde', 'log', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', 2, 2, '', '01a2b5d1-acfe-7202-95ee-21eef4dccf52', NULL, NULL, 1, -2145134862, NULL, 1, '01a2b5d1-acfe-7202-95ee-21eef4dccf52', 0, '', '', 1482986747134272, 1482986747135537, 'json', 1, '{"lines":["üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b5d1-acfe-7202-95ee-21eef4dccf52"}'),
('01a2b5d1-ad00-75b4-9e9c-5a2d31ee48c4', 'log', 'results', 5, 5, '', '01a2b5d1-ad0a-72ea-bb3b-bb62022b225a', NULL, NULL, 4, -1667469237, NULL, 3, '01a2b5d1-ad06-76a0-afd1-7bb28bb93789', 0, '', '', 1482986747136324, 1482986747150620, 'json', 1, '{"lines":["a","A","a "],"last":"01a2b5d1-ad06-76a0-afd1-7bb28bb93789"}'),
('01a2b5d1-ad21-7c3f-9349-3e1e9c8231c0', 'log', 'reborn', 2, 2, '', '01a2b5d1-ad21-7813-a667-42e9f0709240', NULL, NULL, 1, -60166155, NULL, 1, '01a2b5d1-ad21-7813-a667-42e9f0709240', 0, '', '', 1482986747169732, 1482986747173075, 'json', 1, '{"lines":["second life"],"last":"01a2b5d1-ad21-7813-a667-42e9f0709240"}'),
('01a2b5d1-ad2a-7911-a241-acea4d7d7c76', 'order', 'order', 3, 3, '', '01a2b5d1-ad2d-7682-b92d-73775b9cca55', NULL, NULL, 2, -329248167, NULL, 2, '01a2b5d1-ad2d-7682-b92d-73775b9cca55', 0, '', '01a2b5d1-ad2d-7682-b92d-73775b9cca55', 1482986747178515, 1482986747183068, 'json', 1, '{"lines":["waiting"],"last":""}'),
('01a2b5d1-ad2e-7578-8919-2e5df74113d3', 'mailer', 'mailer', 4, 4, '', '01a2b5d1-ad37-7cb3-891a-8aec7619447e', NULL, NULL, 2, -173227696, NULL, 3, '01a2b5d1-ad37-7cb3-891a-8aec7619447e', 0, '', '', 1482986747182301, 1482986747195241, 'json', 1, '{"lines":["zoë","ann"],"last":""}'),
('01a2b5d1-ad33-7e5a-bebf-de9251ff27e2', 'mailer', 'calendar', 2, 2, '', '01a2b5d1-ad33-787e-8f82-7e70c97e286d', NULL, NULL, 1, -823467751, NULL, 1, '01a2b5d1-ad33-787e-8f82-7e70c97e286d', 0, '', '', 1482986747187842, 1482986747190948, 'json', 1, '{"lines":null,"last":""}'),
('01a2b5d1-ad46-7c78-ba4e-3b3836ec8d61', 'log', 'last effect', 2, 2, '', '01a2b5d1-ad46-784c-938b-6fe2760436d8', NULL, NULL, 1, -183418548, NULL, 1, '01a2b5d1-ad46-784c-938b-6fe2760436d8', 0, '', '', 1482986747206744, 1482986747207416, 'json', 1, '{"lines":null,"last":""}'),
('01a2b5d1-ad48-7e97-9df2-8594581e6d9f', 'log', 'last turn', 1, 3, '01a2b5d1-ad48-7d4d-8846-c18862ed5efb', '01a2b5d1-ad49-7795-9d39-de6d2b496700', '01a2b5d1-a77c-789e-8ed0-54d6d6f42e44', '01a2b5d1-ad4a-763f-b114-5ded6c059272-0', 2, 4951946747210758, NULL, 0, '', 0, '', '', 1482986747208907, 1482986747211514, 'json', 0, NULL),
('01a2b5d1-b1a7-7d75-94c7-68fcb4a0c2f3', 'log', 'delayed', 2, 4, '01a2b5d1-b1b0-78f9-b8e6-ef06985b6c41', '01a2b5d1-b1b6-7d53-976f-52e528706b37', NULL, NULL, 1, -1252288248, NULL, 1, '01a2b5d1-b1a7-7b10-8d6c-c4570f6056ff', 0, '', '', 1482986748327825, 1482986748343067, 'json', 1, '{"lines":["before"],"last":"01a2b5d1-b1a7-7b10-8d6c-c4570f6056ff"}'),
('01a2b5d1-b1bb-7a1f-95e0-13611a4321d6', 'log', 'future', 1, 3, '01a2b5d1-b1bb-70ef-bf07-35aad9d1bb42', '01a2b5d1-b1c9-7e26-8ede-6a6ef4846b1a', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1482986748347465, 1482986748361971, 'json', 0, NULL),
('01a2b5d1-b1cb-791b-a0da-69e16e609389', 'log', 'backoff', 1, 3, '01a2b5d1-b1cb-7728-ac22-3534f69eb8af', '01a2b5d1-b1d6-79ba-8500-4bf66c0c7d9b', NULL, NULL, 1, -1190535493, NULL, 0, '', 0, '', '', 1482986748363526, 1482986748378893, 'json', 0, NULL),
('01a2b5d1-b1e5-716f-85c7-94837911b136', 'log', 'paused and idle', 2, 2, '', '01a2b5d1-b1e4-7ecf-96fd-a71fcebf25ad', NULL, NULL, 1, -1942121344, 1482986748405185, 1, '01a2b5d1-b1e4-7ecf-96fd-a71fcebf25ad', 0, '', '', 1482986748389034, 1482986748405185, 'json', 1, '{"lines":["before"],"last":"01a2b5d1-b1e4-7ecf-96fd-a71fcebf25ad"}'),
('01a2b5d1-b20b-7379-9a8f-2191fd55c860', 'log', 'postponed effect', 2, 2, '', '01a2b5d1-b20a-7da5-a283-5875250cec3a', NULL, NULL, 1, -1848221418, NULL, 1, '01a2b5d1-b20a-7da5-a283-5875250cec3a', 0, '', '', 1482986748427137, 1482986748428957, 'json', 1, '{"lines":null,"last":""}'),
('01a2b5d1-b223-7ae9-96ae-a62405037e6b', 'log', 'schedule', 4, 4, '', '01a2b5d1-b24d-7414-9db8-eb6fb1eaec68', NULL, NULL, 3, -498987295, NULL, 1, '01a2b5d1-b223-7644-a971-cd2aff7c4e0d', 0, '', '', 1482986748451576, 1482986748494292, 'json', 1, '{"lines":null,"last":""}'),
('01a2b5d1-b253-7a91-be9d-566d0e668f3b', 'log', 'reminded', 2, 2, '', '01a2b5d1-b253-76c4-8018-40eb67b17616', NULL, NULL, 1, -1572298494, NULL, 1, '01a2b5d1-b253-76c4-8018-40eb67b17616', 0, '', '', 1482986748499606, 1482986748501529, 'json', 1, '{"lines":null,"last":""}'),
('01a2b5d1-b262-7e24-b88f-82630e41735d', 'log', 'repeating', 2, 2, '', '01a2b5d1-b25b-795c-b716-95a5766e70d3', NULL, NULL, 1, -1532177228, NULL, 1, '01a2b5d1-b25b-795c-b716-95a5766e70d3', 0, '', '', 1482986748514602, 1482986748516607, 'json', 1, '{"lines":null,"last":""}'),
('01a2b5d1-b267-7761-961b-3ba137c502e5', 'log', 'full', 2, 6, '01a2b5d1-b276-7cb9-9364-ad1118bbe841', '01a2b5d1-b282-7954-b646-347f88ff4907', NULL, NULL, 1, -78883861, 1482986748531641, 1, '01a2b5d1-b267-73f1-90ae-d47f8e7bfd0f', 0, '', '', 1482986748519407, 1482986748547521, 'json', 1, '{"lines":["before"],"last":"01a2b5d1-b267-73f1-90ae-d47f8e7bfd0f"}'),
('01a2b5d1-b285-7245-a9a0-9ec6cfb9312a', 'log', 'sender', 4, 4, '', '01a2b5d1-b2a3-734b-accf-0b068ab07f66', NULL, NULL, 3, -257115087, NULL, 1, '01a2b5d1-b285-7086-b85b-cfe69d0218b0', 0, '', '', 1482986748549080, 1482986748580370, 'json', 1, '{"lines":null,"last":""}'),
('01a2b5d1-b2ab-7157-a5db-1dfbd1f39ee9', 'log', 'other sender', 5, 5, '', '01a2b5d1-b2ea-7e48-93f8-070a45e02bd9', NULL, NULL, 4, -1488619135, NULL, 1, '01a2b5d1-b2aa-7e3f-b219-c88a40605f24', 0, '', '', 1482986748586998, 1482986748662260, 'json', 1, '{"lines":null,"last":""}'),
('01a2b5d1-b2fc-783a-ace1-96568716adc7', 'log', 'turn', 2, 5, '01a2b5d1-b324-79b1-af43-03ec44134bed', '01a2b5d1-b326-7d39-8905-666e76e77245', '01a2b5d1-a77c-789e-8ed0-54d6d6f42e44', '01a2b5d1-b324-79dd-a651-d8f2b9190889', 2, 4951946748708664, NULL, 1, '01a2b5d1-b2fc-729e-a460-7b558001fc66', 0, '', '', 1482986748668479, 1482986748710894, 'json', 1, '{"lines":["before"],"last":"01a2b5d1-b2fc-729e-a460-7b558001fc66"}'),
('01a2b5d1-b30d-7397-b71d-7d07e1dafe64', 'log', 'effect', 2, 2, '', '01a2b5d1-b30d-71e5-a6e9-ef146cb2d35c', NULL, NULL, 1, -1255703667, NULL, 1, '01a2b5d1-b30d-71e5-a6e9-ef146cb2d35c', 0, '', '', 1482986748685173, 1482986748687394, 'json', 1, '{"lines":null,"last":""}'),
('01a2b5d1-b31b-7026-b2d5-752d9ee67888', 'log', 'pending effect', 2, 2, '', '01a2b5d1-b31a-7b85-bceb-c0c2a574d1c7', NULL, NULL, 1, -37774316, NULL, 1, '01a2b5d1-b31a-7b85-bceb-c0c2a574d1c7', 0, '', '', 1482986748698890, 1482986748700380, 'json', 1, '{"lines":null,"last":""}'),
('01a2b5d1-b31f-7109-84fd-5c44986116fc', 'log', 'traced effect', 2, 2, '', '01a2b5d1-b31e-7a42-8081-24ce2cc275c2', NULL, NULL, 1, -129175476, NULL, 1, '01a2b5d1-b31e-7a42-8081-24ce2cc275c2', 0, '', '', 1482986748702856, 1482986748704544, 'json', 1, '{"lines":null,"last":""}'),
('01a2b5d1-b322-73b2-b0a4-215bc39a6778', 'log', 'ready', 2, 5, '01a2b5d1-b328-76c1-864c-5a02d271aa57', '01a2b5d1-b32c-700f-8166-bc99477ee3d0', NULL, NULL, 1, -125680238, NULL, 1, '01a2b5d1-b322-72c1-97a5-4fbab0b9c400', 0, '', '', 1482986748706208, 1482986748716025, 'json', 1, '{"lines":["1"],"last":"01a2b5d1-b322-72c1-97a5-4fbab0b9c400"}'),
('01a2b5d1-b32c-7c29-bbaf-0a40aa0e85f8', 'log', 'never ran', 1, 2, '01a2b5d1-b32c-7aec-881c-5e4bd16e90a5', '01a2b5d1-b32c-7aec-881c-5e4bd16e90a5', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1482986748716765, 1482986748716765, 'json', 0, NULL),
('01a2b5d1-b32d-787d-a416-3f66e9ca58b3', 'log', 'traced message', 1, 2, '01a2b5d1-b32d-7789-9350-e8dfda0b849e', '01a2b5d1-b32d-7789-9350-e8dfda0b849e', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1482986748717527, 1482986748717527, 'json', 0, NULL);
INSERT INTO lockstep_journal ("instance_id", "revision", "expires_at", "entry") VALUES
('01a2b5d1-acb3-72ad-92d2-84c479e0b70d', 1, 4951946747062615, '{"previous":0,"edits":[{"path":["balance"],"old":0},{"path":["name"],"old":""}]}'),
('01a2b5d1-acb3-72ad-92d2-84c479e0b70d', 2, 4951946747072064, '{"previous":1,"edits":[{"path":["name"],"old":"Zoe"}]}'),
('01a2b5d1-ad2a-7911-a241-acea4d7d7c76', 1, 4951946747180237, '{"previous":0,"started":[{"kind":"effect","name":"charge","id":"01a2b5d1-ad2a-835d-ba59-f03376159f0a"}]}'),
('01a2b5d1-ad2a-7911-a241-acea4d7d7c76', 2, 4951946747183068, '{"previous":1,"edits":[{"path":["lines"],"old":null}]}');
INSERT INTO lockstep_messages ("id", "instance_id", "sequence", "previous", "operation", "arguments", "origin", "idempotency_key", "fingerprint", "attempts", "max_attempts", "enqueued_at", "available_at", "finished_at", "status", "result", "rejection", "error_kind", "error_text", "meta", "caller", "priority", "history", "history_before") VALUES
('01a2b5d1-a7b7-7c86-bc70-0d3a7c289c86', '01a2b5d1-a7b8-7458-b26a-7dd4632bdb74', 1, '', 'emit', '{"text":"result in mailbox"}', 'client', NULL, NULL, 1, 2, 1482986745783979, 1482986745783979, 1482986745786393, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-a7bb-79b2-894e-e9ee647e709a', '01a2b5d1-a7bb-7b0d-ab78-3e8ae3f3ba5e', 1, '', 'emit', '{"text":"failure in mailbox","fault":"reject"}', 'client', NULL, NULL, 1, 2, 1482986745787678, 1482986745787678, 1482986745788335, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-a7ce-709a-b30c-9719053580bb', '01a2b5d1-a7ce-7510-9ee2-c2ccac3f8fb1', 1, '', 'emit', '{"text":"failed effect","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1482986745806234, 1482986745806234, 1482986745807381, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-a7dc-7b70-863b-dda0d11322cb', '01a2b5d1-a7bb-7b0d-ab78-3e8ae3f3ba5e', 2, '01a2b5d1-a7bb-79b2-894e-e9ee647e709a', 'work_failed', '{"effect_id":"01a2b5d1-a7bc-74c0-ace0-66cfde2ab5aa","args":{"text":"failure in mailbox","fault":"reject"},"attempts":1,"code":"sold_out","message":"Ausverkauft 🙂"}', 'effect', NULL, NULL, 0, 2, 1482986745823032, 1482986745823032, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-a7dc-7e13-8ee4-42bd62e70214', '01a2b5d1-a7b8-7458-b26a-7dd4632bdb74', 2, '01a2b5d1-a7b7-7c86-bc70-0d3a7c289c86', 'work_done', '{"effect_id":"01a2b5d1-a7ba-758d-a306-4be0b6206287","args":{"text":"result in mailbox"},"attempts":1,"result":"01a2b5d1-a7ba-758d-a306-4be0b6206287"}', 'effect', NULL, NULL, 0, 2, 1482986745823032, 1482986745823032, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-ac13-7ce8-8221-8412588bbb59', '01a2b5d1-a7ce-7510-9ee2-c2ccac3f8fb1', 2, '01a2b5d1-a7ce-709a-b30c-9719053580bb', 'work_failed', '{"effect_id":"01a2b5d1-a7cf-74a9-b0f9-259de148bd93","args":{"text":"failed effect","fault":"fail"},"attempts":2,"code":"failed","message":""}', 'effect', NULL, NULL, 1, 2, 1482986746899985, 1482986746899985, 1482986746906418, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-ac23-7e55-b228-315cc498b749', '01a2b5d1-ac24-7686-b731-bfe17192cd7c', 1, '', 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1482986746916315, 1482986746922956, 1482986746940020, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2b5d1-ac47-7921-9d0b-3a29fd73d149', '01a2b5d1-ac24-7686-b731-bfe17192cd7c', 2, '01a2b5d1-ac23-7e55-b228-315cc498b749', 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1482986746951760, 1482986746959784, 1482986746963539, 'dead', NULL, NULL, 'panic', 'panic: broken', NULL, NULL, 0, NULL, NULL),
('01a2b5d1-ac57-777c-9b47-2b9f83700c15', '01a2b5d1-ac24-7686-b731-bfe17192cd7c', 3, '01a2b5d1-ac47-7921-9d0b-3a29fd73d149', 'add', '{"text":"alive"}', 'client', NULL, NULL, 1, 2, 1482986746968943, 1482986746968943, 1482986746974073, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-ac5f-7063-8f7b-a32d480ec3f5', '01a2b5d1-ac5f-73c6-8828-0e9cc07bb1ee', 1, '', 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1482986746975178, 1482986746975178, 1482986746980183, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2b5d1-ac64-7e3e-af27-006eac0cb5c3', '01a2b5d1-ac5f-73c6-8828-0e9cc07bb1ee', 2, '01a2b5d1-ac5f-7063-8f7b-a32d480ec3f5', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482986746981339, 1482986746981339, 1482986746982064, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-ac70-7013-aac6-09f95d3ab631', '01a2b5d1-ac5f-73c6-8828-0e9cc07bb1ee', 3, '01a2b5d1-ac64-7e3e-af27-006eac0cb5c3', 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1482986746992045, 1482986746992045, 1482986747018522, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2b5d1-ac7a-78d2-be7b-65f1fcb88f86', '01a2b5d1-ac5f-73c6-8828-0e9cc07bb1ee', 4, '01a2b5d1-ac70-7013-aac6-09f95d3ab631', 'add', '{"text":"after"}', 'client', NULL, NULL, 1, 2, 1482986747008513, 1482986747008513, 1482986747021770, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-ac94-79e1-8d87-826544b32d1a', '01a2b5d1-ac94-7e48-8ee5-59ba7ea2b512', 1, '', 'add', '{"text":"first"}', 'client', 'key', 'fd82687c1b57ea20977af76e13f95940a461a7deb2fdc8b1692409361fc7cb65', 1, 2, 1482986747028849, 1482986747028849, 1482986747037561, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-aca1-79aa-8287-afb44623740b', '01a2b5d1-aca1-7ba4-a354-9605f7ead8aa', 1, '', 'forward', '{"To":"conflict","Texts":["second"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482986747041703, 1482986747041703, 1482986747045547, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-acb2-7f20-adf4-3b7563c333de', '01a2b5d1-acb3-72ad-92d2-84c479e0b70d', 1, '', 'rename', '"Zoe"', 'client', NULL, NULL, 1, 2, 1482986747059115, 1482986747059115, 1482986747062615, 'completed', '{"name":"Zoe","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-acbe-7d77-bba7-6b1f07e74f84', '01a2b5d1-acb3-72ad-92d2-84c479e0b70d', 2, '01a2b5d1-acb2-7f20-adf4-3b7563c333de', 'rename', '"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"', 'client', NULL, NULL, 1, 2, 1482986747071069, 1482986747071069, 1482986747072064, 'completed', '{"name":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-acc1-70d4-9e2d-41db9adc8026', '01a2b5d1-acc1-740e-a4b4-540a24dbaa81', 1, '', 'add', '{"text":"a<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a', '1432f0cdc1b8fb09a659f7e403858ad601e203c9b511116b1faefb89042e606a', 1, 2, 1482986747073198, 1482986747073198, 1482986747078864, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-acc7-7ab8-a39a-ebda10d08298', '01a2b5d1-acc7-7cdb-b113-a414fd9fec50', 1, '', 'add', '{"text":"A<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'A', '35eb96c92d3c79c98036a9c7b23e14631ce08477e0b788ff972b0d7438e931b0', 1, 2, 1482986747079775, 1482986747079775, 1482986747080661, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-acc9-7628-806f-3c08aef4c377', '01a2b5d1-acc9-79d4-b001-5316434a390a', 1, '', 'add', '{"text":"a <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a ', '7f11d710ca9089df610e6889978716e8d51a37a952dc1f5ab44436467753c334', 1, 2, 1482986747081552, 1482986747081552, 1482986747090002, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-acd3-7615-912b-759c61b6d4f6', '01a2b5d1-acd3-7a0d-9430-3b6a5171abc5', 1, '', 'add', '{"text":"á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'c7609d5e2e123cf4c969104dbee3666ef1206bec0d4f86240d7f68eaae8603d4', 1, 2, 1482986747091582, 1482986747091582, 1482986747092646, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-acd5-74df-b5a3-dab92d9b467f', '01a2b5d1-acd5-77da-b6bc-ddcec0301f4b', 1, '', 'add', '{"text":"á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'a4682b37d3afab3ee13e878dccf2c2a0d39474d4363627d62c1a25f7114f107d', 1, 2, 1482986747093462, 1482986747093462, 1482986747094481, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-acd9-7273-9874-ffa4df77a52e', '01a2b5d1-acd9-7674-a54d-2c5f4faf81d0', 1, '', 'add', '{"text":"🙂<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙂', 'f2ba10c303a291f83e12566a16f7db0bb75490ce8167564dc9e65811253ed643', 1, 2, 1482986747097346, 1482986747097346, 1482986747104872, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-ace2-73b5-9bca-02bee141d81a', '01a2b5d1-ace2-7850-ad4c-bb06b880dad1', 1, '', 'add', '{"text":"🙃<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙃', 'cd2147b33a8b1a3d1966fd8cb4db73db2bbea147e42dddf756c3a00ed17a2c3a', 1, 2, 1482986747106372, 1482986747106372, 1482986747110110, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-ace7-7521-8322-c8b884e48d59', '01a2b5d1-acea-7182-9aa5-045efd5d28ac', 1, '', 'add', '{"text":"''\"\\%_/;--<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '''"\%_/;--', '92242ef91f93c905ba4f4c862176031f24bdf71847b1b66fdbeae1c7ef99f149', 1, 2, 1482986747113989, 1482986747113989, 1482986747118397, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-acef-7b93-8a33-697e2c212cdf', '01a2b5d1-acf2-73b1-95a9-1da43ae02327', 1, '', 'add', '{"text":"NULL<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'NULL', '453fa86859f6243fefc214df407efe92ec87c3233f2a1184bdee949f913fada3', 1, 2, 1482986747122047, 1482986747122047, 1482986747130199, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-acfe-7202-95ee-21eef4dccf52', '01a2b5d1-acfe-757d-9696-9a043eaddcde', 1, '', 'add', '{"text":"üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', '2f08a72d259a448633976e70d09806451e9ac636c57348ee80d40b096424d4ee', 1, 2, 1482986747134272, 1482986747134272, 1482986747135537, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-ad00-71ff-b439-f07940fbe4a7', '01a2b5d1-ad00-75b4-9e9c-5a2d31ee48c4', 1, '', 'add', '{"text":"a"}', 'client', 'a', 'a5b14c7cc42b41b63b3d58920eb16504c11efff0774ad5d5128312ea6d774797', 1, 2, 1482986747136324, 1482986747136324, 1482986747137913, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-ad04-7cbe-ad0d-f2cfea79268c', '01a2b5d1-ad00-75b4-9e9c-5a2d31ee48c4', 2, '01a2b5d1-ad00-71ff-b439-f07940fbe4a7', 'add', '{"text":"A"}', 'client', 'A', '06bdea0c8b0b754c2be9d6cfd18a1679264a615ae8c0ba61abe6378e50ce6157', 1, 2, 1482986747141010, 1482986747141010, 1482986747141890, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-ad06-76a0-afd1-7bb28bb93789', '01a2b5d1-ad00-75b4-9e9c-5a2d31ee48c4', 3, '01a2b5d1-ad04-7cbe-ad0d-f2cfea79268c', 'add', '{"text":"a "}', 'client', 'a ', '947969b176f210f275cf399c118e63d23d929a20def283bdebc3e97074417a95', 1, 2, 1482986747144559, 1482986747144559, 1482986747145591, 'completed', '3', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-ad0a-72ea-bb3b-bb62022b225a', '01a2b5d1-ad00-75b4-9e9c-5a2d31ee48c4', 4, '01a2b5d1-ad06-76a0-afd1-7bb28bb93789', 'add', '{"text":"rejected","fault":"reject"}', 'client', 'rejected', 'c744cfacc0f0f60ca42f15b2a4a61ed47ffa28084c1335a9a5b5cc4d2099f947', 1, 2, 1482986747146356, 1482986747146356, 1482986747150620, 'rejected', NULL, '{"code":"sold_out","message":"Ausverkauft 🙂","details":{"left":0}}', NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-ad11-7238-acd7-0434b00d1751', '01a2b5d1-ad11-75e5-ab8f-437fb4e93f52', 1, '', 'add', '{"text":"destroyed 1"}', 'client', 'key', 'b55265df972cc69f2763fb67d459b173f535a8cbc2a54944fc9c47a970203c3d', 1, 2, 1482986747153312, 1482986747153312, 1482986747154324, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-ad13-7291-a90f-867eeed4c46b', '01a2b5d1-ad11-75e5-ab8f-437fb4e93f52', 2, '01a2b5d1-ad11-7238-acd7-0434b00d1751', 'add', '{"text":"destroyed 2","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1482986747156990, 1482986747156990, 1482986747158244, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2b5d1-ad1d-71a5-bcc3-60bf1b25972a', '01a2b5d1-ad11-75e5-ab8f-437fb4e93f52', 3, '01a2b5d1-ad13-7291-a90f-867eeed4c46b', 'add', '{"text":"destroyed 3"}', 'client', NULL, NULL, 0, 2, 1482986747165229, 1482986747165229, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-ad1e-7019-8e21-9e6f464d136e', '01a2b5d1-ad11-75e5-ab8f-437fb4e93f52', 4, '01a2b5d1-ad1d-71a5-bcc3-60bf1b25972a', 'add', '{"text":"destroyed 4"}', 'client', NULL, NULL, 0, 2, 1482986747166178, 1482986747166178, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-ad21-7813-a667-42e9f0709240', '01a2b5d1-ad21-7c3f-9349-3e1e9c8231c0', 1, '', 'add', '{"text":"second life"}', 'client', NULL, NULL, 1, 2, 1482986747169732, 1482986747169732, 1482986747173075, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-ad2a-7568-8e56-331f632c9061', '01a2b5d1-ad2a-7911-a241-acea4d7d7c76', 1, '', 'fulfil', '"book"', 'client', NULL, NULL, 1, 2, 1482986747178515, 1482986747178515, 1482986747180237, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2b5d1-a77c-789e-8ed0-54d6d6f42e44","now":1798346747178515,"attempt":1,"state":{"lines":null,"last":""},"state_version":1,"records":{"process":"old process"},"steps":{"charge":"25e138463cdaa453"},"waits":["charge"],"after":"1703b4f173d8f83f"}', NULL),
('01a2b5d1-ad2d-7682-b92d-73775b9cca55', '01a2b5d1-ad2a-7911-a241-acea4d7d7c76', 2, '01a2b5d1-ad2a-7568-8e56-331f632c9061', '$done', '{"effect_id":"01a2b5d1-ad2a-835d-ba59-f03376159f0a","args":"deposit","attempts":1,"result":"deposit by the old process"}', 'effect', NULL, NULL, 1, 2, 1482986747181456, 1482986747181456, 1482986747183068, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2b5d1-a77c-789e-8ed0-54d6d6f42e44","now":1798346747181456,"attempt":1,"waits":["approval"],"after":"40c5767393fc3c67"}', '01a2b5d1-ad2a-7568-8e56-331f632c9061'),
('01a2b5d1-ad2d-7e68-9897-ae69311a9489', '01a2b5d1-ad2e-7578-8919-2e5df74113d3', 1, '', 'send', '["ann","ann","zoë","zoë"]', 'client', NULL, NULL, 1, 2, 1482986747182301, 1482986747182301, 1482986747186623, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, -1, NULL, NULL),
('01a2b5d1-ad33-787e-8f82-7e70c97e286d', '01a2b5d1-ad33-7e5a-bebf-de9251ff27e2', 1, '', 'plan', '{}', 'client', NULL, NULL, 1, 2, 1482986747187842, 1482986747187842, 1482986747190948, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-ad37-7b77-ac2b-d33ee1874e32', '01a2b5d1-ad2e-7578-8919-2e5df74113d3', 2, '01a2b5d1-ad2d-7e68-9897-ae69311a9489', 'sent', '{"effect_id":"01a2b5d1-ad32-71c5-b279-ef6e36def557","args":"zoë","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1482986747192815, 1482986747192815, 1482986747193894, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-ad37-7cb3-891a-8aec7619447e', '01a2b5d1-ad2e-7578-8919-2e5df74113d3', 3, '01a2b5d1-ad37-7b77-ac2b-d33ee1874e32', 'sent', '{"effect_id":"01a2b5d1-ad32-71af-b02b-1d15cd30066f","args":"ann","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1482986747192815, 1482986747192815, 1482986747195241, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-ad46-784c-938b-6fe2760436d8', '01a2b5d1-ad46-7c78-ba4e-3b3836ec8d61', 1, '', 'emit', '{"text":"last effect","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1482986747206744, 1482986747206744, 1482986747207416, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-ad48-7d4d-8846-c18862ed5efb', '01a2b5d1-ad48-7e97-9df2-8594581e6d9f', 1, '', 'add', '{"text":"lost","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1482986747208907, 1482986747209632, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2b5d1-ad49-7795-9d39-de6d2b496700', '01a2b5d1-ad48-7e97-9df2-8594581e6d9f', 2, '01a2b5d1-ad48-7d4d-8846-c18862ed5efb', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482986747211514, 1482986747211514, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b1a7-7b10-8d6c-c4570f6056ff', '01a2b5d1-b1a7-7d75-94c7-68fcb4a0c2f3', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482986748327825, 1482986748327825, 1482986748329411, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b1b0-78f9-b8e6-ef06985b6c41', '01a2b5d1-b1a7-7d75-94c7-68fcb4a0c2f3', 2, '01a2b5d1-b1a7-7b10-8d6c-c4570f6056ff', 'add', '{"text":"in an hour"}', 'client', NULL, NULL, 0, 2, 1482986748336638, 1482990348336638, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b1b6-7d53-976f-52e528706b37', '01a2b5d1-b1a7-7d75-94c7-68fcb4a0c2f3', 3, '01a2b5d1-b1b0-78f9-b8e6-ef06985b6c41', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482986748343067, 1482986748343067, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b1bb-70ef-bf07-35aad9d1bb42', '01a2b5d1-b1bb-7a1f-95e0-13611a4321d6', 1, '', 'add', '{"text":"too early"}', 'client', NULL, NULL, 0, 2, 1482986748347465, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b1c9-7e26-8ede-6a6ef4846b1a', '01a2b5d1-b1bb-7a1f-95e0-13611a4321d6', 2, '01a2b5d1-b1bb-70ef-bf07-35aad9d1bb42', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482986748361971, 1482986748361971, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b1cb-7728-ac22-3534f69eb8af', '01a2b5d1-b1cb-791b-a0da-69e16e609389', 1, '', 'add', '{"text":"again","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1482986748363526, 1482990761636477, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b1d6-79ba-8500-4bf66c0c7d9b', '01a2b5d1-b1cb-791b-a0da-69e16e609389', 2, '01a2b5d1-b1cb-7728-ac22-3534f69eb8af', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482986748378893, 1482986748378893, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b1e4-7ecf-96fd-a71fcebf25ad', '01a2b5d1-b1e5-716f-85c7-94837911b136', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482986748389034, 1482986748389034, 1482986748397930, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b20a-7da5-a283-5875250cec3a', '01a2b5d1-b20b-7379-9a8f-2191fd55c860', 1, '', 'emit', '{"text":"postponed effect","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1482986748427137, 1482986748427137, 1482986748428957, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b223-7644-a971-cd2aff7c4e0d', '01a2b5d1-b223-7ae9-96ae-a62405037e6b', 1, '', 'remind', '{"Key":"cancel","Text":"cancelled","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482986748451576, 1482986748451576, 1482986748459004, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b23d-73f5-92e2-b3f9e59ebfd8', '01a2b5d1-b223-7ae9-96ae-a62405037e6b', 2, '01a2b5d1-b223-7644-a971-cd2aff7c4e0d', 'remind', '{"Key":"keep","Text":"kept","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":5400000000000,"CatchUp":"all","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482986748477999, 1482986748477999, 1482986748489170, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b24d-7414-9db8-eb6fb1eaec68', '01a2b5d1-b223-7ae9-96ae-a62405037e6b', 3, '01a2b5d1-b23d-73f5-92e2-b3f9e59ebfd8', 'remind', '{"Key":"replace","Text":"replaced","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":3600000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482986748493337, 1482986748493337, 1482986748494292, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b253-76c4-8018-40eb67b17616', '01a2b5d1-b253-7a91-be9d-566d0e668f3b', 1, '', 'remind', '{"Key":"","Text":"once","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482986748499606, 1482986748499606, 1482986748501529, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b25b-795c-b716-95a5766e70d3', '01a2b5d1-b262-7e24-b88f-82630e41735d', 1, '', 'remind', '{"Key":"🙂","Text":"again","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":3153600000000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482986748514602, 1482986748514602, 1482986748516607, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b267-73f1-90ae-d47f8e7bfd0f', '01a2b5d1-b267-7761-961b-3ba137c502e5', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482986748519407, 1482986748519407, 1482986748523278, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b276-7cb9-9364-ad1118bbe841', '01a2b5d1-b267-7761-961b-3ba137c502e5', 2, '01a2b5d1-b267-73f1-90ae-d47f8e7bfd0f', 'add', '{"text":"told 1"}', 'client', NULL, NULL, 0, 2, 1482986748534974, 1482986748534974, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b279-7519-9071-d4d13166bffa', '01a2b5d1-b267-7761-961b-3ba137c502e5', 3, '01a2b5d1-b276-7cb9-9364-ad1118bbe841', 'add', '{"text":"told 2"}', 'client', NULL, NULL, 0, 2, 1482986748537515, 1482986748537515, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b27d-737a-96e0-1c7b97995a0b', '01a2b5d1-b267-7761-961b-3ba137c502e5', 4, '01a2b5d1-b279-7519-9071-d4d13166bffa', 'add', '{"text":"told 3"}', 'client', NULL, NULL, 0, 2, 1482986748541380, 1482986748541380, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b282-7954-b646-347f88ff4907', '01a2b5d1-b267-7761-961b-3ba137c502e5', 5, '01a2b5d1-b27d-737a-96e0-1c7b97995a0b', 'add', '{"text":"told 4"}', 'client', NULL, NULL, 0, 2, 1482986748547521, 1482986748547521, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b285-7086-b85b-cfe69d0218b0', '01a2b5d1-b285-7245-a9a0-9ec6cfb9312a', 1, '', 'forward', '{"To":"full","Texts":["sent 1","sent 2"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482986748549080, 1482986748549080, 1482986748551975, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b28a-7f3c-b9e5-1285d175c567', '01a2b5d1-b285-7245-a9a0-9ec6cfb9312a', 2, '01a2b5d1-b285-7086-b85b-cfe69d0218b0', 'forward', '{"To":"full","Texts":["sent 3"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482986748555088, 1482986748555088, 1482986748564668, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b2a3-734b-accf-0b068ab07f66', '01a2b5d1-b285-7245-a9a0-9ec6cfb9312a', 3, '01a2b5d1-b28a-7f3c-b9e5-1285d175c567', 'forward', '{"To":"full","Texts":["sent 4"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482986748579318, 1482986748579318, 1482986748580370, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b2aa-7e3f-b219-c88a40605f24', '01a2b5d1-b2ab-7157-a5db-1dfbd1f39ee9', 1, '', 'forward', '{"To":"receiver","Texts":["1","2","<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482986748586998, 1482986748586998, 1482986748592612, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b2c4-7a1e-9e2b-199247f2e5fc', '01a2b5d1-b2ab-7157-a5db-1dfbd1f39ee9', 2, '01a2b5d1-b2aa-7e3f-b219-c88a40605f24', 'forward', '{"To":"keyed receiver","Texts":["once","once"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482986748616172, 1482986748616172, 1482986748622107, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b2db-7ba3-90bf-48e565c05ba9', '01a2b5d1-b2ab-7157-a5db-1dfbd1f39ee9', 3, '01a2b5d1-b2c4-7a1e-9e2b-199247f2e5fc', 'forward', '{"To":"future receiver","Texts":["too early"],"Key":"","At":"2200-01-02T03:04:05.678901Z"}', 'client', NULL, NULL, 1, 2, 1482986748635823, 1482986748635823, 1482986748646564, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b2ea-7e48-93f8-070a45e02bd9', '01a2b5d1-b2ab-7157-a5db-1dfbd1f39ee9', 4, '01a2b5d1-b2db-7ba3-90bf-48e565c05ba9', 'forward', '{"To":"traced send","Texts":["send"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482986748651052, 1482986748651052, 1482986748662260, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2b5d1-b2fc-729e-a460-7b558001fc66', '01a2b5d1-b2fc-783a-ace1-96568716adc7', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482986748668479, 1482986748668479, 1482986748679975, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b30d-71e5-a6e9-ef146cb2d35c', '01a2b5d1-b30d-7397-b71d-7d07e1dafe64', 1, '', 'emit', '{"text":"effect","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1482986748685173, 1482986748685173, 1482986748687394, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b31a-7b85-bceb-c0c2a574d1c7', '01a2b5d1-b31b-7026-b2d5-752d9ee67888', 1, '', 'emit', '{"text":"pending effect"}', 'client', NULL, NULL, 1, 2, 1482986748698890, 1482986748698890, 1482986748700380, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b31e-7a42-8081-24ce2cc275c2', '01a2b5d1-b31f-7109-84fd-5c44986116fc', 1, '', 'emit', '{"text":"traced effect"}', 'client', NULL, NULL, 1, 2, 1482986748702856, 1482986748702856, 1482986748704544, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2b5d1-b322-72c1-97a5-4fbab0b9c400', '01a2b5d1-b322-73b2-b0a4-215bc39a6778', 1, '', 'add', '{"text":"1"}', 'client', NULL, NULL, 1, 2, 1482986748706208, 1482986748706208, 1482986748707526, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b324-79b1-af43-03ec44134bed', '01a2b5d1-b2fc-783a-ace1-96568716adc7', 2, '01a2b5d1-b2fc-729e-a460-7b558001fc66', 'add', '{"text":"interrupted","fault":"hang"}', 'client', NULL, NULL, 0, 2, 1482986748708664, 1482986748708664, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b325-7a64-bab3-d42e62faec30', '01a2b5d1-b2fc-783a-ace1-96568716adc7', 3, '01a2b5d1-b324-79b1-af43-03ec44134bed', 'add', '{"text":"behind 1"}', 'client', NULL, NULL, 0, 2, 1482986748709708, 1482986748709708, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b326-7d39-8905-666e76e77245', '01a2b5d1-b2fc-783a-ace1-96568716adc7', 4, '01a2b5d1-b325-7a64-bab3-d42e62faec30', 'add', '{"text":"behind 2"}', 'client', NULL, NULL, 0, 2, 1482986748710894, 1482986748710894, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b328-76c1-864c-5a02d271aa57', '01a2b5d1-b322-73b2-b0a4-215bc39a6778', 2, '01a2b5d1-b322-72c1-97a5-4fbab0b9c400', 'add', '{"text":"2"}', 'client', NULL, NULL, 0, 2, 1482986748713899, 1482986748713899, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b32a-7d04-96ce-ad509cea131d', '01a2b5d1-b322-73b2-b0a4-215bc39a6778', 3, '01a2b5d1-b328-76c1-864c-5a02d271aa57', 'add', '{"text":"3"}', 'client', NULL, NULL, 0, 2, 1482986748714886, 1482986748714886, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b32c-700f-8166-bc99477ee3d0', '01a2b5d1-b322-73b2-b0a4-215bc39a6778', 4, '01a2b5d1-b32a-7d04-96ce-ad509cea131d', 'add', '{"text":"4"}', 'client', NULL, NULL, 0, 2, 1482986748716025, 1482986748716025, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b32c-7aec-881c-5e4bd16e90a5', '01a2b5d1-b32c-7c29-bbaf-0a40aa0e85f8', 1, '', 'add', '{"text":"waiting"}', 'client', 'key', 'ee16dc806b42f0e621ff79874fa432c9d2621022b681e89e1fbb7520948f77df', 0, 2, 1482986748716765, 1482986748716765, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b5d1-b32d-7789-9350-e8dfda0b849e', '01a2b5d1-b32d-787d-a416-3f66e9ca58b3', 1, '', 'add', '{"text":"message"}', 'client', NULL, NULL, 0, 2, 1482986748717527, 1482986748717527, NULL, 'live', NULL, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL);
INSERT INTO lockstep_paused ("instance_id", "paused_at") VALUES
('01a2b5d1-a7b8-7458-b26a-7dd4632bdb74', 1482986745794050),
('01a2b5d1-a7bb-7b0d-ab78-3e8ae3f3ba5e', 1482986745803118),
('01a2b5d1-b1e5-716f-85c7-94837911b136', 1482986748405185),
('01a2b5d1-b267-7761-961b-3ba137c502e5', 1482986748531641);
INSERT INTO lockstep_processes ("id", "kind", "host", "pid", "metadata", "locked", "started_at", "beat_at", "stopped_at", "watched_until", "questions", "state") VALUES
('01a2b5d1-a77c-789e-8ed0-54d6d6f42e44', 'runtime', 'example', 25824, '{"types":"83ba5355b549","run":"running"}', 1, 1482986745725076, 1482986746786416, NULL, 0, NULL, 'running');
INSERT INTO lockstep_queue_limits ("queue", "partition_key", "full_at", "stopped_until") VALUES
('mails', '/ann', 1482990347188865, 0),
('mails', '/zoë', 1482990347188865, 0);
INSERT INTO lockstep_queued ("instance_id", "sequence", "message_id") VALUES
('01a2b5d1-ad11-75e5-ab8f-437fb4e93f52', 4, '01a2b5d1-ad1e-7019-8e21-9e6f464d136e'),
('01a2b5d1-ad48-7e97-9df2-8594581e6d9f', 2, '01a2b5d1-ad49-7795-9d39-de6d2b496700'),
('01a2b5d1-b1a7-7d75-94c7-68fcb4a0c2f3', 3, '01a2b5d1-b1b6-7d53-976f-52e528706b37'),
('01a2b5d1-b1bb-7a1f-95e0-13611a4321d6', 2, '01a2b5d1-b1c9-7e26-8ede-6a6ef4846b1a'),
('01a2b5d1-b1cb-791b-a0da-69e16e609389', 2, '01a2b5d1-b1d6-79ba-8500-4bf66c0c7d9b'),
('01a2b5d1-b267-7761-961b-3ba137c502e5', 3, '01a2b5d1-b279-7519-9071-d4d13166bffa'),
('01a2b5d1-b267-7761-961b-3ba137c502e5', 4, '01a2b5d1-b27d-737a-96e0-1c7b97995a0b'),
('01a2b5d1-b267-7761-961b-3ba137c502e5', 5, '01a2b5d1-b282-7954-b646-347f88ff4907'),
('01a2b5d1-b2fc-783a-ace1-96568716adc7', 3, '01a2b5d1-b325-7a64-bab3-d42e62faec30'),
('01a2b5d1-b2fc-783a-ace1-96568716adc7', 4, '01a2b5d1-b326-7d39-8905-666e76e77245'),
('01a2b5d1-b322-73b2-b0a4-215bc39a6778', 3, '01a2b5d1-b32a-7d04-96ce-ad509cea131d'),
('01a2b5d1-b322-73b2-b0a4-215bc39a6778', 4, '01a2b5d1-b32c-700f-8166-bc99477ee3d0');
INSERT INTO lockstep_ready ("instance_id", "actor_type", "priority", "due_at") VALUES
('01a2b5d1-a7b8-7458-b26a-7dd4632bdb74', 'log', 0, 9223372036854775807),
('01a2b5d1-a7bb-7b0d-ab78-3e8ae3f3ba5e', 'log', 0, 9223372036854775807),
('01a2b5d1-b1a7-7d75-94c7-68fcb4a0c2f3', 'log', 0, 1482990348336638),
('01a2b5d1-b1bb-7a1f-95e0-13611a4321d6', 'log', 0, 7258215845678901),
('01a2b5d1-b1cb-791b-a0da-69e16e609389', 'log', 0, 1482990761636477),
('01a2b5d1-b267-7761-961b-3ba137c502e5', 'log', 0, 9223372036854775807),
('01a2b5d1-b322-73b2-b0a4-215bc39a6778', 'log', 0, 1482986748713899),
('01a2b5d1-b32c-7c29-bbaf-0a40aa0e85f8', 'log', 0, 1482986748716765),
('01a2b5d1-b32d-787d-a416-3f66e9ca58b3', 'log', 0, 1482986748717527);
INSERT INTO lockstep_reminders ("instance_id", "operation", "key", "actor_type", "arguments", "interval", "calendar", "catch_up", "next_at", "due_at", "tries") VALUES
('01a2b5d1-ad33-7e5a-bebf-de9251ff27e2', 'daily', '', 'mailer', '{}', 0, 'UTC 0 9 * * *', 'latest', 1483002000000000, 1483002000000000, 0),
('01a2b5d1-b223-7ae9-96ae-a62405037e6b', 'add', 'cancel', 'log', '{"text":"cancelled"}', 0, '', 'latest', 7258215845678901, 7258215845678901, 0),
('01a2b5d1-b223-7ae9-96ae-a62405037e6b', 'add', 'keep', 'log', '{"text":"kept"}', 5400000000, '', 'all', 7258215845678901, 7258215845678901, 0),
('01a2b5d1-b223-7ae9-96ae-a62405037e6b', 'add', 'replace', 'log', '{"text":"replaced"}', 3600000000, '', 'latest', 7258215845678901, 7258215845678901, 0),
('01a2b5d1-b253-7a91-be9d-566d0e668f3b', 'add', '', 'log', '{"text":"once"}', 0, '', 'latest', 1482990348501529, 1482990348501529, 0),
('01a2b5d1-b262-7e24-b88f-82630e41735d', 'add', '🙂', 'log', '{"text":"again"}', 3153600000000000, '', 'latest', 1482990348516607, 1482990348516607, 0);
INSERT INTO lockstep_revocations ("position", "id", "principal", "session", "actor", "revoked_at") VALUES
(1, '01a2b5d1-ad45-7211-ac6e-17596acc83af', '0a7dFxlEF93KxsMaAw6vTWmv5mx9Jn0Znf6ZtLHbEjg', '', '', 1482986747205156),
(2, '01a2b5d1-ad45-7ab3-9830-64f310c76129', '', 'eHlKYOsF_I_Anjes1TxYI0u_B3BEj3J27xBOOet9MRg', '', 1482986747205717),
(3, '01a2b5d1-ad46-72c5-9c95-52086ecbc53c', 'mYBOciJh9dwBSzDQId3koMPDknM5j62af7WANoQtWOo', '', 'LgzGAR2ClZNsYhqwsvghyCJptfEWoO0CbrtSgvaV6bM', 1482986747206195);
INSERT INTO lockstep_row_changes ("source", "n") VALUES
('sales', 832961);
INSERT INTO lockstep_runs ("instance_id", "id", "actor_type", "actor_id", "workflow", "status", "result", "rejection", "error_kind", "error_text", "first_sequence", "history_id", "started_at", "ended_at") VALUES
('01a2b5d1-ad2a-7911-a241-acea4d7d7c76', '01a2b5d1-ad2a-7568-8e56-331f632c9061', 'order', 'order', 'fulfil', 'running', NULL, NULL, NULL, NULL, 1, '', 1482986747180237, NULL);
INSERT INTO lockstep_schema_migrations ("version", "identity", "database", "installed_at") VALUES
(1, 'lockstep-go/sqlite', '01a2b5d1-a754-7549-9f48-55f50eee2aa0', 1482986745684348),
(2, 'lockstep-go/sqlite', '01a2b5d1-a76e-70f7-953c-56634ecc49a6', 1482986745710065);
INSERT INTO lockstep_sends ("position", "id", "instance_id", "message_id", "target_type", "target_id", "operation", "arguments", "idempotency_key", "fingerprint", "max_attempts", "available_at", "due_at", "tries", "meta", "caller", "priority") VALUES
(1, '01a2b5d1-b287-7c24-b9c6-6def81e91264', '01a2b5d1-b285-7245-a9a0-9ec6cfb9312a', '01a2b5d1-b285-7086-b85b-cfe69d0218b0', 'log', 'full', 'add', '{"text":"sent 1"}', NULL, NULL, 2, 1482986748551975, 1482990762116110, 1, NULL, NULL, 0),
(10, '01a2b5d1-b2e6-77bb-b5fd-9528b44b8ce5', '01a2b5d1-b2ab-7157-a5db-1dfbd1f39ee9', '01a2b5d1-b2db-7ba3-90bf-48e565c05ba9', 'log', 'future receiver', 'add', '{"text":"too early"}', NULL, NULL, 2, 7258215845678901, 1482986748646564, 0, NULL, NULL, 0),
(11, '01a2b5d1-b2f6-72fa-a036-61d8040823d1', '01a2b5d1-b2ab-7157-a5db-1dfbd1f39ee9', '01a2b5d1-b2ea-7e48-93f8-070a45e02bd9', 'log', 'traced send', 'add', '{"text":"send"}', NULL, NULL, 2, 1482986748662260, 1482986748662260, 0, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0),
(2, '01a2b5d1-b287-7c3d-9d4d-b3f41b7310cf', '01a2b5d1-b285-7245-a9a0-9ec6cfb9312a', '01a2b5d1-b285-7086-b85b-cfe69d0218b0', 'log', 'full', 'add', '{"text":"sent 2"}', NULL, NULL, 2, 1482986748551975, 9223372036854775807, 0, NULL, NULL, 0),
(3, '01a2b5d1-b293-77d5-a312-8c5d1461baff', '01a2b5d1-b285-7245-a9a0-9ec6cfb9312a', '01a2b5d1-b28a-7f3c-b9e5-1285d175c567', 'log', 'full', 'add', '{"text":"sent 3"}', NULL, NULL, 2, 1482986748564668, 9223372036854775807, 0, NULL, NULL, 0),
(4, '01a2b5d1-b2a4-74a0-b248-de2a959027de', '01a2b5d1-b285-7245-a9a0-9ec6cfb9312a', '01a2b5d1-b2a3-734b-accf-0b068ab07f66', 'log', 'full', 'add', '{"text":"sent 4"}', NULL, NULL, 2, 1482986748580370, 1482986748580370, 0, NULL, NULL, 0),
(5, '01a2b5d1-b2b0-753b-92e1-ba4457e3ce48', '01a2b5d1-b2ab-7157-a5db-1dfbd1f39ee9', '01a2b5d1-b2aa-7e3f-b219-c88a40605f24', 'log', 'receiver', 'add', '{"text":"1"}', NULL, NULL, 2, 1482986748592612, 1482986748592612, 0, NULL, NULL, 0),
(6, '01a2b5d1-b2b0-758a-ba12-1ac71d2c5387', '01a2b5d1-b2ab-7157-a5db-1dfbd1f39ee9', '01a2b5d1-b2aa-7e3f-b219-c88a40605f24', 'log', 'receiver', 'add', '{"text":"2"}', NULL, NULL, 2, 1482986748592612, 1482986748592612, 0, NULL, NULL, 0),
(7, '01a2b5d1-b2b0-759d-be13-ecb976fa1244', '01a2b5d1-b2ab-7157-a5db-1dfbd1f39ee9', '01a2b5d1-b2aa-7e3f-b219-c88a40605f24', 'log', 'receiver', 'add', '{"text":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 2, 1482986748592612, 1482986748592612, 0, NULL, NULL, 0),
(8, '01a2b5d1-b2ce-703b-bbaa-b87937f8beca', '01a2b5d1-b2ab-7157-a5db-1dfbd1f39ee9', '01a2b5d1-b2c4-7a1e-9e2b-199247f2e5fc', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1482986748622107, 1482986748622107, 0, NULL, NULL, 0),
(9, '01a2b5d1-b2ce-7081-bc6d-c16026f2bbfa', '01a2b5d1-b2ab-7157-a5db-1dfbd1f39ee9', '01a2b5d1-b2c4-7a1e-9e2b-199247f2e5fc', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1482986748622107, 1482986748622107, 0, NULL, NULL, 0);
INSERT INTO lockstep_tombstones ("instance_id", "message_id") VALUES
('01a2b5d1-ad11-75e5-ab8f-437fb4e93f52', '01a2b5d1-ad13-7291-a90f-867eeed4c46b'),
('01a2b5d1-ad11-75e5-ab8f-437fb4e93f52', '01a2b5d1-ad1e-7019-8e21-9e6f464d136e');
INSERT INTO lockstep_writes ("id", "digest", "expires_at", "result") VALUES
('the key', 'first', 4951946747204153, '"first by Zoë"');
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

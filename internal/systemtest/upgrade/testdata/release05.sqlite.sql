-- Format 2, as testdata/app of commit 5137ff98 has left it. Written by TestWriteDumps; do not edit.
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
(3, 1483413730899411);
INSERT INTO lockstep_audit ("id", "request_key", "recorded_at", "operator", "via", "kind", "action", "resource", "resource_id", "reason", "detail", "arguments", "outcome", "summary", "result") VALUES
('01a2cf44-ef28-7d18-90e5-0ecec0802f33', '01a2cf44-ef28-7d18-90e5-0ecec0802f33', 1483413731112882, 'program', '', 'change', 'pause', 'instance', 'log/result in mailbox', '', '', NULL, 'done', '', NULL),
('01a2cf44-ef32-7f2a-8e62-2f950aba73f4', '01a2cf44-ef32-7f2a-8e62-2f950aba73f4', 1483413731123015, 'program', '', 'change', 'pause', 'instance', 'log/failure in mailbox', '', '', NULL, 'done', '', NULL),
('01a2cf44-f47b-78e7-89bb-663c0371b5e6', '01a2cf44-f47b-78e7-89bb-663c0371b5e6', 1483413732475610, 'program', '', 'change', 'retry', 'dead_letter', '01a2cf44-f465-777a-b255-5842a7c2d8e6', '', '', NULL, 'done', 'retried', NULL),
('01a2cf44-f538-7d39-bad2-ae7b681c82e6', '01a2cf44-f538-7d39-bad2-ae7b681c82e6', 1483413732664949, 'program', '', 'change', 'pause', 'instance', 'log/reborn', '', '', NULL, 'done', '', NULL),
('01a2cf44-fa23-7528-b33b-1bc4437ade20', '01a2cf44-fa23-7528-b33b-1bc4437ade20', 1483413733923362, 'program', '', 'change', 'pause', 'instance', 'log/paused and idle', '', '', NULL, 'done', '', NULL),
('01a2cf44-fa60-7612-a034-e1dbdff00770', '01a2cf44-fa60-7612-a034-e1dbdff00770', 1483413733984443, 'program', '', 'change', 'pause', 'instance', 'log/full', '', '', NULL, 'done', '', NULL),
('01a2cf45-0b0d-7683-9c23-b8c070bec683', '01a2cf45-0b0d-7683-9c23-b8c070bec683', 1483413738262409, 'program', '', 'view', 'inspect', 'effect', '', '', '', NULL, 'done', '', NULL),
('01a2cf45-0b22-7268-ac8a-c2594b0c1263', '01a2cf45-0b22-7268-ac8a-c2594b0c1263', 1483413738287435, 'program', '', 'change', 'retry', 'effect', '01a2cf44-faa4-7be1-890b-3fd3d59e1fc1', '', '', NULL, 'done', 'retried', NULL),
('01a2cf45-0bde-78cb-a7bf-931b4933f73d', '01a2cf45-0bde-78cb-a7bf-931b4933f73d', 1483413738462612, 'program', '', 'change', 'destroy', 'instance', 'job:plain/01a2cf45-0bc0-7d70-8a44-b5e898a45136', '', '', NULL, 'done', '', NULL);
INSERT INTO lockstep_broadcasts ("instance_id", "id", "actor_type", "actor_id", "revision", "previous", "message_id", "names", "shared", "owner", "claimed_at") VALUES
('01a2cf44-f4c9-7546-80c7-a61c83e9ac95', '01a2cf44-f4db-76bd-ac96-5814851528db', 'profile', 'zoë', 2, 0, '01a2cf44-f4d7-730f-9ebf-c3e43ddbc387', '["name"]', '{"name":"\"\u003cb\u003e\u0026''\\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;\""}', '01a2cf44-ee64-7348-ae58-354cfc719643', 1483413732571569);
INSERT INTO lockstep_dead_letters ("id", "instance_id", "actor_type", "actor_id", "sequence", "operation", "arguments", "origin", "idempotency_key", "fingerprint", "attempts", "max_attempts", "enqueued_at", "available_at", "failed_at", "error_kind", "error_text", "stack", "meta", "replacement") VALUES
('01a2cf44-f437-7204-a793-c1c64167e142', '01a2cf44-f437-7585-984e-ea1e5a568f0a', 'log', 'dead', 1, 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1483413732407299, 1483413732408992, 1483413732416701, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, ''),
('01a2cf44-f446-72a9-8c5b-a2e4d1b05a14', '01a2cf44-f437-7585-984e-ea1e5a568f0a', 'log', 'dead', 2, 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1483413732422333, 1483413732426694, 1483413732439251, 'panic', 'panic: broken', 'main.add', NULL, ''),
('01a2cf44-f465-777a-b255-5842a7c2d8e6', '01a2cf44-f465-7d88-abfd-b39d2611bb11', 'log', 'retried', 1, 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483413732453826, 1483413732453826, 1483413732460696, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, '01a2cf44-f480-74d7-bd2c-b9bf9c5fee86'),
('01a2cf44-f480-74d7-bd2c-b9bf9c5fee86', '01a2cf44-f465-7d88-abfd-b39d2611bb11', 'log', 'retried', 3, 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1483413732480396, 1483413732480396, 1483413732497781, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, ''),
('01a2cf44-f4aa-7c63-a4e6-f3634723dfc4', '01a2cf44-f49c-72c3-a61d-b9d3d7ef92ff', 'log', 'conflict', 0, 'add', '{"text":"second"}', 'actor', 'key', '6590ed8599ce72bddb9222cd5218740f207715c163f0992fee4e828ab1cdf638', 0, 2, 1483413732537385, 1483413732523994, 1483413732537385, 'idempotency conflict', 'the idempotency key was used with other arguments by message 01a2cf44-f49b-7ecf-a15b-63627f7ad6dd', '', NULL, '');
INSERT INTO lockstep_effects ("id", "instance_id", "message_id", "name", "queue", "partition_key", "priority", "weight", "arguments", "done", "failed", "attempts", "max_attempts", "tried_before", "owner", "due_at", "finished_at", "error_kind", "error_text", "meta", "state") VALUES
('01a2cf44-ef4a-767e-965f-af1abed7295b', '01a2cf44-ef45-731e-9609-7ece391fa581', '01a2cf44-ef44-7909-8c88-36e51973e548', 'work', 'work', '', 0, 0, '{"text":"failed effect","fault":"fail"}', 'work_done', 'work_failed', 2, 2, 0, NULL, 4952373732389139, 1483413732393539, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2cf44-f584-75ff-a2c9-47b9f571ef4c', '01a2cf44-f580-77b2-b9b8-6fd169a2d01c', '01a2cf44-f57f-7533-a695-cded6be9860b', 'mail', 'mails', '/ann', -1, 1, '"ann"', 'sent', NULL, 0, 36, 0, NULL, 1483413732742677, NULL, NULL, NULL, NULL, 'pending'),
('01a2cf44-f584-7621-8733-bebbb73a0770', '01a2cf44-f580-77b2-b9b8-6fd169a2d01c', '01a2cf44-f57f-7533-a695-cded6be9860b', 'mail', 'mails', '/zoë', -1, 1, '"zoë"', 'sent', NULL, 0, 36, 0, NULL, 1483413732742677, NULL, NULL, NULL, NULL, 'pending'),
('01a2cf44-f5bc-797d-871d-ae1a7dc1b89c', '01a2cf44-f5b8-7a19-8ba8-4311f4c25f07', '01a2cf44-f5b8-766e-a9bd-875998103018', 'work', 'work', '', 0, 0, '{"text":"last effect","fault":"hang in the last attempt"}', 'work_done', 'work_failed', 2, 2, 0, '01a2cf44-ee64-7348-ae58-354cfc719643', 4952373733867828, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2cf44-fa34-79e3-973f-84a18303082c', '01a2cf44-fa2c-7642-9c06-4670bfa5f297', '01a2cf44-fa2c-720e-a2a6-73c88c8c29a2', 'work', 'work', '', 0, 0, '{"text":"postponed effect","fault":"postpone"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1483417333943866, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2cf44-fa9e-7731-a859-27550810421d', '01a2cf44-fa9e-7896-870f-0248ac432dde', '01a2cf44-fa9e-7731-a859-27550810421d', 'plain', 'plain', '', 0, 0, '{"text":"given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4952373734052801, 1483413734101092, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2cf44-faa3-7020-92e0-d8a050fbb2cf', '01a2cf44-faa3-70fe-905d-8f91cf142005', '01a2cf44-faa3-7020-92e0-d8a050fbb2cf', 'plain', 'plain', '', 0, 0, '{"text":"exhausted","fault":"fail"}', NULL, NULL, 2, 2, 0, NULL, 4952373735269219, 1483413735301539, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2cf44-faa4-7be1-890b-3fd3d59e1fc1', '01a2cf44-faa4-7cea-ba18-65c620230fc5', '01a2cf44-faa4-7be1-890b-3fd3d59e1fc1', 'plain', 'plain', '', 0, 0, '{"text":"retried by an operator","fault":"give up"}', NULL, NULL, 1, 2, 1, NULL, 1483413738297458, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2cf44-faab-7d00-8004-cf8bd5cd82c4', '01a2cf44-faab-7ee7-964a-ea41406b6c69', '01a2cf44-faab-7d00-8004-cf8bd5cd82c4', 'plain', 'plain', '', 0, 0, '{"text":"postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483417334187042, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2cf44-fad5-70b4-935d-0b7307391c5f', '01a2cf44-fad5-7247-9277-22734699a014', '01a2cf44-fad5-70b4-935d-0b7307391c5f', 'plain', 'plain', '', 0, 0, '{"text":"keyed, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4952373734218835, 1483413734224931, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2cf44-fad8-7122-ab5b-a810cbe21035', '01a2cf44-fad8-72a6-a6fa-9ffcc5c01603', '01a2cf44-fad8-7122-ab5b-a810cbe21035', 'plain', 'plain', '', 0, 0, '{"text":"keyed, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483417334232777, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2cf44-faf5-8002-bad6-574142640b73', '01a2cf44-faf5-7d90-89ba-834bf9abd73e', '01a2cf44-faf5-7b5e-9314-1e8b4acfb1c3', 'plain', 'plain', '', 0, 0, '{"text":"list, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4952373734260820, 1483413734292728, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2cf44-faf5-8003-bad6-574142640b73', '01a2cf44-faf5-7d90-89ba-834bf9abd73e', '01a2cf44-faf5-7b5e-9314-1e8b4acfb1c3', 'plain', 'plain', '', 0, 0, '{"text":"list, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483417334300732, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2cf44-fb09-8001-804c-59480a2d1e94', '01a2cf44-fb09-75f7-8119-571840db821f', '01a2cf44-fb09-7486-aec9-a2bc1eb369b2', 'plain', 'plain', '', 0, 0, '{"text":"keyed list, given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4952373734354054, 1483413734405036, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2cf44-fb09-8002-804c-59480a2d1e94', '01a2cf44-fb09-75f7-8119-571840db821f', '01a2cf44-fb09-7486-aec9-a2bc1eb369b2', 'plain', 'plain', '', 0, 0, '{"text":"keyed list, postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483417334406183, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2cf44-ff9b-7c69-9faa-982fabd6efbb', '01a2cf44-ff9b-7dea-a824-4f9db7c598ae', '01a2cf44-ff9b-7c69-9faa-982fabd6efbb', 'limited', 'hourly', '/backoff', 0, 1, '{"text":"backoff: failed once","fault":"fail"}', NULL, NULL, 1, 36, 0, NULL, 1483413736639844, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2cf44-ffb2-7e10-9862-39ef117581a5', '01a2cf44-ffb3-7389-b7a4-718dc5db22db', '01a2cf44-ffb2-7e10-9862-39ef117581a5', 'limited', 'hourly', '/stop', 0, 1, '{"text":"stop: postponed","fault":"postpone"}', NULL, NULL, 0, 36, 0, NULL, 1483417335587212, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2cf45-04d8-714f-bce5-3eed9b42a11b', '01a2cf45-04d8-737c-9a97-27b4ed9a5d46', '01a2cf45-04d8-714f-bce5-3eed9b42a11b', 'limited', 'hourly', '/rate', 0, 1, '{"text":"rate: waiting"}', NULL, NULL, 0, 36, 0, NULL, 1483413736685197, NULL, NULL, NULL, NULL, 'pending'),
('01a2cf45-04fb-798e-958e-5d5057e22dde', '01a2cf45-04fb-7bbd-8465-4e4fab4a761f', '01a2cf45-04fb-798e-958e-5d5057e22dde', 'serial', 'one_by_one', '/', 0, 1, '{"text":"serial, running","fault":"hang"}', NULL, NULL, 1, 36, 0, '01a2cf44-ee64-7348-ae58-354cfc719643', 4952373736709586, NULL, NULL, NULL, NULL, 'pending'),
('01a2cf45-0528-77bd-82bb-9a8d52e87c6e', '01a2cf45-0528-78e4-add7-c570e3aab67c', '01a2cf45-0528-77bd-82bb-9a8d52e87c6e', 'serial', 'one_by_one', '/', 1, 1, '{"text":"serial, low"}', NULL, NULL, 0, 36, 0, NULL, 1483413736773745, NULL, NULL, NULL, NULL, 'pending'),
('01a2cf45-052d-72f3-bd1b-0971f14dbf24', '01a2cf45-0542-7a56-9214-e157dfe42bcf', '01a2cf45-052d-72f3-bd1b-0971f14dbf24', 'serial', 'one_by_one', '/', 0, 1, '{"text":"serial, normal"}', NULL, NULL, 0, 36, 0, NULL, 1483413736903821, NULL, NULL, NULL, NULL, 'pending'),
('01a2cf45-0544-7f36-9ac6-1a279ff66724', '01a2cf45-0545-7daa-adc6-07de3b16488b', '01a2cf45-0544-7f36-9ac6-1a279ff66724', 'serial', 'one_by_one', '/', -1, 1, '{"text":"serial, high"}', NULL, NULL, 0, 36, 0, NULL, 1483413736851673, NULL, NULL, NULL, NULL, 'pending'),
('01a2cf45-05ec-74ac-9c4e-e7096c592293', '01a2cf45-0601-742c-93e2-6da8457bc99f', '01a2cf45-05ec-74ac-9c4e-e7096c592293', 'plain', 'plain', '', 0, 0, '{"text":"running its last attempt","fault":"hang in the last attempt"}', NULL, NULL, 2, 2, 0, '01a2cf44-ee64-7348-ae58-354cfc719643', 4952373738054145, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2cf45-0a6b-7b5d-8704-c10bf8cfddac', '01a2cf45-0a75-700b-acf5-de93f025e96b', '01a2cf45-0a6b-7b5d-8704-c10bf8cfddac', 'plain', 'plain', '', 0, 0, '{"text":"keyed, running","fault":"hang"}', NULL, NULL, 1, 2, 0, '01a2cf44-ee64-7348-ae58-354cfc719643', 4952373738131515, NULL, NULL, NULL, NULL, 'pending'),
('01a2cf45-0ac4-77cb-8586-2dbe25db0edf', '01a2cf45-0ac5-74e1-b00e-490e2809a54f', '01a2cf45-0ac4-77cb-8586-2dbe25db0edf', 'plain', 'plain', '', 0, 0, '{"text":"waiting <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 0, 2, 0, NULL, 1483413738195385, NULL, NULL, NULL, NULL, 'pending'),
('01a2cf45-0ad1-7abe-9b0d-a9e5457b45c8', '01a2cf45-0ad3-76ac-bcb3-fed60fb0d23d', '01a2cf45-0ad1-7abe-9b0d-a9e5457b45c8', 'plain', 'plain', '', 0, 0, '{"text":"traced"}', NULL, NULL, 0, 2, 0, NULL, 1483413738248699, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', 'pending'),
('01a2cf45-0ae2-7c1e-97b6-b1804a569859', '01a2cf45-0af3-74ef-843e-780c1bf5fe63', '01a2cf45-0ae2-7c1e-97b6-b1804a569859', 'plain', 'plain', '', 0, 0, '{"text":"keyed, waiting"}', NULL, NULL, 0, 2, 0, NULL, 1483413738313999, NULL, NULL, NULL, NULL, 'pending'),
('01a2cf45-0aff-8000-b445-d0ed9397ca11', '01a2cf45-0b08-7ef6-beab-a5ef48d18e54', '01a2cf45-0aff-77d1-9269-bd1391ff758b', 'plain', 'plain', '', 0, 0, '{"text":"waiting twin"}', NULL, NULL, 0, 2, 0, NULL, 1483413738373951, NULL, NULL, NULL, NULL, 'pending'),
('01a2cf45-0aff-8001-b445-d0ed9397ca11', '01a2cf45-0b08-7ef6-beab-a5ef48d18e54', '01a2cf45-0aff-77d1-9269-bd1391ff758b', 'plain', 'plain', '', 0, 0, '{"text":"waiting twin"}', NULL, NULL, 0, 2, 0, NULL, 1483413738373951, NULL, NULL, NULL, NULL, 'pending'),
('01a2cf45-0d79-7324-81e9-23c8b73ad74f', '01a2cf45-0d9b-7730-af80-1ba781f7cef4', '01a2cf45-0d79-7324-81e9-23c8b73ad74f', 'with_key', 'with_key', '', 0, 0, '{"text":"key given up","fault":"give up"}', NULL, NULL, 1, 2, 0, NULL, 4952373739129772, 1483413739297375, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2cf45-0da9-7e5f-ab86-0135e20c06a8', '01a2cf45-0dab-79c0-8284-b1b1f2fba819', '01a2cf45-0da9-7e5f-ab86-0135e20c06a8', 'with_key', 'with_key', '', 0, 0, '{"text":"key postponed","fault":"postpone"}', NULL, NULL, 0, 2, 0, NULL, 1483417339408647, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2cf45-0faf-7c00-a6f7-772ded287fd3', '01a2cf45-0fb9-730a-82c1-147504b91020', '01a2cf45-0faf-7c00-a6f7-772ded287fd3', 'with_key', 'with_key', '', 0, 0, '{"text":"key running","fault":"hang"}', NULL, NULL, 1, 2, 0, '01a2cf44-ee64-7348-ae58-354cfc719643', 4952373739453287, NULL, NULL, NULL, NULL, 'pending'),
('01a2cf45-0fd3-77c7-a427-e35cbc344898', '01a2cf45-0fd3-78ff-9dcf-2e8a7b9e5b0b', '01a2cf45-0fd3-77c7-a427-e35cbc344898', 'with_key', 'with_key', '', 0, 0, '{"text":"key replaced while it runs, first","fault":"hang"}', NULL, NULL, 1, 0, 0, '01a2cf44-ee64-7348-ae58-354cfc719643', 4952373739480190, NULL, NULL, NULL, NULL, 'pending'),
('01a2cf45-1001-7eda-a8f8-37e46c544817', '01a2cf45-1002-7766-8c18-f06121d27ec9', '01a2cf45-1001-7eda-a8f8-37e46c544817', 'with_key', 'with_key', '', 0, 0, '{"text":"key waiting, <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 0, 2, 0, NULL, 1483413739537333, NULL, NULL, NULL, NULL, 'pending'),
('01a2cf45-1281-79c0-b47d-63ec35c8662b', '01a2cf45-1276-701f-8240-5c3e22cdbfa1', '01a2cf45-1275-7e39-aa84-517864ee8827', 'work', 'work', '', 0, 0, '{"text":"effect","fault":"hang"}', 'work_done', 'work_failed', 1, 2, 0, '01a2cf44-ee64-7348-ae58-354cfc719643', 4952373740161674, NULL, NULL, NULL, NULL, 'pending'),
('01a2cf45-1295-785f-bc16-5a84f590a861', '01a2cf45-1292-766e-b297-2d0f5ec81f69', '01a2cf45-128f-7cc2-8b41-0d56cb414f83', 'work', 'work', '', 0, 0, '{"text":"pending effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1483413740181634, NULL, NULL, NULL, NULL, 'pending'),
('01a2cf45-12bc-7bd2-b91e-5031f019fa50', '01a2cf45-12b1-7b2a-9a11-15a087ba6834', '01a2cf45-12a4-7e82-a59b-69b026e10d8b', 'work', 'work', '', 0, 0, '{"text":"traced effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1483413740234812, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', 'pending');
INSERT INTO lockstep_instances ("id", "actor_type", "actor_id", "head_sequence", "next_sequence", "head_id", "tail", "owner", "token", "generation", "lease_until", "paused_at", "revision", "message_id", "broadcast_revision", "broadcast_message_id", "history_id", "created_at", "last_used_at", "codec", "state_version", "state") VALUES
('01a2cf44-ef02-751f-93e9-919e540bc4fb', 'log', 'result in mailbox', 2, 3, '01a2cf44-ef44-7aa5-89ea-b2a2a15b9bb1', '01a2cf44-ef44-7aa5-89ea-b2a2a15b9bb1', NULL, NULL, 1, -618442004, 1483413731116430, 1, '01a2cf44-eef4-777a-b7aa-b7f7d1c36379', 0, '', '', 1483413731065594, 1483413731140858, 'json', 1, '{"lines":null,"last":""}'),
('01a2cf44-ef09-7746-a28e-3073b2543c30', 'lockstep:schedule', 'spring', 2, 2, '', '01a2cf44-eefb-7815-ac7f-fe54027830b5', NULL, NULL, 1, -2075895488, NULL, 1, '01a2cf44-eefb-7815-ac7f-fe54027830b5', 0, '', '', 1483413731081433, 1483413731090043, 'json', 1, '{"schedules":{"4583e2cef2a5":{"id":"4583e2cef2a5","calendar":"Europe/Berlin 0 9 1 4 *","arguments":{"text":"spring"},"fingerprint":"bc5104246dfe7eee8e58f7fc48b362ebe4087aa110f180952111207d5fb59655","since":"2027-01-01T03:22:11.081433Z"}},"owners":{"4583e2cef2a5":{"programs":["github.com/lockstep-go/lockstep/app"],"program":"github.com/lockstep-go/lockstep/app","deploy_from":"2027-01-01T03:22:11.0242415Z"}}}'),
('01a2cf44-ef12-7198-a8c9-f9d8d3204c9e', 'lockstep:schedule', 'summer', 2, 2, '', '01a2cf44-ef12-704f-83bb-bf5612f5b512', NULL, NULL, 1, -1817344270, NULL, 1, '01a2cf44-ef12-704f-83bb-bf5612f5b512', 0, '', '', 1483413731090043, 1483413731101546, 'json', 1, '{"schedules":{"97f24b38ce2c":{"id":"97f24b38ce2c","calendar":"UTC 30 3 14 7 *","arguments":{"text":"summer"},"fingerprint":"ec5a9b87a4fe5e91ca19f2b434f18689d2e91c552ae31920b2a61035989df436","since":"2027-01-01T03:22:11.090043Z"}},"owners":{"97f24b38ce2c":{"programs":["github.com/lockstep-go/lockstep/app"],"program":"github.com/lockstep-go/lockstep/app","deploy_from":"2027-01-01T03:22:11.0242415Z"}}}'),
('01a2cf44-ef1d-7953-ad5b-ef8516a84a51', 'log', 'failure in mailbox', 2, 3, '01a2cf44-ef44-7bda-a5eb-237ab78431f0', '01a2cf44-ef44-7bda-a5eb-237ab78431f0', NULL, NULL, 1, -741792722, 1483413731128572, 1, '01a2cf44-ef18-77c1-b563-059dd9aab7ca', 0, '', '', 1483413731101546, 1483413731140858, 'json', 1, '{"lines":null,"last":""}'),
('01a2cf44-ef45-731e-9609-7ece391fa581', 'log', 'failed effect', 3, 3, '', '01a2cf44-f429-771a-8877-efede5904e34', NULL, NULL, 2, -125485502, NULL, 2, '01a2cf44-f429-771a-8877-efede5904e34', 0, '', '', 1483413731140858, 1483413732399564, 'json', 1, '{"lines":["failed effect failed: 01a2cf44-ef4a-767e-965f-af1abed7295b, 2 attempts, failed, \"\""],"last":""}'),
('01a2cf44-f437-7585-984e-ea1e5a568f0a', 'log', 'dead', 4, 4, '', '01a2cf44-f45a-76ee-994c-786538a8729e', NULL, NULL, 5, -1793301455, NULL, 3, '01a2cf44-f45a-76ee-994c-786538a8729e', 0, '', '', 1483413732407299, 1483413732450313, 'json', 1, '{"lines":["alive"],"last":"01a2cf44-f45a-76ee-994c-786538a8729e"}'),
('01a2cf44-f465-7d88-abfd-b39d2611bb11', 'log', 'retried', 5, 5, '', '01a2cf44-f48a-745a-91cc-246c01a92847', NULL, NULL, 3, -17732807, NULL, 4, '01a2cf44-f48a-745a-91cc-246c01a92847', 0, '', '', 1483413732453826, 1483413732503158, 'json', 1, '{"lines":["before","after"],"last":"01a2cf44-f48a-745a-91cc-246c01a92847"}'),
('01a2cf44-f49c-72c3-a61d-b9d3d7ef92ff', 'log', 'conflict', 2, 2, '', '01a2cf44-f49b-7ecf-a15b-63627f7ad6dd', NULL, NULL, 1, -1874184492, NULL, 1, '01a2cf44-f49b-7ecf-a15b-63627f7ad6dd', 0, '', '', 1483413732508106, 1483413732514613, 'json', 1, '{"lines":["first"],"last":"01a2cf44-f49b-7ecf-a15b-63627f7ad6dd"}'),
('01a2cf44-f4a7-7cb1-8804-1c0687e9f403', 'log', 'conflict sender', 2, 2, '', '01a2cf44-f4a7-791c-9218-430b2130c9b7', NULL, NULL, 1, -536682632, NULL, 1, '01a2cf44-f4a7-791c-9218-430b2130c9b7', 0, '', '', 1483413732519762, 1483413732523994, 'json', 1, '{"lines":null,"last":""}'),
('01a2cf44-f4c9-7546-80c7-a61c83e9ac95', 'profile', 'zoë', 3, 3, '', '01a2cf44-f4d7-730f-9ebf-c3e43ddbc387', NULL, NULL, 2, -210798051, NULL, 2, '01a2cf44-f4d7-730f-9ebf-c3e43ddbc387', 2, '01a2cf44-f4d7-730f-9ebf-c3e43ddbc387', '', 1483413732553300, 1483413732571569, 'json', 2, '{"name":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}'),
('01a2cf44-f4e0-7b59-b5cd-74b5a26ff3a6', 'log', 'a', 2, 2, '', '01a2cf44-f4e0-77cd-ac66-bbd5b97fcfe6', NULL, NULL, 1, -1543589464, NULL, 1, '01a2cf44-f4e0-77cd-ac66-bbd5b97fcfe6', 0, '', '', 1483413732576673, 1483413732577759, 'json', 1, '{"lines":["a<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2cf44-f4e0-77cd-ac66-bbd5b97fcfe6"}'),
('01a2cf44-f4e4-793c-9ba0-fd55f8eae5f4', 'log', 'A', 2, 2, '', '01a2cf44-f4e4-770d-9c04-7d06369347b3', NULL, NULL, 1, -868113285, NULL, 1, '01a2cf44-f4e4-770d-9c04-7d06369347b3', 0, '', '', 1483413732580562, 1483413732581667, 'json', 1, '{"lines":["A<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2cf44-f4e4-770d-9c04-7d06369347b3"}'),
('01a2cf44-f4e6-7805-8947-5f533ec847eb', 'log', 'a ', 2, 2, '', '01a2cf44-f4e6-76e0-9971-e0157b5d7fec', NULL, NULL, 1, -724135622, NULL, 1, '01a2cf44-f4e6-76e0-9971-e0157b5d7fec', 0, '', '', 1483413732582493, 1483413732589831, 'json', 1, '{"lines":["a <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2cf44-f4e6-76e0-9971-e0157b5d7fec"}'),
('01a2cf44-f4f2-71b8-9f9e-c380b8eb3802', 'log', 'á', 2, 2, '', '01a2cf44-f4f1-7d62-aed7-88338b348b8f', NULL, NULL, 1, -798440933, NULL, 1, '01a2cf44-f4f1-7d62-aed7-88338b348b8f', 0, '', '', 1483413732594055, 1483413732596662, 'json', 1, '{"lines":["á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2cf44-f4f1-7d62-aed7-88338b348b8f"}'),
('01a2cf44-f4f5-7849-a7b0-bc7a1a5b5a96', 'log', 'á', 2, 2, '', '01a2cf44-f4f5-7639-9aef-ff35162f8d96', NULL, NULL, 1, -160332441, NULL, 1, '01a2cf44-f4f5-7639-9aef-ff35162f8d96', 0, '', '', 1483413732597502, 1483413732600589, 'json', 1, '{"lines":["á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2cf44-f4f5-7639-9aef-ff35162f8d96"}'),
('01a2cf44-f4fc-7a2c-bd8f-e58ae6c84ba3', 'log', '🙂', 2, 2, '', '01a2cf44-f4fc-7795-aee3-f3fa8a38b1ef', NULL, NULL, 1, -32637836, NULL, 1, '01a2cf44-f4fc-7795-aee3-f3fa8a38b1ef', 0, '', '', 1483413732604618, 1483413732605734, 'json', 1, '{"lines":["🙂<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2cf44-f4fc-7795-aee3-f3fa8a38b1ef"}'),
('01a2cf44-f500-7a2b-833d-b3e3af763ebb', 'log', '🙃', 2, 2, '', '01a2cf44-f500-77c0-b21e-35be03ce2a18', NULL, NULL, 1, -348616267, NULL, 1, '01a2cf44-f500-77c0-b21e-35be03ce2a18', 0, '', '', 1483413732608620, 1483413732611412, 'json', 1, '{"lines":["🙃<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2cf44-f500-77c0-b21e-35be03ce2a18"}'),
('01a2cf44-f509-7470-adcb-79710c7402fa', 'log', '''"\%_/;--', 2, 2, '', '01a2cf44-f509-7144-9621-b9387131502d', NULL, NULL, 1, -947660882, NULL, 1, '01a2cf44-f509-7144-9621-b9387131502d', 0, '', '', 1483413732617219, 1483413732619277, 'json', 1, '{"lines":["''\"\\%_/;--<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2cf44-f509-7144-9621-b9387131502d"}'),
('01a2cf44-f510-7b2b-942e-fa220cd56300', 'log', 'NULL', 2, 2, '', '01a2cf44-f510-77a0-8124-84df4fc3bdf8', NULL, NULL, 1, -1594697275, NULL, 1, '01a2cf44-f510-77a0-8124-84df4fc3bdf8', 0, '', '', 1483413732624657, 1483413732627662, 'json', 1, '{"lines":["NULL<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2cf44-f510-77a0-8124-84df4fc3bdf8"}'),
('01a2cf44-f517-7bce-96f5-0aee7fd2b597', 'log', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', 2, 2, '', '01a2cf44-f517-790a-a665-10f0a86a0b33', NULL, NULL, 1, -1888779084, NULL, 1, '01a2cf44-f517-790a-a665-10f0a86a0b33', 0, '', '', 1483413732631721, 1483413732634464, 'json', 1, '{"lines":["üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2cf44-f517-790a-a665-10f0a86a0b33"}'),
('01a2cf44-f51d-77a9-b052-38c34fb21df6', 'log', 'results', 5, 5, '', '01a2cf44-f529-7958-9ece-367384cd8274', NULL, NULL, 4, -1654225260, NULL, 3, '01a2cf44-f526-72a3-b03d-6e8ecc332af8', 0, '', '', 1483413732637453, 1483413732653977, 'json', 1, '{"lines":["a","A","a "],"last":"01a2cf44-f526-72a3-b03d-6e8ecc332af8"}'),
('01a2cf44-f566-7b35-8383-a0e999f7d226', 'log', 'reborn', 2, 2, '', '01a2cf44-f566-7711-bfa5-e1bd244ac3b4', NULL, NULL, 1, -1791481982, NULL, 1, '01a2cf44-f566-7711-bfa5-e1bd244ac3b4', 0, '', '', 1483413732710700, 1483413732716161, 'json', 1, '{"lines":["second life"],"last":"01a2cf44-f566-7711-bfa5-e1bd244ac3b4"}'),
('01a2cf44-f571-79c7-8608-1f94bbce77d6', 'order', 'order', 3, 3, '', '01a2cf44-f57f-7664-bcc0-e70a3b041d00', NULL, NULL, 2, -1600344425, NULL, 2, '01a2cf44-f57f-7664-bcc0-e70a3b041d00', 0, '', '01a2cf44-f57f-7664-bcc0-e70a3b041d00', 1483413732721583, 1483413732738303, 'json', 1, '{"lines":["waiting"],"last":""}'),
('01a2cf44-f580-77b2-b9b8-6fd169a2d01c', 'mailer', 'mailer', 4, 4, '', '01a2cf44-f599-7602-90f1-f7b122931a09', NULL, NULL, 2, -388999000, NULL, 3, '01a2cf44-f599-7602-90f1-f7b122931a09', 0, '', '', 1483413732736414, 1483413732770708, 'json', 1, '{"lines":["zoë","ann"],"last":""}'),
('01a2cf44-f58e-7202-a8b5-829d688b6fd3', 'mailer', 'calendar', 2, 2, '', '01a2cf44-f58d-7d45-bd6f-edc14a788cd0', NULL, NULL, 1, -850765690, NULL, 1, '01a2cf44-f58d-7d45-bd6f-edc14a788cd0', 0, '', '', 1483413732750060, 1483413732759794, 'json', 1, '{"lines":null,"last":""}'),
('01a2cf44-f5b8-7a19-8ba8-4311f4c25f07', 'log', 'last effect', 2, 2, '', '01a2cf44-f5b8-766e-a9bd-875998103018', NULL, NULL, 1, -1846403267, NULL, 1, '01a2cf44-f5b8-766e-a9bd-875998103018', 0, '', '', 1483413732792607, 1483413732796660, 'json', 1, '{"lines":null,"last":""}'),
('01a2cf44-f5c1-722a-847f-2b6402945415', 'log', 'last turn', 1, 3, '01a2cf44-f5bf-731d-b331-0b20f0c1e7c4', '01a2cf44-f5c5-7525-ae87-db0c7a6e0f0c', '01a2cf44-ee64-7348-ae58-354cfc719643', '01a2cf44-f5c6-7776-9db4-be530c48166c-0', 2, 4952373732806787, NULL, 0, '', 0, '', '', 1483413732801081, 1483413732806787, 'json', 0, NULL),
('01a2cf44-f9ef-75e6-8804-129fa63d60e0', 'log', 'delayed', 2, 4, '01a2cf44-f9f5-7070-a461-91354feee8ff', '01a2cf44-f9f7-7658-b57a-f8f60b56732e', NULL, NULL, 1, -74023248, NULL, 1, '01a2cf44-f9ef-73d1-a6cd-9d88710967a2', 0, '', '', 1483413733871343, 1483413733879469, 'json', 1, '{"lines":["before"],"last":"01a2cf44-f9ef-73d1-a6cd-9d88710967a2"}'),
('01a2cf44-f9f8-7e1c-82f7-7530d6eabc6d', 'log', 'future', 1, 3, '01a2cf44-f9f8-75f9-baea-b9f18d4ea71e', '01a2cf44-f9f9-7d1c-a411-2dbed59fc424', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483413733880854, 1483413733881934, 'json', 0, NULL),
('01a2cf44-fa04-74b3-bfde-13c0b69d9f43', 'log', 'backoff', 1, 3, '01a2cf44-fa04-71af-88dd-0e6b7fe01153', '01a2cf44-fa09-7b50-9e1f-bb12a5542b15', NULL, NULL, 1, -1305301413, NULL, 0, '', 0, '', '', 1483413733892244, 1483413733897805, 'json', 0, NULL),
('01a2cf44-fa18-77f2-a665-4cbe6b83aa61', 'log', 'paused and idle', 2, 2, '', '01a2cf44-fa11-7b92-9ab5-fb1a0f7d4700', NULL, NULL, 1, -564622396, 1483413733924741, 1, '01a2cf44-fa11-7b92-9ab5-fb1a0f7d4700', 0, '', '', 1483413733912437, 1483413733924741, 'json', 1, '{"lines":["before"],"last":"01a2cf44-fa11-7b92-9ab5-fb1a0f7d4700"}'),
('01a2cf44-fa2c-7642-9c06-4670bfa5f297', 'log', 'postponed effect', 2, 2, '', '01a2cf44-fa2c-720e-a2a6-73c88c8c29a2', NULL, NULL, 1, -1845553247, NULL, 1, '01a2cf44-fa2c-720e-a2a6-73c88c8c29a2', 0, '', '', 1483413733932306, 1483413733940795, 'json', 1, '{"lines":null,"last":""}'),
('01a2cf44-fa42-752b-95cb-0375575b62f6', 'log', 'reminded', 2, 2, '', '01a2cf44-fa42-71c4-a53e-7fd7a2b1d9b3', NULL, NULL, 1, -691217857, NULL, 1, '01a2cf44-fa42-71c4-a53e-7fd7a2b1d9b3', 0, '', '', 1483413733954264, 1483413733958500, 'json', 1, '{"lines":null,"last":""}'),
('01a2cf44-fa48-79a9-9980-0c9137f5e29b', 'log', 'repeating', 2, 2, '', '01a2cf44-fa48-7790-b215-59e3ed271823', NULL, NULL, 1, -1970188111, NULL, 1, '01a2cf44-fa48-7790-b215-59e3ed271823', 0, '', '', 1483413733960589, 1483413733964218, 'json', 1, '{"lines":null,"last":""}'),
('01a2cf44-fa4e-7e08-8134-3619a64e531f', 'log', 'schedule', 4, 4, '', '01a2cf44-fa58-7770-a70c-a86068690b3d', NULL, NULL, 3, -1046873119, NULL, 1, '01a2cf44-fa4e-7ba1-ab94-f25cb1e4ad1f', 0, '', '', 1483413733966835, 1483413733978452, 'json', 1, '{"lines":null,"last":""}'),
('01a2cf44-fa5c-79b3-b018-de71c70f929a', 'log', 'full', 2, 6, '01a2cf44-fa65-70c2-a47c-507adf5d338a', '01a2cf44-fa6f-74c7-956e-006a444e7aa2', NULL, NULL, 1, -846094737, 1483413733987405, 1, '01a2cf44-fa5c-7764-b0bb-78a95501f3e2', 0, '', '', 1483413733980579, 1483413733999376, 'json', 1, '{"lines":["before"],"last":"01a2cf44-fa5c-7764-b0bb-78a95501f3e2"}'),
('01a2cf44-fa71-70e0-a71e-f126c375f165', 'log', 'sender', 4, 4, '', '01a2cf44-fa82-7b9e-882f-c0183dc798f5', NULL, NULL, 3, -294021681, NULL, 1, '01a2cf44-fa70-7ea2-9358-f3433b013f7c', 0, '', '', 1483413734001004, 1483413734021243, 'json', 1, '{"lines":null,"last":""}'),
('01a2cf44-fa88-79a7-9268-48a3b6971419', 'log', 'other sender', 5, 5, '', '01a2cf44-fa98-79cb-a7ee-60f556c3a811', NULL, NULL, 4, -183040988, NULL, 1, '01a2cf44-fa88-7826-a285-1c490f9350b0', 0, '', '', 1483413734024573, 1483413734044756, 'json', 1, '{"lines":null,"last":""}'),
('01a2cf44-fa9d-7f0b-9a94-ece566ec87ba', 'job:plain', '01a2cf44-fa9d-782c-9e60-071943adeaa6', 2, 2, '', '01a2cf44-fa9d-782c-9e60-071943adeaa6', NULL, NULL, 1, -681692150, NULL, 1, '01a2cf44-fa9d-782c-9e60-071943adeaa6', 0, '', '', 1483413734045958, 1483413734046533, 'json', 1, '{"effects":["01a2cf44-fa9d-782c-9e60-071943adeaa6"]}'),
('01a2cf44-fa9e-7896-870f-0248ac432dde', 'job:plain', '01a2cf44-fa9e-7731-a859-27550810421d', 2, 2, '', '01a2cf44-fa9e-7731-a859-27550810421d', NULL, NULL, 1, -946652589, NULL, 1, '01a2cf44-fa9e-7731-a859-27550810421d', 0, '', '', 1483413734046533, 1483413734052801, 'json', 1, '{"effects":["01a2cf44-fa9e-7731-a859-27550810421d"]}'),
('01a2cf44-faa3-70ee-9b2a-bd65361b62af', 'job_log', 'all', 32, 32, '', '01a2cf45-0fe1-7029-8770-05542106e5fe', NULL, NULL, 26, -1038517653, NULL, 31, '01a2cf45-0fe1-7029-8770-05542106e5fe', 0, '', '', 1483413734051026, 1483413739499259, 'json', 1, '{"list":[{"id":"01a2cf44-fa9d-782c-9e60-071943adeaa6","text":"finished","process":"old process"},{"id":"01a2cf44-fa9e-7731-a859-27550810421d","text":"given up","process":"old process"},{"id":"01a2cf44-faa3-7020-92e0-d8a050fbb2cf","text":"exhausted","process":"old process"},{"id":"01a2cf44-faa4-7be1-890b-3fd3d59e1fc1","text":"retried by an operator","process":"old process"},{"id":"01a2cf44-faab-7d00-8004-cf8bd5cd82c4","text":"postponed","process":"old process"},{"id":"01a2cf44-faaf-739a-a73c-3ab63f08742b","text":"keyed, finished 🙂","process":"old process"},{"id":"01a2cf44-fab6-7c74-89ab-f4c1ef863a14","text":"keyed, rejected","process":"old process"},{"id":"01a2cf44-fad5-70b4-935d-0b7307391c5f","text":"keyed, given up","process":"old process"},{"id":"01a2cf44-fad8-7122-ab5b-a810cbe21035","text":"keyed, postponed","process":"old process"},{"id":"01a2cf44-faf5-8000-bad6-574142640b73","text":"list, finished","process":"old process"},{"id":"01a2cf44-faf5-8001-bad6-574142640b73","text":"list, rejected","process":"old process"},{"id":"01a2cf44-faf5-8002-bad6-574142640b73","text":"list, given up","process":"old process"},{"id":"01a2cf44-faf5-8003-bad6-574142640b73","text":"list, postponed","process":"old process"},{"id":"01a2cf44-fafb-8000-ac2e-7c59c51325fd","text":"keyed finished list 1","process":"old process"},{"id":"01a2cf44-fafb-8001-ac2e-7c59c51325fd","text":"keyed finished list 2","process":"old process"},{"id":"01a2cf44-fb09-8000-804c-59480a2d1e94","text":"keyed list, finished","process":"old process"},{"id":"01a2cf44-fb09-8001-804c-59480a2d1e94","text":"keyed list, given up","process":"old process"},{"id":"01a2cf44-fb09-8002-804c-59480a2d1e94","text":"keyed list, postponed","process":"old process"},{"id":"01a2cf44-faa3-7020-92e0-d8a050fbb2cf","text":"exhausted","process":"old process (attempt 2)"},{"id":"01a2cf44-ff91-726e-9088-df54cb157f2a","text":"rate: used it","process":"old process"},{"id":"01a2cf44-ff9b-7c69-9faa-982fabd6efbb","text":"backoff: failed once","process":"old process"},{"id":"01a2cf44-ffb2-7e10-9862-39ef117581a5","text":"stop: postponed","process":"old process"},{"id":"01a2cf45-04fb-798e-958e-5d5057e22dde","text":"serial, running","process":"old process"},{"id":"01a2cf45-05ec-74ac-9c4e-e7096c592293","text":"running its last attempt","process":"old process"},{"id":"01a2cf45-05ec-74ac-9c4e-e7096c592293","text":"running its last attempt","process":"old process (attempt 2)"},{"id":"01a2cf45-0a6b-7b5d-8704-c10bf8cfddac","text":"keyed, running","process":"old process"},{"id":"01a2cf45-0d5e-736d-969e-d9992fc09796","text":"key finished 🙂","process":"old process"},{"id":"01a2cf45-0d79-7324-81e9-23c8b73ad74f","text":"key given up","process":"old process"},{"id":"01a2cf45-0da9-7e5f-ab86-0135e20c06a8","text":"key postponed","process":"old process"},{"id":"01a2cf45-0faf-7c00-a6f7-772ded287fd3","text":"key running","process":"old process"},{"id":"01a2cf45-0fd3-77c7-a427-e35cbc344898","text":"key replaced while it runs, first","process":"old process"}]}'),
('01a2cf44-faa3-70fe-905d-8f91cf142005', 'job:plain', '01a2cf44-faa3-7020-92e0-d8a050fbb2cf', 2, 2, '', '01a2cf44-faa3-7020-92e0-d8a050fbb2cf', NULL, NULL, 1, -1701781928, NULL, 1, '01a2cf44-faa3-7020-92e0-d8a050fbb2cf', 0, '', '', 1483413734051026, 1483413734104121, 'json', 1, '{"effects":["01a2cf44-faa3-7020-92e0-d8a050fbb2cf"]}'),
('01a2cf44-faa4-7cea-ba18-65c620230fc5', 'job:plain', '01a2cf44-faa4-7be1-890b-3fd3d59e1fc1', 2, 2, '', '01a2cf44-faa4-7be1-890b-3fd3d59e1fc1', NULL, NULL, 1, -490753300, NULL, 1, '01a2cf44-faa4-7be1-890b-3fd3d59e1fc1', 0, '', '', 1483413734052801, 1483413734159975, 'json', 1, '{"effects":["01a2cf44-faa4-7be1-890b-3fd3d59e1fc1"]}'),
('01a2cf44-faab-7ee7-964a-ea41406b6c69', 'job:plain', '01a2cf44-faab-7d00-8004-cf8bd5cd82c4', 2, 2, '', '01a2cf44-faab-7d00-8004-cf8bd5cd82c4', NULL, NULL, 1, -1316880021, NULL, 1, '01a2cf44-faab-7d00-8004-cf8bd5cd82c4', 0, '', '', 1483413734059922, 1483413734168505, 'json', 1, '{"effects":["01a2cf44-faab-7d00-8004-cf8bd5cd82c4"]}'),
('01a2cf44-faaf-7526-a90a-6914666b29ed', 'job:plain', 'key-a23aa400a4ac2c5d63202434f3f8684e', 2, 2, '', '01a2cf44-faaf-739a-a73c-3ab63f08742b', NULL, NULL, 1, -987787524, NULL, 1, '01a2cf44-faaf-739a-a73c-3ab63f08742b', 0, '', '', 1483413734063269, 1483413734189057, 'json', 1, '{"effects":["01a2cf44-faaf-739a-a73c-3ab63f08742b"]}'),
('01a2cf44-fabb-7604-b9bd-1c71d7f8af3d', 'job:plain', 'key-09bd997bc5a56bdf5596c5b1e87b138a', 2, 2, '', '01a2cf44-fab6-7c74-89ab-f4c1ef863a14', NULL, NULL, 1, -614711981, NULL, 1, '01a2cf44-fab6-7c74-89ab-f4c1ef863a14', 0, '', '', 1483413734075319, 1483413734201156, 'json', 1, '{"effects":["01a2cf44-fab6-7c74-89ab-f4c1ef863a14"]}'),
('01a2cf44-fad5-7247-9277-22734699a014', 'job:plain', 'key-985a826dfe60fc652e91c92361289c74', 2, 2, '', '01a2cf44-fad5-70b4-935d-0b7307391c5f', NULL, NULL, 1, -1728054281, NULL, 1, '01a2cf44-fad5-70b4-935d-0b7307391c5f', 0, '', '', 1483413734101092, 1483413734218835, 'json', 1, '{"effects":["01a2cf44-fad5-70b4-935d-0b7307391c5f"]}'),
('01a2cf44-fad8-72a6-a6fa-9ffcc5c01603', 'job:plain', 'key-25abb75ef6a36315e25f111f6d0613ff', 2, 2, '', '01a2cf44-fad8-7122-ab5b-a810cbe21035', NULL, NULL, 1, -809058133, NULL, 1, '01a2cf44-fad8-7122-ab5b-a810cbe21035', 0, '', '', 1483413734104121, 1483413734225743, 'json', 1, '{"effects":["01a2cf44-fad8-7122-ab5b-a810cbe21035"]}'),
('01a2cf44-faf5-7d90-89ba-834bf9abd73e', 'job:plain', 'many-3f9ead3f-1e70-4027-909b-5e2720363442', 2, 2, '', '01a2cf44-faf5-7b5e-9314-1e8b4acfb1c3', NULL, NULL, 1, -2023778236, NULL, 1, '01a2cf44-faf5-7b5e-9314-1e8b4acfb1c3', 0, '', '', 1483413734133777, 1483413734237711, 'json', 1, '{"effects":null,"lists":{"01a2cf44-faf5-7b5e-9314-1e8b4acfb1c3":4}}'),
('01a2cf44-fafb-757a-ac72-c96f58224714', 'job:plain', 'key-3e8fbdbbf3cb52b726bfcf9389c30ee5', 2, 2, '', '01a2cf44-fafb-73c9-8482-1a53b0672d81', NULL, NULL, 1, -1992592175, NULL, 1, '01a2cf44-fafb-73c9-8482-1a53b0672d81', 0, '', '', 1483413734139305, 1483413734284799, 'json', 1, '{"effects":null,"lists":{"01a2cf44-fafb-73c9-8482-1a53b0672d81":2}}'),
('01a2cf44-fb09-75f7-8119-571840db821f', 'job:plain', 'key-09240726a36990b6ca1388f98796344c', 2, 2, '', '01a2cf44-fb09-7486-aec9-a2bc1eb369b2', NULL, NULL, 1, -955928466, NULL, 1, '01a2cf44-fb09-7486-aec9-a2bc1eb369b2', 0, '', '', 1483413734153346, 1483413734318379, 'json', 1, '{"effects":null,"lists":{"01a2cf44-fb09-7486-aec9-a2bc1eb369b2":3}}'),
('01a2cf44-ff91-7471-a8be-0aad17373188', 'job:limited', '01a2cf44-ff91-726e-9088-df54cb157f2a', 2, 2, '', '01a2cf44-ff91-726e-9088-df54cb157f2a', NULL, NULL, 1, -1449318018, NULL, 1, '01a2cf44-ff91-726e-9088-df54cb157f2a', 0, '', '', 1483413735313248, 1483413735323857, 'json', 1, '{"effects":["01a2cf44-ff91-726e-9088-df54cb157f2a"]}'),
('01a2cf44-ff9b-7dea-a824-4f9db7c598ae', 'job:limited', '01a2cf44-ff9b-7c69-9faa-982fabd6efbb', 2, 2, '', '01a2cf44-ff9b-7c69-9faa-982fabd6efbb', NULL, NULL, 1, -898076026, NULL, 1, '01a2cf44-ff9b-7c69-9faa-982fabd6efbb', 0, '', '', 1483413735323857, 1483413735379278, 'json', 1, '{"effects":["01a2cf44-ff9b-7c69-9faa-982fabd6efbb"]}'),
('01a2cf44-ffb3-7389-b7a4-718dc5db22db', 'job:limited', '01a2cf44-ffb2-7e10-9862-39ef117581a5', 2, 2, '', '01a2cf44-ffb2-7e10-9862-39ef117581a5', NULL, NULL, 1, -1503269928, NULL, 1, '01a2cf44-ffb2-7e10-9862-39ef117581a5', 0, '', '', 1483413735347161, 1483413735449547, 'json', 1, '{"effects":["01a2cf44-ffb2-7e10-9862-39ef117581a5"]}'),
('01a2cf45-04d8-737c-9a97-27b4ed9a5d46', 'job:limited', '01a2cf45-04d8-714f-bce5-3eed9b42a11b', 2, 2, '', '01a2cf45-04d8-714f-bce5-3eed9b42a11b', NULL, NULL, 1, -2012830097, NULL, 1, '01a2cf45-04d8-714f-bce5-3eed9b42a11b', 0, '', '', 1483413736664185, 1483413736685197, 'json', 1, '{"effects":["01a2cf45-04d8-714f-bce5-3eed9b42a11b"]}'),
('01a2cf45-04fb-7bbd-8465-4e4fab4a761f', 'job:serial', '01a2cf45-04fb-798e-958e-5d5057e22dde', 2, 2, '', '01a2cf45-04fb-798e-958e-5d5057e22dde', NULL, NULL, 1, -1223144221, NULL, 1, '01a2cf45-04fb-798e-958e-5d5057e22dde', 0, '', '', 1483413736699728, 1483413736703110, 'json', 1, '{"effects":["01a2cf45-04fb-798e-958e-5d5057e22dde"]}'),
('01a2cf45-0528-78e4-add7-c570e3aab67c', 'job:serial', '01a2cf45-0528-77bd-82bb-9a8d52e87c6e', 2, 2, '', '01a2cf45-0528-77bd-82bb-9a8d52e87c6e', NULL, NULL, 1, -827876988, NULL, 1, '01a2cf45-0528-77bd-82bb-9a8d52e87c6e', 0, '', '', 1483413736744542, 1483413736773745, 'json', 1, '{"effects":["01a2cf45-0528-77bd-82bb-9a8d52e87c6e"]}'),
('01a2cf45-0542-7a56-9214-e157dfe42bcf', 'job:serial', '01a2cf45-052d-72f3-bd1b-0971f14dbf24', 2, 2, '', '01a2cf45-052d-72f3-bd1b-0971f14dbf24', NULL, NULL, 1, -1740496115, NULL, 1, '01a2cf45-052d-72f3-bd1b-0971f14dbf24', 0, '', '', 1483413736754080, 1483413736903821, 'json', 1, '{"effects":["01a2cf45-052d-72f3-bd1b-0971f14dbf24"]}'),
('01a2cf45-0545-7daa-adc6-07de3b16488b', 'job:serial', '01a2cf45-0544-7f36-9ac6-1a279ff66724', 2, 2, '', '01a2cf45-0544-7f36-9ac6-1a279ff66724', NULL, NULL, 1, -290780272, NULL, 1, '01a2cf45-0544-7f36-9ac6-1a279ff66724', 0, '', '', 1483413736773745, 1483413736851673, 'json', 1, '{"effects":["01a2cf45-0544-7f36-9ac6-1a279ff66724"]}'),
('01a2cf45-0601-742c-93e2-6da8457bc99f', 'job:plain', '01a2cf45-05ec-74ac-9c4e-e7096c592293', 2, 2, '', '01a2cf45-05ec-74ac-9c4e-e7096c592293', NULL, NULL, 1, -1663821265, NULL, 1, '01a2cf45-05ec-74ac-9c4e-e7096c592293', 0, '', '', 1483413736961206, 1483413736975943, 'json', 1, '{"effects":["01a2cf45-05ec-74ac-9c4e-e7096c592293"]}'),
('01a2cf45-0a75-700b-acf5-de93f025e96b', 'job:plain', 'key-a935c29b46906453fd0dfc221c22e35e', 2, 2, '', '01a2cf45-0a6b-7b5d-8704-c10bf8cfddac', NULL, NULL, 1, -1433127887, NULL, 1, '01a2cf45-0a6b-7b5d-8704-c10bf8cfddac', 0, '', '', 1483413738100837, 1483413738113083, 'json', 1, '{"effects":["01a2cf45-0a6b-7b5d-8704-c10bf8cfddac"]}'),
('01a2cf45-0ac5-74e1-b00e-490e2809a54f', 'job:plain', '01a2cf45-0ac4-77cb-8586-2dbe25db0edf', 2, 2, '', '01a2cf45-0ac4-77cb-8586-2dbe25db0edf', NULL, NULL, 1, -714810512, NULL, 1, '01a2cf45-0ac4-77cb-8586-2dbe25db0edf', 0, '', '', 1483413738181265, 1483413738195385, 'json', 1, '{"effects":["01a2cf45-0ac4-77cb-8586-2dbe25db0edf"]}'),
('01a2cf45-0ad3-76ac-bcb3-fed60fb0d23d', 'job:plain', '01a2cf45-0ad1-7abe-9b0d-a9e5457b45c8', 2, 2, '', '01a2cf45-0ad1-7abe-9b0d-a9e5457b45c8', NULL, NULL, 1, -290801884, NULL, 1, '01a2cf45-0ad1-7abe-9b0d-a9e5457b45c8', 0, '', '', 1483413738195385, 1483413738248699, 'json', 1, '{"effects":["01a2cf45-0ad1-7abe-9b0d-a9e5457b45c8"]}'),
('01a2cf45-0af3-74ef-843e-780c1bf5fe63', 'job:plain', 'key-9c48f1dac8b0083ddca8d6db3cbc04f1', 2, 2, '', '01a2cf45-0ae2-7c1e-97b6-b1804a569859', NULL, NULL, 1, -1539020394, NULL, 1, '01a2cf45-0ae2-7c1e-97b6-b1804a569859', 0, '', '', 1483413738225175, 1483413738313999, 'json', 1, '{"effects":["01a2cf45-0ae2-7c1e-97b6-b1804a569859"]}'),
('01a2cf45-0b08-7ef6-beab-a5ef48d18e54', 'job:plain', 'many-7012795d-c598-4ed8-be9e-bf85f25ff426', 2, 2, '', '01a2cf45-0aff-77d1-9269-bd1391ff758b', NULL, NULL, 1, -1570758692, NULL, 1, '01a2cf45-0aff-77d1-9269-bd1391ff758b', 0, '', '', 1483413738248699, 1483413738373951, 'json', 1, '{"effects":null,"lists":{"01a2cf45-0aff-77d1-9269-bd1391ff758b":2}}'),
('01a2cf45-0c18-7537-a836-66fa45fe3f10', 'job:plain', '01a2cf45-0c01-71ff-ae8b-ff873cba2423', 1, 2, '01a2cf45-0c01-71ff-ae8b-ff873cba2423', '01a2cf45-0c01-71ff-ae8b-ff873cba2423', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483413738520243, 1483413738520243, 'json', 0, NULL),
('01a2cf45-0c21-7f2c-9ad1-fbf9fc35a54b', 'job:limited', '01a2cf45-0c1a-78f7-9cdb-d8e05e7fa346', 1, 2, '01a2cf45-0c1a-78f7-9cdb-d8e05e7fa346', '01a2cf45-0c1a-78f7-9cdb-d8e05e7fa346', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483413738529917, 1483413738529917, 'json', 0, NULL),
('01a2cf45-0c32-728f-8f6a-848b8668be56', 'job:plain', 'key-388e854ed84a1ee670078649d133ec36', 1, 2, '01a2cf45-0c25-73a3-be38-9514ed402535', '01a2cf45-0c25-73a3-be38-9514ed402535', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483413738546102, 1483413738546102, 'json', 0, NULL),
('01a2cf45-0c63-7b1c-be19-4831e056b2b6', 'job:plain', 'key-3dfb6137245aad40dc7c77a234ba7ab5', 1, 2, '01a2cf45-0c4a-7c0e-88af-7b470e81e49c', '01a2cf45-0c4a-7c0e-88af-7b470e81e49c', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483413738595662, 1483413738595662, 'json', 0, NULL),
('01a2cf45-0c6b-7f22-be36-1103302042ea', 'job:plain', '01a2cf45-0c65-718d-92b6-064c460db43a', 1, 2, '01a2cf45-0c65-718d-92b6-064c460db43a', '01a2cf45-0c65-718d-92b6-064c460db43a', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483413738603927, 1483413738603927, 'json', 0, NULL),
('01a2cf45-0c84-7e13-9e71-d25a34ff1d85', 'job:plain', 'key-4c90a3c118df30ccb0a5109d76ed65d9', 1, 2, '01a2cf45-0c7b-7354-8bb1-4b85e325f378', '01a2cf45-0c7b-7354-8bb1-4b85e325f378', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483413738628770, 1483413738628770, 'json', 0, NULL),
('01a2cf45-0c8f-7a00-96af-7b56c7da1c5e', 'job:plain', 'many-7e9e4a9c-5043-43ff-9eb1-d7ccc841b341', 1, 2, '01a2cf45-0c8c-72cc-913d-334b209d9765', '01a2cf45-0c8c-72cc-913d-334b209d9765', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483413738639590, 1483413738639590, 'json', 0, NULL),
('01a2cf45-0c9a-77a2-88cc-8b389ba18e7a', 'log', 'emitter', 5, 5, '', '01a2cf45-1079-7cf4-b0cc-0edd8638cbe6', NULL, NULL, 4, -1551404981, NULL, 1, '01a2cf45-0c90-7daf-b3c5-df0f2327e492', 0, '', '', 1483413738650367, 1483413739805554, 'json', 1, '{"lines":null,"last":""}'),
('01a2cf45-0d67-7cc6-9c98-aad8efdbad79', 'job:with_key', 'for-key finished 🙂', 2, 2, '', '01a2cf45-0d5e-736d-969e-d9992fc09796', NULL, NULL, 1, -794675262, NULL, 1, '01a2cf45-0d5e-736d-969e-d9992fc09796', 0, '', '', 1483413738855709, 1483413738905319, 'json', 1, '{"effects":["01a2cf45-0d5e-736d-969e-d9992fc09796"]}'),
('01a2cf45-0d9b-7730-af80-1ba781f7cef4', 'job:with_key', 'for-key given up', 2, 2, '', '01a2cf45-0d79-7324-81e9-23c8b73ad74f', NULL, NULL, 1, -1763392206, NULL, 1, '01a2cf45-0d79-7324-81e9-23c8b73ad74f', 0, '', '', 1483413738905319, 1483413739019182, 'json', 1, '{"effects":["01a2cf45-0d79-7324-81e9-23c8b73ad74f"]}'),
('01a2cf45-0dab-79c0-8284-b1b1f2fba819', 'job:with_key', 'for-key postponed', 2, 2, '', '01a2cf45-0da9-7e5f-ab86-0135e20c06a8', NULL, NULL, 1, -364422992, NULL, 1, '01a2cf45-0da9-7e5f-ab86-0135e20c06a8', 0, '', '', 1483413738923578, 1483413739178767, 'json', 1, '{"effects":["01a2cf45-0da9-7e5f-ab86-0135e20c06a8"]}'),
('01a2cf45-0fb9-730a-82c1-147504b91020', 'job:with_key', 'for-key running', 2, 2, '', '01a2cf45-0faf-7c00-a6f7-772ded287fd3', NULL, NULL, 1, -1716593244, NULL, 1, '01a2cf45-0faf-7c00-a6f7-772ded287fd3', 0, '', '', 1483413739449156, 1483413739453287, 'json', 1, '{"effects":["01a2cf45-0faf-7c00-a6f7-772ded287fd3"]}'),
('01a2cf45-0fd3-78ff-9dcf-2e8a7b9e5b0b', 'job:with_key', 'for-key replaced while it runs', 6, 7, '01a2cf45-13b3-7609-8931-a8bbfeeba69f', '01a2cf45-13b3-7609-8931-a8bbfeeba69f', NULL, NULL, 5, -1619268450, NULL, 2, '01a2cf45-0ff9-7a4d-bc14-4b411bcf901e', 0, '', '', 1483413739475544, 1483413740467293, 'json', 1, '{"effects":["01a2cf45-0fd3-77c7-a427-e35cbc344898"],"next":{"id":"01a2cf45-0ff9-7a4d-bc14-4b411bcf901e","input":{"text":"key replaced while it runs, second"},"due":"2027-01-01T03:22:19.514761Z"},"dropped_at":"2027-01-01T03:22:19.514761Z"}'),
('01a2cf45-1002-7766-8c18-f06121d27ec9', 'job:with_key', 'for-key waiting', 2, 2, '', '01a2cf45-1001-7eda-a8f8-37e46c544817', NULL, NULL, 1, -1160789859, NULL, 1, '01a2cf45-1001-7eda-a8f8-37e46c544817', 0, '', '', 1483413739522417, 1483413739537333, 'json', 1, '{"effects":["01a2cf45-1001-7eda-a8f8-37e46c544817"]}'),
('01a2cf45-100e-7d8c-bd29-84c5d0fe14b0', 'job:with_key', 'for-key moved', 3, 3, '', '01a2cf45-1011-704c-8bd0-551130579005', NULL, NULL, 1, -213934598, NULL, 2, '01a2cf45-1011-704c-8bd0-551130579005', 0, '', '', 1483413739534814, 1483413739655880, 'json', 1, '{"effects":null,"next":{"id":"01a2cf45-1011-704c-8bd0-551130579005","input":{"text":"key moved, second"},"due":"2027-01-01T04:22:19.537333Z"}}'),
('01a2cf45-1024-79ee-b636-7ed45cff8ac5', 'job:with_key', 'for-key in the future', 2, 2, '', '01a2cf45-1024-77ee-bf4d-10d09c3b326d', NULL, NULL, 1, -1557692916, NULL, 1, '01a2cf45-1024-77ee-bf4d-10d09c3b326d', 0, '', '', 1483413739556586, 1483413739695824, 'json', 1, '{"effects":null,"next":{"id":"01a2cf45-1024-77ee-bf4d-10d09c3b326d","input":{"text":"key in the future"},"due":"2200-01-02T03:04:05.678901Z"}}'),
('01a2cf45-1028-76c7-afff-0cde23f635cb', 'job:with_key', 'for-key cancelled', 3, 3, '', '01a2cf45-1075-78cd-97bc-a9a675013ecc', NULL, NULL, 1, -412770825, NULL, 2, '01a2cf45-1075-78cd-97bc-a9a675013ecc', 0, '', '', 1483413739560376, 1483413739736611, 'json', 1, '{"effects":null}'),
('01a2cf45-1051-7bcf-95ce-9f90145b3004', 'job:with_key', 'for-key with an unhandled cancel', 2, 3, '01a2cf45-1456-7417-9985-f97263e2f8ba', '01a2cf45-1456-7417-9985-f97263e2f8ba', NULL, NULL, 1, -1197076824, NULL, 1, '01a2cf45-1040-7546-874d-25e799f3d8c7', 0, '', '', 1483413739601674, 1483413740630297, 'json', 1, '{"effects":null,"next":{"id":"01a2cf45-1040-7546-874d-25e799f3d8c7","input":{"text":"key with an unhandled cancel"},"due":"2027-01-01T04:22:19.601674Z"}}'),
('01a2cf45-1060-72e0-a037-ddc7bf370d57', 'job:with_key', 'for-key with an unhandled call', 2, 3, '01a2cf45-1445-76b9-bb9d-c569cbd2d8f0', '01a2cf45-1445-76b9-bb9d-c569cbd2d8f0', NULL, NULL, 1, -573614782, NULL, 1, '01a2cf45-105b-759c-95dd-3e381a8c1ba3', 0, '', '', 1483413739616137, 1483413740615776, 'json', 1, '{"effects":null,"next":{"id":"01a2cf45-105b-759c-95dd-3e381a8c1ba3","input":{"text":"key with an unhandled call, first"},"due":"2027-01-01T04:22:19.616137Z"}}'),
('01a2cf45-106e-7d3b-bac0-c8359bd0cfed', 'job:with_key', 'for-key for the new process', 2, 2, '', '01a2cf45-106e-7bff-9d4e-a282f9f9bbaa', NULL, NULL, 1, -1676233579, NULL, 1, '01a2cf45-106e-7bff-9d4e-a282f9f9bbaa', 0, '', '', 1483413739630826, 1483413740027786, 'json', 1, '{"effects":null,"next":{"id":"01a2cf45-106e-7bff-9d4e-a282f9f9bbaa","input":{"text":"key for the new process, first"},"due":"2027-01-01T04:22:19.630826Z"}}'),
('01a2cf45-1259-7208-b8c0-11f9d6780c26', 'log', 'turn', 2, 5, '01a2cf45-1347-739d-9cce-d493be64dfa8', '01a2cf45-138c-7b4f-9eee-c0acfffa6ce6', '01a2cf44-ee64-7348-ae58-354cfc719643', '01a2cf45-1347-72b8-8eef-54c857f5cecd-0', 2, 4952373740359303, NULL, 1, '01a2cf45-1255-72bb-85c1-3284c0990433', 0, '', '', 1483413740121094, 1483413740430839, 'json', 1, '{"lines":["before"],"last":"01a2cf45-1255-72bb-85c1-3284c0990433"}'),
('01a2cf45-1276-701f-8240-5c3e22cdbfa1', 'log', 'effect', 2, 2, '', '01a2cf45-1275-7e39-aa84-517864ee8827', NULL, NULL, 1, -724856259, NULL, 1, '01a2cf45-1275-7e39-aa84-517864ee8827', 0, '', '', 1483413740149969, 1483413740161674, 'json', 1, '{"lines":null,"last":""}'),
('01a2cf45-1292-766e-b297-2d0f5ec81f69', 'log', 'pending effect', 2, 2, '', '01a2cf45-128f-7cc2-8b41-0d56cb414f83', NULL, NULL, 1, -1950630374, NULL, 1, '01a2cf45-128f-7cc2-8b41-0d56cb414f83', 0, '', '', 1483413740178327, 1483413740181634, 'json', 1, '{"lines":null,"last":""}'),
('01a2cf45-12b1-7b2a-9a11-15a087ba6834', 'log', 'traced effect', 2, 2, '', '01a2cf45-12a4-7e82-a59b-69b026e10d8b', NULL, NULL, 1, -1284937475, NULL, 1, '01a2cf45-12a4-7e82-a59b-69b026e10d8b', 0, '', '', 1483413740209647, 1483413740234812, 'json', 1, '{"lines":null,"last":""}'),
('01a2cf45-12de-7269-9f64-5bb472c10e5a', 'log', 'ready', 2, 5, '01a2cf45-1391-7d00-930c-deeae7fc4fa9', '01a2cf45-1398-7dc6-a09c-64c843a65d3d', NULL, NULL, 1, -1810645666, NULL, 1, '01a2cf45-12dc-700f-a5b1-f668ee96acf7', 0, '', '', 1483413740254118, 1483413740440936, 'json', 1, '{"lines":["1"],"last":"01a2cf45-12dc-700f-a5b1-f668ee96acf7"}'),
('01a2cf45-139e-7b6e-9f79-51fe9d747d12', 'log', 'never ran', 1, 2, '01a2cf45-139e-789b-9d7b-5b1d559bccb2', '01a2cf45-139e-789b-9d7b-5b1d559bccb2', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483413740446649, 1483413740446649, 'json', 0, NULL),
('01a2cf45-13bc-796c-9938-865ad678fa36', 'log', 'traced message', 1, 2, '01a2cf45-13af-76b6-b5a0-7556173f6bdd', '01a2cf45-13af-76b6-b5a0-7556173f6bdd', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483413740476542, 1483413740476542, 'json', 0, NULL),
('01a2cf45-13dc-7a1a-92b8-99c4043597ea', 'job:plain', '01a2cf45-13d1-70fc-890d-fd83c3abdb92', 1, 2, '01a2cf45-13d1-70fc-890d-fd83c3abdb92', '01a2cf45-13d1-70fc-890d-fd83c3abdb92', '01a2cf44-ee64-7348-ae58-354cfc719643', 'token-0', 1, 4952373740525276, NULL, 0, '', 0, '', '', 1483413740508564, 1483413740525276, 'json', 0, NULL),
('01a2cf45-13f2-7d45-bad7-3562828876a4', 'job:plain', '01a2cf45-13f0-7cc1-98ac-a3eff1f097d9', 1, 2, '01a2cf45-13f0-7cc1-98ac-a3eff1f097d9', '01a2cf45-13f0-7cc1-98ac-a3eff1f097d9', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483413740530833, 1483413740530833, 'json', 0, NULL),
('01a2cf45-1415-752d-a514-3b3b7b0f7afd', 'job:plain', 'key-69afabc72c9eab5084ed120906689214', 1, 2, '01a2cf45-1408-73f9-9395-f01c091d0a46', '01a2cf45-1408-73f9-9395-f01c091d0a46', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483413740565273, 1483413740565273, 'json', 0, NULL),
('01a2cf45-142e-7814-ac43-7efd1c66b89c', 'job:plain', 'many-2dcb66d4-00dd-4609-96df-72f2f332ae51', 1, 2, '01a2cf45-1427-7943-b68a-d644f062e796', '01a2cf45-1427-7943-b68a-d644f062e796', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483413740590487, 1483413740590487, 'json', 0, NULL),
('01a2cf45-143a-71f1-8457-528354f4bda7', 'job:plain', '01a2cf45-1439-7b39-b927-fcdc38f86387', 1, 2, '01a2cf45-1439-7b39-b927-fcdc38f86387', '01a2cf45-1439-7b39-b927-fcdc38f86387', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483413740601961, 1483413740601961, 'json', 0, NULL),
('01a2cf45-143a-7805-941b-a83f25028792', 'job:plain', 'key-e6f99580b64310855655b24cc19a8986', 1, 2, '01a2cf45-143a-7537-853b-6802597acc09', '01a2cf45-143a-7537-853b-6802597acc09', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483413740602430, 1483413740602430, 'json', 0, NULL),
('01a2cf45-143a-7d59-94fe-5f20ebd5c787', 'job:plain', 'many-a8274022-e3bb-44d0-ae40-00c6df132596', 1, 2, '01a2cf45-143a-7ae5-963c-a94f5c1a1a07', '01a2cf45-143a-7ae5-963c-a94f5c1a1a07', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483413740602783, 1483413740602783, 'json', 0, NULL),
('01a2cf45-1458-7ed6-8898-ba781bbb8864', 'job:with_key', 'for-key in a transaction', 1, 2, '01a2cf45-1458-79a5-89b9-e14f09d9bc38', '01a2cf45-1458-79a5-89b9-e14f09d9bc38', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1483413740632830, 1483413740632830, 'json', 0, NULL);
INSERT INTO lockstep_journal ("instance_id", "revision", "expires_at", "entry") VALUES
('01a2cf44-f4c9-7546-80c7-a61c83e9ac95', 1, 4952373732556278, '{"previous":0,"edits":[{"path":["balance"],"old":0},{"path":["name"],"old":""}]}'),
('01a2cf44-f4c9-7546-80c7-a61c83e9ac95', 2, 4952373732571569, '{"previous":1,"edits":[{"path":["name"],"old":"Zoe"}]}'),
('01a2cf44-f571-79c7-8608-1f94bbce77d6', 1, 4952373732725780, '{"previous":0,"started":[{"kind":"effect","name":"charge","id":"01a2cf44-f571-81db-8d15-bebb4f904659"}]}'),
('01a2cf44-f571-79c7-8608-1f94bbce77d6', 2, 4952373732738303, '{"previous":1,"edits":[{"path":["lines"],"old":null}]}');
INSERT INTO lockstep_messages ("id", "instance_id", "sequence", "previous", "operation", "arguments", "origin", "idempotency_key", "fingerprint", "attempts", "max_attempts", "enqueued_at", "available_at", "finished_at", "status", "result", "rejection", "error_kind", "error_text", "meta", "caller", "priority", "history", "history_before") VALUES
('01a2cf44-eef4-777a-b7aa-b7f7d1c36379', '01a2cf44-ef02-751f-93e9-919e540bc4fb', 1, '', 'emit', '{"text":"result in mailbox"}', 'client', NULL, NULL, 1, 2, 1483413731065594, 1483413731065594, 1483413731081433, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-eefb-7815-ac7f-fe54027830b5', '01a2cf44-ef09-7746-a28e-3073b2543c30', 1, '', 'update', '[{"id":"4583e2cef2a5","calendar":"Europe/Berlin 0 9 1 4 *","arguments":{"text":"spring"},"fingerprint":"bc5104246dfe7eee8e58f7fc48b362ebe4087aa110f180952111207d5fb59655"}]', 'client', NULL, NULL, 1, 100, 1483413731081433, 1483413731081433, 1483413731090043, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-ef12-704f-83bb-bf5612f5b512', '01a2cf44-ef12-7198-a8c9-f9d8d3204c9e', 1, '', 'update', '[{"id":"97f24b38ce2c","calendar":"UTC 30 3 14 7 *","arguments":{"text":"summer"},"fingerprint":"ec5a9b87a4fe5e91ca19f2b434f18689d2e91c552ae31920b2a61035989df436"}]', 'client', NULL, NULL, 1, 100, 1483413731090043, 1483413731090043, 1483413731101546, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-ef18-77c1-b563-059dd9aab7ca', '01a2cf44-ef1d-7953-ad5b-ef8516a84a51', 1, '', 'emit', '{"text":"failure in mailbox","fault":"reject"}', 'client', NULL, NULL, 1, 2, 1483413731101546, 1483413731101546, 1483413731110068, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-ef44-7909-8c88-36e51973e548', '01a2cf44-ef45-731e-9609-7ece391fa581', 1, '', 'emit', '{"text":"failed effect","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1483413731140858, 1483413731140858, 1483413731146483, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-ef44-7aa5-89ea-b2a2a15b9bb1', '01a2cf44-ef02-751f-93e9-919e540bc4fb', 2, '01a2cf44-eef4-777a-b7aa-b7f7d1c36379', 'work_done', '{"effect_id":"01a2cf44-ef09-73e8-9bde-bf719ed90047","args":{"text":"result in mailbox"},"attempts":1,"result":"01a2cf44-ef09-73e8-9bde-bf719ed90047"}', 'effect', NULL, NULL, 0, 2, 1483413731140858, 1483413731140858, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-ef44-7bda-a5eb-237ab78431f0', '01a2cf44-ef1d-7953-ad5b-ef8516a84a51', 2, '01a2cf44-ef18-77c1-b563-059dd9aab7ca', 'work_failed', '{"effect_id":"01a2cf44-ef26-7055-bba5-75f89d6d5ec0","args":{"text":"failure in mailbox","fault":"reject"},"attempts":1,"code":"sold_out","message":"Ausverkauft 🙂"}', 'effect', NULL, NULL, 0, 2, 1483413731140858, 1483413731140858, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f429-771a-8877-efede5904e34', '01a2cf44-ef45-731e-9609-7ece391fa581', 2, '01a2cf44-ef44-7909-8c88-36e51973e548', 'work_failed', '{"effect_id":"01a2cf44-ef4a-767e-965f-af1abed7295b","args":{"text":"failed effect","fault":"fail"},"attempts":2,"code":"failed","message":""}', 'effect', NULL, NULL, 1, 2, 1483413732393539, 1483413732393539, 1483413732399564, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f437-7204-a793-c1c64167e142', '01a2cf44-f437-7585-984e-ea1e5a568f0a', 1, '', 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1483413732407299, 1483413732408992, 1483413732416701, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2cf44-f446-72a9-8c5b-a2e4d1b05a14', '01a2cf44-f437-7585-984e-ea1e5a568f0a', 2, '01a2cf44-f437-7204-a793-c1c64167e142', 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1483413732422333, 1483413732426694, 1483413732439251, 'dead', NULL, NULL, 'panic', 'panic: broken', NULL, NULL, 0, NULL, NULL),
('01a2cf44-f45a-76ee-994c-786538a8729e', '01a2cf44-f437-7585-984e-ea1e5a568f0a', 3, '01a2cf44-f446-72a9-8c5b-a2e4d1b05a14', 'add', '{"text":"alive"}', 'client', NULL, NULL, 1, 2, 1483413732444426, 1483413732444426, 1483413732450313, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f465-777a-b255-5842a7c2d8e6', '01a2cf44-f465-7d88-abfd-b39d2611bb11', 1, '', 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483413732453826, 1483413732453826, 1483413732460696, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2cf44-f46d-70e0-975a-c150bc1ff948', '01a2cf44-f465-7d88-abfd-b39d2611bb11', 2, '01a2cf44-f465-777a-b255-5842a7c2d8e6', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483413732463451, 1483413732463451, 1483413732472742, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f480-74d7-bd2c-b9bf9c5fee86', '01a2cf44-f465-7d88-abfd-b39d2611bb11', 3, '01a2cf44-f46d-70e0-975a-c150bc1ff948', 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1483413732480396, 1483413732480396, 1483413732497781, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2cf44-f48a-745a-91cc-246c01a92847', '01a2cf44-f465-7d88-abfd-b39d2611bb11', 4, '01a2cf44-f480-74d7-bd2c-b9bf9c5fee86', 'add', '{"text":"after"}', 'client', NULL, NULL, 1, 2, 1483413732493575, 1483413732493575, 1483413732503158, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f49b-7ecf-a15b-63627f7ad6dd', '01a2cf44-f49c-72c3-a61d-b9d3d7ef92ff', 1, '', 'add', '{"text":"first"}', 'client', 'key', 'fd82687c1b57ea20977af76e13f95940a461a7deb2fdc8b1692409361fc7cb65', 1, 2, 1483413732508106, 1483413732508106, 1483413732514613, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f4a7-791c-9218-430b2130c9b7', '01a2cf44-f4a7-7cb1-8804-1c0687e9f403', 1, '', 'forward', '{"To":"conflict","Texts":["second"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483413732519762, 1483413732519762, 1483413732523994, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f4c9-7305-a1f8-9cca447fdee1', '01a2cf44-f4c9-7546-80c7-a61c83e9ac95', 1, '', 'rename', '"Zoe"', 'client', NULL, NULL, 1, 2, 1483413732553300, 1483413732553300, 1483413732556278, 'completed', '{"name":"Zoe","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f4d7-730f-9ebf-c3e43ddbc387', '01a2cf44-f4c9-7546-80c7-a61c83e9ac95', 2, '01a2cf44-f4c9-7305-a1f8-9cca447fdee1', 'rename', '"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"', 'client', NULL, NULL, 1, 2, 1483413732567279, 1483413732567279, 1483413732571569, 'completed', '{"name":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f4e0-77cd-ac66-bbd5b97fcfe6', '01a2cf44-f4e0-7b59-b5cd-74b5a26ff3a6', 1, '', 'add', '{"text":"a<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a', '1432f0cdc1b8fb09a659f7e403858ad601e203c9b511116b1faefb89042e606a', 1, 2, 1483413732576673, 1483413732576673, 1483413732577759, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f4e4-770d-9c04-7d06369347b3', '01a2cf44-f4e4-793c-9ba0-fd55f8eae5f4', 1, '', 'add', '{"text":"A<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'A', '35eb96c92d3c79c98036a9c7b23e14631ce08477e0b788ff972b0d7438e931b0', 1, 2, 1483413732580562, 1483413732580562, 1483413732581667, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f4e6-76e0-9971-e0157b5d7fec', '01a2cf44-f4e6-7805-8947-5f533ec847eb', 1, '', 'add', '{"text":"a <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a ', '7f11d710ca9089df610e6889978716e8d51a37a952dc1f5ab44436467753c334', 1, 2, 1483413732582493, 1483413732582493, 1483413732589831, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f4f1-7d62-aed7-88338b348b8f', '01a2cf44-f4f2-71b8-9f9e-c380b8eb3802', 1, '', 'add', '{"text":"á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'c7609d5e2e123cf4c969104dbee3666ef1206bec0d4f86240d7f68eaae8603d4', 1, 2, 1483413732594055, 1483413732594055, 1483413732596662, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f4f5-7639-9aef-ff35162f8d96', '01a2cf44-f4f5-7849-a7b0-bc7a1a5b5a96', 1, '', 'add', '{"text":"á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'a4682b37d3afab3ee13e878dccf2c2a0d39474d4363627d62c1a25f7114f107d', 1, 2, 1483413732597502, 1483413732597502, 1483413732600589, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f4fc-7795-aee3-f3fa8a38b1ef', '01a2cf44-f4fc-7a2c-bd8f-e58ae6c84ba3', 1, '', 'add', '{"text":"🙂<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙂', 'f2ba10c303a291f83e12566a16f7db0bb75490ce8167564dc9e65811253ed643', 1, 2, 1483413732604618, 1483413732604618, 1483413732605734, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f500-77c0-b21e-35be03ce2a18', '01a2cf44-f500-7a2b-833d-b3e3af763ebb', 1, '', 'add', '{"text":"🙃<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙃', 'cd2147b33a8b1a3d1966fd8cb4db73db2bbea147e42dddf756c3a00ed17a2c3a', 1, 2, 1483413732608620, 1483413732608620, 1483413732611412, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f509-7144-9621-b9387131502d', '01a2cf44-f509-7470-adcb-79710c7402fa', 1, '', 'add', '{"text":"''\"\\%_/;--<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '''"\%_/;--', '92242ef91f93c905ba4f4c862176031f24bdf71847b1b66fdbeae1c7ef99f149', 1, 2, 1483413732617219, 1483413732617219, 1483413732619277, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f510-77a0-8124-84df4fc3bdf8', '01a2cf44-f510-7b2b-942e-fa220cd56300', 1, '', 'add', '{"text":"NULL<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'NULL', '453fa86859f6243fefc214df407efe92ec87c3233f2a1184bdee949f913fada3', 1, 2, 1483413732624657, 1483413732624657, 1483413732627662, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f517-790a-a665-10f0a86a0b33', '01a2cf44-f517-7bce-96f5-0aee7fd2b597', 1, '', 'add', '{"text":"üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', '2f08a72d259a448633976e70d09806451e9ac636c57348ee80d40b096424d4ee', 1, 2, 1483413732631721, 1483413732631721, 1483413732634464, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f51d-751d-9a56-e06352592042', '01a2cf44-f51d-77a9-b052-38c34fb21df6', 1, '', 'add', '{"text":"a"}', 'client', 'a', 'a5b14c7cc42b41b63b3d58920eb16504c11efff0774ad5d5128312ea6d774797', 1, 2, 1483413732637453, 1483413732637453, 1483413732640569, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f521-747e-9d76-b3d9ed15f9ad', '01a2cf44-f51d-77a9-b052-38c34fb21df6', 2, '01a2cf44-f51d-751d-9a56-e06352592042', 'add', '{"text":"A"}', 'client', 'A', '06bdea0c8b0b754c2be9d6cfd18a1679264a615ae8c0ba61abe6378e50ce6157', 1, 2, 1483413732641367, 1483413732641367, 1483413732644474, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f526-72a3-b03d-6e8ecc332af8', '01a2cf44-f51d-77a9-b052-38c34fb21df6', 3, '01a2cf44-f521-747e-9d76-b3d9ed15f9ad', 'add', '{"text":"a "}', 'client', 'a ', '947969b176f210f275cf399c118e63d23d929a20def283bdebc3e97074417a95', 1, 2, 1483413732646307, 1483413732646307, 1483413732647081, 'completed', '3', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f529-7958-9ece-367384cd8274', '01a2cf44-f51d-77a9-b052-38c34fb21df6', 4, '01a2cf44-f526-72a3-b03d-6e8ecc332af8', 'add', '{"text":"rejected","fault":"reject"}', 'client', 'rejected', 'c744cfacc0f0f60ca42f15b2a4a61ed47ffa28084c1335a9a5b5cc4d2099f947', 1, 2, 1483413732649673, 1483413732649673, 1483413732653977, 'rejected', NULL, '{"code":"sold_out","message":"Ausverkauft 🙂","details":{"left":0}}', NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f52f-7636-9116-18e0b6c07d70', '01a2cf44-f530-7884-be30-37fcec9a2009', 1, '', 'add', '{"text":"destroyed 1"}', 'client', 'key', 'b55265df972cc69f2763fb67d459b173f535a8cbc2a54944fc9c47a970203c3d', 1, 2, 1483413732656503, 1483413732656503, 1483413732660712, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f536-71fe-b299-a68f6dd6b5a0', '01a2cf44-f530-7884-be30-37fcec9a2009', 2, '01a2cf44-f52f-7636-9116-18e0b6c07d70', 'add', '{"text":"destroyed 2","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483413732662240, 1483413732662240, 1483413732663340, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2cf44-f552-74e4-a321-5c5805c9a878', '01a2cf44-f530-7884-be30-37fcec9a2009', 3, '01a2cf44-f536-71fe-b299-a68f6dd6b5a0', 'add', '{"text":"destroyed 3"}', 'client', NULL, NULL, 0, 2, 1483413732690450, 1483413732690450, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f556-72a0-aafd-4ffba4193852', '01a2cf44-f530-7884-be30-37fcec9a2009', 4, '01a2cf44-f552-74e4-a321-5c5805c9a878', 'add', '{"text":"destroyed 4"}', 'client', NULL, NULL, 0, 2, 1483413732694279, 1483413732694279, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f566-7711-bfa5-e1bd244ac3b4', '01a2cf44-f566-7b35-8383-a0e999f7d226', 1, '', 'add', '{"text":"second life"}', 'client', NULL, NULL, 1, 2, 1483413732710700, 1483413732710700, 1483413732716161, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f571-771d-9bd8-4366795494ee', '01a2cf44-f571-79c7-8608-1f94bbce77d6', 1, '', 'fulfil', '"book"', 'client', NULL, NULL, 1, 2, 1483413732721583, 1483413732721583, 1483413732725780, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2cf44-ee64-7348-ae58-354cfc719643","now":1798773732721583,"attempt":1,"state":{"lines":null,"last":""},"state_version":1,"records":{"process":"old process"},"steps":{"charge":"25e138463cdaa453"},"waits":["charge"],"after":"1703b4f173d8f83f"}', NULL),
('01a2cf44-f57f-7533-a695-cded6be9860b', '01a2cf44-f580-77b2-b9b8-6fd169a2d01c', 1, '', 'send', '["ann","ann","zoë","zoë"]', 'client', NULL, NULL, 1, 2, 1483413732736414, 1483413732736414, 1483413732742677, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, -1, NULL, NULL),
('01a2cf44-f57f-7664-bcc0-e70a3b041d00', '01a2cf44-f571-79c7-8608-1f94bbce77d6', 2, '01a2cf44-f571-771d-9bd8-4366795494ee', '$done', '{"effect_id":"01a2cf44-f571-81db-8d15-bebb4f904659","args":"deposit","attempts":1,"result":"deposit by the old process"}', 'effect', NULL, NULL, 1, 2, 1483413732736414, 1483413732736414, 1483413732738303, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2cf44-ee64-7348-ae58-354cfc719643","now":1798773732736414,"attempt":1,"waits":["approval"],"after":"40c5767393fc3c67"}', '01a2cf44-f571-771d-9bd8-4366795494ee'),
('01a2cf44-f58d-7d45-bd6f-edc14a788cd0', '01a2cf44-f58e-7202-a8b5-829d688b6fd3', 1, '', 'plan', '{}', 'client', NULL, NULL, 1, 2, 1483413732750060, 1483413732750060, 1483413732759794, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f598-766b-9d0e-2906fb9543c0', '01a2cf44-f580-77b2-b9b8-6fd169a2d01c', 2, '01a2cf44-f57f-7533-a695-cded6be9860b', 'sent', '{"effect_id":"01a2cf44-f584-7602-841b-e86f3c097ebc","args":"zoë","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1483413732761153, 1483413732761153, 1483413732766034, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f599-7602-90f1-f7b122931a09', '01a2cf44-f580-77b2-b9b8-6fd169a2d01c', 3, '01a2cf44-f598-766b-9d0e-2906fb9543c0', 'sent', '{"effect_id":"01a2cf44-f584-75ef-8bd1-d2f473139b03","args":"ann","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1483413732762245, 1483413732762245, 1483413732770708, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f5b8-766e-a9bd-875998103018', '01a2cf44-f5b8-7a19-8ba8-4311f4c25f07', 1, '', 'emit', '{"text":"last effect","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1483413732792607, 1483413732792607, 1483413732796660, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f5bf-731d-b331-0b20f0c1e7c4', '01a2cf44-f5c1-722a-847f-2b6402945415', 1, '', 'add', '{"text":"lost","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1483413732801081, 1483413732805422, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2cf44-f5c5-7525-ae87-db0c7a6e0f0c', '01a2cf44-f5c1-722a-847f-2b6402945415', 2, '01a2cf44-f5bf-731d-b331-0b20f0c1e7c4', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1483413732805422, 1483413732805422, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f9ef-73d1-a6cd-9d88710967a2', '01a2cf44-f9ef-75e6-8804-129fa63d60e0', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483413733871343, 1483413733871343, 1483413733874741, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f9f5-7070-a461-91354feee8ff', '01a2cf44-f9ef-75e6-8804-129fa63d60e0', 2, '01a2cf44-f9ef-73d1-a6cd-9d88710967a2', 'add', '{"text":"in an hour"}', 'client', NULL, NULL, 0, 2, 1483413733877158, 1483417333877158, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f9f7-7658-b57a-f8f60b56732e', '01a2cf44-f9ef-75e6-8804-129fa63d60e0', 3, '01a2cf44-f9f5-7070-a461-91354feee8ff', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1483413733879469, 1483413733879469, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f9f8-75f9-baea-b9f18d4ea71e', '01a2cf44-f9f8-7e1c-82f7-7530d6eabc6d', 1, '', 'add', '{"text":"too early"}', 'client', NULL, NULL, 0, 2, 1483413733880854, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-f9f9-7d1c-a411-2dbed59fc424', '01a2cf44-f9f8-7e1c-82f7-7530d6eabc6d', 2, '01a2cf44-f9f8-75f9-baea-b9f18d4ea71e', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1483413733881934, 1483413733881934, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fa04-71af-88dd-0e6b7fe01153', '01a2cf44-fa04-74b3-bfde-13c0b69d9f43', 1, '', 'add', '{"text":"again","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1483413733892244, 1483417799549729, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2cf44-fa09-7b50-9e1f-bb12a5542b15', '01a2cf44-fa04-74b3-bfde-13c0b69d9f43', 2, '01a2cf44-fa04-71af-88dd-0e6b7fe01153', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1483413733897805, 1483413733897805, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fa11-7b92-9ab5-fb1a0f7d4700', '01a2cf44-fa18-77f2-a665-4cbe6b83aa61', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483413733912437, 1483413733912437, 1483413733921618, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fa2c-720e-a2a6-73c88c8c29a2', '01a2cf44-fa2c-7642-9c06-4670bfa5f297', 1, '', 'emit', '{"text":"postponed effect","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1483413733932306, 1483413733932306, 1483413733940795, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fa42-71c4-a53e-7fd7a2b1d9b3', '01a2cf44-fa42-752b-95cb-0375575b62f6', 1, '', 'remind', '{"Key":"","Text":"once","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483413733954264, 1483413733954264, 1483413733958500, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fa48-7790-b215-59e3ed271823', '01a2cf44-fa48-79a9-9980-0c9137f5e29b', 1, '', 'remind', '{"Key":"🙂","Text":"again","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":3153600000000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483413733960589, 1483413733960589, 1483413733964218, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fa4e-7ba1-ab94-f25cb1e4ad1f', '01a2cf44-fa4e-7e08-8134-3619a64e531f', 1, '', 'remind', '{"Key":"cancel","Text":"cancelled","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483413733966835, 1483413733966835, 1483413733968389, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fa54-7848-9ac9-f5545efc7dd9', '01a2cf44-fa4e-7e08-8134-3619a64e531f', 2, '01a2cf44-fa4e-7ba1-ab94-f25cb1e4ad1f', 'remind', '{"Key":"keep","Text":"kept","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":5400000000000,"CatchUp":"all","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483413733972683, 1483413733972683, 1483413733974165, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fa58-7770-a70c-a86068690b3d', '01a2cf44-fa4e-7e08-8134-3619a64e531f', 3, '01a2cf44-fa54-7848-9ac9-f5545efc7dd9', 'remind', '{"Key":"replace","Text":"replaced","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":3600000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1483413733976582, 1483413733976582, 1483413733978452, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fa5c-7764-b0bb-78a95501f3e2', '01a2cf44-fa5c-79b3-b018-de71c70f929a', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483413733980579, 1483413733980579, 1483413733983339, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fa65-70c2-a47c-507adf5d338a', '01a2cf44-fa5c-79b3-b018-de71c70f929a', 2, '01a2cf44-fa5c-7764-b0bb-78a95501f3e2', 'add', '{"text":"told 1"}', 'client', NULL, NULL, 0, 2, 1483413733989200, 1483413733989200, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fa6c-789e-b76d-8d0ea3d84358', '01a2cf44-fa5c-79b3-b018-de71c70f929a', 3, '01a2cf44-fa65-70c2-a47c-507adf5d338a', 'add', '{"text":"told 2"}', 'client', NULL, NULL, 0, 2, 1483413733996702, 1483413733996702, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fa6d-7cc2-b2e0-ba3ed061f2b6', '01a2cf44-fa5c-79b3-b018-de71c70f929a', 4, '01a2cf44-fa6c-789e-b76d-8d0ea3d84358', 'add', '{"text":"told 3"}', 'client', NULL, NULL, 0, 2, 1483413733997920, 1483413733997920, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fa6f-74c7-956e-006a444e7aa2', '01a2cf44-fa5c-79b3-b018-de71c70f929a', 5, '01a2cf44-fa6d-7cc2-b2e0-ba3ed061f2b6', 'add', '{"text":"told 4"}', 'client', NULL, NULL, 0, 2, 1483413733999376, 1483413733999376, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fa70-7ea2-9358-f3433b013f7c', '01a2cf44-fa71-70e0-a71e-f126c375f165', 1, '', 'forward', '{"To":"full","Texts":["sent 1","sent 2"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483413734001004, 1483413734001004, 1483413734005050, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fa76-7e6f-b3ea-4049fb05871f', '01a2cf44-fa71-70e0-a71e-f126c375f165', 2, '01a2cf44-fa70-7ea2-9358-f3433b013f7c', 'forward', '{"To":"full","Texts":["sent 3"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483413734006994, 1483413734006994, 1483413734011456, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fa82-7b9e-882f-c0183dc798f5', '01a2cf44-fa71-70e0-a71e-f126c375f165', 3, '01a2cf44-fa76-7e6f-b3ea-4049fb05871f', 'forward', '{"To":"full","Texts":["sent 4"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483413734018842, 1483413734018842, 1483413734021243, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fa88-7826-a285-1c490f9350b0', '01a2cf44-fa88-79a7-9268-48a3b6971419', 1, '', 'forward', '{"To":"receiver","Texts":["1","2","<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483413734024573, 1483413734024573, 1483413734028997, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fa8e-74e9-a517-a1f41690b477', '01a2cf44-fa88-79a7-9268-48a3b6971419', 2, '01a2cf44-fa88-7826-a285-1c490f9350b0', 'forward', '{"To":"keyed receiver","Texts":["once","once"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483413734030360, 1483413734030360, 1483413734032708, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fa91-757b-a4ca-416ad12df1a3', '01a2cf44-fa88-79a7-9268-48a3b6971419', 3, '01a2cf44-fa8e-74e9-a517-a1f41690b477', 'forward', '{"To":"future receiver","Texts":["too early"],"Key":"","At":"2200-01-02T03:04:05.678901Z"}', 'client', NULL, NULL, 1, 2, 1483413734033386, 1483413734033386, 1483413734033894, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fa98-79cb-a7ee-60f556c3a811', '01a2cf44-fa88-79a7-9268-48a3b6971419', 4, '01a2cf44-fa91-757b-a4ca-416ad12df1a3', 'forward', '{"To":"traced send","Texts":["send"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1483413734040706, 1483413734040706, 1483413734044756, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2cf44-fa9d-782c-9e60-071943adeaa6', '01a2cf44-fa9d-7f0b-9a94-ece566ec87ba', 1, '', 'run', '{"text":"finished"}', 'client', NULL, NULL, 1, 2, 1483413734045958, 1483413734045958, 1483413734046533, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fa9e-7731-a859-27550810421d', '01a2cf44-fa9e-7896-870f-0248ac432dde', 1, '', 'run', '{"text":"given up","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483413734046533, 1483413734046533, 1483413734052801, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-faa2-7f04-86c0-b0e7a17bed3e', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 1, '', 'add', '{"id":"01a2cf44-fa9d-782c-9e60-071943adeaa6","text":"finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413734051026, 1483413734051026, 1483413734063269, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-faa3-7020-92e0-d8a050fbb2cf', '01a2cf44-faa3-70fe-905d-8f91cf142005', 1, '', 'run', '{"text":"exhausted","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1483413734051026, 1483413734051026, 1483413734104121, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-faa4-7be1-890b-3fd3d59e1fc1', '01a2cf44-faa4-7cea-ba18-65c620230fc5', 1, '', 'run', '{"text":"retried by an operator","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1483413734052801, 1483413734052801, 1483413734159975, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-faab-7c7d-8680-4c16efce826d', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 2, '01a2cf44-faa2-7f04-86c0-b0e7a17bed3e', 'add', '{"id":"01a2cf44-fa9e-7731-a859-27550810421d","text":"given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413734059922, 1483413734059922, 1483413734075319, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-faab-7d00-8004-cf8bd5cd82c4', '01a2cf44-faab-7ee7-964a-ea41406b6c69', 1, '', 'run', '{"text":"postponed","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1483413734059922, 1483413734059922, 1483413734168505, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-faaf-739a-a73c-3ab63f08742b', '01a2cf44-faaf-7526-a90a-6914666b29ed', 1, '', 'run', '{"text":"keyed, finished 🙂"}', 'client', 'keyed, finished 🙂', '1413f76d058c1e9b20d4cf3a0f2123c1dd2a3a53d069cf374a8697473b996236', 1, 2, 1483413734063269, 1483413734063269, 1483413734189057, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fab6-7c74-89ab-f4c1ef863a14', '01a2cf44-fabb-7604-b9bd-1c71d7f8af3d', 1, '', 'run', '{"text":"keyed, rejected","fault":"reject"}', 'client', 'keyed, rejected', 'b5e6d3b5223b11ef6d94945bcc5596fdc1ce45d626ae4d6882234950d11fe218', 1, 2, 1483413734075319, 1483413734075319, 1483413734201156, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fad5-70b4-935d-0b7307391c5f', '01a2cf44-fad5-7247-9277-22734699a014', 1, '', 'run', '{"text":"keyed, given up","fault":"give up"}', 'client', 'keyed, given up', 'a7d8505c46b9607737a0739206ca21b573121300a3e7b4d3a346c8646c555075', 1, 2, 1483413734101092, 1483413734101092, 1483413734218835, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fad8-7122-ab5b-a810cbe21035', '01a2cf44-fad8-72a6-a6fa-9ffcc5c01603', 1, '', 'run', '{"text":"keyed, postponed","fault":"postpone"}', 'client', 'keyed, postponed', '1cbeeba5211abce9fbd55a73a307d88642ac7d0fdaf13a78654a8463c0ac9d3a', 1, 2, 1483413734104121, 1483413734104121, 1483413734225743, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-faf5-7a6b-a059-6a127da809f5', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 3, '01a2cf44-faab-7c7d-8680-4c16efce826d', 'add', '{"id":"01a2cf44-faa3-7020-92e0-d8a050fbb2cf","text":"exhausted","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413734133777, 1483413734133777, 1483413734139305, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-faf5-7b5e-9314-1e8b4acfb1c3', '01a2cf44-faf5-7d90-89ba-834bf9abd73e', 1, '', 'run_many', '[{"text":"list, finished"},{"text":"list, rejected","fault":"reject"},{"text":"list, given up","fault":"give up"},{"text":"list, postponed","fault":"postpone"}]', 'client', NULL, NULL, 1, 2, 1483413734133777, 1483413734133777, 1483413734237711, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fafb-73c9-8482-1a53b0672d81', '01a2cf44-fafb-757a-ac72-c96f58224714', 1, '', 'run_many', '[{"text":"keyed finished list 1"},{"text":"keyed finished list 2"}]', 'client', 'keyed finished list 1', '6b4f97ba1f2f170a43037931b2a340ce50a79c3d8c98d51a5e32e0d024889565', 1, 2, 1483413734139305, 1483413734139305, 1483413734284799, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fb09-7486-aec9-a2bc1eb369b2', '01a2cf44-fb09-75f7-8119-571840db821f', 1, '', 'run_many', '[{"text":"keyed list, finished"},{"text":"keyed list, given up","fault":"give up"},{"text":"keyed list, postponed","fault":"postpone"}]', 'client', 'keyed list, finished', '603e6b0cd01b5a66043d74d308243e08c4dbd0e822bb325f9446b38a7853aa5b', 1, 2, 1483413734153346, 1483413734153346, 1483413734318379, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fb15-73b7-bf91-9d26aadb0d7a', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 4, '01a2cf44-faf5-7a6b-a059-6a127da809f5', 'add', '{"id":"01a2cf44-faa4-7be1-890b-3fd3d59e1fc1","text":"retried by an operator","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413734165280, 1483413734165280, 1483413734166154, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fb1c-701d-a124-992a59aa789d', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 5, '01a2cf44-fb15-73b7-bf91-9d26aadb0d7a', 'add', '{"id":"01a2cf44-faab-7d00-8004-cf8bd5cd82c4","text":"postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413734172061, 1483413734172061, 1483413734180285, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fb31-7098-80be-ab7938ac8a93', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 6, '01a2cf44-fb1c-701d-a124-992a59aa789d', 'add', '{"id":"01a2cf44-faaf-739a-a73c-3ab63f08742b","text":"keyed, finished 🙂","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413734193074, 1483413734193074, 1483413734197059, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fb43-786d-862a-efe7f6f2d129', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 7, '01a2cf44-fb31-7098-80be-ab7938ac8a93', 'add', '{"id":"01a2cf44-fab6-7c74-89ab-f4c1ef863a14","text":"keyed, rejected","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413734211581, 1483413734211581, 1483413734217456, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fb4b-78a8-98bc-cda4cf6fb0ce', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 8, '01a2cf44-fb43-786d-862a-efe7f6f2d129', 'add', '{"id":"01a2cf44-fad5-70b4-935d-0b7307391c5f","text":"keyed, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413734219590, 1483413734219590, 1483413734221258, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fb52-7735-91f3-b45339647fe0', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 9, '01a2cf44-fb4b-78a8-98bc-cda4cf6fb0ce', 'add', '{"id":"01a2cf44-fad8-7122-ab5b-a810cbe21035","text":"keyed, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413734226498, 1483413734226498, 1483413734231276, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fb61-7b93-9c16-ad6525618d18', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 10, '01a2cf44-fb52-7735-91f3-b45339647fe0', 'add', '{"id":"01a2cf44-faf5-8000-bad6-574142640b73","text":"list, finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413734241818, 1483413734241818, 1483413734258175, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fb61-7c30-82e5-08728fec045a', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 11, '01a2cf44-fb61-7b93-9c16-ad6525618d18', 'add', '{"id":"01a2cf44-faf5-8001-bad6-574142640b73","text":"list, rejected","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413734241818, 1483413734241818, 1483413734265829, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fb79-7c49-82c1-a787ad9d7f98', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 12, '01a2cf44-fb61-7c30-82e5-08728fec045a', 'add', '{"id":"01a2cf44-faf5-8002-bad6-574142640b73","text":"list, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413734265829, 1483413734265829, 1483413734291352, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fb8a-7dc7-b692-9856dfff27f1', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 13, '01a2cf44-fb79-7c49-82c1-a787ad9d7f98', 'add', '{"id":"01a2cf44-faf5-8003-bad6-574142640b73","text":"list, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413734282931, 1483413734282931, 1483413734292728, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fb9c-7a82-8bb4-d21ec01bf843', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 14, '01a2cf44-fb8a-7dc7-b692-9856dfff27f1', 'add', '{"id":"01a2cf44-fafb-8000-ac2e-7c59c51325fd","text":"keyed finished list 1","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413734300732, 1483413734300732, 1483413734329313, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fbae-73fd-8872-538617d57af4', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 15, '01a2cf44-fb9c-7a82-8bb4-d21ec01bf843', 'add', '{"id":"01a2cf44-fafb-8001-ac2e-7c59c51325fd","text":"keyed finished list 2","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413734318379, 1483413734318379, 1483413734345216, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fbc9-70bf-a2c3-bd632d672a13', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 16, '01a2cf44-fbae-73fd-8872-538617d57af4', 'add', '{"id":"01a2cf44-fb09-8000-804c-59480a2d1e94","text":"keyed list, finished","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413734360099, 1483413734360099, 1483413734371800, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fbdd-7cd7-a7f9-682ee62fdd68', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 17, '01a2cf44-fbc9-70bf-a2c3-bd632d672a13', 'add', '{"id":"01a2cf44-fb09-8001-804c-59480a2d1e94","text":"keyed list, given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413734365951, 1483413734365951, 1483413734389301, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-fbf5-7389-96f9-beaf5f9147d5', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 18, '01a2cf44-fbdd-7cd7-a7f9-682ee62fdd68', 'add', '{"id":"01a2cf44-fb09-8002-804c-59480a2d1e94","text":"keyed list, postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413734389301, 1483413734389301, 1483413734405036, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-ff70-7d8f-a375-c7b00ecd2bb2', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 19, '01a2cf44-fbf5-7389-96f9-beaf5f9147d5', 'add', '{"id":"01a2cf44-faa3-7020-92e0-d8a050fbb2cf","text":"exhausted","process":"old process (attempt 2)"}', 'client', NULL, NULL, 1, 2, 1483413735281007, 1483413735281007, 1483413735297936, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-ff91-726e-9088-df54cb157f2a', '01a2cf44-ff91-7471-a8be-0aad17373188', 1, '', 'run', '{"text":"rate: used it"}', 'client', NULL, NULL, 1, 2, 1483413735313248, 1483413735313248, 1483413735323857, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-ff9b-7c69-9faa-982fabd6efbb', '01a2cf44-ff9b-7dea-a824-4f9db7c598ae', 1, '', 'run', '{"text":"backoff: failed once","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1483413735323857, 1483413735323857, 1483413735379278, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-ffb2-7e10-9862-39ef117581a5', '01a2cf44-ffb3-7389-b7a4-718dc5db22db', 1, '', 'run', '{"text":"stop: postponed","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1483413735347161, 1483413735347161, 1483413735449547, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf44-ffb3-7230-b6a4-cbd1a071e64a', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 20, '01a2cf44-ff70-7d8f-a375-c7b00ecd2bb2', 'add', '{"id":"01a2cf44-ff91-726e-9088-df54cb157f2a","text":"rate: used it","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413735379278, 1483413735379278, 1483413735425159, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0001-71f1-8691-23b99b03a673', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 21, '01a2cf44-ffb3-7230-b6a4-cbd1a071e64a', 'add', '{"id":"01a2cf44-ff9b-7c69-9faa-982fabd6efbb","text":"backoff: failed once","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413735425159, 1483413735425159, 1483413735501342, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-003a-77fb-9d01-4ca65261a7a5', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 22, '01a2cf45-0001-71f1-8691-23b99b03a673', 'add', '{"id":"01a2cf44-ffb2-7e10-9862-39ef117581a5","text":"stop: postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413735501342, 1483413735501342, 1483413735568917, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-04d8-714f-bce5-3eed9b42a11b', '01a2cf45-04d8-737c-9a97-27b4ed9a5d46', 1, '', 'run', '{"text":"rate: waiting"}', 'client', NULL, NULL, 1, 2, 1483413736664185, 1483413736664185, 1483413736685197, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-04fb-798e-958e-5d5057e22dde', '01a2cf45-04fb-7bbd-8465-4e4fab4a761f', 1, '', 'run', '{"text":"serial, running","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1483413736699728, 1483413736699728, 1483413736703110, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0521-73fb-b653-746a9b144a8a', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 23, '01a2cf45-003a-77fb-9d01-4ca65261a7a5', 'add', '{"id":"01a2cf45-04fb-798e-958e-5d5057e22dde","text":"serial, running","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413736738239, 1483413736738239, 1483413736742107, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0528-77bd-82bb-9a8d52e87c6e', '01a2cf45-0528-78e4-add7-c570e3aab67c', 1, '', 'run', '{"text":"serial, low"}', 'client', NULL, NULL, 1, 2, 1483413736744542, 1483413736744542, 1483413736773745, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 1, NULL, NULL),
('01a2cf45-052d-72f3-bd1b-0971f14dbf24', '01a2cf45-0542-7a56-9214-e157dfe42bcf', 1, '', 'run', '{"text":"serial, normal"}', 'client', NULL, NULL, 1, 2, 1483413736754080, 1483413736754080, 1483413736903821, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0544-7f36-9ac6-1a279ff66724', '01a2cf45-0545-7daa-adc6-07de3b16488b', 1, '', 'run', '{"text":"serial, high"}', 'client', NULL, NULL, 1, 2, 1483413736773745, 1483413736773745, 1483413736851673, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, -1, NULL, NULL),
('01a2cf45-05ec-74ac-9c4e-e7096c592293', '01a2cf45-0601-742c-93e2-6da8457bc99f', 1, '', 'run', '{"text":"running its last attempt","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1483413736961206, 1483413736961206, 1483413736975943, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0625-700f-ad56-ecfdc5b3c16f', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 24, '01a2cf45-0521-73fb-b653-746a9b144a8a', 'add', '{"id":"01a2cf45-05ec-74ac-9c4e-e7096c592293","text":"running its last attempt","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413736997052, 1483413736997052, 1483413737004194, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0a55-73fb-a877-eb117081156e', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 25, '01a2cf45-0625-700f-ad56-ecfdc5b3c16f', 'add', '{"id":"01a2cf45-05ec-74ac-9c4e-e7096c592293","text":"running its last attempt","process":"old process (attempt 2)"}', 'client', NULL, NULL, 1, 2, 1483413738082248, 1483413738082248, 1483413738089479, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0a6b-7b5d-8704-c10bf8cfddac', '01a2cf45-0a75-700b-acf5-de93f025e96b', 1, '', 'run', '{"text":"keyed, running","fault":"hang"}', 'client', 'keyed, running', '8c47f3220e522359e9f7e7654346dfc1e843b7067db1ffe16f8f8a528a203cce', 1, 2, 1483413738100837, 1483413738100837, 1483413738113083, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0aaa-7693-99c7-a495278810c4', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 26, '01a2cf45-0a55-73fb-a877-eb117081156e', 'add', '{"id":"01a2cf45-0a6b-7b5d-8704-c10bf8cfddac","text":"keyed, running","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413738160430, 1483413738160430, 1483413738172774, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0ac4-77cb-8586-2dbe25db0edf', '01a2cf45-0ac5-74e1-b00e-490e2809a54f', 1, '', 'run', '{"text":"waiting <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', NULL, NULL, 1, 2, 1483413738181265, 1483413738181265, 1483413738195385, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0ad1-7abe-9b0d-a9e5457b45c8', '01a2cf45-0ad3-76ac-bcb3-fed60fb0d23d', 1, '', 'run', '{"text":"traced"}', 'client', NULL, NULL, 1, 2, 1483413738195385, 1483413738195385, 1483413738248699, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2cf45-0ae2-7c1e-97b6-b1804a569859', '01a2cf45-0af3-74ef-843e-780c1bf5fe63', 1, '', 'run', '{"text":"keyed, waiting"}', 'client', 'keyed, waiting', '3d7ea6e9d4daff821aa927621b89f89378bc91bf0c6e37774aa00a92acdc64b1', 1, 2, 1483413738225175, 1483413738225175, 1483413738313999, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0aff-77d1-9269-bd1391ff758b', '01a2cf45-0b08-7ef6-beab-a5ef48d18e54', 1, '', 'run_many', '[{"text":"waiting twin"},{"text":"waiting twin"}]', 'client', NULL, NULL, 1, 2, 1483413738248699, 1483413738248699, 1483413738373951, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0bc0-7d70-8a44-b5e898a45136', '01a2cf45-0bc0-7ea1-abe4-db54e10102a2', 1, '', 'run', '{"text":"cancelled"}', 'client', NULL, NULL, 0, 2, 1483413738432916, 1483417338432916, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0c01-71ff-ae8b-ff873cba2423', '01a2cf45-0c18-7537-a836-66fa45fe3f10', 1, '', 'run', '{"text":"delayed"}', 'client', NULL, NULL, 0, 2, 1483413738520243, 1483417338520243, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0c1a-78f7-9cdb-d8e05e7fa346', '01a2cf45-0c21-7f2c-9ad1-fbf9fc35a54b', 1, '', 'run', '{"text":"delay: in a queue"}', 'client', NULL, NULL, 0, 2, 1483413738529917, 1483417338529917, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0c25-73a3-be38-9514ed402535', '01a2cf45-0c32-728f-8f6a-848b8668be56', 1, '', 'run', '{"text":"keyed, delayed"}', 'client', 'keyed, delayed', '10a74dab8939551fe004dc6cf553526c2212ab1300f2886c6d3f575553bd3ea4', 0, 2, 1483413738546102, 1483417338546102, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0c4a-7c0e-88af-7b470e81e49c', '01a2cf45-0c63-7b1c-be19-4831e056b2b6', 1, '', 'run_many', '[{"text":"keyed delayed list 1"},{"text":"keyed delayed list 2"}]', 'client', 'keyed delayed list 1', '94c2a9599b4973fa0cad642e022b23475bdfa71d5b5a6494a0a6fce8fafb9247', 0, 2, 1483413738595662, 1483417338595662, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0c65-718d-92b6-064c460db43a', '01a2cf45-0c6b-7f22-be36-1103302042ea', 1, '', 'run', '{"text":"in the future"}', 'client', NULL, NULL, 0, 2, 1483413738603927, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0c7b-7354-8bb1-4b85e325f378', '01a2cf45-0c84-7e13-9e71-d25a34ff1d85', 1, '', 'run', '{"text":"keyed, in the future"}', 'client', 'keyed, in the future', '1668037bc653e43a3b5be3bff27104452a56b400ce08737ee433ddfaf6ce5abb', 0, 2, 1483413738628770, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0c8c-72cc-913d-334b209d9765', '01a2cf45-0c8f-7a00-96af-7b56c7da1c5e', 1, '', 'run_many', '[{"text":"future list 1"},{"text":"future list 2"}]', 'client', NULL, NULL, 0, 2, 1483413738639590, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0c90-7daf-b3c5-df0f2327e492', '01a2cf45-0c9a-77a2-88cc-8b389ba18e7a', 1, '', 'emit_job', '{"Text":"emitted","Keyed":false,"Delay":0}', 'client', NULL, NULL, 1, 2, 1483413738650367, 1483413738650367, 1483413738654365, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0ca3-78af-b0e3-848724482963', '01a2cf45-0c9a-77a2-88cc-8b389ba18e7a', 2, '01a2cf45-0c90-7daf-b3c5-df0f2327e492', 'emit_job', '{"Text":"emitted with a delay","Keyed":false,"Delay":3600000000000}', 'client', NULL, NULL, 1, 2, 1483413738661533, 1483413738661533, 1483413738695330, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0cd3-70ee-8fc1-07685a64dbfe', '01a2cf45-0c9a-77a2-88cc-8b389ba18e7a', 3, '01a2cf45-0ca3-78af-b0e3-848724482963', 'emit_job', '{"Text":"keyed, emitted","Keyed":true,"Delay":0}', 'client', NULL, NULL, 1, 2, 1483413738707148, 1483413738707148, 1483413738746229, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0d0a-7de4-ab0e-7ffda7019ee9', '01a2cf45-0d12-7397-9276-4fe8fcb9021d', 1, '', 'emit_job', '{"Text":"emitted by an actor that is gone","Keyed":false,"Delay":0}', 'client', NULL, NULL, 1, 2, 1483413738770147, 1483413738770147, 1483413738797131, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0d5e-736d-969e-d9992fc09796', '01a2cf45-0d67-7cc6-9c98-aad8efdbad79', 1, '', 'replace', '{"next":{"input":{"text":"key finished 🙂"}}}', 'client', NULL, NULL, 1, 2, 1483413738855709, 1483413738855709, 1483413738905319, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0d79-7324-81e9-23c8b73ad74f', '01a2cf45-0d9b-7730-af80-1ba781f7cef4', 1, '', 'replace', '{"next":{"input":{"text":"key given up","fault":"give up"}}}', 'client', NULL, NULL, 1, 2, 1483413738905319, 1483413738905319, 1483413739019182, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0da9-7e5f-ab86-0135e20c06a8', '01a2cf45-0dab-79c0-8284-b1b1f2fba819', 1, '', 'replace', '{"next":{"input":{"text":"key postponed","fault":"postpone"}}}', 'client', NULL, NULL, 1, 2, 1483413738923578, 1483413738923578, 1483413739178767, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0e0b-71ca-a89f-ab7c3e47fae4', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 27, '01a2cf45-0aaa-7693-99c7-a495278810c4', 'add', '{"id":"01a2cf45-0d5e-736d-969e-d9992fc09796","text":"key finished 🙂","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413739039261, 1483413739039261, 1483413739101916, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0e82-726c-b9af-472420fc73e0', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 28, '01a2cf45-0e0b-71ca-a89f-ab7c3e47fae4', 'add', '{"id":"01a2cf45-0d79-7324-81e9-23c8b73ad74f","text":"key given up","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413739169268, 1483413739169268, 1483413739249800, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0f52-7591-92d5-6887c2d7341b', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 29, '01a2cf45-0e82-726c-b9af-472420fc73e0', 'add', '{"id":"01a2cf45-0da9-7e5f-ab86-0135e20c06a8","text":"key postponed","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413739347491, 1483413739347491, 1483413739393040, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0faf-7c00-a6f7-772ded287fd3', '01a2cf45-0fb9-730a-82c1-147504b91020', 1, '', 'replace', '{"next":{"input":{"text":"key running","fault":"hang"}}}', 'client', NULL, NULL, 1, 2, 1483413739449156, 1483413739449156, 1483413739453287, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0fc4-72f9-9f1e-a4ad6d093144', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 30, '01a2cf45-0f52-7591-92d5-6887c2d7341b', 'add', '{"id":"01a2cf45-0faf-7c00-a6f7-772ded287fd3","text":"key running","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413739460266, 1483413739460266, 1483413739467031, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0fd3-77c7-a427-e35cbc344898', '01a2cf45-0fd3-78ff-9dcf-2e8a7b9e5b0b', 1, '', 'replace', '{"next":{"input":{"text":"key replaced while it runs, first","fault":"hang"}}}', 'client', NULL, NULL, 1, 2, 1483413739475544, 1483413739475544, 1483413739480190, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0fe1-7029-8770-05542106e5fe', '01a2cf44-faa3-70ee-9b2a-bd65361b62af', 31, '01a2cf45-0fc4-72f9-9f1e-a4ad6d093144', 'add', '{"id":"01a2cf45-0fd3-77c7-a427-e35cbc344898","text":"key replaced while it runs, first","process":"old process"}', 'client', NULL, NULL, 1, 2, 1483413739496797, 1483413739496797, 1483413739499259, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-0ff9-7a4d-bc14-4b411bcf901e', '01a2cf45-0fd3-78ff-9dcf-2e8a7b9e5b0b', 2, '01a2cf45-0fd3-77c7-a427-e35cbc344898', 'replace', '{"next":{"input":{"text":"key replaced while it runs, second"}}}', 'client', NULL, NULL, 1, 2, 1483413739514761, 1483413739514761, 1483413739522417, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-1001-7eda-a8f8-37e46c544817', '01a2cf45-1002-7766-8c18-f06121d27ec9', 1, '', 'replace', '{"next":{"input":{"text":"key waiting, <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}}}', 'client', NULL, NULL, 1, 2, 1483413739522417, 1483413739522417, 1483413739537333, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-1005-70e0-a40b-a9199c88da9a', '01a2cf45-0fd3-78ff-9dcf-2e8a7b9e5b0b', 3, '01a2cf45-0ff9-7a4d-bc14-4b411bcf901e', 'run', '{"text":"key replaced while it runs, second"}', 'reminder', NULL, NULL, 1, 2, 1483413739524825, 1483413739524825, 1483413739601674, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-100e-793b-b86a-e2604d0a23e6', '01a2cf45-100e-7d8c-bd29-84c5d0fe14b0', 1, '', 'replace', '{"next":{"input":{"text":"key moved, first"},"due":"2200-01-02T03:04:05.678901Z"}}', 'client', NULL, NULL, 1, 2, 1483413739534814, 1483413739534814, 1483413739637642, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-1011-704c-8bd0-551130579005', '01a2cf45-100e-7d8c-bd29-84c5d0fe14b0', 2, '01a2cf45-100e-793b-b86a-e2604d0a23e6', 'replace', '{"next":{"input":{"text":"key moved, second"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1483413739537333, 1483413739537333, 1483413739655880, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-1024-77ee-bf4d-10d09c3b326d', '01a2cf45-1024-79ee-b636-7ed45cff8ac5', 1, '', 'replace', '{"next":{"input":{"text":"key in the future"},"due":"2200-01-02T03:04:05.678901Z"}}', 'client', NULL, NULL, 1, 2, 1483413739556586, 1483413739556586, 1483413739695824, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-1028-747b-8a9f-37845fee4b05', '01a2cf45-1028-76c7-afff-0cde23f635cb', 1, '', 'replace', '{"next":{"input":{"text":"key cancelled"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1483413739560376, 1483413739560376, 1483413739721395, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-1040-7546-874d-25e799f3d8c7', '01a2cf45-1051-7bcf-95ce-9f90145b3004', 1, '', 'replace', '{"next":{"input":{"text":"key with an unhandled cancel"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1483413739601674, 1483413739601674, 1483413739872214, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-105b-759c-95dd-3e381a8c1ba3', '01a2cf45-1060-72e0-a037-ddc7bf370d57', 1, '', 'replace', '{"next":{"input":{"text":"key with an unhandled call, first"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1483413739616137, 1483413739616137, 1483413739976861, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-106e-7bff-9d4e-a282f9f9bbaa', '01a2cf45-106e-7d3b-bac0-c8359bd0cfed', 1, '', 'replace', '{"next":{"input":{"text":"key for the new process, first"}},"after":3600000000000}', 'client', NULL, NULL, 1, 2, 1483413739630826, 1483413739630826, 1483413740027786, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-1075-78cd-97bc-a9a675013ecc', '01a2cf45-1028-76c7-afff-0cde23f635cb', 2, '01a2cf45-1028-747b-8a9f-37845fee4b05', 'replace', '{}', 'client', NULL, NULL, 1, 2, 1483413739637642, 1483413739637642, 1483413739736611, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-1079-7cf4-b0cc-0edd8638cbe6', '01a2cf45-0c9a-77a2-88cc-8b389ba18e7a', 4, '01a2cf45-0cd3-70ee-8fc1-07685a64dbfe', 'emit_key_job', '{"text":"key emitted"}', 'client', NULL, NULL, 1, 2, 1483413739655880, 1483413739655880, 1483413739805554, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-10be-7b35-811d-0e4e1ca4aa82', '01a2cf45-0fd3-78ff-9dcf-2e8a7b9e5b0b', 4, '01a2cf45-1005-70e0-a40b-a9199c88da9a', 'run', '{"text":"key replaced while it runs, second"}', 'reminder', NULL, NULL, 1, 2, 1483413739710603, 1483413739710603, 1483413740070826, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-1255-72bb-85c1-3284c0990433', '01a2cf45-1259-7208-b8c0-11f9d6780c26', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1483413740121094, 1483413740121094, 1483413740126463, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-1275-7e39-aa84-517864ee8827', '01a2cf45-1276-701f-8240-5c3e22cdbfa1', 1, '', 'emit', '{"text":"effect","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1483413740149969, 1483413740149969, 1483413740161674, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-128f-7cc2-8b41-0d56cb414f83', '01a2cf45-1292-766e-b297-2d0f5ec81f69', 1, '', 'emit', '{"text":"pending effect"}', 'client', NULL, NULL, 1, 2, 1483413740178327, 1483413740178327, 1483413740181634, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-12a4-7e82-a59b-69b026e10d8b', '01a2cf45-12b1-7b2a-9a11-15a087ba6834', 1, '', 'emit', '{"text":"traced effect"}', 'client', NULL, NULL, 1, 2, 1483413740209647, 1483413740209647, 1483413740234812, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2cf45-12bd-7092-a964-14f040c4ec59', '01a2cf45-0fd3-78ff-9dcf-2e8a7b9e5b0b', 5, '01a2cf45-10be-7b35-811d-0e4e1ca4aa82', 'run', '{"text":"key replaced while it runs, second"}', 'reminder', NULL, NULL, 1, 2, 1483413740220978, 1483413740220978, 1483413740270221, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-12dc-700f-a5b1-f668ee96acf7', '01a2cf45-12de-7269-9f64-5bb472c10e5a', 1, '', 'add', '{"text":"1"}', 'client', NULL, NULL, 1, 2, 1483413740254118, 1483413740254118, 1483413740339941, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-1347-739d-9cce-d493be64dfa8', '01a2cf45-1259-7208-b8c0-11f9d6780c26', 2, '01a2cf45-1255-72bb-85c1-3284c0990433', 'add', '{"text":"interrupted","fault":"hang"}', 'client', NULL, NULL, 0, 2, 1483413740359303, 1483413740359303, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-1370-733f-afda-5eee4d87d38f', '01a2cf45-1259-7208-b8c0-11f9d6780c26', 3, '01a2cf45-1347-739d-9cce-d493be64dfa8', 'add', '{"text":"behind 1"}', 'client', NULL, NULL, 0, 2, 1483413740403957, 1483413740403957, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-138c-7b4f-9eee-c0acfffa6ce6', '01a2cf45-1259-7208-b8c0-11f9d6780c26', 4, '01a2cf45-1370-733f-afda-5eee4d87d38f', 'add', '{"text":"behind 2"}', 'client', NULL, NULL, 0, 2, 1483413740430839, 1483413740430839, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-1391-7d00-930c-deeae7fc4fa9', '01a2cf45-12de-7269-9f64-5bb472c10e5a', 2, '01a2cf45-12dc-700f-a5b1-f668ee96acf7', 'add', '{"text":"2"}', 'client', NULL, NULL, 0, 2, 1483413740433896, 1483413740433896, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-1395-765c-8c39-d1c3cd42ef8f', '01a2cf45-12de-7269-9f64-5bb472c10e5a', 3, '01a2cf45-1391-7d00-930c-deeae7fc4fa9', 'add', '{"text":"3"}', 'client', NULL, NULL, 0, 2, 1483413740437456, 1483413740437456, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-1398-7dc6-a09c-64c843a65d3d', '01a2cf45-12de-7269-9f64-5bb472c10e5a', 4, '01a2cf45-1395-765c-8c39-d1c3cd42ef8f', 'add', '{"text":"4"}', 'client', NULL, NULL, 0, 2, 1483413740440936, 1483413740440936, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-139e-789b-9d7b-5b1d559bccb2', '01a2cf45-139e-7b6e-9f79-51fe9d747d12', 1, '', 'add', '{"text":"waiting"}', 'client', 'key', 'ee16dc806b42f0e621ff79874fa432c9d2621022b681e89e1fbb7520948f77df', 0, 2, 1483413740446649, 1483413740446649, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-13af-76b6-b5a0-7556173f6bdd', '01a2cf45-13bc-796c-9938-865ad678fa36', 1, '', 'add', '{"text":"message"}', 'client', NULL, NULL, 0, 2, 1483413740476542, 1483413740476542, NULL, 'live', NULL, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2cf45-13b3-7609-8931-a8bbfeeba69f', '01a2cf45-0fd3-78ff-9dcf-2e8a7b9e5b0b', 6, '01a2cf45-12bd-7092-a964-14f040c4ec59', 'run', '{"text":"key replaced while it runs, second"}', 'reminder', NULL, NULL, 0, 2, 1483413740467293, 1483413740467293, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-13d1-70fc-890d-fd83c3abdb92', '01a2cf45-13dc-7a1a-92b8-99c4043597ea', 1, '', 'run', '{"text":"starting"}', 'client', NULL, NULL, 0, 2, 1483413740508564, 1483413740508564, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-13f0-7cc1-98ac-a3eff1f097d9', '01a2cf45-13f2-7d45-bad7-3562828876a4', 1, '', 'run', '{"text":"unstarted"}', 'client', NULL, NULL, 0, 2, 1483413740530833, 1483413740530833, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-1408-73f9-9395-f01c091d0a46', '01a2cf45-1415-752d-a514-3b3b7b0f7afd', 1, '', 'run', '{"text":"keyed, unstarted"}', 'client', 'keyed, unstarted', 'f9b4e623d3abe4654437045ca3c9dfad9e9a25cf0f6a51e74fe6cbd3e56a7fe9', 0, 2, 1483413740565273, 1483413740565273, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-1427-7943-b68a-d644f062e796', '01a2cf45-142e-7814-ac43-7efd1c66b89c', 1, '', 'run_many', '[{"text":"unstarted list 1"},{"text":"unstarted list 2"}]', 'client', NULL, NULL, 0, 2, 1483413740590487, 1483413740590487, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-1439-7b39-b927-fcdc38f86387', '01a2cf45-143a-71f1-8457-528354f4bda7', 1, '', 'run', '{"text":"in a transaction"}', 'client', NULL, NULL, 0, 2, 1483413740601961, 1483413740601961, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-143a-7537-853b-6802597acc09', '01a2cf45-143a-7805-941b-a83f25028792', 1, '', 'run', '{"text":"keyed, in a transaction"}', 'client', 'keyed, in a transaction', '844d081812e553ecb4880127cea56b174af34d9a8991eeb505669db6e84d1de0', 0, 2, 1483413740602430, 1483413740602430, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-143a-7ae5-963c-a94f5c1a1a07', '01a2cf45-143a-7d59-94fe-5f20ebd5c787', 1, '', 'run_many', '[{"text":"list in a transaction 1"},{"text":"list in a transaction 2"}]', 'client', NULL, NULL, 0, 2, 1483413740602783, 1483413740602783, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-1445-76b9-bb9d-c569cbd2d8f0', '01a2cf45-1060-72e0-a037-ddc7bf370d57', 2, '01a2cf45-105b-759c-95dd-3e381a8c1ba3', 'replace', '{"next":{"input":{"text":"key with an unhandled call, second"}}}', 'client', NULL, NULL, 0, 2, 1483413740615776, 1483413740615776, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-1456-7417-9985-f97263e2f8ba', '01a2cf45-1051-7bcf-95ce-9f90145b3004', 2, '01a2cf45-1040-7546-874d-25e799f3d8c7', 'replace', '{}', 'client', NULL, NULL, 0, 2, 1483413740630297, 1483413740630297, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2cf45-1458-79a5-89b9-e14f09d9bc38', '01a2cf45-1458-7ed6-8898-ba781bbb8864', 1, '', 'replace', '{"next":{"input":{"text":"key in a transaction"}}}', 'client', NULL, NULL, 0, 2, 1483413740632830, 1483413740632830, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO lockstep_paused ("instance_id", "paused_at") VALUES
('01a2cf44-ef02-751f-93e9-919e540bc4fb', 1483413731116430),
('01a2cf44-ef1d-7953-ad5b-ef8516a84a51', 1483413731128572),
('01a2cf44-fa18-77f2-a665-4cbe6b83aa61', 1483413733924741),
('01a2cf44-fa5c-79b3-b018-de71c70f929a', 1483413733987405);
INSERT INTO lockstep_processes ("id", "kind", "host", "pid", "metadata", "locked", "started_at", "beat_at", "stopped_at", "watched_until", "questions", "state") VALUES
('01a2cf44-ee64-7348-ae58-354cfc719643', 'runtime', 'example', 27926, '{"types":"4ae864887e82","run":"running","schedules":["4583e2cef2a5","97f24b38ce2c"],"main":"github.com/lockstep-go/lockstep/app","executable":"eLFlq9IxUT_LhWA9"}', 1, 1483413730992073, 1483413739080159, NULL, 0, NULL, 'running');
INSERT INTO lockstep_queue_limits ("queue", "partition_key", "full_at", "stopped_until") VALUES
('hourly', '/backoff', 1483417335409538, 0),
('hourly', '/rate', 1483417335333933, 0),
('hourly', '/stop', 1483417335457305, 1483417335580918),
('mails', '/ann', 1483417332752131, 0),
('mails', '/zoë', 1483417332752131, 0);
INSERT INTO lockstep_queued ("instance_id", "sequence", "message_id") VALUES
('01a2cf44-f530-7884-be30-37fcec9a2009', 4, '01a2cf44-f556-72a0-aafd-4ffba4193852'),
('01a2cf44-f5c1-722a-847f-2b6402945415', 2, '01a2cf44-f5c5-7525-ae87-db0c7a6e0f0c'),
('01a2cf44-f9ef-75e6-8804-129fa63d60e0', 3, '01a2cf44-f9f7-7658-b57a-f8f60b56732e'),
('01a2cf44-f9f8-7e1c-82f7-7530d6eabc6d', 2, '01a2cf44-f9f9-7d1c-a411-2dbed59fc424'),
('01a2cf44-fa04-74b3-bfde-13c0b69d9f43', 2, '01a2cf44-fa09-7b50-9e1f-bb12a5542b15'),
('01a2cf44-fa5c-79b3-b018-de71c70f929a', 3, '01a2cf44-fa6c-789e-b76d-8d0ea3d84358'),
('01a2cf44-fa5c-79b3-b018-de71c70f929a', 4, '01a2cf44-fa6d-7cc2-b2e0-ba3ed061f2b6'),
('01a2cf44-fa5c-79b3-b018-de71c70f929a', 5, '01a2cf44-fa6f-74c7-956e-006a444e7aa2'),
('01a2cf45-1259-7208-b8c0-11f9d6780c26', 3, '01a2cf45-1370-733f-afda-5eee4d87d38f'),
('01a2cf45-1259-7208-b8c0-11f9d6780c26', 4, '01a2cf45-138c-7b4f-9eee-c0acfffa6ce6'),
('01a2cf45-12de-7269-9f64-5bb472c10e5a', 3, '01a2cf45-1395-765c-8c39-d1c3cd42ef8f'),
('01a2cf45-12de-7269-9f64-5bb472c10e5a', 4, '01a2cf45-1398-7dc6-a09c-64c843a65d3d');
INSERT INTO lockstep_ready ("instance_id", "actor_type", "priority", "due_at") VALUES
('01a2cf44-ef02-751f-93e9-919e540bc4fb', 'log', 0, 9223372036854775807),
('01a2cf44-ef1d-7953-ad5b-ef8516a84a51', 'log', 0, 9223372036854775807),
('01a2cf44-f9ef-75e6-8804-129fa63d60e0', 'log', 0, 1483417333877158),
('01a2cf44-f9f8-7e1c-82f7-7530d6eabc6d', 'log', 0, 7258215845678901),
('01a2cf44-fa04-74b3-bfde-13c0b69d9f43', 'log', 0, 1483417799549729),
('01a2cf44-fa5c-79b3-b018-de71c70f929a', 'log', 0, 9223372036854775807),
('01a2cf45-0c18-7537-a836-66fa45fe3f10', 'job:plain', 0, 1483417338520243),
('01a2cf45-0c21-7f2c-9ad1-fbf9fc35a54b', 'job:limited', 0, 1483417338529917),
('01a2cf45-0c32-728f-8f6a-848b8668be56', 'job:plain', 0, 1483417338546102),
('01a2cf45-0c63-7b1c-be19-4831e056b2b6', 'job:plain', 0, 1483417338595662),
('01a2cf45-0c6b-7f22-be36-1103302042ea', 'job:plain', 0, 7258215845678901),
('01a2cf45-0c84-7e13-9e71-d25a34ff1d85', 'job:plain', 0, 7258215845678901),
('01a2cf45-0c8f-7a00-96af-7b56c7da1c5e', 'job:plain', 0, 7258215845678901),
('01a2cf45-0fd3-78ff-9dcf-2e8a7b9e5b0b', 'job:with_key', 0, 1483413740467293),
('01a2cf45-1051-7bcf-95ce-9f90145b3004', 'job:with_key', 0, 1483413740630297),
('01a2cf45-1060-72e0-a037-ddc7bf370d57', 'job:with_key', 0, 1483413740615776),
('01a2cf45-12de-7269-9f64-5bb472c10e5a', 'log', 0, 1483413740433896),
('01a2cf45-139e-7b6e-9f79-51fe9d747d12', 'log', 0, 1483413740446649),
('01a2cf45-13bc-796c-9938-865ad678fa36', 'log', 0, 1483413740476542),
('01a2cf45-13f2-7d45-bad7-3562828876a4', 'job:plain', 0, 1483413740530833),
('01a2cf45-1415-752d-a514-3b3b7b0f7afd', 'job:plain', 0, 1483413740565273),
('01a2cf45-142e-7814-ac43-7efd1c66b89c', 'job:plain', 0, 1483413740590487),
('01a2cf45-143a-71f1-8457-528354f4bda7', 'job:plain', 0, 1483413740601961),
('01a2cf45-143a-7805-941b-a83f25028792', 'job:plain', 0, 1483413740602430),
('01a2cf45-143a-7d59-94fe-5f20ebd5c787', 'job:plain', 0, 1483413740602783),
('01a2cf45-1458-7ed6-8898-ba781bbb8864', 'job:with_key', 0, 1483413740632830);
INSERT INTO lockstep_reminders ("instance_id", "operation", "key", "actor_type", "arguments", "interval", "calendar", "catch_up", "next_at", "due_at", "tries") VALUES
('01a2cf44-ef09-7746-a28e-3073b2543c30', 'due', '4583e2cef2a5', 'lockstep:schedule', '"4583e2cef2a5"', 0, 'Europe/Berlin 0 9 1 4 *', 'latest', 1491202800000000, 1491202800000000, 0),
('01a2cf44-ef12-7198-a8c9-f9d8d3204c9e', 'due', '97f24b38ce2c', 'lockstep:schedule', '"97f24b38ce2c"', 0, 'UTC 30 3 14 7 *', 'latest', 1500175800000000, 1500175800000000, 0),
('01a2cf44-f58e-7202-a8b5-829d688b6fd3', 'daily', '', 'mailer', '{}', 0, 'UTC 0 9 * * *', 'latest', 1483434000000000, 1483434000000000, 0),
('01a2cf44-fa42-752b-95cb-0375575b62f6', 'add', '', 'log', '{"text":"once"}', 0, '', 'latest', 1483417333958500, 1483417333958500, 0),
('01a2cf44-fa48-79a9-9980-0c9137f5e29b', 'add', '🙂', 'log', '{"text":"again"}', 3153600000000000, '', 'latest', 1483417333964218, 1483417333964218, 0),
('01a2cf44-fa4e-7e08-8134-3619a64e531f', 'add', 'cancel', 'log', '{"text":"cancelled"}', 0, '', 'latest', 7258215845678901, 7258215845678901, 0),
('01a2cf44-fa4e-7e08-8134-3619a64e531f', 'add', 'keep', 'log', '{"text":"kept"}', 5400000000, '', 'all', 7258215845678901, 7258215845678901, 0),
('01a2cf44-fa4e-7e08-8134-3619a64e531f', 'add', 'replace', 'log', '{"text":"replaced"}', 3600000000, '', 'latest', 7258215845678901, 7258215845678901, 0),
('01a2cf45-100e-7d8c-bd29-84c5d0fe14b0', 'run', '', 'job:with_key', '{"text":"key moved, second"}', 0, '', 'latest', 1483417339537333, 1483417339537333, 0),
('01a2cf45-1024-79ee-b636-7ed45cff8ac5', 'run', '', 'job:with_key', '{"text":"key in the future"}', 0, '', 'latest', 7258215845678901, 7258215845678901, 0),
('01a2cf45-1051-7bcf-95ce-9f90145b3004', 'run', '', 'job:with_key', '{"text":"key with an unhandled cancel"}', 0, '', 'latest', 1483417339601674, 1483417339601674, 0),
('01a2cf45-1060-72e0-a037-ddc7bf370d57', 'run', '', 'job:with_key', '{"text":"key with an unhandled call, first"}', 0, '', 'latest', 1483417339616137, 1483417339616137, 0),
('01a2cf45-106e-7d3b-bac0-c8359bd0cfed', 'run', '', 'job:with_key', '{"text":"key for the new process, first"}', 0, '', 'latest', 1483417339630826, 1483417339630826, 0);
INSERT INTO lockstep_revocations ("position", "id", "principal", "session", "actor", "revoked_at") VALUES
(1, '01a2cf44-f5b4-7c5c-94b1-efacc8e3a2bc', '0a7dFxlEF93KxsMaAw6vTWmv5mx9Jn0Znf6ZtLHbEjg', '', '', 1483413732788833),
(2, '01a2cf44-f5b5-7bd8-a40c-078d65b9f8ec', '', 'eHlKYOsF_I_Anjes1TxYI0u_B3BEj3J27xBOOet9MRg', '', 1483413732789794),
(3, '01a2cf44-f5b6-7c24-bf9e-205a46a5fa80', 'mYBOciJh9dwBSzDQId3koMPDknM5j62af7WANoQtWOo', '', 'LgzGAR2ClZNsYhqwsvghyCJptfEWoO0CbrtSgvaV6bM', 1483413732790821);
INSERT INTO lockstep_row_changes ("source", "n") VALUES
('sales', 965510);
INSERT INTO lockstep_runs ("instance_id", "id", "actor_type", "actor_id", "workflow", "status", "result", "rejection", "error_kind", "error_text", "first_sequence", "history_id", "started_at", "ended_at") VALUES
('01a2cf44-f571-79c7-8608-1f94bbce77d6', '01a2cf44-f571-771d-9bd8-4366795494ee', 'order', 'order', 'fulfil', 'running', NULL, NULL, NULL, NULL, 1, '', 1483413732725780, NULL);
INSERT INTO lockstep_schema_migrations ("version", "identity", "database", "installed_at") VALUES
(1, 'lockstep-go/sqlite', '01a2cf44-ee38-700f-b7b0-3a7f736dbeff', 1483413730872006),
(2, 'lockstep-go/sqlite', '01a2cf44-ee53-7458-be41-5dc724044c5c', 1483413730899287);
INSERT INTO lockstep_sends ("position", "id", "instance_id", "message_id", "target_type", "target_id", "operation", "arguments", "idempotency_key", "fingerprint", "max_attempts", "available_at", "due_at", "tries", "meta", "caller", "priority") VALUES
(1, '01a2cf44-fa74-7f36-bf8a-d8b46a56e384', '01a2cf44-fa71-70e0-a71e-f126c375f165', '01a2cf44-fa70-7ea2-9358-f3433b013f7c', 'log', 'full', 'add', '{"text":"sent 1"}', NULL, NULL, 2, 1483413734005050, 1483417369930077, 1, NULL, NULL, 0),
(10, '01a2cf44-fa91-7ceb-8b19-4eee547ba688', '01a2cf44-fa88-79a7-9268-48a3b6971419', '01a2cf44-fa91-757b-a4ca-416ad12df1a3', 'log', 'future receiver', 'add', '{"text":"too early"}', NULL, NULL, 2, 7258215845678901, 1483413734033894, 0, NULL, NULL, 0),
(11, '01a2cf44-fa9c-7af1-9968-77cea77cd9a7', '01a2cf44-fa88-79a7-9268-48a3b6971419', '01a2cf44-fa98-79cb-a7ee-60f556c3a811', 'log', 'traced send', 'add', '{"text":"send"}', NULL, NULL, 2, 1483413734044756, 1483413734044756, 0, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0),
(12, '01a2cf45-0c9e-74f7-8ff6-f0f38b491fd8', '01a2cf45-0c9a-77a2-88cc-8b389ba18e7a', '01a2cf45-0c90-7daf-b3c5-df0f2327e492', 'job:plain', '01a2cf45-0c90-7daf-b3c5-df0f2327e492-0', 'run', '{"text":"emitted"}', NULL, NULL, 2, 1483413738654365, 1483413738654365, 0, NULL, NULL, 0),
(13, '01a2cf45-0cc6-7994-ad1c-89ffad40df29', '01a2cf45-0c9a-77a2-88cc-8b389ba18e7a', '01a2cf45-0ca3-78af-b0e3-848724482963', 'job:plain', '01a2cf45-0ca3-78af-b0e3-848724482963-0', 'run', '{"text":"emitted with a delay"}', NULL, NULL, 2, 1483417338695330, 1483413738695330, 0, NULL, NULL, 0),
(14, '01a2cf45-0cf8-7ed9-8c69-6f622799a535', '01a2cf45-0c9a-77a2-88cc-8b389ba18e7a', '01a2cf45-0cd3-70ee-8fc1-07685a64dbfe', 'job:plain', 'key-fcb0d2052fbf81a6f0046126e9a822e6', 'run', '{"text":"keyed, emitted"}', 'keyed, emitted', 'c67420a852ecca02da4f10bbf314db2c24662587b69d007c50dd9e678461ce79', 2, 1483413738746229, 1483413738746229, 0, NULL, NULL, 0),
(15, '01a2cf45-0d24-729c-a36d-5b910691589a', '01a2cf45-0d12-7397-9276-4fe8fcb9021d', '01a2cf45-0d0a-7de4-ab0e-7ffda7019ee9', 'job:plain', '01a2cf45-0d0a-7de4-ab0e-7ffda7019ee9-0', 'run', '{"text":"emitted by an actor that is gone"}', NULL, NULL, 2, 1483413738797131, 0, 0, NULL, NULL, 0),
(16, '01a2cf45-1101-7cd8-9ba5-22c2fd957bc1', '01a2cf45-0c9a-77a2-88cc-8b389ba18e7a', '01a2cf45-1079-7cf4-b0cc-0edd8638cbe6', 'job:with_key', 'for-key emitted', 'replace', '{"next":{"input":{"text":"key emitted"}}}', NULL, NULL, 2, 1483413739805554, 1483413739805554, 0, NULL, NULL, 0),
(2, '01a2cf44-fa75-703d-b561-741bd5accf5e', '01a2cf44-fa71-70e0-a71e-f126c375f165', '01a2cf44-fa70-7ea2-9358-f3433b013f7c', 'log', 'full', 'add', '{"text":"sent 2"}', NULL, NULL, 2, 1483413734005050, 9223372036854775807, 0, NULL, NULL, 0),
(3, '01a2cf44-fa7a-7376-8d08-a98d1c96d5fd', '01a2cf44-fa71-70e0-a71e-f126c375f165', '01a2cf44-fa76-7e6f-b3ea-4049fb05871f', 'log', 'full', 'add', '{"text":"sent 3"}', NULL, NULL, 2, 1483413734011456, 9223372036854775807, 0, NULL, NULL, 0),
(4, '01a2cf44-fa85-7347-ae3b-79aac364529c', '01a2cf44-fa71-70e0-a71e-f126c375f165', '01a2cf44-fa82-7b9e-882f-c0183dc798f5', 'log', 'full', 'add', '{"text":"sent 4"}', NULL, NULL, 2, 1483413734021243, 1483413734021243, 0, NULL, NULL, 0),
(5, '01a2cf44-fa8c-7e2f-9779-c3f26d73131f', '01a2cf44-fa88-79a7-9268-48a3b6971419', '01a2cf44-fa88-7826-a285-1c490f9350b0', 'log', 'receiver', 'add', '{"text":"1"}', NULL, NULL, 2, 1483413734028997, 1483413734028997, 0, NULL, NULL, 0),
(6, '01a2cf44-fa8c-7e77-b73c-398e3163b2ba', '01a2cf44-fa88-79a7-9268-48a3b6971419', '01a2cf44-fa88-7826-a285-1c490f9350b0', 'log', 'receiver', 'add', '{"text":"2"}', NULL, NULL, 2, 1483413734028997, 1483413734028997, 0, NULL, NULL, 0),
(7, '01a2cf44-fa8c-7e9c-bb43-25e72d374ad5', '01a2cf44-fa88-79a7-9268-48a3b6971419', '01a2cf44-fa88-7826-a285-1c490f9350b0', 'log', 'receiver', 'add', '{"text":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 2, 1483413734028997, 1483413734028997, 0, NULL, NULL, 0),
(8, '01a2cf44-fa90-7a66-934c-278ad6df98b2', '01a2cf44-fa88-79a7-9268-48a3b6971419', '01a2cf44-fa8e-74e9-a517-a1f41690b477', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1483413734032708, 1483413734032708, 0, NULL, NULL, 0),
(9, '01a2cf44-fa90-7a7f-97ee-1415afd4f404', '01a2cf44-fa88-79a7-9268-48a3b6971419', '01a2cf44-fa8e-74e9-a517-a1f41690b477', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1483413734032708, 1483413734032708, 0, NULL, NULL, 0);
INSERT INTO lockstep_tombstones ("instance_id", "message_id") VALUES
('01a2cf44-f530-7884-be30-37fcec9a2009', '01a2cf44-f536-71fe-b299-a68f6dd6b5a0'),
('01a2cf44-f530-7884-be30-37fcec9a2009', '01a2cf44-f556-72a0-aafd-4ffba4193852'),
('01a2cf45-0bc0-7ea1-abe4-db54e10102a2', '01a2cf45-0bc0-7d70-8a44-b5e898a45136'),
('01a2cf45-0d12-7397-9276-4fe8fcb9021d', '01a2cf45-0d0a-7de4-ab0e-7ffda7019ee9');
INSERT INTO lockstep_writes ("id", "digest", "expires_at", "result") VALUES
('jobs', '', 4952373740601597, 'null'),
('keys', '', 4952373740632527, 'null'),
('the key', 'first', 4952373732783446, '"first by Zoë"');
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

-- Format 2, as testdata/app of commit 88dba65 has left it. Written by TestWriteDumps; do not edit.
PRAGMA auto_vacuum = 0;
BEGIN;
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
INSERT INTO lockstep_audit ("id", "request_key", "recorded_at", "operator", "via", "kind", "action", "resource", "resource_id", "reason", "detail", "arguments", "outcome", "summary", "result") VALUES
('01a2b1aa-5f5c-74d9-8464-cc2235c6d576', '01a2b1aa-5f5c-74d9-8464-cc2235c6d576', 1482917062492343, 'program', '', 'change', 'pause', 'instance', 'log/result in mailbox', '', '', NULL, 'done', '', NULL),
('01a2b1aa-5f65-7a23-9cfa-1cb8a50b12aa', '01a2b1aa-5f65-7a23-9cfa-1cb8a50b12aa', 1482917062501690, 'program', '', 'change', 'pause', 'instance', 'log/failure in mailbox', '', '', NULL, 'done', '', NULL),
('01a2b1aa-63c2-7502-8a85-4bcb48921ee5', '01a2b1aa-63c2-7502-8a85-4bcb48921ee5', 1482917063618344, 'program', '', 'change', 'retry', 'dead_letter', '01a2b1aa-63b9-7078-9c5a-77882d7872fe', '', '', NULL, 'done', 'retried', NULL),
('01a2b1aa-646e-72fd-8b53-65f5bae3cc3d', '01a2b1aa-646e-72fd-8b53-65f5bae3cc3d', 1482917063790210, 'program', '', 'change', 'pause', 'instance', 'log/reborn', '', '', NULL, 'done', '', NULL),
('01a2b1aa-69e3-7212-b716-790f42561cf4', '01a2b1aa-69e3-7212-b716-790f42561cf4', 1482917065187174, 'program', '', 'change', 'pause', 'instance', 'log/paused and idle', '', '', NULL, 'done', '', NULL),
('01a2b1aa-6a17-733e-bd30-3ea8cc370250', '01a2b1aa-6a17-733e-bd30-3ea8cc370250', 1482917065239228, 'program', '', 'change', 'pause', 'instance', 'log/full', '', '', NULL, 'done', '', NULL);
INSERT INTO lockstep_broadcasts ("instance_id", "id", "actor_type", "actor_id", "revision", "previous", "message_id", "names", "shared", "owner", "claimed_at") VALUES
('01a2b1aa-63f1-7826-8c5d-bc7e871d0625', '01a2b1aa-6409-7094-a081-1614dbd4313f', 'profile', 'zoë', 2, 0, '01a2b1aa-6403-7349-9973-99787ea5e1d6', '["name"]', '{"name":"\"\u003cb\u003e\u0026''\\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;\""}', '01a2b1aa-5efb-7dd3-b532-15469dff92a8', 1482917063689186);
INSERT INTO lockstep_dead_letters ("id", "instance_id", "actor_type", "actor_id", "sequence", "operation", "arguments", "origin", "idempotency_key", "fingerprint", "attempts", "max_attempts", "enqueued_at", "available_at", "failed_at", "error_kind", "error_text", "stack", "meta", "replacement") VALUES
('01a2b1aa-6392-77b4-b67b-347c416dff2f', '01a2b1aa-6394-7021-9027-d38f30b8e7ca', 'log', 'dead', 1, 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1482917063571955, 1482917063575644, 1482917063582385, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, ''),
('01a2b1aa-63a4-722d-8b47-8632d85672c5', '01a2b1aa-6394-7021-9027-d38f30b8e7ca', 'log', 'dead', 2, 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1482917063588180, 1482917063591000, 1482917063598726, 'panic', 'panic: broken', 'main.add', NULL, ''),
('01a2b1aa-63b9-7078-9c5a-77882d7872fe', '01a2b1aa-63ba-7ef6-b9ea-d8b53c844b68', 'log', 'retried', 1, 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1482917063610484, 1482917063610484, 1482917063613289, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, '01a2b1aa-63c9-74a1-b042-bc9de06abda9'),
('01a2b1aa-63c9-74a1-b042-bc9de06abda9', '01a2b1aa-63ba-7ef6-b9ea-d8b53c844b68', 'log', 'retried', 3, 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1482917063625377, 1482917063625377, 1482917063636236, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, ''),
('01a2b1aa-63e0-7ebd-b6be-1007597c3daa', '01a2b1aa-63d8-79a7-81d5-750139d8c8a2', 'log', 'conflict', 0, 'add', '{"text":"second"}', 'actor', 'key', '6590ed8599ce72bddb9222cd5218740f207715c163f0992fee4e828ab1cdf638', 0, 2, 1482917063654704, 1482917063648991, 1482917063654704, 'idempotency conflict', 'the idempotency key was used with another arguments by message 01a2b1aa-63d7-7e28-a0a5-604cc26386ec', '', NULL, '');
INSERT INTO lockstep_effects ("id", "instance_id", "message_id", "name", "queue", "partition_key", "priority", "weight", "arguments", "done", "failed", "attempts", "max_attempts", "tried_before", "owner", "due_at", "finished_at", "error_kind", "error_text", "meta", "state") VALUES
('01a2b1aa-5f7a-7893-86e8-193dda61233b', '01a2b1aa-5f74-7c23-a2a1-2d81ffbea79d', '01a2b1aa-5f74-73a4-bc66-74774e8a3ab8', 'work', 'work', '', 0, 0, '{"text":"failed effect","fault":"fail"}', 'work_done', 'work_failed', 2, 2, 0, NULL, 4951877063550637, 1482917063560470, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2b1aa-6487-7252-84b7-8b1182f0519c', '01a2b1aa-6484-764f-9a1d-726a061bb046', '01a2b1aa-6484-7538-b746-bb20eb67aa43', 'mail', 'mails', '/ann', -1, 1, '"ann"', 'sent', NULL, 0, 36, 0, NULL, 1482917063816744, NULL, NULL, NULL, NULL, 'pending'),
('01a2b1aa-6487-7260-a2ee-b065689ad36c', '01a2b1aa-6484-764f-9a1d-726a061bb046', '01a2b1aa-6484-7538-b746-bb20eb67aa43', 'mail', 'mails', '/zoë', -1, 1, '"zoë"', 'sent', NULL, 0, 36, 0, NULL, 1482917063816744, NULL, NULL, NULL, NULL, 'pending'),
('01a2b1aa-64e0-7371-8843-1f016111c593', '01a2b1aa-64dd-7ad4-8eda-0c3081bb665c', '01a2b1aa-64dd-7800-b5b8-a1bfb2c46e85', 'work', 'work', '', 0, 0, '{"text":"last effect","fault":"hang in the last attempt"}', 'work_done', 'work_failed', 2, 2, 0, '01a2b1aa-5efb-7dd3-b532-15469dff92a8', 4951877065115282, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2b1aa-69ee-7936-9a0a-9229f3a92740', '01a2b1aa-69e9-7806-94b9-05b14e4fe61e', '01a2b1aa-69e8-7916-b192-9f1c60d5defd', 'work', 'work', '', 0, 0, '{"text":"postponed effect","fault":"postpone"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1482920665200457, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2b1aa-6a5c-7337-83f6-f677a0e2f7dc', '01a2b1aa-6a59-71de-8128-74bafe445b13', '01a2b1aa-6a52-7514-836d-5402f619e71e', 'work', 'work', '', 0, 0, '{"text":"effect","fault":"hang"}', 'work_done', 'work_failed', 1, 2, 0, '01a2b1aa-5efb-7dd3-b532-15469dff92a8', 4951877065308243, NULL, NULL, NULL, NULL, 'pending'),
('01a2b1aa-6a6a-7592-ade9-0fe8d3a45495', '01a2b1aa-6a68-7082-a5a1-bb7cf58a0ed6', '01a2b1aa-6a67-7eba-a8ff-f05a85c490b1', 'work', 'work', '', 0, 0, '{"text":"pending effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1482917065322387, NULL, NULL, NULL, NULL, 'pending'),
('01a2b1aa-6a6e-77b1-ba08-c187f869b3b3', '01a2b1aa-6a6c-7766-9fc5-3915d4ad7660', '01a2b1aa-6a6c-7670-9283-c1b3bba10331', 'work', 'work', '', 0, 0, '{"text":"traced effect"}', 'work_done', 'work_failed', 0, 2, 0, NULL, 1482917065326537, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', 'pending');
INSERT INTO lockstep_instances ("id", "actor_type", "actor_id", "head_sequence", "next_sequence", "head_id", "tail", "owner", "token", "generation", "lease_until", "paused_at", "revision", "message_id", "broadcast_revision", "broadcast_message_id", "history_id", "created_at", "last_used_at", "codec", "state_version", "state") VALUES
('01a2b1aa-5f36-7951-8eaf-f66a8fe03153', 'log', 'result in mailbox', 2, 3, '01a2b1aa-5f77-74a1-a5a5-c6c2ceb267fc', '01a2b1aa-5f77-74a1-a5a5-c6c2ceb267fc', NULL, NULL, 1, 0, 1482917062495113, 1, '01a2b1aa-5f36-73c3-a916-9b7bb0ca973f', 0, '', '', 1482917062454365, 1482917062520325, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-5f4a-7d9d-9e2b-909ef781bf66', 'log', 'failure in mailbox', 2, 3, '01a2b1aa-5f74-7699-bd77-42869c4c3c0f', '01a2b1aa-5f74-7699-bd77-42869c4c3c0f', NULL, NULL, 1, 0, 1482917062504565, 1, '01a2b1aa-5f4a-7508-9cd7-42cbe18951b7', 0, '', '', 1482917062474850, 1482917062516494, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-5f74-7c23-a2a1-2d81ffbea79d', 'log', 'failed effect', 3, 3, '', '01a2b1aa-6388-767e-9dd0-572a2f6cd163', NULL, NULL, 2, 0, NULL, 2, '01a2b1aa-6388-767e-9dd0-572a2f6cd163', 0, '', '', 1482917062516494, 1482917063565373, 'json', 1, '{"lines":["failed effect failed: 01a2b1aa-5f7a-7893-86e8-193dda61233b, 2 attempts, failed, \"\""],"last":""}'),
('01a2b1aa-6394-7021-9027-d38f30b8e7ca', 'log', 'dead', 4, 4, '', '01a2b1aa-63b2-73ab-b7db-458fb8156253', NULL, NULL, 5, 0, NULL, 3, '01a2b1aa-63b2-73ab-b7db-458fb8156253', 0, '', '', 1482917063571955, 1482917063607366, 'json', 1, '{"lines":["alive"],"last":"01a2b1aa-63b2-73ab-b7db-458fb8156253"}'),
('01a2b1aa-63ba-7ef6-b9ea-d8b53c844b68', 'log', 'retried', 5, 5, '', '01a2b1aa-63cd-7a5b-b93c-06056bc5e9fa', NULL, NULL, 3, 0, NULL, 4, '01a2b1aa-63cd-7a5b-b93c-06056bc5e9fa', 0, '', '', 1482917063610484, 1482917063638379, 'json', 1, '{"lines":["before","after"],"last":"01a2b1aa-63cd-7a5b-b93c-06056bc5e9fa"}'),
('01a2b1aa-63d8-79a7-81d5-750139d8c8a2', 'log', 'conflict', 2, 2, '', '01a2b1aa-63d7-7e28-a0a5-604cc26386ec', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-63d7-7e28-a0a5-604cc26386ec', 0, '', '', 1482917063640579, 1482917063643922, 'json', 1, '{"lines":["first"],"last":"01a2b1aa-63d7-7e28-a0a5-604cc26386ec"}'),
('01a2b1aa-63de-7b31-b6c6-994bc2592a19', 'log', 'conflict sender', 2, 2, '', '01a2b1aa-63dd-7d11-8da1-a8f2e1eaa8bc', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-63dd-7d11-8da1-a8f2e1eaa8bc', 0, '', '', 1482917063646682, 1482917063648991, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-63f1-7826-8c5d-bc7e871d0625', 'profile', 'zoë', 3, 3, '', '01a2b1aa-6403-7349-9973-99787ea5e1d6', NULL, NULL, 2, 0, NULL, 2, '01a2b1aa-6403-7349-9973-99787ea5e1d6', 2, '01a2b1aa-6403-7349-9973-99787ea5e1d6', '', 1482917063665492, 1482917063689186, 'json', 2, '{"name":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}'),
('01a2b1aa-6413-741d-b33c-e4eeb5948038', 'log', 'a', 2, 2, '', '01a2b1aa-6412-7f37-8074-f9db7e8e8025', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-6412-7f37-8074-f9db7e8e8025', 0, '', '', 1482917063699177, 1482917063701400, 'json', 1, '{"lines":["a<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-6412-7f37-8074-f9db7e8e8025"}'),
('01a2b1aa-6419-7608-91cf-cccc8b4b85e9', 'log', 'A', 2, 2, '', '01a2b1aa-6419-7304-bfe7-2c8bb4cca376', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-6419-7304-bfe7-2c8bb4cca376', 0, '', '', 1482917063705331, 1482917063711133, 'json', 1, '{"lines":["A<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-6419-7304-bfe7-2c8bb4cca376"}'),
('01a2b1aa-6420-74ce-bca9-c2fcf0e9eb4d', 'log', 'a ', 2, 2, '', '01a2b1aa-6420-71eb-9d38-234d05530e1e', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-6420-71eb-9d38-234d05530e1e', 0, '', '', 1482917063712236, 1482917063713433, 'json', 1, '{"lines":["a <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-6420-71eb-9d38-234d05530e1e"}'),
('01a2b1aa-6423-70b9-a340-64dd3d62457a', 'log', 'á', 2, 2, '', '01a2b1aa-6422-7e32-81ac-e98cebf6d302', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-6422-7e32-81ac-e98cebf6d302', 0, '', '', 1482917063714980, 1482917063715849, 'json', 1, '{"lines":["á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-6422-7e32-81ac-e98cebf6d302"}'),
('01a2b1aa-6425-79a1-9264-03a5808f8464', 'log', 'á', 2, 2, '', '01a2b1aa-6424-7e1a-8670-66829537e16c', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-6424-7e1a-8670-66829537e16c', 0, '', '', 1482917063717374, 1482917063722394, 'json', 1, '{"lines":["á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-6424-7e1a-8670-66829537e16c"}'),
('01a2b1aa-642d-7d32-90ad-5a35393ae941', 'log', '🙂', 2, 2, '', '01a2b1aa-642d-7a0a-a5b0-a38b73bf5f66', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-642d-7a0a-a5b0-a38b73bf5f66', 0, '', '', 1482917063725803, 1482917063728162, 'json', 1, '{"lines":["🙂<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-642d-7a0a-a5b0-a38b73bf5f66"}'),
('01a2b1aa-6436-7cd9-9343-3f0389f41030', 'log', '🙃', 2, 2, '', '01a2b1aa-6436-79c8-976e-adbe83f0d0de', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-6436-79c8-976e-adbe83f0d0de', 0, '', '', 1482917063734799, 1482917063738338, 'json', 1, '{"lines":["🙃<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-6436-79c8-976e-adbe83f0d0de"}'),
('01a2b1aa-643c-7176-984f-42c0a791505c', 'log', '''"\%_/;--', 2, 2, '', '01a2b1aa-643b-7e46-a0b3-74e5a3c1f333', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-643b-7e46-a0b3-74e5a3c1f333', 0, '', '', 1482917063740033, 1482917063742054, 'json', 1, '{"lines":["''\"\\%_/;--<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-643b-7e46-a0b3-74e5a3c1f333"}'),
('01a2b1aa-6443-796d-817a-b3dbd298fd0e', 'log', 'NULL', 2, 2, '', '01a2b1aa-6441-765b-bc26-a87000357c16', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-6441-765b-bc26-a87000357c16', 0, '', '', 1482917063747550, 1482917063750023, 'json', 1, '{"lines":["NULL<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-6441-765b-bc26-a87000357c16"}'),
('01a2b1aa-6448-70a2-a6b2-3cb28c6d8ca1', 'log', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', 2, 2, '', '01a2b1aa-6446-7e91-8a7e-cacd44d25b30', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-6446-7e91-8a7e-cacd44d25b30', 0, '', '', 1482917063751994, 1482917063753453, 'json', 1, '{"lines":["üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-6446-7e91-8a7e-cacd44d25b30"}'),
('01a2b1aa-644b-78a9-a57d-680ae3a3d411', 'log', 'results', 5, 5, '', '01a2b1aa-6456-7b5b-98a4-9a8ecb0b4627', NULL, NULL, 4, 0, NULL, 3, '01a2b1aa-6453-73e4-804b-d9917851e2ee', 0, '', '', 1482917063755510, 1482917063769048, 'json', 1, '{"lines":["a","A","a "],"last":"01a2b1aa-6453-73e4-804b-d9917851e2ee"}'),
('01a2b1aa-647a-7866-af79-06e0748e3f10', 'log', 'reborn', 2, 2, '', '01a2b1aa-647a-721d-829d-3a32a4ba1982', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-647a-721d-829d-3a32a4ba1982', 0, '', '', 1482917063802507, 1482917063803847, 'json', 1, '{"lines":["second life"],"last":"01a2b1aa-647a-721d-829d-3a32a4ba1982"}'),
('01a2b1aa-647e-7521-9827-f59ae43d5469', 'order', 'order', 3, 3, '', '01a2b1aa-6484-74e4-a610-f4b4b6b63013', NULL, NULL, 2, 0, NULL, 2, '01a2b1aa-6484-74e4-a610-f4b4b6b63013', 0, '', '01a2b1aa-6484-74e4-a610-f4b4b6b63013', 1482917063806300, 1482917063814825, 'json', 1, '{"lines":["waiting"],"last":""}'),
('01a2b1aa-6484-764f-9a1d-726a061bb046', 'mailer', 'mailer', 4, 4, '', '01a2b1aa-64ac-7373-96a3-7da79256ea35', NULL, NULL, 2, 0, NULL, 3, '01a2b1aa-64ac-7373-96a3-7da79256ea35', 0, '', '', 1482917063812371, 1482917063886796, 'json', 1, '{"lines":["ann","zoë"],"last":""}'),
('01a2b1aa-64a2-7691-8937-5be989805f31', 'mailer', 'calendar', 2, 2, '', '01a2b1aa-6495-7cf9-a2d9-3b56b5be6a79', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-6495-7cf9-a2d9-3b56b5be6a79', 0, '', '', 1482917063842365, 1482917063845658, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-64dd-7ad4-8eda-0c3081bb665c', 'log', 'last effect', 2, 2, '', '01a2b1aa-64dd-7800-b5b8-a1bfb2c46e85', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-64dd-7800-b5b8-a1bfb2c46e85', 0, '', '', 1482917063901644, 1482917063904750, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-64eb-7d0a-844d-6ae013988160', 'log', 'last turn', 1, 3, '01a2b1aa-64e6-7da8-88fb-abbb835079b3', '01a2b1aa-64f0-7c8c-959b-37603d215be2', '01a2b1aa-5efb-7dd3-b532-15469dff92a8', '01a2b1aa-64f2-7384-9147-229999d589d4-0', 2, 4951877063922249, NULL, 0, '', 0, '', '', 1482917063915817, 1482917063922249, 'json', 0, NULL),
('01a2b1aa-69a5-770f-b040-c9bf500326d6', 'log', 'delayed', 2, 4, '01a2b1aa-69b4-7588-97b2-ba4d99834cd6', '01a2b1aa-69b9-7a8b-ad33-3dcac3ae1f91', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-69a5-7202-94bd-be687523f8ae', 0, '', '', 1482917065125305, 1482917065145815, 'json', 1, '{"lines":["before"],"last":"01a2b1aa-69a5-7202-94bd-be687523f8ae"}'),
('01a2b1aa-69c0-7e20-9123-6bf7a2640ac6', 'log', 'future', 1, 3, '01a2b1aa-69c0-7ab5-b78d-e4ed9ead89e3', '01a2b1aa-69c8-7bfa-866d-3a3ce3191b5a', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1482917065152861, 1482917065160817, 'json', 0, NULL),
('01a2b1aa-69ca-7aca-b20a-7b1b3b5c1421', 'log', 'backoff', 1, 3, '01a2b1aa-69ca-7753-8813-d2a297e3693e', '01a2b1aa-69cd-7af7-bd17-d6c9490e0ae6', NULL, NULL, 1, 0, NULL, 0, '', 0, '', '', 1482917065162642, 1482917065170160, 'json', 0, NULL),
('01a2b1aa-69de-781d-b9ee-b672105e2ba9', 'log', 'paused and idle', 2, 2, '', '01a2b1aa-69de-7619-a08a-ce39cfc9003d', NULL, NULL, 1, 0, 1482917065187813, 1, '01a2b1aa-69de-7619-a08a-ce39cfc9003d', 0, '', '', 1482917065182491, 1482917065187813, 'json', 1, '{"lines":["before"],"last":"01a2b1aa-69de-7619-a08a-ce39cfc9003d"}'),
('01a2b1aa-69e9-7806-94b9-05b14e4fe61e', 'log', 'postponed effect', 2, 2, '', '01a2b1aa-69e8-7916-b192-9f1c60d5defd', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-69e8-7916-b192-9f1c60d5defd', 0, '', '', 1482917065193462, 1482917065198705, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-69fb-7cc5-8a84-1969a683b78f', 'log', 'reminded', 2, 2, '', '01a2b1aa-69fb-7a1b-b974-9cfb84912288', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-69fb-7a1b-b974-9cfb84912288', 0, '', '', 1482917065211762, 1482917065214453, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-6a02-788a-91fc-90e6df9d200f', 'log', 'repeating', 2, 2, '', '01a2b1aa-6a02-7634-a2d2-e62e92e063f5', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-6a02-7634-a2d2-e62e92e063f5', 0, '', '', 1482917065218503, 1482917065219254, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-6a06-762f-b9ad-6078b6d62c53', 'log', 'schedule', 4, 4, '', '01a2b1aa-6a0f-724b-958e-b2b5022025bd', NULL, NULL, 3, 0, NULL, 1, '01a2b1aa-6a06-740c-8c6d-df5e2da23158', 0, '', '', 1482917065222356, 1482917065233957, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-6a12-7bc3-b6c4-d7617dccdeb3', 'log', 'full', 2, 6, '01a2b1aa-6a1d-7f20-9e38-7bca5d2b57b6', '01a2b1aa-6a23-7ce5-8d20-79a529dfeebb', NULL, NULL, 1, 0, 1482917065240167, 1, '01a2b1aa-6a12-7a58-afd4-c33ce8e28082', 0, '', '', 1482917065234727, 1482917065251895, 'json', 1, '{"lines":["before"],"last":"01a2b1aa-6a12-7a58-afd4-c33ce8e28082"}'),
('01a2b1aa-6a25-7cb3-93d4-fe19b613db6b', 'log', 'sender', 4, 4, '', '01a2b1aa-6a30-7b29-b930-464d5324cee0', NULL, NULL, 3, 0, NULL, 1, '01a2b1aa-6a24-7c42-b94d-e1dc6713d641', 0, '', '', 1482917065253780, 1482917065267119, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-6a33-7ada-804b-581d47ba8959', 'log', 'other sender', 5, 5, '', '01a2b1aa-6a3d-784d-b2b5-9b6080b5187f', NULL, NULL, 4, 0, NULL, 1, '01a2b1aa-6a33-7a2c-a6f2-eca96d201d63', 0, '', '', 1482917065267683, 1482917065280166, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-6a4a-75a1-896a-74bf7c7d33fb', 'log', 'turn', 2, 5, '01a2b1aa-6a72-70b9-9c67-871f3e9f7f04', '01a2b1aa-6a81-7a89-b637-4c571040eecf', '01a2b1aa-5efb-7dd3-b532-15469dff92a8', '01a2b1aa-6a72-70e1-98c0-09713a5cdc6b', 2, 4951877065330067, NULL, 1, '01a2b1aa-6a4a-70f5-8ffc-388dfea4de06', 0, '', '', 1482917065290320, 1482917065345716, 'json', 1, '{"lines":["before"],"last":"01a2b1aa-6a4a-70f5-8ffc-388dfea4de06"}'),
('01a2b1aa-6a59-71de-8128-74bafe445b13', 'log', 'effect', 2, 2, '', '01a2b1aa-6a52-7514-836d-5402f619e71e', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-6a52-7514-836d-5402f619e71e', 0, '', '', 1482917065305046, 1482917065308243, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-6a68-7082-a5a1-bb7cf58a0ed6', 'log', 'pending effect', 2, 2, '', '01a2b1aa-6a67-7eba-a8ff-f05a85c490b1', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-6a67-7eba-a8ff-f05a85c490b1', 0, '', '', 1482917065319989, 1482917065322387, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-6a6c-7766-9fc5-3915d4ad7660', 'log', 'traced effect', 2, 2, '', '01a2b1aa-6a6c-7670-9283-c1b3bba10331', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-6a6c-7670-9283-c1b3bba10331', 0, '', '', 1482917065324455, 1482917065326537, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-6a70-77b0-bae5-349406b4b75a', 'log', 'ready', 2, 5, '01a2b1aa-6a82-7ec8-810f-359a876883c6', '01a2b1aa-6a86-762b-a54a-21e62c57a43e', NULL, NULL, 1, 0, NULL, 1, '01a2b1aa-6a70-76be-9bdf-677ffaf03ed6', 0, '', '', 1482917065328470, 1482917065350426, 'json', 1, '{"lines":["1"],"last":"01a2b1aa-6a70-76be-9bdf-677ffaf03ed6"}'),
('01a2b1aa-6a86-7d5e-bea4-ab1ec943aa72', 'log', 'never ran', 1, 2, '01a2b1aa-6a86-7c70-99e2-b9fc74e034f2', '01a2b1aa-6a86-7c70-99e2-b9fc74e034f2', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1482917065350856, 1482917065350856, 'json', 0, NULL),
('01a2b1aa-6a87-738a-9423-847169a96cf7', 'log', 'traced message', 1, 2, '01a2b1aa-6a87-7304-ad38-3b2d47718bec', '01a2b1aa-6a87-7304-ad38-3b2d47718bec', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1482917065351218, 1482917065351218, 'json', 0, NULL);
INSERT INTO lockstep_journal ("instance_id", "revision", "expires_at", "entry") VALUES
('01a2b1aa-63f1-7826-8c5d-bc7e871d0625', 1, 4951877063673373, '{"previous":0,"edits":[{"path":["balance"],"old":0},{"path":["name"],"old":""}]}'),
('01a2b1aa-63f1-7826-8c5d-bc7e871d0625', 2, 4951877063689186, '{"previous":1,"edits":[{"path":["name"],"old":"Zoe"}]}'),
('01a2b1aa-647e-7521-9827-f59ae43d5469', 1, 4951877063809702, '{"previous":0,"started":[{"kind":"effect","name":"charge","id":"01a2b1aa-647e-887e-8ace-7ed2ba575994"}]}'),
('01a2b1aa-647e-7521-9827-f59ae43d5469', 2, 4951877063814825, '{"previous":1,"edits":[{"path":["lines"],"old":null}]}');
INSERT INTO lockstep_messages ("id", "instance_id", "sequence", "previous", "operation", "arguments", "origin", "idempotency_key", "fingerprint", "attempts", "max_attempts", "enqueued_at", "available_at", "finished_at", "status", "result", "rejection", "error_kind", "error_text", "meta", "caller", "priority", "history", "history_before") VALUES
('01a2b1aa-5f36-73c3-a916-9b7bb0ca973f', '01a2b1aa-5f36-7951-8eaf-f66a8fe03153', 1, '', 'emit', '{"text":"result in mailbox"}', 'client', NULL, NULL, 1, 2, 1482917062454365, 1482917062454365, 1482917062468731, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-5f4a-7508-9cd7-42cbe18951b7', '01a2b1aa-5f4a-7d9d-9e2b-909ef781bf66', 1, '', 'emit', '{"text":"failure in mailbox","fault":"reject"}', 'client', NULL, NULL, 1, 2, 1482917062474850, 1482917062474850, 1482917062481825, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-5f74-73a4-bc66-74774e8a3ab8', '01a2b1aa-5f74-7c23-a2a1-2d81ffbea79d', 1, '', 'emit', '{"text":"failed effect","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1482917062516494, 1482917062516494, 1482917062525052, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-5f74-7699-bd77-42869c4c3c0f', '01a2b1aa-5f4a-7d9d-9e2b-909ef781bf66', 2, '01a2b1aa-5f4a-7508-9cd7-42cbe18951b7', 'work_failed', '{"effect_id":"01a2b1aa-5f4f-72dc-875b-064c7138fd61","args":{"text":"failure in mailbox","fault":"reject"},"attempts":1,"code":"sold_out","message":"Ausverkauft 🙂"}', 'effect', NULL, NULL, 0, 2, 1482917062516494, 1482917062516494, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-5f77-74a1-a5a5-c6c2ceb267fc', '01a2b1aa-5f36-7951-8eaf-f66a8fe03153', 2, '01a2b1aa-5f36-73c3-a916-9b7bb0ca973f', 'work_done', '{"effect_id":"01a2b1aa-5f44-7a04-90c5-2ad4898dac16","args":{"text":"result in mailbox"},"attempts":1,"result":"01a2b1aa-5f44-7a04-90c5-2ad4898dac16"}', 'effect', NULL, NULL, 0, 2, 1482917062520325, 1482917062520325, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6388-767e-9dd0-572a2f6cd163', '01a2b1aa-5f74-7c23-a2a1-2d81ffbea79d', 2, '01a2b1aa-5f74-73a4-bc66-74774e8a3ab8', 'work_failed', '{"effect_id":"01a2b1aa-5f7a-7893-86e8-193dda61233b","args":{"text":"failed effect","fault":"fail"},"attempts":2,"code":"failed","message":""}', 'effect', NULL, NULL, 1, 2, 1482917063560470, 1482917063560470, 1482917063565373, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6392-77b4-b67b-347c416dff2f', '01a2b1aa-6394-7021-9027-d38f30b8e7ca', 1, '', 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1482917063571955, 1482917063575644, 1482917063582385, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2b1aa-63a4-722d-8b47-8632d85672c5', '01a2b1aa-6394-7021-9027-d38f30b8e7ca', 2, '01a2b1aa-6392-77b4-b67b-347c416dff2f', 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1482917063588180, 1482917063591000, 1482917063598726, 'dead', NULL, NULL, 'panic', 'panic: broken', NULL, NULL, 0, NULL, NULL),
('01a2b1aa-63b2-73ab-b7db-458fb8156253', '01a2b1aa-6394-7021-9027-d38f30b8e7ca', 3, '01a2b1aa-63a4-722d-8b47-8632d85672c5', 'add', '{"text":"alive"}', 'client', NULL, NULL, 1, 2, 1482917063602562, 1482917063602562, 1482917063607366, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-63b9-7078-9c5a-77882d7872fe', '01a2b1aa-63ba-7ef6-b9ea-d8b53c844b68', 1, '', 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1482917063610484, 1482917063610484, 1482917063613289, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2b1aa-63bd-73e6-bc4f-29fc2138d247', '01a2b1aa-63ba-7ef6-b9ea-d8b53c844b68', 2, '01a2b1aa-63b9-7078-9c5a-77882d7872fe', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482917063613289, 1482917063613289, 1482917063617119, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-63c9-74a1-b042-bc9de06abda9', '01a2b1aa-63ba-7ef6-b9ea-d8b53c844b68', 3, '01a2b1aa-63bd-73e6-bc4f-29fc2138d247', 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1482917063625377, 1482917063625377, 1482917063636236, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2b1aa-63cd-7a5b-b93c-06056bc5e9fa', '01a2b1aa-63ba-7ef6-b9ea-d8b53c844b68', 4, '01a2b1aa-63c9-74a1-b042-bc9de06abda9', 'add', '{"text":"after"}', 'client', NULL, NULL, 1, 2, 1482917063635674, 1482917063635674, 1482917063638379, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-63d7-7e28-a0a5-604cc26386ec', '01a2b1aa-63d8-79a7-81d5-750139d8c8a2', 1, '', 'add', '{"text":"first"}', 'client', 'key', 'fd82687c1b57ea20977af76e13f95940a461a7deb2fdc8b1692409361fc7cb65', 1, 2, 1482917063640579, 1482917063640579, 1482917063643922, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-63dd-7d11-8da1-a8f2e1eaa8bc', '01a2b1aa-63de-7b31-b6c6-994bc2592a19', 1, '', 'forward', '{"To":"conflict","Texts":["second"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917063646682, 1482917063646682, 1482917063648991, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-63f1-75fe-8824-08d57fd5617c', '01a2b1aa-63f1-7826-8c5d-bc7e871d0625', 1, '', 'rename', '"Zoe"', 'client', NULL, NULL, 1, 2, 1482917063665492, 1482917063665492, 1482917063673373, 'completed', '{"name":"Zoe","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6403-7349-9973-99787ea5e1d6', '01a2b1aa-63f1-7826-8c5d-bc7e871d0625', 2, '01a2b1aa-63f1-75fe-8824-08d57fd5617c', 'rename', '"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"', 'client', NULL, NULL, 1, 2, 1482917063684934, 1482917063684934, 1482917063689186, 'completed', '{"name":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6412-7f37-8074-f9db7e8e8025', '01a2b1aa-6413-741d-b33c-e4eeb5948038', 1, '', 'add', '{"text":"a<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a', '1432f0cdc1b8fb09a659f7e403858ad601e203c9b511116b1faefb89042e606a', 1, 2, 1482917063699177, 1482917063699177, 1482917063701400, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6419-7304-bfe7-2c8bb4cca376', '01a2b1aa-6419-7608-91cf-cccc8b4b85e9', 1, '', 'add', '{"text":"A<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'A', '35eb96c92d3c79c98036a9c7b23e14631ce08477e0b788ff972b0d7438e931b0', 1, 2, 1482917063705331, 1482917063705331, 1482917063711133, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6420-71eb-9d38-234d05530e1e', '01a2b1aa-6420-74ce-bca9-c2fcf0e9eb4d', 1, '', 'add', '{"text":"a <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a ', '7f11d710ca9089df610e6889978716e8d51a37a952dc1f5ab44436467753c334', 1, 2, 1482917063712236, 1482917063712236, 1482917063713433, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6422-7e32-81ac-e98cebf6d302', '01a2b1aa-6423-70b9-a340-64dd3d62457a', 1, '', 'add', '{"text":"á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'c7609d5e2e123cf4c969104dbee3666ef1206bec0d4f86240d7f68eaae8603d4', 1, 2, 1482917063714980, 1482917063714980, 1482917063715849, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6424-7e1a-8670-66829537e16c', '01a2b1aa-6425-79a1-9264-03a5808f8464', 1, '', 'add', '{"text":"á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'a4682b37d3afab3ee13e878dccf2c2a0d39474d4363627d62c1a25f7114f107d', 1, 2, 1482917063717374, 1482917063717374, 1482917063722394, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-642d-7a0a-a5b0-a38b73bf5f66', '01a2b1aa-642d-7d32-90ad-5a35393ae941', 1, '', 'add', '{"text":"🙂<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙂', 'f2ba10c303a291f83e12566a16f7db0bb75490ce8167564dc9e65811253ed643', 1, 2, 1482917063725803, 1482917063725803, 1482917063728162, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6436-79c8-976e-adbe83f0d0de', '01a2b1aa-6436-7cd9-9343-3f0389f41030', 1, '', 'add', '{"text":"🙃<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙃', 'cd2147b33a8b1a3d1966fd8cb4db73db2bbea147e42dddf756c3a00ed17a2c3a', 1, 2, 1482917063734799, 1482917063734799, 1482917063738338, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-643b-7e46-a0b3-74e5a3c1f333', '01a2b1aa-643c-7176-984f-42c0a791505c', 1, '', 'add', '{"text":"''\"\\%_/;--<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '''"\%_/;--', '92242ef91f93c905ba4f4c862176031f24bdf71847b1b66fdbeae1c7ef99f149', 1, 2, 1482917063740033, 1482917063740033, 1482917063742054, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6441-765b-bc26-a87000357c16', '01a2b1aa-6443-796d-817a-b3dbd298fd0e', 1, '', 'add', '{"text":"NULL<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'NULL', '453fa86859f6243fefc214df407efe92ec87c3233f2a1184bdee949f913fada3', 1, 2, 1482917063747550, 1482917063747550, 1482917063750023, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6446-7e91-8a7e-cacd44d25b30', '01a2b1aa-6448-70a2-a6b2-3cb28c6d8ca1', 1, '', 'add', '{"text":"üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', '2f08a72d259a448633976e70d09806451e9ac636c57348ee80d40b096424d4ee', 1, 2, 1482917063751994, 1482917063751994, 1482917063753453, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-644b-767d-b9af-45a1f2deed82', '01a2b1aa-644b-78a9-a57d-680ae3a3d411', 1, '', 'add', '{"text":"a"}', 'client', 'a', 'a5b14c7cc42b41b63b3d58920eb16504c11efff0774ad5d5128312ea6d774797', 1, 2, 1482917063755510, 1482917063755510, 1482917063757765, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-644f-7a91-8adc-b901da978656', '01a2b1aa-644b-78a9-a57d-680ae3a3d411', 2, '01a2b1aa-644b-767d-b9af-45a1f2deed82', 'add', '{"text":"A"}', 'client', 'A', '06bdea0c8b0b754c2be9d6cfd18a1679264a615ae8c0ba61abe6378e50ce6157', 1, 2, 1482917063760188, 1482917063760188, 1482917063762241, 'completed', '2', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6453-73e4-804b-d9917851e2ee', '01a2b1aa-644b-78a9-a57d-680ae3a3d411', 3, '01a2b1aa-644f-7a91-8adc-b901da978656', 'add', '{"text":"a "}', 'client', 'a ', '947969b176f210f275cf399c118e63d23d929a20def283bdebc3e97074417a95', 1, 2, 1482917063763668, 1482917063763668, 1482917063765177, 'completed', '3', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6456-7b5b-98a4-9a8ecb0b4627', '01a2b1aa-644b-78a9-a57d-680ae3a3d411', 4, '01a2b1aa-6453-73e4-804b-d9917851e2ee', 'add', '{"text":"rejected","fault":"reject"}', 'client', 'rejected', 'c744cfacc0f0f60ca42f15b2a4a61ed47ffa28084c1335a9a5b5cc4d2099f947', 1, 2, 1482917063766782, 1482917063766782, 1482917063769048, 'rejected', NULL, '{"code":"sold_out","message":"Ausverkauft 🙂","details":{"left":0}}', NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-645a-7c5b-bc8a-a6b18362c53e', '01a2b1aa-645c-7f2e-b8ab-ec882e7d7aa3', 1, '', 'add', '{"text":"destroyed 1"}', 'client', 'key', 'b55265df972cc69f2763fb67d459b173f535a8cbc2a54944fc9c47a970203c3d', 1, 2, 1482917063771020, 1482917063771020, 1482917063775310, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6469-7ae9-b19d-69883fe645dc', '01a2b1aa-645c-7f2e-b8ab-ec882e7d7aa3', 2, '01a2b1aa-645a-7c5b-bc8a-a6b18362c53e', 'add', '{"text":"destroyed 2","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1482917063785803, 1482917063785803, 1482917063786672, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6474-73f1-850d-7be31d153460', '01a2b1aa-645c-7f2e-b8ab-ec882e7d7aa3', 3, '01a2b1aa-6469-7ae9-b19d-69883fe645dc', 'add', '{"text":"destroyed 3"}', 'client', NULL, NULL, 0, 2, 1482917063796411, 1482917063796411, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6475-7713-b7d7-ba64446bfe9c', '01a2b1aa-645c-7f2e-b8ab-ec882e7d7aa3', 4, '01a2b1aa-6474-73f1-850d-7be31d153460', 'add', '{"text":"destroyed 4"}', 'client', NULL, NULL, 0, 2, 1482917063797507, 1482917063797507, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-647a-721d-829d-3a32a4ba1982', '01a2b1aa-647a-7866-af79-06e0748e3f10', 1, '', 'add', '{"text":"second life"}', 'client', NULL, NULL, 1, 2, 1482917063802507, 1482917063802507, 1482917063803847, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-647e-7426-ae71-23426e2ec39a', '01a2b1aa-647e-7521-9827-f59ae43d5469', 1, '', 'fulfil', '"book"', 'client', NULL, NULL, 1, 2, 1482917063806300, 1482917063806300, 1482917063809702, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2b1aa-5efb-7dd3-b532-15469dff92a8","now":1798277063806300,"attempt":1,"state":{"lines":null,"last":""},"state_version":1,"records":{"process":"old process"},"steps":{"charge":"25e138463cdaa453"},"waits":["charge"],"after":"1703b4f173d8f83f"}', NULL),
('01a2b1aa-6484-74e4-a610-f4b4b6b63013', '01a2b1aa-647e-7521-9827-f59ae43d5469', 2, '01a2b1aa-647e-7426-ae71-23426e2ec39a', '$done', '{"effect_id":"01a2b1aa-647e-887e-8ace-7ed2ba575994","args":"deposit","attempts":1,"result":"deposit by the old process"}', 'effect', NULL, NULL, 1, 2, 1482917063812371, 1482917063812371, 1482917063814825, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, '{"version":1,"build":"01a2b1aa-5efb-7dd3-b532-15469dff92a8","now":1798277063812371,"attempt":1,"waits":["approval"],"after":"40c5767393fc3c67"}', '01a2b1aa-647e-7426-ae71-23426e2ec39a'),
('01a2b1aa-6484-7538-b746-bb20eb67aa43', '01a2b1aa-6484-764f-9a1d-726a061bb046', 1, '', 'send', '["ann","ann","zoë","zoë"]', 'client', NULL, NULL, 1, 2, 1482917063812371, 1482917063812371, 1482917063816744, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, -1, NULL, NULL),
('01a2b1aa-6495-7cf9-a2d9-3b56b5be6a79', '01a2b1aa-64a2-7691-8937-5be989805f31', 1, '', 'plan', '{}', 'client', NULL, NULL, 1, 2, 1482917063842365, 1482917063842365, 1482917063845658, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-64ac-7217-8827-9764a1e686ef', '01a2b1aa-6484-764f-9a1d-726a061bb046', 2, '01a2b1aa-6484-7538-b746-bb20eb67aa43', 'sent', '{"effect_id":"01a2b1aa-6487-7249-8d34-23998e9f699e","args":"ann","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1482917063856570, 1482917063856570, 1482917063864274, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-64ac-7373-96a3-7da79256ea35', '01a2b1aa-6484-764f-9a1d-726a061bb046', 3, '01a2b1aa-64ac-7217-8827-9764a1e686ef', 'sent', '{"effect_id":"01a2b1aa-6487-7258-9cd3-1cdd2dad0230","args":"zoë","attempts":1,"result":{}}', 'effect', NULL, NULL, 1, 2, 1482917063856570, 1482917063856570, 1482917063886796, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-64dd-7800-b5b8-a1bfb2c46e85', '01a2b1aa-64dd-7ad4-8eda-0c3081bb665c', 1, '', 'emit', '{"text":"last effect","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1482917063901644, 1482917063901644, 1482917063904750, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-64e6-7da8-88fb-abbb835079b3', '01a2b1aa-64eb-7d0a-844d-6ae013988160', 1, '', 'add', '{"text":"lost","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1482917063915817, 1482917063918945, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2b1aa-64f0-7c8c-959b-37603d215be2', '01a2b1aa-64eb-7d0a-844d-6ae013988160', 2, '01a2b1aa-64e6-7da8-88fb-abbb835079b3', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482917063922249, 1482917063922249, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-69a5-7202-94bd-be687523f8ae', '01a2b1aa-69a5-770f-b040-c9bf500326d6', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482917065125305, 1482917065125305, 1482917065134987, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-69b4-7588-97b2-ba4d99834cd6', '01a2b1aa-69a5-770f-b040-c9bf500326d6', 2, '01a2b1aa-69a5-7202-94bd-be687523f8ae', 'add', '{"text":"in an hour"}', 'client', NULL, NULL, 0, 2, 1482917065140467, 1482920665140467, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-69b9-7a8b-ad33-3dcac3ae1f91', '01a2b1aa-69a5-770f-b040-c9bf500326d6', 3, '01a2b1aa-69b4-7588-97b2-ba4d99834cd6', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482917065145815, 1482917065145815, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-69c0-7ab5-b78d-e4ed9ead89e3', '01a2b1aa-69c0-7e20-9123-6bf7a2640ac6', 1, '', 'add', '{"text":"too early"}', 'client', NULL, NULL, 0, 2, 1482917065152861, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-69c8-7bfa-866d-3a3ce3191b5a', '01a2b1aa-69c0-7e20-9123-6bf7a2640ac6', 2, '01a2b1aa-69c0-7ab5-b78d-e4ed9ead89e3', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482917065160817, 1482917065160817, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-69ca-7753-8813-d2a297e3693e', '01a2b1aa-69ca-7aca-b20a-7b1b3b5c1421', 1, '', 'add', '{"text":"again","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1482917065162642, 1482920731982870, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, NULL, 0, NULL, NULL),
('01a2b1aa-69cd-7af7-bd17-d6c9490e0ae6', '01a2b1aa-69ca-7aca-b20a-7b1b3b5c1421', 2, '01a2b1aa-69ca-7753-8813-d2a297e3693e', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482917065165774, 1482917065165774, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-69de-7619-a08a-ce39cfc9003d', '01a2b1aa-69de-781d-b9ee-b672105e2ba9', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482917065182491, 1482917065182491, 1482917065184629, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-69e8-7916-b192-9f1c60d5defd', '01a2b1aa-69e9-7806-94b9-05b14e4fe61e', 1, '', 'emit', '{"text":"postponed effect","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1482917065193462, 1482917065193462, 1482917065198705, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-69fb-7a1b-b974-9cfb84912288', '01a2b1aa-69fb-7cc5-8a84-1969a683b78f', 1, '', 'remind', '{"Key":"","Text":"once","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482917065211762, 1482917065211762, 1482917065214453, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6a02-7634-a2d2-e62e92e063f5', '01a2b1aa-6a02-788a-91fc-90e6df9d200f', 1, '', 'remind', '{"Key":"🙂","Text":"again","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":3153600000000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482917065218503, 1482917065218503, 1482917065219254, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6a06-740c-8c6d-df5e2da23158', '01a2b1aa-6a06-762f-b9ad-6078b6d62c53', 1, '', 'remind', '{"Key":"cancel","Text":"cancelled","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482917065222356, 1482917065222356, 1482917065224663, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6a0b-7830-a5cb-f7059cfb1012', '01a2b1aa-6a06-762f-b9ad-6078b6d62c53', 2, '01a2b1aa-6a06-740c-8c6d-df5e2da23158', 'remind', '{"Key":"keep","Text":"kept","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":5400000000000,"CatchUp":"all","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482917065229277, 1482917065229277, 1482917065230120, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6a0f-724b-958e-b2b5022025bd', '01a2b1aa-6a06-762f-b9ad-6078b6d62c53', 3, '01a2b1aa-6a0b-7830-a5cb-f7059cfb1012', 'remind', '{"Key":"replace","Text":"replaced","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":3600000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482917065231857, 1482917065231857, 1482917065233957, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6a12-7a58-afd4-c33ce8e28082', '01a2b1aa-6a12-7bc3-b6c4-d7617dccdeb3', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482917065234727, 1482917065234727, 1482917065238336, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6a1d-7f20-9e38-7bca5d2b57b6', '01a2b1aa-6a12-7bc3-b6c4-d7617dccdeb3', 2, '01a2b1aa-6a12-7a58-afd4-c33ce8e28082', 'add', '{"text":"told 1"}', 'client', NULL, NULL, 0, 2, 1482917065246166, 1482917065246166, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6a1f-7072-86da-86f17d96cc1b', '01a2b1aa-6a12-7bc3-b6c4-d7617dccdeb3', 3, '01a2b1aa-6a1d-7f20-9e38-7bca5d2b57b6', 'add', '{"text":"told 2"}', 'client', NULL, NULL, 0, 2, 1482917065247085, 1482917065247085, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6a21-77cb-a146-fd8a92a579ad', '01a2b1aa-6a12-7bc3-b6c4-d7617dccdeb3', 4, '01a2b1aa-6a1f-7072-86da-86f17d96cc1b', 'add', '{"text":"told 3"}', 'client', NULL, NULL, 0, 2, 1482917065249556, 1482917065249556, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6a23-7ce5-8d20-79a529dfeebb', '01a2b1aa-6a12-7bc3-b6c4-d7617dccdeb3', 5, '01a2b1aa-6a21-77cb-a146-fd8a92a579ad', 'add', '{"text":"told 4"}', 'client', NULL, NULL, 0, 2, 1482917065251895, 1482917065251895, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6a24-7c42-b94d-e1dc6713d641', '01a2b1aa-6a25-7cb3-93d4-fe19b613db6b', 1, '', 'forward', '{"To":"full","Texts":["sent 1","sent 2"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917065253780, 1482917065253780, 1482917065255544, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6a2a-724b-9cec-61f9c6a18eb7', '01a2b1aa-6a25-7cb3-93d4-fe19b613db6b', 2, '01a2b1aa-6a24-7c42-b94d-e1dc6713d641', 'forward', '{"To":"full","Texts":["sent 3"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917065258409, 1482917065258409, 1482917065262878, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6a30-7b29-b930-464d5324cee0', '01a2b1aa-6a25-7cb3-93d4-fe19b613db6b', 3, '01a2b1aa-6a2a-724b-9cec-61f9c6a18eb7', 'forward', '{"To":"full","Texts":["sent 4"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917065264778, 1482917065264778, 1482917065267119, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6a33-7a2c-a6f2-eca96d201d63', '01a2b1aa-6a33-7ada-804b-581d47ba8959', 1, '', 'forward', '{"To":"receiver","Texts":["1","2","<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917065267683, 1482917065267683, 1482917065268097, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6a35-72f4-8556-63893566b99d', '01a2b1aa-6a33-7ada-804b-581d47ba8959', 2, '01a2b1aa-6a33-7a2c-a6f2-eca96d201d63', 'forward', '{"To":"keyed receiver","Texts":["once","once"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917065269215, 1482917065269215, 1482917065269813, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6a3a-78a8-9abe-d89687b2c137', '01a2b1aa-6a33-7ada-804b-581d47ba8959', 3, '01a2b1aa-6a35-72f4-8556-63893566b99d', 'forward', '{"To":"future receiver","Texts":["too early"],"Key":"","At":"2200-01-02T03:04:05.678901Z"}', 'client', NULL, NULL, 1, 2, 1482917065274588, 1482917065274588, 1482917065276849, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6a3d-784d-b2b5-9b6080b5187f', '01a2b1aa-6a33-7ada-804b-581d47ba8959', 4, '01a2b1aa-6a3a-78a8-9abe-d89687b2c137', 'forward', '{"To":"traced send","Texts":["send"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917065277600, 1482917065277600, 1482917065280166, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2b1aa-6a4a-70f5-8ffc-388dfea4de06', '01a2b1aa-6a4a-75a1-896a-74bf7c7d33fb', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482917065290320, 1482917065290320, 1482917065292401, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6a52-7514-836d-5402f619e71e', '01a2b1aa-6a59-71de-8128-74bafe445b13', 1, '', 'emit', '{"text":"effect","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1482917065305046, 1482917065305046, 1482917065308243, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6a67-7eba-a8ff-f05a85c490b1', '01a2b1aa-6a68-7082-a5a1-bb7cf58a0ed6', 1, '', 'emit', '{"text":"pending effect"}', 'client', NULL, NULL, 1, 2, 1482917065319989, 1482917065319989, 1482917065322387, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6a6c-7670-9283-c1b3bba10331', '01a2b1aa-6a6c-7766-9fc5-3915d4ad7660', 1, '', 'emit', '{"text":"traced effect"}', 'client', NULL, NULL, 1, 2, 1482917065324455, 1482917065324455, 1482917065326537, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL),
('01a2b1aa-6a70-76be-9bdf-677ffaf03ed6', '01a2b1aa-6a70-77b0-bae5-349406b4b75a', 1, '', 'add', '{"text":"1"}', 'client', NULL, NULL, 1, 2, 1482917065328470, 1482917065328470, 1482917065329282, 'completed', '1', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6a72-70b9-9c67-871f3e9f7f04', '01a2b1aa-6a4a-75a1-896a-74bf7c7d33fb', 2, '01a2b1aa-6a4a-70f5-8ffc-388dfea4de06', 'add', '{"text":"interrupted","fault":"hang"}', 'client', NULL, NULL, 0, 2, 1482917065330067, 1482917065330067, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6a7f-7f04-92d1-f445e908bbc8', '01a2b1aa-6a4a-75a1-896a-74bf7c7d33fb', 3, '01a2b1aa-6a72-70b9-9c67-871f3e9f7f04', 'add', '{"text":"behind 1"}', 'client', NULL, NULL, 0, 2, 1482917065344623, 1482917065344623, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6a81-7a89-b637-4c571040eecf', '01a2b1aa-6a4a-75a1-896a-74bf7c7d33fb', 4, '01a2b1aa-6a7f-7f04-92d1-f445e908bbc8', 'add', '{"text":"behind 2"}', 'client', NULL, NULL, 0, 2, 1482917065345716, 1482917065345716, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6a82-7ec8-810f-359a876883c6', '01a2b1aa-6a70-77b0-bae5-349406b4b75a', 2, '01a2b1aa-6a70-76be-9bdf-677ffaf03ed6', 'add', '{"text":"2"}', 'client', NULL, NULL, 0, 2, 1482917065346992, 1482917065346992, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6a84-7879-9c00-847de69935fa', '01a2b1aa-6a70-77b0-bae5-349406b4b75a', 3, '01a2b1aa-6a82-7ec8-810f-359a876883c6', 'add', '{"text":"3"}', 'client', NULL, NULL, 0, 2, 1482917065348572, 1482917065348572, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6a86-762b-a54a-21e62c57a43e', '01a2b1aa-6a70-77b0-bae5-349406b4b75a', 4, '01a2b1aa-6a84-7879-9c00-847de69935fa', 'add', '{"text":"4"}', 'client', NULL, NULL, 0, 2, 1482917065350426, 1482917065350426, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6a86-7c70-99e2-b9fc74e034f2', '01a2b1aa-6a86-7d5e-bea4-ab1ec943aa72', 1, '', 'add', '{"text":"waiting"}', 'client', 'key', 'ee16dc806b42f0e621ff79874fa432c9d2621022b681e89e1fbb7520948f77df', 0, 2, 1482917065350856, 1482917065350856, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2b1aa-6a87-7304-ad38-3b2d47718bec', '01a2b1aa-6a87-738a-9423-847169a96cf7', 1, '', 'add', '{"text":"message"}', 'client', NULL, NULL, 0, 2, 1482917065351218, 1482917065351218, NULL, 'live', NULL, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0, NULL, NULL);
INSERT INTO lockstep_paused ("instance_id", "paused_at") VALUES
('01a2b1aa-5f36-7951-8eaf-f66a8fe03153', 1482917062495113),
('01a2b1aa-5f4a-7d9d-9e2b-909ef781bf66', 1482917062504565),
('01a2b1aa-69de-781d-b9ee-b672105e2ba9', 1482917065187813),
('01a2b1aa-6a12-7bc3-b6c4-d7617dccdeb3', 1482917065240167);
INSERT INTO lockstep_processes ("id", "kind", "host", "pid", "metadata", "locked", "started_at", "beat_at", "stopped_at", "watched_until", "questions", "state") VALUES
('01a2b1aa-5efb-7dd3-b532-15469dff92a8', 'runtime', 'example', 13074, '{"types":"83ba5355b549"}', 1, 1482917062396275, 1482917063448357, NULL, 0, NULL, 'running');
INSERT INTO lockstep_queue_limits ("queue", "partition_key", "full_at", "stopped_until") VALUES
('mails', '/ann', 1482920663827551, 0),
('mails', '/zoë', 1482920663827551, 0);
INSERT INTO lockstep_queued ("instance_id", "sequence", "message_id") VALUES
('01a2b1aa-645c-7f2e-b8ab-ec882e7d7aa3', 4, '01a2b1aa-6475-7713-b7d7-ba64446bfe9c'),
('01a2b1aa-64eb-7d0a-844d-6ae013988160', 2, '01a2b1aa-64f0-7c8c-959b-37603d215be2'),
('01a2b1aa-69a5-770f-b040-c9bf500326d6', 3, '01a2b1aa-69b9-7a8b-ad33-3dcac3ae1f91'),
('01a2b1aa-69c0-7e20-9123-6bf7a2640ac6', 2, '01a2b1aa-69c8-7bfa-866d-3a3ce3191b5a'),
('01a2b1aa-69ca-7aca-b20a-7b1b3b5c1421', 2, '01a2b1aa-69cd-7af7-bd17-d6c9490e0ae6'),
('01a2b1aa-6a12-7bc3-b6c4-d7617dccdeb3', 3, '01a2b1aa-6a1f-7072-86da-86f17d96cc1b'),
('01a2b1aa-6a12-7bc3-b6c4-d7617dccdeb3', 4, '01a2b1aa-6a21-77cb-a146-fd8a92a579ad'),
('01a2b1aa-6a12-7bc3-b6c4-d7617dccdeb3', 5, '01a2b1aa-6a23-7ce5-8d20-79a529dfeebb'),
('01a2b1aa-6a4a-75a1-896a-74bf7c7d33fb', 3, '01a2b1aa-6a7f-7f04-92d1-f445e908bbc8'),
('01a2b1aa-6a4a-75a1-896a-74bf7c7d33fb', 4, '01a2b1aa-6a81-7a89-b637-4c571040eecf'),
('01a2b1aa-6a70-77b0-bae5-349406b4b75a', 3, '01a2b1aa-6a84-7879-9c00-847de69935fa'),
('01a2b1aa-6a70-77b0-bae5-349406b4b75a', 4, '01a2b1aa-6a86-762b-a54a-21e62c57a43e');
INSERT INTO lockstep_ready ("instance_id", "actor_type", "priority", "due_at") VALUES
('01a2b1aa-5f36-7951-8eaf-f66a8fe03153', 'log', 0, 9223372036854775807),
('01a2b1aa-5f4a-7d9d-9e2b-909ef781bf66', 'log', 0, 9223372036854775807),
('01a2b1aa-69a5-770f-b040-c9bf500326d6', 'log', 0, 1482920665140467),
('01a2b1aa-69c0-7e20-9123-6bf7a2640ac6', 'log', 0, 7258215845678901),
('01a2b1aa-69ca-7aca-b20a-7b1b3b5c1421', 'log', 0, 1482920731982870),
('01a2b1aa-6a12-7bc3-b6c4-d7617dccdeb3', 'log', 0, 9223372036854775807),
('01a2b1aa-6a70-77b0-bae5-349406b4b75a', 'log', 0, 1482917065346992),
('01a2b1aa-6a86-7d5e-bea4-ab1ec943aa72', 'log', 0, 1482917065350856),
('01a2b1aa-6a87-738a-9423-847169a96cf7', 'log', 0, 1482917065351218);
INSERT INTO lockstep_reminders ("instance_id", "operation", "key", "actor_type", "arguments", "interval", "calendar", "catch_up", "next_at", "due_at", "tries") VALUES
('01a2b1aa-64a2-7691-8937-5be989805f31', 'daily', '', 'mailer', '{}', 0, 'UTC 0 9 * * *', 'latest', 1483002000000000, 1483002000000000, 0),
('01a2b1aa-69fb-7cc5-8a84-1969a683b78f', 'add', '', 'log', '{"text":"once"}', 0, '', 'latest', 1482920665214453, 1482920665214453, 0),
('01a2b1aa-6a02-788a-91fc-90e6df9d200f', 'add', '🙂', 'log', '{"text":"again"}', 3153600000000000, '', 'latest', 1482920665219254, 1482920665219254, 0),
('01a2b1aa-6a06-762f-b9ad-6078b6d62c53', 'add', 'cancel', 'log', '{"text":"cancelled"}', 0, '', 'latest', 7258215845678901, 7258215845678901, 0),
('01a2b1aa-6a06-762f-b9ad-6078b6d62c53', 'add', 'keep', 'log', '{"text":"kept"}', 5400000000, '', 'all', 7258215845678901, 7258215845678901, 0),
('01a2b1aa-6a06-762f-b9ad-6078b6d62c53', 'add', 'replace', 'log', '{"text":"replaced"}', 3600000000, '', 'latest', 7258215845678901, 7258215845678901, 0);
INSERT INTO lockstep_revocations ("position", "id", "principal", "session", "actor", "revoked_at") VALUES
(1, '01a2b1aa-64d4-7e30-ab92-a4919d92bd0b', '0a7dFxlEF93KxsMaAw6vTWmv5mx9Jn0Znf6ZtLHbEjg', '', '', 1482917063892944),
(2, '01a2b1aa-64da-7786-a928-c51eb76c2af8', '', 'eHlKYOsF_I_Anjes1TxYI0u_B3BEj3J27xBOOet9MRg', '', 1482917063898521),
(3, '01a2b1aa-64db-7dc0-b4c1-902e46b14191', 'mYBOciJh9dwBSzDQId3koMPDknM5j62af7WANoQtWOo', '', 'LgzGAR2ClZNsYhqwsvghyCJptfEWoO0CbrtSgvaV6bM', 1482917063899921);
INSERT INTO lockstep_row_changes ("source", "n") VALUES
('sales', 957638);
INSERT INTO lockstep_runs ("instance_id", "id", "actor_type", "actor_id", "workflow", "status", "result", "rejection", "error_kind", "error_text", "first_sequence", "history_id", "started_at", "ended_at") VALUES
('01a2b1aa-647e-7521-9827-f59ae43d5469', '01a2b1aa-647e-7426-ae71-23426e2ec39a', 'order', 'order', 'fulfil', 'running', NULL, NULL, NULL, NULL, 1, '', 1482917063809702, NULL);
INSERT INTO lockstep_schema_migrations ("version", "identity", "database", "installed_at") VALUES
(1, 'lockstep-go/sqlite', '01a2b1aa-5eda-72eb-ad15-019f27c45e68', 1482917062386364),
(2, 'lockstep-go/sqlite', '01a2b1aa-5eda-72eb-ad15-019f27c45e68', 1482917062386713);
INSERT INTO lockstep_sends ("position", "id", "instance_id", "message_id", "target_type", "target_id", "operation", "arguments", "idempotency_key", "fingerprint", "max_attempts", "available_at", "due_at", "tries", "meta", "caller", "priority") VALUES
(1, '01a2b1aa-6a27-7800-bbe8-995e261611f8', '01a2b1aa-6a25-7cb3-93d4-fe19b613db6b', '01a2b1aa-6a24-7c42-b94d-e1dc6713d641', 'log', 'full', 'add', '{"text":"sent 1"}', NULL, NULL, 2, 1482917065255544, 1482920906699837, 1, NULL, NULL, 0),
(10, '01a2b1aa-6a3c-7ca0-916b-538b07c3c644', '01a2b1aa-6a33-7ada-804b-581d47ba8959', '01a2b1aa-6a3a-78a8-9abe-d89687b2c137', 'log', 'future receiver', 'add', '{"text":"too early"}', NULL, NULL, 2, 7258215845678901, 1482917065276849, 0, NULL, NULL, 0),
(11, '01a2b1aa-6a40-723d-b607-ba29a01d3626', '01a2b1aa-6a33-7ada-804b-581d47ba8959', '01a2b1aa-6a3d-784d-b2b5-9b6080b5187f', 'log', 'traced send', 'add', '{"text":"send"}', NULL, NULL, 2, 1482917065280166, 1482917065280166, 0, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', NULL, 0),
(2, '01a2b1aa-6a27-780c-be39-ce230b7cba10', '01a2b1aa-6a25-7cb3-93d4-fe19b613db6b', '01a2b1aa-6a24-7c42-b94d-e1dc6713d641', 'log', 'full', 'add', '{"text":"sent 2"}', NULL, NULL, 2, 1482917065255544, 9223372036854775807, 0, NULL, NULL, 0),
(3, '01a2b1aa-6a2b-7ce1-a1d1-34164bd6fac2', '01a2b1aa-6a25-7cb3-93d4-fe19b613db6b', '01a2b1aa-6a2a-724b-9cec-61f9c6a18eb7', 'log', 'full', 'add', '{"text":"sent 3"}', NULL, NULL, 2, 1482917065262878, 9223372036854775807, 0, NULL, NULL, 0),
(4, '01a2b1aa-6a33-7125-8790-87d46e00def4', '01a2b1aa-6a25-7cb3-93d4-fe19b613db6b', '01a2b1aa-6a30-7b29-b930-464d5324cee0', 'log', 'full', 'add', '{"text":"sent 4"}', NULL, NULL, 2, 1482917065267119, 1482917065267119, 0, NULL, NULL, 0),
(5, '01a2b1aa-6a34-7138-b986-7ae554459631', '01a2b1aa-6a33-7ada-804b-581d47ba8959', '01a2b1aa-6a33-7a2c-a6f2-eca96d201d63', 'log', 'receiver', 'add', '{"text":"1"}', NULL, NULL, 2, 1482917065268097, 1482917065268097, 0, NULL, NULL, 0),
(6, '01a2b1aa-6a34-7142-973d-ead56140d18d', '01a2b1aa-6a33-7ada-804b-581d47ba8959', '01a2b1aa-6a33-7a2c-a6f2-eca96d201d63', 'log', 'receiver', 'add', '{"text":"2"}', NULL, NULL, 2, 1482917065268097, 1482917065268097, 0, NULL, NULL, 0),
(7, '01a2b1aa-6a34-7147-a44f-36ed3406303b', '01a2b1aa-6a33-7ada-804b-581d47ba8959', '01a2b1aa-6a33-7a2c-a6f2-eca96d201d63', 'log', 'receiver', 'add', '{"text":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 2, 1482917065268097, 1482917065268097, 0, NULL, NULL, 0),
(8, '01a2b1aa-6a35-7c29-b4c1-2e85d7d94f1e', '01a2b1aa-6a33-7ada-804b-581d47ba8959', '01a2b1aa-6a35-72f4-8556-63893566b99d', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1482917065269813, 1482917065269813, 0, NULL, NULL, 0),
(9, '01a2b1aa-6a35-7c3b-ae12-9b1cb7bcc18f', '01a2b1aa-6a33-7ada-804b-581d47ba8959', '01a2b1aa-6a35-72f4-8556-63893566b99d', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1482917065269813, 1482917065269813, 0, NULL, NULL, 0);
INSERT INTO lockstep_tombstones ("instance_id", "message_id") VALUES
('01a2b1aa-645c-7f2e-b8ab-ec882e7d7aa3', '01a2b1aa-6469-7ae9-b19d-69883fe645dc'),
('01a2b1aa-645c-7f2e-b8ab-ec882e7d7aa3', '01a2b1aa-6475-7713-b7d7-ba64446bfe9c');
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

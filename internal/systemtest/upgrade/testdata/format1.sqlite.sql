-- Format 1, as testdata/app of commit 4177aaa has left it. Written by TestWriteDumps; do not edit.
PRAGMA auto_vacuum = 0;
BEGIN;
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
CREATE TABLE lockstep_claimed (
	instance_id TEXT    NOT NULL PRIMARY KEY,
	sequence    INTEGER NOT NULL,
	message_id  TEXT    NOT NULL,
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
	id           TEXT    NOT NULL PRIMARY KEY,
	instance_id  TEXT    NOT NULL,
	message_id   TEXT    NOT NULL,
	name         TEXT    NOT NULL,
	arguments    TEXT,
	done         TEXT,
	failed       TEXT,
	attempts     INTEGER NOT NULL DEFAULT 0 CHECK (attempts >= 0),
	max_attempts INTEGER NOT NULL,
	owner        TEXT,
	due_at       INTEGER NOT NULL,
	finished_at  INTEGER,
	error_kind   TEXT,
	error_text   TEXT,
	meta         TEXT,
	state        TEXT    NOT NULL DEFAULT 'pending' CHECK (state IN ('pending', 'failed'))
) STRICT, WITHOUT ROWID;
CREATE TABLE lockstep_instances (
	id                   TEXT    NOT NULL PRIMARY KEY,
	actor_type           TEXT    NOT NULL,
	actor_id             TEXT    NOT NULL,
	head_sequence        INTEGER NOT NULL DEFAULT 1,
	next_sequence        INTEGER NOT NULL DEFAULT 1,
	tail                 TEXT    NOT NULL DEFAULT '', -- id of the newest message
	owner                TEXT,
	token                TEXT,
	generation           INTEGER NOT NULL DEFAULT 0,
	lease_until          INTEGER NOT NULL DEFAULT 0,
	paused_at            INTEGER,
	revision             INTEGER NOT NULL DEFAULT 0, -- sequence of the last message that committed state
	message_id           TEXT    NOT NULL DEFAULT '', -- of that message
	broadcast_previous   INTEGER NOT NULL DEFAULT 0,
	broadcast_revision   INTEGER NOT NULL DEFAULT 0,
	broadcast_message_id TEXT    NOT NULL DEFAULT '',
	created_at           INTEGER NOT NULL,
	last_used_at         INTEGER NOT NULL,
	codec                TEXT    NOT NULL DEFAULT 'json',
	state_version        INTEGER NOT NULL DEFAULT 0,
	state                TEXT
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
	attempts        INTEGER NOT NULL,
	max_attempts    INTEGER NOT NULL,
	enqueued_at     INTEGER NOT NULL,
	available_at    INTEGER NOT NULL,
	finished_at     INTEGER,
	status          TEXT    NOT NULL, -- live, completed, rejected, dead
	result          TEXT,
	rejection       TEXT,
	error_kind      TEXT,
	error_text      TEXT,
	meta            TEXT
) STRICT, WITHOUT ROWID;
CREATE TABLE lockstep_processes (
	id         TEXT    NOT NULL PRIMARY KEY,
	kind       TEXT    NOT NULL,
	host       TEXT    NOT NULL,
	pid        INTEGER NOT NULL,
	metadata   TEXT,
	locked     INTEGER NOT NULL, -- 1 where its lock can be asked whether it lives
	started_at INTEGER NOT NULL,
	beat_at    INTEGER NOT NULL,
	stopped_at INTEGER,
	state      TEXT    NOT NULL CHECK (state IN ('running', 'draining', 'stopped'))
) STRICT, WITHOUT ROWID;
CREATE TABLE lockstep_queued (
	instance_id TEXT    NOT NULL,
	sequence    INTEGER NOT NULL,
	message_id  TEXT    NOT NULL,
	PRIMARY KEY (instance_id, sequence)
) STRICT, WITHOUT ROWID;
CREATE TABLE lockstep_ready (
	instance_id TEXT    NOT NULL PRIMARY KEY,
	sequence    INTEGER NOT NULL,
	message_id  TEXT    NOT NULL,
	actor_type  TEXT    NOT NULL,
	queue       TEXT    NOT NULL DEFAULT '',
	priority    INTEGER NOT NULL DEFAULT 0,
	due_at      INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE lockstep_reminders (
	id          TEXT    NOT NULL PRIMARY KEY,
	instance_id TEXT    NOT NULL,
	operation   TEXT    NOT NULL,
	key         TEXT    NOT NULL,
	arguments   TEXT,
	interval    INTEGER NOT NULL CHECK (interval >= 0),
	catch_up    TEXT    NOT NULL CHECK (catch_up IN ('latest', 'all')),
	next_at     INTEGER NOT NULL,
	due_at      INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE lockstep_revocations (
	position   INTEGER NOT NULL PRIMARY KEY,
	id         TEXT    NOT NULL,
	principal  TEXT    NOT NULL,
	session    TEXT    NOT NULL,
	actor      TEXT    NOT NULL,
	revoked_at INTEGER NOT NULL
) STRICT;
CREATE TABLE lockstep_schema_migrations (
	version      INTEGER NOT NULL PRIMARY KEY,
	identity     TEXT    NOT NULL,
	database     TEXT    NOT NULL, -- made at random when the first was installed
	installed_at INTEGER NOT NULL
) STRICT;
CREATE TABLE lockstep_sends (
	position        INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
	id              TEXT    NOT NULL UNIQUE,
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
	meta            TEXT
) STRICT;
CREATE TABLE lockstep_tombstones (
	instance_id TEXT NOT NULL,
	message_id  TEXT NOT NULL,
	PRIMARY KEY (instance_id, message_id)
) STRICT, WITHOUT ROWID;
CREATE INDEX lockstep_broadcasts_claimed ON lockstep_broadcasts (claimed_at);
CREATE INDEX lockstep_dead_letters_failed ON lockstep_dead_letters (failed_at);
CREATE INDEX lockstep_dead_letters_instance ON lockstep_dead_letters (instance_id);
CREATE INDEX lockstep_effects_due ON lockstep_effects (due_at, name) WHERE state = 'pending';
CREATE INDEX lockstep_effects_failed ON lockstep_effects (finished_at) WHERE state = 'failed';
CREATE INDEX lockstep_effects_instance ON lockstep_effects (instance_id);
CREATE INDEX lockstep_effects_owner ON lockstep_effects (owner) WHERE owner IS NOT NULL;
CREATE UNIQUE INDEX lockstep_instances_actor ON lockstep_instances (actor_type, actor_id);
CREATE INDEX lockstep_instances_owner ON lockstep_instances (owner) WHERE owner IS NOT NULL;
CREATE INDEX lockstep_messages_finished ON lockstep_messages (finished_at)
	WHERE status IN ('completed', 'rejected');
CREATE UNIQUE INDEX lockstep_messages_key ON lockstep_messages (instance_id, idempotency_key)
	WHERE idempotency_key IS NOT NULL;
CREATE INDEX lockstep_ready_pick ON lockstep_ready (queue, priority, due_at, actor_type);
CREATE INDEX lockstep_reminders_due ON lockstep_reminders (due_at);
CREATE UNIQUE INDEX lockstep_reminders_name ON lockstep_reminders (instance_id, operation, key);
CREATE INDEX lockstep_sends_due ON lockstep_sends (due_at, position);
CREATE INDEX lockstep_sends_pair ON lockstep_sends (instance_id, target_type, target_id, position);
INSERT INTO lockstep_broadcasts ("instance_id", "id", "actor_type", "actor_id", "revision", "previous", "message_id", "names", "shared", "owner", "claimed_at") VALUES
('01a2b1aa-2b2d-7f11-b975-0880da47d9b1', '01a2b1aa-2b3a-75d7-953c-f755cc361557', 'profile', 'zoë', 2, 0, '01a2b1aa-2b33-7686-a7d5-3faf0e21f67c', '["name"]', '{"name":"\"\u003cb\u003e\u0026''\\\"\\\\ \\n\\t\\u2028 é é 日本語 🙂 %s ? $1 -- ;\""}', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', 1482917049146470);
INSERT INTO lockstep_claimed ("instance_id", "sequence", "message_id", "claimed_at") VALUES
('01a2b1aa-2c01-78b7-926d-cda28b344307', 1, '01a2b1aa-2c01-7753-9c48-1a1f63f9c0f8', 1482917049381573),
('01a2b1aa-2d14-7302-8bc1-21ef871b9f11', 2, '01a2b1aa-2d43-7756-9678-c872cb1462db', 1482917049667514);
INSERT INTO lockstep_dead_letters ("id", "instance_id", "actor_type", "actor_id", "sequence", "operation", "arguments", "origin", "idempotency_key", "fingerprint", "attempts", "max_attempts", "enqueued_at", "available_at", "failed_at", "error_kind", "error_text", "stack", "meta", "replacement") VALUES
('01a2b1aa-2ac7-7a62-8982-8b4de453c3de', '01a2b1aa-2ac7-7f2e-bdb9-0bacabdb1b24', 'log', 'dead', 1, 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1482917049031970, 1482917049036637, 1482917049049679, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, ''),
('01a2b1aa-2ade-76b4-8c83-64da43f39f8c', '01a2b1aa-2ac7-7f2e-bdb9-0bacabdb1b24', 'log', 'dead', 2, 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1482917049054806, 1482917049060321, 1482917049067894, 'panic', 'panic: broken', 'main.add', NULL, ''),
('01a2b1aa-2af3-77ee-a412-e6c2ee86b2a8', '01a2b1aa-2af3-798e-ada3-782f1bd47653', 'log', 'retried', 1, 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1482917049075607, 1482917049075607, 1482917049078989, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, '01a2b1aa-2afe-7724-9b6b-5c754665ce5c'),
('01a2b1aa-2afe-7724-9b6b-5c754665ce5c', '01a2b1aa-2af3-798e-ada3-782f1bd47653', 'log', 'retried', 3, 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1482917049086475, 1482917049086475, 1482917049091844, '*errors.errorString', 'broken: ''é'' \ 🙂', '', NULL, ''),
('01a2b1aa-2b1c-7325-af61-5bab20cbf4c1', '01a2b1aa-2b0c-76e0-b893-2d8579eb3fa3', 'log', 'conflict', 0, 'add', '{"text":"second"}', 'actor', 'key', '6590ed8599ce72bddb9222cd5218740f207715c163f0992fee4e828ab1cdf638', 0, 2, 1482917049120934, 1482917049116287, 1482917049120934, 'idempotency conflict', 'the idempotency key was used with another arguments by message 01a2b1aa-2b0b-7eed-ab3f-3a4436d26c88', '', NULL, '');
INSERT INTO lockstep_effects ("id", "instance_id", "message_id", "name", "arguments", "done", "failed", "attempts", "max_attempts", "owner", "due_at", "finished_at", "error_kind", "error_text", "meta", "state") VALUES
('01a2b1aa-2a70-74a3-9bb5-f9016833fede', '01a2b1aa-2a6d-7c68-838e-e5a72a56b00f', '01a2b1aa-2a69-7e94-b792-d5da07f0ce10', 'work', '{"text":"failure in mailbox","fault":"reject"}', 'work_done', 'work_failed', 1, 2, NULL, 4951877048949794, 1482917048969966, '*actors.Rejected', 'sold_out: Ausverkauft 🙂', NULL, 'failed'),
('01a2b1aa-2a8a-7216-af99-fc18599287f7', '01a2b1aa-2a85-7361-9b3e-f9d4df4932a5', '01a2b1aa-2a7e-77b8-834b-76124d0c2a07', 'work', '{"text":"failed effect","fault":"fail"}', 'work_done', 'work_failed', 2, 2, NULL, 4951877048991307, 1482917049006680, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'failed'),
('01a2b1aa-2bfd-7c88-8cb7-8bc3ff65b0ee', '01a2b1aa-2bf6-7776-91d9-d07cde7a9dc4', '01a2b1aa-2bf6-744e-b3f5-b843ff901c63', 'work', '{"text":"last effect","fault":"hang in the last attempt"}', 'work_done', 'work_failed', 2, 2, '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', 4951877049374550, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2b1aa-2c5b-7c41-9236-eb6fedbdaebe', '01a2b1aa-2c57-7386-8ea5-8d3f2839f996', '01a2b1aa-2c57-7180-89a9-d58c8fbe425e', 'work', '{"text":"postponed effect","fault":"postpone"}', 'work_done', 'work_failed', 1, 2, NULL, 1482921311242586, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL, 'pending'),
('01a2b1aa-2d1e-772e-ab3b-ec60cfeccbb0', '01a2b1aa-2d1a-77a5-893f-a94e636fc687', '01a2b1aa-2d1a-75d0-8558-a853d216c202', 'work', '{"text":"effect","fault":"hang"}', 'work_done', 'work_failed', 1, 2, '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', 4951877049632458, NULL, NULL, NULL, NULL, 'pending'),
('01a2b1aa-2d29-720a-80fe-9d68244a1102', '01a2b1aa-2d26-7098-987e-c26d65e2d655', '01a2b1aa-2d25-7e21-8169-7eb96200ec48', 'work', '{"text":"pending effect"}', 'work_done', 'work_failed', 0, 2, NULL, 1482917049641185, NULL, NULL, NULL, NULL, 'pending'),
('01a2b1aa-2d34-75ed-b599-0909b092fb7b', '01a2b1aa-2d2e-76c5-a40b-bbb9481b6803', '01a2b1aa-2d2e-73f4-8623-6afd4523b146', 'work', '{"text":"traced effect"}', 'work_done', 'work_failed', 0, 2, NULL, 1482917049652410, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}', 'pending');
INSERT INTO lockstep_instances ("id", "actor_type", "actor_id", "head_sequence", "next_sequence", "tail", "owner", "token", "generation", "lease_until", "paused_at", "revision", "message_id", "broadcast_previous", "broadcast_revision", "broadcast_message_id", "created_at", "last_used_at", "codec", "state_version", "state") VALUES
('01a2b1aa-2a4f-7477-9fc6-52045ee68eb7', 'log', 'result in mailbox', 2, 3, '01a2b1aa-2a7e-7901-9971-ca7b4df0cdd0', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2a4f-7080-80c4-ea0974f0fd01', 1, 4951877048911113, 1482917048949253, 1, '01a2b1aa-2a4e-7ea3-b7d3-09cfdb535ff9', 0, 0, '', 1482917048911113, 1482917048958611, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-2a6d-7c68-838e-e5a72a56b00f', 'log', 'failure in mailbox', 2, 3, '01a2b1aa-2a7f-7be6-a975-737b013069dd', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2a6a-78e8-baa9-3cea6a79e948', 1, 4951877048941788, 1482917048954459, 1, '01a2b1aa-2a69-7e94-b792-d5da07f0ce10', 0, 0, '', 1482917048941788, 1482917048969966, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-2a85-7361-9b3e-f9d4df4932a5', 'log', 'failed effect', 3, 3, '01a2b1aa-2aae-7a1d-b5f5-593083d2459a', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2a7f-7819-93e4-94d5d8ca9257', 1, 4951877049007666, NULL, 2, '01a2b1aa-2aae-7a1d-b5f5-593083d2459a', 0, 0, '', 1482917048965197, 1482917049018642, 'json', 1, '{"lines":["failed effect failed: 01a2b1aa-2a8a-7216-af99-fc18599287f7, 2 attempts, failed, \"\""],"last":""}'),
('01a2b1aa-2ac7-7f2e-bdb9-0bacabdb1b24', 'log', 'dead', 4, 4, '01a2b1aa-2aef-706b-b90e-4574ae143bb7', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2ae7-7ad7-b1a2-05a609bc7171-0', 3, 4951877049071285, NULL, 3, '01a2b1aa-2aef-706b-b90e-4574ae143bb7', 0, 0, '', 1482917049031970, 1482917049074403, 'json', 1, '{"lines":["alive"],"last":"01a2b1aa-2aef-706b-b90e-4574ae143bb7"}'),
('01a2b1aa-2af3-798e-ada3-782f1bd47653', 'log', 'retried', 5, 5, '01a2b1aa-2b00-78d0-8e3a-c287078f2391', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2af3-7885-8e6e-9ca914e52b40', 1, 4951877049088657, NULL, 4, '01a2b1aa-2b00-78d0-8e3a-c287078f2391', 0, 0, '', 1482917049075607, 1482917049098486, 'json', 1, '{"lines":["before","after"],"last":"01a2b1aa-2b00-78d0-8e3a-c287078f2391"}'),
('01a2b1aa-2b0c-76e0-b893-2d8579eb3fa3', 'log', 'conflict', 2, 2, '01a2b1aa-2b0b-7eed-ab3f-3a4436d26c88', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2b0c-7223-b041-f1c3d987fffc', 1, 4951877049100423, NULL, 1, '01a2b1aa-2b0b-7eed-ab3f-3a4436d26c88', 0, 0, '', 1482917049100423, 1482917049106419, 'json', 1, '{"lines":["first"],"last":"01a2b1aa-2b0b-7eed-ab3f-3a4436d26c88"}'),
('01a2b1aa-2b1a-7482-a58f-b555817f60f7', 'log', 'conflict sender', 2, 2, '01a2b1aa-2b1a-7100-856f-4a84f2f80ace', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2b1a-7372-88b4-bf0f65f598e2', 1, 4951877049114268, NULL, 1, '01a2b1aa-2b1a-7100-856f-4a84f2f80ace', 0, 0, '', 1482917049114268, 1482917049116287, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-2b2d-7f11-b975-0880da47d9b1', 'profile', 'zoë', 3, 3, '01a2b1aa-2b33-7686-a7d5-3faf0e21f67c', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2b2d-7e44-91cb-a38b0fd0fd22', 1, 4951877049139557, NULL, 2, '01a2b1aa-2b33-7686-a7d5-3faf0e21f67c', 1, 2, '01a2b1aa-2b33-7686-a7d5-3faf0e21f67c', 1482917049133969, 1482917049146470, 'json', 2, '{"name":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}'),
('01a2b1aa-2b3f-7565-a9c9-17601071a8e3', 'log', 'a', 2, 2, '01a2b1aa-2b3f-72e8-bc70-b5f59bd01b23', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2b3f-7406-855c-78e20314c473', 1, 4951877049151327, NULL, 1, '01a2b1aa-2b3f-72e8-bc70-b5f59bd01b23', 0, 0, '', 1482917049151327, 1482917049154738, 'json', 1, '{"lines":["a<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-2b3f-72e8-bc70-b5f59bd01b23"}'),
('01a2b1aa-2b46-7975-8789-36d9a64326fd', 'log', 'A', 2, 2, '01a2b1aa-2b46-76f1-93b5-43f0fe9b85b4', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2b46-784c-a31c-f61ce2af8af7', 1, 4951877049158594, NULL, 1, '01a2b1aa-2b46-76f1-93b5-43f0fe9b85b4', 0, 0, '', 1482917049158594, 1482917049164189, 'json', 1, '{"lines":["A<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-2b46-76f1-93b5-43f0fe9b85b4"}'),
('01a2b1aa-2b50-79f7-afdb-aab6dfbd614b', 'log', 'a ', 2, 2, '01a2b1aa-2b50-77e8-95b6-6816207c1c22', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2b50-78d8-a149-9f963b87ddf9', 1, 4951877049168631, NULL, 1, '01a2b1aa-2b50-77e8-95b6-6816207c1c22', 0, 0, '', 1482917049168631, 1482917049170708, 'json', 1, '{"lines":["a <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-2b50-77e8-95b6-6816207c1c22"}'),
('01a2b1aa-2b57-7da1-b42a-f5d4be784fe4', 'log', 'á', 2, 2, '01a2b1aa-2b57-7c19-85c6-7f6db3e074ba', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2b57-7cfa-9928-ffd5a1f2e1c6', 1, 4951877049175874, NULL, 1, '01a2b1aa-2b57-7c19-85c6-7f6db3e074ba', 0, 0, '', 1482917049175874, 1482917049182324, 'json', 1, '{"lines":["á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-2b57-7c19-85c6-7f6db3e074ba"}'),
('01a2b1aa-2b61-7e06-b8b2-ae794d6568d4', 'log', 'á', 2, 2, '01a2b1aa-2b61-7be8-bcd5-e46233542c6d', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2b61-7d01-a7b9-edb166fc0999', 1, 4951877049185877, NULL, 1, '01a2b1aa-2b61-7be8-bcd5-e46233542c6d', 0, 0, '', 1482917049185877, 1482917049190270, 'json', 1, '{"lines":["á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-2b61-7be8-bcd5-e46233542c6d"}'),
('01a2b1aa-2b6c-7428-a146-0ae0dd42f786', 'log', '🙂', 2, 2, '01a2b1aa-2b6c-71f7-ac55-6f8970945e0c', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2b6c-72e8-93ce-27e994b0cf68', 1, 4951877049196216, NULL, 1, '01a2b1aa-2b6c-71f7-ac55-6f8970945e0c', 0, 0, '', 1482917049196216, 1482917049199244, 'json', 1, '{"lines":["🙂<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-2b6c-71f7-ac55-6f8970945e0c"}'),
('01a2b1aa-2b72-7386-87be-6ca549effca5', 'log', '🙃', 2, 2, '01a2b1aa-2b72-71a2-9153-a1092387d092', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2b72-728b-9a8c-63cb20e7f5b1', 1, 4951877049202190, NULL, 1, '01a2b1aa-2b72-71a2-9153-a1092387d092', 0, 0, '', 1482917049202190, 1482917049209012, 'json', 1, '{"lines":["🙃<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-2b72-71a2-9153-a1092387d092"}'),
('01a2b1aa-2b80-7d82-9853-e2e5f3ccefbe', 'log', '''"\%_/;--', 2, 2, '01a2b1aa-2b80-7aff-8acc-d81c612f007c', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2b80-7c64-9935-c735c863882f', 1, 4951877049216862, NULL, 1, '01a2b1aa-2b80-7aff-8acc-d81c612f007c', 0, 0, '', 1482917049216862, 1482917049221589, 'json', 1, '{"lines":["''\"\\%_/;--<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-2b80-7aff-8acc-d81c612f007c"}'),
('01a2b1aa-2b8a-760f-a9b0-6b7ddf6fe3bb', 'log', 'NULL', 2, 2, '01a2b1aa-2b8a-7416-aefc-14c379067c13', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2b8a-7505-892e-5b5fa0cce0e9', 1, 4951877049226377, NULL, 1, '01a2b1aa-2b8a-7416-aefc-14c379067c13', 0, 0, '', 1482917049226377, 1482917049229745, 'json', 1, '{"lines":["NULL<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-2b8a-7416-aefc-14c379067c13"}'),
('01a2b1aa-2b91-7ab7-ad3b-2b497ad64d14', 'log', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', 2, 2, '01a2b1aa-2b91-7998-a1bb-cf8809b424a3', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2b91-7a2d-8e88-f18df8780155', 1, 4951877049233682, NULL, 1, '01a2b1aa-2b91-7998-a1bb-cf8809b424a3', 0, 0, '', 1482917049233682, 1482917049237627, 'json', 1, '{"lines":["üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"last":"01a2b1aa-2b91-7998-a1bb-cf8809b424a3"}'),
('01a2b1aa-2b99-7181-a9b6-f1c75ad13676', 'log', 'results', 5, 5, '01a2b1aa-2bb6-7529-92fa-55e96e3ae462', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2b99-7035-bc1c-ceb67b52373f', 1, 4951877049270432, NULL, 3, '01a2b1aa-2bad-7505-910d-8da0159eac06', 0, 0, '', 1482917049241075, 1482917049278442, 'json', 1, '{"lines":["a","A","a "],"last":"01a2b1aa-2bad-7505-910d-8da0159eac06"}'),
('01a2b1aa-2be6-750b-b9fe-034f7491dba4', 'log', 'reborn', 2, 2, '01a2b1aa-2be6-72dc-9cbd-e84137c7f0f6', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2be6-73fa-ab34-00d09cdbd1b0', 1, 4951877049318313, NULL, 1, '01a2b1aa-2be6-72dc-9cbd-e84137c7f0f6', 0, 0, '', 1482917049318313, 1482917049320832, 'json', 1, '{"lines":["second life"],"last":"01a2b1aa-2be6-72dc-9cbd-e84137c7f0f6"}'),
('01a2b1aa-2bf6-7776-91d9-d07cde7a9dc4', 'log', 'last effect', 2, 2, '01a2b1aa-2bf6-744e-b3f5-b843ff901c63', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2bf6-76ab-aa6d-01a774d1019e', 1, 4951877049334468, NULL, 1, '01a2b1aa-2bf6-744e-b3f5-b843ff901c63', 0, 0, '', 1482917049334468, 1482917049341887, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-2c01-78b7-926d-cda28b344307', 'log', 'last turn', 1, 3, '01a2b1aa-2c05-7ddb-8c94-6584a0d1c6a7', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2c1e-7789-a7f0-ff0aef4b7fe9-0', 2, 4951877049381573, NULL, 0, '', 0, 0, '', 1482917049345549, 1482917049381573, 'json', 0, NULL),
('01a2b1aa-2c2a-745c-855d-5db58a9db0cd', 'log', 'delayed', 2, 4, '01a2b1aa-2c36-7f26-bbc2-a8357b680ae8', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2c2a-73be-b264-826b84107265', 1, 4951877049386265, NULL, 1, '01a2b1aa-2c2a-7347-a1bc-7f844a5a4ca2', 0, 0, '', 1482917049386265, 1482917049400430, 'json', 1, '{"lines":["before"],"last":"01a2b1aa-2c2a-7347-a1bc-7f844a5a4ca2"}'),
('01a2b1aa-2c3a-79fc-99c8-e955bf265a08', 'log', 'future', 1, 3, '01a2b1aa-2c3f-7271-9083-c0c9ce91988a', NULL, NULL, 0, 0, NULL, 0, '', 0, 0, '', 1482917049402635, 1482917049407212, 'json', 0, NULL),
('01a2b1aa-2c41-79a8-abf1-946783532a00', 'log', 'backoff', 1, 3, '01a2b1aa-2c45-77b3-9907-f01a91690b19', NULL, NULL, 1, 0, NULL, 0, '', 0, 0, '', 1482917049409614, 1482917049416837, 'json', 0, NULL),
('01a2b1aa-2c4c-7c66-a9e4-e3aa4f8320ff', 'log', 'paused and idle', 2, 2, '01a2b1aa-2c4a-76fc-8858-a2eb9ffde38e', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2c4c-7bd0-b8cb-5b74293ff1da', 1, 4951877049420791, 1482917049430360, 1, '01a2b1aa-2c4a-76fc-8858-a2eb9ffde38e', 0, 0, '', 1482917049420791, 1482917049422903, 'json', 1, '{"lines":["before"],"last":"01a2b1aa-2c4a-76fc-8858-a2eb9ffde38e"}'),
('01a2b1aa-2c57-7386-8ea5-8d3f2839f996', 'log', 'postponed effect', 2, 2, '01a2b1aa-2c57-7180-89a9-d58c8fbe425e', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2c57-728e-8235-7cdd2f50e636', 1, 4951877049431208, NULL, 1, '01a2b1aa-2c57-7180-89a9-d58c8fbe425e', 0, 0, '', 1482917049431208, 1482917049435828, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-2c68-7096-a092-6ef28b739a98', 'log', 'reminded', 2, 2, '01a2b1aa-2c67-7bae-af32-0b82877c07e9', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2c67-7ee9-bc51-b5c662092831', 1, 4951877049448020, NULL, 1, '01a2b1aa-2c67-7bae-af32-0b82877c07e9', 0, 0, '', 1482917049448020, 1482917049454521, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-2c7a-78f8-9c5b-2ea651158c1f', 'log', 'repeating', 2, 2, '01a2b1aa-2c7a-778d-934c-ca6ae17f9259', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2c7a-7874-8363-6eb6f0a9d8fe', 1, 4951877049466563, NULL, 1, '01a2b1aa-2c7a-778d-934c-ca6ae17f9259', 0, 0, '', 1482917049466563, 1482917049473026, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-2c86-76fa-9e4a-d72cd47c9dc1', 'log', 'schedule', 4, 4, '01a2b1aa-2c95-78fa-8c5f-c3b369832c0f', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2c86-759f-8e18-46fe1a588d5c', 1, 4951877049493621, NULL, 1, '01a2b1aa-2c86-74d7-b58f-da74481f45b3', 0, 0, '', 1482917049478430, 1482917049501232, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-2ca4-7ea5-a553-d83ae4ee9233', 'log', 'full', 2, 6, '01a2b1aa-2cc6-782f-af3a-192e621d8dfc', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2ca4-7d6d-b8be-7038f30be68a', 1, 4951877049508934, 1482917049522596, 1, '01a2b1aa-2ca4-7c89-a463-d8b2f0848ea4', 0, 0, '', 1482917049508934, 1482917049542679, 'json', 1, '{"lines":["before"],"last":"01a2b1aa-2ca4-7c89-a463-d8b2f0848ea4"}'),
('01a2b1aa-2cc7-73ef-b1a5-600747e56b85', 'log', 'sender', 4, 4, '01a2b1aa-2cdf-7692-9c12-541ae5f9e488', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2cc7-737d-b958-9c080b7b5dde', 1, 4951877049568893, NULL, 1, '01a2b1aa-2cc7-72fa-8db6-c79c92a1c4a6', 0, 0, '', 1482917049543242, 1482917049574035, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-2cea-7537-844a-b10c02a534d1', 'log', 'other sender', 5, 5, '01a2b1aa-2d07-7d45-9811-d0a19c90d9ac', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2cea-7454-b1dc-365c390f1b32', 1, 4951877049608062, NULL, 1, '01a2b1aa-2cea-7406-82fe-62c2c07dd7cf', 0, 0, '', 1482917049578322, 1482917049611607, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-2d14-7302-8bc1-21ef871b9f11', 'log', 'turn', 2, 5, '01a2b1aa-2d49-7b12-9130-5e04367a965a', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2d14-7165-a1f1-f5ae0eec7cfc', 1, 4951877049667514, NULL, 1, '01a2b1aa-2d13-7ef2-a534-49f74f083191', 0, 0, '', 1482917049620173, 1482917049676323, 'json', 1, '{"lines":["before"],"last":"01a2b1aa-2d13-7ef2-a534-49f74f083191"}'),
('01a2b1aa-2d1a-77a5-893f-a94e636fc687', 'log', 'effect', 2, 2, '01a2b1aa-2d1a-75d0-8558-a853d216c202', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2d1a-767f-a1ff-744f4e90e25e', 1, 4951877049626479, NULL, 1, '01a2b1aa-2d1a-75d0-8558-a853d216c202', 0, 0, '', 1482917049626479, 1482917049630546, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-2d26-7098-987e-c26d65e2d655', 'log', 'pending effect', 2, 2, '01a2b1aa-2d25-7e21-8169-7eb96200ec48', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2d25-7ea7-9336-8c6ca1f52806', 1, 4951877049638011, NULL, 1, '01a2b1aa-2d25-7e21-8169-7eb96200ec48', 0, 0, '', 1482917049638011, 1482917049641185, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-2d2e-76c5-a40b-bbb9481b6803', 'log', 'traced effect', 2, 2, '01a2b1aa-2d2e-73f4-8623-6afd4523b146', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2d2e-751c-b90d-8a84581bc93b', 1, 4951877049646423, NULL, 1, '01a2b1aa-2d2e-73f4-8623-6afd4523b146', 0, 0, '', 1482917049646423, 1482917049652410, 'json', 1, '{"lines":null,"last":""}'),
('01a2b1aa-2d37-759d-9d50-3ead24515af9', 'log', 'ready', 2, 5, '01a2b1aa-2d56-760e-854d-6d17f75cc690', '01a2b1aa-2a35-7d78-8eae-bb9e185ed147', '01a2b1aa-2d37-74aa-8b6b-f8ae5b4a7c96', 1, 4951877049655329, NULL, 1, '01a2b1aa-2d37-73a1-ad94-e362f47fc241', 0, 0, '', 1482917049655329, 1482917049686523, 'json', 1, '{"lines":["1"],"last":"01a2b1aa-2d37-73a1-ad94-e362f47fc241"}'),
('01a2b1aa-2d57-7c23-bb0b-1c89fb7e7a55', 'log', 'never ran', 1, 2, '01a2b1aa-2d57-7938-9e63-0f557e60d3c3', NULL, NULL, 0, 0, NULL, 0, '', 0, 0, '', 1482917049687768, 1482917049687768, 'json', 0, NULL),
('01a2b1aa-2d5e-7c42-a5da-cecb1069c72f', 'log', 'traced message', 1, 2, '01a2b1aa-2d5e-793b-afaa-ae2a16ed57f6', NULL, NULL, 0, 0, NULL, 0, '', 0, 0, '', 1482917049694777, 1482917049694777, 'json', 0, NULL);
INSERT INTO lockstep_messages ("id", "instance_id", "sequence", "previous", "operation", "arguments", "origin", "idempotency_key", "fingerprint", "attempts", "max_attempts", "enqueued_at", "available_at", "finished_at", "status", "result", "rejection", "error_kind", "error_text", "meta") VALUES
('01a2b1aa-2a4e-7ea3-b7d3-09cfdb535ff9', '01a2b1aa-2a4f-7477-9fc6-52045ee68eb7', 1, '', 'emit', '{"text":"result in mailbox"}', 'client', NULL, NULL, 1, 2, 1482917048911113, 1482917048911113, 1482917048927298, 'completed', '{}', NULL, NULL, NULL, NULL),
('01a2b1aa-2a69-7e94-b792-d5da07f0ce10', '01a2b1aa-2a6d-7c68-838e-e5a72a56b00f', 1, '', 'emit', '{"text":"failure in mailbox","fault":"reject"}', 'client', NULL, NULL, 1, 2, 1482917048941788, 1482917048941788, 1482917048944319, 'completed', '{}', NULL, NULL, NULL, NULL),
('01a2b1aa-2a7e-77b8-834b-76124d0c2a07', '01a2b1aa-2a85-7361-9b3e-f9d4df4932a5', 1, '', 'emit', '{"text":"failed effect","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1482917048965197, 1482917048965197, 1482917048973416, 'completed', '{}', NULL, NULL, NULL, NULL),
('01a2b1aa-2a7e-7901-9971-ca7b4df0cdd0', '01a2b1aa-2a4f-7477-9fc6-52045ee68eb7', 2, '01a2b1aa-2a4e-7ea3-b7d3-09cfdb535ff9', 'work_done', '{"effect_id":"01a2b1aa-2a5f-7436-92c3-a2480fe28f5c","args":{"text":"result in mailbox"},"result":"01a2b1aa-2a5f-7436-92c3-a2480fe28f5c"}', 'effect', NULL, NULL, 0, 2, 1482917048958611, 1482917048958611, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
('01a2b1aa-2a7f-7be6-a975-737b013069dd', '01a2b1aa-2a6d-7c68-838e-e5a72a56b00f', 2, '01a2b1aa-2a69-7e94-b792-d5da07f0ce10', 'work_failed', '{"effect_id":"01a2b1aa-2a70-74a3-9bb5-f9016833fede","args":{"text":"failure in mailbox","fault":"reject"},"attempts":1,"code":"sold_out","message":"Ausverkauft 🙂"}', 'effect', NULL, NULL, 0, 2, 1482917048969966, 1482917048969966, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
('01a2b1aa-2aae-7a1d-b5f5-593083d2459a', '01a2b1aa-2a85-7361-9b3e-f9d4df4932a5', 2, '01a2b1aa-2a7e-77b8-834b-76124d0c2a07', 'work_failed', '{"effect_id":"01a2b1aa-2a8a-7216-af99-fc18599287f7","args":{"text":"failed effect","fault":"fail"},"attempts":2,"code":"failed","message":""}', 'effect', NULL, NULL, 1, 2, 1482917049006680, 1482917049006680, 1482917049018642, 'completed', '{}', NULL, NULL, NULL, NULL),
('01a2b1aa-2ac7-7a62-8982-8b4de453c3de', '01a2b1aa-2ac7-7f2e-bdb9-0bacabdb1b24', 1, '', 'add', '{"text":"exhausted","fault":"fail"}', 'client', 'key', 'b85be0e8826269b0dd8fa4ae89ea8975181345ba6dbf5fe123d9640a3d1ea5fa', 2, 2, 1482917049031970, 1482917049036637, 1482917049049679, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL),
('01a2b1aa-2ade-76b4-8c83-64da43f39f8c', '01a2b1aa-2ac7-7f2e-bdb9-0bacabdb1b24', 2, '01a2b1aa-2ac7-7a62-8982-8b4de453c3de', 'add', '{"text":"panicked","fault":"panic"}', 'client', NULL, NULL, 2, 2, 1482917049054806, 1482917049060321, 1482917049067894, 'dead', NULL, NULL, 'panic', 'panic: broken', NULL),
('01a2b1aa-2aef-706b-b90e-4574ae143bb7', '01a2b1aa-2ac7-7f2e-bdb9-0bacabdb1b24', 3, '01a2b1aa-2ade-76b4-8c83-64da43f39f8c', 'add', '{"text":"alive"}', 'client', NULL, NULL, 1, 2, 1482917049071285, 1482917049071285, 1482917049074403, 'completed', '1', NULL, NULL, NULL, NULL),
('01a2b1aa-2af3-77ee-a412-e6c2ee86b2a8', '01a2b1aa-2af3-798e-ada3-782f1bd47653', 1, '', 'add', '{"text":"twice","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1482917049075607, 1482917049075607, 1482917049078989, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL),
('01a2b1aa-2af6-7d10-8dce-2ec900046915', '01a2b1aa-2af3-798e-ada3-782f1bd47653', 2, '01a2b1aa-2af3-77ee-a412-e6c2ee86b2a8', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482917049078989, 1482917049078989, 1482917049083612, 'completed', '1', NULL, NULL, NULL, NULL),
('01a2b1aa-2afe-7724-9b6b-5c754665ce5c', '01a2b1aa-2af3-798e-ada3-782f1bd47653', 3, '01a2b1aa-2af6-7d10-8dce-2ec900046915', 'add', '{"text":"twice","fault":"give up"}', 'operator', NULL, NULL, 1, 2, 1482917049086475, 1482917049086475, 1482917049091844, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL),
('01a2b1aa-2b00-78d0-8e3a-c287078f2391', '01a2b1aa-2af3-798e-ada3-782f1bd47653', 4, '01a2b1aa-2afe-7724-9b6b-5c754665ce5c', 'add', '{"text":"after"}', 'client', NULL, NULL, 1, 2, 1482917049088657, 1482917049088657, 1482917049098486, 'completed', '2', NULL, NULL, NULL, NULL),
('01a2b1aa-2b0b-7eed-ab3f-3a4436d26c88', '01a2b1aa-2b0c-76e0-b893-2d8579eb3fa3', 1, '', 'add', '{"text":"first"}', 'client', 'key', 'fd82687c1b57ea20977af76e13f95940a461a7deb2fdc8b1692409361fc7cb65', 1, 2, 1482917049100423, 1482917049100423, 1482917049106419, 'completed', '1', NULL, NULL, NULL, NULL),
('01a2b1aa-2b1a-7100-856f-4a84f2f80ace', '01a2b1aa-2b1a-7482-a58f-b555817f60f7', 1, '', 'forward', '{"To":"conflict","Texts":["second"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917049114268, 1482917049114268, 1482917049116287, 'completed', '{}', NULL, NULL, NULL, NULL),
('01a2b1aa-2b2d-7d95-8b88-eee81af3f95a', '01a2b1aa-2b2d-7f11-b975-0880da47d9b1', 1, '', 'rename', '"Zoe"', 'client', NULL, NULL, 1, 2, 1482917049133969, 1482917049133969, 1482917049137270, 'completed', '{"name":"Zoe","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL),
('01a2b1aa-2b33-7686-a7d5-3faf0e21f67c', '01a2b1aa-2b2d-7f11-b975-0880da47d9b1', 2, '01a2b1aa-2b2d-7d95-8b88-eee81af3f95a', 'rename', '"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"', 'client', NULL, NULL, 1, 2, 1482917049139557, 1482917049139557, 1482917049146470, 'completed', '{"name":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;","balance":9007199254740993,"migrations":""}', NULL, NULL, NULL, NULL),
('01a2b1aa-2b3f-72e8-bc70-b5f59bd01b23', '01a2b1aa-2b3f-7565-a9c9-17601071a8e3', 1, '', 'add', '{"text":"a<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a', '1432f0cdc1b8fb09a659f7e403858ad601e203c9b511116b1faefb89042e606a', 1, 2, 1482917049151327, 1482917049151327, 1482917049154738, 'completed', '1', NULL, NULL, NULL, NULL),
('01a2b1aa-2b46-76f1-93b5-43f0fe9b85b4', '01a2b1aa-2b46-7975-8789-36d9a64326fd', 1, '', 'add', '{"text":"A<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'A', '35eb96c92d3c79c98036a9c7b23e14631ce08477e0b788ff972b0d7438e931b0', 1, 2, 1482917049158594, 1482917049158594, 1482917049164189, 'completed', '1', NULL, NULL, NULL, NULL),
('01a2b1aa-2b50-77e8-95b6-6816207c1c22', '01a2b1aa-2b50-79f7-afdb-aab6dfbd614b', 1, '', 'add', '{"text":"a <b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'a ', '7f11d710ca9089df610e6889978716e8d51a37a952dc1f5ab44436467753c334', 1, 2, 1482917049168631, 1482917049168631, 1482917049170708, 'completed', '1', NULL, NULL, NULL, NULL),
('01a2b1aa-2b57-7c19-85c6-7f6db3e074ba', '01a2b1aa-2b57-7da1-b42a-f5d4be784fe4', 1, '', 'add', '{"text":"á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'c7609d5e2e123cf4c969104dbee3666ef1206bec0d4f86240d7f68eaae8603d4', 1, 2, 1482917049175874, 1482917049175874, 1482917049182324, 'completed', '1', NULL, NULL, NULL, NULL),
('01a2b1aa-2b61-7be8-bcd5-e46233542c6d', '01a2b1aa-2b61-7e06-b8b2-ae794d6568d4', 1, '', 'add', '{"text":"á<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'á', 'a4682b37d3afab3ee13e878dccf2c2a0d39474d4363627d62c1a25f7114f107d', 1, 2, 1482917049185877, 1482917049185877, 1482917049190270, 'completed', '1', NULL, NULL, NULL, NULL),
('01a2b1aa-2b6c-71f7-ac55-6f8970945e0c', '01a2b1aa-2b6c-7428-a146-0ae0dd42f786', 1, '', 'add', '{"text":"🙂<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙂', 'f2ba10c303a291f83e12566a16f7db0bb75490ce8167564dc9e65811253ed643', 1, 2, 1482917049196216, 1482917049196216, 1482917049199244, 'completed', '1', NULL, NULL, NULL, NULL),
('01a2b1aa-2b72-71a2-9153-a1092387d092', '01a2b1aa-2b72-7386-87be-6ca549effca5', 1, '', 'add', '{"text":"🙃<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '🙃', 'cd2147b33a8b1a3d1966fd8cb4db73db2bbea147e42dddf756c3a00ed17a2c3a', 1, 2, 1482917049202190, 1482917049202190, 1482917049209012, 'completed', '1', NULL, NULL, NULL, NULL),
('01a2b1aa-2b80-7aff-8acc-d81c612f007c', '01a2b1aa-2b80-7d82-9853-e2e5f3ccefbe', 1, '', 'add', '{"text":"''\"\\%_/;--<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', '''"\%_/;--', '92242ef91f93c905ba4f4c862176031f24bdf71847b1b66fdbeae1c7ef99f149', 1, 2, 1482917049216862, 1482917049216862, 1482917049221589, 'completed', '1', NULL, NULL, NULL, NULL),
('01a2b1aa-2b8a-7416-aefc-14c379067c13', '01a2b1aa-2b8a-760f-a9b0-6b7ddf6fe3bb', 1, '', 'add', '{"text":"NULL<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'NULL', '453fa86859f6243fefc214df407efe92ec87c3233f2a1184bdee949f913fada3', 1, 2, 1482917049226377, 1482917049226377, 1482917049229745, 'completed', '1', NULL, NULL, NULL, NULL),
('01a2b1aa-2b91-7998-a1bb-cf8809b424a3', '01a2b1aa-2b91-7ab7-ad3b-2b497ad64d14', 1, '', 'add', '{"text":"üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', 'client', 'üüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüüx', '2f08a72d259a448633976e70d09806451e9ac636c57348ee80d40b096424d4ee', 1, 2, 1482917049233682, 1482917049233682, 1482917049237627, 'completed', '1', NULL, NULL, NULL, NULL),
('01a2b1aa-2b98-7ded-bfef-dda56c459742', '01a2b1aa-2b99-7181-a9b6-f1c75ad13676', 1, '', 'add', '{"text":"a"}', 'client', 'a', 'a5b14c7cc42b41b63b3d58920eb16504c11efff0774ad5d5128312ea6d774797', 1, 2, 1482917049241075, 1482917049241075, 1482917049246317, 'completed', '1', NULL, NULL, NULL, NULL),
('01a2b1aa-2b9f-7efd-a5c3-be97ec564222', '01a2b1aa-2b99-7181-a9b6-f1c75ad13676', 2, '01a2b1aa-2b98-7ded-bfef-dda56c459742', 'add', '{"text":"A"}', 'client', 'A', '06bdea0c8b0b754c2be9d6cfd18a1679264a615ae8c0ba61abe6378e50ce6157', 1, 2, 1482917049249008, 1482917049249008, 1482917049252159, 'completed', '2', NULL, NULL, NULL, NULL),
('01a2b1aa-2bad-7505-910d-8da0159eac06', '01a2b1aa-2b99-7181-a9b6-f1c75ad13676', 3, '01a2b1aa-2b9f-7efd-a5c3-be97ec564222', 'add', '{"text":"a "}', 'client', 'a ', '947969b176f210f275cf399c118e63d23d929a20def283bdebc3e97074417a95', 1, 2, 1482917049261477, 1482917049261477, 1482917049264242, 'completed', '3', NULL, NULL, NULL, NULL),
('01a2b1aa-2bb6-7529-92fa-55e96e3ae462', '01a2b1aa-2b99-7181-a9b6-f1c75ad13676', 4, '01a2b1aa-2bad-7505-910d-8da0159eac06', 'add', '{"text":"rejected","fault":"reject"}', 'client', 'rejected', 'c744cfacc0f0f60ca42f15b2a4a61ed47ffa28084c1335a9a5b5cc4d2099f947', 1, 2, 1482917049270432, 1482917049270432, 1482917049278442, 'rejected', NULL, '{"code":"sold_out","message":"Ausverkauft 🙂","details":{"left":0}}', NULL, NULL, NULL),
('01a2b1aa-2bc6-7be7-9bb9-c9f52dea59bf', '01a2b1aa-2bc6-7ee7-90c5-50a6905012a0', 1, '', 'add', '{"text":"destroyed 1"}', 'client', 'key', 'b55265df972cc69f2763fb67d459b173f535a8cbc2a54944fc9c47a970203c3d', 1, 2, 1482917049286952, 1482917049286952, 1482917049288825, 'completed', '1', NULL, NULL, NULL, NULL),
('01a2b1aa-2bd3-7093-a4f3-91bc27ab7d8a', '01a2b1aa-2bc6-7ee7-90c5-50a6905012a0', 2, '01a2b1aa-2bc6-7be7-9bb9-c9f52dea59bf', 'add', '{"text":"destroyed 2","fault":"give up"}', 'client', NULL, NULL, 1, 2, 1482917049299131, 1482917049299131, 1482917049302234, 'dead', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL),
('01a2b1aa-2bd9-7ccf-9261-38163bcae672', '01a2b1aa-2bc6-7ee7-90c5-50a6905012a0', 3, '01a2b1aa-2bd3-7093-a4f3-91bc27ab7d8a', 'add', '{"text":"destroyed 3"}', 'client', NULL, NULL, 0, 2, 1482917049305918, 1482917049305918, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
('01a2b1aa-2bdd-7baa-8f4d-c8a1b6504856', '01a2b1aa-2bc6-7ee7-90c5-50a6905012a0', 4, '01a2b1aa-2bd9-7ccf-9261-38163bcae672', 'add', '{"text":"destroyed 4"}', 'client', NULL, NULL, 0, 2, 1482917049309847, 1482917049309847, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
('01a2b1aa-2be6-72dc-9cbd-e84137c7f0f6', '01a2b1aa-2be6-750b-b9fe-034f7491dba4', 1, '', 'add', '{"text":"second life"}', 'client', NULL, NULL, 1, 2, 1482917049318313, 1482917049318313, 1482917049320832, 'completed', '1', NULL, NULL, NULL, NULL),
('01a2b1aa-2bf6-744e-b3f5-b843ff901c63', '01a2b1aa-2bf6-7776-91d9-d07cde7a9dc4', 1, '', 'emit', '{"text":"last effect","fault":"hang in the last attempt"}', 'client', NULL, NULL, 1, 2, 1482917049334468, 1482917049334468, 1482917049341887, 'completed', '{}', NULL, NULL, NULL, NULL),
('01a2b1aa-2c01-7753-9c48-1a1f63f9c0f8', '01a2b1aa-2c01-78b7-926d-cda28b344307', 1, '', 'add', '{"text":"lost","fault":"hang in the last attempt"}', 'client', NULL, NULL, 2, 2, 1482917049345549, 1482917049366066, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL),
('01a2b1aa-2c05-7ddb-8c94-6584a0d1c6a7', '01a2b1aa-2c01-78b7-926d-cda28b344307', 2, '01a2b1aa-2c01-7753-9c48-1a1f63f9c0f8', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482917049360765, 1482917049360765, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
('01a2b1aa-2c2a-7347-a1bc-7f844a5a4ca2', '01a2b1aa-2c2a-745c-855d-5db58a9db0cd', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482917049386265, 1482917049386265, 1482917049391297, 'completed', '1', NULL, NULL, NULL, NULL),
('01a2b1aa-2c33-7a1e-9657-e348c7f0064a', '01a2b1aa-2c2a-745c-855d-5db58a9db0cd', 2, '01a2b1aa-2c2a-7347-a1bc-7f844a5a4ca2', 'add', '{"text":"in an hour"}', 'client', NULL, NULL, 0, 2, 1482917049396301, 1482920649396301, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
('01a2b1aa-2c36-7f26-bbc2-a8357b680ae8', '01a2b1aa-2c2a-745c-855d-5db58a9db0cd', 3, '01a2b1aa-2c33-7a1e-9657-e348c7f0064a', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482917049400430, 1482917049400430, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
('01a2b1aa-2c39-7e34-b9f4-aa83d30fe555', '01a2b1aa-2c3a-79fc-99c8-e955bf265a08', 1, '', 'add', '{"text":"too early"}', 'client', NULL, NULL, 0, 2, 1482917049402635, 7258215845678901, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
('01a2b1aa-2c3f-7271-9083-c0c9ce91988a', '01a2b1aa-2c3a-79fc-99c8-e955bf265a08', 2, '01a2b1aa-2c39-7e34-b9f4-aa83d30fe555', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482917049407212, 1482917049407212, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
('01a2b1aa-2c40-7f1e-98ff-3138b2bffaa8', '01a2b1aa-2c41-79a8-abf1-946783532a00', 1, '', 'add', '{"text":"again","fault":"fail"}', 'client', NULL, NULL, 1, 2, 1482917049409614, 1482921041536544, NULL, 'live', NULL, NULL, '*errors.errorString', 'broken: ''é'' \ 🙂', NULL),
('01a2b1aa-2c45-77b3-9907-f01a91690b19', '01a2b1aa-2c41-79a8-abf1-946783532a00', 2, '01a2b1aa-2c40-7f1e-98ff-3138b2bffaa8', 'add', '{"text":"behind"}', 'client', NULL, NULL, 0, 2, 1482917049416837, 1482917049416837, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
('01a2b1aa-2c4a-76fc-8858-a2eb9ffde38e', '01a2b1aa-2c4c-7c66-a9e4-e3aa4f8320ff', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482917049420791, 1482917049420791, 1482917049422903, 'completed', '1', NULL, NULL, NULL, NULL),
('01a2b1aa-2c57-7180-89a9-d58c8fbe425e', '01a2b1aa-2c57-7386-8ea5-8d3f2839f996', 1, '', 'emit', '{"text":"postponed effect","fault":"postpone"}', 'client', NULL, NULL, 1, 2, 1482917049431208, 1482917049431208, 1482917049435828, 'completed', '{}', NULL, NULL, NULL, NULL),
('01a2b1aa-2c67-7bae-af32-0b82877c07e9', '01a2b1aa-2c68-7096-a092-6ef28b739a98', 1, '', 'remind', '{"Key":"","Text":"once","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482917049448020, 1482917049448020, 1482917049454521, 'completed', '{}', NULL, NULL, NULL, NULL),
('01a2b1aa-2c7a-778d-934c-ca6ae17f9259', '01a2b1aa-2c7a-78f8-9c5b-2ea651158c1f', 1, '', 'remind', '{"Key":"🙂","Text":"again","When":{"After":3600000000000,"At":"0001-01-01T00:00:00Z"},"Every":3153600000000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482917049466563, 1482917049466563, 1482917049473026, 'completed', '{}', NULL, NULL, NULL, NULL),
('01a2b1aa-2c86-74d7-b58f-da74481f45b3', '01a2b1aa-2c86-76fa-9e4a-d72cd47c9dc1', 1, '', 'remind', '{"Key":"cancel","Text":"cancelled","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":0,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482917049478430, 1482917049478430, 1482917049483186, 'completed', '{}', NULL, NULL, NULL, NULL),
('01a2b1aa-2c8e-77d3-a2f8-8218b529a439', '01a2b1aa-2c86-76fa-9e4a-d72cd47c9dc1', 2, '01a2b1aa-2c86-74d7-b58f-da74481f45b3', 'remind', '{"Key":"keep","Text":"kept","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":5400000000000,"CatchUp":"all","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482917049486577, 1482917049486577, 1482917049490652, 'completed', '{}', NULL, NULL, NULL, NULL),
('01a2b1aa-2c95-78fa-8c5f-c3b369832c0f', '01a2b1aa-2c86-76fa-9e4a-d72cd47c9dc1', 3, '01a2b1aa-2c8e-77d3-a2f8-8218b529a439', 'remind', '{"Key":"replace","Text":"replaced","When":{"After":0,"At":"2200-01-02T03:04:05.678901Z"},"Every":3600000000000,"CatchUp":"","Cancel":false}', 'client', NULL, NULL, 1, 2, 1482917049493621, 1482917049493621, 1482917049501232, 'completed', '{}', NULL, NULL, NULL, NULL),
('01a2b1aa-2ca4-7c89-a463-d8b2f0848ea4', '01a2b1aa-2ca4-7ea5-a553-d83ae4ee9233', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482917049508934, 1482917049508934, 1482917049519055, 'completed', '1', NULL, NULL, NULL, NULL),
('01a2b1aa-2cb6-7425-9ad3-d78a4c75e198', '01a2b1aa-2ca4-7ea5-a553-d83ae4ee9233', 2, '01a2b1aa-2ca4-7c89-a463-d8b2f0848ea4', 'add', '{"text":"told 1"}', 'client', NULL, NULL, 0, 2, 1482917049526430, 1482917049526430, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
('01a2b1aa-2cba-77c1-a452-b2a6f6fd5454', '01a2b1aa-2ca4-7ea5-a553-d83ae4ee9233', 3, '01a2b1aa-2cb6-7425-9ad3-d78a4c75e198', 'add', '{"text":"told 2"}', 'client', NULL, NULL, 0, 2, 1482917049530575, 1482917049530575, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
('01a2b1aa-2cbd-795a-a310-0dcc4ba6fe8c', '01a2b1aa-2ca4-7ea5-a553-d83ae4ee9233', 4, '01a2b1aa-2cba-77c1-a452-b2a6f6fd5454', 'add', '{"text":"told 3"}', 'client', NULL, NULL, 0, 2, 1482917049533801, 1482917049533801, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
('01a2b1aa-2cc6-782f-af3a-192e621d8dfc', '01a2b1aa-2ca4-7ea5-a553-d83ae4ee9233', 5, '01a2b1aa-2cbd-795a-a310-0dcc4ba6fe8c', 'add', '{"text":"told 4"}', 'client', NULL, NULL, 0, 2, 1482917049542679, 1482917049542679, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
('01a2b1aa-2cc7-72fa-8db6-c79c92a1c4a6', '01a2b1aa-2cc7-73ef-b1a5-600747e56b85', 1, '', 'forward', '{"To":"full","Texts":["sent 1","sent 2"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917049543242, 1482917049543242, 1482917049553394, 'completed', '{}', NULL, NULL, NULL, NULL),
('01a2b1aa-2cd6-752c-af4b-e1644f44a126', '01a2b1aa-2cc7-73ef-b1a5-600747e56b85', 2, '01a2b1aa-2cc7-72fa-8db6-c79c92a1c4a6', 'forward', '{"To":"full","Texts":["sent 3"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917049558378, 1482917049558378, 1482917049563258, 'completed', '{}', NULL, NULL, NULL, NULL),
('01a2b1aa-2cdf-7692-9c12-541ae5f9e488', '01a2b1aa-2cc7-73ef-b1a5-600747e56b85', 3, '01a2b1aa-2cd6-752c-af4b-e1644f44a126', 'forward', '{"To":"full","Texts":["sent 4"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917049568893, 1482917049568893, 1482917049574035, 'completed', '{}', NULL, NULL, NULL, NULL),
('01a2b1aa-2cea-7406-82fe-62c2c07dd7cf', '01a2b1aa-2cea-7537-844a-b10c02a534d1', 1, '', 'forward', '{"To":"receiver","Texts":["1","2","<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917049578322, 1482917049578322, 1482917049582202, 'completed', '{}', NULL, NULL, NULL, NULL),
('01a2b1aa-2cf1-711a-9245-47b3ca884f2a', '01a2b1aa-2cea-7537-844a-b10c02a534d1', 2, '01a2b1aa-2cea-7406-82fe-62c2c07dd7cf', 'forward', '{"To":"keyed receiver","Texts":["once","once"],"Key":"key","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917049585178, 1482917049585178, 1482917049592654, 'completed', '{}', NULL, NULL, NULL, NULL),
('01a2b1aa-2cfc-7cd2-b146-a70ac6b9f2ff', '01a2b1aa-2cea-7537-844a-b10c02a534d1', 3, '01a2b1aa-2cf1-711a-9245-47b3ca884f2a', 'forward', '{"To":"future receiver","Texts":["too early"],"Key":"","At":"2200-01-02T03:04:05.678901Z"}', 'client', NULL, NULL, 1, 2, 1482917049596915, 1482917049596915, 1482917049599762, 'completed', '{}', NULL, NULL, NULL, NULL),
('01a2b1aa-2d07-7d45-9811-d0a19c90d9ac', '01a2b1aa-2cea-7537-844a-b10c02a534d1', 4, '01a2b1aa-2cfc-7cd2-b146-a70ac6b9f2ff', 'forward', '{"To":"traced send","Texts":["send"],"Key":"","At":"0001-01-01T00:00:00Z"}', 'client', NULL, NULL, 1, 2, 1482917049608062, 1482917049608062, 1482917049611607, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}'),
('01a2b1aa-2d13-7ef2-a534-49f74f083191', '01a2b1aa-2d14-7302-8bc1-21ef871b9f11', 1, '', 'add', '{"text":"before"}', 'client', NULL, NULL, 1, 2, 1482917049620173, 1482917049620173, 1482917049622273, 'completed', '1', NULL, NULL, NULL, NULL),
('01a2b1aa-2d1a-75d0-8558-a853d216c202', '01a2b1aa-2d1a-77a5-893f-a94e636fc687', 1, '', 'emit', '{"text":"effect","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1482917049626479, 1482917049626479, 1482917049630546, 'completed', '{}', NULL, NULL, NULL, NULL),
('01a2b1aa-2d25-7e21-8169-7eb96200ec48', '01a2b1aa-2d26-7098-987e-c26d65e2d655', 1, '', 'emit', '{"text":"pending effect"}', 'client', NULL, NULL, 1, 2, 1482917049638011, 1482917049638011, 1482917049641185, 'completed', '{}', NULL, NULL, NULL, NULL),
('01a2b1aa-2d2e-73f4-8623-6afd4523b146', '01a2b1aa-2d2e-76c5-a40b-bbb9481b6803', 1, '', 'emit', '{"text":"traced effect"}', 'client', NULL, NULL, 1, 2, 1482917049646423, 1482917049646423, 1482917049652410, 'completed', '{}', NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}'),
('01a2b1aa-2d37-73a1-ad94-e362f47fc241', '01a2b1aa-2d37-759d-9d50-3ead24515af9', 1, '', 'add', '{"text":"1"}', 'client', NULL, NULL, 1, 2, 1482917049655329, 1482917049655329, 1482917049663051, 'completed', '1', NULL, NULL, NULL, NULL),
('01a2b1aa-2d43-7756-9678-c872cb1462db', '01a2b1aa-2d14-7302-8bc1-21ef871b9f11', 2, '01a2b1aa-2d13-7ef2-a534-49f74f083191', 'add', '{"text":"interrupted","fault":"hang"}', 'client', NULL, NULL, 1, 2, 1482917049667514, 1482917049667514, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
('01a2b1aa-2d48-7591-95e6-c3cca6a5b0da', '01a2b1aa-2d14-7302-8bc1-21ef871b9f11', 3, '01a2b1aa-2d43-7756-9678-c872cb1462db', 'add', '{"text":"behind 1"}', 'client', NULL, NULL, 0, 2, 1482917049672402, 1482917049672402, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
('01a2b1aa-2d49-7b12-9130-5e04367a965a', '01a2b1aa-2d14-7302-8bc1-21ef871b9f11', 4, '01a2b1aa-2d48-7591-95e6-c3cca6a5b0da', 'add', '{"text":"behind 2"}', 'client', NULL, NULL, 0, 2, 1482917049676323, 1482917049676323, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
('01a2b1aa-2d50-717a-a0b1-589ea3e4ff51', '01a2b1aa-2d37-759d-9d50-3ead24515af9', 2, '01a2b1aa-2d37-73a1-ad94-e362f47fc241', 'add', '{"text":"2"}', 'client', NULL, NULL, 0, 2, 1482917049680128, 1482917049680128, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
('01a2b1aa-2d53-7a68-9771-4b16508b8f83', '01a2b1aa-2d37-759d-9d50-3ead24515af9', 3, '01a2b1aa-2d50-717a-a0b1-589ea3e4ff51', 'add', '{"text":"3"}', 'client', NULL, NULL, 0, 2, 1482917049683715, 1482917049683715, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
('01a2b1aa-2d56-760e-854d-6d17f75cc690', '01a2b1aa-2d37-759d-9d50-3ead24515af9', 4, '01a2b1aa-2d53-7a68-9771-4b16508b8f83', 'add', '{"text":"4"}', 'client', NULL, NULL, 0, 2, 1482917049686523, 1482917049686523, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
('01a2b1aa-2d57-7938-9e63-0f557e60d3c3', '01a2b1aa-2d57-7c23-bb0b-1c89fb7e7a55', 1, '', 'add', '{"text":"waiting"}', 'client', 'key', 'ee16dc806b42f0e621ff79874fa432c9d2621022b681e89e1fbb7520948f77df', 0, 2, 1482917049687768, 1482917049687768, NULL, 'live', NULL, NULL, NULL, NULL, NULL),
('01a2b1aa-2d5e-793b-afaa-ae2a16ed57f6', '01a2b1aa-2d5e-7c42-a5da-cecb1069c72f', 1, '', 'add', '{"text":"message"}', 'client', NULL, NULL, 0, 2, 1482917049694777, 1482917049694777, NULL, 'live', NULL, NULL, NULL, NULL, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}');
INSERT INTO lockstep_processes ("id", "kind", "host", "pid", "metadata", "locked", "started_at", "beat_at", "stopped_at", "state") VALUES
('01a2b1aa-2a35-7d78-8eae-bb9e185ed147', 'runtime', 'example', 12786, '{"types":"c075a0252586"}', 1, 1482917048887370, 1482917048887370, NULL, 'running');
INSERT INTO lockstep_queued ("instance_id", "sequence", "message_id") VALUES
('01a2b1aa-2bc6-7ee7-90c5-50a6905012a0', 4, '01a2b1aa-2bdd-7baa-8f4d-c8a1b6504856'),
('01a2b1aa-2c01-78b7-926d-cda28b344307', 2, '01a2b1aa-2c05-7ddb-8c94-6584a0d1c6a7'),
('01a2b1aa-2c2a-745c-855d-5db58a9db0cd', 3, '01a2b1aa-2c36-7f26-bbc2-a8357b680ae8'),
('01a2b1aa-2c3a-79fc-99c8-e955bf265a08', 2, '01a2b1aa-2c3f-7271-9083-c0c9ce91988a'),
('01a2b1aa-2c41-79a8-abf1-946783532a00', 2, '01a2b1aa-2c45-77b3-9907-f01a91690b19'),
('01a2b1aa-2ca4-7ea5-a553-d83ae4ee9233', 3, '01a2b1aa-2cba-77c1-a452-b2a6f6fd5454'),
('01a2b1aa-2ca4-7ea5-a553-d83ae4ee9233', 4, '01a2b1aa-2cbd-795a-a310-0dcc4ba6fe8c'),
('01a2b1aa-2ca4-7ea5-a553-d83ae4ee9233', 5, '01a2b1aa-2cc6-782f-af3a-192e621d8dfc'),
('01a2b1aa-2d14-7302-8bc1-21ef871b9f11', 3, '01a2b1aa-2d48-7591-95e6-c3cca6a5b0da'),
('01a2b1aa-2d14-7302-8bc1-21ef871b9f11', 4, '01a2b1aa-2d49-7b12-9130-5e04367a965a'),
('01a2b1aa-2d37-759d-9d50-3ead24515af9', 3, '01a2b1aa-2d53-7a68-9771-4b16508b8f83'),
('01a2b1aa-2d37-759d-9d50-3ead24515af9', 4, '01a2b1aa-2d56-760e-854d-6d17f75cc690');
INSERT INTO lockstep_ready ("instance_id", "sequence", "message_id", "actor_type", "queue", "priority", "due_at") VALUES
('01a2b1aa-2a4f-7477-9fc6-52045ee68eb7', 2, '01a2b1aa-2a7e-7901-9971-ca7b4df0cdd0', 'log', '', 0, 9223372036854775807),
('01a2b1aa-2a6d-7c68-838e-e5a72a56b00f', 2, '01a2b1aa-2a7f-7be6-a975-737b013069dd', 'log', '', 0, 9223372036854775807),
('01a2b1aa-2c2a-745c-855d-5db58a9db0cd', 2, '01a2b1aa-2c33-7a1e-9657-e348c7f0064a', 'log', '', 0, 1482920649396301),
('01a2b1aa-2c3a-79fc-99c8-e955bf265a08', 1, '01a2b1aa-2c39-7e34-b9f4-aa83d30fe555', 'log', '', 0, 7258215845678901),
('01a2b1aa-2c41-79a8-abf1-946783532a00', 1, '01a2b1aa-2c40-7f1e-98ff-3138b2bffaa8', 'log', '', 0, 1482921041536544),
('01a2b1aa-2ca4-7ea5-a553-d83ae4ee9233', 2, '01a2b1aa-2cb6-7425-9ad3-d78a4c75e198', 'log', '', 0, 9223372036854775807),
('01a2b1aa-2d37-759d-9d50-3ead24515af9', 2, '01a2b1aa-2d50-717a-a0b1-589ea3e4ff51', 'log', '', 0, 1482917049680128),
('01a2b1aa-2d57-7c23-bb0b-1c89fb7e7a55', 1, '01a2b1aa-2d57-7938-9e63-0f557e60d3c3', 'log', '', 0, 1482917049687768),
('01a2b1aa-2d5e-7c42-a5da-cecb1069c72f', 1, '01a2b1aa-2d5e-793b-afaa-ae2a16ed57f6', 'log', '', 0, 1482917049694777);
INSERT INTO lockstep_reminders ("id", "instance_id", "operation", "key", "arguments", "interval", "catch_up", "next_at", "due_at") VALUES
('01a2b1aa-2c6e-7769-9da0-e7f15bd4e458', '01a2b1aa-2c68-7096-a092-6ef28b739a98', 'add', '', '{"text":"once"}', 0, 'latest', 1482920649454521, 1482920649454521),
('01a2b1aa-2c80-7f33-86ce-3d2d78c55226', '01a2b1aa-2c7a-78f8-9c5b-2ea651158c1f', 'add', '🙂', '{"text":"again"}', 3153600000000000, 'latest', 1482920649473026, 1482920649473026),
('01a2b1aa-2c8b-71aa-9636-4d05acf3c2db', '01a2b1aa-2c86-76fa-9e4a-d72cd47c9dc1', 'add', 'cancel', '{"text":"cancelled"}', 0, 'latest', 7258215845678901, 7258215845678901),
('01a2b1aa-2c92-7910-8f87-bc84a39cf82c', '01a2b1aa-2c86-76fa-9e4a-d72cd47c9dc1', 'add', 'keep', '{"text":"kept"}', 5400000000, 'all', 7258215845678901, 7258215845678901),
('01a2b1aa-2c9d-726c-a980-202c8dfb039b', '01a2b1aa-2c86-76fa-9e4a-d72cd47c9dc1', 'add', 'replace', '{"text":"replaced"}', 3600000000, 'latest', 7258215845678901, 7258215845678901);
INSERT INTO lockstep_revocations ("position", "id", "principal", "session", "actor", "revoked_at") VALUES
(1, '01a2b1aa-2bea-7b53-99e4-b15461ad3502', '0a7dFxlEF93KxsMaAw6vTWmv5mx9Jn0Znf6ZtLHbEjg', '', '', 1482917049322761),
(2, '01a2b1aa-2beb-7e71-b39e-872199688ada', '', 'eHlKYOsF_I_Anjes1TxYI0u_B3BEj3J27xBOOet9MRg', '', 1482917049323959),
(3, '01a2b1aa-2bf0-7839-b6ed-061d217069fc', 'mYBOciJh9dwBSzDQId3koMPDknM5j62af7WANoQtWOo', '', 'LgzGAR2ClZNsYhqwsvghyCJptfEWoO0CbrtSgvaV6bM', 1482917049328553);
INSERT INTO lockstep_schema_migrations ("version", "identity", "database", "installed_at") VALUES
(1, 'lockstep-go/sqlite', '01a2b1aa-2a1b-7bea-8cbe-ef1805ee1c63', 1482917048861371),
(2, 'lockstep-go/sqlite', '01a2b1aa-2a1b-7bea-8cbe-ef1805ee1c63', 1482917048861440);
INSERT INTO lockstep_sends ("position", "id", "instance_id", "message_id", "target_type", "target_id", "operation", "arguments", "idempotency_key", "fingerprint", "max_attempts", "available_at", "due_at", "meta") VALUES
(10, '01a2b1aa-2cf8-78b7-be1e-2963fdca100b', '01a2b1aa-2cea-7537-844a-b10c02a534d1', '01a2b1aa-2cf1-711a-9245-47b3ca884f2a', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1482917049592654, 1482917049592654, NULL),
(11, '01a2b1aa-2cff-7b07-8acd-5ea44189696f', '01a2b1aa-2cea-7537-844a-b10c02a534d1', '01a2b1aa-2cfc-7cd2-b146-a70ac6b9f2ff', 'log', 'future receiver', 'add', '{"text":"too early"}', NULL, NULL, 2, 7258215845678901, 1482917049599762, NULL),
(12, '01a2b1aa-2d0b-7830-ac2b-59cd3dc744a4', '01a2b1aa-2cea-7537-844a-b10c02a534d1', '01a2b1aa-2d07-7d45-9811-d0a19c90d9ac', 'log', 'traced send', 'add', '{"text":"send"}', NULL, NULL, 2, 1482917049611607, 1482917049611607, '{"traceparent":"00-ab0000000000000000000000000000cd-0100000000000000-00"}'),
(2, '01a2b1aa-2cd1-74ec-83c4-18f908167589', '01a2b1aa-2cc7-73ef-b1a5-600747e56b85', '01a2b1aa-2cc7-72fa-8db6-c79c92a1c4a6', 'log', 'full', 'add', '{"text":"sent 1"}', NULL, NULL, 2, 1482917049553394, 1482921328467700, NULL),
(3, '01a2b1aa-2cd1-74fd-a370-a0d4f52a4a6b', '01a2b1aa-2cc7-73ef-b1a5-600747e56b85', '01a2b1aa-2cc7-72fa-8db6-c79c92a1c4a6', 'log', 'full', 'add', '{"text":"sent 2"}', NULL, NULL, 2, 1482917049553394, 1482921328467700, NULL),
(4, '01a2b1aa-2cd8-72c6-af4b-286fde44e01c', '01a2b1aa-2cc7-73ef-b1a5-600747e56b85', '01a2b1aa-2cd6-752c-af4b-e1644f44a126', 'log', 'full', 'add', '{"text":"sent 3"}', NULL, NULL, 2, 1482917049563258, 1482921328467700, NULL),
(5, '01a2b1aa-2ce2-7c06-96ab-2a16a4939d49', '01a2b1aa-2cc7-73ef-b1a5-600747e56b85', '01a2b1aa-2cdf-7692-9c12-541ae5f9e488', 'log', 'full', 'add', '{"text":"sent 4"}', NULL, NULL, 2, 1482917049574035, 1482917049574035, NULL),
(6, '01a2b1aa-2cec-793c-86e2-c9dff4a3a333', '01a2b1aa-2cea-7537-844a-b10c02a534d1', '01a2b1aa-2cea-7406-82fe-62c2c07dd7cf', 'log', 'receiver', 'add', '{"text":"1"}', NULL, NULL, 2, 1482917049582202, 1482917049582202, NULL),
(7, '01a2b1aa-2cec-794b-8701-af6ee3ca44bc', '01a2b1aa-2cea-7537-844a-b10c02a534d1', '01a2b1aa-2cea-7406-82fe-62c2c07dd7cf', 'log', 'receiver', 'add', '{"text":"2"}', NULL, NULL, 2, 1482917049582202, 1482917049582202, NULL),
(8, '01a2b1aa-2cec-7950-818e-6bcde54a299c', '01a2b1aa-2cea-7537-844a-b10c02a534d1', '01a2b1aa-2cea-7406-82fe-62c2c07dd7cf', 'log', 'receiver', 'add', '{"text":"<b>&''\"\\ \n\t\u2028 é é 日本語 🙂 %s ? $1 -- ;"}', NULL, NULL, 2, 1482917049582202, 1482917049582202, NULL),
(9, '01a2b1aa-2cf8-786c-add5-251bebfce800', '01a2b1aa-2cea-7537-844a-b10c02a534d1', '01a2b1aa-2cf1-711a-9245-47b3ca884f2a', 'log', 'keyed receiver', 'add', '{"text":"once"}', 'key', '830fcd1c81cdd0c92d721b2b99df09da4e5aabc52c78078c171230fa728ab12c', 2, 1482917049592654, 1482917049592654, NULL);
INSERT INTO lockstep_tombstones ("instance_id", "message_id") VALUES
('01a2b1aa-2bc6-7ee7-90c5-50a6905012a0', '01a2b1aa-2bd3-7093-a4f3-91bc27ab7d8a'),
('01a2b1aa-2bc6-7ee7-90c5-50a6905012a0', '01a2b1aa-2bdd-7baa-8f4d-c8a1b6504856');
COMMIT;

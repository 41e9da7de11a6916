-- What testdata/garden of commit d7421393 has left. Written by TestWriteDumpsOfTables; do not edit.
PRAGMA auto_vacuum = 2;
BEGIN;
CREATE TABLE csv_import_keys (
	import_id text NOT NULL REFERENCES csv_imports ON DELETE CASCADE,
	digest    text NOT NULL,
	target    text NOT NULL, -- the id of a row, or a line of the file
	PRIMARY KEY (import_id, digest, target)
);
CREATE TABLE csv_import_parts (
	import_id text NOT NULL REFERENCES csv_imports ON DELETE CASCADE,
	kind      text NOT NULL,
	position  integer NOT NULL,
	content   bytea NOT NULL,
	PRIMARY KEY (import_id, kind, position)
);
CREATE TABLE csv_import_pieces (
	import_id text NOT NULL REFERENCES csv_imports ON DELETE CASCADE,
	first_row integer NOT NULL, -- the number of rows before this piece
	content   text NOT NULL,    -- JSON
	PRIMARY KEY (import_id, first_row)
);
CREATE TABLE csv_import_problems (
	import_id text NOT NULL REFERENCES csv_imports ON DELETE CASCADE,
	line      integer NOT NULL,
	number    integer NOT NULL, -- orders the problems of a line
	head      text NOT NULL,
	cell      text NOT NULL,
	message   text NOT NULL,
	PRIMARY KEY (import_id, line, number)
);
CREATE TABLE csv_imports (
	id       text PRIMARY KEY,
	user_id  text NOT NULL,
	resource text NOT NULL,    -- the name of the list
	scope    text NOT NULL,    -- the owner or the team of the rows, or ''
	created  bigint NOT NULL,  -- Unix microseconds
	expires  bigint NOT NULL,  -- Unix seconds
	digest   text NOT NULL,    -- of the file
	step     integer NOT NULL, -- each change raises it, so that a job which is repeated or overtaken changes nothing
	state    text NOT NULL,
	stored   integer NOT NULL, -- the number of rows
	document text NOT NULL     -- the whole Import as JSON
);
CREATE TABLE deleted_row_files (
	deleted_id text NOT NULL REFERENCES deleted_rows ON DELETE CASCADE,
	file       text NOT NULL REFERENCES stored_files,
	PRIMARY KEY (deleted_id, file)
);
CREATE TABLE deleted_rows (
	id         text PRIMARY KEY,
	created    bigint NOT NULL, -- Unix microseconds
	table_name text NOT NULL,
	row_id     text NOT NULL,
	user_id    text NOT NULL,
	deletion   text NOT NULL,   -- is equal for rows that were deleted together
	title      text NOT NULL,
	content    text NOT NULL    -- JSON
);
CREATE TABLE gardeners (id text PRIMARY KEY, name text NOT NULL);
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
CREATE TABLE plants (
		id text PRIMARY KEY, created bigint NOT NULL, name text NOT NULL, height integer NOT NULL, photo text REFERENCES stored_files
	);
CREATE TABLE row_history (
	id         text PRIMARY KEY,
	created    bigint NOT NULL,  -- Unix microseconds
	table_name text NOT NULL,
	row_id     text NOT NULL,
	number     integer NOT NULL, -- from 1 for each row
	user_id    text NOT NULL,    -- '' for a job without a user
	kind       text NOT NULL,
	changes    text NOT NULL     -- JSON
);
CREATE TABLE stored_files (
	description text PRIMARY KEY, -- an actors.File as JSON
	store_key   text NOT NULL UNIQUE
);
CREATE TABLE tasks (
		id text PRIMARY KEY, created bigint NOT NULL, plant_id text NOT NULL REFERENCES plants ON DELETE CASCADE,
		position integer NOT NULL, name text NOT NULL
	);
CREATE INDEX csv_imports_by_digest ON csv_imports (digest);
CREATE INDEX csv_imports_by_user ON csv_imports (user_id, created);
CREATE INDEX deleted_row_files_by_file ON deleted_row_files (file);
CREATE INDEX deleted_rows_by_row ON deleted_rows (row_id, table_name);
CREATE INDEX deleted_rows_by_table ON deleted_rows (table_name, created, id);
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
CREATE INDEX plants_by_photo ON plants (photo);
CREATE INDEX row_history_by_row ON row_history (row_id, table_name, number);
INSERT INTO csv_import_parts ("import_id", "kind", "position", "content") VALUES
('MQ753N3XQNU4MBCWADYWAHJ6BE', 'written 0', 0, '[{"id":"LKF2WLMCV7ATWDKTHFW6YN6EWP","version":"ir1d4N5QONUhs3GG","line":2,"cells":"BwbHG4Uy_PJhuwlS"},{"id":"D53D6Y7V6NRUIQ2IZPD5OPGFNG","version":"CS1S8EfZCwt_egRA","line":3,"cells":"Lxo0mif-PupOFSbH"}]'),
('PAEL2WXVOOGW55QP4FEQBH56ZI', 'file', 0, x'4e0061006d0065002c004800650069006700680074000a0052006f007300e9002c0035000a00'),
('PAEL2WXVOOGW55QP4FEQBH56ZI', 'keys', 0, '[{"v":"-uefNq7hd6ZwQH54"}]'),
('QJIQ3RIC2M3UERQTPA7LZO3P3Z', 'file', 0, 'Name,Height
Ivy,300
'),
('QJIQ3RIC2M3UERQTPA7LZO3P3Z', 'keys', 0, '[{"v":"vl-YvIMAn02-eujv"}]'),
('QZSQIN6TCRMGGXLSKMRVY6CCA5', 'file', 0, x'4e616d652c4865696768740a4df66872652c32300a4c65656b2c6d7563680a'),
('QZSQIN6TCRMGGXLSKMRVY6CCA5', 'keys', 0, '[{"v":"C5fS00U_9wbXb3OC"},{}]'),
('QZSQIN6TCRMGGXLSKMRVY6CCA5', 'plan', 0, '{"3":{"action":"skip"}}'),
('QZSQIN6TCRMGGXLSKMRVY6CCA5', 'skipped', 0, '[{"line":3,"cells":["Leek","much"]}]'),
('VJWDFO6OREOXXQHGZCLQRPOKHW', 'file', 0, x'4e616d652c4865696768740a416c6feb2c33300a');
INSERT INTO csv_import_pieces ("import_id", "first_row", "content") VALUES
('PAEL2WXVOOGW55QP4FEQBH56ZI', 0, '[{"line":2,"cells":["Rosé","5"]}]'),
('QJIQ3RIC2M3UERQTPA7LZO3P3Z', 0, '[{"line":2,"cells":["Ivy","300"]}]'),
('QZSQIN6TCRMGGXLSKMRVY6CCA5', 0, '[{"line":2,"cells":["Möhre","20"]},{"line":3,"cells":["Leek","much"]}]'),
('VJWDFO6OREOXXQHGZCLQRPOKHW', 0, '[{"line":2,"cells":["Aloë","30"]}]');
INSERT INTO csv_import_problems ("import_id", "line", "number", "head", "cell", "message") VALUES
('QZSQIN6TCRMGGXLSKMRVY6CCA5', 3, 0, 'Height', 'much', '“Height” must be a whole number, such as 12.');
INSERT INTO csv_imports ("id", "user_id", "resource", "scope", "created", "expires", "digest", "step", "state", "stored", "document") VALUES
('MQ753N3XQNU4MBCWADYWAHJ6BE', 'ada', 'plants', '', 1799435475871576, 1800040277, 'ad3409aa63ebe9e425a04756cc4d463d5a6a9ed60e86613b1d5dca433b7f0ddd', 5, 'done', 2, '{"resource":"","user_id":"ada","scope":"","id":"MQ753N3XQNU4MBCWADYWAHJ6BE","step":5,"job_step":5,"state":"done","list":"/plants","name":"done.csv","uploaded":"2027-01-08T19:11:15.871353688Z","digest":"ad3409aa63ebe9e425a04756cc4d463d5a6a9ed60e86613b1d5dca433b7f0ddd","presets":null,"format":{"encoding":"UTF-8","has_bom":false,"separator":44,"head_line":1,"titles":0},"survey":{"start":null,"end":null,"usual_cells":2},"odd_lines":null,"omitted":0,"columns":[{"head":"Name","samples":["Oak","Elm"],"dates":{},"numbers":{},"words":["Oak","Elm"]},{"head":"Height","samples":["900","700"],"dates":{},"numbers":{}}],"rows":2,"short_rows":0,"is_export":false,"fields":["name","height"],"answers":null,"has_stored":true,"key_fields":null,"width":5,"may_update":false,"may_undo":true,"position":0,"new":2,"changed":0,"equal":0,"changes":0,"skipped":0,"updatable":0,"problems":0,"has_links":false,"stored":2,"updated":0,"late":0,"to_line":3,"written":2,"pass":0,"taken_back":0,"kept":0}'),
('PAEL2WXVOOGW55QP4FEQBH56ZI', 'ada', 'plants', '', 1799435479402805, 1799521879, '68fd3f754208e1640c9602cf504cae65af0dcfe7a6c594c041c7b4cf1eeee618', 3, 'checked', 0, '{"resource":"","user_id":"ada","scope":"","id":"PAEL2WXVOOGW55QP4FEQBH56ZI","step":3,"job_step":3,"state":"checked","list":"/plants","name":"utf16.csv","uploaded":"2027-01-08T19:11:19.402668223Z","digest":"68fd3f754208e1640c9602cf504cae65af0dcfe7a6c594c041c7b4cf1eeee618","presets":null,"format":{"encoding":"UTF-16","has_bom":false,"separator":44,"head_line":1,"titles":0},"survey":{"start":[{"line":1,"text":"Name · Height"},{"line":2,"text":"Rosé · 5"}],"end":[{"line":2,"text":"Rosé · 5"}],"usual_cells":2},"odd_lines":null,"omitted":0,"columns":[{"head":"Name","samples":["Rosé"],"dates":{},"numbers":{},"words":["Rosé"]},{"head":"Height","samples":["5"],"dates":{},"numbers":{}}],"rows":1,"short_rows":0,"is_export":false,"fields":["name","height"],"answers":null,"has_stored":true,"key_fields":null,"width":5,"may_update":false,"may_undo":true,"position":0,"new":1,"changed":0,"equal":0,"changes":0,"skipped":0,"updatable":0,"problems":0,"has_links":false,"stored":0,"updated":0,"late":0,"to_line":0,"written":0,"pass":0,"taken_back":0,"kept":0}'),
('QJIQ3RIC2M3UERQTPA7LZO3P3Z', 'ada', 'plants', '', 1799435480018747, 1800040280, '5ee5dc5c1e69f3507a1135b9e6a7f37a596dd2d7814cc78676e056d0c7e60f45', 4, 'storing', 0, '{"resource":"","user_id":"ada","scope":"","id":"QJIQ3RIC2M3UERQTPA7LZO3P3Z","step":4,"job_step":4,"state":"storing","list":"/plants","name":"confirmed.csv","uploaded":"2027-01-08T19:11:19.985033085Z","digest":"5ee5dc5c1e69f3507a1135b9e6a7f37a596dd2d7814cc78676e056d0c7e60f45","presets":null,"format":{"encoding":"UTF-8","has_bom":false,"separator":44,"head_line":1,"titles":0},"survey":{"spellings":[{"encoding":"UTF-8","words":null}],"start":[{"line":1,"text":"Name · Height"},{"line":2,"text":"Ivy · 300"}],"end":[{"line":2,"text":"Ivy · 300"}],"usual_cells":2},"odd_lines":null,"omitted":0,"columns":[{"head":"Name","samples":["Ivy"],"dates":{},"numbers":{},"words":["Ivy"]},{"head":"Height","samples":["300"],"dates":{},"numbers":{}}],"rows":1,"short_rows":0,"is_export":false,"fields":["name","height"],"answers":null,"has_stored":true,"key_fields":null,"width":5,"may_update":false,"may_undo":true,"position":0,"new":1,"changed":0,"equal":0,"changes":0,"skipped":0,"updatable":0,"problems":0,"has_links":false,"stored":0,"updated":0,"late":0,"to_line":0,"written":0,"pass":0,"taken_back":0,"kept":0}'),
('QZSQIN6TCRMGGXLSKMRVY6CCA5', 'ada', 'plants', '', 1799435478297299, 1799521879, '6edb07180ebf5f7468028c4c4f438e9b57c7e5cfc4a9bb4e653ae0f28927af74', 5, 'checked', 0, '{"resource":"","user_id":"ada","scope":"","id":"QZSQIN6TCRMGGXLSKMRVY6CCA5","step":5,"job_step":5,"state":"checked","list":"/plants","name":"answered.csv","uploaded":"2027-01-08T19:11:18.296941459Z","digest":"6edb07180ebf5f7468028c4c4f438e9b57c7e5cfc4a9bb4e653ae0f28927af74","presets":null,"format":{"encoding":"Windows-1252","has_bom":false,"separator":44,"head_line":1,"titles":0},"survey":{"spellings":[{"encoding":"Windows-1252","words":["Möhre"]},{"encoding":"Windows-1251","words":["Mцhre"]},{"encoding":"Mac Roman","words":["Mˆhre"]},{"encoding":"GB18030","words":["M鰄re"]},{"encoding":"Big5","words":["M鐬re"]},{"encoding":"Windows-1253","words":["Mφhre"]},{"encoding":"Windows-1255","words":["Mצhre"]},{"encoding":"Windows-1256","words":["Mِhre"]},{"encoding":"Windows-874","words":["M๖hre"]},{"encoding":"DOS-850","words":["M÷hre"]},{"encoding":"DOS-866","words":["MЎhre"]},{"encoding":"KOI8-R","words":["MЖhre"]}],"doubts_encoding":true,"start":[{"line":1,"text":"Name · Height"},{"line":2,"text":"Möhre · 20"},{"line":3,"text":"Leek · much"}],"end":[{"line":2,"text":"Möhre · 20"},{"line":3,"text":"Leek · much"}],"usual_cells":2},"odd_lines":null,"omitted":0,"columns":[{"head":"Name","samples":["Möhre","Leek"],"dates":{},"numbers":{},"words":["Möhre","Leek"]},{"head":"Height","samples":["20","much"],"dates":{},"numbers":{},"words":["much"]}],"rows":2,"short_rows":0,"is_export":false,"fields":["name","height"],"answers":{"encoding":"Windows-1252"},"has_stored":true,"key_fields":null,"width":5,"may_update":false,"may_undo":true,"position":0,"new":1,"changed":0,"equal":0,"changes":0,"skipped":1,"updatable":0,"problems":1,"has_links":false,"stored":0,"updated":0,"late":0,"to_line":0,"written":0,"pass":0,"taken_back":0,"kept":0}'),
('VJWDFO6OREOXXQHGZCLQRPOKHW', 'ada', 'plants', '', 1799435477465341, 1799521877, '083ce4badec1416a1831de45a1fb8a8cdb0c100a9a08f9c88bc05dbf8dd7342e', 1, 'asking', 0, '{"resource":"","user_id":"ada","scope":"","id":"VJWDFO6OREOXXQHGZCLQRPOKHW","step":1,"job_step":1,"state":"asking","list":"/plants","name":"asking.csv","uploaded":"2027-01-08T19:11:17.436230883Z","digest":"083ce4badec1416a1831de45a1fb8a8cdb0c100a9a08f9c88bc05dbf8dd7342e","presets":null,"format":{"encoding":"Windows-1252","has_bom":false,"separator":44,"head_line":1,"titles":0},"survey":{"spellings":[{"encoding":"Windows-1252","words":["Aloë"]},{"encoding":"Windows-1251","words":["Aloл"]},{"encoding":"Mac Roman","words":["AloÎ"]},{"encoding":"Windows-1253","words":["Aloλ"]},{"encoding":"Windows-1255","words":["Aloכ"]},{"encoding":"Windows-1257","words":["Aloė"]},{"encoding":"Windows-874","words":["Alo๋"]},{"encoding":"DOS-850","words":["AloÙ"]},{"encoding":"DOS-866","words":["Aloы"]},{"encoding":"KOI8-R","words":["AloК"]}],"doubts_encoding":true,"start":[{"line":1,"text":"Name · Height"},{"line":2,"text":"Aloë · 30"}],"end":[{"line":2,"text":"Aloë · 30"}],"usual_cells":2},"odd_lines":null,"omitted":0,"columns":[{"head":"Name","samples":["Aloë"],"dates":{},"numbers":{},"words":["Aloë"]},{"head":"Height","samples":["30"],"dates":{},"numbers":{}}],"rows":1,"short_rows":0,"is_export":false,"fields":["name","height"],"answers":null,"has_stored":true,"key_fields":null,"width":5,"may_update":false,"may_undo":true,"position":0,"new":0,"changed":0,"equal":0,"changes":0,"skipped":0,"updatable":0,"problems":0,"has_links":false,"stored":0,"updated":0,"late":0,"to_line":0,"written":0,"pass":0,"taken_back":0,"kept":0}');
INSERT INTO deleted_row_files ("deleted_id", "file") VALUES
('2ZN4USNW65K44HD3YGW6WYHQJH', '{"key":"04b15f9d926c52b9e144aaf00a224b4dac97fc3a","name":"Bindweed.txt","size":10,"type":"text/plain","digest":"b66fa288f0062760d04710c879de637b56edf38213546028875d3e21d72b227a"}');
INSERT INTO deleted_rows ("id", "created", "table_name", "row_id", "user_id", "deletion", "title", "content") VALUES
('2ZN4USNW65K44HD3YGW6WYHQJH', 1799435475268470, 'plants', 'ALW5BQCCZ5CORUQP4URGMHZCST', 'ada', 'EE4EVC5BPASJ4U4TXCOP2CXF4D', 'Bindweed', '{"columns":{"created":{"text":"1799435475213596","type":"integer"},"height":{"text":"40","type":"integer"},"id":{"text":"ALW5BQCCZ5CORUQP4URGMHZCST"},"name":{"text":"Bindweed"},"photo":{"text":"{\"key\":\"04b15f9d926c52b9e144aaf00a224b4dac97fc3a\",\"name\":\"Bindweed.txt\",\"size\":10,\"type\":\"text/plain\",\"digest\":\"b66fa288f0062760d04710c879de637b56edf38213546028875d3e21d72b227a\"}"}},"title":{"text":"Bindweed"},"shown":{"height":{"text":"40"},"name":{"text":"Bindweed"},"photo":{"text":"Bindweed.txt"}},"lines":{"tasks":[{"columns":{"created":{"text":"1799435475213683","type":"integer"},"id":{"text":"LHLHO2G3K6KATMMBIA4GSIH2GA"},"name":{"text":"Water"},"plant_id":{"text":"ALW5BQCCZ5CORUQP4URGMHZCST"},"position":{"text":"0","type":"integer"}},"title":{"text":"Water"},"shown":{"name":{"text":"Water"}}},{"columns":{"created":{"text":"1799435475214073","type":"integer"},"id":{"text":"SKMT7AC4ZPSGKNZSNREW2XB4LN"},"name":{"text":"Cut"},"plant_id":{"text":"ALW5BQCCZ5CORUQP4URGMHZCST"},"position":{"text":"1","type":"integer"}},"title":{"text":"Cut"},"shown":{"name":{"text":"Cut"}}}]},"struct":"main.Plant","deleted":1799435475246845492}');
INSERT INTO gardeners ("id", "name") VALUES
('ada', 'Ada');
INSERT INTO lockstep_additive_schema_migrations ("version", "installed_at") VALUES
(3, 1799435472288225),
(4, 1799435472288648);
INSERT INTO lockstep_instances ("id", "actor_type", "actor_id", "head_sequence", "next_sequence", "head_id", "tail", "owner", "token", "generation", "lease_until", "paused_at", "revision", "message_id", "broadcast_revision", "broadcast_message_id", "history_id", "created_at", "last_used_at", "codec", "state_version", "state") VALUES
('01a2f6b6-574d-7bfc-bc98-59cc9807166c', 'lockstep:schedule', 'find_unused_files', 2, 2, '', '01a2f6b6-574d-73be-bb0b-626492904185', NULL, NULL, 1, -1342347828, NULL, 1, '01a2f6b6-574d-73be-bb0b-626492904185', 0, '', '', 1799435474765473, 1799435474814468, 'json', 1, '{"schedules":{"d3df0f70f906":{"id":"d3df0f70f906","calendar":"UTC 47 * * * *","arguments":{},"fingerprint":"3bea339dc6b78abdb664a06f2f20b93f41a1f0a1ee230d4d828a34762bb6d041","since":"2027-01-08T19:11:14.765473Z"}},"owners":{"d3df0f70f906":{"programs":["github.com/lockstep-go/lockstep/app"],"program":"github.com/lockstep-go/lockstep/app","deploy_from":"2027-01-08T19:11:13.921205Z"}}}'),
('01a2f6b6-6cab-793f-91bc-530d65df7db9', 'job:import_rows', '01a2f6b6-6cab-7781-9469-57a02b29ac0a', 2, 2, '', '01a2f6b6-6cab-7781-9469-57a02b29ac0a', NULL, NULL, 1, -1033107003, NULL, 1, '01a2f6b6-6cab-7781-9469-57a02b29ac0a', 0, '', '', 1799435480235563, 1799435480297175, 'json', 1, '{"effects":["01a2f6b6-6cab-7781-9469-57a02b29ac0a"]}'),
('01a2f6b6-6d49-7836-87a6-94c955aced33', 'job:import_rows', '01a2f6b6-6d49-7632-bbeb-f06006a48725', 2, 2, '', '01a2f6b6-6d49-7632-bbeb-f06006a48725', NULL, NULL, 1, -1158343296, NULL, 1, '01a2f6b6-6d49-7632-bbeb-f06006a48725', 0, '', '', 1799435480393488, 1799435480432809, 'json', 1, '{"effects":["01a2f6b6-6d49-7632-bbeb-f06006a48725"]}'),
('01a2f6b6-6e14-7c9b-aea7-ece1dbe8b8b4', 'job:import_rows', '01a2f6b6-6e11-78cd-b7c4-bc3c91e82027', 1, 2, '01a2f6b6-6e11-78cd-b7c4-bc3c91e82027', '01a2f6b6-6e11-78cd-b7c4-bc3c91e82027', NULL, NULL, 0, 0, NULL, 0, '', 0, '', '', 1799435480596700, 1799435480596700, 'json', 0, NULL);
INSERT INTO lockstep_key_changes ("source", "n", "recent") VALUES
('csv_import_parts/import_id/#0', 2089029, '#05485e0b068b7e6'),
('csv_import_parts/import_id/#3', 1047495, '#af24203a920fb91'),
('csv_import_parts/import_id/#5', 1832664, '#cfbcc255a3ee8ae'),
('csv_import_parts/import_id/#b', 2811002, '#96d7d1ba6b0c6e4'),
('csv_import_parts/import_id/#c', 766182, '#7f7dc1c8f28c220'),
('csv_import_pieces/import_id/#0', 1206759, '#05485e0aa444273'),
('csv_import_pieces/import_id/#3', 374547, '#af242038b490ff4'),
('csv_import_pieces/import_id/#5', 90611, '#cfbcc2509942fe4'),
('csv_import_pieces/import_id/#b', 1017446, '#96d7d1bbd4e40ae'),
('csv_import_pieces/import_id/#c', 681405, '#7f7dc1c395e71e1'),
('csv_import_problems/import_id/#0', 843321, '#05485e0e46b1bff'),
('csv_imports/user_id/#6', 28950011, '#fd15dc6a12930ad');
INSERT INTO lockstep_messages ("id", "instance_id", "sequence", "previous", "operation", "arguments", "origin", "idempotency_key", "fingerprint", "attempts", "max_attempts", "enqueued_at", "available_at", "finished_at", "status", "result", "rejection", "error_kind", "error_text", "meta", "caller", "priority", "history", "history_before") VALUES
('01a2f6b6-574d-73be-bb0b-626492904185', '01a2f6b6-574d-7bfc-bc98-59cc9807166c', 1, '', 'update', '[{"id":"d3df0f70f906","calendar":"UTC 47 * * * *","arguments":{},"fingerprint":"3bea339dc6b78abdb664a06f2f20b93f41a1f0a1ee230d4d828a34762bb6d041"}]', 'client', NULL, NULL, 1, 100, 1799435474765473, 1799435474765473, 1799435474814468, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b6-6cab-7781-9469-57a02b29ac0a', '01a2f6b6-6cab-793f-91bc-530d65df7db9', 1, '', 'run', '{"import_id":"QJIQ3RIC2M3UERQTPA7LZO3P3Z","number":1}', 'client', NULL, NULL, 1, 5, 1799435480235563, 1799435480235563, 1799435480297175, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b6-6d49-7632-bbeb-f06006a48725', '01a2f6b6-6d49-7836-87a6-94c955aced33', 1, '', 'run', '{"import_id":"QJIQ3RIC2M3UERQTPA7LZO3P3Z","number":2}', 'client', NULL, NULL, 1, 5, 1799435480393488, 1799435480393488, 1799435480432809, 'completed', '{}', NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL),
('01a2f6b6-6e11-78cd-b7c4-bc3c91e82027', '01a2f6b6-6e14-7c9b-aea7-ece1dbe8b8b4', 1, '', 'run', '{"import_id":"QJIQ3RIC2M3UERQTPA7LZO3P3Z","number":4}', 'client', NULL, NULL, 0, 5, 1799435480596700, 1799435480596700, NULL, 'live', NULL, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL);
INSERT INTO lockstep_processes ("id", "kind", "host", "pid", "metadata", "locked", "started_at", "beat_at", "stopped_at", "watched_until", "questions", "state") VALUES
('01a2f6b6-4fdd-7708-89e6-26b6bed93acf', 'runtime', 'example', 14500, '{"types":"f1cf164f99aa","run":"ended","schedules":["d3df0f70f906"],"main":"github.com/lockstep-go/lockstep/app","executable":"w5bg4MnohloShbfY"}', 1, 1799435473121157, 1799435480527100, NULL, 0, NULL, 'draining');
INSERT INTO lockstep_ready ("instance_id", "actor_type", "priority", "due_at") VALUES
('01a2f6b6-6e14-7c9b-aea7-ece1dbe8b8b4', 'job:import_rows', 0, 1799435480596700);
INSERT INTO lockstep_reminders ("instance_id", "operation", "key", "actor_type", "arguments", "interval", "calendar", "catch_up", "next_at", "due_at", "tries") VALUES
('01a2f6b6-574d-7bfc-bc98-59cc9807166c', 'due', 'd3df0f70f906', 'lockstep:schedule', '"d3df0f70f906"', 0, 'UTC 47 * * * *', 'latest', 1799437620000000, 1799437620000000, 0);
INSERT INTO lockstep_row_changes ("source", "n") VALUES
('csv_import_parts', 848432),
('csv_import_pieces', 318074),
('csv_import_problems', 1032566),
('csv_imports', 478955),
('deleted_rows', 522931),
('deleted_rows/rows', 693851),
('gardeners', 796384),
('plants', 207199),
('plants/rows', 5222764),
('row_history', 329249),
('row_history/rows', 3273198),
('tasks', 697376),
('tasks/rows', 2903111);
INSERT INTO lockstep_schema_migrations ("version", "identity", "database", "installed_at") VALUES
(1, 'lockstep-go/sqlite', '01a2f6b6-4d49-7da0-829b-c4984fbb6457', 1799435472201897),
(2, 'lockstep-go/sqlite', '01a2f6b6-4d9f-7f3b-9c32-c830156ba05e', 1799435472288001);
INSERT INTO lockstep_writes ("id", "digest", "expires_at", "result") VALUES
('01a2f6b6-5a5f-7766-9b6d-9ee2befefc05', '', 1799435475558868, 'null'),
('01a2f6b6-5b9f-7594-ae09-8a7e6c0a2f73', '', 1799435475871400, 'null'),
('01a2f6b6-5c2e-70fa-b079-fba336a60736', '', 1799435476014293, 'null'),
('01a2f6b6-5c9f-7008-8ab1-a34c44eb647a', '', 1799435476127125, 'null'),
('01a2f6b6-5d40-79aa-b799-79f9e6fbf816', '', 1799435476288667, 'null'),
('01a2f6b6-5dd6-7622-befe-f65eae43dfbc', '', 1799435476438432, 'null'),
('01a2f6b6-5e8d-75fd-b9ce-ff2a83256636', '', 1799435476621419, 'null'),
('01a2f6b6-60aa-7a74-810f-a125fe67f4dd', '', 1799435477162771, 'null'),
('01a2f6b6-6156-723f-b861-d0be44bdf4e2', '', 1799435477334224, 'null'),
('01a2f6b6-61d9-72ee-bb44-2847581b5891', '', 1799435477465236, 'null'),
('01a2f6b6-6245-7ec4-929b-0477900787b0', '', 1799435477574114, 'null'),
('01a2f6b6-62c2-7bb9-b2d2-9b379156eeb2', '', 1799435477699442, 'null'),
('01a2f6b6-632e-75e2-99bf-12a85312677b', '', 1799435477806492, 'null'),
('01a2f6b6-6350-7f15-984d-b68327588569', '', 1799435477841186, 'null'),
('01a2f6b6-63a2-7bf1-9bd6-117d6f489791', '', 1799435477924823, 'null'),
('01a2f6b6-6518-7ee5-95a7-2a8cb72778e0', '', 1799435478297122, 'null'),
('01a2f6b6-6574-7371-80ef-2a70e7ccadbe', '', 1799435478388347, 'null'),
('01a2f6b6-65df-79d8-9431-3d6b42ab7f34', '', 1799435478504656, 'null'),
('01a2f6b6-662b-7eea-9861-52911874c6f6', '', 1799435478572017, 'null'),
('01a2f6b6-6787-7368-92c7-f5a63e928c70', '', 1799435478919253, 'null'),
('01a2f6b6-67ca-7768-aff5-64870eefcf4b', '', 1799435479001852, 'null'),
('01a2f6b6-683b-71d5-a53b-57af4419065e', '', 1799435479099148, 'null'),
('01a2f6b6-6896-7f2f-bf26-cc6229e455c1', '', 1799435479191028, 'null'),
('01a2f6b6-6908-7625-ac64-8c637f704f9e', '', 1799435479304650, 'null'),
('01a2f6b6-696a-7a51-b6a6-8bdb427c2c75', '', 1799435479402704, 'null'),
('01a2f6b6-69fc-737f-abff-ed6778bf8c46', '', 1799435479548302, 'null'),
('01a2f6b6-6a02-7d57-82b4-521d59094796', '', 1799435479555077, 'null'),
('01a2f6b6-6a2e-790f-aa12-0c662c18b993', '', 1799435479598626, 'null'),
('01a2f6b6-6a88-7ca4-a310-ae9b0153129f', '', 1799435479688856, 'null'),
('01a2f6b6-6b03-7df1-9ba0-554e44b51cc1', '', 1799435479830771, 'null'),
('01a2f6b6-6bb1-70a9-b67c-1d3d5de034fd', '', 1799435479985110, 'null'),
('01a2f6b6-6c37-7b59-9ec9-0036d7a99fb1', '', 1799435480119804, 'null'),
('01a2f6b6-6c67-7de2-8e93-f071c865b6c0', '', 1799435480168047, 'null'),
('01a2f6b6-6cab-7228-a49a-ac3efcb03f5e', '', 1799435480235170, 'null'),
('01a2f6b6-6d16-7676-8160-198229fe0882', '', 1799435480342456, 'null'),
('01a2f6b6-6d8a-7cd1-b5ce-747fecfeba3f', '', 1799435480458910, 'null'),
('form:3vm3txorlromjXbIGPNMAMsJxOKLONXNA--YN2-sc4w', '90LFxuStm4-lO43nfvKdQQ', 1802027480592970, '{}'),
('form:4eHKj2sXGHlbLg8wFVNGUdDNlOmRQCSU9j4LmCYomHg', 'Ot3QYZPcZh0t1HiuX00Gvg', 1802027478775086, '{}'),
('form:9o8-hpJykVgciWGnE1hRP144TM3lbXKWqXWGWUAE5rM', 'dHutY7gK1u34Y44-Nw8tDA', 1802027475050933, '{}'),
('form:Gg2cppJVTe9AbWd5tJ4mtWQobX-F1VwKlvwnQI7_sCk', 'SoXpXCswp_lXAxfmhoGvMA', 1802027476901992, '{}'),
('form:aqlhwuXcY_ltqID_6EcyzZ5Yh8_aye-14Ojwuv_usCA', 'Uw4WEEk9fLLzVl704C-_LQ', 1802027475212972, '{}');
INSERT INTO plants ("id", "created", "name", "height", "photo") VALUES
('C4L2DTMDYHHLPXUKGXJYRRAV4E', 1799435475051988, 'Fern', 40, '{"key":"e84266dde7015b9b6b14005459d92303910c4e9c","name":"Fern.txt","size":6,"type":"text/plain","digest":"39685d4bd4cf1d88db64c076b8860e92921d14d65080fdd113cf18fee19cdca8"}'),
('D53D6Y7V6NRUIQ2IZPD5OPGFNG', 1799435477163589, 'Elm', 700, NULL),
('LKF2WLMCV7ATWDKTHFW6YN6EWP', 1799435477163332, 'Oak', 900, NULL);
INSERT INTO row_history ("id", "created", "table_name", "row_id", "number", "user_id", "kind", "changes") VALUES
('MCKJYE7ZTXDHKKXT62YGAX3NEJ', 1799435475053258, 'plants', 'C4L2DTMDYHHLPXUKGXJYRRAV4E', 2, 'ada', 'update', '{"fields":[{"name":"height","from":{"text":"0"},"to":{"text":"40"}}],"lines":[{"kind":"insert","name":"tasks","title":{"text":"Cut"},"fields":[{"name":"name","from":{"text":""},"to":{"text":"Cut"}}]}]}'),
('MMPS73JLDAAGZKMBVZ3TG3DCPX', 1799435477163640, 'plants', 'D53D6Y7V6NRUIQ2IZPD5OPGFNG', 1, 'ada', 'insert', '{}'),
('NWIEZEPJZ5TB2L7SWJJVMGQI4G', 1799435477163453, 'plants', 'LKF2WLMCV7ATWDKTHFW6YN6EWP', 1, 'ada', 'insert', '{}'),
('RTB5WSQLSCLW6YIUVVL5FFHOBW', 1799435475308233, 'plants', 'ALW5BQCCZ5CORUQP4URGMHZCST', 3, 'ada', 'delete', '{}'),
('VZR54RMPNHL5DYXVJERIW7H32E', 1799435475052356, 'plants', 'C4L2DTMDYHHLPXUKGXJYRRAV4E', 1, 'ada', 'insert', '{}'),
('WCTSGSJN7E7ANOFLTNAWNSUOZB', 1799435475214218, 'plants', 'ALW5BQCCZ5CORUQP4URGMHZCST', 2, 'ada', 'update', '{"fields":[{"name":"height","from":{"text":"0"},"to":{"text":"40"}}],"lines":[{"kind":"insert","name":"tasks","title":{"text":"Cut"},"fields":[{"name":"name","from":{"text":""},"to":{"text":"Cut"}}]}]}'),
('YHF4VSNHYTLK5SENASVNLSWMIH', 1799435475213748, 'plants', 'ALW5BQCCZ5CORUQP4URGMHZCST', 1, 'ada', 'insert', '{}');
INSERT INTO stored_files ("description", "store_key") VALUES
('{"key":"04b15f9d926c52b9e144aaf00a224b4dac97fc3a","name":"Bindweed.txt","size":10,"type":"text/plain","digest":"b66fa288f0062760d04710c879de637b56edf38213546028875d3e21d72b227a"}', '04b15f9d926c52b9e144aaf00a224b4dac97fc3a'),
('{"key":"e84266dde7015b9b6b14005459d92303910c4e9c","name":"Fern.txt","size":6,"type":"text/plain","digest":"39685d4bd4cf1d88db64c076b8860e92921d14d65080fdd113cf18fee19cdca8"}', 'e84266dde7015b9b6b14005459d92303910c4e9c');
INSERT INTO tasks ("id", "created", "plant_id", "position", "name") VALUES
('STRX73AVJWKUQJYUUO33AFV5XE', 1799435475052165, 'C4L2DTMDYHHLPXUKGXJYRRAV4E', 0, 'Water'),
('ZPGVIDYH4PCRGCLRSFNJT4RQCN', 1799435475053052, 'C4L2DTMDYHHLPXUKGXJYRRAV4E', 1, 'Cut');
CREATE TRIGGER lockstep_live_csv_import_parts_import_id_before_insert_42524a8b BEFORE INSERT ON "csv_import_parts"
WHEN EXISTS (SELECT 1 FROM "csv_import_parts" WHERE ("import_id" = NEW."import_id" COLLATE "BINARY" AND "kind" = NEW."kind" COLLATE "BINARY" AND "position" = NEW."position" COLLATE "BINARY") AND "import_id" IS NOT NEW."import_id") BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('csv_import_parts', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
CREATE TRIGGER lockstep_live_csv_import_parts_import_id_before_update_de7568b0 BEFORE UPDATE ON "csv_import_parts"
WHEN EXISTS (SELECT 1 FROM "csv_import_parts" WHERE ("import_id" = NEW."import_id" COLLATE "BINARY" AND "kind" = NEW."kind" COLLATE "BINARY" AND "position" = NEW."position" COLLATE "BINARY") AND "import_id" IS NOT NEW."import_id" AND "import_id" IS NOT OLD."import_id") BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('csv_import_parts', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
CREATE TRIGGER lockstep_live_csv_import_parts_import_id_delete_ba2b02d7 AFTER DELETE ON "csv_import_parts" BEGIN
  INSERT INTO lockstep_key_changes (source, n, recent)
  WITH RECURSIVE h (rest, hash) AS (
    SELECT lower(rtrim(coalesce(OLD."import_id", ''))) || '   ',
      CASE WHEN typeof(OLD."import_id") IN ('blob', 'real') OR OLD."import_id" GLOB '*[^ -~]*' THEN NULL ELSE 0 END
    UNION ALL SELECT substr(rest, 5), ((((hash * 1021 + unicode(rest)) * 1021 + unicode(substr(rest, 2))) % 268435399
      * 1021 + unicode(substr(rest, 3))) * 1021 + unicode(substr(rest, 4))) % 268435399 FROM h WHERE length(rest) > 3)
  SELECT 'csv_import_parts/import_id/#' || coalesce(substr('0123456789abcdef', hash % 16 + 1, 1), ''), 1 + (random() & 1048575),
    printf('#%07x%08x', hash, random() & 4294967295) FROM h WHERE length(rest) <= 3
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n,
    recent = substr(replace(recent, substr(recent, instr(recent || excluded.recent, substr(excluded.recent, 1, 8)), 16), '') || excluded.recent, -256);
END;
CREATE TRIGGER lockstep_live_csv_import_parts_import_id_insert_e9f88ae6 AFTER INSERT ON "csv_import_parts" BEGIN
  INSERT INTO lockstep_key_changes (source, n, recent)
  WITH RECURSIVE h (rest, hash) AS (
    SELECT lower(rtrim(coalesce(NEW."import_id", ''))) || '   ',
      CASE WHEN typeof(NEW."import_id") IN ('blob', 'real') OR NEW."import_id" GLOB '*[^ -~]*' THEN NULL ELSE 0 END
    UNION ALL SELECT substr(rest, 5), ((((hash * 1021 + unicode(rest)) * 1021 + unicode(substr(rest, 2))) % 268435399
      * 1021 + unicode(substr(rest, 3))) * 1021 + unicode(substr(rest, 4))) % 268435399 FROM h WHERE length(rest) > 3)
  SELECT 'csv_import_parts/import_id/#' || coalesce(substr('0123456789abcdef', hash % 16 + 1, 1), ''), 1 + (random() & 1048575),
    printf('#%07x%08x', hash, random() & 4294967295) FROM h WHERE length(rest) <= 3
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n,
    recent = substr(replace(recent, substr(recent, instr(recent || excluded.recent, substr(excluded.recent, 1, 8)), 16), '') || excluded.recent, -256);
END;
CREATE TRIGGER lockstep_live_csv_import_parts_import_id_update_2ba427ab AFTER UPDATE ON "csv_import_parts"
WHEN OLD."import_id" IS NOT NEW."import_id" BEGIN
  INSERT INTO lockstep_key_changes (source, n, recent)
  WITH RECURSIVE h (rest, hash) AS (
    SELECT lower(rtrim(coalesce(OLD."import_id", ''))) || '   ',
      CASE WHEN typeof(OLD."import_id") IN ('blob', 'real') OR OLD."import_id" GLOB '*[^ -~]*' THEN NULL ELSE 0 END
    UNION ALL SELECT substr(rest, 5), ((((hash * 1021 + unicode(rest)) * 1021 + unicode(substr(rest, 2))) % 268435399
      * 1021 + unicode(substr(rest, 3))) * 1021 + unicode(substr(rest, 4))) % 268435399 FROM h WHERE length(rest) > 3)
  SELECT 'csv_import_parts/import_id/#' || coalesce(substr('0123456789abcdef', hash % 16 + 1, 1), ''), 1 + (random() & 1048575),
    printf('#%07x%08x', hash, random() & 4294967295) FROM h WHERE length(rest) <= 3
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n,
    recent = substr(replace(recent, substr(recent, instr(recent || excluded.recent, substr(excluded.recent, 1, 8)), 16), '') || excluded.recent, -256);
END;
CREATE TRIGGER lockstep_live_csv_import_parts_import_id_update_c978f6eb AFTER UPDATE ON "csv_import_parts" BEGIN
  INSERT INTO lockstep_key_changes (source, n, recent)
  WITH RECURSIVE h (rest, hash) AS (
    SELECT lower(rtrim(coalesce(NEW."import_id", ''))) || '   ',
      CASE WHEN typeof(NEW."import_id") IN ('blob', 'real') OR NEW."import_id" GLOB '*[^ -~]*' THEN NULL ELSE 0 END
    UNION ALL SELECT substr(rest, 5), ((((hash * 1021 + unicode(rest)) * 1021 + unicode(substr(rest, 2))) % 268435399
      * 1021 + unicode(substr(rest, 3))) * 1021 + unicode(substr(rest, 4))) % 268435399 FROM h WHERE length(rest) > 3)
  SELECT 'csv_import_parts/import_id/#' || coalesce(substr('0123456789abcdef', hash % 16 + 1, 1), ''), 1 + (random() & 1048575),
    printf('#%07x%08x', hash, random() & 4294967295) FROM h WHERE length(rest) <= 3
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n,
    recent = substr(replace(recent, substr(recent, instr(recent || excluded.recent, substr(excluded.recent, 1, 8)), 16), '') || excluded.recent, -256);
END;
CREATE TRIGGER lockstep_live_csv_import_pieces_import_id_before_inser_a645fbda BEFORE INSERT ON "csv_import_pieces"
WHEN EXISTS (SELECT 1 FROM "csv_import_pieces" WHERE ("import_id" = NEW."import_id" COLLATE "BINARY" AND "first_row" = NEW."first_row" COLLATE "BINARY") AND "import_id" IS NOT NEW."import_id") BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('csv_import_pieces', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
CREATE TRIGGER lockstep_live_csv_import_pieces_import_id_before_updat_40276b65 BEFORE UPDATE ON "csv_import_pieces"
WHEN EXISTS (SELECT 1 FROM "csv_import_pieces" WHERE ("import_id" = NEW."import_id" COLLATE "BINARY" AND "first_row" = NEW."first_row" COLLATE "BINARY") AND "import_id" IS NOT NEW."import_id" AND "import_id" IS NOT OLD."import_id") BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('csv_import_pieces', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
CREATE TRIGGER lockstep_live_csv_import_pieces_import_id_delete_24d56c18 AFTER DELETE ON "csv_import_pieces" BEGIN
  INSERT INTO lockstep_key_changes (source, n, recent)
  WITH RECURSIVE h (rest, hash) AS (
    SELECT lower(rtrim(coalesce(OLD."import_id", ''))) || '   ',
      CASE WHEN typeof(OLD."import_id") IN ('blob', 'real') OR OLD."import_id" GLOB '*[^ -~]*' THEN NULL ELSE 0 END
    UNION ALL SELECT substr(rest, 5), ((((hash * 1021 + unicode(rest)) * 1021 + unicode(substr(rest, 2))) % 268435399
      * 1021 + unicode(substr(rest, 3))) * 1021 + unicode(substr(rest, 4))) % 268435399 FROM h WHERE length(rest) > 3)
  SELECT 'csv_import_pieces/import_id/#' || coalesce(substr('0123456789abcdef', hash % 16 + 1, 1), ''), 1 + (random() & 1048575),
    printf('#%07x%08x', hash, random() & 4294967295) FROM h WHERE length(rest) <= 3
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n,
    recent = substr(replace(recent, substr(recent, instr(recent || excluded.recent, substr(excluded.recent, 1, 8)), 16), '') || excluded.recent, -256);
END;
CREATE TRIGGER lockstep_live_csv_import_pieces_import_id_insert_13bc021a AFTER INSERT ON "csv_import_pieces" BEGIN
  INSERT INTO lockstep_key_changes (source, n, recent)
  WITH RECURSIVE h (rest, hash) AS (
    SELECT lower(rtrim(coalesce(NEW."import_id", ''))) || '   ',
      CASE WHEN typeof(NEW."import_id") IN ('blob', 'real') OR NEW."import_id" GLOB '*[^ -~]*' THEN NULL ELSE 0 END
    UNION ALL SELECT substr(rest, 5), ((((hash * 1021 + unicode(rest)) * 1021 + unicode(substr(rest, 2))) % 268435399
      * 1021 + unicode(substr(rest, 3))) * 1021 + unicode(substr(rest, 4))) % 268435399 FROM h WHERE length(rest) > 3)
  SELECT 'csv_import_pieces/import_id/#' || coalesce(substr('0123456789abcdef', hash % 16 + 1, 1), ''), 1 + (random() & 1048575),
    printf('#%07x%08x', hash, random() & 4294967295) FROM h WHERE length(rest) <= 3
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n,
    recent = substr(replace(recent, substr(recent, instr(recent || excluded.recent, substr(excluded.recent, 1, 8)), 16), '') || excluded.recent, -256);
END;
CREATE TRIGGER lockstep_live_csv_import_pieces_import_id_update_8cc81314 AFTER UPDATE ON "csv_import_pieces" BEGIN
  INSERT INTO lockstep_key_changes (source, n, recent)
  WITH RECURSIVE h (rest, hash) AS (
    SELECT lower(rtrim(coalesce(NEW."import_id", ''))) || '   ',
      CASE WHEN typeof(NEW."import_id") IN ('blob', 'real') OR NEW."import_id" GLOB '*[^ -~]*' THEN NULL ELSE 0 END
    UNION ALL SELECT substr(rest, 5), ((((hash * 1021 + unicode(rest)) * 1021 + unicode(substr(rest, 2))) % 268435399
      * 1021 + unicode(substr(rest, 3))) * 1021 + unicode(substr(rest, 4))) % 268435399 FROM h WHERE length(rest) > 3)
  SELECT 'csv_import_pieces/import_id/#' || coalesce(substr('0123456789abcdef', hash % 16 + 1, 1), ''), 1 + (random() & 1048575),
    printf('#%07x%08x', hash, random() & 4294967295) FROM h WHERE length(rest) <= 3
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n,
    recent = substr(replace(recent, substr(recent, instr(recent || excluded.recent, substr(excluded.recent, 1, 8)), 16), '') || excluded.recent, -256);
END;
CREATE TRIGGER lockstep_live_csv_import_pieces_import_id_update_c0519959 AFTER UPDATE ON "csv_import_pieces"
WHEN OLD."import_id" IS NOT NEW."import_id" BEGIN
  INSERT INTO lockstep_key_changes (source, n, recent)
  WITH RECURSIVE h (rest, hash) AS (
    SELECT lower(rtrim(coalesce(OLD."import_id", ''))) || '   ',
      CASE WHEN typeof(OLD."import_id") IN ('blob', 'real') OR OLD."import_id" GLOB '*[^ -~]*' THEN NULL ELSE 0 END
    UNION ALL SELECT substr(rest, 5), ((((hash * 1021 + unicode(rest)) * 1021 + unicode(substr(rest, 2))) % 268435399
      * 1021 + unicode(substr(rest, 3))) * 1021 + unicode(substr(rest, 4))) % 268435399 FROM h WHERE length(rest) > 3)
  SELECT 'csv_import_pieces/import_id/#' || coalesce(substr('0123456789abcdef', hash % 16 + 1, 1), ''), 1 + (random() & 1048575),
    printf('#%07x%08x', hash, random() & 4294967295) FROM h WHERE length(rest) <= 3
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n,
    recent = substr(replace(recent, substr(recent, instr(recent || excluded.recent, substr(excluded.recent, 1, 8)), 16), '') || excluded.recent, -256);
END;
CREATE TRIGGER lockstep_live_csv_import_problems_import_id_before_ins_19cedd9f BEFORE INSERT ON "csv_import_problems"
WHEN EXISTS (SELECT 1 FROM "csv_import_problems" WHERE ("import_id" = NEW."import_id" COLLATE "BINARY" AND "line" = NEW."line" COLLATE "BINARY" AND "number" = NEW."number" COLLATE "BINARY") AND "import_id" IS NOT NEW."import_id") BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('csv_import_problems', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
CREATE TRIGGER lockstep_live_csv_import_problems_import_id_before_upd_a640707b BEFORE UPDATE ON "csv_import_problems"
WHEN EXISTS (SELECT 1 FROM "csv_import_problems" WHERE ("import_id" = NEW."import_id" COLLATE "BINARY" AND "line" = NEW."line" COLLATE "BINARY" AND "number" = NEW."number" COLLATE "BINARY") AND "import_id" IS NOT NEW."import_id" AND "import_id" IS NOT OLD."import_id") BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('csv_import_problems', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
CREATE TRIGGER lockstep_live_csv_import_problems_import_id_delete_db33c8b1 AFTER DELETE ON "csv_import_problems" BEGIN
  INSERT INTO lockstep_key_changes (source, n, recent)
  WITH RECURSIVE h (rest, hash) AS (
    SELECT lower(rtrim(coalesce(OLD."import_id", ''))) || '   ',
      CASE WHEN typeof(OLD."import_id") IN ('blob', 'real') OR OLD."import_id" GLOB '*[^ -~]*' THEN NULL ELSE 0 END
    UNION ALL SELECT substr(rest, 5), ((((hash * 1021 + unicode(rest)) * 1021 + unicode(substr(rest, 2))) % 268435399
      * 1021 + unicode(substr(rest, 3))) * 1021 + unicode(substr(rest, 4))) % 268435399 FROM h WHERE length(rest) > 3)
  SELECT 'csv_import_problems/import_id/#' || coalesce(substr('0123456789abcdef', hash % 16 + 1, 1), ''), 1 + (random() & 1048575),
    printf('#%07x%08x', hash, random() & 4294967295) FROM h WHERE length(rest) <= 3
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n,
    recent = substr(replace(recent, substr(recent, instr(recent || excluded.recent, substr(excluded.recent, 1, 8)), 16), '') || excluded.recent, -256);
END;
CREATE TRIGGER lockstep_live_csv_import_problems_import_id_insert_99296883 AFTER INSERT ON "csv_import_problems" BEGIN
  INSERT INTO lockstep_key_changes (source, n, recent)
  WITH RECURSIVE h (rest, hash) AS (
    SELECT lower(rtrim(coalesce(NEW."import_id", ''))) || '   ',
      CASE WHEN typeof(NEW."import_id") IN ('blob', 'real') OR NEW."import_id" GLOB '*[^ -~]*' THEN NULL ELSE 0 END
    UNION ALL SELECT substr(rest, 5), ((((hash * 1021 + unicode(rest)) * 1021 + unicode(substr(rest, 2))) % 268435399
      * 1021 + unicode(substr(rest, 3))) * 1021 + unicode(substr(rest, 4))) % 268435399 FROM h WHERE length(rest) > 3)
  SELECT 'csv_import_problems/import_id/#' || coalesce(substr('0123456789abcdef', hash % 16 + 1, 1), ''), 1 + (random() & 1048575),
    printf('#%07x%08x', hash, random() & 4294967295) FROM h WHERE length(rest) <= 3
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n,
    recent = substr(replace(recent, substr(recent, instr(recent || excluded.recent, substr(excluded.recent, 1, 8)), 16), '') || excluded.recent, -256);
END;
CREATE TRIGGER lockstep_live_csv_import_problems_import_id_update_150a9fc9 AFTER UPDATE ON "csv_import_problems" BEGIN
  INSERT INTO lockstep_key_changes (source, n, recent)
  WITH RECURSIVE h (rest, hash) AS (
    SELECT lower(rtrim(coalesce(NEW."import_id", ''))) || '   ',
      CASE WHEN typeof(NEW."import_id") IN ('blob', 'real') OR NEW."import_id" GLOB '*[^ -~]*' THEN NULL ELSE 0 END
    UNION ALL SELECT substr(rest, 5), ((((hash * 1021 + unicode(rest)) * 1021 + unicode(substr(rest, 2))) % 268435399
      * 1021 + unicode(substr(rest, 3))) * 1021 + unicode(substr(rest, 4))) % 268435399 FROM h WHERE length(rest) > 3)
  SELECT 'csv_import_problems/import_id/#' || coalesce(substr('0123456789abcdef', hash % 16 + 1, 1), ''), 1 + (random() & 1048575),
    printf('#%07x%08x', hash, random() & 4294967295) FROM h WHERE length(rest) <= 3
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n,
    recent = substr(replace(recent, substr(recent, instr(recent || excluded.recent, substr(excluded.recent, 1, 8)), 16), '') || excluded.recent, -256);
END;
CREATE TRIGGER lockstep_live_csv_import_problems_import_id_update_edb7735c AFTER UPDATE ON "csv_import_problems"
WHEN OLD."import_id" IS NOT NEW."import_id" BEGIN
  INSERT INTO lockstep_key_changes (source, n, recent)
  WITH RECURSIVE h (rest, hash) AS (
    SELECT lower(rtrim(coalesce(OLD."import_id", ''))) || '   ',
      CASE WHEN typeof(OLD."import_id") IN ('blob', 'real') OR OLD."import_id" GLOB '*[^ -~]*' THEN NULL ELSE 0 END
    UNION ALL SELECT substr(rest, 5), ((((hash * 1021 + unicode(rest)) * 1021 + unicode(substr(rest, 2))) % 268435399
      * 1021 + unicode(substr(rest, 3))) * 1021 + unicode(substr(rest, 4))) % 268435399 FROM h WHERE length(rest) > 3)
  SELECT 'csv_import_problems/import_id/#' || coalesce(substr('0123456789abcdef', hash % 16 + 1, 1), ''), 1 + (random() & 1048575),
    printf('#%07x%08x', hash, random() & 4294967295) FROM h WHERE length(rest) <= 3
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n,
    recent = substr(replace(recent, substr(recent, instr(recent || excluded.recent, substr(excluded.recent, 1, 8)), 16), '') || excluded.recent, -256);
END;
CREATE TRIGGER lockstep_live_csv_imports_user_id_before_insert_d94e7f92 BEFORE INSERT ON "csv_imports"
WHEN EXISTS (SELECT 1 FROM "csv_imports" WHERE ("id" = NEW."id" COLLATE "BINARY") AND "user_id" IS NOT NEW."user_id") BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('csv_imports', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
CREATE TRIGGER lockstep_live_csv_imports_user_id_before_update_d33d0837 BEFORE UPDATE ON "csv_imports"
WHEN EXISTS (SELECT 1 FROM "csv_imports" WHERE ("id" = NEW."id" COLLATE "BINARY") AND "user_id" IS NOT NEW."user_id" AND "user_id" IS NOT OLD."user_id") BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('csv_imports', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
CREATE TRIGGER lockstep_live_csv_imports_user_id_delete_81656e93 AFTER DELETE ON "csv_imports" BEGIN
  INSERT INTO lockstep_key_changes (source, n, recent)
  WITH RECURSIVE h (rest, hash) AS (
    SELECT lower(rtrim(coalesce(OLD."user_id", ''))) || '   ',
      CASE WHEN typeof(OLD."user_id") IN ('blob', 'real') OR OLD."user_id" GLOB '*[^ -~]*' THEN NULL ELSE 0 END
    UNION ALL SELECT substr(rest, 5), ((((hash * 1021 + unicode(rest)) * 1021 + unicode(substr(rest, 2))) % 268435399
      * 1021 + unicode(substr(rest, 3))) * 1021 + unicode(substr(rest, 4))) % 268435399 FROM h WHERE length(rest) > 3)
  SELECT 'csv_imports/user_id/#' || coalesce(substr('0123456789abcdef', hash % 16 + 1, 1), ''), 1 + (random() & 1048575),
    printf('#%07x%08x', hash, random() & 4294967295) FROM h WHERE length(rest) <= 3
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n,
    recent = substr(replace(recent, substr(recent, instr(recent || excluded.recent, substr(excluded.recent, 1, 8)), 16), '') || excluded.recent, -256);
END;
CREATE TRIGGER lockstep_live_csv_imports_user_id_insert_21f36482 AFTER INSERT ON "csv_imports" BEGIN
  INSERT INTO lockstep_key_changes (source, n, recent)
  WITH RECURSIVE h (rest, hash) AS (
    SELECT lower(rtrim(coalesce(NEW."user_id", ''))) || '   ',
      CASE WHEN typeof(NEW."user_id") IN ('blob', 'real') OR NEW."user_id" GLOB '*[^ -~]*' THEN NULL ELSE 0 END
    UNION ALL SELECT substr(rest, 5), ((((hash * 1021 + unicode(rest)) * 1021 + unicode(substr(rest, 2))) % 268435399
      * 1021 + unicode(substr(rest, 3))) * 1021 + unicode(substr(rest, 4))) % 268435399 FROM h WHERE length(rest) > 3)
  SELECT 'csv_imports/user_id/#' || coalesce(substr('0123456789abcdef', hash % 16 + 1, 1), ''), 1 + (random() & 1048575),
    printf('#%07x%08x', hash, random() & 4294967295) FROM h WHERE length(rest) <= 3
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n,
    recent = substr(replace(recent, substr(recent, instr(recent || excluded.recent, substr(excluded.recent, 1, 8)), 16), '') || excluded.recent, -256);
END;
CREATE TRIGGER lockstep_live_csv_imports_user_id_update_5e238011 AFTER UPDATE ON "csv_imports" BEGIN
  INSERT INTO lockstep_key_changes (source, n, recent)
  WITH RECURSIVE h (rest, hash) AS (
    SELECT lower(rtrim(coalesce(NEW."user_id", ''))) || '   ',
      CASE WHEN typeof(NEW."user_id") IN ('blob', 'real') OR NEW."user_id" GLOB '*[^ -~]*' THEN NULL ELSE 0 END
    UNION ALL SELECT substr(rest, 5), ((((hash * 1021 + unicode(rest)) * 1021 + unicode(substr(rest, 2))) % 268435399
      * 1021 + unicode(substr(rest, 3))) * 1021 + unicode(substr(rest, 4))) % 268435399 FROM h WHERE length(rest) > 3)
  SELECT 'csv_imports/user_id/#' || coalesce(substr('0123456789abcdef', hash % 16 + 1, 1), ''), 1 + (random() & 1048575),
    printf('#%07x%08x', hash, random() & 4294967295) FROM h WHERE length(rest) <= 3
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n,
    recent = substr(replace(recent, substr(recent, instr(recent || excluded.recent, substr(excluded.recent, 1, 8)), 16), '') || excluded.recent, -256);
END;
CREATE TRIGGER lockstep_live_csv_imports_user_id_update_6eed1cca AFTER UPDATE ON "csv_imports"
WHEN OLD."user_id" IS NOT NEW."user_id" BEGIN
  INSERT INTO lockstep_key_changes (source, n, recent)
  WITH RECURSIVE h (rest, hash) AS (
    SELECT lower(rtrim(coalesce(OLD."user_id", ''))) || '   ',
      CASE WHEN typeof(OLD."user_id") IN ('blob', 'real') OR OLD."user_id" GLOB '*[^ -~]*' THEN NULL ELSE 0 END
    UNION ALL SELECT substr(rest, 5), ((((hash * 1021 + unicode(rest)) * 1021 + unicode(substr(rest, 2))) % 268435399
      * 1021 + unicode(substr(rest, 3))) * 1021 + unicode(substr(rest, 4))) % 268435399 FROM h WHERE length(rest) > 3)
  SELECT 'csv_imports/user_id/#' || coalesce(substr('0123456789abcdef', hash % 16 + 1, 1), ''), 1 + (random() & 1048575),
    printf('#%07x%08x', hash, random() & 4294967295) FROM h WHERE length(rest) <= 3
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n,
    recent = substr(replace(recent, substr(recent, instr(recent || excluded.recent, substr(excluded.recent, 1, 8)), 16), '') || excluded.recent, -256);
END;
CREATE TRIGGER lockstep_live_deleted_rows_delete_49367878 AFTER DELETE ON "deleted_rows" BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('deleted_rows/rows', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
CREATE TRIGGER lockstep_live_deleted_rows_insert_77ed5e16 AFTER INSERT ON "deleted_rows" BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('deleted_rows/rows', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
CREATE TRIGGER lockstep_live_deleted_rows_update_d575bd4b AFTER UPDATE ON "deleted_rows" BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('deleted_rows/rows', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
CREATE TRIGGER lockstep_live_gardeners_delete_a438abaf AFTER DELETE ON "gardeners" BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('gardeners/rows', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
CREATE TRIGGER lockstep_live_gardeners_insert_65ab02b1 AFTER INSERT ON "gardeners" BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('gardeners/rows', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
CREATE TRIGGER lockstep_live_gardeners_update_fc3db3f5 AFTER UPDATE ON "gardeners" BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('gardeners/rows', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
CREATE TRIGGER lockstep_live_plants_delete_86b7be29 AFTER DELETE ON "plants" BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('plants/rows', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
CREATE TRIGGER lockstep_live_plants_insert_dfba91be AFTER INSERT ON "plants" BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('plants/rows', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
CREATE TRIGGER lockstep_live_plants_update_f2561187 AFTER UPDATE ON "plants" BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('plants/rows', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
CREATE TRIGGER lockstep_live_row_history_delete_af77cb38 AFTER DELETE ON "row_history" BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('row_history/rows', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
CREATE TRIGGER lockstep_live_row_history_insert_c1f7d164 AFTER INSERT ON "row_history" BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('row_history/rows', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
CREATE TRIGGER lockstep_live_row_history_update_84a06526 AFTER UPDATE ON "row_history" BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('row_history/rows', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
CREATE TRIGGER lockstep_live_tasks_delete_53716803 AFTER DELETE ON "tasks" BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('tasks/rows', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
CREATE TRIGGER lockstep_live_tasks_insert_007b8c02 AFTER INSERT ON "tasks" BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('tasks/rows', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
CREATE TRIGGER lockstep_live_tasks_update_b9c9f4cd AFTER UPDATE ON "tasks" BEGIN
  INSERT INTO lockstep_row_changes (source, n) VALUES ('tasks/rows', 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n;
END;
COMMIT;
UPDATE csv_import_parts SET content = CAST(content AS blob);

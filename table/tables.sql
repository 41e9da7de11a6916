-- The tables of CreateTables. The starter's migrations create the same ones, and also tie csv_imports to its users.

-- Each column with a file is a foreign key to this table. So the database knows whether any row still has a file.
CREATE TABLE IF NOT EXISTS stored_files (
	description text PRIMARY KEY, -- an actors.File as JSON
	store_key   text NOT NULL UNIQUE
);

-- Each import is kept here, from the upload until some days after its end.
CREATE TABLE IF NOT EXISTS csv_imports (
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
CREATE INDEX IF NOT EXISTS csv_imports_by_user ON csv_imports (user_id, created);
CREATE INDEX IF NOT EXISTS csv_imports_by_digest ON csv_imports (digest);

-- The rows of the file, until the import ends.
CREATE TABLE IF NOT EXISTS csv_import_pieces (
	import_id text NOT NULL REFERENCES csv_imports ON DELETE CASCADE,
	first_row integer NOT NULL, -- the number of rows before this piece
	content   text NOT NULL,    -- JSON
	PRIMARY KEY (import_id, first_row)
);

-- The labels and unique values that the check has seen, until the import ends.
CREATE TABLE IF NOT EXISTS csv_import_keys (
	import_id text NOT NULL REFERENCES csv_imports ON DELETE CASCADE,
	digest    text NOT NULL,
	target    text NOT NULL, -- the id of a row, or a line of the file
	PRIMARY KEY (import_id, digest, target)
);

-- The bytes of the file, what the check has planned, and what the user can download or take back.
CREATE TABLE IF NOT EXISTS csv_import_parts (
	import_id text NOT NULL REFERENCES csv_imports ON DELETE CASCADE,
	kind      text NOT NULL,
	position  integer NOT NULL,
	content   bytea NOT NULL,
	PRIMARY KEY (import_id, kind, position)
);

CREATE TABLE IF NOT EXISTS csv_import_problems (
	import_id text NOT NULL REFERENCES csv_imports ON DELETE CASCADE,
	line      integer NOT NULL,
	number    integer NOT NULL, -- orders the problems of a line
	head      text NOT NULL,
	cell      text NOT NULL,
	message   text NOT NULL,
	PRIMARY KEY (import_id, line, number)
);

-- Each write of a table with a history. This table and the next also need the column of each scope that has such tables.
CREATE TABLE IF NOT EXISTS row_history (
	id         text PRIMARY KEY,
	created    bigint NOT NULL,  -- Unix microseconds
	table_name text NOT NULL,
	row_id     text NOT NULL,
	number     integer NOT NULL, -- from 1 for each row
	user_id    text NOT NULL,    -- '' for a job without a user
	kind       text NOT NULL,
	changes    text NOT NULL     -- JSON
);
CREATE INDEX IF NOT EXISTS row_history_by_row ON row_history (row_id, table_name, number);

-- A deleted row with its lines, for 30 days.
CREATE TABLE IF NOT EXISTS deleted_rows (
	id         text PRIMARY KEY,
	created    bigint NOT NULL, -- Unix microseconds
	table_name text NOT NULL,
	row_id     text NOT NULL,
	user_id    text NOT NULL,
	deletion   text NOT NULL,   -- is equal for rows that were deleted together
	title      text NOT NULL,
	content    text NOT NULL    -- JSON
);
CREATE INDEX IF NOT EXISTS deleted_rows_by_row ON deleted_rows (row_id, table_name);
CREATE INDEX IF NOT EXISTS deleted_rows_by_table ON deleted_rows (table_name, created, id);

-- These rows keep the files of a deleted row from being deleted.
CREATE TABLE IF NOT EXISTS deleted_row_files (
	deleted_id text NOT NULL REFERENCES deleted_rows ON DELETE CASCADE,
	file       text NOT NULL REFERENCES stored_files,
	PRIMARY KEY (deleted_id, file)
);
CREATE INDEX IF NOT EXISTS deleted_row_files_by_file ON deleted_row_files (file);

-- A row has an entry while it meets the condition of RunWhile, so that it gets one run for that time.
CREATE TABLE IF NOT EXISTS row_runs (
	actor_type text NOT NULL,
	row_id     text NOT NULL,
	period     text NOT NULL,    -- random; the run has it too
	has_left   boolean NOT NULL, -- the run's own step has made the row leave the condition
	PRIMARY KEY (actor_type, row_id)
);

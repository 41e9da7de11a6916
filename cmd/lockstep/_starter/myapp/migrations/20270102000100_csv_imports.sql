-- +goose Up
-- Package internal/csvimport keeps each import here, from the upload until some days after its end.
CREATE TABLE csv_imports (
	id       text PRIMARY KEY,
	user_id  text NOT NULL REFERENCES users ON DELETE CASCADE,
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
CREATE INDEX csv_imports_by_user ON csv_imports (user_id, created);
CREATE INDEX csv_imports_by_digest ON csv_imports (digest);

-- The rows of the file, until the import ends.
CREATE TABLE csv_import_pieces (
	import_id text NOT NULL REFERENCES csv_imports ON DELETE CASCADE,
	first_row integer NOT NULL, -- the number of rows before this piece
	content   text NOT NULL,    -- JSON
	PRIMARY KEY (import_id, first_row)
);

-- The labels and unique values that the check has seen, until the import ends.
CREATE TABLE csv_import_keys (
	import_id text NOT NULL REFERENCES csv_imports ON DELETE CASCADE,
	digest    text NOT NULL,
	target    text NOT NULL, -- the id of a row, or a line of the file
	PRIMARY KEY (import_id, digest, target)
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

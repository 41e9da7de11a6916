-- +goose Up
-- An import keeps here the bytes of its file, what its check has planned, and what its user can download or take back.
CREATE TABLE csv_import_parts (
	import_id text NOT NULL REFERENCES csv_imports ON DELETE CASCADE,
	kind      text NOT NULL,
	position  integer NOT NULL,
	content   bytea NOT NULL,
	PRIMARY KEY (import_id, kind, position)
);

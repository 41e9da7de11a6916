-- +goose Up
-- Each column with a file is a foreign key to this table. So the database knows whether any row still has a file.
CREATE TABLE stored_files (
	description text PRIMARY KEY, -- an actors.File as JSON
	store_key   text NOT NULL UNIQUE
);

-- +goose Up
CREATE TABLE notes (
	id      text PRIMARY KEY,
	owner   text NOT NULL REFERENCES users ON DELETE CASCADE,
	created bigint NOT NULL, -- Unix microseconds
	text    text NOT NULL
);
CREATE INDEX notes_by_owner ON notes (owner, created, id);

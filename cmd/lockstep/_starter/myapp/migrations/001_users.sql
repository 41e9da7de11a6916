-- Each file in this folder runs once, at the next start. To change a table, add a file: do not edit one that has run.
-- This SQL works on SQLite and on PostgreSQL, so ids are random text and times are integers.

CREATE TABLE users (
	name          text PRIMARY KEY, -- in lower case
	password_hash text NOT NULL,
	admin         boolean NOT NULL DEFAULT false
);

CREATE TABLE sessions (
	id        text PRIMARY KEY, -- SHA-256 of the token in the cookie
	user_name text NOT NULL REFERENCES users ON DELETE CASCADE,
	expires   bigint NOT NULL   -- Unix seconds
);
CREATE INDEX sessions_by_expiry ON sessions (expires);

-- Attempts to register or sign in, by name and by network address.
CREATE TABLE attempts (
	key     text PRIMARY KEY,
	n       integer NOT NULL,
	expires bigint NOT NULL -- Unix seconds
);
CREATE INDEX attempts_by_expiry ON attempts (expires);

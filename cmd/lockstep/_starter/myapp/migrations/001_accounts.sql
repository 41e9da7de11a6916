-- Each file in this folder runs once, at the next start. To change a table, add a file: do not edit one that has run.
-- This SQL works on SQLite and on PostgreSQL, so ids are random text, and times are Unix seconds.

-- +goose Up
CREATE TABLE users (
	id               text PRIMARY KEY,
	email            text NOT NULL UNIQUE,       -- as normalizeEmail returns it
	name             text NOT NULL DEFAULT '',   -- what other users see
	password_hash    text NOT NULL DEFAULT '',   -- empty until the user has used a link from an e-mail
	password_version integer NOT NULL DEFAULT 0, -- sessions, links and known browsers are valid for one version
	admin            boolean NOT NULL DEFAULT false,
	created          bigint NOT NULL
);

-- Tokens are stored as hashes, so a copy of the database lets no one sign in.
CREATE TABLE sessions (
	token_hash text PRIMARY KEY,
	data       bytea NOT NULL,
	expires    bigint NOT NULL
);

-- Links in e-mails, with which a user chooses a password.
CREATE TABLE links (
	token_hash       text PRIMARY KEY,
	user_id          text NOT NULL REFERENCES users ON DELETE CASCADE,
	password_version integer NOT NULL,
	expires          bigint NOT NULL
);
CREATE INDEX links_by_user ON links (user_id);

-- Browsers in which a user has signed in. The wrong guesses of strangers do not count against them.
CREATE TABLE browsers (
	token_hash       text PRIMARY KEY,
	user_id          text NOT NULL REFERENCES users ON DELETE CASCADE,
	password_version integer NOT NULL,
	expires          bigint NOT NULL
);
CREATE INDEX browsers_by_user ON browsers (user_id);

-- Recent attempts to sign in, and requests for e-mails.
CREATE TABLE attempts (
	key_hash text PRIMARY KEY,
	count    integer NOT NULL,
	expires  bigint NOT NULL
);

-- +goose Up
-- A disabled user can neither sign in nor act. If you have added this column yourself, delete the statement.
ALTER TABLE users ADD COLUMN disabled boolean NOT NULL DEFAULT false;

-- Until this time, in Unix seconds, "admin invite" lets the user finish a registration that is closed to others.
ALTER TABLE users ADD COLUMN invited_until bigint NOT NULL DEFAULT 0;

-- A copy of the user's id in the column data, by which the account page finds sessions. It is '' for a visitor who has not signed in,
-- and NULL if the program that stored the session did not know this column.
ALTER TABLE sessions ADD COLUMN signed_in_as text;
CREATE INDEX sessions_by_signed_in_as ON sessions (signed_in_as);

-- Links in e-mails, with which a user confirms a new address.
CREATE TABLE email_change_links (
	token_hash       text PRIMARY KEY,
	user_id          text NOT NULL REFERENCES users ON DELETE CASCADE,
	password_version integer NOT NULL,
	email            text NOT NULL, -- the new address, as normalizeEmail returns it
	expires          bigint NOT NULL
);
CREATE INDEX email_change_links_by_user ON email_change_links (user_id);

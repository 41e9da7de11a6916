-- +goose Up
CREATE TABLE teams (
	id      text PRIMARY KEY, -- is in addresses, and is no secret
	created bigint NOT NULL,  -- Unix microseconds
	name    text NOT NULL
);

CREATE TABLE memberships (
	team_id text NOT NULL REFERENCES teams ON DELETE CASCADE,
	user_id text NOT NULL REFERENCES users ON DELETE CASCADE,
	created bigint NOT NULL, -- Unix microseconds
	role    text NOT NULL CHECK (role IN ('owner', 'member')),
	PRIMARY KEY (team_id, user_id)
);
CREATE INDEX memberships_by_user ON memberships (user_id);

-- An invitation ends with the membership of its sender, who could otherwise return under a second address.
CREATE TABLE invitations (
	team_id   text NOT NULL REFERENCES teams ON DELETE CASCADE,
	email     text NOT NULL,   -- as normalizeEmail returns it
	sender_id text NOT NULL,
	expires   bigint NOT NULL, -- Unix seconds
	PRIMARY KEY (team_id, email),
	FOREIGN KEY (team_id, sender_id) REFERENCES memberships (team_id, user_id) ON DELETE CASCADE
);
CREATE INDEX invitations_by_email ON invitations (email);

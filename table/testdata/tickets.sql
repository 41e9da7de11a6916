-- The tables of tickets_test.go, for both databases. They come after those of workshop.sql.
CREATE TABLE topics (
	id text PRIMARY KEY, team_id text NOT NULL REFERENCES teams ON DELETE CASCADE, created bigint NOT NULL,
	name text NOT NULL, is_internal boolean NOT NULL DEFAULT FALSE
);
CREATE TABLE tickets (
	id text PRIMARY KEY, team_id text NOT NULL REFERENCES teams ON DELETE CASCADE, created bigint NOT NULL,
	subject text NOT NULL, status text NOT NULL DEFAULT '', is_paid boolean NOT NULL DEFAULT FALSE, due timestamp,
	assignee_id text REFERENCES people, order_id text REFERENCES orders
);
CREATE UNIQUE INDEX tickets_unique_subject ON tickets (team_id, subject);
CREATE TABLE ticket_topics (
	team_id text NOT NULL REFERENCES teams ON DELETE CASCADE,
	ticket_id text NOT NULL REFERENCES tickets ON DELETE CASCADE, topic_id text NOT NULL REFERENCES topics,
	PRIMARY KEY (ticket_id, topic_id)
);
CREATE TABLE ticket_lines (
	id text PRIMARY KEY, team_id text NOT NULL REFERENCES teams ON DELETE CASCADE, created bigint NOT NULL,
	ticket_id text NOT NULL REFERENCES tickets ON DELETE CASCADE, position integer NOT NULL,
	topic_id text REFERENCES topics, hours double precision, price bigint NOT NULL
);

INSERT INTO topics VALUES
	('gas', 'acme', 1, 'Gas', FALSE), ('water', 'acme', 2, 'Water, cold', FALSE), ('debt', 'acme', 3, 'Debt', TRUE),
	('unused', 'acme', 4, 'Unused', FALSE), ('theirs', 'beta', 5, 'Theirs', FALSE);
INSERT INTO tickets VALUES
	('leak', 'acme', 1, 'Leak', 'open', FALSE, '2027-03-01 00:00:00', 'ben', 'boiler'),
	('smell', 'acme', 2, 'Smell', 'done', TRUE, '2027-03-31 23:59:00', 'dee', 'roof'),
	('noise', 'acme', 3, 'Noise', 'open', FALSE, NULL, NULL, NULL),
	('other', 'beta', 4, 'Other', 'open', FALSE, '2027-03-10 00:00:00', 'cy', NULL);
INSERT INTO ticket_topics VALUES ('acme', 'leak', 'water'), ('acme', 'leak', 'debt'), ('acme', 'smell', 'gas'), ('beta', 'other', 'theirs');

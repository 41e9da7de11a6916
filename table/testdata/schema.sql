-- The tables of tables_test.go, for both databases.
CREATE TABLE teams (id text PRIMARY KEY);
CREATE TABLE people (id text PRIMARY KEY, name text NOT NULL, email text NOT NULL);
CREATE TABLE members (team_id text NOT NULL REFERENCES teams ON DELETE CASCADE, user_id text NOT NULL, PRIMARY KEY (team_id, user_id));

CREATE TABLE categories (
	id text PRIMARY KEY, team_id text NOT NULL REFERENCES teams ON DELETE CASCADE, created bigint NOT NULL,
	name text NOT NULL
);
CREATE TABLE items (
	id text PRIMARY KEY, team_id text NOT NULL REFERENCES teams ON DELETE CASCADE, created bigint NOT NULL,
	name text NOT NULL, price bigint NOT NULL, stock bigint NOT NULL, status text NOT NULL, notes text NOT NULL DEFAULT '',
	released timestamp, category_id text REFERENCES categories
);
CREATE TABLE samples (
	id text PRIMARY KEY, created bigint NOT NULL,
	a text NOT NULL DEFAULT '', b bigint, c double precision, d bigint, e boolean, f timestamp, g text NOT NULL DEFAULT '',
	h_id text REFERENCES samples
);
CREATE TABLE contacts (
	id text PRIMARY KEY, team_id text NOT NULL REFERENCES teams ON DELETE CASCADE, created bigint NOT NULL,
	email text NOT NULL, sku text NOT NULL DEFAULT '', level text NOT NULL DEFAULT '', number bigint
);
CREATE UNIQUE INDEX contacts_unique_email ON contacts (team_id, lower(email));
CREATE UNIQUE INDEX contacts_unique_sku ON contacts (team_id, replace(lower(nullif(sku, '')), '’', ''''));
CREATE UNIQUE INDEX contacts_unique_number ON contacts (team_id, number);

CREATE TABLE folders (
	id text PRIMARY KEY, team_id text NOT NULL REFERENCES teams ON DELETE CASCADE, created bigint NOT NULL,
	name text NOT NULL, parent_id text REFERENCES folders, scan text REFERENCES stored_files
);
CREATE TABLE bills (
	id text PRIMARY KEY, team_id text NOT NULL REFERENCES teams ON DELETE CASCADE, created bigint NOT NULL,
	subject text NOT NULL, seller_id text REFERENCES people, pdf text REFERENCES stored_files
);
CREATE TABLE bill_lines (
	id text PRIMARY KEY, team_id text NOT NULL REFERENCES teams ON DELETE CASCADE, created bigint NOT NULL,
	bill_id text NOT NULL REFERENCES bills ON DELETE CASCADE, position integer NOT NULL,
	category_id text NOT NULL REFERENCES categories, quantity bigint NOT NULL
);
CREATE TABLE fees (id text PRIMARY KEY, created bigint NOT NULL, amount bigint NOT NULL, due timestamp, shelf bigint);
CREATE TABLE visits (
	id text PRIMARY KEY, team_id text NOT NULL REFERENCES teams ON DELETE CASCADE, created bigint NOT NULL,
	fee_id text REFERENCES fees, due_id text REFERENCES fees, shelf_id text REFERENCES fees
);

INSERT INTO teams VALUES ('acme'), ('beta');
INSERT INTO people VALUES ('ada', 'Ada', 'ada@example.com'), ('ben', 'Ben', 'ben@example.com'), ('cy', 'Cy', 'cy@example.com');
INSERT INTO members VALUES ('acme', 'ada'), ('acme', 'ben'), ('beta', 'cy');

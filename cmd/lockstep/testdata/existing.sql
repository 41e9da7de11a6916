-- The tables of another program, on SQLite.
CREATE TABLE "Sales Region" (
	"Code"  varchar(12) PRIMARY KEY,
	"Name"  varchar(20) NOT NULL UNIQUE,
	created text
);
CREATE TABLE "Clerk" (
	"ClerkNo"     int PRIMARY KEY,
	"FirstName"   text NOT NULL,
	"LastName"    text NOT NULL,
	"ReportsTo"   int REFERENCES clerk,
	password_hash text,
	hired         datetime,
	updated_at    datetime NOT NULL
);
INSERT INTO "Clerk" VALUES (1, 'Ann', 'Lee', NULL, NULL, 1767322000000, '2026-01-02 03:04:05');
CREATE TABLE "Order" (
	"OrderID"      integer PRIMARY KEY,
	"Region"       varchar(12) REFERENCES "Sales Region",
	"ClerkID"      int REFERENCES "Clerk" ("ClerkNo"),
	"Unit Price (" numeric(6, 2) NOT NULL,
	"Größe"        integer,
	"group"        varchar(5),
	notes          text,
	quantity       integer NOT NULL DEFAULT 7,
	new            boolean NOT NULL DEFAULT 1,
	shipped        datetime,
	scan           blob DEFAULT NULL
);

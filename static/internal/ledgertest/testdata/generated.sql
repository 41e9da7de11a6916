-- Prepares the database of a generated application, in which one user has registered.

-- The second page is short, so a row of the first one comes under the pointer after a click on its number.
WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 28)
INSERT INTO products (id, owner, created, text, lines, status) SELECT i, users.id, -i, 'Product ' || i, '', 'draft' FROM n, users;

-- Its only row says who is writing, and whether that is refused.
CREATE TABLE ledger_state (user text, refuses boolean);
INSERT INTO ledger_state VALUES ('Ann', false);

-- The kinds are those of testdata/office.
CREATE TABLE ledger_commits (user text, kind text, record text, old_text text, old_lines text, text text, lines text);

CREATE TRIGGER ledger_note AFTER INSERT ON notes BEGIN
	INSERT INTO ledger_commits SELECT user, 'chat', 'notes', '', '', new.text, '' FROM ledger_state;
END;
CREATE TRIGGER ledger_insert AFTER INSERT ON products BEGIN
	INSERT INTO ledger_commits SELECT user, 'order', 'products', '', '', new.text, new.lines FROM ledger_state;
END;
CREATE TRIGGER ledger_update AFTER UPDATE OF text, lines ON products BEGIN
	INSERT INTO ledger_commits SELECT user, 'details', new.id, old.text, old.lines, new.text, new.lines FROM ledger_state;
END;
CREATE TRIGGER ledger_delete AFTER DELETE ON products BEGIN
	INSERT INTO ledger_commits SELECT user, 'delete', old.id, '', '', '', '' FROM ledger_state;
END;

-- The resource turns this error into a message for its form. The notes would answer with the status 500.
CREATE TRIGGER ledger_refusal BEFORE INSERT ON ledger_commits WHEN new.kind != 'chat' BEGIN
	SELECT raise(ABORT, 'UNIQUE constraint failed') FROM ledger_state WHERE refuses;
END;

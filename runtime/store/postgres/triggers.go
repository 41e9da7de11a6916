package postgres

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/tables"
)

// Triggers returns the DDL of all triggers that the tables need.
func (s *engine) Triggers(ctx context.Context, list []store.Table) ([]store.Trigger, error) {
	return tables.All(ctx, catalog{s}, list)
}

// MissingTriggers returns the DDL of the triggers that the tables need and do not have.
func (s *engine) MissingTriggers(ctx context.Context, list []store.Table) ([]store.Trigger, error) {
	return tables.Missing(ctx, catalog{s}, list)
}

// InstallTriggers creates the missing triggers.
func (s *engine) InstallTriggers(ctx context.Context, list []store.Table) error {
	return tables.Install(ctx, catalog{s}, list)
}

// UnusedTriggers returns the DDL that drops the triggers which the tables do not need.
func (s *engine) UnusedTriggers(ctx context.Context, list []store.Table) ([]store.Trigger, error) {
	return tables.Unused(ctx, catalog{s}, list)
}

// DropTriggers drops the store's triggers, except those that the given tables need.
func (s *engine) DropTriggers(ctx context.Context, keep []store.Table) error {
	return tables.Drop(ctx, catalog{s}, keep)
}

// catalog implements tables.Catalog.
type catalog struct{ store *engine }

// Each table and key has its own function, which depends on nothing. So an application's migration can create it before the
// store's tables exist, and writes succeed after these were dropped (Q17).
//
// A function adds to a counter once in a transaction, because each further version of the row would make the next update slower.
// It remembers that in a setting, which ends with the transaction or with a savepoint that is rolled back.
const (
	functionText = `CREATE OR REPLACE FUNCTION %s() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS %s`

	bodyWithoutKey = `BEGIN
  IF current_setting('lockstep.{function}', true) = 'counted' THEN
    RETURN NULL;
  END IF;
  IF {may count} THEN
    INSERT INTO {counters} AS c VALUES ('{counter}', pg_backend_pid(), 1 + (random() * 1048575)::int)
    ON CONFLICT (source, session) DO UPDATE SET n = c.n + excluded.n;
    PERFORM set_config('lockstep.{function}', 'counted', true);
  END IF;
  RETURN NULL;
END`

	// bodyWithExactKey must agree with the fingerprints and lists of package tables. A tag of NULL stands for all keys. The setting has
	// the tags of this transaction. After 256 of them, the function counts for all keys and skips the further rows.
	bodyWithExactKey = `DECLARE
  counted text COLLATE "C" := coalesce(current_setting('lockstep.{function}', true), '');
  keys text[] COLLATE "C" := ARRAY[NULL];
  key text COLLATE "C";
  tag text COLLATE "C";
BEGIN
  IF counted = 'all' THEN
    RETURN NULL;
  ELSIF TG_LEVEL = 'ROW' THEN
    BEGIN
      keys := ARRAY[coalesce(OLD.{key}::text, ''), coalesce(NEW.{key}::text, '')];
      keys := CASE WHEN TG_OP = 'INSERT' THEN keys[2:2] WHEN TG_OP = 'DELETE' OR keys[1] = keys[2] THEN keys[1:1] ELSE keys END;
    EXCEPTION WHEN undefined_column OR datatype_mismatch THEN
      NULL;
    END;
  END IF;
  FOREACH key IN ARRAY keys LOOP
    tag := CASE WHEN key !~ '[^ -~]' THEN '#' || left(encode(sha256(convert_to(lower(rtrim(key)), 'UTF8')), 'hex'), 7) END;
    CONTINUE WHEN strpos(counted, tag) > 0;
    IF octet_length(counted) >= 256 * 8 THEN
      tag := NULL;
    END IF;
    IF {may count} THEN
      INSERT INTO {counters} AS c VALUES (concat('{counter}', right(tag, 1)), pg_backend_pid(), 1 + (random() * 1048575)::int,
        coalesce(tag || lpad(to_hex((random() * 2147483647)::int), 8, '0'), ''))
      ON CONFLICT (source, session) DO UPDATE SET n = c.n + excluded.n,
        recent = coalesce(right(overlay(c.recent PLACING '' FROM strpos(c.recent || tag, tag) FOR 16) || excluded.recent, 256), '');
      counted := set_config('lockstep.{function}', coalesce(counted || tag, 'all'), true);
      EXIT WHEN tag IS NULL;
    END IF;
  END LOOP;
  RETURN NULL;
END`

	// bodyWithKey is that of release 0.5, and must agree with the buckets of package tables. Bucket 256 stands for the whole table.
	bodyWithKey = `DECLARE
  counted text := coalesce(nullif(current_setting('lockstep.{function}', true), ''), repeat('0', 257));
  keys text[] COLLATE "C" := ARRAY[NULL];
  key text COLLATE "C";
  bucket int;
BEGIN
  IF TG_LEVEL = 'ROW' THEN
    BEGIN
      keys := ARRAY[coalesce(OLD.{key}::text, ''), coalesce(NEW.{key}::text, '')];
      keys := CASE WHEN TG_OP = 'INSERT' THEN keys[2:2] WHEN TG_OP = 'DELETE' OR keys[1] = keys[2] THEN keys[1:1] ELSE keys END;
    EXCEPTION WHEN undefined_column OR datatype_mismatch THEN
      NULL;
    END;
  END IF;
  FOREACH key IN ARRAY keys LOOP
    bucket := CASE WHEN key !~ '[^ -~]' THEN get_byte(sha256(convert_to(lower(rtrim(key)), 'UTF8')), 0) ELSE 256 END;
    CONTINUE WHEN get_byte(convert_to(counted, 'SQL_ASCII'), bucket) = ascii('1');
    IF {may count} THEN
      INSERT INTO {counters} AS c
      VALUES (CASE bucket WHEN 256 THEN '{table}' ELSE '{counter}' || bucket END, pg_backend_pid(), 1 + (random() * 1048575)::int)
      ON CONFLICT (source, session) DO UPDATE SET n = c.n + excluded.n;
      counted := set_config('lockstep.{function}', overlay(counted PLACING '1' FROM bucket + 1), true);
    END IF;
  END LOOP;
  RETURN NULL;
END`

	// bodyForReplicas counts for the whole table. It cannot remember that in a setting: from PostgreSQL 16 on, replication may undo
	// settings after each row. So it skips a counter row that this transaction has written, whose age is 0, or less in a savepoint. The lower
	// limit excludes most rows that only look young because the ids of transactions have wrapped around.
	bodyForReplicas = `BEGIN
  IF {may count} THEN
    INSERT INTO {counters} AS c VALUES ('{table}', pg_backend_pid(), 1 + (random() * 1048575)::int)
    ON CONFLICT (source, session) DO UPDATE SET n = c.n + excluded.n WHERE age(c.xmin) NOT BETWEEN -1000000 AND 0;
  END IF;
  RETURN NULL;
END`

	// createTrigger leaves a working trigger alone, because replacing it would reset ENABLE ALWAYS, also on partitions.
	createTrigger = `BEGIN
IF (%s) IS NOT TRUE THEN
%s;
END IF;
END`

	// enableForReplicas needs the table's owner. Any other account still gets the ordinary triggers, and this one stays missing.
	enableForReplicas = `BEGIN
%s;
ALTER TABLE %s ENABLE REPLICA TRIGGER %s;
EXCEPTION WHEN insufficient_privilege THEN RAISE WARNING 'replicated changes are not counted: %%', SQLERRM;
END`

	// triggerFires is true if the trigger that a condition finds, and its copies on partitions, have a state or are enabled always.
	triggerFires = `WITH RECURSIVE copies AS (
  SELECT oid, tgenabled FROM pg_catalog.pg_trigger WHERE %s
  UNION ALL SELECT t.oid, t.tgenabled FROM pg_catalog.pg_trigger t JOIN copies ON t.tgparentid = copies.oid)
  SELECT bool_and(tgenabled IN ('%s', 'A')) FROM copies`

	// mayCount is not true if the counter table is missing, or if the owner of the function lacks a right to it. A function's name depends on this
	// text, so restore.go adds a further condition after the name is made.
	mayCount = `(CASE WHEN has_schema_privilege(to_regnamespace(%s), 'USAGE')
      THEN has_table_privilege(to_regclass(%[2]s), 'SELECT')
        AND has_table_privilege(to_regclass(%[2]s), 'INSERT')
        AND has_table_privilege(to_regclass(%[2]s), 'UPDATE') END)`
)

const (
	// describeTable ends with whether a subscription fills the table, a partition of it or an ancestor. That does not matter if the counters
	// are replicated too, and the rows of a trigger could then conflict with those of the publisher.
	describeTable = `SELECT c.oid::regclass::text, c.relkind IN ('r', 'p'),
	c.relkind = 'p' OR EXISTS (SELECT FROM pg_catalog.pg_inherits WHERE inhrelid = c.oid),
	EXISTS (SELECT FROM pg_catalog.pg_attribute WHERE attrelid = c.oid AND attname = $2::text AND attnum > 0),
	EXISTS (SELECT FROM pg_catalog.pg_subscription_rel WHERE srrelid = c.oid
			OR srrelid IN (SELECT pg_partition_ancestors(c.oid)) OR c.oid IN (SELECT pg_partition_ancestors(srrelid)))
		AND NOT EXISTS (SELECT FROM pg_catalog.pg_subscription_rel WHERE srrelid = to_regclass($3::text))
FROM pg_catalog.pg_class c WHERE c.oid = to_regclass($1::text)`

	// ownerMayCount is true if the owner of the function p has the rights of mayCount. The arguments are the store's schema and its counter table.
	ownerMayCount = `has_schema_privilege(p.proowner, %s, 'USAGE')
		AND (SELECT bool_and(has_table_privilege(p.proowner, to_regclass(%s), r)) FROM unnest(ARRAY['SELECT', 'INSERT', 'UPDATE']) r)`

	triggerWorks = `SELECT EXISTS (
	SELECT FROM pg_catalog.pg_trigger t JOIN pg_catalog.pg_proc p ON p.oid = t.tgfoid
	WHERE t.tgrelid = to_regclass($1::text) AND t.tgname = $2::text AND (%s) AND %s)`

	// replacesAll is true if the trigger $2 for exact keys sees every change that the table's trigger $3 with buckets sees. That one may be
	// enabled always, or have copies in the schemas of tenants. A subscription may also deliver its counters in $4, and not those in $5.
	replacesAll = `SELECT NOT EXISTS (
	SELECT FROM pg_catalog.pg_trigger earlier JOIN pg_catalog.pg_class c ON c.oid = earlier.tgrelid
	WHERE earlier.tgname = $3::text AND earlier.tgenabled IN ('O', 'A')
		AND EXISTS (SELECT FROM pg_catalog.pg_trigger WHERE tgrelid = to_regclass($1::text) AND tgname = $3::text)
		AND (c.relname = (SELECT relname FROM pg_catalog.pg_class WHERE oid = to_regclass($1::text))
			OR to_regclass($1::text) IN (SELECT pg_partition_ancestors(c.oid)))
		AND NOT EXISTS (SELECT FROM pg_catalog.pg_trigger WHERE tgrelid = c.oid AND tgname = $2::text AND tgenabled IN (earlier.tgenabled, 'A')))
AND (EXISTS (SELECT FROM pg_catalog.pg_subscription_rel WHERE srrelid = to_regclass($5::text))
	OR NOT EXISTS (SELECT FROM pg_catalog.pg_subscription_rel WHERE srrelid = to_regclass($4::text)))`

	// listTriggers returns the triggers whose function names a table of counters, without their copies on partitions.
	listTriggers = `SELECT ARRAY(
	SELECT ARRAY[t.tgname::text, t.tgrelid::regclass::text, p.oid::regprocedure::text, p.proname::text,
		coalesce(to_regclass(quote_ident(c.relname))::text, '')]
	FROM pg_catalog.pg_trigger t JOIN pg_catalog.pg_proc p ON p.oid = t.tgfoid JOIN pg_catalog.pg_class c ON c.oid = t.tgrelid
	WHERE t.tgparentid = 0 AND EXISTS (SELECT FROM unnest($1::text[]) counters WHERE strpos(p.prosrc, counters) > 0)
	ORDER BY t.tgrelid::regclass::text, t.tgname)`

	// Writers wait behind DDL that waits for a table.
	limitLockWait = `SET LOCAL lock_timeout = '500ms'`
)

func (c catalog) Define(ctx context.Context, t store.Table) ([]tables.Definition, error) {
	d := definer{catalog: c, table: t, quoted: pgx.Identifier(strings.SplitN(t.Name, ".", 2)).Sanitize()}
	var isTable, inHierarchy, hasKey, subscribed bool
	err := c.query(ctx, describeTable, []any{d.quoted, t.Key, c.counters()}, &d.on, &isTable, &inHierarchy, &hasKey, &subscribed)
	switch {
	case errors.Is(err, pgx.ErrNoRows):
		return nil, &store.InvalidTable{Table: t, Reason: tables.NoTable}
	case err != nil:
		return nil, err
	case !isTable:
		return nil, tables.RequireMark(ctx, c.store, t, tables.NoTrigger)
	case t.Key != "" && !hasKey:
		return nil, tables.NoColumn(t)
	}
	var list []tables.Definition
	if t.Key != "" || inHierarchy { // a statement trigger fires only for the table that the statement names
		list = d.rowTriggers()
	} else {
		list = append(list, d.trigger("INSERT OR UPDATE OR DELETE OR TRUNCATE", "STATEMENT"))
	}
	if subscribed { // replication fires only the triggers that are enabled for it, and statement triggers only for TRUNCATE
		d.replica, d.table = true, store.Table{Name: t.Name}
		list = append(list, d.rowTriggers()...)
	}
	return list, nil
}

// definer writes the triggers of one table, for either local or replicated changes.
type definer struct {
	catalog
	table   store.Table
	quoted  string // the table's name in DDL
	on      string // the table's name in the catalog
	replica bool
}

func (d definer) rowTriggers() []tables.Definition {
	return []tables.Definition{d.trigger("INSERT OR UPDATE OR DELETE", "ROW"), d.trigger("TRUNCATE", "STATEMENT")}
}

func (d definer) trigger(events, level string) tables.Definition {
	function, createFunction := d.function()
	text := fmt.Sprintf("AFTER %s ON %s\nFOR EACH %s EXECUTE FUNCTION %s()", events, d.quoted, level, function)
	name := tables.Name(d.store.cfg.Prefix, text, d.table.Name, d.table.Key, level)
	create, before := "CREATE OR REPLACE TRIGGER "+name+" "+text, []string{createFunction}
	if d.replica { // an account that may not enable the trigger must not become the owner of its function
		create, before = fmt.Sprintf(enableForReplicas, createFunction+";\n"+create, d.quoted, name), nil
	}
	installed := fmt.Sprintf("tgrelid = '%s'::regclass AND tgname = '%s' AND tgfoid = to_regprocedure('%s()')", d.quoted, name, function)
	replaces := ""
	if buckets := d; d.table.Exact {
		buckets.table.Exact = false
		replaces = buckets.trigger(events, level).Name
	}
	return tables.Definition{
		ID: tables.ID{Name: name, On: d.on}, Function: function[strings.LastIndex(function, ".")+1:], Replica: d.replica,
		Counters: d.countsIn(), Replaces: replaces,
		Create: append(before, "DO "+dollarQuote("do", fmt.Sprintf(createTrigger, fires(installed, d.replica), create))),
	}
}

// fires returns triggerFires for the trigger that a condition finds.
func fires(condition string, replica bool) string {
	if replica {
		return fmt.Sprintf(triggerFires, condition, "R")
	}
	return fmt.Sprintf(triggerFires, condition, "O")
}

// function returns the name and the DDL of the trigger function. If the table's name has a schema, the function is in it too.
func (d definer) function() (name, create string) {
	c, t, body := d.catalog, d.table, bodyWithoutKey
	switch {
	case d.replica:
		body = bodyForReplicas
	case t.Key != "" && t.Exact:
		body = bodyWithExactKey
	case t.Key != "":
		body = bodyWithKey
	}
	body = strings.NewReplacer(
		"{may count}", fmt.Sprintf(mayCount, literal(pgx.Identifier{c.store.cfg.Schema}.Sanitize()), literal(d.countsIn())),
		"{counters}", d.countsIn(), "{counter}", tables.Counter(t), "{table}", t.Name, "{key}", pgx.Identifier{t.Key}.Sanitize(),
	).Replace(body)
	name = tables.Name(c.store.cfg.Prefix, body, t.Name, t.Key)
	body = withKeyCheck(strings.ReplaceAll(body, "{function}", name), d.countsIn())
	if schema, _, ok := strings.Cut(t.Name, "."); ok {
		name = pgx.Identifier{schema}.Sanitize() + "." + name
	}
	return name, fmt.Sprintf(functionText, name, dollarQuote("body", body))
}

// countsIn returns the qualified name of the table in which the triggers count.
func (d definer) countsIn() string {
	if d.table.Key != "" && d.table.Exact {
		return d.keyCounters()
	}
	return d.counters()
}

// counters and keyCounters return the qualified names of the tables of counters, and counterTables returns both.
func (c catalog) counters() string        { return c.store.text(tablePrefix + "row_changes") }
func (c catalog) keyCounters() string     { return c.store.text(tablePrefix + "key_changes") }
func (c catalog) counterTables() []string { return []string{c.counters(), c.keyCounters()} }

func literal(text string) string { return "'" + strings.ReplaceAll(text, "'", "''") + "'" }

// dollarQuote returns code as a string constant. It lengthens the tag if a name in the code contains it.
func dollarQuote(tag, code string) string {
	for strings.Contains(code, "$"+tag+"$") {
		tag += "_"
	}
	return "$" + tag + "$\n" + code + " $" + tag + "$"
}

func (c catalog) Works(ctx context.Context, d tables.Definition) (works bool, err error) {
	text := fmt.Sprintf(triggerWorks, fires("tgrelid = to_regclass($1::text) AND tgname = $2::text", d.Replica), fmt.Sprintf(ownerMayCount, "$3::text", "$4::text"))
	err = c.query(ctx, text, []any{d.On, d.Name, c.store.cfg.Schema, d.Counters}, &works)
	if err == nil && works && d.Replaces != "" {
		err = c.query(ctx, replacesAll, []any{d.On, d.Name, d.Replaces, c.counters(), c.keyCounters()}, &works)
	}
	return works, err
}

func (c catalog) List(ctx context.Context) (list []tables.Installed, err error) {
	var rows [][]string
	err = c.query(ctx, listTriggers, []any{c.counterTables()}, &rows)
	for _, r := range rows {
		if id := (tables.ID{Name: r[0], On: r[1]}); tables.IsName(c.store.cfg.Prefix, id.Name) {
			list = append(list, tables.Installed{
				ID: id, Namesake: r[4], Drop: "DROP TRIGGER IF EXISTS " + id.Name + " ON " + id.On,
				Function: r[3], DropFunction: "DROP FUNCTION IF EXISTS " + r[2],
			})
		}
	}
	return list, err
}

func (c catalog) Execute(ctx context.Context, t store.Trigger) error {
	err := c.store.withConn(ctx, false, func(ctx context.Context, conn *pgxpool.Conn) error {
		return pgx.BeginTxFunc(ctx, conn, pgx.TxOptions{IsoLevel: pgx.ReadCommitted}, func(tx pgx.Tx) error {
			if _, err := tx.Exec(ctx, installLock, pgx.QueryExecModeExec, identity+":triggers:"+t.Table); err != nil {
				return err
			}
			if _, err := tx.Conn().PgConn().Exec(ctx, limitLockWait+";\n"+strings.Join(t.Statements, ";\n")).ReadAll(); err != nil {
				return err
			}
			_, err := tx.Exec(ctx, c.store.texts[counterAdd], pgx.QueryExecModeExec, t.Table)
			return err
		})
	})
	return translate("change the triggers of "+t.Table, err)
}

// query reads one row.
func (c catalog) query(ctx context.Context, text string, args []any, into ...any) error {
	return translate("read the schema", c.store.withConn(ctx, false, func(ctx context.Context, conn *pgxpool.Conn) error {
		return c.store.queryRow(ctx, conn, text, args, into...)
	}))
}

package mysql

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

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

// A trigger runs for each row, but adds to a counter once in a statement. It remembers that in a user variable, together with the
// time at which the statement began. It ignores a missing counter table (1146, Q17) and a dropped column (1054). Other errors may
// have rolled back the transaction, so the writer has to see them.
const (
	triggerWithoutKey = `AFTER {event} ON {on} FOR EACH ROW
BEGIN
  DECLARE EXIT HANDLER FOR 1146, 1054 BEGIN END;
  IF NOT (@{name} <=> NOW(6)){condition} THEN
    {count};
    SET @{name} = NOW(6);
  END IF;
END`

	// triggerWithExactKey remembers the time in 26 bytes, followed by the tags of the keys that the statement has counted.
	triggerWithExactKey = `AFTER {event} ON {on} FOR EACH ROW
BEGIN
  DECLARE k LONGTEXT CHARACTER SET latin1 COLLATE latin1_bin;
  DECLARE tag VARBINARY(8);
  DECLARE EXIT HANDLER FOR 1146, 1054 BEGIN END;
  IF NOT (LEFT(@{name}, 26) <=> CAST(NOW(6) AS BINARY)) THEN
    SET @{name} = CAST(NOW(6) AS BINARY);
  END IF;
  IF RIGHT(@{name}, 1) <> '*' THEN
{keys}
  END IF;
END`

	// countExactKey must agree with the fingerprints and lists of package tables. The tag "*" stands for all keys. After 256 keys, the
	// trigger counts for all of them, and skips the further rows. All bytes are valid in latin1.
	countExactKey = `  SET k = CAST(CONCAT_WS('', {value}) AS BINARY);
  SET tag = IF(k REGEXP '[^ -~]', '*', CONCAT('#', LEFT(SHA2(LOWER(RTRIM(k)), 256), 7)));
  IF INSTR(@{name}, tag) = 0 THEN
    SET tag = IF(LENGTH(@{name}) < 26 + 256 * 8, tag, '*');
    {count};
    SET @{name} = CONCAT(@{name}, tag);
  END IF;`

	// newEntry is the entry for tag. The counter for all keys has an empty list.
	newEntry = `IF(tag = '*', '', CONCAT(tag, LPAD(HEX(FLOOR(RAND() * 2147483648)), 8, '0')))`

	// triggerWithKey is that of release 0.5.
	triggerWithKey = `AFTER {event} ON {on} FOR EACH ROW
BEGIN
  DECLARE k LONGTEXT CHARACTER SET latin1 COLLATE latin1_bin;
  DECLARE bucket INT;
  DECLARE EXIT HANDLER FOR 1146, 1054 BEGIN END;
  IF NOT (SUBSTRING(@{name}, 258) <=> CAST(NOW(6) AS BINARY)) THEN
    SET @{name} = CAST(CONCAT(REPEAT('0', 257), NOW(6)) AS BINARY);
  END IF;
{keys}
END`

	// countKey must agree with the buckets of package tables. Bucket 256 stands for the whole table.
	countKey = `  SET k = CAST(CONCAT_WS('', {value}) AS BINARY);
  SET bucket = IF(k REGEXP '[^ -~]', 256, ASCII(UNHEX(SHA2(LOWER(RTRIM(k)), 256))));
  IF SUBSTRING(@{name}, bucket + 1, 1) = '0' THEN
    {count};
    SET @{name} = INSERT(@{name}, bucket + 1, 1, '1');
  END IF;`
)

const (
	describeTable = `SELECT table_name, table_type <> 'VIEW', engine,
	EXISTS (SELECT 1 FROM information_schema.columns WHERE table_schema = DATABASE() AND table_name = ? AND column_name = ?)
FROM information_schema.tables WHERE table_schema = DATABASE() AND table_name = ?`

	findElsewhere = `SELECT 1 FROM information_schema.tables WHERE table_schema = ? AND table_name = ? AND table_schema <> DATABASE()`

	listTriggers = `SELECT trigger_name, event_object_table FROM information_schema.triggers WHERE event_object_schema = DATABASE() ORDER BY 2, 1`
	findTrigger  = `SELECT 1 FROM information_schema.triggers WHERE event_object_schema = DATABASE() AND event_object_table = ? AND trigger_name = ?`

	// mayCountKeys changes nothing, and fails if the account lacks a right that a trigger for exact keys needs.
	mayCountKeys = `INSERT INTO lockstep_key_changes (source, session, n) SELECT '', 0, 0 FROM DUAL WHERE FALSE ON DUPLICATE KEY UPDATE n = n`

	// Writers wait behind DDL that waits for a table. One second is the shortest limit.
	limitLockWait   = `SET @lockstep_lock_wait_timeout = @@SESSION.lock_wait_timeout, SESSION lock_wait_timeout = 1`
	restoreLockWait = `SET SESSION lock_wait_timeout = @lockstep_lock_wait_timeout`
)

func (c catalog) Define(ctx context.Context, t store.Table) ([]tables.Definition, error) {
	found, err := c.query(ctx, describeTable, word(t.Name), word(t.Key), word(t.Name))
	if err != nil {
		return nil, err
	}
	if len(found) == 0 {
		return nil, c.notInDatabase(ctx, t)
	}
	on, isTable, engine, hasKey := found[0].text(0), found[0].int(1) == 1, found[0].text(2), found[0].int(3) == 1
	switch {
	case !isTable:
		return nil, tables.RequireMark(ctx, c.store, t, tables.NoTrigger)
	case engine != "InnoDB":
		return nil, &store.InvalidTable{Table: t, Reason: "its engine is " + engine + ", and snapshots need InnoDB"}
	case t.Key != "" && !hasKey:
		return nil, tables.NoColumn(t)
	}
	var list []tables.Definition
	for _, event := range []string{"INSERT", "UPDATE", "DELETE"} {
		if t.Key == "" {
			list = append(list, c.withoutKey(change{table: on, event: event}, tables.Counter(t)))
		} else {
			list = append(list, c.withKey(change{table: on, event: event}, t))
		}
	}
	causes, complete, err := c.cascadesInto(ctx, on)
	for _, cause := range causes {
		list = append(list, c.withoutKey(cause, t.Name))
	}
	if err != nil || complete {
		return list, err
	}
	installed, err := c.installedCascades(ctx, on, t.Name)
	return append(list, installed...), err
}

// notInDatabase returns the error of Define for a table that the store's database does not have.
func (c catalog) notInDatabase(ctx context.Context, t store.Table) error {
	if database, name, ok := strings.Cut(t.Name, "."); ok {
		found, err := c.query(ctx, findElsewhere, word(database), word(name))
		if err != nil {
			return err
		}
		if len(found) > 0 {
			return tables.RequireMark(ctx, c.store, t, tables.Elsewhere)
		}
	}
	return &store.InvalidTable{Table: t, Reason: tables.NoTable}
}

// withoutKey defines a trigger that adds to one counter.
func (c catalog) withoutKey(on change, counter string) tables.Definition {
	condition := ""
	if on.column != "" {
		condition = " AND " + differs(on.column)
	}
	count := countChange(c.store.cfg.Prefix, "'"+counter+"'")
	return c.trigger(on, "", strings.NewReplacer("{condition}", condition, "{count}", count).Replace(triggerWithoutKey))
}

// withKey defines a trigger that adds to the counters of a row's old and new key.
func (c catalog) withKey(on change, t store.Table) tables.Definition {
	text, part := triggerWithKey, countKey
	count := countChange(c.store.cfg.Prefix, fmt.Sprintf("IF(bucket = 256, '%s', CONCAT('%s', bucket))", t.Name, tables.Counter(t)))
	if t.Exact {
		text, part = triggerWithExactKey, countExactKey
		count = withArguments(prefixed(declared[keyCounterAdd], c.store.cfg.Prefix), "CONCAT('"+tables.Counter(t)+"', SUBSTRING(tag, 8))", newEntry)
	}
	before := strings.NewReplacer("{value}", "OLD."+quote(t.Key), "{count}", count).Replace(part)
	keys := strings.NewReplacer("{value}", "NEW."+quote(t.Key), "{count}", count).Replace(part)
	switch on.event {
	case "DELETE":
		keys = before
	case "UPDATE":
		keys += "\n  IF " + differs(t.Key) + " THEN\n  " + strings.ReplaceAll(before, "\n", "\n  ") + "\n  END IF;"
	}
	return c.trigger(on, t.Key, strings.Replace(text, "{keys}", keys, 1))
}

func (c catalog) trigger(on change, key, text string) tables.Definition {
	text = strings.NewReplacer("{event}", on.event, "{on}", quote(on.table)).Replace(text)
	name := tables.Name(c.store.cfg.Prefix, text, on.table, key, on.event)
	return tables.Definition{ID: tables.ID{Name: name, On: on.table}, Create: []string{
		"DROP TRIGGER IF EXISTS " + name, // a renamed table keeps its triggers
		"CREATE TRIGGER " + name + " " + strings.ReplaceAll(text, "{name}", name),
	}}
}

// countChange returns the statement that adds to the counter whose name is an SQL expression.
func countChange(prefix, counter string) string {
	return withArguments(prefixed(declared[counterAdd], prefix), counter)
}

// withArguments returns a statement for the body of a trigger, with an SQL expression in place of each parameter.
func withArguments(statement string, expressions ...string) string {
	parts := strings.Split(strings.ReplaceAll(statement, "\n", "\n    "), "?")
	for i, expression := range expressions {
		parts[i] += expression
	}
	return strings.Join(parts, "")
}

// differs returns the condition that an update has changed a column, whatever its collation.
func differs(column string) string {
	return fmt.Sprintf("NOT (CAST(OLD.%[1]s AS BINARY) <=> CAST(NEW.%[1]s AS BINARY))", quote(column))
}

func quote(name string) string { return "`" + strings.ReplaceAll(name, "`", "``") + "`" }

// change is a kind of write to a table.
type change struct {
	table  string
	event  string // INSERT, UPDATE or DELETE; empty for any
	column string // that an update changes; empty for any
}

func (c catalog) Works(ctx context.Context, d tables.Definition) (bool, error) {
	if found, err := c.query(ctx, findTrigger, word(d.On), word(d.Name)); err != nil || len(found) > 0 {
		return err == nil, err
	}
	// MySQL lists triggers only to users who may change them. Others learn from the error whether one exists, but not on which table.
	_, err := c.query(ctx, "SHOW CREATE TRIGGER "+d.Name)
	switch code(err) {
	case 1227, 1142: // access denied
		return true, nil
	case 1360: // no such trigger
		return false, nil
	}
	return false, err
}

func (c catalog) List(ctx context.Context) (list []tables.Installed, err error) {
	rows, err := c.query(ctx, listTriggers)
	for _, r := range rows {
		if id := (tables.ID{Name: r.text(0), On: r.text(1)}); tables.IsName(c.store.cfg.Prefix, id.Name) {
			list = append(list, tables.Installed{ID: id, Drop: "DROP TRIGGER IF EXISTS " + id.Name})
		}
	}
	return list, err
}

func (c catalog) Execute(ctx context.Context, t store.Trigger) error {
	err := c.store.with(ctx, func(q *session) (err error) {
		countsKeys := func(text string) bool { return strings.Contains(text, c.store.cfg.Prefix+"key_changes") }
		if slices.ContainsFunc(t.Statements, countsKeys) { // the server would create the trigger, and then fail each write
			if _, err := q.execText(prefixed(mayCountKeys, c.store.cfg.Prefix), nil); err != nil {
				return err
			}
		}
		if _, err := q.execText(limitLockWait, nil); err != nil {
			return err
		}
		defer func() {
			_, restored := q.execText(restoreLockWait, nil)
			err = cmp.Or(err, restored)
		}()
		for _, text := range t.Statements {
			if _, err := q.execText(text, nil); err != nil && code(err) != 1359 && code(err) != 1360 { // another process was faster
				return err
			}
		}
		_, err = q.exec(counterAdd, t.Table)
		return err
	})
	return translate("change the triggers of "+t.Table, err)
}

func (c catalog) query(ctx context.Context, text string, args ...any) ([]row, error) {
	return read(ctx, c.store, "read the schema", func(q *session) ([]row, error) { return q.rows(text, args...) })
}

package sqlite

import (
	"context"
	"database/sql"
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/lend"
	"github.com/lockstep-go/lockstep/runtime/store/internal/tables"
)

// Triggers returns the DDL of all triggers that the tables need.
func (s *engine) Triggers(ctx context.Context, list []store.Table) ([]store.Trigger, error) {
	return tables.All(ctx, catalog{store: s}, list)
}

// MissingTriggers returns the DDL of the triggers that the tables need and do not have.
func (s *engine) MissingTriggers(ctx context.Context, list []store.Table) ([]store.Trigger, error) {
	return tables.Missing(ctx, catalog{store: s}, list)
}

// InstallTriggers creates the missing triggers.
func (s *engine) InstallTriggers(ctx context.Context, list []store.Table) error {
	return tables.Install(ctx, catalog{store: s, onWriter: true}, list)
}

// UnusedTriggers returns the DDL that drops the triggers which the tables do not need.
func (s *engine) UnusedTriggers(ctx context.Context, list []store.Table) ([]store.Trigger, error) {
	return tables.Unused(ctx, catalog{store: s}, list)
}

// DropTriggers drops the store's triggers, except those that the given tables need.
func (s *engine) DropTriggers(ctx context.Context, keep []store.Table) error {
	return tables.Drop(ctx, catalog{store: s}, keep)
}

// catalog implements tables.Catalog.
type catalog struct {
	store *engine
	// onWriter is for reads between changes of the schema. Each reader would parse the whole schema again after each change.
	onWriter bool
}

const (
	describeTable = `SELECT name, type, EXISTS (SELECT 1 FROM pragma_table_xinfo(?1) c WHERE c.name = ?2 COLLATE NOCASE)
FROM pragma_table_list(?1) WHERE schema = 'main'`

	listTriggers = `SELECT name, tbl_name FROM sqlite_schema WHERE type = 'trigger' ORDER BY tbl_name, name`
	findTrigger  = `SELECT name FROM sqlite_schema WHERE type = 'trigger' AND name = ?1 AND tbl_name = ?2`

	// uniqueConditions returns, for the primary key and each complete unique index on columns, a condition that finds the row with
	// which NEW conflicts. An INTEGER PRIMARY KEY has no index.
	uniqueConditions = `SELECT group_concat(format('"%w" = NEW."%w" COLLATE "%w"', c.name, c.name, c.coll), ' AND ')
FROM pragma_index_list(?1) i, pragma_index_xinfo(i.name) c WHERE i."unique" AND NOT i.partial AND c.key
GROUP BY i.name HAVING count(c.name) = count(*)
UNION
SELECT format('"%w" = NEW."%w"', name, name) FROM pragma_table_info(?1)
WHERE pk AND NOT EXISTS (SELECT 1 FROM pragma_index_list(?1) WHERE origin = 'pk')
ORDER BY 1`

	triggerText = `%s ON "%s"%s BEGIN
  %s;
END`

	countChange = `INSERT INTO %srow_changes (source, n) VALUES (%s, 1 + (random() & 1048575))
  ON CONFLICT (source) DO UPDATE SET n = n + excluded.n`
)

func (c catalog) Define(ctx context.Context, t store.Table) ([]tables.Definition, error) {
	found, err := c.query(ctx, describeTable, t.Name, t.Key)
	if err != nil {
		return nil, err
	}
	if len(found) == 0 {
		return nil, &store.InvalidTable{Table: t, Reason: tables.NoTable}
	}
	on, kind, hasKey := found[0][0], found[0][1], found[0][2] == "1"
	d := definer{c.store.cfg.Prefix, t, on}
	switch {
	case kind != "table":
		return nil, tables.RequireMark(ctx, c.store, t, tables.NoTrigger)
	case t.Key == "":
		return d.withoutKey(), nil
	case !hasKey:
		return nil, tables.NoColumn(t)
	}
	unique, err := c.query(ctx, uniqueConditions, on)
	return d.withKey(slices.Concat(unique...)), err
}

// definer writes the triggers of one table.
type definer struct {
	prefix string
	table  store.Table
	on     string // the table's name in the catalog
}

func (d definer) withoutKey() []tables.Definition {
	count := d.count("'" + tables.Counter(d.table) + "'")
	return []tables.Definition{
		d.trigger("AFTER INSERT", "", count),
		d.trigger("AFTER UPDATE", "", count),
		d.trigger("AFTER DELETE", "", count),
	}
}

func (d definer) withKey(unique []string) []tables.Definition {
	key := `"` + d.table.Key + `"`
	before, after := "OLD."+key, "NEW."+key
	list := []tables.Definition{
		d.trigger("AFTER INSERT", "", d.countKey(after)),
		d.trigger("AFTER UPDATE", "", d.countKey(after)),
		d.trigger("AFTER UPDATE", before+" IS NOT "+after, d.countKey(before)),
		d.trigger("AFTER DELETE", "", d.countKey(before)),
	}
	if len(unique) == 0 {
		return list
	}
	hasOtherKey := key + " IS NOT " + after
	return append(list,
		d.conflictTrigger("BEFORE INSERT", unique, hasOtherKey),
		d.conflictTrigger("BEFORE UPDATE", unique, hasOtherKey+" AND "+key+" IS NOT "+before))
}

// conflictTrigger counts the whole table as changed if a row conflicts with one that has another key, because OR REPLACE deletes that row
// without its triggers. Each unique index gets a subquery, because SQLite uses no index for an OR of terms with COLLATE.
//
// The name is that of the equivalent trigger with one subquery, which databases and processes of 0.5 have.
func (d definer) conflictTrigger(event string, unique []string, hasOtherKey string) tables.Definition {
	exists := func(conflict string) string {
		return fmt.Sprintf(`EXISTS (SELECT 1 FROM "%s" WHERE (%s) AND %s)`, d.on, conflict, hasOtherKey)
	}
	var lookups []string
	for _, conflict := range unique {
		lookups = append(lookups, exists(conflict))
	}
	whole := d.count("'" + d.table.Name + "'")
	name := d.trigger(event, exists(strings.Join(unique, " OR ")), whole).Name
	return d.named(name, d.text(event, strings.Join(lookups, " OR "), whole))
}

// count returns the statement that adds to the counter whose name is an SQL expression.
func (d definer) count(counter string) string { return fmt.Sprintf(countChange, d.prefix, counter) }

// trigger defines a trigger that executes one statement. The condition is an SQL expression, or empty.
func (d definer) trigger(event, condition, statement string) tables.Definition {
	text := d.text(event, condition, statement)
	return d.named(tables.Name(d.prefix, text, d.table.Name, d.table.Key, strings.TrimPrefix(event, "AFTER ")), text)
}

func (d definer) text(event, condition, statement string) string {
	if condition != "" {
		condition = "\nWHEN " + condition
	}
	return fmt.Sprintf(triggerText, event, d.on, condition, statement)
}

func (d definer) named(name, text string) tables.Definition {
	return tables.Definition{
		ID:     tables.ID{Name: name, On: d.on},
		Create: []string{"DROP TRIGGER IF EXISTS " + name, "CREATE TRIGGER " + name + " " + text}, // a renamed table keeps its triggers
	}
}

func (c catalog) Works(ctx context.Context, d tables.Definition) (bool, error) {
	found, err := c.query(ctx, findTrigger, d.Name, d.On)
	return len(found) > 0, err
}

func (c catalog) List(ctx context.Context) (list []tables.Installed, err error) {
	rows, err := c.query(ctx, listTriggers)
	for _, r := range rows {
		if id := (tables.ID{Name: r[0], On: r[1]}); tables.IsName(c.store.cfg.Prefix, id.Name) {
			list = append(list, tables.Installed{ID: id, Drop: "DROP TRIGGER IF EXISTS " + id.Name})
		}
	}
	return list, err
}

func (c catalog) Execute(ctx context.Context, t store.Trigger) error {
	err := c.store.withWriter(ctx, func(writer *conn) error {
		return c.store.transact(ctx, writer, func(w *work) error {
			if err := writer.run(context.WithoutCancel(ctx), strings.Join(t.Statements, ";\n")); err != nil {
				return err
			}
			w.exec(counterAdd, t.Table) // may fail: triggers must be removable after the counter table was dropped
			return nil
		})
	})
	return translate("change the triggers of "+t.Table, err)
}

func (c catalog) query(ctx context.Context, text string, args ...any) (rows [][]string, err error) {
	const doing = "read the schema"
	read := func(reader *conn) error {
		rows, err = readTexts(ctx, reader, text, args...)
		return err
	}
	if c.onWriter {
		err = translate(doing, c.store.withWriter(ctx, read))
	} else {
		err = c.store.readOn(ctx, c.store.readers, doing, read)
	}
	return rows, err
}

// readTexts runs a query that may use pragmas. It is not interrupted if ctx ends.
func readTexts(ctx context.Context, reader *conn, text string, args ...any) (rows [][]string, err error) {
	ctx = context.WithoutCancel(ctx)
	// Pragmas answer from the connection's copy of the schema. Reading a table refreshes it.
	if _, err := reader.queryValue(ctx, "SELECT 1 FROM sqlite_schema"); err != nil {
		return nil, err
	}
	err = lend.Read(ctx, reader.dc, nil, func(tx *sql.Tx) (err error) {
		rows, err = lend.Texts(ctx, tx, text, args...)
		return err
	})
	return rows, err
}

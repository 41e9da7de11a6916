package sqlite

import (
	"cmp"
	"context"
	"database/sql/driver"
	"embed"
	"errors"
	"fmt"
	"io"
	"strconv"

	lib "modernc.org/sqlite/lib"

	"github.com/lockstep-go/lockstep/runtime/store/internal/schema"
)

// schemaFiles are the migrations and the upgrade. Package schema says how to add one.
//
//go:embed migrations upgrade
var schemaFiles embed.FS

// identity distinguishes the store's tables from another program's tables with the same names.
const identity = "lockstep-go/sqlite"

// ForeignSchema reports tables under the store's prefix that another program created.
type ForeignSchema struct{ Prefix, Identity string }

func (e *ForeignSchema) Error() string {
	return fmt.Sprintf("the tables with prefix %s belong to %q, not to %q", e.Prefix, e.Identity, identity)
}

const (
	createVersions = `CREATE TABLE IF NOT EXISTS lockstep_schema_migrations (
	version      INTEGER NOT NULL PRIMARY KEY,
	identity     TEXT    NOT NULL,
	database     TEXT    NOT NULL, -- made at random when the first was installed
	installed_at INTEGER NOT NULL
) STRICT`
	readCatalog = `SELECT t.name, c.name, iif(c."notnull" AND c.dflt_value IS NULL, 'required', 'column')
FROM sqlite_schema t, pragma_table_info(t.name) c WHERE t.type = 'table' AND t.rootpage > 0 AND t.name GLOB 'lockstep_*'
UNION ALL SELECT tbl_name, name, 'index' FROM sqlite_schema WHERE type = 'index' AND tbl_name GLOB 'lockstep_*'`
)

// migrate brings the database to the schema of this build, or refuses it.
func (s *engine) migrate(ctx context.Context) error {
	err := s.withWriter(ctx, func(c *conn) (err error) {
		s.database, err = schema.Ensure(ctx, schemaConn{s, c}, schema.Dialect{
			Files: schemaFiles, Identity: identity, Tables: defaultPrefix, Prefix: s.cfg.Prefix, Logger: s.cfg.Logger, NoUpgrade: s.cfg.NoUpgrade,
			CreateVersions: createVersions, InstallationColumn: "database", Format1Version: 2, Transactional: true, NamesIndexes: true,
		})
		return err
	})
	if foreign, ok := errors.AsType[*schema.Foreign](err); ok {
		err = &ForeignSchema{s.cfg.Prefix, foreign.Identity}
	}
	return translate(schema.Operation(s.cfg.NoUpgrade), err)
}

// schemaConn is the writer as a schema.Conn and a schema.Prober.
type schemaConn struct {
	store *engine
	conn  *conn
}

func (c schemaConn) Exec(ctx context.Context, text string) error {
	return c.conn.run(ctx, prefixed(text, c.store.cfg.Prefix))
}

func (c schemaConn) Query(ctx context.Context, text string) (list [][]string, err error) {
	q, ok := c.conn.dc.(driver.QueryerContext)
	if !ok {
		return nil, fmt.Errorf("the SQLite driver %T cannot query directly", c.conn.dc)
	}
	rows, err := q.QueryContext(ctx, prefixed(text, c.store.cfg.Prefix), nil)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	values := make([]driver.Value, len(rows.Columns()))
	for {
		if err := rows.Next(values); err == io.EOF {
			return list, nil
		} else if err != nil {
			return nil, err
		}
		texts := make([]string, len(values))
		for i, v := range values {
			texts[i] = fmt.Sprint(v)
		}
		list = append(list, texts)
	}
}

func (c schemaConn) Catalog(ctx context.Context) ([][]string, error) {
	return c.Query(ctx, readCatalog)
}

func (c schemaConn) Now() string { return strconv.FormatInt(c.store.now(), 10) }

func (c schemaConn) Change(ctx context.Context, upgrade bool, f func(context.Context) error) (err error) {
	if upgrade {
		pragmas := map[string]string{
			"foreign_keys":       "OFF", // otherwise those of the application would follow a table that is renamed
			"legacy_alter_table": "OFF", // the upgrade changes it
		}
		if c.store.path != "" {
			pragmas["temp_store"] = "FILE" // sorting for a new index, and the undo log of a statement, grow with the tables
		}
		for name, value := range pragmas {
			before, failed := c.conn.queryValue(ctx, "PRAGMA "+name)
			if err := cmp.Or(failed, c.conn.run(ctx, "PRAGMA "+name+" = "+value)); err != nil {
				return err
			}
			defer func() {
				err = errors.Join(err, c.conn.run(context.WithoutCancel(ctx), fmt.Sprintf("PRAGMA %s = %v", name, before)))
			}()
		}
	}
	for waited := false; ; waited = true {
		err := c.store.transact(ctx, c.conn, func(*work) error { return f(ctx) })
		if !upgrade || code(err)&0xff != lib.SQLITE_BUSY || ctx.Err() != nil {
			return err
		}
		if !waited {
			c.store.cfg.Logger.InfoContext(ctx, "the upgrade of the database waits for a transaction of another process")
		}
	}
}

func (c schemaConn) Probe(ctx context.Context, id string) (isAlive, known bool, err error) {
	locked, err := c.conn.queryValue(ctx, prefixed("SELECT locked FROM lockstep_processes WHERE id = ?", c.store.cfg.Prefix), id)
	if err != nil || locked != int64(1) || checkProcess(id) != nil {
		return false, false, err
	}
	state, lock := c.store.probe(id)
	if lock != nil {
		err = lock.release(false)
	}
	return state == alive, state != unknown, err
}

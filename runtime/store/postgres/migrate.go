package postgres

import (
	"context"
	"embed"
	"errors"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/lockstep-go/lockstep/runtime/store/internal/schema"
)

// schemaFiles are the migrations and the upgrade. Package schema says how to add one.
//
//go:embed migrations upgrade
var schemaFiles embed.FS

// identity distinguishes the store's tables from another program's tables with the same names.
const identity = "lockstep-go/postgres"

const (
	createVersions = `CREATE TABLE IF NOT EXISTS lockstep.lockstep_schema_migrations (
	version      bigint NOT NULL PRIMARY KEY,
	identity     text   NOT NULL,
	database     text   NOT NULL, -- made at random when the first was installed
	installed_at bigint NOT NULL
)`
	readCatalog = `WITH t AS (
	SELECT c.oid, c.relname FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
	WHERE n.nspname = $1::text AND c.relkind IN ('r', 'p', 'v', 'f') AND c.relname LIKE 'lockstep_%')
SELECT t.relname, a.attname, CASE WHEN a.attnotnull AND NOT a.atthasdef AND a.attidentity = '' THEN 'required' ELSE 'column' END
FROM t JOIN pg_catalog.pg_attribute a ON a.attrelid = t.oid WHERE a.attnum > 0 AND NOT a.attisdropped
UNION ALL
SELECT t.relname, x.relname, 'index' FROM t JOIN pg_catalog.pg_index i ON i.indrelid = t.oid JOIN pg_catalog.pg_class x ON x.oid = i.indexrelid`
	hasSchema   = `SELECT count(*) FROM pg_catalog.pg_namespace WHERE nspname = $1::text`
	installLock = `SELECT pg_advisory_xact_lock(hashtextextended($1::text, 0))`
	noTimeouts  = `SELECT set_config(name, '0', true) FROM pg_catalog.pg_settings WHERE name IN ('statement_timeout', 'lock_timeout', 'transaction_timeout')`
)

// migrate brings the database to the schema of this build, or refuses it.
func (s *engine) migrate(ctx context.Context) error {
	err := s.withConn(ctx, true, func(_ context.Context, c *pgxpool.Conn) (err error) { // an upgrade may take longer than Config.Limit
		s.database, err = schema.Ensure(ctx, &schemaConn{store: s, conn: c.Conn()}, schema.Dialect{
			Files: schemaFiles, Identity: identity, Tables: tablePrefix, Prefix: s.cfg.Prefix, Logger: s.cfg.Logger, NoUpgrade: s.cfg.NoUpgrade,
			CreateVersions: createVersions, InstallationColumn: "database", Format1Version: 4, Transactional: true,
			Qualifier: pgx.Identifier{s.cfg.Schema}.Sanitize() + ".",
		})
		return err
	})
	if foreign, ok := errors.AsType[*schema.Foreign](err); ok {
		return &ForeignSchema{s.cfg.Schema, s.cfg.Prefix, foreign.Identity}
	}
	return err
}

// querier is a connection or a transaction.
type querier interface {
	Query(ctx context.Context, sql string, args ...any) (pgx.Rows, error)
}

// queryRow reads one row. The statement is not prepared, because the schema may be about to change.
func (s *engine) queryRow(ctx context.Context, q querier, text string, args []any, into ...any) error {
	rows, err := q.Query(ctx, text, append([]any{pgx.QueryExecModeExec}, args...)...)
	if err != nil {
		return err
	}
	_, err = pgx.CollectExactlyOneRow(rows, func(r pgx.CollectableRow) (struct{}, error) { return struct{}{}, r.Scan(into...) })
	return err
}

func (s *engine) text(t string) string { return qualify(t, s.cfg.Schema, s.cfg.Prefix) }

// schemaConn is a schema.Conn and a schema.StepRunner. It prepares no statement.
type schemaConn struct {
	store *engine
	conn  *pgx.Conn
}

func (c *schemaConn) Exec(ctx context.Context, text string) error {
	_, err := c.conn.PgConn().Exec(ctx, c.store.text(text)).ReadAll()
	return err
}

// The upgrade updates the reminders while they have no primary key. The server refuses that if the table is in a publication and
// has no other replica identity.
const (
	updateReminders = "UPDATE lockstep.lockstep_reminders "
	hasIdentity     = `SELECT 1 FROM pg_catalog.pg_class c JOIN pg_catalog.pg_namespace n ON n.oid = c.relnamespace
WHERE n.nspname = $1::text AND c.relname = 'lockstep_reminders'
	AND (c.relreplident = 'f' OR EXISTS (SELECT FROM pg_catalog.pg_index i WHERE i.indrelid = c.oid AND i.indisreplident))`
	setIdentity = "ALTER TABLE lockstep.lockstep_reminders REPLICA IDENTITY "
)

// RunStep gives the reminders a replica identity while they are updated, unless an operator has chosen one that still exists.
func (c *schemaConn) RunStep(ctx context.Context, statement string) error {
	if strings.HasPrefix(statement, updateReminders) {
		chosen, err := c.query(ctx, hasIdentity, c.store.cfg.Schema)
		if err != nil {
			return err
		}
		if len(chosen) == 0 {
			statement = setIdentity + "FULL; " + statement + "; " + setIdentity + "DEFAULT"
		}
	}
	return c.Exec(ctx, statement)
}

func (c *schemaConn) Query(ctx context.Context, text string) ([][]string, error) {
	return c.query(ctx, text)
}

func (c *schemaConn) Catalog(ctx context.Context) ([][]string, error) {
	return c.query(ctx, readCatalog, c.store.cfg.Schema)
}

func (c *schemaConn) query(ctx context.Context, text string, args ...any) ([][]string, error) {
	ctx, cancel := context.WithTimeout(ctx, c.store.cfg.Limit)
	defer cancel()
	rows, err := c.conn.Query(ctx, c.store.text(text), append([]any{pgx.QueryExecModeExec}, args...)...)
	if err != nil {
		return nil, err
	}
	return pgx.CollectRows(rows, func(r pgx.CollectableRow) (texts []string, _ error) {
		for _, value := range r.RawValues() { // this mode returns texts
			texts = append(texts, string(value))
		}
		return texts, nil
	})
}

func (c *schemaConn) Now() string { return "(extract(epoch FROM clock_timestamp()) * 1000000)::bigint" }

// Change runs f in a transaction under an advisory lock. It creates the store's schema first if that is missing.
func (c *schemaConn) Change(ctx context.Context, upgrade bool, f func(context.Context) error) error {
	cfg := c.store.cfg
	if !upgrade {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, cfg.Limit)
		defer cancel()
	}
	return pgx.BeginTxFunc(ctx, c.conn, pgx.TxOptions{IsoLevel: pgx.ReadCommitted}, func(tx pgx.Tx) error {
		if upgrade {
			if err := c.Exec(ctx, noTimeouts); err != nil {
				return err
			}
		}
		slow := time.AfterFunc(time.Second, func() { cfg.Logger.InfoContext(ctx, "waiting for another process that changes the schema") })
		_, err := tx.Exec(ctx, installLock, pgx.QueryExecModeExec, identity+":"+cfg.Schema+"."+cfg.Prefix)
		slow.Stop()
		if err != nil {
			return err
		}
		var schemas int
		if err := c.store.queryRow(ctx, tx, hasSchema, []any{cfg.Schema}, &schemas); err != nil {
			return err
		}
		if schemas == 0 {
			if _, err := tx.Exec(ctx, "CREATE SCHEMA IF NOT EXISTS "+pgx.Identifier{cfg.Schema}.Sanitize(), pgx.QueryExecModeExec); err != nil {
				return err
			}
		}
		return f(ctx)
	})
}

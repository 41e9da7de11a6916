package mysql

import (
	"cmp"
	"context"
	"embed"
	"errors"
	"fmt"

	"github.com/lockstep-go/lockstep/runtime/store/internal/schema"
)

// schemaFiles are the migrations and the upgrade. Package schema says how to add one.
//
//go:embed migrations upgrade
var schemaFiles embed.FS

// identity distinguishes the store's tables from others with the same names.
const identity = "lockstep-go/mysql"

var (
	schemaTable   = declare("SchemaTable")
	schemaCatalog = declare("SchemaCatalog")
	upgradeLock   = declare("UpgradeLock")
	upgradeUnlock = declare("UpgradeUnlock")
)

// migrate brings the database to the schema of this build, or refuses it.
func (s *engine) migrate(ctx context.Context) error {
	err := s.attempts(ctx, func() error {
		return s.with(ctx, func(q *session) (err error) {
			s.installation, err = schema.Ensure(ctx, schemaConn{q}, schema.Dialect{
				Files: schemaFiles, Identity: identity, Tables: defaultPrefix, Prefix: s.cfg.Prefix, Logger: s.cfg.Logger, NoUpgrade: s.cfg.NoUpgrade,
				CreateVersions: declared[schemaTable], InstallationColumn: "installation", Format1Version: 2, NamesIndexes: true,
				IgnoreDuplicate: "ON DUPLICATE KEY UPDATE version = version",
				TableOptions:    "ENGINE = InnoDB DEFAULT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin",
			})
			return err
		})
	})
	if foreign, ok := errors.AsType[*schema.Foreign](err); ok {
		return &ForeignSchema{s.cfg.Prefix, foreign.Identity}
	}
	return err
}

// schemaConn is a schema.Conn and a schema.RoutineCreator.
type schemaConn struct{ *session }

// Exec accepts that a column or an index exists already, because MySQL has no IF NOT EXISTS for them. Only ctx limits its time.
func (c schemaConn) Exec(ctx context.Context, text string) error {
	_, err := c.q.ExecContext(ctx, prefixed(text, c.store.cfg.Prefix))
	if code(err) == 1060 || code(err) == 1061 {
		return nil
	}
	return err
}

func (c schemaConn) Query(_ context.Context, text string) (list [][]string, err error) {
	rows, err := c.rows(prefixed(text, c.store.cfg.Prefix))
	for _, r := range rows {
		texts := make([]string, len(r))
		for i, value := range r {
			if bytes, ok := value.([]byte); ok {
				value = string(bytes)
			}
			texts[i] = fmt.Sprint(value)
		}
		list = append(list, texts)
	}
	return list, err
}

func (c schemaConn) Catalog(ctx context.Context) ([][]string, error) {
	return c.Query(ctx, declared[schemaCatalog])
}

func (c schemaConn) Now() string {
	return "TIMESTAMPDIFF(MICROSECOND, '1970-01-01 00:00:00', UTC_TIMESTAMP(6))"
}

// Change takes a lock only for an upgrade. That lock belongs to the session: the server finishes the statement of a killed process,
// and no other process may continue before that.
func (c schemaConn) Change(ctx context.Context, upgrade bool, f func(context.Context) error) error {
	if !upgrade {
		return f(ctx)
	}
	if err := c.lockUpgrade(ctx); err != nil {
		return err
	}
	err := f(ctx)
	_, rolledBack := c.exec(rollbackWork) // a step that has failed
	_, unlocked := c.exec(upgradeUnlock)
	return cmp.Or(err, rolledBack, unlocked)
}

func (c schemaConn) CreateRoutines() error { return createMarkChanged(c.session) }

func (c schemaConn) lockUpgrade(ctx context.Context) error {
	for waited := false; ctx.Err() == nil; waited = true {
		r, _, err := c.first(upgradeLock)
		if err != nil || r.int(0) == 1 {
			return err
		}
		if !waited {
			c.store.cfg.Logger.InfoContext(ctx, "waiting for another process that changes the schema")
		}
	}
	return ctx.Err()
}

package postgres

import (
	"context"
	"errors"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/internal/migrating"
)

// statementOfLockHolder returns the last statement of the session that holds an advisory lock in this database.
const statementOfLockHolder = `SELECT coalesce(a.query, '') FROM pg_catalog.pg_locks l JOIN pg_catalog.pg_stat_activity a USING (pid)
WHERE l.locktype = 'advisory' AND l.granted AND l.objsubid = 1 AND (l.classid::bigint << 32 | l.objid::bigint) = $1::bigint
	AND a.datname = current_database() LIMIT 1`

// FindMigration implements store.Sessions.
func (s *engine) FindMigration(ctx context.Context) (*migrating.Status, error) {
	var comment string
	err := catalog{s}.query(ctx, statementOfLockHolder, []any{migrating.Lock}, &comment)
	if errors.Is(err, pgx.ErrNoRows) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return new(migrating.Parse(comment)), nil
}

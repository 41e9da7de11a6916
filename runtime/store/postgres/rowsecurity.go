package postgres

import (
	"context"
	"slices"

	"github.com/jackc/pgx/v5"
)

// A hook of a pool often chooses the tenant for row-level security from the context of a request. A live query has no request, so its
// policies hide every row without an error. This file detects that: the pool has a hook, a policy depends on the session, and the query's
// function has changed neither the role nor a setting.

// policyInputs returns the role, and the values of all custom settings that policies and the application's functions read. PostgreSQL has no list
// of those.
const policyInputs = `SELECT ARRAY[current_user::text] || ARRAY(
	SELECT coalesce(current_setting(name, true), '') FROM (
		SELECT DISTINCT (regexp_matches(source, 'current_setting\s*\(\s*''([^'']+\.[^'']+)''', 'gi'))[1] AS name FROM (
			SELECT pg_get_expr(polqual, polrelid) FROM pg_catalog.pg_policy
			UNION ALL
			SELECT coalesce(pg_get_function_sqlbody(oid), prosrc) FROM pg_catalog.pg_proc WHERE oid >= 16384
		) sources (source)) names
	ORDER BY name)`

// tablesWithSessionPolicies returns the tables that this transaction has read under a policy which reads a setting or the role, or calls a
// function of the application.
const tablesWithSessionPolicies = `SELECT ARRAY(
	SELECT DISTINCT p.polrelid::regclass::text COLLATE "C"
	FROM pg_catalog.pg_locks l JOIN pg_catalog.pg_policy p ON p.polrelid = l.relation
	WHERE l.pid = pg_backend_pid() AND l.locktype = 'relation' AND p.polcmd IN ('r', '*') AND row_security_active(p.polrelid)
		AND (pg_get_expr(p.polqual, p.polrelid) ~* 'current_(setting|user|role)' OR EXISTS (
			SELECT FROM pg_catalog.pg_depend d
			WHERE d.classid = 'pg_catalog.pg_policy'::regclass AND d.objid = p.oid AND d.refclassid = 'pg_catalog.pg_proc'::regclass))
	ORDER BY 1)`

// hasAcquireHook reports whether the pool calls the application each time it hands out a connection.
func (s *engine) hasAcquireHook() bool {
	return s.template.PrepareConn != nil || s.template.BeforeAcquire != nil //nolint:staticcheck // deprecated, but applications still set it
}

// findTablesWithoutTenant returns store.RowsResult.WithoutTenant for a function that has just read in tx. It may roll tx back, which
// restores the settings from before the function.
func (s *engine) findTablesWithoutTenant(ctx context.Context, tx pgx.Tx) ([]string, error) {
	var tables, withFunction, without []string
	s.statements.Add(1)
	if err := s.queryRow(ctx, tx, tablesWithSessionPolicies, nil, &tables); err != nil || len(tables) == 0 {
		return nil, err
	}
	s.statements.Add(2)
	if err := s.queryRow(ctx, tx, policyInputs, nil, &withFunction); err != nil {
		return nil, err
	}
	if err := s.endSnapshot(ctx, tx.Conn()); err != nil {
		return nil, err
	}
	if err := s.queryRow(ctx, tx.Conn(), policyInputs, nil, &without); err != nil || !slices.Equal(withFunction, without) {
		return nil, err
	}
	return tables, nil
}

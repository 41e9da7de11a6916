package postgres

import (
	"context"
	_ "embed"
	"fmt"
)

// restrictMarkChanged replaces the function lockstep_mark_changed of the first migration. It is no migration itself: the table that
// records those would be new, and an account with grants on the existing tables could not read it.
//
//go:embed routines/mark_changed.sql
var restrictMarkChanged string

// unrestrictedMarkChanged finds the function of the first migration, which runs with the rights of its owner.
const unrestrictedMarkChanged = `SELECT 1 FROM pg_catalog.pg_proc p JOIN pg_catalog.pg_namespace n ON n.oid = p.pronamespace
WHERE n.nspname = $1::text AND p.proname = 'lockstep_mark_changed' AND p.prosecdef`

// UpdateRoutines implements schema.RoutineUpdater.
func (c *schemaConn) UpdateRoutines(ctx context.Context) error {
	if err := c.updateMarkChanged(ctx); err != nil {
		return err
	}
	return c.repairTriggerFunctions(ctx)
}

// updateMarkChanged only warns if the server refuses, because the store does not call the function.
func (c *schemaConn) updateMarkChanged(ctx context.Context) error {
	cfg := c.store.cfg
	if found, err := c.query(ctx, unrestrictedMarkChanged, cfg.Schema); err != nil || len(found) == 0 {
		return err
	}
	err := c.Change(ctx, false, func(ctx context.Context) error { return c.Exec(ctx, restrictMarkChanged) })
	if code(err) != "" {
		cfg.Logger.WarnContext(ctx, "every role may mark tables as changed: open the database once as the owner of the function, with CREATE on its schema",
			"function", cfg.Prefix+"mark_changed", "error", err)
	} else if err != nil {
		return fmt.Errorf("restrict %smark_changed: %w", cfg.Prefix, err)
	}
	return nil
}

// Package tenants keeps the notes of several tenants in one PostgreSQL table, which row-level security divides. schema.sql creates it.
package tenants

import (
	"context"
	"fmt"
	"net/http"
	"strconv"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web"
)

// tenantRole is subject to the policies, and has no right on Lockstep's tables.
var tenantRole = "app_tenant"

// becomeTenant limits tx to the rows of a tenant. The role and the setting end with the transaction.
func becomeTenant(ctx context.Context, tx pgx.Tx, tenant int64) error {
	const set = `SELECT set_config('role', $1, true), set_config('app.tenant', $2, true)`
	_, err := tx.Exec(ctx, set, tenantRole, strconv.FormatInt(tenant, 10))
	return err
}

// tenantOf returns the tenant in the address of a request, or 0. Anyone can write one there, so the rules check the membership.
func tenantOf(r *http.Request) int64 {
	tenant, err := strconv.ParseInt(r.PathValue("tenant"), 10, 64)
	if err != nil {
		return 0
	}
	return tenant
}

// isMember allows the members of a tenant. It reads the table each time, so that a removal counts at once.
func isMember(ctx context.Context, pool *pgxpool.Pool, tenant int64) error {
	const find = `SELECT EXISTS (SELECT FROM memberships WHERE tenant_id = $1 AND user_id = $2)`
	var found bool
	if err := pool.QueryRow(ctx, find, tenant, userOf(ctx)).Scan(&found); err != nil {
		return fmt.Errorf("%w: %w", actors.ErrUndecided, err)
	}
	return actors.AllowIf(found)
}

type userKey struct{}

// WithUser returns the context for a request of a user. The application's middleware calls it for all routes, including those below
// /lockstep/.
func WithUser(ctx context.Context, user string) context.Context {
	return context.WithValue(ctx, userKey{}, user)
}

// userOf returns the id of the user, or "" if the visitor has not signed in.
func userOf(ctx context.Context) string {
	user, _ := ctx.Value(userKey{}).(string)
	return user
}

// Identify is web.Config.Identify.
func Identify(r *http.Request) web.Identity {
	return web.Identity{Principal: userOf(r.Context())}
}

// Package tenants keeps the notes of several tenants in one PostgreSQL table, which row-level security divides. schema.sql creates it.
package tenants

import (
	"context"
	"net/http"
	"strconv"

	"github.com/jackc/pgx/v5"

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

type tenantKey struct{}

// WithTenant returns the context for a request of a tenant's member. The application's middleware calls it for all routes, including
// those below /lockstep/.
func WithTenant(ctx context.Context, tenant int64) context.Context {
	return context.WithValue(ctx, tenantKey{}, tenant)
}

// tenantOf returns the tenant of a request, or 0 if the visitor has not signed in.
func tenantOf(ctx context.Context) int64 {
	tenant, _ := ctx.Value(tenantKey{}).(int64)
	return tenant
}

// Identify is web.Config.Identify. An application with users adds the user's id to the principal.
func Identify(r *http.Request) web.Identity {
	tenant := tenantOf(r.Context())
	if tenant == 0 {
		return web.Identity{}
	}
	return web.Identity{Principal: strconv.FormatInt(tenant, 10)}
}

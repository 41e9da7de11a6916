package table

import (
	"context"
	"net/http"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table/internal/visibility"
)

// Roles knows the role of a user in a scope. It also collects what the Defs of that scope say about who sees a row, so that each of its
// tables and choices obeys the rules of the others. It is safe for concurrent use.
type Roles[S ~string] untypedRoles

// untypedRoles are Roles without their type parameter.
type untypedRoles struct {
	of    func(ctx context.Context, scope string) (string, error)
	rules *visibility.Rules

	defaultReaders []string
}

// NewRoles returns the roles for a [Scope]. The function returns the role that the context's user has now, or "" if they have none.
// The tables from which it reads belong in Scope.RuleReads.
//
// [Table.For] calls it within the transaction of a form. So for a request, let it return a role that a middleware has read.
//
// A reference can lead to a table that has the scope's column and no Def. Only the default readers see its rows then. If there are
// none, each role does.
//
//go:noinline
func NewRoles[S ~string](of func(ctx context.Context, scope S) (role string, err error), defaultReaders ...string) *Roles[S] {
	if of == nil {
		panic("table: NewRoles needs a function that returns the role of a user")
	}
	untyped := func(ctx context.Context, scope string) (string, error) { return of(ctx, S(scope)) }
	return &Roles[S]{untyped, new(visibility.Rules), defaultReaders}
}

// Allow is the function of a rule for users with one of the roles. Within the rules of this package, it does not ask for the role again.
func (r *Roles[S]) Allow(ctx context.Context, scope S, roles ...string) error {
	return (*untypedRoles)(r).allow(ctx, string(scope), roles)
}

func (r *untypedRoles) allow(ctx context.Context, scope string, roles []string) error {
	role, err := r.roleIn(ctx, scope)
	if err != nil {
		return err
	}
	return actors.AllowIf(role != "" && slices.Contains(roles, role))
}

// knownRole is in the context of a rule. It holds only while that context has the same user.
type knownRole struct {
	role  string
	user  string
	users *Users
}

type knownRoleKey struct {
	roles *untypedRoles
	scope string
}

func (r *untypedRoles) roleIn(ctx context.Context, scope string) (string, error) {
	if known, ok := ctx.Value(knownRoleKey{r, scope}).(knownRole); ok && known.users.idIn(ctx) == known.user {
		return known.role, nil
	}
	return r.of(ctx, scope)
}

func (u *Users) idIn(ctx context.Context) string {
	if u == nil || u.Of == nil {
		return ""
	}
	return u.Of(ctx)
}

// rules returns nil for a scope without roles.
func (s untypedScope) rules() *visibility.Rules {
	if s.roles == nil {
		return nil
	}
	return s.roles.rules
}

// addDefaultRule narrows a table of the scope until it gets a Def.
func (s untypedScope) addDefaultRule(table string) {
	if s.roles != nil && len(s.roles.defaultReaders) > 0 {
		rule := visibility.Rule{Table: table, Alias: "t", ScopeColumn: s.column, Readers: s.roles.defaultReaders, IsDefault: true}
		_ = s.roles.rules.Add(rule) // a default conflicts with nothing
	}
}

// Viewer says for whom rows are read. It has only what those rows depend on, so that as many users as possible share one read.
// [Table.StateOf] and [Table.RefOf] fill it. The zero Viewer has no role, and sees no row of a table with Readers or Visible.
type Viewer struct {
	SeesAll bool   `json:"all,omitzero"` // no rule narrows these rows for the user
	Role    string `json:"role,omitzero"`
	User    string `json:"user,omitzero"`
}

// viewerFinder finds the viewers of a table, or of the choices of a reference.
type viewerFinder struct {
	scope    untypedScope
	tables   []string // all that its statements read
	restores string   // the table, if it has a history; a narrowed viewer has only their own deletions then
}

// whole returns the user of a context with their role. After an error it returns a user without a role.
func (a *viewerFinder) whole(ctx context.Context, scope string) (viewer visibility.Viewer, err error) {
	if viewer.User = a.scope.users.idIn(ctx); a.scope.roles == nil {
		return viewer, nil
	}
	if viewer.Role, err = a.scope.roles.roleIn(ctx, scope); err != nil {
		viewer.Role = ""
	}
	return viewer, err
}

// withRole is whole that also returns a context in which rules know the role.
func (a *viewerFinder) withRole(ctx context.Context, scope string) (context.Context, visibility.Viewer, error) {
	whole, err := a.whole(ctx, scope)
	if err == nil {
		ctx = context.WithValue(ctx, knownRoleKey{a.scope.roles, scope}, knownRole{whole.Role, whole.User, a.scope.users})
	}
	return ctx, whole, err
}

// least returns the viewer for a live query, and a context in which the query's rule knows the role.
func (a *viewerFinder) least(ctx context.Context, scope string) (context.Context, Viewer, error) {
	rules := a.scope.rules()
	if !rules.Concern(a.tables) {
		return ctx, Viewer{}, nil
	}
	ctx, whole, err := a.withRole(ctx, scope)
	restrictions := rules.RestrictionsOf(whole)
	if restrictions.Narrows(a.restores) {
		return ctx, Viewer(whole), err
	}
	return ctx, Viewer(restrictions.Within(a.tables)), err
}

// admit asks the rule of a live query. It also denies a result that is not what the user sees now, as after a change of their role.
func (a *viewerFinder) admit(ctx context.Context, p scoped, may scopeRule) error {
	ctx, viewer, err := a.least(ctx, p.scopeID())
	if err != nil {
		return err
	}
	if err := may(ctx, p.scopeID()); err != nil {
		return err
	}
	return actors.AllowIf(viewer == p.viewer())
}

// viewOf returns the scope and the viewer of a request.
//
//go:noinline
func (t *untypedTable) viewOf(r *http.Request) (string, Viewer) {
	scope := t.scopeOf(r)
	_, viewer, _ := t.viewers.least(r.Context(), scope) // the viewer has no role then, and the rule of the live query reports the error
	return scope, viewer
}

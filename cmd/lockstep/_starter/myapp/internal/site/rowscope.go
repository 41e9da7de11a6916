package site

import (
	"context"
	"net/http"

	"github.com/lockstep-go/lockstep/table"

	"example.com/myapp/internal/value"
)

// These scopes say to whom the rows of a table belong.
var (
	PerOwner = table.Scope[string]{
		Column: "owner",
		Of:     func(r *http.Request) string { return OwnerOf(r.Context()) },
		Users:  tableUsers,
		Locale: value.Locale,
	}
	SharedByAll = table.Scope[string]{Users: tableUsers, Locale: value.Locale}
)

// tableUsers tells package table who reads and writes, how a history names that user, and whom a form does not offer.
var tableUsers = &table.Users{Of: func(ctx context.Context) string { return UserOf(ctx).ID }, Table: "users", Name: "name", Disabled: "disabled"}

// AsOwner turns a right of the user into that for the rows of an owner, who must be this user.
func AsOwner(may func(context.Context) error) func(context.Context, string) error {
	return func(ctx context.Context, owner string) error {
		if err := may(ctx); err != nil {
			return err
		}
		return IsOwner(ctx, owner)
	}
}

// InAnyScope turns a right of the user into that for rows which are SharedByAll. It does not ask whose rows they are.
func InAnyScope(may func(context.Context) error) func(context.Context, string) error {
	return func(ctx context.Context, _ string) error { return may(ctx) }
}

// Package neighbors connects Lockstep to Echo, to middleware against CSRF, and to pages of html/template and gomponents. Its tests run one
// site behind each of them, behind Gin, and behind middleware that wraps or compresses responses.
package neighbors

import "context"

type userKey struct{}

// userOf returns the name of the user who has signed in, or "".
func userOf(ctx context.Context) string {
	name, _ := ctx.Value(userKey{}).(string)
	return name
}

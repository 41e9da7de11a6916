package rule

import "context"

type serverKey struct{}

// AsServer is actors.AsServer.
func AsServer(ctx context.Context) context.Context { return context.WithValue(ctx, serverKey{}, true) }

// IsServer reports whether ctx is one of AsServer, and no AsVisitor has followed.
func IsServer(ctx context.Context) bool { return ctx.Value(serverKey{}) == true }

// AsVisitor returns a context without the mark of AsServer. Each handler and each connection begins with it, so that middleware which has
// marked a request for a lookup of its own does not open everything. Package views also asks the policy with it, because the application
// chooses the context of a template.
func AsVisitor(ctx context.Context) context.Context {
	if !IsServer(ctx) {
		return ctx
	}
	return context.WithValue(ctx, serverKey{}, false)
}

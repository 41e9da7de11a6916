package actors

// Revocation describes access that was withdrawn from open pages. Without an Actor, the sockets of the principal, of the
// session, or of the session of the principal are closed. With an Actor, the subscriptions to it are checked: all of them,
// or only those of the given principal and session. An empty Revocation has no effect.
type Revocation struct {
	Principal string
	Session   string
	Actor     Address
}

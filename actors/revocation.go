package actors

import (
	"crypto/sha256"
	"encoding/base64"
)

// Revocation describes access that was withdrawn from open pages. Without an Actor, the sockets of the principal, of the
// session, or of the session of the principal are closed. With an Actor, the subscriptions to it are checked: all of them,
// or only those of the given principal and session. An empty Revocation has no effect.
type Revocation struct {
	Principal string
	Session   string
	Actor     Address
}

// Revoked is a Revocation as it is stored and published. It holds hashes, so the database and the bus do not reveal session
// ids. An empty field matches all values. It is for the runtime.
type Revoked struct {
	Position  int64  // in the order in which they were committed, without gaps
	ID        string // of the revocation
	Principal string
	Session   string
	Actor     string
}

// Digests returns the revocation as it is stored, without position and id.
func (r Revocation) Digests() Revoked {
	d := Revoked{Principal: digestOf("principal", r.Principal), Session: digestOf("session", r.Session)}
	if r.Actor != (Address{}) {
		d.Actor = digestOf("actor", r.Actor.Type+"\x00"+r.Actor.ID)
	}
	return d
}

// Names reports whether the revocation matches this principal and session, regardless of the actor.
func (r *Revoked) Names(principal, session string) bool {
	return (r.Principal == "" || r.Principal == digestOf("principal", principal)) &&
		(r.Session == "" || r.Session == digestOf("session", session))
}

// Concerns reports whether the revocation is limited to this actor.
func (r *Revoked) Concerns(a Address) bool {
	return r.Actor != "" && r.Actor == digestOf("actor", a.Type+"\x00"+a.ID)
}

// digestOf returns the hash of a name, or "" if the name is empty.
func digestOf(kind, name string) string {
	if name == "" {
		return ""
	}
	sum := sha256.Sum256([]byte(kind + "\x00" + name))
	return base64.RawURLEncoding.EncodeToString(sum[:])
}

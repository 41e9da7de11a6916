package untyped

import (
	"crypto/sha256"
	"encoding/base64"
)

// Revoked is an actors.Revocation as it is stored and published. It holds hashes, so the database and the bus do not reveal session
// ids. An empty field matches all values.
type Revoked struct {
	Position  int64  // in the order in which they were committed, without gaps
	ID        string // of the revocation
	Principal string
	Session   string
	Actor     string
}

// NewRevoked returns a revocation as it is stored, without position and id.
func NewRevoked(principal, session string, actor Address) Revoked {
	d := Revoked{Principal: digestOf("principal", principal), Session: digestOf("session", session)}
	if actor != (Address{}) {
		d.Actor = digestOf("actor", actor.Type+"\x00"+actor.ID)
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

package untyped_test

import (
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/untyped"
)

// R39: a stored revocation has no names in clear text, and matches the right principals, sessions and actors.
func TestR39_RevocationsAreStoredAsDigests(t *testing.T) {
	cart := untyped.Address{Type: "cart", ID: "alice's"}
	r := untyped.NewRevoked("alice", "phone", cart)
	for _, text := range []string{r.Principal, r.Session, r.Actor} {
		if len(text) != 43 || strings.Contains(text, "alice") || strings.Contains(text, "phone") {
			t.Errorf("a digest is %q", text)
		}
	}
	if r.Names("alice", "desk") || r.Names("bob", "phone") || !r.Names("alice", "phone") {
		t.Error("Names does not match exactly alice's phone")
	}
	if !r.Concerns(cart) || r.Concerns(untyped.Address{Type: "cart", ID: "bob's"}) {
		t.Error("Concerns does not match exactly alice's cart")
	}
	allClients := untyped.NewRevoked("", "", cart)
	if !allClients.Names("", "") || !allClients.Names("bob", "desk") {
		t.Error("a revocation without principal and session does not match all clients")
	}
	socket := untyped.NewRevoked("", "phone", untyped.Address{})
	if socket.Concerns(cart) || socket.Concerns(untyped.Address{}) || socket.Names("alice", "") {
		t.Error("the revocation of a session matches an actor or another session")
	}
	if untyped.NewRevoked("", "", untyped.Address{}) != (untyped.Revoked{}) {
		t.Error("an empty revocation has digests")
	}
	if same := untyped.NewRevoked("x", "", untyped.Address{}); same.Principal == untyped.NewRevoked("", "x", untyped.Address{}).Session {
		t.Error("a principal and a session of one name have one digest")
	}
}

package actors_test

import (
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
)

// R39: a stored revocation has no names in clear text, and matches the right principals, sessions and actors.
func TestR39_RevocationsAreStoredAsDigests(t *testing.T) {
	cart := actors.Address{Type: "cart", ID: "alice's"}
	r := actors.Revocation{Principal: "alice", Session: "phone", Actor: cart}.Digests()
	for _, text := range []string{r.Principal, r.Session, r.Actor} {
		if len(text) != 43 || strings.Contains(text, "alice") || strings.Contains(text, "phone") {
			t.Errorf("a digest is %q", text)
		}
	}
	if r.Names("alice", "desk") || r.Names("bob", "phone") || !r.Names("alice", "phone") {
		t.Error("Names does not match exactly alice's phone")
	}
	if !r.Concerns(cart) || r.Concerns(actors.Address{Type: "cart", ID: "bob's"}) {
		t.Error("Concerns does not match exactly alice's cart")
	}
	allClients := actors.Revocation{Actor: cart}.Digests()
	if !allClients.Names("", "") || !allClients.Names("bob", "desk") {
		t.Error("a revocation without principal and session does not match all clients")
	}
	socket := actors.Revocation{Session: "phone"}.Digests()
	if socket.Concerns(cart) || socket.Concerns(actors.Address{}) || socket.Names("alice", "") {
		t.Error("the revocation of a session matches an actor or another session")
	}
	if (actors.Revocation{}).Digests() != (actors.Revoked{}) {
		t.Error("an empty revocation has digests")
	}
	if same := (actors.Revocation{Principal: "x"}).Digests(); same.Principal == (actors.Revocation{Session: "x"}).Digests().Session {
		t.Error("a principal and a session of one name have one digest")
	}
}

package main

import (
	"context"
	"net/http"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web"
)

// policy denies what it does not name, so each actor type, live query and form needs a case here.
var policy = actors.Policy{Query: maySee, Subscribe: maySee, Message: maySend, Administer: mayOperate}

func maySee(ctx context.Context, r actors.Request) error {
	name := userOf(ctx).Name
	return allowIf(name != "" && (r.Type == Rooms.Name() || r.Type == Notes.Name() && r.Input == name))
}

func maySend(ctx context.Context, r actors.Request) error {
	switch r.Operation { // the name of a form or of a message
	case Register.Name(), SignIn.Name(), SignOut.Name():
		return allowIf(r.Type == actors.FormRequest)
	case AddNote.Name(), Say.Name():
		return allowIf(userOf(ctx).Name != "")
	}
	return actors.ErrUnauthorized
}

func mayOperate(ctx context.Context, _ actors.AdminRequest) error { return allowIf(userOf(ctx).Admin) }

func allowIf(ok bool) error {
	if !ok {
		return actors.ErrUnauthorized
	}
	return nil
}

// User is the sender of a request. It is zero for a visitor who has not signed in.
type User struct {
	Name, Session string
	Admin         bool
}

type userKey struct{}

func withUser(c context.Context, u User) context.Context { return context.WithValue(c, userKey{}, u) }

func userOf(ctx context.Context) User {
	u, _ := ctx.Value(userKey{}).(User)
	return u
}

// identify lets Revoke find the open pages of a user or a session.
func identify(r *http.Request) web.Identity {
	return web.Identity{Principal: userOf(r.Context()).Name, Session: userOf(r.Context()).Session}
}

// requireUser sends visitors to the sign-in page. It is a convenience: the policy protects the data.
func requireUser(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if userOf(r.Context()).Name == "" && r.Method == http.MethodGet {
			http.Redirect(w, r, "/sign-in", http.StatusSeeOther)
			return
		}
		next.ServeHTTP(w, r)
	})
}

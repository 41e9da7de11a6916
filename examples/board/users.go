package main

import (
	"context"
	"net/http"
	"strings"

	"github.com/alexedwards/scs/v2"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

const (
	manager = "Manager" // can also create boards and delete cards
	member  = "Member"  // can add, change and move cards

	// password is that of all accounts, which exist only for the demonstration.
	password = "kanban"
)

var (
	roles    = map[string]string{"ada": manager, "ben": member} // by user
	sessions = scs.New()

	SignIn  = views.DefineForm[Credentials]("sign_in")
	SignOut = views.DefineForm[actors.None]("sign_out")
)

var userRules = []actors.Rule{SignIn.Public(), SignOut.Public()}

// Credentials is what the sign-in form sends.
type Credentials struct {
	User     string `json:"user"`
	Password string `json:"password"`
}

// userOf returns the name of the signed-in user, or "".
func userOf(ctx context.Context) string { return sessions.GetString(ctx, "user") }

func roleOf(ctx context.Context) string { return roles[userOf(ctx)] }

// isSignedIn is the rule for the actors that all users may read.
func isSignedIn(ctx context.Context, _ string) error { return actors.AllowIf(userOf(ctx) != "") }

// fromUser is the rule for the messages that all users may send.
func fromUser[In any](ctx context.Context, id string, _ In) error { return isSignedIn(ctx, id) }

// fromManager is the rule for the messages that only managers may send.
func fromManager[In any](ctx context.Context, _ string, _ In) error {
	return actors.AllowIf(roleOf(ctx) == manager)
}

// requireUser sends visitors who are not signed in to the sign-in page.
func requireUser(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if userOf(r.Context()) == "" {
			http.Redirect(w, r, "/sign-in", http.StatusSeeOther)
			return
		}
		next.ServeHTTP(w, r)
	})
}

func identify(r *http.Request) web.Identity { return web.Identity{Principal: userOf(r.Context())} }

func (s *site) signIn(_ http.ResponseWriter, r *http.Request, in Credentials) error {
	user := strings.ToLower(strings.TrimSpace(in.User))
	var p actors.Problems
	p.Check("user", roles[user] != "", "unknown_user", "Enter ada or ben.")
	p.Check("password", in.Password == password, "wrong_password", "This password is wrong.")
	if err := p.Err(); err != nil {
		return err
	}
	return s.setUser(r.Context(), user)
}

func (s *site) signOut(w http.ResponseWriter, r *http.Request, _ actors.None) error {
	s.live.DeleteDrafts(w, r)
	return s.setUser(r.Context(), "")
}

// setUser replaces the session by one of another user. The open pages of the previous user connect again, and lose their access if they
// belong to the old session.
func (s *site) setUser(ctx context.Context, user string) error {
	previous := userOf(ctx)
	if err := sessions.RenewToken(ctx); err != nil {
		return err
	}
	sessions.Put(ctx, "user", user)
	if previous == "" {
		return nil
	}
	return s.live.Revoke(ctx, actors.Revocation{Principal: previous})
}

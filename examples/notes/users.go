package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"net/http"
	"strings"
	"unicode/utf8"

	"github.com/alexedwards/scs/v2"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

const maxName = 100 // characters

// sessions keeps the name of each signed-in user in memory. The browser has only a random id, in a cookie.
var sessions = scs.New()

// userOf returns the name of the user whose request ctx belongs to, or "" for visitors who are not signed in.
func userOf(ctx context.Context) string { return sessions.GetString(ctx, "user") }

// identify returns who opened a page, so that revokePreviousUser can close the page's connection.
func identify(r *http.Request) web.Identity { return web.Identity{Principal: userOf(r.Context())} }

// setAuthor sets the field that the tag form:"server" closes for visitors.
func setAuthor(r *http.Request, in *Note) error {
	in.Author = userOf(r.Context())
	return nil
}

// SignIn is a form that sends no message to an actor. web.HandleCommand passes its input to signIn.
var SignIn = views.DefineForm[Credentials]("sign_in")

var userRules = []actors.Rule{SignIn.Public()}

// Credentials is the input of SignIn.
type Credentials struct {
	Name string `json:"name"`
}

// Validate runs before signIn. The form shows its problems at their fields.
func (in Credentials) Validate(p *actors.Problems) {
	n := utf8.RuneCountInString(strings.TrimSpace(in.Name))
	p.Check("name", n > 0 && n <= maxName, "length", fmt.Sprintf("A name has 1 to %d characters. Yours has %d.", maxName, n))
}

// signIn trusts the name that the visitor enters. A real application checks a password here.
func signIn(_ http.ResponseWriter, r *http.Request, in Credentials) error {
	// The session gets a new id, in case another person knows the old one.
	if err := sessions.RenewToken(r.Context()); err != nil {
		return err
	}
	sessions.Put(r.Context(), "user", strings.TrimSpace(in.Name))
	return nil
}

// signOut ends the session of this browser.
func signOut(live *web.Live) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		live.DeleteDrafts(w, r)
		if err := sessions.Destroy(r.Context()); err != nil {
			sessions.ErrorFunc(w, r, err)
			return
		}
		http.Redirect(w, r, "/", http.StatusSeeOther)
	}
}

// revokePreviousUser wraps the handlers that replace a session. An open page has the rights with which it connected, so Revoke makes all
// pages of the previous user connect again. The response is sent before that, because it has the new cookie.
func revokePreviousUser(live *web.Live, next http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		user, session := userOf(r.Context()), sessions.Token(r.Context())
		next(w, r)
		if user == "" || session == sessions.Token(r.Context()) {
			return
		}
		sent := http.NewResponseController(w).Flush()
		revoked := live.Revoke(context.WithoutCancel(r.Context()), actors.Revocation{Principal: user})
		if err := errors.Join(sent, revoked); err != nil {
			log.Print("open pages may still have the rights of the previous user: ", err)
		}
	}
}

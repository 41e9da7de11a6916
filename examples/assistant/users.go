package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"net/http"
	"strings"
	"unicode/utf8"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

const (
	maxName    = 100 // characters
	cookieName = "assistant_user"
)

type userKey struct{}

// userOf returns the name of the user whose request ctx belongs to, or "" for visitors who are not signed in.
func userOf(ctx context.Context) string {
	name, _ := ctx.Value(userKey{}).(string)
	return name
}

func identify(r *http.Request) web.Identity { return web.Identity{Principal: userOf(r.Context())} }

// loadUser reads the user's name from a signed cookie, which all processes with the same secret accept.
func (a *app) loadUser(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var name string
		if cookie, err := r.Cookie(cookieName); err == nil && a.cookies.Decode(cookieName, cookie.Value, &name) == nil {
			r = r.WithContext(context.WithValue(r.Context(), userKey{}, name))
		}
		next.ServeHTTP(w, r)
	})
}

// SignIn is a form that sends no message to an actor.
var SignIn = views.DefineForm[Credentials]("sign_in")

var userRules = []actors.Rule{SignIn.Public()}

// Credentials is the input of SignIn.
type Credentials struct {
	Name string `json:"name"`
}

// Validate runs before signIn.
func (in Credentials) Validate(p *actors.Problems) {
	n := utf8.RuneCountInString(strings.TrimSpace(in.Name))
	p.Check("name", n > 0 && n <= maxName, "length", fmt.Sprintf("A name has 1 to %d characters. Yours has %d.", maxName, n))
}

// signIn trusts the name that the visitor enters. A real application checks a password here.
func (a *app) signIn(w http.ResponseWriter, _ *http.Request, in Credentials) error {
	value, err := a.cookies.Encode(cookieName, strings.TrimSpace(in.Name))
	if err != nil {
		return err
	}
	http.SetCookie(w, &http.Cookie{Name: cookieName, Value: value, Path: "/", HttpOnly: true, SameSite: http.SameSiteLaxMode})
	return nil
}

func (a *app) signOut(w http.ResponseWriter, r *http.Request) {
	http.SetCookie(w, &http.Cookie{Name: cookieName, Path: "/", MaxAge: -1})
	a.live.DeleteDrafts(w, r)
	http.Redirect(w, r, "/", http.StatusSeeOther)
}

// revokePreviousUser wraps the handlers that replace the cookie. An open page has the rights with which it connected, so Revoke makes all
// pages of the previous user connect again. The response is sent before that, because it has the new cookie.
func (a *app) revokePreviousUser(next http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		next(w, r)
		user := userOf(r.Context())
		if user == "" {
			return
		}
		sent := http.NewResponseController(w).Flush()
		revoked := a.live.Revoke(context.WithoutCancel(r.Context()), actors.Revocation{Principal: user})
		if err := errors.Join(sent, revoked); err != nil {
			log.Print("open pages may still have the rights of the previous user: ", err)
		}
	}
}

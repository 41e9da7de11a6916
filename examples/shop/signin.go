package main

import (
	"cmp"
	"context"
	"crypto/sha256"
	"crypto/subtle"
	"errors"
	"fmt"
	"math"
	"net/http"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/realtime"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// SignIn is the form with the administrator's password.
var SignIn = views.DefineForm[Credentials]("sign_in")

var signInRules = []actors.Rule{SignIn.Public()}

// Credentials is the input of SignIn.
type Credentials struct {
	Password string `json:"password"`
}

// signIn signs the administrator in, and returns the address of the next page. The session gets a new id, in case another person knows
// the old one.
func (s *site) signIn(_ http.ResponseWriter, r *http.Request, in Credentials) (next string, err error) {
	given := sha256.Sum256([]byte(in.Password))
	wrong := subtle.ConstantTimeCompare(given[:], s.password[:]) != 1
	if wait := s.guesses.record(realtime.ClientAddress(r), wrong); wait > 0 {
		text := fmt.Sprintf("After %d wrong passwords, you have to wait. Try again in %.0f min.", maxWrongPasswords, math.Ceil(wait.Minutes()))
		return "", &web.Error{Status: http.StatusTooManyRequests, Code: "guesses", Text: text, RetryAfter: wait + time.Second}
	}
	if wrong {
		return "", actors.RejectField("password", "wrong_password", "The password is wrong.")
	}
	ctx := r.Context()
	if err := s.renewSession(ctx); err != nil {
		return "", err
	}
	s.sessions.Put(ctx, sessionStaffUntil, time.Now().Add(staffSignIn).Unix())
	return cmp.Or(s.sessions.PopString(ctx, sessionReturnTo), "/admin"), nil
}

// signOut deletes the session, so that copies of its cookie are worthless too. The browser keeps its cart in a new session.
func (s *site) signOut(w http.ResponseWriter, r *http.Request) {
	ctx := r.Context()
	s.live.DeleteDrafts(w, r)
	s.sessions.Remove(ctx, sessionStaffUntil)
	if err := s.renewSession(ctx); err != nil {
		s.fail(w, r, err)
		return
	}
	redirect(w, r, "/")
}

// revokeOldSession wraps the handlers that replace a session. If the old session was signed in, it closes the connections of its pages.
// They connect again at once and need the new cookie for that, so the response is sent first.
func (s *site) revokeOldSession(next http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		before, session := visitorOf(r.Context()), s.sessions.Token(r.Context())
		next(w, r)
		if !before.IsStaff() || session == s.sessions.Token(r.Context()) {
			return
		}
		sent := http.NewResponseController(w).Flush()
		revoked := s.live.Revoke(context.WithoutCancel(r.Context()), actors.Revocation{Session: before.Cart})
		if err := errors.Join(sent, revoked); err != nil {
			s.log.Error("pages of a session that has ended may still be open", "error", err)
		}
	}
}

const (
	maxWrongPasswords = 5 // from one address in one period
	guessPeriod       = 15 * time.Minute
	maxGuessers       = 1000 // addresses that are counted apart; all further ones share a count
)

// guessLimit limits wrong passwords by network address, because a visitor can have any number of sessions. It counts in the memory
// of one process. Its zero value is ready to use.
type guessLimit struct {
	mu    sync.Mutex
	until time.Time      // end of the period
	wrong map[string]int // by address
}

// record counts an attempt to sign in. If the address has no attempt left, it returns how long it has to wait. The caller must then
// refuse the right password too, or the guessing could go on.
func (g *guessLimit) record(address string, wrong bool) (wait time.Duration) {
	g.mu.Lock()
	defer g.mu.Unlock()
	now := time.Now()
	if !now.Before(g.until) {
		g.until, g.wrong = now.Add(guessPeriod), map[string]int{}
	}
	if g.wrong[address] == 0 && len(g.wrong) >= maxGuessers {
		address = ""
	}
	if g.wrong[address] >= maxWrongPasswords {
		return g.until.Sub(now)
	}
	if wrong {
		g.wrong[address]++
	}
	return 0
}

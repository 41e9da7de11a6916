package office

import (
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"sync"

	"github.com/lockstep-go/lockstep/web"
)

const signInPath = "/sign-in"

// Sessions has the session of the only browser.
type Sessions struct {
	mu     sync.Mutex
	user   string // "" if the session has ended
	number int
}

// Begin starts a session for a user. With "", it ends the session.
func (s *Sessions) Begin(user string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.user = user
	s.number++
}

// Identify returns the user who is signed in, if any.
func (s *Sessions) Identify(*http.Request) web.Identity {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.user == "" {
		return web.Identity{}
	}
	return web.Identity{Principal: s.user, Session: strconv.Itoa(s.number)}
}

// require sends strangers to the sign-in page, which leads back to their page.
func (s *Sessions) require(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		path := r.URL.Path
		isPublic := path == signInPath || strings.HasPrefix(path, "/files/") || strings.HasPrefix(path, "/lockstep/static/")
		if isPublic || s.Identify(r).Principal != "" {
			next.ServeHTTP(w, r)
			return
		}
		page := r.URL
		if referrer, err := url.Parse(r.Referer()); err == nil && r.Method == http.MethodPost {
			page = referrer
		}
		http.Redirect(w, r, signInPath+"?next="+url.QueryEscape(page.RequestURI()), http.StatusSeeOther)
	})
}

func (s *Sessions) signIn(w http.ResponseWriter, r *http.Request) {
	s.Begin(r.FormValue("user"))
	// A new cookie makes browsers drop the private pages in their back/forward cache.
	http.SetCookie(w, &http.Cookie{Name: "session", Value: s.Identify(r).Session, HttpOnly: true})
	http.Redirect(w, r, r.FormValue("next"), http.StatusSeeOther)
}

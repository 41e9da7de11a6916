package site

import (
	"crypto/subtle"
	"fmt"
	"net/http"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/web/dashboard"
)

// minStatusPassword is long, because the limits on guessing passwords need the database.
const minStatusPassword = 32

func loadStatusPassword(getenv func(string) string) (string, error) {
	password := getenv("STATUS_PASSWORD")
	if password != "" && len(password) < minStatusPassword {
		return "", fmt.Errorf("STATUS_PASSWORD has %d bytes, and needs at least %d: make one with openssl rand -hex 16", len(password), minStatusPassword)
	}
	return password, nil
}

// mountStatusPage serves a read-only part of the dashboard without a session, so that operators can open it while the database is away.
func (a *App) mountStatusPage(r chi.Router) {
	if a.config.statusPassword != "" {
		dashboard.Mount(r.With(a.requireStatusPassword), "/ops/status", a.rt, a.live, dashboard.Name(appName), dashboard.Public())
	}
}

// requireStatusPassword makes the browser ask for the password. It accepts any user name.
func (a *App) requireStatusPassword(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, password, _ := r.BasicAuth()
		if subtle.ConstantTimeCompare([]byte(password), []byte(a.config.statusPassword)) != 1 {
			w.Header().Set("WWW-Authenticate", `Basic realm="status"`)
			http.Error(w, "Please enter the password of the status page.", http.StatusUnauthorized)
			return
		}
		next.ServeHTTP(w, r)
	})
}

package site

import (
	"crypto/sha256"
	"encoding/hex"
	"net/http"
	"time"
)

// cookieName returns the full name of a cookie. Browsers accept a cookie with the prefix __Host- only from this host, and only over HTTPS.
func (c config) cookieName(name string) string {
	if c.isHTTPS() {
		return "__Host-" + name
	}
	return appName + "-" + name // all ports of localhost share their cookies
}

// setCookie sets a cookie that scripts cannot read. A negative lifetime deletes it.
func (a *App) setCookie(w http.ResponseWriter, name, value string, lifetime time.Duration) {
	http.SetCookie(w, &http.Cookie{
		Name:     a.config.cookieName(name),
		Value:    value,
		Path:     "/",
		MaxAge:   int(lifetime.Seconds()),
		HttpOnly: true,
		Secure:   a.config.isHTTPS(),
		SameSite: http.SameSiteLaxMode,
	})
}

// cookie returns the value of a cookie, or "".
func (a *App) cookie(r *http.Request, name string) string {
	cookie, err := r.Cookie(a.config.cookieName(name))
	if err != nil {
		return ""
	}
	return cookie.Value
}

// digest returns the form in which a token is stored. Tokens are random, so a fast hash is enough.
func digest(token string) string {
	sum := sha256.Sum256([]byte(token))
	return hex.EncodeToString(sum[:])
}

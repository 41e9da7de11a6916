package site

// A session keeps a name like "Firefox on Windows", by which its user recognizes it. A browser can claim to be any other.

import (
	"cmp"
	"context"
	"net/http"
	"strings"
)

// userAgentMark is a text in the header User-Agent, and the name for which it stands.
type userAgentMark struct{ text, name string }

// The first match counts, because Edge also claims to be Chrome, Chrome to be Safari, and Android to be Linux.
var (
	browserMarks = []userAgentMark{
		{"Edg", "Edge"}, {"OPR/", "Opera"}, {"SamsungBrowser/", "Samsung Internet"}, {"Firefox/", "Firefox"}, {"FxiOS/", "Firefox"},
		{"Chrome/", "Chrome"}, {"CriOS/", "Chrome"}, {"Safari/", "Safari"},
	}
	systemMarks = []userAgentMark{
		{"iPhone", "iPhone"}, {"iPad", "iPad"}, {"Android", "Android"}, {"Windows", "Windows"}, {"Macintosh", "macOS"},
		{"CrOS", "ChromeOS"}, {"Linux", "Linux"},
	}
)

type userAgentKey struct{}

// provideUserAgent lets startSession name the browser.
func provideUserAgent(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		next.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), userAgentKey{}, r.UserAgent())))
	})
}

// browserNameOf returns "" if it knows neither the browser of the request nor its system.
func browserNameOf(ctx context.Context) string {
	userAgent, _ := ctx.Value(userAgentKey{}).(string)
	browser, system := nameInUserAgent(userAgent, browserMarks), nameInUserAgent(userAgent, systemMarks)
	if browser == "" || system == "" {
		return cmp.Or(browser, system)
	}
	return browser + " on " + system
}

func nameInUserAgent(userAgent string, marks []userAgentMark) string {
	for _, mark := range marks {
		if strings.Contains(userAgent, mark.text) {
			return mark.name
		}
	}
	return ""
}

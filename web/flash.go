package web

import (
	"crypto/hmac"
	"crypto/sha256"
	"math"
	"net/http"
	"regexp"
	"strings"

	"github.com/gorilla/securecookie"

	"github.com/lockstep-go/lockstep/internal/ellipsis"
	"github.com/lockstep-go/lockstep/internal/usererror"
)

// A message waits in a cookie. All tabs of a browser share the cookies, so the client names its tab in a header, and its message gets a
// cookie of its own.
const (
	flashCookie     = "lockstep_flash"
	tabCookiePrefix = flashCookie + "_"
	headerTab       = "Lockstep-Tab"
)

var tabName = regexp.MustCompile(`^[0-9-]{1,32}$`)

const (
	flashSeconds  = 120  // for which a message waits for a page
	maxFlashBytes = 1000 // with which the cookie stays below the 4,096 bytes that browsers keep
)

// flashCodecs returns a codec of the cookie for each of Config.Keys. Their keys are derived, so that a cookie is never a valid token.
func flashCodecs(keys [][]byte) (codecs []securecookie.Codec) {
	for _, key := range keys {
		derive := func(purpose string) []byte {
			mac := hmac.New(sha256.New, key)
			mac.Write([]byte("lockstep flash " + purpose))
			return mac.Sum(nil)
		}
		codec := securecookie.New(derive("signature"), derive("encryption"))
		codecs = append(codecs, codec.MaxAge(flashSeconds).SetSerializer(securecookie.NopEncoder{}))
	}
	return codecs
}

// Flash makes views.Flash show a message on the visitor's next page, as Answer.Flash does for a form. Call it in an ordinary handler before
// it redirects. The message is text. If it has more than 1,000 bytes, it is cut and ends with "…". It replaces an earlier one, and waits for
// two minutes. An empty message does nothing. If the library's script has sent the request, the message is for that tab only.
func (l *Live) Flash(w http.ResponseWriter, r *http.Request, message string) {
	if message == "" {
		return
	}
	name := flashCookie
	if tab := r.Header.Get(headerTab); tabName.MatchString(tab) {
		name = tabCookiePrefix + tab
	}
	message = ellipsis.Cut(usererror.CleanText(message, math.MaxInt), maxFlashBytes)
	value, err := securecookie.EncodeMulti(name, []byte(message), l.flashes...)
	if err != nil {
		l.log.Error("a flash message was dropped", "route", routeOf(r), "error", err)
		return
	}
	setFlashCookie(w, r, name, value, flashSeconds)
}

func setFlashCookie(w http.ResponseWriter, r *http.Request, name, value string, seconds int) {
	http.SetCookie(w, &http.Cookie{
		Name: name, Value: value, Path: "/", MaxAge: seconds, SameSite: http.SameSiteLaxMode,
		HttpOnly: name == flashCookie, // the script deletes the cookie of its tab
		Secure:   isHTTPS(r),
	})
}

// isHTTPS reports whether a request is known to come over HTTPS, also through a proxy.
func isHTTPS(r *http.Request) bool {
	return r.TLS != nil || strings.HasPrefix(r.Header.Get("Origin"), "https://")
}

// flashReader gives the messages of a request to one views.Flash.
type flashReader struct {
	live       *Live
	w          http.ResponseWriter
	r          *http.Request
	taken      bool
	leftToTabs bool // the page has the script, which takes the message of its tab
}

// leaveToTabs returns the translated messages that wait for single tabs, by the name of the tab. Their cookies stay.
func (f *flashReader) leaveToTabs() map[string]string {
	f.leftToTabs = true
	byTab := map[string]string{}
	for _, cookie := range f.r.Cookies() {
		if tab, ok := strings.CutPrefix(cookie.Name, tabCookiePrefix); ok {
			if message := f.open(cookie); message != "" {
				byTab[tab] = f.live.say(f.r, message)
			}
		}
	}
	return byTab
}

// take returns the translated message and deletes its cookie. It returns "" if there is none, or if no visitor will see the response now.
func (f *flashReader) take() string {
	cookie := f.find()
	if cookie == nil || f.taken {
		return ""
	}
	if isInBackground(f.r) {
		f.w.Header().Set("Lockstep-Flash", "1") // the script asks for the message once it has shown the page
		return ""
	}
	f.taken = true
	setFlashCookie(f.w, f.r, cookie.Name, "", -1)
	return f.live.sayFlash(f.r, f.open(cookie))
}

// find returns the cookie whose message the server shows, or nil. A page without the script cannot know its tab, so it gets the newest
// message of any tab. Browsers send older cookies first.
func (f *flashReader) find() (newest *http.Cookie) {
	for _, cookie := range f.r.Cookies() {
		if cookie.Name == flashCookie || !f.leftToTabs && strings.HasPrefix(cookie.Name, tabCookiePrefix) {
			newest = cookie
		}
	}
	return newest
}

// open returns the message in a cookie. It returns "" if the cookie is too old, or if another program has written it.
func (f *flashReader) open(cookie *http.Cookie) string {
	var message []byte
	if securecookie.DecodeMulti(cookie.Name, cookie.Value, &message, f.live.flashes...) != nil {
		return ""
	}
	return string(message)
}

// backgroundHeaders mark a request for a page that may never be shown. Each has the start of its value.
var backgroundHeaders = map[string]string{
	"Lockstep-Background": "1",        // the library's script
	"Sec-Purpose":         "prefetch", // browsers, also with ";prerender"
	"Purpose":             "prefetch", // Safari and older versions of Chrome
	"X-Moz":               "prefetch", // older versions of Firefox
	"X-Sec-Purpose":       "prefetch", // Turbo
	"Hx-Preloaded":        "true",     // the extension "preload" of htmx
}

// isInBackground reports whether a browser or a script loads a page that it may never show.
func isInBackground(r *http.Request) bool {
	for name, value := range backgroundHeaders {
		if strings.HasPrefix(r.Header.Get(name), value) {
			return true
		}
	}
	return r.Method == http.MethodHead
}

package web

import (
	"fmt"
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/form"
)

const (
	signOutCookie  = "lockstep_signed_out"
	signOutSeconds = 365 * 24 * 60 * 60 // a browser can restore a closed tab with its drafts much later
	maxSignOuts    = 10
	signOutTagSize = 4 // tells the users of one browser apart, and is too short to say who they are
)

// signOutEntry matches one sign-out in the cookie: Unix milliseconds, and the start of a user's tag. An empty tag stands for all users.
var signOutEntry = regexp.MustCompile(`(\d{1,15}):([~\w-]{0,4})`)

// DeleteDrafts makes the browser delete the drafts of the user who sends r, in all its tabs. Call it in the handler with which a user signs
// out, while Config.Identify still finds them. If that finds no user, the browser deletes the drafts of all users. Do not call it because a
// session has expired: its user expects their entries back.
//
// It sets a cookie, which the library's script reads. A tab that is closed or asleep deletes its drafts when it runs again.
func (l *Live) DeleteDrafts(w http.ResponseWriter, r *http.Request) {
	var earlier string
	if cookie, err := r.Cookie(signOutCookie); err == nil {
		earlier = cookie.Value
	}
	tag := form.UserTag(l.Identify(r).Principal)
	// The header Clear-Site-Data would delete the application's storage too, and open pages would store their entries again when they leave.
	http.SetCookie(w, &http.Cookie{
		Name: signOutCookie, Value: addSignOut(earlier, tag[:min(len(tag), signOutTagSize)], time.Now().UnixMilli()),
		Path: "/", MaxAge: signOutSeconds, SameSite: http.SameSiteLaxMode, Secure: isHTTPS(r),
	})
}

// addSignOut returns the value of the cookie with a new first entry. If the list is full, its last entry stands for all users.
func addSignOut(cookie, tag string, now int64) string {
	var kept []string
	for _, entry := range signOutEntry.FindAllStringSubmatch(cookie, maxSignOuts) {
		at, _ := strconv.ParseInt(entry[1], 10, 64) // the pattern admits only numbers
		now = max(now, at+1)                        // the clocks of processes differ
		if !strings.HasPrefix(entry[2], tag) {
			kept = append(kept, entry[0])
		}
	}
	if len(kept) == maxSignOuts {
		at, _, _ := strings.Cut(kept[maxSignOuts-2], ":")
		kept = append(kept[:maxSignOuts-2], at+":")
	}
	return strings.Join(append([]string{fmt.Sprintf("%d:%s", now, tag)}, kept...), "|")
}

package web

import (
	"net/http"
	"strconv"
	"time"
)

const (
	signOutCookie  = "lockstep_signed_out"
	signOutSeconds = 365 * 24 * 60 * 60 // a browser can restore a closed tab with its drafts much later
)

// DeleteDrafts makes the visitor's browser delete the drafts of this site's forms, in all its tabs. Call it in the handler with which a user
// signs out, before the response is written. Do not call it for a session that has expired, because its user expects their entries back.
//
// It sets a cookie with the time, which the library's script reads. A tab that is closed or asleep deletes its drafts when it runs again.
func DeleteDrafts(w http.ResponseWriter, r *http.Request) {
	// The header Clear-Site-Data would delete the application's storage too, and open pages would store their entries again when they leave.
	http.SetCookie(w, &http.Cookie{
		Name: signOutCookie, Value: strconv.FormatInt(time.Now().UnixMilli(), 10), Path: "/", MaxAge: signOutSeconds,
		SameSite: http.SameSiteLaxMode, Secure: isHTTPS(r),
	})
}

package web

import (
	"fmt"
	"strings"
	"testing"
)

func TestS47_CookieOfSignOutsStaysSmallAndForgetsNoUser(t *testing.T) {
	cookie := addSignOut(addSignOut(addSignOut("not a list", "~ada", 100), "~ben", 200), "~ada", 150)
	if want := "201:~ada|200:~ben"; cookie != want {
		t.Errorf("after Ada's second sign-out, on a slow clock, the cookie is %q, want %q", cookie, want)
	}
	for i := range 100 {
		cookie = addSignOut(cookie, fmt.Sprintf("~%03d", i), int64(1000+i))
	}
	if strings.Count(cookie, ":") != maxSignOuts || !strings.HasSuffix(cookie, "|1091:~091|1090:") {
		t.Errorf("after 100 users, the cookie is %q, want the last nine and then an entry for all", cookie)
	}
	if cookie = addSignOut(cookie, "", 2000); cookie != "2000:" {
		t.Errorf("after the sign-out of an unknown user, the cookie is %q, want one entry for all", cookie)
	}
}

package site

import (
	"testing"
	"testing/synctest"
	"time"

	"example.com/myapp/internal/sitetest"
)

const day = 24 * time.Hour

// In a synctest bubble, time.Sleep moves the clock without waiting, and the jobs that become due run meanwhile.
// Close live pages before days pass. An open one keeps polling its tables, and the test then takes minutes.
func TestLinksAccountsAndSessionsExpireAsDaysPass(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := openSite(t)
		start := time.Now()
		sleepUntil := func(age time.Duration) { time.Sleep(age - time.Since(start)) }
		ada := s.User("ada")
		s.requestLink("/register", "typo@example.com")
		link := s.NextLink()

		sleepUntil(59 * time.Minute)
		sitetest.Want(t, "link after 59 minutes", s.Visitor().Load(link).Text("h1"), "Choose a password")
		sleepUntil(61 * time.Minute)
		sitetest.Want(t, "link after 61 minutes", s.Visitor().Load(link).Text("h1"), "This link has expired")

		sleepUntil(6 * day)
		sitetest.Want(t, "unconfirmed accounts after 6 days", s.Count("users WHERE password_hash = ''"), 1)
		sleepUntil(8 * day)
		sitetest.Want(t, "unconfirmed accounts after 8 days", s.Count("users WHERE password_hash = ''"), 0)

		sleepUntil(14*day - time.Minute)
		openPage := ada.Get(livePath())
		sitetest.Want(t, "page in the session's last minute", openPage.URL(), livePath())
		sleepUntil(14*day + time.Minute)
		openPage.Wait(sitetest.EndedPage)
		sitetest.Want(t, "page after 14 days", ada.Get("/").URL(), "/sign-in")
		sitetest.Want(t, "new sign-in", trySignIn(ada, "ada@example.com", password), "")
	})
}

func TestOpenPageEndsWithinTwoSecondsOfAChangeBySQL(t *testing.T) {
	for _, change := range []string{`UPDATE users SET disabled = true`, `DELETE FROM sessions`, `DELETE FROM users`} {
		synctest.Test(t, func(t *testing.T) {
			s := openSite(t)
			openPage := s.User("ada").Get(livePath())
			time.Sleep(time.Second)
			s.Exec(change)
			changed := time.Now()
			openPage.Wait(sitetest.EndedPage)
			sitetest.Want(t, change+" ends the page in time", time.Since(changed) <= 2*time.Second, true)
		})
	}
}

package site

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/sitetest"
)

// captureLog collects the log until the test ends.
func captureLog(t *testing.T) *syncBuffer {
	var logged syncBuffer
	before := slog.Default()
	t.Cleanup(func() { slog.SetDefault(before) })
	slog.SetDefault(slog.New(slog.NewTextHandler(&logged, &slog.HandlerOptions{Level: slog.LevelDebug})))
	return &logged
}

// Revoke fails while its table is away, which stands for a crash after the commit. The open page is in another process.
func TestPagesEndAlthoughRevokeFailsAtFirst(t *testing.T) {
	for _, cause := range []string{"reset", "sign-out"} {
		t.Run(cause, func(t *testing.T) {
			address := sitetest.EmptyDatabase(t)
			s := openSiteOn(t, address)
			ada := s.User("ada")
			s.requestLink("/forgot-password", "ada@example.com")
			link := s.NextLink()

			other := openSiteOn(t, address)
			sameBrowser := other.Visitor()
			here, err := url.Parse(s.URL("/"))
			sitetest.Must(t, err)
			there, err := url.Parse(other.URL("/"))
			sitetest.Must(t, err)
			sameBrowser.Client().Jar.SetCookies(there, ada.Client().Jar.Cookies(here))
			openPage := sameBrowser.Get("/notes")
			sitetest.Want(t, "page", openPage.URL(), "/notes")

			s.Exec(`ALTER TABLE lockstep_revocations RENAME TO away`)
			if cause == "reset" {
				form := s.Visitor().Load(link).Form("main form")
				sitetest.Want(t, "next page", form.Fill("password", newPassword).Submit().Next, "/sign-in")
			} else {
				sitetest.Want(t, "status", s.Post(ada, "/sign-out", `{}`), http.StatusOK)
			}
			s.Exec(`ALTER TABLE away RENAME TO lockstep_revocations`)
			openPage.Wait(sitetest.EndedPage)
			if cause == "reset" {
				select {
				case <-s.Mailbox:
				case <-other.Mailbox:
				case <-time.After(time.Minute):
					t.Error("the user got no notice")
				}
			}
		})
	}
}

func TestSlowRequestDoesNotBringItsSessionBack(t *testing.T) {
	for cause, c := range map[string]struct {
		meanwhile func(s site, ada *webtest.Visitor)
		page      string
		theme     string
	}{
		"nothing":  {func(site, *webtest.Visitor) {}, "/account", "dark"},
		"sign-out": {func(s site, ada *webtest.Visitor) { s.Post(ada, "/sign-out", `{}`) }, signInURL("/account"), ""},
		"DELETE":   {func(s site, _ *webtest.Visitor) { s.Exec(`DELETE FROM sessions`) }, signInURL("/account"), ""},
	} {
		t.Run(cause, func(t *testing.T) {
			s := openSite(t)
			ada := s.User("ada")
			address, err := url.Parse(s.URL("/"))
			sitetest.Must(t, err)
			cookies := ada.Client().Jar.Cookies(address)
			serve := func(handler http.HandlerFunc) {
				r := httptest.NewRequest(http.MethodGet, "/", nil)
				for _, cookie := range cookies {
					r.AddCookie(cookie)
				}
				s.sessions.LoadAndSave(handler).ServeHTTP(httptest.NewRecorder(), r)
			}
			serve(func(_ http.ResponseWriter, r *http.Request) {
				c.meanwhile(s, ada)
				s.sessions.Put(r.Context(), "theme", "dark")
			})

			ada.Client().Jar.SetCookies(address, cookies) // as the slow request's answer does
			sitetest.Want(t, "page", ada.Get("/account").URL(), c.page)
			serve(func(_ http.ResponseWriter, r *http.Request) {
				sitetest.Want(t, "theme", s.sessions.GetString(r.Context(), "theme"), c.theme)
			})
		})
	}
}

// The session ends after loadUser has accepted the request of a connection, so EndPages has not found the page.
func TestSlowConnectionOfAnEndedSessionGetsNoUpdates(t *testing.T) {
	for cause, statement := range map[string]string{
		"sign-out":     `UPDATE sessions SET expires = 0`,
		"new password": `UPDATE users SET password_version = password_version + 1`,
	} {
		t.Run(cause, func(t *testing.T) {
			s := openSite(t)
			endSession := func(next http.Handler) http.Handler {
				return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
					if err := s.db.exec(context.WithoutCancel(r.Context()), statement); err != nil { // the page may close meanwhile
						t.Error(err)
					}
					next.ServeHTTP(w, r)
				})
			}
			page := s.User("ada").Load("/notes")
			_, err := s.routes()
			sitetest.Must(t, err)
			router := chi.NewRouter()
			s.live.Mount(router.With(s.sessions.LoadAndSave, s.sessions.loadUser, endSession))
			s.Restart(s.live, router)

			page.Connect()
			sitetest.Want(t, "ended parts", len(page.Find(sitetest.EndedPage)) > 0, true)
		})
	}
}

// A sign-in that has checked the old password may finish after the reset.
func TestBrowserOfAnEarlierPasswordIsNotKnown(t *testing.T) {
	s := openSite(t)
	s.User("ada")
	before, err := s.onlyAccount()
	sitetest.Must(t, err)
	s.requestLink("/forgot-password", "ada@example.com")
	s.Visitor().Get(s.NextLink()).Form("main form").Fill("password", newPassword).Submit()

	w := httptest.NewRecorder()
	sitetest.Must(t, s.rememberBrowser(w, httptest.NewRequest(http.MethodPost, "/", nil), before))
	known, err := s.isKnownBrowser(context.Background(), w.Result().Cookies()[0].Value, before.email)
	sitetest.Must(t, err)
	sitetest.Want(t, "known", known, false)
}

func TestLogHasFailedSignInsAndLimitsButNothingTyped(t *testing.T) {
	logged := captureLog(t)
	s := openSite(t)
	s.User("ada")
	acc, err := s.onlyAccount()
	sitetest.Must(t, err)
	stranger := s.From("203.0.113.1")
	trySignIn(stranger, "typed@example.com", "typed password")
	for range 11 {
		trySignIn(stranger, "ada@example.com", "typed password")
	}
	for range 4 {
		s.requestLink("/forgot-password", "typed@example.com")
	}
	trySignIn(s.From("203.0.113.2"), "ada@example.com", password)

	for line, times := range map[string]int{
		`WARN msg="wrong password" user="" address=203.0.113.1`:                                   1,
		`WARN msg="wrong password" user=` + acc.id + ` address=203.0.113.1`:                       10,
		`WARN msg="too many attempts" limit="guesses by address and account" address=203.0.113.1`: 1,
		`WARN msg="too many attempts" limit="resets by account"`:                                  1,
		`INFO msg="signed in" user=` + acc.id + ` address=203.0.113.2`:                            1,
		`INFO msg="stored a password" user=` + acc.id:                                             1,
		"typed":        0,
		"@example.com": 0,
		password:       0,
	} {
		sitetest.Want(t, line, strings.Count(logged.String(), line), times)
	}
}

func TestEasyPasswordIsRefusedButStillSignsIn(t *testing.T) {
	const (
		common   = "Many people use this password, so it is easy to guess. Choose a few unrelated words."
		repeated = "This password is a short text with repeats, spaces or a number, so it is easy to guess. Choose a few unrelated words."
	)
	s := openSite(t)
	ada := s.User("ada")
	s.requestLink("/register", "ben@example.com")
	form := s.Visitor().Get(s.NextLink()).Form("main form").Fill("name", "Ben")
	for easy, refusal := range map[string]string{
		"passwordpassword":      common,
		"passwordpassword1!":    common,
		"Password1234567":       repeated,
		"123456789012345":       common,
		"1QAZ2wsx3edc4rfv":      common,
		" ｑwertyuiop12345 ":     common,
		strings.Repeat(" ", 15): repeated,
		"secret         ":       repeated,
		"Grüße!grüße!Grüße":     repeated,
	} {
		form.Fill("password", easy).Submit()
		sitetest.Want(t, "registration with "+easy, form.Errors()["password"], refusal)
		sitetest.Want(t, "change to "+easy, tryChange(ada, password, easy), refusal)
	}
	sitetest.Want(t, "the same word at both ends", tryChange(ada, password, "tea with my tea"), "")

	hash, err := hashPassword(t.Context(), "passwordpassword")
	sitetest.Must(t, err)
	sitetest.Must(t, s.db.exec(t.Context(), `UPDATE users SET password_hash = $1 WHERE name = 'ada'`, hash))
	sitetest.Want(t, "sign-in with a stored one", trySignIn(s.Visitor(), "ada@example.com", "passwordpassword"), "")
	sitetest.Want(t, "change from it", tryChange(ada, "passwordpassword", newPassword), "")
}

// guessSlowly sends wrong passwords, five at once, and lets the limits of 15 minutes expire between them.
func (s site) guessSlowly(browser *webtest.Visitor, email string, count int) {
	for ; count > 0; count -= 5 {
		var guesses sync.WaitGroup
		for range min(count, 5) {
			guesses.Go(func() {
				status := s.Post(browser, "/sign-in", fmt.Sprintf(`{"email": %q, "password": "guess"}`, email))
				sitetest.Want(s.t, "status of a guess", status, http.StatusUnprocessableEntity)
			})
		}
		guesses.Wait()
		s.Exec(`UPDATE attempts SET expires = 0`)
	}
}

func TestStrangerHasEightyGuessesAndDoesNotLockTheUserOut(t *testing.T) {
	logged := captureLog(t)
	s := openSite(t)
	ada, ben := s.User("ada"), s.User("ben")
	signIn := func(browser *webtest.Visitor) string { return trySignIn(browser, "ada@example.com", password) }
	s.guessSlowly(s.Visitor(), "ada@example.com", 79)
	s.guessSlowly(ben, "ada@example.com", 1)
	if answer := signIn(s.Visitor()); answer != wrongPassword {
		t.Fatalf("the right password after 80 wrong ones gets %q", answer)
	}
	sitetest.Want(t, "ben's browser", signIn(ben), wrongPassword)
	sitetest.Want(t, "ben's account", trySignIn(s.Visitor(), "ben@example.com", password), "")
	notice := s.NextMail()
	sitetest.Want(t, "notice", notice.To+": "+notice.Subject, "ada@example.com: Many wrong passwords for your account at "+appName)
	sitetest.Want(t, "lines in the log", strings.Count(logged.String(), `WARN msg="too many wrong passwords in a row"`), 2)

	s.guessSlowly(s.Visitor(), "ada@example.com", 25)
	sitetest.Want(t, "ada's browser", signIn(ada), "")
	sitetest.Want(t, "a new browser after that", signIn(s.Visitor()), "")
	sitetest.Want(t, "further e-mails", len(s.Mailbox), 0)
}

func TestStolenSessionDoesNotKeepItsUserFromChangingThePassword(t *testing.T) {
	s := openSite(t)
	ada, thief := s.User("ada"), s.Visitor()
	trySignIn(thief, "ada@example.com", password)
	s.Exec(`DELETE FROM browsers`) // the thief has only the cookie of the session
	trySignIn(ada, "ada@example.com", password)
	s.Exec(`INSERT INTO password_failures SELECT id, password_version, 99 FROM users`)
	sitetest.Want(t, "a guess", tryChange(thief, "guess", newPassword), "This password is wrong.")
	sitetest.Want(t, "her change", tryChange(ada, password, newPassword), "")
}

func TestHundredWrongPasswordsNeedAReset(t *testing.T) {
	s := openSite(t)
	ada := s.User("ada")
	s.guessSlowly(ada, "ada@example.com", 99)
	sitetest.Want(t, "a guess in her session", tryChange(ada, "guess", newPassword), "This password is wrong.")
	if answer := trySignIn(ada, "ada@example.com", password); answer != wrongPassword {
		t.Fatalf("the right password after 100 wrong ones gets %q", answer)
	}
	sitetest.Want(t, "a change", tryChange(ada, password, newPassword), "This password is wrong.")
	s.NextMail() // the notice

	s.requestLink("/forgot-password", "ada@example.com")
	s.Visitor().Get(s.NextLink()).Form("main form").Fill("password", newPassword).Submit()
	sitetest.Want(t, "after the reset", trySignIn(s.Visitor(), "ada@example.com", newPassword), "")
}

func TestGuessesAtAnAddressWithoutAPasswordGetTheSameAnswersAndSendNothing(t *testing.T) {
	s := openSite(t)
	s.requestLink("/register", "ada@example.com")
	s.NextLink()
	for _, email := range []string{"ada@example.com", "eve@example.com"} {
		s.guessSlowly(s.Visitor(), email, 80)
		sitetest.Want(t, email, trySignIn(s.Visitor(), email, password), wrongPassword)
	}
	sitetest.Want(t, "e-mails", len(s.Mailbox), 0)
}

func TestRefusedFormDoesNotSendAPasswordBack(t *testing.T) {
	ada := openSite(t).User("ada")
	ada.Load("/sign-in").Form("main form").Fill("email", "ada@example.com").Fill("password", "typed-secret").Submit()
	ada.Load("/change-password").Form("main form").Fill("current", "typed-secret").Fill("password", "another-typed-secret").Submit()
	sitetest.Want(t, "a page has a password", strings.Contains(ada.Received(), "typed-secret"), false)
}

func TestNoteIsHiddenWhenAnotherUserSignsIn(t *testing.T) {
	s := openSite(t)
	s.User("ben")
	shared := s.User("ada")
	editor := shared.Get(addNote(shared, "Buy a present for Ben"))
	sitetest.Want(t, "shown at first", editor.Text("main") != "", true)
	trySignIn(shared, "ben@example.com", password)
	editor.Wait("html[data-ls-status=denied]")
	sitetest.Want(t, "the text of the page", editor.Text("main"), "")
}

func (s site) onlyAccount() (account, error) {
	return accountFrom(s.db.QueryRow(selectAccount))
}

// storeHistory gives a user as many entries of the history as deleted rows. Each of these rows names the user.
func (s site) storeHistory(name string, count int) {
	numbers := fmt.Sprintf(`WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < %d) `, count)
	s.Exec(numbers+`INSERT INTO row_history (id, owner, created, table_name, row_id, number, user_id, kind, changes)
		SELECT id || i, id, 1, 'notes', name || i, 1, id, 'insert', '{}' FROM n, users WHERE name = $1`, name)
	s.Exec(numbers+`INSERT INTO deleted_rows (id, owner, created, table_name, row_id, user_id, deletion, title, content)
		SELECT id || i, id, 9e18, 'notes', name || i, id, 'd', 'Note', '{"owner":"' || id || '"}' FROM n, users WHERE name = $1`, name)
}

// On SQLite, one statement for a long history would hold up all writers, and then exceed the time limit of a write.
func TestLongHistoryOfADeletedUserIsErasedInParts(t *testing.T) {
	s := openSite(t)
	ada := s.User("ada")
	s.User("ben")
	s.storeHistory("ada", 2500)
	s.storeHistory("ben", 3)
	s.Exec(`CREATE TABLE kept_rows (deleted_id text REFERENCES deleted_rows)`)
	s.Exec(`INSERT INTO kept_rows VALUES ($1)`, s.idOfUser("ada")+"999")

	// One of her deleted rows is still needed, which only a later part notices.
	sitetest.Want(t, "deletion", tryOwnDeletion(ada, password), "")
	sitetest.Want(t, "users, without a placeholder", s.Count("users"), 1)
	s.Exec(`DELETE FROM kept_rows`)
	for end := time.Now().Add(time.Minute); s.Count("deleted_rows") > 3 && time.Now().Before(end); {
		time.Sleep(20 * time.Millisecond)
	}
	sitetest.Want(t, "entries of the history", s.Count("row_history"), 3)
	sitetest.Want(t, "deleted rows", s.Count("deleted_rows"), 3)
}

func TestOnlyTheUsersOwnSignOutDeletesTheBrowsersDrafts(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	address, err := url.Parse(s.URL("/"))
	sitetest.Must(t, err)
	deletesDrafts := func(browser *webtest.Visitor) bool {
		return strings.Contains(fmt.Sprint(browser.Client().Jar.Cookies(address)), "lockstep_signed_out=")
	}
	ada, ben := s.User("ada"), s.User("ben")
	s.Exec(`UPDATE sessions SET expires = 1 WHERE signed_in_as = $1`, s.idOfUser("ada"))
	sitetest.Want(t, "sign-in", trySignIn(ada, "ada@example.com", password), "")
	sitetest.Want(t, "after an expired session", deletesDrafts(ada), false)
	ada.Get("/account").Submit(`form[action="/sign-out"]`, nil)
	sitetest.Want(t, "after a sign-out", deletesDrafts(ada), true)
	sitetest.Want(t, "deletion", tryOwnDeletion(ben, password), "")
	sitetest.Want(t, "after the deletion of the account", deletesDrafts(ben), true)
}

func TestOperatorLearnsThatTheDatabaseKeepsAClosedAccount(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, ada := openSiteWithOwnRows(t)
		id := s.idOfUser("ada")
		s.Exec(`WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < $3)
			INSERT INTO own_rows SELECT CAST(i AS text), $1, $2 FROM n`, s.idOfUser("ben"), id, rowsPerErasure)
		s.Exec(`CREATE TABLE kept_rows (own_row_id text REFERENCES own_rows)`)
		s.Exec(`INSERT INTO kept_rows VALUES ('ada')`)
		sitetest.Want(t, "deletion", tryOwnDeletion(ada, password), "")
		time.Sleep(2 * time.Minute)
		sitetest.Want(t, "alarms", s.alarms(), "doctor, erase_user fails")

		s.Exec(`DELETE FROM kept_rows`)
		time.Sleep(5 * time.Minute)
		sitetest.Want(t, "her account after the repair", s.Count("users WHERE id = '"+id+"'"), 0)
	})
}

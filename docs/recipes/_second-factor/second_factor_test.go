package site

import (
	"fmt"
	"log"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/boombuler/barcode/qr"
	"github.com/pquerna/otp/totp"

	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/sitetest"
)

const (
	wrongCodeText     = "This code is wrong, or was used already."
	expiredCodeText   = "This sign-in has expired. Go back to sign-in, and start again."
	factorChangedText = "Your second factor was changed in another window. Load this page again."
)

// factorSite is the application with a user who has turned the second factor on. The user is ada, unless a test names another.
type factorSite struct {
	site
	user     *webtest.Visitor
	secret   string
	recovery []string
}

func withSecondFactor(cfg *config) {
	cfg.test.features = append(cfg.test.features, SecondFactorFeature())
}

func openFactorSite(t *testing.T, changes ...func(*config)) factorSite {
	return openSiteOn(t, "", append(changes, withSecondFactor)...).userWithFactor("ada")
}

// userWithFactor forgets the code that turns the second factor on, so that a test need not wait for the next one.
func (s site) userWithFactor(name string) factorSite {
	f := factorSite{site: s, user: s.User(name)}
	page := f.user.Get("/second-factor")
	f.secret = secretOn(page)
	sitetest.Want(s.t, "turning on", turnOn(page, f.code(), password), "")
	f.recovery = recoveryCodesOn(page)
	f.wantNotice(name, "was turned on")
	s.Exec(`UPDATE second_factors SET last_step = 0`)
	return f
}

func (s factorSite) wantNotice(user, text string) {
	s.t.Helper()
	if sent := s.NextMail(); sent.To != user+"@example.com" || !strings.Contains(sent.Body, text) {
		s.t.Errorf("got the e-mail %q, want one to %s with %q", sent, user, text)
	}
}

func secretOn(page *webtest.Page) string {
	return strings.ReplaceAll(page.Text("#secret"), " ", "")
}

func recoveryCodesOn(page *webtest.Page) []string {
	var codes []string
	for _, item := range page.Find("#codes li") {
		codes = append(codes, item.Text())
	}
	return codes
}

// code returns the code of the next step. It works for a minute or more, wherever in a step the test runs.
func (s factorSite) code() string {
	return s.codeIn(30 * time.Second)
}

func (s factorSite) codeIn(offset time.Duration) string {
	code, err := totp.GenerateCode(s.secret, time.Now().Add(offset))
	sitetest.Must(s.t, err)
	return code
}

// wrongCode returns six digits that are not right now, or in the next five minutes.
func (s factorSite) wrongCode() string {
	var near []string
	for step := -1; step <= 11; step++ {
		near = append(near, s.codeIn(time.Duration(step)*30*time.Second))
	}
	for n := 0; ; n++ {
		if code := fmt.Sprintf("%06d", n); !slices.Contains(near, code) {
			return code
		}
	}
}

// refusalOf submits a form, and returns the errors that it shows, or "".
func refusalOf(form *webtest.Form) string {
	if form.Submit().Next != "" {
		return ""
	}
	return form.Errors()["current"] + form.Errors()["code"] + form.Alert()
}

func turnOn(page *webtest.Page, code, typedPassword string) string {
	return refusalOf(page.Form("main form").Fill("code", code).Fill("current", typedPassword))
}

func changeFactor(page *webtest.Page, action, typedPassword string) string {
	return refusalOf(page.Form(`form[action="/second-factor/`+action+`"]`).Fill("current", typedPassword))
}

func enterCode(page *webtest.Page, code string) string {
	return refusalOf(page.Form("main form").Fill("code", code))
}

// afterPassword returns the page that follows ada's password in a browser.
func afterPassword(browser *webtest.Visitor, path, typedPassword string) *webtest.Page {
	page := browser.Get(path)
	page.Form("main form").Fill("email", "ada@example.com").Fill("password", typedPassword).Submit()
	return page
}

// codeForm returns the page that asks a new browser for ada's code.
func (s factorSite) codeForm() *webtest.Page {
	page := afterPassword(s.Visitor(), "/sign-in", password)
	sitetest.Want(s.t, "page after the password", page.Text("h1"), "Enter your code")
	return page
}

func TestSecondFactorIsTurnedOnWithThePasswordAndACode(t *testing.T) {
	t.Parallel()
	s := factorSite{site: openSiteOn(t, "", withSecondFactor)}
	s.user = s.User("ada")
	sitetest.Want(t, "links on the account page", len(s.user.Get("/account").Find(`a[href="/second-factor"]`)), 1)
	s.secret = secretOn(s.user.Get("/second-factor"))
	page := s.user.Get("/second-factor")
	sitetest.Want(t, "secret after a reload", secretOn(page), s.secret)
	sitetest.Want(t, "wrong password", turnOn(page, s.code(), "guess"), "This password is wrong.")
	sitetest.Want(t, "wrong code", strings.HasPrefix(turnOn(page, s.wrongCode(), password), "This code is wrong."), true)
	sitetest.Want(t, "sign-in while it is off", trySignIn(s.Visitor(), "ada@example.com", password), "")

	code := s.code()
	sitetest.Want(t, "both right", turnOn(page, code[:3]+" "+code[3:], password), "")
	sitetest.Want(t, "recovery codes", len(recoveryCodesOn(page)), 10)
	page.Reload()
	sitetest.Want(t, "recovery codes after a reload", len(recoveryCodesOn(page)), 0)
	sitetest.Want(t, "the same code at a sign-in", enterCode(s.codeForm(), code), wrongCodeText)
	sitetest.Want(t, "secret on the page", len(s.user.Get("/second-factor").Find("#secret, main svg path[transform]")), 0)
}

func TestSecondFactorHasAQRCodeOfItsSecret(t *testing.T) {
	t.Parallel()
	page := openSiteOn(t, "", withSecondFactor).User("ada").Get("/second-factor")
	const address = "otpauth://totp/%s:ada@example.com?algorithm=SHA1&digits=6&issuer=%[1]s&period=30&secret=%s"
	want, err := qr.Encode(fmt.Sprintf(address, appName, secretOn(page)), qr.M, qr.Auto)
	sitetest.Must(t, err)
	squares := page.Find(`svg[aria-label="QR code"] path`)[0].Attr("d")
	sitetest.Want(t, "picture", squares == darkSquares(want), true)
	sitetest.Want(t, "dark corner", strings.HasPrefix(squares, "M0 0h1v1h-1z"), true)
}

func TestSecondFactorIsNotReplacedFromAnOldPage(t *testing.T) {
	t.Parallel()
	s := factorSite{site: openSiteOn(t, "", withSecondFactor)}
	ada, other := s.User("ada"), s.Visitor()
	first, second, elsewhere := ada.Get("/second-factor"), ada.Get("/second-factor"), afterPassword(other, "/second-factor", password)
	s.secret = secretOn(first)
	sitetest.Want(t, "first tab", turnOn(first, s.code(), password), "")
	sitetest.Want(t, "second tab", turnOn(second, s.code(), password), factorChangedText)
	late := s
	late.secret = secretOn(elsewhere)
	sitetest.Want(t, "other browser", turnOn(elsewhere, late.code(), password), factorChangedText)
	sitetest.Want(t, "the first secret", s.Count("second_factors WHERE secret = '"+s.secret+"'"), 1)
	sitetest.Want(t, "its recovery code", enterCode(s.codeForm(), recoveryCodesOn(first)[0]), "")
}

func TestSecondFactorGivesNoRightBeforeTheCode(t *testing.T) {
	t.Parallel()
	s := openFactorSite(t)
	browser := s.Visitor()
	page := afterPassword(browser, "/change-password?from=a+mail", password)
	sitetest.Want(t, "a page", browser.Get("/second-factor").URL(), "/sign-in?next=%2Fsecond-factor")
	sitetest.Want(t, "turning off", s.Post(browser, "/second-factor/off", `{"current": "`+password+`"}`), http.StatusForbidden)
	sitetest.Want(t, "a code without a password", s.Post(s.Visitor(), "/sign-in/code", `{"code": "`+s.code()+`"}`), http.StatusUnprocessableEntity)
	afterPassword(browser, "/sign-in", password)
	sitetest.Want(t, "after a second password", browser.Get("/").URL(), "/sign-in")
	sitetest.Want(t, "browsers on her account page", len(s.user.Get("/account").Find("#sessions li")), 1)

	address, err := url.Parse(s.URL("/"))
	sitetest.Must(t, err)
	copied := s.Visitor()
	copied.Client().Jar.SetCookies(address, browser.Client().Jar.Cookies(address))
	sitetest.Want(t, "wrong code", enterCode(page, s.wrongCode()), wrongCodeText)
	sitetest.Want(t, "right code", enterCode(page, s.code()), "")
	sitetest.Want(t, "next page", page.URL(), "/change-password?from=a+mail")
	sitetest.Want(t, "the cookie from before the code", copied.Get("/").URL(), "/sign-in")
}

func TestSecondFactorIsAskedOfAnotherUsersBrowser(t *testing.T) {
	t.Parallel()
	s := openFactorSite(t)
	ben := s.userWithFactor("ben")
	page := afterPassword(ben.user, "/sign-in", password)
	sitetest.Want(t, "ben's recovery code", enterCode(page, ben.recovery[0]), wrongCodeText)
	page.Goto("/sign-in/code?next=//other.example")
	sitetest.Want(t, "form with another site as next", page.Find("main form")[0].Attr("action"), "/sign-in/code?next=%2F")
	sitetest.Want(t, "ada's recovery code", enterCode(page, s.recovery[0]), "")
	sitetest.Want(t, "user", page.Text(".user b"), "ada")
}

func TestSecondFactorAcceptsCodesAsPeopleTypeThem(t *testing.T) {
	t.Parallel()
	s := openFactorSite(t)
	code := s.code()
	wide := strings.Map(func(r rune) rune { return r - '0' + '０' }, code[3:])
	for _, typed := range []string{
		" " + code[:3] + "\u00a0" + wide + " ",
		strings.ToUpper(s.recovery[0]),
		strings.ReplaceAll(s.recovery[1], " ", "-"),
		strings.ReplaceAll(s.recovery[2], " ", ""),
	} {
		sitetest.Want(t, typed, enterCode(s.codeForm(), typed), "")
	}
	page := s.codeForm()
	for _, typed := range []string{"-", "12345", "abcdef", "ééé", strings.Repeat("1", 5000)} {
		sitetest.Want(t, fmt.Sprintf("%.10q", typed), enterCode(page, typed), wrongCodeText)
	}
	sitetest.Want(t, "unused recovery codes", s.user.Get("/second-factor").Text("#left"), "7")
}

// postAtOnce sends a code from several browsers that have ada's password, and returns how many answers have a status.
func (s factorSite) postAtOnce(code string, browsers, status int) int {
	var waiting []*webtest.Visitor
	for range browsers {
		browser := s.Visitor()
		afterPassword(browser, "/sign-in", password)
		waiting = append(waiting, browser)
	}
	var requests sync.WaitGroup
	var count atomic.Int32
	for _, browser := range waiting {
		requests.Go(func() {
			if s.Post(browser, "/sign-in/code?next=%2F", `{"code": "`+code+`"}`) == status {
				count.Add(1)
			}
		})
	}
	requests.Wait()
	return int(count.Load())
}

func TestSecondFactorCodesWorkOnceAlsoInConcurrentRequests(t *testing.T) {
	t.Parallel()
	s := openFactorSite(t)
	for _, code := range []string{s.code(), s.recovery[0]} {
		sitetest.Want(t, "sign-ins", s.postAtOnce(code, 4, http.StatusOK), 1)
		sitetest.Want(t, "a later use", enterCode(s.codeForm(), code), wrongCodeText)
	}
}

func TestSecondFactorLimitsConcurrentGuessesOfAllBrowsers(t *testing.T) {
	t.Parallel()
	s := openFactorSite(t)
	sitetest.Want(t, "refused of 8 guesses", s.postAtOnce(s.wrongCode(), 8, http.StatusTooManyRequests), 3)
	page := s.codeForm()
	sitetest.Want(t, "right code", enterCode(page, s.code()), tooMany)
	sitetest.Want(t, "recovery code", enterCode(page, s.recovery[0]), "")

	page = s.codeForm()
	for range 10 {
		sitetest.Want(t, "wrong recovery code", enterCode(page, "0000 0000"), wrongCodeText)
	}
	sitetest.Want(t, "right recovery code", enterCode(page, s.recovery[1]), tooMany)

	const newPassword = "another long password"
	sitetest.Want(t, "new password", tryChange(s.user, password, newPassword), "")
	page = afterPassword(s.Visitor(), "/sign-in", newPassword)
	sitetest.Want(t, "right code after a new password", enterCode(page, s.code()), tooMany)
	sitetest.Want(t, "recovery code after a new password", enterCode(page, s.recovery[1]), "")
}

// In a synctest bubble, the clock moves only in time.Sleep.
func TestSecondFactorAsTimePasses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := openFactorSite(t)
		try := func(code string) string {
			page := s.codeForm()
			defer page.Close()
			return enterCode(page, code)
		}
		sitetest.Want(t, "code of a minute ago", try(s.codeIn(-time.Minute)), wrongCodeText)
		sitetest.Want(t, "code of the next minute", try(s.codeIn(time.Minute)), wrongCodeText)
		sitetest.Want(t, "previous code", try(s.codeIn(-30*time.Second)), "")
		sitetest.Want(t, "next code", try(s.codeIn(30*time.Second)), "")
		sitetest.Want(t, "code before a used one", try(s.codeIn(0)), wrongCodeText)

		browser := s.Visitor()
		early, late := afterPassword(browser, "/second-factor", password), s.codeForm()
		time.Sleep(codeWait - time.Second)
		sitetest.Want(t, "in the last second", enterCode(early, s.codeIn(0)), "")
		time.Sleep(2 * time.Second)
		sitetest.Want(t, "too late", enterCode(late, s.recovery[0]), expiredCodeText)

		time.Sleep(24 * time.Hour)
		sitetest.Want(t, "session after a day", browser.Get("/second-factor").URL(), "/second-factor")
		for range 4 {
			for range 5 {
				sitetest.Want(t, "guess", try(s.wrongCode()), wrongCodeText)
			}
			time.Sleep(attemptWindow)
		}
		sitetest.Want(t, "after 20 guesses", try(s.code()), "Too many attempts. Try again in 24 hours.")
		time.Sleep(24 * time.Hour)
		sitetest.Want(t, "on the next day", try(s.code()), "")
	})
}

// guessSlowly enters wrong codes from a browser that has the password, as if each limit of time had passed before each.
func (s factorSite) guessSlowly(times int, code func() string) {
	s.t.Helper()
	page := s.codeForm()
	for range times {
		s.Exec(`DELETE FROM attempts`)
		sitetest.Want(s.t, "guess", enterCode(page, code()), wrongCodeText)
	}
	s.Exec(`DELETE FROM attempts`)
}

func TestSecondFactorBlocksTheAppAfter100FailuresUntilARecoveryCode(t *testing.T) {
	t.Parallel()
	s := openFactorSite(t)
	s.guessSlowly(99, s.wrongCode)
	sitetest.Want(t, "the 100th code is right", enterCode(s.codeForm(), s.code()), "")
	s.Exec(`UPDATE second_factors SET last_step = 0`)

	s.guessSlowly(99, s.wrongCode)
	sitetest.Want(t, "refused of 4 guesses at once", s.postAtOnce(s.wrongCode(), 4, http.StatusUnprocessableEntity), 4)
	sitetest.Want(t, "counted failures", s.Count("code_failures WHERE count = 100"), 1)
	s.wantNotice("ada", "sign in with a recovery code")
	sitetest.Want(t, "right code", enterCode(s.codeForm(), s.code()), appBlockedText)

	const newPassword = "another long password"
	sitetest.Want(t, "new password", tryChange(s.user, password, newPassword), "")
	s.wantNotice("ada", "The password of your account was changed")
	page := afterPassword(s.Visitor(), "/sign-in", newPassword)
	sitetest.Want(t, "right code after a new password", enterCode(page, s.code()), appBlockedText)
	sitetest.Want(t, "recovery code", enterCode(page, s.recovery[0]), "")
	s.wantNotice("ada", "One of your recovery codes was used")
	sitetest.Want(t, "right code after that", enterCode(afterPassword(s.Visitor(), "/sign-in", newPassword), s.code()), "")
}

func TestSecondFactorBlocksRecoveryCodesAfter100FailuresUntilANewPassword(t *testing.T) {
	t.Parallel()
	s := openFactorSite(t)
	s.guessSlowly(100, s.wrongCode)
	s.wantNotice("ada", "Your app's codes are blocked")
	s.guessSlowly(100, func() string { return "0000 0000" })
	s.wantNotice("ada", "Your recovery codes are blocked")
	sitetest.Want(t, "right recovery code", enterCode(s.codeForm(), s.recovery[0]), recoveryBlockedText)

	s.requestLink("/forgot-password", "ada@example.com")
	s.Visitor().Get(s.NextLink()).Form("main form").Fill("password", password).Submit()
	sitetest.Want(t, "after a reset of the password", enterCode(s.codeForm(), s.recovery[0]), "")
}

func TestSecondFactorOutlastsANewPassword(t *testing.T) {
	t.Parallel()
	s := openFactorSite(t)
	waiting := s.codeForm()
	sitetest.Want(t, "change", tryChange(s.user, password, "another long password"), "")
	sitetest.Want(t, "browser that has changed it", s.user.Get("/second-factor").URL(), "/second-factor")
	sitetest.Want(t, "sign-in with the earlier password", enterCode(waiting, s.code()), expiredCodeText)
	s.NextMail()

	for _, path := range []string{"/forgot-password", "/register"} {
		s.requestLink(path, "ada@example.com")
		browser := s.Visitor()
		browser.Get(s.NextLink()).Form("main form").Fill("password", password).Submit()
		s.NextMail()
		sitetest.Want(t, "after the link of "+path, browser.Get("/").URL(), "/sign-in")
		sitetest.Want(t, "after the new password", afterPassword(browser, "/sign-in", password).Text("h1"), "Enter your code")
	}
	sitetest.Want(t, "code", enterCode(s.codeForm(), s.code()), "")
}

func TestSecondFactorOutlastsANewAddress(t *testing.T) {
	t.Parallel()
	s := openFactorSite(t)
	sitetest.Want(t, "request", tryNewEmail(s.user, "new@example.com", password), "")
	page := s.user.Get(s.NextLink())
	page.Form("main form").Submit()
	sitetest.Want(t, "browser that has changed it", page.URL(), "/account")
	page = s.Visitor().Get("/sign-in")
	page.Form("main form").Fill("email", "new@example.com").Fill("password", password).Submit()
	sitetest.Want(t, "code", enterCode(page, s.code()), "")
}

func TestSecondFactorDoesNotSignADisabledUserIn(t *testing.T) {
	t.Parallel()
	s := openFactorSite(t)
	waiting := s.codeForm()
	sitetest.Must(t, s.setDisabled(t.Context(), "ada@example.com", true))
	sitetest.Want(t, "while disabled", enterCode(waiting, s.code()), expiredCodeText)
	sitetest.Must(t, s.setDisabled(t.Context(), "ada@example.com", false))
	sitetest.Want(t, "enabled again", enterCode(waiting, s.code()), expiredCodeText)

	waiting = s.codeForm()
	s.Exec(`UPDATE users SET disabled = true`)
	sitetest.Want(t, "disabled with SQL", enterCode(waiting, s.code()), expiredCodeText)
}

func TestSecondFactorChangesOnlyWithThePassword(t *testing.T) {
	t.Parallel()
	s := openFactorSite(t)
	page, oldPage := s.user.Get("/second-factor"), s.user.Get("/second-factor")
	sitetest.Want(t, "new codes with a guess", changeFactor(page, "renew", "guess"), "This password is wrong.")
	sitetest.Want(t, "off with a guess", changeFactor(page, "off", "guess"), "This password is wrong.")
	sitetest.Want(t, "recovery code after the guesses", enterCode(s.codeForm(), s.recovery[0]), "")
	s.wantNotice("ada", "One of your recovery codes was used")

	sitetest.Want(t, "new codes", changeFactor(page, "renew", password), "")
	s.wantNotice("ada", "Your recovery codes were replaced")
	sitetest.Want(t, "earlier recovery code", enterCode(s.codeForm(), s.recovery[1]), wrongCodeText)
	sitetest.Want(t, "new recovery code", enterCode(s.codeForm(), recoveryCodesOn(page)[0]), "")
	s.wantNotice("ada", "One of your recovery codes was used")

	sitetest.Want(t, "off", changeFactor(s.user.Get("/second-factor"), "off", password), "")
	s.wantNotice("ada", "was turned off")
	sitetest.Want(t, "new codes while it is off", changeFactor(oldPage, "renew", password), factorChangedText)
	sitetest.Want(t, "rows", s.Count("second_factors")+s.Count("recovery_codes"), 0)
	sitetest.Want(t, "sign-in", trySignIn(s.Visitor(), "ada@example.com", password), "")
	sitetest.Want(t, "offers the old secret again", secretOn(s.user.Get("/second-factor")) == s.secret, false)
}

func TestSecondFactorIsResetByAnOperator(t *testing.T) {
	t.Parallel()
	s := openFactorSite(t)
	s.userWithFactor("ben")
	waiting := s.codeForm()
	sitetest.Must(t, s.resetSecondFactor(t.Context(), "Ada@example.com"))
	s.wantNotice("ada", "have turned your second factor off")
	sitetest.Want(t, "sign-in that was waiting", enterCode(waiting, s.code()), expiredCodeText)
	sitetest.Want(t, "new sign-in", trySignIn(s.Visitor(), "ada@example.com", password), "")
	sitetest.Want(t, "recovery codes, which are ben's", s.Count("recovery_codes"), 10)
	sitetest.Want(t, "a second reset fails", s.resetSecondFactor(t.Context(), "ada@example.com") != nil, true)
}

func TestSecondFactorIsDeletedWithItsAccount(t *testing.T) {
	t.Parallel()
	s := openFactorSite(t)
	sitetest.Want(t, "deletion", tryOwnDeletion(s.user, password), "")
	sitetest.Want(t, "rows", s.Count("second_factors")+s.Count("recovery_codes"), 0)
}

// This test is not parallel, because the program has one log.
func TestSecondFactorLogsNoCodeAndStoresNoRecoveryCode(t *testing.T) {
	opened := openSiteOn(t, "", withSecondFactor)
	file, err := os.Create(filepath.Join(t.TempDir(), "log"))
	sitetest.Must(t, err)
	earlier := log.Writer()
	log.SetOutput(file)
	s := opened.userWithFactor("ada")
	code := s.code()
	for _, typed := range []string{code, code, s.recovery[0], s.recovery[0]} {
		enterCode(s.codeForm(), typed)
	}
	log.SetOutput(earlier)
	sitetest.Must(t, file.Close())
	logged, err := os.ReadFile(file.Name())
	sitetest.Must(t, err)
	sitetest.Want(t, "wrong codes in the log", strings.Count(string(logged), "wrong code"), 2)
	sitetest.Want(t, "secret in the log", strings.Contains(string(logged), s.secret), false)
	sitetest.Want(t, "code in the log", strings.Contains(string(logged), "="+code), false)

	var stored []byte
	for _, query := range []string{`SELECT code_hash FROM recovery_codes`, `SELECT data FROM sessions`} {
		rows, err := s.db.QueryContext(t.Context(), query)
		sitetest.Must(t, err)
		for rows.Next() {
			var text []byte
			sitetest.Must(t, rows.Scan(&text))
			stored = append(stored, text...)
		}
		sitetest.Must(t, rows.Err())
	}
	sitetest.Want(t, "secret in a session", strings.Contains(string(stored), s.secret), false)
	for _, recovery := range s.recovery {
		sitetest.Want(t, "recovery code in the log or a table", strings.Contains(normalizeCode(string(logged)+string(stored)), normalizeCode(recovery)), false)
	}
}

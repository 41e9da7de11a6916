package main

import (
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

// forwardedFor is a proxy that reports the address of its visitor.
type forwardedFor string

func (address forwardedFor) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.Header.Set("X-Forwarded-For", string(address))
	return http.DefaultTransport.RoundTrip(r)
}

func TestWrongPasswordsAreLimitedForEachAddress(t *testing.T) {
	shop := openShop(t, config{})
	from := func(address forwardedFor) *guest { // a new session each time
		g := shop.guest(t)
		g.client.Transport = address
		return g
	}
	try := func(password string) *guest {
		g := from("198.51.100.1").get("/admin")
		return g.submit("/sign-in", g.form("/sign-in"), "password", password)
	}
	for i := range 5 {
		from("198.51.100.1").signIn().wants(200, "Back office")
		try(fmt.Sprint("typo ", i)).wants(422, "The password is wrong.")
	}
	try(password).wants(429, "After 5 wrong passwords, you have to wait.").get("/admin").wants(200, "Sign in")
	from("198.51.100.2").signIn().wants(200, "Back office")
}

func TestSigningInAgainClosesThePagesOfTheOldCookie(t *testing.T) {
	shop := openShop(t, config{})
	boss := shop.guest(t).signIn()
	office := boss.get("/admin").tokens()[1]
	open := shop.copyOf(boss).connect()
	if a := open.ask(office); a.T != "ok" {
		t.Fatalf("the copied cookie gets %+v, want ok", a)
	}
	boss.signIn().wants(200, "Back office")
	open.untilClosed()
}

func TestInputThatIsTooLongNamesItsLimit(t *testing.T) {
	shop := openShop(t, config{})
	ada, large := shop.guest(t), strings.Repeat("a", 70_000)
	ada.post("/sign-in", url.Values{"password": {large}}).wants(413, "A form has at most 64 KiB.")
	ada.post("/checkout", url.Values{"name": {large}}).wants(413)
	ada.get("/admin?page="+large).wants(200, "Sign in")
	if ada.signIn(); ada.path != "/admin" {
		t.Errorf("the session has kept an address of %d bytes", len(ada.path))
	}
	search := strings.Repeat("ö", 80)
	if ada.get("/?q=" + url.QueryEscape(search+"ü")); !strings.Contains(ada.body, `value="`+search+`"`) {
		t.Error("a search is not cut after 80 characters")
	}
	got := actors.Validate(Checkout{Name: large[:81], Email: "ada@example.org", Postcode: large[:13], City: "Ulm", Country: "Germany", Card: declinedCard})
	want := "Shorten the name from 81 to 80 characters. Enter a street and a house number. Shorten the postcode from 13 to 12 characters."
	if !strings.Contains(fmt.Sprint(got), want) {
		t.Errorf("problems = %v, want %s", got, want)
	}
}

func TestSearchIgnoresTheCaseOfAllLetters(t *testing.T) {
	c := &Catalogue{Products: []Product{{Name: "Große Ölmühle"}, {Name: "Olive dish"}}}
	for _, search := range []string{"ölmühle", "ÖLMÜHLE", "GROSSE", "große"} {
		if found := c.Search("", search); len(found) != 1 || found[0].Name != "Große Ölmühle" {
			t.Errorf("%q finds %v", search, found)
		}
	}
}

func TestGuessLimitEndsWithItsPeriodAndHoldsForManyAddresses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var limit guessLimit
		allowed := 0
		for i := range 3000 {
			if limit.record(fmt.Sprint("address ", i), true) == 0 {
				allowed++
			}
		}
		if allowed != 1005 {
			t.Errorf("%d guesses of 3000 addresses were allowed, want 1005", allowed)
		}
		time.Sleep(14 * time.Minute)
		if wait := limit.record("address 2999", false); wait != time.Minute {
			t.Errorf("after 14 minutes the wait is %v, want a minute", wait)
		}
		time.Sleep(time.Minute)
		if wait := limit.record("address 2999", false); wait != 0 {
			t.Errorf("after 15 minutes the wait is %v, want none", wait)
		}
	})
}

func TestKillingAWorkerSaysIfNoneIsLeft(t *testing.T) {
	answer := httptest.NewRecorder()
	s := &site{workers: &workers{}, log: slog.New(slog.DiscardHandler)}
	s.killWorker(answer, httptest.NewRequest(http.MethodPost, "/kill-worker", nil))
	if answer.Code != http.StatusConflict || !strings.Contains(answer.Body.String(), "All workers were just killed.") {
		t.Errorf("status %d, want 409 with the reason", answer.Code)
	}
}

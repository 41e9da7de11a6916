package main

import (
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/net/html"

	"github.com/lockstep-go/lockstep/web"
)

// cookie returns the guest's session cookie.
func (g *guest) cookie() *http.Cookie {
	g.t.Helper()
	home, err := url.Parse(g.shop)
	if err != nil {
		g.t.Fatal(err)
	}
	cookies := slices.DeleteFunc(g.client.Jar.Cookies(home), func(c *http.Cookie) bool { return c.Name == "lockstep_signed_out" })
	if len(cookies) != 1 {
		g.t.Fatalf("cookies = %v, want one", cookies)
	}
	return cookies[0]
}

// copyOf returns a browser with a copy of the cookie of g.
func (s *testShop) copyOf(g *guest) *guest {
	g.t.Helper()
	home, err := url.Parse(s.URL)
	if err != nil {
		g.t.Fatal(err)
	}
	thief := s.guest(g.t)
	thief.client.Jar.SetCookies(home, []*http.Cookie{g.cookie()})
	return thief
}

func TestSignOutEndsTheSessionOfACopiedCookie(t *testing.T) {
	shop := openShop(t, config{})
	boss := shop.guest(t)
	boss.add("morning-mug", "1")
	boss.signIn().wants(200, "Back office")
	office := boss.get("/admin").tokens()[1]
	thief := shop.copyOf(boss)
	thief.get("/admin").wants(200, "Back office")
	open := thief.connect()
	if a := open.ask(office); a.T != "ok" {
		t.Fatalf("before the sign-out, the copied cookie gets %+v, want ok", a)
	}

	boss.submit("/sign-out", boss.form("/sign-out"))
	open.untilClosed()
	thief.get("/admin").wants(200, "Sign in")
	thief.post("/admin/restock/morning-mug", url.Values{"qty": {"5"}}).wants(403)
	if a := thief.connect().ask(office); a.T != "no" {
		t.Errorf("after the sign-out, a new connection gets %+v, want no", a)
	}
	thief.get("/cart").wants(200, "Your cart is empty.")
	boss.get("/cart").wants(200, "Morning mug")
	boss.get("/admin").wants(200, "Sign in")
}

func TestSignInAndSignOutChangeTheSessionID(t *testing.T) {
	shop := openShop(t, config{})
	boss := shop.guest(t)
	before := boss.get("/").cookie().Value
	signedIn := boss.signIn().cookie().Value
	signedOut := boss.post("/sign-out", nil).cookie().Value
	if before == signedIn || signedIn == signedOut || before == signedOut {
		t.Errorf("session ids are %q, %q and %q, want three different ones", before, signedIn, signedOut)
	}
}

func TestSignInLeadsBackToTheRequestedPage(t *testing.T) {
	shop := openShop(t, config{})
	boss := shop.guest(t)
	boss.get("/admin?page=1").wants(200, "Sign in to the back office")
	if boss.path != "/sign-in" {
		t.Errorf("an anonymous visit to the back office ends at %s, want /sign-in", boss.path)
	}
	boss.submit("/sign-in", boss.form("/sign-in"), "password", "wrong").wants(422, "The password is wrong.")
	boss.submit("/sign-in", boss.form("/sign-in"), "password", password).wants(200, "Back office")
	if boss.path != "/admin?page=1" {
		t.Errorf("after signing in the browser is at %s, want /admin?page=1", boss.path)
	}
}

func TestVisitorsStaySignedInWhenTheShopRestarts(t *testing.T) {
	shop := openShop(t, config{})
	boss := shop.guest(t)
	boss.signIn()
	boss.add("morning-mug", "2").until("/cart", "Reserved until")
	shop.close()
	again := openShop(t, config{db: "sqlite:" + shop.DB})
	boss = again.copyOf(boss)
	boss.get("/admin").wants(200, "Back office")
	boss.get("/cart").wants(200, "Morning mug", "Reserved until")
	boss.get("/product/morning-mug").wants(200, "34 left")
}

// A copy of the database must not let anybody in, and a session id must not appear where others can read it.
func TestSessionIDIsOnlyInTheCookie(t *testing.T) {
	shop := openShop(t, config{})
	ada := shop.guest(t)
	ada.add("morning-mug", "1").until("/cart", "Reserved until")
	id := ada.cookie().Value
	for _, path := range []string{shop.DB, shop.DB + "-wal"} {
		content, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		if strings.Contains(string(content), id) {
			t.Errorf("%s contains the session id", path)
		}
	}
	if strings.Contains(ada.body, id) {
		t.Error("the page contains the session id")
	}
}

func TestCookieIsSecureIfTheOriginIsHTTPS(t *testing.T) {
	for origin, want := range map[string]bool{"": false, "http://shop.example": false, "https://shop.example": true} {
		shop := openShop(t, config{origin: origin})
		req, err := http.NewRequest(http.MethodGet, shop.URL+"/", nil)
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("X-Forwarded-Proto", "https") // any client can send this header
		resp, err := http.DefaultClient.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		resp.Body.Close()
		cookie := resp.Cookies()[0]
		if cookie.Secure != want || !cookie.HttpOnly || cookie.SameSite != http.SameSiteLaxMode {
			t.Errorf("origin %q: cookie %v, want Secure %v, HttpOnly and SameSite=Lax", origin, cookie, want)
		}
	}
}

// A cache may store files and send them to all visitors, so they must not carry the cookie of one visitor.
func TestFilesCarryNoCookies(t *testing.T) {
	shop := openShop(t, config{})
	files := []string{"/healthz", "/pictures/morning-mug.svg"}
	for n := range shop.guest(t).get("/product/morning-mug").doc.Descendants() {
		switch {
		case n.Type != html.ElementNode:
		case n.Data == "script" && attr(n, "src") != "":
			files = append(files, attr(n, "src"))
		case n.Data == "link":
			files = append(files, attr(n, "href"))
		}
	}
	if len(files) < 5 {
		t.Fatalf("found only %v", files)
	}
	for _, file := range files {
		resp, err := http.Get(shop.URL + file)
		if err != nil {
			t.Fatal(err)
		}
		resp.Body.Close()
		if resp.StatusCode != 200 || len(resp.Cookies()) != 0 {
			t.Errorf("%s: status %d, headers %v, want 200 without cookies", file, resp.StatusCode, resp.Header)
		}
	}
}

func TestPagesOfTheBackOfficeDisconnectWhenTheSignInEnds(t *testing.T) {
	identity := func(until time.Time) web.Identity {
		r, err := http.NewRequestWithContext(withVisitor(t.Context(), Visitor{Cart: "boss", StaffUntil: until}), http.MethodGet, "/", nil)
		if err != nil {
			t.Fatal(err)
		}
		return identify(r)
	}
	if until := time.Now().Add(time.Hour); identity(until) != (web.Identity{Principal: "administrator", Session: "boss", Expires: until}) {
		t.Errorf("during a sign-in, the visitor is %+v", identity(until))
	}
	if got := identity(time.Now().Add(-time.Second)); got != (web.Identity{}) {
		t.Errorf("after a sign-in, the visitor is %+v, want a stranger", got)
	}
}

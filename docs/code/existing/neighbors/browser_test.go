package neighbors

import (
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/justinas/nosurf"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

func TestMain(m *testing.M) { os.Exit(chromiumtest.Main(m)) }

// withoutSockets is a proxy that does not pass WebSockets.
func withoutSockets(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Upgrade") != "" {
			http.Error(w, "no upgrades", http.StatusBadGateway)
			return
		}
		next.ServeHTTP(w, r)
	})
}

func openRoom(t *testing.T, s *site) *chromiumtest.Page {
	page := chromiumtest.Open(t).Visitor(t)
	page.BeforeEveryPage(`document.cookie = "user=ada; path=/"`)
	page.Goto(s.URL("/rooms/lobby")) // is refused, and sets the cookie
	page.Goto(s.URL("/rooms/lobby"))
	return page
}

func TestBrowserValidatesUploadsAndFollows(t *testing.T) {
	for name, test := range map[string]struct {
		route stack
		polls bool
	}{
		"Gin with gzip":  {stacks["Gin with gzip"], false},
		"Echo with Gzip": {stacks["Echo with Gzip"], false},
		"nosurf":         {behind(stacks["nosurf"], withoutSockets), true},
		"gorilla's csrf": {behind(stacks["gorilla's csrf"], withoutSockets), true},
	} {
		t.Run(name, func(t *testing.T) {
			s := openSite(t, test.route, showRoom)
			page := openRoom(t, s)
			page.WaitFor(`document.documentElement.dataset.lsStatus === "connected"`)
			page.Type("[name=topic]", "t")
			page.Click("h1")
			page.WaitText("[data-ls-error=topic]", "Enter at least three letters.")
			page.Type("[name=topic]", "ea")
			page.WaitText("[data-ls-error=topic]", "")
			page.Bool(`(() => {
				const chosen = new DataTransfer();
				chosen.items.add(new File(["green"], "menu.txt"));
				document.querySelector("[name=notes]").files = chosen.files;
			})()`)
			page.Click("button")
			page.WaitText("h1", "ada in lobby: tea with menu.txt")
			if log := s.log.String(); strings.Contains(log, "no request for a socket has arrived") != test.polls || strings.Contains(log, "uses long polling") != test.polls {
				t.Errorf("the page should poll: %v, and the log has %q", test.polls, log)
			}
		})
	}
}

func TestLogNamesTheLineToAddIfCSRFMiddlewareRefusesPolls(t *testing.T) {
	for status, protect := range map[string]func(http.Handler) http.Handler{"400": nosurf.NewPure, "403": gorillaOverHTTP} {
		t.Run(status, func(t *testing.T) {
			s := openSite(t, behind(onServeMux, withoutSockets, protect), showRoom)
			openRoom(t, s)
			want := "status=" + status + " nosurf=handler.ExemptPath(`/lockstep/poll`)"
			for limit := time.Now().Add(time.Minute); !strings.Contains(s.log.String(), want); time.Sleep(20 * time.Millisecond) {
				if time.Now().After(limit) {
					t.Fatalf("the log has %q, want %q", s.log.String(), want)
				}
			}
		})
	}
}

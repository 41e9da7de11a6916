package ledgertest

import (
	"maps"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/static/internal/ledgertest/testdata/office"
)

const colleague = "the colleague"

// site is the server of one round. It describes its forms and commits in the terms of the package office.
type site interface {
	// name returns the name of the script in testdata/probe that reads the site's pages.
	name() string
	// start returns the address of a page without forms that take words. It ends with "/start".
	start() string
	// links returns the addresses of the links that the user follows.
	links() []string
	// changes returns what the colleague can do. One that is listed twice is drawn twice as often.
	changes() []string
	// change stores a change of the colleague, and reports whether it was possible.
	change(change string, at place, word string) bool
	// log returns all commits.
	log() []office.Commit
	// user returns who is signed in, or "".
	user() string
}

// sessions is a site whose session can end.
type sessions interface {
	beginSession(user string)
	endSession()
}

// The colleague's changes.
const (
	changesText   = "changes the text"
	changesChoice = "changes the choice"
	changesColor  = "changes the color"
	changesLine   = "changes the first line"
	addsLine      = "adds a line"
	removesLine   = "removes the first line"
	reversesLines = "reverses the lines"
	deletesRecord = "deletes the record"
	movesRecord   = "moves the record to the other end of the list"
)

// serveProbe answers the probe's pings. It adds the number of commits to the answers of forms, so that the probe can wait for their pushes.
func serveProbe(next http.Handler, countCommits func(*http.Request) (int, error)) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.URL.Path == "/ping":
			w.WriteHeader(http.StatusNoContent)
		case r.Method == http.MethodPost && !strings.HasPrefix(r.URL.Path, "/lockstep/"):
			answer := httptest.NewRecorder()
			next.ServeHTTP(answer, r)
			maps.Copy(w.Header(), answer.Header())
			if commits, err := countCommits(r); err == nil {
				w.Header().Set("Commits", strconv.Itoa(commits))
			}
			w.WriteHeader(answer.Code)
			_, _ = answer.Body.WriteTo(w) // the page shows whether it has arrived
		default:
			next.ServeHTTP(w, r)
		}
	})
}

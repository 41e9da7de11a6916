package ledgertest

import (
	"bufio"
	"bytes"
	"context"
	"database/sql"
	_ "embed"
	"errors"
	"fmt"
	"html"
	"io"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	_ "modernc.org/sqlite"

	"github.com/lockstep-go/lockstep/internal/testing/processtest"
	"github.com/lockstep-go/lockstep/static/internal/ledgertest/testdata/office"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// resource has two fields that take words, with the names that they have in the office.
const resource = "products text:string lines:text? price:money? status:enum:draft,active"

// generatedLayout describes the resource's form for new rows, which the ledger knows as the order.
var generatedLayout = office.Layout{OrderLeaves: true, HasModal: true}

var (
	newNote    = place{office.Chat, "notes"}
	newProduct = place{office.Order, "products"}
)

// journeys are rounds with fixed steps. The few random rounds of an ordinary run can miss them.
var journeys = []struct {
	name  string
	steps []step
}{
	{"a note returns after a link and Back", []step{
		{verb: follows, label: "/notes"},
		{verb: types, at: newNote, label: "text"},
		{verb: follows, label: "/products"},
		{verb: goesBack},
	}},
	{"a correction adds no second product", []step{
		{verb: follows, label: "/products"},
		{verb: follows, label: "/products?new=1"},
		{verb: corrects, at: newProduct, label: "text", fate: fate{Trouble: "late answer"}, rhythm: rhythm{gap: clickTime}},
	}},
	{"a double click on a page number opens no row", []step{
		{verb: follows, label: "/products"},
		{verb: follows, label: "/products?page=2"},
		{verb: doubleClicks, label: "/products", nth: 3, rhythm: rhythm{gap: clickTime}}, // after the menu, "All" and the arrow
	}},
}

//go:embed testdata/generated.sql
var generatedSQL string

// application is a program that "lockstep new" and "lockstep generate" have made. No file of it is changed.
type application struct {
	program string
	data    string         // a folder with the database at the start of each round
	session []*http.Cookie // of Ann
}

// generateApplication builds the program, registers Ann, and gives her some rows.
func generateApplication(t *testing.T) *application {
	const command = "../../../cmd/lockstep"
	// Go repeats a cached result unless a folder that the test itself has read has changed.
	must(t, filepath.WalkDir(command, func(_ string, _ fs.DirEntry, err error) error { return err }))
	folder := t.TempDir()
	runGo(t, ".", "run", command, "new", "example.com/myapp", folder)
	runGo(t, folder, append([]string{"tool", "lockstep", "generate"}, strings.Fields(resource)...)...)
	a := &application{program: filepath.Join(folder, "myapp.exe"), data: t.TempDir()}
	// The flags are those of the tests in cmd/lockstep, with which the application compiles twice as fast.
	runGo(t, folder, "build", "-gcflags=example...=-N -l -dwarf=false", "-ldflags=-w", "-o", a.program)

	p := a.start(t, a.data, "")
	defer p.stop()
	ann := webtest.At(t, p.url.String()).Visitor()
	page := ann.Get("/register")
	page.Form("main form").Fill("email", "ann@example.com").Submit()
	page.Goto(p.nextLink(t))
	page.Form("main form").Fill("name", "Ann").Fill("password", "correct horse battery").Submit()
	page.WaitText(".user b", "Ann")
	page.Close()
	a.session = ann.Client().Jar.Cookies(p.url)

	db := openDatabase(t, a.data)
	_, err := db.Exec(generatedSQL)
	must(t, errors.Join(err, db.Close()))
	return a
}

func runGo(t *testing.T, folder string, args ...string) {
	cmd := exec.CommandContext(t.Context(), "go", args...)
	cmd.Dir = folder
	if folder != "." {
		cmd.Env = append(cmd.Environ(), "GOWORK=off")
	}
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", cmd, err, out)
	}
}

func openDatabase(t *testing.T, folder string) *sql.DB {
	db, err := sql.Open("sqlite", filepath.Join(folder, "app.db")+"?_pragma=busy_timeout(60000)")
	must(t, err)
	return db
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// process is a running application.
type process struct {
	url   *url.URL
	links chan string // in the e-mails that it prints
	stop  func()
}

// start returns when the program serves pages. baseURL is the address of its proxy, or "" if it has none.
func (a *application) start(t *testing.T, data, baseURL string) *process {
	p := &process{url: &url.URL{Scheme: "http", Host: processtest.FreeAddress(t).String()}, links: make(chan string, 1)}
	if baseURL == "" {
		baseURL = p.url.String()
	}
	ctx, kill := context.WithCancel(context.Background())
	cmd := exec.CommandContext(ctx, a.program)
	cmd.Env = []string{"ADDR=" + p.url.Host, "BASE_URL=" + baseURL, "DATABASE_URL=" + filepath.Join(data, "app.db")}
	output, err := cmd.StdoutPipe()
	must(t, err)
	cmd.Stderr = cmd.Stdout
	must(t, cmd.Start())
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		for lines := bufio.NewScanner(output); lines.Scan(); {
			if line := lines.Text(); strings.HasPrefix(line, baseURL+"/link") {
				p.links <- line
			} else {
				t.Log(line)
			}
		}
		_ = cmd.Wait() // stop kills it
	}()
	p.stop = func() {
		kill()
		<-ended
	}
	t.Cleanup(p.stop)
	for !p.isReady() {
		select {
		case <-ended:
			t.Fatal("the application has ended")
		case <-time.After(20 * time.Millisecond):
		}
	}
	return p
}

func (p *process) isReady() bool {
	response, err := http.Get(p.url.String() + "/healthz")
	if err != nil {
		return false
	}
	_ = response.Body.Close() // it is empty
	return response.StatusCode == http.StatusOK
}

func (p *process) nextLink(t *testing.T) string {
	select {
	case link := <-p.links:
		return link
	case <-time.After(time.Minute):
		t.Fatal("the application has printed no e-mail with a link")
		return ""
	}
}

// generatedSite is an application behind a proxy, which does for the probe what the office does itself. Ann is always signed in.
type generatedSite struct {
	t   *testing.T
	url string
	db  *sql.DB
}

// openSite starts the application on a copy of its data. The function newWord makes the values of the rows that the user edits.
func (a *application) openSite(t *testing.T, _ office.Layout, newWord func() string) site {
	data := t.TempDir()
	must(t, os.CopyFS(data, os.DirFS(a.data)))
	server := httptest.NewUnstartedServer(nil)
	s := &generatedSite{t: t, url: "http://" + server.Listener.Addr().String(), db: openDatabase(t, data)}
	for _, id := range []string{"1", "2"} {
		s.change(changesText, place{office.Details, id}, newWord())
	}
	p := a.start(t, data, s.url)
	proxy := &httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) {
			r.Out.URL.Scheme, r.Out.URL.Host = p.url.Scheme, p.url.Host
			r.Out.Header.Del("Accept-Encoding")
			for _, cookie := range a.session {
				r.Out.AddCookie(cookie)
			}
		},
		ModifyResponse: labelPage,
		ErrorHandler:   func(w http.ResponseWriter, _ *http.Request, _ error) { w.WriteHeader(http.StatusBadGateway) },
	}
	server.Config.Handler = serveProbe(s.refuse(proxy), func(r *http.Request) (count int, err error) {
		err = s.db.QueryRowContext(r.Context(), `SELECT count(*) FROM ledger_commits`).Scan(&count)
		return count, err
	})
	server.Start()
	t.Cleanup(func() {
		p.stop()
		server.CloseClientConnections()
		server.Close()
		must(t, s.db.Close())
	})
	return s
}

// labelPage writes into a page whose it is and which address it has. The browser's address can be ahead of the page, or behind it.
func labelPage(response *http.Response) error {
	if !strings.HasPrefix(response.Header.Get("Content-Type"), "text/html") {
		return nil
	}
	page, err := io.ReadAll(response.Body)
	if err != nil {
		return err
	}
	label := fmt.Sprintf(`<p hidden><span id="user">Ann</span><span id="address">%s</span></p></body>`,
		html.EscapeString(response.Request.URL.RequestURI()))
	_ = response.Body.Close() // all is read
	response.Body = io.NopCloser(bytes.NewReader(bytes.Replace(page, []byte("</body>"), []byte(label), 1)))
	response.Header.Del("Content-Length")
	return nil
}

// refuse makes the database refuse the commit of a request that has the header Refuse. The probe makes one request at a time.
func (s *generatedSite) refuse(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost && r.Header.Get("Refuse") != "" {
			s.exec(`UPDATE ledger_state SET refuses = true`)
			defer s.exec(`UPDATE ledger_state SET refuses = false`)
		}
		next.ServeHTTP(w, r)
	})
}

// exec reports whether a statement has changed a row.
func (s *generatedSite) exec(statement string, values ...any) bool {
	result, err := s.db.Exec(statement, values...)
	if err != nil {
		s.t.Error(err)
		return false
	}
	count, _ := result.RowsAffected() // SQLite always knows it
	return count > 0
}

func (s *generatedSite) name() string { return "generated" }

func (s *generatedSite) start() string { return s.url + "/change-password?at=/start" }

func (s *generatedSite) user() string { return "Ann" }

func (s *generatedSite) links() []string {
	return []string{"/notes", "/products", "/products?new=1", "/products?new=1", "/products?edit=1", "/products?edit=2", "/products?page=2"}
}

func (s *generatedSite) changes() []string {
	return []string{changesText, changesText, changesLine, deletesRecord}
}

func (s *generatedSite) change(change string, at place, word string) bool {
	s.exec(`UPDATE ledger_state SET user = $1`, colleague)
	defer s.exec(`UPDATE ledger_state SET user = $1`, s.user())
	switch change {
	case changesText:
		return s.exec(`UPDATE products SET text = $1 WHERE id = $2`, word, at.Record)
	case changesLine:
		return s.exec(`UPDATE products SET lines = $1 WHERE id = $2`, word, at.Record)
	}
	return s.exec(`DELETE FROM products WHERE id = $1`, at.Record)
}

func (s *generatedSite) log() []office.Commit {
	rows, err := s.db.Query(`SELECT user, kind, record, old_text, old_lines, text, lines FROM ledger_commits ORDER BY rowid`)
	must(s.t, err)
	defer func() { _ = rows.Close() }() // rows.Err reports a failure
	var log []office.Commit
	for rows.Next() {
		c := office.Commit{Before: office.Entries{Lines: []office.Line{{}}}, After: office.Entries{Lines: []office.Line{{}}}}
		must(s.t, rows.Scan(&c.User, &c.Kind, &c.Record, &c.Before.Text, &c.Before.Lines[0].Text, &c.After.Text, &c.After.Lines[0].Text))
		if c.Kind == office.Details {
			c.Before.ID = c.Record
		}
		log = append(log, c)
	}
	must(s.t, rows.Err())
	return log
}

//go:build unix

package main

import (
	"bytes"
	"context"
	"database/sql"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"
	"golang.org/x/mod/module"
	"golang.org/x/mod/zip"

	"github.com/lockstep-go/lockstep/internal/manualtest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/web/webtest"
)

func TestNewFromAModuleZipAndThenTheTutorial(t *testing.T) {
	t.Parallel()
	s := newShell(t)
	proxy := t.TempDir()
	versions := filepath.Join(proxy, lockstepModule, "@v")
	var archive bytes.Buffer
	must(t, zip.CreateFromVCS(&archive, module.Version{Path: lockstepModule, Version: published}, s.commitCheckout(), "HEAD", ""))
	must(t, os.MkdirAll(versions, 0o777))
	for name, content := range map[string]string{
		"list":              published,
		published + ".info": `{"Version": "` + published + `"}`,
		published + ".mod":  readFile(t, s.checkout, "go.mod"),
		published + ".zip":  archive.String(),
	} {
		must(t, os.WriteFile(filepath.Join(versions, name), []byte(content), 0o666))
	}
	s.env["GOPROXY"] = "file://" + proxy + "," + s.env["GOPROXY"]
	s.create(regexp.QuoteMeta(published))
	if manual := s.findManual(); !strings.HasPrefix(manual, s.env["GOMODCACHE"]) || !strings.HasSuffix(manual, "@"+published) {
		t.Errorf("AGENTS.md leads to %s, want the downloaded module", manual)
	}
	s.use()
	key := readFile(t, s.dir, "data/secret.key")

	must(t, manualtest.Follow(s.dir, readFile(t, "../../docs/guide/tutorial.md")))
	if unformatted := s.run("gofmt -l ."); unformatted != "" {
		t.Errorf("after the tutorial, these files are not as gofmt writes them:\n%s", unformatted)
	}
	must(t, manualtest.Follow(s.dir, readFile(t, "../../docs/reference/starter.md")))
	if full { // otherwise the workspace has the modules of the browser test
		s.run("go mod tidy")
	}
	s.run("make build && go test -run 'Note|HTTPS|InABrowser'")
	server := s.serve()
	page := server.Visitor().Get("/sign-in")
	page.Form("main form").Fill("email", "ada@example.com").Fill("password", password).Submit()
	page.WaitText("li", "ada Hello")
	addLink(page)
	addIdea(t, server.Site, page)
	if out := s.run("bin/myapp admin grant ada@example.com && bin/myapp admin status --json"); !strings.Contains(out, "{") {
		t.Errorf("admin status prints %q", out)
	}
	page.Reload()
	page.WaitText(`nav a[href="/ops/"]`, "Dashboard")
	t.Run("Chromium", func(t *testing.T) { signInDuringAnEdit(t, server.Site) })
	server.stop()
	if info, err := os.Stat(filepath.Join(s.dir, "data/secret.key")); err != nil || info.Mode() != 0o600 || readFile(t, s.dir, "data/secret.key") != key {
		t.Errorf("the key has changed or is not private: %v, %v", info, err)
	}
	if out := s.run("git init -q && git status --short"); strings.Contains(out, "data/") || strings.Contains(out, "bin/") {
		t.Errorf("git does not ignore the key or the program:\n%s", out)
	}

	t.Run("PostgreSQL", func(t *testing.T) {
		s.t, s.env["SECRET_KEYS"], s.env["DATABASE_URL"] = t, strings.Repeat("k", 32), emptyPostgres(t)
		s.run("rm -r data")
		server := s.serve()
		page := registerAndChat(server.Site, server.process)
		addLink(page)
		addIdea(t, server.Site, page)
		db, err := sql.Open("pgx", s.env["DATABASE_URL"])
		must(t, err)
		_, err = db.Exec("UPDATE ideas SET text = upper(text)") // as the tutorial does with psql
		must(t, errors.Join(err, db.Close()))
		page.WaitText("li", "PLANT A TREE")
		s.run("bin/myapp admin grant ada@example.com")
		server.stop()
		s.run("test ! -e data")
	})
}

// addLink uses the field of the tutorial.
func addLink(page *webtest.Page) {
	page.Goto("/notes")
	page.Form("main form").Fill("text", "Read this").Fill("link", "https://example.com").Submit()
	page.WaitText(`li a[href="https://example.com"]`, "Open")
}

// addIdea uses the page of the tutorial, which is only for users.
func addIdea(t *testing.T, site *webtest.Site, page *webtest.Page) {
	if got := site.Visitor().Get("/ideas").URL(); !strings.HasPrefix(got, "/sign-in") {
		t.Errorf("a stranger who asks for the ideas gets %s", got)
	}
	page.Goto(page.Find(`nav a[href="/ideas"]`)[0].Attr("href"))
	form := page.Form("main form")
	form.Fill("text", " ").Submit()
	if got := form.Errors()["text"]; got != "Enter 1 to 200 characters." {
		t.Errorf("a blank idea has the error %q", got)
	}
	form.Fill("text", "Plant a tree").Submit()
	page.WaitText("li", "Plant a tree")
}

// signInDuringAnEdit ends ada's session while she edits a note in a browser. She saves, signs in again, and finds her entries.
func signInDuringAnEdit(t *testing.T, site *webtest.Site) {
	p := chromiumtest.Open(t).Visitor(t)
	signIn := func(nextTitle string) {
		p.WaitFor(`document.querySelector("h1")?.textContent === "Sign in" && document.readyState === "complete"`)
		p.Type("[name=email]", "ada@example.com")
		p.Type("[name=password]", password)
		p.Click("main button")
		p.WaitText("h1", nextTitle)
	}
	p.Goto(site.URL("/notes"))
	signIn("Notes")
	p.Goto(p.String(`document.querySelector('li a[href^="/notes/"]').href`))
	p.WaitFor(`document.documentElement.dataset.lsStatus === "connected"`)
	p.Type("main [name=text]", " today")
	p.Do(chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		_, err := cdp.Call(ctx, target, network.ClearBrowserCookies, cdp.Empty{})
		return err
	}))

	p.Click("main button")
	signIn("Edit a note")
	p.WaitFor(`document.querySelector("main [name=text]").value === "Read this today"`)
	p.Click("main button")
	p.WaitText("li span", "Read this today")
}

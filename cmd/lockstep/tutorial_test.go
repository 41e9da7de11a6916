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
	"github.com/chromedp/chromedp/kb"
	"golang.org/x/mod/module"
	"golang.org/x/mod/zip"
	_ "modernc.org/sqlite"

	"github.com/lockstep-go/lockstep/internal/testing/manualtest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/web/webtest"
)

func TestNewFromAModuleZipAndThenTheTutorial(t *testing.T) {
	t.Parallel()
	openID := readFile(t, "../../docs/recipes/openid-connect.md")
	secondFactor := readFile(t, secondFactorPage)
	getModules := getCommand.FindString(openID) + " && " + getCommand.FindString(secondFactor)
	newShell(t).run("go mod init download && " + getModules) // the other shell finds only what the module cache has
	s := newOfflineShell(t)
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
	s.run("cp -R . ../teams && cd ../teams && go run " + lockstepModule + "/cmd/lockstep@latest generate --team --actor board && ls internal/site/team.go")
	s.run(getModules)
	s.use()
	key := readFile(t, s.dir, "data/secret.key")

	s.run("rm migrations/003_*") // the empty file of use
	tutorial := readFile(t, "../../docs/guide/tutorial.md")
	recipe := readFile(t, "../../docs/recipes/admin-table.md")
	s.followPage(tutorial)
	s.followPage(recipe)
	s.followPage(readFile(t, "../../docs/reference/resource.md"))
	s.followPage(openID)
	s.run(copyCommand.FindString(secondFactor))
	s.followPage(secondFactor)
	must(t, manualtest.Follow(s.dir, readFile(t, "../../docs/reference/starter.md")))
	const testsOfPages = "../../internal/repotest/testdata/manual"
	must(t, manualtest.Files{
		"features/coupons/recipe_test.go":    readFile(t, testsOfPages, "recipes-admin-table_test.go.txt"),
		"internal/site/oidc_test.go":         readFile(t, testsOfPages, "recipes-openid-connect_test.go.txt"),
		"internal/site/oidc_factor_test.go":  readFile(t, "testdata/second_factor_with_oidc_test.go.txt"),
		"features/payments/payments_test.go": readFile(t, testsOfPages, "reference-starter_test.go.txt"),
	}.Write(s.dir))
	s.run("go mod tidy && make build && go test ./features/products ./features/coupons ./features/auction ./features/payments")
	s.run("go test -run 'OIDC|SecondFactor|InABrowser' ./internal/site ./features/notes")
	server := s.serve()
	page := server.Visitor().Get("/sign-in")
	page.Form("main form").Fill("email", "ada@example.com").Fill("password", password).Submit()
	page.WaitText("li", "ada Hello")
	addProduct(page)
	restock := regexp.MustCompile(`(?m)^sqlite3 .* "(.+)"$`).FindStringSubmatch(tutorial)[1]
	changeFromOutside(t, "sqlite", s.sqliteAddress(), restock)
	page.WaitText("td[data-label=Stock]", "107")
	if out := s.run("bin/myapp admin grant ada@example.com && bin/myapp admin status --json"); !strings.Contains(out, "{") {
		t.Errorf("admin status prints %q", out)
	}
	page.Reload()
	page.WaitText(`nav a[href="/ops/"]`, "Dashboard")
	changeFromOutside(t, "sqlite", s.sqliteAddress(), `INSERT INTO second_factors SELECT id, 'LOST', 0 FROM users WHERE admin`)
	s.run("bin/myapp admin reset-second-factor ada@example.com") // the browser below signs in without a code
	t.Run("Chromium", func(t *testing.T) {
		p := chromiumtest.Open(t).Visitor(t)
		p.Viewport(1280, 800)
		signInDuringAnEdit(p, server.Site)
		useAdminTable(p)
	})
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
		addProduct(page)
		changeFromOutside(t, "pgx", s.env["DATABASE_URL"], restock)
		page.WaitText("td[data-label=Stock]", "107")
		changeFromOutside(t, "pgx", s.env["DATABASE_URL"], `REINDEX INDEX coupons_by_text`) // fails unless the recipe has created it
		s.run("bin/myapp admin grant ada@example.com")
		server.stop()
		s.run("test ! -e data")
		s.env["TEST_DATABASE_URL"] = emptyPostgres(t)
		s.runWithoutSkips("go test -p 1 -v -run 'Supplier|Recipe|List|OIDC|SecondFactor' -skip InABrowser ./features/products ./features/coupons ./internal/site")
	})
}

const secondFactorPage = "../../docs/recipes/second-factor.md"

var (
	getCommand  = regexp.MustCompile(`(?m)^go get .*`)
	copyCommand = regexp.MustCompile(`(?ms)^for file in .*?^done$`)
)

var generateCommand = regexp.MustCompile(`(?m)^go tool lockstep generate (?:.*\\\n)*.*`)

// followPage does what a page says, section by section: it runs the generator, stores files and applies diffs. All other code of a
// section must be an excerpt of the application.
func (s *shell) followPage(page string) {
	for section := range strings.SplitSeq(page, "\n## ") {
		for _, command := range generateCommand.FindAllString(section, -1) {
			s.run(command)
		}
		// A reader takes the current time. The test is too fast for that, and takes the second after the last migration.
		later := strings.TrimSpace(s.run("expr $(ls migrations | tail -n 1 | cut -d _ -f 1) + 1"))
		must(s.t, manualtest.Follow(s.dir, strings.ReplaceAll(section, "migrations/TIME_", "migrations/"+later+"_")))
		for _, block := range manualtest.Blocks(section) {
			if block.Language != "go" && block.Language != "templ" {
				continue
			}
			sources := s.run("find . -name '*." + block.Language + "' -exec cat {} +")
			if !strings.Contains(manualtest.Unaligned(sources), manualtest.Unaligned(block.Code)) {
				s.t.Errorf("the application does not contain this excerpt:\n%s", block.Code)
			}
		}
	}
	if unformatted := s.run("gofmt -l ."); unformatted != "" {
		s.t.Errorf("these files are not as gofmt writes them:\n%s", unformatted)
	}
}

// addProduct uses the screens of the tutorial.
func addProduct(page *webtest.Page) {
	page.Goto("/categories")
	page.Form("main form").Fill("name", "Tea").Press("Add category")
	page.WaitText("main li", "Tea")
	page.Goto("/products?new=1")
	form := page.Form("dialog form").Fill("name", "Sencha").Fill("price", "9.50").Fill("stock", "7").Fill("supplier", "Acme")
	form.Choose("category_id", "", "Tea").Press("Add product")
	page.WaitText("td[data-label=Supplier]", "Acme")
}

func (s *shell) sqliteAddress() string {
	return filepath.Join(s.dir, "data/app.db") + "?_pragma=busy_timeout(60000)"
}

// changeFromOutside runs a statement on a connection that is not the application's.
func changeFromOutside(t *testing.T, driver, address, statement string) {
	db, err := sql.Open(driver, address)
	must(t, err)
	_, err = db.Exec(statement)
	must(t, errors.Join(err, db.Close()))
}

// signInDuringAnEdit ends ada's session while she edits a product in a browser. She saves, signs in again, and finds her entries.
func signInDuringAnEdit(p *chromiumtest.Page, site *webtest.Site) {
	signIn := func(nextTitle string) {
		p.WaitFor(`document.querySelector("h1")?.textContent === "Sign in" && document.readyState === "complete"`)
		p.Type("[name=email]", "ada@example.com")
		p.Type("[name=password]", password)
		p.Click("main button")
		p.WaitText("h1", nextTitle)
	}
	p.Goto(site.URL("/products"))
	signIn("Products")
	p.Click("tbody th a")
	p.WaitFor(`document.querySelector("dialog:modal") && document.documentElement.dataset.lsStatus === "connected"`)
	p.Type("dialog [name=supplier]", " Ltd")
	p.AnswerDialogs(true)
	p.Do(chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		_, err := cdp.Call(ctx, target, network.ClearBrowserCookies, cdp.Empty{})
		return err
	}))

	p.Click("dialog .primary")
	signIn("Products")
	p.WaitFor(`document.querySelector("dialog [name=supplier]")?.value === "Acme Ltd"`)
	p.Click("dialog .primary")
	p.WaitText("td[data-label=Supplier]", "Acme Ltd")
	p.WaitFor(`!document.querySelector("dialog")`) // the update can arrive before the answer
}

// useAdminTable types into a cell of the recipe's table, and uses the bulk action.
func useAdminTable(p *chromiumtest.Page) {
	p.Click(`#menu a[href="/coupons"]`)
	p.WaitText("h1", "Coupons")
	p.Click(".page-header .primary")
	p.WaitFor(`!!document.querySelector("dialog:modal")`)
	p.Type("dialog [name=code]", "SPRING")
	p.Type("dialog [name=percent]", kb.End+"2")
	p.Click("dialog [name=active][type=checkbox]")
	p.Click("dialog .primary")
	p.WaitText("td[data-label=Active]", "Yes")
	p.WaitFor(`!document.querySelector("dialog")`)

	p.Click("tbody [name=ids]")
	p.Type("td [name=percent]", kb.End+"5"+kb.Enter)
	p.WaitText("[data-ls-flash] p", "The percentage is saved.")
	p.Click(".bulk [formaction]")
	p.WaitText("[data-ls-flash] p", "1 coupon is deactivated.")
	p.WaitText("td[data-label=Active]", "No")
	p.WaitFor(`document.querySelector("td [name=percent]").defaultValue === "25" && !document.querySelector("tbody :checked")`)
}

//go:build unix

package main

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/backuptest"
	"github.com/lockstep-go/lockstep/internal/testing/manualtest"
	"github.com/lockstep-go/lockstep/web/webtest"
)

const (
	sharedProducts = "--shared products name:string"

	// indexProducts adds a migration with a user's indexes. pg_restore builds them with an empty search_path.
	indexProducts = `cat >migrations/99990101000000_indexes.sql <<'SQL'
-- +goose Up
-- postgres: CREATE EXTENSION IF NOT EXISTS pg_trgm SCHEMA public;
-- postgres: CREATE INDEX products_by_text ON products USING gin (search_form(name) public.gin_trgm_ops);
-- postgres: CREATE INDEX products_by_fold ON products (fold(name));
-- postgres: CREATE INDEX products_by_reader ON products (name COLLATE reader);
SQL`

	partitionProducts = `psql -v ON_ERROR_STOP=1 shop <<'SQL'
		ALTER TABLE products RENAME TO plain;
		CREATE TABLE products (LIKE plain INCLUDING ALL) PARTITION BY HASH (id);
		CREATE TABLE products_0 PARTITION OF products FOR VALUES WITH (MODULUS 2, REMAINDER 0);
		CREATE TABLE products_1 PARTITION OF products FOR VALUES WITH (MODULUS 2, REMAINDER 1);
		INSERT INTO products SELECT * FROM plain;
		DROP TABLE plain;
SQL`

	// listTriggersFirst writes the worst order that pg_restore can choose with --jobs: it loads the partitions after their triggers exist, and
	// before the counters have their key.
	listTriggersFirst = `pg_restore --list --create backup.dump >all.list && late='TABLE DATA public products_\|CONSTRAINT public lockstep_row_changes' &&
		grep -v "$late" all.list >order.list && grep "$late" all.list >>order.list`
)

func TestU9_BackupOfTheStarterRestores(t *testing.T) {
	t.Parallel()
	s := builtApplication.copy(t)

	t.Run("SQLite", func(t *testing.T) {
		shop := openProductShop(t, s, "sqlite", filepath.Join(t.TempDir(), "app.db"))
		shop.roundTrip(shop.Backup, shop.restoreWith(""))
		shop.Run(`sqlite3 shop.db "UPDATE products SET name = trim(name); REINDEX; VACUUM"`) // without the program's functions and collation
		example := backuptest.Page(t, "guide/backups.md")
		shop.roundTrip(backuptest.Command(t, example, "A complete example", "sqlite3"), backuptest.Command(t, example, "A complete example", "test"))
	})
	t.Run("PostgreSQL", func(t *testing.T) {
		shop := openProductShop(t, s, "postgres", emptyPostgres(t))
		shop.roundTrip(shop.Backup, shop.restoreWith(""))
		shop.Run(`psql -v ON_ERROR_STOP=1 -c "SELECT '{products_by_text, products_by_fold, products_by_reader}'::regclass[]" shop`)
		shop.Run(partitionProducts)
		shop.roundTrip(shop.Backup, shop.restoreWith("--jobs=4"))
		shop.roundTrip(shop.Backup+" && "+listTriggersFirst, shop.restoreWith("--use-list=order.list"))
	})
}

// The starter of 0.5 has created a function on PostgreSQL that pg_restore cannot read. Its backups restore with the steps in upgrading.md,
// and those after the first start of a later build without them.
func TestU9_BackupOfTheStarterOf05Restores(t *testing.T) {
	t.Parallel()
	shop := newProductShop(t, builtApplication.copy(t), "postgres", emptyPostgres(t))
	must(t, manualtest.Files{"released.sql": readFile(t, "testdata/starter_of_05.sql")}.Write(shop.Folder))
	shop.Run("psql -q -v ON_ERROR_STOP=1 -f released.sql shop && " + shop.Backup + " && cp backup.dump released.dump")
	if out, err := shop.Try(shop.Check); err == nil || !strings.Contains(out, "zero-length delimited identifier") {
		t.Errorf("the check of the backup ends with %v:\n%s", err, out)
	}
	shop.Forget()
	const warning = "pg_restore fails at the function has_words(text,text,text[])"
	if out := shop.shell.run("bin/myapp admin doctor"); !strings.Contains(out, warning) {
		t.Errorf("doctor does not name the function:\n%s", out)
	}
	shop.roundTrip(shop.Backup, shop.restoreWith(""))
	if out := shop.shell.run("bin/myapp admin doctor"); strings.Contains(out, warning) {
		t.Errorf("doctor still names the function:\n%s", out)
	}

	steps := manualtest.Blocks(backuptest.Page(t, "reference/upgrading.md"))
	list := slices.IndexFunc(steps, func(b manualtest.Block) bool { return strings.Contains(b.Code, "has_words(") })
	if list < 0 {
		t.Fatal("upgrading.md does not say how to restore a backup of 0.5")
	}
	shop.Run("mv released.dump backup.dump && " + steps[list].Code + shop.restoreWith("--use-list=backup.list"))
	program := shop.shell.serve()
	defer program.stop()
	ada := signIn(program.Site)
	if notes := ada.Load("/notes").Text("main"); !strings.Contains(notes, "Buy tea") {
		t.Errorf("the notes are %q", notes)
	}
	if chat := ada.Load("/").Text("main"); !strings.Contains(chat, "ada Hello") {
		t.Errorf("the chat is %q", chat)
	}
	if products := ada.Load("/products").Find("tbody th"); len(products) > 0 {
		t.Errorf("there are %d products from after the backup", len(products))
	}
}

// productShop is an application of the starter with generated products, and the user ada.
type productShop struct {
	*backuptest.Operator
	t     *testing.T
	shell *shell
	kept  []string // the products that a backup has, the newest first
}

func newProductShop(t *testing.T, s *shell, dialect, address string) *productShop {
	t.Helper()
	s.t, s.env["DATABASE_URL"], s.env["SECRET_KEYS"] = t, address, strings.Repeat("k", 32)
	return &productShop{Operator: backuptest.New(t, dialect, address), t: t, shell: s}
}

// openProductShop also lets ada register.
func openProductShop(t *testing.T, s *shell, dialect, address string) *productShop {
	shop := newProductShop(t, s, dialect, address)
	program := s.serve()
	registerAndChat(program.Site, program.process).Close()
	program.stop()
	return shop
}

// restoreWith returns the guide's check and restore with further options of pg_restore.
func (p *productShop) restoreWith(options string) string {
	return strings.ReplaceAll(strings.TrimSpace(p.Check)+" && "+p.Restore, "pg_restore ", "pg_restore "+options+" ")
}

// roundTrip backs up the running program between two new products, and restores. The application must then have only the first, find it by
// a search, and have its triggers.
func (p *productShop) roundTrip(backup, restore string) {
	t := p.t
	t.Helper()
	program := p.shell.serve()
	ada := signIn(program.Site)
	p.kept = append([]string{fmt.Sprint("Teekännchen ", len(p.kept)+1)}, p.kept...)
	storeProduct(ada, p.kept[0])
	p.Run(backup)
	storeProduct(ada, "Teekännchen after the backup")
	program.stop()

	if out := p.Run(restore); !strings.HasSuffix(out, "Restored.\n") {
		t.Fatalf("%s prints:\n%s", restore, out)
	}
	p.Forget()

	program = p.shell.serve()
	page := signIn(program.Site).Get("/products?q=KÄNN")
	var found []string
	for _, row := range page.Find("tbody th") {
		found = append(found, row.Text())
	}
	if got, want := strings.Join(found, ", "), strings.Join(p.kept, ", "); got != want {
		t.Errorf("after the restore, the search finds %q, want %q", got, want)
	}
	page.Close()
	if out := p.shell.run("bin/myapp admin triggers --missing"); out != "-- no statements\n" {
		t.Errorf("after the restore, triggers are missing:\n%s", out)
	}
	program.stop()
}

func signIn(site *webtest.Site) *webtest.Visitor {
	ada := site.Visitor()
	page := ada.Load("/sign-in")
	page.Form("main form").Fill("email", "ada@example.com").Fill("password", password).Submit()
	return ada
}

// storeProduct waits until an open page shows the new product.
func storeProduct(ada *webtest.Visitor, name string) {
	list := ada.Get("/products")
	ada.Load("/products?new=1").Form("dialog form").Fill("name", name).Press("Add product")
	list.WaitText("tbody tr:first-child th", name)
	list.Close()
}

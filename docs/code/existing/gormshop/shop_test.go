package gormshop

import (
	"context"
	"errors"
	"io/fs"
	"net/http"
	"net/url"
	"testing"
	"testing/fstest"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/logger"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/docs/code/existing/internal/sitetest"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

var must = sitetest.Must

// shop is a running shop that has five mugs.
type shop struct {
	*webtest.Site
	t     *testing.T
	db    Database
	files fstest.MapFS // the migrations so far
	rt    *runtime.Runtime
	live  *web.Live
	mux   *http.ServeMux
}

func onAllDatabases(t *testing.T, test func(*testing.T, *shop)) {
	logger.Default = logger.Discard
	openers := map[string]func(context.Context, string) (Database, error){"sqlite": OpenSQLite, "postgres": OpenPostgres, "mysql": OpenMySQL}
	for dialect, open := range openers {
		t.Run(dialect, func(t *testing.T) {
			db, err := open(t.Context(), sitetest.Database(t, dialect))
			must(t, err)
			test(t, startShop(t, db))
		})
	}
}

// startShop runs a shop until the test ends, and then closes its database.
func startShop(t *testing.T, db Database) *shop {
	t.Helper()
	pool, err := DB.DB()
	must(t, err)
	t.Cleanup(func() { must(t, errors.Join(db.Store.Close(), pool.Close())) })
	first, err := fs.ReadFile(Migrations, "migrations/00001_products.sql")
	must(t, err)
	s := &shop{t: t, db: db, files: fstest.MapFS{}}
	s.rt = s.deploy("00001_products.sql", string(first))
	must(t, DB.Create(&Product{Code: "mug", Stock: 5}).Error)
	s.live, err = web.New(s.rt, web.Config{Keys: [][]byte{make([]byte, 32)}})
	must(t, err)
	s.mux = Routes(s.live)
	s.Site = sitetest.Serve(t, s.live, s.mux)
	return s
}

// deploy starts another runtime, which has one more migration.
func (s *shop) deploy(name, migration string) *runtime.Runtime {
	s.t.Helper()
	s.files[name] = &fstest.MapFile{Data: []byte(migration)}
	rt, err := Start(s.t.Context(), s.db, s.files)
	must(s.t, err)
	s.t.Cleanup(func() { must(s.t, rt.Close()) })
	return rt
}

// post sends the form Buy to another function, and returns the status.
func (s *shop) post(path string, write func(*http.Request, *gorm.DB, Purchase) error) int {
	s.mux.Handle("POST "+path, web.WriteCommand(s.live, Buy, writing(write), web.Answer{Next: "/products/mug", Editable: []string{"quantity"}}))
	return sitetest.Post(s.t, s.Visitor(), s.URL(path), url.Values{"quantity": {"1"}})
}

func (s *shop) sales() (sales []Sale) {
	s.t.Helper()
	must(s.t, DB.Order("quantity").Find(&sales).Error)
	return sales
}

func TestPageFollowsFormsActionsAndTheApplicationsHandle(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, s *shop) {
		buyer, viewer := s.Visitor().Get("/products/mug"), s.Visitor().Get("/products/mug")

		form := buyer.Form("form").Fill("quantity", "6")
		if answer := form.Submit(); answer.Status != http.StatusUnprocessableEntity || form.Errors()["quantity"] == "" || len(s.sales()) != 0 {
			t.Errorf("a refused purchase has status %d and the errors %v, and has left the sales %v", answer.Status, form.Errors(), s.sales())
		}
		buyer.Form("form").Fill("quantity", "2").Submit()
		viewer.WaitText("p", "3 left")
		if sales := s.sales(); len(sales) != 1 || time.Since(sales[0].CreatedAt).Abs() > 24*time.Hour {
			t.Errorf("the sales are %v", sales)
		}

		must(t, Deliver.Ask(actors.AsServer(t.Context()), s.rt, Suppliers.Ref("pottery"), Delivery{Code: "mug", Quantity: 10}))
		viewer.WaitText("p", "13 left")

		must(t, DB.Save(&Product{Code: "mug", Stock: 1}).Error)
		viewer.WaitText("p", "1 left")
	})
}

func TestMissingRecordIsNotFound(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, s *shop) {
		page := s.Visitor().Get("/products/mug")
		must(t, DB.Delete(&Product{Code: "mug"}).Error)
		page.Wait(`[data-ls-status="gone"]`)
		if answer := page.Form("form").Submit(); answer.Status != http.StatusNotFound {
			t.Errorf("the form has status %d", answer.Status)
		}
		response, err := s.Visitor().Client().Get(s.URL("/products/mug"))
		must(t, err)
		must(t, response.Body.Close())
		if response.StatusCode != http.StatusNotFound {
			t.Errorf("the page has status %d", response.StatusCode)
		}
	})
}

func TestTransactionsOfGORMAreSavepointsOfTheWrite(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, s *shop) {
		sell := func(db *gorm.DB, quantity int) error { return db.Create(&Sale{Code: "mug", Quantity: quantity}).Error }
		nested := func(_ *http.Request, db *gorm.DB, _ Purchase) error {
			err := db.Transaction(func(db *gorm.DB) error {
				return errors.Join(sell(db, 1), db.Create(&Product{Code: "mug"}).Error)
			})
			if !errors.Is(err, gorm.ErrDuplicatedKey) {
				t.Errorf("a second mug has the error %v", err)
			}
			return db.Transaction(func(db *gorm.DB) error { return sell(db, 2) })
		}

		status := s.post("/refused", func(r *http.Request, db *gorm.DB, in Purchase) error {
			return errors.Join(nested(r, db, in), actors.Reject("closed", "The shop is closed."))
		})
		if status != http.StatusUnprocessableEntity || len(s.sales()) != 0 {
			t.Errorf("a refused write has status %d, and has left the sales %v", status, s.sales())
		}

		status = s.post("/begin", func(_ *http.Request, db *gorm.DB, _ Purchase) error { return sell(db.Begin(), 3) })
		if status != http.StatusInternalServerError || len(s.sales()) != 0 {
			t.Errorf("a write that calls Begin has status %d, and has left the sales %v", status, s.sales())
		}

		status = s.post("/nested", nested)
		if sales := s.sales(); status != http.StatusSeeOther || len(sales) != 1 || sales[0].Quantity != 2 {
			t.Errorf("a write has status %d, and has left the sales %v", status, sales)
		}
	})
}

// The page stays with the first runtime, as in a rolling deploy.
func TestPageStaysLiveWhileMigrationsReplaceItsTable(t *testing.T) {
	const copyProducts = `-- +goose Up
CREATE TABLE copied (code varchar(40) PRIMARY KEY, stock integer NOT NULL CHECK (stock >= 0));
INSERT INTO copied SELECT code, stock * 2 FROM products;
`
	const replaceProducts = "ALTER TABLE copied RENAME TO products;"
	onAllDatabases(t, func(t *testing.T, s *shop) {
		page := s.Visitor().Get("/products/mug")

		s.deploy("00002_rebuild.sql", copyProducts+"DROP TABLE products;\n"+replaceProducts)
		page.WaitText("p", "10 left")
		must(t, DB.Save(&Product{Code: "mug", Stock: 4}).Error)
		page.WaitText("p", "4 left")

		s.deploy("00003_rename.sql", copyProducts+"ALTER TABLE products RENAME TO old_products;\n"+replaceProducts)
		page.WaitText("p", "8 left")
		page.Form("form").Submit()
		page.WaitText("p", "7 left")

		must(t, DB.Exec("UPDATE old_products SET stock = 0").Error)
		missing, err := s.db.Store.MissingTriggers(t.Context(), []store.Table{{Name: "products"}})
		if err != nil || len(missing) != 0 {
			t.Errorf("triggers are missing: %v, %v", missing, err)
		}
	})
}

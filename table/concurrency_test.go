package table_test

import (
	"context"
	"database/sql"
	"errors"
	"sync"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// failOnce lets PostgreSQL answer one statement with a conflict, after which the runtime runs the transaction again.
func (s shop) failOnce(event, condition string) {
	s.exec(`CREATE SEQUENCE attempts;
		CREATE FUNCTION conflict() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
			IF nextval('attempts') = 1 THEN RAISE 'conflict' USING ERRCODE = '40P01'; END IF; RETURN NULL; END $$;
		CREATE TRIGGER conflict AFTER ` + event + ` FOR EACH ROW WHEN (` + condition + `) EXECUTE FUNCTION conflict()`)
}

func TestImportStoresEachRowOnceIfATransactionRunsAgain(t *testing.T) {
	onPostgres(t, func(t *testing.T, d database) {
		shop := createShop(d)
		shop.failOnce("INSERT ON categories", "NEW.name = 'Name 40'")
		s := shop.serve(t, idle)
		s.runImport(s.confirmedCSV(s.ada, acme+"/categories", numberedCSV("Name", "Name NN", 100)))
		want(t, "attempts", s.text(`SELECT last_value FROM attempts`), "2")
		want(t, "rows", [2]int{s.count("categories"), s.count("(SELECT DISTINCT name FROM categories) AS n")}, [2]int{100, 100})
	})
}

func TestEditOfLinesCountsOnceIfItsTransactionRunsAgain(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.addBills()
		shown, entered := readRow(s.database, s.bills, "m1"), readRow(s.database, s.bills, "m1")
		entered.Lines = append(entered.Lines[1:], billLine{CategoryID: "tea", Quantity: 5})
		edit, errAgain := actors.NewEdit(shown, entered), errors.New("again")
		for _, end := range []error{errAgain, nil} {
			want(t, "error", end, s.transact(func(tx *sql.Tx) error {
				must(t, s.bills.AllIn("acme").Update(t.Context(), tx, "m1", func(row *bill) error { return s.bills.Apply(edit, row) }))
				return end
			}))
		}
		want(t, "total", readRow(s.database, s.bills, "m1").Total, 7)
	})
}

func TestManyWritersAndTwoImportsAtOnceLoseAndDoubleNothing(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		s.addBills()
		var users sync.WaitGroup
		failures := make([]error, 12)
		for i := range failures {
			users.Go(func() {
				failures[i] = s.write(t.Context(), func(ctx context.Context, tx *sql.Tx) error {
					return s.bills.AllIn("acme").Update(ctx, tx, "m1", func(row *bill) error {
						row.Lines = append(row.Lines, billLine{CategoryID: "tea", Quantity: 1})
						return nil
					})
				})
			})
		}
		users.Wait()
		must(t, errors.Join(failures...))
		want(t, "positions", s.count(`(SELECT DISTINCT position FROM bill_lines WHERE bill_id = 'm1') AS p`), 14)

		file := numberedCSV("Email", "cNN@example.com", 200)
		pages := []*webtest.Page{s.confirmedCSV(s.ada, acme+"/contacts", file), s.confirmedCSV(s.cy, beta+"/contacts", file)}
		for _, page := range pages {
			users.Go(func() { s.runImport(page) })
		}
		users.Wait()
		want(t, "contacts", s.count("contacts"), 400)
		want(t, "done", s.count("csv_imports WHERE state = 'done'"), 2)
	}, idle)
}

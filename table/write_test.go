package table_test

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/table"
)

type orderWrite = table.Write[workOrder, teamID]

func transactWithJobs(ctx context.Context, rt *runtime.Runtime, work func(context.Context, *sql.Tx) error) error {
	return errorOf(rt.WriteRows(ctx, store.RowsWrite{SQL: true, Write: func(ctx context.Context, tx any, _ actors.Tx) (json.RawMessage, error) {
		return json.RawMessage("null"), work(ctx, tx.(*sql.Tx))
	}}))
}

func TestEachWayToWritePassesTheFunction(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		w.exec(`CREATE TABLE seen (number integer NOT NULL, line text NOT NULL)`)
		w.orders.OnWrite(func(ctx context.Context, tx *sql.Tx, o orderWrite) error {
			line := fmt.Sprintf("%s by %s in %s: %s > %s", o.Kind, o.User, o.Scope, o.Before.Subject, o.After.Subject)
			return errorOf(tx.ExecContext(ctx, `INSERT INTO seen VALUES ((SELECT count(*) FROM seen), $1)`, line))
		})
		id, err := insertAs(w, "ada", w.orders, workOrder{Subject: " Door "})
		must(t, err)
		must(t, updateAs(w, "ben", w.orders, "boiler", func(row *workOrder) { row.Subject = "Pump" }))
		must(t, updateAs(w, "ben", w.orders, "boiler", func(row *workOrder) { row.Subject = "Pump " }))
		must(t, errorOf(w.setOrders("ben", "subject = 'Valve'", "boiler", "roof", "boiler")))
		must(t, errorOf(deleteAs(w, "ada", w.orders, id, "unknown")))
		must(t, errorOf(restoreAs(w, "ada", w.orders, id)))
		must(t, updateRow(w.database, w.orders, "roof", func(row *workOrder) { row.Parts = nil }))
		confirmCSV(checkCSV(w.ben, acme+"/orders", "Subject\nGate\n"))

		type seen struct {
			Line string `db:"line"`
		}
		lines, err := table.ReadAll[seen](t.Context(), w, `SELECT line FROM seen ORDER BY number`)
		must(t, err)
		want(t, "writes", joined(lines, func(s seen) string { return s.Line }), strings.Join([]string{
			"insert by ada in acme:  > Door", "update by ben in acme: Boiler > Pump", "update by ben in acme: Pump > Valve",
			"delete by ada in acme: Door > ", "restore by ada in acme:  > Door", "update by  in acme: Roof > Roof", "insert by ben in acme:  > Gate",
		}, "|"))
	})
}

func TestFunctionsRunInTheOrderInWhichTheyWereAdded(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		appending := func(word string) func(context.Context, *sql.Tx, table.Write[category, teamID]) error {
			return func(_ context.Context, _ *sql.Tx, w table.Write[category, teamID]) error {
				if w.After.Name == "Stop one" {
					return actors.Reject("stop", "Refused before "+word)
				}
				w.After.Name += " " + word
				return w.Store()
			}
		}
		s.categories.OnWrite(appending("one"), appending("two"))
		s.categories.OnWrite(appending("three"))
		must(t, insertRow(s.database, s.categories, category{Name: "Tea"}))
		wantRefusal(t, "insert", insertRow(s.database, s.categories, category{Name: "Stop"}), "Refused before two")
		want(t, "rows", titlesOf(s.database, s.categories, ""), "Tea one two three")
		wantPanic(t, "nil function", func() { s.categories.OnWrite(nil) })
	})
}

func TestSecondDefCannotWritePastAFunctionUnlessItHasAnotherSchema(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.categories.OnWrite(func(context.Context, *sql.Tx, table.Write[category, teamID]) error { return nil })
		scope, def := table.Scope[teamID]{Column: "team_id", Of: teamOf, Schema: s.perTeam.Schema}, table.Def{Name: "categories", Alias: "c"}
		wantPart(t, "error", insertRow(s.database, table.New[category](scope, def), category{Name: "Tea"}), "table.Schema")
		scope.Schema = new(table.Schema)
		must(t, insertRow(s.database, table.New[category](scope, def), category{Name: "Tea"}))
	})
}

func TestFunctionNumbersRowsWithoutGapsAndARefusalUndoesItsWrites(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		w.exec(`CREATE TABLE counter (last bigint NOT NULL); INSERT INTO counter VALUES (0)`)
		wall, wrong := w.upload("Wall"), w.upload("Wrong")
		job := actors.Job[[]string]("delete_unused_files") // the engine has its executor
		w.orders.OnWrite(func(ctx context.Context, tx *sql.Tx, o orderWrite) error {
			if err := tx.QueryRowContext(ctx, `UPDATE counter SET last = last + 1 RETURNING last`).Scan(&o.After.Number); err != nil {
				return err
			}
			if err := job.Enqueue(ctx, o.Client, []string{fileNamed(o.After.Subject).Key}); err != nil {
				return err
			}
			if o.After.Subject == "Wrong" {
				return actors.RejectField("subject", "wrong", "Choose another subject.")
			}
			return nil
		})
		wantRefusal(t, "insert", errorOf(insertAs(w, "ada", w.orders, workOrder{Subject: "Wrong"})), "subject: Choose another subject.")
		var inserts sync.WaitGroup
		for i := range 5 {
			inserts.Go(func() {
				want(t, "error", errorOf(insertAs(w, "ada", w.orders, workOrder{Subject: fmt.Sprint("Door ", i)})), nil)
			})
		}
		page := confirmCSV(checkCSV(w.ada, acme+"/orders", "Subject\nGate\nWrong\nWall\n"))
		inserts.Wait()
		want(t, "errors", listedErrors(page), "3 Subject")
		want(t, "numbers", w.text(`SELECT count(DISTINCT number) || ' up to ' || max(number) FROM orders`), "7 up to 7")

		// The jobs of this queue run in order, and each deletes the file of its row.
		w.waitForDeletion(wall)
		want(t, "the refused rows have enqueued no job", w.hasContent(wrong), true)
		wantPart(t, "outside of the runtime", insertRow(w.database, w.orders, workOrder{Subject: "Fence"}), "begin it with web.Write")
	})
}

func TestFunctionSeesAllRowsAndCanStoreEarly(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		var labels []string
		w.orders.OnWrite(func(ctx context.Context, tx *sql.Tx, o orderWrite) error {
			switch o.Kind {
			case table.Insert:
				if err := errors.Join(o.Store(), o.Store()); err != nil {
					return err
				}
				o.After.Subject += " for " + o.After.Assignee
				return errorOf(w.photos.AllIn(o.Scope).Insert(ctx, tx, photo{Caption: "Before", OrderID: o.After.ID}))
			case table.Update:
				labels = append(labels, o.Before.Parts[0].Category, o.After.Parts[0].Category)
				o.After.AfterID, o.After.Parts[0].Quantity = "roof", o.Before.Parts[0].Quantity+10
			case table.Delete:
				if _, err := tx.ExecContext(ctx, `DELETE FROM photos WHERE order_id = $1`, o.Before.ID); err != nil {
					return err
				}
				if err := o.Store(); err != nil {
					return err
				}
				return errorOf(tx.ExecContext(ctx, `UPDATE orders SET price = (SELECT count(*) FROM orders)`))
			}
			return nil
		})
		parts := []billLine{{CategoryID: "tea", Quantity: 1}}
		id, err := insertAs(w, "ada", w.orders, workOrder{Subject: "Door", AssigneeID: "dee", Parts: parts})
		must(t, err)
		want(t, "subject", readRow(w.database, w.orders, id).Subject, "Door for Dee")
		want(t, "lines and photos", w.count("order_parts WHERE order_id = $1", id)+w.count("photos WHERE order_id = $1", id), 2)
		want(t, "the caller's line", parts[0], billLine{CategoryID: "tea", Quantity: 1})

		must(t, updateAs(w, "ben", w.orders, "boiler", func(row *workOrder) { row.Price = 1 }))
		must(t, errorOf(w.setOrders("ben", "price = 2", "boiler")))
		want(t, "labels that ben does not see", strings.Join(labels, " "), "Tea Tea Tea Tea")
		boiler := readRow(w.database, w.orders, "boiler")
		want(t, "changes of the function", fmt.Sprint(boiler.AfterID, " ", boiler.Parts[0].Quantity, " ", int(boiler.Price)), "roof 21 2")

		deletion, err := deleteAs(w, "ada", w.orders, id)
		must(t, err)
		want(t, "deleted rows", fmt.Sprint(deletion.Count, w.count("deleted_rows")), "1 1")
		want(t, "orders after the early deletion", readRow(w.database, w.orders, "roof").Price, 2)
	})
}

func TestFunctionsThatCallEachOtherWithoutEndFail(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.categories.OnWrite(func(ctx context.Context, tx *sql.Tx, c table.Write[category, teamID]) error {
			return errorOf(s.categories.AllIn(c.Scope).Insert(ctx, tx, *c.After))
		})
		wantPart(t, "error", insertRow(s.database, s.categories, category{Name: "Oil"}), "have called each other 100 times")
	})
}

func TestStoreAfterARefusedStoreKeepsTheID(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		w.exec(`UPDATE orders SET number = 1 WHERE id = 'roof'`)
		w.orders.OnWrite(func(ctx context.Context, tx *sql.Tx, o orderWrite) error {
			o.After.Number = new(int64(1))
			must(t, errorOf(tx.ExecContext(ctx, `SAVEPOINT mine`)))
			if o.Store() == nil {
				return nil
			}
			o.After.Number = new(int64(2)) // the first was taken
			return errorOf(tx.ExecContext(ctx, `ROLLBACK TO mine`))
		})
		id, err := insertAs(w, "ada", w.orders, workOrder{Subject: "Door"})
		must(t, err)
		want(t, "has an id", id != "", true)
		want(t, "rows with the empty id", w.count("orders WHERE id = ''"), 0)
	})
}

func TestFunctionDoesNotChangeTheCallersRow(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		w.orders.OnWrite(func(_ context.Context, _ *sql.Tx, o orderWrite) error { *o.After.Number += 1000; return nil })
		in := workOrder{Subject: "Door", Number: new(int64(1))}
		must(t, errorOf(insertAs(w, "ada", w.orders, in)))
		want(t, "the input that a second attempt would get", *in.Number, 1)
	})
}

func TestSecondDefCannotWritePastTheHistory(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		type subject struct {
			ID      string `json:"id" db:"id" form:"server"`
			Subject string `json:"subject" db:"subject" fieldtag:"title"`
		}
		short := table.New[subject](w.scope, table.Def{Name: "orders", Alias: "o"})
		want(t, "list", joined(listOf(w, "ben", short, "").Rows, short.Title), "Boiler")
		for _, err := range []error{
			insertRow(w.database, short, subject{}), updateRow(w.database, short, "roof", func(*subject) {}), deleteRows(w.database, short, "roof"),
			deleteRows(w.database, table.New[subject](w.scope, table.Def{Name: "order_parts", Alias: "l"}), "p1"),
		} {
			wantPart(t, "error", err, "the Def for table_test.workOrder has a History or a function of OnWrite")
		}
	})
}

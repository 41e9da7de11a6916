package table_test

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/web"
)

func (w *workshop) addPhotosAndCalls() {
	w.exec(`
		INSERT INTO photos VALUES ('valve', 'acme', 1, 'Valve', 'boiler'), ('tile', 'acme', 2, 'Tile', 'roof'), ('van', 'acme', 3, 'Van', NULL);
		INSERT INTO calls VALUES ('first', 'acme', 1, 'First', 'boiler'), ('second', 'acme', 2, 'Second', 'roof')`)
}

func remarkOf(c call) string { return c.Remark }

func TestConditionHoldsOnEachWayToReadARow(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		w.addPhotosAndCalls()
		must(t, updateAs(w, "ada", w.orders, "roof", func(row *workOrder) { row.Scan = w.upload("plan") }))
		for user, wanted := range map[string]string{"ada": "Roof|Boiler", "ben": "Boiler", "dee": "Roof", "cy": ""} {
			page := listOf(w, user, w.orders, "")
			want(t, "orders of "+user, joined(page.Rows, w.orders.Title), wanted)
			want(t, "their count", page.Total, len(page.Rows))
		}
		want(t, "search", listOf(w, "ben", w.orders, "q=roof").Total, 0)
		want(t, "photos", joined(listOf(w, "ben", w.photos, "").Rows, w.photos.Title), "Van|Valve")
		want(t, "export", withoutMarks(w.download(w.ben, acme+"/orders.csv")), bom+"Subject,Assignee\r\nBoiler,Ben\r\n")
		want(t, "combobox", w.ben.Get(acme+"/choices/order").Text("#choices"), "Boiler")
		want(t, "label of an id", w.ben.Get(acme+"/choices/order?id=roof").Text("#choices"), "")
		want(t, "file", w.status(w.ben, acme+"/orders/row/roof/scan"), http.StatusNotFound)
		want(t, "file of the boss", w.download(w.ada, acme+"/orders/row/roof/scan"), "plan")
		wantPart(t, "page of the row", w.ben.Get(acme+"/orders/row/roof/").Text("output"), `"id":""`)

		q := w.photos.ForUser(w.requestBy("ben", "").Context(), "acme").Select()
		q.Where("EXISTS (SELECT 1 FROM ORDERS WHERE subject = ?)", "Roof")
		found, err := q.All(t.Context(), w)
		must(t, err)
		want(t, "a filter that reads a hidden row", len(found), 0)
		want(t, "AllIn", readRow(w.database, w.orders, "roof").Subject, "Roof")
	})
}

func TestOtherTablesRevealNothingOfAHiddenRow(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		w.addPhotosAndCalls()
		calls := listOf(w, "ben", w.calls, "").Rows
		want(t, "hidden", calls[0], call{ID: "second", Remark: "Second", OrderID: "roof"})
		want(t, "visible", calls[1], call{ID: "first", Remark: "First", OrderID: "boiler", Order: "Boiler", Created: 1, Parts: 1})
		want(t, "search", listOf(w, "ben", w.calls, "q=roof").Total, 0)
		want(t, "search of the boss", listOf(w, "ada", w.calls, "q=roof").Total, 1)
		want(t, "order", joined(listOf(w, "ben", w.calls, "sort=-order").Rows, remarkOf), "First|Second")
		want(t, "order of the boss", joined(listOf(w, "ada", w.calls, "sort=-order").Rows, remarkOf), "Second|First")
		want(t, "export", withoutMarks(w.download(w.ben, acme+"/calls.csv?sort=-order")), bom+"Remark,Order\r\nFirst,Boiler\r\nSecond,\r\n")
		wantPart(t, "line", w.ben.Get(acme+"/orders/row/boiler/").Text("output"), `"category_id":"tea","category":""`)
	})
}

func TestConditionHoldsOnEachWayToWriteARow(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		w.addPhotosAndCalls()
		missing, _ := errors.AsType[*web.Error](updateAs(w, "ben", w.orders, "roof", func(row *workOrder) { row.Subject = "Mine" }))
		want(t, "edit", missing != nil && missing.Status == http.StatusNotFound, true)
		count, err := w.setOrders("ben", "price = 5", "roof", "boiler")
		must(t, err)
		want(t, "bulk action", count, 1)
		want(t, "price", readRow(w.database, w.orders, "roof").Price, 0)
		wantPart(t, "an undo without a history", errorOf(deleteAs(w, "ben", w.photos, "valve")), "need History in the Def")
		must(t, write(w, "ben", w.photos, func(ctx context.Context, tx *sql.Tx, rows table.Rows[photo]) error {
			return errorOf(rows.Delete(ctx, tx, []string{"tile", "valve"}))
		}))
		want(t, "photos that are left", joined(listOf(w, "ada", w.photos, "").Rows, w.photos.Title), "Van|Tile")

		const unknown = "This no longer exists. Choose another."
		wantRefusal(t, "new reference", errorOf(insertAs(w, "ben", w.photos, photo{OrderID: "roof"})), "order_id: "+unknown)
		wantRefusal(t, "changed reference", updateAs(w, "ben", w.calls, "first", func(row *call) { row.OrderID = "roof" }), "order_id: "+unknown)
		err = updateAs(w, "ben", w.orders, "boiler", func(row *workOrder) { row.Parts = append(row.Parts, billLine{CategoryID: "tea"}) })
		wantRefusal(t, "reference of a new line", err, "parts.1.category_id: "+unknown)

		must(t, updateAs(w, "ben", w.calls, "second", func(row *call) { row.Remark = "Again" }))
		want(t, "kept reference", readRow(w.database, w.calls, "second").Order, "Roof")
		must(t, updateAs(w, "ben", w.orders, "boiler", func(row *workOrder) { row.Parts[0].Quantity, row.AssigneeID = 3, "dee" }))
		want(t, "kept line", readRow(w.database, w.orders, "boiler").Parts[0], billLine{"p1", "tea", "Tea", 3})
	})
}

func TestRowThatAHiddenRowUsesIsNamedInTheMessage(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		w.exec(`UPDATE orders SET after_id = 'boiler' WHERE id = 'roof'`)
		wantRefusal(t, "delete", errorOf(deleteAs(w, "ben", w.orders, "boiler")), "Nothing was deleted, because “Boiler” is still used in Orders.")
	})
}

func TestImportFindsOnlyTheLabelsThatItsUserSees(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		page := checkCSV(w.ben, acme+"/calls", "Remark,Order\nA,Boiler\nB,Roof\nC,Boiler\n")
		want(t, "errors", listedErrors(page), "3 Order")
		w.exec(`UPDATE orders SET assignee_id = 'dee'`)
		confirmCSV(page)
		want(t, "rows after he has lost the order", w.count("calls"), 0)
		confirmCSV(checkCSV(w.ada, acme+"/calls", "Remark,Order\nA,Boiler\nB,Roof\n"))
		want(t, "rows of the boss", w.count("calls"), 2)
	})
}

func TestOpenPagesLoseARowWithItsAssigneeOrWithTheRole(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		w.addPhotosAndCalls()
		must(t, updateAs(w, "ada", w.orders, "boiler", func(row *workOrder) { row.Subject = "Old boiler" }))
		photos, calls, history := w.ben.Get(acme+"/photos"), w.ben.Get(acme+"/calls"), w.ben.Get(acme+"/orders/history/boiler")
		waitForJSON(history, "Old boiler")
		w.exec(`UPDATE orders SET assignee_id = CASE id WHEN 'roof' THEN 'ben' END`)
		waitForJSON(photos, "Tile")
		waitForJSON(calls, `"order":"Roof"`)
		history.WaitText("output", "null")
		want(t, "lost words", strings.Contains(photos.Text("output"), "Valve") || strings.Contains(calls.Text("output"), "Old"), false)

		ada := w.requestBy("ada", "")
		ref := w.orderLog.history.With(w.orders.RefOf(ada, "boiler"), 1)
		must(t, errorOf(ref.Snapshot(ada.Context(), w.rt)))
		w.exec(`UPDATE members SET role = 'technician'`)
		want(t, "the result for her old role is denied", errors.Is(errorOf(ref.Snapshot(ada.Context(), w.rt)), actors.ErrUnauthorized), true)
	})
}

func TestViewerHasOnlyWhatTheRowsDependOn(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		fees := table.New[fee](w.scope, table.Def{Name: "fees", Alias: "f"})
		items := table.New[item](w.scope, table.Def{Name: "items", Alias: "i", Reads: map[string]string{"categories": "team_id"}, References: table.References{
			"category_id": w.choices["category"],
		}})
		ada, ben := w.requestBy("ada", ""), w.requestBy("ben", "")
		want(t, "boss", w.orders.StateOf(ada).Viewer, table.Viewer{SeesAll: true})
		want(t, "technician", w.calls.StateOf(ben).Viewer, table.Viewer{Role: "technician", User: "ben"})
		want(t, "a table that no rule concerns", fees.StateOf(ben).Viewer, table.Viewer{})
		want(t, "a rule without the user", items.RefOf(ben, "a").Viewer, table.Viewer{Role: "technician"})

		for what, viewer := range map[string]table.Viewer{"none": {}, "all rows": {SeesAll: true}, "another user": {Role: "technician", User: "dee"}} {
			_, err := w.orderLog.deleted.With(table.ListState[teamID]{Scope: "acme", Viewer: viewer}).Snapshot(ben.Context(), w.rt)
			want(t, "a state with "+what+" is denied", errors.Is(err, actors.ErrUnauthorized), true)
		}
		ref, before := w.orderLog.deleted.With(w.orders.StateOf(ben)), w.roleLookups.Load()
		must(t, w.rt.MayQuery(ben.Context(), actors.Request{Type: "deleted_orders", ID: ref.ID(), Operation: actors.SnapshotOp}))
		want(t, "lookups for one rule", w.roleLookups.Load()-before, 1)
	})
}

func TestLiveQueriesFollowTheTablesOfAConditionInAnotherDef(t *testing.T) {
	t.Parallel()
	scope := defineShop(database{}, nil).perTeam
	scope.Roles = table.NewRoles(func(context.Context, teamID) (string, error) { return "", nil })
	toOrder := table.NewChoices[string]("order_choices", scope, table.Source{Table: "orders", Label: "subject"})
	photos := table.New[photo](scope, table.Def{Name: "photos", Alias: "p", References: table.References{"order_id": toOrder}, Follows: []string{"order_id"}})
	list := table.NewList("photos", photos, photos.List)
	table.New[category](scope, table.Def{
		Name: "orders", Alias: "o", Reads: map[string]string{"holidays": ""},
		Visible: table.Visible{"technician": "o.id IN (SELECT order_id FROM crews) AND NOT EXISTS (SELECT 1 FROM holidays)"},
	})
	table.New[category](scope, table.Def{Name: "crews", Alias: "c"})
	table.New[category](scope, table.Def{Name: "crew", Alias: "c"})
	want(t, "list", followed(list), "crews/team_id holidays members/team_id orders/team_id photos/team_id")
	want(t, "choices", followed(toOrder), "crews/team_id holidays members/team_id orders/team_id")
}

func TestOnlyDefaultReadersSeeATableWithoutADef(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		must(t, insertRow(w.database, w.items, item{Name: "Sencha", CategoryID: "tea"}))
		scope := w.scope
		scope.Roles = table.NewRoles(w.roleOf, "boss")
		toCategory := table.NewChoices[string]("choices", scope, table.Source{Table: "categories", Label: "name"})
		items := table.New[item](scope, table.Def{
			Name: "items", Alias: "i", Joins: []string{"LEFT JOIN categories c ON c.id = i.category_id"}, References: table.References{"category_id": toCategory},
		})
		want(t, "boss", listOf(w, "ada", items, "").Rows[0].Category, "Tea")
		want(t, "technician", listOf(w, "ben", items, "").Rows[0].Category, "")
		table.New[category](scope, table.Def{Name: "categories", Alias: "c"})
		table.NewChoices[string]("later_choices", scope, table.Source{Table: "categories", Label: "name"})
		want(t, "technician, with a Def", listOf(w, "ben", items, "").Rows[0].Category, "Tea")
	})
}

func TestRowsWithoutAKnownRoleReturnTheError(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.addCategories()
		scope, errLookup := s.perTeam, errors.New("lookup")
		scope.Roles = table.NewRoles(func(context.Context, teamID) (string, error) { return "boss", errLookup })
		ctx, rows := t.Context(), table.New[category](scope, table.Def{Name: "categories", Alias: "c"}).ForUser(t.Context(), "acme")
		must(t, s.transact(func(tx *sql.Tx) error {
			for what, err := range map[string]error{
				"read":   errorOf(rows.Read(ctx, tx, "tea")),
				"insert": errorOf(rows.Insert(ctx, tx, category{Name: "Oil"})),
				"update": rows.Update(ctx, tx, "tea", func(*category) error { return nil }),
				"set":    errorOf(rows.Set(ctx, tx, []string{"tea"}, "name = 'Oil'")),
				"delete": errorOf(rows.Delete(ctx, tx, []string{"tea"})),
			} {
				want(t, what, errors.Is(err, errLookup), true)
			}
			return nil
		}))
	})
}

func TestWriteThatWaitsForAnotherAssigneeFindsNoRow(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		result := make(chan error, 1)
		must(t, w.transact(func(tx *sql.Tx) error {
			_, err := tx.ExecContext(t.Context(), `UPDATE orders SET assignee_id = 'dee'`)
			go func() { result <- errorOf(w.setOrders("ben", "price = 5", "boiler")) }()
			if w.isPostgres {
				w.waitForBlocked(tx, result)
			}
			return err
		}))
		must(t, <-result)
		want(t, "changed rows", w.count("orders WHERE price = 5"), 0)
	})
}

func TestRuleThatCannotHoldStopsTheProgram(t *testing.T) {
	t.Parallel()
	plain := defineShop(database{}, nil).perTeam
	scope := plain
	scope.Roles = table.NewRoles(func(context.Context, teamID) (string, error) { return "", nil })
	toPhoto := table.References{"order_id": table.NewChoices[string]("choices", scope, table.Source{Table: "photos", Label: "caption"})}
	table.New[photo](scope, table.Def{Name: "stated", Alias: "p", Readers: []string{"boss"}})
	table.New[photo](scope, table.Def{Name: "stated", Alias: "p"})
	wantPanic(t, "need a Scope with Roles", func() { table.New[photo](plain, table.Def{Name: "photos", Alias: "p", Readers: []string{}}) })
	for part, def := range map[string]table.Def{
		"needs Users.Of":            {Visible: table.Visible{"technician": "p.id = ?"}},
		"write ? for each value":    {Visible: table.Visible{"technician": "p.id = $1"}},
		"neither may be empty":      {Visible: table.Visible{"technician": ""}},
		"not among its Readers":     {Readers: []string{"technician"}, Visible: table.Visible{"technicians": "FALSE"}},
		"not among its References":  {Follows: []string{"order"}},
		"leads back to this table":  {References: toPhoto, Follows: []string{"order_id"}},
		"with all fields of Users":  {History: true},
		"another Def of this table": {Name: "stated", Readers: []string{"technician"}},
	} {
		def.Name, def.Alias = cmp.Or(def.Name, "photos"), "p"
		wantPanic(t, part, func() { table.New[photo](scope, def) })
	}
}

func TestUserWithoutARoleSeesNoRowOfANarrowedTable(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		w.exec(`DELETE FROM members WHERE user_id = 'ben'`)
		for who, ctx := range map[string]context.Context{"removed technician": w.requestBy("ben", "").Context(), "no user": t.Context()} {
			found, err := w.orders.ForUser(ctx, "acme").Select().All(ctx, w)
			must(t, err)
			want(t, who, joined(found, w.orders.Title), "")
		}
	}, func(_ *workshop, def *table.Def) { def.Readers = nil })
}

func TestStateWithoutAViewerDoesNotReachAllRows(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		ben := w.requestBy("ben", "").Context()
		found, err := w.orders.List(table.ListState[teamID]{Scope: "acme", Search: "roof"}).All(ben, w)
		must(t, err)
		want(t, "rows", joined(found, w.orders.Title), "")
	})
}

func TestLinesOfTwoParentsFollowBoth(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		w.addPhotosAndCalls()
		w.exec(`ALTER TABLE order_parts ADD COLUMN bill_id text; UPDATE order_parts SET bill_id = 'm1' WHERE id = 'p1'`)
		table.New[bill](w.scope, table.Def{
			Name: "bills", Alias: "b", Readers: []string{"boss"},
			Lines: table.Lines{"lines": table.NewLines[billLine]("bill_id", table.Def{Name: "order_parts", Alias: "x"})},
		})
		parts := func(user string) string {
			return joined(listOf(w, user, w.calls, "").Rows, func(c call) string { return fmt.Sprint(c.Parts) })
		}
		want(t, "parts", parts("ada")+" "+parts("ben")+" "+parts("dee"), "20|1 0|0 20|0")
	})
}

func TestRefusedRemovalOfALineNamesNoHiddenRow(t *testing.T) {
	withWorkshop(t, func(t *testing.T, w *workshop) {
		w.exec(`CREATE TABLE deliveries (part_id text REFERENCES order_parts); INSERT INTO deliveries VALUES ('p1')`)
		err := updateAs(w, "ben", w.orders, "boiler", func(row *workOrder) {
			want(t, "the label that ben sees", row.Parts[0].Category, "")
			row.Parts = nil
		})
		if err == nil || strings.Contains(err.Error(), "Tea") {
			t.Errorf("ben, who sees no category, is told: %v", err)
		}
	})
}

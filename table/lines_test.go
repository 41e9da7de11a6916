package table_test

import (
	"context"
	"io"
	"net/http"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"
)

// storedLines returns the lines of a bill like "a:tea:1", with "new" for a random id.
func (s shop) storedLines(bill string) string {
	const line = `CASE WHEN length(id) > 1 THEN 'new' ELSE id END || ':' || category_id || ':' || quantity`
	return s.text(`SELECT string_agg(`+line+`, ' ' ORDER BY position) FROM bill_lines WHERE bill_id = $1`, bill)
}

func TestLinesAreChangedAddedAndRemovedInOneSave(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.addBills()
		s.exec(`ALTER TABLE bill_lines ADD COLUMN remark text; UPDATE bill_lines SET remark = id`)
		want(t, "first line", readRow(s.database, s.bills, "m1").Lines[0], billLine{"a", "tea", "Tea", 1})
		saveWith := func(quantity int64) error {
			return editRow(s.database, s.bills, "m1", func(row *bill) {
				row.Lines[1].Quantity = 5
				row.Lines = []billLine{row.Lines[1], {CategoryID: "tea", Quantity: quantity}}
			})
		}
		wantRefusal(t, "a wrong line", saveWith(0), "lines.1.quantity: Enter at least 1.")
		want(t, "after the refusal", s.storedLines("m1"), "a:tea:1 b:jam:2")
		must(t, saveWith(7))
		want(t, "stored", s.storedLines("m1"), "b:jam:5 new:tea:7")
		want(t, "a column that the struct lacks", s.count(`bill_lines WHERE id = 'b' AND remark = 'b'`), 1)
		want(t, "total", readRow(s.database, s.bills, "m1").Total, 12)
	})
}

func TestLineCannotTakeTheIDOrTheReferenceOfAnother(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.addBills()
		own, secret := billLine{ID: "c", CategoryID: "jam", Quantity: 9}, billLine{CategoryID: "secret", Quantity: 1}
		wantRefusal(t, "Insert", insertRow(s.database, s.bills, bill{Lines: []billLine{own, secret}}), "lines.1.category_id: "+noChoice)
		want(t, "bills", s.count(`bills`), 2)
		must(t, insertRow(s.database, s.bills, bill{Subject: "New", Lines: []billLine{own, own}}))
		want(t, "the new bill", s.storedLines(s.text(`SELECT id FROM bills WHERE subject = 'New'`)), "new:jam:9 new:jam:9")

		err := updateRow(s.database, s.bills, "m1", func(row *bill) { row.Lines[1].CategoryID = "secret" })
		wantRefusal(t, "Update", err, "lines.1.category_id: "+noChoice)
		must(t, updateRow(s.database, s.bills, "m1", func(row *bill) { row.Lines = []billLine{row.Lines[0], own, row.Lines[0]} }))
		want(t, "the changed bill", s.storedLines("m1"), "a:tea:1 new:jam:9 new:tea:1")
		want(t, "the other bill", s.storedLines("m2"), "c:tea:3")
	})
}

func TestEditOfAnotherFieldKeepsTheLinesOfAColleagueWithTheirProblems(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.addBills()
		save := openEditor(s.database, s.bills, "m1")
		s.exec(`UPDATE bill_lines SET quantity = 0 WHERE id = 'a'`)
		must(t, save(func(row *bill) { row.Subject = "Saved" }))
		want(t, "stored", readRow(s.database, s.bills, "m1").Subject+" "+s.storedLines("m1"), "Saved a:tea:0 b:jam:2")

		err := editRow(s.database, s.bills, "m1", func(row *bill) { row.Lines[0].Quantity = -1 })
		wantRefusal(t, "a new wrong value", err, "lines.0.quantity: Enter at least 1.")
	})
}

func TestProblemOfAStoredLineCountsOnlyIfItsCellChanges(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.addBills()
		s.exec(`UPDATE bill_lines SET quantity = 0 WHERE id = 'b'`)
		must(t, editRow(s.database, s.bills, "m1", func(row *bill) {
			row.Lines[1].CategoryID = "tea"
			row.Lines = []billLine{row.Lines[1], {CategoryID: "jam", Quantity: 4}}
		}))
		want(t, "stored", s.storedLines("m1"), "b:tea:0 new:jam:4")

		err := editRow(s.database, s.bills, "m1", func(row *bill) { row.Lines = []billLine{{CategoryID: "tea"}, row.Lines[0]} })
		wantRefusal(t, "a new line in its place", err, "lines.0.quantity: Enter at least 1.")
	})
}

func TestLinesGoWithTheirParentAndKeepTheirReference(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.addBills()
		wantRefusal(t, "category", deleteRows(s.database, s.categories, "jam"), "Nothing was deleted, because “Jam” is still used in Bill lines.")
		must(t, deleteRows(s.database, s.bills, "m1"))
		want(t, "lines", s.count(`bill_lines`), 1)
	})
}

func TestAllLinesCanBeRemoved(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.addBills()
		must(t, editRow(s.database, s.bills, "m1", func(row *bill) { row.Lines = nil }))
		want(t, "after an edit", s.storedLines("m1"), "")
		must(t, updateRow(s.database, s.bills, "m2", func(row *bill) { row.Lines = nil }))
		want(t, "after an update", s.storedLines("m2"), "")
	})
}

func TestComboboxesOfAllLinesShareTheirReads(t *testing.T) {
	save := views.DefineForm[ticket]("save_ticket")
	serveForm := func(h *helpdesk, p *program) {
		p.routes = append(p.routes, func(s site, router table.Router) {
			router.Handle("GET /teams/{team}/form/{id}", s.live.Page(func(r *http.Request) (templ.Component, error) {
				row, err := h.tickets.For(r).Read(r.Context(), h, r.PathValue("id"))
				return nest(frame("form"), nest(save.Form("/"), h.comboboxesOf(row.Lines))), err
			}))
		})
	}
	withHelpdesk(t, func(t *testing.T, h *helpdesk) {
		h.insertNumbered(99, `INSERT INTO topics SELECT 't' || nn, 'acme', n, 'Topic ' || nn, FALSE FROM numbers`)
		h.insertNumbered(99, `
			INSERT INTO ticket_lines SELECT nn, 'acme', n, CASE WHEN n > 2 THEN 'leak' ELSE 'smell' END, n, 't' || (100 - n), 1, 1 FROM numbers
			WHERE n <= 90`)
		readsFor := func(id string, lines int) int64 {
			before := h.choiceReads.Load()
			want(t, "comboboxes with a label", len(h.ada.Load(acme+"/form/"+id).Find(`[role=combobox][value^="Topic"]`)), lines)
			return h.choiceReads.Load() - before
		}
		want(t, "reads for many lines", readsFor("leak", 88), readsFor("smell", 2))
	}, serveForm)
}

func (h *helpdesk) comboboxesOf(lines []ticketLine) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		for row, line := range views.Rows(ctx, "lines", lines) {
			if err := views.Combobox(row.Name("topic_id"), "Topic", line.TopicID, h.toTopic.In("acme")).Render(ctx, w); err != nil {
				return err
			}
		}
		return nil
	})
}

package table_test

import (
	"strings"
	"testing"
)

func TestUniqueValueIsRefusedInAnotherCaseOfAnyLetter(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		long := strings.Repeat("Ромашка ", 7) + "и сын"
		s.exec(`INSERT INTO contacts VALUES ('a', 'acme', 1, 'a@x', 'Müller’s GmbH', '', NULL), ('b', 'acme', 2, 'b@x', $1, '', NULL),
			('c', 'beta', 3, 'c@x', 'Éclair', '', NULL)`, long)
		for _, twin := range []string{"MÜLLER'S GMBH", strings.ToUpper(long)} {
			wantRefusal(t, "Insert", insertRow(s.database, s.contacts, contact{Email: "new@x", SKU: twin}), "sku: "+taken)
		}
		wantRefusal(t, "Update", editRow(s.database, s.contacts, "b", func(c *contact) { c.SKU = "mÜller’s gmbh" }), "sku: "+taken)
		must(t, editRow(s.database, s.contacts, "a", func(c *contact) { c.SKU = "MÜLLER’S GMBH" }))
		for _, other := range []string{"éclair", "Müller", "Müller’s GmbH & Co", "Muller’s GmbH", "Möller’s GmbH"} {
			must(t, insertRow(s.database, s.contacts, contact{Email: other + "@x", SKU: other}))
		}
	})
}

func TestTwinsThatSQLiteHasStoredStayEditable(t *testing.T) {
	onSQLite(t, func(t *testing.T, d database) {
		s := createShop(d)
		s.exec(`INSERT INTO contacts VALUES ('a', 'acme', 1, 'a@x', 'Müller', '', NULL), ('b', 'acme', 2, 'b@x', 'MÜLLER', '', NULL)`)
		must(t, editRow(s.database, s.contacts, "b", func(c *contact) { c.Email = "jürgen@x" }))
		must(t, editRow(s.database, s.contacts, "b", func(c *contact) { c.SKU = "MÜLLER 2" }))
	})
}

func TestImportFindsAKeyInAnotherCaseOfAnyLetter(t *testing.T) {
	withSite(t, func(t *testing.T, s site) {
		s.exec(`INSERT INTO contacts VALUES ('a', 'acme', 1, 'a@x', 'Müller GmbH', 'low', NULL)`)
		const file = "Email,SKU,Level\na@x,MÜLLER GMBH,high\nb@x,Éclair,low\nc@x,éclair,low"
		page := confirmCSV(chooseStored(uploadCSV(s.ada, contactList, file), "update:sku"))
		want(t, "errors", listedErrors(page), "4 SKU")
		want(t, "rows", s.count(`contacts`), 2)
		want(t, "the updated row", s.text(`SELECT level FROM contacts WHERE id = 'a'`), "high")
	})
}

func TestRestoreIsRefusedBesideANewerValueInAnotherCase(t *testing.T) {
	withHelpdesk(t, func(t *testing.T, h *helpdesk) {
		h.exec(`DROP INDEX tickets_unique_subject; CREATE UNIQUE INDEX tickets_unique_subject ON tickets (team_id, lower(subject));
			UPDATE tickets SET subject = 'Müller' WHERE id = 'leak'`)
		must(t, errorOf(deleteAs(h.workshop, "ada", h.tickets, "leak", "smell")))
		h.exec(`UPDATE tickets SET subject = 'MÜLLER' WHERE id IN ('noise', 'other')`)
		wantRefusal(t, "Restore", errorOf(restoreAs(h.workshop, "ada", h.tickets, "smell", "leak")),
			"“Müller” cannot be restored, because another record now has “Müller” as its “Subject”. Change that record first.")
		h.exec(`UPDATE tickets SET subject = 'Möller' WHERE id = 'noise'`)
		must(t, errorOf(restoreAs(h.workshop, "ada", h.tickets, "smell", "leak")))

		if !h.isPostgres { // stored twins come back together
			h.exec(`UPDATE tickets SET subject = 'MÜLLER' WHERE id = 'noise'`)
			must(t, errorOf(deleteAs(h.workshop, "ada", h.tickets, "leak", "noise")))
			must(t, errorOf(restoreAs(h.workshop, "ada", h.tickets, "leak", "noise")))
		}
	})
}

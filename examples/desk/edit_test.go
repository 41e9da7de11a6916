package main

import (
	"maps"
	"slices"
	"testing"
)

func TestE2_EditsOfATicketMergeOrConflict(t *testing.T) {
	for name, database := range map[string]func(*testing.T) string{"SQLite": sqliteFile, "PostgreSQL": postgresDatabase} {
		t.Run(name, func(t *testing.T) {
			d := startDesk(t, database(t), 1)
			d.exec(`UPDATE tickets SET subject = 'Printer', priority = 1`)
			wantTicket := func(want string) {
				t.Helper()
				if got := d.column(`SELECT subject || ' ' || priority FROM tickets`); !slices.Equal(got, []string{want}) {
					t.Errorf("the ticket is %q, want %q", got, want)
				}
			}
			page := d.signIn("Ada").Get("/tickets/1")
			ada, ben := page.Form(".edit form"), d.signIn("Ben").Load("/tickets/1").Form(".edit form") // Ben has no JavaScript

			ada.Fill("priority", "3").Press("Save")
			ben.Fill("subject", "Printer on fire").Press("Save")
			wantTicket("Printer on fire 3")

			page.WaitText("h1", "Printer on fire")
			ada.Fill("subject", "Printer smokes")
			ben.Fill("subject", "Printer is gone").Press("Save")
			page.Wait("[data-ls-conflict]")
			ada.Press("Save")
			wantTicket("Printer is gone 3")
			if got, want := ada.Conflicts(), map[string]string{"subject": "Printer is gone"}; !maps.Equal(got, want) {
				t.Errorf("conflicts %q, want %q", got, want)
			}
			ada.KeepMine("subject").Press("Save")
			wantTicket("Printer smokes 3")

			ada.Fill("subject", " ").Press("Save")
			page.WaitText("[data-ls-error=subject]", "Enter a subject.")
		})
	}
}

package main

import (
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
)

func TestSearchIgnoresTheCaseOfAllLetters(t *testing.T) {
	for name, database := range map[string]func(*testing.T) string{"SQLite": sqliteFile, "PostgreSQL": postgresDatabase} {
		t.Run(name, func(t *testing.T) {
			d := startDesk(t, database(t), 0)
			d.exec(`INSERT INTO tickets (subject, customer) VALUES ('Ölmühle', 'Émile'), ('Große Rechnung', 'Жанна'), ('Olive oil', 'Νίκος')`)
			ada := d.signIn("Ada")
			for search, id := range map[string]string{
				"ölmühle": "1", "ÖLMÜHLE émile": "1", "GROSSE": "2", "große жанна": "2", "ΝΊΚΟΣ": "3", "ol": "3", "ölmühle жанна": "0",
			} {
				d.wantList(ada, Filter{Search: search}.URL(), `WHERE id = `+id)
			}
		})
	}
}

func TestInputThatIsTooLongNamesItsLimit(t *testing.T) {
	d := startDesk(t, sqliteFile(t), 1)
	ada := d.signIn("Ada")
	const form, multipart = "application/x-www-form-urlencoded", "multipart/form-data; boundary=b"
	large := strings.Repeat("a", 100_000)
	for _, c := range []struct {
		method, path, kind, body string
		status                   int
		text                     string
	}{
		{"POST", "/session", form, "name=" + large, 413, "A form has at most 64 KiB."},
		{"POST", "/session", multipart, "--b\r\nContent-Disposition: form-data; name=name\r\n\r\n" + large + "\r\n--b--\r\n", 413, "64 KiB"},
		{"POST", "/session", form, "name=" + large[:101], 422, "A name has at most 100 characters. Yours has 101."},
		{"POST", "/session", form, "name=A%00", 422, "Name"},
		{"POST", "/session", form, "name=%zz", 400, "This request could not be read."},
		{"POST", "/tickets/1/reply", form, "body=" + large, 413, "A form has at most 64 KiB."},
		{"POST", "/tickets/1/reply", form, "body=" + large[:5001], 422, "A reply has at most 5000 characters. Yours has 5001."},
		{"POST", "/tickets/1/reply", form, "body=" + url.QueryEscape(strings.Repeat("😀", 5000)), 200, "😀"},
		{"GET", "/?q=" + large[:101], "", "", 400, "A search has at most 100 characters. Yours has 101."},
	} {
		r, err := http.NewRequest(c.method, d.URL(c.path), strings.NewReader(c.body))
		must(t, err)
		r.Header.Set("Content-Type", c.kind)
		r.Header.Set("Referer", d.URL("/tickets/1"))
		answer, err := ada.Client().Do(r)
		must(t, err)
		page, err := io.ReadAll(answer.Body)
		must(t, err)
		must(t, answer.Body.Close())
		if answer.StatusCode != c.status || !strings.Contains(string(page), c.text) || !strings.Contains(string(page), "Sign out Ada") {
			t.Errorf("%.20s with %.20q: status %d, want %d and a page for Ada with %q", c.path, c.body, answer.StatusCode, c.status, c.text)
		}
	}
	if got := d.column(`SELECT length(body) FROM replies WHERE author = 'Ada'`); !slices.Equal(got, []string{"5000"}) {
		t.Errorf("the replies have the lengths %v, want one of 5000", got)
	}
}

func TestAReplyIsCheckedAtItsFieldAndStoredOnce(t *testing.T) {
	d := startDesk(t, sqliteFile(t), 1)
	ada := d.signIn("Ada")
	page := ada.Get("/tickets/1")
	page.Submit(".answer", url.Values{"body": {"  "}})
	page.WaitText("[data-ls-error=body]", "Enter a reply.")

	for range 2 {
		answer, err := ada.Client().PostForm(d.URL("/tickets/1/reply"), url.Values{"body": {"Twice"}, "_ls_key": {"same"}})
		must(t, err)
		text, err := io.ReadAll(answer.Body)
		must(t, err)
		must(t, answer.Body.Close())
		if !strings.Contains(string(text), "Reply sent.") {
			t.Errorf("the page after a reply has no message:\n%s", text)
		}
	}
	if got := d.column(`SELECT body FROM replies WHERE author = 'Ada'`); !slices.Equal(got, []string{"Twice"}) {
		t.Errorf("Ada's replies are %q, want one", got)
	}
}

func TestAnAgentLosesATicketAsSoonAsItChangesHands(t *testing.T) {
	d := startDesk(t, sqliteFile(t), 1)
	d.exec(`UPDATE tickets SET assignee = 'Cleo'`)
	cleo, ada := d.signIn("Cleo").Get("/tickets/1"), d.signIn("Ada").Get("/tickets/1")
	ada.WaitText(".viewers", "Cleo is here")
	ada.Submit("article form", nil)
	ada.Submit(".answer", url.Values{"body": {"Only for Ada."}})
	ada.WaitText(".ours p", "Only for Ada.")
	cleo.Wait("article[data-ls-status=denied], article[data-ls-status=gone]")
	if strings.Contains(cleo.Text("article"), "Only for Ada.") {
		t.Error("Cleo has received a reply after she lost the ticket")
	}
}

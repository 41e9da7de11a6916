package main

import (
	"net/url"
	"testing"

	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/sitetest"
)

func TestPagerSaysWhereTheCountHasStopped(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada := s.User("ada")
	s.Exec(`WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 275)
		INSERT INTO samples (id, created, b) SELECT 'r' || i, i % 2, nullif(i % 3, 0) FROM n`)
	sitetest.Want(t, "first page", ada.Load("/samples").Text("#total"), "1–25 of more than 250")
	sitetest.Want(t, "second page", ada.Load("/samples?page=2").Text("#total"), "26–50 of 275")
	sitetest.Want(t, "far page", ada.Load("/samples?page=99999999999999999999").Text("#total"), "251–275 of 275")
}

// siteWithVisits gives ada and ben a fee with its pass, and a time window. Hers have the amount 1 and the 1st of January, and 30 visits.
func siteWithVisits(t *testing.T) (s wholeSite, ada, ben *webtest.Visitor) {
	s = openSite(t)
	ada, ben = s.User("ada"), s.User("ben")
	s.Exec(`
		INSERT INTO fees (id, created, amount) VALUES ('ada', 1, 1), ('ben', 2, 2);
		INSERT INTO passes (id, created, fee_id) SELECT id, created, id FROM fees;
		INSERT INTO time_windows (id, owner, created, submit, done, hours)
		SELECT name, id, 1, '2025-01-01 09:30:00', false, 1 FROM users;
		UPDATE time_windows SET submit = '2025-01-02 09:30:00' WHERE id = 'ben'`)
	s.insertNumbered(30, `
		INSERT INTO visits (id, owner, created, pass_id, time_window_id)
		SELECT 'r' || n, id, n, name, name FROM numbers, users WHERE name = 'ada'`)
	return s, ada, ben
}

func TestReferenceShowsItsRowAsItsOwnListDoes(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithVisits(t)
	visits := ada.Get("/visits")
	s.Exec(`UPDATE fees SET amount = 123450 WHERE amount = 1`)
	visits.WaitText("tbody th", "$1,234.50")
	sitetest.Want(t, "pass", ada.Load("/passes?sort=-fee").Text("tbody th"), "$1,234.50")
	window := ada.Load("/time-windows").Text("tbody th")
	sitetest.Want(t, "window", visits.Text(`[data-label="Time window"]`), window)

	form := ada.Get("/visits?new=1").Form("dialog form")
	form.Choose("pass_id", "1234.5", "$1,234.50").Choose("time_window_id", "jan", window).Press("Add visit")
	sitetest.Want(t, "stored", s.Count(`visits WHERE time_window_id IS NOT NULL`), 31)
}

func TestListFindsATitleAsItIsShown(t *testing.T) {
	t.Parallel()
	s, ada, ben := siteWithVisits(t)
	s.Exec(`UPDATE fees SET amount = 123450 WHERE amount = 1; UPDATE fees SET amount = 1234500 WHERE amount = 2`)
	for _, search := range []string{"$1,234.50", "1234,5"} {
		sitetest.Want(t, search, ada.Load("/passes?q="+url.QueryEscape(search)).Text("#total"), "1–1 of 1")
	}
	sitetest.Want(t, "rows for a part of the cents", len(ada.Load("/passes?q=450").Find("tbody tr")), 0)
	for _, search := range []string{"Jan 1, 2025, 9:30 AM", "january 1 2025", "jan 1, 2025, 9:30 am", "1.1.2025", "2025-01-01"} {
		address := "/time-windows?q=" + url.QueryEscape(search)
		sitetest.Want(t, search, len(ada.Load(address).Find("tbody tr")), 1)
		sitetest.Want(t, "ben's rows", len(ben.Load(address).Find("tbody tr")), 0)
	}
}

package main

import (
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"example.com/myapp/internal/sitetest"
)

func TestValuesOfTheStarterAreImportedInEachNotation(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada := s.User("ada")
	for notation, rows := range map[string]string{
		"plain":        "1234.5;2027-03-04T09:05\n-3;2027-03-24 21:00",
		"American":     "$1,234.50;3/4/2027 9:05 AM\n($3.00);3/24/2027 9:00 PM",
		"European":     "1.234,50;04.03.2027 09:05\n3,00-;24.03.27 21:00",
		"of a program": "1234.4999999999998;2027-03-04 09:05:00\n-3.0000000000000004;2027-03-24T21:00:00",
	} {
		s.Exec(`DELETE FROM samples`)
		confirmCSV(uploadCSV(ada, "/samples", "D;F\n"+rows))
		sitetest.Want(t, notation, s.Count(`samples WHERE d = 123450 AND f = '2027-03-04 09:05:00' OR d = -300 AND f = '2027-03-24 21:00:00'`), 2)
	}
}

func TestTimesFillTheDaysAndTheTimesOfTheStarter(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada := s.User("ada")
	page := uploadCSV(ada, "/samples", "D (USD);F\n$-;2027-03-24T23:05:00Z\n7;2027-03-04")
	page.Form("#import form").Fill("columns.1.zone", "UTC").Press("#import-check")
	page.Wait("#import[data-state=checked]")
	page.Form("#import form").Fill("columns.1.zone", "Asia/Tokyo").Press("#import-again")
	page.Wait("#import[data-state=checked] #import-preview:contains('Mar 25')")
	confirmCSV(page)
	sitetest.Want(t, "times", s.Count(`samples WHERE d = 0 AND f = '2027-03-25 08:05:00' OR d = 700 AND f = '2027-03-04 00:00:00'`), 2)
}

// sortedLines leaves out the marks of an export.
func sortedLines(export string) string {
	return strings.Join(slices.Sorted(strings.Lines(regexp.MustCompile(`row_\w+`).ReplaceAllString(export, ""))), "")
}

func TestExportWithLineBreaksAndWithAmountsAndTimesAsLabelsIsImported(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada := s.User("ada")
	for _, file := range [][2]string{
		{"/fees", "Amount\n1234.5\n3"}, {"/passes", "Fee\n\"$1,234.50\""},
		{"/time-windows", "Submit,Done,Hours,User\n4 Mar 2027 9:05,x,1.5,ada"}, {"/visits", "Pass,Time window\n1234.50,2027-03-04 09:05"},
		{"/categories", "Name\n'007"}, {"/products", "Name,Price,Stock,Status,Notes,Category\nTea,1,1,draft,\"  a\r\n\r\n=b\",007"},
	} {
		confirmCSV(uploadCSV(ada, file[0], file[1]))
		export := s.Download(ada, file[0]+".csv")
		s.Exec(`DELETE FROM ` + strings.ReplaceAll(file[0][1:], "-", "_"))
		confirmCSV(uploadCSV(ada, file[0], export))
		sitetest.Want(t, file[0], sortedLines(s.Download(ada, file[0]+".csv")), sortedLines(export))
	}
	sitetest.Want(t, "notes", s.Count("products WHERE notes = '  a\n\n=b'"), 1)
}

func TestOtherUsersSaveDuringAnImport(t *testing.T) {
	const count = 1200
	s := openSite(t)
	ada, ben := s.User("ada"), s.User("ben")
	page := checkCSV(ada, "/contacts", numberedCSV("Email,Site,Level", "cNN@example.com,example.com/NN,low", count))
	page.Form("#import form").Press("#import-confirm")
	saves := 0
	for ; saves == 0 || s.Count("csv_imports WHERE state = 'done'") == 0; saves++ {
		sitetest.Want(t, "save", s.Post(ben, "/categories", `{"name": "Tea"}`), http.StatusOK)
	}
	sitetest.Want(t, "rows", fmt.Sprint(s.Count("contacts"), s.Count("categories")), fmt.Sprint(count, saves))
}

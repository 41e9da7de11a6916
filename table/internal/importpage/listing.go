package importpage

import (
	"net/url"
	"strconv"

	"github.com/lockstep-go/lockstep/table/internal/csvimport"
)

// The parameters of an import's address that turn the pages of its listings.
const (
	errorPage  = "page"
	recordPage = "records"
	newerPage  = "newer"
)

// listing is a table below the form of an import.
type listing struct {
	csvimport.Listing
	id, idPrefix    string // of its heading, and of the elements of its pager
	title           string
	heads           []string
	endsWithMessage bool
	downloads       []download

	path, parameter string
	at              csvimport.Address
}

type download struct {
	address, label string
}

func (w wording) errorsOf(at csvimport.Address, v csvimport.View) listing {
	path := addressOf(v.Import)
	l := listing{
		Listing: v.Errors, id: "import-errors", title: w.Say(textErrors), heads: csvimport.ProblemHeads, endsWithMessage: true,
		downloads: []download{{path + "/errors.csv", w.Say(textDownload)}}, path: path, parameter: errorPage, at: at,
	}
	if v.Skipped > 0 && v.Earlier == nil {
		l.downloads = append(l.downloads, download{path + "/skipped.csv", w.Say(textSkippedRows)})
	}
	return l
}

func (w wording) recordsOf(at csvimport.Address, v csvimport.View) listing {
	l := listing{Listing: v.Records, idPrefix: "records-", path: addressOf(v.Import), parameter: recordPage, at: at}
	file := "/kept.csv"
	if v.State.IsWaiting() {
		l.id, l.title, l.heads, file = "import-changes", w.Say(textChanges), csvimport.ChangeHeads, "/changes.csv"
	} else {
		l.id, l.title, l.heads, l.endsWithMessage = "import-kept", w.Say(textKeptRows), csvimport.KeptHeads, true
	}
	l.downloads = []download{{l.path + file, w.Say(textDownloadAll)}}
	return l
}

func (w wording) newerOf(at csvimport.Address, v csvimport.View) listing {
	path := addressOf(v.Import)
	return listing{
		Listing: v.Newer, id: "import-newer", idPrefix: "newer-", title: w.Say(textNewerValues), heads: csvimport.NewerHeads,
		downloads: []download{{path + "/newer.csv", w.Say(textDownloadAll)}}, path: path, parameter: newerPage, at: at,
	}
}

// pageAddress returns "" for a page that does not exist. The other listings keep their pages.
func (l listing) pageAddress(number int) string {
	if number < 1 || (number-1)*l.Pages.PerPage >= l.Pages.Total {
		return ""
	}
	pages, query := map[string]int{errorPage: l.at.Page, recordPage: l.at.RecordPage, newerPage: l.at.NewerPage}, url.Values{}
	pages[l.parameter] = number
	for parameter, page := range pages {
		if page > 1 {
			query.Set(parameter, strconv.Itoa(page))
		}
	}
	if len(query) == 0 {
		return l.path + "#" + l.id
	}
	return l.path + "?" + query.Encode() + "#" + l.id
}

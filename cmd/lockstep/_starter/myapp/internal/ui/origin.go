package ui

// The address of a row's page has the list from which the user came, with its search, its filters and its page. So each window leads
// back to its own list, also after a reload and without JavaScript.

import (
	"net/url"
	"path"
	"strings"
)

// FromParameter has that list. A table.ListState keeps it in the links of the lists on the page.
const FromParameter = "from-list"

// maxOrigin keeps an address short while the user goes from page to page. It is in bytes.
const maxOrigin = 1000

// From returns the address of a row's page for a user who comes from a list. The plain list of all rows needs no parameter.
func (l Link) From(list Link) Link {
	if len(list) > maxOrigin {
		list = list.With(FromParameter, "")
	}
	if page, _ := l.split(); string(list) == path.Dir(page) {
		return l
	}
	return l.With(FromParameter, string(list))
}

// Origin returns the list from which the user came to this page of a row, or else all, which is the plain list of those rows. A visitor can
// send any address, so it accepts only that list, and a tab with it on another page.
func (l Link) Origin(all Link) Link {
	from, query := Link(l.Get(FromParameter)).split()
	folder, name := path.Split(string(all))
	isPlain := path.Clean(from) == from && (&url.URL{Path: from}).EscapedPath() == from
	if !isPlain || !strings.HasPrefix(from, folder) || path.Base(from) != name {
		return all
	}
	return Link(strings.TrimSuffix(from+"?"+query.Encode(), "?"))
}

package ui

import (
	"net/url"
	"strconv"
	"strings"
)

// Link is an address on this site. Its methods return changed copies.
type Link string

// Get returns the value of a parameter, or "".
func (l Link) Get(name string) string {
	_, query := l.split()
	return query.Get(name)
}

// With sets a parameter. An empty value removes it.
func (l Link) With(name, value string) Link {
	path, query := l.split()
	if value == "" {
		query.Del(name)
	} else {
		query.Set(name, value)
	}
	return Link(strings.TrimSuffix(path+"?"+query.Encode(), "?"))
}

// At changes the path, and keeps the parameters.
func (l Link) At(path string) Link {
	old, _ := l.split()
	return Link(path) + l[len(old):]
}

// Page sets the number of a list's page. The first page has none in its address.
func (l Link) Page(number int) Link {
	if number <= 1 {
		return l.With("page", "")
	}
	return l.With("page", strconv.Itoa(number))
}

func (l Link) split() (path string, query url.Values) {
	path, encoded, _ := strings.Cut(string(l), "?")
	query, _ = url.ParseQuery(encoded) // leaves out a malformed parameter
	return path, query
}

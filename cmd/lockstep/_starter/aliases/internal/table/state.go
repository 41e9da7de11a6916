// Package table keeps the resources running that Lockstep 0.5 and 0.6 have generated. New code imports
// github.com/lockstep-go/lockstep/table. When nothing imports this package, delete its folder, and csvimport_aliases.go and
// team_csvimport_aliases.go if you have them. "lockstep update" does not bring them back.
//
// Most files serve code that writes its own SQL:
//
//	q := table.Query{Select: `p.id, p.name`, From: `products p`}
//	q.Search(state.Search, "p.name")
//	q.Sort(state.Sort, productSorts, "p")
//	page, err := table.ReadPage(ctx, tx, q, state.Page, scanProduct)
//
// An application of 0.6 also has the files alias_*.go, which pass each table with a Def to the library.
//
// Tables, columns and conditions become SQL, so they must be constants of the program. Values become parameters.
package table

import (
	"net/url"
	"slices"
	"strconv"
	"strings"

	"example.com/myapp/internal/ui"
)

// maxSearch is the number of characters that the search field takes.
const maxSearch = 100

// YesNo are the values of the filter for a boolean column.
var YesNo = []string{"yes", "no"}

// ListState is what the addresses of all lists have.
type ListState struct {
	Search string
	Sort   string // "price", "-price" for descending, or "" for the newest first
	Page   int    // from 1
}

// StateOf reads the query of an address. What it does not understand gets its default.
func StateOf(query url.Values, sorts map[string]string) ListState {
	search := []rune(strings.TrimSpace(strings.ReplaceAll(query.Get("q"), "\x00", "")))
	page, _ := strconv.Atoi(query.Get("page"))
	state := ListState{Search: string(search[:min(len(search), maxSearch)]), Page: min(max(page, 1), maxPage)}
	if sort := query.Get("sort"); sorts[strings.TrimPrefix(sort, "-")] != "" {
		state.Sort = sort
	}
	return state
}

// LinkTo returns the address of a list in a state.
func LinkTo(path string, state ListState) ui.Link {
	return ui.Link(path).With("q", state.Search).With("sort", state.Sort).Page(state.Page)
}

// OneOf returns value if it is allowed, and otherwise "".
func OneOf(allowed []string, value string) string {
	if slices.Contains(allowed, value) {
		return value
	}
	return ""
}

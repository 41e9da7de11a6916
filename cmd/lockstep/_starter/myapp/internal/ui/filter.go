package ui

import (
	"context"
	"slices"

	"github.com/lockstep-go/lockstep/views"
)

// maxOptions limits the rows that a FilterSelect has before the user searches.
const maxOptions = 100

// optionsOf returns those of a FilterSelect, and reports whether there are more. In that case, what the list's search finds comes first.
func optionsOf(ctx context.Context, choices views.FirstChoices, search, chosen string) (options []views.Choice, hasMore bool, err error) {
	if options, err = choices.First(ctx, maxOptions+1); err != nil {
		return nil, false, err
	}
	if hasMore = len(options) > maxOptions; hasMore && search != "" {
		found, err := choices.Search(ctx, search, maxOptions)
		if err != nil {
			return nil, false, err
		}
		others := slices.DeleteFunc(slices.Clone(options), func(c views.Choice) bool { return slices.ContainsFunc(found, hasID(c.ID)) })
		options = slices.Concat(found, others)
	}
	if chosen == "" || slices.ContainsFunc(options, hasID(chosen)) {
		return options, hasMore, nil
	}
	label, err := choices.Label(ctx, chosen)
	if label == "" { // no row has it any more, or the viewer cannot see it
		label = "Not in this list"
	}
	return append([]views.Choice{{ID: chosen, Label: label}}, options...), hasMore, err
}

func hasID(id string) func(views.Choice) bool {
	return func(c views.Choice) bool { return c.ID == id }
}

// withoutFilters returns a list without its search and its filters, and the number of those filters.
func withoutFilters(list Link) (all Link, count int) {
	path, filters := list.With("q", "").With("sort", "").With(FromParameter, "").Page(1).split()
	return Link(path).With(FromParameter, list.Get(FromParameter)), len(filters)
}

package table

import (
	"context"
	"database/sql"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/views"
)

// FilterChoices is the live query behind the filters of a table's references and tags. Unlike [Choices], it has only what a row has that
// the viewer sees. So each reader of the list may have it.
type FilterChoices[S ~string] struct {
	choices *untypedChoices
}

// NewFilterChoices defines a live query with a name, for all filters of a table.
//
//go:noinline
func NewFilterChoices[T any, S ~string](name string, t *Table[T, S]) *FilterChoices[S] {
	return &FilterChoices[S]{t.table.defineFilterChoices(name)}
}

func (t *untypedTable) defineFilterChoices(name string) *untypedChoices {
	query := livequery.New(name, func(ctx context.Context, tx *sql.Tx, l lookup) ([]views.Choice, error) {
		return t.seenBy(l.Scope, l.viewer()).OfferToFilter(ctx, tx, rows.Lookup(l))
	})
	follow(query, t.allReads, t.scope)
	return &untypedChoices{query: query, viewers: t.viewers}
}

// Definition implements actors.AnyType.
func (c *FilterChoices[S]) Definition() *actors.Definition { return c.choices.query.Definition() }

// Readers returns the rule for who may see the filters of a scope. It is like [List.Readers].
func (c *FilterChoices[S]) Readers(may func(ctx context.Context, scope S) error) actors.Rule {
	return readers(c, &c.choices.viewers, ruleWithoutType(may))
}

// In returns the values for the filter of the field with a name in JSON. Its first choices begin with "me" and "none" if these apply, which
// do not count towards the limit. It reads with the rights of the viewer, as [Choices.In] does.
func (c *FilterChoices[S]) In(scope S, field string) views.FirstChoices {
	return offer{choices: c.choices, scope: string(scope), field: field}
}

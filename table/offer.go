package table

import (
	"context"
	"slices"

	"github.com/lockstep-go/lockstep/internal/lookups"
	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/table/internal/statement"
	"github.com/lockstep-go/lockstep/table/internal/visibility"
	"github.com/lockstep-go/lockstep/views"
)

// A visitor can send any ids, so these limit one read of labels.
const (
	labelsPerRead = 500
	maxIDBytes    = 300
)

// lookup is one question of a combobox, a picker or a filter.
type lookup rows.Lookup

func (l lookup) scopeID() string { return l.Scope }

func (l lookup) viewer() Viewer { return Viewer(l.Viewer) }

// AreInNoToken implements lookups.Parameters.
func (lookup) AreInNoToken() {}

// offer implements views.FirstChoices. In one render, it reads each search once, and the labels for all rows of a list together.
type offer struct {
	choices *untypedChoices
	scope   string
	field   string // of a filter

	narrowedTo string // the id of the other reference, or ""
}

// These are keys of lookups.Render.Answers.
type (
	searchKey struct {
		offer
		text  string
		limit int
	}
	labelKey struct {
		offer
		id string
	}
)

func (o offer) read(ctx context.Context, l lookup) ([]views.Choice, error) {
	ctx, viewer, err := o.choices.viewers.least(ctx, o.scope)
	if err != nil {
		return nil, err
	}
	l.Scope, l.Viewer, l.Field = o.scope, visibility.Viewer(viewer), o.field
	return views.Read(ctx, o.choices.query.With(l))
}

func (o offer) First(ctx context.Context, limit int) ([]views.Choice, error) {
	return o.Search(ctx, "", limit)
}

func (o offer) Search(ctx context.Context, text string, limit int) ([]views.Choice, error) {
	if len(o.narrowedTo) > maxIDBytes || !statement.IsStorable(o.narrowedTo) {
		return nil, nil
	}
	answers, key := lookups.Of(ctx).Answers, searchKey{o, text, limit}
	if known, ok := answers[key].([]views.Choice); ok {
		return known, nil
	}
	found, err := o.read(ctx, lookup{Text: text, Limit: limit, NarrowedTo: o.narrowedTo})
	if err == nil {
		answers[key] = found
	}
	return found, err
}

func (o offer) Label(ctx context.Context, id string) (string, error) {
	render := lookups.Of(ctx)
	o.narrowedTo = "" // so that all lines share their labels
	if known, ok := render.Answers[labelKey{o, id}].(string); ok {
		return known, nil
	}
	ids := []string{id}
	for _, other := range render.IDs() {
		isWellFormed := other != "" && len(other) <= maxIDBytes && statement.IsStorable(other)
		if isWellFormed && len(ids) < labelsPerRead && render.Answers[labelKey{o, other}] == nil && !slices.Contains(ids, other) {
			ids = append(ids, other)
		}
	}
	found, err := o.read(ctx, lookup{IDs: ids, Limit: len(ids)})
	if err != nil {
		return "", err
	}
	for _, asked := range ids {
		render.Answers[labelKey{o, asked}] = ""
	}
	for _, choice := range found {
		render.Answers[labelKey{o, choice.ID}] = choice.Label
	}
	return render.Answers[labelKey{o, id}].(string), nil
}

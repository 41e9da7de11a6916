package ui

import (
	"context"
	"net/http"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// hiddenRow stands in the place of the title of a row that the viewer cannot see.
const hiddenRow = "Hidden"

const nothingChanged = "Nothing has changed."

// Rights say which buttons a viewer gets. They protect nothing, because the rule of each form does that. A live component gets them in
// its parameters, so viewers with equal rights share one render.
type Rights struct {
	Change, Delete bool
}

// YesOrNo are the values of the filter for a boolean column.
var YesOrNo = []string{"yes", "no"}

// OneOf returns the value of a filter if it is allowed, and otherwise "".
func OneOf(allowed []string, value string) string {
	if slices.Contains(allowed, value) {
		return value
	}
	return ""
}

// Counted returns the flash message for a number of rows. Both texts are whole sentences, so that they can be in any language:
//
//	ui.Counted("1 invoice is deleted.", "{count} invoices are deleted.")
func Counted(one, many string) web.ResultText {
	return web.Result(func(_ *http.Request, count int64) string {
		return counted(count, one, many)
	})
}

func counted(count int64, one, many string) string {
	switch count {
	case 0:
		return nothingChanged
	case 1:
		return one
	}
	return strings.ReplaceAll(many, "{count}", Grouped(count))
}

// WithStored returns choices that also show the one which a stored row has, even if it is not offered, such as a member who has left.
func WithStored(choices views.FirstChoices, id, label string) views.FirstChoices {
	return storedChoices{choices, []views.Choice{{ID: id, Label: label}}}
}

type storedChoices struct {
	views.FirstChoices
	stored []views.Choice
}

func (c storedChoices) Label(ctx context.Context, id string) (string, error) {
	if i := slices.IndexFunc(c.stored, hasID(id)); i >= 0 {
		return c.stored[i].Label, nil
	}
	return c.FirstChoices.Label(ctx, id)
}

// OrHidden returns choices that say so if the viewer cannot see the row to which a stored row refers. Saving keeps that id.
func OrHidden(choices views.FirstChoices, id string) views.FirstChoices {
	return hiddenChoices{choices, id}
}

type hiddenChoices struct {
	views.FirstChoices
	stored string
}

func (c hiddenChoices) Label(ctx context.Context, id string) (string, error) {
	label, err := c.FirstChoices.Label(ctx, id)
	if label == "" && id == c.stored {
		return hiddenRow, err
	}
	return label, err
}

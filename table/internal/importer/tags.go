package importer

import (
	"slices"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/views"
)

// NamedTag is a label in a cell of tags. It has the ID of the choice with that label, or else a Refusal.
type NamedTag struct {
	Label, ID, Refusal string
}

// IDsOf returns the ids of those tags that have one.
func IDsOf(tags []NamedTag) (ids []string) {
	for _, tag := range tags {
		if tag.ID != "" {
			ids = append(ids, tag.ID)
		}
	}
	return ids
}

// keepStoredTags lets each label that a stored row has mean its tag, which may no longer be a choice, as with a disabled user. It gives
// the imported row the resulting ids, and returns the problems that remain.
func keepStoredTags(c rows.Column, named []NamedTag, stored, imported any, problems []actors.Problem) []actors.Problem {
	unused := slices.Clone(c.TagLabels(stored))
	var ids []string
	var refusals []actors.Problem
	for _, tag := range named {
		if i := slices.IndexFunc(unused, func(own views.Choice) bool { return own.Label == tag.Label }); i >= 0 {
			ids, unused = append(ids, unused[i].ID), slices.Delete(unused, i, i+1)
		} else if ids = append(ids, tag.ID); tag.Refusal != "" && refusals == nil {
			refusals = []actors.Problem{{Field: c.Name, Code: "unknown", Message: tag.Refusal}}
		}
	}
	c.SetTagIDs(imported, ids)
	return append(slices.DeleteFunc(problems, func(p actors.Problem) bool { return p.Field == c.Name }), refusals...)
}

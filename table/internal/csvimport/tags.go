package csvimport

import (
	"cmp"
	"slices"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/importer"
)

// labelsIn returns all that may be looked up for a field's cell. That of tags is one label as a whole, or else a list of them.
func (r reader) labelsIn(row csvfile.Row, f importer.Field) []string {
	whole := r.labelIn(row, f)
	if whole == "" {
		return nil
	}
	if !f.IsTags {
		return []string{whole}
	}
	return append([]string{whole}, slices.DeleteFunc(r.tagsIn(row, f), func(title string) bool { return title == whole })...)
}

// tagsIn returns the items of a cell as a picker would show them.
func (r reader) tagsIn(row csvfile.Row, f importer.Field) (titles []string) {
	for _, item := range csvfile.SplitList(r.textOf(row, f)) {
		titles = append(titles, r.into.Title(f, item))
	}
	return titles
}

// resolveTags returns the tags of a cell, and a refusal that names the first wrong one.
func (r reader) resolveTags(e *entry, f importer.Field, labels targets) (tags []importer.NamedTag, refusal string) {
	titles := r.tagsIn(e.Row, f)
	isUnknown := func(title string) bool { return labels.find(labelOf(f.Name, title)) == nil }
	if whole := r.labelIn(e.Row, f); slices.ContainsFunc(titles, isUnknown) && !isUnknown(whole) {
		titles = []string{whole}
	}
	for _, title := range titles {
		tag := importer.NamedTag{Label: title}
		if tag.ID, tag.Refusal = e.resolve(r.into.Locale, f, title, "", labels); tag.Refusal != "" {
			tag.Refusal = r.into.Locale.QuoteAll([]string{title}) + ": " + tag.Refusal
		}
		tags, refusal = append(tags, tag), cmp.Or(refusal, tag.Refusal)
	}
	return tags, refusal
}

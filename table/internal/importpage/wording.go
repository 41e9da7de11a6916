package importpage

import (
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/table/internal/csvimport"
	"github.com/lockstep-go/lockstep/table/internal/locale"
	"github.com/lockstep-go/lockstep/table/internal/rows"
)

// wording chooses the sentences about an import, in the language of its table.
type wording struct {
	*locale.Locale
	into *rows.Importer
	list string // its label
}

func (l *List) wordingIn(scope string) wording {
	into := l.Rows(scope)
	return wording{into.Locale, into, into.Locale.Own(l.Label)}
}

// status returns the heading of an import. It stays the same during a state, because screen readers announce each change.
func (w wording) status(imp csvimport.Import) string {
	switch imp.State {
	case csvimport.Asking:
		return w.Say(textAsking)
	case csvimport.Preparing, csvimport.Checking:
		return w.Say(textChecking)
	case csvimport.Checked:
		if imp.Skipped == imp.Rows {
			return w.Say(textNoneFit)
		}
		return w.SayCount(textReady, imp.Rows-imp.Skipped)
	case csvimport.Storing:
		return w.Say(textStoring)
	case csvimport.Linking:
		return w.Say(textLinking)
	case csvimport.Done:
		return w.SayCount(textDone, imp.Stored)
	case csvimport.Cancelled:
		return w.SayCount(textCancelled, imp.Stored)
	}
	return w.SayCount(textStopped, imp.Stored)
}

// details returns the paragraphs below the heading.
func (w wording) details(imp csvimport.Import) []string {
	var details []string
	sayIf := func(isSaid bool, text string) {
		if isSaid {
			details = append(details, text)
		}
	}
	switch imp.State {
	case csvimport.Asking:
		return imp.Lacks(w.into)
	case csvimport.Checked:
		ignored := w.ignoredColumns(imp)
		sayIf(imp.Skipped == 0, w.Say(textNoErrors))
		sayIf(imp.Skipped > 0, w.willSkip(imp)+" "+w.Say(textMayRedo))
		sayIf(ignored != "", w.Say(textLeftOut, "{columns}", ignored))
		return append(details, w.notes(imp)...)
	case csvimport.Done:
		sayIf(imp.Skipped > 0, w.SayCount(textSkipped, imp.Skipped))
		sayIf(imp.Late > 0, w.SayCount(textLate, imp.Late))
	case csvimport.Cancelled, csvimport.Stopped:
		sayIf(imp.State == csvimport.Stopped, w.Say(textCauses[imp.Cause]))
		sayIf(imp.Stored == 0, w.Say(textNothing))
		sayIf(imp.Stored > 0, w.Say(textPartly, "{line}", strconv.Itoa(imp.ToRow)))
		sayIf(imp.Stored > 0 && imp.HasLinks, w.Say(textUnlinked))
	default:
		return []string{w.Say(textMayLeave)}
	}
	return details
}

func (w wording) willSkip(imp csvimport.Import) string {
	if imp.Rows == 1 {
		return w.Say(textSkipsAll)
	}
	return w.SayCount(textWillSkip, imp.Skipped, "{total}", w.Count(imp.Rows))
}

// ignoredColumns lists the columns that have cells and no field.
func (w wording) ignoredColumns(imp csvimport.Import) string {
	var names []string
	for i, column := range imp.Columns {
		if imp.Fields[i] == "" && len(column.Samples) > 0 {
			names = append(names, imp.ColumnName(w.Locale, i))
		}
	}
	return strings.Join(names, ", ")
}

// notes returns what holds for any file of a list.
func (w wording) notes(imp csvimport.Import) []string {
	var notes []string
	for _, f := range w.into.Fields() {
		if i := presetFor(imp, f); i >= 0 {
			notes = append(notes, w.Say(textPreset, "{label}", f.Label, "{value}", imp.Presets[i].Label))
		}
	}
	if omitted := w.into.Omitted(); len(omitted) > 0 {
		notes = append(notes, w.Say(textOmitted, "{labels}", strings.Join(omitted, ", ")))
	}
	return notes
}

// presetFor returns an index of the import's presets, or -1.
func presetFor(imp csvimport.Import, f rows.ImportField) int {
	return slices.IndexFunc(imp.Presets, func(p csvimport.Preset) bool { return p.Field == f.Name })
}

// heads lists the labels of the required fields, or of the others.
func (w wording) heads(imp csvimport.Import, areRequired bool) string {
	var labels []string
	for _, f := range w.into.Fields() {
		if (f.IsRequired && presetFor(imp, f) < 0) == areRequired {
			labels = append(labels, f.Label)
		}
	}
	return strings.Join(labels, ", ")
}

// format says how the file was read.
func (w wording) format(imp csvimport.Import) string {
	sentences := []string{
		w.SayCount(textFormat, imp.Rows, "{encoding}", imp.Format.Encoding, "{separator}", w.Say(textSeparators[imp.Format.Separator])),
		w.Say(textHeadIs, "{line}", strconv.Itoa(imp.Format.HeadRow)),
	}
	if imp.Format.Titles > 0 {
		sentences = append(sentences, w.Say(textTitles))
	}
	return strings.Join(sentences, " ")
}

// shownRange says which problems a page has.
func (w wording) shownRange(at rows.Position) string {
	first, last := (at.Number-1)*at.PerPage+1, min(at.Number*at.PerPage, at.Total)
	return w.Say(textRange, "{first}", w.Count(first), "{last}", w.Count(last), "{total}", w.Count(at.Total))
}

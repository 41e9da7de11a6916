package importpage

import (
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/table/internal/csvimport"
	"github.com/lockstep-go/lockstep/table/internal/importer"
	"github.com/lockstep-go/lockstep/table/internal/locale"
	"github.com/lockstep-go/lockstep/table/internal/rows"
)

// wording chooses the sentences about an import, in the language of its table.
type wording struct {
	*locale.Locale
	into *importer.Importer
	list string // its label
}

func (l *List) wordingIn(scope string) wording {
	into := l.Rows(scope)
	return wording{into.Locale, into, into.Locale.Own(l.Label)}
}

// status returns the heading of an import. It stays the same during a state, because screen readers announce each change.
func (w wording) status(imp csvimport.Import) string {
	switch written := imp.Stored + imp.Updated; imp.State {
	case csvimport.Asking:
		return w.Say(textAsking)
	case csvimport.Reading, csvimport.Preparing, csvimport.Checking:
		return w.Say(textChecking)
	case csvimport.Checked:
		return w.statusOfCheck(imp)
	case csvimport.Storing:
		return w.Say(textStoring)
	case csvimport.Linking:
		return w.Say(textLinking)
	case csvimport.Done:
		return w.SayCount(textDone, written)
	case csvimport.Undoing:
		return w.Say(textUndoing)
	case csvimport.Undone:
		return w.SayCount(textUndone, imp.TakenBack)
	case csvimport.Cancelled:
		return w.SayCount(textCancelled, written)
	default:
		return w.SayCount(textStopped, written)
	}
}

func (w wording) statusOfCheck(imp csvimport.Import) string {
	switch {
	case imp.New+imp.Changed > 0:
		return w.SayCount(textReady, imp.New+imp.Changed)
	case imp.Skipped == 0 && imp.Outdated > 0:
		return w.Say(textNothingToDo)
	case imp.Skipped == 0:
		return w.Say(textNothingNew)
	}
	return w.Say(textNoneFit)
}

// counts says what the check has found the rows to be.
func (w wording) counts(imp csvimport.Import) string {
	counts := w.Say(textCounts, "{new}", w.Count(imp.New), "{changed}", w.Count(imp.Changed), "{equal}", w.Count(imp.Equal), "{wrong}", w.Count(imp.Skipped))
	if imp.Outdated > 0 {
		counts += " " + w.Say(textOutdatedCount, "{count}", w.Count(imp.Outdated))
	}
	return counts
}

// result says what the check has found a row of the preview to be.
func (w wording) result(row csvimport.Sample) string {
	if row.Action == csvimport.Pass && len(row.Newer) > 0 {
		return w.Say(textOutdated)
	}
	return w.Say(textActions[row.Action])
}

// withoutField says what happens to the column at an index if it fills no field.
func (w wording) withoutField(imp csvimport.Import, index int) string {
	if index == imp.MarkColumn() {
		return w.Say(importer.TextMarkHead)
	}
	return w.Say(textLeaveOut)
}

// paragraphs collects the sentences that apply.
type paragraphs []string

func (p *paragraphs) addIf(isSaid bool, text string) {
	if isSaid {
		*p = append(*p, text)
	}
}

// details returns the paragraphs below the heading.
func (w wording) details(imp csvimport.Import, controls csvimport.Controls) (p paragraphs) {
	switch written := imp.Stored + imp.Updated; imp.State {
	case csvimport.Asking:
		return imp.Lacks(w.into, controls)
	case csvimport.Checked:
		return w.detailsOfCheck(imp)
	case csvimport.Done:
		p.addIf(imp.Updated > 0, w.Say(textAddedAndUpdated, "{added}", w.Count(imp.Stored), "{updated}", w.Count(imp.Updated)))
		if passed := imp.Rows - written - imp.Skipped - imp.Outdated; passed > 0 {
			p = append(p, w.SayCount(textPassed, passed))
		}
		p.addIf(imp.Outdated > 0, w.SayCount(textPassedOutdated, imp.Outdated))
		p.addIf(imp.Skipped > 0, w.SayCount(textSkipped, imp.Skipped))
		p.addIf(imp.Late > 0, w.SayCount(textLate, imp.Late))
	case csvimport.Cancelled, csvimport.Stopped:
		p.addIf(imp.State == csvimport.Stopped, w.Say(textCauses[imp.Cause]))
		p.addIf(written == 0, w.Say(textNothing))
		p.addIf(written > 0, w.Say(textPartly, "{line}", strconv.Itoa(imp.ToRow)))
		p.addIf(written > 0 && imp.HasLinks, w.Say(textUnlinked))
	case csvimport.Undone:
		p.addIf(imp.Cause != "", w.Say(textUndoStopped)+" "+w.Say(textCauses[imp.Cause]))
		p.addIf(imp.Kept > 0, w.SayCount(textKept, imp.Kept))
	default:
		return paragraphs{w.Say(textMayLeave)}
	}
	canUndo := imp.CanUndo() && imp.State != csvimport.Undone
	p.addIf(canUndo, w.undo(imp.Updated))
	p.addIf(!canUndo && imp.Updated > 0 && !w.into.CanRevert(), w.Say(textUpdatesStay))
	return p
}

func (w wording) detailsOfCheck(imp csvimport.Import) (p paragraphs) {
	p.addIf(imp.New == imp.Rows && imp.Equal == 0, w.Say(textNoErrors))
	p.addIf(imp.Equal > 0 && !imp.AddsEqual(), w.SayCount(textWillPass, imp.Equal))
	p.addIf(imp.Equal > 0 && imp.AddsEqual(), w.SayCount(textAreEqual, imp.Equal))
	p.addIf(imp.Skipped > 0, w.willSkip(imp)+" "+w.Say(textMayRedo))
	p = slices.Concat(p, imp.Omissions(w.into), w.notes(imp))
	p.addIf(imp.New+imp.Changed > 0 && imp.MayUndo, w.undo(imp.Changed))
	p.addIf(imp.New+imp.Changed > 0 && !imp.MayUndo, w.Say(textNoUndo))
	return p
}

// warnings returns what the user must not overlook before the import.
func (w wording) warnings(imp csvimport.Import) (p paragraphs) {
	isChecked, ignored := imp.State == csvimport.Checked, w.ignoredColumns(imp)
	p.addIf(imp.State.IsWaiting() && imp.Repeats != "", w.Say(textRepeats[imp.Repeats]))
	p.addIf(isChecked && imp.SinceExport > 0, w.SayCount(textSinceExport, imp.SinceExport)+" "+w.fateOfNewer(imp))
	p.addIf(isChecked && imp.SinceImport > 0, w.SayCount(textSinceImport, imp.SinceImport))
	p.addIf(isChecked && imp.Updatable > 0, w.SayCount(textUpdatable, imp.Updatable))
	p.addIf(isChecked && ignored != "", w.Say(textLeftOut, "{columns}", ignored))
	return p
}

// fateOfNewer says what an import does to the changes since its export.
func (w wording) fateOfNewer(imp csvimport.Import) string {
	switch {
	case imp.Contested > 0:
		return w.SayCount(textContested, imp.Contested)
	case imp.Replacing > 0:
		return w.SayCount(textReplacesNewer, imp.Replacing)
	}
	return w.Say(textNewerStay)
}

// uploaded returns "" if the time is not known. A shared render has no zone of a viewer.
func uploaded(imp csvimport.Import) string {
	if imp.Uploaded.IsZero() {
		return ""
	}
	return imp.Uploaded.Format("2006-01-02 15:04 MST")
}

// undo says what an undo can take back of an import with a number of updated rows.
func (w wording) undo(updated int) string {
	switch {
	case updated == 0:
		return w.Say(textUndoAdded)
	case w.into.CanRevert():
		return w.Say(textUndoAll)
	}
	return w.Say(textUndoAdded) + " " + w.Say(textUpdatesStay)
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
		if imp.Fields[i] == "" && len(column.Samples) > 0 && i != imp.MarkColumn() {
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
func presetFor(imp csvimport.Import, f importer.Field) int {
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

// shownRange says which rows of a listing a page has.
func (w wording) shownRange(at rows.Position) string {
	first, last := (at.Number-1)*at.PerPage+1, min(at.Number*at.PerPage, at.Total)
	return w.Say(textRange, "{first}", w.Count(first), "{last}", w.Count(last), "{total}", w.Count(at.Total))
}

package ledgertest

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/static/internal/ledgertest/testdata/office"
)

// check is the name of a check.
type check string

const (
	notLost            check = "not lost"
	notMisplaced       check = "not misplaced"
	notTwice           check = "not twice"
	inOrder            check = "in order"
	nothingOverwritten check = "nothing overwritten"
	onlyEntered        check = "only what was entered"
	whole              check = "whole"
	oneRecord          check = "one record of a dialog"
	notSilent          check = "not silent"
	opensNothingElse   check = "opens nothing else"
	neverAtRest        check = "comes to rest"
)

// fault is a broken check.
type fault struct {
	check  check
	text   string
	format string // of the text, which is the same for faults of one sort
}

func (l *ledger) fail(c check, format string, values ...any) {
	if l.fault == nil {
		l.fault = &fault{check: c, text: fmt.Sprintf(format, values...), format: format}
	}
}

// checkAtRest makes the checks that hold if no request, submit, autosave or visit is open.
func (l *ledger) checkAtRest() {
	l.checkNotLostOnPage()
	l.checkNotTwiceAtRest()
	l.checkNotSilent()
	l.link, l.next, l.hasLosses = "", "", false
	if !l.hasDoubts {
		l.submits = nil // they were refused, or taken for repeats
	}
	for _, w := range l.words {
		w.isSubmitted, w.isInherited = false, false
	}
}

// 1. Not lost: each word is in a commit, in its form or in the draft store, unless it is struck off. A quote strikes it off.

// checkNotLostOnPage does not look into the draft store, because a draft must return when its page does.
func (l *ledger) checkNotLostOnPage() {
	for _, w := range l.all() {
		if w.isOpen() && w.address == l.view.Address && w.user == l.view.User && !w.isShown(l.view) {
			l.fail(notLost, "%s is not stored, and its page has it neither in that form nor in a quote", w)
		}
	}
}

// checkNotLostAtTheEnd finds the words whose page the history no longer has.
func (l *ledger) checkNotLostAtTheEnd() {
	for _, w := range l.all() {
		if w.isOpen() && !strings.Contains(l.view.Storage, w.text) {
			l.fail(notLost, "%s is not stored, not in the draft store, and was never quoted", w)
		}
	}
}

// 2. Not misplaced: no word is in a commit or a field of another record or user.

func (l *ledger) checkNotMisplacedInCommit(c office.Commit) {
	l.checkNotMisplaced("a commit", place{c.Kind, c.Record}, c.User, fieldsOf(c.After))
}

func (l *ledger) checkNotMisplacedInView() {
	for _, f := range l.view.Forms {
		// Only the answer to a submit tells whether that has changed a hidden value, so formHasChanged comes with it.
		if !f.IsBusy || l.layout.Namings[f.Kind] != office.ByClient {
			l.checkNotMisplaced("the page", f.place, l.view.User, f.Fields)
		}
	}
	for _, w := range l.wordsIn(l.view.Text) {
		if w.commits == 0 && w.user != l.view.User {
			l.fail(notMisplaced, "%s is quoted to %q", w, l.view.User)
		}
	}
}

func (l *ledger) checkNotMisplaced(where string, at place, user string, fields []field) {
	for _, f := range fields {
		for _, w := range l.wordsIn(f.Value) {
			switch {
			case !slices.Contains(w.places, at) || w.field != f.Name:
				l.fail(notMisplaced, "%s is in %s, in %q of %s", w, where, f.Name, at)
			case slices.Contains(w.otherLines, f.Line):
				l.fail(notMisplaced, "%s is in %s, in another line", w, where)
			case w.user != user && (w.commits == 0 || at.Kind.Creates()):
				l.fail(notMisplaced, "%s is in %s of %s", w, where, user)
			}
		}
	}
}

// 3. Not twice: a word is in at most one created row. After its acceptance it is in no draft and in no empty form.

func (l *ledger) checkNotTwiceInCommit(c office.Commit) {
	text := textOf(fieldsOf(c.After))
	for _, w := range l.wordsIn(text) {
		if strings.Count(text, w.text) > 1 || c.Kind.Creates() && !w.mayStay && w.commits > 1+w.resubmits {
			l.fail(notTwice, "%s is stored twice", w)
		}
	}
}

func (l *ledger) checkNotTwiceAtRest() {
	for _, w := range l.all() {
		// The draft of a form that changes a record can have stored words beside new ones.
		if w.commits == 0 || w.isInDoubt || w.mayStay || w.isCorrected || w.isContinued || !w.places[0].Kind.Creates() {
			continue
		}
		if w.isShown(l.view) {
			l.fail(notTwice, "%s was accepted, and is still in its form", w)
		}
		if strings.Contains(l.view.Storage, w.text) {
			l.fail(notTwice, "%s was accepted, and is still in the draft store", w)
		}
	}
}

// 4. In order: a commit has all words and removals that the user made before its click, in its form and in the page's autosaves.

// checkInOrder takes the oldest click that explains a commit.
func (l *ledger) checkInOrder(c office.Commit) {
	at := place{c.Kind, c.Record}
	if c.Kind == office.Memo {
		return // it needs no click
	}
	reason := ""
	for i, s := range l.submits {
		if s.at != at {
			continue
		}
		if reason = l.contradiction(s, fieldsOf(c.After)); reason == "" {
			l.submits = slices.Delete(l.submits, i, i+1)
			return
		}
	}
	l.fail(inOrder, "%s has made a commit, but %s", at, reason)
}

// contradiction returns why a commit cannot be that of a submit, or "".
func (l *ledger) contradiction(s submit, stored []field) string {
	for _, w := range s.entered {
		isExcused := w.isExcused || w.places[0].Kind == office.Memo && l.canConflict(w.places[0])
		if w.isOpen() && !isExcused && !w.isIn(stored) {
			return fmt.Sprintf("%s before the click, is not stored yet", w)
		}
	}
	for _, w := range s.removed {
		if w.isIn(stored) {
			return fmt.Sprintf("it has the line of %s, which the user has removed before the click", w.text)
		}
	}
	return ""
}

// 5. Nothing overwritten: a colleague's word leaves the record of an edit form only after the user has seen it. A conflict needs a cause.

func (l *ledger) checkNothingOverwritten(c office.Commit) {
	for _, w := range l.wordsIn(textOf(fieldsOf(c.Before))) {
		if l.layout.IsEdit(c.Kind) && w.user == colleague && !w.isSeen && !w.isIn(fieldsOf(c.After)) {
			l.fail(nothingOverwritten, "%s was overwritten, and no page has shown it", w)
		}
	}
}

func (l *ledger) checkConflicts() {
	for _, f := range l.view.Forms {
		for _, name := range f.Conflicts {
			if !l.contested[formField{f.place, name}] {
				l.fail(nothingOverwritten, "%s shows a conflict at %q, which only this form has changed", f.place, name)
			}
		}
	}
}

// 6. Only what was entered: each commit has a submit that the user has meant. A repeated press adds none.

func (l *ledger) checkEntered(c office.Commit) {
	at := place{c.Kind, c.Record}
	isEmpty := c.Kind.Creates() && len(l.wordsIn(textOf(fieldsOf(c.After)))) == 0
	switch {
	case c.Kind == office.Memo: // it needs no click
	case isEmpty && !slices.ContainsFunc(l.submits, func(s submit) bool { return s.at == at && s.isBlank }):
		l.fail(onlyEntered, "%s has stored an empty row, which the user has not submitted", at)
	case !slices.ContainsFunc(l.submits, func(s submit) bool { return s.at == at }):
		l.fail(onlyEntered, "%s has made a commit, which the user has not submitted", at)
	}
}

// 7. Whole: a form that is left stores all texts that it had at a submit, and never only the part that was typed after an earlier one.

func (l *ledger) checkWhole(c office.Commit) {
	stored := fieldsOf(c.After)
	isStored := func(texts []*word) bool {
		return !slices.ContainsFunc(texts, func(w *word) bool { return !w.isErased && !w.isIn(stored) })
	}
	for _, w := range l.wordsIn(textOf(stored)) {
		if l.isLeft(c.Kind) && len(w.wholes) > 0 && !slices.ContainsFunc(w.wholes, isStored) {
			l.fail(whole, "%s is stored without the rest of %q", w, entriesOf(w.wholes[len(w.wholes)-1]))
		}
	}
}

// 8. One record of a dialog: a dialog with an address, which closes after its submit, stores one row each time that it is opened.

func (l *ledger) checkOneRecordOfADialog(c office.Commit) {
	words := l.wordsIn(textOf(fieldsOf(c.After)))
	i := slices.IndexFunc(words, func(w *word) bool { return w.commits == 0 && w.opening > 0 })
	if !l.storesOnce(c.Kind) || i < 0 {
		return
	}
	// Without an answer or its next page the dialog stays, and the user can decide to send it again.
	if l.storedIn[words[i].opening] && !l.hasLosses {
		l.fail(oneRecord, "%s is in a second row from the same dialog", words[i])
	}
	l.storedIn[words[i].opening] = true
}

// 9. Not silent: if a submitted text is not stored, the user sees it in a quote or in its form. A draft is not enough.

func (l *ledger) checkNotSilent() {
	for _, w := range l.all() {
		if w.isAwaited && w.isOpen() && !w.isInDoubt {
			l.fail(notSilent, "%s was submitted and is not stored, and no page has shown it since", w)
		}
	}
}

// 10. Opens nothing else: a repeated press leads to the page to which its first press leads.

// checkOpensNothingElse takes the view before the presses, and their control.
func (l *ledger) checkOpensNothingElse(before view, c control) {
	isCalm := before.isQuiet() && l.view.isQuiet() && !l.hasLosses // no other visit is under way, and none has to wait
	var wanted []string
	switch {
	case c.isLink() && isCalm:
		wanted = []string{c.Label}
	case c.isLink():
		wanted = []string{c.Label, before.Address}
	case isCalm:
		wanted = []string{before.Address, before.Behind, office.Done}
	default:
		return
	}
	if !slices.Contains(wanted, l.view.Address) {
		l.fail(opensNothingElse, "a repeated press on %q has led to %s", c.Label, l.view.Address)
	}
}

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
	l.link = ""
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
		if w.commits == 0 || w.isInDoubt || w.mayStay || !w.places[0].Kind.Creates() {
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
	reason := "the user has not submitted it"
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

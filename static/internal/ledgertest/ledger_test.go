package ledgertest

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/static/internal/ledgertest/testdata/office"
)

// formHasChanged is the alert that excuses an entry in the form of another record.
const formHasChanged = "This form has changed"

var fieldNames = []string{"text", "choice", "color", "lines"}

var wordPattern = regexp.MustCompile(`word\d+x`)

// word is an entry of a user or of the colleague.
type word struct {
	text       string
	user       string
	places     []place // where it was entered, and where the alert formHasChanged has shown it since
	field      string
	otherLines []int  // the stored lines that its form showed beside its own
	address    string // of the last page that has shown it in its form

	commits      int  // that have it
	isStruckOff  bool // its loss would be no surprise to the user
	isSeen       bool // a page has shown it
	isSubmitted  bool // since the last rest
	isInherited  bool // a further submit had it, also since the last rest
	isExcused    bool // its autosave can have failed, so a later submit need not follow it
	isInDoubt    bool // the user was told that its submit may or may not be stored
	mayStay      bool // in its form after its acceptance, where the user sees it and can send it again
	resubmits    int  // while it was in doubt, or after a correction
	removalState removalState
	isErased     bool // the user has overwritten it, or removed its line
	isCorrected  bool // the user has gone on in its form during its submit, and a form that is left then keeps the whole text
	isContinued  bool // the same for a submit that has waited for rows, and has taken the word after its click
	isAwaited    bool // it was submitted, and no page has shown since that it is not stored

	sentWith string    // the entries of its last submit, or "" if the user has since added or removed a line
	wholes   [][]*word // for each of its submits, all words in the form's texts
	opening  int       // of the dialog, at its last submit
}

// removalState says what has become of a click on Remove in the line of a word.
type removalState int

const (
	notRemoved removalState = iota
	removalAsked
	removalShown
)

// isOpen reports whether the user relies on the word although it is not stored.
func (w *word) isOpen() bool { return w.commits == 0 && !w.isStruckOff }

func (w *word) isIn(fields []field) bool { return strings.Contains(textOf(fields), w.text) }

// isShown reports whether the word is in its form.
func (w *word) isShown(v view) bool {
	return slices.ContainsFunc(w.places, func(at place) bool { return w.isIn(v.form(at).Fields) })
}

func (w *word) String() string {
	return fmt.Sprintf("%s, which %s has entered into %q in %s,", w.text, w.user, w.field, w.places[0])
}

// submit is a click on a submit button, and what the user had done before it.
type submit struct {
	at      place
	entered []*word // in its form, and in the page's forms that save themselves
	removed []*word // from its form
	isBlank bool    // the user has sent the form without a word that is new
}

// formField is a field of a form, or its list of lines.
type formField struct {
	place
	name string
}

// ledger follows each word through the views and commits of a round.
type ledger struct {
	layout  office.Layout
	words   map[string]*word
	made    int // words
	view    view
	user    string // who has signed in last
	commits int    // that the ledger has read
	link    string // the address to which the user is going by a link
	next    string // the address to which a submit in a dialog leads. It opens its page as a link does.
	detour  string // the next page of a sign-in that has interrupted no page: a link has led to it, or the user had a session
	submits []submit
	// contested are the fields that were stored from elsewhere than the form on the screen, and so can have a conflict.
	contested    map[formField]bool
	hasDoubts    bool           // a submit can be stored after a rest
	hasReordered bool           // the colleague has deleted or moved a record, so /first can have another one than the user sees
	removing     map[place]bool // the forms in which a click on Remove can still be waiting for its answer
	hasLosses    bool           // a request or an answer can have been lost since the last rest
	openings     int            // how often the order's dialog has appeared
	storedIn     map[int]bool   // the openings that have stored an order
	losesAnswers bool           // of the requests that begin during this step
	fault        *fault         // the first
}

func newLedger(layout office.Layout) *ledger {
	return &ledger{
		layout: layout, words: map[string]*word{}, user: "Ann",
		contested: map[formField]bool{}, removing: map[place]bool{}, storedIn: map[int]bool{},
	}
}

func (l *ledger) newWord() string {
	l.made++
	return fmt.Sprintf("word%02dx", l.made)
}

// all returns the words in the order of their numbers.
func (l *ledger) all() []*word {
	return l.wordsIn(strings.Join(slices.Sorted(maps.Keys(l.words)), " "))
}

// wordsIn returns the entries in a text.
func (l *ledger) wordsIn(text string) []*word {
	var words []*word
	for _, found := range wordPattern.FindAllString(text, -1) {
		if w := l.words[found]; w != nil {
			words = append(words, w)
		}
	}
	return words
}

// What the user does

func (l *ledger) noteEntry(text string, at place, field string) {
	l.keepChoices(at)
	if f := l.view.form(at); f.IsBusy && l.isLeft(at.Kind) && !l.storesOnce(at.Kind) {
		for _, w := range l.wordsIn(textOf(f.Fields)) {
			w.isContinued = !w.isSubmitted
		}
	}
	l.words[text] = &word{text: text, user: l.view.User, places: []place{at}, field: field, address: l.view.Address}
}

// keepChoices takes note that the user goes on in a form before it is reset. S48 then removes only its texts, or nothing if it is left.
func (l *ledger) keepChoices(at place) {
	for _, w := range l.wordsIn(textOf(l.view.form(at).Fields)) {
		w.mayStay = w.mayStay || w.isSubmitted && (w.field == "choice" || w.field == "color")
		w.isCorrected = w.isCorrected || w.isSubmitted && l.isLeft(at.Kind) && !l.storesOnce(at.Kind)
	}
}

// keepSubmitted takes note that a record has gone or moved, so the page may lack the forms of its open submits. On /first, that can be
// those of any record. S48 needs their rendering to remove their texts.
func (l *ledger) keepSubmitted(record string, isGone bool) {
	for _, w := range l.words {
		isFirst := strings.HasPrefix(l.view.Address, "/first") || strings.HasPrefix(w.address, "/first")
		w.mayStay = w.mayStay || w.isSubmitted && (isFirst || isGone && w.places[0].Record == record)
	}
}

// keepInherited takes note that a copy of the page has not come in 10 s, or has no forms because the session has ended. A submit that waits
// behind another one needs that copy to lose the other's texts.
func (l *ledger) keepInherited() {
	for _, w := range l.words {
		w.mayStay = w.mayStay || w.isInherited
	}
}

// strikeOff takes note that the user has given up the words in a text.
func (l *ledger) strikeOff(text string) {
	for _, w := range l.wordsIn(text) {
		w.isStruckOff = true
	}
}

func (l *ledger) strikeOffField(at place, name string) {
	l.strikeOff(textOf(named(l.view.form(at).Fields, name)))
}

// erase takes note that the user takes the words in a text out of their form.
func (l *ledger) erase(text string) {
	for _, w := range l.wordsIn(text) {
		w.isStruckOff, w.isErased = true, true
	}
}

func (l *ledger) noteRemoval(at place, text string) {
	l.noteReshaping(at)
	l.removing[at] = true
	l.erase(text)
	for _, w := range l.wordsIn(text) {
		w.removalState = removalAsked
	}
}

// noteReshaping takes note of a click on Add or Remove, after which a submit is no longer the same as the one before.
func (l *ledger) noteReshaping(at place) {
	for _, w := range l.wordsIn(textOf(l.view.form(at).Fields)) {
		w.sentWith = ""
	}
}

// noteSubmit takes note of a click on a form's button. typed is what the user has entered since the last view.
func (l *ledger) noteSubmit(at place, typed string) {
	l.keepChoices(at)
	s := submit{at: at, entered: l.wordsIn(textOf(l.view.form(at).Fields) + typed)}
	s.isBlank = l.isBlank(at, s.entered)
	l.noteEntries(at, s.entered)
	if l.storesOnce(at.Kind) {
		l.next = l.view.Behind
	}
	for _, w := range s.entered {
		w.isSubmitted, w.isInherited = true, w.isSubmitted
		w.mayStay = w.mayStay || l.hasReordered && strings.HasPrefix(l.view.Address, "/first")
		if w.isInDoubt {
			w.resubmits++
		}
	}
	if memo := l.view.form(place{office.Memo, at.Record}); at.Kind != office.Memo {
		s.entered = append(s.entered, l.wordsIn(textOf(memo.Fields))...)
	}
	for _, w := range l.all() {
		if w.removalState != notRemoved && slices.Contains(w.places, at) {
			s.removed = append(s.removed, w)
		}
	}
	l.submits = append(l.submits, s)
}

// isBlank reports whether a submit with some words can store a record without any. A submit loses the words of the one before it, if
// its form stays and the user has changed something.
func (l *ledger) isBlank(at place, entered []*word) bool {
	return !slices.ContainsFunc(entered, func(w *word) bool {
		isPassedOn := w.isSubmitted && w.sentWith != entriesOf(entered) && !l.isLeft(at.Kind)
		return !w.isErased && !l.canBeRemoved(w) && !isPassedOn
	})
}

// canBeRemoved reports whether the user can have typed a word into a line after a click on its Remove.
func (l *ledger) canBeRemoved(w *word) bool { return w.field == "lines" && l.removing[w.places[0]] }

// noteEntries takes note of the words that the user submits together.
func (l *ledger) noteEntries(at place, entered []*word) {
	texts := slices.DeleteFunc(slices.Clone(entered), func(w *word) bool { return w.field != "text" && w.field != "lines" || l.canBeRemoved(w) })
	for _, w := range entered {
		if w.isCorrected && !w.isInDoubt && (w.sentWith != entriesOf(entered) || !l.view.form(at).IsBusy) {
			w.resubmits++
		}
		w.sentWith, w.wholes, w.opening = entriesOf(entered), append(w.wholes, texts), l.openings
	}
	for _, w := range texts {
		w.isAwaited = true
	}
}

// entriesOf returns a text by which the words of two submits can be compared.
func entriesOf(words []*word) string {
	var texts []string
	for _, w := range words {
		texts = append(texts, w.text)
	}
	slices.Sort(texts)
	return strings.Join(slices.Compact(texts), " ")
}

// isLeft reports whether a form creates a row and then closes its dialog or leads to another page.
func (l *ledger) isLeft(kind office.Kind) bool {
	return kind == office.Comment || kind == office.Order && l.layout.OrderLeaves
}

// storesOnce reports whether a form that is left is in a dialog with an address.
func (l *ledger) storesOnce(kind office.Kind) bool {
	return kind == office.Order && l.layout.OrderLeaves && l.layout.HasModal
}

// noteLink takes note of a click on a link, or with "" of another way to a page.
func (l *ledger) noteLink(address string) { l.link, l.next = address, "" }

// noteSignIn takes note that a sign-in opens its next page as a link does, if it is a detour.
func (l *ledger) noteSignIn() {
	if next := l.view.next(); next == l.detour {
		l.link = next
	}
	l.detour = ""
}

// excuseAutosaves takes note that the waiting autosaves can fail.
func (l *ledger) excuseAutosaves() {
	for _, w := range l.words {
		w.isExcused = w.isExcused || w.places[0].Kind == office.Memo
	}
}

// What follows from it

// observe takes the view and the log of commits after a step, and makes the checks that always hold. user is who is signed in, or "".
func (l *ledger) observe(v view, log []office.Commit, user string) {
	l.followAlerts(v)
	if v.Timeouts > l.view.Timeouts {
		l.keepInherited()
	}
	l.strikeOff(v.Text) // what is quoted
	if slices.ContainsFunc(v.Forms, func(f form) bool { return f.HasFailed }) {
		l.excuseAutosaves()
	}
	for _, c := range log[l.commits:] {
		l.readCommit(c)
	}
	l.commits = len(log)
	l.followUser(v, user)
	l.followPage(v, user)
	l.followDialog(v)
	if v.isQuiet() {
		clear(l.removing)
	}
	l.view = v
	l.checkNotMisplacedInView()
	l.checkConflicts()
}

// followAlerts lets entries pass to another record if the user is told.
func (l *ledger) followAlerts(v view) {
	if !v.says(formHasChanged) {
		return
	}
	for _, f := range v.Forms {
		for _, w := range l.wordsIn(textOf(f.Fields)) {
			if w.places[0].Kind == f.Kind && !slices.Contains(w.places, f.place) && l.layout.Namings[f.Kind] == office.ByClient {
				w.places = append(w.places, f.place)
			}
		}
	}
}

func (l *ledger) readCommit(c office.Commit) {
	at := place{c.Kind, c.Record}
	before, after := fieldsOf(c.Before), fieldsOf(c.After)
	if c.User == colleague && c.Kind != office.Details && c.Kind != office.Memo {
		return
	}
	if c.User == colleague {
		for _, f := range after {
			if wordPattern.MatchString(f.Value) && len(l.wordsIn(f.Value)) == 0 {
				l.words[f.Value] = &word{text: f.Value, user: colleague, places: []place{at}, field: f.Name}
			}
		}
	} else {
		l.checkNotMisplacedInCommit(c)
		l.checkEntered(c)
		l.checkWhole(c)
		l.checkOneRecordOfADialog(c)
		l.checkInOrder(c)
		l.checkNothingOverwritten(c)
	}
	for _, w := range l.wordsIn(textOf(after)) {
		w.commits++
	}
	l.checkNotTwiceInCommit(c)

	for _, name := range fieldNames {
		isChanged := !slices.Equal(named(before, name), named(after, name))
		if isChanged && c.Before.ID != "" && (c.User == colleague || l.isBeyondE3(c, name) || l.hasOtherCopy(at, name, after)) {
			l.contested[formField{at, name}] = true
		}
	}
}

// canConflict reports whether a conflict can refuse the submits of a form, which the page need not show yet.
func (l *ledger) canConflict(at place) bool {
	return l.layout.IsEdit(at.Kind) && slices.ContainsFunc(fieldNames, func(name string) bool { return l.contested[formField{at, name}] })
}

// isBeyondE3 reports whether the form cannot know the user's own commit: an actor has given a line its id, or the answer can be lost.
func (l *ledger) isBeyondE3(c office.Commit, name string) bool {
	isNew := func(line office.Line) bool {
		return !slices.ContainsFunc(c.Before.Lines, func(old office.Line) bool { return old.ID == line.ID })
	}
	return l.losesAnswers || name == "lines" && slices.ContainsFunc(c.After.Lines, isNew)
}

// hasOtherCopy reports whether the user's own commit can conflict with a field: the form on the screen has not made it, or a draft has
// other entries or rows for that field.
func (l *ledger) hasOtherCopy(at place, name string, stored []field) bool {
	shown := l.view.form(at)
	return shown.Kind == "" || slices.ContainsFunc(l.all(), func(w *word) bool {
		isElsewhere := w.user != colleague && !w.isIn(shown.Fields) && (w.isOpen() || w.isIn(stored))
		return w.places[0] == at && w.field == name && (isElsewhere || strings.Contains(l.view.Storage, w.text))
	})
}

// followUser strikes off the words of a user who has left, and those that a question or an unknown outcome concerns.
func (l *ledger) followUser(v view, user string) {
	hasAgreed := v.Questions > l.view.Questions
	hasDoubts := hasAgreed || v.says(resendButton) || user == "" || v.isSignIn()
	l.hasDoubts = l.hasDoubts || hasDoubts
	if user == "" {
		l.excuseAutosaves()
	} else {
		l.user = user
	}
	for _, w := range l.words {
		isSent := w.isSubmitted || w.places[0].Kind == office.Memo
		w.isInDoubt = w.isInDoubt || hasDoubts && w.isSubmitted
		if hasAgreed && isSent { // the page has ended before the answer
			l.contested[formField{w.places[0], w.field}] = true
		}
		if w.user != l.user || hasAgreed && (isSent || w.isShown(l.view) || w.address == l.view.Address) {
			w.isStruckOff = true
		}
	}
}

// followPage takes note of where the page shows each word.
func (l *ledger) followPage(v view, user string) {
	if v.isSignIn() && (v.next() == l.link || user != "") {
		l.detour = v.next()
	}
	isOpenedByLink := v.Address == l.link || v.Address == l.next
	if isOpenedByLink {
		l.link, l.next = "", ""
	}
	for _, w := range l.words {
		isShown, isQuoted := w.isShown(v), v.says(w.text)
		w.isSeen = w.isSeen || isShown || isQuoted
		if isOpenedByLink && !isShown && w.address == v.Address {
			w.isStruckOff = true
		}
		if w.isSubmitted && l.view.form(w.places[0]).IsBusy && v.form(w.places[0]).Kind == "" {
			l.contested[formField{w.places[0], w.field}] = true // its draft has the tokens from before the answer
		}
		alerts := v.form(w.places[0]).Alerts
		hasNewAlert := alerts != "" && alerts != l.view.form(w.places[0]).Alerts
		switch {
		case isShown && (w.removalState == removalShown || v.isQuiet() || hasNewAlert || v.Address != w.address):
			w.removalState = notRemoved // the user sees that the line is there, or why its Remove has failed
		case !isShown && w.removalState == removalAsked:
			w.removalState = removalShown
		}
		if isShown {
			w.address = v.Address
			w.isAwaited = w.isAwaited && v.form(w.places[0]).IsBusy && alerts == ""
		}
	}
	for _, f := range v.Forms {
		l.followLines(f)
	}
}

// followDialog counts how often the order's form appears.
func (l *ledger) followDialog(v view) {
	for _, f := range v.Forms {
		if f.Kind == office.Order && (l.view.form(f.place).Kind == "" || v.Address != l.view.Address || v.Document != l.view.Document) {
			l.openings++
		}
	}
}

// followLines takes note of the lines in which a new word must never be.
func (l *ledger) followLines(f form) {
	lines := named(f.Fields, "lines")
	for _, own := range lines {
		for _, w := range l.wordsIn(own.Value) {
			if w.otherLines != nil {
				continue
			}
			w.otherLines = []int{}
			for _, other := range lines {
				if other.Line != 0 && other.Line != own.Line {
					w.otherLines = append(w.otherLines, other.Line)
				}
			}
		}
	}
}

package invoicetest_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// Each text and each file has a word of its own, so a stored value tells who has entered it and where.

var wordPattern = regexp.MustCompile(`\b[abs]\d+\b`)

type entry struct {
	user, cell string
	rowID      string // "" if its row had none
	wasStored  bool
	wasGivenUp bool // in a conflict
	mayRepeat  bool // its row was new in a submit without an answer, so the user does not know whether it was stored
}

// knowledge is what one user has seen and decided.
type knowledge struct {
	replaced    map[string]bool // the words that they have typed over, removed with a row, or overruled
	removed     map[string]bool // the ids and the words of the rows that they have removed
	mayAddAgain bool            // they have kept a row that is stored already, or that the other has removed
	hasAdded    bool            // a save of theirs has added a row, which their form can still show without its id
}

type ledger struct {
	entries map[string]*entry // by word
	users   map[string]*knowledge
	faults  []string
}

func newLedger(users ...string) *ledger {
	l := &ledger{entries: map[string]*entry{}, users: map[string]*knowledge{}}
	for _, user := range users {
		l.users[user] = &knowledge{replaced: map[string]bool{}, removed: map[string]bool{}}
	}
	return l
}

func (l *ledger) fail(format string, args ...any) {
	l.faults = append(l.faults, fmt.Sprintf(format, args...))
}

// newWord returns a word for a cell, which replaces what the user sees there.
func (l *ledger) newWord(user, rowID, cell, shown string) string {
	word := fmt.Sprint(user, len(l.entries))
	l.entries[word] = &entry{user: user, cell: cell, rowID: rowID}
	if known := l.users[user]; known != nil {
		known.replaced[wordPattern.FindString(shown)] = true
	}
	return word
}

func (l *ledger) noteRemoval(user string, row shownRow) {
	for _, text := range []string{row.ID, row.Item, row.Qty} {
		if text != "" {
			l.users[user].removed[text], l.users[user].replaced[text] = true, true
		}
	}
}

func (l *ledger) noteUnanswered(sent view) {
	for _, row := range sent.Rows {
		for _, word := range []string{row.Item, row.Qty} {
			if e := l.entries[word]; e != nil && row.ID == "" {
				e.mayRepeat = true
			}
		}
	}
}

// noteKept notes that a user has answered a message with "Keep mine".
func (l *ledger) noteKept(user, message string) {
	for _, word := range wordPattern.FindAllString(message, -1) {
		l.users[user].replaced[word] = true
	}
	if strings.Contains(message, "saved already") || strings.Contains(message, "has removed row") {
		l.users[user].mayAddAgain = true
	}
}

// checkGivenUp checks that "Use the saved value" has taken only entries of the rows that its message has named.
func (l *ledger) checkGivenUp(user, message string, before, after view) {
	for i, row := range before.Rows {
		isNamed := regexp.MustCompile(fmt.Sprintf(`(?i)\brow %d\b`, i+1)).MatchString(message)
		for _, word := range []string{row.Item, row.Qty} {
			if e := l.entries[word]; e != nil && e.user == user && !e.wasStored && !slices.Contains(after.words(), word) {
				if e.wasGivenUp = true; !isNamed {
					l.fail("%s has lost %s, which was not disputed", user, word)
				}
			}
		}
	}
}

// words returns those that the fields show.
func (v view) words() []string { return wordPattern.FindAllString(v.String()+" "+v.Note, -1) }

// checkSaved checks that each entry of an accepted form has been stored.
func (l *ledger) checkSaved(user string, sent view) {
	for _, word := range sent.words() {
		if e := l.entries[word]; e.user == user && !e.wasStored {
			l.fail("%s was accepted and is not stored", word)
		}
	}
}

// checkCommit checks that a commit has changed only what its user has touched, and nothing that they have not seen.
func (l *ledger) checkCommit(user string, before, after invoice) {
	l.checkCell(user, "", "note", before.Note, after.Note)
	l.checkCell(user, "", "scan", wordPattern.FindString(before.Scan.Name), wordPattern.FindString(after.Scan.Name))
	last := -1
	for _, old := range before.Lines {
		i := slices.IndexFunc(after.Lines, func(l line) bool { return l.ID == old.ID })
		if i < 0 {
			l.checkRemoval(user, old)
			continue
		}
		if i < last {
			l.fail("%s has moved row %s", user, old.ID)
		}
		last = i
		l.checkCell(user, old.ID, "item", old.Item, after.Lines[i].Item)
		l.checkCell(user, old.ID, "qty", old.Qty, after.Lines[i].Qty)
	}
	for _, row := range after.Lines {
		if !slices.ContainsFunc(before.Lines, func(l line) bool { return l.ID == row.ID }) {
			l.checkAddition(user, row, before)
		}
	}
	for _, word := range wordPattern.FindAllString(after.String()+" "+after.Note, -1) {
		l.entries[word].wasStored = true
	}
}

func (l *ledger) checkCell(user, rowID, cell, old, now string) {
	switch e := l.entries[now]; {
	case old == now:
	case e == nil || e.user != user || e.wasGivenUp:
		l.fail("%s has replaced %s by %q, which is no entry of theirs", user, old, now)
	case e.cell != cell || e.rowID != "" && e.rowID != rowID && !l.users[user].mayAddAgain:
		l.fail("%s has got into %s of row %s", now, cell, rowID)
	default:
		l.checkSeen(user, old)
	}
}

func (l *ledger) checkSeen(user, word string) {
	if e := l.entries[word]; e != nil && e.user != user && !l.users[user].replaced[word] {
		l.fail("%s has replaced or removed %s, which they have not seen", user, word)
	}
}

func (l *ledger) checkRemoval(user string, row line) {
	if removed := l.users[user].removed; !removed[row.ID] && !removed[row.Item] && !removed[row.Qty] {
		l.fail("row %s is gone, and %s has not removed it", row.ID, user)
	}
	l.checkSeen(user, row.Item)
	l.checkSeen(user, row.Qty)
}

func (l *ledger) checkAddition(user string, row line, before invoice) {
	l.users[user].hasAdded = true
	isOwn, isOld := false, false
	for _, word := range []string{row.Item, row.Qty} {
		if e := l.entries[word]; e != nil {
			isRepeat := e.mayRepeat && !slices.Contains(wordPattern.FindAllString(before.String(), -1), word)
			isOwn, isOld = isOwn || e.user == user && !e.wasGivenUp, isOld || e.wasStored && !isRepeat
		}
	}
	if !isOwn || isOld && !l.users[user].mayAddAgain {
		l.fail("%s has added %s:%s, which is no new row of theirs", user, row.Item, row.Qty)
	}
}

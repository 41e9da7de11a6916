package merge

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/sergi/go-diff/diffmatchpatch"
)

// leastLikeness is the share of their words that two lines need in common to count as one line that was changed.
const leastLikeness = 0.5

// edit replaces the old lines from start up to end.
type edit struct {
	start, end int
	lines      []line
}

// insertsDeclarations reports whether the edit only adds lines outside of all blocks.
func (e edit) insertsDeclarations() bool {
	first := slices.IndexFunc(e.lines, func(l line) bool { return !l.isBlank() })
	return e.start == e.end && first >= 0 && e.lines[first].indentation() == 0 && !e.lines[first].closesBlock()
}

// editsOf returns what turns the old lines into the changed ones, with an edit of its own for each line that is altered. kept is like old,
// but each line that has no edit is aligned as in the changed text.
func editsOf(old, changed []line) (edits []edit, kept []line) {
	kept = slices.Clone(old)
	var last hunk
	for _, h := range diff(keysOf(old), keysOf(changed)) {
		copy(kept[last.end:h.start], changed[last.to:])
		edits, last = append(edits, refine(kept, changed, h)...), h
	}
	copy(kept[last.end:], changed[last.to:])
	return edits, kept
}

// refine splits a hunk at the two lines that are most alike, and then splits both rests.
func refine(kept, changed []line, h hunk) []edit {
	if h.start == h.end && h.from == h.to {
		return nil
	}
	before, after, best := -1, -1, leastLikeness
	for i := h.start; i < h.end; i++ {
		for j := h.from; j < h.to; j++ {
			if share := likeness(kept[i], changed[j]); share > best {
				before, after, best = i, j, share
			}
		}
	}
	if before < 0 {
		return []edit{{h.start, h.end, changed[h.from:h.to]}}
	}
	edits := refine(kept, changed, hunk{h.start, before, h.from, after})
	if equal(kept[before:before+1], changed[after:after+1]) { // only the start of its block has changed
		kept[before] = changed[after]
	} else {
		edits = append(edits, edit{before, before + 1, changed[after : after+1]})
	}
	return append(edits, refine(kept, changed, hunk{before + 1, h.end, after + 1, h.to})...)
}

// likeness returns the share of their words that two lines have in common.
func likeness(a, b line) float64 {
	if a.isBlank() || a.closesBlock() != b.closesBlock() {
		return 0
	}
	rest := slices.Clone(b.key)
	for _, word := range a.key {
		if i := slices.Index(rest, word); i >= 0 {
			rest = slices.Delete(rest, i, i+1)
		}
	}
	return 2 * float64(len(b.key)-len(rest)) / float64(len(a.key)+len(b.key))
}

func keysOf(lines []line) []string {
	keys := make([]string, len(lines))
	for i, l := range lines {
		keys[i] = strings.Join(l.key, " ")
	}
	return keys
}

// hunk replaces old[start:end] by changed[from:to].
type hunk struct{ start, end, from, to int }

// diff returns the shortest list of changes between two lists.
func diff(old, changed []string) []hunk {
	const firstRune = 0x10000 // the library compares runes, and some of the lower ones are not valid
	known := map[string]rune{}
	encode := func(items []string) (runes []rune) {
		for _, item := range items {
			if known[item] == 0 {
				known[item] = firstRune + rune(len(known))
			}
			runes = append(runes, known[item])
		}
		return runes
	}
	differ := diffmatchpatch.New()
	differ.DiffTimeout = 0 // the result must not depend on the machine's speed

	var hunks []hunk
	var open hunk
	for _, d := range append(differ.DiffMainRunes(encode(old), encode(changed), false), diffmatchpatch.Diff{Type: diffmatchpatch.DiffEqual}) {
		switch count := utf8.RuneCountInString(d.Text); d.Type {
		case diffmatchpatch.DiffDelete:
			open.end += count
		case diffmatchpatch.DiffInsert:
			open.to += count
		default:
			if open.start < open.end || open.from < open.to {
				hunks = append(hunks, open)
			}
			open = hunk{open.end + count, open.end + count, open.to + count, open.to + count}
		}
	}
	return hunks
}

// Diff returns the changes of a file as the manual prints them: with "+" and "-" before the lines, and "@@" between two places.
// Each place begins with the line before it that is not blank. The result is "" if the texts are Equal.
func Diff(name, oldText, nextText string) string {
	old := linesOf(oldText)
	edits, _ := editsOf(old, linesOf(nextText))
	var text strings.Builder
	write := func(sign string, lines []line) {
		for _, l := range lines {
			text.WriteString(sign + l.text)
		}
	}
	done := 0
	for i, e := range edits {
		context := max(e.start-1, done)
		for context > done && old[context].isBlank() {
			context--
		}
		if i == 0 {
			text.WriteString("+++ " + name + "\n")
		} else if context > done {
			text.WriteString("@@\n")
		}
		write(" ", old[context:e.start])
		write("-", old[e.start:e.end])
		write("+", e.lines)
		done = e.end
	}
	return text.String()
}

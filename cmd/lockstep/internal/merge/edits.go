package merge

import (
	"slices"
	"unicode/utf8"

	"github.com/sergi/go-diff/diffmatchpatch"
)

// leastLikeness is the likeness above which two lines count as one line that was changed.
const leastLikeness = 0.4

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
	whole := hunk{0, len(old), 0, len(changed)}
	for _, exact := range split(kept, changed, whole, line.keyAtItsDepth) { // of two equal lines, that at the same depth is the old one
		for _, h := range split(kept, changed, exact, line.keyAtAnyDepth) {
			edits = append(edits, refine(kept, changed, h)...)
		}
	}
	return edits, kept
}

// wholeEditsOf is editsOf with one edit for all neighboring lines that differ in more than their alignment.
func wholeEditsOf(old, changed []line) (edits []edit, kept []line) {
	kept = slices.Clone(old)
	for _, h := range split(kept, changed, hunk{0, len(old), 0, len(changed)}, line.unaligned) {
		edits = append(edits, edit{h.start, h.end, changed[h.from:h.to]})
	}
	return edits, kept
}

// split returns the parts of a hunk in which the keys of the lines differ, and copies the other lines to kept.
func split(kept, changed []line, h hunk, key func(line) string) []hunk {
	keysOf := func(lines []line) (keys []string) {
		for _, l := range lines {
			keys = append(keys, key(l))
		}
		return keys
	}
	parts := diff(keysOf(kept[h.start:h.end]), keysOf(changed[h.from:h.to]))
	last := hunk{end: h.start, to: h.from}
	for i, part := range parts {
		parts[i] = hunk{h.start + part.start, h.start + part.end, h.from + part.from, h.from + part.to}
		copy(kept[last.end:parts[i].start], changed[last.to:])
		last = parts[i]
	}
	copy(kept[last.end:h.end], changed[last.to:])
	return parts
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

// likeness returns the share of their names and texts that two lines have in common.
func likeness(a, b line) float64 {
	if a.isBlank() || a.closesBlock() != b.closesBlock() {
		return 0
	}
	ofA, ofB := a.names(), b.names()
	rest := slices.Clone(ofB)
	for _, name := range ofA {
		if i := slices.Index(rest, name); i >= 0 {
			rest = slices.Delete(rest, i, i+1)
		}
	}
	return 2 * float64(len(ofB)-len(rest)) / float64(max(len(ofA)+len(ofB), 1))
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

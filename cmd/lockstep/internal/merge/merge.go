// Package merge carries a change into files that their owner has edited: [Strict] that of the starter, and [Package] new fields.
//
//	for _, f := range merge.Package(old, own, next) {
//		if len(f.Conflicts) == 0 {
//			write(f.Name, f.Content)
//		}
//	}
//
// Generated code consists of lists, such as fields, checks and cells, and both the owner and the generator append to them. Git calls each
// such pair a conflict. Here, two changes conflict only if they alter the same words of a line, or if one lies within lines that the other
// has replaced. Alignment and indentation count as no change.
//
// merge.go combines the edits that edits.go finds in the lines of line.go. package.go follows a declaration that the owner has moved, and
// imports.go completes the imports.
package merge

import (
	"cmp"
	"go/format"
	"slices"
	"strings"
)

// The labels of the markers around a conflict.
const (
	OwnLabel  = "yours"
	NextLabel = "new code"
)

const firstMarker = "<<<<<<< " + OwnLabel + "\n"

// Text returns own with the changes from old to next. Markers enclose each conflict, as after "git merge". Lines end with "\n".
func Text(oldText, ownText, nextText string) string {
	old := linesOf(oldText)
	ownEdits, kept := editsOf(old, linesOf(ownText))
	nextEdits, _ := editsOf(old, linesOf(nextText))
	return combine(kept, regionsOf(ownEdits, nextEdits), func(r region) string {
		own, next := r.apply(kept, r.own), r.apply(old, r.next)
		if text, ok := r.resolve(old[r.start:r.end], own, next); ok {
			return text
		}
		return withMarkers(textOf(own), textOf(next))
	})
}

func withMarkers(own, next string) string {
	return firstMarker + own + "=======\n" + next + ">>>>>>> " + NextLabel + "\n"
}

// Strict merges any text file of the starter, and reports whether it has no conflict. The starter has the checks of sign-in and rights, in
// which the order of two new lines matters. So unlike Text, it combines no two changes of one line or at one place. It formats Go code.
func Strict(name string, oldText, ownText, nextText []byte) (merged []byte, isClean bool) {
	old, own, next := linesOf(string(oldText)), linesOf(string(ownText)), linesOf(string(nextText))
	ownEdits, kept := wholeEditsOf(old, own)
	nextEdits, _ := wholeEditsOf(old, next)
	isClean = true
	merged = []byte(combine(kept, regionsOf(ownEdits, nextEdits), func(r region) string {
		switch own, next := r.apply(kept, r.own), r.apply(old, r.next); {
		case len(r.own) == 0:
			return textOf(next)
		case len(r.next) == 0, equal(own, next):
			return textOf(own)
		default:
			isClean = false
			return withMarkers(textOf(own), textOf(next))
		}
	}))
	if code, err := format.Source(merged); err == nil && strings.HasSuffix(name, ".go") { // otherwise the markers or the compiler show why
		merged = code
	}
	return merged, isClean
}

// Equal reports whether two texts differ at most in the spaces between their words.
func Equal(a, b string) bool { return equal(linesOf(a), linesOf(b)) }

// region is a range of the old lines, with the edits of both sides that depend on each other there.
type region struct {
	start, end int
	own, next  []edit
}

// combine returns the kept lines, with a text in place of each region.
func combine(kept []line, regions []region, textFor func(region) string) string {
	var merged strings.Builder
	done := 0
	for _, r := range regions {
		merged.WriteString(textOf(kept[done:r.start]) + textFor(r))
		done = r.end
	}
	return merged.String() + textOf(kept[done:])
}

// regionsOf groups the edits that share a line, that insert at the same place, or of which one inserts within the other.
func regionsOf(own, next []edit) []region {
	var single []region
	for _, e := range own {
		single = append(single, region{start: e.start, end: e.end, own: []edit{e}})
	}
	for _, e := range next {
		single = append(single, region{start: e.start, end: e.end, next: []edit{e}})
	}
	slices.SortStableFunc(single, func(a, b region) int { return cmp.Or(a.start-b.start, a.end-b.end) })
	var regions []region
	for _, r := range single {
		if i := len(regions) - 1; i >= 0 && (r.start < regions[i].end || r.end == regions[i].start) {
			last := regions[i]
			regions[i] = region{last.start, max(last.end, r.end), append(last.own, r.own...), append(last.next, r.next...)}
		} else {
			regions = append(regions, r)
		}
	}
	return regions
}

// apply returns the lines that one side has in the region.
func (r region) apply(old []line, edits []edit) []line {
	var lines []line
	done := r.start
	for _, e := range edits {
		lines, done = slices.Concat(lines, old[done:e.start], e.lines), e.end
	}
	return append(lines, old[done:r.end]...)
}

// resolve returns the text of the region with the edits of both sides, and reports whether there is one.
func (r region) resolve(old, own, next []line) (string, bool) {
	switch {
	case len(r.own) == 0: // lines that the owner has put into a block, such as a guard, must not turn up outside of it
		return textOf(next), len(next) > 0 || slices.EqualFunc(old, own, func(a, b line) bool { return a.indentation() == b.indentation() })
	case len(r.next) == 0, equal(own, next):
		return textOf(own), true
	case len(old) == 0:
		return textOf(joinInsertions(own, next)), true
	case len(old) == 1 && len(own) == 1 && len(next) == 1 && likeness(old[0], own[0]) > leastLikeness:
		return mergeWords(old[0], own[0], next[0])
	case len(own) > 0:
		return "", false
	}
	var declarations []line // the owner has removed the region, or has moved its declarations
	for _, e := range r.next {
		if len(e.lines) > 0 && !e.insertsDeclarations() {
			return "", false
		}
		declarations = append(declarations, e.lines...)
	}
	return textOf(declarations), true
}

// joinInsertions orders the lines that both sides have inserted at one place. The owner's come first, unless the new lines would then lie
// in a block that is not theirs, or behind a return.
func joinInsertions(own, next []line) []line {
	switch {
	case contains(own, next):
		return own
	case len(own) < len(next) && equal(own, next[:len(own)]):
		return slices.Concat(own, next[len(own):])
	case depthOf(next) < 0 && depthOf(own) < 0 && equal(own[len(own)-1:], next[len(next)-1:]): // both have given the line before a block
		return slices.Concat(own[:len(own)-1], next)
	case depthOf(next) < 0:
		return slices.Concat(next, own)
	}
	at, least := 0, 0
	for i, l := range own {
		if !l.isBlank() && l.bareWords()[0] == "return" && depthOf(own) >= 0 {
			break
		}
		if depth := depthOf(own[:i+1]); depth <= least && !l.isComment() { // a comment belongs to the line below it
			at, least = i+1, depth
		}
	}
	return slices.Concat(own[:at], next, own[at:])
}

// mergeWords combines two changes of one line, if an unchanged word lies between them.
func mergeWords(old, own, next line) (string, bool) {
	words := slices.Clone(own.words)
	ownHunks := diff(old.bareWords(), own.bareWords())
	for _, h := range slices.Backward(diff(old.bareWords(), next.bareWords())) {
		shift, isMade := 0, false
		for _, other := range ownHunks {
			switch {
			case other.end < h.start:
				shift = other.to - other.end
			case other.start > h.end:
			case other.start == h.start && other.end == h.end && slices.Equal(own.bareWords()[other.from:other.to], next.bareWords()[h.from:h.to]):
				isMade = true
			default:
				return "", false
			}
		}
		if !isMade {
			after := min(1, len(old.words)-h.end) // the next word is unchanged, but the space before it may be new
			words = slices.Replace(words, h.start+shift, h.end+shift+after, next.words[h.from:h.to+after]...)
		}
	}
	return strings.Join(words, "") + "\n", true
}

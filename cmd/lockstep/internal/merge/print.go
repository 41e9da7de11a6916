package merge

import (
	"slices"
	"strings"
)

// Diff returns the changes of a file as the manual prints them, with "+" and "-" before the lines. Each place begins with "@@" and the first
// line of its declaration, and shows the lines before it up to one that says something. The result is "" if the texts are Equal.
func Diff(name, oldText, nextText string) string {
	old := linesOf(oldText)
	edits, _ := editsOf(old, linesOf(nextText))
	if len(edits) == 0 {
		return ""
	}
	var text strings.Builder
	write := func(sign string, lines []line) {
		for _, l := range lines {
			text.WriteString(sign + l.text)
		}
	}
	text.WriteString("+++ " + name + "\n")
	done := 0
	for _, e := range edits {
		context := max(e.start-1, done)
		for context > done && (old[context].isBlank() || old[context].closesBlock()) {
			context--
		}
		if context > done {
			text.WriteString(strings.TrimSpace("@@ "+declarationAround(old[:context+1])) + "\n")
		}
		write(" ", old[context:e.start])
		write("-", old[e.start:e.end])
		write("+", e.lines)
		done = e.end
	}
	return text.String()
}

// declarationAround returns the first line of the declaration to which the last of some lines belongs, or "".
func declarationAround(lines []line) string {
	for _, l := range slices.Backward(lines) {
		if declarationStart.MatchString(l.text) {
			return strings.TrimSpace(l.text)
		}
	}
	return ""
}

// conflictsIn returns the first line of the declaration that has each conflict of a text.
func conflictsIn(text string) []string {
	var conflicts []string
	lines := linesOf(text)
	for i, l := range lines {
		if l.text == firstMarker {
			code := slices.IndexFunc(lines[i+1:], func(l line) bool { return !l.isBlank() && !l.isComment() && !l.beginsWith("=======") })
			conflicts = append(conflicts, declarationAround(lines[:i+2+code]))
		}
	}
	return conflicts
}

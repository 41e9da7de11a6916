package csvimport

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// noLines is the answer that no line is left out. An empty field would leave the answer as it was.
const noLines = "-"

var lineRange = regexp.MustCompile(`^[\s,;]*(\d{1,9})(?:\s*[-–]\s*(\d{1,9}))?(?:[\s,;]+|$)`)

// lineRanges have the first and the last number of each range. They are in order, and do not overlap.
type lineRanges [][2]int

// parseLines reads a list like "5, 9, 14-16", and reports whether the text is one.
func parseLines(text string) (lineRanges, bool) {
	var all, joined lineRanges
	for text != "" && text != noLines {
		found := lineRange.FindStringSubmatch(text)
		if found == nil || found[2] != "" && whole(found[2]) < whole(found[1]) {
			return nil, false
		}
		all, text = append(all, [2]int{whole(found[1]), max(whole(found[1]), whole(found[2]))}), text[len(found[0]):]
	}
	slices.SortFunc(all, func(a, b [2]int) int { return a[0] - b[0] })
	for _, r := range all {
		if last := len(joined) - 1; last >= 0 && r[0] <= joined[last][1] {
			joined[last][1] = max(joined[last][1], r[1])
		} else {
			joined = append(joined, r)
		}
	}
	return joined, true
}

func (l lineRanges) has(number int) bool {
	i, _ := slices.BinarySearchFunc(l, number, func(r [2]int, number int) int { return r[1] - number })
	return i < len(l) && l[i][0] <= number
}

// omittedLines returns the lines between the records that are left out, as the user would write them.
func (imp Import) omittedLines() string {
	if answer := imp.Answers[controlOmit]; answer != "" {
		return answer
	}
	numbers := make([]string, len(imp.Survey.OddRows))
	for i, number := range imp.Survey.OddRows {
		numbers[i] = strconv.Itoa(number)
	}
	return strings.Join(numbers, ", ")
}

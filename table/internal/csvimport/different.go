package csvimport

import (
	"fmt"
	"strings"
	"unicode"

	"github.com/lockstep-go/lockstep/table/internal/tidy"
)

// contextBefore is the number of characters that a listing keeps before a difference which it would otherwise cut off.
const contextBefore = 40

// showDifference changes two different values so that a listing does not show them alike. A page collapses spaces and line breaks, and a
// listing cuts a long cell.
func showDifference(a, b string) (shownA, shownB string) {
	if a != b && visibleOf(a) == visibleOf(b) {
		a, b = revealInvisible(a), revealInvisible(b)
	}
	if visibleOf(cutAfter(a, maxListed)) != visibleOf(cutAfter(b, maxListed)) {
		return a, b
	}
	x, y, same := []rune(tidy.Words(a)), []rune(tidy.Words(b)), 0
	for same < min(len(x), len(y)) && x[same] == y[same] {
		same++
	}
	if same <= contextBefore {
		return string(x), string(y)
	}
	return "…" + string(x[same-contextBefore:]), "…" + string(y[same-contextBefore:])
}

func visibleOf(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.Is(unicode.Cf, r) {
			return -1
		}
		return r
	}, tidy.Words(text))
}

func revealInvisible(text string) string {
	var revealed strings.Builder
	for _, r := range text {
		switch {
		case r == ' ':
			revealed.WriteRune('·')
		case r == '\n':
			revealed.WriteRune('↵')
		case !unicode.IsPrint(r):
			fmt.Fprintf(&revealed, "[%U]", r)
		default:
			revealed.WriteRune(r)
		}
	}
	return revealed.String()
}

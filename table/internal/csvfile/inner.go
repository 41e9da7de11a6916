package csvfile

// A spreadsheet that expects another separator than a file has ignores the quotation marks around a text. It begins a new cell after each
// such separator and each line break, and that cell can be a formula.

import (
	"strings"
	"unicode"
)

// innerGuard is invisible, and an import drops it. An import could not tell an added apostrophe from one that the user has typed.
const innerGuard = "\uFEFF"

// guardInnerFormulas puts innerGuard before each formula that would begin within a text. Only Excel begins one with +, - or @. Lists, phone
// numbers and addresses have those signs, and a file that is saved in another encoding has ? for the guard. So such a sign gets a guard
// only if what follows it could do more than calculate.
func guardInnerFormulas(text string) string {
	if !strings.ContainsFunc(text, isFormulaSign) {
		return text
	}
	var guarded strings.Builder
	done, danger, beginsCell := 0, lastDanger(text), false
	for at, r := range text {
		if beginsCell && (r == '=' || r == '＝' || isFormulaSign(r) && at <= danger) {
			guarded.WriteString(text[done:at] + innerGuard)
			done = at
		}
		switch r {
		case ',', ';', '|', '\t', '\r', '\n':
			beginsCell = true
		default:
			beginsCell = beginsCell && (r == 0 || r == '"' || unicode.IsSpace(r)) // a spreadsheet skips these
		}
	}
	if done == 0 {
		return text
	}
	return guarded.String() + text[done:]
}

func isFormulaSign(r rune) bool {
	switch r {
	case '=', '+', '-', '@', '＝', '＋', '−', '－', '＠':
		return true
	}
	return false
}

// lastDanger returns the last position from which the rest of a text could call a function or a program, or lead a formula on into the
// next cell. It is -1 if there is none.
func lastDanger(text string) int {
	if end := strings.TrimRightFunc(text, unicode.IsSpace); end != "" && strings.ContainsAny(end[len(end)-1:], "-+*/&^<>=@") {
		return len(text)
	}
	name := strings.LastIndexFunc(text[:strings.LastIndexByte(text, '(')+1], unicode.IsLetter) // +49 (30) calls nothing
	return max(name, lastUnclosed(text), strings.LastIndexAny(text, `|!"`), strings.LastIndex(text, "（"))
}

// lastUnclosed returns the position of the last parenthesis that a text does not close, or -1.
func lastUnclosed(text string) int {
	for at, closed := len(text)-1, 0; at >= 0; at-- {
		switch {
		case text[at] == ')':
			closed++
		case text[at] == '(' && closed == 0:
			return at
		case text[at] == '(':
			closed--
		}
	}
	return -1
}

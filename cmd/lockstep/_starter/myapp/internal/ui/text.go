// Package ui has the components of which the pages are made: headers, buttons, tables, dialogs and fields. Their looks are in
// assets/app.css. It knows nothing of the application, and is yours to change.
package ui

import (
	"strconv"
	"strings"
)

// Currency stands before each amount of money.
const Currency = "$"

// Grouped writes 1234567 as 1,234,567.
func Grouped[N int | int64](n N) string {
	digits := strconv.FormatInt(int64(n), 10)
	for i := len(digits) - 3; i > 0 && digits[i-1] != '-'; i -= 3 {
		digits = digits[:i] + "," + digits[i:]
	}
	return digits
}

// LabelOf turns the value of an enum into words: on_hold becomes "On hold".
func LabelOf(value string) string {
	words := []rune(strings.ReplaceAll(value, "_", " "))
	first := min(len(words), 1)
	return strings.ToUpper(string(words[:first])) + string(words[first:])
}

func initialOf(name string) string {
	letters := []rune(strings.TrimSpace(name))
	return string(letters[:min(len(letters), 1)])
}

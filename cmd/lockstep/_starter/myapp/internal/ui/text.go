// Package ui has the components of which the pages are made: headers, buttons, tables, dialogs and fields. Their looks are in
// assets/app.css. It knows nothing of the application, and is yours to change.
package ui

import (
	"strconv"
	"strings"
)

// Currency is the symbol of CurrencyCode, which locale.go sets.
var Currency = currencySymbol()

// Grouped writes 1234567 as Language does: 1,234,567.
func Grouped[N int | int64](n N) string {
	return LocalNumber(strconv.FormatInt(int64(n), 10))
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

// Package texts lists the sentences that the library shows to visitors, so that applications can translate them.
//
// A text is written in English, and is its own key for translations. It can have placeholders in braces, which [Fill] replaces
// after the translation.
package texts

import (
	"slices"
	"strings"
)

var all []string

// New adds a text to the list and returns it. Call it while the program initializes.
func New(text string) string {
	all = append(all, text)
	return text
}

// Has reports whether a text is one of the library's. Only those have placeholders: other texts can quote what a user has entered.
func Has(text string) bool { return slices.Contains(all, text) }

// All returns the texts in alphabetical order.
func All() []string { return slices.Compact(slices.Sorted(slices.Values(all))) }

// Fill replaces the placeholders in a text. Its other arguments are pairs of a placeholder and its value: "{label}", "Price".
func Fill(text string, pairs ...string) string {
	if !strings.Contains(text, "{") {
		return text
	}
	return strings.NewReplacer(pairs...).Replace(text)
}

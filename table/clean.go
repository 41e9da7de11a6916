package table

import "github.com/lockstep-go/lockstep/table/internal/tidy"

// CleanLine returns a text as a field with the fieldtag line stores it: with one space between its words, nothing invisible around it, and
// é as one character. The joiners inside of emoji and of Persian words stay.
func CleanLine(text string) string { return tidy.Words(text) }

// CleanText returns a text as a field with the fieldtag text stores it: with no blank lines around it, \n for each line break, and é as
// one character. Indentation and the spaces inside of it stay.
func CleanText(text string) string { return tidy.Paragraphs(text) }

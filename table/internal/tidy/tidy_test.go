package tidy

import "testing"

func TestCleaningComposesAccentsAndKeepsTheIdeographsOfNames(t *testing.T) {
	const typed, stored = "Rene\u0301 \uFA19\u7530 \U0002F804 \u304B\u3099", "Ren\u00E9 \uFA19\u7530 \U0002F804 \u304C"
	if words, paragraphs := Words(typed), Paragraphs(typed); words != stored || paragraphs != stored {
		t.Errorf("got %+q and %+q, want %+q", words, paragraphs, stored)
	}
}

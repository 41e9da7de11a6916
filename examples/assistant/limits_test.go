package main

import (
	"net/http"
	"strings"
	"testing"
)

func TestShortTextCannotBecomeAHugePage(t *testing.T) {
	for name, text := range map[string]string{
		"table":        strings.Repeat("|a", 130) + "\n" + strings.Repeat("|:-:", 130) + strings.Repeat("\nb", 150),
		"quoted table": "> " + strings.Repeat("|a", 130) + "\n> " + strings.Repeat("|:-:", 130) + strings.Repeat("\n>b", 150),
		"quotes":       strings.Repeat(">", 2000) + " a",
	} {
		if got := len(htmlOf(t, Complete, text)); got > 20*len(text) {
			t.Errorf("%s: %d bytes become %d", name, len(text), got)
		}
	}
}

// The time to parse grows with the square of the depth, and an answer is parsed ten times a second.
func TestMarkdownIsNotNestedThousandsOfLevelsDeep(t *testing.T) {
	if depth := strings.Count(htmlOf(t, Complete, strings.Repeat("- ", 1000)+"a"), "<ul>"); depth > 100 {
		t.Errorf("the lists are %d levels deep", depth)
	}
}

func TestErrorQuotesNoHeaderOfTheServer(t *testing.T) {
	api, result := newMockAPI(t), make(chan error)
	go func() { result <- api.model().Answer(t.Context(), nil, func(string) error { return nil }) }()
	call := api.next()
	call.w.Header().Set("Location", "/%zz?key="+testKey) // malformed, so it is not followed
	call.refuse(http.StatusFound)
	if err := <-result; err == nil || strings.Contains(err.Error(), testKey) {
		t.Errorf("the error is %v", err)
	}
}

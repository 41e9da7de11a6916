package main

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// source returns the text of the files that match a pattern, without tests and generated files.
func source(t *testing.T, pattern string) string {
	t.Helper()
	names, err := filepath.Glob(pattern)
	if err != nil || len(names) == 0 {
		t.Fatalf("no files match %s (%v)", pattern, err)
	}
	var all []byte
	for _, name := range names {
		content, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		if !strings.HasSuffix(name, "_test.go") && !strings.HasSuffix(name, "_templ.go") {
			all = append(all, content...)
		}
	}
	return string(all)
}

func TestGermanHasTheTextsOfTheBoardAndNoOthers(t *testing.T) {
	var translations map[string]string
	if err := json.Unmarshal(german, &translations); err != nil {
		t.Fatal(err)
	}
	code := source(t, "*.go") + source(t, "*.templ")
	// Error messages call a field by its label, or else by its capitalized name.
	texts := slices.Concat(columnNames[:], labelNames, []string{manager, member, "Name", "Price"})
	for _, match := range regexp.MustCompile(`(?:say\(ctx, |@field\(|Text: |label:)"([^"]+)"|"([A-Z][^"\n]+\.)"`).FindAllStringSubmatch(code, -1) {
		texts = append(texts, match[1]+match[2])
	}
	placeholders := func(text string) []string {
		return slices.Sorted(slices.Values(regexp.MustCompile(`\{\w+\}|%[.\d]*.`).FindAllString(text, -1)))
	}
	for _, text := range texts {
		if translated := translations[text]; translated == "" || !slices.Equal(placeholders(text), placeholders(translated)) {
			t.Errorf("de.json has %q for %q, want a text with the same placeholders", translated, text)
		}
	}
	for text := range translations {
		if !slices.Contains(texts, text) {
			t.Errorf("de.json has %q, which is not used", text)
		}
	}
}

// Package templcode turns a template into the Go code that "templ generate" writes for it, without reading or writing a file.
package templcode

import (
	"bytes"
	"fmt"
	"go/format"
	"strings"

	"github.com/a-h/templ"
	"github.com/a-h/templ/generator"
	"github.com/a-h/templ/parser/v2"
)

// IsTemplate reports whether a file is a template.
func IsTemplate(name string) bool { return strings.HasSuffix(name, ".templ") }

// IsGenerated reports whether a file has the code of a template.
func IsGenerated(name string) bool { return strings.HasSuffix(name, "_templ.go") }

// FileOf returns the name of the file that has the code of a template.
func FileOf(template string) string { return strings.TrimSuffix(template, ".templ") + "_templ.go" }

// Format returns a template with the indentation of "templ fmt".
func Format(name string, template []byte) ([]byte, error) {
	parsed, err := parser.ParseString(string(template))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	var formatted bytes.Buffer
	if err := parsed.Write(&formatted); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return formatted.Bytes(), nil
}

// Generate returns the formatted code of a template. The name is its path in the application's folder.
func Generate(name string, template []byte) ([]byte, error) {
	parsed, err := parser.ParseString(string(template))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	var code bytes.Buffer
	if _, err := generator.Generate(parsed, &code, generator.WithVersion(templ.Version()), generator.WithFileName(name)); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	formatted, err := format.Source(code.Bytes())
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return formatted, nil
}

package generate

import (
	"bytes"
	"embed"
	"fmt"
	"go/format"
	"strings"
	"text/template"

	"github.com/a-h/templ"
	"github.com/a-h/templ/generator"
	"github.com/a-h/templ/parser/v2"
)

//go:embed templates
var templateFiles embed.FS

// templates have their actions in <% and %>, because templ uses double braces itself.
var templates = template.Must(template.New("").Delims("<%", "%>").ParseFS(templateFiles, "templates/*"))

// renderCode returns the code of a feature from the three templates whose names begin with a prefix. What templ generates comes first,
// because "make dev" would write that file as soon as it sees the template.
func renderCode(prefix, stem string, data any) ([]file, error) {
	var files []file
	for _, ending := range []string{".templ", ".go", "_test.go"} {
		var content bytes.Buffer
		if err := templates.ExecuteTemplate(&content, prefix+ending+".txt", data); err != nil {
			return nil, err
		}
		f := file{stem + ending, bytes.ReplaceAll(content.Bytes(), []byte("\r\n"), []byte("\n"))} // Git may have converted the templates
		code, err := f.goCode()
		if err != nil {
			return nil, err
		}
		if code, err = format.Source(code); err != nil {
			return nil, fmt.Errorf("format %s: %w", f.name, err)
		}
		if ending == ".templ" {
			files = append(files, file{stem + "_templ.go", code}, f)
		} else {
			files = append(files, file{f.name, code})
		}
	}
	return files, nil
}

// goCode returns the content of a Go file, or what templ generates for a template.
func (f file) goCode() ([]byte, error) {
	if !strings.HasSuffix(f.name, ".templ") {
		return f.content, nil
	}
	parsed, err := parser.ParseString(string(f.content))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", f.name, err)
	}
	var code bytes.Buffer
	if _, err := generator.Generate(parsed, &code, generator.WithVersion(templ.Version()), generator.WithFileName(f.name)); err != nil {
		return nil, fmt.Errorf("%s: %w", f.name, err)
	}
	return code.Bytes(), nil
}

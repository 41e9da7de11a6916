package generate

import (
	"bytes"
	"embed"
	"fmt"
	"go/format"
	"text/template"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/templcode"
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
	if !templcode.IsTemplate(f.name) {
		return f.content, nil
	}
	return templcode.Generate(f.name, f.content)
}

package generate

import (
	"bytes"
	"embed"
	"fmt"
	"go/ast"
	"go/format"
	"go/token"
	"go/types"
	"path"
	"sync"
	"text/template"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/templcode"
)

//go:embed templates
var templateFiles embed.FS

// templates have their actions in <% and %>, because templ uses double braces itself.
var templates = template.Must(template.New("").Delims("<%", "%>").ParseFS(templateFiles, "templates/*"))

// render returns the files of the package from the templates whose names begin with a prefix, or with another for the test. What templ
// generates comes first, because "make dev" would write that file as soon as it sees the template.
func (p goPackage) render(data any, prefix, testPrefix string) ([]file, error) {
	stem := path.Join(p.folder(), p.Package)
	var files []file
	for _, ending := range []string{".templ", ".go", "_test.go"} {
		if ending == "_test.go" {
			prefix = testPrefix
		}
		var content bytes.Buffer
		if err := templates.ExecuteTemplate(&content, prefix+ending+".txt", data); err != nil {
			return nil, err
		}
		f := file{stem + ending, bytes.ReplaceAll(content.Bytes(), []byte("\r\n"), []byte("\n"))} // Git may have converted the templates
		if err := f.dropUnusedImports(); err != nil {
			return nil, err
		}
		if err := f.indent(); err != nil {
			return nil, err
		}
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

// dropUnusedImports lets a template import all packages that any kind of field needs.
func (f *file) dropUnusedImports() error {
	parsed, err := f.parse(token.NewFileSet())
	if err != nil {
		return err
	}
	used := map[string]bool{}
	for node := range ast.Preorder(parsed) {
		if selector, ok := node.(*ast.SelectorExpr); ok {
			used[types.ExprString(selector.X)] = true
		}
	}
	for _, imported := range parsed.Imports {
		if !used[importedName(imported)] {
			f.content = bytes.Replace(f.content, []byte("\t"+imported.Path.Value+"\n"), nil, 1)
		}
	}
	return nil
}

// indent formats a template, so that its parts can stand at any depth.
func (f *file) indent() (err error) {
	if templcode.IsTemplate(f.name) {
		f.content, err = templcode.Format(f.name, f.content)
	}
	return err
}

// goCode returns the content of a Go file, or what templ generates for a template.
func (f file) goCode() ([]byte, error) {
	if !templcode.IsTemplate(f.name) {
		return f.content, nil
	}
	key := [2]string{f.name, string(f.content)}
	if code, isKnown := generatedCode.Load(key); isKnown {
		return code.([]byte), nil
	}
	code, err := templcode.Generate(f.name, f.content)
	if err == nil {
		generatedCode.Store(key, code)
	}
	return code, err
}

// generatedCode has the code of templates by their names and contents. One command reads most templates three times, and templ is slow.
var generatedCode sync.Map

package generate

import (
	"errors"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
)

// source is a Go file with its syntax, or a template with that of its code.
type source struct {
	file
	syntax *ast.File
}

// isSource reports whether a file has code that people write. What templ has generated may be out of date.
func isSource(name string) bool {
	return !isIgnored(path.Base(name)) && !strings.HasSuffix(name, "_templ.go") && (path.Ext(name) == ".go" || path.Ext(name) == ".templ")
}

// isIgnored reports whether the go command skips a file or a folder with this name.
func isIgnored(base string) bool {
	return strings.HasPrefix(base, ".") || strings.HasPrefix(base, "_") || base == "testdata"
}

// isImported reports whether the importers of its folder get the file. A package can have a program for go:generate beside it.
func (s source) isImported() bool { return !s.isTest() && s.syntax.Name.Name != "main" }

// readSources returns the code in a folder of a module. A missing folder has none. After an error, it still returns the other files.
func readSources(positions *token.FileSet, module fs.FS, folder string) ([]source, error) {
	entries, err := fs.ReadDir(module, folder)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	var files []file
	for _, entry := range entries {
		if name := path.Join(folder, entry.Name()); !entry.IsDir() && isSource(name) {
			content, readErr := fs.ReadFile(module, name)
			files, err = append(files, file{name, content}), errors.Join(err, readErr)
		}
	}
	code, parseErr := parseSources(positions, files)
	return code, errors.Join(err, parseErr)
}

// parseSources returns those files that have code that people write. After an error, it still returns the other files.
func parseSources(positions *token.FileSet, files []file) ([]source, error) {
	var code []source
	var errs []error
	for _, f := range files {
		if !isSource(f.name) {
			continue
		}
		if syntax, err := f.parse(positions); err != nil {
			errs = append(errs, err)
		} else {
			code = append(code, source{f, syntax})
		}
	}
	return code, errors.Join(errs...)
}

// parse returns the syntax of a Go file, or of the code of a template.
func (f file) parse(positions *token.FileSet) (*ast.File, error) {
	code, err := f.goCode()
	if err != nil {
		return nil, err
	}
	return parser.ParseFile(positions, f.name, code, parser.ParseComments|parser.SkipObjectResolution)
}

func importedPath(spec *ast.ImportSpec) string {
	text, _ := strconv.Unquote(spec.Path.Value) // the parser has checked it
	return text
}

// importedName returns the name that an import has in its file, if the package is named after its folder.
func importedName(spec *ast.ImportSpec) string {
	if spec.Name != nil {
		return spec.Name.Name
	}
	return starter.NameOf(importedPath(spec))
}

package dev

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"go/format"
	"go/scanner"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"

	"github.com/a-h/templ"
	"github.com/a-h/templ/generator"
	"github.com/a-h/templ/parser/v2"
	templruntime "github.com/a-h/templ/runtime"
)

var (
	// generatedText matches what an edit of text changes in generated code: the text, and the positions in error values.
	generatedText = regexp.MustCompile(`(?m)^\t*templ_7745c5c3_Err = templruntime\.WriteString\(.*|, Line: \d+, Col: \d+\}$`)
	// parserLine matches the position in an error of templ's parser.
	parserLine = regexp.MustCompile(`:? ?\(?line (\d+), col \d+\)?`)
)

// templates generates Go code from the .templ files.
//
// The application's folder gets the files that "templ generate" writes. The compiler gets an overlay with the same code before it is
// formatted, because templ's source map describes that. A line directive gives each file of the overlay a name in the folder aliases.
// templ's development mode applies only to that folder, and translate recognizes the names in errors and stacks.
type templates struct {
	root     string
	scratch  string
	aliases  string
	names    *regexp.Regexp // matches a position in the overlay; the groups are the file's id and the line
	files    map[string]*template
	overlaid map[string]*template        // the versions whose code is in the scratch folder
	running  atomic.Pointer[sourceLines] // of the running application
}

// template is the result of one version of a .templ file. It never changes.
type template struct {
	name   string
	source string // the digest of the .templ file
	code   []byte // not formatted
	output generator.GeneratorOutput

	codeDigest string // without the text
	textDigest string
}

// sourceLines has the templates of one build by their ids.
type sourceLines map[string]*template

func newTemplates(root, scratch, aliases string) *templates {
	forms := []string{regexp.QuoteMeta(aliases), regexp.QuoteMeta(filepath.ToSlash(aliases))}
	if rel, err := filepath.Rel(root, aliases); err == nil { // the go command shortens paths
		forms = append(forms, regexp.QuoteMeta(rel))
	}
	return &templates{
		root:     root,
		scratch:  filepath.Join(scratch, "templates"),
		aliases:  aliases,
		names:    regexp.MustCompile(`(?:` + strings.Join(forms, "|") + `)[/\\](\w+)_templ\.go:(\d+)(?::\d+)?`),
		files:    map[string]*template{},
		overlaid: map[string]*template{},
	}
}

// aliasFolder returns the folder for the names that templates have in a program. The names are compiled in, so Go's build cache serves the
// next run only if the folder is the same. Its files are empty, and all applications share them.
func aliasFolder(scratch string) string {
	if cache, err := os.UserCacheDir(); err == nil {
		folder := filepath.Join(cache, "lockstep-dev")
		_ = os.MkdirAll(folder, 0o700) // realPath reports a folder that is missing
		if folder, err := realPath(folder); err == nil {
			return folder
		}
	}
	return filepath.Join(scratch, "aliases")
}

// generate updates the generated files. It returns the digests of files without the text of templates, and one digest of that text.
func (t *templates) generate(files map[string]string) (code map[string]string, text string, p *problem) {
	for name := range t.files {
		if _, ok := files[name]; !ok {
			delete(t.files, name)
			_ = os.Remove(t.goFile(name)) // it may have been removed with the template
		}
	}
	code, texts, ignored := maps.Clone(files), map[string]string{}, t.ignored()
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if !strings.HasSuffix(name, ".templ") || matchesAny(ignored, name) {
			continue
		}
		if known := t.files[name]; known == nil || known.source != files[name] {
			if p := t.generateFile(name, files[name]); p != nil {
				return nil, "", p
			}
		}
		code[name], texts[name] = t.files[name].codeDigest, t.files[name].textDigest
	}
	return code, digestOf(texts, ""), nil
}

// ignored returns the patterns of the templates that "templ generate" skips.
func (t *templates) ignored() (patterns []string) {
	content, _ := os.ReadFile(filepath.Join(t.root, ".templignore_generate")) // it is optional
	for line := range strings.Lines(string(content)) {
		patterns = append(patterns, strings.TrimSpace(line))
	}
	return patterns
}

func (t *templates) generateFile(name, source string) *problem {
	failed := func(line int, message string) *problem {
		return compileProblem(t.root, fmt.Sprintf("%s:%d: %s", name, line, message))
	}
	parsed, err := parser.Parse(filepath.Join(t.root, name))
	if err != nil {
		line := 1
		if match := parserLine.FindStringSubmatch(err.Error()); match != nil {
			line, _ = strconv.Atoi(match[1])
		}
		return failed(line, parserLine.ReplaceAllString(err.Error(), ""))
	}
	var code bytes.Buffer
	output, err := generator.Generate(parsed, &code, generator.WithVersion(templ.Version()), generator.WithFileName(name))
	if err != nil {
		return failed(1, err.Error())
	}
	file := &template{name: name, source: source, code: code.Bytes(), output: output}
	formatted, err := format.Source(file.code)
	if list, ok := errors.AsType[scanner.ErrorList](err); ok && len(list) > 0 {
		return failed(file.sourceLine(list[0].Pos.Line), list[0].Msg)
	} else if err != nil {
		return failed(1, err.Error())
	}
	if existing, _ := os.ReadFile(t.goFile(name)); !bytes.Equal(existing, formatted) {
		if err := os.WriteFile(t.goFile(name), formatted, 0o644); err != nil {
			return failed(1, err.Error())
		}
	}
	file.codeDigest, file.textDigest = digest(generatedText.ReplaceAll(file.code, nil)), digest(file.text())
	t.files[name] = file
	return nil
}

func (t *templates) goFile(name string) string {
	return filepath.Join(t.root, strings.TrimSuffix(name, ".templ")+"_templ.go")
}

// alias returns the name that the program has for the code of a template.
func (t *templates) alias(file *template) string {
	return filepath.Join(t.aliases, file.id()+"_templ.go")
}

// writeOverlay writes the code for the compiler, and returns the argument for the flag -overlay.
func (t *templates) writeOverlay() (string, error) {
	if err := os.MkdirAll(t.scratch, 0o700); err != nil {
		return "", err
	}
	replace := map[string]string{}
	for name, file := range t.files {
		code := filepath.Join(t.scratch, file.id()+".go")
		replace[t.goFile(name)] = code
		if t.overlaid[name] == file {
			continue
		}
		if err := os.WriteFile(code, fmt.Appendf(nil, "//line %s:1\n%s", t.alias(file), file.code), 0o600); err != nil {
			return "", err
		}
		t.overlaid[name] = file
	}
	overlay := filepath.Join(t.scratch, "overlay.json")
	content, err := json.Marshal(map[string]any{"Replace": replace})
	return overlay, errors.Join(err, os.WriteFile(overlay, content, 0o600))
}

// writeText writes the text of all templates, and returns the environment with which a program reads it. No program may be running: it
// would mix the text with code of another version.
func (t *templates) writeText() (env []string, err error) {
	if err := os.MkdirAll(t.aliases, 0o700); err != nil { // the user may have emptied the cache
		return nil, err
	}
	for _, file := range t.files {
		if err := os.WriteFile(t.alias(file), nil, 0o600); err != nil { // templ's runtime resolves the name
			return nil, err
		}
		base := filepath.Base(templruntime.GetDevModeTextFileName(t.alias(file)))
		if err := os.WriteFile(filepath.Join(t.scratch, base), file.text(), 0o600); err != nil {
			return nil, err
		}
	}
	return []string{"TEMPL_DEV_MODE=true", "TEMPL_DEV_MODE_ROOT=" + t.scratch, "TEMPL_DEV_MODE_WATCH_ROOT=" + t.aliases}, nil
}

func (t *templates) newestLines() sourceLines {
	lines := sourceLines{}
	for _, file := range t.files {
		lines[file.id()] = file
	}
	return lines
}

// adoptLines records that the application has the code of the newest templates. An edit of text moves lines of the template, but none
// of the generated code.
func (t *templates) adoptLines() { t.running.Store(new(t.newestLines())) }

// translate replaces positions in generated code with those in .templ files. Any goroutine can call it.
func (t *templates) translate(text string, lines sourceLines) string {
	return t.names.ReplaceAllStringFunc(text, func(position string) string {
		match := t.names.FindStringSubmatch(position)
		file := lines[match[1]]
		if file == nil {
			return position
		}
		line, _ := strconv.Atoi(match[2])
		return fmt.Sprintf("%s/%s:%d", filepath.ToSlash(t.root), file.name, file.sourceLine(line))
	})
}

func (f *template) id() string { return digest([]byte(f.name)) }

func (f *template) text() []byte { return []byte(strings.Join(f.output.Literals, "\n")) }

// sourceLine returns the line of the nearest expression of the template at or before a line of the generated code. Lines start at 1.
func (f *template) sourceLine(generated int) int {
	for line := generated - 1; line >= 0; line-- {
		if columns := f.output.SourceMap.TargetLinesToSource[uint32(line)]; len(columns) > 0 {
			// templ writes a case and its first statement on one line, and the statement is more likely to fail.
			return int(columns[slices.Max(slices.Collect(maps.Keys(columns)))].Line) + 1
		}
	}
	return 1
}

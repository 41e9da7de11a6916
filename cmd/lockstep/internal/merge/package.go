package merge

import (
	"bytes"
	"go/format"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/templcode"
)

// Files are the Go files and templates of one package, by their names.
type Files map[string][]byte

// File is one of the owner's files after a merge.
type File struct {
	Name      string
	Content   []byte   // nil if the owner has deleted the file
	Conflicts []string // for each, the first line of the declaration that has it
}

// Package returns those of the owner's files that the changes from old to next concern, in the order of their names. A declaration gets its
// changes in whichever file the owner has it, and a test that the owner has deleted gets none. Each file keeps its line ends.
func Package(old, own, next Files) []File {
	p := &ownPackage{texts: map[string]string{}, sources: map[string]rendering{}}
	for name, content := range own {
		p.texts[name] = string(starter.WithUnixLines(content))
	}
	var files []File
	for _, name := range slices.Sorted(maps.Keys(next)) {
		if !p.merge(rendering{name, string(old[name]), string(next[name])}) {
			files = append(files, File{Name: name})
		}
	}
	for name, r := range p.sources {
		text, before := p.texts[name], starter.WithUnixLines(own[name])
		if content := formatted(name, before, r.repairImports(name, text)); text != string(before) && !bytes.Equal(content, before) {
			files = append(files, File{name, starter.WithLineEndsOf(own[name], content), conflictsIn(text)})
		}
	}
	slices.SortFunc(files, func(a, b File) int { return strings.Compare(a.Name, b.Name) })
	return files
}

// noImports stands for a block of imports during a merge, so that no new line gets into it.
const noImports = "import ()\n"

// rendering has two versions of a generated file.
type rendering struct{ name, old, next string }

// ownPackage has the owner's files during a merge.
type ownPackage struct {
	texts   map[string]string    // by name
	sources map[string]rendering // from which each has got changes
}

// merge first merges each declaration that it finds by its name, and then the rest. It returns false if that rest has no file.
func (p *ownPackage) merge(r rendering) bool {
	old, next := importBlock.ReplaceAllString(r.old, noImports), importBlock.ReplaceAllString(r.next, noImports)
	oldDeclarations, nextDeclarations := declarationsOf(old), declarationsOf(next)
	home := p.homeOf(r.name, oldDeclarations)
	for _, name := range slices.Sorted(maps.Keys(oldDeclarations)) {
		before, after := oldDeclarations[name], nextDeclarations[name]
		if after == "" || Equal(before, after) {
			continue
		}
		file, own := p.find(r.name, name)
		if file != "" {
			p.texts[file], p.sources[file] = strings.Replace(p.texts[file], own, Text(before, own, after), 1), r
		}
		if file != "" || strings.HasPrefix(name, "func Test") {
			old = strings.Replace(old, before, after, 1)
		}
	}
	switch own := p.texts[home]; {
	case Equal(old, next):
	case home == "":
		return false
	default:
		merged := Text(old, importBlock.ReplaceAllString(own, noImports), next)
		for _, imports := range importBlock.FindAllString(own, -1) {
			merged = strings.Replace(merged, noImports, imports, 1)
		}
		p.texts[home], p.sources[home] = merged, r
	}
	return true
}

// homeOf returns the owner's name for a generated file, or "". A renamed file still has most of its declarations.
func (p *ownPackage) homeOf(generated string, declarations map[string]string) string {
	if _, exists := p.texts[generated]; exists {
		return generated
	}
	counts := map[string]int{}
	for name := range declarations {
		file, _ := p.find(generated, name)
		if counts[file]++; 2*counts[file] > len(declarations) {
			return file
		}
	}
	return ""
}

// find returns a declaration of a generated file as the owner has it, and the name of its file. Both are "" if there is none.
func (p *ownPackage) find(generated, name string) (file, text string) {
	isTest := func(file string) bool { return strings.HasSuffix(file, "_test.go") }
	for _, file := range append([]string{generated}, slices.Sorted(maps.Keys(p.texts))...) {
		if path.Ext(file) != path.Ext(generated) || isTest(file) != isTest(generated) {
			continue
		}
		if text := declarationsOf(p.texts[file])[name]; text != "" {
			return file, text
		}
	}
	return "", ""
}

// declarationStart matches the first line of a declaration. Its groups are the keyword, the type of a receiver, and the name.
var declarationStart = regexp.MustCompile(`^(func|templ|type|var|const|import|css|script) (?:\((?:\w+ )?\*?(\w+)\) )?([\pL\pN_]*)`)

// declarationsOf returns the declarations that have one name, each with the comment above it.
func declarationsOf(text string) map[string]string {
	declarations := map[string]string{}
	lines := slices.Collect(strings.Lines(text))
	end := len(lines)
	for i := end - 1; i >= 0; i-- {
		m := declarationStart.FindStringSubmatch(lines[i])
		if m == nil {
			continue
		}
		for i > 0 && strings.HasPrefix(lines[i-1], "//") {
			i--
		}
		for strings.TrimSpace(lines[end-1]) == "" {
			end--
		}
		if m[3] != "" {
			declarations[m[1]+" "+strings.TrimPrefix(m[2]+"."+m[3], ".")] = strings.Join(lines[i:end], "")
		}
		end = i
	}
	return declarations
}

// formatted returns Go code as gofmt writes it, and a template as "templ fmt" does if the owner's was so. A text with a mistake stays.
func formatted(name string, own []byte, text string) []byte {
	tidy := format.Source
	if templcode.IsTemplate(name) {
		tidy = func(template []byte) ([]byte, error) { return templcode.Format(name, template) }
		if tidied, err := tidy(own); err != nil || !bytes.Equal(tidied, own) || strings.Contains(text, firstMarker) {
			return []byte(text)
		}
	}
	if tidied, err := tidy([]byte(text)); err == nil {
		return tidied
	}
	return []byte(text)
}

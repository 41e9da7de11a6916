// Package ownertest edits a generated resource as its owner would, for the tests of "generate --add" and of "lockstep update".
package ownertest

import (
	"fmt"
	"go/format"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
)

// Resource has the files of a feature's folder that people edit, by their names there. It must have a required string as its title.
type Resource map[string]string

// Edit is a typical change. The generated tests pass after it, and after any number of the others.
type Edit struct {
	Name  string
	steps []step
}

// step replaces the first match of a pattern in the files with an ending. If it has a file, it moves the match there.
type step struct{ ending, pattern, replacement, file string }

const (
	code     = ".go"
	template = ".templ"
	test     = "_test.go"
)

// Edits are mostly those of the manual. The ones that move code or change all lines come last.
var Edits = []Edit{
	{"first check", []step{{code, `func \(in Row\) Validate.*\n`, "$0\tp.Check(\"id\", in.ID != \"first\", \"own\", \"No.\")\n", ""}}},
	{"last check", []step{{code, `(?s)(func \(in Row\) Validate.*?\n)\}\n`, "$1\tif in.ID == \"last\" {\n\t\tp.Check(\"id\", false, \"own\", \"No.\")\n\t}\n}\n", ""}}},
	{"other limit", []step{{code, `, 200\), "length", "Enter 1 to 200`, `, 80), "length", "Enter 1 to 80`, ""}}},
	{"computed column", []step{
		{code, `(?s)(type Row struct.*?\n)\}\n`, "$1\tAnswerOfTheOwner int64 `json:\"answer\" db:\"40 + 2\" form:\"server\"`\n}\n", ""},
		{template, `(?s)(templ cells.*?\n)\}\n`, "$1\tif row.AnswerOfTheOwner > 99 {\n\t\t@c.Text(\"Answer\", \"\", \"many\")\n\t}\n}\n", ""},
	}},
	{"own filter", []step{
		{code, `(?s)(type Filter struct.*?\n)\}\n`, "$1\tRecent string\n}\n", ""},
		{code, `(?s)(func filterOf.*?\n)\t\}\n`, "$1\t\tRecent: web.PageURL(r).Query().Get(\"recent\"),\n\t}\n", ""},
		{code, `\treturn link\n`, "\tlink = link.With(\"recent\", f.Recent)\n$0", ""},
		{code, `\treturn q\n`, "\tif f.Recent == \"yes\" {\n\t\tq.Where(`1 = 1`)\n\t}\n$0", ""},
		{template, `(\t+)(@ui.FilterBar\(.*\))(?: \{\n((?s:.*?))\t+\})?\n`, "$1$2 {\n$3$1\t@ui.FilterTabs(list, \"Recent\", \"recent\", ui.YesOrNo)\n$1}\n", ""},
	}},
	{"other words", []step{{template, `"Search [\w ]+"`, `"Find one"`, ""}, {template, `"Export"`, `"Download"`, ""}}},
	{"input in a block", []step{{template, `\t\t(@ui.TextField.*ui.Autofocus.*\n)`, "\t\tif row.ID != \"locked\" {\n\t\t\t$1\t\t}\n", ""}}},
	{"hint in the dialog", []step{{template, `(?s)(templ fields.*?\n)\t\}\n\}\n`, "$1\t\t<p>Ask the office.</p>\n\t}\n}\n", ""}}},
	{"own route", []step{{code, `(?s)(func routes.*?\n)\}\n`, "$1\tr.Get(\"/help-with-PACKAGE\", http.NotFound)\n}\n", ""}}},
	{"own rule", []step{{code, `\tRules: \[\]actors.Rule\{\n`, "\t// The office has agreed to these rights.\n$0", ""},
		{code, `Senders\(Delete, (\S+)\),\n`, "Senders(Delete, $1), // only the office\n", ""}}},
	{"no import of values", []step{{template, `\t@c.Number\("Price".*\n`, "", ""}}},
	{"own test", []step{{test, `\z`, "\nfunc TestOwnRowsExist(t *testing.T) {\n\ts, _, _ := siteWithRows(t)\n\tsitetest.Want(t, \"rows\", s.Count(`PACKAGE`), 30)\n}\n", ""}}},
	{"deleted test", []step{{test, `(?s)func TestListFollowsItsAddress.*?\n\}\n\n`, "", ""}}},
	{"query first", []step{{code, `(?s)(\n// Filter is the state.*?)(\nfunc \(f Filter\) query.*?\n\}\n)`, "$2$1", ""}}},
	{"checks in a file", []step{{code, `(?s)\nfunc \(in Row\) Validate.*?\n\}\n`, "", "checks.go"}}},
	{"dialog in a file", []step{{template, `(?s)\ntempl fields.*?\n\}\n`, "", "dialog.templ"}}},
}

// Apply makes the edits in the resource of a package, and then removes the imports that its files do not use, as an editor would.
func (r Resource) Apply(t *testing.T, packageName string, edits ...Edit) {
	t.Helper()
	for _, e := range edits {
		for _, s := range e.steps {
			name, pattern := packageName+s.ending, regexp.MustCompile(s.pattern)
			text := r[name]
			at := pattern.FindStringSubmatchIndex(text)
			if at == nil {
				t.Fatalf("the edit %q finds no %s in:\n%s", e.Name, s.pattern, text)
			}
			replacement := strings.ReplaceAll(groupReference.ReplaceAllString(s.replacement, "$${$1}"), "PACKAGE", packageName)
			r[name] = text[:at[0]] + string(pattern.ExpandString(nil, replacement, text, at)) + text[at[1]:]
			if s.file != "" {
				r[s.file] = head.FindString(text) + text[at[0]:at[1]]
			}
		}
	}
	for name, text := range r {
		r[name] = tidy(t, name, text)
	}
}

var (
	groupReference = regexp.MustCompile(`\$(\d)`)
	head           = regexp.MustCompile(`(?ms)^package .*?^\)\n`)
	importLine     = regexp.MustCompile(`(?m)^\t"(.*)"\n`)
)

func tidy(t *testing.T, name, text string) string {
	imports := head.FindString(text)
	used := importLine.ReplaceAllStringFunc(imports, func(line string) string {
		if regexp.MustCompile(`[^.\w]` + starter.NameOf(importLine.FindStringSubmatch(line)[1]) + `\.[A-Z]`).MatchString(comment.ReplaceAllString(text, "")) {
			return line
		}
		return ""
	})
	if strings.HasSuffix(name, template) {
		used = strings.NewReplacer("(\n\n", "(\n", "\n\n)", "\n)").Replace(used)
		return strings.Replace(text, imports, used, 1)
	}
	formatted, err := format.Source([]byte(strings.Replace(text, imports, used, 1)))
	if err != nil {
		t.Fatalf("%s: %v\n%s", name, err, text)
	}
	return string(formatted)
}

var comment = regexp.MustCompile(`(?m)(^|\s)// .*`)

// Lines returns the lines of each file that are neither blank nor imports, with the file's name, without alignment, and sorted.
func (r Resource) Lines() []string {
	var lines []string
	for name, text := range r {
		for line := range strings.Lines(imports.ReplaceAllString(string(starter.WithUnixLines([]byte(text))), "")) {
			if words := strings.Fields(line); len(words) > 0 {
				lines = append(lines, name+": "+strings.Join(words, " "))
			}
		}
	}
	slices.Sort(lines)
	return lines
}

var imports = regexp.MustCompile(`(?ms)^import (?:\(\)|\(.*?^\)|".*?")\n`)

// Read returns the resource in a folder.
func Read(t *testing.T, folder string) Resource {
	t.Helper()
	entries, err := os.ReadDir(folder)
	must(t, err)
	r := Resource{}
	for _, entry := range entries {
		if name := entry.Name(); strings.HasSuffix(name, template) || strings.HasSuffix(name, code) && !strings.HasSuffix(name, "_templ.go") {
			content, err := os.ReadFile(filepath.Join(folder, name))
			must(t, err)
			r[name] = string(content)
		}
	}
	return r
}

// Write stores the resource in a folder.
func (r Resource) Write(t *testing.T, folder string) {
	t.Helper()
	for name, text := range r {
		must(t, os.WriteFile(filepath.Join(folder, name), []byte(text), 0o666))
	}
}

// Age makes an application look as if an earlier generator had written its resources. That has written earlier in place of today.
func Age(t *testing.T, application, today, earlier string) {
	t.Helper()
	age := func(content []byte) []byte { return []byte(strings.ReplaceAll(string(content), today, earlier)) }
	root := os.DirFS(application)
	for _, pattern := range []string{"features/*/*", ".lockstep/resources/*/*"} {
		names, err := fs.Glob(root, pattern)
		must(t, err)
		for _, name := range names {
			content, err := fs.ReadFile(root, name)
			must(t, err)
			if entries, err := starter.ReadArchive(content); err != nil {
				content = age(content)
			} else {
				for entry, text := range entries {
					entries[entry] = age(text)
				}
				content, err = starter.Archive(entries)
				must(t, err)
			}
			must(t, os.WriteFile(filepath.Join(application, name), content, 0o666))
		}
	}
}

// Types has a field of each type, and what else --add takes. An application needs the resource services for them.
var Types = strings.Fields(`string text email url int float money bool date datetime enum:low,high references:services file:image
	string:unique int:unique date:unique references:users tags:services`)

// Field returns the nth of several fields with a type.
func Field(n int, typ string, isOptional bool) string {
	if isOptional {
		typ += "?"
	}
	return fmt.Sprintf("extra_%c:%s", 'a'+n, typ)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// Package ownertest edits a generated resource as its owner would, for the tests of "generate --add".
package ownertest

import (
	"fmt"
	"go/format"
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
		{code, `\t"github.com/lockstep-go/lockstep/actors"\n`, "\t\"net/url\"\n\n$0", ""},
		{code, `\t\tresource.Export,\n`, "$0\t\tresource.Tabs(\"Recent\", \"recent\", \"yes\"),\n", ""},
		{code, `\tWith: `, "\tQuery: func(q *table.Query[Row], address url.Values) {\n\t\tif address.Has(\"recent\") {\n\t\t\tq.Where(`1 = 1`)\n\t\t}\n\t},\n$0", ""},
	}},
	{"other words", []step{{code, `\tFields: +fields,\n`, "$0\tTexts: resource.Texts{Search: \"Find one\"},\n", ""}}},
	{"input in a block", []step{{template, `\t(@ui.TextField.*ui.Autofocus.*\n)`, "\tif row.ID != \"locked\" {\n\t\t$1\t}\n", ""}}},
	{"hint in the dialog", []step{{template, `(?s)(templ fields.*?\n)\}\n`, "$1\t<p>Ask the office.</p>\n}\n", ""}}},
	{"own right", []step{{code, `\tDelete: .*,\n`, "\t// The office has agreed to this right.\n$0", ""}, {code, `(\tChange: .*,)\n`, "$1 // only the office\n", ""}}},
	{"no import of values", []step{{template, `\t@c.Number\("Price".*\n`, "", ""}}},
	{"own test", []step{{test, `\z`, "\nfunc TestOwnRowsExist(t *testing.T) {\n\ts, _, _ := siteWithRows(t)\n\tsitetest.Want(t, \"rows\", s.Count(`PACKAGE`), 30)\n}\n", ""}}},
	{"deleted test", []step{{test, `(?s)func TestListFollowsItsAddress.*?\n\}\n\n`, "", ""}}},
	{"declaration first", []step{{code, `(?s)(\n// Row is a row.*?)(\nvar Resource = .*?\n\}\)\n)`, "$2$1", ""}}},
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

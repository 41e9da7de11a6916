package generate

import (
	"errors"
	"io"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/merge"
	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/ownertest"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
)

const (
	invoicesCode       = "features/invoices/invoices.go"
	invoicesTemplate   = "features/invoices/invoices.templ"
	invoicesDefinition = recordsFolder + "/invoices/definition"
)

func folderWithInvoices(t *testing.T, flags string) folder {
	f := newFolder(t)
	f.generate("--shared services name:string")
	f.generate(flags + " invoices subject:string price:money")
	return f
}

func resourceOf(files []file) ownertest.Resource {
	r := ownertest.Resource{}
	for name, content := range sourcesOf(files) {
		r[name] = string(content)
	}
	return r
}

// The result of an edit and then a field must have the same lines as that of the field and then the edit.
func TestEachTypeMergesIntoEachEdit(t *testing.T) {
	editLists := append(each(ownertest.Edits, func(e ownertest.Edit) []ownertest.Edit { return []ownertest.Edit{e} }), ownertest.Edits)
	fields := append(each(ownertest.Types, func(typ string) string { return ownertest.Field(0, typ, false) }), "lines.service:references")
	for i, flags := range []string{"--team --history", ""} {
		app, err := readApplication(folderWithInvoices(t, flags).path)
		must(t, err)
		for _, field := range seedtest.Some(fields[i:], 2) {
			e, err := app.extend(request{name: "invoices", fields: []string{field}})
			must(t, err)
			for _, edits := range editLists {
				got, want, own := resourceOf(e.before), resourceOf(e.after), merge.Files{}
				got.Apply(t, "invoices", edits...)
				want.Apply(t, "invoices", edits...)
				for name, text := range got {
					own[name] = []byte(text)
				}
				changed, _, err := e.mergeInto(own)
				maps.Copy(got, resourceOf(changed))
				if got, want := got.Lines(), want.Lines(); err != nil || !slices.Equal(got, want) {
					t.Errorf("%s %s after %d edits from %q: %v\n%s", flags, field, len(edits), edits[0].Name, err,
						merge.Diff("lines", strings.Join(want, "\n"), strings.Join(got, "\n")))
				}
			}
		}
	}
}

func TestMistakeWithAddIsNamedAndChangesNothing(t *testing.T) {
	f := folderWithInvoices(t, "")
	f.generate("payments amount:money invoice:references items.name:string")
	f.replace(invoicesCode, "type Row struct {\n", "type Row struct {\n\tSum int `json:\"total,omitempty\" db:\"1 + 1\"`\n")
	f.generate("old_things name:string")
	f.remove(recordsFolder + "/old_things")
	f.write("migrations/21000102000000_mine.sql", "ALTER TABLE invoices ADD COLUMN secret text; CREATE TABLE invoice_parts (id text);\n"+
		"CREATE UNIQUE INDEX invoices_unique_code ON invoices (secret);")
	f.write("features/own/own.go", `package own; var _ = table.NewList("invoice_helper_choices", r, q)`)
	for line, want := range map[string]string{
		"--add":                                      "needs a resource and a field",
		"--add invoices":                             "needs a resource and a field",
		"--add phone:string":                         "needs a resource and a field",
		"--add invoice phone:string":                 "write --add invoices",
		"--add boats phone:string":                   "those with a record are invoices, payments, services",
		"--add old_things phone:string":              "has no record",
		"--add --page invoices phone:string":         "no other flag",
		"--add --force --page invoices a:int":        "no other flag",
		"--force invoices phone:string":              "only for --add",
		"add invoices phone:string":                  "write --add",
		"invoices phone:string?":                     "--add invoices 'phone:string?'",
		"--add payment_items tax:int":                "write --add payments items.FIELD:TYPE",
		"--add users phone:string":                   "has no record",
		"--add invoices total:int":                   "in its tag json",
		"--add invoices --history":                   "no other flag",
		"--add invoices --remove price":              "Change a field or a flag",
		"--rename invoices price total":              "Change a field or a flag",
		"--add invoices price:int":                   "has the field price:money already",
		"--add invoices phone:string phone:int":      "twice",
		"--add invoices phone":                       "write phone:string",
		"--add invoices order:int":                   "keyword of SQL",
		"--add invoices created:date":                "manages the columns",
		"--add invoices secret:string":               "already gives invoices the column secret",
		"--add invoices parts.name:string":           "already creates the table invoice_parts",
		"--add invoices code:string:unique":          "invoices_unique_code",
		"--add invoices boat:references":             `no migration creates the table "boats"`,
		"--add invoices helper:references:users":     "which features/own/own.go already has",
		"--add invoices parent:references:invoices":  "write 'parent:references:invoices?'",
		"--add invoices latest:references:payments":  "write 'latest:references:payments?'",
		"--add services invoice:references:invoices": "private to its owner",
	} {
		f.refuses(line, want)
	}
}

func TestConflictChangesNothingAndPrintsTheLines(t *testing.T) {
	f := folderWithInvoices(t, "")
	cells := regexp.MustCompile(`(?s)templ cells.*?\n}\n`).FindString(f.files()[invoicesTemplate])
	f.replace(invoicesTemplate, cells, "var cells = columnsOfTheOffice\n")
	f.refuses("--add invoices paid:bool", "conflict with the new lines in:\n  "+invoicesTemplate+": ",
		"+++ "+invoicesCode+"\n", "\n+\t@ui.CheckField(\"Paid\"", "\n+--add paid:bool\n", "ADD COLUMN paid boolean NOT NULL DEFAULT false")

	if err := f.run("--add --force invoices paid:bool", io.Discard); err == nil || !strings.Contains(err.Error(), "the files are written, but") {
		t.Errorf("with --force, the error is %v", err)
	}
	wantWords(t, f.files()[invoicesTemplate], "<<<<<<< yours", "@ui.YesNo(row.Paid)", "@ui.CheckField(")
	wantWords(t, f.files()[invoicesDefinition]+f.lastMigration(), "--add paid:bool", "CREATE INDEX CONCURRENTLY invoices_by_paid")
}

func TestResultThatDoesNotCompileIsNotWritten(t *testing.T) {
	f := folderWithInvoices(t, "")
	before := f.files()
	err := run(f.path, nil, strings.Fields("--add invoices paid:bool"), io.Discard, func(*application, []file) error { return errors.New("undefined") })
	if err == nil || !strings.Contains(err.Error(), "@ui.CheckField") || !maps.Equal(before, f.files()) {
		t.Errorf("the error is %v, want the lines to add, and no change", err)
	}
}

func TestCompilerReadsTheChangedFilesAndTheirImporters(t *testing.T) {
	t.Setenv("GOWORK", "off")
	f := folder{t: t, path: t.TempDir()}
	const row = "package a\n\ntype Row struct{ A int }\n"
	f.write("go.mod", "module example.com/myapp\n\ngo 1.26.0\n")
	f.write("internal/site/site.go", "package site\n")
	f.write("features/a/a.go", row)
	f.write("features/a/a_test.go", "package a\n")
	f.write("features/b/b.go", "package b\n\nimport \"example.com/myapp/features/a\"\n\nvar _ = a.Row{} == a.Row{}\n")
	f.write("features/broken/broken.go", "package broken\n\nvar _ int = \"\"\n")
	app, err := readApplication(f.path)
	must(t, err)
	for want, changed := range map[string]file{
		"":                {"features/a/a.go", []byte(row + "\nvar B int\n")},
		"features/b/b.go": {"features/a/a.go", []byte("package a\n\ntype Row struct{ A []int }\n")},
		"\nfeatures/a/a_test.go:3:9: undefined: missing": {"features/a/a_test.go", []byte("package a\n\nvar _ = missing\n")},
	} {
		if err := app.compile([]file{changed}); (err == nil) != (want == "") || err != nil && !strings.Contains(filepath.ToSlash(err.Error()), want) {
			t.Errorf("the error is %v, want %q", err, want)
		}
	}
}

func TestAddedFieldTakesNoTitle(t *testing.T) {
	f := folderWithInvoices(t, "")
	f.generate("--add invoices name:string service:references lines.hours:int lines.item:string")
	f.generate("--add invoices lines.name:string parent:references:invoices?")
	wantWords(t, f.files()[invoicesCode], `db:"subject" fieldtag:"title,`, `db:"item" fieldtag:"title,`,
		`"parent_id": table.Source{Table: "invoices", Label: "subject"}`)
	if count := strings.Count(f.files()[invoicesCode], `"title,`); count != 2 {
		t.Errorf("%d fields are titles", count)
	}
}

func TestTwoAddedReferencesCannotRequireEachOther(t *testing.T) {
	f := folderWithInvoices(t, "--shared")
	f.generate("--add invoices service:references")
	f.refuses("--add services invoice:references", "write 'invoice:references:invoices?'")
}

func TestAddWorksWithoutTheTestsAndTheCodeOfTheTemplate(t *testing.T) {
	f := folderWithInvoices(t, "")
	f.remove("features/invoices/invoices_test.go", "features/invoices/invoices_templ.go")
	wantWords(t, f.generate("--add invoices due:date"), "You have deleted features/invoices/invoices_test.go", "In stored invoices, due is empty")
	wantWords(t, f.files()["features/invoices/invoices_templ.go"], "ui.DateField")
	if _, err := os.Stat(filepath.Join(f.path, "features/invoices/invoices_test.go")); err == nil {
		t.Error("the test is back")
	}
}

func (f folder) lastMigration() string {
	files := f.files()
	names := slices.DeleteFunc(slices.Sorted(maps.Keys(files)), func(name string) bool { return path.Dir(name) != "migrations" })
	return files[slices.MaxFunc(names, func(a, b string) int { return int(versionOf(path.Base(a)) - versionOf(path.Base(b))) })]
}

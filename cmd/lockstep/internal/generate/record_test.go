package generate

import (
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/merge"
	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/ownertest"
)

func (f folder) repairs() []Repair {
	f.t.Helper()
	repairs, err := Repairs(f.path)
	must(f.t, err)
	return repairs
}

// update writes the repairs of all resources, and their records.
func (f folder) update() {
	f.t.Helper()
	for _, r := range f.repairs() {
		must(f.t, r.Problem)
		for _, merged := range merge.Package(r.Old, r.Own, r.Next) {
			f.write(r.Folder+"/"+merged.Name, string(merged.Content))
		}
		for name, content := range r.Record {
			if f.remove(name); content != nil {
				f.write(name, string(content))
			}
		}
	}
	f.wantNoRepairs()
}

func (f folder) wantNoRepairs() {
	f.t.Helper()
	for _, r := range f.repairs() {
		f.t.Errorf("%s has a repair: %v", r.Folder, r.Problem)
		for name := range r.Next {
			f.t.Log(merge.Diff(name, string(r.Old[name]), string(r.Next[name])))
		}
	}
}

func TestEachResourceIsRenderedAgainAsItWas(t *testing.T) {
	for name, c := range goldenCommands {
		t.Run(name, func(t *testing.T) {
			f, run := folderBefore(t, c.line, c.before)
			run(c.line)
			f.remove("data")
			f.wantNoRepairs()
		})
	}
}

func TestRenameByHandStopsAddUntilTheRecordIsCorrected(t *testing.T) {
	f := folderWithInvoices(t, "")
	f.generate("--add invoices due:date")
	f.write("migrations/21000102000000_mine.sql", "ALTER TABLE invoices RENAME COLUMN due TO deadline;")
	for _, name := range []string{invoicesCode, invoicesTemplate, "features/invoices/invoices_test.go"} {
		f.write(name, strings.NewReplacer("due", "deadline", "Due", "Deadline").Replace(f.files()[name]))
	}
	f.refuses("--add invoices phone:string", invoicesDefinition, "due:date: invoices has no column due; the definition lacks deadline")
	if repairs := f.repairs(); len(repairs) != 1 || repairs[0].Problem == nil {
		t.Errorf("the repairs are %v", repairs)
	}

	f.write(invoicesDefinition, "\uFEFF"+strings.NewReplacer("due:", "deadline:", "\n", " \r\n").Replace(f.files()[invoicesDefinition]))
	f.wantNoRepairs()
	f.generate("--add invoices due:datetime")
	wantWords(t, f.files()[invoicesCode], "Deadline value.Date ", "Due value.DateTime ")
	wantWords(t, f.lastMigration(), "CREATE INDEX IF NOT EXISTS invoices_by_due2 ON") // the renamed column has kept its index
}

func TestFieldThatWasAddedByHandIsNoRepair(t *testing.T) {
	f := folderWithInvoices(t, "")
	f.generate("--add invoices service:references")
	f.remove((&application{folder: f.path}).archivesOfAdded("invoices")...)
	f.generate("--add invoices seller:references:users")
	f.wantNoRepairs()
}

func TestRecordThatDisagreesIsNamed(t *testing.T) {
	for migration, want := range map[string]string{
		"ALTER TABLE invoices DROP COLUMN price;":                                             "price:money: invoices has no column price\n",
		"ALTER TABLE invoices DROP COLUMN price; ALTER TABLE invoices ADD COLUMN price text;": "the column price has the type text",
		"ALTER TABLE invoices RENAME TO bills;":                                               "no migration creates the table invoices",
		"ALTER TABLE services RENAME TO offers;":                                              "the column service_id has the type text, and refers to offers",
		"DROP TABLE invoice_lines;":                                                           "lines.item:string: there is no table invoice_lines",
	} {
		f := folderWithInvoices(t, "")
		f.generate("--add invoices service:references lines.item:string")
		f.write("migrations/21000102000000_mine.sql", migration)
		f.refuses("--add invoices phone:string", want, invoicesDefinition)
	}
}

func TestMistakeInADefinitionNamesItsFile(t *testing.T) {
	f := folderWithInvoices(t, "")
	definition := f.files()[invoicesDefinition]
	for line, want := range map[string]string{"--add phone:strnig": "write phone:string", "<<<<<<< HEAD": "conflict of Git", "--pgae": "-pgae"} {
		f.write(invoicesDefinition, definition+line+"\n")
		f.refuses("--add invoices phone:string", "correct "+invoicesDefinition, want)
	}
}

func TestRecordSaysWhatSQLDoesNot(t *testing.T) {
	f := newFolder(t)
	f.generate("--shared fees amount:money")
	f.generate("--shared levels level:enum:on_hold,done")
	for name, content := range f.files() {
		if strings.HasSuffix(name, "_fees.sql") || strings.HasSuffix(name, "_levels.sql") {
			table, _, _ := strings.Cut(strings.ReplaceAll(content, "-- cents", ""), "CREATE INDEX")
			f.write(name, table)
		}
	}
	f.generate("passes fee:references level:references")
	wantWords(t, f.files()["features/passes/passes.go"], "NewChoices[value.Money]", "NewChoices[value.Enum]")
}

func TestResourceWithAddedFieldsIsGeneratedAgain(t *testing.T) {
	f := folderWithInvoices(t, "")
	f.generate("--add invoices name:string due:date number:int:unique service:references")
	before := f.files()
	f.remove("features/invoices")
	f.generate("invoices subject:string price:money name:string due:date number:int:unique service:references")
	maps.DeleteFunc(before, func(name, _ string) bool { return strings.Contains(name, addedArchive) })
	after := f.files()
	delete(before, recordsFolder+"/invoices/rendered")
	delete(after, recordsFolder+"/invoices/rendered")
	if !maps.Equal(before, after) {
		t.Error("the files differ from those of --add")
	}
	f.wantNoRepairs()
}

func (f folder) git(line string) (string, error) {
	cmd := exec.Command("git", append(strings.Fields("-c user.name=Test -c user.email=test@example.com -c maintenance.auto=false"), strings.Fields(line)...)...)
	cmd.Dir, cmd.Env = f.path, append(os.Environ(), "GIT_CONFIG_GLOBAL="+os.DevNull)
	out, err := cmd.CombinedOutput()
	return string(out), err
}

func (f folder) mustGit(lines ...string) {
	f.t.Helper()
	for _, line := range lines {
		if out, err := f.git(line); err != nil {
			f.t.Fatalf("git %s: %v\n%s", line, err, out)
		}
	}
}

func TestRecordsOfTwoBranchesMergeAndGetRepairs(t *testing.T) {
	f := folderWithInvoices(t, "")
	f.write(".gitattributes", "* text\n")
	f.mustGit("init -b main", "add .", "commit -m First", "checkout -b other")
	f.generate("--add invoices paid:bool service:references")
	f.mustGit("add .", "commit -m Other", "checkout main")
	f.age = time.Hour
	f.generate("--add invoices state:enum:open,done seller:references:users")
	f.mustGit("add .", "commit -m Main")
	out, _ := f.git("merge other")
	if conflicts, _ := f.git("diff --name-only --diff-filter=U"); !strings.Contains(conflicts, invoicesCode) || strings.Contains(conflicts, ".lockstep") {
		t.Fatalf("the conflicts are not those of the code alone:\n%s", out)
	}

	// The owner keeps both sides, so the resource is as if one branch had run both commands.
	f.remove("features/invoices")
	both := folderWithInvoices(t, "")
	both.generate("--add invoices state:enum:open,done seller:references:users paid:bool service:references")
	must(t, os.CopyFS(filepath.Join(f.path, "features/invoices"), os.DirFS(filepath.Join(both.path, "features/invoices"))))
	f.wantNoRepairs()
	ownertest.Age(t, f.path, "Choose the ", "Pick the ")
	f.update()
	for name, want := range ownertest.Read(t, filepath.Join(both.path, "features/invoices")) {
		if got := f.files()["features/invoices/"+name]; got != want {
			t.Error(merge.Diff(name, want, got))
		}
	}
	f.generate("--add invoices phone:string")
}

func TestBranchesThatBothUpdateWriteTheSameArchive(t *testing.T) {
	var archives []string
	for _, added := range []string{"phone:string", "fax:string"} {
		f := folderWithInvoices(t, "")
		f.generate("--add invoices " + added)
		ownertest.Age(t, f.path, "1 to 200", "1 to 99")
		f.update()
		archives = append(archives, f.files()[recordsFolder+"/invoices/rendered"])
	}
	if archives[0] != archives[1] {
		t.Error("the archives differ")
	}
}

func TestRepairFollowsTheCorrectedDefinition(t *testing.T) {
	for name, c := range map[string]struct{ migration, fields string }{
		"renamed":       {"ALTER TABLE invoices RENAME COLUMN phone TO mobile;", "mobile:string fax:string service:references"},
		"removed":       {"ALTER TABLE invoices DROP COLUMN phone;", "fax:string service:references"},
		"renamed table": {"ALTER TABLE services RENAME TO offers;", "phone:string fax:string service:references:offers"},
	} {
		t.Run(name, func(t *testing.T) {
			f, corrected := folderWithInvoices(t, ""), folderWithInvoices(t, "")
			f.generate("--add invoices phone:string fax:string service:references")
			f.write("migrations/21000102000000_mine.sql", c.migration)
			corrected.generate("--shared offers name:string")
			corrected.generate("--add invoices " + c.fields)
			want := ownertest.Read(t, filepath.Join(corrected.path, "features/invoices"))
			want.Write(t, filepath.Join(f.path, "features/invoices"))
			f.write(invoicesDefinition, corrected.files()[invoicesDefinition])
			f.remove(recordsFolder + "/services")

			ownertest.Age(t, f.path, "1 to 200", "1 to 99")
			f.update()
			for name, got := range ownertest.Read(t, filepath.Join(f.path, "features/invoices")) {
				if got != want[name] {
					t.Error(merge.Diff(name, want[name], got))
				}
			}
		})
	}
}

func TestRenamedResourceGetsRepairsUnderItsNewName(t *testing.T) {
	f, renamed := folderWithInvoices(t, ""), newFolder(t)
	renamed.generate("bills subject:string price:money")
	f.write("migrations/21000102000000_mine.sql", "ALTER TABLE invoices RENAME TO bills;")
	f.remove("features/invoices")
	must(t, os.Rename(filepath.Join(f.path, recordFolder("invoices")), filepath.Join(f.path, recordFolder("bills"))))
	want := renamed.files()
	for _, name := range append(strings.Fields(filesOf("bills")), definitionFile("bills")) {
		f.write(name, want[name])
	}
	ownertest.Age(t, f.path, "Again: showList, Flash", "Again: nil, Flash")
	f.update()
	for name := range strings.FieldsSeq(filesOf("bills")) {
		if got := f.files()[name]; got != want[name] && !strings.HasSuffix(name, "_templ.go") {
			t.Error(merge.Diff(name, want[name], got))
		}
	}
}

// The records in testdata never change. The commands only make the migrations and the folders for them.
func TestRecordsOfEarlierReleasesAreRead(t *testing.T) {
	f := newFolder(t).withSQLite(goldenTables)
	for _, line := range []string{
		"--shared --page --table Artist artists", "--shared --table Album albums Title ArtistId --under artist",
		"--team --page customers name:string",
		"--team --history --under customer invoices subject:string:unique customer:references pdf:file:pdf? lines.price:money",
		"--add invoices state:enum:open,paid",
	} {
		f.adopt(line)
	}
	f.remove(recordsFolder, "data")
	must(t, os.CopyFS(filepath.Join(f.path, recordsFolder), os.DirFS("testdata/records/first")))
	today := f.files()
	ownertest.Age(t, f.path, " is saved.", " was stored.")
	repairs := f.repairs()
	for _, r := range repairs {
		must(t, r.Problem)
		for _, merged := range merge.Package(r.Old, r.Old, r.Next) {
			if name := r.Folder + "/" + merged.Name; string(merged.Content) != today[name] {
				t.Error(merge.Diff(name, today[name], string(merged.Content)))
			}
		}
	}
	if len(repairs) != 4 {
		t.Errorf("%d resources get repairs", len(repairs))
	}
}

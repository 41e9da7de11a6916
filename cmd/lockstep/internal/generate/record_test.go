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
)

// The command is what converts a feature that has no resource.New.
func TestCommandOfEachRecordWritesItsResourceAgain(t *testing.T) {
	for name, c := range goldenCommands {
		if strings.Contains(c.line, "--actor") {
			continue
		}
		t.Run(name, func(t *testing.T) {
			f, run := folderBefore(t, c.line, c.before)
			run(c.line)
			definitions, err := readDefinitions(f.path)
			must(t, err)
			for resource, definition := range definitions {
				folder, before := packageNamed("", resource).folder(), f.files()
				f.remove(folder)
				run(strings.NewReplacer("go tool lockstep generate", "", "'", "").Replace(definition.command()))
				for name, got := range f.files() {
					if got != before[name] && !strings.HasPrefix(name, recordsFolder) && len(definition.added) == 0 {
						t.Error(merge.Diff(name, before[name], got))
					}
				}
			}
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

	f.write(invoicesDefinition, "\uFEFF"+strings.NewReplacer("due:", "deadline:", "\n", " \r\n").Replace(f.files()[invoicesDefinition]))
	f.generate("--add invoices due:datetime")
	wantWords(t, f.files()[invoicesCode], "Deadline value.Date ", "Due value.DateTime ")
	wantWords(t, f.lastMigration(), "CREATE INDEX IF NOT EXISTS invoices_by_due2 ON") // the renamed column has kept its index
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
	wantWords(t, f.files()["features/passes/passes.go"], "Fee *value.Money ", "Level value.Enum ")
}

func TestResourceWithAddedFieldsIsGeneratedAgain(t *testing.T) {
	f := folderWithInvoices(t, "")
	f.generate("--add invoices name:string due:date number:int:unique service:references")
	before := f.files()
	f.remove("features/invoices")
	f.generate("invoices subject:string price:money name:string due:date number:int:unique service:references")
	if !maps.Equal(before, f.files()) {
		t.Error("the files differ from those of --add")
	}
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

func TestRecordsOfTwoBranchesMerge(t *testing.T) {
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
	f.generate("--add invoices phone:string")
	both.generate("--add invoices phone:string")
	if got, want := f.files()[invoicesCode], both.files()[invoicesCode]; got != want {
		t.Error(merge.Diff(invoicesCode, want, got))
	}
}

// The records in testdata never change. The commands only make the migrations and the folders for them.
func TestFeatureOfAnEarlierReleaseIsToldHowToConvert(t *testing.T) {
	f := newFolder(t).withSQLite(goldenTables)
	for _, line := range []string{
		"--shared --page --table Artist artists", "--shared --table Album albums Title ArtistId --under artist",
		"--team --page customers name:string",
		"--team --history --under customer invoices subject:string:unique customer:references pdf:file:pdf? lines.price:money",
		"--add invoices state:enum:open,paid",
	} {
		f.adopt(line)
	}
	f.remove(recordsFolder)
	must(t, os.CopyFS(filepath.Join(f.path, recordsFolder), os.DirFS("testdata/records/first")))
	if notice := Undeclared(f.path); notice != "" {
		t.Errorf("declared features get the notice:%s", notice)
	}

	for _, feature := range []string{"albums", "invoices"} {
		f.remove("features/" + feature)
		f.write("features/"+feature+"/"+feature+".go", "package "+feature+"\n\nvar Feature = site.Feature{}\n")
	}
	const invoices = "go tool lockstep generate --team --history --under customer invoices subject:string:unique " +
		"customer:references:customers 'pdf:file:pdf,10MB?' lines.price:money state:enum:open,paid"
	wantParts(t, Undeclared(f.path), `"Convert a feature"`, "features/invoices: "+invoices+"\n",
		"features/albums: go tool lockstep generate --shared --table Album --under artist albums Title ArtistId\n")
	f.refuses("--add invoices phone:string", `"Convert a feature"`, invoices)
	f.generate("--add customers phone:string")
}

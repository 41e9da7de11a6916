package generate

import (
	"flag"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

var update = flag.Bool("update", false, "write the golden files")

// goldenTables have a key that the database does not assign, a name that needs quotes, and a column that no form can fill.
const goldenTables = `
	CREATE TABLE "Artist" ("ArtistId" integer PRIMARY KEY, "FirstName" text NOT NULL, "LastName" text NOT NULL, "Photo" blob NOT NULL);
	CREATE TABLE "Album" ("AlbumId" bigint PRIMARY KEY, "Title" varchar(160) NOT NULL, "ArtistId" integer NOT NULL REFERENCES "Artist",
		"Unit Price" numeric(10, 2) NOT NULL, "InStock" boolean NOT NULL DEFAULT true, "UpdatedAt" datetime NOT NULL)`

// goldenCommands together take the branches of the templates. Each has a folder in testdata/golden.
var goldenCommands = map[string]struct {
	before []string // whose files are not compared
	line   string
}{
	"owned": {
		[]string{"--shared brands name:string", "models brand:references"},
		"products name:string:unique price:money status:enum:draft,active notes:text? model:references brand:references?",
	},
	"admin": {nil, "--admin --history --under parent folders name:string parent:references:folders? archived:bool scope:enum:private,public"},
	"team": {
		[]string{"--team --page customers name:string", "--shared services name:string", "--team tags name:string"},
		"--team --history --under customer invoices subject:string customer:references seller:references:users? status:enum:draft,paid " +
			"pdf:file:pdf? lines.service:references lines.price:money total:sum:lines.price tags:tags? due:date",
	},
	"team-dialog": {
		[]string{"--team --page customers name:string", "--team --under customer sites name:string customer:references"},
		"--team calls subject:string customer:references site:references",
	},
	"table":             {[]string{"--shared --page --table Artist artists"}, "--shared --table Album albums --under artist"},
	"table-without-add": {nil, "--admin --table Artist artists"},
	"add": {
		[]string{"--team customers name:string", "--team calls subject:string customer:references lines.minutes:int"},
		"--add calls name:string:unique number:int:unique fee:money due:date state:enum:open,done next:references:calls? " +
			"scan:file lines.billed:bool lines.payer:references:customers parts.item:string helpers:tags:users duration:sum:lines.minutes",
	},
	"actor":      {nil, "--actor auction"},
	"actor-team": {[]string{"--team customers name:string"}, "--team --actor board"},
	"workflow": {
		[]string{"--team customers name:string", "--team --page invoices customer:references status:enum:unpaid,paid due:date"},
		"--actor --for invoices reminders status=unpaid",
	},
	"workflow-without-condition": {[]string{"--page tables name:string"}, "--actor --for tables time"},
}

// After a change of a template, run "go test -run Golden -update", and read the difference before you commit it.
func TestCommandsWriteTheGoldenFiles(t *testing.T) {
	for name, c := range goldenCommands {
		t.Run(name, func(t *testing.T) {
			f, run := folderBefore(t, c.line, c.before)
			before := f.files()
			// The ending .txt hides the files from gofmt and templ.
			got := map[string]string{"output.txt": "$ lockstep generate " + c.line + "\n" + run(c.line)}
			for name, content := range f.files() {
				if content != before[name] && name != "main.go" && !strings.HasSuffix(name, "_templ.go") && name != recordAttributes.name {
					got[filepath.Base(name)+".txt"] = content
				}
			}
			folder{t: t, path: filepath.Join("testdata", "golden", name)}.wantFiles(got)
		})
	}
}

// folderBefore returns a folder in which some commands have run, and the function that runs a further one.
func folderBefore(t *testing.T, line string, before []string) (f folder, run func(line string) string) {
	f = newFolder(t)
	run = f.generate
	if strings.Contains(line, "--table") {
		run = f.withSQLite(goldenTables).adopt
	}
	for _, line := range before {
		run(line)
	}
	return f, run
}

// wantFiles compares the folder with files. With the flag -update, it replaces its content with them first.
func (f folder) wantFiles(got map[string]string) {
	if *update {
		must(f.t, os.RemoveAll(f.path))
		must(f.t, os.MkdirAll(f.path, 0o777))
		for name, content := range got {
			f.write(name, content)
		}
	}
	want := f.files()
	if got, want := slices.Sorted(maps.Keys(got)), slices.Sorted(maps.Keys(want)); !slices.Equal(got, want) {
		f.t.Fatalf("the command writes %v, and %s has %v", got, f.path, want)
	}
	for name := range got {
		gotLines := append(strings.Split(got[name], "\n"), "(the end)")
		wantLines := append(strings.Split(strings.ReplaceAll(want[name], "\r\n", "\n"), "\n"), "(the end)") // Git may have converted it
		for i := range min(len(gotLines), len(wantLines)) {
			if gotLines[i] != wantLines[i] {
				f.t.Errorf("%s:%d differs; -update writes it again\n got: %s\nwant: %s", filepath.Join(f.path, name), i+1, gotLines[i], wantLines[i])
				break
			}
		}
	}
}

package generate

import (
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
)

// These tests compile nothing. Those of cmd/lockstep run the generated code.

// folder is a copy of a starter.
type folder struct {
	t    *testing.T
	path string
	age  time.Duration // its commands run so long after the start of the year 2100
}

const todaysStarter = "../../_starter/myapp"

func newFolder(t *testing.T) folder {
	f := folder{t: t, path: t.TempDir()}
	must(t, os.CopyFS(f.path, os.DirFS(todaysStarter)))
	f.write("go.mod", "module example.com/myapp\n")
	return f
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func (f folder) write(name, content string) {
	must(f.t, os.MkdirAll(filepath.Dir(filepath.Join(f.path, name)), 0o777))
	must(f.t, os.WriteFile(filepath.Join(f.path, name), []byte(content), 0o666))
}

func (f folder) remove(names ...string) {
	for _, name := range names {
		must(f.t, os.RemoveAll(filepath.Join(f.path, name)))
	}
}

// filesOf returns the names of the files in a feature's folder.
func filesOf(feature string) string {
	return strings.ReplaceAll("X.go X.templ X_templ.go X_test.go", "X", "features/"+feature+"/"+feature)
}

// recordOf returns the names of the files that the first resource has in .lockstep, each with a space after it.
func recordOf(resource string) string {
	return strings.ReplaceAll(recordsFolder+"/.gitattributes X/definition ", "X", recordsFolder+"/"+resource)
}

func (f folder) files() map[string]string {
	files, root := map[string]string{}, os.DirFS(f.path)
	must(f.t, fs.WalkDir(root, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := fs.ReadFile(root, name)
		files[name] = string(content)
		return err
	}))
	return files
}

func (f folder) run(line string, out io.Writer) error {
	return run(f.path, os.DirFS(filepath.Dir(todaysStarter)), strings.Fields(line), out, func(*application, []file) error { return nil })
}

// replace changes the first place at which a file has a text.
func (f folder) replace(name, text, replacement string) {
	f.t.Helper()
	content := f.files()[name]
	if !strings.Contains(content, text) {
		f.t.Fatalf("%s lacks %q:\n%s", name, text, content)
	}
	f.write(name, strings.Replace(content, text, replacement, 1))
}

func (f folder) generate(line string) string {
	f.t.Helper()
	var out strings.Builder
	synctest.Test(f.t, func(t *testing.T) {
		time.Sleep(time.Until(time.Date(2100, 1, 1, 0, 0, 0, 0, time.UTC)) + f.age)
		if err := f.run(line, &out); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	})
	return out.String()
}

// refuses checks that a command fails with a text, and changes nothing.
func (f folder) refuses(line string, wants ...string) {
	f.t.Helper()
	before := f.files()
	err := f.run(line, io.Discard)
	for _, want := range wants {
		if err == nil || !strings.Contains(err.Error(), want) {
			f.t.Errorf("%s: got %v, want an error with %q", line, err, want)
		}
	}
	if !maps.Equal(before, f.files()) {
		f.t.Fatalf("%s has changed the application", line)
	}
}

func TestResourceIsItsFilesAndTwoLines(t *testing.T) {
	for _, lineEnd := range []string{"\n", "\r\n"} {
		f := newFolder(t)
		f.write("main.go", strings.ReplaceAll(f.files()["main.go"], "\n", lineEnd))
		before := f.files()
		f.generate("time_windows name:string")
		changed := f.files()
		maps.DeleteFunc(changed, func(name, content string) bool { return before[name] == content })

		want := recordOf("time_windows") + filesOf("timewindows") + " main.go migrations/21000101000000_time_windows.sql"
		if got := strings.Join(slices.Sorted(maps.Keys(changed)), " "); got != want {
			t.Errorf("changed %s, want %s", got, want)
		}
		want = strings.NewReplacer(
			`features/notes"`, `features/notes"`+lineEnd+"\t"+`"example.com/myapp/features/timewindows"`,
			"notes.Feature,", "notes.Feature,"+lineEnd+"\ttimewindows.Feature,",
		).Replace(before["main.go"])
		if changed["main.go"] != want {
			t.Errorf("main.go has other changes than two lines:\n%s", changed["main.go"])
		}
	}
}

func TestMistakeIsNamedAndChangesNothing(t *testing.T) {
	f := newFolder(t)
	f.generate("categories name:string")
	f.generate("flags raised:bool")
	f.write("features/my/own/mine.go", "package own\n"+`import "example.com/myapp/internal/api"; const path = "/bills"`+"\n"+
		`var _, _, _ = livequery.New("trip", nil), views.DefineForm[X[Y]]("add_tour"), r.Get(path, h)`+"\n"+
		`var _, _, _ = table.NewList("hikes", r, q), table.NewOne("walk", r), livequery.New[*sql.Tx]("ride_user_choices", s)`)
	f.write("internal/api/api.templ", "package api\n\nvar _ = views.DefineForm[Car](\"add_car\")\n")
	f.write("features/boats/mine_test.go", "package boats")
	f.write("features/ships/ships_templ.go", "package ships")
	f.write("migrations/005_mine.sql", "CREATE TABLE numbered (id integer PRIMARY KEY, name text);")
	for line, want := range map[string]string{
		"":                                      "needs a name",
		"name:string":                           "needs a name",
		"products":                              "at least one field",
		"products name":                         "write name:string",
		"products name:strnig":                  "write name:string",
		"products stock:integer":                "write stock:int;",
		"products price:decimal":                "write price:money",
		"products category:reference":           "write category:references",
		"products photo:image":                  "the types are string, text,",
		"products name:string:uniq":             `takes no "uniq"`,
		"products sku:unique":                   "write sku:string:unique",
		"products notes:text:unique":            "cannot be unique",
		"products status:enum:a,b:unique":       "cannot be unique",
		"products status:enum":                  "status:enum:draft,active",
		"products status:enum:a,a":              "twice",
		"products status:enum:a,b'c":            "cannot be a value",
		"products name:string name:text":        "Name twice",
		"products a:references:notes a_id:int":  "AID twice",
		"products validate:bool":                "Validate twice",
		"products order:int":                    "keyword of SQL: choose another name, such as product_order",
		"products id:int":                       "manages the columns",
		"products new:bool":                     `already uses "new"`,
		"products größe:int":                    "use only a to z",
		"products categroy:references":          "no migration creates",
		"products catgory:references":           "catgory:references:categories",
		"products maker:references":             `"makers": generate it first`,
		"products a:references:numbered":        "id of the type text",
		"products flag:references":              "no column by which",
		"products a:references:products b:int":  "a:references:products?",
		"products category:references --shared": "private to its owner",
		"products name:string --shared --admin": "either",
		"products name:string --public":         "not defined: -public",
		"product name:string":                   "write products",
		"news title:string":                     "--singular news_item",
		"values name:string":                    "keyword of SQL",
		"lockstep_things name:string":           "reserved",
		"../products name:string":               "cannot be a name",
		"users name:string":                     "already creates the table users",
		"categories name:string":                "features/categories has a feature already",
		"bills name:string":                     `GET "/bills", which features/my/own/mine.go`,
		"trips name:string":                     `live query "trip", which features/my/own/mine.go`,
		"hikes name:string":                     `live query "hikes", which features/my/own/mine.go`,
		"walks name:string":                     `live query "walk", which features/my/own/mine.go`,
		"rides user:references":                 `live query "ride_user_choices", which features/my/own/mine.go`,
		"tours name:string":                     `form "add_tour", which features/my/own/mine.go`,
		"cars name:string":                      `the form "add_car", which internal/api/api.templ`,
		"boats name:string":                     "the folder features/boats has a feature already",
		"ships name:string":                     "the file features/ships/ships_templ.go exists",
		"--actor chat":                          "the folder features/chat",
		"ops name:string":                       `"/ops", which internal/site/admin.go`,
		"--actor category":                      "which features/categories/categories.go",
		"--actor auction price:int":             "takes only a name",
		strings.Repeat("a", 27) + "s a:int":     "28 characters, and the limit is 27",
	} {
		f.refuses(line, want)
	}
}

func TestCommandAsPeopleTypeItGivesTheSameFiles(t *testing.T) {
	clean, typed := newFolder(t), newFolder(t)
	clean.generate("--shared order_items unit_price:money? state:enum:new,done? user:references:users:unique")
	typed.generate("OrderItems unit-price?:Money, -shared State:enum?:new, done userID:references:Unique")
	if !maps.Equal(clean.files(), typed.files()) {
		t.Error("the files differ")
	}
}

func TestIrregularPlurals(t *testing.T) {
	f := newFolder(t)
	for line, want := range map[string]string{
		"people": "person", "children": "child", "statuses": "status", "addresses": "address", "sales_people": "sales person",
		"leaves": "leave", "drives": "drive", "campuses": "campus", "criteria": "criterion", "warehouses": "warehouse",
		"movies": "movie", "shelves": "shelf", "courses": "course", "cacti --singular cactus": "cactus",
	} {
		wantParts(t, f.generate(line+" name:string"), `One row is called "`+want+`"`)
	}
	f.generate("pots person:references status:references plant:references:cacti")
}

func TestOutputSaysWhatAReferenceReveals(t *testing.T) {
	if out := newFolder(t).generate("tasks helper:references:users"); !strings.Contains(out, "shows them the name of all users") {
		t.Errorf("the output is:\n%s", out)
	}
}

func TestStringIsABetterLabelThanAnEnum(t *testing.T) {
	f := newFolder(t)
	f.generate("invoices status:enum:open,paid remark:string? number:string")
	if out := f.generate("payments invoice:references"); !strings.Contains(out, "the number of their own invoices") {
		t.Errorf("the output is:\n%s", out)
	}
}

func TestReferenceShowsTheTitleOfItsRow(t *testing.T) {
	f := newFolder(t)
	f.generate("levels active:bool grade:enum:common:unique")
	f.generate("parts name:string price:money")
	parts := strings.Replace(f.files()["features/parts/parts.go"], "title,", "", 1)
	f.write("features/parts/parts.go", strings.Replace(parts, `db:"price" fieldtag:"`, `db:"price" fieldtag:"title,`, 1))
	f.generate("kits level:references part:references")
	wantWords(t, f.files()["features/kits/kits.go"], "Level value.Enum ", `"levels", Label: "grade"}`, "Part *value.Money ", `"parts", Label: "price"}`)
}

func TestApplicationWithoutPackageSiteIsToldHowToGetIt(t *testing.T) {
	f := newFolder(t)
	f.remove(siteFolder)
	f.refuses("--team products name:string", `"go tool lockstep update" of Lockstep 0.7`)
	f.refuses("--actor auction", "lockstep new example.com/myapp ../next")
}

func TestEachKindOfMissingNameLeadsToTheUpdate(t *testing.T) {
	earlier, err := starter.Starter{Files: map[string][]byte{"main.go": nil}}.Record()
	must(t, err)
	for _, c := range []struct{ file, declaration, name string }{
		{"internal/resource/parts.go", "func ", "Export"},
		{"internal/sitetest/steps.go", "func (s Site) ", "Download"},
		{"internal/ui/field.templ", "templ ", "MoneyField"},
		{"internal/resource/pages.go", "\t", "With"},
		{"internal/value/money.go", "type ", "Money"},
	} {
		f := newFolder(t)
		f.write(starter.RecordFile, string(earlier))
		f.write(c.file, strings.Replace(f.files()[c.file], c.declaration+c.name, c.declaration+"Other", 1))
		f.refuses("--shared products price:money", c.file+": "+c.name)
		f.refuses("--shared products price:money", `Run "go tool lockstep update"`)
	}
}

func TestOnlyNamesThatTheNewCodeUsesMustExist(t *testing.T) {
	f := newFolder(t)
	today, err := starter.Load(os.DirFS(todaysStarter))
	must(t, err)
	record, err := today.Record()
	must(t, err)
	f.write(starter.RecordFile, string(record))
	f.write("internal/value/money.go", "package value")
	f.generate("categories name:string")
	f.refuses("products price:money", "deleted or renamed") // an update would not help
}

func TestMigrationsOfTwoBranchesGetDifferentNumbers(t *testing.T) {
	first, second := newFolder(t), newFolder(t)
	second.age = time.Hour
	first.generate("products name:string")
	first.generate("offers product:references") // in the same second
	second.generate("trips name:string")
	merged := first.files()
	maps.Copy(merged, second.files())
	for _, name := range []string{"21000101000000_products", "21000101000001_offers", "21000101010000_trips"} {
		if merged["migrations/"+name+".sql"] == "" {
			t.Errorf("%s is not among %v", name, slices.Sorted(maps.Keys(merged)))
		}
	}
}

func TestFailedWriteLeavesNothing(t *testing.T) {
	f := newFolder(t)
	before := f.files()
	err := write(f.path, []file{{"a/b/c.go", []byte("new")}, {"go.mod", []byte("new")}}, file{"main.go", []byte("new")})
	if _, statErr := os.Stat(filepath.Join(f.path, "a")); err == nil || statErr == nil || !maps.Equal(before, f.files()) {
		t.Errorf("files or folders have changed; the error is %v", err)
	}
}

func TestReferenceFollowsHandWrittenMigrations(t *testing.T) {
	f := newFolder(t)
	f.write("migrations/9_shops.sql", "\uFEFF-- +goose Up\r\n"+`/* CREATE TABLE ghosts (id text); */
		create table if not exists "stores"(id varchar(40) PRIMARY KEY, fee numeric(8, 2) NOT NULL DEFAULT 0, caption text DEFAULT 'a;b',
			UNIQUE (fee, caption));
		-- +goose Down
		DROP TABLE stores;`)
	f.write("migrations/10_rename.sql", `ALTER TABLE stores RENAME TO shops; ALTER TABLE shops RENAME COLUMN caption TO title;
		ALTER TABLE shops ADD COLUMN owner text REFERENCES users (id);`)
	f.refuses("visits ghost:references", "no migration creates")
	f.refuses("visits store:references", "no migration creates")
	f.generate("visits shop:references")
	files := f.files()
	wantWords(t, files["features/visits/visits.go"], `table.Source{Table: "shops", Label: "title"}`)
	if files["migrations/21000101000000_visits.sql"] == "" {
		t.Errorf("the files are %v", slices.Sorted(maps.Keys(files)))
	}
}

// The applications of the tests have the starter's own module path, so they would compile with it.
func TestTemplatesTakeTheModulePathFromTheApplication(t *testing.T) {
	for _, each := range templates.Templates() {
		if each.Tree != nil && strings.Contains(each.Root.String(), "example.com/myapp") {
			t.Errorf("%s has the starter's module path in place of <%% .Module %%>", each.Name())
		}
	}
}

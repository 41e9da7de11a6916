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
	"github.com/lockstep-go/lockstep/internal/releasetest"
)

// These tests compile nothing. Those of cmd/lockstep run the generated code.

// folder is a copy of a starter.
type folder struct {
	t    *testing.T
	path string
	age  time.Duration // its commands run so long after the start of the year 2100
}

const todaysStarter = "../../_starter/myapp"

func newFolder(t *testing.T) folder { return copyStarter(t, todaysStarter) }

func copyStarter(t *testing.T, source string) folder {
	f := folder{t: t, path: t.TempDir()}
	must(t, os.CopyFS(f.path, os.DirFS(source)))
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
	must(f.t, os.WriteFile(filepath.Join(f.path, name), []byte(content), 0o666))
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

func (f folder) generate(line string) string {
	f.t.Helper()
	var out strings.Builder
	synctest.Test(f.t, func(t *testing.T) {
		time.Sleep(time.Until(time.Date(2100, 1, 1, 0, 0, 0, 0, time.UTC)) + f.age)
		if err := Run(f.path, os.DirFS(filepath.Dir(todaysStarter)), strings.Fields(line), &out); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	})
	return out.String()
}

// refuses checks that a command fails with a text, and changes nothing.
func (f folder) refuses(line, want string) {
	f.t.Helper()
	before := f.files()
	if err := Run(f.path, os.DirFS(filepath.Dir(todaysStarter)), strings.Fields(line), io.Discard); err == nil || !strings.Contains(err.Error(), want) {
		f.t.Errorf("%s: got %v, want an error with %q", line, err, want)
	}
	if !maps.Equal(before, f.files()) {
		f.t.Fatalf("%s has changed the application", line)
	}
}

func TestResourceIsItsFilesAndOneLine(t *testing.T) {
	for _, lineEnd := range []string{"\n", "\r\n"} {
		f := newFolder(t)
		f.write("app.go", strings.ReplaceAll(f.files()["app.go"], "\n", lineEnd))
		before := f.files()
		f.generate("products name:string")
		changed := f.files()
		maps.DeleteFunc(changed, func(name, content string) bool { return before[name] == content })

		want := "app.go migrations/21000101000000_products.sql products.go products.templ products_templ.go products_test.go"
		if got := strings.Join(slices.Sorted(maps.Keys(changed)), " "); got != want {
			t.Errorf("changed %s, want %s", got, want)
		}
		if strings.Replace(changed["app.go"], "\t\tproductFeature(),"+lineEnd, "", 1) != before["app.go"] {
			t.Errorf("app.go has other changes than one line:\n%s", changed["app.go"])
		}
	}
}

func TestMistakeIsNamedAndChangesNothing(t *testing.T) {
	f := newFolder(t)
	f.generate("categories name:string")
	f.generate("flags raised:bool")
	f.write("mine.go", "package main\ntype Invoice struct{}\nfunc (a *app) billRoutes() {}\n"+
		`var _, _ = livequery.New("trip", nil), views.DefineForm[X[Y]]("add_tour")`+"\n"+
		`var _, _, _ = table.NewList("hikes", r, q), table.NewOne("walk", r), table.ChoicesOf[string]("ride_user_choices", s)`)
	f.write("mine.templ", "package main\n\ntempl carCells() {\n}\n")
	f.write("boats_test.go", "package main")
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
		"categories name:string":                "already creates the table categories",
		"invoices name:string":                  "the identifier Invoice, which mine.go",
		"bills name:string":                     "app.billRoutes, which mine.go",
		"trips name:string":                     `live query "trip", which mine.go`,
		"hikes name:string":                     `live query "hikes", which mine.go`,
		"walks name:string":                     `live query "walk", which mine.go`,
		"rides user:references":                 `live query "ride_user_choices", which mine.go`,
		"tours name:string":                     `form "add_tour", which mine.go`,
		"cars name:string":                      "carCells, which mine.templ",
		"boats name:string":                     "the file boats_test.go exists",
		"ops name:string":                       `"/ops", which admin.go`,
		"--actor category":                      "which categories.go",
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

func TestCommonNamesAreFree(t *testing.T) {
	for plural := range strings.FieldsSeq(`accounts assets cases cookies events features fields groups items jobs lists menus messages
		packages pages posts rooms rows settings sites tables types`) {
		newFolder(t).generate(plural + " name:string type:enum:a,b")
	}
}

func TestIrregularPlurals(t *testing.T) {
	f := newFolder(t)
	for line, want := range map[string]string{
		"people": "Person", "children": "Child", "statuses": "Status", "addresses": "Address", "sales_people": "SalesPerson",
		"leaves": "Leave", "drives": "Drive", "campuses": "Campus", "criteria": "Criterion", "warehouses": "Warehouse",
		"movies": "Movie", "shelves": "Shelf", "courses": "Course", "cacti --singular cactus": "Cactus",
	} {
		f.generate(line + " name:string")
		if !strings.Contains(f.files()[strings.Fields(line)[0]+".go"], "\ntype "+want+" struct") {
			t.Errorf("%s has no type %s", line, want)
		}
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
	parts := strings.Replace(f.files()["parts.go"], "title,", "", 1)
	f.write("parts.go", strings.Replace(parts, `db:"price" fieldtag:"`, `db:"price" fieldtag:"title,`, 1))
	f.generate("kits level:references part:references")
	for _, want := range []string{`[value.Enum]("kit_level_choices"`, `db:"l.grade"`, `[value.Money]("kit_part_choices"`, `db:"p.price"`} {
		if code := f.files()["kits.go"]; !strings.Contains(code, want) {
			t.Errorf("kits.go lacks %s:\n%s", want, code)
		}
	}
}

func TestApplicationOfAnEarlierReleaseIsToldToUpdate(t *testing.T) {
	for _, release := range []string{releasetest.Release05, releasetest.Release06} {
		f := copyStarter(t, filepath.Join(releasetest.Tree(t, release), "cmd/lockstep/_starter/myapp"))
		f.refuses("products name:string", `Run "go tool lockstep update"`)
		f.refuses("--shared products name:string", `Run "go tool lockstep update"`)
		f.refuses("--team products name:string", `Run "go tool lockstep update"`)
	}
}

func TestEarlierStarterLearnsWhatIsMissing(t *testing.T) {
	f := copyStarter(t, filepath.Join(releasetest.Tree(t, releasetest.Release04), "cmd/lockstep/_starter/myapp"))
	f.refuses("products name:string", "internal/ui/link.go: ")
	f.refuses("--actor auction", "lockstep new example.com/myapp ../next")
}

func TestEachKindOfMissingNameLeadsToTheUpdate(t *testing.T) {
	for _, c := range []struct{ file, declaration, name string }{
		{"feature.go", "func ", "inAnyScope"},
		{"app_test.go", "func (s site) ", "download"},
		{"internal/ui/field.templ", "templ ", "MoneyField"},
		{"internal/ui/link.go", "func (l Link) ", "With"},
		{"app.go", "\t", "tables"},
		{"internal/value/money.go", "type ", "Money"},
	} {
		f := newFolder(t)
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

// Such an application would refuse to start with a migration that arrives late.
func TestApplicationThatAppliesMigrationsInOrderKeepsCountingThem(t *testing.T) {
	f := newFolder(t)
	f.write("migrate.go", strings.Replace(f.files()["migrate.go"], "goose.WithAllowOutofOrder(true), ", "", 1))
	for name := range f.files() {
		if strings.HasPrefix(name, "migrations/2") { // it has only the first migrations
			must(t, os.Remove(filepath.Join(f.path, name)))
		}
	}
	if out := f.generate("products name:string"); !strings.Contains(out, "003_products.sql") || !strings.Contains(out, "lockstep update") {
		t.Errorf("the output is:\n%s", out)
	}
}

func TestFailedWriteLeavesNothing(t *testing.T) {
	f := newFolder(t)
	before := f.files()
	err := write(f.path, []file{{"a.go", []byte("new")}, {"main.go", []byte("new")}}, file{"app.go", []byte("new")})
	if err == nil || !maps.Equal(before, f.files()) {
		t.Errorf("files have changed; the error is %v", err)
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
	wantWords(t, files["visits.go"], `perOwner, table.Source{ Table: "shops", Label: "title", }`)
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

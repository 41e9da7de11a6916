package upgrade

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/internal/systemtest/upgrade/testdata/garden"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// gardenOf07 is the folder with the dumps and the files that testdata/garden has stored with release 0.7.
const gardenOf07 = "testdata/tables07/"

// onDatabasesOfTables is onEachDatabase for those that package table supports.
func onDatabasesOfTables(t *testing.T, test func(*testing.T, *database)) {
	for _, dialect := range []string{"sqlite", "postgres"} {
		t.Run(dialect, func(t *testing.T) {
			t.Parallel()
			db := newDatabase(t, dialect)
			if dialect == "postgres" { // sqldb.Open takes only a URL
				cfg, err := pgx.ParseConfig(db.dsn)
				check(t, err)
				options := url.Values{"host": {cfg.Host}, "port": {fmt.Sprint(cfg.Port)}}
				db.dsn = fmt.Sprintf("postgres://%s@/%s?%s", url.UserPassword(cfg.User, cfg.Password), cfg.Database, options.Encode())
			}
			test(t, db)
		})
	}
}

func TestWriteDumpsOfTables(t *testing.T) {
	if !*write {
		t.Skip("needs the flag -write")
	}
	program := release07.buildFiles(t, "./garden", "testdata/garden/garden.go")
	onDatabasesOfTables(t, func(t *testing.T, db *database) {
		folder := t.TempDir()
		p := start(t, program, folder, db)
		p.output.Scan()
		ada := webtest.At(t, p.output.Text()).Visitor()
		for _, name := range []string{"Fern", "Bindweed"} {
			ada.Load("/plants").Form("form").Fill("name", name).Attach("photo", webtest.File{Name: name + ".txt", Content: []byte("A " + name)}).Submit()
		}
		upload := func(name, content, state string) string {
			page := ada.Load("/plants/import")
			page.Form(".import form").Attach("file", webtest.File{Name: name, Content: []byte(content)}).Submit()
			awaitImport(t, db, name, state)
			return page.URL()
		}
		press := func(address, button string) { ada.Load(address).Form("#import form").Press(button) }

		press(upload("done.csv", "Name,Height\nOak,900\nElm,700\n", "checked"), "#import-confirm")
		awaitImport(t, db, "done.csv", "done")
		upload("asking.csv", "Name,Height\nAlo\xEB,30\n", "asking")
		answered := upload("answered.csv", "Name,Height\nM\xF6hre,20\nLeek,much\n", "asking")
		ada.Load(answered).Form("#import form").Fill("encoding", "Windows-1252").Press("#import-check")
		awaitImport(t, db, "answered.csv", "checked")
		upload("utf16.csv", "N\x00a\x00m\x00e\x00,\x00H\x00e\x00i\x00g\x00h\x00t\x00\n\x00R\x00o\x00s\x00\xE9\x00,\x005\x00\n\x00", "checked")
		confirmed := upload("confirmed.csv", "Name,Height\nIvy,300\n", "checked")

		_, err := fmt.Fprintln(p.input)
		check(t, err)
		p.await(t, "idle")
		press(confirmed, "#import-confirm")
		awaitImport(t, db, "confirmed.csv", "storing")
		p.kill()

		db.exec(t, "UPDATE lockstep_processes SET host = 'example'")
		dump := "-- What testdata/garden of commit " + release07.commit + " has left. Written by TestWriteDumpsOfTables; do not edit.\n" + db.dump(t)
		if db.dialect == "sqlite" { // the dump has written some bytes as text
			dump += "UPDATE csv_import_parts SET content = CAST(content AS blob);\n"
		}
		check(t, os.CopyFS(gardenOf07+db.dialect, os.DirFS(folder)))
		check(t, os.WriteFile(gardenOf07+db.dialect+".sql", []byte(dump), 0o644))
	})
}

// importNamed returns a condition for csv_imports, by the name of the uploaded file.
func importNamed(name string) string { return `document LIKE '%"` + name + `"%'` }

func awaitImport(t *testing.T, db *database, name, state string) {
	t.Helper()
	eventually(t, "the state of "+name, func() []string { return db.texts(t, "SELECT state FROM csv_imports WHERE "+importNamed(name)) }, []string{state})
}

// openGarden runs the current code on what release 0.7 has stored, as if that was a moment ago.
func openGarden(t *testing.T, db *database) (*garden.Program, *webtest.Visitor) {
	dump, err := os.ReadFile(gardenOf07 + db.dialect + ".sql")
	check(t, err)
	db.exec(t, string(dump))
	db.pass(t, 3650*day) // the job of the confirmed import is due by any clock
	db.exec(t, fmt.Sprintf("UPDATE deleted_rows SET created = %d; UPDATE csv_imports SET expires = %d", time.Now().UnixMicro(), time.Now().Add(day).Unix()))
	folder := t.TempDir()
	check(t, os.CopyFS(folder, os.DirFS(gardenOf07+db.dialect)))

	p, err := garden.Open(t.Context(), db.dsn, folder)
	check(t, err)
	ended := make(chan error, 1)
	go func() { ended <- p.Runtime.Run(t.Context()) }()
	t.Cleanup(func() {
		check(t, <-ended)
		check(t, p.Runtime.Close())
		check(t, p.DB.Close())
	})
	return p, webtest.Serve(t, p.Live, p.Handler).Visitor()
}

func TestU2_HistoryDeletedRowsAndFilesOf07Open(t *testing.T) {
	t.Parallel()
	onDatabasesOfTables(t, func(t *testing.T, db *database) {
		p, ada := openGarden(t, db)
		ctx, r := t.Context(), httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/", nil)

		deleted, err := garden.Deleted.With(garden.Plants.StateOf(r)).Snapshot(ctx, p.Runtime)
		check(t, err)
		if len(deleted.Rows) != 1 || deleted.Rows[0].Title != "Bindweed" || deleted.Rows[0].User != "Ada" {
			t.Fatalf("the deleted rows are %+v, want Bindweed by Ada", deleted.Rows)
		}
		tx, err := p.DB.BeginTx(ctx, nil)
		check(t, err)
		defer func() { _ = tx.Rollback() }() // it does nothing after the commit
		_, err = garden.Plants.For(r).Restore(ctx, tx, []string{deleted.Rows[0].ID})
		check(t, err)
		check(t, tx.Commit())

		const update, insert = "Ada update [{height Height 0 40}] [{insert tasks Tasks Cut [{name Name  Cut}]}]", "Ada insert [] []"
		for name, want := range map[string][]string{"Fern": {update, insert}, "Bindweed": {"Ada restore [] []", "Ada delete [] []", update, insert}} {
			id := db.texts(t, "SELECT id FROM plants WHERE height = 40 AND name = '"+name+"'")[0]
			equal(t, "the tasks of "+name, db.texts(t, "SELECT name FROM tasks WHERE plant_id = '"+id+"' ORDER BY position"), []string{"Water", "Cut"})

			history, err := garden.History.With(garden.Plants.RefOf(r, id), 1).Snapshot(ctx, p.Runtime)
			check(t, err)
			var changes []string
			for _, c := range history.Rows {
				changes = append(changes, fmt.Sprintf("%s %s %v %v", c.User, c.Kind, c.Fields, c.Lines))
			}
			equal(t, "the history of "+name, changes, want)

			answer, err := ada.Client().Get("http://site.example/photos/" + id)
			check(t, err)
			photo, err := io.ReadAll(answer.Body)
			check(t, err)
			check(t, answer.Body.Close())
			equal(t, "the photo of "+name, string(photo), "A "+name)
		}
	})
}

func TestU2_ImportsOf07Continue(t *testing.T) {
	t.Parallel()
	onDatabasesOfTables(t, func(t *testing.T, db *database) {
		_, ada := openGarden(t, db)
		form := func(name string) *webtest.Form {
			return ada.Load("/plants/import/" + db.texts(t, "SELECT id FROM csv_imports WHERE "+importNamed(name))[0]).Form("#import form")
		}
		awaitImport(t, db, "confirmed.csv", "done")

		form("done.csv").Press("#import-undo")
		awaitImport(t, db, "done.csv", "undone")

		form("asking.csv").Fill("encoding", "Windows-1252").Press("#import-check")
		form("answered.csv").Fill("last", "2").Press("#import-again") // reads the stored file again, with the stored answer
		equal(t, "the encoding that 0.7 has detected", form("utf16.csv").Values().Get("encoding"), "UTF-16")
		for _, name := range []string{"asking.csv", "answered.csv", "utf16.csv"} {
			awaitImport(t, db, name, "checked")
			form(name).Press("#import-confirm")
			awaitImport(t, db, name, "done")
		}
		equal(t, "the plants", db.texts(t, "SELECT name || ' ' || height FROM plants ORDER BY height"), []string{"Rosé 5", "Möhre 20", "Aloë 30", "Fern 40", "Ivy 300"})
	})
}

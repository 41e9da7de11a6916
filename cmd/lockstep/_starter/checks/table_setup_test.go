package site

// This file tests what joins the starter to package table.

import (
	"math/rand/v2"
	"testing"

	"github.com/lockstep-go/lockstep/table"

	"example.com/myapp/internal/sitetest"
	"example.com/myapp/internal/value"
)

// Validate and the names of teams use package value, and Insert uses the rules of package table.
func TestTablesCleanTextsAsPackageValueDoes(t *testing.T) {
	type row struct {
		ID    string `json:"id" db:"id" form:"server"`
		Line  string `json:"line" db:"line" fieldtag:"title,line"`
		Lines string `json:"lines" db:"lines" fieldtag:"text"`
	}
	rows := table.New[row](SharedByAll, table.Def{Name: "texts", Alias: "t"})
	characters := []rune("ae \t\r\n\v\f\x00\u0085\u00A0\u00AD\u0301\u200B\u200D\u200E\u2028\u2029\u2060\u2800\u3000\u3164\uFE0F\uFEFF❤\U000E0067")
	random := rand.New(rand.NewPCG(1, 2))
	for range 5000 {
		drawn := make([]rune, random.IntN(7))
		for i := range drawn {
			drawn[i] = characters[random.IntN(len(characters))]
		}
		text := string(drawn)
		cleaned := row{Line: text, Lines: text}
		sitetest.Must(t, rows.Clean(nil, &cleaned))
		if expected := (row{Line: value.Line(text), Lines: value.Lines(text)}); cleaned != expected {
			t.Fatalf("%+q becomes %+q, want %+q", text, cleaned, expected)
		}
	}
}

// grams is a type of the developer's own, whose methods are those of a pointer.
type grams int64

func (g *grams) Display() string                { return value.Format(int64(*g)) + " g" }
func (g *grams) Cell() (string, table.CellKind) { return value.Plain(int64(*g)), table.NumberCell }
func (*grams) Stored(string) string             { return "" }

func TestFormatShowsAnyValueOfATable(t *testing.T) {
	sitetest.Want(t, "value", value.Format(grams(12345)), "12,345 g")
	sitetest.Want(t, "optional value", value.Format(new(grams(5))), "5 g")
	sitetest.Want(t, "missing value", value.Format((*grams)(nil)), "")
}

func TestOnlyAReferenceInAMigrationCountsAsAColumnForFiles(t *testing.T) {
	for script, has := range map[string]bool{
		"":                                  false,
		"scan text REFERENCES stored_files": true,
		"scan text references\n\t\"stored_files\" (description)":                     true,
		"scan text DEFAULT '--' REFERENCES public.stored_files":                      true,
		"-- postgres: ALTER TABLE a ADD FOREIGN KEY (scan) REFERENCES stored_files;": true,
		"scan text -- it's no REFERENCES stored_files":                               false,
		"/* scan text\nREFERENCES stored_files */":                                   false,
		"scan text REFERENCES stored_files_of_mine":                                  false,
	} {
		sitetest.Want(t, script, hasFileColumns(withMigrations(t, script)), has)
	}
}

package site

// This file tests what joins the starter to package table.

import (
	"testing"

	"github.com/lockstep-go/lockstep/table"

	"example.com/myapp/internal/sitetest"
	"example.com/myapp/internal/value"
)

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

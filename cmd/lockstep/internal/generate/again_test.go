package generate

import (
	"io"
	"maps"
	"os"
	"strings"
	"testing"
)

const invoicesAgain = "--team --page invoices subject:string:unique customer:references pdf:file? due:date? state:enum:open,paid lines.price:money"

func folderWithoutCodeOfInvoices(t *testing.T) (f folder, before map[string]string) {
	f = newFolder(t)
	f.generate("--team customers name:string")
	f.generate(invoicesAgain)
	f.generate("--team --under invoice payments amount:money invoice:references")
	before = f.files()
	f.remove("features/invoices")
	return f, before
}

func TestResourceWhoseCodeWasDeletedIsGeneratedAgainOnItsTable(t *testing.T) {
	f, before := folderWithoutCodeOfInvoices(t)
	if out := f.generate(invoicesAgain); !strings.Contains(out, "no new migration") || strings.Contains(out, "INDEX") {
		t.Errorf("the output is:\n%s", out)
	}
	if !maps.Equal(before, f.files()) {
		t.Error("the files differ from those of the first command")
	}
}

func TestStoredDataThatTheNewCodeLeavesOutIsNamed(t *testing.T) {
	f, _ := folderWithoutCodeOfInvoices(t)
	out := f.generate("--team --page invoices subject:string customer:references state:enum:open,paid")
	if !strings.Contains(out, "nor changes: invoice_lines, invoices.pdf, invoices.due\n") {
		t.Errorf("the output is:\n%s", out)
	}
}

func TestIndexesOfAnEarlierReleaseAreReplacedByThePrintedMigration(t *testing.T) {
	f := newFolder(t)
	f.write("migrations/003_things.sql", "CREATE TABLE things (id text PRIMARY KEY, created bigint NOT NULL, name text NOT NULL);\n"+
		"CREATE INDEX things_by_name ON things (lower(name), id);\nALTER TABLE things ADD COLUMN fee bigint NOT NULL DEFAULT 0;\n")
	const line = "--shared things name:string fee:money"
	_, migration, _ := strings.Cut(f.generate(line), "-- +goose Up\n")
	if !strings.Contains(migration, "DROP INDEX IF EXISTS things_by_name;\n") {
		t.Errorf("the migration is:\n%s", migration)
	}
	f.write("migrations/004_things_indexes.sql", migration)
	f.remove("features/things")
	if out := f.generate(line); strings.Contains(out, "INDEX") {
		t.Errorf("the output is:\n%s", out)
	}
}

func TestCodeThatDoesNotFitTheTableIsRefused(t *testing.T) {
	f, _ := folderWithoutCodeOfInvoices(t)
	before := f.files()
	for line, want := range map[string]string{
		"--shared invoices subject:string":                                                "also has the columns team_id",
		"--team invoices subject:string due:date":                                         `fits "due `,
		"--team invoices subject:string customer:references:unique state:string":          "lacks the index invoices_unique_customer_id",
		"--shared users name:string email:email admin:bool":                               "already creates the table users: choose",
		"--team invoice_lines invoice:references position:int price:money":                "already creates the table invoice_lines: choose",
		"invoices subject:string":                                                         `fits "owner `,
		"--team invoices subject:int":                                                     `fits "subject `,
		"--team invoices subject:string":                                                  "also has the columns customer_id",
		"--team invoices subject:string customer:references state:string a:int":           `fits "a `,
		"--team invoices subject:string customer:references state:string lines.price:int": `invoice_lines, which has no column that fits "price `,
		"--team invoices subject:string customer:references state:string parts.price:int": "none creates invoice_parts",
	} {
		err := Run(f.path, os.DirFS("../../_starter"), strings.Fields(line), io.Discard)
		if err == nil || !strings.Contains(err.Error(), want) || !maps.Equal(before, f.files()) {
			t.Errorf("%s: the error is %v, want one with %q, and no change", line, err, want)
		}
	}
}

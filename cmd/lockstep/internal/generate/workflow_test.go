package generate

import (
	"strings"
	"testing"
)

func TestMistakeInAWorkflowIsNamedAndChangesNothing(t *testing.T) {
	f := newFolder(t)
	f.generate("--page invoices subject:string status:enum:unpaid,paid sent:bool")
	f.generate("--page memos subject:string")
	f.generate("parts name:string")
	f.generate("--page bills subject:string")
	f.replace("features/bills/bills.go", "resource.New[", "table.New[")
	f.generate("--page quotes subject:string")
	f.remove(recordFolder("quotes"))
	f.write("mine.go", `package main; var _ = actors.CommitAction(T, "dunning_update", f)`)
	for line, want := range map[string]string{
		"--for invoices reminders":                                 `as in "lockstep generate --actor --for invoices reminders"`,
		"--actor --for invoices":                                   "a name for the workflow",
		"--actor --for invoices status=unpaid":                     "a name for the workflow",
		"--for --actor reminders":                                  "the name of a resource",
		"--actor --team --for invoices reminders":                  "the rights of that row",
		"--actor --for invoices reminders status=unpaid sent=true": "one condition",
		"--actor --for invoice reminders":                          "write --for invoices",
		"--actor --for orders reminders":                           "the resources are bills, invoices, memos, parts",
		"--actor --for parts reminders":                            "With in features/parts/parts.go:\n\tresource.RowPage,",
		"--actor --for notes reminders":                            "features/notes has no resource.New, so the command knows neither",
		"--actor --for bills reminders":                            "go tool lockstep generate --page bills subject:string",
		"--actor --for quotes reminders":                           "there is no .lockstep/resources/quotes/definition",
		"--actor --for invoices reminders state=unpaid":            "there is no field state; the fields for it are status, sent",
		"--actor --for invoices reminders status":                  "FIELD=VALUE",
		"--actor --for invoices reminders status!=paid":            "any other in the code",
		"--actor --for invoices reminders status=open":             `no value "open"; its values are unpaid, paid`,
		"--actor --for invoices reminders sent=yes":                "its values are true, false",
		"--actor --for invoices reminders subject=Tea":             "subject has the type string",
		"--actor --for memos reminders status=open":                "the memos have none",
		"--actor --for invoices memos":                             "the folder features/memos has a feature already",
		"--actor --for invoices invoice":                           `live query "invoice", which features/invoices/invoices.go`,
		"--actor --for invoices dunning":                           `the commit action "dunning_update", which mine.go`,
	} {
		f.refuses(line, want)
	}
}

func TestTableThatExistsGetsNoWorkflow(t *testing.T) {
	f, _ := folderBefore(t, "--table", []string{"--shared --page --table Artist artists"})
	f.refuses("--actor --for artists reminders", "other programs write the table Artist")
}

func TestWorkflowFollowsTheOwnersEditsOfItsResource(t *testing.T) {
	f := newFolder(t)
	f.generate("invoices subject:string status:enum:unpaid,paid")
	f.replace("features/invoices/invoices.go", "resource.Import,", "resource.RowPage,\nresource.Import,")
	f.replace("features/invoices/invoices.go", `{"unpaid", "paid"}`, `{"open", "paid"}`)
	f.refuses("--actor --for invoices reminders status=unpaid", "its values are open, paid")
	f.generate("--actor --for invoices reminders status=open")
	wantParts(t, f.files()["features/reminders/reminders.go"], `return row.Status == "open"`)
}

func TestConditionOfABool(t *testing.T) {
	f := newFolder(t)
	f.generate("--page invoices subject:string sent:bool paid:bool?")
	for name, c := range map[string]struct{ condition, code string }{
		"a": {"sent=true", "row.Sent"},
		"b": {"sent=false", "!row.Sent"},
		"c": {"paid=true", "row.Paid != nil && *row.Paid"},
		"d": {"paid=false", "row.Paid != nil && !*row.Paid"},
	} {
		f.generate("--actor --for invoices " + name + " " + c.condition)
		wantParts(t, f.files()[strings.ReplaceAll("features/X/X.go", "X", name)], "{ return "+c.code+" }")
	}
}

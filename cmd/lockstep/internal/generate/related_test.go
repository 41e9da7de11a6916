package generate

import (
	"strings"
	"testing"
)

func TestMistakeWithPagesLinesOrFilesIsNamed(t *testing.T) {
	f := newFolder(t)
	f.generate("--shared --page rooms name:string")
	f.generate("--shared desks name:string")
	for line, want := range map[string]string{
		"stays day:date --under room":                                     "add the field room:references",
		"stays desk:references --under desk":                              "generate desks with --page",
		"stays parent:references:stays? day:date --under parent":          "generate stays with --page",
		"moves a:references:rooms b:references:rooms --under a --under b": "only one list of moves",
		"--team stays room:references --under room":                       "pages of rooms are in no team",
		"--page --actor board":                                            "--actor takes only a name",
		"bills name:string line.item:string":                              "write a plural",
		"bills name:string lines.parts.item:string":                       "cannot be a name",
		"bills name:string lines:int lines.item:string":                   "Lines twice",
		"bills name:string lines.item:string lines:int":                   "Lines twice",
		"bills name:string lines.bill:references":                         "manages the columns position and bill_id",
		"bills name:string lines.position:int":                            "manages the columns position",
		"bills name:string lines.scan:file":                               "as a resource with --under bill",
		"bills name:string lines.sku:string:unique":                       "cannot be unique",
		"bills name:string very_long_name_of_the_lines.item:string":       "the limit is 27",
		"--shared bills name:string lines.note:references":                "private to its owner",
		"bills lines.item:string scan:file":                               "add a field like name:string",
		"bills name:string scan:file:docx":                                "the tag accept",
		"bills name:string scan:file:1MB,2MB":                             "one size",
		"bills name:string scan:file:unique":                              "cannot be unique",
		"bills name:string scan:file? scan_edit:bool":                     "ScanEdit twice",
		"bills name:string scan:attachment":                               "write scan:file",
	} {
		f.refuses(line, want)
	}
}

func TestPageIsFoundUnderTheNamesThatPeopleType(t *testing.T) {
	f := newFolder(t)
	f.generate("--page equipment --singular device name:string")
	for line, file := range map[string]string{
		"repairs tool:references:equipment --under tool":     "features/repairs/repairs.go",
		"loans tool:references:equipment --under=Tool_ID":    "features/loans/loans.go",
		"checks tool:references:equipment --under equipment": "features/checks/checks.go",
	} {
		f.generate(line)
		f.has(file, `resource.UnderPage("tool_id", "/equipment/{device_id}")`)
	}
}

func TestPageOfAResourceWithoutARecordGetsATab(t *testing.T) {
	f := newFolder(t)
	f.generate("--page customers name:string")
	f.remove(recordFolder("customers"))
	f.generate("calls subject:string customer:references --under customer")
	f.has("features/calls/calls.go", `resource.Under("customer_id")`)
}

func TestLinesGetNamesThatTheResourceLeavesFree(t *testing.T) {
	f := newFolder(t)
	f.generate("--page plans name:string features.kind:enum:a,b rows.size:int taxes.rate:float")
	f.has("features/plans/plans.go", "Features []FeatureLine", "var featureLineKindValues", "table.NewLines[RowLine]", "table.NewLines[Tax]")
	f.refuses("bills line_unit:enum:a,b lines.unit:enum:a,b", "the identifier lineUnitValues twice")
}

func TestOnlyTheReferenceOfUnderMakesATree(t *testing.T) {
	f := newFolder(t)
	f.generate("--page --under boss people name:string buddy:references:people? boss:references:people?")
	wantWords(t, f.files()["features/people/people.go"], `Parent: "boss_id",`)
}

func TestFileTakesItsLimitsAsPeopleTypeThem(t *testing.T) {
	f := newFolder(t)
	f.generate("papers a:file:.PDF,image:20mb? name:string b:file")
	f.has("features/papers/papers.go", `db:"a" max:"20MB" accept:"application/pdf,image/*"`, "db:\"b\" max:\"10MB\"`", `db:"name" fieldtag:"title`)
}

func TestPageShowsAllThatItsTitleCannot(t *testing.T) {
	f := newFolder(t)
	f.generate("--page memos body:text")
	f.has("features/memos/memos.templ", `@c.Fact("Body", row.Body)`)
	f.generate("--page --under memo payments memo:references paid:bool amount:money")
	f.has("features/payments/payments.templ", `@c.Title("Amount"`, `@c.Reference("Memo"`)
}

func TestReferenceIsNarrowedOnlyIfItsTableIsUnderAnotherOfTheRow(t *testing.T) {
	f := newFolder(t)
	f.generate("--page customers name:string")
	f.generate("--under customer sites name:string customer:references")
	f.generate("contacts name:string customer:references")
	for line, want := range map[string]string{
		"invoices customer:references site:references":                                `NarrowedBy: "customer_id", Reads`,
		"orders buyer:references:customers site:references":                           `NarrowedBy: "buyer_id", NarrowedColumn: "customer_id",`,
		"bills payer:references:customers customer:references site:references":        `NarrowedBy: "customer_id", Reads`,
		"trips name:string stops.customer:references stops.site:references":           `NarrowedBy: "customer_id", Reads`,
		"swaps giver:references:customers taker:references:customers site:references": "",
		"visits site:references":                       "",
		"calls customer:references contact:references": "",
	} {
		f.generate(line)
		feature, _, _ := strings.Cut(line, " ")
		code := f.files()["features/"+feature+"/"+feature+".go"]
		if wantWords(t, code, want); want == "" && strings.Contains(code, "NarrowedBy") {
			t.Errorf("%s narrows a reference:\n%s", line, code)
		}
	}
	wantWords(t, f.generate("--add visits customer:references"), "The field site accepts only those of the row's customer.")
	wantWords(t, f.files()["features/visits/visits.go"], `NarrowedBy: "customer_id"`)
}

package generate

import (
	"strings"
	"testing"
)

func TestMistakeWithTagsOrASumIsNamed(t *testing.T) {
	f := newFolder(t)
	f.generate("--shared tags name:string")
	f.generate("--shared fees amount:money")
	const lines = " lines.item:string lines.hours:int lines.price:money"
	for line, want := range map[string]string{
		"bills name:string labels:tags":                     "generate labels name:string:unique",
		"bills name:string tags:tags:red,green":             "as rows of a table",
		"bills name:string bills:tags":                      "tags must be the rows of another table",
		"bills name:string fees:tags":                       "give fees another title",
		"bills name:string tags:tags:tags:unique":           "cannot be unique",
		"bills name:string lines.tags:tags":                 "a line",
		"bills tags:tags":                                   "add a field like name:string",
		"bills name:string total:sum" + lines:               "write it like",
		"bills name:string total:sum:lines.hours+1" + lines: "write it like",
		"bills name:string total:sum:lines.item" + lines:    "no field lines.item of the type int",
		"bills name:string total:sum:parts.hours" + lines:   "no field parts.hours",
		"bills name:string x:sum:lines.price*price" + lines: "an amount times an amount",
	} {
		f.refuses(line, want)
	}
}

func TestColorOfAValueFollowsItsMeaning(t *testing.T) {
	f := newFolder(t)
	f.generate("jobs name:string status:enum:new,scheduled,done,cancelled")
	f.has("features/jobs/jobs.go", `ui.Colors{"new": ui.Gray, "scheduled": ui.Blue, "done": ui.Green, "cancelled": ui.Red}`)
	f.generate("moods name:enum:good,bad")
	if code := f.files()["features/moods/moods.go"]; strings.Contains(code, "ui.Colors") {
		t.Errorf("there are colors that no cell uses:\n%s", code)
	}
}

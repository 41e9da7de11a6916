package table_test

import (
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
)

func TestWrongTagStopsTheProgram(t *testing.T) {
	t.Parallel()
	wantMistake[struct {
		category
		Phone string `json:"phone"`
	}](t, `the field Phone needs the tag db:"phone"`)
	wantMistake[struct {
		category
		Phone string `db:"phone" fieldtag:"line, serch"`
	}](t, `unknown fieldtag "serch"`)
	wantMistake[struct {
		category
		Copied string `db:"name"`
	}](t, "same tag db or json as Name")
	wantMistake[struct {
		category
		Copied string `db:"copied" fieldtag:"title"`
	}](t, "title, and 2 have it")
	wantMistake[struct {
		category
		Count int `db:"count" fieldtag:"line"`
	}](t, "is for a string")
	wantMistake[struct {
		category
		Team string `db:"team_id"`
	}](t, "only the scope sets team_id")
	wantMistake[struct {
		category
		Phone string `db:"c.phone"`
	}](t, "is never written")
	wantMistake[struct {
		category
		Phone string `db:"phone" fieldtags:"line"`
	}](t, "write it like fieldtag:")
	wantMistake[struct {
		category
		NoteID string `json:"note_id" db:"note_id"`
	}](t, `add "note_id" to References`)
	wantMistake[struct {
		category
		Maker string `json:"maker" db:"maker"`
		Email string `db:"SELECT email FROM people p WHERE maker=p.id" form:"server"`
	}](t, `add "maker" to References`)
	wantMistake[struct {
		category
		Scan actors.File `json:"scan" db:"scan"`
	}](t, "ScanEdit table.FileEdit")
	wantMistake[struct {
		category
		Weight float64 `db:"weight"`
	}](t, `needs the tag number:"local"`)
	wantMistake[struct {
		category
		Weight *grams `db:"weight"`
	}](t, "also has UnmarshalText or UnmarshalJSON")
}

// grams has a method that no form would call.
type grams int64

func (*grams) UnmarshalForm(_, _ string) error { return nil }

func wantMistake[T any](t *testing.T, text string) {
	t.Helper()
	scope := table.Scope[teamID]{Column: "team_id", Of: teamOf, Locale: &table.Locale{Language: "de"}}
	wantPanic(t, text, func() {
		table.New[T](scope, table.Def{Name: "categories", Alias: "c", Joins: []string{`LEFT JOIN notes n ON n.id = c.note_id`}})
	})
}

func TestWrongDefOrScopeStopsTheProgram(t *testing.T) {
	t.Parallel()
	lines := table.Lines{"lines": table.NewLines[billLine]("bill_id", table.Def{Name: "bill_lines", Alias: "l"})}
	for text, def := range map[string]table.Def{
		"needs a Name, and an Alias":      {Name: "categories"},
		`has "kind", but no string field`: {Name: "categories", Alias: "c", Enums: table.Enums{"kind": {"a"}}},
		"not among its References":        {Name: "categories", Alias: "c", Parent: "name"},
		`has the lines "lines"`:           {Name: "categories", Alias: "c", Lines: lines},
		"the fieldtag key":                {Name: "categories", Alias: "c", Existing: &table.Existing{Key: table.TextKey}},
	} {
		wantPanic(t, text, func() { table.New[category](table.Scope[teamID]{}, def) })
	}
	for text, scope := range map[string]table.Scope[teamID]{
		"needs the function Of": {Column: "team_id"},
		"must be a BCP 47 tag":  {Locale: &table.Locale{Language: "not a language"}},
		"must have 12 or 24":    {Locale: &table.Locale{Months: []string{"Januar"}}},
	} {
		wantPanic(t, text, func() { table.New[category](scope, table.Def{Name: "categories", Alias: "c"}) })
	}
}

func TestSlipsThatWouldReachAnotherScopeStopTheProgram(t *testing.T) {
	t.Parallel()
	perTeam := table.Scope[teamID]{Column: "team_id", Of: teamOf}
	for text, source := range map[string]table.Source{
		"needs one ? for the scope's id": {Table: "people", Label: "name", Where: "is_active"},
		"cannot be IsShared":             {Table: "people", Label: "name", Where: "team_id = ?", IsShared: true},
		"a Table and a Label":            {Table: "people"},
		"both Key and KeyColumn":         {Table: "people", Label: "name", KeyColumn: "code"},
	} {
		wantPanic(t, text, func() { table.NewChoices[string]("wrong_choices", perTeam, source) })
	}

	type joined struct {
		ID     string `json:"id" db:"id" fieldtag:"key,title" form:"server"`
		NoteID string `json:"note_id" db:"note_id"`
	}
	existing := table.Def{
		Name: "old", Alias: "o", Joins: []string{`LEFT JOIN notes n ON n.id = o.note_id`}, Existing: &table.Existing{Key: table.TextKey},
	}
	wantPanic(t, `add "note_id" to References`, func() { table.New[joined](perTeam, existing) })
	existing.References = table.References{"note_id": table.NewChoices[string]("notes_of_team", perTeam, table.Source{Table: "notes", Label: "title"})}
	wantPanic(t, "must have none either", func() { table.New[joined](table.Scope[teamID]{}, existing) })

	type line struct {
		category
		ParentID string `json:"parent_id" db:"parent_id"`
	}
	type parent struct {
		category
		Lines []line `json:"lines" db:"-"`
	}
	lines := table.Lines{"lines": table.NewLines[line]("parent_id", table.Def{Name: "lines", Alias: "l"})}
	wantPanic(t, "only the parent of a line sets parent_id", func() { table.New[parent](perTeam, table.Def{Name: "parents", Alias: "p", Lines: lines}) })
}

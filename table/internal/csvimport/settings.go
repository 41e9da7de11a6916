package csvimport

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"

	"github.com/lockstep-go/lockstep/table/internal/locale"
	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// Settings are what the user can change before the import.
type Settings struct {
	Fields  []string `json:"fields"`  // for each column, or "" if it is left out
	Dates   Notation `json:"dates"`   // of the columns whose cells do not show it
	Numbers Notation `json:"numbers"` // likewise
}

// Question asks for the notation of the columns whose cells do not show it.
type Question struct {
	Name    string // of the field in Decision
	Columns []string
	Example string
	Options []Notation
	Answer  Notation
}

// Questions returns at most one question about dates and one about numbers, including those that have an answer.
func (imp Import) Questions(into *rows.Importer) []Question {
	dates := Question{Name: "dates", Options: []Notation{DayFirst, MonthFirst}, Answer: imp.Dates}
	for _, column := range imp.columnsOf(into, locale.Date) {
		dates.addIfUnclear(column.Head, column.Dates)
	}
	numbers := Question{Name: "numbers", Options: []Notation{DecimalPoint, DecimalComma}, Answer: imp.Numbers}
	for _, column := range imp.columnsOf(into, locale.Number) {
		numbers.addIfUnclear(column.Head, column.Numbers)
	}
	return slices.DeleteFunc([]Question{dates, numbers}, func(q Question) bool { return q.Example == "" })
}

func (q *Question) addIfUnclear(head string, clues Clues) {
	if clues.needsAnswer() {
		q.Columns, q.Example = append(q.Columns, head), cmp.Or(q.Example, clues.Unclear[0])
	}
}

// columnsOf returns the columns that are matched to fields of a kind. Each has a head.
func (imp Import) columnsOf(into *rows.Importer, kind locale.Kind) []Column {
	fields := into.Fields()
	var columns []Column
	for i, column := range imp.Columns {
		if f, ok := findField(fields, imp.Fields[i]); ok && f.Kind == kind {
			column.Head = imp.ColumnName(into.Locale, i)
			columns = append(columns, column)
		}
	}
	return columns
}

func findField(fields []rows.ImportField, name string) (rows.ImportField, bool) {
	if i := slices.IndexFunc(fields, func(f rows.ImportField) bool { return f.Name == name }); i >= 0 {
		return fields[i], true
	}
	return rows.ImportField{}, false
}

// Lacks returns what the user has to do before the file can be checked, in sentences.
func (imp Import) Lacks(into *rows.Importer) []string {
	var lacks []string
	for _, f := range into.Fields() {
		if f.IsRequired && !slices.Contains(imp.Fields, f.Name) && imp.presetOf(f.Name) == "" {
			lacks = append(lacks, into.Locale.Say(textChooseColumn, "{label}", f.Label))
		}
	}
	if lacks == nil && strings.Join(imp.Fields, "") == "" {
		lacks = append(lacks, into.Locale.Say(textChooseAnyField))
	}
	for _, q := range imp.Questions(into) {
		if q.Answer == "" {
			lacks = append(lacks, into.Locale.Say(textSayMeaning, "{example}", q.Example))
		}
	}
	return lacks
}

func (imp Import) firstState(into *rows.Importer) State {
	if len(imp.Lacks(into)) > 0 {
		return Asking
	}
	return Preparing
}

// Decision is the input of the form on the page of an import.
type Decision struct {
	Choice  string         `json:"choice"` // "check", "import" or "cancel"
	Step    int            `json:"step"`   // that the page has shown
	Columns []ColumnChoice `json:"columns"`
	Dates   Notation       `json:"dates"`
	Numbers Notation       `json:"numbers"`
}

// ColumnChoice has the field that the user has chosen for a column.
type ColumnChoice struct {
	Field string `json:"field"`
}

// Validate implements actors.Validator.
func (d Decision) Validate(p *actors.Problems) {
	p.Check("dates", slices.Contains([]Notation{"", DayFirst, MonthFirst}, d.Dates), "unknown", textChooseAnswer)
	p.Check("numbers", slices.Contains([]Notation{"", DecimalPoint, DecimalComma}, d.Numbers), "unknown", textChooseAnswer)
}

// Decide cancels an import, starts it, or checks it again, in the transaction of a form whose rule has allowed that. It starts an import
// only with the settings of the check that the user has seen. It reports whether it checks again although the user chose to import.
func (e *Engine) Decide(ctx context.Context, tx *sql.Tx, into *rows.Importer, ref Ref, d Decision) (checksAgain bool, err error) {
	imp, err := lock(ctx, tx, ref)
	switch {
	case err != nil:
		return false, err
	case d.Choice == "cancel" && (imp.State.IsWaiting() || imp.State.IsRunning()):
		return false, e.advance(ctx, tx, imp.in(Cancelled))
	case d.Choice == "cancel", d.Choice == "import" && slices.Contains([]State{Storing, Linking, Done}, imp.State): // a second click
		return false, nil
	case !imp.State.IsWaiting() || d.Step != imp.Step || len(d.Columns) != len(imp.Columns):
		return false, actors.Reject("changed", into.Locale.Say(textChanged))
	}
	settings, err := d.settings(imp, into)
	if err != nil {
		return false, err
	}
	isUnchanged := slices.Equal(settings.Fields, imp.Fields) && settings.Dates == imp.Dates && settings.Numbers == imp.Numbers
	if isUnchanged && d.Choice == "import" && imp.State == Checked {
		return false, e.advance(ctx, tx, imp.in(Storing))
	}
	imp.Settings = settings
	if lacks := imp.Lacks(into); isUnchanged && len(lacks) > 0 {
		return false, actors.Reject("incomplete", strings.Join(lacks, " "))
	}
	imp.Skipped, imp.Problems, imp.HasLinks = 0, 0, false
	return d.Choice == "import", e.advance(ctx, tx, imp.in(imp.firstState(into)))
}

// lock is Find for a change. A batch that is being stored commits first.
func lock(ctx context.Context, tx *sql.Tx, ref Ref) (Import, error) {
	if !statement.IsStorable(ref.ID) {
		return Import{}, sql.ErrNoRows
	}
	if _, err := tx.ExecContext(ctx, `UPDATE csv_imports SET step = step WHERE id = $1 AND user_id = $2`, ref.ID, ref.UserID); err != nil {
		return Import{}, err
	}
	return Find(ctx, tx, ref)
}

func (d Decision) settings(imp Import, into *rows.Importer) (Settings, error) {
	fields := into.Fields()
	settings := Settings{Dates: cmp.Or(d.Dates, imp.Dates), Numbers: cmp.Or(d.Numbers, imp.Numbers)}
	var problems actors.Problems
	for i, column := range d.Columns {
		if name := fmt.Sprintf("columns.%d.field", i); column.Field != "" {
			_, isKnown := findField(fields, column.Field)
			problems.Check(name, isKnown, "unknown", into.Locale.Say(textChooseField))
			problems.Check(name, !slices.Contains(settings.Fields, column.Field), "taken", into.Locale.Say(textFieldIsTaken))
		}
		settings.Fields = append(settings.Fields, column.Field)
	}
	return settings, problems.Err()
}

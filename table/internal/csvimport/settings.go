package csvimport

import (
	"context"
	"database/sql"
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"

	"github.com/lockstep-go/lockstep/table/internal/importer"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// Settings are what the user can change before the import.
type Settings struct {
	Fields  []string          `json:"fields"`  // for each column, or "" if it is left out
	Answers map[string]string `json:"answers"` // by the name of their Control; a guess that the user has not changed is no answer
}

// changesRows reports whether the file must be divided again for other settings.
func (s Settings) changesRows(other Settings) bool {
	return slices.ContainsFunc([]string{controlEncoding, controlSeparator, controlHead, controlLast, controlOmit}, func(name string) bool {
		return s.Answers[name] != other.Answers[name]
	})
}

func findField(fields []importer.Field, name string) (importer.Field, bool) {
	if i := slices.IndexFunc(fields, func(f importer.Field) bool { return f.Name == name }); i >= 0 {
		return fields[i], true
	}
	return importer.Field{}, false
}

// Lacks returns what the user has to do before the file can be checked, in sentences, apart from answering the questions of its controls.
func (imp Import) Lacks(into *importer.Importer, controls Controls) []string {
	if imp.Refusal != "" {
		return []string{imp.Refusal}
	}
	if controls.Columns == nil {
		return nil
	}
	var lacks []string
	for _, f := range into.Fields() {
		updates := strings.HasPrefix(controls.Stored.Value, updateBy) || imp.usesMarks() // only its new rows need all columns
		if f.IsRequired && !updates && !slices.Contains(imp.Fields, f.Name) && imp.presetOf(f.Name) == "" {
			lacks = append(lacks, into.Locale.Say(textChooseColumn, "{label}", f.Label))
		}
	}
	if lacks != nil && slices.ContainsFunc(controls.Stored.Options, func(o Option) bool { return strings.HasPrefix(o.Value, updateBy) }) {
		lacks = append(lacks, into.Locale.Say(textUpdateNeedsLess))
	}
	if lacks == nil && strings.Join(imp.Fields, "") == "" {
		lacks = append(lacks, into.Locale.Say(textChooseAnyField))
	}
	return lacks
}

// unanswered returns the questions and the lacks of an import.
func (imp Import) unanswered(into *importer.Importer) []string {
	controls := imp.Controls(into)
	open := imp.Lacks(into, controls)
	for _, c := range controls.All() {
		if c.Question != "" {
			open = append(open, c.Question)
		}
	}
	return open
}

func (imp Import) firstState(into *importer.Importer) State {
	if len(imp.unanswered(into)) > 0 {
		return Asking
	}
	return Preparing
}

// Decision is the input of the form on the page of an import. An empty field leaves its control as it is, but empties a list.
type Decision struct {
	Choice  string         `json:"choice"` // "check", "import", "cancel" or "undo"
	Step    int            `json:"step"`   // that the page has shown
	Columns []ColumnChoice `json:"columns"`

	Encoding  string `json:"encoding"`
	Separator string `json:"separator"`
	Head      string `json:"head"`
	Last      string `json:"last"`
	Omit      string `json:"omit"`
	Short     string `json:"short"`
	Stored    string `json:"stored"`
	Copies    string `json:"copies"`
}

// ColumnChoice has the field that the user has chosen for a column, and the values of its controls.
type ColumnChoice struct {
	Field   string `json:"field"`
	Numbers string `json:"numbers"`
	Unit    string `json:"unit"`
	Dates   string `json:"dates"`
	Years   string `json:"years"`
	Zone    string `json:"zone"`
	Words   string `json:"words"`
}

// values returns the fields by the names of their controls.
func (d Decision) values() map[string]string {
	values := map[string]string{
		controlEncoding: d.Encoding, controlSeparator: d.Separator, controlHead: d.Head, controlLast: strings.TrimSpace(d.Last),
		controlOmit: strings.TrimSpace(d.Omit), controlShort: d.Short, controlStored: d.Stored, controlCopies: d.Copies,
	}
	for i, c := range d.Columns {
		for name, value := range map[string]string{"numbers": c.Numbers, "unit": c.Unit, "dates": c.Dates, "years": c.Years, "zone": c.Zone, "words": c.Words} {
			values[columnControl(i, name)] = value
		}
	}
	return values
}

// Decide cancels an import, starts it, checks it again or takes it back, in the transaction of a form whose rule has allowed that. It starts
// an import only with the settings of the check that the user has seen.
func (e *Engine) Decide(ctx context.Context, tx *sql.Tx, into *importer.Importer, ref Ref, d Decision) error {
	imp, err := lock(ctx, tx, ref)
	isUndone := imp.State == Undoing || imp.State == Undone
	switch {
	case err != nil:
		return err
	case d.Choice == "undo" && imp.CanUndo():
		if imp.State == Undone && imp.Cause == "" { // an undo that has stopped continues at its position
			imp.Pass, imp.Written, imp.Kept = imp.Pass+1, imp.Kept, 0
		}
		imp.State, imp.Cause = Undoing, ""
		return e.advance(ctx, tx, imp)
	case d.Choice == "cancel" && !isUndone && (imp.State.IsWaiting() || imp.State.IsRunning()):
		return e.advance(ctx, tx, imp.in(Cancelled))
	case d.Choice == "cancel", d.Choice == "undo" && isUndone, d.Choice == "import" && slices.Contains([]State{Storing, Linking, Done}, imp.State):
		return nil // a second click
	case !imp.State.IsWaiting() || d.Step != imp.Step || d.Choice == "undo":
		return actors.Reject("changed", into.Locale.Say(textChanged))
	}
	settings, err := d.settings(imp, into)
	if err != nil {
		return err
	}
	isUnchanged := slices.Equal(settings.Fields, imp.Fields) && maps.Equal(settings.Answers, imp.Answers)
	if isUnchanged && d.Choice == "import" && imp.State == Checked {
		return e.start(ctx, tx, into, imp)
	}
	changesRows := settings.changesRows(imp.Settings)
	imp.Settings, imp.Counts = settings, Counts{}
	if open := imp.unanswered(into); isUnchanged && len(open) > 0 {
		return actors.Reject("incomplete", strings.Join(open, " "))
	}
	if imp.State = imp.firstState(into); changesRows {
		imp.State = Reading
	}
	if d.Choice == "import" {
		imp.Repeats = OtherAnswers
	}
	return e.advance(ctx, tx, imp)
}

// start refuses while another import stores rows in the list, because those that are still to come would not be found equal.
func (e *Engine) start(ctx context.Context, tx *sql.Tx, into *importer.Importer, imp Import) error {
	const find = `SELECT EXISTS (SELECT 1 FROM csv_imports WHERE resource = $1 AND scope = $2 AND state = 'storing')`
	var isBeingStored bool
	if err := tx.QueryRowContext(ctx, find, imp.Resource, imp.Scope).Scan(&isBeingStored); err != nil {
		return err
	}
	if isBeingStored {
		return actors.Reject("running", into.Locale.Say(textBeingStored))
	}
	return e.advance(ctx, tx, imp.in(Storing))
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

func (d Decision) settings(imp Import, into *importer.Importer) (Settings, error) {
	controls, values := imp.Controls(into), d.values()
	settings := Settings{Fields: imp.Fields, Answers: map[string]string{}}
	maps.Copy(settings.Answers, imp.Answers)
	var problems actors.Problems
	for _, c := range controls.All() {
		value := values[c.Name]
		if value == "" && c.Input == LinesInput && c.Question == "" && c.Value != "" {
			value = noLines
		}
		if value != "" && (value != c.Value || c.Question != "") {
			problems.Check(c.Name, c.has(value), "unknown", into.Locale.Say(textWrongAnswers[c.Input]))
			settings.Answers[c.Name] = value
		}
	}
	if controls.Columns == nil {
		return settings, problems.Err()
	}
	if len(d.Columns) != len(imp.Columns) {
		return settings, actors.Reject("changed", into.Locale.Say(textChanged))
	}
	fields := into.Fields()
	settings.Fields = nil
	for i, column := range d.Columns {
		if column.Unit == answerLeave {
			column.Field = ""
		}
		if column.Field != imp.Fields[i] { // these answers were about another field
			maps.DeleteFunc(settings.Answers, func(name, _ string) bool {
				return name == columnControl(i, "unit") || name == columnControl(i, "words")
			})
		}
		if name := columnControl(i, "field"); column.Field != "" {
			_, isKnown := findField(fields, column.Field)
			problems.Check(name, isKnown, "unknown", into.Locale.Say(textChooseField))
			problems.Check(name, !slices.Contains(settings.Fields, column.Field), "taken", into.Locale.Say(textFieldIsTaken))
		}
		settings.Fields = append(settings.Fields, column.Field)
	}
	return settings, problems.Err()
}

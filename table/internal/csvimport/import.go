// Package csvimport stores the rows of a CSV file in a table, and takes that back. An import passes through these states:
//
//	Uploading → Asking → Reading → Preparing → Checking → Checked → Storing → Linking → Done → Undoing → Undone
//
// It waits for its user in Asking and in Checked, where each guess about the file is a [Control]. In the other states, a job does one short
// part, which commits together with the new position and with the job for the next part. The file and all that the check remembers are in
// the database, so any process can continue.
package csvimport

import (
	"context"
	"database/sql"
	"encoding/json"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// How long an import is kept after its last change.
const (
	uploadLifetime  = time.Hour
	waitingLifetime = 24 * time.Hour
	endedLifetime   = 7 * 24 * time.Hour
)

// State is stored, so do not change its values.
type State string

// The states of an import.
const (
	Uploading State = "uploading" // a request copies the file
	Asking    State = "asking"    // a required column or an answer is missing
	Reading   State = "reading"   // the file is divided into rows again, because the user has changed how
	Preparing State = "preparing" // the labels of references and the equal rows are looked up
	Checking  State = "checking"
	Checked   State = "checked"
	Storing   State = "storing"
	Linking   State = "linking" // rows get their references to other rows of the file
	Done      State = "done"
	Undoing   State = "undoing"
	Undone    State = "undone" // with a Cause, the undo has stopped before its end
	Cancelled State = "cancelled"
	Stopped   State = "stopped" // its user has lost the right, or a batch has failed too often
	Expired   State = "expired" // it is being deleted
)

// Cause says why an import has stopped. It is stored, so do not change its values.
type Cause string

// The causes of the states Stopped and Undone.
const (
	Refused Cause = "refused" // the list's rule has refused the user
	Failed  Cause = "failed"  // a batch has failed too often
)

// IsWaiting reports whether the user has to decide.
func (s State) IsWaiting() bool { return s == Asking || s == Checked }

// IsRunning reports whether jobs work on the file.
func (s State) IsRunning() bool {
	return slices.Contains([]State{Reading, Preparing, Checking, Storing, Linking, Undoing}, s)
}

// Ref names one import of a user, or all that the user has in a list.
type Ref struct {
	Resource string `json:"resource"`
	UserID   string `json:"user_id"`
	Scope    string `json:"scope"` // of the rows
	ID       string `json:"id"`
}

// Import is one uploaded file.
type Import struct {
	Ref
	Step    int   `json:"step"`     // counts the changes
	JobStep int   `json:"job_step"` // the step for which the current job was enqueued
	State   State `json:"state"`
	Cause   Cause `json:"cause,omitempty"`

	List     string    `json:"list"` // the path of the list from which the user came
	Name     string    `json:"name"` // of the file
	Uploaded time.Time `json:"uploaded,omitzero"`
	Digest   string    `json:"digest"`
	Presets  []Preset  `json:"presets"`
	Layout
	Settings
	Target
	Counts

	Earlier *earlierFile `json:"earlier,omitempty"` // is nil unless 0.6 has begun the import
}

// Layout is what reading the file has found. Its rows and columns lack the lines that are left out.
type Layout struct {
	Format    csvfile.Format `json:"format"`
	Survey    csvfile.Survey `json:"survey"`
	OddLines  []csvfile.Line `json:"odd_lines"` // the first of Survey.OddRows
	Omitted   int            `json:"omitted"`   // the number of rows between the records that are left out
	Columns   []Column       `json:"columns"`
	Rows      int            `json:"rows"`
	ShortRows int            `json:"short_rows"`
	IsExport  bool           `json:"is_export"`         // the file begins as the list's export does
	Refusal   string         `json:"refusal,omitempty"` // says why the file has no rows with the user's answers

	ShortLines  []csvfile.Line `json:"short_lines,omitempty"`  // the first of the ShortRows
	CopiedLines []csvfile.Line `json:"copied_lines,omitempty"` // the first of those whose marks name the same row as another
}

// Target is what the table and the user's rights allowed at the last check.
type Target struct {
	HasStored bool     `json:"has_stored"` // there are rows that those of the file can equal
	KeyFields []string `json:"key_fields"` // by which the user may update rows
	Width     int      `json:"width"`      // the number of its columns
	MayUpdate bool     `json:"may_update"`
	MayUndo   bool     `json:"may_undo"`
}

// Counts are what a check begins again. After it, New, Changed, Equal, Outdated and Skipped add up to the number of rows. The
// exception is that New includes the equal rows if the user wants those.
type Counts struct {
	Position int `json:"position"` // the number of rows that the current state has passed

	New       int  `json:"new"`
	Changed   int  `json:"changed"`
	Equal     int  `json:"equal"`
	Changes   int  `json:"changes"`   // the values that the changed rows replace
	Skipped   int  `json:"skipped"`   // rows with a problem
	Updatable int  `json:"updatable"` // skipped rows whose key a stored row has
	Problems  int  `json:"problems"`  // a row can have several, and several rows can share one
	HasLinks  bool `json:"has_links"` // rows refer to other rows of the file

	SinceExport int `json:"since_export,omitempty"` // rows whose record has changed since they were exported
	SinceImport int `json:"since_import,omitempty"` // or since an earlier import has stored them
	NewerValues int `json:"newer_values,omitempty"` // those of these changes that stay
	Outdated    int `json:"outdated,omitempty"`     // those of these rows that have nothing to store
	Contested   int `json:"contested,omitempty"`    // those that are skipped because they would replace such a change
	Replacing   int `json:"replacing,omitempty"`    // those that replace one, as the user has chosen

	Repeats Repeat `json:"repeats,omitempty"`

	Stored  int `json:"stored"` // rows that were added
	Updated int `json:"updated"`
	Late    int `json:"late"`    // skipped rows that the check had found right
	ToRow   int `json:"to_line"` // of the last row that Storing has passed

	Written   int `json:"written"` // the entries that an undo has to pass
	Pass      int `json:"pass"`    // names the list with those entries: see writtenList
	TakenBack int `json:"taken_back"`
	Kept      int `json:"kept"` // rows that an undo has left as they are
}

// Repeat says why a file is checked again although the user chose to import it. It is stored, so do not change its values.
type Repeat string

// The reasons.
const (
	OtherAnswers Repeat = "answers" // the user has changed a control
	OtherRows    Repeat = "rows"    // other rows are equal than at the check
)

// End returns the position at which the current state ends.
func (imp Import) End() int {
	if imp.State == Undoing {
		return imp.Written
	}
	return imp.Rows
}

// AddsEqual reports whether the user wants the rows that equal stored ones.
func (imp Import) AddsEqual() bool {
	return imp.Answers[controlStored] == addAll
}

// CanUndo reports whether an import has ended with rows that its user can take back.
func (imp Import) CanUndo() bool {
	hasRest := imp.State == Undone && (imp.Cause != "" || imp.Kept > 0)
	return imp.MayUndo && imp.Written > 0 && (imp.State == Done || imp.State == Cancelled || imp.State == Stopped || hasRest)
}

// Preset is the row to which a reference leads if the file has no cell for it, or an empty one.
type Preset struct {
	Field string `json:"field"`
	ID    string `json:"id"`
	Label string `json:"label"`
}

func (imp Import) presetOf(field string) string {
	for _, preset := range imp.Presets {
		if preset.Field == field {
			return preset.ID
		}
	}
	return ""
}

func (imp Import) expires() int64 {
	switch {
	case imp.State == Expired:
		return 0
	case imp.State == Uploading:
		return time.Now().Add(uploadLifetime).Unix()
	case imp.State.IsWaiting():
		return time.Now().Add(waitingLifetime).Unix()
	}
	return time.Now().Add(endedLifetime).Unix()
}

// Find returns the import that a Ref names. The error is sql.ErrNoRows if there is none, or if it is that of another user or list.
func Find(ctx context.Context, db statement.Querier, ref Ref) (Import, error) {
	imp, err := read(ctx, db, ref.ID)
	if err == nil && (imp.Ref != ref || imp.State == Uploading || imp.State == Expired) {
		return Import{}, sql.ErrNoRows
	}
	return imp, err
}

func read(ctx context.Context, db statement.Querier, id string) (Import, error) {
	if !statement.IsStorable(id) {
		return Import{}, sql.ErrNoRows
	}
	found, err := readWhere(ctx, db, `id = $1`, id)
	if err != nil {
		return Import{}, err
	}
	if len(found) == 0 {
		return Import{}, sql.ErrNoRows
	}
	return found[0], nil
}

func readWhere(ctx context.Context, db statement.Querier, condition string, args ...any) ([]Import, error) {
	type stored struct {
		Resource string `db:"resource"`
		Document string `db:"document"`
	}
	found, err := rows.ReadAll[stored](ctx, db, `SELECT resource, document FROM csv_imports WHERE `+condition, args...)
	if err != nil {
		return nil, err
	}
	imports := make([]Import, len(found))
	for i, row := range found {
		if err := json.Unmarshal([]byte(row.Document), &imports[i]); err != nil {
			return nil, err
		}
		if imports[i].Resource != "" {
			if err := imports[i].upgrade(row.Document); err != nil {
				return nil, err
			}
		}
		imports[i].Resource = row.Resource
	}
	return imports, nil
}

func insert(ctx context.Context, tx *sql.Tx, imp Import) error {
	const write = `
		INSERT INTO csv_imports (id, user_id, resource, scope, created, expires, digest, step, state, stored, document)
		VALUES ($1, $2, $3, $4, $5, 0, $6, 0, '', 0, '')`
	if _, err := tx.ExecContext(ctx, write, imp.ID, imp.UserID, imp.Resource, imp.Scope, time.Now().UnixMicro(), imp.Digest); err != nil {
		return err
	}
	return update(ctx, tx, imp)
}

// update leaves the list out of the document. A document with the list is one of 0.6, which readWhere upgrades.
func update(ctx context.Context, tx *sql.Tx, imp Import) error {
	imp.Resource = ""
	document, err := json.Marshal(imp)
	if err != nil {
		return err
	}
	const write = `UPDATE csv_imports SET expires = $2, step = $3, state = $4, stored = $5, document = $6 WHERE id = $1`
	_, err = tx.ExecContext(ctx, write, imp.ID, imp.expires(), imp.Step, string(imp.State), imp.Stored+imp.Updated, string(document))
	return err
}

// Package csvimport adds the rows of a CSV file to a table. An import passes through these states:
//
//	Uploading → Asking → Preparing → Checking → Checked → Storing → Linking → Done
//
// It waits for its user in Asking and in Checked. In the other states, a job does one short batch, which commits together with the new
// position and with the job for the next batch. The file and all that the check remembers are in the database, so any process can continue.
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
	Preparing State = "preparing" // the labels of references are looked up
	Checking  State = "checking"
	Checked   State = "checked"
	Storing   State = "storing"
	Linking   State = "linking" // rows get their references to other rows of the file
	Done      State = "done"
	Cancelled State = "cancelled"
	Stopped   State = "stopped" // its user has lost the right, or a batch has failed too often
	Expired   State = "expired" // it is being deleted
)

// Cause says why an import has stopped. It is stored, so do not change its values.
type Cause string

// The causes of the state Stopped.
const (
	Refused Cause = "refused" // the list's rule has refused the user
	Failed  Cause = "failed"  // a batch has failed too often
)

// IsWaiting reports whether the user has to decide.
func (s State) IsWaiting() bool { return s == Asking || s == Checked }

// IsRunning reports whether jobs work on the file.
func (s State) IsRunning() bool {
	return slices.Contains([]State{Preparing, Checking, Storing, Linking}, s)
}

// Ref names one import of a user, or all that the user has in a list.
type Ref struct {
	Resource string `json:"resource"`
	UserID   string `json:"user_id"`
	Scope    string `json:"scope"` // of the rows
	ID       string `json:"id"`
}

// Import is one uploaded file. Stored and Skipped add up to at most Rows, and to Rows in the state Done.
type Import struct {
	Ref
	Step  int   `json:"step"` // counts the changes
	State State `json:"state"`
	Cause Cause `json:"cause,omitempty"`

	List      string         `json:"list"` // the path of the list from which the user came
	Name      string         `json:"name"` // of the file
	Digest    string         `json:"digest"`
	Format    csvfile.Format `json:"format"`
	Columns   []Column       `json:"columns"`
	Rows      int            `json:"rows"`
	IsExport  bool           `json:"is_export"`   // the file begins as the list's export does
	FooterRow int            `json:"footer_line"` // of a total that is among the last rows, or 0
	Presets   []Preset       `json:"presets"`
	Settings

	Position int  `json:"position"` // the number of rows that the current state has passed
	Stored   int  `json:"stored"`
	Skipped  int  `json:"skipped"`   // rows with a problem
	Late     int  `json:"late"`      // those of them that the check had found right
	Problems int  `json:"problems"`  // a row can have several
	HasLinks bool `json:"has_links"` // rows refer to other rows of the file
	ToRow    int  `json:"to_line"`   // of the last row that Storing has passed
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
		Document string `db:"document"`
	}
	found, err := rows.ReadAll[stored](ctx, db, `SELECT document FROM csv_imports WHERE `+condition, args...)
	if err != nil {
		return nil, err
	}
	imports := make([]Import, len(found))
	for i, row := range found {
		if err := json.Unmarshal([]byte(row.Document), &imports[i]); err != nil {
			return nil, err
		}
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

func update(ctx context.Context, tx *sql.Tx, imp Import) error {
	document, err := json.Marshal(imp)
	if err != nil {
		return err
	}
	const write = `UPDATE csv_imports SET expires = $2, step = $3, state = $4, stored = $5, document = $6 WHERE id = $1`
	_, err = tx.ExecContext(ctx, write, imp.ID, imp.expires(), imp.Step, string(imp.State), imp.Stored, string(document))
	return err
}

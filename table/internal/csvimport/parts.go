package csvimport

import (
	"context"
	"database/sql"
	"encoding/json"
	"io"
	"strconv"

	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// kind says what a row of csv_import_parts has. It is stored, so do not change its values.
type kind string

const (
	// fileBytes has the upload. The position of a part is the number of bytes before it.
	fileBytes kind = "file"

	// These have JSON for the piece at their position.
	equalRows  kind = "equal" // an equalRow for each row that equals a stored one
	rowKeys    kind = "keys"  // a rowKey for each row
	plans      kind = "plan"
	markedRows kind = "marks" // a marking for some rows, by their numbers

	// These are lists. A part has an array in JSON, and its position is the number of elements before it.
	skippedList kind = "skipped" // csvfile.Row
	changeList  kind = "changes" // csvfile.Row with the cells of ChangeHeads
	newerList   kind = "newer"   // csvfile.Row with the cells of NewerHeads
	keptList    kind = "kept"    // csvfile.Row with the cells of KeptHeads
)

// writtenList returns the kind of a list of written. The import makes the first. Each pass over a list makes the next, with the rows in
// the order for an undo, or with those that an undo has kept.
func writtenList(pass int) kind {
	return kind("written " + strconv.Itoa(pass))
}

// savePart can replace a part, because during a deploy a build that does not know its kind may have begun the check again.
func savePart(ctx context.Context, tx *sql.Tx, id string, k kind, position int, content []byte) error {
	const write = `
		INSERT INTO csv_import_parts (import_id, kind, position, content) VALUES ($1, $2, $3, $4)
		ON CONFLICT (import_id, kind, position) DO UPDATE SET content = excluded.content`
	_, err := tx.ExecContext(ctx, write, id, string(k), position, content)
	return err
}

// saveJSON stores a map or a slice with a length. An empty one needs no part.
func saveJSON(ctx context.Context, tx *sql.Tx, id string, k kind, position int, value any, length int) error {
	if length == 0 {
		return nil
	}
	content, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return savePart(ctx, tx, id, k, position, content)
}

// readPart returns the first part that meets a condition for the position $3. The content is nil if there is none.
func readPart(ctx context.Context, db statement.Querier, id string, k kind, condition string, position int) (found int, content []byte, err error) {
	read := `SELECT position, content FROM csv_import_parts WHERE import_id = $1 AND kind = $2 AND ` + condition + ` LIMIT 1`
	err = statement.Each(ctx, db, read, []any{id, string(k), position}, func(result *sql.Rows) error { return result.Scan(&found, &content) })
	return found, content, err
}

// readJSON leaves the value as it is if there is no part at the position.
func readJSON(ctx context.Context, db statement.Querier, id string, k kind, position int, value any) error {
	_, content, err := readPart(ctx, db, id, k, `position = $3`, position)
	if content == nil {
		return err
	}
	return json.Unmarshal(content, value)
}

// readFrom returns the elements of a list from a position to the end of their part. It returns none after the last.
func readFrom[T any](ctx context.Context, db statement.Querier, id string, k kind, position int) (elements []T, err error) {
	first, content, err := readPart(ctx, db, id, k, `position <= $3 ORDER BY position DESC`, position)
	if content == nil {
		return nil, err
	}
	err = json.Unmarshal(content, &elements)
	return elements[min(position-first, len(elements)):], err
}

// eachPart calls visit for the elements of each part of a list. It keeps no connection to the database meanwhile.
func eachPart[T any](ctx context.Context, db statement.Querier, id string, k kind, visit func([]T) error) error {
	for position := -1; ; {
		var content []byte
		var elements []T
		var err error
		if position, content, err = readPart(ctx, db, id, k, `position > $3 ORDER BY position`, position); content == nil {
			return err
		}
		if err := json.Unmarshal(content, &elements); err != nil {
			return err
		}
		if err := visit(elements); err != nil {
			return err
		}
	}
}

// readAll returns the elements of all parts.
func readAll[T any](ctx context.Context, db statement.Querier, id string, k kind) (all []T, err error) {
	err = eachPart(ctx, db, id, k, func(part []T) error {
		all = append(all, part...)
		return nil
	})
	return all, err
}

// saveFile copies the upload into the database.
func (e *Engine) saveFile(ctx context.Context, imp Import, content io.Reader) error {
	for position := 0; ; {
		part, err := io.ReadAll(io.LimitReader(content, bytesPerCommit))
		if err != nil || len(part) == 0 {
			return err
		}
		save := func(ctx context.Context, tx *sql.Tx) error {
			return savePart(ctx, tx, imp.ID, fileBytes, position, part)
		}
		if err := e.writeAtStep(ctx, imp, save); err != nil {
			return err
		}
		position += len(part)
	}
}

// storedFile returns a function that reads the upload from its start.
func (e *Engine) storedFile(ctx context.Context, id string) func() io.Reader {
	return func() io.Reader {
		return &partReader{next: func(position int) ([]byte, error) {
			_, content, err := readPart(ctx, e.db, id, fileBytes, `position = $3`, position)
			return content, err
		}}
	}
}

type partReader struct {
	next     func(position int) ([]byte, error)
	position int
	unread   []byte
}

func (r *partReader) Read(buffer []byte) (n int, err error) {
	if len(r.unread) == 0 {
		if r.unread, err = r.next(r.position); err != nil {
			return 0, err
		}
		if len(r.unread) == 0 {
			return 0, io.EOF
		}
	}
	n = copy(buffer, r.unread)
	r.unread, r.position = r.unread[n:], r.position+n
	return n, nil
}

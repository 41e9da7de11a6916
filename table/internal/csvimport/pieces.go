package csvimport

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
)

// A piece ends with the row that reaches one of these limits. A batch has the rows of at most one piece.
const (
	pieceRows  = 250
	pieceBytes = 256 << 10
)

// bytesPerCommit is the size of the pieces that an upload stores in one transaction.
const bytesPerCommit = 1 << 20

// piece has consecutive rows of a file.
type piece struct {
	first int // the number of rows before it
	rows  []csvfile.Row
}

// readPiece returns the piece with the row at a position, which counts from 0.
func (r run) readPiece(ctx context.Context, position int) (piece, error) {
	const read = `SELECT first_row, content FROM csv_import_pieces WHERE import_id = $1 AND first_row <= $2 ORDER BY first_row DESC LIMIT 1`
	var p piece
	var content []byte
	err := r.db.QueryRowContext(ctx, read, r.imp.ID, position).Scan(&p.first, &content)
	if errors.Is(err, sql.ErrNoRows) { // discard deletes the pieces from the first one on
		return p, errOvertaken
	}
	if err != nil {
		return p, err
	}
	return p, json.Unmarshal(content, &p.rows)
}

// pieceWriter divides rows into pieces, and stores those.
type pieceWriter struct {
	engine *Engine
	imp    Import

	unsaved                 []piece // the last one can take more rows
	count                   int     // of all rows
	lastBytes, unsavedBytes int
}

func (w *pieceWriter) add(ctx context.Context, row csvfile.Row) error {
	if len(w.unsaved) == 0 || len(w.unsaved[len(w.unsaved)-1].rows) == pieceRows || w.lastBytes >= pieceBytes {
		if w.unsavedBytes >= bytesPerCommit {
			if err := w.flush(ctx); err != nil {
				return err
			}
		}
		w.unsaved, w.lastBytes = append(w.unsaved, piece{first: w.count}), 0
	}
	last := &w.unsaved[len(w.unsaved)-1]
	last.rows = append(last.rows, row)
	w.count++
	for _, cell := range row.Cells {
		const overhead = 16 // of a string in memory
		w.lastBytes += overhead + len(cell)
		w.unsavedBytes += overhead + len(cell)
	}
	return nil
}

func (w *pieceWriter) flush(ctx context.Context) error {
	var values [][]any
	for _, p := range w.unsaved {
		content, err := json.Marshal(p.rows)
		if err != nil {
			return err
		}
		values = append(values, []any{w.imp.ID, p.first, string(content)})
	}
	w.unsaved, w.unsavedBytes = nil, 0
	return w.engine.writeAtStep(ctx, w.imp, func(ctx context.Context, tx *sql.Tx) error {
		return insertAll(ctx, tx, "csv_import_pieces (import_id, first_row, content)", values)
	})
}

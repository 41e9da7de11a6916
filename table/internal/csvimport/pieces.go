package csvimport

import (
	"context"
	"database/sql"
	"encoding/json"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// A piece ends with the row that reaches one of these limits. A job checks or stores one piece.
const (
	pieceRows  = 1000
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
func readPiece(ctx context.Context, db statement.Querier, id string, position int) (p piece, err error) {
	const read = `SELECT first_row, content FROM csv_import_pieces WHERE import_id = $1 AND first_row <= $2 ORDER BY first_row DESC LIMIT 1`
	err = statement.Each(ctx, db, read, []any{id, position}, func(result *sql.Rows) error {
		var content []byte
		if err := result.Scan(&p.first, &content); err != nil {
			return err
		}
		return json.Unmarshal(content, &p.rows)
	})
	if err == nil && p.end() <= position { // discard has deleted it
		return p, errOvertaken
	}
	return p, err
}

// end returns the position after a piece.
func (p piece) end() int { return p.first + len(p.rows) }

// eachPiece calls visit for all pieces of the file.
func (r run) eachPiece(ctx context.Context, visit func(piece) error) error {
	for position := 0; position < r.imp.Rows; {
		p, err := readPiece(ctx, r.db, r.imp.ID, position)
		if err == nil {
			err = visit(p)
		}
		if err != nil {
			return err
		}
		position = p.end()
	}
	return nil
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
		return w.engine.insertAll(ctx, tx, "csv_import_pieces (import_id, first_row, content)", values)
	})
}

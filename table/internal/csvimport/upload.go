package csvimport

import (
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"io"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/importer"
	"github.com/lockstep-go/lockstep/table/internal/locale"
)

// MaxRows limits a file. The limit of its size is a tag of the form.
const MaxRows = 500_000

// maxOpen limits the files that one user has in the database.
const maxOpen = 10

// maxOddLines limits the lines that a question shows.
const maxOddLines = 300

// Upload copies a file into the database, matches its columns, and starts the check unless the user has to answer first. imp has the
// Ref without an ID, the list, the presets, and the name and digest of the file. The error is a *csvfile.Refusal if the file is at fault.
func (e *Engine) Upload(ctx context.Context, into *importer.Importer, imp Import, content io.ReadSeeker) (id string, err error) {
	if err := e.checkOpenImports(ctx, into.Locale, imp.UserID); err != nil {
		return "", err
	}
	fromStart := func() io.Reader { return &rewound{ReadSeeker: content} }
	file, err := openFile(fromStart, into, csvfile.Choice{})
	needsEncoding := errors.Is(err, csvfile.ErrUnknownEncoding)
	if err != nil && !needsEncoding {
		return "", err
	}
	imp.ID, imp.State, imp.Uploaded = rand.Text(), Uploading, time.Now().UTC()
	if err := e.write(ctx, func(ctx context.Context, tx *sql.Tx) error { return insert(ctx, tx, imp) }); err != nil {
		return "", err
	}
	if err := e.saveFile(ctx, imp, fromStart()); err != nil {
		return "", err
	}
	if needsEncoding {
		return imp.ID, e.askWithoutRows(ctx, imp, file, "")
	}
	return imp.ID, e.divide(ctx, into, imp, file)
}

// rewound seeks the start before its first read.
type rewound struct {
	io.ReadSeeker
	hasBegun bool
}

func (r *rewound) Read(buffer []byte) (int, error) {
	if !r.hasBegun {
		r.hasBegun = true
		if _, err := r.Seek(0, io.SeekStart); err != nil {
			return 0, err
		}
	}
	return r.ReadSeeker.Read(buffer)
}

func (e *Engine) checkOpenImports(ctx context.Context, l *locale.Locale, userID string) error {
	const count = `
		SELECT count(*) FROM csv_imports
		WHERE user_id = $1 AND state NOT IN ('uploading', 'done', 'undoing', 'undone', 'cancelled', 'stopped', 'expired')`
	var open int
	if err := e.db.QueryRowContext(ctx, count, userID).Scan(&open); err != nil {
		return err
	}
	if open >= maxOpen {
		return csvfile.Refuse(textTooManyImports, "{count}", l.Count(open))
	}
	return nil
}

func openFile(content func() io.Reader, into *importer.Importer, chosen csvfile.Choice) (*csvfile.File, error) {
	file, err := csvfile.Open(content, headsOf(into), chosen)
	switch l := into.Locale; {
	case err != nil:
	case file.Count == 0:
		err = csvfile.Refuse(textNoRows, "{line}", strconv.Itoa(file.HeadRow))
	case file.Count > MaxRows:
		err = csvfile.Refuse(textTooManyRows, "{count}", l.Count(file.Count), "{limit}", l.Count(MaxRows))
	}
	return file, err
}

// readAgain reads the file with the user's answers. If that fails, the user can change them. A repeat starts again.
func (r run) readAgain(ctx context.Context) error {
	if err := r.deleteAll(ctx, r.imp, allPieces); err != nil {
		return err
	}
	imp := r.imp
	file, err := openFile(r.storedFile(ctx, imp.ID), r.into, imp.choice())
	if refusal, ok := errors.AsType[*csvfile.Refusal](err); ok {
		return r.askWithoutRows(ctx, imp, file, refusal.In(r.into.Locale))
	}
	if errors.Is(err, csvfile.ErrUnknownEncoding) {
		return r.askWithoutRows(ctx, imp, file, "")
	}
	if err != nil {
		return err
	}
	if len(file.Head) != len(imp.Columns) { // these answers were about other columns
		maps.DeleteFunc(imp.Answers, func(name, _ string) bool { return strings.HasPrefix(name, "columns.") })
	}
	return r.divide(ctx, r.into, imp, file)
}

// askWithoutRows waits for answers with which the file can be read. The refusal is "" if only its encoding is missing.
func (e *Engine) askWithoutRows(ctx context.Context, imp Import, file *csvfile.File, refusal string) error {
	imp.Format, imp.Survey, imp.Rows, imp.Refusal = file.Format, file.Survey, 0, refusal
	return e.moveTo(ctx, imp.in(Asking))
}

// divide stores the records of a file in pieces, matches its columns, and moves the import to its first state.
func (e *Engine) divide(ctx context.Context, into *importer.Importer, imp Import, file *csvfile.File) (err error) {
	before := imp.Columns
	imp.Layout = Layout{
		Format: file.Format, Survey: file.Survey, Columns: newColumns(into.Dialect, file.Head), IsExport: isExport(file, into),
	}
	hasMarks := slices.Contains(file.Head, into.Locale.Say(importer.TextMarkHead))
	if (imp.IsExport || hasMarks) && !file.HasSums { // its rows are records of any shape, and the user's own lack a mark
		imp.Survey.FooterRow, imp.Survey.OddRows = 0, nil
	}
	if err := e.copyRecords(ctx, into.Dialect, &imp, file); err != nil {
		return err
	}
	if imp.Rows == 0 {
		imp.Refusal = into.Locale.Say(textNoRowsUpTo, "{line}", strconv.Itoa(imp.lastRow()))
	}
	for i, column := range imp.Columns[:min(len(imp.Columns), len(before))] {
		if !slices.Equal(column.Words, before[i].Words) || !slices.Equal(column.Nulls, before[i].Nulls) { // the answer was about other words
			delete(imp.Answers, columnControl(i, "words"))
		}
	}
	imp.Fields = headsOf(into).rematch(imp.Columns, before, imp.Fields)
	if imp.CopiedLines, err = (run{e, reader{imp: imp}}).copiedLines(ctx); err != nil {
		return err
	}
	if imp.Target, err = e.readTarget(ctx, into, imp.Ref); err != nil {
		return err
	}
	return e.moveTo(ctx, imp.in(imp.firstState(into)))
}

// copyRecords also counts the rows, and lets the columns learn from them.
func (e *Engine) copyRecords(ctx context.Context, d *csvfile.Dialect, imp *Import, file *csvfile.File) error {
	pieces, last := pieceWriter{engine: e, imp: *imp}, imp.lastRow()
	omitted, _ := parseLines(imp.omittedLines()) // Decide has checked an answer
	width := max(len(file.Head), file.UsualCells)
	for row, err := range file.Rows() {
		if err != nil {
			return err
		}
		if _, isOdd := slices.BinarySearch(imp.Survey.OddRows, row.Number); isOdd && len(imp.OddLines) < maxOddLines {
			imp.OddLines = append(imp.OddLines, csvfile.LineOf(row))
		}
		if row.Number > last {
			continue
		}
		if omitted.has(row.Number) {
			imp.Omitted++
			continue
		}
		if len(row.Cells) <= width { // in a wider row, a separator inside of a cell may have shifted the others
			row.Cells = csvfile.WithoutBlankEnd(row.Cells, len(imp.Columns))
		}
		if imp.isShort(row) {
			if imp.ShortRows++; imp.ShortRows <= maxOddLines {
				imp.ShortLines = append(imp.ShortLines, csvfile.LineOf(row))
			}
		}
		if len(row.Cells) <= len(imp.Columns) && !imp.repeatsHead(row) {
			for i, cell := range row.Cells {
				imp.Columns[i].observe(d, cell)
			}
		}
		if err := pieces.add(ctx, row); err != nil {
			return err
		}
	}
	imp.Rows = pieces.count
	return pieces.flush(ctx)
}

// lastRow returns the number of the row with which the table ends.
func (imp Import) lastRow() int {
	switch {
	case imp.Answers[controlLast] != "":
		return whole(imp.Answers[controlLast])
	case imp.Survey.FooterRow > 0:
		return imp.rowAbove(imp.Survey.FooterRow)
	case len(imp.Survey.End) > 0:
		return imp.Survey.End[len(imp.Survey.End)-1].Number
	}
	return math.MaxInt
}

// rowAbove returns the number of the row above one of the last. It skips the empty rows between those.
func (imp Import) rowAbove(number int) int {
	if i := slices.IndexFunc(imp.Survey.End, func(line csvfile.Line) bool { return line.Number == number }); i > 0 {
		return imp.Survey.End[i-1].Number
	}
	return number - 1
}

// isExport reports whether a file begins exactly as the list's export does.
func isExport(file *csvfile.File, into *importer.Importer) bool {
	hasSeparator := file.Separator == into.Dialect.Separator || file.Separator == csvfile.OneColumn
	return file.HasBOM && file.Encoding == csvfile.UTF8 && file.HeadRow == 1 && hasSeparator && isHeadOfExport(file.Head, into)
}

// isHeadOfExport reports whether heads are those of the list's export, with or without its marks.
func isHeadOfExport(heads []string, into *importer.Importer) bool {
	exported := into.Exported()
	if len(heads) > len(exported) {
		exported = append(exported, into.Locale.Say(importer.TextMarkHead))
	}
	return slices.EqualFunc(heads, exported, func(inFile, head string) bool { return into.Dialect.Unguard(inFile) == head })
}

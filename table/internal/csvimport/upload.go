package csvimport

import (
	"context"
	"crypto/rand"
	"database/sql"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/locale"
	"github.com/lockstep-go/lockstep/table/internal/rows"
)

// The limits of a file. That of its size is a tag of the form.
const (
	MaxRows    = 500_000
	MaxColumns = 200
)

// maxOpen limits the files that one user has in the database.
const maxOpen = 10

// maxFooterRows is the length of a footer, which is a total and the notes below it.
const maxFooterRows = 4

// Upload copies a file into the database, matches its columns, and starts the check unless the user has to answer first. imp has the
// Ref without an ID, the list, the presets, and the name and digest of the file. The error is a *csvfile.Refusal if the file is at fault.
func (e *Engine) Upload(ctx context.Context, into *rows.Importer, imp Import, content io.ReadSeeker) (id string, err error) {
	if err := e.checkOpenImports(ctx, into.Locale, imp.UserID); err != nil {
		return "", err
	}
	heads := headsOf(into)
	file, err := csvfile.Open(content, heads)
	if err != nil {
		return "", err
	}
	if err := checkSize(into.Locale, file); err != nil {
		return "", err
	}
	imp.ID, imp.State, imp.Format, imp.Rows = rand.Text(), Uploading, file.Format, file.Count
	if err := e.write(ctx, func(ctx context.Context, tx *sql.Tx) error { return insert(ctx, tx, imp) }); err != nil {
		return "", err
	}
	if imp.Columns, imp.FooterRow, err = e.copyRows(ctx, into.Dialect, imp, file); err != nil {
		return "", err
	}
	imp.Fields = heads.match(imp.Columns)
	if imp.IsExport = isExport(file, into); imp.IsExport {
		imp.Numbers = imp.notationOfExport(into)
	}
	return imp.ID, e.moveTo(ctx, imp, imp.firstState(into))
}

func (e *Engine) checkOpenImports(ctx context.Context, l *locale.Locale, userID string) error {
	const count = `SELECT count(*) FROM csv_imports WHERE user_id = $1 AND state NOT IN ('uploading', 'done', 'cancelled', 'stopped', 'expired')`
	var open int
	if err := e.db.QueryRowContext(ctx, count, userID).Scan(&open); err != nil {
		return err
	}
	if open >= maxOpen {
		return csvfile.Refuse(textTooManyImports, "{count}", l.Count(open))
	}
	return nil
}

func checkSize(l *locale.Locale, file *csvfile.File) error {
	switch {
	case file.Count == 0:
		return csvfile.Refuse(textNoRows, "{line}", strconv.Itoa(file.HeadRow))
	case file.Count > MaxRows:
		return csvfile.Refuse(textTooManyRows, "{count}", l.Count(file.Count), "{limit}", l.Count(MaxRows))
	case len(withoutBlankEnd(file.Head)) > MaxColumns:
		return csvfile.Refuse(textTooManyColumns, "{limit}", l.Count(MaxColumns))
	}
	return nil
}

// withoutBlankEnd removes the empty cells with which a spreadsheet fills a row.
func withoutBlankEnd(cells []string) []string {
	for len(cells) > 0 && csvfile.IsBlank(cells[len(cells)-1]) {
		cells = cells[:len(cells)-1]
	}
	return cells
}

// copyRows stores the rows in pieces. It returns what it has learned of their columns, and the row at which a footer begins, or 0.
func (e *Engine) copyRows(ctx context.Context, d *csvfile.Dialect, imp Import, file *csvfile.File) (columns []Column, footerRow int, err error) {
	columns = newColumns(d, file.Head[:min(len(file.Head), MaxColumns)])
	pieces := pieceWriter{engine: e, imp: imp}
	for row, err := range file.Rows() {
		if err != nil {
			return nil, 0, err
		}
		if len(row.Cells) <= file.Width { // in a wider row, a separator inside of a cell may have shifted the others
			row.Cells = withoutBlankEnd(row.Cells)
		}
		if file.Count-pieces.count <= maxFooterRows && isTotal(row) {
			footerRow = row.Number
		}
		for i, cell := range row.Cells[:min(len(row.Cells), len(columns))] {
			columns[i].observe(d, cell)
		}
		if err := pieces.add(ctx, row); err != nil {
			return nil, 0, err
		}
	}
	return columns, footerRow, pieces.flush(ctx)
}

// isExport reports whether a file begins exactly as the list's export does.
func isExport(file *csvfile.File, into *rows.Importer) bool {
	hasSeparator := file.Separator == into.Dialect.Separator || file.Separator == csvfile.OneColumn
	isSameHead := func(inFile, exported string) bool { return into.Dialect.Unguard(inFile) == exported }
	return file.HasBOM && file.Encoding == "UTF-8" && file.HeadRow == 1 && hasSeparator && slices.EqualFunc(file.Head, into.Exported(), isSameHead)
}

// notationOfExport returns how an export writes numbers, or "" if the file has a number that no export has, such as 1,200 in English.
func (imp Import) notationOfExport(into *rows.Importer) Notation {
	own := Notation(into.Locale.DecimalMark)
	for _, column := range imp.columnsOf(into, locale.Number) {
		if slices.ContainsFunc(column.Numbers.Unclear, func(cell string) bool { return !strings.Contains(cell, string(own)) }) {
			return ""
		}
	}
	return own
}

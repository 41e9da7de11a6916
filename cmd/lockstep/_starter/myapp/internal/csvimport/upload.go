package csvimport

import (
	"context"
	"crypto/rand"
	"database/sql"
	"fmt"
	"io"
	"slices"
	"strings"

	"example.com/myapp/internal/csvfile"
	"example.com/myapp/internal/table"
	"example.com/myapp/internal/ui"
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
// key without an ID, the list, the presets, and the name and digest of the file. The error is a csvfile.Refusal if the file is at fault.
func (e *Engine) Upload(ctx context.Context, rows table.Importer, imp Import, content io.ReadSeeker) (id string, err error) {
	if err := e.checkOpenImports(ctx, imp.UserID); err != nil {
		return "", err
	}
	heads := headsOf(rows)
	file, err := csvfile.Open(content, heads)
	if err != nil {
		return "", err
	}
	if err := checkSize(file); err != nil {
		return "", err
	}
	imp.ID, imp.State, imp.Format, imp.Rows = rand.Text(), Uploading, file.Format, file.Count
	if err := e.write(ctx, func(ctx context.Context, tx *sql.Tx) error { return insert(ctx, tx, imp) }); err != nil {
		return "", err
	}
	if imp.Columns, imp.FooterLine, err = e.copyRows(ctx, imp, file); err != nil {
		return "", err
	}
	imp.Fields = heads.match(imp.Columns)
	if imp.IsExport = isExport(file, rows); imp.IsExport {
		imp.Numbers = imp.notationOfExport(heads.fields)
	}
	return imp.ID, e.moveTo(ctx, imp, imp.firstState(heads.fields))
}

func (e *Engine) checkOpenImports(ctx context.Context, userID string) error {
	const count = `SELECT count(*) FROM csv_imports WHERE user_id = $1 AND state NOT IN ('uploading', 'done', 'cancelled', 'stopped', 'expired')`
	var open int
	if err := e.db.QueryRowContext(ctx, count, userID).Scan(&open); err != nil {
		return err
	}
	if open >= maxOpen {
		return csvfile.Refusal(fmt.Sprintf("You have %d imports that have not ended, in this list or in others. Confirm or cancel one first.", open))
	}
	return nil
}

func checkSize(file *csvfile.File) error {
	switch {
	case file.Count == 0:
		return csvfile.Refusal(fmt.Sprintf("This file has no rows below its head, which is in line %d.", file.HeadLine))
	case file.Count > MaxRows:
		return csvfile.Refusal(fmt.Sprintf("This file has %s rows, and the limit is %s. Divide it.", ui.Grouped(file.Count), ui.Grouped(MaxRows)))
	case len(withoutBlankEnd(file.Head)) > MaxColumns:
		return csvfile.Refusal(fmt.Sprintf("This file has more than %d columns. Delete those that you do not need.", MaxColumns))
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

// copyRows stores the rows in pieces. It returns what it has learned of their columns, and the line at which a footer begins, or 0.
func (e *Engine) copyRows(ctx context.Context, imp Import, file *csvfile.File) (columns []Column, footerLine int, err error) {
	columns = newColumns(file.Head[:min(len(file.Head), MaxColumns)])
	pieces := pieceWriter{engine: e, imp: imp}
	for row, err := range file.Rows() {
		if err != nil {
			return nil, 0, err
		}
		if len(row.Cells) <= file.Width { // in a wider row, a separator inside of a cell may have shifted the others
			row.Cells = withoutBlankEnd(row.Cells)
		}
		if file.Count-pieces.count <= maxFooterRows && isTotal(row) {
			footerLine = row.Line
		}
		for i, cell := range row.Cells[:min(len(row.Cells), len(columns))] {
			columns[i].observe(cell)
		}
		if err := pieces.add(ctx, row); err != nil {
			return nil, 0, err
		}
	}
	return columns, footerLine, pieces.flush(ctx)
}

// isExport reports whether a file begins exactly as the list's export does.
func isExport(file *csvfile.File, rows table.Importer) bool {
	hasSeparator := file.Separator == table.ExportSeparator() || file.Separator == csvfile.OneColumn
	isSameHead := func(inFile, exported string) bool { return table.Unguard(inFile) == exported }
	return file.HasBOM && file.Encoding == "UTF-8" && file.HeadLine == 1 && hasSeparator && slices.EqualFunc(file.Head, rows.Exported(), isSameHead)
}

// notationOfExport returns how an export writes numbers, or "" if the file has a number that no export has, such as 1,200 in English.
func (imp Import) notationOfExport(fields []table.ImportField) Notation {
	own := DecimalPoint
	if _, mark := ui.NumberMarks(); mark == "," {
		own = DecimalComma
	}
	for _, column := range imp.columnsOf(fields, table.ImportNumber) {
		if slices.ContainsFunc(column.Numbers.Unclear, func(cell string) bool { return !strings.Contains(cell, string(own)) }) {
			return ""
		}
	}
	return own
}

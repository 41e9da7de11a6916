package csvimport

// The functions of this file write CSV files. They keep no connection to the database while they write.

import (
	"cmp"
	"context"
	"io"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/importer"
	"github.com/lockstep-go/lockstep/table/internal/rows"
)

const problemsPerRead = 1000

// WriteProblems writes all problems of an import like an export.
func (e *Engine) WriteProblems(ctx context.Context, w io.Writer, into *importer.Importer, imp Import) error {
	text := headOfDownload(into, ProblemHeads)
	for last := (Problem{}); ; text = text[:0] {
		const after = selectProblems + `AND (line, number) > ($2, $3) ORDER BY line, number LIMIT $4`
		problems, err := rows.ReadAll[Problem](ctx, e.db, after, imp.ID, last.Row, last.Order, problemsPerRead)
		if err != nil {
			return err
		}
		for _, last = range problems {
			text = into.Dialect.AppendRow(text, last.Row, last.Head, last.Cell, last.Message)
		}
		if _, err := w.Write(text); err != nil || len(problems) < problemsPerRead {
			return err
		}
	}
}

// WriteChanges writes the stored values that an import replaces.
func (e *Engine) WriteChanges(ctx context.Context, w io.Writer, into *importer.Importer, imp Import) error {
	return e.writeList(ctx, w, imp, changeList, headOfDownload(into, ChangeHeads), appendNumbered(into))
}

// WriteNewer writes the stored values that are newer than the file's, and stay.
func (e *Engine) WriteNewer(ctx context.Context, w io.Writer, into *importer.Importer, imp Import) error {
	return e.writeList(ctx, w, imp, newerList, headOfDownload(into, NewerHeads), appendNumbered(into))
}

// WriteKept writes the rows that an undo has kept.
func (e *Engine) WriteKept(ctx context.Context, w io.Writer, into *importer.Importer, imp Import) error {
	return e.writeList(ctx, w, imp, keptList, headOfDownload(into, KeptHeads), appendNumbered(into))
}

// WriteSkipped writes the skipped rows as the user's file has them, in UTF-8. A column without a head gets the label of its field.
func (e *Engine) WriteSkipped(ctx context.Context, w io.Writer, into *importer.Importer, imp Import) error {
	fields, heads := into.Fields(), make([]string, len(imp.Columns))
	for i, column := range imp.Columns {
		f, _ := findField(fields, imp.Fields[i])
		heads[i] = cmp.Or(column.Head, f.Label)
	}
	var padding []string
	if !imp.IsExport && isHeadOfExport(heads, into) { // an import would read its numbers as those of an export
		padding = []string{""}
	}
	separator := imp.Format.Separator
	return e.writeList(ctx, w, imp, skippedList, csvfile.AppendCells([]byte(csvfile.BOM), separator, append(heads, padding...)),
		func(text []byte, row csvfile.Row) []byte {
			return csvfile.AppendCells(text, separator, append(row.Cells, padding...))
		})
}

func (e *Engine) writeList(ctx context.Context, w io.Writer, imp Import, k kind, head []byte, appendRow func([]byte, csvfile.Row) []byte) error {
	if _, err := w.Write(head); err != nil {
		return err
	}
	return eachPart(ctx, e.db, imp.ID, k, func(part []csvfile.Row) error {
		var text []byte
		for _, row := range part {
			text = appendRow(text, row)
		}
		_, err := w.Write(text)
		return err
	})
}

func appendNumbered(into *importer.Importer) func([]byte, csvfile.Row) []byte {
	return func(text []byte, row csvfile.Row) []byte {
		values := []any{row.Number}
		for _, cell := range row.Cells {
			values = append(values, cell)
		}
		return into.Dialect.AppendRow(text, values...)
	}
}

func headOfDownload(into *importer.Importer, texts []string) []byte {
	cells := make([]any, len(texts))
	for i, text := range texts {
		cells[i] = into.Locale.Say(text)
	}
	return into.Dialect.AppendRow([]byte(csvfile.BOM), cells...)
}

package csvimport

// A line of an export has a mark, which names its row: see importer.Mark. If the user sees that row, the line updates it with the cells that
// were edited. Any other line is treated as if it had no mark, so nothing tells a hidden row from a deleted one.

import (
	"context"
	"database/sql"
	"maps"
	"slices"

	"github.com/lockstep-go/lockstep/actors"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/importer"
)

// The answers to what lines with marks of the same row mean, besides answerLeave. They are stored.
const (
	addCopies    = "add"
	firstUpdates = "first"
)

// MarkColumn returns the index of the column with the marks, or -1. The user can rename and move it.
func (imp Import) MarkColumn() int {
	for i, column := range slices.Backward(imp.Columns) {
		if i < len(imp.Fields) && imp.Fields[i] == "" && column.hasMarks() {
			return i
		}
	}
	return -1
}

func (c Column) hasMarks() bool {
	return slices.ContainsFunc(c.Samples, importer.LooksLikeMark)
}

// usesMarks reports whether lines can update the rows that their marks name.
func (imp Import) usesMarks() bool {
	return imp.HasStored && !imp.AddsEqual() && imp.MarkColumn() >= 0
}

// replacesNewer reports whether an edited cell replaces a value that has changed since the export too.
func (imp Import) replacesNewer() bool {
	return imp.Answers[controlStored] == replaceNewer
}

// markIn returns the cell of a row in the column of the marks, or "".
func markIn(row csvfile.Row, column int) string {
	if column >= len(row.Cells) || csvfile.IsBlank(row.Cells[column]) {
		return ""
	}
	return row.Cells[column]
}

// eachMark calls visit for each row of the file that has a mark.
func (r run) eachMark(ctx context.Context, visit func(csvfile.Row, importer.Mark)) error {
	column := r.imp.MarkColumn()
	if column < 0 {
		return nil
	}
	return r.eachPiece(ctx, func(p piece) error {
		for _, row := range p.rows {
			if m, ok := importer.ParseMark(markIn(row, column)); ok {
				visit(row, m)
			}
		}
		return nil
	})
}

// findCopied returns the rows that the marks of several lines name.
func (r run) findCopied(ctx context.Context) (map[importer.MarkedRow]bool, error) {
	isCopied := map[importer.MarkedRow]bool{}
	err := r.eachMark(ctx, func(_ csvfile.Row, m importer.Mark) {
		_, isCopied[m.MarkedRow] = isCopied[m.MarkedRow]
	})
	maps.DeleteFunc(isCopied, func(_ importer.MarkedRow, is bool) bool { return !is })
	return isCopied, err
}

// copiedLines returns the first of the lines that share their marks, for the question.
func (r run) copiedLines(ctx context.Context) (lines []csvfile.Line, err error) {
	isCopied, err := r.findCopied(ctx)
	if len(isCopied) == 0 || err != nil {
		return nil, err
	}
	column := r.imp.MarkColumn()
	err = r.eachMark(ctx, func(row csvfile.Row, m importer.Mark) {
		if isCopied[m.MarkedRow] && len(lines) < maxOddLines {
			row.Cells[column] = ""
			lines = append(lines, csvfile.LineOf(row))
		}
	})
	return lines, err
}

func (r reader) copiesControl() Control {
	if len(r.imp.CopiedLines) == 0 || !r.imp.usesMarks() {
		return Control{}
	}
	return r.answered(Control{
		Name: controlCopies, Label: r.say(textCopies), Value: answerLeave, Question: r.say(textAskCopies), Lines: r.imp.CopiedLines,
		Options: []Option{
			{addCopies, r.say(textAddCopies), r.say(textAddCopiesDetail)},
			{firstUpdates, r.say(textFirstUpdates), r.say(textFirstUpdatesDetail)},
			{Value: answerLeave, Label: r.say(textRefuseCopies)},
		},
	}, true)
}

// marking is what the mark of a line has led to. It is stored.
type marking struct {
	ID      string `json:"id,omitempty"`      // of the stored row
	Refusal string `json:"refusal,omitempty"` // says why the line is skipped
}

// markResolver gives each stored row to at most one line. It gets the pieces of a file in their order.
type markResolver struct {
	run
	marks             *importer.Marks
	isCopied, isTaken map[importer.MarkedRow]bool
}

// newMarkResolver returns nil if the import uses no marks.
func (r run) newMarkResolver(ctx context.Context) (*markResolver, error) {
	if !r.imp.usesMarks() {
		return nil, nil
	}
	isCopied, err := r.findCopied(ctx)
	return &markResolver{r, r.into.Marks(), isCopied, map[importer.MarkedRow]bool{}}, err
}

// resolve stores and returns the markings of a piece, by the numbers of its rows. It can be called on nil.
func (r *markResolver) resolve(ctx context.Context, p piece, entries []entry) (map[int]marking, error) {
	if r == nil {
		return nil, nil
	}
	markings, column := map[int]marking{}, r.imp.MarkColumn()
	var ids []string
	for _, e := range entries {
		if cell := markIn(e.Row, column); cell != "" && r.refusalOfRow(e.Row) == "" {
			markings[e.Number] = r.markingOf(e, cell)
			ids = append(ids, markings[e.Number].ID)
		}
	}
	isVisible, err := r.into.VisibleAmong(ctx, r.db, ids)
	if err != nil {
		return nil, err
	}
	maps.DeleteFunc(markings, func(_ int, m marking) bool { return m.Refusal == "" && !isVisible[m.ID] })
	return markings, r.writeAtStep(ctx, r.imp, func(ctx context.Context, tx *sql.Tx) error {
		return saveJSON(ctx, tx, r.imp.ID, markedRows, p.first, markings, len(markings))
	})
}

func (r *markResolver) markingOf(e entry, cell string) marking {
	m, isWhole := importer.ParseMark(cell)
	switch answer := r.imp.Answers[controlCopies]; {
	case !isWhole:
		return marking{Refusal: r.say(textAlteredMark)}
	case !r.isCopied[m.MarkedRow]:
	case answer != addCopies && answer != firstUpdates:
		return marking{Refusal: r.say(textCopiedMark)}
	case r.isTaken[m.MarkedRow], answer == addCopies && !r.marks.IsUnedited(m, r.lineOf(e)):
		return marking{}
	default:
		r.isTaken[m.MarkedRow] = true
	}
	if !r.marks.Has(m) {
		return marking{}
	}
	return marking{ID: m.ID}
}

// lineOf leaves out a column of keys that the user has added, because the export had labels for its field.
func (r reader) lineOf(e entry) importer.Line {
	line := importer.Line{ImportedRow: e.ImportedRow, Entries: map[string]string{}}
	for _, f := range r.fields {
		if slices.Contains(r.imp.Fields, f.Name) && (!f.HasKeys || f.ExportsKeys) {
			line.Entries[f.Name] = r.textOf(e.Row, f)
		}
	}
	return line
}

// planEdits is planUpdate for a line with the mark of a stored row. Only the cells that the user has edited count, unless the user has
// chosen an update by a key, which stores all cells.
func (r run) planEdits(ctx context.Context, tx *sql.Tx, marks *importer.Marks, f *finding, stored importer.ImportedRow) error {
	m, _ := importer.ParseMark(markIn(f.Row, r.imp.MarkColumn()))
	line := f.entry
	c := marks.Compare(m, r.lineOf(line), stored)
	if r.keyField != "" {
		c.Newer, c.Contested = nil, append(c.Contested, c.Newer...)
	}
	changed, err := r.planUpdate(ctx, tx, f, stored, slices.Concat(c.Equal, c.Newer))
	if err != nil {
		return err
	}
	contested := slices.DeleteFunc(c.Contested, func(field string) bool { return !slices.Contains(changed, field) })
	f.isNewerThanExport = len(c.Newer)+len(contested) > 0
	switch {
	case len(changed) > 0 && !r.imp.MayUpdate:
		f.Problems = []actors.Problem{{Code: codeOfCell, Message: r.say(textMayNotUpdate)}}
	case r.imp.replacesNewer() || r.keyField != "":
		f.replacesNewer = len(contested) > 0
	default:
		f.isContested = len(contested) > 0
		for _, field := range contested {
			f.refuse(field, r.say(textContested))
		}
		c.Newer = append(c.Newer, contested...)
	}
	return r.listNewer(ctx, tx, f, line, stored, c.Newer)
}

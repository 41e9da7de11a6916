package csvimport

// An import that 0.6 has begun continues. It has its rows in pieces, but neither the bytes of its file nor a plan.

import (
	"cmp"
	"context"
	"encoding/json"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// earlierJob is the name under which 0.6 has stored the job of an import.
const earlierJob = "csv_import"

// earlierFile has the fields of a document that only 0.6 has written.
type earlierFile struct {
	FooterRow int      `json:"footer_line"` // of a total among the last rows, or 0
	Dates     Notation `json:"dates"`       // the answer for all columns whose cells do not agree
	Numbers   Notation `json:"numbers"`
}

// upgrade fills what the document of 0.6 lacks, so that the rows are read as its user has seen it.
func (imp *Import) upgrade(document string) error {
	imp.Earlier, imp.JobStep, imp.Answers = &earlierFile{}, imp.Step, map[string]string{}
	switch imp.State {
	case Asking, Preparing:
	case Checking:
		imp.New = imp.Position - imp.Skipped
	default:
		imp.New = imp.Rows - imp.Skipped + imp.Late
	}
	if err := json.Unmarshal([]byte(document), imp.Earlier); err != nil {
		return err
	}
	answerFor := func(c Clues, answer Notation) string {
		if len(c.Seen) == 1 {
			return string(c.Seen[0])
		}
		return string(answer)
	}
	for i, column := range imp.Columns {
		imp.Answers[columnControl(i, "dates")] = answerFor(column.Dates, imp.Earlier.Dates)
		imp.Answers[columnControl(i, "numbers")] = answerFor(column.Numbers, imp.Earlier.Numbers)
	}
	return nil
}

// hasInFooter can be called on nil.
func (f *earlierFile) hasInFooter(row csvfile.Row) bool {
	return f != nil && row.Number >= cmp.Or(f.FooterRow, row.Number+1)
}

// addEarlierVerdicts adds the rows for which 0.6 has stored a problem to the plan of a piece.
func addEarlierVerdicts(ctx context.Context, db statement.Querier, id string, p piece, verdicts plan) error {
	first, last := p.rows[0].Number, p.rows[len(p.rows)-1].Number
	problems, err := rows.ReadAll[Problem](ctx, db, selectProblems+`AND line BETWEEN $2 AND $3`, id, first, last)
	for _, problem := range problems {
		verdicts[problem.Row] = verdict{Action: Skip}
	}
	return err
}

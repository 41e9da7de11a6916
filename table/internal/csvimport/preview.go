package csvimport

import (
	"context"
	"database/sql"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/importer"
)

// The number of rows that a preview has from each end of the table.
const (
	firstShownRows = 5
	lastShownRows  = 3
)

// maxSampleBytes cuts the cells of a Sample, so that a view stays small.
const maxSampleBytes = 4 * maxShown

// Sample is a row of the file for a preview.
type Sample struct {
	csvfile.Row
	Action     Action            // is known in the state Checked
	Newer      map[string]string // see verdict
	FollowsGap bool              // rows before it are not shown
}

// readSamples returns the first and the last rows of the table.
func readSamples(ctx context.Context, tx *sql.Tx, imp Import) (samples []Sample, err error) {
	var p piece
	var verdicts plan
	for position := 0; position < imp.Rows; position++ {
		followsGap := position == firstShownRows && position < imp.Rows-lastShownRows
		if followsGap {
			position = imp.Rows - lastShownRows
		}
		if position >= p.end() {
			if p, err = readPiece(ctx, tx, imp.ID, position); err != nil {
				return nil, err
			}
			if verdicts, err = readPlan(ctx, tx, imp, p); err != nil {
				return nil, err
			}
		}
		row := p.rows[position-p.first]
		row.Cells = row.Cells[:min(len(row.Cells), len(imp.Columns))]
		for i, cell := range row.Cells {
			row.Cells[i] = strings.ToValidUTF8(cell[:min(len(cell), maxSampleBytes)], "")
		}
		samples = append(samples, Sample{row, verdicts[row.Number].Action, verdicts[row.Number].Newer, followsGap})
	}
	return samples, nil
}

// Preview has rows as they will be stored.
type Preview struct {
	Labels []string // of the fields that the import fills
	Rows   []PreviewRow
}

// PreviewRow has a value for each label.
type PreviewRow struct {
	Sample
	Values []PreviewValue
}

// PreviewValue is a field as pages will show it, or else its cell.
type PreviewValue struct {
	Text    string
	IsWrong bool
}

// Preview decodes the samples of a view. It takes each label of a reference for right, and leaves that to their actions.
func (v View) Preview(into *importer.Importer) (p Preview) {
	r := newReader(v.Import, into)
	fields := slices.DeleteFunc(slices.Clone(r.fields), func(f importer.Field) bool { return !slices.Contains(r.filled(), f.Name) })
	for _, f := range fields {
		p.Labels = append(p.Labels, f.Label)
	}
	for _, sample := range v.Samples {
		e, err := r.decodeRow(sample.Row, nil)
		row := PreviewRow{Sample: sample}
		for _, f := range fields {
			if stored, isNewer := sample.Newer[f.Name]; isNewer {
				row.Values = append(row.Values, PreviewValue{Text: stored})
			} else if !f.IsReference && (err != nil || e.IsUnreadable(f.Name) || r.refusalOfRow(sample.Row) != "") {
				isLeft := sample.Action == Update || sample.Action == Pass // the stored row has this value
				row.Values = append(row.Values, PreviewValue{shown(v.cellOf(sample.Row, f.Name)), !isLeft})
			} else {
				row.Values = append(row.Values, PreviewValue{Text: shown(r.display(e, f))})
			}
		}
		p.Rows = append(p.Rows, row)
	}
	return p
}

// display returns the value that an entry has for a field, as pages show it.
func (r reader) display(e entry, f importer.Field) string {
	if !f.IsReference {
		return r.into.Display(e.ImportedRow, f.Name)
	}
	label := r.labelIn(e.Row, f)
	if i := slices.IndexFunc(r.imp.Presets, func(p Preset) bool { return p.Field == f.Name }); label == "" && i >= 0 {
		return r.imp.Presets[i].Label
	}
	return label
}

// LeftOut returns the rows below the table, or the last of them.
func (imp Import) LeftOut() []csvfile.Line {
	return slices.DeleteFunc(slices.Clone(imp.Survey.End), func(line csvfile.Line) bool { return line.Number <= imp.lastRow() })
}

// Omissions returns what the answers leave out of the file, in sentences.
func (imp Import) Omissions(into *importer.Importer) (sentences []string) {
	l := into.Locale
	if imp.Format.Titles > 0 {
		sentences = append(sentences, l.Say(textAboveLeftOut, "{line}", strconv.Itoa(imp.Format.HeadRow)))
	}
	if len(imp.LeftOut()) > 0 {
		sentences = append(sentences, l.Say(textBelowLeftOut, "{line}", strconv.Itoa(imp.lastRow())))
	}
	if imp.Omitted > 0 {
		sentences = append(sentences, l.SayCount(textOmitted, imp.Omitted))
	}
	return sentences
}

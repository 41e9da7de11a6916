package csvimport

import (
	"context"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/lockstep-go/lockstep/actors"

	"example.com/myapp/internal/csvfile"
	"example.com/myapp/internal/table"
	"example.com/myapp/internal/ui"
)

// footerStart matches the first cell of a row of sums, and the line that ends a block of Markdown.
var footerStart = regexp.MustCompile("(?i)^(?:(?:grand |sub)?totals?|sum|summe|gesamt(?:ergebnis)?|```):?$")

// shortenedNumber matches what a spreadsheet saves of a long number: 4.91712E+12. An export has an apostrophe before such a text.
var shortenedNumber = regexp.MustCompile(`^\s*[-+]?\d(?:[.,]\d+)?E\+\d{2,}\s*$`)

// entry is a row of the file with what it means.
type entry struct {
	csvfile.Row
	table.ImportedRow
	links []link
}

// link is a reference to another row of the file, which has no id before it is stored.
type link struct {
	field, line string
}

// refuse replaces the problem that a field has.
func (e *entry) refuse(field, message string) {
	e.Problems = slices.DeleteFunc(e.Problems, func(p actors.Problem) bool { return p.Field == field })
	e.Problems = append(e.Problems, actors.Problem{Field: field, Message: message})
}

// nextEntries reads the rows from the import's position to the end of their piece. It decodes them as the form would, with the labels
// that prepare has found.
func (r run) nextEntries(ctx context.Context) ([]entry, error) {
	p, err := r.readPiece(ctx, r.imp.Position)
	if err != nil {
		return nil, err
	}
	rows := p.rows[r.imp.Position-p.first:]
	var digests []digest
	references := r.references()
	for _, row := range rows {
		digests = append(digests, r.labelsOf(row, references)...)
	}
	labels, err := r.readKeys(ctx, digests)
	if err != nil {
		return nil, err
	}
	entries := make([]entry, len(rows))
	for i, row := range rows {
		if entries[i], err = r.decodeRow(row, labels); err != nil {
			return nil, err
		}
	}
	return entries, nil
}

func (r run) decodeRow(row csvfile.Row, labels keys) (e entry, err error) {
	e.Row = row
	texts, refusals := url.Values{}, map[string]string{}
	for _, f := range r.fields {
		switch {
		case f.IsReference:
			id, refusal := e.resolve(f, r.labelIn(row, f), r.imp.presetOf(f.Name), labels)
			texts.Set(f.Name, id)
			refusals[f.Name] = refusal
		case f.IsExported || slices.Contains(r.imp.Fields, f.Name): // the dialog may have no input for any other field
			texts.Set(f.Name, r.imp.textOf(row, f))
		}
	}
	if e.ImportedRow, err = r.rows.Decode(texts); err != nil {
		return e, err
	}
	for _, f := range r.fields {
		if !f.IsFloat && shortenedNumber.MatchString(r.imp.cellOf(row, f.Name)) {
			e.refuse(f.Name, "A spreadsheet has shortened this number, so digits are missing. Format the column as text, and enter it again.")
		} else if refusals[f.Name] != "" {
			e.refuse(f.Name, refusals[f.Name])
		} else if f.Values != nil && e.HasProblem(f.Name) && !slices.Contains(f.Values, texts.Get(f.Name)) {
			e.refuse(f.Name, "Enter one of these: "+listValues(f.Values)+".")
		}
	}
	if refusal := r.imp.refusalOfRow(row); refusal != "" {
		e.refuse("", refusal)
	}
	return e, nil
}

// refusalOfRow returns why a whole row is no record, or "".
func (imp Import) refusalOfRow(row csvfile.Row) string {
	switch {
	case len(row.Cells) > len(imp.Columns):
		return "This row has more cells than the head. A cell that contains the separator needs quotation marks around it."
	case imp.repeatsHead(row):
		return "This row repeats the head."
	case imp.IsExport: // it has no totals
		return ""
	case isTotal(row):
		return "This row looks like a total or a footer. If it is a record, add it in the list."
	case imp.FooterLine > 0 && row.Line > imp.FooterLine:
		return "This row looks like a footer, because it follows the last total. If it is a record, move it above that total."
	}
	return ""
}

// resolve returns the id of the stored row with a label, or else why there is none. For another row of the file, it adds a link.
func (e *entry) resolve(f table.ImportField, title, preset string, labels keys) (id, refusal string) {
	if title == "" {
		return preset, ""
	}
	ids := labels.find(labelOf(f.Name, title))
	var lines []string
	if ids == nil && f.RefersToOwnTable {
		lines = labels.find(labelInFile(title))
	}
	switch {
	case len(ids) == 1:
		return ids[0], ""
	case len(lines) == 1:
		e.links = append(e.links, link{field: f.Name, line: lines[0]})
		return "", ""
	case f.HasKeys:
		return "", "No stored record that you can choose has this key. If the column has names, give it the head “" + f.Label + "”."
	case len(ids) > 1 || len(lines) > 1:
		return "", "Several records have this name, so it is not clear which one is meant."
	}
	return "", "No record that you can choose has this name. Correct it, or add that record first."
}

func listValues(values []string) string {
	labels := make([]string, len(values))
	for i, v := range values {
		labels[i] = ui.LabelOf(v)
	}
	return strings.Join(labels, ", ")
}

// isTotal reports whether a row has only numbers after a word such as "Total".
func isTotal(row csvfile.Row) bool {
	cells := slices.DeleteFunc(slices.Clone(row.Cells), csvfile.IsBlank)
	isText := func(cell string) bool {
		const maxUnit = 4 // as in "12 USD"
		parts := numberParts.FindStringSubmatch(cell)
		return parts == nil || utf8.RuneCountInString(strings.TrimSpace(parts[1]+parts[3])) > maxUnit
	}
	return footerStart.MatchString(strings.TrimSpace(cells[0])) && !slices.ContainsFunc(cells[1:], isText)
}

// repeatsHead reports whether a row is the head of a second file that was appended. A single cell can equal its head by chance.
func (imp Import) repeatsHead(row csvfile.Row) bool {
	for i, column := range imp.Columns {
		if column.Head != "" && (i >= len(row.Cells) || strings.TrimSpace(row.Cells[i]) != column.Head) {
			return false
		}
	}
	return len(row.Cells) > 1
}

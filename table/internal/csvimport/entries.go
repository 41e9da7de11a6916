package csvimport

import (
	"context"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/lockstep-go/lockstep/actors"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/locale"
	"github.com/lockstep-go/lockstep/table/internal/rows"
)

// footerStart matches the first cell of a row of sums, and the line that ends a block of Markdown.
var footerStart = regexp.MustCompile("(?i)^(?:(?:grand |sub)?totals?|sum|summe|gesamt(?:ergebnis)?|```):?$")

// shortenedNumber matches what a spreadsheet saves of a long number: 4.91712E+12. An export has an apostrophe before such a text.
var shortenedNumber = regexp.MustCompile(`^\s*[-+]?\d(?:[.,]\d+)?E\+\d{2,}\s*$`)

// entry is a row of the file with what it means.
type entry struct {
	csvfile.Row
	rows.ImportedRow
	links []link
}

// link is a reference to another row of the file, which has no id before it is stored.
type link struct {
	field, target string // the target is the number of that row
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
	rest := p.rows[r.imp.Position-p.first:]
	var digests []digest
	references := r.references()
	for _, row := range rest {
		digests = append(digests, r.labelsOf(row, references)...)
	}
	labels, err := r.readTargets(ctx, digests)
	if err != nil {
		return nil, err
	}
	entries := make([]entry, len(rest))
	for i, row := range rest {
		if entries[i], err = r.decodeRow(row, labels); err != nil {
			return nil, err
		}
	}
	return entries, nil
}

func (r run) decodeRow(row csvfile.Row, labels targets) (e entry, err error) {
	e.Row = row
	entered, refusals := url.Values{}, map[string]string{}
	for _, f := range r.fields {
		switch {
		case f.IsReference:
			id, refusal := e.resolve(r.into.Locale, f, r.labelIn(row, f), r.imp.presetOf(f.Name), labels)
			entered.Set(f.Name, id)
			refusals[f.Name] = refusal
		case f.IsExported || slices.Contains(r.imp.Fields, f.Name): // the dialog may have no input for any other field
			entered.Set(f.Name, r.textOf(row, f))
		}
	}
	if e.ImportedRow, err = r.into.Decode(entered); err != nil {
		return e, err
	}
	if refusal := r.imp.refusalOfRow(row); refusal != "" { // the problems of its cells only follow from that
		e.Problems = []actors.Problem{{Message: r.say(refusal)}}
		return e, nil
	}
	for _, f := range r.fields {
		if !f.IsFloat && shortenedNumber.MatchString(r.imp.cellOf(row, f.Name)) {
			e.refuse(f.Name, r.say(textShortened))
		} else if refusals[f.Name] != "" {
			e.refuse(f.Name, refusals[f.Name])
		} else if value := entered.Get(f.Name); f.Values != nil && !slices.Contains(f.Values, value) && (value != "" || e.HasProblem(f.Name)) {
			e.refuse(f.Name, r.say(textOneOf, "{values}", listValues(r.into.Locale, f.Values)))
		}
	}
	return e, nil
}

// refusalOfRow returns the text that says why a whole row is no record, or "".
func (imp Import) refusalOfRow(row csvfile.Row) string {
	switch {
	case len(row.Cells) > len(imp.Columns):
		return textTooWide
	case imp.repeatsHead(row):
		return textRepeatsHead
	case imp.IsExport: // it has no totals
		return ""
	case isTotal(row):
		return textTotal
	case imp.FooterRow > 0 && row.Number > imp.FooterRow:
		return textFooter
	}
	return ""
}

// resolve returns the id of the stored row with a label, or else why there is none. For another row of the file, it adds a link.
func (e *entry) resolve(l *locale.Locale, f rows.ImportField, title, preset string, labels targets) (id, refusal string) {
	if title == "" {
		return preset, ""
	}
	ids := labels.find(labelOf(f.Name, title))
	var inFile []string
	if ids == nil && f.RefersToOwnTable {
		inFile = labels.find(labelInFile(title))
	}
	switch {
	case len(ids) == 1:
		return ids[0], ""
	case len(inFile) == 1:
		e.links = append(e.links, link{field: f.Name, target: inFile[0]})
		return "", ""
	case f.HasKeys:
		return "", l.Say(textUnknownKey, "{label}", f.Label)
	case len(ids) > 1 || len(inFile) > 1:
		return "", l.Say(textSeveral)
	}
	return "", l.Say(textUnknownName)
}

func listValues(l *locale.Locale, values []string) string {
	labels := make([]string, len(values))
	for i, v := range values {
		labels[i] = l.LabelOf(v)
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

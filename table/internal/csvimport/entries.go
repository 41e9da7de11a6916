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
	"github.com/lockstep-go/lockstep/table/internal/importer"
	"github.com/lockstep-go/lockstep/table/internal/locale"
)

// shortenedNumber matches what a spreadsheet saves of a long number: 4.91712E+12. An export has an apostrophe before such a text.
var shortenedNumber = regexp.MustCompile(`^\s*[-+]?\d(?:[.,]\d+)?E\+\d{2,}\s*$`)

// entry is a row of the file with what it means.
type entry struct {
	csvfile.Row
	importer.ImportedRow
	links  []link
	shared map[string]digest // the useOf each field with a wrong label that other rows have too

	ambiguous []string // the references whose label several stored rows have
}

// link is a reference to another row of the file, which has no id before it is stored.
type link struct {
	field, target string // the target is the number of that row
}

// refuse replaces the problem that a field has.
func (e *entry) refuse(field, message string) {
	e.Problems = slices.DeleteFunc(e.Problems, func(p actors.Problem) bool { return p.Field == field })
	e.Problems = append(e.Problems, actors.Problem{Field: field, Code: codeOfCell, Message: message})
}

// codeOfCell keeps a problem that the import has found from counting as one of Validate.
const codeOfCell = "imported_cell"

// linked returns the fields that get their values in the state Linking.
func (e entry) linked() (fields []string) {
	for _, l := range e.links {
		fields = append(fields, l.field)
	}
	return fields
}

// withoutLinks returns the entry without those of some fields.
func (e entry) withoutLinks(fields []string) entry {
	e.links = slices.DeleteFunc(slices.Clone(e.links), func(l link) bool { return slices.Contains(fields, l.field) })
	return e
}

// decodeRows decodes rows as the form would, with the labels that prepareLabels has found.
func (r run) decodeRows(ctx context.Context, some []csvfile.Row) ([]entry, error) {
	labels, err := r.readLabels(ctx, some)
	if err != nil {
		return nil, err
	}
	entries := make([]entry, len(some))
	for i, row := range some {
		if entries[i], err = r.decodeRow(row, labels); err != nil {
			return nil, err
		}
	}
	return entries, nil
}

func (r reader) decodeRow(row csvfile.Row, labels targets) (e entry, err error) {
	e.Row, e.shared = row, map[string]digest{}
	entered, refusals, tags := url.Values{}, map[string]string{}, map[string][]importer.NamedTag{}
	for _, f := range r.fields {
		switch {
		case f.IsTags:
			tags[f.Name], refusals[f.Name] = r.resolveTags(&e, f, labels)
			entered[f.Name] = importer.IDsOf(tags[f.Name])
		case f.NarrowedBy != "" && labels[r.narrowedLabel(row, f)] != nil:
			id, refusal := r.resolveNarrowed(f, labels[r.narrowedLabel(row, f)])
			entered.Set(f.Name, id)
			refusals[f.Name] = refusal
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
	if refusal := r.refusalOfRow(row); refusal != "" { // the problems of its cells only follow from that
		e.Problems = []actors.Problem{{Code: codeOfCell, Message: r.say(refusal)}}
		return e, nil
	}
	e.Tags = tags
	for _, f := range r.fields {
		switch cell, value := r.imp.cellOf(row, f.Name), entered.Get(f.Name); {
		case strings.ContainsRune(cell, utf8.RuneError):
			e.refuse(f.Name, r.say(textLostCharacter))
		case !f.IsFloat && strings.Contains(cell, "E+") && shortenedNumber.MatchString(cell):
			e.refuse(f.Name, r.say(textShortened))
		case f.Kind == locale.Date && (e.IsUnreadable(f.Name) || refusals[f.Name] != "") && dayNumber.MatchString(cell):
			e.refuse(f.Name, r.say(textDayNumber, "{day}", r.longDate(dayOfNumber(cell))))
		case refusals[f.Name] != "":
			e.refuse(f.Name, refusals[f.Name])
		case f.Values != nil && !slices.Contains(f.Values, value) && (value != "" || e.HasProblem(f.Name)):
			e.refuse(f.Name, r.say(textOneOf, "{values}", listValues(r.into.Locale, f.Values)))
		}
	}
	return e, nil
}

// refusalOfRow returns the text that says why a whole row is no record, or "".
func (r reader) refusalOfRow(row csvfile.Row) string {
	switch imp := r.imp; {
	case len(row.Cells) > len(imp.Columns):
		return textTooWide
	case r.refusesShort && imp.isShort(row):
		return textTooShort
	case imp.repeatsHead(row):
		return textRepeatsHead
	case imp.Earlier.hasInFooter(row):
		return textFooter
	}
	return ""
}

// isShort reports whether a row has fewer cells than the head, or is a whole row in quotation marks.
func (l Layout) isShort(row csvfile.Row) bool {
	isQuotedRow := len(l.Columns) > 1 && len(csvfile.WithoutBlankEnd(row.Cells, 1)) == 1 && !l.IsExport &&
		strings.Count(row.Cells[0], string(l.Format.Separator)) >= len(l.Columns)-1 && (len(row.Cells) == 1 || len(l.Columns) > 2)
	return len(row.Cells) < len(l.Columns) || isQuotedRow
}

// resolve returns the id of the stored row with a label, or else why there is none. For another row of the file, it adds a link.
func (e *entry) resolve(l *locale.Locale, f importer.Field, title, preset string, labels targets) (id, refusal string) {
	if title == "" {
		return preset, ""
	}
	ids := labels.find(labelOf(f.Name, title))
	var inFile []string
	if ids == nil && f.RefersToOwnTable {
		inFile = labels.find(labelInFile(title))
	}
	if len(ids) > 1 {
		e.ambiguous = append(e.ambiguous, f.Name)
	}
	switch {
	case len(ids) == 1:
		return ids[0], ""
	case len(inFile) == 1:
		e.links = append(e.links, link{field: f.Name, target: inFile[0]})
		return "", ""
	case f.HasKeys:
		refusal = l.Say(textUnknownKey, "{label}", f.Label)
	case len(ids) > 1 && f.HasParent:
		refusal = l.Say(textSeveral) + " " + l.Say(textAddParent)
	case len(ids) > 1 || len(inFile) > 1:
		refusal = l.Say(textSeveral)
	default:
		refusal = l.Say(textUnknownName)
	}
	if count := labels[useOf(f.Name, title)]; count != nil {
		refusal += " " + l.Say(textRowsHaveIt, "{count}", l.Count(whole(count[0])))
		e.shared[f.Name] = useOf(f.Name, title)
	}
	return "", refusal
}

func listValues(l *locale.Locale, values []string) string {
	labels := make([]string, len(values))
	for i, v := range values {
		labels[i] = l.LabelOf(v)
	}
	return strings.Join(labels, ", ")
}

// repeatsHead reports whether a row is the head of a second file that was appended. A single cell can equal its head by chance.
func (l Layout) repeatsHead(row csvfile.Row) bool {
	for i, column := range l.Columns {
		if column.Head != "" && (i >= len(row.Cells) || strings.TrimSpace(row.Cells[i]) != column.Head) {
			return false
		}
	}
	return len(row.Cells) > 1 && l.Format.HeadRow != csvfile.NoHead
}

package csvfile

import (
	"cmp"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// OneColumn is the separator of a file whose head has a single cell. A comma in its rows is then a part of the cell.
const OneColumn = '\x1F'

// The head must be among the first rows, and within the first bytes.
const (
	sampleRows  = 50
	sampleBytes = 2 * maxRowBytes
)

// Separators are those that Open tries.
var Separators = []rune{',', ';', '\t', '|'}

var (
	// separatorLine matches the first line with which some programs tell Excel their separator.
	separatorLine = regexp.MustCompile(`(?i)^"?sep=([,;|\t])"?[,;\t]*\n`)
	markup        = regexp.MustCompile(`(?i)^\s*<(?:\?xml|!doctype|html|table|head|meta)\b`)
)

func isSeparatorLine(row Row) bool {
	return row.Number == 1 && separatorLine.MatchString(strings.Join(row.Cells, ",")+"\n")
}

// reading is the start of a file as one separator divides it.
type reading struct {
	separator rune
	rows      []Row // that are not empty
	named     int   // the index of the first row with the most expected names
	known     int   // their number
	full      int   // the index of the first row that has most of the cells
}

// findHead tries each separator. It takes the one that gives the most expected names, or else the most regular rows.
func (f *File) findHead(expected Heads, chosen Choice) error {
	sample, err := io.ReadAll(io.LimitReader(f.text(), sampleBytes))
	if err != nil {
		return err
	}
	if markup.Match(sample) {
		return Refuse(textMarkup)
	}
	possible := Separators
	if found := separatorLine.FindSubmatch(sample); chosen.Separator != 0 {
		possible = []rune{chosen.Separator}
	} else if found != nil {
		possible = []rune(string(found[1]))
	}
	var readings []reading
	for _, separator := range possible {
		r := readSample(string(sample), separator, expected)
		if len(r.rows) == 0 { // the file has nothing but this separator
			return Refuse(textEmpty)
		}
		readings = append(readings, r)
	}
	best := slices.MaxFunc(readings, func(a, b reading) int {
		return cmp.Or(cmp.Compare(a.known, b.known), cmp.Compare(a.regular(), b.regular()), cmp.Compare(a.width(), b.width()))
	})
	return f.useReading(best, expected, chosen)
}

func (f *File) useReading(r reading, expected Heads, chosen Choice) error {
	for _, row := range r.rows {
		f.Start = append(f.Start, LineOf(row))
	}
	head := r.named
	if f.DoubtsHead = !r.provesHead(expected); f.DoubtsHead {
		head = r.full
	}
	if i := slices.IndexFunc(r.rows, func(row Row) bool { return row.Number == chosen.HeadRow }); i >= 0 {
		head = i
	} else if chosen.HeadRow == NoHead || f.DoubtsHead && (slices.ContainsFunc(r.rows[head].Cells, isValue) || head == len(r.rows)-1) {
		f.HeadRow = NoHead
	}
	cells := r.rows[head].Cells
	if f.HeadRow != NoHead {
		f.HeadRow, f.Titles, f.Head = r.rows[head].Number, head, cells[:min(len(cells), MaxColumns)]
	}
	if f.Separator = r.separator; len(cells) == 1 && chosen.Separator == 0 {
		f.Separator = OneColumn
	}
	f.isPadded = f.Separator != '\t' && len(cells) > 1 && strings.HasPrefix(cells[1], " ")
	if len(WithoutBlankEnd(cells, 0)) > MaxColumns {
		return Refuse(textTooManyColumns, "{limit}", strconv.Itoa(MaxColumns))
	}
	return nil
}

func readSample(sample string, separator rune, expected Heads) reading {
	r, fullest := reading{separator: separator}, 0
	for row := range records(strings.NewReader(sample), separator, false) { // the sample can end within a row
		if filled(row.Cells) == 0 || isSeparatorLine(row) {
			continue
		}
		if known := len(knownIn(row, expected)); known > r.known {
			r.named, r.known = len(r.rows), known
		}
		if r.rows, fullest = append(r.rows, row), max(fullest, filled(row.Cells)); len(r.rows) == sampleRows {
			break
		}
	}
	r.full = slices.IndexFunc(r.rows, func(row Row) bool { return 2*filled(row.Cells) > fullest })
	return r
}

// provesHead reports whether the row with the most names can be nothing but the head. It has no value, the rows above it are too short
// for records, and no record has one of its names in the same column.
func (r reading) provesHead(expected Heads) bool {
	head := r.rows[r.named]
	hasOnlyNames := r.known == filled(head.Cells)
	if r.known == 0 || slices.ContainsFunc(head.Cells, func(cell string) bool { return isValue(cell) && !expected.Has(cell) }) {
		return false
	}
	for _, title := range r.rows[:r.named] {
		if 2*filled(title.Cells) > filled(head.Cells) || r.known == 1 && !hasOnlyNames {
			return false
		}
	}
	if r.named < r.full { // a title such as "Notes" can be a name too
		return r.known > 1
	}
	if r.known == 1 && !hasOnlyNames && !expected.Has(head.Cells[0]) && !r.hasValuesBelow() { // a record can be "Ann,Paid"
		return false
	}
	return hasOnlyNames || !slices.ContainsFunc(r.rows[r.named+1:], func(row Row) bool {
		return !slices.Equal(row.Cells, head.Cells) &&
			slices.ContainsFunc(knownIn(head, expected), func(i int) bool { return i < len(row.Cells) && row.Cells[i] == head.Cells[i] })
	})
}

func (r reading) hasValuesBelow() bool {
	return r.named+1 < len(r.rows) && slices.ContainsFunc(r.rows[r.named+1].Cells, isValue)
}

// first returns the row with which the table probably begins.
func (r reading) first() int {
	if r.known > 0 {
		return r.named
	}
	return r.full
}

// regular returns the number of rows that have as many cells as the first, if those are several.
func (r reading) regular() int {
	count := 0
	for _, row := range r.rows[r.first():] {
		if len(row.Cells) == r.width() && r.width() > 1 {
			count++
		}
	}
	return count
}

func (r reading) width() int {
	return len(r.rows[r.first()].Cells)
}

// knownIn returns the indexes of the cells that are expected names, and of equal ones the first.
func knownIn(row Row, expected Heads) (known []int) {
	for i, cell := range row.Cells[:min(len(row.Cells), MaxColumns)] {
		if expected.Has(cell) && !slices.Contains(row.Cells[:i], cell) {
			known = append(known, i)
		}
	}
	return known
}

// isValue reports whether a cell is like a number, a date or an e-mail address.
func isValue(cell string) bool {
	return strings.Contains(cell, "@") || strings.ContainsFunc(cell, unicode.IsDigit) && !strings.ContainsFunc(cell, unicode.IsLetter)
}

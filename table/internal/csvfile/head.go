package csvfile

import (
	"cmp"
	"encoding/csv"
	"io"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// OneColumn is the separator of a file whose head has a single cell. A comma in its rows is then a part of the cell.
const OneColumn = '\x1F'

// The head must be among the first rows, and within the first bytes.
const (
	sampleRows  = 50
	sampleBytes = 256 << 10
)

var (
	separators = []rune{',', ';', '\t', '|'}
	// separatorLine matches the first line with which some programs tell Excel their separator.
	separatorLine = regexp.MustCompile(`(?i)^"?sep=([,;|\t])"?[,;\t]*\n`)
)

// reading is the start of a file as one separator divides it.
type reading struct {
	separator rune
	rows      []Row // that are not empty
	head      int   // an index of rows
	known     int   // the number of expected names in the head
}

// findHead tries each separator. It takes the one that gives the most expected names, or else the most regular rows.
func (f *File) findHead(expected Heads) error {
	sample, err := f.sample()
	if err != nil {
		return err
	}
	possible := separators
	if found := separatorLine.FindStringSubmatch(sample); found != nil {
		possible, sample = []rune(found[1]), "\n"+sample[len(found[0]):]
	}
	var readings []reading
	for _, separator := range possible {
		if r := readSample(sample, separator); len(r.rows) > 0 {
			r.chooseHead(expected)
			readings = append(readings, r)
		}
	}
	if len(readings) < len(possible) { // the file has nothing but one of the separators
		return Refuse(textEmpty)
	}
	best := slices.MaxFunc(readings, func(a, b reading) int {
		return cmp.Or(cmp.Compare(a.known, b.known), cmp.Compare(a.regular(), b.regular()), cmp.Compare(a.width(), b.width()))
	})
	head := best.rows[best.head]
	if best.known == 0 && slices.ContainsFunc(head.Cells, isValue) {
		return refuseAt(textNoHead, head.Number)
	}
	f.Separator, f.HeadRow, f.Titles = best.separator, head.Number, best.head
	if best.width() == 1 {
		f.Separator = OneColumn
	}
	f.isPadded = f.Separator != '\t' && best.width() > 1 && strings.HasPrefix(head.Cells[1], " ")
	return nil
}

func (f *File) sample() (string, error) {
	text, err := f.text()
	if err != nil {
		return "", err
	}
	sample, err := io.ReadAll(io.LimitReader(text, sampleBytes))
	if err == nil && markup.Match(sample) {
		return "", Refuse(textMarkup)
	}
	return string(sample), err
}

func readSample(sample string, separator rune) reading {
	r := reading{separator: separator}
	reader := csv.NewReader(strings.NewReader(sample))
	reader.Comma, reader.FieldsPerRecord, reader.LazyQuotes = separator, -1, true
	for len(r.rows) < sampleRows {
		cells, err := reader.Read()
		if err != nil { // a lenient reader of a string fails only at its end
			break
		}
		if line, _ := reader.FieldPos(0); filled(cells) > 0 {
			r.rows = append(r.rows, Row{Number: line, Cells: cells})
		}
	}
	return r
}

// chooseHead takes the row with the most expected names among those that can be the head, and the first of them if there are several.
func (r *reading) chooseHead(expected Heads) {
	fullest := filled(slices.MaxFunc(r.rows, func(a, b Row) int { return filled(a.Cells) - filled(b.Cells) }).Cells)
	isFull := func(row Row) bool { return 4*filled(row.Cells) >= 3*fullest }
	firstFull := slices.IndexFunc(r.rows, isFull)
	usual := r.rows[firstFull].Cells // is the head of most files
	r.head = firstFull
	for i, row := range r.rows {
		known, canBeHead := countKnown(row.Cells, expected), true
		switch {
		case i < firstFull: // a title such as "Notes,," can be an expected name too
			isTitle := filled(row.Cells) == 1 && len(row.Cells) > 1
			canBeHead = !isTitle || countKnown(usual, expected) == 0
		case i > firstFull: // so can the cells of a record, as in "Cy,Email,Phone"
			hasOnlyNames := isFull(row) && known == filled(row.Cells)
			isBelowTitle := slices.ContainsFunc(usual, isValue) || countKnown(usual, expected) == 0 && 2*known > filled(row.Cells)
			canBeHead = hasOnlyNames || known > 1 && isBelowTitle
		}
		if canBeHead && known > r.known {
			r.head, r.known = i, known
		}
	}
}

// regular returns the number of rows that have as many cells as the head, if those are several.
func (r reading) regular() int {
	count := 0
	for _, row := range r.rows[r.head:] {
		if len(row.Cells) == r.width() && r.width() > 1 {
			count++
		}
	}
	return count
}

func (r reading) width() int {
	return len(r.rows[r.head].Cells)
}

func countKnown(cells []string, expected Heads) int {
	known := map[string]bool{}
	for _, cell := range cells {
		if expected.Has(cell) {
			known[cell] = true
		}
	}
	return len(known)
}

// isValue reports whether a cell is like a number, a date or an e-mail address.
func isValue(cell string) bool {
	return strings.Contains(cell, "@") || strings.ContainsFunc(cell, unicode.IsDigit) && !strings.ContainsFunc(cell, unicode.IsLetter)
}

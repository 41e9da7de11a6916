package csvfile

import (
	"cmp"
	"encoding/csv"
	"fmt"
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
	regular   int   // the number of rows that have as many cells as the head, if those are several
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
		return Refusal("This file is empty.")
	}
	best := slices.MaxFunc(readings, func(a, b reading) int {
		return cmp.Or(cmp.Compare(a.known, b.known), cmp.Compare(a.regular, b.regular), cmp.Compare(a.width(), b.width()))
	})
	head := best.rows[best.head]
	if best.known == 0 && slices.ContainsFunc(head.Cells, isValue) {
		return Refusal(fmt.Sprintf("This file has no head: line %d has values, and no names of columns. Add a row with those names.", head.Line))
	}
	f.Separator, f.HeadLine, f.Titles = best.separator, head.Line, best.head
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
		return "", errMarkup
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
			r.rows = append(r.rows, Row{Line: line, Cells: cells})
		}
	}
	return r
}

// chooseHead takes the first row that is about as full as any, unless another row has more of the expected names.
func (r *reading) chooseHead(expected Heads) {
	fullest := filled(slices.MaxFunc(r.rows, func(a, b Row) int { return filled(a.Cells) - filled(b.Cells) }).Cells)
	firstFull := slices.IndexFunc(r.rows, func(row Row) bool { return 4*filled(row.Cells) >= 3*fullest })
	r.head = firstFull
	for i, row := range r.rows {
		known := countKnown(row.Cells, expected)
		// One such name can also be a value, as "Email" is, or the start of a title.
		isChance := known == 1 && i > firstFull && fullest > 1
		isBelowTitle := known > 0 && known == r.known && i == firstFull && filled(r.rows[r.head].Cells) == 1 && len(r.rows[r.head].Cells) > 1
		if known > r.known && !isChance || isBelowTitle {
			r.head, r.known = i, known
		}
	}
	for _, row := range r.rows[r.head:] {
		if len(row.Cells) == r.width() && r.width() > 1 {
			r.regular++
		}
	}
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

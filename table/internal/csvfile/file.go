// Package csvfile reads a CSV file as people save it, and writes one as their spreadsheets expect it.
//
// [Open] reads UTF-8 and byte order marks, and needs a [Choice] for any other encoding. It guesses the separator, the head and the totals,
// says which of these guesses the file does not prove, and takes a Choice in place of each. It knows nothing of what the cells mean. Its
// memory does not grow with the file. A [Dialect] writes rows.
package csvfile

import (
	"errors"
	"io"
	"iter"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/text/transform"
)

// MaxColumns limits the cells of the head.
const MaxColumns = 200

// NoHead is the HeadRow of a file that has only records.
const NoHead = -1

// Row has the cells of one row. Its number is that in a spreadsheet, which does not count the line breaks in cells.
type Row struct {
	Number int      `json:"line"`
	Cells  []string `json:"cells"`
}

// Format says how a file is read.
type Format struct {
	Encoding  string `json:"encoding"` // such as "UTF-8"
	HasBOM    bool   `json:"has_bom"`
	Separator rune   `json:"separator"` // or OneColumn
	HeadRow   int    `json:"head_line"` // or NoHead
	Titles    int    `json:"titles"`    // the number of rows above the head that are not empty
}

// Choice replaces the guesses of Open. A zero field leaves the guess.
type Choice struct {
	Encoding  string
	Separator rune
	HeadRow   int
}

// Survey is what a user needs to check the guesses about a file. It is the same whether they have chosen or not.
type Survey struct {
	Spellings      []Spelling `json:"spellings,omitempty"` // none if a byte order mark or plain ASCII leaves no choice
	DoubtsEncoding bool       `json:"doubts_encoding,omitempty"`

	Start      []Line `json:"start"` // the rows that can be the head
	DoubtsHead bool   `json:"doubts_head,omitempty"`

	End       []Line `json:"end"`                   // the last rows below the head, and those around a gap that may end the table
	FooterRow int    `json:"footer_line,omitempty"` // the first of them that may be no record, or 0
	OddRows   []int  `json:"odd_lines,omitempty"`   // the other rows that may be no records, such as subtotals
	HasSums   bool   `json:"has_sums,omitempty"`    // some row is a sum that is hardly a coincidence

	UsualCells int `json:"usual_cells"` // the number that most rows have
}

// Line is the beginning of a row, as one text.
type Line struct {
	Number int    `json:"line"`
	Text   string `json:"text"`
}

// LineOf returns the beginning of a row.
func LineOf(row Row) Line {
	const maxBytes = 80
	text := strings.Join(slices.DeleteFunc(slices.Clone(row.Cells), IsBlank), " · ")
	return Line{row.Number, shorten(strings.Join(strings.FieldsFunc(shorten(text, 10*maxBytes), isInvisible), " "), maxBytes)}
}

// Heads are the names of columns that the caller expects. They help to find the head and the separator.
type Heads interface {
	Has(head string) bool
}

// File is a file that Open has read to its end without a mistake.
type File struct {
	Format
	Survey
	Head  []string // has empty cells if the file has none
	Count int      // of the rows below the head

	content  func() io.Reader
	decoder  func() transform.Transformer // nil until the encoding is known
	isPadded bool                         // a space follows each separator
}

// ErrUnknownEncoding is the error of Open for a file whose encoding the user has to choose among the Spellings.
var ErrUnknownEncoding = errors.New("the file does not show its encoding")

// Open reads the whole content, which a function returns from its start. The error is a *Refusal if the content is at fault. With that or
// ErrUnknownEncoding, the file has what Open had found before.
func Open(content func() io.Reader, expected Heads, chosen Choice) (*File, error) {
	f := &File{content: content}
	if err := f.chooseDecoder(chosen.Encoding); err != nil {
		return f, err
	}
	if f.decoder == nil { // a wrong encoding would also give wrong rows and refusals
		f.DoubtsHead = true
		return f, ErrUnknownEncoding
	}
	if err := f.findHead(expected, chosen); err != nil {
		return f, err
	}
	return f, f.survey()
}

// Rows returns the rows below the head that are not empty. They can have more or fewer cells than the head. It ends after an error.
func (f *File) Rows() iter.Seq2[Row, error] {
	return func(yield func(Row, error) bool) {
		for row, err := range records(f.text(), f.Separator, f.isPadded) {
			if _, isRefusal := errors.AsType[*Refusal](err); err != nil && (!isRefusal || row.Number >= f.HeadRow) { // a title can be any text
				yield(Row{}, err)
				return
			}
			if row.Number > f.HeadRow && filled(row.Cells) > 0 && !isSeparatorLine(row) && !yield(row, nil) {
				return
			}
		}
	}
}

// survey counts the rows and their cells, and looks for those that may be no records.
func (f *File) survey() error {
	odd := oddFinder{headCells: len(f.Head)}
	rowsByWidth := map[int]int{}
	for row, err := range f.Rows() {
		if err != nil {
			return err
		}
		f.Count++
		rowsByWidth[len(row.Cells)]++
		odd.add(row)
	}
	for width, rows := range rowsByWidth {
		if most := rowsByWidth[f.UsualCells]; rows > most || rows == most && width > f.UsualCells {
			f.UsualCells = width
		}
	}
	if f.UsualCells > len(f.Head) && f.HeadRow != NoHead && 2*rowsByWidth[f.UsualCells] <= f.Count {
		f.UsualCells = len(f.Head)
	}
	if f.HeadRow == NoHead {
		f.Head = make([]string, min(f.UsualCells, MaxColumns))
	}
	if odd.finish(&f.Survey); len(f.OddRows) == MaxOddRows {
		return Refuse(textTooManyTotals, "{limit}", strconv.Itoa(MaxOddRows))
	}
	return nil
}

// IsBlank reports whether a cell shows nothing.
func IsBlank(cell string) bool {
	return !strings.ContainsFunc(cell, func(r rune) bool { return !isInvisible(r) })
}

func isInvisible(r rune) bool { return !unicode.IsGraphic(r) || unicode.IsSpace(r) }

// filled returns the number of cells that are not blank.
func filled(cells []string) (count int) {
	for _, cell := range cells {
		if !IsBlank(cell) {
			count++
		}
	}
	return count
}

// WithoutBlankEnd removes the empty cells with which a spreadsheet fills a row, but leaves a number of cells.
func WithoutBlankEnd(cells []string, least int) []string {
	for len(cells) > least && IsBlank(cells[len(cells)-1]) {
		cells = cells[:len(cells)-1]
	}
	return cells
}

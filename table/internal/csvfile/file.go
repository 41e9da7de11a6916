// Package csvfile reads a CSV file as people save it, and writes one as their spreadsheets expect it.
//
// [Open] finds the encoding, the separator and the head, and leaves out a title above the head and empty rows. It knows nothing of what
// the cells mean. Its memory does not grow with the file. A [Dialect] writes rows.
package csvfile

import (
	"bufio"
	"encoding/csv"
	"errors"
	"io"
	"iter"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/encoding"
)

// maxRowBytes keeps a quotation mark that is never closed from reading the rest of the file into memory.
const maxRowBytes = 1 << 20

var errLongRow = errors.New("the row is too long")

// Row has the cells of one row. Its number is that in a spreadsheet, which does not count the line breaks in cells.
type Row struct {
	Number int      `json:"line"`
	Cells  []string `json:"cells"`
}

// Format says how a file was saved.
type Format struct {
	Encoding  string `json:"encoding"` // such as "UTF-8"
	HasBOM    bool   `json:"has_bom"`
	Separator rune   `json:"separator"` // OneColumn if the head has none
	HeadRow   int    `json:"head_line"`
	Titles    int    `json:"titles"` // the number of rows above the head that are not empty
}

// Heads are the names of columns that the caller expects. They help to find the head and the separator.
type Heads interface {
	Has(head string) bool
}

// File is a file that Open has read to its end without a mistake.
type File struct {
	Format
	Head  []string
	Count int // of the rows below the head
	Width int // the cells of the head, or more if most rows have that many

	content       io.ReadSeeker
	encoding      encoding.Encoding
	isPadded      bool // a space follows each separator
	hasBareQuotes bool // as in 5" disk
}

// Open reads the whole content to find its format. The error is a *Refusal if the content is at fault.
func Open(content io.ReadSeeker, expected Heads) (*File, error) {
	f := &File{content: content}
	if err := f.findEncoding(); err != nil {
		return nil, err
	}
	if err := f.findHead(expected); err != nil {
		return nil, err
	}
	err := f.count()
	if errors.Is(err, errRecount) {
		err = f.count()
	}
	return f, err
}

// Rows returns the rows below the head that are not empty. They can have more or fewer cells than the head.
func (f *File) Rows() iter.Seq2[Row, error] {
	return func(yield func(Row, error) bool) {
		for row, err := range f.records() {
			if err != nil {
				yield(Row{}, explain(row.Number, err))
				return
			}
			if row.Number > f.HeadRow && filled(row.Cells) > 0 && !yield(row, nil) {
				return
			}
		}
	}
}

var errRecount = errors.New("the file has bare quotes, and must be counted again")

// count reads the head and counts the rows. It first reads strictly, because a lenient reader joins all rows after an open quotation
// mark. If the only mistakes are quotation marks inside of cells, it makes the reader lenient, and returns errRecount.
func (f *File) count() error {
	f.Count = 0
	rowsByWidth := map[int]int{}
	foundBareQuote := false
	for row, err := range f.records() {
		switch {
		case errors.Is(err, csv.ErrBareQuote):
			foundBareQuote = true
		case err != nil:
			return explain(row.Number, err)
		case row.Number == f.HeadRow:
			f.Head = row.Cells
		case filled(row.Cells) > 0:
			f.Count++
			rowsByWidth[len(row.Cells)]++
		}
	}
	f.Width = len(f.Head)
	for width, rows := range rowsByWidth {
		if 2*rows > f.Count {
			f.Width = max(f.Width, width)
		}
	}
	if foundBareQuote {
		f.hasBareQuotes = true
		return errRecount
	}
	return nil
}

// records returns the head and all rows after it. It continues after an error, which comes with the number of its row.
func (f *File) records() iter.Seq2[Row, error] {
	return func(yield func(Row, error) bool) {
		text, err := f.textFromHead()
		if err != nil {
			yield(Row{}, err)
			return
		}
		limited := &rowLimit{text: text}
		reader := csv.NewReader(limited)
		reader.Comma, reader.FieldsPerRecord = f.Separator, -1
		reader.LazyQuotes, reader.TrimLeadingSpace = f.hasBareQuotes, f.isPadded
		breaksInCells := 0
		for {
			limited.read = 0
			cells, err := reader.Read()
			if errors.Is(err, io.EOF) {
				return
			}
			line := 1
			if mistake, ok := errors.AsType[*csv.ParseError](err); ok {
				line = mistake.StartLine // the user needs a text editor to correct it
			} else if len(cells) > 0 {
				line, _ = reader.FieldPos(0)
				line -= breaksInCells
			}
			for _, cell := range cells {
				breaksInCells += strings.Count(cell, "\n")
			}
			if !yield(Row{Number: f.HeadRow - 1 + line, Cells: cells}, err) {
				return
			}
		}
	}
}

func (f *File) textFromHead() (io.Reader, error) {
	text, err := f.text()
	if err != nil {
		return nil, err
	}
	lines := bufio.NewReader(text)
	for range f.HeadRow - 1 {
		if _, err := lines.ReadString('\n'); err != nil {
			return nil, err
		}
	}
	return lines, nil
}

func explain(line int, err error) error {
	switch {
	case errors.Is(err, csv.ErrQuote):
		return refuseAt(textOpenQuote, line)
	case errors.Is(err, errLongRow):
		return Refuse(textLongRow)
	}
	return err
}

// rowLimit fails if more than maxRowBytes are read before its count is reset.
type rowLimit struct {
	text io.Reader
	read int
}

func (l *rowLimit) Read(buffer []byte) (int, error) {
	if l.read > maxRowBytes {
		return 0, errLongRow
	}
	n, err := l.text.Read(buffer)
	l.read += n
	return n, err
}

// IsBlank reports whether a cell shows nothing.
func IsBlank(cell string) bool {
	return !strings.ContainsFunc(cell, func(r rune) bool { return unicode.IsGraphic(r) && !unicode.IsSpace(r) })
}

// filled returns the number of cells that are not blank.
func filled(cells []string) int {
	return len(slices.DeleteFunc(slices.Clone(cells), IsBlank))
}

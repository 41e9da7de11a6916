package csvfile

// Package encoding/csv refuses the spaces in "Tea" ,x. Its lenient mode accepts them as a part of the cell, and silently joins all rows
// after a quotation mark that is never closed. So this file splits the rows itself.

import (
	"bufio"
	"errors"
	"io"
	"iter"
	"strings"
)

// maxRowBytes keeps a quotation mark that is never closed from reading the rest of the file into memory.
const maxRowBytes = 1 << 20

// maxRows limits the rows of a file with the empty ones, so that millions of those are refused at once. A spreadsheet has 1,048,576, and
// can save all of them.
const maxRows = 1_100_000

// splitter divides a text into rows and cells.
type splitter struct {
	text      *bufio.Reader
	separator string
	blanks    string // the separator and the spaces
	isPadded  bool   // spaces after a separator are no part of the cell

	unread []string // lines that come before those of text
	taken  []string // the lines of the current row
	bytes  int      // of those
	line   int      // the number of lines before the current row
}

// records returns all rows of a text, also the empty ones. A row with a stray quotation mark comes with a *Refusal, and has its first line
// as one cell. The next row then begins with the next line. A *Refusal also ends a text with too many rows.
func records(text io.Reader, separator rune, isPadded bool) iter.Seq2[Row, error] {
	return func(yield func(Row, error) bool) {
		s := &splitter{text: bufio.NewReader(text), separator: string(separator), blanks: " \t" + string(separator), isPadded: isPadded}
		for number := 1; number <= maxRows; number++ {
			s.line += len(s.taken)
			s.taken, s.bytes = s.taken[:0], 0
			cells, err := s.row()
			if _, isRefusal := errors.AsType[*Refusal](err); isRefusal && len(s.taken) > 0 {
				cells, s.unread = []string{s.taken[0]}, append(append([]string(nil), s.taken[1:]...), s.unread...)
				s.taken = s.taken[:1]
			}
			if errors.Is(err, io.EOF) || !yield(Row{Number: number, Cells: cells}, err) {
				return
			}
		}
		yield(Row{Number: maxRows + 1}, Refuse(textTooManyLines))
	}
}

// nextLine returns a line without its end, or io.EOF.
func (s *splitter) nextLine() (line string, err error) {
	if len(s.unread) > 0 {
		line, s.unread = s.unread[0], s.unread[1:]
	} else {
		var whole []byte
		for isPart := true; isPart && len(whole) <= maxRowBytes; {
			var part []byte
			if part, isPart, err = s.text.ReadLine(); err != nil && (len(whole) == 0 || !errors.Is(err, io.EOF)) {
				return "", err
			}
			whole = append(whole, part...)
		}
		line = string(whole)
	}
	if s.taken, s.bytes = append(s.taken, line), s.bytes+len(line)+1; s.bytes > maxRowBytes {
		return "", Refuse(textLongRow)
	}
	return line, nil
}

func (s *splitter) row() (cells []string, err error) {
	rest, err := s.nextLine()
	for hasMore := err == nil && !s.isEmpty(rest); hasMore; {
		var cell string
		if inside, isQuoted := strings.CutPrefix(strings.TrimLeft(rest, " "), `"`); isQuoted && !s.beginsWithQuotation(inside) {
			if cell, rest, err = s.quoted(inside); err != nil {
				return nil, err
			}
			if rest, hasMore = strings.CutPrefix(strings.TrimLeft(rest, " "), s.separator); !hasMore && strings.TrimSpace(rest) != "" {
				return nil, refuseAt(textOpenQuote, s.line+1)
			}
		} else if cell, rest, hasMore = strings.Cut(rest, s.separator); s.isPadded {
			cell = strings.TrimLeft(cell, " ")
		}
		cells = append(cells, cell)
	}
	return cells, err
}

// isEmpty reports whether a line has only separators, spaces and empty cells in quotation marks. That is far quicker than to divide it.
func (s *splitter) isEmpty(line string) bool {
	for {
		line = strings.TrimLeft(line, s.blanks)
		if !strings.HasPrefix(line, `""`) || strings.HasPrefix(line, `"""`) {
			return line == ""
		}
		line = line[len(`""`):]
	}
}

// beginsWithQuotation reports whether the first quotation mark of a cell is a part of its text, as in "Big" box. It gets what follows that mark.
func (s *splitter) beginsWithQuotation(inside string) bool {
	cell, _, _ := strings.Cut(inside, s.separator)
	quotation, after, _ := strings.Cut(cell, `"`)
	return quotation != "" && strings.TrimSpace(after) != "" && !strings.Contains(after, `"`)
}

// quoted reads a cell up to its closing quotation mark, and returns what follows that in its line.
func (s *splitter) quoted(inside string) (cell, rest string, err error) {
	var text strings.Builder
	for {
		part, after, hasQuote := strings.Cut(inside, `"`)
		text.WriteString(part)
		switch {
		case !hasQuote:
			if inside, err = s.nextLine(); errors.Is(err, io.EOF) {
				return "", "", refuseAt(textOpenQuote, s.line+1) // the user needs a text editor, which counts each line
			} else if err != nil {
				return "", "", err
			}
			text.WriteByte('\n')
		case strings.HasPrefix(after, `"`):
			text.WriteByte('"')
			inside = after[1:]
		default:
			return text.String(), after, nil
		}
	}
}

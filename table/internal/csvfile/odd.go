package csvfile

// A total or a note has words in any language, so this file looks only at sums and at the shape of rows. A record can be odd too, so what it
// finds is a question for the user.

import (
	"math"
	"slices"
	"strings"
	"unicode"
)

// MaxOddRows limits the rows between the records that a Survey lists.
const MaxOddRows = 20_000

const (
	// lastRows is the length of a footer, which has totals and the notes below them.
	lastRows = 8
	// maxSummedColumns keeps a wide file quick. Its totals show in the first columns too.
	maxSummedColumns = 12
	// maxGaps is the number of empty rows up to which the first may end the table.
	maxGaps = 3
	// leastFullCells is the width from which a row with one cell is odd.
	leastFullCells = 3
)

// look is how a row differs from the records above it.
type look struct {
	isOdd   bool
	isTotal bool // it has the sum of a whole column of at least three numbers
}

// oddFinder gets the rows of a file in their order.
type oddFinder struct {
	headCells int // the caller asks about the rows with fewer cells, so those are no singles

	first Row
	last  []Row // are not counted yet

	columns []columnSums
	blanks  []int // of each column
	summed  int   // the number of columns with sums
	records int   // of which the blanks are counted
	passed  Row   // the last row that is counted

	gaps     int
	firstGap []Row // the rows before and after it
	singles  []int // the rows with one cell
	rules    []int // those with only dashes or other signs
	full     int   // the number of rows with at least leastFullCells
}

func (f *oddFinder) add(row Row) {
	if f.first.Cells == nil {
		f.first = row
	}
	if f.last = append(f.last, row); len(f.last) > lastRows {
		f.count(f.last[0], true)
		f.last = f.last[1:]
	}
}

// count adds a row to the sums, and a record also to the usual shape.
func (f *oddFinder) count(row Row, isRecord bool) {
	for len(f.columns) < min(len(row.Cells), MaxColumns) {
		f.columns, f.blanks = append(f.columns, columnSums{}), append(f.blanks, f.records)
	}
	blanks := make([]byte, len(f.columns))
	for i := range blanks {
		if lacks(row, i) {
			if blanks[i] = 1; isRecord {
				f.blanks[i]++
			}
		}
	}
	ofRow := shape(blanks)
	for i, cell := range row.Cells[:min(len(row.Cells), len(f.columns))] {
		if c := &f.columns[i]; c.count > 0 || f.summed < maxSummedColumns {
			if a, isNumber := amountOf(cell); isNumber && a.value != 0 {
				if c.add(a, row.Number, ofRow); c.count == 1 {
					f.summed++
				}
			}
		}
	}
	if f.passed.Cells != nil && row.Number > f.passed.Number+1 {
		if f.gaps++; f.gaps == 1 && f.records > 1 {
			f.firstGap = []Row{f.passed, row}
		}
	}
	if cells := filled(row.Cells); cells > 1 && !slices.ContainsFunc(row.Cells, hasWord) {
		f.rules = appendLimited(f.rules, row.Number)
	} else if cells == 1 && len(row.Cells) >= f.headCells {
		f.singles = appendLimited(f.singles, row.Number)
	} else if cells >= leastFullCells {
		f.full++
	}
	if f.passed = row; isRecord {
		f.records++
	}
}

func lacks(row Row, column int) bool { return column >= len(row.Cells) || IsBlank(row.Cells[column]) }

func hasWord(cell string) bool {
	return strings.ContainsFunc(cell, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) })
}

// leastBlank returns the share of the records that are blank in the fullest column which a row lacks. It is 1 if the row lacks none.
func (f *oddFinder) leastBlank(row Row) float64 {
	least := 1.0
	for i, blanks := range f.blanks {
		if lacks(row, i) {
			least = min(least, float64(blanks)/float64(f.records))
		}
	}
	return least
}

// lookAt judges one of the last rows before it is counted. A footer is a sum or a count, a note of one cell, or a number that lacks
// a usual cell.
func (f *oddFinder) lookAt(row Row) (l look) {
	const rarely, sometimes = 0.05, 0.5
	if f.records == 0 {
		return l
	}
	var numbers, sums int
	var isLargest, isCount bool
	for i, cell := range row.Cells[:min(len(row.Cells), len(f.columns))] {
		a, isNumber := amountOf(cell)
		c := &f.columns[i]
		countsRows := !c.isNoCounter && a.value == float64(c.count+1) && (i == 0 || c.count > 2)
		if !isNumber || countsRows || c.count == 0 && f.summed == maxSummedColumns {
			continue
		}
		if numbers++; c.isTotalOfAll(a) {
			sums, l.isTotal = sums+1, l.isTotal || c.count > 2
			l.isOdd = l.isOdd || c.count > 1
		}
		isLargest, isCount = isLargest || math.Abs(a.value) > c.most, isCount || c.count == 0 && a.value == float64(f.records)
	}
	blank := f.leastBlank(row)
	isNote := filled(row.Cells) == 1 && blank <= rarely
	lacksUsual := numbers > 0 && f.records > 1 && (blank <= rarely || blank <= sometimes && isLargest)
	l.isOdd = l.isOdd || sums > 0 && sums == numbers || isCount || isNote || lacksUsual
	return l
}

// finish adds what it has found to a survey. The footer is the odd rows at the end, and all below a gap or a sum of the whole table.
func (f *oddFinder) finish(s *Survey) {
	looks := make([]look, len(f.last))
	for i, row := range f.last {
		looks[i] = f.lookAt(row)
		f.count(row, !looks[i].isOdd)
	}
	var totals []int
	for i := range f.columns {
		totals = append(totals, f.columns[i].totals()...)
	}
	start := len(f.last)
	if i := slices.IndexFunc(looks, func(l look) bool { return l.isTotal }); i >= 0 {
		if s.HasSums = true; !slices.ContainsFunc(totals, func(number int) bool { return number > f.last[i].Number }) {
			start = i
		}
	}
	for start > 0 && (looks[start-1].isOdd || slices.Contains(totals, f.last[start-1].Number)) {
		start--
	}
	if start = max(start, 1); start < len(f.last) {
		s.FooterRow = f.last[start].Number
	}
	end := f.last
	if f.firstGap != nil && f.gaps <= maxGaps && (s.FooterRow == 0 || f.firstGap[1].Number < s.FooterRow) {
		s.FooterRow, end = f.firstGap[1].Number, slices.Concat(f.firstGap, f.last)
	}
	slices.SortFunc(end, func(a, b Row) int { return a.Number - b.Number })
	for _, row := range slices.CompactFunc(end, func(a, b Row) bool { return a.Number == b.Number }) {
		s.End = append(s.End, LineOf(row))
	}
	s.HasSums, s.OddRows = s.HasSums || len(totals) > 0, f.oddRows(totals, s.FooterRow)
}

// oddRows returns the totals, the headings, and the opening balance of a closing one, as far as they are above the footer.
func (f *oddFinder) oddRows(totals []int, footerRow int) []int {
	const leastRecords = 4
	odd := slices.Concat(totals, f.rules)
	if f.full > len(f.singles) && len(totals)+len(f.singles) < MaxOddRows {
		odd = append(odd, f.singles...)
	}
	hasNumber := slices.ContainsFunc(f.first.Cells, func(cell string) bool { _, isNumber := amountOf(cell); return isNumber })
	if footerRow > 0 && hasNumber && f.records >= leastRecords && f.leastBlank(f.first)*float64(f.records) < 1.5 { // no other record lacks that cell
		odd = append(odd, f.first.Number)
	}
	slices.Sort(odd)
	odd = slices.DeleteFunc(slices.Compact(odd), func(number int) bool { return footerRow > 0 && number >= footerRow && number >= f.last[0].Number })
	return odd[:min(len(odd), MaxOddRows)]
}

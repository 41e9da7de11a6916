package csvfile

// A total has a word in any language, so this file looks only at sums and at the shape of rows. A record can have both by chance, so what
// it finds is a question for the user.

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

const (
	// maxFooterRows is the length of a footer, which has totals and the notes below them.
	maxFooterRows = 8
	// maxTotals limits the totals between the records.
	maxTotals = 20_000
	// sureAddends is the number of cells whose sum is hardly a coincidence. That of two often is, as in 1, 2, 3.
	sureAddends = 3
)

// amount is a number as it reads with a decimal point, and with a decimal comma. It is NaN for a notation that it does not have.
type amount [2]float64

// sum adds up the numbers of a column that are not zero.
type sum struct {
	total   amount
	addends int
}

func (s *sum) add(a amount) {
	for i := range a {
		if !math.IsNaN(a[i]) {
			s.total[i] += a[i]
		}
	}
	s.addends++
}

// equals allows for a spreadsheet that shows rounded cells, and adds up the exact ones.
func (s sum) equals(a amount) bool {
	const tolerance = 1e-4
	return math.Abs(s.total[0]-a[0]) <= tolerance*math.Abs(a[0]) || math.Abs(s.total[1]-a[1]) <= tolerance*math.Abs(a[1])
}

// columnSums is what the rows so far have in one column.
type columnSums struct {
	all, records, group sum // the last two leave out the totals, and group begins again after each
	hasBlank            bool
	previous            float64
	isNoCounter         bool // its numbers do not count the rows
}

// look is how a row differs from the rows above it.
type look struct {
	addends    int  // of the longest sum that one of its cells equals, or 0
	hasOthers  bool // it also has a number that is no sum
	lacksCell  bool // it has nothing in a column that all records fill
	followsGap bool // it follows the first empty row
}

func (l look) isTotal() bool { return !l.hasOthers && (l.addends > 1 || l.addends == 1 && l.lacksCell) }

func (l look) isSure() bool { return l.addends >= sureAddends || l.addends > 0 && l.lacksCell }

// totalFinder gets the rows of a file in their order.
type totalFinder struct {
	first Row
	last  []Row // are not in the sums yet

	columns         []columnSums
	rows, number    int // of the rows in the sums, and of the last one
	hasGap, areSure bool
	totals          []int
}

func (t *totalFinder) add(row Row) {
	if t.first.Cells == nil {
		t.first = row
	}
	if t.last = append(t.last, row); len(t.last) > maxFooterRows {
		t.pass(t.last[0], false)
		t.last = t.last[1:]
	}
}

// pass returns the look of a row, and adds it to the sums. A row that may belong to the footer leaves the shape of the records as it is.
func (t *totalFinder) pass(row Row, mayBeFooter bool) look {
	for len(t.columns) < min(len(row.Cells), MaxColumns) {
		t.columns = append(t.columns, columnSums{hasBlank: t.rows > 0})
	}
	cells := make([]string, len(t.columns))
	copy(cells, row.Cells)
	amounts := make([]amount, len(cells)) // is zero for a cell without a number
	isAfterGap := t.rows > 0 && row.Number > t.number+1
	l := look{followsGap: isAfterGap && !t.hasGap && t.rows > 1}
	for i, cell := range cells {
		amounts[i] = amountOf(cell)
		l.lacksCell = l.lacksCell || !t.columns[i].hasBlank && t.rows > 0 && IsBlank(cell)
		if addends, isNumber := t.columns[i].addendsOf(amounts[i], i == 0); isNumber {
			l.addends, l.hasOthers = max(l.addends, addends), l.hasOthers || addends == 0
		}
	}
	if t.rows == 1 && l.addends == 0 && filled(cells) > 1 { // one record does not show which columns all of them fill
		l.lacksCell = false
	}
	for i := range t.columns {
		t.columns[i].add(amounts[i], l.isTotal())
		t.columns[i].hasBlank = t.columns[i].hasBlank || IsBlank(cells[i]) && !l.isTotal() && !(mayBeFooter && l.lacksCell)
	}
	if l.isTotal() && len(t.totals) < maxTotals {
		t.totals, t.areSure = append(t.totals, row.Number), t.areSure || l.isSure() || len(t.totals) > 0
	}
	t.rows, t.number, t.hasGap = t.rows+1, row.Number, t.hasGap || isAfterGap
	return l
}

// addendsOf returns the length of the longest sum that an amount equals, or 0. The first column can count the rows, and has no sums then.
func (c *columnSums) addendsOf(a amount, isFirst bool) (addends int, isNumber bool) {
	if a == (amount{}) || isFirst && !c.isNoCounter && a[0] == c.previous+1 {
		return 0, false
	}
	for _, s := range []sum{c.all, c.records, c.group} {
		if s.equals(a) {
			addends = max(addends, s.addends)
		}
	}
	return addends, true
}

func (c *columnSums) add(a amount, isTotal bool) {
	if isTotal {
		c.group = sum{}
	}
	if a == (amount{}) {
		return
	}
	c.isNoCounter, c.previous = c.isNoCounter || a[0] != c.previous+1, a[0]
	if c.all.add(a); !isTotal {
		c.records.add(a)
		c.group.add(a)
	}
}

// finish returns the row at which a footer may begin, or 0, and the totals above it. A footer is the odd rows at the end. It also has the
// rows that follow a gap, or a sum of the whole table, and so may have an average or a note.
func (t *totalFinder) finish() (footerRow int, totals []int) {
	looks := make([]look, len(t.last))
	start := len(t.last)
	for i, row := range t.last {
		hasGroups := t.areSure
		if looks[i] = t.pass(row, true); looks[i].followsGap || looks[i].isSure() && !hasGroups && !t.hasGroupBelow(i) {
			start = min(start, i)
		}
	}
	isOdd := func(l look) bool { return l.lacksCell || l.addends > 1 || l.addends == 1 && !l.hasOthers }
	for start > 0 && isOdd(looks[start-1]) {
		start--
	}
	if start < len(t.last) {
		footerRow = t.last[start].Number
	}
	if !t.areSure {
		t.totals = nil
	}
	if footerRow == 0 && t.totals == nil && t.beginsWithTotal() {
		t.totals, t.areSure = []int{t.first.Number}, true
	}
	return footerRow, slices.DeleteFunc(t.totals, func(number int) bool { return footerRow > 0 && number >= footerRow })
}

// beginsWithTotal reports whether each number of the first row is the sum of those below it.
func (t *totalFinder) beginsWithTotal() (hasSum bool) {
	for i, cell := range t.first.Cells[:min(len(t.first.Cells), len(t.columns))] {
		a, below := amountOf(cell), t.columns[i].all
		if below.add(amount{-a[0], -a[1]}); a == (amount{}) {
			continue
		}
		if addends := below.addends - 2; addends < 2 || !below.equals(a) {
			return false
		}
		hasSum = true
	}
	return hasSum
}

// hasGroupBelow reports whether a further total follows the one at an index of the last rows, with records between them.
func (t *totalFinder) hasGroupBelow(index int) bool {
	rest := *t
	rest.columns, rest.totals = slices.Clone(t.columns), nil
	for _, row := range t.last[index+1:] {
		rest.pass(row, true)
	}
	return len(rest.totals) > 0 && rest.totals[0] > t.last[index+1].Number
}

// amountOf reads a number with a sign, and with a currency or a short unit. It returns zero for any other cell.
func amountOf(cell string) amount {
	const maxBytes, maxUnit = 40, 5
	isDigit := func(r rune) bool { return '0' <= r && r <= '9' }
	first, last := strings.IndexFunc(cell, isDigit), strings.LastIndexFunc(cell, isDigit)
	if first < 0 || len(cell) > maxBytes {
		return amount{}
	}
	before, after := strings.TrimSpace(cell[:first]), strings.TrimSpace(cell[last+1:])
	if utf8.RuneCountInString(before) > maxUnit || utf8.RuneCountInString(after) > maxUnit || isWord(before) {
		return amount{}
	}
	var a amount
	for i, marks := range [2][2]rune{{'.', ','}, {',', '.'}} {
		number, err := strconv.ParseFloat(strings.Map(func(r rune) rune {
			switch {
			case r == marks[0]:
				return '.'
			case r == marks[1], r == '\'', r == '’', unicode.IsSpace(r):
				return -1
			}
			return r
		}, cell[first:last+1]), 64)
		switch {
		case err != nil:
			a[i] = math.NaN()
		case strings.ContainsAny(before, "-−(") || after == "-":
			a[i] = -number
		default:
			a[i] = number
		}
	}
	if math.IsNaN(a[0]) && math.IsNaN(a[1]) {
		return amount{}
	}
	return a
}

// isWord reports whether the text before a number makes it a name, such as Q3 or "Room 3". A currency such as USD or R$ does not.
func isWord(before string) bool {
	letters := strings.TrimFunc(before, func(r rune) bool { return !unicode.IsLetter(r) })
	isCurrency := len(letters) == 3 && letters == strings.ToUpper(letters) || strings.ContainsFunc(before, func(r rune) bool { return unicode.Is(unicode.Sc, r) })
	return letters != "" && !isCurrency
}

package csvfile

// Among small numbers, a record often equals the sum of its neighbors by chance, as in 1, 2, 3. So sums count as totals only if the rows of
// one shape have far more of them in a column than chance explains.

import (
	"math"
	"slices"
)

const (
	// maxAddends limits how far a sum is followed from its cell. A longer one is found if it begins at the last sum or the first row.
	maxAddends = 64
	// maxChance is the probability below which sums are no coincidence.
	maxChance = 0.015
	// maxTallies limits the shapes for which a column counts its sums.
	maxTallies = 200
)

// shape has a character for each cell of a row, which says whether that is blank.
type shape string

// tally counts the sums that the rows of one shape have in one column.
type tally struct {
	sums     []int   // the numbers of their rows
	copies   []int   // of the rows that repeat a group's only record
	expected float64 // by chance
}

// isSignificant uses the first term of Poisson's distribution.
func (t *tally) isSignificant() bool {
	const leastRatio = 4
	count := float64(len(t.sums))
	logFactorial, _ := math.Lgamma(count + 1)
	return count > 0 && count >= leastRatio*t.expected && count*math.Log(t.expected)-logFactorial < math.Log(maxChance)
}

type numberCell struct {
	amount
	row   int
	above *tally // for the case that it is the sum of those below it
	isSum bool
}

// columnSums finds the sums of one column.
type columnSums struct {
	recent              []numberCell // the newest is the last
	first               numberCell
	count               int
	all, group          float64 // the sum of all numbers, and of those since the last sum
	groupCount          int
	size, most          float64 // the sum and the largest of the absolute values
	hasSum, isNoCounter bool
	isProven            bool // its last number is a total that shows that it has subtotals
	below, above        map[shape]*tally
}

func tallyOf(tallies *map[shape]*tally, s shape) *tally {
	if *tallies == nil {
		*tallies = map[shape]*tally{}
	}
	if (*tallies)[s] == nil && len(*tallies) >= maxTallies {
		s = ""
	}
	if (*tallies)[s] == nil {
		(*tallies)[s] = &tally{}
	}
	return (*tallies)[s]
}

// isTotalOfAll reports whether an amount is the sum of all so far.
func (c *columnSums) isTotalOfAll(a amount) bool {
	return c.size > 0 && a.equals(c.all, c.count) || c.isTotalOfSubtotals(a)
}

// isTotalOfSubtotals reports whether all so far add up to twice or three times an amount, as they do with one or two levels of subtotals.
func (c *columnSums) isTotalOfSubtotals(a amount) bool {
	const leastCells = 4
	return c.count >= leastCells && c.hasSum && a.value != c.recent[len(c.recent)-1].value && (a.equals(c.all/2, c.count) || a.equals(c.all/3, c.count))
}

// endsSum reports whether an amount is the sum of at least two cells, up to the one that is a distance before the newest.
func (c *columnSums) endsSum(a amount, distance int, levels float64) bool {
	var sum float64
	for n, i := 1, len(c.recent)-1-distance; i >= 0 && n <= maxAddends; n, i = n+1, i-1 {
		if sum += c.recent[i].value; n > 1 && a.equals(sum/levels, n) {
			return true
		}
		if c.all == c.size && sum > levels*a.value { // without negative numbers it only grows
			break
		}
	}
	return false
}

func (c *columnSums) add(a amount, row int, s shape) {
	const sharePossible = 0.25 // of the records, which are as large as two others
	cell, below := numberCell{amount: a, row: row, above: tallyOf(&c.above, s)}, tallyOf(&c.below, s)
	chance := sharePossible * min(1, a.grain()*float64(c.count+1)/(c.size+math.Abs(a.value)))
	below.expected, cell.above.expected = below.expected+chance, cell.above.expected+chance
	newest := len(c.recent) - 1
	c.isProven = c.isTotalOfSubtotals(a)
	cell.isSum = c.endsSum(a, 0, 1) || c.groupCount > 1 && a.equals(c.group, c.groupCount) || c.count > 1 && c.isTotalOfAll(a) ||
		newest >= 0 && c.recent[newest].isSum && c.endsSum(a, 0, 2)
	isCopy := !cell.isSum && c.groupCount == 1 && a.value == c.group
	switch {
	case cell.isSum:
		below.sums, c.hasSum = appendLimited(below.sums, row), true
	case isCopy:
		below.copies = appendLimited(below.copies, row)
	case c.endsSum(a, 1, 1): // a sum that lacks the nearest cell is no total, so it shows how common coincidences are here
		below.expected, cell.above.expected = below.expected+1, cell.above.expected+1
	}
	if c.group, c.groupCount = c.group+a.value, c.groupCount+1; cell.isSum || isCopy {
		c.group, c.groupCount = 0, 0
	}
	c.isNoCounter = c.isNoCounter || a.value != float64(c.count+1)
	if c.count++; c.count == 1 {
		c.first = cell
	}
	c.all, c.size, c.most = c.all+a.value, c.size+math.Abs(a.value), max(c.most, math.Abs(a.value))
	if c.recent = append(c.recent, cell); len(c.recent) > 4*maxAddends {
		c.recent = slices.Delete(c.recent, 0, 2*maxAddends)
	}
	c.findSumAbove()
}

// findSumAbove looks for a cell that is the sum of those below it up to the newest, as in a pivot table.
func (c *columnSums) findSumAbove() {
	var sum float64
	for n, i := 0, len(c.recent)-1; i >= 0 && n <= maxAddends && sum <= c.most; n, i = n+1, i-1 {
		cell := c.recent[i]
		if n > 1 && cell.equals(sum, n) {
			cell.above.sums, c.hasSum = appendLimited(cell.above.sums, cell.row), true
			return
		}
		sum += cell.value
	}
}

// totals returns the rows whose sums are no coincidence, in no order.
func (c *columnSums) totals() (rows []int) {
	const leastAddends = 3
	if c.count > leastAddends && c.first.equals(c.all-c.first.value, c.count) {
		rows = append(rows, c.first.row)
	}
	var all [2][]int
	for i, tallies := range []map[shape]*tally{c.below, c.above} {
		for _, t := range tallies {
			if t.isSignificant() {
				rows = slices.Concat(rows, t.sums, t.copies)
			}
			all[i] = slices.Concat(all[i], t.sums, t.copies)
		}
	}
	if c.isProven && rows == nil {
		return slices.MaxFunc(all[:], func(a, b []int) int { return len(a) - len(b) })
	}
	return rows
}

func appendLimited(rows []int, row int) []int {
	if len(rows) >= MaxOddRows {
		return rows
	}
	return append(rows, row)
}

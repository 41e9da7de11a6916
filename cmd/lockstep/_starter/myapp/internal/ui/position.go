package ui

import (
	"slices"

	"github.com/lockstep-go/lockstep/table"
)

// Position says which page of a list is shown.
type Position = table.Position

// pagerPosition is a Position with the methods that Pager needs.
type pagerPosition Position

// gap stands for the pages between two numbers of a pager.
const gap = 0

// summary returns a text like "26–50 of 1,200".
func (p pagerPosition) summary() string {
	first := min((p.Number-1)*p.PerPage+1, p.Total)
	last := min(p.Number*p.PerPage, p.Total)
	total := Grouped(p.Total)
	if p.HasMore {
		total = "more than " + total
	}
	return Grouped(first) + "–" + Grouped(last) + " of " + total
}

// pages returns how many pages are known to exist.
func (p pagerPosition) pages() int {
	rows := p.Total
	if p.HasMore {
		rows++
	}
	return max(rows-1, 0)/max(p.PerPage, 1) + 1
}

// numbers returns at most seven pages and gaps: the first page, those around the current one, and the last one if it is known.
func (p pagerPosition) numbers() []int {
	n, last := p.Number, p.pages()
	var numbers []int
	switch {
	case last <= 7:
		numbers = []int{1, 2, 3, 4, 5, 6, 7}[:last]
	case n <= 4:
		numbers = []int{1, 2, 3, 4, 5, gap, last}
	case n > last-4:
		numbers = []int{1, gap, last - 4, last - 3, last - 2, last - 1, last}
	default:
		numbers = []int{1, gap, n - 1, n, n + 1, gap, last}
	}
	if p.HasMore {
		numbers[len(numbers)-1] = gap
	}
	return slices.Compact(numbers)
}

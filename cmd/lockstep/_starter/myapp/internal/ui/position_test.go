package ui

import (
	"slices"
	"testing"
)

func TestPagerOffersOnlyPagesThatExist(t *testing.T) {
	for _, c := range []struct {
		at      Position
		summary string
		numbers []int
	}{
		{Position{Number: 1, Total: 25}, "1–25 of 25", []int{1}},
		{Position{Number: 2, Total: 26}, "26–26 of 26", []int{1, 2}},
		{Position{Number: 9, Total: 1200}, "201–225 of " + Grouped(1200), []int{1, gap, 8, 9, 10, gap, 48}},
		{Position{Number: 1, Total: 250, HasMore: true}, "1–25 of more than 250", []int{1, 2, 3, 4, 5, gap}},
		{Position{Number: 9, Total: 450, HasMore: true}, "201–225 of more than 450", []int{1, gap, 8, 9, 10, gap}},
	} {
		c.at.PerPage = 25
		if at := pagerPosition(c.at); at.summary() != c.summary || !slices.Equal(at.numbers(), c.numbers) {
			t.Errorf("%+v: got %q and %v, want %q and %v", at, at.summary(), at.numbers(), c.summary, c.numbers)
		}
	}
}

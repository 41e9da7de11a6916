package csvimport

// A form reads 1,200 in the language of its page, and refuses 03/04/2027. A file can come from any country. So each column has a notation,
// in which such cells are read, and rewritten for the form.

import (
	"slices"
	"strconv"

	"golang.org/x/text/width"

	"github.com/lockstep-go/lockstep/table/internal/tidy"
)

// Notation says how a column writes dates or numbers. It is "" if that is not known.
type Notation string

// The notations.
const (
	DayFirst     Notation = "day"
	MonthFirst   Notation = "month"
	YearFirst    Notation = "year" // with two digits
	DecimalPoint Notation = "."
	DecimalComma Notation = ","
)

// Clues are what all cells of a column show of their notation.
type Clues struct {
	Seen     []Notation `json:"seen,omitempty"`    // of the cells that can be read in only one way
	Clear    int        `json:"clear,omitempty"`   // their number
	Unclear  []string   `json:"unclear,omitempty"` // examples of the others
	Doubtful int        `json:"doubtful,omitempty"`

	Percent string `json:"percent,omitempty"` // an example with that sign

	// Only dates have these.
	Marks        string `json:"marks,omitempty"`          // between the days and the months
	ShortYear    string `json:"short_year,omitempty"`     // an example with a year of two digits
	HasOpenYears bool   `json:"has_open_years,omitempty"` // from 30 on, which can be births or due dates
	HasTimes     bool   `json:"has_times,omitempty"`      // other than midnight
	Zoned        string `json:"zoned,omitempty"`          // an example with an offset from UTC
}

func (c *Clues) see(n Notation) {
	if c.Clear++; !slices.Contains(c.Seen, n) {
		c.Seen = append(c.Seen, n)
	}
}

// narrow returns a cell with ordinary spaces, and without full-width digits and marks.
func narrow(cell string) string {
	return tidy.Words(width.Fold.String(cell))
}

func whole(digits string) int {
	n, _ := strconv.Atoi(digits) // an expression or a control has checked them
	return n
}

package table_test

import (
	"math/rand/v2"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
)

func (h *helpdesk) setLines(id string, lines ...ticketLine) error {
	return updateAs(h.workshop, "ada", h.tickets, id, func(row *ticket) { row.Lines = lines })
}

func TestSumRoundsEachLineAndSortsTheList(t *testing.T) {
	withHelpdesk(t, func(t *testing.T, h *helpdesk) {
		page := h.ada.Get(ticketList)
		must(t, h.setLines("leak", ticketLine{Hours: new(0.29), Price: 50}, ticketLine{Hours: new(0.5), Price: 5}, ticketLine{Price: 900}))
		must(t, h.setLines("noise", ticketLine{Hours: new(0.5), Price: -5}))
		leak := readRow(h.database, h.tickets, "leak")
		want(t, "total", leak.Total, 15+3)
		want(t, "hours", leak.Hours, 0.79)
		want(t, "while it is typed", h.tickets.EnteredSum(t.Context(), leak, "total"), "$0.18")
		want(t, "a credit", readRow(h.database, h.tickets, "noise").Total, -3)
		want(t, "order", h.subjects("ada", "sort=total"), "Noise|Smell|Leak")
		waitForJSON(page, "0.79")
	})
}

func TestStoredSumIsTheOneThatWasShownWhileTyping(t *testing.T) {
	withHelpdesk(t, func(t *testing.T, h *helpdesk) {
		random := rand.New(rand.NewPCG(seedtest.Seed(t), 0))
		for range 40 {
			var entered ticket
			for range random.IntN(6) {
				entered.Lines = append(entered.Lines, ticketLine{Hours: new(float64(random.IntN(4000)) / 200), Price: cents(random.IntN(4000)-500) * 5})
			}
			must(t, h.setLines("leak", entered.Lines...))
			want(t, "total", readRow(h.database, h.tickets, "leak").Total.Display(), h.tickets.EnteredSum(t.Context(), entered, "total"))
		}
	})
}

func TestSumOfLargeAmountsIsExact(t *testing.T) {
	withHelpdesk(t, func(t *testing.T, h *helpdesk) {
		random := rand.New(rand.NewPCG(seedtest.Seed(t), 0))
		for range 60 {
			thousandths, price := random.Int64N(1000)*10+random.Int64N(2), random.Int64N(1e12>>random.IntN(20))*100+50
			total, sign := cents((thousandths*price+500)/1000), cents(1-2*random.IntN(2))
			entered := ticket{Lines: []ticketLine{{Hours: new(float64(thousandths) / 1000), Price: sign * cents(price)}, {Price: 5}}}
			must(t, h.setLines("leak", entered.Lines...))
			want(t, "total", readRow(h.database, h.tickets, "leak").Total, sign*total)
			want(t, "while it is typed", h.tickets.EnteredSum(t.Context(), entered, "total"), (sign * total).Display())
		}
	})
}

func TestSumBeyondItsLimitIsRefusedAtItsLine(t *testing.T) {
	withHelpdesk(t, func(t *testing.T, h *helpdesk) {
		large := ticketLine{Hours: new(1e6), Price: 600_000_000}
		must(t, h.setLines("leak", large))
		wantRefusal(t, "two lines", h.setLines("leak", large, large), "lines.1.price: With this, “Total” would exceed $9999999999999.99.")
		want(t, "while it is typed", h.tickets.EnteredSum(t.Context(), ticket{Lines: []ticketLine{large, large}}, "total"), "")
		want(t, "total", readRow(h.database, h.tickets, "leak").Total, 600_000_000_000_000)
	})
}

func TestWrongSumStopsTheProgram(t *testing.T) {
	t.Parallel()
	wantMistake[struct {
		category
		Total string `json:"total" db:"-" sum:"lines.price" form:"server"`
	}](t, "it must be a number")
	wantMistake[struct {
		category
		Total int64 `json:"total" db:"-" sum:"lines.price" form:"server"`
	}](t, "it must begin with a name in Def.Lines")
}

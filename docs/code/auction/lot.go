// Package auction is the small auction that the pages in docs/guide quote. Its tests check what those pages say.
package auction

import (
	"fmt"

	"github.com/lockstep-go/lockstep/actors"
)

// Lot is a thing that is sold to the highest bidder.
type Lot struct {
	Terms Terms
	Bids  []Bid // highest first
}

// Terms are the conditions of a sale. Only the seller may see the reserve.
type Terms struct {
	Seller  string
	Reserve int // the lowest price at which the lot is sold
}

// Bid is an offer to buy a lot.
type Bid struct {
	Bidder string `json:"bidder" form:"server"`
	Amount int    `json:"amount"`
}

const maxBids = 100 // the whole state is stored with each message, so it has to stay small

var (
	Lots     = actors.Define("lot", func() Lot { return Lot{} })
	PlaceBid = actors.Command(Lots, "place_bid", (*Lot).PlaceBid)
	SetTerms = actors.Command(Lots, "set_terms", (*Lot).SetTerms)
)

var (
	Price    = actors.Shared(Lots, "price", Lot.Price)
	Bids     = actors.Observable(Lots, "bids", func(l Lot) []Bid { return l.Bids })
	LotTerms = actors.Observable(Lots, "terms", func(l Lot) Terms { return l.Terms })
)

// Price returns the highest bid, or 0.
func (l Lot) Price() int {
	if len(l.Bids) == 0 {
		return 0
	}
	return l.Bids[0].Amount
}

// PlaceBid accepts a bid that is higher than all others.
func (l *Lot) PlaceBid(_ *actors.Turn[Lot], in Bid) error {
	if in.Amount <= l.Price() {
		return actors.Reject("too_low", fmt.Sprintf("Bid more than %d.", l.Price()))
	}
	l.Bids = append([]Bid{in}, l.Bids[:min(len(l.Bids), maxBids-1)]...)
	return nil
}

// SetTerms replaces the seller and the reserve.
func (l *Lot) SetTerms(_ *actors.Turn[Lot], in Terms) error {
	l.Terms = in
	return nil
}

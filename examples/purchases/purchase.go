package main

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

// Purchase is the state of the actor that buys one thing. The page shows it.
type Purchase struct {
	Item     string  `json:"item"` // name in the catalogue; "" before the purchase has begun
	Status   Status  `json:"status"`
	Offers   []Offer `json:"offers"`   // in the order in which the suppliers answered
	Decision string  `json:"decision"` // "approve" or "decline"
	Receipt  string  `json:"receipt"`
	Problem  string  `json:"problem"` // why it has failed
}

// Status is how far a purchase has come.
type Status string

const (
	Asking    Status = "asking"
	Waiting   Status = "waiting" // for the approval
	Paying    Status = "paying"
	Ordering  Status = "ordering"
	Ordered   Status = "ordered"
	Refunding Status = "refunding"
	Failed    Status = "failed"
)

// Order starts a purchase.
type Order struct {
	Item string `json:"item"`
}

// Budget is the state of the actor that keeps the money of a team.
type Budget struct {
	Left int `json:"left"` // in euros
}

const (
	approvalFrom = 1000 // euros
	approvalTime = 72 * time.Hour
)

var (
	Purchases = actors.Define("purchase", func() Purchase { return Purchase{} })
	Buy       = actors.Workflow[Order, string](Purchases, "buy")
	Decide    = actors.Command(Purchases, "decide", (*Purchase).Decide)
	Cancel    = actors.BareCommand(Purchases, "cancel", (*Purchase).Cancel)
	Progress  = actors.Observable(Purchases, "progress", func(p Purchase) Purchase { return p })

	AskPrice   = actors.Effect[Question, Offer](Purchases, "ask_price")
	Charge     = actors.Effect[Payment, string](Purchases, "charge")
	Refund     = actors.Effect[Payment, actors.None](Purchases, "refund")
	PlaceOrder = actors.Effect[Offer, actors.None](Purchases, "place_order")

	// Suppliers allows one question a second for each supplier, from all purchases together.
	Suppliers = actors.Queue("suppliers", actors.QueueConfig{PerPartition: actors.Limit{Rate: 1, Per: time.Second}})

	Budgets = actors.Define("budget", func() Budget { return Budget{Left: 10_000} })
	Spend   = actors.Message[int, int](Budgets, "spend")
	team    = Budgets.Ref("team")
)

// policy lets all visitors who know the address of a purchase see and change it. Only purchases use the budget, so it has no rule. The
// notes example shows how to add users and rights.
var policy = actors.Rules(
	Purchases.Public(),
	Buy.Public(),
	Decide.Public(),
	Cancel.Public(),
)

func init() {
	Buy.Handle((*Purchase).Buy)
	Spend.Handle((*Budget).Spend)
	AskPrice.UseQueue(Suppliers, actors.PartitionBy(func(q Question) string { return q.Supplier }))
}

// Buy asks all suppliers for a price, waits for an approval if the best one is high, pays and orders. If something fails on the way, it takes back what it has
// done.
func (p *Purchase) Buy(run *actors.Run[Purchase], order Order) (string, error) {
	if catalogue[order.Item] == 0 {
		return "", actors.Reject("unknown_item", "Choose something from the list.") // the form shows it
	}
	*p = Purchase{Item: order.Item, Status: Asking}
	run.OnFailure(func(cause error) error { // registered first, so it runs last
		p.Status, p.Problem = Failed, reason(cause)
		return nil
	})

	offers, err := actors.Parallel(run, 3, suppliers, func(run *actors.Run[Purchase], supplier string) (Offer, error) {
		offer, err := AskPrice.Call(run, Question{supplier, order.Item})
		if err == nil {
			p.Offers = append(p.Offers, offer)
		}
		return offer, err
	})
	if len(offers) == 0 {
		return "", err
	}
	best := slices.MinFunc(offers, func(a, b Offer) int { return cmp.Compare(a.Euros, b.Euros) })

	if _, err := Spend.Call(run, team, best.Euros); err != nil { // another actor, which may refuse
		return "", err
	}
	run.OnFailure(func(error) error {
		_, err := Spend.Call(run, team, -best.Euros)
		return err
	})

	if best.Euros >= approvalFrom {
		p.Status = Waiting
		decided, err := run.AwaitWithTimeout("approval", approvalTime, func() bool { return p.Decision != "" })
		if err != nil {
			return "", err
		}
		if !decided {
			return "", actors.Reject("too_late", "The purchase was not approved within three days.")
		}
		if p.Decision != "approve" {
			return "", actors.Reject("declined", "The purchase was declined.")
		}
	}

	p.Status = Paying
	payment := Payment{Key: run.RunID(), Euros: best.Euros}
	run.OnFailure(func(error) error { // before the charge, which may succeed even if its answer gets lost
		p.Status = Refunding
		_, err := Refund.Call(run, payment)
		return err
	})
	if p.Receipt, err = Charge.Call(run, payment); err != nil {
		return "", err
	}

	p.Status = Ordering
	if _, err := PlaceOrder.Call(run, best); err != nil {
		return "", err
	}
	p.Status = Ordered
	return p.Receipt, nil
}

// reason returns what the page says about an error.
func reason(cause error) string {
	if rejected, ok := errors.AsType[*actors.Rejected](cause); ok {
		return rejected.Message
	}
	if errors.Is(cause, actors.ErrCancelled) {
		return "You have cancelled the purchase."
	}
	return "Something went wrong. Nothing was bought."
}

// Decide approves or declines a purchase that waits for that.
func (p *Purchase) Decide(_ *actors.Turn[Purchase], decision string) error {
	if p.Status != Waiting {
		return actors.Reject("not_waiting", "This purchase does not wait for a decision.")
	}
	if decision != "approve" && decision != "decline" {
		return actors.Reject("unknown_decision", "Approve or decline the purchase.")
	}
	p.Decision = decision
	return nil
}

// Cancel cancels the purchase, unless the order is being placed.
func (p *Purchase) Cancel(t *actors.Turn[Purchase]) error {
	if !p.CanCancel() {
		return actors.Reject("too_late", "It is too late to cancel the purchase.")
	}
	Buy.CancelRun(t, "cancelled by the customer")
	return nil
}

// CanCancel reports whether the purchase can still be cancelled.
func (p *Purchase) CanCancel() bool {
	return p.Status == Asking || p.Status == Waiting || p.Status == Paying
}

// Spend takes money from the budget, or returns some if the number is negative. It returns what is left.
func (b *Budget) Spend(_ *actors.Turn[Budget], euros int) (int, error) {
	if euros > b.Left {
		return 0, actors.Reject("over_budget", fmt.Sprintf("The best offer is €%d, and the team has only €%d left.", euros, b.Left))
	}
	b.Left -= euros
	return b.Left, nil
}

// Explanation returns what the page says about the purchase.
func (p *Purchase) Explanation() string {
	switch p.Status {
	case Asking:
		return "Asking the suppliers for their prices…"
	case Waiting:
		return fmt.Sprintf("The best offer is above €%d. It needs an approval within three days.", approvalFrom)
	case Paying:
		return "Paying…"
	case Ordering:
		return "Placing the order…"
	case Ordered:
		return "Ordered and paid, " + p.Receipt + "."
	case Refunding:
		return "Taking the payment back…"
	}
	return p.Problem
}

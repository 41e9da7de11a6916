package rentals

import (
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

// Refund is the state of one refund, which pages can show.
type Refund struct {
	Status   string `json:"status"`
	Decision string `json:"decision"`
}

// Request is the input of Pay.
type Request struct {
	Customer string `json:"customer"`
	Cents    int    `json:"cents"`
}

var (
	Refunds  = actors.Define("refund", func() Refund { return Refund{} })
	Pay      = actors.Workflow[Request, string](Refunds, "pay")
	Decide   = actors.Command(Refunds, "decide", (*Refund).Decide)
	Transfer = actors.Effect[Request, string](Refunds, "transfer")
)

func init() { Pay.Handle((*Refund).Pay) }

func (r *Refund) Pay(run *actors.Run[Refund], in Request) (string, error) {
	*r = Refund{Status: "waits for approval"} // an earlier run may have failed
	decided, err := run.AwaitWithTimeout("approval", 72*time.Hour, func() bool { return r.Decision != "" })
	if err != nil {
		return "", err
	}
	if !decided || r.Decision != "approved" {
		r.Status = "declined"
		return "", actors.Reject("declined", "The refund was declined.")
	}
	r.Status = "approved"
	if err := book(run); err != nil {
		return "", err
	}
	return Transfer.Call(run, in)
}

func (r *Refund) Decide(_ *actors.Turn[Refund], decision string) error {
	r.Decision = decision
	return nil
}

// Book creates the entry with a key in the accounting system, and Void removes it.
var (
	Book = actors.Effect[string, actors.None](Refunds, "book")
	Void = actors.Effect[string, actors.None](Refunds, "void")
)

// book enters the refund into the accounts, and removes it if the run fails.
func book(run *actors.Run[Refund]) error {
	key := run.RunID() // known before the entry exists
	run.OnFailure(func(error) error {
		_, err := Void.Call(run, key)
		return err
	})
	_, err := Book.Call(run, key)
	return err
}

var Bank = actors.Queue("bank", actors.QueueConfig{
	Total:        actors.Limit{Concurrency: 50},
	PerPartition: actors.Limit{Rate: 10, Per: time.Second},
})

func init() {
	Transfer.UseQueue(Bank, actors.PartitionBy(func(r Request) string { return r.Customer }))
}

//go:build unix

package crash

import (
	"fmt"
	"hash/crc32"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

// trip is booked by a workflow: it pays for the flight, waits a moment, pays for the hotel, and asks another trip for a confirmation. Some trips
// fail then, and get their money back.
type trip struct {
	Paid      map[string][]string `json:"paid"`      // effect ids by call
	Refunded  map[string][]string `json:"refunded"`  // of calls that have failed, the last payment first
	Insured   map[string]string   `json:"insured"`   // effect id by call, if the new build has insured the flight
	Confirmed map[string]int      `json:"confirmed"` // how often this trip has confirmed each call of others
}

// build is the actor type of trips as one build of the program defines it.
//
// The new build insures the flight before the first wait. It can take over a run up to that wait. Afterwards only one of the builds can continue
// the run (F9), so the other one must give its messages back.
type build struct {
	trips   *actors.Type[trip]
	book    *actors.WorkflowType[trip, call, actors.None]
	confirm *actors.MessageType[trip, call, int]
	pay     *actors.EffectType[trip, call, string]
	insure  *actors.EffectType[trip, call, string] // nil in the old build
}

// builds run side by side, as in a rolling deploy that never ends: the old one, and the new one.
var builds = [...]*build{defineBuild(false), defineBuild(true)}

const (
	tripType      = "trip"
	bookOperation = "book"
)

// bank runs two payments at a time. If killed processes kept their slots, the trips would not end. Its rates are below what the trips ask for,
// so that payments wait for them.
var bank = actors.Queue("bank", actors.QueueConfig{
	Total: actors.Limit{Concurrency: 2, Rate: 30, Burst: 3}, PerPartition: actors.Limit{Rate: 15, Burst: 2},
})

func defineBuild(insures bool) *build {
	trips := actors.Define(tripType, func() trip {
		return trip{Paid: map[string][]string{}, Refunded: map[string][]string{}, Insured: map[string]string{}, Confirmed: map[string]int{}}
	})
	b := &build{
		trips:   trips,
		book:    actors.Workflow[call, actors.None](trips, bookOperation),
		confirm: actors.Message[call, int](trips, "confirm"),
		pay:     actors.Effect[call, string](trips, "pay"),
	}
	b.book.Handle(b.bookTrip)
	b.book.AllowRerunAfter(actors.RunCompleted)
	b.confirm.Handle((*trip).confirm)
	b.pay.UseQueue(bank, actors.PartitionBy(func(in call) string { return in.Call[len(in.Call)-5:] }))
	b.pay.MaxAttempts(1_000_000)
	if insures {
		b.insure = actors.Effect[call, string](trips, "insure")
		b.insure.MaxAttempts(1_000_000)
	}
	return b
}

// bookings are what a trip pays for.
var bookings = []string{" flight", " hotel"}

const (
	refund    = " refund"    // follows the name of a payment that is paid back
	insurance = " insurance" // follows the name of the call
)

func (b *build) bookTrip(p *trip, run *actors.Run[trip], in call) (actors.None, error) {
	var paid []string
	for n, what := range bookings {
		run.OnFailure(func(error) error {
			id, err := b.pay.Call(run, call{Call: in.Call + what + refund})
			p.Refunded[in.Call] = append(p.Refunded[in.Call], id)
			return err
		})
		id, err := b.pay.Call(run, call{Call: in.Call + what})
		if err != nil {
			return actors.None{}, err
		}
		reached("in a turn")
		paid = append(paid, id)
		if n == 0 && b.insure != nil {
			policy, err := b.insure.Call(run, call{Call: in.Call + insurance})
			if err != nil {
				return actors.None{}, err
			}
			p.Insured[in.Call] = policy
		}
		if err := run.Sleep("pause", 20*time.Millisecond); err != nil {
			return actors.None{}, err
		}
	}
	times, err := b.confirm.Call(run, b.trips.Ref("agency"), in)
	if err != nil || times != 1 {
		return actors.None{}, fmt.Errorf("confirmed %d times: %w", times, err)
	}
	if fails(in.Call) {
		return actors.None{}, actors.Reject("strike", "The pilots are on strike.")
	}
	p.Paid[in.Call] = paid
	return actors.None{}, nil
}

// fails reports whether the trip of a call fails after it was paid.
func fails(call string) bool { return crc32.ChecksumIEEE([]byte(call))%5 == 0 }

func (p *trip) confirm(_ *actors.Turn[trip], in call) (int, error) {
	p.Confirmed[in.Call]++
	return p.Confirmed[in.Call], nil
}

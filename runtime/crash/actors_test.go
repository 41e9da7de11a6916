//go:build unix

package crash

import (
	"errors"
	"fmt"
	"hash/crc32"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

// entry records one applied message in an actor's state.
type entry struct {
	Sequence int64  `json:"s"`
	Message  string `json:"m"`
	Call     string `json:"c"`
}

// journal lists the messages that were applied to a state, in order.
type journal struct {
	Applied []entry `json:"applied"`
}

// turn is what a journal needs of an actors.Turn of any state.
type turn interface {
	Sequence() int64
	MessageID() string
	Attempt() int
}

var (
	// reached is called at the named points inside handlers and commit actions.
	reached  = func(string) {}
	errFlaky = errors.New("the first attempt fails")
)

// note adds a message to the journal. Some messages then fail their first attempt, which must discard the entry.
func (j *journal) note(t turn, call string) error {
	j.Applied = append(j.Applied, entry{t.Sequence(), t.MessageID(), call})
	reached("in a turn")
	if t.Attempt() == 1 && crc32.ChecksumIEEE([]byte(t.MessageID()))%23 == 0 {
		return errFlaky
	}
	return nil
}

// call is the argument of the operations. Its field Call identifies the client's call.
type call struct {
	Call   string `json:"call"`
	By     int    `json:"by,omitempty"`
	To     string `json:"to,omitempty"`
	Every  int64  `json:"every,omitempty"` // milliseconds
	All    bool   `json:"all,omitempty"`
	Target string `json:"target,omitempty"` // key of the reminder to cancel
}

// counter counts; its value is an observable.
type counter struct {
	journal
	N int `json:"n"`
}

var (
	counters = actors.Define("counter", func() counter { return counter{} })
	add      = actors.Message[call, int](counters, "add")
	value    = actors.QueryWith(counters, "value", func(c counter, _ call) (int, error) { return c.N, nil })
	_        = actors.Shared(counters, "n", func(c counter) int { return c.N })
)

func (c *counter) add(t *actors.Turn[counter], in call) (int, error) {
	c.N += in.By
	return c.N, c.note(t, in.Call)
}

// account holds money, and remembers what it sent.
type account struct {
	journal
	Balance int    `json:"balance"`
	Sent    []call `json:"sent"`
}

var (
	accounts = actors.Define("account", func() account { return account{} })
	deposit  = actors.Message[call, int](accounts, "deposit")
	transfer = actors.Message[call, int](accounts, "transfer")
	receive  = actors.Message[call, actors.None](accounts, "receive")
)

func (a *account) deposit(t *actors.Turn[account], in call) (int, error) {
	a.Balance += in.By
	return a.Balance, a.note(t, in.Call)
}

func (a *account) transfer(t *actors.Turn[account], in call) (int, error) {
	if a.Balance < in.By {
		return 0, actors.Reject("too_little", "the balance is too low")
	}
	a.Balance -= in.By
	a.Sent = append(a.Sent, in)
	receive.Send(t, accounts.Ref(in.To), in)
	return a.Balance, a.note(t, in.Call)
}

func (a *account) receive(t *actors.Turn[account], in call) (actors.None, error) {
	a.Balance += in.By
	return actors.None{}, a.note(t, in.Call)
}

// notary inserts each request into an application table, has an effect stamp it, and stores the stamp.
type notary struct {
	journal
	Asked  []string          `json:"asked"`
	Stamps map[string]string `json:"stamps"` // effect id by call
}

var (
	notaries = actors.Define("notary", func() notary { return notary{Stamps: map[string]string{}} })
	request  = actors.Message[call, actors.None](notaries, "request")
	sealed   = actors.Message[actors.Done[call, string], actors.None](notaries, "sealed")
	stamp    = actors.Effect[call, string](notaries, "stamp")
	enter    = actors.CommitAction[call](notaries, "enter")
)

func (n *notary) request(t *actors.Turn[notary], in call) (actors.None, error) {
	n.Asked = append(n.Asked, in.Call)
	stamp.Emit(t, in)
	enter.Stage(t, in)
	return actors.None{}, n.note(t, in.Call)
}

func (n *notary) sealed(t *actors.Turn[notary], in actors.Done[call, string]) (actors.None, error) {
	n.Stamps[in.Args.Call] = in.EffectID
	return actors.None{}, n.note(t, in.Args.Call)
}

// schedule is a ticker's record of a reminder that it set.
type schedule struct {
	First int64 `json:"first"` // microseconds
	Every int64 `json:"every"` // microseconds; 0 for one occurrence
	All   bool  `json:"all"`
	Ended bool  `json:"ended"`
}

// ticker sets a few reminders.
type ticker struct {
	journal
	Schedules map[string]schedule `json:"schedules"` // by the call that set it
}

const maxReminders = 4

var (
	tickers = actors.Define("ticker", func() ticker { return ticker{Schedules: map[string]schedule{}} })
	begin   = actors.Message[call, actors.None](tickers, "begin")
	tick    = actors.Message[call, actors.None](tickers, "tick")
	end     = actors.Message[call, actors.None](tickers, "end")
	silence = actors.Message[call, actors.None](tickers, "silence")
)

func (k *ticker) begin(t *actors.Turn[ticker], in call) (actors.None, error) {
	running := 0
	for _, a := range k.Schedules {
		if !a.Ended && a.Every > 0 {
			running++
		}
	}
	if running >= maxReminders {
		return actors.None{}, actors.Reject("enough", "there are enough reminders")
	}
	every := time.Duration(in.Every) * time.Millisecond
	first := t.Now().Add(50 * time.Millisecond)
	k.Schedules[in.Call] = schedule{First: first.UnixMicro(), Every: every.Microseconds(), All: in.All}
	options := []actors.ScheduleOption{actors.Key(in.Call)}
	if every > 0 {
		options = append(options, actors.Every(every))
	}
	if in.All {
		options = append(options, actors.CatchUp(actors.All))
	}
	tick.Schedule(t, actors.At(first), call{Call: in.Call}, options...)
	return actors.None{}, k.note(t, in.Call)
}

func (k *ticker) tick(t *actors.Turn[ticker], in call) (actors.None, error) {
	return actors.None{}, k.note(t, in.Call)
}

func (k *ticker) end(t *actors.Turn[ticker], in call) (actors.None, error) {
	k.stop(t, in.Target)
	return actors.None{}, k.note(t, in.Call)
}

func (k *ticker) silence(t *actors.Turn[ticker], in call) (actors.None, error) {
	for key := range k.Schedules {
		k.stop(t, key)
	}
	return actors.None{}, k.note(t, in.Call)
}

func (k *ticker) stop(t *actors.Turn[ticker], key string) {
	a, ok := k.Schedules[key]
	if !ok || a.Ended {
		return
	}
	a.Ended = true
	k.Schedules[key] = a
	tick.Cancel(t, actors.Key(key))
}

// trip is booked by a workflow: it pays for the flight, waits a moment, pays for the hotel, and asks another trip for a confirmation. Some trips fail then, and get
// their money back.
type trip struct {
	Paid      map[string][]string `json:"paid"`      // effect ids by call
	Refunded  map[string][]string `json:"refunded"`  // of calls that have failed, the last payment first
	Confirmed map[string]int      `json:"confirmed"` // how often this trip has confirmed each call of others
}

var (
	trips = actors.Define("trip", func() trip {
		return trip{Paid: map[string][]string{}, Refunded: map[string][]string{}, Confirmed: map[string]int{}}
	})
	book    = actors.Workflow[call, actors.None](trips, "book")
	confirm = actors.Message[call, int](trips, "confirm")
	pay     = actors.Effect[call, string](trips, "pay")

	// bank runs two payments at a time. If killed processes kept their slots, the trips would not end. Its rates are below
	// what the trips ask for, so that payments wait for them.
	bank = actors.Queue("bank", actors.QueueConfig{
		Total: actors.Limit{Concurrency: 2, Rate: 30, Burst: 3}, PerPartition: actors.Limit{Rate: 15, Burst: 2},
	})
)

// bookings are what a trip pays for.
var bookings = []string{" flight", " hotel"}

func (p *trip) book(run *actors.Run[trip], in call) (actors.None, error) {
	var paid []string
	for _, what := range bookings {
		run.OnFailure(func(error) error {
			id, err := pay.Call(run, call{Call: in.Call + what + refund})
			p.Refunded[in.Call] = append(p.Refunded[in.Call], id)
			return err
		})
		id, err := pay.Call(run, call{Call: in.Call + what})
		if err != nil {
			return actors.None{}, err
		}
		reached("in a turn")
		paid = append(paid, id)
		if err := run.Sleep("pause", 20*time.Millisecond); err != nil {
			return actors.None{}, err
		}
	}
	times, err := confirm.Call(run, trips.Ref("agency"), in)
	if err != nil || times != 1 {
		return actors.None{}, fmt.Errorf("confirmed %d times: %w", times, err)
	}
	if fails(in.Call) {
		return actors.None{}, actors.Reject("strike", "The pilots are on strike.")
	}
	p.Paid[in.Call] = paid
	return actors.None{}, nil
}

// refund follows the name of a payment that is paid back.
const refund = " refund"

// fails reports whether the trip of a call fails after it was paid.
func fails(call string) bool { return crc32.ChecksumIEEE([]byte(call))%5 == 0 }

func (p *trip) confirm(_ *actors.Turn[trip], in call) (int, error) {
	p.Confirmed[in.Call]++
	return p.Confirmed[in.Call], nil
}

func init() {
	book.Handle((*trip).book)
	book.AllowRerunAfter(actors.RunCompleted)
	confirm.Handle((*trip).confirm)
	pay.UseQueue(bank, actors.PartitionBy(func(in call) string { return in.Call[len(in.Call)-5:] }))
	pay.MaxAttempts(1_000_000)
	add.Handle((*counter).add)
	deposit.Handle((*account).deposit)
	transfer.Handle((*account).transfer)
	receive.Handle((*account).receive)
	request.Handle((*notary).request)
	sealed.Handle((*notary).sealed)
	stamp.Done(sealed)
	stamp.MaxAttempts(1_000_000)
	begin.Handle((*ticker).begin)
	tick.Handle((*ticker).tick)
	end.Handle((*ticker).end)
	silence.Handle((*ticker).silence)
}

package runtime_test

import (
	"fmt"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
)

// F37: many messages need few commits, and each one is stored or refused individually.
func TestF37_TellManyNeedsFewCommits(t *testing.T) {
	onEach(t, func(t *testing.T) {
		typ := actors.Define("account", func() purchase { return purchase{} })
		pay := actors.Message[int, int](typ, "pay")
		pay.Handle(func(_ *purchase, _ *actors.Turn[purchase], n int) (int, error) { return n, nil })
		db := openStore(t)
		cfg := config(typ)
		cfg.Mailbox = 3
		rt, err := runtime.Open(t.Context(), db, cfg)
		if err != nil {
			t.Fatal(err)
		}
		defer rt.Close()
		const n = 1000
		var deliveries []actors.Delivery[purchase, int]
		for i := range n {
			deliveries = append(deliveries, actors.Delivery[purchase, int]{To: typ.Ref(fmt.Sprint("a", i)), In: i})
		}
		for range 4 { // one more than the mailbox takes
			deliveries = append(deliveries, actors.Delivery[purchase, int]{To: typ.Ref("full")})
		}
		deliveries[7].To = typ.Ref("")
		before := db.Stats().Commits
		told, err := pay.TellMany(t.Context(), rt, deliveries)
		if err != nil || len(told) != len(deliveries) {
			t.Fatalf("%d results for %d messages, %v", len(told), len(deliveries), err)
		}
		if commits := db.Stats().Commits - before; commits > n/256+1 {
			t.Errorf("%d commits for %d messages, want at most %d", commits, n, n/256+1)
		}
		for i, d := range told {
			switch {
			case i == 7:
				as[*actors.InvalidID](t, d.Err)
			case i == n+3:
				as[*actors.MailboxFull](t, d.Err)
			case d.Err != nil || d.Message.ActorID != fmt.Sprint("a", i) && i < n:
				t.Errorf("message %d: %v, %v", i, d.Message, d.Err)
			}
		}
		if got, err := pay.Wait(t.Context(), rt, told[n-1].Message); err != nil || got != n-1 {
			t.Errorf("the last message returned %d, %v", got, err)
		}
	})
}

func TestF37_MessagesOfEachActorKeepTheirOrder(t *testing.T) {
	typ := actors.Define("account", func() purchase { return purchase{} })
	pay := actors.Message[int, int](typ, "pay")
	pay.Handle(func(_ *purchase, _ *actors.Turn[purchase], n int) (int, error) { return n, nil })
	const accounts = 7
	var deliveries []actors.Delivery[purchase, int]
	for i := range 600 {
		deliveries = append(deliveries, actors.Delivery[purchase, int]{To: typ.Ref(fmt.Sprint(i % accounts))})
	}
	told, err := pay.TellMany(t.Context(), idle(t, openStore(t), patient(typ)), deliveries)
	if err != nil {
		t.Fatal(err)
	}
	for i, d := range told {
		if m := d.Message; d.Err != nil || m.ActorID != fmt.Sprint(i%accounts) || m.Sequence != int64(1+i/accounts) {
			t.Fatalf("message %d is number %d of account %s, %v", i, m.Sequence, m.ActorID, d.Err)
		}
	}
}

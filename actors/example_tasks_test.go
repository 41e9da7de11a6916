package actors_test

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log"
	"time"
	_ "time/tzdata"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// startRuntime runs a runtime on a database in memory until stop is called. Without a Message policy, it allows every request.
func startRuntime(cfg runtime.Config) (rt *runtime.Runtime, db *sqlite.Store, stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	db, err := sqlite.Open(ctx, ":memory:")
	exitOn(err)
	if cfg.Policy.Message == nil {
		cfg.Policy = actors.InsecureAllowAll()
	}
	cfg.AskTimeout = time.Minute
	rt, err = runtime.Open(ctx, db, cfg)
	exitOn(err)
	ended := make(chan error)
	go func() { ended <- rt.Run(ctx) }()
	return rt, db, func() {
		cancel()
		exitOn(errors.Join(<-ended, rt.Close(), db.Close()))
	}
}

func exitOn(err error) {
	if err != nil {
		log.Panic(err)
	}
}

// deliverTo returns the function of an executor that stands for a mail service.
func deliverTo(inbox chan<- string) func(context.Context, actors.EffectCall[string]) (actors.None, error) {
	return func(_ context.Context, call actors.EffectCall[string]) (actors.None, error) {
		inbox <- call.In
		return actors.None{}, nil
	}
}

// A command has a handler that returns only an error. Ask returns it after the commit.
func ExampleCommand() {
	type Seat struct{ Guest string }
	seats := actors.Define("seat", func() Seat { return Seat{} })
	reserve := actors.Command(seats, "reserve", func(s *Seat, _ *actors.Turn[Seat], guest string) error {
		if s.Guest != "" {
			return actors.Reject("taken", "the seat is taken")
		}
		s.Guest = guest
		return nil
	})
	rt, _, stop := startRuntime(runtime.Config{Types: []actors.AnyType{seats}})
	defer stop()

	fmt.Println(reserve.Ask(context.Background(), rt, seats.Ref("7"), "ada"))
	fmt.Println(reserve.Ask(context.Background(), rt, seats.Ref("7"), "bob"))
	// Output:
	// <nil>
	// taken: the seat is taken
}

// Ask returns the handler's result after the commit. Each account begins with 500 cents.
func ExampleMessageType_Ask() {
	ctx := context.Background()
	rt, _, stop := startRuntime(runtime.Config{Types: []actors.AnyType{Accounts}})
	defer stop()

	fmt.Println(Withdraw.Ask(ctx, rt, Accounts.Ref("ada"), 200))
	fmt.Println(Withdraw.Ask(ctx, rt, Accounts.Ref("ada"), 400))
	// Output:
	// 300 <nil>
	// 0 no_funds: there is not enough money
}

// Tell returns when the message is stored. Wait gets its result later.
func ExampleMessageType_Tell() {
	ctx := context.Background()
	rt, _, stop := startRuntime(runtime.Config{Types: []actors.AnyType{Accounts}})
	defer stop()

	message, err := Withdraw.Tell(ctx, rt, Accounts.Ref("ada"), 200)
	exitOn(err)
	fmt.Println(Withdraw.Wait(ctx, rt, message))
	// Output: 300 <nil>
}

func ExampleMessageType_TellMany() {
	ctx := context.Background()
	rt, _, stop := startRuntime(runtime.Config{Types: []actors.AnyType{Accounts}})
	defer stop()

	told, err := Withdraw.TellMany(ctx, rt, []actors.Delivery[Account, int64]{
		{To: Accounts.Ref("ada"), In: 100},
		{To: Accounts.Ref("bob"), In: 200},
	})
	exitOn(err)
	for _, one := range told {
		exitOn(one.Err)
		fmt.Println(Withdraw.Wait(ctx, rt, one.Message))
	}
	// Output:
	// 400 <nil>
	// 300 <nil>
}

// The message is stored if and only if the application's transaction commits.
func ExampleMessageType_TellTx() {
	ctx := context.Background()
	rt, db, stop := startRuntime(runtime.Config{Types: []actors.AnyType{Accounts}})
	defer stop()

	var message actors.MessageRef
	exitOn(db.Write(ctx, func(ctx context.Context, tx *sql.Tx) (err error) {
		// The application's own statements go here.
		message, err = Withdraw.TellTx(ctx, rt, sqlite.Tx(tx), Accounts.Ref("ada"), 200)
		return err
	}))
	rt.Announce(message)
	fmt.Println(Withdraw.Wait(ctx, rt, message))
	// Output: 300 <nil>
}

// A handler sends a message to another actor. It is stored with the handler's commit.
func ExampleMessageType_Send() {
	type Member struct{ Invitations int }
	members := actors.Define("member", func() Member { return Member{} })
	mail := actors.Effect[string, actors.None](members, "mail")
	invited := actors.Command(members, "invited", func(_ *Member, t *actors.Turn[Member], by string) error {
		mail.Emit(t, by+" has invited "+t.ID())
		return nil
	})
	invite := actors.Command(members, "invite", func(m *Member, t *actors.Turn[Member], friend string) error {
		m.Invitations++
		invited.Send(t, members.Ref(friend), t.ID())
		return nil
	})
	inbox := make(chan string, 1)
	rt, _, stop := startRuntime(runtime.Config{Types: []actors.AnyType{members}, Effects: []actors.Executor{mail.By(deliverTo(inbox))}})
	defer stop()

	exitOn(invite.Ask(context.Background(), rt, members.Ref("ada"), "bob"))
	fmt.Println(<-inbox)
	// Output: ada has invited bob
}

// A reminder is a message that an actor sends to itself for later. It survives restarts.
func ExampleMessageType_Schedule() {
	type Timer struct{}
	timers := actors.Define("timer", func() Timer { return Timer{} })
	mail := actors.Effect[string, actors.None](timers, "mail")
	ring := actors.Command(timers, "ring", func(_ *Timer, t *actors.Turn[Timer], text string) error {
		mail.Emit(t, text)
		return nil
	})
	set := actors.Command(timers, "set", func(_ *Timer, t *actors.Turn[Timer], d time.Duration) error {
		ring.Schedule(t, actors.In(d), "The tea is ready.")
		return nil
	})
	inbox := make(chan string, 1)
	rt, _, stop := startRuntime(runtime.Config{Types: []actors.AnyType{timers}, Effects: []actors.Executor{mail.By(deliverTo(inbox))}})
	defer stop()

	exitOn(set.Ask(context.Background(), rt, timers.Ref("tea"), 10*time.Millisecond))
	fmt.Println(<-inbox)
	// Output: The tea is ready.
}

// Pass the schedule to Schedule in a handler, and the reminder repeats. From shows its next time.
func ExampleCron() {
	berlin, err := time.LoadLocation("Europe/Berlin")
	exitOn(err)
	workdays := actors.Cron("0 9 * * mon-fri", berlin)

	fridayNoon := time.Date(2027, time.January, 8, 12, 0, 0, 0, berlin)
	fmt.Println(workdays.From(fridayNoon).In(berlin).Format(time.RFC1123))
	// Output: Mon, 11 Jan 2027 09:00:00 CET
}

// A daily reminder keeps its local time when the clocks change.
func ExampleDaily() {
	berlin, err := time.LoadLocation("Europe/Berlin")
	exitOn(err)
	nine := actors.Daily("09:00", berlin)

	saturday := nine.From(time.Date(2027, time.March, 27, 0, 0, 0, 0, berlin))
	sunday := nine.From(saturday)
	fmt.Println(sunday.In(berlin).Format(time.RFC1123), "after", sunday.Sub(saturday))
	// Output: Sun, 28 Mar 2027 09:00:00 CEST after 23h0m0s
}

// An effect calls another system after the commit.
func ExampleEffect() {
	type User struct{ Email string }
	users := actors.Define("user", func() User { return User{} })
	welcome := actors.Effect[string, actors.None](users, "welcome")
	signUp := actors.Command(users, "sign_up", func(u *User, t *actors.Turn[User], email string) error {
		u.Email = email
		welcome.Emit(t, email)
		return nil
	})
	inbox := make(chan string, 1)
	executor := welcome.By(func(_ context.Context, call actors.EffectCall[string]) (actors.None, error) {
		inbox <- "Welcome, " + call.In // a real service gets call.ID as its idempotency key
		return actors.None{}, nil
	})
	rt, _, stop := startRuntime(runtime.Config{Types: []actors.AnyType{users}, Effects: []actors.Executor{executor}})
	defer stop()

	exitOn(signUp.Ask(context.Background(), rt, users.Ref("ada"), "ada@example.com"))
	fmt.Println(<-inbox)
	// Output: Welcome, ada@example.com
}

// A query waits in the mailbox, so it sees the messages that were stored before it.
func ExampleQuery() {
	type Poll struct{ Votes int }
	polls := actors.Define("poll", func() Poll { return Poll{} })
	votes := actors.Query(polls, "votes", func(p Poll) int { return p.Votes })
	vote := actors.BareCommand(polls, "vote", func(p *Poll, _ *actors.Turn[Poll]) error {
		p.Votes++
		return nil
	})
	ctx := context.Background()
	rt, _, stop := startRuntime(runtime.Config{Types: []actors.AnyType{polls}})
	defer stop()

	_, err := vote.Tell(ctx, rt, polls.Ref("lunch"))
	exitOn(err)
	fmt.Println(votes.Ask(ctx, rt, polls.Ref("lunch")))
	// Output: 1 <nil>
}

// An observable is a function of the state. Components of package views follow it, and Of computes it.
func ExampleObservable() {
	type Cart struct{ Items []string }
	carts := actors.Define("cart", func() Cart { return Cart{} })
	items := actors.Observable(carts, "items", func(c Cart) []string { return c.Items })

	fmt.Println(items.Of(Cart{Items: []string{"mug", "tea"}}))
	// Output: [mug tea]
}

// The value of a shared observable may be sent to all subscribers, so views.Value can show it without a template.
func ExampleShared() {
	type Cart struct{ Items []string }
	carts := actors.Define("cart", func() Cart { return Cart{} })
	count := actors.Shared(carts, "count", func(c Cart) int { return len(c.Items) })

	fmt.Println(count.Of(Cart{Items: []string{"mug", "tea"}}))
	// Output: 2
}

// The second call gets the result of the first, and withdraws nothing.
func ExampleIdempotencyKey() {
	rt, _, stop := startRuntime(runtime.Config{Types: []actors.AnyType{Accounts}})
	defer stop()

	for range 2 {
		fmt.Println(Withdraw.Ask(context.Background(), rt, Accounts.Ref("ada"), 200, actors.IdempotencyKey("invoice-17")))
	}
	// Output:
	// 300 <nil>
	// 300 <nil>
}

func ExampleRef_Snapshot() {
	ctx, ada := context.Background(), Accounts.Ref("ada")
	rt, _, stop := startRuntime(runtime.Config{Types: []actors.AnyType{Accounts}})
	defer stop()

	_, err := Withdraw.Ask(ctx, rt, ada, 200)
	exitOn(err)
	fmt.Println(ada.Snapshot(ctx, rt))
	// Output: {300} <nil>
}

// After Destroy, the id addresses a fresh actor.
func ExampleRef_Destroy() {
	ctx, ada := context.Background(), Accounts.Ref("ada")
	rt, _, stop := startRuntime(runtime.Config{Types: []actors.AnyType{Accounts}})
	defer stop()

	_, err := Withdraw.Ask(ctx, rt, ada, 200)
	exitOn(err)
	fmt.Println(ada.Destroy(ctx, rt))
	fmt.Println(ada.Snapshot(ctx, rt))
	// Output:
	// true <nil>
	// {500} <nil>
}

// Users may withdraw from their own account, and the application from all. What has no rule is denied.
func ExampleRules() {
	type userKey struct{}
	policy := actors.Rules(
		Withdraw.Senders(func(ctx context.Context, account string, _ int64) error {
			return actors.AllowIf(account == ctx.Value(userKey{}))
		}),
	)
	rt, _, stop := startRuntime(runtime.Config{Types: []actors.AnyType{Accounts}, Policy: policy})
	defer stop()

	asAda := context.WithValue(context.Background(), userKey{}, "ada")
	fmt.Println(Withdraw.Ask(asAda, rt, Accounts.Ref("ada"), 200))
	_, err := Withdraw.Ask(asAda, rt, Accounts.Ref("bob"), 200)
	fmt.Println(errors.Is(err, actors.ErrUnauthorized))
	fmt.Println(Withdraw.Ask(actors.AsServer(context.Background()), rt, Accounts.Ref("bob"), 100))
	// Output:
	// 300 <nil>
	// true
	// 400 <nil>
}

// All processes together send one mail at a time, and at most 100 a second.
func ExampleQueue() {
	type Newsletter struct{}
	newsletters := actors.Define("newsletter", func() Newsletter { return Newsletter{} })
	mail := actors.Effect[string, actors.None](newsletters, "mail")
	mail.UseQueue(actors.Queue("smtp", actors.QueueConfig{Total: actors.Limit{Rate: 100, Per: time.Second, Concurrency: 1}}))
	publish := actors.Command(newsletters, "publish", func(_ *Newsletter, t *actors.Turn[Newsletter], readers []string) error {
		for _, reader := range readers {
			mail.Emit(t, reader)
		}
		return nil
	})
	inbox := make(chan string, 2)
	rt, _, stop := startRuntime(runtime.Config{Types: []actors.AnyType{newsletters}, Effects: []actors.Executor{mail.By(deliverTo(inbox))}})
	defer stop()

	exitOn(publish.Ask(context.Background(), rt, newsletters.Ref("may"), []string{"ada", "bob"}))
	fmt.Println(<-inbox)
	fmt.Println(<-inbox)
	// Unordered output:
	// ada
	// bob
}

// A workflow waits for an approval and then calls a service. It continues after a crash or a deploy.
func ExampleWorkflow() {
	type Expense struct{ Approved bool }
	expenses := actors.Define("expense", func() Expense { return Expense{} })
	claim := actors.Workflow[int, string](expenses, "claim")
	transfer := actors.Effect[int, string](expenses, "transfer")
	claim.Handle(func(e *Expense, run *actors.Run[Expense], cents int) (string, error) {
		if err := run.Await("approval", func() bool { return e.Approved }); err != nil {
			return "", err
		}
		return transfer.Call(run, cents)
	})
	approve := actors.BareCommand(expenses, "approve", func(e *Expense, _ *actors.Turn[Expense]) error {
		e.Approved = true
		return nil
	})
	bank := transfer.By(func(_ context.Context, call actors.EffectCall[int]) (string, error) {
		return fmt.Sprintf("paid %d cents", call.In), nil
	})
	ctx, taxi := context.Background(), expenses.Ref("taxi")
	rt, _, stop := startRuntime(runtime.Config{Types: []actors.AnyType{expenses}, Effects: []actors.Executor{bank}})
	defer stop()

	_, err := claim.Ask(ctx, rt, taxi, 1800) // returns when the run waits
	exitOn(err)
	exitOn(approve.Ask(ctx, rt, taxi))
	fmt.Println(claim.Result(ctx, rt, taxi))
	// Output: paid 1800 cents <nil>
}

// A workflow asks two suppliers at a time. The results have the order of the items.
func ExampleParallel() {
	type Tender struct{}
	tenders := actors.Define("tender", func() Tender { return Tender{} })
	collect := actors.Workflow[[]string, []int](tenders, "collect")
	quote := actors.Effect[string, int](tenders, "quote")
	collect.Handle(func(_ *Tender, run *actors.Run[Tender], suppliers []string) ([]int, error) {
		return actors.Parallel(run, 2, suppliers, quote.Call)
	})
	prices := map[string]int{"north": 30, "south": 10, "west": 20}
	executor := quote.By(func(_ context.Context, call actors.EffectCall[string]) (int, error) { return prices[call.In], nil })
	ctx, desks := context.Background(), tenders.Ref("desks")
	rt, _, stop := startRuntime(runtime.Config{Types: []actors.AnyType{tenders}, Effects: []actors.Executor{executor}})
	defer stop()

	_, err := collect.Ask(ctx, rt, desks, []string{"north", "south", "west"})
	exitOn(err)
	fmt.Println(collect.Result(ctx, rt, desks))
	// Output: [30 10 20] <nil>
}

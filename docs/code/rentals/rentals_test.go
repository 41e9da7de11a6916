package rentals

import (
	"context"
	"database/sql"
	"errors"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

const ada = "ada@example.com"

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func open(t *testing.T) *runtimetest.Runtime {
	cfg := config(nil, actors.InsecureAllowAll())
	cfg.Effects = nil      // the test answers them
	cfg.SingleOwner = true // no polling while days pass
	return runtimetest.OpenConfig(t, cfg)
}

// rented returns a runtime in which Ada has rented the bike.
func rented(t *testing.T) (*runtimetest.Runtime, actors.Ref[Bike]) {
	rt, bike := open(t), Bikes.Ref("17")
	_, err := Rent.Ask(t.Context(), rt, bike, Rental{Rider: ada})
	check(t, err)
	return rt, bike
}

func exec(t *testing.T, rt *runtimetest.Runtime, statement string) {
	t.Helper()
	check(t, rt.DB.Write(t.Context(), func(ctx context.Context, tx *sql.Tx) error {
		_, err := tx.ExecContext(ctx, statement)
		return err
	}))
}

func TestBikeHasOneRider(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rt, bike := rented(t)
		_, err := Rent.Ask(t.Context(), rt, bike, Rental{Rider: "bob@example.com"})
		if rejected, ok := errors.AsType[*actors.Rejected](err); !ok || rejected.Code != "taken" {
			t.Errorf("the second rider got %v", err)
		}
		if got := runtimetest.Snapshot(t, rt, bike).Rider; got != ada {
			t.Errorf("the rider is %q", got)
		}
	})
}

func TestRepeatedRentalIsOneRide(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, rt := t.Context(), open(t)
		for range 2 {
			ride, err := Rent.Ask(ctx, rt, Bikes.Ref("17"), Rental{Rider: ada}, actors.IdempotencyKey("booking-4711"))
			if ride != 1 || err != nil {
				t.Errorf("ride %d, error %v", ride, err)
			}
		}
		if free, err := IsFree.Ask(ctx, rt, Bikes.Ref("17")); free || err != nil {
			t.Errorf("free is %v, error %v", free, err)
		}
	})
}

func TestRiderIsRemindedTomorrowAtNine(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rt, _ := rented(t) // at 01:00 in Berlin
		mails := runtimetest.Staged(rt, SendMail)
		rt.Advance(t, 32*time.Hour-time.Second)
		mails.None(t)
		rt.Advance(t, time.Second)
		if to := mails.One(t).In.To; to != ada {
			t.Errorf("the mail is for %q", to)
		}
	})
}

func TestMailIsRetried(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rt, _ := rented(t)
		rt.AdvanceToNext(t)
		mails := runtimetest.Staged(rt, SendMail)
		mails.One(t).FailOnce(errors.New("connection refused"))
		rt.AdvanceToNext(t) // to the second attempt
		mails.One(t).Succeed(actors.None{})
		rt.NoDeadLetters(t)
	})
}

type mailbox map[string]Mail

func (m mailbox) Send(_ context.Context, key string, mail Mail) error {
	m[key] = mail
	return nil
}

func TestMailerGetsTheMail(t *testing.T) {
	sent := mailbox{}
	_, err := sendMailWith(sent).Perform(t.Context(), actors.EffectAttempt{ID: "e1", Arguments: []byte(`{"to":"ada@example.com"}`)})
	check(t, err)
	if sent["e1"].To != ada {
		t.Errorf("sent %v", sent)
	}
}

func TestReturnCommitsWithItsRowOrNotAtAll(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rt, bike := rented(t) // the table of rides is missing
		_, err := Return.Tell(t.Context(), rt, bike)
		check(t, err)
		rt.Advance(t, time.Minute) // longer than all retries
		if letters := rt.DeadLetters(t); len(letters) != 1 || letters[0].Operation != "return" {
			t.Errorf("the dead letters are %+v", letters)
		}

		exec(t, rt, "CREATE TABLE rides (bike TEXT, rider TEXT)")
		check(t, Return.Ask(t.Context(), rt, bike))
		rt.Drain(t)
		if points, reminders := runtimetest.Snapshot(t, rt, Riders.Ref(ada)).Points, rt.Reminders(t, bike); points != 10 || len(reminders) != 0 {
			t.Errorf("%d points and the reminders %v, want 10 and none", points, reminders)
		}
	})
}

func TestCustomerGetsPointsForOneRegistration(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rt := open(t)
		exec(t, rt, "CREATE TABLE customers (email TEXT PRIMARY KEY)")
		check(t, register(t.Context(), rt.DB, rt.Runtime, ada))
		if register(t.Context(), rt.DB, rt.Runtime, ada) == nil {
			t.Error("Ada registered twice")
		}
		rt.Drain(t)
		if points := runtimetest.Snapshot(t, rt, Riders.Ref(ada)).Points; points != 100 {
			t.Errorf("%d points, want 100", points)
		}
	})
}

func TestOtherVisitorsSeeARental(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		live, err := web.New(open(t), web.Config{})
		check(t, err)
		site := webtest.Serve(t, live, routes(live))
		first, second := site.Visitor().Get("/bikes/17"), site.Visitor().Get("/bikes/17")
		first.Form("form").Fill("rider", ada).Press("Rent")
		second.WaitText("h1", "Taken")
		second.Equal()
	})
}

// serve serves the site on a free port until the test ends, and returns its address.
func serve(t *testing.T) string {
	live, err := web.New(open(t), web.Config{})
	check(t, err)
	ended := make(chan error, 1)
	go func() { ended <- live.Run(t.Context()) }()
	server := httptest.NewServer(routes(live))
	t.Cleanup(func() {
		server.Close()
		check(t, <-ended)
	})
	return server.URL
}

func TestRentalInABrowser(t *testing.T) {
	address := serve(t)
	page := chromiumtest.Open(t).Visitor(t)
	page.Goto(address + "/bikes/17")
	page.WaitFor(`document.documentElement.dataset.lsStatus === "connected"`)
	page.Type("[name=rider]", ada)
	page.Click("button")
	page.WaitText("h1", "Taken")
	page.Quiet()
}

package members

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// outbox is a Mailer that keeps the mails.
type outbox struct {
	mu    sync.Mutex
	mails []Mail
}

func (o *outbox) Send(_ context.Context, _ string, m Mail) error {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.mails = append(o.mails, m)
	return nil
}

func (o *outbox) expect(t *testing.T, want ...Mail) {
	t.Helper()
	o.mu.Lock()
	defer o.mu.Unlock()
	if !slices.Equal(o.mails, want) {
		t.Errorf("mails: %v, want %v", o.mails, want)
	}
}

func open(t *testing.T, mailer Mailer) (*app, *runtimetest.Runtime) {
	a := &app{mailer: mailer}
	rt := runtimetest.OpenConfig(t, a.config())
	a.db, a.rt = rt.DB, rt.Runtime
	a.exec(t, schema)
	return a, rt
}

func (a *app) exec(t *testing.T, statement string) (rows int64) {
	t.Helper()
	err := a.db.Write(t.Context(), func(ctx context.Context, tx *sql.Tx) error {
		result, err := tx.ExecContext(ctx, statement)
		if err != nil {
			return err
		}
		rows, err = result.RowsAffected()
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return rows
}

func TestNewMemberIsWelcomed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		sent := &outbox{}
		a, rt := open(t, sent)
		live, err := web.New(a.rt, web.Config{Keys: [][]byte{[]byte("32 random bytes of your own, here")}})
		if err != nil {
			t.Fatal(err)
		}
		page := webtest.Serve(t, live, a.routes(live)).Visitor().Get("/join")
		page.Form("form").Fill("email", "ada@example.com").Submit()
		rt.Drain(t)
		sent.expect(t, Mail{"ada@example.com", "Welcome!"})
	})
}

func TestFeedbackIsAskedForOnceAfterAWeek(t *testing.T) {
	sent := &outbox{}
	a, rt := open(t, sent)
	for range 2 {
		if err := a.askForFeedback(t.Context(), "ada@example.com"); err != nil {
			t.Fatal(err)
		}
	}
	rt.Advance(t, 6*24*time.Hour)
	sent.expect(t)
	rt.Advance(t, 2*24*time.Hour)
	sent.expect(t, Mail{"ada@example.com", "How was your first week?"})
}

func TestNewsletterThatIsSentTwiceReachesEachMemberOnce(t *testing.T) {
	sent := &outbox{}
	a, rt := open(t, sent)
	mails := make([]Mail, actors.MaxJobs+1)
	for i := range mails {
		mails[i] = Mail{fmt.Sprintf("%04d@example.com", i), "News"}
	}
	for range 2 {
		if err := a.sendNewsletter(t.Context(), "june", mails); err != nil {
			t.Fatal(err)
		}
		rt.Drain(t)
	}
	slices.SortFunc(sent.mails, func(a, b Mail) int { return strings.Compare(a.To, b.To) })
	sent.expect(t, mails...)
}

func TestOldUnconfirmedMembersAreDeletedAtNight(t *testing.T) {
	a, rt := open(t, &outbox{})
	a.exec(t, "INSERT INTO members VALUES ('old', FALSE, '1990-01-01'), ('confirmed', TRUE, '1990-01-01')")
	rt.Advance(t, 24*time.Hour)
	if left := a.exec(t, "DELETE FROM members"); left != 1 {
		t.Errorf("%d members are left, want 1", left)
	}
}

func TestBookingIsConfirmedByMail(t *testing.T) {
	rt := runtimetest.Open(t, Courts, SendMail)
	if _, err := Book.Tell(t.Context(), rt, Courts.Ref("center"), "ada@example.com"); err != nil {
		t.Fatal(err)
	}
	mails := runtimetest.StagedJobs(rt, SendMail)
	mails.One(t).FailOnce(errors.New("the service is down"))
	rt.AdvanceToNext(t)
	second := mails.One(t)
	if second.In.To != "ada@example.com" {
		t.Errorf("the mail goes to %q", second.In.To)
	}
	second.Succeed(actors.None{})
}

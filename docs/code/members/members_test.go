package members

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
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
	a.rt = rt.Runtime
	return a, rt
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
	emails, mails := make([]string, actors.MaxJobs+1), make([]Mail, actors.MaxJobs+1)
	for i := range mails {
		emails[i] = fmt.Sprintf("%04d@example.com", i)
		mails[i] = Mail{emails[i], "Our news: https://club.example/news/june"}
	}
	for range 2 {
		if err := a.sendNewsletter(t.Context(), "june", emails); err != nil {
			t.Fatal(err)
		}
		rt.Drain(t)
	}
	slices.SortFunc(sent.mails, func(a, b Mail) int { return strings.Compare(a.To, b.To) })
	sent.expect(t, mails...)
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

// Package members has the code of docs/reference/jobs.md: a club that writes to its members.
package members

import (
	"context"
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
)

// Mail is the input of a job.
type Mail struct {
	To   string `json:"to"`
	Text string `json:"text"`
}

// SendMail sends one e-mail.
var SendMail = actors.Job[Mail]("send_mail")

func (a *app) sendMail(ctx context.Context, job actors.JobCall[Mail]) error {
	return a.mailer.Send(ctx, job.ID, job.In)
}

// Mailer is the client of a mail service, which sends one mail for each key.
type Mailer interface {
	Send(ctx context.Context, key string, m Mail) error
}

type app struct {
	rt     *runtime.Runtime
	mailer Mailer
}

func (a *app) config() runtime.Config {
	return runtime.Config{
		Types: []actors.AnyType{Courts},
		Jobs:  []actors.JobExecutor{SendMail.By(a.sendMail)},
	}
}

func (a *app) askForFeedback(ctx context.Context, email string) error {
	mail := Mail{To: email, Text: "How was your first week?"}
	return SendMail.Enqueue(ctx, a.rt, mail, actors.Available(actors.In(7*24*time.Hour)), actors.IdempotencyKey("feedback:"+email))
}

func (a *app) sendNewsletter(ctx context.Context, issue string, emails []string) error {
	for first := 0; first < len(emails); first += actors.MaxJobs {
		var mails []Mail
		for _, email := range emails[first:min(first+actors.MaxJobs, len(emails))] {
			mails = append(mails, Mail{To: email, Text: "Our news: https://club.example/news/" + issue})
		}
		key := actors.IdempotencyKey(fmt.Sprintf("newsletter:%s:%d", issue, first))
		if err := SendMail.EnqueueMany(ctx, a.rt, mails, key); err != nil {
			return err
		}
	}
	return nil
}

// Court is the state of an actor.
type Court struct {
	Player string `json:"player"`
}

// The actor and its message.
var (
	Courts = actors.Define("court", func() Court { return Court{} })
	Book   = actors.Command(Courts, "book", (*Court).Book)
)

// Book reserves the court.
func (c *Court) Book(t *actors.Turn[Court], email string) error {
	c.Player = email
	SendMail.Emit(t, Mail{To: email, Text: "The court is yours."})
	return nil
}

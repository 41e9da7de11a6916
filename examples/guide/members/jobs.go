// Package members has the code of docs/guide/jobs.md: a club that welcomes its members by e-mail.
package members

import (
	"context"
	"database/sql"
	"fmt"
	"net/http"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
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
	db     *sqlite.Store
	rt     *runtime.Runtime
	mailer Mailer
}

func (a *app) config() runtime.Config {
	return runtime.Config{
		Types:  []actors.AnyType{Courts},
		Jobs:   []actors.JobExecutor{SendMail.By(a.sendMail), DeleteUnconfirmed.By(a.deleteUnconfirmed)},
		Policy: actors.Rules(Join.Public()),
	}
}

func (a *app) join(r *http.Request, tx *sql.Tx, in Application) error {
	_, err := tx.ExecContext(r.Context(), "INSERT INTO members (email) VALUES (?)", in.Email)
	if err != nil {
		return err
	}
	return SendMail.Enqueue(r.Context(), a.rt, Mail{To: in.Email, Text: "Welcome!"})
}

func (a *app) askForFeedback(ctx context.Context, email string) error {
	mail := Mail{To: email, Text: "How was your first week?"}
	return SendMail.Enqueue(ctx, a.rt, mail, actors.Available(actors.In(7*24*time.Hour)), actors.IdempotencyKey("feedback:"+email))
}

func (a *app) sendNewsletter(ctx context.Context, issue string, mails []Mail) error {
	for first := 0; first < len(mails); first += actors.MaxJobs {
		part := mails[first:min(first+actors.MaxJobs, len(mails))]
		key := actors.IdempotencyKey(fmt.Sprintf("newsletter:%s:%d", issue, first))
		if err := SendMail.EnqueueMany(ctx, a.rt, part, key); err != nil {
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

// DeleteUnconfirmed deletes the members that have not confirmed their address within a month.
var DeleteUnconfirmed = actors.Job[actors.None]("delete_unconfirmed")

func init() { DeleteUnconfirmed.Repeat(actors.Daily("03:00", time.UTC), actors.None{}) }

func (a *app) deleteUnconfirmed(ctx context.Context, _ actors.JobCall[actors.None]) error {
	return a.db.Write(ctx, func(ctx context.Context, tx *sql.Tx) error {
		_, err := tx.ExecContext(ctx, "DELETE FROM members WHERE NOT confirmed AND joined_at < datetime('now', '-1 month')")
		return err
	})
}

func init() {
	SendMail.MaxAttempts(10)
	SendMail.UseQueue(actors.Queue("mail_service", actors.QueueConfig{Total: actors.Limit{Rate: 14, Per: time.Second}}))
}

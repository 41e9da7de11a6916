package app

import (
	"context"
	"database/sql"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
)

// What format 2 can store besides: runs of workflows, queues, journals, priorities, calendars and the triggers of live queries.
var (
	Orders  = actors.Define("order", func() Log { return Log{} })
	Fulfil  = actors.Workflow[string, string](Orders, "fulfil")
	Approve = actors.Bare(Orders, "approve")
	charge  = actors.Effect[string, string](Orders, "charge")

	Mailers  = actors.Define("mailer", func() Log { return Log{} })
	sendMail = actors.Message[[]string, actors.None](Mailers, "send")
	mailSent = actors.Message[actors.Done[string, actors.None], actors.None](Mailers, "sent")
	mail     = actors.Effect[string, actors.None](Mailers, "mail")
	daily    = actors.Bare(Mailers, "daily")
	plan     = actors.Bare(Mailers, "plan")

	// Sales counts the rows of the table sales. Only its triggers make it read them again.
	Sales = livequery.New("sales", countSales, "sales").Every(time.Hour)
)

// CreateSales creates the application's own table.
const CreateSales = "CREATE TABLE sales (id INTEGER NOT NULL PRIMARY KEY)"

func init() {
	Work.MaxAttempts(attempts)
	errPostponed = actors.RetryAfter(time.Hour, errBroken)

	Fulfil.Handle((*Log).fulfil)
	Approve.Handle(func(l *Log, _ *actors.Turn[Log]) error {
		l.Lines = append(l.Lines, "approved")
		return nil
	})

	mail.UseQueue(actors.Queue("mails", actors.QueueConfig{PerPartition: actors.Limit{Rate: 1, Per: time.Hour}}),
		actors.PartitionBy(func(to string) string { return to }))
	mail.Done(mailSent)
	sendMail.Handle(func(_ *Log, t *actors.Turn[Log], recipients []string) (actors.None, error) {
		for _, to := range recipients {
			mail.Emit(t, to)
		}
		return actors.None{}, nil
	})
	mailSent.Handle(func(l *Log, _ *actors.Turn[Log], d actors.Done[string, actors.None]) (actors.None, error) {
		l.Lines = append(l.Lines, d.Args)
		return actors.None{}, nil
	})
	plan.Handle(func(_ *Log, t *actors.Turn[Log]) error {
		daily.Schedule(t, actors.Daily("09:00", time.UTC))
		return nil
	})
	daily.Handle(func(l *Log, _ *actors.Turn[Log]) error {
		l.Lines = []string{"daily"}
		return nil
	})
}

// AddFormat2 adds the types of this file to a configuration.
func AddFormat2(cfg *runtime.Config) {
	cfg.Types = append(cfg.Types, Orders, Mailers, Sales)
	cfg.Effects = append(cfg.Effects,
		charge.By(func(_ context.Context, call actors.EffectCall[string]) (string, error) {
			return call.In + " by the " + processName(), nil
		}),
		mail.By(func(context.Context, actors.EffectCall[string]) (actors.None, error) { return actors.None{}, nil }))
	cfg.Journal = map[string]runtime.Journal{Profiles.Name(): {Age: Century}, Orders.Name(): {Age: Century}}
}

// fulfil waits between two steps. Its result shows which process has performed each.
func (l *Log) fulfil(run *actors.Run[Log], item string) (string, error) {
	recorded := actors.Record(run, "process", processName)
	deposit, err := charge.Call(run, "deposit")
	if err != nil {
		return "", err
	}
	l.Lines = append(l.Lines, "waiting")
	if err := run.Await("approval", func() bool { return len(l.Lines) > 1 }); err != nil {
		return "", err
	}
	rest, err := charge.Call(run, "rest")
	return item + " from the " + recorded + ": " + deposit + ", " + rest, err
}

func processName() string {
	if faulty {
		return "old process"
	}
	return "new process"
}

func countSales(ctx context.Context, tx *sql.Tx, _ struct{}) (n int, err error) {
	err = tx.QueryRowContext(ctx, "SELECT count(*) FROM sales").Scan(&n)
	return n, err
}

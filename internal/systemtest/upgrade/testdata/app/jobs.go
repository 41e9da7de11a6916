package app

import (
	"context"
	"strings"
	"time"
	_ "time/tzdata" // for the location of a schedule

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
)

// What release 0.4 can store besides: jobs and their schedules. The text of a job's input names the state in which the job is left.
var (
	// PlainJob is in no queue.
	PlainJob = actors.Job[Step]("plain")
	// LimitedJob starts once an hour in each partition. The partition is the text up to a colon.
	LimitedJob = actors.Job[Step]("limited")
	// SerialJob runs one at a time.
	SerialJob = actors.Job[Step]("serial")
	// SummerJob and SpringJob repeat each year.
	SummerJob = actors.Job[Step]("summer")
	SpringJob = actors.Job[Step]("spring")
	Summer    = actors.Cron("30 3 14 7 *", time.UTC)
	Spring    = actors.Cron("0 9 1 4 *", must(time.LoadLocation("Europe/Berlin")))

	// JobLog has a line for each attempt at a job, in whichever process.
	JobLog     = jobLogs.Ref("all")
	jobLogs    = actors.Define("job_log", func() Attempts { return Attempts{} })
	addAttempt = actors.Command(jobLogs, "add", func(a *Attempts, _ *actors.Turn[Attempts], in Attempt) error {
		a.List = append(a.List, in)
		return nil
	})
	EmitJob = actors.Command(Logs, "emit_job", func(_ *Log, t *actors.Turn[Log], e Emitting) error {
		PlainJob.Emit(t, Step{Text: e.Text}, e.options()...)
		return nil
	})
)

// Attempts are those at all jobs, in the order in which they began.
type Attempts struct {
	List []Attempt `json:"list"`
}

// Attempt is one call of a job's function.
type Attempt struct {
	ID      string `json:"id"`
	Text    string `json:"text"`
	Process string `json:"process"` // with the number of the attempt and the trace: see describe
}

// Emitting makes an actor emit a job.
type Emitting struct {
	Text  string
	Keyed bool
	Delay time.Duration
}

func (e Emitting) options() []actors.CallOption {
	options := []actors.CallOption{actors.Available(actors.In(e.Delay))}
	if e.Keyed {
		options = append(options, actors.IdempotencyKey(e.Text))
	}
	return options
}

// The jobs and lists of PlainJob that have an idempotency key. That is the text of the job, or of the first job of the list.
var (
	KeyedJobs = []Step{
		{Text: "keyed, finished 🙂"}, {"keyed, rejected", Reject}, {"keyed, given up", GiveUp}, {"keyed, postponed", Postpone},
		{"keyed, running", Hang}, {Text: "keyed, waiting"}, {Text: "keyed, delayed"}, {Text: "keyed, in the future"},
		{Text: "keyed, emitted"}, {Text: "keyed, in a transaction"}, {Text: "keyed, unstarted"},
	}
	KeyedLists = [][]Step{
		{{Text: "keyed finished list 1"}, {Text: "keyed finished list 2"}},
		{{Text: "keyed list, finished"}, {"keyed list, given up", GiveUp}, {"keyed list, postponed", Postpone}},
		{{Text: "keyed delayed list 1"}, {Text: "keyed delayed list 2"}},
	}
)

func init() {
	PlainJob.MaxAttempts(attempts)
	LimitedJob.UseQueue(actors.Queue("hourly", actors.QueueConfig{PerPartition: actors.Limit{Rate: 1, Per: time.Hour}}),
		actors.PartitionBy(func(s Step) string { return strings.Split(s.Text, ":")[0] }))
	SerialJob.UseQueue(actors.Queue("one_by_one", actors.QueueConfig{Total: actors.Limit{Concurrency: 1}}))
	SummerJob.Repeat(Summer, Step{Text: "summer"})
	SpringJob.Repeat(Spring, Step{Text: "spring"})
}

// AddJobs adds the jobs to a configuration. They write to JobLog with the client, which is asked for when they run.
func AddJobs(cfg *runtime.Config, client func() actors.Client) {
	perform := performer(client)
	cfg.Types = append(cfg.Types, jobLogs)
	cfg.Jobs = append(cfg.Jobs, PlainJob.By(perform), LimitedJob.By(perform), SerialJob.By(perform), SummerJob.By(perform), SpringJob.By(perform))
}

// performer returns the function of all jobs.
func performer(client func() actors.Client) func(context.Context, actors.JobCall[Step]) error {
	return func(ctx context.Context, job actors.JobCall[Step]) error {
		attempt := Attempt{job.ID, job.In.Text, describe(ctx, processName(), job.Attempt)}
		if err := addAttempt.Ask(ctx, client(), JobLog, attempt); err != nil {
			return err
		}
		return job.In.Fault.happen(job.Attempt)
	}
}

package app

import (
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
)

// What release 0.5 can store besides: jobs with the keys of actors.Replace. A job's key is its text up to a comma.
var (
	// KeyJob has workers of its own.
	KeyJob = actors.Job[Step]("with_key")

	EmitKeyJob = actors.Command(Logs, "emit_key_job", func(_ *Log, t *actors.Turn[Log], s Step) error {
		KeyJob.Emit(t, s, KeyOf(s))
		return nil
	})
)

// KeyOf returns the option that gives a job of KeyJob its key.
func KeyOf(s Step) actors.CallOption { return actors.Replace(strings.Split(s.Text, ",")[0]) }

func init() {
	KeyJob.MaxAttempts(attempts)
}

// AddKeyJob is AddJobs for KeyJob.
func AddKeyJob(cfg *runtime.Config, client func() actors.Client) {
	cfg.Jobs = append(cfg.Jobs, KeyJob.By(performer(client)))
}

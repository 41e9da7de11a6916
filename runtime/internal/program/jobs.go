package program

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/internal/ids"
)

// ScheduleType is the type of the actors that keep the schedules of jobs. No application can define it, because of the colon.
const ScheduleType = "lockstep:schedule"

const (
	// EndedScheduleAge is how long a schedule that has ended is remembered after its next occurrence. If a process brings it back meanwhile, a missed
	// occurrence gets its job.
	EndedScheduleAge = 7 * 24 * time.Hour
	// ScheduleActorAge is how long an actor is kept whose schedules have all ended. That is long enough for a yearly one.
	ScheduleActorAge = 366*24*time.Hour + EndedScheduleAge
)

// Schedule is a call of actors.JobType.Repeat.
type Schedule struct {
	ID          string          `json:"id"` // equal in all builds that have the same job, calendar and arguments
	Calendar    string          `json:"calendar"`
	Arguments   json.RawMessage `json:"arguments"`
	Fingerprint string          `json:"fingerprint"` // of the arguments
}

// WithJobs returns the types and the effects of a program together with those that its jobs consist of. A job may be among the types already.
func WithJobs(types []actors.AnyType, effects []actors.Executor, jobs []actors.JobExecutor) ([]actors.AnyType, []actors.Executor, error) {
	types, effects = slices.Clone(types), slices.Clone(effects)
	var problems []error
	for n, job := range jobs {
		def := job.Definition()
		switch {
		case def == nil:
			problems = append(problems, fmt.Errorf("Config.Jobs[%d] has no function: make it with By", n))
			continue
		case slices.ContainsFunc(effects, func(x actors.Executor) bool { return x.Name == def.Job.Name }):
			problems = append(problems, fmt.Errorf("job %q is in Config.Jobs twice, or an effect has its name", def.Job.Name))
			continue
		case !slices.ContainsFunc(types, func(t actors.AnyType) bool { return t.Definition() == def }):
			types = append(types, job)
		}
		effects = append(effects, job.Effect())
	}
	return types, effects, errors.Join(problems...)
}

// addJobs indexes the types that are jobs, and their schedules.
func (p *Program) addJobs() error {
	var problems []error
	p.Schedules = map[string][]Schedule{}
	for _, typ := range p.TypeNames {
		job := p.Types[typ].Job
		if job == nil {
			continue
		}
		p.JobTypes = append(p.JobTypes, typ)
		for _, s := range job.Schedules {
			fingerprint, err := ids.Fingerprint(job.Name, s.Arguments)
			problems = append(problems, err)
			sum := sha256.Sum256([]byte(fingerprint + s.When.Calendar()))
			id := hex.EncodeToString(sum[:6])
			if !slices.ContainsFunc(p.Schedules[job.Name], func(other Schedule) bool { return other.ID == id }) {
				p.Schedules[job.Name] = append(p.Schedules[job.Name], Schedule{id, s.When.Calendar(), s.Arguments, fingerprint})
			}
		}
	}
	return errors.Join(problems...)
}

// CheckSchedules returns an error for each schedule whose arguments have more than limit bytes.
func (p *Program) CheckSchedules(limit int) error {
	var problems []error
	for name, schedules := range p.Schedules {
		for _, s := range schedules {
			if len(s.Arguments) > limit {
				problems = append(problems, fmt.Errorf("job %q: %w", name, &actors.TooLarge{What: "arguments", Bytes: len(s.Arguments), Limit: limit}))
			}
		}
	}
	return errors.Join(problems...)
}

// IsJob reports whether an actor type is that of a job of this program.
func (p *Program) IsJob(typ string) bool {
	def := p.Types[typ]
	return def != nil && def.Job != nil
}

// CheckJob returns an error that names the fix if a call enqueues a job that this program lacks.
func (p *Program) CheckJob(c actors.Call) error {
	if c.IsJob() && !p.IsJob(c.Type) {
		return fmt.Errorf("%w: add the job's executor to Config.Jobs", &actors.UnknownType{Type: c.Type})
	}
	return nil
}

// ScheduleIDs returns the ids of all schedules, sorted.
func (p *Program) ScheduleIDs() (list []string) {
	for _, schedules := range p.Schedules {
		for _, s := range schedules {
			list = append(list, s.ID)
		}
	}
	slices.Sort(list)
	return list
}

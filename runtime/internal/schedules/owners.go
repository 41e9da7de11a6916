package schedules

import (
	"slices"
	"time"
)

// deployOverlap is how long the old processes of a deploy may outlast the start of the last new one.
const deployOverlap = 10 * time.Minute

// owner is what the registry has shown about the processes of a schedule. It is stored, because their rows expire. A program is the path of a main
// package, which release 0.4 does not record.
type owner struct {
	Programs []string `json:"programs,omitempty"` // all that have had the schedule

	// These are about the last process that has run the schedule.
	Program    string    `json:"program,omitempty"`
	DeployFrom time.Time `json:"deploy_from,omitzero"` // a process that has started earlier did not take its place
	OtherRole  bool      `json:"other_role,omitempty"` // its program also ran without the schedule at that time, for example as a web server
}

// recordOwner updates the owner of a schedule from the registry.
func (p *plan) recordOwner(x *schedule) {
	o := p.Owners[x.ID]
	for _, q := range p.processes {
		if q.lists(x) && q.meta.Main != "" && !slices.Contains(o.Programs, q.meta.Main) {
			o.Programs = append(o.Programs, q.meta.Main)
		}
	}
	if last, found := p.lastProcess(x); found {
		end := last.BeatAt
		if x.ended() { // heartbeats go on while a process drains
			end = earlier(end, x.EndedAt)
		}
		o.Program, o.DeployFrom = last.meta.Main, end.Add(-min(deployOverlap, end.Sub(last.StartedAt)/2))
		o.OtherRole = slices.ContainsFunc(p.processes, func(q process) bool { return q.ranWithout(x, o.Program) && q.livedAt(o.DeployFrom) })
	}
	if p.Owners == nil {
		p.Owners = map[string]owner{}
	}
	p.Owners[x.ID] = o
}

// lastProcess returns the process with the latest heartbeat among those that have run a schedule.
func (p *plan) lastProcess(x *schedule) (last process, found bool) {
	for _, q := range p.processes {
		if q.meta.Phase != "" && q.lists(x) && q.BeatAt.After(last.BeatAt) {
			last, found = q, true
		}
	}
	return last, found
}

// sameProgram reports whether one program has had both schedules. One that only release 0.4 has had matches all programs once it has ended.
func (p *plan) sameProgram(x, y *schedule) bool {
	ofX, ofY := p.Owners[x.ID].Programs, p.Owners[y.ID].Programs
	return len(ofX) == 0 && x.ended() || len(ofY) == 0 && y.ended() ||
		slices.ContainsFunc(ofX, func(main string) bool { return slices.Contains(ofY, main) })
}

// deployedOver returns the processes without a schedule that may have taken the place of its last process.
func (p *plan) deployedOver(x *schedule) []process {
	o := p.Owners[x.ID]
	return slices.DeleteFunc(slices.Clone(p.processes), func(q process) bool { return !q.ranWithout(x, o.Program) || q.StartedAt.Before(o.DeployFrom) })
}

// wasRemoved reports whether old has missed its latest occurrence because a deploy had removed it, and had not brought x. If the program has another
// role, a restart of that looks the same, so the occurrence still counts. It also counts if it is one of x itself.
func (p *plan) wasRemoved(old, x *schedule) bool {
	if old.Calendar == x.Calendar && p.sameInput(old, x) {
		return false
	}
	missed := p.missed(old)
	return !p.Owners[old.ID].OtherRole && slices.ContainsFunc(p.deployedOver(old), func(q process) bool { return !q.lists(x) && q.livedAt(missed) })
}

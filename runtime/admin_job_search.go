package runtime

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/store"
)

// jobsPerRead is how many jobs a search reads at once with their inputs.
const jobsPerRead = 200

// jobSearch finds the jobs of a selection, for a list or for an action. It has ended early if next is set.
type jobSearch struct {
	JobSelection
	admin  Admin
	store  store.JobStore
	typ    string
	states []JobState
	after  jobCursor
	texts  []string // to look for in inputs, in lower case

	now      time.Time
	named    map[string]bool // the jobs that an id or a key has found, by store.Job.ID
	examined int
	found    []foundJob
	next     string
	partial  bool
}

// foundJob is a job with what an action needs to know about it.
type foundJob struct {
	ListedJob
	cursor jobCursor
	stored store.Job // without its documents
	nextID string    // of the actors.NextJob that it is; "" stands for the latest job of its key
	partly bool      // it is a list, of which only some jobs have the text of the search
}

// newJobSearch validates a selection. It reads nothing.
func (a Admin) newJobSearch(sel JobSelection, defaultLimit int) (*jobSearch, error) {
	after, badCursor := parseJobCursor(sel.After)
	limit, badLimit := bounded("limit", sel.Limit, defaultLimit, MaxAdminList)
	if err := cmp.Or(sel.check(), badCursor, badLimit); err != nil {
		return nil, err
	}
	jobs, ok := a.rt.store.(store.JobStore)
	if !ok {
		return nil, fmt.Errorf("list jobs: %w: %T does not implement store.JobStore", errors.ErrUnsupported, a.rt.store)
	}
	sel.Limit = limit
	s := &jobSearch{JobSelection: sel, admin: a, store: jobs, typ: actors.JobPrefix + sel.Name, after: after, named: map[string]bool{}}
	if s.states = slices.Clone(jobStates); sel.State != "" {
		s.states = []JobState{sel.State}
	}
	if sel.Details && sel.Search != "" {
		s.texts = spellingsInJSON(strings.ToLower(sel.Search))
	}
	return s, nil
}

// spellingsInJSON returns a text, and the ways in which it is escaped inside a JSON string.
func spellingsInJSON(text string) []string {
	spellings := []string{text}
	for _, html := range []bool{false, true} {
		var b strings.Builder
		encoder := json.NewEncoder(&b)
		encoder.SetEscapeHTML(html)
		_ = encoder.Encode(text) // a string can always be encoded
		spellings = append(spellings, strings.TrimSuffix(b.String()[1:], "\"\n"))
	}
	return slices.Compact(spellings)
}

func (s *jobSearch) run(ctx context.Context) (err error) {
	if s.now, err = s.admin.rt.store.Now(ctx); err != nil {
		return fmt.Errorf("list jobs: %w", err)
	}
	if s.State == JobRepeats {
		return s.findSchedules(ctx)
	}
	if err := s.findNamed(ctx); err != nil {
		return err
	}
	if s.IDs != nil || s.Search != "" && !s.Details {
		return nil
	}
	for _, state := range s.states[max(slices.Index(s.states, s.after.state), 0):] {
		if err := s.findInState(ctx, state); err != nil {
			return err
		}
	}
	return nil
}

func (s *jobSearch) findSchedules(ctx context.Context) error {
	byJob, err := s.admin.jobSchedules(ctx, s.Name, s.Details)
	all := byJob[s.Name]
	for _, x := range all[slices.IndexFunc(all, func(x JobSchedule) bool { return x.ID == s.after.ID })+1:] {
		job := ListedJob{ID: x.ID, State: JobRepeats, Time: x.Next, Input: json.RawMessage(x.Input), Schedule: &x}
		if (s.IDs == nil || slices.Contains(s.IDs, x.ID)) && (s.Search == "" || s.Search == x.ID || s.hasText(job.Input)) {
			s.add(foundJob{ListedJob: job, cursor: jobCursor{Position: store.Position{ID: x.ID}}})
		}
	}
	return err
}

// findNamed finds the jobs that IDs names, or else those whose id or key is Search.
func (s *jobSearch) findNamed(ctx context.Context) error {
	if s.Search != "" {
		replaced, idempotent := actors.JobActorIDs(s.Search)
		names := slices.DeleteFunc([]string{s.Search, replaced, idempotent}, func(id string) bool { return actors.CheckID(id) != nil })
		ids, err := s.lookUp(ctx, names, true)
		if err != nil {
			return err
		}
		for _, id := range ids {
			s.named[id] = true
		}
	}
	if s.after.state != "" {
		return nil
	}
	ids := slices.Sorted(maps.Keys(s.named))
	if s.IDs != nil {
		var err error
		if ids, err = s.lookUp(ctx, s.IDs, false); err != nil {
			return err
		}
	}
	var positions []store.Position
	for _, id := range ids {
		if id > s.after.ID {
			positions = append(positions, store.Position{ID: id})
		}
	}
	return s.examine(ctx, "", positions)
}

// lookUp returns the sorted values of store.Job.ID that ids of jobs, lists and actors can stand for. The id of an actor stands for its job that
// is no effect yet, and with wholeActors also for its effects.
func (s *jobSearch) lookUp(ctx context.Context, names []string, wholeActors bool) ([]string, error) {
	db := s.admin.rt.store
	instances, err := db.States(ctx, s.typ, names)
	if err != nil {
		return nil, err
	}
	ids := slices.Clone(names) // those of effects stand for themselves
	for _, i := range instances {
		ids = append(ids, i.ID)
		if wholeActors {
			effects, err := s.effectsOf(ctx, i.ID, "")
			if err != nil {
				return nil, err
			}
			ids = append(ids, effects...)
		}
	}
	for _, name := range names {
		if !isID(name) || slices.ContainsFunc(instances, func(i store.Instance) bool { return i.Key.ID == name }) {
			continue
		}
		more, err := s.lookUpMessage(ctx, name)
		if err != nil {
			return nil, err
		}
		ids = append(ids, more...)
	}
	slices.Sort(ids)
	return slices.Compact(ids), nil
}

// lookUpMessage returns the instance of a message that is still a job or a list, or else the effects that it has become.
func (s *jobSearch) lookUpMessage(ctx context.Context, id string) ([]string, error) {
	m, _, outcome, err := s.admin.rt.store.Message(ctx, id)
	if err != nil || outcome == store.Missing || m.Type != s.typ {
		return nil, err
	}
	if m.Status == store.Live {
		return []string{m.Instance}, nil
	}
	return s.effectsOf(ctx, m.Instance, m.ID)
}

// effectsOf returns the ids of an instance's effects: those of one message, or all if message is "".
func (s *jobSearch) effectsOf(ctx context.Context, instance, message string) (ids []string, err error) {
	effects, err := s.admin.rt.store.ActorEffects(ctx, instance, MaxCount)
	for _, e := range effects {
		if message == "" || e.Message == message {
			ids = append(ids, e.ID)
		}
	}
	return ids, err
}

func (s *jobSearch) findInState(ctx context.Context, state JobState) error {
	page := store.JobPage{JobGroup: store.JobGroup{Name: s.Name, State: store.JobState(state)}, Now: s.now, Limit: s.Limit + 1}
	if state == s.after.state {
		page.After = s.after.Position
	}
	for s.next == "" {
		positions, err := s.store.FindJobs(ctx, page)
		if err != nil {
			return err
		}
		if err := s.examine(ctx, state, positions); err != nil || len(positions) < page.Limit {
			return err
		}
		page.After, page.Limit = positions[len(positions)-1], min(10*page.Limit, MaxCount) // some jobs did not match
	}
	return nil
}

// examine reads the jobs at these positions in a part of the list, and adds those that match.
func (s *jobSearch) examine(ctx context.Context, part JobState, positions []store.Position) error {
	for chunk := range slices.Chunk(positions, jobsPerRead) {
		jobs, err := s.read(ctx, chunk)
		if err != nil {
			return err
		}
		for _, p := range chunk {
			cursor := jobCursor{part, p}
			if stored, ok := jobs[p.ID]; ok && s.belongsTo(part, stored) {
				if job, matches := s.match(stored); matches {
					job.cursor = cursor
					s.add(job)
				}
			}
			if s.examined++; s.examined >= MaxCount && s.next == "" {
				s.next, s.partial = cursor.String(), true
			}
			if s.next != "" {
				return nil
			}
		}
	}
	return nil
}

func (s *jobSearch) read(ctx context.Context, positions []store.Position) (map[string]store.Job, error) {
	var ids []string
	for _, p := range positions {
		ids = append(ids, p.ID)
	}
	jobs, err := s.store.ReadJobs(ctx, ids, s.now)
	byID := map[string]store.Job{}
	for _, job := range jobs {
		byID[job.ID] = job
	}
	return byID, err
}

// belongsTo reports whether a job is in a part of the list, apart from the search. Its state may have changed since its position was read.
func (s *jobSearch) belongsTo(part JobState, job store.Job) bool {
	recent := job.StoredAt.After(s.Before) || job.State == store.JobGivenUp && job.Time.After(s.Before)
	if job.Actor.Type != s.typ || recent && !s.Before.IsZero() {
		return false
	}
	if part == "" {
		return slices.Contains(s.states, JobState(job.State))
	}
	return part == JobState(job.State) && !s.named[job.ID]
}

// add adds a job unless it was found before. If the page is full, it ends the search.
func (s *jobSearch) add(job foundJob) {
	switch {
	case slices.ContainsFunc(s.found, func(other foundJob) bool { return other.ID == job.ID }):
	case len(s.found) == s.Limit:
		s.next = s.found[s.Limit-1].cursor.String()
	default:
		s.found = append(s.found, job)
	}
}

// match describes a job, and reports whether Search finds it.
func (s *jobSearch) match(stored store.Job) (foundJob, bool) {
	job, inputs := describeJob(stored)
	hits := 0
	if s.Details {
		job.ErrorText = stored.ErrorText
	}
	if s.Details && s.admin.rt.program.IsJob(s.typ) && len(inputs) > 0 {
		for i := range inputs {
			if inputs[i] = s.admin.rt.program.VisibleArguments(s.typ, actors.JobOperation, inputs[i]); s.hasText(inputs[i]) {
				hits++
			}
		}
		if job.Input = inputs[0]; job.Size > 0 {
			job.Input, _ = json.Marshal(inputs) // each is valid or nil
		}
	}
	if s.Search == "" || s.named[stored.ID] {
		return job, true
	}
	job.partly = hits < len(inputs)
	return job, hits > 0
}

func (s *jobSearch) hasText(input json.RawMessage) bool {
	return slices.ContainsFunc(s.texts, func(text string) bool { return strings.Contains(strings.ToLower(string(input)), text) })
}

// describeJob returns a job without details, and its stored inputs. If they cannot be decoded there are none, so the job can still be cancelled.
func describeJob(stored store.Job) (job foundJob, inputs []json.RawMessage) {
	key, keyed := actors.JobKey(stored.Actor.ID)
	job.ListedJob = ListedJob{
		ID: stored.ID, ActorID: stored.Actor.ID, Key: key, State: JobState(stored.State), Time: stored.Time, Paused: stored.Paused,
		Attempt: stored.Tries, MaxAttempts: stored.MaxAttempts, ErrorKind: stored.ErrorKind,
	}
	job.stored = stored
	job.stored.Arguments, job.stored.ActorState = nil, nil
	switch {
	case stored.IsEffect():
		inputs = append(inputs, stored.Arguments)
	case keyed:
		job.ID = stored.Actor.ID // the job's own id would not lead to it once retention has deleted its call
		doc := stored.Arguments  // of a call that waits for its turn, which have the form of the state
		if stored.Operation == actors.JobOperation {
			doc, job.nextID = stored.ActorState, stored.Message // no job has this id, so an action on an outdated wake-up does nothing
		}
		var state actors.JobState
		if json.Unmarshal(doc, &state) == nil && state.Next != nil {
			job.nextID, inputs = state.Next.ID, append(inputs, state.Next.Input)
		}
	case stored.Operation == actors.JobOperation:
		job.ID, inputs = stored.Message, append(inputs, stored.Arguments)
	default:
		_ = json.Unmarshal(stored.Arguments, &inputs)
		job.ID, job.Size = stored.Message, len(inputs)
	}
	return job, inputs
}

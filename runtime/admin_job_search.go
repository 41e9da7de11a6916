package runtime

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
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
	callID string    // ID without the instance of a key
	partly bool      // it is a list, of which only some jobs have the text of the search
}

// newJobSearch validates a selection. It reads nothing.
func (a Admin) newJobSearch(sel JobSelection, defaultLimit int) (*jobSearch, error) {
	after, badCursor := parseJobCursor(sel.After)
	limit, badLimit := bounded("limit", sel.Limit, defaultLimit, MaxAdminList)
	if err := cmp.Or(sel.check(), badCursor, badLimit); err != nil {
		return nil, err
	}
	sel.Limit = limit
	s := &jobSearch{JobSelection: sel, admin: a, store: a.rt.store, typ: jobactor.Type(sel.Name), after: after}
	if s.states = slices.Clone(jobStates); sel.State != "" {
		s.states = []JobState{sel.State}
	}
	if sel.Search != "" {
		s.Details, s.texts = true, spellingsInJSON(strings.ToLower(sel.Search))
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
	if s.Details { // an input is the argument of a message, and later of an effect
		if err := s.admin.may(ctx, "inspect", "effect", ""); err != nil {
			return err
		}
		if err := s.admin.may(ctx, "inspect", "instance", s.resourceID("")); err != nil {
			return err
		}
	}
	if s.now, err = s.admin.rt.store.Now(ctx); err != nil {
		return fmt.Errorf("list jobs: %w", err)
	}
	if s.State == JobRepeats {
		return s.findSchedules(ctx)
	}
	if s.IDs != nil || s.Key != "" {
		return s.findNamed(ctx)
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
		job := foundJob{
			ListedJob: ListedJob{ID: x.ID, State: JobRepeats, Time: x.Next, Input: json.RawMessage(x.Input), Schedule: &x},
			cursor:    jobCursor{Position: store.Position{ID: x.ID}}, callID: x.ID,
		}
		if s.isNamed(job) && (s.Search == "" || s.hasText(job.Input)) {
			s.add(job)
		}
	}
	return err
}

// keyNames returns the ids of jobs and actors that Key can stand for.
func (s *jobSearch) keyNames() []string {
	names := []string{s.Key, jobactor.ReplaceID(s.Key), jobactor.IdempotentID(s.Key)}
	return slices.DeleteFunc(names, func(id string) bool { return actors.CheckID(id) != nil })
}

// isNamed reports whether a job matches IDs and Key. The id of a list also names the jobs that it has become.
func (s *jobSearch) isNamed(job foundJob) bool {
	hasID := func(id string) bool { return id == job.ID || id == job.callID || id == job.stored.Message }
	if s.IDs != nil && !slices.ContainsFunc(s.IDs, hasID) {
		return false
	}
	return s.Key == "" || hasID(s.Key) || slices.Contains(s.keyNames(), job.ActorID)
}

// findNamed finds the jobs of IDs or Key, without reading those of other actors.
func (s *jobSearch) findNamed(ctx context.Context) error {
	names := s.IDs
	if names == nil {
		names = s.keyNames()
	}
	ids, err := s.lookUp(ctx, names)
	if err != nil {
		return err
	}
	var positions []store.Position
	for _, id := range ids {
		if id > s.after.ID {
			positions = append(positions, store.Position{ID: id})
		}
	}
	return s.examine(ctx, "", positions)
}

// lookUp returns the sorted values of store.Job.ID that ids of jobs, lists and actors can stand for.
func (s *jobSearch) lookUp(ctx context.Context, names []string) (ids []string, err error) {
	found, err := s.admin.rt.store.States(ctx, s.typ, names)
	if err != nil {
		return nil, err
	}
	instances := map[string]string{}
	for _, i := range found {
		instances[i.Key.ID] = i.ID
	}
	for _, name := range names {
		ids = append(ids, strings.SplitN(name, ".", 2)...) // an effect, and the instance of its key
		instance := instances[name]
		if instance == "" && isID(name) {
			m, _, _, err := s.admin.rt.store.Message(ctx, name)
			if err != nil {
				return nil, err
			}
			instance = m.Instance
		}
		if instance != "" {
			effects, err := s.effectsOf(ctx, instance, "")
			if err != nil {
				return nil, err
			}
			ids = append(append(ids, instance), effects...)
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids), nil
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
	state := JobState(job.State)
	return job.Actor.Type == s.typ && slices.Contains(s.states, state) && (part == "" || part == state)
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

// match describes a job, and reports whether it matches IDs, Key and Search.
func (s *jobSearch) match(stored store.Job) (foundJob, bool) {
	job, inputs := describeJob(stored)
	if !s.isNamed(job) {
		return job, false
	}
	hits := 0
	if s.Details {
		job.ErrorText = stored.ErrorText
	}
	if s.Details && s.admin.rt.program.IsJob(s.typ) && len(inputs) > 0 {
		for i := range inputs {
			if inputs[i] = s.admin.rt.program.VisibleArguments(s.typ, untyped.JobOperation, inputs[i]); s.hasText(inputs[i]) {
				hits++
			}
		}
		if job.Input = inputs[0]; job.Size > 0 {
			job.Input, _ = json.Marshal(inputs) // each is valid or nil
		}
	}
	if s.Search == "" {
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
	key, keyed := jobactor.ReplaceKey(stored.Actor.ID)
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
		job.ID = cmp.Or(stored.Message, stored.ID)
		doc := stored.Arguments // of a call that waits for its turn, which have the form of the state
		if stored.Operation == untyped.JobOperation {
			doc = stored.ActorState
		}
		var state untyped.JobState
		if json.Unmarshal(doc, &state) == nil && state.Next != nil {
			job.ID, inputs = cmp.Or(state.Next.ID, job.ID), append(inputs, state.Next.Input)
		}
	case stored.Operation == untyped.JobOperation:
		job.ID, inputs = stored.Message, append(inputs, stored.Arguments)
	default:
		_ = json.Unmarshal(stored.Arguments, &inputs)
		job.ID, job.Size = stored.Message, len(inputs)
	}
	job.callID = job.ID
	if keyed { // the job's own id does not lead to it once retention has deleted its call
		job.ID += "." + stored.Instance
	}
	return job, inputs
}

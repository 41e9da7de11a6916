package runtime

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/program"
)

// ActorFilter selects actors by what they do.
type ActorFilter string

// The filters. Lists are ordered by type and id unless noted.
const (
	ActorsWorking         ActorFilter = "working"      // a process runs a turn
	ActorsWaiting         ActorFilter = "waiting"      // the next message is due; the longest wait first
	ActorsDelayed         ActorFilter = "delayed"      // the next message waits for its time or for another attempt; the earliest first
	ActorsBlocked         ActorFilter = "blocked"      // delayed, with ActorStatus.Blocked
	ActorsPaused          ActorFilter = "paused"       // the longest pause first
	ActorsWithDeadLetters ActorFilter = "dead_letters" // some were not retried
)

// longestBackoff is more than a failed message can wait for its next attempt. That is about a day if its code kills processes.
const longestBackoff = 25 * time.Hour

// ActorSelection selects actors. Zero fields select all.
//
// So that a list stays cheap, it looks at up to MaxCount actors that work or are paused. Prefix, NoJobs and ActorsBlocked apply to the next MaxCount
// actors that wait.
type ActorSelection struct {
	Type   string
	Prefix string // of the id
	State  ActorFilter
	After  string // "" at the beginning, then ActorList.Next
	Limit  int    // 100 if zero, at most MaxAdminList
	NoJobs bool   // leaves out the actors of jobs, which ListJobs describes
}

// ActorList is one page of a list of actors.
type ActorList struct {
	Now    time.Time     `json:"now"` // by the database's clock
	Actors []ActorStatus `json:"actors"`
	Next   string        `json:"next,omitempty"` // ActorSelection.After for the next page, or "" if this is the last one
}

// ActorStatus is what an actor does now.
type ActorStatus struct {
	Type        string           `json:"type"`
	ID          string           `json:"id"`
	CreatedAt   time.Time        `json:"created_at"`
	UsedAt      time.Time        `json:"used_at"`
	PausedAt    time.Time        `json:"paused_at,omitzero"`
	Revision    int64            `json:"revision"`
	Pending     int              `json:"pending"`           // unfinished messages
	Process     string           `json:"process,omitempty"` // id of the process that runs a turn
	Host        string           `json:"host,omitempty"`    // of that process
	Run         actors.RunStatus `json:"run,omitempty"`     // of its latest run
	Blocked     bool             `json:"blocked,omitzero"`  // the code of that run fails, and is tried again until it succeeds
	DeadLetters bool             `json:"dead_letters,omitzero"`
	Effect      string           `json:"effect,omitempty"`   // name of one of its pending effects
	Reminder    string           `json:"reminder,omitempty"` // operation of its next reminder
	ReminderAt  time.Time        `json:"reminder_at,omitzero"`

	// Of its first unfinished message:
	Message   string    `json:"message,omitempty"` // id
	Operation string    `json:"operation,omitempty"`
	DueAt     time.Time `json:"due_at,omitzero"`   // zero while it runs, or the actor is paused
	Attempts  int       `json:"attempts,omitzero"` // that have failed
	ErrorKind string    `json:"error_kind,omitempty"`
}

func describeActor(s store.ActorStatus) ActorStatus {
	run := actors.RunStatus(s.Run)
	return ActorStatus{
		Type: s.Type, ID: s.ID, CreatedAt: s.CreatedAt, UsedAt: s.UsedAt, PausedAt: s.PausedAt, Revision: s.Revision, Pending: s.Pending,
		Process: s.Owner, Host: s.Host, DeadLetters: s.DeadLetters, Effect: s.Effect, Reminder: s.Reminder, ReminderAt: s.ReminderAt,
		Run: run, Blocked: run == actors.RunUnfinished && store.BlocksRun(s.Operation, s.Attempts, s.MaxAttempts),
		Message: s.Message, Operation: s.Operation, DueAt: s.DueAt, Attempts: s.Attempts, ErrorKind: s.ErrorKind,
	}
}

// ListActors lists actors with what each does now. A busy actor may already do something else than what it was selected for.
func (a Admin) ListActors(ctx context.Context, s ActorSelection) (list ActorList, err error) {
	if err := a.may(ctx, "list", "instance", ""); err != nil {
		return list, err
	}
	search, err := a.newActorSearch(s)
	if err != nil {
		return list, err
	}
	if list.Now, err = a.rt.store.Now(ctx); err != nil {
		return list, err
	}
	found, err := search.find(ctx, list.Now)
	if err != nil {
		return list, err
	}
	if len(found) > search.Limit {
		found = found[:search.Limit]
		list.Next = actorCursor(found[len(found)-1])
	}
	list.Actors, err = a.describeActors(ctx, found)
	return list, err
}

// describeActors returns the status of those actors that still exist, in their order.
func (a Admin) describeActors(ctx context.Context, found []store.ListedActor) ([]ActorStatus, error) {
	list := []ActorStatus{}
	if len(found) == 0 {
		return list, nil
	}
	instances, places := make([]string, len(found)), map[string]int{}
	for i, f := range found {
		instances[i], places[f.Instance] = f.Instance, i
	}
	statuses, err := a.rt.store.ActorStatuses(ctx, instances)
	slices.SortFunc(statuses, func(a, b store.ActorStatus) int { return places[a.Instance] - places[b.Instance] })
	for _, s := range statuses {
		if s.Type != BulkRetryType && s.Type != program.ScheduleType { // it is not an actor of the application
			list = append(list, describeActor(s))
		}
	}
	return list, err
}

// actorSearch is a valid selection. Its methods return more actors than Limit if another page follows.
type actorSearch struct {
	ActorSelection
	rt    *Runtime
	after store.ListedActor
	among int // see store.WaitingPage.Among
}

func (a Admin) newActorSearch(selection ActorSelection) (s actorSearch, err error) {
	s = actorSearch{ActorSelection: selection, rt: a.rt}
	if s.Type != "" && a.rt.program.Types[s.Type] == nil {
		return s, &actors.UnknownType{Type: s.Type}
	}
	if s.Prefix != "" && actors.CheckID(s.Prefix) != nil {
		return s, &OutOfRange{"beginning of an id", fmt.Sprintf("%.60q", s.Prefix), fmt.Sprintf("at most %d bytes of text", actors.MaxIDBytes)}
	}
	if s.Limit, err = bounded("limit", s.Limit, 100, MaxAdminList); err == nil && s.After != "" {
		s.after, err = parseActorCursor(s.After)
	}
	return s, err
}

func (s actorSearch) find(ctx context.Context, now time.Time) ([]store.ListedActor, error) {
	db, later := s.rt.store, now.Add(time.Microsecond)
	switch s.State {
	case "":
		return s.byID(ctx, db.ActorsByID)
	case ActorsWithDeadLetters:
		return s.byID(ctx, db.ActorsWithDeadLetters)
	case ActorsWorking:
		return s.filterAndSort(db.WorkingActors(ctx, MaxCount))
	case ActorsPaused:
		return s.filterAndSort(db.PausedActors(ctx, MaxCount))
	case ActorsWaiting:
		return s.byDueTime(ctx, time.Time{}, now)
	case ActorsDelayed:
		return s.byDueTime(ctx, later, now.AddDate(10_000, 0, 0))
	case ActorsBlocked:
		return s.byDueTime(ctx, later, now.Add(longestBackoff))
	}
	return nil, &OutOfRange{"state", fmt.Sprintf("%.60q", s.State), "working, waiting, delayed, blocked, paused or dead_letters"}
}

func (s actorSearch) selectsType(typ string) bool {
	return (s.Type == "" || s.Type == typ) && (!s.NoJobs || !jobactor.IsType(typ))
}

// byID reads one type after the other.
func (s actorSearch) byID(ctx context.Context, read func(context.Context, string, string, int) ([]store.ListedActor, error)) ([]store.ListedActor, error) {
	var found []store.ListedActor
	for _, typ := range s.rt.program.TypeNames {
		if typ < s.after.Type || !s.selectsType(typ) || len(found) > s.Limit {
			continue
		}
		from := s.Prefix
		if typ == s.after.Type {
			from = max(from, s.after.ID)
		}
		page, err := s.filterAndSort(read(ctx, typ, from, s.Limit+2-len(found))) // the first may be the last of the page before
		if err != nil {
			return nil, err
		}
		found = append(found, page...)
	}
	return found, nil
}

// filterAndSort returns the actors that the search selects, in its order.
func (s actorSearch) filterAndSort(found []store.ListedActor, err error) ([]store.ListedActor, error) {
	compare := func(a, b store.ListedActor) int {
		return cmp.Or(a.Since.Compare(b.Since), strings.Compare(a.Type, b.Type), strings.Compare(a.ID, b.ID))
	}
	found = slices.DeleteFunc(found, func(a store.ListedActor) bool {
		return !s.selectsType(a.Type) || !strings.HasPrefix(a.ID, s.Prefix) || compare(a, s.after) <= 0
	})
	slices.SortFunc(found, compare)
	return found, err
}

// byDueTime merges the actors of all priorities whose next message is due within a period.
func (s actorSearch) byDueTime(ctx context.Context, from, until time.Time) (found []store.ListedActor, err error) {
	page := store.WaitingPage{Type: s.Type, Prefix: s.Prefix, Blocked: s.State == ActorsBlocked, After: s.after, Until: until, Limit: s.Limit + 1}
	page.Among = s.among
	if page.After.Since.Before(from) {
		page.After = store.ListedActor{Since: from}
	}
	for _, page.Priority = range []int{-1, 0, 1} {
		some, err := s.readWaiting(ctx, page)
		if err != nil {
			return nil, err
		}
		found = append(found, some...)
	}
	slices.SortFunc(found, func(a, b store.ListedActor) int {
		return cmp.Or(a.Since.Compare(b.Since), strings.Compare(a.Type, b.Type), strings.Compare(a.Instance, b.Instance))
	})
	return found, nil
}

// readWaiting reads a page of one priority. The store cannot leave out jobs, so it reads further if they take places in a full page.
func (s actorSearch) readWaiting(ctx context.Context, page store.WaitingPage) ([]store.ListedActor, error) {
	unwanted := func(a store.ListedActor) bool { return !s.selectsType(a.Type) }
	found, err := s.rt.store.WaitingActors(ctx, page)
	if len(found) == page.Limit && slices.ContainsFunc(found, unwanted) {
		page.Limit = MaxCount
		found, err = s.rt.store.WaitingActors(ctx, page)
	}
	return slices.DeleteFunc(found, unwanted), err
}

// actorCursor returns the place of an actor in any of the lists.
func actorCursor(a store.ListedActor) string {
	return fmt.Sprintf("%d/%s/%s/%s", max(a.Since.UnixMicro(), 0), a.Instance, a.Type, a.ID)
}

func parseActorCursor(cursor string) (a store.ListedActor, err error) {
	parts := strings.SplitN(cursor, "/", 4)
	micros, err := strconv.ParseInt(parts[0], 10, 64)
	if err != nil || len(parts) < 4 || slices.ContainsFunc(parts, func(part string) bool { return actors.CheckID(part) != nil }) {
		return a, &OutOfRange{"after", fmt.Sprintf("%.60q", cursor), "a cursor that an earlier call has returned"}
	}
	a.Instance, a.Type, a.ID = parts[1], parts[2], parts[3]
	if micros > 0 {
		a.Since = time.UnixMicro(micros)
	}
	return a, nil
}

// ActorType counts the actors of a type. Each number stops at MaxCount for all types together.
type ActorType struct {
	Name    string `json:"name"`
	Working int    `json:"working"`
	Waiting int    `json:"waiting"` // their next message is due
	Paused  int    `json:"paused"`
}

// ActorTypes returns the actor types of this build, sorted by name.
func (a Admin) ActorTypes(ctx context.Context) ([]ActorType, error) {
	if err := a.may(ctx, "show", "runtime", ""); err != nil {
		return nil, err
	}
	working, err := countByType(a.rt.store.WorkingActors(ctx, MaxCount))
	if err != nil {
		return nil, err
	}
	paused, err := countByType(a.rt.store.PausedActors(ctx, MaxCount))
	if err != nil {
		return nil, err
	}
	now, err := a.rt.store.Now(ctx)
	if err != nil {
		return nil, err
	}
	waiting, err := a.rt.store.WaitingByType(ctx, now, MaxCount)
	list := []ActorType{}
	for _, name := range a.rt.program.TypeNames {
		t := ActorType{Name: name, Working: working[name], Paused: paused[name]}
		if i := slices.IndexFunc(waiting, func(c store.TypeCount) bool { return c.Type == name }); i >= 0 {
			t.Waiting = waiting[i].Count
		}
		list = append(list, t)
	}
	return list, err
}

func countByType(list []store.ListedActor, err error) (map[string]int, error) {
	counts := map[string]int{}
	for _, a := range list {
		counts[a.Type]++
	}
	return counts, err
}

package actors

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/internal/untyped"
)

// matching is what a run knows about calls whose arguments are not those of the stored step at their path. It is empty as long as the function does what
// it did before.
//
// A path counts the calls with one name, so it names another call after one was inserted, removed or moved. Therefore a call gets a stored step only if
// the arguments are equal. The exception is the only call of an effect or message, which cannot be confused with another one (F10). Nothing of this is
// stored: each replay finds it again.
type matching struct {
	byArguments map[string][]*step       // stored steps that were not requested yet, in the order in which they began; made at the first difference
	moved       []*step                  // were requested at another path than their own
	changed     map[untyped.Callee]*step // only calls that were requested with other arguments
}

// match returns the stored step that answers a request whose path is that of the stored step at. It returns nil if none does. arguments is their
// hash, or "" for a timer.
func (r *run) match(at *step, name, arguments string) *step {
	if at.arguments == arguments && (r.moved == nil || at.isTimer()) { // after a move, an earlier step with these arguments may be left
		return at
	}
	if arguments == "" || at.isTimer() { // a wait has the name of an effect
		return nil
	}
	if s := r.findByArguments(at.path, name, arguments); s != nil {
		if s != at {
			r.moved = append(r.moved, s)
		}
		return s
	}
	if at.build == r.x.Build || !r.isOnlyCall(at) {
		return nil
	}
	if r.changed == nil {
		r.changed = map[untyped.Callee]*step{}
	}
	r.changed[untyped.CalleeOf(at.path)] = at
	return at
}

// findByArguments returns the first stored step with this name and these arguments that was not requested yet, or nil. It prefers one in the scope of path.
func (r *run) findByArguments(path, name, arguments string) *step {
	if r.byArguments == nil {
		r.byArguments = map[string][]*step{}
		for _, s := range slices.SortedFunc(maps.Values(r.steps), compareBeginnings) {
			r.byArguments[s.arguments] = append(r.byArguments[s.arguments], s)
		}
	}
	r.byArguments[arguments] = slices.DeleteFunc(r.byArguments[arguments], func(s *step) bool { return s.requested })
	var first *step
	scope := untyped.ScopeOf(path)
	for _, s := range r.byArguments[arguments] {
		prefix := untyped.ScopeOf(s.path)
		switch {
		case !hasName(s.path[len(prefix):], name):
		case prefix == scope:
			return s
		case first == nil:
			first = s
		}
	}
	return first
}

// compareBeginnings orders steps by their turns. Within a turn, charge#9 comes before charge#10.
func compareBeginnings(a, b *step) int {
	return cmp.Or(cmp.Compare(a.beganIn, b.beganIn), cmp.Compare(len(a.path), len(b.path)), strings.Compare(a.path, b.path))
}

// hasName reports whether a path without its scope is the name, with or without a count such as #2.
func hasName(path, name string) bool {
	count, ok := strings.CutPrefix(path, name)
	return ok && (count == "" || count[0] == '#' && strings.Trim(count, "#0123456789") == "")
}

// isOnlyCall reports whether no other step of the run calls the same effect or message.
func (r *run) isOnlyCall(only *step) bool {
	called := untyped.CalleeOf(only.path)
	for _, s := range r.steps {
		if s != only && !s.isTimer() && untyped.CalleeOf(s.path) == called {
			return false
		}
	}
	return true
}

// changedCallOf returns the step that was taken for the only call of what path calls, although its arguments have changed, or nil. A call at path
// shows that the step may belong to another call.
func (r *run) changedCallOf(path string) *step {
	if r.changed == nil {
		return nil
	}
	return r.changed[untyped.CalleeOf(path)]
}

// refuse fails the replay or the turn, because the result of a stored step may belong to another call. It returns a step that never ends, so that the
// function does not handle an error that is not its own.
func (r *run) refuse(stored *step) *step {
	if r.mistake == nil {
		r.mistake = &IncompatibleRun{Workflow: r.workflow.Name, Version: r.version, Changed: stored.path}
	}
	return &step{path: stored.path}
}

// movedFuture returns a step that Start has requested at another path, and that has not ended before a step in progress began which calls the same.
// It returns nil if there is none. The history does not say which of such results the function has read, so it could process one twice.
func (r *run) movedFuture() *step {
	if r.moved == nil {
		return nil
	}
	oldest := map[untyped.Callee]int{} // the first turn that has begun a step which is in progress
	for _, s := range r.steps {
		if !s.done && !s.isTimer() && s.beganIn > 0 {
			called := untyped.CalleeOf(s.path)
			oldest[called] = min(cmp.Or(oldest[called], s.beganIn), s.beganIn)
		}
	}
	for _, s := range r.moved {
		if turn, ok := oldest[untyped.CalleeOf(s.path)]; ok && s.future && (!s.done || s.endedIn > turn) {
			return s
		}
	}
	return nil
}

// ChangedSteps implements untyped.ActiveRun.
func (r *run) ChangedSteps() (paths []string) {
	for _, s := range r.changed {
		paths = append(paths, s.path)
	}
	slices.Sort(paths)
	return paths
}

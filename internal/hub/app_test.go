package hub_test

import (
	"context"
	"encoding/json"
	"fmt"
	"hash/fnv"
	"html"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/hub/topic"
	"github.com/lockstep-go/lockstep/internal/pagereport"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// testApp is a runtime and a renderer in memory. Commits increase revisions, store broadcast rows and notify the hub, as the real runtime
// does.
type testApp struct {
	topic.Queries // nil, because it has no live queries

	mu        sync.Mutex
	rows      map[actors.Address]*row
	follow    map[int]func(untyped.Broadcast)
	next      int
	polls     bool // pages use long polls instead of sockets
	reads     int  // snapshots
	batches   int  // reads of snapshots
	compares  int  // of stamps
	policies  int  // asked
	renders   map[string]int
	readErr   error
	allow     func(ctx context.Context, r actors.Request) error // both policies; nil allows
	deliver   func(tell func(untyped.Broadcast), b untyped.Broadcast)
	parts     map[string]part
	beforeGet func() // runs at the start of every read, outside the lock
	afterGet  func() // runs at its end

	mixed        bool // builds are at work on the database
	askedMixed   int
	withdrawn    []untyped.Revoked
	revoking     map[int]func(untyped.Revoked)
	revokedReads int
}

type row struct {
	actors.Snapshot
	broadcastBy string
}

// part is a component.
type part struct {
	audience wire.Audience
	observes []string
	group    func(context.Context) string
	render   func(ctx context.Context, r wire.RenderRequest, s state) (string, []wire.Target, error)
	items    func(ctx context.Context, s state) []wire.Item // of a list, instead of render
}

type state map[string]int

type viewerKey struct{}

func viewerOf(ctx context.Context) string {
	name, _ := ctx.Value(viewerKey{}).(string)
	return name
}

// roleOf returns the group of a viewer: the name without its number.
func roleOf(ctx context.Context) string { return strings.TrimRight(viewerOf(ctx), "0123456789") }

var errRefused = fmt.Errorf("no: %w", actors.ErrUnauthorized)

func newTestApp() *testApp {
	w := &testApp{rows: map[actors.Address]*row{}, follow: map[int]func(untyped.Broadcast){}, revoking: map[int]func(untyped.Revoked){}, renders: map[string]int{}}
	w.deliver = func(tell func(untyped.Broadcast), b untyped.Broadcast) { tell(b) }
	value := func(name string) func(context.Context, wire.RenderRequest, state) (string, []wire.Target, error) {
		return func(_ context.Context, r wire.RenderRequest, s state) (string, []wire.Target, error) {
			return fmt.Sprintf("%s %d", html.EscapeString(r.Target.Key), s[name]), nil, nil
		}
	}
	w.parts = map[string]part{
		"=n":   {observes: []string{"n"}, render: value("n")},
		"n":    {observes: []string{"n"}, render: value("n")},
		"m":    {observes: []string{"m"}, render: value("m")},
		"line": {observes: []string{"n"}, render: value("n")},
		"greeting": {audience: wire.PerViewer, observes: []string{"n"},
			render: func(ctx context.Context, _ wire.RenderRequest, s state) (string, []wire.Target, error) {
				return fmt.Sprintf("%s has %d", viewerOf(ctx), s["n"]), nil, nil
			}},
		"staff": {audience: wire.ByGroup, observes: []string{"n"},
			group: roleOf,
			render: func(ctx context.Context, r wire.RenderRequest, s state) (string, []wire.Target, error) {
				return fmt.Sprintf("%s group, %d%s", r.Group, s["n"], viewerOf(ctx)), nil, nil
			}},
		// m decides which items a list has and in which order. Every third one shows n.
		"list":  {observes: []string{"n", "m"}, items: func(_ context.Context, s state) []wire.Item { return itemsOf("", s) }},
		"tasks": {audience: wire.PerViewer, observes: []string{"n", "m"}, items: func(ctx context.Context, s state) []wire.Item { return itemsOf(viewerOf(ctx), s) }},
		"crew": {audience: wire.ByGroup, observes: []string{"n", "m"}, group: roleOf,
			items: func(ctx context.Context, s state) []wire.Item { return itemsOf("crew"+viewerOf(ctx), s) }},
		// parent contains m lines, which are components.
		"parent": {observes: []string{"m"}, render: func(_ context.Context, r wire.RenderRequest, s state) (string, []wire.Target, error) {
			var b strings.Builder
			var inside []wire.Target
			for i := range s["m"] {
				line := wire.Target{Component: "line", Key: fmt.Sprint(i)}
				inside = append(inside, line)
				fmt.Fprintf(&b, "[%s:%d %d]", line.Name(r.Actor), i, s["n"])
			}
			return b.String(), inside, nil
		}},
	}
	return w
}

// change is what a commit does to an actor.
type change struct {
	set   state
	names []string // observables that changed; none writes a row only if silent is false
	quiet bool     // writes no broadcast row
	lost  bool     // the row is never told
}

// set commits a value of an observable.
func (w *testApp) set(a actors.Address, name string, value int) {
	w.commit(a, change{set: state{name: value}, names: []string{name}})
}

func (w *testApp) commit(a actors.Address, c change) {
	w.mu.Lock()
	r := w.rows[a]
	if r == nil {
		w.next++
		r = &row{Snapshot: actors.Snapshot{Stamp: actors.Stamp{Instance: fmt.Sprintf("instance-%d", w.next)}, Version: 1}}
		w.rows[a] = r
	}
	s := decode(r.State)
	maps.Copy(s, c.set)
	w.next++
	r.Revision++
	r.Message, r.State = fmt.Sprintf("message-%d", w.next), must(json.Marshal(s))
	if c.quiet {
		w.mu.Unlock()
		return
	}
	b := untyped.Broadcast{ID: fmt.Sprint(w.next), Actor: a, Instance: r.Instance, Revision: r.Revision, Previous: r.Broadcast, Message: r.Message, Names: c.names}
	r.Broadcast, r.broadcastBy = r.Revision, r.Message
	w.mu.Unlock()
	if !c.lost {
		w.tell(b)
	}
}

func (w *testApp) tell(b untyped.Broadcast) {
	w.mu.Lock()
	followers := make([]func(untyped.Broadcast), 0, len(w.follow))
	for _, f := range w.follow {
		followers = append(followers, f)
	}
	deliver := w.deliver
	w.mu.Unlock()
	for _, f := range followers {
		deliver(f, b)
	}
}

// backup returns a function that restores the current state of an actor, as a backup of the database does.
func (w *testApp) backup(a actors.Address) (restore func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	kept := *w.rows[a]
	return func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		w.rows[a] = new(kept)
	}
}

func (w *testApp) destroy(a actors.Address) {
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.rows, a)
}

func decode(doc json.RawMessage) state {
	s := state{}
	if doc != nil {
		if err := json.Unmarshal(doc, &s); err != nil {
			panic(err)
		}
	}
	return s
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func (w *testApp) snapshot(a actors.Address) actors.Snapshot {
	w.mu.Lock()
	defer w.mu.Unlock()
	if r := w.rows[a]; r != nil {
		return r.Snapshot
	}
	return actors.Snapshot{}
}

// The hub's Source.

func (w *testApp) Snapshots(ctx context.Context, of []actors.Address) ([]actors.Snapshot, error) {
	w.mu.Lock()
	w.reads += len(of)
	w.batches++
	err, before, after := w.readErr, w.beforeGet, w.afterGet
	w.mu.Unlock()
	if before != nil {
		before()
	}
	if err := cmpErr(err, ctx.Err()); err != nil {
		return nil, err
	}
	snaps := make([]actors.Snapshot, len(of))
	for i, a := range of {
		snaps[i] = w.snapshot(a)
	}
	if after != nil {
		after()
	}
	return snaps, nil
}

func cmpErr(errs ...error) error {
	i := slices.IndexFunc(errs, func(err error) bool { return err != nil })
	if i < 0 {
		return nil
	}
	return errs[i]
}

func (w *testApp) Stamps(_ context.Context, of []actors.Address) ([]untyped.Progress, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.compares++
	if w.readErr != nil {
		return nil, w.readErr
	}
	stamps := make([]untyped.Progress, len(of))
	for i, a := range of {
		if r := w.rows[a]; r != nil {
			stamps[i] = untyped.Progress{
				Stamp: actors.Stamp{Instance: r.Instance, Revision: r.Broadcast, Message: r.broadcastBy}, Committed: r.Revision,
			}
		}
	}
	return stamps, nil
}

func (w *testApp) DataVersion(context.Context) (int64, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	version := int64(1)
	for a, r := range w.rows {
		h := fnv.New32a()
		fmt.Fprint(h, a, *r)
		version += int64(h.Sum32())
	}
	return version, w.readErr
}

func (w *testApp) ask(ctx context.Context, r actors.Request) error {
	w.mu.Lock()
	w.policies++
	allow := w.allow
	w.mu.Unlock()
	if allow == nil {
		return nil
	}
	return allow(ctx, r)
}

func (w *testApp) Mixed(context.Context) (bool, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.askedMixed++
	return w.mixed, w.readErr
}

// Revoke makes a revocation in this process.
func (w *testApp) Revoke(_ context.Context, r actors.Revocation) error {
	if r == (actors.Revocation{}) {
		return nil
	}
	w.hearRevoked(w.revokeElsewhere(r, false))
	return nil
}

func (w *testApp) hearRevoked(r untyped.Revoked) {
	w.mu.Lock()
	all := slices.Collect(maps.Values(w.revoking))
	w.mu.Unlock()
	for _, heard := range all {
		heard(r)
	}
}

// revokeElsewhere makes a revocation in another process, which may send a hint.
func (w *testApp) revokeElsewhere(r actors.Revocation, hint bool) untyped.Revoked {
	d := untyped.NewRevoked(r.Principal, r.Session, r.Actor)
	w.with(func() {
		w.next++
		d.ID, d.Position = fmt.Sprintf("revocation-%d", w.next), 1
		if n := len(w.withdrawn); n > 0 {
			d.Position = w.withdrawn[n-1].Position + 1
		}
		w.withdrawn = append(w.withdrawn, d)
	})
	if hint {
		w.hearRevoked(untyped.Revoked{})
	}
	return d
}

func (w *testApp) Revocations(_ context.Context, after int64) (list []untyped.Revoked, newest int64, err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.revokedReads++
	if w.readErr != nil {
		return nil, 0, w.readErr
	}
	for _, r := range w.withdrawn {
		if newest = r.Position; newest > after && len(list) < 10 {
			list = append(list, r)
		}
	}
	return list, newest, nil
}

func (w *testApp) FollowRevocations(heard func(untyped.Revoked)) (stop func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.next++
	key := w.next
	w.revoking[key] = heard
	return func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		delete(w.revoking, key)
	}
}

func (w *testApp) MaySubscribe(ctx context.Context, r actors.Request) error { return w.ask(ctx, r) }
func (w *testApp) MayQuery(ctx context.Context, r actors.Request) error     { return w.ask(ctx, r) }

func (w *testApp) Follow(news func(untyped.Broadcast)) (stop func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.next++
	key := w.next
	w.follow[key] = news
	return func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		delete(w.follow, key)
	}
}

func (*testApp) FollowIdentity(string, string, func()) (stop func()) { return func() {} }
func (*testApp) IsQuery(string) bool                                 { return false }
func (*testApp) QueryMayLackWrite(actors.Address) bool               { return false }
func (*testApp) ReportPages(pagereport.Hub)                          {}

// The hub's Renderer.

func (*testApp) Fingerprint(string, []wire.Target) string                   { return "" }
func (*testApp) WithLanguage(ctx context.Context, _ string) context.Context { return ctx }

func (w *testApp) Describe(typ string, t wire.Target) (wire.Component, bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	p, ok := w.parts[t.Component]
	return wire.Component{Operation: t.Component, Audience: p.audience, Observes: p.observes, Group: p.group, List: p.items != nil}, ok && typ == "cart"
}

func (w *testApp) Render(ctx context.Context, r wire.RenderRequest) (wire.Fragment, error) {
	w.mu.Lock()
	p := w.parts[r.Target.Component]
	w.renders[r.Target.Component]++
	w.mu.Unlock()
	if r.Snapshot.Version > 1 {
		return wire.Fragment{}, fmt.Errorf("render: %w", &actors.StateTooNew{Type: r.Actor.Type, Stored: r.Snapshot.Version, Known: 1})
	}
	if p.items != nil {
		return listFragment(r, p.items(ctx, decode(r.Snapshot.State))), nil
	}
	text, inside, err := p.render(ctx, r, decode(r.Snapshot.State))
	if err != nil {
		return wire.Fragment{}, err
	}
	f := wire.Fragment{HTML: fmt.Sprintf(`<p data-ls="%s">%s</p>`, r.Target.Name(r.Actor), text), Nested: inside}
	for _, t := range inside {
		if p.audience != wire.PerViewer && !slices.Contains(f.Operations, t.Component) {
			f.Operations = append(f.Operations, t.Component)
		}
	}
	return f, nil
}

// fresh returns the HTML of a target that a GET by a viewer shows now.
func (w *testApp) fresh(viewer string, a actors.Address, t wire.Target) string {
	return htmlOf(w.fragment(viewer, a, t))
}

func htmlOf(f wire.Fragment) string {
	if f.List != nil {
		return f.List.HTML()
	}
	return f.HTML
}

func (w *testApp) fragment(viewer string, a actors.Address, t wire.Target) wire.Fragment {
	ctx := context.WithValue(context.Background(), viewerKey{}, viewer)
	w.mu.Lock()
	p := w.parts[t.Component]
	w.mu.Unlock()
	r := wire.RenderRequest{Actor: a, Target: t, Snapshot: w.snapshot(a)}
	switch p.audience {
	case wire.ByGroup:
		r.Group = p.group(ctx)
		ctx = context.Background()
	case wire.AllViewers:
		ctx = context.Background()
	}
	return must(w.Render(ctx, r))
}

func (w *testApp) count(of *int) int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return *of
}

func (w *testApp) rendered(component string) int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.renders[component]
}

// with calls f while it holds the lock.
func (w *testApp) with(f func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	f()
}

func cart(id string) actors.Address { return actors.Address{Type: "cart", ID: id} }

var (
	tN        = wire.Target{Component: "n"}
	tM        = wire.Target{Component: "m"}
	tGreeting = wire.Target{Component: "greeting"}
	tStaff    = wire.Target{Component: "staff"}
	tParent   = wire.Target{Component: "parent"}
	tList     = wire.Target{Component: "list"}
	tTasks    = wire.Target{Component: "tasks"}
	tCrew     = wire.Target{Component: "crew"}
)

const settled = 400 * time.Millisecond // longer than the hub's pace, and than two polls

func contains(s, part string) bool { return strings.Contains(s, part) }

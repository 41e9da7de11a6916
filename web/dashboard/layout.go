package dashboard

import (
	"context"
	"io"
	"net/http"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/runtime"
)

// tab is an entry of the menu.
type tab struct {
	title, path string
	key         string // opens it after "g"
	public      bool
}

var tabGroups = [][]tab{
	{{"Overview", "/", "o", true}},
	{
		{"Actors", "/actors", "a", false},
		{"Workflow runs", "/runs", "w", false},
		{"Jobs", jobsPath, "j", false},
		{"Queues", "/queues", "q", true},
		{"Reminders", "/reminders", "r", false},
		{"Dead letters", "/dead-letters", "d", false},
	},
	{
		{"Live pages", "/pages", "l", false},
		{"Processes", "/processes", "p", true},
		{"Audit log", "/audit", "u", false},
	},
}

// tabOf returns the tab to which a path belongs, or the zero tab.
func tabOf(path string) tab {
	for _, t := range slices.Concat(tabGroups...) {
		if path == t.path || strings.HasPrefix(path, t.path+"/") {
			return t
		}
	}
	return tab{}
}

// ownTab is the tab of an application's page.
type ownTab struct {
	tab
	access Access
	count  func(context.Context) int // may be nil
}

// badge is the number beside the title of a tab.
type badge struct {
	n       int
	tone    toneKind
	meaning string
}

// frame is what the layout shows around the content of a page.
type frame struct {
	mode
	name, title string
	operator    string
	notice      string // the outcome of the last action
	search      string
	current     string          // path of the page's tab
	static      bool            // the page has no updates
	menu        templ.Component // with live numbers, or nil if the operator may not see them
	ownTabs     []tab
	ownBadges   map[string]badge // by path
}

// frame returns the frame for the route with a path.
func (d *dashboard) frame(w http.ResponseWriter, r *http.Request, title, path string) frame {
	f := frame{
		mode: d.mode, name: d.name, title: title, operator: d.operator(r).Name, notice: d.takeNotice(w, r),
		current: tabOf(path).path, ownBadges: map[string]badge{},
	}
	if path == findPath {
		f.search = r.FormValue("q")
	}
	ctx, admin := r.Context(), d.rt.Admin()
	for _, own := range d.ownTabs {
		if !admin.Allows(ctx, own.access) {
			continue
		}
		f.ownTabs = append(f.ownTabs, own.tab)
		if own.path == path {
			f.current = path
		}
		if own.count != nil {
			f.ownBadges[own.path] = badge{n: own.count(ctx)}
		}
	}
	if d.Public || admin.Allows(ctx, showRuntime) {
		f.menu = liveMenu(request[string]{mode: d.mode, Params: f.current})
	}
	return f
}

// render writes a page. Its texts may come from users.
func (d *dashboard) render(w http.ResponseWriter, r *http.Request, status int, f frame, content templ.Component) {
	d.live.Render(w, r, status, visible(layout(f, content)))
}

var showRuntime = Access{Action: "show", Resource: "runtime"}

// liveMenu shows the tabs with their numbers. Its parameter is the path of the current tab.
var liveMenu func(request[string]) templ.Component

func init() {
	_, liveMenu = page[string, map[string]badge]{
		name: "menu", public: true,
		access:       func(string) Access { return showRuntime },
		read:         readBadges,
		duringOutage: func(source, runtime.Problem) map[string]badge { return nil },
		show: func(v view, current string, badges map[string]badge) templ.Component {
			return menu(v.mode, current, badges)
		},
	}.addQuery(2 * refresh)
}

// maxBadge is where the numbers in the menu stop. Every page has them, so they must be cheap.
const maxBadge = 1000

func (b badge) text() string {
	if b.n >= maxBadge {
		return number(maxBadge) + "+"
	}
	return number(b.n)
}

func readBadges(ctx context.Context, s source, _ string) (map[string]badge, error) {
	status, err := s.admin.StatusUpTo(ctx, maxBadge)
	if err != nil {
		return nil, err
	}
	rates, err := s.admin.Rates(ctx)
	return badgesOf(status, rates.Load), err
}

func badgesOf(s runtime.Status, load runtime.Load) map[string]badge {
	c := s.Counts
	badges := map[string]badge{
		"/actors":       {c.Ready + c.Claimed + c.Delayed + c.Paused - s.JobActors, toneNormal, "with messages"},
		"/runs":         {c.RunsUnfinished, toneNormal, "unfinished"},
		jobsPath:        {s.JobsFailed, toneBad, "given up"},
		"/queues":       {c.EffectsPending, toneNormal, "unfinished effects"},
		"/reminders":    {c.RemindersDue, toneNormal, "due"},
		"/dead-letters": {c.DeadLettersOpen, toneBad, "not retried"},
		"/pages":        {load.Pages, toneNormal, "open"},
		"/processes":    {s.Processes.Running, toneNormal, "running"},
	}
	if n := c.EffectsFailed - s.JobsFailed; n > 0 {
		badges["/queues"] = badge{n, toneBad, "effects given up"}
	}
	return badges
}

// within returns outer with content as its children.
func within(outer, content templ.Component) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error { return outer.Render(templ.WithChildren(ctx, content), w) })
}

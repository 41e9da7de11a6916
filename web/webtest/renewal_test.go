package webtest_test

import (
	"cmp"
	"context"
	"io"
	"net/http"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/realtime"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

type readerKey struct{}

func readerOf(ctx context.Context) string {
	name, _ := ctx.Value(readerKey{}).(string)
	return name
}

func hasReader(ctx context.Context, _ string) error { return actors.AllowIf(readerOf(ctx) != "") }

func inParagraph(text string) templ.Component { return templ.Raw("<p>" + text + "</p>") }

func withRole(text string) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return inParagraph(text+" for "+cmp.Or(views.Group(ctx), readerOf(ctx))).Render(ctx, w)
	})
}

var (
	sharedProse  = views.Component1("shared_prose", prose, inParagraph)
	ownProse     = views.Component1("own_prose", prose, inParagraph).PerViewer()
	roleProse    = views.Component1("role_prose", prose, withRole).PerViewer()
	groupProse   = views.Component1("group_prose", prose, withRole).By(readerOf)
	renders      atomic.Int32
	countedProse = views.Component1("counted_prose", prose, func(string) templ.Component {
		return inParagraph(strconv.Itoa(int(renders.Add(1))))
	}).PerViewer()
	noteForm = views.DefineForm[struct {
		Text string `json:"text"`
	}]("diary_note")
	outerProse = views.Component1("outer_prose", prose, func(string) templ.Component {
		return templ.Join(templ.Raw("<div>"), sharedProse, templ.Raw("</div>"))
	})
)

// diary is a site with one essay. Its middleware takes the reader from a field, as if from a session.
type diary struct {
	rules     []actors.Rule // default: hasReader
	wrap      func(*actors.Policy)
	config    web.Config
	shows     templ.Component // default: sharedProse
	mount     string
	anonymous bool // it has no Identify

	reader  atomic.Value // "" after a sign-out
	status  atomic.Int32 // with which the middleware answers, if it is not 0
	sockets atomic.Int32 // since the page has connected
	write   func(text string)
}

// open returns the page as Ann sees it.
func (d *diary) open(t *testing.T, options ...webtest.Option) (*webtest.Visitor, *webtest.Page) {
	if d.rules == nil {
		d.rules = []actors.Rule{essays.Readers(hasReader)}
	}
	if d.shows == nil {
		d.shows = sharedProse
	}
	policy := actors.Rules(d.rules...)
	if d.wrap != nil {
		d.wrap(&policy)
	}
	rt, ref := runtimetest.OpenConfig(t, runtime.Config{Types: []actors.AnyType{essays}, Policy: policy}), essays.Ref("diary")
	d.write = func(text string) {
		if _, err := rewrite.Ask(actors.AsServer(t.Context()), rt, ref, text); err != nil {
			t.Fatal(err)
		}
	}
	d.write("first")
	if !d.anonymous {
		d.config.Identify = func(r *http.Request) web.Identity { return web.Identity{Principal: readerOf(r.Context())} }
	}
	main, err := web.New(rt, d.config)
	if err != nil {
		t.Fatal(err)
	}
	live := main
	if d.mount != "" {
		if live, err = main.At(d.mount, nil); err != nil {
			t.Fatal(err)
		}
	}
	r := chi.NewRouter()
	r.Use(d.middleware)
	live.Mount(r)
	r.Get("/", live.Page(func(r *http.Request) (templ.Component, error) {
		return templ.Join(templ.Raw("<!doctype html><title>Diary of "+readerOf(r.Context())+"</title>"), views.Script(),
			templ.Raw("<h1>Hello "+readerOf(r.Context())+"</h1>"), inObject(views.Object(ref), d.shows)), nil
	}))
	d.reader.Store("ann")
	v := webtest.Serve(t, main, r).Visitor()
	page := v.Get("/", options...)
	d.sockets.Store(0) // the first one is refused if the hub does not run yet
	return v, page
}

func inObject(object, content templ.Component) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return object.Render(templ.WithChildren(ctx, content), w)
	})
}

func (d *diary) middleware(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, "/socket") {
			d.sockets.Add(1)
		}
		if status := d.status.Load(); status != 0 {
			w.WriteHeader(int(status))
			return
		}
		next.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), readerKey{}, d.reader.Load())))
	})
}

func TestBlockedUserGetsNothingAfter30Seconds(t *testing.T) {
	for name, options := range map[string][]webtest.Option{"socket": nil, "long polling": {webtest.LongPolling()}} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				d := &diary{anonymous: true}
				v, _ := d.open(t, options...)
				d.reader.Store("")
				time.Sleep(30 * time.Second)
				d.write("secret")
				time.Sleep(time.Minute)
				if strings.Contains(v.Received(), "secret") {
					t.Error("the page has got what was written 30 seconds after the block")
				}
			})
		})
	}
}

func TestOnlyPrivatePagesAreRenewedEvery30Seconds(t *testing.T) {
	public := []actors.Rule{essays.Public()}
	guarded := []actors.Rule{essays.Public(), sharedProse.Readers(hasReader)}
	passOn := []realtime.Middleware{func(next realtime.SubscribeFunc) realtime.SubscribeFunc { return next }}
	wrap := func(p *actors.Policy) {
		inner := p.Subscribe
		p.Subscribe = func(ctx context.Context, r actors.Request) error { return inner(ctx, r) }
	}
	for name, c := range map[string]struct {
		site      *diary
		isRenewed bool
	}{
		"public":                          {&diary{anonymous: true, rules: public}, false},
		"public, with an inner component": {&diary{anonymous: true, rules: public, shows: outerProse}, false},
		"a principal":                     {&diary{rules: public}, true},
		"a rule":                          {&diary{anonymous: true}, true},
		"a rule of a component":           {&diary{anonymous: true, rules: guarded}, true},
		"a rule of an inner component":    {&diary{anonymous: true, rules: guarded, shows: outerProse}, true},
		"PerViewer":                       {&diary{anonymous: true, rules: public, shows: ownProse}, true},
		"Subscribe":                       {&diary{anonymous: true, rules: public, config: web.Config{Subscribe: passOn}}, true},
		"a function around public rules":  {&diary{anonymous: true, rules: public, wrap: wrap}, true},
		"a policy of functions":           {&diary{anonymous: true, rules: []actors.Rule{actors.Otherwise(actors.InsecureAllowAll())}}, true},
		"a longer Renew":                  {&diary{config: web.Config{Renew: time.Hour}}, false},
		"a longer Renew, at a mount":      {&diary{config: web.Config{Renew: time.Hour}, mount: "/staff"}, true},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c.site.open(t)
				time.Sleep(time.Minute)
				if n := c.site.sockets.Load(); c.isRenewed && n != 2 || !c.isRenewed && n != 0 {
					t.Errorf("the page has opened %d sockets in a minute", n)
				}
			})
		})
	}
}

func TestRenewalShowsNoInterruptionAndBringsNoHTML(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := &diary{}
		v, page := d.open(t)
		d.write("second")
		page.WaitText("p", "second")
		for range 600 {
			time.Sleep(100 * time.Millisecond)
			if len(page.Find("[data-ls-status=connected]")) != 2 {
				t.Fatalf("the page or its Object is not connected: %s", page.Find("html")[0].HTML())
			}
		}
		if n := strings.Count(v.Received(), "second"); n != 1 || d.sockets.Load() != 2 {
			t.Errorf("the text has arrived %d times with %d renewals, want once with two", n, d.sockets.Load())
		}
	})
}

func TestPageIsHiddenWhenItsUserHasGone(t *testing.T) {
	for name, c := range map[string]struct {
		site   *diary
		reader string
		status int32
		next   string // the heading after the page has loaded again
	}{
		"a sign-out":                          {site: &diary{}},
		"another user":                        {site: &diary{}, reader: "ben", next: "Hello ben"},
		"public Objects":                      {site: &diary{rules: []actors.Rule{essays.Public()}}, next: "Hello"},
		"middleware that refuses":             {site: &diary{}, status: http.StatusUnauthorized},
		"the same in a site without Identify": {site: &diary{anonymous: true}, status: http.StatusSeeOther},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				_, page := c.site.open(t)
				c.site.reader.Store(c.reader)
				c.site.status.Store(c.status)
				time.Sleep(30 * time.Second)
				if body, title := page.Text("body"), page.Text("title"); body != "" || title != "Your access to this page has ended." {
					t.Fatalf("the page shows %q with the title %q", body, title)
				}
				if c.next != "" {
					page.WaitText("h1", c.next)
				}
			})
		})
	}
}

// Without Identify, another reader stands for another role of the same visitor.
func TestRenewalRendersForTheViewerThatTheMiddlewareHasSeen(t *testing.T) {
	for transport, options := range map[string][]webtest.Option{"socket": nil, "long polling": {webtest.LongPolling()}} {
		for audience, shows := range map[string]templ.Component{"PerViewer": roleProse, "By": groupProse} {
			t.Run(transport+", "+audience, func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					d := &diary{anonymous: true, shows: shows}
					v, page := d.open(t, options...)
					for _, role := range []string{"admin", "member"} {
						d.reader.Store(role)
						time.Sleep(31 * time.Second)
						if got := page.Text("p"); got != "first for "+role {
							t.Fatalf("as %s, the page shows %q", role, got)
						}
					}
					before := strings.Count(v.Received(), "member")
					time.Sleep(2 * time.Minute)
					if n := strings.Count(v.Received(), "member") - before; n > 0 {
						t.Errorf("HTML that has not changed has arrived %d times more", n)
					}
				})
			})
		}
	}
}

func TestHTMLThatDiffersInEachRenderDoesNotEndEachPoll(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		(&diary{shows: countedProse}).open(t, webtest.LongPolling())
		before := renders.Load()
		time.Sleep(time.Minute)
		if n := renders.Load() - before; n > 5 {
			t.Errorf("%d renders in a minute", n)
		}
	})
}

func TestEntriesOfAHiddenPageAreOnlyForItsUser(t *testing.T) {
	public := []actors.Rule{essays.Public()}
	form := inObject(noteForm.Form("/note"), templ.Raw(`<input name="text">`))
	for name, c := range map[string]struct {
		site      *diary
		isGuest   bool // when the page is loaded
		isRefused bool // by the middleware, after the sign-out
		returns   bool
	}{
		"a user":                    {site: &diary{}, returns: true},
		"a refusal that passes":     {site: &diary{}, isRefused: true, returns: true},
		"a guest who has signed in": {site: &diary{rules: public}, isGuest: true, returns: true},
		"no Identify":               {site: &diary{anonymous: true}, isRefused: true},
		"no Identify, and a rule":   {site: &diary{anonymous: true}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				d := c.site
				d.shows = templ.Join(ownProse, form)
				_, page := d.open(t)
				become := func(reader string, status int32) {
					d.reader.Store(reader)
					d.status.Store(status)
					time.Sleep(time.Minute)
				}
				if c.isGuest {
					d.reader.Store("")
					page.Reload()
					become("ann", 0)
				}
				page.Form("form").Fill("text", "secret")
				if c.isRefused {
					become("", http.StatusForbidden)
				} else {
					become("", 0)
				}
				become("ben", 0)
				if got := page.Text("p"); got != "" {
					t.Fatalf("the next user sees %q", got)
				}
				if c.returns {
					become("ann", 0)
					d.write("second")
					page.WaitText("p", "second")
					if got := page.Form("form").Values().Get("text"); got != "secret" || !strings.HasPrefix(page.Text("title"), "Diary") {
						t.Errorf("its user finds %q and the title %q", got, page.Text("title"))
					}
					become("ben", 0)
				}
				page.Reload()
				if got := page.Form("form").Values().Get("text"); got != "" {
					t.Errorf("the next user gets %q", got)
				}
			})
		})
	}
}

func TestOutageHidesNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := &diary{}
		_, page := d.open(t)
		for _, status := range []int32{500, 502, 503, 404, 429, 0} {
			d.status.Store(status)
			time.Sleep(time.Minute)
			if got := page.Text("body"); got != "Hello annfirst" {
				t.Fatalf("while the site answers %d, the page shows %q", status, got)
			}
		}
	})
}

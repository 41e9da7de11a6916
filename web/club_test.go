package web_test

import (
	"context"
	"encoding/json"
	"log/slog"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/a-h/templ"
	"github.com/andybalholm/cascadia"
	"github.com/go-chi/chi/v5"
	"golang.org/x/net/html"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views/testdata/fixture"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/testdata/club"
)

// clubSite serves package club. The path /join is an Action, and /apply is a Handle. The user "mallory" may send nothing.
type clubSite struct {
	http.Handler
	t       *testing.T
	rt      *runtime.Runtime
	live    *web.Live
	log     strings.Builder
	shown   club.Member      // the initial values of the forms
	applied []club.Member    // by Handle
	asked   []actors.Request // of the Message policy
}

var clubPaths = []string{"/join", "/apply"}

const validMember = "name=Ada&age=36"

// Headers of the three kinds of senders.
var (
	asScript  = header{"Lockstep-Action": "1", "Lockstep-Page": "/here?tab=1"}
	asProgram = header{"Content-Type": "application/json"}
	asCheck   = with(asScript, "Content-Type", "application/x-lockstep-check")
)

func newClubSite(t *testing.T, answer web.Answer, adjust ...func(*web.Config)) *clubSite {
	s := &clubSite{t: t}
	policy := actors.InsecureAllowAll()
	policy.Message = func(ctx context.Context, r actors.Request) error {
		if s.asked = append(s.asked, r); fixture.ViewerOf(ctx).Name == "mallory" {
			return actors.ErrUnauthorized
		}
		return nil
	}
	s.rt = runtimetest.OpenConfig(t, runtime.Config{Types: []actors.AnyType{club.Clubs}, Policy: policy}).Runtime
	s.live = newLive(t, s.rt, append(adjust, func(c *web.Config) { c.Logger = slog.New(slog.NewTextHandler(&s.log, nil)) })...)
	joinPage := func(*http.Request) (templ.Component, error) { return club.JoinPage(s.shown), nil }
	applyPage := func(*http.Request) (templ.Component, error) { return club.ApplyPage(s.shown), nil }
	again := func(page web.PageFunc) web.Answer {
		a := answer
		if a.Again == nil {
			a.Again = page
		}
		return a
	}
	addedBy := func(r *http.Request, in *club.Member) error {
		in.AddedBy = who(r).Principal
		return nil
	}
	apply := func(_ http.ResponseWriter, _ *http.Request, in club.Member) (int, error) {
		c := club.Club{Members: s.applied}
		n, err := c.Join(nil, in)
		s.applied = c.Members
		return n, err
	}
	r := chi.NewRouter()
	r.Use(identify, s.live.Middleware)
	r.Get("/join", s.live.Page(joinPage))
	r.Get("/apply", s.live.Page(applyPage))
	r.Handle("/plain", templ.Handler(club.Layout()))
	r.Post("/join", web.Action(s.live, club.Join, theClub, again(joinPage), addedBy))
	r.Post("/apply", web.Handle(s.live, club.Apply, apply, again(applyPage), addedBy))
	s.Handler = r
	return s
}

func theClub(*http.Request) (actors.Ref[club.Club], error) { return club.Clubs.Ref("c"), nil }

// members returns what both forms have stored.
func (s *clubSite) members() []club.Member {
	c, err := club.Clubs.Ref("c").Snapshot(s.t.Context(), s.rt)
	if err != nil {
		s.t.Fatal(err)
	}
	return slices.Concat(c.Members, s.applied)
}

// hidden returns the hidden fields of the form on a page, as the start of a body.
func (s *clubSite) hidden(page string, h header) string {
	return hiddenOf(parsed(s.t, body(get(s.t, s, page, h))))
}

func hiddenOf(page htmlPage) string {
	hidden := url.Values{}
	for _, name := range []string{"_ls_form", "_ls_key", "_ls_fields", "_ls_shown"} {
		hidden[name] = page.values("[name="+name+"]", "value")
	}
	return hidden.Encode() + "&"
}

// htmlPage is a page as a browser parses it.
type htmlPage struct{ *html.Node }

func parsed(t *testing.T, text string) htmlPage {
	t.Helper()
	root, err := html.Parse(strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	return htmlPage{root}
}

// values returns an attribute of the elements that match a selector, or their text if the name is "".
func (d htmlPage) values(selector, name string) (all []string) {
	for _, n := range cascadia.QueryAll(d.Node, cascadia.MustCompile(selector)) {
		value := ""
		for _, a := range n.Attr {
			if a.Key == name {
				value = a.Val
			}
		}
		for inner := range n.Descendants() {
			if name == "" && inner.Type == html.TextNode {
				value += inner.Data
			}
		}
		all = append(all, value)
	}
	return all
}

// expect fails the test unless the elements that match a selector have these values.
func (d htmlPage) expect(t *testing.T, selector, name string, want ...string) {
	t.Helper()
	if got := d.values(selector, name); !slices.Equal(got, want) {
		t.Errorf("%s %s: %q, want %q", selector, name, got, want)
	}
}

// reply is any JSON answer of a handler of forms.
type reply struct {
	Next, Flash, Page string
	User              *string
	Fields            []actors.Problem
	Error             struct {
		Code, Message, Field string
		Fields               []actors.Problem
	}
}

func replyOf(t *testing.T, text string) (r reply) {
	t.Helper()
	if err := json.Unmarshal([]byte(text), &r); err != nil {
		t.Fatalf("%v: %s", err, text)
	}
	return r
}

// fieldCodes returns "field:code" for each problem, sorted.
func fieldCodes(problems []actors.Problem) string {
	var all []string
	for _, p := range problems {
		all = append(all, p.Field+":"+p.Code)
	}
	slices.Sort(all)
	return strings.Join(all, " ")
}

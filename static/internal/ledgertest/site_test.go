package ledgertest

import (
	"context"
	"log/slog"
	"maps"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/realtime"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/internal/ledgertest/testdata/office"
	"github.com/lockstep-go/lockstep/web"
)

const colleague = "the colleague"

// site is the server of one round.
type site struct {
	t        *testing.T
	url      string
	rt       *runtimetest.Runtime
	live     *web.Live
	sessions *office.Sessions
}

func drawLayout(random *rand.Rand) office.Layout {
	layout := office.Layout{
		Namings:     map[office.Kind]office.Naming{},
		MemoIsEdit:  random.IntN(2) == 0,
		HasVersion:  random.IntN(3) == 0,
		IsLive:      random.IntN(4) != 0,
		Merges:      random.IntN(2) == 0,
		OrderLeaves: random.IntN(4) == 0,
	}
	for _, kind := range office.Kinds {
		namings := []office.Naming{office.ByAction, office.ByID, office.ByClient}
		if layout.IsEdit(kind) {
			namings = namings[:2] // in an edit form, any other hidden input is a field of the record
		}
		layout.Namings[kind] = pick(random, namings)
	}
	return layout
}

// openSite starts a server with three records, at which Ann is signed in. The function newWord makes their values.
func openSite(t *testing.T, layout office.Layout, newWord func() string) *site {
	rt := runtimetest.OpenConfig(t, runtime.Config{Types: []actors.AnyType{office.Offices}, Policy: actors.InsecureAllowAll(), SingleOwner: true})
	s := &site{t: t, rt: rt, sessions: new(office.Sessions)}
	s.sessions.Begin("Ann")
	var err error
	s.live, err = web.New(s.rt.Runtime, web.Config{
		Identify: s.sessions.Identify,
		Logger:   slog.New(slog.NewTextHandler(t.Output(), &slog.HandlerOptions{Level: slog.LevelError})),
		Build:    "test",
		// The probe reads the frames, and the page's clock is not the server's.
		DisableCompression: true,
		Heartbeat:          -1,
	})
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { _ = s.live.Run(ctx) }) // the pages show whether it runs
	server := httptest.NewServer(s.serveProbe(office.Routes(s.live, s.rt, layout, s.sessions)))
	t.Cleanup(func() {
		stop()
		running.Wait()
		server.CloseClientConnections()
		server.Close()
	})
	s.url = server.URL

	first := office.Office{Layout: layout}
	for _, id := range []string{"1", "2", "3"} {
		first.Records = append(first.Records, office.Record{ID: id})
		for _, kind := range []office.Kind{office.Details, office.Memo} {
			first.Commit(colleague, kind, id, office.Entries{Text: newWord(), Lines: []office.Line{{Text: newWord()}, {Text: newWord()}}})
		}
	}
	s.store(first)
	return s
}

// serveProbe answers the probe's pings. It adds the number of commits to the answers of forms, so that the probe can wait for their pushes.
func (s *site) serveProbe(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.URL.Path == "/ping":
			w.WriteHeader(http.StatusNoContent)
		case strings.HasPrefix(r.URL.Path, "/forms/"):
			answer := httptest.NewRecorder()
			next.ServeHTTP(answer, r)
			maps.Copy(w.Header(), answer.Header())
			if o, err := office.Main.Snapshot(r.Context(), s.rt); err == nil {
				w.Header().Set("Commits", strconv.Itoa(len(o.Log)))
			}
			w.WriteHeader(answer.Code)
			_, _ = answer.Body.WriteTo(w) // the page shows whether it has arrived
		default:
			next.ServeHTTP(w, r)
		}
	})
}

func (s *site) stored() office.Office { return runtimetest.Snapshot(s.t, s.rt, office.Main) }

func (s *site) store(o office.Office) {
	if err := office.Replace.Ask(s.t.Context(), s.rt, office.Main, o); err != nil {
		s.t.Fatal(err)
	}
}

// user returns who is signed in, or "".
func (s *site) user() string { return s.sessions.Identify(nil).Principal }

func (s *site) endSession() {
	user := s.user()
	s.sessions.Begin("")
	if err := s.live.Revoke(s.t.Context(), realtime.Revocation{Principal: user}); err != nil {
		s.t.Fatal(err)
	}
}

// The colleague's changes.
const (
	changesText   = "changes the text"
	changesChoice = "changes the choice"
	changesColor  = "changes the color"
	changesLine   = "changes the first line"
	addsLine      = "adds a line"
	removesLine   = "removes the first line"
	reversesLines = "reverses the lines"
	deletesRecord = "deletes the record"
	movesRecord   = "moves the record to the other end of the list"
)

var changes = []string{
	changesText, changesText, changesChoice, changesColor, changesLine, addsLine, removesLine, reversesLines,
	deletesRecord, deletesRecord, movesRecord, movesRecord, movesRecord,
}

// change stores a change of the colleague, and reports whether it was possible.
func (s *site) change(change string, at place, word string) bool {
	o := s.stored()
	record := o.Find(at.Record)
	if record == nil {
		return false
	}
	kind := office.Details
	if at.Kind == office.Memo {
		kind = office.Memo
	}
	entries := *record.Stored(kind)
	entries.Lines = slices.Clone(entries.Lines)
	if len(entries.Lines) == 0 && (change == changesLine || change == removesLine) {
		return false
	}
	switch change {
	case changesText:
		entries.Text = word
	case changesChoice:
		entries.Choice = word
	case changesColor:
		entries.Color = word
	case changesLine:
		entries.Lines[0].Text = word
	case addsLine:
		entries.Lines = append(entries.Lines, office.Line{Text: word})
	case removesLine:
		entries.Lines = entries.Lines[1:]
	case reversesLines:
		slices.Reverse(entries.Lines)
	case deletesRecord:
		kind = office.Delete
	case movesRecord:
		kind = "" // no form does that
		moved := *record
		others := slices.DeleteFunc(slices.Clone(o.Records), func(r office.Record) bool { return r.ID == moved.ID })
		if o.Records[0].ID == moved.ID {
			o.Records = append(others, moved)
		} else {
			o.Records = slices.Insert(others, 0, moved)
		}
	}
	o.Commit(colleague, kind, at.Record, entries)
	s.store(o)
	return true
}

package web_test

import (
	"fmt"
	"net/http"
	"net/url"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
)

func withRows(values url.Values, rows int) url.Values {
	values = changed(values)
	for i := range rows {
		for _, field := range []string{"A", "B", "C"} {
			values.Set(fmt.Sprint("rows.", i, ".", field), "a value of some length")
		}
	}
	return values
}

func TestS37_FormCanBeAsLargeAsItsLists(t *testing.T) {
	s := newTicketSite(t, "sqlite")
	wantAnswer(t, "1,000 rows", s.send("/action", withRows(s.newForm(asScript), 1000), asScript), 200, "")
	wantAnswer(t, "with a file", s.sendFile("/action", withRows(s.newForm(asScript), 1000), "content", asScript), 200, "")
	s.wantStored(2, 1)

	most := url.Values{"text": {"hello"}}
	for i := range 9999 {
		most.Set(fmt.Sprint("_ls_other", i), "a value of some length")
	}
	for what, send := range map[string]func() int{
		"a form":           func() int { return s.send("/handle", most, asScript).Code },
		"a multipart form": func() int { return s.sendFile("/handle", most, "", asScript).Code },
	} {
		most.Del("stars")
		atLimit := send()
		most.Set("stars", "1")
		if beyond := send(); atLimit != 200 || beyond != 413 {
			t.Errorf("%s gets %d with 10,000 values, and %d with one more", what, atLimit, beyond)
		}
	}
}

func TestS37_LimitOfValuesIsASettingAndARowCanAlwaysBeRemoved(t *testing.T) {
	s := newTicketSite(t, "sqlite", func(c *web.Config) { c.MaxValues = 30 })
	outgrown := withRows(s.newForm(asScript), 10)
	wantAnswer(t, "Send", s.send("/write", outgrown, asScript), 413, "The limit is 30.")
	wantAnswer(t, "Add", s.send("/write", changed(outgrown, "ls:render", "add:rows"), asScript), 413, "The limit is 30.")
	wantAnswer(t, "Remove", s.send("/write", changed(outgrown, "ls:render", "remove:rows.9"), asScript), 200, secretOfPage)
	if log := s.rt.log.String(); strings.Count(log, "web.Config.MaxValues") != 1 {
		t.Errorf("the log is %s", log)
	}

	s = newTicketSite(t, "sqlite", func(c *web.Config) { c.MaxValues = 20_000 })
	wantAnswer(t, "more than ParseForm takes", post(t, s, "/write", "text=a"+strings.Repeat("&_ls_x=1", 15_000), asScript), 200, "")
}

func TestS36_LongNameIsRefusedBeforeAnyCodeOfTheApplication(t *testing.T) {
	s, long := newTicketSite(t, "sqlite"), url.Values{strings.Repeat(".1", 400_000): {""}}
	wantAnswer(t, "a form", s.send("/write", long, asScript), 413, "The limit is 1000 bytes.")
	wantAnswer(t, "a multipart form", s.sendFile("/write", long, "content", asScript), 413, "The limit is 1000 bytes.")
	wantAnswer(t, "a large body", s.send("/write", url.Values{"text": {strings.Repeat("x", 1<<20)}}, asScript), 413, "The limit is 1048576 bytes.")
	if steps := s.takeSteps(); steps != "" {
		t.Errorf("the application was called: %s", steps)
	}
}

var (
	addSheets = views.DefineForm[sheets]("sheets")
	addSheet  = views.DefineForm[sheet]("sheet")
)

type sheet struct {
	File actors.File `json:"file" max:"1KB"`
	Page int         `json:"page"`
}

type sheets struct {
	Files []actors.File `json:"file" max:"1KB" count:"4"`
}

func acceptAny[In any](http.ResponseWriter, *http.Request, In) (int, error) { return 0, nil }

func TestS36_EverythingThatRunsTheCheckHasOneRate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		live, checks := newLive(t, runtimetest.Open(t, tills).Runtime, func(c *web.Config) { c.MaxChecks = 3 }), 0
		check := web.CheckWith(func(*http.Request, sheet, *actors.Problems) error { checks++; return nil })
		s := &ticketSite{t: t, Handler: web.Handle(live, addSheet, acceptAny[sheet], web.Answer{Stay: true, Check: check, Editable: []string{"file", "page"}})}
		wrong := url.Values{"page": {"many"}}
		for _, kind := range []string{"submit", "validation", "next step"} {
			s.sendKind(kind, "/", wrong, asScript)
		}
		wantAnswer(t, "validation", s.sendKind("validation", "/", wrong, asScript), 429, "The limit is 3 times")
		wantAnswer(t, "next step", s.sendKind("next step", "/", wrong, asScript), 429, "The limit is 3 times")
		wantAnswer(t, "a wrong submit", s.send("/", wrong, asScript), 422, "whole number")
		wantAnswer(t, "a valid submit", s.send("/", url.Values{"page": {"1"}}, asScript), 200, "")
		if checks != 3 {
			t.Errorf("the check has run %d times", checks)
		}
		time.Sleep(10 * time.Second)
		wantAnswer(t, "later", s.sendKind("validation", "/", wrong, asScript), 200, "")
	})
}

// uploadsUntilRefused uploads files until one is refused for the quota, and returns how many were stored.
func (s *ticketSite) uploadsUntilRefused(h header) int {
	s.t.Helper()
	for n := range 300 {
		if w := s.sendKind("upload", "/", nil, h); w.Code != 200 {
			wantAnswer(s.t, "an upload", w, 422, " MB. Please try again")
			return n
		}
	}
	return 300
}

func TestS36_UnusedUploadsOfAVisitorAreLimited(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rt, dir := runtimetest.Open(t, tills).Runtime, t.TempDir()
		process := func(limit int64) *web.Live {
			return newLive(t, rt, func(c *web.Config) {
				c.Files, c.MaxUnusedBytes = files.Dir(dir), limit
				c.Address = func(r *http.Request) string { return r.Header.Get("X-Address") }
			})
		}
		site := func(live *web.Live) *ticketSite {
			return &ticketSite{t: t, Handler: web.Handle(live, addSheet, acceptAny[sheet], web.Answer{Stay: true, Editable: []string{"file", "page"}})}
		}
		want := func(what string, got, want int) {
			t.Helper()
			if got != want {
				t.Errorf("%s: %d uploads were taken, want %d", what, got, want)
			}
		}
		s, other, visitor := site(process(5e6)), site(process(0)), with(asScript, "X-Address", "a")
		here, elsewhere := s.upload("/", nil, visitor), s.upload("/", nil, visitor)
		want("at first", s.uploadsUntilRefused(visitor), 3)
		want("in a new session", s.uploadsUntilRefused(with(visitor, "X-Session", "new")), 0)
		want("from another address", s.uploadsUntilRefused(with(visitor, "X-Address", "b")), 5)

		wantAnswer(t, "a submit", s.send("/", here, visitor), 200, "")
		want("after a submit", s.uploadsUntilRefused(visitor), 1)
		wantAnswer(t, "a submit", other.send("/", elsewhere, visitor), 200, "")
		time.Sleep(6 * time.Second)
		want("after a submit to another process", s.uploadsUntilRefused(visitor), 1)
		time.Sleep(time.Hour)
		want("after an hour", s.uploadsUntilRefused(visitor), 5)

		want("by default", other.uploadsUntilRefused(visitor), 200)
		many := &ticketSite{t: t, Handler: web.Handle(process(1), addSheets, acceptAny[sheets], web.Answer{Stay: true, Editable: []string{"file"}})}
		want("if the tags allow more", many.uploadsUntilRefused(visitor), 8)
	})
}

type attachedRows struct {
	Rows []sheet `json:"rows"`
}

var addAttachedRows = views.DefineForm[attachedRows]("attached_rows")

func TestS36_DescriptionsOfAProbeAreParsedOnce(t *testing.T) {
	live := newLive(t, runtimetest.Open(t, tills).Runtime, func(c *web.Config) { c.Files = files.Dir(t.TempDir()) })
	h := web.Handle(live, addAttachedRows, acceptAny[attachedRows], web.Answer{Stay: true})
	allocated := func(end string) uint64 {
		const part = "--b\r\nContent-Disposition: form-data; name="
		var text strings.Builder
		text.WriteString(part + "_ls_files\r\n\r\n[" + strings.Repeat(" ", 500_000) + end + "\r\n")
		for i := range 300 {
			fmt.Fprintf(&text, "%srows.%d.file; filename=a.txt\r\n\r\nx\r\n", part, i)
		}
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		w := post(t, h, "/", text.String()+"--b--", with(asScript, "Content-Type", "multipart/form-data; boundary=b", "Lockstep-Upload", "probe"))
		runtime.ReadMemStats(&after)
		wantAnswer(t, "a probe", w, 200, "handles")
		return after.TotalAlloc - before.TotalAlloc
	}
	if valid, broken := allocated("]"), allocated(""); broken > 4*valid {
		t.Errorf("a probe allocates %d bytes, and %d if its JSON is broken", valid, broken)
	}
}

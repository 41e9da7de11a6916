package web_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/testdata/club"
)

func TestS3_HandlersAnswerAlikeAndAskThePolicy(t *testing.T) {
	requests := map[string]actors.Request{
		"/join":  {Type: "club", ID: "c", Operation: "join"},
		"/apply": {Type: actors.FormRequest, ID: "/apply", Operation: "apply"},
	}
	for path, want := range requests {
		s := newClubSite(t, web.Answer{NextFor: func(_ *http.Request, n any) string { return fmt.Sprint("/members/", n) }})
		if w := post(t, s, path, validMember, ada); w.Code != 303 || w.Header().Get("Location") != "/members/1" {
			t.Errorf("%s, browser: %d %v", path, w.Code, w.Header())
		}
		want.Input = club.Member{Name: "Ada", Age: 36, AddedBy: "ada"}
		if fmt.Sprint(s.asked) != fmt.Sprint([]actors.Request{want}) {
			t.Errorf("%s: the policy was asked about %+v, want %+v", path, s.asked, want)
		}
		if got := body(post(t, s, path, "name=Bob&age=36", asScript)); got != `{"next":"/members/2"}`+"\n" {
			t.Errorf("%s, script: %s", path, got)
		}
		if got := body(post(t, s, path, `{"name":"Cyd","age":36}`, asProgram)); got != `{"result":3}`+"\n" {
			t.Errorf("%s, program: %s", path, got)
		}
		for _, entries := range []string{"name=Dan&age=36", "name=D&age=3"} {
			if w := post(t, s, path, entries, header{"X-User": "mallory"}); w.Code != 403 || len(s.members()) != 3 {
				t.Errorf("%s, denied: %d, stored %v", path, w.Code, s.members())
			}
		}
	}
}

func TestS3_PagesWithAFormOrAFlashAreNotCached(t *testing.T) {
	s := newClubSite(t, stay)
	form := httptest.NewRecorder()
	s.live.Render(form, newRequest("GET", "/"), 200, club.Apply.Form("/apply"))
	for what, w := range map[string]*httptest.ResponseRecorder{"a form": form, "a flash": get(t, s, "/plain", nil)} {
		if got := w.Header().Get("Cache-Control"); got != "private, no-store" {
			t.Errorf("a page with %s and no Object has Cache-Control %q", what, got)
		}
	}
}

func TestS18_StayReturnsToThePageOfTheForm(t *testing.T) {
	s := newClubSite(t, stay)
	const page = "/join?tab=2"
	hidden := s.hidden(page, nil)
	afterRefusal := hiddenOf(parsed(t, body(post(t, s, "/join", hidden+"name=A", header{"Referer": "http://example.com/app" + page}))))
	for i, tc := range []struct{ name, hidden, referer, want string }{
		{"no Referer", hidden, "", page},
		{"a Referer that is cut", hidden, "http://example.com/", page},
		{"a proxy strips a prefix", hidden, "http://example.com/app" + page, "/app" + page},
		{"after a refusal", afterRefusal, "http://example.com/app/join", "/app" + page},
		{"a form without a key", "", "http://example.com/old", "/old"},
		{"the Referer of another site", "", "http://other.example/old", "/"},
		{"a path like another site", "", "http://example.com//other.example", "/"},
	} {
		entries := strings.Replace(tc.hidden, "_ls_key=", fmt.Sprint("_ls_key=", i), 1) + fmt.Sprint("age=36&name=Ada", i)
		if w := post(t, s, "/join", entries, header{"Referer": tc.referer}); w.Code != 303 || w.Header().Get("Location") != tc.want {
			t.Errorf("%s: %d to %q, want %q", tc.name, w.Code, w.Header().Get("Location"), tc.want)
		}
	}
	if got := body(post(t, s, "/join", validMember, asScript)); got != `{"next":""}`+"\n" {
		t.Errorf("the script gets %s", got)
	}
}

func TestS18_NextIsNotAnotherSiteByAccident(t *testing.T) {
	s := newClubSite(t, web.Answer{
		Next: "/home", NextFor: func(r *http.Request, _ any) string { return r.URL.Query().Get("next") }, Editable: []string{"name", "age"},
	})
	for i, tc := range []struct {
		next    string
		allowed bool
	}{
		{"//other.example", false}, {`/\other.example`, false}, {`\\other.example`, false}, {"/\t/other.example", false},
		{" //other.example", false}, {`/./\other.example`, false}, {`./\other.example`, false}, {`/a/../\other.example`, false},
		{"/a?back=//b", true}, {"https://pay.example/x", true},
	} {
		want := "/home"
		if tc.allowed {
			want = tc.next
		}
		s.log.Reset()
		address := "/apply?next=" + url.QueryEscape(tc.next)
		location := post(t, s, address, fmt.Sprint("age=36&name=Ada", i), nil).Header().Get("Location")
		next := replyOf(t, body(post(t, s, address, fmt.Sprint("age=36&name=Bob", i), asScript))).Next
		if location != want || next != want || strings.Contains(s.log.String(), "another site") == tc.allowed {
			t.Errorf("%q: to %q and %q, want %q; log: %s", tc.next, location, next, want, s.log.String())
		}
	}
}

// cookieOf returns the header with which a browser sends the cookie of a response back.
func cookieOf(w *httptest.ResponseRecorder) header {
	cookie, _, _ := strings.Cut(w.Header().Get("Set-Cookie"), ";")
	return header{"Cookie": cookie}
}

func TestS20_FlashIsShownOnceAndIsText(t *testing.T) {
	const message = "<b>Welcome</b>; 100% “yours”"
	s := newClubSite(t, web.Answer{Next: "/plain", Flash: message})
	for i, page := range []string{"/plain", "/join"} {
		for j, sender := range []header{nil, asScript} {
			cookie := cookieOf(post(t, s, "/join", fmt.Sprint("age=36&name=Ada", i, j), sender))
			for _, background := range []header{
				with(cookie, "Lockstep-Background", "1"), with(cookie, "Sec-Purpose", "prefetch;prerender"), with(cookie, "X-Sec-Purpose", "prefetch"),
				with(cookie, "Purpose", "prefetch"), with(cookie, "X-Moz", "prefetch"), with(cookie, "HX-Preloaded", "true"),
			} {
				if w := get(t, s, page, background); strings.Contains(body(w), "Welcome") || w.Header().Get("Set-Cookie") != "" {
					t.Errorf("a request with %v takes the message", background)
				}
			}
			w := get(t, s, page, cookie)
			parsed(t, body(w)).expect(t, "[role=status] > *", "", message)
			if deleted := w.Result().Cookies(); len(deleted) != 1 || deleted[0].MaxAge >= 0 {
				t.Errorf("%s leaves the cookie: %v", page, deleted)
			}
		}
	}
	w := post(t, newClubSite(t, web.Answer{Stay: true, Flash: message}), "/join", validMember, asScript)
	if replyOf(t, body(w)).Flash != message || w.Header().Get("Set-Cookie") != "" {
		t.Errorf("a page that stays gets %s and %v, want the message and no cookie", body(w), w.Header())
	}
	if w := post(t, s, "/join", "name=A", nil); w.Header().Get("Set-Cookie") != "" {
		t.Error("a refusal has the message of success")
	}
}

func TestS20_FlashNeedsOneOfTheKeys(t *testing.T) {
	other := []byte("another key of at least 32 bytes.")
	w := httptest.NewRecorder()
	newClubSite(t, stay).live.Flash(w, newRequest("GET", "/"), strings.Repeat("€", 5000))
	if size := len(w.Header().Get("Set-Cookie")); size > 4096 {
		t.Errorf("the cookie has %d bytes", size)
	}
	rotated := newClubSite(t, stay, func(c *web.Config) { c.Keys = [][]byte{other, testKeys[0]} })
	parsed(t, body(get(t, rotated, "/plain", cookieOf(w)))).expect(t, "[role=status]", "", strings.Repeat("€", 332)+"…")
	foreign := newClubSite(t, stay, func(c *web.Config) { c.Keys = [][]byte{other} })
	parsed(t, body(get(t, foreign, "/plain", cookieOf(w)))).expect(t, "[role=status]", "", "")
}

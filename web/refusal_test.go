package web_test

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/testdata/club"
)

var stay = web.Answer{Stay: true}

func TestS11_OneAnswerNamesAllWrongFields(t *testing.T) {
	s := newClubSite(t, stay)
	for _, path := range clubPaths {
		for _, tc := range []struct {
			body string
			h    header
			want string
		}{
			{"name=A&age=x&since=never", asScript, "age:invalid name:name_short since:invalid"},
			{`{"name":"A","age":3}`, asProgram, "age:too_young name:name_short"},
			{validMember + "&town=Atlantis&notes=unseen", asScript, "added_by:unseen town:far"},
			{validMember + "&guests.4.name=Bo&guests.4.age=x&guests.9.name=&guests.9.age=1", asScript, "guests.4.age:invalid guests.9.name:guest_name"},
		} {
			w := post(t, s, path, tc.body, tc.h)
			if e := replyOf(t, body(w)).Error; w.Code != 422 || fieldCodes(e.Fields) != tc.want || e.Field != e.Fields[0].Field || e.Message != e.Fields[0].Message {
				t.Errorf("%s %s: %d %s, want %s", path, tc.body, w.Code, body(w), tc.want)
			}
		}
	}
	if got := s.members(); len(got) != 0 {
		t.Errorf("stored: %v", got)
	}
}

func TestS12_FieldsShowTheirValues(t *testing.T) {
	s := newClubSite(t, stay)
	s.shown = club.Member{
		Name: `"><b>`, Age: 36, Password: "secret", Since: new(time.Date(2020, 2, 3, 0, 0, 0, 0, time.UTC)), News: true,
		Sports: []string{"golf"}, Plan: "year", Town: "Bad & Worse", Notes: "\n</textarea>", Guests: []club.Guest{{Name: "Bo", Age: 7}},
	}
	for _, path := range clubPaths {
		text := body(get(t, s, path, nil))
		page := parsed(t, text)
		page.expect(t, "input:not([type=hidden],[type=checkbox],[type=radio])", "value", `"><b>`, "36", "", "2020-02-03", "Bo", "7")
		page.expect(t, "[checked]", "name", "news", "sports", "plan")
		page.expect(t, "[checked][value]", "value", "golf", "year")
		page.expect(t, "option[selected]", "", "Bad  & Worse")
		page.expect(t, "textarea", "", "\n</textarea>")
		page.expect(t, "[aria-invalid],[data-ls-field],[data-ls-outcome],dialog[open]", "name")
		if strings.Contains(text, "secret") {
			t.Errorf("%s shows the password", path)
		}
	}
}

func TestS12_RefusedFormShowsEntriesAndErrorsAtFields(t *testing.T) {
	s := newClubSite(t, stay)
	s.shown = club.Member{Name: "Old", News: true, Sports: []string{"golf"}, Plan: "year", Guests: []club.Guest{{Name: "Gone"}}}
	for _, path := range clubPaths {
		w := post(t, s, path, s.hidden(path, nil)+"name=Ada&age=x&password=secret&since=never&sports=chess&plan=month&town=Atlantis&notes=a%0D%0Ab", nil)
		page := parsed(t, body(w))
		if w.Code != 422 || strings.Contains(body(w), "secret") {
			t.Errorf("%s: status %d, or the password is back: %s", path, w.Code, body(w))
		}
		page.expect(t, "input:not([type=hidden],[type=checkbox],[type=radio])", "value", "Ada", "x", "", "never")
		page.expect(t, "[checked]", "value", "chess", "month")
		page.expect(t, "option[selected]", "value", "Atlantis")
		page.expect(t, "textarea", "", "a\nb")
		page.expect(t, "[aria-invalid=true]", "name", "age", "since")
		page.expect(t, "[autofocus]", "name", "age")
		id := page.values("[data-ls-error=age]", "id")[0]
		page.expect(t, "[name=age]", "aria-describedby", id+" hint")
		atField, alert := page.values("[data-ls-error=age]", "")[0], strings.Join(page.values("[role=alert]", ""), "|")
		if !strings.Contains(atField, "“Age” must be a whole number") || !strings.HasPrefix(alert, "“Member since”") || strings.Contains(alert, "Age") {
			t.Errorf("%s: at the field: %q; the alert, which is for errors without a place: %q", path, atField, alert)
		}
		if path == "/join" {
			page.expect(t, "dialog[open]", "id", "join")
		}
		page = parsed(t, body(post(t, s, path, s.hidden(path, nil)+"name=A&age=20", nil)))
		page.expect(t, "[data-ls-error=name]", "", "Enter at least 3 letters.")
		page.expect(t, "[role=alert]", "")
	}
}

func TestS15_NoRefusalIsSilent(t *testing.T) {
	const full = "The club is full."
	otherPage := func(*http.Request) (templ.Component, error) { return club.Layout(), nil }
	brokenPage := func(*http.Request) (templ.Component, error) { return nil, http.ErrNoCookie }
	for _, tc := range []struct {
		name, entries, text, log string
		again                    web.PageFunc
	}{
		{"the page lacks the form", "&notes=full", full, "lacks the form", otherPage},
		{"the page fails", "&notes=full", full, http.ErrNoCookie.Error(), brokenPage},
		{"the form lacks the field", "&notes=unseen", "Ask a member to add you.", "field=added_by", nil},
	} {
		s := newClubSite(t, web.Answer{Stay: true, Again: tc.again})
		entries := s.hidden("/join", nil) + validMember + tc.entries
		w := post(t, s, "/join", entries, nil)
		parsed(t, body(w)).expect(t, "body [role=alert], h1", "", tc.text)
		if w.Code != 422 || !strings.Contains(s.log.String(), tc.log) {
			t.Errorf("%s: status %d, log: %s", tc.name, w.Code, s.log.String())
		}
		if got := replyOf(t, body(post(t, s, "/join", entries, asScript))).Error.Message; got != tc.text {
			t.Errorf("%s: the script gets %q", tc.name, got)
		}
	}
}

func TestS4_FormOfOneUserIsNotCarriedOutAsAnother(t *testing.T) {
	for _, path := range clubPaths {
		s := newClubSite(t, stay)
		ofAda := s.hidden(path, ada) + "name=Eve&age=36"
		for _, user := range []string{"bob", ""} {
			r := replyOf(t, body(post(t, s, path, ofAda, with(asScript, "X-User", user))))
			if r.Error.Code != web.CodeOtherUser || r.User == nil || (*r.User == "") != (user == "") {
				t.Errorf("%s as %q: %+v", path, user, r.Error)
			}
		}
		bob := header{"X-User": "bob"}
		if w := post(t, s, path, ofAda+"&ls:render=town", bob); w.Code != 422 {
			t.Errorf("%s: rendering again gives the form to another user without a word: %d", path, w.Code)
		}
		page := parsed(t, body(post(t, s, path, ofAda+"&since=never", bob)))
		page.expect(t, "[name=name]", "value", "Eve")
		if alert := page.values("[role=alert]", ""); len(alert) != 1 || !strings.Contains(alert[0], "another user") || len(s.members()) != 0 {
			t.Fatalf("%s: alert %q, stored %v", path, alert, s.members())
		}

		post(t, s, path, hiddenOf(page)+"name=Eve&age=36", bob)
		post(t, s, path, s.hidden(path, ada)+"name=Kim&age=36", with(ada, "X-Session", "later"))
		post(t, s, path, s.hidden(path, nil)+"name=Lou&age=36", ada)
		post(t, s, path, "_ls_key=order.12345678901&name=Max&age=36", ada)
		var got []string
		for _, m := range s.members() {
			got = append(got, m.Name+" by "+m.AddedBy)
		}
		if want := "Eve by bob, Kim by ada, Lou by ada, Max by ada"; strings.Join(got, ", ") != want {
			t.Errorf("%s: stored %q, want %q", path, got, want)
		}
	}
}

func TestS5_FieldsOfOtherMiddlewareCanBeIgnored(t *testing.T) {
	s := newClubSite(t, stay, func(c *web.Config) { c.IgnoredFields = []string{"gorilla.csrf.Token"} })
	for _, path := range clubPaths {
		if w := post(t, s, path, validMember+"&csrf_token=x", asScript); fieldCodes(replyOf(t, body(w)).Error.Fields) != "csrf_token:invalid" {
			t.Errorf("%s accepts a field that is not listed: %s", path, body(w))
		}
		if w := post(t, s, path, validMember+"&gorilla.csrf.Token=x&_charset_=UTF-8", nil); w.Code != 303 {
			t.Errorf("%s: %d %s", path, w.Code, body(w))
		}
	}
}

func TestS32_FormIsRenderedAgainWithItsEntriesAndStoresNothing(t *testing.T) {
	s := newClubSite(t, stay)
	s.shown.Guests = []club.Guest{{Name: "Bo", Age: 7}, {Name: "Cy", Age: 8}}
	const guests = "[name^=guests]"
	for _, path := range clubPaths {
		entries := s.hidden(path, nil) + validMember + "&guests.0.name=Bob&guests.0.age=x"
		w := post(t, s, path, entries+"&guests.1.name=Cy&guests.1.age=8&ls:render=remove:guests.0", nil)
		page := parsed(t, body(w))
		page.expect(t, guests, "name", "guests.1.name", "guests.1.age")
		page.expect(t, "[name=name]", "value", "Ada")
		page.expect(t, "[role=alert],[aria-invalid]", "")

		page = parsed(t, replyOf(t, body(post(t, s, path, entries+"&ls:render=add:guests", asScript))).Page)
		page.expect(t, guests, "value", "Bob", "x", "", "0")
		page.expect(t, "button", "value", "remove:guests.0", "remove:guests.2", "add:guests") // the index 1 is that of Cy (S39)
		if w.Code != 200 || len(s.members()) != 0 {
			t.Errorf("%s: status %d, stored %v", path, w.Code, s.members())
		}
	}
}

func TestErrorsAtFieldsAreTranslated(t *testing.T) {
	german := map[string]string{
		"Please enter a value for “{label}”.": "Bitte „{label}“ ausfüllen.", "Age": "Alter", "Enter at least 3 letters.": "Zu kurz.",
	}
	s := newClubSite(t, stay, func(c *web.Config) {
		c.Language = func(*http.Request) string { return "de" }
		c.Translate = func(_, text string) string { return german[text] }
	})
	page := parsed(t, body(post(t, s, "/join", s.hidden("/join", nil)+"name=A&age=", nil)))
	page.expect(t, "[data-ls-error][id]", "", "Zu kurz.", "Bitte „Alter“ ausfüllen.")
}

func TestAgainKnowsThePageOfTheForm(t *testing.T) {
	var pages []string
	s := newClubSite(t, web.Answer{Stay: true, Again: func(r *http.Request) (templ.Component, error) {
		pages = append(pages, web.PageURL(r).String())
		return club.JoinPage(club.Member{}), nil
	}})
	entries := s.hidden("/join?tab=2", nil) + "name=A"
	post(t, s, "/join", entries, nil)
	post(t, s, "/join", entries, asScript)
	if got := strings.Join(pages, " "); got != "/join?tab=2 /here?tab=1" {
		t.Errorf("pages: %s", got)
	}
}

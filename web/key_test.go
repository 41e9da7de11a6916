package web_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
)

var errClosedTicket = actors.Reject("closed", "This ticket is closed.")

func TestS34_StoredSubmitIsNeverAnsweredAsRefused(t *testing.T) {
	for _, dialect := range memoDialects {
		t.Run(dialect, func(t *testing.T) {
			s, ada, stored := newTicketSite(t, dialect), as("ada", "1"), 0
			for _, path := range keyedPaths {
				for _, tc := range []struct {
					name   string
					change func(values url.Values, h header)
					status int
					part   string
				}{
					{"a fill function rejects", func(url.Values, header) { s.fillErr = errClosedTicket }, 200, `"next"`},
					{"Validate rejects", func(url.Values, header) { s.isStrict = true }, 200, `"next"`},
					{"a fill function rejects other entries", func(v url.Values, _ header) { v.Set("text", "other"); s.fillErr = errClosedTicket }, 409, "This ticket is closed."},
					{"the handle is not valid", func(v url.Values, _ header) { v.Set("file", "expired") }, 409, `"not_known"`},
					{"the user has signed out", func(_ url.Values, h header) { h["X-User"] = "" }, 409, "signed out"},
					{"Validate rejects other entries", func(v url.Values, _ header) { v.Set("text", "") }, 422, `"key_used"`},
				} {
					s.fillErr, s.isStrict = nil, false
					values, h := s.upload(path, s.newForm(ada), ada), with(ada)
					wantAnswer(t, path, s.send(path, values, h), 200, "")
					stored++
					tc.change(values, h)
					wantAnswer(t, path+": "+tc.name, s.send(path, values, h), tc.status, tc.part)
					s.wantStored(stored, stored)
				}
			}
		})
	}
}

func TestS34_RefusalWithAnUnusedKeyStoresNothingAndLeavesTheKeyUsable(t *testing.T) {
	s, ada := newTicketSite(t, "sqlite"), as("ada", "1")
	for i, path := range keyedPaths {
		values := s.newForm(ada)
		s.fillErr = errClosedTicket
		if w := s.send(path, values, ada); w.Code != 422 || strings.Contains(w.Body.String(), "unchecked") {
			t.Errorf("%s: %d %s", path, w.Code, w.Body)
		}
		s.fillErr = nil
		wantAnswer(t, path, s.send(path, values, ada), 200, "")
		s.wantStored(i+1, 0)
	}
}

func TestS34_RefusalSaysIfTheKeyCouldNotBeLookedUp(t *testing.T) {
	s := newTicketSite(t, "sqlite")
	s.targetErr = errClosedTicket
	wantAnswer(t, "the target rejects", s.send("/action", s.newForm(asScript), asScript), 422, `"unchecked":true`)
}

func TestS34_BrowserWithoutScriptKeepsItsEntriesIfTheSubmitIsNotKnown(t *testing.T) {
	s, ada := newTicketSite(t, "sqlite"), withoutScript(as("ada", "1"))
	values := s.newForm(ada)
	wantAnswer(t, "first", s.sendFile("/write", values, "content", ada), 303, "")
	s.fillErr = errClosedTicket
	w := s.sendFile("/write", values, "content", ada)
	wantAnswer(t, "repeat", w, 409, secretOfPage)
	wantAnswer(t, "repeat", w, 409, "your entries may be saved")
	s.wantStored(1, 1)
}

func TestS35_RepeatAfterAnotherSignInIsStoredOnce(t *testing.T) {
	for _, dialect := range memoDialects {
		t.Run(dialect, func(t *testing.T) {
			s, stored := newTicketSite(t, dialect), 0
			for _, path := range keyedPaths {
				// The first request can also come from another session than the page.
				for _, first := range []header{as("ada", "1"), as("ada", "2")} {
					values := s.upload(path, s.newForm(as("ada", "1")), first)
					for _, h := range []header{first, as("ada", "3"), as("ada", "1")} {
						wantAnswer(t, path+" with a handle", s.send(path, values, h), 200, `"next"`)
					}
					ofPage, ofProgram := s.newForm(as("ada", "1")), url.Values{"text": {"hello"}}
					for _, h := range []header{first, as("ada", "3"), as("ada", "1")} {
						wantAnswer(t, path+" with a file", s.sendFile(path, ofPage, "content", h), 200, `"next"`)
						wantAnswer(t, path+" of a program", s.sendFile(path, ofProgram, "content", with(h, "Idempotency-Key", fmt.Sprint(stored))), 200, `"next"`)
					}
					stored += 3
					s.wantStored(stored, stored)
				}
			}
		})
	}
}

func TestS35_RequestsOfTwoSessionsAtOnceAreStoredOnce(t *testing.T) {
	s := newTicketSite(t, "postgres")
	for _, path := range keyedPaths {
		var all sync.WaitGroup
		for session := range 8 {
			all.Go(func() {
				h := with(as("ada", fmt.Sprint(session)), "Idempotency-Key", "k")
				wantAnswer(t, path, s.sendFile(path, url.Values{"text": {"hello"}}, "content", h), 200, "")
			})
		}
		all.Wait()
	}
	s.db.wantRows(t, "memos", 1)
	s.db.wantRows(t, "lockstep_messages", 1)
}

func TestS35_KeyOfOnePersonIsNotThatOfAnother(t *testing.T) {
	s := newTicketSite(t, "sqlite")
	values := s.newForm(as("ada", "secret-session"))
	start, _, _ := strings.Cut(values.Get("_ls_key"), ".")
	values.Set("_ls_key", start) // without the user's tag, as after the refusal of another user
	for i, h := range []header{as("ada", "secret-session"), as("bob", "1"), as("", "1"), as("", "2")} {
		wantAnswer(t, "a submit", s.send("/write", values, h), 200, "")
		s.wantStored(i+1, 0)
	}
	s.db.wantRows(t, "lockstep_writes WHERE result LIKE '%secret-session%'", 0)
}

func TestS35_FormCostsOneCommitAndADeniedVisitorNone(t *testing.T) {
	s, ada := newTicketSite(t, "sqlite"), as("ada", "1")
	wantAnswer(t, "ada", s.send("/write", s.newForm(ada), ada), 200, "")
	wantAnswer(t, "mallory", s.send("/write", url.Values{"zzz": {"1"}, "_ls_key": {"k"}}, as("mallory", "1")), 422, "")
	s.db.wantRows(t, "lockstep_writes", 1)
}

// unreachableStore refuses to write while it is down. It still reads, as if the connection had broken after the lookup of the key.
type unreachableStore struct {
	*sqlite.Store
	isDown atomic.Bool
}

var errRefusedConnection = errors.New("connection refused")

func (s *unreachableStore) Flush(ctx context.Context, f *store.Flush) error {
	if s.isDown.Load() {
		return errRefusedConnection
	}
	return s.Store.Flush(ctx, f)
}

func (s *unreachableStore) WriteRows(ctx context.Context, w store.RowsWrite) (store.Written, error) {
	if isLookup := w.Digest == ""; s.isDown.Load() && !isLookup {
		return store.Written{}, fmt.Errorf("%w: %w", store.ErrTransient, errRefusedConnection)
	}
	return s.Store.WriteRows(ctx, w)
}

// countingFiles counts the copies that a file store makes.
type countingFiles struct {
	files.Store
	copies int
}

func (c *countingFiles) Copy(ctx context.Context, from, to string) error {
	c.copies++
	return c.Store.Copy(ctx, from, to)
}

func TestS25_FileIsDeletedIfNothingCanHaveCommittedAndARepeatMakesNoCopy(t *testing.T) {
	s := newTicketSite(t, "sqlite")
	db, counted := &unreachableStore{Store: s.rt.store.(*sqlite.Store)}, &countingFiles{Store: files.Dir(s.files)}
	mustWork(t, s.rt.Close())
	var err error
	s.rt.Runtime, err = runtime.Open(t.Context(), db, runtime.Config{Types: []actors.AnyType{tickets}, Policy: actors.InsecureAllowAll()})
	mustWork(t, err)
	s.serve(s.rt.Runtime, func(c *web.Config) { c.Files = counted })
	for i, path := range keyedPaths {
		values := s.newForm(asScript)
		db.isDown.Store(true)
		if w := s.sendFile(path, values, "content", asScript); w.Code < 500 {
			t.Errorf("%s: %d %s", path, w.Code, w.Body)
		}
		db.isDown.Store(false)
		s.wantStored(i, i)

		counted.copies = 0
		for range 2 {
			wantAnswer(t, path, s.sendFile(path, values, "content", asScript), 200, "")
		}
		if s.wantStored(i+1, i+1); counted.copies != 1 {
			t.Errorf("%s: a submit and its repeat have made %d copies", path, counted.copies)
		}
	}
}

func TestS34_EntryThatCannotBeReadIsNotTakenForARepeat(t *testing.T) {
	s, ada := newTicketSite(t, "sqlite"), as("ada", "1")
	for _, path := range keyedPaths {
		values := s.newForm(ada)
		wantAnswer(t, "without stars and file", s.send(path, values, ada), 200, "")
		wantAnswer(t, "a number", s.send(path, changed(values, "stars", "4,5x"), ada), 409, "whole number")
		wantAnswer(t, "a handle", s.send(path, changed(values, "file", "expired"), ada), 409, "choose it again")
		wantAnswer(t, "a file", s.sendFile(path, values, strings.Repeat("x", 2000), withoutScript(ada)), 409, "too large")
	}
}

func TestS35_RepeatAfterTheFirstSignInIsStoredOnce(t *testing.T) {
	s := newTicketSite(t, "sqlite")
	for _, stranger := range []header{as("", "1"), as("", "")} {
		for _, path := range keyedPaths {
			values := s.newForm(stranger)
			for _, h := range []header{stranger, as("ada", "2")} {
				wantAnswer(t, path, s.send(path, values, h), 200, "")
			}
		}
	}
	s.wantStored(4, 0)
}

func TestS35_RepeatIsStoredOnceAfterARestartWithoutKeys(t *testing.T) {
	withoutKeys := func(c *web.Config) { c.Keys = nil }
	s := newTicketSite(t, "sqlite", withoutKeys)
	for i, path := range keyedPaths {
		values := s.newForm(as("ada", "1"))
		wantAnswer(t, path, s.send(path, values, as("ada", "1")), 200, "")
		s.serve(s.rt.Runtime, withoutKeys)
		wantAnswer(t, path, s.send(path, values, as("ada", "2")), 200, "")
		s.wantStored(i+1, 0)
	}
}

func TestS34_PageKeepsAUsedKeyUntilItSaysThatTheEntriesDiffer(t *testing.T) {
	s, ada := newTicketSite(t, "sqlite"), withoutScript(as("ada", "1"))
	values := s.newForm(ada)
	wantAnswer(t, "first", s.send("/write", values, ada), 303, "")
	for _, tc := range []struct {
		name, value string
		isKept      bool
	}{{"stars", "many", true}, {"text", "", false}, {"text", "other", false}} {
		w := s.send("/write", changed(values, tc.name, tc.value), ada)
		if !strings.Contains(w.Body.String(), "may be saved") {
			t.Errorf("with %s=%s the page does not mention the first submit: %s", tc.name, tc.value, w.Body)
		}
		keys := parsed(t, body(w)).values("[name=_ls_key]", "value")
		if len(keys) != 1 || (keys[0] == values.Get("_ls_key")) != tc.isKept {
			t.Errorf("with %s=%s the page has the keys %q", tc.name, tc.value, keys)
		}
	}
}

func TestS36_KeysOfADeniedVisitorAreLookedUpAtALimitedRate(t *testing.T) {
	s := newTicketSite(t, "sqlite", func(c *web.Config) { c.MaxChecks = 1 })
	for range 100 { // a slow machine can begin several windows
		if s.send("/write", url.Values{"zzz": {"1"}, "_ls_key": {"k"}}, as("mallory", "1")).Code == 429 {
			return
		}
	}
	t.Error("no request has reached the limit")
}

// retryingRuntime repeats each call, by when the context has ended.
type retryingRuntime struct{ *runtime.Runtime }

func (r retryingRuntime) AskCall(ctx context.Context, c actors.Call) (json.RawMessage, error) {
	ctx, cancel := context.WithCancel(ctx)
	_, _ = r.Runtime.AskCall(ctx, c)
	cancel()
	return r.Runtime.AskCall(ctx, c)
}

func TestS25_FileStaysIfAWrapperRepeatsAStoredCallInVain(t *testing.T) {
	s := newTicketSite(t, "sqlite")
	s.serve(retryingRuntime{s.rt.Runtime})
	wantAnswer(t, "the submit", s.sendFile("/action", s.newForm(asScript), "content", asScript), 503, "")
	s.wantStored(1, 1)
}

func TestS44_OnlyTheScriptIsToldOfARepeat(t *testing.T) {
	s, ada := newTicketSite(t, "sqlite"), as("ada", "1")
	for _, path := range ticketPaths {
		for sender, h := range map[string]header{
			"script":  ada,
			"browser": withoutScript(ada),
			"program": with(withoutScript(ada), "Accept", "application/json"),
		} {
			values := s.newForm(ada)
			first, repeat := s.send(path, values, h), s.send(path, values, h)
			if first.Code >= 400 || strings.Contains(first.Body.String(), "repeated") {
				t.Errorf("%s, %s: the first answer is %d %s", path, sender, first.Code, first.Body)
			}
			want := first.Body.String()
			if sender == "script" && path != "/handle" { // Handle runs its function again
				want = `{"next":"","repeated":true}` + "\n"
			}
			if repeat.Code != first.Code || repeat.Body.String() != want {
				t.Errorf("%s, %s: the second answer is %d %s, want %d %s", path, sender, repeat.Code, repeat.Body, first.Code, want)
			}
		}
	}
}

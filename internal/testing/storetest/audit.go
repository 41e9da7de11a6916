package storetest

import (
	"encoding/json"
	"reflect"
	"strings"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

func (w *world) addAudit(e store.AuditEntry) store.AuditEntry {
	w.Helper()
	e.ID, e.Key = newID(), newID()
	stored, err := w.AddAudit(w.ctx(), e)
	w.must(err)
	return stored
}

// auditReasons returns the reasons of the entries of a page, in their order.
func (w *world) auditReasons(p store.AuditPage) string {
	w.Helper()
	list, err := w.AuditEntries(w.ctx(), p)
	w.must(err)
	var reasons strings.Builder
	for _, e := range list {
		reasons.WriteString(e.Reason)
	}
	return reasons.String()
}

var auditTests = []test{
	{"O6/an_audit_entry_is_read_as_written", func(w *world) {
		e := store.AuditEntry{
			ID: newID(), Key: "k", Operator: strings.Repeat("o", store.MaxAuditName), Via: "command", Kind: "change", Action: "tell", Resource: "instance",
			ResourceID: strings.Repeat("r", store.MaxAuditResourceID), Reason: "größer 🛒", Detail: "add", Arguments: json.RawMessage(`{"n":1}`), Outcome: "unknown",
		}
		first, err := w.AddAudit(w.ctx(), e)
		w.must(err)
		want(w, "outcome", first.Outcome, "unknown")
		want(w, "has the database's time", near(first.At, w.now()), true)
		e.Outcome, e.Summary, e.Result = "done", "accepted", json.RawMessage(`true`)
		w.must(w.FinishAudit(w.ctx(), e))
		got, err := w.AddAudit(w.ctx(), store.AuditEntry{ID: newID(), Key: "k"})
		w.must(err)
		if e.Key, e.At = "", first.At; !reflect.DeepEqual(got, e) {
			w.Errorf("got %+v, want %+v", got, e)
		}
	}},
	{"O7/audit_entries_with_one_key_are_stored_once", func(w *world) {
		stores := []store.Store{w.Store, w.second(), w.second()}
		got, errs := make([]store.AuditEntry, len(stores)), make([]error, len(stores))
		var all sync.WaitGroup
		for i, s := range stores {
			all.Go(func() { got[i], errs[i] = s.AddAudit(w.ctx(), store.AuditEntry{ID: newID(), Key: "k", Reason: "a"}) })
		}
		all.Wait()
		for i := range stores {
			w.must(errs[i])
			want(w, "id", got[i].ID, got[0].ID)
		}
		want(w, "entries", w.auditReasons(store.AuditPage{Limit: 9}), "a")
	}},
	{"O2/the_audit_log_is_filtered_paged_and_pruned", func(w *world) {
		w.addAudit(store.AuditEntry{Reason: "a", Operator: "mara", Kind: "change", Action: "pause", ResourceID: "cart/1"})
		w.addAudit(store.AuditEntry{Reason: "b", Operator: "jon", Kind: "refusal", Action: "pause", ResourceID: "cart/2"})
		w.advance(time.Hour)
		c := w.addAudit(store.AuditEntry{Reason: "c", Operator: "jon", Kind: "change", Action: "resume", ResourceID: "cart/1"})
		for p, reasons := range map[store.AuditPage]string{
			{Limit: 2}: "cb",
			{Limit: 9, Before: store.Position{At: c.At, ID: c.ID}}: "ba",
			{Limit: 9, Since: c.At}:                                "c",
			{Limit: 9, Operator: "jon"}:                            "cb",
			{Limit: 9, Action: "pause"}:                            "ba",
			{Limit: 9, Kind: "refusal"}:                            "b",
			{Limit: 9, ResourceID: "cart/1"}:                       "ca",
			{Limit: 9, ResourceID: "cart/1", Operator: "mara"}:     "a",
		} {
			if got := w.auditReasons(p); got != reasons {
				w.Errorf("%+v: got %q, want %q", p, got, reasons)
			}
		}
		for _, left := range []string{"cb", "c", "c"} {
			_, err := w.ForgetAudit(w.ctx(), time.Hour, 1)
			w.must(err)
			want(w, "left", w.auditReasons(store.AuditPage{Limit: 9}), left)
		}
	}},
}

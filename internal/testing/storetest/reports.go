package storetest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

// watched checks what a process finds out about the watches of the others.
func (w *world) watched(self, questions string) {
	w.Helper()
	list, err := w.Watches(w.ctx(), self)
	w.must(err)
	want(w, "questions", fmt.Sprintf("%s", list), "["+questions+"]")
	found := w.recover(self)
	want(w, "watched", found.Watched, questions != "")
	want(w, "dead processes", len(found.Processes), 0)
}

func (w *world) reports(age time.Duration) map[string]store.Report {
	w.Helper()
	all, err := w.Reports(w.ctx(), w.now().Add(-age))
	w.must(err)
	return all
}

var reportTests = []test{
	{"O1/a_watch_is_found_by_recovery_until_it_ends", func(w *world) {
		w.register(w.Store, "p")
		w.register(w.Store, "q")
		w.watched("p", "")
		w.must(w.Watch(w.ctx(), "q", 30*time.Second, json.RawMessage(`"ä"`)))
		w.watched("p", `"ä"`)
		w.watched("q", "")
		w.advance(31 * time.Second)
		w.watched("p", "")
		w.must(w.Watch(w.ctx(), "q", 30*time.Second, json.RawMessage(`null`)))
		w.watched("p", `null`)
		_, err := w.Leave(w.ctx(), "q")
		w.must(err)
		w.watched("p", "")
	}},
	{"O16/a_report_is_any_bytes_and_is_deleted_with_its_process", func(w *world) {
		data := bytes.Repeat([]byte{0, 0xff, '\'', '\\'}, 16<<10)
		for _, id := range []string{"p", "q"} {
			w.register(w.Store, id)
			w.must(w.WriteReport(w.ctx(), id, []byte("first")))
		}
		w.advance(2 * time.Hour)
		w.must(w.WriteReport(w.ctx(), "q", data))
		recent := w.reports(time.Hour)
		want(w, "recent reports", len(recent), 1)
		want(w, "as written", bytes.Equal(recent["q"].Data, data), true)
		want(w, "written now", near(recent["q"].At, w.now()), true)
		_, err := w.Leave(w.ctx(), "q")
		w.must(err)
		w.recover("p")
		want(w, "after the process has stopped", len(w.reports(time.Hour)), 1)
		w.advance(8 * 24 * time.Hour)
		w.recover("p")
		left := w.reports(30 * 24 * time.Hour)
		want(w, "after it was forgotten", len(left), 1)
		want(w, "that of the other process", string(left["p"].Data), "first")
	}},
}

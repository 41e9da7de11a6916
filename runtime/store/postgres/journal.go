package postgres

import "github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"

var (
	journalInsert   = declare("JournalInsert")
	journalTrim     = declare("JournalTrim")
	journalReplaced = declare("JournalReplaced")
)

func (w *work) saveJournal(c *mailbox.Changes) {
	if list := c.Journal; len(list) > 0 {
		type row = mailbox.JournalRow
		w.exec(journalInsert,
			column(list, func(j row) string { return j.Instance }),
			column(list, func(j row) int64 { return j.Sequence }),
			column(list, func(j row) int64 { return j.ExpiresAt }),
			column(list, func(j row) string { return string(j.Entry) }))
	}
	if list := c.JournalTrim; len(list) > 0 {
		w.exec(journalTrim,
			column(list, func(p mailbox.Place) string { return p.Instance }),
			column(list, func(p mailbox.Place) int64 { return p.Sequence }))
	}
	if list := c.JournalReplaced; len(list) > 0 {
		w.exec(journalReplaced,
			column(list, func(p mailbox.Place) string { return p.Instance }),
			column(list, func(p mailbox.Place) int64 { return p.Sequence }))
	}
}

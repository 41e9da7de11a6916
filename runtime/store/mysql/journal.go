package mysql

import "github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"

var (
	journalInsert = declare("JournalInsert")
	journalTrim   = declare("JournalTrim")
	journalDelete = declare("JournalDelete")
)

func (w *work) saveJournal(c *mailbox.Changes) error {
	if len(c.Journal) == 0 {
		return nil
	}
	inserted, trimmed := &rows{statement: journalInsert}, &rows{statement: journalTrim}
	for _, j := range c.Journal {
		inserted.add(j.Instance, j.Sequence, j.ExpiresAt, j.Entry)
	}
	for _, p := range c.JournalTrim {
		trimmed.add(p.Instance, p.Sequence)
	}
	replaced := &rows{statement: journalDelete}
	for _, p := range c.JournalReplaced {
		replaced.add(p.Instance, p.Sequence)
	}
	return w.writeAll(inserted, trimmed, replaced)
}

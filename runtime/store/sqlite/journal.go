package sqlite

import "github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"

var (
	journalInsert   = declare("JournalInsert")
	journalTrim     = declare("JournalTrim")
	journalReplaced = declare("JournalReplaced")
)

func (w *work) saveJournal(c *mailbox.Changes) error {
	for _, j := range c.Journal {
		if _, err := w.exec(journalInsert, j.Instance, j.Sequence, j.ExpiresAt, j.Entry); err != nil {
			return err
		}
	}
	for _, p := range c.JournalTrim {
		if _, err := w.exec(journalTrim, p.Instance, p.Sequence); err != nil {
			return err
		}
	}
	for _, p := range c.JournalReplaced {
		if _, err := w.exec(journalReplaced, p.Instance, p.Sequence); err != nil {
			return err
		}
	}
	return nil
}

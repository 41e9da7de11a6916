package postgres

import "github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"

var (
	pausedInsert = declare("PausedInsert")
	pausedDelete = declare("PausedDelete")
)

// savePaused adds an instance to the list of the paused ones, or removes it.
func (w *work) savePaused(i *mailbox.Instance) {
	if i.Paused != 0 {
		w.exec(pausedInsert, i.ID, i.Paused)
	} else {
		w.exec(pausedDelete, []string{i.ID})
	}
}

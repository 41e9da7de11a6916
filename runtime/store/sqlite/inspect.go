package sqlite

import "github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"

var (
	pausedInsert = declare("PausedInsert")
	pausedDelete = declare("PausedDelete")
)

// savePaused adds an instance to the list of the paused ones, or removes it.
func (w *work) savePaused(i *mailbox.Instance) (err error) {
	if i.Paused != 0 {
		_, err = w.exec(pausedInsert, i.ID, i.Paused)
	} else {
		_, err = w.exec(pausedDelete, list([]string{i.ID}))
	}
	return err
}

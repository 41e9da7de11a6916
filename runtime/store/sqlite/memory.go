package sqlite

import (
	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

// maxRemembered limits the rows in a memory.
const maxRemembered = 1024

// memory has rows of instances as the last flushes left them, so that the next flush does not read them again. It passes from one
// flush to the next. Any other transaction discards it, whether of this connection or of another one.
type memory struct {
	dataVersion int64 // changes when another connection commits
	instances   map[string]*mailbox.Instance
}

// flushWithMemory is flush for a transaction that does nothing else.
func (w *work) flushWithMemory(f *store.Flush) error {
	if w.store.shared != nil { // the application writes on the same connection, which does not change the data version
		return w.flush(f)
	}
	r, _, err := w.first(dataVersion)
	if err != nil {
		return err
	}
	w.memory = w.lastMemory
	if m := w.memory; m == nil || m.dataVersion != r.int(0) || len(m.instances) > maxRemembered {
		w.memory = &memory{dataVersion: r.int(0), instances: map[string]*mailbox.Instance{}}
	}
	if err := w.flush(f); err != nil {
		return err
	}
	for id, i := range w.Instances() {
		if !i.Created { // otherwise its row was not needed
			w.memory.instances[id] = i.Copy()
		}
	}
	return nil
}

// recall adds an instance to the batch and reports whether it was remembered.
func (w *work) recall(id string) bool {
	if w.memory == nil {
		return false
	}
	i, ok := w.memory.instances[id]
	if ok {
		w.AddInstance(i)
	}
	return ok
}

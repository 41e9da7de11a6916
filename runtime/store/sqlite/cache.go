package sqlite

import (
	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

// maxCached limits the rows in an instanceCache.
const maxCached = 1024

// instanceCache has rows of instances as the last flushes left them, so that the next flush does not read them again. It passes from one
// flush to the next. Any other transaction discards it, whether of this connection or of another one.
type instanceCache struct {
	dataVersion int64 // changes when another connection commits
	instances   map[string]*mailbox.Instance
}

// flushWithCache is flush for a transaction that does nothing else.
func (w *work) flushWithCache(f *store.Flush) error {
	if w.store.shared != nil { // the application writes on the same connection, which does not change the data version
		return w.flush(f)
	}
	r, _, err := w.first(dataVersion)
	if err != nil {
		return err
	}
	w.cache = w.lastCache
	if c := w.cache; c == nil || c.dataVersion != r.int(0) || len(c.instances) > maxCached {
		w.cache = &instanceCache{dataVersion: r.int(0), instances: map[string]*mailbox.Instance{}}
	}
	if err := w.flush(f); err != nil {
		return err
	}
	for id, i := range w.Instances() {
		if !i.Created { // one that is still to be created was not inserted
			w.cache.instances[id] = i.Copy()
		}
	}
	return nil
}

// loadCached adds an instance to the batch and reports whether it was in the cache.
func (w *work) loadCached(id string) bool {
	if w.cache == nil {
		return false
	}
	i, ok := w.cache.instances[id]
	if ok {
		w.AddInstance(i)
	}
	return ok
}

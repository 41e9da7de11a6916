package sqlite

import (
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

// maxCached limits the rows in a rowCache.
const maxCached = 4096

// rowCache has rows as the last transactions left them, so that the next flush does not read them again. It passes from one call of withCache to
// the next. Any other transaction discards it, whether of this connection or of another one.
type rowCache struct {
	dataVersion int64 // changes when another connection commits
	instances   map[string]*mailbox.Instance
	effects     map[string]mailbox.Effect // claimed ones, until their attempt ends
}

// withCache runs do as the whole of a transaction. It must change instances only through the batch, and report the effects that it claims to
// cacheEffect.
func (w *work) withCache(do func() error) error {
	if w.store.shared != nil { // the application writes on the same connection, which does not change the data version
		return do()
	}
	r, _, err := w.first(dataVersion)
	if err != nil {
		return err
	}
	w.cache = w.lastCache
	if c := w.cache; c == nil || c.dataVersion != r.int(0) || len(c.instances)+len(c.effects) > maxCached {
		w.cache = &rowCache{dataVersion: r.int(0), instances: map[string]*mailbox.Instance{}, effects: map[string]mailbox.Effect{}}
	}
	if err := do(); err != nil {
		return err
	}
	for id, i := range w.Instances() {
		if !i.Created { // one that is still to be created was not inserted
			w.cache.instances[id] = i.Copy()
		}
	}
	return nil
}

// loadCachedInstance adds an instance to the batch and reports whether it was in the cache.
func (w *work) loadCachedInstance(id string) bool {
	if w.cache == nil {
		return false
	}
	i, ok := w.cache.instances[id]
	if ok {
		w.AddInstance(i)
	}
	return ok
}

// cacheEffect notes that the transaction has claimed an effect.
func (w *work) cacheEffect(id string, e mailbox.Effect) {
	if w.cache != nil {
		w.cache.effects[id] = e
	}
}

// uncacheEffect notes that the transaction changes a claimed effect.
func (w *work) uncacheEffect(id string) {
	if w.cache != nil {
		delete(w.cache.effects, id)
	}
}

// loadCachedEffect moves an effect whose attempt ends from the cache to the batch, and reports whether it was there.
func (w *work) loadCachedEffect(id string) bool {
	if w.cache == nil {
		return false
	}
	e, ok := w.cache.effects[id]
	if ok {
		w.AddEffect(id, e)
		w.uncacheEffect(id)
	}
	return ok
}

package writer

import "github.com/lockstep-go/lockstep/runtime/store"

func init() {
	storeMore = func(w *writer) {
		w.storeFormat2()
		must(w.db.Store.(store.RowWriter).WriteRows(w.ctx, Write("first")))
	}
}

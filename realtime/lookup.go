package realtime

import (
	"context"

	"github.com/lockstep-go/lockstep/internal/hub/preload"
)

// Lookup reads something that access rules need, such as a user or a membership, so that the regular checks of many open pages share one
// statement. Create it once, and call Get in a rule or a [Middleware]:
//
//	users := realtime.NewLookup(func(ctx context.Context, ids []string) (map[string]User, error) {
//		return readUsers(ctx, db, ids) // SELECT ... WHERE id IN (...)
//	})
//
//	user, err := users.Get(ctx, id)
//
// It is no cache. Just before the hub checks a group of pages, it reads the keys that their last checks have asked for. Each other call of
// Get reads its one key, as in a request, in a subscribe, or after a change of the tables of livequery.Query.RuleReads.
type Lookup[K comparable, V any] struct {
	reader preload.Reader
}

// NewLookup returns a Lookup. The function gets 1 to 64 different keys, and leaves out those that it does not find. The keys can belong
// to different visitors, so all that a value depends on must be in its key, and not in ctx. Visitors with equal keys share a value, and
// must not change it. The function is called concurrently.
func NewLookup[K comparable, V any](read func(ctx context.Context, keys []K) (map[K]V, error)) *Lookup[K, V] {
	if read == nil {
		panic("realtime: NewLookup needs a function that reads the values")
	}
	return &Lookup[K, V]{preload.Reader{Read: func(ctx context.Context, untyped []any) ([]any, error) {
		keys := make([]K, len(untyped))
		for i, key := range untyped {
			keys[i], _ = key.(K) // a nil interface becomes the zero value
		}
		found, err := read(ctx, keys)
		if err != nil {
			return nil, err
		}
		values := make([]any, len(untyped))
		for i, key := range untyped {
			typed, _ := key.(K) // read may have changed its slice
			values[i] = found[typed]
		}
		return values, nil
	}}}
}

// Get returns the value of a key, or the zero value if there is none. An error is that of the function: wrap it in actors.ErrUndecided.
func (l *Lookup[K, V]) Get(ctx context.Context, key K) (V, error) {
	found, err := l.reader.Get(ctx, key)
	value, _ := found.(V)
	return value, err
}

package writes

import (
	"context"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

const (
	// editTries is how often an edit runs at most.
	editTries = 30
	// sharedTries is how many of them run beside other edits of the form.
	sharedTries = 2
)

// EditForms has what a store knows about each form whose writes are edits. The zero value is ready, and safe for concurrent use.
type EditForms struct{ byName sync.Map }

// Of returns the form of an edit.
func (e *EditForms) Of(edit *store.Edit) *EditForm {
	form, ok := e.byName.Load(edit.Form)
	if !ok {
		form, _ = e.byName.LoadOrStore(edit.Form, &EditForm{})
	}
	return form.(*EditForm)
}

// EditForm is one form of EditForms.
type EditForm struct {
	// TookNoLock is for a driver whose isolation level depends on the function. It is a guess for the next edit.
	TookNoLock atomic.Bool

	running sync.RWMutex
}

// Retry calls try, which counts from 1, until that asks for no other call. It gives up after editTries, after the limit, and if ctx ends.
//
// Of several isolated edits that write the same row, only one commits in each round. So an edit that has lost twice runs while no other
// edit of its form does in this process. It holds no connection while it waits for that (E7).
func (f *EditForm) Retry(ctx context.Context, limit time.Duration, try func(n int) (again bool)) {
	end := time.Now().Add(limit)
	for n := 1; f.run(n, try) && n < editTries && time.Now().Before(end); n++ {
		select {
		case <-time.After(rand.N(time.Millisecond << min(n, 8))):
		case <-ctx.Done():
			return
		}
	}
}

func (f *EditForm) run(n int, try func(n int) bool) bool {
	var lock sync.Locker = &f.running
	if n <= sharedTries {
		lock = f.running.RLocker()
	}
	lock.Lock()
	defer lock.Unlock()
	return try(n)
}

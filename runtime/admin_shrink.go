package runtime

import (
	"context"
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/runtime/internal/retention"
)

const (
	// firstShrink and maxShrink are how many pages, usually of 4 KiB, a step of Shrink gives back. SQLite needs longer for a page the
	// more of them are unused, so the first steps are small.
	firstShrink = 10
	maxShrink   = 1000
)

// Shrunk is the size of a database file, in bytes.
type Shrunk struct {
	Before int64 `json:"before"`
	After  int64 `json:"after"`
	Unused int64 `json:"unused"` // what could not be given back
}

// Shrink gives the space of deleted rows back to the disk. Only a file of SQLite needs that. It works in short steps, between which
// others write. On an error Shrunk has the size reached so far.
//
// The time grows with the square of the unused space. If several GB are unused, stop the program and run VACUUM instead, which needs room for a copy
// of the remaining data. If the application created the file before Lockstep opened it, only VACUUM shrinks it, and the error says so.
func (a Admin) Shrink(ctx context.Context) (Shrunk, error) {
	x := action[Shrunk]{name: "shrink", resource: "runtime", summary: func(s Shrunk) string { return fmt.Sprintf("%d bytes freed", s.Before-s.After) }}
	return act(ctx, a, x, func() (Shrunk, error) { return a.shrink(ctx) })
}

func (a Admin) shrink(ctx context.Context) (Shrunk, error) {
	file := a.rt.store.Traits().File
	if file == nil {
		return Shrunk{}, fmt.Errorf("shrink: the %s server looks after its files itself", a.rt.store.Dialect())
	}
	size, err := file.Shrink(ctx, 0)
	s := Shrunk{Before: size.Bytes, After: size.Bytes, Unused: size.Unused}
	pace := retention.NewPace(firstShrink, maxShrink)
	for progress := true; err == nil && progress && s.Unused > 0; {
		began := time.Now()
		if size, err = file.Shrink(ctx, pace.Batch); err == nil {
			progress = size.Unused < s.Unused
			s.After, s.Unused = size.Bytes, size.Unused
		}
		err = pace.Done(ctx, time.Since(began), err)
	}
	if err != nil {
		return s, fmt.Errorf("shrink: %w", err)
	}
	return s, nil
}

package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/benchmarks/internal/starter"
)

const (
	saveInterval = 100 * time.Millisecond

	savedProduct = `{"name": "Saved %[1]d", "sku": "SAVED-%[1]d", "price": "12.50", "stock": 1, "status": "draft", "released": "2026-03-24", "category_id": %q}`
)

// saver is another user, who adds products to the table of the import.
type saver struct {
	stopped chan struct{}
	running sync.WaitGroup

	mu    sync.Mutex // guards the fields below
	waits []time.Duration
	err   error // of the first save that has failed
}

// startSaver begins each save when it is due, even if earlier ones still wait. The caller stops it.
func startSaver(ctx context.Context, user starter.Browser) *saver {
	s := &saver{stopped: make(chan struct{})}
	s.running.Go(func() {
		ticker := time.NewTicker(saveInterval)
		defer ticker.Stop()
		for number := 0; ; number++ {
			s.running.Go(func() { s.save(ctx, user, number) })
			select {
			case <-ticker.C:
			case <-s.stopped:
				return
			}
		}
	})
	return s
}

func (s *saver) save(ctx context.Context, user starter.Browser, number int) {
	began := time.Now()
	err := user.Post(ctx, "/products", fmt.Sprintf(savedProduct, number, firstCategory))
	wait := time.Since(began)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.waits, s.err = append(s.waits, wait), cmp.Or(s.err, err)
}

// stop waits for the saves that have begun, and returns the sorted times of all.
func (s *saver) stop() ([]time.Duration, error) {
	close(s.stopped)
	s.running.Wait()
	slices.Sort(s.waits)
	return s.waits, s.err
}

package bus

import (
	"context"
	"sync"
)

// InProcess is a Bus between runtimes of one process. Its zero value is ready.
type InProcess struct {
	once     sync.Once
	gatherer *Gatherer

	mu        sync.Mutex
	next      int
	listeners map[int]func(from string, hints []Hint)
}

var _ Bus = (*InProcess)(nil)

// Publish implements Bus.
func (b *InProcess) Publish(from string, hints ...Hint) {
	b.once.Do(func() { b.gatherer = NewGatherer(nil, b.send) })
	b.gatherer.Publish(from, hints...)
}

func (b *InProcess) send(_ context.Context, packet []byte) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, receive := range b.listeners {
		Deliver(packet, receive)
	}
	return nil
}

// Listen implements Bus.
func (b *InProcess) Listen(ctx context.Context, receive func(from string, hints []Hint)) error {
	b.mu.Lock()
	if b.listeners == nil {
		b.listeners = map[int]func(string, []Hint){}
	}
	b.next++
	id := b.next
	b.listeners[id] = receive
	b.mu.Unlock()
	defer func() {
		b.mu.Lock()
		delete(b.listeners, id)
		b.mu.Unlock()
	}()
	DeliverMissed(receive)
	<-ctx.Done()
	return nil
}

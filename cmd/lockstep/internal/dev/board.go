package dev

import (
	"crypto/rand"
	"sync"
)

// status is what the proxy and the pages know about the application.
type status struct {
	assets
	Run     string   `json:"run"`     // changes when the application has started; "" before the first time
	Compile *problem `json:"compile"` // why the folder does not compile
	Down    *problem `json:"down"`    // why no application answers
	Panic   *problem `json:"panic"`   // the last one of this run
	Panics  int      `json:"panics"`  // grows with each; a page ignores those from before it was requested

	Mistakes []*problem `json:"mistakes,omitempty"` // that the library has reported in this run

	app *process // nil while none listens
}

// assets has the digests of the files that a browser does not load again by itself.
type assets struct {
	Styles  string `json:"styles"`
	Scripts string `json:"scripts"`
}

// isStarting reports whether an application is about to answer.
func (s status) isStarting() bool {
	return s.app == nil && s.Down == nil && s.Compile == nil
}

// board holds the status. Any goroutine can use it.
type board struct {
	mu      sync.Mutex
	status  status
	changed chan struct{}
}

func newBoard() *board { return &board{changed: make(chan struct{})} }

// read returns the status, and a channel that is closed when it changes.
func (b *board) read() (status, <-chan struct{}) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.status, b.changed
}

func (b *board) change(f func(*status)) {
	b.mu.Lock()
	defer b.mu.Unlock()
	f(&b.status)
	close(b.changed)
	b.changed = make(chan struct{})
}

// compiled records why the folder does not compile, or with nil that it does.
func (b *board) compiled(p *problem) { b.change(func(s *status) { s.Compile = p }) }

func (b *board) restyled(a assets) { b.change(func(s *status) { s.assets = a }) }

// restarting makes requests wait, and clears all problems.
func (b *board) restarting() {
	b.change(func(s *status) { s.app, s.Compile, s.Down, s.Panic, s.Mistakes = nil, nil, nil, nil, nil })
}

func (b *board) started(app *process, a assets) {
	b.change(func(s *status) { s.app, s.Down, s.Run, s.assets = app, nil, rand.Text(), a })
}

func (b *board) down(p *problem) { b.change(func(s *status) { s.app, s.Down = nil, p }) }

func (b *board) panicked(p *problem) { b.change(func(s *status) { s.Panic, s.Panics = p, s.Panics+1 }) }

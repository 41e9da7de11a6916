package dev

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path/filepath"
	"time"

	"github.com/fsnotify/fsnotify"
)

// settleTime is how long a file must be left alone before its event is reported. An editor saves in several steps.
const settleTime = 100 * time.Millisecond

// watcher reports the changes in a folder and in all folders below it that it may read.
type watcher struct {
	root   string
	notify *fsnotify.Watcher
	stderr io.Writer
	events chan fsnotify.Event
}

// newWatcher starts to collect changes. The caller must call run, which releases the watcher.
func newWatcher(root string, stderr io.Writer) (*watcher, error) {
	notify, err := fsnotify.NewWatcher()
	if err != nil {
		return nil, err
	}
	w := &watcher{root: root, notify: notify, stderr: stderr, events: make(chan fsnotify.Event, 256)}
	if err := w.add(root); err != nil {
		return nil, errors.Join(err, notify.Close())
	}
	return w, nil
}

// add watches a folder and those below it. It names and skips a folder that it may not read, such as the volume of a database container.
func (w *watcher) add(top string) error {
	return filepath.WalkDir(top, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.IsDir() {
			return nil // it was removed meanwhile, or is a file
		}
		if path == w.root {
			return w.notify.Add(path)
		}
		if isSkipped(entry.Name()) {
			return fs.SkipDir
		}
		err = w.notify.Add(path)
		switch {
		case errors.Is(err, fs.ErrPermission):
			w.report(fmt.Errorf("skipping %s: %w", path, err))
			return fs.SkipDir
		case errors.Is(err, fs.ErrNotExist):
			return fs.SkipDir
		}
		return err
	})
}

// run sends each event after it has settled, until ctx ends.
func (w *watcher) run(ctx context.Context) {
	defer func() { _ = w.notify.Close() }()
	type change struct {
		name string
		op   fsnotify.Op
	}
	timers := map[change]*time.Timer{}
	for {
		select {
		case <-ctx.Done():
			return
		case err := <-w.notify.Errors:
			w.report(err)
		case event := <-w.notify.Events:
			if event.Has(fsnotify.Create) {
				w.report(w.add(event.Name))
			}
			key := change{event.Name, event.Op}
			if timer, ok := timers[key]; ok {
				timer.Reset(settleTime)
				continue
			}
			timers[key] = time.AfterFunc(settleTime, func() {
				select {
				case w.events <- event:
				case <-ctx.Done():
				}
			})
		}
	}
}

func (w *watcher) report(err error) {
	if err != nil {
		_, _ = fmt.Fprintln(w.stderr, "lockstep dev: watch:", err)
	}
}

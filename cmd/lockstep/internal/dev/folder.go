package dev

import (
	"context"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/fsnotify/fsnotify"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/gosource"
)

// maxRead is the size above which a file is compared by its time and size, and not by its content.
const maxRead = 1 << 20

// folder finds the files of which the application is built. An event of the watcher is only a reason to scan the folder again, so
// it does not matter how an editor saves, or in which order a folder and its files appear. Names are relative and have forward slashes.
type folder struct {
	root   string
	events chan fsnotify.Event
	close  func()

	files  map[string]string // of the last scan
	embeds []string          // the patterns of all go:embed directives
}

// watchFolder starts to watch root and the folders in it. The caller must call close.
func watchFolder(ctx context.Context, root string, stderr io.Writer) (*folder, error) {
	w, err := newWatcher(root, stderr)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(ctx)
	var running sync.WaitGroup
	running.Go(func() { w.run(ctx) })
	return &folder{root: root, events: w.events, close: func() {
		cancel()
		running.Wait()
	}}, nil
}

// isAffected reports whether an event, or one that waits behind it, can have changed the result of scan. Writes to a database have not.
func (f *folder) isAffected(event fsnotify.Event) bool {
	affected := f.concerns(event)
	for range len(f.events) {
		affected = f.concerns(<-f.events) || affected
	}
	return affected
}

func (f *folder) concerns(event fsnotify.Event) bool {
	rel, err := filepath.Rel(f.root, event.Name)
	if err != nil {
		return false
	}
	name := filepath.ToSlash(rel)
	if info, err := os.Stat(event.Name); err == nil && info.IsDir() {
		return event.Has(fsnotify.Create) && !isSkipped(info.Name())
	}
	for file := range f.files {
		if strings.HasPrefix(file, name+"/") { // its folder was moved away
			return true
		}
	}
	return isSource(name) || f.isEmbedded(name)
}

// scan returns a digest of each source file and each embedded file.
func (f *folder) scan() map[string]string {
	var names []string
	_ = fs.WalkDir(os.DirFS(f.root), ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil: // it was removed meanwhile, or the compiler cannot read it either
		case !entry.IsDir():
			names = append(names, name)
		case name != "." && isSkipped(entry.Name()):
			return fs.SkipDir
		}
		return nil
	})
	f.files, f.embeds = map[string]string{}, nil
	for _, name := range names {
		if isSource(name) {
			f.add(name)
		}
	}
	for _, name := range names {
		if !isSource(name) && f.isEmbedded(name) {
			f.add(name)
		}
	}
	return f.files
}

// add records the digest of a file, and the patterns that it embeds.
func (f *folder) add(name string) {
	file := filepath.Join(f.root, name)
	info, err := os.Stat(file)
	if err != nil || !info.Mode().IsRegular() {
		return
	}
	if info.Size() > maxRead && !isSource(name) {
		f.files[name] = fmt.Sprint(info.Size(), info.ModTime().UnixNano())
		return
	}
	content, err := os.ReadFile(file)
	if err != nil {
		return
	}
	f.files[name] = digest(content)
	if ext := path.Ext(name); ext != ".go" && ext != ".templ" {
		return
	}
	for _, pattern := range gosource.EmbedPatterns(content) {
		f.embeds = append(f.embeds, path.Join(path.Dir(name), strings.TrimPrefix(pattern, "all:")))
	}
}

// isEmbedded reports whether a go:embed directive names the file or a folder above it.
func (f *folder) isEmbedded(name string) bool {
	return !isTemporary(name) && !strings.HasSuffix(name, "_templ.go") && matchesAny(f.embeds, name)
}

// matchesAny reports whether a pattern matches the name or a folder above it.
func matchesAny(patterns []string, name string) bool {
	for ; name != "." && name != "/"; name = path.Dir(name) {
		if slices.ContainsFunc(patterns, func(pattern string) bool { ok, _ := path.Match(pattern, name); return ok }) {
			return true
		}
	}
	return false
}

func isSource(name string) bool {
	if isTemporary(name) || strings.HasSuffix(name, "_test.go") || strings.HasSuffix(name, "_templ.go") {
		return false
	}
	return slices.Contains([]string{".go", ".templ", ".css", ".js"}, path.Ext(name)) ||
		slices.Contains([]string{"go.mod", "go.sum", "go.work"}, path.Base(name))
}

// isTemporary reports whether a file has a name that editors use for locks and backups.
func isTemporary(name string) bool {
	base := path.Base(name)
	return strings.HasPrefix(base, ".") || strings.HasPrefix(base, "#") || strings.HasSuffix(base, "~")
}

// isSkipped reports whether a folder of this name is left out, as "templ generate" does.
func isSkipped(base string) bool {
	return base == "vendor" || base == "node_modules" || strings.HasPrefix(base, ".") || strings.HasPrefix(base, "_")
}

package files

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"syscall"
	"time"

	"github.com/lockstep-go/lockstep/web/internal/stall"
)

// Dir returns a Store that keeps files below a directory, which it creates when it is needed. Only the user of the process can
// read them. Processes that serve one site must share the directory.
//
// A copy is a hard link. On a file system without those, the content is written a second time.
func Dir(path string) Store { return dir(path) }

type dir string

// pathOf returns the path of an object or a folder.
func (d dir) pathOf(name string) (string, error) {
	local, err := filepath.Localize(name)
	if err != nil {
		return "", fmt.Errorf("object %q: %w", name, err)
	}
	return filepath.Join(string(d), local), nil
}

func (d dir) Put(_ context.Context, name string, content io.Reader) error {
	file, err := d.pathOf(name)
	if err != nil {
		return err
	}
	var f *os.File
	if err := inFolder(file, func() (err error) {
		f, err = os.OpenFile(file, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
		return err
	}); err != nil {
		return err
	}
	if _, err = io.Copy(f, content); err == nil {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close(), syncFolders(file)); err != nil {
		return errors.Join(err, remove(file))
	}
	return nil
}

func (d dir) Copy(ctx context.Context, from, to string) error {
	source, err1 := d.pathOf(from)
	target, err2 := d.pathOf(to)
	if err := errors.Join(err1, err2); err != nil {
		return err
	}
	err := inFolder(target, func() error { return os.Link(source, target) })
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		err = d.copyContent(ctx, from, target)
	}
	if err != nil {
		_ = os.Remove(filepath.Dir(target)) // if it is empty
		return err
	}
	return syncFolders(target)
}

// copyContent writes the copy beside its source and renames it, so that it appears whole.
func (d dir) copyContent(ctx context.Context, from, target string) error {
	content, err := d.Open(ctx, from)
	if err != nil {
		return err
	}
	defer func() { _ = content.Close() }()
	const folder = "lockstep-unused" // is swept, so nothing stays if the process dies
	name := path.Join(folder, rand.Text())
	if err := d.Put(ctx, name, stall.Reporting(ctx, content)); err != nil {
		return err
	}
	written := filepath.Join(string(d), name)
	if err := inFolder(target, func() error { return os.Rename(written, target) }); err != nil {
		return errors.Join(err, remove(written))
	}
	return nil
}

func (d dir) Open(_ context.Context, name string) (io.ReadSeekCloser, error) {
	file, err := d.pathOf(name)
	if err != nil {
		return nil, err
	}
	f, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	return f, nil
}

func (d dir) List(_ context.Context, folder string) ([]string, error) {
	entries, err := d.read(folder)
	var names []string
	for _, e := range entries {
		names = append(names, folder+"/"+e.Name())
	}
	return names, err
}

func (d dir) read(folder string) ([]fs.DirEntry, error) {
	at, err := d.pathOf(folder)
	if err != nil {
		return nil, err
	}
	entries, err := os.ReadDir(at)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return entries, err
}

func (d dir) Delete(_ context.Context, name string) error {
	file, err := d.pathOf(name)
	if err != nil {
		return err
	}
	return remove(file)
}

func (d dir) Sweep(ctx context.Context, folder string, before time.Time) error {
	entries, failure := d.read(folder)
	for _, e := range entries {
		if err := ctx.Err(); err != nil {
			return err
		}
		stall.Progress(ctx)
		info, err := e.Info()
		if err == nil && info.ModTime().Before(before) {
			err = d.Delete(ctx, folder+"/"+e.Name())
		}
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			failure = err
		}
	}
	return failure
}

// inFolder makes the folder of a file and calls create. It tries again if another process has removed the empty folder between the two.
func inFolder(file string, create func() error) (err error) {
	for range 20 {
		if err = os.MkdirAll(filepath.Dir(file), 0o700); err == nil {
			err = create()
		}
		if !errors.Is(err, fs.ErrNotExist) && !errors.Is(err, fs.ErrExist) {
			break
		}
	}
	return err
}

// remove removes a file, and its folder if that is empty.
func remove(file string) error {
	if err := os.Remove(file); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	_ = os.Remove(filepath.Dir(file))
	return nil
}

// syncFolders makes the names of a file and of its folder durable.
func syncFolders(file string) error {
	if runtime.GOOS == "windows" { // has no such call
		return nil
	}
	for _, folder := range []string{filepath.Dir(file), filepath.Dir(filepath.Dir(file))} {
		f, err := os.Open(folder)
		if err != nil {
			return err
		}
		err = f.Sync()
		_ = f.Close()
		if err != nil && !errors.Is(err, errors.ErrUnsupported) && !errors.Is(err, syscall.EINVAL) { // some file systems cannot
			return err
		}
	}
	return nil
}

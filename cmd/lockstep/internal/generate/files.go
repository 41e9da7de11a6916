package generate

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// file has a path in the application's folder.
type file struct {
	name    string
	content []byte
}

func (f file) isMigration() bool { return strings.HasPrefix(f.name, "migrations/") }
func (f file) isTest() bool      { return strings.HasSuffix(f.name, "_test.go") }

// withMigrationsLast orders files for writing, because "make dev" applies a migration as soon as it exists.
func withMigrationsLast(files []file) []file {
	var code, migrations []file
	for _, f := range files {
		if f.isMigration() {
			migrations = append(migrations, f)
		} else {
			code = append(code, f)
		}
	}
	return append(code, migrations...)
}

// write creates files, and then replaces others. It creates one of those that is missing. After an error, the folder is as it was.
func write(folder string, created []file, replaced ...file) (err error) {
	var done creations
	defer func() {
		if err != nil {
			err = errors.Join(err, done.undo())
		}
	}()
	var originals []file
	for _, f := range replaced {
		original, err := done.createBeside(filepath.Join(folder, f.name), f.content)
		if errors.Is(err, fs.ErrNotExist) {
			created = append([]file{f}, created...)
			continue
		}
		if err != nil {
			return err
		}
		originals = append(originals, original)
	}
	for _, f := range created {
		if err := done.create(filepath.Join(folder, f.name), f.content, 0o666); err != nil {
			return err
		}
	}
	for i, original := range originals {
		if err := os.Rename(original.name+".new", original.name); err != nil {
			return errors.Join(err, restore(originals[:i]))
		}
	}
	return nil
}

func restore(originals []file) error {
	var errs []error
	for _, f := range originals {
		errs = append(errs, os.WriteFile(f.name, f.content, 0o666))
	}
	return errors.Join(errs...)
}

// creations are the paths of new files and folders.
type creations []string

// createBeside stores the next content of a file under its name with ".new". It returns the file as it is, named by its real path.
func (c *creations) createBeside(path string, content []byte) (file, error) {
	target, err := filepath.EvalSymlinks(path)
	if err != nil {
		return file{}, err
	}
	info, err := os.Stat(target)
	if err != nil {
		return file{}, err
	}
	original, err := os.ReadFile(target)
	if err != nil {
		return file{}, err
	}
	return file{target, original}, c.create(target+".new", content, info.Mode())
}

// create fails if the file exists.
func (c *creations) create(path string, content []byte, mode fs.FileMode) error {
	c.createFolder(filepath.Dir(path))
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
	if err != nil {
		return err
	}
	*c = append(*c, path)
	_, err = f.Write(content)
	return errors.Join(err, f.Close())
}

// createFolder also creates the folders above. It reports no error, because a file in that folder then fails too.
func (c *creations) createFolder(path string) {
	if _, err := os.Lstat(path); !errors.Is(err, fs.ErrNotExist) || path == filepath.Dir(path) {
		return
	}
	c.createFolder(filepath.Dir(path))
	if os.Mkdir(path, 0o777) == nil {
		*c = append(*c, path)
	}
}

func (c *creations) undo() error {
	var errs []error
	for _, path := range slices.Backward(*c) {
		if err := os.Remove(path); !errors.Is(err, fs.ErrNotExist) { // it may have been renamed
			errs = append(errs, err)
		}
	}
	return errors.Join(errs...)
}

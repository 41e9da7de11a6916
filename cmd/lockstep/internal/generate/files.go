package generate

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// file has a path in the application's folder.
type file struct {
	name    string
	content []byte
}

// write creates files, and then replaces one. After an error, it removes what it has created.
func write(folder string, created []file, replaced file) (err error) {
	target, err := filepath.EvalSymlinks(filepath.Join(folder, replaced.name))
	if err != nil {
		return err
	}
	info, err := os.Stat(target)
	if err != nil {
		return err
	}
	var done creations
	defer func() {
		if err != nil {
			err = errors.Join(err, done.undo())
		}
	}()
	if err := done.create(target+".new", replaced.content, info.Mode()); err != nil {
		return err
	}
	for _, f := range created {
		if err := done.create(filepath.Join(folder, f.name), f.content, 0o666); err != nil {
			return err
		}
	}
	return os.Rename(target+".new", target)
}

// creations are the paths of new files.
type creations []string

// create fails if the file exists.
func (c *creations) create(path string, content []byte, mode fs.FileMode) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
	if err != nil {
		return err
	}
	*c = append(*c, path)
	_, err = f.Write(content)
	return errors.Join(err, f.Close())
}

func (c *creations) undo() error {
	var errs []error
	for _, path := range *c {
		errs = append(errs, os.Remove(path))
	}
	return errors.Join(errs...)
}

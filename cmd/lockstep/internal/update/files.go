package update

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// file has a path in the application's folder. A nil content means that it does not exist.
type file struct {
	name    string
	content []byte
}

func (app *application) path(name string) string { return filepath.Join(app.folder, name) }

func (app *application) has(name string) bool {
	_, err := os.Lstat(app.path(name))
	return !errors.Is(err, fs.ErrNotExist)
}

func (app *application) read(name string) ([]byte, error) { return os.ReadFile(app.path(name)) }

// write stores all files or none. It follows no link out of the application's folder.
func (app *application) write(files []file) (err error) {
	root, err := os.OpenRoot(app.folder)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, root.Close()) }()

	var previous []file
	for _, f := range files {
		content, err := root.ReadFile(f.name)
		if err == nil || errors.Is(err, fs.ErrNotExist) {
			previous = append(previous, file{f.name, content})
			err = f.store(root)
		}
		if err != nil {
			return errors.Join(fmt.Errorf("the update is undone, because %s cannot be written: %w", f.name, err), restore(root, previous))
		}
	}
	return nil
}

func restore(root *os.Root, files []file) error {
	var errs []error
	for _, f := range files {
		errs = append(errs, f.store(root))
	}
	return errors.Join(errs...)
}

func (f file) store(root *os.Root) error {
	if f.content == nil {
		if err := root.Remove(f.name); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		removeEmptyFolders(root, filepath.Dir(f.name))
		return nil
	}
	if err := root.MkdirAll(filepath.Dir(f.name), 0o777); err != nil {
		return err
	}
	return root.WriteFile(f.name, f.content, 0o666)
}

// removeEmptyFolders removes a folder and those above it, as long as they are empty. Git would not show that they have stayed.
func removeEmptyFolders(root *os.Root, folder string) {
	for ; folder != "."; folder = filepath.Dir(folder) {
		if info, err := root.Lstat(folder); err != nil || !info.IsDir() || root.Remove(folder) != nil {
			return
		}
	}
}

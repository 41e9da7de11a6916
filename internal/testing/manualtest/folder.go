package manualtest

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
)

var fileInDiff = regexp.MustCompile(`(?m)^\+\+\+ (.+)`)

// Follow stores the files of a page in a folder, and applies the page's diffs to the files there.
func Follow(folder, page string) error {
	files := Files{}
	for _, name := range fileInDiff.FindAllStringSubmatch(page, -1) {
		text, err := os.ReadFile(filepath.Join(folder, name[1]))
		if err != nil && !errors.Is(err, fs.ErrNotExist) { // the page may create the file
			return err
		}
		files[name[1]] = string(text)
	}
	for _, block := range Blocks(page) {
		if _, err := files.Apply(block); err != nil {
			return err
		}
	}
	return files.Write(folder)
}

// Write stores the files below a folder, which it creates if necessary.
func (files Files) Write(folder string) error {
	for name, text := range files {
		file := filepath.Join(folder, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o750); err != nil {
			return err
		}
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			return err
		}
	}
	return nil
}

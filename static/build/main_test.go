package main

import (
	"bytes"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"
)

func TestServedFilesAreBuiltFromTheCurrentModules(t *testing.T) {
	files, err := build("../src")
	if err != nil {
		t.Fatal(err)
	}
	committed, err := filepath.Glob("../dist/*")
	if err != nil {
		t.Fatal(err)
	}
	for i, path := range committed {
		committed[i] = filepath.Base(path)
		body, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		if !bytes.Equal(body, files[committed[i]]) {
			t.Errorf("static/dist/%s is out of date: run make generate", committed[i])
		}
	}
	if want := slices.Sorted(maps.Keys(files)); !slices.Equal(committed, want) {
		t.Errorf("static/dist contains %q, want %q: run make generate", committed, want)
	}
}

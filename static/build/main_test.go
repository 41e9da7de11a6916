package main

import (
	"bytes"
	"compress/gzip"
	"errors"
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
	files = compressMaps(files, "../dist")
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

func TestCompressedMapChangesOnlyWithItsContent(t *testing.T) {
	content := []byte(`{"version": 3}`)
	files := map[string][]byte{"a.js.map": content}
	fresh := compressMaps(files, t.TempDir())["a.js.map.gz"]
	if r, err := gzip.NewReader(bytes.NewReader(fresh)); err != nil || !r.ModTime.IsZero() || !decompressesTo(fresh, content) {
		t.Fatalf("the compressed map is %q, want its content and no time", fresh)
	}
	var other bytes.Buffer
	w := gzip.NewWriter(&other)
	w.Comment = "of another compressor"
	if _, err := w.Write(content); errors.Join(err, w.Close()) != nil {
		t.Fatal("cannot compress the map")
	}
	for name, c := range map[string]struct{ existing, want []byte }{
		"compressed differently": {other.Bytes(), other.Bytes()},
		"out of date":            {compress([]byte("{}")), fresh},
		"truncated":              {fresh[:len(fresh)-1], fresh},
		"empty":                  {nil, fresh},
	} {
		dist := t.TempDir()
		if err := os.WriteFile(filepath.Join(dist, "a.js.map.gz"), c.existing, 0o644); err != nil {
			t.Fatal(err)
		}
		if got := compressMaps(files, dist); len(got) != 1 || !bytes.Equal(got["a.js.map.gz"], c.want) {
			t.Errorf("the existing map is %s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestSmallChangeLeavesMostOfACompressedMapAsItWas(t *testing.T) {
	files, err := build("../src")
	if err != nil {
		t.Fatal(err)
	}
	content := files["lockstep.js.map"]
	before, after := compress(content), compress(append([]byte("a change at the beginning"), content...))
	changed := 0
	for piece := range slices.Chunk(after, 1000) {
		if !bytes.Contains(before, piece) {
			changed += len(piece)
		}
	}
	if changed > len(after)/2 {
		t.Errorf("%d of %d bytes have changed", changed, len(after))
	}
}

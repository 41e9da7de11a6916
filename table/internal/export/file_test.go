package export

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"testing"
)

func TestLargeFileIsNotInMemoryAndLeavesNothingBehind(t *testing.T) {
	folder := t.TempDir()
	t.Setenv("TMPDIR", folder)
	var file File
	var written bytes.Buffer
	for n := 0; written.Len() < 8*maxBuffer; n++ {
		if _, err := io.MultiWriter(&file, &written).Write(bytes.Repeat([]byte(strconv.Itoa(n)), 100)); err != nil {
			t.Fatal(err)
		}
	}
	if held := file.buffer.Cap(); held > 2*maxBuffer {
		t.Errorf("the file holds %d bytes in memory", held)
	}
	content, err := io.ReadAll(file.Content())
	if err != nil || !bytes.Equal(content, written.Bytes()) || file.Size() != int64(written.Len()) {
		t.Errorf("got %d bytes, the size %d and the error %v, want the %d written bytes", len(content), file.Size(), err, written.Len())
	}
	file.Close()
	if left, err := os.ReadDir(folder); err != nil || len(left) > 0 {
		t.Errorf("the folder has %v, with the error %v", left, err)
	}
}

func TestOnlyALargeFileNeedsADisk(t *testing.T) {
	t.Setenv("TMPDIR", filepath.Join(t.TempDir(), "missing"))
	var file File
	defer file.Close()
	if _, err := file.Write(make([]byte, maxBuffer)); err != nil {
		t.Errorf("a small file: %v", err)
	}
	if _, err := file.Write([]byte("more")); err == nil {
		t.Error("a large file has no error")
	}
}

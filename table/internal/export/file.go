package export

import (
	"bytes"
	"io"
	"os"
)

// maxBuffer limits the memory of a File. An export that is smaller needs no disk.
const maxBuffer = 1 << 20

// File holds an export until it is sent. Its zero value is empty. The caller closes it.
type File struct {
	start     *os.File // is temporary, and nil until the buffer has been full
	isRemoved bool     // start has no name, so a crash leaves nothing behind
	buffer    bytes.Buffer
	size      int64
}

// Write implements io.Writer.
func (f *File) Write(content []byte) (int, error) {
	if f.buffer.Len()+len(content) > maxBuffer {
		if err := f.flush(); err != nil {
			return 0, err
		}
	}
	f.size += int64(len(content))
	return f.buffer.Write(content)
}

func (f *File) flush() (err error) {
	if f.start == nil {
		if f.start, err = os.CreateTemp("", "lockstep-export-"); err != nil {
			return err
		}
		f.isRemoved = os.Remove(f.start.Name()) == nil // Windows cannot remove an open file
	}
	_, err = f.buffer.WriteTo(f.start)
	return err
}

// Size returns the number of bytes that were written.
func (f *File) Size() int64 { return f.size }

// Content returns what was written.
func (f *File) Content() io.Reader {
	end := bytes.NewReader(f.buffer.Bytes())
	if f.start == nil {
		return end
	}
	return io.MultiReader(io.NewSectionReader(f.start, 0, f.size-end.Size()), end)
}

// Close frees the file's space on the disk.
func (f *File) Close() {
	if f.start == nil {
		return
	}
	_ = f.start.Close() // the content is no longer needed
	if !f.isRemoved {
		_ = os.Remove(f.start.Name())
	}
}

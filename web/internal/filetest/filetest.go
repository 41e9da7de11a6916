// Package filetest holds all file stores to the same behavior.
package filetest

import (
	"bytes"
	"crypto/rand"
	"errors"
	"io"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"slices"
	"strings"
	"testing"
	"testing/iotest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web/files"
)

// Run tests a store that is empty.
func Run(t *testing.T, s files.Store) {
	ctx := t.Context()
	must := func(t *testing.T, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	has := func(t *testing.T, folder string, want ...string) {
		t.Helper()
		got, err := s.List(ctx, folder)
		if slices.Sort(got); err != nil || !slices.Equal(got, want) {
			t.Fatalf("folder %s has %q, %v; want %q", folder, got, err, want)
		}
	}

	t.Run("a copy outlives its source", func(t *testing.T) {
		for _, size := range []int{0, 1, 5 << 20, 5<<20 + 1} {
			content := make([]byte, size)
			rand.Read(content)
			must(t, s.Put(ctx, "from/a", bytes.NewReader(content)))
			must(t, s.Copy(ctx, "from/a", "aa/1"))
			must(t, s.Delete(ctx, "from/a"))
			f, err := files.Open(ctx, s, actors.File{Key: "aa"})
			must(t, err)
			if got, err := io.ReadAll(f); err != nil || !bytes.Equal(got, content) {
				t.Errorf("read %d of %d bytes, %v", len(got), size, err)
			}
			_ = f.Close()
			must(t, files.Delete(ctx, s, actors.File{Key: "aa"}))
			has(t, "aa")
		}
	})
	t.Run("what does not exist", func(t *testing.T) {
		_, err1 := s.Open(ctx, "none/a")
		_, err2 := files.Open(ctx, s, actors.File{Key: "bb"})
		for _, err := range []error{err1, err2, s.Copy(ctx, "none/a", "bb/1")} {
			if !errors.Is(err, fs.ErrNotExist) {
				t.Errorf("got %v, want fs.ErrNotExist", err)
			}
		}
		must(t, errors.Join(s.Delete(ctx, "none/a"), s.Sweep(ctx, "none", time.Now()), files.Delete(ctx, s, actors.File{})))
		has(t, "bb")
	})
	t.Run("a failed Put leaves nothing", func(t *testing.T) {
		for _, size := range []int{10, 5<<20 + 10} {
			if s.Put(ctx, "cut/a", io.MultiReader(bytes.NewReader(make([]byte, size)), iotest.ErrReader(io.ErrUnexpectedEOF))) == nil {
				t.Errorf("a file that was cut off after %d bytes is stored", size)
			}
			has(t, "cut")
		}
	})
	t.Run("Sweep deletes old objects of one folder", func(t *testing.T) {
		must(t, errors.Join(s.Put(ctx, "cc/1", strings.NewReader("x")), s.Copy(ctx, "cc/1", "ccc/1")))
		must(t, s.Sweep(ctx, "cc", time.Now().Add(-time.Hour)))
		has(t, "cc", "cc/1")
		must(t, s.Sweep(ctx, "cc", time.Now().Add(time.Hour)))
		has(t, "cc")
		has(t, "ccc", "ccc/1")
	})
	t.Run("ranges", func(t *testing.T) {
		must(t, s.Put(ctx, "dd/1", strings.NewReader("0123456789")))
		for header, want := range map[string]string{"bytes=2-4": "234", "bytes=-2": "89", "bytes=7-": "789"} {
			w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, "/", nil)
			r.Header.Set("Range", header)
			must(t, files.Serve(w, r, s, actors.File{Key: "dd"}))
			if w.Code != http.StatusPartialContent || w.Body.String() != want {
				t.Errorf("%s: got %d %q, want %q", header, w.Code, w.Body, want)
			}
		}
	})
}

// Zeros is a stream of zero bytes that watches the heap while it is read.
type Zeros struct {
	left, next int64
	base, peak uint64
}

// NewZeros returns a stream of a size. It collects garbage first. Growth includes garbage, so it also sets GOGC to its default.
func NewZeros(size int64) *Zeros {
	debug.SetGCPercent(100)
	runtime.GC()
	base := heap()
	return &Zeros{left: size, next: size, base: base, peak: base}
}

func (z *Zeros) Read(p []byte) (int, error) {
	if z.left == 0 {
		return 0, io.EOF
	}
	n := min(int64(len(p)), z.left)
	clear(p[:n])
	if z.left -= n; z.left < z.next {
		z.next, z.peak = z.left-1<<20, max(z.peak, heap())
	}
	return int(n), nil
}

// Growth returns by how many bytes the heap has grown at most, garbage included.
func (z *Zeros) Growth() uint64 { return z.peak - z.base }

func heap() uint64 {
	sample := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	metrics.Read(sample)
	return sample[0].Value.Uint64()
}

package uploads

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web/files"
)

// remoteStore is like a server, which does its work also if the client does not get the answer.
type remoteStore struct {
	files.Store
	losesPuts bool
	copyTime  time.Duration
	limit     int64 // that the last Put could see
}

func (s *remoteStore) Put(ctx context.Context, name string, content io.Reader) error {
	if limited, ok := content.(*io.LimitedReader); ok {
		s.limit = limited.N
	}
	if err := s.Store.Put(ctx, name, content); err != nil || !s.losesPuts {
		return err
	}
	return io.ErrUnexpectedEOF
}

func (s *remoteStore) Copy(ctx context.Context, from, to string) error {
	answer := make(chan error, 1)
	time.AfterFunc(s.copyTime, func() { answer <- s.Store.Copy(context.WithoutCancel(ctx), from, to) })
	select {
	case err := <-answer:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// put stores a file with the key "ab" in a new directory.
func put(t *testing.T, s *remoteStore) (m *Manager, dir string, u Upload, err error) {
	dir = t.TempDir()
	s.Store = files.Dir(dir)
	m = New(s, [][]byte{[]byte("key")}, time.Hour, slog.New(slog.DiscardHandler))
	u, err = m.Put(t.Context(), "ann", actors.File{Key: "ab"}, strings.NewReader("content"), 1000)
	return m, dir, u, err
}

func TestS25_UploadWithoutAnAnswerOfTheStoreIsDeleted(t *testing.T) {
	_, dir, _, err := put(t, &remoteStore{losesPuts: true})
	if left, _ := os.ReadDir(dir); err == nil || len(left) > 0 {
		t.Errorf("got %v, and the store has %v", err, left)
	}
}

func TestS23_StoreLearnsTheLimitOfAnUpload(t *testing.T) {
	s := &remoteStore{}
	if _, _, _, err := put(t, s); err != nil || s.limit < 1000 || s.limit > 1010 {
		t.Errorf("got %v and the limit %d, want about 1000", err, s.limit)
	}
}

func TestS25_CopyThatIsGivenUpIsDeleted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &remoteStore{copyTime: 5 * time.Second}
		m, dir, u, err := put(t, s)
		if err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		_, err = m.Keep(ctx, u)
		time.Sleep(time.Minute)
		if _, found := os.Stat(filepath.Join(dir, "ab")); !errors.Is(err, context.DeadlineExceeded) || !errors.Is(found, fs.ErrNotExist) {
			t.Errorf("got %v, and for the folder of the copy %v", err, found)
		}

		s.copyTime = time.Hour
		ctx, cancel = context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		begun := time.Now()
		if _, err := m.Keep(ctx, u); err == nil || time.Since(begun) > time.Second+cleanupWait {
			t.Errorf("a store that hangs has given %v after %s", err, time.Since(begun))
		}
	})
}

package files_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"io/fs"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/iotest"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
)

// troubledStore calls trouble before each operation. It ignores contexts, as a directory on a lost network drive does.
type troubledStore struct {
	files.Store
	trouble atomic.Pointer[func(operation string) error]
}

func (s *troubledStore) before(operation string) error {
	if trouble := s.trouble.Load(); trouble != nil {
		return (*trouble)(operation)
	}
	return nil
}

// delay makes the operations that are named take a time. The others are at once.
func (s *troubledStore) delay(d time.Duration, operations string) {
	s.trouble.Store(new(func(operation string) error {
		if strings.Contains(operations, operation) {
			time.Sleep(d)
		}
		return nil
	}))
}

func (s *troubledStore) Put(ctx context.Context, name string, content io.Reader) error {
	if err := s.before("put"); err != nil {
		return err
	}
	return s.Store.Put(ctx, name, troubledContent{Reader: content, store: s, operation: "take"})
}

func (s *troubledStore) Copy(ctx context.Context, from, to string) error {
	return errors.Join(s.before("copy"), s.Store.Copy(ctx, from, to))
}

func (s *troubledStore) Open(ctx context.Context, name string) (io.ReadSeekCloser, error) {
	if err := s.before("open"); err != nil {
		return nil, err
	}
	content, err := s.Store.Open(ctx, name)
	return troubledContent{content, content, content, s, "read"}, err
}

func (s *troubledStore) List(ctx context.Context, folder string) ([]string, error) {
	if err := s.before("list"); err != nil {
		return nil, err
	}
	return s.Store.List(ctx, folder)
}

func (s *troubledStore) Delete(ctx context.Context, name string) error {
	return errors.Join(s.before("delete"), s.Store.Delete(ctx, name))
}

func (s *troubledStore) Sweep(context.Context, string, time.Time) error { return s.before("sweep") }

type troubledContent struct {
	io.Reader
	io.Seeker
	io.Closer
	store     *troubledStore
	operation string
}

func (c troubledContent) Read(p []byte) (int, error) {
	if err := c.store.before(c.operation); err != nil {
		return 0, err
	}
	return c.Reader.Read(p)
}

// troubledApp is an app with a troubledStore and a log. Its album has one entry, whose paper has 100 kB.
type troubledApp struct {
	*app
	store *troubledStore
	mu    sync.Mutex
	log   bytes.Buffer
}

var paper = strings.Repeat("a line of the paper\n", 5000)

// withTrouble runs a test in a bubble, and then lets the calls of the store end.
func withTrouble(t *testing.T, name string, test func(a *troubledApp)) {
	t.Run(name, func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			a := &troubledApp{}
			a.app = openApp(t, func(c *web.Config) {
				a.store = &troubledStore{Store: c.Files}
				c.Files, c.Logger = a.store, slog.New(slog.NewTextHandler(a, nil))
			})
			a.send(request("/add", "papers", file{"a.txt", paper}), http.StatusSeeOther)
			defer time.Sleep(hang)
			defer a.store.trouble.Store(nil)
			test(a)
		})
	})
}

const hang = 11 * time.Minute

func (a *troubledApp) Write(line []byte) (int, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.log.Write(line)
}

// wantLog checks that the log has a text. For "" it checks that the log does not blame the store.
func (a *troubledApp) wantLog(text string) {
	a.t.Helper()
	synctest.Wait()
	a.mu.Lock()
	defer a.mu.Unlock()
	if log := a.log.String(); !strings.Contains(log, text) || text == "" && strings.Contains(log, "file store") {
		a.t.Errorf("want %q, and the log is:\n%s", text, log)
	}
}

func (a *troubledApp) download(ctx context.Context, w http.ResponseWriter) {
	f := a.entries()[0].Papers[0]
	a.live.File(func(*http.Request) (actors.File, error) { return f, nil })(w, httptest.NewRequestWithContext(ctx, http.MethodGet, "/", nil))
}

func (a *troubledApp) within(limit time.Duration, do func()) {
	a.t.Helper()
	begun := time.Now()
	do()
	if took := time.Since(begun); took > limit {
		a.t.Errorf("it took %s, want at most %s", took, limit)
	}
}

const unavailable = "The server is not available right now."

func TestRequestEndsIfTheFileStoreHangs(t *testing.T) {
	threeFiles := func() *http.Request {
		return request("/add", "picture", file{"a.png", png}, "papers", file{"a.txt", paper}, "papers", file{"b.txt", paper})
	}
	for operation, logged := range map[string]string{"put": "put", "take": "put", "copy": "copy"} {
		withTrouble(t, operation, func(a *troubledApp) {
			a.store.delay(hang, operation+" delete")
			a.within(31*time.Second, func() { a.send(threeFiles(), http.StatusServiceUnavailable, unavailable) })
			a.wantLog("file store: " + logged + ": no progress for 30s")
			a.store.trouble.Store(nil)
			time.Sleep(2 * hang)
			a.has(1, 1) // what the store has finished late is deleted
		})
	}
	for _, operation := range []string{"list", "open", "read"} {
		withTrouble(t, operation, func(a *troubledApp) {
			a.store.delay(hang, operation)
			w := httptest.NewRecorder()
			a.within(31*time.Second, func() { a.download(a.t.Context(), w) })
			if w.Code != http.StatusServiceUnavailable || !strings.Contains(w.Body.String(), unavailable) || w.Header().Get("Content-Disposition") != "" {
				a.t.Errorf("got %d, %v and %.200s", w.Code, w.Header(), w.Body)
			}
			a.wantLog("file store: " + operation + ": no progress for 30s")
		})
	}
	withTrouble(t, "probe", func(a *troubledApp) {
		described := `[{"size":20,"handle":"` + a.upload() + `"}]`
		a.store.delay(hang, "open")
		r := request("/add", "Lockstep-Upload", "probe", "_ls_files", described, "picture", file{"a.png", png})
		a.within(31*time.Second, func() { a.send(r, http.StatusServiceUnavailable, unavailable) })
		a.wantLog("file store: open: no progress for 30s")
	})
	withTrouble(t, "after the commit", func(a *troubledApp) {
		a.store.delay(hang, "list delete")
		a.within(12*time.Second, func() { a.send(threeFiles(), http.StatusSeeOther) })
		a.wantLog("file store: list: no progress")
	})
	withTrouble(t, "Delete", func(a *troubledApp) {
		a.store.delay(hang, "delete")
		if err := files.Delete(a.t.Context(), a.store, a.entries()[0].Papers[0]); !errors.Is(err, context.DeadlineExceeded) {
			a.t.Errorf("got %v", err)
		}
	})
	withTrouble(t, "sweep", func(a *troubledApp) {
		a.store.delay(hang, "sweep")
		a.run()
		time.Sleep(10*time.Minute + time.Second)
		a.wantLog("file store: sweep: no progress for 10m0s")
	})
}

func TestFormReturnsWithItsEntriesIfTheFileStoreIsFull(t *testing.T) {
	for _, failing := range []string{"put", "take", "copy"} {
		withTrouble(t, failing, func(a *troubledApp) {
			a.store.trouble.Store(new(func(operation string) error {
				if operation == failing {
					return errors.New("no space left on device")
				}
				return nil
			}))
			r := request("/add", "_ls_form", a.formID(), "picture", file{"a.png", png}, "papers", file{"a.txt", paper}, "note", "behind the files")
			page := a.send(r, http.StatusServiceUnavailable, unavailable, `value="behind the files"`)
			if keepsFiles := failing == "copy"; strings.Contains(page, "a.txt") != keepsFiles || strings.Contains(page, "could not be stored") == keepsFiles {
				a.t.Errorf("the form neither keeps the files nor asks for them: %s", page)
			}
			a.wantLog("no space left on device")
			if entries := len(a.entries()); entries != 1 {
				a.t.Errorf("the album has %d entries, want the earlier one", entries)
			}
		})
	}
}

func TestFormThatReturnsAfterAnUnknownOutcomeIsStoredOnce(t *testing.T) {
	a := openApp(t)
	const keyInPage = `name="_ls_key" value="(.*?)"`
	key := a.find(a.send(httptest.NewRequest(http.MethodGet, "/", nil), http.StatusOK), keyInPage)
	page := a.send(request("/unconfirmed", "_ls_form", a.formID(), "_ls_key", key, "note", "once"), http.StatusServiceUnavailable, `value="once"`)
	a.send(request("/add", "_ls_form", a.formID(), "_ls_key", a.find(page, keyInPage), "note", "once"), http.StatusSeeOther)
	a.has(1, 0)

	key = a.find(a.send(httptest.NewRequest(http.MethodGet, "/", nil), http.StatusOK), keyInPage)
	page = a.send(request("/unconfirmed", "_ls_form", a.formID(), "_ls_key", key, "note", "twice?"), http.StatusServiceUnavailable)
	page = a.send(request("/add", "_ls_form", a.formID(), "_ls_key", a.find(page, keyInPage), "note", "twice?", "ls:render", "add:rows"), http.StatusOK)
	a.send(request("/add", "_ls_form", a.formID(), "_ls_key", a.find(page, keyInPage), "note", "with a row"), http.StatusUnprocessableEntity, "may be saved")
	a.has(2, 0)
}

func TestLogHasFailuresOfTheFileStoreThatGetNoAnswer(t *testing.T) {
	withTrouble(t, "within a download", func(a *troubledApp) {
		var reads atomic.Int32
		a.store.trouble.Store(new(func(operation string) error {
			if operation == "read" && reads.Add(1) > 1 {
				return errors.New("connection reset")
			}
			return nil
		}))
		a.download(a.t.Context(), httptest.NewRecorder())
		a.wantLog("file store: read: connection reset")
	})
	withTrouble(t, "the visitor leaves first", func(a *troubledApp) {
		a.store.delay(hang, "open")
		leaveAfter := func(wait time.Duration) {
			ctx, leave := context.WithCancel(a.t.Context())
			time.AfterFunc(wait, leave)
			a.download(ctx, httptest.NewRecorder())
		}
		leaveAfter(time.Second)
		a.wantLog("")
		leaveAfter(5 * time.Second)
		a.wantLog("operation=open waited=5s")
	})
}

func TestFaultyFileStoreDoesNotEndTheProcess(t *testing.T) {
	for logged, fault := range map[string]func(string) error{
		"panic: no bucket":    func(string) error { panic("no bucket") },
		"a nil *fs.PathError": func(string) error { return (*fs.PathError)(nil) },
	} {
		withTrouble(t, logged, func(a *troubledApp) {
			a.store.trouble.Store(&fault)
			a.run()
			time.Sleep(time.Minute)
			a.wantLog("file store: sweep: " + logged)
		})
	}
}

// slowVisitor takes a minute for each piece of a file.
type slowVisitor struct {
	io.Reader
	http.ResponseWriter
}

func (v slowVisitor) Read(p []byte) (int, error) {
	time.Sleep(time.Minute)
	return v.Reader.Read(p)
}

func (v slowVisitor) Write(p []byte) (int, error) {
	time.Sleep(time.Minute)
	return v.ResponseWriter.Write(p)
}

func TestSlowFileIsNotCut(t *testing.T) {
	withTrouble(t, "slow store", func(a *troubledApp) {
		a.store.delay(29*time.Second, "take read")
		a.send(request("/add", "papers", file{"a.txt", paper}), http.StatusSeeOther)
		w := httptest.NewRecorder()
		if a.download(a.t.Context(), w); w.Body.String() != paper {
			a.t.Errorf("%d of %d bytes have arrived", w.Body.Len(), len(paper))
		}
		a.wantLog("")
	})
	withTrouble(t, "long copy of a large file", func(a *troubledApp) {
		a.store.delay(34*time.Second, "copy")
		a.send(request("/add", "papers", file{"a.txt", strings.Repeat(paper, 50)}), http.StatusSeeOther)
	})
	withTrouble(t, "slow visitor", func(a *troubledApp) {
		a.send(request("/add", "papers", file{"a.txt", slowVisitor{Reader: strings.NewReader(paper)}}), http.StatusSeeOther)
		w := httptest.NewRecorder()
		if a.download(a.t.Context(), slowVisitor{ResponseWriter: w}); w.Body.String() != paper {
			a.t.Errorf("%d of %d bytes have arrived", w.Body.Len(), len(paper))
		}
		broken := slowVisitor{Reader: io.MultiReader(strings.NewReader(paper), iotest.ErrReader(io.ErrUnexpectedEOF))}
		a.send(request("/add", "papers", file{"a.txt", broken}), http.StatusBadRequest)
		a.wantLog("")
	})
}

package web_test

import (
	"bytes"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"
	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/views/testdata/fixture"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

var (
	memoStays              = web.Answer{Stay: true, Editable: []string{"body"}}
	memoKeyOld, memoKeyNew = bytes.Repeat([]byte("o"), 32), bytes.Repeat([]byte("n"), 32)
)

// memoTest is a database with two processes. Its cases share it, and each begins with empty tables.
type memoTest struct {
	db       *memoDatabase
	one, two *memoProcess
}

func TestS1_Write(t *testing.T) {
	for _, dialect := range memoDialects {
		t.Run(dialect, func(t *testing.T) {
			db := openMemoDatabase(t, dialect, true)
			m := memoTest{db, db.process(t), db.process(t)}
			for name, run := range map[string]func(*testing.T){
				"a repeat gets the first answer in any process": m.repeats,
				"concurrent repeats wait for the first":         m.concurrentRepeats,
				"a deadlock is tried again":                     m.deadlock,
				"a failure stores nothing":                      m.failures,
				"a message commits with the rows":               m.messages,
				"a lost answer to the commit is not known":      m.lostCommit,
				"the function chooses its kind of transaction":  m.kinds,
			} {
				for _, table := range []string{"memos", "lockstep_writes"} {
					_, err := db.Exec("DELETE FROM " + table)
					mustWork(t, err)
				}
				t.Run(name, run)
			}
		})
	}
}

func (m memoTest) repeats(t *testing.T) {
	live := m.one.live(t, memoKeyOld)
	one, two := web.Write(live, addMemo, m.db.insert, memoStays), web.Write(m.two.live(t, memoKeyOld), addMemo, m.db.insert, memoStays)
	wantMemoAnswer(t, one, memoRequest("/a", "k", "secret"), 200, `{"result":1}`)
	wantMemoAnswer(t, two, memoRequest("/a", "k", "secret"), 200, `{"result":1}`)
	wantMemoAnswer(t, two, memoRequest("/a", "k", "other"), 422, web.CodeKeyUsed)
	m.db.wantRows(t, "memos", 1)

	ofAda := memoRequest("/a", "k", "secret")
	ofAda.Header.Set("X-User", "ada")
	wantMemoAnswer(t, one, ofAda, 200, `{"result":2}`)
	wantMemoAnswer(t, one, memoRequest("/b", "k", "secret"), 200, `{"result":3}`)
	wantMemoAnswer(t, one, memoRequest("/a?id=2", "k", "secret"), 200, `{"result":4}`)
	wantMemoAnswer(t, web.Write(live, changeMemo, m.db.insert, memoStays), memoRequest("/a", "k", "secret"), 200, `{"result":5}`)
	wantMemoAnswer(t, one, memoRequest("/a", "", "secret"), 200, `{"result":6}`)
	wantMemoAnswer(t, one, memoRequest("/a", "", "secret"), 200, `{"result":7}`)
	wantMemoAnswer(t, one, memoRequest("/a", "k", "secret"), 200, `{"result":1}`)
}

func (m memoTest) concurrentRepeats(t *testing.T) {
	var calls, finished atomic.Int32
	var repeats sync.WaitGroup
	var handlers []http.Handler
	first, leave := context.WithCancel(t.Context())
	write := func(r *http.Request, tx *sql.Tx, in memoInput) (int, error) {
		web.AfterCommit(r, func(context.Context) { finished.Add(1) })
		if calls.Add(1) == 1 {
			leave() // the visitor disconnects, and sends the form again
			for i := range 6 {
				repeats.Go(func() { wantMemoAnswer(t, handlers[i%2], memoRequest("/", "k", "a"), 200, `{"result":1}`) })
			}
			for range 50 { // the repeats most likely wait after these; the outcome is the same if they do not
				_, _ = tx.ExecContext(r.Context(), "SELECT 1")
			}
		}
		return m.db.insert(r, tx, in)
	}
	handlers = []http.Handler{web.Write(m.one.live(t), addMemo, write, memoStays), web.Write(m.two.live(t), addMemo, write, memoStays)}
	wantMemoAnswer(t, handlers[0], memoRequest("/", "k", "a").WithContext(first), 200, `{"result":1}`)
	repeats.Wait()
	if calls.Load() != 1 || finished.Load() != 1 {
		t.Errorf("the function ran %d times and its work after the commit %d times, want once", calls.Load(), finished.Load())
	}
	m.db.wantRows(t, "memos", 1)
}

func (m memoTest) deadlock(t *testing.T) {
	if m.db.dialect == "sqlite" {
		return // it has one writer
	}
	for _, statement := range []string{"CREATE TABLE sides (name CHAR(1) PRIMARY KEY, n INT)", "INSERT INTO sides VALUES ('a', 0), ('b', 0)"} {
		_, err := m.db.Exec(statement)
		mustWork(t, err)
	}
	var calls atomic.Int32
	var haveOne, callers sync.WaitGroup
	haveOne.Add(2)
	h := web.Write(m.one.live(t), addMemo, func(r *http.Request, tx *sql.Tx, in memoInput) (int, error) {
		update := m.db.statement("UPDATE sides SET n = n + 1 WHERE name = $1")
		_, first := tx.ExecContext(r.Context(), update, in.Body[:1])
		if calls.Add(1) <= 2 {
			haveOne.Done()
			haveOne.Wait()
		}
		_, second := tx.ExecContext(r.Context(), update, in.Body[1:])
		n, third := m.db.insert(r, tx, in) // also after the deadlock, which has ended the transaction on MySQL
		return n, errors.Join(first, second, third)
	}, memoStays)
	for _, order := range []string{"ab", "ba"} {
		callers.Go(func() { wantMemoAnswer(t, h, memoRequest("/", order, order), 200, "result") })
	}
	callers.Wait()
	m.db.wantRows(t, "sides WHERE n = 2", 2)
	m.db.wantRows(t, "memos", 2)
}

func (m memoTest) failures(t *testing.T) {
	h := web.Write(m.one.live(t), addMemo, func(r *http.Request, tx *sql.Tx, in memoInput) (string, error) {
		_, err := m.db.insert(r, tx, in)
		switch in.Body {
		case "valid":
			return "done", err
		case "large":
			return strings.Repeat("a", 1<<20), nil
		}
		web.AfterCommit(r, func(context.Context) { t.Errorf("%s: the work for after the commit has run", in.Body) })
		switch in.Body {
		case "rejects":
			return "", actors.RejectField("body", "taken", "This is taken.")
		case "refuses":
			return "", web.Fail(http.StatusConflict, "changed", "It has changed.")
		case "panics":
			panic("out of ink")
		case "commits":
			return "", tx.Commit()
		case "asks":
			_, err = fixture.Add.Ask(r.Context(), m.one, fixture.Carts.Ref("a"), fixture.AddItem{SKU: "mug", Qty: 1})
			return "", err
		}
		return "", fmt.Errorf("call the printer: %w", context.DeadlineExceeded)
	}, memoStays)
	for _, c := range []struct {
		body         string
		status       int
		text, logged string
	}{
		{"rejects", 422, `"fields":[{"field":"body","code":"taken"`, ""},
		{"refuses", 409, "It has changed.", ""},
		{"fails", 500, `"code":"failed"`, "call the printer"},
		{"panics", 500, `"code":"failed"`, "write_test.go"},
		{"commits", 500, `"code":"failed"`, "call neither Commit nor Rollback"},
		{"asks", 500, `"code":"failed"`, "use Tell, which commits"},
		{"large", 500, `"code":"failed"`, "Config.ResultBytes is 1048576"},
	} {
		wantMemoAnswer(t, h, memoRequest("/", "k", c.body), c.status, c.text)
		if !strings.Contains(m.one.log.String(), c.logged) {
			t.Errorf("%s: the log lacks %q:\n%s", c.body, c.logged, m.one.log.String())
		}
	}
	m.db.wantRows(t, "memos", 0)
	m.db.wantRows(t, "lockstep_writes", 0)
	wantMemoAnswer(t, h, memoRequest("/", "k", "valid"), 200, "done")
}

func (m memoTest) messages(t *testing.T) {
	h := web.Write(m.one.live(t), addMemo, func(r *http.Request, tx *sql.Tx, in memoInput) (int, error) {
		if _, err := fixture.Add.Tell(r.Context(), m.one, fixture.Carts.Ref("b"), fixture.AddItem{SKU: "mug", Qty: 1}); err != nil {
			return 0, err
		}
		if in.Body == "rejects" {
			return 0, actors.Reject("no", "No.")
		}
		return m.db.insert(r, tx, in)
	}, memoStays)
	wantMemoAnswer(t, h, memoRequest("/", "k", "rejects"), 422, "No.")
	m.db.wantRows(t, "lockstep_messages", 0)
	for range 2 {
		wantMemoAnswer(t, h, memoRequest("/", "k", "a"), 200, `{"result":1}`)
	}
	m.db.wantRows(t, "lockstep_messages", 1)
}

func (m memoTest) lostCommit(t *testing.T) {
	if m.db.loseCommit == nil {
		return // SQLite has no connection that could break
	}
	h := web.Write(m.one.live(t), addMemo, func(r *http.Request, tx *sql.Tx, in memoInput) (int, error) {
		defer m.db.loseCommit.Store(true)
		return m.db.insert(r, tx, in)
	}, memoStays)
	wantMemoAnswer(t, h, memoRequest("/", "k", "a"), 503, web.CodeUnavailable)
	if !strings.Contains(m.one.log.String(), actors.ErrOutcomeUnknown.Error()) {
		t.Errorf("the log does not call the outcome unknown:\n%s", m.one.log.String())
	}
	wantMemoAnswer(t, h, memoRequest("/", "k", "a"), 200, `{"result":1}`)
	m.db.wantRows(t, "memos", 1)
}

func (m memoTest) kinds(t *testing.T) {
	type execer interface {
		ExecContext(context.Context, string, ...any) (sql.Result, error)
	}
	live := m.one.live(t)
	h := web.Write(live, addMemo, func(r *http.Request, tx execer, _ memoInput) (actors.None, error) {
		_, err := tx.ExecContext(r.Context(), "INSERT INTO memos VALUES ('a')")
		return actors.None{}, err
	}, memoStays)
	wantMemoAnswer(t, h, memoRequest("/", "interface", "a"), 200, "result")
	m.db.wantRows(t, "memos", 1)
	defer func() {
		if p := fmt.Sprint(recover()); m.db.pgx == nil && !strings.Contains(p, "takes a pgx.Tx, which "+m.db.dialect+" does not provide: take one of [*sql.Tx]") {
			t.Errorf("a function that takes a pgx.Tx: got the panic %s", p)
		}
	}()
	var kept pgx.Tx
	h = web.Write(live, addMemo, func(r *http.Request, tx pgx.Tx, in memoInput) (int64, error) {
		kept = tx
		_ = pgx.BeginFunc(r.Context(), tx, func(nested pgx.Tx) error {
			_, _ = insertWithPgx(r, nested, in)
			return errors.New("undo")
		})
		return insertWithPgx(r, tx, in)
	}, memoStays)
	wantMemoAnswer(t, h, memoRequest("/", "pgx", "a"), 200, `{"result":1}`)
	if _, err := kept.Exec(t.Context(), "INSERT INTO memos VALUES ('late')"); !errors.Is(err, pgx.ErrTxClosed) {
		t.Errorf("a statement after the function has returned: got %v", err)
	}
	m.db.wantRows(t, "memos", 2)
}

func TestS1_DigestIsKeyedAndSurvivesNewKeysAndRestarts(t *testing.T) {
	db := openMemoDatabase(t, "sqlite", false)
	p := db.process(t)
	with := func(keys ...[]byte) http.Handler { return web.Write(p.live(t, keys...), addMemo, db.insert, memoStays) }

	wantMemoAnswer(t, with(), memoRequest("/", "a", "secret"), 200, `{"result":1}`)
	wantMemoAnswer(t, with(memoKeyOld), memoRequest("/", "b", "secret"), 200, `{"result":2}`)
	for _, h := range []http.Handler{with(), with(memoKeyNew)} {
		wantMemoAnswer(t, h, memoRequest("/", "a", "secret"), 200, `{"result":1}`)
		wantMemoAnswer(t, h, memoRequest("/", "a", "other"), 422, web.CodeKeyUsed)
		wantMemoAnswer(t, h, memoRequest("/", "b", "secret"), 422, web.CodeKeyUsed) // without the key, the digest cannot be made
	}
	wantMemoAnswer(t, with(memoKeyNew, memoKeyOld), memoRequest("/", "b", "secret"), 200, `{"result":2}`)
	wantMemoAnswer(t, with(), memoRequest("/", "c", "secret"), 200, `{"result":3}`)
	db.wantRows(t, "(SELECT DISTINCT digest FROM lockstep_writes)", 3)
}

func TestS3_WriteAsksThePolicyBeforeItsFunction(t *testing.T) {
	db := openMemoDatabase(t, "sqlite", false)
	p := db.process(t, func(c *runtime.Config) {
		c.Policy.Message = func(_ context.Context, r actors.Request) error {
			if r.Type != actors.FormRequest || r.ID != "/open" || r.Operation != "add_memo" || r.Input != (memoInput{"a, filled"}) {
				return actors.ErrUnauthorized
			}
			return nil
		}
	})
	h := web.Write(p.live(t), addMemo, db.insert, memoStays, func(_ *http.Request, in *memoInput) error {
		in.Body += ", filled"
		return nil
	})
	wantMemoAnswer(t, h, memoRequest("/closed", "k", "a"), 403, web.CodeForbidden)
	wantMemoAnswer(t, h, memoRequest("/open", "k", "a"), 200, `{"result":1}`)
}

// runUntilCleanup runs a runtime until the test ends.
func (p *memoProcess) runUntilCleanup(t *testing.T) {
	ctx, stop := context.WithCancel(context.Background())
	stopped := make(chan error)
	go func() { stopped <- p.Run(ctx) }()
	t.Cleanup(func() { stop(); mustWork(t, <-stopped) })
	synctest.Wait()
}

func TestS1_MessagesOfAWriteRunWithoutAPoll(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db := openMemoDatabase(t, "sqlite", false)
		p := db.process(t)
		p.runUntilCleanup(t)
		time.Sleep(time.Second)
		h := web.Write(p.live(t), addMemo, func(r *http.Request, _ *sql.Tx, _ memoInput) (actors.MessageRef, error) {
			defer synctest.Wait() // a poll that Tell starts finds nothing
			return fixture.Add.Tell(r.Context(), p, fixture.Carts.Ref("a"), fixture.AddItem{SKU: "mug", Qty: 1})
		}, memoStays)
		wantMemoAnswer(t, h, memoRequest("/", "k", "a"), 200, "result")
		synctest.Wait()
		db.wantRows(t, "lockstep_messages WHERE operation = 'add' AND status = 'completed'", 1)
	})
}

func TestS1_KeysAreDeletedByRetention(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db := openMemoDatabase(t, "sqlite", false)
		p := db.process(t, func(c *runtime.Config) { c.MessageRetention, c.RetentionEvery = 3*time.Minute, time.Minute })
		p.runUntilCleanup(t)
		h := web.Write(p.live(t), addMemo, db.insert, memoStays)
		wantMemoAnswer(t, h, memoRequest("/", "k", "a"), 200, `{"result":1}`)
		wantMemoAnswer(t, h, memoRequest("/", "", "a"), 200, `{"result":2}`)
		time.Sleep(150 * time.Second)
		db.wantRows(t, "lockstep_writes", 1)
		wantMemoAnswer(t, h, memoRequest("/", "k", "a"), 200, `{"result":1}`)
		time.Sleep(2 * time.Minute)
		db.wantRows(t, "lockstep_writes", 0)
	})
}

var memoTotal = views.Component1("memo_total", memoCount, func(n int) templ.Component { return templ.Raw(fmt.Sprintf("<p>%d memos</p>", n)) })

// memoSite serves a page with the number of memos, and returns a function that adds one.
func memoSite(t *testing.T, triggers bool) (visitor *webtest.Visitor, add func()) {
	db := openMemoDatabase(t, "sqlite", false)
	live := db.process(t, func(c *runtime.Config) { c.InstallTriggers = triggers }).live(t)
	r := chi.NewRouter()
	live.Mount(r)
	r.Get("/", live.Page(func(*http.Request) (templ.Component, error) {
		return templ.Join(views.Script(), templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
			return views.Object(memoCount.With(struct{}{})).Render(templ.WithChildren(ctx, memoTotal), w)
		})), nil
	}))
	h := web.Write(live, addMemo, db.insert, memoStays)
	return webtest.Serve(t, live, r).Visitor(), func() { wantMemoAnswer(t, h, memoRequest("/", "", "a"), 200, "result") }
}

func TestS2_OpenPagesShowAWriteWithoutAPoll(t *testing.T) {
	for _, triggers := range []bool{true, false} {
		synctest.Test(t, func(t *testing.T) {
			visitor, add := memoSite(t, triggers)
			page := visitor.Get("/")
			time.Sleep(time.Second + 50*time.Millisecond) // between two polls
			add()
			synctest.Wait() // no time passes
			if got := page.Text("p"); got != "1 memos" {
				t.Errorf("with triggers %v, the page shows %q", triggers, got)
			}
		})
	}
}

func TestS2_LoadAfterAWriteGetsNoEarlierResult(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		visitor, add := memoSite(t, true)
		visitor.Get("/") // its result is in its pause
		add()
		if got := visitor.Load("/").Text("p"); got != "1 memos" {
			t.Errorf("a load shows %q", got)
		}
	})
}

func TestS2_SubscribeAfterAWriteGetsNoEarlierResult(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		visitor, add := memoSite(t, true)
		loaded := visitor.Load("/")
		add()
		loaded.Connect()
		if got := loaded.Text("p"); got != "1 memos" {
			t.Errorf("the answer to a subscribe leaves %q", got)
		}
	})
}

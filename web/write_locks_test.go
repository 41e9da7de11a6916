package web_test

import (
	"database/sql"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/web"
)

// impatientProcess is a process whose writes wait for less than a second.
func (db *memoDatabase) impatientProcess(t *testing.T) *memoProcess {
	const limit = 400 * time.Millisecond
	p := &memoProcess{}
	var err error
	switch db.dialect {
	case "sqlite":
		p.store, err = sqlite.Open(t.Context(), db.path, sqlite.Config{BusyTimeout: limit})
	case "postgres":
		p.store, err = postgres.New(t.Context(), db.pgx, postgres.Config{WriteLimit: limit})
	case "mysql":
		p.store, err = mysql.New(t.Context(), db.DB, mysql.Config{WriteLimit: limit})
	}
	mustWork(t, err)
	t.Cleanup(func() { _ = p.store.Close() })
	p.Runtime, err = runtime.Open(t.Context(), p.store, runtime.Config{Policy: actors.InsecureAllowAll(), Logger: slog.New(slog.DiscardHandler)})
	mustWork(t, err)
	t.Cleanup(func() { _ = p.Close() })
	return p
}

func TestO18_FormThatWaitsForALockIsNotBlamed(t *testing.T) {
	const change = "UPDATE memos SET body = 'confidential'"
	withSQL := func(live *web.Live) http.Handler {
		return web.WriteCommand(live, changeMemo, func(r *http.Request, tx *sql.Tx, _ memoInput) error {
			_, err := tx.ExecContext(r.Context(), change)
			return err
		}, memoStays)
	}
	withPgx := func(live *web.Live) http.Handler {
		return web.WriteCommand(live, changeMemo, func(r *http.Request, tx pgx.Tx, _ memoInput) error {
			_, err := tx.Exec(r.Context(), change)
			return err
		}, memoStays)
	}
	for name, c := range map[string]struct {
		dialect      string
		handler      func(*web.Live) http.Handler
		detail, text string
	}{
		"sqlite":   {"sqlite", withSQL, "Its transaction waited for a lock", "database is locked"},
		"postgres": {"postgres", withSQL, "Its transaction waited for a lock", "waited for a lock held by session "},
		"pgx":      {"postgres", withPgx, "Its transaction waited for a lock", "waited for a lock held by session "},
		"mysql":    {"mysql", withSQL, "Its transaction probably waited for a lock", "probably waited for a lock"},
	} {
		t.Run(name, func(t *testing.T) {
			db := openMemoDatabase(t, c.dialect, false)
			p := db.impatientProcess(t)
			handler := c.handler(p.live(t))
			_, err := db.Exec("INSERT INTO memos VALUES ('')")
			mustWork(t, err)
			holder, err := db.Begin()
			mustWork(t, err)
			defer func() { _ = holder.Rollback() }()
			if c.dialect == "postgres" {
				var pid string
				mustWork(t, holder.QueryRow("SELECT pg_backend_pid()").Scan(&pid))
				c.text += pid + " ("
			}
			_, err = holder.Exec(change)
			mustWork(t, err)

			// On a busy machine, the server may not answer the store's question within the limit.
			for end := time.Now().Add(20 * time.Second); !strings.Contains(p.log.String(), c.text); {
				if time.Now().After(end) {
					t.Fatalf("the log lacks %q:\n%s", c.text, p.log.String())
				}
				handler.ServeHTTP(httptest.NewRecorder(), memoRequest("/", "", "a"))
			}
			mustWork(t, holder.Rollback())
			got := failingForm(t, p.Admin())
			if !strings.Contains(got.Detail, c.detail) || !strings.Contains(got.ErrorText, c.text) || strings.Contains(got.Detail, "session") {
				t.Errorf("the problem is %+v", got)
			}
			if all := fmt.Sprint(got, p.log.String()); strings.Contains(all, "confidential") {
				t.Errorf("a statement is quoted: %s", all)
			}
		})
	}
}

func failingForm(t *testing.T, admin runtime.Admin) runtime.Problem {
	t.Helper()
	problems, err := admin.Problems(t.Context())
	mustWork(t, err)
	i := slices.IndexFunc(problems, func(p runtime.Problem) bool { return p.Kind == runtime.ProblemFailingForm })
	if i < 0 {
		t.Fatalf("no form fails: %+v", problems)
	}
	return problems[i]
}

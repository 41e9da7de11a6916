package web_test

import (
	"context"
	"database/sql"
	"net/http"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/web"
)

// A function that fails because of its database is answered with 503, which the client retries, and the retry is stored once.
func TestS1_OutageInsideTheFunctionIsRetried(t *testing.T) {
	const fillFile = "PRAGMA max_page_count = 1; INSERT INTO memos VALUES (zeroblob(1000000))"
	for _, c := range []struct{ name, dialect, outage string }{
		{"full file", "sqlite", fillFile},
		{"lost connection", "postgres", "SELECT pg_terminate_backend(pg_backend_pid())"},
		{"read-only", "postgres", "SET TRANSACTION READ ONLY; INSERT INTO memos VALUES ('a')"},
		{"lost connection", "mysql", "KILL CONNECTION CONNECTION_ID()"},
		{"read-only", "mysql", "SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 1290"},
	} {
		t.Run(c.dialect+"/"+c.name, func(t *testing.T) {
			db, outage := openMemoDatabase(t, c.dialect, false), true
			h := web.Write(db.process(t).live(t), addMemo, func(r *http.Request, tx *sql.Tx, in memoInput) (int, error) {
				n, err := db.insert(r, tx, in)
				if err == nil && outage {
					_, err = tx.ExecContext(r.Context(), c.outage)
				}
				return n, err
			}, memoStays)
			wantMemoAnswer(t, h, memoRequest("/", "k", "tea"), 503, `"code":"unavailable"`)
			db.wantRows(t, "memos", 0)
			outage = false
			wantMemoAnswer(t, h, memoRequest("/", "k", "tea"), 200, "1")
			db.wantRows(t, "memos", 1)
		})
	}
}

// Drivers close the connection of a statement whose ctx ends. That is a failure of the function, and no outage.
func TestS1_FunctionsOwnTimeLimitIsNoOutage(t *testing.T) {
	for dialect, slow := range map[string]string{"postgres": "SELECT pg_sleep(5)", "mysql": "SELECT SLEEP(5)"} {
		t.Run(dialect, func(t *testing.T) {
			db := openMemoDatabase(t, dialect, false)
			h := web.Write(db.process(t).live(t), addMemo, func(r *http.Request, tx *sql.Tx, _ memoInput) (int, error) {
				ctx, cancel := context.WithTimeout(r.Context(), 20*time.Millisecond)
				defer cancel()
				_, err := tx.ExecContext(ctx, slow)
				return 0, err
			}, memoStays)
			wantMemoAnswer(t, h, memoRequest("/", "k", "tea"), 500, `"code":"failed"`)
		})
	}
}

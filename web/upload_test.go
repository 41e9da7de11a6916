package web_test

import (
	"bufio"
	"cmp"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
)

var addScan = views.DefineForm[actors.File]("scan")

const (
	scanBegins = "--b\r\nContent-Disposition: form-data; name=value; filename=a\r\n\r\n"
	scanEnds   = "\r\n--b--\r\n"
)

func TestS23_SlowUploadPassesAndStalledOneEnds(t *testing.T) {
	const pieces, size = 180, 20 << 10 // one in 10 seconds: half an hour
	for sent, want := range map[int]int{pieces: http.StatusSeeOther, pieces / 2: http.StatusRequestTimeout} {
		synctest.Test(t, func(t *testing.T) {
			dir := t.TempDir()
			live := newLive(t, runtimetest.Open(t, tills).Runtime, func(c *web.Config) { c.Files = files.Dir(dir) })
			l := servePipes(t, plain, func(mux *http.ServeMux) {
				mux.Handle("/scan", web.Handle(live, addScan, func(http.ResponseWriter, *http.Request, actors.File) (int, error) { return 0, nil }, web.Answer{Stay: true}))
			})
			c := l.connect(t, fmt.Sprintf("POST /scan HTTP/1.1\r\nHost: shop.example\r\nOrigin: https://shop.example\r\n"+
				"Content-Type: multipart/form-data; boundary=b\r\nContent-Length: %d\r\n\r\n%s", len(scanBegins)+pieces*size+len(scanEnds), scanBegins))
			for range sent {
				time.Sleep(10 * time.Second)
				_, _ = io.WriteString(c, strings.Repeat("x", size))
			}
			if sent == pieces {
				_, _ = io.WriteString(c, scanEnds)
			}
			response, err := http.ReadResponse(bufio.NewReader(c), nil)
			if err != nil {
				t.Fatal(err)
			}
			_ = response.Body.Close()
			if stored, _ := os.ReadDir(dir); response.StatusCode != want || len(stored) != sent/pieces {
				t.Errorf("after %d pieces: got %s, and the store has %v", sent, response.Status, stored)
			}
		})
	}
}

func TestS25_WriteKeepsAFileIfARowMayNameIt(t *testing.T) {
	db, dir := openMemoDatabase(t, "postgres", true), t.TempDir()
	live := newLive(t, db.process(t).Runtime, func(c *web.Config) { c.Files = files.Dir(dir) })
	var failure error
	write := web.Write(live, addScan, func(r *http.Request, tx *sql.Tx, scan actors.File) (int, error) {
		n, err := db.insert(r, tx, memoInput{scan.Key})
		db.loseCommit.Store(failure == nil)
		return n, cmp.Or(failure, err)
	}, web.Answer{Stay: true})
	send := func(status, stored int) {
		t.Helper()
		w := post(t, write, "/scan", scanBegins+"text"+scanEnds, header{
			"Content-Type": "multipart/form-data; boundary=b", "Accept": "application/json", "Idempotency-Key": "1",
		})
		if found, _ := filepath.Glob(filepath.Join(dir, "*", "*")); w.Code != status || len(found) != stored {
			t.Fatalf("got %d %s and the files %q, want %d and %d", w.Code, w.Body, found, status, stored)
		}
		db.wantRows(t, "memos", stored)
	}
	failure = errors.New("broken")
	send(http.StatusInternalServerError, 0)
	failure = actors.Reject("no", "No.")
	send(http.StatusUnprocessableEntity, 0)
	failure = nil
	send(http.StatusServiceUnavailable, 1)
	send(http.StatusOK, 1)
}

package web_test

import (
	"crypto/rand"
	"database/sql"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/a-h/templ"
	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// BenchmarkWrite compares web.Write with a plain handler that runs the same transaction, with 16 callers over HTTP and durable commits.
// The two take turns, so that other load affects both. One iteration is 160 requests to each. sqlite has Config.ShareCommits, and
// sqlite-singly has not.
//
//	go test -run '^$' -bench 'BenchmarkWrite$' -benchtime 20x ./web
func BenchmarkWrite(b *testing.B) {
	for _, name := range append([]string{"sqlite-singly"}, memoDialects...) {
		for _, statements := range []int{1, 3} {
			b.Run(fmt.Sprintf("%s/statements=%d", name, statements), func(b *testing.B) {
				dialect, singly := strings.CutSuffix(name, "-singly")
				db := openMemoDatabase(b, dialect, false)
				db.commitsSingly = singly
				live := db.process(b).live(b, memoKeyOld)
				plain, write := db.comparedHandlers(live, statements)
				compareWrites(b, live, plain, write)
			})
		}
	}
}

// BenchmarkWriteEdit compares an edit with a web.Write of a plain struct, which is not isolated. Both read a row and write it.
// Each of the 16 callers has its own row. With locks=true both read with FOR UPDATE.
//
//	go test -run '^$' -bench BenchmarkWriteEdit -benchtime 20x ./web
func BenchmarkWriteEdit(b *testing.B) {
	for _, dialect := range []string{"postgres", "mysql"} {
		for _, clause := range []string{"", " FOR UPDATE"} {
			b.Run(fmt.Sprintf("%s/locks=%t", dialect, clause != ""), func(b *testing.B) {
				h := openHotel(b, dialect)
				save := func(r *http.Request, tx *sql.Tx, change func(*booking) error) error {
					var row booking
					id := r.URL.Path[1:]
					err := tx.QueryRowContext(r.Context(), h.statement("SELECT guest FROM bookings WHERE id = $1"+clause), id).Scan(&row.Guest)
					if err == nil {
						err = change(&row)
					}
					if err == nil {
						const update = "UPDATE bookings SET guest = CASE guest WHEN '' THEN 'Ann' ELSE '' END WHERE id = $1"
						_, err = tx.ExecContext(r.Context(), h.statement(update), id)
					}
					return err
				}
				live, answer := h.process(b).live(b, memoKeyOld), web.Answer{Next: "/", Editable: []string{"note"}}
				plain := web.WriteCommand(live, replaceBooking, func(r *http.Request, tx *sql.Tx, in booking) error {
					return save(r, tx, func(row *booking) error { row.Note = in.Note; return nil })
				}, answer)
				edit := web.WriteCommand(live, editBooking, func(r *http.Request, tx *sql.Tx, edit actors.Edit[booking]) error {
					return save(r, tx, edit.Apply)
				}, answer)
				compareTimes(b, timeRequests(b, plain, jsonPost(`{"note":"late"}`)), timeRequests(b, edit, jsonPost(newNote)))
			})
		}
	}
}

var replaceBooking = views.DefineForm[booking]("replace_booking")

func compareWrites(b *testing.B, live *web.Live, plain, write http.Handler) {
	page := live.Page(web.Show(func() templ.Component { return objectWith(addMemo.Form("/"), `<input name="body">`) }))
	post := formPost("body=Help+is+on+its+way.&" + sealOf(b, body(get(b, page, "/", nil))))
	compareTimes(b, timeRequests(b, plain, post), timeRequests(b, write, post))
}

func compareTimes(b *testing.B, plainTime, writeTime func() time.Duration) {
	plainTime() // opens the connections
	writeTime()
	var plainTook, writeTook time.Duration
	for b.Loop() {
		plainTook += plainTime()
		writeTook += writeTime()
	}
	requests := float64(b.N * memoCallers * memoRequests)
	b.ReportMetric(requests/plainTook.Seconds(), "plain/s")
	b.ReportMetric(requests/writeTook.Seconds(), "write/s")
	b.ReportMetric(plainTook.Seconds()/writeTook.Seconds(), "ratio")
}

// comparedHandlers returns two handlers that insert a number of rows, each with its own statement.
func (db *memoDatabase) comparedHandlers(live *web.Live, statements int) (plain, write http.HandlerFunc) {
	if db.pgx != nil {
		insert := func(r *http.Request, tx pgx.Tx, in memoInput) (n int64, err error) {
			for i := 0; i < statements && err == nil; i++ {
				n, err = insertWithPgx(r, tx, in)
			}
			return n, err
		}
		return plainHandler(func(r *http.Request, in memoInput) error {
			return pgx.BeginFunc(r.Context(), db.pgx, func(tx pgx.Tx) error {
				_, err := insert(r, tx, in)
				return err
			})
		}), web.Write(live, addMemo, insert, web.Answer{Next: "/"})
	}
	text := db.statement("INSERT INTO memos VALUES ($1)")
	insert := func(r *http.Request, tx *sql.Tx, in memoInput) (_ int, err error) {
		for i := 0; i < statements && err == nil; i++ {
			_, err = tx.ExecContext(r.Context(), text, in.Body)
		}
		return statements, err
	}
	return plainHandler(func(r *http.Request, in memoInput) error {
		tx, err := db.BeginTx(r.Context(), nil)
		if err != nil {
			return err
		}
		defer func() { _ = tx.Rollback() }()
		if _, err := insert(r, tx, in); err != nil {
			return err
		}
		return tx.Commit()
	}), web.Write(live, addMemo, insert, web.Answer{Next: "/"})
}

func plainHandler(transact func(*http.Request, memoInput) error) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if err := transact(r, memoInput{r.PostFormValue("body")}); err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		http.Redirect(w, r, "/", http.StatusSeeOther)
	}
}

const memoCallers, memoRequests = 16, 10

// timedPost is a request of a benchmark. Its body gets a new key.
type timedPost struct {
	contentType string
	path        func(caller int) string
	body        func(key string) string
	status      int
}

func formPost(entries string) timedPost {
	return timedPost{
		"application/x-www-form-urlencoded", func(int) string { return "/" },
		func(key string) string { return entries + "&_ls_key=" + key }, http.StatusSeeOther,
	}
}

// jsonPost goes to the number of its caller.
func jsonPost(body string) timedPost {
	return timedPost{"application/json", func(caller int) string { return fmt.Sprint("/", caller) }, func(string) string { return body }, http.StatusOK}
}

// timeRequests serves a handler, and returns a function that sends one round of requests to it.
func timeRequests(b *testing.B, h http.Handler, post timedPost) func() time.Duration {
	server := httptest.NewServer(h)
	b.Cleanup(server.Close)
	client := server.Client()
	client.Transport.(*http.Transport).MaxIdleConnsPerHost = memoCallers
	client.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	return func() time.Duration {
		began := time.Now()
		var callers sync.WaitGroup
		for caller := range memoCallers {
			callers.Go(func() {
				for range memoRequests {
					key := rand.Text()
					r, _ := http.NewRequest("POST", server.URL+post.path(caller), strings.NewReader(post.body(key)))
					r.Header = http.Header{"Content-Type": {post.contentType}, "Origin": {server.URL}, "Idempotency-Key": {key}}
					answer, err := client.Do(r)
					if err != nil {
						b.Error(err)
						return
					}
					text, _ := io.ReadAll(answer.Body)
					if _ = answer.Body.Close(); answer.StatusCode != post.status {
						b.Errorf("status %d: %s", answer.StatusCode, text)
						return
					}
				}
			})
		}
		callers.Wait()
		return time.Since(began)
	}
}

// BenchmarkWriteFloor compares a plain handler with one that also does the least that a form's key needs on a server: it inserts the key
// before its row, so that a repeat waits, and with result=true stores the answer after it. On PostgreSQL both travel with BEGIN and COMMIT.
func BenchmarkWriteFloor(b *testing.B) {
	for _, dialect := range []string{"postgres", "mysql"} {
		for _, withResult := range []bool{false, true} {
			b.Run(fmt.Sprintf("%s/result=%t", dialect, withResult), func(b *testing.B) {
				db := openMemoDatabase(b, dialect, false)
				live := db.process(b).live(b, memoKeyOld)
				plain, _ := db.comparedHandlers(live, 1)
				compareWrites(b, live, plain, plainHandler(func(r *http.Request, in memoInput) error {
					claim := "INSERT INTO lockstep_writes (id, digest, expires_at) VALUES ($1, 'digest', $2)"
					finish := "UPDATE lockstep_writes SET result = '1' WHERE id = $1"
					if !withResult {
						finish = ""
					}
					if db.pgx != nil {
						return db.insertWithKeyInBatches(r, in, claim, finish)
					}
					return db.insertWithKey(r, in, claim, finish)
				}))
			})
		}
	}
}

func (db *memoDatabase) insertWithKeyInBatches(r *http.Request, in memoInput, claim, finish string) error {
	ctx, key := r.Context(), rand.Text()
	conn, err := db.pgx.Acquire(ctx)
	if err != nil {
		return err
	}
	defer conn.Release()
	var before, after pgx.Batch
	before.Queue("BEGIN")
	before.Queue(claim, key, time.Now().UnixMicro())
	if err := conn.SendBatch(ctx, &before).Close(); err != nil {
		return err
	}
	if _, err := conn.Exec(ctx, "INSERT INTO memos VALUES ($1)", in.Body); err != nil {
		return err
	}
	if finish != "" {
		after.Queue(finish, key)
	}
	after.Queue("COMMIT")
	return conn.SendBatch(ctx, &after).Close()
}

// insertWithKey writes the key into the texts, so that they need not be prepared.
func (db *memoDatabase) insertWithKey(r *http.Request, in memoInput, claim, finish string) error {
	ctx, inline := r.Context(), strings.NewReplacer("$1", "'"+rand.Text()+"'", "$2", fmt.Sprint(time.Now().UnixMicro()))
	tx, err := db.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	defer func() { _ = tx.Rollback() }()
	if _, err := tx.ExecContext(ctx, inline.Replace(claim)); err != nil {
		return err
	}
	if _, err := tx.ExecContext(ctx, "INSERT INTO memos VALUES (?)", in.Body); err != nil {
		return err
	}
	if finish != "" {
		if _, err := tx.ExecContext(ctx, inline.Replace(finish)); err != nil {
			return err
		}
	}
	return tx.Commit()
}

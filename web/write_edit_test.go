package web_test

import (
	"cmp"
	"context"
	"crypto/rand"
	"database/sql"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/testing/servertest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/views/testdata/fixture"
	"github.com/lockstep-go/lockstep/web"
)

// booking is a row of the table bookings.
type booking struct {
	Guest string `json:"guest"`
	Note  string `json:"note"`
	Room  int    `json:"room"`
}

var editBooking = views.DefineForm[actors.Edit[booking]]("edit_booking")

const bookingCount = 25

// hotel is a database with the rooms 1 and 2. All of its bookings are in room 1.
type hotel struct {
	*memoDatabase
	t testing.TB
}

func openHotel(t testing.TB, dialect string) hotel {
	h := hotel{openMemoDatabase(t, dialect, false), t}
	if dialect == "mysql" {
		h.SetMaxOpenConns(20)
	}
	h.exec(`CREATE TABLE rooms (id INTEGER PRIMARY KEY, saves INTEGER)`)
	h.exec(`CREATE TABLE bookings (id INTEGER PRIMARY KEY, guest VARCHAR(50), note VARCHAR(50), room INTEGER, FOREIGN KEY (room) REFERENCES rooms (id))`)
	h.exec(`CREATE TABLE booking_log (booking INTEGER, FOREIGN KEY (booking) REFERENCES bookings (id))`)
	h.exec(`INSERT INTO rooms VALUES (1, 0), (2, 0)`)
	var rows []string
	for id := range bookingCount {
		rows = append(rows, fmt.Sprintf("(%d, '', '', 1)", id))
	}
	h.exec(`INSERT INTO bookings VALUES ` + strings.Join(rows, ", "))
	return h
}

func inHotels(t *testing.T, dialects []string, test func(*testing.T, hotel)) {
	for _, dialect := range dialects {
		t.Run(dialect, func(t *testing.T) { test(t, openHotel(t, dialect)) })
	}
}

func (h hotel) exec(text string) {
	h.t.Helper()
	_, err := h.Exec(text)
	mustWork(h.t, err)
}

// runJob runs a statement as a job does, which is tried again after an error. MySQL can report a deadlock to it.
func (h hotel) runJob(text string) {
	if _, err := h.Exec(text); err != nil {
		h.exec(text)
	}
}

// in returns the hotel for a subtest, with its bookings as they were at first.
func (h hotel) in(t *testing.T) hotel {
	h.t = t
	h.exec(`UPDATE bookings SET guest = '', note = '', room = 1`)
	h.exec(`DELETE FROM booking_log`)
	return h
}

// runStatement runs a statement in the transaction of a function, and scans its row if into is not empty.
type runStatement func(text string, into ...any) error

// bookingSaver is the function of an edit, for either type of transaction. Its zero value is that of the guide: it reads the row without a
// lock, applies the edit, and writes all columns. In its statements, $id stands for the booking's id.
type bookingSaver struct {
	first       string // runs before the row is read
	readClause  string
	afterApply  string
	checksRoom  bool // refuses a move to a room that has a booking
	last        string
	pause       func(*http.Request)       // is called before the row is written
	send        func(*http.Request) error // is called after that pause
	changeError func(error) error
}

func (s bookingSaver) save(r *http.Request, run runStatement, edit actors.Edit[booking]) error {
	var failure error
	step := func(text string, into ...any) {
		if failure == nil && text != "" {
			failure = run(strings.ReplaceAll(text, "$id", r.PathValue("id")), into...)
		}
	}
	var b booking
	step(s.first)
	step(`SELECT guest, note, room FROM bookings WHERE id = $id `+s.readClause, &b.Guest, &b.Note, &b.Room)
	if failure == nil {
		failure = edit.Apply(&b)
	}
	step(s.afterApply)
	if s.checksRoom {
		var count int
		if step(fmt.Sprint(`SELECT count(*) FROM bookings WHERE room = `, b.Room), &count); count > 0 {
			return actors.RejectField("room", "taken", "This room is taken.")
		}
	}
	if s.pause != nil {
		s.pause(r)
	}
	if failure == nil && s.send != nil {
		failure = s.send(r)
	}
	step(fmt.Sprintf(`UPDATE bookings SET guest = '%s', note = '%s', room = %d WHERE id = $id`, b.Guest, b.Note, b.Room))
	step(s.last)
	if failure != nil && s.changeError != nil {
		return s.changeError(failure)
	}
	return failure
}

func runInSQL(ctx context.Context, tx *sql.Tx) runStatement {
	return func(text string, into ...any) error {
		if len(into) > 0 {
			return tx.QueryRowContext(ctx, text).Scan(into...)
		}
		_, err := tx.ExecContext(ctx, text)
		return err
	}
}

// runPrepared prepares each statement, as GORM does with PrepareStmt.
func runPrepared(ctx context.Context, tx *sql.Tx) runStatement {
	return func(text string, into ...any) error {
		prepared, err := tx.PrepareContext(ctx, text)
		if err != nil {
			return err
		}
		defer func() { _ = prepared.Close() }()
		if len(into) > 0 {
			return prepared.QueryRowContext(ctx).Scan(into...)
		}
		_, err = prepared.ExecContext(ctx)
		return err
	}
}

func runInPgx(ctx context.Context, tx pgx.Tx) runStatement {
	return func(text string, into ...any) error {
		if len(into) > 0 {
			return tx.QueryRow(ctx, text).Scan(into...)
		}
		_, err := tx.Exec(ctx, text)
		return err
	}
}

func runInBatch(ctx context.Context, tx pgx.Tx) runStatement {
	return func(text string, into ...any) error {
		var batch pgx.Batch
		if queued := batch.Queue(text); len(into) > 0 {
			queued.QueryRow(func(row pgx.Row) error { return row.Scan(into...) })
		}
		return tx.SendBatch(ctx, &batch).Close()
	}
}

func runInSavepoint(ctx context.Context, tx pgx.Tx) runStatement {
	return func(text string, into ...any) error {
		return pgx.BeginFunc(ctx, tx, func(tx pgx.Tx) error {
			rows, _ := tx.Query(ctx, text) // rows.Err reports the error
			return scanRows(rows, into)
		})
	}
}

func runOnConn(ctx context.Context, tx pgx.Tx) runStatement {
	return func(text string, into ...any) error {
		rows, _ := tx.Conn().Query(ctx, text) // rows.Err reports the error
		return scanRows(rows, into)
	}
}

func scanRows(rows pgx.Rows, into []any) error {
	if rows.Next() && len(into) > 0 {
		_ = rows.Scan(into...) // rows.Err reports the error
	}
	rows.Close()
	return rows.Err()
}

// bookingRoute returns the handler of POST /bookings/{id}.
type bookingRoute func(*web.Live, bookingSaver) http.Handler

func routeWith[Tx any](runner func(context.Context, Tx) runStatement) bookingRoute {
	return func(live *web.Live, s bookingSaver) http.Handler {
		mux := http.NewServeMux()
		mux.Handle("POST /bookings/{id}", web.WriteCommand(live, editBooking, func(r *http.Request, tx Tx, edit actors.Edit[booking]) error {
			return s.save(r, runner(r.Context(), tx), edit)
		}, web.Answer{Next: "/", Editable: []string{"guest", "note", "room"}}))
		return mux
	}
}

// routes returns a route for each way in which a function can run statements on the hotel's database.
func (h hotel) routes() map[string]bookingRoute {
	routes := map[string]bookingRoute{"sql": routeWith(runInSQL), "prepared": routeWith(runPrepared)}
	if h.dialect == "postgres" {
		routes["pgx"], routes["batch"], routes["savepoint"] = routeWith(runInPgx), routeWith(runInBatch), routeWith(runInSavepoint)
	}
	return routes
}

// serve starts a process with a route whose function takes a *sql.Tx.
func (h hotel) serve(s bookingSaver) http.Handler {
	return routeWith(runInSQL)(h.process(h.t).live(h.t), s)
}

const (
	newGuest = `{"from":{"guest":""},"to":{"guest":"Ann"}}`
	newNote  = `{"from":{"note":""},"to":{"note":"late"}}`
	newRoom  = `{"from":{"room":1},"to":{"room":2}}`
)

func bookingRequest(id int, edit string) *http.Request {
	r := httptest.NewRequest("POST", fmt.Sprint("/bookings/", id), strings.NewReader(edit))
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("Idempotency-Key", rand.Text())
	return r
}

func (h hotel) wantSaved(route http.Handler, r *http.Request) {
	h.t.Helper()
	wantMemoAnswer(h.t, route, r, http.StatusOK, "")
}

// crossing holds the function of a request at its pause, until other work has ended or waits for a lock.
type crossing struct {
	hotel
	other  func()
	once   sync.Once
	others sync.WaitGroup
}

const crossedHeader = "X-Crossed"

func (c *crossing) pause(r *http.Request) {
	if r.Header.Get(crossedHeader) != "" {
		c.once.Do(c.startOther)
	}
}

// startOther returns when the other work has ended, or was seen three times to wait.
func (c *crossing) startOther() {
	var hasEnded atomic.Bool
	c.others.Go(func() {
		defer hasEnded.Store(true)
		c.other()
	})
	for end, seen := time.Now().Add(30*time.Second), 0; !hasEnded.Load() && seen < 3; time.Sleep(3 * time.Millisecond) {
		if c.hasLockWait() {
			seen++
		}
		if time.Now().After(end) {
			c.t.Error("the other work neither ends nor waits")
			return
		}
	}
}

// hasLockWait reports whether a statement waits for a lock. MySQL tells only that it runs. On SQLite, all writers wait for a function.
func (h hotel) hasLockWait() (waits bool) {
	query := map[string]string{
		"postgres": `SELECT count(*) > 0 FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'`,
		"mysql": `SELECT count(*) > 0 FROM information_schema.processlist
			WHERE db = DATABASE() AND id <> CONNECTION_ID() AND info RLIKE '^UPDATE (bookings|rooms)|FOR UPDATE$'`,
	}[h.dialect]
	if query == "" {
		return true
	}
	if err := h.QueryRow(query).Scan(&waits); err != nil {
		h.t.Error(err)
	}
	return waits
}

// cross sends a request that must be stored, and does other work between its read and its write. Another edit needs another
// process, because the database does not show a wait in the queue of this one.
func (h hotel) cross(live *web.Live, route bookingRoute, s bookingSaver, r *http.Request, other func()) {
	h.t.Helper()
	c := &crossing{hotel: h, other: other}
	s.pause = c.pause
	r.Header.Set(crossedHeader, "yes")
	h.wantSaved(route(live, s), r)
	c.others.Wait()
}

func TestE7_EditKeepsWhatWasSavedAfterItsRead(t *testing.T) {
	savers := map[string]bookingSaver{
		"no lock":       {},
		"foreign key":   {last: `INSERT INTO booking_log VALUES ($id)`}, // its check locks the booking
		"quoted clause": {first: `SELECT 'waits for update' /* for share */`},
		"hidden error":  {changeError: func(error) error { return actors.Reject("failed", "Something went wrong.") }},
		"ignored error": {changeError: func(error) error { return nil }},
		"lock of row":   {first: `UPDATE bookings SET room = room WHERE id = $id`},
	}
	inHotels(t, memoDialects, func(t *testing.T, h hotel) {
		live, second := h.process(t).live(t), h.process(t).live(t)
		for way, route := range h.routes() {
			for name, s := range savers {
				if way != "sql" && s.changeError == nil { // the ways differ in how errors arrive
					continue
				}
				t.Run(way+"/"+name, func(t *testing.T) {
					h := h.in(t)
					h.cross(live, route, s, bookingRequest(1, newGuest), func() { h.wantSaved(route(second, s), bookingRequest(1, newNote)) })
					h.cross(live, route, s, bookingRequest(2, newGuest), func() { h.runJob(`UPDATE bookings SET note = 'late' WHERE id = 2`) })
					h.wantRows(t, `bookings WHERE guest = 'Ann' AND note = 'late'`, 2)
				})
			}
		}
	})
}

// Only a move locks the new room, and no edit locks the booking.
func TestE7_EditThatLocksAnotherRowKeepsAnEditWithoutLocks(t *testing.T) {
	inHotels(t, memoDialects, func(t *testing.T, h hotel) {
		withoutLocks := h.serve(bookingSaver{})
		h.wantSaved(withoutLocks, bookingRequest(0, newNote))
		move := bookingSaver{afterApply: `UPDATE rooms SET saves = saves WHERE id = 2`, checksRoom: true}
		h.cross(h.process(t).live(t), routeWith(runInSQL), move, bookingRequest(1, newRoom), func() {
			h.wantSaved(withoutLocks, bookingRequest(1, newNote))
		})
		h.wantRows(t, `bookings WHERE room = 2 AND note = 'late'`, 1)
	})
}

func TestE7_EditConflictsWithWhatWasSavedAfterItsRead(t *testing.T) {
	inHotels(t, memoDialects, func(t *testing.T, h hotel) {
		c := &crossing{hotel: h}
		route, first, second := h.serve(bookingSaver{pause: c.pause}), httptest.NewRecorder(), httptest.NewRecorder()
		h.wantSaved(route, bookingRequest(0, newNote))
		c.other = func() { route.ServeHTTP(second, bookingRequest(1, strings.Replace(newGuest, "Ann", "Ben", 1))) }
		r := bookingRequest(1, newGuest)
		r.Header.Set(crossedHeader, "yes")
		route.ServeHTTP(first, r)
		c.others.Wait()
		winner, loser := "Ann", second
		if first.Code != http.StatusOK {
			winner, loser = "Ben", first
		}
		if !strings.Contains(loser.Body.String(), actors.CodeConflict) {
			t.Errorf("neither has a conflict: %d %s, and %d %s", first.Code, first.Body, second.Code, second.Body)
		}
		h.wantRows(t, `bookings WHERE guest = '`+winner+`'`, 1)
	})
}

// savePairs lets two people save different fields of each booking at once, in two processes.
func (h hotel) savePairs(one, other http.Handler) {
	var people sync.WaitGroup
	for id := range bookingCount {
		people.Go(func() { h.wantSaved(one, bookingRequest(id, newGuest)) })
		people.Go(func() { h.wantSaved(other, bookingRequest(id, newNote)) })
	}
	people.Wait()
	h.wantRows(h.t, `bookings WHERE guest = 'Ann' AND note = 'late'`, bookingCount)
}

func TestE7_SimultaneousEditsLoseNoChange(t *testing.T) {
	savers := map[string]bookingSaver{
		"no lock":           {},
		"lock of other row": {first: `UPDATE rooms SET saves = saves WHERE id = 2`},
		"shared counter":    {last: `UPDATE rooms SET saves = saves + 1 WHERE id = 2`},
		"read of all rows":  {afterApply: `SELECT count(*) FROM bookings WHERE guest = 'Cy'`},
	}
	inHotels(t, memoDialects, func(t *testing.T, h hotel) {
		one, other, route := h.process(t).live(t), h.process(t).live(t), routeWith(runInSQL)
		for name, s := range savers {
			t.Run(name, func(t *testing.T) { h.in(t).savePairs(route(one, s), route(other, s)) })
		}
		h.wantRows(t, fmt.Sprint(`rooms WHERE saves = `, 2*bookingCount), 1)
	})
}

func TestE7_ManyEditorsOfOneRowAreAllStored(t *testing.T) {
	inHotels(t, memoDialects, func(t *testing.T, h hotel) {
		s := bookingSaver{last: `INSERT INTO booking_log VALUES ($id)`}
		routes := []http.Handler{h.serve(s), h.serve(s)}
		var people sync.WaitGroup
		for i := range 100 {
			people.Go(func() { h.wantSaved(routes[i%2], bookingRequest(1, []string{newGuest, newNote, newRoom}[i%3])) })
		}
		people.Wait()
		h.wantRows(t, `bookings WHERE guest = 'Ann' AND note = 'late' AND room = 2`, 1)
		h.wantRows(t, `booking_log`, 100)
	})
}

// moveIntoHeldRoom edits booking 1 into room 2, while another transaction has locked that room and moves booking 2 into it. The edit
// waits for the lock, so a snapshot from before the lock lacks booking 2.
func (h hotel) moveIntoHeldRoom(route http.Handler, lock, code string) {
	h.t.Helper()
	holder, err := h.Begin()
	mustWork(h.t, err)
	defer func() { _ = holder.Rollback() }()
	for _, text := range []string{lock, `UPDATE bookings SET room = 2 WHERE id = 2`} {
		_, err = holder.Exec(text)
		mustWork(h.t, err)
	}
	answer := httptest.NewRecorder()
	c := &crossing{hotel: h, other: func() { route.ServeHTTP(answer, bookingRequest(1, newRoom)) }}
	c.startOther()
	mustWork(h.t, holder.Commit())
	c.others.Wait()
	h.wantRows(h.t, `bookings WHERE room = 2`, 1)
	if !strings.Contains(answer.Body.String(), code) {
		h.t.Errorf("got %d %s, want %s", answer.Code, answer.Body, code)
	}
}

func TestE7_FunctionThatLocksARoomSeesItsBookings(t *testing.T) {
	const lockRow, count = `SELECT id FROM rooms WHERE id = 2 FOR UPDATE`, `UPDATE rooms SET saves = saves + 1 WHERE id = 2`
	inHotels(t, []string{"postgres", "mysql"}, func(t *testing.T, h hotel) {
		type locks struct{ theirs, ours string }
		cases := map[string]locks{"row": {theirs: lockRow}, "update": {lockRow, count}}
		routes := h.routes()
		if h.dialect == "postgres" {
			h.exec(`CREATE FUNCTION lock_row() RETURNS int LANGUAGE sql BEGIN ATOMIC ` + lockRow + `; END`)
			h.exec(`CREATE FUNCTION lock_name() RETURNS void LANGUAGE sql AS 'SELECT pg_advisory_xact_lock(2)'`)
			h.exec(`CREATE FUNCTION lock_table() RETURNS void LANGUAGE sql AS 'LOCK rooms IN EXCLUSIVE MODE'`)
			h.exec(`CREATE FUNCTION "lockRoom"() RETURNS int LANGUAGE plpgsql AS 'BEGIN RETURN public.LOCK_ROW (); END'`)
			h.exec(`CREATE VIEW locked_rooms AS SELECT id FROM rooms FOR UPDATE`)
			cases["view"], cases["nested function"] = locks{lockRow, `SELECT id FROM locked_rooms WHERE id = 2`}, locks{lockRow, `SELECT "lockRoom"()`}
			cases["advisory"], cases["table"] = locks{theirs: `SELECT pg_advisory_xact_lock(2)`}, locks{theirs: `LOCK rooms IN EXCLUSIVE MODE`}
		}
		live := h.process(t).live(t)
		test := func(name string, route bookingRoute, l locks) {
			ours := cmp.Or(l.ours, l.theirs)
			for when, s := range map[string]bookingSaver{"before Apply": {first: ours}, "after Apply": {afterApply: ours}} {
				t.Run(name+"/"+when, func(t *testing.T) {
					h := h.in(t)
					h.wantSaved(route(live, bookingSaver{}), bookingRequest(0, newNote)) // the form's last edit has taken no lock
					s.checksRoom = true
					h.moveIntoHeldRoom(route(live, s), l.theirs, "taken")
				})
			}
		}
		for name, l := range cases {
			test(name, routes["sql"], l)
		}
		for way, route := range routes {
			test(way, route, cases["row"])
		}
		if h.dialect == "postgres" {
			for _, kind := range []string{"row", "name", "table"} {
				test("stored function/"+kind, routes["sql"], locks{theirs: `SELECT lock_` + kind + `()`})
			}
			test("connection", routeWith(runOnConn), cases["row"])
		}
	})
}

func TestE7_TriggerThatLocksARoomSeesItsBookings(t *testing.T) {
	const lockRow = `PERFORM FROM rooms WHERE id = NEW.room FOR NO KEY UPDATE`
	const updateRow = `UPDATE rooms SET saves = saves + 1 WHERE id = NEW.room`
	h := openHotel(t, "postgres")
	route := h.serve(bookingSaver{})
	for name, c := range map[string]struct{ when, lock string }{
		"immediate":       {"IMMEDIATE", lockRow},
		"deferred":        {"DEFERRED", lockRow},
		"update":          {"IMMEDIATE", updateRow},
		"deferred update": {"DEFERRED", updateRow},
	} {
		t.Run(name, func(t *testing.T) {
			h := h.in(t)
			h.exec(`CREATE OR REPLACE FUNCTION check_room() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN ` + c.lock + `;
				ASSERT (SELECT count(*) FROM bookings WHERE room = NEW.room) = 1;
				RETURN NULL; END $$`)
			h.exec(`DROP TRIGGER IF EXISTS check_room ON bookings; CREATE CONSTRAINT TRIGGER check_room AFTER UPDATE ON bookings INITIALLY ` + c.when + `
				FOR EACH ROW WHEN (NEW.id = 1 AND NEW.room = 2) EXECUTE FUNCTION check_room()`)
			h.wantSaved(route, bookingRequest(0, newNote)) // which takes no lock
			h.moveIntoHeldRoom(route, `SELECT FROM rooms WHERE id = 2 FOR NO KEY UPDATE`, web.CodeFailed)
		})
	}
}

// The foreign key of the log locks a booking, and the first message to an actor takes an advisory lock.
func TestE7_StoredFunctionOutOfReachKeepsTheIsolation(t *testing.T) {
	h := openHotel(t, "postgres")
	h.exec(`CREATE FUNCTION nightly() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
		PERFORM pg_advisory_xact_lock(99) FROM bookings FOR UPDATE; RETURN NULL; END $$`)
	h.exec(`CREATE TRIGGER nightly AFTER UPDATE ON rooms EXECUTE FUNCTION nightly()`)
	p := h.process(t)
	s := bookingSaver{first: `SELECT count(*) FROM rooms`, last: `INSERT INTO booking_log VALUES ($id)`, send: func(r *http.Request) error {
		_, err := fixture.Add.TellTx(r.Context(), p, web.TxOf(r), fixture.Carts.Ref("a"), fixture.AddItem{SKU: "mug", Qty: 1})
		return err
	}}
	h.cross(p.live(t), routeWith(runInSQL), s, bookingRequest(2, newGuest), func() { h.runJob(`UPDATE bookings SET note = 'late' WHERE id = 2`) })
	h.wantRows(t, `bookings WHERE guest = 'Ann' AND note = 'late'`, 1)
}

func TestE7_FunctionThatRunsAgainHasItsEffectsOnce(t *testing.T) {
	inHotels(t, memoDialects, func(t *testing.T, h hotel) {
		p := h.process(t)
		var afterCommits atomic.Int64
		route := routeWith(runInSQL)(p.live(t), bookingSaver{last: `INSERT INTO booking_log VALUES ($id)`, pause: func(r *http.Request) {
			web.AfterCommit(r, func(context.Context) { afterCommits.Add(1) })
		}, send: func(r *http.Request) error {
			_, _ = fixture.Add.TellTx(r.Context(), p, web.TxOf(r), fixture.Carts.Ref("a"), fixture.AddItem{SKU: "mug", Qty: 1})
			return nil // the store must notice a conflict itself
		}})
		var people sync.WaitGroup
		for i := range 30 { // each key three times
			r := bookingRequest(i%10/2, []string{newGuest, newNote}[i%2])
			r.Header.Set("Idempotency-Key", fmt.Sprint("key-of-a-repeated-edit-", i%10))
			people.Go(func() { h.wantSaved(route, r) })
		}
		people.Wait()
		h.wantRows(t, `bookings WHERE guest = 'Ann' AND note = 'late'`, 5)
		h.wantRows(t, `booking_log`, 10)
		h.wantRows(t, `lockstep_messages`, 10)
		if got := afterCommits.Load(); got != 10 {
			t.Errorf("AfterCommit has run %d times for 10 edits", got)
		}
	})
}

func TestE7_EditsAreIsolatedBehindPgBouncer(t *testing.T) {
	h := openHotel(t, "postgres")
	direct := h.pgx.Config().ConnConfig
	address := fmt.Sprintf("host=%s port=%d user=%s dbname=%s password='%s'", direct.Host, direct.Port, direct.User, direct.Database, direct.Password)
	pool, err := pgxpool.New(t.Context(), servertest.PgBouncer(t, address)+" default_query_exec_mode=exec pool_max_conns=12")
	mustWork(t, err)
	t.Cleanup(pool.Close)
	h.pgx = pool
	live, route := h.process(t).live(t), routeWith(runInPgx)
	for name, s := range map[string]bookingSaver{"no lock": {}, "lock": {readClause: "FOR UPDATE"}} {
		t.Run(name, func(t *testing.T) { h.in(t).savePairs(route(live, s), route(live, s)) })
	}
}

func TestE7_EditLeavesItsConnectionTheLevelThatItHad(t *testing.T) {
	h := openHotel(t, "mysql")
	var holder *sql.Tx
	route := h.serve(bookingSaver{pause: func(*http.Request) {
		if _, err := holder.Exec(`SELECT id FROM bookings WHERE id = 1 FOR UPDATE NOWAIT`); err == nil {
			t.Error("the edit has not locked its row")
		}
	}})
	holder, err := h.Begin()
	mustWork(t, err)
	defer func() { _ = holder.Rollback() }()
	_, err = holder.Exec(`UPDATE bookings SET note = 'held' WHERE id = 2`)
	mustWork(t, err)
	h.SetMaxOpenConns(2) // all that follows has one connection
	h.exec(`SET SESSION autocommit = 0, SESSION innodb_lock_wait_timeout = 1`)
	for edit, status := range map[string]int{newGuest: 200, newNote: 200, `{"from":{"room":2},"to":{"room":3}}`: 422} {
		h.wantRows(t, `rooms`, 2) // which leaves a transaction open
		wantMemoAnswer(t, route, bookingRequest(1, edit), status, "")
		h.wantRows(t, `bookings WHERE note = 'held'`, 0) // which would wait at SERIALIZABLE
	}
}

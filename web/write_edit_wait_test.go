package web_test

import (
	"database/sql"
	"fmt"
	"net/http"
	"sync"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// whileEditWaits calls test while a job holds booking 5, and an edit waits for that. Then the edit must be stored.
func (h hotel) whileEditWaits(route http.Handler, r *http.Request, test func()) {
	h.t.Helper()
	job, err := h.Begin()
	mustWork(h.t, err)
	c := &crossing{hotel: h, other: func() { h.wantSaved(route, r) }}
	defer c.others.Wait()
	defer func() { _ = job.Rollback() }()
	_, err = job.Exec(`SELECT 1 FROM bookings WHERE id = 5 FOR UPDATE`)
	mustWork(h.t, err)
	c.startOther()
	test()
}

// Booking 1 loses three times. If it waited for the edit of booking 5, that would fail at its write limit.
func TestE7_EditThatHasLostWaitsForNoOtherRecord(t *testing.T) {
	h, losses := openHotel(t, "postgres"), 0
	route := h.serve(bookingSaver{pause: func(r *http.Request) {
		if r.PathValue("id") == "1" && losses < 3 {
			losses++
			h.exec(`UPDATE bookings SET note = note || 'x' WHERE id = 1`)
		}
	}})
	h.wantSaved(route, bookingRequest(0, newNote))
	h.whileEditWaits(route, bookingRequest(5, newGuest), func() { h.wantSaved(route, bookingRequest(1, newGuest)) })
	h.wantRows(t, `bookings WHERE guest = 'Ann' AND note = 'xxx'`, 1)
}

type numberedBooking struct {
	ID    int    `json:"id"`
	Guest string `json:"guest"`
}

var editNumberedBooking = views.DefineForm[actors.Edit[numberedBooking]]("edit_numbered_booking")

func TestE7_EditsThatLockAtOnePathWaitForNoOtherRecord(t *testing.T) {
	h := openHotel(t, "postgres")
	route := web.WriteCommand(h.process(t).live(t), editNumberedBooking, func(r *http.Request, tx *sql.Tx, edit actors.Edit[numberedBooking]) error {
		_, err := tx.ExecContext(r.Context(), `SELECT FROM bookings WHERE id = $1 FOR UPDATE`, edit.Value().ID)
		return err
	}, web.Answer{Next: "/", Editable: []string{"id", "guest"}})
	request := func(id int) *http.Request {
		return bookingRequest(0, fmt.Sprintf(`{"from":{"id":%d},"to":{"id":%[1]d}}`, id))
	}
	h.whileEditWaits(route, request(5), func() { h.wantSaved(route, request(1)) })
}

// The two editors have come from different pages of a list. The function counts as locking, and does not lock the booking.
func TestE7_EditsWithDifferentQueriesLoseNoChange(t *testing.T) {
	h := openHotel(t, "postgres")
	request := func(edit, query string) *http.Request {
		r := bookingRequest(1, edit)
		r.RequestURI, r.URL.RawQuery = r.RequestURI+"?"+query, query
		return r
	}
	route, second := routeWith(runInSQL), h.process(t).live(t)
	s := bookingSaver{last: `UPDATE rooms SET saves = (SELECT count(*) FROM booking_log) WHERE id = 2`}
	h.cross(h.process(t).live(t), route, s, request(newGuest, "page=1"), func() { h.wantSaved(route(second, s), request(newNote, "page=2")) })
	h.wantRows(t, `bookings WHERE guest = 'Ann' AND note = 'late'`, 1)
}

// The foreign key of the log takes a lock, so the store reads the trigger.
func TestE7_CommentInATriggerIsNoLock(t *testing.T) {
	h := openHotel(t, "postgres")
	h.exec(`CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
			-- It's for UPDATE and INSERT.
			INSERT INTO booking_log /* * for share */ VALUES (NEW.id); RETURN NULL; END $$;
		CREATE TRIGGER audit AFTER UPDATE ON bookings FOR EACH ROW EXECUTE FUNCTION audit()`)
	h.cross(h.process(t).live(t), routeWith(runInSQL), bookingSaver{}, bookingRequest(2, newGuest), func() {
		h.runJob(`UPDATE bookings SET note = 'late' WHERE id = 2`)
	})
	h.wantRows(t, `bookings WHERE guest = 'Ann' AND note = 'late'`, 1)
}

// In each try, a job changes a row that the edit will write, unless it has to wait.
func TestE7_EditOfABusyRowIsStored(t *testing.T) {
	const count = `UPDATE rooms SET saves = saves + 1 WHERE id = 2`
	h := openHotel(t, "postgres")
	h.exec(`CREATE FUNCTION count_save() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN ` + count + `; RETURN NULL; END'`)
	h.exec(`CREATE TRIGGER count_save AFTER INSERT ON booking_log EXECUTE FUNCTION count_save()`)
	live, routes := h.process(t).live(t), h.routes()
	for name, c := range map[string]struct{ way, last string }{
		"sql":     {"sql", count},
		"batch":   {"batch", count},
		"trigger": {"pgx", `INSERT INTO booking_log VALUES ($id)`},
	} {
		t.Run(name, func(t *testing.T) {
			h := h.in(t)
			h.exec(`UPDATE rooms SET saves = 0`)
			var jobs sync.WaitGroup
			tries := 0
			h.wantSaved(routes[c.way](live, bookingSaver{last: c.last, pause: func(*http.Request) {
				tries++
				for _, text := range []string{count, `UPDATE bookings SET note = note || 'x' WHERE id = 1`} {
					job := &crossing{hotel: h, other: func() { h.runJob(text) }}
					job.startOther()
					jobs.Go(job.others.Wait)
				}
			}}), bookingRequest(1, newGuest))
			jobs.Wait()
			h.wantRows(t, fmt.Sprint(`rooms WHERE saves = `, tries+1), 1)
			h.wantRows(t, fmt.Sprint(`bookings WHERE guest = 'Ann' AND length(note) = `, tries), 1)
		})
	}
}

// A job holds another row of the busy table, so the edit cannot lock that table.
func TestE7_EditThatCannotLockATableGoesOn(t *testing.T) {
	h, tries := openHotel(t, "postgres"), 0
	route := h.serve(bookingSaver{pause: func(r *http.Request) {
		if r.PathValue("id") == "1" && tries < 5 {
			tries++
			h.exec(`UPDATE bookings SET note = note || 'x' WHERE id = 1`)
		}
	}})
	h.wantSaved(route, bookingRequest(0, newNote))
	job, err := h.Begin()
	mustWork(t, err)
	defer func() { _ = job.Rollback() }()
	_, err = job.Exec(`SELECT 1 FROM bookings WHERE id = 5 FOR UPDATE`)
	mustWork(t, err)
	h.wantSaved(route, bookingRequest(1, newGuest))
	h.wantRows(t, `bookings WHERE guest = 'Ann' AND note = 'xxxxx'`, 1)
}

package web_test

import (
	"database/sql"
	"fmt"
	"net/http"
	"strconv"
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
		inQuery, _ := strconv.Atoi(r.URL.Query().Get("id")) // 0 if the edit has the id
		_, err := tx.ExecContext(r.Context(), `SELECT FROM bookings WHERE id = $1 FOR UPDATE`, inQuery+edit.Value().ID)
		return err
	}, web.Answer{Next: "/", Editable: []string{"id", "guest"}})
	for name, c := range map[string]func(id int) (query, edit string){
		"query": func(id int) (string, string) { return fmt.Sprint("?id=", id), newGuest },
		"id":    func(id int) (string, string) { return "", fmt.Sprintf(`{"from":{"id":%d},"to":{"id":%[1]d}}`, id) },
	} {
		t.Run(name, func(t *testing.T) {
			h := h.in(t)
			request := func(id int) *http.Request {
				query, edit := c(id)
				r := bookingRequest(0, edit)
				r.RequestURI += query
				r.URL, _ = r.URL.Parse(r.RequestURI) // it is valid
				return r
			}
			h.whileEditWaits(route, request(5), func() { h.wantSaved(route, request(1)) })
		})
	}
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

package main

import (
	"context"
	"errors"
	"net"
	"net/http"
	"strconv"
	"sync/atomic"

	"github.com/a-h/templ"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/starfederation/datastar-go/datastar"
)

// notifyServer is the design without Lockstep: a transaction with NOTIFY, one render in each process, and an event stream for each page.
type notifyServer struct {
	pool    *pgxpool.Pool
	reader  *pgx.Conn // renders do not wait behind the writers
	latest  atomic.Pointer[rendered]
	options []datastar.SSEOption // of each stream
}

// rendered is the table that all streams send.
type rendered struct {
	html     string
	outdated chan struct{}
}

// datastarWith returns the design whose streams have the options.
func datastarWith(options ...datastar.SSEOption) serveFunc {
	return (&notifyServer{options: options}).serve
}

func (s *notifyServer) serve(ctx context.Context, listener net.Listener, mux *http.ServeMux) error {
	s.pool, s.reader = must(pgxpool.New(ctx, databaseURL())), must(pgx.Connect(ctx, databaseURL()))
	notifications := must(pgx.Connect(ctx, databaseURL()))
	must(notifications.Exec(ctx, "LISTEN lots"))
	s.latest.Store(&rendered{s.render(ctx), make(chan struct{})})
	changed := make(chan struct{}, 1) // notifications that arrive during a render share the next one
	go func() {
		for {
			must(notifications.WaitForNotification(ctx))
			select {
			case changed <- struct{}{}:
			default:
			}
		}
	}()
	go func() {
		for range changed {
			if html := s.render(ctx); html != s.latest.Load().html {
				close(s.latest.Swap(&rendered{html, make(chan struct{})}).outdated)
			}
		}
	}()
	mux.HandleFunc("POST /bid", s.bid)
	mux.HandleFunc("GET /events", s.stream)
	return http.Serve(listener, mux)
}

func (s *notifyServer) render(ctx context.Context) string {
	return string(must(templ.ToGoHTML(ctx, lotTable(must(listLots(ctx, s.reader, struct{}{}))))))
}

// bid writes a bid. A batch is one transaction and one round trip.
func (s *notifyServer) bid(w http.ResponseWriter, r *http.Request) {
	id, errLot := strconv.Atoi(r.PostFormValue("lot"))
	cents, errCents := strconv.Atoi(r.PostFormValue("cents"))
	if err := errors.Join(errLot, errCents); err != nil {
		http.Error(w, err.Error(), http.StatusUnprocessableEntity)
		return
	}
	var tx pgx.Batch
	tx.Queue(updateLot, id, cents, r.PostFormValue("bidder"))
	tx.Queue("NOTIFY lots")
	if err := s.pool.SendBatch(r.Context(), &tx).Close(); err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
	}
}

// stream sends the newest table whenever there is another one. A stream that is late skips the tables in between.
func (s *notifyServer) stream(w http.ResponseWriter, r *http.Request) {
	events := datastar.NewSSE(w, r, s.options...)
	for table := s.latest.Load(); events.PatchElements(table.html) == nil; table = s.latest.Load() {
		select {
		case <-table.outdated:
		case <-r.Context().Done():
			return
		}
	}
}

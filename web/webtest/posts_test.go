package webtest_test

import (
	"bytes"
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/bus"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/web/webtest/testdata/ledger"
)

// faultsOfPosts are what can happen to a POST.
var faultsOfPosts = []string{
	"lose-answer",   // the connection breaks in the middle of the answer
	"delay-request", // it arrives after a while
	"lose-request",  // the connection breaks before it arrives
	"late",          // a proxy answers 504, and passes it on after a while
	"repeat",        // it arrives at both processes at once
	"replay",        // it arrives again after a while
	"delay-answer",  // the answer arrives after a while
	"die",           // its process is killed before the answer leaves
	"limit",         // a rate limiter refuses it
	"move",          // a proxy answers 307
}

const (
	aWhile = 700 * time.Millisecond
	moved  = "&moved" // ends the query of a POST that was redirected
)

// postNetwork is the network between tabs and the two processes of a boardApp. It gives a tab's POSTs to the processes in turn, and
// disturbs them.
type postNetwork struct {
	app        *boardApp
	underway   sync.WaitGroup
	restarting chan struct{} // holds a value during a restart; synctest cannot wait for a mutex

	mu     sync.Mutex
	faults [3][]string // of the next POSTs, by tab
	posts  [3]int
	counts map[string]int
}

func newPostNetwork(t *testing.T) *postNetwork {
	t.Cleanup(func() { time.Sleep(5 * bus.Window) }) // a bubble cannot end while the last hints wait
	n := &postNetwork{app: startApp(t, actors.InsecureAllowAll(), ledger.SlowTurn/2), restarting: make(chan struct{}, 1), counts: map[string]int{}}
	if err := n.transact(func(tx *sql.Tx) error { _, err := tx.Exec(ledger.Schema); return err }); err != nil {
		t.Fatal(err)
	}
	n.app.site.SetHandler(n)
	return n
}

func (n *postNetwork) disturb(tab int, fault string, count int) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.faults[tab] = append(n.faults[tab], slices.Repeat([]string{fault}, count)...)
}

func (n *postNetwork) heal() {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.faults = [3][]string{}
}

// next returns the process and the fault of a tab's next POST.
func (n *postNetwork) next(tab int) (process int, fault string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.posts[tab]++
	n.counts["POSTs"]++
	if len(n.faults[tab]) > 0 {
		fault, n.faults[tab] = n.faults[tab][0], n.faults[tab][1:]
		n.counts["disturbed POSTs"]++
	}
	return (n.posts[tab] + tab) % 2, fault
}

func (n *postNetwork) restart(process int, killed bool) {
	n.restarting <- struct{}{}
	defer func() { <-n.restarting }()
	n.app.processes[process].restart(killed)
	n.mu.Lock()
	defer n.mu.Unlock()
	n.counts[map[bool]string{true: "kills", false: "restarts"}[killed]]++
}

// count adds what the network has done to counts.
func (n *postNetwork) count(counts map[string]int) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for what, count := range n.counts {
		counts[what] += count
	}
}

func (n *postNetwork) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	_, id, _ := strings.Cut(r.Header.Get("Lockstep-Page"), "tab=")
	if r.Method != http.MethodPost || id == "" {
		n.app.ServeHTTP(w, r)
		return
	}
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return
	}
	process, fault := n.next(slices.Index(pageIDs, id))
	var isMoved bool
	if r.URL.RawQuery, isMoved = strings.CutSuffix(r.URL.RawQuery, moved); isMoved && fault == "limit" {
		fault = "" // the client takes a text behind a redirect for another page
	}
	deliver := func(process int, after time.Duration) <-chan *httptest.ResponseRecorder {
		copied := r.Clone(context.Background())
		copied.Body = io.NopCloser(bytes.NewReader(body))
		answer := make(chan *httptest.ResponseRecorder, 1)
		n.underway.Go(func() {
			time.Sleep(after)
			answer <- n.handle(process, copied)
		})
		return answer
	}
	var answer *httptest.ResponseRecorder
	switch fault {
	case "lose-request":
		panic(http.ErrAbortHandler)
	case "limit":
		http.Error(w, "Too many requests.", http.StatusTooManyRequests)
		return
	case "move":
		http.Redirect(w, r, r.URL.Path+"?"+r.URL.RawQuery+moved, http.StatusTemporaryRedirect)
		return
	case "late":
		deliver(process, aWhile)
		http.Error(w, "The server is slow.", http.StatusGatewayTimeout)
		return
	case "delay-request":
		answer = <-deliver(process, aWhile)
	case "repeat":
		deliver(1-process, 0)
		answer = <-deliver(process, 0)
	default:
		answer = <-deliver(process, 0)
	}
	switch fault {
	case "replay":
		deliver(1-process, aWhile)
	case "delay-answer":
		time.Sleep(aWhile)
	case "die":
		n.restart(process, true)
		answer = nil
	}
	if answer == nil {
		http.Error(w, "The server has gone.", http.StatusBadGateway)
		return
	}
	maps.Copy(w.Header(), answer.Header())
	w.WriteHeader(answer.Code)
	if fault == "lose-answer" {
		_ = http.NewResponseController(w).Flush() // a browser repeats a POST by itself if no byte of the answer arrives
		panic(http.ErrAbortHandler)
	}
	_, _ = w.Write(answer.Body.Bytes())
}

// handle returns the answer of a process, or nil if it was killed meanwhile.
func (n *postNetwork) handle(process int, r *http.Request) *httptest.ResponseRecorder {
	n.app.mu.Lock()
	handler, db := n.app.processes[process].handler, n.app.processes[process].db
	n.app.mu.Unlock()
	answer := httptest.NewRecorder()
	if handler.ServeHTTP(answer, r); db.isKilled() {
		return nil
	}
	return answer
}

// stored waits until no request is on its way and all messages are handled. It returns the entries of the ledgers and of the table.
func (n *postNetwork) stored() (map[string][]int, error) {
	n.underway.Wait()
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Minute)
	defer cancel()
	rt, stored := n.runtime(), map[string][]int{}
	for _, id := range []string{"a", "b"} {
		entries, err := ledger.Read.Ask(ctx, rt, ledger.Ledgers.Ref(id), actors.None{})
		if err != nil {
			return nil, fmt.Errorf("read ledger %s: %w", id, err)
		}
		stored[id] = entries
	}
	return stored, n.transact(func(tx *sql.Tx) error {
		var text []byte
		var rows []int
		if err := tx.QueryRow("SELECT json_group_array(n ORDER BY position) FROM entries").Scan(&text); err != nil {
			return err
		}
		err := json.Unmarshal(text, &rows)
		stored["t"] = rows
		return err
	})
}

// runtime returns the runtime of a process that is alive.
func (n *postNetwork) runtime() *runtime.Runtime {
	n.restarting <- struct{}{}
	defer func() { <-n.restarting }()
	return n.app.processes[0].rt
}

// transact runs a function in a transaction of the database, which is in memory and has no other connection.
func (n *postNetwork) transact(f func(*sql.Tx) error) error {
	_, err := n.runtime().WriteRows(context.Background(), store.RowsWrite{
		SQL: true,
		Write: func(_ context.Context, tx any, _ actors.Tx) (json.RawMessage, error) {
			return []byte("null"), f(tx.(*sql.Tx))
		},
	})
	return err
}

package livequery_test

import (
	"database/sql"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
)

// readReports reads a query for eight tenants at once, and returns after how many seconds each was answered.
func readReports(t *testing.T, rt *runtime.Runtime, query string) string {
	began, seconds := time.Now(), make([]int, 8)
	var reads sync.WaitGroup
	for tenant := range seconds {
		reads.Go(func() {
			if _, err := rt.Committed(t.Context(), actors.Address{Type: query, ID: fmt.Sprint(tenant)}); err != nil {
				t.Error(err)
			}
			seconds[tenant] = int(time.Since(began).Seconds())
		})
	}
	reads.Wait()
	slices.Sort(seconds)
	return fmt.Sprint(seconds)
}

func TestQ15_EightReportsRunAtOnceAndLeaveConnectionsForOthers(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, db *database) {
		if db.dialect == "sqlite" {
			db.queryConnections = 12 // its default depends on the machine
		}
		var seconds atomic.Int64
		seconds.Store(2)
		slow, _ := sleeper(&seconds)
		a := db.start(slow, tallies)
		answered := make(chan string)
		go func() { answered <- readReports(t, a.rt, "slow") }()
		pass(time.Second)
		began := time.Now()
		must(t, countOne.Ask(t.Context(), a.rt, tallies.Ref("t")))
		wantText(t, a.open(card(1)), "open")
		if waited := time.Since(began); waited > time.Second/2 {
			t.Errorf("an actor and another query have waited for %v", waited)
		}
		if got := <-answered; got != "[2 2 2 2 2 2 2 2]" || strings.Contains(a.log.String(), "QueryConnections") {
			t.Errorf("answered after %s seconds", got)
		}
	})
}

func TestQ15_LongWaitIsLoggedOnceWithItsSetting(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, db *database) {
		db.queryConnections = 4
		var seconds atomic.Int64
		seconds.Store(2)
		slow, _ := sleeper(&seconds)
		a := db.start(slow)
		if got := readReports(t, a.rt, "slow"); got != "[2 2 2 4 4 4 6 6]" {
			t.Errorf("answered after %s seconds", got)
		}
		a.wantLog("query=slow waited=1s connections=4 for_one_query=3")
		if n := strings.Count(a.log.String(), "raise QueryConnections"); n != 1 {
			t.Errorf("the wait is logged %d times", n)
		}
	})
}

func TestWrongQueryConnectionsAreRefused(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, db *database) {
		db.queryConnections = -1
		if _, err := db.openStore(t.Context()); err == nil || !strings.Contains(err.Error(), "QueryConnections is -1") {
			t.Errorf("got %v", err)
		}
		if db.dialect != "mysql" {
			return
		}
		pool, err := sql.Open("mysql", db.dsn)
		must(t, err)
		defer func() { _ = pool.Close() }()
		pool.SetMaxOpenConns(6)
		if _, err := mysql.New(t.Context(), pool, mysql.Config{QueryConnections: 6}); err == nil || !strings.Contains(err.Error(), "less than the 6") {
			t.Errorf("with all connections of the pool: got %v", err)
		}
	})
}

package mysql_test

import (
	"hash/fnv"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/storetest"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
)

// D30: the suite passes on an application's pool at the server's default isolation level, with innodb_snapshot_isolation if the
// server has it. The store must set its own level to avoid lost updates and error 1020. A sixth of the suite runs unless
// LOCKSTEP_TEST_FULL is 1.
func TestD30_StoreUnderSnapshotIsolation(t *testing.T) {
	needServer(t)
	params := map[string]string{}
	if hasSnapshotIsolation(t) {
		params["innodb_snapshot_isolation"] = "1"
	}
	if strings.Contains(queryText(t, here.root, "SELECT VERSION()"), "MariaDB") {
		params["tx_isolation"] = "'REPEATABLE-READ'"
	} else {
		params["transaction_isolation"] = "'REPEATABLE-READ'"
	}
	storetest.Run(t, func(t *testing.T) store.Store {
		sample(t, "/G12/", "/G2/", "/G29/", "/D06/parallel")
		cfg := mysql.Config{Prefix: emptyPrefix(t, here.utf8)} // first, so that the pool is closed before they are emptied
		return borrow(t, pool(t, here.utf8, params), cfg)
	})
}

// sample skips all but every sixth test of the suite and those whose names have one of the words. If
// LOCKSTEP_TEST_FULL is 1, it skips only those with a million messages, which take minutes and which TestStore runs.
func sample(t *testing.T, always ...string) {
	t.Helper()
	h := fnv.New32a()
	h.Write([]byte(t.Name()))
	in := func(word string) bool { return strings.Contains(t.Name(), word) }
	full := os.Getenv("LOCKSTEP_TEST_FULL") == "1"
	if full && in("a_million") || !full && !slices.ContainsFunc(always, in) && h.Sum32()%6 != 0 {
		t.SkipNow()
	}
}

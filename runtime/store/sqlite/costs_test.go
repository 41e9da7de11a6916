package sqlite_test

import (
	"path/filepath"
	"testing"

	"github.com/lockstep-go/lockstep/runtime/store/storetest"
)

// What each store operation costs, with one item and with 200. There are no round trips: a statement is a call.
const costs = `
                               1: stmts commits           200: stmts commits
flush: enqueue, new actors            6       1                  404       1
flush: commit                         5       1                  403       1
flush: enqueue, warm actors           5       1                  403       1
flush: enqueue behind                 7       1                  604       1
flush: commit, claim next             7       1                  803       1
flush: commit and enqueue             9       1                 1004       1
flush: enqueue with a key             6       1                  404       1
flush: commit, run begins             6       1                  603       1
flush: commit, run goes on            5       1                  403       1
flush: commit, run ends               6       1                  603       1
flush: failure                        7       1                  803       1
flush: last failure                   7       1                  804       1
flush: renew                          4       1                  203       1
flush: release                        6       1                  603       1
flush: scan                           9       1                  606       1
flush: commit, everything            10       1                 1403       1
flush: broadcast handed on            4       1                  203       1
deliver sends                         9       1                  805       1
fire reminders                        9       1                  805       1
claim effects                         5       1                  204       1
renew effects                         3       1                  202       1
flush: effects finished               9       1                 1004       1
take broadcasts                       5       1                  204       1
snapshots                             1       0                    1       0
stamps                                1       0                    1       0
message                               1       0                    1       0
reminders                             1       0                    1       0
changes                               1       0                    1       0
due                                   1       0                    1       0
now                                   0       0                    0       0
processes                             1       0                    1       0
revocations                           1       0                    1       0
dead letters                          1       0                    1       0
oldest effects                        1       0                    1       0
retry                                 8       1                    8       1
pause                                 7       1                    7       1
revoke                                4       1                    4       1
register                              3       1                    3       1
beat                                  3       1                    3       1
recover, leases over                 15       1                 1607       1
leave                                10       1                  607       1
destroy                              16       1                   16       1
sweep                                13       1                   13       1
`

func TestCosts(t *testing.T) {
	got := storetest.Costs(t, openFile(t, filepath.Join(t.TempDir(), "store.db")), nil)
	if got != costs[1:] {
		t.Errorf("operations cost\n%s\nwant\n%s", got, costs[1:])
	}
}

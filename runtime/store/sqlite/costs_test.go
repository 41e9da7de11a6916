package sqlite_test

import (
	"path/filepath"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/storetest"
)

// What each store operation costs, with one item and with 200. There are no round trips: a statement is a call.
const costs = `
                               1: stmts commits           200: stmts commits
flush: enqueue, new actors            7       1                  405       1
flush: commit                         6       1                  404       1
flush: enqueue, warm actors           6       1                  404       1
flush: enqueue behind                 8       1                  605       1
flush: commit, claim next             8       1                  804       1
flush: commit and enqueue            10       1                 1005       1
flush: enqueue with a key             7       1                  405       1
flush: commit, run begins             7       1                  604       1
flush: commit, run goes on            6       1                  404       1
flush: commit, run ends               7       1                  604       1
flush: failure                        8       1                  804       1
flush: last failure                   8       1                  804       1
flush: renew                          5       1                  204       1
flush: release                        7       1                  604       1
flush: scan                          10       1                  607       1
flush: commit, everything            11       1                 1404       1
flush: broadcast handed on            5       1                  204       1
deliver sends                        11       1                  807       1
fire reminders                       10       1                  806       1
claim effects                         7       1                    7       1
renew effects                         4       1                  203       1
flush: effects finished              10       1                 1005       1
take broadcasts                       6       1                  205       1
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
retry                                 9       1                    9       1
pause                                 8       1                    8       1
revoke                                5       1                    5       1
register                              4       1                    4       1
beat                                  4       1                    4       1
recover, leases over                 16       1                 1608       1
leave                                11       1                  608       1
destroy                              18       1                   18       1
sweep                                14       1                   14       1
`

func TestCosts(t *testing.T) {
	got := storetest.Costs(t, openFile(t, filepath.Join(t.TempDir(), "store.db")), nil)
	if got != costs[1:] {
		t.Errorf("operations cost\n%s\nwant\n%s", got, costs[1:])
	}
}

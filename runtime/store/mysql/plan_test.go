package mysql_test

import (
	"database/sql"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
)

// allowedScans lists the statements that may scan a whole table, with the reason.
var allowedScans = map[string]string{
	"Connection":      "the server's list of connections, once for each of ours",
	"ConnectionWorks": "the server's list of connections, when one does not answer",
	"StandbyWait":     "the server's list of connections, while an operator looks",
	"OwnedBroadcasts": "the broadcasts that were not delivered yet, when a process ends",
	"ProcessList":     "a row for each process",
	"Reports":         "a row for each process",
	"Watches":         "a row for each process",
	"ProcessOld":      "a row for each process",

	"QueueLimitsForget": "a row for each partition that had to wait lately",
	"SchemaCatalog":     "the catalog of the server, when a store is opened",
}

// allowedSorts lists the statements that may sort their rows, with the reason.
var allowedSorts = map[string]string{
	"PartitionBacklogs": "a limited number of effects", "FailedEffectsCount": "a limited number of effects",
	"JobMessagesCount": "a limited window", "JobEffectsCount": "a limited window",
	"Counters": "a row for each counter", "AllCounters": "a row for each counter",
	"WaitingActors": "a limited window", "WaitingByType": "a limited window", "ActorStatuses": "the reminders of one actor", "Timeline": "one page",
	"ProcessList": "a row for each process", "SweepRead": "one batch", "Chain": "one page", "History": "one batch of ids", "QueueInProgress": "the effects that are in progress",
	"OldestEffects": "a row for each partition, and then for each queue",
}

var (
	number = regexp.MustCompile(`((?:sequence|revision|session|\bn|position|depth|due_at|lease_until|claimed_at|revoked_at|recorded_at|failed_at|watched_until|written_at|attempts|version) (?:<=|<|=|>=|>) |\+ |- |LIMIT )\?`)
	places = regexp.MustCompile(`(position (?:NOT )?IN \()[^)]*\)`)
)

// literal puts values of the right kinds for the placeholders of a text.
func literal(text string) string {
	text = strings.NewReplacer("CONVERT(? USING", "CONVERT('[]' USING", "? AS n", "5 AS n", "SELECT ? AS k", "SELECT 5 AS k",
		"BETWEEN ? AND ?", "BETWEEN 5 AND 6", "THEN ?", "THEN 5").Replace(text)
	text = number.ReplaceAllString(text, "${1}5")
	text = places.ReplaceAllString(text, "${1}1, 2, 3)")
	return strings.ReplaceAll(text, "?", "'x'")
}

// filled returns a store with rows in every table that a hot statement reads.
func filled(t *testing.T) opened {
	s := fresh(t, here.utf8)
	for round := range 5 {
		f, c := &store.Flush{}, &store.Flush{}
		for i := range 200 {
			e := message(fmt.Sprintf("a%d-%d", round, i))
			e.Claim = &store.Claim{Owner: "p", Token: newID(), Lease: time.Hour}
			f.Enqueues = append(f.Enqueues, e, message(e.Message.ActorID), message(e.Message.ActorID))
		}
		mustFlush(t, s, f)
		for i, e := range f.Enqueues {
			if e.Claimed == nil {
				continue
			}
			x := commitFor(e.Claimed)
			x.ClaimNext = i%2 == 0
			x.Effects = []store.Effect{{ID: newID(), Name: "charge", MaxAttempts: 2}}
			x.Reminders = []store.Reminder{{Operation: "expire", When: actors.In(time.Hour)}}
			x.Sends = []store.Send{{ID: newID(), To: store.Key{Type: "cart", ID: "target"}, Message: store.Message{Operation: "x", MaxAttempts: 1}}}
			x.Broadcast = &store.Broadcast{ID: newID(), Actor: store.Key{Type: "cart", ID: e.Message.ActorID}, Names: []string{"n"}}
			c.Commits = append(c.Commits, x)
		}
		mustFlush(t, s, c)
	}
	return s
}

// D31: every statement finds its rows by an index, and those of the hot path do not sort. Locking statements use an index even on
// small tables, because a full scan locks the whole table.
func TestStatementsUseIndexes(t *testing.T) {
	few := fresh(t, here.utf8)
	for i := range 3 {
		claimActor(t, few, fmt.Sprint("a", i))
		mustFlush(t, few, &store.Flush{Enqueues: []*store.Enqueue{message(fmt.Sprint("b", i))}})
	}
	checkPlans(t, few, true)
	checkPlans(t, filled(t), false)
}

func checkPlans(t *testing.T, s opened, locking bool) {
	db := pool(t, here.utf8, nil)
	for name, text := range mysql.Texts(s.Store, 3) {
		verb := strings.Fields(text)[0]
		if !slices.Contains([]string{"SELECT", "UPDATE", "DELETE", "WITH"}, verb) || strings.HasPrefix(text, "SELECT VERSION") {
			continue
		}
		if locking && verb != "DELETE" && verb != "UPDATE" && !strings.Contains(text, "FOR UPDATE") {
			continue
		}
		rows, err := db.Query("EXPLAIN " + literal(text))
		if err != nil {
			t.Errorf("%s: %v\n%s", name, err, literal(text))
			continue
		}
		for rows.Next() {
			table, access, key, extra := step(t, rows)
			if access == "ALL" && !strings.HasPrefix(table, "<") && table != "j" && allowedScans[name] == "" { // j is a JSON array
				t.Errorf("%s reads %s whole", name, table)
			}
			if strings.Contains(extra, "filesort") && allowedSorts[name] == "" && !locking {
				t.Errorf("%s sorts: %s", name, extra)
			}
			if name == "Scan" && table == "r" && !strings.HasSuffix(key, "ready_pick") {
				t.Errorf("scan reads %s by %q", table, key)
			}
		}
		if err := rows.Err(); err != nil {
			t.Errorf("%s: read the plan: %v", name, err)
		}
		rows.Close()
	}
}

// step reads a row of EXPLAIN, whose columns differ between the servers.
func step(t *testing.T, rows *sql.Rows) (table, access, key, extra string) {
	t.Helper()
	names, err := rows.Columns()
	if err != nil {
		t.Fatal(err)
	}
	values := make([]sql.NullString, len(names))
	into := make([]any, len(names))
	for i := range values {
		into[i] = &values[i]
	}
	if err := rows.Scan(into...); err != nil {
		t.Fatal(err)
	}
	of := func(name string) string {
		if i := slices.Index(names, name); i >= 0 {
			return values[i].String
		}
		return ""
	}
	return of("table"), of("type"), of("key"), of("Extra")
}

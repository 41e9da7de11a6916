package admin_test

import (
	"bytes"
	"context"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/admin"
)

// printed runs a command, and returns the first group of a pattern that its output must match.
func (s *shop) printed(code int, command, pattern string) string {
	s.t.Helper()
	got, out, problems := s.run(strings.Fields(command)...)
	match := regexp.MustCompile(pattern + "()").FindStringSubmatch(out + problems)
	if got != code || match == nil {
		s.t.Fatalf("%s: exit code %d, want %d and %s:\n%s%s", command, got, code, pattern, out, problems)
	}
	return match[1]
}

func TestRetryManyCountsFirstAndRetriesWithExecute(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		s := open(t)
		s.broken.Store(true)
		s.tell("a", 1)
		s.tell("a", 2)
		s.golden("causes", 0, "causes", "--since", "1h")
		through := s.printed(0, "retry-many --type till", `(?s)2 dead letters match.*may not be fixed.*--through (\S+)`)
		s.tell("a", 4)
		s.broken.Store(false)
		s.printed(2, "retry-many --execute --rate 1001", `rate 1001: must be 1 to 1000`)
		id := s.printed(0, "retry-many --type till --execute --through "+through, `started retry (\S+) of 2`)
		advance(2 * time.Minute)
		s.printed(0, "retries", id+`.* done +2 +0 +2 +type:till`)
		if got := s.cents("a"); got != 3 {
			t.Errorf("the till has %d cents, want 3", got)
		}
		s.printed(0, "retries stop "+id, "stopped retry")
		s.printed(1, "retries stop other", "there is no retry other")
	})
}

func TestQueuesAreListedStoppedAndStarted(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		s := open(t)
		s.printed(2, "stop-queue scanner --for 1h", `must be one of \["printer"\]`)
		s.printed(0, "stop-queue printer --for 1h", "until 2000-01-01 01:00:00")
		if _, err := s.bill.Ask(t.Context(), s.worker, s.types.Ref("a"), sale{1, card}); err != nil {
			t.Fatal(err)
		}
		advance(time.Second)
		s.golden("queues", 0, "queues")
		s.golden("partitions", 0, "queues", "printer")
		s.printed(0, "start-queue printer", "started printer")
		advance(2 * time.Minute)
		s.printed(0, "queues", `printer +0 +- +0 +0 +- +0`)
	})
}

func TestAuditNamesOperatorAndReason(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		s := open(t)
		s.tell("a", 1)
		s.printed(0, "pause till/a --reason INC-1", "paused")
		var out bytes.Buffer
		admin.Command(runtime.WithOperator(context.Background(), runtime.Operator{Name: "jon"}), s.rt, []string{"resume", "till/a"}, &out, &out)
		next := s.printed(0, "audit --limit 1", `jon +resume instance till/a +refused\n.*--after (\S+)`)
		s.printed(0, "audit --object till/a --after "+next, `REASON\n.* \S+@\S+ +pause instance till/a +done +INC-1\n$`)
	})
}

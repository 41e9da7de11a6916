package admin_test

import (
	"strings"
	"testing"
	"time"
)

// blockRuns blocks the runs of till/a and till/b after their step. The later run of till/c waits for money.
func (s *shop) blockRuns() {
	s.t.Helper()
	s.buggy.Store(true)
	for _, id := range []string{"a", "b", "c"} {
		if _, err := s.audit.Ask(s.t.Context(), s.worker, s.types.Ref(id), sale{1, card}); err != nil {
			s.t.Fatal(err)
		}
		advance(time.Second)
	}
	s.tell("a", 5)
	s.tell("b", 5)
}

func TestF33_BlockedRunsAreListed(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		s := open(t)
		s.blockRuns()
		s.golden("runs_with_blocked", 0, "runs")
		s.golden("runs_blocked", 0, "runs", "--status", "blocked")
		for _, command := range []string{"runs --details", "runs --status blocked --details", "runs show till/a --details"} {
			code, out, problems := s.run(strings.Fields(command)...)
			if code != 0 || !strings.Contains(out, "  blocked  ") || !strings.Contains(out, reason) {
				t.Errorf("%s: exit code %d, %s%s; want a blocked run with the text of its error", command, code, out, problems)
			}
		}
	})
}

func TestF33_RetryAllContinuesBlockedRuns(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		s := open(t)
		s.golden("runs_retry_all_none", 0, "runs", "retry", "--all")
		s.blockRuns()
		s.buggy.Store(false)
		s.golden("runs_retry_all", 0, "runs", "retry", "--all") // the worker has not polled yet when golden repeats the command
		advance(2 * time.Minute)
		s.golden("runs_none", 0, "runs", "--status", "blocked")
	})
}

func TestF33_RetryAllExitsWith1IfThePolicyDeniesARun(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		s := open(t)
		s.blockRuns()
		s.denied = "till/b"
		s.golden("runs_retry_all_denied", 1, "runs", "retry", "--all")
	})
}

func TestF33_StatusAndDoctorReportBlockedRuns(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		s := open(t)
		s.watch() // no retry may become due while a command waits for reports
		s.blockRuns()
		s.golden("status_blocked", 0, "status")
		s.golden("doctor_blocked", 0, "doctor")
		if _, out, _ := s.run("problems"); strings.Count(out, "is blocked") != 2 || strings.Contains(out, `"runs"`) {
			t.Errorf("problems should name the two runs, and not repeat them as a check:\n%s", out)
		}
	})
}

package admin_test

import (
	"fmt"
	"strings"
	"testing"
)

func TestDeadLetterIsReportedAsProblemAndFound(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		s := open(t)
		want := func(code int, text string, args ...string) {
			t.Helper()
			if got, out, complaint := s.run(args...); got != code || !strings.Contains(out+complaint, text) || strings.Contains(out, reason) {
				t.Errorf("%q has exit code %d, want %d and %q:\n%s%s", args, got, code, text, out, complaint)
			}
		}
		s.watch()
		for i := range 6 {
			s.tell(fmt.Sprint("a", i), 1)
		}
		want(0, `warn  The check "durability" does not pass`, "problems")
		s.broken.Store(true)
		id := s.tell("b", 1)
		want(1, "fail  1 till.sell message was given up since 00:00:06.", "problems")
		want(1, `"kind": "dead_letters"`, "problems", "--json")

		want(0, "message  till/b  sell", "find", id)
		want(0, "actor  till/a4\nmore actors of type till begin with \"a\"", "find", "till/a")
		want(1, "nothing was found", "find", "c")
		want(2, "name one id", "find")
	})
}

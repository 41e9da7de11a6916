package admin_test

import (
	"strings"
	"testing"
	"time"
)

func TestCommandsShowAndChangeOneActor(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		s := open(t)
		s.tell("a", -1)
		s.broken.Store(true)
		dead := s.tell("a", 2)
		s.broken.Store(false)
		s.tell("b", 3)
		s.golden("mailboxes", 0, "mailboxes", "--limit", "1")
		s.golden("actor", 0, "actor", "till/a")
		s.golden("history", 0, "history", "till/a")
		s.golden("message", 0, "message", dead)
		for _, step := range []struct {
			command string
			code    int
			want    string
		}{
			{"message --details " + dead, 0, reason},
			{`tell till/a sell {"cent":1}`, 1, `unknown field "cent"`},
			{`tell till/a $cancel`, 1, "$cancel"},
			{`tell till/a sell {"cents":7}`, 0, "stored message"},
			{"history till/a --limit 1", 0, "operator"},
			{"state till/a", 0, `revision 3: {"cents":7}`},
			{"state till/a --revision 1", 1, "does not reach back"},
			{"runs retry till/a", 1, "has no blocked run"},
			{"runs check till/a", 1, "has no unfinished run"},
			{"types", 0, "till"},
			{"open-pages till/a", 0, "open pages: 0"},
			{"destroy till/a", 2, "add --execute"},
			{"destroy till/a --execute", 0, "destroyed till/a"},
			{"actor till/a", 1, "there is no such actor"},
		} {
			if code, out, problems := s.run(strings.Fields(step.command)...); code != step.code || !strings.Contains(out+problems, step.want) {
				t.Errorf("%s: exit code %d, %s%s; want %d, %s", step.command, code, out, problems, step.code, step.want)
			}
			advance(2 * time.Minute)
		}
	})
}

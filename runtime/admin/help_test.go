package admin_test

import (
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/runtime/admin"
)

func TestOnlyHelpWorksWithoutARuntime(t *testing.T) {
	for line, want := range map[string]string{"help": "dead-letters", "runs -h": "usage: admin runs", "status": "needs a runtime"} {
		var out strings.Builder
		admin.Command(t.Context(), nil, strings.Fields(line), &out, &out)
		if !strings.Contains(out.String(), want) {
			t.Errorf("%s prints:\n%s", line, &out)
		}
	}
}

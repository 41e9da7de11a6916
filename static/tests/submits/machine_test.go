package submits_test

import (
	"os/exec"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// Node explores all states of the submits of two forms. static/src/submits/machine.test.js has the models of the user and the server.
func TestS43_S44_S45_InEveryStateASubmitIsStoredOnceAndInOrderOrIsReported(t *testing.T) {
	seedtest.Slow(t)
	fixture.NPM(t)
	out, err := exec.CommandContext(t.Context(), "node", "--test", fixture.Path("static/src/submits/machine.test.js")).CombinedOutput()
	if err != nil {
		t.Errorf("node: %v\n%s", err, out)
	}
}

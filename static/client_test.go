package static_test

import (
	"os/exec"
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// The types in the comments of the client's modules are consistent. "make client" installs what this needs.
func TestClient(t *testing.T) {
	if out, err := exec.CommandContext(t.Context(), "node", fixture.NPM(t)+"/typescript/bin/tsc").CombinedOutput(); err != nil {
		t.Errorf("tsc: %v\n%s", err, out)
	}
}

package static_test

import (
	"os"
	"os/exec"
	"testing"
)

// The types in the comments of the client's modules are consistent. "make client" installs what this needs.
func TestClient(t *testing.T) {
	if out, err := exec.CommandContext(t.Context(), "node", npm(t)+"/typescript/bin/tsc").CombinedOutput(); err != nil {
		t.Errorf("tsc: %v\n%s", err, out)
	}
}

// Node explores all states of the submits of two forms. src/submits/machine.test.js has the models of the user and the server.
func TestS43_S44_S45_InEveryStateASubmitIsStoredOnceAndInOrderOrIsReported(t *testing.T) {
	npm(t)
	out, err := exec.CommandContext(t.Context(), "node", "--test", "src/submits/machine.test.js").CombinedOutput()
	if err != nil {
		t.Errorf("node: %v\n%s", err, out)
	}
}

// npm is the folder with what package.json names. Where it or node is missing the test is skipped, or fails if
// LOCKSTEP_TEST_REQUIRE_NODE=1.
func npm(t *testing.T) string {
	t.Helper()
	const folder = "node_modules"
	_, err := exec.LookPath("node")
	if err == nil {
		_, err = os.Stat(folder)
	}
	if err != nil {
		if os.Getenv("LOCKSTEP_TEST_REQUIRE_NODE") == "1" {
			t.Fatalf("%v: put node in PATH and run make client", err)
		}
		t.Skipf("%v: put node in PATH and run make client", err)
	}
	return folder
}

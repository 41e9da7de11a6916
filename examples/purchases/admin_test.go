package main

import (
	"os"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/processtest"
)

func TestAdminDoesNotCreateADatabase(t *testing.T) {
	for command, want := range map[string]string{"runs": "does not exist", "help": "dead-letters"} {
		cmd := processtest.Command("admin", command)
		cmd.Dir = t.TempDir()
		if out, _ := cmd.CombinedOutput(); !strings.Contains(string(out), want) {
			t.Errorf("admin %s prints:\n%s", command, out)
		}
		if files, _ := os.ReadDir(cmd.Dir); len(files) > 0 {
			t.Errorf("admin %s has created %s", command, files[0].Name())
		}
	}
}

//go:build !linux

package main

import (
	"os/exec"
	"time"
)

// busyTime returns 0, because only Linux reports how long its processors have worked in a file.
func busyTime() time.Duration { return 0 }

// runAndCountCPU runs a command, and returns the CPU time of its process and of those that it has waited for.
func runAndCountCPU(cmd *exec.Cmd) (time.Duration, error) {
	err := cmd.Run()
	if cmd.ProcessState == nil {
		return 0, err
	}
	return cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime(), err
}

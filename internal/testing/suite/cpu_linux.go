package main

import (
	"fmt"
	"os"
	"os/exec"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// tick is the unit of /proc/stat.
const tick = 10 * time.Millisecond

// busyTime returns how long the machine's processors have worked since its start, or 0 if that is unknown.
func busyTime() time.Duration {
	stat, _ := os.ReadFile("/proc/stat")
	var user, nice, system, idle, waiting, interrupts, softInterrupts time.Duration
	_, _ = fmt.Sscanf(string(stat), "cpu %d %d %d %d %d %d %d", &user, &nice, &system, &idle, &waiting, &interrupts, &softInterrupts)
	return (user + nice + system + interrupts + softInterrupts) * tick
}

// runAndCountCPU runs a command, and returns the CPU time of its process and of all that it has started. A process counts only if its
// parent waits for it, which a killed browser does not do. So this process adopts those whose parent has ended, and waits for them.
func runAndCountCPU(cmd *exec.Cmd) (time.Duration, error) {
	_ = unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0) // without it, the time is too low
	if err := cmd.Start(); err != nil {
		return 0, err
	}
	var cpu time.Duration
	var status syscall.WaitStatus
	waitForChild := func(options int) (pid int, err error) {
		var usage syscall.Rusage
		pid, err = syscall.Wait4(-1, &status, options, &usage)
		cpu += time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
		return pid, err
	}
	for {
		pid, err := waitForChild(0)
		if pid == cmd.Process.Pid {
			break
		}
		if err != nil && err != syscall.EINTR {
			return cpu, err
		}
	}
	result := resultOf(status)
	for deadline := time.Now().Add(time.Second); time.Now().Before(deadline); {
		pid, err := waitForChild(syscall.WNOHANG)
		if err != nil { // no process is left
			break
		}
		if pid == 0 {
			time.Sleep(tick)
		}
	}
	return cpu, result
}

func resultOf(status syscall.WaitStatus) error {
	switch {
	case status.Signaled():
		return fmt.Errorf("the tests have ended with the signal %q", status.Signal())
	case status.ExitStatus() != 0:
		return errTestsFailed
	}
	return nil
}

package main

import (
	"context"
	"fmt"
	"os"
	"strings"
	"time"
)

// usage is what an office has done and used up to one moment.
type usage struct {
	at       time.Time
	changes  int64
	program  time.Duration
	backends map[int]time.Duration // by process id
}

// rates are the changes and the seconds of processor time in one second.
type rates struct {
	changes, program, backends float64
}

func (o *office) readUsage(ctx context.Context) (usage, error) {
	backends, err := o.db.backends(ctx)
	if err != nil {
		return usage{}, err
	}
	u := usage{at: time.Now(), changes: o.db.changes.Load(), backends: map[int]time.Duration{}}
	for _, pid := range backends {
		if u.backends[pid], err = processorTime(pid, "postgres"); err != nil {
			return usage{}, fmt.Errorf("the database must run on this machine, outside of a container: %w", err)
		}
	}
	u.program, err = processorTime(o.app.process.Process.Pid, programName)
	return u, err
}

func (u usage) since(before usage) rates {
	var backends time.Duration
	for pid, used := range u.backends {
		backends += used - before.backends[pid]
	}
	seconds := u.at.Sub(before.at).Seconds()
	return rates{
		changes:  float64(u.changes-before.changes) / seconds,
		program:  (u.program - before.program).Seconds() / seconds,
		backends: backends.Seconds() / seconds,
	}
}

// processorTime returns the user and system time of a process on Linux. The process must have this name.
func processorTime(pid int, name string) (time.Duration, error) {
	const tick = 10 * time.Millisecond
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return 0, err
	}
	fields := strings.Fields(string(stat))
	if fields[1] != "("+name+")" {
		return 0, fmt.Errorf("process %d is not %s", pid, name)
	}
	var user, system int64
	_, err = fmt.Sscan(fields[13]+" "+fields[14], &user, &system)
	return time.Duration(user+system) * tick, err
}

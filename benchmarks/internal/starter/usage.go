package starter

import (
	"context"
	"fmt"
	"os"
	"strings"
	"time"
)

// Usage is the processor time that was used up to one moment.
type Usage struct {
	At time.Time

	program, benchmark    time.Duration
	backends, ownBackends map[int]time.Duration // by process id
}

// Processors has the seconds of processor time in one second.
type Processors struct {
	Program     float64
	Backends    float64 // the PostgreSQL processes that serve the program
	Benchmark   float64 // this process
	OwnBackends float64 // the PostgreSQL processes that serve this process

	// EndedBackends is the number of the program's backends that have ended. Their time is missing.
	EndedBackends int
}

// ReadUsage returns the usage of an application's processes, its database and this process.
func ReadUsage(ctx context.Context, db *Database, apps ...*Application) (Usage, error) {
	backends, err := db.backends(ctx)
	if err != nil {
		return Usage{}, err
	}
	u := Usage{At: time.Now(), backends: map[int]time.Duration{}, ownBackends: map[int]time.Duration{}}
	for pid, isOwn := range backends {
		used, err := processorTime(pid, "postgres")
		switch {
		case err != nil && isOwn:
			return Usage{}, fmt.Errorf("the database must run on this machine, outside of a container: %w", err)
		case err != nil: // the program has just closed the connection
		case isOwn:
			u.ownBackends[pid] = used
		default:
			u.backends[pid] = used
		}
	}
	if u.benchmark, err = processorTime(os.Getpid(), ""); err != nil {
		return Usage{}, err
	}
	for _, a := range apps {
		used, err := processorTime(a.process.Process.Pid, programName)
		if err != nil {
			return Usage{}, err
		}
		u.program += used
	}
	return u, nil
}

// Since returns the average between an earlier usage and u.
func (u Usage) Since(before Usage) Processors {
	seconds := u.At.Sub(before.At).Seconds()
	p := Processors{
		Program:     (u.program - before.program).Seconds() / seconds,
		Backends:    growth(before.backends, u.backends).Seconds() / seconds,
		Benchmark:   (u.benchmark - before.benchmark).Seconds() / seconds,
		OwnBackends: growth(before.ownBackends, u.ownBackends).Seconds() / seconds,
	}
	for pid := range before.backends {
		if _, runs := u.backends[pid]; !runs {
			p.EndedBackends++
		}
	}
	return p
}

func growth(before, after map[int]time.Duration) (sum time.Duration) {
	for pid, used := range after {
		sum += used - before[pid]
	}
	return sum
}

// Memory returns the resident memory of the program in bytes.
func (a *Application) Memory() (int, error) {
	statm, err := os.ReadFile(fmt.Sprintf("/proc/%d/statm", a.process.Process.Pid))
	if err != nil {
		return 0, err
	}
	var size, resident int
	_, err = fmt.Sscan(string(statm), &size, &resident)
	return resident * os.Getpagesize(), err
}

// processorTime returns the user and system time of a process on Linux. The process must have this name, unless that is "".
func processorTime(pid int, name string) (time.Duration, error) {
	const tick = 10 * time.Millisecond
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return 0, err
	}
	fields := strings.Fields(string(stat))
	if name != "" && fields[1] != "("+name+")" {
		return 0, fmt.Errorf("process %d is not %s", pid, name)
	}
	var user, system int64
	_, err = fmt.Sscan(fields[13]+" "+fields[14], &user, &system)
	return time.Duration(user+system) * tick, err
}

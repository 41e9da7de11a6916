//go:build unix

package crash

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"strings"
	"sync"
	"syscall"
	"time"
)

// fleet is the worker processes of one round and what happens to them.
type fleet struct {
	d       *database
	address string
	folder  string
	seed    uint64

	mu      sync.Mutex
	met     map[string]int // what happened, by name
	ended   error          // error of a worker that exited without being killed
	running sync.WaitGroup
}

// fault stops or kills a worker at a named point.
type fault struct {
	point string
	stop  bool
}

func (a fault) String() string {
	if a.stop {
		return "stopped " + a.point
	}
	return "killed " + a.point
}

// allFaults returns a kill and a stop for every point.
func allFaults() (all []fault) {
	for _, stop := range []bool{false, true} {
		for _, p := range pointNames {
			all = append(all, fault{p, stop})
		}
	}
	return all
}

// faultFor returns the fault of the n-th worker of a round. Consecutive rounds cover all faults.
func faultFor(seed uint64, n int) fault {
	all := allFaults()
	return all[(int(seed%2)*len(all)/2+n*7)%len(all)] // 7 spreads neighbours and is coprime to len(all)
}

func (f *fleet) count(what string) {
	f.mu.Lock()
	f.met[what]++
	f.mu.Unlock()
}

// drive keeps n workers running until ctx ends. Each runs for a while, is killed or stopped at a named point or a random moment,
// and is replaced. At the end all are killed.
func (f *fleet) drive(ctx context.Context, n int) {
	for slot := range n {
		f.running.Go(func() {
			random := rand.New(rand.NewPCG(f.seed, uint64(slot)))
			for life := 0; ctx.Err() == nil; life++ {
				if err := f.runWorker(ctx, random, faultFor(f.seed, slot+n*life), 0, fmt.Sprintf("w%d-%d", slot, life)); err != nil {
					f.mu.Lock()
					f.ended = err
					f.mu.Unlock()
					return
				}
			}
		})
	}
}

// injectEach starts workers with the remaining faults until all have occurred or ctx ends. It tries each fault at most three
// times. While the last faults are in progress, the other slots run and kill workers as in drive, because a single worker never
// reaches some points.
func (f *fleet) injectEach(ctx context.Context, n int, left *faultQueue) {
	for slot := range n {
		f.running.Go(func() {
			random := rand.New(rand.NewPCG(f.seed, uint64(slot)))
			for life := 0; ctx.Err() == nil; life++ {
				a, more := left.take()
				timeout := 8 * time.Second
				if !more {
					if left.finished() {
						return
					}
					timeout = 0
				}
				name := fmt.Sprintf("w%d-%d", slot, life)
				if err := f.runWorker(ctx, random, a, timeout, name); err != nil {
					f.mu.Lock()
					f.ended = err
					f.mu.Unlock()
					return
				}
				if !more {
					continue
				}
				f.mu.Lock()
				met := f.met[a.String()] > 0
				f.mu.Unlock()
				left.done(a, met || ctx.Err() != nil && left.requeue(a))
			}
		})
	}
	f.running.Wait()
}

// faultQueue holds the faults that have not occurred yet.
type faultQueue struct {
	mu         sync.Mutex
	left       []fault
	inProgress int // assigned to a worker
	tries      map[fault]int
	missed     []fault
}

func (s *faultQueue) take() (a fault, more bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.left) == 0 {
		return a, false
	}
	a, s.left = s.left[0], s.left[1:]
	s.inProgress++
	return a, true
}

// finished reports whether no fault is queued or in progress.
func (s *faultQueue) finished() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.inProgress+len(s.left) == 0
}

// requeue puts back a fault whose worker was killed at the end of its round. It always returns true.
func (s *faultQueue) requeue(a fault) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.left = append(s.left, a)
	return true
}

// done records the result of a try. A fault that did not occur goes to the end of the queue, or to missed after its third try.
func (s *faultQueue) done(a fault, met bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.inProgress--
	if met {
		return
	}
	if s.tries == nil {
		s.tries = map[fault]int{}
	}
	if s.tries[a]++; s.tries[a] < 3 {
		s.left = append(s.left, a)
	} else {
		s.missed = append(s.missed, a)
	}
}

// rare lists the points that a worker reaches only a few times.
var rare = map[string]bool{
	"before recovery": true, "after recovery": true,
	"after taking broadcasts": true, "before a failure": true, "after a failure": true,
	"before a renewal": true, "after a renewal": true,
}

// runWorker runs one worker until it is killed. If timeout is positive, the worker has that long to reach its fault. Otherwise its
// lifetime is random.
func (f *fleet) runWorker(ctx context.Context, random *rand.Rand, a fault, timeout time.Duration, name string) error {
	t := task{
		Database: f.d.name, Address: f.address, Folder: f.folder, Name: name, Seed: random.Uint64(), Callers: 4,
		Point: a.point, Stop: a.stop, Nth: 1 + random.Int64N(12), Build: random.IntN(len(builds)),
	}
	if rare[a.point] {
		t.Nth = 1 + t.Nth%2
	}
	alive := 500*time.Millisecond + time.Duration(random.IntN(3500))*time.Millisecond
	pauses := []time.Duration{pause(random), pause(random)}
	stopAtEnd := random.IntN(2) == 0
	if timeout > 0 {
		alive, stopAtEnd, t.Nth = timeout, false, 1+t.Nth%3
		if rare[a.point] {
			t.Nth = 1
		}
	}

	text, err := json.Marshal(t)
	if err != nil {
		return err
	}
	cmd := exec.Command(os.Args[0])
	cmd.Env = append(os.Environ(), taskVar+"="+string(text))
	var stderr strings.Builder
	cmd.Stderr = &stderr
	out, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if _, err := cmd.StdinPipe(); err != nil { // the worker exits when this pipe closes, so it cannot outlive the test
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}
	output := make(chan string, 8)
	go func() {
		defer close(output)
		for in := bufio.NewScanner(out); in.Scan(); {
			output <- in.Text()
		}
	}()
	killed := false
	kill := func() {
		killed = true
		_ = cmd.Process.Kill()
	}
	freeze := func(d time.Duration) {
		_ = cmd.Process.Signal(syscall.SIGSTOP)
		sleep(ctx, d)
		_ = cmd.Process.Signal(syscall.SIGCONT)
	}
	timer := time.After(20 * time.Second) // to start: the machine may be busy
	for open := true; open; {
		select {
		case line, ok := <-output:
			switch {
			case !ok:
				open = false
			case line == working:
				timer = time.After(alive)
			case strings.HasPrefix(line, stopping):
				f.count("stopped " + strings.TrimPrefix(line, stopping))
				sleep(ctx, pauses[0]) // by then it has stopped
				_ = cmd.Process.Signal(syscall.SIGCONT)
				if timeout > 0 {
					timer = time.After(300 * time.Millisecond)
				}
			case strings.HasPrefix(line, dying):
				f.count("killed " + strings.TrimPrefix(line, dying))
				killed = true
			}
		case <-timer:
			if stopAtEnd {
				f.count("stopped at random")
				freeze(pauses[1])
				stopAtEnd, timer = false, time.After(300*time.Millisecond)
				continue
			}
			f.count("killed at random")
			kill()
			timer = nil
		case <-ctx.Done():
			kill()
			for range output {
			}
			open = false
		}
	}
	if err := cmd.Wait(); !killed {
		return fmt.Errorf("worker %s ended by itself: %w\n%s", name, err, stderr.String())
	}
	return nil
}

// pause is how long a worker is stopped: sometimes shorter and mostly longer than its lease.
func pause(random *rand.Rand) time.Duration {
	return 700*time.Millisecond + time.Duration(random.IntN(2000))*time.Millisecond
}

func sleep(ctx context.Context, d time.Duration) {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
}

package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"log/slog"
	"net"
	"net/http"
	_ "net/http/pprof" // servers can be profiled while they are measured
	"os"
	"os/exec"
	"runtime"
	"runtime/debug"
	"strings"
	"syscall"
	"time"
)

// usage describes server processes.
type usage struct {
	CPU      time.Duration // since they started
	Heap     int64         // bytes of heap and stacks after a collection
	Resident int64         // bytes in RAM after a collection; heap that was never written is not among them
}

// serve is a server process. It prints its address, and exits at the first error or when its standard input ends.
func serve(ctx context.Context) error {
	d, err := designNamed(*serveDesign)
	if err != nil {
		return err
	}
	slog.SetLogLoggerLevel(slog.LevelWarn)
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin)
		os.Exit(0)
	}()
	http.HandleFunc("GET /usage", func(w http.ResponseWriter, _ *http.Request) {
		var used syscall.Rusage
		_ = syscall.Getrusage(syscall.RUSAGE_SELF, &used)
		_ = json.NewEncoder(w).Encode(usage{CPU: time.Duration(used.Utime.Nano() + used.Stime.Nano())})
	})
	http.HandleFunc("GET /memory", func(w http.ResponseWriter, _ *http.Request) {
		runtime.GC()
		debug.FreeOSMemory() // its second collection empties the pools
		var m runtime.MemStats
		runtime.ReadMemStats(&m)
		_ = json.NewEncoder(w).Encode(usage{Heap: int64(m.HeapAlloc + m.StackInuse), Resident: residentBytes()})
	})
	listener := must(net.Listen("tcp", "127.0.0.1:0"))
	fmt.Println(listener.Addr())
	return d.serve(ctx, listener, http.DefaultServeMux)
}

// residentBytes returns the resident memory of this process, or 0 on a system without /proc.
func residentBytes() int64 {
	var size, resident int64
	if text, err := os.ReadFile("/proc/self/statm"); err == nil {
		must(fmt.Sscan(string(text), &size, &resident))
	}
	return resident * int64(os.Getpagesize())
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

// startServer starts this program again as a server of a design, and returns its address when it answers.
func startServer(d design) (address string, stop func(), err error) {
	cmd := exec.Command(os.Args[0], "-serve", d.name, "-server", *postgresURL)
	cmd.Stderr = os.Stderr
	in, errIn := cmd.StdinPipe()
	out, errOut := cmd.StdoutPipe()
	if err := errors.Join(errIn, errOut, cmd.Start()); err != nil {
		return "", nil, err
	}
	stop = func() { _, _ = in.Close(), cmd.Wait() }
	line, err := bufio.NewReader(out).ReadString('\n')
	if address = strings.TrimSpace(line); err == nil {
		_, err = readUsage([]string{address}, "/usage")
	}
	if err != nil {
		stop()
		return "", nil, fmt.Errorf("start a server: %w", err)
	}
	return address, stop, nil
}

// readUsage returns the sum of what the servers answer at a path.
func readUsage(servers []string, path string) (sum usage, err error) {
	for _, address := range servers {
		var u usage
		body, err := get(address, path)
		if err == nil {
			err = json.Unmarshal(body, &u)
		}
		if err != nil {
			return sum, err
		}
		sum = usage{sum.CPU + u.CPU, sum.Heap + u.Heap, sum.Resident + u.Resident}
	}
	return sum, nil
}

var client = &http.Client{Timeout: patience, Transport: &http.Transport{MaxIdleConnsPerHost: users}}

func get(address, path string) ([]byte, error) { return bodyOf(client.Get("http://" + address + path)) }

func bodyOf(response *http.Response, err error) ([]byte, error) {
	if err != nil {
		return nil, err
	}
	defer func() { _ = response.Body.Close() }()
	body, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s: status %d: %.200s", response.Request.URL.Path, response.StatusCode, body)
	}
	return body, err
}

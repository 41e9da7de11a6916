package hub_test

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/hub"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// connectIdle starts another process that opens n subscribed sockets and is then idle, so that this process has only the server's side.
// It ends with the test.
func connectIdle(t testing.TB, addr, token, version string, n int) {
	t.Helper()
	cmd := exec.Command(os.Args[0], "-test.run=^TestIdleClients$")
	cmd.Env = append(os.Environ(), "LOCKSTEP_IDLE="+fmt.Sprint(n), "LOCKSTEP_IDLE_ADDR="+addr, "LOCKSTEP_IDLE_TOKEN="+token, "LOCKSTEP_IDLE_VERSION="+version)
	cmd.Stderr = os.Stderr
	hold := must(cmd.StdinPipe())
	out := bufio.NewReader(must(cmd.StdoutPipe()))
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { hold.Close(); cmd.Wait() })
	for {
		line, err := out.ReadString('\n')
		if err != nil {
			t.Fatalf("the idle clients did not connect: %v", err)
		}
		if strings.HasPrefix(line, "all connected") {
			return
		}
	}
}

// TestIdleClients is the process that connectIdle starts.
func TestIdleClients(t *testing.T) {
	n, err := strconv.Atoi(os.Getenv("LOCKSTEP_IDLE"))
	if err != nil {
		t.Skip("started by other tests only")
	}
	for range n {
		c, err := net.Dial("tcp", os.Getenv("LOCKSTEP_IDLE_ADDR"))
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		if _, err := subscribeRaw(c, os.Getenv("LOCKSTEP_IDLE_TOKEN"), os.Getenv("LOCKSTEP_IDLE_VERSION")); err != nil {
			t.Fatal(err)
		}
	}
	fmt.Println("all connected")
	io.Copy(io.Discard, os.Stdin)
}

// usage is what this process uses, in bytes.
type usage struct{ heap, stack, resident, goroutines float64 }

func used() usage {
	debug.FreeOSMemory()
	debug.FreeOSMemory()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	u := usage{heap: float64(m.HeapAlloc), stack: float64(m.StackInuse), goroutines: float64(runtime.NumGoroutine())}
	status, _ := os.ReadFile("/proc/self/statm")
	if fields := strings.Fields(string(status)); len(fields) > 1 {
		pages, _ := strconv.Atoi(fields[1])
		u.resident = float64(pages * os.Getpagesize())
	}
	return u
}

// idle returns what each of n idle subscribed sockets costs the server.
func idle(t testing.TB, n int) usage {
	t.Helper()
	w := newTestApp()
	w.commit(cart("a"), change{set: state{"n": 1}, names: []string{"n"}})
	h := open(t, w, func(c *hub.Config) { c.MaxConnsEach = n + 100 })
	srv := httptest.NewServer(signedIn(h.hub))
	t.Cleanup(func() {
		srv.CloseClientConnections()
		srv.Close()
	})
	addr := srv.Listener.Addr().String()
	token, version := h.token("somebody", "", cart("a"), tN, tGreeting), wire.Version(w.snapshot(cart("a")).Stamp, "build-1")
	connectIdle(t, addr, token, version, 10) // so that what is allocated once does not count
	before := used()
	connectIdle(t, addr, token, version, n)
	time.Sleep(200 * time.Millisecond) // for goroutines that end
	after := used()
	each := func(a, b float64) float64 { return (b - a) / float64(n) }
	return usage{each(before.heap, after.heap), each(before.stack, after.stack), each(before.resident, after.resident), each(before.goroutines, after.goroutines)}
}

// BenchmarkIdle is the memory of the server's side of an idle subscribed socket.
func BenchmarkIdle(b *testing.B) {
	for _, n := range []int{1000, 5000} {
		b.Run(fmt.Sprintf("socket/%d", n), func(b *testing.B) {
			var u usage
			for b.Loop() {
				u = idle(b, n)
			}
			b.ReportMetric((u.heap+u.stack)/1024, "KiB/conn")
			b.ReportMetric(u.heap/1024, "heap-KiB/conn")
			b.ReportMetric(u.stack/1024, "stack-KiB/conn")
			b.ReportMetric(u.resident/1024, "RSS-KiB/conn")
			b.ReportMetric(u.goroutines, "goroutines/conn")
		})
	}
}

// maxIdle is what an idle subscribed socket may cost the server, in KiB of heap and stacks.
const maxIdle = 12

func TestR36_IdleSocketsAreSmall(t *testing.T) {
	if hasRaceDetector() {
		t.Skip("the race detector needs memory of its own")
	}
	n := 500
	if full {
		n = 5000
	}
	u := idle(t, n)
	t.Logf("%d idle sockets: %.1f KiB of heap and stacks each, %.1f resident, %.2f goroutines", n, (u.heap+u.stack)/1024, u.resident/1024, u.goroutines)
	if kib := (u.heap + u.stack) / 1024; kib > maxIdle {
		t.Errorf("an idle socket costs %.1f KiB, want at most %d", kib, maxIdle)
	}
	if u.goroutines > 1.02 {
		t.Errorf("%.2f goroutines for each idle socket, want one", u.goroutines)
	}
}

// An update is encoded once for all sockets.
func TestR36_UpdateIsEncodedOnce(t *testing.T) {
	w := newTestApp()
	text := strings.Repeat("<b>item</b>", 6000) // 66 KB
	w.parts["n"] = part{observes: []string{"n"}, render: func(_ context.Context, _ wire.RenderRequest, s state) (string, []wire.Target, error) {
		return fmt.Sprint(s["n"], text), nil, nil
	}}
	w.set(cart("a"), "n", 1)
	h := open(t, w)
	h.dial = loopback(t, signedIn(h.hub))
	const n = 100
	var readers []*bufio.Reader
	for range n {
		c := must(h.dial(t.Context(), "", ""))
		defer c.Close()
		readers = append(readers, must(subscribeRaw(c, h.token("somebody", "", cart("a"), tN), "")))
	}
	update := func(value int) {
		w.set(cart("a"), "n", value)
		for _, in := range readers {
			if _, err := in.Discard(must(sizeRaw(in))); err != nil {
				t.Fatal(err)
			}
		}
	}
	update(2) // allocates what is needed once
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	update(3)
	runtime.ReadMemStats(&after)
	if grown := after.TotalAlloc - before.TotalAlloc; grown > uint64(20*len(text)+n<<10) { // some copies on the way to a frame
		t.Errorf("an update of %d bytes allocated %d for %d sockets, want one frame for all", len(text), grown, n)
	}
}

// Browsers offer the extension. It would cost a buffer for each socket, and Safari has faults in it.
func TestR36_PermessageDeflateIsRefused(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		ws, answer, err := dialSocket(h.dial, "http://shop.example", http.Header{"Sec-WebSocket-Extensions": {"permessage-deflate; client_max_window_bits"}})
		if err != nil {
			t.Fatal(err)
		}
		defer ws.CloseNow()
		if accepted := answer.Header.Get("Sec-WebSocket-Extensions"); accepted != "" {
			t.Errorf("the extensions %q were accepted, want none", accepted)
		}
	})
}

func hasRaceDetector() bool {
	info, _ := debug.ReadBuildInfo()
	return info != nil && slices.Contains(info.Settings, debug.BuildSetting{Key: "-race", Value: "true"})
}

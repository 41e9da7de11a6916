//go:build unix

package web_test

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"syscall"
	"testing"
	"time"
)

// BenchmarkValidation compares the CPU time of a request for validation with that of a submit of the same form, over HTTP and on an SQLite
// file. The time includes that of a minimal client.
func BenchmarkValidation(b *testing.B) {
	site := shop(newLive(b, fileRuntime(b)))
	seal := sealOf(b, body(get(b, site, "/cart", nil)))
	srv := httptest.NewServer(site)
	defer srv.Close()
	conn, err := net.Dial("tcp", srv.Listener.Addr().String())
	if err != nil {
		b.Fatal(err)
	}
	defer func() { _ = conn.Close() }()
	answers := bufio.NewReader(conn)
	sent := 0
	cpuOf := func(contentType string) time.Duration {
		before := processCPU(b)
		for range 50 {
			sent++
			entries := fmt.Sprintf("sku=mug&qty=1&%s&_ls_key=%d", seal, sent)
			const request = "POST /cart/add HTTP/1.1\r\nHost: a\r\nOrigin: http://a\r\nLockstep-Action: 1\r\nLockstep-Page: /cart\r\nX-User: %d\r\n" +
				"Content-Type: %s\r\nContent-Length: %d\r\n\r\n%s"
			if _, err := fmt.Fprintf(conn, request, sent/25, contentType, len(entries), entries); err != nil {
				b.Fatal(err)
			}
			answer, err := http.ReadResponse(answers, nil)
			if err != nil || answer.StatusCode != http.StatusOK {
				b.Fatal(answer, err)
			}
			_, _ = io.Copy(io.Discard, answer.Body)
			_ = answer.Body.Close()
		}
		return processCPU(b) - before
	}
	var checks, submits time.Duration
	for b.Loop() {
		checks += cpuOf("application/x-lockstep-check")
		submits += cpuOf("application/x-www-form-urlencoded")
	}
	b.ReportMetric(float64(checks)/float64(submits), "check/submit")
	b.ReportMetric(float64(submits.Microseconds())/float64(sent/2), "µs/submit")
}

func processCPU(b *testing.B) time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		b.Fatal(err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

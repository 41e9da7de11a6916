package site

import (
	"io"
	"net"
	"net/http"
	"strings"
	"testing"

	"example.com/myapp/internal/sitetest"
)

func TestPrometheusGetsTheFiguresOfLockstepAndGo(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	s.config.metricsAddr = "127.0.0.1:0"
	server, err := s.serveMetrics()
	sitetest.Must(t, err)
	defer func() { sitetest.Must(t, server.Close()) }()
	s.Visitor().Get("/register").Form("main form").Fill("email", "ada@example.com").Submit()

	response, err := http.Get("http://" + server.Addr + "/metrics")
	sitetest.Must(t, err)
	figures, err := io.ReadAll(response.Body)
	sitetest.Must(t, err)
	sitetest.Must(t, response.Body.Close())
	for _, line := range []string{"lockstep_form_requests_total{", "lockstep_status_up 1", "go_goroutines "} {
		if !strings.Contains(string(figures), "\n"+line) {
			t.Errorf("no line of the metrics begins with %q:\n%s", line, figures)
		}
	}
}

func TestBusyPortForPrometheusIsReported(t *testing.T) {
	t.Parallel()
	other, err := net.Listen("tcp", "127.0.0.1:0")
	sitetest.Must(t, err)
	defer func() { sitetest.Must(t, other.Close()) }()
	s := openSite(t)
	s.config.metricsAddr = other.Addr().String()
	if _, err := s.serveMetrics(); err == nil || !strings.Contains(err.Error(), "METRICS_ADDR") {
		t.Errorf("the error is %v, want one that names METRICS_ADDR", err)
	}
}

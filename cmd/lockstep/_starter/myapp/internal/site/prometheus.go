package site

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"

	"github.com/lockstep-go/lockstep/runtime"
)

// serveMetrics serves /metrics at METRICS_ADDR until the caller closes the server. It asks for no password, so visitors must not reach
// that address.
func (a *App) serveMetrics() (*http.Server, error) {
	listener, err := net.Listen("tcp", a.config.metricsAddr)
	if err != nil {
		return nil, fmt.Errorf("listen on METRICS_ADDR, which is an address like 127.0.0.1:9464: %w", err)
	}
	a.metrics.ReadStatus(10*time.Second, func(ctx context.Context) (runtime.Status, error) {
		return a.rt.Admin().Status(WithUser(ctx, User{Admin: true}))
	})
	registry := prometheus.NewRegistry()
	registry.MustRegister(a.metrics)
	// The default registry has the figures of the Go runtime and the process, and those that you add with promauto.
	all := prometheus.Gatherers{registry, prometheus.DefaultGatherer}

	mux := http.NewServeMux()
	mux.Handle("GET /metrics", promhttp.HandlerFor(all, promhttp.HandlerOpts{}))
	server := &http.Server{Addr: listener.Addr().String(), Handler: mux, ReadHeaderTimeout: 10 * time.Second}
	go func() {
		if err := server.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
			slog.Error("the server of the metrics has stopped", "error", err)
		}
	}()
	slog.Info("serving metrics", "addr", server.Addr)
	return server, nil
}

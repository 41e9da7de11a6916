package main

import (
	"context"
	"io"
	"log"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"strconv"
	"sync/atomic"
	"testing"

	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/features/clients"
	"example.com/myapp/internal/sitetest"
)

// TestMain lets the binary of the tests be a server too.
func TestMain(m *testing.M) {
	if os.Getenv("TEST_SERVER_DATABASE") != "" {
		log.Fatal(serveForTest(context.Background()))
	}
	m.Run()
}

// serveTwoProcesses starts two servers on the database of a site, behind a proxy that takes them in turn. With hasFault, their
// list of clients does not name the table of its rule.
func serveTwoProcesses(s wholeSite, hasFault bool) *webtest.Site {
	go dropMails(s.t.Context(), s.Mailbox)
	var servers [2]*url.URL
	var requests atomic.Int64
	front := httptest.NewUnstartedServer(&httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) {
			r.SetURL(servers[requests.Add(1)%2])
			r.Out.Host = r.In.Host
		},
		ErrorHandler: func(w http.ResponseWriter, _ *http.Request, _ error) { w.WriteHeader(http.StatusBadGateway) },
	})
	s.t.Cleanup(front.Close)
	for i := range servers {
		servers[i] = startServer(s.t, "TEST_SERVER_DATABASE="+s.app.databaseURL, "FILE_STORE="+s.app.fileFolder,
			"TEST_SERVER_FAULT="+strconv.FormatBool(hasFault))
	}
	front.Start()
	return webtest.At(s.t, front.URL)
}

func startServer(t *testing.T, env ...string) *url.URL {
	listener, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	sitetest.Must(t, err)
	socket, err := listener.File()
	sitetest.Must(t, err)
	server := exec.Command(os.Args[0])
	server.Env, server.ExtraFiles, server.Stderr = append(os.Environ(), env...), []*os.File{socket}, t.Output()
	input, err := server.StdinPipe()
	sitetest.Must(t, err)
	sitetest.Must(t, server.Start())
	sitetest.Must(t, socket.Close())
	sitetest.Must(t, listener.Close())
	t.Cleanup(func() {
		sitetest.Must(t, input.Close())
		sitetest.Must(t, server.Wait())
	})
	address := &url.URL{Scheme: "http", Host: listener.Addr().String()}
	// The socket accepts connections at once. On a busy machine, the start can take longer than a visitor of webtest waits.
	ready, err := http.Get(address.JoinPath("healthz").String())
	sitetest.Must(t, err)
	sitetest.Must(t, ready.Body.Close())
	return address
}

// serveForTest serves the socket that startServer has passed. The process exits when its standard input ends, so it cannot outlast the test.
func serveForTest(ctx context.Context) error {
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin)
		os.Exit(0)
	}()
	slog.SetLogLoggerLevel(slog.LevelError)
	if os.Getenv("TEST_SERVER_FAULT") == "true" {
		clients.Resource.List.Definition().LiveQuery.RuleTables = nil
	}
	app := newApp(features)
	app.fileFolder = os.Getenv("FILE_STORE")
	handler, err := app.openWithoutJobs(ctx, os.Getenv("TEST_SERVER_DATABASE"))
	if err != nil {
		return err
	}
	listener, err := net.FileListener(os.NewFile(3, "socket"))
	if err != nil {
		return err
	}
	return app.Live().ServeListener(ctx, listener, handler) // runs the runtime too
}

func dropMails(ctx context.Context, mails chan sitetest.Mail) {
	for {
		select {
		case <-mails:
		case <-ctx.Done():
			return
		}
	}
}

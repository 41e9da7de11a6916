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

	"github.com/lockstep-go/lockstep/web/files"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// TestMain lets the binary of the tests be a server too.
func TestMain(m *testing.M) {
	if os.Getenv("TEST_SERVER_URL") != "" {
		log.Fatal(serveForTest(context.Background()))
	}
	m.Run()
}

// serveTwoProcesses starts two servers on the database of a site, behind a proxy that takes them in turn. With hasFault, their
// list of clients does not name the table of its rule.
func serveTwoProcesses(s site, hasFault bool) *webtest.Site {
	go dropMails(s.t.Context(), s.mailbox)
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
	uploads := s.t.TempDir()
	for i := range servers {
		servers[i] = startServer(s.t, "TEST_SERVER_URL=http://"+front.Listener.Addr().String(), "DATABASE_URL="+s.config.databaseURL,
			"FILE_STORE="+uploads, "SECRET_KEYS="+string(s.config.keys[0]), "TEST_SERVER_FAULT="+strconv.FormatBool(hasFault))
	}
	front.Start()
	return webtest.At(s.t, front.URL)
}

func startServer(t *testing.T, env ...string) *url.URL {
	listener, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	must(t, err)
	socket, err := listener.File()
	must(t, err)
	server := exec.Command(os.Args[0])
	server.Env, server.ExtraFiles, server.Stderr = append(os.Environ(), env...), []*os.File{socket}, t.Output()
	input, err := server.StdinPipe()
	must(t, err)
	must(t, server.Start())
	must(t, socket.Close())
	must(t, listener.Close())
	t.Cleanup(func() {
		must(t, input.Close())
		must(t, server.Wait())
	})
	return &url.URL{Scheme: "http", Host: listener.Addr().String()}
}

// serveForTest serves the socket that startServer has passed. The process exits when its standard input ends, so it cannot outlast the test.
func serveForTest(ctx context.Context) error {
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin)
		os.Exit(0)
	}()
	slog.SetLogLoggerLevel(slog.LevelError)
	if os.Getenv("TEST_SERVER_FAULT") == "true" {
		Clients.Definition().LiveQuery.RuleTables = nil
	}
	mails := make(mailbox)
	go dropMails(ctx, mails)
	a, err := openApp(ctx, config{
		baseURL: os.Getenv("TEST_SERVER_URL"), databaseURL: os.Getenv("DATABASE_URL"), keys: [][]byte{[]byte(os.Getenv("SECRET_KEYS"))},
		mailer: mails, clientAddress: addressInHeader("Test-Address"), fileStore: files.Dir(os.Getenv("FILE_STORE")),
	})
	if err != nil {
		return err
	}
	handler, err := a.routes()
	if err != nil {
		return err
	}
	listener, err := net.FileListener(os.NewFile(3, "socket"))
	if err != nil {
		return err
	}
	return a.live.ServeListener(ctx, listener, handler)
}

func dropMails(ctx context.Context, mails mailbox) {
	for {
		select {
		case <-mails:
		case <-ctx.Done():
			return
		}
	}
}

// Package sitetest has what the tests of the recipes for databases share: an empty database, and a server on a real socket.
package sitetest

import (
	"cmp"
	"context"
	"net"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/storetest"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// PostgresServer returns the address of the PostgreSQL server for tests.
func PostgresServer() string {
	return cmp.Or(os.Getenv("LOCKSTEP_TEST_POSTGRES"), "postgres://postgres@127.0.0.1:5432/postgres")
}

// Database returns the address of an empty database, which lasts until the test ends. The dialect is "postgres", "mysql" or "sqlite". The
// caller imports its driver.
func Database(t *testing.T, dialect string) string {
	t.Helper()
	switch dialect {
	case "postgres":
		address, err := url.Parse(PostgresServer())
		Must(t, err)
		address.Path = storetest.Empty(t, "pgx", PostgresServer(), "existing")
		return address.String()
	case "mysql":
		server := cmp.Or(os.Getenv("LOCKSTEP_TEST_MYSQL"), "root@tcp(127.0.0.1:3306)/")
		return server[:strings.LastIndex(server, "/")+1] + storetest.Empty(t, "mysql", server, "existing") + "?parseTime=true"
	}
	return filepath.Join(t.TempDir(), "app.db")
}

// Serve runs live and its runtime, and serves handler on a free port until the test ends.
func Serve(t *testing.T, live *web.Live, handler http.Handler) *webtest.Site {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	Must(t, err)
	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan error)
	go func() { ended <- live.ServeListener(ctx, listener, handler) }()
	t.Cleanup(func() {
		stop()
		if err := <-ended; err != nil {
			t.Error(err)
		}
	})
	return webtest.At(t, "http://"+listener.Addr().String())
}

// Post sends a form that no page has rendered, and returns the status of the answer. It follows no redirect.
func Post(t *testing.T, visitor *webtest.Visitor, address string, fields url.Values) int {
	t.Helper()
	request, err := http.NewRequestWithContext(t.Context(), http.MethodPost, address, strings.NewReader(fields.Encode()))
	Must(t, err)
	request.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	request.Header.Set("Origin", "http://"+request.Host)
	client := *visitor.Client()
	client.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	response, err := client.Do(request)
	Must(t, err)
	Must(t, response.Body.Close())
	return response.StatusCode
}

// Must ends the test if err is not nil.
func Must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// Package site is the server with its settings, accounts and layout. Features import it, and it imports none of them. So an edit of its
// Go code compiles all features again, and an edit of a feature compiles only that one.
package site

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	_ "time/tzdata" // time zones, for servers and images that have none

	"github.com/lockstep-go/lockstep/runtime"
)

const appName = "myapp"

// Main runs the program. Package main has its files and features, so that a new one does not compile this package again.
func Main(files embeddedFiles, features []Feature) {
	assets, migrations, featuresOfMain = files, files, features
	ctx := runtime.ShutdownContext()
	err := run(ctx, os.Args[1:])
	if code, ok := errors.AsType[exitCode](err); ok {
		os.Exit(int(code))
	}
	if err != nil {
		fmt.Fprintf(os.Stderr, "%s: %v\n", appName, err)
		os.Exit(1)
	}
}

func run(ctx context.Context, args []string) error {
	if len(args) == 0 {
		return serve(ctx)
	}
	if len(args) > 1 && args[0] == "admin" {
		return runAdmin(ctx, args[1:])
	}
	return errors.New("use no argument to serve, or: admin grant EMAIL | admin revoke EMAIL | admin invite EMAIL | admin help")
}

// serve answers requests and runs jobs until ctx ends. It then lets the requests finish that have begun.
func serve(ctx context.Context) (err error) {
	cfg, err := loadConfig(os.Getenv)
	if err != nil {
		return err
	}
	a, err := openApp(ctx, cfg)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, a.close()) }()

	handler, err := a.routes()
	if err != nil {
		return err
	}
	if cfg.metricsAddr != "" {
		server, listenErr := a.serveMetrics()
		if listenErr != nil {
			return listenErr
		}
		defer func() { err = errors.Join(err, server.Close()) }()
	}
	slog.Info("starting", "addr", cfg.addr, "url", cfg.baseURL)
	return a.live.Serve(ctx, cfg.addr, handler)
}

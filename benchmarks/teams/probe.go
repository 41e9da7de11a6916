package main

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/lockstep-go/lockstep/benchmarks/internal/starter"
)

// probe is added to the application, whose metrics do not count the reads of live queries.
const probe = `package site

import (
	"encoding/json"
	"net/http"
	"os"
)

func (a *App) serveProbe() {
	http.ListenAndServe(os.Getenv("PROBE_ADDR"), http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		json.NewEncoder(w).Encode(map[string]any{"Cookie": a.config.cookieName("session"), "Queries": a.rt.LiveQueries()})
	}))
}
`

// probeFiles returns the files with which the application in a folder is built.
func probeFiles(folder string) (map[string]string, error) {
	const server, anchor = "internal/site", "handler, err := a.routes()"
	main, err := os.ReadFile(filepath.Join(folder, server, "main.go"))
	if err != nil {
		return nil, err
	}
	before, after, found := strings.Cut(string(main), anchor)
	if !found {
		return nil, fmt.Errorf("main.go in %s lacks the line %q, before which the probe starts", filepath.Join(folder, server), anchor)
	}
	files := map[string]string{
		path.Join(server, "main.go"):        before + "go a.serveProbe(); " + anchor + after,
		path.Join(server, "bench_probe.go"): probe,
	}
	if *profiles != "" {
		files["bench_profiler.go"] = starter.Profiler
	}
	return files, nil
}

// status is what the application reports about itself.
type status struct {
	cookie string // the name of the session's cookie
	tasks  counts // of the queries that follow the written table
	others counts // of the remaining ones, such as the team's name in the layout
}

type counts struct {
	open, reads int
}

// readStatus returns the sums of all processes.
func readStatus(ctx context.Context, apps []*starter.Application) (s status, err error) {
	for _, app := range apps {
		if err := s.add(ctx, app); err != nil {
			return status{}, err
		}
	}
	return s, nil
}

func (s *status) add(ctx context.Context, app *starter.Application) error {
	body, err := starter.Get(ctx, app.Probe)
	if err != nil {
		return err
	}
	var answer struct {
		Cookie  string
		Queries []struct {
			Name        string
			Open, Reads int
		}
	}
	if err := json.Unmarshal(body, &answer); err != nil {
		return err
	}
	s.cookie = answer.Cookie
	for _, query := range answer.Queries {
		sum := &s.others
		if query.Name == "tasks" || query.Name == "task" {
			sum = &s.tasks
		}
		sum.open += query.Open
		sum.reads += query.Reads
	}
	return nil
}

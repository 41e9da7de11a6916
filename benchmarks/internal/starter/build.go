// Package starter runs an application from "lockstep new" for a benchmark. It generates, builds and starts the program, creates its
// database, opens its pages, and reads the processor time of all that. It needs Linux, and PostgreSQL on the same machine.
package starter

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

const programName = "bench-app"

// Profiler is a file for Build. Application.SaveProfile and SaveHeap need it.
const Profiler = `package main

import (
	"net/http"
	_ "net/http/pprof"
	"os"
)

func init() {
	go http.ListenAndServe(os.Getenv("PROFILER_ADDR"), nil)
}
`

// Recipe describes an application.
type Recipe struct {
	Name      string   // the last element of its module path
	Checkout  string   // the folder of the Lockstep that generates and runs it; "" is the one that has the benchmark
	Resources []string // the arguments of each "lockstep generate"
}

// Generate runs the commands that a user would run, unless the folder has an application already.
func (r Recipe) Generate(ctx context.Context, folder string) error {
	folder, err := filepath.Abs(folder)
	if err != nil {
		return err
	}
	if _, err := os.Stat(filepath.Join(folder, "go.mod")); err == nil {
		return nil
	}
	if err := os.MkdirAll(filepath.Dir(folder), 0o750); err != nil {
		return err
	}
	if r.Checkout == "" {
		if r.Checkout, err = runGo(ctx, ".", "list", "-m", "-f", "{{.Dir}}", "github.com/lockstep-go/lockstep"); err != nil {
			return err
		}
	}
	if _, err := runGo(ctx, r.Checkout, "run", "./cmd/lockstep", "new", "example.com/"+r.Name, folder); err != nil {
		return err
	}
	for _, resource := range r.Resources {
		if _, err := runGo(ctx, folder, strings.Fields("tool lockstep generate "+resource)...); err != nil {
			return err
		}
	}
	return nil
}

// Build compiles the application in a folder into the folder scratch, and returns the path of the program. files has the texts of Go files
// by their paths in that folder. They add to those of the application or replace them, and its folder stays as it is.
func Build(ctx context.Context, folder, scratch string, files map[string]string) (string, error) {
	if err := os.MkdirAll(scratch, 0o750); err != nil {
		return "", err
	}
	replaced := map[string]string{}
	for name, text := range files {
		replaced[name] = filepath.Join(scratch, strings.ReplaceAll(name, "/", "-"))
		if err := os.WriteFile(replaced[name], []byte(text), 0o600); err != nil {
			return "", err
		}
	}
	text, err := json.Marshal(map[string]any{"Replace": replaced})
	if err != nil {
		return "", err
	}
	overlay, program := filepath.Join(scratch, "overlay.json"), filepath.Join(scratch, programName)
	if err := os.WriteFile(overlay, text, 0o600); err != nil {
		return "", err
	}
	_, err = runGo(ctx, folder, "build", "-overlay", overlay, "-o", program, ".")
	return program, err
}

func runGo(ctx context.Context, folder string, args ...string) (string, error) {
	var problems strings.Builder
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir, cmd.Stderr = folder, &problems
	output, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("go %s: %w\n%s", strings.Join(args, " "), err, &problems)
	}
	return strings.TrimSpace(string(output)), nil
}

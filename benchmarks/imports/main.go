// Command imports measures a CSV import into a generated application, beside that of release 0.7. README.md has the method.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"

	"github.com/lockstep-go/lockstep/benchmarks/internal/starter"
	"github.com/lockstep-go/lockstep/internal/testing/releasetest"
)

const databaseName = "lockstep_bench_imports"

var (
	postgresURL = flag.String("server", starter.DefaultServer,
		"a PostgreSQL server on this machine, on which the database "+databaseName+" is created")
	databases = flag.String("databases", "sqlite,postgres", "the databases to measure")
	rows      = flag.Int("rows", 100_000, "the rows of the file")
	withSaves = flag.Bool("saves", true, "also measure another user's saves, during a second import")
	apps      = flag.String("apps", "", "keep the applications in this `folder`, or measure those that are there")
	profiles  = flag.String("profiles", "", "a `folder` for CPU profiles of today's application while it stores the rows")
	quick     = flag.Bool("quick", false, "only show that it runs")
)

var resources = []string{
	"--shared categories name:string",
	"--shared products name:string sku:string:unique price:money stock:int status:enum:draft,active released:date category:references",
}

// profiler is a file for today's application. Unlike starter.Profiler, it needs no duration in advance.
const profiler = `package main

import (
	"bytes"
	"net/http"
	"os"
	"runtime/pprof"
)

func init() {
	var profile bytes.Buffer
	mux := http.NewServeMux()
	mux.HandleFunc("/start", func(http.ResponseWriter, *http.Request) { pprof.StartCPUProfile(&profile) })
	mux.HandleFunc("/stop", func(w http.ResponseWriter, _ *http.Request) {
		pprof.StopCPUProfile()
		profile.WriteTo(w)
	})
	go http.ListenAndServe(os.Getenv("PROBE_ADDR"), mux)
}
`

func main() {
	flag.Parse()
	if *quick {
		*rows = 1000
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "imports:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context) (err error) {
	kinds, err := starter.ParseKinds(*databases)
	if err != nil {
		return err
	}
	if *rows < 1 {
		return errors.New("-rows takes a positive number")
	}
	scratch, err := os.MkdirTemp("", "imports")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(scratch)) }()
	if err := os.Setenv("FILE_STORE", filepath.Join(scratch, "files")); err != nil {
		return err
	}
	released, today := &build{name: "0.7", commit: releasetest.Release07}, &build{name: "today", profiles: *profiles}
	for _, b := range []*build{released, today} {
		if err := b.compile(ctx, scratch); err != nil {
			return fmt.Errorf("build %s: %w", b.name, err)
		}
	}
	for _, kind := range kinds {
		before, err := released.measure(ctx, kind, scratch)
		if err != nil {
			return fmt.Errorf("%s on %s: %w", released.name, kind, err)
		}
		after, err := today.measure(ctx, kind, scratch)
		if err != nil {
			return fmt.Errorf("%s on %s: %w", today.name, kind, err)
		}
		printTable(kind, before, after)
	}
	return nil
}

// build is the application that one version of Lockstep generates.
type build struct {
	name     string
	commit   string // "" for this checkout
	profiles string // a folder, or "" for no profiles
	program  string // the path, after compile
}

// compile generates the application unless its folder exists, and builds its program.
func (b *build) compile(ctx context.Context, scratch string) (err error) {
	folder := filepath.Join(cmp.Or(*apps, scratch), b.name)
	if _, missing := os.Stat(folder); missing != nil {
		recipe := starter.Recipe{Name: "imports", Resources: resources}
		if b.commit != "" {
			if recipe.Checkout, err = releasetest.Folder(b.commit); err != nil {
				return err
			}
		}
		if err := recipe.Generate(ctx, folder); err != nil {
			return errors.Join(err, os.RemoveAll(folder)) // the next run would measure an incomplete application
		}
	}
	files := map[string]string{}
	if b.profiles != "" {
		files["bench_profiler.go"] = profiler
	}
	b.program, err = starter.Build(ctx, folder, filepath.Join(scratch, "build-"+b.name), files)
	return err
}

// measure imports the file twice, so that the processor time of the saves is not counted as that of storing.
func (b *build) measure(ctx context.Context, kind, scratch string) (figures, error) {
	alone := trial{program: b.program}
	if b.profiles != "" {
		alone.profile = filepath.Join(b.profiles, "storing-"+kind+".pprof")
	}
	f, err := alone.run(ctx, kind, scratch)
	if err != nil || !*withSaves {
		return f, err
	}
	beside := trial{program: b.program, hasSaves: true}
	second, err := beside.run(ctx, kind, scratch)
	f.waits = second.waits
	return f, err
}

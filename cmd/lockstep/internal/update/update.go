// Package update is the command "lockstep update". It brings the files that an application has copied from the starter to the installed
// version of Lockstep, and keeps the developer's changes:
//
//	go get github.com/lockstep-go/lockstep@latest
//	go tool lockstep update
//
// Each file has three versions: the old one in the application's record, the new one in today's starter, and the developer's own.
// An application with teams has two starters, and the command treats their files as one set (parts.go). It trusts a record only if the files
// agree with it (undone.go). It refuses an application that still needs release 0.7 (release.go).
//
// The command first decides about all files in memory (plan.go, ownership.go), and merges those that both sides have changed
// with package merge. It changes no feature that the generator has written. It then writes all, completes go.mod and builds (build.go).
// Git's index ends as after "git merge" (git.go).
//
// docs/reference/update.md describes the result.
package update

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/mod/modfile"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/generate"
	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
)

const usage = `usage:
  lockstep update [--dry-run]   merges the changes of the installed starter into the application in this folder

The application must be in Git, with all changes committed except those of go.mod, go.sum and vendor.
One of 0.5 or 0.6 updates through Lockstep 0.7 first, and the command prints the steps.

flags:
  --dry-run   prints what the command would do, and changes nothing`

// application is the main folder of an application.
type application struct {
	folder string
	goMod  *modfile.File
	git    repository
}

// Run runs the command for the application in a folder. It also returns an error if it has updated the files and the developer has to
// finish the work.
func Run(ctx context.Context, folder string, today starter.Set, args []string, stdout io.Writer) error {
	isDryRun, err := parseArguments(args)
	if errors.Is(err, flag.ErrHelp) {
		_, err := fmt.Fprintln(stdout, usage)
		return err
	}
	if err != nil {
		return err
	}
	app, err := readApplication(folder)
	if err != nil {
		return err
	}
	if err := app.checkRelease(today); err != nil {
		return err
	}
	parts, err := app.parts(today)
	if err != nil {
		return err
	}
	if err := app.git.check(ctx); err != nil {
		return err
	}
	if err := app.checkResolved(ctx); err != nil {
		return err
	}
	for i, p := range parts {
		var isUndone bool
		if parts[i].old, isUndone, err = app.startOf(ctx, p); err == nil && isUndone {
			_, err = fmt.Fprintf(stdout, undoneNotice, p.recordFile, parts[i].old.Revision)
		}
		if err != nil {
			return err
		}
	}
	undeclared := generate.Undeclared(app.folder)
	if !slices.ContainsFunc(parts, part.hasChanged) {
		_, err := fmt.Fprintf(stdout, "The files are up to date with the starter of the installed Lockstep.\n%s", undeclared)
		return err
	}
	p, err := app.plan(ctx, parts)
	if err != nil {
		return err
	}
	p.undeclared = undeclared
	if isDryRun {
		_, err := fmt.Fprintf(stdout, "%s\nThis was a dry run, and nothing has changed.\n", p)
		return err
	}
	if err := app.git.checkCommitted(ctx); err != nil {
		return err
	}
	return app.apply(ctx, p, stdout)
}

func parseArguments(args []string) (isDryRun bool, err error) {
	flags := flag.NewFlagSet("update", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	flags.BoolVar(&isDryRun, "dry-run", false, "")
	if err := flags.Parse(args); err != nil {
		return false, fmt.Errorf("%w\n%s", err, usage)
	}
	if flags.NArg() > 0 {
		return false, fmt.Errorf("update takes no argument such as %q: go.mod chooses the version\n%s", flags.Arg(0), usage)
	}
	return isDryRun, nil
}

func readApplication(folder string) (*application, error) {
	content, err := os.ReadFile(filepath.Join(folder, "go.mod"))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, errors.New(`this folder has no go.mod: run the command in the main folder of an application that "lockstep new" has created`)
	}
	if err != nil {
		return nil, err
	}
	goMod, err := modfile.Parse("go.mod", content, nil)
	if err != nil {
		return nil, err
	}
	if goMod.Module == nil {
		return nil, errors.New("go.mod has no line with the module path")
	}
	return &application{folder: folder, goMod: goMod, git: repository{folder}}, nil
}

// checkResolved returns an error if the previous update has left a conflict that is still there.
func (app *application) checkResolved(ctx context.Context) error {
	files, err := app.git.filesWithMarkers(ctx)
	if err != nil || len(files) == 0 {
		return err
	}
	return fmt.Errorf("these files still have conflicts of the last update: %s\n%s", strings.Join(files, ", "), howToResolve)
}

// apply carries out a plan. Once the files are written, it stages them and names the repairs even if a step fails, because a second run
// does nothing.
func (app *application) apply(ctx context.Context, p plan, stdout io.Writer) error {
	files, err := p.files()
	if err != nil {
		return err
	}
	if p.requires, err = app.require(ctx, p.requires); err != nil {
		return fmt.Errorf("nothing has changed, because %w", err)
	}
	if err := app.write(files); err != nil {
		return err
	}
	problems := []error{p.conflictError(), app.git.stage(context.WithoutCancel(ctx), files, p.conflicts())}
	show := func(text string) {
		_, err := io.WriteString(stdout, text)
		problems = append(problems, err)
	}
	show(p.String() + "\n")
	if p.canBuild() {
		show("Building the application and its tests, which can take a minute.\n")
		problems = append(problems, app.build(ctx))
	}
	if err := errors.Join(problems...); err != nil {
		return fmt.Errorf("the files are updated, but %w\n\n%s\n%s", err, howToFinish, howToUndo)
	}
	_, err = fmt.Fprintf(stdout, "The application builds. Read \"git diff HEAD\", run \"make test\", and commit.\n%s\n", howToUndo)
	return err
}

package update

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"

	"golang.org/x/mod/semver"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/templcode"
)

// newRequirements returns the modules that the starter has added or raised, unless go.mod has that version or a later one.
func (app *application) newRequirements(old, today starter.Starter) []string {
	own := map[string]string{}
	for _, r := range app.goMod.Require {
		own[r.Mod.Path] = r.Mod.Version
	}
	var modules []string
	for path, version := range today.Requires {
		if semver.Compare(version, old.Requires[path]) > 0 && semver.Compare(version, own[path]) > 0 {
			modules = append(modules, path+"@"+version)
		}
	}
	slices.Sort(modules)
	return modules
}

// require adds modules to go.mod, and returns them with the versions that they have got. If that fails, as without a network, the go
// command leaves the file as it was.
func (app *application) require(ctx context.Context, modules []string) ([]string, error) {
	if len(modules) == 0 {
		return nil, nil
	}
	modules = slices.Clone(modules)
	// A dependency may need a later version of a module that go.mod does not name. "go get" would lower or remove that dependency.
	for i, module := range modules {
		path, version, _ := strings.Cut(module, "@")
		selected, err := app.goOutput(ctx, "list", "-m", "-e", "-mod=readonly", "-f={{.Version}}", path)
		if err != nil {
			return nil, err
		}
		if semver.Compare(selected, version) > 0 {
			modules[i] = path + "@" + selected
		}
	}
	return modules, app.runGo(ctx, append([]string{"get"}, modules...)...)
}

// canBuild reports whether all code is free of conflicts. Otherwise the compiler would only name the markers, and "go mod tidy" could miss
// imports and drop their modules.
func (p plan) canBuild() bool {
	return !slices.ContainsFunc(p.conflicts(), func(c change) bool { return strings.HasSuffix(c.name, ".go") || templcode.IsTemplate(c.name) })
}

// build tidies go.mod, and compiles the application and its tests.
func (app *application) build(ctx context.Context) error {
	err := app.runGo(ctx, "mod", "tidy")
	if err == nil && app.has("vendor/modules.txt") {
		err = app.runGo(ctx, "mod", "vendor")
	}
	if err := errors.Join(err, app.git.add(context.WithoutCancel(ctx), moduleFiles)); err != nil {
		return err
	}
	if err := app.runGo(ctx, "build", "-o", os.DevNull, "./..."); err != nil {
		return err
	}
	return app.runGo(ctx, "test", "-c", "-vet=off", "-o", os.DevNull, "./...")
}

func (app *application) runGo(ctx context.Context, args ...string) error {
	_, err := app.goOutput(ctx, args...)
	return err
}

// goOutput runs the go command, and returns its standard output without the last line break.
func (app *application) goOutput(ctx context.Context, args ...string) (string, error) {
	var out, messages bytes.Buffer
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = app.folder, &out, &messages
	if err := cmd.Run(); err != nil {
		return "", fmt.Errorf("\"go %s\" has failed (%w):\n%s", strings.Join(args, " "), err, strings.TrimSpace(messages.String()+out.String()))
	}
	return strings.TrimSpace(out.String()), nil
}

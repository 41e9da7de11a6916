package main

import (
	"context"
	"embed"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"

	"golang.org/x/mod/modfile"
	"golang.org/x/mod/module"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/templcode"
)

const (
	lockstepModule = "github.com/lockstep-go/lockstep"
	goVersion      = "1.26.0"

	startersFolder = "_starter"
)

// embedded has the files of an application and of its teams. The go command ignores a folder whose name begins with an underscore, so
// their imports stay out of Lockstep's go.mod. A go.mod in the folder would keep it out of the module's zip.
//
//go:embed all:_starter/myapp all:_starter/teams
var embedded embed.FS

func starterFiles() fs.FS {
	files, _ := fs.Sub(embedded, startersFolder) // it fails only for a malformed path
	return files
}

// runNew is the command "new".
func runNew(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	if len(args) == 0 || len(args) > 2 || strings.HasPrefix(args[len(args)-1], "-") {
		return errors.New("new takes a module path, and optionally a folder\n" + usage)
	}
	modulePath := args[0]
	if err := checkModulePath(ctx, modulePath); err != nil {
		return err
	}
	folder := starter.NameOf(modulePath)
	if len(args) == 2 {
		folder = args[1]
	}
	from, err := findOrigin(ctx)
	if err != nil {
		return err
	}
	files, err := applicationFiles(modulePath, from)
	if err != nil {
		return err
	}
	if err := create(ctx, folder, files, stderr); err != nil {
		return err
	}
	_, err = fmt.Fprintf(stdout, "Created %s with %s. Start it:\n\n\tcd %s && make dev\n\n", modulePath, from, quoteForShell(folder))
	return err
}

// checkModulePath returns an error that says why an application cannot have a module path.
func checkModulePath(ctx context.Context, modulePath string) error {
	check := module.CheckPath
	first, _, _ := strings.Cut(modulePath, "/")
	isLocal := !strings.Contains(first, ".")
	if isLocal { // "go mod init" accepts a path like "myapp" too
		check = module.CheckImportPath
	}
	err := check(modulePath)
	_, _, hasValidSuffix := module.SplitPathVersion(modulePath)
	invalid, isInvalid := errors.AsType[*module.InvalidPathError](err)
	switch {
	case strings.Contains(modulePath, "://"):
		err = errors.New("it must not begin with a scheme such as https://")
	case !hasValidSuffix:
		err = errors.New("a version at its end must be /v2 or higher, without dots")
	case isInvalid:
		err = invalid.Err
	case modulePath == lockstepModule || strings.HasPrefix(modulePath, lockstepModule+"/"):
		err = errors.New("it belongs to Lockstep")
	case isLocal && isReserved(ctx, modulePath):
		err = errors.New("it belongs to Go")
	}
	if err != nil {
		return fmt.Errorf("bad module path %q: %w; a good one is example.com/myapp", modulePath, err)
	}
	return nil
}

// isReserved reports whether a path is a package of the standard library, or a name that the go command treats specially.
func isReserved(ctx context.Context, modulePath string) bool {
	if slices.Contains(strings.Fields("all cmd go main std tool toolchain work C"), modulePath) {
		return true
	}
	packages, _ := goCommand(ctx, os.TempDir(), "list", "std").Output() // if go does not work, the next step says so
	return slices.Contains(strings.Fields(string(packages)), modulePath)
}

// origin is the Lockstep that an application requires. Exactly one field is set.
type origin struct {
	version  string
	checkout string // an absolute path
}

func (o origin) String() string {
	if o.checkout != "" {
		return "the Lockstep in " + o.checkout + ` (go.mod points there, so run "go mod vendor" before a Docker build)`
	}
	return "Lockstep " + o.version
}

// findOrigin returns the Lockstep from which this program was built. Only a downloaded module has a checksum. The version of any other
// build may name a commit that was never published.
func findOrigin(ctx context.Context) (origin, error) {
	if info, ok := debug.ReadBuildInfo(); ok && info.Main.Sum != "" && info.Main.Replace == nil {
		return origin{version: info.Main.Version}, nil
	}
	_, source, _, _ := runtime.Caller(0)
	folder := filepath.Join(source, "../../..")
	if !filepath.IsAbs(folder) { // built with -trimpath
		found, _ := goCommand(ctx, "", "list", "-m", "-f", "{{.Dir}}", lockstepModule).Output()
		folder = strings.TrimSpace(string(found))
	}
	if goMod, _ := os.ReadFile(filepath.Join(folder, "go.mod")); folder == "" || modfile.ModulePath(goMod) != lockstepModule {
		return origin{}, errors.New("the checkout that this program was built from is not found: use go run ./cmd/lockstep in a clone of Lockstep")
	}
	return origin{checkout: folder}, nil
}

// applicationFiles returns the content of an application's files by their paths. "go mod tidy" has to complete its go.mod.
func applicationFiles(modulePath string, from origin) (map[string][]byte, error) {
	today, err := starter.Load(starter.MainFiles(starterFiles()))
	if err != nil {
		return nil, err
	}
	files := today.Render(modulePath)
	for name := range today.Files {
		if !templcode.IsTemplate(name) {
			continue
		}
		if files[templcode.FileOf(name)], err = templcode.Generate(name, files[name]); err != nil {
			return nil, err
		}
	}
	files["go.mod"], files["go.sum"] = goModOf(modulePath, today.Requires, from), nil
	files[starter.RecordFile], err = today.Record()
	return files, err
}

func goModOf(modulePath string, requires map[string]string, from origin) []byte {
	goMod := fmt.Appendf(nil, "module %s\n\ngo %s\n\n", modulePath, goVersion)
	goMod = fmt.Appendf(goMod, "tool (\n\tgithub.com/a-h/templ/cmd/templ\n\t%s/cmd/lockstep\n)\n\nrequire (\n", lockstepModule)
	for _, path := range slices.Sorted(maps.Keys(requires)) {
		goMod = fmt.Appendf(goMod, "\t%s %s\n", path, requires[path])
	}
	goMod = append(goMod, ")\n\n"...)
	if from.checkout != "" {
		return fmt.Appendf(goMod, "require %s v0.0.0\n\nreplace %[1]s => %s\n", lockstepModule, modfile.AutoQuote(from.checkout))
	}
	return fmt.Appendf(goMod, "require %s %s\n", lockstepModule, from.version)
}

// create writes files into a folder that is empty or missing, and resolves their dependencies. After an error, the folder is as it was.
func create(ctx context.Context, folder string, files map[string][]byte, progress io.Writer) (err error) {
	entries, err := os.ReadDir(folder)
	isMissing := errors.Is(err, fs.ErrNotExist)
	if isMissing {
		err = os.Mkdir(folder, 0o777)
	}
	if err != nil {
		return err
	}
	if len(entries) > 0 {
		return fmt.Errorf("the folder %s is not empty, it contains %s: name another one after the module path", folder, entries[0].Name())
	}
	defer func() {
		if err == nil {
			return
		}
		for file := range files {
			top, _, _ := strings.Cut(file, "/")
			err = errors.Join(err, os.RemoveAll(filepath.Join(folder, top)))
		}
		if isMissing {
			err = errors.Join(err, os.Remove(folder))
		}
	}()
	for file, content := range files {
		file = filepath.Join(folder, file)
		if err := os.MkdirAll(filepath.Dir(file), 0o777); err != nil {
			return err
		}
		if err := os.WriteFile(file, content, 0o666); err != nil {
			return err
		}
	}
	tidy := goCommand(ctx, folder, "mod", "tidy")
	tidy.Stderr = progress
	if err := tidy.Run(); err != nil {
		return fmt.Errorf("nothing was created, because go mod tidy failed: %w", err)
	}
	return nil
}

func goCommand(ctx context.Context, folder string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir = folder
	return cmd
}

func quoteForShell(word string) string {
	if !strings.ContainsAny(word, " \t\n'\"$&|;<>()*?[]#~`!") {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}

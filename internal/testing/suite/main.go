// Suite runs a part of the repository's tests, and reports where its time went. The Makefile and .ci/run call it in the main folder:
//
//	go run ./internal/testing/suite run NAME [PACKAGES] [FLAGS]    the tests of a suite, or of those packages in it, with flags of "go test"
//	go run ./internal/testing/suite time NAME COMMAND [ARGUMENTS]  any command, with the same report
//
// Each package belongs to one suite, which runs all its tests and fails if one of them lacks a server or a browser. The suite "test" needs
// only Go. It also runs some packages of other suites, and hides the database servers and browsers from them. suites.go has the lists.
//
// If LOCKSTEP_TEST_REPORT names a file, each report is also appended to it.
package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
)

const usage = "usage: suite run NAME [PACKAGES] [FLAGS] | suite time NAME COMMAND [ARGUMENTS]"

// errTestsFailed is the result of tests that have printed their failures themselves.
var errTestsFailed = errors.New("the tests have failed")

func main() {
	var err error
	switch args := os.Args[1:]; {
	case len(args) >= 2 && args[0] == "run":
		err = runSuite(args[1], args[2:])
	case len(args) >= 3 && args[0] == "time":
		err = measure(args[1], command(".", args[2:]...).Run)
	case len(args) >= 4 && args[0] == "exec": // the go command starts each test binary in this way
		err = runBinary(args[1], args[2], args[3:])
	default:
		err = errors.New(usage)
	}
	if err == nil {
		return
	}
	if _, hasReported := errors.AsType[*exec.ExitError](err); !hasReported && !errors.Is(err, errTestsFailed) {
		fmt.Fprintln(os.Stderr, "suite:", err)
	}
	os.Exit(1)
}

// runSuite runs "go test" in each workspace that has packages of the suite. The arguments are patterns of packages, and then flags.
func runSuite(name string, args []string) error {
	s, err := findSuite(name)
	if err != nil {
		return err
	}
	patterns, flags := args, []string(nil)
	if i := slices.IndexFunc(args, func(arg string) bool { return strings.HasPrefix(arg, "-") }); i >= 0 {
		patterns, flags = args[:i], args[i:]
	}
	all, err := listPackages()
	if err != nil {
		return err
	}
	chosen, err := s.choose(all, patterns)
	if err != nil {
		return err
	}
	goTest, err := s.goTest()
	if err != nil {
		return err
	}
	err = measure(s.target(), func() (err error) {
		for _, workspace := range workspaces {
			if paths := importPathsIn(workspace, chosen); len(paths) > 0 {
				err = errors.Join(err, command(workspace, slices.Concat(goTest, paths, flags)...).Run())
			}
		}
		return err
	})
	if s.name == quick.name {
		fmt.Print(describeLeftOut(chosen, len(patterns) > 0))
	}
	return err
}

// goTest returns the command line that tests packages of the suite. "make verify" runs vet.
func (s suite) goTest() ([]string, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	root, err := os.Getwd()
	if err != nil {
		return nil, err
	}
	return []string{
		"go", "test", "-vet=off", "-timeout=1h", fmt.Sprint("-p=", runtime.NumCPU()+s.waiting), "-parallel=3",
		fmt.Sprintf(`-exec="%s" exec %s "%s"`, self, s.name, root),
	}, nil
}

// runBinary runs the tests of the package in the current folder as a suite wants them, and records their times.
func runBinary(name, root string, args []string) error {
	s, err := findSuite(name)
	if err != nil {
		return err
	}
	here, err := os.Getwd()
	if err != nil {
		return err
	}
	folder, err := folderIn(root, here)
	if err != nil {
		return err
	}
	cmd := command(".", slices.Insert(args, 1, s.flagsFor(folder)...)...)
	cmd.Env = append(os.Environ(), s.variablesFor(folder)...)
	return measurePackage(folder, cmd)
}

// pkg is a package with tests.
type pkg struct {
	folder     string // such as ./web/files
	importPath string
	workspace  string
}

// listPackages returns the packages with tests in all workspaces.
func listPackages() ([]pkg, error) {
	const format = `{{if or .TestGoFiles .XTestGoFiles}}{{.ImportPath}} {{.Dir}}{{end}}`
	root, err := os.Getwd()
	if err != nil {
		return nil, err
	}
	var all []pkg
	for _, workspace := range workspaces {
		list := command(workspace, "go", "list", "-find", "-f", format, "work")
		list.Stdout = nil
		out, err := list.Output()
		if err != nil {
			return nil, err
		}
		for line := range strings.Lines(string(out)) {
			importPath, dir, _ := strings.Cut(strings.TrimSpace(line), " ")
			folder, err := folderIn(root, dir)
			if err != nil {
				return nil, err
			}
			all = append(all, pkg{folder: folder, importPath: importPath, workspace: workspace})
		}
	}
	return all, nil
}

// folderIn returns the path of a folder as the lists of the suites have it.
func folderIn(root, dir string) (string, error) {
	relative, err := filepath.Rel(root, dir)
	return "./" + filepath.ToSlash(relative), err
}

func importPathsIn(workspace string, packages []pkg) (paths []string) {
	for _, p := range packages {
		if p.workspace == workspace {
			paths = append(paths, p.importPath)
		}
	}
	return paths
}

// command returns a command that prints to this program's output.
func command(folder string, args ...string) *exec.Cmd {
	cmd := exec.Command(args[0], args[1:]...)
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	if folder != "." {
		cmd.Dir = folder
	}
	return cmd
}

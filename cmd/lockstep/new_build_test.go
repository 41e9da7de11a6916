//go:build unix

package main

import (
	"debug/elf"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"
)

// tinyApplication has the starter's Makefile around a program that would link the C library, and a tool in place of templ. Its go.mod
// points to the folder ../clone. The real starter would need minutes to compile for each target.
func tinyApplication(t *testing.T) *shell {
	s := newShell(t)
	for name, content := range map[string]string{
		"clone/go.mod":        "module example.com/clone\n",
		"clone/templ/main.go": "package main\nfunc main() { println(`templ has run`) }\n",
		"app/go.mod": "module example.com/myapp\ngo " + goVersion + "\ntool example.com/clone/templ\n" +
			"require example.com/clone v0.0.0\nreplace example.com/clone => ../clone\n",
		"app/go.sum":   "",
		"app/main.go":  "package main\nimport \"os/user\"\nfunc main() { user.Current() }\n",
		"app/Makefile": readFile(t, starterFolder, "Makefile"),
	} {
		file := filepath.Join(s.dir, name)
		must(t, os.MkdirAll(filepath.Dir(file), 0o777))
		must(t, os.WriteFile(file, []byte(content), 0o666))
	}
	s.dir = filepath.Join(s.dir, "app")
	return s
}

func TestMakeBuildWritesAStaticProgramForEachProcessor(t *testing.T) {
	t.Parallel()
	s := tinyApplication(t)
	machines := map[string]elf.Machine{"amd64": elf.EM_X86_64, "arm64": elf.EM_AARCH64}
	for command, arch := range map[string]string{
		"GOOS=linux make build":              runtime.GOARCH,
		"GOOS=linux GOARCH=arm64 make build": "arm64",
		"make build GOOS=linux GOARCH=arm64": "arm64",
	} {
		s.run("unset CGO_ENABLED && " + command)
		program, err := elf.Open(filepath.Join(s.dir, "bin/myapp"))
		must(t, err)
		needsLoader := slices.ContainsFunc(program.Progs, func(p *elf.Prog) bool { return p.Type == elf.PT_INTERP })
		if needsLoader || program.Machine != machines[arch] {
			t.Errorf("%s: the program is for %s, and needs a loader: %t", command, program.Machine, needsLoader)
		}
		must(t, program.Close())
	}
}

// Go leaves a symbolic link out of an embedded folder without a word, and the program would never apply that migration.
func TestMigrationThatIsASymbolicLinkFailsTheBuild(t *testing.T) {
	t.Parallel()
	s := newApplication.copy(t)
	s.run("echo '-- +goose Up' > linked.sql && ln -s ../linked.sql migrations/30000101000000_linked.sql")
	out := s.run("! go build")
	if !strings.Contains(out, "irregular file migrations/30000101000000_linked.sql") {
		t.Errorf("go build does not name the migration:\n%s", out)
	}
}

// The test runs the commands of the Dockerfile's first stage in a shell.
func TestDockerfileBuildsAVendoredApplicationWithoutTheClone(t *testing.T) {
	t.Parallel()
	s := tinyApplication(t)
	s.run("go mod vendor && rm -r ../clone && mkdir ../src")
	stage := regexp.MustCompile(`(?ms)^COPY .*?\n\n`).FindString(readFile(t, starterFolder, "Dockerfile"))
	for _, step := range regexp.MustCompile(`(?m)^(COPY|RUN) (.*)`).FindAllStringSubmatch(stage, -1) {
		if step[1] == "COPY" {
			s.run("cp -R " + strings.TrimRight(step[2], "./") + "../src")
		} else {
			s.run("cd ../src && " + strings.Replace(step[2], "-o /bin/app", "-o ../program", 1))
		}
	}
	s.run("../program")
}

// Traefik sends no request to a container that is not healthy, and Docker's first check comes after 30 seconds by default.
func TestHealthCheckOfTheImageRunsSoonAndNeedsNoDatabase(t *testing.T) {
	check := regexp.MustCompile(`(?m)^HEALTHCHECK .*`).FindString(readFile(t, starterFolder, "Dockerfile"))
	if !strings.Contains(check, "--interval=5s") || strings.Contains(check, "/healthz") {
		t.Errorf("the Dockerfile has %q", check)
	}
}

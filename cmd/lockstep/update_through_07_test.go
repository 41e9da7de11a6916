//go:build unix

package main

import (
	"regexp"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/releasetest"
)

// The test runs the commands that the two refusals print. The chat and an actor stay in package site, with the file of old names that 0.7
// writes there, and the history keeps the record of 0.6.
func TestUpdateLeadsAnEarlierApplicationThrough07(t *testing.T) {
	t.Parallel()
	for _, release := range releasetest.Sample(releasetest.Release05, releasetest.Release06) {
		t.Run(release, func(t *testing.T) {
			releasetest.Tree(t, release) // skips the test if the history lacks the release
			resources := map[string]string{"product": sharedProducts}
			if release != releasetest.Release05 {
				resources["client"] = teamClients
			}
			s := earlierApplication(t, release, resources)

			steps := s.refusedUpdate("updates through 0.7 first")
			s.run(steps[0])
			s.updateWith07(steps[1])
			s.run(commitAll + " && test -e internal/site/oldnames.go && " + steps[2])

			steps = s.refusedUpdate(`"Move a resource into a folder" in docs/reference/update.md`)
			s.run(steps[0])
			s.run("grep -x '### Move a resource into a folder' $(go list -m -f {{.Dir}} " + lockstepModule + ")/docs/reference/update.md")
			for name, line := range resources {
				s.run("cd internal/site && rm " + name + "s* && grep -v " + name + "Feature app.go >rest && mv rest app.go")
				s.generate(line)
			}
			s.run(steps[1] + " && " + commitAll)
			s.run(`! find . -name '*alias*' | grep . && test ! -e internal/table`)
			s.run(steps[2])
			s.run(steps[3])
			s.wantWorkingApplication("*_test.go internal/site/chat_test.go internal/site/auction_test.go")
		})
	}
}

// earlierApplication returns a committed application that a release has made and run. The clone in its go.mod is at this Lockstep again.
func earlierApplication(t *testing.T, release string, resources map[string]string) *shell {
	t.Helper()
	newApplication.copy(t) // compiles the dependencies
	s := newShell(t)
	clone := s.in(t, s.commitCheckout())
	clone.run(`git -C "$CHECKOUT" rev-parse --path-format=absolute --git-path objects >.git/objects/info/alternates && git checkout ` + release)
	s.createWith(clone.dir)
	lines := []string{"--actor auction"}
	for _, line := range resources {
		lines = append(lines, line)
	}
	s.generateBesideChat("chat.go", lines...)
	s.storeData(resources["client"] != "")
	s.run("git init -q && " + commitAll + " && git tag released")
	clone.run("git checkout -")
	s.run("go mod tidy")
	return s
}

var printedCommand = regexp.MustCompile(`(?m)^\t.*`)

// refusedUpdate checks that the update fails with a text and changes nothing, also in a dry run. It returns the four commands that it prints.
func (s *shell) refusedUpdate(text string) []string {
	s.t.Helper()
	const state = "git status --porcelain --ignored && git diff HEAD"
	before := s.run(state)
	s.wantFailure("go tool lockstep update --dry-run", text)
	out, err := s.command("go tool lockstep update").CombinedOutput()
	steps := printedCommand.FindAllString(string(out), -1)
	if err == nil || !strings.Contains(string(out), text) || len(steps) != 4 {
		s.t.Fatalf("the update ends with %v, want a failure with %q and four commands:\n%s", err, text, out)
	}
	if after := s.run(state); after != before {
		s.t.Fatalf("the refused update has changed the application:\n%s", after)
	}
	return steps
}

// updateWith07 runs the printed update. In an ordinary run, the flag -n keeps it from compiling the application.
func (s *shell) updateWith07(command string) {
	s.t.Helper()
	if !full {
		command = `lockstep=$(go tool -n lockstep) && GOFLAGS="$GOFLAGS -n" ` + strings.Replace(command, "go tool lockstep", `"$lockstep"`, 1)
	}
	s.run(command)
}

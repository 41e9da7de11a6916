package repotest

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
)

// mutation is a change of one line that breaks a rule, and the tests that must notice it.
type mutation struct {
	rule, file    string
	statement     string // the change is within this statement of an SQL file
	was, becomes  string
	pkg, mustFail string
}

// mutations reads the entries of testdata/mutations.txt.
func mutations(t *testing.T) (list []mutation) {
	t.Helper()
	block := strings.Trim(withoutComments(t, "internal/repotest/testdata/mutations.txt"), "\n")
	for entry := range strings.SplitSeq(block, "\n\n") {
		lines := strings.Split(strings.Trim(entry, "\n"), "\n")
		if len(lines) != 4 {
			t.Fatalf("a mutation is a heading, the line's text, what it becomes, and what must fail; this is not:\n%s", entry)
		}
		var m mutation
		if _, err := fmt.Sscanf(lines[0], "%s %s", &m.rule, &m.file); err != nil {
			t.Fatalf("%q is not a rule and a file", lines[0])
		}
		m.file, m.statement, _ = strings.Cut(m.file, "#")
		if _, err := fmt.Sscanf(lines[3], "! %s %s", &m.pkg, &m.mustFail); err != nil {
			t.Fatalf("%q is not a package and a pattern of tests", lines[3])
		}
		var ok, end bool
		m.was, ok = strings.CutPrefix(lines[1], "- ")
		m.becomes, end = strings.CutPrefix(lines[2], "+ ")
		if !ok || !end {
			t.Fatalf("this has no line that was and line that becomes:\n%s", entry)
		}
		list = append(list, m)
	}
	return list
}

// apply returns the file with the change made.
func (m *mutation) apply() (string, error) {
	content, err := os.ReadFile(m.file)
	if err != nil {
		return "", err
	}
	before, text, after := "", string(content), ""
	if m.statement != "" {
		found := regexp.MustCompile(`(?s)-- name: ` + m.statement + `\b.*?(\n\n|$)`).FindStringIndex(text)
		if found == nil {
			return "", fmt.Errorf("%s has no statement %s", m.file, m.statement)
		}
		before, text, after = text[:found[0]], text[found[0]:found[1]], text[found[1]:]
	}
	if n := strings.Count(text, m.was); n != 1 {
		return "", fmt.Errorf("%s has %q %d times, want it once", m.file, m.was, n)
	}
	return before + strings.Replace(text, m.was, m.becomes, 1) + after, nil
}

// Every rule has a one-line change that its tests must notice, and each is one of the code as it is now.
func TestMutationsApply(t *testing.T) {
	t.Chdir(mainFolder)
	rules, covered := contractRules(t), map[string]bool{}
	for _, m := range mutations(t) {
		covered[m.rule] = true
		if !slices.Contains(rules, m.rule) {
			t.Errorf("a mutation names the rule %s, which neither %s nor %s states", m.rule, contractPage, contractTests)
		}
		t.Run(m.rule, func(t *testing.T) { m.writeOverlay(t) })
	}
	needsOne := regexp.MustCompile(`^[GC]\d`)
	for _, rule := range rules {
		if needsOne.MatchString(rule) && !covered[rule] {
			t.Errorf("%s has no mutation", rule)
		}
	}
}

// firstFailure matches a failure in the output of a test with its first lines, which show whether the change has caused it.
var firstFailure = regexp.MustCompile(`(?m)^(\s*--- FAIL|panic: ).*(\n.*){0,3}`)

// make mutate: each change is made in a copy of its file that only the compiler sees, and must make its tests fail.
func TestMutations(t *testing.T) {
	t.Chdir(mainFolder)
	only := os.Getenv("LOCKSTEP_MUTATE")
	if only == "" {
		t.Skip("run by make mutate: it compiles and tests the module once for each change")
	}
	pattern, err := regexp.Compile("^(?:" + only + ")$")
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range mutations(t) {
		if !pattern.MatchString(m.rule) {
			continue
		}
		t.Run(m.rule+"/"+filepath.Base(m.file), func(t *testing.T) {
			overlay := m.writeOverlay(t)
			ctx, cancel := context.WithTimeout(t.Context(), 10*time.Minute)
			defer cancel()
			out, err := exec.CommandContext(ctx, "go", "test", "-overlay", overlay, "-count=1", "-timeout=3m", "-run", m.mustFail, m.pkg).CombinedOutput()
			switch failure := firstFailure.Find(out); {
			case err == nil:
				t.Errorf("%s: with %q in place of %q, %s of %s passes all the same:\n%s", m.file, m.becomes, m.was, m.mustFail, m.pkg, out)
			case failure == nil:
				t.Errorf("the changed code was not tested: %v\n%s", err, out)
			default:
				t.Logf("noticed: %.400s", failure)
			}
		})
	}
}

// writeOverlay writes the changed file, and returns the path of an overlay for the go command that has it in place of the original.
func (m *mutation) writeOverlay(t *testing.T) string {
	t.Helper()
	changed, err := m.apply()
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	files := map[string][]byte{m.file: []byte(changed)}
	if module, ok := strings.CutPrefix(m.file, "static/src/"); ok {
		files = buildClient(t, module, changed)
	}
	replace := map[string]string{}
	for name, body := range files {
		replace[name] = filepath.Join(dir, filepath.Base(name))
		if err := os.WriteFile(replace[name], body, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	overlay, err := json.Marshal(map[string]map[string]string{"Replace": replace})
	path := filepath.Join(dir, "overlay.json")
	if err := errors.Join(err, os.WriteFile(path, overlay, 0o600)); err != nil {
		t.Fatal(err)
	}
	return path
}

// buildClient builds the browser client with one changed module. It returns the files of static/dist by their paths.
func buildClient(t *testing.T, module, text string) map[string][]byte {
	t.Helper()
	sources, dist := filepath.Join(t.TempDir(), "src"), t.TempDir()
	if err := errors.Join(os.CopyFS(sources, os.DirFS("static/src")), os.WriteFile(filepath.Join(sources, module), []byte(text), 0o600)); err != nil {
		t.Fatal(err)
	}
	if out, err := exec.CommandContext(t.Context(), "go", "-C", "static/build", "run", ".", sources, dist).CombinedOutput(); err != nil {
		t.Fatalf("build the client: %v\n%s", err, out)
	}
	built, err := os.ReadDir(dist)
	if err != nil {
		t.Fatal(err)
	}
	files := map[string][]byte{}
	for _, file := range built {
		if files["static/dist/"+file.Name()], err = os.ReadFile(filepath.Join(dist, file.Name())); err != nil {
			t.Fatal(err)
		}
	}
	return files
}

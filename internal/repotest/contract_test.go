package repotest

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const (
	contractPage  = "docs/internals/rules.md"
	contractTests = "internal/repotest/testdata/contract.txt"
)

var (
	// pageRule matches the start of a paragraph that states one rule or several: "**G1, G2. Claim.**".
	pageRule = regexp.MustCompile(`(?m)^\*\*([A-Z]\d+(?:, [A-Z]\d+)*)\. \S`)
	// statedRule matches a line that states a rule in the list of tests: "G4: sentence".
	statedRule = regexp.MustCompile(`(?m)^([A-Z]\d+): \S`)
	// leadingIDs matches the ids at the start of a test's name: TestS19_S21_Claim, TestR50Claim or G1/claim.
	leadingIDs = regexp.MustCompile(`^(?:Test|Fuzz|Benchmark)?((?:[A-Z]\d+_)+|[A-Z]\d+)`)
)

// contractRules returns the ids of the rules that are stated on the page of rules or in the list of tests.
func contractRules(t *testing.T) (ids []string) {
	t.Helper()
	rows := slices.Concat(
		pageRule.FindAllStringSubmatch(withoutComments(t, contractPage), -1),
		statedRule.FindAllStringSubmatch(withoutComments(t, contractTests), -1),
	)
	for _, row := range rows {
		for id := range strings.SplitSeq(row[1], ", ") {
			if slices.Contains(ids, id) {
				t.Errorf("%s and %s state the rule %s more than once", contractPage, contractTests, id)
			}
			ids = append(ids, id)
		}
	}
	return ids
}

// withoutComments returns the text of a file without the lines that begin with "#".
func withoutComments(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return regexp.MustCompile(`(?m)^#.*\n?`).ReplaceAllString(string(text), "")
}

// definedTests returns the names of the test functions in this repository, those of the cases of its conformance suites,
// and the paths of the scripts in .ci.
func definedTests(t *testing.T) map[string]bool {
	t.Helper()
	known := map[string]bool{}
	define := regexp.MustCompile(`(?m)^func ((?:Test|Fuzz|Benchmark)\w+)\(|"([A-Z]+\d+/\w+)"`)
	err := filepath.WalkDir(".", func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || !strings.HasSuffix(path, ".go") {
			return err
		}
		text, err := os.ReadFile(path)
		for _, m := range define.FindAllSubmatch(text, -1) {
			known[string(m[1])+string(m[2])] = true
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	scripts, err := os.ReadDir(".ci")
	if err != nil {
		t.Fatal(err)
	}
	for _, script := range scripts {
		known[".ci/"+script.Name()] = !script.IsDir()
	}
	return known
}

// rulesInName returns the ids with which the name of a test begins.
func rulesInName(test string) []string {
	match := leadingIDs.FindStringSubmatch(test)
	if match == nil {
		return nil
	}
	return strings.Split(strings.TrimSuffix(match[1], "_"), "_")
}

// Each rule of the contract has a test. A rule or a test that was renamed or removed must not stay in the list. With -v, this test prints the
// tests of each rule.
func TestContractNamesTestsThatExist(t *testing.T) {
	t.Chdir(mainFolder)
	rules, defined := contractRules(t), definedTests(t)
	tests := map[string][]string{} // by rule
	for test := range defined {
		for _, rule := range rulesInName(test) {
			tests[rule] = append(tests[rule], test)
		}
	}
	for line := range strings.Lines(withoutComments(t, contractTests)) {
		switch fields := strings.Fields(line); {
		case len(fields) == 0, statedRule.MatchString(line):
		case len(fields) != 2:
			t.Errorf("%s: %q is not a rule and a test", contractTests, line)
		case !defined[fields[1]]:
			t.Errorf("%s names the test %s, which does not exist", contractTests, fields[1])
		case slices.Contains(tests[fields[0]], fields[1]):
			t.Errorf("%s: remove %q, which the test's name or another line already says", contractTests, line)
		default:
			tests[fields[0]] = append(tests[fields[0]], fields[1])
		}
	}
	for rule, names := range tests {
		if !slices.Contains(rules, rule) {
			t.Errorf("the tests %s check the rule %s, which neither %s nor %s states", names, rule, contractPage, contractTests)
		}
	}
	for _, rule := range rules {
		t.Run(rule, func(t *testing.T) {
			if len(tests[rule]) == 0 {
				t.Fatalf("this rule has no test: begin the name of one with Test%s_", rule)
			}
			slices.Sort(tests[rule])
			t.Log(strings.Join(tests[rule], "\n"))
		})
	}
}

package main

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
)

// workspaces are the folders with a go.work.
var workspaces = []string{".", "docs/code/existing", "benchmarks"}

// suite is what one target of the Makefile tests.
type suite struct {
	name    string
	content string
	// patterns match its folders. Packages start in this order, so with the slowest first, none runs alone at the end.
	patterns []string
	// waiting is the number of packages that run beside one for each processor. With too many, servers answer beyond the product's time limits.
	waiting int
}

// others are the suites that need more than Go, or more than a few minutes. A folder belongs to the first one that matches it.
var others = []suite{
	{name: "stores", content: "the store's drivers for PostgreSQL and MySQL", waiting: 0, patterns: []string{
		"./runtime/store/postgres", "./runtime/store/mysql",
	}},
	{name: "servers", content: "the rest of the library on PostgreSQL, MySQL, NATS, Redis and S3, and processes that crash", waiting: 2, patterns: []string{
		"./internal/systemtest/field", "./internal/systemtest/crash", "./runtime", "./table", "./livequery", "./sqldb",
		"./runtime/internal/queries",
		"./runtime/bus/redis", "./runtime/bus/nats", "./web/files/s3", "./internal/systemtest/model", "./internal/systemtest/rows",
	}},
	{name: "forms", content: "the client's forms and submits in Chromium, Firefox and WebKit", waiting: 1, patterns: []string{
		"./static/tests/forms", "./static/tests/submits", "./static/internal/ledgertest", "./static/internal/invoicetest", "./static/tests/fields",
	}},
	{name: "client", content: "the rest of the browser client", waiting: 1, patterns: []string{
		"./static/tests/...", "./static/internal/gallerytest", "./static/...",
	}},
	{name: "pages", content: "pages and the dashboard in browsers, and their forms on the database servers", waiting: 2, patterns: []string{
		"./web", "./web/dashboard", "./web/webtest", "./web/files", "./views",
	}},
	{name: "starter", content: "the command lockstep, and the applications that it creates", waiting: 0, patterns: []string{
		"./cmd/...",
	}},
	{name: "releases", content: "the data of each release, deploys from the last one, and several processes", waiting: 1, patterns: []string{
		"./internal/systemtest/upgrade", "./internal/systemtest/fleet",
	}},
	{name: "examples", content: "the examples, and the programs of the manual", waiting: 2, patterns: []string{
		"./examples/shop", "./internal/repotest", "./examples/...", "./docs/...",
	}},
}

// quick has all packages that no other suite has. Its patterns name its slowest ones, and those that it shares with another suite.
var quick = suite{name: "test", waiting: 1, patterns: []string{
	"./runtime/store/sqlite", "./web/dashboard", "./runtime", "./web/webtest", "./livequery", "./internal/hub", "./web", "./web/files", "./views",
	"./table", "./sqldb", "./runtime/internal/queries", shop,
}}

// Of the shop's tests, the suite quick runs only this journey.
const (
	shop        = "./examples/shop"
	shopJourney = "TestShopWorksWithoutJavaScript"
)

// needs are the names in the variables LOCKSTEP_TEST_REQUIRE_*, which make a test fail instead of being skipped.
var needs = strings.Fields("POSTGRES MYSQL PGBOUNCER BACKUPS REDIS NATS S3 CHROMIUM FIREFOX WEBKIT NODE RELEASES")

// nowhere is the path of the sockets and programs that the suite quick hides. Errors quote it.
const nowhere = "/make-test-hides-servers-and-browsers/see-CONTRIBUTING.md"

func findSuite(name string) (suite, error) {
	var names []string
	for _, s := range append([]suite{quick}, others...) {
		if s.name == name {
			return s, nil
		}
		names = append(names, s.name)
	}
	return suite{}, fmt.Errorf("%q is none of the suites %s", name, strings.Join(names, ", "))
}

// suiteOf returns the suite that runs all tests of a folder.
func suiteOf(folder string) suite {
	for _, s := range others {
		if s.rank(folder) < len(s.patterns) {
			return s
		}
	}
	return quick
}

// target returns the suite's name in the Makefile.
func (s suite) target() string {
	if s.name == quick.name {
		return "test"
	}
	return "test-" + s.name
}

// rank returns the index of the first pattern that matches a folder, or else the number of patterns.
func (s suite) rank(folder string) int {
	if i := slices.IndexFunc(s.patterns, func(pattern string) bool { return matches(pattern, folder) }); i >= 0 {
		return i
	}
	return len(s.patterns)
}

func (s suite) has(folder string) bool {
	return suiteOf(folder).name == s.name || s.name == quick.name && s.rank(folder) < len(s.patterns)
}

// choose returns the suite's packages in the order in which they start. With patterns, it returns only those that one of them matches.
func (s suite) choose(all []pkg, patterns []string) ([]pkg, error) {
	var chosen []pkg
	for _, p := range all {
		isWanted := len(patterns) == 0 || slices.ContainsFunc(patterns, func(pattern string) bool { return matches(pattern, p.folder) })
		if isWanted && s.has(p.folder) {
			chosen = append(chosen, p)
		}
	}
	for _, pattern := range patterns {
		isMatch := func(p pkg) bool { return matches(pattern, p.folder) }
		if slices.ContainsFunc(chosen, isMatch) {
			continue
		}
		if i := slices.IndexFunc(all, isMatch); i >= 0 {
			return nil, fmt.Errorf("make %s has no package in %s: use make %s", s.target(), pattern, suiteOf(all[i].folder).target())
		}
		return nil, fmt.Errorf("%s matches no folder with tests: write it like ./runtime/store/... or ./web", pattern)
	}
	slices.SortStableFunc(chosen, func(a, b pkg) int { return cmp.Compare(s.rank(a.folder), s.rank(b.folder)) })
	return chosen, nil
}

// matches reports whether a pattern such as ./web, web/ or ./web/... names a folder.
func matches(pattern, folder string) bool {
	top, isTree := strings.CutSuffix(pattern, "...")
	top, folder = path.Clean(top), path.Clean(folder)
	return folder == top || isTree && (top == "." || strings.HasPrefix(folder, top+"/"))
}

// flagsFor returns the flags of a folder's test binary.
func (s suite) flagsFor(folder string) []string {
	if s.name == quick.name && folder == shop {
		return []string{"-test.run=^" + shopJourney + "$"}
	}
	return nil
}

// variablesFor returns the environment variables of a folder's tests. A test may be skipped for what it lacks only if another suite runs it.
func (s suite) variablesFor(folder string) []string {
	isRequired := "0"
	if suiteOf(folder).name == s.name {
		isRequired = "1"
	}
	var variables []string
	for _, name := range needs {
		variables = append(variables, "LOCKSTEP_TEST_REQUIRE_"+name+"="+isRequired)
	}
	if s.name != quick.name {
		return variables
	}
	return append(variables,
		"LOCKSTEP_TEST_POSTGRES=postgres://postgres@/postgres?host="+nowhere,
		"LOCKSTEP_TEST_MYSQL=root@unix("+nowhere+")/",
		"LOCKSTEP_TEST_CHROMIUM="+nowhere,
		"LOCKSTEP_TEST_FIREFOX="+nowhere)
}

// describeLeftOut returns the text with which the suite quick ends. After a run of some packages, it names only their other suites.
func describeLeftOut(tested []pkg, isPart bool) string {
	var targets strings.Builder
	for _, s := range others {
		if !isPart || slices.ContainsFunc(tested, func(p pkg) bool { return s.has(p.folder) }) {
			fmt.Fprintf(&targets, "  make %-14s %s\n", s.target(), s.content)
		}
	}
	if !isPart {
		fmt.Fprintf(&targets, "  make %-14s %s\n", "verify", "formatting, linters, generated files and the manual's links")
		fmt.Fprintf(&targets, "  make %-14s %s\n", "compat", "the programs of the last release with this code")
	}
	if targets.Len() == 0 {
		return ""
	}
	return "\nThis run has used only Go and SQLite. These targets test what it has left out:\n\n" + targets.String()
}

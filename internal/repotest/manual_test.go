package repotest

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"
)

// mainFolder is where all paths of these tests begin. Each test changes to it. The go command would not see that change in a TestMain, so
// it would keep a cached result after the files have changed.
const mainFolder = "../.."

// textsOf returns the contents of the repository's files whose names have one of the endings, by path.
func textsOf(t *testing.T, endings ...string) map[string]string {
	t.Helper()
	if _, err := os.Stat("go.work"); err != nil {
		t.Fatalf("begin the test with t.Chdir(mainFolder): %v", err)
	}
	texts := map[string]string{}
	err := filepath.WalkDir(".", func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && slices.Contains([]string{"node_modules", ".git", ".vitepress", "dist"}, d.Name()):
			return filepath.SkipDir
		case !d.IsDir() && slices.Contains(endings, filepath.Ext(path)):
			text, err := os.ReadFile(path)
			texts[filepath.ToSlash(path)] = string(text)
			return err
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return texts
}

var (
	codeInPage   = regexp.MustCompile("(?s)```.*?```")
	linkInPage   = regexp.MustCompile(`\]\(([^):\s]+)\)`)
	pageInSource = regexp.MustCompile(`\bdocs/[\w/-]+\.md(?:#[\w-]+)?`)
	heading      = regexp.MustCompile(`(?m)^#+ (.*)`)
)

func TestLinksToPagesAndTheirSectionsExist(t *testing.T) {
	t.Chdir(mainFolder)
	pages := textsOf(t, ".md")
	check := func(from, folder, link string) {
		path, anchor, hasAnchor := strings.Cut(link, "#")
		if path = filepath.ToSlash(filepath.Join(folder, path)); link[0] == '#' {
			path = from
		}
		if _, err := os.Stat(path); err != nil {
			t.Errorf("%s refers to %s, which does not exist", from, link)
		} else if page, ok := pages[path]; ok && hasAnchor && !slices.Contains(anchorsOf(page), anchor) {
			t.Errorf("%s refers to %s, but that page has no such section", from, link)
		}
	}
	for path, text := range pages {
		prose := inlineCode.ReplaceAllString(codeInPage.ReplaceAllString(text, ""), "")
		for _, link := range linkInPage.FindAllStringSubmatch(prose, -1) {
			check(path, filepath.Dir(path), link[1])
		}
	}
	for path, text := range textsOf(t, ".go", ".js", ".templ", ".txt", ".css") {
		for _, link := range pageInSource.FindAllString(text, -1) {
			check(path, ".", link)
		}
	}
}

var pageInContents = regexp.MustCompile(`(?m)^\| \[.+?\]\((\S+\.md)\)`)

// The site makes its sidebar from these rows, so a page without one could not be found.
func TestContentsListEachPage(t *testing.T) {
	t.Chdir(mainFolder)
	pages := textsOf(t, ".md")
	listed := map[string]bool{"docs/README.md": true}
	for path, text := range pages {
		if strings.HasPrefix(path, "docs/") && filepath.Base(path) == "README.md" {
			for _, row := range pageInContents.FindAllStringSubmatch(text, -1) {
				listed[filepath.ToSlash(filepath.Join(filepath.Dir(path), row[1]))] = true
			}
		}
	}
	for path := range pages {
		if strings.HasPrefix(path, "docs/") && !listed[path] {
			t.Errorf("no README.md in docs has a row for %s", path)
		}
	}
}

// manualWords is the size of the manual after its last cut. Lower it after the next one.
const manualWords = 177_000

func TestManualHasNotGrownByATenth(t *testing.T) {
	t.Chdir(mainFolder)
	words := 0
	for _, page := range manualPages(t) {
		words += len(strings.Fields(page))
	}
	t.Logf("the manual has %d words", words)
	if limit := manualWords + manualWords/10; words > limit {
		t.Errorf("the manual has more than %d words: cut what another page or a doc comment says, and what needs no action by the reader", limit)
	}
}

// anchorsOf returns the anchors that GitHub gives to the headings of a page.
func anchorsOf(page string) (anchors []string) {
	for _, h := range heading.FindAllStringSubmatch(codeInPage.ReplaceAllString(page, ""), -1) {
		anchors = append(anchors, strings.Map(func(r rune) rune {
			switch {
			case r == ' ':
				return '-'
			case r == '-' || r == '_' || unicode.IsLetter(r) || unicode.IsDigit(r):
				return unicode.ToLower(r)
			}
			return -1
		}, h[1]))
	}
	return anchors
}

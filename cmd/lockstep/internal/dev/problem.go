package dev

import (
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

// excerptLines is the number of lines that are shown before and after the line of a problem.
const excerptLines = 3

var (
	// position matches a file and a line at the beginning of a line of the compiler or of a stack.
	position = regexp.MustCompile(`(?m)^[\s>-]*(\S.*?\.(?:go|templ)):(\d+)`)
	// word matches a file and a line anywhere, as the flag log.Lshortfile writes them.
	word = regexp.MustCompile(`([\w./-]+\.(?:go|templ)):(\d+)`)
	// packageHeading matches the line that the go command prints before the errors of a package.
	packageHeading = regexp.MustCompile(`(?m)^# .*\n`)
)

// problem is an error as pages show it.
type problem struct {
	Title   string   `json:"title"`
	Message string   `json:"message"`
	File    string   `json:"file,omitempty"` // relative to the application's folder
	Line    int      `json:"line,omitempty"`
	First   int      `json:"first,omitempty"` // the number of the first line of Excerpt
	Excerpt []string `json:"excerpt,omitempty"`
	Stack   string   `json:"stack,omitempty"`

	// Only a mistake has these.
	ID         string `json:"id,omitempty"` // the same in each run
	Fix        string `json:"fix,omitempty"`
	CanDismiss bool   `json:"canDismiss,omitempty"`
}

// compileProblem describes the errors of templ or the go command.
func compileProblem(root, text string) *problem {
	p := &problem{Title: "The application does not compile", Message: shorten(root, packageHeading.ReplaceAllString(text, ""))}
	p.locate(root, text)
	return p
}

func panicProblem(root, value, stack string) *problem {
	p := &problem{Title: "The application panicked", Message: value, Stack: shorten(root, stack)}
	if i := strings.LastIndex(stack, "\npanic("); i >= 0 {
		stack = stack[i:] // the calls before it are those that recover
	}
	p.locate(root, stack)
	return p
}

// locate sets the position and the excerpt from the first position in text that is in the application's own code.
func (p *problem) locate(root, text string) {
	for _, match := range append(position.FindAllStringSubmatch(text, -1), word.FindAllStringSubmatch(text, -1)...) {
		name := filepath.Clean(match[1])
		if rel, err := filepath.Rel(root, name); err == nil {
			name = rel
		}
		if !filepath.IsLocal(name) || strings.HasPrefix(filepath.ToSlash(name), "vendor/") {
			continue
		}
		content, err := os.ReadFile(filepath.Join(root, name))
		if err != nil {
			continue
		}
		lines := strings.Split(strings.TrimSuffix(strings.ReplaceAll(string(content), "\r", ""), "\n"), "\n")
		line, _ := strconv.Atoi(match[2])
		p.File, p.Line = filepath.ToSlash(name), max(1, min(line, len(lines)))
		p.First = max(1, p.Line-excerptLines)
		p.Excerpt = lines[p.First-1 : min(len(lines), p.Line+excerptLines)]
		return
	}
}

// shorten makes the paths in the application's folder relative.
func shorten(root, text string) string {
	return strings.TrimSpace(strings.ReplaceAll(text, filepath.ToSlash(root)+"/", ""))
}

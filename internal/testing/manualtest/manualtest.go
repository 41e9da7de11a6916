// Package manualtest follows a page of the manual as its reader does: it copies the page's files, and applies its diffs.
//
// A block of code is a whole file if the paragraph before it begins with the file's name in backticks, and the name ends with the
// block's language. A block in the language "diff" has a line "+++ NAME" for each file that it changes, and "@@" between two changes
// of one file. The lines of a change that begin with a space or "-" must occur once in the file. A change without such lines is appended.
package manualtest

import (
	"fmt"
	"path"
	"regexp"
	"strings"
)

// Block is a fenced block of code.
type Block struct {
	Section  string // the last heading before the block
	Language string
	File     string // the name of the file, if the block is a whole file
	Code     string
}

var fileInParagraph = regexp.MustCompile("^`([\\w/.-]+)`")

// Blocks returns the blocks of code of a Markdown page. The indentation of a block in a list is removed.
func Blocks(page string) []Block {
	var (
		blocks                     []Block
		open                       *Block
		section, paragraph, indent string
		inParagraph                bool
	)
	for line := range strings.Lines(page) {
		text := strings.TrimSpace(line)
		language, isFence := strings.CutPrefix(text, "```")
		switch {
		case open != nil && isFence:
			blocks, open = append(blocks, *open), nil
		case open != nil:
			open.Code += strings.TrimPrefix(line, indent)
		case isFence:
			open = &Block{Section: section, Language: language}
			if name := fileInParagraph.FindStringSubmatch(paragraph); name != nil && path.Ext(name[1]) == "."+language {
				open.File = name[1]
			}
			indent, _, _ = strings.Cut(line, "```")
			paragraph, inParagraph = "", false
		case text == "":
			inParagraph = false
		case strings.HasPrefix(line, "#"):
			section, paragraph = strings.TrimLeft(text, "# "), ""
		case !inParagraph:
			paragraph, inParagraph = text, true
		}
	}
	return blocks
}

var alignment = regexp.MustCompile(`(?m)^\t+|( ) +`)

// Unaligned removes what an excerpt does not share with its file: the indentation, and the spaces that align it with other lines.
func Unaligned(code string) string { return alignment.ReplaceAllString(code, "$1") }

// Files holds the texts of a program by their names.
type Files map[string]string

// Apply stores a block that is a whole file, or applies a diff. It reports whether the block was one of those.
func (files Files) Apply(block Block) (bool, error) {
	if block.File != "" {
		files[block.File] = block.Code
		return true, nil
	}
	if block.Language != "diff" {
		return false, nil
	}
	parts := strings.Split("\n"+block.Code, "\n+++ ")
	if parts[0] != "" {
		return true, fmt.Errorf("this diff does not begin with +++ and the name of a file:\n%s", block.Code)
	}
	for _, part := range parts[1:] {
		name, changes, _ := strings.Cut(strings.TrimSuffix(part, "\n")+"\n", "\n")
		for change := range strings.SplitSeq(changes, "@@\n") {
			if err := files.change(name, change); err != nil {
				return true, err
			}
		}
	}
	return true, nil
}

func (files Files) change(name, change string) error {
	var before, after strings.Builder
	for line := range strings.Lines(change) {
		if line == "\n" { // editors remove the space at the end of a line
			line = " \n"
		}
		if line[0] != '+' {
			before.WriteString(line[1:])
		}
		if line[0] != '-' {
			after.WriteString(line[1:])
		}
	}
	if before.Len() == 0 {
		files[name] += after.String()
		return nil
	}
	if n := strings.Count(files[name], before.String()); n != 1 {
		return fmt.Errorf("%s contains these lines of a diff %d times:\n%s", name, n, &before)
	}
	files[name] = strings.Replace(files[name], before.String(), after.String(), 1)
	return nil
}

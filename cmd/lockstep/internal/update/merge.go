package update

import (
	"bytes"
	"context"
	"go/format"
	"go/scanner"
	"go/token"
	"strings"
)

// mergeWithGit returns a text with the changes of both sides. Unless it is clean, it has Git's markers.
func mergeWithGit(ctx context.Context, git repository, name string, v versions) (content []byte, isClean bool, err error) {
	content, isClean, err = git.mergeFile(ctx, v)
	if err != nil || !strings.HasSuffix(name, ".go") {
		return content, isClean, err
	}
	if !isClean {
		// After one new field, gofmt aligns all lines of the struct again, and Git takes each of them for a change.
		other, isOtherClean, err := git.mergeFile(ctx, versions{old: unaligned(v.old), own: unaligned(v.own), next: unaligned(v.next)})
		if err != nil {
			return nil, false, err
		}
		if bytes.Count(other, []byte("\n")) < bytes.Count(content, []byte("\n")) { // its conflicts are fewer or smaller
			content, isClean = other, isOtherClean
		}
	}
	return formatted(content), isClean, nil
}

// formatted returns Go code as gofmt writes it. Code with a mistake stays as it is, and the markers or the compiler show the cause.
func formatted(code []byte) []byte {
	if result, err := format.Source(code); err == nil {
		return result
	}
	return code
}

// unaligned returns Go code with at most one space before each token. Strings and comments keep their spaces.
func unaligned(code []byte) []byte {
	positions := token.NewFileSet().AddFile("", -1, len(code))
	var tokens scanner.Scanner
	tokens.Init(positions, code, nil, scanner.ScanComments)
	var result []byte
	for copied := 0; copied < len(code); {
		position, kind, _ := tokens.Scan()
		if kind == token.SEMICOLON { // the scanner can put one into a comment
			continue
		}
		start := positions.Offset(position)
		result = append(result, code[copied:start]...)
		for bytes.HasSuffix(result, []byte("  ")) {
			result = result[:len(result)-1]
		}
		copied = start
	}
	return result
}
